import { describe, expect, it } from "vitest";
import { OptionsError } from "kafka-wire";
import { canaryPartitions, canaryRules, isCanary } from "kafka-wire/pods";

const PARTITION_COUNTS = [1, 4, 5, 9, 10, 12];
const CANARY_COUNTS: readonly [interval: number, counts: readonly number[]][] = [
  [-1, [0, 0, 0, 0, 0, 0]],
  [0, [0, 0, 0, 0, 0, 0]],
  [1, [1, 4, 5, 9, 10, 12]],
  [2, [0, 2, 2, 4, 5, 6]],
  [5, [0, 0, 1, 1, 2, 2]],
  [10, [0, 0, 0, 0, 1, 1]],
];

describe("canaryPartitions", () => {
  for (const [interval, counts] of CANARY_COUNTS) {
    it(`agrees with isCanary for an interval of ${interval}`, () => {
      const expected = PARTITION_COUNTS.map((length) =>
        Array.from({ length }, (_, i) => i).filter((i) => isCanary(i, interval))
      );
      expect(expected.map(({ length }) => length)).toEqual(counts);
      expect(PARTITION_COUNTS.map((count) => canaryPartitions(count, interval))).toEqual(expected);
    });
  }
  it("rejects an invalid partition count or interval", () => {
    for (const partitions of [-1, 0.5, NaN, Infinity, 1_000_001]) {
      expect(() => canaryPartitions(partitions, 1)).toThrow(
        `Invalid partitions: expected an integer from 0 to 1000000, found ${partitions}`,
      );
    }
    expect(canaryPartitions(1_000_000, 1_000)).toHaveLength(1_000);
    expect(() => canaryPartitions(12, 2.5)).toThrow("Invalid interval");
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
