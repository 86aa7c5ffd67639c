import { ConnectionTable } from "../../../analysis/connection_table.ts";
import { Unread } from "../../../analysis/traffic/unread.ts";
import { formatCount } from "../../../capture/format.ts";
import type { CaptureEvent, CaptureStatistics, MessageEvent } from "../../../capture/event.ts";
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
import type { BrokerRegistrationRequest } from "../../../protocol/messages/broker-registration.ts";
import type { DescribeClusterResponse } from "../../../protocol/messages/describe-cluster.ts";
import type { MetadataResponse } from "../../../protocol/messages/metadata.ts";
import { formatBrokerIds } from "./format.ts";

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
  /** The pods of accepted registrations. One is `stale` if a later response has listed none. */
  readonly registered: Map<number, Required<Pick<PodBroker, "pod" | "confidence">>>;
}

/** The limit on registrations that await their response. */
const MAX_PENDING = 10_000;

/** Returns whether a {@linkcode ClusterCollector} needs the body of a frame with this header. */
export function describesCluster({ apiKey }: { readonly apiKey?: number }): boolean {
  const { Metadata, DescribeCluster, BrokerRegistration, BrokerHeartbeat } = ApiKey;
  return [Metadata, DescribeCluster, BrokerRegistration, BrokerHeartbeat].some((it) =>
    it === apiKey
  );
}

/**
 * Reconstructs clusters from Metadata and DescribeCluster responses, and from the registrations
 * that a controller has accepted. Later responses take precedence.
 */
export class ClusterCollector {
  readonly #clusters = new Map<string | null, ClusterState>();
  readonly #connections = new ConnectionTable();
  /** The latest cluster ID on each connection of the table. */
  readonly #clusterIds = new WeakMap<object, string>();
  /** The broker that has last sent a heartbeat on each connection. */
  readonly #senders = new WeakMap<object, number>();
  readonly #unread = new Unread(describesCluster);
  /** By the ID of their event. */
  readonly #pending = new Map<number, BrokerRegistrationRequest>();

  /** Adds the next event of a capture. */
  addEvent(event: CaptureEvent): void {
    this.#unread.add(event);
    const connection = this.#connections.update(event);
    if (event.kind !== "message" || !event.message) return;
    if (event.apiName === "BrokerRegistration") return this.#addRegistration(event);
    if (event.apiName === "BrokerHeartbeat") return this.#addHeartbeat(event, connection);
    if (event.direction !== "response") return;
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

  #addRegistration(event: MessageEvent<"BrokerRegistration">): void {
    if (event.direction === "request") {
      if (this.#pending.size < MAX_PENDING) this.#pending.set(event.id, event.message!);
      return;
    }
    const request = this.#pending.get(event.pairedWith!);
    this.#pending.delete(event.pairedWith!);
    if (!request || event.message!.errorCode || event.masked) return;
    const { brokerId: id, rack, pod } = request;
    // Most brokers register without a pod, and only the other responses say enough about those.
    if (pod === null) return void this.#clusters.get(request.clusterId)?.registered.delete(id);
    const { brokers, registered } = this.#getCluster(request.clusterId);
    registered.set(id, { pod, confidence: "seen" });
    brokers.set(id, { id, rack, isFenced: true }); // Every broker starts like that.
  }

  /** In a capture of a controller, nothing else shows that a registered broker has become active. */
  #addHeartbeat(event: MessageEvent<"BrokerHeartbeat">, connection: object): void {
    if (event.direction === "request") {
      return void this.#senders.set(connection, event.message!.brokerId);
    }
    const [id = -1, { errorCode, isFenced }] = [this.#senders.get(connection), event.message!];
    for (const { brokers, registered } of errorCode ? [] : this.#clusters.values()) {
      if (registered.has(id)) brokers.set(id, { ...brokers.get(id)!, isFenced });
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
    return Array.from(
      this.#clusters,
      ([clusterId, { brokers, topics, observations, registered }]) => ({
        clusterId,
        brokers: applyPodObservations(
          [...brokers.values()].sort((a, b) => a.id - b.id),
          observations,
        ).map((broker) => ({ ...broker, ...registered.get(broker.id) })),
        topics: [...topics.values()],
      }),
    );
  }

  /** Returns a note if the cluster has not reported the pods that brokers have registered with. */
  explainRegistrations(): string[] {
    const ids = [...this.#clusters.values()].flatMap(({ registered }) => [...registered])
      .flatMap(([id, { confidence }]) => confidence === "stale" ? id : []);
    return ids.length === 0 ? [] : [
      `These brokers registered with their pods, but the cluster later reported none: ${
        formatBrokerIds(ids)
      }. ` +
      "Today's controllers drop the field.",
    ];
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
    const cluster = this.#getCluster(clusterId);
    const byId = new Map(listed.filter(({ id }) => id >= 0).map((broker) => [broker.id, broker]));
    for (const [id, broker] of cluster.brokers) {
      cluster.brokers.set(id, { ...broker, isFenced: true });
    }
    for (const [id, broker] of byId) {
      cluster.brokers.set(id, broker);
      const registered = cluster.registered.get(id);
      if (typeof broker.pod === "string") cluster.registered.delete(id);
      else if (registered) cluster.registered.set(id, { ...registered, confidence: "stale" });
    }
    const brokers = [...byId.values()];
    cluster.observations = observePods(cluster.observations, { ...origin, brokers });
    return cluster;
  }

  #getCluster(clusterId: string | null): ClusterState {
    const cluster: ClusterState = this.#clusters.get(clusterId) ??
      {
        brokers: new Map(),
        topics: new Map(),
        failedTopics: new Set(),
        observations: [],
        registered: new Map(),
      };
    this.#clusters.set(clusterId, cluster);
    return cluster;
  }
}
