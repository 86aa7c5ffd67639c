// The example follower of the metadata log, against three real controllers.

import { readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { connectBroker, connectCluster, throwOnError } from "kafka-wire";
import * as messages from "kafka-wire/messages";
import { range } from "../support/lists.ts";
import { Program } from "../support/program.ts";
import { Cluster, CLUSTER_ID } from "./broker.ts";
import { eventually } from "../support/eventually.ts";

const NODES = [1, 2, 3];
/** The `maxBytes` of the example's FetchSnapshot requests. */
const CHUNK_BYTES = 1 << 20;
const ACTIVE = { route: "controller", idempotent: true } as const;

const cluster = await Cluster.start({
  KAFKA_EXTRA: [
    "metadata.log.max.snapshot.interval.ms=1000",
    "metadata.log.segment.ms=1000",
    "broker.heartbeat.interval.ms=300",
    "broker.session.timeout.ms=3000",
  ].join("\n"),
});
const toAddress = (node: number) => `127.0.0.1:${cluster.controllerPorts[node - 1]}`;
const client = await connectCluster({ bootstrapControllers: NODES.map(toAddress).join() });
const killNodes = () => Promise.all(NODES.map((node) => cluster.kill(node)));

afterAll(async () => {
  await client.close();
  await Program.killAll();
  await killNodes(); // The last nodes would wait for a quorum to confirm their shutdown.
  await cluster.stop();
});

/** Returns a node's segments or snapshots, oldest first. Each name starts with an offset. */
function listFiles(node: number, extension: ".log" | ".checkpoint") {
  const directory = join(cluster.directory, `node-${node}`, "data", "__cluster_metadata-0");
  return readdirSync(directory).filter((name) => name.endsWith(extension)).sort()
    .map((name) => ({ path: join(directory, name), offset: parseInt(name) }));
}

/** Registers a broker that sends no heartbeat, and returns the offset of its record. */
async function registerBroker(brokerId: number): Promise<number> {
  const software = { clientSoftwareName: "test", clientSoftwareVersion: "1" };
  const { finalizedFeatures } = await client.call(messages.ApiVersions, software, ACTIVE);
  const createUuid = () => messages.toKafkaUuid(crypto.randomUUID());
  const response = await client.call(messages.BrokerRegistration, {
    brokerId,
    clusterId: CLUSTER_ID,
    incarnationId: createUuid(),
    listeners: [],
    features: finalizedFeatures.map((it) => (
      { name: it.name, minSupportedVersion: 0, maxSupportedVersion: it.maxVersionLevel }
    )),
    rack: null,
    logDirs: [createUuid()],
  }, ACTIVE);
  return Number(throwOnError(response).brokerEpoch);
}

/** Makes the snapshots larger than two chunks, with ACLs that have long names. */
async function enlargeSnapshots(): Promise<void> {
  const creations = range(250).map((i) => ({
    resourceType: messages.AclResourceType.GROUP,
    resourceName: `${i}`.padEnd(10_000, "x"),
    resourcePatternType: messages.AclPatternType.LITERAL,
    principal: "User:alice",
    host: "*",
    operation: messages.AclOperation.READ,
    permissionType: messages.AclPermissionType.ALLOW,
  }));
  throwOnError(await client.call(messages.CreateAcls, { creations }, ACTIVE));
}

/**
 * Deletes the segments up to the one with `offset`, and the snapshots that they continue. Kafka
 * would do that too, but only once a minute.
 */
async function deleteLogThrough(offset: number): Promise<void> {
  const findStart = (node: number) => listFiles(node, ".log").find((it) => it.offset > offset)!;
  await eventually(() => {
    for (const node of NODES) {
      const snapshot = listFiles(node, ".checkpoint").at(-1)!;
      expect(snapshot.offset).toBeGreaterThan(findStart(node).offset);
      expect(statSync(snapshot.path).size).toBeGreaterThan(2 * CHUNK_BYTES);
    }
  });
  await killNodes();
  for (const node of NODES) {
    const start = findStart(node).offset;
    const files = [...listFiles(node, ".log"), ...listFiles(node, ".checkpoint")];
    for (const { path, offset } of files) if (offset < start) rmSync(path);
  }
  await Promise.all(NODES.map((node) => cluster.restart(node)));
}

/** Returns the leader and the start of the log, which a controller adds even to an error. */
async function describeLog(node: number) {
  await using controller = await connectBroker({
    host: "127.0.0.1",
    port: cluster.controllerPorts[node - 1]!,
  });
  const partitions = [{ partition: 0, fetchOffset: 0n, partitionMaxBytes: 1 }];
  const topics = [{ topicId: "AAAAAAAAAAAAAAAAAAAAAQ", partitions }];
  const { responses } = await controller.call(messages.Fetch, {
    maxWaitMs: 0,
    minBytes: 0,
    topics,
  });
  return responses[0]!.partitions[0]!;
}

it("the follower starts with a snapshot, and continues through a failover", async () => {
  const offset = await registerBroker(50);
  await enlargeSnapshots();
  await deleteLogThrough(offset);
  const logs = await Promise.all(NODES.map(describeLog));
  for (const { logStartOffset } of logs) expect(logStartOffset).toBeGreaterThan(offset);
  const { leaderId } = logs[0]!.currentLeader;

  // The follower is given only the controller that will fail.
  const follower = Program.startExample("metadata_follower.ts", toAddress(leaderId));
  const expectBrokers = (list: string) =>
    eventually(() => expect(follower.lines.at(-1), follower.stderr).toBe(`Brokers: ${list}`));
  await expectBrokers("1, 2, 3, 50 (fenced)");

  await cluster.kill(leaderId);
  const nodes = NODES.map((node) => node === leaderId ? `${node} (fenced)` : node).join(", ");
  await expectBrokers(`${nodes}, 50 (fenced)`);
  expect(follower.stderr).toContain("Looking for the leader again");
  throwOnError(await client.call(messages.UnregisterBroker, { brokerId: 50 }, ACTIVE));
  await expectBrokers(nodes);
});
