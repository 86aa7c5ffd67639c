// Classifies failures: what each reason implies for the next attempt, and which reason a
// platform's error code stands for.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { FailureReason, FatalReason } from "../machine/failure.ts";
import type { FailureDetail } from "./effects.ts";
import type { InputOf } from "./inputs.ts";

/** Why a connection must end. `AddressSelector.describe` makes a `FailureDetail` from it. */
export interface Failure {
  readonly reason: FailureReason;
  readonly problem: string;
  readonly code?: string | undefined;
  readonly errorCode?: number;
  readonly tlsProblem?: FailureDetail["tlsProblem"];
  readonly cause?: Error | undefined;
  /**
   * What the driver must do with the socket: `abort` by default, `none` if it is already closed.
   */
  readonly action?: "abort" | "close" | "none";
  /** The correlation ID of the response that could not be decoded. */
  readonly undecodableId?: number;
}

/** What is to blame for a failure. `Connection.fail` decides from this what happens next. */
type FailureKind =
  /** The broker has failed or moved, so the cluster's metadata should be refreshed. */
  | "broker"
  /** This address does not work. The metadata is refreshed, and the next address is tried. */
  | "address"
  /**
   * The peer has closed the socket. During setup we treat this like the kind `address`, and
   * afterwards like the kind `broker`.
   */
  | "socket"
  /**
   * The redirector or the source of SASL tokens has failed, which says nothing about the broker.
   */
  | "client"
  /** Another attempt cannot succeed without a change of configuration. */
  | "fatal"
  /** Nothing has gone wrong, so the reconnect backoff and the timeouts do not grow. */
  | "routine";

export const FAILURE_KINDS: Readonly<Record<FailureReason, FailureKind>> = {
  REDIRECT_REJECTED: "broker",
  REDIRECT_INVALID: "fatal",
  REDIRECT_FAILED: "client",
  DIALER_UNSUPPORTED: "fatal",
  DNS_FAILED: "address",
  CONNECT_REFUSED: "address",
  UNREACHABLE: "address",
  CONNECT_TIMEOUT: "address",
  SETUP_TIMEOUT: "address",
  TLS_HANDSHAKE: "address",
  TLS_IDENTITY: "fatal",
  SASL_UNSUPPORTED: "fatal",
  TOKEN_UNAVAILABLE: "client",
  AUTH_FAILED: "fatal",
  NEGOTIATION_FAILED: "broker",
  CLUSTER_MISMATCH: "address",
  REQUEST_TIMEOUT: "broker",
  PEER_CLOSED: "socket",
  PEER_RESET: "socket",
  PEER_IDLE_CLOSE: "routine",
  PROTOCOL_ERROR: "broker",
  IDLE_EXPIRED: "routine",
  DRAIN_TIMEOUT: "routine",
  LOCAL_CLOSE: "routine",
  INVALIDATED: "routine",
};

/**
 * Returns whether connecting again may succeed after this failure. It is `false` for the failures
 * that need a change of configuration: `REDIRECT_INVALID`, `DIALER_UNSUPPORTED`, `TLS_IDENTITY`,
 * `SASL_UNSUPPORTED` and `AUTH_FAILED`.
 */
export function isRetriable(reason: FailureReason): reason is Exclude<FailureReason, FatalReason> {
  return FAILURE_KINDS[reason] !== "fatal";
}

/** Returns whether a disconnect for this reason is orderly, and no fault of the node. */
export function isRoutine(reason: FailureReason): boolean {
  return FAILURE_KINDS[reason] === "routine";
}

// Each list has Node's code first and Deno's second.
const REFUSED_CODES = ["ECONNREFUSED", "ConnectionRefused"];
const RESET_CODES = ["ECONNRESET", "ConnectionReset"];
const NOT_TLS_CODES = ["ERR_SSL_WRONG_VERSION_NUMBER", "InvalidContentType"];

/**
 * The codes of a failed DNS lookup. A transport that connects by host name has no separate
 * `resolve` step, so these codes can also appear in its `openFailed` report.
 */
const DNS_CODES = ["ENOTFOUND", "EAI_AGAIN"];

/** `kafka-wire tunnel` closes a WebSocket with 4504 when the tunnel's connect timeout expires. */
const TUNNEL_TIMEOUT_CODE = "CLOSE_4504";

/** The `code` of a setup timeout if the redirector and DNS have used more than half of the time. */
export const SLOW_LOOKUP = "SLOW_LOOKUP";

export function dnsFailure(code: string, host: string): Failure {
  return {
    reason: "DNS_FAILED",
    code: code || undefined,
    problem: `cannot resolve ${host}: ${code}`,
  };
}

export function openFailure(code: string, host: string, tunnel?: string): Failure {
  if (DNS_CODES.includes(code)) return { ...dnsFailure(code, host), action: "none" };
  if (code === TUNNEL_TIMEOUT_CODE) {
    const problem = "the tunnel's connect timeout expired";
    return { reason: "CONNECT_TIMEOUT", code, problem, action: "none" };
  }
  let reason: FailureReason = "UNREACHABLE";
  if (REFUSED_CODES.includes(code)) reason = "CONNECT_REFUSED";
  else if (RESET_CODES.includes(code)) reason = "PEER_RESET";
  const problem = `cannot connect${tunnel ? ` to the tunnel at ${tunnel}` : ""}: ${code}`;
  return { reason, code, problem, action: "none" };
}

