import { DecodeError } from "../../protocol/wire/mod.ts";
import { ADVICE } from "../errors/advice.ts";
import { ClientError } from "../errors/client_error.ts";
import type { Assignment } from "./assignment.ts";
import type { ConsumerContext } from "./context.ts";
import { describeReadError } from "./leader_requests.ts";
import type { AssignedPartition } from "./partition.ts";
import type { FetchedRecord } from "./record.ts";

/**
 * How long a partition's turn lasts. Then the event loop runs too, because a loop over buffered
 * records never waits for I/O, and would hold up the heartbeats.
 */
const TURN_MS = 100;
const MIN_DECODED_BYTES = 64 << 20;

/** Hands the buffered records to the application's loops, each partition to one loop at a time. */
export class Delivery {
  /** Until when the consumer is certainly a member of its group. Later, records are held back. */
  leaseEndMs: number = Infinity;
  /** Called when a buffer may have more free space, or a loop may be out of records. */
  onBufferSpace: () => void = () => {};
  /** Checked while a loop waits. If it returns `true`, the consumer is about to stop. */
  isComplete: () => boolean = () => false;
  /** Whether the application has received the result of `stop`. */
  hasReportedEnd = false;
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  /** By key, so that a partition that is lost and assigned again waits for its old handler. */
  readonly #inProgress = new Map<string, Turn>();
  /**
   * The partitions that may have decoded records, in the order of their turns. Finding them among the
   * readable ones costs 1.25× the CPU time if 1,000 partitions have a few records each.
   */
  readonly #decoded = new Set<AssignedPartition>();
  /** The most that one batch may take, and that all loops together may hold before they decode more. */
  readonly #maxDecodedBytes: number;
  /** Loops decode one at a time, because the size of a batch is known only afterwards. */
  #lastDecode: Promise<void> = Promise.resolve();
  #waitingCount = 0;
  #lastActiveMs: number;
  /** The length of all turns since the event loop has last run for certain. */
  #busyMs = 0;
  /** All loops share one pause. With a timer each, they would take turns at blocking the sockets. */
  #yielding: Promise<void> | undefined;
  /** Set when the consumer stops. The loops end with it. */
  #end: Promise<void> | undefined;

  constructor(context: ConsumerContext, assignment: Assignment) {
    this.#context = context;
    this.#assignment = assignment;
    this.#maxDecodedBytes = Math.max(context.settings.fetchMaxBytes, MIN_DECODED_BYTES);
    this.#lastActiveMs = context.clock.nowMs();
  }

  /** When the application received the oldest record in progress, or last waited for one. */
  get busySinceMs(): number {
    const isActive = this.#waitingCount > 0 || this.#inProgress.size > 0;
    let sinceMs = isActive ? this.#context.clock.nowMs() : this.#lastActiveMs;
    for (const { deliveredMs } of this.#inProgress.values()) {
      sinceMs = Math.min(sinceMs, deliveredMs);
    }
    return sinceMs;
  }

  get isIdle(): boolean {
    return this.#inProgress.size === 0;
  }

  get isWaiting(): boolean {
    return this.#waitingCount > 0;
  }

  /** When a loop last received or finished a record. */
  get lastActiveMs(): number {
    return this.#lastActiveMs;
  }

