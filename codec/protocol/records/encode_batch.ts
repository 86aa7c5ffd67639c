import { checkFieldNames } from "../options/field_names.ts";
import { validateOptions } from "../options/validate.ts";
import { type Bytes, EncodeError, type FieldNames, isBytes, runEncode } from "../wire/mod.ts";
import { byteCount } from "../wire/writer.ts";
import type {
  Batch,
  BatchInit,
  Compress,
  CompressionCodec,
  LogRecord,
  RecordInit,
} from "./batch.ts";
import { compressGzip } from "./compression/gzip.ts";
import { compressLz4 } from "./compression/lz4.ts";
import { findNativeCompressor, ZSTD_RUNTIMES } from "./compression/native.ts";
import { compressSnappy } from "./compression/snappy.ts";
import { V2_HEADER_SIZE } from "./layout.ts";
import { codecFunctions } from "./options.ts";
import { finishBatch, writeBatch } from "./write_batch.ts";

const BUILT_IN: { readonly [codec in CompressionCodec]?: Compress } = {
  gzip: compressGzip,
  snappy: compressSnappy,
  lz4: compressLz4,
};

// The fields that are `false` are allowed so that a decoded batch or record can be encoded again.
const RECORD_FIELDS: Record<keyof (RecordInit & LogRecord), boolean> = {
  timestamp: true,
  createTimestamp: true,
  key: true,
  value: true,
  headers: true, // Both fields of a header are required, so a misspelling fails anyway.
  offset: true,
  sequence: false,
};

const BATCH_FIELDS: Record<keyof (BatchInit & Batch), FieldNames[string]> = {
  records: [RECORD_FIELDS],
  codec: true,
  baseOffset: true,
  lastOffset: true,
  partitionLeaderEpoch: true,
  timestampType: true,
  isTransactional: true,
  isControl: true,
  deleteHorizonMs: true,
  baseTimestamp: true,
  maxTimestamp: true,
  producerId: true,
  producerEpoch: true,
  baseSequence: true,
  offset: false,
  bytes: false,
  magic: false,
  crc: false,
  crcValid: false,
  attributes: false,
  count: false,
  block: false,
};

/**
 * Encodes a record batch of magic 2.
 *
 * @throws {EncodeError} If a field is unknown or invalid, or the codec has no compressor.
 * @throws {OptionsError} If an option is unknown or invalid.
 * @throws {TypeError} If a compressor does not return a `Uint8Array`.
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { encodeBatch, readBatches } from "kafka-wire/records";
 *
 * const records = [{ timestamp: 1_700_000_000_000n, value: Uint8Array.of(1) }];
 * const [batch] = readBatches(await encodeBatch({ codec: "lz4", records }));
 * assert.equal(batch?.codec, "lz4");
 * ```
 */
export async function encodeBatch(init: BatchInit, options?: {
  /** Adds to or replaces the default compressors. zstd has one only if the runtime does. */
  readonly compressors?: { readonly [codec in CompressionCodec]?: Compress } | undefined;
}): Promise<Bytes> {
  if (options !== undefined) validateOptions(options, { compressors: codecFunctions });
  const plain = encodeUncompressed(init);
  const { codec = "none", records } = init;
  if (codec === "none" || records.length === 0) return finishBatch(plain);

  const compress = findCompressor(codec, options?.compressors);
  if (compress === undefined) {
    const problem = `no compressor for "${codec}". Use ${ZSTD_RUNTIMES}, or pass one in the ` +
      "`compressors` option.";
    throw new EncodeError("Batch", ["codec"], problem);
  }
  // The header is taken first. While the compressor runs, the caller may change `init`, and the
  // compressor may transfer the buffer of `plain` to a worker.
  const header = plain.slice(0, V2_HEADER_SIZE);
  const payload = plain.subarray(V2_HEADER_SIZE);
  return finishBatch(await appendCompressed(header, payload, codec, compress));
}

/** Returns the caller's compressor for a codec, or else the runtime's, or else the built-in one. */
export function findCompressor(
  codec: CompressionCodec,
  compressors: { readonly [codec in CompressionCodec]?: Compress } | undefined,
): Compress | undefined {
  return compressors?.[codec] ?? findNativeCompressor(codec) ?? BUILT_IN[codec];
}

/** Returns `header` followed by the compressed `payload`. */
export async function appendCompressed(
  header: Uint8Array,
  payload: Uint8Array,
  codec: CompressionCodec,
  compress: Compress,
): Promise<Bytes> {
  const block = await compress(payload);
  if (!isBytes(block) || block.length !== byteCount(block)) {
    throw new TypeError(`The ${codec} compressor must return a Uint8Array`);
  }
  const batch = new Uint8Array(header.length + block.length);
  batch.set(header);
  batch.set(block, header.length);
  return batch;
}

/**
 * Encodes an uncompressed batch. Unlike {@linkcode encodeBatch}, it is synchronous and does not add
 * the compression codecs to a bundle.
 *
 * @throws {EncodeError} If a field is unknown or invalid, or `codec` is not `"none"`.
 */
export function encodePlainBatch(init: BatchInit): Bytes {
  const plain = encodeUncompressed(init);
  if ((init.codec ?? "none") === "none") return finishBatch(plain);
  throw new EncodeError(
    "Batch",
    ["codec"],
    "encodePlainBatch() cannot compress. Use encodeBatch().",
  );
}

/** Encodes the batch as it is before compression, without its length and checksum. */
function encodeUncompressed(init: BatchInit): Bytes {
  checkFieldNames("Batch", init, BATCH_FIELDS);
  return runEncode("Batch", 0, 0, writeBatch, init, 0);
}
