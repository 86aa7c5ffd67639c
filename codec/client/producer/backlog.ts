// How many records can be delivered in time
//
// `bufferMemory` can hold far more than a slow link, a distant broker or a quota lets through within
// `deliveryTimeoutMs`. So a partition may buffer only as much as it has had acknowledged in about the
// last quarter of that time. Nothing is extrapolated, because the first requests under a quota are
// fast. All partitions share a small excess, which lets them start, and then double with each round
// trip.
//
// Partitions take turns, so the records of a busy one can wait much longer than the average. Nothing
// is added while one of them is older than that quarter, which leaves the whole link to it.
//
// A partition that gets nowhere while others are acknowledged does not count. Waiting would not help
// its records, and would hold up all others.

import type { Accumulator } from "./accumulator.ts";
import { ASSUMED_KBPS } from "./options.ts";
import type { PartitionQueue } from "./partition_queue.ts";

/** The memory of a partition's acknowledged records, with exponential decay until `atMs`. */
interface History {
  readonly memory: number;
  readonly atMs: number;
}

/** Decides whether further records would be at risk of expiring in the buffer. */
export class Backlog {
  readonly #accumulator: Accumulator;
  readonly #periodMs: number;
  readonly #maxExcess: number;
  readonly #histories = new WeakMap<PartitionQueue, History>();
  #acknowledgedMs = -Infinity;
  /** The `addedMemory` at which to measure again. It would take too long for each record. */
  #nextMeasurement = 0;

  constructor(accumulator: Accumulator) {
    this.#accumulator = accumulator;
    this.#periodMs = accumulator.context.settings.deliveryTimeoutMs / 4;
    this.#maxExcess = this.#periodMs * ASSUMED_KBPS / 8;
  }

  isTooLong(): boolean {
    const { addedMemory } = this.#accumulator;
    if (addedMemory < this.#nextMeasurement) return false;
    if (this.#isAtRisk()) return true;
    this.#nextMeasurement = addedMemory + this.#maxExcess / 4;
    return false;
  }

  handleAcknowledged(queue: PartitionQueue, memory: number, nowMs: number): void {
    this.#acknowledgedMs = nowMs;
    this.#histories.set(queue, { memory: this.#getRecentMemory(queue) + memory, atMs: nowMs });
  }

  /** Time stands still while nothing is acknowledged, so that a short outage holds up no caller. */
  #getRecentMemory(queue: PartitionQueue): number {
    const history = this.#histories.get(queue);
    if (!history) return 0;
    return history.memory * Math.exp((history.atMs - this.#acknowledgedMs) / this.#periodMs);
  }

  #isAtRisk(): boolean {
    const stuckSinceMs = this.#acknowledgedMs - this.#periodMs / 2;
    const { activeQueues, lookups } = this.#accumulator;
    // A request that has not failed may only be slow.
    const busyLeaderIds = new Set<number>();
    for (const { batches, lastError, leaderId } of activeQueues) {
      if (batches[0]!.state === "inFlight" && !lastError) busyLeaderIds.add(leaderId);
    }
    let excess = 0;
    for (const queue of activeQueues) {
      const isBusy = !queue.lastError && busyLeaderIds.has(queue.leaderId);
      if (!isBusy && queue.progressMs < stuckSinceMs) continue;
      if (queue.batches[0]!.createdMs < this.#acknowledgedMs - this.#periodMs) return true;
      excess += Math.max(sumMemory(queue.batches) - this.#getRecentMemory(queue), 0);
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
