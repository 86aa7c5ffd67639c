// Drives a `Cluster` in virtual time against fake brokers on a scripted network.
//
// Every network operation takes 1 ms by default, so the times in tests are exact: the first
// metadata arrives at 3 ms, `start()` returns at 203 ms, and each `connect()` to a node takes 3 ms.

import {
  type CallCommand,
  type CallCompletedEvent,
  type CallFailedEvent,
  Cluster,
  type ClusterEffect,
  type ClusterInput,
  type ClusterOptions,
  type ClusterView,
  type Route,
} from "../../codec/client/cluster/mod.ts";
import type { CommandResult } from "../../codec/client/machine/machine.ts";
import type { RedirectDecision, RedirectInput } from "../../codec/client/redirect/decision.ts";
import { DescribeClusterServer } from "../../codec/protocol/messages/describe-cluster.ts";
import { FindCoordinatorServer } from "../../codec/protocol/messages/find-coordinator.ts";
import { ListGroups, ListGroupsServer } from "../../codec/protocol/messages/list-groups.ts";
import {
  type MetadataResponseInit,
  MetadataServer,
} from "../../codec/protocol/messages/metadata.ts";
import {
  type FakeAction,
  FakeBroker,
  FakeCluster,
  type FakeNodeOptions,
  type FakeSession,
  type FakeTopicInit,
} from "../../codec/testing/mod.ts";

/** The partition of the topic that `startCluster` creates. */
export const LEADER = { leader: "t", partition: 0 } as const;
export const COORDINATOR = { coordinator: "group", key: "g" } as const;
export const BOOTSTRAP = "boot.test:9092";
export const CLUSTER_ID = "ZmFrZS1jbHVzdGVyLTAwMQ";
export const FAILURE_MODES = ["down", "blackHole", "silent", "hangUp"] as const;

/** How a listener treats new connections. `down` resets them; `silent` accepts and never responds. */
export type ListenerMode = "normal" | typeof FAILURE_MODES[number];
export type NodeSpec = number | (FakeNodeOptions & { readonly nodeId: number });

type Report = Extract<ClusterInput, { connection: string }>;
type Effect<Type extends ClusterEffect["type"]> = Extract<ClusterEffect, { type: Type }>;
type CallOptions = Partial<Omit<CallCommand, "type" | "route">>;
type SocketId = { readonly connection: string; readonly attempt: number };

/** A `host:port` on the scripted network. */
export interface Listener {
  readonly address: string;
  broker: FakeBroker | null;
  mode: ListenerMode;
  /** The delay of opening a socket, and of each response. */
  latencyMs: number;
  /** Whether writes are reported as flushed. */
  flushes: boolean;
  /** The APIs whose responses, and all later ones on the same socket, wait for `release`. */
  readonly held: Set<string>;
}

interface Socket extends SocketId {
  readonly listener: Listener;
  readonly session: FakeSession | undefined;
  lastDeliveryMs: number;
  heldActions: FakeAction[] | undefined;
}

interface SeenRequest {
  readonly atMs: number;
  readonly connection: string;
  readonly apiName: string;
  readonly apiVersion: number;
  readonly body: unknown;
}

/** Performs the actions of a cluster, and queues the reports that follow from them. */
class ScriptedNetwork {
  /** The address of each host name. `null` makes DNS fail. */
  readonly names = new Map<string, string | null>();
  readonly listeners = new Map<string, Listener>();
  /** Every request that has reached a broker. */
  readonly requests: SeenRequest[] = [];
  /** Responds to `redirect` actions. */
  decide: (input: RedirectInput) => RedirectDecision | null = () => null;
  #sockets: Socket[] = [];
  #pending: { readonly atMs: number; readonly report: Report }[] = [];

  listen(host: string, port: number, broker: FakeBroker | null): Listener {
    if (!this.names.has(host)) this.names.set(host, `10.0.0.${this.names.size + 1}`);
    const address = `${host}:${port}`;
    const held = new Set<string>();
    this.listeners.set(address, {
      address,
      broker,
      mode: "normal",
      latencyMs: 1,
      flushes: true,
      held,
    });
    return this.listeners.get(address)!;
  }

  /** When the next report arrives, or `Infinity`. */
  get deadlineMs(): number {
    return this.#pending.reduce((min, { atMs }) => Math.min(min, atMs), Infinity);
  }

