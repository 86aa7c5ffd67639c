import { describe, expect, it } from "vitest";
import {
  checkOverlays,
  type Overlay,
  parseOverlays,
  secretPaths,
} from "../../schemas/generate/overlay.ts";
import type { MessageSpec } from "../../schemas/generate/spec.ts";
import { dataText, parse, schemaError } from "./schema_texts.ts";

function overlay(text: string, file = "schemas/overlays/kip-1/M.json"): Overlay[] {
  return parseOverlays([{ file, text }]);
}

function secrets(...entries: string[]): Overlay[] {
  return overlay(`{ "secrets": [\n${entries.join(",\n")}\n] }`, "schemas/overlays/secrets.json");
}

function repeating(...paths: string[]): Overlay[] {
  const lines = paths.map((path) => JSON.stringify(path)).join(",\n");
  return overlay(`{ "repeating": [\n${lines}\n] }`, "schemas/overlays/repeating.json");
}

const BASE = dataText(
  '{ "name": "Names", "type": "[]string", "versions": "0+" }',
  '{ "name": "IsHidden", "type": "bool", "versions": "0+" }',
  `{ "name": "Rows", "type": "[]Row", "versions": "0+", "fields": [
      { "name": "Host", "type": "string", "versions": "0+" },
      { "name": "IsSecret", "type": "bool", "versions": "0+" },
      { "name": "Cells", "type": "[]Cell", "versions": "0+", "fields": [
        { "name": "Value", "type": "bytes", "versions": "0+" } ] } ] }`,
);

const POD = `{ "name": "Pod", "type": "string", "versions": "1+", "nullableVersions": "1+",
  "taggedVersions": "1+", "tag": 0, "default": "null", "ignorable": true }`;

function read(overlays: Overlay[], text = BASE): MessageSpec {
  return parse(text, { overlays });
}

function errorFor(overlays: () => Overlay[], text = BASE): string {
  return schemaError(() => read(overlays(), text)).replace("schemas/overlays/", "");
}

describe("an overlay with fields", () => {
  const struct = (name: string, field = POD) =>
    overlay(`{ "message": "M", "struct": "${name}",\n"fields": [\n${field} ] }`);

  it("appends them to a nested struct", () => {
    const { structs } = read([...struct("Row"), ...struct("Cell")]);
    expect(structs.get("Row")!.fields.at(-1)!.name).toBe("Pod");
    expect(structs.get("Cell")!.fields.at(-1)!.name).toBe("Pod");
  });

  it("appends them to a common struct", () => {
    const text = BASE.replace(
      '"fields"',
      '"commonStructs": { "name": "S", "versions": "0+" }, "fields"',
    );
    expect(read(struct("S"), text).structs.get("S")!.fields).toMatchObject([{ name: "Pod" }]);
  });

  it("can add a struct, whose fields are attributed to the overlay", () => {
    const inner = '{ "name": "X", "type": "int8", "versions": "0+" }';
    const spec = read(
      struct("Row", `{ "name": "New", "type": "New", "versions": "0+", "fields": [ ${inner} ] }`),
    );
    expect(spec.structs.get("New")!.fields).toMatchObject([{ name: "X", overlay: "kip-1" }]);
  });

  it("produces the same result each time it is applied", () => {
    const overlays = [
      ...struct("Row", '{ "name": "New", "type": "New", "versions": "0+", "fields": [] }'),
      ...struct("New"),
    ];
    expect(read(overlays)).toEqual(read(overlays));
  });

  it("is validated like the base schema, with errors that name the overlay file", () => {
    const field = (keys: string) => () => struct("Row", `{ ${keys}, "versions": "0+" }`);
    expect(errorFor(field('"name": "Host", "type": "int8"'))).toBe(
      'kip-1/M.json:3: Invalid field "Host": the name is already used by Host',
    );
    expect(errorFor(field('"name": "X", "type": "int9"'))).toBe(
      'kip-1/M.json:3: Invalid field "X": unknown type "int9"',
    );
    expect(errorFor(field('"name": "X", "type": "int8", "pod": 1'))).toBe(
      'kip-1/M.json:3: Invalid field "X": unknown key "pod"',
    );
    expect(errorFor(() => struct("Row", POD.replace('"tag": 0', '"tag": 2')))).toBe(
      'kip-1/M.json:4: Invalid field "Pod": tags must have no gaps: expected 0, found 2',
    );
  });

  it("is rejected if its struct does not exist", () => {
    expect(errorFor(() => struct("Column"))).toBe(
      'kip-1/M.json:1: Invalid overlay: M has no struct "Column"; ' +
        "omit struct to add fields to the message itself",
    );
  });

  it("is rejected if a required key is missing or a key is unknown", () => {
    expect(errorFor(() => overlay('{ "fields": [] }'))).toBe(
      "kip-1/M.json:1: Invalid overlay: message is required",
    );
    expect(errorFor(() => overlay('{ "message": "M" }'))).toBe(
      "kip-1/M.json:1: Invalid overlay: fields is required",
    );
    expect(errorFor(() => overlay('{ "message": "M", "fields": [], "tag": 1 }'))).toBe(
      'kip-1/M.json:1: Invalid overlay: unknown key "tag"',
    );
  });
});

