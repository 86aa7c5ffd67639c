import { AcknowledgeType } from "../../protocol/enums.ts";
import { type FetchedRecord, getSize, isIntact, TRANSFERRED } from "../consumer/shared/record.ts";
import { type RecordRequest, RecordSource } from "../consumer/shared/record_source.ts";
import type { MemoryBudget } from "../consumer/shared/memory_budget.ts";
import { ClientError } from "../errors/client_error.ts";
import type { Lock } from "./lock.ts";
import type { ShareContext } from "./options.ts";

/** It fetches ahead what the handlers are likely to start within this time. */
const PREFETCH_MS = 100;
/** The weight of the latest record in the average time of a handler. */
const SMOOTHING = 1 / 8;

/** The time during which a loop, or one handler at a time, has a record. */
export interface Turn {
  lock: Lock | undefined;
}

/**
 * Hands the acquired records to the application's loops, and decides how many more to acquire.
 *
 * Acquiring a record uses up one of its deliveries, and keeps it from the other members. So slow
 * handlers get a record only when they are free, and only fast ones have a buffer.
 */
export class Queue extends RecordSource<Turn> {
  /** The size of the records that wait for a handler. */
  bufferedBytes = 0;
  readonly #context: ShareContext;
  readonly #budget: MemoryBudget;
  /** Oldest first, from `#nextIndex` on. */
  #buffer: Lock[] = [];
  #nextIndex = 0;
  readonly #turns = new Set<Turn>();
  /** In explicit mode, the delivered records that may be unacknowledged, oldest first. */
  readonly #delivered = new Set<Lock>();
  #finishedCount = 0;
  #handlerMs = 0;
  /** The number of buffered records at which the sessions should fetch more. */
  #refillCount = 0;

  constructor(context: ShareContext, budget: MemoryBudget) {
    super(context);
    this.#budget = budget;
    this.#context = context;
  }

  get isIdle(): boolean {
    return this.#turns.size === 0;
  }

  findUnacknowledged(): Lock | undefined {
    for (const lock of this.#delivered) {
      if (lock.isOpen) return lock;
      this.#delivered.delete(lock);
    }
    return undefined;
  }

  findBusiest(): Lock | undefined {
    const locks = [...this.#turns].flatMap(({ lock }) => lock ?? []);
    return locks.sort((a, b) => a.sinceMs - b.sinceMs)[0];
  }

  /** Returns how many records to acquire now. It is 0 until that is worth a request. */
  countWanted(): number {
    const unacknowledged = this.findUnacknowledged() ? this.#delivered.size : 0;
    if (this.isStopped || unacknowledged >= this.#budget.maxRecordsAhead + this.#turns.size) {
      return 0;
    }
    const { maxPollRecords, fetchMaxBytes } = this.#context.settings;
    let freeSlots = 0;
    for (const request of this.waiting) freeSlots += request.countFreeSlots();
    const slots = freeSlots + this.#turns.size;
    const soon = slots === 0 || this.bufferedBytes >= fetchMaxBytes
      ? 0
      : Math.floor(slots * PREFETCH_MS / this.#handlerMs);
    // One fast record says little about the next hundred.
    const prefetch = Math.min(soon, this.#finishedCount, maxPollRecords);
    this.#refillCount = prefetch >> 1;
    const wanted = freeSlots + prefetch - (this.#buffer.length - this.#nextIndex);
    return wanted >= prefetch - this.#refillCount ? wanted : 0;
  }

  add(locks: readonly Lock[]): void {
    this.#buffer = this.#buffer.slice(this.#nextIndex).concat(locks);
    this.#nextIndex = 0;
    for (const { record } of locks) this.bufferedBytes += getSize(record);
    if (this.isStopped) this.#releaseBuffer();
    this.notify();
  }

  /** Is called when the application has acknowledged a record. */
  handleAcknowledged(lock: Lock): void {
    this.#delivered.delete(lock);
    this.notify();
  }

  override stop(end: Promise<void>): void {
    super.stop(end);
    this.#releaseBuffer();
  }

  /** Any number of loops can share the records, because they have no order. */
  protected prepareLoop(): void {}

  async startTurn<Result>(request: RecordRequest<Turn, Result>): Promise<Result | undefined> {
    const { clock, tasks } = this.#context;
    this.#context.checkRequest("consume");
    this.waiting.add(request);
    try {
      while (!tasks.isClosed && !request.isCancelled()) {
        if (this.mustYield(clock.nowMs())) {
          await this.yieldToEventLoop();
          continue;
        }
        const turn = { lock: this.#take(clock.nowMs()) };
        if (turn.lock) {
          this.#turns.add(turn);
          return request.onTurn(turn);
        }
        tasks.notify();
        const hasNews = () => request.isCancelled() || this.#nextIndex < this.#buffer.length;
        await tasks.waitUntil(hasNews).catch(() => {});
      }
    } finally {
      this.waiting.delete(request);
      this.lastActiveMs = clock.nowMs();
    }
    if (!request.isCancelled()) await this.reportEnd();
    return undefined;
  }

  getRecord({ lock }: Turn): FetchedRecord {
    return lock!.record;
  }

  isLost({ lock }: Turn): boolean {
    return lock!.isLost;
  }

  continueTurn(turn: Turn): FetchedRecord | undefined {
    const nowMs = this.#context.clock.nowMs();
    this.#finish(turn, nowMs);
    if (!this.mustYield(nowMs)) turn.lock = this.#take(nowMs);
    return turn.lock?.record;
  }

  endTurn(turn: Turn, hasFailed: boolean): void {
    const nowMs = this.#context.clock.nowMs();
    if (hasFailed) turn.lock?.settle(AcknowledgeType.RELEASE);
    this.#finish(turn, nowMs);
    this.countBusyTime(nowMs);
    this.#turns.delete(turn);
    this.notify();
  }

  #finish(turn: Turn, nowMs: number): void {
    const { lock } = turn;
    if (!lock) return;
    turn.lock = undefined;
    this.lastActiveMs = nowMs;
    const weight = Math.max(1 / ++this.#finishedCount, SMOOTHING);
    this.#handlerMs += weight * (nowMs - lock.sinceMs - this.#handlerMs);
    if (!this.isExplicit) lock.settle(AcknowledgeType.ACCEPT);
  }

  /** Delivers the next record that is still locked. */
  #take(nowMs: number): Lock | undefined {
    while (this.#nextIndex < this.#buffer.length) {
      const lock = this.#buffer[this.#nextIndex++]!;
      const remaining = this.#buffer.length - this.#nextIndex;
      this.bufferedBytes = remaining > 0 ? this.bufferedBytes - getSize(lock.record) : 0;
      if (remaining === this.#refillCount) this.notify();
      // A renewal may be on its way, and would keep the record locked without a handler.
      if (lock.expiresMs <= nowMs) lock.settle(AcknowledgeType.RELEASE);
      if (!lock.isOpen) continue;
      if (!isIntact(lock.record)) {
        // It would appear empty, and be accepted.
        this.#context.tasks.fail(
          new ClientError(TRANSFERRED, { reason: "UNSUPPORTED_BATCH" }),
        );
        return undefined;
      }
      lock.isDelivered = true;
      lock.sinceMs = nowMs;
      if (this.isExplicit) this.#delivered.add(lock);
      this.#context.counters.recordsConsumed++;
      return lock;
    }
    return undefined;
  }

  #releaseBuffer(): void {
    for (const lock of this.#buffer.splice(0).slice(this.#nextIndex)) {
      lock.settle(AcknowledgeType.RELEASE);
    }
    this.#nextIndex = this.bufferedBytes = 0;
  }
}
