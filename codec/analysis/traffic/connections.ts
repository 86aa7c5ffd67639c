// Turns capture events into servers, connections and exchanges.

import { findDefects } from "../../capture/defects.ts";
import type { CaptureEvent, TcpConnectionEvent, TlsInfo } from "../../capture/event.ts";
import { formatEndpoint } from "../../capture/format.ts";
import { isCommonBrokerPort } from "../../capture/kafka/broker_ports.ts";
import { limitName } from "../../capture/kafka/resources.ts";
import type { TcpEndpoint } from "../../capture/packet.ts";
import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { ApiVersionsResponse } from "../../protocol/messages/api-versions.ts";
import type { ResponseError } from "../../protocol/response/find_errors.ts";
import { isFinalState } from "../connection_table.ts";
import {
  expectsResponse,
  findErrors,
  type FrameEvent,
  getClientSoftware,
  getFrameBody,
  getRequestVersion,
  getThrottleTimeMs,
  isFollowerFetch,
  isLongPoll,
  isReliable,
  type Struct,
} from "../event_fields.ts";
import type { MemoryBudget } from "../summary/counting.ts";
import { formatName, quoteName } from "../text/strings.ts";
import {
  type Connection,
  Evidence,
  FailedAttempts,
  type Moment,
  type ProducedBatch,
  type Request,
  type Server,
  type Silence,
  Table,
} from "./evidence.ts";
import { isEncrypted } from "./unread.ts";

const MAX_CONNECTIONS = 50_000;
const MAX_SERVERS = 2_000;
const MAX_APIS = 200;
const MAX_SILENCES = 100;
const MIN_SILENCE_SECONDS = 1;
const OVERDUE_SECONDS = 3;
const MAX_PENDING_PER_CONNECTION = 256;
/** The maximum number of pending requests and of their partitions, on all connections. */
const MAX_PENDING = 200_000;
/** An entry in a request about a group or its offsets takes about this many bytes. */
const ENTRY_BYTES = 12;

/** The APIs with which a connection starts. A SASL listener allows no others before the login. */
export const HANDSHAKE_APIS: ReadonlySet<number | undefined> = new Set([
  ApiKey.ApiVersions,
  ApiKey.SaslHandshake,
  ApiKey.SaslAuthenticate,
]);

/** The APIs that a client may send to a bootstrap server, without reaching a particular broker. */
const BOOTSTRAP_APIS: ReadonlySet<number | undefined> = new Set([
  ...HANDSHAKE_APIS,
  ApiKey.Metadata,
  ApiKey.DescribeCluster,
  ApiKey.FindCoordinator,
  ApiKey.InitProducerId,
  ApiKey.GetTelemetrySubscriptions,
  ApiKey.PushTelemetry,
]);

/** The APIs that a broker responds to without waiting for anything. */
export const IMMEDIATE_APIS: ReadonlySet<number | undefined> = new Set([
  ApiKey.ApiVersions,
  ApiKey.SaslHandshake,
  ApiKey.Metadata,
  ApiKey.FindCoordinator,
  ApiKey.ListOffsets,
  ApiKey.Heartbeat,
  ApiKey.OffsetFetch,
  ApiKey.DescribeCluster,
]);

/** The APIs other than Produce whose responses mean nothing without the offsets in the request. */
const OFFSET_APIS: ReadonlySet<number | undefined> = new Set([
  ApiKey.OffsetCommit,
  ApiKey.TxnOffsetCommit,
  ApiKey.ListOffsets,
]);

/** A response, with its request if that was captured. */
export interface Response extends Required<Moment> {
  readonly event: FrameEvent;
  /** The message, unless it could not be decoded completely. */
  readonly body: Struct | undefined;
  readonly errors: readonly ResponseError[];
  readonly request: Request | undefined;
  /** When the broker could start on the request: after the previous response and its throttling. */
  readonly readyAt: number;
  readonly isReadyAtKnown: boolean;
  /** The time of its first byte. */
  readonly startedAt: number;
}

/** A connection whose end was not captured counts as lost if a response was overdue for this long. */
export const MIN_UNANSWERED_SECONDS = 5;

/** The end of a connection. */
export interface Closure extends Required<Moment> {
  /** Absent if the capture ended first, or if the decoder gave up on the connection. */
  readonly closedBy: "client" | "server" | undefined;
  readonly retransmissions: number;
}

