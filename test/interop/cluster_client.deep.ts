// Tests ClusterClient against three real nodes while they fail, move and restart.

import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import {
  type BrokerClient,
  ClientError,
  type ClusterClient,
  type ClusterClientOptions,
  connectBroker,
  connectCluster,
  parseRedirector,
} from "../../mod.ts";
import { ErrorCode } from "../../codec/protocol/catalog/constants.ts";
import { CreateTopics } from "../../codec/protocol/messages/create-topics.ts";
import { DescribeCluster } from "../../codec/protocol/messages/describe-cluster.ts";
import { DescribeQuorum } from "../../codec/protocol/messages/describe-quorum.ts";
import { FindCoordinator } from "../../codec/protocol/messages/find-coordinator.ts";
import { Metadata } from "../../codec/protocol/messages/metadata.ts";
import { openBlackHole } from "./black_hole.ts";
import { Cluster, CLUSTER_ID } from "./broker.ts";
import { consumeTopics } from "./cluster/console_consumer.ts";
import { EventLog } from "./cluster/event_log.ts";
import { Forwarder } from "./cluster/forwarder.ts";
import { Group } from "./cluster/group.ts";
import { findTopic, ProduceError } from "./cluster/producer.ts";
import { Workload } from "./cluster/workload.ts";
import { eventually } from "../support/eventually.ts";
import { parseEndpoints, parseTopics } from "./tool_output.ts";
import { waitUntilServed } from "./topics.ts";

const REQUEST_TIMEOUT_MS = 2000;
const CONNECT_TIMEOUT_MS = 1000;
const MAX_BACKOFF_MS = 1000;
/** Added to every time limit, to allow for a busy machine. */
const SLACK_MS = 2000;
const NODES = [1, 2, 3];

const cluster = await Cluster.start({
  KAFKA_EXTRA: [
    "min.insync.replicas=2",
    "broker.session.timeout.ms=3000",
    "broker.heartbeat.interval.ms=500",
    "auto.leader.rebalance.enable=false",
  ].join("\n"),
});
const bootstrap = ["--bootstrap-server", toAddresses(cluster.ports).join()];

function toAddresses(ports: readonly number[]): string[] {
  return ports.map((port) => `127.0.0.1:${port}`);
}

function connect(
  options: Partial<ClusterClientOptions> & { bootstrapControllers?: string[] } = {},
): Promise<ClusterClient> {
  return connectCluster({
    requestTimeoutMs: REQUEST_TIMEOUT_MS,
    connectTimeoutMs: CONNECT_TIMEOUT_MS,
    retryBackoffMaxMs: MAX_BACKOFF_MS,
    ...(!options.bootstrapControllers && { bootstrapServers: toAddresses(cluster.ports) }),
    ...options,
  } as ClusterClientOptions);
}

/** Connects to one node, to watch the cluster independently of the client under test. */
function connectObserver(node: number): Promise<BrokerClient> {
  return connectBroker({ host: "127.0.0.1", port: cluster.ports[node - 1]! });
}

function findOtherNode(node: number): number {
  return NODES.find((id) => id !== node)!;
}

/** Polls until `condition` holds, and returns the elapsed milliseconds. */
async function waitUntil(condition: () => boolean | Promise<boolean>): Promise<number> {
  const startMs = performance.now();
  while (!await condition()) await sleep(20);
  return performance.now() - startMs;
}

/** Waits until partition 0 of every topic meets `condition`. Returns the elapsed milliseconds. */
function waitForPartitions(
  observer: BrokerClient,
  names: readonly string[],
  condition: (partition: { leaderId: number; isrNodes: readonly number[] }) => boolean,
): Promise<number> {
  const request = { topics: names.map((name) => ({ name })), allowAutoTopicCreation: false };
  return waitUntil(async () => {
    const { topics } = await observer.call(Metadata, request);
    return topics.every(({ partitions }) =>
      partitions.some((partition) => partition.partitionIndex === 0 && condition(partition))
    );
  });
}

