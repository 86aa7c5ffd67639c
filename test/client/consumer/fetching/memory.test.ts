// How the partitions share memory and handlers when some of them are slow or stuck.

import { describe, expect, it } from "vitest";
import { ClientError, type ConsumerOptions, type ConsumerRecord, ErrorCode } from "kafka-wire";
import { Assignment } from "../../../../codec/client/consumer/assignment.ts";
import { RoundRobin } from "../../../../codec/client/consumer/delivery/round_robin.ts";
import { MemoryBudget } from "../../../../codec/client/consumer/shared/memory_budget.ts";
import {
  type Deployment,
  ONE_PARTITION,
  P0,
  P1,
  type Reader,
  scenario,
} from "../../../support/kit.ts";
import { range, sum } from "../../../support/lists.ts";
import { hang } from "../../../support/promises.ts";
import { slowUnless } from "../../../support/slow.ts";
import { EAGER, getMaxBufferedBytes } from "../fixtures.ts";

const MAIL_AND_ORDERS = { topics: [{ name: "mail", partitions: 10 }, { name: "orders" }] };
const FETCH_MAX_BYTES = 1_000_000;
const BOTH: Partial<ConsumerOptions> = {
  topics: ["mail", "orders"],
  fetchMaxBytes: FETCH_MAX_BYTES,
};
const BATCH_SIZES = { small: 5, large: 100 };
const RECORD_BYTES = 2_000;

/** Appends `count` records of 2 kB to each partition of a topic. */
function fill(t: Deployment, topic: string, count: number, batchSize: number): void {
  const value = new Uint8Array(RECORD_BYTES);
  for (const { index: partition } of t.cluster.topic(topic)!.partitions) {
    for (const _ of range(0, count / batchSize)) {
      t.cluster.appendRecords(topic, Array(batchSize).fill({ partition, value }));
    }
  }
}

/** Like `fill`, with batches that hardly take space until they are decompressed. Returns their size. */
async function fillCompressed(t: Deployment, topic: string, count: number, batchSize: number) {
  const producer = await t.connectProducer({ compressionType: "lz4", batchSize: 300_000 });
  const value = new Uint8Array(RECORD_BYTES);
  const records = t.cluster.topic(topic)!.partitions
    .flatMap(({ index: partition }) => range(batchSize).map(() => ({ topic, partition, value })));
  for (const _ of range(count / batchSize)) {
    await Promise.all(records.map((it) => producer.send(it)));
  }
  return producer.metrics().bytesSent;
}

/** Returns the size of the `ArrayBuffer`s that the values of some records keep in memory. */
function countRetainedBytes(records: readonly ConsumerRecord[]): number {
  return sum([...new Set(records.map(({ value }) => value!.buffer))].map((it) => it.byteLength));
}

/** Appends records of half a MiB to `orders`. */
function fillLarge(t: Deployment, count: number, partition: number, key?: string): void {
  const value = new Uint8Array(1 << 19);
  for (const _ of range(0, count)) t.cluster.appendRecords("orders", [{ partition, key, value }]);
}

