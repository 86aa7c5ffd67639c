// Classifies failures: what each reason implies for the next attempt, and which reason a
// platform's error code stands for.

import type { FailureReason, FatalReason } from "../machine/failure.ts";
import type { InputOf } from "./inputs.ts";

/** The reason for ending an attempt or an established connection. */
export interface Failure {
  readonly reason: FailureReason;
  readonly message: string;
  readonly code?: string | undefined;
  readonly errorCode?: number;
  /** What the driver must do with the socket: `abort` by default, `none` if it is already closed. */
  readonly action?: "abort" | "close" | "none";
  /** The correlation ID of the response that could not be decoded. */
  readonly undecodableId?: number;
}

interface FailurePolicy {
  /** Another attempt may succeed without a change of configuration. */
  readonly retriable: boolean;
  /** The failure makes the reconnect backoff and the timeouts grow. */
  readonly counted: boolean;
  /** When the next attempt moves on to the next address. */
  readonly nextAddress: "always" | "during-setup" | "never";
  /** The failure suggests that the cluster's metadata is out of date. */
  readonly staleMetadata: boolean;
}

const BROKER: FailurePolicy = {
  retriable: true,
  counted: true,
  nextAddress: "never",
  staleMetadata: true,
};
const ADDRESS: FailurePolicy = {
  retriable: true,
  counted: true,
  nextAddress: "always",
  staleMetadata: true,
};
const SOCKET: FailurePolicy = {
  retriable: true,
  counted: true,
  nextAddress: "during-setup",
  staleMetadata: true,
};
const CLIENT: FailurePolicy = {
  retriable: true,
  counted: true,
  nextAddress: "never",
  staleMetadata: false,
};
const FATAL: FailurePolicy = {
  retriable: false,
  counted: true,
  nextAddress: "never",
  staleMetadata: false,
};
const ROUTINE: FailurePolicy = {
  retriable: true,
  counted: false,
  nextAddress: "never",
  staleMetadata: false,
};

export const FAILURE_POLICIES: Readonly<Record<FailureReason, FailurePolicy>> = {
  REDIRECT_REJECTED: BROKER,
  REDIRECT_INVALID: FATAL,
  REDIRECT_FAILED: CLIENT,
  DIALER_UNSUPPORTED: FATAL,
  DNS_FAILED: ADDRESS,
  CONNECT_REFUSED: ADDRESS,
  UNREACHABLE: ADDRESS,
  CONNECT_TIMEOUT: ADDRESS,
  SETUP_TIMEOUT: ADDRESS,
  TLS_HANDSHAKE: ADDRESS,
  TLS_IDENTITY: FATAL,
  SASL_UNSUPPORTED: FATAL,
  TOKEN_UNAVAILABLE: CLIENT,
  AUTH_FAILED: FATAL,
  NEGOTIATION_FAILED: BROKER,
  CLUSTER_MISMATCH: ADDRESS,
  REQUEST_TIMEOUT: BROKER,
  PEER_CLOSED: SOCKET,
  PEER_RESET: SOCKET,
  PEER_IDLE_CLOSE: ROUTINE,
  PROTOCOL_ERROR: BROKER,
  IDLE_EXPIRED: ROUTINE,
  DRAIN_TIMEOUT: ROUTINE,
  LOCAL_CLOSE: ROUTINE,
  INVALIDATED: ROUTINE,
};

/**
 * Returns whether connecting again may succeed after this failure. It is `false` for the failures
 * that need a change of configuration: `REDIRECT_INVALID`, `DIALER_UNSUPPORTED`, `TLS_IDENTITY`,
 * `SASL_UNSUPPORTED` and `AUTH_FAILED`.
 */
export function isRetriable(reason: FailureReason): reason is Exclude<FailureReason, FatalReason> {
  return FAILURE_POLICIES[reason].retriable;
}

// Each list has Node's code first and Deno's second.
const REFUSED_CODES = ["ECONNREFUSED", "ConnectionRefused"];
const RESET_CODES = ["ECONNRESET", "ConnectionReset"];
const NOT_TLS_CODES = ["ERR_SSL_WRONG_VERSION_NUMBER", "InvalidContentType"];

