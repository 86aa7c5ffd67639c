import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { findErrorCode } from "../../protocol/catalog/error_codes.ts";
import type { ResponseError } from "../../protocol/response/find_errors.ts";
import { checkUsage } from "../../protocol/wire/errors.ts";
import { escapeControls } from "../../protocol/wire/escape.ts";
import type { Route } from "../cluster/inputs.ts";
import type {
  ConnectionPhase,
  FailureDetail,
  RequestFailureReason,
} from "../connection/effects.ts";
import type { Endpoint } from "../redirect/decision.ts";

/**
 * Why a client could not connect or a call got no response: the `FailureReason` of a connection, or
 * one of the following.
 *
 * | Reason | Meaning |
 * | --- | --- |
 * | `CALL_TIMEOUT` | The timeout of a call, a metadata refresh or `connectCluster` expired. |
 * | `CONNECTION_LOST` | The request was in flight when something else ended its connection. |
 * | `DECODE` | The connection has ended because the response to the request was invalid. |
 * | `OUTCOME_UNKNOWN` | The request may have been applied, and it is not marked `idempotent`. |
 * | `RETRIES_EXHAUSTED` | No retries are left. |
 * | `NODE_GONE` | The cluster has no node that matches the route. |
 * | `ALL_NODES_DOWN` | Every bootstrap server failed in a retriable way. |
 * | `QUEUE_FULL` | Too many calls or bytes are pending. |
 * | `FRAME_TOO_LARGE` | The request, or a consumer's response, is larger than `receiveMaxFrameBytes`. |
 * | `ERROR_RESPONSE` | The lookup of a topic or coordinator was rejected, or `throwOnError` found an error code. |
 * | `OTHER_REQUEST` | In a Cloudflare Worker, the client belongs to another request. |
 * | `ABORTED` | The signal was aborted. The error's `cause` is the signal's reason, and `lastFailure` or `errorCode` says what had held up a call. A record of `sendAll` also gets this reason if it was not sent because an earlier record has failed. |
 * | `CLOSED` | The client is closed. |
 * | `STALLED` | Work has made no progress for ten seconds. It is reported by `status()` and `onEvent`, and never thrown. |
 * | `THROTTLED` | A quota has made a broker empty its response to a consumer. It is the `cause` of a stall, and never thrown. |
 * | `INVALID_RECORD` | A record is malformed, or names a partition that does not exist. |
 * | `PARTITIONER_FAILED` | The `partitioner` has thrown the error's `cause`, or returned an invalid partition. |
 * | `COMPRESSOR_FAILED` | A compressor has thrown the error's `cause`, or returned an invalid result. |
 * | `RECORD_TOO_LARGE` | A record exceeds `maxRequestSize` or `bufferMemory`. |
 * | `SOURCE_FAILED` | The iterable of `sendAll` has thrown the error's `cause`. |
 * | `DELIVERY_TIMEOUT` | A record was not acknowledged within `deliveryTimeoutMs`. |
 * | `TRANSACTION_ABORTED` | The transaction has failed or timed out. |
 * | `TRANSACTION_REQUIRED` | A producer with a `transactionalId` was used outside a transaction, or a record was sent after the transaction's callback had finished. |
 * | `UNFINISHED_INPUT` | Committing the `input` of a transaction would skip an earlier record that is not finished. |
 * | `PRODUCER_FENCED` | The transactional producer is no longer usable, usually because another producer has its transactional ID. |
 * | `NOT_ASSIGNED` | The consumer does not own the partition, or no longer does. For the commit of a record, `cause` is the error with which it lost the partition. |
 * | `STALE_RECORD` | The record can no longer be committed, although the consumer owns its partition. The consumer has moved back to before the record, or `seek` was called with a time or an end of the log. The `input` of a transaction also gets this reason if its offset has been committed already. If another instance has committed it, a consumer with `partitions` fails too. `commitOffsets` has it for an offset with another `topicId`. |
 * | `UNSAFE_SEEK` | A seek could skip records by accident, because of the kind of loop or an open transaction. The partition has not moved. |
 * | `MEMBERSHIP_LOST` | The group has removed the consumer, usually because its session has expired. The `lost` event and `record.signal` report it. A commit that the coordinator rejects fails with `ERROR_RESPONSE`. |
 * | `MAX_POLL_EXCEEDED` | The consumer has left its group, because the application took longer than `maxPollIntervalMs`. The `lost` event and `record.signal` report it, and the loop throws it when it happens for the third time with the same record. |
 * | `ASSIGNOR_FAILED` | An assignor has thrown the error's `cause` or returned an invalid result, in this consumer or in its group's leader. |
 * | `LISTENER_FAILED` | A rebalance listener has thrown the error's `cause`. The `lost` event and `record.signal` report it, and the loop throws that cause. |
 * | `NOT_ACKNOWLEDGED` | In explicit mode, a record was not acknowledged within `maxPollIntervalMs`. |
 * | `LOCK_LOST` | A share consumer no longer has the lock of a record. It is reported by `onEvent` and `record.signal`. |
 * | `NO_OFFSET` | A partition has no valid position, and the consumer may not reset it. |
 * | `CORRUPT_BATCH` | A fetched batch or record is damaged. `offset` is where the consumer has stopped. |
 * | `UNSUPPORTED_BATCH` | A fetched batch needs a decompressor that is missing, is too large to decode, or has had its buffer transferred. |
 * | `UNSUPPORTED_VERSION` | The broker is too old for an option of the producer or the consumer, or `maxApiVersions` rules it out. |
 */
