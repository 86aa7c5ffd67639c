import { describe, expect, it } from "vitest";
import {
  formatFloat64,
  formatString,
  isUuid,
  parseUuid,
} from "../../../codec/protocol/json/scalars.ts";

describe("formatFloat64()", () => {
  const golden: [x: number, text: string][] = [ // Every form in test/fixtures/golden.
    [0, "0.0"],
    [-0, "-0.0"],
    [1, "1.0"],
    [1.5, "1.5"],
    [-2.25, "-2.25"],
    [12.34, "12.34"],
    [0.9716260531245895, "0.9716260531245895"],
    [1e7, "1.0E7"],
    [123456789012345680, "1.2345678901234568E17"],
    [1e300, "1.0E300"],
    [5e-324, "4.9E-324"],
    [Infinity, '"Infinity"'],
    [-Infinity, '"-Infinity"'],
    [NaN, '"NaN"'],
  ];
  for (const [x, text] of golden) {
    it(`writes ${text} as Kafka does`, () => expect(formatFloat64(x)).toBe(text));
  }

  const java: [x: number, text: string][] = [ // Boundary cases of Double.toString.
    [0.001, "0.001"],
    [0.0009999999999999998, "9.999999999999998E-4"],
    [9999999.999999998, "9999999.999999998"],
    [-10000001, "-1.0000001E7"],
    [1234567, "1234567.0"],
    [0.1, "0.1"],
    [-1.5e-9, "-1.5E-9"],
    [1e21, "1.0E21"],
    [1e23, "1.0E23"],
    [2e23, "2.0E23"],
    [9007199254740993, "9.007199254740992E15"],
    [2.2250738585072014e-308, "2.2250738585072014E-308"],
    [1.7976931348623157e308, "1.7976931348623157E308"],
    [1e-323, "9.9E-324"],
    [1.5e-323, "1.5E-323"],
    [2e-323, "2.0E-323"],
    [1e-322, "9.9E-323"],
  ];
  for (const [x, text] of java) {
    it(`writes ${text} as Java does`, () => {
      expect(formatFloat64(x)).toBe(text);
      expect(Number(text)).toBe(x);
    });
  }
});

describe("formatString()", () => {
  it("escapes every character below U+0020, with uppercase hex digits", () => {
    const controls = Array.from({ length: 32 }, (_, i) => String.fromCharCode(i)).join("");
    expect(formatString(controls)).toBe(
      '"\\u0000\\u0001\\u0002\\u0003\\u0004\\u0005\\u0006\\u0007\\b\\t\\n\\u000B\\f\\r\\u000E\\u000F' +
        "\\u0010\\u0011\\u0012\\u0013\\u0014\\u0015\\u0016\\u0017\\u0018\\u0019\\u001A\\u001B\\u001C" +
        '\\u001D\\u001E\\u001F"',
    );
  });
  it("does not escape other characters except quotes and backslashes", () => {
    const raw = "/'<>&\x7f\x80\x9f\xadé\u2028\u2029\ufeff\ufffd\uffff\u{1f600}\u{10ffff}";
    expect(formatString(raw)).toBe(`"${raw}"`);
    expect(formatString(`${raw}"\\\n`)).toBe(`"${raw}\\"\\\\\\n"`);
    expect(formatString("")).toBe('""');
  });
  it("round-trips through JSON.parse for all characters below U+D800", () => {
    let text = "";
    for (let i = 0; i < 0xd800; i++) text += String.fromCharCode(i);
    expect(JSON.parse(formatString(text)!)).toBe(text);
  });
  it("returns undefined for a lone surrogate", () => {
    for (const text of ["\ud800", "a\udc00b", "\udc00\ud800", '"\ud83d']) {
      expect(formatString(text)).toBeUndefined();
    }
  });
});

const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

describe("parseUuid() and isUuid()", () => {
  it("handle the four unused bits of the last character", () => {
    const head = "EBESExQVFhcYGRobHB0eH";
    for (let i = 0; i < 64; i++) {
      const text = parseUuid(head + DIGITS[i]);
      expect(text).toBe(head + DIGITS[i & 48]);
      expect(isUuid(text)).toBe(true);
      expect(isUuid(head + DIGITS[i])).toBe((i & 15) === 0);
      expect(parseUuid(`${head}${DIGITS[i]}==`)).toBe(text);
    }
  });
  it("reject text of the wrong length or alphabet", () => {
    const zero = "A".repeat(22);
    for (const text of ["", zero + "A", zero + "=", zero + "\n", ` ${zero}`, "é".repeat(22)]) {
      expect(parseUuid(text)).toBeUndefined();
      expect(isUuid(text)).toBe(false);
    }
    expect(isUuid(`${zero}==`)).toBe(false);
    expect(isUuid([zero])).toBe(false);
    expect(isUuid(null)).toBe(false);
  });
});
