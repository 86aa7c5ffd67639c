// A broker is down if connection attempts fail while it sends no responses. Clients that follow a
// controlled shutdown may never try again, so a broker that closes its connections and disappears
// from the metadata counts too.
//
// In a controlled shutdown, a broker hands over its partitions while it still responds, and leaves
// the metadata as it closes its connections. After a crash, both take `broker.session.timeout.ms`.
// If no connection was open, nothing shows when the broker stopped, and the two can look the same.
// That is no pass, but no warning either, or every rolling restart would alarm a health check.

import { isAt } from "../../traffic/cluster.ts";
import { findSilences, isWebPort } from "../../traffic/connections.ts";
import {
  Evidence,
  mergeEvidence,
  type Moment,
  Names,
  type Server,
  type Silence,
} from "../../traffic/evidence.ts";
import { conclude, concludeOrDoubt, NOT_SHOWN, type Report, type Result, Rule } from "../rule.ts";
import { formatDuration, formatTimes, joinSentences } from "../wording.ts";

/** Fewer failed connection attempts than this are reported only if they fall into an outage. */
const MIN_REPEATED_FAILURES = 3;
/** A broker counts as down if it sends no response for this long after an unanswered SYN. */
const MIN_UNANSWERED_SECONDS = 3;
/** A controlled shutdown moves the leaders up to this many seconds before the listeners close. */
const SHUTDOWN_SECONDS = 10;
/** After a controlled shutdown, the other brokers list the broker for at most this long. */
const MAX_PROPAGATION_SECONDS = 1.5;
/** A client waits this long before it repeats a SYN, and a parallel attempt is cancelled sooner. */
const MIN_DELAY_SECONDS = 0.9;
/**
 * A broker that has crashed stays in the metadata for at least this long. That is the default of
 * `broker.session.timeout.ms`, less that of `broker.heartbeat.interval.ms`.
 */
const MIN_SESSION_SECONDS = 7;
/** Why a stop may have been either a controlled shutdown or a crash. */
const DOUBTS = {
  idle: {
    detail: "No connection was open when it stopped",
    reason: "it may have crashed while no connection was open",
  },
  cut: {
    detail: "The snap length has cut the metadata",
    reason: "it stopped, and may have crashed",
  },
} as const;
const ADVICE = "Check whether the broker's process is running, and look in its log and the " +
  "host's for a shutdown, a crash or an out-of-memory kill. If it is running, check the network " +
  "and any firewall in front of it.";

/** The report of a period in which a broker was away. */
interface Stop extends Report {
  readonly doubt: keyof typeof DOUBTS | undefined;
}

export class BrokerDown extends Rule {
  readonly check = "availability";

  read(now: number): Result[] {
    const { connections, cluster } = this.traffic;
    const replicas = cluster.listPartitions().flatMap(({ replicas }) => replicas);
    const nodeIds = new Set([...cluster.listOnline(), ...replicas]);
    const seen = new Set(connections.listBrokers().map((server) => cluster.findNodeId(server)));
    return [
      ...[...connections.servers.values()].flatMap((one) => {
        if (!connections.mayBeBroker(one)) return this.#describeDelay(one, seen) ?? [];
        return one.lastResponse ? this.#check(one, now) : this.#checkSilent(one, seen);
      }),
      ...[...nodeIds].filter((nodeId) => !seen.has(nodeId))
        .map((nodeId) => conclude(`broker ${nodeId}`, "no request is known to have gone there")),
      ...nodeIds.size > 0 ? [] : [conclude("other brokers", NOT_SHOWN)],
    ];
  }

  #check(server: Server, now: number): Result[] {
    const { cluster } = this.traffic;
    const silences = findSilences(server, 0, now);
    const stops = silences.flatMap((silence) => this.#describeStop(server, silence, now) ?? []);
    const worst = stops.find(({ severity }) => severity === "error") ?? stops.at(-1);
    if (worst) {
      const similar = stops.filter(({ title }) => title === worst.title);
      const title = worst.title + (similar.length > 1 ? ` ${formatTimes(similar.length)}` : "");
      const doubts = stops.flatMap(({ doubt }) =>
        doubt ? concludeOrDoubt(cluster.name(server), DOUBTS[doubt].reason) : []
      );
      return [{ ...worst, title, evidence: mergeEvidence(similar) }, ...doubts];
    }
    const { failures } = server;
    const wasServing = failures.evidence.end > server.lastResponse!.time - server.respondedFor;
    if (
      !wasServing || failures.evidence.count < MIN_REPEATED_FAILURES ||
      failures.evidence.duration < 1
    ) {
      const { closures } = server.silence;
      const hasLeft = closures && !this.#findOtherListener(server, closures.end) &&
        "it closed its connections, and nothing followed";
      if (!server.hasKafka) return [];
      return failures.evidence.end > server.lastResponse!.time
        ? [concludeOrDoubt(cluster.name(server), `${failures}`)]
        : [conclude(cluster.name(server), failures.evidence.count > 0 && `${failures}`, hasLeft)];
    }
    const hosts = new Names(failures.hosts).after("host");
    return [{
      kind: "broker-down",
      severity: "warning",
      title: joinSentences(`${hosts} could not connect to ${cluster.describe(server)}`),
      detail: `${failures}, although it kept responding on other connections.`,
      advice: "Check the firewall rules for these hosts, the broker's max.connections limits and " +
        "its socket.listen.backlog.size.",
      evidence: failures.evidence,
      refutableBy: [],
      explains: ["brokers"],
      contradicts: { availability: [cluster.name(server)] },
    }];
  }

