// Selects the connections without Kafka frames that are worth reporting. A failed attempt has no
// content that shows which service it was for, so the server's port decides.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { CaptureEvent, TcpConnectionEvent } from "../event.ts";
import type { CaptureOptions } from "../options.ts";
import type { SkipCounters } from "../statistics.ts";
import type { Draft } from "./event_queue.ts";

export const COMMON_BROKER_PORTS: ReadonlySet<number> = /* @__PURE__ */ new Set([
  ...[9091, 9092, 9093, 9094, 9095, 9096, 9097, 9098],
  ...[19091, 19092, 19093, 19094, 29091, 29092, 29093, 29094, 39092, 39093],
]);

/** The maximum number of connections that wait for their port to be identified. */
const MAX_HELD = 1_000;

/** The events of one connection. */
export type ConnectionDrafts = readonly Draft<TcpConnectionEvent>[];

interface Address {
  readonly port?: number;
}

/** The fields in which responses advertise brokers. FindCoordinator before v4 has `port` itself. */
interface Advertisement extends Address {
  readonly brokers?: readonly Address[];
  readonly coordinators?: readonly Address[];
  readonly nodeEndpoints?: readonly Address[];
}

/** Learns the ports of brokers, and holds back the events for other ports in case it learns more. */
export class BrokerPorts {
  readonly #ports: Set<number>;
  readonly #skipped: SkipCounters;
  #held: ConnectionDrafts[] = [];
  #hasNewPorts = false;
  #hasKafkaTraffic = false;

  constructor({ ports = [], servers = [] }: CaptureOptions, skipped: SkipCounters) {
    const serverPorts = servers.flatMap((server) => /[\].]\d*:(\d+)$/.exec(server)?.[1] ?? []);
    this.#ports = new Set([...COMMON_BROKER_PORTS, ...ports, ...serverPorts.map(Number)]);
    this.#skipped = skipped;
  }

  has(port: number | undefined): boolean {
    return port !== undefined && this.#ports.has(port);
  }

  /** Notes that a connection carries Kafka. */
  addServer(port: number | undefined): void {
    this.#hasKafkaTraffic = true;
    this.#add(port);
  }

  /** Learns the ports that a response advertises. */
  observe(event: CaptureEvent): void {
    if (event.kind !== "message" || event.direction !== "response" || !event.message) return;
    const { brokers, coordinators, nodeEndpoints, port } = event.message as Advertisement;
    const nodes = brokers ?? coordinators ?? nodeEndpoints;
    if (Array.isArray(nodes)) { for (const node of nodes) this.#add(node.port); }
    if (event.apiKey === ApiKey.FindCoordinator) this.#add(port);
  }

  /** Keeps the events of a connection to an unknown port. It counts as skipped until released. */
  hold(events: ConnectionDrafts): void {
    this.#skipped.otherPortConnections++;
    if (this.#held.length < MAX_HELD) this.#held.push(events);
  }

  /**
   * Returns the held events whose port is now known. At the end of a capture without Kafka traffic,
   * it also returns all failed attempts, because they may be the reason.
   */
  release(atEnd: boolean): ConnectionDrafts {
    const releasesFailures = atEnd && !this.#hasKafkaTraffic;
    if (!this.#hasNewPorts && !releasesFailures) return NONE;
    this.#hasNewPorts = false;
    const isDue = ([first]: ConnectionDrafts) =>
      this.has(first!.server?.port) ||
      releasesFailures && (first!.state === "refused" || first!.state === "unanswered");
    const released = this.#held.filter(isDue);
    this.#held = this.#held.filter((events) => !isDue(events));
    this.#skipped.otherPortConnections -= released.length;
    return released.flat();
  }

  #add(port: number | undefined): void {
    if (port === undefined || port < 1 || port > 65_535 || this.#ports.has(port)) return;
    this.#ports.add(port);
    this.#hasNewPorts = true;
  }
}

const NONE: ConnectionDrafts = [];
