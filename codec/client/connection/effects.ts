import type { FailureReason } from "../machine/failure.ts";
import type { Endpoint, RedirectDecision, RedirectInput } from "../redirect/decision.ts";

/** The state of a connection. See docs/reference/state_connection.md for the transitions. */
export type ConnectionState =
  | "idle"
  | "backoff"
  | "redirecting"
  | "resolving"
  | "tcp"
  | "tls"
  | "sasl"
  | "negotiating"
  | "ready"
  | "draining"
  | "closed";

/** The step of a connection attempt that a failure or a timing refers to. */
export type ConnectionPhase =
  | "redirect"
  | "resolve"
  | "tcp"
  | "tls"
  | "sasl"
  | "negotiating"
  | "ready"
  | "draining";

/** What `Connection.poll` returns: an action for the driver or an event for the application. */
export type ConnectionEffect = ConnectionAction | ConnectionEvent;

/** I/O that the driver must perform. The outcome goes back to the connection as a report. */
export type ConnectionAction =
  & {
    /** The position of this effect among all effects of the connection, counted from 0. */
    readonly seq: number;
    /** Identifies the connection attempt and its socket. Copy it to the resulting reports. */
    readonly attempt: number;
  }
  & (
    /** Await the redirector's promise, then report `redirected` or `redirectFailed`. */
    | {
      readonly type: "redirect";
      readonly decision: PromiseLike<RedirectDecision | null | undefined>;
    }
    /** Resolve a host name, then report `resolved` or `resolveFailed`. */
    | { readonly type: "resolve"; readonly host: string; readonly family: AddressFamily }
    /** Open a socket, then report `opened` or `openFailed`. */
    | {
      readonly type: "open";
      readonly host: string;
      /** The IP address, or `null` if the transport resolves `host` itself. */
      readonly address: string | null;
      readonly port: number;
      /** Present if the transport must start TLS as part of opening the socket. */
      readonly tls?: TlsNames;
    }
    /** Start TLS on the open socket, then report `secured` or `secureFailed`. */
    | ({ readonly type: "secure" } & TlsNames)
    /**
     * Get the next token from the SASL mechanism, then report `saslToken` or `saslFailed`.
     * `createSaslHandler` does this for you.
     */
    | {
      readonly type: "evaluateChallenge";
      readonly mechanism: string;
      /** Counts from 0 in each authentication. */
      readonly round: number;
      /** The broker's last token, or `null` in round 0. */
      readonly challenge: Uint8Array | null;
    }
    /** Write to the socket, then report `flushed`. */
    | {
      readonly type: "write";
      /** The position of this write among all writes of the connection, counted from 0. */
      readonly writeSeq: number;
      /**
       * Do not modify or transfer these bytes. A large request takes two writes: header, then body.
       */
      readonly bytes: Uint8Array;
      /** The bytes contain credentials. `console.log` and `JSON.stringify` show only their length. */
      readonly secret?: true;
    }
    /** Close the socket after pending writes have been sent. */
    | { readonly type: "close" }
    /** Destroy the socket immediately, or cancel opening it. */
    | { readonly type: "abort" }
  );

/**
 * Which addresses of a host to try: all (`"any"`), only IPv4 (`4`), only IPv6 (`6`), or only those
 * in the same family as the first address (`"first"`), as the Java client does.
 */
export type AddressFamily = "first" | "any" | 4 | 6;

/** The names to use in a TLS handshake. */
export interface TlsNames {
  /** The name for Server Name Indication (RFC 6066), or `null` to send none. */
  readonly serverName: string | null;
  /** The host name or IP address that the broker's certificate must match. */
  readonly verifyName: string;
}

