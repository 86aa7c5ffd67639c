// CRC-32 (gzip and legacy message sets) and CRC-32C (record batches), computed with the
// slicing-by-8 algorithm.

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

/** Returns the CRC-32C (Castagnoli) of `bytes` from `start` to `end`, as a uint32. */
export function crc32c(bytes: Uint8Array, start = 0, end: number = bytes.length): number {
  return update(crc32cTable ??= buildTable(0x82f63b78), 0, bytes, start, end);
}

/** Builds eight tables. Entry `256 * k + b` is the CRC of byte `b` followed by `k` zero bytes. */
function buildTable(polynomial: number): Int32Array {
  const table = new Int32Array(2_048);
  for (let b = 0; b < 256; b++) {
    let c = b;
    for (let bit = 0; bit < 8; bit++) c = c & 1 ? (c >>> 1) ^ polynomial : c >>> 1;
    table[b] = c;
  }
  for (let i = 256; i < 2_048; i++) {
    const c = table[i - 256]!;
    table[i] = (c >>> 8) ^ table[c & 255]!;
  }
  return table;
}

function update(t: Int32Array, crc: number, bytes: Uint8Array, start: number, end: number): number {
  let c = ~crc;
  let i = start;
  for (const last = end - 8; i <= last; i += 8) {
    c ^= bytes[i]! | bytes[i + 1]! << 8 | bytes[i + 2]! << 16 | bytes[i + 3]! << 24;
    c = t[1_792 + (c & 255)]! ^ t[1_536 + (c >>> 8 & 255)]! ^ t[1_280 + (c >>> 16 & 255)]! ^
      t[1_024 + (c >>> 24)]! ^ t[768 + bytes[i + 4]!]! ^ t[512 + bytes[i + 5]!]! ^
      t[256 + bytes[i + 6]!]! ^ t[bytes[i + 7]!]!;
  }
  for (; i < end; i++) c = (c >>> 8) ^ t[(c ^ bytes[i]!) & 255]!;
  return ~c >>> 0;
}
