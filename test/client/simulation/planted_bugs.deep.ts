import { describe, expect, it } from "vitest";
import { BUGS, plantBugs } from "./planted_bugs.ts";

/**
 * Most bugs show in the first few relevant seeds. Some need about a hundred, so any change of the
 * clients' timing could move them beyond those of the slow suite.
 */
const LAST_SEED = 4_000;

describe("The simulation finds a client that", () => {
  let planting: ReturnType<typeof plantBugs> | undefined;

  for (const [i, bug] of BUGS.entries()) {
    it(bug.name, async () => {
      const { activate, PLANS, simulate } = await (planting ??= plantBugs());
      activate(i);
      let isFound = false;
      for (let seed = 1; seed <= LAST_SEED && !isFound; seed++) {
        const plan = { ...PLANS[bug.series ?? "faults"](seed), ...bug.focus };
        if (!bug.isRelevant(plan)) continue;
        const { violations, problems } = await simulate(seed, undefined, plan);
        // The bug's expression names something that the library no longer has.
        expect(problems.join()).not.toContain("ReferenceError");
        isFound = violations.some(({ kind }) => bug.kinds.includes(kind)) ||
          problems.some((it) =>
            bug.kinds.some((words) => words.includes(" ") && it.includes(words))
          );
      }
      expect(isFound).toBe(true);
    });
  }
});
