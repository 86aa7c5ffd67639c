import { describe, expect, it } from "vitest";
import { emitMessageFile, groupIntoFiles } from "../../schemas/generate/emit_message.ts";
import { emitApis } from "../../schemas/generate/emit_catalog.ts";
import { parseMessage } from "../../schemas/generate/parse.ts";
import type { MessageSpec, Module } from "../../schemas/generate/spec.ts";
import { wrap } from "../../schemas/generate/wrap.ts";

function message(schema: object, module: Module = "clients"): MessageSpec {
  return parseMessage({ file: "schemas/test/M.json", module, text: JSON.stringify(schema) });
}

function emitCode(schema: object): string {
  return emitMessageFile(groupIntoFiles([message(schema)])[0]!);
}

const DATA = { type: "data", validVersions: "0-3", flexibleVersions: "2+" };

describe("emitMessageFile()", () => {
  it("describes both the decoded and the input type, and prefers a field's own text", () => {
    const field = { type: "int32", versions: "0+" };
    const fields = [{ ...field, name: "Port", about: "Own." }, { ...field, name: "Size" }];
    const text = JSON.stringify({ ...DATA, name: "M", about: "Whole.", fields });
    const descriptions = new Map([["Port", "Unused."], ["Size", "Shared."]]);
    const spec = parseMessage({ file: "M.json", module: "clients", text }, { descriptions });
    const types = emitMessageFile(groupIntoFiles([spec])[0]!).split("export const MCodec")[1]!;
    expect(types.match(/Whole|Own|Unused|Shared/g))
      .toEqual(["Whole", "Own", "Shared", "Whole", "Own", "Shared"]);
  });

  it("emits only the necessary version checks", () => {
    const code = emitCode({
      ...DATA,
      name: "M",
      fields: [
        { name: "Always", type: "int32", versions: "0+" },
        { name: "Middle", type: "int32", versions: "1-2" },
        { name: "Late", type: "string", versions: "2+", nullableVersions: "3+" },
      ],
    });
    expect(code).toContain(`always: readInt32(r, "always"),`);
    expect(code).toContain(
      `middle: version >= 1 && version <= 2 ? readInt32(r, "middle") : 0,`,
    );
    expect(code).toContain(`late: version >= 3 ? readNullableString(r, "late", flexible)`);
    expect(code).toContain(`: version >= 2 ? readString(r, "late", flexible)`);
  });
  it("renames locals that would clash with keywords, parameters or imports", () => {
    const code = emitCode({
      ...DATA,
      name: "M",
      fields: ["Class", "Version", "R", "ReadInt32"]
        .map((name) => ({ name, type: "int32", versions: "0+" })),
    });
    expect(code).toContain(
      "const { class: class_, version: version_, r: r_, readInt32: readInt32_",
    );
    expect(code).toContain(`putInt32(w, atClass, "class", class_);`);
  });
  it("renames locals that would shadow the variables of an array loop", () => {
    const fields = ["Flexible", "List", "N", "I"]
      .map((name) => ({ name, type: "string", versions: "0+" }));
    const list = { name: "L", type: "[]X", versions: "0+", fields };
    expect(emitCode({ ...DATA, name: "M", fields: [list] }))
      .toContain("const { flexible: flexible_, list: list_, n: n_, i: i_,");
  });
  it("emits field and array functions for a common struct only where they are used", () => {
    const functionsFor = (...types: string[]) =>
      emitCode({
        ...DATA,
        name: "M",
        fields: types.map((type, i) => ({ name: `F${i}`, type, versions: "0+" })),
        commonStructs: [
          { name: "X", versions: "0+", fields: [{ name: "A", type: "int8", versions: "0+" }] },
        ],
      }).match(/(?<=^function )(read|write)MX\w*/gm);
    expect(functionsFor("X")).toEqual(["readMX", "writeMX"]);
    expect(functionsFor("[]X")).toEqual(["readMXList", "writeMXList"]);
    expect(functionsFor("X", "[]X")).toEqual(["readMX", "readMXList", "writeMX", "writeMXList"]);
  });
  it("uses a field's own flexibleVersions to choose its length encoding", () => {
    const forms = { "none": "CLASSIC", "2+": "flexible", "3+": "version >= 3" };
    for (const [flexibleVersions, form] of Object.entries(forms)) {
      const fields = [{ name: "S", type: "string", versions: "0+", flexibleVersions }];
      const code = emitCode({ ...DATA, name: "M", fields });
      expect(code).toContain(`readString(r, "s", ${form})`);
      expect(code).toContain(`writeString(w, "s", s, ${form})`);
    }
  });
  it("does not confuse a tagged field named Version with the version parameter", () => {
    const fields = [{
      name: "Version",
      type: "int8",
      versions: "0+",
      taggedVersions: "0+",
      tag: 0,
    }];
    expect(emitCode({ ...DATA, flexibleVersions: "0+", name: "M", fields })).toContain(
      "readTags(r, m, readMTag);",
    );
  });
  it("adds braces around a nullable struct to avoid a dangling else", () => {
    const code = emitCode({
      ...DATA,
      name: "M",
      fields: [{
        name: "S",
        type: "Inner",
        versions: "0+",
        nullableVersions: "2+",
        fields: [{ name: "X", type: "int8", versions: "0+" }],
      }],
    });
    expect(code).toContain(
      [
        "  if (version >= 2) {",
        `    if (writePresence(w, s)) writeMInner(w, "s", s, version);`,
        "  }",
        `  else writeMInner(w, "s", s!, version);`,
      ].join("\n"),
    );
  });
  it("rejects a message whose functions would clash with the runtime's", () => {
    const fields = [{ name: "T", type: "int8", versions: "2+", taggedVersions: "2+", tag: 0 }];
    expect(() => emitCode({ ...DATA, name: "Tags", fields })).toThrow(
      "schemas/test/M.json:1: Invalid Tags: its function readTags would clash with the runtime's",
    );
  });
});

