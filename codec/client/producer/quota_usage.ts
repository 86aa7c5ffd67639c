/**
 * Kafka measures a quota over about this time, and lets a client use all of it in one burst. So the
 * rate is averaged over this time, and applies for this long after a throttle. With half of it,
 * batches grew again in such bursts. With much more, a quota that was raised would stay unused.
 */
const WINDOW_MS = 10_000;

/**
 * Estimates what a quota at one broker lets through. A broker does not say what the quota is, but a
 * producer that it throttles is running at that rate.
 */
export class QuotaUsage {
  #throttledUntilMs = -Infinity;
  #respondedMs = -Infinity;
  /** The sum of each request's largest batch, in which a batch counts for less as it ages. */
  #recentBytes = 0;

  /** Returns whether a request has waited at the broker for the throttle of an earlier request. */
  hasDelayed(sentMs: number): boolean {
    return sentMs < this.#throttledUntilMs;
  }

  /** The recent rate of a busy partition, or `Infinity` if there has been no throttle lately. */
  get bytesPerMs(): number {
    const isLimited = this.#respondedMs < this.#throttledUntilMs + WINDOW_MS;
    return isLimited ? this.#recentBytes / WINDOW_MS : Infinity;
  }

  /**
   * @param batchSize The request's largest batch, since the whole request overstates what one
   *   partition needs. Partitions share the rate, or one that starts late would never catch up.
   */
  handleResponse(batchSize: number, throttleTimeMs: number, nowMs: number): void {
    const decay = Math.exp((this.#respondedMs - nowMs) / WINDOW_MS);
    this.#recentBytes = decay * this.#recentBytes + batchSize;
    this.#respondedMs = nowMs;
    if (throttleTimeMs > 0) this.#throttledUntilMs = nowMs + throttleTimeMs;
  }
}
