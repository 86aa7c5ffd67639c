import type { ClientError } from "../errors/client_error.ts";
import { formatPartition, type TopicPartition } from "../cluster/partitions.ts";
import { AssignedPartition } from "./partition.ts";
import type { PauseTarget } from "./types.ts";
import type { Schedule } from "./unfinished_records.ts";

/** The partitions that a consumer owns, and which partitions the application has paused. */
export class Assignment implements Iterable<AssignedPartition> {
  /** The partitions that may have records or an error to deliver, in the order of their turns. */
  readonly readable: Set<AssignedPartition> = new Set();
  /** Called after a change that may call for a request. */
  onChange: () => void = () => {};
  /** Called just before a partition is removed. */
  onRemove: (partition: AssignedPartition, reason: ClientError) => void = () => {};
  /** The fetcher increases it, because it runs after every change and every response. */
  revision = 0;
  readonly schedule: Schedule;
  readonly #partitions = new Map<string, AssignedPartition>();
  #isAllPaused = false;
  /** Overrides `#isAllPaused` for a topic (`"all"`), which its partitions can override in turn. */
  readonly #pauses = new Map<string, Map<number | "all", boolean>>();

  /** @param maxBytes How far all partitions together get ahead of their unfinished records. */
  constructor(maxBytes: number) {
    this.schedule = { ordering: undefined, bytes: 0, maxBytes, partitionCount: 0 };
  }

  [Symbol.iterator](): Iterator<AssignedPartition> {
    return this.#partitions.values();
  }

  get size(): number {
    return this.#partitions.size;
  }

  find(partition: TopicPartition): AssignedPartition | undefined {
    return this.#partitions.get(formatPartition(partition));
  }

  /**
   * Returns a condition for `waitUntil` that holds if `predicate` does for some partition. Conditions
   * are checked after every turn, so it looks at the partitions only once for each revision. If
   * 1,000 partitions have a few records each, that saves over half of the consumer's CPU time.
   */
  watch(predicate: (partition: AssignedPartition) => boolean): () => boolean {
    let checkedRevision = -1;
    return () => {
      if (checkedRevision === this.revision) return false;
      checkedRevision = this.revision;
      return [...this].some(predicate);
    };
  }

  add(partition: TopicPartition): AssignedPartition {
    const added: AssignedPartition = new AssignedPartition(
      partition,
      this.schedule,
      () => this.readable.add(added),
    );
    this.#partitions.set(added.key, added);
    this.schedule.partitionCount = this.size;
    return added;
  }

  remove(partition: AssignedPartition, reason: ClientError): void {
    this.onRemove(partition, reason);
    this.#partitions.delete(partition.key);
    this.schedule.partitionCount = this.size;
    partition.remove(reason);
    this.readable.delete(partition);
  }

  /** Moves a partition to the end of the list, so that the others come first in the next Fetch. */
  moveToEnd(partition: AssignedPartition): void {
    if (this.#partitions.delete(partition.key)) this.#partitions.set(partition.key, partition);
  }

  isPaused({ topic, partition }: AssignedPartition): boolean {
    if (this.#pauses.size === 0) return this.#isAllPaused;
    const pauses = this.#pauses.get(topic);
    return pauses?.get(partition) ?? pauses?.get("all") ?? this.#isAllPaused;
  }

  /** Pauses or resumes these partitions and topics, assigned or not, or else all. */
  setPaused(targets: readonly PauseTarget[] | undefined, isPaused: boolean): void {
    if (targets === undefined) {
      this.#isAllPaused = isPaused;
      this.#pauses.clear();
    }
    for (const target of targets ?? []) {
      const pauses = this.#pauses.get(target.topic) ?? new Map();
      if ("partition" in target) pauses.set(target.partition, isPaused);
      else {
        pauses.clear();
        pauses.set("all", isPaused);
      }
      this.#pauses.set(target.topic, pauses);
    }
    this.onChange();
  }
}

/** Returns plain objects for the application, sorted by topic and index. */
export function listPartitions(partitions: Iterable<TopicPartition>): TopicPartition[] {
  return Array.from(partitions, ({ topic, partition }) => ({ topic, partition }))
    .sort((a, b) => a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1);
}
