import { OptionsError } from "../../../protocol/options/options_error.ts";
import { formatPartition, type TopicPartition } from "../../cluster/partitions.ts";
import type { Context } from "../../context/context.ts";
import type { ContextSettings } from "../../context/options.ts";
import { ClientError } from "../../errors/client_error.ts";
import { settingError } from "../../machine/options.ts";
import type { ConsumerSettings } from "../options.ts";
import type { FetchedRecord } from "./record.ts";
import type { ForEachOptions } from "../types.ts";

/**
 * How long the application may process records before the consumer pauses the loops and lets the
 * event loop run. A loop over buffered records never waits for I/O, so without the pause no socket
 * would be read and no heartbeat sent. A higher value delays those, and keeps a loop on one
 * partition for longer. A lower value wastes more time, because each pause takes two timers.
 */
const MAX_BUSY_MS = 100;

type SourceContext = Context<
  & ContextSettings
  & Pick<ConsumerSettings, "acknowledgementMode" | "maxPollIntervalMs" | "groupId">
  & Partial<Pick<ConsumerSettings, "partitions">>
>;

/** A record in progress, and when it was delivered. */
export interface Progress extends TopicPartition {
  readonly offset: bigint;
  readonly sinceMs: number;
}

/** What a loop requests from a `RecordSource`. */
export interface RecordRequest<Work, Result> {
  /** The most records that the loop takes at a time. It is 1 unless the loop takes batches. */
  readonly maxRecords: number;
  /** How long a batch that is not full may wait for more records. */
  readonly maxWaitMs: number;
  /**
   * Whether the loop calls a handler, as `forEach` does. The consumer knows when a handler has
   * returned. With an iterator, it only knows when the next record is requested.
   */
  readonly hasHandler: boolean;
  /** How many handlers the loop can run at a time. It is 1 for an iterator. */
  readonly concurrency: number;
  /** Returns how many more handlers the loop could start now. */
  countFreeSlots(): number;
  isCancelled(): boolean;
  /**
   * Receives the `Work` in the same synchronous step in which it starts. If it were passed through
   * a promise, the loop could end in between, and nobody would process or return the records.
   */
  onWork(work: Work): Result;
}

/**
 * Hands records to the application's loops. The subclasses are the consumer's `Delivery` and the
 * share consumer's queue, and the callers are in `loops.ts`.
 *
 * A `Work` stands for the records that one iterator or one handler is processing: a single record
 * or a batch. A loop calls `startWork` to wait for records, `continueWork` to swap a processed
 * record for the next, and `endWork` when it is done. So `forEach` with a concurrency of 10 has up
 * to 10 `Work` objects at a time. Each subclass chooses its own type for them.
 */
export abstract class RecordSource<Work> {
  /** When a loop last received or finished a record. */
  lastActiveMs: number;
  readonly isExplicit: boolean;
  protected readonly waiting: Set<RecordRequest<Work, unknown>> = new Set();
  readonly #context: SourceContext;
  /** For how long records have been in progress since the last `yieldToEventLoop`. */
  #busyMs = 0;
  #countedAtMs = 0;
  #handlerLoopCount = 0;
  /**
   * The current pause of `yieldToEventLoop`. All loops share one pause. If each had its own, one
   * loop could keep the thread busy while another paused, and the sockets would never be read.
   */
  #yielding: Promise<void> | undefined;
  /** Set by `stop`. It settles when the consumer has closed, and the loops then end or throw. */
  #end: Promise<void> | undefined;
  /** How and when the last loop has ended. It is reported as a stall until another loop starts. */
  #exit:
    | { readonly error: ClientError; readonly hasFailed: boolean; readonly atMs: number }
    | undefined;
  #hasReportedEnd = false;

  constructor(context: SourceContext) {
    this.lastActiveMs = context.clock.nowMs();
    this.#context = context;
    this.isExplicit = context.settings.acknowledgementMode === "explicit";
    context.client.stalls.watch((cutoffAtMs) => {
      const exit = this.#findExit();
      return exit && exit.atMs <= cutoffAtMs ? exit.error : undefined;
    });
  }

  /**
   * Whether a loop or `close` has told the application that the consumer has ended, and with what
   * error.
   */
  get hasReportedEnd(): boolean {
    return this.#hasReportedEnd;
  }

  /** Whether no iterator or handler has a record at the moment. */
  abstract get isIdle(): boolean;
  /** Returns the record that an iterator or a handler has been processing for longest. */
  abstract findBusiest(): Progress | undefined;
  /** In explicit mode, returns the record that has waited longest for its acknowledgement. */
  abstract findUnacknowledged(): Progress | undefined;
  /** Is called before a new loop requests records. It throws if the loop cannot start. */
  protected abstract prepareLoop(ordering?: ForEachOptions["ordering"]): void;
  /**
   * Waits for records, starts a `Work` with them, and returns the result of `request.onWork`.
   * Returns `undefined` when the consumer has closed, or when the loop is cancelled.
   *
   * @throws {ClientError} If the consumer or a partition has failed.
   */
  abstract startWork<Result>(request: RecordRequest<Work, Result>): Promise<Result | undefined>;
  /** Returns the records of a `Work` that has just started, in a new array. */
  abstract getRecords(work: Work): FetchedRecord[];
  /**
   * Returns whether this consumer has lost a record, so that another consumer may have it by now.
   */
  abstract isLost(record: FetchedRecord): boolean;
  /**
   * Notes that the application has processed the record of a single-record `Work`. If another
   * record can start without waiting, it becomes the record of that `Work`, and is returned.
   * Otherwise the caller must call `endWork`.
   *
   * This is the fast path, which most records take. Calling `startWork` and `endWork` for each
   * record would take four times the CPU time.
   */
  abstract continueWork(work: Work): FetchedRecord | undefined;
  /**
   * Ends a `Work`. With `hasFailed`, the records that the application has neither finished nor
   * retried are delivered again.
   */
  abstract endWork(work: Work, hasFailed: boolean): void;