describe("groupIntoFiles()", () => {
  it("skips a removed API", () => {
    const removed = { type: "request", name: "OldRequest", apiKey: 1, validVersions: "none" };
    expect(groupIntoFiles([message(removed)])).toEqual([]);
  });
});

describe("emitShapes()", () => {
  it("omits a default that equals the type's zero value", () => {
    const spec = message({
      ...DATA,
      name: "M",
      fields: [
        { name: "A", type: "int64", versions: "0+", default: "0" },
        { name: "B", type: "int64", versions: "0+", default: "-1" },
      ],
    });
    const text = emitMessageFile(groupIntoFiles([spec])[0]!);
    expect(text).toContain(`{ name: "a", type: "int64", versions: [0, 32767] },`);
    expect(text).toContain(`{ name: "b", type: "int64", versions: [0, 32767], default: -1n },`);
  });
});

describe("emitApis()", () => {
  it("includes the header versions that a schema lists", () => {
    const api = { name: "PingRequest", apiKey: 9, validVersions: "0-2", flexibleVersions: "2+" };
    const request = { ...api, type: "request", headerVersions: { "0-1": "1", "2+": "2" } };
    const response = { ...api, type: "response", name: "PingResponse" };
    const text = emitApis([
      message({ ...request, fields: [] }),
      message({ ...response, fields: [] }),
    ], []);
    expect(text).toContain("requestHeaders: [[0, 1], [2, 2]],");
    expect(text).not.toContain("responseHeaders");
  });
  it("emits keptFrom only if Kafka 4 removed some versions", () => {
    const api = { name: "PingRequest", type: "request", apiKey: 9, flexibleVersions: "none" };
    const specs = [message({ ...api, validVersions: "1-3", fields: [] })];
    const head = `{ key: 9, name: "Ping", minVersion: 1, maxVersion: 3, flexibleFrom: null`;
    expect(emitApis(specs, [])).toContain(`${head} },`);
    expect(emitApis(specs, [{ id: 9, lowestVersion: 1 }])).toContain(`${head} },`);
    expect(emitApis(specs, [{ id: 9, lowestVersion: 2 }])).toContain(`${head}, keptFrom: 2 },`);
    expect(emitApis(specs, [{ id: 9 }])).toContain(`${head}, keptFrom: null },`);
  });
});

describe("wrap()", () => {
  it("adds braces to a long else, and keeps a compound condition on one line", () => {
    const call = `f(${"x".repeat(93)})`;
    expect(wrap(`else ${call};`, 0)).toEqual(["else {", `  ${call};`, "}"]);
    expect(wrap(`a: b && c ? ${call} : 0,`, 0)).toEqual(["a: b && c", `  ? ${call}`, "  : 0,"]);
  });
  it("leaves short lines alone and breaks long conditionals, operators and lists", () => {
    const long = "x".repeat(60);
    expect(wrap("f(a, b);", 0)).toEqual(["f(a, b);"]);
    expect(wrap(`f(${long}, ${long});`, 0)).toEqual(["f(", `  ${long},`, `  ${long},`, ");"]);
    expect(wrap(`a = version >= 1 ? ${long} : ${long};`, 0)).toEqual([
      `a = version >= 1 ? ${long}`,
      `  : ${long};`,
    ]);
    expect(wrap(`return ${long} && ${long};`, 0)).toEqual([`return ${long} &&`, `  ${long};`]);
  });
});
