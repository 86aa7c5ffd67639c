// `SendAllError.failures` can be sent again, whatever the source has done with its objects since.

import { describe, expect, it } from "vitest";
import { type ProducerRecord, type ProducerRecords, SendAllError } from "kafka-wire";
import { range } from "../../support/lists.ts";
import { catchRejection } from "../../support/promises.ts";
import {
  MISTAKE,
  NO_CREATION,
  type Options,
  placeOn,
  type ProducerDeployment,
  withProducer,
} from "./fixtures.ts";

const encode = (text: string) => new TextEncoder().encode(text);

/** The record with this index, as each source yields it. */
function createRecord(index: number, topic = "orders") {
  const headers = [{ key: "h", value: encode(`h${index}`) }];
  return { topic, key: encode(`k${index}`), value: encode(`v${index}`), headers };
}

/** Yields ten records in the same object and buffers, and overwrites those when it ends. */
function* reuseEverything(topic = "orders") {
  const record = createRecord(0, topic);
  const buffers = [record.key, record.value, record.headers[0]!.value];
  try {
    for (const index of range(10)) {
      for (const buffer of buffers) buffer.set(encode(`${index}`), 1);
      yield record;
    }
  } finally {
    for (const buffer of buffers) buffer.fill(0);
    Object.assign(record, { topic: "other" }).headers.pop();
  }
}

async function catchFailures(t: ProducerDeployment, source: ProducerRecords) {
  const error = await catchRejection(t.producer.sendAll(source));
  expect(error).toBeInstanceOf(SendAllError);
  return (error as SendAllError).failures;
}

const deny = (t: ProducerDeployment) => t.fail("Produce", "TOPIC_AUTHORIZATION_FAILED");

