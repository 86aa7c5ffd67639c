import { execFile } from "node:child_process";
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { promisify } from "node:util";
import { startCluster } from "kafka-wire/testing";
import { describe, expect, it } from "vitest";

const FOLDER = "build/readme";
const run = promisify(execFile);
const readme = readFileSync("README.md", "utf8");

/** Returns the example under a heading and the output that the README shows for it. */
function findExample(heading: string): { code: string; output: string } {
  const section = readme.split(`\n## ${heading}\n`)[1]!;
  const [, code, output] = /```ts.*?\n(.*?)```\s+```text\n(.*?)```/s.exec(section)!;
  return { code: code!, output: output! };
}

async function runExample(code: string): Promise<string> {
  mkdirSync(FOLDER, { recursive: true });
  copyFileSync("codec/tools/cli/example.pcap", `${FOLDER}/kafka.pcap`);
  writeFileSync(`${FOLDER}/main.ts`, code);
  const args = ["run", "--allow-all", "--config", resolve("deno.json"), "main.ts"];
  return (await run(resolve("node_modules/.bin/deno"), args, { cwd: FOLDER })).stdout;
}

describe("the README", () => {
  it("shows the first lines that npm start prints", async () => {
    const shown = /```text\n(.*?)```/s.exec(readme)![1]!;
    const { stdout } = await run("npm", ["start", "--silent"]);
    expect(stdout.replace(/^ +/gm, "").slice(0, shown.length)).toBe(shown);
  });

  for (const heading of ["Encode and decode a message", "Decode a capture"]) {
    it(`shows the output of the example "${heading}"`, async () => {
      const { code, output } = findExample(heading);
      expect(await runExample(code)).toBe(output);
    });
  }

  it("shows the output of the example that calls a redirected broker", async () => {
    const kafka = await startCluster({ brokers: [{ advertised: { host: "kafka", port: 9092 } }] });
    try {
      const { code, output } = findExample("Call a broker");
      expect(await runExample(code.replace("19092", `${kafka.broker(1).port}`))).toBe(output);
    } finally {
      await kafka.close();
    }
  });

  it("has the same number of golden vectors as the fixtures' README", () => {
    const count = /([\d,]+) vectors/.exec(readme)![1]!;
    expect(readFileSync("test/fixtures/golden/README.md", "utf8")).toContain(count);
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
