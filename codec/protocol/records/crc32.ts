// CRC-32 (legacy message sets) and CRC-32C (record batches), computed with the
// slicing-by-16 algorithm, or slicing-by-8 for short inputs.

import { reduceCrc32cInput } from "../../platform/crc32c.ts";

/** A `DataView` loads words faster, but creating it takes as long as a few hundred bytes do. */
const MIN_VIEW_SIZE = 512;
/** The polynomial of CRC-32C. As in a checksum, the highest bit is the coefficient of x⁰. */
const CASTAGNOLI = 0x82f63b78;
const X_TO_THE_8 = 0x0080_0000;

let crc32Table: Int32Array | undefined;
let crc32cTable: Int32Array | undefined;

/**
 * Returns the CRC-32 of `bytes` from `start` to `end`, as a uint32.
 *
 * @param previous The checksum of the preceding data, to compute a checksum chunk by chunk.
 */
export function crc32(
  bytes: Uint8Array,
  start = 0,
  end: number = bytes.length,
  previous = 0,
): number {
  return update(crc32Table ??= buildTable(0xedb88320), previous, bytes, start, end);
}

/** Like {@linkcode crc32}, for CRC-32C (Castagnoli). */
export function crc32c(
  bytes: Uint8Array,
  start = 0,
  end: number = bytes.length,
  previous = 0,
): number {
  return update(crc32cTable ??= buildTable(CASTAGNOLI), previous, bytes, start, end);
}

/** Like {@linkcode crc32c}, but WebAssembly does most of the work where the runtime allows it. */
export function fastCrc32c(bytes: Uint8Array): number {
  const reduced = reduceCrc32cInput(bytes);
  return reduced ? crc32c(reduced, 0, reduced.length, 0xffff_ffff) : crc32c(bytes);
}

/**
 * Returns what the CRC-32C `crc` becomes if the start of its data changes from `before` to `after`,
 * which have the same length. It does not need the `restLength` bytes that follow, and a checksum
 * that was wrong stays wrong.
 *
 * A CRC is linear, so the checksums of the whole data differ by the difference between those of the
 * two starts, multiplied by x⁸ for each byte that follows. zlib's `crc32_combine` relies on the same.
 */
export function patchCrc32c(
  crc: number,
  before: Uint8Array,
  after: Uint8Array,
  restLength: number,
): number {
  let difference = crc32c(before) ^ crc32c(after);
  for (let n = restLength, power = X_TO_THE_8; n > 0; n >>>= 1) {
    if (n & 1) difference = multiply(difference, power);
    power = multiply(power, power);
  }
  return (crc ^ difference) >>> 0;
}

/** Multiplies two polynomials modulo that of CRC-32C. */
function multiply(a: number, b: number): number {
  let product = 0;
  for (; a !== 0; a <<= 1) {
    product ^= b & a >> 31;
    b = b >>> 1 ^ CASTAGNOLI & -(b & 1);
  }
  return product;
}

/** Builds 16 tables. Entry `256 * k + b` is the CRC of byte `b` followed by `k` zero bytes. */
function buildTable(polynomial: number): Int32Array {
  const table = new Int32Array(4_096);
  for (let b = 0; b < 256; b++) {
    let c = b;
    for (let bit = 0; bit < 8; bit++) c = c & 1 ? (c >>> 1) ^ polynomial : c >>> 1;
    table[b] = c;
  }
  for (let i = 256; i < 4_096; i++) {
    const c = table[i - 256]!;
    table[i] = (c >>> 8) ^ table[c & 255]!;
  }
  return table;
}

function update(t: Int32Array, crc: number, bytes: Uint8Array, start: number, end: number): number {
  let state = ~crc;
  let i = start;
  if (end - start >= MIN_VIEW_SIZE) {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    for (const last = end - 16; i <= last; i += 16) {
      const a = view.getInt32(i, true) ^ state;
      const b = view.getInt32(i + 4, true);
      const c = view.getInt32(i + 8, true);
      const d = view.getInt32(i + 12, true);
      state = lookUp(t, 3_072, a) ^ lookUp(t, 2_048, b) ^ lookUp(t, 1_024, c) ^ lookUp(t, 0, d);
    }
  }
  for (const last = end - 8; i <= last; i += 8) {
    state ^= bytes[i]! | bytes[i + 1]! << 8 | bytes[i + 2]! << 16 | bytes[i + 3]! << 24;
    state = lookUp(t, 1_024, state) ^ t[768 + bytes[i + 4]!]! ^ t[512 + bytes[i + 5]!]! ^
      t[256 + bytes[i + 6]!]! ^ t[bytes[i + 7]!]!;
  }
  for (; i < end; i++) state = (state >>> 8) ^ t[(state ^ bytes[i]!) & 255]!;
  return ~state >>> 0;
}

/** Returns the CRC of a little-endian word, from the four tables that start at `at`. */
function lookUp(t: Int32Array, at: number, word: number): number {
  return t[at + 768 + (word & 255)]! ^ t[at + 512 + (word >>> 8 & 255)]! ^
    t[at + 256 + (word >>> 16 & 255)]! ^ t[at + (word >>> 24)]!;
}
