import { ApiKey } from "../../protocol/catalog/constants.ts";
import { ApiVersions } from "../../protocol/messages/api-versions.ts";
import type { Api } from "../../protocol/wire/mod.ts";
import type { ClusterInfo, NodeIdentity } from "../connection/address_selector.ts";
import { encodeSendCommand } from "../connection/calls.ts";
import { Connection } from "../connection/connection.ts";
import type { SendCommand } from "../connection/inputs.ts";
import { FIRST_VERSION_WITH_IDS, SOFTWARE } from "../connection/version_negotiator.ts";
import type { AnyRedirector, RedirectInput } from "../redirect/decision.ts";
import type { ClusterEngine } from "./engine.ts";
import type { MetadataCache, NodeChanges } from "./metadata_cache.ts";
import type { Node } from "./node.ts";
import { type ConnectionKind, NodeConnection } from "./node_connection.ts";
import type { NodeHealth } from "./node_health.ts";

/**
 * The ID of a node's newest connection of one kind, and how many of that kind the node has had. The
 * count gives each replacement a new ID.
 */
type Slot = { readonly id: string; readonly count: number };

/**
 * The difference between the random seeds of consecutive connections. It is an odd number near 2³²
 * divided by the golden ratio, which spreads the seeds evenly.
 */
const SEED_STEP = 0x9e3779b1;
/**
 * A spare connection (see `ConnectionKind`) closes after this long without traffic. A much shorter
 * time would close it between two heartbeats of the same rebalance. If it stayed open for minutes,
 * a firewall might silently drop it before the next rebalance needs it.
 */
const SPARE_MAX_IDLE_MS = 30_000;

