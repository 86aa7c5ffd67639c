import { ApiKey } from "../../protocol/catalog/constants.ts";
import { FrameReader } from "../../protocol/frame/frame_reader.ts";
import { setInt32 } from "../../protocol/frame/frame_size.ts";
import { encodeRequestHeader } from "../../protocol/messages/request-header.ts";
import { decodeResponseHeader } from "../../protocol/messages/response-header.ts";
import type { Defined } from "../../protocol/options/validate.ts";
import { type Api, DecodeError, Reader } from "../../protocol/wire/mod.ts";
import type { ClusterInfo } from "./address_selector.ts";
import { LENIENT_DECODING } from "./calls.ts";
import type { RequestFailureReason } from "./effects.ts";
import type { ConnectionEngine } from "./engine.ts";
import { decodeFailure, type Failure, protocolFailure } from "./failure.ts";
import type { SendCommand } from "./inputs.ts";
import type { ConnectionSettings } from "./options.ts";

const SIZE_BYTES = 4;
/**
 * Every request header starts with the API key, the API version and the correlation ID. A header of
 * version 0 has nothing else.
 */
const FIXED_HEADER_BYTES = 8;
const CORRELATION_ID_BYTES = 4;
/**
 * The Java client reserves the correlation IDs from here to 2³¹ − 1 for its SASL requests. We skip
 * that range too, and wrap around to the lowest int32.
 */
const MIN_RESERVED_CORRELATION_ID = 2_147_483_640;
const MIN_INT32 = -2_147_483_648;
/**
 * The largest frame that is accepted before the first valid response. If the server is not a Kafka
 * broker, its first four bytes may look like a huge size, and we should fail instead of waiting for
 * that much data.
 */
const MAX_FIRST_FRAME_BYTES = 524_288;
/**
 * The longest throttle time that we honour, so that a faulty broker cannot block the client for
 * ever.
 */
const MAX_THROTTLE_MS = 300_000;
/**
 * A request body of at least this size is written separately, instead of being copied into one
 * buffer with its header. That saves 6 % when producing 1 kB records.
 */
const MIN_SEPARATE_BODY_BYTES = 65_536;

interface OutgoingRequest extends Omit<SendCommand, "type" | "id"> {
  /** The application's ID, or `null` for the connection's own ApiVersions and SASL requests. */
  readonly id: number | null;
}

/**
 * A request that is waiting for its response. A request that gets no response (Produce with acks=0)
 * waits only until its write has been flushed.
 */
export interface InFlightRequest extends Defined<Omit<OutgoingRequest, "body">> {
  readonly correlationId: number;
  /**
   * The sequence number of the write that has the last bytes of this request. A large request takes
   * two writes, and the broker cannot process it without the second.
   */
  readonly writeSeq: number;
  readonly sentMs: number;
  deadlineMs: number;
}

/** A response to an ApiVersions or SASL request that the connection has sent by itself. */
export interface InternalResponse {
  readonly request: InFlightRequest;
  readonly body: Uint8Array;
}

/**
 * Writes requests, matches responses to them, and tracks their timeouts and the broker's throttle.
 * A broker responds in the order of the requests, so each response belongs to the oldest request
 * that expects a response.
 *
 * Most requests come from the application, in a `send` command. The connection also sends
 * ApiVersions and SASL requests by itself. These internal requests have the `id` `null`.
 */
export class InFlightRequests {
  /** The number of the connection attempt that opened a socket most recently. */
  attempt = 0;
  /** When the broker's throttle ends. Requests are rejected until then, even after reconnecting. */
  throttledUntilMs: number = -Infinity;
  /** When the latest frame was written. */
  lastWriteMs = 0;
  nextCorrelationId = 0;
  private queue: InFlightRequest[] = [];
  private reader: FrameReader | undefined = undefined;
  private internalApiName: string | undefined = undefined;
  private nextWriteSeq = 0;
  private flushedWriteSeq = -1;
  /** The correlation ID of this socket's latest request that expects no response. */
  private lastOneWayId: number | undefined = undefined;
  /**
   * A request header of version 2, which is encoded once and reused. For each request, `send`
   * overwrites the API key, the API version and the correlation ID. A header of version 0 or 1 is a
   * prefix of these bytes.
   */
  private readonly header: Uint8Array;
  private readonly options: ConnectionSettings;
  private readonly engine: ConnectionEngine;
  private readonly cluster: ClusterInfo | undefined;

