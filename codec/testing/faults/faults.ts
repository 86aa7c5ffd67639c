import {
  aBoolean,
  anInteger,
  aNumber,
  aString,
  type Check,
  oneOf,
  required,
  validateOptions,
} from "../../protocol/options/validate.ts";
import { isBytes } from "../../protocol/wire/mod.ts";
import {
  type FaultTarget,
  GROUP_APIS,
  refersTo,
  TOPIC_APIS,
  type TopicNames,
} from "./fault_target.ts";
import { anApiName } from "../node_options.ts";

/**
 * Something that a fake broker does to a connection. Actions run in order, and each one waits
 * `afterMs` milliseconds after the previous one.
 *
 * `close` ends the connection gracefully and `reset` aborts it. `silence` stops all traffic without
 * notifying the client.
 */
export type FakeAction =
  | { readonly type: "send"; readonly bytes: Uint8Array; readonly afterMs: number }
  | { readonly type: "close" | "reset" | "silence"; readonly afterMs: number };

/**
 * A failure for `injectFault()` of a `FakeBroker` or a `FakeCluster`.
 *
 * | Kind | Effect |
 * | --- | --- |
 * | `refuse` | The connection is refused. |
 * | `blackHole` | The connection attempt never completes. |
 * | `hangUp` | The connection opens and is closed immediately. |
 * | `unsupportedVersion` | ApiVersions fails with `UNSUPPORTED_VERSION`, whatever its version. |
 * | `error` | The request to `api` is rejected with `errorCode`, for each of its topics or partitions. |
 * | `slow` | The response is delayed by `delayMs`. Later responses queue behind it. |
 * | `silence` | Neither this request nor any later one on the connection gets a response. |
 * | `close`, `reset` | The connection is closed or reset instead of sending the response. |
 * | `truncate` | The connection closes after `bytes` bytes of the response (default: half). |
 * | `garbage` | The response is replaced with `bytes` (default: an HTTP error response). |
 * | `wrongCorrelationId` | The response's correlation ID is too high by one. |
 * | `throttle` | The response has this `throttleTimeMs`. As in Kafka, a Fetch or ShareFetch response then has no records. |
 *
 * On a real port, `refuse` resets the connection and `blackHole` leaves it silent, because the
 * operating system has already accepted it.
 *
 * The code of an `error` appears where clients of that API look for it: for each partition in
 * Produce and Fetch, for each topic in Metadata, and at the top of a JoinGroup response. The errors
 * of a fetch session are at the top too, and so are those of ShareFetch and ShareAcknowledge unless
 * the fault has a `topic`.
 *
 * The faults from `slow` to `throttle` do not stop the broker from processing the request.
 *
 * Those from `error` to `throttle` can have a {@linkcode FaultTarget}. An `error` then affects only
 * that part of the request, and the broker processes the rest. The other faults affect the whole
 * response.
 */
export type Fault =
  & (
    | { readonly kind: "refuse" | "blackHole" | "hangUp" | "unsupportedVersion" }
    | FaultTarget & {
      readonly kind: "error";
      readonly api: string;
      readonly errorCode: number;
      /**
       * Makes the request take effect before the broker returns the error. Default `false`. Use it
       * for a leader that appends a batch and then returns `NOT_LEADER_OR_FOLLOWER`, or a commit
       * that succeeds but times out.
       */
      readonly applied?: boolean | undefined;
    }
    | (
      & (
        | { readonly kind: "slow"; readonly delayMs: number }
        | { readonly kind: "truncate"; readonly bytes?: number | undefined }
        | { readonly kind: "garbage"; readonly bytes?: Uint8Array | undefined }
        | { readonly kind: "throttle"; readonly throttleTimeMs: number }
        | { readonly kind: "silence" | "wrongCorrelationId" | "close" | "reset" }
      )
      & FaultTarget
      & {
        /** Limits the fault to one API, such as `"Metadata"`. Default: any API. */
        readonly api?: string | undefined;
      }
    )
  )
  & {
    /** How many times the fault occurs. Default 1. Use `Infinity` for a permanent fault. */
    readonly times?: number | undefined;
  };

const CONNECT_FAULTS = ["refuse", "blackHole", "hangUp"] as const;
const anErrorCode: Check = {
  ...anInteger(-32_768, 32_767),
  expected: "an int16 such as ErrorCode.NOT_ENOUGH_REPLICAS",
};
const CHECKS_BY_KIND: Record<Fault["kind"], Record<string, Check>> = {
  refuse: {},
  blackHole: {},
  hangUp: {},
  unsupportedVersion: {},
  error: { api: required(anApiName), errorCode: required(anErrorCode), applied: aBoolean },
  slow: { api: anApiName, delayMs: required(aNumber(0)) },
  silence: { api: anApiName },
  close: { api: anApiName },
  reset: { api: anApiName },
  truncate: { api: anApiName, bytes: anInteger(0) },
  garbage: { api: anApiName, bytes: { expected: "a Uint8Array", test: isBytes } },
  wrongCorrelationId: { api: anApiName },
  throttle: { api: anApiName, throttleTimeMs: required(anInteger(0)) },
};
const aKind = required(oneOf(...Object.keys(CHECKS_BY_KIND)));

