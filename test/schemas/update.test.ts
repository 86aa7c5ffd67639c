import { describe, expect, it } from "vitest";
import { planUpdate, type Update } from "../../schemas/update/update.ts";
import { FILE, schemaError } from "./schema_texts.ts";

const CODES = "schemas/codes.json";
const NO_CODES = '{\n  "apiKeys": []\n}\n';

function field(name: string, keys: object = {}): object {
  return { name, type: "int32", versions: "0+", ...keys };
}

function tagged(name: string, keys: object = {}): object {
  return field(name, { taggedVersions: "0+", tag: 0, ...keys });
}

function data(validVersions: string, fields: object[], keys: object = {}): object {
  return { type: "data", name: "M", validVersions, flexibleVersions: "0+", fields, ...keys };
}

function api(name: string, validVersions: string, apiKey = 7): Record<string, object> {
  const create = (type: string, suffix: string) =>
    data(validVersions, [], { type, name: name + suffix, apiKey });
  return {
    [`schemas/clients/${name}Request.json`]: create("request", "Request"),
    [`schemas/clients/${name}Response.json`]: create("response", "Response"),
  };
}

function planFiles(current: Record<string, object>, release: Record<string, object>): Update {
  const toFiles = (files: object) =>
    Object.entries(files).map(([file, value]) => [file, JSON.stringify(value)] as const);
  const sources = new Map([[CODES, NO_CODES], ...toFiles(current)]);
  return planUpdate(sources, new Map(toFiles(release)), new Set(["M v0", "M v1"]));
}

function plan(current: object, release: object, overlay: object = { secrets: [] }): Update {
  return planFiles({ [FILE]: current, "schemas/overlays/o.json": overlay }, { "M.json": release });
}

function merge(current: object, release: object): unknown {
  const { changes, report } = plan(current, release);
  expect(report.hasConflicts() ? report.format() : "").toBe("");
  const merged = JSON.parse(changes.get(FILE)!);
  expect(plan(merged, release).changes.size).toBe(0);
  return merged;
}

describe("merging a release", () => {
  it("keeps the description of a message", () => {
    expect(merge(data("0", [], { about: "Ours" }), data("0-1", [], { about: "Kafka's" })))
      .toEqual(data("0-1", [], { about: "Ours" }));
  });

  it("keeps retired versions with their fields and ranges", () => {
    const text = { type: "string", nullableVersions: "0+" };
    const old = field("Old", { versions: "0" });
    const current = data("0-1", [field("A", text), old, field("B")]);
    const narrowed = field("A", { ...text, versions: "1+", nullableVersions: "1+" });
    const added = field("C", { versions: "2+" });
    expect(merge(current, data("1-2", [narrowed, field("B"), added])))
      .toEqual(data("0-2", [field("A", text), old, field("B"), added]));
  });

  it("separates the fields of releases that have no version in common", () => {
    expect(merge(data("0", [field("A")]), data("1", [field("B")])))
      .toEqual(data("0-1", [field("A", { versions: "0" }), field("B", { versions: "1+" })]));
  });

  it("keeps the common struct of a retired field", () => {
    const commonStructs = [{ name: "S", versions: "0", fields: [field("X")] }];
    const fields = [field("A", { type: "[]S", versions: "0" })];
    expect(merge(data("0-1", fields, { commonStructs }), data("1-2", [])))
      .toEqual(data("0-2", fields, { commonStructs }));
  });

  it("keeps our descriptions through renames and moves, and copies none of Kafka's", () => {
    const about = "Kafka's";
    const create = (x: object, y: object, outer: object) =>
      data("0-1", [
        field("B", { type: "S", ...outer }),
        field("C", { type: "T", versions: "1+", fields: [field("Z", y)], ...y }),
      ], { commonStructs: [{ name: "S", versions: "0+", fields: [field("Y", x)] }] });
    const inner = field("X", { about: "Inner" });
    const current = data("0", [field("A", { type: "S", fields: [inner], about: "Outer" })]);
    expect(merge(current, create({ about }, { about }, { about })))
      .toEqual(create({ about: "Inner" }, {}, { about: "Outer" }));
  });

  it("follows a renamed field whose name a new field takes", () => {
    const added = field("A", { type: "int64", versions: "1+" });
    const release = data("0-1", [field("ALegacy", { versions: "0" }), added]);
    expect(merge(data("0", [field("A", { about: "Ours" })]), release))
      .toEqual(data("0-1", [field("ALegacy", { versions: "0", about: "Ours" }), added]));
  });

  it("keeps the entity types of retired, changed and new fields", () => {
    const entityType = "brokerId";
    const old = field("Old", { versions: "0", entityType });
    const nested = field("S", { type: "[]S", fields: [field("X", { entityType })] });
    const added = field("C", { type: "[]int32", versions: "2+", entityType });
    const current = data("0-1", [old, field("A"), nested]);
    expect(merge(current, data("1-2", [field("A", { entityType }), nested, added])))
      .toEqual(data("0-2", [old, field("A", { entityType }), nested, added]));
  });

  it("reports an entity type that the release has removed", () => {
    const current = data("0", [field("A", { entityType: "brokerId" })]);
    expect(plan(current, data("0", [field("A")])).report.format())
      .toMatch(/\bA\b.*entityType.*brokerId.*unknown/);
  });

  it("adds a tagged field to existing versions", () => {
    expect(merge(data("0", []), data("0", [tagged("A")]))).toEqual(data("0", [tagged("A")]));
  });

  it("recognizes a renamed API by its key, and updates its row in codes.json", () => {
    const row = { id: 7, name: "OLD", lowestVersion: 0, throttlesFrom: 1 };
    const current = { ...api("Old", "0-1"), [CODES]: { apiKeys: [row] } };
    const { changes, report } = planFiles(current, api("NewName", "1-2"));
    expect(changes.get("schemas/clients/OldRequest.json")).toBe(null);
    expect(changes.get("schemas/clients/NewNameRequest.json")).toContain('"validVersions": "0-2"');
    expect(JSON.parse(changes.get(CODES)!).apiKeys).toEqual([{
      ...row,
      name: "NEW_NAME",
      listeners: [],
      lowestVersion: 1,
      highestVersion: 2,
      highestStableVersion: 2,
    }]);
    expect(report.get("changes")).toEqual([
      "OldRequest: name changes from OldRequest to NewNameRequest",
      "OldResponse: name changes from OldResponse to NewNameResponse",
      "NewNameRequest: Kafka has retired the versions before 1, which are kept here",
    ]);
  });

  it("finds the module of a new message from its jar or folder", () => {
    const listChanges = (file: string) => [...planFiles({}, { [file]: data("0", []) }).changes];
    for (const file of ["kafka-group-coordinator-9.0.0.jar/common/M.json", "group/M.json"]) {
      expect(listChanges(file).map(([path]) => path)).toEqual(["schemas/group/M.json"]);
    }
    expect(schemaError(() => listChanges("M.json"))).toContain("its module is unknown");
  });

  it("reports new fields that look like secrets unless the overlay lists them", () => {
    const fields = ["Password", "Hmac", "Host"].map((name) => tagged(name, { type: "string" }))
      .map((keys, tag) => ({ ...keys, tag }));
    const { report } = plan(data("0", []), data("0", fields), { secrets: [{ path: "M.Hmac" }] });
    expect(report.get("secrets")).toEqual(["M.Password"]);
  });
});

