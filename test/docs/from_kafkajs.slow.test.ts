// Runs the migration guide's instructions beside kafkajs, on the fake cluster.

import { readFileSync } from "node:fs";
import { startCluster } from "kafka-wire/testing";
import { expect, it } from "vitest";
import { describeComparisons } from "./from_kafkajs/comparison.ts";
import { COMPARISONS } from "./from_kafkajs/mod.ts";
import { GUIDE } from "./from_kafkajs/side.ts";

const kafka = await startCluster({ brokers: 3 });
await describeComparisons(COMPARISONS, kafka.bootstrapServers);

it("the fake cluster shuts down without a failed handler", () => kafka.close());

const guide = readFileSync(GUIDE, "utf8");
const quotations = COMPARISONS.flatMap(({ covers }) => covers);
const collapseSpaces = (text: string) => text.replace(/\s+/g, " ");

it("the guide still has each instruction that a comparison follows", () => {
  expect(quotations.filter((it) => !collapseSpaces(guide).includes(it))).toEqual([]);
});

it("each row of the guide about offsets, sizes or concurrency has a comparison", () => {
  // The last section describes other libraries, and has no instructions.
  const instructions = guide.split("\n## Compare other clients\n")[0]!;
  const rows = instructions.split("\n").filter((line) => line.startsWith("|")).map(collapseSpaces)
    .filter((row) => /offset|commit|seek|pause|batch|bytes|concurren/i.test(row));
  expect(rows.length).toBeGreaterThan(20);
  expect(rows.filter((row) => !quotations.some((it) => row.includes(it)))).toEqual([]);
});
