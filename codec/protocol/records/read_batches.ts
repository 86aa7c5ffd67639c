// Splits bytes into batches and decodes their headers.

import { toDataView } from "../wire/bytes.ts";
import type { Batch } from "./batch.ts";
import { checksumError, headerError, rangeError } from "./batch_error.ts";
import {
  ATTRIBUTES_OFFSET,
  BASE_OFFSET_OFFSET,
  BASE_SEQUENCE_OFFSET,
  BASE_TIMESTAMP_OFFSET,
  LAST_OFFSET_DELTA_OFFSET,
  LENGTH_OFFSET,
  MAX_TIMESTAMP_OFFSET,
  PARTITION_LEADER_EPOCH_OFFSET,
  PRODUCER_EPOCH_OFFSET,
  PRODUCER_ID_OFFSET,
  RECORDS_COUNT_OFFSET,
} from "./header_offsets.ts";
import {
  CODEC_MASK,
  CODECS,
  computeChecksum,
  CONTROL,
  DELETE_HORIZON,
  getLegacyKeyOffset,
  LOG_APPEND_TIME,
  LOG_OVERHEAD,
  MAGIC_END,
  MAGIC_OFFSET,
  MIN_LENGTHS,
  readChecksum,
  TRANSACTIONAL,
  V2_HEADER_SIZE,
} from "./layout.ts";
import { checkBatchOptions, type OpenBatchOptions } from "./options.ts";

type ChecksumOptions = Pick<OpenBatchOptions, "crc">;

/**
 * Returns the batches in a `records` field, a log segment or a snapshot. It decodes only their
 * headers; use `openBatch` or `readRecords` for the records.
 *
 * Brokers truncate a Fetch response at the size limit, so the last batch may be incomplete. It is
 * skipped, and after the iteration `partial` is its size in bytes. Trailing zeros, as in a
 * preallocated segment, are ignored.
 *
 * @param records The input, or `null` for no batches. The batches are views of it.
 * @throws {DecodeError} During iteration, `corrupt` with the position of the batch as `offset`.
 * @throws {OptionsError} If an option is unknown or invalid.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { encodePlainBatch, readBatches } from "kafka-wire/records";
 *
 * const bytes = encodePlainBatch({ records: [{ timestamp: 0n }, { timestamp: 0n }] });
 * const batches = readBatches(bytes);
 * assert.deepEqual([...batches].map((batch) => batch.count), [2]);
 * assert.equal(batches.partial, 0);
 * ```
 */
export function readBatches(
  records: Uint8Array | null,
  options?: Pick<OpenBatchOptions, "crc">,
): Iterable<Batch> & { readonly partial: number } {
  return new BatchReader(records, checkBatchOptions(options));
}

/** Iterates over batches. Each iteration starts at the beginning. */
export class BatchReader implements Iterable<Batch> {
  /** The size of the incomplete last batch, or 0. It is set when an iteration finishes. */
  partial: number = 0;
  readonly #view: DataView;
  readonly #options: ChecksumOptions;

  constructor(records: Uint8Array | null, options: ChecksumOptions) {
    this.#view = toDataView(records ?? new Uint8Array(0));
    this.#options = options;
  }

