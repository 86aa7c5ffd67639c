// Links to a request and its response. The frames are in the URL fragment, which browsers do not
// send to the server: `#request=…&response=…`, both in unpadded base64url.

import { toHexPairs } from "../../analysis/text/bytes.ts";
import type { Direction } from "../../capture/event.ts";
import { formatBase64, parseBase64 } from "../../protocol/wire/base64.ts";

/** Returns the fragment for a link, including the `#`. */
export function formatLinkFragment(frames: ReadonlyMap<Direction, Uint8Array>): string {
  const parameters = [...frames].map(([direction, bytes]) => {
    const base64 = formatBase64(bytes);
    return `${direction}=${base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
  });
  return `#${parameters.join("&")}`;
}

/**
 * Returns the frames of a link as text that `decodeCapture` can read, or `undefined` if there are
 * none. As in the output of `tshark -z follow`, a response is indented by a tab.
 */
export function parseLinkFragment(fragment: string): string | undefined {
  const parameters = new URLSearchParams(fragment.replace(/^#/, ""));
  const lines = ["request", "response"].flatMap((direction) => {
    const base64 = (parameters.get(direction) ?? "").replaceAll("-", "+").replaceAll("_", "/");
    const bytes = parseBase64(base64.padEnd(Math.ceil(base64.length / 4) * 4, "="));
    if (!bytes?.length) return [];
    return (direction === "response" ? "\t" : "") + toHexPairs(bytes).join("");
  });
  return lines.length === 0 ? undefined : lines.join("\n");
}
