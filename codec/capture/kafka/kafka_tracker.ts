import { invalidOption, throwOnErrors } from "../../protocol/options/validate.ts";
import { describeKind, isBytes, type Registry } from "../../protocol/wire/mod.ts";
import type { CaptureEvent, CaptureStatistics, Direction } from "../event.ts";
import { captureLimits, type CaptureOptions, validateCaptureOptions } from "../options.ts";
import type { CaptureTime, Side, TcpChunk, TcpConnection, TcpEndpoint } from "../packet.ts";
import { createStatistics, type StatisticsCounters } from "../statistics.ts";
import { KeyStore } from "../tls/key_store.ts";
import { BrokerPorts } from "./broker_ports.ts";
import { BufferBudget } from "./buffer_budget.ts";
import type { Chunk } from "./chunk.ts";
import type { CaptureContext } from "./context.ts";
import { EventQueue, type Warning } from "./event_queue.ts";
import { FrameDecoder } from "./frame_decoder.ts";
import { RequestHistory } from "./inference.ts";
import { Timeline } from "./timeline.ts";
import { type ConnectionStart, type Endpoints, TrackedConnection } from "./tracked_connection.ts";

const NO_ENDPOINTS: Endpoints = [undefined, undefined];

/**
 * Decodes Kafka traffic that you push to it as it arrives, for example in a proxy. It splits the
 * bytes into frames, decodes them, and pairs each response with its request.
 *
 * Each method returns the events that have become ready, in order. Only the headers of record
 * batches are decoded; pass an event to {@linkcode openBatches} to get its records.
 *
 * The events do not depend on how the bytes are split into chunks, except after a gap, where the
 * boundaries help to find the next frame.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { KafkaTracker } from "kafka-wire/capture";
 * import { registry } from "kafka-wire/messages";
 *
 * // A Metadata v1 request for all topics.
 * const frame = Uint8Array.of(0, 0, 0, 14, 0, 3, 0, 1, 0, 0, 0, 7, 255, 255, 255, 255, 255, 255);
 * const events = new KafkaTracker(registry).push(1, "request", undefined, frame);
 * assert.deepEqual(events.map((event) => event.kind), ["connection", "message"]);
 * ```
 */
export class KafkaTracker {
  readonly #context: CaptureContext;
  readonly #connections = new Map<number, TrackedConnection>();
  readonly #statistics = createStatistics();

  /**
   * Creates a tracker that decodes the APIs in `registry`.
   *
   * @throws {OptionsError} If `registry` or an option is invalid.
   */
  constructor(registry: Registry, options: CaptureOptions = {}) {
    if (!Array.isArray(registry?.codecs)) {
      throwOnErrors([invalidOption("registry", "the registry of kafka-wire/messages", registry)]);
    }
    validateCaptureOptions(options);
    const limits = captureLimits(options.limits);
    const { skipped } = this.#statistics;
    const events = new EventQueue();
    const timeline = new Timeline(events, this.#statistics, limits.unpairedMs);
    const brokers = new BrokerPorts(options, skipped, timeline);
    this.#context = {
      registry,
      options,
      limits,
      decoder: new FrameDecoder(registry, options, events),
      events,
      budget: new BufferBudget(limits.totalPendingBytes),
      history: new RequestHistory(),
      timeline,
      brokers,
      keys: new KeyStore(options, limits.connections),
      skipped,
    };
    this.observe((event) => brokers.observe(event));
  }

  /** Totals that the events do not carry. The object is updated in place. */
  get statistics(): CaptureStatistics {
    return this.#statistics;
  }

  /** Calls `observer` with every later event, including those that `limits.eventsPerError` suppresses. */
  observe(observer: (event: CaptureEvent) => void): void {
    this.#context.events.observers.push(observer);
  }

  /** Describes a Kafka connection before its first bytes are pushed. Calling this is optional. */
  open(
    connection: number,
    t: CaptureTime | undefined,
    { client, server, midstream = false }: {
      /** The client's address. */
      readonly client?: TcpEndpoint | undefined;
      /** The broker's address. */
      readonly server?: TcpEndpoint | undefined;
      /** Whether the first bytes may be in the middle of a frame. Defaults to `false`. */
      readonly midstream?: boolean | undefined;
    },
  ): readonly CaptureEvent[] {
    this.#addKafka(connection, [client, server], midstream);
    return this.#flush(t);
  }

