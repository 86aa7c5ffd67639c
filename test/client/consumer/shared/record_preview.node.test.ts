import { inspect } from "node:util";
import { describe, expect } from "vitest";
import type { ConsumerRecord, ProducerRecord } from "kafka-wire";
import { type Deployment, scenario } from "../../../support/kit.ts";
import { range } from "../../../support/lists.ts";

async function roundTrip(t: Deployment, record: Partial<ProducerRecord>): Promise<ConsumerRecord> {
  const producer = await t.connectProducer();
  await producer.send({ topic: "orders", partition: 0, ...record, value: record.value ?? null });
  const reader = await t.connect({ until: "end" });
  await reader.read();
  return reader.records.at(-1)!;
}

const toLogged = (record: unknown) => JSON.parse(JSON.stringify(record));

describe("a record in a log", () => {
  scenario("has its place, previews, and no header values or fields of a copy", async (t) => {
    const headers = { token: "secret" };
    const record = await roundTrip(t, { value: "paid\n", headers, timestamp: 5 });
    const expected = {
      topic: "orders",
      partition: 0,
      offset: "0",
      timestamp: 5,
      deliveryCount: 1,
      keyPreview: null,
      valuePreview: "paid\n",
      headerKeys: ["token"],
    };
    expect(toLogged(record)).toEqual(expected);
    expect(inspect({ record })).toBe(inspect({ record: expected }));
  });

  scenario("says when a value is cut or binary", async (t) => {
    const cases: [string | Uint8Array, string][] = [
      ["", ""],
      ["a".repeat(200), "a".repeat(200)],
      ["€".repeat(100_000), `${"€".repeat(66)}… (300000 bytes)`],
      [Uint8Array.of(0xff, 0x41), "0xff41 (2 bytes)"],
      [Uint8Array.of(0x41, 0xe2), "0x41e2 (2 bytes)"],
      ["\x1b[2J", "0x1b5b324a (4 bytes)"],
      [new Uint8Array(500_000), `0x${"00".repeat(16)}… (500000 bytes)`],
    ];
    for (const [value, preview] of cases) {
      expect(toLogged(await roundTrip(t, { value })).valuePreview).toBe(preview);
    }
  });

  scenario("stays short with many long headers", async (t) => {
    const headers = range(0, 500).map(() => ({ key: "k".repeat(1_000), value: null }));
    const text = JSON.stringify(await roundTrip(t, { headers }));
    expect(text).toContain("500 headers");
    expect(text.length).toBeLessThan(1_000);
  });

  scenario("works after a transfer, and when a logger has redacted the value", async (t) => {
    const record = await roundTrip(t, { value: "paid" });
    const redacted = Object.assign(Object.create(Object.getPrototypeOf(record)), record);
    redacted.value = "[Redacted]";
    expect(toLogged(redacted).valuePreview).toBe("[Redacted]");
    structuredClone(null, { transfer: [record.value!.buffer as ArrayBuffer] });
    expect(toLogged(record).valuePreview).toBe("(transferred)");
  });

  scenario("is the same for a share consumer", async (t) => {
    const admin = await t.connectAdmin();
    await admin.alterConfigs({ group: "q" }, { "share.auto.offset.reset": "earliest" });
    const expected = toLogged(await roundTrip(t, { key: "42", value: "paid" }));
    const consumer = await t.connectShareConsumer({
      groupId: "q",
      acknowledgementMode: "implicit",
    });
    const { value: record } = await consumer[Symbol.asyncIterator]().next();
    expect(toLogged(record)).toEqual(expected);
  });
});
