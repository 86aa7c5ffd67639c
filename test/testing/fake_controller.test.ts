import { describe, expect, it } from "vitest";
import {
  AbortTransactionRecordCodec,
  BeginTransactionRecordCodec,
  BrokerHeartbeat,
  BrokerRegistration,
  type BrokerRegistrationRequestInit,
  CreateTopics,
  DeleteTopics,
  DescribeCluster,
  DescribeConfigs,
  DescribeQuorum,
  EndTransactionRecordCodec,
  FeatureLevelRecordCodec,
  FenceBrokerRecordCodec,
  Fetch,
  ListOffsets,
  Metadata,
  RegisterBrokerRecordCodec,
  UnfenceBrokerRecordCodec,
  UnregisterBroker,
} from "kafka-wire/messages";
import { encodeMetadataRecord, encodePlainBatch } from "kafka-wire/records";
import {
  FakeBroker,
  FakeController,
  type FakeControllerOptions,
  VirtualClock,
} from "kafka-wire/testing";
import { ZERO_UUID } from "../../codec/protocol/wire/mod.ts";
import { BROKER_RECORD, ID } from "../protocol/messages/sample_messages.ts";
import { POD } from "../protocol/messages/sample_vectors.ts";
import { fromHex, toHex } from "../support/hex.ts";
import { BOOTSTRAP_END_OFFSET as START } from "./expected_bytes.ts";
import * as expected from "./expected_bytes.ts";
import { call, send } from "./requests.ts";

const CLUSTER_ID = "ZmFrZS1jbHVzdGVyLTAwMQ";

/** Returns a controller and its registered brokers 0, 1, and so on. */
function createCluster(
  count: number,
  options?: FakeControllerOptions,
): [FakeController, FakeBroker[]] {
  const controller = new FakeController({ clusterId: CLUSTER_ID, ...options });
  const { cluster } = controller;
  const brokers = Array.from(
    { length: count },
    (_, nodeId) => new FakeBroker({ cluster, nodeId, port: 9200 + nodeId }),
  );
  controller.register(...brokers);
  return [controller, brokers];
}

function createBroker({ cluster }: FakeController, nodeId: number): FakeBroker {
  return new FakeBroker({ cluster, nodeId, port: 9200 + nodeId });
}

const OTHER = "b3RoZXItcnVuLW9mLW9uZQ";
const VERSION = { name: "metadata.version", minSupportedVersion: 7, maxSupportedVersion: 33 };

describe("FakeController BrokerRegistration", () => {
  type Row = readonly [
    name: string,
    code: number,
    overrides: Partial<BrokerRegistrationRequestInit>,
  ];
  const rows: readonly Row[] = [
    ["another cluster ID", 104, { clusterId: ZERO_UUID }],
    ["a new incarnation of a live broker", 101, { incarnationId: OTHER }],
    ["a ZooKeeper broker", 102, { isMigratingZkBroker: true }],
    ["a missing log directory", 119, { logDirs: [] }],
    ["a reserved directory", 119, { logDirs: ["AAAAAAAAAAAAAAAAAAAAYw"] }],
    ["a duplicate directory", 119, { logDirs: [OTHER, OTHER] }],
    ["the directory of another broker", 119, { logDirs: ["ZmFrZS1kaXIAAAAAAAAAAA"] }],
    ["an older metadata.version", 35, { features: [{ ...VERSION, maxSupportedVersion: 32 }] }],
    ["a newer metadata.version", 35, { features: [{ ...VERSION, minSupportedVersion: 34 }] }],
    ["a missing metadata.version", 119, {
      features: [{ ...VERSION, name: "x", minSupportedVersion: 0 }],
    }],
    ["a required feature that the cluster lacks", 35, {
      features: [VERSION, { ...VERSION, name: "x" }],
    }],
    ["a broker that lacks a finalized feature", 35, { features: [VERSION] }],
  ];
  for (const [name, code, overrides] of rows) {
    it(`rejects ${name} with error ${code} and writes nothing`, () => {
      const [controller, brokers] = createCluster(2);
      const end = controller.log.endOffset;
      const request = { ...brokers[1]!.createRegistrationRequest(), ...overrides };
      expect(call(controller, BrokerRegistration, request))
        .toMatchObject({ throttleTimeMs: 0, errorCode: code, brokerEpoch: -1n });
      expect(controller.log.endOffset).toBe(end);
    });
  }
  it("requires the level of kraft.version, although no metadata record has it", () => {
    const controller = new FakeController();
    const request = createBroker(controller, 1).createRegistrationRequest();
    const name = "kraft.version";
    const others = request.features.filter((it) => it.name !== name);
    const codes = [[], [0], [1]].map((levels) => {
      const own = levels.map((it) => ({ name, minSupportedVersion: it, maxSupportedVersion: it }));
      const features = [...others, ...own];
      return call(controller, BrokerRegistration, { ...request, features }).errorCode;
    });
    expect(codes).toEqual([35, 35, 0]);
  });
  it("rejects versions below 4, which cannot send log directories or disabled features", () => {
    const controller = new FakeController();
    const { pod: _, ...request } = createBroker(controller, 1).createRegistrationRequest();
    const features = request.features.filter(({ minSupportedVersion }) => minSupportedVersion > 0);
    const codes = [0, 1, 2, 3, 4].map((version) =>
      call(
        controller,
        BrokerRegistration,
        version < 4 ? { ...request, features } : request,
        version,
      )
        .errorCode
    );
    expect(codes).toEqual([119, 119, 35, 35, 0]);
  });
  it("stores the pod from versions 2, 3 and 4", () => {
    const controller = new FakeController();
    const off = ["eligible.leader.replicas.version", "group.version", "share.version"];
    const features = [...off, "kraft.version", "streams.version", "transaction.version"];
    controller.write(
      features.map((name) =>
        encodeMetadataRecord(FeatureLevelRecordCodec, { name, featureLevel: 0 }, 0)
      ),
    );
    for (const version of [2, 3, 4]) {
      const request = {
        ...createBroker(controller, version).createRegistrationRequest(),
        pod: `pod-${version}`,
      };
      call(controller, BrokerRegistration, { ...request, features: [VERSION] }, version);
    }
    expect([...controller.cluster.nodes.values()].map(({ pod }) => pod))
      .toEqual(["pod-2", "pod-3", "pod-4"]);
  });
  it("ignores unknown tagged fields at every level", () => {
    const controller = new FakeController();
    const plain = createBroker(controller, 1).createRegistrationRequest();
    const unknownTaggedFields = [{ tag: 10_000, data: Uint8Array.of(5) }];
    const tagged = {
      ...plain,
      unknownTaggedFields,
      listeners: plain.listeners.map((listener) => ({ ...listener, unknownTaggedFields })),
      features: plain.features.map((feature) => ({ ...feature, unknownTaggedFields })),
    };
    const other = new FakeController({ clusterId: controller.cluster.clusterId });
    call(controller, BrokerRegistration, tagged);
    call(other, BrokerRegistration, plain);
    expect(toHex(controller.log.read(0n))).toBe(toHex(other.log.read(0n)));
  });
  it("lets a new incarnation replace a broker that never sent a heartbeat", () => {
    const controller = new FakeController();
    const request = createBroker(controller, 1).createRegistrationRequest();
    const epochs = [ZERO_UUID, OTHER, ZERO_UUID].map((incarnationId) =>
      call(controller, BrokerRegistration, { ...request, incarnationId }).brokerEpoch
    );
    expect(epochs).toEqual([START, START + 1, START + 2].map(BigInt));
  });
});

