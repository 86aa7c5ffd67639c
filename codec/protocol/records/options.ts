import {
  aBoolean,
  aFunction,
  anObject,
  aNumber,
  type Check,
  type Checks,
  oneOf,
  validateOptions,
} from "../options/validate.ts";
import type { CompressionCodec, Decompress } from "./batch.ts";

/** Options for `openBatch`. `readBatches` and `readRecords` use those that apply to them. */
export interface OpenBatchOptions {
  /**
   * How to handle checksums: `"throw"` (the default) throws on a mismatch, `"report"` sets
   * `crcValid`, and `"skip"` does not check, like `check.crcs=false`. In `openBatch`, it applies to
   * the messages inside a compressed message set of magic 0 or 1.
   */
  readonly crc?: "throw" | "report" | "skip" | undefined;
  /** Adds to or replaces the default decompressors. zstd has one only if the runtime does. */
  readonly decompressors?: { readonly [codec in CompressionCodec]?: Decompress } | undefined;
  /** Limits for one batch. */
  readonly limits?: {
    /** The size of the decompressed records. Defaults to 64 MiB and is capped at 1 GiB. */
    readonly decompressedBytes?: number | undefined;
    /** The heap size of the decoded records in bytes, as in `DecodeLimits`. */
    readonly budget?: number | undefined;
    /** The number of records and headers, as in `DecodeLimits`. */
    readonly elements?: number | undefined;
  } | undefined;
  /**
   * Replaces invalid UTF-8 in header keys with U+FFFD and keeps the original bytes in `rawKey`. By
   * default, such a key causes an `invalid-utf8` error.
   */
  readonly replaceInvalidUtf8?: boolean | undefined;
}

/** Checks an object of compressors or decompressors. */
export const codecFunctions: Check = anObject({
  gzip: aFunction,
  snappy: aFunction,
  lz4: aFunction,
  zstd: aFunction,
});

export const LIMIT_CHECKS: Checks<NonNullable<OpenBatchOptions["limits"]>> = {
  decompressedBytes: aNumber(0),
  budget: aNumber(0),
  elements: aNumber(0),
};

const CHECKS: Checks<OpenBatchOptions> = {
  crc: oneOf("throw", "report", "skip"),
  decompressors: codecFunctions,
  limits: anObject(LIMIT_CHECKS),
  replaceInvalidUtf8: aBoolean,
};

/** Validates the options, if there are any, and returns them. */
export function checkBatchOptions(options: OpenBatchOptions | undefined): OpenBatchOptions {
  if (options === undefined) return {};
  validateOptions(options, CHECKS);
  return options;
}
