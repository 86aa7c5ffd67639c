import type { ClientError } from "../../errors/client_error.ts";
import type { Assignment } from "../assignment.ts";
import { describeReadError } from "../fetching/leader_requests.ts";
import type { ConsumerContext } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import { toBatchError } from "../shared/batch_limits.ts";
import type { Entry, FetchedRecord } from "../shared/record.ts";
import { type Progress, type RecordRequest, RecordSource } from "../shared/record_source.ts";
import type { ForEachOptions, Position } from "../types.ts";
import { Decoder } from "./decoder.ts";
import { findRetryStall } from "./limits.ts";

/**
 * How long a rebalance waits for acknowledgements that no record waits for. An application that
 * collects records may send them only in `onPartitionsRevoked`.
 */
const ACKNOWLEDGE_WAIT_MS = 5_000;

/** The time during which a loop, or one handler at a time, processes records of one partition. */
export interface Turn {
  readonly partition: AssignedPartition;
  /** The record or the batch in progress. */
  readonly entries: Entry[];
  /** Whether a rebalance waits for it without a limit. A stream that reads ahead may be stuck. */
  readonly isAwaited: boolean;
  /** Whether its records are copied, because each running turn would otherwise keep a whole batch in memory. */
  readonly isCopied: boolean;
}

interface DeliveryHooks {
  /** Is called when a buffer has grown or shrunk, or may be fetched again. */
  onBufferChange(): void;
  /** Is called when a loop has found no record. */
  onIdleLoop(): void;
  /** Is called while a loop waits. Returns whether the consumer has read all it should, and is closing. */
  closeIfComplete(): boolean;
}

/** Hands the buffered records to the application's loops, and gives the partitions turns. */
export class Delivery extends RecordSource<Turn> {
  readonly #hooks: DeliveryHooks;
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  readonly #decoder: Decoder;
  /** By key, so that a partition that is lost and assigned again waits for its old handlers. */
  readonly #turns = new Map<string, Set<Turn>>();
  #leaseEndMs = Infinity;

  constructor(context: ConsumerContext, assignment: Assignment, hooks: DeliveryHooks) {
    super(context);
    this.#hooks = hooks;
    this.#context = context;
    this.#assignment = assignment;
    this.#decoder = new Decoder(context.settings);
    context.client.stalls.watch((overdueMs) => findRetryStall(assignment, overdueMs));
  }

  /** When the application received the oldest record that a loop has, or last waited for one. */
  get busySinceMs(): number {
    if (this.hasLoop) return this.findBusiest()?.sinceMs ?? this.#context.clock.nowMs();
    return this.lastActiveMs;
  }

  get isIdle(): boolean {
    return this.#turns.size === 0;
  }

  /** Until when the consumer is certainly a member of its group. Later, records are held back. */
  get leaseEndMs(): number {
    return this.#leaseEndMs;
  }

  renewLease(endMs: number): void {
    this.#leaseEndMs = endMs;
    this.notify();
  }

