// Fixed vectors for every field type, in classic (v0) and flexible (v1, v2) encoding.

import { describe, expect, it } from "vitest";
import { decodeKitchen, encodeKitchen, type Kitchen } from "../../support/synthetic/kitchen.ts";
import { fromHex, toHex } from "../../support/hex.ts";
import { KITCHEN_VALUE } from "../json/kitchen.ts";
import { catchDecodeError, catchEncodeError } from "../../support/codec_errors.ts";

const A: Kitchen = KITCHEN_VALUE;

const B: Kitchen = { ...A, nS: "", nB: new Uint8Array(0), nAS: null, nSt: { y: 1 } };

const DEFAULTS: Kitchen = {
  flag: false,
  i8: 0,
  i16: 0,
  u16: 0,
  i32: 0,
  u32: 0,
  i64: 0n,
  f64: 0,
  id: "AAAAAAAAAAAAAAAAAAAAAA",
  s: "",
  nS: "",
  oldS: "",
  b: new Uint8Array(0),
  nB: new Uint8Array(0),
  aI: [],
  nAS: [],
  st: { x: 0 },
  nSt: { y: 0 },
  late: 7,
  lateIgn: 8,
};

const NUMBERS = "01 fe fed4 ffff fffffffe ee6b2800 fffffffffffffffb 4028ae147ae147ae " +
  "101112131415161718191a1b1c1d1e1f";
const B1 = `${NUMBERS} 000361c3a9 ffff 00026162 00000003010203 ffffffff ` +
  "0000000200000001ffffffff 000000020001610000 0102 ff";

const ROWS: readonly [name: string, value: Kitchen, version: number, hex: string][] = [
  ["nulls", A, 0, B1],
  [
    "nulls",
    A,
    1,
    `${NUMBERS} 0461c3a9 00 00026162 04010203 00 0300000001ffffffff 03026101 010200 ff 00`,
  ],
  [
    "nulls",
    A,
    2,
    `${NUMBERS} 0461c3a9 00 00026162 04010203 00 0300000001ffffffff 03026101 010200 ff ` +
    "00000007 00000008 00",
  ],
  [
    "empty values",
    B,
    0,
    "01fefed4fffffffffffeee6b2800fffffffffffffffb4028ae147ae147ae101112131415161718191a1b1c1d1e1f" +
    "000361c3a900000002616200000003010203000000000000000200000001ffffffffffffffff0102010001",
  ],
  [
    "empty values",
    B,
    1,
    "01fefed4fffffffffffeee6b2800fffffffffffffffb4028ae147ae147ae101112131415161718191a1b1c1d1e1f" +
    "0461c3a9010002616204010203010300000001ffffffff000102000100010000",
  ],
  [
    "defaults",
    DEFAULTS,
    0,
    "00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000" +
    "000000000000000000000000000000000000000000000000010000",
  ],
  [
    "defaults",
    DEFAULTS,
    1,
    "00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000" +
    "01010000010101010000000100000000",
  ],
  [
    "defaults",
    DEFAULTS,
    2,
    "00000000000000000000000000000000000000000000000000000000000000000000000000000000000000000000" +
    "010100000101010100000001000000000000070000000800",
  ],
];

describe("the Kitchen codec", () => {
  for (const [name, value, version, hex] of ROWS) {
    it(`encodes and decodes the v${version} vector with ${name}`, () => {
      const bytes = fromHex(hex);
      expect(toHex(encodeKitchen(value, version))).toBe(toHex(bytes));
      expect(decodeKitchen(bytes, version)).toEqual(value);
    });
  }

  it("rejects a non-default value for a field added in version 2", () => {
    for (const version of [0, 1]) {
      const { path } = catchEncodeError(() => encodeKitchen({ ...A, late: 9 }, version));
      expect(path).toEqual(["late"]);
    }
    expect(decodeKitchen(encodeKitchen({ ...A, late: 9 }, 2), 2).late).toBe(9);
  });

  it("drops an ignorable field in version 0 and decodes its default", () => {
    const bytes = encodeKitchen({ ...A, lateIgn: 99 }, 0);
    expect(toHex(bytes)).toBe(toHex(fromHex(B1)));
    expect(decodeKitchen(bytes, 0).lateIgn).toBe(8);
  });

  it("rejects every truncation of a v2 message, with an offset inside the input", () => {
    const bytes = fromHex(ROWS[2]![3]);
    for (let n = 0; n < bytes.length; n++) {
      const { reason, offset } = catchDecodeError(() => decodeKitchen(bytes.subarray(0, n), 2));
      expect(["truncated", "length-out-of-range"]).toContain(reason);
      expect(offset).toBeLessThanOrEqual(n);
    }
  });
});
