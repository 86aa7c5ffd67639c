import type { PartitionOffset, TransactionInput } from "../../context/transaction_input.ts";
import type { FetchedRecord } from "../shared/record.ts";
import { clipRanges, countOffsets, type FinishedRange } from "./finished_offsets.ts";

/** What to commit for a partition: an offset, and the later records that are finished. */
export interface PartitionCommit extends PartitionOffset {
  readonly finished: readonly FinishedRange[];
  /** Set only if the application has chosen the offset. This metadata then replaces `finished`. */
  readonly metadata?: string;
  /** Set if the commit only removes the list of finished offsets, and leaves the offset as it is. */
  readonly isWithdrawal?: boolean;
}

/** Consecutive records of a partition, in a transaction that has not ended. */
export interface OpenInput {
  readonly first: FetchedRecord;
  /** All inputs of that transaction. */
  readonly inputs: readonly TransactionInput[];
  /** Whether the transaction has begun to send its offsets. */
  isCommitting: boolean;
}

/** The part of a commit that decides what the next owner receives. */
type Extent = Pick<PartitionCommit, "offset" | "finished">;

/**
 * What has been committed for one partition, and what the application has passed to `commit`.
 *
 * Suppose that it passes record 5 while 3 is unfinished. The `target` becomes 6, and the commit has
 * offset 3 and lists 5 as finished. For the next owner, that list is `inherited`.
 *
 * If it then seeks back, record 5 comes again, and so does an older record with the same key. After
 * a crash between the two, the next owner would skip 5 and leave the key at its old value. So the
 * list is stale from the seek on, and the partition delivers nothing until a commit has replaced it.
 */
export class CommitState {
  /** The option `commitFinishedOffsets`. */
  readonly listsFinished: boolean;
  readonly openInputs: Set<OpenInput> = new Set();
  #committed: PartitionCommit | undefined;
  #metadata: string | undefined;
  #minOffsetToCommit = -1n;
  #requestedOffset = -1n;
  #finishedByPreviousOwner: readonly FinishedRange[] = [];
  /** The first inherited range that the records have not passed. */
  #nextIndex = 0;
  #needsLogEnd = false;
  /** The highest offset that the group's commit may list as finished, if it may have a list. */
  #lastListed: bigint | undefined;
  #hasStaleList = false;

  constructor(listsFinished: boolean) {
    this.listsFinished = listsFinished;
  }

  /** The group's offset, as far as the consumer knows. */
  get committed(): bigint | undefined {
    return this.#committed?.offset;
  }

  /** What an application has stored with that offset. */
  get metadata(): string | undefined {
    return this.#metadata;
  }

  /** The offsets before this one need no commit, because that would go back. A seek back lowers it. */
  get minOffsetToCommit(): bigint {
    return this.#minOffsetToCommit;
  }

  /** The offset after the highest record that the application has passed to `commit`. */
  get requestedOffset(): bigint {
    return this.#requestedOffset;
  }

  /**
   * The ranges that former owners have finished. They keep their leader epochs, as the log may have
   * changed since.
   */
  get finishedByPreviousOwner(): readonly FinishedRange[] {
    return this.#finishedByPreviousOwner;
  }

  /** Whether the inherited ranges have yet to be compared with the end of the log. */
  get needsLogEnd(): boolean {
    return this.#needsLogEnd && this.#finishedByPreviousOwner.length > 0;
  }

  /** Whether the group's commit may list records that the partition is going to deliver. */
  get hasStaleList(): boolean {
    return this.#hasStaleList;
  }