  *[Symbol.iterator](): Generator<Batch, void, undefined> {
    this.partial = 0;
    const { buffer, byteOffset, byteLength: end } = this.#view;
    for (let offset = 0; offset < end;) {
      const size = readBatchSize(this.#view, offset);
      if (size === 0) return;
      if (size > end - offset) {
        this.partial = end - offset;
        return;
      }
      yield parseBatch(new Uint8Array(buffer, byteOffset + offset, size), offset, this.#options);
      offset += size;
    }
  }
}

/**
 * Returns the total size of the batch at `offset`: `Infinity` if too few bytes are left to know,
 * and 0 if only zeros are left.
 *
 * @param viewOffset The position of `view` in the log, for errors.
 */
export function readBatchSize(view: DataView, offset: number, viewOffset = 0): number {
  const remaining = view.byteLength - offset;
  if (remaining < LOG_OVERHEAD) return Infinity;
  const length = view.getInt32(offset + LENGTH_OFFSET);
  if (length === 0 && isAllZeros(view, offset)) return 0;
  const hasMagic = remaining >= MAGIC_END && length >= MIN_LENGTHS[0]!;
  const magic = hasMagic ? view.getInt8(offset + MAGIC_OFFSET) : 0;
  const min = MIN_LENGTHS[magic];
  if (min !== undefined && length >= min) return hasMagic ? LOG_OVERHEAD + length : Infinity;

  const location = { offset: viewOffset + offset, baseOffset: view.getBigInt64(offset) };
  throw min === undefined
    ? rangeError(location, "magic", "0 to 2", magic)
    : rangeError(location, "batchLength", `at least ${min}`, length);
}

function isAllZeros(view: DataView, start: number): boolean {
  for (let i = start; i < view.byteLength; i++) if (view.getUint8(i) !== 0) return false;
  return true;
}

/** Decodes and validates the header of one complete batch, found at `offset` in the input. */
export function parseBatch(bytes: Uint8Array, offset: number, options: ChecksumOptions): Batch {
  const { crc = "throw" } = options;
  const view = toDataView(bytes);
  const crcValid = crc === "skip" ? null : computeChecksum(bytes) === readChecksum(view);
  const isV2 = bytes[MAGIC_OFFSET] === 2;
  const batch = isV2
    ? parseV2Header(bytes, view, offset, crcValid)
    : parseLegacyHeader(bytes, view, offset, crcValid);
  if (crc === "throw" && !crcValid) throw checksumError(batch);
  if (isV2) validateV2Header(batch);
  else validateLegacyHeader(batch, view);
  return batch;
}

function parseV2Header(
  bytes: Uint8Array,
  view: DataView,
  offset: number,
  crcValid: boolean | null,
): Batch {
  const baseOffset = view.getBigInt64(BASE_OFFSET_OFFSET);
  const attributes = view.getInt16(ATTRIBUTES_OFFSET);
  const baseTimestamp = view.getBigInt64(BASE_TIMESTAMP_OFFSET);
  return {
    offset,
    bytes,
    magic: 2,
    baseOffset,
    lastOffset: baseOffset + BigInt(view.getInt32(LAST_OFFSET_DELTA_OFFSET)),
    partitionLeaderEpoch: view.getInt32(PARTITION_LEADER_EPOCH_OFFSET),
    crc: readChecksum(view),
    crcValid,
    attributes,
    codec: CODECS[attributes & CODEC_MASK]!,
    timestampType: attributes & LOG_APPEND_TIME ? "logAppend" : "create",
    isTransactional: (attributes & TRANSACTIONAL) > 0,
    isControl: (attributes & CONTROL) > 0,
    deleteHorizonMs: attributes & DELETE_HORIZON ? baseTimestamp : null,
    baseTimestamp,
    maxTimestamp: view.getBigInt64(MAX_TIMESTAMP_OFFSET),
    producerId: view.getBigInt64(PRODUCER_ID_OFFSET),
    producerEpoch: view.getInt16(PRODUCER_EPOCH_OFFSET),
    baseSequence: view.getInt32(BASE_SEQUENCE_OFFSET),
    count: view.getInt32(RECORDS_COUNT_OFFSET),
    block: bytes.subarray(V2_HEADER_SIZE),
  };
}

function validateV2Header(batch: Batch): void {
  const { attributes, baseOffset, lastOffset, codec, count } = batch;
  if (codec === undefined) {
    throw headerError(batch, "attributes", `unknown compression type ${attributes & CODEC_MASK}`);
  }
  if (lastOffset < baseOffset) throw headerError(batch, "lastOffsetDelta", "the delta is negative");
  if (count! < 0) throw rangeError(batch, "recordsCount", "at least 0", count!);
}

function parseLegacyHeader(
  bytes: Uint8Array,
  view: DataView,
  offset: number,
  crcValid: boolean | null,
): Batch {
  const magic = bytes[MAGIC_OFFSET] as 0 | 1;
  const baseOffset = view.getBigInt64(BASE_OFFSET_OFFSET);
  const attributes = view.getInt8(17);
  const codec = CODECS[attributes & CODEC_MASK]!;
  const timestamp = magic === 1 ? view.getBigInt64(18) : -1n;
  return {
    offset,
    bytes,
    magic,
    baseOffset,
    lastOffset: baseOffset,
    partitionLeaderEpoch: -1,
    crc: readChecksum(view),
    crcValid,
    attributes,
    codec,
    timestampType: magic === 0 ? "none" : attributes & LOG_APPEND_TIME ? "logAppend" : "create",
    isTransactional: false,
    isControl: false,
    deleteHorizonMs: null,
    baseTimestamp: timestamp,
    maxTimestamp: timestamp,
    producerId: -1n,
    producerEpoch: -1,
    baseSequence: -1,
    count: codec === "none" ? 1 : null,
    block: bytes.subarray(findLegacyValue(view, magic) + 4),
  };
}

/** Returns the position of the value's length field, assuming that the key's length is valid. */
function findLegacyValue(view: DataView, magic: number): number {
  const keyOffset = getLegacyKeyOffset(magic);
  return keyOffset + 4 + Math.max(view.getInt32(keyOffset), 0);
}

function validateLegacyHeader(batch: Batch, view: DataView): void {
  const { attributes, block, codec, magic } = batch;
  if (codec === undefined || codec === "zstd") {
    const problem = `compression type ${attributes & CODEC_MASK} is invalid for magic ${magic}`;
    throw headerError(batch, "attributes", problem);
  }
  const valueOffset = findLegacyValue(view, magic);
  if (view.getInt32(getLegacyKeyOffset(magic)) < -1 || valueOffset + 4 > view.byteLength) {
    throw headerError(batch, "key", "the key length is out of range");
  }
  const length = view.getInt32(valueOffset);
  const isNull = length === -1 && block.length === 0 && codec === "none";
  if (length === block.length || isNull) return;
  throw rangeError(batch, "value", `a length of ${block.length}`, length);
}
