// How backlogs take turns when the memory is too small for all of them
//
// A broker serves the partitions of a fetch session in order, and moves each to the end once it has
// returned records. That is all the fairness that Java's consumer needs. But our partitions leave
// the session while they lack memory, and return at its end. If the others took the memory again
// each time, such a partition would wait for as long as they have a backlog.
//
// So the backlogs are fetched in rounds. While a partition is waiting for memory, each of the
// others is fetched only until it has had its turn. The next round starts when all that were
// waiting have records. It also starts when memory goes unused, which shows that they are waiting
// for their broker. That way, a broker that is slow or down holds back no other.

/**
 * A waiting partition is `blocked` until some shared memory is free, then `granted` until its
 * broker's next Fetch, and then `requested`. The grant holds even if others have taken that memory
 * by the time of the Fetch. Otherwise a quick broker could always take it before a slow one.
 */
type WaitState = "blocked" | "granted" | "requested";

/** Remembers which partitions are waiting for memory, and which have had their turn. */
export class Turns<Partition> {
  readonly #turnBytes: number;
  readonly #waiting = new Map<Partition, WaitState>();
  /** The bytes that each partition has received in this round. */
  readonly #received = new Map<Partition, number>();

  /** @param turnBytes What a Fetch normally requests of one partition. */
  constructor(turnBytes: number) {
    this.#turnBytes = turnBytes;
  }

  /** Half a turn counts as a whole one, because a response has only whole batches. */
  hasHadTurn(partition: Partition): boolean {
    return (this.#received.get(partition) ?? 0) >= this.#turnBytes / 2;
  }

  isGranted(partition: Partition): boolean {
    return this.#waiting.get(partition) === "granted";
  }

  /** Notes that a partition could deliver, but has neither records nor the memory to fetch them. */
  handleShortage(partition: Partition): void {
    if (!this.hasHadTurn(partition)) this.#waiting.set(partition, "blocked");
  }

  handleRequest(partition: Partition): void {
    if (this.#waiting.has(partition)) this.#waiting.set(partition, "requested");
  }

  handleRecords(partition: Partition, bytes: number): void {
    this.#waiting.delete(partition);
    this.#received.set(partition, (this.#received.get(partition) ?? 0) + bytes);
  }

  /** Stops waiting for a partition, for example because it has been paused. */
  delete(partition: Partition): void {
    this.#waiting.delete(partition);
  }

  /**
   * Grants any free shared memory to the waiting partitions, and starts a round if one is due.
   *
   * @param isUnused Whether so much memory is free that they can only be waiting for their brokers.
   */
  advance(hasFreeMemory: boolean, isUnused: boolean): void {
    for (const [partition, state] of hasFreeMemory ? this.#waiting : []) {
      if (state === "blocked") this.#waiting.set(partition, "granted");
    }
    if (this.#waiting.size === 0 || isUnused) this.#received.clear();
  }
}