  /** Returns the last commit without its list. If the group has none, `position` is committed. */
  selectWithdrawal(position: PartitionOffset): PartitionCommit {
    return { ...this.#committed ?? position, finished: [], isWithdrawal: true };
  }

  /** Returns a number above 0 if `commit` is ahead of the last commit, and 0 if it is the same. */
  compare(commit: Extent): bigint {
    return this.#committed ? compareCommits(commit, this.#committed) : 1n;
  }

  /** Takes the commit from which the consumer starts. */
  startFrom(commit: PartitionCommit, metadata: string): void {
    this.#finishedByPreviousOwner = commit.finished;
    this.#nextIndex = 0;
    this.#needsLogEnd = true;
    this.handleCommit(commit, true);
    this.#metadata = metadata;
  }

  /** Returns whether the inherited ranges lie before the end of the log. */
  checkLogEnd(end: bigint): boolean {
    this.#needsLogEnd = false;
    return this.#finishedByPreviousOwner.at(-1)!.last < end;
  }

  /** Returns whether a former owner has finished a record. Offsets must ascend, until a rewind. */
  isFinishedByPreviousOwner(offset: bigint, leaderEpoch: number): boolean {
    const ranges = this.#finishedByPreviousOwner;
    while (this.#nextIndex < ranges.length && ranges[this.#nextIndex]!.last < offset) {
      this.#nextIndex++;
    }
    if (this.#nextIndex === ranges.length || offset < ranges[this.#nextIndex]!.first) return false;
    if (leaderEpoch === ranges[this.#nextIndex]!.leaderEpoch) return true;
    // The log was truncated, and this is another record. If a commit has passed it already, the
    // next has to go back.
    if (offset < this.#minOffsetToCommit) this.#minOffsetToCommit = -1n;
    this.#forgetFrom(offset);
    return false;
  }

  raiseRequestedOffset(offset: bigint): void {
    if (offset > this.#requestedOffset) this.#requestedOffset = offset;
  }

  /** Notes the list of a commit that the group may have. Even one that seems to fail may be applied. */
  noteList({ finished, topicId }: PartitionCommit): void {
    const last = finished.at(-1)?.last ?? -1n;
    // Without a topic ID, the list is not written.
    if (topicId !== undefined && last > (this.#lastListed ?? -1n)) this.#lastListed = last;
  }

  /** @param isCurrent Whether the partition has not moved back since the offset was chosen. */
  handleCommit(commit: PartitionCommit, isCurrent: boolean): void {
    this.#committed = commit;
    this.#metadata = commit.metadata ?? "";
    if (isCurrent || commit.finished.length === 0) this.forgetList();
    this.noteList(commit);
    // Any later commit may go back from an offset of the application's choice.
    if (commit.metadata !== undefined) this.#minOffsetToCommit = -1n;
    else if (isCurrent && !commit.isWithdrawal && commit.offset > this.#minOffsetToCommit) {
      this.#minOffsetToCommit = commit.offset;
    }
  }

  /** Handles that something has replaced the group's commit, and so its list. */
  forgetList(): void {
    this.#lastListed = undefined;
    this.#hasStaleList = false;
  }

  /** Handles that the records from `offset` on will be delivered again. */
  handleRewind(offset: bigint): void {
    if (this.#lastListed !== undefined && offset <= this.#lastListed) this.#hasStaleList = true;
    if (offset < this.#requestedOffset) this.#requestedOffset = offset;
    // The earlier records stay committed, perhaps by a transaction that no commit may undo.
    if (offset < this.#minOffsetToCommit) this.#minOffsetToCommit = offset;
    this.#forgetFrom(offset);
  }

  /** Forgets the inherited ranges, because a seek or a reset delivers everything from its target. */
  handleMove(): void {
    this.#forgetFrom(-1n);
  }

  handleNewTopic(): void {
    this.#committed = this.#metadata = undefined;
    this.forgetList();
  }

  #forgetFrom(offset: bigint): void {
    this.#finishedByPreviousOwner = clipRanges(this.#finishedByPreviousOwner, 0n, offset);
    this.#nextIndex = 0;
  }
}

/** Returns a number above 0 if `a` spares the next owner more than `b`, and 0 if neither does. */
export function compareCommits(a: Extent, b: Extent): bigint {
  return a.offset - b.offset || countOffsets(a.finished) - countOffsets(b.finished);
}

/**
 * Moves a commit's offset past the finished records that follow it directly. The consumer may not
 * have read them yet, but their leader epoch lets the next owner detect a truncation.
 */
export function advancePastFinished(commit: PartitionCommit): PartitionCommit {
  let { offset, leaderEpoch } = commit;
  for (const range of commit.finished) {
    if (range.first === offset) [offset, leaderEpoch] = [range.last + 1n, range.leaderEpoch];
  }
  return { ...commit, offset, leaderEpoch, finished: clipRanges(commit.finished, offset) };
}
