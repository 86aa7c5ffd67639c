import type { CaptureReading } from "../../capture/decode_capture.ts";
import type { CaptureEvent, CaptureStatistics } from "../../capture/event.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import { elapsedMs } from "../../capture/time.ts";
import { oneOf, validateOptions } from "../../protocol/options/validate.ts";
import type { FrameEvent } from "../event_fields.ts";
import { OffsetTracker } from "../offsets/offset_tracker.ts";
import { MemoryBudget } from "../summary/counting.ts";
import { formatWallClock } from "../text/time.ts";
import { mergeCauses } from "./causes.ts";
import { ObservedCluster } from "./cluster.ts";
import { listCoverage } from "./coverage.ts";
import { Evidence } from "./evidence.ts";
import { FailedAttempts } from "./failed_attempts.ts";
import { Groups } from "./groups.ts";
import type { Observations, Rule } from "./rule.ts";
import { AuthenticationFailure } from "./rules/authentication_failure.ts";
import { AuthorizationFailure } from "./rules/authorization_failure.ts";
import { BrokerDown } from "./rules/broker_down.ts";
import { ConsumerLag } from "./rules/consumer_lag.ts";
import { DroppedConnections } from "./rules/dropped_connections.ts";
import { ErrorResponses } from "./rules/error_responses.ts";
import { GroupAssignment } from "./rules/group_assignment.ts";
import { HighLatency } from "./rules/high_latency.ts";
import { HotPartition } from "./rules/hot_partition.ts";
import { IncompleteCapture } from "./rules/incomplete_capture.ts";
import { InefficientClient } from "./rules/inefficient_client.ts";
import { MessageTooLarge } from "./rules/message_too_large.ts";
import { OffsetJumps } from "./rules/offset_jumps.ts";
import { PacketLoss } from "./rules/packet_loss.ts";
import { ProducerLag } from "./rules/producer_lag.ts";
import { ProtocolMismatch } from "./rules/protocol_mismatch.ts";
import { RebalanceStorm } from "./rules/rebalance_storm.ts";
import { StuckConsumer } from "./rules/stuck_consumer.ts";
import { Throttled } from "./rules/throttled.ts";
import { Transactions } from "./rules/transactions.ts";
import { UnderReplicated } from "./rules/under_replicated.ts";
import { UnreachableAdvertisedListener } from "./rules/unreachable_advertised_listener.ts";
import { UnresponsiveBroker } from "./rules/unresponsive_broker.ts";
import { type Connection, Traffic } from "./traffic.ts";
import type { ExaminedTraffic, Finding } from "./types.ts";

const LOSS_CAVEAT =
  "Data is missing from the capture around that time, which may be the only cause.";

/**
 * Finds out what is wrong in a capture while it is decoded: brokers that are unreachable, down or
 * slow, consumers that are stuck or skip records, failed logins, rebalance storms and more. It needs
 * only the headers of record batches, and its memory use is bounded, whatever the capture contains.
 *
 * @example
 * ```ts
 * import assert from "node:assert/strict";
 * import { Diagnosis } from "kafka-wire/analysis";
 * import { decodeCapture } from "kafka-wire/capture";
 * import { registry } from "kafka-wire/messages";
 *
 * // One ApiVersions request, and no response.
 * const events = decodeCapture("0000000b 0012 0000 00000001 0001 61", registry);
 * const diagnosis = new Diagnosis(events);
 * for await (const _event of events); // The diagnosis observes the events as they are read.
 *
 * assert.equal(diagnosis.examined.requests, 1);
 * assert.ok(diagnosis.read().every(({ severity }) => severity === "info"));
 * ```
 */
export class Diagnosis {
  readonly #statistics: CaptureStatistics | undefined;
  readonly #observations: Observations;
  readonly #rules: readonly Rule[];
  readonly #zone: "utc" | "local" | undefined;
  #origin: CaptureTime | undefined;
  #latest = 0;
  #connections = 0;
  #requests = 0;
  readonly #responses = new Evidence();
  #handshakes = 0;

