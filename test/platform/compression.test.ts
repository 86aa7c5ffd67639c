// Deno runs this file too, and its `node:zlib` has the zstd that Node.js 20 lacks.

import zlib from "node:zlib";
import { describe, expect, it } from "vitest";
import type { CompressionCodec } from "kafka-wire/records";
import {
  findNativeCompressor,
  findNativeDecompressor,
} from "../../codec/protocol/records/compression/native.ts";
import { describeCodec } from "../protocol/records/compression/conformance.ts";
import { outcome } from "../protocol/records/compression/hostile.ts";
import { CHECKSUM, frame } from "../protocol/records/compression/zstd_frames.ts";

const codecs: CompressionCodec[] = "Deno" in globalThis || "zstdCompress" in zlib
  ? ["gzip", "zstd"]
  : ["gzip"];

describe("The platform's codecs", () => {
  it("include zstd only if the runtime has it", () => {
    const all = ["gzip", "snappy", "lz4", "zstd"] as const;
    expect(all.filter(findNativeCompressor)).toEqual(codecs);
    expect(all.filter(findNativeDecompressor)).toEqual(codecs);
  });
});

if (codecs.includes("zstd")) {
  const open = (block: Uint8Array) =>
    findNativeDecompressor("zstd")!(block, { codec: "zstd", framing: "frame", maxBytes: 100 });

  describe("The platform's zstd", () => {
    it("accepts the 128 MiB window of level 22", async () => {
      expect(await outcome(open, frame({ window: 17 << 3 }))).toBe("abc");
    });
    it("rejects a wrong checksum", async () => {
      expect(await outcome(open, frame({ flags: CHECKSUM }))).toBe("<corrupt>");
    });
  });
}

for (const codec of codecs) {
  describeCodec(
    `The platform's ${codec}`,
    codec,
    findNativeCompressor(codec)!,
    findNativeDecompressor(codec)!,
  );
}