  /** The connection IDs of the sockets that are open or opening. */
  get openSockets(): string[] {
    return this.#sockets.map(({ connection }) => connection);
  }

  takeReport(): Report {
    const { deadlineMs } = this;
    const index = this.#pending.findIndex(({ atMs }) => atMs === deadlineMs);
    return this.#pending.splice(index, 1)[0]!.report;
  }

  /** Performs an effect if it is an action. */
  perform(effect: ClusterEffect, nowMs: number): void {
    switch (effect.type) {
      case "redirect":
        return this.#report(effect, nowMs, {
          type: "redirected",
          decision: this.decide(effect.input),
        });
      case "resolve": {
        const address = this.names.get(effect.host);
        if (address) return this.#report(effect, nowMs, { type: "resolved", addresses: [address] });
        return this.#report(effect, nowMs, { type: "resolveFailed", code: "ENOTFOUND" });
      }
      case "open":
        return this.#open(effect, nowMs);
      case "secure":
        return this.#report(effect, nowMs, { type: "secured" });
      case "write":
        return this.#write(effect, nowMs);
      case "close":
      case "abort":
        return this.#discard(effect);
    }
  }

  release(listener: Listener, nowMs: number): void {
    listener.held.clear();
    for (const socket of this.#sockets.filter((socket) => socket.listener === listener)) {
      const actions = socket.heldActions ?? [];
      socket.heldActions = undefined;
      for (const action of actions) this.#send(socket, action, nowMs);
    }
  }

  /** Closes all sockets of a listener. Responses in transit are lost. */
  disconnect(listener: Listener, nowMs: number, code?: string): void {
    for (const socket of this.#sockets.filter((socket) => socket.listener === listener)) {
      this.#discard(socket);
      this.#report(socket, nowMs, { type: "peerClosed", ...(code && { code }) });
    }
  }

  #report({ connection, attempt }: SocketId, atMs: number, fields: object): void {
    this.#pending.push({ atMs, report: { connection, attempt, ...fields } as Report });
  }

  #open({ connection, attempt, host, address, port }: Effect<"open">, nowMs: number): void {
    const listener = this.listeners.get(`${host}:${port}`);
    const atMs = nowMs + (listener?.latencyMs ?? 1);
    const id = { connection, attempt };
    if (!listener || listener.mode === "down") {
      return this.#report(id, atMs, { type: "openFailed", code: "ECONNREFUSED" });
    }
    const { mode, broker } = listener;
    if (mode !== "blackHole") {
      this.#report(id, atMs, { type: "opened", remote: `${address}:${port}` });
    }
    if (mode === "hangUp") return this.#report(id, atMs, { type: "peerClosed" });
    const session = mode === "normal" ? broker?.accept() : undefined;
    this.#sockets.push({ ...id, listener, session, lastDeliveryMs: atMs, heldActions: undefined });
  }

  #write(write: Effect<"write">, nowMs: number): void {
    const socket = this.#sockets.find((socket) => isSameSocket(socket, write));
    if (!socket) return;
    const { listener, session, connection } = socket;
    if (listener.flushes) {
      this.#report(socket, nowMs, { type: "flushed", writeSeq: write.writeSeq });
    }
    if (!session) return;
    const previous = listener.broker!.requests.at(-1);
    const actions = session.receive(write.bytes);
    const request = listener.broker!.requests.at(-1);
    if (request && request !== previous) {
      const { apiName, apiVersion, body } = request;
      this.requests.push({ atMs: nowMs, connection, apiName, apiVersion, body });
      if (listener.held.has(apiName)) socket.heldActions ??= [];
    }
    for (const action of actions) this.#send(socket, action, nowMs);
  }

  #send(socket: Socket, action: FakeAction, nowMs: number): void {
    if (socket.heldActions) return void socket.heldActions.push(action);
    const atMs = Math.max(socket.lastDeliveryMs, nowMs + socket.listener.latencyMs) +
      action.afterMs;
    socket.lastDeliveryMs = atMs;
    if (action.type === "send") {
      this.#report(socket, atMs, { type: "received", bytes: action.bytes });
    } else this.#report(socket, atMs, { type: "peerClosed" });
  }

  #discard(id: SocketId): void {
    this.#sockets = this.#sockets.filter((socket) => !isSameSocket(socket, id));
    this.#pending = this.#pending.filter(({ report }) => !isSameSocket(report, id));
  }
}

