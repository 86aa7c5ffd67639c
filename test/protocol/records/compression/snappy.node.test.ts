import SnappyJS from "snappyjs";
import { describe, expect, it } from "vitest";
import {
  compressSnappy,
  decompressSnappy,
} from "../../../../codec/protocol/records/compression/snappy.ts";
import { concat } from "../../../support/capture_writer.ts";
import { Random } from "../../../support/random.ts";
import { sameBytes } from "../../../support/same.ts";
import { samples } from "./hostile.ts";

const random = new Random(11);

describe("The snappy codec, compared with snappyjs,", () => {
  it("interoperates in both directions", () => {
    const bad: string[] = [];
    for (const plain of samples((n) => random.bytes(n))) {
      if (!sameBytes(decompressSnappy(SnappyJS.compress(plain) as Uint8Array), plain)) {
        bad.push(`${plain.length} read`);
      }
      if (!sameBytes(readChunks(compressSnappy(plain)), plain)) bad.push(`${plain.length} written`);
    }
    expect(bad).toEqual([]);
  });
});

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
