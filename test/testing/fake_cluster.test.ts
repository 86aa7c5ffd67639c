import { describe, expect, it } from "vitest";
import { connectBroker } from "kafka-wire";
import {
  BrokerHeartbeat,
  BrokerRegistration,
  CreateTopics,
  DeleteTopics,
  DescribeCluster,
  DescribeConfigs,
  DescribeQuorum,
  Fetch,
  ListOffsets,
  Metadata,
  UnregisterBroker,
} from "kafka-wire/messages";
import { encodePlainBatch, readBatches } from "kafka-wire/records";
import {
  type FakeBroker,
  FakeCluster,
  FakeController,
  memoryDial,
  VirtualClock,
} from "kafka-wire/testing";
import { call } from "./requests.ts";

const ORDERS = { name: "orders", partitions: 6 };

/** Returns the brokers in a Metadata response. */
function getBrokers(broker: FakeBroker) {
  return call(broker, Metadata, { topics: null }).brokers;
}

function leaders(cluster: FakeCluster): number[] {
  return cluster.topic("orders")!.partitions.map(({ leaderId }) => leaderId);
}

function addresses(nodes: readonly FakeBroker[]): string[] {
  return nodes.map(({ node, host, port }) => `${node.nodeId}@${host}:${port}`);
}

describe("new FakeCluster()", () => {
  for (const controllers of [0, 1]) {
    it(`repeats the IDs of another cluster only with the same seed, with ${controllers} controllers`, () => {
      const getIds = (options: { seed?: number } = {}) => {
        const kafka = new FakeCluster({ controllers, topics: [ORDERS, { name: "b" }], ...options });
        return [kafka.clusterId, ...kafka.topics.map(({ topicId }) => topicId)];
      };
      const seeds = [0, 1, -1, Number.MIN_SAFE_INTEGER, Number.MIN_SAFE_INTEGER + 1];
      const ids = [getIds(), getIds(), ...seeds.map((seed) => getIds({ seed }))].flat();
      expect([...new Set(ids)]).toEqual(ids);
      expect(getIds({ seed: 7 })).toEqual(getIds({ seed: 7 }));
    });
  }
  it("creates brokers, a controller and topics with three replicas", () => {
    const kafka = new FakeCluster({ brokers: 4, topics: [ORDERS] });
    expect(addresses(kafka.brokers)).toEqual([
      "1@broker-1:9092",
      "2@broker-2:9092",
      "3@broker-3:9092",
      "4@broker-4:9092",
    ]);
    expect(addresses(kafka.controllers)).toEqual(["100@controller-100:9093"]);
    expect(kafka.bootstrapServers).toBe(
      "broker-1:9092,broker-2:9092,broker-3:9092,broker-4:9092",
    );
    expect(kafka.bootstrapControllers).toBe("controller-100:9093");
    const { brokers, topics, clusterId } = call(kafka.broker(3), Metadata, { topics: null });
    expect(brokers.map(({ nodeId, host }) => `${nodeId} ${host}`)).toEqual([
      "1 broker-1",
      "2 broker-2",
      "3 broker-3",
      "4 broker-4",
    ]);
    expect(clusterId).toBe(kafka.clusterId);
    expect(
      topics[0]!.partitions.map((
        { replicaNodes, isrNodes },
      ) => [replicaNodes.length, isrNodes.length]),
    ).toEqual(new Array(6).fill([3, 3]));
    expect(kafka.findLeader("orders", 2)).toBe(topics[0]!.partitions[2]!.leaderId);
  });
  it("limits the default replication factor to the broker count and accepts overrides", () => {
    const two = new FakeCluster({ brokers: 2, topics: [ORDERS] });
    expect(two.topic("orders")!.partitions[0]!.replicas.length).toBe(2);
    const one = new FakeCluster({ brokers: 3, topics: [{ ...ORDERS, replicationFactor: 1 }] });
    expect(one.topic("orders")!.partitions[0]!.replicas.length).toBe(1);
    const assignments = [[3, 1], [2, 3]];
    const manual = new FakeCluster({ brokers: 3, topics: [{ name: "orders", assignments }] });
    expect(leaders(manual)).toEqual([3, 2]);
  });
  it("lets per-broker options override the cluster-wide ones", () => {
    const kafka = new FakeCluster({
      brokers: [
        { nodeId: 7, host: "localhost", port: 9001, rack: "a", pod: "main" },
        { versions: { Metadata: { max: 8 } }, throttleTimeMs: 5 },
      ],
      versions: { Metadata: { max: 12 } },
      throttleTimeMs: 3,
      defaultConfigs: { "message.max.bytes": "77" },
      clusterId: "b3RoZXItY2x1c3Rlci0wMQ",
    });
    expect(addresses(kafka.brokers)).toEqual(["7@localhost:9001", "8@broker-8:9092"]);
    const max = ({ supportedApis }: FakeBroker) =>
      supportedApis.find(({ apiKey }) => apiKey === 3)!.maxVersion;
    expect(kafka.brokers.map((broker) => [max(broker), broker.throttleTimeMs])).toEqual([
      [12, 3],
      [8, 5],
    ]);
    const [first] = call(kafka.broker(7), Metadata, { topics: [] }, 12).brokers;
    expect([first!.rack, first!.pod]).toEqual(["a", "main"]);
    const resources = [{
      resourceType: 4,
      resourceName: "8",
      configurationKeys: ["message.max.bytes"],
    }];
    const { results } = call(kafka.broker(8), DescribeConfigs, { resources });
    expect(results[0]!.configs.map(({ name, value }) => `${name}=${value}`)).toEqual([
      "message.max.bytes=77",
    ]);
    expect(kafka.clusterId).toBe("b3RoZXItY2x1c3Rlci0wMQ");
  });
  it("throws a RangeError for unknown nodes, unknown partitions and duplicate IDs", () => {
    const kafka = new FakeCluster({ brokers: 2, topics: [ORDERS] });
    expect(() => kafka.broker(100)).toThrow(
      new RangeError("Unknown broker ID 100. The broker IDs are [1, 2]."),
    );
    expect(() => kafka.stop(3)).toThrow(
      new RangeError("Unknown node ID 3. The node IDs are [1, 2, 100]."),
    );
    expect(() => kafka.findLeader("orders", 6)).toThrow(
      new RangeError("Partition orders-6 does not exist."),
    );
    expect(() => kafka.addBroker({ nodeId: 2 })).toThrow(
      new RangeError("Cannot add broker 2: the ID is already in use."),
    );
    expect(() => new FakeCluster({ brokers: 1, controllers: 0 }).controller).toThrow(
      new RangeError("The cluster has no controller. Set the `controllers` option."),
    );
    expect(() => new FakeCluster({ brokers: 1, topics: [{ ...ORDERS, replicationFactor: 2 }] }))
      .toThrow(RangeError);
  });
});

