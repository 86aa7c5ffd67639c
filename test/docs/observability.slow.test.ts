// Runs the examples for OpenTelemetry and Prometheus with the real packages.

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
import { register } from "prom-client";
import { describe, expect } from "vitest";
import { registerLag, registerMetrics } from "../../docs/examples/service/metrics.ts";
import "../../docs/examples/service/tracing.ts";
import { EAGER, scenario, TWO_TOPICS } from "../client/consumer/harness.ts";

const exporter = new InMemorySpanExporter();
const propagators = [new W3CTraceContextPropagator(), new W3CBaggagePropagator()];
otel.trace.setGlobalTracerProvider(
  new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }),
);
otel.context.setGlobalContextManager(new AsyncLocalStorageContextManager());
otel.propagation.setGlobalPropagator(new CompositePropagator({ propagators }));
const tracer = otel.trace.getTracer("test");

const listSpans = (name: string) => exporter.getFinishedSpans().filter((it) => it.name === name);
const getId = (span: Pick<otel.Span, "spanContext">) => span.spanContext().spanId;

describe("the OpenTelemetry example", () => {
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
    await t.until(() => listSpans("process orders").length === 2);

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
});

describe("the Prometheus example", () => {
  scenario("reports the current values at each scrape, and no lag that is unknown", async (t) => {
    const producer = await t.connectProducer();
    const reader = await t.connect(EAGER);
    registerMetrics("producer", producer);
    registerMetrics("consumer", reader.consumer);
    registerLag(reader.consumer);
    const scrape = async () => (await register.metrics()).split("\n");

    for (const value of "abc") await producer.send({ topic: "orders", partition: 0, value });
    await t.until(() => reader.consumer.assignment()[0]?.lag === 3n);
    expect(await scrape()).toEqual(expect.arrayContaining([
      "kafka_producer_records_sent_total 3",
      `kafka_producer_request_seconds_total ${producer.metrics().requestTimeMs / 1000}`,
      "# TYPE kafka_producer_buffered_bytes gauge",
      "kafka_consumer_records_consumed_total 0",
      'kafka_consumer_lag{topic="orders",partition="0"} 3',
    ]));

    reader.read();
    await t.until(() => reader.records.length === 3);
    reader.isolate();
    await t.sleep(15_000);
    const lines = await scrape();
    expect(lines).toContain("kafka_producer_records_sent_total 3");
    expect(lines).toContain("kafka_consumer_records_consumed_total 3");
    expect(lines.filter((line) => line.startsWith("kafka_consumer_lag"))).toEqual([]);
    reader.network.heal();
  });
});
