import { describe, expect, it } from "vitest";
import { allGoldenFrames, listGoldenFiles } from "../../support/golden.ts";
import { allMessageVersions, syntheticMessageVersions } from "../../support/plan.ts";
import { allVectors, bodyVectors } from "../../support/vectors.ts";
import { checkFrameTruncations } from "./frames.ts";
import {
  bitFlips,
  boundaryValues,
  fuzz,
  mutants,
  roundTrips,
  shortInputs,
  truncations,
} from "./fuzzers.ts";
import { createFullBody } from "./mutations.ts";
import { everyNth, formatRange, isCoreMessage, split } from "./sampling.ts";

const versions = allMessageVersions();
const core = versions.filter(isCoreMessage);
const others = versions.filter((version) => !isCoreMessage(version));
const synthetic = syntheticMessageVersions();
// The deep suite covers kafka-2024-10 and pod.
const releases = listGoldenFiles("kafka").filter((name) => name !== "kafka-2024-10");
const bodies = {
  "bodies": (await Promise.all(releases.map(bodyVectors))).flat(),
  "metadata log values": await allVectors("metadata-frames"),
};
const framed = await allVectors("frames");

describe("message codecs", () => {
  it("are fuzzed in hundreds of versions, dozens of which belong to the core messages", () => {
    expect(versions.length).toBeGreaterThan(800);
    expect(core.length).toBeGreaterThan(70);
  });

  for (const part of split(versions, 12)) {
    it(`round-trip 20 random messages per version, ${formatRange(part)}`, () => {
      expect(fuzz(part, roundTrips(20)).failures).toEqual([]);
    });
  }

  it("round-trip 2,000 random messages per synthetic version", () => {
    expect(fuzz(synthetic, roundTrips(2000)).failures).toEqual([]);
  });

  it("reject or round-trip 20 mutated bodies per version", () => {
    const { inputs, failures } = fuzz(versions, mutants(20));
    expect(failures).toEqual([]);
    expect(inputs).toBeGreaterThan(17_000);
  });

  it("reject or round-trip 2,000 mutated bodies per synthetic version", () => {
    expect(fuzz(synthetic, mutants(2000)).failures).toEqual([]);
  });

  // The deep suite has the exhaustive forms of the tests that use a sample.
  for (const [name, vectors] of Object.entries({ ...bodies, frames: framed })) {
    it(`reject or round-trip every single-bit flip of every 37th of the golden ${name}`, () => {
      const { inputs, accepted, failures } = fuzz(everyNth(vectors, 37), bitFlips);
      expect(failures).toEqual([]);
      expect(accepted / inputs).toBeGreaterThan(0.5);
    });
  }

  it("reject or round-trip every single-bit flip of the synthetic messages", () => {
    const vectors = synthetic.map((place) => ({ place, body: createFullBody(place) }));
    expect(fuzz(vectors, bitFlips).failures).toEqual([]);
  });

  for (const [name, vectors] of Object.entries(bodies)) {
    it(`reject every truncation of the golden ${name}`, () => {
      expect(vectors.length).toBeGreaterThan(100);
      expect(fuzz(vectors, truncations).failures).toEqual([]);
    });
  }

  for (const codec of new Set(core.map(({ codec }) => codec))) {
    it(`throw only DecodeError for a sample of ${codec.name} of up to two bytes`, () => {
      const targets = core.filter((target) => target.codec === codec);
      const { inputs, failures } = fuzz(targets, shortInputs(16));
      expect(failures).toEqual([]);
      expect(inputs).toBe(targets.length * (1 + 256 + 65_536 / 16));
    });
  }

  it("throw only DecodeError for a sample of the other messages of up to two bytes", () => {
    expect(fuzz(others, shortInputs(2048)).failures).toEqual([]);
  });

  it("reject or round-trip every boundary value in the synthetic messages", () => {
    expect(fuzz(synthetic, boundaryValues(100)).failures).toEqual([]);
  });

  it("reject or round-trip 20 % of the boundary values in the core messages", () => {
    expect(fuzz(core, boundaryValues(20)).failures).toEqual([]);
  });

  it("reject or round-trip 2 % of the boundary values in the other messages", () => {
    expect(fuzz(others, boundaryValues(2)).failures).toEqual([]);
  });
});

const frames = await allGoldenFrames();

describe("frame decoders", () => {
  it("reject every truncation of the golden frames", () => {
    expect(frames.length).toBeGreaterThan(100);
    expect(frames.flatMap((line) => checkFrameTruncations(line, "original"))).toEqual([]);
  });

  it("reject every truncation of the golden frames even if the size prefix matches", () => {
    const failures = frames.flatMap((line) => checkFrameTruncations(line, "adjusted"));
    // Without throttleTimeMs, these are valid v0 responses, which clients must accept (KIP-511).
    const fallback = /^ApiVersions v[12] response 4 bytes short: decoded$/;
    expect(failures.filter((failure) => !fallback.test(failure))).toEqual([]);
    expect(failures.length).toBe(4);
  });
});
