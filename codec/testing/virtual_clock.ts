import type { Clock } from "../client/driver/clock.ts";
import { pendingScramProofs } from "../client/sasl/scram_proofs.ts";
import { aFunction, aNumber, validateOptions } from "../protocol/options/validate.ts";
import { bisect } from "./bisect.ts";

/** The longest delay that `setTimeout` supports. */
const MAX_DELAY_MS = 2_147_483_647;
/** The code under test counts as idle after this many microtask turns without using the clock. */
const IDLE_TURNS = 100;
const MAX_TURNS = 10_000_000;
const ONE_HOUR_MS = 3_600_000;

/**
 * A clock that advances only when the test advances it, so that timeouts take no real time.
 *
 * Pass the same clock to the client and to `memoryDial()`, and wrap every awaited call in
 * {@linkcode VirtualClock.run}. Otherwise virtual time never advances and the test can hang.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { VirtualClock } from "kafka-wire/testing";
 *
 * const clock = new VirtualClock();
 * await clock.run(new Promise<void>((resolve) => clock.schedule(20_000, resolve)));
 * assert.equal(clock.nowMs(), 20_000);
 * ```
 */
export class VirtualClock implements Clock {
  readonly #customSettle: (() => Promise<void>) | undefined;
  /** Sorted so that the next timer is last. */
  readonly #timers: { readonly dueMs: number; readonly callback: () => void }[] = [];
  #nowMs: number;
  #useCount = 0;

  /**
   * Creates a clock.
   *
   * @param options `nowMs` is the initial time (default 0). `settle` waits for pending work before
   * time advances. The default waits only for microtasks and SCRAM, which is enough for this
   * library's clients and fakes. If your code awaits real I/O or `crypto.subtle`, pass a function
   * such as `() => new Promise((resolve) => setTimeout(resolve, 1))`.
   * @throws {OptionsError} If an option is unknown or invalid.
   */
  constructor(
    options: {
      readonly nowMs?: number | undefined;
      readonly settle?: (() => Promise<void>) | undefined;
    } = {},
  ) {
    validateOptions(options, { nowMs: aNumber(-Infinity), settle: aFunction });
    this.#nowMs = options.nowMs ?? 0;
    this.#customSettle = options.settle;
  }

  /** The number of scheduled timers. Use it to check that a client does not leak any. */
  get pending(): number {
    return this.#timers.length;
  }

  /** Returns the virtual time in milliseconds. */
  nowMs(): number {
    this.#useCount++;
    return this.#nowMs;
  }

  /**
   * Calls `callback` once after `delayMs`. Timers that are due together fire in scheduling order.
   *
   * @returns A function that cancels the timer.
   * @throws {RangeError} If the delay is outside 1 to 2,147,483,647, the range of `setTimeout`.
   */
  schedule(delayMs: number, callback: () => void): () => void {
    this.#useCount++;
    if (!(delayMs >= 1 && delayMs <= MAX_DELAY_MS)) {
      throw new RangeError(`The delay must be from 1 to ${MAX_DELAY_MS} ms, but is ${delayMs}.`);
    }
    const timer = { dueMs: this.#nowMs + delayMs, callback };
    this.#timers.splice(this.#findIndex(timer.dueMs), 0, timer);
    return () => {
      const index = this.#timers.indexOf(timer, this.#findIndex(timer.dueMs));
      if (index >= 0) this.#timers.splice(index, 1);
    };
  }

  /**
   * Advances time by `ms` milliseconds. Fires due timers in order and lets promises settle between
   * them. If a timer throws, time stops at that timer and the returned promise rejects.
   *
   * @throws {RangeError} If `ms` is negative.
   */
  async advance(ms: number): Promise<void> {
    if (!(ms >= 0)) throw new RangeError(`Cannot advance by ${ms} ms: time cannot go backwards.`);
    const untilMs = this.#nowMs + ms;
    await this.#settle();
    while (this.#fireNext(untilMs)) await this.#settle();
    this.#nowMs = Math.max(this.#nowMs, untilMs); // A concurrent call may have advanced further.
    await this.#settle();
  }

  /**
   * Advances time from timer to timer until `promise` settles, and returns its result.
   *
   * @param withinMs The maximum virtual time to spend. Default one hour.
   * @throws {Error} If the promise is still pending after `withinMs`, or no timer is left.
   */
  async run<T>(promise: Promise<T>, withinMs: number = ONE_HOUR_MS): Promise<T> {
    let isSettled = false;
    const markSettled = () => {
      isSettled = true;
    };
    promise.then(markSettled, markSettled);
    const untilMs = this.#nowMs + withinMs;
    await this.#settle();
    while (!isSettled) {
      if (!this.#fireNext(untilMs)) {
        throw new Error(
          this.pending > 0
            ? `The promise did not settle within ${withinMs} ms of virtual time.`
            : "The promise is pending but no timer is scheduled. If it waits for real I/O, " +
              "set the clock's `settle` option.",
        );
      }
      await this.#settle();
    }
    return await promise;
  }

  /**
   * Fires the next timer that is due by `untilMs`, or else advances to that time. Returns whether a
   * timer fired. It does not wait for promises, so it suits only the state machines.
   *
   * @internal
   */
  step(untilMs: number): boolean {
    if (this.#fireNext(untilMs)) return true;
    if (untilMs !== Infinity) this.#nowMs = Math.max(this.#nowMs, untilMs);
    return false;
  }

  /** Fires the next timer if it is due by `untilMs`, and returns whether it did. */
  #fireNext(untilMs: number): boolean {
    const timer = this.#timers.at(-1);
    if (!timer || timer.dueMs > untilMs) return false;
    this.#timers.pop();
    this.#nowMs = timer.dueMs;
    timer.callback();
    return true;
  }

  async #settle(): Promise<void> {
    if (this.#customSettle) return await this.#customSettle();
    for (let idleTurns = 0, turns = 0; idleTurns < IDLE_TURNS; turns++) {
      if (turns > MAX_TURNS) {
        throw new Error("Cannot advance virtual time: the code is in an endless promise loop.");
      }
      const useCount = this.#useCount;
      if (pendingScramProofs.size > 0) {
        await Promise.allSettled(pendingScramProofs);
        this.#useCount++;
      }
      await undefined;
      idleTurns = this.#useCount === useCount ? idleTurns + 1 : 0;
    }
  }

  /** Returns the index of the first timer that is due by `dueMs`. */
  #findIndex(dueMs: number): number {
    return bisect(this.#timers, (timer) => timer.dueMs > dueMs);
  }
}