describe("FakeController BrokerHeartbeat", () => {
  const sendHeartbeat = (
    controller: FakeController,
    brokerEpoch: bigint,
    overrides: { wantFence?: boolean; wantShutDown?: boolean; currentMetadataOffset?: bigint } = {},
  ) =>
    call(controller, BrokerHeartbeat, {
      brokerId: 0,
      brokerEpoch,
      currentMetadataOffset: controller.log.endOffset,
      wantFence: false,
      wantShutDown: false,
      ...overrides,
    });
  const summarize = ({ isCaughtUp, isFenced, shouldShutDown }: ReturnType<typeof sendHeartbeat>) =>
    [isCaughtUp && "caught up", isFenced && "fenced", shouldShutDown && "shut down"]
      .filter((word) => word !== false).join(", ");

  it("returns STALE_BROKER_EPOCH for an old epoch or an unknown broker", () => {
    const [controller] = createCluster(1);
    const expected = { errorCode: 77, isCaughtUp: false, isFenced: true, shouldShutDown: false };
    expect(sendHeartbeat(controller, BigInt(START - 1))).toMatchObject(expected);
    const request = { brokerId: 9, brokerEpoch: 1n, currentMetadataOffset: 1n };
    expect(call(controller, BrokerHeartbeat, { ...request, wantFence: false, wantShutDown: false }))
      .toMatchObject(expected);
  });
  it("unfences a broker once it has caught up and no longer wants to be fenced", () => {
    const controller = new FakeController();
    const request = createBroker(controller, 0).createRegistrationRequest();
    const { brokerEpoch } = call(controller, BrokerRegistration, request);
    const behind = { currentMetadataOffset: brokerEpoch - 1n };
    expect(summarize(sendHeartbeat(controller, brokerEpoch, behind))).toBe("fenced");
    expect(summarize(sendHeartbeat(controller, brokerEpoch, { wantFence: true }))).toBe(
      "caught up, fenced",
    );
    expect(controller.log.endOffset).toBe(brokerEpoch + 1n);
    expect(summarize(sendHeartbeat(controller, brokerEpoch))).toBe("caught up");
    expect(controller.cluster.nodes.get(0)?.isFenced).toBe(false);
    expect(summarize(sendHeartbeat(controller, brokerEpoch))).toBe("caught up");
    expect(controller.log.endOffset).toBe(brokerEpoch + 2n); // The second heartbeat wrote nothing.
    expect(summarize(sendHeartbeat(controller, brokerEpoch, { wantFence: true }))).toBe(
      "caught up, fenced",
    );
    expect(controller.cluster.nodes.get(0)?.isFenced).toBe(true);
  });
  it("shuts down a leader in two heartbeats and any other broker in one", () => {
    const [controller] = createCluster(2);
    const epoch = BigInt(START);
    controller.cluster.createTopic({ name: "orders", assignments: [[0, 1], [1, 0]] });
    expect(summarize(sendHeartbeat(controller, epoch, { wantShutDown: true }))).toBe("caught up");
    expect(partitions(controller)).toEqual([[1, [1]], [1, [1]]]);
    expect(summarize(sendHeartbeat(controller, epoch, { wantShutDown: true })))
      .toBe("caught up, fenced, shut down");
    const [idle] = createCluster(1);
    expect(summarize(sendHeartbeat(idle, epoch, { wantShutDown: true }))).toBe(
      "caught up, fenced, shut down",
    );
    expect(idle.cluster.nodes.get(0)?.isFenced).toBe(true);
    expect(summarize(sendHeartbeat(idle, epoch, { wantShutDown: true }))).toBe(
      "caught up, fenced, shut down",
    );
  });
  it("shuts down a leader immediately if it also wants to be fenced", () => {
    const [controller] = createCluster(1);
    controller.cluster.createTopic({ name: "orders" });
    const both = { wantFence: true, wantShutDown: true };
    expect(summarize(sendHeartbeat(controller, BigInt(START), both))).toBe(
      "caught up, fenced, shut down",
    );
  });
  it("writes cordoned log directories only when they change", () => {
    const [controller] = createCluster(1);
    const cordon = (cordonedLogDirs: string[] | null) => {
      const from = controller.log.endOffset;
      const overrides = { brokerId: 0, brokerEpoch: BigInt(START), currentMetadataOffset: from };
      const request = { ...overrides, wantFence: false, wantShutDown: false, cordonedLogDirs };
      call(controller, BrokerHeartbeat, request);
      return Number(controller.log.endOffset - from);
    };
    expect([null, [], [], [OTHER], [OTHER], [ZERO_UUID], null, []].map(cordon))
      .toEqual([0, 1, 0, 1, 0, 1, 0, 1]);
  });
});

