import { describe, expect } from "vitest";
import type { ConsumerRecord } from "kafka-wire";
import { ONE_BROKER, ONE_PARTITION, P0, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";

const LARGE = { bytes: 1_000 };
/** A Fetch returns one large record of each partition. */
const SMALL_FETCHES = { maxPartitionFetchBytes: 1_000 };

describe("A batch of a backlog that arrives slowly", () => {
  scenario("waits for maxWaitMs once, and not once for each free handler before it", async (t) => {
    for (const partition of range(0, 4)) t.append(60, partition, LARGE);
    const { consumer, network } = await t.connect(SMALL_FETCHES);
    network.jittersMs = [50];
    const firstMs = new Map<number, number>();
    const startMs = t.clock.nowMs();
    void consumer.forEachBatch(([first]) => {
      if (!firstMs.has(first!.partition)) firstMs.set(first!.partition, t.clock.nowMs() - startMs);
    }, { maxRecords: 60, maxWaitMs: 1_000, concurrency: 4 });
    await t.untilEqual(() => firstMs.size, 4);
    expect(Math.max(...firstMs.values())).toBeLessThan(2_000);
    // A response that is still on its way after `close` would count as a leak.
    network.jittersMs = [0];
  }, { ...ONE_BROKER, topics: [{ name: "orders", partitions: 4 }] });

  for (const concurrency of [1, 4]) {
    scenario(`fills after a slow handler, with a concurrency of ${concurrency}`, async (t) => {
      t.append(40, 0, LARGE);
      const { consumer } = await t.connect(SMALL_FETCHES);
      const sizes: number[] = [];
      void consumer.forEachBatch((records) => {
        sizes.push(records.length);
        return t.sleep(3_000);
      }, { maxRecords: 10, maxWaitMs: 1_000, concurrency });
      await t.until(() => sizes.length >= 4);
      expect(sizes).toEqual([10, 10, 10, 10]);
    }, ONE_PARTITION);
  }
});

describe("A batch that is waiting to fill", () => {
  scenario("lets a backlog have the memory behind a slow handler", async (t) => {
    t.append(100, 0, LARGE);
    const { consumer } = await t.connect({ fetchMaxBytes: 40_000 });
    const records: ConsumerRecord[] = [];
    void consumer.forEachBatch((batch) => {
      records.push(...batch);
      if (batch[0]!.partition === 0 && batch[0]!.offset === 0n) return t.sleep(20_000);
    }, { maxRecords: 500, maxWaitMs: 2_000, concurrency: 2 });
    await t.sleep(1_000);
    t.append(1, 2);
    await t.sleep(50);
    t.append(50, 1, { bytes: 4_000 });
    // With these, the free handler always has a batch that is filling.
    for (let i = 0; i < 150; i++) {
      t.append(1, 2);
      await t.sleep(7);
    }
    expect(records.filter(({ partition }) => partition === 1).length).toBeGreaterThan(40);
  }, { topics: [{ name: "orders", partitions: 3 }] });

  scenario("does not wait for more records of a backlog while the memory is full", async (t) => {
    const value = new Uint8Array(1_000);
    t.cluster.appendRecords("orders", range(0, 60).map(() => ({ partition: 0, value })));
    const { consumer } = await t.connect({ fetchMaxBytes: 80_000 });
    const records: ConsumerRecord[] = [];
    void consumer.forEachBatch((batch) => {
      if (records.length === 0) consumer.pause(P0);
      records.push(...batch);
    }, { maxRecords: 25, maxWaitMs: 10_000 });
    await t.sleep(500);
    t.append(25, 1, { bytes: 15_000 });
    await t.untilEqual(() => records.length, 50, 30_000);
    consumer.resume(P0);
    await t.until(() => records.length > 50, 1_000);
  }, ONE_BROKER);
});

describe("A batch that is retried again and again", () => {
  scenario("leaves the other partitions their memory", async (t) => {
    t.append(60, 0, LARGE);
    const { consumer } = await t.connect(SMALL_FETCHES, { maxUnfinishedBytes: 20_000 });
    const records: ConsumerRecord[] = [];
    void consumer.forEachBatch((batch) => {
      consumer.retry(batch.filter(({ partition }) => partition === 0), { delayMs: 100 });
      records.push(...batch.filter(({ partition }) => partition === 1));
    });
    await t.sleep(4_000);
    t.append(1, 1);
    await t.untilEqual(() => records.length, 1, 1_000);
  });
});

describe("A retried batch", () => {
  scenario("does not wait behind the batch of another backlog that is filling", async (t) => {
    for (const partition of [0, 1]) t.append(200, partition, LARGE);
    const { consumer, network } = await t.connect(SMALL_FETCHES);
    network.jittersMs = [100];
    const timesMs: number[] = [];
    void consumer.forEachBatch((records) => {
      const own = records.filter(({ partition }) => partition === 1);
      if (own[0]?.offset !== 0n) return;
      if (timesMs.push(t.clock.nowMs()) < 6) consumer.retry(own, { delayMs: 300 });
    }, { maxWaitMs: 2_000, concurrency: 2 });
    await t.untilEqual(() => timesMs.length, 6);
    expect(timesMs.at(-1)! - timesMs[0]!).toBeLessThan(2_000);
    network.jittersMs = [0];
  }, ONE_BROKER);
});
