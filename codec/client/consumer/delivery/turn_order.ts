/** The partitions that may have records or an error to deliver, in the order of their turns. */
export class TurnOrder<Partition> implements Iterable<Partition> {
  readonly #partitions = new Set<Partition>();

  [Symbol.iterator](): Iterator<Partition> {
    return this.#partitions.values();
  }

  add(partition: Partition): void {
    this.#partitions.add(partition);
  }

  delete(partition: Partition): void {
    this.#partitions.delete(partition);
  }

  /** Moves a partition that has had its turn to the end. */
  rotate(partition: Partition): void {
    if (this.#partitions.delete(partition)) this.#partitions.add(partition);
  }
}
