import { formatPartition, type TopicPartition } from "../../cluster/partitions.ts";
import type { Context } from "../../context/context.ts";
import type { ContextSettings } from "../../context/options.ts";
import { ClientError } from "../../errors/client_error.ts";
import type { ConsumerSettings } from "../options.ts";
import type { FetchedRecord } from "./record.ts";
import type { ForEachOptions } from "../types.ts";

/**
 * How long the application may be busy before all turns end. Then the event loop runs too, because a
 * loop over buffered records never waits for I/O, and would hold up the heartbeats.
 */
const MAX_BUSY_MS = 100;

type SourceContext = Context<
  ContextSettings & Pick<ConsumerSettings, "acknowledgementMode" | "maxPollIntervalMs" | "groupId">
>;

/** A record in progress, and when it was delivered. */
export interface Progress extends TopicPartition {
  readonly offset: bigint;
  readonly sinceMs: number;
}

/** What a loop requests from a `RecordSource`. */
export interface RecordRequest<Work, Result> {
  /** The most records of a turn. */
  readonly maxRecords: number;
  /** How long the first record of a turn may wait for the others. */
  readonly maxWaitMs: number;
  /** Whether the loop calls a handler, and so knows when the work on a record has ended. */
  readonly hasHandler: boolean;
  /** How many turns the loop can have at a time. */
  readonly concurrency: number;
  /** How many turns the loop could start now. */
  countFreeSlots(): number;
  isCancelled(): boolean;
  /** Receives the turn as soon as it starts, so that its records cannot be lost in between. */
  onWork(work: Work): Result;
}

/**
 * Hands records to the application's loops, for a consumer or a share consumer. A turn is the time
 * during which a loop, or one handler at a time, has a record or a batch.
 */
export abstract class RecordSource<Work> {
  /** When a loop last received or finished a record. */
  lastActiveMs: number;
  readonly isExplicit: boolean;
  protected readonly waiting: Set<RecordRequest<Work, unknown>> = new Set();
  readonly #context: SourceContext;
  /** For how long there have been turns since the event loop has last run for certain. */
  #busyMs = 0;
  #countedMs = 0;
  #handlerLoopCount = 0;
  /**
   * The pause that lets the event loop run, which all loops share. With a timer each, they would
   * take turns at blocking the sockets.
   */
  #yielding: Promise<void> | undefined;
  /** Set when the consumer stops. The loops end with it. */
  #end: Promise<void> | undefined;
  /** How and when the last loop has ended, if the consumer was still open. */
  #exit:
    | { readonly error: ClientError; readonly hasFailed: boolean; readonly atMs: number }
    | undefined;
  #hasReportedEnd = false;

  constructor(context: SourceContext) {
    this.lastActiveMs = context.clock.nowMs();
    this.#context = context;
    this.isExplicit = context.settings.acknowledgementMode === "explicit";
    context.client.stalls.watch((overdueMs) => {
      const exit = this.#findExit();
      return exit && exit.atMs <= overdueMs ? exit.error : undefined;
    });
  }

  /** Whether the application has received the result of `stop`. */
  get hasReportedEnd(): boolean {
    return this.#hasReportedEnd;
  }

  /** Whether there is no turn. */
  abstract get isIdle(): boolean;
  /** Returns the oldest record that a loop or a handler has. */
  abstract findBusiest(): Progress | undefined;
  /** In explicit mode, returns the record that has waited longest for its acknowledgement. */
  abstract findUnacknowledged(): Progress | undefined;
  /** Is called before a loop's first turn. It throws if the loop cannot start. */
  protected abstract prepareLoop(ordering?: ForEachOptions["ordering"]): void;
  /**
   * Waits for records, and starts a turn with some. Returns `undefined` when the consumer has closed,
   * or when the loop is cancelled.
   *
   * @throws {ClientError} If the consumer or a partition has failed.
   */
  abstract startWork<Result>(request: RecordRequest<Work, Result>): Promise<Result | undefined>;
  /** Returns the records of a turn that has just started, in a new array. */
  abstract getRecords(work: Work): FetchedRecord[];
  /** Returns whether another consumer may have a record by now. */
  abstract isLost(record: FetchedRecord): boolean;
  /**
   * Ends the work on the only record of a turn, and returns the next record if that needs no
   * waiting. Most records take this path. A turn for each would take four times the CPU time.
   */
  abstract continueWork(work: Work): FetchedRecord | undefined;
  /** Ends a turn. If it has failed, its unsettled records are delivered again. */
  abstract endWork(work: Work, hasFailed: boolean): void;

  get isWaiting(): boolean {
    return this.waiting.size > 0;
  }

  get hasLoop(): boolean {
    return !this.isIdle || this.#handlerLoopCount > 0 ||
      [...this.waiting].some((it) => !it.isCancelled());
  }

  get isStopped(): boolean {
    return this.#end !== undefined;
  }

  /** Why no loop is running, if the last one has ended with an error. */
  get loopFailure(): ClientError | undefined {
    const exit = this.#findExit();
    return exit?.hasFailed ? exit.error : undefined;
  }

