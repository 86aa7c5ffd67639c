// Follows a pod (KIP-1095) from a broker's registration through the metadata log to Metadata and
// DescribeCluster responses and to replica placement.

import { describe, expect, it } from "vitest";
import {
  BrokerHeartbeat,
  BrokerRegistration,
  type BrokerRegistrationRequestInit,
  CreateTopics,
  DescribeCluster,
  Metadata,
} from "kafka-wire/messages";
import { canaryRules, createStripedPlacer, placePartitions } from "kafka-wire/pods";
import { FakeBroker, FakeController, type FakeControllerOptions } from "kafka-wire/testing";
import { readRegistrations } from "../support/registrations.ts";
import { toHex } from "../support/hex.ts";
import * as expected from "./expected_bytes.ts";
import { call, responseHex, send } from "./requests.ts";

const NOW = 1_700_000_000_000;
const START = expected.BOOTSTRAP_END_OFFSET;
const METADATA_VERSIONS = Array.from({ length: 14 }, (_, version) => version);
const FIRST_POD_VERSION = 11;
const DESCRIBE = { includeClusterAuthorizedOperations: false };

type BrokerClientOptions = { readonly pod?: string | null; readonly rack?: string };

/** A controller and brokers 0, 1, ..., which have all registered and been unfenced. */
class PodCluster {
  readonly controller: FakeController;
  readonly brokers: readonly FakeBroker[];

  constructor(brokers: readonly BrokerClientOptions[], options?: FakeControllerOptions) {
    this.controller = new FakeController({ seed: 1, clock: { nowMs: () => NOW }, ...options });
    const { cluster } = this.controller;
    this.brokers = brokers.map((broker, nodeId) =>
      new FakeBroker({ cluster, nodeId, host: "b", port: 9200 + nodeId, ...broker })
    );
    for (const id of brokers.keys()) this.unfence(id, this.register(id).brokerEpoch);
  }

  get endOffset(): number {
    return Number(this.controller.log.endOffset);
  }

  register(id: number, changes?: Partial<BrokerRegistrationRequestInit>) {
    const request = { ...this.brokers[id]!.createRegistrationRequest(), ...changes };
    return call(this.controller, BrokerRegistration, request);
  }

  unfence(brokerId: number, brokerEpoch: bigint): void {
    const state = { currentMetadataOffset: brokerEpoch, wantFence: false, wantShutDown: false };
    expect(call(this.controller, BrokerHeartbeat, { brokerId, brokerEpoch, ...state }))
      .toMatchObject({ errorCode: 0, isFenced: false });
  }

  createTopic(name: string, numPartitions: number, replicationFactor: number) {
    const topics = [{ name, numPartitions, replicationFactor, assignments: [], configs: [] }];
    return call(this.brokers[0]!, CreateTopics, { topics, timeoutMs: 1000 }).topics[0]!;
  }

  replicas(topic: string): (readonly number[])[] {
    return this.controller.cluster.topic(topic)!.partitions.map(({ replicas }) => replicas);
  }

  /** Returns the distinct leaders of the even (main) and odd (canary) partitions. */
  leaders(topic: string): { main: number[]; canary: number[] } {
    const [main, canary] = [0, 1].map((parity) => {
      const replicas = this.replicas(topic).filter((_, index) => index % 2 === parity);
      return [...new Set(replicas.map(([leader]) => leader!))].sort();
    });
    return { main: main!, canary: canary! };
  }

  logHex(offset: number): string {
    return toHex(this.controller.log.read(BigInt(offset)));
  }

  readRegistrations() {
    return readRegistrations(new Blob([this.controller.log.read(0n).slice()]));
  }

  /** Returns, for each broker, the pods in its registration records. */
  async podsInLog() {
    const brokers = await this.readRegistrations();
    return brokers.map(({ registrations }) => registrations.map(({ record }) => record?.pod));
  }

  /** Returns the Metadata response of every version as hex. */
  metadataFrames(): (string | undefined)[] {
    return METADATA_VERSIONS.map((v) =>
      responseHex(send(this.brokers[0]!, Metadata, { topics: [] }, v))
    );
  }

