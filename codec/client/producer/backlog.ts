// How many records can be delivered in time
//
// `bufferMemory` can hold far more than a slow link, a distant broker or a quota lets through within
// `deliveryTimeoutMs`. So `ready` and `sendAll` also follow these rules:
//
// 1. A partition may buffer as much as it has had acknowledged in about the last period. That is its
//    allowance. All partitions share a small excess, which lets them start.
// 2. A quick acknowledgement adds a short-lived bonus, which fills a distant link sooner.
// 3. Nothing is added while a record is older than the period. Partitions take turns, so a busy one
//    can wait much longer than the average, and it then has the link to itself.
// 4. While the producer keeps up, a partition that is stuck does not count. Waiting would not help
//    its records, and would hold up all others. If the producer does not keep up, the partition
//    counts, or each fault would fill the buffer with more than the link could carry afterwards.
// 5. If only stuck partitions are in the way, a single record is admitted now and again. Its
//    acknowledgement can show that the producer keeps up again. Without that probe, one slow
//    response would block the callers until the stuck records have expired.
//
// The times in the comments are those for the default `deliveryTimeoutMs` of two minutes.

import type { Accumulator } from "./accumulator.ts";
import { type ProducerBatch, sumMemory } from "./batch.ts";
import { ASSUMED_UPLOAD_KBPS } from "./options.ts";
import type { PartitionQueue } from "./partition_queue.ts";

/**
 * The period is 30 seconds. With twice that, records expire when a narrow link loses half of its
 * speed. With a quarter of it, an outage of 20 seconds holds up a caller that sends little.
 */
const PERIODS_PER_TIMEOUT = 4;
/**
 * A request is quick if it takes less than 1.5 seconds, and its bonus lasts about as long. If the
 * requests on a narrow link counted as quick, their bonus would let records wait until shortly before
 * they expire. With a tenth of that time, a broker that is 400 ms away would earn no bonus.
 */
const QUICK_REQUESTS_PER_PERIOD = 20;
/**
 * A partition is stuck after 3 seconds without progress, and a batch that takes as long shows that
 * the producer does not keep up. A partition that has lost its leader can hold up the callers for
 * this time. With 0, rule 5 would admit records without a pause, and they would expire under a quota.
 */
const QUICK_REQUESTS_UNTIL_STUCK = 2;
/**
 * The bonus as a multiple of what was acknowledged. Without it, the first 10 MB to a distant broker
 * take six round trips instead of five. With 10, records expire under a small quota, because its
 * first requests are quick too.
 */
const BONUS_FACTOR = 3;
/**
 * A batch adds at most what its request would have carried in this part of the period. A broker
 * acknowledges a batch of any size before it throttles the producer for it. If such a batch counted
 * in full, the records behind it would wait up to 25 seconds longer, and some would expire.
 */
const MAX_COUNTED_PERIODS = 0.5;
/**
 * The backlog is checked again when this part of the shared excess has been added. A check for each
 * record made a producer with 100 partitions need at least five times the CPU. With four times the
 * excess between the checks, records expire under a small quota.
 */
const UNCHECKED_EXCESS = 0.25;

/** How many bytes a partition may buffer. Both parts have decayed until `atMs`. */
interface Allowance {
  readonly acknowledged: number;
  readonly bonus: number;
  readonly atMs: number;
}

const NO_ALLOWANCE: Allowance = { acknowledged: 0, bonus: 0, atMs: -Infinity };

/** Decides whether further records would be at risk of expiring in the buffer. */
export class Backlog {
  readonly #accumulator: Accumulator;
  readonly #periodMs: number;
  readonly #quickMs: number;
  readonly #stuckMs: number;
  /**
   * By how many bytes all partitions together may exceed their allowances: what the assumed link
   * carries in a period. With four times as much, records expire under a small quota. With much less,
   * a distant link takes more round trips to fill.
   */
  readonly #maxExcess: number;
  readonly #allowances = new WeakMap<PartitionQueue, Allowance>();
  /**
   * When a batch was last acknowledged. Allowances decay and records age only up to this time, so
   * that a short outage holds up no caller.
   */
  #acknowledgedMs = -Infinity;
  /** Whether the last batch was acknowledged soon after it was due. */
  #isKeepingUp = false;
  /** When rule 5 last admitted a record, or when the last throttle ends. */
  #probedMs = -Infinity;
  /** The `addedMemory` at which to check again. */
  #nextCheck = 0;

  constructor(accumulator: Accumulator) {
    this.#accumulator = accumulator;
    this.#periodMs = accumulator.context.settings.deliveryTimeoutMs / PERIODS_PER_TIMEOUT;
    this.#quickMs = this.#periodMs / QUICK_REQUESTS_PER_PERIOD;
    this.#stuckMs = this.#quickMs * QUICK_REQUESTS_UNTIL_STUCK;
    this.#maxExcess = this.#periodMs * ASSUMED_UPLOAD_KBPS / 8;
  }

