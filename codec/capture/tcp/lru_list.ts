/** The links of an item in an {@linkcode LruList}. An item can be in one list at a time. */
export interface LruNode<T> {
  older: T | undefined;
  newer: T | undefined;
}

/** An intrusive list in order of last use. Every operation takes constant time. */
export class LruList<T extends LruNode<T>> {
  #oldest: T | undefined;
  #newest: T | undefined;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** The least recently used item. */
  get oldest(): T | undefined {
    return this.#oldest;
  }

  /** Adds an item as the most recently used. */
  add(item: T): void {
    item.older = this.#newest;
    if (this.#newest) this.#newest.newer = item;
    else this.#oldest = item;
    this.#newest = item;
    this.#size++;
  }

  remove(item: T): void {
    const { older, newer } = item;
    if (older) older.newer = newer;
    else this.#oldest = newer;
    if (newer) newer.older = older;
    else this.#newest = older;
    item.older = item.newer = undefined;
    this.#size--;
  }

  /** Marks an item in the list as the most recently used. */
  touch(item: T): void {
    if (item === this.#newest) return;
    this.remove(item);
    this.add(item);
  }
}
