import { describe, expect, it } from "vitest";
import {
  auditPlacement,
  canaryRules,
  createStripedPlacer,
  describePods,
  type Placement,
  placePartitions,
  type PodBroker,
} from "kafka-wire/pods";
import { Random } from "../../support/random.ts";

const TRIALS = 400;
const CANARY = "canary-broker";
const brokers: readonly PodBroker[] = [
  ...Array.from({ length: 12 }, (_, id) => ({ id, rack: `r${id % 3}`, pod: "main" })),
  ...Array.from({ length: 3 }, (_, i) => ({ id: 12 + i, rack: `r${i}`, pod: CANARY })),
];
const all = { brokers, count: 120, replicationFactor: 3, rules: canaryRules({ interval: 5 }) };

/** Returns the largest difference in leaders and in replicas between brokers of a pod. */
function spreads(assignments: Placement["assignments"], pod: string): [number, number] {
  const topics = [{ name: "t", partitions: assignments }];
  const { leaderSpread, replicaSpread } = describePods({ brokers, topics })
    .find((description) => description.pod === pod)!;
  return [leaderSpread.max - leaderSpread.min, replicaSpread.max - replicaSpread.min];
}

/** Returns the mean spreads: main leaders, canary leaders, main replicas, canary replicas. */
function means(carryState: boolean): number[] {
  const sums = [0, 0, 0, 0];
  for (let seed = 0; seed < TRIALS; seed++) {
    const { assignments } = placePartitions({ ...all, carryState }, createStripedPlacer(seed));
    const [main, canary] = ["main", CANARY].map((pod) => spreads(assignments, pod));
    const found = [main![0], canary![0], main![1], canary![1]];
    for (const [i, n] of found.entries()) sums[i]! += n;
  }
  return sums.map((sum) => sum / TRIALS);
}

describe("the balance of placePartitions", () => {
  it("is exactly 8 leaders on each of 12 brokers if there is a single range", () => {
    for (let seed = 0; seed < 50; seed++) {
      const main = brokers.filter(({ pod }) => pod === "main");
      const request = { brokers: main, count: 96, replicationFactor: 3 };
      const { assignments, ranges } = placePartitions(request, createStripedPlacer(seed));
      expect(ranges.length).toBe(1);
      const [pod] = describePods({
        brokers: main,
        topics: [{ name: "t", partitions: assignments }],
      });
      expect(pod!.leaderSpread).toEqual({ min: 8, max: 8, mean: 8 });
      expect(pod!.replicaSpread).toEqual({ min: 24, max: 24, mean: 24 });
    }
  });
  it("is perfect in both pods with carryState", () => {
    expect(means(true)).toEqual([0, 0, 0, 0]);
  });
  it("usually causes SKEW without carryState and never with it", () => {
    const found = [false, true].map((carryState) => {
      let skewed = 0;
      for (let seed = 0; seed < 100; seed++) {
        const { assignments } = placePartitions({ ...all, carryState }, createStripedPlacer(seed));
        const topics = [{ name: "t", partitions: assignments }];
        const { findings } = auditPlacement({ brokers, topics, rules: all.rules });
        if (findings.some(({ code }) => code === "SKEW")) skewed++;
        expect(findings.every(({ code }) => code === "SKEW")).toBe(true);
      }
      return skewed;
    });
    expect(found[0]).toBeGreaterThan(90);
    expect(found[1]).toBe(0);
  });
  it("keeps leader counts within one of each other with carryState, in random clusters without racks", () => {
    for (let n = 0; n < 200; n++) {
      const random = new Random(n);
      const brokerCount = 2 + random.below(12);
      const brokers = Array.from({ length: brokerCount }, (_, id) => ({
        id,
        pod: id === 0 || random.chance(70) ? "main" : CANARY,
      }));
      const rules = canaryRules({ interval: 2 + random.below(5) });
      const request = { brokers, rules, count: random.below(200), replicationFactor: 1 };
      const { assignments } = placePartitions(
        { ...request, carryState: true },
        createStripedPlacer(n),
      );
      const topics = [{ name: "t", partitions: assignments }];
      for (const { leaderSpread: { min, max } } of describePods({ brokers, topics })) {
        expect(max - min).toBeLessThanOrEqual(1);
      }
    }
  });
});