  /**
   * Returns whether further records should wait. The result can change just because time passes.
   */
  isTooLong(): boolean {
    const { addedMemory, context: { clock } } = this.#accumulator;
    if (addedMemory < this.#nextCheck) return false;
    const nowMs = clock.nowMs();
    const stuckSinceMs = nowMs - this.#stuckMs;
    // Rule 4
    if (!this.#isAtRisk(this.#isKeepingUp ? stuckSinceMs : -Infinity)) {
      this.#nextCheck = addedMemory + this.#maxExcess * UNCHECKED_EXCESS;
      return false;
    }
    // Rule 5. If it also applied to partitions that move, large records would overrun a narrow link.
    const isProbeDue = !this.#isKeepingUp && this.#probedMs <= stuckSinceMs;
    if (!isProbeDue || this.#isAtRisk(stuckSinceMs)) return true;
    this.#probedMs = nowMs;
    this.#nextCheck = addedMemory + 1;
    return false;
  }

  /** @param durationMs How long the request took, including the throttle time that it has caused. */
  handleAcknowledged(queue: PartitionQueue, batch: ProducerBatch, durationMs: number): void {
    const { clock, settings: { lingerMs = 0 } } = this.#accumulator.context;
    const nowMs = clock.nowMs();
    this.#acknowledgedMs = nowMs;

    // Both conditions are needed. Under a quota, a young batch causes a long throttle. And with a
    // small `batchSize`, requests are quick although the batches wait long.
    const isQuick = durationMs < this.#quickMs;
    const dueMs = batch.createdMs + lingerMs;
    this.#isKeepingUp = isQuick && nowMs - dueMs < this.#stuckMs;

    const { acknowledged, bonus } = this.#getAllowance(queue);
    const countedPart = Math.min(this.#periodMs * MAX_COUNTED_PERIODS / Math.max(durationMs, 1), 1);
    this.#allowances.set(queue, {
      acknowledged: acknowledged + countedPart * batch.memory,
      // A slow request ends the bonus at once. Otherwise it would last through the first throttle.
      bonus: isQuick ? bonus + BONUS_FACTOR * batch.memory : 0,
      atMs: nowMs,
    });
  }

  /** Suspends rule 5. Large records would otherwise pile up behind the throttle, and expire. */
  handleThrottle(untilMs: number): void {
    this.#probedMs = Math.max(this.#probedMs, untilMs);
  }

  /** Returns a partition's allowance, as of the last acknowledgement of any partition. */
  #getAllowance(queue: PartitionQueue): Allowance {
    const allowance = this.#allowances.get(queue);
    if (!allowance) return NO_ALLOWANCE;
    const ageMs = this.#acknowledgedMs - allowance.atMs;
    return {
      acknowledged: allowance.acknowledged * Math.exp(-ageMs / this.#periodMs),
      bonus: allowance.bonus * Math.exp(-ageMs / this.#quickMs),
      atMs: this.#acknowledgedMs,
    };
  }

  /**
   * Returns whether the buffered records may expire, by rules 1 to 3. It leaves out the partitions
   * and topics that have been stuck since `stuckSinceMs`.
   */
  #isAtRisk(stuckSinceMs: number): boolean {
    let excess = 0;
    for (const queue of this.#listMovingQueues(stuckSinceMs)) {
      if (queue.batches[0]!.createdMs < this.#acknowledgedMs - this.#periodMs) return true;
      const { acknowledged, bonus } = this.#getAllowance(queue);
      // What a partition on a fast broker does not use is no help to one on a slow broker.
      excess += Math.max(sumMemory(queue.batches) - acknowledged - bonus, 0);
    }
    // These records count too, or a new topic would fill the buffer before its metadata arrives.
    for (const { lookupMs, waiting } of this.#accumulator.lookups) {
      if (lookupMs >= stuckSinceMs) excess += sumMemory(waiting);
    }
    return excess >= this.#maxExcess;
  }

  /**
   * Returns the partitions with records that have not been stuck since `stuckSinceMs`.
   *
   * A request in flight may only be slow, because the link has narrowed. So until they have had an
   * error, neither its partitions nor those that wait behind it are stuck.
   */
  #listMovingQueues(stuckSinceMs: number): PartitionQueue[] {
    const queues = [...this.#accumulator.activeQueues];
    const busyLeaderIds = new Set<number>();
    for (const { isInFlight, lastError, leaderId } of queues) {
      if (isInFlight && !lastError) busyLeaderIds.add(leaderId);
    }
    return queues.filter(({ progressMs, lastError, leaderId }) =>
      progressMs >= stuckSinceMs || !lastError && busyLeaderIds.has(leaderId)
    );
  }
}
