import { describePartition, type TopicPartition } from "../../cluster/partitions.ts";
import { toPartitionRoute } from "../../cluster/routes.ts";
import { THROTTLE_GRACE_MS } from "../../cluster/wait_causes.ts";
import type { BrokerTask, Wait } from "../../context/status.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { Assignment } from "../assignment.ts";
import type { ConsumerContext } from "../options.ts";
import type { FetchingPartition } from "../partition_access.ts";

/**
 * Tracks how long each partition has been waiting for a broker, and why. `status()` reports the
 * consumer as stalled when such a wait has lasted for about ten seconds.
 */
export class Waits {
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment<FetchingPartition>;
  /**
   * The partitions that have no leader, whose last request has failed, or whose last response was
   * empty because of a quota.
   */
  readonly #waits = new WeakMap<TopicPartition, Wait>();
  /** For `until`, the first offset of each partition's oldest open transaction, when last seen. */
  readonly #transactions = new WeakMap<TopicPartition, { offset: bigint; sinceMs: number }>();

  constructor(context: ConsumerContext, assignment: Assignment<FetchingPartition>) {
    this.#context = context;
    this.#assignment = assignment;
  }

  findError(partition: TopicPartition): ClientError | undefined {
    return this.#waits.get(partition)?.error;
  }

  /** Notes that a partition is waiting. If it was already, the earlier start time is kept. */
  add(partition: FetchingPartition, sinceMs: number, error?: ClientError): void {
    const wait = this.#waits.get(partition) ?? { sinceMs };
    this.#waits.set(partition, {
      sinceMs: Math.min(wait.sinceMs, sinceMs),
      error: error ?? wait.error,
    });
  }

  delete(partition: FetchingPartition): void {
    this.#waits.delete(partition);
  }

  /** Notes that a Fetch has found an open transaction at `offset`. */
  noteTransaction(partition: FetchingPartition, offset: bigint, nowMs: number): void {
    if (offset === this.#transactions.get(partition)?.offset) return;
    this.#transactions.set(partition, { offset, sinceMs: nowMs });
  }

  /**
   * Returns the stall of a partition that has nothing to deliver before the offset at which `until`
   * stops, because of a transaction that has been open since `cutoffAtMs`.
   */
  explainTransaction(cutoffAtMs: number): ClientError | undefined {
    for (const it of this.#assignment) {
      const { offset, sinceMs = Infinity } = this.#transactions.get(it) ?? {};
      const isHeld = sinceMs <= cutoffAtMs && offset === it.end.offset && !it.isBehind;
      if (!isHeld || it.isFetched || !it.buffer?.isEmpty || this.#assignment.isPaused(it)) continue;
      return new ClientError(`the transaction at offset ${offset} is still open`, {
        reason: "STALLED",
        action: `read ${describePartition(it)} to its end`,
        advice: 'Wait for it to end. To leave out all records from there on, use until: "stable".',
        topic: it.topic,
        partition: it.partition,
        offset,
      });
    }
    return undefined;
  }

  /** Lists the waiting partitions, including those whose broker is overdue with a response. */
  *list(
    getBroker: (nodeId: number) => { dueMs: number; silentMs: number },
  ): Iterable<BrokerTask & Wait> {
    const nowMs = this.#context.clock.nowMs();
    for (const partition of this.#assignment) {
      const { status, replicas: { sourceId }, lookup } = partition;
      const wait = this.#waits.get(partition);
      const { dueMs, silentMs } = getBroker(sourceId);
      const sinceMs = Math.min(wait?.sinceMs ?? Infinity, dueMs);
      if (sinceMs > nowMs) continue;
      const isIdle = status === "revoking" || partition.error || partition.isFetched ||
        lookup?.type === "committed" || this.#assignment.isPaused(partition);
      if (isIdle || sourceId < 0 && !this.isLeaderExpected(partition)) {
        this.#waits.delete(partition);
        continue;
      }
      const action = `read ${describePartition(partition)}`;
      // Stop reporting the quota as the cause of the wait if the throttle time is long over and the
      // broker has still not responded. The broker may have frozen in the meantime.
      const isOutdated = wait?.error?.reason === "THROTTLED" && silentMs > THROTTLE_GRACE_MS;
      const error = isOutdated ? undefined : wait?.error;
      yield { action, route: toPartitionRoute(partition, sourceId), sinceMs, error };
    }
  }

  /**
   * Returns whether a partition without a leader is worth waiting for. The only exception is a
   * deleted topic that a consumer without a group has subscribed to by pattern. Its partitions stay
   * assigned, so waiting for their leaders would report the consumer as stalled for ever.
   */
  isLeaderExpected({ topic }: FetchingPartition): boolean {
    const { cluster: { view }, settings } = this.#context;
    return settings.groupId !== undefined || !!settings.until ||
      view.errorCodeOf(topic) !== undefined || view.topicIdOf(topic) !== undefined;
  }
}
