import process from "node:process";
import { describe, expect, it } from "vitest";
import { findNativeDecompressor } from "../../codec/protocol/records/compression/native.ts";
import { GIB, gzipZeros } from "../protocol/records/compression/bombs.ts";

describe("The platform's gzip", () => {
  it("does not allocate the output of a bomb", () => {
    const { block } = gzipZeros(GIB);
    const request = { codec: "gzip", framing: "frame", maxBytes: 1_048_576 } as const;
    // This needs a process of its own, or the peak of an earlier test could hide the growth.
    const before = process.resourceUsage().maxRSS;
    expect(() => findNativeDecompressor("gzip")!(block, request)).toThrow(
      "larger than 1048576 bytes",
    );
    const growthKiB = process.resourceUsage().maxRSS - before;
    expect(growthKiB).toBeLessThan(32_768);
  });
});
