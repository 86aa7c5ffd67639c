import { describe, expect, it } from "vitest";
import { ErrorCode } from "kafka-wire";
import { ProduceServer } from "kafka-wire/messages/produce";
import { scenario } from "../support/kit.ts";
import { describeGroups, MANUAL, RARE_COMMITS } from "./consumer/fixtures.ts";
import { NO_CREATION, ORDER, placeOn, withProducer } from "./producer/fixtures.ts";

describe("producer.metrics", () => {
  it("counts a record once when it is acknowledged, and its retries and bytes separately", () =>
    withProducer({}, async (t) => {
      const before = t.producer.metrics();
      t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: 2 });
      const sending = t.send("abc");
      expect(t.producer.metrics().bufferedBytes).toBeGreaterThan(0);
      await sending;
      expect(t.producer.metrics()).toMatchObject({
        recordsSent: 3,
        recordErrors: 0,
        recordRetries: 6,
        bytesSent: t.listBatches().reduce((sum, { bytes }) => sum + bytes.length, 0),
        bufferedBytes: 0,
      });
      expect(before.recordsSent).toBe(0);
    }));

  it("counts every send that rejects", () =>
    withProducer({ cluster: NO_CREATION, maxBlockMs: 1_000 }, async (t) => {
      await t.send("a", { partition: 9 });
      await t.send("a", { value: 1 as never });
      await t.send("a", { topic: "missing" });
      t.fail("Produce", "TOPIC_AUTHORIZATION_FAILED");
      await t.send("ab");
      await t.producer.close();
      await t.send("a");
      expect(t.producer.metrics()).toMatchObject({ recordsSent: 0, recordErrors: 6 });
    }));

  it("does not count a record as sent that has expired before its batch was acknowledged", () =>
    withProducer({ lingerMs: 600, deliveryTimeoutMs: 1_000 }, async (t) => {
      await t.send("a");
      t.network.held.add("Produce");
      const first = t.send("b");
      await t.sleep(500);
      const second = t.send("c");
      expect(await first).toEqual(["DELIVERY_TIMEOUT maybe"]);
      t.network.release();
      expect(await second).toEqual([2]);
      expect(t.producer.metrics()).toMatchObject({ recordsSent: 2, recordErrors: 1 });
    }));

  it("counts an expired record once if its batch is split afterwards", () =>
    withProducer({ cluster: placeOn(1), lingerMs: 4_000, deliveryTimeoutMs: 5_000 }, async (t) => {
      await t.send("a");
      const recover = t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: Infinity, applied: false });
      const first = t.send("b");
      await t.sleep(3_000);
      const second = t.send("c");
      expect(await first).toEqual(["DELIVERY_TIMEOUT no"]);
      recover();
      expect(await second).toEqual([1]);
      expect(t.producer.metrics()).toMatchObject({ recordsSent: 2, recordErrors: 1 });
    }));

  it("counts requests, their time, their failures and throttling", () =>
    withProducer({}, async (t) => {
      await t.producer.send(ORDER);
      const before = t.producer.metrics();
      t.cluster.injectFault({ kind: "close", api: "Produce" });
      await t.producer.send(ORDER);
      t.leader.on(ProduceServer, (it, context) => ({ ...context.next(it)!, throttleTimeMs: 70 }));
      t.network.held.add("Produce");
      const sending = t.producer.send(ORDER);
      await t.sleep(300);
      t.network.release();
      await sending;
      const after = t.producer.metrics();
      expect(after).toMatchObject({
        requests: before.requests + 2,
        requestErrors: 1,
        throttleTimeMs: 70,
      });
      expect(after.requestTimeMs - before.requestTimeMs).toBeGreaterThanOrEqual(300);
    }));
});

describe("consumer.metrics", () => {
  scenario("counts each delivery in any kind of loop, and the bytes that wait", async (t) => {
    t.append(5, 0, { bytes: 1_000 });
    const { consumer } = await t.connect();
    await t.until(() => consumer.metrics().bufferedBytes > 5_000);
    expect(consumer.metrics().recordsConsumed).toBe(0);
    expect(Math.floor(consumer.metrics().bytesReceived / 1_000)).toBe(5);
    for await (const { offset } of consumer) if (offset === 2n) break;
    expect(consumer.metrics().recordsConsumed).toBe(3);
    for await (const _ of consumer.batches()) void consumer.close();
    expect(consumer.metrics())
      .toMatchObject({ recordsConsumed: 6, bufferedBytes: 0, requestErrors: 0 });
  });

  scenario("counts a commit that is retried once, and one that fails as an error", async (t) => {
    t.append(1);
    const { consumer, records } = await t.start(MANUAL);
    await t.untilEqual(() => records.length, 1);
    t.fail("OffsetCommit", ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
    await consumer.commit();
    t.fail("OffsetCommit", ErrorCode.OFFSET_METADATA_TOO_LARGE);
    await expect(consumer.commit()).rejects.toThrow();
    expect(consumer.metrics()).toMatchObject({ commits: 1, commitErrors: 1 });
  });
});

describeGroups("consumer.metrics", (group) => {
  scenario("counts rebalances, and not heartbeats", async (t) => {
    const first = await t.start({ ...group, ...RARE_COMMITS });
    await t.sleep(15_000);
    expect(first.consumer.metrics().rebalances).toBe(1);
    await t.start({ ...group, ...RARE_COMMITS });
    await t.until(() => first.owned.length === 1 && first.consumer.metrics().rebalances > 1);
  });
});
