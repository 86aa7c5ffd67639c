// The bytes of records on their way to the log, and the limits on them.

import { describe, expect, it } from "vitest";
import type { ProducerRecord } from "kafka-wire";
import { partitionForKey } from "kafka-wire/client-parts";
import { storedZstd } from "../../interop/stored_zstd.ts";
import { decompressors } from "../../protocol/records/decompressors.ts";
import { range } from "../../support/lists.ts";
import { catchClientError } from "../../support/promises.ts";
import { ORDER, placeOn, withProducer } from "./fixtures.ts";

describe("a record's fields", () => {
  it("stay with it when it waits for metadata, and when its batch is split", () =>
    withProducer({}, async (t) => {
      const records: Omit<ProducerRecord, "topic">[] = [
        { key: null, value: "", headers: { a: "" }, timestamp: 9 },
        { key: "", value: null, headers: { b: null, c: "1" }, timestamp: 0 },
        { key: "k", value: "v", headers: {}, timestamp: 1 },
        { key: "l", value: "w", headers: { d: "2" }, timestamp: 2 ** 40 },
      ];
      t.fail("Produce", "MESSAGE_TOO_LARGE", { times: 2 });
      const results = await Promise.all(records.map((it) => t.producer.send({ ...ORDER, ...it })));
      expect(results.map((it) => it.timestamp)).toEqual(records.map((it) => it.timestamp));
      expect((await t.cluster.readRecords("orders")).map(({ key, value, headers, raw }) => (
        { key, value, headers, timestamp: Number(raw.timestamp) }
      ))).toEqual(records);
    }));

  it("are not overwritten by later batches while they wait for a retry", () =>
    withProducer({ cluster: placeOn(1, 2) }, async (t) => {
      t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: 1 });
      const retried = t.send(["a".repeat(5_000)], { partition: 0 });
      await t.sleep(30);
      for (const it of "bc") await t.send([it.repeat(5_000)], { partition: 1 });
      await retried;
      expect(await t.readLog()).toBe([..."abc"].map((it) => it.repeat(5_000)).join(""));
    }));

  it("mean none if the partition is null, or a header is undefined", () =>
    withProducer({ cluster: placeOn(1, 2), partitioner: () => 1 }, async (t) => {
      const lists = [{ a: undefined, b: null }, [
        { key: "a", value: undefined },
        { key: "b", value: null },
      ]];
      for (const headers of lists) await t.producer.send({ ...ORDER, partition: null, headers });
      expect(
        (await t.cluster.readRecords("orders")).map((
          it,
        ) => [it.partition, Object.keys(it.headers)]),
      )
        .toEqual([[1, ["b"]], [1, ["b"]]]);
      const error = await catchClientError(
        t.producer.send({ ...ORDER, partition: null, key: 1 as never }),
      );
      expect([error.partition, error.action]).toEqual([undefined, 'send to topic "orders"']);
    }));

  it("do not include the properties that an object of headers inherits", () =>
    withProducer({}, async (t) => {
      const headers = Object.assign(Object.create({ inherited: "1" }), { own: "2" });
      await t.send("a", { headers });
      expect((await t.cluster.readRecords("orders")).map((it) => it.headers))
        .toEqual([{ own: "2" }]);
    }));

  it("are rejected at once, with the reason and the destination", () =>
    withProducer({}, async (t) => {
      for (
        const [fields, details] of [
          [{ topic: "t".repeat(250) }, {}],
          [{ partition: 0.5 }, { topic: "orders" }],
          [{ partition: 0, timestamp: -1 }, { topic: "orders", partition: 0 }],
          [{ timestamp: 1.5 }, { topic: "orders" }],
          [{ headers: "a" as never }, { topic: "orders" }],
        ] as const
      ) {
        const failing = catchClientError(t.producer.send({ ...ORDER, ...fields }));
        expect(await t.measure(failing)).toBe(0);
        expect(await failing).toMatchObject({ reason: "INVALID_RECORD", sent: "no", ...details });
      }
      const topic = t.cluster.createTopic({ name: "t".repeat(249) }).name;
      expect(await t.send("a", { topic })).toEqual([0]);
    }));
});

