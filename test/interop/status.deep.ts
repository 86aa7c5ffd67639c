// Tests the status and the warnings of a producer and consumers, with default timeouts, on three nodes.

import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import {
  type ClientEvent,
  connectCluster,
  connectConsumer,
  connectProducer,
  throwOnError,
} from "../../mod.ts";
import { CreateTopics } from "../../codec/protocol/messages/create-topics.ts";
import { Cluster } from "./broker.ts";
import { eventually } from "../support/eventually.ts";

const NODES = [1, 2, 3];

const cluster = await Cluster.start({ KAFKA_EXTRA: "min.insync.replicas=2" });
const bootstrapServers = cluster.ports.map((port) => `127.0.0.1:${port}`);

/** Creates a topic with a partition for each list of replicas, and connects clients to it. */
async function start(topic: string, replicas: number[][]) {
  const admin = await connectCluster({ bootstrapServers, onEvent() {} });
  const assignments = replicas.map((brokerIds, partitionIndex) => ({ partitionIndex, brokerIds }));
  const topics = [{ name: topic, numPartitions: -1, replicationFactor: -1, assignments }];
  throwOnError(
    await admin.call(CreateTopics, { topics, timeoutMs: 30_000 }, { route: "controller" }),
  );

  const warnings: string[] = [];
  const onEvent = ({ level, message }: ClientEvent) =>
    (level === "warn" || level === "error") && warnings.push(message);
  const options = { bootstrapServers, onEvent, retryConnect: true };
  const producer = await connectProducer(options);
  const consumers = await Promise.all(
    (["classic", "consumer"] as const).map((groupProtocol) =>
      connectConsumer({
        ...options,
        topics: [topic],
        groupId: `${topic}-${groupProtocol}`,
        groupProtocol,
      })
    ),
  );
  const loops = consumers.map((consumer) => consumer.forEach(() => {}));
  const clients = [producer, ...consumers];
  const send = () =>
    Promise.all(replicas.map((_, partition) => producer.send({ topic, partition, value: "a" })));
  const waitForAll = (state: string, timeoutMs: number) =>
    eventually(() => {
      expect(clients.map((client) => client.status().state)).toEqual(clients.map(() => state));
    }, timeoutMs);
  await send();
  await eventually(() =>
    expect(consumers.flatMap((it) => it.assignment()).map(({ lag }) => lag))
      .toEqual(Array(2 * replicas.length).fill(0n)), 90_000);
  await waitForAll("running", 30_000);
  // A new cluster can take long to create the topic for offsets.
  warnings.length = 0;
  return {
    clients,
    warnings,
    send,
    waitForAll,
    /** Waits until all replicas are in sync again. */
    waitForReplicas: () =>
      eventually(async () => {
        admin.useTopics(null);
        const view = await admin.refreshMetadata();
        const partitions = view.topics.flatMap((name) => view.partitionsOf(name));
        expect(partitions.filter((it) => it.isr.length < it.replicas.length)).toEqual([]);
      }, 90_000),
    close: () => Promise.all([admin, ...clients].map((client) => client.close()).concat(loops)),
  };
}

describe("a producer and consumers", () => {
  it("cause no warning on an idle topic, or in a rolling restart", async () => {
    const t = await start("replicated", [[1, 2, 3], [2, 3, 1], [3, 1, 2]]);
    await sleep(15_000);
    let isRestarting = true;
    const sending = (async () => {
      for (; isRestarting; await sleep(100)) await t.send();
    })();
    for (const node of NODES) {
      await cluster.shutDown(node);
      await cluster.restart(node);
      await t.waitForReplicas();
    }
    isRestarting = false;
    await sending;
    await t.close();
    expect(t.warnings).toEqual([]);
  });

  it("are stalled within 20 seconds of a broker being frozen, and recover", async () => {
    const t = await start("frozen", [[2, 1, 3]]);
    await cluster.freeze(2);
    const sending = t.send();
    try {
      await t.waitForAll("stalled", 20_000);
      for (const client of t.clients) {
        expect(client.status().error!.message).toMatch(
          new RegExp(`node 2 .*${bootstrapServers[1]}`),
        );
      }
    } finally {
      await cluster.thaw(2);
    }
    await sending;
    await t.waitForAll("running", 60_000);
    expect(t.warnings).toHaveLength(3);
    await t.close();
  });
});

it("the test cluster shuts down and its directory is removed", async () => {
  await cluster.stop();
  expect(existsSync(cluster.directory)).toBe(false);
});