function isSameSocket(first: SocketId, second: SocketId): boolean {
  return first.connection === second.connection && first.attempt === second.attempt;
}

/** The brokers and topics of a test. */
export interface ClusterSetup {
  /** Default: 1, 2 and 3. Node 1 listens on `b1.test:9092`; the first node also on `BOOTSTRAP`. */
  readonly nodes?: readonly NodeSpec[];
  readonly topics?: readonly FakeTopicInit[];
  /** The time at which the clock starts. Default: 0. */
  readonly startMs?: number;
}

/** Constant backoffs and setup timeouts, which have no jitter. */
const WITHOUT_JITTER: Partial<ClusterOptions> = {
  reconnectBackoffMs: 50,
  retryBackoffMs: 100,
  retryBackoffMaxMs: 100,
  socketConnectionSetupTimeoutMaxMs: 10_000,
};

const CONNECTING_STATES = ["redirecting", "resolving", "tcp", "tls", "sasl", "negotiating"];
const MAX_STEPS = 200_000;

/**
 * A cluster, its clock and its network. It throws if the cluster breaks the machine contract: a
 * deadline in the past, a gap in `seq`, an effect after `closed`, or a second result for a call.
 */
export class ClusterHarness {
  readonly machine: Cluster;
  readonly network: ScriptedNetwork = new ScriptedNetwork();
  readonly fake: FakeCluster;
  readonly brokers: Map<number, FakeBroker> = new Map();
  readonly log: { readonly atMs: number; readonly effect: ClusterEffect }[] = [];
  readonly results: Map<number, CallCompletedEvent | CallFailedEvent> = new Map();
  /** The state of each connection. */
  readonly states: Map<string, string> = new Map();
  now: number;
  #lastCallId = 0;
  #isClosed = false;

  constructor(options: Partial<ClusterOptions> = {}, setup: ClusterSetup = {}) {
    const { nodes = [1, 2, 3], topics = [], startMs = 0 } = setup;
    this.now = startMs;
    this.fake = new FakeCluster({ topics });
    const [first = null] = nodes.map((node) => this.addBroker(node));
    this.network.listen("boot.test", 9092, first);
    const list = options.bootstrapControllers ? {} : { bootstrapServers: BOOTSTRAP };
    this.machine = new Cluster({ ...list, seed: 1, ...WITHOUT_JITTER, ...options });
  }

  // Brokers

  /** Adds a broker, or replaces the one at its address. Pass `cluster` for a foreign broker. */
  addBroker(node: NodeSpec, cluster: FakeCluster = this.fake): FakeBroker {
    const options: Exclude<NodeSpec, number> = typeof node === "number" ? { nodeId: node } : node;
    const { nodeId, host = `b${nodeId}.test`, port = 9092 } = options;
    const broker = new FakeBroker({ ...options, host, port, cluster })
      .on(ListGroupsServer, () => ({ errorCode: 0, groups: [] }));
    this.network.listen(host, port, broker);
    if (cluster === this.fake) this.brokers.set(nodeId, broker);
    return broker;
  }

  broker(nodeId: number): FakeBroker {
    return this.brokers.get(nodeId)!;
  }

  /** Returns the listener of a node ID or of a `host:port`. */
  listener(target: number | string): Listener {
    if (typeof target === "string") return this.network.listeners.get(target)!;
    return this.listener(`${this.broker(target).host}:${this.broker(target).port}`);
  }

  /** Sets the mode of these listeners, or of all. Open sockets are not affected. */
  setMode(mode: ListenerMode, ...targets: (number | string)[]): this {
    for (const target of targets.length > 0 ? targets : this.network.listeners.keys()) {
      this.listener(target).mode = mode;
    }
    return this;
  }

  /** Closes the sockets of a listener, and sets its mode for later connections. */
  kill(target: number | string, mode: ListenerMode = "down"): this {
    this.setMode(mode, target).listener(target).held.clear();
    this.network.disconnect(this.listener(target), this.now);
    return this.deliver();
  }

