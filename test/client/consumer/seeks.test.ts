// What a seek skips and repeats while several records are in progress.

import { describe, expect } from "vitest";
import { type ConsumerOptions, type ConsumerRecord, ErrorCode } from "kafka-wire";
import { type Deployment, ONE_PARTITION, P0, type Reader, scenario } from "../../support/kit.ts";
import { range } from "../../support/lists.ts";
import { EAGER, LOADING, MANUAL, replaceTopic } from "./fixtures.ts";

const EXPLICIT = { ...EAGER, acknowledgementMode: "explicit" } as const;
const FAR_FUTURE = new Date("3000-01-01");

function test(name: string, body: (t: Deployment) => Promise<void>): void {
  scenario(name, body, ONE_PARTITION);
}

/** Starts a member whose handlers of the first `count` deliveries wait for `end`. */
async function startHeld(t: Deployment, count: number, options: Partial<ConsumerOptions> = EAGER) {
  let end = () => {};
  const ending = new Promise<void>((resolve) => end = resolve);
  t.append(count);
  const handle = () => reader.records.length <= count && ending;
  const reader: Reader = await t.start(options, handle, count, "unordered");
  await t.untilEqual(() => reader.records.length, count);
  const listRepeated = async () => {
    end();
    await t.sleep(3_000);
    return reader.offsets().slice(count);
  };
  return { consumer: reader.consumer, records: reader.records, listRepeated };
}

/** Starts a member that retries offset 0 with a long delay, and finishes the other records. */
async function startRetrying(t: Deployment): Promise<Reader> {
  const handle = (record: ConsumerRecord) => {
    if (record.offset === 0n) reader.consumer.retry(record, { delayMs: 1e6 });
  };
  const reader: Reader = await t.start(EAGER, handle, 5, "key");
  await t.until(() => reader.records.length > 0);
  return reader;
}

