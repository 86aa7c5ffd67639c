// Decides from its first bytes whether a connection carries Kafka, and which side is the client.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import { chooseRequestHeader } from "../../protocol/frame/headers.ts";
import { isOverLimit } from "../../protocol/wire/errors.ts";
import { DecodeError, type Registry } from "../../protocol/wire/mod.ts";
import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import { getInt32 } from "../bytes.ts";
import type { DecoderLimits } from "../options.ts";
import type { Side } from "../packet.ts";
import { HandshakeType } from "../tls/handshake.ts";
import { ContentType, readRecordLength, RECORD_HEADER_BYTES } from "../tls/record.ts";
import { decodeBody } from "./body.ts";
import { type Chunk, skipBytes } from "./chunk.ts";
import {
  classifyRequest,
  CLIENT_ID_START,
  findRequestBody,
  hasClientId,
  readApiKey,
  readApiVersion,
  readClientId,
  readFrameLength,
  readRequestCorrelationId,
  readResponseCorrelationId,
  REQUEST_HEADER_END,
  RESPONSE_HEADER_END,
  SIZE_BYTES,
} from "./header.ts";
import { findKnownApi } from "./known_apis.ts";
import { identifyOtherProtocol } from "./other_protocols.ts";
import { readPreamble } from "./preamble.ts";
import { GSSAPI_TOKEN_TAG } from "./sasl_tokens.ts";

export interface KafkaDetection {
  readonly kind: "kafka";
  readonly client: Side;
}

export interface TlsDetection {
  readonly kind: "tls";
  /** `undefined` if the content does not show which side is the client. */
  readonly client: Side | undefined;
}

type Detection = KafkaDetection | TlsDetection | {
  readonly kind: "other";
  readonly protocol?: "http" | "ssh" | "unknown";
  readonly detail: string;
};

/** A preamble that has been skipped. */
export interface SkippedPreamble {
  readonly detail: string;
  /** The bytes that each side has sent of it. */
  readonly lengths: readonly [number, number];
}

/** How strongly an address suggests a broker. */
export const BrokerHint = {
  NONE: 0,
  /** The port is commonly used for Kafka. */
  COMMON_PORT: 1,
  /** The caller listed the address, or it has already served Kafka in this capture. */
  KNOWN: 2,
} as const;

/** What is known about a connection apart from its content. */
interface DetectionHints {
  /** The side that sent the SYN, if it was captured. */
  readonly opener: Side | undefined;
  /** The {@linkcode BrokerHint} of each side. */
  readonly broker: readonly [number, number];
  /** The undetected connections have used up their memory, so a decision is needed now. */
  readonly isOverBudget: boolean;
  /** The connection is the entire input, so it probably carries Kafka. */
  readonly isWholeInput: boolean;
  /** The bytes have been decrypted. TLS inside TLS is not supported. */
  readonly isDecrypted: boolean;
}

const MAX_SEGMENT_STARTS = 64;
const MAX_PREFIX_BYTES = 65_536;
/** Without the SYN, the capture may start inside a large frame, so more bytes are needed. */
const MAX_MIDSTREAM_BYTES = 4_194_304;
/** Bounds the memory for tiny chunks, whose overhead exceeds their data. */
const MAX_CHUNKS = 16_384;
const MAX_FRAMES = 8;
const MAX_SKIPPED_FRAMES = 16;

/** The score that each kind of evidence adds when deciding which side is the client. */
const Score = {
  /** A header whose body is incomplete or malformed. Enough only if no more bytes will come. */
  HEADER: 2,
  /** A whole frame whose body has trailing bytes, has no codec, or exceeds a limit. */
  UNVERIFIED_REQUEST: 3,
  /** A Produce request without a client ID. A response of zeros decodes as one. */
  ANONYMOUS_PRODUCE: 4,
  COMMON_PORT: 5,
  /** A request that decodes exactly. Enough for an immediate decision. */
  REQUEST: 10,
  KNOWN_BROKER: 15,
  MATCHING_RESPONSE: 20,
} as const;

/** Buffers the start of a connection until its protocol is known. */
export class ProtocolDetector {
  /** Everything received so far, in order. */
  readonly received: (readonly [side: Side, chunk: Chunk, seq: number])[] = [];
  /** Once a preamble has been skipped, these start after it. */
  #prefixes = [new StreamPrefix(), new StreamPrefix()] as const;
  #preamble: SkippedPreamble | undefined;
  /** How far `#containsRequest` has got, and the starts of the requests that it has found. */
  readonly #walk = { at: 0, frames: 0, requests: [] as Uint8Array[] };
  readonly #registry: Registry;
  readonly #limits: DecoderLimits;
  #bytes = 0;

