import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { groupBy } from "../../protocol/group_by.ts";
import { ZERO_UUID } from "../../protocol/wire/mod.ts";
import { describeHost } from "../redirect/host.ts";
import type { ClusterEngine } from "./engine.ts";
import type { CoordinatorRoute, Route } from "./inputs.ts";
import type { MetadataUpdate, TopicMetadata } from "./metadata_messages.ts";
import { Node } from "./node.ts";
import type { PartitionResult } from "./partition_results.ts";
import type { ClusterNode, ClusterPartition, ClusterView } from "./view.ts";

/** The IDs of the nodes whose connections a metadata update affects. */
export interface NodeChanges {
  readonly moved: readonly number[];
  readonly removed: readonly number[];
}

const MAX_COORDINATORS = 10_000;
/**
 * How many responses in a row must have lower leader epochs than the cache before they are believed.
 * Without a topic ID, that is the only sign of a recreated topic. With one, it takes a disaster such
 * as a restored controller, and a broker that lags behind is far more likely.
 */
const RESPONSES_TO_LOWER_EPOCH = { withoutTopicId: 4, withTopicId: 30 };

/** What the client knows about the cluster: its nodes, topics and coordinators. */
export class MetadataCache {
  readonly #engine: ClusterEngine;
  #clusterId: string | null = null;
  #controllerId = -1;
  #generation = 0;
  #bootstrapNodes: readonly Node[] = [];
  #nodes: readonly Node[] = [];
  #nodesById: ReadonlyMap<number, Node> = new Map();
  readonly #topics = new Map<string, TopicMetadata>();
  /** An earlier copy of `#topics`. Views share it, and copy only the topics that differ from it. */
  #sharedTopics: ReadonlyMap<string, TopicMetadata> = new Map();
  readonly #unsharedTopics = new Map<string, TopicMetadata | undefined>();
  /** Topics that now return an error, kept so that their leader epochs cannot go back. */
  readonly #failedTopics = new Map<string, TopicMetadata>();
  /** The error codes of topics, and the generation that reported each. */
  readonly #topicErrors = new Map<string, { errorCode: number; generation: number }>();
  /** How many responses in a row have had lower leader epochs for a cached topic. */
  readonly #staleCounts = new WeakMap<TopicMetadata, number>();
  /** The names in `#topics` by topic ID, computed on first use. */
  #topicNames: ReadonlyMap<string, string> | undefined;
  /** The topics that a rebootstrap has discarded, for the next `topicsChanged` event. */
  readonly #discardedTopics = new Set<string>();
  /** Node IDs by coordinator key, oldest first. */
  readonly #coordinators = new Map<string, number>();

  constructor(engine: ClusterEngine) {
    this.#engine = engine;
    this.reset();
  }

