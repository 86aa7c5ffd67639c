import type { NodeIdentity } from "../connection/address_selector.ts";
import type { Connection, ConnectionLoad } from "../connection/connection.ts";
import type {
  ConnectionEffect,
  ConnectionState,
  RequestFailureReason,
  VersionTable,
} from "../connection/effects.ts";
import type { ConnectionInput, SendCommand } from "../connection/inputs.ts";
import { formatAddress } from "../machine/address.ts";
import type { CommandResult } from "../machine/machine.ts";
import type { Endpoint } from "../redirect/decision.ts";
import type { Cause } from "./effects.ts";
import type { ClusterEngine } from "./engine.ts";
import type { Node } from "./node.ts";
import type { ClusterNode } from "./view.ts";

/**
 * The purpose of a connection. A node can have one connection of each kind.
 *
 * A broker handles the requests of a connection one at a time, and can take seconds to respond to a
 * Fetch, JoinGroup or SyncGroup. A heartbeat that waited behind such a request could cost a
 * consumer its partitions.
 *
 * - `main` carries most requests, including Fetch.
 * - `coordinator` carries the requests that are routed to a coordinator, as in the Java client.
 * - `spare` takes those requests while a JoinGroup or SyncGroup blocks `coordinator`. It also takes
 *   a FindCoordinator that would wait behind a Fetch on `main`.
 */
export type ConnectionKind = "main" | "coordinator" | "spare";

/**
 * Wraps a `Connection` machine with what the cluster knows about it: which node it is for, what
 * kind it is, and whether it is still in use.
 */
export class NodeConnection {
  /** Identifies the connection to the driver, as the `connection` field of effects and reports. */
  readonly id: string;
  readonly kind: ConnectionKind;
  readonly #machine: Connection;
  readonly #engine: ClusterEngine;
  /** The pool's list of connections that may have unread effects. */
  readonly #unread: NodeConnection[];
  #advertised: ClusterNode;
  #isRetired = false;
  #identityCheck: { readonly request: SendCommand; isSent: boolean } | undefined;
  #invalidatedBy: RequestFailureReason | null = null;
  #dialled: Endpoint | null = null;
  #deadlineMs = Infinity;

  constructor(
    id: string,
    node: Node,
    kind: ConnectionKind,
    machine: Connection,
    engine: ClusterEngine,
    unread: NodeConnection[],
  ) {
    this.id = id;
    this.kind = kind;
    this.#advertised = node.toClusterNode();
    this.#machine = machine;
    this.#engine = engine;
    this.#unread = unread;
  }

  get nodeId(): number {
    return this.#advertised.nodeId;
  }

  /**
   * Whether the broker has yet to confirm that it is the node that has adopted this connection.
   * Until then, the connection may carry only requests that any broker can serve.
   */
  get isCheckingIdentity(): boolean {
    return this.#identityCheck !== undefined;
  }

  /**
   * Whether the connection has been taken out of use. It finishes its requests in flight and
   * closes.
   */
  get isRetired(): boolean {
    return this.#isRetired;
  }

  /** If set, the peer may belong to another cluster, and its responses fail with this reason. */
  get invalidatedBy(): RequestFailureReason | null {
    return this.#invalidatedBy;
  }

  /** The address of the latest attempt, after redirection. */
  get dialled(): Endpoint | null {
    return this.#dialled;
  }