/** Returns the leader and ISR of each partition. */
function partitions(controller: FakeController, name = "orders") {
  return controller.cluster.topic(name)!.partitions
    .map(({ leaderId, isr }) => [leaderId, isr]);
}

describe("FakeController leader election", () => {
  const topic = { name: "orders", assignments: [[0, 1, 2], [1, 2, 0], [2, 0, 1]] };
  it("moves leadership off a fenced broker and does not move it back", () => {
    const [controller, brokers] = createCluster(3);
    controller.cluster.createTopic(topic);
    controller.fence(1);
    expect(partitions(controller)).toEqual([[0, [0, 2]], [2, [2, 0]], [2, [2, 0]]]);
    const epochs = controller.cluster.topic("orders")!.partitions.map((p) => p.leaderEpoch);
    expect(epochs).toEqual([0, 1, 0]);
    const reported = call(brokers[0]!, Metadata, { topics: null }).topics[0]!.partitions[1]!;
    expect(reported).toMatchObject({
      leaderId: 2,
      leaderEpoch: 1,
      replicaNodes: [1, 2, 0],
      isrNodes: [2, 0],
      offlineReplicas: [1],
    });
    controller.register(brokers[1]!);
    expect(partitions(controller)).toEqual([[0, [0, 2, 1]], [2, [2, 0, 1]], [2, [2, 0, 1]]]);
  });
  it("elects only the last in-sync replica for an offline partition", () => {
    const [controller, brokers] = createCluster(2);
    controller.cluster.createTopic({ name: "orders", assignments: [[0, 1]] });
    controller.fence(0);
    controller.fence(1);
    expect(partitions(controller)).toEqual([[-1, []]]);
    controller.register(brokers[0]!);
    expect(partitions(controller)).toEqual([[-1, []]]);
    expect(call(brokers[0]!, Metadata, { topics: null }).topics[0]!.partitions[0])
      .toMatchObject({ errorCode: 5, leaderId: -1 });
    controller.register(brokers[1]!);
    expect(partitions(controller)).toEqual([[1, [1, 0]]]); // The running follower catches up.
  });
  for (const isClean of [true, false]) {
    it(`re-elects the only replica after ${isClean ? "a clean" : "an unclean"} shutdown`, () => {
      const [controller, brokers] = createCluster(1);
      controller.cluster.createTopic({ name: "orders" });
      controller.fence(0);
      const previousBrokerEpoch = isClean ? BigInt(START) : -1n;
      const request = {
        ...brokers[0]!.createRegistrationRequest(),
        incarnationId: OTHER,
        previousBrokerEpoch,
      };
      const end = controller.log.endOffset;
      const { brokerEpoch } = call(controller, BrokerRegistration, request);
      expect(brokerEpoch).toBe(end);
      expect(controller.log.endOffset - end).toBe(isClean ? 1n : 2n); // Unclean: also leaves the ELR.
      expect(partitions(controller)).toEqual([[-1, []]]);
      const heartbeatArgs = { brokerId: 0, brokerEpoch, currentMetadataOffset: end + 1n };
      const heartbeat = { ...heartbeatArgs, wantFence: false, wantShutDown: false };
      const { isCaughtUp } = call(controller, BrokerHeartbeat, heartbeat);
      expect(isCaughtUp).toBe(true); // It has read its own registration record.
      expect(partitions(controller)).toEqual([[0, [0]]]);
    });
  }
  it("moves leadership off a broker that restarts before it is fenced", () => {
    const controller = new FakeController();
    const brokers = [0, 1].map((id) => createBroker(controller, id));
    const epochs = brokers.map((broker) =>
      call(controller, BrokerRegistration, broker.createRegistrationRequest()).brokerEpoch
    );
    controller.write(
      epochs.map((epoch, id) => encodeMetadataRecord(UnfenceBrokerRecordCodec, { id, epoch }, 0)),
    );
    controller.cluster.createTopic({ name: "orders", assignments: [[0, 1]] });
    const end = controller.log.endOffset;
    const again = { ...brokers[0]!.createRegistrationRequest(), incarnationId: OTHER };
    expect(call(controller, BrokerRegistration, again).brokerEpoch).toBe(end);
    expect(controller.log.endOffset).toBe(end + 2n);
    expect(partitions(controller)).toEqual([[1, [1]]]);
    const heartbeatArgs = { brokerId: 0, brokerEpoch: end, wantFence: false, wantShutDown: false };
    const caughtUp = [end, end + 1n].map((currentMetadataOffset) =>
      call(controller, BrokerHeartbeat, { ...heartbeatArgs, currentMetadataOffset }).isCaughtUp
    );
    expect(caughtUp).toEqual([false, true]); // The registration follows the partition change.
    expect(partitions(controller)).toEqual([[1, [1, 0]]]);
  });
  it("removes an unregistered broker from the ISR and from Metadata", () => {
    const [controller, brokers] = createCluster(2);
    controller.cluster.createTopic({ name: "orders", assignments: [[0, 1]] });
    expect(call(controller, UnregisterBroker, { brokerId: 0 }).errorCode).toBe(0);
    expect(partitions(controller)).toEqual([[1, [1]]]);
    expect(call(brokers[1]!, Metadata, { topics: null }).brokers.map(({ nodeId }) => nodeId))
      .toEqual([1]);
    expect(call(controller, UnregisterBroker, { brokerId: 0 })).toMatchObject({
      errorCode: 102,
      errorMessage: "Broker ID 0 is not currently registered",
    });
  });
});

