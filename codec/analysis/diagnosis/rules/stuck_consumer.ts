// A consumer makes no progress although records are waiting, and every request succeeds.
//
// It either returns to the same offset again and again, because it fails on a record and starts
// over, or it stays in its group and its committed offset stands still. Fetching is no proof of
// progress, because clients fetch far ahead of the application.

import { formatNumber } from "../../../capture/format.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import type { OffsetChange, Progress } from "../../offsets/types.ts";
import { formatName } from "../../text/strings.ts";
import { Evidence, mergeEvidence, type Moment, Names } from "../evidence.ts";
import { Owners } from "../owners.ts";
import type { Observations, Report, Rule } from "../rule.ts";
import type { Connection } from "../traffic.ts";
import {
  formatConsumer,
  formatDuration,
  formatPartition,
  formatTimes,
  joinSentences,
  listExamples,
} from "../wording.ts";

/** Three times the default of `auto.commit.interval.ms`. */
export const MIN_STALL_SECONDS = 15;
/** A consumer that commits regularly has stalled when it has missed this many commits. */
const MIN_MISSED_COMMITS = 3;
/** It takes this many commits to know a consumer's interval. */
const MIN_INTERVALS = 3;
/** Kafka Streams commits every 30 s. */
const MIN_UNCOMMITTED_SECONDS = 40;
const MIN_REPEATS = 3;
/** Fewer repeats than this must span the time below, because a group that forms also repeats. */
const MANY_REPEATS = 10;
const MIN_REPEAT_SECONDS = 2;
const MIN_SAME_COMMIT_SECONDS = 9;
/** An application may pause a partition on purpose, so it is only a warning before this. */
const MAX_PAUSE_SECONDS = 20;
/** A few offsets at the end of a log may be transaction markers, which no consumer commits. */
const MAX_MARKERS = 10;
/** A consumer that advances with this much lag is slow, rather than idle. */
const MIN_BACKLOG = 50;

const SYMPTOMS = {
  "repeats": {
    problem: "makes no progress on",
    advice: "The application probably fails on a record at or soon after that offset, and starts " +
      "over. Look at it with kafka-wire decode --show-records, and in the application's log. " +
      "Handle or skip the record. If nothing fails, check that the application commits at all.",
  },
  "starts-over": {
    problem: "never commits, and keeps starting over on",
    advice: "Check enable.auto.commit and the application's calls to commit. If it does commit, " +
      "it fails before it gets there, perhaps on one of the first records.",
  },
  "partial": {
    problem: "cannot fetch a whole batch of",
    advice: "Raise max.partition.fetch.bytes above the topic's max.message.bytes.",
  },
  "same-commit": {
    problem: "is stuck on",
    advice: "Look at the record at that offset, and in the application's log for an exception " +
      "such as a failure to deserialize it. Otherwise, check for a partition that was paused.",
  },
  "last-record": {
    problem: "never commits the last record of",
    advice:
      "Commit the offset of the next record, which is one more than the last one processed. " +
      "Otherwise that record is processed again after every restart.",
  },
  "stalled": {
    problem: "has stopped making progress on",
    advice: "Take a thread dump of the consumer. Its handler may be blocked on a record, or the " +
      "partition may be paused. Heartbeats continue in the background either way.",
  },
  "recovered": {
    problem: "made no progress for a while on",
    advice: "Look in the application's log for what its handler was waiting for at that time.",
  },
  "uncommitted": {
    problem: "has not committed its progress on",
    advice: "Unless the application commits seldom or stores its offsets elsewhere, check " +
      "enable.auto.commit and its calls to commit. A restart would repeat or skip these records.",
  },
  "gone": {
    problem: "has no consumer left for",
    advice: "Check whether the consumer's process or thread has died. It keeps its partitions " +
      "for session.timeout.ms. If the group has members on other hosts, capture on its coordinator.",
  },
  "left": {
    problem: "has stopped before the end of",
    advice:
      "Unless the consumer was stopped on purpose, look in the application's log for an error " +
      "on the record at that offset.",
  },
} as const;

