// Writes legacy message sets (magic 0 and 1).

import { toDataView } from "../wire/bytes.ts";
import { CLASSIC, isBytes, writeInt64, writeNullableBytes, type Writer } from "../wire/mod.ts";
import type { BatchInit } from "./batch.ts";
import { crc32 } from "./crc32.ts";
import { computeChecksum, LOG_OVERHEAD } from "./layout.ts";
import {
  checkLength,
  encodeCodec,
  encodeTimestampType,
  fieldError,
  getMaxTimestamp,
  type ResolvedRecord,
  resolveRecords,
} from "./write_batch.ts";

const MIN_INT64 = -9_223_372_036_854_775_808n;

/** The fields that only magic 2 has, with their defaults. */
const V2_DEFAULTS = [
  ["partitionLeaderEpoch", -1],
  ["producerId", -1n],
  ["producerEpoch", -1],
  ["baseSequence", -1],
  ["deleteHorizonMs", null],
  ["isTransactional", false],
  ["isControl", false],
] as const;

/** Writes an uncompressed message set. Inside a magic 1 wrapper, offsets are relative (KIP-31). */
export function writeMessageSet(w: Writer, init: BatchInit, magic: 0 | 1): void {
  const resolved = resolveLegacyRecords(w, init, magic);
  const attributes = magic === 1 ? encodeTimestampType(w, init) : 0;
  const isWrapped = encodeCodec(w, init) > 0;
  const base = isWrapped && magic === 1 && resolved.length > 0 ? resolved[0]!.offset : 0n;
  w.at("records");
  resolved.forEach((entry, i) => {
    w.down(i);
    // Without a wrapper, the message itself has to carry the append time.
    const timestamp = isWrapped ? entry.createTimestamp : entry.timestamp;
    writeMessage(w, magic, attributes, { ...entry, timestamp, offset: entry.offset - base });
    w.up();
  });
}

/** Writes a wrapper message with an empty value, for a compressed message set to follow. */
export function writeEmptyWrapper(w: Writer, init: BatchInit, magic: 0 | 1): void {
  const resolved = resolveLegacyRecords(w, init, magic);
  const attributes = encodeCodec(w, init) | (magic === 1 ? encodeTimestampType(w, init) : 0);
  w.at("records");
  if (resolved.length === 0) {
    throw fieldError(w, "a compressed message set needs at least one record");
  }
  const { offset } = resolved.at(-1)!;
  const timestamp = getMaxTimestamp(init, resolved);
  writeMessage(w, magic, attributes, { offset, timestamp, key: null, value: new Uint8Array(0) });
}

/** Updates the lengths and checksum of a wrapper message whose value was appended at `valueAt`. */
export function finishWrapper<T extends Uint8Array>(wrapper: T, valueAt: number): T {
  const view = toDataView(wrapper);
  view.setInt32(8, wrapper.length - LOG_OVERHEAD);
  view.setInt32(valueAt - 4, wrapper.length - valueAt);
  view.setUint32(LOG_OVERHEAD, computeChecksum(wrapper));
  return wrapper;
}

function writeMessage(
  w: Writer,
  magic: 0 | 1,
  attributes: number,
  entry: Omit<ResolvedRecord, "headers" | "createTimestamp">,
): void {
  writeInt64(w, "offset", entry.offset);
  const sizeAt = w.reserve(4);
  const crcAt = w.reserve(4);
  const start = w.reserve(2);
  w.bytes[start] = magic;
  w.bytes[start + 1] = attributes;
  if (magic === 1) writeInt64(w, "timestamp", entry.timestamp);
  for (const field of ["key", "value"] as const) {
    if (isBytes(entry[field])) checkLength(w, field, entry[field]);
    writeNullableBytes(w, field, entry[field], CLASSIC);
  }
  w.view.setInt32(sizeAt, w.position - crcAt);
  w.view.setUint32(crcAt, crc32(w.bytes, start, w.position));
}

/** Validates that the legacy format can represent the batch, and returns its records. */
function resolveLegacyRecords(w: Writer, init: BatchInit, magic: 0 | 1): readonly ResolvedRecord[] {
  for (const [key, value] of V2_DEFAULTS) {
    requireDefault(w, key, init[key] === undefined || init[key] === value, 2);
  }
  if (magic === 0) {
    const { timestampType = "none", maxTimestamp = -1n } = init;
    requireDefault(w, "timestampType", timestampType === "none", 1);
    requireDefault(w, "maxTimestamp", maxTimestamp === -1n, 1);
  }
  w.at("codec");
  if (init.codec === "zstd") throw fieldError(w, "zstd requires magic 2");
  const resolved = resolveRecords(w, init, MIN_INT64);
  resolved.forEach(({ headers, timestamp }, i) => {
    w.down(i);
    requireDefault(w, "headers", Array.isArray(headers) && headers.length === 0, 2);
    requireDefault(w, "timestamp", magic === 1 || timestamp === -1n, 1);
    w.up();
  });
  const last = resolved.at(-1)?.offset;
  requireDefault(w, "lastOffset", last === undefined || (init.lastOffset ?? last) <= last, 2);
  return resolved;
}

/** Throws if a field that was introduced in `minMagic` does not have its default value. */
function requireDefault(w: Writer, key: string, isDefault: boolean, minMagic: number): void {
  w.at(key);
  if (!isDefault) {
    throw fieldError(
      w,
      `a non-default value requires magic ${minMagic}${minMagic < 2 ? " or 2" : ""}`,
    );
  }
}
