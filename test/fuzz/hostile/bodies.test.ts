// A small sample for each fuzzer. bodies.slow.test.ts has the exhaustive runs.

import { describe, expect, it } from "vitest";
import { goldenFrames } from "../../support/golden.ts";
import { allMessageVersions, syntheticMessageVersions } from "../../support/plan.ts";
import { bodyVectors } from "../../support/vectors.ts";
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
import { everyNth, isCoreMessage } from "./sampling.ts";

const versions = [...allMessageVersions(), ...syntheticMessageVersions()];
const core = versions.filter(isCoreMessage);
const vectors = await bodyVectors("kafka-4.4");

describe("message codecs", () => {
  it("round-trip random messages in a sample of versions", () => {
    expect(fuzz(everyNth(versions, 5), roundTrips(3)).failures).toEqual([]);
  });

  it("reject or round-trip mutated bodies in a sample of versions", () => {
    expect(fuzz(everyNth(versions, 5), mutants(3)).failures).toEqual([]);
  });

  it("reject or round-trip a sample of golden vectors with one bit flipped", () => {
    const { inputs, accepted, failures } = fuzz(everyNth(vectors, 250), bitFlips);
    expect(failures).toEqual([]);
    expect(accepted / inputs).toBeGreaterThan(0.5);
  });

  it("reject every truncation of a sample of golden vectors", () => {
    expect(fuzz(everyNth(vectors, 40), truncations).failures).toEqual([]);
  });

  it("throw only DecodeError for a sample of inputs of up to two bytes", () => {
    expect(fuzz(everyNth(core, 4), shortInputs(512)).failures).toEqual([]);
  });

  it("reject or round-trip a sample of boundary values as lengths, counts and tags", () => {
    expect(fuzz(everyNth(core, 4), boundaryValues(4)).failures).toEqual([]);
  });
});

describe("frame decoders", () => {
  it("reject every truncation of a sample of golden frames, with either size prefix", async () => {
    const lines = (await goldenFrames("frames-4.4")).filter(({ api }) => api !== "ApiVersions");
    for (const line of everyNth(lines, 20)) {
      expect(checkFrameTruncations(line, "original")).toEqual([]);
      expect(checkFrameTruncations(line, "adjusted")).toEqual([]);
    }
  });
});
