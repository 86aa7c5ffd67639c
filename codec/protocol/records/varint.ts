// Zigzag varints, which only records use. They encode 0, -1, 1, -2 as the unsigned 0, 1, 2, 3.

import { type Reader, readUvarint, type Writer, writeUvarint } from "../wire/mod.ts";

/** Reads an int32 of at most 5 bytes. Non-minimal encodings are accepted. */
export function readVarint(r: Reader): number {
  const short = readShortUvarint(r);
  const n = short < 0 ? readUvarint(r) : short;
  return n >>> 1 ^ -(n & 1);
}

/** Reads an int64 of at most 10 bytes. Non-minimal encodings are accepted. */
export function readVarlong(r: Reader): bigint {
  const n = readShortUvarint(r);
  return n < 0 ? readLongVarlong(r) : BigInt(n >>> 1 ^ -(n & 1));
}

/** Reads a varint of one or two bytes, the usual case. Otherwise it reads nothing and returns -1. */
function readShortUvarint(r: Reader): number {
  const first = r.bytes[r.position]!; // `undefined` past the end, which fails the comparison.
  if (first < 128) {
    r.position++;
    return first;
  }
  const second = r.bytes[r.position + 1]!;
  if (!(second < 128)) return -1;
  r.position += 2;
  return first & 127 | second << 7;
}

function readLongVarlong(r: Reader): bigint {
  const start = r.position;
  let value = 0;
  // The first 49 bits fit in a number, which is faster than a bigint.
  for (let i = 0, scale = 1; i < 7; i++, scale *= 128) {
    const byte = readByte(r, start, i);
    value += (byte & 127) * scale;
    if (byte > 127) continue;
    return i < 4 ? BigInt(value >>> 1 ^ -(value & 1)) : unzigzag(BigInt(value));
  }
  return unzigzag(readHighBits(r, start) << 49n | BigInt(value));
}

/** Reads the top 15 bits of a varlong from bytes 8 to 10. */
function readHighBits(r: Reader, start: number): bigint {
  let value = 0;
  for (let i = 0; i < 3; i++) {
    const byte = readByte(r, start, i + 7);
    if (i === 2 && byte > 1) break;
    value |= (byte & 127) << 7 * i;
    if (byte < 128) return BigInt(value);
  }
  throw r.error("varint-range", start, "a varint of at most 64 bits", "a longer one");
}

function readByte(r: Reader, start: number, i: number): number {
  r.position = start;
  return r.bytes[r.take(i + 1, "varlong") + i]!;
}

function unzigzag(n: bigint): bigint {
  return n >> 1n ^ -(n & 1n);
}

/** Writes an int32 in its shortest encoding. */
export function writeVarint(w: Writer, x: number): void {
  writeUvarint(w, (x << 1 ^ x >> 31) >>> 0);
}

/** Writes an int64 in its shortest encoding. */
export function writeVarlong(w: Writer, x: bigint): void {
  const n = Number(x);
  if ((n | 0) === n) return writeVarint(w, n); // Avoids bigint arithmetic.
  let rest = BigInt.asUintN(64, x << 1n ^ x >> 63n);
  for (; rest > 0xffff_ffffn; rest >>= 7n) w.bytes[w.reserve(1)] = Number(rest & 127n) | 128;
  writeUvarint(w, Number(rest));
}

/** Returns the size of a safe integer in its shortest encoding. */
export function sizeOfVarint(n: number): number {
  let size = 1;
  for (let limit = 64; n >= limit || n < -limit; limit *= 128) size++;
  return size;
}
