// Turns a frame into an event: decodes its header and body, and redacts its secrets.

import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { type ApiInfo, isRemoved } from "../../protocol/frame/mod.ts";
import { traceMessage } from "../../protocol/inspect/mod.ts";
import { PartialMessage } from "../../protocol/inspect/partial.ts";
import type { FieldIssue } from "../../protocol/records/segment_event.ts";
import { isOverLimit } from "../../protocol/wire/errors.ts";
import { DecodeError, type MessageCodec, type Registry } from "../../protocol/wire/mod.ts";
import type {
  ByteRange,
  Direction,
  FrameFlag,
  MessageEventBase,
  UndecodableEvent,
} from "../event.ts";
import { captureLimits, type CaptureOptions, type DecoderLimits } from "../options.ts";
import type { CaptureTime, Mutable } from "../packet.ts";
import { type Body, decodeBody } from "./body.ts";
import type { Draft, EventQueue, FrameDraft } from "./event_queue.ts";
import type { Struct } from "./fields.ts";
import {
  type ApiHeader,
  findRequestBody,
  FLEXIBLE_REQUEST_HEADER,
  type HeaderFault,
  MAX_API_KEY,
  MAX_API_VERSION,
  readFrameLength,
  readRequestHeader,
  readResponseCorrelationId,
  readResponseHeader,
  RESPONSE_HEADER_END,
  SIZE_BYTES,
} from "./header.ts";
import { setHeapBytes, shareBudget } from "./heap_budget.ts";
import { findKnownApi } from "./known_apis.ts";
import { maskLoginError } from "./login_mask.ts";
import { readRecordSets } from "./record_sets.ts";
import { chooseMasking, redactEvent, wasMasked } from "./redaction.ts";
import { RequestSubjects } from "./request_subjects.ts";
import { mayBeSecretResponse } from "./secret_responses.ts";
import { TopicNames } from "./topic_names.ts";

/** A frame and its origin in the capture. */
export interface Frame {
  /** The bytes from the size prefix up to the end of the frame or its first hole. */
  readonly bytes: Uint8Array;
  readonly connection: number;
  readonly t: CaptureTime | undefined;
  readonly range: ByteRange;
  readonly packets: readonly number[];
  readonly retransmitted: boolean;
  /** Why the frame is incomplete, if it is. */
  readonly holeCause?: "snaplen" | "lost-segment" | "discarded" | undefined;
}

export interface DecodedFrame {
  readonly event: FrameDraft;
  /** The message with its credentials unmasked, for internal use. Absent if it was not decoded. */
  readonly body?: Struct | undefined;
  /** The `acks` of a valid Produce request whose body the `decode` option skips. */
  readonly skippedAcks?: unknown;
}

/** What is known about a frame before its body is decoded. */
export interface FrameInfo {
  readonly direction: Direction;
  readonly header: ApiHeader;
  readonly api: ApiInfo | undefined;
  /** Defaults to the codec for the header's API key. */
  readonly codec?: MessageCodec | undefined;
  /** The version to decode. It differs from the header's only in an ApiVersions fallback. */
  readonly version: number;
  readonly bodyStart: number;
  readonly flags: FrameFlag[];
  readonly latencyMs: number | undefined;
  /** Why the body cannot be found or read. */
  readonly fault: HeaderFault | "masked" | undefined;
  /** For a response, whether it certainly belongs to the request that it was paired with. */
  readonly isPairingCertain?: boolean;
  /** For a SaslAuthenticate response, the credentials of its request, if they are known. */
  readonly secrets?: readonly string[] | undefined;
  /** Whether to mask the body as if it were damaged, even if it decodes exactly. */
  readonly isDoubtful?: boolean | undefined;
}

/** A decoded message retains at most this many times the size of its bytes. */
const MAX_EXPANSION = 32;
/** Old versions of librdkafka leave a few bytes after a request. Zeros in a record leave many. */
const MAX_TRAILING_BYTES = 8;
/**
 * The decoder builds one copy of a damaged message, and `PartialMessage` a larger one. With 2, a
 * damaged message ran out of a heap in which the intact message fits.
 */
const TRACED_COPIES = 3;