const unfenceRecord = (id: number, epoch: number) => expected.fencing(id, epoch, -1);

describe("FakeController topics", () => {
  const topic = (overrides: object = {}) => ({
    name: "orders",
    numPartitions: 2,
    replicationFactor: 1,
    assignments: [],
    configs: [],
    ...overrides,
  });
  const create = (peer: FakeBroker, overrides: object = {}, validateOnly = false) =>
    call(peer, CreateTopics, { topics: [topic(overrides)], timeoutMs: 1, validateOnly }).topics[0]!;

  it("are created through a broker or the controller, and are restored from the log", () => {
    const [controller, brokers] = createCluster(2);
    const configs = [{ name: "retention.ms", value: "1000" }];
    expect(create(brokers[0]!, { name: "a", configs })).toMatchObject({ errorCode: 0 });
    expect(create(controller, { name: "b" })).toMatchObject({ errorCode: 0, numPartitions: 2 });
    const resources = [{ resourceType: 2, resourceName: "a", configurationKeys: ["retention.ms"] }];
    for (const peer of [controller, brokers[1]!]) {
      expect(call(peer, DescribeConfigs, { resources }).results[0]!.configs)
        .toMatchObject([{ name: "retention.ms", value: "1000", configSource: 1 }]);
    }
    const copy = new FakeController({ log: controller.log.read(0n) });
    expect(copy.cluster.topics.map(({ name, topicId }) => [name, topicId]))
      .toEqual(controller.cluster.topics.map(({ name, topicId }) => [name, topicId]));
    expect(copy.cluster.configs.topic("a").getString("retention.ms")).toBe("1000");
  });
  it("are not written to the log with validateOnly", () => {
    const [controller, brokers] = createCluster(2);
    const end = controller.log.endOffset;
    expect(create(brokers[0]!, {}, true)).toMatchObject({ errorCode: 0, topicId: ZERO_UUID });
    expect(create(brokers[0]!, { replicationFactor: 3 }, true).errorCode).toBe(38);
    expect(controller.log.endOffset).toBe(end);
  });
  it("are rejected if they exist or there are too few unfenced brokers", () => {
    const [controller, brokers] = createCluster(2);
    create(controller);
    expect(create(controller)).toMatchObject({ errorCode: 36 });
    expect(create(controller, { name: "b", replicationFactor: 3 })).toMatchObject({
      errorCode: 38,
      errorMessage: "Unable to replicate the partition 3 time(s): The target replication factor " +
        "of 3 cannot be reached because only 2 broker(s) are registered.",
    });
    controller.fence(1);
    expect(create(controller, { name: "c", replicationFactor: 2 })).toMatchObject({ errorCode: 0 });
    expect(partitions(controller, "c")).toEqual([[0, [0]], [0, [0]]]);
    controller.fence(0);
    expect(create(brokers[0]!, { name: "d" })).toMatchObject({
      errorCode: 38,
      errorMessage:
        "Unable to replicate the partition 1 time(s): All brokers are currently fenced.",
    });
  });
  it("are rejected if the only broker is in controlled shutdown", () => {
    const [controller] = createCluster(1);
    create(controller);
    call(controller, BrokerHeartbeat, {
      brokerId: 0,
      brokerEpoch: BigInt(START),
      currentMetadataOffset: 99n,
      wantFence: false,
      wantShutDown: true,
    });
    expect(create(controller, { name: "b" })).toMatchObject({
      errorCode: 38,
      errorMessage: "Unable to replicate the partition 1 time(s): All brokers are currently " +
        "fenced or in controlled shutdown.",
    });
  });
  it("have their manual assignments validated with Kafka's messages", () => {
    const [controller] = createCluster(3);
    controller.fence(2);
    const rows = [
      [[[0, 1], [1, 0]], null],
      [[[]], "an empty replica list."],
      [[[0, 7]], "broker 7, but no such broker is registered."],
      [[[0, 0]], "the broker 0 more than once."],
      [
        [[0, 1], [1]],
        "a partition with 1 replica(s), but this is not consistent with previous " +
        "partitions, which have 2 replica(s).",
      ],
    ] as const;
    for (const [i, [replicas, message]] of rows.entries()) {
      const assignments = replicas.map((brokerIds, partitionIndex) => ({
        partitionIndex,
        brokerIds,
      }));
      const response = create(controller, {
        name: `t${i}`,
        assignments,
        numPartitions: -1,
        replicationFactor: -1,
      });
      expect([response.errorCode, response.errorMessage]).toEqual(
        message === null ? [0, null] : [39, `The manual partition assignment includes ${message}`],
      );
    }
    const idle = [{ partitionIndex: 0, brokerIds: [0] }, { partitionIndex: 1, brokerIds: [2] }];
    const topic = { name: "idle", assignments: idle, numPartitions: -1, replicationFactor: -1 };
    expect(create(controller, topic)).toMatchObject({
      errorCode: 39,
      errorMessage: "All brokers specified in the manual partition assignment for partition 1 " +
        "are fenced or in controlled shutdown.",
    });
  });
  it("get a log directory only on brokers that have exactly one", () => {
    const controller = new FakeController();
    const two = {
      ...createBroker(controller, 2).createRegistrationRequest(),
      logDirs: [OTHER, ID],
    };
    call(controller, BrokerRegistration, two);
    controller.register(createBroker(controller, 1));
    // Brokers before KIP-858 register no log directories.
    const none = { ...BROKER_RECORD, brokerId: 3, fenced: false, logDirs: [] };
    controller.write([encodeMetadataRecord(RegisterBrokerRecordCodec, none, 2)]);
    const from = controller.log.endOffset;
    controller.cluster.createTopic({ name: "orders", topicId: ID, assignments: [[1, 3]] });
    controller.write([unfenceRecord(2, START)].map(fromHex));
    controller.cluster.createTopic({ name: "b", topicId: OTHER, assignments: [[2]] });
    const fakeDir = createBroker(controller, 1).createRegistrationRequest().logDirs[0]!;
    const first = [
      expected.topic("orders", ID),
      expected.partition(ID, 0, [1, 3], [fakeDir, ZERO_UUID]),
    ];
    const unassigned = "AAAAAAAAAAAAAAAAAAAAAQ";
    const second = [expected.topic("b", OTHER), expected.partition(OTHER, 0, [2], [unassigned])];
    const at = Number(from);
    expect(toHex(controller.log.read(from))).toBe(
      expected.batch(at, 1, 0, first) + expected.batch(at + 2, 1, 0, [unfenceRecord(2, START)]) +
        expected.batch(at + 3, 1, 0, second),
    );
  });
  it("disappear from Metadata and from the replayed log when deleted", () => {
    const [controller, brokers] = createCluster(1);
    create(controller);
    const names = {
      topics: [{ name: "orders", topicId: ZERO_UUID }],
      topicNames: [],
      timeoutMs: 1,
    };
    expect(call(brokers[0]!, DeleteTopics, names).responses[0]!.errorCode).toBe(0);
    expect(call(brokers[0]!, Metadata, { topics: null }).topics).toEqual([]);
    expect(new FakeController({ log: controller.log.read(0n) }).cluster.topics).toEqual([]);
    expect(controller.cluster.deleteTopic("orders")).toBe(false);
  });
  it("make createTopic() throw if they are invalid", () => {
    const [{ cluster }] = createCluster(1);
    cluster.createTopic({ name: "orders" });
    expect(() => cluster.createTopic({ name: "orders" }))
      .toThrow(new RangeError('Cannot create topic "orders": it already exists.'));
    expect(() => cluster.createTopic({ name: "b", replicationFactor: 2 })).toThrow(
      'Cannot create topic "b": Unable to replicate the partition 2 time(s): The target',
    );
    expect(() => cluster.createTopic({ name: "b", isInternal: true })).toThrow(
      'Cannot create topic "b" with isInternal=true',
    );
  });
  it("are placed by a custom placer", () => {
    const [controller] = createCluster(3, { placer: () => () => [2, 0] });
    create(controller, { replicationFactor: 2 });
    expect(partitions(controller)).toEqual([[2, [2, 0]], [2, [2, 0]]]);
  });
  it("get the same placement for the same seed, whether created by request or by createTopic()", () => {
    const run = (seed: number | undefined, peers: (brokers: FakeBroker[]) => FakeBroker) => {
      const [controller, brokers] = createCluster(9, seed === undefined ? {} : { seed });
      create(peers(brokers), { numPartitions: 30, replicationFactor: 3 });
      return partitions(controller);
    };
    const first = run(undefined, (brokers) => brokers[0]!);
    expect(run(1, (brokers) => brokers[8]!)).toEqual(first);
    expect(run(2, (brokers) => brokers[0]!)).not.toEqual(first);
    const [direct] = createCluster(9);
    direct.cluster.createTopic({ name: "orders", partitions: 30, replicationFactor: 3 });
    expect(partitions(direct)).toEqual(first);
  });
});

