// Identifies the kind of an input from its first bytes.

import { BatchFinder, isPlausibleV2 } from "../protocol/records/batch_finder.ts";
import { concatBytes } from "../protocol/records/concat_bytes.ts";
import {
  LOG_OVERHEAD,
  MAGIC_END,
  MAGIC_OFFSET,
  MIN_LENGTHS,
  V2_HEADER_SIZE,
} from "../protocol/records/layout.ts";
import { toDataView } from "../protocol/wire/bytes.ts";
import { DecodeError, type DecodeLimits, type Registry } from "../protocol/wire/mod.ts";
import { getInt32 } from "./bytes.ts";
import { detectCaptureFormat, unknownFormatError } from "./files/capture_format.ts";
import {
  type ApiHeader,
  classifyRequest,
  readFrameLength,
  readRequestHeader,
  RESPONSE_HEADER_END,
  SIZE_BYTES,
  tryDecode,
} from "./kafka/header.ts";
import { inferResponseApi, toVersionKey } from "./kafka/inference.ts";
import { decodeTextFile, looksLikeText } from "./text/read_text.ts";

/** The number of leading bytes that {@linkcode detectSourceKind} needs. */
export const SNIFF_BYTES = 4_096;

/** The default of the broker's `socket.request.max.bytes`. */
const MAX_FRAME_BYTES = 104_857_600;
/** Few partitions reach this offset, but the signature of another format reads as a larger one. */
const MAX_LIKELY_OFFSET = 2n ** 40n;
const MAX_LEGACY_ATTRIBUTES = 0x0f;
const MAX_TIMESTAMP_OFFSET = 35;

type SourceKind = "packets" | "log" | "text" | "stream";

/**
 * Returns whether an input is a capture file, a log segment, text or a raw Kafka stream.
 *
 * @throws {DecodeError} If the format is not recognised.
 */
export function detectSourceKind(first: Uint8Array, registry?: Registry): SourceKind {
  // Unsupported file formats also go to the packet reader, which reports them by name.
  if (detectCaptureFormat(first).format !== undefined) return "packets";
  const request = classifyRequest(first, MAX_FRAME_BYTES, registry);
  if (request !== "known" && startsWithBatch(first)) return "log";
  if (looksLikeText(first)) return "text";
  if (request === "known" || request === "plausible" || startsWithResponse(first)) return "stream";
  throw unknownFormatError(first, "a packet capture, Kafka frames, a log segment or text");
}

/** Like `detectSourceKind`, for the starts of any number of files. Only captures and logs combine. */
export function detectCommonKind(starts: readonly Uint8Array[], registry: Registry): SourceKind {
  if (starts.length === 1) return detectSourceKind(starts[0]!, registry);
  const hasCapture = starts.some((first) => detectCaptureFormat(first).format !== undefined);
  return !hasCapture && starts.some(isLogFile) ? "log" : "packets";
}

/** Returns whether a file that starts with these bytes is a log segment or snapshot. */
export function isLogFile(first: Uint8Array): boolean {
  return tryDecode(() => detectSourceKind(first)) === "log";
}

/**
 * Throws if a stream has a request and a valid response to it, as the log of a client does. With a
 * small correlation ID, that response would be reported as a malformed Produce request.
 */
export function checkOneDirection(
  bytes: Uint8Array,
  registry: Registry,
  limits?: DecodeLimits,
): void {
  const requests = new Map<number, ApiHeader>();
  let length: number;
  while ((length = readFrameLength(bytes)) >= RESPONSE_HEADER_END && length <= bytes.length) {
    const frame = bytes.subarray(0, length);
    bytes = bytes.subarray(length);
    const request = requests.get(getInt32(frame, SIZE_BYTES));
    const keys = request && [toVersionKey(request.apiKey, request.apiVersion)];
    if (keys && inferResponseApi(frame, [keys], registry, limits)?.[0] === request.apiKey) {
      const problem = "it has both requests and responses. Pass each direction as a separate file";
      const reason = "unknown-format";
      throw new DecodeError({ reason, subject: "input", path: [], offset: 0, problem });
    }
    const header = readRequestHeader(frame, registry)?.header;
    if (header && !header.guessed) requests.set(header.correlationId, header);
  }
}

