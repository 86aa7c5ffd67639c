import type { Random } from "./random.ts";

/** Keeps the power of 2 finite. With a base delay of 0, an infinite factor would give `NaN`. */
const MAX_EXPONENT = 53;

/**
 * Returns `baseMs × 2^attempts` with a jitter of ±20 %, as an integer of at most `maxMs`. This is
 * Kafka's `ExponentialBackoff`.
 *
 * If `maxMs` is not above `baseMs`, the result is `maxMs` and no random number is drawn.
 */
export function exponentialBackoff(
  attempts: number,
  baseMs: number,
  maxMs: number,
  random: Pick<Random, "draw">,
): number {
  if (maxMs <= baseMs) return maxMs;
  // Kafka caps the exponent at log2(max / base). Capping the product is equivalent, and avoids
  // logarithms, whose rounding differs between runtimes.
  const delayMs = Math.min(baseMs * 2 ** Math.min(attempts, MAX_EXPONENT), maxMs);
  return Math.min(Math.trunc((0.8 + 0.4 * random.draw()) * delayMs), maxMs);
}
