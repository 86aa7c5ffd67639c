// The process that runs one test at a time, with one mutant on or none. main.ts bundles it with the
// tests, for which it takes the place of Vitest.

import process from "node:process";
import { setImmediate } from "node:timers/promises";

export { expect } from "../support/portable.ts";

export interface Job {
  readonly test: number;
  readonly mutant?: number;
  readonly maxSteps?: number;
}

export interface Outcome {
  readonly error?: string | undefined;
  /** Counts calls of hooks. Unlike time, it does not depend on what else the machine is doing. */
  readonly steps: number;
  readonly cpuMs: number;
  /** If no mutant was on: those that would have changed a value or skipped a statement. */
  readonly reached: number[];
}

const tests: { readonly name: string; readonly body: () => unknown }[] = [];
const suiteNames: string[] = [];
const cleanUps: (() => unknown)[] = [];
const reached = new Set<number>();
let mutant: number | undefined;
let maxSteps = Infinity;
let steps = 0;

const hooks = {
  /** Stops endless loops. The loops of `VirtualClock` call it too, which covers endless waits. */
  step(): void {
    if (++steps > maxSteps) throw new Error("Too many steps.");
  },
  isOn(id: number, isDifferent = true): boolean {
    hooks.step();
    if (mutant === undefined && isDifferent) reached.add(id);
    return id === mutant;
  },
  choose(id: number, original: unknown, mutated: unknown): unknown {
    return hooks.isOn(id, original !== mutated) ? mutated : original;
  },
  /** The condition is still evaluated, with its side effects. */
  force(id: number, condition: unknown, value: boolean): unknown {
    return hooks.isOn(id, Boolean(condition) !== value) ? value : condition;
  },
  apply<T>(id: number, a: T, b: T, original: (a: T, b: T) => T, mutated: typeof original): unknown {
    const isNeeded = mutant === undefined || id === mutant;
    return isNeeded ? hooks.choose(id, original(a, b), mutated(a, b)) : original(a, b);
  },
  startFile(file: string): void {
    suiteNames[0] = file;
  },
};
Object.assign(globalThis, { $hooks: hooks });

export function describe(name: string, body: () => unknown): void {
  suiteNames.push(name);
  body();
  suiteNames.pop();
}
describe.concurrent = describe;

export function it(name: string, body: () => unknown): void {
  tests.push({ name: [...suiteNames, name].join(" > "), body });
}

export function onTestFinished(cleanUp: () => unknown): void {
  cleanUps.push(cleanUp);
}

/** Sends the names of the tests, and then the outcome of each job. */
export function serve(): void {
  let error: string | undefined;
  let finish = () => {};
  const fail = (cause: unknown) => {
    error ??= String(cause);
    finish();
  };
  process.on("uncaughtException", fail).on("unhandledRejection", fail);
  process.on("beforeExit", () => fail("The test waits for something that cannot happen."));
  process.on("message", async (job: Job) => {
    ({ mutant, maxSteps = Infinity } = job);
    error = undefined;
    steps = 0;
    reached.clear();
    const start = process.cpuUsage();
    process.channel!.unref(); // Otherwise there would be no `beforeExit`.
    await new Promise<void>((resolve) => {
      finish = resolve;
      Promise.resolve().then(tests[job.test]!.body).then(() => resolve(), fail);
    });
    process.channel?.ref();
    while (cleanUps.length > 0) await Promise.resolve().then(cleanUps.pop()).catch(fail);
    await setImmediate(); // Unhandled rejections belong to this test.
    if (steps > maxSteps) error = "Too many steps.";
    const cpuMs = process.cpuUsage(start).user / 1_000;
    process.send!({ error, steps, cpuMs, reached: [...reached] } satisfies Outcome);
  });
  process.send!(tests.map(({ name }) => name));
}
