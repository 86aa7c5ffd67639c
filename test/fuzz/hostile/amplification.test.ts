// Checks the decoder's own accounting. amplification.slow.test.ts compares it with the real heap.

import { describe, expect, it } from "vitest";
import { allMessageVersions } from "../../support/plan.ts";
import {
  createFillings,
  encodeFilling,
  findArrayFields,
  findMinBudget,
  formatFilling,
  isWithinLimits,
  rankFillings,
  scaleToWireSize,
} from "./amplification.ts";
import { isCoreMessage } from "./sampling.ts";

describe("a message filled with the smallest array elements", () => {
  it("is either rejected or charged at most 64 KiB plus 32 times its size", () => {
    const fields = findArrayFields(allMessageVersions().filter(isCoreMessage));
    let accepted = 0;
    for (const filling of rankFillings(fields.flatMap(createFillings)).slice(0, 5)) {
      const { target } = filling.field;
      const body = encodeFilling(scaleToWireSize(filling, 16_384));
      if (!isWithinLimits(target, body)) continue;
      accepted++;
      expect(findMinBudget(target, body), formatFilling(filling))
        .toBeLessThanOrEqual(65_536 + 32 * body.length);
    }
    expect(accepted).toBeGreaterThan(0);
  });
});
