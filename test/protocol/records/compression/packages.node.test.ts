// The built-in lz4 and snappy, checked against independent implementations.

import { compressFrame, compressFrameSync, decompressFrameSync } from "lz4-napi";
import SnappyJS from "snappyjs";
import { describe, expect, it } from "vitest";
import { compressLz4, decompressLz4 } from "../../../../codec/protocol/records/compression/lz4.ts";
import { borrowScratch } from "../../../../codec/protocol/records/compression/output.ts";
import {
  compressSnappy,
  decompressSnappy,
} from "../../../../codec/protocol/records/compression/snappy.ts";
import { concat } from "../../../support/bytes.ts";
import { fromHex, toHex } from "../../../support/hex.ts";
import { Random } from "../../../support/random.ts";
import { sameBytes } from "../../../support/same.ts";
import { describeCodec } from "./conformance.ts";
import { samples } from "./hostile.ts";

const random = new Random(12);
const inputs = [
  ...samples((n) => random.bytes(n)),
  ...Array.from({ length: 600 }, (_, n) => createMatches(n, 1 + n % 20, 1 + n % 23)),
  ...[2, 16, 70, 300, 3_000].flatMap((a) =>
    [5, 20, 70, 300].map((b) => createMatches(70_000, a, b))
  ),
  createMatches(4_300_000, 300, 300), // Larger than the scratch memory.
];

// The first is the recipe in docs/guide/records.md.
describeCodec("lz4 written by lz4-napi", "lz4", (bytes) => compressFrame(bytes), decompressLz4);
describeCodec("snappy written by snappyjs", "snappy", compressRaw, decompressSnappy);

describe("The built-in lz4", () => {
  it("writes what lz4-napi reads", () => {
    expect(findFailures((plain) => decompressFrameSync(Buffer.from(compressLz4(plain))))).toEqual(
      [],
    );
  });
  it("reads what lz4-napi writes, with every kind of checksum", () => {
    expect(findFailures((plain, i) => {
      const options = { contentChecksum: i % 3 > 0, blockChecksums: i % 5 > 1 };
      return decompressLz4(compressFrameSync(Buffer.from(plain), options));
    })).toEqual([]);
  });
});

describe("The built-in snappy", () => {
  it("writes what snappyjs reads", () => {
    expect(findFailures((plain) => readChunks(compressSnappy(plain)))).toEqual([]);
  });
  it("reads what snappyjs writes", () => {
    expect(findFailures((plain) => decompressSnappy(compressRaw(plain)))).toEqual([]);
  });
});

// Random inputs rarely have a match at exactly the length and distance where its encoding changes.
// The inputs below force one. The expected bytes follow from the formats' specifications. They show
// that the compressor has found the match, because literals would also survive a round trip.

/** Twelve bytes, which is the least that can follow the start of a match. */
const TAIL = fromHex("a0a1a2a3a4a5a6a7a8a9aaab");

