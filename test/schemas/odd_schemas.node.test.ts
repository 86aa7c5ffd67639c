import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import process from "node:process";
import { pathToFileURL } from "node:url";
import { describe, expect, it } from "vitest";
import { formatJson, parseJson } from "kafka-wire/json";
import { emitMessageFile, groupIntoFiles } from "../../schemas/generate/emit_message.ts";
import { parseOverlays } from "../../schemas/generate/overlay.ts";
import { parse, parseError, schemaError } from "./schema_texts.ts";

const RUNTIME = pathToFileURL(resolve("codec/protocol/wire/mod.ts")).href;
const root = fs.mkdtempSync(join(tmpdir(), "odd-schemas-"));
process.on("exit", () => fs.rmSync(root, { recursive: true }));

const field = (name: string, type: string, keys = {}) => ({ name, type, versions: "0+", ...keys });
const TAGGED = { versions: "1+", taggedVersions: "1+", tag: 0 };
const M = { name: "M", type: "data", validVersions: "0-1", flexibleVersions: "1+" };

function emit(fields: object[], keys = {}): string {
  const spec = parse(JSON.stringify({ ...M, fields, ...keys }));
  return emitMessageFile(groupIntoFiles([spec])[0]!, RUNTIME);
}

/** Returns the exports of the module for a message M. */
async function load(...fields: object[]) {
  const path = join(fs.mkdtempSync(`${root}/`), "m.ts");
  fs.writeFileSync(path, emit(fields));
  return await import(pathToFileURL(path).href);
}

describe("a generated codec", () => {
  const defaults = [
    ["float64", "NaN", NaN, 0],
    ["float64", "-0.0", -0, 0],
    ["float64", "Infinity", Infinity, -Infinity],
    ["float64", "-1e999", -Infinity, NaN],
    ["string", "AAAAAAAAAAAAAAAAAAAAAA", "AAAAAAAAAAAAAAAAAAAAAA", ""],
  ] as const;
  for (const [type, text, value, other] of defaults) {
    it(`recognizes the default ${text} in absent, tagged and nested fields, and in JSON`, async () => {
      const { encodeM, decodeM, mShape } = await load(
        field("Late", type, { default: text, versions: "1+" }),
        field("Tagged", type, { default: text, ...TAGGED }),
        field("Outer", "S", { ...TAGGED, tag: 1, fields: [field("A", type, { default: text })] }),
      );
      const usual = { late: value, tagged: value, outer: { a: value } };
      expect(decodeM(encodeM(usual, 0), 0)).toEqual(usual);
      expect(encodeM(usual, 1).at(-1)).toBe(0); // The number of tagged fields.
      expect(formatJson(mShape, usual, 0)).toBe("{}");
      expect(parseJson(mShape, "{}", 0)).toEqual(usual);

      const changed = { late: other, tagged: other, outer: { a: other } };
      expect(decodeM(encodeM(changed, 1), 1)).toEqual(changed);
      expect(parseJson(mShape, formatJson(mShape, changed, 1), 1)).toEqual(changed);
      expect(() => encodeM({ late: other }, 0)).toThrow("exists only in versions 1+");
    });
  }

  it("omits a tagged struct only if the structs at every level inside it are default", async () => {
    const inner = field("Inner", "C", { fields: [field("Value", "int8")] });
    const middle = field("Middle", "B", { fields: [inner] });
    const { encodeM, decodeM } = await load(field("Outer", "A", { ...TAGGED, fields: [middle] }));
    const withValue = (value: number) => ({ outer: { middle: { inner: { value } } } });
    expect([...encodeM(withValue(0), 1)]).toEqual([0]); // The number of tagged fields.
    expect(decodeM(encodeM(withValue(7), 1), 1)).toEqual(withValue(7));
  });

  it("encodes tagged fields named A and HasA", async () => {
    const { encodeM, decodeM } = await load(
      field("A", "int8", TAGGED),
      field("HasA", "int8", { ...TAGGED, tag: 1 }),
    );
    expect(decodeM(encodeM({ a: 1, hasA: 2 }, 1), 1)).toEqual({ a: 1, hasA: 2 });
  });

  // Keywords, and the names of parameters, locals and imports in the generated code.
  const names =
    "Class Version R ReadInt8 Flexible List N I AtFirst WriteMS NewMS IsDefaultMS Length ToJSON";
  for (const name of names.split(" ")) {
    it(`encodes a field named ${name}, also in an array and as a tagged field`, async () => {
      const { encodeM, decodeM } = await load(
        field("First", "int8"),
        field(name, "int8"),
        field("Rows", "[]Row", { fields: [field(name, "string")] }),
        field("Outer", "S", { ...TAGGED, fields: [field(name, "int8", TAGGED)] }),
      );
      const key = name[0]!.toLowerCase() + name.slice(1);
      const message = { first: 1, [key]: 2, rows: [{ [key]: "a" }, { [key]: "b" }] };
      expect(decodeM(encodeM(message, 0), 0)).toEqual({ ...message, outer: { [key]: 0 } });
      const full = { ...message, outer: { [key]: 3 } };
      expect(decodeM(encodeM(full, 1), 1)).toEqual(full);
    });
  }
});

