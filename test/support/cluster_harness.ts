// Drives a `Cluster` machine on the simulated network. Opening a socket and each response take 1 ms.

import { expect } from "vitest";
import {
  type CallCommand,
  Cluster,
  type ClusterEffect,
  type ClusterInput,
  type ClusterOptions,
  type ClusterView,
  type Route,
} from "../../codec/client/mod.ts";
import type { CallCompletedEvent, CallFailedEvent } from "../../codec/client/cluster/effects.ts";
import type { AnyClusterOptions } from "../../codec/client/cluster/options.ts";
import type { CommandResult } from "../../codec/client/machine/machine.ts";

import { DescribeClusterServer } from "../../codec/protocol/messages/describe-cluster.ts";
import { FindCoordinatorServer } from "../../codec/protocol/messages/find-coordinator.ts";
import { ListGroups, ListGroupsServer } from "../../codec/protocol/messages/list-groups.ts";
import {
  type MetadataResponseInit,
  MetadataServer,
} from "../../codec/protocol/messages/metadata.ts";
import {
  FakeBroker,
  FakeCluster,
  type FakeTopicInit,
  VirtualClock,
} from "../../codec/testing/mod.ts";
import type { FakeNodeOptions } from "../../codec/testing/node_options.ts";
import { ActionRunner, type SocketId } from "./action_runner.ts";
import { range } from "./lists.ts";
import { type Listener, type ListenerMode, Network, type SeenRequest } from "./network.ts";

/** The partition of the topic that `startCluster` creates. */
export const LEADER = { leader: "t", partition: 0 } as const;
export const COORDINATOR = { coordinator: "group", key: "g" } as const;
export const BOOTSTRAP = "boot.test:9092";
export const CLUSTER_ID = "ZmFrZS1jbHVzdGVyLTAwMQ";

export type NodeSpec = number | (FakeNodeOptions & { readonly nodeId: number });

type Effect<Type extends ClusterEffect["type"]> = Extract<ClusterEffect, { type: Type }>;
type CallOptions = Partial<Omit<CallCommand, "type" | "route">>;

/** The brokers and topics of a test. */
export interface ClusterSetup {
  /** Default: 1, 2 and 3. Node 1 listens on `b1.test:9092`; the first node also on `BOOTSTRAP`. */
  readonly nodes?: readonly NodeSpec[];
  readonly topics?: readonly FakeTopicInit[];
  /** The time at which the clock starts. Default: 0. */
  readonly startMs?: number;
}

/** Constant backoffs and setup timeouts, which have no jitter. */
const WITHOUT_JITTER: Partial<AnyClusterOptions> = {
  reconnectBackoffMs: 50,
  retryBackoffMs: 100,
  retryBackoffMaxMs: 100,
  socketConnectionSetupTimeoutMaxMs: 10_000,
};

const MAX_STEPS = 200_000;

/**
 * A cluster, its clock and its network. It throws if the cluster breaks the machine contract: a
 * deadline in the past, a gap in `seq`, an effect after `closed`, or a second result for a call.
 */
export class ClusterHarness {
  readonly machine: Cluster;
  readonly network: Network;
  readonly fake: FakeCluster;
  readonly brokers: Map<number, FakeBroker> = new Map();
  readonly log: { readonly atMs: number; readonly effect: ClusterEffect }[] = [];
  readonly results: Map<number, CallCompletedEvent | CallFailedEvent> = new Map();
  /** The state of each connection. */
  readonly states: Map<string, string> = new Map();
  readonly #runner: ActionRunner;
  readonly #requests: SeenRequest[] = [];
  #lastCallId = 0;
  #isClosed = false;

  constructor(options: Partial<AnyClusterOptions> = {}, setup: ClusterSetup = {}) {
    const { nodes = [1, 2, 3], topics = [], startMs = 0 } = setup;
    this.network = new Network([], { latencyMs: 1, clock: new VirtualClock({ nowMs: startMs }) });
    this.network.onRequest = (request) => this.#requests.push(request);
    this.#runner = new ActionRunner(this.network);
    this.fake = new FakeCluster({
      brokers: 0,
      controllers: 0,
      topics,
      clusterId: CLUSTER_ID,
      seed: 1,
    });
    const [first] = nodes.map((node) => this.addBroker(node));
    this.listener(BOOTSTRAP).broker = first;
    const list = options.bootstrapControllers ? {} : { bootstrapServers: BOOTSTRAP };
    this.machine = new Cluster(
      { ...list, seed: 1, ...WITHOUT_JITTER, ...options } as ClusterOptions,
    );
  }

  // Brokers

  /** Adds a broker, or replaces the one at its address. Pass `cluster` for a foreign broker. */
  addBroker(node: NodeSpec, cluster: FakeCluster = this.fake): FakeBroker {
    const options: Exclude<NodeSpec, number> = typeof node === "number" ? { nodeId: node } : node;
    const { nodeId, host = `b${nodeId}.test`, port = 9092 } = options;
    const broker = new FakeBroker({ ...options, host, port, cluster })
      .on(ListGroupsServer, () => ({ errorCode: 0, groups: [] }));
    this.listener(`${host}:${port}`).broker = broker;
    if (cluster === this.fake) this.brokers.set(nodeId, broker);
    return broker;
  }

