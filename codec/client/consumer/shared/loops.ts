// The three ways to read records: one by one, in batches, and with a handler.

import type { FetchedRecord } from "./record.ts";
import type { RecordRequest, RecordSource } from "./record_source.ts";
import type { ConsumerRecord, ForEachOptions } from "../types.ts";

const DONE = { done: true, value: undefined } as const;

/**
 * An iterator that is done with its current item at `next`, and puts it back at `return`. It is not a
 * generator, because a generator's `return` could not end a `next` that is waiting.
 */
export class Loop<Turn, Item> implements AsyncIterableIterator<Item, undefined> {
  readonly #source: RecordSource<Turn>;
  readonly #request: RecordRequest<Turn, Item>;
  readonly #continueTurn: (turn: Turn) => Item | undefined;
  #state: "idle" | "waiting" | "ended" = "idle";
  #turn: Turn | undefined;
  #lastNext: Promise<IteratorResult<Item, undefined>> = Promise.resolve(DONE);

  /** Returns a loop over single records. */
  static ofRecords<Turn>(source: RecordSource<Turn>): Loop<Turn, FetchedRecord> {
    const continueTurn = (turn: Turn) => source.continueTurn(turn);
    return new Loop(source, 1, (turn) => source.getRecord(turn), continueTurn);
  }

  constructor(
    source: RecordSource<Turn>,
    maxRecords: number,
    toItem: (turn: Turn) => Item,
    continueTurn: (turn: Turn) => Item | undefined = () => undefined,
  ) {
    source.openLoop();
    this.#source = source;
    this.#continueTurn = continueTurn;
    this.#request = {
      maxRecords,
      hasHandler: false,
      countFreeSlots: () => 1,
      isCancelled: () => this.#state === "ended",
      onTurn: (turn) => toItem(this.#turn = turn),
    };
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<IteratorResult<Item, undefined>> {
    if (!this.#source.isExplicit) return this.#next();
    // A library such as p-map requests several at once.
    const next = () => this.#next();
    return this.#lastNext = this.#lastNext.then(next, next);
  }

  #next(): Promise<IteratorResult<Item, undefined>> {
    const value = this.#turn && this.#state === "idle" ? this.#continueTurn(this.#turn) : undefined;
    return value ? Promise.resolve({ done: false, value }) : this.#startTurn();
  }

  return(): Promise<IteratorResult<Item, undefined>> {
    if (this.#state !== "ended") this.#source.handleLoopEnd();
    this.#state = "ended";
    // In explicit mode, the acknowledgement can follow the end of the loop.
    this.#endTurn(!this.#source.isExplicit);
    this.#source.notify();
    return Promise.resolve(DONE);
  }

  async #startTurn(): Promise<IteratorResult<Item, undefined>> {
    if (this.#state === "waiting") {
      throw new TypeError(
        "Cannot request a record before the previous one has arrived, because that would mark it " +
          'as finished. To read ahead, use forEach() or acknowledgementMode: "explicit".',
      );
    }
    if (this.#state === "ended") return DONE;
    this.#state = "waiting";
    let value: Item | undefined;
    try {
      // The records can be lost between the start of their turn and the end of the await.
      do {
        this.#endTurn(false);
        value = await this.#source.startTurn(this.#request);
      } while (this.#turn && this.#source.isLost(this.#turn));
    } catch (cause) {
      this.#source.handleLoopEnd({ cause });
      throw cause;
    } finally {
      this.#state = this.#turn ? "idle" : "ended";
    }
    return this.#turn ? { done: false, value: value! } : DONE;
  }

  #endTurn(hasFailed: boolean): void {
    if (this.#turn) this.#source.endTurn(this.#turn, hasFailed);
    this.#turn = undefined;
  }
}

/**
 * Starts a turn whenever fewer than `concurrency` are running, and calls the handler for its records.
 * After the first failure, no record starts. Once the consumer has closed, it no longer waits for
 * handlers.
 */
export async function runHandlers<Turn>(
  source: RecordSource<Turn>,
  handler: (record: ConsumerRecord) => unknown,
  { concurrency = 1, ordering }: ForEachOptions,
): Promise<void> {
  const errors: unknown[] = [];
  const isCancelled = () => errors.length > 0;
  let runningCount = 0;
  const run = async (turn: Turn) => {
    let record: FetchedRecord | undefined = source.getRecord(turn);
    let hasFailed = false;
    runningCount++;
    try {
      do await handler(record!); while (!isCancelled() && (record = source.continueTurn(turn)));
    } catch (error) {
      hasFailed = true;
      source.reportHandlerFailure(record!, error);
      // The handler may have stopped because of the signal. The new owner gets the record.
      if (!record!.signal.aborted) errors.push(error);
    }
    runningCount--;
    source.endTurn(turn, hasFailed);
  };
  const request = {
    maxRecords: 1,
    hasHandler: true,
    countFreeSlots: () => concurrency - runningCount,
    isCancelled,
    onTurn(turn: Turn) {
      void run(turn);
      return true;
    },
  };

  source.openLoop(ordering);
  try {
    while (await source.startTurn(request)) {
      await source.waitUntil(() => runningCount < concurrency);
    }
  } catch (error) {
    errors.push(error);
  }
  source.notify();
  await source.waitUntil(() => runningCount === 0).catch((error) => errors.push(error));
  if (errors.length === 0) return;
  source.handleLoopEnd({ cause: errors[0] });
  throw errors[0];
}
