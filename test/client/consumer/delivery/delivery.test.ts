import { describe, expect } from "vitest";
import { type ConsumerOptions, ErrorCode } from "kafka-wire";
import { encodeBatch, encodePlainBatch } from "kafka-wire/records";
import { type Deployment, P0, P1, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";
import { hang } from "../../../support/promises.ts";
import { EAGER, encodeOffsets, encodeRecords } from "../fixtures.ts";

/** Writes compressed batches, and returns a reader that takes 1 s to decompress one. */
async function connectSlowly(t: Deployment, count: number, options?: Partial<ConsumerOptions>) {
  for (const _ of range(0, count)) await appendCompressed(t);
  const lz4 = () => t.sleep(1_000).then(() => encodeRecords([{ timestamp: 0n }]));
  return t.connect({ ...options, maxPollRecords: 1, decompressors: { lz4 } });
}

/** Appends a batch whose records are left to the consumer's decompressor. */
async function appendCompressed(t: Deployment): Promise<void> {
  const producer = await t.connectProducer({ compressionType: "lz4" });
  await producer.send({ ...P0, value: "x".repeat(100) });
}

describe("a batch that is being decompressed", () => {
  scenario("is not delivered after a seek", async (t) => {
    const reader = await connectSlowly(t, 3);
    reader.read();
    await t.sleep(500);
    reader.consumer.seek(P0, 2n);
    await t.sleep(4_000);
    expect(reader.offsets()).toEqual([2]);
  });

  scenario("is held back, and not committed, after a pause", async (t) => {
    const reader = await connectSlowly(t, 2, EAGER);
    reader.read();
    await t.sleep(500);
    reader.consumer.pause(P0);
    await t.sleep(6_000);
    expect([reader.offsets(), t.committed()]).toEqual([[], 0]);
    reader.consumer.resume();
    await t.sleep(2_000);
    expect(reader.offsets()).toEqual([0, 1]);
  });

  scenario("is not delivered or committed after close()", async (t) => {
    const reader = await connectSlowly(t, 1, EAGER);
    const reading = reader.read();
    await t.sleep(500);
    await Promise.all([reader.consumer.close(), reading]);
    expect([reader.offsets(), t.committed()]).toEqual([[], 0]);
  });

  scenario("goes to the next loop if its own has ended", async (t) => {
    const reader = await connectSlowly(t, 1);
    const loop = reader.consumer[Symbol.asyncIterator]();
    const next = loop.next();
    await t.sleep(500);
    await loop.return!();
    expect(await next).toMatchObject({ done: true });
    reader.read();
    await t.sleep(2_000);
    expect(reader.offsets()).toEqual([0]);
  });
});

describe("a loop that is ended from outside", () => {
  scenario("loses no record, however shortly before its arrival", async (t) => {
    t.append(20);
    const reader = await t.connect();
    await t.sleep(100);
    for (const turns of range(0, 20)) {
      const loop = reader.consumer[Symbol.asyncIterator]();
      const next = loop.next();
      for (const _ of range(0, turns)) await Promise.resolve();
      await loop.return!();
      await next;
      await t.sleep(600);
    }
    reader.read();
    await t.sleep(1_000);
    expect(reader.offsets()).toEqual(range(0, 20));
  });

  scenario("stops waiting at once, and stays ended", async (t) => {
    const { consumer } = await t.connect({ fetchMaxWaitMs: 4_000 });
    const loop = consumer[Symbol.asyncIterator]();
    const next = loop.next();
    await t.sleep(100);
    await loop.return!();
    expect(await t.measure(next)).toBe(0);
    t.append(1);
    expect(await loop.next()).toMatchObject({ done: true });
  });

  scenario("cannot finish or put back the record of a later loop", async (t) => {
    t.append(3);
    const reader = await t.connect(EAGER);
    const old = reader.consumer[Symbol.asyncIterator]();
    await old.next();
    await old.return!();
    reader.read(hang);
    await t.untilEqual(() => reader.records.length, 1);
    await old.next();
    await reader.consumer.commit();
    expect(t.committed()).toBe(0);
  });
});

describe("forEach with several loops", () => {
  scenario("calls no handler again with the record for which one has thrown", async (t) => {
    t.append(2);
    const reader = await t.connect({ maxPollRecords: 1 });
    const reading = reader.read(() => t.sleep(200).then(() => Promise.reject(new Error("no"))), 3);
    await expect(reading).rejects.toThrow("no");
    expect(reader.offsets()).toEqual([0]);
  });

  scenario("rejects if one partition cannot be read, while the others are idle", async (t) => {
    const errorCode = ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    t.cluster.injectFault({ kind: "error", api: "Fetch", errorCode, ...P1 });
    const reading = (await t.connect()).read(undefined, 3);
    await expect(Promise.race([reading, t.sleep(2_000)])).rejects.toMatchObject({ errorCode });
  });

  scenario("rejects with the first error, and finishes neither record", async (t) => {
    for (const partition of [0, 1]) t.append(1, partition);
    const reader = await t.connect(EAGER);
    await expect(reader.read(async ({ partition }) => {
      await t.sleep(1_000 - 500 * partition);
      throw new Error(`partition ${partition}`);
    }, 2)).rejects.toThrow("partition 1");
    await reader.consumer.close();
    expect([t.committed(0), t.committed(1)]).toEqual([0, 0]);
  });

  scenario("does not pass a partition that has returned to a second handler", async (t) => {
    t.append(1);
    const reader = await t.start({ ...EAGER, heartbeatIntervalMs: 500 }, () => t.sleep(5_000), 2);
    await t.untilEqual(() => reader.records.length, 1, 1_000);
    t.fail("Heartbeat", ErrorCode.ILLEGAL_GENERATION);
    await t.untilEqual(() => reader.events("assigned").length, 2, 3_000);
    await t.sleep(1_000);
    expect(reader.records).toMatchObject([{ signal: { reason: { reason: "MEMBERSHIP_LOST" } } }]);
    await t.untilEqual(() => reader.records.length, 2, 5_000);
  });

  scenario("names the slow record when it exceeds maxPollIntervalMs", async (t) => {
    t.append(1, 0);
    const reader = await t.start({ ...EAGER, maxPollIntervalMs: 3_000 }, hang, 2);
    await t.sleep(2_000);
    t.append(1, 1);
    await t.sleep(1_500);
    expect(Object(reader.events("lost")[0]).error.message).toMatch(/offset 0 of orders-0/);
  });
});

describe("members that each run briefly", () => {
  scenario("begin at different partitions, which their seed decides", async (t) => {
    for (const partition of range(0, 6)) t.append(50, partition);
    const readFirst = async (seed: number) => {
      const consumer = await t.connectConsumer({ ...EAGER, seed });
      const { value } = await consumer[Symbol.asyncIterator]().next();
      await consumer.close({ timeoutMs: 1_000 });
      return value.partition;
    };
    const firsts = [];
    for (const seed of [...range(1, 9), ...range(1, 9)]) firsts.push(await readFirst(seed));
    expect(new Set(firsts).size).toBeGreaterThan(3);
    expect(firsts.slice(8)).toEqual(firsts.slice(0, 8));
  }, { brokers: 1, topics: [{ name: "orders", partitions: 6 }] });
});

describe("maxPollIntervalMs", () => {
  const options = { ...EAGER, maxPollIntervalMs: 2_000 };

  scenario("also applies while no loop is running, from when the last has ended", async (t) => {
    const reader = await t.connect(options);
    const loop = reader.consumer[Symbol.asyncIterator]();
    loop.next();
    await t.sleep(3_000);
    await loop.return!();
    await t.sleep(1_900);
    expect(reader.events("lost")).toEqual([]);
    await t.untilEqual(() => reader.events("lost").length, 1, 200);
  });

  scenario("counts from the delivery of each record", async (t) => {
    t.append(2);
    const reader = await t.start(options, ({ offset }) => t.sleep(offset === 0n ? 90 : 1_950));
    await t.sleep(4_000);
    expect([reader.offsets(), reader.events("lost")]).toEqual([[0, 1], []]);
  });

  scenario("does not count the time for decompression", async (t) => {
    const reader = await connectSlowly(t, 1, options);
    reader.read(() => t.sleep(1_500));
    await t.sleep(4_000);
    expect([reader.offsets(), reader.events("lost")]).toEqual([[0], []]);
  });
});

describe("the records of a log's batches", () => {
  scenario("are regrouped into batches of maxRecords, each once", async (t) => {
    for (const _ of range(0, 4)) t.log().append(encodeOffsets(range(0, 5)));
    const consumer = await t.connectConsumer({ until: "end", maxPollRecords: 3 });
    const batches = [];
    for await (const records of consumer.batches()) batches.push(records);
    expect(batches.map(({ length }) => length)).toEqual([3, 3, 3, 3, 3, 3, 2]);
    expect(batches.flat().map(({ offset }) => Number(offset))).toEqual(range(0, 20));
  });

  scenario("are delivered at once if the handler does not wait", async (t) => {
    t.append(50);
    const reader = await t.connect({ until: "end" });
    await t.sleep(1_000);
    const times: number[] = [];
    for await (const _ of reader.consumer.batches({ maxRecords: 1 })) {
      times.push(t.clock.nowMs());
      if (times.length === 1) await t.sleep(200);
    }
    expect(times).toHaveLength(50);
    expect(new Set(times).size).toBeLessThanOrEqual(3);
  });

  scenario("are delivered although a header's key is not UTF-8", async (t) => {
    await appendCompressed(t);
    const headers = [{ key: "~", value: null }];
    const bytes = encodeRecords([{ timestamp: 0n, headers }]);
    const lz4 = () => bytes.map((byte) => byte === 0x7e ? 0xff : byte);
    const reader = await t.connect({ until: "end", decompressors: { lz4 } });
    await reader.read();
    expect(reader.records[0]!.headers).toMatchObject([{ key: "\ufffd", value: null }]);
  });

  scenario("return the last header of a name, and tell empty from missing", async (t) => {
    const headers = ["first", "last"].map((it) => ({
      key: "h",
      value: new TextEncoder().encode(it),
    }));
    headers.push({ key: "empty", value: new Uint8Array(0) });
    t.log().append(encodePlainBatch({ records: [{ timestamp: 5n, headers }] }));
    const reader = await t.connect({ until: "end" });
    await reader.read();
    expect(["h", "empty", "H"].map((key) => reader.records[0]!.header(key)))
      .toEqual(["last", "", undefined]);
  });

  scenario("have the timestamp as a number, whatever its size", async (t) => {
    const timestamps = [-1n, 0n, 2n ** 31n, 2n ** 32n, 1_700_000_000_123n, 2n ** 63n - 1n];
    for (const timestamp of timestamps) {
      t.log().append(encodePlainBatch({ records: [{ timestamp }] }));
    }
    const reader = await t.connect({ until: "end" });
    await reader.read();
    expect(reader.records.map((it) => it.timestamp)).toEqual(timestamps.map(Number));
  });

  const byte = Uint8Array.of(1);
  const parts = {
    key: { key: byte },
    header: { headers: [{ key: "a", value: null }, { key: "b", value: byte }] },
  };
  for (const [name, part] of Object.entries(parts)) {
    scenario(`are not delivered with a ${name} whose buffer has been transferred`, async (t) => {
      for (const init of [{ value: byte }, part, part]) {
        t.log().append(encodePlainBatch({ records: [{ timestamp: 0n, ...init }] }));
      }
      const reader = await t.connect({ until: "end", maxPollRecords: 2 });
      await expect(reader.read(({ value }) => {
        if (value) structuredClone(value, { transfer: [value.buffer as ArrayBuffer] });
      })).rejects.toThrow(/offset 1.*Transfer a copy/);
      await reader.read();
      expect(reader.offsets()).toEqual([0, 1, 2]);
    });
  }
});

describe("decompression", () => {
  const large = new Uint8Array(10_000);
  const parts = {
    keys: { key: large },
    values: { value: large },
    "header values": { headers: [{ key: "", value: large }] },
    "header keys": { headers: [{ key: "k".repeat(10_000), value: null }] },
  };
  for (const [name, part] of Object.entries(parts)) {
    scenario(`stops at maxPartitionFetchBytes of ${name}`, async (t) => {
      for (const _ of range(0, 4)) await appendCompressed(t);
      const bytes = encodeRecords([{ timestamp: 0n, ...part }]);
      let count = 0;
      const lz4 = () => (count++, bytes);
      await t.start({ decompressors: { lz4 }, maxPartitionFetchBytes: 15_000 }, hang);
      await t.sleep(500);
      expect(count).toBe(2);
    });
  }

  scenario("that fails is reported with its cause", async (t) => {
    await appendCompressed(t);
    const reader = await t.connect({ decompressors: { lz4: () => Uint8Array.of(9) } });
    const error = { reason: "CORRUPT_BATCH", cause: { name: "DecodeError" } };
    await expect(reader.read()).rejects.toMatchObject(error);
  });

  scenario("that returns no bytes is not reported as corruption", async (t) => {
    await appendCompressed(t);
    const reader = await t.connect({ decompressors: { lz4: () => "text" as never } });
    await expect(reader.read()).rejects.toMatchObject({ reason: "UNSUPPORTED_BATCH", ...P0 });
  });

  scenario("beyond the limit is not reported as corruption, which invites a skip", async (t) => {
    // The header of a snappy block claims 256 MiB.
    const snappy = () => Uint8Array.of(0x80, 0x80, 0x80, 0x80, 1, 0, 0);
    const init = { codec: "snappy", records: [{ timestamp: 0n }] } as const;
    const records = await encodeBatch(init, { compressors: { snappy } });
    t.append(1);
    t.log().read = () => records;
    const error = { reason: "UNSUPPORTED_BATCH", cause: { name: "DecodeError" } };
    await expect(t.readAll()).rejects.toMatchObject(error);
  });
});
