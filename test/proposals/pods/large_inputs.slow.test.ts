import { describe, expect, it } from "vitest";
import {
  applyPodObservations,
  auditPlacement,
  canaryAssignor,
  canaryRules,
  createStripedPlacer,
  describePods,
  observePods,
  placePartitions,
  planReassignment,
} from "kafka-wire/pods";

const LIMIT_MS = 10_000; // Each call normally takes less than a second.
const CANARY = "canary-broker";
const rules = canaryRules({ interval: 2 });

/** Returns the result of `body`, and fails if it exceeds the time limit. */
function timed<T>(body: () => T): T {
  const start = performance.now();
  const found = body();
  expect(performance.now() - start).toBeLessThan(LIMIT_MS);
  return found;
}

const COUNT = 20_000;
const brokers = Array.from({ length: COUNT }, (_, id) => ({
  id,
  rack: `r${id}`,
  pod: id % 2 === 0 ? "main" : CANARY,
}));
const ids = brokers.map(({ id }) => id);

describe("running time on very large inputs", () => {
  it("audits and plans a partition with 20,000 replicas", () => {
    const topics = [{ name: "t", partitions: [{ partition: 1, replicas: ids }] }];
    const { findings } = timed(() => auditPlacement({ brokers, topics, rules }));
    expect(findings.map(({ code }) => code))
      .toEqual(["UNDERSIZED", "LEAK", "LEADER_OUTSIDE"]);
    expect(timed(() => planReassignment({ brokers, topics, rules })).impossible.length).toBe(1);
    const unknown = [{ name: "t", partitions: [{ partition: 1, replicas: [...ids, -5] }] }];
    const few = brokers.slice(0, 3);
    const plan = timed(() => planReassignment({ brokers: few, topics: unknown, rules }));
    expect(plan.impossible.length).toBe(1);
  });
  it("audits 20,000 pods whose names differ only in whitespace", () => {
    const many = brokers.map(({ id }) => ({
      id,
      pod: `${" ".repeat(id % 300)}P${" ".repeat(id / 300)}`,
    }));
    const { findings, pods } = timed(() => auditPlacement({ brokers: many, topics: [], rules }));
    expect(findings.map(({ code }) => code)).toEqual(["MIXED_CASE", "DEAD_RULE"]);
    expect(pods.length).toBe(COUNT);
  });
  it("audits 20,000 topics and describes a topic with 20,000 partitions", () => {
    const topics = ids.map((id) => ({
      name: `t${id}`,
      partitions: [{ partition: 0, replicas: [id] }],
    }));
    expect(timed(() => auditPlacement({ brokers, topics, rules })).findings.length)
      .toBe(COUNT + COUNT / 2);
    const partitions = ids.map((id) => ({ partition: id, replicas: [id] }));
    expect(timed(() => describePods({ brokers, topics: [{ name: "t", partitions }] })).length)
      .toBe(2);
  });
  it("places 100,000 partitions, and partitions on 20,000 brokers", () => {
    const two = [{ id: 0, pod: "main" }, { id: 1, pod: CANARY }];
    const all = { brokers: two, rules, count: 100_000, replicationFactor: 1 };
    expect(timed(() => placePartitions(all, createStripedPlacer(1))).ranges.length).toBe(100_000);
    const wide = { brokers, rules, count: 20, replicationFactor: COUNT / 2 };
    expect(timed(() => placePartitions(wide, createStripedPlacer(1))).assignments.length)
      .toBe(20);
    const fenced = brokers.map((broker) => ({ ...broker, isFenced: broker.id > 1 }));
    const narrow = { brokers: fenced, rules, count: 300, replicationFactor: 2 };
    expect(timed(() => placePartitions(narrow, createStripedPlacer(1))).assignments.length).toBe(
      300,
    );
  });
  it("assigns a group with 20,000 members, and one with 20,000 topics", () => {
    const assign = canaryAssignor({ interval: 2, canary: true });
    const member = (id: number, topics: string[]) => (
      { memberId: `${id}`, topics, userData: id % 10 === 7 ? assign.userData : null }
    );
    const members = ids.map((id) => member(id, ["t"]));
    expect(timed(() => assign(members, () => 200_000)).length).toBe(COUNT);
    const names = ids.map((id) => `t${id}`);
    expect(timed(() => assign([member(0, names), member(7, names)], () => 5)).length).toBe(2);
  });
  it("observes 20,000 brokers being replaced by others", () => {
    const first = timed(() => observePods([], { responder: 1, nowMs: 0, brokers }));
    const gone = { responder: 2, nowMs: 1, brokers: ids.map((id) => ({ id: id + COUNT })) };
    const second = timed(() => observePods(first, gone));
    expect(second.length).toBe(COUNT + 1_000);
    expect(timed(() => applyPodObservations(brokers, second)).length).toBe(COUNT);
  });
});
