// Every fetch of a record uses up one of its deliveries, and keeps it from the other members. Hence
// two rules:
//
// 1. No record is dropped without having reached a handler. Only a first delivery is released
//    unseen. A redelivery starts before all others, even after a handler has thrown or `close` has
//    begun. So that few have to, nothing is fetched ahead while a broker may have redeliveries.
// 2. A first delivery that has waited for `MAX_WAIT_MS`, beyond the `maxWaitMs` of a batch, is
//    released for an idle member to take.
//
// A redelivery is a batch of its own, so that a poison record does not use up the deliveries of others.
//
// An iterator can be left at any record, and then starts no other. So a record's last delivery must
// be the next record that it starts, and for that the consumer fetches serially: only while it
// waits and holds no redelivery, from one broker at a time, and either one record or from one
// partition. Kafka sends a last delivery without others of its partition.

import { AcknowledgeType } from "../../protocol/enums.ts";
import type { MemoryAccount, MemoryBudget } from "../consumer/shared/memory_budget.ts";
import { FetchedRecord } from "../consumer/shared/record.ts";
import { type RecordRequest, RecordSource } from "../consumer/shared/record_source.ts";
import { type Job, ShareBuffer } from "./buffer.ts";
import type { Lock } from "./lock.ts";
import type { ShareContext } from "./options.ts";
import type { AcquiredBatch } from "./partition.ts";

/** The consumer fetches ahead what the handlers are likely to start within this time. */
const PREFETCH_MS = 100;
/** The weight of the latest call in the average time of a handler. */
const SMOOTHING = 1 / 8;
const MAX_WAIT_MS = 2_000;

type Request = RecordRequest<Turn, unknown>;

/** The time during which a loop, or one handler at a time, has a record or a batch. */
export interface Turn {
  readonly request: Request;
  readonly jobs: Job[];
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
  /** The loops whose batch is waiting to fill. At `close`, they start it. */
  readonly #filling = new Set<Request>();
  /**
   * In explicit mode, the delivered records that may be unacknowledged, oldest first. The value is
   * 0 during a record's turn, which counts its memory, and then its size.
   */
  readonly #unacknowledged = new Map<Lock, number>();
  /** How many records the turns have. */
  #runningCount = 0;
  /** How many first deliveries have been acquired since the last redelivery. */
  #freshCount = 0;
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

  /** Whether only iterators read, so that the consumer has to fetch serially. */
  get isSerial(): boolean {
    return !this.#listLoops().some((it) => it.hasHandler);
  }

  /** Whether `close` has no record left to start or to wait for. */
  get isDrained(): boolean {
    return this.isIdle && this.#filling.size === 0 && !this.findUnacknowledged() &&
      (this.#listLoops().length === 0 || !this.#mayHaveRedeliveries);
  }

  /** Whether a redelivery is waiting, or a request in flight could return one. */
  get #mayHaveRedeliveries(): boolean {
    return this.#buffer.hasRedeliveries || this.#fetches.size > 0;
  }

  /**
   * Whether another record may start. An account stops at half of the limit. Redeliveries can have
   * the rest, as they must start.
   */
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
    const locks = [...this.#turns].flatMap(({ jobs }) => jobs[0]?.lock ?? []);
    return locks.sort((a, b) => a.sinceMs - b.sinceMs)[0];
  }

