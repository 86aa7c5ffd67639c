// Runs with the real packages. It needs a process of its own, because tracing cannot be turned off.

import * as otel from "@opentelemetry/api";
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks";
import {
  CompositePropagator,
  W3CBaggagePropagator,
  W3CTraceContextPropagator,
} from "@opentelemetry/core";
import {
  BasicTracerProvider,
  InMemorySpanExporter,
  SimpleSpanProcessor,
} from "@opentelemetry/sdk-trace-base";
import { describe, expect, it } from "vitest";
import { type ConsumerRecord, OptionsError } from "kafka-wire";
import { enableTracing } from "kafka-wire/telemetry";
import { traceHandler } from "../../codec/client/consumer/shared/tracing.ts";
import { EAGER } from "../client/consumer/fixtures.ts";
import { withoutBuiltins } from "../support/builtins.ts";
import { scenario, TWO_TOPICS } from "../support/kit.ts";
import { range } from "../support/lists.ts";
import { captureWarnings } from "../support/warnings.ts";
import { loadCopy } from "./copy.ts";

// Before the SDK is set up, as an application may do it.
enableTracing(otel);

const exporter = new InMemorySpanExporter();
const propagators = [new W3CTraceContextPropagator(), new W3CBaggagePropagator()];
const propagator = new CompositePropagator({ propagators });
const processor = new SimpleSpanProcessor(exporter);
otel.trace.setGlobalTracerProvider(new BasicTracerProvider({ spanProcessors: [processor] }));
otel.context.setGlobalContextManager(new AsyncLocalStorageContextManager());
otel.propagation.setGlobalPropagator(propagator);
const tracer = otel.trace.getTracer("test");

const listSpans = (name: string) => exporter.getFinishedSpans().filter((it) => it.name === name);
const getId = (span: Pick<otel.Span, "spanContext">) => span.spanContext().spanId;

