// What the clients report when a quota holds them up, and when something else does.

import { describe, expect } from "vitest";
import type { ClientError, ClientStatus } from "kafka-wire";
import { FetchServer } from "kafka-wire/messages/fetch";
import { ListGroups } from "kafka-wire/messages/list-groups";
import { type Deployment, ONE_BROKER, P0, scenario } from "../support/kit.ts";
import { slowUnless } from "../support/slow.ts";

const ORDER = { topic: "orders", partition: 0, value: "a" };

/** Throttles the next requests of an API. Returns a function that ends this. */
function throttle(t: Deployment, api: string, throttleTimeMs: number, times = 1): () => void {
  return t.cluster.injectFault({ kind: "throttle", api, throttleTimeMs, times });
}

function expectQuota(error: ClientError | undefined, reason: string): void {
  expect(error).toMatchObject({ reason, code: "THROTTLED" });
  expect(error!.problem).toContain("quota");
  expect(error!.advice).toContain("Raise the quota");
  expect(error!.message).not.toMatch(/not responded|unreachable|network/);
}

function expectOtherStall({ state, error }: ClientStatus, text: string): void {
  expect([state, error?.message]).toEqual(["stalled", expect.stringContaining(text)]);
  expect(error!.message).not.toContain("quota");
}

describe("a consumer with a quota", () => {
  for (const throttleTimeMs of [200, 4_000, 45_000]) {
    scenario(
      `is stalled while it gets only empty responses, ${throttleTimeMs} ms apart${
        slowUnless(throttleTimeMs > 200)
      }`,
      async (t) => {
        const reader = await t.start();
        await t.sleep(2_000);
        const raiseQuota = throttle(t, "Fetch", throttleTimeMs, Infinity);
        await t.sleep(1_000);
        t.append(1);
        await t.sleep(27_000);
        for (let second = 0; second < 50; second++) {
          expectQuota(reader.consumer.status().error, "STALLED");
          await t.sleep(1_000);
        }
        expect(reader.events("stalled")[0]!.message).toMatch(/node 1 .* consumer_byte_rate/);

        // The other partition is idle, so no response mentions it.
        raiseQuota();
        await t.untilEqual(() => reader.records.length, 1, 50_000);
        await t.untilEqual(() => reader.consumer.status().state, "running", 2_000);
      },
      ONE_BROKER,
    );
  }

  scenario("is not stalled if a response gets through every 20 seconds", async (t) => {
    let count = 0;
    const emptied = { throttleTimeMs: 9_900, responses: [] };
    t.on(FetchServer, (request, next) => {
      t.append(1);
      return count++ % 3 === 0 ? next(request) : { ...emptied, sessionId: request.sessionId };
    });
    const reader = await t.start();
    await t.sleep(90_000);
    expect(reader.records.length).toBeGreaterThan(10);
    expect(reader.events("stalled")).toEqual([]);
  }, ONE_BROKER);

  scenario("names it in place of an earlier error", async (t) => {
    t.fail("Fetch", "NOT_LEADER_OR_FOLLOWER");
    throttle(t, "Fetch", 4_000, Infinity);
    const { consumer } = await t.start({ partitions: [P0] });
    await t.untilEqual(() => consumer.status().state, "stalled", 30_000);
    expectQuota(consumer.status().error, "STALLED");
  }, ONE_BROKER);

  scenario("is not stalled after it has paused its partitions", async (t) => {
    throttle(t, "Fetch", 4_000, Infinity);
    const { consumer } = await t.start({ partitions: [P0] });
    await t.untilEqual(() => consumer.status().state, "stalled", 30_000);
    consumer.pause();
    await t.untilEqual(() => consumer.status().state, "running", 2_000);
  }, ONE_BROKER);

  scenario("stops blaming it when the broker freezes", async (t) => {
    throttle(t, "Fetch", 4_000, Infinity);
    const { consumer } = await t.start();
    await t.untilEqual(() => consumer.status().state, "stalled", 30_000);
    t.cluster.freeze(1);
    await t.sleep(12_000);
    expectOtherStall(consumer.status(), "has not responded");
  }, ONE_BROKER);

  scenario("does not blame it for a coordinator that is silent", async (t) => {
    t.append(1);
    const { consumer, records } = await t.start({ groupId: "g" });
    t.cluster.injectFault({ kind: "silence", api: "OffsetCommit" });
    await t.untilEqual(() => records.length, 1);
    throttle(t, "Fetch", 8_000);
    consumer.commit().catch(() => {});
    await t.untilEqual(() => consumer.status().state, "stalled");
    expectOtherStall(consumer.status(), "has not responded");
  }, ONE_BROKER);
});

