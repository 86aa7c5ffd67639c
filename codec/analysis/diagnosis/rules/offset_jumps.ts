// Offsets jump: a consumer continues beyond what it has read or before what it has committed, or
// the end of a log moves back.
//
// Going back to the committed offset is no jump. Clients discard what they have fetched ahead
// whenever they pause or rebalance, and fetch it again.

import { formatCount, formatNumber } from "../../../capture/format.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import type { OffsetChange, PartitionLog, Progress } from "../../offsets/types.ts";
import { formatName } from "../../text/strings.ts";
import { Evidence, mergeEvidence, type Moment, Names } from "../evidence.ts";
import type { Observations, Report, Rule } from "../rule.ts";
import type { Connection, Server } from "../traffic.ts";
import {
  formatConsumer,
  formatPartition,
  formatTimes,
  joinSentences,
  listExamples,
} from "../wording.ts";

/** A log that seems to be truncated this often is really two logs with the same name. */
const MAX_TRUNCATIONS = 4;

const CAUSES = {
  "out-of-range": {
    severity: "error",
    reason: "Retention had deleted the old offset, so it applied auto.offset.reset.",
    advice: "Reset the group's offsets to read what is left. Keep records for longer than the " +
      "consumer can lag, and set auto.offset.reset to earliest, or to none to fail instead.",
  },
  "beyond-end": {
    severity: "error",
    reason: "The old offset was beyond the end of the log, so it applied auto.offset.reset.",
    advice:
      "Check whether the topic was created again or truncated, and whether the offsets were " +
      "committed wrongly or come from another cluster.",
  },
  "lost-offset": {
    severity: "error",
    reason: "The group's committed offset had disappeared, so it applied auto.offset.reset.",
    advice: "Check offsets.retention.minutes, after which the offsets of an empty group expire, " +
      "and whether someone deleted the group or the topic.",
  },
  "no-offset": {
    severity: "error",
    reason: "The group had never committed an offset, so it applied auto.offset.reset again.",
    advice: "Commit offsets, and set auto.offset.reset=earliest.",
  },
  "explicit": {
    severity: "warning",
    reason: "The consumer chose that offset itself.",
    advice: "Look in the application for a call to seek(), seekToBeginning() or seekToEnd(), for " +
      "example in its rebalance listener.",
  },
  "commit": {
    severity: "warning",
    reason: "The committed offset moved back, so a restart or rebalance repeats those records.",
    advice: "Check for consumers that use assign() with the same group.id, for commits that are " +
      "sent out of order, and for calls to seek().",
  },
  "reset": {
    severity: "warning",
    reason: "A client that does not consume changed the committed offset, as a tool does.",
    advice: "Check that this reset of the group's offsets was intended.",
  },
  "new-group": {
    severity: "warning",
    reason: "The same client had stopped there under another group ID. The new group had no " +
      "committed offset, so it started at the end.",
    advice: "Use the same group.id every time that the application starts.",
  },
  "first-start": {
    severity: "info",
    reason: "The group had no committed offset, so it started at the end, and it has received " +
      "nothing since. That is the default.",
    advice:
      "To read the existing records too, set auto.offset.reset=earliest for a new group. If " +
      "the group is not new, its offsets have expired (offsets.retention.minutes).",
  },
} as const;

/** The jumps of one kind on one partition. `from` and `to` are those of the longest. */
interface Jump {
  readonly log: PartitionLog;
  readonly progress: Progress | undefined;
  readonly cause: keyof typeof CAUSES | "truncation";
  readonly evidence: Evidence;
  readonly clients: Names;
  from: number;
  to: number;
  total: number;
  /** Whether a consumer has since started at `to`. */
  isApplied?: boolean;
  /** For a truncation, the broker that has the shorter log, and the end that it last reported. */
  shortLog?: { readonly server: Server; end: number };
}

export class OffsetJumps implements Rule {
  readonly #observations: Observations;
  readonly #jumps = new Map<Progress | PartitionLog, Map<string, Jump>>();
  readonly #inSeveralClusters = new WeakSet<PartitionLog>();

  constructor(observations: Observations) {
    this.#observations = observations;
  }