  /** Holds back the responses to an API at these listeners. */
  hold(apiName: string, ...targets: (number | string)[]): this {
    for (const target of targets) this.listener(target).held.add(apiName);
    return this;
  }

  release(...targets: (number | string)[]): this {
    for (const target of targets) this.network.release(this.listener(target), this.now);
    return this;
  }

  /** Sets the error codes of a node's next ListGroups responses. The last code repeats. */
  respondWith(nodeId: number, ...errorCodes: number[]): this {
    this.broker(nodeId).on(ListGroupsServer, () => ({
      errorCode: errorCodes.length > 1 ? errorCodes.shift()! : errorCodes[0]!,
      groups: [],
    }));
    return this;
  }

  /** Overrides fields in the Metadata responses of these nodes, or of all. */
  patchMetadata(
    patch: (response: MetadataResponseInit) => Partial<MetadataResponseInit> | false,
    nodeIds: Iterable<number> = this.brokers.keys(),
  ): this {
    for (const nodeId of nodeIds) {
      this.broker(nodeId).on(MetadataServer, (request, context) => {
        const response = context.next(request)!;
        return { ...response, ...patch(response) };
      });
    }
    return this;
  }

  /** Sets the result of FindCoordinator on all nodes. */
  patchCoordinator(find: () => { readonly nodeId?: number; readonly errorCode?: number }): this {
    const defaults = { nodeId: -1, host: "", port: -1, errorCode: 0, errorMessage: null };
    for (const broker of this.brokers.values()) {
      broker.on(FindCoordinatorServer, ({ coordinatorKeys }) => ({
        coordinators: coordinatorKeys.map((key) => ({ key, ...defaults, ...find() })),
      }));
    }
    return this;
  }

  /**
   * Changes the leader of the `LEADER` partition. The client discovers the change in its next
   * refresh.
   */
  setLeader(leaderId: number, leaderEpoch = 1): this {
    Object.assign(this.fake.topic("t")!.partitions[0]!, { leaderId, leaderEpoch });
    return this;
  }

  /** Advertises a node at a new address. It keeps listening on the old one too. */
  moveNode(nodeId: number, host: string, port = 9092): this {
    this.network.listen(host, port, this.broker(nodeId));
    Object.assign(this.fake.nodes.get(nodeId)!, { host, port });
    return this;
  }

  /** Makes all nodes respond to DescribeCluster as controllers. */
  actAsControllers(controllerId: number): this {
    for (const broker of this.brokers.values()) {
      broker.on(DescribeClusterServer, ({ endpointType }, { cluster }) => ({
        throttleTimeMs: 0,
        errorCode: 0,
        endpointType,
        clusterId: cluster.clusterId,
        controllerId,
        brokers: cluster.liveNodes.map(({ nodeId, ...node }) => ({ brokerId: nodeId, ...node })),
      }));
    }
    return this;
  }

  // Inputs

  /** Passes an input to the machine without polling its effects. */
  submit(input: ClusterInput, nowMs: number = this.now): CommandResult {
    this.now = Math.max(this.now, nowMs);
    const result = this.machine.handle(input, nowMs);
    const { deadlineMs = Infinity } = this.machine;
    if (!(deadlineMs > this.now)) throw new Error(`Deadline ${deadlineMs} is not in the future`);
    return result;
  }

