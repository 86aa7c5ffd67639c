import {
  aBoolean,
  anArrayOf,
  aString,
  type Check,
  either,
  invalidOption,
  nullable,
  required,
} from "../../protocol/options/validate.ts";
import { isBytes } from "../../protocol/wire/mod.ts";
import type { Tick } from "../machine/machine.ts";
import type { RedirectDecision } from "../redirect/decision.ts";
import { aHost, aPort } from "./options.ts";

/** What `Connection.handle` accepts: a command, a report from the driver, or a tick. */
export type ConnectionInput = ConnectionCommand | ConnectionReport | Tick;

/** An instruction from the application. The connection may reject it. */
export type ConnectionCommand =
  /** Start an attempt. During the reconnect backoff, `asap` queues it instead of rejecting it. */
  | { readonly type: "connect"; readonly asap?: boolean | undefined }
  | SendCommand
  /** Check that the connection still works, before sending on one that has been idle for long. */
  | { readonly type: "probe" }
  /**
   * Keep timeouts from firing for `delayMs`, so that I/O can catch up after the process was paused.
   */
  | { readonly type: "postponeTimeouts"; readonly delayMs: number }
  /**
   * Reject new requests, wait for those in flight, then close. `timeoutMs` limits the wait, and
   * defaults to `requestTimeoutMs`.
   */
  | { readonly type: "drain"; readonly timeoutMs?: number | undefined }
  /** Close immediately and fail the requests in flight. */
  | { readonly type: "close" }
  /** Drop the socket or the reconnect backoff, and return to `idle`. */
  | { readonly type: "reset"; readonly reason: string }
  /** Disconnect because the response to request `id` could not be decoded. */
  | {
    readonly type: "fail";
    readonly id: number;
    readonly detail: string;
    /** Set if the response was valid but came from another cluster. */
    readonly mismatch?: boolean | undefined;
    /** The Kafka error code, if the response was valid but denied access to the cluster. */
    readonly errorCode?: number | undefined;
  }
  /** Apply the `throttleTimeMs` of a response that the application has decoded (KIP-219). */
  | { readonly type: "throttle"; readonly throttleMs: number }
  /** Update the broker's address, rack or pod. Allowed in `idle` and `backoff`. */
  | {
    readonly type: "retarget";
    readonly host: string;
    readonly port: number;
    readonly rack?: string | null | undefined;
    /** @experimental */
    readonly pod?: string | null | undefined;
  };

/** Sends a request. {@linkcode createSendCommand} builds one from a message. */
export interface SendCommand {
  /** Identifies the command. */
  readonly type: "send";
  /** Identifies the request in events. It must be unique among the requests in flight. */
  readonly id: number;
  /** The API key, such as 3 for Metadata. */
  readonly apiKey: number;
  /** The version that `body` is encoded in. */
  readonly apiVersion: number;
  /** Whether that is a flexible version (KIP-482). This selects the header versions. */
  readonly flexible: boolean;
  /**
   * The encoded request, without its header. A large body is not copied, so do not reuse its
   * buffer.
   */
  readonly body: Uint8Array;
  /** Set to `false` for Produce with `acks=0`, to which the broker sends no response. */
  readonly expectResponse?: boolean | undefined;
  /**
   * Overrides `requestTimeoutMs`. Responses arrive in order, so a longer timeout also extends the
   * timeouts of the requests that are sent behind this request.
   */
  readonly timeoutMs?: number | undefined;
}

/**
 * The result of an action, or an event on the socket. Reports of past attempts are ignored.
 *
 * A `code` is that of the runtime's error: a string such as `"ECONNREFUSED"`, or a number for a
 * `DOMException`. Deno's DNS and TLS errors have none, so pass `error.code ?? error.message`.
 */