describe("The built-in snappy, at the boundaries of its format,", () => {
  /** Returns the compressed bytes as hex, after checking that snappyjs and we can read them. */
  function compress(plain: Uint8Array): string {
    const block = compressSnappy(plain);
    expect(sameBytes(readChunks(block), plain), "snappyjs reads it").toBe(true);
    expect(sameBytes(decompressSnappy(block), plain), "decompressSnappy reads it").toBe(true);
    return toHex(block);
  }

  for (
    const [length, distance, copy] of [
      [4, 1, "01 01"],
      [4, 255, "01 ff"],
      [4, 256, "21 00"],
      [4, 2_047, "e1 ff"],
      [4, 2_048, "0e 0008"],
      [11, 2_047, "fd ff"],
      [11, 2_048, "2a 0008"],
      [12, 2_047, "2e ff07"],
      [12, 2_048, "2e 0008"],
      [64, 1, "fe 0100"],
      [65, 1, "fe 0100 02 0100"],
      [128, 2_048, "fe 0008 fe 0008"],
      [129, 2_048, "fe 0008 fe 0008 02 0008"],
    ] as const
  ) {
    it(`writes a match of length ${length} at distance ${distance}`, () => {
      const plain = concat(createMatch(length, distance), TAIL);
      expect(compress(plain)).toMatch(endsWith(copy, "2c", TAIL));
    });
  }

  for (
    const [n, tag] of [
      [1, "00"],
      [60, "ec"],
      [61, "f4 3c00"],
      [256, "f4 ff00"],
      [257, "f4 0001"],
    ] as const
  ) {
    it(`writes ${n} literals before a match`, () => {
      const literals = createLiterals(n);
      expect(compress(concat(extend(literals, 64), TAIL)))
        .toMatch(endsWith(tag, literals, "fe", Uint8Array.of(n, n >> 8), "2c", TAIL));
    });
  }

  for (
    const [n, sizeAndTag] of [
      [1, "01 00"],
      [60, "3c ec"],
      [61, "3d f4 3c00"],
      [127, "7f f4 7e00"],
      [128, "8001 f4 7f00"],
      [16_383, "ff7f f4 fe3f"],
      [16_384, "808001 f4 ff3f"],
      [32_768, "808002 f4 ff7f"],
    ] as const
  ) {
    it(`writes a chunk of ${n} literals`, () => {
      const plain = createLiterals(n);
      expect(compress(plain).slice(40)).toBe(toHex(concat(fromHex(sizeAndTag), plain)));
    });
  }

  it("starts a second chunk after 32,768 bytes", () => {
    expect(compress(new Uint8Array(32_769))).toMatch(endsWith("00000003 01 00 00"));
  });

  it("writes a match at distance 32,756, and literals at 32,757", () => {
    expect(compress(createMatch(12, 32_756))).toMatch(endsWith("1a f47f 10 08090a0b0c"));
    expect(compress(createMatch(11, 32_757))).toMatch(endsWith("28 0102030405060708090a0b"));
  });
});

describe("The built-in lz4, at the boundaries of its format,", () => {
  /** Returns the blocks as hex, after checking that lz4-napi and we can read the frame. */
  function compress(plain: Uint8Array): string {
    const frame = compressLz4(plain);
    const read = decompressFrameSync(Buffer.from(frame));
    expect(sameBytes(read, plain), "lz4-napi reads it").toBe(true);
    expect(sameBytes(decompressLz4(frame), plain), "decompressLz4 reads it").toBe(true);
    return toHex(frame.subarray(7, -4));
  }

  for (
    const [length, distance, sequence] of [
      [18, 1, "1e 01 0100"],
      [4, 255, "00 ff00"],
      [4, 256, "00 0001"],
      [4, 32_767, "00 ff7f"],
      [4, 32_768, "00 0080"],
      [18, 256, "0e 0001"],
      [19, 256, "0f 0001 00"],
      [20, 256, "0f 0001 01"],
      [273, 256, "0f 0001 fe"],
      [274, 256, "0f 0001 ff00"],
      [528, 256, "0f 0001 fffe"],
      [529, 256, "0f 0001 ffff00"],
    ] as const
  ) {
    it(`writes a match of length ${length} at distance ${distance}`, () => {
      const plain = concat(createMatch(length, distance), TAIL);
      expect(compress(plain)).toMatch(endsWith(sequence, "c0", TAIL));
    });
  }

  for (
    const [n, nibble, extension] of [
      [14, "e", ""],
      [15, "f", "00"],
      [16, "f", "01"],
      [269, "f", "fe"],
      [270, "f", "ff00"],
      [524, "f", "fffe"],
      [525, "f", "ffff00"],
    ] as const
  ) {
    it(`writes ${n} literals before a match, and at the end`, () => {
      const literals = createLiterals(n);
      const distance = Uint8Array.of(n, n >> 8);
      expect(compress(concat(extend(literals, 64), TAIL)))
        .toMatch(endsWith(`${nibble}f ${extension}`, literals, distance, "2d c0", TAIL));
      expect(compress(concat(new Uint8Array(65), literals)))
        .toMatch(endsWith(`0100 2d ${nibble}0 ${extension}`, literals));
    });
  }

  // The reference decoder relies on both rules for the end of a block, but lz4-napi checks neither.
  it("starts no match in the last 11 bytes of a block, and ends none in the last 5", () => {
    expect(compress(createMatch(12, 65_524))).toMatch(endsWith("03 f4ff 50 08090a0b0c"));
    expect(compress(createMatch(11, 65_525))).toMatch(endsWith("b0 0102030405060708090a0b"));
  });

  it("does not extend a match backwards into the previous one", () => {
    // The byte 08 ends the first match, and also comes before the source of the second.
    const [first, second] = ["0102030405060708", "1112131415161718"];
    const plain = concat(fromHex(`${first} ff 08 ${second} fe ${first} ${second}`), TAIL);
    expect(compress(plain)).toMatch(endsWith("fe 1300 04 1100 c0", TAIL));
  });

  it("extends a match backwards up to the previous one", () => {
    // The search finds the last match one byte late, because its source starts inside a match.
    const [first, second] = ["0102030405060708", "1112131415161718"];
    const plain = concat(fromHex(`${first} ff ${first} ${second} fe ${first} 08 ${second}`), TAIL);
    expect(compress(plain)).toMatch(endsWith("fe 1100 05 1200 c0", TAIL));
  });

  it("starts a second block after 65,536 bytes", () => {
    const plain = createLiterals(65_537);
    const [first, rest] = [plain.subarray(0, -1), plain.subarray(-1)];
    expect(compress(first)).toBe(`00000180${toHex(first)}`);
    expect(compress(plain)).toBe(`00000180${toHex(first)}01000080${toHex(rest)}`);
  });

  it("compresses a block only if that saves a byte", () => {
    const [same, smaller] = [concat(createMatch(4, 1), TAIL), concat(createMatch(5, 1), TAIL)];
    expect(compress(same)).toMatch(endsWith("11000080", same));
    expect(compress(smaller)).toMatch(endsWith("11000000 11 01 0100 c0", TAIL));
  });
});

