/**
 * Decides which partition the application's loops read from next. It holds the partitions that may
 * have records or an error to deliver.
 *
 * Partitions take turns: after one has been served, it moves to the end. Live partitions, which are
 * near the ends of their logs, get every second place. With backlogs in a and b, and new records in
 * X and Y, the order is X, a, Y, b. A new record thus does not wait for a whole round of backlogs,
 * and live partitions cannot starve the backlogs either.
 */
export class RoundRobin<Partition extends object> {
  readonly #partitions = new Set<Partition>();
  /** The live partitions whose buffers were empty, until they are next served. */
  readonly #fresh = new Set<Partition>();
  /**
   * The live partitions that need another turn, as after a burst. They come after those in `#fresh`,
   * so that a burst in many partitions does not delay the others.
   */
  readonly #recovering = new Set<Partition>();
  readonly #lastServed = new WeakMap<Partition, number>();
  #servedCount = 0;
  #prefersLive = true;

  add(partition: Partition, isRecovering = false): void {
    this.#partitions.add(partition);
    if (isRecovering && !this.#fresh.has(partition)) this.#recovering.add(partition);
  }

  addLive(partition: Partition): void {
    this.#partitions.add(partition);
    this.#recovering.delete(partition);
    this.#fresh.add(partition);
  }

  delete(partition: Partition): boolean {
    this.#fresh.delete(partition);
    this.#recovering.delete(partition);
    return this.#partitions.delete(partition);
  }

  /**
   * Yields the partitions that pass `test`, in the order to serve them. `test` may call `delete`.
   */
  *filter(test: (partition: Partition) => boolean): Generator<Partition, undefined> {
    const prefersLive = this.#prefersLive;
    if (prefersLive) {
      for (const it of this.#fresh) if (test(it)) yield it;
      for (const it of this.#recovering) if (test(it)) yield it;
    }
    for (const it of this.#partitions) {
      if (!(prefersLive && this.#isLive(it)) && test(it)) yield it;
    }
  }

  /** Sorts partitions in place, so that the one that was served longest ago comes first. */
  sortByWait<Item extends Partition>(partitions: Item[]): Item[] {
    const getRank = (partition: Item) => this.#lastServed.get(partition) ?? 0;
    return partitions.sort((a, b) => getRank(a) - getRank(b));
  }

  /** Moves the partitions that have just been served to the end. A batch can have several. */
  rotate(partitions: readonly Partition[]): void {
    this.#prefersLive = !(this.#prefersLive && this.#isLive(partitions[0]!));
    for (const partition of partitions) {
      this.#lastServed.set(partition, ++this.#servedCount);
      if (this.delete(partition)) this.#partitions.add(partition);
    }
  }

  #isLive(partition: Partition): boolean {
    return this.#fresh.has(partition) || this.#recovering.has(partition);
  }
}
