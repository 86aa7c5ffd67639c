// Reads and writes compressed batches synchronously, because handlers cannot await.

import { findZlibCodec } from "../../platform/zlib.ts";
import type { Batch, CompressionCodec, LogRecord } from "../../protocol/records/batch.ts";
import { compressLz4, decompressLz4 } from "../../protocol/records/compression/lz4.ts";
import {
  findNativeDecompressor,
  ZSTD_RUNTIMES,
} from "../../protocol/records/compression/native.ts";
import { compressSnappy, decompressSnappy } from "../../protocol/records/compression/snappy.ts";
import { concatBytes } from "../../protocol/records/concat_bytes.ts";
import { ATTRIBUTES_OFFSET } from "../../protocol/records/header_offsets.ts";
import { CODEC_MASK, CODECS, V2_HEADER_SIZE } from "../../protocol/records/layout.ts";
import { decodeRecords } from "../../protocol/records/read_records.ts";
import { finishBatch } from "../../protocol/records/write_batch.ts";
import { toDataView } from "../../protocol/wire/bytes.ts";
import { FakeBrokerError } from "../fake_broker_error.ts";

const DECOMPRESSORS = { snappy: decompressSnappy, lz4: decompressLz4 };
const COMPRESSORS = { snappy: compressSnappy, lz4: compressLz4 };

/** The limits of one batch. `elements` counts records and headers. */
const LIMITS = { decompressedBytes: 32 << 20, elements: 250_000 };
/** The time that a batch and a record take to process, as a number of bytes to decompress. */
const BATCH_COST = 2048;
const ELEMENT_COST = 128;

export const BATCH_LIMITS_MESSAGE =
  "The fake cluster limits a request to 250,000 records and headers, and 32 MiB when decompressed.";
export const NO_CODEC_MESSAGE: string =
  `The fake cluster needs node:zlib to process gzip, and ${ZSTD_RUNTIMES} to process zstd.`;

/** Returns whether this runtime can compress and decompress with a codec. */
export function isCodecAvailable(codec: CompressionCodec | "none"): boolean {
  return codec !== "gzip" && codec !== "zstd" || findNativeDecompressor(codec) !== undefined;
}

/** Reads the batches of one request, and tracks the work so that the request can stop in time. */
export class BatchDecoder {
  #cost = 0;

  /** Whether the request has read enough, and must reject its other partitions. */
  get isExhausted(): boolean {
    return this.#cost > LIMITS.decompressedBytes;
  }

  /**
   * Returns the records of a batch with magic 2, and their uncompressed bytes.
   *
   * @throws {DecodeError} If the batch is corrupt or exceeds the limits.
   * @throws {FakeBrokerError} If the codec is not available.
   */
  read(batch: Batch): { records: readonly LogRecord[]; payload: Uint8Array } {
    const { block, bytes, codec } = batch;
    const costBefore = this.#cost;
    // Charge the worst case first, in case reading fails. On success, the real cost replaces it.
    this.#cost += BATCH_COST + block.length * (codec === "none" ? ELEMENT_COST : 32_768);
    const payload = codec === "none" || block.length === 0 ? block : decompress(block, codec);
    const options = { limits: LIMITS, replaceInvalidUtf8: true };
    const records = decodeRecords(batch, codec === "none" ? bytes : payload, options);
    const elements = records.reduce((sum, { headers }) => sum + 1 + headers.length, 0);
    this.#cost = costBefore + BATCH_COST + (payload === block ? 0 : payload.length) +
      elements * ELEMENT_COST;
    return { records, payload };
  }
}

/**
 * Returns a batch with the header of `batchBytes` and the records in `payload`.
 *
 * @throws {FakeBrokerError} If the codec is not available.
 */
export function compressBatch(
  batchBytes: Uint8Array,
  payload: Uint8Array,
  codec: CompressionCodec | "none",
): Uint8Array {
  if (!isCodecAvailable(codec)) throw new FakeBrokerError(NO_CODEC_MESSAGE);
  const block = codec === "none"
    ? payload
    : codec === "gzip" || codec === "zstd"
    ? findZlibCodec(codec)!.compressSync(payload, {})
    : COMPRESSORS[codec](payload);
  const bytes = concatBytes([batchBytes.subarray(0, V2_HEADER_SIZE), block]);
  const view = toDataView(bytes);
  const others = view.getInt16(ATTRIBUTES_OFFSET) & ~CODEC_MASK;
  view.setInt16(ATTRIBUTES_OFFSET, others | CODECS.indexOf(codec));
  return finishBatch(bytes);
}

function decompress(block: Uint8Array, codec: CompressionCodec): Uint8Array {
  const maxBytes = LIMITS.decompressedBytes;
  const native = findNativeDecompressor(codec);
  // The runtime's decompressors are synchronous.
  if (native) return native(block, { codec, framing: "frame", maxBytes }) as Uint8Array;
  if (codec === "gzip" || codec === "zstd") throw new FakeBrokerError(NO_CODEC_MESSAGE);
  return DECOMPRESSORS[codec](block, { maxBytes });
}