/**
 * Returns bytes that end with a match of their start, which counts from 1 to 16. Zeros fill the rest
 * of the distance. They become one match, so the search neither speeds up nor forgets the start.
 */
function createMatch(length: number, distance: number): Uint8Array {
  return extend(Uint8Array.from({ length: distance }, (_, i) => i < 16 ? i + 1 : 0), length);
}

/** Appends `length` bytes that repeat `bytes` from their start. */
function extend(bytes: Uint8Array, length: number): Uint8Array {
  return Uint8Array.from({ length: bytes.length + length }, (_, i) => bytes[i % bytes.length]!);
}

function createLiterals(n: number): Uint8Array {
  return new Random(n).bytes(n);
}

/** Returns a pattern for hex that ends with these parts, which are hex or bytes. */
function endsWith(...parts: (string | Uint8Array)[]): RegExp {
  const bytes = concat(...parts.map((it) => typeof it === "string" ? fromHex(it) : it));
  return new RegExp(`${toHex(bytes)}$`);
}

/** Returns the indexes of the inputs that change. The scratch memory has other data each time. */
function findFailures(roundTrip: (plain: Uint8Array, index: number) => Uint8Array): number[] {
  return inputs.flatMap((plain, i) => {
    borrowScratch().fill(i, 0, 2 * plain.length + 100);
    return sameBytes(roundTrip(plain, i), plain) ? [] : [i];
  });
}

/** Alternates random literals with matches, half of which are close enough to overlap themselves. */
function createMatches(size: number, maxLiterals: number, maxMatch: number): Uint8Array {
  const bytes = random.bytes(size);
  for (let at = 1; at < size; at += random.below(maxLiterals)) {
    const distance = 1 + random.below(Math.min(at, random.below(2) === 0 ? 10 : 70_000));
    const end = Math.min(at + 1 + random.below(maxMatch), size);
    for (; at < end; at++) bytes[at] = bytes[at - distance]!;
  }
  return bytes;
}

function compressRaw(bytes: Uint8Array): Uint8Array {
  return SnappyJS.compress(bytes) as Uint8Array;
}

/** Decompresses each xerial chunk with snappyjs, which only knows raw blocks. */
function readChunks(block: Uint8Array): Uint8Array {
  const parts: Uint8Array[] = [];
  const view = new DataView(block.buffer, block.byteOffset);
  for (let at = 16; at < block.length;) {
    const n = view.getInt32(at);
    parts.push(SnappyJS.uncompress(block.slice(at += 4, at += n)) as Uint8Array);
  }
  return concat(...parts);
}
