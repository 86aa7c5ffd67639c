// Runs the CLI on every file from a real broker log directory.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { runCli, splitLines } from "./run_cli.ts";

const files = readdirSync("test/fixtures/captures/log-dir", {
  recursive: true,
  withFileTypes: true,
})
  .filter((entry) => entry.isFile() && !entry.name.endsWith(".ts"))
  .map(({ parentPath, name }) => join(parentPath, name));
const logs = files.filter((name) => /\.(?:log|checkpoint)$/.test(name));

it("the recorded log directory has 18 files, 3 of them logs", () => {
  expect([files.length, logs.length]).toEqual([18, 3]);
});

describe("kafka-wire decode with a log file", () => {
  for (const name of logs) {
    it(`prints the batches and records of ${name}`, async () => {
      const log = { [name]: readFileSync(name) };
      const { status, out, err } = await runCli(["decode", "--ndjson", name], log);
      const kinds = splitLines(out).map((line) => JSON.parse(line).kind);
      expect([status, err, [...new Set(kinds)]]).toEqual([0, "", ["batch", "record"]]);
    });
  }
});

describe("kafka-wire decode with another file from a log directory", () => {
  for (const name of files.filter((name) => !logs.includes(name))) {
    it(`identifies and rejects ${name}`, async () => {
      const { status, out, err } = await runCli(["decode", name], { [name]: readFileSync(name) });
      expect([status, out]).toEqual([1, ""]);
      expect(err).toMatch(
        /^Cannot read \S+: it is .+\. Pass a \.log or \.checkpoint file instead\.\n$/,
      );
    });
  }
});
