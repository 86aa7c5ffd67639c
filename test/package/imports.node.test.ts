import { build } from "esbuild";
import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import ts from "typescript";
import { describe, expect, it } from "vitest";

/** style.md 3: what a room may import besides itself; `types` may only be imported as types. */
const table: Record<string, { may: readonly string[]; types?: readonly string[] }> = {
  wire: { may: [] },
  messages: { may: ["codec/protocol/wire/mod.ts"] },
  frame: {
    may: [
      "codec/protocol/wire/mod.ts",
      "codec/protocol/messages/request-header.ts",
      "codec/protocol/messages/response-header.ts",
    ],
  },
  json: { may: ["codec/protocol/wire/mod.ts"], types: ["messages", "capture"] },
  records: {
    may: ["codec/protocol/wire/mod.ts"],
    types: [
      "codec/protocol/messages/broker-registration-change-record.ts",
      "codec/protocol/messages/fence-broker-record.ts",
      "codec/protocol/messages/register-broker-record.ts",
      "codec/protocol/messages/unregister-broker-record.ts",
    ],
  },
  inspect: { may: ["codec/protocol/wire/mod.ts", "codec/protocol/frame/mod.ts"] },
  capture: {
    may: [
      "codec/protocol/wire/mod.ts",
      "codec/protocol/frame/mod.ts",
      "codec/protocol/records/mod.ts",
      "codec/protocol/records/huffman.ts",
      "codec/protocol/records/metadata_log.ts",
      "codec/protocol/inspect/mod.ts",
      "codec/protocol/catalog/places.ts",
      "codec/protocol/catalog/secrets.ts",
    ],
  },
  machine: { may: [] },
  redirect: { may: ["machine"] },
  connection: {
    may: [
      "codec/protocol/wire/mod.ts",
      "machine",
      "redirect",
      "codec/protocol/messages/api-versions.ts",
      "codec/protocol/messages/request-header.ts",
      "codec/protocol/messages/response-header.ts",
      "codec/protocol/messages/sasl-authenticate.ts",
      "codec/protocol/messages/sasl-handshake.ts",
    ],
  },
  cluster: {
    may: [
      "codec/protocol/wire/mod.ts",
      "machine",
      "redirect",
      "connection",
      "codec/protocol/messages/metadata.ts",
      "codec/protocol/messages/describe-cluster.ts",
    ],
  },
  sasl: { may: ["codec/protocol/wire/mod.ts"] },
  dynamic_config: {
    may: ["codec/protocol/wire/mod.ts", "machine"],
    types: [
      "codec/protocol/messages/describe-configs.ts",
      "codec/protocol/messages/incremental-alter-configs.ts",
    ],
  },
  pods: { may: ["codec/protocol/wire/mod.ts", "machine"] },
  driver: {
    may: [
      "codec/protocol/wire/mod.ts",
      "codec/client/connection/mod.ts",
      "codec/client/connection/settings.ts", // the names of options
      "codec/client/cluster/mod.ts",
      "codec/client/cluster/cluster.ts", // which refresh has ended
      "codec/client/cluster/settings.ts",
      "codec/proposals/dynamic_config/mod.ts",
      "codec/protocol/messages/describe-configs.ts",
    ],
    types: ["codec/client/redirect/mod.ts", "codec/client/sasl/mod.ts"],
  },
  testing: {
    may: [
      "codec/protocol/wire/mod.ts",
      "codec/protocol/frame/mod.ts",
      "codec/protocol/records/mod.ts",
      "codec/protocol/records/metadata_log.ts",
      "codec/client/promises/mod.ts",
      "codec/proposals/dynamic_config/mod.ts",
      "codec/proposals/pods/mod.ts",
      "messages",
    ],
    types: ["codec/client/connection/mod.ts", "codec/client/redirect/mod.ts"],
  },
  command: { may: ["wire", "messages", "frame", "json", "records", "capture", "pods"] }, // any room
  "mod.ts": {
    may: [
      "codec/protocol/wire/mod.ts",
      "codec/protocol/frame/mod.ts",
      "codec/client/machine/mod.ts",
      "codec/client/redirect/mod.ts",
      "codec/client/connection/mod.ts",
    ],
  },
};

interface Edge {
  from: string;
  to: string;
}

const files = [
  "mod.ts",
  ...readdirSync("codec", { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".ts")).map((name) => `codec/${name}`),
];
const written = files.flatMap(writtenEdges); // with types, which a bundler no longer sees
const bundled = await bundledEdges();

describe("rooms", () => {
  it("see every file and both kinds of edge", () => {
    expect(bundled.length).toBeGreaterThan(3);
    expect(written.length).toBeGreaterThanOrEqual(bundled.length);
  });
  it("import only what the table allows", () => {
    expect(written.filter((edge) => !allowed(edge, true)).map(text)).toEqual([]);
    expect(bundled.filter((edge) => !allowed(edge, false)).map(text)).toEqual([]);
  });
  it("have no cycle", () => {
    expect(files.filter((file) => reaches(file, file))).toEqual([]);
  });
});

function writtenEdges(from: string): Edge[] {
  return ts.preProcessFile(readFileSync(from, "utf8")).importedFiles.map(({ fileName }) => ({
    from,
    to: posix.join(posix.dirname(from), fileName),
  }));
}

async function bundledEdges(): Promise<Edge[]> {
  const { metafile } = await build({
    entryPoints: files,
    outdir: "build/rooms",
    bundle: true,
    write: false,
    metafile: true,
    format: "esm",
  });
  return Object.entries(metafile.inputs).flatMap(([from, { imports }]) =>
    imports.map(({ path }) => ({ from, to: path }))
  );
}

function allowed({ from, to }: Edge, asType: boolean): boolean {
  const own = roomOf(from);
  const room = roomOf(to);
  const { may, types = [] } = table[own] ?? { may: [] };
  const names = asType ? [own, ...may, ...types] : [own, ...may];
  return names.includes(room) || names.includes(to);
}

function roomOf(file: string): string {
  return file.startsWith("codec/") ? file.split("/")[1]! : file;
}

function reaches(from: string, goal: string, seen = new Set<string>()): boolean {
  return bundled.some((edge) => {
    if (edge.from !== from || seen.has(edge.to)) return false;
    return edge.to === goal || reaches(edge.to, goal, seen.add(edge.to));
  });
}

function text({ from, to }: Edge): string {
  return `${from} -> ${to}`;
}
