// Scenarios for ACLs and their enforcement. `admin` is a super user, and `alice` is not.

import { expect } from "vitest";
import {
  AclOperation,
  AclPatternType,
  AclPermissionType,
  AclResourceType,
  ConfigResourceType,
  CoordinatorType,
  OffsetSpec,
} from "../../../codec/protocol/enums.ts";
import { AddOffsetsToTxn } from "../../../codec/protocol/messages/add-offsets-to-txn.ts";
import { AddPartitionsToTxn } from "../../../codec/protocol/messages/add-partitions-to-txn.ts";
import { AlterConfigs } from "../../../codec/protocol/messages/alter-configs.ts";
import { AlterPartitionReassignments } from "../../../codec/protocol/messages/alter-partition-reassignments.ts";
import { ConsumerGroupDescribe } from "../../../codec/protocol/messages/consumer-group-describe.ts";
import { ConsumerGroupHeartbeat } from "../../../codec/protocol/messages/consumer-group-heartbeat.ts";
import {
  CreateAcls,
  type CreateAclsRequestAclCreationInit,
} from "../../../codec/protocol/messages/create-acls.ts";
import { CreatePartitions } from "../../../codec/protocol/messages/create-partitions.ts";
import { CreateTopics } from "../../../codec/protocol/messages/create-topics.ts";
import { DeleteAcls } from "../../../codec/protocol/messages/delete-acls.ts";
import { DeleteGroups } from "../../../codec/protocol/messages/delete-groups.ts";
import { DeleteRecords } from "../../../codec/protocol/messages/delete-records.ts";
import { DeleteTopics } from "../../../codec/protocol/messages/delete-topics.ts";
import { DescribeAcls } from "../../../codec/protocol/messages/describe-acls.ts";
import { DescribeCluster } from "../../../codec/protocol/messages/describe-cluster.ts";
import { DescribeConfigs } from "../../../codec/protocol/messages/describe-configs.ts";
import { DescribeGroups } from "../../../codec/protocol/messages/describe-groups.ts";
import { DescribeLogDirs } from "../../../codec/protocol/messages/describe-log-dirs.ts";
import { DescribeProducers } from "../../../codec/protocol/messages/describe-producers.ts";
import { DescribeTopicPartitions } from "../../../codec/protocol/messages/describe-topic-partitions.ts";
import { DescribeTransactions } from "../../../codec/protocol/messages/describe-transactions.ts";
import { ElectLeaders } from "../../../codec/protocol/messages/elect-leaders.ts";
import { EndTxn } from "../../../codec/protocol/messages/end-txn.ts";
import { Fetch } from "../../../codec/protocol/messages/fetch.ts";
import { FindCoordinator } from "../../../codec/protocol/messages/find-coordinator.ts";
import { Heartbeat } from "../../../codec/protocol/messages/heartbeat.ts";
import { IncrementalAlterConfigs } from "../../../codec/protocol/messages/incremental-alter-configs.ts";
import { InitProducerId } from "../../../codec/protocol/messages/init-producer-id.ts";
import { JoinGroup } from "../../../codec/protocol/messages/join-group.ts";
import { LeaveGroup } from "../../../codec/protocol/messages/leave-group.ts";
import { ListConfigResources } from "../../../codec/protocol/messages/list-config-resources.ts";
import { ListGroups } from "../../../codec/protocol/messages/list-groups.ts";
import { ListOffsets } from "../../../codec/protocol/messages/list-offsets.ts";
import { ListPartitionReassignments } from "../../../codec/protocol/messages/list-partition-reassignments.ts";
import { ListTransactions } from "../../../codec/protocol/messages/list-transactions.ts";
import { Metadata } from "../../../codec/protocol/messages/metadata.ts";
import { OffsetCommit } from "../../../codec/protocol/messages/offset-commit.ts";
import { OffsetDelete } from "../../../codec/protocol/messages/offset-delete.ts";
import { OffsetFetch } from "../../../codec/protocol/messages/offset-fetch.ts";
import { OffsetForLeaderEpoch } from "../../../codec/protocol/messages/offset-for-leader-epoch.ts";
import { Produce } from "../../../codec/protocol/messages/produce.ts";
import { SyncGroup } from "../../../codec/protocol/messages/sync-group.ts";
import { TxnOffsetCommit } from "../../../codec/protocol/messages/txn-offset-commit.ts";
import { type Api, ZERO_UUID } from "../../../codec/protocol/wire/mod.ts";
import { eventually } from "../../support/eventually.ts";
import { Producer } from "./helpers/producer.ts";
import { createBatch, Topic } from "./helpers/topic.ts";
import { findErrors, listVersions, type Scenarios, type Side } from "./side.ts";

