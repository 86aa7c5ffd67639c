// Pastes every version of every message that has a secret, cut at each byte.

import { describe, expect, it } from "vitest";
import { identifyBytes } from "kafka-wire/capture";
import { registry } from "kafka-wire/messages";
import { framed } from "../../capture/support/frames.ts";
import { createSecretSamples } from "../../capture/support/secret_samples.ts";
import { toHex } from "../../support/hex.ts";
import { range } from "../../support/lists.ts";
import { leaks } from "../hostile/secrets.ts";

const SIZE_BYTES = 4;

const frames = (await createSecretSamples()).map(({ frames }) => frames.at(-1)![1]);

/** Returns the cuts for which a reading shows the secret. Whatever it shows is in its `rawBytes`. */
async function findLeaks(cut: (frame: Uint8Array, at: number) => Uint8Array): Promise<string[]> {
  const cuts = frames.flatMap((frame) => range(frame.length).map((at) => cut(frame, at)));
  const withSecret = new Map(cuts.map((bytes) => [toHex(bytes), bytes]));
  const found: string[] = [];
  for (const [hex, bytes] of withSecret) {
    if (!leaks(hex)) continue;
    const readings = await identifyBytes(bytes, registry);
    if (readings.some(({ event }) => event && leaks(toHex(event.rawBytes!)))) found.push(hex);
  }
  return found;
}

const CUTS: Record<string, (frame: Uint8Array, at: number) => Uint8Array> = {
  "its start": (frame, at) => frame.subarray(at),
  "its end": (frame, at) => frame.subarray(0, at),
  "its end and its size prefix": (frame, at) => frame.subarray(SIZE_BYTES, at),
  "its end, under a size prefix that matches": (frame, at) =>
    framed(frame.subarray(SIZE_BYTES, at)),
};

describe("A pasted message", () => {
  for (const [name, cut] of Object.entries(CUTS)) {
    it(`keeps its secret without ${name}`, async () => {
      expect(await findLeaks(cut)).toEqual([]);
    });
  }
});
