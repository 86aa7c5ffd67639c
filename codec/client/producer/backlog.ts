// How many records can be delivered in time
//
// `bufferMemory` can hold far more than a slow link, a distant broker or a quota lets through within
// `deliveryTimeoutMs`. The rules, in which the period is a quarter of that timeout:
//
// 1. A partition may buffer as much as it has had acknowledged in about the last period. All
//    partitions share a small excess, which lets them start.
// 2. A quick acknowledgement adds a short-lived bonus, which fills a distant link within a few round
//    trips. A rate is extrapolated no further, because the first requests under a quota are fast too.
// 3. Nothing is added while a record is older than the period. Partitions take turns, so a busy one
//    can wait much longer than the average, and it then has the link to itself.
// 4. A partition that is stuck does not count, because waiting would not help its records and would
//    hold up all others. But it does count if the others are slow too: the buffer would fill up
//    during each fault, with more than the link could carry afterwards. A single record is then
//    admitted now and again, whose acknowledgement can show that the others have recovered.

import type { Accumulator } from "./accumulator.ts";
import { type ProducerBatch, sumMemory } from "./batch.ts";
import { ASSUMED_UPLOAD_KBPS } from "./options.ts";
import type { PartitionQueue } from "./partition_queue.ts";

/** The bonus as a multiple of what was acknowledged. */
const BONUS_FACTOR = 3;

/** What a partition may buffer, with exponential decay until `atMs`. */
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
  /** How long a quick request takes at most. Its bonus lasts about as long. */
  readonly #quickMs: number;
  readonly #maxExcess: number;
  readonly #allowances = new WeakMap<PartitionQueue, Allowance>();
  #acknowledgedMs = -Infinity;
  /** Whether the last batch was acknowledged soon after it was due. */
  #isKeepingUp = false;
  /** When rule 4 last admitted a single record. */
  #probedMs = -Infinity;
  /** The `addedMemory` at which to check again. A check for each record would be too slow. */
  #nextCheck = 0;

  constructor(accumulator: Accumulator) {
    this.#accumulator = accumulator;
    this.#periodMs = accumulator.context.settings.deliveryTimeoutMs / 4;
    this.#quickMs = this.#periodMs / 20;
    this.#maxExcess = this.#periodMs * ASSUMED_UPLOAD_KBPS / 8;
  }

  /**
   * Returns whether further records should wait. The result can change just because time passes.
   */
  isTooLong(): boolean {
    const { addedMemory, context: { clock } } = this.#accumulator;
    if (addedMemory < this.#nextCheck) return false;
    const nowMs = clock.nowMs();
    const stuckSinceMs = nowMs - 2 * this.#quickMs;
    if (!this.#isAtRisk(this.#isKeepingUp ? stuckSinceMs : -Infinity)) {
      this.#nextCheck = addedMemory + this.#maxExcess / 4;
      return false;
    }
    if (this.#isKeepingUp || this.#probedMs > stuckSinceMs || this.#isAtRisk(stuckSinceMs)) {
      return true;
    }
    this.#probedMs = nowMs;
    this.#nextCheck = addedMemory + 1;
    return false;
  }

  /** @param durationMs How long the request took, including the throttle time that it has caused. */
  handleAcknowledged(queue: PartitionQueue, batch: ProducerBatch, durationMs: number): void {
    const { clock, settings: { lingerMs = 0 } } = this.#accumulator.context;
    const nowMs = clock.nowMs();
    this.#acknowledgedMs = nowMs;
    const { acknowledged, bonus } = this.#getAllowance(queue);
    const isQuick = durationMs < this.#quickMs;
    // A broker acknowledges a batch of any size before it throttles the producer for it.
    const weight = Math.min(this.#periodMs / 2 / Math.max(durationMs, 1), 1);
    this.#isKeepingUp = isQuick && nowMs - batch.createdMs - lingerMs < 2 * this.#quickMs;
    this.#allowances.set(queue, {
      acknowledged: acknowledged + weight * batch.memory,
      bonus: isQuick ? bonus + BONUS_FACTOR * batch.memory : 0,
      atMs: nowMs,
    });
  }

  /**
   * Returns a partition's allowance. It decays only up to the last acknowledgement, so that a short
   * outage holds up no caller.
   */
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
   * Returns whether the buffered records may expire. It leaves out the partitions and topics that
   * have made no progress since `stuckSinceMs`.
   */
  #isAtRisk(stuckSinceMs: number): boolean {
    const { activeQueues, lookups } = this.#accumulator;
    // A request that has not failed may only be slow.
    const busyLeaderIds = new Set<number>();
    for (const { isInFlight, lastError, leaderId } of activeQueues) {
      if (isInFlight && !lastError) busyLeaderIds.add(leaderId);
    }
    let excess = 0;
    for (const queue of activeQueues) {
      const isBusy = !queue.lastError && busyLeaderIds.has(queue.leaderId);
      if (!isBusy && queue.progressMs < stuckSinceMs) continue;
      if (queue.batches[0]!.createdMs < this.#acknowledgedMs - this.#periodMs) return true;
      const { acknowledged, bonus } = this.#getAllowance(queue);
      excess += Math.max(sumMemory(queue.batches) - acknowledged - bonus, 0);
    }
    for (const { lookupMs, waiting } of lookups) {
      if (lookupMs >= stuckSinceMs) excess += sumMemory(waiting);
    }
    return excess >= this.#maxExcess;
  }
}