describe("FakeCluster lifecycle", () => {
  it("stop() moves a broker's leaderships and removes it from Metadata until start()", () => {
    const kafka = new FakeCluster({ brokers: 3, topics: [ORDERS] });
    const leadersBefore = leaders(kafka);
    kafka.stop(2);
    expect(leaders(kafka)).not.toContain(2);
    expect(leaders(kafka).every((id, i) => id === leadersBefore[i] || leadersBefore[i] === 2)).toBe(
      true,
    );
    expect(getBrokers(kafka.broker(1)).map(({ nodeId }) => nodeId)).toEqual([1, 3]);
    expect([kafka.isUp(1), kafka.isUp(2)]).toEqual([true, false]);
    kafka.start(2);
    expect(kafka.isUp(2)).toBe(true);
    expect(getBrokers(kafka.broker(1)).map(({ nodeId }) => nodeId)).toEqual([1, 2, 3]);
    const { partitions } = kafka.topic("orders")!;
    expect(partitions.every(({ isr }) => isr.includes(2))).toBe(true);
    expect(leaders(kafka)).not.toContain(2); // There is no preferred leader election.
  });
  for (const [how, reason] of [["close", "PEER_CLOSED"], ["reset", "PEER_RESET"]] as const) {
    it(`stop() with "${how}" ends open connections and refuses new ones until start()`, async () => {
      const kafka = new FakeCluster({ brokers: 1 });
      const [clock, options] = createClientSetup(kafka);
      const dial = memoryDial(kafka.brokers, { clock });
      const client = await clock.run(connectBroker({ dialer: dial, ...options }));
      kafka.broker(1).injectFault({ kind: "slow", delayMs: 100 });
      const call = client.call(Metadata, { topics: [] }).catch((error) => error);
      await clock.advance(10);
      kafka.stop(1, how);
      expect((await clock.run(call)).reason).toBe(reason);
      const refused = await clock.run(
        connectBroker({ dialer: dial, ...options }).catch((error) => error),
      );
      expect(refused.reason).toBe("CONNECT_REFUSED");
      kafka.start(1);
      expect((await clock.run(client.call(Metadata, { topics: [] }))).brokers.length).toBe(1);
      await clock.run(client.close());
      expect([kafka.broker(1).openConnections, clock.pending]).toEqual([0, 0]);
    });
  }
  it("freeze() makes requests and dials hang, and start() resets the old connections", async () => {
    const kafka = new FakeCluster({
      brokers: 2,
      topics: [{ name: "orders", assignments: [[1, 2]] }],
    });
    const [clock, options] = createClientSetup(kafka);
    const dial = memoryDial(kafka.brokers, { clock });
    const client = await clock.run(connectBroker({ dialer: dial, ...options }));
    const broker = kafka.broker(1);
    const { length } = broker.requests;
    kafka.freeze(1);
    const calls = [1, 2].map(() => client.call(Metadata, { topics: [] }).catch((error) => error));
    await clock.advance(1_000);
    const dialing = connectBroker({ dialer: dial, ...options }).catch((error) => error);
    await clock.advance(3_000);
    expect([broker.openConnections, broker.requests.length]).toEqual([1, length]);
    expect([leaders(kafka), getBrokers(kafka.broker(2)).length]).toEqual([[1], 2]);
    kafka.controller.fence(1);
    expect([leaders(kafka), getBrokers(kafka.broker(2)).length]).toEqual([[2], 1]);
    expect((await clock.run(dialing)).reason).toBe("CONNECT_TIMEOUT");
    expect(clock.nowMs()).toBe(6_000);
    kafka.start(1);
    const errors = await clock.run(Promise.all(calls));
    expect(errors.map(({ reason }) => reason)).toEqual(["PEER_RESET", "PEER_RESET"]);
    expect(errors[0].sent).toBe("maybe");
    expect(clock.nowMs()).toBe(6_000);
    expect((await clock.run(client.call(Metadata, { topics: [] }))).brokers.length).toBe(2);
    await clock.run(client.close());
    expect([broker.openConnections, clock.pending]).toEqual([0, 0]);
  });
  it("freeze() drops responses that were still delayed", async () => {
    const kafka = new FakeCluster({ brokers: 1 });
    const [clock, options] = createClientSetup(kafka);
    const client = await clock.run(
      connectBroker({ dialer: memoryDial(kafka.brokers, { clock }), ...options }),
    );
    kafka.broker(1).injectFault({ kind: "slow", delayMs: 100 });
    const call = client.call(Metadata, { topics: [] }, { timeoutMs: 5_000 })
      .catch((error) => error);
    await clock.advance(50);
    kafka.freeze(1);
    expect((await clock.run(call)).reason).toBe("CALL_TIMEOUT");
    expect(clock.nowMs()).toBe(5_000);
    await clock.run(client.close());
  });
  it("freeze() and stop() replace each other's effect on new connections", async () => {
    const kafka = new FakeCluster({ brokers: 1 });
    const [clock, options] = createClientSetup(kafka);
    const dial = memoryDial(kafka.brokers, { clock });
    const reason = async () => {
      const error = await clock.run(
        connectBroker({ dialer: dial, ...options }).catch((error) => error),
      );
      return error.reason;
    };
    kafka.stop(1);
    kafka.stop(1);
    kafka.freeze(1);
    expect(await reason()).toBe("CONNECT_TIMEOUT");
    kafka.stop(1);
    expect(await reason()).toBe("CONNECT_REFUSED");
    kafka.start(1);
    const client = await clock.run(connectBroker({ dialer: dial, ...options }));
    await clock.run(client.close());
  });
  it("start() applies new versions, rack and pod", () => {
    const kafka = new FakeCluster({ brokers: 2, versions: { Metadata: { max: 8 } } });
    kafka.stop(1);
    kafka.start(1, { versions: {}, rack: "b", pod: "main" });
    const [first, second] = getBrokers(kafka.broker(1));
    expect([first!.rack, first!.pod, second!.rack, second!.pod]).toEqual([
      "b",
      "main",
      null,
      null,
    ]);
    kafka.start(1, { pod: null });
    expect([getBrokers(kafka.broker(1))[0]!.rack, getBrokers(kafka.broker(1))[0]!.pod]).toEqual([
      "b",
      null,
    ]);
  });
});