  constructor(registry: Registry, limits: DecoderLimits) {
    this.#registry = registry;
    this.#limits = limits;
  }

  /** The total length of `received`. */
  get bytes(): number {
    return this.#bytes;
  }

  get preamble(): SkippedPreamble | undefined {
    return this.#preamble;
  }

  /** Yields what has been received after the preamble. */
  *replay(): Generator<readonly [side: Side, chunk: Chunk, seq: number]> {
    const remaining = [...this.#preamble?.lengths ?? [0, 0]];
    for (const [side, chunk, seq] of this.received) {
      if (remaining[side]! <= 0) yield [side, chunk, seq];
      else if (chunk.bytes) {
        const count = remaining[side]!;
        remaining[side] = count - chunk.length;
        if (count < chunk.length) yield [side, skipBytes(chunk, count), seq];
      }
    }
  }

  push(side: Side, chunk: Chunk, seq: number): void {
    this.received.push([side, chunk, seq]);
    this.#prefixes[side].push(chunk);
    this.#bytes += chunk.length;
  }

  /** Returns the protocol, or `undefined` if more bytes are needed or none have been received. */
  detect(hints: DetectionHints, atEnd: boolean): Detection | undefined {
    if (this.#bytes === 0) return undefined;
    const { opener } = hints;
    const mustDecide = atEnd || hints.isOverBudget || this.received.length > MAX_CHUNKS ||
      this.#bytes > (opener === undefined ? MAX_MIDSTREAM_BYTES : MAX_PREFIX_BYTES);
    const unfinished = this.#preamble ? undefined : this.#skipPreamble(opener, mustDecide);
    if (unfinished && !mustDecide) return undefined;
    const [first, second] = this.#prefixes.map(({ bytes }) => identifyOtherProtocol(bytes));
    // Without the SYN, the bytes may only resemble a preamble.
    if (unfinished && opener !== undefined) {
      // "http" would suggest a client on the wrong port, which is not so if a proxy has refused it.
      const isWrongPort = (opener === 0 ? first : second) === "http" && first !== second;
      const protocol = isWrongPort ? "http" : "unknown";
      return { kind: "other", protocol, detail: `${unfinished}, not established` };
    }
    const other = first ?? second;
    if (other && (first && second || isConclusive(first ? 0 : 1, hints))) {
      return { kind: "other", protocol: other, detail: other };
    }
    const tls = hints.isDecrypted ? undefined : this.#detectTls();
    if (tls) return tls;
    const detection = opener === undefined
      ? this.#detectMidstream(hints, mustDecide)
      : this.#detectFromStart(opener, hints, mustDecide);
    if (detection) return detection;
    const incomplete = this.#detectIncomplete(hints, mustDecide);
    if (incomplete || !mustDecide) return incomplete;
    if (other) return { kind: "other", protocol: other, detail: other };
    return this.#prefixes.some(({ hasHole }) => hasHole)
      ? { kind: "other", detail: "unknown, incompletely captured" }
      : { kind: "other", protocol: "unknown", detail: "unknown" };
  }

  /** Skips a preamble if it is complete. Returns its description if it is incomplete or refused. */
  #skipPreamble(opener: Side | undefined, mustDecide: boolean): string | undefined {
    let unfinished: string | undefined;
    for (const client of opener === undefined ? [0, 1] as const : [opener]) {
      const sent = this.#prefixes[client].bytes;
      const reply = this.#prefixes[opposite(client)].bytes;
      const preamble = readPreamble(sent, reply);
      unfinished ??= preamble?.detail;
      if (preamble?.clientBytes === undefined) continue;
      const { detail, clientBytes } = preamble;
      // In a capture of one direction, the client's next bytes show that the proxy has accepted.
      const isOneWay = mustDecide && client === opener && reply.length === 0 &&
        sent.length > clientBytes;
      const serverBytes = isOneWay ? 0 : preamble.serverBytes;
      if (serverBytes === undefined) continue;
      this.#preamble = {
        detail,
        lengths: client === 0 ? [clientBytes, serverBytes] : [serverBytes, clientBytes],
      };
      this.#prefixes = [new StreamPrefix(), new StreamPrefix()];
      for (const [side, chunk] of this.replay()) this.#prefixes[side].push(chunk);
      return undefined;
    }
    return unfinished;
  }