/** Tracks the open connections, and the requests that are pending on them. */
export class Connections {
  readonly servers: Table<string, Server>;
  readonly #budget: MemoryBudget;
  readonly #connections = new Map<number, Connection>();
  #pendingCount = 0;

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
    this.servers = new Table(budget, MAX_SERVERS);
  }

  /** Returns the connections that have not ended. */
  listOpen(): Connection[] {
    return [...this.#connections.values()];
  }

  /** Returns the servers with Kafka traffic. */
  listBrokers(): Server[] {
    return [...this.servers.values()].filter(({ hasKafka }) => hasKafka);
  }

  /** Returns the probable brokers with a connection that could not be decrypted. */
  listEncryptedBrokers(): Server[] {
    const open = new Set(this.listOpen().flatMap((it) => isEncrypted(it.tls) ? it.server : []));
    return [...this.servers.values()]
      .filter((it) => (it.wasEncrypted || open.has(it)) && this.mayBeBroker(it));
  }

  /** Returns whether a server is probably a broker, even if none of its traffic is readable. */
  mayBeBroker({ hasKafka, endpoint }: Pick<Server, "hasKafka" | "endpoint">): boolean {
    if (hasKafka || endpoint === undefined || isCommonBrokerPort(endpoint.port)) return true;
    if (isWebPort(endpoint.port)) return false;
    const brokers = this.listBrokers();
    return brokers.length === 0 ||
      brokers.some((server) => server.endpoint?.address === endpoint.address);
  }

  /** Returns the connection of an event. It is added if it is new and may have Kafka traffic. */
  find(event: CaptureEvent, time: number): Connection | undefined {
    if (!("connection" in event) || event.connection === undefined) return undefined;
    const known = this.#connections.get(event.connection);
    if (known || event.kind === "warning") return known;
    if (event.kind !== "connection") return this.#add(event.connection, time);
    return isFinalState(event.state) ? undefined : this.#add(event.connection, time, event);
  }

  #add(id: number, time: number, start?: TcpConnectionEvent): Connection {
    if (this.#connections.size >= MAX_CONNECTIONS) {
      this.remove(this.#connections.values().next().value!);
      this.#budget.noteOmission();
    }
    const server = this.#getServer(start?.server);
    const host = start?.client?.address ?? "";
    if (!server.hosts.has(host) && this.#budget.charge(1)) server.hosts.set(host, false);
    const connection = {
      id,
      server,
      host,
      isMidstream: start === undefined || start.state === "midstream",
      openedAt: time,
      readyAt: 0,
      clientId: "",
      clientKey: toClientKey(host, ""),
      client: host || "(unknown)",
      lastActive: time,
      requests: 0,
      responses: 0,
      unreadable: 0,
      pending: [],
    };
    this.#connections.set(id, connection);
    return connection;
  }

  #getServer(endpoint: TcpEndpoint | undefined): Server {
    const name = endpoint ? formatEndpoint(endpoint) : "(unknown address)";
    return this.servers.getOrAdd(name, () => {
      const history = {
        respondedFor: 0,
        silence: {},
        silences: [],
        failures: new FailedAttempts(),
      };
      return { name, endpoint, hosts: new Map(), ...history };
    });
  }

  /** Adds an attempt to connect that was refused or not answered. */
  addFailure(event: TcpConnectionEvent, time: number): void {
    const server = this.#getServer(event.server);
    const [silence] = findSilences(server, time, time);
    server.failures.add(event, { id: event.id, time });
    if (silence) (silence.failures ??= new FailedAttempts()).add(event, { id: event.id, time });
  }

  addClosure(closure: Closure): void {
    const { server: { silence }, responses, pending: [request] } = closure.connection;
    closure.connection.closedBy = closure.closedBy;
    if (closure.closedBy !== "server" || responses === 0) return;
    (silence.closures ??= new Evidence()).add(closure);
    const allowance = request && isLongPoll(request) ? request.timeout! : 0;
    silence.wasOverdue ||= closure.time - request?.time! > allowance + OVERDUE_SECONDS;
  }

  addTls(connection: Connection, tls: TlsInfo, moment: Moment): void {
    connection.tls = tls;
    if (tls.cipherSuite === undefined) return; // The server has not responded.
    connection.server.hasTls = true;
    endSilence(connection, moment);
  }

  /** Forgets a connection. */
  remove(connection: Connection): void {
    this.dropPending(connection);
    this.#connections.delete(connection.id);
    if (isEncrypted(connection.tls)) connection.server.wasEncrypted = true;
  }

  /** Notes that responses are missing. They may be for any earlier request, and may throttle. */
  addResponseGap(connection: Connection, time: number): void {
    this.dropPending(connection, connection.pending.filter((one) => one.time <= time).length);
    connection.isReadyAtKnown = false;
  }

  /** Stops waiting for the oldest `count` requests of a connection. */
  dropPending({ pending }: Connection, count: number = pending.length): void {
    for (let i = 0; i < count; i++) this.#pendingCount -= pending.shift()!.entries;
  }

  addRequest(connection: Connection, event: FrameEvent, time: number): Request {
    const { id, apiKey, apiName = "unknown", header } = event;
    const body = getFrameBody(event) ?? {};
    const { maxWaitMs, timeoutMs, rebalanceTimeoutMs, acks, mechanism, transactionalId } = body;
    const { groupId, assignments, minBytes } = body;
    const batches = apiKey === ApiKey.Produce ? listBatches(event) : [];
    const keptBytes = groupId || OFFSET_APIS.has(apiKey) ? event.range.length : 0;
    const limitMs = apiKey === ApiKey.JoinGroup ? rebalanceTimeoutMs : maxWaitMs ?? timeoutMs;
    const waitMs = minBytes === 0 ? 0 : limitMs;
    const request = {
      id,
      time,
      connection,
      group: typeof groupId === "string" ? quoteName(groupId) : undefined,
      apiKey,
      apiName,
      version: getRequestVersion(event) ?? 0,
      isRemoved: event.flags.includes("deprecated-version"),
      isMalformed: event.kind === "undecodable" && findDefects(event).length > 0,
      bytes: event.range.length,
      idle: connection.pending.length > 0 ? 0 : time - connection.lastActive,
      isWork: !BOOTSTRAP_APIS.has(apiKey) || typeof transactionalId === "string",
      timeout: typeof waitMs === "number" && waitMs >= 0 ? waitMs / 1_000 : undefined,
      acks: typeof acks === "number" ? acks : undefined,
      batches,
      entries: 1 + batches.length + (Array.isArray(assignments) ? assignments.length : 0) +
        Math.floor(keptBytes / ENTRY_BYTES),
    };

    const { server, host, pending } = connection;
    connection.requests++;
    connection.clock = event.time?.clock;
    connection.lastActive = time;
    if (isReliable(event)) learnAboutClient(connection, event, body);
    server.hasKafka = true;
    const isOpening = apiKey === ApiKey.ApiVersions && connection.requests === 1;
    if (!server.lastResponse && !isOpening) server.isOneWay = true;
    if (header.clientId && header.clientId !== connection.clientId) {
      connection.clientId = limitName(header.clientId);
      connection.clientKey = toClientKey(host, connection.clientId);
      connection.client = quoteName(header.clientId);
    }
    if (acks === 0) connection.unacknowledged = { id, time, connection };
    if (apiKey === ApiKey.SaslHandshake) {
      connection.mechanism = formatName(`${mechanism ?? "unknown"}`);
    }
    if (request.isWork && server.hosts.has(host)) server.hosts.set(host, true);
    const fits = pending.length < MAX_PENDING_PER_CONNECTION &&
      this.#pendingCount + request.entries <= MAX_PENDING;
    if (fits && expectsResponse(event)) {
      pending.push(request);
      this.#pendingCount += request.entries;
    } else if (!fits && keptBytes > 0) this.#budget.noteOmission();
    return request;
  }

  addResponse(connection: Connection, event: FrameEvent, time: number): Response {
    const { id, pairedWith = 0 } = event;
    // If earlier requests are still pending, their responses were not captured.
    let count = 0;
    while ((connection.pending[count]?.id ?? Infinity) <= pairedWith) count++;
    const last = connection.pending[count - 1];
    this.dropPending(connection, count);
    connection.responses++;
    connection.server.hasKafka = true;
    endSilence(connection, { id, time });
    connection.lastActive = time;
    const body = isReliable(event) ? getFrameBody(event) : undefined;
    const errors = body ? findErrors(event) : [];
    if (body) learnAboutServer(connection, event, body);
    else connection.unreadable++;
    // A response that is cut still shows that its request needed no login.
    const isCut = event.kind === "undecodable" && event.reason === "snaplen";
    if ((body || isCut && event.apiName) && !HANDSHAKE_APIS.has(event.apiKey)) {
      connection.server.servesWithoutSasl ||= !connection.isMidstream && !connection.mechanism;
    }
    const lifetimeMs = Number(body?.["sessionLifetimeMs"]);
    // The broker starts the session shortly before it responds.
    if (lifetimeMs > 0) connection.sessionExpiresAt = (last ?? { time }).time + lifetimeMs / 1_000;
    const request = last?.id === pairedWith ? last : undefined;
    const { readyAt, isReadyAtKnown = false } = connection;
    connection.isReadyAtKnown = body !== undefined;
    connection.readyAt = time + getThrottleTimeMs(event) / 1_000;
    const startedAt = time - (event.transferMs ?? 0) / 1_000;
    return {
      id,
      time,
      connection,
      event,
      body,
      errors,
      request,
      readyAt,
      isReadyAtKnown,
      startedAt,
    };
  }
}

