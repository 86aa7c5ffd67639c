import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { exponentialBackoff } from "../../../codec/client/machine/backoff.ts";

/** Returns the smallest and largest result for each of the first `n` attempts. */
function ranges(base: number, max: number, n: number): string[] {
  return Array.from({ length: n }, (_, i) => {
    const [low, high] = [0, 1 - 2 ** -32].map((draw) =>
      exponentialBackoff(i, base, max, { draw: () => draw })
    );
    return `${low}-${high}`;
  });
}

describe("exponentialBackoff", () => {
  it("doubles from 50 ms up to 1 s, as the reconnect backoff does", () => {
    expect(ranges(50, 1_000, 7)).toEqual(
      ["40-59", "80-119", "160-239", "320-479", "640-959", "800-1000", "800-1000"],
    );
  });
  it("doubles from 10 s up to 30 s, as the setup timeout does", () => {
    expect(ranges(10_000, 30_000, 4)).toEqual(
      ["8000-11999", "16000-23999", "24000-30000", "24000-30000"],
    );
  });
  it("doubles from 100 ms up to 1 s, as the retry backoff does", () => {
    expect(ranges(100, 1_000, 5)).toEqual(["80-119", "160-239", "320-479", "640-959", "800-1000"]);
  });
  it("is constant, without a random draw, if the maximum is not above the base", () => {
    const none = {
      draw: () => {
        throw new Error("Unexpected random draw");
      },
    };
    expect([0, 5].map((n) => exponentialBackoff(n, 5_000, 1_000, none))).toEqual([1_000, 1_000]);
    expect(exponentialBackoff(3, 50, 50, none)).toBe(50);
    expect(exponentialBackoff(3, 0, 0, none)).toBe(0);
  });
  it("stays 0 if the base is 0", () => {
    expect([0, 1, 20].map((n) => exponentialBackoff(n, 0, 1_000, { draw: () => 0.999 }))).toEqual([
      0,
      0,
      0,
    ]);
  });
  it("returns an integer from 80 % of the exponential delay up to the maximum", () => {
    const number = fc.integer({ min: 0, max: 2_147_483_647 });
    const draw = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true });
    fc.assert(fc.property(fc.nat(100), number, number, draw, (n, base, max, value) => {
      const wait = exponentialBackoff(n, base, max, { draw: () => value });
      const growth = Math.min(base * 2 ** n, max);
      expect(Number.isInteger(wait) && wait >= Math.trunc(0.8 * growth) - 1 && wait <= max).toBe(
        true,
      );
    }));
  });
});
