import { describe, expect, it } from "vitest";
import { connectProducer, OptionsError } from "kafka-wire";
import type { ProduceRequest } from "kafka-wire/messages/produce";
import { readBatches } from "kafka-wire/records";
import { FakeCluster, memoryDial } from "kafka-wire/testing";
import { storedZstd } from "../../interop/stored_zstd.ts";
import { decompressors } from "../../protocol/records/decompressors.ts";
import { RELEASES } from "../../fixtures/old_brokers.ts";
import { range } from "../../support/lists.ts";
import { catchClientError, catchRejection } from "../../support/promises.ts";
import {
  AUTO_CREATION,
  findPartitions,
  NO_CREATION,
  ORDER,
  placeOn,
  type ProducerDeployment,
  runRelease,
  summarize,
  toOutcome,
  withProducer,
} from "./fixtures.ts";

describe("a producer's batches", () => {
  it("wait for lingerMs, unless they are full or flushed", () =>
    withProducer({ lingerMs: 1_000, batchSize: 200 }, async (t) => {
      await t.send("a");
      const first = t.measure(t.send("b"));
      await t.sleep(500);
      await t.send("cd");
      expect(await first).toBeGreaterThanOrEqual(1_000);
      expect(await t.measure(t.send(["x".repeat(200)]))).toBeLessThan(100);
      expect(await t.measure(Promise.all([t.send("ef"), t.producer.flush()]))).toBeLessThan(100);
      expect(t.listBatches().map(({ count }) => count)).toEqual([1, 3, 1, 2]);
    }));

  it("do not linger by default if each send is awaited", () =>
    withProducer({}, async (t) => {
      await t.send("a");
      const flushedMs = await t.measure(Promise.all([t.send("b"), t.producer.flush()]));
      for (const value of "cde") expect(await t.measure(t.send(value))).toBe(flushedMs);
    }));

  it("linger by default with acks 0, so that a loop that awaits each send lets timers run", () =>
    withProducer({ acks: 0 }, async (t) => {
      await t.send("a");
      let hasFired = false;
      const timer = t.sleep(10).then(() => hasFired = true);
      for (const value of "bcdef") await t.send(value);
      expect(hasFired).toBe(true);
      await timer;
    }));

  it("fill beyond 16 KiB while they linger for a distant broker, up to what the link carries", () =>
    withProducer({ lingerMs: 1_000 }, async (t) => {
      t.network.setLink({ latencyMs: 200 });
      const createValues = (count: number) => range(count).map(() => "x".repeat(1_000));
      await t.send("a");
      const first = t.send(createValues(20));
      await t.sleep(500);
      await Promise.all([first, t.send(createValues(20))]);
      expect(t.listBatches().map(({ count }) => count)).toEqual([1, 40]);
      void t.send(createValues(1_200));
      await t.sleep(100);
      expect(t.listBatches()).toHaveLength(3);
    }));

  it("do not linger in front of a large record that cannot join them", () =>
    withProducer({ lingerMs: 1_000, batchSize: 100_000 }, async (t) => {
      await t.send("a");
      expect(await t.measure(t.send(["b", "x".repeat(20_000)]))).toBeLessThan(100);
    }));

  it("collect records for a while by default if their own broker has a request in flight", () =>
    withProducer({ cluster: placeOn(1, 2) }, async (t) => {
      for (const partition of [0, 1]) await t.send("a", { partition });
      t.network.held.add("Produce");
      const sends = [];
      for (const partition of [0, 0, 1, 1, 0]) {
        sends.push(t.send("b", { partition }));
        await t.sleep(1);
      }
      await t.sleep(100);
      const listCounts = (partition: number) => t.listBatches(partition).map(({ count }) => count);
      expect([0, 1].map(listCounts)).toEqual([[1, 1, 2], [1, 1, 1]]);
      t.network.release();
      expect((await Promise.all(sends)).flat()).toEqual([1, 2, 1, 2, 3]);
    }));

  it("share a request up to maxRequestSize, and no partition starves", () =>
    withProducer({ cluster: placeOn(1, 1, 1), maxRequestSize: 1_000, batchSize: 0 }, async (t) => {
      const values = range(4).map(() => "x".repeat(400));
      // A partition's first batch is sent alone, which would give the others a turn anyway.
      for (const partition of range(3)) await t.send("a", { partition });
      await Promise.all(range(3).map((partition) => t.send(values, { partition })));
      const requests = t.listRequests("Produce").slice(3)
        .map(({ body }) => (body as ProduceRequest).topicData[0]!.partitionData);
      expect(Math.max(...requests.map(({ length }) => length))).toBe(2);
      expect(requests.slice(0, 2).flat().map(({ index }) => index)).toContain(2);
    }));

  for (const [enableIdempotence, limit] of [[true, 5], [false, 1]] as const) {
    it(`are in flight ${limit} at a time, with enableIdempotence ${enableIdempotence}`, () =>
      withProducer({ enableIdempotence, batchSize: 0 }, async (t) => {
        await t.send("a");
        t.network.held.add("Produce");
        const sending = t.send("bcdefghi");
        await t.sleep(1_000);
        expect(t.listBatches()).toHaveLength(1 + limit);
        t.network.release();
        expect(await sending).toEqual(range(1, 9));
      }));
  }

  for (const [acks, offsets] of [[0, [-1, -1]], [1, [0, 1]]] as const) {
    it(`have no producer ID with acks ${acks}`, () =>
      withProducer({ acks }, async (t) => {
        expect(await t.send("ab")).toEqual(offsets);
        await t.producer.close();
        expect(await t.readLog()).toBe("ab");
        expect(t.listRequests("Produce")[0]!.body).toMatchObject({ acks });
        expect(t.listSequences()).toBe("-1:-1");
      }));
  }

  it("reach a new leader with acks 0, although no response reports the change", () =>
    withProducer({ acks: 0 }, async (t) => {
      await t.send("a");
      t.moveLeader();
      await Promise.all([t.send("b"), t.sleep(1_000)]);
      await Promise.all([t.send("c"), t.sleep(1_000)]);
      expect(await t.readLog()).toBe("ac");
    }));

  for (const codec of ["gzip", "snappy", "lz4", "zstd"] as const) {
    it(`are compressed with ${codec}, also after a split`, async () => {
      const topics = [{ name: "orders", configs: { "max.message.bytes": "1000" } }];
      const cluster = new FakeCluster({ brokers: 1, topics });
      const producer = await connectProducer({
        bootstrapServers: cluster.bootstrapServers,
        dialer: memoryDial(cluster.brokers),
        compressionType: codec,
        compressors: { zstd: storedZstd },
      });
      const values = range(300).map((i) => `${i ** 5}`);
      await Promise.all(values.map((value) => producer.send({ topic: "orders", value })));
      await producer.close();
      const records = await cluster.readRecords("orders", { decompressors });
      expect(records.map(({ value }) => value)).toEqual(values);
      const { log } = cluster.topic("orders")!.partitions[0]!;
      expect([...readBatches(log.read(0n, {}))].at(-1)).toMatchObject({ codec });
    });
  }

  it("fail if the compressor throws", () =>
    withProducer({
      compressionType: "lz4",
      compressors: { lz4: () => Promise.reject(new Error("broken")) },
    }, async (t) => {
      const error = await catchClientError(t.producer.send(ORDER));
      expect(error).toMatchObject({
        reason: "COMPRESSOR_FAILED",
        sent: "no",
        partition: 0,
        cause: { message: "broken" },
      });
    }));

  it("fail at once with zstd if their leader is too old for it", () =>
    withProducer({
      compressionType: "zstd",
      compressors: { zstd: storedZstd },
    }, async (t) => {
      t.cluster.start(t.cluster.findLeader("orders", 0), { versions: { Produce: { max: 6 } } });
      await t.sleep(100);
      const error = await catchClientError(t.producer.send(ORDER));
      expect(summarize(error)).toBe("UNSUPPORTED_VERSION no");
      expect(error.message).toContain("Kafka 2.1");
      expect(t.listBatches()).toEqual([]);
    }));

  for (const release of RELEASES) {
    for (const acks of [0, "all"] as const) {
      it(`reach Kafka ${release} with acks ${acks}`, () =>
        withProducer({ cluster: runRelease(release), acks, compressionType: "lz4" }, async (t) => {
          await t.send("ab", { headers: { a: "b" } });
          await t.producer.close();
          expect(await t.readLog()).toBe("ab");
        }));
    }
  }

  it("are awaited by flush although a later record joins them", () =>
    withProducer({ cluster: placeOn(1) }, async (t) => {
      await t.send("a");
      t.cluster.injectFault({ kind: "slow", api: "Produce", delayMs: 2_000 });
      const [, flushMs] = await Promise.all([
        t.send("b"),
        t.measure(t.producer.flush()),
        t.send("c"),
      ]);
      expect(flushMs).toBeGreaterThanOrEqual(2_000);
    }));

  it("wait while the requests in flight take 64 MiB", () =>
    withProducer({
      cluster: { ...placeOn(1, 2), defaultConfigs: { "message.max.bytes": `${40 << 20}` } },
      bufferMemory: 100 << 20,
      maxRequestSize: 40 << 20,
    }, async (t) => {
      const value = new Uint8Array(33 << 20);
      const sends = range(2).map((partition) => t.producer.send({ ...ORDER, partition, value }));
      t.cluster.injectFault({ kind: "slow", api: "Produce", delayMs: 2_000 });
      expect(await Promise.all(sends.map(toOutcome))).toEqual([0, 0]);
    }));
});

