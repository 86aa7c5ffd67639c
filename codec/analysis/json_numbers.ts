import type { CaptureTime } from "../capture/packet.ts";

/** Returns an int64 as a number, or as a string if a number would lose precision. */
export function convertInt64(value: bigint): number | string {
  return Number.isSafeInteger(Number(value)) ? Number(value) : `${value}`;
}

/** Returns a packet time, or a record timestamp in milliseconds, as seconds with nine decimals. */
export function formatUnixTime(time: CaptureTime | bigint): string {
  if (typeof time === "object") return formatSeconds(BigInt(time.seconds), time.nanoseconds);
  const ms = (time % 1000n + 1000n) % 1000n;
  return formatSeconds((time - ms) / 1000n, Number(ms) * 1_000_000);
}

function formatSeconds(seconds: bigint, nanoseconds: number): string {
  // Before 1970, `seconds` is negative but `nanoseconds` still counts forwards.
  if (seconds < 0n && nanoseconds > 0) return `-${formatSeconds(-1n - seconds, 1e9 - nanoseconds)}`;
  return `${seconds}.${`${nanoseconds}`.padStart(9, "0")}`;
}
