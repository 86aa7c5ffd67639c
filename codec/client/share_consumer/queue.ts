// Every fetch of a record uses up one of its deliveries, and keeps it from the other members. After
// the last delivery Kafka drops it, even if no handler has seen it. Hence these rules:
//
// 1. The consumer fetches only while the free handlers could take more records than are waiting. It
//    then requests about one second of work, or a worthwhile part of a large batch. A loop over
//    batches requests only the batches that it can start.
// 2. A record that may be a last delivery starts before all others, even after a handler has thrown,
//    `close` has begun or `subscribe` has removed its topic. The others are released then. An iterator
//    that has been left can start nothing, so `close` has to release whatever it holds.
// 3. A first delivery that has waited too long is released for an idle member to take, unless that
//    member would have to download a large batch again. A redelivery keeps waiting.
// 4. A redelivery is a batch of its own, so that a poison record does not use up the deliveries of
//    others.

import { AcknowledgeType } from "../../protocol/enums.ts";
import { MAX_INT32 } from "../../protocol/options/validate.ts";
import type { MemoryAccount, MemoryBudget } from "../consumer/shared/memory_budget.ts";
import { FetchedRecord } from "../consumer/shared/record.ts";
import { type RecordRequest, RecordSource } from "../consumer/shared/record_source.ts";
import type { Subscription } from "../consumer/shared/subscription.ts";
import { type Job, ShareBuffer } from "./buffer.ts";
import type { Lock } from "./lock.ts";
import type { ShareContext } from "./options.ts";
import type { AcquiredBatch } from "./partition.ts";
import { RecentCount } from "./recent_count.ts";

/**
 * How much work a request is for. With less, fast handlers would wait for round trips. With more, a
 * busy member would hold records that an idle one could start.
 */
const FETCH_AHEAD_MS = 1_000;
/** How long a first delivery waits, beyond any `maxWaitMs`. Steady handlers must not reach it. */
const MAX_WAIT_MS = 2 * FETCH_AHEAD_MS;

type Request = RecordRequest<Work, unknown>;

/** The time during which a loop, or one handler at a time, has a record or a batch. */
export interface Work {
  readonly request: Request;
  readonly jobs: Job[];
}

/** Hands the acquired records to the application's loops, and decides how many more to acquire. */
export class Queue extends RecordSource<Work> {
  readonly #context: ShareContext;
  readonly #budget: MemoryBudget;
  readonly #subscription: Subscription;
  readonly #account: MemoryAccount;
  readonly #buffer: ShareBuffer;
  readonly #running = new Set<Work>();
  /** The loops whose batch is waiting to fill. At `close`, they start it. */
  readonly #filling = new Set<Request>();
  /**
   * In explicit mode, the delivered records that may be unacknowledged, oldest first. The value is
   * 0 during a record's turn, which counts its memory, and then its size.
   */
  readonly #unacknowledged = new Map<Lock, number>();
  #finishedRecently = new RecentCount(FETCH_AHEAD_MS);
  /** What can wait without losing its lock. It is counted only if the group forbids renewals. */
  #finishedPerLock: RecentCount | undefined;
  /** How many records the turns have. */
  #runningCount = 0;
  /** How many requests for records are in flight. */
  #fetchCount = 0;
  /** The highest `maxWaitMs` of any loop so far. */
  #maxWaitMs = 0;
  #isAbandoned = false;

  constructor(context: ShareContext, budget: MemoryBudget, subscription: Subscription) {
    super(context);
    this.#context = context;
    this.#budget = budget;
    this.#subscription = subscription;
    this.#account = budget.open();
    this.#buffer = new ShareBuffer(context, this.#account);
  }

  get isIdle(): boolean {
    return this.#running.size === 0;
  }

