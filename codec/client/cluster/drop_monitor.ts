// Notices a broker that advertises a version of an API, but cannot handle it.
//
// Such a broker closes the connection as soon as it has read the request, or sends a response that
// cannot be decoded. Connections also end for reasons that a lower version would not cure, so a lost
// request is reported only if all of this holds:
//
// - The connection had just worked. A load balancer ends one that has been silent for a while, even
//   if a JoinGroup or a Fetch is waiting on it.
// - The request was the oldest in flight, and was not large enough to exceed a broker's size limit.
// - It keeps happening, and no broker has responded to that API since it began.
// - The broker has accepted every connection meanwhile, unlike one that is restarting.
// - Another API works between the drops. A gateway without brokers, or a listener that requires
//   SASL, responds to ApiVersions and to nothing else.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { RequestFailureReason } from "../connection/effects.ts";
import type { ClusterEngine } from "./engine.ts";
import type { NodeConnection } from "./node_connection.ts";

/**
 * How recently a connection must have worked: longer than a round trip, and shorter than an idle
 * timeout.
 */
const MAX_SILENCE_MS = 1_000;
/** The largest request that counts. It is half of the size limit that some hosted services have. */
const MAX_REQUEST_BYTES = 512 << 10;
/**
 * The drops before a warning. They are few, because each attempt at SyncGroup takes a whole
 * rebalance.
 */
const MIN_DROPS = 3;
/**
 * How long the drops must go on. As with a stall, a fault that passes sooner is not worth a
 * warning.
 */
const MIN_DURATION_MS = 10_000;
const REMINDER_MS = 60_000;

/** A request that was written to a connection. */
export interface SentRequest {
  readonly api: { readonly name: string; readonly key: number; readonly minVersion: number };
  readonly version: number;
  readonly size: number;
}

/** The drops of one API since its last response. */
interface Series {
  count: number;
  reportAtMs: number;
  /** The node of the latest drop. */
  nodeId: number;
  /** Whether another API has had a response since the last drop that was counted. */
  haveOthersWorked: boolean;
}

/** Emits `requestsDropped`. */
export class DropMonitor {
  readonly #engine: ClusterEngine;
  /** The drops of each API, by API key. */
  readonly #series = new Map<number, Series>();
  /** When each connection became ready or last received a response. */
  readonly #workedMs = new WeakMap<NodeConnection, number>();

  constructor(engine: ClusterEngine) {
    this.#engine = engine;
  }

  recordReady(connection: NodeConnection): void {
    this.#workedMs.set(connection, this.#engine.nowMs);
  }

  recordFailedAttempt({ nodeId }: NodeConnection): void {
    for (const [apiKey, series] of this.#series) {
      if (series.nodeId === nodeId) this.#series.delete(apiKey);
    }
  }

  recordResponse(connection: NodeConnection, apiKey: number): void {
    this.#workedMs.set(connection, this.#engine.nowMs);
    if (this.#series.size === 0) return;
    this.#series.delete(apiKey);
    if (apiKey === ApiKey.ApiVersions) return;
    for (const series of this.#series.values()) series.haveOthersWorked = true;
  }

  /** Counts a failed request. `DECODE` also stands for a response whose body cannot be decoded. */
  recordFailure(
    connection: NodeConnection,
    { api, version, size }: SentRequest,
    reason: RequestFailureReason,
  ): void {
    const { nowMs } = this.#engine;
    const { nodeId } = connection;
    const silenceMs = nowMs - (this.#workedMs.get(connection) ?? -Infinity);
    // Requests fail in order, so this leaves out those behind the oldest.
    this.#workedMs.delete(connection);
    const isUndecodable = reason === "DECODE";
    const isDropped = (reason === "PEER_CLOSED" || reason === "PEER_RESET") &&
      silenceMs <= MAX_SILENCE_MS && size <= MAX_REQUEST_BYTES;
    if (!isUndecodable && !isDropped) return;

    const series = this.#series.get(api.key) ??
      { count: 0, reportAtMs: nowMs + MIN_DURATION_MS, nodeId, haveOthersWorked: true };
    this.#series.set(api.key, series);
    series.nodeId = nodeId;
    if (!isUndecodable && !series.haveOthersWorked) return;
    series.haveOthersWorked = false;
    if (++series.count < MIN_DROPS || nowMs < series.reportAtMs) return;
    series.reportAtMs = nowMs + REMINDER_MS;
    const lowest = Math.max(api.minVersion, connection.versions[api.key]?.min ?? 0);
    this.#engine.emit({
      type: "requestsDropped",
      nodeId: nodeId < 0 ? null : nodeId,
      api: api.name,
      version,
      lowerVersion: version > lowest ? version - 1 : null,
      isUndecodable,
    });
  }
}
