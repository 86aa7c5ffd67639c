// Reads request and response headers without a codec, so that the frames of unknown APIs can still
// be recognised and paired. Every function takes a frame that starts with its size prefix.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import {
  chooseRequestHeader,
  chooseResponseHeader,
  findApi,
} from "../../protocol/frame/headers.ts";
import { DecodeError, Reader, type Registry } from "../../protocol/wire/mod.ts";
import { readUvarintBits } from "../../protocol/wire/read.ts";
import { getInt32 } from "../bytes.ts";
import type { FrameHeader } from "../event.ts";
import type { Mutable } from "../packet.ts";
import { findKnownApi } from "./known_apis.ts";

/** The length of the size prefix. */
export const SIZE_BYTES = 4;
/** The end of a response's correlation ID, which follows the size prefix. */
export const RESPONSE_HEADER_END = 8;
/** The end of a request's API key, version and correlation ID, which follow the size prefix. */
export const REQUEST_HEADER_END = 12;
/** The start of a request's client ID, after its int16 length. */
export const CLIENT_ID_START = 14;

/** The `headerVersion` of a message that was identified without a header. */
export const NO_HEADER = -1;
export const FLEXIBLE_REQUEST_HEADER = 2;
// These bounds allow for future versions of Kafka, but reject most other protocols.
export const MAX_API_KEY = 999;
export const MAX_API_VERSION = 255;
const MAX_CLIENT_ID_BYTES = 255;

/** A header whose API and version are known. */
export type ApiHeader = FrameHeader & { readonly apiKey: number; readonly apiVersion: number };

/** Why the body of a frame cannot be found. */
export type HeaderFault = "short-header" | "invalid-header";

function readInt16(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 24 | bytes[at + 1]! << 16) >> 16;
}

export function readApiKey(request: Uint8Array): number {
  return readInt16(request, 4);
}

export function readApiVersion(request: Uint8Array): number {
  return readInt16(request, 6);
}

export function readRequestCorrelationId(request: Uint8Array): number {
  return getInt32(request, 8);
}

export function readResponseCorrelationId(response: Uint8Array): number {
  return getInt32(response, 4);
}

/** Returns the length that a frame declares, including its size prefix. */
export function readFrameLength(frame: Uint8Array): number {
  return SIZE_BYTES + getInt32(frame, 0);
}

/**
 * Checks whether bytes start with a request header.
 *
 * @param registry Without it, only Kafka's own APIs are known.
 * @returns `"known"` for a known API and version, `"plausible"` for a header that a newer Kafka
 * or a fork might send, `"incomplete"` if more bytes are needed, and otherwise `"invalid"`.
 */
export function classifyRequest(
  bytes: Uint8Array,
  maxFrameBytes: number,
  registry?: Registry,
): "known" | "plausible" | "incomplete" | "invalid" {
  if (bytes.length < SIZE_BYTES) return "incomplete";
  const size = getInt32(bytes, 0);
  if (size < REQUEST_HEADER_END - SIZE_BYTES || size > maxFrameBytes) return "invalid";
  if (bytes.length < REQUEST_HEADER_END) return "incomplete";
  const apiKey = readApiKey(bytes);
  const version = readApiVersion(bytes);
  if (apiKey < 0 || version < 0 || version > MAX_API_VERSION) return "invalid";
  const api = registry ? findKnownApi(apiKey, registry) : findApi(apiKey);
  if (readRequestCorrelationId(bytes) < 0) return "invalid";
  // ControlledShutdown v0 is the only request without a client ID.
  if (apiKey !== ApiKey.ControlledShutdown || version !== 0) {
    if (SIZE_BYTES + size < CLIENT_ID_START) return "invalid";
    if (bytes.length < CLIENT_ID_START) return "incomplete";
    const length = readInt16(bytes, REQUEST_HEADER_END);
    const end = CLIENT_ID_START + length;
    if (length < -1 || length > MAX_CLIENT_ID_BYTES || end > SIZE_BYTES + size) return "invalid";
    // Vendors number their own APIs from 10,000 or more. Only a client ID makes such a key plausible.
    if (!api && apiKey > MAX_API_KEY && length < 1) return "invalid";
    for (let i = CLIENT_ID_START; i < Math.min(end, bytes.length); i++) {
      if (bytes[i]! < 32 || bytes[i] === 127) return "invalid";
    }
    if (bytes.length < end) return "incomplete";
  }
  return api !== undefined && version <= api.maxVersion ? "known" : "plausible";
}

/** Returns whether a valid request header has a client ID that is neither null nor empty. */
export function hasClientId(frame: Uint8Array): boolean {
  return frame[REQUEST_HEADER_END] === 0 && frame[REQUEST_HEADER_END + 1]! > 0;
}

/**
 * Reads a request header. An unknown API is assumed to have a flexible header, as all APIs added
 * since KIP-482 do.
 *
 * @returns `undefined` if the frame ends before the end of the correlation ID.
 */
