// Where a consumer is in one partition
//
//   finishedOffset <= loopPosition <= position <= buffer.fetchOffset <= end.offset
//
// `finishedOffset` is that of the oldest unfinished record, or else `position`, so it never passes a
// record that the application has not finished.

import { createSharedController } from "../../platform/signals.ts";
import { formatPartition, type TopicPartition } from "../cluster/partitions.ts";
import type { PartitionOffset } from "../context/transaction_input.ts";
import type { ClientError } from "../errors/client_error.ts";
import { type Schedule, UnfinishedRecords } from "./delivery/unfinished_records.ts";
import { FetchBuffer } from "./fetching/fetch_buffer.ts";
import { type EpochOffset, LeaderEpochs } from "./fetching/leader_epochs.ts";
import { LogEnd } from "./fetching/log_end.ts";
import { Replicas } from "./fetching/replicas.ts";
import type { CommitState, PartitionCommit } from "./group/commit_state.ts";
import { clipRanges } from "./group/finished_offsets.ts";
import type { MemoryAccount } from "./shared/memory_budget.ts";
import type { RecordOwnership } from "./shared/record.ts";
import type { Position } from "./types.ts";

/** What has to be requested before a partition has a position. */
export type Lookup =
  /** The group's offset. After a transaction with an unknown outcome, it shows that outcome. */
  | {
    readonly type: "committed";
    /** The first offset of that transaction's input, and the offset that it would commit. */
    readonly input?: { readonly start: EpochOffset; readonly end: bigint };
    /** Set if the offset has failed to show the outcome, so that the application has to seek. */
    readonly isInconclusive?: boolean;
  }
  /** An offset from the leader. A time needs `end` first, in case no record is that recent. */
  | {
    readonly type: "start" | "end" | "time";
    readonly timestamp?: bigint;
    readonly end?: EpochOffset;
    /** The position that has turned out to be out of range. */
    readonly invalidOffset?: bigint | undefined;
    /** Whether the application chose `invalidOffset`. */
    readonly isSought?: boolean;
    /** Whether `seek` has started the lookup. */
    readonly isSeek?: boolean;
  };

/** The state of a partition that a request is based on. */
export interface Snapshot {
  readonly partition: AssignedPartition;
  readonly lookup: Lookup | undefined;
  readonly buffer: FetchBuffer | undefined;
  readonly leaderEpoch: number;
}

/** Only an `active` partition delivers records. `starting` waits for `onPartitionsAssigned`. */
type Status = "starting" | "active" | "revoking" | "removed";

