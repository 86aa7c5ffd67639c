import type { CaptureReading } from "../../capture/decode_capture.ts";
import type { CaptureEvent, CaptureStatistics } from "../../capture/event.ts";
import type { CaptureTime } from "../../capture/packet.ts";
import { elapsedMs } from "../../capture/time.ts";
import type { FrameEvent } from "../event_fields.ts";
import { MemoryBudget } from "../summary/counting.ts";
import { Cluster } from "./cluster.ts";
import { FailedAttempts } from "./failed_attempts.ts";
import type { Observations, Rule } from "./rule.ts";
import { AuthenticationFailure } from "./rules/authentication_failure.ts";
import { AuthorizationFailure } from "./rules/authorization_failure.ts";
import { BrokerDown } from "./rules/broker_down.ts";
import { ErrorResponses } from "./rules/error_responses.ts";
import { HotPartition } from "./rules/hot_partition.ts";
import { IncompleteCapture } from "./rules/incomplete_capture.ts";
import { MessageTooLarge } from "./rules/message_too_large.ts";
import { ProtocolMismatch } from "./rules/protocol_mismatch.ts";
import { RebalanceStorm } from "./rules/rebalance_storm.ts";
import { Throttled } from "./rules/throttled.ts";
import { UnreachableAdvertisedListener } from "./rules/unreachable_advertised_listener.ts";
import { UnresponsiveBroker } from "./rules/unresponsive_broker.ts";
import { type Connection, Traffic } from "./traffic.ts";
import type { ExaminedTraffic, Finding } from "./types.ts";

const SEVERITIES: readonly Finding["severity"][] = ["error", "warning", "info"];

/**
 * Finds out what is wrong in a capture while it is decoded: brokers that are unreachable, down or
 * silent, failed logins, rebalance storms, throttling and more. It needs only the headers of record
 * batches, and its memory use is bounded, whatever the capture contains.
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
  #origin: CaptureTime | undefined;
  #latest = 0;
  #connections = 0;
  #requests = 0;
  #responses = 0;

  /**
   * Creates a diagnosis of `source`, which must not have been iterated yet. Without a source, pass
   * the events to {@linkcode Diagnosis.add} yourself; times then count from the first event.
   */
  constructor(source?: Pick<CaptureReading, "observe" | "statistics">) {
    const budget = new MemoryBudget();
    const traffic = new Traffic(budget);
    const attempts = new FailedAttempts(budget, traffic);
    const toSeconds = this.#toSeconds.bind(this);
    const observations = { budget, traffic, attempts, cluster: new Cluster(budget), toSeconds };
    this.#statistics = source?.statistics;
    this.#observations = observations;
    // Within a severity, findings appear in this order, which puts causes before their symptoms.
    this.#rules = [
      new UnreachableAdvertisedListener(observations),
      new ProtocolMismatch(observations),
      new AuthenticationFailure(observations),
      new BrokerDown(observations),
      new UnresponsiveBroker(observations),
      new AuthorizationFailure(observations),
      new MessageTooLarge(observations),
      new Throttled(observations),
      new RebalanceStorm(observations),
      new ErrorResponses(observations),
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
      responses: this.#responses,
      connections: this.#connections,
      brokers:
        [...this.#observations.traffic.servers.values()].filter(({ hasKafka }) => hasKafka).length,
    };
  }

  /** Examines the next event. */
  add(event: CaptureEvent): void {
    if (event.kind === "batch" || event.kind === "record") return;
    const { traffic, attempts } = this.#observations;
    const time = this.#toSeconds("time" in event ? event.time : undefined);
    this.#latest = Math.max(this.#latest, time);
    const connection = this.#findConnection(event, time);
    for (const rule of this.#rules) rule.onEvent?.(event, time, connection);
    if (event.kind === "connection") attempts.add(event, time, connection);
    if (connection === undefined) return;

    if (event.kind === "message" || event.kind === "undecodable") {
      // A forwarded request (KIP-590) duplicates the one on the client's own connection.
      if (event.enclosedBy === undefined) this.#addFrame(connection, event, time);
    } else if (event.kind === "gap") {
      if (event.direction === "response") traffic.dropPending(connection);
    } else if (event.kind === "connection" && event.tls) {
      const hasResponded = event.tls.cipherSuite !== undefined;
      if (hasResponded) traffic.addTlsResponse(connection, { id: event.id, time });
    } else if (event.kind === "connection" && event.state === "not-kafka") {
      traffic.remove(event.connection);
    } else if (event.kind === "connection" && ["closed", "reset"].includes(event.state)) {
      const closure = { id: event.id, time, closedBy: event.closedBy };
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
    return this.#rules.flatMap((rule) => rule.read(now).sort((a, b) => a.start - b.start))
      .sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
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
    const { traffic, cluster } = this.#observations;
    if (connection.requests + connection.responses === 0) this.#connections++;
    const isDecoded = event.kind === "message" && event.message !== undefined;
    if (event.direction === "request") {
      if (isDecoded) this.#requests++;
      const request = traffic.addRequest(connection, event, time);
      for (const rule of this.#rules) rule.onRequest?.(connection, request, event);
    } else {
      if (isDecoded) this.#responses++;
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
