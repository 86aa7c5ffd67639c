// Calls every built-in API of FakeBroker at every supported version. The group APIs, which depend
// on each other, have their own matrix in groups/all_versions.test.ts.

import { describe, expect, it } from "vitest";
import type { Api } from "kafka-wire";
import * as messages from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { FakeBroker } from "kafka-wire/testing";
import { findApi } from "../../codec/protocol/frame/mod.ts";
import { ZERO_UUID } from "../../codec/protocol/wire/mod.ts";
import { GROUP_APIS } from "./groups/group_harness.ts";
import { call } from "./requests.ts";

const { ErrorCode } = messages;
const THROTTLE_MS = 42;
const TOPIC_ID = "AAAAAAAAAAAAAAAAAAAAMQ";
const CLUSTER_ID = "a2Fma2Etd2lyZS10ZXN0MQ";
const ANY_ACL = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 1,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};

const ok = { errorCode: ErrorCode.NONE };
const noAuthorizer = { errorCode: ErrorCode.SECURITY_DISABLED };
const node = { host: "localhost", port: 9092 };
const resource = { resourceType: 2, resourceName: "orders" };
/** This producer has an open transaction that includes the group `g`. */
const producer = { transactionalId: "tx", producerId: 0n, producerEpoch: 0 };
/** The share group `s` starts at offset 0 of partition 0. */
const shareMember = {
  groupId: "s",
  memberId: "a",
  shareSessionEpoch: 0,
  topics: [{ topicId: TOPIC_ID, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] }],
};
const batch = encodePlainBatch({
  records: [{ timestamp: 1000n, value: Uint8Array.of(1) }, { timestamp: 3000n }],
});

/** Returns the `topics` of a request or a response for one partition of "orders". */
const forPartition = (partition: unknown) => ({
  topics: [{ name: "orders", partitions: [partition] }],
});

