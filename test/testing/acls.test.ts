// The conformance suite compares these permissions with Kafka's, in every version.

import { describe, expect, it } from "vitest";
import { decodeResponseFrame } from "kafka-wire";
import {
  AclOperation,
  AclPatternType,
  AclPermissionType,
  AclResourceType,
  CreateAcls,
  ErrorCode,
  Fetch,
  IncrementalAlterConfigs,
  InitProducerId,
  ListGroups,
  ListTransactions,
  Metadata,
  OffsetCommit,
  Produce,
  SaslAuthenticate,
  SaslHandshake,
  UnregisterBroker,
} from "kafka-wire/messages";
import { encodePlainBatch } from "kafka-wire/records";
import { FakeBroker, FakeCluster, type FakeConfigs, type FakeSession } from "kafka-wire/testing";
import { findApi } from "../../codec/protocol/frame/mod.ts";
import { allMessageVersions, type Plan } from "../support/plan.ts";
import { call, send } from "./requests.ts";

const { NONE, TOPIC_AUTHORIZATION_FAILED } = ErrorCode;
const AUTHORIZER = {
  "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
  "super.users": "User:other; User:admin",
};
const READ_ORDERS = {
  resourceType: AclResourceType.TOPIC,
  resourceName: "orders",
  resourcePatternType: AclPatternType.LITERAL,
  principal: "User:alice",
  host: "*",
  operation: AclOperation.READ,
  permissionType: AclPermissionType.ALLOW,
};
const sasl = { users: { admin: "secret", alice: "secret" } };

function logIn(broker: FakeBroker, user: string): FakeSession {
  const session = broker.accept();
  call(session, SaslHandshake, { mechanism: "PLAIN" });
  call(session, SaslAuthenticate, { authBytes: new TextEncoder().encode(`\0${user}\0secret`) });
  return session;
}

function createCluster(configs: FakeConfigs = {}) {
  const topics = [{ name: "orders" }, { name: "payments" }];
  const cluster = new FakeCluster({
    brokers: 1,
    sasl,
    topics,
    defaultConfigs: { ...AUTHORIZER, ...configs },
  });
  const admin = logIn(cluster.broker(1), "admin");
  const grant = (acl: object = {}) =>
    call(admin, CreateAcls, { creations: [{ ...READ_ORDERS, ...acl }] }).results[0]!.errorCode;
  return { cluster, admin, alice: logIn(cluster.broker(1), "alice"), grant };
}

function createGroup(session: FakeSession, groupId: string): void {
  const partitions = [{ partitionIndex: 0, committedOffset: 0n, committedMetadata: null }];
  call(session, OffsetCommit, { groupId, topics: [{ name: "orders", partitions }] }, 9);
}

function listTopics(session: FakeSession): (string | null)[] {
  return call(session, Metadata, { topics: null }).topics.map(({ name }) => name);
}

function createProduce(acks: number) {
  const partitionData = [{ index: 0, records: encodePlainBatch({ records: [{ timestamp: 1n }] }) }];
  return {
    acks,
    timeoutMs: 1,
    topicData: ["orders", "payments"].map((name) => ({ name, partitionData })),
  };
}

/** What each API requires for the sample request: an operation on each type of resource. */
const REQUIRED: Record<
  string,
  { [Type in keyof typeof AclResourceType]?: keyof typeof AclOperation }
