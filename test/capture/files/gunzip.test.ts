import { describe, expect, it } from "vitest";
import { Gunzip } from "../../../codec/capture/files/gunzip.ts";
import { ChunkQueue } from "../../../codec/protocol/records/chunk_queue.ts";
import {
  Bits,
  fixed,
  lengths,
  member,
  stored,
} from "../../protocol/records/compression/deflate_builder.ts";
import { createGzipCases } from "../../protocol/records/compression/gzip_cases.ts";
import { ascii, concat, counting } from "../../support/capture_writer.ts";
import { Random } from "../../support/random.ts";
import { sameBytes } from "../../support/same.ts";
import { gzip } from "../../support/gzip.ts";

/** Decompresses `bytes` in chunks of `size` and returns the output and any problem. */
function decompress(bytes: Uint8Array, size: number = bytes.length) {
  const gunzip = new Gunzip(new ChunkQueue());
  const chunks: Uint8Array[] = [];
  const drain = () => {
    for (let chunk = gunzip.next(); chunk; chunk = gunzip.next()) chunks.push(chunk);
  };
  for (let at = 0; at < bytes.length; at += size) {
    gunzip.push(bytes.subarray(at, at + size));
    drain();
  }
  gunzip.end();
  drain();
  return { bytes: concat(...chunks), code: gunzip.problem?.code, text: gunzip.problem?.text };
}

const text = ascii("A line that repeats many times compresses into matches. ".repeat(60));
const random = new Random(41);
const TRUNCATED = "The gzip data is truncated";

describe("Gunzip", () => {
  it("decompresses CompressionStream output in chunks of any size", async () => {
    const plains = [
      counting(0),
      counting(1),
      text,
      random.bytes(3_000),
      concat(random.bytes(70_000), new Uint8Array(300_000), text),
    ];
    for (const plain of plains) {
      const compressed = await gzip(plain);
      for (const size of [compressed.length, 1_000, 77]) {
        const decompressed = decompress(compressed, size);
        expect(sameBytes(decompressed.bytes, plain)).toBe(true);
        expect(decompressed.code).toBe(undefined);
      }
    }
  });

  it("decompresses concatenated members", async () => {
    const plain = random.bytes(70_000);
    const long = ascii("this line repeats a lot;   ".repeat(10_000));
    const file = concat(await gzip(plain), await gzip(text), await gzip(long));
    for (const size of [file.length, 10_000, 99]) {
      const { bytes, code } = decompress(file, size);
      expect([sameBytes(bytes, concat(plain, text, long)), code]).toEqual([true, undefined]);
    }
  });

  // Unlike Kafka, it ignores header checksums and reports a truncated second header.
  it("matches Kafka on unusual gzip members, except for header checksums and a truncated second header", () => {
    const cases = createGzipCases("some text")
      .filter(([name]) => !/^a wrong checksum of|^half a header at the end/.test(name));
    const differences = cases.filter(([, file, kafka]) => {
      const { bytes, code } = decompress(file);
      if (kafka === null) return code === undefined;
      return new TextDecoder().decode(bytes) !== kafka || code === "capture-truncated";
    });
    expect(differences.map(([name]) => name)).toEqual([]);
    expect(cases.length).toBeGreaterThan(20);
  });

  it("reports trailing data but ignores trailing zeros", async () => {
    const compressed = await gzip(text);
    expect(decompress(concat(compressed, new Uint8Array(600))).code).toBe(undefined);
    const { bytes, text: why } = decompress(concat(compressed, ascii("no gzip")));
    expect([bytes.length, why]).toEqual([
      text.length,
      "Ignored trailing data after the last gzip member",
    ]);
  });

  it("returns all decodable data for every truncation", async () => {
    const plain = text.subarray(0, 200);
    const bits = new Bits();
    stored(bits, 0, plain.subarray(0, 20));
    stored(bits, 0, counting(0));
    bits.number(0, 1).number(2, 2).codes(lengths(257, { 256: 1 }), [1]).code(0, 1);
    stored(bits, 1, plain.subarray(20));
    for (const compressed of [await gzip(plain), member(bits.bytes(), plain)]) {
      const given = Array.from(
        { length: compressed.length },
        (_, n) => countDecompressed(compressed.subarray(0, n), plain),
      );
      expect(given).toEqual([...given].sort((a, b) => a - b));
      expect(given.at(-1)).toBe(200);
      expect(decompress(compressed).code).toBe(undefined);
    }
  });

  /** Returns the output size of a truncated file, which must not depend on the chunk size. */
  function countDecompressed(cut: Uint8Array, plain: Uint8Array): number {
    const [whole, slow] = [decompress(cut), decompress(cut, 1)];
    const isPrefix = sameBytes(whole.bytes, plain.subarray(0, whole.bytes.length));
    if (
      isPrefix && sameBytes(slow.bytes, whole.bytes) && whole.text === TRUNCATED &&
      slow.text === TRUNCATED
    ) {
      return whole.bytes.length;
    }
    throw new Error(
      `Inconsistent results for a file of ${cut.length} bytes: ${whole.text}, ${slow.text}`,
    );
  }

  it("detects every bit flip that changes the output, for any chunk size", async () => {
    const plain = text.subarray(0, 200);
    const compressed = await gzip(plain);
    const odd: number[] = [];
    for (let bit = 0; bit < 8 * compressed.length; bit++) {
      const damaged = compressed.slice();
      damaged[bit >> 3]! ^= 1 << (bit & 7);
      const [whole, slow] = [decompress(damaged), decompress(damaged, 5)];
      const isSame = sameBytes(slow.bytes, whole.bytes) && slow.text === whole.text;
      if (!isSame || whole.code === undefined && !sameBytes(whole.bytes, plain)) odd.push(bit);
    }
    expect(odd).toEqual([]);
  });

  it("reports invalid DEFLATE data and keeps the output before it", () => {
    const bits = fixed().fixed(65).fixed(257).code(1, 5); // "A", then a match before the start.
    const file = member(concat(bits.bytes(), new Uint8Array(20).fill(255)), counting(0));
    expect(decompress(file)).toEqual({
      bytes: ascii("A"),
      code: "capture-truncated",
      text: "Cannot decompress the rest of the file: invalid DEFLATE data",
    });
  });
});
