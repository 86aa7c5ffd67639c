import { describe, expect, it } from "vitest";
import type { Api } from "kafka-wire";
import {
  ErrorCode,
  Fetch,
  InitProducerId,
  ListGroups,
  Metadata,
  OffsetFetch,
  Produce,
} from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { FakeCluster } from "kafka-wire/testing";
import { ZERO_UUID } from "../../codec/protocol/wire/mod.ts";
import { GROUP_APIS, GroupHarness } from "./groups/group_harness.ts";
import { call } from "./requests.ts";

const errorCode = ErrorCode.UNKNOWN_SERVER_ERROR;
const createCluster = () =>
  new FakeCluster({ brokers: 2, topics: [{ name: "orders", assignments: [[1], [1]] }] });

describe("An error fault", () => {
  it("rejects every partition of a Produce request without appending its records", async () => {
    const cluster = createCluster();
    const records = encodePlainBatch({ records: [{ timestamp: 0n }] });
    const partitionData = [0, 1].map((index) => ({ index, records }));
    const request = { acks: -1, timeoutMs: 0, topicData: [{ name: "orders", partitionData }] };
    const produce = () => call(cluster.broker(1), Produce, request, 12).responses[0];

    cluster.injectFault({ kind: "error", api: "Produce", errorCode });
    expect(produce()?.partitionResponses).toMatchObject([
      { index: 0, errorCode, baseOffset: -1n },
      { index: 1, errorCode, baseOffset: -1n },
    ]);
    expect(await cluster.readRecords("orders")).toEqual([]);
    expect(produce()?.partitionResponses).toMatchObject([{ errorCode: 0 }, { errorCode: 0 }]);
  });

  it("reports a Fetch error for the partition, without records", () => {
    const cluster = createCluster();
    cluster.appendRecords("orders", ["a"]);
    cluster.injectFault({ kind: "error", api: "Fetch", errorCode });
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1000 }];
    const request = { maxWaitMs: 500, minBytes: 1, topics: [{ topic: "orders", partitions }] };
    expect(call(cluster.broker(1), Fetch, request, 12)).toMatchObject({
      errorCode: 0,
      responses: [{ partitions: [{ errorCode, records: new Uint8Array(0) }] }],
    });
  });

  it("is counted across the brokers of a cluster, and keeps the brokers in Metadata", () => {
    const cluster = createCluster();
    cluster.injectFault({ kind: "error", api: "Metadata", errorCode, times: 2 });
    const responses = [2, 1, 2].map((id) => call(cluster.broker(id), Metadata, { topics: null }));
    expect(responses.map(({ topics }) => topics[0]?.errorCode)).toEqual([errorCode, errorCode, 0]);
    expect(responses[0]).toMatchObject({ errorCode: 0, brokers: [{ nodeId: 1 }, { nodeId: 2 }] });
  });

  const groupId = "billing";
  const member = { groupId, memberId: "m", generationId: 1 };
  const topics = <T>(partitions: T) => [{ name: "orders", topicId: ZERO_UUID, ...partitions }];
  const fetched = { groupId, topics: topics({ partitionIndexes: [0] }) };
  const protocols = [{ name: "range", metadata: new Uint8Array(0) }];
  /** For each version of a group API: a request, and the path of its error code. */
  const groupCases: Record<string, (version: number) => [request: object, path: string]> = {
    ConsumerGroupDescribe: () => [{ groupIds: [groupId] }, "groups.0.errorCode"],
    ConsumerGroupHeartbeat: () => [{ groupId, memberId: "m", memberEpoch: 1 }, "errorCode"],
    DeleteGroups: () => [{ groupsNames: [groupId] }, "results.0.errorCode"],
    DescribeGroups: () => [{ groups: [groupId] }, "groups.0.errorCode"],
    Heartbeat: () => [member, "errorCode"],
    JoinGroup: () => [
      { groupId, memberId: "", sessionTimeoutMs: 6000, protocolType: "consumer", protocols },
      "errorCode",
    ],
    LeaveGroup: (version) => [version < 3 ? member : { groupId, members: [member] }, "errorCode"],
    ListGroups: () => [{}, "errorCode"],
    OffsetCommit: () => [
      { groupId, topics: topics({ partitions: [{ partitionIndex: 0, committedOffset: 1n }] }) },
      "topics.0.partitions.0.errorCode",
    ],
    OffsetDelete: () => [{ groupId, topics: [] }, "errorCode"],
    OffsetFetch: (version) =>
      version >= 8
        ? [{ groups: [fetched] }, "groups.0.errorCode"]
        : [fetched, version < 2 ? "topics.0.partitions.0.errorCode" : "errorCode"],
    SyncGroup: () => [{ ...member, assignments: [] }, "errorCode"],
  };
  for (const api of GROUP_APIS as readonly Api<object, object>[]) {
    it(`puts the code where each version of ${api.name} has it, and creates no group`, () => {
      const cluster = createCluster();
      const broker = cluster.broker(cluster.findCoordinator(groupId)!.nodeId);
      const removeFault = cluster.injectFault({
        kind: "error",
        api: api.name,
        errorCode,
        times: Infinity,
      });
      const { minVersion, maxVersion } = broker.supportedApis.find((it) => it.apiKey === api.key)!;
      for (let version = minVersion; version <= maxVersion; version++) {
        const [request, path] = groupCases[api.name]!(version);
        expect(call(broker, api, request, version), `v${version}`).toHaveProperty(path, errorCode);
      }
      removeFault();
      expect(call(broker, ListGroups, {}).groups).toEqual([]);
    });
  }

  it("reports an unstable offset for the partition, in every version of OffsetFetch", () => {
    const group = new GroupHarness();
    group.commit();
    const errorCode = ErrorCode.UNSTABLE_OFFSET_COMMIT;
    group.broker.injectFault({ kind: "error", api: "OffsetFetch", errorCode, times: 2 });
    const expected = {
      errorCode: 0,
      topics: [{ partitions: [{ errorCode, committedOffset: -1n }] }],
    };
    expect(group.call(OffsetFetch, fetched, 7)).toMatchObject(expected);
    expect(group.call(OffsetFetch, { groups: [fetched] }, 9).groups).toMatchObject([expected]);
  });

  it("returns no producer ID and no partitions, and creates no topic", () => {
    const cluster = createCluster();
    cluster.configs.set(4, "", { "auto.create.topics.enable": "true" });
    for (const api of ["InitProducerId", "Metadata"]) {
      cluster.injectFault({ kind: "error", api, errorCode });
    }
    expect(call(cluster.broker(1), InitProducerId, { transactionalId: null }, 5))
      .toMatchObject({ errorCode, producerId: -1n, producerEpoch: -1 });
    const request = { topics: [{ name: "orders" }, { name: "new" }], allowAutoTopicCreation: true };
    expect(call(cluster.broker(1), Metadata, request).topics)
      .toMatchObject(Array(2).fill({ errorCode, partitions: [] }));
    expect(cluster.topic("new")).toBeUndefined();
  });
});