interface Problem extends Pick<Report, "severity" | "detail"> {
  readonly symptom: keyof typeof SYMPTOMS;
  readonly progress: Progress;
  readonly evidence: Evidence;
}

class History {
  /** The offset at which it last started, and the responses with records from that offset. */
  repeat: { offset: number; evidence: Evidence; isPartial?: boolean } | undefined;
  /** Since when records beyond the committed offset have been waiting. */
  waiting: Moment | undefined;
  /** The commits of an unchanged offset since then. */
  sameCommits = new Evidence();
  /** When it last committed a new offset, or else started. */
  advancedAt: number | undefined;
  /** The longest time that a new offset has taken, and how many were measured. */
  interval = 0;
  intervals = 0;
  /** The longest stall that has ended. */
  pastStall: { offset: number; evidence: Evidence } | undefined;
  lastSeen = 0;
  lastId = 0;
}

export class StuckConsumer implements Rule {
  readonly #observations: Observations;
  readonly #histories = new Map<Progress, History>();

  constructor(observations: Observations) {
    this.#observations = observations;
  }

  onOffsets(change: OffsetChange, moment: Moment, { openedAt }: Connection): void {
    if (change.type === "truncation" || change.type === "stable") return;
    if (change.type === "log") {
      for (const progress of change.log.consumers.values()) this.#updateWaiting(progress, moment);
      return;
    }
    const { progress } = change;
    const history = this.#histories.get(progress) ?? new History();
    this.#histories.set(progress, history);
    history.lastSeen = moment.time;
    history.lastId = moment.id;
    if (change.type === "commit") {
      if (change.to === change.from) history.sameCommits.add(moment);
      else noteAdvance(history, change.from, moment, openedAt);
    } else if (change.type === "seek") {
      if (progress.group !== undefined) history.advancedAt ??= moment.time;
      if (history.repeat?.offset !== change.to) {
        history.repeat = { offset: change.to, evidence: new Evidence() };
      }
    } else if (change.isPartial) {
      const { offset } = change;
      if (history.repeat?.offset !== offset) history.repeat = { offset, evidence: new Evidence() };
      history.repeat.isPartial = true;
      history.repeat.evidence.add(moment);
    } else if (change.hasRecords && change.offset === history.repeat?.offset) {
      history.repeat.evidence.add(moment);
    }
    this.#updateWaiting(progress, moment);
  }

  read(now: number): Report[] {
    const { groups } = this.#observations;
    const owners = new Owners(groups);
    // A slow consumer works through what it has fetched one partition at a time.
    const busy = new Map<string, number>();
    for (const [progress, { waiting, advancedAt = 0, intervals }] of this.#histories) {
      const { group, clientId, committed = Infinity, log: { endOffset = 0 } } = progress;
      if (!waiting || intervals === 0 || endOffset - committed < MIN_BACKLOG) continue;
      const key = `${group} ${clientId}`;
      busy.set(key, Math.max(busy.get(key) ?? 0, advancedAt));
    }
    const problems = [...this.#histories].flatMap(([progress, history]) => {
      const { group = "", clientId } = progress;
      const repeats = findRepeats(progress, history);
      if (repeats) return repeats;
      const stall = findStall(progress, history, owners, now);
      const busyUntil = busy.get(`${group} ${clientId}`) ?? -Infinity;
      const isStalled = stall && stall.evidence.end - busyUntil >= MIN_SAME_COMMIT_SECONDS;
      return isStalled ? stall : findPastStall(progress, history) ?? [];
    });
    const similar = groupBy(problems, (p) => `${p.symptom} ${formatConsumer(p.progress)}`);
    return [...similar.values()].map(describe);
  }

  #updateWaiting(progress: Progress, moment: Moment): void {
    const history = this.#histories.get(progress);
    if (history === undefined) return;
    const offset = progress.committed ?? progress.firstOffset ?? Infinity;
    if (progress.recordsEnd! > offset || countUnfetched(progress) > MAX_MARKERS) {
      history.waiting ??= moment;
    } else if (history.waiting || history.sameCommits.count > 0) {
      history.waiting = undefined;
      history.sameCommits = new Evidence();
    }
  }
}

