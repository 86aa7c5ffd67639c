import { describe, expect, it } from "vitest";
import { FakeBroker, FakeCluster, FakeController } from "../../codec/testing/mod.ts";

const stray: object = { sals: {} };

describe("an option of a fake that is misspelt", () => {
  const rows: [where: string, what: string, make: () => unknown][] = [
    ["FakeBroker", "a broker", () => new FakeBroker(stray)],
    ["FakeController", "a controller", () => new FakeController(stray)],
    ["FakeCluster", "a cluster", () => new FakeCluster(stray)],
    ["FakeCluster", "a cluster", () => new FakeCluster({ brokers: 1, ...stray })],
    ["its brokers", "a broker", () => new FakeCluster({ brokers: [stray] })],
    [
      "its controllers",
      "a controller",
      () => new FakeCluster({ brokers: 1, controllers: [stray] }),
    ],
  ];
  for (const [where, what, make] of rows) {
    it(`is refused by ${where}`, () => {
      expect(make).toThrow(
        new TypeError(`Cannot make ${what}: expected the name of an option, found sals`),
      );
    });
  }
});
