import type { Connection, ConnectionLoad } from "../connection/connection.ts";
import type {
  ConnectionEffect,
  ConnectionState,
  RequestFailureReason,
  VersionTable,
} from "../connection/effects.ts";
import type { ConnectionInput } from "../connection/inputs.ts";
import type { Unnumbered } from "../machine/engine.ts";
import type { CommandResult } from "../machine/machine.ts";
import type { Endpoint } from "../redirect/decision.ts";
import type { EffectQueue } from "./effect_queue.ts";
import type { ClusterEffect } from "./effects.ts";
import type { ClusterEngine } from "./engine.ts";
import type { Node } from "./node.ts";
import type { ClusterNode } from "./view.ts";

/** Returns whether the cluster consumes an effect instead of passing it to the application. */
export function isInternalEffect({ type }: ConnectionEffect): boolean {
  return type === "response" || type === "completed" || type === "requestFailed" || type === "hint";
}

/**
 * One connection of a cluster. It has two readers: the cluster reads each effect as soon as it
 * occurs, and the application polls it later.
 */
export class NodeConnection {
  /** The `connection` field of its effects and reports. */
  readonly id: string;
  readonly nodeId: number;
  /** Whether it has been taken out of use. It finishes its requests in flight and closes. */
  isRetired = false;
  /** If set, the peer may belong to another cluster, and its responses fail with this reason. */
  invalidatedBy: RequestFailureReason | null = null;
  /** The address of the latest attempt, after redirection. */
  dialled: Endpoint | null = null;
  /** When its next timer fires, as of the last `markRead`. */
  deadlineMs: number = Infinity;
  readonly #machine: Connection;
  readonly #engine: ClusterEngine;
  /** The pool's list of connections that may have unread effects. */
  readonly #unread: NodeConnection[];
  #isUnread = false;
  #advertised: ClusterNode;
  #lastReadSeq = -1;
  #unpolledCount = 0;

  constructor(
    id: string,
    advertised: ClusterNode,
    machine: Connection,
    engine: ClusterEngine,
    unread: NodeConnection[],
  ) {
    this.id = id;
    this.nodeId = advertised.nodeId;
    this.#advertised = advertised;
    this.#machine = machine;
    this.#engine = engine;
    this.#unread = unread;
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

  get load(): ConnectionLoad {
    return this.#machine.load(this.#engine.nowMs);
  }

  /** Whether it has a socket or is opening one. */
  get isActive(): boolean {
    const { state } = this;
    return state !== "idle" && state !== "backoff" && state !== "closed";
  }

  /** Whether an attempt has started and the connection is not ready yet. */
  get isConnecting(): boolean {
    return this.isActive && this.state !== "ready" && this.state !== "draining";
  }

  handle(input: ConnectionInput): CommandResult {
    if (!this.#isUnread) this.#unread.push(this);
    this.#isUnread = true;
    return this.#machine.step(input, this.#engine.nowMs);
  }

  /** Returns whether it accepts a request now. After a long idle time, it starts a probe instead. */
  prepareToSend(): boolean {
    const { isOpen, probe } = this.load;
    if (probe === "due") this.handle({ type: "probe" });
    return isOpen && probe === "none";
  }

  /** Passes the node's current address to a connection that has no socket. */
  retarget(node: Node): void {
    if (this.isRetired || this.isActive) return;
    const { host, port, rack, pod } = node;
    const old = this.#advertised;
    if (host === old.host && port === old.port && rack === old.rack && pod === old.pod) return;
    this.#advertised = node.toClusterNode();
    this.handle({ type: "retarget", host, port, rack, pod });
  }

  /** Returns whether it is active, and a new attempt would go to a different address. */
  isMisdirected(node: Node): boolean {
    return !this.isRetired && this.isActive &&
      this.#machine.wouldDialElsewhere(node.toClusterNode());
  }

  /** Records that the pool has taken it from its list of unread connections. */
  markRead(): void {
    this.#isUnread = false;
    this.deadlineMs = this.#machine.deadlineMs ?? Infinity;
  }

  /** Returns the effects that the cluster has not read yet. They remain available to `poll`. */
  readNewEffects(): readonly ConnectionEffect[] {
    const effects = this.#machine.peekEffectsAfter(this.#lastReadSeq);
    if (effects.length > 0) this.#lastReadSeq = effects[effects.length - 1]!.seq;
    return effects;
  }

  /** Keeps the effect that the cluster is reading, until the application polls it from `queue`. */
  forwardTo(queue: EffectQueue): void {
    this.#unpolledCount++;
    queue.forward(this);
  }

  /** Returns the next effect for the application, or `undefined` if it was withdrawn. */
  poll(): Unnumbered<ClusterEffect> | undefined {
    let effect = this.#machine.poll();
    while (effect && isInternalEffect(effect)) effect = this.#machine.poll();
    this.#unpolledCount--;
    this.releaseInternalEffects();
    if (effect) (effect as { connection?: string }).connection = this.id;
    return effect as ClusterEffect | undefined;
  }

  /** Frees the remaining effects, such as responses, once neither reader needs any of them. */
  releaseInternalEffects(): void {
    if (this.#unpolledCount > 0 || this.#isUnread) return;
    while (this.#machine.poll() !== undefined) continue;
  }
}