describe("an overlay of secrets", () => {
  it("resolves to the path of each secret and its condition", () => {
    const overlays = secrets(
      '{ "path": "M.Rows.Host" }',
      '{ "path": "M.Rows.Cells.Value", "when": "IsSecret" }',
      '{ "path": "N.X" }',
    );
    expect(secretPaths([read(overlays)], overlays)).toEqual([
      { message: "M", path: ["Rows", "Host"], when: null },
      { message: "M", path: ["Rows", "Cells", "Value"], when: ["Rows", "IsSecret"] },
    ]);
  });

  it("finds the condition in the same or an enclosing struct", () => {
    const when = (name: string) => {
      const overlays = secrets(`{ "path": "M.Rows.Host", "when": "${name}" }`);
      return secretPaths([read(overlays)], overlays)[0]!.when;
    };
    expect(when("IsSecret")).toEqual(["Rows", "IsSecret"]);
    expect(when("IsHidden")).toEqual(["IsHidden"]);
  });

  it("is rejected if a path, field type or condition is invalid", () => {
    const prefix = (path: string) => `secrets.json:2: Invalid path "${path}":`;
    const mark = (path: string, more = "") =>
      errorFor(() => secrets(`{ "path": "${path}"${more} }`));
    for (
      const path of ["M.Rows.Hosts", "M.Host", "M.Rows.Host.X", "M.rows.host", "M.constructor"]
    ) {
      expect(mark(path)).toBe(`${prefix(path)} M has no such field`);
    }
    expect(mark("M.Rows")).toBe(`${prefix("M.Rows")} expected string or bytes, found []Row`);
    expect(mark("M.IsHidden")).toBe(`${prefix("M.IsHidden")} expected string or bytes, found bool`);
    expect(mark("M.Rows.Host", ', "when": "Cells"')).toBe(
      `${prefix("M.Rows.Host")} when must name a bool field, found "Cells"`,
    );
    expect(mark("M.Rows.Host", ', "when": "IsX"')).toBe(
      `${prefix("M.Rows.Host")} when must name a bool field, found "IsX"`,
    );
    expect(mark("M")).toBe(
      'secrets.json:2: Invalid overlay: expected Message.Field, found "M"',
    );
    expect(mark("M.Rows.Host", ', "if": 1')).toBe(
      'secrets.json:2: Invalid secret: unknown key "if"',
    );
    expect(errorFor(() => secrets('{ "path": "M.Rows.Host" }', '{ "path": "M.Rows.Host" }'))).toBe(
      'secrets.json:3: Invalid path "M.Rows.Host": it is listed twice',
    );
    expect(errorFor(() => overlay('{ "secrets": [], "message": "M" }'))).toBe(
      'kip-1/M.json:1: Invalid overlay: unknown key "message"',
    );
  });

  it("is rejected unless it marks every use of a common struct", () => {
    const text = dataText(
      '{ "name": "A", "type": "S", "versions": "0+" }',
      '{ "name": "B", "type": "[]S", "versions": "0+" }',
    ).replace(
      '"fields"',
      `"commonStructs": { "name": "S", "versions": "0+", "fields":
        { "name": "X", "type": "bytes", "versions": "0+" } }, "fields"`,
    );
    expect(errorFor(() => secrets('{ "path": "M.A.X" }'), text)).toBe(
      'secrets.json:2: Invalid path "M.A.X": "M.B.X" is the same field and must be marked too',
    );
    const both = secrets('{ "path": "M.A.X" }', '{ "path": "M.B.X" }');
    expect(read(both, text).structs.get("S")!.fields[0]!.secret).toBe(true);
  });
});