describe("FakeController Fetch of the metadata log", () => {
  const METADATA = "AAAAAAAAAAAAAAAAAAAAAQ";
  const partition = {
    partition: 0,
    currentLeaderEpoch: 2,
    fetchOffset: 0n,
    lastFetchedEpoch: 0,
    partitionMaxBytes: 0,
  };
  const request = (overrides: object = {}, fields: object = {}) => ({
    clusterId: CLUSTER_ID,
    maxWaitMs: 500,
    minBytes: 0,
    topics: [{ topicId: METADATA, partitions: [{ ...partition, ...fields }] }],
    ...overrides,
  });
  const createController = () => createCluster(1, { leaderEpoch: 2 })[0];

  it("returns the records, the high watermark and the leader's endpoint", () => {
    const controller = createController();
    const { errorCode, responses, nodeEndpoints } = call(controller, Fetch, request());
    expect(errorCode).toBe(0);
    expect(responses[0]!.topicId).toBe(METADATA);
    expect(responses[0]!.partitions[0]).toMatchObject({
      errorCode: 0,
      highWatermark: controller.log.endOffset,
      lastStableOffset: -1n,
      logStartOffset: 0n,
      currentLeader: { leaderId: 100, leaderEpoch: 2 },
      abortedTransactions: [],
    });
    expect(toHex(responses[0]!.partitions[0]!.records!)).toBe(toHex(controller.log.read(0n)));
    expect(nodeEndpoints).toMatchObject([{
      nodeId: 100,
      host: "localhost",
      port: 9093,
      rack: null,
    }]);
    expect(call(controller, Fetch, request(), 13).responses[0]!.partitions[0]!.errorCode).toBe(0);
  });
  type Row = readonly [name: string, code: number, overrides: object];
  const rows: readonly Row[] = [
    ["a missing leader epoch", 42, { currentLeaderEpoch: -1 }],
    ["an old leader epoch", 74, { currentLeaderEpoch: 1 }],
    ["a future leader epoch", 75, { currentLeaderEpoch: 3 }],
    ["a negative offset", 42, { fetchOffset: -1n }],
    ["a missing last fetched epoch", 42, { lastFetchedEpoch: -1 }],
    ["a last fetched epoch after the leader epoch", 42, { lastFetchedEpoch: 7 }],
  ];
  for (const [name, code, fields] of rows) {
    it(`returns partition error ${code} and no records for ${name}`, () => {
      const [data] = call(createController(), Fetch, request({}, fields)).responses[0]!.partitions;
      expect(data).toMatchObject({
        errorCode: code,
        highWatermark: -1n,
        logStartOffset: 0n,
        currentLeader: { leaderId: 100, leaderEpoch: 2 },
        records: new Uint8Array(0),
      });
    });
  }
  it("checks the leader epoch on a standby too, before it reports that it is not the leader", () => {
    const standby = new FakeController({ nodeId: 101, peer: createController() });
    const codes = [-1, 1, 2, 3].map((currentLeaderEpoch) =>
      call(standby, Fetch, request({}, { currentLeaderEpoch })).responses[0]!.partitions[0]!
        .errorCode
    );
    expect(codes).toEqual([42, 74, 6, 75]);
  });
  const requestErrors: readonly Row[] = [
    ["another cluster ID", 104, { clusterId: ZERO_UUID }],
    ["another topic", 42, { topics: [{ topicId: ZERO_UUID, partitions: [partition] }] }],
    ["another partition", 42, {
      topics: [{ topicId: METADATA, partitions: [{ ...partition, partition: 1 }] }],
    }],
    ["two partitions", 42, {
      topics: [{ topicId: METADATA, partitions: [partition, partition] }],
    }],
    ["an empty topic list", 42, { topics: [] }],
    ["a negative maxWaitMs, which is a partition error", 0, { maxWaitMs: -1 }],
  ];
  for (const [name, code, overrides] of requestErrors) {
    it(`returns top-level error ${code} for ${name}`, () => {
      const { errorCode, responses } = call(createController(), Fetch, request(overrides));
      expect(errorCode).toBe(code);
      expect(responses.flatMap(({ partitions }) => partitions.map((p) => p.errorCode)))
        .toEqual(code === 0 ? [42] : []);
    });
  }
  it("accepts a null cluster ID and rejects version 12", () => {
    const topics = [{ topic: "__cluster_metadata", partitions: [partition] }];
    expect(call(createController(), Fetch, request({ clusterId: null })).errorCode).toBe(0);
    expect(call(createController(), Fetch, { maxWaitMs: 1, minBytes: 0, topics }, 12))
      .toMatchObject({ errorCode: 42, responses: [] });
  });
  it("delays the response by maxWaitMs at the end of the log", () => {
    const controller = createController();
    const at = { fetchOffset: controller.log.endOffset, lastFetchedEpoch: 2 };
    const waits = (overrides: object, fields: object) => {
      const session = controller.accept();
      const [action] = send(session, Fetch, request(overrides, fields));
      return action?.afterMs ?? session.deadlineMs;
    };
    expect(waits({}, at)).toBe(500);
    expect(waits({ maxWaitMs: 0 }, at)).toBe(0);
    expect(waits({}, {})).toBe(0);
  });
  it("returns the diverging epoch to a reader whose log differs", () => {
    const controller = createController();
    const end = controller.log.endOffset;
    const found = (fields: object) => {
      const [data] =
        call(controller, Fetch, request({ maxWaitMs: 0 }, fields)).responses[0]!.partitions;
      return [data!.divergingEpoch.epoch, data!.divergingEpoch.endOffset, data!.records?.length];
    };
    expect(found({ fetchOffset: end + 1n, lastFetchedEpoch: 2 })).toEqual([2, end, 0]);
    expect(found({ fetchOffset: 5n, lastFetchedEpoch: 1 })).toEqual([0, 0n, 0]);
    expect(found({ fetchOffset: end, lastFetchedEpoch: 2 })).toEqual([-1, -1n, 0]);
  });
  it("returns a snapshot ID for an offset before the log start", () => {
    const controller = createController();
    controller.log.deleteBefore(5n);
    const [data] = call(controller, Fetch, request()).responses[0]!.partitions;
    expect(data).toMatchObject({
      errorCode: 0,
      highWatermark: controller.log.endOffset,
      logStartOffset: 5n,
      snapshotId: { endOffset: 5n, epoch: 2 },
    });
  });
  it("applies maxBytes but always returns the whole first batch", () => {
    const controller = createController();
    const sizes = [0, 1, 200].map((maxBytes) =>
      call(controller, Fetch, request({ maxBytes })).responses[0]!.partitions[0]!.records!.length
    );
    const first = controller.log.read(0n, { maxBytes: 0, minOneBatch: true }).length;
    expect(sizes).toEqual([first, first, 200]);
  });
});

