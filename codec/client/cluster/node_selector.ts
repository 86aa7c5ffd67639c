import type { ConnectionPool } from "./connection_pool.ts";
import type { ClusterEngine } from "./engine.ts";
import type { Node } from "./node.ts";
import type { NodeConnection } from "./node_connection.ts";
import type { ClusterSettings } from "./settings.ts";

/** A connection that accepts a request now, `"wait"` if there will be one, or else `"none"`. */
export type Selection = NodeConnection | "wait" | "none";

/**
 * Chooses among several nodes like the Java client's `NetworkClient.leastLoadedNode`. It prefers
 * the ready node with the fewest requests in flight, then a node that is connecting, then the node
 * whose last connection attempt is oldest. Ties are broken by starting at a random node.
 */
export class NodeSelector {
  readonly #settings: ClusterSettings;
  readonly #engine: ClusterEngine;
  readonly #pool: ConnectionPool;
  /** The random starting point, from 0 to 1. It is kept until a choice is made. */
  #offset: number | undefined;

  constructor(settings: ClusterSettings, engine: ClusterEngine, pool: ConnectionPool) {
    this.#settings = settings;
    this.#engine = engine;
    this.#pool = pool;
  }

  /** Returns the least loaded connection. If none is ready, it may start a connection attempt. */
  select(nodes: readonly Node[]): Selection {
    if (nodes.length === 0) return "none";
    const { nowMs, random } = this.#engine;
    const start = Math.floor((this.#offset ??= random.draw()) * nodes.length);
    let ready: NodeConnection | undefined;
    let minInFlight = Infinity;
    let connecting: Node | undefined;
    let idle: Node | undefined;
    let nextAttemptMs = Infinity;
    let hasBusyNode = false;
    for (let i = 0; i < nodes.length && minInFlight > 0; i++) {
      const node = nodes[(start + i) % nodes.length]!;
      const connection = this.#pool.find(node.id);
      if (!connection || connection.state === "idle") {
        if (node.hasRejectedClient) continue;
        if (node.nextAttemptMs > nowMs) nextAttemptMs = Math.min(nextAttemptMs, node.nextAttemptMs);
        else if (!idle || node.lastAttemptMs < idle.lastAttemptMs) idle = node;
      } else if (connection.state !== "backoff") {
        hasBusyNode = true;
        const { state, isOpen, inFlight } = connection.load;
        if (isOpen && inFlight < minInFlight) {
          ready = connection;
          minInFlight = inFlight;
        } else if (state !== "ready" && nowMs < this.#waitLimitMs(node)) connecting = node;
      }
    }
    if (ready) {
      this.#offset = undefined;
      return ready;
    }
    if (connecting) this.#engine.wakeBy("slowConnect", this.#waitLimitMs(connecting));
    else if (idle) this.#connect(idle);
    else if (nextAttemptMs < Infinity) this.#engine.wakeBy("retry", nextAttemptMs);
    else if (!hasBusyNode && !nodes.every((node) => node.hasRejectedClient)) return "none";
    return "wait";
  }

  /**
   * Returns the time after which a node that is still connecting no longer delays attempts on other
   * nodes.
   */
  #waitLimitMs(node: Node): number {
    return node.lastAttemptMs + this.#settings.requestTimeoutMs;
  }

  #connect(node: Node): void {
    const attempts = [...this.#pool.all()]
      .filter((connection) => connection.isForAnyNode && connection.isConnecting);
    if (attempts.length >= this.#settings.connectConcurrentMax) return;
    this.#offset = undefined;
    this.#pool.connect(this.#pool.findOrCreate(node), true);
  }
}