describe("a failed record of sendAll has its original contents", () => {
  const failures: [string, Options, (t: ProducerDeployment) => unknown, number[]][] = [
    ["the broker rejects it", {}, deny, range(10)],
    ["the broker rejects its compressed batch", { compressionType: "gzip" }, deny, range(10)],
    [
      "it expires",
      { deliveryTimeoutMs: 2_000, cluster: placeOn(1, 2, 3) },
      (t) => t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: Infinity }),
      range(10),
    ],
    [
      "its topic is missing",
      { cluster: NO_CREATION },
      (t) => t.cluster.deleteTopic("orders"),
      range(10),
    ],
    [
      "the partitioner throws",
      {
        partitioner: () => {
          throw MISTAKE;
        },
      },
      () => {},
      range(10),
    ],
    [
      "the partitioner transfers its bytes",
      { partitioner: ({ value }) => ((value!.buffer as ArrayBuffer).transfer(), 0) },
      () => {},
      range(10),
    ],
    ["it is too large to be buffered", { maxRequestSize: 70 }, () => {}, [0]],
  ];
  for (const [cause, options, breakCluster, indexes] of failures) {
    it(`if ${cause}`, () =>
      withProducer(options, async (t) => {
        breakCluster(t);
        const failures = await catchFailures(t, reuseEverything());
        expect(failures.map(({ index, record }) => [index, record]))
          .toEqual(indexes.map((index) => [index, createRecord(index)]));
      }));
  }

  it("if the records of one batch expire one after another", () =>
    withProducer({ deliveryTimeoutMs: 2_000, lingerMs: 500 }, async (t) => {
      t.fail("Produce", "NOT_ENOUGH_REPLICAS", { times: Infinity });
      const failures = await catchFailures(
        t,
        async function* () {
          for (const record of reuseEverything()) yield await t.sleep(20).then(() => record);
        }(),
      );
      expect(failures.map(({ record }) => record)).toEqual(range(10).map((i) => createRecord(i)));
    }));

  it("after the caller has reused an array's buffers, and the producer its own", () =>
    withProducer({}, async (t) => {
      deny(t);
      const records = range(10).map((index) => createRecord(index));
      const failures = await catchFailures(t, records);
      for (const { value } of records) value.fill(120);
      await t.producer.sendAll(records);
      await t.producer.sendAll(failures.map(({ record }) => record));
      expect(await t.readLog()).toBe("xx".repeat(10) + "v0v1v2v3v4v5v6v7v8v9");
    }));

  it("with strings, headers as an object, and the getters of a class", () =>
    withProducer({}, async (t) => {
      class Line {
        index = 0;
        get topic() {
          return "orders";
        }
        get value() {
          return `${this.index}`;
        }
      }
      const line = Object.defineProperty(new Line(), "index", { enumerable: false });
      const plain = {
        topic: "orders",
        value: "",
        headers: { a: "", b: encode("0") },
        timestamp: 0,
      };
      deny(t);
      const failures = await catchFailures(
        t,
        function* () {
          for (const index of range(2)) {
            Object.assign(plain.headers, { a: `${index}` }).b.set(encode(`${index}`));
            yield Object.assign(plain, { value: `${index}`, timestamp: index });
            yield Object.assign(line, { index });
          }
        }(),
      );
      expect(failures.map(({ record }) => record)).toStrictEqual(
        range(2).flatMap((i) => [
          {
            topic: "orders",
            value: `${i}`,
            headers: { a: `${i}`, b: encode(`${i}`) },
            timestamp: i,
          },
          { topic: "orders", value: `${i}` },
        ]),
      );
    }));

  for (const isWaiting of [false, true]) {
    it(`in any mix of forms, if it has ${isWaiting ? "waited for metadata" : "been in a batch"}`, () =>
      withProducer({ cluster: NO_CREATION }, async (t) => {
        const binary = Uint8Array.of(255);
        const records = [
          {},
          { key: null },
          { key: "\ufeffk" },
          { key: binary },
          { value: binary },
          { value: null },
          { partition: 0 },
          { timestamp: 5 },
          { timestamp: 5n },
          { headers: [] },
          { headers: {} },
          { headers: { a: "é" } },
          { headers: { a: binary } },
          { headers: { ["__proto__"]: null } },
          { headers: [{ key: "a", value: "" }, { key: "a", value: binary }] },
        ].flatMap((fields) => range(2).map(() => ({ topic: "orders", value: "v", ...fields })));
        if (isWaiting) t.cluster.deleteTopic("orders");
        else await t.producer.send(records[0]!);
        t.fail("Produce", "TOPIC_AUTHORIZATION_FAILED", { times: Infinity });
        expect((await catchFailures(t, records)).map(({ record }) => record)).toStrictEqual(
          records,
        );
      }));
  }

  it("if it differs from the previous record only in the type of its value", () =>
    withProducer({}, async (t) => {
      const records = ["a", Uint8Array.of(255), "b"].map((value) => ({ topic: "orders", value }));
      deny(t);
      expect((await catchFailures(t, records)).map(({ record }) => record)).toStrictEqual(records);
    }));

  it("with inherited fields, the class of its bytes, and what a getter has returned", () =>
    withProducer({}, async (t) => {
      class Bytes extends Uint8Array {}
      let count = 0;
      const get = () => `${count++}`;
      const defaults = { topic: "orders", key: Bytes.of(1), headers: { a: Bytes.of(2) } };
      const record = Object.create(defaults, { value: { get, enumerable: true } });
      deny(t);
      const failures = await catchFailures(t, [record, record]);
      expect(failures.map(({ record }) => record))
        .toStrictEqual(["0", "1"].map((value) => ({ ...defaults, value })));
      await t.producer.sendAll([record, record]);
      expect(await t.readLog()).toBe("23");
    }));

  it("if all of its fields are getters of a class", () =>
    withProducer({}, async (t) => {
      const fields = { ...createRecord(0), partition: 0, timestamp: 5 };
      // Like the getters of a class, these are inherited and not enumerable.
      const prototype = {};
      for (const [name, value] of Object.entries(fields)) {
        Object.defineProperty(prototype, name, { get: () => value });
      }
      deny(t);
      const failures = await catchFailures(t, [Object.create(prototype)]);
      expect(failures.map(({ record }) => record)).toStrictEqual([fields]);
    }));

  const invalid: [string, unknown][] = [
    ["null", null],
    ["an unknown field", { topic: "orders", value: "a", partitionKey: "b" }],
    ["headers in a Map", { topic: "orders", value: "a", headers: new Map([["b", "c"]]) }],
    ["a header without a value", { topic: "orders", value: "a", headers: [{ key: "b", v: "c" }] }],
  ];
  for (const [name, record] of invalid) {
    it(`and stays invalid: ${name}`, () =>
      withProducer({}, async (t) => {
        const [failure] = await catchFailures(t, [record as ProducerRecord]);
        expect([failure!.error.reason, failure!.record]).toEqual(["INVALID_RECORD", record]);
      }));
  }
});
