// Concurrency within a partition: `ordering`, `retry` and explicit acknowledgement.

import { describe, expect } from "vitest";
import { type ConsumerRecord, ErrorCode } from "kafka-wire";
import { FetchServer } from "kafka-wire/messages/fetch";
import { concatBytes } from "../../../../codec/protocol/records/concat_bytes.ts";
import { type Deployment, ONE_PARTITION, P0, type Reader, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { hang } from "../../../support/promises.ts";
import { slowUnless } from "../../../support/slow.ts";
import { COOPERATIVE, describeGroups, EAGER, encodeOffsets, LISTS, MANUAL } from "../fixtures.ts";

const EXPLICIT = { ...EAGER, acknowledgementMode: "explicit" } as const;
const WITH_OUTPUT = { topics: [{ name: "orders" }, { name: "invoices" }] };

/** Appends a record for each letter, with that letter as its key. A dash has no key. */
function appendKeys(t: Deployment, keys: string): void {
  const records = [...keys].map((key) => ({ partition: 0, key: key === "-" ? null : key }));
  t.cluster.appendRecords("orders", records);
}

/** Runs `forEach` with handlers that end only when the test says so. */
function readByHand(t: Deployment, reader: Reader, ordering: "key" | "unordered") {
  const handlers: { offset: number; end(error?: Error): void }[] = [];
  const reading = reader.read(
    ({ offset }) =>
      new Promise<void>((resolve, reject) => {
        handlers.push({
          offset: Number(offset),
          end: (error) => error ? reject(error) : resolve(),
        });
      }),
    100,
    ordering,
  );
  /** Ends the oldest handler of an offset, and lets the consumer react. */
  const end = async (offset: number, error?: Error) => {
    handlers.splice(handlers.findIndex((it) => it.offset === offset), 1)[0]!.end(error);
    await t.sleep(100);
  };
  return { reading, end, running: () => handlers.map(({ offset }) => offset) };
}

async function commit(t: Deployment, reader: Reader): Promise<number | undefined> {
  await reader.consumer.commit();
  return t.committed();
}

function listDeliveries(reader: Reader): string[] {
  return reader.records.map(({ offset, deliveryCount }) => `${offset}#${deliveryCount}`);
}

describe('forEach with ordering "key"', () => {
  scenario(
    "starts a record after the previous one with its key, and commits the oldest",
    async (t) => {
      appendKeys(t, "abab--a");
      const reader = await t.connect(EAGER);
      const { end, running } = readByHand(t, reader, "key");
      await t.until(() => running().length > 0);
      expect(running()).toEqual([0, 1, 4, 5]);
      for (const offset of [1, 3, 4, 5]) await end(offset);
      expect([running(), await commit(t, reader)]).toEqual([[0], 0]);
      await end(0);
      expect([running(), await commit(t, reader)]).toEqual([[2], 2]);
      await end(2);
      expect([running(), await commit(t, reader)]).toEqual([[6], 6]);
      await end(6);
      expect(await commit(t, reader)).toBe(7);
    },
  );

  scenario("tells binary keys apart, and treats an empty key as a key", async (t) => {
    const keys = [[0xfe], [0xff], [], []].map((it) => Uint8Array.from(it));
    t.cluster.appendRecords("orders", keys.map((key) => ({ partition: 0, key })));
    const reader = await t.start({}, hang, 10, "key");
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([0, 1, 2]);
  });

  scenario("keeps `concurrency` handlers busy on one partition", async (t) => {
    t.cluster.appendRecords("orders", range(0, 4_000).map((i) => ({ key: `${i % 1_000}` })));
    const reader = await t.connect({ until: "end" });
    let [busy, maxBusy] = [0, 0];
    const elapsedMs = await t.measure(reader.read(
      async () => {
        maxBusy = Math.max(maxBusy, ++busy);
        await t.sleep(20);
        busy--;
      },
      200,
      "key",
    ));
    expect([maxBusy, busy, reader.records.length]).toEqual([200, 0, 4_000]);
    expect(elapsedMs).toBeLessThan(500);
  }, ONE_PARTITION);

  scenario(
    "starts nothing after a handler has thrown, and leaves the rest to the next loop",
    async (t) => {
      appendKeys(t, "abcab");
      const reader = await t.connect(EAGER);
      const { reading, end, running } = readByHand(t, reader, "key");
      await t.untilEqual(() => running().length, 3);
      await end(1, new Error("no"));
      await end(0);
      expect(running()).toEqual([2]);
      await end(2);
      await expect(reading).rejects.toThrow("no");
      expect(await commit(t, reader)).toBe(1);
      for await (const record of reader.consumer) if (reader.records.push(record) === 6) break;
      expect(listDeliveries(reader).slice(3)).toEqual(["1#2", "3#1", "4#1"]);
    },
  );

  scenario("lets no handler take another record just after one has thrown", async (t) => {
    appendKeys(t, "abc");
    const reader = await t.connect({ until: "end" });
    const fail = () => Promise.reject(new Error("no"));
    const handler = ({ offset }: ConsumerRecord) => offset ? t.sleep(10) : t.sleep(5).then(fail);
    await expect(reader.read(handler, 2, "key")).rejects.toThrow("no");
    expect(reader.offsets()).toEqual([0, 1]);
  });

  scenario("continues with a key that a plain loop has worked on meanwhile", async (t) => {
    appendKeys(t, "aaa");
    const reader = await t.connect({ until: "end" });
    const fail = () => t.sleep(10).then(() => Promise.reject(new Error("no")));
    await expect(reader.read(fail, 2, "key")).rejects.toThrow("no");
    for await (const { offset } of reader.consumer) if (offset === 1n) break;
    await reader.read(undefined, 2, "key");
    expect(reader.offsets()).toEqual([0, 1, 2]);
  });

  scenario("applies to the records of a batch that an earlier loop has put back", async (t) => {
    appendKeys(t, "aab");
    const reader = await t.connect();
    for await (const _ of reader.consumer.batches()) break;
    const { end, running } = readByHand(t, reader, "key");
    await t.sleep(100);
    expect(running()).toEqual([0, 2]);
    await end(0);
    expect(running()).toEqual([2, 1]);
  });

  scenario("keeps a second loop from changing the ordering", async (t) => {
    const reader = await t.start({}, undefined, 2, "key");
    await expect(reader.read(undefined, 2, "unordered")).rejects.toThrow(/another loop/);
  });

  scenario("gives a record that waits its own bytes", async (t) => {
    t.cluster.appendRecords("orders", range(0, 2).map(() => ({ key: "a", value: "xy" })));
    const reader = await t.connect({ until: "end" });
    await reader.read(() => t.sleep(10), 2, "key");
    const { value } = reader.records[1]!;
    expect([reader.records[1]!.text(), value!.buffer.byteLength]).toEqual(["xy", 2]);
  }, ONE_PARTITION);

  scenario("waits for the old handlers of a partition that it has lost and regained", async (t) => {
    appendKeys(t, "ab");
    const reader = await t.connect({ ...EAGER, heartbeatIntervalMs: 500 });
    const { end, running } = readByHand(t, reader, "key");
    await t.untilEqual(() => running().length, 2);
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
    await t.sleep(5_000);
    await end(1);
    expect(running()).toEqual([0]);
    await end(0);
    expect([running(), await commit(t, reader)]).toEqual([[0, 1], 0]);
  });
});

describe("a partition with a stuck record", () => {
  for (const ordering of ["key", "unordered"] as const) {
    scenario(`gets 5,000 records ahead of it with ordering "${ordering}"`, async (t) => {
      t.cluster.appendRecords(
        "orders",
        range(0, 6_000).map((i) => ({ partition: 0, key: `${i}` })),
      );
      t.append(1, 1);
      const stuck = t.sleep(20_000);
      const handler = ({ offset, partition }: ConsumerRecord) => !partition && !offset && stuck;
      const reader = await t.start(EAGER, handler, 10, ordering);
      await t.sleep(15_000);
      expect([reader.offsets().length, t.committed(0), t.committed(1)]).toEqual([5_000, 0, 1]);
      await t.untilEqual(() => t.committed(), 6_000);
    });
  }

  scenario("counts the records that wait for its key", async (t) => {
    appendKeys(t, `${"a".repeat(5_000)}b`);
    const reader = await t.start({}, hang, 2, "key");
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual([0]);
  });

  scenario("uses its other handlers again as soon as that has finished", async (t) => {
    appendKeys(t, "-".repeat(5_002));
    const handler = ({ offset }: ConsumerRecord) =>
      offset ? offset === 5_000n && hang() : t.sleep(50);
    const reader = await t.start({}, handler, 2, "unordered");
    await t.untilEqual(() => reader.records.length, 5_002, 1_000);
  });
});

describeGroups("a rebalance during concurrent processing", (group) => {
  scenario(
    `finishes the records below the highest started, so that none is repeated${
      slowUnless(group === EAGER)
    }`,
    async (t) => {
      for (const partition of [0, 1]) {
        const keys = range(0, 3_000).map((i) => i % 3 === 0 ? "hot" : `${i}`);
        t.cluster.appendRecords("orders", keys.map((key) => ({ partition, key })));
      }
      const a = await t.start(group, () => t.sleep(25), 4, "key");
      await t.until(() => a.records.length > 0);
      const b = await t.start(group, () => t.sleep(25), 4, "key");
      await t.until(() => t.committed(0) === 3_000 && t.committed(1) === 3_000, 100_000);
      expect([b.records.length > 0, a.records.length + b.records.length]).toEqual([true, 6_000]);
    },
  );

  scenario("is not held up by a retry, with which the next owner starts", async (t) => {
    for (const partition of [0, 1]) t.append(3, partition);
    const a = await t.start(group, (record) => {
      if (record.offset === 1n) a.consumer.retry(record, { delayMs: 100_000 });
    });
    await t.untilEqual(() => a.records.length, 4);
    const b = await t.start(group);
    await t.untilEqual(() => b.records.length, 2, 10_000);
    expect(listDeliveries(b)).toEqual(["1#1", "2#1"]);
  });

  scenario("waits for acknowledgements, but only for a few seconds", async (t) => {
    for (const partition of [0, 1]) t.append(3, partition);
    const a = await t.connect({ ...group, ...LISTS, acknowledgementMode: "explicit" });
    const loop = a.consumer[Symbol.asyncIterator]();
    for (const _ of range(0, 6)) a.records.push((await loop.next()).value);
    const b = await t.start({ ...group, ...LISTS });
    await t.sleep(4_500);
    a.consumer.acknowledge(a.records.filter(({ offset }) => offset !== 1n));
    await t.untilEqual(() => t.committed(b.owned[0]), 3, 15_000);
    expect(listDeliveries(b)).toEqual(["1#1"]);
    const moved = a.records.filter(({ partition }) => partition === b.owned[0]);
    a.consumer.acknowledge(moved);
    a.consumer.retry(moved);
  });

  scenario("waits for the acknowledgement that holds up a key, however long", async (t) => {
    for (const partition of [0, 1]) t.append(1, partition);
    const a = await t.start({ ...group, acknowledgementMode: "explicit" }, undefined, 5, "key");
    await t.untilEqual(() => a.records.length, 2);
    const b = await t.start(group);
    await t.sleep(20_000);
    expect(b.owned).toEqual([]);
    a.consumer.acknowledge(a.records);
    await t.untilEqual(() => b.owned.length, 1);
    await t.sleep(2_000);
    expect([b.records, a.events("abandoned")]).toEqual([[], []]);
  });
});

describe("close during concurrent processing", () => {
  scenario("waits only for the running handlers, and the next owner does the rest", async (t) => {
    appendKeys(t, "aaabab");
    const reader = await t.start({ ...EAGER, ...LISTS }, () => t.sleep(500), 2, "key");
    await t.until(() => reader.records.length > 0, 5_000);
    expect(await t.measure(reader.consumer.close())).toBeLessThan(600);
    expect([reader.offsets(), t.committed()]).toEqual([[0, 3], 1]);
    const next = await t.start({ ...EAGER, ...LISTS });
    await t.untilEqual(() => t.committed(), 6);
    expect(next.offsets()).toEqual([1, 2, 4, 5]);
  });

  scenario("does not start a retry that is due", async (t) => {
    t.append(2);
    const handler = (record: ConsumerRecord) => {
      if (record.offset) return;
      reader.consumer.retry(record, { delayMs: 0 });
      return t.sleep(500);
    };
    const reader = await t.start(EAGER, handler, 2, "unordered");
    await t.untilEqual(() => reader.records.length, 2, 5_000);
    await reader.consumer.close();
    expect(listDeliveries(reader)).toEqual(["0#1", "1#1"]);
  });

  scenario("does not wait for the records that a failed forEach has left", async (t) => {
    t.append(2);
    const reader = await t.connect(EAGER);
    const { reading, end, running } = readByHand(t, reader, "unordered");
    await t.untilEqual(() => running().length, 2);
    await end(1);
    await end(0, new Error("no"));
    await expect(reading).rejects.toThrow("no");
    expect(await t.measure(reader.consumer.close())).toBeLessThan(1_000);
  });
});

describe("commit during concurrent processing", () => {
  scenario("stops at an unfinished record, and catches up when that is committed", async (t) => {
    appendKeys(t, "aab");
    const reader = await t.start(
      MANUAL,
      async (record) => {
        await t.sleep(record.offset === 2n ? 1 : 2_000);
        await reader.consumer.commit(record);
      },
      5,
      "key",
    );
    const seen = new Set();
    await t.until(() => seen.add(t.committed()).has(3), 10_000);
    expect([...seen]).toEqual([undefined, 0, 1, 3]);
  });

  scenario("does not catch up with a commit from before a seek back", async (t) => {
    t.append(3);
    const reader = await t.start(MANUAL);
    await t.untilEqual(() => reader.records.length, 3);
    await reader.consumer.commit(reader.records[2]);
    reader.consumer.seek(P0, 0n);
    await t.untilEqual(() => reader.records.length, 6);
    await reader.consumer.commit(reader.records[3]);
    expect(t.committed()).toBe(1);
  });

  scenario("does not pass a record that has failed or is to be retried", async (t) => {
    t.append(3);
    const reader = await t.connect(MANUAL);
    const { reading, end, running } = readByHand(t, reader, "unordered");
    await t.untilEqual(() => running().length, 3);
    reader.consumer.retry(reader.records[1]!, { delayMs: 60_000 });
    for (const offset of [0, 1, 2]) await end(offset, offset ? undefined : new Error("no"));
    await expect(reading).rejects.toThrow("no");
    await reader.consumer.commit(reader.records[2]);
    expect(t.committed()).toBe(0);
    await reader.consumer.commit(reader.records);
    expect(t.committed()).toBe(1);
  });

  scenario("stops at a running record between a finished one and a new one", async (t) => {
    t.append(2);
    const reader = await t.connect(MANUAL);
    const { end } = readByHand(t, reader, "unordered");
    await t.untilEqual(() => reader.records.length, 2);
    await end(0);
    t.append(1);
    await t.untilEqual(() => reader.records.length, 3);
    await end(2);
    expect(await commit(t, reader)).toBe(1);
  });
});

describe("a seek between two loops", () => {
  scenario("past the record at which a loop has thrown skips it", async (t) => {
    t.append(3);
    const reader = await t.connect(EAGER);
    await expect(reader.read(({ offset }) => offset === 1n && Promise.reject(new Error("no"))))
      .rejects.toThrow("no");
    expect(reader.consumer.assignment()[0]).toMatchObject({ position: 1n, lag: 2n });
    reader.consumer.seek(P0, 2n);
    reader.read();
    await t.untilEqual(() => t.committed(), 3);
    expect(reader.offsets()).toEqual([0, 1, 2]);
  });
});

describe("a damaged log is reported only after", () => {
  scenario("the records that wait for their key", async (t) => {
    appendKeys(t, "aaaa");
    const reader = await t.connect();
    const reading = reader.read(() => t.sleep(2_000), 10, "key");
    await t.untilEqual(() => reader.records.length, 1);
    t.fail("Fetch", ErrorCode.CORRUPT_MESSAGE, { times: Infinity });
    await expect(reading).rejects.toMatchObject({ errorCode: ErrorCode.CORRUPT_MESSAGE });
    expect(reader.offsets()).toEqual([0, 1, 2, 3]);
  }, ONE_PARTITION);

  scenario("the acknowledgement of the records before it", async (t) => {
    t.append(2);
    const records = concatBytes([encodeOffsets([0]), encodeOffsets([1]).fill(0xff, 17, 21)]);
    t.on(FetchServer, (request, next) => {
      const response = next(request)!;
      Object.assign(response.responses[0]!.partitions[0]!, { records });
      return response;
    });
    const reader = await t.connect(EXPLICIT);
    const reading = reader.read((record) => {
      t.sleep(2_000).then(() => reader.consumer.acknowledge(record));
    });
    await expect(reading).rejects.toMatchObject({ reason: "CORRUPT_BATCH", offset: 1n });
    expect(await commit(t, reader)).toBe(1);
  }, ONE_PARTITION);
});

describe("retry", () => {
  const expected = {
    partition: ["0#1", "0#2", "0#3", "1#1", "2#1"],
    key: ["0#1", "1#1", "0#2", "0#3", "2#1"],
    unordered: ["0#1", "1#1", "2#1", "0#2", "0#3"],
  };
  for (const ordering of ["partition", "key", "unordered"] as const) {
    scenario(
      `holds up only what must follow with ordering "${ordering}"${slowUnless(ordering === "key")}`,
      async (t) => {
        appendKeys(t, "aba");
        const timesMs: number[] = [];
        const reader = await t.start(
          { ...EAGER, maxPollIntervalMs: 10_000 },
          (record) => {
            if (record.offset === 0n && timesMs.push(t.clock.nowMs()) < 3) {
              reader.consumer.retry(record, { delayMs: 40_000 });
            }
          },
          1,
          ordering,
        );
        await t.sleep(70_000);
        expect([t.committed(), reader.consumer.assignment()[0]!.lag]).toEqual([0, 3n]);
        await t.untilEqual(() => t.committed(), 3);
        expect(listDeliveries(reader)).toEqual(expected[ordering]);
        expect(timesMs[2]! - timesMs[0]!).toBeGreaterThanOrEqual(80_000);
      },
    );
  }

  scenario("waits for its own handler, and does not undo a pause", async (t) => {
    t.append(1);
    const reader = await t.start(
      {},
      async (record) => {
        if (record.deliveryCount > 1) return;
        reader.consumer.retry(record, { delayMs: 0 });
        await t.sleep(2_000);
        reader.consumer.pause();
      },
      5,
      "unordered",
    );
    await t.sleep(5_000);
    expect(listDeliveries(reader)).toEqual(["0#1"]);
    reader.consumer.resume();
    await t.untilEqual(() => reader.records.length, 2, 100);
  });

  scenario("keeps its delay in the next loop, and keeps `until` from ending", async (t) => {
    t.append(2);
    const reader = await t.connect({ until: "end" });
    for await (const record of reader.consumer) {
      if (record.offset === 0n) continue;
      reader.consumer.retry(record, { delayMs: 5_000 });
      break;
    }
    expect(await t.measure(reader.read())).toBeGreaterThanOrEqual(5_000);
    expect(listDeliveries(reader)).toEqual(["1#2"]);
  });

  scenario("takes a batch or some of its records", async (t) => {
    t.append(4);
    const consumer = await t.connectConsumer({ until: "end" });
    const batches: string[] = [];
    for await (const batch of consumer.batches({ maxRecords: 3 })) {
      batches.push(batch.map((it) => `${it.offset}#${it.deliveryCount}`).join());
      if (batches.length === 1) consumer.retry(batch);
      if (batches.length === 2) consumer.retry([batch[2]!, batch[0]!]);
    }
    expect(batches).toEqual(["0#1,1#1,2#1", "0#2,1#2,2#2", "0#3,2#3,3#1"]);
  });

  scenario("ignores an old delivery of a record that has finished since", async (t) => {
    t.append(1);
    const reader = await t.start(EAGER, (record) => {
      if (record.deliveryCount === 1) reader.consumer.retry(record);
    });
    await t.untilEqual(() => t.committed(), 1);
    reader.consumer.retry(reader.records[0]!);
    await t.sleep(5_000);
    expect(listDeliveries(reader)).toEqual(["0#1", "0#2"]);
    expect(reader.consumer.metrics()).toMatchObject({ recordsConsumed: 2, recordRetries: 1 });
  });

  scenario("throws for a finished record, and for anything that is not its record", async (t) => {
    t.append(1);
    const [a, b] = [await t.start(), await t.start()];
    await t.untilEqual(() => a.records.length + b.records.length, 2);
    const [record] = a.records as [ConsumerRecord];
    expect(() => a.consumer.retry(record)).toThrow(/offset 0 of orders-0: it is finished/);
    expect(() => b.consumer.retry(record)).toThrow(/another consumer/);
    expect(() => a.consumer.retry({ ...record })).toThrow(/as the consumer has delivered them/);
    expect(() => a.consumer.retry([record, { ...record }])).toThrow(/as the consumer has/);
    expect(() => a.consumer.retry(record, { delayMs: -1 })).toThrow(/delayMs/);
    expect(() => a.consumer.acknowledge(record)).toThrow(/acknowledgementMode/);
    a.consumer.seek(P0, 0n);
    a.consumer.retry(record);
  });

  scenario("does not keep the error of its partition from the loop", async (t) => {
    t.append(1);
    const reader = await t.connect();
    const reading = reader.read((record) => reader.consumer.retry(record, { delayMs: 1e6 }));
    await t.untilEqual(() => reader.records.length, 1);
    const errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    t.fail("Fetch", errorCode, { times: Infinity });
    await expect(Promise.race([reading, t.sleep(5_000)])).rejects.toMatchObject({ errorCode });
  }, ONE_PARTITION);

  scenario("delivers the record as soon as its delay is over", async (t) => {
    t.append(3);
    const reader = await t.connect({ until: "end" });
    const reading = reader.read((record) => {
      if (record.deliveryCount === 1) reader.consumer.retry(record, { delayMs: 20 });
    });
    expect(await t.measure(reading)).toBeLessThan(200);
    expect(reader.consumer.metrics()).toMatchObject({ recordsConsumed: 6, recordRetries: 3 });
  });
});

describe("explicit acknowledgement", () => {
  scenario("does not start a key's next record until the handler has returned too", async (t) => {
    appendKeys(t, "aab");
    const reader = await t.connect(EXPLICIT);
    const { end, running } = readByHand(t, reader, "key");
    await t.untilEqual(() => running().length, 2);
    reader.consumer.acknowledge(reader.records);
    await t.sleep(100);
    expect(running()).toEqual([0, 2]);
    await end(0);
    expect(running()).toEqual([2, 1]);
    reader.consumer.acknowledge(reader.records);
    await end(1);
    await end(2);
  });

  scenario("lets a loop read ahead, and commits up to the oldest missing", async (t) => {
    t.append(5);
    const reader = await t.connect(EXPLICIT);
    for await (const record of reader.consumer) if (reader.records.push(record) === 5) break;
    reader.consumer.acknowledge(reader.records.filter(({ offset }) => offset % 2n === 0n));
    await reader.consumer.commit(reader.records[4]);
    expect(t.committed()).toBe(1);
    reader.read((record) => reader.consumer.acknowledge(record));
    await t.untilEqual(() => t.committed(), 5);
    expect(listDeliveries(reader).slice(5)).toEqual(["1#2", "3#2"]);
  });

  scenario("keeps a commit from passing the earlier records of a batch", async (t) => {
    t.append(3);
    const consumer = await t.connectConsumer(EXPLICIT);
    for await (const records of consumer.batches()) {
      consumer.acknowledge(records[0]!);
      await consumer.commit(records[2]);
      break;
    }
    expect(t.committed()).toBe(1);
  });

  scenario("ignores the acknowledgement of a delivery that has ended", async (t) => {
    t.append(2);
    const reader = await t.start(EXPLICIT);
    await t.untilEqual(() => reader.records.length, 2);
    const [first, second] = reader.records as [ConsumerRecord, ConsumerRecord];
    reader.consumer.retry([first, second]);
    await t.untilEqual(() => reader.records.length, 4);
    reader.consumer.acknowledge([first, second]);
    expect(await commit(t, reader)).toBe(0);
    reader.consumer.acknowledge(reader.records[2]!);
    expect(await commit(t, reader)).toBe(1);
  });

  for (const ordering of ["partition", "key"] as const) {
    scenario(`is what ordering "${ordering}" waits for`, async (t) => {
      appendKeys(t, "aa");
      const reader = await t.start(EXPLICIT, undefined, 5, ordering);
      await t.sleep(5_000);
      expect(reader.offsets()).toEqual([0]);
      reader.consumer.acknowledge(reader.records[0]!);
      await t.untilEqual(() => reader.records.length, 2, 100);
    });
  }

  for (const options of [EXPLICIT, { acknowledgementMode: "explicit" } as const]) {
    scenario(`that never comes ends the loop in group ${Object(options).groupId}`, async (t) => {
      t.append(3);
      const reader = await t.connect({ ...options, maxPollIntervalMs: 10_000 });
      await expect(
        reader.read((record) => record.offset !== 1n && reader.consumer.acknowledge(record)),
      )
        .rejects.toThrow(/offset 1 of orders-0 was not acknowledged .* Call acknowledge\(\)/);
      expect(t.committed()).toBe("groupId" in options ? 1 : undefined);
    });
  }

  scenario("serves several requests for a record in their order", async (t) => {
    const loop = (await t.connectConsumer(EXPLICIT))[Symbol.asyncIterator]();
    const results = range(0, 4).map(() => loop.next());
    t.append(3);
    await results[2];
    await loop.return!();
    expect((await Promise.all(results)).map(({ value }) => value?.offset))
      .toEqual([0n, 1n, 2n, undefined]);
  });

  scenario("that is missing is a warning at close", async (t) => {
    t.append(3);
    const reader = await t.start(
      EXPLICIT,
      (it) => it.offset !== 1n && reader.consumer.acknowledge(it),
    );
    await t.untilEqual(() => reader.records.length, 3);
    await reader.consumer.close();
    const message = expect.stringMatching(/^Offset 1 of orders-0 was not acknowledged in time/);
    expect(reader.events("abandoned")).toMatchObject([{
      level: "warn",
      message,
      partitions: [P0],
    }]);
  });

  scenario("rejects the type of a share consumer, and finishes nothing", async (t) => {
    t.append(1);
    const reader = await t.start(EXPLICIT);
    await t.untilEqual(() => reader.records.length, 1);
    const args = [reader.records[0], "release"];
    expect(() => Reflect.apply(reader.consumer.acknowledge, reader.consumer, args))
      .toThrow(/only a share consumer/);
    expect(await commit(t, reader)).toBe(0);
  });

  scenario("is awaited by close for as long as a handler would be", async (t) => {
    appendKeys(t, "aa");
    const acknowledgeLater = (record: ConsumerRecord) =>
      void t.sleep(12_000).then(() => reader.consumer.acknowledge(record));
    const reader = await t.start(EXPLICIT, acknowledgeLater, 5, "key");
    await t.untilEqual(() => reader.records.length, 1, 5_000);
    await reader.consumer.close({ timeoutMs: 30_000 });
    expect([reader.offsets(), t.committed()]).toEqual([[0], 1]);
  });

  scenario("is awaited by close although a rebalance comes meanwhile", async (t) => {
    t.append(1);
    const reader = await t.start(EXPLICIT, (record) => {
      t.sleep(15_000).then(() => reader.consumer.acknowledge(record));
    });
    await t.untilEqual(() => reader.records.length, 1, 5_000);
    const closing = reader.consumer.close({ timeoutMs: 30_000 });
    const next = await t.start(EAGER);
    await closing;
    await t.sleep(5_000);
    expect([t.committed(), next.records]).toEqual([1, []]);
  });

  scenario("is awaited by close", async (t) => {
    t.append(2);
    const reader = await t.start(EXPLICIT, (record) => {
      t.sleep(2_000).then(() => reader.consumer.acknowledge(record));
    });
    await t.untilEqual(() => reader.records.length, 2, 5_000);
    expect(await t.measure(reader.consumer.close())).toBeLessThan(3_000);
    expect([t.committed(), reader.events("abandoned")]).toEqual([2, []]);
  });

  scenario("is awaited by close after the loop has ended, and has an age meanwhile", async (t) => {
    t.append(1);
    const consumer = await t.connectConsumer(EXPLICIT);
    for await (const record of consumer) {
      t.sleep(3_000).then(() => consumer.acknowledge(record));
      break;
    }
    await t.sleep(1_000);
    expect(consumer.status().oldestRecordAgeMs).toBe(1_000);
    await consumer.close();
    expect(t.committed()).toBe(1);
  });

  scenario("does not shorten the wait of a rebalance for a running handler", async (t) => {
    t.append(1);
    const a = await t.start(EXPLICIT, async (record) => {
      await t.sleep(12_000);
      a.consumer.acknowledge(record);
    });
    await t.untilEqual(() => a.records.length, 1);
    const b = await t.start(EAGER);
    await t.untilEqual(() => t.committed(), 1);
    expect([a.offsets(), b.offsets()]).toEqual([[0], []]);
  });

  scenario("lets a loop start as soon as one that was waiting has ended", async (t) => {
    t.append(1);
    const consumer = await t.connectConsumer(EXPLICIT);
    const loop = consumer[Symbol.asyncIterator]();
    await loop.next();
    void loop.next();
    await t.sleep(100);
    await loop.return!();
    const { value } = await consumer[Symbol.asyncIterator]().next();
    expect(value).toMatchObject({ offset: 0n, deliveryCount: 2 });
  });

  scenario("keeps a second loop from taking the records of a running one", async (t) => {
    t.append(1);
    const reader = await t.start(EXPLICIT);
    await t.untilEqual(() => reader.records.length, 1);
    await expect(reader.read()).rejects.toThrow(/another loop/);
  });

  scenario("just after a new loop has started leaves it the other records", async (t) => {
    t.append(3);
    const reader = await t.connect(EXPLICIT);
    for await (const record of reader.consumer) if (reader.records.push(record) === 3) break;
    const loop = reader.consumer[Symbol.asyncIterator]();
    reader.consumer.acknowledge(reader.records[0]!);
    for (const offset of [1n, 2n]) expect((await loop.next()).value).toMatchObject({ offset });
  });

  scenario("is not expected of a record that waits for a retry or its key", async (t) => {
    appendKeys(t, "aa");
    const handle = (record: ConsumerRecord) => reader.consumer.retry(record, { delayMs: 1e6 });
    const reader: Reader = await t.start(
      { ...EXPLICIT, maxPollIntervalMs: 5_000 },
      handle,
      5,
      "key",
    );
    await t.sleep(20_000);
    expect(reader.consumer.status()).toMatchObject({ state: "running", oldestRecordAgeMs: 0 });
  });

  scenario("is not expected while no loop is running", async (t) => {
    t.append(1);
    const reader = await t.connect({ acknowledgementMode: "explicit", maxPollIntervalMs: 5_000 });
    for await (const _ of reader.consumer) break;
    await t.sleep(20_000);
    reader.read();
    await t.sleep(100);
    expect(listDeliveries(reader)).toEqual(["0#2"]);
  });

  scenario('holds up a rebalance with ordering "partition", however long', async (t) => {
    t.append(1);
    const a = await t.start(EXPLICIT, undefined, 1, "partition");
    await t.untilEqual(() => a.records.length, 1);
    await t.start(EAGER);
    await t.sleep(15_000);
    expect(a.records[0]!.signal.aborted).toBe(false);
  });

  scenario("holds up a rebalance only for a few seconds after forEach has rejected", async (t) => {
    appendKeys(t, "ab");
    const a = await t.connect(EXPLICIT);
    const reading = a.read(
      ({ offset }) => offset === 1n && Promise.reject(new Error("no")),
      1,
      "key",
    );
    await expect(reading).rejects.toThrow("no");
    await t.start(EAGER);
    await t.until(() => a.records[0]!.signal.aborted, 15_000);
  });

  scenario("may take maxPollIntervalMs from the delivery of each record", async (t) => {
    const reader = await t.connect({ acknowledgementMode: "explicit", maxPollIntervalMs: 5_000 });
    const failing = reader.read().catch((error) => error);
    await t.sleep(3_000);
    t.append(1);
    await t.sleep(4_500);
    expect(reader.consumer.status().state).toBe("running");
    await t.untilEqual(() => reader.consumer.status().state, "closed", 1_000);
    expect(await failing).toMatchObject({ ...P0, offset: 0n, reason: "NOT_ACKNOWLEDGED" });
  });
});

describe("a transaction", () => {
  scenario("rejects an input after an unfinished record, and gets it again", async (t) => {
    t.append(4);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer({ ...EXPLICIT, enableAutoCommit: false });
    const loop = consumer.batches({ maxRecords: 2 })[Symbol.asyncIterator]();
    const next = async (): Promise<ConsumerRecord[]> => (await loop.next()).value;
    const [first, second] = [await next(), await next()];
    await expect(producer.transaction(() => {}, { input: second })).rejects
      .toThrow(/offset 0 is unfinished/);
    const again = await next();
    expect(again).toMatchObject([{ offset: 2n, deliveryCount: 2 }, { offset: 3n }]);
    await producer.transaction(() => {}, { input: [...again, ...first] });
    expect(t.committed()).toBe(4);
    // The transaction has acknowledged them.
    expect(await t.measure(consumer.close())).toBeLessThan(1_000);
  }, WITH_OUTPUT);

  scenario("commits no further than a batch that is smaller the second time", async (t) => {
    t.append(4);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    for await (const _ of consumer.batches()) break;
    for await (const input of consumer.batches({ maxRecords: 2 })) {
      await producer.transaction(() => {}, { input });
      break;
    }
    expect(t.committed()).toBe(2);
  }, WITH_OUTPUT);

  scenario("rejects an input of which a record is to be retried", async (t) => {
    t.append(2);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    for await (const input of consumer.batches()) {
      consumer.retry(input[1]!);
      await expect(producer.transaction(() => {}, { input })).rejects.toThrow(/offset 1 is unfin/);
      break;
    }
    expect(t.committed()).toBeUndefined();
  }, WITH_OUTPUT);

  scenario("that aborts keeps the delay of a retry in its callback", async (t) => {
    t.append(2);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    const timesMs: number[] = [];
    for await (const input of consumer.batches()) {
      if (timesMs.push(t.clock.nowMs()) === 2) {
        await producer.transaction(() => {}, { input });
        break;
      }
      const retry = () => consumer.retry(input, { delayMs: 5_000 });
      await expect(producer.transaction(retry, { input })).rejects.toThrow(/unfinished/);
    }
    expect(timesMs[1]! - timesMs[0]!).toBeGreaterThanOrEqual(5_000);
    expect([t.committed(), consumer.metrics().recordRetries]).toEqual([2, 2]);
  }, WITH_OUTPUT);

  scenario("that has aborted keeps the records between those of its input", async (t) => {
    t.append(3);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer({ ...EXPLICIT, enableAutoCommit: false });
    const loop = consumer.batches()[Symbol.asyncIterator]();
    const next = async (): Promise<ConsumerRecord[]> => (await loop.next()).value;
    consumer.retry((await next()).filter(({ offset }) => offset !== 1n), { delayMs: 0 });
    await expect(producer.transaction(() => {}, { input: await next() })).rejects
      .toThrow(/offset 1 is unfinished/);
    expect([...await next(), ...await next()].map(({ offset }) => offset)).toEqual([0n, 1n, 2n]);
  }, WITH_OUTPUT);

  scenario("that has aborted goes back over a finished record within its input", async (t) => {
    t.append(4);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    const loop = consumer.batches({ maxWaitMs: 500 })[Symbol.asyncIterator]();
    const next = async (): Promise<ConsumerRecord[]> => (await loop.next()).value;
    consumer.retry((await next()).filter(({ offset }) => offset % 2n === 0n), { delayMs: 0 });
    const input = await next();
    expect(input.map(({ offset }) => offset)).toEqual([0n, 2n]);
    await expect(producer.transaction(() => Promise.reject(new Error("no")), { input })).rejects
      .toThrow("no");
    await consumer.commit();
    expect(t.committed()).toBe(0);
    // The first record is ready at once, and the others have to be fetched.
    const again = await next();
    await producer.transaction(() => {}, { input: again });
    const rest = await next();
    await producer.transaction(() => {}, { input: rest });
    expect([...again, ...rest].map(({ offset }) => offset)).toEqual([0n, 1n, 2n, 3n]);
    expect([again[0]!.deliveryCount, t.committed()]).toEqual([3, 4]);
  }, WITH_OUTPUT);

  scenario("that has aborted can be retried after a delay", async (t) => {
    t.append(2);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    const timesMs: number[] = [];
    for await (const input of consumer.batches()) {
      timesMs.push(t.clock.nowMs());
      await producer.transaction(() => {
        if (input[0]!.deliveryCount < 3) throw new Error("no");
      }, { input }).then(() => void consumer.close(), () => consumer.retry(input));
    }
    expect([timesMs.length, t.committed()]).toEqual([3, 2]);
    expect(timesMs[2]! - timesMs[0]!).toBeGreaterThanOrEqual(2_000);
  }, WITH_OUTPUT);

  scenario("commits an input of retried records with a finished one between them", async (t) => {
    t.append(3);
    const producer = await t.connectProducer({ transactionalId: "copy" });
    const consumer = await t.connectConsumer(MANUAL);
    const loop = consumer.batches()[Symbol.asyncIterator]();
    const records = (await loop.next()).value;
    consumer.retry([records[0], records[2]]);
    const { value: input } = await loop.next();
    await producer.transaction(() => {}, { input });
    expect([input.length, t.committed()]).toEqual([2, 3]);
  });
});

describe("a rebalance in explicit mode with an ordering", () => {
  scenario(
    "keeps waiting for an acknowledgement while it serves other partitions",
    async (t) => {
      t.append(1, 0);
      t.append(1, 1);
      const a = await t.start({ ...EXPLICIT, ...COOPERATIVE }, () => t.sleep(10), 1, "key");
      await t.untilEqual(() => a.records.length, 2);
      const b = await t.start(COOPERATIVE);
      await t.sleep(15_000);
      for (const partition of [0, 1]) t.append(1, partition);
      await t.sleep(15_000);
      expect([a.records.length, a.events("abandoned"), b.owned]).toEqual([3, [], []]);
    },
  );
});