for (const [size, batchSize] of Object.entries(BATCH_SIZES)) {
  describe(`Backlogs of ${size} batches`, () => {
    const test = (name: string, body: (t: Deployment) => Promise<void>) =>
      scenario(name, body, MAIL_AND_ORDERS);
    const batchBytes = batchSize * (RECORD_BYTES + 200);

    for (const cause of ["a retry", "a slow handler", "resume"]) {
      test(`that wait for ${cause} hold up no other backlog, and lose nothing${slowUnless(size === "large")}`, async (t) => {
        fill(t, "mail", 200, batchSize);
        const outage = t.sleep(20_000);
        let peakBytes = 0;
        const reader: Reader = await t.start(BOTH, (record) => {
          peakBytes = Math.max(peakBytes, reader.consumer.metrics().bufferedBytes);
          if (record.topic !== "mail" || record.offset > 0n || record.deliveryCount > 1) return;
          if (cause === "a slow handler") return outage;
          if (cause === "a retry") return reader.consumer.retry(record, { delayMs: 20_000 });
          reader.consumer.pause(record);
          void outage.then(() => reader.consumer.resume());
        }, 20);
        await t.sleep(3_000);
        expect(reader.records).toHaveLength(10);
        fill(t, "orders", 1_000, batchSize);
        await t.untilEqual(() => reader.offsets().length, 1_000, 2_000);

        // Nothing is fetched again while it waits.
        const { bytesReceived } = reader.consumer.metrics();
        await t.sleep(10_000);
        expect(reader.consumer.metrics().bytesReceived).toBe(bytesReceived);
        await t.until(() => range(0, 10).every((it) => reader.offsets(it, "mail").at(-1) === 199));
        const expected = [...cause === "a retry" ? [0] : [], ...range(0, 200)];
        for (const it of range(0, 10)) expect(reader.offsets(it, "mail")).toEqual(expected);
        expect(peakBytes).toBeLessThanOrEqual(getMaxBufferedBytes(FETCH_MAX_BYTES, 3, batchBytes));
        expect(reader.consumer.metrics().bufferedBytes).toBe(0);
      });
    }

    test("delay a live record in a slow loop by two other records at most", async (t) => {
      fill(t, "mail", 200, batchSize);
      const reader = await t.start(BOTH, () => t.sleep(1_000));
      for (const count of range(1, 4)) {
        await t.sleep(5_300);
        t.append(1);
        await t.untilEqual(() => reader.offsets().length, count, 3_000);
      }
      const { bufferedBytes } = reader.consumer.metrics();
      expect(bufferedBytes).toBeLessThanOrEqual(FETCH_MAX_BYTES + batchBytes);
    });

    test(`are fetched only once by a loop that keeps busy${slowUnless(size === "large")}`, async (t) => {
      fill(t, "mail", 200, batchSize);
      const reader = await t.start(BOTH, () => t.sleep(20));
      await t.untilEqual(() => reader.records.length, 2_000, 42_000);
      expect(reader.consumer.metrics().bytesReceived).toBeLessThan(2_000 * RECORD_BYTES * 1.02);
    });

    test("free their memory at a seek and a rebalance", async (t) => {
      fill(t, "mail", 200, batchSize);
      const { consumer } = await t.connect({ ...BOTH, ...EAGER });
      await t.until(() => consumer.metrics().bufferedBytes > 0);
      for (const it of consumer.assignment()) consumer.seek(it, "end");
      expect(consumer.metrics().bufferedBytes).toBe(0);
      for (const it of consumer.assignment()) consumer.seek(it, "start");
      await t.until(() => consumer.metrics().bufferedBytes > 0);
      await consumer.close();
      expect(consumer.metrics().bufferedBytes).toBe(0);
    });
  });
}

describe("Backlogs", () => {
  for (const isPaused of [true, false]) {
    const name = `of large batches are served beside one of small batches (paused: ${isPaused})${
      slowUnless(isPaused)
    }`;
    scenario(name, async (t) => {
      const add = (partition: number, count: number, batchSize: number) => {
        const value = new Uint8Array(2_000);
        for (const _ of range(0, count / batchSize)) {
          t.cluster.appendRecords("orders", Array(batchSize).fill({ partition, value }));
        }
      };
      add(0, 400, 100);
      const reader = await t.connect({ fetchMaxBytes: 1_000_000 });
      await t.sleep(1_000);
      if (isPaused) reader.consumer.pause(P0);
      add(1, 3_000, 5);
      add(2, 300, 100);
      await t.sleep(1_000);
      reader.read(() => t.sleep(20));
      await t.sleep(40_000);
      expect(reader.offsets(2).length, `${reader.offsets(1).length} small`).toBe(300);
    }, { topics: [{ name: "orders", partitions: 3 }] });
  }

  // The paused batch takes a third of the memory, or all of it.
  for (const fetchMaxBytes of [300_000, 100_000]) {
    const name =
      `that are paused after decompression leave room for another in ${fetchMaxBytes} bytes`;
    scenario(name, async (t) => {
      await fillCompressed(t, "orders", 50, 50);
      const reader: Reader = await t.start({ fetchMaxBytes }, (record) => {
        if (reader.records.length === 1) reader.consumer.pause(record);
      });
      await t.untilEqual(() => reader.records.length, 51, 2_000);
    });
  }

  for (const batchSize of [2, 100]) {
    const name =
      `in compressed batches of ${batchSize} stay within the bound, and are fetched once`;
    scenario(name, async (t) => {
      const storedBytes = await fillCompressed(t, "mail", 400, batchSize);
      let peakBytes = 0;
      const reader: Reader = await t.start({ ...BOTH, topics: ["mail"] }, () => {
        peakBytes = Math.max(peakBytes, reader.consumer.metrics().bufferedBytes);
        return t.sleep(1);
      }, 10);
      await t.untilEqual(() => reader.records.length, 4_000);
      expect(peakBytes).toBeLessThan(
        getMaxBufferedBytes(FETCH_MAX_BYTES, 3, batchSize * RECORD_BYTES),
      );
      expect(reader.consumer.metrics().bytesReceived).toBe(storedBytes);
    }, MAIL_AND_ORDERS);
  }
});

