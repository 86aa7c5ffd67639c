import type { Connection, ConnectionLoad } from "../connection/connection.ts";
import type {
  ConnectionEffect,
  ConnectionState,
  RequestFailureReason,
  VersionTable,
} from "../connection/effects.ts";
import type { ConnectionInput } from "../connection/inputs.ts";
import type { Disconnected } from "../connection/rejected_logins.ts";
import type { CommandResult } from "../machine/machine.ts";
import type { Endpoint } from "../redirect/decision.ts";
import type { ClusterEngine } from "./engine.ts";
import type { Node } from "./node.ts";
import type { ClusterNode } from "./view.ts";

/**
 * A broker handles the requests of a connection one at a time, and a heartbeat must not wait behind
 * one that it holds. So, as in the Java client, coordinator requests have a connection without
 * Fetch requests. While a JoinGroup or SyncGroup blocks that connection, they use the spare one. So
 * does a FindCoordinator that would wait behind a Fetch.
 */
export type ConnectionKind = "main" | "coordinator" | "spare";

/** One connection of a cluster. */
export class NodeConnection {
  /** The `connection` field of its effects and reports. */
  readonly id: string;
  readonly nodeId: number;
  readonly kind: ConnectionKind;
  readonly #machine: Connection;
  readonly #engine: ClusterEngine;
  /** The pool's list of connections that may have unread effects. */
  readonly #unread: NodeConnection[];
  #advertised: ClusterNode;
  #isRetired = false;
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
    this.nodeId = node.id;
    this.kind = kind;
    this.#advertised = node.toClusterNode();
    this.#machine = machine;
    this.#engine = engine;
    this.#unread = unread;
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

  get versions(): VersionTable {
    return this.#machine.versions;
  }

  get throttledUntilMs(): number {
    return this.#machine.throttledUntilMs;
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

  handle(input: ConnectionInput): CommandResult {
    this.#unread.push(this);
    return this.#machine.step(input, this.#engine.nowMs);
  }

  /**
   * Returns whether the connection accepts a request now. After a long idle time, it starts a probe
   * instead.
   */
  prepareToSend(): boolean {
    const { isOpen, probe } = this.load;
    if (probe === "due") this.handle({ type: "probe" });
    return isOpen && probe === "none";
  }

  /** Passes the node's current address to a connection that has no socket. */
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

  revalidate(): void {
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

  /** Returns the next event if it is `disconnected`, apart from the failures of requests. */
  peekDisconnect(): Disconnected | undefined {
    const next = this.#machine.peekEffects().find(({ type }) => type !== "requestFailed");
    return next?.type === "disconnected" ? next : undefined;
  }
}
