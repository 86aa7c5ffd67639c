import { describe, expect, it } from "vitest";
import { simulateSeeds } from "./simulation.ts";

describe("Cluster simulation", () => {
  it("violates no invariant with 4 seeds [slow]", () => {
    expect(simulateSeeds(5, 8).violations).toEqual([]);
  });

  for (
    const [seed, situation] of [
      [3525, "calls pass over a node that seems frozen"],
      [56953, "a broker hangs after responding to a request with a long timeout"],
    ] as const
  ) {
    it(`violates no invariant when ${situation}`, () => {
      expect(simulateSeeds(seed, seed).violations).toEqual([]);
    });
  }
});