describe("FakeCluster without controllers", () => {
  it("refuses connections to a stopped broker but leaves its metadata unchanged", () => {
    const kafka = new FakeCluster({ brokers: 2, controllers: 0, topics: [ORDERS] });
    kafka.stop(2);
    expect(kafka.broker(2).accept().opening).toBe("refuse");
    expect([leaders(kafka), kafka.liveNodes.length]).toEqual([[1, 2, 1, 2, 1, 2], 2]);
    kafka.start(2);
    expect(kafka.broker(2).accept().opening).toBe("open");
  });
});

describe("FakeCluster.move()", () => {
  it("refuses connections at the old address and advertises the new one", async () => {
    const kafka = new FakeCluster({ brokers: 2, topics: [ORDERS] });
    const [clock, options] = createClientSetup(kafka);
    const dial = memoryDial(kafka.brokers, { clock });
    const client = await clock.run(connectBroker({ dialer: dial, ...options }));
    const leadersBefore = leaders(kafka);
    kafka.move(1, { port: 9999 });
    await clock.advance(1); // Let the client notice the reset before it sends the call.
    const call = client.call(Metadata, { topics: [] }, { timeoutMs: 5_000 });
    const error = await clock.run(call.catch((error) => error));
    expect([error.reason, error.lastFailure]).toEqual(["CALL_TIMEOUT", "CONNECT_REFUSED"]);
    await clock.run(client.close());
    expect(getBrokers(kafka.broker(2)).map(({ nodeId, host, port }) => `${nodeId}@${host}:${port}`))
      .toEqual(["1@broker-1:9999", "2@broker-2:9092"]);
    expect(leaders(kafka)).toEqual(leadersBefore);
    expect(kafka.bootstrapServers).toBe("broker-1:9999,broker-2:9092");
    const there = await clock.run(connectBroker({ dialer: dial, ...options, port: 9999 }));
    await clock.run(there.close());
  });
  it("puts an IPv6 host in brackets, as clients require", () => {
    expect(new FakeCluster({ brokers: [{ host: "::1" }] }).bootstrapServers).toBe("[::1]:9092");
  });
  it("can advertise an address other than the listening address", () => {
    const kafka = new FakeCluster({ brokers: 1 });
    kafka.move(1, { host: "b", advertised: { host: "tunnel", port: 19092 } });
    const [node] = getBrokers(kafka.broker(1));
    expect([node!.host, node!.port, kafka.bootstrapServers]).toEqual(["tunnel", 19092, "b:9092"]);
    kafka.start(1, { rack: "a" });
    expect(getBrokers(kafka.broker(1))[0]!.host).toBe("tunnel");
  });
});

