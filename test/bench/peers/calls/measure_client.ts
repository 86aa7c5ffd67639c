// Measures calls per second and CPU time per call, for one client and one kind of call.

import process from "node:process";
import { subjects, type Target } from "./clients.ts";

/** The parameters of one measurement. */
export interface Task {
  readonly clientName: string;
  readonly callKind: "small" | "large";
  readonly target: Target;
  /** The count that each call must return. */
  readonly expected: number;
  readonly seconds: number;
  readonly concurrency: number;
}

const task: Task = JSON.parse(process.argv[2]!);
const subject = await subjects[task.clientName]!(task.target);
await callFor(task.seconds / 3); // warm-up
const cpu = process.cpuUsage();
const start = performance.now();
const calls = await callFor(task.seconds);
const seconds = (performance.now() - start) / 1000;
const { user, system } = process.cpuUsage(cpu);
await subject.close();
console.log(JSON.stringify({ perSecond: calls / seconds, cpuMicros: (user + system) / calls }));

async function callFor(seconds: number): Promise<number> {
  const end = performance.now() + seconds * 1000;
  let calls = 0;
  const caller = async () => {
    while (performance.now() < end) {
      const found = await subject[task.callKind]();
      if (found !== task.expected) {
        throw new Error(`Wrong result: expected a count of ${task.expected}, found ${found}`);
      }
      calls++;
    }
  };
  await Promise.all(Array.from({ length: task.concurrency }, caller));
  return calls;
}
