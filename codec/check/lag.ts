// Judges the lag of a stable group.
//
// A broker shows where a group has committed, and not where it is reading. Until its next commit,
// a consumer that commits once a minute looks like one that hangs, so the check waits for that
// commit. The age of the uncommitted records cannot replace the wait: they are also old while a
// healthy consumer works through a backlog.

import { quoteName } from "../analysis/text/strings.ts";
import { formatCount, formatNumber } from "../capture/format.ts";
import type { Member } from "../client/admin/groups.ts";
import { formatPartition } from "../client/cluster/partitions.ts";
import { adviseOnStart } from "./groups.ts";
import type { OffsetReader } from "./offsets.ts";
import type { CheckSettings } from "./options.ts";
import {
  describeMember,
  formatLag,
  formatSeconds,
  getLag,
  getSpanMs,
  listNames,
  MARKER,
  type Progress,
  type Sample,
  sumLag,
} from "./samples.ts";
import { type Session, WATCH_MS } from "./session.ts";

/** The longest time between commits that is expected, unless the client's settings have one. */
const RARE_COMMIT_INTERVAL_MS = 60_000;
/** How late a commit can be, because a consumer commits only between polls. */
const COMMIT_DELAY_MS = 6_000;
/** Commits that are closer together than this show no trend. */
const TREND_MS = 4_000;
/**
 * The default `max.poll.interval.ms`. Even a rare commit is overdue for records older than this.
 */
const MAX_RECORD_AGE_MS = 300_000;

/** A partition in which a member has not committed up to the `goal` offset. */
interface Backlog extends Progress {
  readonly owner: Member;
  /** The time since the partition's last commit, or since the first sample. */
  readonly stillMs: number;
  /** Whether the partition had commits that are far enough apart to compare the lag after them. */
  readonly hasTrend: boolean;
}

/** Returns how long a partition may go without a commit. */
export function getCommitLimitMs(settings: CheckSettings): number {
  const intervalMs = getCommitIntervalMs(settings) ?? RARE_COMMIT_INTERVAL_MS;
  return Math.max(intervalMs + COMMIT_DELAY_MS, WATCH_MS);
}

/** Returns the time after which `listAwaited` is empty. A trend needs two commits. */
export function getMaxWaitMs(settings: CheckSettings): number {
  return 2 * getCommitLimitMs(settings) + TREND_MS;
}

function getCommitIntervalMs(settings: CheckSettings): number | undefined {
  return settings.enableAutoCommit === false ? undefined : settings.autoCommitIntervalMs;
}

/** Returns the partitions whose next commit is needed for a verdict. */
export function listAwaited(settings: CheckSettings, samples: readonly Sample[]): Backlog[] {
  const awaited = listBacklogs(samples).filter(({ hasTrend }) => !hasTrend);
  return awaited.some(({ stillMs }) => stillMs >= getCommitLimitMs(settings)) ? [] : awaited;
}

export function listBacklogs(samples: readonly Sample[]): Backlog[] {
  const { atMs, members, partitions } = samples.at(-1)!;
  const owners = new Map(
    members.flatMap((member) => member.partitions.map((it) => [formatPartition(it), member])),
  );
  return partitions.flatMap((partition, index) => {
    const owner = owners.get(partition.name);
    if (!owner || getLag({ ...partition, end: partition.goal }) <= MARKER) return [];
    const commits = listCommits(samples, [index]);
    const stillMs = atMs - (commits.at(-1) ?? samples[0]!).atMs;
    const hasTrend = commits.length > 0 && getSpanMs(commits) >= TREND_MS;
    return { ...partition, owner, stillMs, hasTrend };
  });
}

/** Returns the samples that show a new commit in one of the partitions at these indexes. */
function listCommits(samples: readonly Sample[], indexes: readonly number[]): Sample[] {
  return samples.slice(1).filter(({ partitions }, previous) =>
    indexes.some((i) => partitions[i]!.committed !== samples[previous]!.partitions[i]!.committed)
  );
}

