// A broker is down if connection attempts fail while it sends no responses. Clients that follow a
// controlled shutdown may never try again, so a broker that closes its connections and disappears
// from the metadata counts too.
//
// In a controlled shutdown, a broker hands over its partitions while it still responds, and leaves
// the metadata as it closes its connections. After a crash, both take `broker.session.timeout.ms`.

import { isCommonBrokerPort } from "../../../capture/kafka/broker_ports.ts";
import { groupBy } from "../../../protocol/group_by.ts";
import { isLongPoll } from "../../summary/traffic_statistics.ts";
import type { LeaderChange } from "../cluster.ts";
import { Evidence, mergeEvidence, type Moment, Names, Table } from "../evidence.ts";
import { describeFailures, type Failures, mergeFailures, type Outage } from "../failed_attempts.ts";
import type { Closure, Observations, Report, Rule } from "../rule.ts";
import { type Connection, findSilences, type Response, type Server } from "../traffic.ts";
import { formatTimes, joinSentences, listExamples } from "../wording.ts";

/** Fewer failures than this are not reported unless they fall into an outage. */
const MIN_REPEATED_FAILURES = 3;
/** A controlled shutdown moves the leaders up to this many seconds before the listeners close. */
const SHUTDOWN_SECONDS = 10;
/** After a controlled shutdown, the other brokers list the broker for at most this long. */
const MAX_PROPAGATION_SECONDS = 1.5;
/** A broker that has not responded to a request for this long is not shutting down in good order. */
const MAX_OVERDUE_SECONDS = 3;
const ADVICE = "Check whether the broker's process is running, and look in its log and the " +
  "host's for a shutdown, a crash or an out-of-memory kill. If it is running, check the network " +
  "and any firewall in front of it.";

/** The connections that a server closed after one of its responses, before it sent another. */
interface Disconnection {
  readonly server: Server;
  readonly evidence: Evidence;
  readonly clients: Names;
  hadOverdueRequests?: boolean;
}

/** A controlled shutdown, with a sentence that describes it. */
interface Shutdown {
  readonly nodeId: number;
  readonly evidence: Evidence;
  readonly detail: string;
}

export class BrokerDown implements Rule {
  readonly #observations: Observations;
  /** By the ID of the server's last response. */
  readonly #disconnections: Table<number, Disconnection>;
  /** The time of the latest response, by server and client host. */
  readonly #responses: Table<string, { time: number }>;
  readonly #latest = new WeakMap<Server, number>();

  constructor(observations: Observations) {
    this.#observations = observations;
    this.#disconnections = new Table(observations.budget, 10_000);
    this.#responses = new Table(observations.budget, 50_000);
  }

  onResponse({ server, host }: Connection, { time }: Response): void {
    this.#responses.getOrAdd(`${server.name} ${host}`, () => ({ time })).time = time;
  }

  onClose({ server, client, responses, pending: [request] }: Connection, closure: Closure): void {
    const key = server.lastResponse?.id;
    if (closure.closedBy !== "server" || key === undefined || responses === 0) return;
    // Brokers routinely close idle connections, so keep only the disconnects before a silence.
    const previous = this.#latest.get(server) ?? key;
    if (previous !== key && !server.silences.some(({ after }) => after?.id === previous)) {
      this.#disconnections.delete(previous);
    }
    this.#latest.set(server, key);
    const create = () => ({ server, evidence: new Evidence(), clients: new Names() });
    const disconnection: Disconnection = this.#disconnections.getOrAdd(key, create);
    disconnection.evidence.add(closure);
    disconnection.clients.add(client);
    disconnection.hadOverdueRequests ||= request !== undefined &&
      closure.time - request.time >
        MAX_OVERDUE_SECONDS + (isLongPoll(request) ? request.timeout ?? 0 : 0);
  }

