// Builds zstd frames by hand.

import { concat } from "../../../support/bytes.ts";
import { repeated } from "./hostile.ts";

/** Frame header flags. */
export const SINGLE = 0x20;
export const CHECKSUM = 4;

/** Block types. */
export const RAW = 0;
export const RLE = 1;

interface Parts {
  readonly flags?: number;
  /** The window descriptor. Defaults to 2 MiB. */
  readonly window?: number;
  readonly dictionary?: readonly number[];
  readonly size?: readonly number[];
  /** Defaults to a raw block with "abc". */
  readonly blocks?: Uint8Array | readonly number[];
}

/** Builds a frame. */
export function frame(parts: Parts): Uint8Array {
  const { flags = 0, window = 0x58, dictionary = [], size = [] } = parts;
  const { blocks = block(RAW, [97, 98, 99]) } = parts;
  const header = [0x28, 0xb5, 0x2f, 0xfd, flags, ...(flags & SINGLE ? [] : [window])];
  const checksum = flags & CHECKSUM ? [0, 0, 0, 0] : [];
  return concat(header, dictionary, size, blocks, checksum);
}

/** Builds a block, by default the last of its frame. */
export function block(
  type: number,
  bytes: readonly number[],
  size: number = bytes.length,
  last = true,
): number[] {
  const header = size << 3 | type << 1 | Number(last);
  return [header & 255, header >> 8 & 255, header >> 16, ...bytes];
}

/** A skippable frame of `n` bytes. */
export function skippable(n: number): Uint8Array {
  return concat([0x5a, 0x2a, 0x4d, 0x18, n, 0, 0, 0], new Uint8Array(n));
}

const abc = frame({});
const ABC_CHECKSUM = [0x99, 0x09, 0x77, 0xad];

/** Unusual blocks and their text, their `<reason>`, or `null` if they are corrupt. */
export const zstdCases: readonly (readonly [string, Uint8Array, string | null])[] = [
  ["no content size", abc, "abc"],
  ["a content size", frame({ flags: SINGLE, size: [3] }), "abc"],
  ["size 0", frame({ flags: SINGLE, size: [0] }), null],
  ["size 2", frame({ flags: SINGLE, size: [2] }), null],
  ["size 4", frame({ flags: SINGLE, size: [4] }), null],
  ["size 2^63", frame({ flags: 0xc0, size: [0, 0, 0, 0, 0, 0, 0, 128] }), "<limit>"],
  ["a checksum", concat(frame({ flags: CHECKSUM }).subarray(0, -4), ABC_CHECKSUM), "abc"],
  ["half a checksum", frame({ flags: CHECKSUM }).subarray(0, -2), null],
  ["three frames", concat(abc, abc, abc), "abcabcabc"],
  ["32,000 frames", repeated(abc, 32_000), "<limit>"],
  ["an empty frame first", concat(frame({ blocks: block(RAW, []) }), abc), "abc"],
  ["skippable frames", concat(skippable(5), abc, skippable(0), abc, skippable(1)), "abcabc"],
  ["only a skippable frame", skippable(5), ""],
  ["half a skippable frame at the end", concat(abc, skippable(5).subarray(0, -1)), null],
  ["half a frame at the end", concat(abc, abc.subarray(0, -1)), null],
  ["one zero at the end", concat(abc, [0]), null],
  ["other bytes at the end", concat(abc, [1, 2, 3, 4, 5, 6, 7, 8]), null],
  ["no last block", frame({ blocks: block(RAW, [97], 1, false) }), null],
  ["the 8 MiB window of level 19", frame({ window: 13 << 3 }), "abc"],
  ["a window above 128 MiB", frame({ window: 17 << 3 | 1 }), "<limit>"],
  ["a dictionary", frame({ flags: 1, dictionary: [7] }), null],
];
