// Every fetch of a record uses up one of its deliveries, and keeps it from the other members. Hence
// two rules:
//
// 1. No record is dropped without having reached a handler. Only a first delivery is released
//    unseen. A redelivery starts before all others, even after a handler has thrown or `close` has
//    begun. So that few have to, nothing is fetched ahead while a broker may have redeliveries.
// 2. A first delivery that has waited for `MAX_WAIT_MS` is released, for an idle member to take.
//
// An iterator can be left at any record, and then starts no other. So a record's last delivery must
// be the only record that it holds, and for that it fetches serially: only while it waits with an
// empty buffer, from one broker at a time, and either one record or from one partition. Kafka sends a
// last delivery without others of its partition.

import { AcknowledgeType } from "../../protocol/enums.ts";
import type { MemoryAccount, MemoryBudget } from "../consumer/shared/memory_budget.ts";
import type { FetchedRecord } from "../consumer/shared/record.ts";
import { type RecordRequest, RecordSource } from "../consumer/shared/record_source.ts";
import { type Job, ShareBuffer } from "./buffer.ts";
import type { Lock } from "./lock.ts";
import type { ShareContext } from "./options.ts";
import type { AcquiredBatch } from "./partition.ts";

/** It fetches ahead what the handlers are likely to start within this time. */
const PREFETCH_MS = 100;
/** The weight of the latest record in the average time of a handler. */
const SMOOTHING = 1 / 8;
const MAX_WAIT_MS = 2_000;

type Request = RecordRequest<Turn, unknown>;

/** The time during which a loop, or one handler at a time, has a record. */
export interface Turn {
  readonly request: Request;
  job: Job | undefined;
}

/** A ShareFetch request in flight. */
export interface Fetch {
  readonly maxRecords: number;
  /** Until when its records are not requested from other brokers. */
  readonly reservedUntilMs: number;
}

/** Hands the acquired records to the application's loops, and decides how many more to acquire. */
export class Queue extends RecordSource<Turn> {
  readonly #context: ShareContext;
  readonly #budget: MemoryBudget;
  readonly #account: MemoryAccount;
  readonly #buffer: ShareBuffer;
  readonly #fetches = new Set<Fetch>();
  /** The loops that have requested a record, until they can start no more. */
  readonly #loops = new Set<Request>();
  readonly #turns = new Set<Turn>();
  /**
   * In explicit mode, the delivered records that may be unacknowledged, oldest first. Each has its
   * size once its turn no longer counts that.
   */
  readonly #unacknowledged = new Map<Lock, number>();
  #finishedCount = 0;
  /** How many records have finished since one took far longer than the average. */
  #steadyCount = 0;
  #handlerMs = 0;
  /** The number of buffered records at which the sessions should fetch more. */
  #refillCount = 0;
  #isAbandoned = false;

  constructor(context: ShareContext, budget: MemoryBudget) {
    super(context);
    this.#context = context;
    this.#budget = budget;
    this.#account = budget.open();
    this.#buffer = new ShareBuffer(context, this.#account);
  }

  get isIdle(): boolean {
    return this.#turns.size === 0;
  }

  /** Whether only iterators read, so that it has to fetch serially. */
  get isSerial(): boolean {
    return !this.#listLoops().some((it) => it.hasHandler);
  }

  /** Whether `close` has no record left to start or to wait for. */
  get isDrained(): boolean {
    return this.isIdle && !this.findUnacknowledged() &&
      (this.#listLoops().length === 0 || !this.#mayHaveRedeliveries);
  }

  /** Whether a redelivery is waiting, or a request in flight could return one. */
  get #mayHaveRedeliveries(): boolean {
    return this.#buffer.hasRedeliveries || this.#fetches.size > 0;
  }

