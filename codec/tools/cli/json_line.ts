import { convertInt64, formatUnixTime } from "../../analysis/json_numbers.ts";
import { escapeControls } from "../../analysis/text/strings.ts";
import { formatMask } from "../../capture/format.ts";
import type { CaptureTime } from "../../capture/packet.ts";

/**
 * Returns a report as one line of JSON. Times and int64 values are written as in
 * `formatEventAsJson`, but bytes are replaced with their length.
 */
export function formatJsonLine(data: object): string {
  return escapeControls(JSON.stringify(data, (key, value: unknown) => {
    if (typeof value === "object" && value !== null && "nanoseconds" in value) {
      return formatUnixTime(value as CaptureTime);
    }
    if (typeof value !== "bigint") {
      return value instanceof Uint8Array ? formatMask(value.length) : value;
    }
    if (key === "time") return value < 0n ? null : formatUnixTime(value);
    return convertInt64(value);
  }));
}
