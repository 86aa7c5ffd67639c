import { formatEndpoint } from "../../capture/format.ts";
import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { MetadataResponse } from "../../protocol/messages/metadata.ts";
import type { ResponseError } from "../../protocol/response/find_errors.ts";
import type { FrameEvent } from "../event_fields.ts";
import type { MemoryBudget } from "./counting.ts";
import { TrafficStatistics } from "./traffic_statistics.ts";
import type { BrokerSummary } from "./types.ts";

const MAX_BROKERS = 1_000;

/** Accumulates the traffic of each broker address. */
export class BrokerStatistics {
  readonly #budget: MemoryBudget;
  readonly #brokers = new Map<string, { traffic: TrafficStatistics; failedConnections: number }>();
  /** The node ID that Metadata responses most recently listed for each address. */
  readonly #nodeIds = new Map<string, number>();

  constructor(budget: MemoryBudget) {
    this.#budget = budget;
  }

  /** Counts a frame on a connection to `address`, with the `errors` that it contains. */
  addFrame(address: string, frame: FrameEvent, errors: readonly ResponseError[]): void {
    this.#get(address)?.traffic.add(frame, errors);
  }

  /** Counts a connection attempt that was refused or got no response. */
  addFailedConnection(address: string): void {
    const broker = this.#get(address);
    if (broker) broker.failedConnections++;
  }

  /** Learns the node IDs in a response, if it is a Metadata response. */
  learnNodeIds(response: FrameEvent): void {
    if (response.apiKey !== ApiKey.Metadata || response.kind !== "message") return;
    const { brokers = [] } = (response.message ?? {}) as Partial<MetadataResponse>;
    for (const { nodeId, host, port } of brokers) {
      // The capture does not show what other host names resolve to.
      for (const ip of host === "localhost" ? ["127.0.0.1", "::1"] : [host]) {
        const address = formatEndpoint({ address: ip, port });
        if (this.#budget.admit(this.#nodeIds, address)) this.#nodeIds.set(address, nodeId);
      }
    }
  }

  /** Returns the statistics so far, for the broker with the most requests first. */
  read(): BrokerSummary[] {
    return [...this.#brokers].map(([address, { traffic, failedConnections }]) => {
      const nodeId = this.#nodeIds.get(address);
      const name = { address, ...(nodeId !== undefined && { nodeId }) };
      return { ...name, ...traffic.read(), failedConnections };
    }).sort((a, b) => b.requests - a.requests);
  }

  #get(address: string) {
    if (!this.#budget.admit(this.#brokers, address, MAX_BROKERS)) return undefined;
    let broker = this.#brokers.get(address);
    if (broker === undefined) {
      broker = { traffic: new TrafficStatistics(this.#budget), failedConnections: 0 };
      this.#brokers.set(address, broker);
    }
    return broker;
  }
}
