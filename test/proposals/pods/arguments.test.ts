import { describe, expect, it } from "vitest";
import {
  assignMembers,
  auditPlacement,
  canaryPartitions,
  canaryRules,
  choosePartition,
  planReassignment,
} from "../../../codec/proposals/pods/mod.ts";

const choice = { partitions: 12, interval: 5, canary: true };
const cluster = { brokers: [], topics: [], rules: canaryRules({ interval: 5 }) };

describe("connection E: what a caller without a compiler hands over", () => {
  for (
    const [given, found] of [[2.5, "2.5"], [NaN, "NaN"], [undefined, "undefined"], ["5", '"5"']]
  ) {
    it(`an interval of ${found} is refused`, () => {
      const interval = given as number;
      const error = (what: string) =>
        new RangeError(
          `Cannot ${what}: expected interval -2147483648 to 2147483647, found ${found}`,
        );
      expect(() => choosePartition(0, { ...choice, interval })).toThrow(
        error("choose a partition"),
      );
      expect(() => canaryPartitions(12, interval)).toThrow(error("list canaries"));
      expect(() => assignMembers({ members: [], topics: [], interval, isCanary: () => true }))
        .toThrow(error("assign"));
    });
  }

  it("a key that is neither bytes nor an integer is refused, and not told", () => {
    for (const key of ["secret", 0.7, NaN, undefined, new Uint16Array(2)]) {
      expect(() => choosePartition(key as number, choice)).toThrow(
        new TypeError(
          `Cannot choose a partition: expected a Uint8Array or an integer as key, found ${typeof key}`,
        ),
      );
    }
  });

  it('the text "false" makes no canary', () => {
    expect(() => choosePartition(0, { ...choice, canary: "false" as never }))
      .toThrow(
        new RangeError('Cannot choose a partition: expected canary true or false, found "false"'),
      );
  });

  it("a pod of null has no name", () => {
    expect(() => canaryRules({ interval: 5, pod: null as never })).toThrow(
      "Invalid canary.pod.name: expected a name, found none",
    );
  });

  it("readings that are misspelt are refused", () => {
    expect(() => auditPlacement({ ...cluster, readings: { names: "fold" as never } }))
      .toThrow(new RangeError('Invalid readings: expected names exact or folded, found "fold"'));
    expect(() => planReassignment({ ...cluster, readings: { name: "folded" } as object }))
      .toThrow(/^Invalid readings: expected question .* or names, found "name"$/);
  });
});
