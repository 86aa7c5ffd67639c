// Reads a case from each line of its input, and prints a slice of the library in its argument.

import process from "node:process";
import { createInterface } from "node:readline";
import { BATCH_CASES, PASS_ON_CASES } from "./batches.ts";
import { INSPECTION_CASES } from "./inspection.ts";
import { MESSAGE_CASES } from "./messages.ts";
import type { Slice } from "./pairing.ts";

declare function gc(options: { type: "minor" }): void;

const CASES = [...MESSAGE_CASES, ...BATCH_CASES, ...PASS_ON_CASES, ...INSPECTION_CASES];
/** The fewest operations in a slice. A slow one needs several to average out its garbage collection. */
const MIN_COUNT = 4;
const library = process.argv[2]!;
const operations = new Map<string, () => unknown>();

for await (const line of createInterface({ input: process.stdin })) {
  const { name, cpuMs } = JSON.parse(line);
  const { setups, units = 1 } = CASES.find((it) => it.name === name)!;
  if (!operations.has(name)) operations.set(name, await setups[library]!());
  const start = readCpuMicros();
  const count = units * await repeat(operations.get(name)!, start + 1_000 * cpuMs);
  gc({ type: "minor" });
  console.log(JSON.stringify({ cpuMicros: readCpuMicros() - start, count } satisfies Slice));
}

function readCpuMicros(): number {
  const { user, system } = process.cpuUsage();
  return user + system;
}

/** Repeats an operation until the CPU time is `deadline`, and returns the number of repetitions. */
async function repeat(run: () => unknown, deadline: number): Promise<number> {
  let count = 0;
  do {
    // Reading the clock costs as much as a small message, so it is read ever less often.
    for (const end = count + 1 + (count >> 3); count < end; count++) {
      let result = run();
      if (result instanceof Promise) result = await result;
      if (!result) throw new Error("An operation must return its result");
    }
  } while (count < MIN_COUNT || readCpuMicros() < deadline);
  return count;
}