  /** Returns the partition of the oldest record in progress. */
  findBusiest(): AssignedPartition | undefined {
    const { busySinceMs } = this;
    return [...this.#inProgress.values()].find((it) => it.deliveredMs <= busySinceMs)?.partition;
  }

  /** Loops that share the work start together. One that starts later may be inside another. */
  checkNewLoop(): void {
    if (this.#end || ![...this.#inProgress.values()].some((it) => it.isDelivered)) return;
    throw new TypeError(
      "Cannot start a loop while another loop of this consumer has a record, because each could " +
        "wait for the other. End that loop first, or use forEach() with a concurrency.",
    );
  }

  isInProgress({ key }: AssignedPartition): boolean {
    return this.#inProgress.has(key);
  }

  /** Makes the waiting loops check whether they are cancelled. */
  notify(): void {
    this.#context.tasks.notify();
  }

  /** Stops delivering. Each loop ends, or throws, when `end` does. */
  stop(end: Promise<void>): void {
    end.catch(() => {});
    this.#end ??= end;
    this.#context.tasks.notify();
  }

  /** Waits for `running`, or ends as a loop does if the consumer closes first. */
  async waitFor(running: Promise<unknown>): Promise<void> {
    await this.#context.tasks.waitFor(running).catch(() => this.#reportEnd());
  }

  /**
   * Finishes the previous record of a turn and returns the next, if that needs no waiting. Most
   * records take this path. A turn for each would take four times the CPU time.
   */
  continueTurn(turn: Turn): FetchedRecord | undefined {
    const { partition } = turn;
    const nowMs = this.#context.clock.nowMs();
    if (nowMs >= turn.startMs + TURN_MS || !partition.buffer?.canTake()) return undefined;
    if (!this.#mayDeliver(partition, nowMs)) return undefined;
    turn.deliveredMs = nowMs;
    return partition.take(true);
  }

  /**
   * Waits for a partition with records, and takes up to `count` of them. Returns `undefined` when
   * the consumer has closed, or when `isCancelled` holds.
   *
   * @throws {ClientError} If the consumer or a partition has failed.
   */
  async startTurn(count: number, isCancelled: () => boolean): Promise<Turn | undefined> {
    const context = this.#context;
    context.checkRequest("consume");
    this.#waitingCount++;
    this.onBufferSpace();
    context.tasks.notify();
    try {
      while (!this.#end && !isCancelled()) {
        if (this.#busyMs >= TURN_MS) await (this.#yielding ??= this.#yield());
        const partition = this.#findReadable();
        const turn = partition && await this.#tryTurn(partition, count, isCancelled);
        if (turn) return Object.assign(turn, { isDelivered: true });
        if (partition) continue;
        const hasNews = () =>
          this.#end !== undefined || isCancelled() || !!this.#findReadable() || this.isComplete();
        await context.tasks.waitUntil(hasNews).catch(() => {});
      }
    } finally {
      this.#waitingCount--;
      this.#lastActiveMs = context.clock.nowMs();
    }
    if (!isCancelled()) await this.#reportEnd();
    return undefined;
  }

  async #reportEnd(): Promise<void> {
    this.hasReportedEnd = true;
    await this.#end;
  }

  /** Ends a turn. If its last delivery is not finished, those records are delivered again. */
  endTurn({ partition, startMs }: Turn, isFinished: boolean): void {
    partition.endDelivery(isFinished);
    if (partition.buffer?.decodedCount === 0) partition.buffer.decodedBytes = 0;
    this.#inProgress.delete(partition.key);
    this.#lastActiveMs = this.#context.clock.nowMs();
    this.#busyMs += this.#lastActiveMs - startMs;
    if (isFinished) this.onBufferSpace();
    else this.#assignment.onChange();
    this.#context.tasks.notify();
  }

  /**
   * Lets the event loop read the sockets. That takes two timers: if other loops block until the first
   * is overdue, it fires before any I/O. `context.tasks.sleep` does not work here, because once it is
   * overdue, any `notify` ends it.
   */
  async #yield(): Promise<void> {
    const { clock } = this.#context;
    let cancel = () => {};
    const ticks = new Promise<void>((resolve) => {
      cancel = clock.schedule(1, () => cancel = clock.schedule(1, resolve));
    });
    await this.#context.tasks.waitFor(ticks).catch(() => cancel());
    this.#busyMs = 0;
    this.#yielding = undefined;
  }

  #mayDeliver(partition: AssignedPartition, nowMs: number): boolean {
    return partition.status === "active" && nowMs < this.leaseEndMs && !this.#end &&
      !this.#assignment.isPaused(partition);
  }

  /**
   * Returns the partition whose turn it is. Decompression can multiply the size of a buffer, so while
   * the decoded records exceed `fetchMaxBytes`, the partitions that have some come first.
   */
  #findReadable(): AssignedPartition | undefined {
    const { readable } = this.#assignment;
    const { clock, settings } = this.#context;
    const nowMs = clock.nowMs();
    const isAvailable = (partition: AssignedPartition) =>
      !this.isInProgress(partition) && this.#mayDeliver(partition, nowMs);
    const decodedBytes = this.#countDecodedBytes();
    if (decodedBytes >= settings.fetchMaxBytes) {
      for (const partition of this.#decoded) if (isAvailable(partition)) return partition;
      if (decodedBytes >= this.#maxDecodedBytes && !this.isIdle) return undefined;
    }
    for (const partition of readable) {
      const { error, buffer } = partition;
      if (!error && !buffer?.error && buffer?.isEmpty !== false) readable.delete(partition);
      else if (isAvailable(partition)) return partition;
    }
    return undefined;
  }

  #countDecodedBytes(): number {
    let bytes = 0;
    for (const partition of this.#decoded) {
      if (partition.buffer?.decodedBytes) bytes += partition.buffer.decodedBytes;
      else this.#decoded.delete(partition);
    }
    return bytes;
  }

  /** Decodes records and takes them, unless the partition has none or has changed meanwhile. */
  async #tryTurn(
    partition: AssignedPartition,
    count: number,
    isCancelled: () => boolean,
  ): Promise<Turn | undefined> {
    const { clock, settings } = this.#context;
    const { buffer, pass, stopOffset: endOffset } = partition;
    this.#assignment.readable.delete(partition);
    this.#assignment.readable.add(partition);
    if (!buffer || buffer.isEmpty || partition.error) throw this.#takeError(partition);

    const startMs = clock.nowMs();
    const turn: Turn = { partition, records: [], nextOffset: -1n, startMs, deliveredMs: startMs };
    this.#inProgress.set(partition.key, turn);
    const wanted = Math.max(count, settings.maxPollRecords);
    if (buffer.hasBatches && buffer.decodedCount < count) {
      const limits = { count: wanted, maxBytes: settings.maxPartitionFetchBytes, endOffset };
      const size = this.#maxDecodedBytes;
      await (this.#lastDecode = this.#lastDecode.then(async () => {
        if (this.#inProgress.size > 1 && this.#countDecodedBytes() >= size) return;
        await buffer.decode(pass, limits, {
          decompressors: settings.decompressors,
          limits: { decompressedBytes: size, budget: size, elements: Infinity },
          replaceInvalidUtf8: true,
        });
        this.#decoded.add(partition);
      }));
      this.onBufferSpace();
    }
    this.#decoded.delete(partition);
    this.#decoded.add(partition);
    turn.deliveredMs = clock.nowMs();
    const isUnchanged = partition.buffer === buffer && !isCancelled();
    if (isUnchanged && this.#mayDeliver(partition, turn.deliveredMs)) {
      while (turn.records.length < count && buffer.canTake()) {
        turn.records.push(partition.take(turn.records.length === 0));
      }
    }
    turn.nextOffset = buffer.position;
    if (turn.records.length > 0) return turn;
    this.endTurn(turn, true);
    return undefined;
  }

  /** Returns why a partition cannot continue. The next loop tries again. */
  #takeError(partition: AssignedPartition): ClientError {
    const { buffer } = partition;
    let { error } = partition;
    if (!error) {
      const unreadable = toBatchError(buffer!.error!.cause as Error, this.#maxDecodedBytes);
      error = describeReadError(partition, unreadable, buffer!.position);
    }
    partition.clearError();
    this.#assignment.onChange();
    return error;
  }
}

/** Distinguishes a damaged batch from one that this consumer is not set up to read. */
function toBatchError(cause: Error, maxBytes: number): ClientError {
  const details = { reason: "UNSUPPORTED_BATCH", cause } as const;
  if (!(cause instanceof DecodeError) || cause.reason === "missing-decompressor") {
    return new ClientError(cause.message, details);
  }
  if (cause.reason !== "limit" && cause.reason !== "limit-memory") {
    const advice = ADVICE.skipRecords;
    return new ClientError(cause.message, { reason: "CORRUPT_BATCH", advice, cause });
  }
  // Only a limit that can be configured is `expected`.
  if (cause.expected === "") return new ClientError(cause.message, details);
  const problem = `decoding its next batch takes more than ${maxBytes} bytes`;
  return new ClientError(problem, { ...details, advice: ADVICE.batchSize });
}

/** The time during which one loop processes the records of one partition. */
export interface Turn {
  readonly partition: AssignedPartition;
  /** The first delivery. */
  readonly records: FetchedRecord[];
  /** The offset after that delivery, and after any transaction markers that follow it. */
  nextOffset: bigint;
  /** Whether its loop has received that delivery. */
  isDelivered?: true;
  readonly startMs: number;
  deliveredMs: number;
}