> = {
  AddOffsetsToTxn: { TRANSACTIONAL_ID: "WRITE", GROUP: "READ" },
  AddPartitionsToTxn: { CLUSTER: "CLUSTER_ACTION" },
  AlterConfigs: { TOPIC: "ALTER_CONFIGS" },
  AlterPartitionReassignments: { CLUSTER: "ALTER" },
  AlterShareGroupOffsets: { GROUP: "READ" }, // The sample's group is not a share group.
  ApiVersions: {},
  ConsumerGroupDescribe: { GROUP: "DESCRIBE" },
  ConsumerGroupHeartbeat: { GROUP: "READ", TOPIC: "DESCRIBE" },
  CreateAcls: { CLUSTER: "ALTER" },
  CreatePartitions: { TOPIC: "ALTER" },
  CreateTopics: { TOPIC: "CREATE" },
  DeleteAcls: { CLUSTER: "ALTER" },
  DeleteGroups: { GROUP: "DELETE" },
  DeleteRecords: { TOPIC: "DELETE" },
  DeleteTopics: { TOPIC: "DELETE" },
  DescribeAcls: { CLUSTER: "DESCRIBE" },
  DescribeCluster: {},
  DescribeConfigs: { TOPIC: "DESCRIBE_CONFIGS" },
  DescribeGroups: { GROUP: "DESCRIBE" },
  DescribeLogDirs: { CLUSTER: "DESCRIBE" },
  DescribeProducers: { TOPIC: "READ" },
  DescribeShareGroupOffsets: { GROUP: "DESCRIBE", TOPIC: "DESCRIBE" },
  DescribeTopicPartitions: { TOPIC: "DESCRIBE" },
  DescribeTransactions: { TRANSACTIONAL_ID: "DESCRIBE" },
  ElectLeaders: { CLUSTER: "ALTER" },
  EndTxn: { TRANSACTIONAL_ID: "WRITE" },
  Fetch: { TOPIC: "READ" },
  FindCoordinator: { GROUP: "DESCRIBE" },
  Heartbeat: { GROUP: "READ" },
  IncrementalAlterConfigs: { TOPIC: "ALTER_CONFIGS" },
  InitProducerId: { TRANSACTIONAL_ID: "WRITE" },
  JoinGroup: { GROUP: "READ" },
  LeaveGroup: { GROUP: "READ" },
  ListConfigResources: { CLUSTER: "DESCRIBE_CONFIGS" },
  ListGroups: {},
  ListOffsets: { TOPIC: "DESCRIBE" },
  ListPartitionReassignments: { CLUSTER: "DESCRIBE" },
  ListTransactions: {},
  Metadata: { TOPIC: "DESCRIBE" },
  OffsetCommit: { GROUP: "READ", TOPIC: "READ" },
  OffsetDelete: { GROUP: "DELETE", TOPIC: "READ" },
  OffsetFetch: { GROUP: "DESCRIBE", TOPIC: "DESCRIBE" },
  OffsetForLeaderEpoch: { TOPIC: "DESCRIBE" },
  Produce: { TRANSACTIONAL_ID: "WRITE", TOPIC: "WRITE" },
  SaslAuthenticate: {},
  SaslHandshake: {},
  ShareAcknowledge: { GROUP: "READ" }, // The sample has no session, so no topic is looked at.
  ShareFetch: { GROUP: "READ" },
  ShareGroupDescribe: { GROUP: "DESCRIBE" },
  ShareGroupHeartbeat: { GROUP: "READ", TOPIC: "DESCRIBE" },
  SyncGroup: { GROUP: "READ" },
  TxnOffsetCommit: { TRANSACTIONAL_ID: "WRITE", GROUP: "READ", TOPIC: "READ" },
};

/** Returns a request in which every name is "orders" and every list has one element. */
function createSample({ fields }: Plan, topicId: string): object {
  const bytes = new Uint8Array(0);
  const byType = {
    bool: false,
    int8: 2,
    int16: 1,
    int32: 0,
    int64: 0n,
    float64: 1,
    uuid: topicId,
    string: "orders",
    bytes,
    records: bytes,
  };
  const byName = { keyType: 0, replicaId: -1, memberEpoch: -1 };
  const entries = fields.filter(({ present }) => present).map(({ name, type, struct, list }) => {
    const value = struct
      ? createSample(struct, topicId)
      : Reflect.get(byName, name) ?? Reflect.get(byType, type);
    return [name, list ? [value] : value];
  });
  return Object.fromEntries(entries);
}

function hasAuthorizationError(value: unknown): boolean {
  const isDenial = (code: unknown) =>
    Object.entries(ErrorCode).some(([name, it]) =>
      it === code && name.endsWith("_AUTHORIZATION_FAILED")
    );
  return typeof value === "object" && value !== null &&
    Object.entries(value).some(([name, it]) =>
      name === "errorCode" ? isDenial(it) : hasAuthorizationError(it)
    );
}

