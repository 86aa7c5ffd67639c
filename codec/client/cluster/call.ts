import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { RequestFailureReason } from "../connection/effects.ts";
import type { CallCommand, ClusterInput, CoordinatorRoute, Route } from "./inputs.ts";
import type { NodeConnection } from "./node_connection.ts";

const BLOCKING_APIS: readonly number[] = /* @__PURE__ */ (() => [
  ApiKey.Fetch,
  ApiKey.ShareFetch,
  ApiKey.JoinGroup,
  ApiKey.SyncGroup,
])();

/** A FindCoordinator request that the cluster makes for the calls that are routed to a coordinator. */
export interface LookupCommand extends Omit<CallCommand, "type" | "message"> {
  readonly type: "lookup";
  readonly coordinator: CoordinatorRoute;
}

/** What a call does when its turn comes: it sends a request, or it only reports that moment. */
export type Command =
  | CallCommand
  | LookupCommand
  | Extract<ClusterInput, { readonly type: "awaitRoute" }>
  | {
    readonly type: "refreshMetadata";
    readonly id: number;
    readonly route: Route;
    readonly timeoutMs?: undefined;
  };

/** A command that has started and not yet ended, with the state of its attempts. */
export class Call<Kind extends Command = Command> {
  /** The cluster's own commands have negative IDs. */
  readonly command: Kind;
  readonly startMs: number;
  readonly deadlineMs: number;
  /** The metadata generation when the call started. */
  readonly startGeneration: number;

  // What the next attempt waits for
  retryCount = 0;
  backoffUntilMs: number = -Infinity;
  /** The call is not routed until this many metadata refreshes have ended. */
  minRefreshCount = 0;
  /** The metadata generation when the call began to wait for topic IDs, or `undefined`. */
  topicLookupGeneration: number | undefined;

  // The latest attempt
  /** Whether an earlier attempt may have reached a broker. */
  sent: "no" | "maybe" = "no";
  /** A copy of the command's message if topic IDs were added. */
  sentMessage: unknown;
  sentVersion = -1;
  sentSize = 0;
  nodeId: number | undefined;
  lastFailure: RequestFailureReason | undefined;
  errorCode: number | undefined;

  // Only `RequestQueue` changes these.
  /** The state of a pending call, or the set in which it waits. */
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

  /** For the cluster's own call, the coordinator to find. */
  get lookup(): CoordinatorRoute | undefined {
    return this.command.type === "lookup" ? this.command.coordinator : undefined;
  }

  /** Whether a broker may hold the request until records arrive, or until other members are ready. */
  get isBlocking(): boolean {
    return this.command.type === "call" && BLOCKING_APIS.includes(this.command.api.key);
  }

  hasRequest(): this is RequestCall {
    return this.command.type === "call" || this.command.type === "lookup";
  }
}

/** A call that sends a request. */
export type RequestCall = Call<CallCommand | LookupCommand>;