describe("Seeks of concurrent handlers", () => {
  for (const form of ["the record", "its partition"]) {
    const toTarget = (record: ConsumerRecord) => form === "the record" ? record : P0;

    for (const order of [[1, 3, 2], [3, 2, 1], [2, 1, 3]]) {
      test(`to ${form} at offsets ${order} repeat everything from the lowest`, async (t) => {
        const { consumer, records, listRepeated } = await startHeld(t, 5);
        for (const i of order) consumer.seek(toTarget(records[i]!), BigInt(i));
        expect(await listRepeated()).toEqual([1, 2, 3, 4]);
      });
    }

    test(`to ${form} skip nothing if the work outlasts the handlers`, async (t) => {
      t.append(5);
      const reader = await t.start(EXPLICIT, undefined, 5, "unordered");
      await t.untilEqual(() => reader.records.length, 5);
      for (const record of reader.records.splice(0)) {
        reader.consumer.seek(toTarget(record), record.offset);
      }
      await t.sleep(3_000);
      expect(reader.offsets()).toEqual(range(0, 5));
    });
  }

  test("to the offset after the last record skip nothing after a seek back", async (t) => {
    const { consumer, records, listRepeated } = await startHeld(t, 3);
    consumer.seek(records[0]!, 0n);
    consumer.seek(records[2]!, 3n);
    expect(await listRepeated()).toEqual([0, 1, 2]);
  });

  for (const position of ["start", new Date(0)] as const) {
    const name = position === "start" ? "the start" : "a time";
    test(`do not undo a seek to ${name} that has gone further back`, async (t) => {
      const { consumer, records, listRepeated } = await startHeld(t, 3);
      consumer.seek(P0, position);
      consumer.seek(records[2]!, 2n);
      expect(await listRepeated()).toEqual([0, 1, 2]);
    });
  }

  test("to a time within the delivered records skip nothing after a seek back", async (t) => {
    t.cluster.appendRecords("orders", range(0, 3).map((i) => ({ timestamp: 1_000 * i })));
    const reader: Reader = await t.start(EAGER, () => t.sleep(2_000), 3, "unordered");
    await t.untilEqual(() => reader.records.length, 3, 5_000);
    reader.consumer.seek(P0, 0n);
    reader.consumer.seek(P0, new Date(2_000));
    await t.sleep(5_000);
    expect(reader.offsets().slice(3)).toEqual([0, 1, 2]);
  });

  test("come back from a seek to the end", async (t) => {
    const { consumer, records, listRepeated } = await startHeld(t, 3);
    consumer.seek(P0, "end");
    consumer.seek(records[1]!, 1n);
    expect(await listRepeated()).toEqual([1, 2]);
  });

  test("skip nothing after the partition was lost and assigned again", async (t) => {
    const { consumer, records, listRepeated } = await startHeld(t, 3);
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
    await t.until(() => records[0]!.signal.aborted && consumer.assignment()[0]?.position === 0n);
    consumer.seek(P0, 2n);
    expect(await listRepeated()).toEqual([0, 1, 2]);
  });

  test("skip nothing for an unacknowledged record of an earlier assignment", async (t) => {
    t.append(3);
    const { consumer, records } = await t.start(EXPLICIT);
    await t.untilEqual(() => records.length, 3);
    consumer.pause();
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
    await t.until(() => records[0]!.signal.aborted && consumer.assignment()[0]?.position === 0n);
    consumer.seek(records[2]!, 2n);
    expect(consumer.assignment()[0]!.position).toBe(0n);
  });

  for (const runningCount of [0, 1]) {
    test(`skip nothing for unacknowledged records, with ${runningCount} handlers running`, async (t) => {
      t.append(5);
      const handle = () => reader.records.length <= runningCount && t.sleep(2_000);
      const reader: Reader = await t.start(EXPLICIT, handle, 5, "unordered");
      await t.untilEqual(() => reader.records.length, 5, 5_000);
      for (const offset of [3n, 0n, 4n]) reader.consumer.seek(P0, offset);
      await t.sleep(3_000);
      expect(reader.offsets().slice(5)).toEqual(range(0, 5));
    });
  }

  test("skip nothing for a record whose handler returns without acknowledging it", async (t) => {
    const { consumer, listRepeated } = await startHeld(t, 3, EXPLICIT);
    consumer.pause();
    consumer.seek(P0, 0n);
    await listRepeated();
    consumer.seek(P0, 2n);
    expect(consumer.assignment()[0]!.position).toBe(0n);
  });

  test("skip nothing if offset 0 is the only delivered record", async (t) => {
    const { consumer, listRepeated } = await startHeld(t, 1);
    consumer.seek(P0, "start");
    consumer.seek(P0, 1n);
    expect(await listRepeated()).toEqual([0]);
  });

  test("come back from a seek to a later time that is still being looked up", async (t) => {
    const { consumer, records, listRepeated } = await startHeld(t, 3);
    t.append(2);
    consumer.seek(P0, FAR_FUTURE);
    for (const i of [1, 2]) consumer.seek(records[i]!, BigInt(i));
    expect(await listRepeated()).toEqual([1, 2, 3, 4]);
  });

  test("to a time just after the delivered records skip nothing after a seek back", async (t) => {
    const { consumer, listRepeated } = await startHeld(t, 3);
    consumer.seek(P0, 0n);
    consumer.seek(P0, FAR_FUTURE);
    expect(await listRepeated()).toEqual([0, 1, 2]);
  });

  test("skip nothing while a new assignment waits for its committed offset", async (t) => {
    const { consumer, records, listRepeated } = await startHeld(t, 3);
    const repair = t.fail("OffsetFetch", LOADING, { times: Infinity });
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
    await t.until(() => records[0]!.signal.aborted && consumer.assignment().length === 1);
    consumer.seek(P0, 2n);
    repair();
    expect(await listRepeated()).toEqual([0, 1, 2]);
  });

  test("give a position to a new assignment that has found none", async (t) => {
    let count = 0;
    const { consumer, listRepeated } = await startHeld(t, 3, {
      ...MANUAL,
      autoOffsetReset: "none",
      onPartitionsAssigned: (_, consumer) => void (++count === 1 && consumer.seek(P0, 0n)),
    });
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
    await t.untilEqual(() => count, 2);
    await t.sleep(1_000);
    consumer.seek(P0, 1n);
    expect(await listRepeated()).toEqual([1, 2]);
  });
});