describe("FakeController listener", () => {
  const NO_OPERATIONS = { includeClusterAuthorizedOperations: false };
  const MISMATCH =
    "The request was sent to an endpoint of type CONTROLLER, but we wanted an endpoint of type BROKER";
  it("lists controllers in DescribeCluster and rejects requests for brokers", () => {
    const [controller] = createCluster(2, { advertised: { host: "c", port: 7 } });
    const describeCluster = (endpointType: number, version: number) =>
      call(controller, DescribeCluster, { ...NO_OPERATIONS, endpointType }, version);
    for (const version of [1, 2]) {
      expect(describeCluster(2, version)).toMatchObject({
        errorCode: 0,
        endpointType: 2,
        clusterId: CLUSTER_ID,
        controllerId: 100,
        brokers: [{ brokerId: 100, host: "c", port: 7, rack: null, pod: null, isFenced: false }],
      });
      expect(describeCluster(1, version)).toMatchObject({
        errorCode: 114,
        errorMessage: MISMATCH,
        brokers: [],
      });
      expect(describeCluster(3, version))
        .toMatchObject({ errorCode: 115, errorMessage: "Unsupported endpoint type 3" });
    }
    expect(call(controller, DescribeCluster, NO_OPERATIONS, 0))
      .toMatchObject({ errorCode: 42, errorMessage: MISMATCH });
    const request = { includeClusterAuthorizedOperations: true, endpointType: 2 };
    expect(call(controller, DescribeCluster, request).clusterAuthorizedOperations).toBe(8096);
  });
  it("serves every version of DescribeQuorum and rejects other topics", () => {
    const controller = new FakeController({ clock: { nowMs: () => 7.9 }, leaderEpoch: 3 });
    const topics = [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }];
    for (const version of [0, 1, 2]) {
      const { errorCode, topics: reported, nodes } = call(
        controller,
        DescribeQuorum,
        { topics },
        version,
      );
      const lastFetchTimestamp = version < 1 ? -1n : 7n;
      const replicaDirectoryId = version < 2 ? ZERO_UUID : "ZmFrZS1jb250cm9sbGVyLQ";
      expect(errorCode).toBe(0);
      expect(reported[0]!.partitions).toMatchObject([{
        leaderId: 100,
        leaderEpoch: 3,
        highWatermark: BigInt(START),
        currentVoters: [{ replicaId: 100, replicaDirectoryId, lastFetchTimestamp }],
        observers: [],
      }]);
      const listeners = [{ name: "CONTROLLER", host: "localhost", port: 9093 }];
      expect(nodes).toMatchObject(version < 2 ? [] : [{ nodeId: 100, listeners }]);
    }
    const other = [{ topicName: "orders", partitions: [{ partitionIndex: 4 }] }];
    expect(call(controller, DescribeQuorum, { topics: other }).topics)
      .toMatchObject([{ topicName: "orders", partitions: [{ partitionIndex: 4, errorCode: 3 }] }]);
  });
  it("supports only the controller APIs and closes the connection for others", () => {
    const [controller] = createCluster(1);
    expect(
      controller.supportedApis.map((
        { apiKey, minVersion, maxVersion },
      ) => [apiKey, minVersion, maxVersion]),
    )
      .toEqual([
        [1, 4, 18],
        [17, 0, 1],
        [18, 0, 5],
        [19, 2, 7],
        [20, 1, 6],
        [32, 1, 4],
        [36, 0, 2],
        [55, 0, 2],
        [60, 0, 2],
        [62, 0, 4],
        [63, 0, 2],
        [64, 0, 0],
      ]);
    const close = [{ type: "close", afterMs: 0 }];
    expect(send(controller, Metadata, { topics: null }, 12)).toEqual(close);
    expect(send(controller, ListOffsets, { replicaId: -1, topics: [] })).toEqual(
      close,
    );
    expect(controller.closeReasons.at(-1))
      .toBe("Unsupported API key 2 (ListOffsets)");
    const broker = createBroker(controller, 1);
    expect(send(broker, BrokerRegistration, broker.createRegistrationRequest()))
      .toEqual(close);
  });
  it("is not listed as a broker, even if a broker has the same ID", () => {
    const controller = new FakeController({ nodeId: 1, host: "controller" });
    expect(controller.cluster.nodes.size).toBe(0);
    const broker = new FakeBroker({ cluster: controller.cluster, nodeId: 1, host: "broker" });
    controller.register(broker);
    expect(controller.node.host).toBe("controller");
    expect([...controller.cluster.nodes.values()]).toEqual([broker.node]);
  });
});

