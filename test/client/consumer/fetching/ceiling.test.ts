// The buffers of busy and blocked partitions may exceed `fetchMaxBytes`, up to a ceiling.

import { describe, expect } from "vitest";
import type { ConsumerRecord } from "kafka-wire";
import { encodeBatch } from "kafka-wire/records";
import { type Deployment, type Reader, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { appendBatches, getMaxBufferedBytes } from "../fixtures.ts";

const PARTITIONS = 48;
const CLUSTER = { topics: [{ name: "orders", partitions: PARTITIONS }] };
/** What a batch of `appendBatches` takes in a buffer. */
const BATCH_BYTES = 105_000;
const TURN = { maxPartitionFetchBytes: 110_000 };
/** A batch of each partition exceeds this limit, but stays below its ceiling. */
const ENOUGH = { ...TURN, fetchMaxBytes: 2_000_000 };
/** The ceiling of this limit holds a batch of every fourth partition. */
const TOO_LITTLE = { ...TURN, fetchMaxBytes: 300_000 };

/** Waits until each partition has delivered these offsets, in this order. */
async function expectOffsets(t: Deployment, reader: Reader, offsets: number[], withinMs: number) {
  await t.untilEqual(() => reader.records.length, PARTITIONS * offsets.length, withinMs);
  for (const it of range(PARTITIONS)) expect(reader.offsets(it)).toEqual(offsets);
}

for (const codec of ["none", "lz4"] as const) {
  describe(`A handler for each partition (compression: ${codec})`, () => {
    for (const isPausing of [false, true]) {
      const name = `downloads each batch once below the ceiling (with pauses: ${isPausing})`;
      scenario(name, async (t) => {
        const storedBytes = await appendBatches(t, 2, { codec });
        const reader: Reader = await t.start(ENOUGH, (record) => {
          if (!isPausing) return t.sleep(500);
          reader.consumer.pause(record);
          void t.sleep(500).then(() => reader.consumer.resume(record));
        }, PARTITIONS);
        await expectOffsets(t, reader, range(20), 20 * 500 + 1_000);
        // A broker cuts the batch after the last that fits, and the consumer discards that part.
        expect(reader.consumer.metrics().bytesReceived).toBeLessThan(1.1 * storedBytes);
        expect(reader.events("buffersFull")).toEqual([]);
      }, CLUSTER);
    }

    scenario("waits at the ceiling, and is told once a minute what to try", async (t) => {
      const storedBytes = await appendBatches(t, 2, { codec });
      const read = async (fetchMaxBytes: number) => {
        const peak = { bytes: 0, handlers: 0 };
        const warningsMs: number[] = [];
        let handlers = 0;
        const reader: Reader = await t.start({
          ...TURN,
          fetchMaxBytes,
          onEvent: ({ type }) => void (type === "buffersFull" && warningsMs.push(t.clock.nowMs())),
        }, async () => {
          peak.bytes = Math.max(peak.bytes, reader.consumer.metrics().bufferedBytes);
          peak.handlers = Math.max(peak.handlers, ++handlers);
          await t.sleep(2_000);
          handlers--;
        }, PARTITIONS);
        return { reader, peak, warningsMs };
      };

      t.limitMs = 400_000;
      const { reader, peak, warningsMs } = await read(TOO_LITTLE.fetchMaxBytes);
      await expectOffsets(t, reader, range(20), 250_000);
      expect(peak.handlers).toBeLessThan(PARTITIONS / 2);
      expect(peak.bytes).toBeLessThan(
        getMaxBufferedBytes(TOO_LITTLE.fetchMaxBytes, 3, BATCH_BYTES),
      );
      expect(reader.consumer.metrics().bytesReceived).toBeLessThan(1.1 * storedBytes);
      const minutes = warningsMs.map((it) => Math.floor((it - warningsMs[0]!) / 60_000));
      expect(minutes).toEqual(range(Math.max(minutes.length, 2)));
      const { level, message, fetchMaxBytes } = reader.events("buffersFull")[0]!;
      expect(level).toBe("warn");
      expect(message).toMatch(new RegExp(`fetchMaxBytes. Try ${fetchMaxBytes} .* may be too low`));

      const second = await read(fetchMaxBytes);
      // There is no time for any handler to wait for another.
      await expectOffsets(t, second.reader, range(20), 19 * 2_000 + 500);
      expect(second.warningsMs).toEqual([]);
    }, CLUSTER);
  });
}

describe("The buffers of blocked partitions", () => {
  const OUTAGE_MS = 20_000;

  /** Blocks each partition at offset 3, in the middle of a batch, until the outage ends. */
  async function startOutage(t: Deployment, options: typeof ENOUGH, cause: string) {
    const outage = t.sleep(OUTAGE_MS);
    const block = (record: ConsumerRecord) => {
      if (cause === "a slow handler") return outage;
      if (cause === "a retry") return reader.consumer.retry(record, { delayMs: OUTAGE_MS });
      reader.consumer.pause(record);
      void outage.then(() => reader.consumer.resume(record));
    };
    const reader: Reader = await t.start(
      options,
      (it) => it.offset === 3n && it.deliveryCount === 1 && block(it),
      PARTITIONS,
    );
    return reader;
  }

  /** Returns whether a partition has requested records in the middle of a batch. */
  const hasRefetched = (reader: Reader) =>
    reader.requests("Fetch").flatMap((it) => it.topics).flatMap((it) => it.partitions)
      .some(({ fetchOffset }) => fetchOffset % 10n > 0n);

  for (const cause of ["a retry", "a slow handler", "resume"]) {
    const offsets = [...range(4), ...cause === "a retry" ? [3] : [], ...range(4, 20)];

    scenario(`are kept below the ceiling while they wait for ${cause}`, async (t) => {
      await appendBatches(t, 2);
      const reader = await startOutage(t, ENOUGH, cause);
      await expectOffsets(t, reader, offsets, OUTAGE_MS + 2_000);
      expect(hasRefetched(reader)).toBe(false);
      expect(reader.events("buffersFull")).toEqual([]);
    }, CLUSTER);

    scenario(`are dropped at the ceiling after waiting 5 s for ${cause}`, async (t) => {
      await appendBatches(t, 2);
      const reader = await startOutage(t, TOO_LITTLE, cause);
      const countStarted = () => reader.records.filter(({ offset }) => offset === 0n).length;
      await t.sleep(1_000);
      const count = countStarted();
      const { bufferedBytes } = reader.consumer.metrics();
      expect(bufferedBytes).toBeLessThan(
        getMaxBufferedBytes(TOO_LITTLE.fetchMaxBytes, 3, BATCH_BYTES),
      );
      await t.sleep(3_900);
      expect(countStarted()).toBe(count);
      await t.until(() => countStarted() > count, 3_000);
      await expectOffsets(t, reader, offsets, 3 * OUTAGE_MS);
      expect(hasRefetched(reader)).toBe(true);
    }, CLUSTER);
  }
});

describe("A consumer at the ceiling", () => {
  scenario("drops nothing, and does not warn, if no partition could deliver", async (t) => {
    await appendBatches(t, 2);
    const reader = await t.start(TOO_LITTLE, () => t.sleep(60_000), PARTITIONS);
    await t.sleep(500);
    reader.consumer.pause({ topic: "orders" });
    const { bufferedBytes } = reader.consumer.metrics();
    expect(bufferedBytes).toBeGreaterThan(4 * TOO_LITTLE.fetchMaxBytes);
    await t.sleep(20_000);
    expect(reader.consumer.metrics().bufferedBytes).toBe(bufferedBytes);
    expect(reader.events("buffersFull")).toEqual([]);
  }, CLUSTER);

  scenario("continues while handlers hang on the last records of their batches", async (t) => {
    for (const it of range(PARTITIONS)) t.append(1, it, { bytes: 100_000 });
    const { consumer } = await t.connect(TOO_LITTLE);
    let count = 0;
    const hang = () => {
      count++;
      return t.sleep(60_000);
    };
    void consumer.forEach(hang, { concurrency: PARTITIONS, ordering: "key" });
    await t.untilEqual(() => count, PARTITIONS, 50_000);
  }, CLUSTER);
});

describe("A plain loop", () => {
  scenario("stays near fetchMaxBytes if live partitions suddenly compress very well", async (t) => {
    for (const it of range(PARTITIONS)) t.append(1, it);
    let peakBytes = 0;
    const reader: Reader = await t.start({ ...TURN, fetchMaxBytes: 1_000_000 }, () => {
      peakBytes = Math.max(peakBytes, reader.consumer.metrics().bufferedBytes);
      return t.sleep(50);
    });
    await t.untilEqual(() => reader.records.length, PARTITIONS);
    const records = range(10).map(() => ({ timestamp: 0n, value: new Uint8Array(10_000) }));
    const batch = await encodeBatch({ codec: "lz4", records });
    for (const it of range(PARTITIONS)) t.log(it).append(batch);
    await expectOffsets(t, reader, range(11), 30_000);
    expect(peakBytes).toBeLessThan(1_000_000 + BATCH_BYTES);
  }, CLUSTER);

  scenario("reads all its partitions with the lowest fetchMaxBytes", async (t) => {
    await appendBatches(t, 2);
    await expectOffsets(t, await t.start({ fetchMaxBytes: 1 }), range(20), 60_000);
  }, CLUSTER);
});
