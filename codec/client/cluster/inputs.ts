import type { Api } from "../../protocol/wire/mod.ts";
import type { ConnectionReport } from "../connection/inputs.ts";
import type { AnyRedirector } from "../redirect/mod.ts";

/** Selects the node that receives a call. */
export type Route =
  /** The least loaded node. */
  | "any"
  /** The least loaded of the bootstrap addresses. */
  | "bootstrap"
  /** The node that the metadata names as the controller. */
  | "controller"
  /** Any controller. Requires `bootstrapControllers` (KIP-919). */
  | "controllerQuorum"
  /** The node with this ID. */
  | { readonly node: number }
  /** The leader of a partition. `leader` is the name of the topic. */
  | { readonly leader: string; readonly partition: number }
  /**
   * The coordinator of a group, transactional ID or share partition, found with FindCoordinator.
   */
  | { readonly coordinator: "group" | "transaction" | "share"; readonly key: string }
  /** The least loaded broker of a pod (KIP-1095). */
  | {
    /** @experimental */
    readonly pod: string;
  };

export type CoordinatorRoute = Extract<Route, { readonly coordinator: string }>;

/**
 * The topics that a `refreshMetadata` call waits for.
 *
 * @internal
 */
export interface RefreshScope {
  readonly topics: readonly string[];
  /** Those of `topics` that a broker is first asked to create, once. */
  readonly topicsToCreate: readonly string[];
  /** A first attempt acts like `addTopics`. A retry waits for the backoff. */
  readonly isRetry: boolean;
}

/** Starts a call, which ends with exactly one `callCompleted` or `callFailed` event. */
export interface CallCommand<Req = unknown> {
  /** The type of this command. */
  readonly type: "call";
  /** A non-negative integer that identifies the call. It can be reused once the call has ended. */
  readonly id: number;
  /** The API to call, such as `ListOffsets` from `kafka-wire/messages/list-offsets`. */
  readonly api: Api<Req, unknown>;
  /**
   * The request. It is encoded each time it is sent, so do not modify it until the call ends.
   * Topics need only their names: the cluster adds their IDs to a copy of the request, and adds
   * their names to the response.
   */
  readonly message: NoInfer<Req>;
  /** The node to send the request to. */
  readonly route: Route;
  /** Allows a retry even if a broker may have processed the request already. Default: `false`. */
  readonly idempotent?: boolean | undefined;
  /** The maximum number of retries. By default, the call is retried until it times out. */
  readonly retries?: number | undefined;
  /**
   * The time limit for the whole call, including retries, in milliseconds. Default:
   * `defaultApiTimeoutMs`. A value above `requestTimeoutMs` also extends the wait for the response,
   * as JoinGroup or a long-polling Fetch needs.
   */
  readonly timeoutMs?: number | undefined;
}

/**
 * What `Cluster.handle` accepts: a command, a report about a socket, or a timer tick.
 *
 * @typeParam Req The request of a `call`, which is inferred from its `api`. Declare a function that
 *   wraps `handle` as `<Req>(input: ClusterInput<Req>)`, so that its calls are checked too.
 */
export type ClusterInput<Req = unknown> =
  | CallCommand<Req>
  /**
   * Starts a call without a request. It waits like any other call, and ends with `routeReady` at
   * the point where its request would be written, or with `callFailed`.
   */
  | ({ readonly type: "awaitRoute" } & Pick<CallCommand, "id" | "route" | "timeoutMs">)
  /**
   * Fails one or more calls with the reason `ABORTED`. A response that still arrives is dropped. To
   * abort several calls, pass all their IDs in one command. With separate commands, the cluster
   * could send the remaining calls while it handles the first.
   */
  | { readonly type: "abortCall"; readonly id: number | readonly number[] }
  /** Sets the topics to fetch metadata for, in addition to those in routes. `null` means all. */
  | {
    readonly type: "useTopics";
    readonly topics: readonly string[] | null;
    /** @internal If `topics` is `null`, the topics that a consumer really needs. */
    readonly needed?: NeededTopics | undefined;
  }
  /** Adds to the topics of `useTopics`, and refreshes the metadata of only these topics. */
  | { readonly type: "addTopics"; readonly topics: readonly string[] }
  /**
   * Refreshes the metadata as soon as the retry backoff allows. With an `id` it is a call, which
   * ends with `metadataRefreshed` once a Metadata request sent after this command has succeeded, or
   * with `callFailed`.
   */
  | {
    readonly type: "refreshMetadata";
    readonly id?: number | undefined;
    /** @internal Limits the refresh to some topics, for the producer. */
    readonly scope?: RefreshScope | undefined;
  }
  /** Changes the redirector, and replaces the connections for which it chooses another address. */
  | { readonly type: "setRedirector"; readonly redirector: AnyRedirector | null }
  /**
   * Keeps timeouts from firing for `delayMs`, so that I/O can catch up after the process was
   * paused.
   */
  | { readonly type: "postponeTimeouts"; readonly delayMs: number }
  /**
   * Rejects new calls, waits for the pending calls to end, and then closes. It waits for at most
   * `timeoutMs`, which defaults to `requestTimeoutMs`.
   */
  | { readonly type: "drain"; readonly timeoutMs?: number | undefined }
  /** Closes all connections immediately and fails the pending calls. */
  | { readonly type: "close" }
  /** Fires the timers that are due. */
  | { readonly type: "tick" }
  /** Reports what happened to a socket. `connection` is copied from the action that opened it. */
  | (ConnectionReport & { readonly connection: string });

/** @internal The topics that matter to a client that fetches the metadata of all topics. */
export interface NeededTopics {
  /** The topics that it expects to exist. If the list of all topics lacks one, it asks by name. */
  readonly names: ReadonlySet<string>;
  /** Returns whether it needs another topic, provided that the topic exists. */
  readonly matches: (topic: string) => boolean;
}
