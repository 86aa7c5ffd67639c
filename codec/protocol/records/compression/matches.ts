// The greedy match finder shared by the snappy and LZ4 compressors.

const MAX_INPUT = 65_536;
const MAX_HASH_BITS = 14;
const MIN_MATCH = 4;
const NO_MATCH_START = 12; // LZ4 forbids a match to start in the last 12 bytes of a block.
const LAST_LITERALS = 5; // LZ4 requires the last 5 bytes to be literals.

let sharedTable: Uint16Array | undefined;
let sharedMatches: Uint16Array | undefined;

/**
 * Finds the matches in at most 64 KiB of input. Returns three numbers for each: the count of
 * literals before it, its distance and its length. The next call overwrites them. At least five
 * literals follow the last match.
 */
export function findMatches(input: DataView): Uint16Array {
  const table = sharedTable ??= new Uint16Array(1 << MAX_HASH_BITS); // The last position by hash.
  const matches = sharedMatches ??= new Uint16Array(3 * MAX_INPUT / MIN_MATCH);
  const size = input.byteLength | 0;
  // A small input uses only a part of the table, so that there is less to clear.
  const shift = Math.max(Math.clz32(size), 32 - MAX_HASH_BITS);
  table.fill(0, 0, 1 << 32 - shift);
  const lastStart = size - NO_MATCH_START;
  const matchEnd = size - LAST_LITERALS;
  let count = 0;
  let from = 0;
  for (let at = 1; at <= lastStart;) {
    // Hashing five bytes instead of four finds fewer and longer matches, which are faster to write
    // and to read.
    const word = input.getInt32(at, true);
    const hash = Math.imul(word, 0x9e3779b1) + Math.imul(input.getInt32(at + 1, true), 0x85ebca77);
    const slot = hash >>> shift;
    const earlier = table[slot]!;
    table[slot] = at;
    if (input.getInt32(earlier, true) !== word) {
      at += 1 + (at - from >> 5); // Skip ahead faster in incompressible data.
      continue;
    }
    const distance = at - earlier;
    const end = findMatchEnd(input, at + MIN_MATCH, distance, matchEnd);
    // Extend the match backwards into the pending literals.
    while (
      at > from && at > distance && input.getUint8(at - 1) === input.getUint8(at - 1 - distance)
    ) at--;
    matches[count++] = at - from;
    matches[count++] = distance;
    matches[count++] = end - at;
    from = at = end;
  }
  return matches.subarray(0, count);
}

/** Compares four bytes at a time. The lowest bit that differs is in the first byte that differs. */
function findMatchEnd(input: DataView, at: number, distance: number, max: number): number {
  for (; at < max; at += 4) {
    const difference = input.getInt32(at, true) ^ input.getInt32(at - distance, true);
    if (difference !== 0) {
      at += 31 - Math.clz32(difference & -difference) >> 3;
      break;
    }
  }
  return at < max ? at : max;
}
