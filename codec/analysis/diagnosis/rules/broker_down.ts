// A broker is down if connection attempts fail while it sends no responses. Clients that follow a
// controlled shutdown may never try again, so a broker that closes its connections and disappears
// from the metadata counts too.

import { groupBy } from "../../../protocol/group_by.ts";
import type { LeaderChange } from "../cluster.ts";
import { Evidence, type Moment, Names, Table } from "../evidence.ts";
import { describeFailures, type Failures, mergeFailures, type Outage } from "../failed_attempts.ts";
import type { Closure, Observations, Rule } from "../rule.ts";
import { type Connection, findSilences, isKafkaPort, type Server } from "../traffic.ts";
import type { Finding } from "../types.ts";
import { formatDuration, formatTimes, joinSentences } from "../wording.ts";

/** Fewer failures than this are not reported unless they fall into an outage. */
const MIN_REPEATED_FAILURES = 3;
/** A controlled shutdown moves the leaders up to this many seconds before the listeners close. */
const SHUTDOWN_SECONDS = 10;
const ADVICE = "Check whether the broker's process is running, and look in its log and the " +
  "host's for a shutdown, a crash or an out-of-memory kill. If it is running, check the network " +
  "and any firewall in front of it.";

/** The connections that a server closed after one of its responses, before it sent another. */
interface Disconnection {
  readonly server: Server;
  readonly evidence: Evidence;
  readonly clients: Names;
}

export class BrokerDown implements Rule {
  readonly #observations: Observations;
  /** By the ID of the server's last response. */
  readonly #disconnections: Table<number, Disconnection>;
  readonly #latest = new WeakMap<Server, number>();

  constructor(observations: Observations) {
    this.#observations = observations;
    this.#disconnections = new Table(observations.budget, 10_000);
  }

  onClose({ server, client, responses }: Connection, closure: Closure): void {
    const key = server.lastResponse?.id;
    if (closure.closedBy !== "server" || key === undefined || responses === 0) return;
    // Brokers routinely close idle connections, so keep only the disconnects before a silence.
    const previous = this.#latest.get(server) ?? key;
    if (previous !== key && !server.silences.some(({ after }) => after?.id === previous)) {
      this.#disconnections.delete(previous);
    }
    this.#latest.set(server, key);
    const create = () => ({ server, evidence: new Evidence(), clients: new Names() });
    const { evidence, clients } = this.#disconnections.getOrAdd(key, create);
    evidence.add(closure);
    clients.add(client);
  }

  read(now: number): Finding[] {
    const { outages, isolated } = this.#observations.attempts.classify(now);
    const byServer = groupBy(outages, ({ name }) => name);
    const isOther = ({ name }: { name: string }) => !byServer.has(name);
    const disconnections = [...this.#disconnections.values()].filter((d) => isOther(d.server));
    return [
      ...[...byServer.values()].map((outages) => this.#describeOutages(outages)),
      ...[...groupBy(disconnections, ({ server }) => server).values()]
        .flatMap((all) => all.flatMap((one) => this.#describeDeparture(one) ?? []).slice(0, 1)),
      ...[...groupBy(isolated.filter(isOther), ({ name }) => name).values()]
        .flatMap((failures) => this.#describeRejections(mergeFailures(failures)) ?? []),
      ...this.#describeDeadBootstrapServers(),
    ];
  }

  #describeOutages(outages: Outage[]): Finding {
    const { cluster, traffic } = this.#observations;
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
          : after && `Its last response was at ${formatDuration(after.time)}.`,
        closed && `It closed the connections of ${closed.clients.after("client")}.`,
        `${describeFailures(failures)}.`,
        failures.counts.refused === 0 &&
          "A broken network path to the broker would look the same in the capture.",
        consequences,
        until
          ? `It responded ${after ? "again " : ""}at ${formatDuration(until.time)}.`
          : !isEncrypted && "It did not respond again before the capture ended.",
      ),
      advice: ADVICE,
      ...evidence.read(),
    };
  }

  #describeDeparture({ server, evidence: closures, clients }: Disconnection): Finding | undefined {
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
        "The evidence is indirect, because no attempt to connect to it failed. This is also what " +
          "a planned shutdown looks like.",
      ),
      advice: ADVICE,
      ...evidence.read(),
    };
  }

  /** Describes how the cluster reacted, and cites the events that show it. */
  #describeConsequences(
    server: Pick<Server, "name" | "endpoint">,
    evidence: Evidence,
    after: Moment | undefined,
    until: Moment | undefined,
  ): string {
    const { cluster } = this.#observations;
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
      removal && `Metadata no longer listed it at ${formatDuration(removal.time)}.`,
      moved.length > 0 &&
        `Leadership moved${observed.length > 0 ? "" : ", judging by the preferred leaders"}: ` +
          `${new Names(moved)}.`,
      offline.length > 0 && `${new Names(offline).after("partition")} had no leader.`,
    );
  }

  #describeRejections(failures: Failures): Finding | undefined {
    const { refused, unanswered } = failures.counts;
    if (refused + unanswered < MIN_REPEATED_FAILURES || failures.evidence.duration < 1) {
      return undefined;
    }
    const broker = this.#observations.cluster.describe(failures);
    return {
      kind: "broker-down",
      severity: "warning",
      title: joinSentences(`${broker} did not accept some connections`),
      detail: `${describeFailures(failures)}, although it kept responding on other connections.`,
      advice: "Check the firewall rules for these hosts, the broker's max.connections limits and " +
        "its socket.listen.backlog.size.",
      ...failures.evidence.read(),
    };
  }

  /** Without any response, only the port number suggests that the address is a broker's. */
  #describeDeadBootstrapServers(): Finding[] {
    const { attempts, traffic, cluster } = this.#observations;
    const servers = [...traffic.servers.values()].filter(({ lastResponse }) => lastResponse);
    const servedHosts = new Set(servers.flatMap(({ hosts }) => [...hosts.keys()]));
    const servedPorts = new Set(servers.map(({ endpoint }) => endpoint?.port));
    return attempts.listUnreachable().filter(({ endpoint, evidence, hosts }) =>
      isKafkaPort(endpoint.port) && evidence.count >= MIN_REPEATED_FAILURES &&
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
