// A client's `security.protocol` does not match the listener. Kafka has no error code for most of
// these cases. The broker closes the connection, and the point at which it does shows the cause.
// This rule also reports a server that is not a broker.

import type { CaptureEvent } from "../../../capture/event.ts";
import { formatCount, formatEndpoint } from "../../../capture/format.ts";
import { isCommonBrokerPort } from "../../../capture/kafka/broker_ports.ts";
import { ApiKey, ErrorCode } from "../../../protocol/catalog/constants.ts";
import type { MessageName } from "../../traffic/cuts.ts";
import { type Connection, Evidence, type Moment, type Server } from "../../traffic/evidence.ts";
import { formatClientCommand } from "../advice.ts";
import { concludeOrDoubt, listClients, type Report, type Result, Rule } from "../rule.ts";
import {
  type Closure,
  HANDSHAKE_APIS,
  isUnsupported,
  type Response,
} from "../../traffic/connections.ts";
import { joinSentences } from "../wording.ts";

/** A broker that rejects a request closes the connection sooner than this. */
const MAX_REJECTION_SECONDS = 2;

const CHECK_ADDRESS = "Check the host and port in bootstrap.servers and advertised.listeners.";

const SYMPTOMS = {
  "http-server": {
    problem: "the server responds with HTTP",
    evidence: "received an HTTP response instead of a Kafka response",
    advice: `${CHECK_ADDRESS} The port may belong to a REST proxy or a schema registry. A load ` +
      "balancer or service mesh in between must forward TCP, not HTTP.",
  },
  "other-server": {
    problem: "the server responds with another protocol",
    evidence: "received bytes that are not a Kafka response",
    advice: CHECK_ADDRESS,
  },
  "http-client": {
    problem: "an HTTP client on a Kafka port",
    evidence: "sent an HTTP request, which the broker logs as an InvalidReceiveException",
    advice: "Point health checks and metrics scrapers to another port, or make them use plain TCP.",
  },
  "plaintext-client": {
    problem: "a plaintext client on a TLS port",
    evidence: "sent plaintext Kafka requests to a listener that uses TLS",
    advice: "Set the client's security.protocol to SSL or SASL_SSL, or use a plaintext listener. " +
      "A Java client may report this mistake as an OutOfMemoryError.",
  },
  "tls-client": {
    problem: "a TLS client on a plaintext port",
    evidence: "started a TLS handshake, and the broker closed the connection without a response",
    advice: "Use the port of a TLS listener, or set the client's security.protocol to PLAINTEXT " +
      "or SASL_PLAINTEXT.",
  },
  "tls-version": {
    problem: "no TLS version in common",
    evidence: "started a TLS handshake that ended with the alert protocol_version",
    advice: "Compare the client's TLS versions with the broker's ssl.enabled.protocols.",
  },
  "unsupported-version": {
    problem: "a request version that the broker does not support",
    evidence: "sent such a request, and the broker closed the connection",
    advice:
      "Upgrade the client, or correct the Kafka version that it is configured for. Kafka 4.0 " +
      "removed the versions that clients before 2.1 use (KIP-896).",
  },
  "missing-sasl": {
    problem: "a client without SASL on a SASL port",
    evidence: "did not log in, and the broker closed the connection at the first request that " +
      "needs a login",
    advice: "Set the client's security.protocol to SASL_PLAINTEXT or SASL_SSL, and configure " +
      "sasl.mechanism and the credentials.",
  },
  "unexpected-sasl": {
    problem: "a SASL client on a port without SASL",
    evidence: "received ILLEGAL_SASL_STATE in response to SaslHandshake",
    advice: "Use the port of a SASL listener, or set the client's security.protocol to PLAINTEXT " +
      "or SSL.",
  },
} as const;

type Symptom = keyof typeof SYMPTOMS;

/** The symptoms that are inferred from a closed connection. The others are read from the bytes. */
const REFUTATIONS: { readonly [symptom in Symptom]?: readonly MessageName[] } = {
  "missing-sasl": ["SaslHandshakeRequest"],
  "unsupported-version": ["ApiVersionsResponse"],
};

interface Mismatch {
  readonly server: Server;
  readonly symptom: Symptom;
  readonly evidence: Evidence;
  remark?: string;
}

export class ProtocolMismatch extends Rule {
  readonly check = "logins";
  readonly #mismatches = this.createTable<string, Mismatch>();
  /** For each server, a connection that it closed at once without any response. */
  readonly #rejections = this.createTable<Server, Connection>();