/** For each API and version, a request and the fields that its response must have. */
const EXCHANGES: Record<string, (version: number) => [request: object, response: object]> = {
  AddOffsetsToTxn: () => [{ ...producer, groupId: "g" }, ok],
  AddPartitionsToTxn(version) {
    const { topics } = forPartition(1);
    const topicResults = [{ resultsByPartition: [{ partitionIndex: 1, partitionErrorCode: 0 }] }];
    if (version >= 4) {
      return [
        { transactions: [{ ...producer, topics }] },
        { resultsByTransaction: [{ topicResults }] },
      ];
    }
    const request = {
      v3AndBelowTransactionalId: producer.transactionalId,
      v3AndBelowProducerId: producer.producerId,
      v3AndBelowProducerEpoch: producer.producerEpoch,
      v3AndBelowTopics: topics,
    };
    return [request, { resultsByTopicV3AndBelow: topicResults }];
  },
  AlterConfigs: () => [
    { resources: [{ ...resource, configs: [] }], validateOnly: false },
    { responses: [{ ...ok, ...resource, errorMessage: null }] },
  ],
  AlterPartitionReassignments: () => [
    forPartition({ partitionIndex: 0, replicas: [1] }),
    { responses: [{ partitions: [ok] }] },
  ],
  AlterShareGroupOffsets: () => [
    {
      groupId: "s",
      topics: [{ topicName: "orders", partitions: [{ partitionIndex: 0, startOffset: 1n }] }],
    },
    { ...ok, responses: [{ topicId: TOPIC_ID, partitions: [ok] }] },
  ],
  ApiVersions: (version) => [
    { clientSoftwareName: "a", clientSoftwareVersion: "1" },
    { ...ok, finalizedFeaturesEpoch: version < 3 ? -1n : 0n },
  ],
  CreateAcls() {
    const acl = { ...resource, principal: "User:a", host: "*", operation: 3, permissionType: 3 };
    return [{ creations: [acl] }, { results: [noAuthorizer] }];
  },
  CreatePartitions: () => [
    {
      timeoutMs: 1,
      validateOnly: false,
      topics: [{ name: "orders", count: 3, assignments: null }],
    },
    { results: [{ name: "orders", ...ok, errorMessage: null }] },
  ],
  CreateTopics(version) {
    const fields = { numPartitions: 2, replicationFactor: 1, assignments: [], configs: [] };
    const topicId = version < 7 ? ZERO_UUID : expect.not.stringContaining(ZERO_UUID);
    const topics = [
      { name: "new", topicId, ...ok, errorMessage: null, numPartitions: version < 5 ? -1 : 2 },
      { name: "orders", topicId: ZERO_UUID, errorCode: ErrorCode.TOPIC_ALREADY_EXISTS },
    ];
    return [{ topics: topics.map(({ name }) => ({ name, ...fields })) }, { topics }];
  },
  DeleteAcls: () => [{ filters: [ANY_ACL] }, { filterResults: [noAuthorizer] }],
  DeleteRecords: () => [
    { timeoutMs: 1, ...forPartition({ partitionIndex: 0, offset: 1n }) },
    forPartition({ ...ok, lowWatermark: 1n }),
  ],
  DeleteTopics(version) {
    const topics = [{ name: null, topicId: TOPIC_ID }, { name: "absent", topicId: ZERO_UUID }];
    const responses = [
      { name: "orders", topicId: version < 6 ? ZERO_UUID : TOPIC_ID, ...ok, errorMessage: null },
      { name: "absent", topicId: ZERO_UUID, errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION },
    ];
    return [
      { timeoutMs: 1, ...version < 6 ? { topicNames: ["orders", "absent"] } : { topics } },
      { responses },
    ];
  },
  DescribeAcls: () => [ANY_ACL, noAuthorizer],
  DescribeCluster: () => [
    { includeClusterAuthorizedOperations: true },
    {
      ...ok,
      clusterId: CLUSTER_ID,
      controllerId: 1,
      brokers: [{ brokerId: 1, ...node, rack: "r1" }],
      clusterAuthorizedOperations: 8096,
    },
  ],
  DescribeConfigs(version) {
    const config = { name: "retention.ms", value: "7" };
    const synonyms = [{ ...config, source: 1 }];
    const configs = [{ ...config, configSource: 1, synonyms, configType: version < 3 ? 0 : 5 }];
    return [
      { resources: [{ ...resource, configurationKeys: [config.name] }], includeSynonyms: true },
      { results: [{ ...ok, ...resource, errorMessage: "", configs }] },
    ];
  },
  DescribeLogDirs: () => [
    { topics: [{ topic: "orders", partitions: [0] }] },
    { results: [forPartition({ partitionSize: BigInt(batch.length) })] },
  ],
  DescribeProducers: () => [
    { topics: [{ name: "orders", partitionIndexes: [0] }] },
    forPartition(ok),
  ],
  DescribeShareGroupOffsets: (version) => [
    { groups: [{ groupId: "s", topics: null }] },
    { groups: [{ topics: [{ partitions: [{ startOffset: 0n, lag: version < 1 ? -1n : 2n }] }] }] },
  ],
  DescribeTopicPartitions: () => [
    { topics: [], responsePartitionLimit: 1 },
    { topics: [{ topicId: TOPIC_ID }], nextCursor: { topicName: "orders", partitionIndex: 1 } },
  ],
  DescribeTransactions: () => [
    { transactionalIds: ["tx"] },
    { transactionStates: [{ ...producer, transactionTimeoutMs: 1000 }] },
  ],
  ElectLeaders: () => [
    { topicPartitions: [{ topic: "orders", partitions: [0] }] },
    {
      replicaElectionResults: [{ partitionResult: [{ errorCode: ErrorCode.ELECTION_NOT_NEEDED }] }],
    },
  ],
  EndTxn: (
    version,
  ) => [{ ...producer, committed: true }, { ...ok, producerEpoch: version < 5 ? -1 : 1 }],
  Fetch(version) {
    const topic = version < 13 ? { topic: "orders" } : { topicId: TOPIC_ID };
    const partitions = [{ partition: 0, fetchOffset: 1n, partitionMaxBytes: 1 << 20 }];
    const records = Uint8Array.of(...batch.subarray(0, 12), 0, 0, 0, 0, ...batch.subarray(16));
    const offsets = {
      highWatermark: 2n,
      lastStableOffset: 2n,
      logStartOffset: version < 5 ? -1n : 0n,
    };
    return [
      { maxWaitMs: 500, minBytes: 1, topics: [{ ...topic, partitions }] },
      { responses: [{ ...topic, partitions: [{ ...ok, ...offsets, records }] }] },
    ];
  },
  FindCoordinator(version) {
    const found = { nodeId: 1, ...node, ...ok };
    if (version < 4) return [{ key: "a" }, { ...found, errorMessage: version < 1 ? "" : "NONE" }];
    const coordinators = ["a", "b"].map((key) => ({ key, ...found, errorMessage: "" }));
    return [{ coordinatorKeys: ["a", "b"] }, { coordinators }];
  },
  IncrementalAlterConfigs() {
    const configs = [{ name: "retention.ms", configOperation: 1, value: null }];
    return [
      { resources: [{ ...resource, configs }], validateOnly: false },
      { responses: [{ ...ok, ...resource, errorMessage: null }] },
    ];
  },
  InitProducerId: () => [
    { transactionalId: "new", transactionTimeoutMs: 1000 },
    { ...ok, producerId: 1n, producerEpoch: 0 },
  ],
  ListConfigResources: (version) =>
    version === 0
      ? [{}, { ...ok, configResources: [] }]
      : [{ resourceTypes: [2] }, { ...ok, configResources: [resource] }],
  ListOffsets: (version) => [
    { replicaId: -1, ...forPartition({ partitionIndex: 0, timestamp: 2000n }) },
    forPartition({ ...ok, timestamp: 3000n, offset: 1n, leaderEpoch: version < 4 ? -1 : 0 }),
  ],
  ListPartitionReassignments: () => [{}, { topics: [] }],
  ListTransactions: () => [
    { stateFilters: [], producerIdFilters: [] },
    { transactionStates: [{ transactionalId: "tx", transactionState: "Ongoing" }] },
  ],
  Metadata(version) {
    const replicas = { leaderId: 1, replicaNodes: [1], isrNodes: [1], offlineReplicas: [] };
    const partitions = [0, 1].map((partitionIndex) => ({ ...ok, partitionIndex, ...replicas }));
    return [
      { topics: [{ name: "orders" }] },
      {
        brokers: [{ nodeId: 1, ...node, rack: version < 1 ? null : "r1" }],
        clusterId: version < 2 ? null : CLUSTER_ID,
        controllerId: version < 1 ? -1 : 1,
        topics: [{
          ...ok,
          name: "orders",
          topicId: version < 10 ? ZERO_UUID : TOPIC_ID,
          partitions,
        }],
      },
    ];
  },
  OffsetForLeaderEpoch: () => [
    { topics: [{ topic: "orders", partitions: [{ partition: 0, leaderEpoch: 0 }] }] },
    { topics: [{ partitions: [{ ...ok, leaderEpoch: 0, endOffset: 2n }] }] },
  ],
  Produce(version) {
    const topic = version < 13 ? { name: "orders" } : { topicId: TOPIC_ID };
    const topicData = [{ ...topic, partitionData: [{ index: 0, records: batch }] }];
    const offsets = {
      baseOffset: 2n,
      logAppendTimeMs: -1n,
      logStartOffset: version < 5 ? -1n : 0n,
    };
    return [
      { acks: -1, timeoutMs: 1000, topicData },
      { responses: [{ ...topic, partitionResponses: [{ ...ok, ...offsets }] }] },
    ];
  },
  SaslAuthenticate: () => [
    { authBytes: new Uint8Array(0) },
    { errorCode: ErrorCode.ILLEGAL_SASL_STATE },
  ],
  SaslHandshake: () => [{ mechanism: "PLAIN" }, { errorCode: ErrorCode.ILLEGAL_SASL_STATE }],
  ShareAcknowledge: () => [
    { ...shareMember, shareSessionEpoch: 1 },
    { errorCode: ErrorCode.SHARE_SESSION_NOT_FOUND },
  ],
  ShareFetch: () => [
    {
      ...shareMember,
      maxWaitMs: 0,
      minBytes: 1,
      maxRecords: 1,
      batchSize: 1,
      forgottenTopicsData: [],
    },
    { responses: [{ partitions: [{ acquiredRecords: [{ firstOffset: 0n, lastOffset: 1n }] }] }] },
  ],
  ShareGroupDescribe: () => [
    { groupIds: ["s"], includeAuthorizedOperations: false },
    { groups: [{ ...ok, groupState: "Empty" }] },
  ],
  ShareGroupHeartbeat: () => [
    { ...shareMember, memberEpoch: 0, subscribedTopicNames: ["orders"] },
    { ...ok, assignment: { topicPartitions: [{ partitions: [0] }] } },
  ],
  TxnOffsetCommit(version) {
    const topic = version < 6 ? { name: "orders" } : { topicId: TOPIC_ID };
    const partitions = [{ partitionIndex: 0, committedOffset: 1n, committedMetadata: null }];
    return [
      { ...producer, groupId: "g", topics: [{ ...topic, partitions }] },
      { topics: [{ ...topic, partitions: [{ partitionIndex: 0, ...ok }] }] },
    ];
  },
};

