// Changes the header of a batch without reading its records.

import { checkFieldNames } from "../options/field_names.ts";
import { isRecord } from "../options/validate.ts";
import { checkUsage } from "../wire/errors.ts";
import {
  type Bytes,
  EncodeError,
  isBytes,
  putInt16,
  putInt32,
  putInt64,
  runEncode,
  type Writer,
} from "../wire/mod.ts";
import type { Batch } from "./batch.ts";
import { checksumError } from "./batch_error.ts";
import { patchCrc32c } from "./crc32.ts";
import {
  ATTRIBUTES_OFFSET,
  BASE_OFFSET_OFFSET,
  BASE_SEQUENCE_OFFSET,
  CRC_OFFSET,
  MAX_TIMESTAMP_OFFSET,
  PARTITION_LEADER_EPOCH_OFFSET,
  PRODUCER_EPOCH_OFFSET,
  PRODUCER_ID_OFFSET,
} from "./header_offsets.ts";
import { computeChecksum, LOG_APPEND_TIME, TRANSACTIONAL, V2_HEADER_SIZE } from "./layout.ts";
import { checkInt64, encodeFlag, encodeTimestampType } from "./write_batch.ts";

type HeaderFields = Parameters<typeof rewriteBatch>[1];

const FIELDS: Record<keyof HeaderFields, true> = {
  baseOffset: true,
  partitionLeaderEpoch: true,
  producerId: true,
  producerEpoch: true,
  baseSequence: true,
  isTransactional: true,
  timestampType: true,
  maxTimestamp: true,
};

/**
 * Returns a copy of a batch's bytes with other header fields and the checksum that goes with them.
 * It does not read the records, so it needs no decompressor. A field that is left out keeps its
 * value.
 *
 * A damaged batch never gets a valid checksum. It is rejected, even if it was read with
 * `crc: "skip"`. If its bytes have changed since they were verified, the copy is invalid too.
 *
 * @param batch A batch of magic 2, from `readBatches` or `readFetchedBatches`.
 * @throws {EncodeError} If a field is unknown or its value does not fit, or the magic is 0 or 1.
 * @throws {DecodeError} `corrupt` if the checksum of `batch` is wrong.
 * @throws {TypeError} If `batch` is not a batch, or `fields` is not an object.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { encodeBatch, readBatches, rewriteBatch } from "kafka-wire/records";
 *
 * const [batch] = readBatches(await encodeBatch({ codec: "lz4", records: [{ timestamp: 0n }] }));
 * const bytes = rewriteBatch(batch!, { producerId: 7n, producerEpoch: 0, baseSequence: 0 });
 * const [copy] = readBatches(bytes);
 * assert.equal(copy?.producerId, 7n);
 * ```
 */
export function rewriteBatch(batch: Batch, fields: {
  /** The first offset. The records' offsets move with it. In a Produce request, it must be 0. */
  readonly baseOffset?: bigint | undefined;
  /** The epoch of the leader that appended the batch, or -1. */
  readonly partitionLeaderEpoch?: number | undefined;
  /** The ID of an idempotent producer, or -1. */
  readonly producerId?: bigint | undefined;
  /** The producer epoch, or -1. */
  readonly producerEpoch?: number | undefined;
  /** The sequence number of the first record, or -1. */
  readonly baseSequence?: number | undefined;
  /** Whether the batch is part of a transaction. */
  readonly isTransactional?: boolean | undefined;
  /**
   * With `"logAppend"`, every record has `maxTimestamp` as its timestamp. With `"create"`, each has
   * the timestamp that its producer set.
   */
  readonly timestampType?: "create" | "logAppend" | undefined;
  /** The largest record timestamp or the log append time, in epoch milliseconds. */
  readonly maxTimestamp?: bigint | undefined;
}): Bytes {
  checkUsage(isBytes(batch?.bytes), "rewriteBatch(batch, fields), with a batch from readBatches()");
  checkUsage(isRecord(fields), "rewriteBatch(batch, fields), with an object of header fields");
  const { bytes, magic, crc, crcValid } = batch;
  if (magic !== 2) {
    const problem = `a message of magic ${magic} has no batch header to rewrite. ` +
      "Use openBatch() and encodeBatch() to convert it to magic 2.";
    throw new EncodeError("Batch", ["magic"], problem);
  }
  if (!(crcValid ?? computeChecksum(bytes) === crc)) throw checksumError(batch);
  checkFieldNames("Batch", fields, FIELDS);
  const write = (w: Writer) => writeHeader(w, batch, fields);
  const header = runEncode("Batch", 0, 0, write, fields, 0);
  const copy = new Uint8Array(bytes);
  copy.set(header);
  return copy;
}

/** Writes the header of `batch` with `fields` in place of its own. */
function writeHeader(w: Writer, batch: Batch, fields: HeaderFields): void {
  const {
    baseOffset = batch.baseOffset,
    partitionLeaderEpoch = batch.partitionLeaderEpoch,
    producerId = batch.producerId,
    producerEpoch = batch.producerEpoch,
    baseSequence = batch.baseSequence,
    isTransactional = batch.isTransactional,
    timestampType = batch.timestampType,
    maxTimestamp = batch.maxTimestamp,
  } = fields;
  const attributes = batch.attributes & ~(LOG_APPEND_TIME | TRANSACTIONAL) |
    encodeTimestampType(w, { timestampType }) |
    encodeFlag(w, "isTransactional", isTransactional, TRANSACTIONAL);
  const original = batch.bytes.subarray(0, V2_HEADER_SIZE);
  const at = w.reserve(V2_HEADER_SIZE);
  w.bytes.set(original, at);
  putInt64(w, at + BASE_OFFSET_OFFSET, "baseOffset", baseOffset);
  checkInt64(w, "lastOffset", baseOffset + batch.lastOffset - batch.baseOffset);
  putInt32(w, at + PARTITION_LEADER_EPOCH_OFFSET, "partitionLeaderEpoch", partitionLeaderEpoch);
  putInt16(w, at + ATTRIBUTES_OFFSET, "attributes", attributes);
  putInt64(w, at + MAX_TIMESTAMP_OFFSET, "maxTimestamp", maxTimestamp);
  putInt64(w, at + PRODUCER_ID_OFFSET, "producerId", producerId);
  putInt16(w, at + PRODUCER_EPOCH_OFFSET, "producerEpoch", producerEpoch);
  putInt32(w, at + BASE_SEQUENCE_OFFSET, "baseSequence", baseSequence);
  // A checksum that is computed afresh would also vouch for bytes that were damaged after reading.
  const before = original.subarray(ATTRIBUTES_OFFSET);
  const after = w.bytes.subarray(at + ATTRIBUTES_OFFSET, w.position);
  w.view.setUint32(at + CRC_OFFSET, patchCrc32c(batch.crc, before, after, batch.block.length));
}