  /** Describes a connection whose protocol and client side have to be detected. */
  openUnknown(
    connection: number,
    t: CaptureTime | undefined,
    endpoints: readonly [TcpEndpoint | undefined, TcpEndpoint | undefined],
  ): readonly CaptureEvent[] {
    this.#addUndetected(connection, endpoints);
    return this.#flush(t);
  }

  /**
   * Adds the next bytes of one direction. They need not start or end at a frame boundary.
   *
   * @param connection Any number that identifies the connection.
   * @param direction Pass 0 and 1 for the two sides if you do not know which is the client.
   * @param t The time at which the bytes were sent, if known.
   * @param bytes They are copied, so you can reuse their buffer once this call returns.
   * @param origin The packet that contained the bytes, which the events then report.
   * @throws {TypeError} If `direction`, `t` or `bytes` is invalid.
   */
  push(
    connection: number,
    direction: Direction | 0 | 1,
    t: CaptureTime | undefined,
    bytes: Uint8Array,
    origin: {
      readonly packet?: number | undefined;
      readonly fileOffset?: number | undefined;
      readonly retransmitted?: boolean | undefined;
    } = {},
  ): readonly CaptureEvent[] {
    if (direction !== "request" && direction !== "response" && direction !== 0 && direction !== 1) {
      throw new TypeError(
        `Invalid direction ${String(direction)}. Pass "request", "response", 0 or 1.`,
      );
    }
    if (t !== undefined && !(Number.isFinite(t?.seconds) && Number.isFinite(t?.nanoseconds))) {
      throw new TypeError("Invalid timestamp. Pass { seconds, nanoseconds } or undefined.");
    }
    if (!isBytes(bytes)) {
      throw new TypeError(`Invalid bytes: expected Uint8Array, found ${describeKind(bytes)}.`);
    }
    // Events and incomplete frames keep views of the chunk. The `slice` of a `Buffer` would not copy.
    const chunk = { bytes: new Uint8Array(bytes), length: bytes.length, t, ...origin };
    return this.#pushChunk(connection, direction, chunk);
  }

  /** Reports that the next `length` bytes of one direction were not captured. */
  hole(
    connection: number,
    direction: Direction | 0 | 1,
    t: CaptureTime | undefined,
    length: number,
    cause: "lost-segment" | "snaplen",
  ): readonly CaptureEvent[] {
    return this.#pushChunk(connection, direction, { length, t, cause });
  }

  /**
   * Ends a connection. An incomplete frame becomes a gap, and requests without a response produce
   * a warning.
   *
   * @param by The side that ended the connection, if known.
   */
  close(
    connection: number,
    t: CaptureTime | undefined,
    how: "fin" | "reset" | "idle" | "reused" | "evicted" | "end" = "fin",
    by?: Direction | 0 | 1,
  ): readonly CaptureEvent[] {
    this.#remove(connection, t)?.close(how, by);
    return this.#flush(t);
  }

