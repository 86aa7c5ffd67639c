import { describe, expect } from "vitest";
import { type ConsumerRecord, OptionsError } from "kafka-wire";
import { FetchServer } from "kafka-wire/messages/fetch";
import { encodeBatch } from "kafka-wire/records";
import { type Deployment, scenario, TWO_TOPICS } from "../../../support/kit.ts";
import { encodeLegacyMessage } from "../../../support/legacy_message.ts";

const encode = (text: string) => new TextEncoder().encode(text);

async function readFirst(t: Deployment, topic = "orders"): Promise<ConsumerRecord> {
  const reader = await t.connect({ topics: [topic], until: "end" });
  await reader.read();
  return reader.records[0]!;
}

describe("the bytes of a consumed record", () => {
  for (const codec of ["none", "lz4"] as const) {
    scenario(`convert to their text, with the compression ${codec}`, async (t) => {
      const headers = [{ key: "a", value: encode("é") }, { key: "b", value: encode("") }];
      const records = [{ timestamp: 0n, key: encode("42"), value: encode('["€"]'), headers }];
      t.log().append(await encodeBatch({ codec, records }));
      const record = await readFirst(t);
      expect([`${record.key}`, Number(record.key), record.value!.toString()])
        .toEqual(["42", 42, '["€"]']);
      expect(JSON.parse(record.value as never)).toEqual(["€"]);
      expect(record.headers.map(({ value }) => value!.toString())).toEqual(["é", ""]);
    });
  }

  scenario("convert to their text in the message format of Kafka 0.10", async (t) => {
    t.append(1);
    const records = encodeLegacyMessage(1, encode("paid"), { key: encode("42") });
    t.on(FetchServer, (request, next) => {
      const response = next(request);
      for (const it of response?.responses?.[0]?.partitions ?? []) {
        if (it.records?.length) Object.assign(it, { records });
      }
      return response;
    });
    const { key, value } = await readFirst(t);
    expect(`${key} ${value}`).toBe("42 paid");
  });

  scenario("convert to their text after a retry too", async (t) => {
    t.cluster.appendRecords("orders", [{ key: "42", value: "paid", headers: { id: "1" } }]);
    const reader = await t.start({}, (record) => {
      if (record.deliveryCount === 1) reader.consumer.retry(record);
    });
    await t.untilEqual(() => reader.records.length, 2);
    const { key, value, headers } = reader.records[1]!;
    expect(`${key} ${value} ${headers[0]!.value}`).toBe("42 paid 1");
  });

  scenario("stay null after a retry, so that a tombstone is still one", async (t) => {
    const headers = [{ key: "id", value: null }];
    t.log().append(
      await encodeBatch({ records: [{ timestamp: 0n, key: null, value: null, headers }] }),
    );
    const reader = await t.start({}, (record) => {
      if (record.deliveryCount === 1) reader.consumer.retry(record);
    });
    await t.untilEqual(() => reader.records.length, 2);
    expect(reader.records[1]).toMatchObject({ key: null, value: null, headers });
  });

  scenario("keep a byte order mark in every form of text, which json() skips", async (t) => {
    const text = "\ufeff[1]";
    t.cluster.appendRecords("orders", [{ value: text, headers: { h: text } }]);
    const record = await readFirst(t);
    expect([
      record.text(),
      `${record.value}`,
      record.header("h"),
      `${record.headers[0]!.value}`,
      JSON.parse(JSON.stringify(record)).valuePreview,
      (await t.cluster.readRecords("orders"))[0]!.value,
    ]).toEqual(Array(6).fill(text));
    expect(record.json<number[]>()).toEqual([1]);
  });

  scenario("take the arguments of Buffer's toString, or throw", async (t) => {
    t.cluster.appendRecords("orders", [{ key: "\ufeffa", value: "\nhi!" }]);
    const { key, value } = await readFirst(t);
    expect((["utf8", "utf-8", "hex", "base64"] as const).map((it) => value!.toString(it)))
      .toEqual(["\nhi!", "\nhi!", "0a686921", "CmhpIQ=="]);
    expect([
      value!.toString("utf8", 1),
      value!.toString("hex", -1, 2),
      value!.toString("hex", 0, -1),
    ])
      .toEqual(["hi!", "0a68", ""]);
    expect(key!.toString("UTF-8" as never)).toBe("\ufeffa");
    for (const encoding of ["latin1", "base64url", null, 16]) {
      expect(() => value!.toString(encoding as never)).toThrow(TypeError);
    }
  });

  scenario("are a Uint8Array, whose parts convert to text too", async (t) => {
    t.cluster.appendRecords("orders", ["hi!"]);
    const value = (await readFirst(t)).value!;
    const [copy, view] = [value.slice(1), value.subarray(0, 1)];
    expect([`${copy}`, copy.buffer.byteLength, view.toString("hex")]).toEqual(["i!", 2, "68"]);
    expect(value).toBeInstanceOf(Uint8Array);
    expect(new Uint8Array(value)).toStrictEqual(encode("hi!"));
    expect([...structuredClone(copy)]).toEqual([...encode("i!")]);
  });
});

describe("record.toProducerRecord", () => {
  scenario("keeps the key, value and headers, and not the partition or timestamp", async (t) => {
    const producer = await t.connectProducer();
    const headers = ["a", "tries", "a", "secret"].map((key) => ({ key, value: "1" }));
    await producer.send({
      topic: "orders",
      partition: 1,
      timestamp: 5,
      key: "k",
      value: null,
      headers,
    });
    const record = await readFirst(t);
    await producer.send(record.toProducerRecord("refunds", { tries: "2", secret: undefined }));
    const copy = await readFirst(t, "refunds");
    expect([`${copy.key}`, copy.value, copy.partition]).toEqual(["k", null, 0]);
    expect(copy.timestamp).toBeGreaterThan(5);
    expect(copy.headers.map(({ key, value }) => `${key}=${value}`)).toEqual([
      "a=1",
      "a=1",
      "tries=2",
    ]);
    expect(record.headers).toHaveLength(4);
  }, TWO_TOPICS);

  scenario("is named by the error for sending a consumed record itself", async (t) => {
    t.append(1);
    const [producer, record] = [await t.connectProducer(), await readFirst(t)];
    for (const wrong of [record, { ...record, topic: "refunds" }]) {
      await expect(producer.send(wrong)).rejects.toThrow("use record.toProducerRecord(topic)");
    }
  });

  scenario("rejects arguments whose headers it would lose", async (t) => {
    t.append(1);
    const record = await readFirst(t);
    expect(() => record.toProducerRecord({ topic: "a" } as never)).toThrow(OptionsError);
    for (const headers of [new Map([["a", "b"]]), [{ key: "a", value: "b" }]]) {
      expect(() => record.toProducerRecord("a", headers as never)).toThrow(OptionsError);
    }
  });
});