  onEvent(event: CaptureEvent, time: number, connection: Connection | undefined): void {
    if (event.kind === "connection" && event.protocol === "http" && event.server && event.client) {
      const server = this.traffic.connections.servers.get(formatEndpoint(event.server));
      const mismatch = server?.lastResponse && server.hasKafka && this.#get("http-client", server);
      if (mismatch) mismatch.evidence.add({ id: event.id, time }).clients.add(event.client.address);
    }
    if (connection === undefined) return;
    if ("protocol" in event) {
      const symptom = event.protocol === "http" ? "http-server" : "other-server";
      this.#add(symptom, connection, { id: event.id, time });
    } else if (event.kind === "connection" && event.tls?.reason === "no-server-hello") {
      this.#add("tls-client", connection, { id: event.id, time });
    } else if (event.kind === "warning" && event.code === "tls-required") {
      this.#add("plaintext-client", connection, { id: event.id, time });
    } else if ("alert" in event && event.alert?.name === "protocol_version") {
      this.#add("tls-version", connection, { id: event.id, time });
    }
  }

  onResponse(connection: Connection, response: Response): void {
    const isUnexpected = response.errors[0]?.code === ErrorCode.ILLEGAL_SASL_STATE;
    if (isUnexpected && response.event.apiKey === ApiKey.SaslHandshake) {
      this.#add("unexpected-sasl", connection, response);
    }
  }

  onClose(connection: Connection, closure: Closure): void {
    const { server, isMidstream, mechanism, responses, pending: [request] } = connection;
    if (closure.closedBy !== "server" || !request) return;
    if (closure.time - request.time > MAX_REJECTION_SECONDS) return;
    if (responses === 0) this.#rejections.getOrAdd(server, () => connection);
    if (isUnsupported(server, request)) {
      const range = server.versions?.get(request.apiKey!)?.join(" to v");
      this.#add("unsupported-version", connection, closure, request).remark =
        `It sent ${request.apiName} v${request.version}` +
        (request.isRemoved
          ? ", which Kafka 4 removed."
          : range
          ? `, and the broker supports v${range}.`
          : ".");
    } else if (!isMidstream && !mechanism && !HANDSHAKE_APIS.has(request.apiKey)) {
      if (!request.isMalformed) this.#add("missing-sasl", connection, closure, request);
    }
  }

  read(): Result[] {
    const { cluster, connections } = this.traffic;
    const mismatches = [...this.#mismatches.values()].filter((mismatch) =>
      connections.mayBeBroker(mismatch.server) && !isContradicted(mismatch)
    );
    const reports = mismatches.map(({ server, symptom, evidence, remark }): Report => {
      const { problem, evidence: observation, advice } = SYMPTOMS[symptom];
      const clients = evidence.clients.after("client");
      return {
        kind: "protocol-mismatch",
        severity: symptom === "http-client" ? "warning" : "error",
        title: `Protocol mismatch at ${cluster.describe(server)}: ${problem}`,
        detail: joinSentences(
          `On ${formatCount(evidence.count, "connection")}, ${clients} ${observation}.`,
          remark,
          symptom === "tls-client" && !server.lastResponse &&
            "A proxy that cannot reach its broker looks the same.",
        ),
        advice,
        evidence,
        refutableBy: REFUTATIONS[symptom] ?? [],
        explains: ["connections"],
        contradicts: {
          "logins": listClients(evidence),
          "error codes": listClients(evidence),
          "connections": [cluster.name(server)],
        },
      };
    });
    // A server that closes connections without a response may expect TLS or SASL, or be a proxy
    // without a broker. `check` can find out which.
    const verdicts = [...this.#rejections]
      .filter(([server]) =>
        !server.servesWithoutSasl && !mismatches.some((mismatch) => mismatch.server === server)
      )
      .map(([server, connection]) => ({
        ...concludeOrDoubt(cluster.name(server), "it closed connections without any response"),
        command: formatClientCommand("check", connection),
      }));
    return [...reports, ...verdicts];
  }

  #get(symptom: Symptom, server: Server): Mismatch {
    const create = () => ({ server, symptom, evidence: new Evidence() });
    return this.#mismatches.getOrAdd(`${symptom} ${server.name}`, create);
  }

  #add(symptom: Symptom, connection: Connection, { id, time }: Moment, request?: Moment) {
    const mismatch = this.#get(symptom, connection.server);
    if (request) mismatch.evidence.cite(request.id);
    mismatch.evidence.add({ id, time, connection });
    return mismatch;
  }
}

/** Returns whether the server's other connections show that a symptom has another cause. */
function isContradicted({ server, symptom, evidence }: Mismatch): boolean {
  if (symptom === "missing-sasl") return server.servesWithoutSasl || !server.lastResponse;
  const isLikely = server.lastResponse || evidence.count > 1 ||
    isCommonBrokerPort(server.endpoint?.port ?? 0);
  return symptom === "tls-client" && (server.hasTls || !isLikely);
}