describe("Brokers in a FakeController's cluster", () => {
  it("appear in Metadata only after they register", () => {
    const controller = new FakeController();
    const broker = createBroker(controller, 3);
    expect(call(broker, Metadata, { topics: null }).brokers).toEqual([]);
    expect(broker.node.isFenced).toBe(true);
    controller.register(broker);
    expect(controller.cluster.nodes.get(3)).toBe(broker.node);
    expect(broker.node.isFenced).toBe(false);
    controller.register(broker); // Registering again has no effect.
    expect(call(broker, Metadata, { topics: null }).brokers.map(({ nodeId }) => nodeId)).toEqual([
      3,
    ]);
  });
  it("take their address, rack and pod from the registration", () => {
    const controller = new FakeController();
    const broker = new FakeBroker({ cluster: controller.cluster, rack: "a", pod: "x" });
    const listeners = [{ name: "PLAINTEXT", host: "elsewhere", port: 1, securityProtocol: 0 }];
    const registration = { ...broker.createRegistrationRequest(), listeners, rack: null, pod: "" };
    call(controller, BrokerRegistration, registration);
    expect(broker.node).toEqual({
      nodeId: 1,
      host: "elsewhere",
      port: 1,
      rack: null,
      pod: "",
      isFenced: true,
    });
  });
  it("cannot register with another cluster, a live broker's ID or missing features", () => {
    const [controller] = createCluster(1);
    expect(() => controller.register(new FakeBroker({ nodeId: 7 }))).toThrow(
      "Cannot register broker 7: it belongs to another cluster.",
    );
    const later = new FakeController({ log: controller.log.read(0n) });
    const taken = { ...createBroker(later, 0).createRegistrationRequest(), incarnationId: OTHER };
    expect(call(later, BrokerRegistration, taken).errorCode).toBe(101);
    const features = encodeMetadataRecord(
      FeatureLevelRecordCodec,
      { name: "new.version", featureLevel: 9 },
      0,
    );
    later.write([features]);
    expect(() => later.register(createBroker(later, 5))).toThrow(
      new RangeError("Cannot register broker 5: error code 35."),
    );
    expect(() => later.fence(9))
      .toThrow(new RangeError("Cannot fence broker 9: it is not registered."));
  });
});

