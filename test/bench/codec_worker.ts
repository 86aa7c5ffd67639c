// Reads a case from each line of its input, and prints a sample of the library in its argument.

import process from "node:process";
import { createInterface } from "node:readline";
import { BATCH_CASES, PASS_ON_CASES } from "./batches.ts";
import { INSPECTION_CASES } from "./inspection.ts";
import { MESSAGE_CASES } from "./messages.ts";

const CASES = [...MESSAGE_CASES, ...BATCH_CASES, ...PASS_ON_CASES, ...INSPECTION_CASES];
const library = process.argv[2]!;
const operations = new Map<string, () => unknown>();

for await (const line of createInterface({ input: process.stdin })) {
  const { name, durationMs } = JSON.parse(line);
  const { setups, units = 1 } = CASES.find((it) => it.name === name)!;
  if (!operations.has(name)) operations.set(name, await setups[library]!());
  const startUsage = process.cpuUsage();
  const count = units * await repeat(operations.get(name)!, performance.now() + durationMs);
  const { user, system } = process.cpuUsage(startUsage);
  console.log(JSON.stringify({ cpuMicros: (user + system) / count }));
}

/** Repeats an operation until the deadline, and returns the number of repetitions. */
async function repeat(run: () => unknown, deadline: number): Promise<number> {
  let count = 0;
  do {
    // Reading the clock costs as much as a small message, so it is read ever less often.
    for (const end = count + 1 + (count >> 3); count < end; count++) {
      let result = run();
      if (result instanceof Promise) result = await result;
      if (!result) throw new Error("An operation must return its result");
    }
  } while (performance.now() < deadline);
  return count;
}
