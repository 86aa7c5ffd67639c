import { describePartition } from "../../cluster/partitions.ts";
import type { Wait, Work } from "../../context/status.ts";
import type { ClientError } from "../../errors/client_error.ts";
import { THROTTLE_GRACE_MS } from "../../errors/quota.ts";
import type { Assignment } from "../assignment.ts";
import type { ConsumerContext } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";

/** Knows since when each partition has been waiting for a broker, which can make the consumer stalled. */
export class Waits {
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  /** The partitions whose last request has failed or was emptied by a quota, or that have no leader. */
  readonly #waits = new WeakMap<AssignedPartition, Wait>();

  constructor(context: ConsumerContext, assignment: Assignment) {
    this.#context = context;
    this.#assignment = assignment;
  }

  hasFailed(partition: AssignedPartition): boolean {
    return this.#waits.get(partition)?.error !== undefined;
  }

  /** Starts or continues a wait. */
  add(partition: AssignedPartition, sinceMs: number, error?: ClientError): void {
    const wait = this.#waits.get(partition) ?? { sinceMs };
    this.#waits.set(partition, {
      sinceMs: Math.min(wait.sinceMs, sinceMs),
      error: error ?? wait.error,
    });
  }

  delete(partition: AssignedPartition): void {
    this.#waits.delete(partition);
  }

  /** Lists the waiting partitions, including those whose broker's response is past its `dueMs`. */
  *list(getBroker: (nodeId: number) => { dueMs: number; silentMs: number }): Iterable<Work & Wait> {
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
      // The broker may have frozen after it emptied a response.
      const isOutdated = wait?.error?.reason === "THROTTLED" && silentMs > THROTTLE_GRACE_MS;
      const error = isOutdated ? undefined : wait?.error;
      yield { action, route: { node: sourceId }, sinceMs, error };
    }
  }

  /**
   * Returns whether a partition should have a leader. Without a group, a deleted topic that a
   * pattern has matched stays assigned for ever.
   */
  isLeaderExpected({ topic }: AssignedPartition): boolean {
    const { cluster: { view }, settings } = this.#context;
    return settings.groupId !== undefined || !!settings.until ||
      view.errorCodeOf(topic) !== undefined || view.topics.includes(topic);
  }
}