describe("With a fetchMaxBytes below the size of a batch", () => {
  scenario("the partitions of all brokers take turns", async (t) => {
    for (const partition of range(0, 3)) t.append(30, partition, { bytes: 5_000 });
    const reader = await t.start({ fetchMaxBytes: 1_000 }, () => t.sleep(10));
    await t.until(() => reader.records.length >= 30, 2_000);
    for (const it of range(0, 3)) expect(reader.offsets(it).length).toBeGreaterThanOrEqual(5);
  }, { topics: [{ name: "orders", partitions: 3 }] });

  scenario("a large batch is not dropped in a loop for a smaller one", async (t) => {
    t.append(1, 0, { bytes: 5_000 });
    t.append(1, 1);
    const reader = await t.connect({ fetchMaxBytes: 20_000 });
    await t.sleep(100);
    reader.consumer.pause(P0);
    reader.read(() => t.sleep(100));
    await t.untilEqual(() => reader.records.length, 1, 1_000);
    for (const _ of range(0, 3)) t.append(1, 1, { bytes: 50_000 });
    await t.untilEqual(() => reader.records.length, 4, 2_000);
    expect(reader.consumer.metrics().bytesReceived).toBeLessThan(160_000);
  });

  scenario("no batch is fetched again and again while the loop is busy", async (t) => {
    for (const partition of range(0, 3)) t.append(5, partition);
    const reader = await t.start({ fetchMaxBytes: 3_000, maxPartitionFetchBytes: 100 }, hang);
    await t.sleep(2_000);
    expect(reader.records).toHaveLength(1);
    expect(reader.requests("Fetch").length).toBeLessThan(30);
  }, { topics: [{ name: "orders", partitions: 3 }] });
});

describe("Large batches that arrive in many idle partitions", () => {
  scenario("stay within fetchMaxBytes plus one, although no loop is running", async (t) => {
    const reader = await t.connect(BOTH);
    await t.sleep(1_000);
    fill(t, "mail", 100, 100);
    await t.sleep(5_000);
    expect(reader.consumer.metrics().bufferedBytes).toBeLessThan(FETCH_MAX_BYTES + 210_000);
    reader.read();
    await t.untilEqual(() => reader.records.length, 1_000, 2_000);
  }, MAIL_AND_ORDERS);

  scenario("exceed it by one for each broker, if all return one at the same time", async (t) => {
    const reader = await t.connect({ fetchMaxBytes: 100_000 });
    await t.sleep(1_000);
    fill(t, "orders", 120, 40);
    await t.sleep(1_000);
    expect(reader.consumer.metrics().bufferedBytes).toBeLessThan(100_000 + 3 * 90_000);
    reader.read();
    await t.untilEqual(() => reader.records.length, 360, 2_000);
  }, { topics: [{ name: "orders", assignments: [[1], [2], [3]] }] });
});