  constructor(options: ConnectionSettings, engine: ConnectionEngine, cluster?: ClusterInfo) {
    this.options = options;
    this.engine = engine;
    this.cluster = cluster;
    const { clientId } = options;
    const header = { requestApiKey: 0, requestApiVersion: 0, correlationId: 0, clientId };
    this.header = encodeRequestHeader(header, 2);
  }

  get isEmpty(): boolean {
    return this.queue.length === 0;
  }

  /**
   * The number of the application's requests in flight. The queue holds either those or the
   * connection's own ApiVersions and SASL requests, whose `id` is `null`. It never holds both
   * kinds, so it is enough to look at the first entry.
   */
  get count(): number {
    return this.queue[0]?.id === null ? 0 : this.queue.length;
  }

  /** The name of the ApiVersions or SASL request in flight, if there is one. */
  get internalRequest(): string | undefined {
    return this.queue[0]?.id === null ? this.internalApiName : undefined;
  }

  /** As in the Java client, a request can only be written once the previous one is flushed. */
  get isWritable(): boolean {
    return this.queue.length === 0 || this.flushedWriteSeq >= this.nextWriteSeq - 1;
  }

  /**
   * Whether a request is past its deadline but has not failed yet. That happens after the process
   * was paused, while `postponeTimeouts` gives the response time to be read.
   */
  isOverdue(nowMs: number): boolean {
    return this.engine.timers.at("requestTimeout") < nowMs;
  }

  /** Whether this socket has carried a request that expects no response. */
  get hasSentOneWay(): boolean {
    return this.lastOneWayId !== undefined;
  }

  has(id: number): boolean {
    return this.queue.some((request) => request.id === id);
  }

  /** Resets the state that belongs to one socket. Called when a new socket has opened. */
  open(attempt: number): void {
    this.attempt = attempt;
    this.flushedWriteSeq = this.nextWriteSeq - 1;
    this.lastOneWayId = undefined;
    const maxSize = Math.min(this.options.receiveMaxFrameBytes, MAX_FIRST_FRAME_BYTES);
    this.reader = new FrameReader({ maxSize });
  }

  /** Writes a request and returns its correlation ID, or `undefined` if its frame is too large. */
  send(request: OutgoingRequest): number | undefined {
    const { id, apiKey, apiVersion, flexible, body, expectResponse = true } = request;
    const { engine: { nowMs }, options, nextCorrelationId: correlationId } = this;
    let { header } = this;
    // Header version 1 lacks the last byte, which is the number of tagged fields. Version 0 lacks
    // the client ID too, and only version 0 of ControlledShutdown uses it.
    if (!flexible) header = header.subarray(0, -1);
    if (apiKey === ApiKey.ControlledShutdown && apiVersion === 0) {
      header = header.subarray(0, FIXED_HEADER_BYTES);
    }
    if (id !== null && header.length + body.length > options.receiveMaxFrameBytes) return undefined;
    setInt32(header, 0, apiKey << 16 | apiVersion & 0xffff);
    setInt32(header, 4, correlationId);
    const writeSeq = this.write(header, body, id === null && apiKey === ApiKey.SaslAuthenticate);
    const timeoutMs = request.timeoutMs ?? options.requestTimeoutMs;
    // Responses arrive in order. If a JoinGroup ahead of this request takes minutes, this request
    // has to wait as long, so we extend its deadline to the latest deadline in the queue. We do not
    // if the caller has asked for a timeout that is shorter than `requestTimeoutMs`.
    let deadlineMs = nowMs + timeoutMs;
    if (timeoutMs >= options.requestTimeoutMs) {
      deadlineMs = this.queue.reduce((ms, ahead) => Math.max(ms, ahead.deadlineMs), deadlineMs);
    }
    this.queue.push({
      id,
      apiKey,
      apiVersion,
      flexible,
      expectResponse,
      correlationId,
      writeSeq,
      sentMs: nowMs,
      timeoutMs,
      deadlineMs,
    });
    if (!expectResponse) this.lastOneWayId = correlationId;
    this.nextCorrelationId = correlationId + 1 < MIN_RESERVED_CORRELATION_ID
      ? correlationId + 1
      : MIN_INT32;
    this.updateTimer();
    return correlationId;
  }

