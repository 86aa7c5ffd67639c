import { describe, expect, it } from "vitest";
import {
  decodePackets,
  findOrderViolations,
  findUnaccountedBytes,
  readPackets,
} from "../../capture/support/invariants.ts";
import {
  canCorruptByte,
  createSecretSamples,
  decodeSample,
  renderMainOutputs,
  replaceLastFrame,
} from "../../capture/support/secret_samples.ts";
import { degradeCapture } from "../../capture/support/corruption.ts";
import { fuzzTargets } from "../../capture/support/fuzz_targets.ts";
import { recordingBytes, recordings } from "../../capture/recordings.ts";
import { leaks } from "../hostile/secrets.ts";
import { Progress } from "../../support/progress.ts";
import { hashSeed, Random } from "../../support/random.ts";

const INPUTS = 150_000; // Per target.

describe("capture parsers", () => {
  for (const target of fuzzTargets) {
    it(`handle ${INPUTS} corrupt inputs without throwing: ${target.name}`, async () => {
      const engine = Error as { stackTraceLimit?: number };
      engine.stackTraceLimit = 0; // Stack traces would dominate the run time.
      const progress = new Progress(target.name);
      const failures: string[] = [];
      for (let seed = 0; seed < INPUTS; seed++) {
        failures.push(...await runTarget(target, seed));
        if (seed % 100 === 0) progress.at(seed);
      }
      progress.end(`${INPUTS} inputs`);
      expect(failures.slice(0, 10)).toEqual([]);
    });
  }
});

async function runTarget(target: (typeof fuzzTargets)[number], seed: number): Promise<string[]> {
  try {
    await target.run(new Random(seed));
    return [];
  } catch (error) {
    return [`seed ${seed}: ${error}`];
  }
}

describe("a capture with lost, truncated and reordered packets", () => {
  for (const name of recordings) {
    it(`has every byte in exactly one event, in stream order: ${name}`, async () => {
      const items = readPackets(await recordingBytes(name));
      for (let seed = 0; seed < 200; seed++) {
        const degraded = degradeCapture(items, new Random(hashSeed(`deep ${name}`) + seed));
        const events = decodePackets(degraded);
        expect(findUnaccountedBytes(degraded, events), `seed ${seed}`).toEqual([]);
        expect(findOrderViolations(events), `seed ${seed}`).toEqual([]);
      }
    });
  }
});

const CORRUPT_BYTES = [0, 1, 2, 18, 127, 128, 255];

describe("redaction", () => {
  it("hides a secret no matter which byte of its frame is corrupt", async () => {
    const progress = new Progress("Redaction");
    const found: string[] = [];
    let runs = 0;
    for (const sample of await createSecretSamples()) {
      const [, frame] = sample.frames.at(-1)!;
      for (let at = 0; at < frame.length; at++) {
        if (!canCorruptByte(sample, at)) continue;
        for (
          const value of [...CORRUPT_BYTES, frame[at]! ^ 1, frame[at]! ^ 16, frame[at]! + 17 & 255]
        ) {
          const frames = replaceLastFrame(
            sample,
            () => frame.map((byte, i) => i === at ? value : byte),
          );
          const text = renderMainOutputs(await decodeSample(frames, { keepRaw: "always" }));
          if (leaks(text)) found.push(`${sample.name}, byte ${at} is ${value}`);
          progress.at(++runs);
        }
      }
    }
    progress.end(`${runs} corrupt frames`);
    expect(found).toEqual([]);
  });
});