/**
 * Holds the connections of a cluster, and creates each one when it is first needed.
 *
 * When a node moves or leaves the cluster, its connections are retired: they take no new requests,
 * finish those in flight, and close. The next call to that node gets a new connection.
 */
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
  /**
   * The connections that may have effects (outputs such as writes and events) that `Cluster` has
   * not polled yet. A connection adds itself to this list whenever it handles an input, so it can
   * appear more than once.
   */
  readonly #unread: NodeConnection[] = [];
  #deadlineMs = Infinity;
  #redirector: AnyRedirector | null;
  /**
   * Whether any node has reported a version of ApiVersions that checks the cluster ID and node ID
   * (KIP-1242). Until then, the IDs are not sent, because trying that version would cost an older
   * broker an extra round trip.
   */
  #canVerifyIdentity = false;
  readonly #apiVersionsLimits: ClusterInfo["apiVersionsLimits"] = new Map();
  #createdCount = 0;
  #nextRequestId = 0;

  constructor(engine: ClusterEngine, cache: MetadataCache, health: NodeHealth) {
    this.#engine = engine;
    this.#cache = cache;
    this.#health = health;
    this.#redirector = engine.settings.redirector;
  }

  get redirector(): AnyRedirector | null {
    return this.#redirector;
  }

  get hasUnread(): boolean {
    return this.#unread.length > 0;
  }

  /**
   * The earliest timer deadline of all the connections. `takeUnread` updates it, so it can be out
   * of date while `hasUnread` is true.
   */
  get deadlineMs(): number {
    return this.#deadlineMs;
  }

  /**
   * Returns the next connection that may have new effects, which the caller must then poll. Call it
   * only if `hasUnread` is true.
   */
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
    // The slot of a bootstrap server still refers to its connection after a node has adopted it.
    return connection?.nodeId === nodeId && !connection.isRetired ? connection : undefined;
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

  #getIdentity(node: Node, kind: ConnectionKind): NodeIdentity {
    const { settings } = this.#engine;
    const isBootstrap = node.id < 0;
    let purpose: RedirectInput["purpose"] = kind === "main" ? "broker" : "coordinator";
    if (isBootstrap && !settings.onlyNode) purpose = "bootstrap";
    else if (settings.usesControllers) purpose = "controller";
    const nodeId = isBootstrap ? null : node.id;
    return { nodeId, purpose, clusterId: this.#getExpectedClusterId(nodeId) };
  }

  #getExpectedClusterId(nodeId: number | null): string | null {
    const { settings } = this.#engine;
    const { clusterId } = this.#cache;
    if (settings.onlyNode) return settings.onlyNode.clusterId ?? null;
    // ApiVersions can carry the cluster ID and node ID that the client expects (KIP-1242). A broker
    // with other IDs responds with REBOOTSTRAP_REQUIRED, so send the IDs only if the client is
    // allowed to rebootstrap.
    //
    // The cluster ID came from a broker's response and could be any text, so it is sent back only
    // if it is short, printable ASCII.
    const verifiesIdentity = nodeId !== null && settings.metadataClusterCheckEnable &&
      settings.metadataRecoveryStrategy !== "none" && this.#canVerifyIdentity &&
      /^[ -~]{1,255}$/.test(clusterId ?? "");
    return verifiesIdentity ? clusterId : null;
  }

  #createMachine(id: string, node: Node, kind: ConnectionKind): Connection {
    const { settings } = this.#engine;
    const cache = this.#cache;
    return new Connection({
      ...settings,
      ...node.toClusterNode(),
      ...kind === "spare" && { connectionsMaxIdleMs: SPARE_MAX_IDLE_MS },
      ...this.#getIdentity(node, kind),
      seed: settings.seed + Math.imul(++this.#createdCount, SEED_STEP) | 0,
      ...settings.onlyNode,
    }, {
      read: () => ({
        redirector: this.#redirector,
        clusterId: settings.onlyNode?.clusterId ?? cache.clusterId,
        generation: cache.generation,
      }),
      getExpectedClusterId: (nodeId) => this.#getExpectedClusterId(nodeId),
      withdrawWrites: () =>
        this.#engine.withdraw((it) => it.type === "write" && it.connection === id),
      apiVersionsLimits: this.#apiVersionsLimits,
    });
  }

  /** Tells a connection in the `idle` state to connect. */
  connect(connection: NodeConnection): void {
    this.#health.recordAttempt(connection.nodeId, this.#engine.nowMs);
    connection.handle({ type: "connect" });
  }

  handleReady(connection: NodeConnection): void {
    connection.revalidate();
    this.#canVerifyIdentity ||= supportsIdentityCheck(connection);
  }

  /** Encodes a request for this connection, as a `send` command. Throws if the encoder throws. */
  encode<Request>(
    { versions }: NodeConnection,
    api: Api<Request, unknown>,
    message: Request,
    timeoutMs: number = this.#engine.settings.requestTimeoutMs,
  ): SendCommand {
    return encodeSendCommand(api, { id: this.#nextRequestId++, message, versions, timeoutMs });
  }

  /**
   * Retires the connections to nodes that have moved or left, after a metadata update. The caller
   * must then reroute the calls that were waiting for those connections.
   */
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
   * Retires the bootstrap connections, now that one of them, `source`, has returned metadata.
   *
   * As an exception, a node adopts `source` as its main connection if no other node advertises that
   * address and there is no redirector. A new connection would be opened in exactly the same way,
   * at the cost of another TLS handshake and login. Returns whether `source` has been adopted.
   */
  endBootstrap(source: NodeConnection): boolean {
    const node = this.#cache.findNodeAt(source.advertised);
    const isAdopted = node !== undefined && this.#redirector === null && source.state === "ready";
    if (isAdopted) this.#adopt(source, node);
    for (const { id } of this.#cache.bootstrapNodes) {
      const connection = this.find(id);
      if (connection) this.retire(connection);
    }
    return isAdopted;
  }

  #adopt(connection: NodeConnection, node: Node): void {
    const count = this.#slots.main.get(node.id)?.count ?? 0;
    this.#slots.main.set(node.id, { id: connection.id, count });
    const identity = this.#getIdentity(node, "main");
    connection.assign(node, identity);
    // A load balancer may have led the connection to another broker. A new connection would find
    // that out in its handshake (KIP-1242), so ask the same question here.
    if (identity.clusterId === null || !supportsIdentityCheck(connection)) return;
    const request = { ...SOFTWARE, clusterId: identity.clusterId, nodeId: node.id };
    connection.startIdentityCheck(this.encode(connection, ApiVersions, request));
  }

  /**
   * Sets the redirector. Retires and returns the connections that are no longer connected to the
   * address that it would choose.
   */
  applyRedirector(redirector: AnyRedirector | null): NodeConnection[] {
    this.#redirector = redirector;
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
  retire(connection: NodeConnection, timeoutMs?: number): void {
    connection.markRetired();
    connection.handle({ type: "drain", timeoutMs });
  }

  /**
   * Closes every connection for a rebootstrap. Responses that have arrived but have not been
   * handled yet are discarded, because they may come from another cluster.
   */
  invalidateAll(): void {
    for (const connection of this.#connections.values()) {
      connection.markRetired();
      connection.invalidate("INVALIDATED");
      connection.handle({ type: "reset", reason: "rebootstrap" });
      connection.handle({ type: "close" });
    }
  }
}

function supportsIdentityCheck({ versions }: NodeConnection): boolean {
  return (versions[ApiKey.ApiVersions]?.max ?? 0) >= FIRST_VERSION_WITH_IDS;
}
