import { DecodeError } from "../../../codec/protocol/wire/mod.ts";
import type { FrameLine } from "../../support/golden.ts";
import { createFrameDecoder } from "../../support/vectors.ts";
import { TRUNCATION_REASONS } from "./fuzzers.ts";
import { withoutStacks } from "./oracle.ts";

/**
 * Decodes every truncation of a golden frame, and lists those that are not rejected as truncated.
 * An "adjusted" size prefix matches the truncated length, so that the header and body are read.
 */
export function checkFrameTruncations(line: FrameLine, size: "original" | "adjusted"): string[] {
  const { api, version, direction, frame } = line;
  const decode = createFrameDecoder(line);
  const failures: string[] = [];
  for (let length = size === "adjusted" ? 4 : 0; length < frame.length; length++) {
    const prefix = size === "adjusted" ? frame.slice(0, length) : frame.subarray(0, length);
    if (size === "adjusted") new DataView(prefix.buffer).setInt32(0, length - 4);
    const problem = withoutStacks(() => checkRejection(prefix, decode));
    if (problem === "") continue;
    const missing = frame.length - length;
    failures.push(`${api} v${version} ${direction} ${missing} bytes short: ${problem}`);
  }
  return failures;
}

function checkRejection(prefix: Uint8Array, decode: (frame: Uint8Array) => unknown): string {
  try {
    decode(prefix);
    return "decoded";
  } catch (error) {
    if (!(error instanceof DecodeError)) return `not a DecodeError: ${error}`;
    const { reason, offset } = error;
    if (!TRUNCATION_REASONS.includes(reason)) return error.message;
    return offset >= 0 && offset <= prefix.length ? "" : `offset ${offset} is outside the frame`;
  }
}
