// Measures the codecs. Each library has its own process, so that it never pays for another's garbage
// or affects another's compiled code.

import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { BATCH_CASES, PASS_ON_CASES } from "./batches.ts";
import { INSPECTION_CASES } from "./inspection.ts";
import {
  APPLICATION,
  type Row,
  type Runtime,
  type Sample,
  type Settings,
  takeTurns,
} from "./measure.ts";
import { MESSAGE_CASES } from "./messages.ts";

/**
 * How long to measure. The first warm-up of a process is longer, because nothing is compiled yet.
 * A sample must be long enough to include its share of garbage collection. With 50 ms, much of that
 * work falls between the samples, or into the few that the median ignores.
 */
const EFFORT = {
  full: { firstWarmUpMs: 1_500, warmUpMs: 300, sampleMs: 300, rounds: 5 },
  quick: { firstWarmUpMs: 300, warmUpMs: 100, sampleMs: 20, rounds: 3 },
};

const SECTIONS = [
  ["messages", MESSAGE_CASES],
  ["batches", BATCH_CASES],
  ["passOn", PASS_ON_CASES],
  ["inspection", INSPECTION_CASES],
] as const;

/** Measures the selected cases on every runtime. */
export async function measureCodecs(settings: Settings): Promise<void> {
  const { firstWarmUpMs, warmUpMs, sampleMs, rounds } = EFFORT[settings.effort];
  for (const [section, cases] of SECTIONS) {
    const rows: Row[] = [];
    for (const runtime of settings.runtimes) {
      using stack = new DisposableStack();
      const workers = new Map<string, Worker>();
      for (const { name, setups } of cases.filter(({ name }) => settings.isSelected(name))) {
        const samplers = new Map<string, () => Promise<Sample>>();
        for (const library of Object.keys(setups)) {
          const isFirst = !workers.has(library);
          if (isFirst) workers.set(library, stack.use(startWorker(runtime, library)));
          const worker = workers.get(library)!;
          await worker.run(name, isFirst ? firstWarmUpMs : warmUpMs);
          samplers.set(library, () => worker.run(name, sampleMs));
        }
        const results = await takeTurns(rounds, samplers);
        rows.push({ section, name, runtime: runtime.name, results });
      }
    }
    for (const [name, ofCase] of Map.groupBy(rows, (it) => it.name)) settings.report(name, ofCase);
  }
}

interface Worker extends Disposable {
  run(name: string, durationMs: number): Promise<Sample>;
}

function startWorker({ command: [program, ...args] }: Runtime, library: string): Worker {
  const child = spawn(program!, [...args, "codec_worker.js", library], {
    cwd: APPLICATION,
    stdio: ["pipe", "pipe", "inherit"],
  });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    async run(name, durationMs) {
      child.stdin.write(`${JSON.stringify({ name, durationMs })}\n`);
      const { done, value } = await lines.next();
      if (done) throw new Error(`${library} failed on "${name}"`);
      return JSON.parse(value);
    },
    [Symbol.dispose]: () => void child.stdin.end(),
  };
}
