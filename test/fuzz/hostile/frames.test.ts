import { describe, expect, it } from "vitest";
import { DecodeError } from "../../../codec/protocol/wire/mod.ts";
import { goldenFrames } from "../../support/golden.ts";
import { createFrameDecoder } from "../../support/vectors.ts";
import { TRUNCATION_REASONS } from "./fuzzers.ts";
import { withoutStacks } from "./oracle.ts";

const lines = [...await goldenFrames("frames-4.4"), ...await goldenFrames("frames-3.9")];

describe("frame decoders", () => {
  it("reject every truncation of the golden frames", () => {
    expect(lines.length).toBe(148);
    expect(findFailures(0, (frame, length) => frame.subarray(0, length))).toEqual([]);
  });

  it("reject a truncated frame even if its size prefix matches", () => {
    const failures = findFailures(4, (frame, length) => {
      const prefix = frame.slice(0, length);
      new DataView(prefix.buffer).setInt32(0, length - 4);
      return prefix;
    });
    // Without throttleTimeMs, these are valid v0 responses, which clients must accept (KIP-511).
    const fallback = /^ApiVersions v[12] response 4 bytes short: decoded$/;
    expect(failures.filter((failure) => !fallback.test(failure))).toEqual([]);
    expect(failures.length).toBe(4);
  });
});

/** Truncates each frame to every length from `minLength`, and lists the mishandled results. */
function findFailures(
  minLength: number,
  truncate: (frame: Uint8Array, length: number) => Uint8Array,
): string[] {
  const failures: string[] = [];
  for (const line of lines) {
    const { api, version, direction, frame } = line;
    const decode = createFrameDecoder(line);
    for (let length = minLength; length < frame.length; length++) {
      const problem = withoutStacks(() => checkRejection(truncate(frame, length), decode));
      if (problem === "") continue;
      const missing = frame.length - length;
      failures.push(`${api} v${version} ${direction} ${missing} bytes short: ${problem}`);
    }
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
