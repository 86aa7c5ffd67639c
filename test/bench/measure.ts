// Measures the CPU time of the whole process. This includes garbage collection and compilation, and
// is less sensitive to other processes than wall-clock time.

import process from "node:process";

/** CPU time of one operation in microseconds. */
export interface Timing {
  readonly min: number;
  readonly median: number;
}

/** How long to measure. */
export interface Effort {
  /** The warm-up in milliseconds of CPU time. */
  readonly warm: number;
  readonly batches: number;
}

const BATCH_MICROS = 20_000;

let results = 0; // Uses each result, so that V8 cannot optimize the operation away.

/** Warms up an operation and then times it in batches. */
export function measure(operation: () => unknown, { warm, batches }: Effort): Timing {
  const size = warmUp(operation, warm * 1000);
  const times = Array.from({ length: batches }, () => measureBatch(operation, size));
  if (results === 0) throw new Error("The measured operation must return a truthy value");
  return { min: Math.min(...times), median: median(times) };
}

/** Repeats the operation for `time` µs, and returns the repetitions that fill one batch. */
function warmUp(operation: () => unknown, time: number): number {
  const end = cpuTime() + time;
  let size = 1;
  let each = measureBatch(operation, size);
  while (cpuTime() < end) {
    each = measureBatch(operation, size);
    if (each * size < BATCH_MICROS / 2) size *= 2;
  }
  return Math.max(1, Math.round(BATCH_MICROS / each));
}

/** Returns the mean CPU time of `n` repetitions in µs. */
export function measureBatch(operation: () => unknown, n: number): number {
  const start = cpuTime();
  for (let i = 0; i < n; i++) if (operation()) results++; // Keeping results would add GC time.
  return (cpuTime() - start) / n;
}

/** Returns the CPU time that this process has used, in µs. */
export function cpuTime(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}

/** Returns the median. */
export function median(values: readonly number[]): number {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return (sorted[Math.floor(middle)]! + sorted[Math.ceil(middle)]!) / 2;
}
