import type { PartitionOffset } from "../../context/transaction_input.ts";

/** An offset with the leader epoch of the record before it, or -1. */
export type EpochOffset = Pick<PartitionOffset, "offset" | "leaderEpoch">;

/** Elections are rare, so this many epochs cover the records that a new leader can lose. */
const MAX_EPOCHS = 100;

/** The leader epochs of the records that have been fetched from a partition since it last moved. */
export class LeaderEpochs {
  /** Where reading began. Its epoch may be only that of the leader at the time, as in ListOffsets. */
  readonly #start: EpochOffset | undefined;
  #epochs: { readonly leaderEpoch: number; readonly startOffset: bigint }[] = [];
  /** The highest position before a seek back, as long as the epochs up to it are still listed. */
  #readOffset = -1n;
  #isReportedTruncated = false;

  constructor(start?: EpochOffset) {
    this.#start = start;
  }

  /** Returns the epoch of the record before an offset, or -1. */
  findBefore(offset: bigint): number {
    const earlier = this.#epochs.filter(({ startOffset }) => startOffset < offset).at(-1);
    const start = offset === this.#start?.offset ? this.#start : undefined;
    return (earlier ?? start)?.leaderEpoch ?? -1;
  }

  /** Adds the epoch of a fetched batch. If it differs from before, the log has been rewritten. */
  add(leaderEpoch: number, startOffset: bigint): void {
    const known = this.#epochs.filter((it) => it.startOffset <= startOffset).at(-1);
    if (leaderEpoch < 0 || leaderEpoch === known?.leaderEpoch) return;
    this.#epochs = this.#epochs.filter((it) => it.startOffset < startOffset);
    this.#readOffset = -1n;
    if (this.#epochs.push({ leaderEpoch, startOffset }) > MAX_EPOCHS) this.#epochs.shift();
  }

  /**
   * Returns whether the epochs still apply after a seek from `position`. They do at an offset that
   * has been read, unless the seek is the application's response to a truncation.
   */
  handleSeek(position: bigint, target: bigint): boolean {
    if (position > this.#readOffset) this.#readOffset = position;
    return target <= this.#readOffset && !this.#isReportedTruncated;
  }

  /** Notes that an error tells the application about a truncation. */
  handleTruncationError(): void {
    this.#isReportedTruncated = true;
  }

  /** Returns where the fetched records stop matching a log in which an epoch ends at `end`. */
  findDivergence(end: EpochOffset): bigint {
    const unknown = this.#epochs.find(({ leaderEpoch }) => leaderEpoch > end.leaderEpoch);
    return unknown && unknown.startOffset < end.offset ? unknown.startOffset : end.offset;
  }
}
