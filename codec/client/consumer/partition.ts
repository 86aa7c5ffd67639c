// Where a consumer is in one partition
//
//   committed <= finishedOffset <= position <= buffer.fetchOffset <= endOffset
//
// `finishedOffset` is that of the oldest unfinished record, or else `position`, so it never passes a
// record that the application has not finished.

import { createSharedController } from "../../platform/signals.ts";
import type { ClientError } from "../errors/client_error.ts";
import type { PartitionOffset } from "../context/transaction_input.ts";
import { formatPartition, type TopicPartition } from "../cluster/partitions.ts";
import { FetchBuffer } from "./fetching/fetch_buffer.ts";
import type { RecordOrigin } from "./shared/record.ts";
import type { Position } from "./types.ts";
import { type Schedule, UnfinishedRecords } from "./delivery/unfinished_records.ts";

/** An offset with the leader epoch of the record before it, or -1. */
export type EpochOffset = Pick<PartitionOffset, "offset" | "leaderEpoch">;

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
    readonly wasSought?: boolean;
    /** For a seek to a time. */
    readonly beforeSeek?: BeforeSeek;
  };

/** Where a partition was before a seek. */
interface BeforeSeek {
  readonly position: bigint | undefined;
  readonly origin: RecordOrigin;
}

/** The follower that a partition is read from. */
interface Follower {
  readonly nodeId: number;
  /** When to let the leader choose again. */
  readonly leaseEndMs: number;
  /** The end that it has last reported, or -1. */
  end: bigint;
  /** The leader's end when the follower last caught up, and when that was. */
  expectedEnd: bigint;
  caughtUpMs: number;
}

/** What others need from the `FetchSession` that a partition is in. */
interface Session {
  readonly nodeId: number;
  delete(partition: AssignedPartition): void;
  getConfirmedMs(partition: AssignedPartition): number;
}

/** The state of a partition that a request is based on. */
export type Snapshot = Pick<AssignedPartition, "lookup" | "buffer" | "leaderEpoch"> & {
  readonly partition: AssignedPartition;
};

/** Elections are rare, so this many epochs cover the records that a new leader can lose. */
const MAX_EPOCHS = 100;

export class AssignedPartition implements TopicPartition {
  readonly topic: string;
  readonly partition: number;
  readonly key: string;
  /** Only an `active` partition delivers records. `starting` waits for `onPartitionsAssigned`. */
  status: "starting" | "active" | "revoking" | "removed" = "starting";
  /** While it is being released: before which time and offset records can still start. */
  drain: { readonly lastStartMs: number; readonly endOffset: bigint } | undefined;
  readonly unfinished: UnfinishedRecords;
  /** Until it is removed, it has either a `lookup` or a `buffer`. */
  lookup: Lookup | undefined = { type: "committed" };
  buffer: FetchBuffer | undefined;
  /** Why it cannot continue. It makes no requests until a loop has thrown this. */
  error: ClientError | undefined;
  /** Whether the application chose the offset, and no Fetch has succeeded there yet. */
  isSought = false;
  /** Whether the application has ever moved it, perhaps before its committed offset was fetched. */
  wasSought = false;
  /** Whether it has fetched or committed. Until then, `topicId` may be older than its offset. */
  hasUsedOffset = false;

  topicId: string | undefined;
  /** When the topic last had this ID for certain. */
  confirmedMs: number = -Infinity;
  leaderId = -1;
  leaderEpoch = -1;
  /** The epoch of the leader that is known to have the same records up to `position` (KIP-320). */
  validatedEpoch = -1;
  /** The follower that its leader has chosen for this position (KIP-392). */
  follower: Follower | undefined;
  /** The session in which it is being fetched. Only that sets this. */
  session: Session | undefined;
  failures = 0;
  retryAtMs: number = -Infinity;

  /** The end of what can be read, as of the last response. */
  endOffset: bigint | undefined;
  /** When the leader last reported it. */
  endOffsetMs: number = -Infinity;
  /** When to request `endOffset` if no Fetch has returned it. The fetcher sets it if `undefined`. */
  refreshEndAtMs: number | undefined;
  /** For `until: "end"`, the offset at which it is complete. */
  stopOffset: bigint | undefined;
  committed: bigint | undefined;
  /** The offsets up to here need no commit, because that would go back. A seek resets it. */
  commitFloor = -1n;
  /** The offset after the highest record that the application has passed to `commit`. */
  commitTarget = -1n;