  findBusiest(): OwnedProgress | undefined {
    const turns = [...this.#turns.values()].flatMap((it) => [...it]);
    return findOldest(turns.map(({ partition, entries }) => [partition, entries]));
  }

  findUnacknowledged(): Progress | undefined {
    if (!this.isExplicit) return undefined;
    return findOldest([...this.#assignment].map((it) => [it, it.unfinished.listStarted()]));
  }

  /** Loops that share the work start together. One that starts later may be inside another. */
  protected prepareLoop(ordering?: ForEachOptions["ordering"]): void {
    if (this.isStopped) return;
    const { schedule } = this.#assignment;
    const isInUse = ordering !== schedule.ordering || this.findUnacknowledged();
    if (!this.isIdle || isInUse && [...this.waiting].some((it) => !it.isCancelled())) {
      throw new TypeError(
        "Cannot start a loop while another loop of this consumer is running, because each could " +
          "wait for the other. End that loop first, or use forEach() with a concurrency.",
      );
    }
    schedule.ordering = ordering;
    for (const partition of this.#assignment) {
      const offset = partition.unfinished.findTransferred();
      if (offset !== undefined) partition.rewind(offset);
      partition.unfinished.reset();
    }
    this.#assignment.markChanged();
  }

  /** Whether a loop is waiting, and no partition can give it a record. */
  get hasIdleHandler(): boolean {
    return this.isWaiting && !this.#findReadable();
  }

  /** Returns whether the next record of a partition could start now, if it were in its buffer. */
  mayStart(partition: AssignedPartition): boolean {
    return this.#mayDeliver(partition, this.#context.clock.nowMs()) && !this.#isBlocked(partition);
  }

  /** Returns whether a partition is waiting for something other than a handler, such as a retry. */
  isSuspended(partition: AssignedPartition): boolean {
    return this.#assignment.isPaused(partition) ||
      !this.#turns.has(partition.key) && partition.unfinished.isBlocked;
  }

  /** Moves a partition. `record` is the one that the application has passed in its place, if any. */
  seek(partition: AssignedPartition, position: Position, record?: FetchedRecord): void {
    const { clock, settings } = this.#context;
    // A handler that has outlasted an earlier assignment must not move this one forward either. But
    // while the partition is starting, the seek is likely to come from `onPartitionsAssigned`.
    const turns = partition.status === "starting" ? [] : [...this.#turns.get(partition.key) ?? []];
    const highestInProgress = turns.flatMap(({ entries }) => entries)
      .concat(partition.unfinished.listSuperseded(clock.nowMs() - settings.maxPollIntervalMs))
      .reduce((highest, { offset }) => offset > highest ? offset : highest, -1n);
    partition.seek(position, highestInProgress, record);
    this.#assignment.markChanged([partition]);
    this.#wake(partition);
  }

  /** Whether any record is in progress. The handlers of lost partitions count too. */
  get hasWorkInProgress(): boolean {
    return [...this.#turns.keys()].some((key) => this.#isRunning(key)) ||
      this.isExplicit && [...this.#assignment].some((it) => it.unfinished.findStarted());
  }

  /** Waits for the records in progress of partitions that are about to be released. */
  async waitForRecords(
    partitions: readonly AssignedPartition[],
    isCancelled: () => boolean,
  ): Promise<void> {
    const { clock, tasks } = this.#context;
    const { schedule } = this.#assignment;
    const isDone = () => isCancelled() || !partitions.some(({ key }) => this.#isRunning(key));
    const isSettled = () =>
      isCancelled() || isDone() && !partitions.some((it) => it.unfinished.findStarted());
    // With an ordering, the next owner must not start a key that is still in progress here. And a
    // rebalance must not shorten the wait of `close`.
    const isPatient = () =>
      this.isStopped ||
      this.hasLoop && (schedule.ordering === "key" || schedule.ordering === "partition");
    await tasks.waitUntil(isSettled, clock.nowMs() + ACKNOWLEDGE_WAIT_MS);
    await tasks.waitUntil(() => isSettled() || isDone() && !isPatient());
  }

  async startTurn<Result>(request: RecordRequest<Turn, Result>): Promise<Result | undefined> {
    const { clock, tasks } = this.#context;
    this.#context.checkRequest("consume");
    this.waiting.add(request);
    tasks.notify();
    try {
      while (!tasks.isClosed && !request.isCancelled()) {
        if (this.mustYield(clock.nowMs())) await this.yieldToEventLoop();
        const partition = this.#findReadable();
        if (!partition) {
          this.#hooks.onIdleLoop();
          const hasNews = () =>
            request.isCancelled() || !!this.#findReadable() ||
            !this.isStopped && this.#hooks.closeIfComplete();
          await tasks.waitUntil(hasNews).catch(() => {});
          continue;
        }
        if (await this.#decoder.decode(partition, request.maxRecords)) this.#hooks.onBufferChange();
        const turn = request.isCancelled() ? undefined : this.#tryTurn(partition, request);
        if (turn) return request.onTurn(turn);
      }
    } finally {
      this.waiting.delete(request);
      this.lastActiveMs = clock.nowMs();
    }
    if (!request.isCancelled()) await this.reportEnd();
    return undefined;
  }

  getRecord({ entries }: Turn): FetchedRecord {
    return entries[0]!.record!;
  }

  isLost({ partition }: Turn): boolean {
    return partition.status === "removed";
  }

  continueTurn({ partition, entries, isCopied }: Turn): FetchedRecord | undefined {
    const { unfinished } = partition;
    const nowMs = this.#context.clock.nowMs();
    unfinished.stop(entries[0]!, this.isExplicit ? "started" : "finished");
    const mayStart = !this.mustYield(nowMs) && !partition.error &&
      this.#mayDeliver(partition, nowMs) && !unfinished.isBlocked;
    const entry = mayStart ? unfinished.start(nowMs, isCopied) : undefined;
    if (!entry) return void entries.pop();
    entries[0] = entry;
    this.#context.counters.recordsConsumed++;
    // If the oldest record has just finished, many more may be able to start.
    if (this.#isConcurrent && this.isWaiting) this.#wake(partition);
    return entry.record;
  }

  endTurn(turn: Turn, hasFailed: boolean): void {
    const { partition } = turn;
    const outcome = hasFailed ? "returned" : this.isExplicit ? "started" : "finished";
    for (const entry of turn.entries) partition.unfinished.stop(entry, outcome);
    this.#releaseDecoded(partition);
    this.lastActiveMs = this.#context.clock.nowMs();
    this.countBusyTime(this.lastActiveMs);
    const turns = this.#turns.get(partition.key)!;
    if (turns.delete(turn) && turns.size === 0) this.#turns.delete(partition.key);
    this.#wake(this.#assignment.find(partition));
  }

  #isRunning(key: string): boolean {
    for (const { isAwaited } of this.#turns.get(key) ?? []) if (isAwaited) return true;
    return false;
  }

  get #isConcurrent(): boolean {
    const { ordering } = this.#assignment.schedule;
    return ordering === "key" || ordering === "unordered";
  }

  #releaseDecoded({ buffer }: AssignedPartition): void {
    if (buffer?.releaseDecoded()) this.#hooks.onBufferChange();
  }

  #wake(partition: AssignedPartition | undefined): void {
    if (partition) this.#assignment.turnOrder.add(partition);
    this.#context.tasks.notify();
  }

  /** Returns whether the group and the application allow a partition's next record to start. */
  #mayDeliver(partition: AssignedPartition, nowMs: number): boolean {
    return partition.status === "active" && !this.isStopped && nowMs < this.#leaseEndMs &&
      (partition.buffer !== undefined || partition.error !== undefined) &&
      !this.#assignment.isPaused(partition);
  }

  /** Returns whether a partition's records have to wait for the application. */
  #isBlocked(partition: AssignedPartition): boolean {
    const [turn] = this.#turns.get(partition.key) ?? [];
    const isShared = this.#isConcurrent && turn?.partition === partition && !partition.error;
    return turn && !isShared || !partition.error && partition.unfinished.isBlocked;
  }

  /** Returns whether a partition has a record or an error for a loop. */
  #hasWork(partition: AssignedPartition): boolean {
    const { error, buffer, unfinished } = partition;
    if (this.#isBlocked(partition)) return false;
    if (error || unfinished.nextReady || buffer?.isEmpty === false) return true;
    // The application may seek past a damaged batch, so the records before it are finished first.
    return buffer?.error !== undefined && unfinished.isEmpty;
  }

  /** Returns the partition whose turn it is. */
  #findReadable(): AssignedPartition | undefined {
    const { turnOrder } = this.#assignment;
    const nowMs = this.#context.clock.nowMs();
    return turnOrder.find((partition) => {
      const { buffer, error, unfinished, memory } = partition;
      if (this.#hasWork(partition) && !this.#assignment.isPaused(partition)) {
        const needsDecoding = !error && !unfinished.nextReady && buffer!.decodedCount === 0 &&
          buffer!.hasBatches;
        return this.#mayDeliver(partition, nowMs) &&
          !(needsDecoding && memory.decodableBytes === 0);
      }
      // A partition that cannot deliver would slow this search down, and is added again when it has
      // records or is resumed. One that waits for memory stays, as any other partition can free that.
      if (memory.mayTake) turnOrder.delete(partition);
      if (buffer?.isTrimmed && buffer.isEmpty && memory.mayTake) this.#hooks.onBufferChange();
      return false;
    });
  }

  /** Takes decoded records, unless the partition has none or has changed meanwhile. */
  #tryTurn(partition: AssignedPartition, request: RecordRequest<Turn, unknown>): Turn | undefined {
    const { key, buffer, unfinished } = partition;
    const nowMs = this.#context.clock.nowMs();
    this.#assignment.turnOrder.rotate(partition);
    if (!this.#hasWork(partition) || !this.#mayDeliver(partition, nowMs)) return undefined;
    if (partition.error || !unfinished.nextReady && buffer!.isEmpty) {
      throw this.#takeError(partition);
    }
    if (this.mustYield(nowMs)) return undefined;
    const entries: Entry[] = [];
    const { batchBytes, budget } = partition.memory;
    const isCopied = this.#turns.size * batchBytes > budget.sharedBufferBytes;
    while (entries.length < request.maxRecords) {
      const entry = unfinished.start(nowMs, isCopied);
      if (!entry) break;
      entries.push(entry);
    }
    if (entries.length === 0) return void this.#releaseDecoded(partition);
    this.#context.counters.recordsConsumed += entries.length;
    const turn = {
      partition,
      entries,
      isAwaited: request.hasHandler || !this.isExplicit,
      isCopied,
    };
    this.#turns.set(key, (this.#turns.get(key) ?? new Set<Turn>()).add(turn));
    return turn;
  }

  /** Returns why a partition cannot continue. The next loop tries again. */
  #takeError(partition: AssignedPartition): ClientError {
    const { buffer } = partition;
    let { error } = partition;
    if (!error) {
      const unreadable = toBatchError(buffer!.error!.cause as Error, this.#context.settings);
      error = describeReadError(partition, unreadable, buffer!.position);
    }
    partition.clearError();
    this.#assignment.markChanged([partition]);
    return error;
  }
}

type OwnedProgress = Progress & { readonly owner: AssignedPartition };

function findOldest(lists: [AssignedPartition, readonly Entry[]][]): OwnedProgress | undefined {
  let oldest: OwnedProgress | undefined;
  for (const [owner, entries] of lists) {
    const { topic, partition } = owner;
    for (const { offset, deliveredMs: sinceMs } of entries) {
      if (sinceMs < (oldest?.sinceMs ?? Infinity)) {
        oldest = { owner, topic, partition, offset, sinceMs };
      }
    }
  }
  return oldest;
}