describe("a record's key", () => {
  it("is hashed over the partitions of its own topic", () =>
    withProducer({
      cluster: { topics: [3, 50].map((partitions) => ({ name: `t${partitions}`, partitions })) },
    }, async (t) => {
      const keys = range(8).map((i) => Uint8Array.of(i, 200));
      for (const count of [3, 50, 3]) {
        const sends = keys.map((key) => t.producer.send({ topic: `t${count}`, key, value: "" }));
        expect((await Promise.all(sends)).map(({ partition }) => partition))
          .toEqual(keys.map((key) => partitionForKey(key, count)));
      }
    }));

  it("reaches the partitioner with the topic, whose error becomes the cause", () =>
    withProducer({
      partitioner: (record) => {
        throw record;
      },
    }, async (t) => {
      const { cause } = await catchClientError(t.producer.send({ ...ORDER, key: "k" }));
      expect(Object.entries(cause!).join(" ")).toBe("topic,orders key,k value,a");
    }));
});

describe("a batch", () => {
  it("stops lingering when the next record does not fit", () =>
    withProducer({ batchSize: 200, lingerMs: 5_000 }, async (t) => {
      const [first, second] = range(2).map(() => t.measure(t.send(["x".repeat(100)])));
      expect(await first).toBeLessThan(500);
      expect(await second).toBeGreaterThanOrEqual(5_000);
    }));

  it("is awaited by flush although later batches of its partition are not", () =>
    withProducer({ batchSize: 0, enableIdempotence: false }, async (t) => {
      await t.send("a");
      t.fail("Produce", "NOT_ENOUGH_REPLICAS");
      t.send("b");
      const flushing = t.producer.flush();
      t.send("cdefgh");
      await flushing;
      expect(await t.readLog()).toMatch(/^abc?$/);
    }));

  it("is compressed once for all attempts, and can be split after its compressor has transferred it", () =>
    withProducer({}, async (t) => {
      let calls = 0;
      const zstd = (bytes: Uint8Array) => {
        calls++;
        return storedZstd(structuredClone(bytes, { transfer: [bytes.buffer as ArrayBuffer] }));
      };
      t.producer = await t.connectProducer({ compressionType: "zstd", compressors: { zstd } });
      t.fail("Produce", "NOT_ENOUGH_REPLICAS");
      t.fail("Produce", "MESSAGE_TOO_LARGE");
      expect([await t.send("ab"), calls]).toEqual([[0, 1], 3]);
      expect(await t.cluster.readRecords("orders", { decompressors }))
        .toMatchObject([{ value: "a" }, { value: "b" }]);
    }));

  for (const [codec, outcome] of [["zstd", "UNSUPPORTED_VERSION no"], ["lz4", 0]] as const) {
    it(`with ${codec} depends only on the version of its own broker`, () =>
      withProducer({
        cluster: {
          ...placeOn(1, 2),
          brokers: [6, 7].map((max) => ({ versions: { Produce: { min: 3, max } } })),
        },
        compressionType: codec,
        compressors: { zstd: storedZstd },
      }, async (t) => {
        t.network.listener("broker-2:9092").latencyMs = 50;
        const outcomes = await Promise.all(range(2).map((partition) => t.send("a", { partition })));
        expect(outcomes.flat()).toEqual([outcome, 0]);
      }));
  }

  it("gets its own request if two would exceed maxRequestSize", () =>
    withProducer({ cluster: placeOn(1, 1), maxRequestSize: 200 }, async (t) => {
      const sends = range(2).map((partition) => t.send(["x".repeat(100)], { partition }));
      expect((await Promise.all(sends)).flat()).toEqual([0, 0]);
      expect(t.listRequests("Produce")).toHaveLength(2);
    }));
});