  get isWaiting(): boolean {
    return this.waiting.size > 0;
  }

  /** Whether any loop is running, whether it is processing records or waiting for them. */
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

  /**
   * Throws if a record has waited for its acknowledgement for `maxPollIntervalMs`. Otherwise,
   * returns after how many ms to check again.
   */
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

  /**
   * Throws if an iterator could lose records because the application has not chosen when they are
   * finished. A plain loop requests the next record when it has processed the previous one, but a
   * stream does so to fill its buffer, whose records would then be committed. An iterator cannot
   * tell the two apart, so neither mode is a safe default. Manual commits are no exception, because
   * they too pass every record that counts as finished.
   */
  checkMayIterate(): void {
    const { acknowledgementMode, groupId } = this.#context.settings;
    if (acknowledgementMode !== undefined || groupId === undefined) return;
    const message = "pass it to connectConsumer() or connectShareConsumer(), because an iterator " +
      'cannot tell when a record has been processed. Choose "implicit" for a loop that awaits ' +
      'all its work on each record. For a stream or other code that reads ahead, choose "explicit" ' +
      "and call acknowledge(). Or use forEach() or forEachBatch(), which need no mode";
    throw new OptionsError([settingError("REQUIRED", "acknowledgementMode", message)]);
  }

  /** @throws {TypeError} If a loop cannot start now. */
  openLoop(ordering?: ForEachOptions["ordering"]): void {
    this.prepareLoop(ordering);
    this.#exit = undefined;
  }

  /**
   * Runs the loop of `forEach` or `forEachBatch`, and keeps `hasLoop` true until it ends. Otherwise
   * `hasLoop` would briefly be false after the handlers have returned and before the loop requests
   * more records. At that moment a rebalance would stop waiting for acknowledgements, and could
   * hand over a partition while one of its keys is still in progress.
   */
  async runHandlerLoop(run: () => Promise<void>): Promise<void> {
    this.#handlerLoopCount++;
    await run().finally(() => this.#handlerLoopCount--);
    this.notify();
  }

  /**
   * Emits the `handlerFailed` event, which names the first of the handler's records. The text of
   * the error is left out of the event's message, because it may quote the contents of a record.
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
   * Notes that a loop has ended, so that the consumer reports a stall unless another loop starts.
   *
   * Without a `failure`, the application has ended the loop itself: with its signal, with `break`,
   * or with an exception in the body of `for await`. That is reported only for a consumer with a
   * `groupId`, because a group relies on its consumers to keep reading their partitions.
   */
  handleLoopEnd(failure?: { readonly cause: unknown }): void {
    const { clock, settings } = this.#context;
    const problem = `its loop has ended${
      failure ? " with an error" : ""
    }, and no other has started`;
    const advice = settings.partitions && settings.groupId !== undefined
      ? "Start another loop, or close the consumer. If another instance takes over, close it."
      : "Start another loop, or close the consumer.";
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

  /**
   * Stops delivering records. The loops end when `end` resolves, or throw its error if it rejects.
   */
  stop(end: Promise<void>): void {
    end.catch(() => {});
    this.#end ??= end;
  }

  /**
   * Waits for a condition. If the consumer closes first, it returns, or throws the error that has
   * stopped the consumer.
   */
  async waitUntil(condition: () => boolean): Promise<void> {
    await this.#context.tasks.waitUntil(condition).catch(() => this.reportEnd());
  }

  /** Notes that `close`, and not a loop, has told the application how the consumer has ended. */
  markEndReported(): void {
    this.#hasReportedEnd = true;
  }

  protected async reportEnd(): Promise<void> {
    this.#hasReportedEnd = true;
    await this.#end;
  }

  /**
   * Adds the time since the last call to `#busyMs`, if records were in progress. Call it before
   * each change of `isIdle`, or that time is counted for the wrong state.
   */
  protected countBusyTime(nowMs: number): void {
    if (!this.isIdle) this.#busyMs += nowMs - this.#countedAtMs;
    this.#countedAtMs = nowMs;
  }

  protected mustYield(nowMs: number): boolean {
    this.countBusyTime(nowMs);
    return this.#busyMs >= MAX_BUSY_MS;
  }

  /**
   * Pauses until the event loop has had a chance to read the sockets.
   *
   * That takes two timers in a row. If other code keeps the thread busy until the first timer is
   * overdue, it fires before any I/O is handled. `context.tasks.sleep` cannot be used either: once
   * its time has passed, any `notify` ends it, even if the event loop has not run.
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
      this.#countedAtMs = clock.nowMs();
      this.#yielding = undefined;
    })();
  }
}
