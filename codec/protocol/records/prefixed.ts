// Helpers for Kafka's internal records, whose keys and values start with a type or a version.

import { toDataView } from "../wire/bytes.ts";
import { FIXED_LIMITS } from "../wire/limits.ts";
import {
  DecodeError,
  type DecodeOptions,
  formatByteCount,
  type MessageCodec,
} from "../wire/mod.ts";

/** Reads the int16 at the start of a key or value. `subject` and `field` name it in errors. */
export function readInt16Prefix(subject: string, field: string, bytes: Uint8Array | null): number {
  if (bytes !== null && bytes.length >= 2) {
    return toDataView(bytes).getInt16(0);
  }
  const found = bytes === null ? "null" : formatByteCount(bytes.length);
  const reason = bytes === null ? "null-not-allowed" : "truncated";
  throw new DecodeError({
    reason,
    subject,
    path: [field],
    offset: 0,
    expected: "int16 (2 bytes)",
    found,
  });
}

/**
 * Decodes the body after a prefix. Error offsets include the `prefixSize` bytes of the prefix.
 * Without `options`, errors name no limit, because a log's limits do not reach inside its records.
 */
export function decodeAfterPrefix<T extends object>(
  prefixSize: number,
  codec: MessageCodec<T>,
  body: Uint8Array,
  version: number,
  options: DecodeOptions = { limits: FIXED_LIMITS },
): T {
  try {
    return codec.decode(body, version, options);
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    throw new DecodeError({ ...error, subject: codec.name, offset: prefixSize + error.offset });
  }
}

/** Returns the error for a record type that the registry does not have. */
export function unknownTypeError(
  subject: string,
  field: string,
  offset: number,
  type: number,
): DecodeError {
  return new DecodeError({
    reason: "unsupported-version",
    subject,
    path: [field],
    offset,
    expected: "a known type",
    found: `type ${type}`,
  });
}