  /** Returns the expected RegisterBrokerRecord of a broker as hex. */
  registerRecord(id: number, epoch: number, changes?: Partial<expected.Registration>): string {
    const { host, port } = this.brokers[id]!;
    const request = this.brokers[id]!.createRegistrationRequest();
    return expected.registerBroker({ ...request, epoch, host, port, fenced: true, ...changes });
  }

  /** Checks the pods in every version of Metadata and DescribeCluster. */
  expectPods(pods: readonly (string | null)[]): void {
    for (const version of METADATA_VERSIONS) {
      const { brokers } = call(this.brokers[0]!, Metadata, { topics: [] }, version);
      expect(brokers.map(({ pod }) => pod))
        .toEqual(version < FIRST_POD_VERSION ? pods.map(() => null) : pods);
    }
    for (const version of [0, 1, 2]) {
      const { brokers } = call(this.brokers[0]!, DescribeCluster, DESCRIBE, version);
      expect(brokers.map(({ pod }) => pod)).toEqual(pods);
    }
  }

  /** Checks the flexible versions of both responses against hand-encoded bytes. */
  expectResponseBytes(): void {
    const { clusterId, liveNodes } = this.controller.cluster;
    expect(this.metadataFrames().slice(9))
      .toEqual([9, 10, 11, 12, 13].map((v) => expected.metadata(v, clusterId, 0, liveNodes)));
    for (const version of [0, 1, 2]) {
      expect(responseHex(send(this.brokers[0]!, DescribeCluster, DESCRIBE, version)))
        .toBe(expected.describeCluster(version, clusterId, 0, liveNodes));
    }
  }
}

/** Returns one batch per record value, starting at `offset`. */
function batches(offset: number, values: readonly string[]): string {
  return values.map((value, i) => expected.batch(offset + i, 1, NOW, [value])).join("");
}

describe("A broker's registration with a FakeController", () => {
  const pods = {
    "no pod": null,
    "a pod": "canary-broker",
    "an empty pod": "",
    "a pod of 126 bytes (one-byte length)": "p".repeat(126),
    "a pod of 127 bytes (two-byte length)": "p".repeat(127),
    "a non-ASCII pod": "カナリア",
  };
  for (const [name, pod] of Object.entries(pods)) {
    it(`with ${name} is written to the metadata log`, async () => {
      const cluster = new PodCluster([{ pod, rack: "r1" }]);
      const records = [cluster.registerRecord(0, START, { pod }), expected.fencing(0, START, -1)];
      expect(cluster.logHex(START)).toBe(batches(START, records));
      expect(await cluster.podsInLog()).toEqual([[pod]]);
    });
    it(`with ${name} is reported by Metadata from v11 and by DescribeCluster`, () => {
      const cluster = new PodCluster([{ pod, rack: "r1" }]);
      cluster.expectPods([pod]);
      cluster.expectResponseBytes();
      expect(cluster.metadataFrames().slice(0, FIRST_POD_VERSION))
        .toEqual(new PodCluster([{ rack: "r1" }]).metadataFrames().slice(0, FIRST_POD_VERSION));
    });
  }
  it("keeps its pod in DescribeCluster while the broker is fenced", () => {
    const cluster = new PodCluster([{ pod: "main" }, { pod: "canary-broker" }]);
    cluster.controller.fence(1);
    const request = { ...DESCRIBE, includeFencedBrokers: true };
    expect(call(cluster.brokers[0]!, DescribeCluster, request).brokers)
      .toMatchObject([{ pod: "main", isFenced: false }, { pod: "canary-broker", isFenced: true }]);
    cluster.expectPods(["main"]);
  });
});

