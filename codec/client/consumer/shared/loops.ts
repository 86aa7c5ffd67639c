// The ways to read records: with an iterator or with handlers, and one by one or in batches.

import {
  aFunction,
  anInteger,
  type Check,
  required,
  validateOptions,
} from "../../../protocol/options/validate.ts";
import { createBatch } from "../../context/delivered_batches.ts";
import type { FetchedRecord } from "./record.ts";
import type { RecordRequest, RecordSource } from "./record_source.ts";
import { traceHandler } from "./tracing.ts";
import type { ConsumerSettings } from "../options.ts";
import type {
  BatchOptions,
  ConsumerRecord,
  ForEachBatchOptions,
  ForEachOptions,
} from "../types.ts";

const DONE = { done: true, value: undefined } as const;

export const aConcurrency: Check = /* @__PURE__ */ anInteger(1, 10_000);

/** What an application receives at a time. */
export interface Unit<Item> {
  readonly maxRecords: number;
  readonly maxWaitMs: number;
  /** Returns the item for these records, of which there is at least one. */
  toItem(records: readonly FetchedRecord[]): Item;
  /** Ends the work on a turn's item, and returns the next item if that needs no new turn. */
  continueWork<Work>(source: RecordSource<Work>, work: Work): Item | undefined;
}

export const RECORD: Unit<FetchedRecord> = {
  maxRecords: 1,
  maxWaitMs: 0,
  toItem: (records) => records[0]!,
  continueWork: (source, work) => source.continueWork(work),
};

type BatchSettings = Pick<ConsumerSettings, "maxPollRecords" | "clientId" | "groupId">;

const BATCH_OPTIONS =
  /* @__PURE__ */ (() => ({ maxRecords: anInteger(1), maxWaitMs: anInteger(0) }))();

/** Implements `batches`. */
export function iterateBatches<Work>(
  source: RecordSource<Work>,
  settings: BatchSettings,
  options: BatchOptions = {},
): AsyncIterable<ConsumerRecord[]> {
  validateOptions(options, BATCH_OPTIONS);
  const unit = createBatchUnit(settings, options);
  return { [Symbol.asyncIterator]: () => new Loop(source, unit) };
}

/** Implements `forEachBatch`. `checks` adds the options that a share consumer does not have. */
export async function runBatchHandlers<Work>(
  source: RecordSource<Work>,
  settings: BatchSettings,
  handler: (records: ConsumerRecord[]) => unknown,
  options: ForEachBatchOptions = {},
  checks: { readonly signal?: Check } = {},
): Promise<void> {
  validateOptions({ handler }, { handler: required(aFunction) });
  validateOptions(options as object, { ...BATCH_OPTIONS, concurrency: aConcurrency, ...checks });
  const unit = createBatchUnit(settings, options);
  await runHandlers(source, unit, traceHandler(handler, settings), options);
}

function createBatchUnit(settings: BatchSettings, options: BatchOptions): Unit<FetchedRecord[]> {
  const { maxRecords = settings.maxPollRecords, maxWaitMs = 0 } = options;
  return { maxRecords, maxWaitMs, toItem: createBatch, continueWork: () => undefined };
}

/**
 * An iterator that is done with its current item at `next`, and puts it back at `return`. It is not a
 * generator, because a generator's `return` could not end a `next` that is waiting.
 */
export class Loop<Work, Item> implements AsyncIterableIterator<Item, undefined> {
  readonly #source: RecordSource<Work>;
  readonly #unit: Unit<Item>;
  readonly #request: RecordRequest<Work, FetchedRecord[]>;
  #state: "idle" | "waiting" | "ended" = "idle";
  #work: Work | undefined;
  #lastNext: Promise<IteratorResult<Item, undefined>> = Promise.resolve(DONE);

