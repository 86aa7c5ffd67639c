// Turns the messages of the tracing channels into spans. The names are those of OpenTelemetry's
// semantic conventions for messaging: https://opentelemetry.io/docs/specs/semconv/messaging/kafka/

import type { ConsumerRecord, ProcessTrace } from "../client/consumer/types.ts";
import { getMessage } from "../client/machine/failure.ts";
import type { SendTrace } from "../client/producer/types.ts";
import { findTracingChannel, type TracingChannel } from "../platform/tracing.ts";
import { validateOptions } from "../protocol/options/validate.ts";
import { withFunctions } from "./checks.ts";

/** The attributes of a span or a link. OpenTelemetry ignores one that is `undefined`. */
export type SpanAttributes = { [name: string]: string | number | boolean | undefined };

/** The parts of an OpenTelemetry span that kafka-wire uses. */
export interface OpenTelemetrySpan {
  /** Adds attributes. */
  setAttributes(attributes: SpanAttributes): unknown;
  /** Sets the status. */
  setStatus(status: { code: number }): unknown;
  /** Ends the span. */
  end(): void;
}

/** The parts of the package `@opentelemetry/api`, version 1, that kafka-wire uses. */
export interface OpenTelemetryApi {
  /** The empty context. */
  readonly ROOT_CONTEXT: object;
  /** The trace API. */
  readonly trace: {
    /** Returns a tracer. */
    getTracer(name: string): {
      /** Starts a span. */
      startSpan(name: string, options: object): OpenTelemetrySpan;
    };
    /** Returns a context that has the span. */
    setSpan(context: object, span: object): object;
    /** Returns the IDs of a context's span. */
    getSpanContext(context: object): object | undefined;
  };
  /** The context API. */
  readonly context: {
    /** Returns the current context. */
    active(): object;
    /** Returns a function that runs in the context. */
    bind(context: object, target: () => unknown): () => unknown;
  };
  /** The propagation API. */
  readonly propagation: {
    /** Writes a context to headers. */
    inject(context: object, carrier: object): void;
    /** Reads a context from headers. */
    extract(context: object, carrier: object, getter: unknown): object;
  };
}

/** The values of OpenTelemetry's `SpanKind` and `SpanStatusCode`. */
const PRODUCER = 3;
const CONSUMER = 4;
const ERROR = 2;

/** As many as OpenTelemetry's SDK keeps by default. */
const MAX_LINKS = 128;

/** It is global, because a second copy of the library would create each span again. */
const SUBSCRIBED = /* @__PURE__ */ Symbol.for("kafka-wire.tracedChannels");

const HEADER_GETTER = {
  keys: (record: ConsumerRecord) => record.headers.map(({ key }) => key),
  get: (record: ConsumerRecord, key: string) => record.header(key),
};

/**
 * Creates an OpenTelemetry span for each record that a producer sends, and for each call of a
 * consumer's handler. The record's headers link the two. It applies to all clients of the process,
 * whether they have connected yet or not. A second call has no effect.
 *
 * Spans contain no keys, values, headers or error messages. If the tracer throws, the client
 * continues, and the first such error goes to `console.warn`.
 *
 * @param api The package, from `import * as otel from "@opentelemetry/api"`. Without an SDK, it
 * records nothing.
 * @throws {OptionsError} If `api` is not that package.
 * @throws {Error} If the runtime has no `node:diagnostics_channel`, like a browser.
 */
export function enableTracing(api: OpenTelemetryApi): void {
  const functions = ["trace.getTracer", "context.bind", "propagation.inject"];
  validateOptions({ api }, { api: withFunctions('the package "@opentelemetry/api"', functions) });
  const send = findTracingChannel("kafka-wire:send");
  const process = findTracingChannel("kafka-wire:process");
  if (!send || !process) {
    throw new Error(
      "Cannot enable tracing: this runtime has no node:diagnostics_channel. Use Node, Deno, Bun, " +
        "or a Worker with the nodejs_compat flag.",
    );
  }
  const globals = globalThis as { [SUBSCRIBED]?: readonly TracingChannel[] };
  if (globals[SUBSCRIBED]) return;
  // This also keeps the channels alive, which a runtime may hold only weakly.
  globals[SUBSCRIBED] = [send, process];
  const spans = new Spans(api);
  spans.follow(send, (trace: SendTrace) => spans.startSend(trace), describeResult);
  spans.follow(process, (trace: ProcessTrace) => spans.startProcess(trace), () => ({}));
}

/** The spans in progress, by the message of their trace. */
class Spans {
  readonly #api: OpenTelemetryApi;
  readonly #spans = new WeakMap<object, OpenTelemetrySpan>();
  #hasWarned = false;

  constructor(api: OpenTelemetryApi) {
    this.#api = api;
  }

