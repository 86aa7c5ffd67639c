/**
 * The partitions that may have records or an error to deliver, in the order of their turns.
 *
 * They take turns, but every other turn goes to a partition that had been waiting for new records. So
 * a live record does not wait for a whole round of backlogs, and cannot hold those up either.
 */
export class TurnOrder<Partition extends object> {
  readonly #partitions = new Set<Partition>();
  /** Those of them that have had no turn since their new records arrived. */
  readonly #live = new Set<Partition>();
  readonly #lastTurns = new WeakMap<Partition, number>();
  #turnCount = 0;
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

  /** Returns the first partition that passes a test, which may delete it. */
  find(test: (partition: Partition) => boolean): Partition | undefined {
    if (this.#prefersLive) { for (const it of this.#live) if (test(it)) return it; }
    for (const it of this.#partitions) if (test(it)) return it;
    return undefined;
  }

  /** Returns a number that is lower the longer ago a partition has had a turn. */
  getLastTurn(partition: Partition): number {
    return this.#lastTurns.get(partition) ?? 0;
  }

  /** Moves a partition that has had its turn to the end. */
  rotate(partition: Partition): void {
    this.#lastTurns.set(partition, ++this.#turnCount);
    const wasLive = this.#live.delete(partition);
    this.#prefersLive = !(wasLive && this.#prefersLive);
    if (this.#partitions.delete(partition)) this.#partitions.add(partition);
  }
}
