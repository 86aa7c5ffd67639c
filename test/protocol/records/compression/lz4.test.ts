import { describe, expect, it } from "vitest";
import { compressLz4, decompressLz4 } from "../../../../codec/protocol/records/compression/lz4.ts";
import { concat } from "../../../support/bytes.ts";
import { fromHex } from "../../../support/hex.ts";
import { Random } from "../../../support/random.ts";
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
import { encodeContentSize, frame, INDEPENDENT } from "./lz4_frames.ts";

const random = new Random(4);
const open = (block: Uint8Array) => decompressLz4(block);

// 96,000 bytes compressed by lz4 1.9.4 in 64 KiB blocks: with -BD, so that the second block refers
// to the first, and with -BD -BX, which adds block checksums.
const TEXT = '{"id":17,"name":"kafka"}';
const FIRST = `097b226964223a31372c226e616d65223a226b61666b61227d1800${"ff".repeat(256)}`;
const SECOND = `0f1800${"ff".repeat(119)}5f50666b61227d`;
const DEPENDENT = fromHex(
  `04224d1844405e 23010000ff${FIRST}d050616d65223a 81000000${SECOND} 00000000e892f5d2`,
);
const CHECKED = fromHex(
  `04224d185440ae 23010000ff${FIRST}d050616d65223a cf3d0e97 81000000${SECOND} c51165d5 00000000e892f5d2`,
);

/** 200 literals, which put the sequences before them within reach of the decoder's shortcut. */
const LONG_END = `f0 b9 ${"78".repeat(200)}`;

describeCodec("The built-in lz4", "lz4", compressLz4, decompressLz4);

describe("decompressLz4()", () => {
  it("reads dependent blocks and block checksums", async () => {
    const text = TEXT.repeat(4_000);
    expect(await outcome(open, DEPENDENT) === text).toBe(true);
    expect(await outcome(open, CHECKED) === text).toBe(true);
  });
  it("rejects a match into an earlier block if the frame declares independent blocks", async () => {
    const block = DEPENDENT.slice();
    block.set(frame({ flags: 0x64 }).subarray(4, 7), 4);
    expect(await outcome(open, block)).toBe("<corrupt>");
  });
  it("reads any number of consecutive frames", async () => {
    const one = compressLz4(rows(70_000));
    for (const n of [1, 2, 5]) {
      const text = await outcome(open, repeated(one, n));
      expect(text.length).toBe(n * 70_000);
    }
  });
  it("rejects a frame with checksums truncated at any byte", async () => {
    expect(await findUnrejectedTruncations(open, CHECKED)).toEqual([]);
  });
  it("rejects a second frame truncated after its magic number", async () => {
    const first = compressLz4(rows(50));
    const isAllowed = (n: number) => n >= first.length && n < first.length + 4;
    expect(await findUnrejectedTruncations(open, concat(first, first), isAllowed)).toEqual([]);
  });
  it("returns bytes or a DecodeError for every single-bit error in a frame with checksums", async () => {
    expect(await findMishandledBitFlips(open, CHECKED)).toEqual([]);
  });
  it("validates the offset of every match, near the end of a block and far from it", async () => {
    const bad: string[] = [];
    for (const rest of [15, 200]) {
      for (let distance = 0; distance < 65_536; distance += distance < 16 ? 1 : 997) {
        const sequences = `52 6162636465 ${hex16(distance)} f0 ${hex16(rest - 15).slice(0, 2)}`;
        const blocks = `${hex16(10 + rest)} 0000 ${sequences} ${"78".repeat(rest)}`;
        const result = await outcome(open, frame({ blocks }));
        const isValid = distance > 0 && distance <= 5;
        const expected = isValid ? copied(distance) + "x".repeat(rest) : "<corrupt>";
        if (result !== expected) bad.push(`${distance}: ${result}`);
      }
    }
    expect(bad).toEqual([]);
  });
  it("rejects a short match into an earlier block or frame, far from the end of a block", async () => {
    const first = toBlock("50 6162636465");
    const second = toBlock(`02 0500 ${LONG_END}`);
    const dependent = (blocks: string) => frame({ flags: 0x40, blocks });
    expect(await outcome(open, dependent(first + second))).toBe(copied(5) + "x".repeat(200));
    expect(await outcome(open, frame({ blocks: first + second }))).toBe("<corrupt>");
    expect(await outcome(open, concat(dependent(first), dependent(second)))).toBe("<corrupt>");
  });
  it("rejects a block that ends within 64 literals", async () => {
    for (let n = 0; n < 64; n++) {
      const blocks = toBlock(`f0 31 ${"61".repeat(n)}`);
      expect(await outcome(open, frame({ blocks })), `${n} literals`).toBe("<corrupt>");
    }
  });
  it("stops at maxBytes anywhere within 64 literals and a match of 64 bytes", async () => {
    const block = frame({ blocks: toBlock(`ff 31 ${"61".repeat(64)} 4000 2d ${LONG_END}`) });
    expect(await outcome(open, block)).toBe("a".repeat(128) + "x".repeat(200));
    for (let maxBytes = 0; maxBytes <= 128; maxBytes++) {
      const result = await outcome((b) => decompressLz4(b, { maxBytes }), block);
      expect(result, `${maxBytes} bytes`).toBe("<limit>");
    }
  });
  it("checks the declared size against maxBytes before reading a block", async () => {
    const flags = INDEPENDENT | 8;
    const lie = frame({ flags, size: encodeContentSize(101n), blocks: "ffffff7f" });
    expect(await outcome((b) => decompressLz4(b, { maxBytes: 100 }), lie)).toBe("<limit>");
    expect(await outcome((b) => decompressLz4(b, { maxBytes: 101 }), lie)).toBe("<corrupt>");
  });
  it("reads 65,536 frames and blocks and rejects one more", async () => {
    const nothing = Uint8Array.of(1, 0, 0, 0, 0);
    const blocks = (n: number) =>
      concat(frame({ blocks: "", end: "" }), repeated(nothing, n), new Uint8Array(4));
    expect(await outcome(open, blocks(65_535))).toBe("");
    expect(await outcome(open, blocks(65_536))).toBe("<limit>");
    expect(await outcome(open, repeated(frame({ blocks: "" }), 65_537))).toBe("<limit>");
  });
});

describe("compressLz4()", () => {
  it("shrinks compressible data", () => {
    expect(compressLz4(rows(100_000)).length).toBeLessThan(50_000);
    expect(compressLz4(new Uint8Array(100_000)).length).toBeLessThan(500);
  });
  it("stores incompressible data with 4 bytes of overhead per block", () => {
    expect(compressLz4(random.bytes(200_000)).length).toBe(7 + 4 * 4 + 200_000 + 4);
  });
  it("writes the same frame header as the Java producer", () => {
    const { block } = kafkaBlocks.find(({ codec }) => codec === "lz4")!;
    expect(sameBytes(compressLz4(new Uint8Array(0)), block)).toBe(true);
  });
});

function copied(distance: number): string {
  let text = "abcde";
  for (let i = 0; i < 6; i++) text += text[text.length - distance];
  return text;
}

/** Puts the size of a compressed block before its sequences. */
function toBlock(sequences: string): string {
  return `${hex16(fromHex(sequences).length)} 0000 ${sequences}`;
}

function hex16(x: number): string {
  return [x & 255, x >> 8].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}