/** `connectedAt` is when the consumer opened the connection on which it has committed. */
function noteAdvance(
  history: History,
  from: number | undefined,
  { id, time }: Moment,
  connectedAt: number,
): void {
  const { waiting, advancedAt, interval, intervals, pastStall } = history;
  // The time in which there was nothing to commit shows nothing about the interval.
  const seconds = time - Math.max(advancedAt ?? NaN, waiting?.time ?? 0);
  const isStall = waiting && from !== undefined && connectedAt <= waiting.time &&
    intervals >= MIN_INTERVALS &&
    seconds >= Math.max(MIN_UNCOMMITTED_SECONDS, MIN_MISSED_COMMITS * interval);
  if (isStall && seconds > (pastStall?.evidence.duration ?? 0)) {
    history.pastStall = { offset: from, evidence: new Evidence([waiting, { id, time }]) };
  } else if (!isStall && advancedAt !== undefined) {
    history.interval = Math.max(interval, seconds);
    history.intervals++;
  }
  history.advancedAt = time;
  history.waiting = undefined;
  history.sameCommits = new Evidence();
}

/** Returns how many readable offsets the consumer has not fetched yet. */
function countUnfetched({ log, position = 0, committed = 0, readsCommitted }: Progress): number {
  const end = (readsCommitted === false ? undefined : log.lastStableOffset) ?? log.endOffset ?? 0;
  return end - Math.max(position, committed);
}

function findRepeats(progress: Progress, { repeat, advancedAt = 0 }: History): Problem | undefined {
  if (repeat === undefined) return undefined;
  const { group, log, position, committed = 0, isCommitProvisional } = progress;
  const { offset, evidence, isPartial } = repeat;
  const { count, duration, end } = evidence;
  // An aborted transaction also sends its offsets, so they count only once the repeats have stopped.
  const hasCommitted = committed > offset &&
    !(isCommitProvisional && advancedAt - end < MIN_REPEAT_SECONDS);
  if (hasCommitted || (isPartial && position !== offset)) return undefined;
  // A tool without a group may well read a topic from the beginning several times.
  const isEnough = count >= MANY_REPEATS ||
    (group !== undefined && count >= MIN_REPEATS && duration >= MIN_REPEAT_SECONDS);
  if (!isEnough) return undefined;
  const isUncommitted = group !== undefined && progress.committed === undefined;
  return {
    symptom: isPartial ? "partial" : isUncommitted ? "starts-over" : "repeats",
    severity: group === undefined && !isPartial ? "warning" : "error",
    progress,
    evidence,
    detail: `It fetched ${formatPartition(log)} ${formatTimes(count)} from offset ` +
      formatNumber(offset) +
      (isPartial
        ? ", and got only part of a batch"
        : group
        ? ", and never committed past it"
        : "") +
      `. The high watermark is ${formatNumber(log.endOffset!)}.`,
  };
}

function findPastStall(progress: Progress, { pastStall }: History): Problem | undefined {
  return pastStall && {
    symptom: "recovered",
    severity: "warning",
    progress,
    evidence: pastStall.evidence,
    detail:
      `For ${formatDuration(pastStall.evidence.duration)}, ${formatPartition(progress.log)} ` +
      `stayed at offset ${formatNumber(pastStall.offset)} although records were waiting.`,
  };
}