describe("FakeCluster.addBroker()", () => {
  it("unfences the new broker and adds it to the live brokers array", () => {
    const kafka = new FakeCluster({ brokers: 2, versions: { Metadata: { max: 12 } } });
    const { brokers } = kafka;
    const third = kafka.addBroker({ rack: "c" });
    kafka.addBroker({ nodeId: 0 });
    expect(brokers.map(({ node }) => node.nodeId)).toEqual([0, 1, 2, 3]);
    expect(third.host).toBe("broker-3");
    expect(third.supportedApis.find(({ apiKey }) => apiKey === 3)!.maxVersion).toBe(12);
    const nodes = call(kafka.broker(0), Metadata, { topics: [] }, 12).brokers;
    expect(nodes.map(({ nodeId, rack }) => [nodeId, rack])).toEqual([
      [0, null],
      [1, null],
      [2, null],
      [3, "c"],
    ]);
  });
});

describe("FakeCluster.setLeader()", () => {
  it("elects an in-sync replica with a new leader epoch and rejects other brokers", () => {
    const kafka = new FakeCluster({
      brokers: 3,
      topics: [{ name: "orders", assignments: [[1, 2]] }],
    });
    const [partition] = kafka.topic("orders")!.partitions;
    kafka.setLeader("orders", 0, 2);
    expect([partition!.leaderId, partition!.leaderEpoch]).toEqual([2, 1]);
    const message = "Cannot make broker 3 the leader of orders-0: it is not in the ISR (1, 2).";
    expect(() => kafka.setLeader("orders", 0, 3)).toThrow(new RangeError(message));
    kafka.stop(1);
    expect(() => kafka.setLeader("orders", 0, 1)).toThrow(RangeError);
  });
});