  /** Whether `close` has no record left to start or to wait for. */
  get isDrained(): boolean {
    return this.isIdle && this.#filling.size === 0 && !this.findUnacknowledged() &&
      !(this.hasLoop && this.#mayHaveLastDeliveries);
  }

  /** Whether a possible last delivery is waiting, or a request in flight could return one. */
  get #mayHaveLastDeliveries(): boolean {
    return this.#buffer.hasLastDeliveries || this.#fetchCount > 0;
  }

  /**
   * Whether another record may start. An account stops at half of the limit. Last deliveries can
   * have the rest, as they must start.
   */
  get #hasMemory(): boolean {
    return this.#account.mayTake || this.#buffer.hasLastDeliveries && !this.#isFull;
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
    const locks = [...this.#running].flatMap(({ jobs }) => jobs[0]?.lock ?? []);
    return locks.sort((a, b) => a.sinceMs - b.sinceMs)[0];
  }

  /** Describes the limit that unfinished records have reached, if any. */
  findLimit(): string | undefined {
    const { maxRecordsAhead, unfinishedBytes } = this.#budget;
    const count = this.findUnacknowledged() ? this.#unacknowledged.size : 0;
    if (!this.#account.mayTake) return `memory, with ${unfinishedBytes} bytes in ${count} records`;
    return count >= maxRecordsAhead + this.#runningCount ? `${maxRecordsAhead} records` : undefined;
  }

  /**
   * Returns how many records to request from a broker now, or 0.
   *
   * @param brokerCount How many brokers share the work.
   * @param minRecords How many records the size of the broker's batches calls for.
   */
  countWanted(brokerCount: number, minRecords: number): number {
    if (this.isStopped || this.findLimit() || this.#budget.fetchableBytes <= 0) return 0;
    /** How many records the free handlers can take. */
    let capacity = 0;
    let aheadCount = Math.min(this.#finishedRecently.count, this.#context.settings.maxPollRecords);
    for (const request of this.waiting) {
      // A loop that has failed can end only when no request is in flight.
      if (request.isCancelled()) return 0;
      capacity += request.countFreeSlots() *
        this.#countRecordsPerWork(request);
      // Whatever `close` releases would come back as batches of one record.
      if (request.maxRecords > 1) aheadCount = 0;
    }
    const waitingCount = this.#buffer.count;
    if (capacity <= waitingCount) return 0;
    const share = Math.ceil((Math.max(capacity, aheadCount) - waitingCount) / brokerCount);
    const minCount = Math.min(minRecords, this.#finishedPerLock?.count ?? Infinity);
    return Math.min(Math.max(share, minCount), MAX_INT32);
  }

  beginFetch(): void {
    this.#fetchCount++;
  }

  endFetch(batches: readonly AcquiredBatch[]): void {
    this.#fetchCount--;
    this.#buffer.add(batches);
    this.releaseWaiting();
    this.notify();
  }

  /** Counts a gap as work that took no time, so that requests grow where compaction has left many. */
  handleGap(): void {
    this.#finishedRecently.add(1, 0, 1);
  }

  /** Forgets the handlers' speed when no broker has records, because the next burst may be slow. */
  handleNoRecordsLeft(): void {
    this.#finishedRecently = new RecentCount(FETCH_AHEAD_MS);
  }

  handleRejectedRenewal(lockTimeoutMs: number): void {
    // All records then start before half of their lock is over, when a renewal would be due.
    this.#finishedPerLock ??= new RecentCount(lockTimeoutMs / 3);
  }

  /** Is called when the application has acknowledged a record. */
  handleAcknowledged(lock: Lock): void {
    this.#forget(lock);
    this.notify();
  }

  /** Releases the records that should wait no longer. */
  releaseWaiting(): void {
    const overdueMs = this.#context.clock.nowMs() - MAX_WAIT_MS;
    // The application may start another loop after the last one has ended.
    const isOver = this.isStopped
      ? this.#filling.size === 0
      : !this.hasLoop && this.lastActiveMs <= overdueMs;
    this.#buffer.release((lock, isInLargeBatch) => {
      if (lock.mayBeLast) return this.#isAbandoned;
      if (this.#isAbandoned || isOver || !this.#subscription.includes(lock.topic)) return true;
      // A job that started shortly before the end of its lock would run twice.
      if (isInLargeBatch) return lock.renewal === "ended";
      return !lock.isRedelivery && lock.sinceMs + this.#maxWaitMs <= overdueMs;
    });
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

  /** Starts no more records, not even last deliveries. */
  abandon(): void {
    this.#isAbandoned = true;
    this.releaseWaiting();
  }

  /** Any number of loops can share the records, because they have no order. */
  protected prepareLoop(): void {}

  async startWork<Result>(request: RecordRequest<Work, Result>): Promise<Result | undefined> {
    const { clock, tasks } = this.#context;
    this.#context.checkRequest("consume");
    // The acknowledgements that would free memory may come only after `forEach` has rejected.
    const mayStartMore = () => this.#mayHaveLastDeliveries && !(this.isIdle && this.#isFull);
    const hasEnded = () => request.isCancelled() && !(request.hasHandler && mayStartMore());
    this.#maxWaitMs = Math.max(this.#maxWaitMs, request.maxWaitMs);
    this.waiting.add(request);
    try {
      while (!tasks.isClosed && !hasEnded()) {
        if (this.mustYield(clock.nowMs())) {
          await this.yieldToEventLoop();
          continue;
        }
        const startMs = this.#findStartMs(request);
        const work = clock.nowMs() >= startMs ? this.#tryStartWork(request) : undefined;
        if (work) return request.onWork(work);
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
    if (!request.isCancelled()) await this.reportEnd();
    return undefined;
  }

  getRecords({ jobs }: Work): FetchedRecord[] {
    return jobs.map(({ record }) => record);
  }

  isLost(record: FetchedRecord): boolean {
    return (FetchedRecord.findOwner(record) as Lock).isLost;
  }

  continueWork(work: Work): FetchedRecord | undefined {
    const nowMs = this.#context.clock.nowMs();
    this.#finish(work, nowMs);
    const job = this.mustYield(nowMs) ? undefined : this.#take(work.request, nowMs);
    if (job) work.jobs.push(job);
    return job?.record;
  }

  endWork(work: Work, hasFailed: boolean): void {
    const nowMs = this.#context.clock.nowMs();
    if (hasFailed) { for (const { lock } of work.jobs) lock.settle(AcknowledgeType.RELEASE); }
    this.#finish(work, nowMs);
    this.countBusyTime(nowMs);
    this.#running.delete(work);
    this.notify();
  }

  /** Returns when a loop's next turn can start, as far as is known now. */
  #findStartMs(request: Request): number {
    if (!this.#hasMemory || !this.#buffer.canTake(request.isCancelled())) return Infinity;
    if (request.maxWaitMs === 0 || this.#buffer.hasRedeliveries) return -Infinity;
    const { maxRecords, maxWaitMs } = request;
    const lock = this.#buffer.firstLock!;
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

  #countRecordsPerWork(request: Request): number {
    return this.#buffer.hasRedeliveries ? 1 : request.maxRecords;
  }

  #tryStartWork(request: Request): Work | undefined {
    const count = this.#countRecordsPerWork(request);
    if (count > 1 && !this.#buffer.decodeAhead(count)) return undefined;
    const nowMs = this.#context.clock.nowMs();
    const jobs: Job[] = [];
    do {
      const job = this.#take(request, nowMs);
      if (!job) break;
      jobs.push(job);
    } while (jobs.length < count);
    if (jobs.length === 0) return undefined;
    const work = { request, jobs };
    this.#running.add(work);
    return work;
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
    return job;
  }

  #finish({ jobs, request }: Work, nowMs: number): void {
    if (jobs.length === 0) return;
    this.lastActiveMs = nowMs;
    const durationMs = nowMs - jobs[0]!.lock.sinceMs;
    this.#finishedRecently.add(jobs.length, durationMs, request.concurrency);
    this.#finishedPerLock?.add(jobs.length, durationMs, request.concurrency);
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
