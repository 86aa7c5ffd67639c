import type { Clock } from "../driver/clock.ts";
import type { ClientError } from "../errors/client_error.ts";
import { type NewEvent, REMINDER_MS } from "./events.ts";

/** Returns the error for some work that has made no progress since `overdueMs`, if there is any. */
export type StallCheck = (overdueMs: number) => ClientError | undefined;

const TICK_MS = 1_000;
const TICKS_UNTIL_STALLED = 10;

/** Returns the `problem` of an error with the reason `STALLED`. */
export function describeStall(durationMs: number): string {
  return `there has been no progress for ${Math.round(durationMs / 1000)} s`;
}

/**
 * Decides whether a client is stalled, for both its status and its warnings. Once a second, it
 * calls the checks that were given to `watch`. It does not wait for errors, because a frozen broker
 * causes none until a timeout.
 *
 * Work is overdue after ten ticks of that timer. Counting ticks instead of seconds leaves out the
 * time in which the process was paused or blocked, and could not read its sockets.
 */
export class StallMonitor {
  readonly #clock: Clock;
  readonly #emit: (event: NewEvent) => void;
  /**
   * The checks, newest first, because a step knows more about its problem than the work that it is
   * part of.
   */
  #checks: readonly StallCheck[] = [];
  /** The times of the latest ticks, oldest first. */
  #tickedMs: number[] = [];
  #stall: { readonly error: ClientError; readonly reportedMs: number } | undefined;
  #cancelTimer = () => {};
  #isClosed = false;

  constructor(clock: Clock, emit: (event: NewEvent) => void) {
    this.#clock = clock;
    this.#emit = emit;
  }

  /** Why the client is stalled, if it is. */
  get error(): ClientError | undefined {
    return this.#stall?.error;
  }

  /** Runs a check every second, until the returned function is called. */
  watch(check: StallCheck): () => void {
    if (this.#checks.length === 0 && !this.#isClosed) {
      this.#tickedMs = [];
      this.#tick();
    }
    this.#checks = [check, ...this.#checks];
    return () => {
      this.#checks = this.#checks.filter((it) => it !== check);
      if (this.#checks.length > 0 || this.#isClosed) return;
      this.#cancelTimer();
      this.#update(undefined);
    };
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelTimer();
  }

  #tick(): void {
    this.#cancelTimer = this.#clock.schedule(TICK_MS, () => this.#tick());
    if (this.#tickedMs.push(this.#clock.nowMs()) <= TICKS_UNTIL_STALLED) return;
    const overdueMs = this.#tickedMs.shift()!;
    let error: ClientError | undefined;
    for (const check of this.#checks) error ??= check(overdueMs);
    this.#update(error);
  }

  #update(error: ClientError | undefined): void {
    const nowMs = this.#clock.nowMs();
    let reportedMs = this.#stall?.reportedMs ?? -Infinity;
    if (error && nowMs >= reportedMs + REMINDER_MS) {
      reportedMs = nowMs;
      this.#emit({ type: "stalled", level: "warn", error });
    } else if (!error && this.#stall) {
      const message = `No longer waiting to ${this.#stall.error.action}.`;
      this.#emit({ type: "recovered", level: "info", message });
    }
    this.#stall = error && { error, reportedMs };
  }
}
