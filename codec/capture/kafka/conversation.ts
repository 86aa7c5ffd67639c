// Follows one Kafka connection: splits both directions into frames and pairs each response with
// its request.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import { getInt32 } from "../bytes.ts";
import type { ByteRange, Direction, FrameFlag, Stall } from "../event.ts";
import { formatEndpoint, formatMask } from "../format.ts";
import type { CaptureTime, Mutable, TcpEndpoint } from "../packet.ts";
import { elapsedMsIfKnown, formatSeconds } from "../time.ts";
import type { Chunk } from "./chunk.ts";
import type { CaptureContext } from "./context.ts";
import { ErrorThrottle } from "./error_throttle.ts";
import type { FrameDraft, Slot } from "./event_queue.ts";
import type { Frame } from "./frame_decoder.ts";
import { FrameSplitter, type StreamPart } from "./frame_splitter.ts";
import {
  type ApiHeader,
  classifyRequest,
  readApiKey,
  readClientId,
  readFrameLength,
  readRequestCorrelationId,
  readResponseCorrelationId,
  RESPONSE_HEADER_END,
  SIZE_BYTES,
} from "./header.ts";
import { type InFlightRequest, isAwaited, PendingRequests } from "./in_flight.ts";
import { inferResponseApi, toVersionKey } from "./inference.ts";
import { findKnownApi } from "./known_apis.ts";
import { ListenerCheck } from "./listener_check.ts";
import { readSecrets } from "./login_mask.ts";
import { isAllMasked, redactName } from "./redaction.ts";
import type { FrameMatcher, Match } from "./resync.ts";
import { SaslTokenExchange } from "./sasl_tokens.ts";
import { ServerBlame } from "./server_blame.ts";

interface ConversationStart {
  readonly endpoints: Readonly<Record<"client" | "server", TcpEndpoint | undefined>>;
  /** Whether the first captured bytes of each direction may be in the middle of a frame. */
  readonly midstream: Readonly<Record<Direction, boolean>>;
  /** The length of the preamble that precedes the first frame of each direction, or 0. */
  readonly startOffsets: Readonly<Record<Direction, number>>;
  /** Returns the stalls that no event has reported yet. */
  readonly takeStalls: () => readonly Stall[] | undefined;
  /** Returns whether, at the input `seq`, the server may have had requests that were not seen. */
  readonly mayLackRequests: (seq: number) => boolean;
}

/** A response that was captured before its request, or without it. */
interface EarlyResponse {
  readonly slot: Slot;
  readonly frame: Frame;
  /** The frame count at which the response stops waiting for its request. */
  readonly expiresAtFrame: number;
  /** Returns whether it is the server's fault that the response has no request. */
  readonly blamesServer: () => boolean;
}

/** The largest difference between the correlation IDs of consecutive frames that is plausible. */
const MAX_CORRELATION_ID_STEP = 9_999;
/** A Produce request with one record is longer than this, even in the oldest format. */
const MIN_PRODUCE_BYTES = 60;
/** The limit on `#missingResponses`. Kafka 4.4 has 368 combinations of API and version. */
const MAX_MISSING_VERSIONS = 500;

export class Conversation {
  readonly endpoints: ConversationStart["endpoints"];
  readonly #context: CaptureContext;
  readonly #connection: number;
  readonly #splitters: Readonly<Record<Direction, FrameSplitter>>;
  readonly #takeStalls: ConversationStart["takeStalls"];
  readonly #mayLackRequests: ConversationStart["mayLackRequests"];
  readonly #throttle: ErrorThrottle;
  readonly #listener: ListenerCheck;
  readonly #blame: ServerBlame;
  readonly #inFlight = new PendingRequests();
  readonly #sasl = new SaslTokenExchange();
  /** The credentials of the latest SaslAuthenticate request, unless a later one may be missing. */
  #secrets: readonly string[] = [];
  readonly #earlyResponses: EarlyResponse[] = [];
  readonly #requestedVersions = new Set<number>();
  #frameCount = 0;
  // These counts exclude Produce with acks=0.
  #requestCount = 0;
  #responseCount = 0;
  /** The highest ordinal of a request that has received its response. */
  #lastCompleted = 0;
  /** The ordinal of the last request before lost bytes, which may have repeated its ID. */
  #lastBeforeLoss = 0;
  /** The request count when response bytes were last missing from the capture. */
  #requestsAtHole = 0;
  /** The responses to the requests up to this ordinal may have been in a gap. */
  #requestsAtGap = 0;
  /** The requests whose responses were probably not captured, by API and version. */
  #missingResponses: Map<number, { apiKey: number; version: number; count: number }> | undefined;
  /** The correlation ID of the latest response that had no request. */
  #lastEarlyId = -1;
  #isEndOfCapture = false;
  #clientId: string | null | undefined;

