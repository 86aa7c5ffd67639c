// The tests that every implementation of a codec must pass: built-in, native or third-party.

import { describe, expect, it } from "vitest";
import { detectSnappyFraming } from "../../../../codec/protocol/records/compression/snappy.ts";
import type {
  Compress,
  CompressionCodec,
  Decompress,
} from "../../../../codec/protocol/records/mod.ts";
import { concat } from "../../../support/bytes.ts";
import { Random } from "../../../support/random.ts";
import { sameBytes } from "../../../support/same.ts";
import { gzipZeros, lz4Zeros, snappyZeros, zstdPairs, zstdZeros } from "./bombs.ts";
import { createGzipCases } from "./gzip_cases.ts";
import {
  type Decompressor,
  findMishandledBitFlips,
  findUnrejectedTruncations,
  outcome,
  rows,
  samples,
} from "./hostile.ts";
import { kafkaBlocks } from "./kafka_blocks.ts";
import { lz4Cases } from "./lz4_frames.ts";
import { snappyCases } from "./snappy_cases.ts";
import { zstdCases } from "./zstd_frames.ts";

const MIB = 1_048_576;

/** A description, a block, and its text, its `<reason>`, or `null` if it is corrupt. */
type Case = readonly [name: string, block: Uint8Array, expected: string | null];

const CASES: Record<CompressionCodec, () => readonly Case[]> = {
  gzip: () => [...createGzipCases("some text"), ...createGzipCases("long text ".repeat(2_000))],
  snappy: () => snappyCases.map(({ name, block, ours }) => [name, block, ours]),
  lz4: () => lz4Cases.map(({ name, block, ours }) => [name, block, ours]),
  zstd: () => zstdCases,
};

/** These expand to 1 GiB, except for snappy, whose ratio is too low for a small input. */
const BOMBS: Record<CompressionCodec, () => Uint8Array[]> = {
  gzip: () => [gzipZeros(1_024 * MIB).block],
  snappy: () => [snappyZeros(16 * MIB)],
  lz4: () => [lz4Zeros()],
  zstd: () => [zstdZeros(), zstdPairs()],
};

/** Registers the tests for a decompressor, and for the compressor whose output it must read. */
export function describeCodec(
  name: string,
  codec: CompressionCodec,
  compress: Compress,
  decompress: Decompress,
): void {
  const random = new Random(52);
  const golden = kafkaBlocks.filter((block) => block.codec === codec);
  const limitedTo = (maxBytes: number): Decompressor => (block) => {
    const framing = codec === "snappy" ? detectSnappyFraming(block) : "frame";
    return decompress(block, { codec, framing, maxBytes });
  };
  const open = limitedTo(64 * MIB);

  describe(name, () => {
    it("reads blocks written by Kafka", async () => {
      for (const { name, text, block } of golden) {
        expect(await outcome(open, block) === text, name).toBe(true);
      }
      expect(golden.length).toBeGreaterThan(2);
    });
    it("accepts and rejects the listed unusual blocks", async () => {
      const bad: string[] = [];
      for (const [name, block, expected] of CASES[codec]()) {
        const result = await outcome(open, block);
        if (result !== (expected ?? "<corrupt>")) bad.push(`${name}: ${result.slice(0, 40)}`);
      }
      expect(bad).toEqual([]);
    });
    it("round-trips data in the middle of a larger buffer", async () => {
      const embed = (bytes: Uint8Array) => concat([1, 2, 3], bytes, [4, 5]).subarray(3, -2);
      const bad: number[] = [];
      for (const plain of samples((n) => random.bytes(n))) {
        const block = await compress(embed(plain));
        if (!sameBytes(await open(embed(block)), plain)) bad.push(plain.length);
      }
      expect(bad).toEqual([]);
    });
    it("returns a plain Uint8Array that shares its memory with nothing else", async () => {
      for (const plain of [rows(10), rows(1_000), rows(100_000), random.bytes(100_000)]) {
        const block = await compress(plain);
        const bytes = await open(block);
        block.fill(0);
        await open(await compress(new Uint8Array(plain.length)));
        expect(bytes.constructor).toBe(Uint8Array);
        expect(sameBytes(new Uint8Array(bytes.buffer), plain)).toBe(true);
      }
    });
    it("rejects a block truncated at any byte", async () => {
      const blocks = golden.map(({ block }) => block).filter(({ length }) => length < 1_000);
      // Xerial framing has no end mark, so its header alone is a valid block.
      const isAllowed = (length: number) => codec === "snappy" && length === 16;
      for (const block of [...blocks, await compress(rows(300))]) {
        expect(await findUnrejectedTruncations(open, block, isAllowed)).toEqual([]);
      }
    });
    it("returns bytes or a DecodeError for every single-bit error", async () => {
      for (const block of [golden[1]!.block, await compress(rows(150))]) {
        expect(await findMishandledBitFlips(open, block)).toEqual([]);
      }
    });
    it("allows exactly maxBytes", async () => {
      const blocks = golden.map(({ block, text }) => ({ block, n: text.length }));
      if (codec === "lz4" || codec === "zstd") { // The limit applies to the sum of all frames.
        blocks.push({ block: concat(golden.at(-1)!.block, await compress(rows(9))), n: 40_009 });
      }
      for (const n of [1, 1_000, 65_536]) {
        blocks.push({ block: await compress(rows(n)), n });
        blocks.push({ block: await compress(random.bytes(n)), n });
      }
      const bad: string[] = [];
      for (const { block, n } of blocks) {
        for (const maxBytes of [0, Math.max(n - 1, 0), n, n + 1, Infinity]) {
          const result = await outcome(limitedTo(maxBytes), block);
          const isCorrect = maxBytes < n ? result === "<limit>" : result.length === n;
          if (!isCorrect) bad.push(`${n} of ${maxBytes}: ${result.slice(0, 40)}`);
        }
      }
      expect(bad).toEqual([]);
    });
    it("stops a bomb at the limit", async () => {
      for (const bomb of BOMBS[codec]()) {
        expect(await outcome(limitedTo(MIB), bomb)).toBe("<limit>");
      }
    });
  });
}
