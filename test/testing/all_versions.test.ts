// Calls every built-in API of FakeBroker at every supported version. The group APIs, which depend
// on each other, have their own matrix in groups/all_versions.test.ts.

import { describe, expect, it } from "vitest";
import { AddOffsetsToTxn } from "../../codec/protocol/messages/add-offsets-to-txn.ts";
import { AddPartitionsToTxn } from "../../codec/protocol/messages/add-partitions-to-txn.ts";
import { AlterClientQuotas } from "../../codec/protocol/messages/alter-client-quotas.ts";
import { AlterConfigs } from "../../codec/protocol/messages/alter-configs.ts";
import { AlterPartitionReassignments } from "../../codec/protocol/messages/alter-partition-reassignments.ts";
import { AlterUserScramCredentials } from "../../codec/protocol/messages/alter-user-scram-credentials.ts";
import { ApiVersions } from "../../codec/protocol/messages/api-versions.ts";
import { CreateAcls } from "../../codec/protocol/messages/create-acls.ts";
import { CreatePartitions } from "../../codec/protocol/messages/create-partitions.ts";
import { CreateTopics } from "../../codec/protocol/messages/create-topics.ts";
import { DeleteAcls } from "../../codec/protocol/messages/delete-acls.ts";
import { DeleteRecords } from "../../codec/protocol/messages/delete-records.ts";
import { DeleteTopics } from "../../codec/protocol/messages/delete-topics.ts";
import { DescribeAcls } from "../../codec/protocol/messages/describe-acls.ts";
import { DescribeClientQuotas } from "../../codec/protocol/messages/describe-client-quotas.ts";
import { DescribeCluster } from "../../codec/protocol/messages/describe-cluster.ts";
import { DescribeConfigs } from "../../codec/protocol/messages/describe-configs.ts";
import { DescribeProducers } from "../../codec/protocol/messages/describe-producers.ts";
import { DescribeTopicPartitions } from "../../codec/protocol/messages/describe-topic-partitions.ts";
import { DescribeTransactions } from "../../codec/protocol/messages/describe-transactions.ts";
import { DescribeUserScramCredentials } from "../../codec/protocol/messages/describe-user-scram-credentials.ts";
import { ElectLeaders } from "../../codec/protocol/messages/elect-leaders.ts";
import { EndTxn } from "../../codec/protocol/messages/end-txn.ts";
import { Fetch } from "../../codec/protocol/messages/fetch.ts";
import { FindCoordinator } from "../../codec/protocol/messages/find-coordinator.ts";
import { IncrementalAlterConfigs } from "../../codec/protocol/messages/incremental-alter-configs.ts";
import { InitProducerId } from "../../codec/protocol/messages/init-producer-id.ts";
import { ListConfigResources } from "../../codec/protocol/messages/list-config-resources.ts";
import { ListOffsets } from "../../codec/protocol/messages/list-offsets.ts";
import { ListPartitionReassignments } from "../../codec/protocol/messages/list-partition-reassignments.ts";
import { ListTransactions } from "../../codec/protocol/messages/list-transactions.ts";
import { Metadata } from "../../codec/protocol/messages/metadata.ts";
import { OffsetForLeaderEpoch } from "../../codec/protocol/messages/offset-for-leader-epoch.ts";
import { Produce } from "../../codec/protocol/messages/produce.ts";
import { SaslAuthenticate } from "../../codec/protocol/messages/sasl-authenticate.ts";
import { SaslHandshake } from "../../codec/protocol/messages/sasl-handshake.ts";
import { TxnOffsetCommit } from "../../codec/protocol/messages/txn-offset-commit.ts";
import { encodePlainBatch } from "../../codec/protocol/records/mod.ts";
import { FakeBroker } from "../../codec/testing/mod.ts";
import { type Api, ZERO_UUID } from "../../codec/protocol/wire/mod.ts";
import { GROUP_APIS } from "./groups/harness.ts";
import { call } from "./requests.ts";

const THROTTLE_MS = 42;
const TOPIC_ID = "AAAAAAAAAAAAAAAAAAAAMQ";
const CLUSTER_ID = "a2Fma2Etd2lyZS10ZXN0MQ";

interface Row {
  readonly api: Api<never, unknown>;
  readonly versions: readonly [from: number, to: number];
  /** The first version whose response has a throttle time. */
  readonly throttlesFrom: number;
  call(broker: FakeBroker, version: number): { throttleTimeMs?: number };
  /** The expected response. Fields that a version lacks have their default values. */
  expected(version: number): object;
}