  /**
   * Writes an ApiVersions or SASL request. Without `timeoutMs`, it has no request timeout, and only
   * the connection's setup timeout limits the wait.
   */
  sendInternal<Req, Res>(
    api: Api<Req, Res>,
    message: Req,
    apiVersion: number,
    timeoutMs: number = Infinity,
  ): void {
    const flexible = api.flexibleFrom !== null && apiVersion >= api.flexibleFrom;
    const body = api.encodeRequest(message, apiVersion);
    this.internalApiName = api.name;
    this.send({ id: null, apiKey: api.key, apiVersion, flexible, body, timeoutMs });
  }

  /** Writes a SASL token in a frame without a request header, as brokers before KIP-152 expect. */
  sendRawToken(token: Uint8Array): void {
    this.write(new Uint8Array(0), token, true);
  }

  /** Writes a frame, and returns the number of the write that completes it. */
  private write(header: Uint8Array, body: Uint8Array, secret: boolean): number {
    this.lastWriteMs = this.engine.nowMs;
    const size = header.length + body.length;
    const isSeparate = body.length >= MIN_SEPARATE_BODY_BYTES;
    const bytes = new Uint8Array(SIZE_BYTES + (isSeparate ? header.length : size));
    setInt32(bytes, 0, size);
    bytes.set(header, SIZE_BYTES);
    if (isSeparate) this.emitWrite(bytes, secret);
    else bytes.set(body, SIZE_BYTES + header.length);
    return this.emitWrite(isSeparate ? body : bytes, secret);
  }

  private emitWrite(bytes: Uint8Array, secret: boolean): number {
    const writeSeq = this.nextWriteSeq++;
    const action = { type: "write", writeSeq, bytes, attempt: this.attempt } as const;
    if (secret) hideFromLogs(bytes);
    this.engine.emit(secret ? { ...action, secret } : action);
    return writeSeq;
  }

  /**
   * Records that all writes up to `writeSeq` have been flushed, which completes the requests among
   * them that expect no response. Returns `false` if no write has had that number yet.
   */
  markFlushed(writeSeq: number): boolean {
    if (writeSeq >= this.nextWriteSeq) return false;
    this.flushedWriteSeq = Math.max(this.flushedWriteSeq, writeSeq);
    if (!this.hasSentOneWay) return true;
    const done = this.queue.filter((request) =>
      !request.expectResponse && request.writeSeq <= writeSeq
    );
    for (const request of done) {
      this.remove(request);
      this.engine.emit({ type: "completed", id: request.id! });
    }
    return true;
  }

  pushBytes(bytes: Uint8Array): void {
    this.reader!.push(bytes);
  }

  /** Returns the next complete frame without its size, or a failure if the size is invalid. */
  nextFrame(isRawToken: boolean): Uint8Array | Failure | undefined {
    const reader = this.reader!;
    reader.minSize = isRawToken ? 0 : CORRELATION_ID_BYTES;
    try {
      return reader.next()?.subarray(SIZE_BYTES);
    } catch (error) {
      if (error instanceof DecodeError) {
        return frameSizeFailure(error, reader.maxSize, this.options.tls);
      }
      throw error;
    }
  }

