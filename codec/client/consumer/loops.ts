// The three ways to read records: one by one, in batches, and with a handler.

import type { Delivery, Turn } from "./delivery.ts";
import type { FetchedRecord } from "./record.ts";
import type { ConsumerRecord } from "./types.ts";

const DONE = { done: true, value: undefined } as const;

/**
 * An iterator whose current item is finished by `next`, and put back by `return`. It is not a
 * generator, because a generator's `return` could not end a `next` that is waiting.
 */
export class Loop<Item> implements AsyncIterableIterator<Item, undefined> {
  readonly #delivery: Delivery;
  readonly #count: number;
  readonly #toItem: (turn: Turn) => Item;
  readonly #continueTurn: (turn: Turn) => Item | undefined;
  #state: "idle" | "waiting" | "ended" = "idle";
  #turn: Turn | undefined;

  /** Returns a loop over single records. */
  static ofRecords(delivery: Delivery): Loop<FetchedRecord> {
    const continueTurn = (turn: Turn) => delivery.continueTurn(turn);
    return new Loop(delivery, 1, ({ records }) => records[0]!, continueTurn);
  }

  constructor(
    delivery: Delivery,
    count: number,
    toItem: (turn: Turn) => Item,
    continueTurn: (turn: Turn) => Item | undefined = () => undefined,
  ) {
    delivery.checkNewLoop();
    this.#delivery = delivery;
    this.#count = count;
    this.#toItem = toItem;
    this.#continueTurn = continueTurn;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  next(): Promise<IteratorResult<Item, undefined>> {
    const value = this.#turn && this.#state === "idle" ? this.#continueTurn(this.#turn) : undefined;
    return value ? Promise.resolve({ done: false, value }) : this.#startTurn();
  }

  return(): Promise<IteratorResult<Item, undefined>> {
    this.#endTurn(false);
    this.stop();
    return Promise.resolve(DONE);
  }

  /** Ends the loop after its current item. */
  stop(): void {
    this.#state = "ended";
    this.#delivery.notify();
  }

  async #startTurn(): Promise<IteratorResult<Item, undefined>> {
    if (this.#state === "waiting") {
      throw new TypeError(
        "Cannot request a record before the previous one has arrived, because that would mark it " +
          "as finished. To process records concurrently, use forEach().",
      );
    }
    this.#endTurn(true);
    if (this.#state === "ended") return DONE;
    this.#state = "waiting";
    const hasEnded = () => this.#state === "ended";
    try {
      // The partition can be lost between the start of its turn and the end of the await.
      do {
        this.#endTurn(false);
        this.#turn = await this.#delivery.startTurn(this.#count, hasEnded);
      } while (this.#turn?.partition.status === "removed");
    } finally {
      this.#state = this.#turn && !hasEnded() ? "idle" : "ended";
    }
    if (!hasEnded()) return { done: false, value: this.#toItem(this.#turn!) };
    this.#endTurn(false);
    return DONE;
  }

  #endTurn(isFinished: boolean): void {
    if (this.#turn) this.#delivery.endTurn(this.#turn, isFinished);
    this.#turn = undefined;
  }
}

/**
 * Runs a handler in each loop. The first failure stops all loops after their current records. Once
 * the consumer has closed, it no longer waits for handlers.
 */
export async function runLoops(
  delivery: Delivery,
  length: number,
  handler: (record: ConsumerRecord) => unknown,
): Promise<void> {
  const loops = Array.from({ length }, () => Loop.ofRecords(delivery));
  const errors: unknown[] = [];
  const running = Promise.all(loops.map(async (loop) => {
    try {
      for await (const record of loop) {
        try {
          await handler(record);
        } catch (error) {
          // The handler may have stopped because of the signal. The new owner gets the record.
          if (record.signal.aborted) continue;
          // Otherwise another loop could take the record as soon as this one has put it back.
          for (const other of loops) other.stop();
          throw error;
        }
      }
    } catch (error) {
      errors.push(error);
      for (const other of loops) other.stop();
    }
  }));
  await delivery.waitFor(running).catch((error) => errors.push(error));
  if (errors.length > 0) throw errors[0];
}