/** Returns the silences of a server that overlap a period, including one that has not ended. */
export function findSilences({ silences, silence }: Server, from: number, to: number): Silence[] {
  return [...silences, silence]
    .filter(({ after, until }) => (after?.time ?? 0) <= to && from < (until?.time ?? Infinity));
}

/** Returns whether a broker does not support a request's version. It then closes the connection. */
export function isUnsupported(
  { versions }: Server,
  { apiKey, version, isRemoved }: Request,
): boolean {
  if (apiKey === ApiKey.ApiVersions) return false;
  // Kafka 4.0 still advertises the versions of Produce that it has removed (KIP-896).
  if (isRemoved && (versions === undefined || apiKey === ApiKey.Produce)) return true;
  const [min, max] = versions?.get(apiKey!) ?? [Infinity, -1];
  return versions !== undefined && (version < min || version > max);
}

function toClientKey(host: string, clientId: string): string {
  return `client ${host} ${clientId}`;
}

/** Returns whether a port is typical of HTTPS or a system service, and not of Kafka. */
export function isWebPort(port: number): boolean {
  return port < 1_024 || port % 1_000 === 443;
}

function learnAboutClient(connection: Connection, event: FrameEvent, body: Struct): void {
  const { apiKey } = event;
  const { name, version = "" } = getClientSoftware(event) ?? {};
  if (name) connection.software = { name: formatName(name), version: formatName(version) };
  if (apiKey === ApiKey.Fetch) connection.isFollower = isFollowerFetch(body);
  if (apiKey === ApiKey.Fetch) connection.hasRack = !!body["rackId"];
  const { sessionTimeoutMs, rebalanceTimeoutMs } = body as Record<string, number>;
  // -1 normally means that the field is absent or unchanged, but JoinGroup takes it literally
  // from version 1 on.
  if (apiKey === ApiKey.JoinGroup && event.version === 0) {
    connection.timeouts = { sessionTimeoutMs, rebalanceTimeoutMs: undefined };
  } else if (apiKey === ApiKey.JoinGroup || rebalanceTimeoutMs! > 0) {
    connection.timeouts = { sessionTimeoutMs, rebalanceTimeoutMs };
  }
}

