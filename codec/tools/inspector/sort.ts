// Sorts the rows of lists and tables, in the page and in the worker.

/** The column that a list is sorted by. */
export interface Sort<Column extends string = string> {
  readonly column: Column;
  readonly isDescending: boolean;
}

/** The value that a row is sorted by. `undefined` and `""` stand for an empty cell. */
export type SortKey = number | string | undefined;

/** Puts `orders-9` before `orders-10`. */
const collator = new Intl.Collator("en", { numeric: true });

/**
 * Returns the positions from 0 to `count - 1` in the order of their keys, which must be all numbers
 * or all strings. Empty cells come last in both directions, and equal rows keep their order.
 */
export function sortPositions(
  count: number,
  getKey: (position: number) => SortKey,
  isDescending: boolean,
): Int32Array {
  const keys = Array.from({ length: count }, (_, position) => getKey(position));
  // Collation is slow and columns have few distinct texts, so each text is replaced by its rank.
  const texts = [...new Set(keys.filter((key) => typeof key === "string"))].sort(collator.compare);
  const ranks = new Map(texts.map((text, rank) => [text, rank]));
  const values = new Float64Array(count).map((_, position) => {
    const key = keys[position];
    if (key === undefined || key === "") return Number.MAX_VALUE;
    return (typeof key === "string" ? ranks.get(key)! : key) * (isDescending ? -1 : 1);
  });
  return new Int32Array(count).map((_, position) => position)
    .sort((a, b) => values[a]! - values[b]! || a - b);
}
