import { describe, expect, it } from "vitest";
import type { Sample } from "./measure.ts";
import { alternateSlices, runTogether } from "./pairing.ts";

/** Returns a contender whose runs take these times, and then last until they are aborted. */
function contender(...times: number[]): (signal: AbortSignal) => Promise<Sample> {
  return (signal) =>
    times.length > 0
      ? Promise.resolve({ cpuMicros: times.shift()! })
      : new Promise((_, reject) => signal.onabort = () => reject(signal.reason));
}

describe("alternateSlices", () => {
  it("gives every contender a slice before any gets its next", async () => {
    const order: string[] = [];
    const slice = (name: string) => async () => {
      order.push(name);
      await Promise.resolve();
      order.push(name);
      return { cpuMicros: 1, count: 1 };
    };
    await alternateSlices(3, new Map([["a", slice("a")], ["b", slice("b")]]));
    // A slice notes its start and its end, so two that overlap would show as "abab".
    expect(order.join("")).toMatch(/^(aabb|bbaa){3}$/);
  });

  it("divides the time of all slices by their work", async () => {
    const counts = [10, 10, 0];
    const run = () => Promise.resolve({ cpuMicros: 60, count: counts.shift()! });
    expect([...await alternateSlices(3, new Map([["a", run]]))]).toEqual([["a", { cpuMicros: 9 }]]);
  });
});

describe("runTogether", () => {
  it("repeats a quick contender until the slowest has finished, and averages its runs", async () => {
    const first = contender(1, 3);
    const { promise, resolve } = Promise.withResolvers<Sample>();
    let starts = 0;
    const quick = (signal: AbortSignal) => {
      if (++starts === 3) resolve({ cpuMicros: 5 });
      return first(signal);
    };
    const results = await runTogether(1, 0, new Map([["quick", quick], ["slow", () => promise]]));
    expect(results.map(({ samples }) => samples)).toEqual([[{ cpuMicros: 2 }], [{ cpuMicros: 5 }]]);
  });

  it("repeats short runs until the round has had its CPU time", async () => {
    const [result] = await runTogether(1, 3, new Map([["a", contender(1_000, 2_000, 9_000)]]));
    expect(result!.samples).toEqual([{ cpuMicros: 1_500 }]);
  });

  it("stops the others and rejects if a contender fails", async () => {
    const error = new Error("printed 3 of 4 messages");
    const contenders = new Map([["a", contender()], ["b", () => Promise.reject(error)]]);
    await expect(runTogether(1, 0, contenders)).rejects.toBe(error);
  });
});