  read(now: number): Report[] {
    const { outages, isolated } = this.#observations.attempts.classify(now);
    const shutdowns = new Map<number | undefined, Shutdown>();
    const stops = [
      ...[...this.#disconnections].map(([id, { server, evidence }]) => ({
        ...server,
        id,
        evidence,
      })),
      ...outages.filter(({ counts }) => counts.unanswered === 0)
        .map((outage) => ({ ...outage, id: outage.after?.id })),
    ];
    for (const stop of stops) {
      const shutdown = shutdowns.has(stop.id) ? undefined : this.#findShutdown(stop, now);
      if (shutdown) shutdowns.set(stop.id, shutdown);
    }
    const unplanned = outages.filter(({ after }) => !shutdowns.has(after?.id));
    const byServer = groupBy(unplanned, ({ name }) => name);
    const isOther = ({ name }: { name: string }) => !byServer.has(name);
    const disconnections = [...this.#disconnections]
      .flatMap(([id, one]) => isOther(one.server) && !shutdowns.has(id) ? one : []);
    return [
      ...shutdowns.size > 0 ? [describeShutdowns([...shutdowns.values()])] : [],
      ...[...byServer.values()].map((outages) => this.#describeOutages(outages)),
      ...[...groupBy(disconnections, ({ server }) => server).values()]
        .flatMap((all) => all.flatMap((one) => this.#describeDeparture(one) ?? []).slice(0, 1)),
      ...[...groupBy(isolated.filter(isOther), ({ name }) => name).values()]
        .flatMap((failures) => this.#describeRejections(mergeFailures(failures)) ?? []),
      ...this.#describeDeadBootstrapServers(),
    ];
  }

  /** `id` is that of the broker's last response, and `evidence` shows that it has stopped. */
  #findShutdown(
    stop: Pick<Server, "name" | "endpoint"> & { id: number | undefined; evidence: Evidence },
    now: number,
  ): Shutdown | undefined {
    const { cluster, traffic, formatTime } = this.#observations;
    const { start } = stop.evidence;
    const [{ after, until } = {}] = findSilences(traffic.servers.get(stop.name), start, start);
    if (!after || this.#disconnections.get(after.id)?.hadOverdueRequests) return undefined;
    const nodeId = cluster.findNodeId(stop);
    const isInPeriod = ({ time }: Moment) =>
      time >= start - SHUTDOWN_SECONDS && time <= (until?.time ?? now);
    const removal = cluster.removals.find((entry) => entry.nodeId === nodeId && isInPeriod(entry));
    const changes = cluster.leaderChanges.filter((c) => c.from === nodeId && isInPeriod(c));
    const deadline = start + MAX_PROPAGATION_SECONDS;
    const isHandedOver = changes.some(({ time }) => time <= after.time);
    const isPlanned = removal && removal.lastListed <= deadline &&
      (isHandedOver || removal.time <= deadline);
    // A partition without another replica is unavailable, however the broker was stopped.
    if (!isPlanned || changes.some(({ to }) => to < 0)) return undefined;
    const evidence = new Evidence().merge(stop.evidence).add({
      id: after.id,
      time: until?.time ?? now,
    });
    return {
      nodeId: nodeId!,
      evidence,
      detail: joinSentences(
        `${cluster.describe(stop)} stopped at ${formatTime(start)}` +
          (until ? `, and responded again at ${formatTime(until.time)}.` : "."),
        this.#describeConsequences(stop, evidence, after, until),
      ),
    };
  }

  #describeOutages(outages: Outage[]): Report {
    const { cluster, traffic, formatTime } = this.#observations;
    const isEncrypted = !traffic.servers.get(outages[0]!.name)?.hasKafka;
    outages.sort((a, b) => a.evidence.start - b.evidence.start);
    const failures = mergeFailures(outages);
    const { after } = outages.find(({ after }) => after) ?? {};
    const { until } = outages.at(-1)!;
    const closed = after && this.#disconnections.get(after.id);
    const evidence = new Evidence();
    if (closed) evidence.merge(closed.evidence);
    if (until) evidence.add(until);
    const consequences = this.#describeConsequences(failures, evidence, after, until);
    evidence.merge(failures.evidence);
    // Clients that start before their broker are harmless, unless the cluster directed them to it.
    const wasAdvertised = cluster.findListeners(failures.endpoint).some(({ advertised }) =>
      advertised.time <= failures.evidence.start
    );
    const state = !after
      ? "was not accepting connections at first"
      : outages.length > 1
      ? `went down ${formatTimes(outages.length)}`
      : "went down";
    return {
      kind: "broker-down",
      severity: after ? "error" : wasAdvertised ? "warning" : "info",
      title: joinSentences(`${cluster.describe(failures)} ${state}`),
      detail: joinSentences(
        isEncrypted
          ? "Its traffic is encrypted, so only its port suggests that it is a broker."
          : after && `Its last response was at ${formatTime(after.time)}.`,
        closed && `It closed the connections of ${closed.clients.after("client")}.`,
        `${describeFailures(failures)}.`,
        failures.counts.refused === 0 &&
          "A broken network path to the broker would look the same in the capture.",
        consequences,
        until
          ? `It responded ${after ? "again " : ""}at ${formatTime(until.time)}.`
          : !isEncrypted && "It did not respond again before the capture ended.",
      ),
      advice: ADVICE,
      ...evidence.read(),
      explains: after ? ["brokers"] : [],
    };
  }

  #describeDeparture({ server, evidence: closures, clients }: Disconnection): Report | undefined {
    const { cluster } = this.#observations;
    const [silence] = findSilences(server, closures.start, closures.start);
    const nodeId = silence && cluster.findNodeId(server);
    const removal = cluster.removals.find(({ nodeId: removed, time }) =>
      removed === nodeId && time >= closures.start - SHUTDOWN_SECONDS &&
      time < (silence?.until?.time ?? Infinity)
    );
    if (!silence || !removal) return undefined;
    const evidence = new Evidence().merge(closures).add(removal);
    return {
      kind: "broker-down",
      severity: "warning",
      title: joinSentences(`${cluster.describe(server)} left the cluster`),
      detail: joinSentences(
        `It closed the connections of ${clients.after("client")}.`,
        this.#describeConsequences(server, evidence, silence.after, silence.until),
        "The evidence is indirect, because no attempt to connect to it failed.",
      ),
      advice: ADVICE,
      ...evidence.read(),
      explains: ["brokers"],
    };
  }

  /** Describes how the cluster reacted, and cites the events that show it. */
  #describeConsequences(
    server: Pick<Server, "name" | "endpoint">,
    evidence: Evidence,
    after: Moment | undefined,
    until: Moment | undefined,
  ): string {
    const { cluster, formatTime } = this.#observations;
    const nodeId = cluster.findNodeId(server);
    const isInPeriod = ({ time }: Moment) =>
      time >= (after?.time ?? 0) - SHUTDOWN_SECONDS && time <= (until?.time ?? Infinity);
    const removal = cluster.removals.find((entry) => entry.nodeId === nodeId && isInPeriod(entry));
    const isLost = (change: LeaderChange) => change.from === nodeId && isInPeriod(change);
    const observed = cluster.leaderChanges.filter(isLost);
    // Clients that were already running request metadata only after the leaders have moved.
    const changes = observed.length > 0 ? observed : cluster.earlierChanges.filter(isLost);
    for (const moment of [removal, changes[0]]) if (moment) evidence.cite(moment.id);
    const moved = changes.filter(({ to }) => to >= 0)
      .map(({ partition, to }) => `${partition} to broker ${to}`);
    const offline = changes.filter(({ to }) => to < 0).map(({ partition }) => partition);
    return joinSentences(
      removal && `Metadata no longer listed it at ${formatTime(removal.time)}.`,
      moved.length > 0 &&
        `Leadership moved${observed.length > 0 ? "" : ", judging by the preferred leaders"}: ` +
          `${new Names(moved)}.`,
      offline.length > 0 && `${new Names(offline).after("partition")} had no leader.`,
    );
  }

  #describeRejections(failures: Failures): Report | undefined {
    const { refused, unanswered } = failures.counts;
    if (refused + unanswered < MIN_REPEATED_FAILURES || failures.evidence.duration < 1) {
      return undefined;
    }
    const broker = this.#observations.cluster.describe(failures);
    const cutOff = new Names(
      [...failures.hosts].filter((host) =>
        (this.#responses.get(`${failures.name} ${host}`)?.time ?? 0) < failures.evidence.start
      ),
    );
    return {
      kind: "broker-down",
      severity: cutOff.isEmpty ? "warning" : "error",
      title: joinSentences(
        cutOff.isEmpty
          ? `${broker} did not accept some connections`
          : `${cutOff.after("host")} cannot reach ${broker}, which is running`,
      ),
      explains: ["brokers"],
      detail: `${describeFailures(failures)}, although it kept responding on other connections.`,
      advice: "Check the firewall rules for these hosts, the broker's max.connections limits and " +
        "its socket.listen.backlog.size.",
      ...failures.evidence.read(),
    };
  }

  /** Without any response, only the port number suggests that the address is a broker's. */
  #describeDeadBootstrapServers(): Report[] {
    const { attempts, traffic, cluster } = this.#observations;
    const servers = [...traffic.servers.values()].filter(({ lastResponse }) => lastResponse);
    const servedHosts = new Set(servers.flatMap(({ hosts }) => [...hosts.keys()]));
    const servedPorts = new Set(servers.map(({ endpoint }) => endpoint?.port));
    return attempts.listUnreachable().filter(({ endpoint, evidence, hosts }) =>
      isCommonBrokerPort(endpoint.port) && evidence.count >= MIN_REPEATED_FAILURES &&
      !servedPorts.has(endpoint.port) && cluster.findByPort(endpoint.port).length === 0 &&
      ![...hosts].some((host) => servedHosts.has(host))
    ).map((failures) => ({
      kind: "broker-down",
      severity: "warning",
      title: `No broker accepts connections at ${failures.name}`,
      detail: `${describeFailures(failures)}. The evidence is indirect: the address never ` +
        "responded, so only its port suggests that it is a bootstrap server.",
      advice: `Check the clients' bootstrap.servers. ${ADVICE}`,
      ...failures.evidence.read(),
    }));
  }
}

function describeShutdowns(shutdowns: Shutdown[]): Report {
  shutdowns.sort((a, b) => a.evidence.start - b.evidence.start);
  const brokers = new Names(shutdowns.map(({ nodeId }) => `${nodeId}`)).after("broker");
  const isRolling = shutdowns.some(({ nodeId }) => nodeId !== shutdowns[0]!.nodeId);
  return {
    kind: "planned-shutdown",
    severity: "info",
    title: isRolling ? `A rolling restart of ${brokers}` : `A controlled shutdown of ${brokers}`,
    detail: joinSentences(
      "Leadership moved before the connections were closed, which it does not in a crash.",
      listExamples(shutdowns.map(({ detail }) => detail), "shutdown"),
    ),
    advice: "Nothing is needed if this was intended.",
    ...mergeEvidence(shutdowns).read(),
    explains: ["brokers"],
  };
}
