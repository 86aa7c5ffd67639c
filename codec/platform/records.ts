// The functions of `kafka-wire/records` that compute checksums or compress, with the platform's
// implementations as the defaults of their options.
//
// Those that run once per batch validate the caller's options and then call the internal function.
// Validating the defaults too would take a quarter of the time of a small batch.

import { anObject } from "../protocol/options/validate.ts";
import { writeAndCompress, writePlainBatch } from "../protocol/records/encode_batch.ts";
import * as portable from "../protocol/records/mod.ts";
import type {
  Batch,
  BatchInit,
  BrokerHistory,
  ByteSource,
  EncodeBatchOptions,
  FetchedPartition,
  FetchedRecords,
  LogRecord,
  OpenBatchOptions,
  ReadSegmentOptions,
  SegmentEvent,
} from "../protocol/records/mod.ts";
import { decompressAndRead } from "../protocol/records/open_batch.ts";
import { checkBatchOptions, checkEncodeOptions } from "../protocol/records/options.ts";
import { BatchReader } from "../protocol/records/read_batches.ts";
import type { Bytes, Registry } from "../protocol/wire/mod.ts";
import { compressors, decompressors } from "./compression.ts";
import { crc32c } from "./crc32c.ts";

const CHECKSUM = { crc32c };
const READING = { crc32c, decompressors };
const WRITING = { crc32c, compressors };

/** Like `readBatches` of `kafka-wire/records`, with a faster checksum. */
export function readBatches(
  records: Uint8Array | null,
  options?: Pick<OpenBatchOptions, "crc" | "crc32c">,
): Iterable<Batch> & { readonly partial: number } {
  checkBatchOptions(options);
  return new BatchReader(records, withDefaults(options, CHECKSUM));
}

/** Like `openBatch` of `kafka-wire/records`, with the gzip and zstd of `node:zlib`. */
export async function openBatch(
  batch: Batch,
  options?: OpenBatchOptions,
): Promise<readonly LogRecord[]> {
  checkBatchOptions(options);
  return await decompressAndRead(batch, withDefaults(options, READING));
}

/** Like `readFetchedRecords` of `kafka-wire/records`, with a faster checksum and `node:zlib`. */
export function readFetchedRecords(
  partition: FetchedPartition,
  fetchOffset: bigint,
  options?: OpenBatchOptions,
): FetchedRecords {
  return portable.readFetchedRecords(partition, fetchOffset, withDefaults(options, READING));
}

/** Like `readSegment` of `kafka-wire/records`, with a faster checksum and `node:zlib`. */
export function readSegment(
  source: ByteSource,
  options?: ReadSegmentOptions,
): AsyncGenerator<SegmentEvent, void, undefined> {
  return portable.readSegment(source, withDefaults(options, READING));
}

/** Like `readRegistrations` of `kafka-wire/records`, with a faster checksum and `node:zlib`. */
export function readRegistrations(
  source: ByteSource,
  registry: Registry,
  options?: Pick<ReadSegmentOptions, "crc32c" | "decompressors" | "limits">,
): Promise<readonly BrokerHistory[]> {
  return portable.readRegistrations(source, registry, withDefaults(options, READING));
}

/** Like `encodeBatch` of `kafka-wire/records`, with a faster checksum and `node:zlib`. */
export async function encodeBatch(init: BatchInit, options?: EncodeBatchOptions): Promise<Bytes> {
  checkEncodeOptions(options);
  return await writeAndCompress(init, withDefaults(options, WRITING));
}

/** Like `encodePlainBatch` of `kafka-wire/records`, with a faster checksum. */
export function encodePlainBatch(
  init: BatchInit,
  options?: Pick<EncodeBatchOptions, "crc32c">,
): Bytes {
  checkEncodeOptions(options);
  return writePlainBatch(init, withDefaults(options, CHECKSUM));
}

/**
 * Fills in the options that are undefined, also in nested objects. An invalid value is returned as
 * it is, so that the portable function rejects it.
 */
function withDefaults<Options>(options: Options | undefined, defaults: NoInfer<Options>): Options {
  if (options === undefined) return defaults;
  if (!isObject(options) || !isObject(defaults)) return options;
  const merged = { ...options } as Options;
  for (const name in defaults as Options) {
    merged[name] = withDefaults(options![name], defaults![name]);
  }
  return merged;
}

const isObject = anObject().test;