describe("the generator", () => {
  const struct = (name: string, ...fields: object[]) => ({ name, versions: "0+", fields });
  const chain = Array.from({ length: 12 }, (_, i) => {
    const type = i === 11 ? "int8" : `S${i + 1}`;
    return struct(`S${i}`, ...[..."ABCDE"].map((name) => field(name, type)));
  });
  const api = (name: string) => () => {
    const specs = ["Request", "Response"].map((side) =>
      parse(JSON.stringify({ ...M, name: name + side, type: side.toLowerCase(), apiKey: 1 }))
    );
    return emitMessageFile(groupIntoFiles(specs)[0]!);
  };
  const invalid: [subject: string, generate: () => string, message: string][] = [
    ["a field named Then", () => emit([field("Then", "int8")]), "the name is reserved"],
    ["an API named Object", api("Object"), "its const Object would clash"],
    ["an API named Infinity", api("Infinity"), "its const Infinity would clash"],
    ["an API named NaN", api("NaN"), "its const NaN would clash"],
    [
      "a struct whose reader has the name of the tag reader",
      () => emit([field("A", "Tag", { ...TAGGED, fields: [] })]),
      "it would declare readMTag twice",
    ],
    [
      "an array of X next to a struct named XList",
      () => emit([field("A", "[]X", { fields: [] }), field("B", "XList", { fields: [] })]),
      "it would declare readMXList twice",
    ],
    [
      "a nested common struct that no version contains",
      () =>
        emit([field("A", "X", { versions: "0" })], {
          commonStructs: [struct("X", field("B", "Y", { versions: "1+" })), struct("Y")],
        }),
      "X is not used in any version of its field B",
    ],
    [
      "a default that cannot be encoded",
      () => emit([field("A", "string", { default: "\ud800" })]),
      "valid Unicode",
    ],
    [
      "a very long default",
      () => emit([field("A", "float64", { default: "1".repeat(1001) })]),
      "at most 1000 characters",
    ],
    ["a very long name", () => emit([], { name: "M".repeat(101) }), "at most 100 characters"],
    [
      "a very long struct name",
      () => emit([field("A", "S".repeat(101), { fields: [] })]),
      "at most 100 characters",
    ],
    ["too many versions", () => emit([], { validVersions: "0-32766" }), "at most 128 versions"],
    [
      "common structs that multiply",
      () => emit([field("A", "S0")], { commonStructs: chain }),
      "more than 1000 fields",
    ],
  ];
  for (const [subject, generate, message] of invalid) {
    it(`rejects ${subject}`, () => expect(schemaError(generate)).toContain(message));
  }

  it("accepts a few versions with high numbers", () => {
    expect(emit([], { validVersions: "32000-32127" })).toContain("maxVersion: 32127");
  });

  it("rejects an overlay's default that would make a version impossible to encode", () => {
    const text = JSON.stringify({ optional: [{ path: "M.A", default: "-1" }] });
    const overlays = parseOverlays([{ file: "optional.json", text }]);
    const schema = JSON.stringify({ ...M, fields: [field("A", "int8", { versions: "1+" })] });
    expect(parseError(schema, { overlays })).toContain("could not encode this default");
  });
});