describe("The records of a slow partition", () => {
  scenario("do not keep a response for many partitions in memory", async (t) => {
    fill(t, "mail", 20, 10);
    const reader = await t.start({ topics: ["mail"], maxPollRecords: 1 }, () => t.sleep(100));
    await t.untilEqual(() => reader.records.length, 200, 30_000);
    const retained = reader.records.slice(40).map(({ value }) => value!.buffer.byteLength);
    expect(Math.max(...retained)).toBeLessThan(2 * 20 * (RECORD_BYTES + 50));
  }, { ...MAIL_AND_ORDERS, brokers: 1 });

  scenario("do not keep their large batches in memory while many are running", async (t) => {
    fill(t, "mail", 100, 100);
    const reader = await t.start(BOTH, hang, 10);
    await t.untilEqual(() => reader.records.length, 10, 3_000);
    const shared = reader.records.filter(({ value }) => value!.buffer.byteLength > RECORD_BYTES);
    expect(shared.length * 100 * RECORD_BYTES).toBeLessThan(FETCH_MAX_BYTES);
  }, MAIL_AND_ORDERS);

  scenario("stay in their response for a moment, even after much has arrived", async (t) => {
    fill(t, "mail", 100, 5);
    const options = { ...BOTH, maxPollRecords: 5, fetchMaxWaitMs: 10 };
    const reader = await t.start(options, () => t.sleep(1));
    await t.untilEqual(() => reader.records.length, 1_000);
    await t.sleep(1_000);
    fill(t, "mail", 10, 5);
    await t.untilEqual(() => reader.records.length, 1_100);
    const buffers = new Set(reader.records.slice(1_000).map(({ value }) => value!.buffer));
    expect(buffers.size).toBeLessThan(5);
  }, { ...MAIL_AND_ORDERS, brokers: 1 });

  scenario("leave their response before a second has passed, if much arrives", async (t) => {
    fill(t, "mail", 300, 5);
    const reader = await t.connect({ ...BOTH, maxPartitionFetchBytes: 50_000 });
    const paused = { topic: "mail", partition: 0 };
    reader.read(({ partition, offset }) => !partition && !offset && reader.consumer.pause(paused));
    await t.untilEqual(() => reader.records.length, 9 * 300 + 1, 800);
    reader.consumer.resume(paused);
    await t.untilEqual(() => reader.records.length, 3_000);
    const resumed = reader.records.filter(({ partition }) => partition === 0).slice(1, 15);
    expect(countRetainedBytes(resumed)).toBeLessThan(100_000);
  }, { ...MAIL_AND_ORDERS, brokers: 1 });
});

