// Connects to one address, and explains why that has failed.

import { fetchMetadata } from "../client/admin/metadata.ts";
import { CHECK_REDIRECT } from "../client/cluster/wait_causes.ts";
import type { BrokerClient, BrokerClientOptions } from "../client/cluster_client/broker_client.ts";
import { findCommonVersion } from "../client/connection/calls.ts";
import { findCertificateAdvice } from "../client/errors/advice.ts";
import { toClientError } from "../client/errors/causes.ts";
import { ClientError } from "../client/errors/client_error.ts";
import { formatAddress } from "../client/machine/address.ts";
import type { Endpoint } from "../client/redirect/decision.ts";
import { ApiKey, ErrorCode } from "../protocol/catalog/constants.ts";
import { Metadata, type MetadataResponse } from "../protocol/messages/metadata.ts";
import { SaslHandshake } from "../protocol/messages/sasl-handshake.ts";
import { OptionsError } from "../protocol/options/options_error.ts";
import { DecodeError } from "../protocol/wire/mod.ts";
import { ignoreFailure, isTimeout, type Problem, type Session } from "./session.ts";

/** A broker that has responded to a Metadata request. */
export interface Contact {
  readonly endpoint: Endpoint;
  readonly client: BrokerClient;
  readonly metadata: MetadataResponse;
}

/** A failure to connect. */
export interface Obstacle extends Omit<Problem, "severity" | "title"> {
  /** Words that precede the address in a title, if the title is about a part of the connection. */
  readonly subject?: "certificate of" | "login at";
  readonly address: string;
  /** The words that follow the address, such as "refuses connections". */
  readonly state: string;
  /** The step that has failed. The earlier ones have passed. */
  readonly step: "dns" | "tcp" | "tls" | "login";
  /** The cause is not at the address, but in this process or at the target of a redirect. */
  readonly isLocal?: boolean;
}

export function isObstacle(result: Contact | Obstacle): result is Obstacle {
  return "step" in result;
}

export function toProblem(obstacle: Obstacle, severity: Problem["severity"]): Problem {
  const { subject, address, state, isLocal: _, ...problem } = obstacle;
  return { ...problem, severity, title: `${subject ? `The ${subject} ` : ""}${address} ${state}` };
}

/** Connects and fetches the brokers, as every client does first. */
export async function contact(
  session: Session,
  options: Omit<BrokerClientOptions, "sasl">,
): Promise<Contact | Obstacle> {
  const address = formatAddress(options);
  // The runtime's message for a certificate is more specific than its code, and lists its names.
  let certificateProblem = "";
  let client: BrokerClient | undefined;
  try {
    client = await session.connect(options, (error) => {
      const { reason, message = "" } = Object(Object(error).cause);
      certificateProblem = reason ?? message;
    });
    if (!client.versions[ApiKey.Metadata]) return describeController(address);
    return { endpoint: options, client, metadata: await fetchMetadata(session.at(client), []) };
  } catch (thrown) {
    // A broker can advertise an address that is not valid.
    const error = thrown instanceof OptionsError
      ? new ClientError(thrown.message, { reason: "DNS_FAILED", phase: "resolve" })
      : toClientError(thrown);
    return describeUnreachable(address, error) ??
      describeUndecodable(address, error, client) ??
      describeOAuthFailure(session, address, error) ??
      describeRejection(address, error, certificateProblem) ??
      await findMismatch(session, options, error);
  }
}

function describeController(address: string): Obstacle {
  return {
    step: "tls",
    kind: "protocol-mismatch",
    address,
    state: "is the listener of a KRaft controller, not of a broker",
    detail: "It does not offer the Metadata API, which clients need.",
    advice: "Use the port of a listener that is not in controller.listener.names.",
  };
}

function describeUnreachable(address: string, error: ClientError): Obstacle | undefined {
  const { phase, reason } = error;
  const detail = describeProblem(error);
  const common = { kind: "unreachable-bootstrap-server", address, detail } as const;
  if (reason === "DIALER_UNSUPPORTED") {
    const advice = "Correct that, and check again. This says nothing about the broker.";
    const step = phase === "tls" ? "tls" : "dns";
    return { ...common, step, state: "cannot be checked from this runtime", advice, isLocal: true };
  }
  const isUnresolved = phase === "resolve" || reason === "DNS_FAILED";
  if (error.isRedirected && (isUnresolved || phase === "tcp")) {
    const step = isUnresolved ? "dns" : "tcp";
    const state = "is redirected to a target that cannot be reached";
    return { ...common, step, state, advice: CHECK_REDIRECT, isLocal: true };
  }
  if (isUnresolved) {
    const advice = "Check the spelling. The name of a container or a Kubernetes service " +
      "resolves only inside its own network.";
    const state = reason === "DNS_FAILED" ? "has no DNS entry here" : "cannot be resolved in time";
    return { ...common, step: "dns", state, advice };
  }
  if (reason === "CONNECT_REFUSED") {
    const advice = "Nothing listens there. Check the port, that the broker is running, its " +
      "listeners setting, and that a container publishes the port.";
    return { ...common, step: "tcp", state: "refuses connections", advice };
  }
  if (phase !== "tcp" && phase !== "redirect") return undefined;
  const advice = "Check the address, and the firewalls, security groups and VPN on the way.";
  return { ...common, step: "tcp", state: "cannot be reached", advice };
}

