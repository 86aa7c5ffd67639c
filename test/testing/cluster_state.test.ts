import { describe, expect, it } from "vitest";
import { CreateTopics, DeleteTopics, FindCoordinator, Metadata } from "kafka-wire/messages";
import { FakeBroker, FakeCluster, type FakeTopicInit } from "kafka-wire/testing";
import { call } from "./requests.ts";

function createThreeBrokers(topics: readonly FakeTopicInit[] = []): [FakeCluster, FakeBroker[]] {
  const cluster = new FakeCluster({ brokers: 0, controllers: 0, topics });
  const brokers = [3, 1, 2].map((nodeId) =>
    new FakeBroker({ cluster, nodeId, host: `b${nodeId}`, port: 9090 + nodeId })
  );
  return [cluster, brokers];
}

describe("Brokers in a cluster without a controller", () => {
  it("assign replicas round-robin", () => {
    const [cluster, [broker]] = createThreeBrokers([{
      name: "orders",
      partitions: 4,
      replicationFactor: 2,
    }]);
    const { topics } = call(broker!, Metadata, { topics: null });
    const expected = [[1, 2], [2, 3], [3, 1], [1, 2]];
    expect(topics[0]!.partitions.map(({ replicaNodes }) => replicaNodes)).toEqual(expected);
    expect(topics[0]!.partitions.map(({ leaderId }) => leaderId)).toEqual([1, 2, 3, 1]);
    expect(cluster.topic("orders")?.partitions.map(({ isr }) => isr)).toEqual(expected);
  });
  it("reject a topic with more replicas than a pod has brokers, as a controller does", () => {
    const brokers = [{ pod: "main" }, { pod: "main" }, { pod: "canary-broker" }];
    for (const controllers of [0, 1]) {
      const cluster = new FakeCluster({ brokers, controllers, canaryInterval: 3 });
      expect(() => cluster.createTopic({ name: "orders", partitions: 3, replicationFactor: 2 }))
        .toThrow(/^Cannot create topic "orders": Unable to replicate .+ 2 time.+ partition 2/);
      expect(cluster.topics).toEqual([]);
    }
  });
  it("reject a topic with more replicas than there are brokers", () => {
    const topics = [{ name: "orders", replicationFactor: 4 }];
    expect(() => new FakeBroker({ topics })).toThrow("Only 1 broker(s) can host partition 0.");
    // This cluster gets its brokers after its topics.
    const [cluster] = createThreeBrokers(topics);
    expect(() => cluster.findLeader("orders", 0)).toThrow("Only 3 broker(s) can host partition 0.");
  });
  it("keep existing leaders when a broker is added", () => {
    const [cluster] = createThreeBrokers([{ name: "orders", partitions: 4 }]);
    const leaders = () => cluster.topic("orders")!.partitions.map(({ leaderId }) => leaderId);
    const before = leaders();
    new FakeBroker({ cluster, nodeId: 0 });
    expect(leaders()).toEqual(before);
  });
  it("report the advertised address instead of the listening address", () => {
    const broker = new FakeBroker({
      port: 19092,
      advertised: { host: "kafka.internal", port: 9092 },
    });
    expect([broker.host, broker.port]).toEqual(["localhost", 19092]);
    expect(call(broker, Metadata, { topics: [] }).brokers[0])
      .toMatchObject({ host: "kafka.internal", port: 9092 });
  });
  it("report changes that the test makes to nodes and partitions", () => {
    const [cluster, [broker]] = createThreeBrokers([{ name: "orders", partitions: 3 }]);
    cluster.topic("orders"); // The replicas are assigned by the next request.
    call(broker!, Metadata, { topics: null });
    cluster.controllerId = 3;
    cluster.nodes.get(2)!.rack = "r2";
    cluster.nodes.get(1)!.isFenced = true;
    cluster.topic("orders")!.partitions[1]!.leaderId = 3;
    cluster.topic("orders")!.partitions[1]!.leaderEpoch++;
    const { brokers, controllerId, topics } = call(broker!, Metadata, { topics: null });
    expect(controllerId).toBe(3);
    expect(brokers.map(({ nodeId, rack }) => [nodeId, rack])).toEqual([[2, "r2"], [3, null]]);
    const partitions = topics[0]!.partitions.map((p) => [p.errorCode, p.leaderId, p.leaderEpoch]);
    expect(partitions).toEqual([[5, -1, 0], [0, 3, 1], [0, 3, 0]]);
    expect(topics[0]!.partitions[0]!.offlineReplicas).toEqual([1]);
  });
  it("report no controller and no coordinator if all nodes are fenced", () => {
    const broker = new FakeBroker();
    broker.node.isFenced = true;
    expect(call(broker, Metadata, { topics: [] }).controllerId).toBe(-1);
    const { coordinators } = call(broker, FindCoordinator, { coordinatorKeys: ["g"] });
    expect(coordinators).toEqual([
      { key: "g", nodeId: -1, host: "", port: -1, errorCode: 15, errorMessage: "" },
    ]);
  });
});