/** @param samples The samples in which the group was stable. */
export async function checkLag(
  session: Session,
  samples: readonly Sample[],
  offsets: OffsetReader,
): Promise<void> {
  const last = samples.at(-1)!;
  const { groupId } = last;
  const backlogs = listBacklogs(samples);
  if (backlogs.length === 0) {
    return session.pass(
      `The members of group ${quoteName(groupId)} keep up with what they can read, at ` +
        formatLag(last),
    );
  }
  const moving = backlogs.filter(({ hasTrend }) => hasTrend);
  const still = backlogs.filter(({ hasTrend }) => !hasTrend);
  const limitMs = getCommitLimitMs(session.settings);
  const overdue = still.filter(({ stillMs }) => stillMs >= limitMs);
  // A consumer can work through the backlog of one partition before it turns to the next.
  const busy = new Set(moving.map(({ owner }) => owner));
  let stuck = overdue.filter(({ owner }) => !busy.has(owner));
  let doubt = overdue.length > 0
    ? "Its member is working through the backlog of another partition"
    : "A consumer that commits rarely looks the same, and the check could not wait longer";
  if (stuck.length > 0 && mayCommitWhenIdle(session.settings, samples)) {
    const recent = await offsets.read(BigInt(Date.now() - MAX_RECORD_AGE_MS));
    stuck = stuck.filter((it) => {
      const offset = recent.get(it.name) ?? 0n;
      // A search by time finds no offset if all records are older.
      return getLag({ ...it, end: offset < 0n ? it.goal : offset }) > MARKER;
    });
    doubt = "It may hang, or commit only when no records arrive. Check again in " +
      `${MAX_RECORD_AGE_MS / 60_000} minutes`;
  }
  if (stuck.length > 0) return reportStuck(session, last, stuck);
  if (moving.length > 0) checkTrend(session, samples, moving);
  if (still.length === 0) return;
  const stillMs = still.reduce((longest, it) => Math.max(longest, it.stillMs), 0);
  session.skip(
    `Whether group ${quoteName(groupId)} makes progress in ${listNames(still)}`,
    "undecided",
    `it has ${formatLag(last)}, and no commit for ${formatSeconds(stillMs)}. ${doubt}`,
  );
}

/** Returns whether the group has committed nothing, and still had new records to handle lately. */
function mayCommitWhenIdle(settings: CheckSettings, samples: readonly Sample[]): boolean {
  const { partitions } = samples.at(-1)!;
  const middle = samples[Math.floor(samples.length / 2)]!;
  return getCommitIntervalMs(settings) === undefined &&
    listCommits(samples, [...partitions.keys()]).length === 0 &&
    partitions.some(({ end }, i) => end > middle.partitions[i]!.end);
}

function reportStuck(session: Session, last: Sample, stuck: readonly Backlog[]): void {
  const { name, committed, end, owner, stillMs } = stuck[0]!;
  const state = committed === undefined ? "no committed offset" : `the offset ${committed}`;
  session.report({
    kind: "stuck-consumer",
    severity: "warning",
    title: `Group ${quoteName(last.groupId)} makes no progress in ${listNames(stuck)}, and has ` +
      formatLag(last),
    detail: `${name} ends at ${end}, and the group has had ${state} there for ` +
      `${formatSeconds(stillMs)}. It is assigned to ${describeMember(owner)}.`,
    advice: committed === undefined
      ? `Check that the consumer commits, and is not blocked. ${adviseOnStart(last)}`
      : "Check the consumer's log. It may fail on the record at that offset, or be blocked or " +
        `paused. If its commits are normally over ${formatSeconds(stillMs)} apart, set ` +
        "auto.commit.interval.ms for this check.",
  });
}

/** Checks whether the lag grows. It compares the lag at commits, because lag rises between them. */
function checkTrend(
  session: Session,
  samples: readonly Sample[],
  moving: readonly Backlog[],
): void {
  const { groupId, type, members, partitions, names } = samples.at(-1)!;
  const movingNames = new Set(moving.map(({ name }) => name));
  const indexes = partitions.flatMap(({ name }, i) => movingNames.has(name) ? i : []);
  const lags = listCommits(samples, indexes)
    .map(({ partitions }) => sumLag(indexes.map((i) => partitions[i]!)));
  const half = Math.floor(lags.length / 2);
  const findLowest = (lags: bigint[]) => lags.reduce((a, b) => a < b ? a : b);
  const [before, after] = [findLowest(lags.slice(0, half)), findLowest(lags.slice(-half))];
  const change = `its lag${moving.length < names.length ? ` in ${listNames(moving)}` : ""} ` +
    `has gone from ${formatNumber(before)} to ${formatNumber(after)}`;
  if (after < before) return session.pass(`Group ${quoteName(groupId)} is catching up: ${change}`);
  const trend = after > before ? "falling behind" : "not catching up";
  session.report({
    kind: "consumer-lag",
    severity: "warning",
    title: `Group ${quoteName(groupId)} is ${trend}: ${change}`,
    detail: `It commits, but for ${formatSeconds(getSpanMs(samples))} its ` +
      `${formatCount(members.length, "member")} did not read faster than the producers wrote.`,
    advice: "Make the handlers faster or concurrent" +
      (type === "share" ? ", or add consumers." : adviseOnConsumers(moving)),
  });
}

/**
 * Returns the rest of the advice for a consumer group. Another consumer helps only if it can take a
 * partition from a member that is behind.
 */
function adviseOnConsumers(backlogs: readonly Backlog[]): string {
  const owners = new Set(backlogs.map(({ owner }) => owner));
  const topicLists = Array.from(owners, ({ partitions }) => partitions.map(({ topic }) => topic));
  if (topicLists.some((topics) => new Set(topics).size < topics.length)) {
    return ", or add consumers up to the number of partitions.";
  }
  return topicLists.some((topics) => topics.length > 1)
    ? ". No member that is behind has two partitions of one topic, so more consumers need more " +
      "partitions, or another assignor than range."
    : ". Each partition that is behind already has a member to itself, so more consumers would " +
      "help only with more partitions.";
}