  /** Polls all effects, performs the actions among them, and returns them. */
  poll(): ClusterEffect[] {
    const effects: ClusterEffect[] = [];
    for (let effect; (effect = this.machine.poll());) {
      if (this.#isClosed) throw new Error(`Unexpected ${effect.type} after closed`);
      if (effect.seq !== this.log.length) throw new Error(`Unexpected seq ${effect.seq}`);
      effects.push(effect);
      this.log.push({ atMs: this.now, effect });
      this.network.perform(effect, this.now);
      if (effect.type === "stateChanged") this.states.set(effect.connection, effect.to);
      if (effect.type === "closed" && effect.connection === undefined) this.#isClosed = true;
      if (effect.type === "callCompleted" || effect.type === "callFailed") {
        if (this.results.has(effect.id)) throw new Error(`Call ${effect.id} ended twice`);
        this.results.set(effect.id, effect);
      }
    }
    return effects;
  }

  handle(input: ClusterInput, nowMs: number = this.now): this {
    this.submit(input, nowMs);
    this.poll();
    return this;
  }

  /** Starts a call, by default of ListGroups, without polling. Returns its ID. */
  submitCall(route: Route, options: CallOptions = {}): number {
    const { id = ++this.#lastCallId } = options;
    this.results.delete(id);
    const result = this.submit({
      type: "call",
      id,
      api: ListGroups,
      message: {},
      route,
      ...options,
    });
    if (!result.ok) throw new Error(`The call was rejected: ${result.reason}`);
    return id;
  }

  /** Starts a call, by default of ListGroups. Returns its ID. */
  call(route: Route, options: CallOptions = {}): number {
    const id = this.submitCall(route, options);
    this.poll();
    return id;
  }

  useTopics(topics: readonly string[] | null): this {
    return this.handle({ type: "useTopics", topics });
  }

  requestRefresh(): this {
    return this.handle({ type: "refreshMetadata" });
  }

  /** Requests metadata, and runs long enough for it to arrive. */
  refresh(): this {
    return this.requestRefresh().run(150);
  }

  /** Loads the first metadata, and waits until its backoff has passed. */
  start(): this {
    this.handle({ type: "tick" }).runUntil(() => this.view.generation > 0);
    return this.run(200);
  }

  /** Opens the main connection to each node by completing a call on it. */
  connect(...nodeIds: number[]): this {
    for (const node of nodeIds) this.finish(this.call({ node }));
    return this;
  }

  // Time

  /** Handles the next report or timer, unless it is later than `limitMs`. Returns whether it did. */
  step(limitMs: number): boolean {
    const { deadlineMs = Infinity } = this.machine;
    const reportMs = this.network.deadlineMs;
    if (Math.min(deadlineMs, reportMs) > limitMs) return false;
    if (reportMs > deadlineMs) this.handle({ type: "tick" }, deadlineMs);
    else this.handle(this.network.takeReport(), Math.max(this.now, reportMs));
    return true;
  }

  runTo(ms: number): this {
    for (let steps = 0; this.step(ms); steps++) {
      if (steps > MAX_STEPS) throw new Error(`The cluster is stuck in a loop at ${this.now}`);
    }
    this.now = Math.max(this.now, ms);
    return this;
  }

  run(ms: number): this {
    return this.runTo(this.now + ms);
  }

  /** Delivers the reports that are due, without advancing the clock. */
  deliver(): this {
    while (this.network.deadlineMs <= this.now) this.handle(this.network.takeReport());
    return this;
  }

  runUntil(condition: () => boolean, timeoutMs = 600_000): this {
    const limitMs = this.now + timeoutMs;
    for (let steps = 0; !condition(); steps++) {
      if (steps < MAX_STEPS && this.step(limitMs)) continue;
      throw new Error(`Timed out at ${this.now} after:\n${this.timeline().slice(-30).join("\n")}`);
    }
    return this;
  }

  /** Runs until the next effect of a type. */
  runUntilNext(type: ClusterEffect["type"], timeoutMs?: number): this {
    const count = this.effects(type).length;
    return this.runUntil(() => this.effects(type).length > count, timeoutMs);
  }

  /** Runs until a call has ended, and returns its event without `seq`. */
  finish(id: number, timeoutMs?: number): { readonly [field: string]: unknown } {
    this.runUntil(() => this.results.has(id), timeoutMs);
    const { seq: _, ...result } = this.results.get(id)!;
    return result;
  }

  /** Runs until a call has ended. Returns "node 1 at 207", or "CALL_TIMEOUT, sent no, at 900". */
  summarize(id: number, timeoutMs?: number): string {
    this.finish(id, timeoutMs);
    const result = this.results.get(id)!;
    const { atMs } = this.log[result.seq]!;
    if (result.type === "callCompleted") return `node ${result.nodeId} at ${atMs}`;
    const reason = [result.reason, result.cause, result.errorCode].filter(Boolean).join(" ");
    return `${reason}, sent ${result.sent}, at ${atMs}`;
  }

  /** Runs until a call has completed, and returns the node that responded. */
  servedBy(id: number, timeoutMs?: number): number | null {
    const summary = this.summarize(id, timeoutMs);
    const result = this.results.get(id)!;
    if (result.type === "callFailed") throw new Error(`Call failed: ${summary}: ${result.detail}`);
    return result.nodeId;
  }

  /** Makes `count` calls in sequence, and returns the distinct nodes that responded. */
  sampleNodes(route: Route, count: number): (number | null)[] {
    return [...new Set(range(count).map(() => this.servedBy(this.call(route))))].sort();
  }

  // Observations

  get view(): ClusterView {
    return this.machine.view();
  }

  get nodeIds(): number[] {
    return this.view.nodes.map(({ nodeId }) => nodeId);
  }

  /** The connections that are between the start of an attempt and `ready`. */
  get connecting(): string[] {
    return [...this.states.keys()].filter((id) => CONNECTING_STATES.includes(this.states.get(id)!));
  }

  /** The disconnects so far, as "connection reason". */
  get disconnects(): string[] {
    return this.effects("disconnected").map(({ connection, reason }) => `${connection} ${reason}`);
  }

  /** The sockets opened to nodes so far, as "connection host:port". */
  get dials(): string[] {
    return this.effects("open").filter(({ connection }) => !connection.startsWith("b:"))
      .map(({ connection, host, port }) => `${connection} ${host}:${port}`);
  }

  /** The Metadata requests that brokers have received. */
  get refreshes(): { atMs: number; connection: string; topics: readonly string[] | null }[] {
    return this.requests("Metadata").map(({ atMs, connection, body }) => {
      const { topics } = body as { topics: readonly { name: string }[] | null };
      return { atMs, connection, topics: topics?.map(({ name }) => name) ?? null };
    });
  }

  get refreshTimes(): number[] {
    return this.refreshes.map(({ atMs }) => atMs);
  }

  requests(apiName: string): SeenRequest[] {
    return this.network.requests.filter((request) => request.apiName === apiName);
  }

  /** Lists the requests that brokers have received as "time connection API", except ApiVersions. */
  requestLog(): string[] {
    return this.network.requests.filter(({ apiName }) => apiName !== "ApiVersions")
      .map(({ atMs, connection, apiName }) => `${atMs} ${connection} ${apiName}`);
  }

  effects<Type extends ClusterEffect["type"]>(...types: Type[]): Effect<Type>[] {
    return this.log.map(({ effect }) => effect as Effect<Type>)
      .filter(({ type }) => types.includes(type as Type));
  }

  /** Returns the cluster's own events of a type, without `type` and `seq`. */
  events(type: ClusterEffect["type"]): object[] {
    return this.effects(type).filter(({ connection }) => connection === undefined)
      .map(({ seq: _seq, type: _type, ...fields }) => fields);
  }

  /** Returns when effects of a type occurred, optionally only on one connection. */
  times(type: ClusterEffect["type"], connection?: string): number[] {
    return this.log.filter(({ effect }) =>
      effect.type === type && (!connection || effect.connection === connection)
    ).map(({ atMs }) => atMs);
  }

  /** Lists the effects of these types, or all, as "time connection type reason". */
  timeline(...types: ClusterEffect["type"][]): string[] {
    return this.log.filter(({ effect }) => types.length === 0 || types.includes(effect.type))
      .map(({ atMs, effect }) => {
        const { connection, type, reason, cause } = effect as { [field: string]: unknown };
        return [`${atMs}`, connection, type, reason ?? cause].filter(Boolean).join(" ");
      });
  }

  /** Returns the `connection` and `attempt` of a connection's latest socket, for a report. */
  socketId(connection: string): SocketId {
    const { attempt } = this.effects("open").findLast((open) => open.connection === connection)!;
    return { connection, attempt };
  }
}

/** Returns a started cluster with a topic "t" that has one partition, led by the first node. */
export function startCluster(
  options: Partial<ClusterOptions> = {},
  nodes: readonly NodeSpec[] = [1, 2],
): ClusterHarness {
  const replicas = nodes.map((node) => typeof node === "number" ? node : node.nodeId);
  const setup = { nodes, topics: [{ name: "t", assignments: [replicas] }] };
  return new ClusterHarness({ connectionsMaxIdleMs: -1, ...options }, setup).useTopics(["t"])
    .start();
}

/** Returns the integers from 1 to `count`. */
export function range(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

/** Returns the differences between consecutive times. */
export function intervals(times: readonly number[]): number[] {
  return times.slice(1).map((time, index) => time - times[index]!);
}
