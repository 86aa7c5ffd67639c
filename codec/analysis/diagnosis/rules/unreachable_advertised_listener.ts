// A client bootstraps from any broker, and then dials the addresses in `advertised.listeners`. If it
// cannot reach them, every response still looks healthy.
//
// A capture shows IP addresses, but brokers often advertise names. A failed attempt is attributed to
// a name by its port. If the name does not resolve, there is no attempt at all, and the only sign is
// a client that looks up a leader or coordinator and then makes no progress.

import type { TcpEndpoint } from "../../../capture/packet.ts";
import { ApiKey } from "../../../protocol/catalog/constants.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import { type FrameEvent, getFrameBody } from "../../event_fields.ts";
import { formatName } from "../../text/strings.ts";
import { isAt, type Listener } from "../cluster.ts";
import { Evidence, type Moment, Names, Table } from "../evidence.ts";
import { describeFailures, type Failures, mergeFailures } from "../failed_attempts.ts";
import type { Closure, Observations, Report, Rule } from "../rule.ts";
import type { Connection, Request, Response, Server } from "../traffic.ts";
import { formatTimes, joinSentences } from "../wording.ts";

/** A client that is stuck repeats its lookup at least this often, and for this long. */
const MIN_LOOKUPS = 3;
const MIN_RETRY_SECONDS = 2;
const MAX_SECONDS_PER_LOOKUP = 10;
/** Other clients look up a broker once, and then wait at least this long with nothing to send. */
const MIN_STALLED_SECONDS = 5;
const MAX_NEEDED_LISTENERS = 20;
const MAX_ADDRESSES_PER_PORT = 100;
/** A dead broker stays in the metadata for `broker.session.timeout.ms`, which is less than this. */
const MAX_FENCING_SECONDS = 20;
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
  /** The latest Metadata response without errors, and the server that sent it. */
  bootstrap: (Moment & { readonly server: Server }) | undefined;
  /** The first two clusters that it received metadata from, by ID, each with a server. */
  readonly clusters = new Map<string, Moment & { readonly server: Server }>();
  hasProgressed = false;
  /** Whether it behaves like a producer or consumer, and not like a tool that lists metadata. */
  hasIntent = false;
  connections = 0;
  lastOpened = 0;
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

  onRequest(connection: Connection, { apiKey, isWork, time }: Request, event: FrameEvent): void {
    let client = this.#byConnection.get(connection);
    if (client?.name !== connection.client) {
      const key = `${connection.host} ${connection.client}`;
      client = this.#clients.getOrAdd(key, () => new Client(connection));
      client.connections++;
      client.lastOpened = time;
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
    if (client === undefined) return;
    const { id, time, event, body, errors } = response;
    if (event.apiKey === ApiKey.Metadata && body && errors.length === 0) {
      client.bootstrap = { id, time, server: connection.server };
    }
    const clusterId = event.apiKey === ApiKey.Metadata && body?.["clusterId"];
    if (typeof clusterId === "string" && client.clusters.size < 2) {
      client.clusters.set(formatName(clusterId), { id, time, server: connection.server });
    }
    if (referrals.length === 0) return;
    // A request for all topics does not show which brokers the client needs.
    if (event.apiKey === ApiKey.Metadata && !event.request?.topics.length) return;
    client.lookups.add(response);
    for (const listener of referrals) {
      if (client.needed.size < MAX_NEEDED_LISTENERS) client.needed.set(listener, connection.server);
    }
  }

  onClose(connection: Connection, { time }: Closure): void {
    const client = this.#byConnection.get(connection);
    if (client) client.lastClosed = Math.max(client.lastClosed, time);
  }

  read(now: number): Report[] {
    const { cluster, traffic } = this.#observations;
    const unreachable = groupBy(this.#listUnreachable(), ({ endpoint }) => endpoint.port);
    const servers = groupBy(traffic.servers.values(), ({ endpoint }) => endpoint?.port);
    const connected = new Set([...traffic.connections].map((c) => this.#byConnection.get(c)));
    const needs = groupBy(
      [...this.#clients.values()].flatMap((client) =>
        [...client.needed.keys()].map((listener) => ({ listener, client }))
      ),
      ({ listener }) => listener,
    );
    const findings = [...cluster.listeners.values()].flatMap((listener) => {
      const clients = (needs.get(listener) ?? []).map(({ client }) => client);
      const onPort = servers.get(listener.port) ?? [];
      const attempts = (unreachable.get(listener.port) ?? []).slice(0, MAX_ADDRESSES_PER_PORT)
        .filter(({ evidence }) => evidence.end >= listener.advertised.time);
      const failures = listener.addresses.length > 0
        ? matchByAddress(listener, attempts, onPort)
        : this.#matchByPort(listener, attempts, onPort, clients);
      if (failures.length > 0) return this.#describeFailures(listener, failures, clients, now);
      const stuck = clients.filter((client) =>
        !client.hasProgressed &&
        this.#isStuck(client, listener, connected.has(client) ? now : client.lastClosed) &&
        !this.#hasReached(client, listener, onPort)
      );
      return stuck.length > 0 ? this.#describeSilence(listener, stuck) : [];
    });
    findings.push(...this.#describeSharedAddresses(), ...this.#describeMixedClusters());
    return findings.length > 0 ? findings : this.#describeUnusedListeners();
  }

  #describeMixedClusters(): Report[] {
    return [...this.#clients.values()].filter(({ clusters }) => clusters.size > 1).map((
      client,
    ) => ({
      kind: "mixed-clusters",
      severity: "warning",
      title: `Client ${client.name} received metadata from different clusters`,
      detail: joinSentences(
        ...[...client.clusters].map(([id, { server }]) =>
          `Broker ${server.name} is in cluster ${id}.`
        ),
        "That is harmless only if these are separate clients with the same client ID.",
      ),
      advice:
        "Check that all bootstrap.servers and advertised.listeners lead to one cluster, and " +
        "that its brokers were formatted with the same cluster ID.",
      ...new Evidence(client.clusters.values()).read(),
      explains: ["brokers"],
    }));
  }

  /** One address can lead to only one broker. */
  #describeSharedAddresses(): Report[] {
    const { listeners } = this.#observations.cluster;
    // A broker may also have taken over the address of another, so both must be in one response.
    const shared = groupBy(
      listeners.values(),
      ({ name, advertised }) => `${advertised.id} ${name}`,
    );
    return [...shared.values()].filter((all) => all.length > 1).map((all) => ({
      kind: "unreachable-advertised-listener",
      severity: "warning",
      title: `Brokers ${new Names(all.map(({ nodeId }) => `${nodeId}`))} advertise the same ` +
        `address, ${all[0]!.name}`,
      detail: "A client must reach each partition's leader, but a connection to this address can " +
        "end at any of them. Only a proxy that understands Kafka's protocol can make that work.",
      advice:
        "Give each broker its own host name or port in advertised.listeners. A load balancer " +
        "for all brokers belongs only in bootstrap.servers.",
      ...new Evidence([all[0]!.advertised, all[0]!.source.lastResponse!]).read(),
      explains: ["brokers"],
    }));
  }

  /**
   * Many clients close the bootstrap connection, and send nothing more if the advertised name does
   * not resolve. A tool that lists metadata does the same, so this is no proof of a problem.
   */
  #describeUnusedListeners(): Report[] {
    const { cluster, traffic } = this.#observations;
    const workingHosts = new Set(
      [...traffic.servers.values()].flatMap(({ hosts }) =>
        [...hosts].flatMap(([host, didWork]) => didWork ? host : [])
      ),
    );
    const idle = [...this.#clients.values()]
      .filter(({ bootstrap, host }) => bootstrap && !workingHosts.has(host));
    const bySource = groupBy(cluster.listeners.values(), ({ source }) => source);
    return [...groupBy(idle, ({ bootstrap }) => bootstrap!.server)].flatMap(([source, clients]) => {
      const listeners = bySource.get(source);
      if (!listeners || !source.endpoint || cluster.findListeners(source.endpoint).length > 0) {
        return [];
      }
      const addresses = new Names(listeners.map(({ name }) => name));
      return {
        kind: "unreachable-advertised-listener",
        severity: "info",
        title: `No client got past bootstrapping at ${source.name}, which advertises ${addresses}`,
        detail: joinSentences(
          `${new Names(clients.map(({ name }) => name)).after("client")} received the metadata, ` +
            "and then did not produce, consume or join a group.",
          "That is normal for a tool that only lists metadata. For a producer or consumer, it " +
            "suggests that the advertised address does not resolve or has no route.",
        ),
        advice: `Try the address from the client's host. ${this.#advise(listeners[0]!, source)}`,
        ...new Evidence(clients.map(({ bootstrap }) => bootstrap!)).read(),
      };
    });
  }

  /** Returns the failed attempts that may have been a Kafka client's. */
  #listUnreachable(): Failures[] {
    const { attempts, traffic, cluster } = this.#observations;
    const hosts = new Set([...traffic.servers.values()].flatMap(({ hosts }) => [...hosts.keys()]));
    // A host uses another source address for another network, such as its loopback interface.
    const isAnyStuck = [...this.#clients.values()]
      .some(({ hasProgressed, needed }) => !hasProgressed && needed.size > 0);
    return attempts.listUnreachable().filter((failures) =>
      isAnyStuck || cluster.findListeners(failures.endpoint).length > 0 ||
      [...failures.hosts].some((host) => hosts.has(host))
    );
  }

  /** Returns the attempts that were probably meant for a listener that has a host name. */
  #matchByPort(
    listener: Listener,
    attempts: readonly Failures[],
    servers: readonly Server[],
    clients: readonly Client[],
  ): Failures[] {
    const { cluster } = this.#observations;
    if (clients.length === 0 && cluster.findByPort(listener.port).length > 1) return [];
    const working = servers.filter((server) => this.#mayBe(server, listener) && hasWorked(server));
    return attempts.filter(({ endpoint, hosts }) =>
      cluster.findListeners(endpoint).length === 0 &&
      // A name can have several addresses, of which one is enough.
      !working.some((server) =>
        isIPv6(server.endpoint!) !== isIPv6(endpoint) || [...hosts].some((h) => server.hosts.get(h))
      )
    );
  }

  /** Returns whether a server can be the broker behind a listener. */
  #mayBe(server: Server, { nodeId }: Listener): boolean {
    return (this.#observations.cluster.findNodeId(server) ?? nodeId) === nodeId;
  }

  /** Returns whether the client's host can reach a listener, given the servers on its port. */
  #hasReached({ host, needed }: Client, listener: Listener, servers: readonly Server[]): boolean {
    return [needed.get(listener)!, ...servers].some((server) =>
      isAt(listener, server.endpoint!)
        ? server.hosts.has(host)
        : server.hosts.get(host) === true && this.#mayBe(server, listener)
    );
  }

  /** `lastSeen` is the latest time at which the client had a connection. */
  #isStuck(client: Client, listener: Listener, lastSeen: number): boolean {
    const { cluster } = this.#observations;
    const { lookups: { count, duration, start }, hasIntent, connections, lastOpened } = client;
    const source = client.needed.get(listener)!;
    if (source.endpoint === undefined) return false;
    const isRetrying = count >= MIN_LOOKUPS && duration >= MIN_RETRY_SECONDS &&
      duration / (count - 1) <= MAX_SECONDS_PER_LOOKUP;
    // If the bootstrap server is advertised correctly, the capture may cover only that broker.
    const isSourceAdvertised = cluster.findListeners(source.endpoint).length > 0 ||
      (hasWorked(source) && cluster.findByPort(source.endpoint.port).length > 0);
    if (isRetrying) return hasIntent || (!isSourceAdvertised && connections >= MIN_LOOKUPS);
    // A connection that was opened after the lookup probably went to the advertised address.
    return hasIntent && !isSourceAdvertised && lastOpened <= start &&
      lastSeen - start >= MIN_STALLED_SECONDS;
  }

  #describeFailures(
    listener: Listener,
    all: Failures[],
    clients: readonly Client[],
    now: number,
  ): Report {
    const { nodeId, name, addresses, advertised, source } = listener;
    const { formatTime } = this.#observations;
    const failures = mergeFailures(all);
    const stuck = clients.filter(({ hasProgressed }) => !hasProgressed);
    const removal = this.#observations.cluster.removals.find(({ nodeId: removed, time }) =>
      removed === nodeId && time >= failures.evidence.start &&
      time <= failures.evidence.start + MAX_FENCING_SECONDS
    );
    const detail = joinSentences(
      `The response from ${source.name} listed this address at ${formatTime(advertised.time)}.`,
      `${describeFailures(failures)}.`,
      addresses.length === 0 &&
        `The evidence is indirect: the attempts went to ${new Names(all.map((f) => f.name))}, ` +
          "and only the port links them to the name.",
      stuck.length > 0 &&
        `${new Names(stuck.map(({ name }) => name)).after("client")} never got past bootstrapping.`,
    );
    const evidence = failures.evidence.cite(advertised.id);
    // A broker that only advertises a wrong address stays in the metadata. If it was removed, it
    // died before the capture started.
    if (removal) {
      return {
        kind: "broker-down",
        severity: "error",
        title: `Broker ${nodeId} at ${name} is down`,
        detail: `${detail} Metadata no longer listed it at ${formatTime(removal.time)}.`,
        advice: "Check whether the broker's process is running, and look in its log for a crash.",
        ...evidence.cite(removal.id).read(),
        explains: ["brokers"],
      };
    }
    const mayBeDown = now - evidence.start < MAX_FENCING_SECONDS &&
      this.#findServer(listener, source) === undefined;
    return {
      kind: "unreachable-advertised-listener",
      severity: addresses.length > 0 || stuck.length > 0 ? "error" : "warning",
      title: `Broker ${nodeId} advertises ${name}, which clients cannot reach`,
      detail: joinSentences(
        detail,
        mayBeDown && "The capture is too short to rule out that the broker has just gone down.",
      ),
      advice: this.#advise(listener, source),
      ...evidence.read(),
      explains: clients.map(({ name }) => `client ${name}` as const),
    };
  }

  #describeSilence(listener: Listener, clients: readonly Client[]): Report {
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
      explains: clients.map(({ name }) => `client ${name}` as const),
    };
  }

  /** Returns an address at which a listener's broker has responded, preferably `source`. */
  #findServer({ nodeId }: Listener, source: Server): Server | undefined {
    const { cluster, traffic } = this.#observations;
    return [source, ...traffic.servers.values()].find((server) =>
      server.endpoint && server.lastResponse && cluster.findNodeId(server) === nodeId
    );
  }

  #advise(listener: Listener, source: Server): string {
    const { cluster } = this.#observations;
    const { nodeId, name, port, addresses } = listener;
    const isSelectable = port > 0 && port <= 65_535 &&
      (addresses.length > 0 || SELECTABLE_NAME.test(name));
    const selector = isSelectable ? name : `node:${nodeId}`;
    const advice = "advertised.listeners to an address that its clients can reach. Until then, a " +
      "kafka-wire client can use this broker.redirector rule";
    const known = this.#findServer(listener, source);
    if (known) return `Set the broker's ${advice}: ${selector} => ${known.name}`;

    // Brokers that differ by port usually share a host, such as the one that publishes their ports.
    const siblings = [...cluster.listeners.values()].filter((other) => other.source === source);
    const hasOwnPort = !siblings.some((other) => other.port === port && other.nodeId !== nodeId);
    const guess = source.name.replace(/\d+$/, `${port}`);
    const intro =
      `Check that the broker is running and that no firewall blocks it. Set its ${advice}`;
    return hasOwnPort && guess !== name && siblings.some((s) => s.port === source.endpoint?.port)
      ? `${intro}, if the broker is on the bootstrap server's host: ${selector} => ${guess}`
      : `${intro}, with the broker's real address as the target: ${selector} => HOST:9092`;
  }
}

/** Returns the attempts that went to a listener's address, given the servers on its port. */
function matchByAddress(
  listener: Listener,
  attempts: readonly Failures[],
  servers: readonly Server[],
): Failures[] {
  // `localhost` has two addresses, and a client may try the wrong one first.
  const isReachable = servers.some(({ endpoint, lastResponse }) =>
    lastResponse && isAt(listener, endpoint!)
  );
  return isReachable ? [] : attempts.filter(({ endpoint }) => isAt(listener, endpoint));
}

function hasWorked({ hosts }: Server): boolean {
  for (const didWork of hosts.values()) if (didWork) return true;
  return false;
}

function isIPv6({ address }: TcpEndpoint): boolean {
  return address.includes(":");
}