  /**
   * Creates a diagnosis of `source`, which must not have been iterated yet. Without a source, pass
   * the events to {@linkcode Diagnosis.add} yourself; times then count from the first event.
   *
   * @param options `time` is how the texts of findings show times: `relative` (the default) for
   * seconds from the first packet, or `utc` or `local` for the date and time.
   * @throws {OptionsError} If an option is invalid.
   */
  constructor(
    source?: Pick<CaptureReading, "observe" | "statistics">,
    options: { readonly time?: "relative" | "utc" | "local" } = {},
  ) {
    validateOptions(options, { time: oneOf("relative", "utc", "local") });
    const budget = new MemoryBudget();
    const traffic = new Traffic(budget);
    const observations = {
      budget,
      traffic,
      attempts: new FailedAttempts(budget, traffic),
      cluster: new ObservedCluster(budget),
      groups: new Groups(budget),
      offsets: new OffsetTracker(),
      toSeconds: this.#toSeconds.bind(this),
      formatTime: (seconds: number) => this.#formatTime(seconds, 1),
    };
    this.#zone = options.time === "relative" ? undefined : options.time;
    this.#statistics = source?.statistics;
    this.#observations = observations;
    // Within a severity, findings appear in this order, which puts causes before their symptoms.
    this.#rules = [
      new UnreachableAdvertisedListener(observations),
      new ProtocolMismatch(observations),
      new AuthenticationFailure(observations),
      new BrokerDown(observations),
      new UnresponsiveBroker(observations),
      new UnderReplicated(observations),
      new AuthorizationFailure(observations),
      new MessageTooLarge(observations),
      new Throttled(observations),
      new HighLatency(observations),
      new DroppedConnections(observations),
      new PacketLoss(observations),
      new Transactions(observations),
      new OffsetJumps(observations),
      new RebalanceStorm(observations),
      new ErrorResponses(observations),
      new GroupAssignment(observations),
      new StuckConsumer(observations),
      new ConsumerLag(observations),
      new ProducerLag(observations),
      new InefficientClient(observations),
      new HotPartition(observations),
      new IncompleteCapture(observations, source?.statistics),
    ];
    source?.observe((event) => this.add(event));
  }

  /** How much traffic has been examined so far. Check it before treating no findings as healthy. */
  get examined(): ExaminedTraffic {
    return {
      seconds: Math.round(this.#now * 1_000) / 1_000,
      requests: this.#requests,
      responses: this.#responses.count,
      connections: this.#connections,
      brokers:
        [...this.#observations.traffic.servers.values()].filter(({ hasKafka }) => hasKafka).length,
      ...listCoverage(this.#observations, {
        responses: this.#responses,
        handshakes: this.#handshakes,
      }),
    };
  }

  /** Examines the next event. */
  add(event: CaptureEvent): void {
    if (event.kind === "batch" || event.kind === "record") return;
    const { traffic, attempts, cluster, groups, offsets, budget } = this.#observations;
    const time = this.#toSeconds("time" in event ? event.time : undefined);
    this.#latest = Math.max(this.#latest, time);
    const connection = this.#findConnection(event, time);
    for (const rule of this.#rules) rule.onEvent?.(event, time, connection);
    if (event.kind === "connection") attempts.add(event, time, connection);
    if ("range" in event && event.range?.missing) traffic.addLoss(time);
    groups.add(event);
    const changes = offsets.add(event);
    if (offsets.isIncomplete) budget.noteOmission();
    if (connection === undefined) return;

    if (event.kind === "message" || event.kind === "undecodable") {
      // A forwarded request (KIP-590) duplicates the one on the client's own connection.
      if (event.enclosedBy === undefined) this.#addFrame(connection, event, time);
      // Topics of different clusters can have the same name, but not the same offsets.
      for (const change of changes.length > 0 && cluster.isAmbiguous ? [] : changes) {
        for (const rule of this.#rules) {
          rule.onOffsets?.(change, { id: event.id, time }, connection);
        }
      }
    } else if (event.kind === "gap") {
      if (event.direction === "response") traffic.dropPending(connection);
    } else if (event.kind === "connection" && event.tls) {
      connection.isEncrypted = true;
      const hasResponded = event.tls.cipherSuite !== undefined;
      if (hasResponded) traffic.addTlsResponse(connection, { id: event.id, time });
    } else if (event.kind === "connection" && event.state === "not-kafka") {
      traffic.remove(event.connection);
    } else if (event.kind === "connection" && ["closed", "reset"].includes(event.state)) {
      const { id, closedBy, retransmissions = 0 } = event;
      const closure = { id, time, closedBy, retransmissions };
      for (const rule of this.#rules) rule.onClose?.(connection, closure);
      traffic.remove(event.connection);
    }
  }

  /**
   * Returns the findings for the events so far, sorted by severity and then with causes before their
   * symptoms. It can be called at any time.
   */
  read(): Finding[] {
    const now = this.#now;
    const reports = this.#rules.flatMap((rule) => rule.read(now).sort((a, b) => a.start - b.start))
      .map((report) =>
        report.needsEveryMessage && this.#observations.traffic.hasLossNear(report)
          ? { ...report, severity: "info" as const, detail: `${report.detail} ${LOSS_CAVEAT}` }
          : report
      );
    return mergeCauses(reports).map((finding) => {
      const [from, to] = [this.#formatTime(finding.start, 2), this.#formatTime(finding.end, 2)];
      return { ...finding, when: from === to ? from : `${from} to ${to}` };
    });
  }

  #formatTime(seconds: number, decimals: number): string {
    if (!this.#zone || !this.#origin) return `${seconds.toFixed(decimals)} s`;
    const nanoseconds = this.#origin.nanoseconds + Math.round(seconds * 1e9);
    const time = {
      seconds: this.#origin.seconds + Math.floor(nanoseconds / 1e9),
      nanoseconds: nanoseconds % 1e9,
    };
    return formatWallClock(time, this.#zone).replace(/\d{3}(?=Z?$)/, "");
  }

  get #now(): number {
    return Math.max(this.#latest, this.#toSeconds(this.#statistics?.end));
  }

  #toSeconds(time: CaptureTime | undefined): number {
    if (time === undefined) return this.#latest;
    const origin = this.#origin ??= this.#statistics?.start ?? time;
    return Math.max(0, elapsedMs(origin, time) / 1_000);
  }

  #findConnection(event: CaptureEvent, time: number): Connection | undefined {
    const { traffic } = this.#observations;
    if (event.kind === "connection") {
      const { state, tls, server } = event;
      const isTlsCandidate = tls && (tls.decrypted || !isWebPort(server?.port ?? Infinity));
      return state === "open" || state === "midstream" || isTlsCandidate
        ? traffic.getConnection(event.connection, time, event)
        : traffic.findConnection(event.connection);
    }
    if ("alert" in event) return traffic.findConnection(event.connection ?? -1);
    return "direction" in event ? traffic.getConnection(event.connection, time) : undefined;
  }

  #addFrame(connection: Connection, event: FrameEvent, time: number): void {
    const { traffic, cluster, groups } = this.#observations;
    if (connection.requests + connection.responses === 0) this.#connections++;
    const isDecoded = event.kind === "message" && event.message !== undefined;
    if (event.direction === "request") {
      if (isDecoded) this.#requests++;
      const request = traffic.addRequest(connection, event, time);
      groups.addRequest(connection, event, time);
      for (const rule of this.#rules) rule.onRequest?.(connection, request, event);
    } else {
      if (isDecoded) this.#responses.add({ id: event.id, time });
      if (connection.responses === 0 && !connection.isMidstream) this.#handshakes++;
      const response = traffic.addResponse(connection, event, time);
      const referrals = cluster.addResponse(connection, response);
      for (const rule of this.#rules) rule.onResponse?.(connection, response, referrals);
    }
  }
}

/** Returns whether a port is typical of HTTPS or a system service, and so unlikely to be Kafka's. */
function isWebPort(port: number): boolean {
  return port < 1_024 || port % 1_000 === 443;
}
