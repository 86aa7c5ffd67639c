import { describe, expect, it } from "vitest";
import type { Api } from "kafka-wire";
import { ErrorCode } from "kafka-wire/messages";
import * as messages from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { FakeCluster } from "kafka-wire/testing";
import { GROUP_APIS, TOPIC_APIS } from "../../codec/testing/faults/fault_target.ts";
import { GroupHarness } from "./groups/group_harness.ts";
import { call } from "./requests.ts";

const errorCode = ErrorCode.KAFKA_STORAGE_ERROR;
const records = encodePlainBatch({ records: [{ timestamp: 0n }] });

function createCluster(): FakeCluster {
  return new FakeCluster({ topics: ["a", "b"].map((name) => ({ name, partitions: 2 })) });
}

/** Sends a request that suits every API, because the encoder ignores the fields of the others. */
function send(cluster: FakeCluster, name: string, version: number, groupIds = ["g"]): unknown {
  const partitions = [0, 1].map((index) => ({
    ...{ index, partition: index, partitionIndex: index, records, leaderEpoch: 0, offset: 0n },
    ...{ fetchOffset: 0n, partitionMaxBytes: 1, timestamp: -1n, committedOffset: 1n },
    committedMetadata: "",
    ...name === "ShareFetch" && { partitionMaxBytes: 0 },
    acknowledgementBatches: [{ firstOffset: 0n, lastOffset: 0n, acknowledgeTypes: [1] }],
  }));
  const topics = cluster.topics.map((topic) => ({
    ...{ name: topic.name, topic: topic.name, topicId: topic.topicId, partitionIndexes: [0, 1] },
    ...{
      partitions: name === "AddPartitionsToTxn" ? [0, 1] : partitions,
      partitionData: partitions,
    },
  }));
  const groupId = groupIds[0]!;
  const producer = { transactionalId: "t", producerId: 0n, producerEpoch: 0 };
  const member = { groupId, memberId: "", generationId: 1 };
  const share = { groupId, memberId: "a", shareSessionEpoch: 1, topics, forgottenTopicsData: [] };
  const shareFetch = { ...share, maxWaitMs: 0, minBytes: 1, maxRecords: 1, batchSize: 1 };
  const requests: Record<string, object> = {
    AddOffsetsToTxn: { ...producer, groupId },
    AddPartitionsToTxn: version < 4
      ? {
        v3AndBelowTransactionalId: "t",
        v3AndBelowProducerId: 0n,
        v3AndBelowProducerEpoch: 0,
        v3AndBelowTopics: topics,
      }
      : { transactions: [{ ...producer, topics }] },
    ConsumerGroupDescribe: { groupIds },
    ConsumerGroupHeartbeat: { ...member, memberEpoch: 1 },
    DeleteGroups: { groupsNames: groupIds },
    DescribeGroups: { groups: groupIds },
    Fetch: { topics, maxWaitMs: 0, minBytes: 1 },
    FindCoordinator: version < 4 ? { key: groupId } : { coordinatorKeys: groupIds },
    JoinGroup: { ...member, sessionTimeoutMs: 6000, protocolType: "", protocols: [] },
    LeaveGroup: version < 3 ? member : { groupId, members: [] },
    Metadata: { topics: topics.map(({ name }) => ({ name })) },
    OffsetFetch: version < 8
      ? { groupId, topics }
      : { groups: groupIds.map((groupId) => ({ groupId, topics })) },
    Produce: { topicData: topics, acks: -1, timeoutMs: 0 },
    ShareAcknowledge: share,
    ShareFetch: shareFetch,
    ShareGroupDescribe: { groupIds, includeAuthorizedOperations: false },
    ShareGroupHeartbeat: { ...member, memberEpoch: 1 },
    SyncGroup: { ...member, assignments: [] },
    TxnOffsetCommit: { ...producer, groupId, topics },
  };
  if (name === "ShareAcknowledge" || name === "ShareFetch") {
    // The request needs a session, whose opening must not use up a fault.
    cluster.shareSessions.open({ nodeId: 1, groupId, memberId: "a" });
  }
  const request = requests[name] ?? { ...member, topics, replicaId: -1, timeoutMs: 0 };
  return call(cluster.broker(1), getApi(name), request, version);
}

function getApi(name: string): Api<object, unknown> {
  return Reflect.get(messages, name);
}