  /** Ends all connections, and returns the remaining events. */
  end(): readonly CaptureEvent[] {
    for (const number of this.#connections.keys()) this.#remove(number, undefined)!.close("end");
    this.#context.brokers.release(true);
    // The last events may advertise further ports.
    return [...this.#flush(undefined), ...this.#flush(undefined)];
  }

  /**
   * Adds bytes from an input that consists of a single connection, such as a hex dump. If they
   * contain no request, they are taken to be responses.
   *
   * @internal
   */
  pushWholeInput(side: Side, bytes: Uint8Array): readonly CaptureEvent[] {
    this.#findOrAdd(0, side).isWholeInput = true;
    return this.#pushChunk(0, side, { bytes, length: bytes.length });
  }

  /**
   * Adds the output of TCP reassembly.
   *
   * @internal
   */
  pushTcp(input: TcpChunk): readonly CaptureEvent[] {
    const { number, ends, opener } = input.connection;
    if (input.kind === "problem") return this.warn({ code: input.code, text: input.text }, number);
    if (input.kind === "stall") {
      this.#connections.get(number)?.addStall(input.side, input.stall);
      return [];
    }
    const { t } = input;
    if (input.kind === "open") {
      this.#addUndetected(number, ends, input.connection, t);
      return this.#flush(t);
    }
    if (opener !== undefined) this.#connections.get(number)?.setOpener(opener);
    if (input.kind === "close") {
      const { how, by, found = t, attempt, retransmissions } = input;
      const connection = this.#remove(number, found);
      // A SYN can carry data (RFC 7413), which makes it an ordinary connection.
      if (attempt && connection?.isSilent) connection.fail(attempt, t);
      else connection?.close(how, by, { lastPacket: t, found, retransmissions });
      return this.#flush(found);
    }
    if (input.kind === "hole") return this.hole(number, input.side, t, input.bytes, input.cause);
    const { bytes, packet, fileOffset, retransmitted, cutBytes, isAhead } = input;
    const chunk = {
      bytes,
      length: bytes.length,
      t,
      packet,
      fileOffset,
      retransmitted,
      cutBytes,
      isAhead,
    };
    return this.#pushChunk(number, input.side, chunk);
  }

  /**
   * Advances the clock for a packet without data, which may end the wait of delayed events.
   *
   * @internal
   */
  advance(t: CaptureTime | undefined): readonly CaptureEvent[] {
    return this.#flush(t);
  }

  /**
   * Emits a warning from another layer at the current position.
   *
   * @internal
   */
  warn(warning: Warning, connection?: number): readonly CaptureEvent[] {
    const { events, timeline } = this.#context;
    events.warn(timeline.nextSeq(), connection, timeline.now, warning);
    return this.#flush(undefined);
  }

  /**
   * Passes an event that the tracker did not produce, such as a log record, to the observers.
   *
   * @internal
   */
  notify(event: CaptureEvent): void {
    for (const observer of this.#context.events.observers) observer(event);
  }

  /**
   * The writable form of `statistics`, for the lower layers.
   *
   * @internal
   */
  get counters(): StatisticsCounters {
    return this.#statistics;
  }

  /**
   * Adds a TLS key log that is part of the capture.
   *
   * @internal
   */
  addKeyLog(keyLog: Uint8Array): readonly CaptureEvent[] {
    const count = this.#context.keys.addEmbedded(keyLog);
    if (count === 0) return [];
    const text = "The capture contains TLS keys after the packets that need them. To decrypt " +
      "those packets, pass the uncompressed capture as its own key log with --keylog";
    return this.warn({ code: "tls-late-keys", text, count });
  }

  /**
   * Returns `Conversation.requestLead`, or 0 if the connection has no frames yet.
   *
   * @internal
   */
  getRequestLead(connection: number): number {
    return this.#connections.get(connection)?.requestLead ?? 0;
  }

  #add(number: number, start: ConnectionStart): TrackedConnection {
    const connection = new TrackedConnection(this.#context, number, start);
    this.#connections.set(number, connection);
    this.#statistics.connections++;
    return connection;
  }

  #addKafka(number: number, endpoints: Endpoints, midstream: boolean): TrackedConnection {
    return this.#add(number, { endpoints, opener: 0, midstream, isKafka: true, t: undefined });
  }

  #addUndetected(
    number: number,
    endpoints: Endpoints,
    { opener, hasSyn }: Partial<TcpConnection> = {},
    t?: CaptureTime,
  ): TrackedConnection {
    const midstream = opener === undefined;
    return this.#add(number, { endpoints, opener, midstream, hasSyn, isKafka: false, t });
  }

  /**
   * Returns a connection, adding it if it is new. A named direction implies Kafka, without
   * detection.
   */
  #findOrAdd(number: number, direction: Direction | Side): TrackedConnection {
    return this.#connections.get(number) ??
      (typeof direction === "string"
        ? this.#addKafka(number, NO_ENDPOINTS, false)
        : this.#addUndetected(number, NO_ENDPOINTS));
  }

  /** Advances the clock to the end of a connection, and returns it for the caller to close. */
  #remove(number: number, t: CaptureTime | undefined): TrackedConnection | undefined {
    const connection = this.#connections.get(number);
    this.#connections.delete(number);
    this.#context.timeline.advance(t);
    return connection;
  }

  #pushChunk(number: number, direction: Direction | Side, chunk: Chunk): readonly CaptureEvent[] {
    const { timeline, budget } = this.#context;
    const connection = this.#findOrAdd(number, direction);
    const seq = timeline.nextSeq();
    // Expire first, so that a request that comes too late is not paired with an early response.
    timeline.advance(chunk.t);
    timeline.expire();
    connection.push(direction, chunk, seq);
    budget.enforce(timeline.now, seq);
    return this.#flush(chunk.t);
  }

  /** Advances the clock, and returns the events that are ready. */
  #flush(t: CaptureTime | undefined): readonly CaptureEvent[] {
    const { timeline, brokers, events } = this.#context;
    timeline.advance(t);
    timeline.expire();
    brokers.release(false);
    return events.drain();
  }
}
