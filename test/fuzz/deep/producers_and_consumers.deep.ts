import { describe, expect, it } from "vitest";
import { LAST_CI_SEED, simulateSeeds } from "../../client/simulation/simulation.ts";

const SEEDS = 20_000;
const SEEDS_PER_TEST = 1_000;

describe("Simulated producers and consumers", () => {
  for (let first = LAST_CI_SEED + 1; first <= LAST_CI_SEED + SEEDS; first += SEEDS_PER_TEST) {
    const last = first + SEEDS_PER_TEST - 1;
    it(`keep their guarantees for seeds ${first} to ${last}`, async () => {
      expect((await simulateSeeds(first, last)).failures).toEqual([]);
    });
  }
});
