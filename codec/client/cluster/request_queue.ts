import type { Call, RequestCall } from "./call.ts";
import type { CoordinatorRoute, Route } from "./inputs.ts";
import { toCoordinatorKey } from "./metadata_cache.ts";
import type { NodeConnection } from "./node_connection.ts";

/** The routes that any one of a group of nodes can serve. This is unrelated to consumer groups. */
export type GroupRoute = "any" | "bootstrap" | Extract<Route, { readonly pod: string }>;

/** The calls that wait for one connection. */
export interface Backlog {
  readonly calls: ReadonlySet<Call>;
  /** Set while the connection is not ready: when the wait began, and when to check again. */
  wait: { readonly sinceMs: number; nextCheckMs: number } | undefined;
}

/**
 * Holds every pending call, grouped by what it waits for. `Dispatcher` moves the calls between
 * these states, and each call is in exactly one:
 *
 * - unrouted: its destination has yet to be looked up, or looked up again;
 * - waiting for its retry backoff, for a metadata refresh, or for a coordinator lookup;
 * - in the backlog of one connection, until that connection can take it;
 * - waiting for any one of several nodes, as with the route `"any"`;
 * - in flight.
 *
 * Calls are routed and sent in the order in which they entered their state.
 */
export class RequestQueue {
  readonly #calls = new Map<number, Call>();
  readonly #unrouted = new Set<Call>();
  readonly #awaitingCoordinator = new Map<string, Set<Call>>();
  readonly #groups = new Map<string, { readonly route: GroupRoute; readonly calls: Set<Call> }>();
  readonly #backlogs = new Map<NodeConnection, Backlog & { readonly calls: Set<Call> }>();
  /**
   * The ordered calls to each node, oldest first. An ordered call must not be sent before an older
   * one to the same node. See `add`.
   */
  readonly #ordered = new Map<number, Set<Call>>();
  /**
   * The call of each request in flight, by request ID. If a call times out or is aborted, its entry
   * stays until the request ends, so that a late response can still be decoded.
   */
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

  /**
   * Whether there are calls that wait for a specific connection, or for any one of several nodes.
   * It can still be `true` after the last such call has left, because empty sets are removed later.
   */
  get hasCallsToSend(): boolean {
    return this.#backlogs.size + this.#groups.size > 0;
  }

  /** The calls that must be routed. Moving a call elsewhere removes it from the set. */
  get unrouted(): ReadonlySet<Call> {
    return this.#unrouted;
  }

  /**
   * The calls that wait for each connection. A backlog can be empty, because only `forEachBacklog`
   * removes the empty ones.
   */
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
   * Returns whether an ordered call (see `add`) must wait for an older call to the same node. It
   * must wait if the older call has not been sent, or is in flight on a previous connection,
   * because a broker keeps the order of requests only within one connection.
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

  /**
   * Returns whether the connection has a request in flight that the broker may delay, such as a
   * Fetch or a JoinGroup. Any later request would wait behind it.
   */
  isBlocked(connection: NodeConnection): boolean {
    for (const call of this.#requests.values()) {
      if (call.connection === connection && call.isBlocking) return true;
    }
    return false;
  }

  /** Whether any pending call is not in flight. */
  get hasWaitingCalls(): boolean {
    return [...this.all()].some((call) => !this.isInFlight(call));
  }

  /** Returns whether an ordered call (see `add`) to this node has yet to be sent. */
  hasUnsentCalls(nodeId: number): boolean {
    for (const call of this.#ordered.get(nodeId) ?? []) if (!this.isInFlight(call)) return true;
    return false;
  }

  /**
   * Adds a new call, as unrouted.
   *
   * @param isOrdered Whether the call must be sent after all older ordered calls to the same node.
   *   It has an effect only for a route of the form `{ node }`.
   */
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

  /**
   * Makes a call wait until its coordinator has been found. Returns `true` if no lookup for that
   * coordinator is in progress, in which case the caller must start one.
   */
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

  /**
   * Ends a coordinator lookup, and returns the calls that waited for it. The caller must reroute or
   * fail each of them.
   */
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
