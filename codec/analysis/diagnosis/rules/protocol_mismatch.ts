// A client's `security.protocol` does not match the listener. Kafka has no error code for most of
// these cases. The broker closes the connection, and the point at which it does shows the cause.
// This rule also reports a server that is not a broker, and a client that does not follow the protocol.

import type { CaptureEvent, TcpConnectionEvent } from "../../../capture/event.ts";
import { formatCount, formatEndpoint } from "../../../capture/format.ts";
import { isCommonBrokerPort } from "../../../capture/kafka/broker_ports.ts";
import { ApiKey, ErrorCode } from "../../../protocol/catalog/constants.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import type { FrameEvent } from "../../event_fields.ts";
import { MemoryBudget } from "../../summary/counting.ts";
import { Evidence, mergeEvidence, type Moment, Names, Table } from "../evidence.ts";
import type { Closure, Observations, Report, Rule } from "../rule.ts";
import {
  type Connection,
  HANDSHAKE_APIS,
  isUnsupported,
  type Request,
  type Response,
  type Server,
} from "../traffic.ts";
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
  "ssh-server": {
    problem: "the server responds with SSH",
    evidence: "received an SSH greeting instead of a Kafka response",
    advice: `${CHECK_ADDRESS} With an SSH tunnel, connect to the forwarded port.`,
  },
  "unknown-server": {
    problem: "the server responds with another protocol",
    evidence: "received bytes that are not a Kafka response",
    advice: CHECK_ADDRESS,
  },
  "http-client": {
    problem: "an HTTP client on a Kafka port",
    evidence: "sent an HTTP request, which the broker logs as an InvalidReceiveException",
    advice: "Point health checks and metrics scrapers to another port, or make them use plain TCP.",
  },
  "ssh-client": {
    problem: "an SSH client on a Kafka port",
    evidence: "sent an SSH greeting, which the broker logs as an InvalidReceiveException",
    advice: "Check whether this host is a port scanner, or uses the wrong port.",
  },
  "truncated-batch": {
    problem: "a Produce request with a truncated batch",
    evidence: "sent a record batch that is shorter than its length field. The broker cannot " +
      "append its records",
    advice: "This is a bug in the client library, or in a proxy that rewrites requests.",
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
    advice: "Compare ssl.enabled.protocols on the client and the broker.",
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
  "no-response": {
    problem: "probably a plaintext client on a port that requires TLS or SASL",
    evidence: "sent a plaintext request, and the broker closed the connection without a response",
    advice: "Compare the client's security.protocol with the listener's. If a proxy or a " +
      "forwarded port is in between, check that it can reach the broker.",
  },
} as const;

type Symptom = keyof typeof SYMPTOMS;

/** The symptoms that explain why a server closes other connections without a response. */
const EXPLANATIONS: readonly Symptom[] = [
  "plaintext-client",
  "unsupported-version",
  "http-server",
  "ssh-server",
  "unknown-server",
];

interface Mismatch {
  readonly server: Server;
  readonly symptom: Symptom;
  readonly evidence: Evidence;
  readonly clients: Names;
  /** Whether a connection that got no response began with a request that needs a login. */
  skippedHandshake?: boolean;
  remark?: string;
}

/** What a server has shown about its listener. */
interface Behaviour {
  usesSasl?: boolean;
  hasResponded?: boolean;
}

export class ProtocolMismatch implements Rule {
  readonly #observations: Observations;
  readonly #mismatches: Table<string, Mismatch>;
  /** The HTTP and SSH clients by symptom and address. They matter only if the address is a broker's. */
  readonly #otherClients: Table<string, Omit<Mismatch, "server"> & { address: string }>;
  readonly #behaviours = new WeakMap<Server, Behaviour>();
  readonly #hasTruncatedBatch = new WeakSet<Connection>();

  constructor(observations: Observations) {
    this.#observations = observations;
    this.#mismatches = new Table(observations.budget);
    this.#otherClients = new Table(new MemoryBudget()); // Omitting a web server is harmless.
  }

  onEvent(event: CaptureEvent, time: number, connection: Connection | undefined): void {
    if (event.kind === "connection" && event.state === "not-kafka") {
      this.#addOtherClient(event, time);
    } else if ("protocol" in event) {
      const connection = this.#observations.traffic.findConnection(event.connection!);
      if (connection) this.#add(`${event.protocol!}-server`, connection, { id: event.id, time });
    }
    if (connection === undefined) return;
    if (event.kind === "connection" && event.tls?.reason === "no-server-hello") {
      this.#add("tls-client", connection, { id: event.id, time });
    } else if (event.kind === "warning" && event.code === "tls-required") {
      this.#add("plaintext-client", connection, { id: event.id, time });
    } else if ("alert" in event && event.alert?.name === "protocol_version") {
      this.#add("tls-version", connection, { id: event.id, time });
    }
  }