function learnAboutServer(connection: Connection, event: FrameEvent, body: Struct): void {
  const { apiKeys } = body;
  if (event.apiKey === ApiKey.ApiVersions && body["errorCode"] === 0) {
    connection.server.versions = new Map(
      (apiKeys as ApiVersionsResponse["apiKeys"]).slice(0, MAX_APIS)
        .map(({ apiKey, minVersion, maxVersion }) => [apiKey, [minVersion, maxVersion]]),
    );
  }
}

function endSilence({ server, openedAt }: Connection, response: Moment): void {
  const { silences, silence, lastResponse: after } = server;
  if (after && response.time < after.time) return;
  server.lastResponse = response;
  server.isOneWay = false;
  server.silence = { after: response };
  server.respondedFor += response.time - (after ?? response).time;
  if (after && response.time - after.time < MIN_SILENCE_SECONDS) return;
  if (silences.length === MAX_SILENCES) {
    const lengths = silences.map(({ after, until }) => until!.time - (after?.time ?? -Infinity));
    silences.splice(lengths.indexOf(Math.min(...lengths)), 1);
  }
  silences.push(Object.assign(silence, { until: response, reconnectedAt: openedAt }));
}

function listBatches(event: FrameEvent): ProducedBatch[] {
  if (event.kind !== "message") return [];
  return (event.records ?? []).map((
    { topicId = "", topic = topicId, partition = -1, batches },
  ) => ({
    topic,
    partition,
    timestamp: Number(batches[0]?.maxTimestamp ?? -1),
    producerId: batches[0]?.producerId ?? undefined,
    records: batches.reduce((sum, { count }) => sum + Math.max(count ?? 1, 0), 0),
    bytes: batches.reduce((sum, { size }) => sum + size, 0),
  }));
}
