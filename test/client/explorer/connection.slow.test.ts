import { describe, expect, it } from "vitest";
import { CONFIGURATIONS } from "./configurations.ts";
import { explore } from "./connection_model.ts";

/** connection.deep.ts explores the larger configurations too. */
const MAX_STATES = 170;

describe("Connection", () => {
  for (const configuration of CONFIGURATIONS.filter(({ states }) => states <= MAX_STATES)) {
    it(`satisfies its invariants in every state with ${configuration.name}`, () => {
      expect(explore(configuration)).toBe(configuration.states);
    });
  }
});