/** Creates topics with three partitions, and waits until every node sees `leader` lead the first. */
async function createTopics(
  client: ClusterClient,
  leader: number,
  ...names: readonly string[]
): Promise<void> {
  const [second, third] = NODES.filter((id) => id !== leader) as [number, number];
  const replicas = [[leader, second, third], [second, third, leader], [third, leader, second]];
  const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
  const topics = names.map((name) => (
    { name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }
  ));
  const request = { topics, timeoutMs: 10_000 };
  const response = await client.call(CreateTopics, request, { route: "controller" });
  expect(response.topics.map(({ errorCode }) => errorCode)).toEqual(names.map(() => 0));
  for (const node of NODES) {
    const observer = await connectObserver(node);
    await waitForPartitions(observer, names, ({ leaderId }) => leaderId === leader);
    if (node === leader) await Promise.all(names.map((name) => waitUntilServed(observer, name)));
    await observer.close();
  }
}

/** Returns the active controller according to kafka-metadata-quorum. */
async function findActiveController(): Promise<number> {
  const status = await cluster.tool("metadata-quorum", ...bootstrap, "describe", "--status");
  return Number(/^LeaderId:\s+(\d+)/m.exec(status)![1]);
}

async function expectMetadataToMatchTools(client: ClusterClient): Promise<void> {
  const clusterId = await cluster.tool("cluster", "cluster-id", ...bootstrap);
  const listEndpoints = ["list-endpoints", ...bootstrap, "--include-fenced-brokers"];
  const endpoints = parseEndpoints(await cluster.tool("cluster", ...listEndpoints));
  const versions = await cluster.tool("broker-api-versions", ...bootstrap);
  const topics = parseTopics(await cluster.tool("topics", ...bootstrap, "--describe"));

  const view = await client.refreshMetadata();
  expect(clusterId).toContain(`Cluster ID: ${view.clusterId}\n`);
  expect(view.nodes.map(({ nodeId: id, host, port, rack }) => (
    { id, host, port, rack, state: "unfenced" }
  ))).toEqual(endpoints);
  for (const { nodeId, host, port, rack } of view.nodes) {
    expect(versions).toContain(`${host}:${port} (id: ${nodeId} rack: ${rack} `);
  }
  expect(view.topics.map((name) => ({
    name,
    partitions: view.partitionsOf(name).map(({ partition, leaderId: leader, replicas, isr }) => (
      { partition, leader, replicas, isr }
    )),
  }))).toEqual(topics.map(({ name, partitions }) => ({ name, partitions })));
}

/** Connects eight new clients, whose seeds make them try the bootstrap servers in various orders. */
async function expectBootstrapWithin(
  limitMs: number,
  options: Partial<ClusterClientOptions> = {},
): Promise<void> {
  await Promise.all([1, 2, 3, 4, 5, 6, 7, 8].map(async (seed) => {
    const startMs = performance.now();
    const client = await connect({ ...options, seed });
    const elapsedMs = performance.now() - startMs;
    expect(client.view().clusterId).toBe(CLUSTER_ID);
    await client.close();
    expect(elapsedMs).toBeLessThanOrEqual(limitMs + SLACK_MS);
  }));
}

function expectUnknownOutcome(error: unknown): undefined {
  expect(error).toBeInstanceOf(ClientError);
  expect(error).toMatchObject({ reason: "OUTCOME_UNKNOWN", sent: "maybe" });
}