/** Such a response has the right correlation ID, so the port and the security protocol are right. */
function describeUndecodable(
  address: string,
  error: ClientError,
  client: BrokerClient | undefined,
): Obstacle | undefined {
  // The connection's own errors name the version, but that of a body's decoder does not.
  const isBody = client && error.cause instanceof DecodeError;
  const isRejected = error.code === "VERSION_REJECTED";
  if (!isBody && !isRejected && error.code !== "DECODE") return undefined;
  const remark = isBody ? `Metadata version ${findCommonVersion(Metadata, client.versions)}` : "";
  return {
    step: "login",
    kind: "malformed-message",
    address,
    state: isRejected
      ? "rejects the client's ApiVersions"
      : "sends a response that cannot be decoded",
    detail: describeProblem(error, remark),
    advice: "It may not implement that version. Try a lower one with max.api.versions, or with " +
      "maxApiVersions in code.",
  };
}

/** Describes either a failure to get an OAuth token, or a token that the broker has rejected. */
function describeOAuthFailure(
  { settings }: Session,
  address: string,
  error: ClientError,
): Obstacle | undefined {
  if (settings.sasl?.mechanism !== "OAUTHBEARER") return undefined;
  const { reason, code, errorCode } = error;
  const detail = describeProblem(error);
  const common = {
    step: "login",
    kind: "authentication-failure",
    subject: "login at",
    address,
    detail,
  } as const;
  if (errorCode === ErrorCode.SASL_AUTHENTICATION_FAILED) {
    const advice = "The broker's log says why it rejects the token. Check the scope, any SASL " +
      "extensions, and the listener's sasl.oauthbearer.expected.audience and expected.issuer.";
    return { ...common, state: "has failed", advice };
  }
  if (code !== "MECHANISM") return undefined;
  const advice = reason === "AUTH_FAILED"
    ? "Check the client ID, the secret, the scope and sasl.oauthbearer.token.endpoint.url. A " +
      "secret with + or % may need sasl.oauthbearer.header.urlencode=true."
    : "Check sasl.oauthbearer.token.endpoint.url, and that this host can reach that service and " +
      "trusts its certificate.";
  return { ...common, state: "gets no OAuth token", advice };
}

/** Explains the failures that say what is wrong by themselves. */
function describeRejection(
  address: string,
  error: ClientError,
  certificateProblem: string,
): Obstacle | undefined {
  const { reason, errorCode, tlsProblem } = error;
  const common = {
    kind: "authentication-failure",
    address,
    detail: describeProblem(error),
  } as const;
  if (reason === "TLS_IDENTITY") {
    const state = describeCertificate(tlsProblem);
    const advice = findCertificateAdvice(error) ??
      "Add its root authority to ssl.truststore.location, and any intermediate authority that " +
        "the broker does not send. Also check that no certificate has expired.";
    const detail = describeProblem(error, certificateProblem);
    return { ...common, step: "tls", subject: "certificate of", state, detail, advice };
  }
  if (tlsProblem === "rejected") {
    const advice = "If the listener has ssl.client.auth=required, set ssl.keystore.location to a " +
      "client certificate that the broker trusts.";
    return { ...common, step: "tls", state: "rejects the TLS handshake", advice };
  }
  if (reason === "SASL_UNSUPPORTED") {
    const state = "expects another SASL mechanism";
    const advice = "Set sasl.mechanism to one that is enabled, and sasl.jaas.config to match.";
    return { ...common, step: "login", kind: "protocol-mismatch", state, advice };
  }
  if (reason === "CLUSTER_MISMATCH") return describeMisroute(address, common.detail);
  const isLogin = reason === "AUTH_FAILED" && errorCode !== ErrorCode.ILLEGAL_SASL_STATE;
  if (!isLogin && reason !== "TOKEN_UNAVAILABLE") return undefined;
  const advice = "Check the credentials in sasl.jaas.config. With SCRAM, a user needs a " +
    "password for each mechanism, and does not exist until it is created with kafka-configs.";
  return { ...common, step: "login", subject: "login at", state: "has failed", advice };
}

