// Measures the CPU time of whole processes.

import { execFile } from "node:child_process";
import process from "node:process";
import { promisify } from "node:util";
import { median, type Sample } from "./measure.ts";
import { APPLICATION } from "./suite.ts";

const RESOLUTION_MICROS = 1_000;

/** Returns a function that times `command`, net of the median time of `baseline`. */
export function createSampler(
  command: readonly string[],
  baseline: readonly string[],
  units = 1,
): () => Promise<Sample> {
  const baselines: number[] = [];
  return async () => {
    baselines.push(await timeCommand(baseline));
    const micros = await timeCommand(command) - median(baselines);
    return { cpuMicros: Math.max(micros, RESOLUTION_MICROS) / units };
  };
}

/** Runs a command without its output, and returns its CPU time in µs. Throws if it fails. */
export async function timeCommand(command: readonly string[]): Promise<number> {
  // Neither Node nor Deno reports the CPU time of a child process.
  const script = 'TIMEFORMAT="%3U %3S"; time "$@" >/dev/null';
  const options = { cwd: APPLICATION, env: { ...process.env, LC_ALL: "C" } };
  const { stderr } = await promisify(execFile)("bash", ["-c", script, "-", ...command], options);
  const [user, system] = stderr.trim().split(/\s/).slice(-2).map(Number);
  return (user! + system!) * 1e6;
}
