// Corrupts captures, bytes and text in random but reproducible ways.

import { concat } from "../../support/bytes.ts";
import type { Random } from "../../support/random.ts";
import type { Item } from "./invariants.ts";

/** Drops, truncates and reorders a random share of the packets, and sometimes removes the start. */
export function degradeCapture(items: readonly Item[], random: Random): Item[] {
  const [lost, truncated, reordered] = [
    random.one(PERCENTAGES),
    random.one(PERCENTAGES),
    random.one(PERCENTAGES),
  ];
  const result = items.filter(({ kind }) => kind !== "packet" || !random.chance(lost))
    .map((item) => random.chance(truncated) ? truncatePacket(item, random) : item);
  for (let i = 0; i + 1 < result.length; i++) {
    if (random.chance(reordered)) result.splice(i, 2, result[i + 1]!, result[i]!);
  }
  return random.chance(20) ? result.slice(random.below(result.length)) : result;
}

const PERCENTAGES = [0, 0, 1, 5, 30];

function truncatePacket(item: Item, random: Random): Item {
  if (item.kind !== "packet") return item;
  return { ...item, data: item.data.subarray(0, random.below(item.data.length + 1)) };
}

const BOUNDARY_VALUES = [
  0,
  1,
  2,
  4,
  8,
  16,
  127,
  128,
  255,
  256,
  32_767,
  65_535,
  2 ** 31 - 1,
  2 ** 32 - 1,
];

/** Applies one to three mutations or, one time in 20, keeps only a prefix and adds random bytes. */
export function mutateBytes(bytes: Uint8Array, random: Random): Uint8Array {
  if (random.chance(5)) return concat(bytes.subarray(0, random.below(40)), random.bytes(50));
  let all = bytes;
  for (let i = random.below(3); i >= 0; i--) all = mutateOnce(all, random);
  return all;
}

function mutateOnce(bytes: Uint8Array, random: Random): Uint8Array {
  const at = random.below(bytes.length + 1);
  const end = Math.min(at + random.below(9), bytes.length);
  const [before, part, after] = [
    bytes.subarray(0, at),
    bytes.subarray(at, end),
    bytes.subarray(end),
  ];
  switch (random.below(7)) {
    case 0:
      return before;
    case 1:
      return concat(before, after);
    case 2:
      return concat(before, part, part, after);
    case 3:
      return concat(before, random.bytes(random.below(9)), bytes.subarray(at));
    case 4:
      return writeBoundaryValue(bytes, at, random);
    default:
      return concat(before, random.bytes(part.length), after);
  }
}

/** Overwrites one, two or four bytes with a boundary value in either byte order. */
function writeBoundaryValue(bytes: Uint8Array, at: number, random: Random): Uint8Array {
  const copy = bytes.slice();
  const size = random.one([1, 2, 4]);
  const number = random.one(BOUNDARY_VALUES) + random.one([0, 0, 0, -1, 1]);
  const isBigEndian = random.chance(70);
  for (let i = 0; i < size && at + i < copy.length; i++) {
    copy[at + i] = number / 2 ** (8 * (isBigEndian ? size - 1 - i : i));
  }
  return copy;
}

const CHARACTERS = [..." \n\t\r,:;#*|<>[]{}()\"'\\/0123456789abcdefxXLuG.-_=+~é\u2028", ""];

/** Applies one to four random edits. */
export function mutateText(text: string, random: Random): string {
  let all = text;
  for (let i = random.below(4); i >= 0; i--) {
    const at = random.below(all.length + 1);
    const end = at + random.below(5);
    const inside = random.chance(30)
      ? all.slice(at, end).repeat(random.below(3))
      : random.one(CHARACTERS) + random.one(CHARACTERS);
    all = all.slice(0, at) + inside + all.slice(random.chance(50) ? at : end);
  }
  return all;
}