type Acl = Partial<CreateAclsRequestAclCreationInit>;

const { CLUSTER, GROUP, TOPIC, TRANSACTIONAL_ID } = AclResourceType;
const { LITERAL, MATCH, PREFIXED } = AclPatternType;
const { ALL, ALTER, DESCRIBE, READ, WRITE } = AclOperation;
const { ALLOW, DENY } = AclPermissionType;
const ALL_RESOURCE_TYPES = [CLUSTER, GROUP, TOPIC, TRANSACTIONAL_ID];
const ANY_ACL = {
  resourceTypeFilter: AclResourceType.ANY,
  resourceNameFilter: null,
  patternTypeFilter: AclPatternType.ANY,
  principalFilter: null,
  hostFilter: null,
  operation: AclOperation.ANY,
  permissionType: AclPermissionType.ANY,
};

/** By default, an ACL allows `alice` to read every topic. */
function toCreation(acl: Acl): CreateAclsRequestAclCreationInit {
  return {
    resourceType: TOPIC,
    resourceName: acl.resourceType === CLUSTER ? "kafka-cluster" : "*",
    resourcePatternType: LITERAL,
    principal: "User:alice",
    host: "*",
    operation: READ,
    permissionType: ALLOW,
    ...acl,
  };
}

function waitForAcls(admin: Side, count: number): Promise<void> {
  return eventually(async () => {
    const { resources } = await admin.probe(DescribeAcls, ANY_ACL);
    expect(resources.flatMap(({ acls }) => acls)).toHaveLength(count);
  });
}

/** Runs a function while these are the only ACLs. */
export async function withAcls(side: Side, acls: readonly Acl[], run: () => Promise<unknown>) {
  const admin = side.user("admin");
  await admin.call(CreateAcls, { creations: acls.map(toCreation) });
  try {
    await waitForAcls(admin, acls.length);
    await run();
  } finally {
    await admin.probe(DeleteAcls, { filters: [ANY_ACL] });
    await waitForAcls(admin, 0);
  }
}

/** Accepts whichever errors Kafka returns. The fake must still return the same ones. */
async function accept(side: Side, pending: Promise<unknown>): Promise<void> {
  await side.fails(findErrors(await pending), pending);
}

