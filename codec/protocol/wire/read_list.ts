// Readers for arrays. The count is checked against the remaining input before any allocation.

import { GROWTH_COST, LIST_COST, MAX_UNCOUNTED_INT32S, SLOT_COST } from "./constants.ts";
import type { Key } from "./cursor.ts";
import { createLengthError, readInt32, readUvarint } from "./read.ts";
import type { Reader } from "./reader.ts";

/** The frozen array that every empty array decodes to. */
export const EMPTY: readonly never[] = /* @__PURE__ */ Object.freeze([]);

/** Reads the count of a non-null array whose elements take at least `min` bytes each. */
export function readCount(r: Reader, key: Key, compact: boolean, min: number): number {
  r.at(key, "array");
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt32(r, key);
  if (n < 0 || n * min > r.end - r.position) throw createLengthError(r, start, n, "array", min);
  return n;
}

/** Reads the count of a nullable array, which is -1 for null. */
export function readNullableCount(r: Reader, key: Key, compact: boolean, min: number): number {
  r.at(key, "array");
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt32(r, key);
  if (n < -1 || n * min > r.end - r.position) throw createLengthError(r, start, n, "array", min);
  return n;
}

/** Returns `null` if `n` is -1, and else `read(n)`. Code that users have generated may call it. */
export function orNull<T>(n: number, read: (n: number) => T): T | null {
  return n < 0 ? null : read(n);
}

/**
 * Allocates an array for `n` elements of `cost` heap bytes each, to be filled in order. For the
 * count -1 it returns `null`, which only the reader of a nullable field can get.
 *
 * Up to four elements are preallocated exactly, which saves time and memory. Longer arrays grow as
 * elements are read, so a forged count cannot cause a large allocation.
 */
export function allocateList<T>(r: Reader, n: number, cost: number): T[] {
  if (n <= 0) return (n === 0 ? EMPTY : null) as never[]; // The caller has no elements to store.
  r.charge(LIST_COST + n * cost + (n > 4 ? GROWTH_COST : 0), n);
  if (n > 4) return [];
  return new Array(n);
}

/** Reads `n` primitive elements. */
export function readList<T>(r: Reader, n: number, read: (r: Reader, i: number) => T): readonly T[] {
  const list = allocateList<T>(r, n, SLOT_COST);
  for (let i = 0; i < n; i++) list[i] = read(r, i);
  return list;
}

/**
 * Reads a non-null array of int32, checking bounds and limits once for all elements. Replica lists
 * make up most of a large Metadata response.
 */
export function readInt32s(r: Reader, key: Key, compact: boolean): readonly number[] {
  r.at(key, "array");
  const start = r.position;
  const n = compact ? readUvarint(r) - 1 : readInt32(r, key);
  return n === 0 ? EMPTY : readInt32Elements(r, start, n);
}

/**
 * Array literals are allocated in one step and without spare capacity. This function is
 * deliberately just over V8's inlining limit (460 bytes of bytecode), which leaves the
 * caller's inlining budget for its other fields.
 */
function readInt32Elements(r: Reader, start: number, n: number): readonly number[] {
  if (n < 0 || n * 4 > r.end - r.position) throw createLengthError(r, start, n, "array", 4);
  r.charge(LIST_COST + n * SLOT_COST, n > MAX_UNCOUNTED_INT32S ? n : 0);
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
