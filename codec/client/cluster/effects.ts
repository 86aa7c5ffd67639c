import type {
  ConnectionAction,
  ConnectionEvent,
  ConnectionPhase,
  FailureDetail,
  RequestFailureReason,
  VersionTable,
} from "../connection/effects.ts";
import type { FatalReason } from "../machine/failure.ts";
import type { Endpoint } from "../redirect/mod.ts";

/**
 * What `Cluster.poll` returns: an action to perform on a socket, or an event. Effects that belong
 * to one connection have a `connection` field, an opaque ID that is never reused.
 */
export type ClusterEffect =
  | (ConnectionAction & { readonly connection: string })
  | ClusterConnectionEvent
  | ClusterEvent;

/**
 * An event of one of a cluster's connections. Events about single requests are not passed on,
 * because the cluster turns them into `callCompleted` and `callFailed`.
 */
export type ClusterConnectionEvent =
  & { readonly connection: string }
  & (
    | Exclude<
      ConnectionEvent,
      { readonly type: "response" | "completed" | "requestFailed" | "hint" | "disconnected" }
    >
    | Extract<ConnectionEvent, { readonly type: "disconnected" }> & {
      /** The node that the connection was for, or `null` for a bootstrap server. */
      readonly nodeId: number | null;
      /**
       * Which of the node's connections this is. Most requests use `main`. Requests to a
       * coordinator use `coordinator`, so that a Fetch cannot delay them. `spare` takes those
       * requests while a JoinGroup or SyncGroup blocks `coordinator`, and takes FindCoordinator
       * while a Fetch blocks `main`.
       */
      readonly kind: "main" | "coordinator" | "spare";
    }
  );

/**
 * A call has received its response, which can still contain Kafka error codes. Produce with
 * `acks: 0` completes when it has been flushed, with an undefined `response`.
 */
export interface CallCompletedEvent {
  /** The type of this event. */
  readonly type: "callCompleted";
  /** The sequence number of this effect. */
  readonly seq: number;
  /** The ID of the call. */
  readonly id: number;
  /** The node that responded, or `null` for a bootstrap address. */
  readonly nodeId: number | null;
  /** The API key of the request. */
  readonly apiKey: number;
  /** The API version of the request and the response. */
  readonly apiVersion: number;
  /** The response, decoded by the `api` of the call. `readResponse` returns it with its type. */
  readonly response: unknown;
  /** The duration of the whole call in milliseconds, including queueing and retries. */
  readonly latencyMs: number;
}

/** A call has ended without a usable response. */
export interface CallFailedEvent {
  /** The type of this event. */
  readonly type: "callFailed";
  /** The sequence number of this effect. */
  readonly seq: number;
  /** The ID of the call. */
  readonly id: number;
  /** Why the call failed. */
  readonly reason:
    /** The connection failed after the request was sent, and the call is not idempotent. */
    | "OUTCOME_UNKNOWN"
    /** The cluster has no node that matches the route. */
    | "NODE_GONE"
    /** The timeout of the call expired. */
    | "CALL_TIMEOUT"
    /** No retries are left. See `lastFailure` and `errorCode`. */
    | "RETRIES_EXHAUSTED"
    /** Looking up the call's topic or coordinator returned an `errorCode` that is not retriable. */
    | "ERROR_RESPONSE"
    /** The connection failed in a way that is not retriable, such as `AUTH_FAILED`. */
    | FatalReason
    /** Another cluster has taken over the addresses. See the `clusterReplaced` event. */
    | "CLUSTER_MISMATCH"
    /** The node supports no version of the API, or of the lookup that the call waited for. */
    | "UNSUPPORTED_VERSION"
    /** The request cannot be encoded. See `error`. */
    | "ENCODE"
    /** The response cannot be decoded. See `error`. */
    | "DECODE"
    /** The request exceeds the maximum frame size. */
    | "FRAME_TOO_LARGE"
    /** The application sent `abortCall`. */
    | "ABORTED"
    /** The cluster was closed. */
    | "CLOSED";
  /** Whether a broker may have received the request. `"no"` guarantees that none has. */
  readonly sent: "no" | "maybe";
  /** The reason of the connection failure that has kept the call from getting a response. */
  readonly lastFailure?: RequestFailureReason;
  /** The details of `lastFailure`, or of `reason` if that is a connection failure itself. */
  readonly connectionFailure?: FailureDetail;
  /** The Kafka error code of the last attempt, or of the lookup that the call waited for. */
  readonly errorCode?: number;
  /** `THROTTLED` if the call has timed out because of a quota. */
  readonly code?: "THROTTLED";
  /** How far connecting has got, if the call has waited for a connection. */
  readonly phase?: ConnectionPhase;
  /** The node that the call was last sent to or queued for. */
  readonly nodeId?: number;
  /** A human-readable explanation. For a timeout, it names the cause. Log it with `advice`. */
  readonly detail: string;
  /** What to do about a cause that is easy to misread, such as a wrong advertised listener. */
  readonly advice?: string;
  /**
   * For `ENCODE` and `DECODE`, what the API's encoder or decoder threw. For `UNSUPPORTED_VERSION`,
   * an `EncodeError`, unless the unsupported API is FindCoordinator, which the route needs.
   */
  readonly error?: unknown;
}

