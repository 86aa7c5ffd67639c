// How much of a backlog a consumer downloads before the application needs it.

import { describe, expect } from "vitest";
import type { ConsumerRecord } from "kafka-wire";
import { type Deployment, ONE_BROKER, P0, type Reader, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { appendBatches } from "../fixtures.ts";

const FAR = { latencyMs: 400, kbps: 100_000 };
/** Each record is a batch of this size. */
const RECORD_BYTES = 50_000;
const MIB = 1 << 20;

function fill(t: Deployment, partition: number, count: number): void {
  t.append(count, partition, { bytes: RECORD_BYTES });
}

/** Returns how many bytes the consumer has downloaded without delivering them. */
function getAheadBytes({ consumer, records }: Reader): number {
  return consumer.metrics().bytesReceived - records.length * RECORD_BYTES;
}

/** Returns the most that any Fetch has requested of a partition. */
function getLargestRequest(reader: Reader, partition: number): number {
  const all = reader.requests("Fetch").flatMap((it) => it.topics).flatMap((it) => it.partitions);
  return Math.max(
    ...all.filter((it) => it.partition === partition).map((it) => it.partitionMaxBytes),
  );
}

describe("A consumer with a slow handler", () => {
  const loops: Record<string, (t: Deployment, reader: Reader) => Promise<unknown>> = {
    "one handler": (t, reader) => reader.read(() => t.sleep(500)),
    "more handlers than partitions": (t, reader) => reader.read(() => t.sleep(500), 10),
    "100 unordered handlers": (t, reader) => reader.read(() => t.sleep(5_000), 100, "unordered"),
    batches: (t, { consumer, records }) =>
      consumer.forEachBatch((batch) => (records.push(...batch), t.sleep(500 * batch.length))),
  };
  for (const [name, read] of Object.entries(loops)) {
    scenario(`reads about 1 MiB ahead of ${name}, although its broker is distant`, async (t) => {
      t.link = FAR;
      fill(t, 0, 150);
      const reader = await t.connect();
      read(t, reader).catch(() => {});
      await t.until(() => reader.records.length >= 60, 60_000);
      expect(getLargestRequest(reader, 0)).toBe(MIB);
      expect(getAheadBytes(reader)).toBeLessThan(2 * MIB);
    }, ONE_BROKER);
  }

  scenario("counts the stored size of compressed records, and not their full size", async (t) => {
    t.link = FAR;
    await appendBatches(t, 40, { recordBytes: RECORD_BYTES, codec: "lz4" });
    const reader = await t.start({}, () => t.sleep(10), 3);
    await t.untilEqual(() => reader.records.length, 3 * 400);
    // The handlers take 5 MB of records a second each, but only a tenth of that is downloaded.
    for (const it of range(3)) expect(getLargestRequest(reader, it)).toBeLessThan(5 * MIB);
  }, { ...ONE_BROKER, topics: [{ name: "orders", partitions: 3 }] });

  scenario("does not take one quick record of many handlers for their speed", async (t) => {
    t.link = FAR;
    fill(t, 0, 150);
    const handle = ({ offset }: ConsumerRecord) => offset % 20n > 0n && t.sleep(5_000);
    const reader = await t.start({}, handle, 100, "unordered");
    await t.sleep(5_000);
    expect(getLargestRequest(reader, 0)).toBe(MIB);
  }, ONE_BROKER);

  scenario("does not take a poll of 20 s for the distance of its broker", async (t) => {
    t.link = FAR;
    const reader = await t.start({ fetchMaxWaitMs: 20_000 }, () => t.sleep(100));
    await t.sleep(15_000);
    fill(t, 0, 300);
    await t.until(() => reader.records.length >= 100, 30_000);
    expect(getLargestRequest(reader, 0)).toBeLessThan(2 * MIB);
  }, ONE_BROKER);

  scenario("fetches in time for a batch to be full", async (t) => {
    t.append(300, 0, { bytes: 10_000 });
    const { consumer, records } = await t.connect({ maxPollRecords: 20 });
    await t.sleep(1_000);
    for await (const batch of consumer.batches()) {
      expect(batch).toHaveLength(20);
      if (records.push(...batch) === 300) break;
      await t.sleep(1_000);
    }
  }, ONE_BROKER);

  scenario("reads further ahead only in the partition whose handler is fast", async (t) => {
    t.link = FAR;
    for (const partition of [0, 1]) fill(t, partition, 150);
    const reader = await t.start({}, ({ partition }) => partition === 0 && t.sleep(500), 2);
    await t.untilEqual(() => reader.offsets(1).length, 150, 10_000);
    expect(getLargestRequest(reader, 0)).toBe(MIB);
    expect(getLargestRequest(reader, 1)).toBeGreaterThan(4 * MIB);
  }, ONE_BROKER);

  scenario("does not read further ahead for an empty buffer while it is busy", async (t) => {
    t.cluster.broker(2).injectFault({ kind: "slow", api: "Fetch", delayMs: 400, times: Infinity });
    fill(t, 0, 100);
    fill(t, 1, 150);
    const reader = await t.start({}, ({ partition }) => partition === 0 && t.sleep(100));
    await t.untilEqual(() => reader.offsets(1).length, 150, 8_000);
    expect(getLargestRequest(reader, 1)).toBe(MIB);
  }, { topics: [{ name: "orders", assignments: [[1], [2]] }] });
});

describe("A consumer whose broker is distant", () => {
  scenario("keeps a handler busy that needs 2 MB for each round trip", async (t) => {
    t.link = FAR;
    fill(t, 0, 600);
    const reader = await t.start({}, () => t.sleep(10));
    await t.until(() => reader.records.length >= 200, 10_000);
    await t.untilEqual(() => reader.records.length, 600, 400 * 10 * 1.05);
  }, ONE_BROKER);

  scenario("fills batches of several MiB in fewer requests than that", async (t) => {
    t.link = FAR;
    fill(t, 0, 400);
    const reader = await t.connect();
    for await (const batch of reader.consumer.batches({ maxRecords: 80, maxWaitMs: 5_000 })) {
      expect(batch).toHaveLength(80);
      if (reader.records.push(...batch) === 400) break;
      await t.sleep(500);
    }
    expect(reader.requests("Fetch").length).toBeLessThan(12);
  }, ONE_BROKER);

  scenario("goes back to 1 MiB when its handler has become slow, and drops nothing", async (t) => {
    t.link = FAR;
    fill(t, 0, 400);
    const options = { fetchMaxBytes: 8 * MIB };
    const reader = await t.start(options, ({ offset }) => offset > 50n && t.sleep(250));
    await t.until(() => getAheadBytes(reader) > 3 * MIB, 10_000);
    await t.until(() => reader.records.length >= 300, 100_000);
    expect(getAheadBytes(reader)).toBeLessThan(2 * MIB);
    await t.untilEqual(() => reader.records.length, 400, 30_000);
    expect(getAheadBytes(reader)).toBeLessThan(RECORD_BYTES);
  }, ONE_BROKER);

  scenario("starts with 1 MiB again after a seek", async (t) => {
    t.link = FAR;
    fill(t, 0, 100);
    let delayMs = 0;
    const reader = await t.start({}, () => delayMs > 0 && t.sleep(delayMs));
    await t.untilEqual(() => reader.records.length, 100, 10_000);
    delayMs = 1_000;
    reader.consumer.seek(P0, 0n);
    await t.sleep(5_000);
    expect(getAheadBytes(reader)).toBeLessThan(2 * MIB);
  }, ONE_BROKER);
});

describe("A backlog that is left out of the Fetch requests", () => {
  const handlers: Record<string, (t: Deployment, it: ConsumerRecord, reader: Reader) => unknown> = {
    "waits for a retry": (_, record, { consumer }) => consumer.retry(record, { delayMs: 60_000 }),
    "has a slow handler": (t) => t.sleep(1_000),
  };
  for (const [name, handle] of Object.entries(handlers)) {
    scenario(`does not delay the new records of another partition if it ${name}`, async (t) => {
      fill(t, 0, 100);
      const options = { maxPartitionFetchBytes: MIB };
      const reader: Reader = await t.start(
        options,
        (it) => !it.partition && handle(t, it, reader),
        2,
      );
      await t.sleep(2_000);
      for (const count of range(1, 20)) {
        await t.sleep(137);
        t.append(1, 1);
        await t.untilEqual(() => reader.offsets(1).length, count, 100);
      }
    }, ONE_BROKER);
  }

  scenario(
    "is read further ahead if short pauses keep leaving it behind a long poll",
    async (t) => {
      t.link = { latencyMs: 2 };
      fill(t, 0, 400);
      const reader: Reader = await t.start({}, (record) => {
        if (record.offset % 20n > 0n) return t.sleep(2);
        reader.consumer.pause(record);
        t.sleep(20).then(() => reader.consumer.resume());
      });
      await t.untilEqual(() => reader.records.length, 400, 4_000);
    },
    ONE_BROKER,
  );

  scenario("ends the long polls before its buffer is empty", async (t) => {
    t.link = { latencyMs: 2 };
    fill(t, 0, 100);
    const reader = await t.start({ fetchMaxWaitMs: 2_000, maxPollRecords: 1 }, () => t.sleep(130));
    await t.untilEqual(() => reader.records.length, 100, 100 * 135);
  }, ONE_BROKER);

  for (const handlerMs of [2, 30, 45]) {
    scenario(`does not wait for a long poll if a record takes ${handlerMs} ms`, async (t) => {
      t.link = { latencyMs: 2 };
      fill(t, 0, 150);
      const reader = await t.start({ maxPollRecords: 1 }, () => t.sleep(handlerMs));
      await t.untilEqual(() => reader.records.length, 150, 150 * handlerMs * 1.05 + 100);
    }, ONE_BROKER);
  }
});