export type ClientErrorReason =
  | RequestFailureReason
  | "CALL_TIMEOUT"
  | "OUTCOME_UNKNOWN"
  | "RETRIES_EXHAUSTED"
  | "NODE_GONE"
  | "ALL_NODES_DOWN"
  | "QUEUE_FULL"
  | "FRAME_TOO_LARGE"
  | "ERROR_RESPONSE"
  | "OTHER_REQUEST"
  | "ABORTED"
  | "CLOSED"
  | "STALLED"
  | "THROTTLED"
  | "INVALID_RECORD"
  | "PARTITIONER_FAILED"
  | "COMPRESSOR_FAILED"
  | "RECORD_TOO_LARGE"
  | "SOURCE_FAILED"
  | "DELIVERY_TIMEOUT"
  | "TRANSACTION_ABORTED"
  | "TRANSACTION_REQUIRED"
  | "UNFINISHED_INPUT"
  | "PRODUCER_FENCED"
  | "NOT_ASSIGNED"
  | "STALE_RECORD"
  | "UNSAFE_SEEK"
  | "MEMBERSHIP_LOST"
  | "MAX_POLL_EXCEEDED"
  | "ASSIGNOR_FAILED"
  | "LISTENER_FAILED"
  | "NOT_ACKNOWLEDGED"
  | "LOCK_LOST"
  | "NO_OFFSET"
  | "CORRUPT_BATCH"
  | "UNSUPPORTED_BATCH"
  | "UNSUPPORTED_VERSION";

/**
 * Thrown when a client cannot connect or authenticate, when a call gets no response, or when a
 * producer or a consumer fails.
 *
 * Its message consists of `action`, `problem`, `outcome` and `advice`. Their wording can change, so
 * branch on `reason` and `errorCode`.
 *
 * The error is safe to log. It contains names, addresses and codes, but no credentials or message
 * contents, and control characters in its message are escaped. There is one exception: the errors
 * of `throwOnError`, a producer, a consumer or the admin client quote the broker's error message,
 * which can repeat a value from the request.
 *
 * If a redirector, `sasl.token` or a SASL mechanism throws, or a dialer throws an error without a
 * code, `cause.original` is that error. It could contain a secret, so the message has only its code
 * or name, and `cause` itself shows a logger only where it was thrown.
 *
 * `client.call` does not throw for the error codes inside a response. Use `throwOnError` for that.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { ClientError, connectBroker } from "kafka-wire";
 *
 * const dial = () => Promise.reject({ code: "ECONNREFUSED" });
 * const error = await connectBroker({ dialer: dial, host: "localhost", port: 9092 }).catch((e) => e);
 * assert.ok(error instanceof ClientError);
 * assert.equal(error.reason, "CONNECT_REFUSED");
 * assert.equal(error.sent, "no");
 * assert.equal(error.action, "connect");
 * assert.equal(error.advice, "Check that the broker is running and listens on this address.");
 * ```
 */
