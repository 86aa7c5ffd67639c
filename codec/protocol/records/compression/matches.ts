// The greedy match finder shared by the snappy and LZ4 compressors.

import { readInt32LE } from "./output.ts";

const HASH_BITS = 14;
const MIN_MATCH = 4;
const NO_MATCH_START = 12; // LZ4 forbids a match to start in the last 12 bytes of a block.
const LAST_LITERALS = 5; // LZ4 requires the last 5 bytes to be literals.

/** Receives the literals from `from` to `at`, and a match of `n` bytes `distance` before `at`. */
export type MatchHandler = (from: number, at: number, distance: number, n: number) => void;

/** Creates a hash table of positions. All blocks of one input can share it. */
export function createMatchTable(): Int32Array {
  return new Int32Array(1 << HASH_BITS).fill(-1);
}

/**
 * Reports the matches from `start` to `end`, a range of at most 64 KiB. Returns the position of the
 * trailing literals.
 */
export function findMatches(
  bytes: Uint8Array,
  start: number,
  end: number,
  table: Int32Array,
  match: MatchHandler,
): number {
  let from = start;
  let misses = 0;
  for (let at = start; at <= end - NO_MATCH_START;) {
    const value = readInt32LE(bytes, at);
    const slot = Math.imul(value, 0x9e3779b1) >>> 32 - HASH_BITS;
    const earlier = table[slot]!;
    table[slot] = at;
    if (earlier < start || readInt32LE(bytes, earlier) !== value) {
      at += 1 + (misses++ >> 5); // Skip ahead faster in incompressible data.
      continue;
    }
    const n = measureMatch(bytes, earlier, at, end - LAST_LITERALS);
    match(from, at, at - earlier, n);
    from = at += n;
    misses = 0;
  }
  return from;
}

function measureMatch(bytes: Uint8Array, earlier: number, at: number, end: number): number {
  let n = MIN_MATCH;
  while (at + n < end && bytes[earlier + n] === bytes[at + n]) n++;
  return n;
}
