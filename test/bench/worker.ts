// Reads a task from each line of its input, and prints a sample for it.

import process from "node:process";
import { createInterface } from "node:readline";
import { batches } from "./batches.ts";
import { broker } from "./broker.ts";
import type { Sample } from "./measure.ts";
import { messages } from "./messages.ts";
import type { Operation, Setup, Task } from "./suite.ts";

const operations = new Map<string, Operation>();

for await (const line of createInterface({ input: process.stdin })) {
  console.log(JSON.stringify(await sample(JSON.parse(line))));
}
process.exit(); // Connections may still be open.

async function sample(task: Task): Promise<Sample> {
  const suite = [messages, batches, broker].find(({ title }) => title === task.suite)!;
  const { own, peers, units = 1 } = suite.cases.find(({ name }) => name === task.name)!;
  if (!operations.has(task.name)) {
    const setups: Record<string, unknown> = { ...own, ...peers };
    const setup = setups[task.contender] as Setup<unknown>;
    operations.set(task.name, await setup(task.context));
  }
  const { run, bytes } = operations.get(task.name)!;

  const start = performance.now();
  const startUsage = process.cpuUsage();
  const count = units * await repeat(run, start + task.durationMs);
  const { user, system } = process.cpuUsage(startUsage);
  const wallMicros = (performance.now() - start) * 1_000 / count;
  return {
    cpuMicros: (user + system) / count,
    ...suite.reportsThroughput && { wallMicros },
    ...bytes && { bytes },
  };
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