describe("The permissions that a fake broker requires", () => {
  for (const { apiKey, maxVersion } of new FakeBroker().supportedApis) {
    const api = findApi(apiKey)!;
    it(`for ${api.name} are enough, and each is necessary`, () => {
      const getModel = (kind: string) =>
        allMessageVersions().find(({ name }) => name === `${api.name}${kind} v${maxVersion}`)!;
      const { plan, codec } = getModel("Request");
      const client = {
        ...api,
        encodeRequest: codec.encode,
        decodeResponse: getModel("Response").codec.decode,
      };
      function isDenied(permissions: readonly [string, string][]): boolean {
        const { cluster, admin, alice, grant } = createCluster();
        createGroup(admin, "orders");
        for (const [type, operation] of permissions) {
          grant({
            resourceType: Reflect.get(AclResourceType, type),
            resourceName: type === "CLUSTER" ? "kafka-cluster" : "orders",
            operation: Reflect.get(AclOperation, operation),
          });
        }
        const request = createSample(plan, cluster.topic("orders")!.topicId);
        return hasAuthorizationError(call(alice, client, request, maxVersion));
      }
      const required = Object.entries(REQUIRED[api.name]!);
      expect(isDenied(required)).toBe(false);
      const needed = required.filter((it) => isDenied(required.filter((other) => other !== it)));
      expect(needed).toEqual(required);
    });
  }
});

