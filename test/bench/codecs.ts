// Measures the codecs. Each library has its own process, so that it never pays for another's garbage
// or affects another's compiled code.

import { spawn } from "node:child_process";
import process from "node:process";
import { createInterface } from "node:readline";
import { BATCH_CASES, PASS_ON_CASES } from "./batches.ts";
import { INSPECTION_CASES } from "./inspection.ts";
import { APPLICATION, type Row, type Runtime, type Settings } from "./measure.ts";
import { MESSAGE_CASES } from "./messages.ts";
import { alternateSlices, CONTROL, pinToCore, type Slice } from "./pairing.ts";

/**
 * How long to measure, in CPU time. The first warm-up of a process is longer, because nothing is
 * compiled yet. A round must be long enough to include its share of major garbage collections.
 * With 50 ms, most of them fall into the few rounds that the median ignores.
 */
const EFFORT = {
  full: { firstWarmUpMs: 1_500, warmUpMs: 300, slicesPerRound: 16, rounds: 5 },
  quick: { firstWarmUpMs: 300, warmUpMs: 100, slicesPerRound: 2, rounds: 3 },
};
/** The machine's speed rarely changes within a turn of all contenders. */
const SLICE_MS = 10;

const V8_FLAGS = [
  // A slice pays for its own compiling and garbage, which helper threads would leave for later.
  "--single-threaded",
  "--expose-gc",
  // V8 shrinks the heap of a process that has been idle for 8 s, as while the others warm up. That
  // process then needs up to 1.2 times as long as its twin, in every round.
  "--no-memory-reducer",
  // It depends on chance whether V8 starts to allocate a large result in the old generation. Tracing
  // then takes up to three times as long.
  "--no-allocation-site-pretenuring",
];
/**
 * Makes glibc keep the memory that a process has freed. Otherwise it depends on chance whether each
 * new array causes page faults, and one of two equal processes can need 1.3 times as long.
 */
const KEEP_MEMORY = { MALLOC_TRIM_THRESHOLD_: `${2 ** 30}`, MALLOC_MMAP_THRESHOLD_: `${2 ** 25}` };

const SECTIONS = [
  ["messages", MESSAGE_CASES],
  ["batches", BATCH_CASES],
  ["passOn", PASS_ON_CASES],
  ["inspection", INSPECTION_CASES],
] as const;

/** Measures the selected cases on every runtime. */
export async function measureCodecs(settings: Settings): Promise<void> {
  const { firstWarmUpMs, warmUpMs, slicesPerRound, rounds } = EFFORT[settings.effort];
  for (const [section, cases] of SECTIONS) {
    const rows: Row[] = [];
    for (const runtime of settings.runtimes) {
      using stack = new DisposableStack();
      const workers = new Map<string, Worker>();
      for (const { name, setups } of cases.filter(({ name }) => settings.isSelected(name))) {
        const samplers = new Map<string, () => Promise<Slice>>();
        for (const library of [...Object.keys(setups), CONTROL]) {
          const isFirst = !workers.has(library);
          if (isFirst) workers.set(library, stack.use(startWorker(runtime, library)));
          const worker = workers.get(library)!;
          await worker.run(name, isFirst ? firstWarmUpMs : warmUpMs);
          samplers.set(library, () => worker.run(name, SLICE_MS));
        }
        const results = await alternateSlices(rounds, slicesPerRound, samplers);
        const control = results.pop();
        rows.push({ section, name, runtime: runtime.name, results, control });
      }
    }
    for (const [name, ofCase] of Map.groupBy(rows, (it) => it.name)) settings.report(name, ofCase);
  }
}

interface Worker extends Disposable {
  run(name: string, cpuMs: number): Promise<Slice>;
}

function startWorker({ name, command }: Runtime, library: string): Worker {
  const flags = name === "Deno" ? [`--v8-flags=${V8_FLAGS.join()}`] : V8_FLAGS;
  const script = ["codec_worker.js", library === CONTROL ? "kafka-wire" : library];
  const [program, ...args] = pinToCore([...command, ...flags, ...script]);
  const child = spawn(program!, args, {
    cwd: APPLICATION,
    env: { ...process.env, ...KEEP_MEMORY },
    stdio: ["pipe", "pipe", "inherit"],
  });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  return {
    async run(name, cpuMs) {
      child.stdin.write(`${JSON.stringify({ name, cpuMs })}\n`);
      const { done, value } = await lines.next();
      if (done) throw new Error(`${library} failed on "${name}"`);
      return JSON.parse(value);
    },
    [Symbol.dispose]: () => void child.stdin.end(),
  };
}