/** Owns the position in one partition, and keeps the parts that depend on it in step when it moves. */
export class AssignedPartition implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  readonly key: string;
  readonly replicas: Replicas = new Replicas();
  readonly end: LogEnd = new LogEnd();
  readonly commits: CommitState;
  readonly memory: MemoryAccount;
  readonly unfinished: UnfinishedRecords;
  #status: Status = "starting";
  #lookup: Lookup | undefined = { type: "committed" };
  #buffer: FetchBuffer | undefined;
  #epochs = new LeaderEpochs();
  #error: ClientError | undefined;
  #stopOffset: bigint | undefined;
  #isSought = false;
  #hasEverSought = false;
  #hasUsedOffset = false;
  #topicId: string | undefined;
  #confirmedMs = -Infinity;
  #controller = createSharedController();
  #seekEpoch: RecordOwnership = { owner: this, signal: this.#controller.signal };

  constructor(
    { topic, partition }: TopicPartition,
    memory: MemoryAccount,
    commits: CommitState,
    schedule: Schedule,
    onChange: () => void,
  ) {
    this.topic = topic;
    this.partition = partition;
    this.key = formatPartition(this);
    this.memory = memory;
    this.commits = commits;
    this.unfinished = new UnfinishedRecords(this, schedule, onChange);
  }

  // The assignment

  get status(): Status {
    return this.#status;
  }

  get signal(): AbortSignal {
    return this.#seekEpoch.signal;
  }

  /** Why the partition cannot continue. It makes no requests until a loop has thrown this error. */
  get error(): ClientError | undefined {
    return this.#error;
  }

  activate(): void {
    if (this.#status === "starting") this.#status = "active";
  }

  revoke(): void {
    this.#status = "revoking";
  }

  setError(error: ClientError | undefined): void {
    this.#error = error;
  }

  remove(reason: ClientError): void {
    this.#status = "removed";
    this.#buffer?.discard();
    this.#lookup = this.#buffer = this.#error = undefined;
    this.unfinished.dropFrom(-1n);
    this.memory.close();
    this.#controller.abort(reason);
  }

  // The topic

  get topicId(): string | undefined {
    return this.#topicId;
  }

  /** When the topic last had this ID for certain. */
  get confirmedMs(): number {
    return this.#confirmedMs;
  }

  /**
   * Whether the partition has been fetched or committed. Until then, `topicId` may be older than
   * its offset.
   */
  get hasUsedOffset(): boolean {
    return this.#hasUsedOffset;
  }

  confirmTopic(nowMs: number, topicId: string | undefined = this.#topicId): void {
    this.#topicId = topicId;
    this.#confirmedMs = nowMs;
  }

  /** Aborts the records of a topic that has been replaced, and forgets its committed offset. */
  forgetTopic(reason: ClientError): void {
    const old = this.#controller;
    this.#controller = createSharedController();
    this.#endSeekEpoch(-1n);
    this.unfinished.dropFrom(-1n);
    this.commits.handleNewTopic();
    old.abort(reason);
  }

  // The position

  /** Until it is removed, a partition has either a `lookup` or a `buffer`. */
  get lookup(): Lookup | undefined {
    return this.#lookup;
  }

  /** Whether it is not known yet if the group has an offset for the partition. */
  get awaitsOffset(): boolean {
    return this.#lookup?.type === "committed" && this.#error?.reason !== "NO_OFFSET";
  }

  /** Whether the offset of a seek to the start, the end or a time is not known yet. */
  get isSeeking(): boolean {
    return this.#lookup?.type !== "committed" && !!this.#lookup?.isSeek;
  }

  /** Whether a transaction is sending an offset of the partition, or may have committed one. */
  get awaitsTransaction(): boolean {
    const lookup = this.#lookup;
    return [...this.commits.openInputs].some(({ isCommitting }) => isCommitting) ||
      lookup?.type === "committed" && !!lookup.input && !lookup.isInconclusive && !this.#error;
  }

  get buffer(): FetchBuffer | undefined {
    return this.#buffer;
  }

  get epochs(): LeaderEpochs {
    return this.#epochs;
  }

  get seekEpoch(): RecordOwnership {
    return this.#seekEpoch;
  }

  /** Whether the application chose the offset, and no Fetch has succeeded there yet. */
  get isSought(): boolean {
    return this.#isSought;
  }

  /** Whether the application has ever moved the partition. */
  get hasEverSought(): boolean {
    return this.#hasEverSought;
  }

  /** For `until: "end"`, the offset at which the partition is complete. */
  get stopOffset(): bigint | undefined {
    return this.#stopOffset;
  }

  /** The offset of the next record to take from the buffer. */
  get position(): bigint | undefined {
    return this.#buffer?.position;
  }

  /** The lowest offset that is still to be delivered. */
  get loopPosition(): bigint | undefined {
    return this.#buffer && (this.unfinished.position ?? this.#buffer.position);
  }

  get finishedOffset(): bigint | undefined {
    return this.#buffer && (this.unfinished.oldestOffset ?? this.#buffer.position);
  }

  get isComplete(): boolean {
    return this.#stopOffset !== undefined && (this.finishedOffset ?? -1n) >= this.#stopOffset;
  }

  /** For `until: "end"`, whether the partition needs nothing more from its leader. */
  get isFetched(): boolean {
    return this.#stopOffset !== undefined && (this.#buffer?.fetchOffset ?? -1n) >= this.#stopOffset;
  }

  /** Whether the last response has shown records that have not been fetched. */
  get isBehind(): boolean {
    return this.#buffer !== undefined && this.#buffer.fetchOffset < (this.end.offset ?? 0n);
  }

  /** Whether a new leader has to confirm the position before the next Fetch. */
  get needsValidation(): boolean {
    return this.#buffer !== undefined && this.replicas.hasNewLeader &&
      this.#epochs.findBefore(this.#buffer.fetchOffset) >= 0;
  }

  /**
   * Returns the offsets from the oldest unfinished record to `end`, if the partition has a
   * position.
   */
  getLag(end: bigint): bigint | undefined {
    return this.#buffer && max(end - this.finishedOffset!, 0n);
  }

  takeSnapshot(): Snapshot {
    const { lookup, buffer, replicas: { leaderEpoch } } = this;
    return { partition: this, lookup, buffer, leaderEpoch };
  }

  /** Returns whether the partition has neither moved nor changed leaders since a snapshot. */
  isUnchangedSince({ lookup, buffer, leaderEpoch }: Snapshot): boolean {
    return lookup === this.#lookup && buffer === this.#buffer &&
      leaderEpoch === this.replicas.leaderEpoch;
  }

  /** Returns an offset with the leader epoch of the record before it. */
  describeOffset(offset: bigint): PartitionOffset {
    const { topic, topicId, partition } = this;
    return { topic, topicId, partition, offset, leaderEpoch: this.#epochs.findBefore(offset) };
  }

  /** Notes that a Fetch has succeeded at the position. */
  handleFetch(): void {
    this.#isSought = false;
    this.#hasUsedOffset = true;
  }

  // Committing

  /**
   * Returns the commit of all records that are finished now. The partition must have a position.
   */
  selectFinished(): PartitionCommit {
    const offset = this.finishedOffset!;
    this.unfinished.markCommittable();
    this.commits.raiseRequestedOffset(offset);
    return this.#describeCommit(offset);
  }

  /**
   * Returns the commit of the records that the application has passed to `commit`. It includes the
   * transaction markers and gaps after them, but no later record that a loop has passed.
   */
  selectRequested(): PartitionCommit {
    const { commits: { requestedOffset, finishedByPreviousOwner }, unfinished, finishedOffset } =
      this;
    if (finishedOffset !== undefined && unfinished.passedOffset < requestedOffset) {
      return this.#describeCommit(finishedOffset);
    }
    // The records from `target` on have to come again, so only those of former owners can be listed.
    const offset = min(requestedOffset, unfinished.oldestOffset);
    return {
      ...this.describeOffset(offset),
      finished: clipRanges(finishedByPreviousOwner, offset),
    };
  }

  /** Returns whether the next owner would repeat finished records or miss a seek without this commit. */
  needsCommit(commit: PartitionCommit): boolean {
    if (this.#hasEverSought && commit.offset !== this.commits.committed) return true;
    const { firstOffset } = this.unfinished;
    if (firstOffset === undefined) return false;
    const hasFinished = commit.offset > firstOffset || commit.finished.length > 0;
    return hasFinished && this.commits.compare(commit) > 0n;
  }

  /** Notes that a commit is being sent. Call the result if it succeeds. */
  beginCommit(commit: PartitionCommit): () => void {
    const seekEpoch = this.#seekEpoch;
    this.#hasUsedOffset = true;
    this.commits.noteList(commit);
    return () => {
      // If the topic has been replaced meanwhile, the commit says nothing about the new one.
      if (seekEpoch.signal === this.signal) {
        this.commits.handleCommit(commit, seekEpoch === this.#seekEpoch);
      }
    };
  }

  #describeCommit(finishedOffset: bigint): PartitionCommit {
    const { unfinished, commits } = this;
    const unread = clipRanges(
      commits.finishedByPreviousOwner,
      unfinished.endOffset ?? finishedOffset,
    );
    const finished = commits.listsFinished
      ? [...unfinished.listCommittable(unread.length > 0), ...unread]
      : [];
    return { ...this.describeOffset(finishedOffset), finished };
  }

  // Moving

  /** Makes the partition complete at this offset, unless it stops at an earlier one already. */
  stopAt(offset: bigint): void {
    if (this.#stopOffset === undefined || offset < this.#stopOffset) this.#stopOffset = offset;
  }

  /** Continues at the application's choice, and drops all unfinished records. */
  seek(target: Position): void {
    this.#hasEverSought = true;
    if (typeof target === "string") return this.restart({ type: target, isSeek: true });
    if (typeof target !== "bigint") {
      return this.restart({ type: "time", timestamp: BigInt(target.getTime()), isSeek: true });
    }
    const { epochs, position = -1n } = this;
    this.unfinished.dropFrom(-1n);
    this.restart({ offset: target, leaderEpoch: -1 }, target);
    this.#isSought = true;
    // The epochs of the records that have been read still show whether a new leader has lost them.
    if (epochs.handleSeek(position, target)) this.#epochs = epochs;
  }

  /** Continues elsewhere. Delivered records from `validBefore` on can no longer be committed. */
  restart(target: EpochOffset | Lookup, validBefore: bigint = -1n): void {
    this.#endSeekEpoch(validBefore);
    this.unfinished.dropFrom(validBefore);
    this.commits.handleMove();
    this.continueWith(target);
  }

  /** Goes back to deliver the records from `offset` again. Earlier ones keep their state. */
  rewind(offset: bigint): void {
    this.#endSeekEpoch(offset);
    this.unfinished.dropFrom(offset);
    this.refetch(min(offset, this.position));
  }

  /** Continues at an offset, or with a lookup that finds one. */
  continueWith(target: EpochOffset | Lookup): void {
    const isLookup = "type" in target;
    this.#lookup = isLookup ? target : undefined;
    this.#buffer?.discard();
    this.#buffer = isLookup ? undefined : new FetchBuffer(target.offset, this.memory);
    this.#epochs = new LeaderEpochs(isLookup ? undefined : target);
    this.#error = undefined;
    this.#isSought = false;
    this.replicas.handleMove();
    if (!isLookup) this.unfinished.handleMove(target.offset);
  }

  /** Makes the partition repeat the request that has failed. */
  clearError(): void {
    this.#error = undefined;
    if (this.#buffer) this.refetch(this.#buffer.position);
  }

  /** Drops the buffered records, and fetches again from `offset`. */
  refetch(offset: bigint): void {
    this.#lookup = undefined;
    this.#buffer?.discard();
    this.#buffer = new FetchBuffer(offset, this.memory);
  }

  /** Drops the buffered records beyond `maxBytes`, to fetch them again when they are needed. */
  trimBuffer(maxBytes: number): void {
    this.#buffer = this.#buffer?.trim(maxBytes, this.#seekEpoch);
  }

  #endSeekEpoch(offset: bigint): void {
    const next = { owner: this, signal: this.#controller.signal };
    this.#seekEpoch.end = { offset, next };
    this.#seekEpoch = next;
    this.commits.handleRewind(offset);
  }
}

function min(a: bigint, b: bigint = a): bigint {
  return a < b ? a : b;
}

function max(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}