describe("The records in progress", () => {
  const MANY = { brokers: 1, topics: [{ name: "orders", partitions: 30 }] };

  for (const ordering of [undefined, "unordered"] as const) {
    for (const batchSize of [1, 10]) {
      const name = `with batches of ${batchSize} and the ordering ${ordering ?? "by default"}`;
      scenario(`do not each keep a response in memory if some hang, ${name}`, async (t) => {
        fill(t, "orders", 300, batchSize);
        const isHanging = ({ partition, offset }: ConsumerRecord) =>
          Number(offset) === 10 * partition;
        const handle = (record: ConsumerRecord) => isHanging(record) ? hang() : t.sleep(1);
        const reader = await t.start({ fetchMaxBytes: FETCH_MAX_BYTES }, handle, 40, ordering);
        await t.untilEqual(() => reader.records.filter(isHanging).length, 30);
        expect(countRetainedBytes(reader.records.filter(isHanging)))
          .toBeLessThan(2 * FETCH_MAX_BYTES);
      }, MANY);
    }
  }

  scenario("share a copy of their batch, which is cheaper than a copy of each", async (t) => {
    fill(t, "orders", 5, 5);
    const reader = await t.start({ fetchMaxBytes: FETCH_MAX_BYTES }, hang, 20, "unordered");
    await t.untilEqual(() => reader.records.length, 20);
    const retainedBytes = countRetainedBytes(reader.records.slice(-1));
    expect(Math.floor(retainedBytes / RECORD_BYTES)).toBe(5);
  }, MANY);

  scenario("leave their response also if they are not in the first decoded batch", async (t) => {
    fill(t, "orders", 100, 2);
    const reader = await t.start({ fetchMaxBytes: FETCH_MAX_BYTES }, hang, 20, "unordered");
    await t.untilEqual(() => reader.records.length, 20);
    expect(countRetainedBytes(reader.records.slice(-1))).toBeLessThan(3 * RECORD_BYTES);
  }, ONE_PARTITION);

  scenario("are not copied for a few handlers, however many have finished", async (t) => {
    const reader = await t.start({ fetchMaxBytes: FETCH_MAX_BYTES }, () => t.sleep(1), 2);
    for (const round of [1, 2]) {
      fill(t, "orders", 2, 1);
      await t.untilEqual(() => reader.records.length, 60 * round);
    }
    expect(new Set(reader.records.map(({ value }) => value!.buffer)).size).toBeLessThan(10);
  }, MANY);

  for (const firstHanging of [0n, 50n]) {
    const name =
      `are copied for the handlers of one partition that hang from offset ${firstHanging}`;
    scenario(name, async (t) => {
      fill(t, "orders", 100, 100);
      const isHanging = ({ offset }: ConsumerRecord) => offset >= firstHanging;
      const handle = (record: ConsumerRecord) => isHanging(record) ? hang() : t.sleep(1);
      const reader = await t.start({ fetchMaxBytes: FETCH_MAX_BYTES }, handle, 20, "unordered");
      await t.untilEqual(() => reader.records.filter(isHanging).length, 20);
      const shared = reader.records.filter(isHanging)
        .filter(({ value }) => value!.buffer.byteLength > RECORD_BYTES);
      expect(shared.length * 100 * RECORD_BYTES).toBeLessThan(FETCH_MAX_BYTES);
    }, ONE_PARTITION);
  }

  scenario(
    "are copied if their batch is small enough, but most of a response that is not",
    async (t) => {
      fill(t, "orders", 30, 30);
      fill(t, "orders", 20, 20);
      const reader = await t.start({ fetchMaxBytes: FETCH_MAX_BYTES }, hang, 20, "unordered");
      await t.untilEqual(() => reader.records.length, 20);
      for (const [running, record] of reader.records.entries()) {
        expect(running * countRetainedBytes([record])).toBeLessThanOrEqual(FETCH_MAX_BYTES / 2);
      }
    },
    ONE_PARTITION,
  );

  scenario("are copied from a large batch that follows a small batch", async (t) => {
    const value = new Uint8Array(RECORD_BYTES);
    t.cluster.appendRecords("orders", [{ partition: 0, value }]);
    const handle = ({ partition, offset }: ConsumerRecord) =>
      (partition === 0 || offset > 0n) && hang();
    const reader = await t.start({ fetchMaxBytes: FETCH_MAX_BYTES }, handle, 2);
    await t.untilEqual(() => reader.records.length, 1);
    for (const count of [1, 300]) {
      t.cluster.appendRecords("orders", Array(count).fill({ partition: 1, value }));
    }
    await t.untilEqual(() => reader.records.length, 3);
    expect(countRetainedBytes(reader.records.slice(-1))).toBeLessThan(FETCH_MAX_BYTES / 2);
  }, MANY);

  scenario("are not copied for a single loop, although its batch spans partitions", async (t) => {
    fill(t, "orders", 5, 5);
    const consumer = await t.connectConsumer({ fetchMaxBytes: FETCH_MAX_BYTES });
    for await (const records of consumer.batches({ maxRecords: 100 })) {
      expect(records).toHaveLength(100);
      expect(new Set(records.map(({ value }) => value!.buffer)).size).toBe(1);
      break;
    }
  }, MANY);
});

describe("Records that wait for their key", () => {
  const handle = ({ partition, offset }: ConsumerRecord) => !partition && !offset && hang();

  scenario("are complete copies, of which no part keeps the response in memory", async (t) => {
    const bytes = new Uint8Array(RECORD_BYTES).fill(7);
    const headers = { trace: bytes };
    const record = { key: bytes, value: bytes, headers, timestamp: 1_234 };
    t.cluster.appendRecords("orders", [record, record]);
    const reader = await t.start({}, () => t.sleep(10), 10, "key");
    await t.untilEqual(() => reader.records.length, 2);
    const copy = reader.records[1]!;
    expect(copy).toMatchObject({ offset: 1n, timestamp: 1_234, headers: [{ key: "trace" }] });
    for (const part of [copy.key, copy.value, copy.headers[0]!.value]) {
      expect(new Uint8Array(part!.buffer)).toEqual(bytes);
    }
  }, ONE_PARTITION);

  scenario("take 64 MiB at most, and leave the rest to the other partitions", async (t) => {
    fillLarge(t, 135, 0, "a");
    t.cluster.appendRecords("orders", [{ partition: 0, key: "b" }]);
    const reader = await t.start({}, handle, 10, "key");
    await t.sleep(5_000);
    fillLarge(t, 10, 1, "a");
    await t.untilEqual(() => reader.offsets(1).length, 10, 2_000);
    expect(reader.offsets(0)).toEqual([0]);
  });

  scenario("are all that counts, and not those that have finished [slow]", async (t) => {
    fillLarge(t, 135, 0);
    const reader = await t.start({}, handle, 10, "key");
    await t.untilEqual(() => reader.offsets().length, 135, 5_000);
  });
});

