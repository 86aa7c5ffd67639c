import type { ConnectionEvent } from "./effects.ts";
import { isRetriable } from "./failure.ts";

export type Disconnected = Extract<ConnectionEvent, { readonly type: "disconnected" }>;

/**
 * How long to wait before trying a node again after it has rejected a login: 500 ms after the first
 * rejection, and so on. There are only six retries, because repeated failed logins can lock an
 * account.
 */
const DELAYS_MS = [500, 1_000, 2_000, 4_000, 8_000, 16_000];

/**
 * Decides for one client whether a failed connection is worth another attempt.
 *
 * If credentials or a certificate have never worked, the options are probably wrong, so the first
 * rejection is final. If they have worked before, the cause is more often temporary: the broker
 * limits logins, has just started, or is getting a new certificate. The node is then tried again
 * after each of `DELAYS_MS`, and the rejection is final only if all those attempts fail.
 */
export class RejectedLogins {
  /**
   * By node ID, the number of rejections since the node last accepted a login, and when to try it
   * again. The map is empty until some node has accepted a login.
   */
  readonly #nodes = new Map<number, { count: number; retryAtMs: number }>();

  /** Returns the earliest time for the next attempt. */
  getRetryAtMs(nodeId: number): number {
    return this.#nodes.get(nodeId)?.retryAtMs ?? -Infinity;
  }

  recordReady(nodeId: number): void {
    this.#nodes.set(nodeId, { count: 0, retryAtMs: -Infinity });
  }

  /** Returns whether the failure is final, so that the calls that wait for the node must fail. */
  recordFailure(nodeId: number, { reason, phase }: Disconnected, nowMs: number): boolean {
    if (isRetriable(reason)) return false;
    // Credentials are valid for a whole cluster, so a login at any node shows that they have
    // worked. Certificates and SASL mechanisms are configured per node, so they must have worked at
    // this node. AUTH_FAILED in the `ready` phase is not a rejected login. It means that an ACL
    // denies access to the cluster, which is always final.
    const hasWorked = reason === "AUTH_FAILED"
      ? this.#nodes.size > 0 && phase !== "ready"
      : this.#nodes.has(nodeId) && (reason === "TLS_IDENTITY" || reason === "SASL_UNSUPPORTED");
    if (!hasWorked) return true;
    // The client can have several connections to a node. If one is rejected while we are still
    // waiting after the rejection of another, do not count it again.
    if (nowMs < this.getRetryAtMs(nodeId)) return false;
    const count = this.#nodes.get(nodeId)?.count ?? 0;
    if (count === DELAYS_MS.length) return true;
    this.#nodes.set(nodeId, { count: count + 1, retryAtMs: nowMs + DELAYS_MS[count]! });
    return false;
  }
}
