// How backlogs take turns when `fetchMaxBytes` is too small for all of them.

import { describe, expect } from "vitest";
import { type ConsumerOptions, ErrorCode } from "kafka-wire";
import { type Deployment, type Reader, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { slowUnless } from "../../../support/slow.ts";

const RECORD_BYTES = 5_000;
const TURN_BYTES = 50_000;
/** Half of this is for reading ahead, which is enough for five turns. */
const FETCH_MAX_BYTES = 500_000;
const OPTIONS = { fetchMaxBytes: FETCH_MAX_BYTES, maxPartitionFetchBytes: TURN_BYTES };
const PARTITIONS = 12;
/** A large batch nearly fills a turn, and an oversized batch exceeds it. */
const BATCH_SIZES = { small: 1, large: 9, oversized: 12 };

const onBrokers = (getNodeId: (partition: number) => number) => ({
  topics: [{ name: "orders", assignments: range(0, PARTITIONS).map((it) => [getNodeId(it)]) }],
});

function fill(
  t: Deployment,
  partition: number,
  batchSize: number,
  count = 108,
  topic = "orders",
): void {
  const records = Array(batchSize).fill({ partition, value: new Uint8Array(RECORD_BYTES) });
  for (const _ of range(0, count / batchSize)) t.cluster.appendRecords(topic, records);
}

async function read(t: Deployment, count: number, options: Partial<ConsumerOptions> = {}) {
  const reader = await t.start({ ...OPTIONS, ...options }, () => t.sleep(10));
  await t.until(() => reader.records.length >= count, count * 11 + 500);
  return reader;
}

/** Checks that no partition has waited for more than `fetchMaxBytes` and two turns of each. */
function expectTurns({ records, consumer }: Reader): void {
  for (const partition of range(0, PARTITIONS)) {
    const indexes = records.flatMap((it, i) => it.partition === partition ? [i] : []);
    const gaps = [...indexes, records.length].map((it, i) => it - (indexes[i - 1] ?? 0));
    expect(Math.max(...gaps) * RECORD_BYTES, `the wait of partition ${partition}`)
      .toBeLessThan(FETCH_MAX_BYTES + 2 * PARTITIONS * TURN_BYTES);
  }
  const { bytesReceived } = consumer.metrics();
  expect(bytesReceived - records.length * RECORD_BYTES).toBeLessThan(FETCH_MAX_BYTES);
}

describe("Partitions with a backlog", () => {
  for (const [size, batchSize] of Object.entries(BATCH_SIZES)) {
    for (const until of [undefined, "end"] as const) {
      const name = `take turns if every third has ${size} batches (until: ${until})${
        slowUnless((size === "small") === (until === "end"))
      }`;
      scenario(name, async (t) => {
        for (const it of range(0, PARTITIONS)) fill(t, it, it % 3 === 2 ? batchSize : 1);
        expectTurns(await read(t, 600, { until }));
      }, onBrokers(() => 1));
    }
  }

  scenario(
    "take turns although their broker is slower than the others, and always busy",
    async (t) => {
      for (const it of range(0, 10)) fill(t, it, BATCH_SIZES.large);
      fill(t, 10, BATCH_SIZES.large, 45);
      t.cluster.broker(2).injectFault({
        kind: "slow",
        api: "Fetch",
        delayMs: 300,
        times: Infinity,
      });
      // The idle partition 11 then always has a poll in flight.
      const reader = await t.start({ ...OPTIONS, fetchMaxWaitMs: 1 }, () => t.sleep(10));
      await t.until(() => reader.records.length >= 900, 11_000);
      expect(reader.offsets(10)).toHaveLength(45);
    },
    onBrokers((it) => it < 10 ? 1 : 2),
  );

  scenario("keep their turn until a very slow broker is free to be asked", async (t) => {
    for (const it of range(0, PARTITIONS - 1)) fill(t, it, 4, 200);
    t.cluster.broker(2).injectFault({
      kind: "slow",
      api: "Fetch",
      delayMs: 2_000,
      times: Infinity,
    });
    // The quick broker uses any room long before the poll for the idle partition 11 has returned.
    const reader = await t.start({ ...OPTIONS, fetchMaxBytes: 100_000 }, () => t.sleep(25));
    await t.sleep(30_000);
    expect(reader.offsets(10).length).toBeGreaterThan(reader.offsets(0).length / 4);
  }, onBrokers((it) => it < 10 ? 1 : 2));

  // Partitions that cannot be fetched have soon waited longest. If they got the turns, a slow
  // broker's partition would deliver nothing until the quick broker's backlogs have ended.
  const OUTAGES: Record<string, (t: Deployment) => unknown> = {
    "another broker has stopped": (t) => t.cluster.stop(3),
    // The partitions have a leader, but wait for a retry.
    "another broker fails every Fetch": (t) => {
      const errorCode = ErrorCode.KAFKA_STORAGE_ERROR;
      t.cluster.broker(3).injectFault({ kind: "error", api: "Fetch", errorCode, times: Infinity });
    },
    // The partitions have no leader, and are not retried.
    "another topic has been deleted": async (t) => {
      await (await t.connectAdmin()).deleteTopics(["refunds"]);
    },
  };
  for (const [name, startOutage] of Object.entries(OUTAGES)) {
    scenario(`get their turns at a slow broker if ${name}`, async (t) => {
      for (const it of range(0, PARTITIONS - 1)) fill(t, it, 4, 200);
      for (const it of range(0, 3)) fill(t, it, 4, 200, "refunds");
      t.cluster.broker(2).injectFault({
        kind: "slow",
        api: "Fetch",
        delayMs: 2_000,
        times: Infinity,
      });
      const options = { ...OPTIONS, fetchMaxBytes: 100_000, topics: [/orders|refunds/] };
      const { offsets } = await t.start(options, () => t.sleep(25));
      await t.until(() => range(0, 3).every((it) => offsets(it, "refunds").length > 0));
      await startOutage(t);
      await t.sleep(8_000);
      const count = offsets(10).length;
      await t.sleep(20_000);
      expect(offsets(10).length - count).toBeGreaterThanOrEqual(8);
    }, {
      topics: [
        ...onBrokers((it) => it < 10 ? 1 : 2).topics,
        { name: "refunds", assignments: [[3], [3], [3]] },
      ],
    });
  }

  scenario("do not run ahead with small batches while large ones wait for memory", async (t) => {
    for (const it of range(0, 4)) fill(t, it, BATCH_SIZES.small);
    for (const it of range(4, PARTITIONS)) fill(t, it, BATCH_SIZES.large, 36);
    const reader = await t.start(OPTIONS, (it) => t.sleep(it.partition < 4 ? 1 : 50), 5);
    await t.until(() => range(4, PARTITIONS).every((it) => reader.offsets(it).length > 9), 5_000);
    for (const it of range(0, 4)) expect(reader.offsets(it).length).toBeLessThan(4 * 10);
  }, onBrokers(() => 1));

  scenario("return to the fetch session in the order of their last delivery", async (t) => {
    // The memory holds one batch, and the partition that comes first gets it.
    for (const it of range(0, PARTITIONS)) fill(t, it, BATCH_SIZES.large, 45);
    const reader = await t.start({ ...OPTIONS, fetchMaxBytes: 60_000 }, () => t.sleep(10));
    const count = 3 * PARTITIONS * BATCH_SIZES.large;
    await t.until(() => reader.records.length >= count, count * 10 + 500);
    const order = reader.records.slice(0, count).filter(({ offset }) => offset % 9n === 0n)
      .map(({ partition }) => partition);
    expect(order.slice(2 * PARTITIONS)).toEqual(order.slice(PARTITIONS, 2 * PARTITIONS));
  }, onBrokers(() => 1));

  for (const isStuck of [false, true]) {
    const name = `are not held back by a broker that stops responding (with retries: ${isStuck})`;
    scenario(name, async (t) => {
      for (const it of range(0, PARTITIONS)) fill(t, it, BATCH_SIZES.large);
      const reader: Reader = await t.start(OPTIONS, (record) => {
        if (isStuck && record.partition < 4) reader.consumer.retry(record, { delayMs: 60_000 });
        return t.sleep(10);
      });
      await t.sleep(500);
      t.cluster.broker(2).injectFault({ kind: "silence", api: "Fetch", times: Infinity });
      const count = isStuck ? 2 * 108 : 6 * 108;
      const isHealthy = ({ partition }: { partition: number }) =>
        partition < 6 && (!isStuck || partition >= 4);
      await t.untilEqual(() => reader.records.filter(isHealthy).length, count, count * 11 + 1_500);
    }, onBrokers((it) => it < 6 ? 1 : 2));
  }

  scenario("continue while others wait for retries and a broker is silent", async (t) => {
    for (const it of range(0, PARTITIONS)) fill(t, it, BATCH_SIZES.large);
    const reader: Reader = await t.start(OPTIONS, (record) => {
      if (record.partition < 5) reader.consumer.retry(record, { delayMs: 60_000 });
      return t.sleep(10);
    });
    await t.sleep(200);
    t.cluster.broker(2).injectFault({ kind: "silence", api: "Fetch", times: Infinity });
    await t.untilEqual(() => reader.offsets(5).length, 108, 9_000);
  }, onBrokers((it) => it < 6 ? 1 : 2));

  scenario("share a response although their batches exceed maxPartitionFetchBytes", async (t) => {
    for (const it of range(0, PARTITIONS)) fill(t, it, BATCH_SIZES.oversized, 24);
    const reader = await t.start({ maxPartitionFetchBytes: TURN_BYTES });
    await t.untilEqual(() => reader.records.length, 24 * PARTITIONS);
    expect(reader.requests("Fetch").length).toBeLessThan(PARTITIONS);
  }, onBrokers(() => 1));

  scenario("refill their buffers together while the handler is busy", async (t) => {
    for (const it of range(0, PARTITIONS)) fill(t, it, BATCH_SIZES.small, 60);
    const reader = await t.connect(OPTIONS);
    await t.sleep(1_000);
    reader.consumer.pause(range(0, 6).map((partition) => ({ topic: "orders", partition })));
    reader.read(() => t.sleep(10));
    await t.until(() => reader.records.length >= 300, 5_000);
    expect(reader.requests("Fetch").length).toBeLessThan(300 / 4);
  }, onBrokers(() => 1));

  scenario("refill a buffer at once if the handler is idle", async (t) => {
    for (const it of range(0, 6)) fill(t, it, BATCH_SIZES.small, 60);
    const reader = await t.connect(OPTIONS);
    await t.sleep(1_000);
    reader.consumer.pause(range(0, 6).map((partition) => ({ topic: "orders", partition })));
    fill(t, 6, BATCH_SIZES.small, 300);
    reader.read(() => t.sleep(1));
    await t.untilEqual(() => reader.records.length, 300, 1_500);
  }, onBrokers(() => 1));

  scenario("do not wait for a fetchMinBytes that their turns cannot reach", async (t) => {
    for (const it of range(0, PARTITIONS)) fill(t, it, BATCH_SIZES.large, 45);
    const reader = await t.start({ ...OPTIONS, fetchMinBytes: 400_000, fetchMaxWaitMs: 5_000 });
    // Only the first response shows that there is a backlog.
    await t.until(() => reader.records.length > 0, 6_000);
    await t.untilEqual(() => reader.records.length, 45 * PARTITIONS, 1_000);
  }, onBrokers(() => 1));

  scenario("all start early, although the handler is slow", async (t) => {
    for (const it of range(0, PARTITIONS)) fill(t, it, BATCH_SIZES.small, 20);
    const reader = await t.start(OPTIONS, () => t.sleep(1_000));
    await t.until(() => reader.records.length >= 2 * PARTITIONS, 30_000);
    expect(new Set(reader.records.map((it) => it.partition)).size).toBe(PARTITIONS);
  }, onBrokers(() => 1));
});
