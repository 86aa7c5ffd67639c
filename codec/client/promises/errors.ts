// The wording of the errors that the clients reject with.

import { ClientError, type ClientErrorReason } from "../client_error.ts";
import { Call, type Operation } from "./operation.ts";

/** A failure that has not been attributed to an operation yet. */
export type Failure = ConstructorParameters<typeof ClientError>[1] & {
  /** A description of the cause, to follow "Cannot connect: ". */
  readonly why: string;
};

const CHECK_ADDRESS = "Check the address and the network, or add a redirect rule.";
const CHECK_LISTENER =
  "Check that the port is a Kafka listener that matches the tls and sasl options.";
const CHECK_REDIRECTOR = "Check the redirector option.";

/** What the user can do about a failure. */
const ADVICE: { readonly [Reason in ClientErrorReason]?: string } = {
  REDIRECT_REJECTED: CHECK_REDIRECTOR,
  REDIRECT_INVALID: CHECK_REDIRECTOR,
  DNS_FAILED: "Check the host name, or add a redirect rule.",
  CONNECT_REFUSED: "Check that the broker is running and listens on this address.",
  UNREACHABLE: CHECK_ADDRESS,
  CONNECT_TIMEOUT: "Check the address and the network, or increase connectTimeoutMs.",
  SETUP_TIMEOUT: "Check the tls and sasl options, or increase socketConnectionSetupTimeoutMs.",
  TLS_HANDSHAKE: CHECK_LISTENER,
  TLS_IDENTITY: "Check the host name and the trusted certificate authorities (tls.ca).",
  SASL_UNSUPPORTED: "Use a mechanism that the listener enables.",
  AUTH_FAILED: "Check the credentials.",
  NEGOTIATION_FAILED: CHECK_LISTENER,
  PROTOCOL_ERROR: CHECK_LISTENER,
  CLUSTER_MISMATCH: "Check that the address leads to the intended broker.",
  REQUEST_TIMEOUT: "Check the broker, or increase requestTimeoutMs.",
  CALL_TIMEOUT: "Check the broker, or increase the timeout.",
  OUTCOME_UNKNOWN: "If it is safe to repeat, pass idempotent: true to have it retried.",
  NODE_GONE: "Check the route against client.view().",
  ALL_NODES_DOWN: "Check the bootstrap addresses.",
  QUEUE_FULL: "Wait for earlier calls to finish.",
  FRAME_TOO_LARGE: "Send less data per request, or increase receiveMaxFrameBytes.",
};

/** Rejects an operation with a {@linkcode ClientError} whose message includes a remedy. */
export function rejectOperation(operation: Operation, { why, ...details }: Failure): void {
  if (operation.isSettled) return;
  const { reason, sent, lastFailure } = details;
  const sentences = [`Cannot ${operation.action} (${reason}): ${why.replace(/\.$/, "")}.`];
  if (operation instanceof Call) {
    sentences.push(
      sent === "maybe" ? "The broker may have received the request." : "The request was not sent.",
    );
  }
  // These reasons are only the consequence of a connection failure, whose advice is more useful.
  const isConsequence = ["CALL_TIMEOUT", "RETRIES_EXHAUSTED", "ALL_NODES_DOWN"].includes(reason);
  let advice = (isConsequence && lastFailure && ADVICE[lastFailure]) || ADVICE[reason];
  // A listener that requires SASL disconnects when the first request arrives without a login.
  if (
    reason === "ALL_NODES_DOWN" && (lastFailure === "PEER_CLOSED" || lastFailure === "PEER_RESET")
  ) {
    advice = CHECK_LISTENER;
  }
  if (advice) sentences.push(advice);
  operation.reject(new ClientError(sentences.join(" "), details));
}

/** Adds the message of the most recent connection failure to `why`, unless it is there already. */
export function withLastFailure(why: string, message: string | undefined): string {
  if (!message || why.includes(message)) return why;
  return `${why.replace(/\.$/, "")}. Last connection failure: ${message}`;
}
