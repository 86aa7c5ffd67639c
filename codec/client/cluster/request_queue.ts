import type { RequestFailureReason } from "../connection/effects.ts";
import type { CallCommand, Route } from "./inputs.ts";
import { type CoordinatorRoute, toCoordinatorKey } from "./metadata_cache.ts";
import type { NodeConnection } from "./node_connection.ts";

/** A call of the application, or a FindCoordinator request that the cluster makes for such calls. */
export interface Call extends Required<Pick<CallCommand, "message" | "route" | "idempotent">> {
  /** `undefined` for an `awaitRoute` command, which has no request. */
  readonly api: CallCommand["api"] | undefined;
  /** Negative for the cluster's own calls. */
  readonly id: number;
  /** For the cluster's own calls, the coordinator to find. */
  readonly lookup: CoordinatorRoute | undefined;
  /** If the call must not overtake other such calls to its node, the ID of that node. */
  readonly orderedNodeId: number | undefined;
  readonly startMs: number;
  readonly deadlineMs: number;
  /** Whether the call's own timeout is longer than `requestTimeoutMs`, and so replaces it. */
  readonly extendsRequestTimeout: boolean;
  readonly maxRetries: number;
  /** The metadata generation when the call started. */
  readonly startGeneration: number;
  retryCount: number;
  backoffUntilMs: number;
  /** The call is not routed until this many metadata refreshes have ended. */
  minRefreshCount: number;
  /** The request of the latest attempt. It is a copy of `message` if topic IDs were added. */
  sentMessage: unknown;
  sentVersion: number;
  /** The metadata generation when the call began to wait for topic IDs, if it has. */
  topicLookupGeneration: number | undefined;
  /** Whether an earlier attempt may have reached a broker. */
  sent: "no" | "maybe";
  /** The details of the latest attempt, for `callFailed`. */
  nodeId: number | undefined;
  lastFailure: RequestFailureReason | undefined;
  errorCode: number | undefined;
  /** The state of a pending call, or the set in which it waits. Only `RequestQueue` changes it. */
  location: "inFlight" | "backingOff" | "awaitingMetadata" | Set<Call> | undefined;
  /** The connection that the call waits for or is in flight on. Only `RequestQueue` changes it. */
  connection: NodeConnection | undefined;
}

/** A call that has a request. */
export type RequestCall = Call & Pick<CallCommand, "api">;

export function hasRequest(call: Call): call is RequestCall {
  return call.api !== undefined;
}

/** The routes that several nodes can serve. */
export type GroupRoute = "any" | "bootstrap" | Extract<Route, { readonly pod: string }>;

/** The calls that wait for one connection. */
export interface Backlog {
  readonly calls: ReadonlySet<Call>;
  /** Set while the connection is not ready: when the wait began, and when to check again. */
  wait: { readonly sinceMs: number; nextCheckMs: number } | undefined;
}

/**
 * Holds every pending call. A call is in exactly one state: it is about to be routed, it is in
 * flight, or it waits for its backoff, for metadata, for a coordinator, for one connection or for
 * any node of a group. Calls that are routed or sent in turn are kept in first-in, first-out sets.
 */
export class RequestQueue {
  readonly #calls = new Map<number, Call>();
  readonly #unrouted = new Set<Call>();
  readonly #awaitingCoordinator = new Map<string, Set<Call>>();
  readonly #groups = new Map<string, { readonly route: GroupRoute; readonly calls: Set<Call> }>();
  #backlogs = new WeakMap<NodeConnection, Backlog & { readonly calls: Set<Call> }>();
  /** The calls that have an `orderedNodeId`, by that ID and oldest first. */
  readonly #ordered = new Map<number, Set<Call>>();
  /** Calls by request ID. An entry outlives a call that times out or is aborted in flight. */
  readonly #requests = new Map<number, RequestCall>();

  get isEmpty(): boolean {
    return this.#calls.size === 0;
  }

  get hasApplicationCalls(): boolean {
    for (const id of this.#calls.keys()) {
      if (id >= 0) return true;
    }
    return false;
  }

  /** The calls that must be routed. Moving a call elsewhere removes it from the set. */
  get unrouted(): ReadonlySet<Call> {
    return this.#unrouted;
  }

  /** Iterates over all pending calls, oldest first. */
  all(): IterableIterator<Call> {
    return this.#calls.values();
  }

  get(id: number): Call | undefined {
    return this.#calls.get(id);
  }

  isPending(call: Call): boolean {
    return call.location !== undefined;
  }

  isInFlight(call: Call): boolean {
    return call.location === "inFlight";
  }

  isBackingOff(call: Call): boolean {
    return call.location === "backingOff";
  }