  /**
   * Matches a response to the oldest request that expects one. The response to an application's
   * request is emitted as an event, and the response to an internal request is returned.
   */
  matchResponse(frame: Uint8Array): InternalResponse | Failure | undefined {
    const correlationId = frame[0]! << 24 | frame[1]! << 16 | frame[2]! << 8 | frame[3]!;
    const request = this.queue.find(({ expectResponse }) => expectResponse);
    if (request?.correlationId !== correlationId && this.mayBeOneWay(correlationId)) {
      return undefined;
    }
    if (!request) {
      return protocolFailure("UNSOLICITED", "received a response with no request in flight");
    }
    if (request.correlationId !== correlationId) {
      const problem =
        `expected a response with correlation ID ${request.correlationId}, found ${correlationId}`;
      return protocolFailure("CORRELATION_MISMATCH", problem);
    }
    const { id, apiKey, apiVersion } = request;
    let headerLength = CORRELATION_ID_BYTES;
    // The header of an ApiVersions response never has tagged fields (KIP-511).
    if (request.flexible && apiKey !== ApiKey.ApiVersions) {
      try {
        headerLength = measureFlexibleHeader(frame);
      } catch (error) {
        if (!(error instanceof DecodeError)) throw error;
        return { ...decodeFailure(request, error.message), undecodableId: correlationId };
      }
    }
    // This is a valid Kafka response, so the lower limit for the first frame no longer applies.
    this.reader!.maxSize = this.options.receiveMaxFrameBytes;
    this.remove(request);
    const body = frame.subarray(headerLength);
    if (id === null) return { request, body };
    const latencyMs = this.engine.nowMs - request.sentMs;
    this.engine.emit({ type: "response", id, apiKey, apiVersion, correlationId, body, latencyMs });
    return undefined;
  }

  /**
   * Returns whether a response with an unexpected correlation ID may belong to a Produce request
   * with acks=0. Kafka never responds to such a request, but some other servers do. Like other
   * clients, we drop those responses instead of treating them as a protocol error.
   */
  private mayBeOneWay(correlationId: number): boolean {
    // Subtracting as int32 keeps the order when the IDs wrap around.
    return this.lastOneWayId !== undefined && (this.lastOneWayId - correlationId | 0) >= 0 &&
      !this.queue.some((request) =>
        request.expectResponse && request.correlationId === correlationId
      );
  }

  /** Rejects new requests for a while and extends the timeouts of those in flight (KIP-219). */
  throttle(throttleMs: number): void {
    const delayMs = Math.min(throttleMs, MAX_THROTTLE_MS);
    if (delayMs <= 0) return;
    for (const request of this.queue) request.deadlineMs += delayMs;
    this.updateTimer();
    const untilMs = this.engine.nowMs + delayMs;
    if (untilMs <= this.throttledUntilMs) return;
    this.throttledUntilMs = untilMs;
    this.engine.timers.set("throttleEnd", untilMs);
    this.engine.emit({ type: "throttled", untilMs });
  }

  clearThrottle(): void {
    this.throttledUntilMs = -Infinity;
    this.engine.timers.clear("throttleEnd");
  }

  /** Describes the oldest request that has timed out. */
  timeoutFailure(): Failure {
    const { timeoutMs } = this.queue.find(({ deadlineMs }) => deadlineMs <= this.engine.nowMs)!;
    return { reason: "REQUEST_TIMEOUT", problem: `request timed out after ${timeoutMs} ms` };
  }

