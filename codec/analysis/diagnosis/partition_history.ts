// Assesses the progress of one consumer on one partition.
//
// Commits are the measure of progress, because clients fetch far ahead of the application. Where the
// capture supports no verdict, what it does show is stated in a note.

import { formatNumber } from "../../capture/format.ts";
import { getFinishedOffset, getGroup } from "../offsets/offset_tracker.ts";
import type { OffsetChange, Progress } from "../offsets/types.ts";
import { Evidence, type Moment } from "../traffic/evidence.ts";
import { findGrowth, MIN_GROWTH, Series } from "./growth.ts";
import { findBrevity, MIN_TREND_SECONDS, type Report } from "./rule.ts";
import { formatDuration, formatPartition, formatTimes } from "./wording.ts";

/** This many commits show a consumer's habits, and this many returns to an offset are a loop. */
const MIN_REPEATS = 3;
/** A group that is forming also returns to an offset, but not for this long. */
const MIN_LOOP_SECONDS = 2;
/** The longest usual interval between commits. That of Kafka Streams is 30 s. */
const MAX_COMMIT_SECONDS = 40;
/** A few offsets at the end of a log may be transaction markers, which no consumer commits. */
const MAX_MARKERS = 10;
const MAX_DELIVERIES = 20;

/** A problem, or as `info` a fact that may be one. */
export interface Problem extends Pick<Report, "severity" | "detail" | "evidence"> {
  readonly symptom: "loops" | "stalled" | "growing" | "uncommitted" | "stopped" | "behind";
  readonly history: PartitionHistory;
  /** The offset that the consumer has not got past. */
  readonly offset: number;
}

export class PartitionHistory {
  readonly progress: Progress;
  /** Its first and its latest fetch or commit. */
  readonly first: Required<Moment>;
  latest: Required<Moment>;
  /** Its commits of new offsets. */
  readonly advances: Evidence = new Evidence();
  /** The longest that records have waited for such a commit. */
  #interval = 0;
  readonly #lags = { commit: new Series(), fetch: new Series() };
  /** The first responses with records that it has not committed. */
  #deliveries: { readonly event: number; readonly from: number; readonly to: number }[] = [];
  /** The offset at which it last started, and the responses with records from that offset. */
  #loop = { offset: -1, evidence: new Evidence() };
  /** Since when records beyond the committed offset have been waiting, and the commits since. */
  #waiting: { readonly since: Moment; commits: number } | undefined;

  constructor(progress: Progress, first: Required<Moment>) {
    this.progress = progress;
    this.first = this.latest = first;
  }

  /** The number of offsets that it could read and is not known to have finished. */
  get lag(): number {
    return Math.max(0, (this.#end ?? 0) - (this.#offset ?? Infinity));
  }

  /** When it last committed a new offset, if it still had a backlog then. */
  get busyUntil(): number {
    return this.#lags.commit.samples.at(-1)?.lag! >= MIN_GROWTH ? this.advances.end : -Infinity;
  }

  get #end(): number | undefined {
    const { log, readsCommitted } = this.progress;
    return (readsCommitted === false ? undefined : log.lastStableOffset) ?? log.endOffset;
  }

  get #offset(): number | undefined {
    return getFinishedOffset(this.progress);
  }

