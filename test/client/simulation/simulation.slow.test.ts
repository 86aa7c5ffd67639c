// A third of the seeds of coverage.deep.ts.

import { describe, expect, it } from "vitest";
import { COMBINATIONS } from "./deployments.ts";
import { plantBugs } from "./planted_bugs.ts";
import {
  LAST_COVERAGE_SEED,
  LAST_SERVICE_SEEDS,
  type Series,
  simulate,
  simulateSeeds,
} from "./simulation.ts";

describe("Simulated producers and consumers", () => {
  for (
    const [series, last] of Object.entries({ faults: LAST_COVERAGE_SEED, ...LAST_SERVICE_SEEDS })
  ) {
    it(`keep their guarantees in the series ${series}`, async () => {
      expect((await simulateSeeds(1, Math.ceil(last / 3), series as Series)).failures).toEqual([]);
    });
  }

  it("keep their guarantees in the series deployments", async () => {
    // The combinations are in order, so the first third would have only one autoOffsetReset.
    for (let seed = 1; seed <= COMBINATIONS.length; seed += 3) {
      expect((await simulateSeeds(seed, seed, "deployments")).failures).toEqual([]);
    }
  });

  it("repeat a run exactly for the same seed", async () => {
    for (let seed = 1; seed <= 8; seed++) {
      expect(await simulate(seed)).toEqual(await simulate(seed));
    }
  });
});

describe("The bugs that planted_bugs.deep.ts plants", () => {
  it("apply to the current sources, and change nothing while they are turned off", async () => {
    const planted = await plantBugs();
    for (let seed = 1; seed <= 20; seed++) {
      expect(await planted.simulate(seed)).toMatchObject({ violations: [], problems: [] });
    }
  });
});
