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
