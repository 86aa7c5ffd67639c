import { describe, expect, it } from "vitest";
import {
  compressGzip,
  decompressGzip,
  storeGzip,
} from "../../../../codec/protocol/records/compression/gzip.ts";
import { Random } from "../../../support/random.ts";
import { sameBytes } from "../../../support/same.ts";
import { describeCodec } from "./conformance.ts";
import { outcome, rows } from "./hostile.ts";

const random = new Random(52);

describeCodec("The built-in gzip", "gzip", compressGzip, decompressGzip);

describe("compressGzip()", () => {
  it("shrinks compressible data", async () => {
    expect((await compressGzip(rows(100_000))).length).toBeLessThan(25_000);
  });
  it("stores the data if CompressionStream is not available", async () => {
    for (const n of [0, 1, 65_535, 65_536, 200_000]) {
      const plain = random.bytes(n);
      const block = await compressWithoutStream(plain);
      expect(sameBytes(block, storeGzip(plain))).toBe(true);
      expect(sameBytes(decompressGzip(block), plain)).toBe(true);
    }
  });
});

describe("decompressGzip()", () => {
  it("treats a NaN or negative limit as 0", async () => {
    for (const maxBytes of [NaN, -1]) {
      const open = (block: Uint8Array) => decompressGzip(block, { maxBytes });
      expect(await outcome(open, storeGzip(Uint8Array.of(1)))).toBe("<limit>");
    }
  });
  it("reads 65,536 members and rejects one more", async () => {
    const empty = [...storeGzip(new Uint8Array(0))];
    const members = new Uint8Array(65_537 * empty.length);
    for (let at = 0; at < members.length; at += empty.length) members.set(empty, at);
    expect(await outcome(decompressGzip, members.subarray(empty.length))).toBe("");
    expect(await outcome(decompressGzip, members)).toBe("<limit>");
  });
});

/** Hides the global stream class, which `compressGzip` looks for before its first await. */
function compressWithoutStream(bytes: Uint8Array): Promise<Uint8Array> {
  const own = Object.getOwnPropertyDescriptor(globalThis, "CompressionStream")!;
  Object.defineProperty(globalThis, "CompressionStream", { value: undefined, configurable: true });
  try {
    return compressGzip(bytes);
  } finally {
    Object.defineProperty(globalThis, "CompressionStream", own);
  }
}
