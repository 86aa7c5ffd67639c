// Turns the messages of the tracing channels into spans. The names are those of OpenTelemetry's
// semantic conventions for messaging, in version 1.43.

import type { ConsumerRecord, ProcessTrace } from "../client/consumer/types.ts";
import { getMessage } from "../client/machine/failure.ts";
import type { ProducerRecord, SendTrace } from "../client/producer/types.ts";
import { findTracingChannel, type TracingChannel } from "../platform/tracing.ts";
import { aBoolean, validateOptions } from "../protocol/options/validate.ts";
import { isBytes } from "../protocol/wire/mod.ts";
import { withFunctions } from "./checks.ts";

/**
 * The attributes of a span or a link. OpenTelemetry ignores one that is `undefined`.
 *
 * @experimental
 */
export type SpanAttributes = { [name: string]: string | number | boolean | undefined };

/**
 * The parts of an OpenTelemetry span that kafka-wire uses.
 *
 * @experimental
 */
export interface OpenTelemetrySpan {
  /** Adds attributes. */
  setAttributes(attributes: SpanAttributes): unknown;
  /** Sets the status. */
  setStatus(status: { code: number }): unknown;
  /** Ends the span. */
  end(): void;
}

/**
 * The parts of the package `@opentelemetry/api`, version 1, that kafka-wire uses.
 *
 * @experimental
 */