  /**
   * If a lost segment or the snap length has removed part of the first request, the rest cannot be
   * verified. A known API is then enough if it gets a response, or is sent to a likely broker.
   */
  #detectIncomplete(hints: DetectionHints, mustDecide: boolean): Detection | undefined {
    const { opener, broker } = hints;
    for (const client of opener === undefined ? [0, 1] as const : [opener]) {
      const { bytes, hasHole } = this.#prefixes[client];
      if (!hasHole) continue;
      const isHeader = bytes.length >= REQUEST_HEADER_END && this.#classify(bytes) !== "invalid" &&
        readApiVersion(bytes) <=
          (findKnownApi(readApiKey(bytes), this.#registry)?.maxVersion ?? -1);
      const isLikely = isHeader
        ? broker[opposite(client)] > broker[client] ||
          this.#prefixes[opposite(client)].hasResponseTo([bytes])
        : opener !== undefined && this.#scoreAsClient(client, hints, mustDecide) >= Score.REQUEST;
      if (isLikely) return { kind: "kafka", client };
    }
    return undefined;
  }

  #detectTls(): TlsDetection | undefined {
    for (const side of [0, 1] as const) {
      const { bytes } = this.#prefixes[side];
      if (readRecordLength(bytes, 0) === undefined) continue;
      // A TLS listener responds to a plaintext request with an alert.
      const peer = this.#classify(this.#prefixes[opposite(side)].bytes);
      if (bytes[0] === ContentType.ALERT && peer === "known") return undefined;
      const type = bytes[0] === ContentType.HANDSHAKE ? bytes[RECORD_HEADER_BYTES] : undefined;
      if (type === HandshakeType.CLIENT_HELLO) return { kind: "tls", client: side };
      return {
        kind: "tls",
        client: type === HandshakeType.SERVER_HELLO ? opposite(side) : undefined,
      };
    }
    return undefined;
  }

