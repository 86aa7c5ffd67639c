const MAX_BLOCKS = 64;

/** Caches blocks of a long list that lives in the worker, and loads missing blocks on demand. */
export class BlockCache<T> {
  /** The length of the list. Growing it keeps the cached blocks. */
  length = 0;
  readonly #blockSize: number;
  readonly #load: (start: number, count: number) => Promise<readonly T[]>;
  readonly #onLoad: () => void;
  readonly #blocks = new Map<number, readonly T[]>();
  /** How many items were requested for each block. The last block is reloaded when it grows. */
  readonly #requestedCounts = new Map<number, number>();
  /** Incremented to discard the loads that are in flight. */
  #epoch = 0;

  constructor(
    blockSize: number,
    load: (start: number, count: number) => Promise<readonly T[]>,
    onLoad: () => void,
  ) {
    this.#blockSize = blockSize;
    this.#load = load;
    this.#onLoad = onLoad;
  }

  clear(): void {
    this.#epoch++;
    this.#blocks.clear();
    this.#requestedCounts.clear();
  }

  /** Returns an item. If it is not cached, returns `undefined` and calls `onLoad` later. */
  get(index: number): T | undefined {
    const block = Math.floor(index / this.#blockSize);
    const item = this.#blocks.get(block)?.[index % this.#blockSize];
    if (item === undefined) void this.#loadBlock(block);
    return item;
  }

  async #loadBlock(block: number): Promise<void> {
    const start = block * this.#blockSize;
    const count = Math.min(this.#blockSize, this.length - start);
    if (count <= 0 || this.#requestedCounts.get(block) === count) return;
    this.#requestedCounts.set(block, count);
    const epoch = this.#epoch;
    const items = await this.#load(start, count).catch(() => []);
    if (epoch !== this.#epoch) return;
    if (this.#blocks.size >= MAX_BLOCKS) {
      const [oldest] = this.#blocks.keys();
      this.#blocks.delete(oldest!);
      this.#requestedCounts.delete(oldest!);
    }
    this.#blocks.set(block, items);
    this.#onLoad();
  }
}
