import { describe, expect, it } from "vitest";
import {
  compressSnappy,
  decompressSnappy,
  detectSnappyFraming,
} from "../../../../codec/protocol/records/compression/snappy.ts";
import { concat } from "../../../support/bytes.ts";
import { fromHex } from "../../../support/hex.ts";
import { sameBytes } from "../../../support/same.ts";
import { describeCodec } from "./conformance.ts";
import {
  findMishandledBitFlips,
  findUnrejectedTruncations,
  outcome,
  repeated,
  rows,
} from "./hostile.ts";
import { kafkaBlocks } from "./kafka_blocks.ts";

const open = (block: Uint8Array) => decompressSnappy(block);

/** 200 literals, which put the elements before them within reach of the decoder's shortcut. */
const LONG_END = `f0 c7 ${"78".repeat(200)}`;

describeCodec("The built-in snappy", "snappy", compressSnappy, decompressSnappy);

describe("decompressSnappy()", () => {
  it("uses the framing that the caller specifies", async () => {
    const xerial = compressSnappy(rows(10));
    const raw = xerial.subarray(20);
    expect(await outcome((b) => decompressSnappy(b, { framing: "raw" }), xerial)).toBe("<corrupt>");
    expect(await outcome((b) => decompressSnappy(b, { framing: "xerial" }), raw)).toBe("<corrupt>");
    expect(sameBytes(decompressSnappy(raw, { framing: "raw" }), rows(10))).toBe(true);
  });
  it("rejects a block truncated in the middle of a chunk", async () => {
    const chunk = compressSnappy(rows(100)).subarray(16);
    const block = concat(compressSnappy(rows(100)), chunk, chunk);
    // As in Java, up to three bytes after a chunk are ignored. The record count exposes such a cut.
    const whole = (n: number) => n === 16 || n >= 16 + chunk.length && (n - 16) % chunk.length < 4;
    expect(await findUnrejectedTruncations(open, block, whole)).toEqual([]);
    expect(await findUnrejectedTruncations(open, chunk.subarray(4))).toEqual([]);
  });
  it("returns bytes or a DecodeError for every single-bit error in a raw block", async () => {
    expect(await findMishandledBitFlips(open, compressSnappy(rows(300)).subarray(20))).toEqual([]);
  });
  it("reads each kind of copy far from the end of a block, but not from an earlier chunk", async () => {
    const earlier = compressSnappy(rows(10));
    // Five literals and a copy of six bytes. The size of the output is 211.
    const chunk = (copy: string) => {
      const raw = fromHex(`d301 10 6162636465 ${copy} ${LONG_END}`);
      return concat([0, 0, 0, raw.length], raw);
    };
    for (const copy of ["09 05", "16 0500", "17 05000000"]) {
      const text = await outcome(open, concat(earlier, chunk(copy)));
      expect(text.slice(10), copy).toBe(`abcdeabcdea${"x".repeat(200)}`);
    }
    for (const copy of ["09 06", "16 0600", "17 06000000", "17 05000100"]) {
      expect(await outcome(open, concat(earlier, chunk(copy))), copy).toBe("<corrupt>");
    }
  });
  it("reads 65,536 chunks and rejects one more", async () => {
    const header = compressSnappy(new Uint8Array(0));
    const chunk = Uint8Array.of(0, 0, 0, 1, 0);
    expect(await outcome(open, concat(header, repeated(chunk, 65_536)))).toBe("");
    expect(await outcome(open, concat(header, repeated(chunk, 65_537)))).toBe("<limit>");
  });
});

describe("compressSnappy()", () => {
  it("shrinks compressible data", () => {
    expect(compressSnappy(rows(100_000)).length).toBeLessThan(50_000);
    expect(compressSnappy(new Uint8Array(100_000)).length).toBeLessThan(5_000);
  });
  it("writes the xerial header and 32 KiB chunks, as the Java producer does", () => {
    const block = compressSnappy(rows(40_000));
    expect(sameBytes(block.subarray(0, 16), kafkaBlocks[1]!.block)).toBe(true);
    expect(detectSnappyFraming(block)).toBe("xerial");
  });
});
