// Errors that identify their batch, so that a consumer knows which offsets to skip.

import { DecodeError, type DecodeErrorDetails } from "../wire/errors.ts";
import type { Batch } from "./batch.ts";

/** The position of a batch in the input and, as far as its header can be read, in the partition. */
export type BatchLocation =
  & Pick<Batch, "offset">
  & Partial<Pick<Batch, "baseOffset" | "lastOffset">>;

/** Returns an error whose message ends with the location of the batch. */
export function batchError(
  { offset, baseOffset, lastOffset }: BatchLocation,
  details: Omit<DecodeErrorDetails, "subject"> & { readonly problem: string },
): DecodeError {
  // After a corrupt length, the "header" is part of a record, whose bytes must not be printed.
  const isOffset = Number.isSafeInteger(Number(baseOffset));
  const range = lastOffset === undefined
    ? `base offset ${baseOffset}`
    : `offsets ${baseOffset} to ${lastOffset}`;
  const location = `batch at byte ${offset}${isOffset ? `, ${range}` : ""}`;
  const problem = `${details.problem} (${location})`;
  return new DecodeError({ ...details, subject: "Batch", problem });
}

/** Returns the error for an invalid header field. Its `offset` is the start of the batch. */
export function headerError(batch: BatchLocation, field: string, problem: string): DecodeError {
  return batchError(batch, { reason: "corrupt", path: [field], offset: batch.offset, problem });
}

/** Like {@linkcode headerError}, for a number that is outside the `expected` range. */
export function rangeError(
  batch: BatchLocation,
  field: string,
  expected: string,
  value: number,
): DecodeError {
  const problem = `expected ${expected}, found ${value}`;
  const { offset } = batch;
  return batchError(batch, {
    reason: "corrupt",
    path: [field],
    offset,
    expected,
    found: `${value}`,
    problem,
  });
}

export function checksumError(batch: BatchLocation): DecodeError {
  return headerError(batch, "crc", "the checksum does not match the data");
}

/**
 * Returns what is wrong if a batch has more records than offsets. It may have fewer, because
 * compaction removes records, unless it comes straight from a producer.
 */
export function checkLastOffsetDelta(batch: Batch, isProduced = false): string | undefined {
  const { count, baseOffset, lastOffset } = batch;
  const delta = Number(lastOffset - baseOffset);
  if (count === null || (isProduced ? delta === count - 1 : delta >= count - 1)) return undefined;
  const expected = `${isProduced ? "" : "at least "}${count - 1}`;
  return `expected ${expected} for ${count} record${count === 1 ? "" : "s"}, found ${delta}`;
}

/** Returns the error for a compressed batch that cannot be read. Its `found` is the codec. */
export function missingDecompressorError(codec: string, advice: string): DecodeError {
  return new DecodeError({
    reason: "missing-decompressor",
    subject: "Batch",
    path: ["block"],
    offset: 0,
    expected: "a codec with a decompressor",
    found: codec,
    problem: `no decompressor for "${codec}". ${advice}`,
  });
}
