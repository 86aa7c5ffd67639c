// The advice that errors give on what to do about a failure.
//
// The same errors reach programmers and users of the CLI, who have flags and properties instead of
// options and methods. So an error's `problem` never names an option or a method, and only its
// `advice` may. If such advice can reach the CLI, it must be declared in `ADVICE`. The CLI has its
// own wording for each entry, in tools/cli/client/errors.ts.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { CHECK_REQUEST_SIZE } from "../cluster/drop_monitor.ts";
import { CHECK_ADVERTISED, CHECK_REDIRECT } from "../cluster/wait_causes.ts";
import type { ClientErrorReason, ErrorDetails } from "./client_error.ts";

/** Advice that names an option or a method, which the CLI replaces with its own wording. */
export const ADVICE = {
  checkRedirector: "Check the redirector option.",
  checkHost: "Check the host name, or add a redirect rule.",
  checkAddress: "Check the address and the network, or add a redirect rule.",
  checkAdvertised: CHECK_ADVERTISED as typeof CHECK_ADVERTISED,
  checkRequestSize: CHECK_REQUEST_SIZE as typeof CHECK_REQUEST_SIZE,
  checkListener: "Check that the port is a Kafka listener that matches the tls and sasl options.",
  checkAuthorities:
    "The trust store (tls.ca) needs the root authority of the broker's certificate, and any intermediate authority that the broker does not send. Also check that no certificate has expired.",
  checkCertificate: "Check the client's certificate (tls.cert and tls.key).",
  checkRoute: "Check the route against client.view().",
  checkPartition: "Check the record's partition, or omit it.",
  connectTimeout: "Check the address and the network, or increase connectTimeoutMs.",
  setupTimeout: "Check the tls and sasl options, or increase socketConnectionSetupTimeoutMs.",
  requestTimeout: "Check the broker, or increase requestTimeoutMs.",
  callTimeout: "Check the broker, or increase the timeout.",
  apiTimeout: "Check the brokers, or increase defaultApiTimeoutMs.",
  deliveryTimeout: "Check the broker, or increase deliveryTimeoutMs.",
  pollTimeout: "Increase maxPollIntervalMs, or do less work at a time.",
  startLoop: "Start a loop sooner, or increase maxPollIntervalMs.",
  sessionTimeout:
    "Set sessionTimeoutMs between the broker's group.min.session.timeout.ms and group.max.session.timeout.ms.",
  markIdempotent: "If it is safe to repeat, pass idempotent: true to have it retried.",
  requestSize: "Send less data per request, or increase receiveMaxFrameBytes.",
  frameSize: "If that size is right, increase receiveMaxFrameBytes.",
  batchSize: "Increase fetchMaxBytes.",
  recordSize: "Increase maxRequestSize.",
  bufferSize: "Increase bufferMemory.",
  allowIdempotence: "Check the ACLs of this client's principal, or set enableIdempotence to false.",
  raiseMessageFormat:
    "Raise the topic's message.format.version to 0.11.0 or later. A producer without transactions can instead set enableIdempotence to false.",
  changeCompression: "Choose another compressionType.",
  skipRecords: "To skip records, call seek().",
  seek: "Call seek() to continue.",
  seekOrReset: 'Call seek() to continue, or set autoOffsetReset to another value than "none".',
  shareAssignor:
    "All members need a common assignor in partitionAssignmentStrategy, and the group must not be a share group.",
  changeInstanceId: "Another running consumer has the same groupInstanceId.",
  removeInstanceId: "Remove groupInstanceId, or use Kafka 2.3 or later.",
  useClassicProtocol:
    'Set groupProtocol to "classic", or use Kafka 4.0 or later with KIP-848 enabled.',
  lowerCap: "The broker may not implement that version. Try a lower one with maxApiVersions.",
  raiseCap: "Raise or remove that cap in maxApiVersions.",
} as const;