  onOffsets(change: OffsetChange, moment: Moment, { client, server }: Connection): void {
    if (change.type === "log") this.#checkTruncation(change.log, server);
    if (!("to" in change)) return;
    if (change.type === "seek") {
      for (const jump of this.#jumps.get(change.progress)?.values() ?? []) {
        jump.isApplied ||= jump.to === change.to;
      }
    }
    const found = classify(change);
    if (found === undefined) return;
    const [cause, from] = found;
    const { to } = change;
    const progress = "progress" in change ? change.progress : undefined;
    const log = "log" in change ? change.log : change.progress.log;
    const jumps = this.#jumps.get(progress ?? log) ?? new Map<string, Jump>();
    const key = `${cause} ${to > from}`;
    const jump: Jump = jumps.get(key) ??
      { log, progress, cause, from, to, total: 0, evidence: new Evidence(), clients: new Names() };
    this.#jumps.set(progress ?? log, jumps.set(key, jump));
    if (Math.abs(to - from) > Math.abs(jump.to - jump.from)) Object.assign(jump, { from, to });
    jump.total += Math.abs(to - from);
    jump.evidence.add(moment);
    jump.clients.add(client);
    if (cause === "truncation") jump.shortLog ??= { server, end: to };
  }

  read(): Report[] {
    const jumps = [...this.#jumps.values()].flatMap((all) => [...all.values()]).filter(({ log }) =>
      !this.#inSeveralClusters.has(log)
    ).flatMap(confirm);
    const similar = groupBy(
      jumps,
      ({ cause, progress, log, from, to }) =>
        `${cause} ${to > from} ${progress ? formatConsumer(progress) : log.topic}`,
    );
    return [...similar.values()].map((jumps) =>
      jumps[0]!.cause === "truncation" ? this.#describeLoss(jumps) : describeJumps(jumps)
    );
  }

  /** If another broker has the longer log again, they are in two clusters with the same topic. */
  #checkTruncation(log: PartitionLog, server: Server): void {
    const { shortLog, from } = this.#jumps.get(log)?.get("truncation false") ?? {};
    if (shortLog?.server === server) shortLog.end = log.endOffset!;
    else if (shortLog && shortLog.end < from! && log.endOffset! >= from!) {
      this.#inSeveralClusters.add(log);
    }
  }

  #describeLoss(jumps: readonly Jump[]): Report {
    const { cluster, formatTime } = this.#observations;
    const topic = formatName(jumps[0]!.log.topic);
    const partitions = jumps.map(({ log }) => formatPartition(log));
    const { start } = mergeEvidence(jumps);
    const deletion = cluster.deletions.get(topic);
    const recreation = deletion &&
        (deletion.isCertain || deletion.time <= start && jumps.every(({ to }) => to === 0))
      ? deletion
      : undefined;
    const change = cluster.leaderChanges.filter(({ partition, to, time }) =>
      partition === partitions[0] && to >= 0 && time <= jumps[0]!.evidence.end
    ).at(-1);
    return {
      kind: "lost-records",
      severity: "error",
      title: recreation
        ? `Topic ${topic} was deleted and created again while it was in use`
        : `Topic ${topic} lost ${formatCount(sumOffsets(jumps), "record")} that had been written`,
      detail: joinSentences(
        listExamples(
          jumps.map(({ from, to }, i) =>
            `The end of ${partitions[i]} went back from ${formatNumber(from)} to ` +
            `${formatNumber(to)}.`
          ),
          "partition",
        ),
        recreation
          ? `The topic ${recreation.isCertain ? "had a new ID" : "was unknown"} at ${
            formatTime(recreation.time)
          }.`
          : change && `Broker ${change.to} became its leader at ${formatTime(change.time)}.`,
      ),
      advice: recreation
        ? "Find out who deleted the topic, and restart its clients."
        : "A replica that lacked these records became the leader, or the topic or its disk was " +
          "replaced. Use acks=all, min.insync.replicas=2 and unclean.leader.election.enable=false.",
      ...mergeEvidence(jumps).read(),
      needsEveryMessage: !recreation,
      explains: [`log ${topic}`, `topic ${topic}`, ...recreation ? ["deletion" as const] : []],
    };
  }
}