describe("A seek to the offset after a record", () => {
  test("finishes that record, and keeps those that wait for a retry or a key", async (t) => {
    t.cluster.appendRecords("orders", [..."aab"].map((key) => ({ key })));
    const reader: Reader = await t.start(
      EXPLICIT,
      (record) => {
        if (record.offset === 2n) reader.consumer.seek(record, 3n);
        else if (reader.records.length === 1) reader.consumer.retry(record);
        else reader.consumer.acknowledge(record);
      },
      5,
      "key",
    );
    await t.untilEqual(() => t.committed(), 3);
    expect(reader.offsets()).toEqual([0, 2, 0, 1]);
  });

  test("gives up that record if it waits for a retry, or its handler has thrown", async (t) => {
    t.append(3);
    const reader = await t.connect(EAGER);
    const handle = (record: ConsumerRecord) => {
      if (record.offset === 0n) reader.consumer.retry(record, { delayMs: 60_000 });
      else if (record.offset === 1n) {
        return t.sleep(100).then(() => Promise.reject(new Error("no")));
      }
    };
    await expect(reader.read(handle, 5, "unordered")).rejects.toThrow("no");
    for (const i of [1, 0]) reader.consumer.seek(reader.records[i]!, BigInt(i + 1));
    reader.read();
    await t.untilEqual(() => t.committed(), 3);
    expect(reader.offsets().slice(3)).toEqual([1, 2]);
  });

  test("keeps a record that has thrown, if the seek may mean the next one again", async (t) => {
    t.append(3);
    const reader = await t.connect(EAGER);
    const reading = reader.read(
      async ({ offset }) => {
        await t.sleep(100);
        if (offset === 1n) throw new Error("no");
      },
      3,
      "unordered",
    );
    await expect(reading).rejects.toThrow("no");
    reader.consumer.seek(P0, 2n);
    reader.read();
    await t.untilEqual(() => t.committed(), 3);
    expect(reader.offsets().slice(3)).toEqual([1, 2]);
  });

  test("keeps that record if it is in progress, and only its partition is named", async (t) => {
    t.append(1);
    const { consumer, records } = await t.start(EXPLICIT);
    await t.untilEqual(() => records.length, 1);
    consumer.seek(P0, 1n);
    await consumer.commit();
    expect(t.committed()).toBe(0);
  });

  test("gives that record up if it waits for a retry, and only its partition is named", async (t) => {
    t.cluster.appendRecords("orders", [..."aa"].map((key) => ({ key })));
    const reader = await startRetrying(t);
    reader.consumer.seek(P0, 1n);
    await t.untilEqual(() => t.committed(), 2);
    expect(reader.offsets()).toEqual([0, 1]);
  });

  test("keeps an earlier record that is passed in place of its partition", async (t) => {
    const { consumer, records } = await startHeld(t, 3, EXPLICIT);
    consumer.seek(records[0]!, 2n);
    await consumer.commit();
    expect(t.committed()).toBe(0);
  });

  test("of an earlier assignment keeps the retry of its new delivery", async (t) => {
    t.append(1);
    const { consumer, records } = await startRetrying(t);
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
    await t.untilEqual(() => records.length, 2);
    consumer.seek(records[0]!, 1n);
    await consumer.commit();
    expect(t.committed()).toBe(0);
  });

  test("keeps that record if it waits for its key after a seek back", async (t) => {
    t.cluster.appendRecords("orders", [..."aa"].map((key) => ({ key })));
    const reader = await t.start(EXPLICIT, undefined, 5, "key");
    const { consumer, records } = reader;
    await t.untilEqual(() => records.length, 1);
    consumer.acknowledge(records[0]!);
    await t.untilEqual(() => records.length, 2);
    consumer.seek(P0, 0n);
    await t.untilEqual(() => records.length, 3);
    consumer.seek(P0, 2n);
    consumer.acknowledge(records[2]!);
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([0, 1, 0, 1]);
  });
});