export class FrameDecoder {
  readonly #registry: Registry;
  readonly #decode: NonNullable<CaptureOptions["decode"]>;
  readonly #keepRaw: NonNullable<CaptureOptions["keepRaw"]>;
  readonly #redact: boolean;
  readonly #limits: DecoderLimits;
  readonly #events: EventQueue | undefined;
  readonly #topics: TopicNames;
  readonly #subjects = new RequestSubjects();
  readonly #codecCache = new Map<number, ReturnType<Registry["api"]>>();

  /** @param events The queue whose events share the memory budget with each new message. */
  constructor(registry: Registry, options: CaptureOptions, events?: EventQueue) {
    this.#registry = registry;
    this.#decode = options.decode ?? "all";
    this.#keepRaw = options.keepRaw ?? "on-error";
    this.#redact = options.redact ?? true;
    this.#limits = captureLimits(options.limits);
    this.#events = events;
    this.#topics = new TopicNames(registry);
  }

  /** Returns the limits for every attempt to decode a frame. See {@linkcode shareBudget}. */
  getLimits({ range }: Frame, copies?: number): DecoderLimits {
    return shareBudget(this.#limits, range.length, this.#events?.heapBytes ?? 0, copies);
  }

  /** Decodes a request. The result has no `header` if the frame does not start with one. */
  decodeRequest(frame: Frame): DecodedFrame & { readonly header?: ApiHeader } {
    const parsed = readRequestHeader(frame.bytes, this.#registry);
    if (!parsed) return { event: this.#describeUnknown(frame, "request", "short-header") };
    const { header, bodyStart, fault } = parsed;
    const api = findKnownApi(header.apiKey, this.#registry);
    if (!isRequestHeader(header, api)) {
      return { event: this.#describeUnknown(frame, "request", "invalid-header") };
    }
    const hasTags = header.headerVersion === FLEXIBLE_REQUEST_HEADER;
    const tagsStart = hasTags ? findRequestBody(frame.bytes, 1) : undefined;
    const isMasked = wasMasked(frame.bytes, tagsStart, bodyStart) && !this.#hasNoFields(header);
    // The header of an incomplete frame may be incomplete too, which does not make it doubtful.
    if ((frame.holeCause || isMasked) && api) delete (header as Mutable<ApiHeader>).guessed;
    const { event, body, skippedAcks } = this.decodeFrame(frame, {
      direction: "request",
      header,
      api,
      version: header.apiVersion,
      bodyStart,
      flags: [],
      latencyMs: undefined,
      fault: isMasked ? "masked" : fault,
    });
    if (event.kind === "message" && !event.masked) this.#subjects.add(header, event);
    return { event, body, skippedAcks, header };
  }

  /**
   * Decodes a response with the API and version of its request.
   *
   * @param pairing How the request was found. `"uncertain"` means that it has the right correlation
   * ID, but frames were lost or the ID was repeated, so the response may belong to another request.
   */
  decodeResponse(
    frame: Frame,
    requestHeader: Pick<ApiHeader, "apiKey" | "apiVersion" | "clientId">,
    latencyMs: number | undefined,
    pairing: "certain" | "uncertain" | "late-pair" | "inferred",
    secrets?: readonly string[],
  ): DecodedFrame {
    const { apiKey, apiVersion, clientId } = requestHeader;
    const { headerVersion, bodyStart } = readResponseHeader(
      frame.bytes,
      apiKey,
      apiVersion,
      this.#registry,
    );
    const correlationId = readResponseCorrelationId(frame.bytes);
    const header: Mutable<ApiHeader> = { apiKey, apiVersion, correlationId, headerVersion };
    if (clientId !== undefined) header.clientId = clientId;
    const flags: FrameFlag[] = pairing === "late-pair" || pairing === "inferred" ? [pairing] : [];
    const isFallback = apiKey === ApiKey.ApiVersions && apiVersion !== 0 &&
      this.#isApiVersionsFallback(frame);
    if (isFallback) flags.push("fallback");
    const version = isFallback ? 0 : apiVersion;
    const tagsStart = headerVersion > 0 ? RESPONSE_HEADER_END : undefined;
    const headerFault = frame.bytes.length === tagsStart ? "short-header" : undefined;
    const info: FrameInfo = {
      direction: "response",
      header,
      api: findKnownApi(apiKey, this.#registry),
      version,
      bodyStart,
      flags,
      latencyMs,
      fault: wasMasked(frame.bytes, tagsStart, bodyStart) ? "masked" : headerFault,
      isPairingCertain: pairing === "certain",
      secrets,
    };
    const decoded = this.decodeFrame(frame, info);
    const subject = this.#subjects.take(requestHeader);
    if (subject) (decoded.event as Mutable<FrameDraft>).request = subject;
    return decoded;
  }

  /**
   * Returns whether a frame fits its schema as far as the bytes reach, or `undefined` if there is no
   * schema. Without the header of a `request` that it responds to, the frame is taken for a request.
   */
  fitsSchema(frame: Uint8Array, request?: ApiHeader): boolean | undefined {
    const own = request ? undefined : readRequestHeader(frame, this.#registry)!;
    const { apiKey, apiVersion } = request ?? own!.header;
    const codec = this.#findCodec(apiKey, request ? "response" : "request");
    if (!codec || apiVersion < codec.minVersion || apiVersion > codec.maxVersion) return undefined;
    const length = readFrameLength(frame);
    const { bodyStart } = own ?? readResponseHeader(frame, apiKey, apiVersion, this.#registry);
    const body = frame.subarray(bodyStart, length);
    const missing = Math.max(0, length - frame.length);
    let end = 0;
    const { error } = traceMessage(codec, body, apiVersion, {
      allowTrailingBytes: true,
      missing,
      limits: this.#limits,
      onSpan: (span) => end = Math.max(end, span.end),
    });
    if (isOverLimit(error?.reason)) return undefined;
    if (error) return missing > 0 && error.reason === "truncated";
    return length - bodyStart - end <= (request ? 0 : MAX_TRAILING_BYTES);
  }

  /** Returns the event for a response whose API is unknown. */
  describeOrphan(frame: Frame): FrameDraft {
    const hasHeader = frame.bytes.length >= RESPONSE_HEADER_END;
    return this.#describeUnknown(frame, "response", hasHeader ? "orphan" : "short-header");
  }

  /** Returns whether a request has an empty body, so that only trailing bytes can be masked. */
  #hasNoFields({ apiKey, apiVersion }: ApiHeader): boolean {
    const codec = this.#findCodec(apiKey, "request");
    return codec !== undefined &&
      !(decodeBody(codec, new Uint8Array(0), apiVersion, this.#limits) instanceof DecodeError);
  }

  /** Returns whether a broker rejected a newer ApiVersions request with a v0 response (KIP-511). */
  #isApiVersionsFallback(frame: Frame): boolean {
    const body = frame.bytes.subarray(RESPONSE_HEADER_END);
    if (body.length < 2 || (body[0]! << 8 | body[1]!) !== ErrorCode.UNSUPPORTED_VERSION) {
      return false;
    }
    const codec = this.#findCodec(ApiKey.ApiVersions, "response");
    return codec !== undefined &&
      !(decodeBody(codec, body, 0, this.getLimits(frame)) instanceof DecodeError);
  }

  /** Decodes a frame as `info` describes it, whatever its own header says. */
  decodeFrame(frame: Frame, info: FrameInfo): DecodedFrame {
    const { header, version } = info;
    const codec = info.codec ?? this.#findCodec(header.apiKey, info.direction);
    const isSupported = codec && version >= codec.minVersion && version <= codec.maxVersion;
    if (!isSupported || info.fault && !frame.holeCause) {
      const reason = isSupported ? info.fault! : codec ? "unsupported-version" : "unknown-api";
      const event = this.#createUndecodable(frame, info, reason);
      if (this.#redact) redactEvent(event, undefined, "body");
      return { event };
    }
    if (this.#redact && codec.name === "SaslAuthenticateResponse") {
      frame = { ...frame, bytes: new Uint8Array(frame.bytes) };
      maskLoginError(codec, frame.bytes.subarray(info.bodyStart), version, info.secrets ?? []);
    }
    const decode = this.#decode;
    if (decode !== "all" && (decode === "headers" || !decode(header))) {
      this.#checkAmbiguity(frame, info, true);
      const event = this.#createMessage(frame, info, 0);
      if (this.#redact) redactEvent(event, undefined, undefined);
      if (codec.name !== "ProduceRequest" || frame.holeCause) return { event };
      // Without `acks`, the response would be unexpected, and be probed for secrets. That takes
      // several times as long as decoding both bodies.
      const body = this.#decodeBody(frame, info, codec);
      return body instanceof DecodeError ? { event } : { event, skippedAcks: body.message["acks"] };
    }
    const decoded = this.#decodeBody(frame, info, codec);
    if (decoded instanceof DecodeError) {
      return { event: this.#describeMalformed(frame, info, codec, decoded) };
    }
    return { event: this.#describeMessage(frame, info, codec, decoded), body: decoded.message };
  }

  #decodeBody(frame: Frame, info: FrameInfo, codec: MessageCodec): Body | DecodeError {
    const bytes = frame.bytes.subarray(info.bodyStart);
    return decodeBody(codec, bytes, info.version, this.getLimits(frame));
  }

  #describeMessage(frame: Frame, info: FrameInfo, codec: MessageCodec, body: Body): FrameDraft {
    const { bytes, message, trailingBytes, isPlain } = body;
    const { name } = codec;
    const limits = this.getLimits(frame);
    const isExact = trailingBytes === 0;
    const isAmbiguous = this.#checkAmbiguity(frame, info, isExact);
    const masking = !this.#redact ? undefined : isAmbiguous ? "body" : chooseMasking({
      codec,
      version: info.version,
      bytes,
      missing: frame.range.missing,
      limits,
      fields: message,
      fit: isExact && !info.isDoubtful ? "exact" : "mismatch",
      isPlain,
    });
    const event = this.#createMessage(frame, info, trailingBytes);
    const issues = event.issues as FieldIssue[];
    // Topic names appear in later events, so they are not taken from masked fields.
    const topicNames = masking ? undefined : this.#topics.resolve(name, message);
    const records = masking === "body" ? undefined : readRecordSets(name, message, issues, {
      topics: this.#topics,
      redact: this.#redact,
      maxBatches: this.#limits.messageRecords,
    });
    event.message = message;
    if (trailingBytes > 0) event.trailingBytes = trailingBytes;
    if (records) event.records = records;
    if (topicNames) event.topicNames = topicNames;
    if (this.#redact) {
      redactEvent(event, codec, masking, isPlain, limits);
    }
    setHeapBytes(event, body.heapBytes);
    return event;
  }

  #describeMalformed(
    frame: Frame,
    info: FrameInfo,
    codec: MessageCodec,
    { reason, path, offset, expected, found, problem }: DecodeError,
  ): FrameDraft {
    const hasOwnWording = problem !== `expected ${expected}, found ${found}`;
    const wording = hasOwnWording && { problem };
    const failedAt = { reason, path, offset, expected, found, ...wording };
    // Tracing a body that is over a limit would take several times what the limit is meant to allow.
    if (isOverLimit(reason)) {
      const event = this.#createUndecodable(frame, info, frame.holeCause ?? "malformed");
      if (!frame.holeCause) event.failedAt = failedAt;
      if (this.#redact) redactEvent(event, undefined, "body");
      return event;
    }
    const { missing } = frame.range;
    const bytes = frame.bytes.subarray(info.bodyStart);
    const limits = this.getLimits(frame, TRACED_COPIES);
    const builder = new PartialMessage(bytes);
    const { error } = traceMessage(codec, bytes, info.version, {
      allowTrailingBytes: true,
      missing,
      limits,
      onSpan: (span) => builder.add(span),
    });
    const partial = builder.finish();
    const fit = missing > 0 && error?.reason === "truncated" ? "incomplete" : "mismatch";
    const isAmbiguous = this.#checkAmbiguity(frame, info, fit === "incomplete");
    const event = this.#createUndecodable(frame, info, frame.holeCause ?? "malformed");
    if (partial) event.partial = partial;
    if (!frame.holeCause) event.failedAt = failedAt;
    if (this.#redact) {
      const { version } = info;
      const masking = isAmbiguous
        ? "body"
        : chooseMasking({ codec, version, bytes, missing, limits, fields: partial ?? {}, fit });
      redactEvent(event, codec, masking, false, limits);
    }
    setHeapBytes(event, Math.min(limits.budget!, MAX_EXPANSION * bytes.length));
    return event;
  }

  /**
   * Flags a response that could be the response to another request and hold a secret, and returns
   * whether it did. Trying the other APIs is slow, so it needs a reason to doubt the pairing.
   */
  #checkAmbiguity(frame: Frame, info: FrameInfo, fitsSchema: boolean): boolean {
    if (info.direction === "request" || info.isPairingCertain && fitsSchema) return false;
    const isAmbiguous = frame.range.missing > 0
      ? !info.isPairingCertain
      : mayBeSecretResponse(frame.bytes, info.header.apiKey, this.#registry, this.getLimits(frame));
    if (isAmbiguous) info.flags.push("ambiguous");
    return isAmbiguous;
  }

  #createMessage(
    frame: Frame,
    info: FrameInfo,
    trailingBytes: number,
  ): Mutable<Draft<MessageEventBase>> {
    const event = createEvent<MessageEventBase>("message", frame, info, trailingBytes);
    event.issues = [];
    if (this.#keepRaw === "always") event.rawBytes = frame.bytes;
    return event;
  }

  #createUndecodable(
    frame: Frame,
    info: FrameInfo,
    reason: UndecodableEvent["reason"],
  ): Mutable<Draft<UndecodableEvent>> {
    const event = createEvent<UndecodableEvent>("undecodable", frame, info);
    event.reason = reason;
    if (this.#keepRaw !== "never") event.rawBytes = frame.bytes;
    return event;
  }

  /** Describes a frame whose API is unknown. */
  #describeUnknown(
    frame: Frame,
    direction: Direction,
    reason: "orphan" | "short-header" | "invalid-header",
  ): FrameDraft {
    const { bytes, connection, t, range, packets } = frame;
    const isOrphan = reason === "orphan";
    const event: Mutable<Draft<UndecodableEvent>> = {
      kind: "undecodable",
      connection,
      direction,
      header: isOrphan ? { correlationId: readResponseCorrelationId(bytes), headerVersion: 0 } : {},
      bodyStart: isOrphan ? RESPONSE_HEADER_END : Math.min(SIZE_BYTES, bytes.length),
      reason: reason === "short-header" ? frame.holeCause ?? reason : reason,
      range,
      packets,
      flags: addTransportFlags(frame, []),
    };
    if (t) event.time = t;
    if (this.#keepRaw !== "never") event.rawBytes = bytes;
    if (this.#redact) redactEvent(event, undefined, "body");
    return event;
  }

  #findCodec(apiKey: number, direction: Direction): MessageCodec | undefined {
    let codecs = this.#codecCache.get(apiKey);
    if (codecs === undefined && !this.#codecCache.has(apiKey)) {
      codecs = this.#registry.api(apiKey);
      this.#codecCache.set(apiKey, codecs);
    }
    return codecs?.[direction];
  }
}

/**
 * Returns whether a header has a known API and version, or else a readable client ID and a
 * plausible API key or version. Anything else could be text, such as a SASL token or the value of
 * a record.
 */
function isRequestHeader(
  { apiKey, apiVersion, clientId }: ApiHeader,
  api: ApiInfo | undefined,
): boolean {
  if (apiVersion >= 0 && apiVersion <= (api?.maxVersion ?? -1)) return true;
  const isPlausible = apiKey >= 0 && apiKey <= MAX_API_KEY ||
    apiVersion >= 0 && apiVersion <= MAX_API_VERSION;
  if (!isPlausible) return false;
  return clientId === null || clientId !== undefined && !/\p{Cc}/u.test(clientId);
}

/**
 * Creates an event with the fields that all frames have; the caller adds the others. This runs for
 * every frame, so it assigns the optional fields rather than spreading them, which is much slower.
 */
function createEvent<E extends MessageEventBase | UndecodableEvent>(
  kind: E["kind"],
  frame: Frame,
  { direction, header, api, version, bodyStart, flags, latencyMs }: FrameInfo,
  trailingBytes = 0,
): Mutable<Draft<E>> {
  const { connection, t, range, packets } = frame;
  const { apiKey, apiVersion } = header;
  addTransportFlags(frame, flags);
  if (trailingBytes > 0) flags.push("trailing-bytes");
  if (api && isRemoved(api, version)) flags.push("deprecated-version");
  const event: Partial<Mutable<Omit<MessageEventBase, "kind">>> & { kind: string } = {
    kind,
    connection,
    direction,
    header,
    apiKey,
    version,
    range,
    bodyStart,
    packets,
    flags,
  };
  if (t) event.time = t;
  if (api) event.apiName = api.name;
  if (version !== apiVersion) event.requestedVersion = apiVersion;
  if (latencyMs !== undefined) event.latencyMs = latencyMs;
  return event as Mutable<Draft<E>>;
}

function addTransportFlags({ range, retransmitted }: Frame, flags: FrameFlag[]): FrameFlag[] {
  if (range.missing > 0) flags.push("truncated");
  if (retransmitted) flags.push("retransmitted");
  return flags;
}
