import { describe, expect, it } from "vitest";
import { allMessageVersions, syntheticMessageVersions } from "../../support/plan.ts";
import { Progress } from "../../support/progress.ts";
import { allVectors, bodyVectors } from "../../support/vectors.ts";
import {
  bitFlips,
  boundaryValues,
  fuzz,
  mutants,
  roundTrips,
  shortInputs,
  truncations,
} from "../hostile/fuzzers.ts";
import { formatRange, split } from "../hostile/sampling.ts";

describe("message codecs", () => {
  for (const part of split([...allMessageVersions(), ...syntheticMessageVersions()], 12)) {
    it(`round-trip 10,000 random messages per version, ${formatRange(part)}`, () => {
      expect(fuzz(part, roundTrips(10_000), new Progress("Round trips")).failures).toEqual([]);
    });
  }

  for (const part of split(allMessageVersions(), 8)) {
    it(`throw only DecodeError for every input of up to two bytes, ${formatRange(part)}`, () => {
      expect(fuzz(part, shortInputs(1), new Progress("Short inputs")).failures).toEqual([]);
    });

    it(`reject or round-trip every boundary value, ${formatRange(part)}`, () => {
      expect(fuzz(part, boundaryValues(100), new Progress("Boundary values")).failures).toEqual([]);
    });

    it(`reject or round-trip 5,700 mutated bodies per version, ${formatRange(part)}`, () => {
      expect(fuzz(part, mutants(5_700), new Progress("Mutants")).failures).toEqual([]);
    });
  }

  const files = {
    "kafka-*": () => allVectors("kafka"),
    "pod": () => bodyVectors("pod"),
    "metadata-frames-*": () => allVectors("metadata-frames"),
    "frames-*": () => allVectors("frames"),
  };
  for (const [name, readVectors] of Object.entries(files)) {
    it(`reject or round-trip every single-bit flip of the vectors in ${name}`, async () => {
      const report = fuzz(await readVectors(), bitFlips, new Progress("Bit flips"));
      expect(report.failures).toEqual([]);
      expect(report.accepted / report.inputs).toBeGreaterThan(0.5);
    });
  }

  // The slow suite covers the other golden files.
  for (const name of ["kafka-2024-10", "pod"]) {
    it(`reject every truncation of the vectors in ${name}`, async () => {
      expect(fuzz(await bodyVectors(name), truncations).failures).toEqual([]);
    });
  }
});