describe("The fake cluster's authorizer", () => {
  it("denies a resource without ACLs to everyone but super users", () => {
    const { admin, alice, grant } = createCluster();
    expect([listTopics(admin), listTopics(alice)]).toEqual([["orders", "payments"], []]);
    grant();
    expect(listTopics(alice)).toEqual(["orders"]);
  });

  it("lists only the groups and transactions that the client can describe", () => {
    const { admin, alice, grant } = createCluster();
    for (const id of ["orders", "payments"]) {
      createGroup(admin, id);
      call(admin, InitProducerId, { transactionalId: id, transactionTimeoutMs: 1000 }, 5);
    }
    grant({ resourceType: AclResourceType.GROUP });
    grant({ resourceType: AclResourceType.TRANSACTIONAL_ID });
    expect(call(alice, ListGroups, {}).groups).toMatchObject([{ groupId: "orders" }]);
    expect(
      call(alice, ListTransactions, { stateFilters: [], producerIdFilters: [] }).transactionStates,
    )
      .toMatchObject([{ transactionalId: "orders" }]);
  });

  it("lets DENY override ALLOW, but only for the client's host", () => {
    const { alice, grant } = createCluster();
    const deny = { operation: AclOperation.ALL, permissionType: AclPermissionType.DENY };
    grant({ resourceName: "*" });
    grant({ ...deny, resourceName: "orders", host: "10.0.0.0/8" });
    grant({ ...deny, resourceName: "payments", host: "127.0.0.1" });
    expect(listTopics(alice)).toEqual(["orders"]);
  });

  it("applies allow.everyone.if.no.acl.found", () => {
    const { alice, grant } = createCluster({ "allow.everyone.if.no.acl.found": "true" });
    grant({ principal: "User:bob" });
    expect(listTopics(alice)).toEqual(["payments"]);
  });

  it("treats a client without a login as User:ANONYMOUS", () => {
    const create = (superUsers: string) =>
      new FakeBroker({
        topics: [{ name: "orders" }],
        defaultConfigs: { ...AUTHORIZER, "super.users": superUsers },
      }).accept();
    expect([listTopics(create("")), listTopics(create("User:ANONYMOUS"))]).toEqual([
      [],
      ["orders"],
    ]);
  });

  it("enforces ACLs on a broker that lacks the config", () => {
    const cluster = new FakeCluster({
      brokers: [{ configs: AUTHORIZER }, {}],
      sasl,
      topics: [{ name: "orders" }, { name: "payments" }],
    });
    call(logIn(cluster.broker(1), "admin"), CreateAcls, { creations: [READ_ORDERS] });
    expect(listTopics(logIn(cluster.broker(2), "alice"))).toEqual(["orders"]);
  });

  it("rejects another authorizer class", () => {
    expect(() => createCluster({ "authorizer.class.name": "com.example.Authorizer" })).toThrow(
      "StandardAuthorizer",
    );
  });

  it("appends only to the permitted topics, and closes the connection with acks=0", async () => {
    const { cluster, alice, grant } = createCluster();
    grant({ operation: AclOperation.WRITE });
    const { responses } = call(alice, Produce, createProduce(1), 12);
    expect(responses.map((it) => it.partitionResponses[0]!.errorCode)).toEqual([
      NONE,
      TOPIC_AUTHORIZATION_FAILED,
    ]);
    expect(send(alice, Produce, createProduce(0), 12)).toMatchObject([{ type: "close" }]);
    expect(await cluster.readRecords("orders")).toHaveLength(2);
    expect(await cluster.readRecords("payments")).toEqual([]);
  });

  it("creates a topic automatically only for a client that may create it", () => {
    const { cluster, alice, grant } = createCluster({ "auto.create.topics.enable": "true" });
    const request = () => call(alice, Metadata, { topics: [{ name: "new" }] }).topics[0]!.errorCode;
    grant({ resourceName: "new" });
    expect([request(), cluster.topic("new")]).toEqual([TOPIC_AUTHORIZATION_FAILED, undefined]);
    grant({ resourceName: "new", operation: AclOperation.CREATE });
    expect([request(), request()]).toEqual([ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, NONE]);
  });

  it("keeps the permissions of a Fetch while it waits", () => {
    const { cluster, alice, grant } = createCluster();
    grant();
    const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1000 }];
    const topics = ["orders", "payments"].map((topic) => ({ topic, partitions }));
    expect(send(alice, Fetch, { maxWaitMs: 500, minBytes: 1, topics }, 12)).toEqual([]);
    grant({ resourceName: "payments" });
    cluster.appendRecords("orders", ["a"]);
    const [action] = alice.resume(1);
    const { responses } =
      decodeResponseFrame(Fetch, (action as { bytes: Uint8Array }).bytes, 12).body;
    expect(responses.map((it) => it.partitions[0]!.errorCode)).toEqual([
      NONE,
      TOPIC_AUTHORIZATION_FAILED,
    ]);
  });

  it("ignores a super user or a default permission that a request has stored", () => {
    const { admin, alice } = createCluster();
    const configs = [["super.users", "User:alice"], ["allow.everyone.if.no.acl.found", "true"]]
      .map(([name, value]) => ({ name: name!, value: value!, configOperation: 0 }));
    const resources = [{ resourceType: 4, resourceName: "", configs }];
    const { responses } = call(admin, IncrementalAlterConfigs, { resources, validateOnly: false });
    expect([responses[0]!.errorCode, listTopics(alice)]).toEqual([NONE, []]);
  });

  it("checks the topic with the requested ID, whatever name is next to it", () => {
    const { cluster, alice, grant } = createCluster();
    grant();
    const { topicId } = cluster.topic("payments")!;
    expect(call(alice, Metadata, { topics: [{ name: "orders", topicId }] }).topics)
      .toMatchObject([{ name: null, errorCode: TOPIC_AUTHORIZATION_FAILED, partitions: [] }]);
  });

  it("fails instead of comparing many long names with many prefixes", () => {
    const { admin, alice } = createCluster();
    const creations = Array.from({ length: 1000 }, (_, i) => ({
      ...READ_ORDERS,
      resourceName: "p".repeat(i + 1),
      resourcePatternType: AclPatternType.PREFIXED,
    }));
    call(admin, CreateAcls, { creations });
    const topics = Array.from({ length: 1000 }, (_, i) => ({ name: `${i}`.padEnd(1000, "x") }));
    expect(() => call(alice, Metadata, { topics })).toThrow("too large for the fake cluster");
  });

  it("protects the controller", () => {
    const { cluster } = createCluster();
    const unregister = (user: string) =>
      call(logIn(cluster.controller, user), UnregisterBroker, { brokerId: 1 }).errorCode;
    expect([unregister("alice"), unregister("admin")]).toEqual([
      ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
      NONE,
    ]);
  });

  it("limits the number and size of ACLs", () => {
    const { admin, grant } = createCluster();
    expect(grant({ principal: `User:${"a".repeat(2000)}` })).toBe(ErrorCode.POLICY_VIOLATION);
    const creations = Array.from(
      { length: 2001 },
      (_, i) => ({ ...READ_ORDERS, resourceName: `${i}` }),
    );
    const { results } = call(admin, CreateAcls, { creations });
    expect(results.slice(-2).map(({ errorCode }) => errorCode)).toEqual([
      NONE,
      ErrorCode.POLICY_VIOLATION,
    ]);
  });
});
