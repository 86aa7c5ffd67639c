/**
 * The partitions that may have records or an error to deliver, in the order of their turns.
 *
 * They take turns, but every other turn goes to a partition that had been waiting for new records. So
 * a live record does not wait for a whole round of backlogs, and cannot hold those up either.
 */
export class RoundRobin<Partition extends object> {
  readonly #partitions = new Set<Partition>();
  /** The partitions that have had no turn since their new records arrived. */
  readonly #live = new Set<Partition>();
  readonly #lastServed = new WeakMap<Partition, number>();
  #servedCount = 0;
  #prefersLive = true;

  add(partition: Partition): void {
    this.#partitions.add(partition);
  }

  addLive(partition: Partition): void {
    this.#partitions.add(partition);
    this.#live.add(partition);
  }

  delete(partition: Partition): void {
    this.#partitions.delete(partition);
    this.#live.delete(partition);
  }

  /** Yields the partitions that pass a test, which may delete them. */
  *filter(test: (partition: Partition) => boolean): Generator<Partition, undefined> {
    const prefersLive = this.#prefersLive;
    if (prefersLive) { for (const it of this.#live) if (test(it)) yield it; }
    for (const it of this.#partitions) {
      if (!(prefersLive && this.#live.has(it)) && test(it)) yield it;
    }
  }

  /** Returns a number that is lower the longer ago a partition has had a turn. */
  getLastServed(partition: Partition): number {
    return this.#lastServed.get(partition) ?? 0;
  }

  /** Moves the partitions that have shared a turn to the end. */
  rotate(partitions: readonly Partition[]): void {
    this.#prefersLive = !(this.#prefersLive && this.#live.has(partitions[0]!));
    for (const partition of partitions) {
      this.#lastServed.set(partition, ++this.#servedCount);
      this.#live.delete(partition);
      if (this.#partitions.delete(partition)) this.#partitions.add(partition);
    }
  }
}
