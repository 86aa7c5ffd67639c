import { describe, expect, it } from "vitest";
import { allMessageVersions, syntheticMessageVersions } from "../../support/plan.ts";
import { mutateAll } from "./mutations.ts";
import { withoutStacks } from "./oracle.ts";

describe("reliability R-08: a damaged message", () => {
  it("is refused, or read and explained", () => {
    const { mutants, failures } = withoutStacks(() => mutateAll(allMessageVersions(), 160));
    expect(failures).toEqual([]);
    expect(mutants).toBeGreaterThan(140_000);
  });
  it("is refused, or read and explained, where it is made up", () => {
    expect(withoutStacks(() => mutateAll(syntheticMessageVersions(), 2000)).failures).toEqual([]);
  });
});
