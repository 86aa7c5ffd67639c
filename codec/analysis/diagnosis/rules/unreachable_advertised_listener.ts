// A client bootstraps from any broker, and then dials the addresses in `advertised.listeners`. If it
// cannot reach them, every response still looks healthy.
//
// A capture shows IP addresses, but brokers often advertise names. A failed attempt is attributed to
// a name by its port. If the name does not resolve, there is no attempt at all, and the only sign is
// a client that looks up a leader or coordinator and then makes no progress.

import type { TcpEndpoint } from "../../../capture/packet.ts";
import { ApiKey } from "../../../protocol/catalog/constants.ts";
import { type FrameEvent, getFrameBody } from "../../event_fields.ts";
import { isAt, type Listener } from "../cluster.ts";
import { Evidence, groupBy, Names, Table } from "../evidence.ts";
import { describeFailures, type Failures, mergeFailures } from "../failed_attempts.ts";
import type { Closure, Observations, Rule } from "../rule.ts";
import type { Connection, Request, Response, Server } from "../traffic.ts";
import type { Finding } from "../types.ts";
import { formatDuration, formatTimes, joinSentences } from "../wording.ts";

/** A client that is stuck repeats its lookup at least this often, and for this long. */
const MIN_LOOKUPS = 3;
const MIN_RETRY_SECONDS = 2;
const MAX_SECONDS_PER_LOOKUP = 10;
/** Other clients look up a broker once, and then wait at least this long with nothing to send. */
const MIN_STALLED_SECONDS = 5;
const MAX_NEEDED_LISTENERS = 20;
/** The host names that a redirect rule can select. Some words would be read as other selectors. */
const SELECTABLE_NAME =
  /^(?!(?:node|rack|pod|purpose|stage):)(?:[\w-]{1,63}\.)*(?!0x)\d{0,12}[a-z][\w-]{0,50}:\d+$/i;

/** One client ID on one host, for as long as it has only bootstrapped. */
class Client {
  readonly name: string;
  readonly host: string;
  readonly lookups = new Evidence();
  /** The leaders and coordinators that it looked up, each with the server that named it. */
  readonly needed = new Map<Listener, Server>();
  hasProgressed = false;
  /** Whether it behaves like a producer or consumer, and not like a tool that lists metadata. */
  hasIntent = false;
  connections = 0;
  lastClosed = 0;

  constructor({ client, host }: Connection) {
    this.name = client;
    this.host = host;
  }
}

export class UnreachableAdvertisedListener implements Rule {
  readonly #observations: Observations;
  readonly #clients: Table<string, Client>;
  readonly #byConnection = new WeakMap<Connection, Client>();

  constructor(observations: Observations) {
    this.#observations = observations;
    this.#clients = new Table(observations.budget, 10_000);
  }

  onRequest(connection: Connection, { apiKey, isWork }: Request, event: FrameEvent): void {
    let client = this.#byConnection.get(connection);
    if (client?.name !== connection.client) {
      const key = `${connection.host} ${connection.client}`;
      client = this.#clients.getOrAdd(key, () => new Client(connection));
      client.connections++;
      this.#byConnection.set(connection, client);
    }
    client.hasProgressed ||= isWork;
    client.hasIntent ||= apiKey === ApiKey.FindCoordinator || apiKey === ApiKey.InitProducerId;
    if (apiKey !== ApiKey.Metadata) return;
    const { topics, allowAutoTopicCreation } = getFrameBody(event) ?? {};
    client.hasIntent ||= Array.isArray(topics) && topics.length > 0 &&
      allowAutoTopicCreation === true;
  }

  onResponse(connection: Connection, response: Response, referrals: readonly Listener[]): void {
    const client = this.#byConnection.get(connection);
    if (client === undefined || referrals.length === 0) return;
    // A request for all topics does not show which brokers the client needs.
    if (response.event.apiKey === ApiKey.Metadata && !response.event.request?.topics.length) return;
    client.lookups.add(response);
    for (const listener of referrals) {
      if (client.needed.size < MAX_NEEDED_LISTENERS) client.needed.set(listener, connection.server);
    }
  }

  onClose(connection: Connection, { time }: Closure): void {
    const client = this.#byConnection.get(connection);
    if (client) client.lastClosed = Math.max(client.lastClosed, time);
  }

