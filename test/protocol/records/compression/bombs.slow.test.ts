import { Decompress as FzstdStream } from "fzstd";
import { describe, expect, it } from "vitest";
import { createZstdDecompressor, validateZstdBlock } from "kafka-wire/records";
import { decompressGzip } from "../../../../codec/protocol/records/compression/gzip.ts";
import { compressLz4, decompressLz4 } from "../../../../codec/protocol/records/compression/lz4.ts";
import { OutputBuffer } from "../../../../codec/protocol/records/compression/output.ts";
import {
  compressSnappy,
  decompressSnappy,
} from "../../../../codec/protocol/records/compression/snappy.ts";
import { crc32 } from "../../../../codec/protocol/records/crc32.ts";
import { concat } from "../../../support/bytes.ts";
import { fromHex } from "../../../support/hex.ts";
import { GIB, gzipZeros, lz4Zeros, snappyZeros, zstdPairs, zstdZeros } from "./bombs.ts";
import { type Decompressor, outcome } from "./hostile.ts";

const MIB = 1_048_576;
const request = (maxBytes: number) => ({ codec: "zstd", framing: "frame", maxBytes }) as const;
const gzip: Decompressor = (block) => decompressGzip(block);
const snappy: Decompressor = (block) => decompressSnappy(block);
const lz4: Decompressor = (block) => decompressLz4(block);

describe("Decompressing a 1 GiB bomb stops at the 64 MiB limit", () => {
  it("for gzip", async () => {
    const { block } = gzipZeros(GIB);
    expect(block.length).toBeLessThan(1.1 * MIB);
    expect(await outcome(gzip, block)).toBe("<limit>");
  });
  it("for snappy", async () => {
    expect(await outcome(snappy, snappyZeros())).toBe("<limit>");
  });
  it("for lz4", async () => {
    expect(await outcome(lz4, lz4Zeros())).toBe("<limit>");
  });
  it("for zstd, before decompression if the blocks declare their sizes", () => {
    expect(() => validateZstdBlock(zstdZeros())).toThrow("larger than 67108864 bytes");
  });
  it("for zstd, during decompression if the blocks do not declare their sizes", async () => {
    let given = 0;
    const zstd = createZstdDecompressor((ondata) =>
      new FzstdStream((chunk) => {
        given += chunk.length;
        ondata(chunk);
      })
    );
    const block = zstdPairs();
    expect(() => validateZstdBlock(block)).not.toThrow();
    expect(await outcome((b) => zstd(b, request(4 * MIB)), block)).toBe("<limit>");
    expect(given).toBe(4 * MIB + 131_072); // The block that exceeds the limit is discarded.
    expect(await outcome((b) => zstd(b, request(64 * MIB)), block)).toBe("<limit>");
  });
});

describe("Highly compressed data within the limit is decompressed", () => {
  it("for gzip at a ratio of 1,000", async () => {
    for (const n of [20 * MIB, 70 * MIB]) {
      const size = gzipZeros(n).size;
      const { block } = gzipZeros(n, crc32(new Uint8Array(size)));
      expect(size / block.length).toBeGreaterThan(1_000);
      expect(await getLength((b) => decompressGzip(b, { maxBytes: 128 * MIB }), block)).toBe(size);
      expect(await outcome((b) => decompressGzip(b, { maxBytes: size - 1 }), block)).toBe(
        "<limit>",
      );
    }
  });
  it("for snappy and lz4, up to exactly 64 MiB", async () => {
    const zeros = new Uint8Array(64 * MIB);
    expect(await getLength(snappy, compressSnappy(zeros))).toBe(64 * MIB);
    expect(await getLength(lz4, compressLz4(zeros))).toBe(64 * MIB);
  });
  it("for zstd", async () => {
    const zstd = createZstdDecompressor((ondata) => new FzstdStream(ondata));
    const n = await getLength(
      (b) => zstd(b, request(GIB)),
      zstdPairs().subarray(0, 6 + 13 + 12 * 99 + 0),
    );
    expect(n).toBe("<corrupt>"); // The final block is missing.
    const whole = concat(
      zstdPairs().subarray(0, 6 + 13 + 12 * 99),
      fromHex("4d000008610100fcff391002"),
    );
    expect(await getLength((b) => zstd(b, request(GIB)), whole)).toBe(101 * 131_072);
  });
});

describe("Decompressors reject a false declared size before allocating", () => {
  const lies: Record<string, [Decompressor, string, string]> = {
    "snappy: 2^32 - 1": [snappy, "ffffffff0f 00", "<limit>"],
    "snappy: 64 MiB and a byte": [snappy, "8180802000", "<limit>"],
    "snappy: 64 MiB in 6 bytes": [snappy, "80808020 0061", "<corrupt>"],
    "xerial: a chunk of 64 MiB and a byte": [
      snappy,
      "82534e4150505900 00000001 00000001 00000006 81808020 0061",
      "<limit>",
    ],
    "zstd: 2^63": [(b) => guarded(b), "28b52ffd e0 0000000000000080 01 0000", "<limit>"],
    "zstd: 8 MiB in an empty block": [
      (b) => guarded(b),
      "28b52ffd a0 00008000 01 0000",
      "<corrupt>",
    ],
  };
  for (const [name, [open, hex, expected]] of Object.entries(lies)) {
    it(name, async () => {
      expect(await outcome(open, fromHex(hex))).toBe(expected);
    });
  }
});

describe("OutputBuffer", () => {
  it("never allocates more than its limit", () => {
    expect(new OutputBuffer("x", 1_000, 1_000_000_000).bytes.length).toBe(1_000);
    const out = new OutputBuffer("x", 1_000, 10);
    const sizes: number[] = [];
    for (let n = 0; n < 1_000; n += 10) {
      out.append(new Uint8Array(10), 0);
      sizes.push(out.bytes.length);
    }
    expect([...new Set(sizes)]).toEqual([10, 20, 40, 80, 160, 320, 640, 1_000]);
    expect(() => out.append(Uint8Array.of(1), 7)).toThrow(
      "x at byte 7: the decompressed data is larger than 1000 bytes",
    );
    expect(out.finish().length).toBe(1_000);
  });
  it("defaults to 64 MiB, caps the limit at 1 GiB and treats an invalid limit as 0", () => {
    const limits = [undefined, 5, GIB + 1, Infinity, NaN, -1];
    const allowed = limits.map((limit) => new OutputBuffer("x", limit).maxBytes);
    expect(allowed).toEqual([67_108_864, 5, GIB, GIB, 0, 0]);
  });
});

function guarded(block: Uint8Array): Uint8Array {
  validateZstdBlock(block);
  return block;
}

/** Returns the decompressed size or the error reason, without converting the output to text. */
async function getLength(open: Decompressor, block: Uint8Array): Promise<number | string> {
  let length = 0;
  const result = await outcome(async (b) => {
    length = (await open(b)).length;
    return new Uint8Array(0);
  }, block);
  return result || length;
}