  #describeStop(server: Server, silence: Silence, now: number): Stop | undefined {
    const { cluster, cuts } = this.traffic;
    const { formatTime } = this.context;
    const { after, until, closures, failures, wasOverdue } = silence;
    if (!closures && !failures) return undefined;
    const end = until?.time ?? now;
    const evidence = new Evidence().merge(closures).merge(failures?.evidence);
    const nodeId = cluster.findNodeId(server);
    const isInPeriod = ({ time }: Moment) =>
      time >= (after?.time ?? 0) - SHUTDOWN_SECONDS && time <= end;
    const removal = cluster.removals.find((entry) => entry.nodeId === nodeId && isInPeriod(entry));
    // Refused attempts do not count if an older connection ended the silence. A broker that
    // restarts loses its connections, so this one may just have been idle.
    const isDown = failures?.isCertain &&
      (failures.refused > 0 && (silence.reconnectedAt ?? now) >= evidence.start ||
        end - failures.evidence.start >= MIN_UNANSWERED_SECONDS);
    if (!isDown && !removal) return undefined;

    const changes = cluster.leaderChanges.filter((c) => c.from === nodeId && isInPeriod(c));
    const moved = changes.flatMap(({ partition, to }) =>
      to < 0 ? [] : `${partition} to broker ${to}`
    );
    // A shutdown that leaves a partition without a leader is not harmless, even if it is
    // controlled.
    const offline = changes.flatMap(({ partition, to }) => to < 0 ? partition : []);
    const deadline = evidence.start + MAX_PROPAGATION_SECONDS;
    const mayBePlanned = !!after && (removal?.lastListed ?? 0) <= deadline &&
      offline.length === 0 && !wasOverdue && failures?.refused !== 0;
    const looksPlanned = mayBePlanned && !!removal &&
      (removal.time <= deadline || changes.some(({ time }) => time <= after.time));
    // Only Metadata shows a controlled shutdown. And without a connection that closed, the broker may
    // have crashed right after its last response.
    const doubt = mayBePlanned && cuts.affects(["MetadataResponse"])
      ? "cut"
      : looksPlanned && !closures && removal.time - after.time >= MIN_SESSION_SECONDS
      ? "idle"
      : undefined;
    const isPlanned = looksPlanned && !doubt;
    // Clients that start before their broker are harmless, unless the cluster directed them to it.
    const isEarly = !after &&
      !cluster.findListeners(server.endpoint!).some((l) => l.advertised.time <= evidence.start);
    const [state, severity] = isPlanned
      ? ["was shut down in a controlled way", "info"] as const
      : doubt
      ? ["was shut down or has crashed", "info"] as const
      : !after
      ? ["was not accepting connections at first", isEarly ? "info" : "warning"] as const
      : isDown
      ? ["went down", "error"] as const
      : ["left the cluster", "warning"] as const;
    const subjects = [cluster.name(server)];
    const other = this.#findOtherListener(server, evidence.end);
    return {
      kind: isPlanned ? "planned-shutdown" : "broker-down",
      severity,
      title: joinSentences(`${cluster.describe(server)} ${state}`),
      detail: joinSentences(
        server.hasKafka
          ? after && `Its last response was at ${formatTime(after.time)}.`
          : "Its traffic is encrypted, so the capture cannot show whether it is a broker.",
        failures && `${failures}.`,
        failures?.refused === 0 && "A broken network path to the broker would look the same.",
        removal && `Metadata no longer listed it at ${formatTime(removal.time)}.`,
        moved.length > 0 && `Leadership moved: ${new Names(moved)}.`,
        offline.length > 0 && `${new Names(offline).after("partition")} had no leader.`,
        until
          ? `It responded at ${formatTime(end)}.`
          : other
          ? `It did not respond again at this address, but did at ${other.name}.`
          : "It did not respond again.",
        doubt &&
          `${DOUBTS[doubt].detail}, so the capture cannot tell a controlled shutdown from a crash.`,
      ),
      advice: isPlanned ? "Nothing is needed if this was intended." : ADVICE,
      evidence: evidence.add({ id: (until ?? removal ?? after)!.id, time: end }),
      refutableBy: [],
      explains: after ? ["brokers", `silence ${server.name}`] : [],
      contradicts: {
        availability: subjects,
        responsiveness: subjects,
        latency: subjects,
        connections: subjects,
      },
      doubt,
    };
  }

  /** Returns another address of the same broker, at which it responded after `time`. */
  #findOtherListener(server: Server, time: number): Server | undefined {
    const { connections, cluster } = this.traffic;
    const name = cluster.name(server);
    return connections.listBrokers().find((other) =>
      other !== server && other.lastResponse && other.lastResponse.time > time &&
      cluster.name(other) === name
    );
  }

  /** Checks an address that never responded. If it is still advertised, another rule reports it. */
  #checkSilent(server: Server, seen: ReadonlySet<number | undefined>): Result[] {
    const { connections, cluster } = this.traffic;
    const { name, endpoint, hasKafka, silence: { failures } } = server;
    if (!failures) {
      return hasKafka ? [conclude(cluster.name(server), "no response was captured")] : [];
    }
    const nodeId = cluster.findNodeId(server);
    const isRemoved = nodeId !== undefined && !cluster.listOnline().includes(nodeId);
    const isAdvertised = cluster.findByPort(endpoint!.port).length > 0;
    // A bootstrap server that is down is no error if its clients have reached another one.
    const working = [...connections.servers.values()].filter(({ lastResponse }) => lastResponse);
    const isServed = working.some(({ hosts }) =>
      [...failures.hosts].some((host) => hosts.has(host))
    );
    const isStray = failures.evidence.count < MIN_REPEATED_FAILURES && working.length > 0;
    if (!isRemoved && (isAdvertised || isServed || isStray)) {
      return [this.#describeDelay(server, seen) ?? conclude(`broker ${name}`, `${failures}`)];
    }
    const problem = failures.refused > 0 ? "refuses connections" : "does not answer";
    return [{
      kind: "broker-down",
      severity: "error",
      title: isRemoved ? `Broker ${nodeId} at ${name} is down` : `The address ${name} ${problem}`,
      detail: `${failures}. ${isRemoved ? "Metadata stopped listing it" : "It never responded"}.`,
      advice: joinSentences(!isRemoved && "Check the host and port in bootstrap.servers.", ADVICE),
      evidence: failures.evidence,
      refutableBy: [],
      explains: isRemoved ? ["brokers"] : [],
      contradicts: { availability: isRemoved ? [`broker ${nodeId}`] : [] },
    }];
  }

  /**
   * Reports a bootstrap server that keeps clients waiting. One that refuses them costs no time.
   *
   * @param seen The IDs of the brokers with traffic.
   */
  #describeDelay(server: Server, seen: ReadonlySet<number | undefined>): Report | undefined {
    const { name, endpoint, hosts, failures } = server;
    if (!endpoint || hosts.size > 0 || failures.seconds < MIN_DELAY_SECONDS) return undefined;
    const { cluster, connections } = this.traffic;
    const { port } = endpoint;
    // Only the port suggests that the address was meant for Kafka.
    const isBootstrap = connections.listBrokers().some((broker) =>
      broker.lastResponse && (port === 9_092 || port === broker.endpoint?.port && !isWebPort(port))
    );
    // Attempts that the metadata may have caused belong to `UnreachableAdvertisedListener`.
    const isAdvertised = cluster.findByPort(port).some((one) =>
      one.advertised.time <= failures.evidence.end &&
      (one.addresses.length > 0 ? isAt(one, endpoint) : one.isNeeded && !seen.has(one.nodeId))
    );
    if (!isBootstrap || isAdvertised) return undefined;
    return {
      kind: "broker-down",
      severity: "warning",
      title: `Bootstrap server ${name} does not answer`,
      detail:
        `${failures}. A client that tries one server at a time, as Java's does, has lost at ` +
        `least ${formatDuration(failures.seconds)} that way.`,
      advice: "Remove the address from bootstrap.servers, or check its broker and any firewall " +
        "in front of it. A shorter connect timeout limits the delay. It is " +
        "socket.connection.setup.timeout.ms in Java and librdkafka, and connect.timeout.ms in " +
        "kafka-wire.",
      evidence: failures.evidence,
      refutableBy: ["MetadataResponse"],
    };
  }
}