  read(now: number): Finding[] {
    const { cluster, attempts, traffic } = this.#observations;
    const unreachable = groupBy(attempts.listUnreachable(), ({ endpoint }) => endpoint.port);
    const connected = new Set([...traffic.connections].map((c) => this.#byConnection.get(c)));
    const needs = groupBy(
      [...this.#clients.values()].flatMap((client) =>
        [...client.needed.keys()].map((listener) => ({ listener, client }))
      ),
      ({ listener }) => listener,
    );
    return [...cluster.listeners.values()].flatMap((listener) => {
      const clients = (needs.get(listener) ?? []).map(({ client }) => client);
      const failures = this.#findFailures(listener, unreachable.get(listener.port) ?? []);
      if (failures.length > 0) return this.#describeFailures(listener, failures, clients);
      const stuck = clients.filter((client) =>
        this.#isStuck(client, listener, connected.has(client) ? now : client.lastClosed)
      );
      return stuck.length > 0 ? this.#describeSilence(listener, stuck) : [];
    });
  }

  /** Returns the failed attempts that were meant for a listener, given those to its port. */
  #findFailures(listener: Listener, candidates: readonly Failures[]): Failures[] {
    if (candidates.length === 0) return [];
    const { cluster, traffic } = this.#observations;
    const servers = [...traffic.servers.values()]
      .filter(({ endpoint, lastResponse }) => lastResponse && endpoint?.port === listener.port);
    if (listener.addresses.length > 0) {
      // `localhost` has two addresses, and a client may try the wrong one first.
      if (servers.some(({ endpoint }) => isAt(listener, endpoint!))) return [];
      return candidates.filter(({ endpoint }) => isAt(listener, endpoint));
    }
    const listeners = [...cluster.listeners.values()];
    return candidates.filter(({ endpoint, evidence, hosts }) =>
      evidence.end >= listener.advertised.time &&
      !listeners.some((other) => isAt(other, endpoint)) &&
      [...hosts].some((host) => this.#hasBootstrapped(host)) &&
      // A name can have several addresses too, of which one is enough.
      !servers.some((server) =>
        this.#mayBe(server, listener) &&
        [...server.hosts].some(([host, didWork]) =>
          didWork && (hosts.has(host) || isIPv6(server.endpoint!) !== isIPv6(endpoint))
        )
      )
    );
  }

  #hasBootstrapped(host: string): boolean {
    const servers = [...this.#observations.traffic.servers.values()];
    // A host uses another source address for another network, such as its loopback interface.
    return servers.some(({ hosts, lastResponse }) => lastResponse && hosts.has(host)) ||
      [...this.#clients.values()].some((client) => !client.hasProgressed && client.needed.size > 0);
  }

  /** Returns whether a server can be the broker behind a listener. */
  #mayBe(server: Server, { nodeId }: Listener): boolean {
    return (this.#observations.cluster.findNodeId(server) ?? nodeId) === nodeId;
  }

  /** `lastSeen` is the latest time at which the client had a connection. */
  #isStuck(client: Client, listener: Listener, lastSeen: number): boolean {
    if (client.hasProgressed) return false;
    const { traffic, cluster } = this.#observations;
    const isReached = (listener: Listener) =>
      [...traffic.servers.values()].some((server) => {
        const { endpoint, hosts } = server;
        // Without addresses, nothing shows where the client connected.
        if (endpoint === undefined) return true;
        if (isAt(listener, endpoint)) return hosts.has(client.host);
        return hosts.get(client.host) === true && this.#mayBe(server, listener);
      });
    if (isReached(listener)) return false;

    const { count, duration, start } = client.lookups;
    const isRetrying = count >= MIN_LOOKUPS && duration >= MIN_RETRY_SECONDS &&
      duration / (count - 1) <= MAX_SECONDS_PER_LOOKUP;
    const isWaiting = lastSeen - start >= MIN_STALLED_SECONDS;
    // If the bootstrap server is advertised correctly, the capture may cover only that broker.
    const source = client.needed.get(listener)!;
    const isSourceAdvertised = [...cluster.listeners.values()].some((other) =>
      isAt(other, source.endpoint!) ||
      (other.addresses.length === 0 && other.nodeId !== listener.nodeId &&
        other.port === source.endpoint!.port && [...source.hosts.values()].includes(true))
    );
    if (isSourceAdvertised) return isRetrying && client.hasIntent;
    return isRetrying
      ? client.hasIntent || client.connections >= MIN_LOOKUPS
      : isWaiting && client.hasIntent;
  }

  #describeFailures(listener: Listener, all: Failures[], clients: readonly Client[]): Finding {
    const { nodeId, name, addresses, advertised, source } = listener;
    const failures = mergeFailures(all);
    const stuck = clients.filter(({ hasProgressed }) => !hasProgressed);
    const removal = this.#observations.cluster.removals.find((entry) => entry.nodeId === nodeId);
    const detail = joinSentences(
      `${source.name} advertised this address at ${formatDuration(advertised.time)}.`,
      `${describeFailures(failures)}.`,
      addresses.length === 0 &&
        `The evidence is indirect: the attempts went to ${new Names(all.map((f) => f.name))}, ` +
          "and only the port links them to the name.",
      stuck.length > 0 &&
        `${new Names(stuck.map(({ name }) => name)).after("client")} never got past bootstrapping.`,
    );
    const evidence = failures.evidence.cite(advertised.id);
    // A dead broker stays in the metadata until its session expires. One with a wrong address stays.
    if (removal && removal.time >= evidence.start) {
      return {
        kind: "broker-down",
        severity: "error",
        title: `Broker ${nodeId} at ${name} is down`,
        detail: `${detail} Metadata no longer listed it at ${formatDuration(removal.time)}.`,
        advice: "Check whether the broker's process is running, and look in its log for a crash.",
        ...evidence.cite(removal.id).read(),
      };
    }
    return {
      kind: "unreachable-advertised-listener",
      severity: addresses.length > 0 || stuck.length > 0 ? "error" : "warning",
      title: `Broker ${nodeId} advertises ${name}, which clients cannot reach`,
      detail,
      advice: this.#advise(listener, source),
      ...evidence.read(),
    };
  }

  #describeSilence(listener: Listener, clients: readonly Client[]): Finding {
    const evidence = clients.reduce((all, { lookups }) => all.merge(lookups), new Evidence());
    return {
      kind: "unreachable-advertised-listener",
      severity: "warning",
      title: `Broker ${listener.nodeId} advertises ${listener.name}, which clients never dialled`,
      detail: joinSentences(
        `${new Names(clients.map(({ name }) => name)).after("client")} looked up this broker ` +
          `${formatTimes(evidence.count)} as a leader or coordinator, but never sent it a request.`,
        "The evidence is indirect: " +
          (listener.addresses.length === 0
            ? "the name probably does not resolve on the client's host, "
            : "the client's host may have no route to the address, ") +
          "or the capture does not include the traffic to it.",
      ),
      advice: this.#advise(listener, clients[0]!.needed.get(listener)!),
      ...evidence.read(),
    };
  }