/** Sends a request to every API as `alice`, who is allowed nothing but `grants`. */
async function callEveryApi(
  side: Side,
  suffix: string,
  grants: readonly Acl[],
  selectVersions: (api: { key: number }) => number[] = (api) => listVersions(api).slice(-1),
): Promise<void> {
  const [admin, alice] = [side.user("admin"), side.user("alice")];
  const created = await Topic.create(admin, 1, suffix);
  const { name, topicId } = created;
  const topic = new Topic(alice, name, topicId);
  const [groupId, transactionalId] = [side.name("group"), side.name(suffix)];
  await created.commitOffset(1n);
  // Errors have the producer ID 0, so the producer must not be the first.
  await admin.probe(InitProducerId, { transactionalId: null, transactionTimeoutMs: 1000 }, 5);
  const { id } = await Producer.start(admin, created, 1, suffix);
  // A wrong epoch keeps the permitted requests from changing the transaction.
  const producer = Object.assign(new Producer(alice, topic, 1, transactionalId), {
    id: { ...id, producerEpoch: 9 },
  });

  async function send(api: { key: number }, request: (version: number) => Promise<unknown>) {
    for (const version of selectVersions(api)) await accept(alice, request(version));
  }
  const call = <Req, Res>(
    api: Api<Req, Res>,
    request: NoInfer<Req> | ((version: number) => NoInfer<Req>),
  ) =>
    send(
      api,
      (version) =>
        alice.call(api, request instanceof Function ? request(version) : request, version),
    );

  // On the test broker, everyone can access a resource that has no ACLs.
  const others = ALL_RESOURCE_TYPES.map((resourceType) => ({
    resourceType,
    principal: "User:bob",
  }));
  await withAcls(side, [...others, ...grants], async () => {
    await send(Produce, (version) => topic.produce(createBatch(), {}, version));
    await send(Produce, (version) => producer.produce(0, 0, version));
    await send(Fetch, (version) => topic.fetch({}, version));
    await send(ListOffsets, (version) => topic.listOffset(OffsetSpec.LATEST, {}, version));
    await call(OffsetForLeaderEpoch, {
      topics: [{ topic: name, partitions: [{ partition: 0, leaderEpoch: 0 }] }],
    });
    await send(DeleteRecords, (version) => topic.deleteRecords(0n, version));
    await call(DescribeProducers, { topics: [{ name, partitionIndexes: [0] }] });

    const operations = (version: number) => ({
      includeTopicAuthorizedOperations: version >= 8,
      includeClusterAuthorizedOperations: version >= 8 && version <= 10,
    });
    await call(
      Metadata,
      (version) => ({ topics: [{ name }, { name: `${name}-unknown` }], ...operations(version) }),
    );
    await call(Metadata, (version) => ({ topics: version === 0 ? [] : null }));
    await accept(alice, alice.call(Metadata, { topics: [{ name: null, topicId }] }));
    await call(DescribeTopicPartitions, { topics: [{ name }] });
    await call(DescribeCluster, { includeClusterAuthorizedOperations: true });
    const newTopic = {
      name: `${name}-new`,
      numPartitions: 1,
      replicationFactor: 1,
      assignments: [],
      configs: [],
    };
    await call(CreateTopics, { topics: [newTopic] });
    await call(CreatePartitions, {
      topics: [{ name, count: 2, assignments: null }],
      timeoutMs: 30_000,
      validateOnly: true,
    });
    for (
      const [resourceType, resourceName] of [
        [ConfigResourceType.TOPIC, name],
        [ConfigResourceType.GROUP, groupId],
        [ConfigResourceType.BROKER, ""],
      ] as const
    ) {
      const resource = { resourceType, resourceName, configurationKeys: ["none"], configs: [] };
      await call(DescribeConfigs, { resources: [resource] });
      await call(AlterConfigs, { resources: [resource], validateOnly: true });
      await call(IncrementalAlterConfigs, { resources: [resource], validateOnly: true });
    }
    await call(
      ListConfigResources,
      (version) => ({ resourceTypes: version > 0 ? [ConfigResourceType.CLIENT_METRICS] : [] }),
    );

    const findKey = (key: string, version: number) =>
      version < 4 ? { key } : { coordinatorKeys: [key] };
    await call(FindCoordinator, (version) => findKey(groupId, version));
    await call(
      FindCoordinator,
      (version) => ({
        ...findKey(transactionalId, version),
        keyType: version && CoordinatorType.TRANSACTION,
      }),
    );
    const member = { groupId, memberId: "unknown", generationId: 1 };
    const protocols = [{ name: "range", metadata: new Uint8Array(0) }];
    await call(JoinGroup, {
      ...member,
      sessionTimeoutMs: 10_000,
      protocolType: "consumer",
      protocols,
    });
    await call(SyncGroup, {
      ...member,
      protocolType: "consumer",
      protocolName: "range",
      assignments: [],
    });
    await call(Heartbeat, member);
    await call(LeaveGroup, (version) => version < 3 ? member : { groupId, members: [member] });
    await call(ConsumerGroupHeartbeat, {
      ...member,
      groupId: name,
      memberEpoch: 1,
      subscribedTopicNames: [name],
    });
    await call(ListGroups, {});
    await call(
      DescribeGroups,
      (version) => ({ groups: [groupId], includeAuthorizedOperations: version >= 3 }),
    );
    await call(ConsumerGroupDescribe, { groupIds: [name], includeAuthorizedOperations: true });
    await send(OffsetCommit, (version) => topic.commitOffset(2n, {}, version));
    await send(OffsetFetch, (version) => topic.fetchOffsets({}, version));
    await call(OffsetDelete, { groupId, topics: [{ name, partitions: [{ partitionIndex: 0 }] }] });
    await call(DeleteGroups, { groupsNames: [name] });

    await call(InitProducerId, { transactionalId: null, transactionTimeoutMs: 1000 });
    await call(InitProducerId, { transactionalId, transactionTimeoutMs: 0 });
    await call(AddPartitionsToTxn, (version) => {
      const topics = [{ name, partitions: [0] }];
      if (version >= 4) {
        return { transactions: [{ transactionalId, ...producer.id, verifyOnly: true, topics }] };
      }
      return {
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: id.producerId,
        v3AndBelowProducerEpoch: 9,
        v3AndBelowTopics: topics,
      };
    });
    await send(AddOffsetsToTxn, (version) => producer.addOffsets(version));
    await send(TxnOffsetCommit, (version) => producer.commitOffset(3n, {}, version));
    await call(EndTxn, { transactionalId, ...producer.id, committed: true });
    await call(ListTransactions, { stateFilters: [], producerIdFilters: [] });
    await call(DescribeTransactions, { transactionalIds: [transactionalId] });

    const noAcl = { ...ANY_ACL, principalFilter: "User:nobody" };
    await call(CreateAcls, { creations: [toCreation({ resourceName: "" })] });
    await call(DescribeAcls, noAcl);
    await call(DeleteAcls, { filters: [noAcl] });
    await call(AlterPartitionReassignments, {
      topics: [{ name, partitions: [{ partitionIndex: 0, replicas: [1] }] }],
    });
    await call(DescribeLogDirs, { topics: [] });
    await call(ListPartitionReassignments, {});
    await call(ElectLeaders, { topicPartitions: [{ topic: name, partitions: [0] }] });

    for (const name of [`${created.name}-unknown`, created.name]) {
      await call(
        DeleteTopics,
        (version) => ({
          timeoutMs: 30_000,
          ...version < 6 ? { topicNames: [name] } : { topics: [{ name, topicId: ZERO_UUID }] },
        }),
      );
    }
    await accept(
      alice,
      alice.call(DeleteTopics, { topics: [{ name: null, topicId }], timeoutMs: 30_000 }),
    );
  });
}