describe("A running cluster that migrates to pods", () => {
  const pods = [null, "main", "canary-broker", ""];
  const createCluster = () => new PodCluster(pods.map((pod) => ({ pod })));

  it("can have brokers with and without a pod", async () => {
    const cluster = createCluster();
    const records = pods.flatMap((pod, id) => [
      cluster.registerRecord(id, START + 2 * id, { pod }),
      expected.fencing(id, START + 2 * id, -1),
    ]);
    expect(cluster.logHex(START)).toBe(batches(START, records));
    expect(await cluster.podsInLog()).toEqual(pods.map((pod) => [pod]));
    cluster.expectPods(pods);
    cluster.expectResponseBytes();
  });
  it("keeps a broker's epoch and leaves it unfenced when it changes pod without a restart", async () => {
    const cluster = createCluster();
    const end = cluster.endOffset;
    const records = ([[0, "main"], [2, null], [3, "canary-broker"]] as const).map(([id, pod]) => {
      expect(cluster.register(id, { pod }).brokerEpoch).toBe(BigInt(START + 2 * id));
      return cluster.registerRecord(id, START + 2 * id, { pod, fenced: false });
    });
    expect(cluster.logHex(end)).toBe(batches(end, records));
    expect(await cluster.podsInLog())
      .toEqual([[null, "main"], ["main"], ["canary-broker", null], ["", "canary-broker"]]);
    cluster.expectPods(["main", "main", null, "canary-broker"]);
  });
  it("assigns a new epoch to a broker that restarts in another pod", async () => {
    const cluster = createCluster();
    const end = cluster.endOffset;
    const restarted = { pod: "canary-broker", incarnationId: "b3RoZXItcnVuLW9mLW9uZQ" };
    expect(cluster.register(1, restarted).errorCode).toBe(101); // The old session is still alive.
    cluster.controller.fence(1);
    const { brokerEpoch } = cluster.register(1, restarted);
    cluster.expectPods([null, "canary-broker", ""]);
    cluster.unfence(1, brokerEpoch);
    cluster.expectPods([null, "canary-broker", "canary-broker", ""]);
    expect(cluster.logHex(end)).toBe(batches(end, [
      expected.fencing(1, START + 2, 1),
      cluster.registerRecord(1, end + 1, restarted),
      expected.fencing(1, end + 1, -1),
    ]));
    const [, broker] = await cluster.readRegistrations();
    expect(broker?.registrations.map(({ brokerEpoch, end }) => [brokerEpoch, end?.by]))
      .toEqual([[BigInt(START + 2), "RegisterBrokerRecord"], [BigInt(end + 1), undefined]]);
  });
  it("isolates canary partitions only when every broker has a pod", () => {
    const cluster = new PodCluster([{}, {}, {}], { canaryInterval: 2 });
    cluster.createTopic("before", 40, 1);
    expect(cluster.leaders("before")).toEqual({ main: [0, 1, 2], canary: [0, 1, 2] });
    cluster.register(2, { pod: "canary-broker" });
    cluster.createTopic("during", 40, 1);
    expect(cluster.leaders("during")).toEqual({ main: [0, 1], canary: [0, 1, 2] });
    for (const id of [0, 1]) cluster.register(id, { pod: "main" });
    cluster.createTopic("after", 40, 1);
    expect(cluster.leaders("after")).toEqual({ main: [0, 1], canary: [2] });
  });
});

const MAIN_AND_CANARY = [
  { pod: "main", rack: "a" },
  { pod: "main", rack: "b" },
  { pod: "main", rack: "c" },
  { pod: "canary-broker", rack: "a" },
  { pod: "canary-broker", rack: "b" },
];

