// Writers for arrays.

import type { Key } from "./cursor.ts";
import { writeInt32, writeLength } from "./write.ts";
import type { Writer } from "./writer.ts";

type List = readonly unknown[] | null;

/** Appends the count of an array and returns it. Throws for `null`. */
export function writeCount(w: Writer, key: Key, list: List, compact: boolean): number {
  w.at(key);
  // A `Proxy` can return any value as its length.
  const n: unknown = Array.isArray(list) && list.length;
  if (typeof n !== "number" || (n | 0) !== n || n < 0) throw w.typeError("array", list);
  writeLength(w, n, compact);
  return n;
}

/** Appends the count of a nullable array and returns the number of elements to write. */
export function writeNullableCount(w: Writer, key: Key, list: List, compact: boolean): number {
  if (list !== null) return writeCount(w, key, list, compact);
  writeLength(w, -1, compact);
  return 0;
}

/** Appends `n` primitive elements. `list` is `null` only if `n` is 0. */
export function writeList<T>(
  w: Writer,
  list: readonly T[] | null,
  n: number,
  write: (w: Writer, i: number, x: T) => void,
): void {
  for (let i = 0; i < n; i++) write(w, i, list![i]!);
}

/**
 * Appends an array of int32. Throws for `null`.
 *
 * Replica lists make up most of a large Metadata response, so a compact array of fewer than 64
 * elements is written without any calls. All other cases, including errors, take the general path.
 */
export function writeInt32s(
  w: Writer,
  key: Key,
  list: readonly number[] | null,
  compact: boolean,
): void {
  const n: unknown = Array.isArray(list) ? list.length : -1;
  let p = w.position;
  if (!compact || typeof n !== "number" || (n & 63) !== n || p + 4 * n >= w.capacity) {
    return writeInt32sSlowly(w, key, list, compact);
  }
  const { view } = w;
  view.setUint8(p++, n + 1);
  for (let i = 0; i < n; i++, p += 4) {
    const x = list![i]!;
    if (typeof x !== "number" || (x | 0) !== x) return writeInt32sSlowly(w, key, list, compact);
    view.setInt32(p, x | 0);
  }
  w.position = p;
}

function writeInt32sSlowly(
  w: Writer,
  key: Key,
  list: readonly number[] | null,
  compact: boolean,
): void {
  const n = writeCount(w, key, list, compact);
  for (let i = 0; i < n; i++) writeInt32(w, i, list![i]!);
}

/** Returns whether a value is an empty array, the default of an array field. */
export function isEmptyList(x: unknown): boolean {
  return Array.isArray(x) && x.length === 0;
}