/** Why a call has failed or is still waiting. A `CallFailedEvent` has `problem` as its `detail`. */
export interface Cause {
  readonly problem: string;
  readonly advice?: string | undefined;
  readonly nodeId?: number | undefined;
  readonly errorCode?: number | undefined;
  readonly code?: "THROTTLED" | undefined;
  readonly phase?: ConnectionPhase | undefined;
  readonly blamesRequest?: boolean | undefined;
  readonly lastFailure?: RequestFailureReason | undefined;
  readonly connectionFailure?:
    | { readonly [Field in keyof FailureDetail]?: FailureDetail[Field] | undefined }
    | undefined;
}

/** An event of the cluster as a whole. `seq` numbers all effects of a cluster, starting at 0. */
export type ClusterEvent =
  & { readonly seq: number; readonly connection?: undefined }
  & (
    | CallCompletedEvent
    | CallFailedEvent
    /**
     * The `awaitRoute` command with this `id` has completed. `nodeId` is the node that its route
     * leads to, or -1 for a bootstrap address.
     */
    | {
      readonly type: "routeReady";
      readonly id: number;
      readonly nodeId: number;
      readonly versions: VersionTable;
    }
    /**
     * These topics have appeared, disappeared or been recreated, or have a new partition count,
     * error code, leader or leader epoch. `Cluster.view` already shows the change. The first
     * metadata after a rebootstrap reports every topic as changed.
     */
    | { readonly type: "topicsChanged"; readonly topics: readonly string[] }
    /** The list of nodes was loaded or has changed. `moved` nodes have a new address. */
    | {
      readonly type: "nodesChanged";
      readonly generation: number;
      readonly added: readonly number[];
      readonly moved: readonly number[];
      readonly removed: readonly number[];
    }
    /** The `refreshMetadata` command with this `id` has completed. */
    | { readonly type: "metadataRefreshed"; readonly id: number }
    /** A node's pod has changed, or how certain the client is of it. See `ClusterView.podOf`. */
    | {
      readonly type: "podChanged";
      readonly nodeId: number;
      /** @experimental */
      readonly pod: string | null;
      /** @experimental */
      readonly confidence: "seen" | "stale" | "none";
    }
    /** The redirector maps several nodes to the same address. */
    | {
      readonly type: "redirectCollapse";
      readonly target: Endpoint;
      readonly nodeIds: readonly number[];
    }
    /**
     * A connection that was meant for node `nodeId` seems to have reached a different broker at the
     * address `dialled`. `sharedWith` lists the other nodes whose connections use that address. The
     * node is not reported again until a connection to it has worked.
     */
    | {
      readonly type: "misrouteSuspected";
      readonly nodeId: number;
      readonly dialled: Endpoint;
      readonly sharedWith: readonly number[];
    }
    /**
     * A broker seems unable to handle this version of an API. It keeps closing the connection when
     * it receives the request, although other requests work. Or, if `isUndecodable` is set, its
     * responses cannot be decoded. `lowerVersion` is the version to try instead, if there is one.
     *
     * The event is repeated every minute. `nodeId` is `null` for a bootstrap address.
     */
    | {
      readonly type: "requestsDropped";
      readonly nodeId: number | null;
      readonly api: string;
      readonly version: number;
      readonly lowerVersion: number | null;
      readonly isUndecodable: boolean;
    }
    /** Connections to all known nodes have failed. The cluster keeps trying. */
    | { readonly type: "allNodesDown" }
    /**
     * The cluster has discarded its metadata and returned to the bootstrap addresses, because:
     *
     * - `no-node`: no known node was available (KIP-899);
     * - `trigger`: no refresh succeeded within `metadataRecoveryRebootstrapTriggerMs` (KIP-1102);
     * - `error-129`: a broker returned REBOOTSTRAP_REQUIRED (KIP-1102).
     */
    | { readonly type: "rebootstrapped"; readonly cause: "no-node" | "trigger" | "error-129" }
    /**
     * The addresses of the brokers now lead to a different cluster, whose ID is `clusterId`.
     * Waiting calls fail with `CLUSTER_MISMATCH`. The event is repeated until the original cluster
     * returns.
     */
    | { readonly type: "clusterReplaced"; readonly clusterId: string; readonly detail: string }
    /** All calls have ended after a `drain` command. */
    | { readonly type: "drained" }
    /** The cluster is closed. This is its last effect. */
    | { readonly type: "closed" }
  );