function row<Req, Res extends object>(
  api: Api<Req, Res>,
  spec: Pick<Row, "versions" | "throttlesFrom"> & {
    request: (version: number) => Req;
    expected: (version: number) => object;
  },
): Row {
  const { request, ...rest } = spec;
  return { ...rest, api, call: (broker, version) => call(broker, api, request(version), version) };
}

const node = { host: "localhost", port: 9092 };
/** This producer has an open transaction that includes the group `g`. */
const producer = { transactionalId: "tx", producerId: 0n, producerEpoch: 0 };
const batch = encodePlainBatch({
  records: [{ timestamp: 1000n, value: Uint8Array.of(1) }, { timestamp: 3000n }],
});

const ANY_ACL = {
  resourceTypeFilter: 1,
  resourceNameFilter: null,
  patternTypeFilter: 1,
  principalFilter: null,
  hostFilter: null,
  operation: 1,
  permissionType: 1,
};
const noAuthorizer = { errorCode: 54 };
const ok = { errorCode: 0 };

/** The API, its versions, a request and the expected response. */
const adminRows: readonly Row[] = ([
  [CreateAcls, 1, 3, {
    creations: [{
      resourceType: 2,
      resourceName: "a",
      principal: "User:a",
      host: "*",
      operation: 3,
      permissionType: 3,
    }],
  }, { results: [noAuthorizer] }],
  [DescribeAcls, 1, 3, ANY_ACL, noAuthorizer],
  [DeleteAcls, 1, 3, { filters: [ANY_ACL] }, { filterResults: [noAuthorizer] }],
  [AlterClientQuotas, 0, 1, {
    entries: [{ entity: [{ entityType: "user", entityName: null }], ops: [] }],
    validateOnly: false,
  }, { entries: [ok] }],
  [DescribeClientQuotas, 0, 1, { components: [], strict: false }, { entries: [] }],
  [AlterUserScramCredentials, 0, 0, { deletions: [{ name: "a", mechanism: 1 }], upsertions: [] }, {
    results: [{ errorCode: 91 }],
  }],
  [DescribeUserScramCredentials, 0, 0, { users: null }, { results: [] }],
  [AlterPartitionReassignments, 0, 1, {
    topics: [{ name: "orders", partitions: [{ partitionIndex: 0, replicas: [1] }] }],
  }, { responses: [{ partitions: [ok] }] }],
  [ListPartitionReassignments, 0, 0, {}, { topics: [] }],
  [ElectLeaders, 0, 2, { topicPartitions: [{ topic: "orders", partitions: [0] }] }, {
    replicaElectionResults: [{ partitionResult: [{ errorCode: 84 }] }],
  }],
  [ListTransactions, 0, 2, { stateFilters: [], producerIdFilters: [] }, {
    transactionStates: [{ transactionalId: "tx", transactionState: "Ongoing" }],
  }],
  [DescribeTransactions, 0, 0, { transactionalIds: ["tx"] }, {
    transactionStates: [{ ...producer, transactionTimeoutMs: 1000 }],
  }],
  [DescribeProducers, 0, 0, { topics: [{ name: "orders", partitionIndexes: [0] }] }, {
    topics: [{ partitions: [ok] }],
  }],
  [DescribeTopicPartitions, 0, 0, { topics: [], responsePartitionLimit: 1 }, {
    topics: [{ topicId: TOPIC_ID }],
    nextCursor: { topicName: "orders", partitionIndex: 1 },
  }],
] as const).map(([api, from, to, request, expected]) =>
  row(api as Api<object, object>, {
    versions: [from, to],
    throttlesFrom: 0,
    request: () => request,
    expected: () => expected,
  })
);