describe("FakeCluster.electController()", () => {
  it("reports a broker as the controller until that broker stops", () => {
    const kafka = new FakeCluster({ brokers: 3 });
    const describeController = () => call(kafka.broker(3), Metadata, { topics: [] }).controllerId;
    expect(describeController()).toBe(1);
    kafka.electController(2);
    expect(describeController()).toBe(2);
    kafka.stop(2);
    expect(describeController()).toBe(1);
  });
  it("activates a standby controller, and fails over when it stops", () => {
    const kafka = new FakeCluster({ brokers: 1, controllers: 3 });
    const [first, second] = kafka.controllers as [FakeController, FakeController];
    expect(kafka.bootstrapControllers).toBe(
      "controller-100:9093,controller-101:9093,controller-102:9093",
    );
    const describeController = (controller: FakeBroker) => {
      const request = { endpointType: 2, includeClusterAuthorizedOperations: false };
      const { controllerId, brokers } = call(controller, DescribeCluster, request);
      return [controllerId, ...brokers.map(({ brokerId, host }) => `${brokerId} ${host}`)];
    };
    const nodes = ["100 controller-100", "101 controller-101", "102 controller-102"];
    expect([first, second].map(describeController)).toEqual([[100, ...nodes], [100, ...nodes]]);
    kafka.electController(101);
    expect([first, second].map(describeController)).toEqual([[101, ...nodes], [101, ...nodes]]);
    expect([kafka.controller, first.isActive]).toEqual([second, false]);
    kafka.stop(101);
    expect(kafka.controller).toBe(first);
    kafka.start(101);
    expect(kafka.controller).toBe(first);
  });
  it("keeps the only controller active when it is stopped", () => {
    const kafka = new FakeCluster({ brokers: 2 });
    kafka.stop(100);
    expect(kafka.controller.isActive).toBe(true);
    kafka.stop(1);
    expect(getBrokers(kafka.broker(2)).length).toBe(1);
  });
});

