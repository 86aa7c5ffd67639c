/**
 * Limits how much a summary retains in total. A hostile capture can contain any number of distinct
 * client IDs, versions and error codes.
 */
export class MemoryBudget {
  #entries: number;
  #characters = 4_194_304;
  #hasOmitted = false;

  constructor(maxEntries = 200_000) {
    this.#entries = maxEntries;
  }

  /** Whether anything was omitted because of a limit. */
  get hasOmitted(): boolean {
    return this.#hasOmitted;
  }

  /** Records that something was omitted because of a limit that the caller enforces. */
  noteOmission(): void {
    this.#hasOmitted = true;
  }

  /** Returns whether `collection` has or may add `key`. A new key is charged to the budget. */
  admit<Key>(
    collection: Set<Key> | Map<Key, unknown>,
    key: Key,
    maxSize: number = Infinity,
  ): boolean {
    if (collection.has(key)) return true;
    if (collection.size < maxSize) return this.charge(1, typeof key === "string" ? key : "");
    this.#hasOmitted = true;
    return false;
  }

  /** Adds `key` to `set`, if it is admitted. */
  add<Key>(set: Set<Key>, key: Key, maxSize?: number): void {
    if (!set.has(key) && this.admit(set, key, maxSize)) set.add(key);
  }

  /** Returns the value of `key`, adding it if necessary, or `undefined` if it is not admitted. */
  getOrAdd<Key, Value>(
    map: Map<Key, Value>,
    key: Key,
    create: () => NoInfer<Value>,
    maxSize?: number,
  ): Value | undefined {
    const known = map.get(key);
    if (known !== undefined || !this.admit(map, key, maxSize)) return known;
    const created = create();
    map.set(key, created);
    return created;
  }

  /** Returns whether `entries` more entries and `text` may be retained, and charges them if so. */
  charge(entries: number, text = ""): boolean {
    if (entries > this.#entries || text.length > this.#characters) {
      this.#hasOmitted = true;
      return false;
    }
    this.#entries -= entries;
    this.#characters -= text.length;
    return true;
  }
}

/** Counts error codes. */
export class ErrorCounts {
  readonly #budget: MemoryBudget;
  /** Created on demand, because most partitions and clients have no errors. */
  #counts: Map<number, number> | undefined;

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
  }

  /** Counts `count` occurrences of an error code. */
  add(code: number, count = 1): void {
    this.#counts ??= new Map();
    if (this.#budget.admit(this.#counts, code)) increment(this.#counts, code, count);
  }

  /** Returns the codes with their counts, most frequent first. */
  read(): { code: number; count: number }[] {
    return this.#counts ? sortByCount(this.#counts).map(([code, count]) => ({ code, count })) : [];
  }
}

/** Adds `amount` to the count of `key`. */
export function increment<Key>(counts: Map<Key, number>, key: Key, amount = 1): void {
  counts.set(key, (counts.get(key) ?? 0) + amount);
}

/** Returns the entries with the highest count first. */
export function sortByCount<Key>(counts: ReadonlyMap<Key, number>): [key: Key, count: number][] {
  return [...counts].sort(([, a], [, b]) => b - a);
}