describe("A seek forward", () => {
  test("drops the unfinished records", async (t) => {
    const { consumer } = await startHeld(t, 3);
    t.append(3);
    consumer.seek(P0, 4n);
    await consumer.commit();
    expect(t.committed()).toBe(4);
  });

  for (
    const end of [
      "its handler returns",
      "it is acknowledged",
      "it is retried",
      "it is passed to seek",
      "it expires",
    ]
  ) {
    test(`can pass a record from before a seek back once ${end}`, async (t) => {
      const isExplicit = end !== "its handler returns";
      const options = { ...isExplicit ? EXPLICIT : EAGER, maxPollIntervalMs: 20_000 };
      const { consumer, records, listRepeated } = await startHeld(t, 3, options);
      consumer.pause();
      consumer.seek(P0, 0n);
      await listRepeated();
      if (end === "it is acknowledged") consumer.acknowledge(records);
      else if (end === "it is retried") consumer.retry(records);
      else if (end === "it is passed to seek") records.forEach((it) => consumer.seek(it, 0n));
      else if (end === "it expires") await t.sleep(20_000);
      consumer.seek(P0, 2n);
      expect(consumer.assignment()[0]!.position).toBe(2n);
    });
  }

  test("works in onPartitionsAssigned while a handler of a lost assignment is running", async (t) => {
    let count = 0;
    const onPartitionsAssigned: ConsumerOptions["onPartitionsAssigned"] = (_, consumer) => {
      if (++count === 2) consumer.seek(P0, 2n);
    };
    const { listRepeated } = await startHeld(t, 3, { ...EAGER, onPartitionsAssigned });
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
    await t.untilEqual(() => count, 2);
    expect(await listRepeated()).toEqual([2]);
  });

  test("can name a record that had finished before a seek back", async (t) => {
    const { consumer, records, listRepeated } = await startHeld(t, 3);
    await listRepeated();
    consumer.seek(P0, 0n);
    consumer.seek(records[1]!, 2n);
    expect(await listRepeated()).toEqual([2]);
  });

  test("begins beyond the position, which has not passed the records that wait for a key", async (t) => {
    t.cluster.appendRecords("orders", [..."aaaa"].map((key) => ({ key })));
    const reader = await startRetrying(t);
    expect(reader.consumer.assignment()[0]!.position).toBe(1n);
    reader.consumer.seek(P0, 2n);
    await t.untilEqual(() => t.committed(), 4);
    expect(reader.offsets()).toEqual([0, 2, 3]);
  });

  test("replaces a seek to a time if no record is in progress", async (t) => {
    const { consumer, listRepeated } = await startHeld(t, 3);
    await listRepeated();
    consumer.seek(P0, new Date(0));
    consumer.seek(P0, 2n);
    expect(await listRepeated()).toEqual([2]);
  });

  test("begins beyond the position, which has passed a transaction marker", async (t) => {
    const producer = await t.connectProducer({ transactionalId: "shop" });
    await producer.transaction((transaction) => transaction.send({ ...P0, value: "paid" }));
    const { consumer } = await startRetrying(t);
    expect(consumer.assignment()[0]!.position).toBe(2n);
    consumer.seek(P0, 2n);
    await consumer.commit();
    expect(t.committed()).toBe(0);
  });

  test("can pass a record that was only waiting for a retry at a seek back", async (t) => {
    t.append(1);
    const { consumer } = await startRetrying(t);
    consumer.seek(P0, 0n);
    consumer.seek(P0, 1n);
    expect(consumer.assignment()[0]!.position).toBe(1n);
  });
});

describe("A seek to a delivered record", () => {
  test("still detects a later truncation", async (t) => {
    t.append(5);
    const reader: Reader = await t.start(EAGER, (record) => {
      if (reader.records.length === 5) reader.consumer.seek(record, record.offset + 1n);
    });
    await t.sleep(6_000);
    t.cluster.truncate("orders", 0, 2n);
    t.append(5);
    await t.untilEqual(() => t.committed(), 7);
    expect(reader.offsets().slice(5)).toEqual([2, 3, 4, 5, 6]);
  });

  test("of a deleted topic skips nothing in the new one", async (t) => {
    t.append(8);
    const reader: Reader = await t.start({ ...EAGER, metadataMaxAgeMs: 1_000 }, async (record) => {
      if (reader.records.length !== 6) return;
      await new Promise((resolve) => record.signal.addEventListener("abort", resolve));
      reader.consumer.seek(record, record.offset);
    });
    await t.untilEqual(() => reader.records.length, 6);
    replaceTopic(t, 10);
    await t.untilEqual(() => t.committed(), 10);
    expect(reader.offsets().slice(6)).toEqual(range(0, 10));
  });

  test("skips nothing if it follows one to an earlier failed record", async (t) => {
    t.append(3);
    const reader = await t.connect(EAGER);
    const fail = () => t.sleep(100).then(() => Promise.reject(new Error("no")));
    await expect(reader.read(fail, 3, "unordered")).rejects.toThrow("no");
    for (const record of reader.records.splice(0)) reader.consumer.seek(record, record.offset);
    reader.read();
    await t.untilEqual(() => t.committed(), 3);
    expect(reader.offsets()).toEqual([0, 1, 2]);
  });

  test("gives that record up after its transaction has aborted", async (t) => {
    t.append(2);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    const offsets: number[] = [];
    for await (const input of consumer.batches({ maxRecords: 1 })) {
      const record = input[0]!;
      if (offsets.push(Number(record.offset)) === 5 || record.offset === 1n) break;
      await producer.transaction(() => Promise.reject(new Error("poison")), { input })
        .catch(() => consumer.seek(record, record.offset + 1n));
    }
    expect(offsets).toEqual([0, 1]);
  });
});