function findStall(
  progress: Progress,
  history: History,
  owners: Owners,
  now: number,
): Problem | undefined {
  const { waiting, sameCommits, interval, intervals, advancedAt, lastSeen } = history;
  const { log, group, clientId, committed, firstOffset, recordsEnd } = progress;
  if (waiting === undefined || group === undefined || clientId === undefined) return undefined;
  const client = formatName(clientId);
  const member = owners.find(group, clientId);
  const until = Math.max(lastSeen, member.hasPartition(log) ? member.lastSeen : 0);
  const waited = until - waiting.time;
  const offset = committed ?? firstOffset!;
  const create = (symptom: Problem["symptom"], severity: Problem["severity"], end = until) => ({
    symptom,
    severity,
    progress,
    evidence: new Evidence([waiting, { id: waiting.id, time: end }]).merge(sameCommits),
    detail: `For ${formatDuration(end - waiting.time)}, ${formatPartition(log)} stayed at ` +
      `offset ${formatNumber(offset)}${committed === undefined ? ", without any commit" : ""}. ` +
      `The log ends at ${formatNumber(log.endOffset ?? offset)}. Client ${client} ` +
      (symptom === "gone"
        ? `has sent nothing for ${formatDuration(now - until)}.`
        : symptom === "left"
        ? "has left the group."
        : symptom === "same-commit" || symptom === "last-record"
        ? `committed the same offset again ${formatTimes(sameCommits.count)}.`
        : `was running, and had fetched up to ${formatNumber(progress.position ?? offset)}.`),
  });

  const repeatedFor = sameCommits.end - waiting.time;
  if (sameCommits.count >= 2 && repeatedFor >= MIN_SAME_COMMIT_SECONDS) {
    // The latest commit itself left one record over.
    const isLast = recordsEnd === offset + 1 && countUnfetched(progress) <= 1 &&
      (intervals === 0 || waiting.time <= advancedAt!);
    if (isLast) return create("last-record", "warning");
    return create("same-commit", repeatedFor >= MAX_PAUSE_SECONDS ? "error" : "warning");
  }
  const isBehind = countUnfetched(progress) > MAX_MARKERS;
  if (waited >= Math.max(MIN_STALL_SECONDS, MIN_MISSED_COMMITS * interval)) {
    const isLong = waited >= MIN_UNCOMMITTED_SECONDS;
    if (intervals >= (isLong ? 1 : MIN_INTERVALS)) return create("stalled", "error");
    if (isBehind && until - lastSeen >= MIN_STALL_SECONDS) return create("stalled", "warning");
    const severity = isLong || member.hasLeft ? "warning" : "info";
    return create("uncommitted", severity);
  }
  // The other members do not take over before a rebalance, which a static member can put off.
  const aliveUntil = member.rebalancedAt > history.lastId ? member.groupLastSeen : until;
  const isGone = member.groupLastSeen > 0 &&
    now - Math.max(aliveUntil, lastSeen) >= MIN_STALL_SECONDS;
  if (!isGone) return undefined;
  if (isBehind) return create("gone", "warning", now);
  return member.hasLeft && committed !== undefined ? create("left", "info", now) : undefined;
}

function describe(problems: Problem[]): Report {
  // The partition that stopped first may have stopped the others.
  problems.sort((a, b) => a.evidence.start - b.evidence.start);
  const { symptom, progress } = problems[0]!;
  const { problem, advice } = SYMPTOMS[symptom];
  const partitions = new Names(problems.map(({ progress }) => formatPartition(progress.log)));
  const group = formatName(progress.group ?? "");
  const { compression, committed } = progress;
  const isNewCodec = compression?.since !== undefined && compression.since === committed;
  const isLoop = symptom === "repeats" || symptom === "starts-over";
  return {
    kind: "stuck-consumer",
    severity: problems.find(({ severity }) => severity !== "info")?.severity ?? "info",
    title: joinSentences(`${formatConsumer(progress)} ${problem} ${partitions}`),
    detail: joinSentences(
      listExamples(problems.map(({ detail }) => detail), "partition"),
      isNewCodec && `That is where the compression changes to ${compression.codec}.`,
    ),
    advice: joinSentences(
      isNewCodec && `Check that the consumer supports ${compression.codec}.`,
      advice,
    ),
    ...mergeEvidence(problems).read(),
    needsEveryMessage: true,
    explains: isLoop
      ? [`restarts ${group}`, `client ${formatName(progress.clientId!)}`]
      : symptom === "uncommitted" || symptom === "left"
      ? []
      : [`stall ${group}`],
    symptomOf: [
      `group ${group}`,
      ...isLoop ? [] : ["brokers", `client ${formatName(progress.clientId!)}`] as const,
    ],
  };
}
