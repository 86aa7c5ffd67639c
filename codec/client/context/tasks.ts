import type { Clock } from "../driver/clock.ts";
import { ClientError } from "../errors/client_error.ts";
import { timerDelayMs } from "../machine/machine.ts";

/**
 * Runs the background tasks of one producer or consumer, and lets them wait for each other.
 *
 * It works like a condition variable. Code that has to wait passes a condition to `waitUntil`, and
 * code that changes any state calls `notify`, which checks all those conditions. After `close`,
 * every wait throws, so all tasks end without having to check for that themselves.
 */
export class Tasks {
  readonly #clock: Clock;
  /** One function for each pending `waitUntil`, which checks its condition and its deadline. */
  readonly #waiters = new Set<(nowMs: number) => void>();
  readonly #cleanups: (() => void)[] = [];
  readonly #failureListeners: ((error: unknown) => void)[] = [];
  #isClosed = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Runs a task in the background, and passes its error to `fail`. */
  spawn(task: () => Promise<unknown>): void {
    task().catch((error) => {
      if (!this.#isClosed) this.fail(error);
    });
  }

  /** Reports that the client cannot continue. */
  fail(error: unknown): void {
    for (const listener of this.#failureListeners) listener(error);
  }

  observeFailures(listener: (error: unknown) => void): void {
    this.#failureListeners.push(listener);
  }

  /** Checks the condition of every pending `waitUntil`. Call it after a change of state. */
  notify(): void {
    const nowMs = this.#clock.nowMs();
    for (const check of this.#waiters) check(nowMs);
  }

  /**
   * Resolves to `true` when `condition` holds, or to `false` at the deadline. Other code can run
   * before the caller resumes, so the condition may no longer hold by then.
   */
  waitUntil(condition: () => boolean, deadlineMs: number = Infinity): Promise<boolean> {
    return new Promise((resolve, reject) => {
      let cancelTimer = () => {};
      const check = (nowMs: number) => {
        const holds = !this.#isClosed && condition();
        if (!holds && !this.#isClosed && nowMs < deadlineMs) return false;
        cancelTimer();
        this.#waiters.delete(check);
        if (this.#isClosed) reject(new ClientError("the client is closed", { reason: "CLOSED" }));
        else resolve(holds);
        return true;
      };
      // A timer can fire slightly early, and is then set again for the remaining time.
      const checkOrSetTimer = () => {
        const nowMs = this.#clock.nowMs();
        if (check(nowMs) || deadlineMs === Infinity) return;
        cancelTimer = this.#clock.schedule(timerDelayMs(deadlineMs, nowMs), checkOrSetTimer);
      };
      this.#waiters.add(check);
      checkOrSetTimer();
    });
  }

  /** Resolves after the next `notify`, or at the deadline. */
  async waitForNotify(deadlineMs: number): Promise<void> {
    // `waitUntil` checks the condition once at the start, so the second check is the `notify`.
    let checkCount = 0;
    await this.waitUntil(() => ++checkCount > 1, deadlineMs);
  }

  async sleep(delayMs: number): Promise<void> {
    await this.waitUntil(() => false, this.#clock.nowMs() + Math.max(delayMs, 1));
  }

  /**
   * Waits for `promise`, and resolves to `true` when it is fulfilled, or to `false` at the
   * deadline. It rejects if `promise` rejects, or on `close`.
   */
  async waitFor(promise: PromiseLike<unknown>, deadlineMs: number = Infinity): Promise<boolean> {
    let isSettled = false;
    const settle = () => {
      isSettled = true;
      this.notify();
    };
    promise.then(settle, settle);
    if (!await this.waitUntil(() => isSettled, deadlineMs)) return false;
    await promise;
    return true;
  }

  onClose(cleanup: () => void): void {
    this.#cleanups.push(cleanup);
  }

  close(): void {
    this.#isClosed = true;
    for (const cleanup of this.#cleanups.splice(0)) cleanup();
    this.notify();
  }
}
