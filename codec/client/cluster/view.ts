/** A broker or controller, as the cluster advertises it. */
export interface ClusterNode {
  /** The node ID. */
  readonly nodeId: number;
  /** The advertised host, before any redirection. */
  readonly host: string;
  /** The advertised port. */
  readonly port: number;
  /** The rack, or `null` if the node has none. */
  readonly rack: string | null;
  /**
   * The pod (KIP-1095), or `null` if none is known.
   *
   * @experimental
   */
  readonly pod: string | null;
}

/** The metadata of a partition. */
export interface ClusterPartition {
  /** The partition index, starting at 0. */
  readonly partition: number;
  /** The node ID of the leader, or -1 if there is none. */
  readonly leaderId: number;
  /** The leader epoch, or -1 if the broker is too old to report it reliably (before Kafka 2.4). */
  readonly leaderEpoch: number;
  /** The node IDs of all replicas. */
  readonly replicas: readonly number[];
  /** The node IDs of the in-sync replicas. */
  readonly isr: readonly number[];
}

/** A copy of a cluster's metadata. Later refreshes do not change it. */
export interface ClusterView {
  /** The cluster ID, or `null` if it is not known yet. */
  readonly clusterId: string | null;
  /** The node ID of the controller, or -1. KRaft brokers report an arbitrary live broker. */
  readonly controllerId: number;
  /** The number of metadata responses that have been applied. */
  readonly generation: number;
  /** The nodes, sorted by ID. Empty until the first metadata response, and after a rebootstrap. */
  readonly nodes: readonly ClusterNode[];
  /** The sorted names of the topics that the client has requested metadata for and that exist. */
  readonly topics: readonly string[];
  /** Returns the topic ID (KIP-516), or `undefined` if the topic is unknown. */
  topicIdOf(topic: string): string | undefined;
  /** Returns the name of the topic with this ID, or `undefined` if it is not among `topics`. */
  topicNameOf(topicId: string): string | undefined;
  /**
   * Returns the error code that Metadata has returned for a topic, such as 29
   * (`TOPIC_AUTHORIZATION_FAILED`), or `undefined` if there is none.
   */
  errorCodeOf(topic: string): number | undefined;
  /** Returns the partitions of a topic in order, or an empty array if the topic is unknown. */
  partitionsOf(topic: string): readonly ClusterPartition[];
  /**
   * Groups the node IDs by pod. Nodes without a pod are listed under `null`.
   *
   * @experimental
   */
  nodesByPod(): ReadonlyMap<string | null, readonly number[]>;
  /**
   * Returns the pod of a node. The confidence is `"seen"` if the latest metadata listed the pod,
   * `"stale"` if only earlier metadata did, and `"none"` if no pod is known.
   *
   * @experimental
   */
  podOf(
    nodeId: number,
  ): { readonly pod: string | null; readonly confidence: "seen" | "stale" | "none" };
  /**
   * Groups a topic's partitions by their leader's pod, or under `null` if there is none.
   *
   * @experimental
   */
  partitionsByPod(topic: string): ReadonlyMap<string | null, readonly number[]>;
  /**
   * Returns the pod of a partition's leader, or `undefined` if the leader is unknown.
   *
   * @experimental
   */
  podOfLeader(topic: string, partition: number): string | null | undefined;
}
