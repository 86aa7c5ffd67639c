// Formats the time column.

import type { CaptureTime } from "../../capture/packet.ts";

/** Returns the whole microseconds from `origin` to `time`. */
export function getMicrosecondsSince(origin: CaptureTime, time: CaptureTime): number {
  return (time.seconds - origin.seconds) * 1_000_000 +
    Math.floor((time.nanoseconds - origin.nanoseconds) / 1_000);
}

/** Returns the seconds from `origin` to `time`, with six decimals. */
export function formatRelativeTime(origin: CaptureTime, time: CaptureTime): string {
  const micros = getMicrosecondsSince(origin, time);
  const whole = Math.floor(Math.abs(micros) / 1_000_000);
  const fraction = `${Math.abs(micros) % 1_000_000}`.padStart(6, "0");
  return `${micros < 0 ? "-" : ""}${whole}.${fraction}`;
}

/** Returns a time in ISO 8601 with microseconds. A local time has no time zone suffix. */
export function formatWallClock(
  { seconds, nanoseconds }: CaptureTime,
  zone: "utc" | "local",
): string {
  const offsetMinutes = zone === "utc" ? 0 : new Date(seconds * 1_000).getTimezoneOffset();
  const date = new Date((seconds - offsetMinutes * 60) * 1_000);
  // A corrupt capture can have a time that is not a valid date.
  const whole = Number.isNaN(date.getTime()) ? seconds : date.toISOString().replace(/\.\d+Z$/, "");
  const fraction = `${Math.floor(nanoseconds / 1_000)}`.padStart(6, "0");
  return `${whole}.${fraction}${zone === "utc" ? "Z" : ""}`;
}