const rows: readonly Row[] = [
  ...adminRows,
  row(Produce, {
    versions: [3, 13],
    throttlesFrom: 1,
    request: (version) => ({
      acks: -1,
      timeoutMs: 1000,
      topicData: [{
        ...version < 13 ? { name: "orders" } : { topicId: TOPIC_ID },
        partitionData: [{ index: 0, records: batch }],
      }],
    }),
    expected: (version) => ({
      responses: [{
        ...version < 13 ? { name: "orders" } : { topicId: TOPIC_ID },
        partitionResponses: [{
          index: 0,
          errorCode: 0,
          baseOffset: 2n,
          logAppendTimeMs: -1n,
          logStartOffset: version < 5 ? -1n : 0n,
          errorMessage: null,
        }],
      }],
    }),
  }),
  row(Fetch, {
    versions: [4, 18],
    throttlesFrom: 1,
    request: (version) => ({
      maxWaitMs: 500,
      minBytes: 1,
      ...version < 15 ? { replicaId: -1 } : {},
      topics: [{
        ...version < 13 ? { topic: "orders" } : { topicId: TOPIC_ID },
        partitions: [{ partition: 0, fetchOffset: 1n, partitionMaxBytes: 1 << 20 }],
      }],
    }),
    expected: (version) => ({
      responses: [{
        ...version < 13 ? { topic: "orders" } : { topicId: TOPIC_ID },
        partitions: [{
          partitionIndex: 0,
          errorCode: 0,
          highWatermark: 2n,
          lastStableOffset: 2n,
          logStartOffset: version < 5 ? -1n : 0n,
          abortedTransactions: null,
          preferredReadReplica: -1,
          records: Uint8Array.of(...batch.subarray(0, 12), 0, 0, 0, 0, ...batch.subarray(16)),
        }],
      }],
    }),
  }),
  row(ListOffsets, {
    versions: [1, 11],
    throttlesFrom: 2,
    request: () => ({
      replicaId: -1,
      topics: [{ name: "orders", partitions: [{ partitionIndex: 0, timestamp: 2000n }] }],
    }),
    expected: (version) => ({
      topics: [{
        name: "orders",
        partitions: [{
          partitionIndex: 0,
          errorCode: 0,
          timestamp: 3000n,
          offset: 1n,
          leaderEpoch: version < 4 ? -1 : 0,
        }],
      }],
    }),
  }),
  row(Metadata, {
    versions: [0, 13],
    throttlesFrom: 3,
    request: () => ({ topics: [{ name: "orders" }] }),
    expected: (version) => ({
      brokers: [{ nodeId: 1, ...node, rack: version < 1 ? null : "r1" }],
      clusterId: version < 2 ? null : CLUSTER_ID,
      controllerId: version < 1 ? -1 : 1,
      topics: [{
        errorCode: 0,
        name: "orders",
        topicId: version < 10 ? ZERO_UUID : TOPIC_ID,
        isInternal: false,
        partitions: [0, 1].map((partitionIndex) => ({
          errorCode: 0,
          partitionIndex,
          leaderId: 1,
          leaderEpoch: version < 7 ? -1 : 0,
          replicaNodes: [1],
          isrNodes: [1],
          offlineReplicas: [],
        })),
      }],
    }),
  }),
  row(FindCoordinator, {
    versions: [0, 6],
    throttlesFrom: 1,
    request: (version) => version < 4 ? { key: "group" } : { coordinatorKeys: ["group", "other"] },
    expected: (version) => {
      const found = { nodeId: 1, ...node, errorCode: 0 };
      if (version < 4) {
        return { ...found, errorMessage: version < 1 ? "" : "NONE", coordinators: [] };
      }
      return {
        coordinators: ["group", "other"].map((key) => ({ key, ...found, errorMessage: "" })),
      };
    },
  }),
  row(SaslHandshake, {
    versions: [0, 1],
    throttlesFrom: Infinity,
    request: () => ({ mechanism: "PLAIN" }),
    expected: () => ({ errorCode: 34, mechanisms: [] }),
  }),
  row(ApiVersions, {
    versions: [0, 5],
    throttlesFrom: 1,
    request: () => ({ clientSoftwareName: "a", clientSoftwareVersion: "1" }),
    expected: (version) => ({
      errorCode: 0,
      apiKeys: new FakeBroker().supportedApis
        .map((api) => api.apiKey === 0 ? { ...api, minVersion: 0 } : api),
      finalizedFeaturesEpoch: version < 3 ? -1n : 0n,
    }),
  }),
  row(CreateTopics, {
    versions: [2, 7],
    throttlesFrom: 2,
    request: () => ({
      topics: [
        { name: "new", numPartitions: 2, replicationFactor: 1, assignments: [], configs: [] },
        { name: "orders", numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] },
      ],
      timeoutMs: 1000,
    }),
    expected: (version) => ({
      topics: [
        {
          name: "new",
          topicId: version < 7 ? ZERO_UUID : expect.not.stringContaining(ZERO_UUID),
          errorCode: 0,
          errorMessage: null,
          numPartitions: version < 5 ? -1 : 2,
          replicationFactor: version < 5 ? -1 : 1,
        },
        {
          name: "orders",
          topicId: ZERO_UUID,
          errorCode: 36,
          errorMessage: "Topic 'orders' already exists.",
          numPartitions: -1,
          replicationFactor: -1,
        },
      ],
    }),
  }),
  row(DeleteTopics, {
    versions: [1, 6],
    throttlesFrom: 1,
    request: (version) =>
      version < 6 ? { topicNames: ["orders", "absent"], timeoutMs: 1000 } : {
        topics: [{ name: null, topicId: TOPIC_ID }, { name: "absent", topicId: ZERO_UUID }],
        timeoutMs: 1000,
      },
    expected: (version) => ({
      responses: [
        {
          name: "orders",
          topicId: version < 6 ? ZERO_UUID : TOPIC_ID,
          errorCode: 0,
          errorMessage: null,
        },
        {
          name: "absent",
          topicId: ZERO_UUID,
          errorCode: 3,
          errorMessage: version < 5 ? null : "This server does not host this topic-partition.",
        },
      ],
    }),
  }),
  row(ListConfigResources, {
    versions: [0, 1],
    throttlesFrom: 0,
    request: (version) => version === 0 ? {} : { resourceTypes: [2] },
    expected: (version) => ({
      errorCode: 0,
      configResources: version === 0 ? [] : [{ resourceType: 2, resourceName: "orders" }],
    }),
  }),
  row(DescribeConfigs, {
    versions: [1, 4],
    throttlesFrom: 0,
    request: () => ({
      resources: [{ resourceType: 2, resourceName: "orders", configurationKeys: ["retention.ms"] }],
      includeSynonyms: true,
    }),
    expected: (version) => ({
      results: [{
        errorCode: 0,
        errorMessage: "",
        resourceType: 2,
        resourceName: "orders",
        configs: [{
          name: "retention.ms",
          value: "7",
          readOnly: false,
          isDefault: false,
          configSource: 1,
          isSensitive: false,
          synonyms: [{ name: "retention.ms", value: "7", source: 1 }],
          configType: version < 3 ? 0 : 5,
          documentation: version < 3 ? "" : null,
        }],
      }],
    }),
  }),
  row(SaslAuthenticate, {
    versions: [0, 2],
    throttlesFrom: Infinity,
    request: () => ({ authBytes: new Uint8Array(0) }),
    expected: () => ({
      errorCode: 34,
      errorMessage: "SaslAuthenticate request received after successful authentication",
      sessionLifetimeMs: 0n,
    }),
  }),
  row(AlterConfigs, {
    versions: [0, 2],
    throttlesFrom: 0,
    request: () => ({
      resources: [{ resourceType: 2, resourceName: "orders", configs: [] }],
      validateOnly: false,
    }),
    expected: () => ({
      responses: [{ errorCode: 0, errorMessage: null, resourceType: 2, resourceName: "orders" }],
    }),
  }),
  row(IncrementalAlterConfigs, {
    versions: [0, 1],
    throttlesFrom: 0,
    request: () => ({
      resources: [{
        resourceType: 2,
        resourceName: "orders",
        configs: [{ name: "retention.ms", configOperation: 1, value: null }],
      }],
      validateOnly: false,
    }),
    expected: () => ({
      responses: [{ errorCode: 0, errorMessage: null, resourceType: 2, resourceName: "orders" }],
    }),
  }),
  row(DescribeCluster, {
    versions: [0, 2],
    throttlesFrom: 0,
    request: () => ({ includeClusterAuthorizedOperations: true }),
    expected: () => ({
      errorCode: 0,
      errorMessage: null,
      endpointType: 1,
      clusterId: CLUSTER_ID,
      controllerId: 1,
      brokers: [{ brokerId: 1, ...node, rack: "r1", isFenced: false }],
      clusterAuthorizedOperations: 8096,
    }),
  }),
  row(DeleteRecords, {
    versions: [0, 2],
    throttlesFrom: 0,
    request: () => ({
      timeoutMs: 1,
      topics: [{ name: "orders", partitions: [{ partitionIndex: 0, offset: 1n }] }],
    }),
    expected: () => ({ topics: [{ partitions: [{ errorCode: 0, lowWatermark: 1n }] }] }),
  }),
  row(OffsetForLeaderEpoch, {
    versions: [2, 4],
    throttlesFrom: 2,
    request: () => ({
      topics: [{ topic: "orders", partitions: [{ partition: 0, leaderEpoch: 0 }] }],
    }),
    expected: () => ({
      topics: [{ partitions: [{ errorCode: 0, leaderEpoch: 0, endOffset: 2n }] }],
    }),
  }),
  row(CreatePartitions, {
    versions: [0, 3],
    throttlesFrom: 0,
    request: () => ({
      timeoutMs: 1,
      validateOnly: false,
      topics: [{ name: "orders", count: 3, assignments: null }],
    }),
    expected: () => ({ results: [{ name: "orders", errorCode: 0, errorMessage: null }] }),
  }),
  row(InitProducerId, {
    versions: [0, 5],
    throttlesFrom: 0,
    request: () => ({ transactionalId: "new", transactionTimeoutMs: 1000 }),
    expected: () => ({ errorCode: 0, producerId: 1n, producerEpoch: 0 }),
  }),
  row(AddPartitionsToTxn, {
    versions: [0, 5],
    throttlesFrom: 0,
    request: (version) => {
      const topics = [{ name: "orders", partitions: [1] }];
      return version >= 4 ? { transactions: [{ ...producer, topics }] } : {
        v3AndBelowTransactionalId: producer.transactionalId,
        v3AndBelowProducerId: producer.producerId,
        v3AndBelowProducerEpoch: producer.producerEpoch,
        v3AndBelowTopics: topics,
      };
    },
    expected: (version) => {
      const topicResults = [{ resultsByPartition: [{ partitionIndex: 1, partitionErrorCode: 0 }] }];
      return version >= 4
        ? { resultsByTransaction: [{ topicResults }] }
        : { resultsByTopicV3AndBelow: topicResults };
    },
  }),
  row(AddOffsetsToTxn, {
    versions: [0, 4],
    throttlesFrom: 0,
    request: () => ({ ...producer, groupId: "g" }),
    expected: () => ({ errorCode: 0 }),
  }),
  row(EndTxn, {
    versions: [0, 5],
    throttlesFrom: 0,
    request: () => ({ ...producer, committed: true }),
    expected: (version) => ({ errorCode: 0, producerEpoch: version < 5 ? -1 : 1 }),
  }),
  row(TxnOffsetCommit, {
    versions: [0, 6],
    throttlesFrom: 0,
    request: () => {
      const partitions = [{ partitionIndex: 0, committedOffset: 1n, committedMetadata: null }];
      return {
        ...producer,
        groupId: "g",
        topics: [{ name: "orders", topicId: TOPIC_ID, partitions }],
      };
    },
    expected: (version) => ({
      topics: [{
        ...version < 6 ? { name: "orders" } : { topicId: TOPIC_ID },
        partitions: [{ partitionIndex: 0, errorCode: 0 }],
      }],
    }),
  }),
];

