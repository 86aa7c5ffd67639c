import { ENTRY_BYTES } from "./group.ts";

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
  readonly committed: CommittedOffset;
  readonly position: number;
}

/** Stands in for the producer ID of the offsets that are committed. */
const COMMITTED = undefined;
const MAX_DELETED_TOPICS = 10_000;

/**
 * The committed offsets of all groups, and the offsets that open transactions have staged.
 *
 * This class is experimental, but `get`, `list` and `commit` of a `FakeCluster`'s `offsets` are
 * stable.
 *
 * @experimental
 */
export class OffsetStore {
  /** Keyed by group ID, then by producer ID, then by partition. */
  readonly #stored = new Map<string, Map<bigint | typeof COMMITTED, Map<string, Entry>>>();
  /** The topics whose offsets are still in `#stored`. One pass removes those of many topics. */
  #deletedTopics = new Set<string>();
  #nextPosition = 0;

  get #groups() {
    this.#removeDeletedTopics();
    return this.#stored;
  }

  /** Returns a group's committed offset for a partition. */
  get(groupId: string, topic: string, partition: number): CommittedOffset | undefined {
    return this.#groups.get(groupId)?.get(COMMITTED)?.get(toKey(topic, partition))?.committed;
  }

  /** Returns all the committed offsets of a group. */
  list(groupId: string): CommittedOffset[] {
    const entries = this.#groups.get(groupId)?.get(COMMITTED)?.values() ?? [];
    return [...entries].map((entry) => entry.committed);
  }

  /** Stores an offset. With a `producerId`, it is pending until that producer's transaction ends. */
  commit(groupId: string, committed: CommittedOffset, producerId?: bigint): void {
    const group = this.#groups.get(groupId) ?? new Map().set(COMMITTED, new Map());
    const entries = group.get(producerId) ?? new Map();
    entries.set(toKey(committed.topic, committed.partition), {
      committed,
      position: this.#nextPosition++,
    });
    this.#groups.set(groupId, group.set(producerId, entries));
  }

  /**
   * Commits or discards the pending offsets of a producer.
   *
   * @experimental
   */
  endTransaction(producerId: bigint, isCommitted: boolean): void {
    for (const group of this.#groups.values()) {
      const pending = group.get(producerId);
      group.delete(producerId);
      if (!pending || !isCommitted) continue;
      const committed = group.get(COMMITTED)!;
      for (const [key, entry] of pending) {
        // An offset that was committed while the transaction was open is newer, so it stays.
        if (entry.position > (committed.get(key)?.position ?? -1)) committed.set(key, entry);
      }
    }
  }

  /**
   * Returns the offsets that open transactions have staged for a group (KIP-447).
   *
   * @experimental
   */
  listPending(groupId: string): CommittedOffset[] {
    return [...this.#groups.get(groupId) ?? []]
      .flatMap(([producerId, entries]) => producerId === COMMITTED ? [] : [...entries.values()])
      .map((entry) => entry.committed);
  }

  /**
   * Deletes the committed and pending offsets that match, of one group or by default of all.
   *
   * @experimental
   */
  delete(matches: (committed: CommittedOffset) => boolean, groupId?: string): void {
    for (const id of groupId === undefined ? this.#groups.keys() : [groupId]) {
      const lists = [...this.#groups.get(id)?.values() ?? []];
      for (const entries of lists) {
        for (const [key, { committed }] of entries) if (matches(committed)) entries.delete(key);
      }
      if (lists.every(({ size }) => size === 0)) this.#groups.delete(id);
    }
  }

  /**
   * Deletes the offsets of a topic in all groups.
   *
   * @internal
   */
  deleteTopic(name: string): void {
    if (this.#deletedTopics.add(name).size === MAX_DELETED_TOPICS) this.#removeDeletedTopics();
  }

  /**
   * Returns the approximate memory for the offsets of a group, in bytes.
   *
   * @internal
   */
  measure(groupId: string): number {
    let total = 0;
    for (const entries of this.#groups.get(groupId)?.values() ?? []) {
      for (const [key, { committed }] of entries) {
        total += ENTRY_BYTES + key.length + committed.metadata.length;
      }
    }
    return total;
  }

  #removeDeletedTopics(): void {
    const names = this.#deletedTopics;
    if (names.size === 0) return;
    this.#deletedTopics = new Set();
    this.delete(({ topic }) => names.has(topic));
  }
}

function toKey(topic: string, partition: number): string {
  return `${partition}:${topic}`;
}