describe("Handlers that hang", () => {
  scenario(
    "leave memory for one large record, and for small ones of every partition",
    async (t) => {
      const reader = await t.connect({}, { maxUnfinishedBytes: 400_000 });
      reader.read(({ offset }) => offset > 0n && hang(), 100, "unordered");
      /** Appends a record that finishes and five that hang. Returns how many of those start. */
      const offer = async (partition: number, bytes: number) => {
        for (const count of [1, 5]) {
          t.append(count, partition, { bytes });
          await t.sleep(1_000);
        }
        return reader.offsets(partition).length - 1;
      };
      // The first partition fills the half that any can use. Each has a reserve of 20 kB.
      expect(await offer(0, 50_000)).toBe(4);
      expect(await offer(1, 8_000)).toBe(2);
      expect(await offer(2, 90_000)).toBe(1);
      expect(await offer(3, 90_000)).toBe(0);
      expect(await offer(4, 1_000)).toBe(5);
    },
    { topics: [{ name: "orders", partitions: 5 }] },
  );
});

describe("A partition that has stopped at a limit", () => {
  const test = (name: string, body: (t: Deployment) => Promise<void>) =>
    scenario(name, body, ONE_PARTITION);

  for (const [limit, text] of [["records", /5000 records/], ["bytes", /67108864 bytes/]] as const) {
    const append = (t: Deployment) => {
      if (limit === "bytes") fillLarge(t, 135, 0, "a");
      else t.cluster.appendRecords("orders", Array(5_010).fill({ key: "a" }));
    };

    test(`of ${limit} behind a retry is stalled, and names that record`, async (t) => {
      append(t);
      let isDown = true;
      const reader: Reader = await t.start(
        EAGER,
        (record) => {
          if (record.offset === 2n && isDown) reader.consumer.retry(record);
        },
        10,
        "key",
      );
      await t.sleep(8_000);
      expect(reader.consumer.status().state).toBe("running");
      await t.untilEqual(() => reader.consumer.status().state, "stalled");
      const { error } = reader.consumer.status();
      expect(error).toMatchObject({ ...P0, offset: 2n, message: expect.stringMatching(text) });
      expect(reader.events("stalled")[0]!.message).toMatch(/offset 2 of orders-0 is being retried/);
      reader.consumer.pause();
      await t.untilEqual(() => reader.consumer.status().state, "running", 2_000);
      reader.consumer.resume();
      await t.untilEqual(() => reader.consumer.status().state, "stalled", 2_000);
      isDown = false;
      await t.untilEqual(() => reader.events("recovered").length, 2, 3_000);
    });

    test(`of ${limit} without acknowledgements names that limit`, async (t) => {
      append(t);
      const reader = await t.connect({ acknowledgementMode: "explicit", maxPollIntervalMs: 5_000 });
      await expect(reader.read()).rejects.toThrow(text);
    });
  }

  for (
    const [count, bytes, state] of [
      [10, 1, "running"],
      [5_010, 1, "stalled"],
      [10, 2_000, "stalled"],
    ] as const
  ) {
    test(`in order is ${state} behind a retry and ${count} records of ${bytes} bytes`, async (t) => {
      for (const _ of range(0, 10)) {
        t.cluster.appendRecords("orders", Array(count / 10).fill({ value: new Uint8Array(bytes) }));
      }
      const options = bytes > 1 ? { maxPartitionFetchBytes: 5_000 } : {};
      const reader: Reader = await t.start(options, (record) => reader.consumer.retry(record));
      await t.sleep(15_000);
      const { state: actual, error } = reader.consumer.status();
      expect([actual, error?.offset]).toEqual([state, state === "stalled" ? 0n : undefined]);
    });
  }

  test("is not stalled behind a slow handler, or with nothing more to deliver", async (t) => {
    t.cluster.appendRecords("orders", Array(5_000).fill({}));
    const retrying: Reader = await t.start(
      {},
      (record) => {
        if (record.offset === 0n) retrying.consumer.retry(record);
      },
      10,
      "unordered",
    );
    await t.sleep(15_000);
    expect(retrying.consumer.status().state).toBe("running");
    t.append(1);
    const slow = await t.start({}, ({ offset }) => offset === 0n && hang(), 10, "unordered");
    await t.sleep(15_000);
    expect([retrying, slow].map((it) => it.consumer.status().state)).toEqual([
      "stalled",
      "running",
    ]);
  });

  for (const limits of [{ maxRecordsAhead: 3 }, { maxUnfinishedBytes: 6 * RECORD_BYTES }]) {
    for (const move of ["a seek", "the loss of the partition"]) {
      test(`of ${Object.keys(limits)} has all of it again after ${move}`, async (t) => {
        fill(t, "orders", 10, 10);
        const reader = await t.connect({ ...EAGER, acknowledgementMode: "explicit" }, limits);
        for await (const record of reader.consumer) if (reader.records.push(record) === 3) break;
        if (move === "a seek") reader.consumer.seek(P0, 0n);
        else {
          t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
          await t.until(() => reader.records[0]!.signal.aborted);
        }
        reader.read(undefined, 10, "unordered");
        await t.sleep(15_000);
        expect(reader.offsets()).toEqual([0, 1, 2, 0, 1, 2]);
      });
    }
  }

  scenario("of records is stalled only by its own oldest record", async (t) => {
    for (const partition of [0, 1]) t.append(5, partition);
    const reader = await t.connect({}, { maxRecordsAhead: 3 });
    let isDown = false;
    const handle = async (record: ConsumerRecord) => {
      if (record.offset === 0n && record.partition === 0) await hang();
      if (record.offset === 0n) await t.sleep(isDown ? 0 : 15_000);
      if (record.offset <= 1n) reader.consumer.retry(record);
    };
    reader.read(handle, 10, "unordered");
    await t.sleep(14_000);
    expect(reader.consumer.status().state).toBe("running");
    isDown = true;
    await t.untilEqual(() => reader.consumer.status().state, "stalled");
    expect(reader.consumer.status().error).toMatchObject({ ...P1, offset: 0n, reason: "STALLED" });
  }, { brokers: 1 });

  scenario(
    "of bytes names the retried record of another partition that has taken them",
    async (t) => {
      t.append(2, 1, { bytes: 5_000 });
      const reader = await t.connect({}, { maxUnfinishedBytes: 12_000 });
      const handle = (it: ConsumerRecord) => it.offset === 0n ? hang() : reader.consumer.retry(it);
      reader.read(handle, 10, "unordered");
      await t.until(() => reader.records.length > 0, 1_000);
      t.append(2, 0, { bytes: 5_000 });
      await t.untilEqual(() => reader.consumer.status().state, "stalled");
      const message = expect.stringMatching(
        /partition 0 .* offset 1 of orders-1 is being retried/,
      );
      expect(reader.consumer.status().error).toMatchObject({ ...P1, offset: 1n, message });
    },
  );

  scenario("of bytes leaves the others their reserve if it retries many records", async (t) => {
    t.append(100);
    const { consumer } = await t.connect({}, { maxUnfinishedBytes: 30_000 });
    const finished: number[] = [];
    void consumer.forEachBatch((records) => {
      if (records[0]!.partition === 0) consumer.retry(records, { delayMs: 60_000 });
      else finished.push(...records.map(({ offset }) => Number(offset)));
    });
    await t.sleep(1_000);
    t.append(3, 1);
    await t.sleep(1_000);
    expect(finished).toEqual([0, 1, 2]);
  });

  test("lets the retry of one of its records start", async (t) => {
    t.append(5);
    const reader = await t.connect({ until: "end" }, { maxRecordsAhead: 3 });
    const handle = (it: ConsumerRecord) => it.deliveryCount === 1 && reader.consumer.retry(it);
    await reader.read(handle, 10, "unordered");
    expect(reader.offsets().sort()).toEqual(range(0, 5).flatMap((it) => [it, it]));
  });
});