export const aclScenarios: Scenarios = {
  async "creates, describes and deletes ACLs in every version"(side) {
    const admin = side.user("admin");
    const acls = [
      { resourceName: "orders" },
      { resourceName: "ord", resourcePatternType: PREFIXED, host: "10.0.0.1" },
      { operation: ALL, permissionType: DENY, principal: "User:*" },
      { resourceType: GROUP, resourceName: "billing", operation: DESCRIBE },
    ];
    const filters = [
      {},
      { resourceNameFilter: "orders" },
      { resourceNameFilter: "orders", patternTypeFilter: MATCH },
      { resourceNameFilter: "other", patternTypeFilter: MATCH },
      { patternTypeFilter: PREFIXED },
      { resourceTypeFilter: GROUP },
      { principalFilter: "User:alice", hostFilter: "*" },
      { operation: READ },
      { permissionType: DENY },
    ].map((filter) => ({ ...ANY_ACL, ...filter }));
    for (const version of listVersions(CreateAcls)) {
      await admin.call(CreateAcls, { creations: [...acls, acls[0]!].map(toCreation) }, version);
      await waitForAcls(admin, acls.length);
      for (const filter of filters) await admin.call(DescribeAcls, filter, version);
      await admin.call(DeleteAcls, { filters }, version);
      await waitForAcls(admin, 0);
    }
  },

  async "rejects invalid ACLs"(side) {
    const admin = side.user("admin");
    const create = (acl: Acl) => admin.call(CreateAcls, { creations: [toCreation(acl)] });
    for (
      const acl of [
        { resourceType: CLUSTER, resourceName: "other" },
        { resourceName: "" },
        { principal: "alice" },
        { host: "" },
      ]
    ) {
      await side.fails("INVALID_REQUEST", create(acl));
    }
    for (
      const acl of [
        { resourceType: AclResourceType.ANY },
        { resourcePatternType: MATCH },
        { operation: AclOperation.ANY },
        { permissionType: AclPermissionType.ANY },
        { operation: 0 },
        { operation: 99 },
      ]
    ) {
      await accept(side, create(acl));
    }
    for (const operation of [0, 99]) {
      await accept(side, admin.call(DescribeAcls, { ...ANY_ACL, operation }));
      await accept(side, admin.call(DeleteAcls, { filters: [{ ...ANY_ACL, operation }] }));
    }
  },

  async "applies ACLs by pattern, principal, host and implication"(side) {
    const { name } = await Topic.create(side.user("admin"));
    const request = { topics: [{ name }], includeTopicAuthorizedOperations: true };
    const prefixed = { resourceName: side.prefix, resourcePatternType: PREFIXED };
    const allowed: Acl[][] = [
      [{ resourceName: "other" }],
      [{ resourceName: name }],
      [
        { ...prefixed, operation: ALTER },
        { principal: "User:*", operation: AclOperation.ALTER_CONFIGS },
      ],
      [{ host: "127.0.0.1" }],
      [{ host: "127.0.0.9/8" }],
      [{ operation: ALL }, { ...prefixed, operation: WRITE, permissionType: DENY }],
      [{ resourceName: "*", resourcePatternType: PREFIXED, permissionType: DENY }],
    ];
    const denied: Acl[][] = [
      [{ host: "10.0.0.1" }],
      [{ host: "127.0.1.0/24" }],
      [{ principal: "Group:alice" }],
      [{ resourceName: name }, { operation: DESCRIBE, permissionType: DENY }],
      [{ ...prefixed, principal: "User:bob", permissionType: DENY }],
    ];
    const describe = () => side.user("alice").call(Metadata, request);
    for (const acls of allowed) await withAcls(side, acls, describe);
    for (const acls of denied) {
      await withAcls(side, acls, () => side.fails("TOPIC_AUTHORIZATION_FAILED", describe()));
    }
  },

  async "applies ACLs to the topics of a consumer group"(side) {
    const [admin, alice] = [side.user("admin"), side.user("alice")];
    const [visible] = [
      await Topic.create(admin, 1, "visible"),
      await Topic.create(admin, 1, "hidden"),
    ];
    const acls = [{ resourceName: visible.name }, { principal: "User:bob" }];
    /** Joins a new group with a pattern that matches both topics, and waits for the assignment. */
    async function join(user: Side, groupId: string) {
      const member = {
        groupId,
        memberId: "member",
        rebalanceTimeoutMs: 60_000,
        topicPartitions: [],
      };
      let memberEpoch = 0;
      await eventually(async () => {
        const response = await user.probe(ConsumerGroupHeartbeat, {
          ...member,
          memberEpoch,
          subscribedTopicRegex: `${side.prefix}.*`,
        });
        memberEpoch = response.memberEpoch;
        expect(response.assignment?.topicPartitions).toHaveLength(user === admin ? 2 : 1);
      });
    }
    await withAcls(side, acls, async () => {
      await join(alice, side.name("own"));
      await join(admin, side.name("other"));
      await side.fails(
        "TOPIC_AUTHORIZATION_FAILED",
        alice.call(ConsumerGroupDescribe, {
          groupIds: [side.name("other")],
          includeAuthorizedOperations: false,
        }),
      );
    });
  },

  async "denies every API in every version"(side) {
    await callEveryApi(side, "none", [], listVersions);
  },

  async "denies topics in every version if everything else is allowed"(side) {
    const grants = [GROUP, TRANSACTIONAL_ID].map((resourceType) => ({
      resourceType,
      operation: ALL,
    }));
    await callEveryApi(side, "topic", grants, listVersions);
  },

  async "requires the same operation as Kafka for every API"(side) {
    for (let operation: number = READ; operation <= AclOperation.IDEMPOTENT_WRITE; operation++) {
      await callEveryApi(
        side,
        `${operation}`,
        ALL_RESOURCE_TYPES.map((resourceType) => ({ resourceType, operation })),
      );
    }
  },

  async "requires the same type of resource as Kafka for every API"(side) {
    for (const resourceType of ALL_RESOURCE_TYPES) {
      await callEveryApi(side, `${resourceType}`, [{ resourceType, operation: ALL }]);
    }
  },
};
