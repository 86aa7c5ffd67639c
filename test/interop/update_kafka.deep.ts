// Runs `npm run update-kafka` in a copy of the repository, on Kafka's jars and on modified schemas.

import { execFileSync, spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import process from "node:process";
import { strFromU8, unzipSync } from "fflate";
import { describe, expect, it } from "vitest";

const COPIED = ["schemas", "codec", "docs/reference", "deno.json", "package.json"];
const LINKED = ["node_modules", "test"];

const libs = resolve(process.env["KAFKA_LIB"] ?? "build/kafka-lib");

interface Result {
  readonly status: number | null;
  readonly output: string;
  /** The new text of each file that the command changed. */
  readonly changed: ReadonlyMap<string, string>;
}

/** Runs the command in a new copy of the repository, on the given schema files or on the jars. */
function update(schemas?: ReadonlyMap<string, string>): Result {
  const root = fs.mkdtempSync(join(tmpdir(), "kafka-wire-"));
  try {
    for (const path of COPIED) fs.cpSync(path, join(root, path), { recursive: true });
    for (const path of LINKED) fs.symlinkSync(resolve(path), join(root, path));
    fs.mkdirSync(join(root, "release"));
    for (const [file, text] of schemas ?? []) fs.writeFileSync(join(root, "release", file), text);

    const args = ["run", "--silent", "update-kafka", "--", schemas ? "release" : libs];
    const { status, stdout, stderr } = spawnSync("npm", args, { cwd: root, encoding: "utf8" });
    const changed = COPIED.flatMap((path) => {
      const diff = spawnSync("diff", ["-rqN", path, join(root, path)], { encoding: "utf8" });
      return diff.stdout.match(/(?<=^Files )\S+/gm) ?? [];
    }).map((file) => [file, fs.readFileSync(join(root, file), "utf8")] as const);
    return { status, output: stdout + stderr, changed: new Map(changed) };
  } finally {
    fs.rmSync(root, { recursive: true });
  }
}

/** Returns the schema files of kafka-clients, with text replaced in some of them. */
function copySchemas(edits: Record<string, [from: string, to: string][]>): Map<string, string> {
  const jar = fs.readdirSync(libs).find((file) => file.startsWith("kafka-clients-"))!;
  const entries = unzipSync(fs.readFileSync(join(libs, jar)), {
    filter: ({ name }) => name.endsWith(".json"),
  });
  return new Map(
    Object.entries(entries).map(([entry, bytes]) => {
      const file = entry.split("/").at(-1)!;
      return [
        file,
        (edits[file] ?? []).reduce((text, edit) => text.replace(...edit), strFromU8(bytes)),
      ];
    }),
  );
}

function insertBefore(name: string, field: object): [string, string] {
  const start = `{ "name": "${name}"`;
  return [start, `${JSON.stringify({ ...field, about: "Kafka's own words." })}, ${start}`];
}

// With a state directory, broker.sh leaves no temporary one behind.
execFileSync("bash", ["test/interop/broker.sh", "jars"], {
  env: { ...process.env, KAFKA_LIB: libs, KAFKA_STATE: libs },
});

describe("npm run update-kafka", () => {
  it("changes nothing for the jars of the current release", () => {
    const { status, output, changed } = update();
    expect(output).toContain("Changed 0 files in schemas/.");
    expect(output).not.toContain("without golden vectors");
    expect({ status, changed }).toEqual({ status: 0, changed: new Map() });
  });

  it("reports conflicts and writes nothing", () => {
    const zone = { name: "Zone", type: "string", taggedVersions: "13+", tag: 0 };
    const { status, output, changed } = update(copySchemas({
      "HeartbeatRequest.json": [['"type": "int32"', '"type": "int64"']],
      "MetadataResponse.json": [insertBefore("Rack", zone)],
    }));
    expect(output).toContain(`\
Changes to the bytes of supported versions (to accept one, edit the schema first):
  HeartbeatRequest.GenerationId v0-4: was int32, field 2, is now int64, field 2

Conflicts with overlays (delete a proposal that the release includes, or else edit the overlay):
  schemas/overlays/kip-1095/MetadataResponse.json:5: Invalid field "Pod": tag 0 is already used by Zone

Nothing was written. Resolve the conflicts and try again.
`);
    expect({ status, changed }).toEqual({ status: 1, changed: new Map() });
  });

  it("merges new messages, versions and fields, and regenerates the code", () => {
    const versions: [string, string] = ['"validVersions": "0-4"', '"validVersions": "1-5"'];
    const token = { name: "SessionToken", type: "bytes", versions: "5+" };
    const schemas = copySchemas({
      "HeartbeatRequest.json": [versions, insertBefore("MemberId", token)],
      "HeartbeatResponse.json": [versions],
    });
    for (const [type, name] of [["request", "PingRequest"], ["response", "PingResponse"]]) {
      const schema = { apiKey: 200, type, name, validVersions: "0", flexibleVersions: "0+" };
      schemas.set(`${name}.json`, `// A comment.\n${JSON.stringify(schema)}`);
    }
    const { status, output, changed } = update(schemas);
    expect(output).toContain(`\
Read 205 schema files.

New messages:
  PingRequest v0 (clients, apiKey 200)
  PingResponse v0 (clients, apiKey 200)

New versions:
  HeartbeatRequest v5
  HeartbeatResponse v5

New fields:
  HeartbeatRequest.SessionToken: bytes, versions 5+

Other changes:
  HeartbeatRequest: Kafka has retired the versions before 1, which are kept here

New fields that look like secrets but are not in schemas/overlays/secrets.json:
  HeartbeatRequest.SessionToken

Versions without golden vectors:
  HeartbeatRequest v5
  HeartbeatResponse v5
  PingRequest v0
  PingResponse v0

Not in the release, and kept as they are:
  schemas/metadata: the whole module
`);
    expect(output).toContain("Set clusterAction and throttlesFrom of PING");
    expect(status).toBe(0);
    expect(changed.has("codec/protocol/messages/ping.ts")).toBe(true);
    const code = changed.get("codec/protocol/messages/heartbeat.ts");
    expect(code).toContain("sessionToken");
    expect(code).not.toContain("Kafka's own words");
  });
});