export class ClientError extends Error {
  /** Always `"ClientError"`. */
  override readonly name: string = "ClientError";
  /** The kind of failure, for programs to branch on. */
  declare readonly reason: ClientErrorReason;
  /**
   * What failed, such as `call Metadata`. It is absent where the context already says so, as in
   * some events.
   */
  declare readonly action?: string | undefined;
  /** Why it failed, such as `node 1 has not responded`. */
  declare readonly problem: string;
  /** A sentence on what has become of the request or the records. */
  declare readonly outcome?: string | undefined;
  /** One or two sentences on what the reader can do, if anything is known to help. */
  declare readonly advice?: string | undefined;
  /** Whether a broker may have received the request. After `"no"` it is always safe to resend. */
  readonly sent: "no" | "maybe" = "no";
  /** If connecting failed or took too long, how far it got, such as `"tcp"` or `"sasl"`. */
  declare readonly phase?: ConnectionPhase | undefined;
  /**
   * A more specific code from the runtime or this library, such as `ECONNREFUSED`. It is
   * `THROTTLED` if a quota has caused a stall or a timeout.
   */
  declare readonly code?: string | undefined;
  /**
   * @internal If connecting failed, what happened to the last connection, without its addresses.
   */
  declare readonly connectionProblem?: string | undefined;
  /**
   * If a connection has failed because of TLS, what is wrong with the broker's certificate, or
   * `"rejected"` if the broker has rejected the client. Unlike `code`, it is the same on every
   * runtime that distinguishes the causes.
   */
  declare readonly tlsProblem?: FailureDetail["tlsProblem"];
  /** The broker's address as it was configured or advertised. */
  declare readonly advertised?: Endpoint | undefined;
  /** The address that the client tried to connect to, after redirect rules. */
  declare readonly dialled?: Endpoint | undefined;
  /** @internal Set if the redirector has replaced the advertised address. */
  declare readonly isRedirected?: boolean | undefined;
  /** @internal Set if the broker has closed the connection at the request's size or version. */
  declare readonly blamesRequest?: boolean | undefined;
  /** The last connection failure, if that is not the `reason` itself. */
  declare readonly lastFailure?: RequestFailureReason | undefined;
  /** For a cluster client, the route of the call. */
  declare readonly route?: Route | undefined;
  /** For a cluster client, the node that the request was last sent to or meant for. */
  declare readonly nodeId?: number | undefined;
  /** The Kafka error code that explains the failure: of a response, a lookup or the login. */
  declare readonly errorCode?: number | undefined;
  /** For a producer or a consumer, the topic that the failure concerns. */
  declare readonly topic?: string | undefined;
  /** The partition of that topic. */
  declare readonly partition?: number | undefined;
  /** The offset in that partition. */
  declare readonly offset?: bigint | undefined;
  /** For `throwOnError` and the admin client, every error in the response. */
  declare readonly errors?: readonly ResponseError[] | undefined;
  /** For the admin client, the topics, groups or partitions (`orders-0`) that have been changed. */
  declare readonly succeeded?: readonly string[] | undefined;

