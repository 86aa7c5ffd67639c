// Reading arrays: a count that is checked against the bytes left, then the elements.

import { GROWTH_COST, LIST_COST, SLOT_COST } from "./costs.ts";
import type { Key } from "./cursor.ts";
import { createLengthError, readInt32, readUvarint } from "./read.ts";
import type { Reader } from "./reader.ts";

/** What decodes to no element: one frozen list for all. */
export const EMPTY: readonly never[] = /* @__PURE__ */ Object.freeze([]);

/** Number of elements of an array, not null, of at least `min` bytes each. */
export function readCount(r: Reader, key: Key, compact: boolean, min: number): number {
  r.at(key, "array");
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt32(r, key);
  if (n < 0 || n * min > r.end - r.position) throw createLengthError(r, start, n, "array", min);
  return n;
}

/** The same, −1 for null. */
export function readNullableCount(r: Reader, key: Key, compact: boolean, min: number): number {
  r.at(key, "array");
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt32(r, key);
  if (n < -1 || n * min > r.end - r.position) throw createLengthError(r, start, n, "array", min);
  return n;
}

/** The list of `n` elements that `read` reads, or null for −1. */
export function orNull<T>(n: number, read: (n: number) => T): T | null {
  return n < 0 ? null : read(n);
}

/**
 * A list for `n` elements of `cost` bytes of heap each, to be filled in order. Up to four slots are there at
 * once, which is small and fast; beyond that the list grows with what is really there, never with a number
 * from the wire.
 */
export function allocateList<T>(r: Reader, n: number, cost: number): T[] {
  if (n === 0) return EMPTY as never[]; // nothing will be put into it
  r.charge(LIST_COST + n * cost, n);
  return n > 4 ? [] : [null, null, null, null].slice(0, n) as T[];
}

/** `n` elements, each read by `read` under its index. */
export function readList<T>(r: Reader, n: number, read: (r: Reader, i: number) => T): readonly T[] {
  const list = allocateList<T>(r, n, SLOT_COST);
  for (let i = 0; i < n; i++) list[i] = read(r, i);
  return list;
}

/** Array of int32, not null: bounds and budget once for all. Lists of replicas are most of a large Metadata response. */
export function readInt32s(r: Reader, key: Key, compact: boolean): readonly number[] {
  r.at(key, "array");
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt32(r, key);
  return n === 0 ? EMPTY : int32s(r, start, n);
}

/**
 * A literal is made in one step, and has no room to spare. As it stands this is too long for V8 to inline (475 bytes of
 * bytecode, of 460), which leaves the budget of a struct's reader to its numbers.
 */
function int32s(r: Reader, start: number, n: number): readonly number[] {
  if (n < 0 || n * 4 > r.end - r.position) throw createLengthError(r, start, n, "array", 4);
  r.charge(LIST_COST + n * SLOT_COST, n);
  const p = r.take(n * 4, "[]int32");
  if (n === 1) return [r.view.getInt32(p)];
  if (n === 2) return [r.view.getInt32(p), r.view.getInt32(p + 4)];
  if (n === 3) return [r.view.getInt32(p), r.view.getInt32(p + 4), r.view.getInt32(p + 8)];
  const list = [
    r.view.getInt32(p),
    r.view.getInt32(p + 4),
    r.view.getInt32(p + 8),
    r.view.getInt32(p + 12),
  ];
  if (n > 4) r.charge(GROWTH_COST, 0);
  for (let i = 4; i < n; i++) list[i] = r.view.getInt32(p + 4 * i);
  return list;
}
