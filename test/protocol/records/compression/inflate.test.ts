import { describe, expect, it } from "vitest";
import { DecodeError } from "kafka-wire";
import { decompressGzip } from "../../../../codec/protocol/records/compression/gzip.ts";
import { concat } from "../../../support/capture_writer.ts";
import { Random } from "../../../support/random.ts";
import { sameBytes } from "../../../support/same.ts";
import { Bits, fixed, lengths, member, stored } from "./deflate_builder.ts";
import { latin1, outcome } from "./hostile.ts";
import { malformed } from "./malformed.ts";

const ascii = (text: string) => new TextEncoder().encode(text);
const NOTHING = new Uint8Array(0);
const EMPTY_DISTANCES = [0];

describe("decompressGzip() reads", () => {
  it("stored blocks, including empty ones", () => {
    const bits = stored(new Bits(), 0, NOTHING);
    stored(bits, 0, ascii("abc"));
    stored(bits, 0, NOTHING);
    expect(text(stored(bits, 1, ascii("def")), "abcdef")).toBe("abcdef");
  });
  it("consecutive fixed-code blocks that are not byte-aligned", () => {
    const bits = new Bits();
    for (const last of [0, 0, 1]) {
      bits.number(last, 1).number(1, 2);
      for (const byte of [97, 200, 255, 0]) bits.fixed(byte);
      bits.fixed(256);
    }
    expect(text(bits, "a\xc8\xff\0".repeat(3))).toBe("a\xc8\xff\0".repeat(3));
  });
  it("every match length and distance", () => {
    const plain = new Random(7).bytes(32_768);
    const bits = stored(new Bits(), 0, plain.subarray(0, 16_384));
    stored(bits, 0, plain.subarray(16_384)).number(1, 1).number(1, 2);
    const all = [...plain];
    for (const [symbol, extra, bitsOfExtra, distance] of copies()) {
      bits.fixed(symbol).number(extra.length, bitsOfExtra.length);
      bits.code(distance, 5).number(extra.distance, bitsOfExtra.distance);
      const n = getLength(symbol) + extra.length;
      const from = all.length - getDistance(distance) - extra.distance;
      for (let i = 0; i < n; i++) all.push(all[from + i]!);
    }
    bits.fixed(256);
    const expected = Uint8Array.from(all);
    expect(all.length).toBeGreaterThan(40_000);
    expect(sameBytes(decompressGzip(member(bits.bytes(), expected)), expected)).toBe(true);
  });
  it("codes of 15 bits", () => {
    const literals = lengths(257, {});
    for (let i = 0; i < 15; i++) literals[97 + i] = i + 1; // "a" has a 1-bit code and "o" a 15-bit code.
    literals[256] = 15;
    const bits = new Bits().number(1, 1).number(2, 2).codes(literals, EMPTY_DISTANCES);
    bits.code(0b10, 2).code(0x7ffe, 15).code(0, 1).code(0x3ffe, 14).code(0x7fff, 15);
    expect(text(bits, "boan")).toBe("boan");
  });
  it("a block with only an end-of-block code and no distance codes", () => {
    const bits = new Bits().number(1, 1).number(2, 2).codes(lengths(257, { 256: 1 }), [0]);
    expect(text(bits.code(0, 1), "")).toBe("");
  });
  it("a block with a single 1-bit distance code", () => {
    const bits = new Bits().number(1, 1).number(2, 2);
    bits.codes(lengths(258, { 97: 2, 256: 2, 257: 1 }), [1]);
    bits.code(0b10, 2).code(0, 1).code(0, 1).code(0b11, 2);
    expect(text(bits, "aaaa")).toBe("aaaa");
  });
});

describe("decompressGzip() rejects", () => {
  it("invalid DEFLATE data before it checks the trailer", () => {
    const bad: string[] = [];
    for (const [name, bits] of Object.entries(malformed())) {
      const expected = getProblem(member(bits.bytes(), NOTHING));
      if (expected === undefined || /CRC|size/.test(expected)) bad.push(`${name}: ${expected}`);
    }
    expect(bad).toEqual([]);
  });
  it("a match that reaches into the previous member", async () => {
    const first = member(stored(new Bits(), 1, ascii("abc")).bytes(), ascii("abc"));
    const second = member(fixed().fixed(257).code(0, 5).fixed(256).bytes(), ascii("ccc"));
    expect(await outcome(decompressGzip, concat(first, second))).toBe("<corrupt>");
  });
});

/** Returns the problem of a `corrupt` error. */
function getProblem(block: Uint8Array): string | undefined {
  try {
    decompressGzip(block);
  } catch (error) {
    if (error instanceof DecodeError && error.reason === "corrupt") return error.problem;
  }
  return undefined;
}

function text(bits: Bits, plain: string): string {
  const bytes = Uint8Array.from(plain, (c) => c.charCodeAt(0));
  return latin1(decompressGzip(member(bits.bytes(), bytes)));
}

type Two = { readonly length: number; readonly distance: number };

/** Returns every length and distance symbol, with its extra bits all clear and all set. */
function copies(): [symbol: number, extra: Two, bits: Two, distance: number][] {
  const list: [number, Two, Two, number][] = [];
  for (let symbol = 257; symbol < 286; symbol++) {
    const distance = 29 - (symbol - 257);
    for (const d of [distance, Math.max(distance - 1, 0)]) {
      const bits = { length: extraOfLength(symbol), distance: Math.max((d >> 1) - 1, 0) };
      list.push([symbol, { length: 0, distance: 0 }, bits, d]);
      list.push([
        symbol,
        { length: 2 ** bits.length - 1, distance: 2 ** bits.distance - 1 },
        bits,
        d,
      ]);
    }
  }
  return list;
}

const LENGTHS =
  "3 4 5 6 7 8 9 10 11 13 15 17 19 23 27 31 35 43 51 59 67 83 99 115 131 163 195 227 258"
    .split(" ").map(Number);
const DISTANCES =
  "1 2 3 4 5 7 9 13 17 25 33 49 65 97 129 193 257 385 513 769 1025 1537 2049 3073 4097 6145 8193 12289 16385 24577"
    .split(" ").map(Number);

function getLength(symbol: number): number {
  return LENGTHS[symbol - 257]!;
}

function getDistance(symbol: number): number {
  return DISTANCES[symbol]!;
}

function extraOfLength(symbol: number): number {
  return symbol < 265 || symbol === 285 ? 0 : (symbol - 261) >> 2;
}
