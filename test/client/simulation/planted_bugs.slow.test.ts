import { describe, expect, it } from "vitest";
import { BUGS, plantBugs } from "./planted_bugs.ts";

describe("The checker, within the seeds of the slow suite, finds a client that", () => {
  let planting: ReturnType<typeof plantBugs> | undefined;

  for (const [i, bug] of BUGS.entries()) {
    it(bug.name, async () => {
      const { activate, createPlan, simulate, LAST_CI_SEED } = await (planting ??= plantBugs());
      activate(i);
      let isFound = false;
      for (let seed = 1; seed <= LAST_CI_SEED && !isFound; seed++) {
        if (!bug.isRelevant(createPlan(seed))) continue;
        isFound = (await simulate(seed)).violations.some(({ kind }) => bug.kinds.includes(kind));
      }
      expect(isFound).toBe(true);
    });
  }
});