function createBroker(): FakeBroker {
  const broker = new FakeBroker({
    clusterId: CLUSTER_ID,
    rack: "r1",
    topics: [{
      name: "orders",
      topicId: TOPIC_ID,
      partitions: 2,
      configs: { "retention.ms": "7" },
    }],
    throttleTimeMs: THROTTLE_MS,
  });
  broker.cluster.topic("orders")!.partitions[0]!.log.append(batch);
  call(broker, messages.InitProducerId, { transactionalId: "tx", transactionTimeoutMs: 1000 }, 5);
  call(broker, messages.AddOffsetsToTxn, { ...producer, groupId: "g" });
  const partitions = [{ partitionIndex: 0, startOffset: 0n }];
  call(broker, messages.AlterShareGroupOffsets, {
    groupId: "s",
    topics: [{ topicName: "orders", partitions }],
  });
  return broker;
}

describe("A FakeBroker", () => {
  for (const { apiKey, minVersion, maxVersion } of new FakeBroker().supportedApis) {
    if (GROUP_APIS.some(({ key }) => key === apiKey)) continue;
    const { name } = findApi(apiKey)!;
    const api: Api<object, { throttleTimeMs?: number }> = Reflect.get(messages, name);

    it(`responds to every version of ${name}, with its throttle time`, () => {
      for (let version = minVersion; version <= maxVersion; version++) {
        const broker = createBroker();
        const [request, expected] = EXCHANGES[name]!(version);
        const response = call(broker, api, request, version);
        expect(response, `v${version}`).toMatchObject(expected);
        expect(broker.closeReasons).toEqual([]);
        if (version < maxVersion || name.startsWith("Sasl")) continue;
        expect(response.throttleTimeMs).toBe(THROTTLE_MS);
      }
    });

    it(`reports an injected error code in every version of ${name}`, () => {
      const broker = createBroker();
      broker.injectFault({ kind: "error", api: name, errorCode: 9999, times: Infinity });
      for (let version = minVersion; version <= maxVersion; version++) {
        const response = call(broker, api, EXCHANGES[name]!(version)[0], version);
        const json = JSON.stringify(response, (_, it) => typeof it === "bigint" ? `${it}` : it);
        expect(json, `v${version}`).toMatch(/rrorCode":9999/);
      }
    });
  }
});