describe("enableTracing", () => {
  scenario("links each record's span to its sender's, and nests the handler's spans", async (t) => {
    const producer = await t.connectProducer();
    exporter.reset();
    const request = tracer.startSpan("request");
    const baggage = otel.propagation.createBaggage({ tenant: { value: "acme" } });
    const context = otel.trace.setSpan(
      otel.propagation.setBaggage(otel.ROOT_CONTEXT, baggage),
      request,
    );
    await otel.context.with(context, async () => {
      for (const partition of [0, 1]) {
        await producer.send({ topic: "orders", partition, value: "" });
      }
    });

    const tenants: unknown[] = [];
    await t.start(EAGER, async (record) => {
      await t.sleep(100); // Both handlers are running now.
      tenants.push(otel.propagation.getActiveBaggage()?.getEntry("tenant")?.value);
      tracer.startSpan(`query ${record.partition}`).end();
      await producer.send(record.toProducerRecord("refunds"));
    }, 2);
    await t.untilEqual(() => listSpans("process orders").length, 2);

    const sends = listSpans("send orders");
    expect(sends.map((it) => it.parentSpanContext?.spanId)).toEqual([
      getId(request),
      getId(request),
    ]);
    for (const span of listSpans("process orders")) {
      const partition = Number(span.attributes["messaging.destination.partition.id"]);
      expect(span.links.map(({ context }) => context.spanId)).toEqual([getId(sends[partition]!)]);
      expect(span.parentSpanContext).toBeUndefined();
      const children = exporter.getFinishedSpans()
        .filter((it) => it.parentSpanContext?.spanId === getId(span));
      expect(children.map(({ name }) => name)).toEqual([`query ${partition}`, "send refunds"]);
    }
    expect(tenants).toEqual(["acme", "acme"]);
    const forwarded = await t.cluster.readRecords("refunds");
    expect(forwarded.map(({ headers }) => headers["traceparent"]?.split("-")[2]))
      .toEqual(listSpans("send refunds").map(getId));
  }, TWO_TOPICS);

  scenario("marks the spans of a send and of a handler that fail", async (t) => {
    exporter.reset();
    const producer = await t.connectProducer();
    t.append(1);
    const reader = await t.connect(EAGER);
    await expect(reader.read(() => producer.send(undefined as never))).rejects.toThrow("topic");
    expect(exporter.getFinishedSpans()).toMatchObject([
      { kind: otel.SpanKind.PRODUCER, status: { code: otel.SpanStatusCode.ERROR } },
      { kind: otel.SpanKind.CONSUMER, status: { code: otel.SpanStatusCode.ERROR }, links: [] },
    ]);
  });

  scenario("follows the conventions, and records no contents or error messages", async (t) => {
    exporter.reset();
    const producer = await t.connectProducer({ clientId: "shop" });
    const headers = { token: "secret" };
    await producer.send({ topic: "orders", partition: 1, key: "secret", value: null, headers });
    const reader = await t.connect({ ...EAGER, clientId: "billing" });
    await expect(reader.read(({ key }) => JSON.parse(`${key}`))).rejects.toThrow("secret");

    const describe = (operation: string, clientId: string) => ({
      "messaging.system": "kafka",
      "messaging.operation.name": operation,
      "messaging.operation.type": operation,
      "messaging.client.id": clientId,
      "messaging.destination.name": "orders",
      "messaging.destination.partition.id": "1",
      "messaging.kafka.offset": 0,
      "messaging.kafka.message.tombstone": true,
    });
    const spans = exporter.getFinishedSpans();
    expect(spans.map(({ attributes }) => attributes)).toEqual([describe("send", "shop"), {
      ...describe("process", "billing"),
      "messaging.consumer.group.name": "g",
      "error.type": "SyntaxError",
    }]);
    expect(JSON.stringify(spans.map((it) => [it.events, it.status, it.links]))).not.toMatch(
      "secret",
    );
  });

  scenario("has no offset with acks 0, and the reason of a ClientError", async (t) => {
    exporter.reset();
    const producer = await t.connectProducer({ acks: 0, enableIdempotence: false });
    await producer.send({ topic: "orders", value: "" });
    await producer.close();
    await producer.send({ topic: "orders", value: "" }).catch(() => {});
    const [sent, failed] = exporter.getFinishedSpans();
    expect(Object.keys(sent!.attributes)).not.toContain("messaging.kafka.offset");
    expect(failed!.attributes["error.type"]).toBe("CLOSED");
  });

  scenario("drops the tracestate of a record's previous trace", async (t) => {
    const producer = await t.connectProducer();
    await producer.send({ topic: "orders", value: "", headers: { tracestate: "old=1" } });
    const [record] = await t.cluster.readRecords("orders");
    expect(Object.keys(record!.headers)).toEqual(["traceparent"]);
  });

  scenario("traces the handler of a share consumer", async (t) => {
    exporter.reset();
    const admin = await t.connectAdmin();
    await admin.alterConfigs({ group: "q" }, { "share.auto.offset.reset": "earliest" });
    await (await t.connectProducer()).send({ topic: "orders", value: "" });
    const consumer = await t.connectShareConsumer({ groupId: "q", topics: ["orders"] });
    await consumer.forEach(() => void consumer.close());
    expect(listSpans("process orders")).toMatchObject([{
      attributes: { "messaging.consumer.group.name": "q" },
      links: [{ context: { spanId: getId(listSpans("send orders")[0]!) } }],
    }]);
  });

  scenario("links a batch to its senders, and names what its records share", async (t) => {
    exporter.reset();
    t.append(5); // These have no sender's span.
    const producer = await t.connectProducer();
    const send = (topic: string, partition: number) =>
      producer.send({ topic, partition, value: "" });
    await Promise.all(range(0, 200).map(() => send("orders", 0)));
    await send("orders", 1);
    await send("refunds", 0);
    const reader = await t.connect({ topics: ["orders", "refunds"], until: "end" });
    await reader.read();
    const select = (topic: string, partition: number) =>
      reader.records.filter((it) => it.topic === topic && it.partition === partition);
    const [many, one, refund] = [select("orders", 0), select("orders", 1), select("refunds", 0)];
    const senders = listSpans("send orders").map(getId);
    exporter.reset();

    const active: string[] = [];
    const handler = traceHandler((records: ConsumerRecord[]) => {
      records.length = 0;
      active.push(getId(otel.trace.getActiveSpan()!));
    }, { clientId: null });
    for (const batch of [many, one, [many[0]!, ...one], [many[5]!, ...refund]]) {
      await handler([...batch]);
    }

    const spans = exporter.getFinishedSpans();
    expect(spans.map(({ name, attributes, links }) => [
      name,
      attributes["messaging.batch.message_count"],
      attributes["messaging.destination.partition.id"],
      links.length,
    ])).toEqual([
      ["process orders", 205, "0", 128],
      ["process orders", 1, "1", 1],
      ["process orders", 2, undefined, 1],
      ["process", 2, undefined, 2],
    ]);
    expect(spans[0]!.links.map(({ context }) => context.spanId)).toEqual(senders.slice(0, 128));
    expect(spans[3]!.links.map(({ attributes }) => attributes!["messaging.destination.name"]))
      .toEqual(["orders", "refunds"]);
    expect(active).toEqual(spans.map(getId));
  }, TWO_TOPICS);

  scenario("passes no record's baggage on to the handler of a batch", async (t) => {
    const headers = { baggage: "tenant=acme" };
    t.cluster.appendRecords("orders", [{ partition: 0, value: "", headers }]);
    const tenants: unknown[] = [];
    const handler = () =>
      tenants.push(otel.propagation.getActiveBaggage()?.getEntry("tenant")?.value);
    await (await t.connectConsumer({ until: "end" })).forEach(handler);
    await (await t.connectConsumer({ until: "end" })).forEachBatch(handler);
    expect(tenants).toEqual(["acme", undefined]);
  });

  scenario("creates one span after a second call, even from another copy", async (t) => {
    enableTracing(otel);
    loadCopy().enableTracing(otel);
    exporter.reset();
    await (await t.connectProducer()).send({ topic: "orders", value: "" });
    expect(exporter.getFinishedSpans()).toHaveLength(1);
  });

  scenario("warns once if the tracer or the propagator throws, and loses no record", async (t) => {
    const fail = () => {
      throw new Error("mistake");
    };
    const producer = await t.connectProducer();
    const reader = await t.start(EAGER);
    const warnings = await captureWarnings(async () => {
      const parts = Object.entries({
        onStart: processor,
        onEnd: processor,
        inject: propagator,
        extract: propagator,
      });
      for (const [index, [method, part]] of parts.entries()) {
        Reflect.set(part, method, fail);
        await producer.send({ topic: "orders", partition: 0, value: "" });
        await t.until(() => reader.records.length > index);
        Reflect.deleteProperty(part, method);
      }
    });
    expect(reader.offsets()).toEqual([0, 1, 2, 3]);
    expect(warnings).toEqual([expect.stringMatching(/Tracing has failed.*mistake/)]);
  });

  it("throws for another argument than the package, and without diagnostics_channel", async () => {
    for (const api of [undefined, {}, tracer, otel.trace, Promise.resolve(otel)]) {
      expect(() => enableTracing(api as never)).toThrow(OptionsError);
    }
    await expect(withoutBuiltins(() => enableTracing(otel))).rejects.toThrow("diagnostics_channel");
  });
});
