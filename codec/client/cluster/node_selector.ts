import type { ConnectionPool } from "./connection_pool.ts";
import type { ClusterEngine } from "./engine.ts";
import type { Node } from "./node.ts";
import type { NodeConnection } from "./node_connection.ts";
import type { NodeHealth } from "./node_health.ts";

/** A connection that accepts a request now, `"wait"` if there will be one, or else `"none"`. */
export type Selection = NodeConnection | "wait" | "none";

/** How long a bootstrap server may take to connect before the next one is tried as well. */
export const BOOTSTRAP_WAIT_MS = 3_000;

/**
 * Chooses among several nodes like the Java client's `NetworkClient.leastLoadedNode`. It prefers
 * the ready node with the fewest requests in flight, then a node that is connecting, then the node
 * whose last connection attempt is oldest. A ready node that must be probed first comes second.
 * Ties are broken by starting at a random node. Unlike Java's, it avoids nodes that seem frozen.
 */
export class NodeSelector {
  readonly #engine: ClusterEngine;
  readonly #pool: ConnectionPool;
  readonly #health: NodeHealth;
  /** The random starting point, from 0 to 1. It is kept until a choice is made. */
  #offset: number | undefined;

  constructor(engine: ClusterEngine, pool: ConnectionPool, health: NodeHealth) {
    this.#engine = engine;
    this.#pool = pool;
    this.#health = health;
  }

  /** Returns the least loaded connection. If none is ready, it may start a connection attempt. */
  select(nodes: readonly Node[]): Selection {
    if (nodes.length === 0) return "none";
    const { nowMs, random } = this.#engine;
    const health = this.#health;
    const hasHealthyNode = nodes.some(({ id }) =>
      !health.isUnresponsive(id) && !health.findFailure(id)
    );
    const start = Math.floor((this.#offset ??= random.draw()) * nodes.length);
    let ready: NodeConnection | undefined;
    let minInFlight = Infinity;
    let unconfirmed: NodeConnection | undefined;
    let connecting: number | undefined;
    let idle: Node | undefined;
    let nextAttemptMs = Infinity;
    let hasBusyNode = false;
    let hasBusyBootstrap = false;
    for (let i = 0; i < nodes.length && minInFlight > 0; i++) {
      const node = nodes[(start + i) % nodes.length]!;
      const connection = this.#pool.find(node.id);
      const isPaused = connection?.state === "backoff" && health.isAwaitingRetry(node.id, nowMs);
      if (!connection || connection.state === "idle" || isPaused) {
        if (health.hasRejectedClient(node.id)) continue;
        const attemptMs = health.getNextAttemptMs(node.id);
        if (attemptMs > nowMs) nextAttemptMs = Math.min(nextAttemptMs, attemptMs);
        else if (!idle || attemptMs < health.getNextAttemptMs(idle.id)) idle = node;
      } else if (connection.state !== "backoff") {
        hasBusyNode = true;
        if (hasHealthyNode && health.isUnresponsive(node.id)) continue;
        const { state, load: { isOpen, inFlight, probe } } = connection;
        if (probe !== "none") {
          if (!unconfirmed || probe === "running") unconfirmed = connection;
        } else if (isOpen && inFlight < minInFlight) {
          ready = connection;
          minInFlight = inFlight;
        } else if (state === "ready") hasBusyBootstrap ||= node.id < 0;
        else if (nowMs < this.#waitLimitMs(node.id)) connecting = node.id;
      }
    }
    if (ready) {
      this.#offset = undefined;
      return ready;
    }
    // A second bootstrap connection would be retired before it is ready.
    if (hasBusyBootstrap) return "wait";
    if (unconfirmed) unconfirmed.prepareToSend();
    else if (connecting !== undefined) {
      this.#engine.wakeBy("slowConnect", this.#waitLimitMs(connecting));
    } else if (idle) {
      this.#offset = undefined;
      this.#pool.connect(this.#pool.findOrCreate(idle));
    } else if (nextAttemptMs < Infinity) this.#engine.wakeBy("retry", nextAttemptMs);
    else if (!hasBusyNode && !nodes.every(({ id }) => health.hasRejectedClient(id))) return "none";
    return "wait";
  }

  /** Returns the bootstrap connection that the pool has kept, if it accepts a request now. */
  selectBootstrap(): NodeConnection | undefined {
    const kept = this.#pool.keptBootstrap;
    if (!kept || this.#health.hasBadMetadata(kept.nodeId)) return undefined;
    const { isOpen, probe } = kept.load;
    return isOpen && probe === "none" ? kept : undefined;
  }

  /**
   * Returns the time after which a node that is still connecting no longer delays attempts on other
   * nodes.
   */
  #waitLimitMs(nodeId: number): number {
    const { requestTimeoutMs } = this.#engine.settings;
    const waitMs = nodeId < 0 ? Math.min(requestTimeoutMs, BOOTSTRAP_WAIT_MS) : requestTimeoutMs;
    return this.#health.getLastAttemptMs(nodeId) + waitMs;
  }
}
