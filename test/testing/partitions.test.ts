import { describe, expect, it } from "vitest";
import { CreatePartitions, DeleteRecords, OffsetForLeaderEpoch } from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { FakeBroker, FakeCluster } from "kafka-wire/testing";
import { call } from "./requests.ts";

const BATCH = encodePlainBatch({ records: [{ timestamp: 1n, value: new Uint8Array(1000) }] });

for (const controllers of [0, 1]) {
  describe(`CreatePartitions in a cluster with ${controllers} controllers`, () => {
    function grow(
      fields: { count: number; name?: string },
      replicas?: number[][],
      validateOnly = false,
    ) {
      const cluster = new FakeCluster({ brokers: 2, controllers, topics: [{ name: "orders" }] });
      const assignments = replicas?.map((brokerIds) => ({ brokerIds })) ?? null;
      const topics = [{ name: "orders", ...fields, assignments }];
      const { results } = call(cluster.broker(1), CreatePartitions, {
        topics,
        timeoutMs: 1,
        validateOnly,
      });
      return { ...results[0]!, partitions: cluster.topic("orders")!.partitions };
    }
    it("adds partitions with the topic's replication factor", () => {
      expect(grow({ count: 3 }).partitions.map(({ index, isr }) => [index, isr.length]))
        .toEqual([[0, 2], [1, 2], [2, 2]]);
    });
    it("uses manual assignments", () => {
      expect(grow({ count: 2 }, [[2, 1]]).partitions[1]).toMatchObject({
        leaderId: 2,
        replicas: [2, 1],
      });
    });
    it("changes nothing for an invalid request or with validateOnly", () => {
      const results = [
        grow({ count: 2 }, undefined, true),
        grow({ count: 1 }),
        grow({ count: -1 }),
        grow({ count: 2, name: "unknown" }),
        grow({ count: 3 }, [[1, 2]]),
        grow({ count: 2 ** 31 - 1 }),
      ];
      expect(results.map(({ errorCode }) => errorCode)).toEqual([0, 37, 37, 3, 39, 44]);
      expect(results.every(({ partitions }) => partitions.length === 1)).toBe(true);
    });
  });
}

describe("FakeBroker DeleteRecords", () => {
  it("advances the log start offset up to the high watermark", () => {
    const broker = new FakeBroker({ topics: [{ name: "orders" }] });
    for (let i = 0; i < 3; i++) broker.cluster.topic("orders")!.partitions[0]!.log.append(BATCH);
    const results = [1n, 0n, 4n, -2n, -1n].map((offset) => {
      const topics = [{ name: "orders", partitions: [{ partitionIndex: 0, offset }] }];
      return call(broker, DeleteRecords, { timeoutMs: 1, topics }).topics[0]!.partitions[0]!;
    });
    expect(results.map(({ errorCode, lowWatermark }) => [errorCode, lowWatermark]))
      .toEqual([[0, 1n], [0, 1n], [1, -1n], [1, -1n], [0, 3n]]);
  });
});

describe("FakeBroker OffsetForLeaderEpoch", () => {
  it("returns where the latest epoch up to the requested one ends", () => {
    const broker = new FakeBroker({ topics: [{ name: "orders" }] });
    const partition = broker.cluster.topic("orders")!.partitions[0]!;
    for (const epoch of [1, 1, 3]) partition.log.append(BATCH, epoch);
    partition.leaderEpoch = 4;
    const partitions = [-1, 0, 1, 2, 3, 4, 5].map((leaderEpoch) => ({ partition: 0, leaderEpoch }));
    const { topics } = call(broker, OffsetForLeaderEpoch, {
      topics: [{ topic: "orders", partitions }],
    });
    expect(topics[0]!.partitions.map(({ leaderEpoch, endOffset }) => `${leaderEpoch}@${endOffset}`))
      .toEqual(["-1@-1", "0@0", "1@2", "1@2", "3@3", "4@3", "-1@-1"]);
  });
});