/** Returns the cause of a jump and the offset from which it counts, if the change is a jump. */
function classify(
  change: Extract<OffsetChange, { to: number }>,
): [Jump["cause"], number] | undefined {
  const { from, to } = change;
  if (change.type === "truncation") return ["truncation", change.from];
  const { group, committed, isCommitProvisional } = change.progress;
  if (change.type === "commit") {
    if (from === undefined || from === to || isCommitProvisional) return undefined;
    return change.isExternal ? ["reset", from] : to < from ? ["commit", from] : undefined;
  }
  switch (change.cause) {
    case "out-of-range":
      return from === undefined ? undefined : [to > from ? "out-of-range" : "beyond-end", from];
    case "lost-offset":
      return from === undefined ? undefined : [change.cause, from];
    case "no-offset":
      return from === undefined ? ["first-start", 0] : to > from ? ["no-offset", from] : undefined;
    case "explicit": {
      const furthest = Math.max(from ?? -1, committed ?? -1);
      if (group === undefined || furthest < 0) return undefined;
      if (to > furthest) return ["explicit", furthest];
      return to < committed! && !isCommitProvisional ? ["explicit", committed!] : undefined;
    }
    default:
      return undefined;
  }
}

/** Returns a jump unless the rest of the capture shows that it was none. */
function confirm(jump: Jump): Jump | [] {
  const { cause, progress, log, evidence, to } = jump;
  if (cause === "truncation") return evidence.count > MAX_TRUNCATIONS ? [] : jump;
  // A client that keeps committing is a consumer whose fetches were not captured.
  if (cause === "reset") return evidence.count === 1 && jump.isApplied ? jump : [];
  if (cause !== "first-start") return jump;
  const predecessor = Math.max(
    ...[...log.consumers.values()].flatMap(({ group, clientId, position = Infinity }) =>
      group !== undefined && clientId === progress!.clientId && position < to ? position : -1
    ),
  );
  if (predecessor >= 0) {
    return { ...jump, cause: "new-group", from: predecessor, total: to - predecessor };
  }
  const from = log.logStartOffset ?? to;
  return from < to && progress!.recordsEnd === undefined ? { ...jump, from, total: to - from } : [];
}

function describeJumps(jumps: readonly Jump[]): Report {
  const { cause, progress, log, from, to } = jumps[0]!;
  const { reason, advice, ...usual } = CAUSES[cause as keyof typeof CAUSES];
  // An operator who rewinds a group wants the records again, and loses none.
  const severity = cause === "reset" && to < from ? "info" : usual.severity;
  const offsets = formatCount(sumOffsets(jumps), "offset");
  const partitions = new Names(jumps.map(({ log }) => formatPartition(log)));
  // Each start under a new group ID has the same cause, which also leaves the old group behind.
  const restarts = cause === "new-group" ? jumps[0]!.clients.toSubjects("client") : [];
  return {
    kind: to > from ? "skipped-records" : "repeated-records",
    severity,
    title: joinSentences(
      `${formatConsumer(progress!)} ${to > from ? "skipped" : "went back"} ${offsets} ` +
        `on ${partitions}`,
    ),
    detail: joinSentences(
      listExamples(jumps.map(describeJump), "partition"),
      reason,
    ),
    advice,
    ...mergeEvidence(jumps).read(),
    needsEveryMessage: !isOutOfRange(cause),
    explains: isOutOfRange(cause) ? [`log ${formatName(log.topic)}`] : restarts,
    symptomOf: to > from ? restarts : [`log ${formatName(log.topic)}`],
  };
}

function describeJump({ cause, log, from, to, clients, evidence: { count } }: Jump): string {
  const { logStartOffset: start, endOffset: end } = log;
  const hasRange = isOutOfRange(cause) && start !== undefined && end !== undefined;
  return `${clients.after("client")} moved on ${formatPartition(log)} ${
    count > 1 ? `${formatTimes(count)}, as far as ` : ""
  }` +
    `from ${formatNumber(from)} to ${formatNumber(to)}` +
    (hasRange ? `, and the log reaches from ${formatNumber(start)} to ${formatNumber(end)}.` : ".");
}

function isOutOfRange(cause: Jump["cause"]): boolean {
  return cause === "out-of-range" || cause === "beyond-end";
}

function sumOffsets(jumps: readonly Jump[]): number {
  return jumps.reduce((sum, { total }) => sum + total, 0);
}
