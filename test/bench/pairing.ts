// Measures contenders so that the noise of the machine cancels out.
//
// A shared host slows each core by up to half, for seconds at a time. Contenders that take long
// turns therefore differ by more than most optimisations gain. Here they use the same core during
// the same seconds, so the samples of a round can be divided by each other.

import { spawnSync } from "node:child_process";
import process from "node:process";
import { type Result, type Sample, takeTurns } from "./measure.ts";

/** The name of a second kafka-wire, whose ratio to the first shows what noise is left. */
export const CONTROL = "control";

/** The last core that this process may use, or `undefined` if there is no `taskset`. */
export const CORE: string | undefined = /(\d+)\n/
  .exec(`${spawnSync("taskset", ["-cp", `${process.pid}`]).stdout}`)?.[1];

/** Returns a command line that runs on the same core as all others, if that is possible. */
export function pinToCore(args: readonly string[]): readonly string[] {
  return CORE ? ["taskset", "-c", CORE, ...args] : args;
}

/** A short turn of a contender. */
export interface Slice {
  readonly cpuMicros: number;
  /** The messages or records that it has processed. */
  readonly count: number;
}

/**
 * Lets the contenders alternate, and returns a sample of each. That is the total of its slices,
 * because a median would ignore the few that have a major garbage collection.
 */
export async function alternateSlices(
  count: number,
  contenders: ReadonlyMap<string, () => Promise<Slice>>,
): Promise<Map<string, Sample>> {
  const results = await takeTurns(count, contenders);
  return new Map(results.map(({ library, samples }) => [library, average(samples)]));
}

/**
 * Runs the contenders at the same time, which leaves alternating them to the operating system. One
 * that has finished starts again, until the slowest has finished too and all runs together have taken
 * `minRoundMs` of CPU time. The signal then aborts the unfinished runs, which do not count.
 */
export async function runTogether(
  rounds: number,
  minRoundMs: number,
  contenders: ReadonlyMap<string, (signal: AbortSignal) => Promise<Sample>>,
): Promise<Result[]> {
  const results = [...contenders.keys()]
    .map((library) => ({ library, isPaired: true, samples: [] as Sample[] }));
  for (let round = 0; round < rounds; round++) {
    const controller = new AbortController();
    const { signal } = controller;
    const runs = results.map((): Slice[] => []);
    const isOver = () =>
      runs.every((it) => it.length > 0) && sum(runs.flat(), "cpuMicros") >= 1_000 * minRoundMs;
    const errors: unknown[] = [];
    await Promise.all([...contenders.values()].map(async (run, index) => {
      try {
        while (!signal.aborted && !isOver()) {
          const { cpuMicros } = await run(signal);
          runs[index]!.push({ cpuMicros: cpuMicros!, count: 1 });
        }
      } catch (error) {
        if (!signal.aborted) errors.push(error);
      }
      controller.abort();
    }));
    if (errors.length > 0) throw errors[0];
    results.forEach(({ samples }, index) => samples.push(average(runs[index]!)));
  }
  return results;
}

function average(slices: readonly Slice[]): Sample {
  return { cpuMicros: sum(slices, "cpuMicros") / sum(slices, "count") };
}

function sum(slices: readonly Slice[], key: keyof Slice): number {
  return slices.reduce((total, it) => total + it[key], 0);
}
