import type { Call, RequestCall } from "./call.ts";
import type { CoordinatorRoute, Route } from "./inputs.ts";
import { toCoordinatorKey } from "./metadata_cache.ts";
import type { NodeConnection } from "./node_connection.ts";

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
  readonly #backlogs = new Map<NodeConnection, Backlog & { readonly calls: Set<Call> }>();
  /** The calls that must not overtake each other, by the node ID in their route and oldest first. */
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

  /** Whether a call may be waiting for a connection, or for any node of a group. */
  get hasCallsToSend(): boolean {
    return this.#backlogs.size + this.#groups.size > 0;
  }

  /** The calls that must be routed. Moving a call elsewhere removes it from the set. */
  get unrouted(): ReadonlySet<Call> {
    return this.#unrouted;
  }

  /** The connections that calls wait for. A backlog may have become empty since the last sending. */
  get backlogs(): ReadonlyMap<NodeConnection, Backlog> {
    return this.#backlogs;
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
    const ordered = this.#ordered.get(call.nodeId!);
    if (!ordered?.has(call)) return false;
    for (const earlier of ordered) {
      if (earlier === call) break;
      if (!this.isInFlight(earlier) || earlier.connection !== call.connection) return true;
    }
    return false;
  }

  /** Returns whether a request on this connection could wait behind one that the broker holds. */
  isBlocked(connection: NodeConnection): boolean {
    for (const call of this.#requests.values()) {
      if (call.connection === connection && call.isBlocking) return true;
    }
    return false;
  }

  /** Returns whether an ordered call to this node has yet to be sent. */
  hasUnsentCalls(nodeId: number): boolean {
    for (const call of this.#ordered.get(nodeId) ?? []) if (!this.isInFlight(call)) return true;
    return false;
  }

  /** @param isOrdered Whether the call keeps its place among such calls, if its route names a node. */
  add(call: Call, isOrdered: boolean): void {
    const { command, nodeId } = call;
    this.#calls.set(command.id, call);
    if (isOrdered && nodeId !== undefined) {
      this.#ordered.set(nodeId, (this.#ordered.get(nodeId) ?? new Set<Call>()).add(call));
    }
    this.reroute(call);
  }

  remove(call: Call): void {
    this.#calls.delete(call.command.id);
    this.#ordered.get(call.nodeId!)?.delete(call);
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

  /** Passes each backlog to `send`, and then drops those that have become empty. */
  forEachBacklog(send: (connection: NodeConnection, backlog: Backlog) => void): void {
    this.#backlogs.forEach((backlog, connection) => {
      send(connection, backlog);
      if (backlog.calls.size === 0) this.#backlogs.delete(connection);
    });
  }

  awaitGroup(call: Call, route: GroupRoute): void {
    const key = typeof route === "string" ? route : `pod ${route.pod}`;
    const group = this.#groups.get(key) ?? { route, calls: new Set() };
    this.#groups.set(key, group);
    this.#move(call, group.calls);
  }

  listAwaitingGroup(route: Extract<GroupRoute, string>): Iterable<Call> {
    return this.#groups.get(route)?.calls ?? [];
  }

  /** Passes each group's calls to `send`, and then drops the groups that have become empty. */
  forEachGroup(send: (route: GroupRoute, calls: ReadonlySet<Call>) => void): void {
    this.#groups.forEach(({ route, calls }, key) => {
      send(route, calls);
      if (calls.size === 0) this.#groups.delete(key);
    });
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
    this.#backlogs.clear();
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