  /** When the oldest record in progress was delivered, or `Infinity`. */
  get oldestDeliveryMs(): number {
    const oldest = [this.findBusiest(), this.findUnacknowledged()];
    return Math.min(...oldest.map((it) => it?.sinceMs ?? Infinity));
  }

  /** Throws if an acknowledgement is overdue. Otherwise, returns for how many ms none can be. */
  checkAcknowledgements(advice: string): number {
    const { clock, settings: { maxPollIntervalMs } } = this.#context;
    const oldest = this.findUnacknowledged();
    if (!oldest) return maxPollIntervalMs;
    const { topic, partition, offset, sinceMs } = oldest;
    const remainingMs = sinceMs + maxPollIntervalMs - clock.nowMs();
    if (remainingMs > 0) return remainingMs;
    const problem = `offset ${offset} of ${formatPartition(oldest)} was not acknowledged within ` +
      `${maxPollIntervalMs} ms`;
    const details = { action: "continue", advice, topic, partition, offset };
    throw new ClientError(problem, { reason: "NOT_ACKNOWLEDGED", ...details });
  }

  /** @throws {TypeError} If a loop cannot start now. */
  openLoop(ordering?: ForEachOptions["ordering"]): void {
    this.prepareLoop(ordering);
    this.#exit = undefined;
  }

  /**
   * Makes `hasLoop` true while `run` is running. Between two turns, a handler loop neither waits
   * nor has a record.
   */
  async runHandlerLoop(run: () => Promise<void>): Promise<void> {
    this.#handlerLoopCount++;
    await run().finally(() => this.#handlerLoopCount--);
    this.notify();
  }

  /**
   * Names the first record of a handler that has thrown. The error stays out of the message, as it
   * may quote a record.
   */
  reportHandlerFailure(records: readonly FetchedRecord[], cause: unknown, isLost: boolean): void {
    const { topic, partition, offset } = records[0]!;
    const others = records.length > 1 ? `, in a batch of ${records.length} records,` : "";
    const message = `The handler of offset ${offset} of ${
      formatPartition(records[0]!)
    }${others} has thrown.`;
    const level = isLost ? "debug" : "warn";
    this.#context.emit({ type: "handlerFailed", level, message, topic, partition, offset, cause });
  }

  /**
   * Makes the consumer count as stalled until the next loop. Without a `failure`, the loop has been
   * ended by its signal, `break` or an exception, which only a member of a group has reason to report.
   */
  handleLoopEnd(failure?: { readonly cause: unknown }): void {
    const { clock, settings } = this.#context;
    const problem = `its loop has ended${
      failure ? " with an error" : ""
    }, and no other has started`;
    const advice = "Start another loop, or close the consumer.";
    const error = new ClientError(problem, {
      reason: "STALLED",
      action: "consume",
      advice,
      ...failure,
    });
    const isReported = failure || settings.groupId !== undefined;
    this.#exit = isReported ? { error, hasFailed: !!failure, atMs: clock.nowMs() } : undefined;
  }

  #findExit() {
    return this.hasLoop || this.isStopped ? undefined : this.#exit;
  }

  /** Makes the waiting loops check whether they are cancelled, or have something to do. */
  notify(): void {
    this.#context.tasks.notify();
  }

  /** Stops delivering. Each loop ends, or throws, when `end` does. */
  stop(end: Promise<void>): void {
    end.catch(() => {});
    this.#end ??= end;
  }

  /** Waits for a condition, or ends as a loop does if the consumer closes first. */
  async waitUntil(condition: () => boolean): Promise<void> {
    await this.#context.tasks.waitUntil(condition).catch(() => this.reportEnd());
  }

  /** Records that the application has received the result of `stop` from `close`. */
  markEndReported(): void {
    this.#hasReportedEnd = true;
  }

  protected async reportEnd(): Promise<void> {
    this.#hasReportedEnd = true;
    await this.#end;
  }

  /**
   * Adds the time since the last call to `#busyMs`. A call has to precede each change of `isIdle`.
   */
  protected countBusyTime(nowMs: number): void {
    if (!this.isIdle) this.#busyMs += nowMs - this.#countedMs;
    this.#countedMs = nowMs;
  }

  protected mustYield(nowMs: number): boolean {
    this.countBusyTime(nowMs);
    return this.#busyMs >= MAX_BUSY_MS;
  }

  /**
   * Lets the event loop read the sockets. That takes two timers: if other loops block until the first
   * is overdue, it fires before any I/O. `context.tasks.sleep` does not work here, because once it is
   * overdue, any `notify` ends it.
   */
  protected yieldToEventLoop(): Promise<void> {
    return this.#yielding ??= (async () => {
      const { clock, tasks } = this.#context;
      let cancel = () => {};
      const ticks = new Promise<void>((resolve) => {
        cancel = clock.schedule(1, () => cancel = clock.schedule(1, resolve));
      });
      await tasks.waitFor(ticks).catch(() => cancel());
      this.#busyMs = 0;
      this.#countedMs = clock.nowMs();
      this.#yielding = undefined;
    })();
  }
}
