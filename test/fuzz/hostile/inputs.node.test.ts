import { describe, expect, it } from "vitest";
import { allMessageVersions } from "../../support/plan.ts";
import { FOCUS, shortInputs } from "./inputs.ts";
import { withoutStacks } from "./oracle.ts";

const focus = allMessageVersions().filter(({ name }) => FOCUS.test(name));

describe("reliability R-07: every input of at most two bytes", () => {
  it("is tried on all versions of the focus messages", () => {
    expect(focus.length).toBe(76);
  });
  for (const codec of new Set(focus.map(({ codec }) => codec))) {
    it(`is typed: ${codec.name}`, () => {
      const places = focus.filter((place) => place.codec === codec);
      expect(withoutStacks(() => shortInputs(places, 1)))
        .toEqual({ inputs: places.length * (1 + 256 + 65_536), failures: [] });
    });
  }
});