describe("a producer with a quota", () => {
  for (const topic of ["orders", "refunds"]) {
    scenario(`names it while a record for ${topic} waits for the throttle`, async (t) => {
      const producer = await t.connectProducer();
      throttle(t, "Produce", 50_000);
      await producer.send(ORDER);
      const sending = producer.send({ ...ORDER, topic });
      for (const waitMs of [12_000, 30_000]) {
        await t.sleep(waitMs);
        expectQuota(producer.status().error, "STALLED");
      }
      await sending;
    }, { ...ONE_BROKER, topics: [{ name: "orders" }, { name: "refunds" }] });
  }

  scenario("names it when a record expires", async (t) => {
    const producer = await t.connectProducer();
    throttle(t, "Produce", 150_000);
    await producer.send(ORDER);
    expectQuota(await producer.send(ORDER).catch((error) => error), "DELIVERY_TIMEOUT");
  });

  scenario("names it when a transaction times out", async (t) => {
    const producer = await t.connectProducer({ transactionalId: "t" });
    throttle(t, "Produce", 80_000);
    const failing = producer.transaction(async (transaction) => {
      await transaction.send(ORDER);
      await transaction.send(ORDER);
    });
    expectQuota(await failing.catch((error) => error), "TRANSACTION_ABORTED");
  }, ONE_BROKER);

  scenario("names it when the metadata of a topic does not arrive", async (t) => {
    const producer = await t.connectProducer({ maxBlockMs: 5_000 });
    throttle(t, "Produce", 80_000);
    await producer.send(ORDER);
    const failing = producer.send({ ...ORDER, topic: "refunds" });
    expectQuota(await failing.catch((error) => error), "CALL_TIMEOUT");
  }, { ...ONE_BROKER, topics: [{ name: "orders" }, { name: "refunds" }] });

  for (const fault of ["freeze", "stop"] as const) {
    scenario(`does not blame it after a ${fault} of the broker`, async (t) => {
      const producer = await t.connectProducer({ deliveryTimeoutMs: 20_000 });
      throttle(t, "Produce", fault === "freeze" ? 1_000 : 60_000);
      await producer.send(ORDER);
      t.cluster[fault](1);
      const failing = producer.send(ORDER).catch((error) => error);
      await t.untilEqual(() => producer.status().state, "stalled");
      expectOtherStall(producer.status(), fault === "stop" ? "ECONNREFUSED" : "has not responded");
      expect((await failing).message).not.toContain("quota");
    }, ONE_BROKER);
  }

  scenario("does not blame it for another broker that is frozen", async (t) => {
    const producer = await t.connectProducer();
    await producer.send({ ...ORDER, partition: 1 });
    throttle(t, "Produce", 60_000);
    await producer.send(ORDER);
    t.cluster.freeze(2);
    producer.send({ ...ORDER, partition: 1 }).catch(() => {});
    await t.untilEqual(() => producer.status().state, "stalled");
    expectOtherStall(producer.status(), "node 2 at broker-2:9092 has not responded");
  }, { topics: [{ name: "orders", assignments: [[1], [2]] }] });

  scenario("does not blame it for a batch that the broker rejects", async (t) => {
    const producer = await t.connectProducer({ deliveryTimeoutMs: 20_000 });
    t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: Infinity });
    const failing = producer.send(ORDER).catch((error) => error);
    await t.untilEqual(() => producer.status().state, "stalled");
    expectOtherStall(producer.status(), "NOT_ENOUGH_REPLICAS");
    expect((await failing).message).not.toContain("quota");
  }, { ...ONE_BROKER, throttleTimeMs: 500 });
});

describe("a call that times out", () => {
  for (const connect of ["connectCluster", "connectBroker"] as const) {
    scenario(`names the quota only during a throttle, with ${connect}`, async (t) => {
      const client = await t[connect]();
      const call = () => client.call(ListGroups, {}, { timeoutMs: 2_000 }).catch((error) => error);
      await t.sleep(100);
      throttle(t, "ListGroups", 3_000);
      await call();
      expectQuota(await call(), "CALL_TIMEOUT");
      t.cluster.freeze(1);
      expect((await call()).message).toContain("has not responded");
    }, ONE_BROKER);
  }
});
