import type { ConnectionEvent } from "./effects.ts";
import { isRetriable } from "./failure.ts";

export type Disconnected = Extract<ConnectionEvent, { readonly type: "disconnected" }>;

/** The delays between a node's rejections. They are few, because failed logins can lock an account. */
const DELAYS_MS = [500, 1_000, 2_000, 4_000, 8_000, 16_000];

/**
 * Decides for one client whether a failed connection is worth another attempt.
 *
 * Credentials or a certificate that are rejected from the start are a mistake in the options. Once
 * they have worked, the cause is more often a broker that limits logins, has just started or is
 * getting a new certificate. Such a rejection is final only when it has outlasted `DELAYS_MS`.
 */
export class RejectedLogins {
  /** For each node that has accepted or rejected a login, its rejections since it last accepted one. */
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
    // Credentials are valid for a whole cluster, but each node has its own certificate and listener.
    const hasWorked = reason === "AUTH_FAILED"
      ? this.#nodes.size > 0 && phase !== "ready"
      : this.#nodes.has(nodeId) && (reason === "TLS_IDENTITY" || reason === "SASL_UNSUPPORTED");
    if (!hasWorked) return true;
    // A node can have several connections, whose attempts count as one.
    if (nowMs < this.getRetryAtMs(nodeId)) return false;
    const count = this.#nodes.get(nodeId)?.count ?? 0;
    if (count === DELAYS_MS.length) return true;
    this.#nodes.set(nodeId, { count: count + 1, retryAtMs: nowMs + DELAYS_MS[count]! });
    return false;
  }
}
