import { formatPartition, type TopicPartition } from "../cluster/partitions.ts";
import type { ClientError } from "../errors/client_error.ts";
import { RoundRobin } from "./delivery/round_robin.ts";
import type { Schedule } from "./delivery/unfinished_records.ts";
import { CommitState } from "./group/commit_state.ts";
import { AssignedPartition } from "./partition.ts";
import type { ReadonlyPartition } from "./partition_access.ts";
import type { MemoryBudget } from "./shared/memory_budget.ts";
import type { PauseTarget } from "./types.ts";

interface AssignmentHooks {
  /** Wakes the `Fetcher`. It is called by `markChanged`. */
  onChange(): void;
  /** Is called just before a partition is removed. */
  onRemove(partition: AssignedPartition, reason: ClientError): void;
}

/**
 * The partitions that a consumer owns, and which partitions the application has paused.
 *
 * A consumer has one `Assignment`. `Partition` says what the code that holds it may change in the
 * partitions (see partition_access.ts). Adding or removing a partition needs the whole class.
 */
export class Assignment<Partition extends ReadonlyPartition = AssignedPartition>
  implements Iterable<Partition> {
  readonly roundRobin: RoundRobin<Partition> = new RoundRobin();
  readonly schedule: Schedule = { ordering: undefined };
  readonly budget: MemoryBudget;
  readonly #listsFinished: boolean;
  readonly #hooks: AssignmentHooks;
  readonly #partitions = new Map<string, Partition>();
  /** The partitions that have been passed to `markChanged` since the `Fetcher` last ran. */
  readonly #changed = new Set<Partition>();
  #isAllPaused = false;
  /**
   * Whether a partition, or under `"all"` a whole topic, is paused. The most specific setting
   * applies: first the partition's, then the topic's, and then `#isAllPaused`.
   */
  readonly #pauses = new Map<string, Map<number | "all", boolean>>();

  constructor(budget: MemoryBudget, listsFinished: boolean, hooks: AssignmentHooks) {
    this.#listsFinished = listsFinished;
    this.budget = budget;
    this.#hooks = hooks;
  }

  [Symbol.iterator](): Iterator<Partition> {
    return this.#partitions.values();
  }

  get size(): number {
    return this.#partitions.size;
  }

  find(partition: TopicPartition): Partition | undefined {
    return this.#partitions.get(formatPartition(partition));
  }

  /**
   * Wakes the `Fetcher`, and makes it check whether these partitions (by default, all) need a
   * request. The `Fetcher` looks only at the partitions that were passed here, so call this after
   * any change such as a seek or a pause.
   */
  markChanged(partitions: Iterable<Partition> = this): void {
    for (const partition of partitions) this.#changed.add(partition);
    this.#hooks.onChange();
  }

  /**
   * Like `markChanged`, but does not wake the `Fetcher`. Use it where the `Fetcher` is running
   * already, or is about to.
   */
  markChangedSilently(partition: Partition): void {
    this.#changed.add(partition);
  }

  /** Passes the changed partitions to the fetcher, and then forgets them. */
  takeChanges(handle: (changed: Iterable<Partition>) => void): void {
    handle(this.#changed);
    this.#changed.clear();
  }

  /**
   * Returns a condition for `waitUntil` that holds if `predicate` is true for some partition.
   * Conditions are checked at every `notify`, which is too often to visit all partitions. So only
   * the first check does that, and later checks visit the partitions that were passed to
   * `markChanged`.
   */
  watch(predicate: (partition: Partition) => boolean): () => boolean {
    let isFirst = true;
    return () => {
      for (const partition of isFirst ? this : this.#changed) if (predicate(partition)) return true;
      isFirst = false;
      return false;
    };
  }

  add(this: Assignment<AssignedPartition>, partition: TopicPartition): AssignedPartition {
    const added: AssignedPartition = new AssignedPartition(
      partition,
      this.budget.open(),
      new CommitState(this.#listsFinished),
      this.schedule,
      () => this.roundRobin.add(added),
    );
    this.#partitions.set(added.key, added);
    return added;
  }

  remove(
    this: Assignment<AssignedPartition>,
    partition: AssignedPartition,
    reason: ClientError,
  ): void {
    this.#hooks.onRemove(partition, reason);
    this.#partitions.delete(partition.key);
    partition.remove(reason);
    this.roundRobin.delete(partition);
    this.markChanged([partition]);
  }

  isPaused({ topic, partition }: ReadonlyPartition): boolean {
    if (this.#pauses.size === 0) return this.#isAllPaused;
    const pauses = this.#pauses.get(topic);
    return pauses?.get(partition) ?? pauses?.get("all") ?? this.#isAllPaused;
  }

  /**
   * Pauses or resumes partitions and topics, even ones that are not assigned at the moment. Without
   * `targets`, it applies to everything.
   */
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
    const affected = targets?.every((it) => "partition" in it)
      ? targets.flatMap((it) => this.find(it) ?? [])
      : this;
    for (const partition of affected) this.roundRobin.add(partition);
    this.markChanged(affected);
  }
}

/** Returns plain objects for the application, sorted by topic and index. */
export function listPartitions(partitions: Iterable<TopicPartition>): TopicPartition[] {
  return Array.from(partitions, ({ topic, partition }) => ({ topic, partition }))
    .sort((a, b) => a.topic === b.topic ? a.partition - b.partition : a.topic < b.topic ? -1 : 1);
}
