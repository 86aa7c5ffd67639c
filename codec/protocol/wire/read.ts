// Readers for the protocol's primitive types. They are functions rather than methods of `Reader`,
// so that bundlers can drop the unused ones. `key` names the field or element for error messages.

import {
  BIGINT_COST,
  INVALID_TEXT_COST,
  MAX_STRING,
  STRING_COST,
  UUID_COST,
  VIEW_COST,
} from "./constants.ts";
import type { Key } from "./cursor.ts";
import type { DecodeError } from "./errors.ts";
import { formatByteCount, type Reader } from "./reader.ts";
import { createUtf8Decoder, type DecodeText, decodeText } from "./text.ts";
import { formatUuid } from "./uuid.ts";

/** Reads a boolean. As in Kafka, any byte other than 0 is true. */
export function readBool(r: Reader, key: Key): boolean {
  return r.view.getInt8(r.next(key, 1, "bool")) !== 0;
}

/** Reads an int8. */
export function readInt8(r: Reader, key: Key): number {
  return r.view.getInt8(r.next(key, 1, "int8"));
}

/** Reads an int16. */
export function readInt16(r: Reader, key: Key): number {
  return r.view.getInt16(r.next(key, 2, "int16"));
}

/** Reads a uint16. */
export function readUint16(r: Reader, key: Key): number {
  return r.view.getUint16(r.next(key, 2, "uint16"));
}

/** Reads an int32. */
export function readInt32(r: Reader, key: Key): number {
  return r.view.getInt32(r.next(key, 4, "int32"));
}

/** Reads a uint32. */
export function readUint32(r: Reader, key: Key): number {
  return r.view.getUint32(r.next(key, 4, "uint32"));
}

/** Reads an int64. */
export function readInt64(r: Reader, key: Key): bigint {
  r.charge(BIGINT_COST, 0);
  return r.view.getBigInt64(r.next(key, 8, "int64"));
}

/** Reads an IEEE 754 double. */
export function readFloat64(r: Reader, key: Key): number {
  return r.view.getFloat64(r.next(key, 8, "float64"));
}

/** Reads a UUID and returns it as 22 characters of base64url. */
export function readUuid(r: Reader, key: Key): string {
  r.at(key);
  r.charge(UUID_COST, 0);
  return formatUuid(r.bytes, r.take(16, "uuid"));
}

/** Reads an unsigned 32-bit varint, with a fast path for a single byte. */
export function readUvarint(r: Reader): number {
  const byte = r.bytes[r.position]!; // `undefined` past the end, which takes the slow path.
  if (!(byte < 128)) return readUvarintBits(r, 32);
  r.position++;
  return byte;
}

/** Reads an unsigned varint of at most `bits` bits. Non-minimal encodings are accepted. */
export function readUvarintBits(r: Reader, bits: 31 | 32): number {
  const start = r.position;
  for (let i = 0, value = 0;; i++) {
    r.position = start;
    const byte = r.bytes[r.take(i + 1, "uvarint") + i]!;
    if (i > 3 && byte >= 1 << bits - 28) {
      const problem = `the varint has more than ${bits} bits`;
      throw r.error("varint-range", start, `uvarint of ${bits} bits`, "more bits", problem);
    }
    value |= (byte & 127) << 7 * i;
    if (byte < 128) return value >>> 0;
  }
}

/** Reads a non-null string. */
export function readString(
  r: Reader,
  key: Key,
  compact: boolean,
  decode: DecodeText = decodeText,
): string {
  r.at(key, "string");
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt16(r, key);
  return readChars(r, start, n, decode);
}

/** Reads a nullable string. */
export function readNullableString(
  r: Reader,
  key: Key,
  compact: boolean,
  decode: DecodeText = decodeText,
): string | null {
  r.at(key, "string");
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt16(r, key);
  return n === -1 ? null : readChars(r, start, n, decode);
}

function readChars(r: Reader, start: number, n: number, decode: DecodeText): string {
  if (n < 0 || n > MAX_STRING || n > r.end - r.position) {
    throw createLengthError(r, start, n, "string", 1, MAX_STRING);
  }
  r.charge(STRING_COST + n, 0);
  const p = r.take(n, "string");
  return decode(r, p, n) ?? replaceInvalidText(r, p, n);
}

/** Decodes invalid UTF-8 with replacement characters if the reader allows that, or throws. */
function replaceInvalidText(r: Reader, p: number, n: number): string {
  if (!r.invalid) {
    throw r.error("invalid-utf8", p, "UTF-8", "invalid bytes", "the string is not valid UTF-8");
  }
  r.charge(INVALID_TEXT_COST, 1);
  r.invalid.push({ path: [...r.path], data: r.bytes.subarray(p, p + n) });
  return createUtf8Decoder(false).decode(r.bytes.slice(p, p + n));
}

/** Reads non-null bytes as a view of the input. `kind` is "bytes" or "records". */
export function readBytes(r: Reader, key: Key, compact: boolean, kind = "bytes"): Uint8Array {
  r.at(key, kind);
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt32(r, key);
  return readView(r, start, n, kind);
}

/** Reads nullable bytes as a view of the input. */
export function readNullableBytes(
  r: Reader,
  key: Key,
  compact: boolean,
  kind = "bytes",
): Uint8Array | null {
  r.at(key, kind);
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt32(r, key);
  return n === -1 ? null : readView(r, start, n, kind);
}

function readView(r: Reader, start: number, n: number, kind: string): Uint8Array {
  if (n < 0 || n > r.end - r.position) throw createLengthError(r, start, n, kind);
  const p = r.take(n, kind);
  if (n === 0) return emptyBytes(r);
  r.charge(VIEW_COST, 0);
  return r.bytes.subarray(p, p + n);
}

/**
 * Returns the empty array shared within this message. It is not a global constant, because
 * transferring its buffer would then detach it for every other message.
 */
export function emptyBytes(r: Reader): Uint8Array {
  return r.empty ??= new Uint8Array(0);
}

/** Reads the marker before a nullable struct: one byte, which is negative for null. */
export function readPresence(r: Reader, key: Key): boolean {
  r.at(key, "struct");
  return readInt8(r, key) >= 0;
}

/** Reads the marker before a nullable struct in a tagged field: a varint, which is 0 for null. */
export function readTaggedPresence(r: Reader, key: Key): boolean {
  r.at(key, "struct");
  return readUvarintBits(r, 31) > 0;
}

/**
 * Creates the error for a length or count `n` that is null, negative, above `max`, or too large for
 * the remaining input when each element takes at least `min` bytes. It is a separate function so
 * that its callers stay small enough for V8 to inline.
 */
export function createLengthError(
  r: Reader,
  offset: number,
  n: number,
  kind: string,
  min = 1,
  max: number = Infinity,
): DecodeError {
  if (n === -1) return r.error("null-not-allowed", offset, kind, "null");
  const remaining = r.end - r.position;
  let limit = remaining > max ? `${max} bytes` : `the remaining ${formatByteCount(remaining)}`;
  if (kind === "array") {
    const count = Math.floor(remaining / min);
    limit = `${count} element${count === 1 ? "" : "s"} in ${limit}`;
  }
  return r.error("length-out-of-range", offset, n < 0 ? "at least -1" : `at most ${limit}`, `${n}`);
}