describe("a producer's records", () => {
  it("keep their strings of any length, whether or not they wait for metadata", () =>
    withProducer({}, async (t) => {
      const texts = [0, 1, 5_000, 10_922, 21_845, 21_846, 70_000]
        .flatMap((length) => ["a", "é", "€", "😀", "\ud800"].map((it) => it.repeat(length)));
      const records = texts.map((text) => (
        { key: `k${text}`, value: text, headers: { [`h${text.length}`]: `${text}h` } }
      ));
      for (const _ of ["waiting", "known"]) {
        await Promise.all(records.map((it) => t.producer.send({ topic: "orders", ...it })));
      }
      const found = (await t.cluster.readRecords("orders"))
        .map(({ key, value, headers }) => JSON.stringify({ key, value, headers }));
      const expected = records.map((it) => JSON.stringify(it).replaceAll("\\ud800", "\ufffd"));
      expect(found.map((it) => expected.indexOf(it)))
        .toEqual([...expected, ...expected].map((it) => expected.indexOf(it)));
    }));

  it("keep their key, value, headers and timestamp", () =>
    withProducer({}, async (t) => {
      const headers = [{ key: "a", value: "1" }, { key: "a", value: null }];
      const sent = await t.producer.send({ ...ORDER, key: "é", headers, timestamp: 5n });
      expect(sent).toEqual({ topic: "orders", partition: 0, offset: 0n, timestamp: 5 });
      const startMs = Date.now();
      await t.producer.send({ topic: "orders", key: "", value: null });
      const [first, second] = await t.cluster.readRecords("orders");
      expect(first).toMatchObject({ key: "é", value: "a", raw: { timestamp: 5n } });
      expect(first!.raw.headers.map(({ value }) => value?.[0])).toEqual([49, undefined]);
      expect(second).toMatchObject({ key: "", value: null });
      expect(second!.raw.timestamp).toBeGreaterThanOrEqual(startMs);
    }));

  it("are copied before send returns, with and without metadata", () =>
    withProducer({}, async (t) => {
      for (const _ of range(2)) {
        const bytes = Uint8Array.of(97);
        Object.assign(bytes, { slice: bytes.subarray }); // As in a Buffer
        const sending = t.send("x", { key: bytes, value: bytes, headers: { h: bytes } });
        bytes.fill(0);
        await sending;
      }
      const record = { key: "a", value: "a", headers: { h: "a" } };
      expect(await t.cluster.readRecords("orders")).toMatchObject([record, record]);
    }));

  const detached = new Uint8Array(8);
  structuredClone(detached, { transfer: [detached.buffer] });
  for (
    const [problem, fields, message] of [
      ["no topic", { topic: undefined }, /whose topic is/],
      ["an illegal topic", { topic: "a b" }, /topic "a b".*INVALID_TOPIC/],
      ["a topic that is not Unicode", { topic: "\uD800" }, /whose topic is/],
      [
        "no value",
        { value: undefined },
        /"orders", partition 0 \(INVALID_RECORD\): value .* undefined/,
      ],
      ["an object as its value", { value: { secret: 1 } }, /JSON.stringify/],
      [
        "a transferred value",
        { value: detached },
        /"orders", partition 0 \(INVALID_RECORD\): value/,
      ],
      ["a number as its key", { key: 1 }, /key must be/],
      ["a Map of headers", { headers: new Map() }, /headers must be/],
      ["a header without a key", { headers: [{ value: "secret" }] }, /header's key/],
      ["a Date", { timestamp: new Date() }, /timestamp must be/],
      ["a negative partition", { partition: -1 }, /partition must be/],
      [
        "a missing partition",
        { partition: 1 },
        /partition 1 \(INVALID_RECORD\): the partitions are 0 to 0/,
      ],
      ["an unknown field", { header: ["secret"] }, /"header" is not one of/],
      ["a list of messages", { messages: ["secret"] }, /Pass sendAll\(\) one record for each/],
      ["a list as a header", { headers: { id: ["secret"] } }, /header "id" .* repeat its key/],
      ["a misspelled header", { headers: [{ key: "id", val: "secret" }] }, /"id" has no value/],
      [
        "a huge value",
        { value: "secret".repeat(200_000) },
        /partition 0 \(RECORD_TOO_LARGE\): .* maxRequestSize/,
      ],
    ] as const
  ) {
    it(`are rejected alone if they have ${problem}`, () =>
      withProducer({}, async (t) => {
        await t.send("a");
        const record = { topic: "orders", partition: 0, key: "secret", value: "secret", ...fields };
        const [before, error, after] = await Promise.all([
          t.send("b"),
          catchClientError(t.producer.send(record as never)),
          t.send("c"),
        ]);
        expect(error).toMatchObject({ name: "ClientError", sent: "no" });
        expect(error.message).toMatch(message);
        expect(error.message + JSON.stringify(error)).not.toContain("secret");
        expect([before, after, await t.readLog()]).toEqual([[1], [2], "abc"]);
      }));
  }

  // https://github.com/confluentinc/librdkafka/issues/993
  for (const limit of ["maxRequestSize", "bufferMemory"]) {
    it(`are written or rejected at once near ${limit}`, () =>
      withProducer({ [limit]: 1_000 }, async (t) => {
        const outcomes = new Set();
        for (const size of range(901, 1001)) {
          const [outcome] = await t.send(["x".repeat(size)]);
          outcomes.add(typeof outcome === "number" ? "written" : outcome);
          expect(await t.send("a")).toEqual([expect.any(Number)]);
        }
        expect([...outcomes]).toEqual(["written", "RECORD_TOO_LARGE no"]);
      }));
  }
});

describe("a producer's partitioning", () => {
  // https://github.com/tulios/kafkajs/issues/357, https://github.com/nodefluent/node-sinek/issues/40
  const hashed = [["100:48069", 12, 9], ["thingäöüÄÖÜ", 10, 2], ["", 12, 9]] as const;
  for (const [key, partitions, expected] of hashed) {
    it(`hashes the key "${key}" as Java does, unless the record has a partition`, () =>
      withProducer({ cluster: { topics: [{ name: "orders", partitions }] } }, async (t) => {
        expect(await findPartitions(t, [{ key }, { key, partition: 0 }])).toEqual([expected, 0]);
      }));
  }

  for (
    const [options, bytes, count] of [[{ batchSize: 1_000 }, 93, 10], [{}, 1_017, 16]] as const
  ) {
    it(`fills one batch with ${count} records without keys at a time, in all partitions`, () =>
      withProducer({ cluster: placeOn(1, 2, 3), ...options }, async (t) => {
        const chosen = await findPartitions(t, Array(300).fill({ value: "x".repeat(bytes) }));
        expect(new Set(chosen).size).toBe(3);
        expect(chosen).toEqual(chosen.map((_, i) => chosen[i - i % count]));
      }));
  }

  for (const state of ["slow", "stopped"]) {
    it(`avoids a ${state} broker for records without keys, but not for those with keys`, () =>
      withProducer({ cluster: placeOn(1, 2, 3), batchSize: 0 }, async (t) => {
        const keyed = range(9).map((i) => ({ key: `${i}` }));
        const before = await findPartitions(t, keyed);
        expect(before).toContain(0);
        if (state === "slow") t.network.listener("broker-1:9092").latencyMs = 10_000;
        else t.cluster.stop(1);
        const during = findPartitions(t, keyed);
        await t.sleep(2_000);
        expect(new Set(await findPartitions(t, range(50).map(() => ({})))))
          .toEqual(new Set([1, 2]));
        t.network.heal();
        t.cluster.start(1);
        expect(await during).toEqual(before);
      }));
  }

  it("follows a partitioner that returns a partition or a list", () =>
    withProducer({
      cluster: placeOn(1, 2, 3),
      batchSize: 0,
      partitioner: ({ key }, count) => key ? count - 1 : [0, 1],
    }, async (t) => {
      expect(await findPartitions(t, [{ key: "k" }, { key: "k", partition: 1 }])).toEqual([2, 1]);
      expect(new Set(await findPartitions(t, range(30).map(() => ({}))))).toEqual(new Set([0, 1]));
    }));

  it("rejects a record, and nothing else, if an async partitioner throws", () =>
    withProducer({ partitioner: () => Promise.reject(new Error("broken")) as never }, async (t) => {
      expect((await catchClientError(t.producer.send(ORDER))).message).toContain("synchronous");
    }));

  for (const result of [1, -1, 0.5, "0", undefined, null, [], [1], Promise.resolve(0), Error()]) {
    const partitioner = () => {
      if (result instanceof Error) throw result;
      return result as never;
    };
    it(`rejects a record if the partitioner's result is ${typeof result} ${result}`, () =>
      withProducer({ partitioner }, async (t) => {
        const error = await catchClientError(t.producer.send(ORDER));
        expect(error.message).toMatch(
          /^Cannot send to topic "orders" \(PARTITIONER_FAILED\): the partitioner/,
        );
        expect(await t.send("a", { partition: 0 })).toEqual([0]);
      }));
  }
});

describe("a producer's topics", () => {
  const NO_TOPICS = { topics: [], ...NO_CREATION };

  it("can be missing for maxBlockMs, without delaying others or being requested for ever", () =>
    withProducer({ cluster: { ...NO_TOPICS, ...placeOn(1) }, maxBlockMs: 5_000 }, async (t) => {
      const failing = catchClientError(t.producer.send({ topic: "odrers", value: "a" }));
      expect(await t.measure(t.send("a"))).toBeLessThan(500);
      expect(await t.measure(failing)).toBeLessThanOrEqual(5_000);
      expect((await failing).message).toMatch(/"odrers".*UNKNOWN_TOPIC_OR_PARTITION/);
      await t.sleep(3_000);
      const count = t.listRequests("Metadata").length;
      await t.sleep(60_000);
      expect(t.listRequests("Metadata")).toHaveLength(count);
    }));

  it("are found while a stream of waiting records expires faster than the broker responds", () =>
    withProducer({ cluster: NO_TOPICS, maxBlockMs: 2_000 }, async (t) => {
      for (const id of [1, 2, 3]) t.network.listener(`broker-${id}:9092`).latencyMs = 50;
      const sends = [];
      for (const i of range(500)) {
        if (i === 200) t.cluster.createTopic({ name: "orders" });
        sends.push(t.send("a"));
        await t.sleep(20);
      }
      const outcomes = (await Promise.all(sends)).flat();
      expect(new Set(outcomes.filter((it) => typeof it === "string")))
        .toEqual(new Set(["UNKNOWN_TOPIC_OR_PARTITION no"]));
      expect(outcomes[250]).toEqual(expect.any(Number));
    }));

  it("fail after maxBlockMs if no broker responds", () =>
    withProducer({ maxBlockMs: 5_000 }, async (t) => {
      for (const id of [1, 2, 3]) t.cluster.freeze(id);
      const sending = t.send("a");
      expect(await t.measure(sending)).toBe(5_000);
      expect(await sending).toEqual(["CALL_TIMEOUT no"]);
    }));

  it("fail at once while they are denied, and work again afterwards", () =>
    withProducer({ metadataMaxAgeMs: 1_000 }, async (t) => {
      for (const offset of range(2)) {
        const allow = t.fail("Metadata", "TOPIC_AUTHORIZATION_FAILED", { times: Infinity });
        await t.sleep(2_000);
        const sending = t.send("a");
        expect(await t.measure(sending)).toBeLessThan(500);
        expect(await sending).toEqual(["TOPIC_AUTHORIZATION_FAILED no"]);
        allow();
        expect(await t.send("b")).toEqual([offset]);
      }
    }));

  for (const release of [undefined, "2.1.1"] as const) {
    const cluster = { ...NO_TOPICS, ...release && runRelease(release) };
    // https://github.com/apache/kafka/pull/11552, https://github.com/confluentinc/librdkafka/issues/4898
    for (const gapMs of [1, 5_000]) {
      it(`can be recreated after ${gapMs} ms with fewer partitions, on Kafka ${release ?? "4"}`, () =>
        withProducer({ cluster, batchSize: 0, metadataMaxAgeMs: 4_000 }, async (t) => {
          t.cluster.createTopic({ name: "orders", assignments: [[1, 2], [1, 2]] });
          for (const id of [2, 1, 2, 1]) t.cluster.setLeader("orders", 0, id);
          await t.send("ab", { partition: 0 });
          t.cluster.deleteTopic("orders");
          await t.sleep(gapMs);
          t.cluster.createTopic({ name: "orders", assignments: [[3]] });
          // An old broker rejects an unknown producer, and the attempt at the old leader is uncertain.
          const first = release && gapMs === 1 ? "UNKNOWN_PRODUCER_ID maybe" : 0;
          expect(await t.send("c", { partition: 0 })).toEqual([first]);
          const start = first === 0 ? 1 : 0;
          expect(await t.send("defghij")).toEqual(range(start, start + 7));
        }));
    }
  }

  it("fail the records of a partition that is gone after they are recreated, and no others", () =>
    withProducer({ cluster: placeOn(1, 1) }, async (t) => {
      await t.send("a", { partition: 1 });
      t.cluster.deleteTopic("orders");
      t.cluster.createTopic({ name: "orders", assignments: [[1]] });
      const [kept, gone] = range(2).map((partition) => t.send("b", { partition }));
      expect(await t.measure(kept!)).toBeLessThan(2_000);
      expect(await t.measure(gone!)).toBeLessThan(13_000);
      expect([await kept, await gone]).toEqual([[0], ["UNKNOWN_TOPIC_OR_PARTITION no"]]);
    }));

  it("keep their order if they are recreated while a batch is in flight", () =>
    withProducer({ cluster: placeOn(1), metadataMaxAgeMs: 500, lingerMs: 0 }, async (t) => {
      await t.send("a");
      t.cluster.deleteTopic("orders");
      t.cluster.createTopic({ name: "orders", assignments: [[1]] });
      t.network.held.add("Produce");
      const first = t.send("b");
      await t.sleep(2_000);
      const second = t.send("c");
      await t.sleep(100);
      t.network.release();
      expect(await Promise.all([first, second])).toEqual([[0], [1]]);
    }));

  it("keep their order if they are recreated while a batch is being compressed", () =>
    withProducer({ cluster: placeOn(1) }, async (t) => {
      let delayMs = 1;
      const zstd = (bytes: Uint8Array) => t.sleep(delayMs).then(() => storedZstd(bytes));
      const options = { compressors: { zstd }, lingerMs: 0 };
      t.producer = await t.connectProducer({ ...options, compressionType: "zstd" });
      await t.send("a");
      t.cluster.deleteTopic("orders");
      t.cluster.createTopic({ name: "orders", assignments: [[1]] });
      t.network.held.add("Produce");
      const first = t.send("b");
      await t.sleep(10);
      delayMs = 2_000;
      const second = t.send("c");
      await t.sleep(10);
      t.network.release();
      expect(await Promise.all([first, second])).toEqual([[0], [1]]);
    }));

  it("are not delayed by a deleted one in the same request", () =>
    withProducer({ cluster: { ...NO_TOPICS, brokers: 1 } }, async (t) => {
      const sendBoth = () => ["other", "orders"].map((topic) => t.send("a", { topic }));
      for (const name of ["other", "orders"]) t.cluster.createTopic({ name });
      await Promise.all(sendBoth());
      t.cluster.deleteTopic("other");
      for (const _ of range(2)) expect(await t.measure(sendBoth()[1]!)).toBeLessThan(50);
      expect(await t.readLog()).toBe("aaa");
    }));

  it("are reported as missing soon after they have been deleted, unless they are recreated", () =>
    withProducer({ cluster: { ...NO_TOPICS, ...placeOn(1) } }, async (t) => {
      await t.send("a");
      t.cluster.deleteTopic("orders");
      const failing = catchClientError(t.producer.send(ORDER));
      const failedMs = await t.measure(failing);
      expect(failedMs).toBeGreaterThanOrEqual(10_000);
      expect(failedMs).toBeLessThan(13_000);
      expect((await failing).message).toMatch(/"orders", partition 0.*UNKNOWN_TOPIC/);
      expect(await t.measure(t.send("b"))).toBeLessThan(13_000);
      expect(t.listRequests("Metadata").length).toBeLessThan(100);

      t.cluster.createTopic({ name: "orders" });
      expect(await t.send("c")).toEqual([0]);
      t.cluster.deleteTopic("orders");
      t.clock.schedule(5_000, () => t.cluster.createTopic({ name: "orders" }));
      expect(await t.send("d")).toEqual([0]);
    }));

  it("are created, and again after they have been deleted, if the broker allows that", () =>
    withProducer({ cluster: { topics: [], ...AUTO_CREATION } }, async (t) => {
      expect(await t.send("ab")).toEqual([0, 1]);
      t.cluster.deleteTopic("orders");
      expect(await t.send("cd")).toEqual([0, 1]);
    }));

  it("can get more partitions", () =>
    withProducer({ batchSize: 0 }, async (t) => {
      await t.send("a");
      t.cluster.addPartitions({ name: "orders", partitions: 2 }, false);
      expect(await findPartitions(t, [{ partition: 1 }])).toEqual([1]);
      t.cluster.addPartitions({ name: "orders", partitions: 3 }, false);
      for (const _ of range(6)) await Promise.all([t.send("a"), t.sleep(60_000)]);
      expect(await findPartitions(t, range(30).map(() => ({})))).toContain(2);
    }));

  it("keep their sequence numbers while they are idle", () =>
    withProducer({}, async (t) => {
      await t.send("a");
      t.limitMs += 3_600_000;
      await t.sleep(3_600_000);
      t.moveLeader();
      expect(await t.send("b")).toEqual([1]);
      expect(t.listSequences()).toBe("0:0 0:1");
    }));
});

describe("a producer's buffer", () => {
  const value = "x".repeat(800);
  const options = { bufferMemory: 10_000, cluster: placeOn(1) };

  it("lets many callers of ready() send without overflowing, and without lingering when it is full", () =>
    withProducer({ ...options, lingerMs: 60_000 }, async (t) => {
      const sends: Promise<unknown>[] = [];
      const callers = range(50).map(async () => {
        for (const _ of range(4)) {
          await t.producer.ready();
          sends.push(toOutcome(t.producer.send({ topic: "orders", value })));
        }
      });
      expect(await t.measure(Promise.all(callers))).toBeLessThan(1_000);
      expect(await Promise.all(sends)).toEqual(range(200));
    }));

  // https://github.com/apache/kafka/pull/1314
  it("has the same room after records have failed in every way", () =>
    withProducer({
      ...options,
      cluster: { topics: [{ name: "orders", configs: { "max.message.bytes": "2000" } }] },
    }, async (t) => {
      const countAccepted = async (record = {}) => {
        const sending = t.send(range(100).map(() => value), record);
        await Promise.all(range(3).map(() => t.producer.ready()));
        return (await sending).indexOf("QUEUE_FULL no");
      };
      await t.send("a");
      expect(await countAccepted()).toBe(10);
      await countAccepted({ topic: "a b" });
      await countAccepted({ partition: 7 });
      await countAccepted({ value: "x".repeat(3_000) });
      for (const id of [1, 2, 3]) t.cluster.freeze(id);
      await countAccepted();
      await countAccepted({ topic: "other" });
      for (const id of [1, 2, 3]) t.cluster.start(id);
      expect(await countAccepted()).toBe(10);
      expect(await countAccepted({ value: null })).toBeLessThan(50);
    }));

  // https://github.com/tulios/kafkajs/issues/1278
  it("fills with acks 0 when the broker stops reading", () =>
    withProducer({ ...options, acks: 0 }, async (t) => {
      await t.send("a");
      const unblock = t.listRequests("Produce")[0]!.socket.blockWrites();
      let count = 0;
      const producing = (async () => {
        for (; count < 100; count++) {
          await t.producer.ready();
          t.send([value]);
        }
      })();
      await t.sleep(10_000);
      expect(count).toBeLessThan(15);
      unblock();
      await producing;
      await t.producer.close();
      expect(t.listBatches().reduce((sum, { count }) => sum + count!, 0)).toBe(101);
    }));

  it("is flushed up to the call, whether records fail or more arrive", () =>
    withProducer({ cluster: placeOn(1, 2) }, async (t) => {
      t.cluster.stop(2);
      const settled: unknown[] = [];
      for (const partition of [0, 7]) t.send("a", { partition }).then((it) => settled.push(...it));
      const flushing = t.producer.flush();
      t.send("b", { partition: 1 });
      expect(await t.measure(flushing)).toBeLessThan(1_000);
      await t.sleep(1);
      expect(settled).toEqual(["INVALID_RECORD no", 0]);
    }));
});

describe("closing a producer", () => {
  const { asyncDispose } = Symbol as unknown as { asyncDispose: symbol };
  for (const way of ["close", "two calls", "a signal", "asyncDispose"]) {
    it(`with ${way} writes the buffered records, and rejects new ones`, () =>
      withProducer({}, async (t) => {
        const controller = new AbortController();
        const producer = t.producer = await t.connectProducer({
          lingerMs: 60_000,
          signal: controller.signal,
        });
        const sending = t.send("ab");
        if (way === "a signal") controller.abort();
        else if (way === "asyncDispose") Reflect.get(producer, asyncDispose)();
        else for (const _ of range(way === "close" ? 1 : 2)) producer.close();
        expect(await t.send("c")).toEqual(["CLOSED no"]);
        expect(summarize(await catchClientError(producer.ready()))).toBe("CLOSED no");
        expect(await sending).toEqual([0, 1]);
        await t.sleep(100);
        expect(t.network.listOpenSockets()).toEqual([]);
        await Promise.all([producer.flush(), producer.close()]);
      }));
  }

  for (
    const [during, prepare, outcome] of [
      ["a Metadata request", () => {}, "CLOSED no"],
      ["a Produce request", (t) => t.send("a"), "CLOSED maybe"],
      ["a reconnection", async (t) => {
        await t.send("a");
        t.cluster.start(1);
        await t.sleep(10);
      }, "CLOSED no"],
    ] as [string, (t: ProducerDeployment) => unknown, string][]
  ) {
    for (const timeoutMs of [0, 500]) {
      it(`ends after ${timeoutMs} ms if the brokers freeze during ${during}`, () =>
        withProducer({ cluster: placeOn(1), bufferMemory: 100 }, async (t) => {
          await prepare(t);
          for (const id of [1, 2, 3]) t.cluster.freeze(id);
          const waits = Promise.all([
            t.send("b"),
            t.producer.ready().catch(summarize),
            t.producer.flush(),
            t.producer.close(),
          ]);
          await t.sleep(100);
          expect(await t.measure(t.producer.close({ timeoutMs }))).toBe(timeoutMs);
          expect(t.network.countLeaks()).toEqual({ timers: 0, dials: 0, sockets: 0 });
          expect(await waits).toEqual([[outcome], "CLOSED no", undefined, undefined]);
        }));
    }
  }

  it("ends at its time limit during a backoff", () =>
    withProducer({ retryBackoffMs: 10_000, retryBackoffMaxMs: 10_000 }, async (t) => {
      t.fail("Produce", "NOT_ENOUGH_REPLICAS");
      const sending = t.send("a");
      expect(await t.measure(t.producer.close({ timeoutMs: 500 }))).toBe(500);
      expect(await sending).toEqual(["CLOSED no"]);
    }));
});

describe("connectProducer", () => {
  for (
    const [options, message] of [
      [{ acks: 2 }, /acks/],
      [{ acks: 1, enableIdempotence: true }, /acks.*idempotence is enabled/],
      [{ retries: 0, transactionalId: "t" }, /retries.*transactional ID/],
      [{ enableIdempotence: false, transactionalId: "t" }, /enableIdempotence.*transactional ID/],
      [{ transactionalId: "" }, /transactionalId/],
      [{ lingerMs: 120_000 }, /lingerMs.*delivery timeout/],
      [{ linger: 1 }, /linger/],
      [{ compressionType: "brotli" }, /compressionType/],
      [{ partitioner: "murmur2" }, /partitioner/],
      [{ requestTimeoutMs: -1 }, /requestTimeoutMs/],
      [{ bootstrapServers: undefined }, /bootstrapServers/],
    ] as const
  ) {
    it(`rejects ${Object.entries(options).map((it) => it.join(": ")).join(" with ")}`, async () => {
      const common = { bootstrapServers: "a:1", dialer: memoryDial([]) };
      const error = await catchRejection(
        connectProducer({ ...common, ...options } as never),
      ) as OptionsError;
      expect(error).toBeInstanceOf(OptionsError);
      expect(error.message).toMatch(message);
    });
  }
});
