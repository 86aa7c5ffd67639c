import type { Accumulator } from "./accumulator.ts";

/**
 * Decides when the callers of `ready` and `sendAll` may add a record to the buffer.
 *
 * 1. They continue one at a time, in the order of their arrival. Each has therefore added its record
 *    before the next is checked.
 * 2. The records of all calls of `sendAll` take at most half of the buffer. Otherwise a long call
 *    would keep it full, and every `send` in the process would fail.
 * 3. They may always have one record in it, so that a stream of sends cannot starve them.
 */
export class Backpressure {
  readonly #accumulator: Accumulator;
  /** Resolves when all callers so far have continued. */
  #queue: Promise<void> = Promise.resolve();
  #queueLength = 0;
  /** How much of the buffer the records of `sendAll` take. */
  #bulkMemory = 0;

  constructor(accumulator: Accumulator) {
    this.#accumulator = accumulator;
  }

  /** Whether `sendAll` may add a record without waiting. */
  get admitsBulk(): boolean {
    return this.#queueLength === 0 && this.#hasBulkSpace();
  }

  /** Counts the memory of a record of `sendAll`. It is negative when the record has settled. */
  addBulkMemory(bytes: number): void {
    this.#bulkMemory += bytes;
  }

  /** Resolves when a `send` would find space, or rejects with what `checkOpen` throws then. */
  waitToSend(checkOpen: () => void): Promise<void> {
    return this.#enqueue(() => !this.#accumulator.isFull, checkOpen);
  }

  /** Calls `add` when `sendAll` may add a record or has stopped. */
  async waitToSendBulk(isStopped: () => boolean, add: () => void): Promise<void> {
    const turn = this.#enqueue(() => isStopped() || this.#hasBulkSpace(), add);
    // The caller must have left the queue, or its next record would have to wait too.
    await this.#queue;
    await turn;
  }

  #hasBulkSpace(): boolean {
    const { isFull, context } = this.#accumulator;
    return this.#bulkMemory === 0 ||
      !isFull && this.#bulkMemory < context.settings.bufferMemory / 2;
  }

  #enqueue(mayContinue: () => boolean, onTurn: () => void): Promise<void> {
    const accumulator = this.#accumulator;
    this.#queueLength++;
    const turn = this.#queue.then(async () => {
      while (!mayContinue()) {
        accumulator.endLinger();
        await accumulator.context.tasks.waitUntil(mayContinue);
      }
      onTurn();
    });
    // This takes one step more than a caller that awaits `turn`, which therefore sends first.
    this.#queue = turn.catch(() => {}).then(() => void this.#queueLength--);
    return turn;
  }
}
