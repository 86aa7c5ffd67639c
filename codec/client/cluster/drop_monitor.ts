// Notices a broker that advertises a version of an API, but cannot handle it.
//
// Such a broker sends a response that cannot be decoded, or closes the connection as soon as it has
// read the request. This file calls either a drop. The cure is to cap the version with
// `maxApiVersions`. But connections also close for reasons that a cap would not cure, so a closed
// connection is reported only if all of the following hold:
//
// - The connection worked a moment ago. A load balancer closes a connection that has been silent
//   for a while, even if a JoinGroup or a Fetch is waiting on it.
// - The request was the oldest in flight, and was not large enough to exceed a broker's size limit.
// - It keeps happening, and no broker has responded to that API since the first drop.
// - Every attempt to connect to the broker has succeeded meanwhile, so it is not just restarting.
// - Another API works between the drops. This rules out a gateway without brokers, and a listener
//   that requires SASL, both of which respond to ApiVersions and drop everything else.
//
// A broker or a proxy also closes the connection at a request that exceeds its size limit, without
// an error code. So if a node keeps doing that only at large requests, their errors name the size.
//
// One false range is known in advance. Kafka 4 has removed Produce 0 to 2 (KIP-896), but advertises
// them because librdkafka would otherwise not compress. Their first drop already names the version.

import { ApiKey } from "../../protocol/catalog/constants.ts";
import type { RequestFailureReason } from "../connection/effects.ts";
import type { Cause } from "./effects.ts";
import type { ClusterEngine } from "./engine.ts";
import type { NodeConnection } from "./node_connection.ts";

/**
 * A closed connection is blamed on its request only if the connection became ready or received a
 * response within this time. If this were shorter than a round trip, a broker that closes the
 * connection on reading the request would go unnoticed. If it were longer than a load balancer's
 * idle timeout, the idle connections that the load balancer closes would be blamed on requests too.
 */
const MAX_SILENCE_MS = 1_000;
/**
 * A request up to this size is never suspected of exceeding a size limit. It has room for a batch
 * of the usual 16 KiB, which any limit has to allow.
 */
const MAX_SMALL_REQUEST_BYTES = 32 << 10;
/**
 * A closed connection is not blamed on the API version of a request that is larger than this, even
 * if that API has never worked. The value is half of the limit that some hosted services have.
 */
const MAX_REQUEST_BYTES = 512 << 10;
/**
 * How many requests of one API a broker must drop before the client warns. With a larger number,
 * the warning for SyncGroup would come very late, because each attempt takes a whole rebalance.
 */
const MIN_DROPS = 3;
/**
 * How long a broker must keep dropping requests before the client warns, so that a brief fault
 * causes no warning. `StallMonitor` waits just as long.
 */
const MIN_DURATION_MS = 10_000;
const REMINDER_MS = 60_000;

export const CHECK_REQUEST_SIZE =
  "The broker (socket.request.max.bytes) or a proxy may limit the size of requests. Raise that limit, or send less at a time. For a producer, lower maxRequestSize.";

/** The lowest version of Produce that Kafka 4 implements, and the highest that Kafka 4.0 has. */
const KAFKA_4_PRODUCE = { min: 3, max: 12 };

/** A request that was written to a connection. */
export interface SentRequest {
  readonly api: { readonly name: string; readonly key: number; readonly minVersion: number };
  readonly version: number;
  readonly size: number;
}

/** The drops of one API since a broker last responded to that API. */
interface Series {
  count: number;
  reportAtMs: number;
  /** The node of the latest drop. */
  nodeId: number;
  /** Whether another API has had a response since the last drop that was counted. */
  haveOthersWorked: boolean;
}

/**
 * Counts the requests of each API that a broker has dropped, and emits `requestsDropped` under the
 * conditions that are listed at the top of this file.
 */
export class DropMonitor {
  readonly #engine: ClusterEngine;
  /** The drops of each API, by API key. */
  readonly #series = new Map<number, Series>();
  /** When each connection became ready or last received a response. */
  readonly #workedAtMs = new WeakMap<NodeConnection, number>();
  /** The keys of the APIs that have had a response, so that their version is not in doubt. */
  readonly #workingApis = new Set<number>();
  /** By node ID, how many large requests in a row it has dropped, and the smallest of them. */
  readonly #largeDrops = new Map<number, { readonly count: number; readonly size: number }>();

  constructor(engine: ClusterEngine) {
    this.#engine = engine;
  }

  recordReady(connection: NodeConnection): void {
    this.#workedAtMs.set(connection, this.#engine.nowMs);
  }

