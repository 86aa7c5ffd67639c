/**
 * How old a partition's end offset may get before ListOffsets refreshes it. Without the refresh,
 * the lag of a partition that is not being fetched would stop growing.
 */
const MAX_AGE_MS = 5_000;

/**
 * The end offset of a partition, as a broker last reported it. That is the high watermark, or with
 * `read_committed` the last stable offset.
 */
export class LogEnd {
  #offset: bigint | undefined;
  /** Whether the log may have been truncated since the leader last reported the end. */
  #isDoubtful = false;
  /** When the leader last reported the end. */
  #reportedMs = -Infinity;
  /**
   * When to send ListOffsets for the end, unless a Fetch reports the end first. It is `undefined`
   * if no refresh is scheduled.
   */
  #refreshAtMs: number | undefined;

  get offset(): bigint | undefined {
    return this.#offset;
  }

  /** An offset that the log is known to reach. */
  get lowerBound(): bigint {
    return this.#isDoubtful ? 0n : this.#offset ?? 0n;
  }

  /**
   * Returns the end offset, or `undefined` if the leader has not reported it for too long. The
   * limit allows for a Fetch that waits on the broker for `maxWaitMs`.
   */
  findRecent(nowMs: number, maxWaitMs: number): bigint | undefined {
    return nowMs > this.#reportedMs + 2 * MAX_AGE_MS + maxWaitMs ? undefined : this.#offset;
  }

  /** Stores the end that the leader has reported. */
  update(offset: bigint, nowMs: number): void {
    this.#offset = offset;
    this.#reportedMs = nowMs;
    this.#isDoubtful = false;
  }

  /** Is called when the leader lacks the position, so the log may end earlier than it did. */
  doubt(): void {
    this.#isDoubtful = true;
  }

  /** Stores the end that a follower has reported, unless it is lower, because followers can lag. */
  raise(offset: bigint): void {
    if (offset > (this.#offset ?? -1n)) this.#offset = offset;
  }

  /** Returns whether a refresh is due before `timeMs`, or none has been scheduled yet. */
  needsRefreshBefore(timeMs: number): boolean {
    return (this.#refreshAtMs ?? -Infinity) < timeMs;
  }

  /** Schedules a refresh if there is none, and returns when it is due. */
  scheduleRefresh(nowMs: number): number {
    return this.#refreshAtMs ??= nowMs + MAX_AGE_MS;
  }

  postponeRefresh(nowMs: number): void {
    this.#refreshAtMs = nowMs + MAX_AGE_MS;
  }

  cancelRefresh(): void {
    this.#refreshAtMs = undefined;
  }
}