function newBroker(throttleTimeMs = 0): FakeBroker {
  const orders = {
    name: "orders",
    topicId: TOPIC_ID,
    partitions: 2,
    configs: { "retention.ms": "7" },
  };
  const broker = new FakeBroker({
    clusterId: CLUSTER_ID,
    rack: "r1",
    topics: [orders],
    throttleTimeMs,
  });
  broker.cluster.topic("orders")!.partitions[0]!.log.append(batch);
  broker.cluster.transactions.initProducer(producer, {
    timeoutMs: 1000,
    abortIntervalMs: 1,
    expirationMs: Infinity,
    version: 2,
  });
  broker.cluster.transactions.add(producer, ["g"], 0);
  return broker;
}

describe("FakeBroker's built-in APIs", () => {
  it("are all covered by this version matrix", () => {
    const groupKeys = GROUP_APIS.map(({ key }) => key);
    expect(
      rows.map(({ api, versions: [minVersion, maxVersion] }) => ({
        apiKey: api.key,
        minVersion,
        maxVersion,
      })).sort((a, b) => a.apiKey - b.apiKey),
    )
      .toEqual(new FakeBroker().supportedApis.filter(({ apiKey }) => !groupKeys.includes(apiKey)));
  });
  for (const { api, versions: [from, to], throttlesFrom, call, expected } of rows) {
    for (let version = from; version <= to; version++) {
      it(`${api.name} v${version} returns the expected response`, () => {
        const broker = newBroker();
        expect(call(broker, version)).toMatchObject(expected(version));
        expect(broker.closeReasons).toEqual([]);
        expect(broker.requests).toMatchObject([{
          apiName: api.name,
          apiKey: api.key,
          apiVersion: version,
          correlationId: 7,
          clientId: "test",
        }]);
      });
      it(`${api.name} v${version} reports an injected error code`, () => {
        const broker = newBroker();
        broker.injectFault({ kind: "error", api: api.name, errorCode: 9999 });
        const json = JSON.stringify(
          call(broker, version),
          (_, it) => typeof it === "bigint" ? `${it}` : it,
        );
        expect(json).toMatch(/rrorCode":9999/);
      });
      it(`${api.name} v${version} ${version < throttlesFrom ? "omits" : "reports"} the throttle time`, () => {
        const { throttleTimeMs } = call(newBroker(THROTTLE_MS), version);
        expect(throttleTimeMs ?? 0).toBe(version < throttlesFrom ? 0 : THROTTLE_MS);
      });
    }
  }
});
