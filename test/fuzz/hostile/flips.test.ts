import { describe, expect, it } from "vitest";
import { syntheticMessageVersions } from "../../support/plan.ts";
import { bodyVectors, frameVectors, recordVectors, type Vector } from "../../support/vectors.ts";
import { flipAll } from "./flips.ts";
import { fullBody } from "./inputs.ts";
import { parts } from "./round_trip.ts";
import { withoutStacks } from "./oracle.ts";

const files: Record<string, readonly Vector[]> = {
  "kafka-3.9": await bodyVectors("kafka-3.9"),
  "frames-4.4": await frameVectors("frames-4.4"),
  "frames-3.9": await frameVectors("frames-3.9"),
  "metadata-frames-4.4": await recordVectors("metadata-frames-4.4"),
};
for (const [i, part] of parts(await bodyVectors("kafka-4.4"), 6).entries()) {
  files[`kafka-4.4, part ${i}`] = part;
}

describe("reliability R-06: a flipped bit", () => {
  for (const [name, vectors] of Object.entries(files)) {
    it(`of ${name} is refused, or read and explained`, () => {
      const { flips, accepted, failures } = withoutStacks(() => flipAll(name, vectors));
      expect(failures).toEqual([]);
      expect(accepted / flips).toBeGreaterThan(0.5);
    });
  }
  it("of a made-up message with everything set is refused, or read and explained", () => {
    const vectors = syntheticMessageVersions().map((place) => ({
      place,
      body: fullBody(place).bytes,
    }));
    expect(withoutStacks(() => flipAll("made-up messages", vectors)).failures).toEqual([]);
  });
});