describe("FakeController.write()", () => {
  const record = (hex: string) => fromHex(hex);
  const rows = [["X4", 0], ["X5", 1], ["X6", 2], ["X7", 3], ["X8", 4]] as const;
  for (const [id, version] of rows) {
    it(`applies the pod of RegisterBrokerRecord v${version}`, () => {
      const controller = new FakeController();
      const value = record(`0100${version.toString().padStart(2, "0")}${POD[id]}`);
      controller.write([value]);
      const broker = createBroker(controller, 1);
      const request = { includeClusterAuthorizedOperations: false, includeFencedBrokers: true };
      expect(call(broker, DescribeCluster, request).brokers).toMatchObject([
        { brokerId: 1, host: "h", port: 9092, rack: "r1", isFenced: true, pod: "canary-broker" },
      ]);
    });
  }
  it("applies the legacy FenceBrokerRecord and UnfenceBrokerRecord", () => {
    const [controller] = createCluster(1);
    const data = { id: 0, epoch: BigInt(START) };
    controller.write([encodeMetadataRecord(FenceBrokerRecordCodec, data, 0)]);
    expect(controller.cluster.nodes.get(0)?.isFenced).toBe(true);
    controller.write([encodeMetadataRecord(UnfenceBrokerRecordCodec, data, 0)]);
    expect(controller.cluster.nodes.get(0)?.isFenced).toBe(false);
  });
  it("applies a transaction when it ends and discards it when it is aborted", () => {
    const controller = new FakeController();
    const begin = encodeMetadataRecord(BeginTransactionRecordCodec, { name: null }, 0);
    const body = RegisterBrokerRecordCodec.decode(fromHex(POD.X8), 4);
    const broker = (brokerId: number) =>
      encodeMetadataRecord(RegisterBrokerRecordCodec, { ...body, brokerId }, 4);
    controller.write([begin, broker(1)]);
    expect(controller.cluster.nodes.size).toBe(0);
    controller.write([
      broker(2),
      encodeMetadataRecord(AbortTransactionRecordCodec, { reason: null }, 0),
    ]);
    expect(controller.cluster.nodes.size).toBe(0);
    controller.write([begin, broker(3), encodeMetadataRecord(EndTransactionRecordCodec, {}, 0)]);
    expect([...controller.cluster.nodes.keys()]).toEqual([3]);
  });
  it("writes nothing if a value is malformed, but accepts unknown record types", () => {
    const controller = new FakeController();
    for (const hex of ["", "02", "010004", "010009"]) {
      expect(() => controller.write([record("01140000"), record(hex)])).toThrow("Cannot decode");
    }
    expect(controller.log.endOffset).toBe(BigInt(START));
    controller.write([record("01140000"), record("01ff7f00")]); // An unknown record type.
    expect(controller.log.endOffset).toBe(BigInt(START + 2));
    controller.write([]);
    expect(controller.log.endOffset).toBe(BigInt(START + 2));
  });
  it("throws for a record about an unknown broker, topic or partition", () => {
    const controller = new FakeController();
    const fence = encodeMetadataRecord(FenceBrokerRecordCodec, { id: 7, epoch: 1n }, 0);
    expect(() => controller.write([fence])).toThrow(
      new RangeError("Cannot replay a metadata record: broker 7 does not exist."),
    );
    const removed = record(`010900${"11".repeat(16)}00`);
    expect(() => controller.write([removed])).toThrow(
      new RangeError(
        "Cannot replay a metadata record: topic ID EREREREREREREREREREREQ does not exist.",
      ),
    );
    const [other] = createCluster(1);
    other.cluster.createTopic({ name: "orders", topicId: ID });
    expect(() => other.write([record(expected.partition(ID, 2, [0], [ZERO_UUID]))])).toThrow(
      new RangeError("Cannot replay a metadata record: partition orders-2 does not exist."),
    );
  });
});

describe("new FakeController()", () => {
  it("reports all invalid canary options together", () => {
    expect(() => new FakeController({ canaryInterval: -1, canaryPod: "" }))
      .toThrow(/Invalid canaryInterval.*Invalid canaryPod/s);
  });
  it("validates leaderEpoch, directoryId, versions and log", () => {
    for (const leaderEpoch of [0, -1, 1.5, NaN, 2 ** 31]) {
      expect(() => new FakeController({ leaderEpoch })).toThrow(
        `expected an integer from 1 to 2147483647, found ${leaderEpoch}`,
      );
    }
    expect(() => new FakeController({ directoryId: "x" })).toThrow("voterDirectoryId");
    expect(() => new FakeController({ versions: { Nothing: null } }))
      .toThrow('Unknown option "versions.Nothing"');
    const late = encodePlainBatch({
      baseOffset: 5n,
      records: [{ timestamp: 0n, value: fromHex("01140000") }],
    });
    expect(() => new FakeController({ log: late })).toThrow(
      new RangeError("Cannot load the metadata log: expected a batch at offset 0, found 5."),
    );
    const broken = encodePlainBatch({ records: [{ timestamp: 0n, value: null }] });
    expect(() => new FakeController({ log: broken })).toThrow("Cannot decode");
    const [controller] = createCluster(1);
    const empty = new FakeController({ log: new Uint8Array(0), clock: new VirtualClock() });
    expect(toHex(empty.log.read(0n))).toBe(toHex(new FakeController().log.read(0n)));
    const copy = new FakeController({ log: controller.log.read(0n), leaderEpoch: 9 });
    expect([copy.leaderEpoch, copy.log.endOffset]).toEqual([1, controller.log.endOffset]);
  });
});