  broker(nodeId: number): FakeBroker {
    return this.brokers.get(nodeId)!;
  }

  /** Returns the listener of a node ID or of a `host:port`. */
  listener(target: number | string): Listener {
    if (typeof target === "string") return this.network.listener(target);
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
    for (const socket of this.network.listOpenSockets(this.listener(target))) socket.cut();
    return this.deliver();
  }

  /** Holds back the responses to an API at these listeners. */
  hold(apiName: string, ...targets: (number | string)[]): this {
    for (const target of targets) this.listener(target).held.add(apiName);
    return this;
  }

  release(...targets: (number | string)[]): this {
    for (const listener of targets.map((target) => this.listener(target))) {
      listener.held.clear();
      for (const socket of this.network.listOpenSockets(listener)) socket.release();
    }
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
    this.listener(`${host}:${port}`).broker = this.broker(nodeId);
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
      this.#runner.perform(effect);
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

  get now(): number {
    return this.network.clock.nowMs();
  }

  /** Handles the next report or timer and returns `true`, or else advances to `limitMs`. */
  step(limitMs: number): boolean {
    const { deadlineMs = Infinity } = this.machine;
    const report = this.#runner.reports.shift();
    if (report) this.handle(report);
    else if (this.network.clock.step(Math.min(deadlineMs, limitMs))) return true;
    else if (deadlineMs > limitMs) return false;
    else this.handle({ type: "tick" });
    return true;
  }

  runTo(ms: number): this {
    for (let steps = 0; this.step(ms); steps++) {
      if (steps > MAX_STEPS) throw new Error(`The cluster is stuck in a loop at ${this.now}`);
    }

    return this;
  }

  run(ms: number): this {
    return this.runTo(this.now + ms);
  }

  /** Delivers the reports that are due, without advancing the clock. */
  deliver(): this {
    for (let report; (report = this.#runner.reports.shift());) this.handle(report);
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
    let checkedCount = this.log.length;
    return this.runUntil(() => {
      const added = this.log.slice(checkedCount);
      checkedCount = this.log.length;
      return added.some(({ effect }) => effect.type === type);
    }, timeoutMs);
  }

  /** Runs until a call has ended, and returns its event without `seq`. */
  finish(id: number, timeoutMs?: number): { readonly [field: string]: unknown } {
    this.runUntil(() => this.results.has(id), timeoutMs);
    const { seq: _, ...result } = this.results.get(id)!;
    return result;
  }

  /** Runs until a call has ended. Returns "node 1", or a failure such as "CALL_TIMEOUT, sent no". */
  summarize(id: number, timeoutMs?: number): string {
    this.finish(id, timeoutMs);
    const result = this.results.get(id)!;
    if (result.type === "callCompleted") return `node ${result.nodeId}`;
    const reason = [result.reason, result.lastFailure, result.errorCode].filter(Boolean).join(" ");
    return `${reason}, sent ${result.sent}`;
  }

  /** Returns how much time passes during `act`. */
  measure(act: () => unknown): number {
    const startMs = this.now;
    act();
    return this.now - startMs;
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

  /** The connections whose socket is open or opening. */
  get openSockets(): string[] {
    return this.network.listOpenSockets().map((socket) => this.#runner.connections.get(socket)!);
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

  /** Returns the requests of an API that brokers have received, or all except ApiVersions. */
  requests(apiName?: string): (SeenRequest & { readonly connection: string })[] {
    return this.#requests
      .filter((request) =>
        apiName ? request.apiName === apiName : request.apiName !== "ApiVersions"
      )
      .map((request) => ({
        ...request,
        connection: this.#runner.connections.get(request.socket)!,
      }));
  }

  /** Lists those requests as "connection API". */
  requestLog(): string[] {
    return this.requests().map(({ connection, apiName }) => `${connection} ${apiName}`);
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

  /** Lists the effects of these types, or all, as "connection type reason". */
  timeline(...types: ClusterEffect["type"][]): string[] {
    return this.log.filter(({ effect }) => types.length === 0 || types.includes(effect.type))
      .map(({ effect }) => {
        const { connection, type, reason, cause } = effect as { [field: string]: unknown };
        return [connection, type, reason ?? cause].filter(Boolean).join(" ");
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
  options: Partial<AnyClusterOptions> = {},
  nodes: readonly NodeSpec[] = [1, 2],
): ClusterHarness {
  const replicas = nodes.map((node) => typeof node === "number" ? node : node.nodeId);
  const setup = { nodes, topics: [{ name: "t", assignments: [replicas] }] };
  return new ClusterHarness({ connectionsMaxIdleMs: -1, ...options }, setup).useTopics(["t"])
    .start();
}

/** Returns the differences between consecutive times. */
export function intervals(times: readonly number[]): number[] {
  return times.slice(1).map((time, index) => time - times[index]!);
}

/** Checks that a time is at least `minMs`, and later only by a few round trips. */
export function expectAbout(ms: number | undefined, minMs: number): void {
  expect(ms).toBeGreaterThanOrEqual(minMs);
  expect(ms).toBeLessThanOrEqual(minMs + 10);
}
