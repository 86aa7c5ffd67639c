import type { ClientError } from "../../errors/client_error.ts";
import type { Assignment } from "../assignment.ts";
import { describeReadError } from "../fetching/leader_requests.ts";
import type { ConsumerContext } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import { toBatchError } from "../shared/batch_limits.ts";
import type { Entry, FetchedRecord } from "../shared/record.ts";
import { type Progress, type RecordRequest, RecordSource } from "../shared/record_source.ts";
import type { ForEachOptions } from "../types.ts";
import { countRecords, findDueMs, selectPartitions } from "./batch_selection.ts";
import { Decoder } from "./decoder.ts";
import { findRetryStall } from "./limits.ts";
import type { SeekHazard } from "./seek_hazards.ts";

/**
 * How long a rebalance waits for acknowledgements that no record waits for. An application that
 * collects records may send them only in `onPartitionsRevoked`.
 */
const ACKNOWLEDGE_WAIT_MS = 5_000;

type Request = RecordRequest<Work, unknown>;

/** The time during which a loop, or one handler at a time, has records. Only a batch has several parts. */
export type Work = readonly PartitionWork[];

/** The records that a turn has of one partition. */
interface PartitionWork {
  readonly partition: AssignedPartition;
  /** The signal of these records. The partition gets another if its topic is replaced. */
  readonly signal: AbortSignal;
  readonly entries: Entry[];
  /**
   * Whether a rebalance waits for this part without a time limit. It does not for an iterator in
   * explicit mode, because a stream that reads ahead may be stuck.
   */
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
export class Delivery extends RecordSource<Work> {
  readonly #hooks: DeliveryHooks;
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  readonly #decoder: Decoder;
  /**
   * The parts of the running turns. They are stored by partition key, so that a partition that is
   * lost and assigned again waits for its old handlers.
   */
  readonly #running = new Map<string, Set<PartitionWork>>();
  /**
   * The partitions of each batch that is waiting to fill. A rebalance or `close` starts such a
   * batch first.
   */
  readonly #filling = new Map<Request, readonly AssignedPartition[]>();
  /** Since when each loop has had a free handler without a break. */
  readonly #freeSinceMs = new WeakMap<Request, number>();
  /** When the last turn of each partition has ended. */
  readonly #endedMs = new WeakMap<AssignedPartition, number>();
  /** The partitions for which a handler of the last loop has thrown. */
  #failed = new WeakSet<AssignedPartition>();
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
    return this.#running.size === 0;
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
    const running = [...this.#running.values()].flatMap((it) => [...it]);
    return findOldest(running.map(({ partition, entries }) => [partition, entries]));
  }

