import { exponentialBackoff } from "../machine/backoff.ts";
import type { FailureReason } from "../machine/failure.ts";
import type { Random } from "../machine/random.ts";
import { isRoutine } from "./failure.ts";
import type { ConnectionSettings } from "./options.ts";

/**
 * Counts a connection's attempts and failures. From these counts it computes the connect timeout,
 * the setup timeout and the reconnect backoff, which can grow with each failure.
 */
export class AttemptHistory {
  /** The number of the current or last attempt, counted from 1. */
  attempt = 0;
  /** The number of failures since a request was last accepted. The backoff grows with it. */
  failedAttempts = 0;
  /** The number of consecutive failures during setup. The two timeouts grow with it. */
  setupFailures = 0;
  lastFailure: FailureReason | null = null;
  private readonly options: ConnectionSettings;
  private readonly random: Random;

  constructor(options: ConnectionSettings, random: Random) {
    this.options = options;
    this.random = random;
  }

  /** Counts a new attempt, and returns its number. */
  startAttempt(): number {
    return ++this.attempt;
  }

  recordFailure(reason: FailureReason, duringSetup: boolean): void {
    this.lastFailure = reason;
    if (isRoutine(reason)) return;
    this.failedAttempts++;
    this.setupFailures = duringSetup ? this.setupFailures + 1 : 0;
  }

  recordReady(): void {
    this.setupFailures = 0;
    this.lastFailure = null;
  }

  /**
   * Resets the backoff. `recordReady` does not, because the application may reject a node as soon as
   * it sees the node's API versions, and would then keep reconnecting at the shortest interval.
   */
  recordRequest(): void {
    this.failedAttempts = 0;
  }

  clearFailures(): void {
    this.failedAttempts = this.setupFailures = 0;
    this.lastFailure = null;
  }

  /** Returns the setup timeout for a new attempt, with jitter (KIP-601). */
  nextSetupTimeoutMs(): number {
    const baseMs = this.options.socketConnectionSetupTimeoutMs;
    const maxMs = this.options.socketConnectionSetupTimeoutMaxMs;
    return exponentialBackoff(this.setupFailures, baseMs, maxMs, this.random);
  }

  /** Returns the connect timeout for a new attempt, or `Infinity` if it is disabled. */
  nextConnectTimeoutMs(): number {
    const { connectTimeoutMs: baseMs, connectTimeoutMaxMs: maxMs } = this.options;
    if (baseMs === null) return Infinity;
    return exponentialBackoff(this.setupFailures, baseMs, maxMs, this.random);
  }

  /** Returns the reconnect backoff after the failure that was just recorded (KIP-144). */
  nextBackoffMs(reason: FailureReason): number {
    const { reconnectBackoffMs: baseMs, reconnectBackoffMaxMs: maxMs } = this.options;
    const attempts = isRoutine(reason) ? 0 : this.failedAttempts - 1;
    return exponentialBackoff(attempts, baseMs, maxMs, this.random);
  }
}
