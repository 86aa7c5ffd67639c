import type { PartitionOffset } from "../../context/transaction_input.ts";
import { clipRanges, countOffsets, type FinishedRange } from "./finished_offsets.ts";

/** What to commit for a partition: an offset, and the later records that are finished. */
export interface PartitionCommit extends PartitionOffset {
  readonly finished: readonly FinishedRange[];
  /** Set only if the application has chosen the offset. This metadata then replaces `finished`. */
  readonly metadata?: string;
}

/** The part of a commit that decides what the next owner receives. */
type Extent = Pick<PartitionCommit, "offset" | "finished">;

/**
 * What has been committed for one partition, and what the application has passed to `commit`.
 *
 * Suppose that it passes record 5 while 3 is unfinished. The `target` becomes 6, and the commit has
 * offset 3 and lists 5 as finished. For the next owner, that list is `inherited`.
 */
export class CommitState {
  #committed: Extent | undefined;
  #floor = -1n;
  #target = -1n;
  #inherited: readonly FinishedRange[] = [];
  /** The first inherited range that the records have not passed. */
  #nextIndex = 0;

  /** The group's offset, as far as the consumer knows. */
  get committed(): bigint | undefined {
    return this.#committed?.offset;
  }

  /** The offsets before this one need no commit, because that would go back. A seek resets it. */
  get floor(): bigint {
    return this.#floor;
  }

  /** The offset after the highest record that the application has passed to `commit`. */
  get target(): bigint {
    return this.#target;
  }

  /**
   * The ranges that former owners have finished. They keep their leader epochs, as the log may have
   * changed since.
   */
  get inherited(): readonly FinishedRange[] {
    return this.#inherited;
  }

  /** Returns a number above 0 if `commit` is ahead of the last commit, and 0 if it is the same. */
  compare(commit: Extent): bigint {
    return this.#committed ? compareCommits(commit, this.#committed) : 1n;
  }

  /** Takes the commit from which the consumer starts. */
  inherit(commit: Extent): void {
    this.#inherited = commit.finished;
    this.#nextIndex = 0;
    this.handleCommit(commit, true);
  }

  /** Returns whether a former owner has finished a record. Offsets must ascend, until a rewind. */
  isInherited(offset: bigint, leaderEpoch: number): boolean {
    const ranges = this.#inherited;
    while (this.#nextIndex < ranges.length && ranges[this.#nextIndex]!.last < offset) {
      this.#nextIndex++;
    }
    if (this.#nextIndex === ranges.length || offset < ranges[this.#nextIndex]!.first) return false;
    if (leaderEpoch === ranges[this.#nextIndex]!.leaderEpoch) return true;
    // The log was truncated, and this is another record.
    this.#forgetFrom(offset);
    return false;
  }

  raiseTarget(offset: bigint): void {
    if (offset > this.#target) this.#target = offset;
  }

  /** @param isCurrent Whether the partition has not moved back since the offset was chosen. */
  handleCommit(commit: Extent, isCurrent: boolean): void {
    this.#committed = commit;
    if (isCurrent && commit.offset > this.#floor) this.#floor = commit.offset;
  }

  /** Handles an offset of the application's choice, which any later commit may go back from. */
  handleExactCommit(commit: Extent): void {
    this.#committed = commit;
    this.#floor = -1n;
  }

  /** Handles that the records from `offset` on will be delivered again. */
  handleRewind(offset: bigint): void {
    if (offset < this.#target) this.#target = offset;
    if (offset < this.#floor) this.#floor = -1n;
    this.#forgetFrom(offset);
  }

  /** Handles a move to anywhere, which the next commit has to show even if it goes back. */
  handleMove(): void {
    this.#floor = -1n;
    this.#forgetFrom(-1n);
  }

  handleNewTopic(): void {
    this.#committed = undefined;
  }

  #forgetFrom(offset: bigint): void {
    this.#inherited = clipRanges(this.#inherited, 0n, offset);
    this.#nextIndex = 0;
  }
}

/** Returns a number above 0 if `a` spares the next owner more than `b`, and 0 if neither does. */
export function compareCommits(a: Extent, b: Extent): bigint {
  return a.offset - b.offset || countOffsets(a.finished) - countOffsets(b.finished);
}