describe("connectCluster", () => {
  it("caches the cluster ID, brokers and partitions that Kafka's tools print", async () => {
    const client = await connect({ topics: null });
    await createTopics(client, 2, "described-1", "described-2");
    await eventually(() => expectMetadataToMatchTools(client));
    await client.close();
  });

  it("skips two unreachable bootstrap servers within two connect timeouts", async () => {
    const holes = [await openBlackHole(), await openBlackHole()];
    try {
      const bootstrapServers = toAddresses([...holes.map(({ port }) => port), cluster.ports[2]!]);
      await expectBootstrapWithin(2 * CONNECT_TIMEOUT_MS, { bootstrapServers });
    } finally {
      for (const hole of holes) await hole.close();
    }
  });

  it("names the right option when brokers and controllers are mixed up in the bootstrap list", async () => {
    const failure = (advice: string) => ({
      reason: "ALL_NODES_DOWN",
      message: expect.stringContaining(advice),
    });
    await expect(connect({ bootstrapServers: toAddresses(cluster.controllerPorts) }))
      .rejects.toMatchObject(failure("list controllers as bootstrap controllers"));
    await expect(connect({ bootstrapControllers: toAddresses(cluster.ports) }))
      .rejects.toMatchObject(failure("list brokers as bootstrap servers"));
  });
});

interface Fault {
  /** How long writes may stall after the new leader was elected. */
  readonly recoveryMs: number;
  /** How long a new client may take to connect during the fault. */
  readonly bootstrapMs: number;
  inject(node: number): Promise<void>;
  repair(node: number): Promise<void>;
}

const FAULTS: Readonly<Record<string, Fault>> = {
  killed: {
    recoveryMs: MAX_BACKOFF_MS,
    bootstrapMs: 0,
    inject: (node) => cluster.kill(node),
    repair: (node) => cluster.restart(node),
  },
  frozen: {
    // A frozen node still accepts connections, so a client may wait for one more request timeout.
    recoveryMs: REQUEST_TIMEOUT_MS + MAX_BACKOFF_MS,
    bootstrapMs: REQUEST_TIMEOUT_MS,
    inject: (node) => cluster.freeze(node),
    repair: (node) => cluster.thaw(node),
  },
  restarted: {
    recoveryMs: MAX_BACKOFF_MS,
    bootstrapMs: 0,
    inject: (node) => cluster.shutDown(node),
    repair: (node) => cluster.restart(node),
  },
};

/** Injects and repairs a fault, and checks that writes continue before, during and after it. */
async function runFault(
  fault: Fault,
  leader: number,
  topics: readonly string[],
  workloads: readonly Workload[],
): Promise<void> {
  const waitForAcks = () => Promise.all(workloads.map((workload) => workload.waitForAcks(50)));
  await waitForAcks();
  const observer = await connectObserver(findOtherNode(leader));
  const startMs = performance.now();
  const [, electionMs] = await Promise.all([
    fault.inject(leader),
    waitForPartitions(observer, topics, ({ leaderId }) => leaderId > 0 && leaderId !== leader),
  ]);
  try {
    await waitForAcks();
    await expectBootstrapWithin(fault.bootstrapMs);
  } finally {
    await fault.repair(leader);
  }
  await waitForPartitions(observer, topics, ({ isrNodes }) => isrNodes.length === 3);
  await waitForAcks();
  await observer.close();

  const limitMs = Math.max(electionMs, REQUEST_TIMEOUT_MS) + fault.recoveryMs + SLACK_MS;
  for (const workload of workloads) {
    expect(workload.getLongestStallMs(startMs)).toBeLessThanOrEqual(limitMs);
  }
}

