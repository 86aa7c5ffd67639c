import { MemoryBudget } from "./counting.ts";
import type { TrafficSummary } from "./types.ts";

/** With 64 buckets for each power of two, a bucket's midpoint is within 0.8 % of its values. */
const SUB_BUCKET_BITS = 6;
const SUB_BUCKETS = 2 ** SUB_BUCKET_BITS;
const NANOSECONDS_PER_MS = 1e6;
const MAX_NANOSECONDS = 2 ** 53;

/**
 * A log-linear histogram of durations, in the style of HdrHistogram. Quantiles are accurate to 1 %
 * or 1 ns, whichever is larger. It stores only the buckets in use, at most 3,072.
 */
export class Histogram {
  readonly #budget: MemoryBudget;
  readonly #buckets = new Map<number, number>();
  #count = 0;
  #min = Infinity;
  #max = 0;
  #isIncomplete = false;

  constructor(budget: MemoryBudget = new MemoryBudget()) {
    this.#budget = budget;
  }

  /** Records a duration, which must not be negative. */
  add(ms: number): void {
    const ns = Math.min(Math.round(ms * NANOSECONDS_PER_MS), MAX_NANOSECONDS);
    const shift = ns < 2 * SUB_BUCKETS ? 0 : Math.floor(Math.log2(ns)) - SUB_BUCKET_BITS;
    const bucket = shift * SUB_BUCKETS + Math.floor(ns / 2 ** shift);
    const count = this.#buckets.get(bucket) ?? 0;
    if (count > 0 || this.#budget.charge(1)) this.#buckets.set(bucket, count + 1);
    else this.#isIncomplete = true;
    this.#count++;
    this.#min = Math.min(this.#min, ms);
    this.#max = Math.max(this.#max, ms);
  }

  /** Returns the count, percentiles and maximum, or `undefined` if it is empty or incomplete. */
  read(): TrafficSummary["latencyMs"] {
    if (this.#count === 0 || this.#isIncomplete) return undefined;
    const [p50, p95, p99] = [this.quantile(0.5), this.quantile(0.95), this.quantile(0.99)];
    return { count: this.#count, p50, p95, p99, max: this.#max };
  }

  /**
   * Returns the duration in milliseconds that `fraction` (0 to 1) of the durations do not exceed.
   */
  quantile(fraction: number): number {
    let remaining = Math.max(1, Math.ceil(fraction * this.#count));
    for (const [bucket, count] of [...this.#buckets].sort(([a], [b]) => a - b)) {
      remaining -= count;
      if (remaining > 0) continue;
      const shift = Math.max(0, Math.floor(bucket / SUB_BUCKETS) - 1);
      const width = 2 ** shift;
      const midpoint = (bucket - shift * SUB_BUCKETS) * width + (width - 1) / 2;
      return Math.min(Math.max(midpoint / NANOSECONDS_PER_MS, this.#min), this.#max);
    }
    return 0;
  }
}