export type ConnectionReport =
  & {
    /** The `attempt` of the action that this report refers to. */
    readonly attempt: number;
    /** @internal For a failure of the application's code, the result of `concealError`. */
    readonly cause?: Error | undefined;
  }
  & (
    /** The redirector returned. `null` and `undefined` keep the advertised address. */
    | { readonly type: "redirected"; readonly decision: RedirectDecision | null | undefined }
    /** The redirector's promise was rejected. */
    | { readonly type: "redirectFailed"; readonly message: string }
    /** The host name resolved to these IP addresses. */
    | { readonly type: "resolved"; readonly addresses: readonly string[] }
    /** The host name could not be resolved. */
    | { readonly type: "resolveFailed"; readonly code: string | number | undefined }
    /** The socket is open. Set `secured` if its TLS handshake is already complete. */
    | { readonly type: "opened"; readonly remote: string; readonly secured?: boolean | undefined }
    /** The socket could not be opened. */
    | {
      readonly type: "openFailed";
      readonly code: string | number | undefined;
      /** @internal The host and port of the WebSocket tunnel that has not accepted the socket. */
      readonly tunnel?: string | undefined;
    }
    /** The transport can never perform this `resolve`, `open` or `secure` action. */
    | { readonly type: "unsupported"; readonly code: string; readonly message: string }
    /** The TLS handshake succeeded. */
    | { readonly type: "secured" }
    /** The TLS handshake failed. Set `authentication` if the certificate was rejected. */
    | {
      readonly type: "secureFailed";
      readonly code: string | number | undefined;
      readonly authentication?: boolean | undefined;
    }
    /**
     * The SASL mechanism produced a token. With `done`, the login is complete, and the token is not
     * sent.
     */
    | {
      readonly type: "saslToken";
      readonly round: number;
      readonly token: Uint8Array;
      readonly done?: boolean | undefined;
    }
    /** The SASL mechanism failed. Set `retriable` if it may succeed later, as after an outage. */
    | {
      readonly type: "saslFailed";
      readonly round: number;
      readonly message: string;
      readonly retriable?: boolean | undefined;
    }
    /** Bytes arrived. You can reuse their buffer as soon as `handle` has returned. */
    | { readonly type: "received"; readonly bytes: Uint8Array }
    /** All writes up to and including `writeSeq` have been passed to the operating system. */
    | { readonly type: "flushed"; readonly writeSeq: number }
    /** The broker closed its side of the socket. */
    | { readonly type: "halfClosed" }
    /** The socket is closed. Set `code` if there was an error. */
    | {
      readonly type: "peerClosed";
      readonly code?: string | number | undefined;
      /** @internal Describes an exception because of which the driver gives up the socket. */
      readonly exception?: string | undefined;
    }
  );

/** The input with the given `type`. */
export type InputOf<Type extends ConnectionInput["type"]> = Extract<
  ConnectionInput,
  { type: Type }
>;

type FieldChecks = { readonly [field: string]: Check };

const INPUT_FIELDS: ReadonlyMap<string, FieldChecks> = /* @__PURE__ */ (() => {
  const optionalNumber: Check = { expected: "a finite number", test: Number.isFinite };
  const number = required(optionalNumber);
  const integer = required({ expected: "an integer", test: Number.isInteger });
  const string = required(aString);
  // Bytes of the wrong type, such as a SASL token as a string, must not be quoted in an error.
  const bytes = required({ expected: "a Uint8Array", test: isBytes, secret: true });
  const attempt = number;
  const code = either(aString, optionalNumber);
  const fields: Record<ConnectionInput["type"], FieldChecks> = {
    connect: { asap: aBoolean },
    send: {
      id: number,
      apiKey: integer,
      apiVersion: integer,
      flexible: required(aBoolean),
      body: bytes,
      expectResponse: aBoolean,
      timeoutMs: optionalNumber,
    },
    probe: {},
    postponeTimeouts: { delayMs: number },
    drain: { timeoutMs: optionalNumber },
    close: {},
    reset: { reason: string },
    fail: { id: number, detail: string, mismatch: aBoolean, errorCode: optionalNumber },
    throttle: { throttleMs: number },
    retarget: {
      host: required(aHost),
      port: required(aPort),
      rack: nullable(aString),
      pod: nullable(aString),
    },
    tick: {},
    redirected: { attempt },
    redirectFailed: { attempt, message: string },
    resolved: { attempt, addresses: required(anArrayOf(aString)) },
    resolveFailed: { attempt, code },
    opened: { attempt, remote: string, secured: aBoolean },
    openFailed: { attempt, code },
    unsupported: { attempt, code: string, message: string },
    secured: { attempt },
    secureFailed: { attempt, code, authentication: aBoolean },
    saslToken: { attempt, round: number, token: bytes, done: aBoolean },
    saslFailed: { attempt, round: number, message: string, retriable: aBoolean },
    received: { attempt, bytes },
    flushed: { attempt, writeSeq: number },
    halfClosed: { attempt },
    peerClosed: { attempt, code },
  };
  return new Map(Object.entries(fields));
})();

/** Returns whether `type` is the type of a {@linkcode ConnectionReport}. */
export function isReport(type: string): boolean {
  return INPUT_FIELDS.get(type)?.["attempt"] !== undefined;
}

/** Throws a `TypeError` if the input's type is unknown, or a field is missing or invalid. */
export function checkInput(input: ConnectionInput): void {
  const fields = INPUT_FIELDS.get(input?.type);
  if (fields === undefined) throw new TypeError(`Unknown input type "${String(input?.type)}"`);
  for (const name in fields) {
    const check = fields[name]!;
    const value = (input as unknown as Record<string, unknown>)[name];
    if (value === undefined ? !check.required : check.test(value)) continue;
    const { message } = invalidOption(name, check.expected, value, check.secret);
    throw new TypeError(`Invalid ${name} in the "${input.type}" input: ${message}`);
  }
}