describe("A standby FakeController", () => {
  const first = () => new FakeController();
  const createStandby = (peer: FakeController) =>
    new FakeController({ peer, nodeId: 101, host: "c", port: 9094 });

  it("shares the cluster and log of its peer and starts a new epoch when activated", () => {
    const controller = first();
    const other = createStandby(controller);
    expect([other.cluster, other.log]).toEqual([controller.cluster, controller.log]);
    expect([controller.isActive, other.isActive]).toEqual([true, false]);
    other.becomeActive();
    other.becomeActive();
    expect([controller.isActive, other.isActive]).toEqual([false, true]);
    expect([controller.leaderEpoch, other.leaderEpoch]).toEqual([2, 2]);
    const batches = [...readBatches(other.log.read(0n))];
    expect(batches.map(({ isControl, partitionLeaderEpoch }) => [isControl, partitionLeaderEpoch]))
      .toEqual([[true, 1], [false, 1], [true, 1], [true, 2]]);
  });
  it("rejects writes with NOT_CONTROLLER until it is activated", () => {
    const controller = first();
    const other = createStandby(controller);
    const kafka = new FakeCluster({ brokers: 1 });
    const { endOffset } = controller.log;
    const registration = kafka.broker(1).createRegistrationRequest();
    const { brokerId } = registration;
    const heartbeat = {
      brokerId,
      brokerEpoch: 0n,
      currentMetadataOffset: 0n,
      wantFence: false,
      wantShutDown: false,
    };
    const topic = {
      name: "a",
      numPartitions: 1,
      replicationFactor: 1,
      assignments: [],
      configs: [],
    };
    const topics = [{ name: "a", topicId: "AAAAAAAAAAAAAAAAAAAAAA" }];
    expect([
      call(other, BrokerRegistration, registration).errorCode,
      call(other, BrokerHeartbeat, heartbeat).errorCode,
      call(other, UnregisterBroker, { brokerId }).errorCode,
      call(other, CreateTopics, { topics: [topic], timeoutMs: 1 }).topics[0]!.errorCode,
      call(other, DeleteTopics, { topics, timeoutMs: 1 }).responses[0]!.errorCode,
      call(other, DeleteTopics, { topicNames: ["a"], timeoutMs: 1 }, 5).responses[0]!.errorCode,
    ]).toEqual([41, 41, 41, 41, 41, 41]);
    expect(controller.log.endOffset).toBe(endOffset);
    other.becomeActive();
    const clusterId = other.cluster.clusterId;
    expect(call(other, BrokerRegistration, { ...registration, clusterId }).errorCode).toBe(0);
  });
  it("rejects Fetch and DescribeQuorum with NOT_LEADER_OR_FOLLOWER", () => {
    const controller = first();
    const other = createStandby(controller);
    const partition = { partition: 0, currentLeaderEpoch: 1, fetchOffset: 0n, lastFetchedEpoch: 0 };
    const request = {
      topicId: "AAAAAAAAAAAAAAAAAAAAAQ",
      partitions: [{ ...partition, partitionMaxBytes: 9_999 }],
    };
    const fetched = call(other, Fetch, {
      maxWaitMs: 0,
      minBytes: 0,
      topics: [request],
    });
    const [data] = fetched.responses[0]!.partitions;
    expect([data!.errorCode, data!.currentLeader.leaderId, fetched.nodeEndpoints[0]!.nodeId])
      .toEqual([6, 100, 100]);
    const topics = [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }];
    const describeQuorum = (controller: FakeController) => {
      const { topics: [topic], nodes } = call(controller, DescribeQuorum, { topics });
      const { errorCode, leaderId, currentVoters } = topic!.partitions[0]!;
      return [errorCode, leaderId, currentVoters.length, nodes.length];
    };
    expect([controller, other].map(describeQuorum)).toEqual([[0, 100, 2, 2], [6, 0, 0, 0]]);
    other.becomeActive();
    expect([controller, other].map(describeQuorum)).toEqual([[6, 0, 0, 0], [0, 101, 2, 2]]);
  });
});

/** Returns a new clock and the client options for the first broker. */
function createClientSetup(kafka: FakeCluster) {
  const clock = new VirtualClock();
  const { host, port } = kafka.brokers[0]!;
  return [clock, { host, port, clock, seed: 1 }] as const;
}

describe("ListOffsets", () => {
  it("ignores the isolation level for a replica, and a follower responds only to replica ID -2", () => {
    const kafka = new FakeCluster({ brokers: 3, topics: [{ name: "a", assignments: [[1, 2]] }] });
    const producer = { producerId: 1n, producerEpoch: 0, baseSequence: 0, isTransactional: true };
    const batch = encodePlainBatch({ records: [{ timestamp: 0n }], ...producer });
    kafka.topic("a")!.partitions[0]!.log.append(batch);
    const topics = [{ name: "a", partitions: [{ partitionIndex: 0, timestamp: -1n }] }];
    const getEndOffsets = (replicaId: number) =>
      kafka.brokers.map((broker) =>
        call(broker, ListOffsets, { replicaId, isolationLevel: 1, topics })
          .topics[0]!.partitions[0]!.offset
      );
    expect([-1, 2, -2].map(getEndOffsets)).toEqual([[0n, -1n, -1n], [1n, -1n, -1n], [1n, 1n, -1n]]);
  });
});
