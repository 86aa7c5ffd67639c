import { describe, expect, it } from "vitest";
import { simulateSeeds } from "./simulation.ts";

describe("Cluster simulation", () => {
  it("violates no invariant with 4 seeds", () => {
    expect(simulateSeeds(5, 8).violations).toEqual([]);
  });
});
