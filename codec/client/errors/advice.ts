// The wording of the errors that the clients reject with.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { ClientError, type ClientErrorReason } from "./client_error.ts";

/** A failure that has not been attributed to an operation yet. */
export type Failure = ConstructorParameters<typeof ClientError>[1] & {
  /** A description of the cause, to follow "Cannot connect: ". */
  readonly why: string;
};

const NOT_SENT = "The request was not sent.";

const CHECK_ADDRESS = "Check the address and the network, or add a redirect rule.";
const CHECK_LISTENER =
  "Check that the port is a Kafka listener that matches the tls and sasl options.";
const CHECK_REDIRECTOR = "Check the redirector option.";

/** What the user can do about a failure. */
export const ADVICE: { readonly [Reason in ClientErrorReason]?: string } = {
  REDIRECT_REJECTED: CHECK_REDIRECTOR,
  REDIRECT_INVALID: CHECK_REDIRECTOR,
  REDIRECT_FAILED: "Check what the redirector function depends on.",
  DNS_FAILED: "Check the host name, or add a redirect rule.",
  CONNECT_REFUSED: "Check that the broker is running and listens on this address.",
  UNREACHABLE: CHECK_ADDRESS,
  CONNECT_TIMEOUT: "Check the address and the network, or increase connectTimeoutMs.",
  SETUP_TIMEOUT: "Check the tls and sasl options, or increase socketConnectionSetupTimeoutMs.",
  TLS_HANDSHAKE: CHECK_LISTENER,
  TLS_IDENTITY: "Check the host name and the trusted certificate authorities (tls.ca).",
  SASL_UNSUPPORTED: "Use a mechanism that the listener enables.",
  TOKEN_UNAVAILABLE: "Check the service that issues the tokens.",
  AUTH_FAILED: "Check the credentials.",
  NEGOTIATION_FAILED: CHECK_LISTENER,
  PROTOCOL_ERROR: CHECK_LISTENER,
  CLUSTER_MISMATCH:
    "Check that the address leads to the intended broker. If the cluster was replaced on purpose, connect again.",
  REQUEST_TIMEOUT: "Check the broker, or increase requestTimeoutMs.",
  CALL_TIMEOUT: "Check the broker, or increase the timeout.",
  OUTCOME_UNKNOWN: "If it is safe to repeat, pass idempotent: true to have it retried.",
  NODE_GONE: "Check the route against client.view().",
  ALL_NODES_DOWN: "Check the bootstrap addresses.",
  QUEUE_FULL: "Wait for earlier calls to finish.",
  OTHER_REQUEST: "Connect and close a client in each request, or keep one in a Durable Object.",
  FRAME_TOO_LARGE: "Send less data per request, or increase receiveMaxFrameBytes.",
};

const CHECK_ACLS = "Check the ACLs of this client's principal.";

/** What the user can do about a Kafka error code. A longer timeout helps against none of them. */
export const ERROR_ADVICE: { readonly [code: number]: string } = /* @__PURE__ */ (() => ({
  [ErrorCode.UNKNOWN_TOPIC_OR_PARTITION]: "Check that the topic and the partition exist.",
  [ErrorCode.INVALID_TOPIC_EXCEPTION]: "Check the name of the topic.",
  [ErrorCode.TOPIC_AUTHORIZATION_FAILED]: CHECK_ACLS,
  [ErrorCode.GROUP_AUTHORIZATION_FAILED]: CHECK_ACLS,
  [ErrorCode.CLUSTER_AUTHORIZATION_FAILED]: CHECK_ACLS,
  [ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED]: CHECK_ACLS,
  [ErrorCode.ILLEGAL_SASL_STATE]: CHECK_LISTENER,
}))();

/**
 * Returns a {@linkcode ClientError} whose message includes a remedy.
 *
 * @param action What has failed, after "Cannot": `connect`, or `call Metadata`.
 */
export function createFailureError(action: string, { why, ...details }: Failure): ClientError {
  const { reason, sent } = details;
  const sentences = [`Cannot ${action} (${reason}): ${why.replace(/\.$/, "")}.`];
  if (action.startsWith("call ")) {
    sentences.push(sent === "maybe" ? "The broker may have received the request." : NOT_SENT);
  }
  const advice = findAdvice(details, why, action !== "connect");
  if (advice) sentences.push(advice);
  return new ClientError(sentences.join(" "), details);
}

function findAdvice(
  failure: Omit<Failure, "why">,
  why: string,
  hasConnected: boolean,
): string | undefined {
  const { reason, lastFailure, errorCode, code = "", route, nodeId } = failure;
  if (errorCode !== undefined && ERROR_ADVICE[errorCode]) return ERROR_ADVICE[errorCode];
  // These reasons are only the consequence of another failure, whose advice is more useful.
  const isConsequence = ["CALL_TIMEOUT", "RETRIES_EXHAUSTED", "ALL_NODES_DOWN"].includes(reason);
  if (isConsequence && errorCode !== undefined && !lastFailure) {
    return "Check the state of the cluster.";
  }
  const root = isConsequence && lastFailure ? lastFailure : reason;
  // A code such as TypeError is the name of an exception, and not a condition of the network.
  if (/^(Type|Reference|Range|Syntax)Error$/.test(code)) {
    return "The dialer threw this error. Check its code.";
  }
  // Amazon MSK reports its limit on new connections as a failed login.
  if (root === "AUTH_FAILED" && /too many connect/i.test(why)) {
    return "The broker limits how often clients log in. Reuse clients, and try again later.";
  }
  if (root === "AUTH_FAILED" && hasConnected) {
    return "This client has logged in before. Check whether its credentials have expired or were revoked, and the broker's log.";
  }
  if (root === "SETUP_TIMEOUT") {
    if (code === "DNS") return ADVICE.DNS_FAILED;
    if (code === "REDIRECTOR") return ADVICE.REDIRECT_FAILED;
    if (code === "MECHANISM") return ADVICE.TOKEN_UNAVAILABLE;
  }
  // A listener that requires SASL disconnects when the first request arrives without a login.
  if (reason === "ALL_NODES_DOWN" && (root === "PEER_CLOSED" || root === "PEER_RESET")) {
    return CHECK_LISTENER;
  }
  if (
    root === "CALL_TIMEOUT" && nodeId === undefined && typeof route === "object" && "pod" in route
  ) {
    return "Check the name of the pod, and that its brokers are running.";
  }
  return ADVICE[root] ?? ADVICE[reason];
}

/** Adds the message of the most recent connection failure to `why`, unless it is there already. */
export function withLastFailure(why: string, message: string | undefined): string {
  if (!message || why.includes(message)) return why;
  return `${why.replace(/\.$/, "")}. Last connection failure: ${message}`;
}
