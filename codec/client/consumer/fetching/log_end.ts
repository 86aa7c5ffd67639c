/** How old the end offset of a partition can get while it is not fetched. Its lag depends on that. */
const MAX_AGE_MS = 5_000;

/** The end of what can be read from a partition, as of the last response. */
export class LogEnd {
  #offset: bigint | undefined;
  /** When the leader last reported the end. */
  #reportedMs = -Infinity;
  /** When to request the end if no Fetch has returned it. If unset, `scheduleRefresh` sets it. */
  #refreshAtMs: number | undefined;

  get offset(): bigint | undefined {
    return this.#offset;
  }

  /** Returns the offset, unless the leader has stopped responding. A Fetch can take `maxWaitMs`. */
  findRecent(nowMs: number, maxWaitMs: number): bigint | undefined {
    return nowMs > this.#reportedMs + 2 * MAX_AGE_MS + maxWaitMs ? undefined : this.#offset;
  }

  /** Takes the end that the leader has reported. */
  update(offset: bigint, nowMs: number): void {
    this.#offset = offset;
    this.#reportedMs = nowMs;
  }

  /** Takes the end that a follower has reported, which can be lower than the leader's. */
  raise(offset: bigint): void {
    if (offset > (this.#offset ?? -1n)) this.#offset = offset;
  }

  /** Returns whether a refresh is due before `timeMs`, or has to be scheduled. */
  needsRefreshBefore(timeMs: number): boolean {
    return (this.#refreshAtMs ?? -Infinity) < timeMs;
  }

  /** Returns when the next refresh is due. */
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