  constructor(source: RecordSource<Work>, unit: Unit<Item>) {
    source.openLoop();
    this.#source = source;
    this.#unit = unit;
    this.#request = {
      maxRecords: unit.maxRecords,
      maxWaitMs: unit.maxWaitMs,
      hasHandler: false,
      concurrency: 1,
      countFreeSlots: () => 1,
      isCancelled: () => this.#state === "ended",
      onWork: (work) => {
        this.#work = work;
        return source.getRecords(work);
      },
    };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<IteratorResult<Item, undefined>> {
    if (!this.#source.isExplicit) return this.#next();
    // A library such as p-map requests several items at once, so the calls are queued.
    const next = () => this.#next();
    this.#lastNext = this.#lastNext.then(next, next);
    return this.#lastNext;
  }

  #next(): Promise<IteratorResult<Item, undefined>> {
    const value = this.#work && this.#state === "idle"
      ? this.#unit.continueWork(this.#source, this.#work)
      : undefined;
    return value ? Promise.resolve({ done: false, value }) : this.#startWork();
  }

  return(): Promise<IteratorResult<Item, undefined>> {
    if (this.#state !== "ended") this.#source.handleLoopEnd();
    this.#state = "ended";
    // In explicit mode, the acknowledgement can follow the end of the loop.
    this.#endWork(!this.#source.isExplicit);
    this.#source.notify();
    return Promise.resolve(DONE);
  }

  async #startWork(): Promise<IteratorResult<Item, undefined>> {
    const source = this.#source;
    if (this.#state === "waiting") {
      throw new TypeError(
        "Cannot request a record before the previous one has arrived, because that would mark it " +
          'as finished. To read ahead, use forEach() or acknowledgementMode: "explicit".',
      );
    }
    if (this.#state === "ended") return DONE;
    this.#state = "waiting";
    let records: FetchedRecord[] | undefined;
    try {
      // The records can be lost between the start of their turn and the end of the await.
      do {
        this.#endWork(false);
        records = (await source.startWork(this.#request))?.filter((it) => !source.isLost(it));
      } while (this.#work && records?.length === 0);
    } catch (cause) {
      source.handleLoopEnd({ cause });
      throw cause;
    } finally {
      this.#state = this.#work ? "idle" : "ended";
    }
    return this.#work ? { done: false, value: this.#unit.toItem(records!) } : DONE;
  }

  #endWork(hasFailed: boolean): void {
    if (this.#work) this.#source.endWork(this.#work, hasFailed);
    this.#work = undefined;
  }
}

/**
 * Starts a turn whenever fewer than `concurrency` are running, and calls the handler for its records.
 * After the first failure, or when the signal has aborted, no record starts. Once the consumer has
 * closed, it no longer waits for handlers.
 */
export async function runHandlers<Work, Item>(
  source: RecordSource<Work>,
  unit: Unit<Item>,
  handler: (item: Item) => unknown,
  { concurrency = 1, ordering, signal }: ForEachOptions,
): Promise<void> {
  const errors: unknown[] = [];
  const isCancelled = () => errors.length > 0 || !!signal?.aborted;
  let runningCount = 0;
  const run = async (work: Work) => {
    const records = source.getRecords(work);
    let item: Item | undefined = unit.toItem(records);
    let hasFailed = false;
    runningCount++;
    try {
      do {
        await handler(item!);
        item = isCancelled() ? undefined : unit.continueWork(source, work);
      } while (item);
    } catch (error) {
      hasFailed = true;
      const failed = Array.isArray(item) ? records : [item as FetchedRecord];
      // The handler may have stopped because of a signal. The new owner gets that record.
      const isLost = failed.some((it) => source.isLost(it));
      source.reportHandlerFailure(failed, error, isLost);
      if (!isLost) errors.push(error);
    }
    runningCount--;
    source.endWork(work, hasFailed);
  };
  const request = {
    maxRecords: unit.maxRecords,
    maxWaitMs: unit.maxWaitMs,
    hasHandler: true,
    concurrency,
    countFreeSlots: () => concurrency - runningCount,
    isCancelled,
    onWork(work: Work) {
      void run(work);
      return true;
    },
  };
  const wake = () => source.notify();

  source.openLoop(ordering);
  signal?.addEventListener("abort", wake);
  await source.runHandlerLoop(async () => {
    try {
      while (await source.startWork(request)) {
        await source.waitUntil(() => runningCount < concurrency);
      }
    } catch (error) {
      errors.push(error);
    }
    source.notify();
    await source.waitUntil(() => runningCount === 0).catch((error) => errors.push(error));
  });
  signal?.removeEventListener("abort", wake);
  if (errors.length === 0) return source.handleLoopEnd();
  source.handleLoopEnd({ cause: errors[0] });
  throw errors[0];
}
