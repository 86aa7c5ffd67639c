// A member's requests to its coordinator, while a Fetch waits for records on every broker.

import { describe, expect } from "vitest";
import type { ConsumerOptions } from "kafka-wire";
import { type Deployment, ONE_BROKER, type Reader, scenario } from "../../../support/kit.ts";
import { slowUnless } from "../../../support/slow.ts";
import { COOPERATIVE, describeGroups } from "../fixtures.ts";

const LONG_POLL = { fetchMaxWaitMs: 120_000 };
const PARTITION_PER_BROKER = { topics: [{ name: "orders", assignments: [[1], [2], [3]] }] };

describe("a member with a long poll, in a slow cooperative rebalance,", () => {
  /** Returns a member that has finished a record, and whose JoinGroup is held for 20 more seconds. */
  async function startRebalance(
    t: Deployment,
    options?: Partial<ConsumerOptions>,
  ): Promise<Reader> {
    const patient = { sessionTimeoutMs: 10_000, enableAutoCommit: false, ...LONG_POLL, ...options };
    const reader = await t.start({ ...COOPERATIVE, ...patient });
    const slow = await t.start({ ...COOPERATIVE, heartbeatIntervalMs: 30_000 });
    await t.untilEqual(() => slow.owned.length, 1, 60_000);
    t.append(1, reader.owned[0]);
    await t.start(COOPERATIVE);
    await t.sleep(4_000);
    expect(reader.consumer.status().state).toBe("joining");
    return reader;
  }

  for (const maxInFlightRequestsPerConnection of [1, 5]) {
    scenario(
      `keeps its partition with ${maxInFlightRequestsPerConnection} in flight${
        slowUnless(maxInFlightRequestsPerConnection === 1)
      }`,
      async (t) => {
        const reader = await startRebalance(t, { maxInFlightRequestsPerConnection });
        await t.sleep(40_000);
        expect([...reader.events("lost"), ...reader.events("stalled")]).toEqual([]);
      },
      ONE_BROKER,
    );
  }

  scenario("commits promptly", async (t) => {
    const reader = await startRebalance(t);
    expect(await t.measure(reader.consumer.commit())).toBeLessThan(100);
    expect(t.committed(reader.owned[0])).toBe(1);
  }, ONE_BROKER);

  scenario("leaves at once", async (t) => {
    const reader = await startRebalance(t);
    expect(await t.measure(reader.consumer.close())).toBeLessThan(100);
    expect(t.count("LeaveGroup")).toBe(1);
  }, ONE_BROKER);

  scenario("has a third connection only until soon afterwards", async (t) => {
    const { network } = await startRebalance(t);
    await t.untilEqual(() => network.listOpenSockets().length, 3, 5_000);
    await t.untilEqual(() => network.listOpenSockets().length, 2, 70_000);
  }, ONE_BROKER);
});

describeGroups("a member with a long poll", (group) => {
  const changes = {
    moves: (t: Deployment) => t.moveCoordinator(),
    "refuses connections, and then moves": (t: Deployment, { network }: Reader) => {
      const { host, port } = t.cluster.broker(t.cluster.findCoordinator("g")!.nodeId);
      const listener = network.listener(`${host}:${port}`);
      listener.mode = "down";
      for (const socket of network.listOpenSockets(listener)) socket.cut();
      t.sleep(500).then(() => t.moveCoordinator());
    },
  };
  for (const [name, change] of Object.entries(changes)) {
    scenario(`commits promptly and keeps its partitions if the coordinator ${name}`, async (t) => {
      t.append(1);
      const reader = await t.start({ ...group, ...LONG_POLL, enableAutoCommit: false });
      await t.untilEqual(() => reader.records.length, 1, 5_000);
      await t.sleep(500);
      change(t, reader);
      expect(await t.measure(reader.consumer.commit())).toBeLessThan(3_000);
      await t.sleep(50_000);
      expect(reader.events("lost")).toEqual([]);
    }, PARTITION_PER_BROKER);
  }

  scenario("sends heartbeats while a metadata refresh waits for the Fetch", async (t) => {
    const options = { maxInFlightRequestsPerConnection: 1, metadataMaxAgeMs: 5_000 };
    const reader = await t.start({ ...group, ...LONG_POLL, ...options, requestTimeoutMs: 60_000 });
    await t.sleep(70_000);
    expect(reader.events("lost")).toEqual([]);
  }, ONE_BROKER);
});

scenario("a share consumer with a long poll finds its new coordinator at once", async (t) => {
  const consumer = await t.connectShareConsumer(LONG_POLL);
  consumer.forEach(() => {}).catch(() => {});
  await t.sleep(10_000);
  t.moveCoordinator();
  const { requests } = t.cluster.broker(t.cluster.findCoordinator("g")!.nodeId);
  await t.until(() => requests.some(({ apiName }) => apiName === "ShareGroupHeartbeat"), 1_000);
}, PARTITION_PER_BROKER);
