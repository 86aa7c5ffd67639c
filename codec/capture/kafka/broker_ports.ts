// Knows which addresses and ports belong to brokers. That is a hint for detection, and selects the
// connections without Kafka frames that are worth reporting: a failed attempt has no content that
// shows which service it was for, so the server's port decides.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { CaptureEvent, TcpConnectionEvent } from "../event.ts";
import { formatEndpoint } from "../format.ts";
import type { CaptureOptions } from "../options.ts";
import type { Side, TcpEndpoint } from "../packet.ts";
import type { SkipCounters } from "../statistics.ts";
import { BrokerHint } from "./detector.ts";
import type { Draft } from "./event_queue.ts";
import type { Timeline } from "./timeline.ts";

/** The maximum number of connections that wait for their port to be identified. */
const MAX_HELD = 1_000;

/** The events of one connection. */
type ConnectionDrafts = readonly Draft<TcpConnectionEvent>[];

interface Address {
  readonly port?: number;
}

/** The fields in which responses advertise brokers. FindCoordinator before v4 has `port` itself. */
interface Advertisement extends Address {
  readonly brokers?: readonly Address[];
  readonly coordinators?: readonly Address[];
  readonly nodeEndpoints?: readonly Address[];
}

/** Returns whether a port is one that Kafka's listeners conventionally use, such as 9092 or 29093. */
export function isCommonBrokerPort(port: number): boolean {
  return port % 10_000 >= 9_092 && port % 10_000 <= 9_098;
}

/** Learns the ports of brokers, and holds back the events for other ports in case it learns more. */
export class BrokerPorts {
  /** The listed, advertised and serving ports. */
  readonly #ports: Set<number>;
  /** The ports from the `ports` option. */
  readonly #listedPorts: ReadonlySet<number>;
  /** The addresses from the `servers` option, and the endpoints that have served Kafka. */
  readonly #servers: Set<string>;
  readonly #skipped: SkipCounters;
  readonly #timeline: Timeline;
  #held: ConnectionDrafts[] = [];
  #hasNewPorts = false;
  #hasKafkaTraffic = false;

  constructor(
    { ports = [], servers = [] }: CaptureOptions,
    skipped: SkipCounters,
    timeline: Timeline,
  ) {
    const serverPorts = servers.flatMap((server) => /[\].]\d*:(\d+)$/.exec(server)?.[1] ?? []);
    this.#ports = new Set([...ports, ...serverPorts.map(Number)]);
    this.#listedPorts = new Set(ports);
    this.#servers = new Set(servers);
    this.#skipped = skipped;
    this.#timeline = timeline;
  }

  /** Returns the {@linkcode BrokerHint} of an endpoint. */
  getHint(endpoint: TcpEndpoint | undefined): number {
    if (!endpoint) return BrokerHint.NONE;
    const isKnown = this.#listedPorts.has(endpoint.port) || this.#servers.has(endpoint.address) ||
      this.#servers.has(formatEndpoint(endpoint));
    if (isKnown) return BrokerHint.KNOWN;
    return isCommonBrokerPort(endpoint.port) ? BrokerHint.COMMON_PORT : BrokerHint.NONE;
  }

  /**
   * Guesses the client without a SYN or data: the server has a broker's port, or the lower port.
   */
  guessClientSide(first = 0, second = 0): Side {
    if (this.#has(first) !== this.#has(second)) return this.#has(first) ? 1 : 0;
    return first < second ? 1 : 0;
  }

  /** Notes that a connection carries Kafka. */
  addServer(server: TcpEndpoint | undefined): void {
    this.#hasKafkaTraffic = true;
    if (server) this.#servers.add(formatEndpoint(server));
    this.#add(server?.port);
  }

  /** Learns the ports that a response advertises. */
  observe(event: CaptureEvent): void {
    if (event.kind !== "message" || event.direction !== "response" || !event.message) return;
    const { brokers, coordinators, nodeEndpoints, port } = event.message as Advertisement;
    const nodes = brokers ?? coordinators ?? nodeEndpoints;
    if (Array.isArray(nodes)) { for (const node of nodes) this.#add(node.port); }
    if (event.apiKey === ApiKey.FindCoordinator) this.#add(port);
  }

  /**
   * Emits the events of a connection without data if its server may be a broker. Otherwise it keeps
   * them, and the connection counts as skipped until they are released.
   */
  report(events: ConnectionDrafts): void {
    const { port, address } = events[0]!.server!;
    if (this.#has(port) || this.#servers.has(address)) {
      for (const event of events) this.#timeline.append(event);
      return;
    }
    this.#skipped.otherPortConnections++;
    if (this.#held.length < MAX_HELD) this.#held.push(events);
  }

  /**
   * Emits the held events whose port is now known. At the end of a capture without Kafka traffic,
   * it also emits all failed attempts, because they may be the reason.
   */
  release(atEnd: boolean): void {
    const releasesFailures = atEnd && !this.#hasKafkaTraffic;
    if (!this.#hasNewPorts && !releasesFailures) return;
    this.#hasNewPorts = false;
    const isDue = ([first]: ConnectionDrafts) =>
      this.#has(first!.server?.port) ||
      releasesFailures && (first!.state === "refused" || first!.state === "unanswered");
    const released = this.#held.filter(isDue);
    this.#held = this.#held.filter((events) => !isDue(events));
    this.#skipped.otherPortConnections -= released.length;
    for (const event of released.flat()) this.#timeline.append(event);
  }

  #has(port: number | undefined): boolean {
    return port !== undefined && (isCommonBrokerPort(port) || this.#ports.has(port));
  }

  #add(port: number | undefined): void {
    if (port === undefined || port < 1 || port > 65_535 || this.#has(port)) return;
    this.#ports.add(port);
    this.#hasNewPorts = true;
  }
}
