import type { Accumulator } from "./accumulator.ts";
import type { Backlog } from "./backlog.ts";

/**
 * How often a waiting caller checks again, because no event reports that a partition has been stuck
 * for long enough not to count.
 */
const RECHECK_MS = 1_000;

/**
 * Decides when the callers of `ready` and `sendAll` may add a record to the buffer. They wait while
 * the buffer is full, and while `Backlog` finds that it would take too long to empty.
 *
 * 1. They continue one at a time, in the order of their arrival. Each has therefore added its record
 *    before the next is checked.
 * 2. The records of all calls of `sendAll` take at most half of the buffer. Otherwise a long call
 *    would keep it full, and every `send` in the process would fail. They wait for that half in a
 *    queue of their own, where they do not hold up `ready`.
 * 3. The calls of `sendAll` may always have one record in the buffer, so that a stream of sends
 *    cannot starve them.
 */
export class Backpressure {
  readonly #accumulator: Accumulator;
  readonly #backlog: Backlog;
  readonly #queue: CallerQueue;
  readonly #bulkQueue: CallerQueue;
  /** How much of the buffer the records of `sendAll` take. */
  #bulkMemory = 0;

  constructor(accumulator: Accumulator, backlog: Backlog) {
    this.#accumulator = accumulator;
    this.#backlog = backlog;
    this.#queue = new CallerQueue(accumulator);
    this.#bulkQueue = new CallerQueue(accumulator);
  }

  /** Whether `sendAll` may add a record without waiting. */
  get admitsBulk(): boolean {
    return this.#queue.isEmpty && this.#bulkQueue.isEmpty && this.#isWithinHalf &&
      this.#hasBulkSpace;
  }

  /**
   * Counts the memory of a record of `sendAll`. `bytes` is negative when the record has settled.
   */
  addBulkMemory(bytes: number): void {
    this.#bulkMemory += bytes;
  }

  /** Resolves when a `send` would find space, or rejects with what `checkOpen` throws then. */
  waitToSend(checkOpen: () => void): Promise<void> {
    return this.#queue.add(() => this.#hasSpace, checkOpen);
  }

  /** Calls `add` when `sendAll` may add a record or has stopped. */
  async waitToSendBulk(isStopped: () => boolean, add: () => void): Promise<void> {
    const waitForSpace = () => this.#queue.add(() => isStopped() || this.#hasBulkSpace, add);
    const turn = this.#bulkQueue.add(() => isStopped() || this.#isWithinHalf, waitForSpace);
    // The caller must have left the queues, or its next record would have to wait too.
    await this.#bulkQueue.drained;
    await turn;
  }

  get #hasSpace(): boolean {
    return !this.#accumulator.isFull && !this.#backlog.isTooLong();
  }

  get #isWithinHalf(): boolean {
    return this.#bulkMemory < this.#accumulator.context.settings.bufferMemory / 2;
  }

  get #hasBulkSpace(): boolean {
    return this.#bulkMemory === 0 || this.#hasSpace;
  }
}

/** Lets callers continue one at a time, each when its condition holds. */
class CallerQueue {
  readonly #accumulator: Accumulator;
  #drained: Promise<void> = Promise.resolve();
  #length = 0;

  constructor(accumulator: Accumulator) {
    this.#accumulator = accumulator;
  }

  get isEmpty(): boolean {
    return this.#length === 0;
  }

  /** Resolves when all callers so far have continued. */
  get drained(): Promise<void> {
    return this.#drained;
  }

  add(mayContinue: () => boolean, onTurn: () => Promise<void> | void): Promise<void> {
    const accumulator = this.#accumulator;
    const { clock, tasks } = accumulator.context;
    this.#length++;
    const turn = this.#drained.then(async () => {
      while (!mayContinue()) {
        accumulator.endLinger();
        await tasks.waitUntil(mayContinue, clock.nowMs() + RECHECK_MS);
      }
      return onTurn();
    });
    // `#drained` resolves later than `turn`, so a caller that awaits `turn` sends first.
    this.#drained = turn.catch(() => {}).then(() => {
      this.#length--;
    });
    return turn;
  }
}
