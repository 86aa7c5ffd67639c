import { execFile } from "node:child_process";
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { promisify } from "node:util";
import * as library from "kafka-wire";
import { describe, expect, it } from "vitest";

const FOLDER = "build/readme";
const POD_OVERLAYS = "schemas/overlays/kip-1095";
const run = promisify(execFile);
const readme = readFileSync("README.md", "utf8");

async function runExample(code: string): Promise<string> {
  mkdirSync(FOLDER, { recursive: true });
  copyFileSync("codec/tools/cli/example.pcap", `${FOLDER}/kafka.pcap`);
  writeFileSync(`${FOLDER}/main.ts`, code);
  const args = ["run", "--allow-all", "--config", resolve("deno.json"), "main.ts"];
  return (await run(resolve("node_modules/.bin/deno"), args, { cwd: FOLDER })).stdout;
}

describe("the README", () => {
  it("shows the first lines that npm start prints", async () => {
    const shown = /npm start`.*?```text\n(.*?)```/s.exec(readme)![1]!;
    const { stdout } = await run("npm", ["start", "--silent"]);
    expect(stdout.replace(/^ +/gm, "").slice(0, shown.length)).toBe(shown);
  });

  it("shows the output of its codec example", async () => {
    const [, code, output] = /```ts\n(.*?) \/\/ (.*?)```/s.exec(readme)!;
    expect(await runExample(code!)).toBe(output);
  });

  it("names the messages that the main entry point exports, and where each has a pod", () => {
    const rows = [...readme.matchAll(/^\| (\w+) +\| (?:`(\S+)` in the (\w+)|No field)/gm)];
    expect(rows).toHaveLength(5);
    for (const [, name, , kind = "response"] of rows) {
      const suffix = { request: "Request", response: "Response", record: "" }[kind];
      expect(library).toHaveProperty(`decode${name}${suffix}`);
    }
    const withPod = readdirSync(POD_OVERLAYS).map((file) => {
      const { message, struct } = JSON.parse(readFileSync(`${POD_OVERLAYS}/${file}`, "utf8"));
      return `${message.replace(/Request|Response/, "")} ${struct ? "brokers[].pod" : "pod"}`;
    });
    expect(rows.filter(([, , path]) => path).map(([, name, path]) => `${name} ${path}`).sort())
      .toEqual(withPod.sort());
  });
});

describe("the guides", () => {
  const examples = readdirSync("docs/guide").filter((file) => file.endsWith(".md")).flatMap(
    (file) => {
      const text = readFileSync(`docs/guide/${file}`, "utf8");
      return [...text.matchAll(/```ts\n((?:(?!```).)*)```\s+```text\n(.*?)```/gs)]
        .map(([, code, output], index) => ({
          name: `example ${index + 1} of ${file}`,
          code,
          output,
        }));
    },
  );

  it("have examples that show their output", () => {
    expect(examples.length).toBeGreaterThan(0);
  });

  for (const { name, code, output } of examples) {
    it(`show the output of ${name}`, async () => {
      expect(await runExample(code!)).toBe(output);
    });
  }
});
