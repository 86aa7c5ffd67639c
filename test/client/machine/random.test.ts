import { describe, expect, it } from "vitest";
import { Random } from "../../../codec/client/machine/random.ts";

describe("Random", () => {
  it("continues identically from a copy of its state", () => {
    const random = new Random(7);
    random.draw();
    const copy = new Random(random.state);
    expect([1, 2, 3].map(() => copy.draw())).toEqual(
      [1, 2, 3].map(() => random.draw()),
    );
  });
  it("distributes its numbers evenly", () => {
    const random = new Random(1);
    const counts = new Array(10).fill(0);
    for (let i = 0; i < 100_000; i++) counts[Math.floor(10 * random.draw())]++;
    expect(Math.min(...counts)).toBeGreaterThan(9_600);
    expect(Math.max(...counts)).toBeLessThan(10_400);
  });
  it("uses the low 32 bits of a seed", () => {
    expect(new Random(-1).draw()).toBe(new Random(2 ** 32 - 1).draw());
  });
});