  /** Creates the error. `details` sets its other properties, and `sent` defaults to `"no"`. */
  constructor(
    problem: string,
    details:
      & Pick<ClientError, "reason">
      & Partial<Omit<ClientError, "name" | "message" | "stack" | "problem" | "toJSON">>,
  ) {
    const isValid = typeof problem === "string" && details?.reason !== undefined;
    checkUsage(isValid, "new ClientError(problem, { reason })");
    const { cause, action, ...others } = details;
    // Only `action` and `problem` can contain text from a broker or from the application, so only
    // they need their control characters escaped.
    const text = { action: action && escapeControls(action), problem: escapeControls(problem) };
    const properties = { ...others, ...text };
    super(formatMessage(properties), cause === undefined ? {} : { cause });
    for (const [name, value] of Object.entries(properties)) {
      if (value !== undefined) Object.assign(this, { [name]: value });
    }
  }

  /**
   * Returns the error's message and properties for `JSON.stringify`, with offsets as strings. It
   * leaves out `stack`, and `cause`, which can be any value of the application.
   */
  toJSON(): object {
    return toJsonObject(this, { message: this.message });
  }
}

/** The objects that `toJsonObject` is copying. A property can lead back to their `toJSON`. */
const copying = /* @__PURE__ */ new WeakSet<object>();

/**
 * Returns a deep copy in which each bigint is a string, because JSON has no bigints. The application
 * may have added a property that is circular, which must not keep the rest from being logged.
 */
export function toJsonObject(source: object, overrides: object): object {
  if (copying.has(source)) throw new TypeError("The object contains itself.");
  const fields = Object.entries({ ...source, ...overrides });
  copying.add(source);
  const copies = fields.map(([name, value]) => {
    try {
      const text = JSON.stringify(value, (_, it) => typeof it === "bigint" ? `${it}` : it);
      return text ? { [name]: JSON.parse(text) } : {};
    } catch {
      return { [name]: "[no JSON]" };
    }
  });
  copying.delete(source);
  return Object.assign({}, ...copies);
}

/** The second argument of the {@linkcode ClientError} constructor. */
export type ErrorDetails = ConstructorParameters<typeof ClientError>[1];

/**
 * Returns "Cannot `action` (`reason`): `problem`. `outcome` `advice`", without the absent parts.
 */
export function formatMessage(
  error: Pick<ClientError, "reason" | "action" | "problem" | "outcome" | "advice">,
): string {
  const { reason, action, problem, outcome, advice } = error;
  // The message normally shows the reason in parentheses, with two exceptions. ERROR_RESPONSE would
  // add nothing, because the problem names the error code. RETRIES_EXHAUSTED would mislead: it
  // refers to a single call, and a producer or a consumer goes on to retry that call by itself.
  const label = reason === "ERROR_RESPONSE" || reason === "RETRIES_EXHAUSTED" ? "" : ` (${reason})`;
  const start = action
    ? `Cannot ${action}${label}: ${problem}`
    : problem.charAt(0).toUpperCase() + problem.slice(1);
  return [start.endsWith(".") ? start : `${start}.`, outcome, advice].filter(Boolean).join(" ");
}

/** If a call fails for one of these reasons, the same request may still succeed later. */
const TRANSIENT_REASONS: readonly ClientErrorReason[] = [
  "CALL_TIMEOUT",
  "OUTCOME_UNKNOWN",
  "RETRIES_EXHAUSTED",
  "NODE_GONE",
  "QUEUE_FULL",
  "PROTOCOL_ERROR",
];

/** Returns whether the request that failed with `error` may succeed if it is sent again. */
export function isTransient(error: unknown): error is ClientError {
  if (!(error instanceof ClientError)) return false;
  if (error.reason !== "ERROR_RESPONSE") return TRANSIENT_REASONS.includes(error.reason);
  // Kafka does not mark UNKNOWN_SERVER_ERROR as retriable, but a broker returns it when it is in
  // trouble.
  return error.errorCode === ErrorCode.UNKNOWN_SERVER_ERROR ||
    findErrorCode(error.errorCode!)?.retriable === true;
}

/** Returns whether a broker has responded with one of these error codes. */
export function hasErrorCode(error: unknown, ...codes: number[]): error is ClientError {
  return error instanceof ClientError && codes.includes(error.errorCode!);
}