function listVersions(name: string): number[] {
  const { minVersion, maxVersion } = createCluster().broker(1).supportedApis
    .find(({ apiKey }) => apiKey === getApi(name).key)!;
  return Array.from({ length: maxVersion - minVersion + 1 }, (_, i) => minVersion + i);
}

/** Returns the array indexes that lead to each occurrence of the injected code. */
function findInjected(value: unknown, path = ""): string[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => {
    if (/errorCode$/i.test(key)) return child === errorCode ? [path] : [];
    return findInjected(child, Array.isArray(value) ? path + key : path);
  });
}

describe("A fault with a target", () => {
  for (const api of TOPIC_APIS) {
    it(`rejects one partition or one topic in every version of ${api}`, () => {
      for (const version of listVersions(api)) {
        const cluster = createCluster();
        send(cluster, "OffsetCommit", 9); // OffsetDelete needs the group.
        const count = () => findInjected(send(cluster, api, version)).length;
        cluster.injectFault({ kind: "error", api, errorCode, topic: "other" });
        cluster.injectFault({ kind: "error", api, errorCode, topic: "b", partition: 1 });
        cluster.injectFault({ kind: "error", api, errorCode, topic: "b" });
        expect([version, count(), count(), count()])
          .toEqual([version, 1, api === "Metadata" ? 1 : 2, 0]);
      }
    });
  }

  for (const api of GROUP_APIS) {
    it(`rejects only the requests of one group in every version of ${api}`, () => {
      for (const version of listVersions(api)) {
        const cluster = createCluster();
        const isRejected = (groupId: string) =>
          findInjected(send(cluster, api, version, [groupId])).length > 0;
        cluster.injectFault({ kind: "error", api, errorCode, groupId: "g" });
        expect([version, ...["other", "g", "g"].map(isRejected)])
          .toEqual([version, false, true, false]);
      }
    });
  }

  for (const applied of [false, true]) {
    it(`appends to the other partitions once, with applied: ${applied}`, async () => {
      const cluster = createCluster();
      const target = { topic: "b", partition: 0 };
      cluster.injectFault({ kind: "error", api: "Produce", errorCode, applied, ...target });
      expect(findInjected(send(cluster, "Produce", 13))).toEqual(["10"]);
      expect(await cluster.readRecords("a")).toHaveLength(2);
      expect((await cluster.readRecords("b")).map(({ partition }) => partition))
        .toEqual(applied ? [0, 1] : [1]);
    });
  }

  it("deletes the other groups of a request", () => {
    const cluster = createCluster();
    for (const groupId of ["f", "g"]) send(cluster, "OffsetCommit", 9, [groupId]);
    cluster.injectFault({ kind: "error", api: "DeleteGroups", errorCode, groupId: "g" });
    expect(findInjected(send(cluster, "DeleteGroups", 2, ["f", "g"]))).toEqual(["1"]);
    expect(["f", "g"].map((groupId) => cluster.offsets.list(groupId).length)).toEqual([0, 4]);
  });

  it("keeps the offset of the one partition for which OffsetDelete fails", () => {
    const cluster = createCluster();
    send(cluster, "OffsetCommit", 9);
    const target = { groupId: "g", topic: "a", partition: 1 };
    cluster.injectFault({ kind: "error", api: "OffsetDelete", errorCode, ...target });
    send(cluster, "OffsetDelete", 0);
    expect(cluster.offsets.list("g")).toMatchObject([{ topic: "a", partition: 1 }]);
  });

  it("applies to any API of its target if it has no api", () => {
    const cluster = createCluster();
    const group = new GroupHarness(cluster.broker(1));
    cluster.injectFault({ kind: "close", groupId: "g", times: Infinity });
    expect(group.join()()?.errorCode).toBe(ErrorCode.NONE);
    expect(group.call(messages.FindCoordinator, { keyType: 1, key: "g" }, 3).nodeId).toBe(1);
    expect(group.join({ groupId: "g" })()).toBe(undefined);
  });

  it("is rejected if no request could match it", () => {
    const cluster = createCluster();
    expect(() => cluster.injectFault({ kind: "close", api: "Heartbeat", topic: "a" }))
      .toThrow("unless api is one of AddPartitionsToTxn");
    expect(() => cluster.injectFault({ kind: "close", partition: 0 })).toThrow("topic");
    expect(() => cluster.injectFault({ kind: "refuse", topic: "a" } as never)).toThrow("topic");
  });
});
