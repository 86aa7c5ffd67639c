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
import { CommitState, type PartitionCommit } from "./group/commit_state.ts";
import { clipRanges } from "./group/finished_offsets.ts";
import type { MemoryAccount } from "./shared/memory_budget.ts";
import { FetchedRecord, type RecordOrigin } from "./shared/record.ts";
import type { Position } from "./types.ts";

/** What has to be requested before a partition has a position. */
export type Lookup =
  /** The group's offset. After a transaction with an unknown outcome, it shows that outcome. */
  | {
    readonly type: "committed";
    /** The first offset of that transaction's input, and the offset that it would commit. */
    readonly input?: { readonly start: EpochOffset; readonly end: bigint };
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
    /** For a seek to a time. */
    readonly beforeSeek?: BeforeSeek;
  };

/** Where a partition was before a seek. */
interface BeforeSeek {
  readonly position: bigint | undefined;
  /** Only a target beyond this offset is a seek forward. */
  readonly deliveredEnd: bigint;
  readonly origin: RecordOrigin;
  /**
   * The leader epochs of the delivered records. They still apply after a seek back, and show
   * whether the delivered records get truncated.
   */
  readonly epochs: LeaderEpochs | undefined;
  /** The lowest record that a handler has gone back to while the seek is being looked up. */
  repeatFrom?: bigint;
}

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
  readonly commits: CommitState = new CommitState();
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
  #origin: RecordOrigin = { owner: this, signal: this.signal };

  constructor(
    { topic, partition }: TopicPartition,
    memory: MemoryAccount,
    schedule: Schedule,
    onChange: () => void,
  ) {
    this.topic = topic;
    this.partition = partition;
    this.key = formatPartition(this);
    this.memory = memory;
    this.unfinished = new UnfinishedRecords(this, schedule, onChange);
  }

  // The assignment

  get status(): Status {
    return this.#status;
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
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
    this.#endOrigin(-1n);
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

  get buffer(): FetchBuffer | undefined {
    return this.#buffer;
  }

  get epochs(): LeaderEpochs {
    return this.#epochs;
  }

  get origin(): RecordOrigin {
    return this.#origin;
  }

  /** Whether the application chose the offset, and no Fetch has succeeded there yet. */
  get isSought(): boolean {
    return this.#isSought;
  }

  /**
   * Whether the application has ever moved the partition, perhaps before its committed offset was
   * fetched.
   */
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

  /** The offset of the next record that the application will receive, apart from retries. */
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
    this.commits.raiseTarget(offset);
    return this.#describeCommit(offset);
  }

  /**
   * Returns the commit of the records that the application has passed to `commit`. It includes the
   * transaction markers and gaps after them, but no later record that a loop has passed.
   */
  selectRequested(): PartitionCommit {
    const { commits: { target, inherited }, unfinished, finishedOffset } = this;
    if (finishedOffset !== undefined && unfinished.passedOffset < target) {
      return this.#describeCommit(finishedOffset);
    }
    // The records from `target` on have to come again, so only those of former owners can be listed.
    const offset = min(target, unfinished.oldestOffset);
    return { ...this.describeOffset(offset), finished: clipRanges(inherited, offset) };
  }

  /** Returns whether the next owner would repeat finished records, unless this commit succeeds. */
  needsCommit(commit: PartitionCommit): boolean {
    const { firstOffset } = this.unfinished;
    if (firstOffset === undefined) return false;
    const hasFinished = commit.offset > firstOffset || commit.finished.length > 0;
    return hasFinished && this.commits.compare(commit) > 0n;
  }

  /** Notes that a commit is being sent. Call the result if it succeeds. */
  beginCommit(commit: PartitionCommit): () => void {
    const origin = this.#origin;
    this.#hasUsedOffset = true;
    if (commit.metadata !== undefined) return () => this.commits.handleExactCommit(commit);
    return () => this.commits.handleCommit(commit, origin === this.#origin);
  }

  #describeCommit(finishedOffset: bigint): PartitionCommit {
    const { unfinished, commits } = this;
    const unread = clipRanges(commits.inherited, unfinished.endOffset ?? finishedOffset);
    const finished = [...unfinished.listCommittable(unread.length > 0), ...unread];
    return { ...this.describeOffset(finishedOffset), finished };
  }

  // Moving

  /** Makes the partition complete at this offset, unless it stops at an earlier one already. */
  stopAt(offset: bigint): void {
    if (this.#stopOffset === undefined || offset < this.#stopOffset) this.#stopOffset = offset;
  }

  /**
   * Continues at the application's choice. Concurrent handlers cannot know the position, so a target
   * up to the end of the delivered records skips nothing: the records from there on come again, and
   * the earlier ones still have to finish. Only a later target drops them.
   *
   * @param highestInProgress The highest offset that the application is working on, or -1.
   * @param record The record that the application has passed in place of the partition, if any.
   */
  seek(position: Position, highestInProgress: bigint = -1n, record?: FetchedRecord): void {
    const { unfinished, loopPosition = -1n } = this;
    let highest = max(highestInProgress, unfinished.highestDelivered);
    const isForRecord = record && (position === record.offset || position === record.offset + 1n);
    // A record that has never finished counts however long ago it was delivered.
    if (isForRecord && FetchedRecord.getEntry(record)?.state !== "finished") {
      highest = max(highest, record.offset);
    }
    if (typeof position === "bigint") unfinished.skipBefore(position, highest, record);
    if (record) unfinished.release(record);

    const hasDelivered = highest >= 0n;
    const pending = this.#lookup?.type === "time" ? this.#lookup.beforeSeek : undefined;
    const beforeSeek: BeforeSeek = pending ?? {
      position: this.position,
      deliveredEnd: max(loopPosition, hasDelivered ? highest + 1n : -1n),
      origin: this.#origin,
      epochs: hasDelivered ? this.#epochs : undefined,
    };
    this.#hasEverSought = true;
    if (typeof position === "string") return this.restart({ type: position });
    if (typeof position !== "bigint") {
      // Until the lookup shows which records remain, none can be committed.
      this.#endOrigin(-1n);
      return this.continueWith({ type: "time", timestamp: BigInt(position.getTime()), beforeSeek });
    }
    if (position > beforeSeek.deliveredEnd) return this.#seekTo(beforeSeek, position);
    if (pending && hasDelivered) pending.repeatFrom = min(position, pending.repeatFrom);
    // After an earlier seek that has gone further back, the target will come again anyway.
    else if (!this.#mayContinueBefore(position)) this.#seekTo(beforeSeek, position);
  }

  /** Continues at the offset that a seek to a time has found. */
  completeSeek(beforeSeek: BeforeSeek, found: EpochOffset): void {
    const { position, deliveredEnd, repeatFrom } = beforeSeek;
    const target = min(found.offset, repeatFrom);
    const offset = target > deliveredEnd ? target : min(target, position);
    this.#moveForSeek(beforeSeek, offset === found.offset ? found : { offset, leaderEpoch: -1 });
  }

  #seekTo(beforeSeek: BeforeSeek, offset: bigint): void {
    this.#endOrigin(offset);
    this.#moveForSeek(beforeSeek, { offset, leaderEpoch: -1 });
    this.#isSought = true;
  }

  #moveForSeek({ deliveredEnd, origin, epochs }: BeforeSeek, target: EpochOffset): void {
    const isForward = target.offset > deliveredEnd;
    for (let { end } = origin; end; end = end.next.end) end.offset = target.offset;
    this.unfinished.dropFrom(isForward ? -1n : target.offset);
    this.commits.handleMove();
    this.continueWith(target);
    if (epochs && !isForward) this.#epochs = epochs;
  }

  /** Returns whether the partition may be about to deliver records from before an offset. */
  #mayContinueBefore(offset: bigint): boolean {
    const lookup = this.#lookup;
    if (!lookup) return this.position! < offset;
    if (this.#error) return false;
    if (lookup.type === "committed") return (lookup.input?.start.offset ?? -1n) < offset;
    return lookup.type === "start";
  }

  /** Continues elsewhere. Delivered records from `validBefore` on can no longer be committed. */
  restart(target: EpochOffset | Lookup, validBefore: bigint = -1n): void {
    this.#endOrigin(validBefore);
    this.unfinished.dropFrom(validBefore);
    this.commits.handleMove();
    this.continueWith(target);
  }

  /** Goes back to deliver the records from `offset` again. Earlier ones keep their state. */
  rewind(offset: bigint): void {
    this.#endOrigin(offset);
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
    this.#buffer = this.#buffer?.trim(maxBytes, this.#origin);
  }

  #endOrigin(offset: bigint): void {
    const next = { owner: this, signal: this.signal };
    this.#origin.end = { offset, next };
    this.#origin = next;
    this.commits.handleRewind(offset);
  }
}

function min(a: bigint, b: bigint = a): bigint {
  return a < b ? a : b;
}

function max(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}