/** Returns whether fewer than {@linkcode SNIFF_BYTES} suffice, so that a live pipe need not wait. */
export function isKindEvident(first: Uint8Array): boolean {
  return detectCaptureFormat(first).format !== undefined ||
    classifyRequest(first, MAX_FRAME_BYTES) === "known";
}

/**
 * Checks for a batch header. The first fields of many other formats are possible in a batch too, so
 * it takes more evidence. Any one kind suffices, because damage may have destroyed the others.
 */
function startsWithBatch(first: Uint8Array): boolean {
  const magic = first[MAGIC_OFFSET];
  if (magic === undefined) return false;
  const view = toDataView(first);
  const [offset, length] = [view.getBigInt64(0), view.getInt32(8)];
  if (offset < 0n || length < MIN_LENGTHS[0]!) return false;

  const isLikelyStart = offset < MAX_LIKELY_OFFSET && length <= MAX_FRAME_BYTES;
  const isLegacy = magic in MIN_LENGTHS && first[MAGIC_END]! <= MAX_LEGACY_ATTRIBUTES;
  if (isLikelyStart && (magic === 2 || isLegacy)) return true;
  if ((isLikelyStart || magic === 2) && first.length >= V2_HEADER_SIZE && isPlausibleV2(view, 0)) {
    const time = Number(view.getBigInt64(MAX_TIMESTAMP_OFFSET));
    if (time >= Date.UTC(2010) && time <= Date.UTC(2100)) return true;
  }
  const finder = new BatchFinder(MAX_FRAME_BYTES);
  finder.observeMagic(magic);
  const next = finder.findBatch(first, 0);
  // Messages contain batches too, so either the magic byte or the length has to fit.
  return magic in MIN_LENGTHS ? next >= 0 : next === LOG_OVERHEAD + length;
}

/** Checks for a response header, and for another size prefix if the sample continues after it. */
function startsWithResponse(first: Uint8Array): boolean {
  const hasSizeAt = (at: number) =>
    getInt32(first, at) >= 4 && getInt32(first, at) <= MAX_FRAME_BYTES;
  if (first.length < RESPONSE_HEADER_END || !hasSizeAt(0) || getInt32(first, 4) < 0) return false;
  const end = SIZE_BYTES + getInt32(first, 0);
  if (end > first.length) return first.length === SNIFF_BYTES;
  return end === first.length || end + SIZE_BYTES <= first.length && hasSizeAt(end);
}

/** Reads the whole of a text file. */
export async function readTextFile(source: AsyncIterable<Uint8Array>): Promise<string> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of source) chunks.push(chunk);
  return decodeTextFile(concatBytes(chunks));
}

/**
 * Reads ahead in a stream without consuming it.
 *
 * @param isEnough Ends the reading early if it returns `true` for the bytes so far.
 * @returns `first`, a copy of up to `length` leading bytes, and `all`, the whole stream.
 */
export async function peekBytes(
  source: AsyncIterable<Uint8Array>,
  length: number,
  isEnough: (first: Uint8Array) => boolean = () => false,
): Promise<{ readonly first: Uint8Array; readonly all: AsyncIterableIterator<Uint8Array> }> {
  const iterator = source[Symbol.asyncIterator]();
  const buffered: Uint8Array[] = [];
  const first = new Uint8Array(length);
  let size = 0;
  while (size < length && !isEnough(first.subarray(0, size))) {
    const { done, value } = await iterator.next();
    if (done) break;
    if (value.length > 0) buffered.push(value);
    first.set(value.subarray(0, length - size), size);
    size += value.length;
  }
  // A generator would not release the source if it were ended before its first chunk was read.
  const all: AsyncIterableIterator<Uint8Array> = {
    [Symbol.asyncIterator]: () => all,
    next: () =>
      buffered.length > 0 ? Promise.resolve({ value: buffered.shift()! }) : iterator.next(),
    return: async () => await iterator.return?.() ?? { done: true, value: undefined },
  };
  return { first: first.slice(0, size), all };
}