export interface OpenTelemetryApi {
  /** The empty context. */
  readonly ROOT_CONTEXT: object;
  /** The trace API. */
  readonly trace: {
    /** Returns a tracer. */
    getTracer(name: string): {
      /** Starts a span. */
      startSpan(name: string, options: object, context?: object): OpenTelemetrySpan;
    };
    /** Returns a context that has the span. */
    setSpan(context: object, span: object): object;
    /** Returns the IDs of a context's span. */
    getSpanContext(context: object): object | undefined;
    /** Returns whether those IDs belong to a trace. */
    isSpanContextValid(spanContext: object): boolean;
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

/**
 * The options of `enableTracing`.
 *
 * @experimental
 */
export interface TracingOptions {
  /**
   * Whether the handler of a single record starts a new trace that only links to the record's
   * sender, as the handler of a batch does. Default `false`: its span is a child of the sender's.
   * OpenTelemetry's instrumentation of amqplib has the same option.
   */
  readonly useLinksForConsume?: boolean | undefined;
}

/** The values of OpenTelemetry's `SpanKind` and `SpanStatusCode`. */
const PRODUCER = 3;
const CONSUMER = 4;
const ERROR = 2;

/** As many as OpenTelemetry's SDK keeps by default. */
const MAX_LINKS = 128;

/** It is global, because a second copy of the library would create each span again. */
const SUBSCRIBED = /* @__PURE__ */ Symbol.for("kafka-wire.tracedChannels");

interface Subscription {
  /** Keeps the channels alive, which a runtime may hold only weakly. */
  readonly channels: readonly TracingChannel[];
  readonly spans: Spans;
}

const decoder = /* @__PURE__ */ new TextDecoder();

const HEADER_GETTER = {
  keys: (headers: Map<string, unknown>) => [...headers.keys()],
  get(headers: Map<string, unknown>, key: string): string | undefined {
    const value = headers.get(key);
    if (isBytes(value)) return decoder.decode(value);
    return typeof value === "string" ? value : undefined;
  },
};

/**
 * Creates an OpenTelemetry span for each record that a producer sends, and for each call of a
 * consumer's handler. It applies to all clients of the process, whether they have connected yet or
 * not. A second call only changes the options that it names.
 *
 * The record's headers carry the trace. A send is a child of the active span. If there is none, it
 * continues the trace that is already in those headers. The handler of a single record is a child of
 * the send, and the handler of a batch starts a new trace with links to the sends.
 *
 * Spans contain no keys, values, headers or error messages. If the tracer throws, the client
 * continues, and the first such error goes to `console.warn`.
 *
 * @param api The package, from `import * as otel from "@opentelemetry/api"`. Without an SDK, it
 * records nothing.
 * @throws {OptionsError} If `api` is not that package, or an option is invalid.
 * @throws {Error} If the runtime has no `node:diagnostics_channel`, like a browser.
 * @experimental
 */
export function enableTracing(api: OpenTelemetryApi, options: TracingOptions = {}): void {
  const functions = ["trace.getTracer", "context.bind", "propagation.inject"];
  validateOptions({ api }, { api: withFunctions('the package "@opentelemetry/api"', functions) });
  validateOptions(options, { useLinksForConsume: aBoolean });
  const send = findTracingChannel("kafka-wire:send");
  const process = findTracingChannel("kafka-wire:process");
  if (!send || !process) {
    throw new Error(
      "Cannot enable tracing: this runtime has no node:diagnostics_channel. Use Node, Deno, Bun, " +
        "or a Worker with the nodejs_compat flag and a compatibility date from 2024-09-23.",
    );
  }
  const globals = globalThis as { [SUBSCRIBED]?: Subscription };
  if (globals[SUBSCRIBED]) return globals[SUBSCRIBED].spans.configure(options);
  const spans = new Spans(api);
  spans.configure(options);
  globals[SUBSCRIBED] = { channels: [send, process], spans };
  spans.follow(send, (trace: SendTrace) => spans.startSend(trace), describeResult);
  spans.follow(process, (trace: ProcessTrace) => spans.startProcess(trace), () => ({}));
}

/** The spans in progress, by the message of their trace. */
class Spans {
  readonly #api: OpenTelemetryApi;
  readonly #spans = new WeakMap<object, OpenTelemetrySpan>();
  #useLinksForConsume = false;
  #hasWarned = false;

  constructor(api: OpenTelemetryApi) {
    this.#api = api;
  }

  configure({ useLinksForConsume = this.#useLinksForConsume }: TracingOptions): void {
    this.#useLinksForConsume = useLinksForConsume;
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
    const { record, headers } = trace;
    const { topic, value } = record;
    const active = api.context.active();
    const stored = this.#findSpanContext(this.#extract(api.ROOT_CONTEXT, record));
    // The active span wins, because a handler forwards a record with the headers that it came with.
    const parent = this.#findSpanContext(active) ? active : this.#extract(active, record);
    // The record has not been validated yet.
    const span = this.#start(trace, "send", typeof topic === "string" ? topic : undefined, parent, {
      kind: PRODUCER,
      // If the active span has won, only this link leads to the record's previous trace.
      links: stored ? [{ context: stored }] : [],
      attributes: { "messaging.kafka.message.tombstone": value === null || undefined },
    });
    api.propagation.inject(api.trace.setSpan(parent, span), headers);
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
    // A single record passes its trace and baggage on to the handler. Those of a batch may disagree.
    // The active context is never the parent, because it is the one in which the loop was started.
    let parent = api.ROOT_CONTEXT;
    for (const record of records) {
      const received = this.#extract(api.ROOT_CONTEXT, record);
      if (!isBatch) parent = received;
      const context = this.#findSpanContext(received);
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
    const span = this.#start(trace, "process", topic, parent, {
      kind: CONSUMER,
      root: this.#useLinksForConsume,
      // The conventions ask for a link even to the parent.
      links,
      attributes: { ...contents, "messaging.consumer.group.name": trace.groupId },
    });
    trace.handler = api.context.bind(api.trace.setSpan(parent, span), trace.handler);
  }

  /** Adds what a record's headers carry to a context. The headers may not have been validated. */
  #extract(context: object, { headers }: Pick<ProducerRecord, "headers">): object {
    const entries: [string, unknown][] = Array.isArray(headers)
      ? headers.map((header) => [header?.key, header?.value])
      : Object.entries(headers ?? {});
    // Of several headers with one key, the last counts, as in `record.header`.
    const carrier = new Map(entries.filter(([, value]) => value !== undefined));
    return this.#api.propagation.extract(context, carrier, HEADER_GETTER);
  }

  /** Ignores a span that belongs to no trace, such as one from a tracer without an SDK. */
  #findSpanContext(context: object): object | undefined {
    const { trace } = this.#api;
    const spanContext = trace.getSpanContext(context);
    return spanContext && trace.isSpanContextValid(spanContext) ? spanContext : undefined;
  }

  #start(
    trace: SendTrace | ProcessTrace,
    operation: "send" | "process",
    topic: string | undefined,
    parent: object,
    options: { kind: number; root?: boolean; links: object[]; attributes: SpanAttributes },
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
    const span = tracer.startSpan(name, { ...options, attributes }, parent);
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