const BY_REASON: { readonly [Reason in ClientErrorReason]?: string } = /* @__PURE__ */ (() => ({
  REDIRECT_REJECTED: ADVICE.checkRedirector,
  REDIRECT_INVALID: ADVICE.checkRedirector,
  REDIRECT_FAILED: "Check what the redirector function depends on.",
  CONNECT_REFUSED: "Check that the broker is running and listens on this address.",
  UNREACHABLE: ADVICE.checkAddress,
  CONNECT_TIMEOUT: ADVICE.connectTimeout,
  SETUP_TIMEOUT: ADVICE.setupTimeout,
  TLS_HANDSHAKE: ADVICE.checkListener,
  SASL_UNSUPPORTED: "Use a mechanism that the listener enables.",
  TOKEN_UNAVAILABLE: "Check the service that issues the tokens.",
  AUTH_FAILED: "Check the credentials.",
  NEGOTIATION_FAILED: ADVICE.checkListener,
  PROTOCOL_ERROR: ADVICE.checkListener,
  CLUSTER_MISMATCH:
    "Check that the address leads to the intended broker. If the cluster was replaced on purpose, connect again.",
  REQUEST_TIMEOUT: ADVICE.requestTimeout,
  CALL_TIMEOUT: ADVICE.callTimeout,
  DELIVERY_TIMEOUT: ADVICE.deliveryTimeout,
  STALLED: "Check the brokers and the network.",
  OUTCOME_UNKNOWN: ADVICE.markIdempotent,
  NODE_GONE: ADVICE.checkRoute,
  ALL_NODES_DOWN: "Check the bootstrap addresses.",
  QUEUE_FULL: "Wait for earlier calls to finish.",
  OTHER_REQUEST: "Connect and close a client in each request, or keep one in a Durable Object.",
  FRAME_TOO_LARGE: ADVICE.requestSize,
}))();

const CHECK_ACLS = "Check the ACLs of this client's principal.";
/** A broker also returns NOT_ENOUGH_REPLICAS if it cannot reach a transaction's coordinator (KIP-890). */
const CHECK_REPLICAS =
  "Check whether the partition has fewer in-sync replicas than the topic's min.insync.replicas. Bring back any broker that is out of sync. In a transaction, also check whether its coordinator is moving or down.";

/**
 * The advice for Kafka error codes. It takes precedence over the advice for the error's reason. For
 * example, if a call times out because its topic does not exist, a longer timeout would not help.
 */
const BY_ERROR_CODE: { readonly [code: number]: string } = /* @__PURE__ */ (() => ({
  [ErrorCode.UNKNOWN_TOPIC_OR_PARTITION]: "Check that the topic and the partition exist.",
  [ErrorCode.INVALID_TOPIC_EXCEPTION]: "Check the name of the topic.",
  [ErrorCode.NOT_ENOUGH_REPLICAS]: CHECK_REPLICAS,
  [ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND]: CHECK_REPLICAS,
  [ErrorCode.UNSUPPORTED_FOR_MESSAGE_FORMAT]: ADVICE.raiseMessageFormat,
  [ErrorCode.NON_EMPTY_GROUP]:
    "Stop its consumers first. One that has crashed is a member until its session times out.",
  [ErrorCode.TOPIC_AUTHORIZATION_FAILED]: CHECK_ACLS,
  [ErrorCode.GROUP_AUTHORIZATION_FAILED]: CHECK_ACLS,
  [ErrorCode.CLUSTER_AUTHORIZATION_FAILED]: CHECK_ACLS,
  [ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED]: CHECK_ACLS,
  [ErrorCode.ILLEGAL_SASL_STATE]: ADVICE.checkListener,
  [ErrorCode.INCONSISTENT_GROUP_PROTOCOL]: ADVICE.shareAssignor,
  [ErrorCode.INVALID_SESSION_TIMEOUT]: ADVICE.sessionTimeout,
  [ErrorCode.FENCED_INSTANCE_ID]: ADVICE.changeInstanceId,
  [ErrorCode.UNRELEASED_INSTANCE_ID]:
    "A member with the same instance ID has not left the group. If it has crashed, the ID is free when its session expires, by default after 45 s. If it is still running, give each consumer its own ID.",
}))();

export const REISSUE =
  "Issue it again, with an RSA key of at least 2,048 bits or an EC key, and with SHA-256";

const CHECK_DATES =
  "Renew the certificate of the broker or of its authority, or correct the clock of this host.";

/**
 * The advice for a broker's certificate, by the error's `code` or else by its `tlsProblem`. The
 * codes are those of dialers/deno_certificates.ts.
 */
const BY_CERTIFICATE_PROBLEM: { readonly [problem: string]: string } = {
  wrongHost:
    "Connect by a name in the certificate, or add this one to its subject alternative names.",
  expired: CHECK_DATES,
  notYetValid: CHECK_DATES,
  CERT_VERSION_1:
    "Deno cannot verify a certificate of X.509 version 1. Issue the broker's certificate again, with a subjectAltName.",
  CERT_UNVERIFIABLE:
    "Deno cannot verify this chain, and the server may be an impostor. If Kafka's tools accept it, upgrade Deno, or name the authority's PEM file in the environment variable DENO_CERT instead of using a trust store.",
};

/** Returns the advice for a rejected certificate, unless its authority is simply unknown. */
export function findCertificateAdvice(
  { code = "", tlsProblem = "untrusted" }: Pick<ErrorDetails, "code" | "tlsProblem">,
): string | undefined {
  if (code.endsWith("_TOO_WEAK")) {
    return `The certificate of the broker or of its authority is too weak. ${REISSUE}.`;
  }
  return BY_CERTIFICATE_PROBLEM[code] ?? BY_CERTIFICATE_PROBLEM[tlsProblem];
}