  #controller = createSharedController();
  #origin: RecordOrigin = { owner: this, signal: this.signal };
  /** Where reading began. Its epoch may be only that of the leader at the time, as in ListOffsets. */
  #start: EpochOffset | undefined;
  /** The leader epochs of the records that have been fetched, and where each starts. */
  #epochs: { readonly leaderEpoch: number; readonly startOffset: bigint }[] = [];

  constructor({ topic, partition }: TopicPartition, schedule: Schedule, onChange: () => void) {
    this.topic = topic;
    this.partition = partition;
    this.key = formatPartition(this);
    this.unfinished = new UnfinishedRecords(this, schedule, onChange);
  }

  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  get origin(): RecordOrigin {
    return this.#origin;
  }

  /** The offset of the next record to take from the buffer. */
  get position(): bigint | undefined {
    return this.buffer?.position;
  }

  /** The position as the application sees it, which has not reached the last records taken. */
  get loopPosition(): bigint | undefined {
    return this.buffer && (this.unfinished.position ?? this.buffer.position);
  }

  get finishedOffset(): bigint | undefined {
    return this.buffer && (this.unfinished.oldestOffset ?? this.buffer.position);
  }

  /** Whether the next owner would repeat records that the application has finished. */
  get hasUncommittedRecords(): boolean {
    const { finishedOffset = -1n, committed = -1n } = this;
    const { firstOffset = finishedOffset } = this.unfinished;
    return finishedOffset > committed && finishedOffset > firstOffset;
  }

  get isComplete(): boolean {
    return this.stopOffset !== undefined && (this.finishedOffset ?? -1n) >= this.stopOffset;
  }

  /** For `until: "end"`, whether it needs nothing more from its leader. */
  get isFetched(): boolean {
    return this.stopOffset !== undefined && (this.buffer?.fetchOffset ?? -1n) >= this.stopOffset;
  }

  /** Whether the last response has shown records that it has not fetched. */
  get isBehind(): boolean {
    return this.buffer !== undefined && this.buffer.fetchOffset < (this.endOffset ?? 0n);
  }

  /** The broker to fetch from. */
  get sourceId(): number {
    return this.follower?.nodeId ?? this.leaderId;
  }

  /** Whether a new leader has to confirm the position before the next Fetch. */
  get needsValidation(): boolean {
    return this.buffer !== undefined && this.leaderEpoch > this.validatedEpoch &&
      this.describeOffset(this.buffer.fetchOffset).leaderEpoch >= 0;
  }

  takeSnapshot(): Snapshot {
    const { lookup, buffer, leaderEpoch } = this;
    return { partition: this, lookup, buffer, leaderEpoch };
  }

  /** Returns whether it has neither moved nor changed leaders since a snapshot. */
  isUnchangedSince({ lookup, buffer, leaderEpoch }: Snapshot): boolean {
    return lookup === this.lookup && buffer === this.buffer && leaderEpoch === this.leaderEpoch;
  }

  /** Returns an offset with the leader epoch of the record before it. */
  describeOffset(offset: bigint): PartitionOffset {
    const earlier = this.#epochs.filter(({ startOffset }) => startOffset < offset).at(-1);
    const start = offset === this.#start?.offset ? this.#start : undefined;
    const { topic, topicId, partition } = this;
    const leaderEpoch = (earlier ?? start)?.leaderEpoch ?? -1;
    return { topic, topicId, partition, offset, leaderEpoch };
  }

