// Arithmetic on packet timestamps.

import type { CaptureTime } from "./packet.ts";

/**
 * Returns the milliseconds from one timestamp to another, negative if `to` is earlier. The result
 * has nanosecond precision for intervals of up to 99 days.
 */
export function elapsedMs(from: CaptureTime, to: CaptureTime): number {
  return ((to.seconds - from.seconds) * 1e9 + (to.nanoseconds - from.nanoseconds)) / 1e6;
}

/** Like {@linkcode elapsedMs}, but returns `undefined` if either timestamp is missing. */
export function elapsedMsIfKnown(
  from: CaptureTime | undefined,
  to: CaptureTime | undefined,
): number | undefined {
  return from && to && elapsedMs(from, to);
}

/** Returns the timestamp that is `ms` milliseconds later. */
export function addMs(time: CaptureTime, ms: number): CaptureTime {
  const total = time.nanoseconds + Math.round(ms * 1e6);
  const seconds = Math.floor(total / 1e9);
  return { ...time, seconds: time.seconds + seconds, nanoseconds: total - seconds * 1e9 };
}

/** Formats a duration in milliseconds as seconds, such as `0.250 s`. */
export function formatSeconds(ms: number): string {
  return `${(ms / 1_000).toFixed(3)} s`;
}
