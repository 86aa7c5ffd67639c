import process from "node:process";
import { describe, expect, it } from "vitest";
import { readText } from "../../../codec/capture/text/read_text.ts";

const MIB = 1_048_576;
const BUDGET_MS = 1_000;

// Inputs that could cause backtracking, or an allocation for every few characters.
const HOSTILE_INPUTS: Readonly<Record<string, readonly [prefix: string, unit: string]>> = {
  "empty lines": ["", "\n"],
  "short lines": ["0 0 ", "00\n"],
  "commas": ["", "0x0, "],
  "base64": ["", "zzzz\n"],
  "offsets": ["00000000  00 00  |..|\n", "00000000\n"],
  "two sides": ["====================\nFollow: tcp,hex\n", "    0000  00\n0000  00\n"],
  "a long row": ["0000: ", "33 20 "],
  "a row of spaces": ["0000 | ", "20 "],
  "an ellipsis before bytes": ["... ", "00 |"],
  "binaries": ["", "<<a"],
  "comments": ["", "// \n"],
  "prompts": ["", "x@x@"],
  "open brackets": ["", "[0, 0, "],
  "a long list": ["[", "-1, 'a', "],
  "closing brackets": ["(0 0 0", ")"],
  "escapes": ['"', "\\0\\x00a"],
  "backslashes": ['"\\0', "\\"],
  "many strings": ["", '"\\0", '],
  "concatenated strings": ["", '"\\0"\n'],
  "open strings": ["", " 'a \"b"],
  "open comments": ["", "/* "],
  "dashes": ["g", " --"],
  "quotes in a list": ["[0, 0, ", "'"],
  "semicolons": ["", "0 ;\n"],
  "labels": ["", "size: a=0000000000000000 "],
  "headings": ["", "word\n"],
  "symbols": ["0x0000 <", ">: "],
  "one word": ["", "a"],
  "one number": ["[", "1"],
  "spaces": ["x: [0,", " "],
  "quotes": ["“", "00”\n"],
};

describe("readText with a million characters", () => {
  for (const [name, [prefix, unit]] of Object.entries(HOSTILE_INPUTS)) {
    it(`takes less than a second for ${name}`, () => {
      const text = prefix + unit.repeat(MIB / unit.length);
      expect(measureBestOfThree(text)).toBeLessThan(BUDGET_MS);
    });
  }
});

/** Returns the best of three timings in milliseconds, corrected for a slow machine. */
function measureBestOfThree(text: string): number {
  let best = Infinity;
  for (let tries = 0; tries < 3 && best >= BUDGET_MS; tries++) {
    const elapsedMs = measure(() => tryRead(text));
    best = Math.min(best, elapsedMs < BUDGET_MS ? elapsedMs : elapsedMs / measureSlowdown());
  }
  return best;
}

/** Estimates the machine's slowdown from a task that takes 25 ms when it is idle. */
function measureSlowdown(): number {
  return Math.max(1, measure(() => "00 ".repeat(MIB / 3).match(/\d\d/g)) / 25);
}

/**
 * Returns the time that `work` would take without other processes. Real time includes those, and CPU
 * time includes V8's helper threads, so the smaller of the two is closer.
 */
function measure(work: () => unknown): number {
  const [startMs, startUsage] = [performance.now(), process.cpuUsage()];
  work();
  const { user, system } = process.cpuUsage(startUsage);
  return Math.min(performance.now() - startMs, (user + system) / 1_000);
}

function tryRead(text: string): string {
  try {
    return readText(text).format;
  } catch (error) {
    return String(error);
  }
}
