// Partitioners, compressors and getters that call the producer, change the record or never finish.

import { describe, expect, it } from "vitest";
import type { Producer } from "kafka-wire";
import { range } from "../../support/lists.ts";
import { catchClientError, hang } from "../../support/promises.ts";
import { splitSweep } from "../../support/slow.ts";
import { type Outcome, placeOn, summarize, toOutcome, withProducer } from "./fixtures.ts";
import { storedZstd } from "../../interop/stored_zstd.ts";

function detach(bytes: Uint8Array): void {
  structuredClone(bytes, { transfer: [bytes.buffer as ArrayBuffer] });
}

describe("a producer's compressor", () => {
  it("is called again if it has not finished within requestTimeoutMs", () =>
    withProducer({ cluster: placeOn(1) }, async (t) => {
      let calls = 0;
      const compressors = {
        zstd: (bytes: Uint8Array) => calls++ === 0 ? hang() : storedZstd(bytes),
      };
      t.producer = await t.connectProducer({ compressionType: "zstd", compressors });
      expect([await t.send("a"), await t.send("b")]).toEqual([[0], [1]]);
    }));

  it("is named as the cause of a delivery timeout, and does not keep a transaction from aborting", () =>
    withProducer({
      transactionalId: "t",
      compressionType: "zstd",
      compressors: { zstd: hang },
      deliveryTimeoutMs: 40_000,
    }, async (t) => {
      const writing = t.producer.transaction((it) => it.send({ topic: "orders", value: "a" }));
      expect((await catchClientError(writing)).message).toContain(
        "zstd compressor has not finished",
      );
      expect(await t.producer.transaction(() => "committed")).toBe("committed");
    }));
});

describe("a producer's partitioner", () => {
  it("can send a record, which follows those that have waited for metadata", () =>
    withProducer({}, async (t) => {
      const producer: Producer = t.producer = await t.connectProducer({
        lingerMs: 60_000,
        partitioner: ({ key }) => {
          if (key) producer.send({ topic: "orders", value: "c" });
          return 0;
        },
      });
      t.send("a", { key: "k" });
      t.send("b");
      await producer.flush();
      expect(await t.readLog()).toBe("abc");
    }));

  it("receives bytes that it can keep, and that have their own buffer", () =>
    withProducer({}, async (t) => {
      const buffers: ArrayBufferLike[] = [];
      t.producer = await t.connectProducer({
        partitioner: ({ key, value }) => (buffers.push(key!.buffer, value!.buffer), 0),
      });
      for (const value of "abc") await t.send(value, { key: "k" });
      expect(buffers.map((it) => new TextDecoder().decode(it)).join("")).toBe("kakbkc");
    }));

  it("fails only its own record if it resizes the value", () =>
    withProducer({}, async (t) => {
      const buffer = new ArrayBuffer(1, { maxByteLength: 20 });
      t.producer = await t.connectProducer({
        partitioner: ({ key }) => {
          if (key) buffer.resize(20);
          return 0;
        },
      });
      await t.send("a"); // A record that waits for metadata is copied.
      const resized = { key: "k", value: new Uint8Array(buffer) };
      const sends = [t.send("b"), t.send("x", resized), t.send("c")];
      expect((await Promise.all(sends)).flat()).toEqual([1, "PARTITIONER_FAILED no", 2]);
      expect(await t.readLog()).toBe("abc");
    }));

  for (const field of ["key", "value"] as const) {
    it(`fails only its own record if it transfers the ${field}`, () =>
      withProducer({
        partitioner: (record) => (record.key && detach(record[field]!), 0),
      }, async (t) => {
        const sends = [t.send("a"), t.send("x", { key: "k" }), t.send("b", { value: null })];
        expect((await Promise.all(sends)).flat()).toEqual([0, "PARTITIONER_FAILED no", 1]);
        expect(await t.readLog()).toBe("a");
      }));
  }
});

describe("a getter of a record", () => {
  it("fails only that record if it transfers the value", () =>
    withProducer({}, async (t) => {
      await t.send("a");
      const value = Uint8Array.of(120);
      const headers = {
        get name() {
          detach(value);
          return "";
        },
      };
      const outcomes = await Promise.all([t.send("b"), t.send("x", { value, headers })]);
      expect(outcomes.flat()).toEqual([1, "INVALID_RECORD no"]);
    }));

  it("can send another record", () =>
    withProducer({}, async (t) => {
      await t.send("a");
      const sendAnother = () => (t.send("b", { key: "other key" }), "2");
      const headers = [
        { key: "first", value: "1" },
        {
          key: "second",
          get value() {
            return sendAnother();
          },
        },
      ];
      await t.send("c", { key: "k", headers });
      expect((await t.cluster.readRecords("orders")).slice(1)).toMatchObject([
        { key: "other key", value: "b" },
        { key: "k", value: "c", headers: { first: "1", second: "2" } },
      ]);
    }));

  it("aborts the transaction whatever it throws", () =>
    withProducer({ transactionalId: "t" }, async (t) => {
      const writing = t.producer.transaction((transaction) => {
        transaction.send({ topic: "orders", value: "a" });
        transaction.send({
          topic: "orders",
          get value(): string {
            throw undefined;
          },
        });
      });
      expect(summarize(await catchClientError(writing))).toBe("INVALID_RECORD no");
      expect(await t.readLog()).toBe("");
    }));
});

describe("a transaction's callback", () => {
  for (const [mark, delays] of splitSweep(range(20), 5)) {
    it(`has its record rejected at whichever step of close() it sends${mark}`, () =>
      withProducer({}, async (t) => {
        for (const steps of delays) {
          const producer = await t.connectProducer({ transactionalId: "t" });
          await producer.transaction((it) => it.send({ topic: "orders", value: "a" }));
          let outcome: Outcome = "pending";
          await catchClientError(producer.transaction(async (transaction) => {
            producer.close({ timeoutMs: 0 });
            for (let i = 0; i < steps; i++) await undefined;
            outcome = await toOutcome(transaction.send({ topic: "orders", value: `x${steps};` }));
          }));
          await t.sleep(10);
          const isWritten = (await t.readLog()).includes(`x${steps};`);
          expect(outcome, `after ${steps} steps`).toMatch(isWritten ? / maybe$/ : / (no|maybe)$/);
        }
      }));
  }
});