  /**
   * Forgets a node's drops after an attempt to connect to it has failed. The broker may just be
   * restarting, which also closes connections.
   */
  recordFailedAttempt({ nodeId }: NodeConnection): void {
    this.#largeDrops.delete(nodeId);
    for (const [apiKey, series] of this.#series) {
      if (series.nodeId === nodeId) this.#series.delete(apiKey);
    }
  }

  recordResponse(connection: NodeConnection, apiKey: number, requestSize: number = 0): void {
    const { nodeId } = connection;
    this.#workedAtMs.set(connection, this.#engine.nowMs);
    this.#workingApis.add(apiKey);
    if (requestSize >= (this.#largeDrops.get(nodeId)?.size ?? Infinity)) {
      this.#largeDrops.delete(nodeId);
    }
    if (this.#series.size === 0) return;
    this.#series.delete(apiKey);
    if (apiKey === ApiKey.ApiVersions) return;
    for (const series of this.#series.values()) series.haveOthersWorked = true;
  }

  /**
   * Records a failed request, and counts it as a drop if the broker seems to have closed the
   * connection because of it, or if its response cannot be decoded. In the second case, `reason` is
   * `DECODE`.
   */
  recordFailure(
    connection: NodeConnection,
    { api, version, size }: SentRequest,
    reason: RequestFailureReason,
  ): void {
    const { nowMs } = this.#engine;
    const { nodeId } = connection;
    const silenceMs = nowMs - (this.#workedAtMs.get(connection) ?? -Infinity);
    // When a connection closes, its requests fail oldest first, and only the oldest can be to
    // blame. So forget when the connection last worked. `silenceMs` is then infinite for the later
    // requests, and they are not counted.
    this.#workedAtMs.delete(connection);
    const isUndecodable = reason === "DECODE";
    if (isClosedByPeer(reason) && silenceMs < Infinity) this.#recordDroppedSize(nodeId, size);
    const maxSize = this.#workingApis.has(api.key) ? MAX_SMALL_REQUEST_BYTES : MAX_REQUEST_BYTES;
    const isDropped = isClosedByPeer(reason) && silenceMs <= MAX_SILENCE_MS && size <= maxSize;
    if (!isUndecodable && !isDropped) return;

    const series = this.#series.get(api.key) ??
      { count: 0, reportAtMs: nowMs + MIN_DURATION_MS, nodeId, haveOthersWorked: true };
    this.#series.set(api.key, series);
    series.nodeId = nodeId;
    if (!isUndecodable && !series.haveOthersWorked) return;
    series.haveOthersWorked = false;
    if (++series.count < MIN_DROPS || nowMs < series.reportAtMs) return;
    series.reportAtMs = nowMs + REMINDER_MS;
    const lowest = Math.max(api.minVersion, findLowestVersion(connection, api.key));
    this.#engine.emit({
      type: "requestsDropped",
      nodeId: nodeId < 0 ? null : nodeId,
      api: api.name,
      version,
      lowerVersion: version > lowest ? version - 1 : null,
      isUndecodable,
    });
  }

  #recordDroppedSize(nodeId: number, size: number): void {
    const last = this.#largeDrops.get(nodeId) ?? { count: 0, size };
    if (size <= MAX_SMALL_REQUEST_BYTES) this.#largeDrops.delete(nodeId);
    else this.#largeDrops.set(nodeId, { count: last.count + 1, size: Math.min(last.size, size) });
  }

  /** Adds the request's version or size to the cause of a closed connection, if it is to blame. */
  explainDrop(connection: NodeConnection, { api, version }: SentRequest, cause: Cause): Cause {
    if (!isClosedByPeer(cause.lastFailure)) return cause;
    if (version < findLowestVersion(connection, api.key)) {
      const problem = `${cause.problem}, probably because Kafka 4 advertises ${api.name} ` +
        `version ${version} but does not implement it`;
      const advice = "Use version 3 or later, whose records are batches of message format 2.";
      return { ...cause, problem, advice, blamesRequest: true };
    }
    const { count = 0, size } = this.#largeDrops.get(connection.nodeId) ?? {};
    if (count < 2) return cause;
    const problem = `${cause.problem}, as it keeps doing at requests of ${size} bytes or more`;
    return { ...cause, problem, advice: CHECK_REQUEST_SIZE, blamesRequest: true };
  }
}

/** Returns the lowest version of an API that the broker really implements. */
function findLowestVersion({ versions }: NodeConnection, apiKey: number): number {
  const { min = 0, max = 0, uncappedMax = max } = versions[apiKey] ?? {};
  const isFalse = apiKey === ApiKey.Produce && uncappedMax >= KAFKA_4_PRODUCE.max;
  return isFalse ? Math.max(min, KAFKA_4_PRODUCE.min) : min;
}

function isClosedByPeer(reason: RequestFailureReason | undefined): boolean {
  return reason === "PEER_CLOSED" || reason === "PEER_RESET";
}
