// Decides where a partition continues: at first, after a lookup, and when its position has vanished.

import { OffsetSpec } from "../../protocol/enums.ts";
import { ClientError } from "../client_error.ts";
import type { ClusterView } from "../cluster/view.ts";
import { formatPartition } from "../common/errors.ts";
import type { TopicPartition } from "../toolkit/group_by_leader.ts";
import type { ConsumerContext } from "./context.ts";
import { describeReadError } from "./leader_requests.ts";
import type { AssignedPartition, EpochOffset, Lookup } from "./partition.ts";

type LeaderLookup = Exclude<Lookup, { readonly type: "committed" }>;

export class Positions {
  readonly #context: ConsumerContext;
  /** The keys of the partitions that existed when the consumer connected. */
  readonly #firstKeys: ReadonlySet<string>;
  /** The metadata at that time. */
  readonly #firstView: ClusterView;
  /** Their ends at that time, if an option refers to them. */
  readonly #ends: ReadonlyMap<string, EpochOffset>;

  constructor(
    context: ConsumerContext,
    partitions: readonly TopicPartition[],
    ends: ReadonlyMap<string, EpochOffset>,
  ) {
    this.#firstKeys = new Set(partitions.map(formatPartition));
    this.#context = context;
    this.#firstView = context.view;
    this.#ends = ends;
  }

  /** Sets the first position of a partition without a group. */
  start(partition: AssignedPartition): void {
    const { partitions, from, until } = this.#context.settings;
    const own = partitions?.find((it) =>
      it.topic === partition.topic && it.partition === partition.partition
    );
    const position = own?.from ?? from;
    if (until) partition.stopOffset = this.#ends.get(partition.key)!.offset;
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
    else this.#fail(partition, 'It has no committed offset, and autoOffsetReset is "none".');
  }

  /**
   * Looking the end up now would skip what was written while the consumer joined its group, and the
   * first records of a partition or topic that was created since (KAFKA-12478).
   */
  #startAtFirstEnd(partition: AssignedPartition): void {
    const { topic, key } = partition;
    const firstId = this.#firstView.topicIdOf(topic);
    const isSameTopic = firstId === (this.#context.view.topicIdOf(topic) ?? firstId);
    partition.continueWith(isSameTopic && this.#ends.get(key) || { type: "start" });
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
    if (lookup.wasSought && invalidOffset! > found.offset) {
      return this.#fail(partition, "That offset is beyond the end of the log.", invalidOffset);
    }
    partition.continueWith(found.offset < 0n && end ? end : found);
    // This leader has just reported the offset.
    partition.validatedEpoch = partition.leaderEpoch;
    if (invalidOffset !== undefined) {
      this.#emit("offsetReset", partition, invalidOffset, found.offset);
    }
  }

  /** Handles a position that is not in the log: it was deleted, or the topic was recreated. */
  handleOutOfRange(partition: AssignedPartition, isNewTopic: boolean = false): void {
    const { autoOffsetReset } = this.#context.settings;
    const { position: invalidOffset, isSought } = partition;
    if (isNewTopic) {
      partition.committed = undefined;
      partition.stopOffset &&= 0n;
    }
    if (autoOffsetReset === "none") {
      if (isNewTopic) partition.restart({ type: "committed" });
      const why = isNewTopic ? "The topic was created again" : "That offset is not in the log";
      return this.#fail(partition, `${why}, and autoOffsetReset is "none".`, invalidOffset);
    }
    const type = autoOffsetReset === "latest" && !isSought && !isNewTopic ? "end" : "start";
    const lookup = { type, invalidOffset, wasSought: isSought && !isNewTopic } as const;
    // Offsets of the old topic must not be committed for the new one.
    partition.restart(lookup, isNewTopic ? -1n : invalidOffset);
  }

  /** Handles a new leader's response to where the epoch of the last fetched record ends (KIP-320). */
  handleEpochEnd(partition: AssignedPartition, end: EpochOffset): void {
    const { position, fetchOffset } = partition.buffer!;
    // If the leader does not know the epoch, the next Fetch shows whether it has the offset.
    const offset = end.offset < 0n ? fetchOffset : partition.findDivergence(end);
    if (offset < position) {
      if (this.#context.settings.autoOffsetReset === "none") {
        const message = `A new leader has lost the records from offset ${offset} on, and ` +
          'autoOffsetReset is "none".';
        partition.refetch(position);
        return this.#fail(partition, message, position);
      }
      this.#emit("truncated", partition, position, offset);
      partition.rewind(offset);
      // Before the first fetched record, only the leader knows the epoch for the next validation.
      if (partition.describeOffset(offset).leaderEpoch < 0) {
        partition.recordEpoch(end.leaderEpoch, offset - 1n);
      }
      partition.stopOffset &&= offset < partition.stopOffset ? offset : partition.stopOffset;
    } else if (offset < fetchOffset) partition.refetch(position);
    partition.validatedEpoch = partition.leaderEpoch;
  }

  #fail(partition: AssignedPartition, message: string, offset?: bigint): void {
    const error = new ClientError(`${message} Call seek() to continue.`, { reason: "NO_OFFSET" });
    partition.error = describeReadError(partition, error, offset);
  }

  #emit(
    type: "truncated" | "offsetReset",
    { topic, partition }: AssignedPartition,
    from: bigint,
    to: bigint,
  ): void {
    this.#context.emit({ type, topic, partition, from, to });
  }
}
