// How many records can be delivered in time
//
// `bufferMemory` can hold far more than a slow link, a distant broker or a quota lets through within
// `deliveryTimeoutMs`. So a partition may buffer only as much as it has had acknowledged in about the
// last quarter of that time. All partitions share a small excess, which lets them start. A quick
// acknowledgement adds a short-lived bonus, which lets them fill a distant link within a few round
// trips. A rate is extrapolated no further, because the first requests under a quota are fast too.
//
// Partitions take turns, so the records of a busy one can wait much longer than the average. Nothing
// is added while one of them is older than that quarter, which leaves the whole link to it.
//
// A partition that gets nowhere while others are acknowledged does not count. Waiting would not help
// its records, and would hold up all others.

import type { Accumulator } from "./accumulator.ts";
import { ASSUMED_KBPS } from "./options.ts";
import type { PartitionQueue } from "./partition_queue.ts";

/** The most that the bonus can be, as a multiple of what was acknowledged. */
const MAX_BONUS_FACTOR = 3;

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
  /** The bonus is what a request's rate carries in this time, and lasts about as long. */
  readonly #bonusMs: number;
  readonly #maxExcess: number;
  readonly #allowances = new WeakMap<PartitionQueue, Allowance>();
  #acknowledgedMs = -Infinity;
  /** The `addedMemory` at which to measure again. It would take too long for each record. */
  #nextMeasurement = 0;

  constructor(accumulator: Accumulator) {
    this.#accumulator = accumulator;
    this.#periodMs = accumulator.context.settings.deliveryTimeoutMs / 4;
    this.#bonusMs = this.#periodMs / 20;
    this.#maxExcess = this.#periodMs * ASSUMED_KBPS / 8;
  }

  isTooLong(): boolean {
    const { addedMemory } = this.#accumulator;
    if (addedMemory < this.#nextMeasurement) return false;
    if (this.#isAtRisk()) return true;
    this.#nextMeasurement = addedMemory + this.#maxExcess / 4;
    return false;
  }

  handleAcknowledged(queue: PartitionQueue, memory: number, sentMs: number, nowMs: number): void {
    this.#acknowledgedMs = nowMs;
    const { acknowledged, bonus } = this.#getAllowance(queue);
    const factor = Math.min(this.#bonusMs / Math.max(nowMs - sentMs, 1), MAX_BONUS_FACTOR);
    this.#allowances.set(queue, {
      acknowledged: acknowledged + memory,
      bonus: bonus + factor * memory,
      atMs: nowMs,
    });
  }

  /** Time stands still while nothing is acknowledged, so that a short outage holds up no caller. */
  #getAllowance(queue: PartitionQueue): Allowance {
    const allowance = this.#allowances.get(queue);
    if (!allowance) return NO_ALLOWANCE;
    const ageMs = this.#acknowledgedMs - allowance.atMs;
    return {
      acknowledged: allowance.acknowledged * Math.exp(-ageMs / this.#periodMs),
      bonus: allowance.bonus * Math.exp(-ageMs / this.#bonusMs),
      atMs: this.#acknowledgedMs,
    };
  }

  #isAtRisk(): boolean {
    const stuckSinceMs = this.#acknowledgedMs - this.#periodMs / 2;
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

function sumMemory(items: readonly { readonly memory: number }[]): number {
  return items.reduce((sum, { memory }) => sum + memory, 0);
}