  /** Records the epoch of a fetched batch. If it differs from before, the log has been rewritten. */
  recordEpoch(leaderEpoch: number, startOffset: bigint): void {
    const known = this.#epochs.filter((it) => it.startOffset <= startOffset).at(-1);
    if (leaderEpoch < 0 || leaderEpoch === known?.leaderEpoch) return;
    this.#epochs = this.#epochs.filter((it) => it.startOffset < startOffset);
    if (this.#epochs.push({ leaderEpoch, startOffset }) > MAX_EPOCHS) this.#epochs.shift();
  }

  /** Returns where the fetched records stop matching a log in which an epoch ends at `end`. */
  findDivergence(end: EpochOffset): bigint {
    const unknown = this.#epochs.find(({ leaderEpoch }) => leaderEpoch > end.leaderEpoch);
    return unknown && unknown.startOffset < end.offset ? unknown.startOffset : end.offset;
  }

  setLeader(leaderId: number, leaderEpoch: number): void {
    if (leaderId === this.leaderId && leaderEpoch === this.leaderEpoch) return;
    this.leaderId = leaderId;
    this.leaderEpoch = leaderEpoch;
    this.follower = undefined;
    this.retryAtMs = -Infinity;
  }

  // Moving

  /** Continues at the application's choice. */
  seek(position: Position): void {
    const beforeSeek: BeforeSeek = Object(this.lookup).beforeSeek ??
      { position: this.loopPosition, origin: this.#origin };
    if (typeof position === "bigint") {
      this.completeSeek(beforeSeek, position);
      this.restart({ offset: position, leaderEpoch: -1 }, position);
    } else if (typeof position === "string") this.restart({ type: position });
    else {
      // Until the lookup shows which records remain, none can be committed.
      this.#endOrigin(-1n);
      this.commitFloor = -1n;
      this.continueWith({ type: "time", timestamp: BigInt(position.getTime()), beforeSeek });
    }
    this.isSought = typeof position === "bigint";
    this.wasSought = true;
  }

  /** A seek forward drops all unfinished records. Any other keeps those before its target. */
  completeSeek({ position, origin }: BeforeSeek, target: bigint): void {
    for (let { end } = origin; end; end = end.next.end) end.offset = target;
    this.unfinished.dropFrom(target > (position ?? target) ? -1n : target);
  }

  /** Continues elsewhere. Delivered records from `validBefore` on can no longer be committed. */
  restart(target: EpochOffset | Lookup, validBefore: bigint = -1n): void {
    this.#endOrigin(validBefore);
    this.unfinished.dropFrom(validBefore);
    this.commitFloor = -1n;
    this.continueWith(target);
  }

  /** Goes back to deliver the records from `offset` again. Earlier ones keep their state. */
  rewind(offset: bigint): void {
    this.#endOrigin(offset);
    this.unfinished.dropFrom(offset);
    if (offset < this.commitFloor) this.commitFloor = -1n;
    const { position = offset } = this;
    this.refetch(position < offset ? position : offset);
  }

  #endOrigin(offset: bigint): void {
    const next = { owner: this, signal: this.signal };
    this.#origin.end = { offset, next };
    this.#origin = next;
    if (offset < this.commitTarget) this.commitTarget = offset;
  }

  /** Continues at an offset, or with a lookup that finds one. */
  continueWith(target: EpochOffset | Lookup): void {
    this.lookup = this.buffer = this.error = undefined;
    this.follower = this.#start = undefined;
    this.#epochs = [];
    this.isSought = false;
    this.validatedEpoch = -1;
    this.retryAtMs = -Infinity;
    if ("type" in target) this.lookup = target;
    else {
      this.buffer = new FetchBuffer(target.offset);
      this.#start = target;
    }
  }

  /** Makes it repeat the request that has failed. */
  clearError(): void {
    this.error = undefined;
    if (this.buffer) this.refetch(this.buffer.position);
  }

  /** Drops the buffered records, and fetches again from `offset`. */
  refetch(offset: bigint): void {
    this.lookup = undefined;
    this.buffer = new FetchBuffer(offset);
  }

  // Progress

  recordCommit(offset: bigint, origin: RecordOrigin): void {
    this.committed = offset;
    if (origin === this.#origin && offset > this.commitFloor) this.commitFloor = offset;
  }

  /** Aborts the records of a topic that has been replaced, and forgets its committed offset. */
  forgetTopic(reason: ClientError): void {
    const old = this.#controller;
    this.#controller = createSharedController();
    this.#endOrigin(-1n);
    this.unfinished.dropFrom(-1n);
    this.committed = undefined;
    old.abort(reason);
  }

  remove(reason: ClientError): void {
    this.status = "removed";
    this.lookup = this.buffer = this.error = undefined;
    this.unfinished.dropFrom(-1n);
    this.#controller.abort(reason);
  }
}