  /**
   * Detects the protocol if the SYN was captured. The client's first bytes must then be a request.
   */
  #detectFromStart(
    client: Side,
    hints: DetectionHints,
    mustDecide: boolean,
  ): Detection | undefined {
    const { bytes } = this.#prefixes[client];
    if (bytes.length === 0) return mustDecide ? this.#detectResponses(hints, client) : undefined;
    const server = opposite(client);
    const isKafka = this.#startsWithRequest(bytes, server, hints, mustDecide) ||
      this.#containsRequest(bytes, server);
    return isKafka ? { kind: "kafka", client } : undefined;
  }

  #startsWithRequest(
    bytes: Uint8Array,
    server: Side,
    hints: DetectionHints,
    mustDecide: boolean,
  ): boolean {
    const isKnownBroker = hints.broker[server] === BrokerHint.KNOWN;
    const kind = this.#classify(bytes);
    if (kind === "incomplete") return mustDecide && isKnownBroker;
    if (isKnownBroker) return true;
    const end = readFrameLength(bytes);
    if (kind === "invalid") {
      return bytes[SIZE_BYTES] === GSSAPI_TOKEN_TAG && end > 8 &&
        end < SIZE_BYTES + MAX_PREFIX_BYTES && end <= bytes.length;
    }
    if (kind === "known") {
      if (hasClientId(bytes)) return true;
      // SMPP also starts with a length and small numbers, so check the body as well.
      const isConfirmed = end > bytes.length
        ? mustDecide
        : ["exact", "unchecked"].includes(this.#checkBody(bytes.subarray(0, end)));
      if (isConfirmed) return true;
    }
    // The response to a large request comes too late for the decision.
    if (mustDecide && hasClientId(bytes) && hints.broker[server] > BrokerHint.NONE) return true;
    // Otherwise, require a second request from the same client, or a response.
    const next = bytes.subarray(end);
    const hasSuccessor = hasClientId(bytes) &&
      ["known", "plausible"].includes(this.#classify(next)) &&
      readClientId(next) === readClientId(bytes) &&
      readRequestCorrelationId(next) > readRequestCorrelationId(bytes);
    return hasSuccessor || this.#prefixes[server].hasResponseTo([bytes]);
  }

  /**
   * Follows the size prefixes to a request that decodes exactly, so that an unusual header or an
   * unknown API at the start costs only its own frame.
   */
  #containsRequest(bytes: Uint8Array, server: Side): boolean {
    const walk = this.#walk;
    // Each frame is decoded only once, however many chunks follow it.
    for (
      ;
      walk.frames < MAX_SKIPPED_FRAMES && walk.at + SIZE_BYTES <= bytes.length;
      walk.frames++
    ) {
      const end = walk.at + readFrameLength(bytes.subarray(walk.at));
      if (end < walk.at + SIZE_BYTES || end > bytes.length) break;
      const frame = bytes.subarray(walk.at, end);
      walk.at = end;
      if (frame.length >= CLIENT_ID_START && this.#checkBody(frame) === "exact") {
        walk.requests
          .push(frame.slice(0, CLIENT_ID_START));
      }
    }
    return walk.requests.some(hasClientId) || this.#prefixes[server].hasResponseTo(walk.requests);
  }

  /** Detects the protocol without the SYN. The side with the better score is the client. */
  #detectMidstream(hints: DetectionHints, mustDecide: boolean): Detection | undefined {
    const first = this.#scoreAsClient(0, hints, mustDecide);
    const second = this.#scoreAsClient(1, hints, mustDecide);
    const threshold = mustDecide ? Score.HEADER : Score.REQUEST;
    if (first !== second && Math.max(first, second) >= threshold) {
      return { kind: "kafka", client: first > second ? 0 : 1 };
    }
    return mustDecide ? this.#detectResponses(hints) : undefined;
  }

  #scoreAsClient(
    client: Side,
    { broker, isWholeInput }: DetectionHints,
    mustDecide: boolean,
  ): number {
    const { bytes, segmentStarts } = this.#prefixes[client];
    const start = segmentStarts.find((at) => this.#classify(bytes.subarray(at)) === "known") ??
      (mustDecide ? this.#findUnalignedRequest(bytes) : undefined);
    const requests = start === undefined ? [] : this.#splitRequests(bytes.subarray(start));
    const hint = broker[opposite(client)] - broker[client];
    let score = requests.reduce((sum, frame) => sum + this.#scoreRequest(frame, hint > 0), 0);
    if (score === 0) return 0;
    if (this.#prefixes[opposite(client)].hasResponseTo(requests)) score += Score.MATCHING_RESPONSE;
    else if (!isWholeInput && !this.#prefixes[client].hasBoundary(start!, requests)) {
      // These may be the value of a record in a response.
      if (!mustDecide || hint < 0) return 0;
    }
    const weight = Math.abs(hint) === BrokerHint.KNOWN ? Score.KNOWN_BROKER : Score.COMMON_PORT;
    return score + weight * Math.sign(hint);
  }

  /**
   * Searches inside the segments. Payload sometimes resembles a header, so a match needs a request
   * that decodes exactly, followed by another from the same client.
   */
  #findUnalignedRequest(bytes: Uint8Array): number | undefined {
    for (let at = 0; at + CLIENT_ID_START <= bytes.length; at++) {
      // Known API keys and versions are below 256, which rules out nearly every offset.
      if (bytes[at + 4] !== 0 || bytes[at + 6] !== 0) continue;
      const [first, second] = this.#splitRequests(bytes.subarray(at));
      if (!first || !second || readClientId(first) !== readClientId(second)) continue;
      if (this.#scoreRequest(first, false) >= Score.REQUEST) return at;
    }
    return undefined;
  }

  /** Returns the leading frames that have known request headers. The last may be incomplete. */
  #splitRequests(bytes: Uint8Array): Uint8Array[] {
    const frames: Uint8Array[] = [];
    while (frames.length < MAX_FRAMES && bytes.length >= CLIENT_ID_START) {
      if (this.#classify(bytes) !== "known") break;
      frames.push(bytes.subarray(0, readFrameLength(bytes)));
      bytes = bytes.subarray(readFrameLength(bytes));
    }
    return frames;
  }

  #scoreRequest(frame: Uint8Array, peerLooksLikeBroker: boolean): number {
    const isIdentified = hasClientId(frame);
    if (frame.length < readFrameLength(frame)) {
      return isIdentified || peerLooksLikeBroker ? Score.HEADER : 0;
    }
    // A response with a small correlation ID looks like a Produce request, whose API key is 0.
    const isProduce = readApiKey(frame) === ApiKey.Produce;
    switch (this.#checkBody(frame)) {
      case "unchecked":
        return Score.UNVERIFIED_REQUEST;
      case "exact":
        return isIdentified || !isProduce ? Score.REQUEST : Score.ANONYMOUS_PRODUCE;
      case "trailing-bytes":
        return isIdentified && !isProduce ? Score.UNVERIFIED_REQUEST : 0;
      case "malformed":
        return isIdentified && !isProduce && peerLooksLikeBroker ? Score.HEADER : 0;
    }
  }

  /** Tries to decode a request body. Old versions of librdkafka send trailing bytes. */
  #checkBody(frame: Uint8Array): "exact" | "trailing-bytes" | "malformed" | "unchecked" {
    const apiKey = readApiKey(frame);
    const version = readApiVersion(frame);
    const api = findKnownApi(apiKey, this.#registry);
    const codec = api && this.#registry.api(apiKey)?.request;
    if (!codec || version < codec.minVersion || version > codec.maxVersion) return "unchecked";
    const bodyStart = findRequestBody(frame, chooseRequestHeader(api, version));
    if (bodyStart === undefined) return "malformed";
    const body = decodeBody(codec, frame.subarray(bodyStart), version, this.#limits);
    if (body instanceof DecodeError) {
      return isOverLimit(body.reason) ? "unchecked" : "malformed";
    }
    return body.trailingBytes === 0 ? "exact" : "trailing-bytes";
  }

  /**
   * Recognises a capture of only the responses: three or more frames with increasing correlation
   * IDs (two if the requests are known to be missing), or any number from an address that looks like a broker.
   */
  #detectResponses({ broker, isWholeInput }: DetectionHints, client?: Side): Detection | undefined {
    for (const side of [0, 1] as const) {
      if (side === client) continue;
      const ids = this.#prefixes[side].readResponseIds(this.#limits.frameBytes);
      const minFrames = this.#prefixes[opposite(side)].hasHole ? 2 : 3;
      const isIncreasing = ids.length >= minFrames &&
        ids.every((id, i) => i === 0 || id > ids[i - 1]!);
      const isExpected = ids.length > 0 && (isWholeInput || broker[side] > broker[opposite(side)]);
      if (isIncreasing || isExpected) return { kind: "kafka", client: opposite(side) };
    }
    return undefined;
  }

  #classify(bytes: Uint8Array): ReturnType<typeof classifyRequest> {
    return classifyRequest(bytes, this.#limits.frameBytes, this.#registry);
  }
}

/** The first contiguous bytes that one side sent. */
class StreamPrefix {
  readonly segmentStarts: number[] = [];
  /** Whether any bytes are missing from the capture. */
  hasHole = false;
  #parts: Uint8Array[] = [];
  #length = 0;
  #reachedHole = false;

  push({ bytes }: Chunk): void {
    if (bytes === undefined) this.hasHole = true;
    if (bytes === undefined && this.#length > 0) this.#reachedHole = true;
    if (bytes === undefined || this.#reachedHole || this.#length >= MAX_PREFIX_BYTES) return;
    if (this.segmentStarts.length < MAX_SEGMENT_STARTS) this.segmentStarts.push(this.#length);
    this.#parts.push(bytes);
    this.#length += bytes.length;
  }

  get bytes(): Uint8Array {
    if (this.#parts.length !== 1) this.#parts = [concatBytes(this.#parts)];
    return this.#parts[0]!;
  }

  /** Returns whether a row of frames reaches the end of a segment, unlike frames within a record. */
  hasBoundary(start: number, frames: readonly Uint8Array[]): boolean {
    let end = start;
    return frames.some((frame) =>
      (end += readFrameLength(frame)) === this.#length || this.segmentStarts.includes(end)
    );
  }

  /** Returns whether a segment starts with a response header for one of these requests. */
  hasResponseTo(requests: readonly Uint8Array[]): boolean {
    const { bytes } = this;
    const ids = requests.filter(({ length }) => length >= REQUEST_HEADER_END)
      .map(readRequestCorrelationId);
    return this.segmentStarts.some((at) =>
      at + RESPONSE_HEADER_END <= bytes.length && getInt32(bytes, at) >= 4 &&
      ids.includes(readResponseCorrelationId(bytes.subarray(at)))
    );
  }

  /** Returns the correlation IDs of the leading frames, or none unless all are whole responses. */
  readResponseIds(maxFrameBytes: number): number[] {
    const ids: number[] = [];
    let { bytes } = this;
    while (ids.length < MAX_FRAMES && bytes.length >= RESPONSE_HEADER_END) {
      const size = getInt32(bytes, 0);
      const id = readResponseCorrelationId(bytes);
      if (size < 4 || size > maxFrameBytes || SIZE_BYTES + size > bytes.length || id < 0) return [];
      ids.push(id);
      bytes = bytes.subarray(SIZE_BYTES + size);
    }
    return ids;
  }
}

/**
 * Returns whether a side that starts like HTTP or SSH proves that the connection is not Kafka. A
 * server does not, because its client may still be a Kafka client. Nor do bytes that may be the
 * value of a record.
 */
function isConclusive(side: Side, { opener, broker }: DetectionHints): boolean {
  return opener === undefined ? Math.max(...broker) === BrokerHint.NONE : side === opener;
}

function opposite(side: Side): Side {
  return side === 0 ? 1 : 0;
}
