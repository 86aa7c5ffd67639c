import { describe, expect, it } from "vitest";
import { OptionsError } from "kafka-wire";
import { canaryRules, isCanary } from "kafka-wire/pods";

const PARTITION_COUNTS = [1, 4, 5, 9, 10, 12];
const CANARY_COUNTS: readonly [interval: number, counts: readonly number[]][] = [
  [-1, [0, 0, 0, 0, 0, 0]],
  [0, [0, 0, 0, 0, 0, 0]],
  [1, [1, 4, 5, 9, 10, 12]],
  [2, [0, 2, 2, 4, 5, 6]],
  [5, [0, 0, 1, 1, 2, 2]],
  [10, [0, 0, 0, 0, 1, 1]],
];

describe("isCanary", () => {
  const findCanaries = (length: number, interval: number) =>
    Array.from({ length }, (_, i) => i).filter((i) => isCanary(i, interval));

  for (const [interval, counts] of CANARY_COUNTS) {
    it(`selects the expected number of partitions for an interval of ${interval}`, () => {
      expect(PARTITION_COUNTS.map((count) => findCanaries(count, interval).length)).toEqual(counts);
    });
  }
  it("starts at partition interval - 1", () => {
    expect([1, 2, 5, 10].map((n) => findCanaries(100, n)[0])).toEqual([0, 1, 4, 9]);
  });
});

describe("canaryRules", () => {
  it("rejects an interval that is negative or not an int32", () => {
    for (const interval of [-1, 1.5, NaN, 2_147_483_648]) {
      expect(() => canaryRules({ interval })).toThrow(OptionsError);
    }
  });
  it("reports an invalid interval and pod name together", () => {
    for (const pod of ["", null as never]) {
      expect(() => canaryRules({ interval: -5, pod }))
        .toThrow(/^Invalid interval: .*\nInvalid pod: expected a non-empty string/);
    }
  });
});
