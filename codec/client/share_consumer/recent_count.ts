/**
 * Estimates how many records the handlers can finish in `periodMs`, by counting how many they have
 * finished recently. `Queue` uses this to decide how many records to fetch.
 *
 * Each finished record adds up to 1 to the count, and the count decays exponentially with the time
 * that the handlers spend working. It does not decay while they wait for records. A record's own
 * duration is part of that time, so a record that took several periods adds almost nothing.
 *
 * An average of the handlers' durations would be simpler. But after a single record that took 1 ms,
 * it would predict a thousand records per second, and the consumer would lock that many.
 */
export class RecentCount {
  readonly #periodMs: number;
  #count = 0;

  constructor(periodMs: number) {
    this.#periodMs = periodMs;
  }

  get count(): number {
    return Math.floor(this.#count);
  }

  /**
   * Counts the records of a handler call that has ended.
   *
   * @param durationMs How long the call took.
   * @param concurrency How many calls can run at once. They overlap, so each call ages the earlier
   *   records by only `durationMs / concurrency`.
   */
  add(count: number, durationMs: number, concurrency: number): void {
    const periods = durationMs / this.#periodMs;
    this.#count = this.#count * Math.exp(-periods / concurrency) + count * Math.exp(-periods);
  }
}
