/**
 * A state machine that performs no I/O and reads no clock.
 *
 * To drive one, pass each input to `handle` with the current time, call `poll` until it returns
 * `undefined` and act on each effect, then set a single timer for `deadlineMs`. When the timer
 * fires, pass a `tick`. The same options, seed and inputs always produce the same effects.
 */
export interface Machine<Input, Effect> {
  /**
   * Applies one input, then fires every timer that is due.
   *
   * @param nowMs The time in milliseconds on any monotonic clock. A time earlier than that of the
   *   previous call is treated as equal to it.
   * @throws {TypeError} If the input is malformed. The machine is left unchanged.
   * @throws {RangeError} If `nowMs` is not a number within the range of safe integers.
   */
  handle(input: Input, nowMs: number): CommandResult;
  /** Removes and returns the oldest pending effect, or `undefined` if there is none. */
  poll(): Effect | undefined;
  /** When the machine next needs a `tick`, or `undefined` if no timer is running. */
  readonly deadlineMs: number | undefined;
}

/** The input that only advances the clock. Pass it when `deadlineMs` is reached. */
export interface Tick {
  /** Identifies the input. */
  readonly type: "tick";
}

/** Whether a machine accepted a command. Reports and ticks always return `{ ok: true }`. */
export type CommandResult =
  | {
    readonly ok: true;
    /** For `send`, the correlation ID assigned to the request. */
    readonly correlationId?: number;
  }
  | {
    readonly ok: false;
    /** Why the command was rejected. */
    readonly reason: RejectionReason;
    /** For `BACKOFF` and `THROTTLED`, the time from which the command can be retried. */
    readonly untilMs?: number;
    /** For `UNSUPPORTED_VERSION`, the lowest version that the broker supports. */
    readonly min?: number;
    /** For `UNSUPPORTED_VERSION`, the highest version that the broker supports. */
    readonly max?: number;
  };

/**
 * Why a machine rejected a command. A connection checks a `send` in the order of this table.
 *
 * | Reason | Meaning |
 * | --- | --- |
 * | `CLOSED`, `DRAINING` | The machine has closed, or is closing. |
 * | `NOT_READY` | The connection has not emitted `ready` yet. |
 * | `DUPLICATE_ID` | A request with this `id` is in flight. |
 * | `THROTTLED` | The broker has throttled the client (KIP-219). |
 * | `REAUTHENTICATING` | The SASL session is being renewed (KIP-368). |
 * | `UNCONFIRMED` | A `probe` is in progress, or a response is overdue. |
 * | `UNSUPPORTED_VERSION` | The broker does not support this version of the API. |
 * | `IN_FLIGHT_FULL` | `maxInFlightRequestsPerConnection` has been reached. |
 * | `WRITE_PENDING` | The previous request has not been reported as `flushed`. |
 * | `FRAME_TOO_LARGE` | The request is larger than `receiveMaxFrameBytes`. |
 * | `BACKOFF` | `connect` was called during the reconnect backoff. |
 * | `WRONG_STATE` | The command does not apply in the current state. |
 */
export type RejectionReason =
  | "CLOSED"
  | "DRAINING"
  | "NOT_READY"
  | "DUPLICATE_ID"
  | "THROTTLED"
  | "REAUTHENTICATING"
  | "UNCONFIRMED"
  | "UNSUPPORTED_VERSION"
  | "IN_FLIGHT_FULL"
  | "WRITE_PENDING"
  | "FRAME_TOO_LARGE"
  | "BACKOFF"
  | "WRONG_STATE";

/** The longest delay that `setTimeout` supports. With a longer delay, it fires almost at once. */
export const MAX_TIMEOUT_MS = 2_147_483_647;

/**
 * Returns the delay to pass to `setTimeout` for a machine's deadline: `deadlineMs - nowMs`, rounded
 * up and clamped to the range 1 to 2³¹ − 1. A timer that fires early is harmless; set it again.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { timerDelayMs } from "kafka-wire/client-parts";
 *
 * assert.equal(timerDelayMs(1_500, 1_000), 500);
 * assert.equal(timerDelayMs(1_000, 1_500), 1);
 * ```
 */
export function timerDelayMs(deadlineMs: number, nowMs: number): number {
  return Math.min(Math.max(Math.ceil(deadlineMs - nowMs), 1), MAX_TIMEOUT_MS);
}