  follow<Trace extends { readonly error?: unknown }>(
    channel: TracingChannel,
    start: (trace: Trace) => void,
    describeEnd: (trace: Trace) => SpanAttributes,
  ): void {
    channel.start.subscribe(this.#guard(start));
    channel.error.subscribe(this.#guard((trace: Trace) => {
      const span = this.#spans.get(trace);
      span?.setStatus({ code: ERROR });
      span?.setAttributes({ "error.type": getErrorType(trace.error) });
    }));
    channel.asyncEnd.subscribe(this.#guard((trace: Trace) => {
      const span = this.#spans.get(trace);
      span?.setAttributes(describeEnd(trace));
      span?.end();
    }));
  }

  startSend(trace: SendTrace): void {
    const api = this.#api;
    const { record: { topic, value }, headers } = trace;
    // The record has not been validated yet.
    const span = this.#start(trace, "send", typeof topic === "string" ? topic : undefined, {
      kind: PRODUCER,
      attributes: { "messaging.kafka.message.tombstone": value === null || undefined },
    });
    api.propagation.inject(api.trace.setSpan(api.context.active(), span), headers);
    // A record that is sent on must not keep the state of its previous trace.
    if (headers["traceparent"]) headers["tracestate"] ??= undefined;
  }

  startProcess(trace: ProcessTrace): void {
    const api = this.#api;
    const { records, isBatch } = trace;
    const first = records[0]!;
    const topic = records.every((it) => it.topic === first.topic) ? first.topic : undefined;
    const isOnePartition = topic !== undefined &&
      records.every((it) => it.partition === first.partition);

    const links: object[] = [];
    // A single record passes its baggage on to the handler. Those of a batch may disagree.
    let parent = api.ROOT_CONTEXT;
    for (const record of records) {
      const received = api.propagation.extract(api.ROOT_CONTEXT, record, HEADER_GETTER);
      if (!isBatch) parent = received;
      const context = api.trace.getSpanContext(received);
      if (context) links.push({ context, attributes: describePlace(record) });
      if (links.length === MAX_LINKS) break;
    }

    const contents = isBatch
      ? {
        "messaging.batch.message_count": records.length,
        "messaging.destination.partition.id": isOnePartition ? `${first.partition}` : undefined,
      }
      : {
        ...describePlace(first),
        "messaging.kafka.message.tombstone": first.value === null || undefined,
      };
    const span = this.#start(trace, "process", topic, {
      kind: CONSUMER,
      // Otherwise all spans of a loop would be children of the span in which it was started.
      root: true,
      links,
      attributes: { ...contents, "messaging.consumer.group.name": trace.groupId },
    });
    trace.handler = api.context.bind(api.trace.setSpan(parent, span), trace.handler);
  }

  #start(
    trace: SendTrace | ProcessTrace,
    operation: "send" | "process",
    topic: string | undefined,
    options: { kind: number; root?: boolean; links?: object[]; attributes: SpanAttributes },
  ): OpenTelemetrySpan {
    const attributes = {
      "messaging.system": "kafka",
      "messaging.operation.name": operation,
      "messaging.operation.type": operation,
      "messaging.destination.name": topic,
      "messaging.client.id": trace.clientId ?? undefined,
      ...options.attributes,
    };
    const name = topic === undefined ? operation : `${operation} ${topic}`;
    // The tracer is looked up each time, because the application can set up or replace its SDK later.
    const tracer = this.#api.trace.getTracer("kafka-wire");
    const span = tracer.startSpan(name, { ...options, attributes });
    this.#spans.set(trace, span);
    return span;
  }

  /** An exception in a subscriber would be an uncaught exception of the process. */
  #guard<Trace>(subscriber: (trace: Trace) => void): (trace: Trace) => void {
    return (trace) => {
      try {
        subscriber(trace);
      } catch (error) {
        if (this.#hasWarned) return;
        this.#hasWarned = true;
        console.warn(`kafka-wire: Tracing has failed, so spans are missing: ${getMessage(error)}`);
      }
    };
  }
}

function describeResult({ result }: SendTrace): SpanAttributes {
  return result ? describePlace(result) : {};
}

function describePlace(
  { topic, partition, offset }: Pick<ConsumerRecord, "topic" | "partition" | "offset">,
): SpanAttributes {
  return {
    "messaging.destination.name": topic,
    "messaging.destination.partition.id": `${partition}`,
    // With `acks: 0`, the offset is unknown.
    "messaging.kafka.offset": offset < 0n ? undefined : Number(offset),
  };
}

/** Leaves out the message, because a handler's error can quote the record, as `JSON.parse` does. */
function getErrorType(error: unknown): string {
  const { name, reason } = Object(error);
  const type = name === "ClientError" ? reason : name;
  return typeof type === "string" ? type : "_OTHER";
}
