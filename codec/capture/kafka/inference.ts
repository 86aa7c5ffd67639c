// Infers the API and version of a response whose request is not in the capture.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { DecodeLimits, Registry } from "../../protocol/wire/mod.ts";
import type { Struct } from "./fields.ts";
import { readResponseHeader, tryDecode } from "./header.ts";

type ApiAndVersion = readonly [apiKey: number, version: number];

/** Combines an API key and a version into one number, which can be a key of a set or map. */
export function toVersionKey(apiKey: number, version: number): number {
  return apiKey << 16 | version & 0xffff;
}

const MAX_PEERS = 10_000;
const MAX_VERSIONS_PER_PEER = 512;

/** The APIs and versions requested anywhere in the capture, by broker address and by client ID. */
export class RequestHistory {
  readonly #byPeer = new Map<string, Set<number>>();

  add(peer: string, versionKey: number): void {
    let versions = this.#byPeer.get(peer);
    if (!versions) {
      if (this.#byPeer.size >= MAX_PEERS) return;
      versions = new Set();
      this.#byPeer.set(peer, versions);
    }
    if (versions.size < MAX_VERSIONS_PER_PEER) versions.add(versionKey);
  }

  /** Returns the version keys seen with any of these peers. */
  find(peers: readonly string[]): Set<number> {
    return new Set(peers.flatMap((peer) => [...this.#byPeer.get(peer) ?? []]));
  }
}

const MAX_CANDIDATES = 64;
/** Leaves room for future error codes, but not for two bytes of text. */
export const MAX_ERROR_CODE = 999;

/**
 * Returns the API and version that decodes the whole frame to plausible values. The groups of
 * candidates are tried in order, followed by every version of ApiVersions. Versions of one API that
 * give the same message are no rivals, and the first stands for all.
 *
 * @param candidateGroups Results of {@linkcode toVersionKey}.
 * @returns `undefined` if nothing matches, or if the first group with a match has rivals.
 */
export function inferResponseApi(
  frame: Uint8Array,
  candidateGroups: readonly Iterable<number>[],
  registry: Registry,
  limits?: DecodeLimits,
): ApiAndVersion | undefined {
  const apiVersions: number[] = [];
  const codec = registry.api(ApiKey.ApiVersions)?.response;
  if (codec && resemblesApiVersions(frame)) {
    for (let version = codec.minVersion; version <= codec.maxVersion; version++) {
      apiVersions.push(toVersionKey(ApiKey.ApiVersions, version));
    }
  }
  for (const group of [...candidateGroups, apiVersions]) {
    const candidates = [...group].slice(0, MAX_CANDIDATES)
      .map((key): ApiAndVersion => [key >> 16, key & 0xffff]);
    let first: { match: ApiAndVersion; message: object } | undefined;
    for (const [apiKey, version] of candidates) {
      const codec = registry.api(apiKey)?.response;
      if (!codec || version < codec.minVersion || version > codec.maxVersion) continue;
      const body = frame.subarray(readResponseHeader(frame, apiKey, version, registry).bodyStart);
      const message = tryDecode(() => codec.decode(body, version, { limits }));
      // Zeros decode as ApiVersions, but a broker that reports no error lists its APIs.
      const isEmpty = apiKey === ApiKey.ApiVersions && body.every((byte) => byte === 0);
      if (message === undefined || isEmpty || !isPlausible(message)) continue;
      first ??= { match: [apiKey, version], message };
      if (first.match[0] !== apiKey || !isEqual(first.message, message)) return undefined;
    }
    if (first) return first.match;
  }
  return undefined;
}

/**
 * Checks the error code and array length of an ApiVersions response. Most orphans belong to other
 * APIs, and a failed decode takes 100 times as long as this test.
 */
function resemblesApiVersions(frame: Uint8Array): boolean {
  if (frame.length < 14) return false;
  const view = new DataView(frame.buffer, frame.byteOffset, frame.byteLength);
  const errorCode = view.getInt16(8);
  if (errorCode < -1 || errorCode > MAX_ERROR_CODE) return false;
  // Versions 0 to 2: an int32 count, 6 bytes per API and, from version 1, the throttle time.
  const remaining = frame.length - 14 - 6 * view.getInt32(10);
  if (remaining === 0 || remaining === 4) return true;
  // Later versions: a compact count and at least 7 bytes per API.
  const count = frame[10]! - 1;
  return count >= 127 || count >= 0 && frame.length >= 16 + 7 * count;
}

/** Rejects strings with control characters, and error codes far outside Kafka's range. */
function isPlausible(value: unknown, fieldName = ""): boolean {
  if (typeof value === "string") return !/\p{Cc}/u.test(value);
  if (typeof value === "number") {
    return value >= -1 && value <= MAX_ERROR_CODE || !/errorCode$/i.test(fieldName);
  }
  if (Array.isArray(value)) return value.every((item) => isPlausible(item, fieldName));
  if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) return true;
  // `Object.entries` would allocate more than the message takes.
  for (const name in value) if (!isPlausible((value as Struct)[name], name)) return false;
  return true;
}

function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  if (ArrayBuffer.isView(a) && ArrayBuffer.isView(b)) {
    // Both are views of one frame, unless they are empty.
    return a.byteLength === b.byteLength && (a.byteLength === 0 || a.byteOffset === b.byteOffset);
  }
  for (const name in a) if (!isEqual((a as Struct)[name], (b as Struct)[name])) return false;
  return Object.keys(a).length === Object.keys(b).length;
}
