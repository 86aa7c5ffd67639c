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
 * Returns the default clock for one client. Unlike `systemClock`, it keeps working if an
 * application's test turns fake timers on or off while the client is open.
 *
 * Such a switch replaces `setTimeout` and `performance`, so the time jumps, and pending timers may
 * never fire. This clock notices the new globals when it is next used. It then continues from its
 * previous time, and schedules its pending timers again.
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
    // `nowMs` detects fake timers by a change of `setTimeout`, but a test might replace only
    // `performance`. We check for that here and not in `nowMs`, because Node's global `performance`
    // is a slow getter, and a consumer calls `nowMs` for every record.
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

/**
 * After a pause of the process, timeouts get a grace period (see `DeadlineTimer.startGraceIfLate`).
 * A deadline that was missed by 200 ms gets 200 ms of grace, and so on, within these limits.
 */
const MIN_GRACE_MS = 5;
const MAX_GRACE_MS = 1000;
/**
 * How many times in a row a grace period is renewed because the process was paused again. Without a
 * limit, nothing would ever time out in a process that is always busy.
 */
const MAX_GRACE_RENEWALS = 3;

/**
 * A timer for a deadline that changes often. When the deadline is postponed, the runtime's timer is
 * left as it is, so the callback may run before the deadline. The code that uses this class must
 * then call `set` again.
 *
 * The class also notices when a deadline was missed because the process was paused. It then starts
 * a grace period, during which its user should not let anything time out.
 */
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

  /** When the latest grace period ends. Nothing should time out before then. */
  get graceEndMs(): number {
    return this.#graceEndMs;
  }

  /**
   * Starts a grace period if the deadline was missed. Returns whether it has started one.
   *
   * A missed deadline means that the process was not running: it was busy, stopped in a debugger or
   * frozen by its platform. When it resumes, the runtime fires timers before it reads sockets. A
   * request would then time out although its response arrived long ago. The grace period gives the
   * runtime time to read that response.
   *
   * A deadline normally gets one grace period. It gets another if the process is paused again
   * during the first, as happens when a short serverless invocation ends.
   */
  startGraceIfLate(nowMs: number): boolean {
    if (nowMs <= this.#deadlineMs) return false;
    // If the deadline is later than `#graceEndMs`, this is its first grace period. Otherwise it has
    // had one already, and gets another only if that ended more than `MAX_GRACE_MS` ago, which
    // shows that the process was paused again.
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
    // Most changes postpone the deadline. We then keep the runtime's timer and let it fire early,
    // instead of replacing it. That saves 8 % of the cost of an awaited send.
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
