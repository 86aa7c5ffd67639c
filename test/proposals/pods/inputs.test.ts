import { expect, it } from "vitest";
import * as pods from "../../../codec/proposals/pods/mod.ts";

function deepFreeze<T extends object>(value: T): T {
  for (const member of Object.values(value)) {
    if (typeof member === "object" && member !== null) deepFreeze(member);
  }
  return Object.freeze(value);
}

it("the pod functions do not modify their inputs", () => {
  const rules = pods.canaryRules({ interval: 2 });
  const partition = { partition: 1, replicas: [0, 1], isr: [1], leader: 1, logDirs: ["/a", "/b"] };
  const { brokers, topics, members } = deepFreeze({
    brokers: [
      { id: 3, pod: "canary-broker" },
      { id: 1, pod: "main" },
      { id: 2 },
      { id: 0, pod: "main" },
    ],
    topics: [{ name: "t", partitions: [partition] }],
    members: [
      { memberId: "b", topics: ["u", "t"], ownedPartitions: [{ topic: "t", partitions: [2, 0] }] },
      { memberId: "a", topics: ["t"] },
    ],
  });
  const response = { responder: 1, nowMs: 0, brokers };
  expect(() => {
    pods.observePods(deepFreeze(pods.observePods([], response)), response);
    pods.auditPlacement({ brokers, topics, rules });
    pods.planReassignment({ brokers, topics, rules });
    pods.placePartitions(
      { brokers, rules, count: 4, replicationFactor: 1 },
      pods.createStripedPlacer(1),
    );
    pods.canaryAssignor({ interval: 2, canary: false })(members, () => 3);
  }).not.toThrow();
});
