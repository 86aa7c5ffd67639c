// The functions of `kafka-wire/records` that compute checksums or compress, with the platform's
// implementations as the defaults of their options.
//
// Those that run once per batch validate the caller's options and then call the internal function.
// Validating the defaults too would take a quarter of the time of a small batch.

import { anObject } from "../protocol/options/validate.ts";
import { writeAndCompress, writePlainBatch } from "../protocol/records/encode_batch.ts";
import * as portable from "../protocol/records/mod.ts";
import { decompressAndRead } from "../protocol/records/open_batch.ts";
import { checkBatchOptions, checkEncodeOptions } from "../protocol/records/options.ts";
import { BatchReader } from "../protocol/records/read_batches.ts";
import { compressors, decompressors } from "./compression.ts";
import { crc32c } from "./crc32c.ts";

const CHECKSUM = { crc32c };
const READING = { crc32c, decompressors };
const WRITING = { crc32c, compressors };

/** Like `readBatches` of `kafka-wire/records`, with a faster checksum. */
export const readBatches: typeof portable.readBatches = (records, options) => {
  checkBatchOptions(options);
  return new BatchReader(records, withDefaults(options, CHECKSUM));
};

/** Like `openBatch` of `kafka-wire/records`, with the gzip and zstd of `node:zlib`. */
export const openBatch: typeof portable.openBatch = async (batch, options) => {
  checkBatchOptions(options);
  return await decompressAndRead(batch, withDefaults(options, READING));
};

/** Like `readFetchedRecords` of `kafka-wire/records`, with a faster checksum and `node:zlib`. */
export const readFetchedRecords: typeof portable.readFetchedRecords = (
  partition,
  offset,
  options,
) => portable.readFetchedRecords(partition, offset, withDefaults(options, READING));

/** Like `readSegment` of `kafka-wire/records`, with a faster checksum and `node:zlib`. */
export const readSegment: typeof portable.readSegment = (source, options) =>
  portable.readSegment(source, withDefaults(options, READING));

/** Like `readRegistrations` of `kafka-wire/records`, with a faster checksum and `node:zlib`. */
export const readRegistrations: typeof portable.readRegistrations = (source, registry, options) =>
  portable.readRegistrations(source, registry, withDefaults(options, READING));

/** Like `encodeBatch` of `kafka-wire/records`, with a faster checksum and `node:zlib`. */
export const encodeBatch: typeof portable.encodeBatch = async (init, options) => {
  checkEncodeOptions(options);
  return await writeAndCompress(init, withDefaults(options, WRITING));
};

/** Like `encodePlainBatch` of `kafka-wire/records`, with a faster checksum. */
export const encodePlainBatch: typeof portable.encodePlainBatch = (init, options) => {
  checkEncodeOptions(options);
  return writePlainBatch(init, withDefaults(options, CHECKSUM));
};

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
