import type { FailureDetail } from "../connection/effects.ts";
import { type Disconnected, RejectedLogins } from "../connection/rejected_logins.ts";
import type { FailureReason } from "../machine/failure.ts";

/** Why a connection to a node failed. */
export interface NodeFailure {
  readonly reason: FailureReason;
  readonly detail: FailureDetail;
  /** Whether another attempt is unlikely to help. */
  readonly isFinal: boolean;
}

/** Remembers how the nodes have behaved recently, by node ID. */
export class NodeHealth {
  readonly #lastAttemptsMs = new Map<number, number>();
  readonly #failures = new Map<number, NodeFailure>();
  readonly #down = new Set<number>();
  readonly #failedFinally = new Set<number>();
  readonly #withBadMetadata = new Set<number>();
  readonly #unresponsive = new Set<number>();
  readonly #foreignSinceMs = new Map<number, number>();
  readonly #rejectedLogins = new RejectedLogins();

  /** Whether a node has returned another cluster's metadata since the last update. */
  get hasForeignNode(): boolean {
    return this.#foreignSinceMs.size > 0;
  }

  /** Returns when the last connection attempt started, or when it failed. */
  getLastAttemptMs(nodeId: number): number {
    return this.#lastAttemptsMs.get(nodeId) ?? -Infinity;
  }

  /**
   * Returns the earliest time for the next connection attempt. Without this minimum of one
   * millisecond, a backoff of 0 and an immediate failure would loop without time ever advancing.
   */
  getNextAttemptMs(nodeId: number): number {
    return Math.max(this.getLastAttemptMs(nodeId) + 1, this.#rejectedLogins.getRetryAtMs(nodeId));
  }

  /** Returns whether the node has rejected a login that used to work, and will be tried again. */
  isAwaitingRetry(nodeId: number, nowMs: number): boolean {
    return nowMs < this.#rejectedLogins.getRetryAtMs(nodeId);
  }

  /** Returns the most recent connection failure, unless a connection has become ready since. */
  findFailure(nodeId: number): NodeFailure | undefined {
    return this.#failures.get(nodeId);
  }

  /** Returns whether a connection to the node has failed since any connection last became ready. */
  isDown(nodeId: number): boolean {
    return this.#down.has(nodeId);
  }

  /**
   * Returns whether the node has rejected the credentials since the last call or refresh. It is then
   * not tried again in the background, which could lock the account.
   */
  hasRejectedClient(nodeId: number): boolean {
    const reason = this.#failedFinally.has(nodeId) && this.findFailure(nodeId)?.reason;
    return reason === "AUTH_FAILED" || reason === "SASL_UNSUPPORTED";
  }

  /** Returns whether the node's last metadata was unusable or out of date. Others are tried first. */
  hasBadMetadata(nodeId: number): boolean {
    return this.#withBadMetadata.has(nodeId);
  }

  /** Returns whether a call has waited in vain for the node, and nothing has arrived from it since. */
  isUnresponsive(nodeId: number): boolean {
    return this.#unresponsive.has(nodeId);
  }

  /** Returns since when the node has been returning another cluster's metadata, or `Infinity`. */
  getForeignSinceMs(nodeId: number): number {
    return this.#foreignSinceMs.get(nodeId) ?? Infinity;
  }

  recordBadMetadata(nodeId: number): void {
    this.#withBadMetadata.add(nodeId);
  }

  forgetBadMetadata(): void {
    this.#withBadMetadata.clear();
  }

  recordForeign(nodeId: number, nowMs: number): void {
    if (!this.#foreignSinceMs.has(nodeId)) this.#foreignSinceMs.set(nodeId, nowMs);
  }

  forgetForeign(): void {
    this.#foreignSinceMs.clear();
  }

  recordUnresponsive(nodeId: number): void {
    this.#unresponsive.add(nodeId);
  }

  recordResponse(nodeId: number): void {
    this.#unresponsive.delete(nodeId);
  }

  recordAttempt(nodeId: number, nowMs: number): void {
    this.#lastAttemptsMs.set(nodeId, nowMs);
  }

  recordReady(nodeId: number): void {
    this.#unresponsive.delete(nodeId);
    this.#rejectedLogins.recordReady(nodeId);
    this.#failures.delete(nodeId);
    this.#failedFinally.delete(nodeId);
    for (const id of this.#down) {
      // A bootstrap address of the wrong kind becomes ready before it fails. If that cleared the
      // other addresses, two such addresses would never be reported as down.
      if (id >= 0 || this.findFailure(id)?.reason !== "CLUSTER_MISMATCH") this.#down.delete(id);
    }
  }

  recordFailure(nodeId: number, event: Disconnected, nowMs: number): void {
    const { reason, detail } = event;
    const isFinal = this.#rejectedLogins.recordFailure(nodeId, event, nowMs);
    this.#failures.set(nodeId, { reason, detail, isFinal });
    this.#down.add(nodeId);
    this.recordAttempt(nodeId, nowMs);
    if (reason !== "CLUSTER_MISMATCH") this.#foreignSinceMs.delete(nodeId);
    if (isFinal) this.#failedFinally.add(nodeId);
    else this.#failedFinally.delete(nodeId);
  }

  /** Allows another login, because the application has made a new request. */
  forgetRejections(): void {
    if (this.#failedFinally.size > 0) this.#failedFinally.clear();
  }

  /**
   * Forgets nodes that the cluster no longer has. It leaves the foreign nodes and the rejected
   * logins, or each rebootstrap would start their time limits again.
   */
  forget(nodeIds: Iterable<number>): void {
    const tables = [
      this.#lastAttemptsMs,
      this.#failures,
      this.#down,
      this.#failedFinally,
      this.#withBadMetadata,
      this.#unresponsive,
    ];
    for (const id of nodeIds) for (const table of tables) table.delete(id);
  }
}
