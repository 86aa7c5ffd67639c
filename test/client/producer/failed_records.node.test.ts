// `SendAllError.failures` keeps its contents with Node's buffers and diagnostics channels too.

import { Buffer } from "node:buffer";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { describe, expect, it, onTestFinished } from "vitest";
import type { SendAllError, SendTrace } from "kafka-wire";
import { catchRejection } from "../../support/promises.ts";
import { withProducer } from "./fixtures.ts";

function* reuseBuffer() {
  const buffer = Buffer.alloc(1);
  for (const text of "abc") {
    buffer.write(text);
    yield { topic: "orders", key: buffer, value: buffer, headers: { h: buffer } };
  }
  buffer.write("x");
}

function expectFailuresToBeSentAgain(): Promise<void> {
  return withProducer({}, async (t) => {
    t.fail("Produce", "TOPIC_AUTHORIZATION_FAILED");
    const { failures } = await catchRejection(t.producer.sendAll(reuseBuffer())) as SendAllError;
    await t.producer.sendAll(failures.map(({ record }) => record));
    expect(await t.cluster.readRecords("orders")).toMatchObject(
      [..."abc"].map((text) => ({ key: text, value: text, headers: { h: text } })),
    );
  });
}

describe("a failed record of sendAll has its original contents", () => {
  it("if the source reuses a Buffer", expectFailuresToBeSentAgain);

  it("if the records are traced", () => {
    const [name, listener] = ["tracing:kafka-wire:send:start", () => {}];
    subscribe(name, listener);
    onTestFinished(() => void unsubscribe(name, listener));
    return expectFailuresToBeSentAgain();
  });

  it("without the headers that a tracing subscriber has added", () =>
    withProducer({}, async (t) => {
      const name = "tracing:kafka-wire:send:start";
      const listener = (trace: unknown) => (trace as SendTrace).headers["id"] = "new";
      subscribe(name, listener);
      onTestFinished(() => void unsubscribe(name, listener));
      t.fail("Produce", "TOPIC_AUTHORIZATION_FAILED");
      const record = { topic: "orders", value: "a", headers: { source: "shop" } };
      const { failures } = await catchRejection(t.producer.sendAll([record])) as SendAllError;
      expect(failures.map((it) => it.record)).toEqual([record]);
    }));
});
