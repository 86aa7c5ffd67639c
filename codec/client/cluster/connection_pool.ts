import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import { createSendCommand } from "../connection/calls.ts";
import { Connection } from "../connection/connection.ts";
import type { SendCommand } from "../connection/inputs.ts";
import { FIRST_VERSION_WITH_IDS } from "../connection/version_negotiator.ts";
import { MAX_TIMEOUT_MS } from "../machine/machine.ts";
import type { RedirectInput, Redirector } from "../redirect/decision.ts";
import type { ClusterEngine } from "./engine.ts";
import type { MetadataCache, NodeChanges } from "./metadata_cache.ts";
import type { Node } from "./node.ts";
import { type ConnectionKind, NodeConnection } from "./node_connection.ts";
import type { NodeHealth } from "./node_health.ts";

/** The newest connection of one kind to one node, and how many there have been. */
type Slot = { readonly id: string; readonly count: number };

/** An odd number near 2³² divided by the golden ratio, to spread the seeds of connections. */
const SEED_STEP = 0x9e3779b1;
/**
 * A spare connection closes after this long without traffic. That outlasts the pauses between the
 * heartbeats of a rebalance. With minutes, the next rebalance could find that a firewall has dropped
 * the connection.
 */
const SPARE_MAX_IDLE_MS = 30_000;

