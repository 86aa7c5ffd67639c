import type { Clock } from "../driver/clock.ts";
import { ClientError } from "../errors/client_error.ts";
import { timerDelayMs } from "../machine/machine.ts";

/**
 * The background tasks of one producer or consumer, and the one way in which they wait.
 *
 * A part that waits for another passes a condition to `waitUntil`, and a part that changes its state
 * calls `notify`. After `close`, every wait throws, which ends all tasks.
 */
export class Tasks {
  readonly #clock: Clock;
  /** Each checks the condition of one `waitUntil`. */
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

  /** Checks the conditions that others wait for. */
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
      // Timers can fire slightly early.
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
    let checkCount = 0;
    await this.waitUntil(() => ++checkCount > 1, deadlineMs);
  }

  async sleep(delayMs: number): Promise<void> {
    await this.waitUntil(() => false, this.#clock.nowMs() + Math.max(delayMs, 1));
  }

  /** Like `promise`, but rejects on `close`, and resolves to `false` at the deadline. */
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