  /**
   * Returns whether sending an ordered call could overtake an earlier one: one that is unsent, or
   * that is in flight on a retired connection, where the broker may not have read it yet.
   */
  wouldOvertake(call: Call): boolean {
    if (call.orderedNodeId === undefined) return false;
    for (const earlier of this.#ordered.get(call.orderedNodeId)!) {
      if (earlier === call) break;
      if (!this.isInFlight(earlier) || earlier.connection !== call.connection) return true;
    }
    return false;
  }

  add(call: Call): void {
    this.#calls.set(call.id, call);
    const nodeId = call.orderedNodeId;
    if (nodeId !== undefined) {
      this.#ordered.set(nodeId, (this.#ordered.get(nodeId) ?? new Set<Call>()).add(call));
    }
    this.reroute(call);
  }

  remove(call: Call): void {
    this.#calls.delete(call.id);
    if (call.orderedNodeId !== undefined) this.#ordered.get(call.orderedNodeId)!.delete(call);
    this.#move(call, undefined);
  }

  reroute(call: Call): void {
    this.#move(call, this.#unrouted);
  }

  backOff(call: Call): void {
    this.#move(call, "backingOff");
  }

  awaitMetadata(call: Call): void {
    this.#move(call, "awaitingMetadata");
  }

  /** Returns `true` if the caller must start a lookup, because none is in progress. */
  awaitCoordinator(call: Call, route: CoordinatorRoute): boolean {
    const key = toCoordinatorKey(route);
    const waiting = this.#awaitingCoordinator.get(key);
    if (!waiting) this.#awaitingCoordinator.set(key, new Set());
    this.#move(call, this.#awaitingCoordinator.get(key));
    return waiting === undefined;
  }

  listAwaitingCoordinator(route: CoordinatorRoute): readonly Call[] {
    return [...this.#awaitingCoordinator.get(toCoordinatorKey(route)) ?? []];
  }

  /** Ends a lookup, and returns the calls that waited for it. The caller must move or end them. */
  endCoordinatorLookup(route: CoordinatorRoute): readonly Call[] {
    const waiting = this.listAwaitingCoordinator(route);
    this.#awaitingCoordinator.delete(toCoordinatorKey(route));
    return waiting;
  }

  awaitConnection(call: Call, connection: NodeConnection): Backlog {
    const backlog = this.#backlogs.get(connection) ?? { calls: new Set(), wait: undefined };
    this.#backlogs.set(connection, backlog);
    this.#move(call, backlog.calls, connection);
    return backlog;
  }

  findBacklog(connection: NodeConnection): Backlog | undefined {
    return this.#backlogs.get(connection);
  }

  awaitGroup(call: Call, route: GroupRoute): void {
    const key = typeof route === "string" ? route : `pod ${route.pod}`;
    const group = this.#groups.get(key) ?? { route, calls: new Set() };
    this.#groups.set(key, group);
    this.#move(call, group.calls);
  }

  /** Passes each group's calls to `send`, and then drops the groups that have become empty. */
  forEachGroup(send: (route: GroupRoute, calls: ReadonlySet<Call>) => void): void {
    for (const [key, { route, calls }] of this.#groups) {
      send(route, calls);
      if (calls.size === 0) this.#groups.delete(key);
    }
  }

  markInFlight(call: RequestCall, connection: NodeConnection, requestId: number): void {
    this.#move(call, "inFlight", connection);
    this.#requests.set(requestId, call);
  }

  /** Returns the call of a request that has ended. The call may no longer be pending. */
  takeRequest(requestId: number): RequestCall | undefined {
    const call = this.#requests.get(requestId);
    this.#requests.delete(requestId);
    return call;
  }

  rerouteBacklog(connection: NodeConnection): void {
    for (const call of this.#backlogs.get(connection)?.calls ?? []) this.reroute(call);
  }

  rerouteAwaitingMetadata(): void {
    for (const call of this.#calls.values()) {
      if (call.location === "awaitingMetadata") this.reroute(call);
    }
  }

  /** Reroutes every call whose destination may have changed with new metadata. */
  rerouteAfterUpdate(): void {
    const lookups = new Set<Call["location"]>(this.#awaitingCoordinator.values());
    for (const call of this.#calls.values()) {
      if (this.isInFlight(call) || this.isBackingOff(call) || lookups.has(call.location)) continue;
      this.reroute(call);
    }
    this.#groups.clear();
  }

  /** Reroutes every call that waits for a node, including those that wait for a coordinator. */
  rerouteAfterRebootstrap(): void {
    this.#awaitingCoordinator.clear();
    this.#backlogs = new WeakMap();
    this.rerouteAfterUpdate();
  }

  #move(call: Call, location: Call["location"], connection?: NodeConnection): void {
    call.connection = connection;
    if (call.location === location) return;
    if (typeof call.location === "object") call.location.delete(call);
    if (typeof location === "object") location.add(call);
    call.location = location;
  }
}
