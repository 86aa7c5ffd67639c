import { describe, expect, it } from "vitest";
import { simulateHours, simulateSeeds } from "../../client/cluster/simulation/simulation.ts";

/** The slow suite runs the seeds before this one. */
const FIRST_SEED = 151;
const SEEDS = 10_000;
const SEEDS_PER_TEST = 2_000;

describe("Cluster simulation", () => {
  for (let first = FIRST_SEED; first < FIRST_SEED + SEEDS; first += SEEDS_PER_TEST) {
    const last = first + SEEDS_PER_TEST - 1;
    it(`keeps all invariants for seeds ${first} to ${last}`, () => {
      expect(simulateSeeds(first, last).violations).toEqual([]);
    });
  }

  for (let seed = 1; seed <= 6; seed++) {
    it(`keeps all invariants for 24 hours with seed ${seed}`, () => {
      expect(simulateHours(seed, 24).violations).toEqual([]);
    });
  }
});