describe("FakeBroker FindCoordinator", () => {
  it("maps a key to the same node on every broker and spreads keys over all nodes", () => {
    const [, brokers] = createThreeBrokers();
    const coordinatorKeys = Array.from({ length: 30 }, (_, i) => `group-${i}`);
    const results = brokers.map((broker) =>
      call(broker, FindCoordinator, { coordinatorKeys }).coordinators.map(({ nodeId }) => nodeId)
    );
    expect(results[0]).toEqual(results[1]);
    expect(new Set(results[0]).size).toBe(3);
    for (const [i, key] of coordinatorKeys.entries()) {
      expect(call(brokers[2]!, FindCoordinator, { key }, 3).nodeId).toBe(results[0]![i]);
    }
  });
  it("accepts the group, transaction and share key types and rejects others", () => {
    const codes = [0, 1, 2, 3, -1].map((keyType) =>
      call(new FakeBroker(), FindCoordinator, { keyType, coordinatorKeys: ["k"] }).coordinators[0]!
        .errorCode
    );
    expect(codes).toEqual([0, 0, 0, 42, 42]);
    expect(call(new FakeBroker(), FindCoordinator, { keyType: 3, key: "k" }, 3)).toMatchObject({
      errorCode: 42,
      nodeId: -1,
      errorMessage: expect.stringContaining("malformed"),
    });
  });
});

describe("FakeBroker Metadata", () => {
  const broker = new FakeBroker({ topics: [{ name: "a" }, { name: "b", isInternal: true }] });
  const getTopics = (topics: { name: string }[] | null, version: number) =>
    call(broker, Metadata, { topics }, version).topics.map((
      { name, errorCode },
    ) => [name, errorCode]);
  it("returns all topics, the requested topics or no topics", () => {
    expect(getTopics(null, 13)).toEqual([["a", 0], ["b", 0]]);
    expect(getTopics([], 13)).toEqual([]);
    expect(getTopics([], 1)).toEqual([]);
    expect(getTopics([], 0)).toEqual([["a", 0], ["b", 0]]);
    expect(getTopics([{ name: "b" }, { name: "x" }], 4)).toEqual([["b", 0], ["x", 3]]);
  });
  it("finds topics by ID and returns UNKNOWN_TOPIC_ID for an unknown one", () => {
    const { topicId } = broker.cluster.topic("b")!;
    const absent = "AAAAAAAAAAAAAAAAAAAAAQ";
    const requested = [{ name: null, topicId }, { name: null, topicId: absent }];
    const { topics } = call(broker, Metadata, { topics: requested }, 12);
    expect(topics).toMatchObject([
      { name: "b", topicId, errorCode: 0, isInternal: true },
      { name: null, topicId: absent, errorCode: 100, partitions: [] },
    ]);
  });
  it("includes the authorized operations on request", () => {
    const request = {
      includeClusterAuthorizedOperations: true,
      includeTopicAuthorizedOperations: true,
    };
    const { clusterAuthorizedOperations, topics } = call(
      broker,
      Metadata,
      { ...request, topics: [{ name: "a" }, { name: "x" }] },
      10,
    );
    expect([clusterAuthorizedOperations, ...topics.map((topic) => topic.topicAuthorizedOperations)])
      .toEqual([8096, 3576, 3576]);
  });
});