/**
 * These reasons usually result from another failure, such as a refused connection. If an error
 * names that other failure in `lastFailure`, it gets the advice for the other failure.
 */
const CONSEQUENCES: readonly ClientErrorReason[] = [
  "CALL_TIMEOUT",
  "DELIVERY_TIMEOUT",
  "RETRIES_EXHAUSTED",
  "ALL_NODES_DOWN",
  "STALLED",
];

/** Returns the advice for a Kafka error code. */
export function findErrorAdvice(errorCode: number | undefined): string | undefined {
  return errorCode === undefined ? undefined : BY_ERROR_CODE[errorCode];
}

/** Returns the advice for a failed connection or call. */
export function findAdvice(failure: ErrorDetails): string | undefined {
  const { reason, action, lastFailure, errorCode, code = "" } = failure;
  if (errorCode !== undefined && BY_ERROR_CODE[errorCode]) return BY_ERROR_CODE[errorCode];
  const isConsequence = CONSEQUENCES.includes(reason);
  if (isConsequence && errorCode !== undefined && !lastFailure) {
    return "Check the state of the cluster.";
  }
  const root = isConsequence && lastFailure ? lastFailure : reason;
  // If a dialer throws an error without a code, the error's name is used as the code. A name such
  // as TypeError points to a bug in the dialer, and not to the network.
  if (/^(Type|Reference|Range|Syntax)Error$/.test(code)) {
    return "The dialer threw this error. Check its code.";
  }
  if (code === "EXCEPTION") return "Check that kafka-wire supports this version of the runtime.";
  // Workers have one code for all failures of TLS, and no trust store that could be changed.
  if (code === "TLS_FAILED") {
    return "Check that the listener uses TLS, and has a valid certificate for this host from a public authority.";
  }
  // A WebSocket has closed. Only the tunnel knows why, because browsers hide a failed handshake.
  if (root === "UNREACHABLE" && code.startsWith("CLOSE_")) {
    return "Check the tunnel and its log.";
  }
  const isUnknownHost = root === "DNS_FAILED" || root === "SETUP_TIMEOUT" && code === "DNS";
  if (failure.isRedirected && (isUnknownHost || root === "UNREACHABLE")) return CHECK_REDIRECT;
  if (isUnknownHost) return ADVICE.checkHost;
  if (root === "TLS_IDENTITY") return findCertificateAdvice(failure) ?? ADVICE.checkAuthorities;
  if (root === "AUTH_FAILED") {
    if (code === "TOO_MANY_LOGINS") {
      return "The broker limits how often clients log in. Reuse clients, and try again later.";
    }
    if (action !== "connect") {
      return "This client has logged in before. Check whether its credentials have expired or were revoked, and the broker's log.";
    }
    if (failure.tlsProblem === "rejected") return ADVICE.checkCertificate;
  }
  // Another limit can expire before the connect timeout. Its own advice is about a later step.
  if (failure.phase === "tcp" && root.endsWith("_TIMEOUT") && root !== "CONNECT_TIMEOUT") {
    return "Check the address and the network, or allow more time to connect.";
  }
  if (root === "SETUP_TIMEOUT") {
    if (code === "REDIRECTOR") return BY_REASON.REDIRECT_FAILED;
    if (code === "MECHANISM") return BY_REASON.TOKEN_UNAVAILABLE;
    // The client has connected with these options before, so they are not to blame.
    if (action !== "connect") return BY_REASON.STALLED;
  }
  // TOO_LARGE means that a response has exceeded the frame limit, so advise raising that limit,
  // except during the handshake. The first response on a connection has a fixed limit, which is
  // exceeded only by a server that does not speak Kafka's protocol.
  const isReady = failure.phase === "ready";
  if (code === "TOO_LARGE" && (action !== "connect" || isReady)) return ADVICE.frameSize;
  // The response had the right correlation ID, so the port and the security options are right.
  if (code === "DECODE" || code === "VERSION_REJECTED") return ADVICE.lowerCap;
  if (root === "PROTOCOL_ERROR" && isReady) return "Check the broker, and any proxy in between.";
  // A listener that requires SASL disconnects when the first request arrives without a login.
  if (isConsequence && (root === "PEER_CLOSED" || root === "PEER_RESET")) {
    return action === "connect" || code === "PEER_NOT_TLS"
      ? ADVICE.checkListener
      : "Run kafka-wire check to see whether the broker still accepts these settings. Then check its log, and any proxy or firewall in between.";
  }
  return BY_REASON[root] ?? BY_REASON[reason];
}
