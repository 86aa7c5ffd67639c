// Measures the codecs. Each library has its own process, so that it never pays for another's garbage
// or affects another's compiled code.

import { spawn } from "node:child_process";
import process from "node:process";
import { createInterface } from "node:readline";
import { BATCH_CASES, PASS_ON_CASES } from "./batches.ts";
import type { CodecCase } from "./data.ts";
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
import { alternateSlices, CONTROL, pinToCore, type Slice } from "./pairing.ts";

/**
 * How long to measure. The first warm-up of a process is longer, because nothing is compiled yet.
 * A round must be long enough to include its share of major garbage collections.
 */
const EFFORT = {
  full: { firstWarmUps: 12, warmUps: 3, slices: 20, rounds: 3 },
  quick: { firstWarmUps: 3, warmUps: 1, slices: 6, rounds: 1 },
};
/** The machine's speed rarely changes in the time in which every contender has one slice. */
const SLICE_MS = 10;
/** The CPU time of each turn of a warm-up. */
const WARM_UP_MS = 100;

const V8_FLAGS = [
  // A slice pays for its own compiling and garbage, which helper threads would leave for later.
  "--single-threaded",
  "--expose-gc",
  // V8 shrinks the heap of a process that has been idle for 8 s, as between two of its cases.
  // That process then needs up to 1.2 times as long as an equal one that was not idle.
  "--no-memory-reducer",
  // Each process decides for itself whether to allocate a large result in the old generation. With
  // that, two equal processes have differed by a quarter in tracing a large message.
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
  const cases = SECTIONS.flatMap(([section, cases]) => cases.map((it) => ({ ...it, section })))
    .filter(({ name }) => settings.isSelected(name));
  const rows: Row[] = [];
  for (const runtime of settings.runtimes) {
    const rounds: Map<string, Sample>[][] = [];
    while (rounds.length < EFFORT[settings.effort].rounds) {
      rounds.push(await measureRound(cases, runtime, settings.effort));
    }
    for (const [index, { section, name }] of cases.entries()) {
      const results = [...rounds[0]![index]!.keys()].map((library) => (
        { library, isPaired: true, samples: rounds.map((it) => it[index]!.get(library)!) }
      ));
      const control = results.pop();
      rows.push({ section, name, runtime: runtime.name, results, control });
    }
  }
  for (const [name, ofCase] of Map.groupBy(rows, (it) => it.name)) settings.report(name, ofCase);
}

/**
 * Returns a sample of each library for each case. Every round starts new processes, because one of
 * two equal processes can be a tenth slower for as long as it lives.
 */
async function measureRound(
  cases: readonly CodecCase[],
  runtime: Runtime,
  effort: Settings["effort"],
): Promise<Map<string, Sample>[]> {
  const { firstWarmUps, warmUps, slices } = EFFORT[effort];
  using stack = new DisposableStack();
  const workers = new Map<string, Worker>();
  const samples = [];
  for (const { name, setups } of cases) {
    const libraries = [...Object.keys(setups), CONTROL];
    const added = libraries.filter((it) => !workers.has(it));
    for (const it of added) workers.set(it, stack.use(startWorker(runtime, it)));
    const toTurns = (libraries: readonly string[], cpuMs: number) =>
      new Map(libraries.map((it) => [it, () => workers.get(it)!.run(name, cpuMs)]));
    await takeTurns(firstWarmUps - warmUps, toTurns(added, WARM_UP_MS));
    await takeTurns(warmUps, toTurns(libraries, WARM_UP_MS));
    samples.push(await alternateSlices(slices, toTurns(libraries, SLICE_MS)));
  }
  return samples;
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
