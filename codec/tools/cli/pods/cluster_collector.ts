import { ConnectionTable } from "../../../analysis/connection_table.ts";
import { Unread } from "../../../analysis/traffic/unread.ts";
import { formatCount } from "../../../capture/format.ts";
import type { CaptureEvent, CaptureStatistics } from "../../../capture/event.ts";
import {
  applyPodObservations,
  brokersFromDescribeCluster,
  clusterFromMetadata,
  observePods,
  type PodBroker,
  type PodCluster,
  type PodTopic,
} from "../../../proposals/pods/mod.ts";
import { ApiKey, ErrorCode } from "../../../protocol/catalog/constants.ts";
import type { DescribeClusterResponse } from "../../../protocol/messages/describe-cluster.ts";
import type { MetadataResponse } from "../../../protocol/messages/metadata.ts";

/** The brokers and topics of a cluster, with its ID if the input contains one. */
export interface KnownCluster extends PodCluster {
  readonly clusterId: string | null;
}

/** The broker that sent a response (its address or connection number), and when. */
interface ResponseOrigin {
  readonly responder: string | number;
  readonly nowMs: number;
}

interface ClusterState {
  readonly brokers: Map<number, PodBroker>;
  readonly topics: Map<string, PodTopic>;
  /** The topics for which responses have had only errors, and no partitions. */
  readonly failedTopics: Set<string>;
  observations: ReturnType<typeof observePods>;
}

/** Returns whether a {@linkcode ClusterCollector} needs the body of a frame with this header. */
export function describesCluster({ apiKey }: { readonly apiKey?: number }): boolean {
  return apiKey === ApiKey.Metadata || apiKey === ApiKey.DescribeCluster;
}

/**
 * Reconstructs clusters from Metadata and DescribeCluster responses. Later responses take
 * precedence.
 */
export class ClusterCollector {
  readonly #clusters = new Map<string | null, ClusterState>();
  readonly #connections = new ConnectionTable();
  /** The latest cluster ID on each connection of the table. */
  readonly #clusterIds = new WeakMap<object, string>();
  readonly #unread = new Unread(describesCluster);

  /** Adds the next event of a capture. */
  addEvent(event: CaptureEvent): void {
    this.#unread.add(event);
    const connection = this.#connections.update(event);
    if (event.kind !== "message" || event.direction !== "response" || !event.message) return;
    const { seconds = 0, nanoseconds = 0 } = event.time ?? {};
    const nowMs = seconds * 1_000 + nanoseconds / 1_000_000;
    const { server } = connection;
    const responder = server ? `${server.address}:${server.port}` : event.connection;
    const origin = { responder, nowMs };
    const clusterId = "clusterId" in event.message ? event.message.clusterId : null;
    if (clusterId) this.#clusterIds.set(connection, clusterId);
    if (event.apiName === "Metadata") {
      // Metadata before v2 has no cluster ID, but an earlier response on the connection may have
      // had one.
      const response = {
        ...event.message,
        clusterId: clusterId ?? this.#clusterIds.get(connection) ?? null,
      };
      this.#addMetadata(response, origin);
    } else if (event.apiName === "DescribeCluster") {
      this.#addDescribeCluster(event.message, origin);
    }
  }

  #addMetadata(response: MetadataResponse, origin: ResponseOrigin): void {
    const { brokers, topics } = clusterFromMetadata(response);
    if (brokers.length === 0) return;
    const cluster = this.#updateBrokers(response.clusterId, brokers, origin);
    for (const { name, errorCode } of response.topics) {
      if (name === null) continue;
      const isDeleted = errorCode === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
      if (isDeleted) cluster.topics.delete(name);
      if (errorCode && !isDeleted && !cluster.topics.has(name)) cluster.failedTopics.add(name);
      else cluster.failedTopics.delete(name);
    }
    for (const topic of topics) cluster.topics.set(topic.name, topic);
  }

  #addDescribeCluster(response: DescribeClusterResponse, origin: ResponseOrigin): void {
    const brokers = response.errorCode === ErrorCode.NONE
      ? brokersFromDescribeCluster(response)
      : [];
    if (brokers.length > 0) this.#updateBrokers(response.clusterId || null, brokers, origin);
  }

  /** Returns the clusters in the order in which they first appeared. */
  read(): KnownCluster[] {
    return Array.from(this.#clusters, ([clusterId, { brokers, topics, observations }]) => ({
      clusterId,
      brokers: applyPodObservations(
        [...brokers.values()].sort((a, b) => a.id - b.id),
        observations,
      ),
      topics: [...topics.values()],
    }));
  }

  /** Returns what the clusters may lack. */
  explain(statistics: CaptureStatistics): string[] {
    const count = [...this.#clusters.values()].reduce((sum, it) => sum + it.failedTopics.size, 0);
    const failed = `The result lacks ${
      formatCount(count, "topic")
    } that brokers denied or could not describe.`;
    return [...this.#unread.explain(statistics), ...count > 0 ? [failed] : []];
  }

  /** A broker that was listed earlier but is missing now is treated as fenced. */
  #updateBrokers(
    clusterId: string | null,
    listed: readonly PodBroker[],
    origin: ResponseOrigin,
  ): ClusterState {
    const cluster: ClusterState = this.#clusters.get(clusterId) ??
      { brokers: new Map(), topics: new Map(), failedTopics: new Set(), observations: [] };
    this.#clusters.set(clusterId, cluster);
    const byId = new Map(listed.filter(({ id }) => id >= 0).map((broker) => [broker.id, broker]));
    for (const [id, broker] of cluster.brokers) {
      cluster.brokers.set(id, { ...broker, isFenced: true });
    }
    for (const [id, broker] of byId) cluster.brokers.set(id, broker);
    const brokers = [...byId.values()];
    cluster.observations = observePods(cluster.observations, { ...origin, brokers });
    return cluster;
  }
}
