// Writing arrays: a count, then the elements.

import type { Key } from "./cursor.ts";
import { writeInt32, writeLength } from "./write.ts";
import type { Writer } from "./writer.ts";

type List = readonly unknown[] | null;

/** Count of an array, which it gives; null is refused. */
export function writeCount(w: Writer, key: Key, list: List, compact: boolean): number {
  w.at(key);
  const n: unknown = Array.isArray(list) && list.length; // of a proxy it may be anything
  if (typeof n !== "number" || (n | 0) !== n || n < 0) throw w.bad("array", list);
  writeLength(w, n, compact);
  return n;
}

/** The same, or null, which has no elements. */
export function writeNullableCount(w: Writer, key: Key, list: List, compact: boolean): number {
  if (list !== null) return writeCount(w, key, list, compact);
  writeLength(w, -1, compact);
  return 0;
}

/** The `n` elements behind a count, each written by `write` under its index; `list` is null only if `n` is 0. */
export function writeList<T>(
  w: Writer,
  list: readonly T[] | null,
  n: number,
  write: (w: Writer, i: number, x: T) => void,
): void {
  for (let i = 0; i < n; i++) write(w, i, list![i]!);
}

/**
 * Array of int32; null is refused.
 *
 * Lists of replicas are most of a large Metadata response, so a short compact list that has room is written without
 * a call. Whatever else there is, errors included, goes the way of all lists.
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
    return anyInt32s(w, key, list, compact);
  }
  const { view } = w;
  view.setUint8(p++, n + 1);
  for (let i = 0; i < n; i++, p += 4) {
    const x = list![i]!;
    if (typeof x !== "number" || (x | 0) !== x) return anyInt32s(w, key, list, compact);
    view.setInt32(p, x | 0);
  }
  w.position = p;
}

function anyInt32s(w: Writer, key: Key, list: readonly number[] | null, compact: boolean): void {
  const n = writeCount(w, key, list, compact);
  for (let i = 0; i < n; i++) writeInt32(w, i, list![i]!);
}

/** Whether a list is the default that need not be sent: a list, and empty. */
export function isEmptyList(x: unknown): boolean {
  return Array.isArray(x) && x.length === 0;
}