export function tlsFailure(
  code: string,
  verifyName: string,
  isUntrusted: boolean | undefined,
): Failure {
  if (isUntrusted) {
    const tlsProblem = classifyCertificateError(code);
    const problem = tlsProblem === "wrongHost"
      ? `the certificate is not valid for ${verifyName}: ${code}`
      : `the certificate of ${verifyName} is not trusted: ${code}`;
    return { reason: "TLS_IDENTITY", code, problem, tlsProblem };
  }
  const rejection = tlsAlertFailure(code);
  if (rejection) return rejection;
  if (NOT_TLS_CODES.includes(code)) {
    const problem = "the listener does not use TLS";
    return { reason: "TLS_HANDSHAKE", code: "PEER_NOT_TLS", problem };
  }
  return { reason: "TLS_HANDSHAKE", code, problem: `the TLS handshake failed: ${code}` };
}

/**
 * Returns what is wrong with a certificate. Each runtime has its own codes, such as
 * ERR_TLS_CERT_ALTNAME_INVALID and certificateNotValidForName.
 */
function classifyCertificateError(code: string): FailureDetail["tlsProblem"] {
  if (/NAME/i.test(code)) return "wrongHost";
  if (/EXPIRED/i.test(code)) return "expired";
  return /NOT_YET_VALID/i.test(code) ? "notYetValid" : "untrusted";
}

/** Matches OpenSSL's codes for a received alert, such as `ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE`. */
const TLS_ALERT_CODE = /^ERR_SSL_(?:SSLV3|SSL\/TLS|TLSV13?)_(?:ALERT_)?(\w+)$/;
/** The alerts that report a fault or a shutdown, not a rejection (RFC 8446, section 6). */
const TRANSIENT_ALERTS = ["close_notify", "user_cancelled", "internal_error", "bad_record_mac"];

/**
 * If a socket's error code means that the broker has rejected the client with a TLS alert, returns
 * that failure. Otherwise returns `undefined`.
 */
export function tlsAlertFailure(code: string | undefined): Failure | undefined {
  const alert = TLS_ALERT_CODE.exec(code ?? "")?.[1]?.toLowerCase();
  if (alert === undefined || TRANSIENT_ALERTS.includes(alert)) return undefined;
  let hint = "it may require a client certificate that it trusts";
  if (alert === "protocol_version") hint = "it supports none of the client's TLS versions";
  if (alert === "unrecognized_name") hint = "it does not know the TLS server name";
  const problem = `the broker rejected the connection with the TLS alert ${alert}; ${hint}`;
  return { reason: "AUTH_FAILED", code, problem, tlsProblem: "rejected" };
}

/**
 * The broker closed or reset the socket.
 *
 * @param request The connection's own request that was in flight. No other error would name it.
 */
export function closeFailure(
  code: string | undefined,
  isTlsHandshake: boolean,
  request?: string,
): Failure {
  const isReset = code !== undefined && (RESET_CODES.includes(code) || code === "EPIPE");
  const reason = isReset ? "PEER_RESET" : "PEER_CLOSED";
  const problem = `the broker ${isReset ? "reset" : "closed"} the connection`;
  if (request) return { reason, code, problem: `${problem} after the ${request} request` };
  if (!isTlsHandshake) return { reason, code, problem };
  const hint = "during the TLS handshake; check that the listener uses TLS";
  return { reason, code: "PEER_NOT_TLS", problem: `${problem} ${hint}` };
}

export function protocolFailure(code: string, problem: string): Failure {
  return { reason: "PROTOCOL_ERROR", code, problem };
}

/** Returns the failure for a response that cannot be decoded. It names the version to cap. */
export function decodeFailure(
  { apiKey, apiVersion }: { readonly apiKey: number; readonly apiVersion: number },
  detail: string,
): Failure {
  const [api = `API ${apiKey}`] = Object.entries(ApiKey).find(([, key]) => key === apiKey) ?? [];
  return protocolFailure("DECODE", `invalid response to ${api} version ${apiVersion}: ${detail}`);
}

/** Returns the failure for a `fail` command, with which the application reports a bad response. */
export function responseFailure({ id, detail, mismatch, errorCode }: InputOf<"fail">): Failure {
  if (mismatch) return { reason: "CLUSTER_MISMATCH", problem: detail };
  if (errorCode !== undefined) return { reason: "AUTH_FAILED", errorCode, problem: detail };
  return protocolFailure("DECODE", `invalid response to request ${id}: ${detail}`);
}

/** The driver sent a report that is invalid in this state. This is a bug in the driver. */
export function driverFailure(problem: string): Failure {
  return protocolFailure("DRIVER", `invalid report from the driver: ${problem}`);
}
