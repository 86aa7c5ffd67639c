import { constants, deflateRawSync, gunzipSync, gzipSync, inflateRawSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { ChunkQueue } from "../../../../codec/protocol/records/chunk_queue.ts";
import {
  compressGzip,
  decompressGzip,
  storeGzip,
} from "../../../../codec/protocol/records/compression/gzip.ts";
import { Inflater } from "../../../../codec/protocol/records/compression/inflate.ts";
import { OutputBuffer } from "../../../../codec/protocol/records/compression/output.ts";
import { Random } from "../../../support/random.ts";
import { sameBytes } from "../../../support/same.ts";
import { rows, samples } from "./hostile.ts";
import { malformed } from "./malformed.ts";

const random = new Random(1_951);
const strategies = [
  constants.Z_DEFAULT_STRATEGY,
  constants.Z_FILTERED,
  constants.Z_HUFFMAN_ONLY,
  constants.Z_RLE,
  constants.Z_FIXED,
];

describe("The gzip codec, compared with zlib,", () => {
  it("reads zlib's output at every level and strategy", () => {
    const bad: string[] = [];
    for (const plain of samples((n) => random.bytes(n))) {
      for (const [level, strategy] of settings()) {
        const block = new Uint8Array(gzipSync(plain, { level, strategy }));
        const same = sameBytes(decompressGzip(block), plain);
        if (!same) bad.push(`${plain.length} bytes, level ${level}, strategy ${strategy}`);
      }
    }
    expect(bad).toEqual([]);
  });
  it("writes blocks that zlib reads", async () => {
    const bad: number[] = [];
    for (const plain of samples((n) => random.bytes(n))) {
      for (const block of [await compressGzip(plain), storeGzip(plain)]) {
        if (!sameBytes(gunzipSync(block), plain)) bad.push(plain.length);
      }
    }
    expect(bad).toEqual([]);
  });
  it("agrees that the malformed test blocks are invalid", () => {
    const read: string[] = [];
    for (const [name, bits] of Object.entries(malformed())) {
      if (zlib(bits.bytes()) !== undefined) read.push(name);
    }
    expect(read).toEqual([]);
  });
  it("produces the same output or also fails on corrupted blocks", () => {
    const bad: string[] = [];
    let rejected = 0;
    for (let i = 0; i < 20_000; i++) {
      const deflated = corrupt();
      const [theirs, ours] = [zlib(deflated), own(deflated)];
      if (theirs === undefined) rejected++;
      const same = theirs === undefined || ours === undefined
        ? theirs === ours
        : sameBytes(theirs, ours);
      if (!same) bad.push(Buffer.from(deflated).toString("hex"));
    }
    expect(bad).toEqual([]);
    expect(rejected).toBeGreaterThan(5_000);
    expect(rejected).toBeLessThan(19_000);
  });
});

function settings(): [level: number, strategy: number][] {
  return [0, 1, 6, 9].flatMap((level) => strategies.map((s): [number, number] => [level, s]));
}

/** Returns DEFLATE data with up to three flipped bits, mostly in the code tables at the start. */
function corrupt(): Uint8Array {
  const level = random.one([1, 6, 9]);
  const plain = random.chance(50) ? rows(random.below(400)) : random.bytes(random.below(60));
  const bytes = new Uint8Array(deflateRawSync(plain, { level, strategy: random.one(strategies) }));
  for (let n = random.below(4); n > 0; n--) {
    const at = random.below(random.chance(70) ? Math.min(bytes.length, 30) : bytes.length);
    bytes[at]! ^= 1 << random.below(8);
  }
  return bytes;
}

function zlib(deflated: Uint8Array): Uint8Array | undefined {
  try {
    return inflateRawSync(deflated, { maxOutputLength: 100_000 });
  } catch {
    return undefined;
  }
}

function own(deflated: Uint8Array): Uint8Array | undefined {
  const out = new OutputBuffer("block", 100_000);
  const input = new ChunkQueue();
  const inflater = new Inflater(input, out);
  input.push(deflated);
  inflater.endInput();
  return inflater.run() === "end" ? out.finish() : undefined;
}
