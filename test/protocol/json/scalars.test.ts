import { describe, expect, it } from "vitest";
import { formatJson } from "kafka-wire/json";

/** Returns the JSON of a field's value. */
function format(type: "float64" | "string", x: unknown): string {
  const fields = [{ name: "x", type, versions: [0, 0] }] as const;
  const json = formatJson({ name: "M", minVersion: 0, maxVersion: 0, fields }, { x }, 0);
  return json.slice('{"x":'.length, -1);
}

describe("formatJson() with a float64", () => {
  const java: [x: number, text: string][] = [ // Boundary cases of Double.toString.
    [-0, "-0.0"],
    [1e7, "1.0E7"],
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
      expect(format("float64", x)).toBe(text);
      expect(Number(text)).toBe(x);
    });
  }
});

describe("formatJson() with a string", () => {
  it("escapes every character below U+0020, with uppercase hex digits", () => {
    const controls = Array.from({ length: 32 }, (_, i) => String.fromCharCode(i)).join("");
    expect(format("string", controls)).toBe(
      '"\\u0000\\u0001\\u0002\\u0003\\u0004\\u0005\\u0006\\u0007\\b\\t\\n\\u000B\\f\\r\\u000E\\u000F' +
        "\\u0010\\u0011\\u0012\\u0013\\u0014\\u0015\\u0016\\u0017\\u0018\\u0019\\u001A\\u001B\\u001C" +
        '\\u001D\\u001E\\u001F"',
    );
  });
  it("does not escape other characters except quotes and backslashes", () => {
    const raw = "/'<>&\x7f\x80\x9f\xadé\u2028\u2029\ufeff\ufffd\uffff\u{1f600}\u{10ffff}";
    expect(format("string", raw)).toBe(`"${raw}"`);
    expect(format("string", `${raw}"\\\n`)).toBe(`"${raw}\\"\\\\\\n"`);
    expect(format("string", "")).toBe('""');
  });
  it("rejects a lone surrogate", () => {
    for (const text of ["\ud800", "a\udc00b", "\udc00\ud800", '"\ud83d']) {
      expect(() => format("string", text)).toThrow("Cannot encode M.x");
    }
  });
});
