// Runs the documented commands for Deno in a copy of the sources, without node_modules or Node.

import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { ENTRY_POINTS } from "../../support/alias.ts";
import { DENO, Program } from "../../support/program.ts";

const guide = readFileSync("docs/guide/runtimes.md", "utf8");
const [, flags, main] = /`deno (run .+) (\S+) serve`/.exec(guide)!;

/** The copy is outside the repository, because Deno also looks for packages in parent folders. */
function createClone() {
  const folder = mkdtempSync(join(tmpdir(), "clone-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ["codec", "schemas", "mod.ts", "deno.json", "package.json", "tsconfig.json"]) {
    cpSync(name, join(folder, name), { recursive: true });
  }
  const env = { PATH: "", DENO_DIR: join(folder, "cache"), DENO_NO_UPDATE_CHECK: "1" };
  const toArgs = (
    command: string,
  ) => [...flags!.split(" "), join(folder, main!), ...command.split(" ")];
  return {
    folder,
    env,
    start: (command: string) => new Program(DENO, toArgs(command), env),
    run: (command: string, input = "") =>
      spawnSync(DENO, toArgs(command), { env, input, encoding: "utf8", timeout: 60_000 }),
  };
}

describe("the CLI in a fresh clone with only Deno", () => {
  it("decodes a capture, serves a cluster, and writes and reads a record with zstd", async () => {
    const { start, run } = createClone();
    expect(run("decode codec/tools/cli/example.pcap"))
      .toMatchObject({ status: 0, stdout: expect.stringContaining("ApiVersions v5"), stderr: "" });

    const server = start("serve --port 0");
    onTestFinished(() => server.kill("SIGKILL"));
    while (server.lines.length === 0) {
      server.throwIfFailed();
      await sleep(20);
    }
    const target = `-b ${server.lines[0]} -t orders`;
    const line = `${"paid".repeat(100)}\n`;
    expect(run(`produce ${target} --command-property compression.type=zstd`, line).status).toBe(0);
    expect(run(`consume ${target} --until-end`)).toMatchObject({ status: 0, stdout: line });
    await server.interrupt();
  });

  it("names a missing package, and a task that installs it", () => {
    const { run } = createClone();
    const { tasks } = JSON.parse(readFileSync("deno.json", "utf8"));
    const commands = {
      ws: "tunnel --listen 0 --allow-origin none --allow-broker 127.0.0.1:1",
      "node-forge": "topics -b 127.0.0.1:1 --command-property security.protocol=SSL " +
        "--command-property ssl.truststore.location=test/fixtures/stores/keytool-trust.p12",
    };
    for (const [name, command] of Object.entries(commands)) {
      const { status, stderr } = run(command);
      expect(status).toBeGreaterThan(0);
      expect(stderr).toContain(`the development package ${name} is not installed`);
      const task = /`deno task (\w+)`/.exec(stderr)![1]!;
      expect(tasks[task]).toMatch(/npm@\d+\.\d+\.\d+ ci --ignore-scripts$/);
    }
  });
});

describe("a program beside a fresh clone", () => {
  it("imports every entry point from the clone, without a download", () => {
    const { folder, env } = createClone();
    const cwd = mkdtempSync(join(tmpdir(), "program-"));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const lines = Object.entries(ENTRY_POINTS).flatMap(([name, file], i) => [
      `import * as entry${i} from "${name}";`,
      `import * as source${i} from "${join(folder, file)}";`,
      `console.log(entry${i} === source${i});`,
    ]);
    writeFileSync(join(cwd, "main.ts"), lines.join("\n"));
    const args = ["run", "--cached-only", "--config", join(folder, "deno.json"), "main.ts"];
    const options = { cwd, env: { ...env, NO_COLOR: "1" }, encoding: "utf8" } as const;
    const stdout = "true\n".repeat(Object.keys(ENTRY_POINTS).length);
    expect(spawnSync(DENO, args, options)).toMatchObject({ status: 0, stdout, stderr: "" });
  });

  it("loads few modules for a codec's own entry point, as the guide to messages says", () => {
    const countModules = (entry: string) => {
      const args = ["info", "--json", ENTRY_POINTS[entry]!];
      const { stdout } = spawnSync(DENO, args, { encoding: "utf8", maxBuffer: Infinity });
      return JSON.parse(stdout).modules.length;
    };
    expect(countModules("kafka-wire")).toBeGreaterThan(300);
    expect(countModules("kafka-wire/messages/metadata")).toBeLessThanOrEqual(26);
  });
});
