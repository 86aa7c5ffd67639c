// The conformance suite compares share groups with Kafka's. These tests cover what it cannot: the
// virtual clock, the methods of the fake, and brokers without an authorizer.

import { describe, expect, it } from "vitest";
import { connectBroker, connectProducer } from "kafka-wire";
import {
  ConfigResourceType,
  DescribeShareGroupOffsets,
  ErrorCode,
  ShareAcknowledge,
  ShareFetch,
  ShareGroupHeartbeat,
} from "kafka-wire/messages";
import { FakeCluster, type FakeConfigs, memoryDial, VirtualClock } from "kafka-wire/testing";
import { AcknowledgeType } from "../../../codec/protocol/enums.ts";
import { GroupHarness, groupId, ORDERS, topicId } from "./group_harness.ts";

const { ACCEPT, GAP, REJECT, RELEASE, RENEW } = AcknowledgeType;
const LOCK_MS = 30_000;

/** Returns a group that reads `count` records from partition 0, whose leader is broker 1. */
function createQueue(count: number, configs: FakeConfigs = {}) {
  const cluster = new FakeCluster({ brokers: 2, topics: [{ ...ORDERS, assignments: [[1, 2]] }] });
  const clock = new VirtualClock();
  cluster.configs.set(ConfigResourceType.GROUP, groupId, {
    "share.auto.offset.reset": "earliest",
    ...configs,
  });
  cluster.setCoordinator(groupId, 2);
  const coordinator = new GroupHarness(cluster.broker(2));
  join(coordinator, "a");
  cluster.appendRecords("orders", Array(count).fill("job"));

  async function connect(memberId: string, nodeId = 1) {
    const dialer = memoryDial(cluster.brokers, { clock });
    const { host, port } = cluster.broker(nodeId);
    const client = await clock.run(
      connectBroker({ dialer, host, port, clock, requestTimeoutMs: 4 * LOCK_MS }),
    );
    let epoch = 0;
    const createRequest = (first: number, types: readonly number[]) => {
      const acknowledgementBatches = types.map((type, i) => (
        { firstOffset: BigInt(first + i), lastOffset: BigInt(first + i), acknowledgeTypes: [type] }
      ));
      const topics = [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
      return { groupId, memberId, shareSessionEpoch: epoch++, topics };
    };
    return {
      close: () => clock.run(client.close()),
      /** Returns the error code, or else each range as "first-last#deliveryCount". */
      async fetch(maxRecords = 100, maxWaitMs = 0) {
        const limits = { maxRecords, maxWaitMs, minBytes: 1, batchSize: 100, shareAcquireMode: 1 };
        const request = { ...createRequest(0, []), ...limits, forgottenTopicsData: [] };
        const { errorCode, responses } = await clock.run(client.call(ShareFetch, request));
        const partition = responses[0]?.partitions[0];
        return errorCode || partition?.errorCode || (partition?.acquiredRecords ?? [])
          .map((it) => `${it.firstOffset}-${it.lastOffset}#${it.deliveryCount}`).join(" ");
      },
      /** Sends a type for each offset from `first` on, and returns the error code. */
      async acknowledge(first: number, ...types: number[]) {
        const request = { ...createRequest(first, types), isRenewAck: types.includes(RENEW) };
        const { errorCode, responses } = await clock.run(client.call(ShareAcknowledge, request));
        return errorCode || responses[0]!.partitions[0]!.errorCode;
      },
    };
  }
  const listStates = () => cluster.listDeliveries(groupId, "orders").map(({ state }) => state);
  return { cluster, clock, coordinator, connect, listStates };
}

function join(coordinator: GroupHarness, memberId: string) {
  const request = { groupId, memberId, memberEpoch: 0, subscribedTopicNames: ["orders"] };
  return coordinator.call(ShareGroupHeartbeat, request).assignment!.topicPartitions
    .flatMap(({ partitions }) => partitions);
}

describe("A share group of the fake", () => {
  it("lists what became of each offset, and counts the unfinished ones as lag", async () => {
    const { cluster, coordinator, connect, listStates } = createQueue(6);
    const a = await connect("a");
    expect(await a.fetch(5)).toBe("0-4#1");
    await a.acknowledge(0, ACCEPT, RELEASE, REJECT, GAP);
    expect(listStates())
      .toEqual(["accepted", "available", "rejected", "skipped", "acquired", "available"]);
    expect(cluster.listDeliveries(groupId, "orders")[1])
      .toEqual({ partition: 0, offset: 1n, state: "available", deliveryCount: 1 });
    const request = { groups: [{ groupId, topics: null }] };
    expect(coordinator.call(DescribeShareGroupOffsets, request).groups[0]!.topics[0]!.partitions)
      .toMatchObject([{ lag: 3n }]);
  });

  it("gives a waiting fetch the records whose locks expire, until the delivery limit", async () => {
    const { clock, connect, listStates } = createQueue(2, { "share.delivery.count.limit": "2" });
    const [a, b] = [await connect("a"), await connect("b")];
    await a.fetch();
    await clock.advance(LOCK_MS / 2);
    await a.acknowledge(1, RENEW);
    expect([await b.fetch(9, 2 * LOCK_MS), clock.nowMs()]).toEqual(["0-0#2", LOCK_MS]);
    expect(await a.acknowledge(0, ACCEPT, ACCEPT)).toBe(ErrorCode.INVALID_RECORD_STATE);
    expect(await a.acknowledge(1, ACCEPT)).toBe(ErrorCode.NONE);
    expect(await b.fetch(9, 2 * LOCK_MS)).toBe("");
    expect(listStates()).toEqual(["exhausted", "accepted"]);
  });

  it("counts the delivery of records that a throttle fault removes from a response", async () => {
    const { cluster, connect, listStates } = createQueue(2);
    const a = await connect("a");
    cluster.injectFault({ kind: "throttle", api: "ShareFetch", throttleTimeMs: 100 });
    expect(await a.fetch(1)).toBe("");
    expect(listStates()).toEqual(["acquired", "available"]);
    expect(await a.fetch()).toBe("1-1#1");
    await a.acknowledge(0, RELEASE);
    expect(await a.fetch()).toBe("0-0#2");
  });

  it("stops at the limit on records in flight until the oldest is finished", async () => {
    const { cluster, connect } = createQueue(100, { "share.partition.max.record.locks": "100" });
    const a = await connect("a");
    await a.fetch();
    await a.acknowledge(1, ...Array(99).fill(ACCEPT));
    cluster.appendRecords("orders", ["late"]);
    expect(await a.fetch()).toBe("");
    await a.acknowledge(0, ACCEPT);
    expect(await a.fetch()).toBe("100-100#1");
  });

  it("keeps its start offset at aborted records until a delivery ends, as Kafka does", async () => {
    const configs = { "share.isolation.level": "read_committed" };
    const { cluster, clock, coordinator, connect } = createQueue(0, configs);
    const { bootstrapServers, brokers } = cluster;
    const options = { bootstrapServers, dialer: memoryDial(brokers, { clock }), clock };
    const producer = await clock.run(connectProducer({ ...options, transactionalId: "t" }));
    const aborted = producer.transaction(async (transaction) => {
      await transaction.send({ topic: "orders", value: "a" });
      throw new Error("out of stock");
    });
    await expect(clock.run(aborted)).rejects.toThrow("out of stock");
    await clock.run(producer.close());
    cluster.appendRecords("orders", ["job"]);
    const a = await connect("a");
    expect(await a.fetch()).toBe("1-2#1");
    await a.acknowledge(1, GAP, ACCEPT);
    const request = { groups: [{ groupId, topics: null }] };
    expect(coordinator.call(DescribeShareGroupOffsets, request).groups[0]!.topics[0]!.partitions)
      .toMatchObject([{ startOffset: 0n, lag: 0n }]);
  });

  it("counts a delivery that ends with its connection", async () => {
    const { connect } = createQueue(2);
    const [a, b] = [await connect("a"), await connect("b")];
    await a.fetch(1);
    await a.close();
    expect(await b.fetch()).toBe("0-0#2 1-1#1");
  });

  for (const change of ["setLeader", "stop", "start"] as const) {
    it(`does not count a delivery that ends with ${change}()`, async () => {
      const { cluster, connect } = createQueue(3);
      const a = await connect("a");
      await a.fetch();
      await a.acknowledge(1, ACCEPT, RELEASE);
      if (change === "setLeader") cluster.setLeader("orders", 0, 2);
      else cluster[change](1);
      const b = await connect("b", cluster.findLeader("orders", 0));
      expect(await b.fetch()).toBe("0-0#1 2-2#2");
    });
  }

  it("rejects the requests that go to a former leader, or name a deleted topic", async () => {
    const { cluster, connect } = createQueue(1);
    const a = await connect("a");
    await a.fetch();
    cluster.setLeader("orders", 0, 2);
    expect(await a.acknowledge(0, ACCEPT)).toBe(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
    expect(await a.fetch()).toBe(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    cluster.deleteTopic("orders");
    expect(await a.fetch()).toBe(ErrorCode.UNKNOWN_TOPIC_ID);
  });

  it("shares partitions if it has more members, and removes those that are silent", () => {
    const coordinator = new GroupHarness();
    const joinAll = (memberIds: string) => {
      for (const memberId of memberIds) join(coordinator, memberId);
      return [...memberIds].map((memberId) => join(coordinator, memberId));
    };
    expect(joinAll("ab").map(({ length }) => length)).toEqual([2, 2]);
    expect(joinAll("abcdef").flat().sort()).toEqual([0, 0, 1, 1, 2, 3]);
    coordinator.nowMs = 45_000;
    expect(joinAll("f")).toEqual([[0, 1, 2, 3]]);
  });

  it("rejects the configs that it cannot honour", () => {
    expect(() => createQueue(1, { "share.auto.offset.reset": "none" })).toThrow("'earliest'");
    expect(() => createQueue(1, { "errors.deadletterqueue.topic.name": "dlq.a" }))
      .toThrow("does not implement");
  });
});
