// Decides where a partition continues: at first, after a lookup, and when its position has vanished.

import { OffsetSpec } from "../../../protocol/enums.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import { ZERO_UUID } from "../../../protocol/wire/mod.ts";
import { formatPartition, type TopicPartition } from "../../cluster/partitions.ts";
import { ADVICE } from "../../errors/advice.ts";
import { ClientError, isTransient } from "../../errors/client_error.ts";
import type { Assignment } from "../assignment.ts";
import { countOffsets, type FinishedRange } from "../group/finished_offsets.ts";
import type { ConsumerContext } from "../options.ts";
import type { AssignedPartition, Lookup } from "../partition.ts";
import type { EpochOffset } from "./leader_epochs.ts";
import { describeReadError, findEnds } from "./leader_requests.ts";

type LeaderLookup = Exclude<Lookup, { readonly type: "committed" }>;

/** Where `"latest"` starts a partition, as long as its topic has this ID. */
interface Start {
  readonly topic: string;
  readonly topicId: string | undefined;
  readonly end: EpochOffset | Lookup;
}

/**
 * How long connecting waits for the ends, so that one partition without a leader does not hold up
 * the others. That partition's end then becomes the first record from the time of connecting on.
 */
const END_WAIT_MS = 10_000;

export class Positions {
  readonly #context: ConsumerContext;
  /** The keys of the partitions that existed when the consumer connected. */
  readonly #firstKeys: ReadonlySet<string>;
  /** The end of each partition when its topic was subscribed, if an option refers to that. */
  readonly #ends = new Map<string, Start>();
  /** Where the consumer has stopped in its former partitions, until the application commits. */
  #stops: Map<string, Start> | undefined = new Map();

  static async load(
    context: ConsumerContext,
    first: readonly TopicPartition[],
  ): Promise<Positions> {
    const positions = new Positions(context, first);
    await positions.loadEnds(first);
    return positions;
  }

  private constructor(context: ConsumerContext, first: readonly TopicPartition[]) {
    this.#firstKeys = new Set(first.map(formatPartition));
    this.#context = context;
  }

  /** Looks up the ends of newly subscribed partitions, if an option refers to them. */
  async loadEnds(added: readonly TopicPartition[]): Promise<void> {
    const context = this.#context;
    const { autoOffsetReset, until, from, partitions = [], defaultApiTimeoutMs } = context.settings;
    const hasEnd = [from, ...partitions.map(({ from }) => from)].includes("end");
    if (autoOffsetReset !== "latest" && !until && !hasEnd) return;
    const { cluster: { view }, clock } = context;
    const now = { type: "time", timestamp: BigInt(Date.now()) } as const;
    const ends = new Map<string, EpochOffset>();
    const timeoutMs = until ? defaultApiTimeoutMs : Math.min(defaultApiTimeoutMs, END_WAIT_MS);
    await findEnds(context, added, ends, clock.nowMs() + timeoutMs).catch((error) => {
      if (until || !isTransient(error)) throw error;
    });
    for (const partition of added) {
      const { topic } = partition;
      const key = formatPartition(partition);
      this.#ends.set(key, { topic, topicId: view.topicIdOf(topic), end: ends.get(key) ?? now });
    }
  }

