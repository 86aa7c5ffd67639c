import { describe, expect, it } from "vitest";
import { emitMessageFile, groupIntoFiles } from "../../schemas/generate/emit_message.ts";
import { emitApis } from "../../schemas/generate/emit_catalog.ts";
import { parseMessage } from "../../schemas/generate/parse.ts";
import type { MessageSpec, Module } from "../../schemas/generate/spec.ts";

function message(schema: object, module: Module = "clients"): MessageSpec {
  return parseMessage({ file: "schemas/test/M.json", module, text: JSON.stringify(schema) });
}

function emitCode(schema: object): string {
  return emitMessageFile(groupIntoFiles([message(schema)])[0]!);
}

const DATA = { type: "data", validVersions: "0-3", flexibleVersions: "2+" };

describe("emitMessageFile()", () => {
  it("gives a field's versions in the input type too", () => {
    const fields = [{ name: "Rack", type: "string", versions: "2+", nullableVersions: "3+" }];
    expect(emitCode({ ...DATA, name: "M", fields }).split("export interface MInit")[1])
      .toContain("Type string, versions 2+, nullable in 3+.");
  });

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

  it("uses a field's own flexibleVersions to choose its length encoding", () => {
    const forms = { "none": "CLASSIC", "2+": "flexible", "3+": "version >= 3" };
    for (const [flexibleVersions, form] of Object.entries(forms)) {
      const fields = [{ name: "S", type: "string", versions: "0+", flexibleVersions }];
      const code = emitCode({ ...DATA, name: "M", fields });
      expect(code).toContain(`readString(r, "s", ${form})`);
      expect(code).toContain(`writeString(w, "s", s, ${form})`);
    }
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

describe("emitApis()", () => {
  it("includes the header versions that a schema lists", () => {
    const api = { name: "PingRequest", apiKey: 9, validVersions: "0-2", flexibleVersions: "2+" };
    const request = { ...api, type: "request", headerVersions: { "0-1": "1", "2+": "2" } };
    const response = { ...api, type: "response", name: "PingResponse" };
    const text = emitApis(
      [message({ ...request, fields: [] }), message({ ...response, fields: [] })],
      [],
    );
    expect(text).toContain("requestHeaders: [[0, 1], [2, 2]],");
    expect(text).not.toContain("responseHeaders");
  });
});
