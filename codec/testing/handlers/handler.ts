import type { ServerApi } from "../../protocol/wire/api.ts";
import type { FakeConfigValues } from "../configs/config_store.ts";
import type { ClusterState, FakeNode } from "../metadata/cluster_state.ts";
import type { PartitionLog } from "../log/partition_log.ts";
import type { Access } from "../security/access.ts";

/** The second argument of a request handler. */
export interface RequestContext<Req = never, Res = unknown> {
  /** The version of the request and of its response. */
  readonly apiVersion: number;
  /** The correlation ID in the request header. */
  readonly correlationId: number;
  /** The client ID in the request header. */
  readonly clientId: string | null;
  /** The client's IP address, such as `127.0.0.1`. */
  readonly clientHost: string;
  /** The time on the clock of `serve()`, in milliseconds. It is updated before each retry. */
  readonly nowMs: number;
  /**
   * The node that received the request.
   *
   * @experimental
   */
  readonly node: FakeNode;
  /**
   * The cluster's nodes, topics and configs.
   *
   * @experimental
   */
  readonly cluster: ClusterState;
  /** The APIs that the broker supports, sorted by key. */
  readonly supportedApis: readonly { apiKey: number; minVersion: number; maxVersion: number }[];
  /**
   * The finalized `transaction.version`.
   *
   * @internal
   */
  readonly transactionVersion: number;
  /**
   * What the client may do. It does not change while the request waits.
   *
   * @internal
   */
  readonly access: Access;
  /**
   * The configs of the broker that received the request.
   *
   * @internal
   */
  readonly configs: FakeConfigValues;
  /**
   * A handler can set `onEnd`, which is called when the connection has ended.
   *
   * @internal
   */
  readonly connection: { onEnd?: () => void };
  /** The authentication state of the connection. */
  readonly sasl: {
    /** The names of the enabled mechanisms. */
    readonly mechanisms: readonly string[];
    /** The session lifetime in milliseconds, or 0 if it is unlimited. */
    readonly sessionLifetimeMs: number;
    /** Whether the client has authenticated or the broker does not require it. */
    readonly isAuthenticated: boolean;
    /** Whether the client can start an authentication or a re-authentication now. */
    readonly canAuthenticate: boolean;
    /** The authenticated user, or `null`. */
    readonly principal: string | null;
    /**
     * Starts an authentication. Returns `false` if the mechanism is not enabled.
     *
     * @param rawTokens Whether tokens arrive without request headers, as after SaslHandshake v0.
     */
    start(mechanism: string, rawTokens: boolean): boolean;
    /**
     * Evaluates a client token. Returns `undefined` if no authentication is in progress. After
     * `"pending"`, wait and call it again.
     */
    evaluate(
      token: Uint8Array,
    ): { token?: Uint8Array; principal?: string; error?: string } | "pending" | undefined;
  };
  /**
   * Calls the handler that this one replaced, and returns its response. If that handler waits, as
   * Fetch and JoinGroup can, this one is interrupted. It runs a second time, from the start, when
   * the response is ready, so put side effects after this call.
   *
   * @throws {FakeBrokerError} If the API had no handler before.
   */
  next(request: Req): Res | null;
  /**
   * Postpones the response. Return the result from the handler. As in Kafka, later requests on the
   * connection wait their turn.
   *
   * @param retry Called in place of the handler after any change to the cluster, and at the
   * deadline. It returns the response, or calls `wait()` again.
   * @param deadlineMs A time on the same clock as `nowMs`. Default: none.
   * @param logs Retries early only if records are appended to these logs or the metadata changes.
   */
  wait(retry: () => Res | null, deadlineMs?: number, logs?: ReadonlySet<PartitionLog>): null;
  /**
   * Closes the connection after the response, and adds `reason` to the broker's `closeReasons`.
   *
   * @param delayMs Delays both the response and the close. Default 0.
   */
  close(reason: string, delayMs?: number): void;
}

export type SaslResult = Exclude<
  ReturnType<RequestContext["sasl"]["evaluate"]>,
  "pending" | undefined
>;

/** The broker's side of one SASL exchange, which is called with each of the client's tokens. */
export type SaslServer = (token: Uint8Array) => SaslResult | Promise<SaslResult>;

/** An API and its handler. The message types are erased so that one list can hold every API. */
export interface ApiHandler {
  readonly api: ServerApi<unknown, unknown>;
  /** Returns the response to a request, or `null` to send none. */
  readonly handle: (request: unknown, context: RequestContext<unknown, unknown>) => unknown;
  /** The handler that this one replaced. */
  readonly previous?: ApiHandler | undefined;
}

type Unthrottled<Res> = Omit<Res, "throttleTimeMs"> | null;

/** Pairs an API with a built-in handler. It leaves `throttleTimeMs` to the session. */
export function defineHandler<Req, Res>(
  api: ServerApi<Req, Res>,
  handle: (request: Req, context: RequestContext<Req, Res>) => NoInfer<Unthrottled<Res>>,
): ApiHandler {
  const addThrottleTime: typeof handle = (request, context) => {
    const response = handle(request, context);
    return response && { throttleTimeMs: 0, ...response };
  };
  return { api, handle: addThrottleTime } as ApiHandler;
}