  /** Discards everything except the bootstrap addresses, the cluster ID and the generation. */
  reset(): void {
    this.#controllerId = -1;
    this.#bootstrapNodes = this.#engine.settings.bootstrapAddresses
      .map(({ host, port }, index) => new Node(-1 - index, host, port));
    this.#nodes = [];
    this.#nodesById = new Map();
    for (const name of this.#listTopicNames()) this.#discardedTopics.add(name);
    this.#topics.clear();
    this.#publishTopics(this.#discardedTopics);
    this.#topicNames = undefined;
    this.#failedTopics.clear();
    this.#topicErrors.clear();
    this.#coordinators.clear();
  }

  get clusterId(): string | null {
    return this.#clusterId;
  }

  get controllerId(): number {
    return this.#controllerId;
  }

  /** The number of updates so far. */
  get generation(): number {
    return this.#generation;
  }

  /** Whether only the bootstrap addresses are known. */
  get isBootstrapping(): boolean {
    return this.#nodes.length === 0;
  }

  get bootstrapNodes(): readonly Node[] {
    return this.#bootstrapNodes;
  }

  /** The nodes of the latest update, in the order of the response. */
  get nodes(): readonly Node[] {
    return this.#nodes;
  }

  /** The nodes that can serve a request for any node. */
  get knownNodes(): readonly Node[] {
    return this.isBootstrapping ? this.#bootstrapNodes : this.#nodes;
  }

  findNode(id: number): Node | undefined {
    return id < 0 ? this.#bootstrapNodes[-1 - id] : this.#nodesById.get(id);
  }

  /** Returns "node 3", or "host:port" for a bootstrap address, with the node that advertises it. */
  describeNode(id: number): string {
    const server = id < 0 && this.findNode(id);
    if (!server) return `node ${id}`;
    const { host, port } = server;
    const [node, other] = this.nodes.filter((it) => it.host === host && it.port === port);
    return `${host}:${port}${node && !other ? ` (the address of node ${node.id})` : ""}`;
  }

  hasTopic(name: string): boolean {
    return this.#topics.has(name);
  }

  findTopicId(name: string): string | undefined {
    return this.#topics.get(name)?.topicId;
  }

  findTopicName(topicId: string): string | undefined {
    return (this.#topicNames ??= indexTopicNames([...this.#topics.values()])).get(topicId);
  }

  findPartition(topic: string, partition: number): ClusterPartition | undefined {
    return findPartition(this.#topics.get(topic), partition);
  }

  /** Returns the error code of a topic, if an update after `afterGeneration` has reported one. */
  findTopicError(name: string, afterGeneration: number = -1): number | undefined {
    const error = this.#topicErrors.get(name);
    return error && error.generation > afterGeneration ? error.errorCode : undefined;
  }

  /** Returns the error code that explains why a partition has no usable leader, if there is one. */
  findLeaderError(topic: string, partition: number): number | undefined {
    const known = this.#topics.get(topic);
    if (!known) return this.findTopicError(topic);
    if (!findPartition(known, partition)) return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    return known.errorCodes.get(partition);
  }

  /** Replaces the nodes, and emits `nodesChanged` and `podChanged`. `nodes` must not be empty. */
  updateNodes({ clusterId, controllerId, nodes }: MetadataUpdate): NodeChanges {
    this.#clusterId = clusterId ?? this.#clusterId;
    this.#controllerId = controllerId;
    this.#generation++;
    const changes = this.#replaceNodes(nodes);
    const hasPods = nodes.some(({ pod }) => pod !== null);
    for (const { nodeId, pod } of nodes) {
      const node = this.#nodesById.get(nodeId)!;
      if (!node.updatePod(pod, hasPods, this.#engine.nowMs)) continue;
      if (node.podConfidence === "stale") this.#engine.wakeBy("podExpiry", this.#podExpiryMs(node));
      this.#emitPodChanged(node);
    }
    return changes;
  }

  #replaceNodes(nodes: readonly ClusterNode[]): NodeChanges {
    const generation = this.#generation;
    const previous = this.#nodesById;
    const added: number[] = [];
    const moved: number[] = [];
    this.#nodes = nodes.map(({ nodeId, host, port, rack }) => {
      const known = previous.get(nodeId);
      if (!known) added.push(nodeId);
      else if (port !== known.port || !isSameHost(host, known.host)) moved.push(nodeId);
      return Object.assign(known ?? new Node(nodeId, host, port), { host, port, rack });
    });
    this.#nodesById = new Map(this.#nodes.map((node) => [node.id, node]));
    const removed = [...previous.keys()].filter((id) => !this.#nodesById.has(id));
    for (const id of removed) this.invalidateCoordinatorsAt(id);
    if (added.length + moved.length + removed.length > 0) {
      this.#engine.emit({ type: "nodesChanged", generation, added, moved, removed });
    }
    return { moved, removed };
  }

  /** Drops the pods that no response has listed for twice `metadataMaxAgeMs`. */
  expireStalePods(): void {
    for (const node of this.#nodes) {
      if (node.podConfidence !== "stale") continue;
      if (this.#podExpiryMs(node) > this.#engine.nowMs) {
        this.#engine.wakeBy("podExpiry", this.#podExpiryMs(node));
      } else {
        node.clearPod();
        this.#emitPodChanged(node);
      }
    }
  }

  #podExpiryMs(node: Node): number {
    return node.podSeenMs + Math.max(2 * this.#engine.settings.metadataMaxAgeMs, 1);
  }

  #emitPodChanged({ id, pod, podConfidence }: Node): void {
    this.#engine.emit({ type: "podChanged", nodeId: id, pod, confidence: podConfidence });
  }

  /**
   * Merges the topics of a response, and emits `topicsChanged`. `hasChanged` is whether a topic
   * appeared, disappeared or was recreated, or a leader epoch increased. `isStale` is whether an
   * older leader was ignored.
   *
   * @param isFull Whether the request listed every topic in use, so that others can be dropped.
   */
  updateTopics(
    { topics, failedTopics }: MetadataUpdate,
    isFull: boolean,
  ): { hasChanged: boolean; isStale: boolean } {
    const listed = new Set(topics.map(({ name }) => name));
    const affected = new Set([
      ...listed,
      ...failedTopics.keys(),
      ...isFull ? this.#listTopicNames() : [],
    ]);
    const before = [...affected].map((name) => ({
      name,
      topic: this.#topics.get(name),
      errorCode: this.findTopicError(name),
    }));
    let hasChanged = false;
    let isStale = false;
    this.#topicNames = undefined;
    if (isFull) this.#topicErrors.clear();
    for (const topic of topics) {
      const known = this.#topics.get(topic.name) ?? this.#failedTopics.get(topic.name);
      this.#failedTopics.delete(topic.name);
      this.#topicErrors.delete(topic.name);
      if (known?.topicId !== topic.topicId) {
        this.#topics.set(topic.name, topic);
        hasChanged = true;
        continue;
      }
      const staleCount = (this.#staleCounts.get(known) ?? 0) + 1;
      const { withTopicId, withoutTopicId } = RESPONSES_TO_LOWER_EPOCH;
      const isBelieved = staleCount >= (topic.topicId === ZERO_UUID ? withoutTopicId : withTopicId);
      const merged = { ...topic };
      merged.partitions = topic.partitions.map((partition) => {
        const old = findPartition(known, partition.partition);
        const oldEpoch = old?.leaderEpoch ?? -1;
        hasChanged ||= partition.leaderEpoch > oldEpoch;
        if (partition.leaderEpoch < 0 || partition.leaderEpoch >= oldEpoch || isBelieved) {
          return partition;
        }
        // A broker that lags behind must not take the client back to an earlier leader (KIP-320).
        this.#staleCounts.set(merged, staleCount);
        isStale = true;
        return old!;
      });
      this.#topics.set(topic.name, merged);
    }
    for (const [name, errorCode] of failedTopics) {
      this.#topicErrors.set(name, { errorCode, generation: this.#generation });
      const known = this.#topics.get(name);
      // Without a topic ID, a recreated topic could not be distinguished from the old one.
      if (known && known.topicId !== ZERO_UUID) this.#failedTopics.set(name, known);
    }
    for (const name of (isFull ? this.#topics : failedTopics).keys()) {
      if (!listed.has(name) && this.#topics.delete(name)) hasChanged = true;
    }
    this.#publishTopics(affected);
    const changed = before.filter(({ name, topic, errorCode }) =>
      errorCode !== this.findTopicError(name) || !hasSameLeaders(topic, this.#topics.get(name))
    );
    this.#emitTopicsChanged([...this.#discardedTopics, ...changed.map(({ name }) => name)]);
    this.#discardedTopics.clear();
    return { hasChanged, isStale };
  }

  /**
   * Applies the leaders that a response names (KIP-951) if they are newer than the cached ones, and
   * their addresses. Returns `undefined` if nothing has changed.
   */
  updateLeaders(
    results: readonly PartitionResult[],
    endpoints: readonly ClusterNode[],
  ): NodeChanges | undefined {
    const changed = new Map<string, Map<number, ClusterPartition>>();
    const leaders = new Set<ClusterNode>();
    for (const { topic, topicId, partition, leaderId, leaderEpoch } of results) {
      const old = this.findPartition(topic, partition);
      if (!old || leaderEpoch <= old.leaderEpoch || topicId !== this.findTopicId(topic)) continue;
      const endpoint = endpoints.find(({ nodeId }) => nodeId === leaderId);
      if (endpoint) leaders.add(endpoint);
      else if (!this.#nodesById.has(leaderId)) continue;
      const partitions = changed.get(topic) ?? new Map();
      changed.set(topic, partitions.set(partition, { ...old, leaderId, leaderEpoch }));
    }
    if (changed.size === 0) return undefined;
    // Views share the cached topics, so they are replaced instead of modified.
    for (const [name, updated] of changed) {
      const topic = this.#topics.get(name)!;
      this.#topics.set(name, {
        ...topic,
        partitions: topic.partitions.map((old) => updated.get(old.partition) ?? old),
        errorCodes: new Map([...topic.errorCodes].filter(([index]) => !updated.has(index))),
      });
    }
    this.#publishTopics(changed.keys());
    const nodes = [...this.#nodes.map((node) => node.toClusterNode()), ...leaders];
    const changes = this.#replaceNodes([...new Map(nodes.map((it) => [it.nodeId, it])).values()]);
    this.#emitTopicsChanged([...changed.keys()]);
    return changes;
  }

  /**
   * Shows the new state of these topics to later views. On average, a view copies √n of n topics.
   */
  #publishTopics(names: Iterable<string>): void {
    for (const name of names) this.#unsharedTopics.set(name, this.#topics.get(name));
    if (this.#unsharedTopics.size ** 2 <= this.#topics.size) return;
    this.#sharedTopics = new Map(this.#topics);
    this.#unsharedTopics.clear();
  }

  #listTopicNames(): string[] {
    return [...this.#topics.keys(), ...this.#topicErrors.keys()];
  }

  #emitTopicsChanged(names: readonly string[]): void {
    if (names.length === 0) return;
    this.#engine.emit({ type: "topicsChanged", topics: [...new Set(names)].sort() });
  }

  /** Drops the leader epochs kept for failed topics that are no longer in use. */
  pruneFailedTopics(isInUse: (topic: string) => boolean): void {
    for (const name of this.#failedTopics.keys()) {
      if (!isInUse(name)) this.#failedTopics.delete(name);
    }
  }

  invalidateController(): void {
    this.#controllerId = -1;
  }

  /** Returns the node ID of a coordinator, if it is cached. */
  findCoordinator(route: CoordinatorRoute): number | undefined {
    return this.#coordinators.get(toCoordinatorKey(route));
  }

  /** Caches a coordinator, and evicts the oldest one if the cache is full. */
  setCoordinator(route: CoordinatorRoute, nodeId: number): void {
    this.invalidateCoordinator(route);
    this.#coordinators.set(toCoordinatorKey(route), nodeId);
    const [oldest] = this.#coordinators.keys();
    if (this.#coordinators.size > MAX_COORDINATORS) this.#coordinators.delete(oldest!);
  }

  /** Drops the cached coordinator of `route`. Does nothing for other kinds of route. */
  invalidateCoordinator(route: Route): void {
    if (typeof route === "object" && "coordinator" in route) {
      this.#coordinators.delete(toCoordinatorKey(route));
    }
  }

  invalidateCoordinatorsAt(nodeId: number): void {
    for (const [key, id] of this.#coordinators) {
      if (id === nodeId) this.#coordinators.delete(key);
    }
  }

  createView(): ClusterView {
    const nodes = this.#nodes.map((node) => node.toClusterNode())
      .sort((a, b) => a.nodeId - b.nodeId);
    const pods = new Map(
      this.#nodes.map(({ id, pod, podConfidence }) => [id, { pod, confidence: podConfidence }]),
    );
    const [shared, unshared] = [this.#sharedTopics, new Map(this.#unsharedTopics)];
    const find = (topic: string) => (unshared.has(topic) ? unshared : shared).get(topic);
    const list = () => [...new Map([...shared, ...unshared]).values()].filter((it) => !!it);
    const errors = new Map(this.#topicErrors);
    let sorted: readonly string[] | undefined;
    let names: ReadonlyMap<string, string> | undefined;
    const partitionsOf = (topic: string) => find(topic)?.partitions ?? [];
    return {
      clusterId: this.#clusterId,
      controllerId: this.#controllerId,
      generation: this.#generation,
      nodes,
      get topics() {
        return sorted ??= list().map(({ name }) => name).sort();
      },
      topicIdOf: (topic) => find(topic)?.topicId,
      topicNameOf: (topicId) => (names ??= indexTopicNames(list())).get(topicId),
      errorCodeOf: (topic) => errors.get(topic)?.errorCode,
      partitionsOf,
      nodesByPod: () => groupByPod(nodes.map(({ pod, nodeId }) => [pod, nodeId])),
      podOf: (nodeId) => pods.get(nodeId) ?? { pod: null, confidence: "none" },
      partitionsByPod: (topic) =>
        groupByPod(
          partitionsOf(topic)
            .map(({ leaderId, partition }) => [pods.get(leaderId)?.pod ?? null, partition]),
        ),
      podOfLeader: (topic, partition) =>
        pods.get(findPartition(find(topic), partition)?.leaderId ?? -1)?.pod,
    };
  }
}

export function toCoordinatorKey({ coordinator, key }: CoordinatorRoute): string {
  return `${coordinator} ${key}`;
}

function indexTopicNames(topics: readonly TopicMetadata[]): Map<string, string> {
  const names = new Map(topics.map(({ topicId, name }) => [topicId, name]));
  names.delete(ZERO_UUID); // Brokers before Kafka 2.8 have no topic IDs.
  return names;
}

/** Returns whether two states of a topic have the same ID, partitions, leaders and leader epochs. */
function hasSameLeaders(
  first: TopicMetadata | undefined,
  second: TopicMetadata | undefined,
): boolean {
  if (!first || !second) return first === second;
  return first.topicId === second.topicId && first.partitions.length === second.partitions.length &&
    first.partitions.every(({ partition, leaderId, leaderEpoch }, index) => {
      const other = second.partitions[index]!;
      return partition === other.partition && leaderId === other.leaderId &&
        leaderEpoch === other.leaderEpoch;
    });
}

/** Finds a partition by binary search, because a response need not list every partition index. */
function findPartition(
  topic: TopicMetadata | undefined,
  index: number,
): ClusterPartition | undefined {
  const partitions = topic?.partitions ?? [];
  let low = 0;
  for (let high = partitions.length; low < high;) {
    const middle = low + high >> 1;
    if (partitions[middle]!.partition < index) low = middle + 1;
    else high = middle;
  }
  return partitions[low]?.partition === index ? partitions[low] : undefined;
}

/** Compares two hosts, and ignores differences in spelling, such as case or a trailing dot. */
function isSameHost(first: string, second: string): boolean {
  return first === second ||
    describeHost(first).canonicalHost === describeHost(second).canonicalHost;
}

function groupByPod(
  entries: readonly (readonly [pod: string | null, member: number])[],
): Map<string | null, number[]> {
  const groups = [...groupBy(entries, ([pod]) => pod)];
  return new Map(groups.map(([pod, group]) => [pod, group.map(([, member]) => member)]));
}
