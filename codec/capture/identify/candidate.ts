// Lists the ways in which some bytes could be a message, and what the sender would have got wrong.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import { chooseRequestHeader, chooseResponseHeader } from "../../protocol/frame/headers.ts";
import { toDataView } from "../../protocol/wire/bytes.ts";
import type { MessageCodec, Registry } from "../../protocol/wire/mod.ts";
import type { Direction } from "../event.ts";
import {
  classifyRequest,
  findRequestBody,
  findResponseBody,
  hasClientId,
  NO_HEADER,
  readApiKey,
  readApiVersion,
  readFrameLength,
  REQUEST_HEADER_END,
  SIZE_BYTES,
} from "../kafka/header.ts";
import { findKnownApi } from "../kafka/known_apis.ts";

/** The bytes as a frame, on the assumption that they have a size prefix, or that they have none. */
export interface Framing {
  /** The bytes, after a size prefix was added if they have none. */
  readonly frame: Uint8Array;
  /** The number of bytes that were added. */
  readonly added: number;
  /** What is wrong with the size prefix, if anything. */
  readonly mistake: string | undefined;
  /** What the frame says that it is, if it starts like a request. */
  readonly request: StatedRequest | undefined;
  /** Where the body starts after each version of each header, unless that header is malformed. */
  readonly bodyStarts: Readonly<Record<Direction, readonly (number | undefined)[]>>;
}

interface StatedRequest {
  readonly apiKey: number;
  readonly version: number;
  /** Whether it has a client ID. Without one, the first bytes of a response can look the same. */
  readonly hasClientId: boolean;
}

/** One way to read the bytes. */
export interface Candidate {
  readonly framing: Framing;
  /** Absent if a request names an API that the registry lacks. */
  readonly codec: MessageCodec | undefined;
  readonly version: number;
  /** {@linkcode NO_HEADER} if the bytes have neither a request nor a response header. */
  readonly headerVersion: number;
  /** The offset of the body in the frame. Absent if the header is malformed. */
  readonly bodyStart: number | undefined;
  /** What the sender has done wrong outside the body, if this is the message that it meant. */
  readonly mistakes: readonly string[];
}

/** Twice the longest client ID. After a huge header, a tiny body would fit hundreds of messages. */
export const MAX_HEADER_BYTES = 65_536;

/** Returns the framing with a size prefix, and the framing without one. */
export function listFramings(bytes: Uint8Array, registry: Registry): [Framing, Framing] {
  const size = readFrameLength(bytes) - SIZE_BYTES;
  const isSizeRight = size === bytes.length - SIZE_BYTES;
  const following = Math.max(0, bytes.length - SIZE_BYTES);
  const framed = addSizePrefix(bytes);
  return [{
    frame: bytes,
    added: 0,
    bodyStarts: findBodyStarts(bytes),
    mistake: isSizeRight ? undefined : `the size prefix is ${size}, not ${following}`,
    request: readStatedRequest(addSizePrefix(bytes.subarray(SIZE_BYTES)), isSizeRight, registry),
  }, {
    frame: framed,
    added: SIZE_BYTES,
    bodyStarts: findBodyStarts(framed),
    mistake: "the size prefix is missing",
    request: isSizeRight ? undefined : readStatedRequest(framed, false, registry),
  }];
}

function findBodyStarts(frame: Uint8Array): Framing["bodyStarts"] {
  const start = frame.subarray(0, MAX_HEADER_BYTES);
  return {
    request: [0, 1, 2].map((version) => findRequestBody(start, version)),
    response: [0, 1].map((version) => findResponseBody(start, version)),
  };
}

function addSizePrefix(bytes: Uint8Array): Uint8Array {
  const frame = new Uint8Array(SIZE_BYTES + bytes.length);
  toDataView(frame).setInt32(0, bytes.length);
  frame.set(bytes, SIZE_BYTES);
  return frame;
}

