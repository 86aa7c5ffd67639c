import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { Cause } from "./effects.ts";
import type { CallCommand, ClusterInput, CoordinatorRoute, RefreshScope, Route } from "./inputs.ts";
import type { NodeConnection } from "./node_connection.ts";

const BLOCKING_APIS: readonly number[] = /* @__PURE__ */ (() => [
  ApiKey.Fetch,
  ApiKey.ShareFetch,
  ApiKey.JoinGroup,
  ApiKey.SyncGroup,
])();

/**
 * A FindCoordinator request. `Dispatcher` starts one when a call is routed to a coordinator that is
 * not in the cache.
 */
export interface LookupCommand extends Omit<CallCommand, "type" | "message"> {
  readonly type: "lookup";
  readonly coordinator: CoordinatorRoute;
}

/**
 * The commands that become a `Call`. `call` and `lookup` send a request. The other two send nothing
 * themselves: `awaitRoute` ends as soon as a request could be sent, and `refreshMetadata` when new
 * metadata has arrived.
 */
export type Command =
  | CallCommand
  | LookupCommand
  | Extract<ClusterInput, { readonly type: "awaitRoute" }>
  | {
    readonly type: "refreshMetadata";
    readonly id: number;
    readonly route: Route;
    readonly scope: RefreshScope | undefined;
    readonly timeoutMs?: undefined;
  };

/** A command that has started and not yet ended, with the state of its attempts. */
export class Call<Kind extends Command = Command> {
  /** The command that started the call. Its ID is negative for a coordinator lookup. */
  readonly command: Kind;
  readonly startMs: number;
  readonly deadlineMs: number;
  /**
   * `MetadataCache.generation` when the call started. It shows whether metadata has arrived since.
   */
  readonly startGeneration: number;

  // What the next attempt waits for
  retryCount = 0;
  backoffUntilMs: number = -Infinity;
  /**
   * The call is not routed until `RefreshSchedule.endedCount` has reached this value. That is how a
   * call waits for the next metadata refresh.
   */
  minRefreshCount = 0;
  /**
   * `MetadataCache.generation` when the call began to wait for the IDs of its topics. It is
   * `undefined` if the call has not needed to wait for them.
   */
  topicLookupGeneration: number | undefined;

  // The latest attempt
  /** Whether an earlier attempt may have reached a broker. */
  sent: "no" | "maybe" = "no";
  /** The request as it was encoded: `command.message`, or a copy of it with topic IDs added. */
  sentMessage: unknown;
  sentVersion = -1;
  sentSize = 0;
  nodeId: number | undefined;
  /** Why the attempt has received no response. */
  failure: Cause | undefined;
  errorCode: number | undefined;

  // Only `RequestQueue` changes the following fields.
  /**
   * The call's state in `RequestQueue`. Three states are strings. In the others, such as waiting
   * for a connection, the queue keeps the call in a `Set`. This field then refers to that set, so
   * that the call can be removed from it. It is `undefined` once the call has ended.
   */
  location: "inFlight" | "backingOff" | "awaitingMetadata" | Set<Call> | undefined;
  /** The connection that the call waits for or is in flight on. */
  connection: NodeConnection | undefined;

  constructor(command: Kind, startMs: number, timeoutMs: number, generation: number) {
    this.command = command;
    const { route } = command;
    this.startMs = startMs;
    this.deadlineMs = startMs + timeoutMs;
    this.startGeneration = generation;
    this.nodeId = typeof route === "object" && "node" in route ? route.node : undefined;
  }

  get route(): Route {
    return this.command.route;
  }

  /** If this call is a FindCoordinator lookup, the coordinator that it is looking for. */
  get lookup(): CoordinatorRoute | undefined {
    return this.command.type === "lookup" ? this.command.coordinator : undefined;
  }

  /**
   * Whether the broker may delay its response: to a Fetch until records arrive, or to a JoinGroup
   * or SyncGroup until the other members are ready. Later requests on the connection wait too.
   */
  get isBlocking(): boolean {
    return this.command.type === "call" && BLOCKING_APIS.includes(this.command.api.key);
  }

  hasRequest(): this is RequestCall {
    return this.command.type === "call" || this.command.type === "lookup";
  }
}

/** A call that sends a request. */
export type RequestCall = Call<CallCommand | LookupCommand>;
