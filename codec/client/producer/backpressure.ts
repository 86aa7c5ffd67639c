import type { Accumulator } from "./accumulator.ts";
import type { Backlog } from "./backlog.ts";

/**
 * How often a waiting caller checks again, because no event reports that a partition has been stuck
 * for long enough not to count.
 */
const RECHECK_MS = 1_000;

/** One call of `sendAll`. */
export interface BulkCall {
  /** How much of the buffer its records take. */
  readonly memory: number;
  /** Whether it takes no more records. */
  readonly isStopped: boolean;
}

/**
 * Decides when the callers of `ready` and `sendAll` may add a record to the buffer. They wait while
 * the buffer is full, and while `Backlog` finds that it would take too long to empty.
 *
 * 1. They continue one at a time, in the order of their arrival. Each has therefore added its record
 *    before the next is checked.
 * 2. The records of all calls of `sendAll` take at most half of the buffer. Otherwise a long call
 *    would keep it full, and every `send` in the process would fail. They wait for that half in a
 *    queue of their own, where they do not hold up `ready`.
 * 3. A call first waits until it holds less than what is left of that half. A call whose partition
 *    is stuck then leaves room for the others, and does not wait in front of them.
 * 4. The calls of `sendAll` may always have one record in the buffer, so that a stream of sends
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

  /** Returns whether a call of `sendAll` may add a record without waiting. */
  admitsBulk(call: BulkCall): boolean {
    return this.#queue.isEmpty && this.#bulkQueue.isEmpty && call.memory < this.#freeBulkMemory &&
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

  /** Calls `add` when a call of `sendAll` may add a record or has stopped. */
  async waitToSendBulk(call: BulkCall, add: () => void): Promise<void> {
    // A call that holds nothing waits only in the queues, where many such calls cost little.
    const isWithinShare = () =>
      call.isStopped || call.memory === 0 || call.memory < this.#freeBulkMemory;
    while (!isWithinShare()) await waitForChange(this.#accumulator, isWithinShare);
    const waitForSpace = () => this.#queue.add(() => call.isStopped || this.#hasBulkSpace, add);
    const turn = this.#bulkQueue.add(
      () => call.isStopped || this.#freeBulkMemory > 0,
      waitForSpace,
    );
    // The caller must have left the queues, or its next record would have to wait too.
    await this.#bulkQueue.drained;
    await turn;
  }

  get #hasSpace(): boolean {
    return !this.#accumulator.isFull && !this.#backlog.isTooLong();
  }

  /** What the calls of `sendAll` have left of their half of the buffer. */
  get #freeBulkMemory(): number {
    return this.#accumulator.context.settings.bufferMemory / 2 - this.#bulkMemory;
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
    this.#length++;
    const turn = this.#drained.then(async () => {
      while (!mayContinue()) await waitForChange(this.#accumulator, mayContinue);
      return onTurn();
    });
    // `#drained` resolves later than `turn`, so a caller that awaits `turn` sends first.
    this.#drained = turn.catch(() => {}).then(() => {
      this.#length--;
    });
    return turn;
  }
}

/** Sends the lingering records to make space, and waits until a condition may hold. */
function waitForChange(accumulator: Accumulator, condition: () => boolean): Promise<unknown> {
  const { clock, tasks } = accumulator.context;
  accumulator.endLinger();
  return tasks.waitUntil(condition, clock.nowMs() + RECHECK_MS);
}
