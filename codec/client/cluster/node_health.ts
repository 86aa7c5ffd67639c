import { SLOW_LOOKUP } from "../connection/failure.ts";
import { type Disconnected, RejectedLogins } from "../connection/rejected_logins.ts";
import type { FailureReason } from "../machine/failure.ts";
import type { NodeConnection } from "./node_connection.ts";

/** The failures in which no server has responded at an address. */
const NOT_REACHED: readonly FailureReason[] = [
  "DNS_FAILED",
  "CONNECT_REFUSED",
  "UNREACHABLE",
  "CONNECT_TIMEOUT",
];

/**
 * Remembers how each node has behaved recently. `NodeSelector` and `MetadataUpdater` use this to
 * avoid bad nodes. Errors take their causes from `FailureLog` instead.
 *
 * A node is called foreign if it has returned metadata with the ID of another cluster.
 */
export class NodeHealth {
  readonly #lastAttemptsMs = new Map<number, number>();
  readonly #failures = new Map<
    number,
    { reason: FailureReason; isFinal: boolean; isUnreachable: boolean | undefined }
  >();
  readonly #down = new Set<number>();
  readonly #rejecting = new Set<number>();
  readonly #withBadMetadata = new Set<number>();
  readonly #unresponsive = new Set<number>();
  readonly #foreignSinceMs = new Map<number, number>();
  readonly #rejectedLogins = new RejectedLogins();

  /** Whether any node has returned another cluster's metadata since the cache was last updated. */
  get hasForeignNode(): boolean {
    return this.#foreignSinceMs.size > 0;
  }

  /** Returns when the last connection attempt started or, if it has failed, when it failed. */
  getLastAttemptMs(nodeId: number): number {
    return this.#lastAttemptsMs.get(nodeId) ?? -Infinity;
  }

  /**
   * Returns the earliest time for the next connection attempt, which is at least 1 ms after the
   * last attempt. Otherwise, with a backoff of 0 and attempts that fail at once, the client would
   * loop for ever without time advancing.
   */
  getNextAttemptMs(nodeId: number): number {
    return Math.max(this.getLastAttemptMs(nodeId) + 1, this.#rejectedLogins.getRetryAtMs(nodeId));
  }

  /**
   * Returns whether the client is waiting before it tries this node again, because the node has
   * rejected a login that used to work. See `RejectedLogins`.
   */
  isAwaitingRetry(nodeId: number, nowMs: number): boolean {
    return nowMs < this.#rejectedLogins.getRetryAtMs(nodeId);
  }

  /** Returns why the last connection has failed, unless a connection has become ready since. */
  findFailure(nodeId: number): FailureReason | undefined {
    return this.#failures.get(nodeId)?.reason;
  }

  /** Returns whether the node has failed since it was last ready, and was never reached. */
  isUnreachable(nodeId: number): boolean {
    return this.#failures.get(nodeId)?.isUnreachable === true;
  }

  /** Returns whether another attempt is unlikely to cure the node's last failure. */
  hasFailedFinally(nodeId: number): boolean {
    return this.#failures.get(nodeId)?.isFinal === true;
  }

  /**
   * Returns whether a connection to the node has failed with no address left to try, and no
   * connection to any node has become ready since. The cluster emits `allNodesDown` when every node
   * is down.
   */
  isDown(nodeId: number): boolean {
    return this.#down.has(nodeId);
  }

  /**
   * Returns whether the node has rejected the client's credentials since the application last made
   * a call or asked for metadata. Background refreshes do not try such a node again, because
   * repeated failed logins could lock the account.
   */
  hasRejectedClient(nodeId: number): boolean {
    return this.#rejecting.has(nodeId);
  }

  /**
   * Returns whether the node's last metadata response was unusable or out of date. A refresh tries
   * the other nodes first.
   */
  hasBadMetadata(nodeId: number): boolean {
    return this.#withBadMetadata.has(nodeId);
  }

  /**
   * Returns whether the node seems frozen: a call to it has timed out or has waited long for a
   * connection, and nothing has arrived from the node since.
   */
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
    this.#rejecting.delete(nodeId);
    for (const id of this.#down) {
      // A ready connection ends an outage, so no node counts as down any more. The exception is a
      // bootstrap address of the wrong kind, such as a controller in `bootstrap.servers`, whose
      // connection becomes ready and then fails. With two such addresses, connecting to one would
      // remove the other from `#down`, so `allNodesDown` would never be emitted.
      if (id >= 0 || this.findFailure(id) !== "CLUSTER_MISMATCH") this.#down.delete(id);
    }
  }

  recordFailure(connection: NodeConnection, event: Disconnected, nowMs: number): void {
    const { nodeId, hasAnotherAddress } = connection;
    const { reason, phase } = event;
    const isFinal = this.#rejectedLogins.recordFailure(nodeId, event, nowMs);
    // If the connect timeout is longer or turned off, the setup timeout ends the TCP handshake. That
    // marks the node as down, but it is not unreachable until its other addresses have been tried.
    const isSilent = reason === "SETUP_TIMEOUT" && phase === "tcp" && !hasAnotherAddress;
    const wasUnreachable = this.#failures.get(nodeId)?.isUnreachable;
    // A handshake that a slow lookup has left little time for proves nothing either way.
    const isUnreachable = isSilent && event.detail.code === SLOW_LOOKUP
      ? wasUnreachable
      : (NOT_REACHED.includes(reason) || isSilent) && wasUnreachable !== false;
    this.#failures.set(nodeId, { reason, isFinal, isUnreachable });
    // One address that cannot be reached says little about the node. For example, `localhost` can
    // resolve to ::1 first, while the broker listens only on 127.0.0.1.
    if (!hasAnotherAddress || !NOT_REACHED.includes(reason)) this.#down.add(nodeId);
    this.recordAttempt(nodeId, nowMs);
    if (reason !== "CLUSTER_MISMATCH") this.#foreignSinceMs.delete(nodeId);
    const isRejection = reason === "AUTH_FAILED" || reason === "SASL_UNSUPPORTED";
    if (isFinal && isRejection) this.#rejecting.add(nodeId);
    else this.#rejecting.delete(nodeId);
  }

  /**
   * Lets the client try the nodes that have rejected its credentials again. It is called when the
   * application makes a call or asks for metadata. See `hasRejectedClient`.
   */
  forgetRejections(): void {
    if (this.#rejecting.size > 0) this.#rejecting.clear();
  }

  /**
   * Forgets these nodes, because they have left the cluster or the client rebootstraps.
   *
   * Two things are kept for each node: how many logins it has rejected, and how long it has been
   * returning another cluster's ID. The client gives up when either reaches a limit, which would
   * never happen if every rebootstrap reset them.
   */
  forget(nodeIds: Iterable<number>): void {
    const tables = [
      this.#lastAttemptsMs,
      this.#failures,
      this.#down,
      this.#rejecting,
      this.#withBadMetadata,
      this.#unresponsive,
    ];
    for (const id of nodeIds) for (const table of tables) table.delete(id);
  }
}
