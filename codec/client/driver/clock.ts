import { aFunction, type Check } from "../../protocol/options/validate.ts";
import { timerDelayMs } from "../machine/machine.ts";

/** A source of time and timers. Tests can pass a `VirtualClock` from `kafka-wire/testing`. */
export interface Clock {
  /** Returns a monotonic time in milliseconds, like `performance.now()`. */
  nowMs(): number;
  /**
   * Calls `callback` once after `delayMs` milliseconds (1 to 2147483647).
   *
   * @returns A function that cancels the timer, and does nothing once the timer has fired.
   */
  schedule(delayMs: number, callback: () => void): () => void;
}

/** The runtime's monotonic clock and timers. */
export const systemClock: Clock = {
  nowMs: () => performance.now(),
  schedule(delayMs, callback) {
    const timer = setTimeout(callback, delayMs);
    const clear = clearTimeout; // Fake timers may replace the global in the meantime.
    return () => clear(timer);
  },
};

/**
 * Returns a clock for one client, which survives a test that turns fake timers on or off. That
 * makes `performance.now()` jump, and pending timers may never fire. When the clock next notices,
 * it continues from the time that it had, and sets those timers again.
 */
export function createClientClock(): Clock {
  const timers = new Set<{ readonly atMs: number; readonly fire: () => void; cancel(): void }>();
  let globals = { setTimeout, performance };
  let offsetMs = 0;
  const adoptGlobals = (): void => {
    offsetMs += globals.performance.now() - performance.now();
    globals = { setTimeout, performance };
    for (const timer of timers) {
      timer.cancel();
      timer.cancel = systemClock.schedule(timerDelayMs(timer.atMs, nowMs()), timer.fire);
    }
  };
  const nowMs = (): number => {
    if (globals.setTimeout !== setTimeout) adoptGlobals();
    return globals.performance.now() + offsetMs;
  };
  const schedule: Clock["schedule"] = (delayMs, callback) => {
    // A test may fake `performance` alone. `nowMs` does not check for that, because Node's global
    // `performance` is a slow getter, and a consumer reads the clock for every record.
    if (globals.performance !== performance) adoptGlobals();
    const fire = () => {
      if (timers.delete(timer)) callback();
    };
    const timer = { atMs: nowMs() + delayMs, fire, cancel: systemClock.schedule(delayMs, fire) };
    timers.add(timer);
    return () => {
      if (timers.delete(timer)) timer.cancel();
    };
  };
  return { nowMs, schedule };
}

export const aClock: Check = {
  expected: "a clock with nowMs() and schedule() methods",
  test: (value) => aFunction.test(Object(value).nowMs) && aFunction.test(Object(value).schedule),
};

/** Resolves after `delayMs`, or as soon as the signal aborts. */
export function sleep(clock: Clock, delayMs: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const wake = () => {
      cancel();
      signal?.removeEventListener("abort", wake);
      resolve();
    };
    const cancel = clock.schedule(delayMs, wake);
    signal?.addEventListener("abort", wake);
  });
}

/** The grace period for a deadline is as long as the deadline was missed by, within these limits. */
const MIN_GRACE_MS = 5;
const MAX_GRACE_MS = 1000;
/**
 * How often a grace period starts again. Without a limit, nothing would ever time out in a process
 * that is always busy.
 */
const MAX_GRACE_RENEWALS = 3;

/** A timer for a deadline that changes often. It may fire early, but never late. */
export class DeadlineTimer {
  readonly #clock: Clock;
  readonly #callback: () => void;
  #deadlineMs = Infinity;
  #armedForMs = Infinity;
  #cancel: () => void = () => {};
  #graceEndMs = -Infinity;
  #graceRenewals = 0;

  constructor(clock: Clock, callback: () => void) {
    this.#clock = clock;
    this.#callback = callback;
  }

  /** Until when the owner of this timer should not act on its timeouts. */
  get graceEndMs(): number {
    return this.#graceEndMs;
  }

  /**
   * Starts a grace period if the deadline was missed, and returns whether it has.
   *
   * A missed deadline means that the process was not running: it was busy, stopped in a debugger or
   * frozen by its platform. Runtimes fire timers before they read sockets, so what a timeout waits
   * for may have happened long ago. Each deadline gets one grace period to find out, unless the
   * process is paused again before that has ended, as a short serverless invocation is.
   */
  startGraceIfLate(nowMs: number): boolean {
    if (nowMs <= this.#deadlineMs) return false;
    if (this.#deadlineMs > this.#graceEndMs) this.#graceRenewals = 0;
    else if (nowMs <= this.#graceEndMs + MAX_GRACE_MS) return false;
    else if (++this.#graceRenewals > MAX_GRACE_RENEWALS) return false;
    const latenessMs = nowMs - this.#deadlineMs;
    this.#graceEndMs = nowMs + Math.min(Math.max(latenessMs, MIN_GRACE_MS), MAX_GRACE_MS);
    return true;
  }

  /** Sets the deadline. `Infinity` cancels the timer. */
  set(deadlineMs: number): void {
    this.#deadlineMs = deadlineMs;
    // Most changes postpone the deadline. Keeping the earlier timer saves 8 % of an awaited send.
    if (deadlineMs >= this.#armedForMs && deadlineMs !== Infinity) return;
    this.#cancel();
    this.#armedForMs = deadlineMs;
    if (deadlineMs === Infinity) return;
    this.#cancel = this.#clock.schedule(timerDelayMs(deadlineMs, this.#clock.nowMs()), () => {
      this.#armedForMs = Infinity;
      this.#callback();
    });
  }
}