export function readRequestHeader(
  frame: Uint8Array,
  registry: Registry,
):
  | { readonly header: ApiHeader; readonly bodyStart: number; readonly fault?: HeaderFault }
  | undefined {
  if (frame.length < REQUEST_HEADER_END) return undefined;
  const apiKey = readApiKey(frame);
  const apiVersion = readApiVersion(frame);
  const correlationId = readRequestCorrelationId(frame);
  const api = findKnownApi(apiKey, registry);
  const headerVersion = api ? chooseRequestHeader(api, apiVersion) : FLEXIBLE_REQUEST_HEADER;
  const header: Mutable<ApiHeader> = { apiKey, apiVersion, correlationId, headerVersion };
  const clientId = headerVersion === 0 ? undefined : readClientId(frame);
  if (clientId !== undefined) header.clientId = clientId;
  const bodyStart = findRequestBody(frame, headerVersion);
  const isKnown = api !== undefined && apiVersion >= 0 && apiVersion <= api.maxVersion;
  if (!isKnown) header.guessed = true;
  if (bodyStart !== undefined) return { header, bodyStart };
  const clientIdEnd = findRequestBody(frame, 1);
  if (clientIdEnd !== undefined && (clientIdEnd < frame.length || !isKnown)) {
    // The client may have sent an older header, which has no tagged fields.
    header.guessed = true;
    return { header, bodyStart: clientIdEnd };
  }
  const fault = readInt16(frame, REQUEST_HEADER_END) < -1 ? "invalid-header" : "short-header";
  return { header, bodyStart: clientIdEnd ?? REQUEST_HEADER_END, fault };
}

/** Returns the header version and body offset of a response to the given API and version. */
export function readResponseHeader(
  frame: Uint8Array,
  apiKey: number,
  apiVersion: number,
  registry: Registry,
): { readonly headerVersion: number; readonly bodyStart: number } {
  const api = findKnownApi(apiKey, registry);
  const headerVersion = api ? chooseResponseHeader(api, apiVersion) : 1;
  const bodyStart = findResponseBody(frame, headerVersion) ?? RESPONSE_HEADER_END;
  return { headerVersion, bodyStart };
}

/** Returns the offset of a response's body, or `undefined` if the header is malformed. */
export function findResponseBody(frame: Uint8Array, headerVersion: number): number | undefined {
  if (frame.length < RESPONSE_HEADER_END) return undefined;
  return headerVersion === 0 ? RESPONSE_HEADER_END : skipTags(frame, RESPONSE_HEADER_END);
}

/** Returns the offset of a request's body, or `undefined` if the header is malformed. */
export function findRequestBody(frame: Uint8Array, headerVersion: number): number | undefined {
  if (headerVersion === 0 && frame.length >= REQUEST_HEADER_END) return REQUEST_HEADER_END;
  if (frame.length < CLIENT_ID_START) return undefined;
  const length = readInt16(frame, REQUEST_HEADER_END);
  const end = CLIENT_ID_START + Math.max(0, length);
  if (length < -1 || end > frame.length) return undefined;
  return headerVersion === FLEXIBLE_REQUEST_HEADER ? skipTags(frame, end) : end;
}

/** Returns the end of the tagged fields that start at `at`, or `undefined` if they are malformed. */
function skipTags(frame: Uint8Array, at: number): number | undefined {
  if (frame[at] === 0) return at + 1;
  return tryDecode(() => {
    const reader = new Reader(frame.subarray(at), {}, "header");
    // `readTags` would allocate the fields, which the limits for the body do not count.
    for (let count = readUvarintBits(reader, 31); count > 0; count--) {
      readUvarintBits(reader, 31); // The tag.
      reader.take(readUvarintBits(reader, 32), "bytes");
    }
    return at + reader.position;
  });
}

/** Returns the result of `decode`, or `undefined` if it throws a `DecodeError`. */
export function tryDecode<T>(decode: () => T): T | undefined {
  try {
    return decode();
  } catch (error) {
    if (error instanceof DecodeError) return undefined;
    throw error;
  }
}

const UTF8 = /* @__PURE__ */ new TextDecoder("utf-8", { ignoreBOM: true });

/** Recent client IDs, by a hash of their bytes. Comparing bytes is much faster than decoding. */
const clientIds: { readonly bytes: Uint8Array; readonly text: string }[] = [];
const CACHE_SLOTS = 61;
/** Longer IDs share one slot, so that corrupt lengths cost neither hashing nor megabytes. */
const MAX_HASHED_BYTES = 255;

/** Returns a request's client ID, or `undefined` if it is truncated or its length is invalid. */
export function readClientId(frame: Uint8Array): string | null | undefined {
  if (frame.length < CLIENT_ID_START) return undefined;
  const length = readInt16(frame, REQUEST_HEADER_END);
  if (length === -1) return null;
  if (length < 0 || CLIENT_ID_START + length > frame.length) return undefined;
  const hashed = length <= MAX_HASHED_BYTES ? length : 0;
  let slot = 0;
  for (let i = 0; i < hashed; i++) slot = (31 * slot + frame[CLIENT_ID_START + i]!) % CACHE_SLOTS;
  const cached = clientIds[slot];
  if (cached?.bytes.length === length) {
    let i = 0;
    while (i < length && cached.bytes[i] === frame[CLIENT_ID_START + i]) i++;
    if (i === length) return cached.text;
  }
  // Copy with the constructor, because slice() on a Node Buffer returns a view.
  const bytes = new Uint8Array(frame.subarray(CLIENT_ID_START, CLIENT_ID_START + length));
  const text = UTF8.decode(bytes);
  clientIds[slot] = { bytes, text };
  return text;
}