describe("FakeController CreateTopics with a canary interval", () => {
  const brokers = MAIN_AND_CANARY.map((broker, id) => ({ id, ...broker }));
  const rules = canaryRules({ interval: 5 });

  for (const carryState of [false, true]) {
    it(`writes the placement of kafka-wire/pods to the log (carryState ${carryState})`, () => {
      const cluster = new PodCluster(MAIN_AND_CANARY, { canaryInterval: 5, seed: 7, carryState });
      const end = cluster.endOffset;
      const { topicId } = cluster.createTopic("orders", 23, 2);
      const request = { brokers, count: 23, replicationFactor: 2, rules, carryState };
      const getLogDir = (id: number) =>
        cluster.brokers[id]!.createRegistrationRequest().logDirs[0]!;
      const partitions = placePartitions(request, createStripedPlacer(7)).assignments
        .map(({ replicas }, i) =>
          expected.partition(topicId, i, replicas, replicas.map(getLogDir))
        );
      expect(cluster.logHex(end))
        .toBe(expected.batch(end, 1, NOW, [expected.topic("orders", topicId), ...partitions]));
    });
  }
  it("puts all replicas of every fifth partition, and no others, on the canary pod", () => {
    const cluster = new PodCluster(MAIN_AND_CANARY, { canaryInterval: 5 });
    cluster.createTopic("orders", 20, 2);
    const { topics } = call(cluster.brokers[4]!, Metadata, { topics: null });
    expect(
      topics[0]!.partitions.map(({ replicaNodes }) => replicaNodes.map((id) => brokers[id]!.pod)),
    )
      .toEqual(
        Array.from({ length: 20 }, (_, i) => Array(2).fill(i % 5 === 4 ? "canary-broker" : "main")),
      );
  });
  it("names the partition and pod when the pod has too few brokers", () => {
    const cluster = new PodCluster(MAIN_AND_CANARY, { canaryInterval: 5 });
    const end = cluster.endOffset;
    const { errorCode, errorMessage } = cluster.createTopic("orders", 10, 3);
    expect([errorCode, cluster.endOffset]).toEqual([38, end]);
    expect(errorMessage)
      .toMatch(/^Unable to replicate the partition 3 time\(s\): .*partition.* 4.*"canary-broker"/);
    expect(cluster.createTopic("orders", 4, 3).errorCode).toBe(0); // Too short to have a canary.
  });
  it("ignores a pod whose only broker is fenced", () => {
    const cluster = new PodCluster([{ pod: "main" }, { pod: "canary-broker" }], {
      canaryInterval: 1,
    });
    cluster.controller.fence(1);
    cluster.createTopic("orders", 4, 1);
    expect(cluster.replicas("orders")).toEqual([[0], [0], [0], [0]]);
  });
  it("uses the pod named by canaryPod", () => {
    const options = { canaryInterval: 2, canaryPod: "blue" };
    const cluster = new PodCluster([{ pod: "blue" }, { pod: "canary-broker" }], options);
    cluster.createTopic("orders", 6, 1);
    expect(cluster.leaders("orders")).toEqual({ main: [1], canary: [0] });
  });
});

describe("FakeController placement without canaries", () => {
  const withoutPods = MAIN_AND_CANARY.map(({ rack }) => ({ rack }));
  const topics = [["a", 20, 2], ["b", 7, 3], ["c", 1, 6]] as const;

  function createTopics(brokers: readonly BrokerClientOptions[], options?: FakeControllerOptions) {
    const cluster = new PodCluster(brokers, { seed: 3, ...options });
    const end = cluster.endOffset;
    const responses = topics.map(([name, count, factor]) =>
      cluster.createTopic(name, count, factor)
    );
    expect(responses.map(({ errorCode }) => errorCode)).toEqual([0, 0, 38]);
    return {
      responses,
      log: cluster.logHex(end),
      replicas: [cluster.replicas("a"), cluster.replicas("b")],
    };
  }

  it("is not affected by pods if the canary interval is 0", () => {
    expect(createTopics(MAIN_AND_CANARY)).toEqual(createTopics(withoutPods));
  });
  it("is not affected by the canary interval if no broker has a pod", () => {
    expect(createTopics(withoutPods, { canaryInterval: 5 })).toEqual(createTopics(withoutPods));
  });
  it("matches Kafka's striped replica placement", () => {
    const placer = createStripedPlacer(3);
    const brokers = withoutPods.map(({ rack }, id) => ({ id, rack }));
    const striped = topics.slice(0, 2).map(([, count, replicationFactor]) =>
      placePartitions({ brokers, count, replicationFactor }, placer).assignments.map((it) =>
        it.replicas
      )
    );
    expect(createTopics(MAIN_AND_CANARY).replicas).toEqual(striped);
  });
});