describe("FakeBroker CreateTopics and DeleteTopics", () => {
  const creatable = { numPartitions: -1, replicationFactor: -1, assignments: [], configs: [] };
  const create = (broker: FakeBroker, topic: object, validateOnly = false) =>
    call(broker, CreateTopics, {
      topics: [{ ...creatable, name: "new", ...topic }],
      timeoutMs: 1,
      validateOnly,
    })
      .topics[0]!;
  it("creates a topic with the requested partitions, replicas and configs", () => {
    const [cluster, [broker]] = createThreeBrokers();
    const configs = [{ name: "retention.ms", value: "5" }];
    expect(create(broker!, { numPartitions: 2, replicationFactor: 3, configs })).toMatchObject({
      errorCode: 0,
      numPartitions: 2,
      replicationFactor: 3,
      topicId: cluster.topic("new")!.topicId,
      configs: expect.arrayContaining([
        expect.objectContaining({ name: "retention.ms", value: "5", configSource: 1 }),
      ]),
    });
    expect(cluster.topic("new")!.partitions.map(({ replicas }) => replicas)).toEqual([
      [1, 2, 3],
      [2, 3, 1],
    ]);
  });
  it("sorts manual assignments by partition index", () => {
    const [cluster, [broker]] = createThreeBrokers();
    const assignments = [
      { partitionIndex: 1, brokerIds: [2, 1] },
      { partitionIndex: 0, brokerIds: [3, 2] },
    ];
    create(broker!, { assignments });
    expect(cluster.topic("new")!.partitions.map(({ leaderId }) => leaderId)).toEqual([3, 2]);
  });
  const rows: [name: string, topic: object, errorCode: number, message: string][] = [
    ["an existing topic", { name: "old" }, 36, "Topic 'old' already exists."],
    [
      "zero partitions",
      { numPartitions: 0 },
      37,
      "Number of partitions was set to an invalid non-positive value.",
    ],
    [
      "more than 10,000 partitions",
      { numPartitions: 2_147_483_647 },
      44,
      "Excessively large number of partitions per request.",
    ],
    [
      "zero replicas",
      { replicationFactor: 0 },
      38,
      "Replication factor must be larger than 0, or -1 to use the default value.",
    ],
    [
      "an assignment with a partition count",
      { numPartitions: 1, assignments: [{ partitionIndex: 0, brokerIds: [1] }] },
      42,
      "A manual partition assignment was specified, but numPartitions was not set to -1.",
    ],
    [
      "an assignment without partition 0",
      { assignments: [{ partitionIndex: 1, brokerIds: [1] }] },
      39,
      "partitions should be a consecutive 0-based integer sequence",
    ],
    [
      "more replicas than brokers",
      { replicationFactor: 2 },
      38,
      "Unable to replicate the partition 2 time(s): The target replication factor of 2 cannot be reached because only 1 broker(s) are registered.",
    ],
  ];
  for (const [name, topic, errorCode, errorMessage] of rows) {
    it(`rejects ${name} with error ${errorCode}`, () => {
      const broker = new FakeBroker({ topics: [{ name: "old" }] });
      expect(create(broker, topic)).toMatchObject({ errorCode, errorMessage });
      expect(broker.cluster.topics.length).toBe(1);
    });
  }
  it("rejects a topic that a request names twice, and creates the others", () => {
    const broker = new FakeBroker();
    const topics = ["a", "a", "b"].map((name) => ({ ...creatable, name }));
    expect(call(broker, CreateTopics, { topics }).topics)
      .toMatchObject([{ name: "a", errorCode: 42 }, { name: "b", errorCode: 0 }]);
    expect(broker.cluster.topics.map(({ name }) => name)).toEqual(["b"]);
  });
  it("deletes a topic's configs and assigns a new ID when it is recreated", () => {
    const broker = new FakeBroker({ topics: [{ name: "new", configs: { "retention.ms": "5" } }] });
    const { topicId } = broker.cluster.topic("new")!;
    const absent = "AAAAAAAAAAAAAAAAAAAAAQ";
    const requested = [{ name: null, topicId }, { name: null, topicId: absent }];
    const { responses } = call(broker, DeleteTopics, { topics: requested, timeoutMs: 1 });
    expect(responses).toMatchObject([
      { name: "new", topicId, errorCode: 0 },
      {
        name: null,
        topicId: absent,
        errorCode: 100,
        errorMessage: "This server does not host this topic ID.",
      },
    ]);
    create(broker, {});
    expect(broker.cluster.topic("new")!.topicId).not.toBe(topicId);
    expect(broker.cluster.configs.topic("new").getString("retention.ms")).toBe("604800000");
  });
});

describe("Fake topic names", () => {
  it("must be unique", () => {
    expect(() => new FakeCluster({ topics: [{ name: "a" }, { name: "a" }] }))
      .toThrow(new RangeError('Cannot create topic "a": it already exists.'));
  });
  it("can be names of Object.prototype properties", () => {
    const broker = new FakeBroker({ topics: [{ name: "__proto__" }] });
    const requested = [{ name: "__proto__" }, { name: "constructor" }];
    const { topics } = call(broker, Metadata, { topics: requested });
    expect(topics.map(({ errorCode }) => errorCode)).toEqual([0, 3]);
  });
});