  #advise(listener: Listener, source: Server): string {
    const { cluster, traffic } = this.#observations;
    const { nodeId, name, port, addresses } = listener;
    const isSelectable = port > 0 && port <= 65_535 &&
      (addresses.length > 0 || SELECTABLE_NAME.test(name));
    const selector = isSelectable ? name : `node:${nodeId}`;
    const advice = "Set the broker's advertised.listeners to an address that its clients can " +
      "reach. Until then, a kafka-wire client can use this broker.redirector rule";
    const known = [source, ...traffic.servers.values()].find((server) =>
      server.endpoint && server.lastResponse && cluster.findNodeId(server) === nodeId
    );
    if (known) return `${advice}: ${selector} => ${known.name}`;

    // Brokers that differ by port usually share a host, such as the one that publishes their ports.
    const siblings = [...cluster.listeners.values()].filter((other) => other.source === source);
    const hasOwnPort = !siblings.some((other) => other.port === port && other.nodeId !== nodeId);
    const guess = source.name.replace(/\d+$/, `${port}`);
    return hasOwnPort && guess !== name && siblings.some((s) => s.port === source.endpoint?.port)
      ? `${advice}, if the broker is on the bootstrap server's host: ${selector} => ${guess}`
      : `${advice}, with the broker's real address as the target: ${selector} => HOST:9092`;
  }
}

function isIPv6({ address }: TcpEndpoint): boolean {
  return address.includes(":");
}
