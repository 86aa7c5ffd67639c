// Keeps real time from deciding a test of `npm test`, which would then fail on a busy machine.

import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { listQuickTests } from "./support/quick_files.ts";

/** A real timer with a delay, a stopwatch, or the import of Node's `setTimeout` for promises. */
const REAL_TIME = new RegExp(
  [
    /\b(setTimeout|setInterval|AbortSignal\.timeout|shortenTimers)\((?!resolve, 0\)|lengthMs)/,
    /\b(performance\.now|hrtime|hrtime\.bigint)\(\)|Date\.now\(\) (- start|[<>])/,
    /import .*\bsetTimeout\b.* from "node:timers/,
  ].map(({ source }) => source).join("|"),
);

/** The files in which real time only ends a wait that has already failed. */
const ALLOWED = ["test/support/eventually.ts", "test/support/failure_report.ts"];

it("no quick test, and nothing in test/ that it imports, uses real time", () => {
  const files = new Set(listQuickTests("test"));
  const uses: string[] = [];
  for (const file of files) {
    const text = readFileSync(file, "utf8");
    for (const [, path] of text.matchAll(/(?<!^import type .*)from "(\.[^"]+\.ts)";$/gm)) {
      const imported = join(dirname(file), path!).replaceAll("\\", "/");
      if (imported.startsWith("test/")) files.add(imported);
    }
    if (ALLOWED.includes(file)) continue;
    for (const [i, line] of text.split("\n").entries()) {
      const isCode = !/^\s*(\/\/|\/?\*)/.test(line);
      if (isCode && REAL_TIME.test(line)) uses.push(`${file}:${i + 1}: ${line.trim()}`);
    }
  }
  expect(files).toContain("test/support/network.ts");
  expect(uses, "Use virtual time, wait for an event, or move the test to the slow suite")
    .toEqual([]);
});