/** Something that a connection reports to the application. */
export type ConnectionEvent =
  | ResponseEvent
  | (
    & {
      /** The position of this effect among all effects of the connection, counted from 0. */
      readonly seq: number;
    }
    & (
      /** The state changed. `cause` names the input, timer or failure that changed it. */
      | {
        readonly type: "stateChanged";
        readonly from: ConnectionState;
        readonly to: ConnectionState;
        readonly cause: string;
      }
      /** The connection accepts requests. */
      | {
        readonly type: "ready";
        readonly versions: VersionTable;
        /** The remote address from the `opened` report. */
        readonly remote: string;
        /**
         * The node and cluster IDs from the options, and whether the broker has confirmed that they
         * are its own (KIP-1242).
         */
        readonly identity: {
          readonly nodeId: number | null;
          readonly clusterId: string | null;
          readonly verified: boolean;
        };
        /** The milliseconds that this attempt spent in each phase. */
        readonly timings: Readonly<Partial<Record<ConnectionPhase, number>>>;
      }
      /** A request that expects no response has been flushed. */
      | { readonly type: "completed"; readonly id: number }
      /** A request will receive no response. */
      | {
        readonly type: "requestFailed";
        readonly id: number;
        readonly reason: RequestFailureReason;
        /** `"no"` if the driver never polled the write, so the request is safe to retry. */
        readonly sent: "no" | "maybe";
        /** Whether the driver reported the write as flushed. */
        readonly flushed: boolean;
        /** Whether this request timed out itself, rather than another on the same connection. */
        readonly timedOut: boolean;
        /** For `CONNECTION_LOST` and `DECODE`, why the connection ended. */
        readonly cause?: FailureReason;
      }
      /** An attempt failed, or an established connection ended. */
      | {
        readonly type: "disconnected";
        readonly reason: FailureReason;
        readonly phase: ConnectionPhase;
        readonly detail: FailureDetail;
        /** The number of failures since the connection last accepted a request. */
        readonly failedAttempts: number;
        /** The number of consecutive failures before the `negotiating` state. */
        readonly setupFailures: number;
        /** When the reconnect backoff ends, or `null` if there is none. */
        readonly backoffUntilMs: number | null;
      }
      /** The reconnect backoff has ended, so `connect` will be accepted. */
      | { readonly type: "available" }
      /** The broker has throttled the client. `send` is rejected until `untilMs` (KIP-219). */
      | { readonly type: "throttled"; readonly untilMs: number }
      /** Every request that was in flight when the drain began has finished. */
      | { readonly type: "drained" }
      /** The connection is closed permanently. This is always the last effect. */
      | { readonly type: "closed" }
      /** The failure suggests that the cluster's metadata is out of date. */
      | { readonly type: "hint" }
      /** The redirector's decision for this attempt. */
      | {
        readonly type: "redirectDecided";
        readonly nodeId: number | null;
        readonly purpose: RedirectInput["purpose"];
        readonly from: Endpoint;
        readonly decision: RedirectDecision;
        /** The index of the matching rule, `"none"` if no rule matched, or `"function"`. */
        readonly rule: number | "function" | "none";
        /** Where the attempt connects, or `null` if it was rejected. */
        readonly target: Endpoint | null;
        readonly serverName: string | null;
        readonly verifyName: string | null;
        /** The index of `target` among the decision's candidates. */
        readonly candidate: number;
        readonly attempt: number;
      }
    )
  );

/** The response to a request. Decode it with `readResponse`. */
export interface ResponseEvent {
  /** Identifies the event. */
  readonly type: "response";
  /** The position of this effect among all effects of the connection, counted from 0. */
  readonly seq: number;
  /** The `id` of the `send` command. */
  readonly id: number;
  /** The API key of the request. */
  readonly apiKey: number;
  /** The API version of the request. */
  readonly apiVersion: number;
  /** The correlation ID of the request and the response. */
  readonly correlationId: number;
  /** The bytes after the response header. */
  readonly body: Uint8Array;
  /** The milliseconds from the `send` command to the response. */
  readonly latencyMs: number;
}

/**
 * The versions that a broker supports, by API key. Both bounds are inclusive.
 *
 * The `maxApiVersions` option can lower `max`, even below `min`. `uncappedMax` is then the maximum
 * that the broker has reported.
 */
export type VersionTable = {
  readonly [apiKey: number]: {
    readonly min: number;
    readonly max: number;
    readonly uncappedMax?: number;
  };
};

/** Where and how a connection failed. */
export interface FailureDetail {
  /** The platform's code, such as `ECONNREFUSED`, or the library's, such as `PEER_SPEAKS_TLS`. */
  readonly code?: string;
  /** The Kafka error code with which the broker rejected ApiVersions or the login. */
  readonly errorCode?: number;
  /** A description that includes `advertised`, and `dialled` if it differs. */
  readonly message: string;
  /** @internal The end of `message`: what has happened, without the addresses. */
  readonly connectionProblem: string;
  /**
   * What is wrong with the broker's certificate, or `"rejected"` if the broker sent a TLS alert.
   */
  readonly tlsProblem?: "wrongHost" | "expired" | "notYetValid" | "untrusted" | "rejected";
  /** The broker's address as it was configured or advertised. */
  readonly advertised: Endpoint;
  /** The address after redirection and DNS, if the attempt got that far. */
  readonly dialled?: Endpoint;
  /** @internal Set if the redirector has replaced the advertised address. */
  readonly isRedirected?: boolean;
  /** If a callback has thrown, `cause.original` is its error. `cause` itself is safe to log. */
  readonly cause?: unknown;
}

/**
 * Why a request failed. This is the connection's failure reason, with two exceptions: `DECODE`
 * means that the header of its response was malformed, and `CONNECTION_LOST` that the connection
 * was dropped because of a protocol error or the timeout of another request.
 */
export type RequestFailureReason = FailureReason | "CONNECTION_LOST" | "DECODE";
