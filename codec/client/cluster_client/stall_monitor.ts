import type { Clock } from "../driver/clock.ts";
import type { ClientError } from "../errors/client_error.ts";
import { type NewEvent, REMINDER_MS } from "./events.ts";

/**
 * Checks on one activity of a client, such as fetching. Returns an error that explains the wait if
 * the activity has made no progress since the time `cutoffAtMs`, and otherwise `undefined`.
 */
export type StallCheck = (cutoffAtMs: number) => ClientError | undefined;

const TICK_MS = 1_000;
const TICKS_UNTIL_STALLED = 10;

/** Returns the `problem` of an error with the reason `STALLED`. */
export function describeStall(durationMs: number): string {
  return `there has been no progress for ${Math.round(durationMs / 1000)} s`;
}

/**
 * Decides whether a client is stalled, which means that something has made no progress for about
 * ten seconds. Both the client's `status()` method and its `stalled` warning rely on this class.
 *
 * Waiting for errors would not be enough, because a frozen broker causes none until a request times
 * out. Instead, each activity registers a check with `watch`, and a timer runs the checks once a
 * second.
 *
 * The ten seconds are counted as ten ticks of that timer. If the process is paused or blocked, it
 * cannot read its sockets, but the timer does not tick either, so the pause is not taken for a
 * stall.
 */
export class StallMonitor {
  readonly #clock: Clock;
  readonly #emit: (event: NewEvent) => void;
  /**
   * The checks, newest first. The first error that they return is the one reported. A newer check
   * usually belongs to one step of a larger task, such as a request that is being retried, so its
   * error is more specific.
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
    const cutoffAtMs = this.#tickedMs.shift()!;
    let error: ClientError | undefined;
    for (const check of this.#checks) error ??= check(cutoffAtMs);
    this.#update(error);
  }

  #update(error: ClientError | undefined): void {
    const nowMs = this.#clock.nowMs();
    let reportedMs = this.#stall?.reportedMs ?? -Infinity;
    if (error && nowMs >= reportedMs + REMINDER_MS) {
      reportedMs = nowMs;
      const cause = error.cause !== undefined && { cause: error.cause };
      this.#emit({ type: "stalled", level: "warn", error, ...cause });
    } else if (!error && this.#stall) {
      const message = `No longer waiting to ${this.#stall.error.action}.`;
      this.#emit({ type: "recovered", level: "info", message });
    }
    this.#stall = error && { error, reportedMs };
  }
}