  constructor(context: CaptureContext, connection: number, start: ConversationStart) {
    const { budget, limits } = context;
    this.endpoints = start.endpoints;
    this.#context = context;
    this.#connection = connection;
    this.#takeStalls = start.takeStalls;
    this.#mayLackRequests = start.mayLackRequests;
    // A stream without packets does not show where the connection has started.
    const { endpoints, midstream } = start;
    this.#blame = new ServerBlame(!!endpoints.server && !midstream.request && !midstream.response);
    this.#throttle = new ErrorThrottle(limits.eventsPerError);
    this.#listener = new ListenerCheck(start.midstream.request);
    const createSplitter = (direction: Direction, matcher: Omit<FrameMatcher, "maxFrameBytes">) =>
      new FrameSplitter({
        matcher: { maxFrameBytes: limits.frameBytes, ...matcher },
        budget,
        maxSearchBytes: limits.pendingBytes,
        midstream: start.midstream[direction]
          ? start.endpoints.server ? "capture" : "stream"
          : undefined,
        startOffset: start.startOffsets[direction],
        onPart: (part, seq) => this.#handlePart(direction, part, seq),
      });
    this.#splitters = {
      request: createSplitter("request", {
        match: this.#matchRequest.bind(this),
        decodes: (frame) => context.decoder.fitsSchema(frame),
        hasResponse: (first, last) =>
          readApiKey(first) === ApiKey.Produce &&
          readRequestCorrelationId(first) <= this.#lastEarlyId &&
          this.#lastEarlyId < readRequestCorrelationId(last),
      }),
      response: createSplitter("response", {
        match: this.#matchResponse.bind(this),
        decodes: (frame) => {
          const request = this.#findAwaited(frame);
          return request && context.decoder.fitsSchema(frame, request.header);
        },
      }),
    };
  }

  /**
   * The number of requests since the last one that received a response. If responses are waiting
   * for their requests, it is the negated count of those responses.
   */
  get requestLead(): number {
    const { length } = this.#earlyResponses;
    return length > 0 ? -length : this.#requestCount - this.#lastCompleted;
  }

  getUnfinishedBytes(direction: Direction): number {
    return this.#splitters[direction].unfinishedBytes;
  }

  push(direction: Direction, chunk: Chunk, seq: number): void {
    if (direction === "response" && this.#listener.isOpen) this.#checkListener(chunk, seq);
    if (direction === "response" && !chunk.bytes) this.#requestsAtHole = this.#requestCount;
    this.#blame.addChunk(direction, chunk);
    this.#splitters[direction].push(chunk, seq);
  }

  /**
   * Flushes both directions and emits the connection's warnings.
   *
   * @param reason Completes the sentence "The connection …" in the warning about requests without a
   * response. It is `undefined` at the end of the capture, when those responses may still come.
   * @param isEvicted Whether the connection is still open, but is no longer followed.
   */
  close(
    t: CaptureTime | undefined,
    seq: number,
    reason: string | undefined,
    isEvicted: boolean,
  ): void {
    const { events } = this.#context;
    const connection = this.#connection;
    const { request, response } = this.#splitters;
    this.#isEndOfCapture = reason === undefined && this.endpoints.server !== undefined;
    request.end(seq);
    response.end(seq);
    const mismatch = this.#listener.end();
    if (mismatch) events.warn(seq, connection, t, mismatch);
    for (const early of this.#earlyResponses.splice(0)) this.#resolveOrphan(early);
    this.#throttle.report(events, seq, connection);

    const count = request.evictedFrames + response.evictedFrames;
    if (count > 0) {
      const text = "An incomplete frame was truncated because the data buffered for all " +
        "connections exceeded limits.totalPendingBytes";
      const bytes = request.discardedBytes + response.discardedBytes;
      events.warn(seq, connection, undefined, { code: "given-up", text, count, bytes });
    }

    const pending: InFlightRequest[] = [];
    for (const request of this.#inFlight.pending()) {
      if (isEvicted || request.ordinal <= this.#requestsAtGap) this.#countMissingResponse(request);
      else if (reason !== undefined) pending.push(request);
    }
    this.#reportMissingResponses(t, seq, isEvicted);
    const [oldest] = pending;
    if (!oldest) return;
    const { apiKey, apiVersion, correlationId } = oldest.header;
    const api = findKnownApi(apiKey, this.#context.registry)?.name ?? `API ${apiKey}`;
    const waitedMs = elapsedMsIfKnown(oldest.t, t);
    const waited = waitedMs === undefined ? "" : ` after ${formatSeconds(Math.max(0, waitedMs))}`;
    events.warn(seq, connection, t, {
      code: "unanswered",
      text: `No response${waited} to ${api} v${apiVersion} (correlation ID ${correlationId}). ` +
        `The connection ${reason}`,
      count: pending.length,
    });
  }

  /** Stops waiting for the request of the oldest early response. */
  expireOldestResponse(): void {
    const oldest = this.#earlyResponses.shift();
    if (oldest) this.#resolveOrphan(oldest);
  }

  #checkListener(chunk: Chunk, seq: number): void {
    const warning = this.#listener.push(chunk, {
      hasRequests: this.#requestCount > 0,
      isInFlight: (correlationId) => this.#inFlight.has(correlationId),
    });
    if (warning) this.#context.events.warn(seq, this.#connection, chunk.t, warning);
  }

  #countMissingResponse({ header: { apiKey, apiVersion: version } }: InFlightRequest): void {
    const counts = this.#missingResponses ??= new Map();
    const key = toVersionKey(apiKey, version);
    if (!counts.has(key) && counts.size >= MAX_MISSING_VERSIONS) return;
    counts.set(key, { apiKey, version, count: (counts.get(key)?.count ?? 0) + 1 });
  }

  #reportMissingResponses(t: CaptureTime | undefined, seq: number, isEvicted: boolean): void {
    if (!this.#missingResponses) return;
    const requests = [...this.#missingResponses.values()];
    this.#context.events.warn(seq, this.#connection, t, {
      code: "responses-missing",
      text: isEvicted
        ? "Stopped waiting for a response, because too many connections are open (limits.connections)"
        : "The response to a request is missing from the capture. The broker may have sent it",
      count: requests.reduce((sum, { count }) => sum + count, 0),
      requests,
    });
  }

  #handlePart(direction: Direction, part: StreamPart, seq: number): void {
    const connection = this.#connection;
    const { start, length, missing, file, bytes, t, packets, retransmitted } = part.slice;
    const range: ByteRange = { stream: start, length, missing, file };
    if (part.kind === "gap" || missing > 0) this.#blame.addDoubt();
    if (part.kind === "gap") {
      if (direction === "request") {
        this.#lastBeforeLoss = this.#requestCount;
        this.#secrets = [];
      }
      const { kind, resyncedAfter } = part;
      const isCaptureEnd = part.cause === "stream-end" && this.#isEndOfCapture;
      const isMismatch = direction === "response" && resyncedAfter === null &&
        this.#listener.isMismatch;
      const cause = isMismatch ? "other-protocol" : isCaptureEnd ? "capture-end" : part.cause;
      if (direction === "response") this.#requestsAtGap = this.#requestsAtHole;
      const time = t && { time: t };
      this.#context.events.add({
        seq,
        event: { kind, connection, direction, ...time, bytes: length, cause, resyncedAfter, range },
      });
      return;
    }
    const cause = part.slice.holeCause;
    const holeCause = cause === "snaplen" || cause === "discarded"
      ? cause
      : cause && "lost-segment";
    const frame: Frame = { bytes, connection, t, range, packets, retransmitted, holeCause };
    this.#frameCount++;
    if (direction === "request") this.#handleRequest(frame, seq);
    else this.#handleResponse(frame, seq, elapsedMsIfKnown(part.slice.startedAt, t));
    while ((this.#earlyResponses[0]?.expiresAtFrame ?? Infinity) <= this.#frameCount) {
      this.expireOldestResponse();
    }
  }

  #handleRequest(frame: Frame, seq: number): void {
    if (this.#sasl.isClientToken(frame.bytes, this.#isOwnRequest)) {
      return this.#emitToken("request", frame, seq, this.#sasl.addClientToken(this.#requestCount));
    }
    const { event, body, skippedAcks, header } = this.#context.decoder.decodeRequest(frame);
    const early = header && this.#takeEarlyResponse(header.correlationId);
    const slot = this.#emitFrame(seq, event);
    // A server need not answer a request that it cannot read either.
    if (event.kind === "undecodable") this.#blame.addDoubt();
    if (!header) return;
    this.#recordRequest(header);

    const { apiKey, apiVersion } = header;
    // If a Produce body cannot be decoded, its acks are unknown and no response is expected.
    const expectsResponse = apiKey !== ApiKey.Produce || (body?.["acks"] ?? skippedAcks ?? 0) !== 0;
    if (expectsResponse) this.#requestCount++;
    if (apiKey === ApiKey.SaslHandshake && apiVersion === 0) {
      const mechanism = body?.["mechanism"] as string | undefined ?? "";
      this.#sasl.start(this.#context.options.redact === false ? mechanism : redactName(mechanism));
    }
    const ordinal = this.#requestCount;
    const request: InFlightRequest = { slot, header, t: frame.t, expectsResponse, ordinal };
    if (skippedAcks !== undefined) request.hasHiddenAcks = true;
    const codec = apiKey === ApiKey.SaslAuthenticate && this.#context.registry.api(apiKey)?.request;
    // The option `decode` can leave the event without a body, so this reads the bytes.
    if (codec) {
      const bytes = frame.bytes.subarray(event.bodyStart);
      request.secrets = this.#secrets = readSecrets(codec, bytes, apiVersion, this.#secrets);
    }
    const requestData = apiKey === ApiKey.Envelope && body?.["requestData"];
    // An export or a recording has masked the enclosed request.
    if (requestData instanceof Uint8Array && !isAllMasked(requestData)) {
      request.enclosed = this.#emitEnclosedRequest(toEnclosedFrame(requestData, frame), slot);
    }
    if (early) {
      // A response follows its request, whatever the order of their packets or timestamps.
      this.#context.events.moveRequestsBefore(early.slot, this.#connection);
      return this.#completeRequest(request, early.frame, early.slot);
    }
    const dropped = this.#inFlight.add(request);
    if (dropped?.expectsResponse) this.#blame.addDoubt();
    if (dropped && isAwaited(dropped)) this.#countMissingResponse(dropped);
  }

  #handleResponse(frame: Frame, seq: number, transferMs: number | undefined): void {
    this.#listener.addFrame();
    const hasHeader = frame.bytes.length >= RESPONSE_HEADER_END;
    const request = hasHeader
      ? this.#takeRequest(readResponseCorrelationId(frame.bytes), seq)
      : undefined;
    // A matching correlation ID takes precedence: if a SASL token was due, it has been lost.
    if (request) return this.#completeRequest(request, frame, seq, transferMs);
    if (this.#sasl.isServerTokenDue(this.#responseCount)) {
      return this.#emitToken("response", frame, seq, this.#sasl.addServerToken());
    }
    const { events, limits, timeline } = this.#context;
    const slot = events.add({ seq, t: frame.t, event: undefined, bytes: frame.bytes.length });
    const expiresAtFrame = this.#frameCount + limits.unpairedFrames;
    const blamesServer = this.#blame.addEarlyResponse(this.#mayLackRequests(seq));
    const early = { slot, frame, expiresAtFrame, blamesServer };
    if (!hasHeader && frame.holeCause) this.#requestsAtGap = this.#requestsAtHole;
    if (!hasHeader) return this.#resolveOrphan(early);
    this.#earlyResponses.push(early);
    timeline.addEarlyResponse(slot, this);
  }

  /** Returns the request of a response, which may be among frames that await this confirmation. */
  #takeRequest(correlationId: number, seq: number): InFlightRequest | undefined {
    if (!this.#inFlight.has(correlationId)) {
      this.#lastEarlyId = correlationId;
      this.#splitters.request.searchAgain(seq);
    }
    return this.#inFlight.take(correlationId);
  }

  #takeEarlyResponse(correlationId: number): EarlyResponse | undefined {
    if (this.#earlyResponses.length === 0) return undefined;
    const index = this.#earlyResponses.findIndex(({ frame }) =>
      readResponseCorrelationId(frame.bytes) === correlationId
    );
    return index < 0 ? undefined : this.#earlyResponses.splice(index, 1)[0];
  }

  /**
   * Decodes and emits the response to a request.
   *
   * @param position The current sequence number, or the slot of a response that arrived early.
   */
  #completeRequest(
    request: InFlightRequest,
    frame: Frame,
    position: number | Slot,
    transferMs = 0,
  ): void {
    const { decoder, events } = this.#context;
    const isEarly = typeof position !== "number";
    const elapsedMs = elapsedMsIfKnown(request.t, frame.t);
    // An early response can still have the later timestamp, if reassembly delayed its request.
    const latencyMs = isEarly && (elapsedMs ?? 0) < 0 ? undefined : elapsedMs;
    // The pairing is certain only for the next request in order. A response to any other shows that
    // frames were lost, or that the server is faulty.
    const isNext = request.ordinal === this.#lastCompleted + 1;
    const isCertain = isNext && request.expectsResponse &&
      request.ordinal > this.#lastBeforeLoss && !request.hasRival;
    const pairing = isEarly ? "late-pair" : isCertain ? "certain" : "uncertain";
    const { event, body } = decoder.decodeResponse(
      frame,
      request.header,
      latencyMs,
      pairing,
      request.secrets,
    );
    // A request with acks=0 may have had the same ID as the one that this response is for.
    if (!request.expectsResponse && this.#inFlight.has(request.header.correlationId)) {
      this.#blame.addDoubt();
    }
    if (!isNext && request.expectsResponse && this.#blame.isCertain) addFlag(event, "out-of-order");
    const timing: Mutable<Pick<FrameDraft, "stalls" | "transferMs">> = event;
    const stalls = this.#takeStalls();
    if (stalls) timing.stalls = stalls;
    if (transferMs >= 1) timing.transferMs = transferMs;
    const slot = isEarly ? this.#fillSlot(position, event) : this.#emitFrame(position, event);
    slot.pairedWith = request.slot;
    if (request.expectsResponse) this.#responseCount++;
    this.#lastCompleted = Math.max(this.#lastCompleted, request.ordinal);

    const { enclosed } = request;
    const responseData = enclosed && body?.["responseData"];
    if (!enclosed || !(responseData instanceof Uint8Array)) return;
    const inner = toEnclosedFrame(responseData, frame);
    if (inner.bytes.length < RESPONSE_HEADER_END) return;
    const innerPairing = pairing === "certain" ? pairing : "uncertain";
    const decoded = decoder.decodeResponse(inner, enclosed.header, elapsedMs, innerPairing);
    events.add({
      seq: slot.seq,
      event: decoded.event,
      enclosedBy: slot,
      pairedWith: enclosed.slot,
    });
  }

  #emitEnclosedRequest(frame: Frame, envelope: Slot): InFlightRequest | undefined {
    const { event, header } = this.#context.decoder.decodeRequest(frame);
    const slot = this.#context.events.add({ seq: envelope.seq, event, enclosedBy: envelope });
    return header && { slot, header, t: frame.t, expectsResponse: true, ordinal: 0 };
  }

  /** Emits a response whose request never arrived, inferring its API if possible. */
  #resolveOrphan({ slot, frame, blamesServer }: EarlyResponse): void {
    const { registry, decoder, history, options } = this.#context;
    const canInfer = options.orphans !== "header" && frame.range.missing === 0 &&
      frame.bytes.length >= RESPONSE_HEADER_END;
    const inferred = canInfer && inferResponseApi(
      frame.bytes,
      [this.#requestedVersions, history.find(this.#peerKeys())],
      registry,
      decoder.getLimits(frame),
    );
    const header = inferred && { apiKey: inferred[0], apiVersion: inferred[1] };
    const event = header
      ? decoder.decodeResponse(frame, header, undefined, "inferred").event
      : decoder.describeOrphan(frame);
    if (blamesServer()) addFlag(event, "unrequested");
    this.#fillSlot(slot, event);
  }

  /** Remembers a request's client ID and version, for resynchronising and for inferring orphans. */
  #recordRequest({ apiKey, apiVersion, clientId }: ApiHeader): void {
    if (clientId !== undefined) this.#clientId = clientId;
    const key = toVersionKey(apiKey, apiVersion);
    if (this.#requestedVersions.has(key)) return;
    this.#requestedVersions.add(key);
    for (const peer of this.#peerKeys()) this.#context.history.add(peer, key);
  }

  /** Returns the keys of this connection's broker and client in the request history. */
  #peerKeys(): string[] {
    const { server } = this.endpoints;
    const keys = server ? [`server ${formatEndpoint(server)}`] : [];
    if (typeof this.#clientId === "string") keys.push(`client ${this.#clientId}`);
    return keys;
  }

  #emitFrame(seq: number, event: FrameDraft): Slot {
    const isSuppressed = this.#throttle.suppress(event);
    return this.#context.events.add({ seq, event, isSuppressed });
  }

  #fillSlot(slot: Slot, event: FrameDraft): Slot {
    slot.isSuppressed = this.#throttle.suppress(event);
    this.#context.events.fill(slot, event);
    return slot;
  }

  #emitToken(direction: Direction, frame: Frame, seq: number, step: number): void {
    const token = frame.bytes.subarray(SIZE_BYTES);
    const { mechanism } = this.#sasl;
    this.#context.events.add({
      seq,
      event: {
        kind: "sasl",
        connection: this.#connection,
        direction,
        ...(frame.t && { time: frame.t }),
        ...(mechanism ? { mechanism } : {}),
        step,
        bytes: this.#context.options.redact === false ? token : formatMask(token.length),
        range: frame.range,
        packets: frame.packets,
      },
    });
  }

  /** Returns whether a frame has a known request header with this connection's client ID. */
  readonly #isOwnRequest = (bytes: Uint8Array): boolean =>
    classifyRequest(bytes, this.#context.limits.frameBytes, this.#context.registry) === "known" &&
    (this.#clientId === undefined || readClientId(bytes) === this.#clientId);

  #matchRequest(bytes: Uint8Array, previous?: Uint8Array): Match {
    const kind = classifyRequest(bytes, this.#context.limits.frameBytes, this.#context.registry);
    if (kind === "invalid") return "no";
    if (kind === "incomplete") return "incomplete";
    const clientId = readClientId(bytes);
    // Without a client ID, small integers pass for a header, and zeros for Produce with no topics.
    // A stream without packets is meant to start with a frame, whatever is wrong with it.
    const isBlank = readApiKey(bytes) === ApiKey.Produce &&
      readFrameLength(bytes) < MIN_PRODUCE_BYTES;
    const isWeak = !clientId && (isBlank || kind === "plausible");
    if (isWeak) return this.endpoints.server ? "no" : "possible";
    if (clientId && clientId === this.#clientId) return "certain";
    if (previous) {
      const isNext = isNextId(readRequestCorrelationId(previous), readRequestCorrelationId(bytes));
      if (!isNext || clientId !== readClientId(previous)) return "no";
    }
    const isStranger = this.#clientId !== undefined && clientId !== this.#clientId;
    return kind === "plausible" || isStranger ? "possible" : "likely";
  }

  #matchResponse(bytes: Uint8Array, previous?: Uint8Array): Match {
    if (bytes.length < RESPONSE_HEADER_END) return "incomplete";
    const size = getInt32(bytes, 0);
    if (size < 4 || size > this.#context.limits.frameBytes) return "no";
    const correlationId = readResponseCorrelationId(bytes);
    const isNext = !previous || isNextId(readResponseCorrelationId(previous), correlationId);
    if (correlationId < 0 || !isNext) return "no";
    return this.#findAwaited(bytes) ? "certain" : "possible";
  }

  /**
   * Returns the request that a response can belong to. A broker responds in order, so the requests
   * before a completed one do not count. Their small IDs would match many numbers in a record.
   */
  #findAwaited(response: Uint8Array): InFlightRequest | undefined {
    const request = this.#inFlight.find(readResponseCorrelationId(response));
    return request?.expectsResponse && request.ordinal > this.#lastCompleted ? request : undefined;
  }
}

function addFlag(event: FrameDraft, flag: FrameFlag): void {
  (event.flags as FrameFlag[]).push(flag);
}

function isNextId(previous: number, correlationId: number): boolean {
  return correlationId > previous && correlationId - previous <= MAX_CORRELATION_ID_STEP;
}

/** Adds a size prefix to the data of an Envelope message, so that it decodes like any other frame. */
function toEnclosedFrame(data: Uint8Array, envelope: Frame): Frame {
  const bytes = new Uint8Array(SIZE_BYTES + data.length);
  new DataView(bytes.buffer).setInt32(0, data.length);
  bytes.set(data, SIZE_BYTES);
  const offset = data.byteOffset - envelope.bytes.byteOffset;
  const outer = envelope.range;
  const file = outer.file.length === 1 ? [[outer.file[0]![0] + offset, data.length] as const] : [];
  const range = { stream: outer.stream + offset, length: data.length, missing: 0, file };
  return { ...envelope, bytes, range };
}
