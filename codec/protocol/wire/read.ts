// Reading the types of the protocol: functions over a reader and the field that comes next, so that a bundle
// holds only those it uses.

import { BIGINT_COST, REPLACED_COST, STRING_COST, UUID_COST, VIEW_COST } from "./costs.ts";
import type { Key } from "./cursor.ts";
import type { DecodeError } from "./errors.ts";
import { MAX_STRING } from "./lengths.ts";
import type { Reader } from "./reader.ts";
import { decoder, text, type TextOf } from "./text.ts";
import { formatUuid } from "./uuid.ts";

/** One byte; anything but 0 is true, as in Kafka. */
export function readBool(r: Reader, key: Key): boolean {
  return r.view.getInt8(r.next(key, 1, "bool")) !== 0;
}

/** Two's complement, 1 byte. */
export function readInt8(r: Reader, key: Key): number {
  return r.view.getInt8(r.next(key, 1, "int8"));
}

/** Two's complement, 2 bytes. */
export function readInt16(r: Reader, key: Key): number {
  return r.view.getInt16(r.next(key, 2, "int16"));
}

/** Unsigned, 2 bytes. */
export function readUint16(r: Reader, key: Key): number {
  return r.view.getUint16(r.next(key, 2, "uint16"));
}

/** Two's complement, 4 bytes. */
export function readInt32(r: Reader, key: Key): number {
  return r.view.getInt32(r.next(key, 4, "int32"));
}

/** Unsigned, 4 bytes. */
export function readUint32(r: Reader, key: Key): number {
  return r.view.getUint32(r.next(key, 4, "uint32"));
}

/** Two's complement, 8 bytes. */
export function readInt64(r: Reader, key: Key): bigint {
  r.charge(BIGINT_COST, 0);
  return r.view.getBigInt64(r.next(key, 8, "int64"));
}

/** IEEE 754, 8 bytes. */
export function readFloat64(r: Reader, key: Key): number {
  return r.view.getFloat64(r.next(key, 8, "float64"));
}

/** 16 bytes, as Kafka's text of 22 characters. */
export function readUuid(r: Reader, key: Key): string {
  r.at(key);
  r.charge(UUID_COST, 0);
  return formatUuid(r.bytes, r.take(16, "uuid"));
}

/** Unsigned varint, 0 to 2³² − 1. Most are one byte. */
export function readUvarint(r: Reader): number {
  const byte = r.bytes[r.position]!; // undefined at the end
  if (!(byte < 128)) return readUvarintOf(r, 32);
  r.position++;
  return byte;
}

/** Unsigned varint of at most 5 bytes and so many `bits`. Forms longer than needed are accepted. */
export function readUvarintOf(r: Reader, bits: 31 | 32): number {
  const start = r.position;
  for (let i = 0, value = 0;; i++) {
    r.position = start;
    const byte = r.bytes[r.take(i + 1, "uvarint") + i]!;
    if (i > 3 && byte >= 1 << bits - 28) {
      throw r.error("varint-range", start, `uvarint of ${bits} bits`, "more bits");
    }
    value |= (byte & 127) << 7 * i;
    if (byte < 128) return value >>> 0;
  }
}

/** String, not null. */
export function readString(r: Reader, key: Key, compact: boolean, textOf: TextOf = text): string {
  r.at(key, "string");
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt16(r, key);
  return chars(r, start, n, textOf);
}

/** String or null. */
export function readNullableString(
  r: Reader,
  key: Key,
  compact: boolean,
  textOf: TextOf = text,
): string | null {
  r.at(key, "string");
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt16(r, key);
  return n === -1 ? null : chars(r, start, n, textOf);
}

function chars(r: Reader, start: number, n: number, textOf: TextOf): string {
  if (n < 0 || n > MAX_STRING || n > r.end - r.position) {
    throw createLengthError(r, start, n, "string", 1, MAX_STRING);
  }
  r.charge(STRING_COST + n, 0);
  const p = r.take(n, "string");
  return textOf(r, p, n) ?? replaced(r, p, n);
}

/** Text for `n` bytes that are not UTF-8, if they may be replaced. */
function replaced(r: Reader, p: number, n: number): string {
  if (!r.invalid) throw r.error("invalid-utf8", p, "UTF-8", "something else");
  r.charge(REPLACED_COST, 1);
  r.invalid.push({ path: [...r.path], data: r.bytes.subarray(p, p + n) });
  return decoder(false).decode(r.bytes.slice(p, p + n));
}

/** Bytes, not null, a view of the input; `kind` is "bytes" or "records". */
export function readBytes(r: Reader, key: Key, compact: boolean, kind = "bytes"): Uint8Array {
  r.at(key, kind);
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt32(r, key);
  return span(r, start, n, kind);
}

/** The same, or null. */
export function readNullableBytes(
  r: Reader,
  key: Key,
  compact: boolean,
  kind = "bytes",
): Uint8Array | null {
  r.at(key, kind);
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt32(r, key);
  return n === -1 ? null : span(r, start, n, kind);
}

function span(r: Reader, start: number, n: number, kind: string): Uint8Array {
  if (n < 0 || n > r.end - r.position) throw createLengthError(r, start, n, kind);
  const p = r.take(n, kind);
  if (n === 0) return emptyBytes(r);
  r.charge(VIEW_COST, 0);
  return r.bytes.subarray(p, p + n);
}

/**
 * One view for all bytes of length 0 in this input. Not one for all inputs: whoever transfers the buffer of a field
 * would detach it for every message of the program.
 */
export function emptyBytes(r: Reader): Uint8Array {
  return r.empty ??= new Uint8Array(0);
}

/** Whether a nullable struct is there: one byte, negative for null. */
export function readPresence(r: Reader, key: Key): boolean {
  r.at(key, "struct");
  return readInt8(r, key) >= 0;
}

/** Whether a nullable struct in a tagged field is there: a varint, 0 for null. */
export function readTaggedPresence(r: Reader, key: Key): boolean {
  r.at(key, "struct");
  return readUvarintOf(r, 31) > 0;
}

/**
 * The error for a count or length that is null where it may not be, negative, above `max`, or too large for
 * the bytes left at `min` each. Out of line: V8 inlines the functions that check only as long as they are short.
 */
export function createLengthError(
  r: Reader,
  offset: number,
  n: number,
  kind: string,
  min = 1,
  max = 2_147_483_647,
): DecodeError {
  if (n === -1) return r.error("null-not-allowed", offset, kind, "null");
  const most = Math.min(max, (r.end - r.position) / min) | 0;
  return r.error(
    "length-out-of-range",
    offset,
    n < 0 ? "at least -1" : `at most ${most} ${kind === "array" ? "elements" : "bytes"}`,
    `${n}`,
  );
}