describe("MemoryBudget", () => {
  it("keeps half for any record, a quarter for first ones, and a quarter for small ones", () => {
    const budget = new MemoryBudget(1, { maxUnfinishedBytes: 4_000 });
    const accounts = range(0, 10).map(() => budget.open());
    const takeAll = (index: number, bytes: number) => {
      while (accounts[index]!.mayTake) accounts[index]!.addUnfinished(bytes);
      return budget.unfinishedBytes;
    };
    // A partition's previous record stands in for its next.
    accounts[3]!.addUnfinished(500);
    accounts[3]!.removeUnfinished(500);
    expect([takeAll(0, 10), takeAll(1, 500), takeAll(2, 500), takeAll(3, 500), takeAll(4, 10)])
      .toEqual([2_000, 2_500, 3_000, 3_000, 3_100]);
    expect([takeAll(5, 900), takeAll(6, 10)]).toEqual([4_000, 4_000]);
  });

  it("divides the reserve among the partitions that remain", () => {
    const budget = new MemoryBudget(1, { maxUnfinishedBytes: 4_000 });
    const assignment = new Assignment(budget, true, { onChange() {}, onRemove() {} });
    const [first, { memory }] = [assignment.add(P0), assignment.add(P1)];
    budget.open().addUnfinished(2_000);
    memory.addUnfinished(200);
    expect(memory.mayTake).toBe(false);
    assignment.remove(first, new ClientError("it was revoked", { reason: "NOT_ASSIGNED" }));
    expect(memory.mayTake).toBe(true);
  });

  it("keeps a quarter for the only unfinished record of a partition, however large", () => {
    const budget = new MemoryBudget(1, { maxUnfinishedBytes: 4_000 });
    const [account, other] = [budget.open(), budget.open()];
    account.addUnfinished(900);
    other.addUnfinished(2_000);
    expect(account.mayTake).toBe(false);
    account.removeUnfinished(900);
    expect(account.mayTake).toBe(true);
  });

  it("allows decoding up to three quarters, or a quarter beside fetched batches", () => {
    const budget = new MemoryBudget(4_000);
    const account = budget.open();
    const check = (fetchedBytes: number, decodedBytes: number) => {
      account.setBuffered(fetchedBytes, decodedBytes);
      return budget.mayDecode;
    };
    expect([check(500, 2_400), check(4_000, 900), check(2_000, 1_000)]).toEqual([
      true,
      true,
      false,
    ]);
  });

  it("estimates a partition's batches from the others until it has measured them", () => {
    const budget = new MemoryBudget(4_000);
    const [account, large, small] = [budget.open(), budget.open(), budget.open()];
    large.measureResponse(100, 10);
    large.measureBatch(100, 1_000, 1);
    small.measureResponse(20, 2);
    expect(account).toMatchObject({ storedBatchBytes: 100, offsetBytes: 10, batchBytes: 1_000 });
    account.measureResponse(200, 5);
    account.measureBatch(200, 400, 1);
    large.measureBatch(100, 1_000, 1);
    expect(account).toMatchObject({ storedBatchBytes: 200, offsetBytes: 5, batchBytes: 400 });
    // After a seek, only the end of a batch may be decoded, but the next is as large.
    account.measureBatch(200, 10, 1);
    expect(account.batchBytes).toBe(200);
  });
});

describe("RoundRobin", () => {
  it("alternates between live partitions and backlogs", () => {
    const roundRobin = new RoundRobin<{ name: string }>();
    for (const name of "ab") roundRobin.add({ name });
    for (const name of "XYZ") roundRobin.addLive({ name });
    const order = range(0, 6).map(() => {
      const next = roundRobin.filter(() => true).next().value!;
      roundRobin.rotate([next]);
      if (next.name < "a") roundRobin.delete(next);
      return next.name;
    });
    expect(order.join("")).toBe("XaYbZa");
  });
});
