import { describe, expect, it } from "vitest";
import { describePods } from "kafka-wire/pods";

describe("describePods", () => {
  it("sorts pods by name and keeps the empty name, null and different cases apart", () => {
    const nodes = ["b", null, "", "a", "B", undefined, "a"].map((pod, id) => ({
      id,
      ...pod !== undefined && { pod },
    }));
    const found = describePods({ brokers: nodes, topics: [] }).map((it) => [it.pod, it.brokers]);
    expect(found).toEqual([["", [2]], ["B", [4]], ["a", [3, 6]], ["b", [0]], [null, [1, 5]]]);
  });

  const brokers = [
    { id: 3, rack: "r1", pod: "c" },
    { id: 2, rack: null, pod: "m", isFenced: true },
    { id: 1, rack: "r2", pod: "m" },
    { id: 0, rack: "r1", pod: "m" },
    { id: 9 },
  ];
  const topics = [
    {
      name: "t",
      partitions: [
        { partition: 0, replicas: [0, 1], leader: 1, isr: [1] },
        { partition: 1, replicas: [1, 2], leader: -1, isr: [] },
        { partition: 2, replicas: [0, 3] },
        { partition: 3, replicas: [42, 0], leader: 42 },
      ],
    },
    { name: "u", partitions: [{ partition: 0, replicas: [2] }] },
  ];
  it("counts brokers, racks, leaders and replicas, and measures the spread over unfenced brokers", () => {
    expect(describePods({ brokers, topics })).toEqual([
      {
        pod: "c",
        brokers: [3],
        fenced: [],
        racks: ["r1"],
        leaders: 0,
        replicas: 1,
        leaderSpread: { min: 0, max: 0, mean: 0 },
        replicaSpread: { min: 1, max: 1, mean: 1 },
      },
      {
        pod: "m",
        brokers: [0, 1, 2],
        fenced: [2],
        racks: ["r1", "r2", null],
        leaders: 3,
        replicas: 7,
        leaderSpread: { min: 1, max: 1, mean: 1 },
        replicaSpread: { min: 2, max: 3, mean: 2.5 },
      },
      {
        pod: null,
        brokers: [9],
        fenced: [],
        racks: [null],
        leaders: 0,
        replicas: 0,
        leaderSpread: { min: 0, max: 0, mean: 0 },
        replicaSpread: { min: 0, max: 0, mean: 0 },
      },
    ]);
  });
  it("reports a spread of zero for a pod whose brokers are all fenced", () => {
    const [pod] = describePods({ brokers: [{ id: 2, pod: "m", isFenced: true }], topics });
    expect([pod!.leaders, pod!.replicas, pod!.leaderSpread])
      .toEqual([1, 2, { min: 0, max: 0, mean: 0 }]);
  });
  it("rejects a duplicate broker ID", () => {
    expect(() => describePods({ brokers: [{ id: 1 }, { id: 1 }], topics })).toThrow(
      "Invalid brokers: 1 is listed twice",
    );
  });
});
