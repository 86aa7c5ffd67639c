// Looks for cliffs in the codecs: inputs that cost much more than a similar one. See README.md.

import process from "node:process";
import { parseArgs } from "node:util";
import { createSeries, type Series, type Step } from "./sweep_inputs.ts";

const MAX_STEEPNESS = 2.5;
const SURVEY = { rounds: 5, sampleMicros: 300 };
/** For a series that looks too steep. In a short sample, the code or the CPU's cache may be cold. */
const CONFIRMATION = { rounds: 10, sampleMicros: 3_000 };

interface Cliff {
  /** The ratio of the CPU times, divided by the growth in bytes or in fields, whichever is more. */
  readonly steepness: number;
  readonly description: string;
}

const { values } = parseArgs({
  options: { only: { type: "string", default: "" }, top: { type: "string", default: "30" } },
});
const cliffs: Cliff[] = [];
for (const series of createSeries((name) => name.includes(values.only))) {
  const found = findCliffs(series, SURVEY);
  const isSteep = found.some(({ steepness }) => steepness > MAX_STEEPNESS);
  cliffs.push(...isSteep ? findCliffs(series, CONFIRMATION) : found);
}
if (cliffs.length === 0) throw new Error(`No series matches "${values.only}"`);
cliffs.sort((a, b) => b.steepness - a.steepness);
for (const { steepness, description } of cliffs.slice(0, Number(values.top))) {
  console.log(`${steepness.toFixed(1).padStart(4)}× ${description}`);
}
const steepCount = cliffs.filter(({ steepness }) => steepness > MAX_STEEPNESS).length;
console.log(`${steepCount} of ${cliffs.length} steps are steeper than ${MAX_STEEPNESS}×.`);

/** Measures the steps in turns and keeps the best round of each, which a busy machine affects least. */
function findCliffs({ name, steps }: Series, { rounds, sampleMicros }: typeof SURVEY): Cliff[] {
  const results = steps.map((step) => ({
    ...step,
    sample: createSampler(step, sampleMicros),
    nanos: Infinity,
  }));
  for (let round = 0; round < rounds; round++) {
    for (const it of results) it.nanos = Math.min(it.nanos, it.sample());
  }
  return results.slice(1).map((next, i) => {
    const previous = results[i]!;
    const [slow, fast] = next.nanos > previous.nanos ? [next, previous] : [previous, next];
    const growth = Math.max(1, slow.bytes / fast.bytes, slow.fields / fast.fields);
    const [from, to] = [fast, slow].map(({ label, nanos, bytes }) =>
      `${label} (${bytes} B, ${Math.round(nanos)} ns)`
    );
    return { steepness: slow.nanos / fast.nanos / growth, description: `${name} ${from} → ${to}` };
  });
}

/** Returns a function that repeats a step for a moment, and returns its CPU time in nanoseconds. */
function createSampler({ run }: Step, sampleMicros: number): () => number {
  let next = 0;
  let count = 1;
  return () => {
    for (;; count *= 2) {
      const start = process.cpuUsage();
      for (const end = next + count; next < end; next++) run(next);
      const { user, system } = process.cpuUsage(start);
      if (user + system >= sampleMicros) return 1_000 * (user + system) / count;
    }
  };
}