function readStatedRequest(
  frame: Uint8Array,
  isSizeRight: boolean,
  registry: Registry,
): StatedRequest | undefined {
  if (frame.length < REQUEST_HEADER_END) return undefined;
  const [apiKey, version] = [readApiKey(frame), readApiVersion(frame)];
  const kind = classifyRequest(frame, Infinity, registry);
  // An unknown API or version is believed only if nothing else is wrong.
  if (kind === "known" || kind === "plausible" && isSizeRight && hasClientId(frame)) {
    return { apiKey, version, hasClientId: hasClientId(frame) };
  }
  // The rest of the header may be what is wrong, or the version may be one too high. The key 0 is
  // too common to count by itself.
  const api = findKnownApi(apiKey, registry);
  const isKnown = api !== undefined && version >= 0 && version <= api.maxVersion + 1;
  return isKnown && apiKey !== ApiKey.Produce ? { apiKey, version, hasClientId: false } : undefined;
}

/** Returns the versions of a codec in ascending order. */
export function listVersions({ minVersion, maxVersion }: MessageCodec): number[] {
  return Array.from({ length: maxVersion - minVersion + 1 }, (_, i) => minVersion + i);
}

/** Returns the candidate for a request or response, by default with the header that it needs. */
export function createCandidate(
  framing: Framing,
  codec: MessageCodec,
  version: number,
  registry: Registry,
  headerVersion?: number,
): Candidate {
  const { frame, mistake } = framing;
  const isRequest = codec.type === "request";
  const api = findKnownApi(codec.apiKey!, registry)!;
  const needed = (isRequest ? chooseRequestHeader : chooseResponseHeader)(api, version);
  headerVersion ??= needed;
  const mistakes = mistake ? [mistake] : [];
  if (isRequest && frame.length >= REQUEST_HEADER_END) {
    const [statedKey, statedVersion] = [readApiKey(frame), readApiVersion(frame)];
    if (statedKey !== api.key) {
      mistakes.push(`the header's API key is ${statedKey}, not ${api.key}`);
    }
    if (statedVersion !== version) mistakes.push(`the header's API version is ${statedVersion}`);
  }
  if (headerVersion !== needed) {
    const part = isRequest && Math.min(headerVersion, needed) === 0
      ? "a client ID"
      : "tagged fields";
    mistakes.push(`the header ${headerVersion < needed ? "lacks" : "must not have"} ${part}`);
  }
  const bodyStart = framing.bodyStarts[isRequest ? "request" : "response"][headerVersion];
  return { framing, codec, version, headerVersion, bodyStart, mistakes };
}

/**
 * Returns the candidates for a message without a size prefix or a header. The value of one of
 * Kafka's own records may start with its type or version, which is then skipped.
 */
export function listBareCandidates(
  framing: Framing,
  codec: MessageCodec,
  version: number,
): Candidate[] {
  const { type, apiKey } = codec;
  const prefix = type === "metadata"
    ? [1, apiKey, version]
    : [0, type === "coordinator-key" ? apiKey : version];
  const hasPrefix = !hasHeader(codec) &&
    prefix.every((byte, i) => framing.frame[SIZE_BYTES + i] === byte);
  // A broken frame can be a valid body by chance, so a body alone must not pass for a valid frame.
  const mistake = hasHeader(codec) ? "the size prefix and the header are missing" : undefined;
  return (hasPrefix ? [prefix.length, 0] : [0]).map((skipped) => ({
    framing: { ...framing, mistake },
    codec,
    version,
    headerVersion: NO_HEADER,
    bodyStart: SIZE_BYTES + skipped,
    mistakes: mistake ? [mistake] : [],
  }));
}

/** Returns whether a codec is that of a request or response. */
export function hasHeader({ type }: MessageCodec): boolean {
  return type === "request" || type === "response";
}

/** Returns whether a candidate is a body alone, without a size prefix or a header. */
export function isBody({ headerVersion }: Candidate): boolean {
  return headerVersion === NO_HEADER;
}

/** Returns whether a candidate has the header and the tags that its message needs. */
export function hasOnlySizeMistake({ mistakes, framing }: Candidate): boolean {
  return mistakes.every((mistake) => mistake === framing.mistake);
}

/**
 * Returns whether a request has a client ID and the API key of the candidate. For Produce, whose key
 * is 0, the size or the body must be right too, because many messages have zeros before a string.
 */
export function isVouchedFor({ codec, framing, fits }: Candidate & { fits: boolean }): boolean {
  const { request, mistake } = framing;
  return codec?.type === "request" && request?.apiKey === codec.apiKey && request.hasClientId &&
    (request.apiKey !== ApiKey.Produce || mistake === undefined || fits);
}
