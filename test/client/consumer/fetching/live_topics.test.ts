// How a topic with new records fares beside backlogs that keep the memory full.

import { describe, expect } from "vitest";
import { encodeBatch } from "kafka-wire/records";
import { type Deployment, type Reader, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { Random } from "../../../support/random.ts";
import { appendBatches } from "../fixtures.ts";

const RECORD_BYTES = 2_000;
const HANDLER_MS = 10;
const OPTIONS = {
  topics: ["mail", "orders"],
  fetchMaxBytes: 800_000,
  maxPartitionFetchBytes: 25_000,
};
const CLUSTER = { topics: [{ name: "mail", partitions: 30 }, { name: "orders", partitions: 2 }] };

describe("A live topic beside backlogs", () => {
  for (const codec of ["none", "lz4"] as const) {
    for (const concurrency of [1, 4]) {
      const name =
        `keeps up, and recovers from a burst (${concurrency} handlers, compression: ${codec})`;
      scenario(name, async (t) => {
        await appendBatches(t, codec === "lz4" ? 400 : 60, {
          topic: "mail",
          recordBytes: RECORD_BYTES,
          codec,
        });
        let lag = 0;
        const reader = await t.start(OPTIONS, ({ topic }) => {
          if (topic === "orders") lag--;
          return t.sleep(concurrency * HANDLER_MS);
        }, concurrency);
        const append = (count: number) => {
          for (const it of [0, 1]) t.append(count, it, { bytes: RECORD_BYTES });
          lag += 2 * count;
        };
        /** Takes a fifth of the handlers' time, more than an equal share. Returns the worst lag. */
        const produce = async (durationMs: number) => {
          let maxLag = 0;
          for (const _ of range(durationMs / 100)) {
            append(1);
            await t.sleep(100);
            maxLag = Math.max(maxLag, lag);
          }
          return maxLag;
        };
        await t.sleep(1_000);
        // The topic receives 20 records in a second.
        expect(await produce(2_000)).toBeLessThan(20);
        append(40);
        await produce(5_000);
        expect(await produce(2_000)).toBeLessThan(20);
        // The backlogs have had the rest of the time, and have not ended.
        expect(reader.records.filter(({ topic }) => topic === "mail").length).toBeGreaterThan(
          500,
        );
        const backlogs = reader.consumer.assignment().filter(({ topic }) => topic === "mail");
        for (const it of backlogs) expect(it.lag).toBeGreaterThan(0);
      }, CLUSTER);
    }
  }

  scenario("keeps up when an outage ends, and the backlogs have full buffers", async (t) => {
    await appendBatches(t, 4, { topic: "mail", recordBytes: 5_000 });
    let isDown = true;
    const reader: Reader = await t.start(OPTIONS, (record) => {
      if (record.topic !== "mail") return;
      return isDown ? reader.consumer.retry(record, { delayMs: 1_000 }) : t.sleep(100);
    });
    await t.sleep(10_000);
    expect(reader.consumer.metrics().bufferedBytes).toBeGreaterThan(1.5 * OPTIONS.fetchMaxBytes);
    isDown = false;
    for (const count of range(1, 10)) {
      await t.sleep(500);
      t.append(1);
      await t.untilEqual(
        () => reader.records.filter((it) => it.topic === "orders").length,
        count,
        1_000,
      );
    }
  }, CLUSTER);
});

/**
 * Gives each partition of `mail` two lz4 batches that decompress to 100 kB, and a smaller third one.
 * Its size depends on the partition, so no two backlogs are equally long.
 */
async function appendShortBacklogs(t: Deployment): Promise<void> {
  const random = new Random(1);
  const records = range(100).map(() => {
    const value = new Uint8Array(1_000);
    value.set(random.bytes(100));
    return { timestamp: 0n, value };
  });
  const batch = await encodeBatch({ codec: "lz4", records });
  for (const [i, { log }] of t.cluster.topic("mail")!.partitions.entries()) {
    log.append(batch);
    log.append(batch);
    log.append(await encodeBatch({ codec: "lz4", records: records.slice(0, i + 1) }));
    await t.sleep(1); // The clock gives up on a long series of awaits without a timer.
  }
}

// These backlogs are so near the ends of their logs that the consumer treats one after another as
// live. A topic can still wait beside them if `fetchMaxBytes` is much smaller than here.
describe("A live topic beside short backlogs", () => {
  const options = { ...OPTIONS, fetchMaxBytes: 2_000_000, maxPartitionFetchBytes: 100_000 };
  const cluster = { topics: [{ name: "mail", partitions: 90 }, { name: "orders" }] };
  const cases = [
    { name: "has space to decode while they wait for one handler", concurrency: 1, handlerMs: 50 },
    { name: "has space to fetch while each has a handler", concurrency: 100, handlerMs: 500 },
  ];
  for (const { name, concurrency, handlerMs } of cases) {
    scenario(name, async (t) => {
      await appendShortBacklogs(t);
      const reader = await t.start(options, async ({ topic }) => {
        if (topic === "mail") await t.sleep(handlerMs);
      }, concurrency);
      await t.sleep(1_000);
      for (const count of range(1, 20)) {
        await t.sleep(500);
        t.append(1);
        await t.untilEqual(() => reader.offsets().length, count, 2_000);
      }
    }, cluster);
  }
});
