// Keeps the capture's clock and the order of its inputs, and decides how long events may be delayed.

import type { CaptureEvent } from "../event.ts";
import type { CaptureTime } from "../packet.ts";
import { recordTime, type StatisticsCounters } from "../statistics.ts";
import { elapsedMsIfKnown } from "../time.ts";
import type { Draft, EventQueue, Slot } from "./event_queue.ts";
import { MAX_WAITING_HEAP_BYTES } from "./heap_budget.ts";

/** The maximum number of delayed events. Above it, the waiting ends and they are emitted. */
const MAX_DELAYED_EVENTS = 10_000;
/** The maximum size of the delayed frames. */
const MAX_DELAYED_BYTES = 16_777_216;

/** A connection with responses whose requests may still arrive. */
interface ResponseOwner {
  expireOldestResponse(): void;
}

export class Timeline {
  readonly #events: EventQueue;
  readonly #statistics: StatisticsCounters;
  readonly #maxWaitMs: number;
  /** The responses of all connections whose requests may still arrive, oldest first. */
  readonly #earlyResponses: { readonly slot: Slot; readonly owner: ResponseOwner }[] = [];
  #seq = 0;
  #now: CaptureTime | undefined;

  constructor(events: EventQueue, statistics: StatisticsCounters, maxWaitMs: number) {
    this.#events = events;
    this.#statistics = statistics;
    this.#maxWaitMs = maxWaitMs;
  }

  /** The latest timestamp so far. It never decreases, even if packets are out of order. */
  get now(): CaptureTime | undefined {
    return this.#now;
  }

  /** Numbers the next input, so that its events keep their position if they are delayed. */
  nextSeq(): number {
    return ++this.#seq;
  }

  /** Adds an event after all others. */
  append(event: Draft<CaptureEvent>): void {
    this.#events.add({ seq: ++this.#seq, event });
  }

  /** Notes that `slot` is empty until the request of a response arrives or is overdue. */
  addEarlyResponse(slot: Slot, owner: ResponseOwner): void {
    this.#earlyResponses.push({ slot, owner });
  }

  advance(t: CaptureTime | undefined): void {
    if (!t || t === this.#now || (elapsedMsIfKnown(this.#now, t) ?? 0) < 0) return;
    this.#now = t;
    recordTime(this.#statistics, t);
  }

  /** Stops waiting for the early responses and undetected connections that have taken too long. */
  expire(): void {
    const earlyResponses = this.#earlyResponses;
    while (earlyResponses.length > 0) {
      const { slot, owner } = earlyResponses[0]!;
      const isWaiting = slot.event === undefined;
      if (isWaiting && !this.#isOverdue(slot.t)) break;
      earlyResponses.shift();
      if (isWaiting) owner.expireOldestResponse();
    }
    const { barriers } = this.#events;
    if (barriers.size === 0) return;
    for (const barrier of barriers) {
      if (!this.#isOverdue(barrier.t)) break;
      barriers.delete(barrier);
    }
  }

  #isOverdue(since: CaptureTime | undefined): boolean {
    const events = this.#events;
    return events.length > MAX_DELAYED_EVENTS || events.bytes > MAX_DELAYED_BYTES ||
      events.heapBytes > MAX_WAITING_HEAP_BYTES ||
      (elapsedMsIfKnown(since, this.#now) ?? 0) > this.#maxWaitMs;
  }
}