  onRequest(connection: Connection, request: Request, event: FrameEvent): void {
    if (event.kind !== "message" || !event.records?.some((set) => set.partialBytes)) return;
    if (this.#hasTruncatedBatch.has(connection)) return;
    this.#hasTruncatedBatch.add(connection);
    this.#add("truncated-batch", connection, request);
  }

  onResponse(connection: Connection, response: Response): void {
    const { event: { apiKey }, errors } = response;
    const behaviour = this.#getBehaviour(connection.server);
    behaviour.hasResponded = true;
    if (apiKey === ApiKey.SaslHandshake) {
      const isUnexpected = errors[0]?.code === ErrorCode.ILLEGAL_SASL_STATE;
      if (isUnexpected) this.#add("unexpected-sasl", connection, response);
      else behaviour.usesSasl = true;
    }
  }

  onClose(connection: Connection, closure: Closure): void {
    const { server, isMidstream, mechanism, responses, pending: [request] } = connection;
    if (closure.closedBy !== "server" || !request) return;
    if (closure.time - request.time > MAX_REJECTION_SECONDS) return;
    if (isUnsupported(server, request)) {
      const [min, max] = server.versions?.get(request.apiKey!) ?? [];
      this.#add("unsupported-version", connection, closure, request).remark =
        `It sent ${request.apiName} v${request.version}` +
        (request.isRemoved
          ? ", which Kafka 4.0 removed."
          : min === undefined
          ? "."
          : `, and the broker supports v${min} to v${max}.`);
      return;
    }
    if (isMidstream || mechanism) return;
    const needsLogin = !HANDSHAKE_APIS.has(request.apiKey);
    if (responses === 0 && !connection.isEncrypted) {
      this.#add("no-response", connection, closure, request).skippedHandshake ||= needsLogin;
    } else if (needsLogin) this.#add("missing-sasl", connection, closure, request);
  }

  read(): Report[] {
    const otherClients = [...this.#otherClients.values()].flatMap((mismatch) => {
      const server = this.#observations.traffic.servers.get(mismatch.address);
      return server && this.#getBehaviour(server).hasResponded ? { ...mismatch, server } : [];
    });
    const assessed = [...this.#mismatches.values(), ...otherClients].flatMap((mismatch) => {
      const verdict = this.#assess(mismatch);
      return verdict ? { ...mismatch, verdict } : [];
    });
    // One mistake can have several symptoms, because some clients skip ApiVersions when they retry.
    const mistakes = groupBy(
      assessed,
      ({ server, verdict }) => `${verdict.symptom} ${server.name}`,
    );
    return [...mistakes.values()].map((mismatches) => {
      const { server, verdict } = mismatches[0]!;
      const evidence = mergeEvidence(mismatches);
      const clients = new Names();
      for (const mismatch of mismatches) clients.merge(mismatch.clients);
      const { problem, evidence: observation, advice } = SYMPTOMS[verdict.symptom];
      const isHarmless = verdict.symptom === "http-client" || verdict.symptom === "ssh-client";
      return {
        kind: "protocol-mismatch",
        severity: isHarmless || verdict.doubt && evidence.count === 1 ? "warning" : "error",
        title: `Protocol mismatch at ${this.#observations.cluster.describe(server)}: ${problem}`,
        detail: joinSentences(
          `On ${formatCount(evidence.count, "connection")}, ${clients.after("client")} ` +
            `${observation}.`,
          mismatches[0]!.remark,
          verdict.doubt && `The evidence is indirect: ${verdict.doubt}.`,
        ),
        advice,
        ...evidence.read(),
        explains: clients.toSubjects("client"),
      };
    });
  }

  /** Checks a symptom against the server's other connections. */
  #assess(mismatch: Mismatch): { symptom: Symptom; doubt?: string } | undefined {
    const { server, symptom, evidence, skippedHandshake } = mismatch;
    const { usesSasl, hasResponded } = this.#getBehaviour(server);
    if (!this.#observations.traffic.mayBeBroker(server)) return undefined;
    switch (symptom) {
      case "tls-client": {
        if (server.hasTls) return undefined;
        if (hasResponded) return { symptom };
        const isLikely = evidence.count > 1 || isCommonBrokerPort(server.endpoint?.port ?? 0);
        const doubt = "no client got a response from this address, so it could also be a proxy " +
          "that cannot reach its broker";
        return isLikely ? { symptom, doubt } : undefined;
      }
      case "missing-sasl":
        if (server.servesWithoutSasl) return undefined;
        return usesSasl ? { symptom } : { symptom, doubt: "no client logged in at this address" };
      case "no-response":
        if (EXPLANATIONS.some((other) => this.#mismatches.has(`${other} ${server.name}`))) {
          return undefined;
        }
        if (server.hasTls) return { symptom: "plaintext-client" };
        if (skippedHandshake && (usesSasl || this.#mismatches.has(`missing-sasl ${server.name}`))) {
          return this.#assess({ ...mismatch, symptom: "missing-sasl" });
        }
        return hasResponded || evidence.count === 1
          ? undefined
          : { symptom, doubt: "this address never responded, and reported no reason" };
      default:
        return { symptom };
    }
  }

  #add(symptom: Symptom, { server, client }: Connection, moment: Moment, request?: Moment) {
    const create = () => ({ server, symptom, evidence: new Evidence(), clients: new Names() });
    const mismatch: Mismatch = this.#mismatches.getOrAdd(`${symptom} ${server.name}`, create);
    if (request) mismatch.evidence.cite(request.id);
    mismatch.evidence.add(moment);
    mismatch.clients.add(client);
    return mismatch;
  }

  #addOtherClient({ id, detail, client, server }: TcpConnectionEvent, time: number): void {
    if (!client || !server || detail !== "http" && detail !== "ssh") return;
    const symptom = `${detail}-client` as const;
    const address = formatEndpoint(server);
    const create = () => ({ address, symptom, evidence: new Evidence(), clients: new Names() });
    const { evidence, clients } = this.#otherClients.getOrAdd(`${symptom} ${address}`, create);
    evidence.add({ id, time });
    clients.add(client.address);
  }

  #getBehaviour(server: Server): Behaviour {
    let behaviour = this.#behaviours.get(server);
    if (behaviour === undefined) this.#behaviours.set(server, behaviour = {});
    return behaviour;
  }
}
