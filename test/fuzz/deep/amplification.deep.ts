import { describe, expect, it } from "vitest";
import { allMessageVersions } from "../../support/plan.ts";
import { Progress } from "../../support/progress.ts";
import {
  createFillings,
  encodeFilling,
  estimateRatio,
  findArrayFields,
  formatFilling,
  MIB,
  scaleToWireSize,
} from "../hostile/amplification.ts";
import { type Cost, withDecodeWorker } from "../hostile/heap.ts";
import { split } from "../hostile/sampling.ts";

/** Ratios from this value up are close to the maximum of 32, so they are measured three times. */
const HIGH_RATIO = 24;

const fillings = findArrayFields(allMessageVersions()).flatMap(createFillings);
const worstFirst = [...fillings].sort((a, b) => estimateRatio(b) - estimateRatio(a));

describe("a decoded message", () => {
  for (const [i, part] of split(worstFirst, 8).entries()) {
    it(`retains at most 64 KiB plus 32 times its size, for every array, part ${i + 1}`, async () => {
      const progress = new Progress(`Retained heap, part ${i + 1}`);
      const costs: Cost[] = [];
      await withDecodeWorker(1024, async (worker) => {
        for (const filling of part) {
          const cost = await worker.measureFilling(filling, 1);
          costs.push(cost.ratio < HIGH_RATIO ? cost : await worker.measureFilling(filling, 3));
          progress.at(costs.length);
        }
      });
      const worst = costs.reduce((a, b) => b.ratio > a.ratio ? b : a);
      progress.end(`highest ratio ${worst.ratio.toFixed(1)} (${worst.name})`);
      expect(costs.filter(({ excess }) => excess > 0)).toEqual([]);
    });
  }
});

describe("decoding a hostile message of 1 MiB", () => {
  it("succeeds or reaches a limit within a 96 MB heap, for every array", async () => {
    const progress = new Progress("Small heap");
    await withDecodeWorker(96, async (worker) => {
      for (const [i, filling] of fillings.entries()) {
        const body = encodeFilling(scaleToWireSize(filling, MIB));
        expect(await worker.decode(filling.field.target, body), formatFilling(filling))
          .toMatch(/^(decoded|limit|limit-memory)$/);
        progress.at(i);
      }
    });
    progress.end(`${fillings.length} messages`);
  });
});