const HTTP_RESPONSE = "HTTP/1.1 400 Bad Request\r\n\r\n";
const CORRELATION_ID_POSITION = 4;

/** The pending faults of a broker, in the order in which they were injected. */
export class FaultQueue {
  readonly #pending = new Set<{ readonly fault: Fault; remaining: number }>();
  readonly #shared: FaultQueue | undefined;

  /** @param shared The faults of the whole cluster, which apply if none of the broker's does. */
  constructor(shared?: FaultQueue) {
    this.#shared = shared;
  }

  /** Adds a fault and returns a function that removes it. */
  add(fault: Fault): () => void {
    // The kind decides which other options exist, so an invalid one is reported alone.
    if (typeof fault === "object") validateOptions({ kind: fault?.kind }, { kind: aKind });
    const checks = CHECKS_BY_KIND[fault?.kind];
    validateOptions<object>(fault, {
      kind: aKind,
      times: aNumber(1),
      ...checks,
      ...checks?.["api"] && createTargetChecks(fault as FaultTarget),
    });
    const entry = { fault: { ...fault }, remaining: fault.times ?? 1 };
    this.#pending.add(entry);
    return () => void this.#pending.delete(entry);
  }

  /** Consumes the next fault that applies to a new connection. */
  takeConnectFault(): typeof CONNECT_FAULTS[number] | undefined {
    const fault = this.#take(isConnectFault);
    return CONNECT_FAULTS.find((kind) => kind === fault?.kind);
  }

  /** Consumes the next fault that applies to the response to a request. */
  takeResponseFault(
    request: { readonly apiName: string; readonly body: unknown },
    cluster: TopicNames,
  ): Fault | undefined {
    return this.#take((fault) => {
      if (fault.kind === "unsupportedVersion") return request.apiName === "ApiVersions";
      const api = "api" in fault ? fault.api : undefined;
      return !isConnectFault(fault) && (api === undefined || api === request.apiName) &&
        refersTo(fault as FaultTarget, request, cluster);
    });
  }

  #take(matches: (fault: Fault) => boolean): Fault | undefined {
    for (const entry of this.#pending) {
      if (!matches(entry.fault)) continue;
      if (--entry.remaining <= 0) this.#pending.delete(entry);
      return entry.fault;
    }
    return this.#shared && this.#shared.#take(matches);
  }
}

/** Rejects a target that no request could match. */
function createTargetChecks(fault: FaultTarget & { api?: string }): Record<string, Check> {
  const limitTo = (apis: readonly string[]): Check =>
    fault.api === undefined || apis.includes(fault.api)
      ? aString
      : { expected: `no value unless api is one of ${apis.join(", ")}`, test: () => false };
  return {
    topic: fault.partition === undefined ? limitTo(TOPIC_APIS) : required(limitTo(TOPIC_APIS)),
    partition: anInteger(0),
    groupId: limitTo(GROUP_APIS),
  };
}

function isConnectFault(fault: Fault): boolean {
  return CONNECT_FAULTS.some((kind) => kind === fault.kind);
}

/**
 * Applies a fault to the actions that would send a response. `error`, `throttle` and
 * `unsupportedVersion` change the response before it is encoded, so they have no effect here.
 */
export function applyFault(fault: Fault | undefined, actions: FakeAction[]): FakeAction[] {
  const mapBytes = (change: (bytes: Uint8Array) => Uint8Array) =>
    actions.map((action) =>
      action.type === "send" ? { ...action, bytes: change(action.bytes) } : action
    );
  switch (fault?.kind) {
    case "silence":
      return [];
    case "close":
    case "reset":
      return [{ type: fault.kind, afterMs: 0 }];
    case "slow":
      return actions.map((action, i) =>
        i === 0 ? { ...action, afterMs: action.afterMs + fault.delayMs } : action
      );
    case "truncate": {
      const truncated = mapBytes((bytes) =>
        bytes.slice(0, Math.min(fault.bytes ?? bytes.length >> 1, bytes.length - 1))
      );
      return [...truncated.filter(({ type }) => type === "send"), { type: "close", afterMs: 0 }];
    }
    case "garbage":
      return mapBytes(() => fault.bytes ?? new TextEncoder().encode(HTTP_RESPONSE));
    case "wrongCorrelationId":
      return mapBytes((bytes) => {
        const copy = bytes.slice();
        const view = new DataView(copy.buffer);
        view.setInt32(CORRELATION_ID_POSITION, view.getInt32(CORRELATION_ID_POSITION) + 1);
        return copy;
      });
    default:
      return actions;
  }
}
