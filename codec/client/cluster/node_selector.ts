import type { ConnectionPool } from "./connection_pool.ts";
import type { ClusterEngine } from "./engine.ts";
import type { Node } from "./node.ts";
import type { NodeConnection } from "./node_connection.ts";
import type { NodeHealth } from "./node_health.ts";

/**
 * The result of choosing a node: a connection that accepts a request now, `"wait"` if one may
 * become available, or `"none"` if there is no node left to try. For a metadata refresh, `"none"`
 * leads to a rebootstrap.
 */
export type Selection = NodeConnection | "wait" | "none";

/** How long a bootstrap server may take to connect before the next one is tried as well. */
export const BOOTSTRAP_WAIT_MS = 3_000;

/**
 * Chooses a node for a request that several nodes could serve, like `NetworkClient.leastLoadedNode`
 * in the Java client. In order of preference, it takes:
 *
 * - the ready node with the fewest requests in flight;
 * - a ready node whose connection has been idle for so long that it must be probed first;
 * - a node that is connecting;
 * - the node whose last connection attempt is oldest.
 *
 * The search starts at a random node, which breaks ties. Unlike the Java client, it avoids nodes
 * that seem frozen.
 */
export class NodeSelector {
  readonly #engine: ClusterEngine;
  readonly #pool: ConnectionPool;
  readonly #health: NodeHealth;
  /**
   * Where the search starts in the list of nodes, as a random fraction from 0 to 1. It stays the
   * same until a node has been chosen.
   */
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
        const attemptAtMs = health.getNextAttemptMs(node.id);
        if (attemptAtMs > nowMs) nextAttemptMs = Math.min(nextAttemptMs, attemptAtMs);
        else if (!idle || attemptAtMs < health.getNextAttemptMs(idle.id)) idle = node;
      } else if (connection.state !== "backoff") {
        hasBusyNode = true;
        if (hasHealthyNode && health.isUnresponsive(node.id)) continue;
        const { state, load: { isOpen, inFlight, probe } } = connection;
        if (probe !== "none") {
          if (!unconfirmed || probe === "running") unconfirmed = connection;
        } else if (isOpen && inFlight < minInFlight) {
          ready = connection;
          minInFlight = inFlight;
        } else if (state === "ready") {
          hasBusyBootstrap ||= node.id < 0 || connection.isCheckingIdentity;
        } else if (nowMs < this.#getWaitEndMs(node.id)) connecting = node.id;
      }
    }
    if (ready) {
      this.#offset = undefined;
      return ready;
    }
    // A bootstrap server is connected, but cannot take a request now. Connecting to a second one
    // would be a waste, because bootstrap servers are needed only until the first metadata arrives.
    // The same goes for a connection that has just been adopted, and is writing its identity check.
    if (hasBusyBootstrap) return "wait";
    if (unconfirmed) unconfirmed.prepareToSend();
    else if (connecting !== undefined) {
      this.#engine.wakeBy("slowConnect", this.#getWaitEndMs(connecting));
    } else if (idle) {
      this.#offset = undefined;
      this.#pool.connect(this.#pool.findOrCreate(idle));
    } else if (nextAttemptMs < Infinity) this.#engine.wakeBy("retry", nextAttemptMs);
    else if (!hasBusyNode && !nodes.every(({ id }) => health.hasRejectedClient(id))) return "none";
    return "wait";
  }

  /**
   * Returns until when `select` waits for a node that is connecting. After that time, it starts to
   * connect to another node as well.
   */
  #getWaitEndMs(nodeId: number): number {
    const { requestTimeoutMs } = this.#engine.settings;
    const waitMs = nodeId < 0 ? Math.min(requestTimeoutMs, BOOTSTRAP_WAIT_MS) : requestTimeoutMs;
    return this.#health.getLastAttemptMs(nodeId) + waitMs;
  }
}
