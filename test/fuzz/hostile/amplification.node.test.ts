// A small sample. amplification.slow.test.ts has the heap measurements.

import { describe, expect, it } from "vitest";
import { allMessageVersions } from "../../support/plan.ts";
import {
  createFillings,
  encodeFilling,
  findArrayFields,
  MIB,
  rankFillings,
  scaleToWireSize,
} from "./amplification.ts";
import { withDecodeWorker } from "./heap.ts";
import { isCoreMessage } from "./sampling.ts";

describe("decoding a hostile message of 1 MiB", () => {
  it("succeeds or reaches a limit within a 96 MB heap, for the two worst core arrays", async () => {
    const fields = findArrayFields(allMessageVersions().filter(isCoreMessage));
    const worst = rankFillings(fields.flatMap(createFillings)).slice(0, 2);
    await withDecodeWorker(96, async (worker) => {
      for (const filling of worst) {
        const body = encodeFilling(scaleToWireSize(filling, MIB));
        expect(await worker.decode(filling.field.target, body))
          .toMatch(/^(decoded|limit|limit-memory)$/);
      }
    });
  });
});