  add(change: OffsetChange, moment: Required<Moment>): void {
    const { position = 0, recordsEnd = 0 } = this.progress;
    const [end, offset = Infinity] = [this.#end, this.#offset];
    if (change.type !== "log") this.latest = moment;
    if (end !== undefined && (change.type === "commit" || change.type === "fetch")) {
      const lag = change.type === "commit" ? this.lag : Math.max(0, end - position);
      this.#lags[change.type].add({ ...moment, end, lag });
    }
    if (change.type === "commit" && change.to !== change.from) {
      this.#deliveries = this.#deliveries.filter(({ to }) => to > offset);
      const waited = moment.time - (this.#waiting?.since ?? moment).time;
      this.#interval = Math.max(this.#interval, waited);
      this.advances.add(moment);
      this.#waiting = undefined;
    } else if (change.type === "commit" && this.#waiting) {
      this.#waiting.commits++;
    } else if (change.type === "fetch" && change.hasRecords) {
      if (change.offset === this.#loop.offset) this.#loop.evidence.add(moment);
      this.#deliveries.push({ event: moment.id, from: change.offset, to: position });
      this.#deliveries.splice(MAX_DELIVERIES);
    } else if (change.type === "seek" && change.to !== this.#loop.offset) {
      this.#loop = { offset: change.to, evidence: new Evidence() };
    }
    const hasWork = recordsEnd > offset || (end ?? 0) - Math.max(position, offset) > MAX_MARKERS;
    this.#waiting = hasWork ? this.#waiting ?? { since: moment, commits: 0 } : undefined;
  }

  /** Returns the ID of a Fetch response that has an uncommitted record. */
  findDelivery(offset: number): number | undefined {
    return this.#deliveries.find(({ from, to }) => from <= offset && offset < to)?.event;
  }

  /** Finds a consumer that fails on a record, and starts over. */
  findLoop(): Problem | undefined {
    const { group, log, committed = 0, isCommitProvisional } = this.progress;
    const { offset, evidence } = this.#loop;
    // An aborted transaction also sends its offsets, so they count only once the loop has stopped.
    const hasCommitted = committed > offset &&
      !(isCommitProvisional && this.advances.end - evidence.end < MIN_LOOP_SECONDS);
    const isLong = evidence.count >= MIN_REPEATS && evidence.duration >= MIN_LOOP_SECONDS;
    if (hasCommitted || !isLong) return undefined;
    const detail = `It fetched ${formatPartition(log)} ${formatTimes(evidence.count)} from ` +
      `offset ${formatNumber(offset)}, and never committed past it.`;
    // A tool without a group may well read a topic from the beginning several times.
    const severity = group === undefined ? "info" : "error";
    return { symptom: "loops", severity, detail, evidence, offset, history: this };
  }

  /** Finds a committed offset that stands still, for a consumer that was running `until` then. */
  findStall(until: number): Problem | undefined {
    if (!this.#waiting || this.progress.group === undefined) return undefined;
    const { since, commits } = this.#waiting;
    const isRegular = this.advances.count >= MIN_REPEATS || commits > 1;
    const limit = isRegular ? MIN_TREND_SECONDS : MAX_COMMIT_SECONDS;
    if (until - since.time < Math.max(limit, MIN_REPEATS * this.#interval)) return undefined;
    const remark = `It stayed there for ${formatDuration(until - since.time)}, while it kept ` +
      (commits > 0 ? "committing that offset." : "running.");
    const symptom = this.advances.count + commits > 0 ? "stalled" : "uncommitted";
    const severity = isRegular && this.lag > 1 ? "error" : "warning";
    return this.#describe(symptom, severity, remark, [since, { ...this.latest, time: until }]);
  }

  /** Lag rises between any two commits, so it is measured at the commits if there are enough. */
  findGrowth(): Problem | undefined {
    const { commit, fetch } = this.#lags;
    const growth = findGrowth((commit.samples.length >= MIN_REPEATS ? commit : fetch).samples);
    if (growth === undefined) return undefined;
    const [first, last] = growth;
    const [seconds, produced] = [last.time - first.time, last.end - first.end];
    const [input, output] = [produced, produced - last.lag + first.lag]
      .map((count) => +(count / seconds).toPrecision(2));
    const remark = `The lag grew from ${formatNumber(first.lag)} to ${formatNumber(last.lag)} in ` +
      `${formatDuration(seconds)}: it consumed ${output} records per second, of ${input} produced.`;
    return this.#describe("growing", "warning", remark, growth);
  }

  /** States a backlog that the capture is too short or too partial to assess. */
  findBacklog(until: number, now: number): Problem | undefined {
    const { since, commits } = this.#waiting ?? {};
    if (since === undefined || this.#keepsUp(now)) return undefined;
    const note = (symptom: Problem["symptom"], remark: string) =>
      this.#describe(symptom, "info", remark, [
        symptom === "behind" ? this.first : since,
        this.latest,
      ]);
    if (now - until >= MIN_TREND_SECONDS) {
      return note("stopped", `It has sent nothing for ${formatDuration(now - until)}.`);
    }
    const waited = until - since.time;
    const { group, recordsEnd } = this.progress;
    // A member whose offsets were never seen may be about to commit all of them.
    const isLarge = this.lag >= MIN_GROWTH && group === getGroup(this.progress);
    if (!isLarge && waited < MIN_TREND_SECONDS / 2) return undefined;
    return getGroup(this.progress) && recordsEnd && this.advances.count + commits! === 0
      ? note("uncommitted", `It has not committed for ${formatDuration(waited)}.`)
      : note("behind", "Whether that lag grows could not be checked.");
  }

  /** Returns why the capture does not show that the consumer keeps up, unless it does. */
  findObstacle(until: number, now: number): string | false {
    const { group, log, isShared } = this.progress;
    const endSeen = Math.max(log.session?.time ?? 0, log.extendedAt ?? 0);
    return group === undefined && "no commit of it was seen" ||
      log.endOffset === undefined && "no response shows where its partitions end" ||
      isShared && "several consumers on one host have its client ID" ||
      now - endSeen >= MIN_TREND_SECONDS && "no recent response shows where its partitions end" ||
      findBrevity(Math.max(until, endSeen) - this.first.time) ||
      this.#waiting && !this.#keepsUp(now) && "records are waiting, and there is no clear trend" ||
      this.#interval >= MAX_COMMIT_SECONDS && "it once took very long to commit";
  }

  /** Returns whether its latest commit is recent, and covers what was there at the one before. */
  #keepsUp(now: number): boolean {
    const [last, previous, ...earlier] = this.#lags.commit.samples.reverse();
    return last !== undefined && previous !== undefined &&
      last.lag <= last.end - previous.end + MAX_MARKERS &&
      earlier.some(({ lag }) => last.lag - lag < MIN_GROWTH) &&
      now - this.advances.end <= 2 * Math.max(this.#interval, last.time - previous.time);
  }

  #describe(
    symptom: Problem["symptom"],
    severity: Problem["severity"],
    remark: string,
    moments: readonly Moment[],
  ): Problem {
    const { log, committed, position } = this.progress;
    const offset = this.#offset ?? 0;
    const state = committed !== undefined
      ? `has committed offset ${formatNumber(offset)}`
      : position! > offset
      ? `has fetched from offset ${formatNumber(offset)} to ${formatNumber(position!)}`
      : `is at offset ${formatNumber(offset)}`;
    const detail = `On ${formatPartition(log)} it ${state}, and the log ends at ` +
      `${formatNumber(this.#end ?? offset)}. ${remark}`;
    return { symptom, severity, detail, evidence: new Evidence(moments), offset, history: this };
  }
}