  findUnacknowledged(): Progress | undefined {
    if (!this.isExplicit) return undefined;
    return findOldest([...this.#assignment].map((it) => [it, it.unfinished.listStarted()]));
  }

  /**
   * Sets the ordering of a new loop. Loops that share the work start together, so a loop that
   * starts later is rejected: it may be nested in another.
   */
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
    this.#failed = new WeakSet();
    for (const partition of this.#assignment) {
      const offset = partition.unfinished.findTransferred();
      if (offset !== undefined) partition.rewind(offset);
      partition.unfinished.reset();
    }
    this.#assignment.markChanged();
  }

  /** Whether a loop is waiting, and the partitions can give it no record, or too few for its batch. */
  get hasIdleHandler(): boolean {
    return this.#filling.size > 0 || this.isWaiting && !this.#hasReadable();
  }

  /** Returns whether the next record of a partition could start now, if it were in its buffer. */
  mayStart(partition: AssignedPartition): boolean {
    return this.#mayDeliver(partition, this.#context.clock.nowMs()) && !this.#isBlocked(partition);
  }

  /** Returns whether a partition is waiting for something other than a handler, such as a retry. */
  isSuspended(partition: AssignedPartition): boolean {
    return this.#assignment.isPaused(partition) ||
      !this.#running.has(partition.key) && partition.unfinished.isBlocked;
  }

  /** Returns why a seek could skip or repeat records of a partition by accident, if it could. */
  findSeekHazard(partition: AssignedPartition): SeekHazard | undefined {
    if (partition.commits.openInputs.size > 0) return "transaction";
    if (partition.awaitsTransaction) return "unknownOutcome";
    // The partition has delivered nothing yet, and the seek comes from `onPartitionsAssigned`.
    if (partition.status === "starting") return undefined;
    if (this.hasLoop && this.#isConcurrent) return "ordering";
    if (this.hasLoop && this.isExplicit) return "explicitMode";
    if (this.#isConcurrent && this.#failed.has(partition)) return "failedHandler";
    const [partitionWork] = this.#running.get(partition.key) ?? [];
    return partitionWork?.signal.aborted ? "lostRecord" : undefined;
  }

  /** Whether any record is in progress. The handlers of lost partitions count too. */
  get hasWorkInProgress(): boolean {
    return this.#filling.size > 0 ||
      [...this.#running.keys()].some((key) => this.#isRunning(key)) ||
      this.isExplicit && [...this.#assignment].some((it) => it.unfinished.findStarted());
  }

  /** Waits for the records in progress of partitions that are about to be released. */
  async waitForRecords(
    partitions: readonly AssignedPartition[],
    isCancelled: () => boolean,
  ): Promise<void> {
    const { clock, tasks } = this.#context;
    const { schedule } = this.#assignment;
    const isFilling = () =>
      [...this.#filling.values()].some((batch) => batch.some((it) => it.status === "revoking"));
    const isDone = () =>
      isCancelled() || !isFilling() && !partitions.some(({ key }) => this.#isRunning(key));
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

  async startWork<Result>(request: RecordRequest<Work, Result>): Promise<Result | undefined> {
    const { clock, tasks } = this.#context;
    this.#context.checkRequest("consume");
    this.waiting.add(request);
    if (!this.#freeSinceMs.has(request)) this.#freeSinceMs.set(request, clock.nowMs());
    tasks.notify();
    try {
      while (!tasks.isClosed && !request.isCancelled()) {
        if (this.mustYield(clock.nowMs())) await this.yieldToEventLoop();
        let selected: (readonly [AssignedPartition, number])[] = [];
        let hasDecoded = false;
        for (const choice of this.#select(request)) {
          while (this.#decoder.canDecode(...choice)) {
            await this.#decoder.decode(...choice);
            this.#hooks.onBufferChange();
            hasDecoded = true;
          }
          selected.push(choice);
        }
        if (request.isCancelled() || this.mustYield(clock.nowMs())) continue;
        // Anything can have changed during an `await`.
        if (hasDecoded) selected = [...this.#select(request)];
        const isInterrupted = this.#isInterrupted(request);
        const partitions = isInterrupted
          ? this.#filling.get(request)!
          : selected.map(([it]) => it).filter((it) => countRecords(it) > 0 || hasFailed(it));
        const dueMs = isInterrupted ? -Infinity : this.#findDueMs(request, partitions);
        if (clock.nowMs() < dueMs) {
          // More records can have arrived while others were being decompressed.
          if (selected.some((it) => this.#decoder.canDecode(...it))) continue;
          await this.#waitForMore(request, partitions, dueMs);
          continue;
        }
        const work = this.#tryStartWork(partitions, request);
        if (work) {
          if (request.countFreeSlots() === 1) this.#freeSinceMs.delete(request);
          return request.onWork(work);
        }
        this.#stopFilling(request);
      }
    } finally {
      this.waiting.delete(request);
      this.#stopFilling(request);
      this.lastActiveMs = clock.nowMs();
    }
    if (!request.isCancelled()) await this.reportEnd();
    return undefined;
  }

  getRecords(work: Work): FetchedRecord[] {
    const records: FetchedRecord[] = [];
    for (const { entries } of work) for (const { record } of entries) records.push(record!);
    return records;
  }

  isLost(record: FetchedRecord): boolean {
    return record.signal.aborted;
  }

  continueWork(work: Work): FetchedRecord | undefined {
    const { partition, signal, entries, isCopied } = work[0]!;
    const { unfinished } = partition;
    const nowMs = this.#context.clock.nowMs();
    unfinished.stop(entries[0]!, this.isExplicit ? "started" : "finished");
    const mayStart = !this.mustYield(nowMs) && !partition.error && signal === partition.signal &&
      this.#mayDeliver(partition, nowMs) && !unfinished.isBlocked;
    const entry = mayStart ? unfinished.start(nowMs, isCopied) : undefined;
    if (!entry) {
      entries.pop();
      return undefined;
    }
    entries[0] = entry;
    this.#context.counters.recordsConsumed++;
    // If the oldest record has just finished, many more may be able to start.
    if (this.#isConcurrent && this.isWaiting) {
      this.#assignment.roundRobin.add(partition);
      this.notify();
    }
    return entry.record;
  }

  endWork(work: Work, hasFailed: boolean): void {
    const outcome = hasFailed ? "returned" : this.isExplicit ? "started" : "finished";
    this.lastActiveMs = this.#context.clock.nowMs();
    this.countBusyTime(this.lastActiveMs);
    for (const partitionWork of work) {
      const { partition } = partitionWork;
      for (const entry of partitionWork.entries) partition.unfinished.stop(entry, outcome);
      if (hasFailed && !partitionWork.signal.aborted) this.#failed.add(partition);
      this.#releaseDecoded(partition);
      this.#endedMs.set(partition, this.lastActiveMs);
      const running = this.#running.get(partition.key)!;
      if (running.delete(partitionWork) && running.size === 0) this.#running.delete(partition.key);
      const current = this.#assignment.find(partition);
      if (current) this.#assignment.roundRobin.add(current);
    }
    this.notify();
  }

  #select(request: Request) {
    return selectPartitions(() => this.#listReadable(), request);
  }

  #findDueMs(request: Request, partitions: readonly AssignedPartition[]) {
    if (partitions.length === 0) return Infinity;
    const { until } = this.#context.settings;
    const isLast = until !== undefined && [...this.#assignment].every((it) => it.isFetched);
    if (request.maxWaitMs === 0 || isLast) return -Infinity;
    const getFreeMs = (it: AssignedPartition) =>
      Math.max(this.#freeSinceMs.get(request)!, this.#endedMs.get(it) ?? -Infinity);
    return findDueMs(partitions, request, this.#assignment.budget, getFreeMs);
  }

  /** Returns whether a rebalance or `close` has ended the wait for a batch. */
  #isInterrupted(request: Request): boolean {
    const partitions = this.#filling.get(request);
    return !!partitions && (this.isStopped || partitions.some(({ status }) => status !== "active"));
  }

  /** Waits until the selection may have changed, or until a turn with `partitions` has to start. */
  async #waitForMore(
    request: Request,
    partitions: readonly AssignedPartition[],
    dueMs: number,
  ): Promise<void> {
    const { tasks } = this.#context;
    this.#hooks.onIdleLoop();
    if (partitions.length > 0) {
      this.#filling.set(request, partitions);
      // A condition would visit all these partitions at each `notify`, and a commit or an
      // acknowledgement of another batch can make thousands in a row.
      return await tasks.waitForNotify(dueMs).catch(() => {});
    }
    this.#stopFilling(request);
    const hasNews = () =>
      request.isCancelled() || this.#hasReadable() ||
      !this.isStopped && this.#hooks.closeIfComplete();
    await tasks.waitUntil(hasNews).catch(() => {});
  }

  #stopFilling(request: Request): void {
    if (this.#filling.delete(request)) this.notify();
  }

  #isRunning(key: string): boolean {
    for (const { isAwaited } of this.#running.get(key) ?? []) if (isAwaited) return true;
    return false;
  }

  get #isConcurrent(): boolean {
    const { ordering } = this.#assignment.schedule;
    return ordering === "key" || ordering === "unordered";
  }

  #releaseDecoded({ buffer }: AssignedPartition): void {
    if (buffer?.releaseDecoded()) this.#hooks.onBufferChange();
  }

  /** Returns whether the group and the application allow a partition's next record or error. */
  #mayDeliver(partition: AssignedPartition, nowMs: number): boolean {
    const isOpen = partition.status === "active" ||
      // A partition stays `starting` until its committed offset can be read, and must still be able
      // to report why that fails.
      partition.status === "starting" && partition.error !== undefined && partition.awaitsOffset;
    return isOpen && !this.isStopped && this.#mayTakeFrom(partition, nowMs);
  }

  /** The conditions of `#mayDeliver` that also apply to a batch which a rebalance or `close` starts. */
  #mayTakeFrom(partition: AssignedPartition, nowMs: number): boolean {
    const { buffer, commits, error } = partition;
    return nowMs < this.#leaseEndMs &&
      (buffer !== undefined && !commits.hasStaleList || error !== undefined) &&
      !this.#assignment.isPaused(partition);
  }

  /** Returns whether a partition's records have to wait for the application. */
  #isBlocked(partition: AssignedPartition): boolean {
    const [partitionWork] = this.#running.get(partition.key) ?? [];
    const isShared = this.#isConcurrent && partitionWork?.partition === partition &&
      !partition.error;
    return partitionWork && !isShared || !partition.error && partition.unfinished.isBlocked;
  }

  /** Returns whether a partition has a record or an error for a loop. */
  #hasWork(partition: AssignedPartition): boolean {
    const { error, buffer, unfinished } = partition;
    if (this.#isBlocked(partition)) return false;
    if (error || unfinished.nextReady || buffer?.isEmpty === false) return true;
    // The application may seek past a damaged batch, so the records before it are finished first.
    return buffer?.error !== undefined && unfinished.isEmpty;
  }

  #hasReadable(): boolean {
    return !this.#listReadable().next().done;
  }

  /** Yields the partitions that have something for a loop, in the order of their turns. */
  #listReadable(): Generator<AssignedPartition, undefined> {
    const { roundRobin } = this.#assignment;
    const nowMs = this.#context.clock.nowMs();
    return roundRobin.filter((partition) => {
      const { buffer, error, unfinished, memory } = partition;
      if (this.#hasWork(partition) && !this.#assignment.isPaused(partition)) {
        const needsDecoding = !error && !unfinished.nextReady && buffer!.decodedCount === 0 &&
          buffer!.hasBatches;
        return this.#mayDeliver(partition, nowMs) &&
          !(needsDecoding && memory.decodableBytes === 0);
      }
      // A partition that cannot deliver would slow this search down, and is added again when it has
      // records or is resumed. A partition that waits for memory stays, because any other partition
      // can free memory.
      if (memory.mayTake) roundRobin.delete(partition);
      if (buffer?.isTrimmed && buffer.isEmpty && memory.mayTake) this.#hooks.onBufferChange();
      return false;
    });
  }

  /** Takes the decoded records of these partitions, unless none of them can start. */
  #tryStartWork(partitions: readonly AssignedPartition[], request: Request): Work | undefined {
    const { roundRobin } = this.#assignment;
    const nowMs = this.#context.clock.nowMs();
    const work: PartitionWork[] = [];
    const visited: AssignedPartition[] = [];
    let count = 0;
    for (const partition of partitions) {
      if (count === request.maxRecords) break;
      if (!this.#mayTakeFrom(partition, nowMs) || !this.#hasWork(partition)) continue;
      if (hasFailed(partition)) {
        // The records come first. The error keeps its place in the order of turns.
        if (count > 0 || this.#isInterrupted(request)) continue;
        roundRobin.rotate([partition]);
        throw this.#takeError(partition);
      }
      visited.push(partition);
      const partitionWork = this.#tryTakeRecords(
        partition,
        request,
        request.maxRecords - count,
        nowMs,
      );
      if (!partitionWork) continue;
      work.push(partitionWork);
      count += partitionWork.entries.length;
    }
    roundRobin.rotate(visited);
    this.#context.counters.recordsConsumed += count;
    return count > 0 ? work : undefined;
  }

  #tryTakeRecords(
    partition: AssignedPartition,
    request: Request,
    maxRecords: number,
    nowMs: number,
  ) {
    const { key, unfinished, memory } = partition;
    const isCopied = this.#running.size * memory.batchBytes > memory.budget.sharedBufferBytes;
    const entries: Entry[] = [];
    // At the memory limit, only ready entries are added. A batch that is retried could otherwise
    // keep growing, into the memory of the other partitions.
    while (entries.length < maxRecords && (memory.mayTake || unfinished.nextReady)) {
      const entry = unfinished.start(nowMs, isCopied);
      if (!entry) break;
      entries.push(entry);
    }
    if (entries.length === 0) {
      this.#releaseDecoded(partition);
      return;
    }
    if (request.maxRecords > 1) {
      const batch = entries.map(({ record }) => record!);
      for (const entry of entries) entry.batch = batch;
    }
    const isAwaited = request.hasHandler || !this.isExplicit;
    const partitionWork: PartitionWork = {
      partition,
      signal: partition.signal,
      entries,
      isAwaited,
      isCopied,
    };
    this.#running.set(key, (this.#running.get(key) ?? new Set<PartitionWork>()).add(partitionWork));
    return partitionWork;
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

/** Returns whether a partition that has work has an error, and no record before that. */
function hasFailed({ error, unfinished, buffer }: AssignedPartition): boolean {
  return error !== undefined || !unfinished.nextReady && buffer!.isEmpty;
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
