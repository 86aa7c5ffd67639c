// Runs `npm run vectors` in a copy of the repository. It starts no broker.

import { spawnSync } from "node:child_process";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import process from "node:process";
import { gunzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";

const GOLDEN = "test/fixtures/golden";
const COPIED = [
  GOLDEN,
  "codec",
  "mod.ts",
  "test/protocol/messages",
  "test/support",
  "test/vitest.config.ts",
  "deno.json",
  "package.json",
];
const LINKED = ["node_modules", "test/interop"];
const KAFKA_LIB = resolve(process.env["KAFKA_LIB"] ?? "build/kafka-lib");

/** Returns a copy of the repository, which is deleted after the test. */
function copyRepository(): string {
  const root = fs.mkdtempSync(join(tmpdir(), "kafka-wire-"));
  onTestFinished(() => fs.rmSync(root, { recursive: true }));
  for (const path of COPIED) fs.cpSync(path, join(root, path), { recursive: true });
  for (const path of LINKED) fs.symlinkSync(resolve(path), join(root, path));
  return root;
}

function runScript(root: string, command: string, env: Record<string, string> = {}) {
  const [script, ...args] = command.split(" ");
  const { status, stdout, stderr } = spawnSync("npm", ["run", "--silent", script!, "--", ...args], {
    cwd: root,
    env: { ...process.env, KAFKA_LIB, ...env },
    encoding: "utf8",
  });
  return { status, output: stdout + stderr };
}

function readLines(root: string): Set<string> {
  const files = fs.readdirSync(join(root, GOLDEN)).filter((file) => file.endsWith(".gz"));
  return new Set(
    files.flatMap((file) =>
      gunzipSync(fs.readFileSync(join(root, GOLDEN, file))).toString().split("\n")
    ),
  );
}

describe("npm run vectors", () => {
  it("restores removed bodies, frames and log values, and keeps the other lines", () => {
    const root = copyRepository();
    for (const version of ["Metadata 13", "Fetch 17", "RegisterBrokerRecord 4"]) {
      expect(runScript(root, `vectors --remove ${version}`).status).toBe(0);
    }
    const kept = readLines(root);
    const failed = runScript(root, "test golden.test -t cover");
    expect(failed.output).toMatch(/missing for .*MetadataRequest v13, .*`npm run vectors`/);

    const { status, output } = runScript(root, "vectors");
    expect(status, output).toBe(0);
    expect(output).toMatch(/\/frames-.*\n +MetadataRequest v13: 6 vectors/);
    expect(output).toMatch(/\/metadata-frames-.*\n +RegisterBrokerRecord v4: 6 vectors/);
    const lines = readLines(root);
    expect([...kept].filter((line) => !lines.has(line))).toEqual([]);
    const tests = runScript(root, "test messages/golden");
    expect(tests.status, tests.output).toBe(0);
  });

  it("says what to do if Java is missing, or the jars lack a version or a class", () => {
    const root = copyRepository();
    expect(runScript(root, "vectors", { KAFKA_JAVA: "no-java" })).toEqual({
      status: 0,
      output: "Every message version has golden vectors.\n",
    });
    runScript(root, "vectors --remove ProduceRequest 0");
    runScript(root, "vectors --remove StopReplicaRequest 4");

    expect(runScript(root, "vectors", { KAFKA_JAVA: "no-java" })).toEqual({
      status: 1,
      output: expect.stringContaining("Cannot run no-java. Install a JDK"),
    });
    const { status, output } = runScript(root, "vectors");
    expect(output).toContain("ProduceRequest v0: they have versions 3 to ");
    expect(output).toContain("StopReplicaRequest v4: they have no class for this message");
    expect(output).toContain("KAFKA_VERSION=");
    expect(status).toBe(1);
    expect(runScript(root, "vectors", { KAFKA_VERSION: "9.9.9" })).toEqual({
      status: 1,
      output: expect.stringContaining("has the jars of another release than 9.9.9"),
    });
  });
});
