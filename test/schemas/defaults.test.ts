import { describe, expect, it } from "vitest";
import type { Default } from "../../schemas/generate/spec.ts";
import { dataText, parse, parseField, schemaError } from "./schema_texts.ts";

function parseDefault(type: string, json: string, more = ""): Default {
  return parseField(`"type": "${type}", "default": ${json}${more}`).default;
}

function parseValue(type: string, json: string): unknown {
  const result = parseDefault(type, json);
  return result.kind === "value" ? result.value : result.kind;
}

function errorFor(type: string, json: string, more = ""): string {
  return schemaError(() => parseDefault(type, json, more));
}

const F = 'schemas/clients/M.json:2: Invalid field "F":';

describe("readDefault()", () => {
  it("returns the zero value of each type if there is no default", () => {
    const none = (type: string) => parseField(`"type": "${type}"`).default;
    expect(none("bool")).toEqual({ kind: "value", value: false });
    for (const type of ["int8", "int16", "uint16", "int32", "uint32", "float64"]) {
      expect(none(type)).toEqual({ kind: "value", value: 0 });
    }
    expect(none("int64")).toEqual({ kind: "value", value: 0n });
    expect(none("uuid")).toEqual({ kind: "value", value: "AAAAAAAAAAAAAAAAAAAAAA" });
    expect(none("string")).toEqual({ kind: "value", value: "" });
    expect(none("bytes")).toEqual({ kind: "empty" });
    expect(none("[]int32")).toEqual({ kind: "empty" });
    expect(parseField('"type": "S", "fields": []').default).toEqual({ kind: "empty" });
    expect(none("records")).toEqual({ kind: "null" });
  });

  it("treats an empty string as an explicit zero value", () => {
    expect(parseField('"type": "int32", "default": ""')).toMatchObject({
      default: { kind: "value", value: 0 },
      hasDefault: true,
    });
    expect(parseValue("bool", '""')).toBe(false);
    expect(parseValue("uuid", '""')).toBe("AAAAAAAAAAAAAAAAAAAAAA");
    expect(parseValue("bytes", '""')).toBe("empty");
  });

  it("converts JSON numbers and booleans to text first", () => {
    expect(parseValue("int32", "-1")).toBe(-1);
    expect(parseValue("bool", "true")).toBe(true);
    expect(parseValue("string", "1.50")).toBe("1.50");
    expect(parseValue("string", "false")).toBe("false");
  });

  it("reads bools in any letter case", () => {
    expect(parseValue("bool", '"TRUE"')).toBe(true);
    expect(parseValue("bool", '"False"')).toBe(false);
    for (const text of ["yes", "1", " true", "null"]) {
      expect(errorFor("bool", `"${text}"`)).toBe(
        `${F} default must be "true" or "false", found "${text}"`,
      );
    }
  });

  it("reads integers in decimal and in lower-case hex", () => {
    expect(parseValue("int32", '"+5"')).toBe(5);
    expect(parseValue("int32", '"-5"')).toBe(-5);
    expect(parseValue("int32", '"0x7fffffff"')).toBe(2147483647);
    expect(parseValue("int32", '"0x00Ff"')).toBe(255);
    expect(parseValue("uint32", '"0xffffffff"')).toBe(4294967295);
    expect(parseValue("int64", '"9223372036854775807"')).toBe(9223372036854775807n);
    expect(Object.is(parseValue("int32", '"-0"'), 0)).toBe(true);
  });

  it("rejects other spellings of integers", () => {
    const texts = ["-0x1", " 5", "1.0", "null", "010", "-01", "00", "0X1", "0x", "1e3", "1_0", "٣"];
    for (const text of texts) {
      expect(errorFor("int32", `"${text}"`)).toBe(
        `${F} default must be an integer from -2147483648 to 2147483647, found "${text}"`,
      );
    }
  });

  it("checks the range of each integer type", () => {
    const ranges: Record<string, [lowest: string, highest: string]> = {
      int8: ["-128", "127"],
      int16: ["-32768", "32767"],
      uint16: ["0", "65535"],
      int32: ["-2147483648", "2147483647"],
      uint32: ["0", "4294967295"],
      int64: ["-9223372036854775808", "9223372036854775807"],
    };
    for (const [type, [lowest, highest]] of Object.entries(ranges)) {
      for (const text of [lowest, highest]) expect(String(parseValue(type, text))).toBe(text);
      for (const text of [BigInt(lowest) - 1n, BigInt(highest) + 1n]) {
        expect(errorFor(type, `"${text}"`)).toBe(
          `${F} default must be an integer from ${lowest} to ${highest}, found "${text}"`,
        );
      }
    }
    expect(errorFor("int8", '"0xff"')).toBe(
      `${F} default must be an integer from -128 to 127, found "0xff"`,
    );
    expect(errorFor("int32", '"0xffffffff"')).toBe(
      `${F} default must be an integer from -2147483648 to 2147483647, found "0xffffffff"`,
    );
  });

  it("reads floats as Java does", () => {
    const values: [text: string, value: number][] = [
      ["12.34", 12.34],
      ["1e3", 1000],
      ["-.5F", -0.5],
      ["5.", 5],
      [" 1d ", 1],
      ["NaN", NaN],
      ["-NaN", NaN],
      ["+Infinity", Infinity],
      ["-Infinity", -Infinity],
      ["-0.0", -0],
      ["1e400", Infinity],
      ["0x1p3", 8],
      ["-0X1.8p-1f", -0.75],
      ["0x.8p0", 0.5],
      ["0x1p-1074", Number.MIN_VALUE],
      ["0x1.fffffffffffffp1023", Number.MAX_VALUE],
      ["0x1p99999", Infinity],
      ["0x1p-99999", 0],
    ];
    for (const [text, value] of values) expect(parseValue("float64", `"${text}"`)).toBe(value);
  });

  it("rejects text that Java does not parse as a double", () => {
    for (const text of ["x", ".", "1e", "0x1", "0x.p1", "infinity", "null", "1dd", "1,5"]) {
      expect(errorFor("float64", `"${text}"`)).toBe(
        `${F} default must be a number, found "${text}"`,
      );
    }
  });

  it("reads uuids of exactly 16 bytes", () => {
    expect(parseValue("uuid", '"EBESExQVFhcYGRobHB0eHw"')).toBe("EBESExQVFhcYGRobHB0eHw");
    expect(parseValue("uuid", '"EBESExQVFhcYGRobHB0eHw=="')).toBe("EBESExQVFhcYGRobHB0eHw");
    for (const text of ["EBESExQVFhcYGRobHB0eHx", "EBESExQVFhcYGRobHB0eH_"]) {
      expect(parseValue("uuid", `"${text}"`)).toMatch(/^EBESExQVFhcYGRobHB0eH[w_]$/);
    }
    expect(parseValue("uuid", '"AAAAAAAAAAAAAAAAAAAAAP"')).toBe("AAAAAAAAAAAAAAAAAAAAAA");
    for (
      const text of [
        "EBESExQVFhcYGRobHB0eHxA",
        "EBESExQVFhcYGRobHB0e",
        "EBESExQVFhcYGRobHB0e+w",
        "EBESExQVFhcYGRobHB0eHw=",
        "null",
      ]
    ) {
      expect(errorFor("uuid", `"${text}"`)).toBe(
        `${F} default must be 16 bytes in base64url, found "${text}"`,
      );
    }
  });

  it('accepts any string default, and treats "null" as null', () => {
    const nullable = ', "nullableVersions": "0+"';
    expect(parseDefault("string", '" Null "')).toEqual({ kind: "value", value: " Null " });
    expect(parseDefault("string", '"a\\"; evil()"')).toEqual({
      kind: "value",
      value: 'a"; evil()',
    });
    expect(parseDefault("string", '"null"', nullable)).toEqual({ kind: "null" });
  });

  it("allows only null and empty for bytes, arrays and structs", () => {
    const nullable = ', "nullableVersions": "0+"';
    for (const [type, more] of [["bytes", ""], ["[]int8", ""], ["S", ', "fields": []']] as const) {
      expect(parseDefault(type, '""', more)).toEqual({ kind: "empty" });
      expect(parseDefault(type, '"null"', nullable + more)).toEqual({ kind: "null" });
      expect(errorFor(type, '"x"', more)).toBe(`${F} default must be "" or "null", found "x"`);
      expect(errorFor(type, '" "', more)).toBe(`${F} default must be "" or "null", found " "`);
    }
  });

  it("ignores the default of records", () => {
    expect(parseDefault("records", '"x"')).toEqual({ kind: "null" });
    expect(parseDefault("records", '"null"')).toEqual({ kind: "null" });
  });

  it('distinguishes JSON null from the string "null"', () => {
    const tagged = '"nullableVersions": "1+", "taggedVersions": "1+", "tag": 0';
    const struct = (json: string) =>
      parse(dataText(
        `{ "name": "F", "type": "S", "versions": "1+", ${tagged}, "default": ${json}, "fields": [] }`,
      )).fields[0];
    expect(struct("null")).toMatchObject({ default: { kind: "empty" }, hasDefault: false });
    expect(struct('"null"')).toMatchObject({ default: { kind: "null" }, hasDefault: true });
  });

  it("does not default a nullable field to null", () => {
    const nullable = '"nullableVersions": "0+"';
    expect(parseField(`"type": "string", ${nullable}`).default).toEqual({
      kind: "value",
      value: "",
    });
    expect(parseField(`"type": "[]string", ${nullable}`).default).toEqual({ kind: "empty" });
  });

  it('rejects "null" unless the field is nullable in all its versions', () => {
    expect(errorFor("string", '"null"', ', "nullableVersions": "1+"')).toBe(
      `${F} default "null" requires nullableVersions to include 0+, found 1+`,
    );
    // The versions of the message do not matter: 0-3 can be null here.
    expect(errorFor("[]int8", '"null"', ', "nullableVersions": "0-3"')).toBe(
      `${F} default "null" requires nullableVersions to include 0+, found 0-3`,
    );
    expect(errorFor("bytes", '"null"')).toBe(
      `${F} default "null" requires nullableVersions to include 0+, found none`,
    );
  });
});
