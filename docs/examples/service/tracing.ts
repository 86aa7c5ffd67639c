// Creates an OpenTelemetry span for each `send`, and for each call of a `forEach` handler. Import this
// file once, and set up the OpenTelemetry SDK as usual.

import { subscribe } from "node:diagnostics_channel";
import * as otel from "@opentelemetry/api";
import type { ProcessTrace, SendTrace } from "kafka-wire";

const tracer = otel.trace.getTracer("kafka-wire");

traceChannel("kafka-wire:send", ({ record: { topic }, headers }: SendTrace) => {
  const span = tracer.startSpan(`send ${topic}`, {
    kind: otel.SpanKind.PRODUCER,
    attributes: { "messaging.system": "kafka", "messaging.destination.name": topic },
  });
  otel.propagation.inject(otel.trace.setSpan(otel.context.active(), span), headers);
  return span;
});

traceChannel("kafka-wire:process", (message: ProcessTrace) => {
  const { topic, partition, offset, headers } = message.records[0]!;
  const carrier = Object.fromEntries(headers.map(({ key, value }) => [key, value?.toString()]));
  const received = otel.propagation.extract(otel.ROOT_CONTEXT, carrier);
  const sender = otel.trace.getSpanContext(received);
  const span = tracer.startSpan(`process ${topic}`, {
    kind: otel.SpanKind.CONSUMER,
    root: true,
    links: sender ? [{ context: sender }] : [],
    attributes: {
      "messaging.system": "kafka",
      "messaging.destination.name": topic,
      "messaging.destination.partition.id": `${partition}`,
      "messaging.kafka.offset": Number(offset),
      "messaging.consumer.group.name": message.groupId,
    },
  });
  // The spans that the handler creates become children of this one.
  message.handler = otel.context.bind(otel.trace.setSpan(received, span), message.handler);
  return span;
});

function traceChannel<Message>(name: string, startSpan: (message: Message) => otel.Span): void {
  const spans = new WeakMap<object, otel.Span>();
  subscribe(`tracing:${name}:start`, (message) => {
    spans.set(message as object, startSpan(message as Message));
  });
  subscribe(`tracing:${name}:error`, (message) => {
    const span = spans.get(message as object);
    span?.setStatus({ code: otel.SpanStatusCode.ERROR });
    span?.recordException((message as { error: Error }).error ?? "undefined");
  });
  subscribe(`tracing:${name}:asyncEnd`, (message) => spans.get(message as object)?.end());
}