/** Creates the connections of a cluster on demand, and retires them when their node moves. */
export class ConnectionPool {
  readonly #engine: ClusterEngine;
  readonly #cache: MetadataCache;
  readonly #health: NodeHealth;
  /** All connections by ID, including retired ones whose `closed` event has not been polled. */
  readonly #connections = new Map<string, NodeConnection>();
  readonly #slots: Record<ConnectionKind, Map<number, Slot>> = {
    main: new Map(),
    coordinator: new Map(),
    spare: new Map(),
  };
  /** The connection of each input whose effects the cluster has yet to read. */
  readonly #unread: NodeConnection[] = [];
  #deadlineMs = Infinity;
  #redirector: Redirector | null;
  /** Whether any node so far can confirm its IDs (KIP-1242). */
  #canVerifyIdentity = false;
  #createdCount = 0;
  #nextRequestId = 0;
  #keptBootstrap: NodeConnection | undefined;

  constructor(engine: ClusterEngine, cache: MetadataCache, health: NodeHealth) {
    this.#engine = engine;
    this.#cache = cache;
    this.#health = health;
    this.#redirector = engine.settings.redirector;
  }

  /** The connection that `endBootstrap` has kept. */
  get keptBootstrap(): NodeConnection | undefined {
    return this.#keptBootstrap;
  }

  get redirector(): Redirector | null {
    return this.#redirector;
  }

  get hasUnread(): boolean {
    return this.#unread.length > 0;
  }

  /** When the next timer of a connection fires, provided that no connection is unread. */
  get deadlineMs(): number {
    return this.#deadlineMs;
  }

  /** If `hasUnread`, returns the next such connection. The caller must read its new effects. */
  takeUnread(): NodeConnection {
    const connection = this.#unread.shift()!;
    const wasNext = connection.deadlineMs === this.#deadlineMs;
    connection.updateDeadline();
    if (connection.deadlineMs <= this.#deadlineMs) this.#deadlineMs = connection.deadlineMs;
    else if (wasNext) {
      let nextMs = Infinity;
      for (const { deadlineMs } of this.all()) if (deadlineMs < nextMs) nextMs = deadlineMs;
      this.#deadlineMs = nextMs;
    }
    return connection;
  }

  all(): IterableIterator<NodeConnection> {
    return this.#connections.values();
  }

  get(id: string): NodeConnection | undefined {
    return this.#connections.get(id);
  }

  delete(id: string): void {
    this.#connections.delete(id);
  }

  /** Passes a tick to the connection whose timer fires first. */
  tickNext(): void {
    for (const connection of this.#connections.values()) {
      if (connection.deadlineMs === this.#deadlineMs) {
        connection.handle({ type: "tick" });
        return;
      }
    }
  }

  /** Returns the connection that is in use for a node, if there is one. */
  find(nodeId: number, kind: ConnectionKind = "main"): NodeConnection | undefined {
    const slot = this.#slots[kind].get(nodeId);
    const connection = slot && this.#connections.get(slot.id);
    return connection?.isRetired ? undefined : connection;
  }

  /** Returns the connections of all kinds that are in use for a node. */
  list(nodeId: number): NodeConnection[] {
    return Object.keys(this.#slots).flatMap((it) => this.find(nodeId, it as ConnectionKind) ?? []);
  }

  /** Returns the connection that is in use for a node, or a new idle one. */
  findOrCreate(node: Node, kind: ConnectionKind = "main"): NodeConnection {
    const existing = this.find(node.id, kind);
    if (existing) return existing;
    // The prefix is `b` for a bootstrap address, `c` for a controller and `n` for a broker.
    const prefix = node.id < 0 ? "b" : this.#engine.settings.usesControllers ? "c" : "n";
    const count = (this.#slots[kind].get(node.id)?.count ?? 0) + 1;
    const id = `${prefix}:${node.id}/${kind}${count === 1 ? "" : `.${count}`}`;
    const machine = this.#createMachine(id, node, kind);
    const created = new NodeConnection(id, node, kind, machine, this.#engine, this.#unread);
    this.#slots[kind].set(node.id, { id, count });
    this.#connections.set(id, created);
    return created;
  }

  #createMachine(id: string, node: Node, kind: ConnectionKind): Connection {
    const { settings } = this.#engine;
    const cache = this.#cache;
    const isBootstrap = node.id < 0;
    let purpose: RedirectInput["purpose"] = kind === "main" ? "broker" : "coordinator";
    if (isBootstrap && !settings.onlyNode) purpose = "bootstrap";
    else if (settings.usesControllers) purpose = "controller";
    // Brokers reject a wrong ID with REBOOTSTRAP_REQUIRED (KIP-1242), so only send the IDs if the
    // client can act on that. A cluster ID that is not short ASCII text is never sent back.
    const verifiesIdentity = !isBootstrap && settings.metadataClusterCheckEnable &&
      settings.metadataRecoveryStrategy !== "none" && this.#canVerifyIdentity &&
      /^[ -~]{1,255}$/.test(cache.clusterId ?? "");
    return new Connection({
      ...settings,
      ...node.toClusterNode(),
      ...kind === "spare" && { connectionsMaxIdleMs: SPARE_MAX_IDLE_MS },
      nodeId: isBootstrap ? null : node.id,
      purpose,
      seed: settings.seed + Math.imul(++this.#createdCount, SEED_STEP) | 0,
      clusterId: verifiesIdentity ? cache.clusterId : null,
      ...settings.onlyNode,
    }, {
      read: () => ({
        redirector: this.#redirector,
        clusterId: settings.onlyNode?.clusterId ?? cache.clusterId,
        generation: cache.generation,
      }),
      withdrawWrites: () =>
        this.#engine.withdraw((it) => it.type === "write" && it.connection === id),
    });
  }

  /** Starts an attempt on an idle connection. */
  connect(connection: NodeConnection): void {
    this.#health.recordAttempt(connection.nodeId, this.#engine.nowMs);
    connection.handle({ type: "connect" });
  }

  handleReady(connection: NodeConnection): void {
    connection.revalidate();
    if (connection === this.find(connection.nodeId)) this.retireKeptBootstrap();
    const version = connection.versions[ApiKey.ApiVersions]?.max ?? 0;
    this.#canVerifyIdentity ||= version >= FIRST_VERSION_WITH_IDS;
  }

  /** Returns the `send` command for a request on this connection. Throws what the encoder throws. */
  encode<Request>(
    { versions }: NodeConnection,
    api: Api<Request, unknown>,
    message: Request,
    timeoutMs: number = this.#engine.settings.requestTimeoutMs,
  ): SendCommand {
    return createSendCommand(api, { id: this.#nextRequestId++, message, versions, timeoutMs });
  }

  /** Updates the connections after a metadata update. The caller must reroute the waiting calls. */
  applyNodeChanges({ moved, removed }: NodeChanges): void {
    for (const connection of removed.flatMap((id) => this.list(id))) this.retire(connection);
    for (const connection of this.#connections.values()) {
      const node = this.#cache.findNode(connection.nodeId);
      if (!node) continue;
      if (moved.includes(node.id) && connection.isMisdirected(node)) this.retire(connection);
      else connection.retarget(node);
    }
  }

  /**
   * Retires the bootstrap connections, now that `source` has returned the nodes.
   *
   * If a node advertises the address of `source`, that connection is kept for metadata and for
   * idempotent calls to any node, until a node's main connection is ready or any connection is
   * lost. It never stands for that node, because a load balancer may have chosen another. With
   * another address, or with a redirector, its responses would hide that the client cannot reach
   * the nodes.
   */
  endBootstrap(source: NodeConnection): void {
    const { host, port } = source.advertised;
    const isKept = source.state === "ready" && this.#redirector === null &&
      this.#cache.nodes.some((node) => node.host === host && node.port === port);
    this.#keptBootstrap = isKept ? source : undefined;
    for (const { id } of this.#cache.bootstrapNodes) {
      const connection = this.find(id);
      if (connection && connection !== this.#keptBootstrap) this.retire(connection);
    }
  }

  retireKeptBootstrap(): void {
    // Nothing is wrong with the connection, so each request in flight gets its full time.
    if (this.#keptBootstrap) this.retire(this.#keptBootstrap, MAX_TIMEOUT_MS);
  }

  /** Sets the redirector, and retires and returns the connections that it would send elsewhere. */
  applyRedirector(redirector: Redirector | null): NodeConnection[] {
    this.#redirector = redirector;
    this.retireKeptBootstrap();
    const obsolete: NodeConnection[] = [];
    for (const connection of this.#connections.values()) {
      const node = this.#cache.findNode(connection.nodeId);
      if (node && connection.isMisdirected(node)) {
        this.retire(connection);
        obsolete.push(connection);
      }
      if (!connection.isActive) connection.recordTarget(null);
    }
    return obsolete;
  }

  /** Takes a connection out of use. It finishes its requests in flight and closes. */
  retire(
    connection: NodeConnection,
    timeoutMs: number = this.#engine.settings.requestTimeoutMs,
  ): void {
    if (connection === this.#keptBootstrap) this.#keptBootstrap = undefined;
    connection.markRetired();
    connection.handle({ type: "drain", timeoutMs });
  }

  /** Closes every connection for a rebootstrap, and rejects responses that are already buffered. */
  invalidateAll(): void {
    this.#keptBootstrap = undefined;
    for (const connection of this.#connections.values()) {
      connection.markRetired();
      connection.invalidate("INVALIDATED");
      connection.handle({ type: "reset", reason: "rebootstrap" });
      connection.handle({ type: "close" });
    }
  }
}