  /** An account stops at half of the limit. Redeliveries can have the rest, as they must start. */
  get #hasMemory(): boolean {
    return this.#account.mayTake || this.#buffer.hasRedeliveries && !this.#isFull;
  }

  get #isFull(): boolean {
    return this.#budget.unfinishedBytes >= this.#budget.maxUnfinishedBytes;
  }

  findUnacknowledged(): Lock | undefined {
    for (const lock of this.#unacknowledged.keys()) {
      if (lock.isOpen) return lock;
      this.#forget(lock);
    }
    return undefined;
  }

  findBusiest(): Lock | undefined {
    const locks = [...this.#turns].flatMap(({ job }) => job?.lock ?? []);
    return locks.sort((a, b) => a.sinceMs - b.sinceMs)[0];
  }

  /** Describes the limit that unfinished records have reached, if any. */
  findLimit(): string | undefined {
    const { maxRecordsAhead, unfinishedBytes } = this.#budget;
    const count = this.findUnacknowledged() ? this.#unacknowledged.size : 0;
    if (!this.#account.mayTake) return `memory, with ${unfinishedBytes} bytes in ${count} records`;
    return count >= maxRecordsAhead + this.#turns.size ? `${maxRecordsAhead} records` : undefined;
  }

  /** Returns how many records to acquire now. It is 0 until that is worth a request. */
  countWanted(mayPrefetch: boolean): number {
    const loops = this.#listLoops();
    const isEnding = this.isStopped || loops.length === 0 || loops.some((it) => it.isCancelled());
    const bufferedCount = this.#buffer.count;
    if (isEnding || this.findLimit() || this.#budget.fetchableBytes <= 0) return 0;
    let freeSlots = 0;
    for (const request of this.waiting) freeSlots += request.countFreeSlots();
    if (this.isSerial && (freeSlots === 0 || bufferedCount > 0)) return 0;
    const slots = freeSlots + this.#turns.size;
    const soon = slots > 0 && mayPrefetch ? Math.floor(slots * PREFETCH_MS / this.#handlerMs) : 0;
    // One fast record says little about the next hundred.
    const prefetch = Math.min(soon, this.#steadyCount, this.#context.settings.maxPollRecords);
    this.#refillCount = prefetch >> 1;
    const wanted = freeSlots + prefetch - bufferedCount;
    return wanted >= prefetch - this.#refillCount ? wanted : 0;
  }

  /** Returns how many of the wanted records the requests in flight are about to return. */
  countReserved(nowMs: number): number {
    let count = 0;
    for (const it of this.#fetches) if (nowMs < it.reservedUntilMs) count += it.maxRecords;
    return count;
  }

  beginFetch(fetch: Fetch): void {
    if (fetch.maxRecords > 0) this.#fetches.add(fetch);
  }

  endFetch(fetch: Fetch, batches: readonly AcquiredBatch[]): void {
    this.#fetches.delete(fetch);
    this.#buffer.add(batches);
    this.releaseWaiting();
    this.notify();
  }

  /** Is called when the application has acknowledged a record. */
  handleAcknowledged(lock: Lock): void {
    this.#forget(lock);
    this.notify();
  }

  /** Releases the records that should wait no longer. */
  releaseWaiting(): void {
    const overdueMs = this.isStopped ? Infinity : this.#context.clock.nowMs() - MAX_WAIT_MS;
    this.#buffer.release((lock) =>
      this.#isAbandoned || !lock.isRedelivery && lock.sinceMs <= overdueMs
    );
  }

  /** Frees the memory of the unacknowledged records whose locks are lost. */
  forgetLost(): void {
    for (const lock of this.#unacknowledged.keys()) if (!lock.isOpen) this.#forget(lock);
  }

  override stop(end: Promise<void>): void {
    super.stop(end);
    this.releaseWaiting();
  }

  /** Starts no more records, not even redeliveries. */
  abandon(): void {
    this.#isAbandoned = true;
    this.releaseWaiting();
  }

  /** Any number of loops can share the records, because they have no order. */
  protected prepareLoop(): void {}

  async startTurn<Result>(request: RecordRequest<Turn, Result>): Promise<Result | undefined> {
    const { clock, tasks } = this.#context;
    this.#context.checkRequest("consume");
    // The acknowledgements that would free memory may come only after `forEach` has rejected.
    const mayStartMore = () => this.#mayHaveRedeliveries && !(this.isIdle && this.#isFull);
    const hasEnded = () => request.isCancelled() && !(request.hasHandler && mayStartMore());
    const canTake = () => this.#hasMemory && this.#buffer.canTake(request.isCancelled());
    this.#loops.add(request);
    this.waiting.add(request);
    try {
      while (!tasks.isClosed && !hasEnded()) {
        if (this.mustYield(clock.nowMs())) {
          await this.yieldToEventLoop();
          continue;
        }
        const turn = { request, job: this.#take(request, clock.nowMs()) };
        if (turn.job) {
          this.#turns.add(turn);
          return request.onTurn(turn);
        }
        tasks.notify();
        await tasks.waitUntil(() => hasEnded() || canTake()).catch(() => {});
      }
    } finally {
      this.waiting.delete(request);
      this.lastActiveMs = clock.nowMs();
    }
    this.#loops.delete(request);
    if (!request.isCancelled()) await this.reportEnd();
    return undefined;
  }

  getRecord({ job }: Turn): FetchedRecord {
    return job!.record;
  }

  isLost({ job }: Turn): boolean {
    return job!.lock.isLost;
  }

  continueTurn(turn: Turn): FetchedRecord | undefined {
    const nowMs = this.#context.clock.nowMs();
    this.#finish(turn, nowMs);
    if (!this.mustYield(nowMs)) turn.job = this.#take(turn.request, nowMs);
    return turn.job?.record;
  }

  endTurn(turn: Turn, hasFailed: boolean): void {
    const nowMs = this.#context.clock.nowMs();
    if (hasFailed) turn.job?.lock.settle(AcknowledgeType.RELEASE);
    this.#finish(turn, nowMs);
    this.countBusyTime(nowMs);
    this.#turns.delete(turn);
    this.notify();
  }

  /** An iterator that has ended has no code left to run, unlike `forEach` after an exception. */
  #listLoops(): Request[] {
    for (const it of this.#loops) if (!it.hasHandler && it.isCancelled()) this.#loops.delete(it);
    return [...this.#loops];
  }

  #take(request: Request, nowMs: number): Job | undefined {
    if (!this.#hasMemory) return undefined;
    const job = this.#buffer.take(request.isCancelled(), nowMs);
    if (!job) return undefined;
    job.lock.deliver(nowMs);
    this.#account.addUnfinished(job.size);
    if (this.isExplicit) this.#unacknowledged.set(job.lock, 0);
    this.#context.counters.recordsConsumed++;
    if (this.#buffer.count === this.#refillCount) this.notify();
    return job;
  }

  #finish(turn: Turn, nowMs: number): void {
    if (!turn.job) return;
    const { lock, size } = turn.job;
    turn.job = undefined;
    this.lastActiveMs = nowMs;
    const durationMs = nowMs - lock.sinceMs;
    const isSteady = durationMs <= PREFETCH_MS + 2 * this.#handlerMs;
    this.#steadyCount = isSteady ? this.#steadyCount + 1 : 0;
    const weight = Math.max(1 / ++this.#finishedCount, SMOOTHING);
    this.#handlerMs += weight * (durationMs - this.#handlerMs);
    if (!this.isExplicit) lock.settle(AcknowledgeType.ACCEPT);
    if (lock.isOpen) this.#unacknowledged.set(lock, size);
    else this.#account.removeUnfinished(size);
  }

  #forget(lock: Lock): void {
    this.#account.removeUnfinished(this.#unacknowledged.get(lock) ?? 0);
    this.#unacknowledged.delete(lock);
  }
}
