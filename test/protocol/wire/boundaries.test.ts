// The values on both sides of each point at which an encoding changes its size or becomes invalid.

import { describe, expect, it } from "vitest";
import { DecodeError, EncodeError, FrameReader } from "kafka-wire";
import * as wire from "kafka-wire/runtime";
import { concat } from "../../support/bytes.ts";
import { errorMessage } from "../../support/codec_errors.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { sameBytes } from "../../support/same.ts";
import { varint } from "../../support/varint.ts";

const encode = (write: (w: wire.Writer) => void) => wire.runEncode("M", 0, 0, write, {}, 0);
const decode = (hex: string, read: (r: wire.Reader) => unknown, options?: wire.DecodeOptions) =>
  wire.runDecode("M", 0, 0, (r) => [read(r)], fromHex(hex), 0, options)[0];

describe("an integer is written up to both ends of its range, and rejected beyond them", () => {
  const writeElement = (w: wire.Writer, key: wire.Key, x: number) =>
    wire.writeInt32s(w, key, [x], wire.COMPACT);
  const types = [
    ["int8", wire.writeInt8, -128, 127, "80", "7f"],
    ["int16", wire.writeInt16, -32_768, 32_767, "8000", "7fff"],
    ["uint16", wire.writeUint16, 0, 65_535, "0000", "ffff"],
    ["int32", wire.writeInt32, -(2 ** 31), 2 ** 31 - 1, "80000000", "7fffffff"],
    ["uint32", wire.writeUint32, 0, 2 ** 32 - 1, "00000000", "ffffffff"],
    ["[]int32", writeElement, -(2 ** 31), 2 ** 31 - 1, "0280000000", "027fffffff"],
  ] as const;
  for (const [name, writeInteger, min, max, ...expected] of types) {
    it(name, () => {
      const write = (x: number) => toHex(encode((w) => writeInteger(w, "x", x)));
      expect([min, max].map(write)).toEqual(expected);
      for (const x of [min - 1, max + 1]) expect(() => write(x)).toThrow(EncodeError);
    });
  }
  it("int64", () => {
    const write = (x: bigint) => toHex(encode((w) => wire.writeInt64(w, "x", x)));
    const [min, max] = [-(2n ** 63n), 2n ** 63n - 1n];
    expect([min, max].map(write)).toEqual(["8000000000000000", "7fffffffffffffff"]);
    for (const x of [min - 1n, max + 1n]) expect(() => write(x)).toThrow(EncodeError);
  });
});

describe("a known tagged field", () => {
  it("has its size and its value on both sides of each varint boundary", () => {
    for (const size of [127, 128, 16_383, 16_384, 2_097_151, 2_097_152]) {
      const value = new Uint8Array(size).fill(7).fill(1, 0, 1).fill(2, -1);
      const bytes = encode((w) => {
        const start = wire.startTag(w, 5);
        w.bytes.set(value, w.reserve(size));
        wire.endTag(w, start);
      });
      const expected = concat(Uint8Array.of(5, ...varint(size)), value);
      expect(sameBytes(bytes, expected), `${size} bytes`).toBe(true);
    }
  });
  it("needs a fifth byte for its size from 256 MiB", () => {
    const w = new wire.Writer(2 ** 28 + 8);
    for (const size of [2 ** 28 - 1, 2 ** 28]) {
      w.reset();
      const start = wire.startTag(w, 5);
      w.bytes[w.reserve(size)] = 7;
      wire.endTag(w, start);
      expect([...w.bytes.subarray(start, w.position - size + 1)]).toEqual([...varint(size), 7]);
    }
  });
});

describe("a length is rejected at its own offset if the input is one byte short", () => {
  const fields: Record<string, (r: wire.Reader) => unknown> = {
    "string": (r) => wire.readString(r, "x", wire.COMPACT),
    "bytes": (r) => wire.readBytes(r, "x", wire.COMPACT),
    "array": (r) => wire.readCount(r, "x", wire.COMPACT, 1),
    "nullable array": (r) => wire.readNullableCount(r, "x", wire.COMPACT, 1),
  };
  for (const [name, read] of Object.entries(fields)) {
    it(name, () => {
      expect(errorMessage(() => decode("03 61", read)))
        .toMatch(/byte 0: expected at most (1 element in )?the remaining 1 byte, found 2/);
    });
  }
  it("[]int32", () => {
    expect(errorMessage(() => decode("02 000000", (r) => wire.readInt32s(r, "x", wire.COMPACT))))
      .toContain("byte 0: expected at most 0 elements in the remaining 3 bytes, found 1");
  });
});

it("an array of int32 cannot be null", () => {
  expect(errorMessage(() => decode("00", (r) => wire.readInt32s(r, "x", wire.COMPACT))))
    .toContain("expected array, found null");
});

it("the byte 0x80 is not ASCII", () => {
  const read = (r: wire.Reader) => wire.readString(r, "x", wire.COMPACT);
  expect(decode("02 7f", read)).toBe("\x7f");
  expect(() => decode("02 80", read)).toThrow(DecodeError);
});

it("an array is charged for spare capacity from its fifth element", () => {
  const charge = (n: number) => {
    const r = new wire.Reader(new Uint8Array(0), { limits: { budget: 1_000 } });
    wire.allocateList(r, n, 8);
    return 1_000 - r.budget;
  };
  expect([4, 5, 6].map((n) => charge(n) - charge(n - 1))).toEqual([8, 8 + 96, 8]);
});

it("a budget that is exactly used up is not blamed for too many elements", () => {
  const limits = { budget: 8, elements: 0 };
  expect(errorMessage(() => decode("", (r) => r.charge(8, 1), { limits })))
    .toContain("(limits.elements)");
});

it("FrameReader.end() leaves the error for a single unread byte to next()", () => {
  const reader = new FrameReader();
  reader.push(fromHex("00000008 0000000100000002 00"));
  expect(reader.next()).toHaveLength(12);
  reader.end();
  expect(() => reader.next()).toThrow(DecodeError);
});