describe("an overlay of optional fields", () => {
  const optional = (entry: string) => overlay(`{ "optional": [${entry}] }`);

  it("sets the value that encoders use, and leaves the schema's default alone", () => {
    const spec = read(
      optional('{ "path": "M.Names" }, { "path": "M.IsHidden", "default": "true" }'),
    );
    expect(spec.fields.map(({ whenOmitted }) => whenOmitted))
      .toEqual([{ kind: "empty" }, { kind: "value", value: true }, null]);
    expect(spec.fields[1]!.default).toEqual({ kind: "value", value: false });
  });

  it("is rejected if the value does not fit the field", () => {
    expect(errorFor(() => optional('{ "path": "M.Names", "default": "null" }')))
      .toContain("requires nullableVersions");
  });
});

describe("an overlay of repeating fields", () => {
  it("is rejected if a path is unknown, duplicated, not a string or a secret", () => {
    const prefix = (path: string) => `repeating.json:2: Invalid path "${path}":`;
    expect(errorFor(() => repeating("M.Hosts"))).toBe(
      `${prefix("M.Hosts")} M has no such field`,
    );
    expect(errorFor(() => repeating("M.Rows.Cells.Value"))).toBe(
      `${prefix("M.Rows.Cells.Value")} expected string or []string, found bytes`,
    );
    expect(
      errorFor(() => [...repeating("M.Rows.Host"), ...secrets('{ "path": "M.Rows.Host" }')]),
    ).toBe(`${prefix("M.Rows.Host")} a secret cannot be marked as repeating`);
    expect(errorFor(() => repeating("M.Names", "M.Names"))).toBe(
      'repeating.json:3: Invalid path "M.Names": it is listed twice',
    );
    expect(errorFor(() => overlay('{ "repeating": [3] }'))).toBe(
      "kip-1/M.json:1: Invalid overlay: expected a path, found 3",
    );
  });
});

describe("checkOverlays()", () => {
  it("rejects an outline with an unknown role, or a name that no field has", () => {
    const check = (lists: string) =>
      schemaError(() => checkOverlays([parse(BASE)], overlay(`{ "outline": {\n${lists} } }`, "o")));
    expect(check('"key": ["names"], "minor": ["value"]')).toBe("valid");
    expect(check('"key": ["names",\n"hots"]'))
      .toBe('o:3: Invalid outline: no message has a field named "hots"');
    expect(check('"major": []')).toBe('o:2: Invalid outline: unknown key "major"');
    expect(check('"key": [3]')).toBe("o:2: Invalid outline: expected a field name, found 3");
  });

  it("rejects overlays for unknown messages", () => {
    const check = (overlays: Overlay[]) =>
      schemaError(() => checkOverlays([parse(BASE)], overlays));
    expect(check(overlay('{ "message": "M", "fields": [] }'))).toBe("valid");
    expect(check(overlay('{ "message":\n"N", "fields": [] }'))).toBe(
      'schemas/overlays/kip-1/M.json:2: Invalid overlay: unknown message "N"',
    );
    expect(check(secrets('{ "path": "N.X" }'))).toBe(
      'schemas/overlays/secrets.json:2: Invalid overlay: unknown message "N"',
    );
    expect(check(repeating("M.Names", "N.X"))).toBe(
      'schemas/overlays/repeating.json:3: Invalid overlay: unknown message "N"',
    );
  });
});