  /** Where the latest attempt has gone, as `host:port`, whether or not it was redirected. */
  get target(): string {
    return formatAddress(this.#dialled ?? this.#advertised);
  }

  /** When the connection's next timer fires, as of the last `updateDeadline`. */
  get deadlineMs(): number {
    return this.#deadlineMs;
  }

  get advertised(): Endpoint {
    return { host: this.#advertised.host, port: this.#advertised.port };
  }

  get state(): ConnectionState {
    return this.#machine.state;
  }

  get reachedState(): ConnectionState {
    return this.#machine.reachedState;
  }

  get versions(): VersionTable {
    return this.#machine.versions;
  }

  get throttledUntilMs(): number {
    return this.#machine.throttledUntilMs;
  }

  get hasAnotherAddress(): boolean {
    return this.#machine.hasAnotherAddress;
  }

  get isRedirected(): boolean {
    return this.#machine.isRedirected;
  }

  get load(): ConnectionLoad {
    return this.#machine.load(this.#engine.nowMs);
  }

  /** Whether the connection has a socket or is opening one. */
  get isActive(): boolean {
    const { state } = this;
    return state !== "idle" && state !== "backoff" && state !== "closed";
  }

  /** Whether an attempt has started and the connection is not ready yet. */
  get isConnecting(): boolean {
    return this.isActive && this.state !== "ready" && this.state !== "draining";
  }

  /** Whether an attempt has started and has no open socket yet. */
  get isDialling(): boolean {
    const { state } = this;
    return state === "redirecting" || state === "resolving" || state === "tcp";
  }

  handle(input: ConnectionInput): CommandResult {
    this.#unread.push(this);
    return this.#machine.step(input, this.#engine.nowMs);
  }

  /** Whether a request for this node can be sent now. */
  get isAvailable(): boolean {
    const { isOpen, probe } = this.load;
    return isOpen && probe === "none" && !this.isCheckingIdentity;
  }

  /**
   * Returns `isAvailable`. If the connection has been idle for a long time, this returns `false`
   * and starts a probe: an ApiVersions request that checks that it is still alive.
   */
  prepareToSend(): boolean {
    if (this.isAvailable) return true;
    if (this.load.probe === "due") this.handle({ type: "probe" });
    return false;
  }

  /** Hands a bootstrap connection over to `node`. See `ConnectionPool.endBootstrap`. */
  assign(node: Node, identity: NodeIdentity): void {
    this.#advertised = node.toClusterNode();
    this.#machine.assign(this.#advertised, identity);
  }

  startIdentityCheck(request: SendCommand): void {
    this.#identityCheck = { request, isSent: false };
  }

  /** Sends the request of the identity check, if it has been waiting and can be sent now. */
  continueIdentityCheck(): void {
    const check = this.#identityCheck;
    if (!check || check.isSent || !this.load.isOpen) return;
    check.isSent = true;
    this.handle(check.request);
  }

  /** Ends the identity check if `requestId` is its request, and returns whether it was. */
  endIdentityCheck(requestId: number): boolean {
    if (requestId !== this.#identityCheck?.request.id) return false;
    this.#identityCheck = undefined;
    return true;
  }

  /**
   * Updates the address that the next connection attempt will use. Does nothing while the
   * connection has a socket.
   */
  retarget(node: Node): void {
    if (this.#isRetired || this.isActive) return;
    const { host, port, rack, pod } = node;
    const old = this.#advertised;
    if (host === old.host && port === old.port && rack === old.rack && pod === old.pod) return;
    this.#advertised = node.toClusterNode();
    this.handle({ type: "retarget", host, port, rack, pod });
  }

  /**
   * Returns whether the connection is active, and a new attempt would go to a different address.
   */
  isMisdirected(node: Node): boolean {
    return !this.#isRetired && this.isActive &&
      this.#machine.wouldDialElsewhere(node.toClusterNode());
  }

  markRetired(): void {
    this.#isRetired = true;
  }

  /** Makes the connection's responses fail with `reason`, until `revalidate`. */
  invalidate(reason: RequestFailureReason): void {
    this.#invalidatedBy = reason;
  }

  /** Trusts the connection again after a new handshake, which has its own identity check. */
  revalidate(): void {
    this.#identityCheck = undefined;
    this.#invalidatedBy = null;
  }

  recordTarget(target: Endpoint | null): void {
    this.#dialled = target;
  }

  updateDeadline(): void {
    this.#deadlineMs = this.#machine.deadlineMs ?? Infinity;
  }

  poll(): ConnectionEffect | undefined {
    return this.#machine.poll();
  }

  /**
   * Returns the cause of a request's failure. A connection that fails emits `requestFailed` for
   * each request, and only then `disconnected`, so this looks ahead for the details.
   */
  explainFailure(lastFailure: RequestFailureReason): Cause {
    const next = this.#machine.peekEffects().find(({ type }) => type !== "requestFailed");
    const connectionFailure = next?.type === "disconnected" ? next.detail : undefined;
    const name = this.nodeId < 0 ? this.target : `node ${this.nodeId}`;
    const problem = connectionFailure?.message ??
      `the request to ${name} failed with ${lastFailure}`;
    return { problem, lastFailure, connectionFailure };
  }
}
