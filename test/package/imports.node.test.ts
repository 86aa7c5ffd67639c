import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import ts from "typescript";
import { describe, expect, it } from "vitest";
import { ENTRY_POINTS } from "../support/alias.ts";

/** The folders of `codec` that each folder may import, besides itself. */
const ALLOWED: Record<string, readonly string[]> = {
  platform: [],
  protocol: ["platform"],
  client: ["platform", "protocol"],
  proposals: ["platform", "protocol", "client"],
  capture: ["platform", "protocol"],
  analysis: ["platform", "protocol", "capture"],
  check: ["platform", "protocol", "client", "capture", "analysis"],
  proxy: ["platform", "protocol", "client"],
  telemetry: ["platform", "protocol", "client"],
  testing: ["platform", "protocol", "client", "proposals"],
  "mod.ts": ["platform", "protocol", "client"],
};

/** The folders of `codec/client`. Each may import only those before it. */
const CLIENT_FOLDERS = [
  "machine",
  "redirect",
  "connection",
  "cluster",
  "errors",
  "sasl",
  "dialers",
  "driver",
  "cluster_client",
  "dynamic_config",
  "context",
  "consumer",
  "admin",
  "share_consumer",
  "producer",
  "properties",
  "mod.ts",
];

const files = ["mod.ts", ...listSources("codec"), ...listSources("schemas")];
const libraryFiles = files.filter((file) => !/^(schemas|codec\/tools)\//.test(file));
/** The imports of each file, type imports included. */
const imports = new Map(files.map((file) => [file, readImports(file)]));

describe("imports", () => {
  it("between the library's folders point downwards only", () => {
    const violations = libraryFiles.flatMap((file) => {
      const allowed = [getLayer(file), ...ALLOWED[getLayer(file)]!];
      return imports.get(file)!
        .filter((target) => imports.has(target) && !allowed.includes(getLayer(target)))
        .map((target) => `${file} -> ${target}`);
    });
    expect(libraryFiles.length).toBeGreaterThan(200);
    expect(violations).toEqual([]);
  });

  it("between the client's folders point downwards only", () => {
    const isClient = (file: string) => getLayer(file) === "client";
    const getRank = (file: string) => CLIENT_FOLDERS.indexOf(file.split("/")[2]!);
    const clientFiles = libraryFiles.filter(isClient);
    const violations = clientFiles.flatMap((file) =>
      imports.get(file)!
        .filter((target) => isClient(target) && getRank(target) > getRank(file))
        .map((target) => `${file} -> ${target}`)
    );
    expect(clientFiles.filter((file) => getRank(file) < 0)).toEqual([]);
    expect(violations).toEqual([]);
  });

  it("of the share consumer use only the consumer's shared parts, options and types", () => {
    const violations = files.filter((file) => file.startsWith("codec/client/share_consumer/"))
      .flatMap((file) => imports.get(file)!)
      .filter((target) => /\/consumer\/(?!shared\/|options\.ts|types\.ts)/.test(target));
    expect(violations).toEqual([]);
  });

  it("of the library name no package and no Node module", () => {
    const violations = libraryFiles.flatMap((file) =>
      imports.get(file)!
        .filter((target) => !imports.has(target))
        .map((target) => `${file} -> ${target}`)
    );
    expect(violations).toEqual([]);
  });

  it("form no cycle between files, not even of types", () => {
    const cycles: string[] = [];
    const visited = new Set<string>();
    const visit = (file: string, chain: readonly string[]): void => {
      if (chain.includes(file)) {
        cycles.push([...chain.slice(chain.indexOf(file)), file].join(" -> "));
      }
      if (visited.has(file)) return;
      visited.add(file);
      for (const target of imports.get(file) ?? []) visit(target, [...chain, file]);
    };
    for (const file of files) visit(file, []);
    expect(cycles).toEqual([]);
  });
});

function listSources(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts"))
    .map((name) => `${folder}/${name}`);
}

function readImports(file: string): string[] {
  return ts.preProcessFile(readFileSync(file, "utf8")).importedFiles.map(({ fileName }) =>
    fileName.startsWith(".")
      ? posix.join(posix.dirname(file), fileName)
      : posix.normalize(ENTRY_POINTS[fileName] ?? fileName)
  );
}

function getLayer(file: string): string {
  return file.replace(/^codec\//, "").split("/")[0]!;
}