/** Compares a workload's results with the values that Kafka's console consumer read. */
function expectNoLossOrDuplicates(workload: Workload, stored: readonly string[]): void {
  const { acknowledged, consumed, failed, pending } = workload;
  const unique = new Set(stored);
  expect(stored.length).toBe(unique.size);
  expect(acknowledged.filter(({ value }) => !unique.has(value))).toEqual([]);
  expect(consumed).toEqual(stored.slice(0, consumed.length));
  expect(consumed.length).toBeGreaterThanOrEqual(acknowledged.length);
  expect(pending).toBe(0);
  for (const { error } of failed) {
    // The old leader may have replicated such a record, so it is not safe to retry.
    if (error instanceof ProduceError) {
      expect(error.errorCode).toBe(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    } else expectUnknownOutcome(error);
  }
}

/** Creates topics one at a time, and retries each until it exists. */
async function createTopicsWithRetries(client: ClusterClient, prefix: string, count: number) {
  for (let i = 0; i < count; i++) {
    const topic = { name: `${prefix}-${i}`, numPartitions: 1, replicationFactor: 3 };
    const request = { topics: [{ ...topic, assignments: [], configs: [] }], timeoutMs: 5000 };
    for (;;) {
      const errorCode = await client.call(CreateTopics, request, { route: "controller" })
        .then(({ topics }) => topics[0]!.errorCode, expectUnknownOutcome);
      if (errorCode === ErrorCode.NONE || errorCode === ErrorCode.TOPIC_ALREADY_EXISTS) break;
      await sleep(100);
    }
  }
}

/** Checks what a client that was bootstrapped from controllers (KIP-919) knows about the quorum. */
async function expectQuorum(client: ClusterClient, activeController: number): Promise<void> {
  const request = { includeClusterAuthorizedOperations: false, endpointType: 2 };
  const anyController = { route: "controllerQuorum", idempotent: true } as const;
  const response = await client.call(DescribeCluster, request, anyController);
  expect(response).toMatchObject({ errorCode: 0, endpointType: 2, clusterId: CLUSTER_ID });
  const ports = new Map(NODES.map((id) => [id, cluster.controllerPorts[id - 1]]));
  expect(new Map(response.brokers.map(({ brokerId, port }) => [brokerId, port]))).toEqual(ports);
  const { nodes } = await client.refreshMetadata();
  expect(new Map(nodes.map(({ nodeId, port }) => [nodeId, port]))).toEqual(ports);

  const topics = [{ topicName: "__cluster_metadata", partitions: [{ partitionIndex: 0 }] }];
  const options = { route: "controller", idempotent: true } as const;
  const quorum = await client.call(DescribeQuorum, { topics }, options);
  expect(quorum.topics[0]!.partitions[0]!.leaderId).toBe(activeController);
}

async function findCoordinator(observer: BrokerClient, groupId: string): Promise<number> {
  const request = { keyType: 0, coordinatorKeys: [groupId] };
  return (await observer.call(FindCoordinator, request)).coordinators[0]!.nodeId;
}

describe("ClusterClient", () => {
  for (const [name, fault] of Object.entries(FAULTS)) {
    it(`loses and duplicates no records while the partition leader is ${name}`, async () => {
      const clients = { producer: await connect(), consumer: await connect() };
      const leader = findOtherNode(await findActiveController());
      const topics = [`${name}-idempotent`, `${name}-plain`] as const;
      await createTopics(clients.consumer, leader, ...topics);
      const idempotent = await Workload.start(clients, topics[0], true);
      const plain = await Workload.start(clients, topics[1], false);
      try {
        await runFault(fault, leader, topics, [idempotent, plain]);
      } finally {
        await Promise.all([idempotent.stop(), plain.stop()]);
      }

      const stored = await consumeTopics(cluster, topics);
      expectNoLossOrDuplicates(idempotent, stored.get(topics[0])!);
      expectNoLossOrDuplicates(plain, stored.get(topics[1])!);
      expect(idempotent.failed).toEqual([]);

      await Promise.all(Object.values(clients).map((client) => client.close()));
    });
  }

  it("creates topics and finds the new active controller after the old one is killed", async () => {
    const client = await connect();
    const quorumClient = await connect({
      bootstrapControllers: toAddresses(cluster.controllerPorts),
    });
    const oldController = await findActiveController();
    await expectQuorum(quorumClient, oldController);
    await createTopicsWithRetries(client, "before", 3);

    await cluster.kill(oldController);
    await createTopicsWithRetries(client, "after", 5);
    const newController = await findActiveController();
    expect(newController).not.toBe(oldController);
    await expectQuorum(quorumClient, newController);

    await cluster.restart(oldController);
    await quorumClient.close();
    await client.close();
  });

  it("keeps committing offsets after the group coordinator is killed", async () => {
    const groupId = "failover";
    const client = await connect();
    await createTopics(client, 1, "committed");
    const group = new Group(client, groupId, await findTopic(client, "committed"));
    await group.commit(1n, 20n);
    const firstNode = await connectObserver(1);
    const coordinator = await findCoordinator(firstNode, groupId);
    await firstNode.close();

    const observer = await connectObserver(findOtherNode(coordinator));
    const startMs = performance.now();
    await cluster.kill(coordinator);
    const [electionMs, commitMs] = await Promise.all([
      waitUntil(async () => ![-1, coordinator].includes(await findCoordinator(observer, groupId))),
      group.commit(21n, 21n).then(() => performance.now() - startMs),
    ]);
    await observer.close();
    await cluster.restart(coordinator);
    // One backoff to find the new coordinator, and one while it loads the group.
    expect(commitMs).toBeLessThanOrEqual(electionMs + 2 * MAX_BACKOFF_MS + SLACK_MS);

    await group.commit(22n, 40n);
    expect(await group.fetchOffset()).toBe(40n);
    expect(await cluster.tool("consumer-groups", ...bootstrap, "--describe", "--group", groupId))
      .toMatch(/^failover +committed +0 +40 /m);
    await client.close();
  });

  it("replaces a connection without failing a call when the redirect rules change", async () => {
    const client = await connect({ bootstrapServers: `127.0.0.1:${cluster.ports[0]}` });
    const log = new EventLog(client);
    const port = cluster.ports[1]!;
    const [first, second] = [await Forwarder.start(port), await Forwarder.start(port)];

    const errors: unknown[] = [];
    let responses = 0;
    let isRunning = true;
    const calling = (async () => {
      while (isRunning) {
        await client.call(Metadata, { topics: [] }, { route: { node: 2 } })
          .then(() => responses++, (error) => errors.push(error));
      }
    })();
    const waitForResponses = (target = responses + 20) => waitUntil(() => responses >= target);

    await waitForResponses();
    for (const forwarder of [first, second]) {
      client.setRedirector(parseRedirector(`127.0.0.1:${port} => 127.0.0.1:${forwarder.port}`));
      await waitForResponses();
      expect(forwarder.accepted).toBe(1);
    }
    expect(first.open).toBe(0);
    client.setRedirector(null);
    await waitForResponses();
    expect(second.open).toBe(0);
    isRunning = false;
    await calling;

    expect(errors).toEqual([]);
    const connections = new Set(log.filter("ready").map(({ connection }) => connection));
    expect([...connections].filter((id) => id!.startsWith("n:2/main")))
      .toEqual(["n:2/main", "n:2/main.2", "n:2/main.3", "n:2/main.4"]);
    await client.close();
    await Promise.all([first.stop(), second.stop()]);
  });

  it("rebootstraps and completes a pending call after all brokers crash (KIP-899)", async () => {
    const client = await connect({ defaultApiTimeoutMs: 240_000 }); // Must outlast the restart.
    const log = new EventLog(client);
    await Promise.all(NODES.map((node) => cluster.kill(node)));
    const pending = client.call(Metadata, { topics: [] }, { idempotent: true });
    await waitUntil(() => log.filter("rebootstrapped").length > 0);
    const [{ clusterId }] = await Promise.all([pending, ...NODES.map((id) => cluster.restart(id))]);
    expect(clusterId).toBe(CLUSTER_ID);
    expect(log.filter("rebootstrapped")[0]).toMatchObject({ cause: "no-node" });

    const allTopicsClient = await connect({ topics: null });
    await createTopics(client, 3, "after-rebootstrap");
    await eventually(() => expectMetadataToMatchTools(allTopicsClient));
    await client.close();
    await allTopicsClient.close();
  });
});

it("the test cluster shuts down and its directory is removed", async () => {
  await cluster.stop();
  expect(existsSync(cluster.directory)).toBe(false);
});
