// Sets up the OpenTelemetry SDK for an example, and prints each span as a line of JSON.

import * as otel from "@opentelemetry/api";
import { AsyncLocalStorageContextManager } from "@opentelemetry/context-async-hooks";
import { W3CTraceContextPropagator } from "@opentelemetry/core";
import { BasicTracerProvider, type SpanProcessor } from "@opentelemetry/sdk-trace-base";

const printer: SpanProcessor = {
  onStart() {},
  onEnd({ name, parentSpanContext }) {
    console.log(JSON.stringify({ span: name, parent: parentSpanContext?.spanId }));
  },
  forceFlush: () => Promise.resolve(),
  shutdown: () => Promise.resolve(),
};
otel.trace.setGlobalTracerProvider(new BasicTracerProvider({ spanProcessors: [printer] }));
otel.context.setGlobalContextManager(new AsyncLocalStorageContextManager());
otel.propagation.setGlobalPropagator(new W3CTraceContextPropagator());