  /** Describes the limit that unfinished records have reached, if any. */
  findLimit(): string | undefined {
    const { maxRecordsAhead, unfinishedBytes } = this.#budget;
    const count = this.findUnacknowledged() ? this.#unacknowledged.size : 0;
    if (!this.#account.mayTake) return `memory, with ${unfinishedBytes} bytes in ${count} records`;
    return count >= maxRecordsAhead + this.#runningCount ? `${maxRecordsAhead} records` : undefined;
  }

  /** Returns how many records to acquire now. It is 0 until that is worth a request. */
  countWanted(mayPrefetch: boolean): number {
    const loops = this.#listLoops();
    const isEnding = this.isStopped || loops.length === 0 || loops.some((it) => it.isCancelled());
    const bufferedCount = this.#buffer.count;
    if (isEnding || this.findLimit() || this.#budget.fetchableBytes <= 0) return 0;
    const { hasRedeliveries } = this.#buffer;
    let freeSlots = 0;
    /** How many records the free handlers can take. */
    let capacity = 0;
    for (const request of this.waiting) {
      freeSlots += request.countFreeSlots();
      capacity += request.countFreeSlots() * (hasRedeliveries ? 1 : request.maxRecords);
    }
    const isFilling = !hasRedeliveries && this.remainingWaitMs > 0 && this.#filling.size > 0;
    if (this.isSerial && (freeSlots === 0 || bufferedCount > 0 && !isFilling)) return 0;
    if (!mayPrefetch) {
      this.#refillCount = 0;
      // Each redelivery would need a call of its own, so batches grow only while none arrives.
      return Math.max(Math.min(capacity - bufferedCount, Math.max(freeSlots, this.#freshCount)), 0);
    }
    const slots = freeSlots + this.#turns.size;
    const calls = slots > 0 ? Math.floor(slots * PREFETCH_MS / this.#handlerMs) : 0;
    const soon = calls * Math.min(...loops.map(({ maxRecords }) => maxRecords));
    // One fast record says little about the next hundred.
    const prefetch = Math.min(soon, this.#steadyCount, this.#context.settings.maxPollRecords);
    this.#refillCount = prefetch >> 1;
    const wanted = capacity + prefetch - bufferedCount;
    return wanted >= prefetch - this.#refillCount ? wanted : 0;
  }

  /** For how long a batch that is filling still waits, or `Infinity` if there is none. */
  get remainingWaitMs(): number {
    let dueMs = Infinity;
    for (const request of this.#filling) dueMs = Math.min(dueMs, this.#findDueMs(request));
    return Math.max(Math.ceil(dueMs - this.#context.clock.nowMs()), 0);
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
    this.#freshCount = this.#buffer.hasRedeliveries
      ? 0
      : batches.reduce((count, { locks }) => count + locks.length, this.#freshCount);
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
    const waitMs = MAX_WAIT_MS + Math.max(0, ...this.#listLoops().map((it) => it.maxWaitMs));
    const isOver = this.isStopped && this.#filling.size === 0;
    const overdueMs = isOver ? Infinity : this.#context.clock.nowMs() - waitMs;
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
    this.notify();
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
    this.#loops.add(request);
    this.waiting.add(request);
    try {
      while (!tasks.isClosed && !hasEnded()) {
        if (this.mustYield(clock.nowMs())) {
          await this.yieldToEventLoop();
          continue;
        }
        const startMs = this.#findStartMs(request);
        const turn = clock.nowMs() >= startMs ? this.#tryTurn(request) : undefined;
        if (turn) return request.onTurn(turn);
        const mayWait = request.maxWaitMs > 0 && !request.isCancelled();
        if (mayWait && this.#buffer.count > 0) this.#filling.add(request);
        else this.#stopFilling(request);
        tasks.notify();
        const waitMs = this.#findStartMs(request);
        const hasNews = () => hasEnded() || this.#findStartMs(request) !== waitMs;
        await tasks.waitUntil(hasNews, waitMs).catch(() => {});
      }
    } finally {
      this.waiting.delete(request);
      this.#stopFilling(request);
      this.lastActiveMs = clock.nowMs();
    }
    this.#loops.delete(request);
    if (!request.isCancelled()) await this.reportEnd();
    return undefined;
  }

  getRecords({ jobs }: Turn): FetchedRecord[] {
    return jobs.map(({ record }) => record);
  }

  isLost(record: FetchedRecord): boolean {
    return (FetchedRecord.findOwner(record) as Lock).isLost;
  }

  continueTurn(turn: Turn): FetchedRecord | undefined {
    const nowMs = this.#context.clock.nowMs();
    this.#finish(turn, nowMs);
    const job = this.mustYield(nowMs) ? undefined : this.#take(turn.request, nowMs);
    if (job) turn.jobs.push(job);
    return job?.record;
  }

  endTurn(turn: Turn, hasFailed: boolean): void {
    const nowMs = this.#context.clock.nowMs();
    if (hasFailed) { for (const { lock } of turn.jobs) lock.settle(AcknowledgeType.RELEASE); }
    this.#finish(turn, nowMs);
    this.countBusyTime(nowMs);
    this.#turns.delete(turn);
    this.notify();
  }

  /** Returns when a loop's next turn can start, as far as is known now. */
  #findStartMs(request: Request): number {
    if (!this.#hasMemory || !this.#buffer.canTake(request.isCancelled())) return Infinity;
    if (request.maxWaitMs === 0 || this.#buffer.hasRedeliveries) return -Infinity;
    // The response could have a last delivery, which an iterator has to start first.
    const fetches = this.isSerial ? [...this.#fetches] : [];
    return Math.max(this.#findDueMs(request), ...fetches.map((it) => it.reservedUntilMs));
  }

  /** Returns when a batch stops waiting for more records. */
  #findDueMs({ maxRecords, maxWaitMs }: Request): number {
    const lock = this.#buffer.firstLock;
    if (!lock) return Infinity;
    const isFull = this.#buffer.count >= maxRecords || this.#budget.fetchableBytes <= 0;
    if (isFull || this.isStopped || this.findLimit()) return -Infinity;
    // A group can forbid renewals, so the handler gets at least half of the lock's time.
    return lock.sinceMs + Math.min(maxWaitMs, (lock.expiresMs - lock.sinceMs) / 2);
  }

  #stopFilling(request: Request): void {
    if (!this.#filling.delete(request) || !this.isStopped) return;
    this.releaseWaiting();
    this.notify();
  }

  #tryTurn(request: Request): Turn | undefined {
    const buffer = this.#buffer;
    const count = buffer.hasRedeliveries ? 1 : request.maxRecords;
    if (count > 1 && !buffer.decodeAhead(count)) return undefined;
    const nowMs = this.#context.clock.nowMs();
    const jobs: Job[] = [];
    do {
      const job = this.#take(request, nowMs);
      if (!job) break;
      jobs.push(job);
    } while (jobs.length < count);
    if (jobs.length === 0) return undefined;
    const turn = { request, jobs };
    this.#turns.add(turn);
    return turn;
  }

  /**
   * Returns the loops that can still start records. An iterator that has ended has no code left to
   * run, unlike `forEach` after an exception.
   */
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
    this.#runningCount++;
    if (this.#buffer.count === this.#refillCount) this.notify();
    return job;
  }

  #finish({ jobs }: Turn, nowMs: number): void {
    if (jobs.length === 0) return;
    this.lastActiveMs = nowMs;
    const durationMs = nowMs - jobs[0]!.lock.sinceMs;
    const isSteady = durationMs <= PREFETCH_MS + 2 * this.#handlerMs;
    this.#steadyCount = isSteady ? this.#steadyCount + jobs.length : 0;
    const weight = Math.max(1 / ++this.#finishedCount, SMOOTHING);
    this.#handlerMs += weight * (durationMs - this.#handlerMs);
    for (let job; (job = jobs.pop());) {
      const { lock, size } = job;
      this.#runningCount--;
      if (!this.isExplicit) lock.settle(AcknowledgeType.ACCEPT);
      if (lock.isOpen) this.#unacknowledged.set(lock, size);
      else this.#account.removeUnfinished(size);
    }
  }

  #forget(lock: Lock): void {
    this.#account.removeUnfinished(this.#unacknowledged.get(lock) ?? 0);
    this.#unacknowledged.delete(lock);
  }
}
