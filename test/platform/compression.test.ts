// Deno runs this file too, and its `node:zlib` has the zstd that Node.js 20 lacks.

import zlib from "node:zlib";
import { describe, expect, it } from "vitest";
import { compressors, decompressors } from "../../codec/platform/compression.ts";
import type { Codec } from "../../codec/protocol/records/batch.ts";
import { describeCodec } from "../protocol/records/compression/conformance.ts";

const codecs: Codec[] = "Deno" in globalThis || "zstdCompress" in zlib
  ? ["gzip", "zstd"]
  : ["gzip"];

describe("The platform's codecs", () => {
  it("include zstd only if the runtime has it", () => {
    expect(Object.keys(compressors)).toEqual(codecs);
    expect(Object.keys(decompressors)).toEqual(codecs);
  });
});

for (const codec of codecs) {
  describeCodec(`The platform's ${codec}`, codec, compressors[codec]!, decompressors[codec]!);
}
