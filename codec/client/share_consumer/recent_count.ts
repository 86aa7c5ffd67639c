/**
 * Counts the records that the handlers have finished in about their last period of work, which is what
 * they can be expected to finish in the next one. The time in which they wait for records is left out.
 *
 * Each record fades from the time when it was started, so a slow one counts for little. Unlike an
 * average duration, this does not conclude from one fast record that the next thousand are fast too.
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

  /** Takes the records of a call that has ended, of which `concurrency` can run at a time. */
  add(count: number, durationMs: number, concurrency: number): void {
    const periods = durationMs / this.#periodMs;
    this.#count = this.#count * Math.exp(-periods / concurrency) + count * Math.exp(-periods);
  }
}
