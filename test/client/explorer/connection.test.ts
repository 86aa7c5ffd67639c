import { describe, expect, it } from "vitest";
import { CONFIGURATIONS } from "./configurations.ts";
import { explore } from "./connection_model.ts";

describe("Connection", () => {
  const configuration = CONFIGURATIONS[0]!;
  it(`satisfies its invariants in every state with ${configuration.name}`, () => {
    expect(explore(configuration)).toBe(configuration.states);
  });
});