  /** Forgets the starts of removed topics. If one is added again, `"latest"` means its end then. */
  forgetTopics(isRemoved: (topic: string) => boolean): void {
    for (const starts of [this.#ends, this.#stops]) {
      for (const [key, { topic }] of starts ?? []) if (isRemoved(topic)) starts!.delete(key);
    }
  }

  /** Sets the first position of a partition without a group. */
  start(partition: AssignedPartition): void {
    const { partitions, from, until } = this.#context.settings;
    const own = partitions?.find((it) =>
      it.topic === partition.topic && it.partition === partition.partition
    );
    const position = own?.from ?? from;
    if (until) partition.stopAt((this.#ends.get(partition.key)!.end as EpochOffset).offset);
    if (position === undefined) this.startWithoutOffset(partition);
    else if (position === "end") this.#startAtFirstEnd(partition);
    // An offset that was meant for the existing partitions would skip the records of a new one.
    else if (typeof position === "bigint" && !this.#firstKeys.has(partition.key)) {
      partition.seek("start");
    } else partition.seek(position);
  }

  startWithoutOffset(partition: AssignedPartition): void {
    const { autoOffsetReset } = this.#context.settings;
    if (autoOffsetReset === "latest") this.#startAtFirstEnd(partition);
    else if (autoOffsetReset === "earliest") partition.continueWith({ type: "start" });
    else this.#fail(partition, "it has no committed offset", ADVICE.seekOrReset);
  }

  /**
   * Starts a partition at the end that it had when the consumer subscribed, or where the consumer
   * last stopped in it. Looking the end up now would skip what was written while the consumer
   * joined its group, and the first records of a partition or topic that was created since
   * (KAFKA-12478).
   */
  #startAtFirstEnd(partition: AssignedPartition): void {
    const { topicId, end } = this.#stops?.get(partition.key) ?? this.#ends.get(partition.key) ?? {};
    const isSameTopic =
      topicId === (this.#context.cluster.view.topicIdOf(partition.topic) ?? topicId);
    partition.continueWith(isSameTopic && end || { type: "start" });
  }

  /**
   * Remembers where a partition has stopped, so that `"latest"` continues there if it is assigned
   * again without a committed offset.
   */
  handleRemoval(partition: AssignedPartition): void {
    const { key, topic, finishedOffset, topicId = this.#context.cluster.view.topicIdOf(topic) } =
      partition;
    if (finishedOffset === undefined || this.#context.settings.autoOffsetReset !== "latest") return;
    this.#stops?.set(key, { topic, topicId, end: partition.describeOffset(finishedOffset) });
  }

  /**
   * Forgets where former partitions have stopped, and restarts those that have continued from
   * there. An application that commits may have dropped the records that it had not committed, and
   * needs them again.
   */
  expectCommits(assignment: Assignment): void {
    const stops = this.#stops;
    this.#stops = undefined;
    if (!stops?.size) return;
    for (const partition of assignment) {
      const isResumed = stops.has(partition.key) && partition.commits.committed === undefined;
      if (isResumed && !partition.hasEverSought) partition.restart({ type: "committed" });
    }
    assignment.markChanged();
  }

  /** Continues at the group's offset, which is negative if it has none. */
  handleCommitted(
    partition: AssignedPartition,
    found: EpochOffset,
    finished: readonly FinishedRange[],
    metadata: string,
  ): void {
    const { input } = partition.lookup as Exclude<Lookup, LeaderLookup>;
    const { commits: { committed }, hasEverSought } = partition;
    if (input && found.offset !== input.end) return partition.continueWith(input.start);
    if (found.offset < 0n) return this.startWithoutOffset(partition);
    if (input && (committed === undefined ? hasEverSought : committed === input.end)) {
      const problem = "the outcome of its transaction is unknown, and the group may have had " +
        `offset ${input.end} already before the consumer moved back`;
      partition.continueWith({ type: "committed", input, isInconclusive: true });
      return this.#fail(partition, problem, ADVICE.seek, input.start.offset);
    }
    partition.continueWith(found);
    partition.commits.startFrom({ ...partition.describeOffset(found.offset), finished }, metadata);
  }

  /** Handles the end of the log, as its leader has reported it in ListOffsets. */
  handleLogEnd(assigned: AssignedPartition, end: bigint): void {
    const { topic, partition, key, commits, stopOffset } = assigned;
    // Unlike the end in a Fetch response, this end goes back only if records are gone (KIP-207).
    if (stopOffset !== undefined) assigned.stopAt(end);
    assigned.end.update(end, this.#context.clock.nowMs());
    if (!commits.needsLogEnd || !assigned.buffer) return;
    // Any member can write a list of finished offsets, and it must not hide records that are written
    // later. Rewinding drops the list, and withdraws it from the group's commit.
    if (!commits.checkLogEnd(end)) return assigned.rewind(assigned.position!);
    const count = countOffsets(commits.finishedByPreviousOwner);
    const message = `Skipping ${count} offsets of ${key}, which a former owner has finished.`;
    const type = "skippingFinished";
    this.#context.emit({ type, level: "info", message, topic, partition, count });
  }

  /** Returns the `timestamp` of the next ListOffsets request for a lookup. */
  getTimestamp(lookup: Lookup): bigint {
    const { type, timestamp, end } = lookup as LeaderLookup;
    if (type === "start") return OffsetSpec.EARLIEST;
    return end ? timestamp! : OffsetSpec.LATEST;
  }

  handleLookupResult(partition: AssignedPartition, result: EpochOffset): void {
    const lookup = partition.lookup as LeaderLookup;
    const { type, end, invalidOffset } = lookup;
    const found = { offset: result.offset, leaderEpoch: result.leaderEpoch };
    if (type === "time" && !end) return partition.continueWith({ ...lookup, end: found });
    if (lookup.isSought && invalidOffset! > found.offset) {
      const problem = "that offset is beyond the end of the log";
      return this.#fail(partition, problem, ADVICE.seek, invalidOffset);
    }
    const target = found.offset < 0n && end ? end : found;
    // Without topic IDs, only an offset that has gone back shows that the delivered records belong
    // to another log.
    if (found.offset < (invalidOffset ?? -1n)) partition.restart(found);
    else partition.continueWith(target);
    // This leader has just reported the offset.
    partition.replicas.confirmPosition();
    if (invalidOffset !== undefined) {
      this.#emit("offsetReset", partition, invalidOffset, found.offset);
    }
  }

  /** Copies the topic IDs and the leaders from the metadata to these partitions. */
  applyMetadata(partitions: Iterable<AssignedPartition>): void {
    const { cluster: { view }, clock } = this.#context;
    for (const [topic, ofTopic] of groupBy(partitions, ({ topic }) => topic)) {
      const topicId = view.topicIdOf(topic) ?? ZERO_UUID;
      const leaders = new Map(view.partitionsOf(topic).map((it) => [it.partition, it]));
      for (const partition of ofTopic) {
        const { leaderId = -1, leaderEpoch = -1 } = leaders.get(partition.partition) ?? {};
        if (topicId !== ZERO_UUID) {
          if (topicId !== (partition.topicId ?? topicId)) this.#handleNewTopic(partition);
          partition.confirmTopic(clock.nowMs(), topicId);
        }
        partition.replicas.setLeader(leaderId, leaderEpoch);
      }
    }
  }

  #handleNewTopic(partition: AssignedPartition): void {
    const error = new ClientError("the topic was deleted and created again", {
      reason: "NO_OFFSET",
    });
    const reason = describeReadError(partition, error, partition.position);
    if (partition.stopOffset === undefined) {
      const { buffer, lookup, hasUsedOffset, hasEverSought } = partition;
      partition.forgetTopic(reason);
      if (this.#context.settings.groupId !== undefined && !hasUsedOffset && !hasEverSought) {
        // The group may have been reading the new topic for a long time.
        partition.restart({ type: "committed" });
      } else if (buffer || lookup?.type === "committed") this.handleOutOfRange(partition, true);
    } else if (!partition.isFetched) this.#context.tasks.fail(reason);
  }

  /** Handles a position that is not in the log: it was deleted, or the topic was recreated. */
  handleOutOfRange(partition: AssignedPartition, isNewTopic: boolean = false): void {
    const { autoOffsetReset } = this.#context.settings;
    const { position: invalidOffset, isSought } = partition;
    if (autoOffsetReset === "none") {
      if (isNewTopic) partition.restart({ type: "committed" });
      const problem = isNewTopic ? "the topic was created again" : "that offset is not in the log";
      return this.#fail(partition, problem, ADVICE.seekOrReset, invalidOffset);
    }
    const type = autoOffsetReset === "latest" && !isSought && !isNewTopic ? "end" : "start";
    const lookup = { type, invalidOffset, isSought: isSought && !isNewTopic } as const;
    partition.restart(lookup, invalidOffset);
  }

  /** Handles a new leader's response to where the epoch of the last fetched record ends (KIP-320). */
  handleEpochEnd(partition: AssignedPartition, end: EpochOffset): void {
    const { position, fetchOffset } = partition.buffer!;
    // If the leader does not know the epoch, the next Fetch shows whether it has the offset.
    const offset = end.offset < 0n ? fetchOffset : partition.epochs.findDivergence(end);
    if (offset < position) {
      if (this.#context.settings.autoOffsetReset === "none") {
        const problem = `a new leader has lost the records from offset ${offset} on`;
        partition.refetch(position);
        partition.epochs.handleTruncationError();
        return this.#fail(partition, problem, ADVICE.seekOrReset, position);
      }
      this.#emit("truncated", partition, position, offset);
      partition.rewind(offset);
      // Before the first fetched record, only the leader knows the epoch for the next validation.
      if (partition.epochs.findBefore(offset) < 0) {
        partition.epochs.add(end.leaderEpoch, offset - 1n);
      }
      if (partition.stopOffset !== undefined) partition.stopAt(offset);
    } else if (offset < fetchOffset) partition.refetch(position);
    partition.replicas.confirmPosition();
  }

  #fail(partition: AssignedPartition, problem: string, advice: string, offset?: bigint): void {
    const error = new ClientError(problem, { reason: "NO_OFFSET", advice });
    partition.setError(describeReadError(partition, error, offset));
  }

  #emit(
    type: "truncated" | "offsetReset",
    { topic, partition, key }: AssignedPartition,
    from: bigint,
    to: bigint,
  ): void {
    const level = type === "truncated" ? "error" : "warn";
    const problem = type === "truncated"
      ? `was truncated: its new leader lacks the records from offset ${to} to ${from - 1n}`
      : `has no offset ${from}`;
    const message = `${key} ${problem}. Continuing at offset ${to}.`;
    this.#context.emit({ type, level, message, topic, partition, from, to });
  }
}
