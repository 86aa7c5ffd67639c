import { describe, expect, it } from "vitest";
import {
  AlterPartitionReassignments,
  ElectLeaders,
  ErrorCode,
  ListPartitionReassignments,
  Metadata,
} from "kafka-wire/messages";
import {
  auditPlacement,
  canaryRules,
  clusterFromMetadata,
  planReassignment,
} from "kafka-wire/pods";
import { FakeBroker, FakeCluster } from "kafka-wire/testing";
import type { Reassignment } from "../../codec/proposals/pods/reassignment.ts";
import { call } from "./requests.ts";

function reassign(cluster: FakeCluster, { partitions }: Pick<Reassignment, "partitions">): void {
  const topics = partitions.map(({ topic, partition, replicas }) => ({
    name: topic,
    partitions: [{ partitionIndex: partition, replicas }],
  }));
  const { responses } = call(cluster.broker(1), AlterPartitionReassignments, { topics });
  expect(responses.flatMap((it) => it.partitions).filter(({ errorCode }) => errorCode)).toEqual([]);
}

describe("A reassignment on the fake cluster", () => {
  it("runs a plan from kafka-wire/pods and its rollback, and keeps the records", async () => {
    const assignments = [[1, 2], [3, 4], [2, 3], [4, 3]];
    const brokers = ["canary-broker", "canary-broker", "main", "main"].map((pod) => ({ pod }));
    const cluster = new FakeCluster({ brokers, topics: [{ name: "orders", assignments }] });
    cluster.appendRecords("orders", ["kept"]);
    const rules = canaryRules({ interval: 4 });
    const getPlacement = () => ({
      ...clusterFromMetadata(call(cluster.broker(1), Metadata, { topics: null })),
      rules,
    });
    expect(auditPlacement(getPlacement()).findings).not.toEqual([]);

    const { reassignment, rollback } = planReassignment(getPlacement());
    reassign(cluster, reassignment);
    expect(auditPlacement(getPlacement()).findings).toEqual([]);
    reassign(cluster, rollback);
    expect(cluster.topic("orders")!.partitions.map(({ replicas }) => replicas)).toEqual(
      assignments,
    );
    expect(await cluster.readRecords("orders")).toMatchObject([{ value: "kept" }]);
  });

  it("stays in progress until a stopped broker returns", () => {
    const cluster = new FakeCluster({
      brokers: 3,
      topics: [{ name: "orders", assignments: [[1, 2]] }],
    });
    const list = () => call(cluster.broker(1), ListPartitionReassignments, {}).topics;
    cluster.stop(3);
    reassign(cluster, { partitions: [{ topic: "orders", partition: 0, replicas: [3, 2] }] });
    expect(list()).toMatchObject([{
      partitions: [{ replicas: [3, 2, 1], addingReplicas: [3], removingReplicas: [1] }],
    }]);
    cluster.start(3);
    expect(list()).toEqual([]);
    expect(cluster.topic("orders")!.partitions).toMatchObject([{
      replicas: [3, 2],
      leaderId: 3,
      leaderEpoch: 1,
    }]);
  });

  it("is rejected if it has too many partitions", () => {
    const partitions = Array(10_001).fill({ partitionIndex: 0, replicas: [1] });
    const request = { topics: [{ name: "orders", partitions }] };
    const broker = new FakeBroker({ topics: [{ name: "orders" }] });
    expect(call(broker, AlterPartitionReassignments, request).errorCode).toBe(
      ErrorCode.POLICY_VIOLATION,
    );
  });

  it("and a preferred election work without a controller", () => {
    const cluster = new FakeCluster({
      brokers: 2,
      controllers: 0,
      topics: [{ name: "orders", assignments: [[1]] }],
    });
    reassign(cluster, { partitions: [{ topic: "orders", partition: 0, replicas: [2, 1] }] });
    expect(cluster.findLeader("orders", 0)).toBe(1);
    call(cluster.broker(1), ElectLeaders, { topicPartitions: null });
    expect(cluster.findLeader("orders", 0)).toBe(2);
  });
});