  /**
   * Fails the application's requests, oldest first. Writes that have not yet been handed to the
   * driver, which owns the socket, are withdrawn, so that their requests can be reported with
   * `sent: "no"`.
   */
  failAll({ reason: cause, undecodableId }: Pick<Failure, "reason" | "undecodableId">): void {
    this.nextWriteSeq -= this.engine.withdraw(({ type }) => type === "write");
    this.nextWriteSeq -= this.cluster?.withdrawWrites() ?? 0;
    for (const { id, writeSeq, correlationId, deadlineMs } of this.queue) {
      if (id === null) continue;
      const timedOut = cause === "REQUEST_TIMEOUT" && deadlineMs <= this.engine.nowMs;
      let reason: RequestFailureReason = cause;
      if (correlationId === undecodableId) reason = "DECODE";
      else if (cause === "PROTOCOL_ERROR" || cause === "REQUEST_TIMEOUT" && !timedOut) {
        reason = "CONNECTION_LOST";
      }
      this.engine.emit({
        type: "requestFailed",
        id,
        // The writes that were withdrawn above are always the most recent, and `nextWriteSeq` has
        // been lowered by their number. So only a write with a lower `writeSeq` can have reached
        // the socket.
        sent: writeSeq < this.nextWriteSeq ? "maybe" : "no",
        flushed: writeSeq <= this.flushedWriteSeq,
        reason,
        timedOut,
        ...(reason !== cause && { cause }),
      });
    }
    this.clear();
  }

  /** Discards all requests and received bytes. */
  clear(): void {
    this.queue = [];
    this.reader = undefined;
    this.updateTimer();
  }

  private remove(request: InFlightRequest): void {
    if (this.queue[0] === request) this.queue.shift();
    else this.queue.splice(this.queue.indexOf(request), 1);
    // `send` may have extended the next request's deadline to that of a slow request ahead of it,
    // such as JoinGroup. Now that the next request is first in line, limit it to its own timeout
    // again. Otherwise a broker that hangs now would go unnoticed for minutes. If the client is
    // throttled, that timeout starts when the throttle ends, because the broker reads nothing until
    // then.
    const next = this.queue[0];
    const startMs = Math.max(this.engine.nowMs, this.throttledUntilMs);
    if (next) next.deadlineMs = Math.min(next.deadlineMs, startMs + next.timeoutMs);
    this.updateTimer();
  }

  private updateTimer(): void {
    const earliestMs = this.queue.reduce(
      (ms, { deadlineMs }) => Math.min(ms, deadlineMs),
      Infinity,
    );
    this.engine.timers.set("requestTimeout", earliestMs);
  }
}

/** Returns the length of a response header of version 1. */
function measureFlexibleHeader(frame: Uint8Array): number {
  if (frame[CORRELATION_ID_BYTES] === 0) return CORRELATION_ID_BYTES + 1; // It has no tagged fields.
  let reader: Reader | undefined;
  decodeResponseHeader(frame, 1, {
    ...LENIENT_DECODING,
    reader: (bytes, options) => reader = new Reader(bytes, options),
  });
  return reader!.position;
}

function frameSizeFailure(
  { reason, offset, found }: DecodeError,
  maxSize: number,
  usesTls: boolean,
): Failure {
  if (reason === "length-out-of-range") {
    return protocolFailure("NEGATIVE_SIZE", "received a frame with a negative size");
  }
  if (reason === "truncated") {
    return protocolFailure("TOO_SMALL", "received a frame that is too small to be a response");
  }
  const protocol = reason === "not-kafka" && offset === 0 && /TLS|HTTP|SSH/.exec(found)?.[0];
  if (protocol) {
    let hint = "check the host and port";
    if (protocol === "TLS") {
      hint = `the ${usesTls ? "dialer has not started" : "client does not use"} TLS`;
    }
    return protocolFailure(
      `PEER_SPEAKS_${protocol}`,
      `the server responded with ${protocol}; ${hint}`,
    );
  }
  return protocolFailure("TOO_LARGE", `received a frame larger than the limit of ${maxSize} bytes`);
}

/**
 * Makes `console.log` and `JSON.stringify` show only the length. This is set on the bytes and not on
 * their effect, so that it also applies to a copy of the effect.
 */
function hideFromLogs(bytes: Uint8Array): void {
  const mask = { value: () => `«${bytes.length} bytes»`, configurable: true };
  Object.defineProperties(bytes, {
    toJSON: mask,
    [Symbol.for("nodejs.util.inspect.custom")]: mask,
  });
}