describe("a conflict with a release", () => {
  const [a, b] = [field("A"), field("B")];
  const text = field("A", { type: "string" });
  const struct = (value: string) =>
    tagged("A", { type: "S", fields: [field("X", { default: value })] });
  const cases: Record<string, [current: object[], release: object[], problem: string]> = {
    "a new type": [[a], [field("A", { type: "int64" })], "is now int64, field 1"],
    "an added field": [[a], [b, a], "M.B v0-1: was absent, is now int32"],
    "a removed field": [[a, b], [b], "M.A v0-1: was int32, is now absent"],
    "a removed tag": [[tagged("A")], [], "is now absent"],
    "swapped fields": [[a, b], [b, a], "M.B v0-1: was int32, field 2, is now int32, field 1"],
    "a narrower range": [[a], [field("A", { versions: "1+" })], "M.A v0: was int32"],
    "nullability": [[text], [{ ...text, nullableVersions: "1+" }], "M.A v1: was string"],
    "a length prefix": [[text], [{ ...text, flexibleVersions: "none" }], "compact, is now"],
    "a tagged default": [[tagged("A")], [tagged("A", { default: "1" })], 'tag 0, default "1"'],
    "a default in a tagged struct": [[struct("1")], [struct("2")], "M.A.X v0-1"],
  };
  for (const [name, [current, release, problem]] of Object.entries(cases)) {
    it(`is reported if bytes change through ${name}`, () => {
      const { changes, report } = plan(data("0-1", current), data("0-1", release));
      expect(report.get("byteChanges").join("\n")).toContain(problem);
      expect(changes.size).toBe(0);
    });
  }

  it("is reported if flexible versions or an API key change", () => {
    const { report } = plan(data("0-1", []), data("0-1", [], { flexibleVersions: "1+" }));
    expect(report.get("byteChanges")).toEqual([
      "M v0: was flexible data, is now non-flexible data",
    ]);
    expect(planFiles(api("A", "0"), api("A", "0", 8)).report.get("byteChanges").length).toBe(2);
  });

  it("is reported if the release is older or leaves a gap", () => {
    expect(plan(data("0-1", []), data("0", [])).report.format()).toContain("a newer release");
    expect(plan(data("0", []), data("2", [])).report.format()).toContain("an intermediate release");
  });

  it("is reported if the release takes an overlay's name or tag, or renames a secret", () => {
    const findConflict = (current: object[], release: object[], overlay: object) =>
      plan(data("0", current), data("0", release), overlay).report.get("overlayConflicts").join();
    const proposal = { message: "M", fields: [tagged("Pod")] };
    expect(findConflict([], [tagged("Pod")], proposal)).toContain("name is already used by Pod");
    expect(findConflict([], [tagged("A")], proposal)).toContain("tag 0 is already used by A");
    expect(findConflict([text], [{ ...text, name: "B" }], { secrets: [{ path: "M.A" }] }))
      .toContain('"M.A": M has no such field');
  });
});