/** A transport that connects by host name reports these when it opens the socket. */
const DNS_CODES = ["ENOTFOUND", "EAI_AGAIN"];

export function dnsFailure(code: string, host: string): Failure {
  return {
    reason: "DNS_FAILED",
    code: code || undefined,
    message: `cannot resolve ${host}: ${code}`,
  };
}

export function openFailure(code: string, host: string): Failure {
  if (DNS_CODES.includes(code)) return { ...dnsFailure(code, host), action: "none" };
  let reason: FailureReason = "UNREACHABLE";
  if (REFUSED_CODES.includes(code)) reason = "CONNECT_REFUSED";
  else if (RESET_CODES.includes(code)) reason = "PEER_RESET";
  return { reason, code, message: `cannot connect: ${code}`, action: "none" };
}

export function tlsFailure(
  { code, authentication }: InputOf<"secureFailed">,
  verifyName: string,
): Failure {
  if (authentication) {
    // Matches ERR_TLS_CERT_ALTNAME_INVALID and certificateNotValidForName.
    const message = /NAME/i.test(code)
      ? `the certificate is not valid for ${verifyName}: ${code}`
      : `the certificate of ${verifyName} is not trusted: ${code}`;
    return { reason: "TLS_IDENTITY", code, message };
  }
  const rejection = tlsAlertFailure(code);
  if (rejection) return rejection;
  if (NOT_TLS_CODES.includes(code)) {
    const message = "the listener does not use TLS";
    return { reason: "TLS_HANDSHAKE", code: "PEER_NOT_TLS", message };
  }
  return { reason: "TLS_HANDSHAKE", code, message: `the TLS handshake failed: ${code}` };
}

/** Matches OpenSSL's codes for a received alert, such as `ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE`. */
const TLS_ALERT_CODE = /^ERR_SSL_(?:SSLV3|SSL\/TLS|TLSV13?)_(?:ALERT_)?(\w+)$/;
/** The alerts that report a fault or a shutdown, not a rejection (RFC 8446, section 6). */
const TRANSIENT_ALERTS = ["close_notify", "user_cancelled", "internal_error", "bad_record_mac"];

/** Returns the failure for a code that stands for a TLS alert with which the broker rejects a client. */
export function tlsAlertFailure(code: string | undefined): Failure | undefined {
  const alert = TLS_ALERT_CODE.exec(code ?? "")?.[1]?.toLowerCase();
  if (alert === undefined || TRANSIENT_ALERTS.includes(alert)) return undefined;
  let hint = "it may require a client certificate that it trusts";
  if (alert === "protocol_version") hint = "it supports none of the client's TLS versions";
  if (alert === "unrecognized_name") hint = "it does not know the TLS server name";
  const message = `the broker rejected the connection with the TLS alert ${alert}; ${hint}`;
  return { reason: "AUTH_FAILED", code, message };
}

/** The broker closed or reset the socket. */
export function closeFailure(code: string | undefined, isTlsHandshake: boolean): Failure {
  const isReset = code !== undefined && (RESET_CODES.includes(code) || code === "EPIPE");
  const reason = isReset ? "PEER_RESET" : "PEER_CLOSED";
  const message = `the broker ${isReset ? "reset" : "closed"} the connection`;
  if (!isTlsHandshake) return { reason, code, message };
  const hint = "during the TLS handshake; check that the listener uses TLS";
  return { reason, code: "PEER_NOT_TLS", message: `${message} ${hint}` };
}

export function protocolFailure(code: string, message: string): Failure {
  return { reason: "PROTOCOL_ERROR", code, message };
}

/** Returns the failure that the application has found in a response. */
export function responseFailure({ id, detail, mismatch, errorCode }: InputOf<"fail">): Failure {
  if (mismatch) return { reason: "CLUSTER_MISMATCH", message: detail };
  if (errorCode !== undefined) return { reason: "AUTH_FAILED", errorCode, message: detail };
  return protocolFailure("DECODE", `invalid response to request ${id}: ${detail}`);
}

/** The driver sent a report that is invalid in this state. This is a bug in the driver. */
export function driverFailure(problem: string): Failure {
  return protocolFailure("DRIVER", `invalid report from the driver: ${problem}`);
}