function describeCertificate(problem: ClientError["tlsProblem"]): string {
  if (problem === "wrongHost") return "is for another host";
  if (problem === "expired") return "has expired";
  return problem === "notYetValid" ? "is not valid yet" : "is not trusted";
}

export function describeMisroute(address: string, detail: string): Obstacle {
  const state = "leads to another broker";
  return { step: "tcp", kind: "mixed-clusters", address, state, detail, advice: "" };
}

/**
 * Probes a listener with and without TLS, and without credentials, to find its security protocol. A
 * listener closes the connection of a client with the wrong protocol without reporting why.
 */
async function findMismatch(
  session: Session,
  options: BrokerClientOptions,
  error: ClientError,
): Promise<Obstacle> {
  const address = formatAddress(options);
  const { tls, sasl } = session.settings;
  const used = formatProtocol(tls !== false, sasl !== undefined);
  const isOtherService = error.code === "PEER_SPEAKS_HTTP" || error.code === "PEER_SPEAKS_SSH";
  const transports = isOtherService ? [] : [!!tls, !tls];
  const isSilent = isTimeout(error) || error.reason === "ABORTED";
  // Probe a silent broker only briefly, or a frozen one would delay the check twice.
  const limitMs = Math.ceil(session.remainingMs / (isSilent ? 3 : 1));
  const found = await Promise.all(transports.map((tls) => probe(session, options, tls, limitMs)));
  const listener = found.find(Boolean);
  const detail = describeProblem(error);
  const common = { step: "tls", kind: "protocol-mismatch", address, detail } as const;
  if (listener && listener.protocol !== used) {
    const { protocol, mechanisms = [] } = listener;
    const login = mechanisms.length > 0
      ? `, sasl.mechanism to an enabled one (${mechanisms.join(", ")}), and sasl.jaas.config`
      : "";
    return {
      ...common,
      state: `expects ${protocol}, but the client uses ${used}`,
      advice: `Set security.protocol to ${protocol}${login}. Or use another listener's port.`,
    };
  }
  if (listener || isSilent) {
    return {
      ...common,
      kind: "unresponsive-broker",
      state: `accepts connections, but ${isSilent ? "does not respond" : "drops them"}`,
      advice: "Check that this is the port of a broker. Look in its log for long pauses and " +
        "rejected clients, and check any proxy in front of it.",
    };
  }
  return {
    ...common,
    state: "does not respond like a Kafka broker",
    advice: "The port may be that of ZooKeeper (2181) or of an HTTP service. A proxy or a " +
      "published port without a broker behind it also closes connections, and so does a broker " +
      "that has reached max.connections or max.connections.per.ip, or is older than Kafka 0.10.",
  };
}

/** Returns a listener's protocol, if it has this kind of transport. It sends no credentials. */
async function probe(
  session: Session,
  { host, port }: BrokerClientOptions,
  tls: boolean,
  limitMs: number,
): Promise<{ protocol: string; mechanisms?: readonly string[] } | undefined> {
  try {
    const client = await session.connect({ host, port, tls, sasl: undefined }, undefined, limitMs);
    const response = await session.at(client).call(SaslHandshake, { mechanism: "" })
      .catch(ignoreFailure);
    const hasSasl = response?.errorCode === ErrorCode.UNSUPPORTED_SASL_MECHANISM;
    return {
      protocol: formatProtocol(tls, hasSasl),
      mechanisms: hasSasl ? response.mechanisms : [],
    };
  } catch (error) {
    // A rejected certificate shows that the listener uses TLS, but not whether it also needs SASL.
    const hasTls = error instanceof ClientError &&
      (error.reason === "TLS_IDENTITY" || error.reason === "AUTH_FAILED");
    return hasTls ? { protocol: "SSL or SASL_SSL" } : undefined;
  }
}

export function formatProtocol(hasTls: boolean, hasSasl: boolean): string {
  return `${hasSasl ? "SASL_" : ""}${hasTls ? "SSL" : "PLAINTEXT"}`;
}

/** Returns the problem of a connection as a sentence, without the address that the title has. */
function describeProblem(error: ClientError, remark = ""): string {
  const { connectionProblem = error.problem, advertised, dialled } = error;
  const isElsewhere = error.connectionProblem && advertised && dialled &&
    formatAddress(dialled) !== formatAddress(advertised);
  const route = isElsewhere ? `dialled ${formatAddress(dialled)}: ` : "";
  const text = route + connectionProblem + (remark && ` (${remark})`);
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}