describe("An error fault with applied", () => {
  const fault = { kind: "error", errorCode, applied: true } as const;

  it("appends the records of a Produce request, and returns no offset", async () => {
    const cluster = createCluster();
    cluster.injectFault({ ...fault, api: "Produce" });
    const records = encodePlainBatch({ records: [{ timestamp: 0n }] });
    const topicData = [{ name: "orders", partitionData: [{ index: 0, records }] }];
    const { responses } = call(
      cluster.broker(1),
      Produce,
      { acks: -1, timeoutMs: 0, topicData },
      12,
    );
    expect(responses[0]?.partitionResponses).toMatchObject([{ errorCode, baseOffset: -1n }]);
    expect(await cluster.readRecords("orders")).toHaveLength(1);
  });

  it("stores a committed offset", () => {
    const group = new GroupHarness();
    group.broker.injectFault({ ...fault, api: "OffsetCommit" });
    expect(group.commit()).toBe(errorCode);
    expect(group.broker.cluster.offsets.list("billing")).toMatchObject([{ offset: 5n }]);
  });

  it("holds JoinGroup until the rebalance is complete, and returns no generation", () => {
    const group = new GroupHarness();
    const { memberId } = group.join()()!;
    group.broker.injectFault({ ...fault, api: "JoinGroup" });
    const joining = group.join();
    expect(joining()).toBeUndefined();
    expect(group.join({ memberId })()?.members).toHaveLength(2);
    expect(joining()).toMatchObject({ errorCode, generationId: -1, memberId: "" });
  });

  it("loses the assignment of a KIP-848 member, until it sends a full heartbeat", () => {
    const group = new GroupHarness();
    group.beat("a", 0, { subscribedTopicNames: [] });
    const subscription = { subscribedTopicNames: ["orders"] };
    group.broker.injectFault({ ...fault, api: "ConsumerGroupHeartbeat" });
    expect(group.beat("a", 1, subscription)).toMatchObject({ errorCode, assignment: null });
    expect(group.beat("a", 1, { topicPartitions: [] })).toMatchObject({
      memberEpoch: 2,
      assignment: null,
    });
    const full = { ...subscription, rebalanceTimeoutMs: 1000, topicPartitions: [] };
    expect(group.beat("a", 1, full).assignment?.topicPartitions).toHaveLength(1);
  });
});
