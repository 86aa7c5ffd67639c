/** An offset that a group has committed for one partition. */
export interface CommittedOffset {
  /** The topic name. */
  readonly topic: string;
  /** The partition index. */
  readonly partition: number;
  /** The offset of the next record to consume. */
  readonly offset: bigint;
  /** The leader epoch of the last consumed record, or -1. */
  readonly leaderEpoch: number;
  /** The string that the client attached to the commit. */
  readonly metadata: string;
}

/** A commit, with its position in what would be the `__consumer_offsets` log. */
interface Entry {
  readonly groupId: string;
  readonly committed: CommittedOffset;
  readonly position: number;
}

/** The committed offsets of all groups, and the offsets that open transactions have staged. */
export class OffsetStore {
  readonly #committed = new Map<string, Entry>();
  readonly #pendingByProducer = new Map<bigint, Map<string, Entry>>();
  #nextPosition = 0;

  /** Returns a group's committed offset for a partition. */
  get(groupId: string, topic: string, partition: number): CommittedOffset | undefined {
    return this.#committed.get(toKey(groupId, topic, partition))?.committed;
  }

  /** Returns all the committed offsets of a group. */
  list(groupId: string): CommittedOffset[] {
    return [...this.#committed.values()]
      .filter((entry) => entry.groupId === groupId)
      .map((entry) => entry.committed);
  }

  /** Stores an offset. With a `producerId`, it is pending until that producer's transaction ends. */
  commit(groupId: string, committed: CommittedOffset, producerId?: bigint): void {
    let entries = this.#committed;
    if (producerId !== undefined) {
      entries = this.#pendingByProducer.get(producerId) ?? new Map();
      this.#pendingByProducer.set(producerId, entries);
    }
    const key = toKey(groupId, committed.topic, committed.partition);
    entries.set(key, { groupId, committed, position: this.#nextPosition++ });
  }

  /** Commits or discards the pending offsets of a producer. */
  endTransaction(producerId: bigint, isCommitted: boolean): void {
    const pending = this.#pendingByProducer.get(producerId);
    this.#pendingByProducer.delete(producerId);
    if (!pending || !isCommitted) return;
    for (const [key, entry] of pending) {
      // An offset that was committed while the transaction was open is newer, so it stays.
      const isNewest = entry.position > (this.#committed.get(key)?.position ?? -1);
      if (isNewest) this.#committed.set(key, entry);
    }
  }

  /** Returns whether an open transaction has an offset for this group and partition (KIP-447). */
  isPending(groupId: string, topic: string, partition: number): boolean {
    const key = toKey(groupId, topic, partition);
    return [...this.#pendingByProducer.values()].some((pending) => pending.has(key));
  }

  /** Deletes the committed and pending offsets that match. */
  delete(matches: (groupId: string, committed: CommittedOffset) => boolean): void {
    for (const entries of [this.#committed, ...this.#pendingByProducer.values()]) {
      for (const [key, { groupId, committed }] of entries) {
        if (matches(groupId, committed)) entries.delete(key);
      }
    }
  }
}

function toKey(groupId: string, topic: string, partition: number): string {
  return JSON.stringify([groupId, topic, partition]);
}
