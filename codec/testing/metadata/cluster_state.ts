import { Isolation, type PlacementRules } from "../../proposals/pods/isolation.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { ConfigResourceType, ConfigSource, CoordinatorType } from "../../protocol/enums.ts";
import type { DeleteAclsResponseMatchingAcl } from "../../protocol/messages/delete-acls.ts";
import { randomUuid } from "../../protocol/uuids.ts";
import { formatUuid } from "../../protocol/wire/uuid.ts";
import { ChangeNotifier } from "../session/change_notifier.ts";
import { Quotas } from "../session/quotas.ts";
import { ShareSessions } from "../session/share_sessions.ts";
import type { ClientConfigStore } from "../configs/client_config_store.ts";
import { ConfigStore } from "../configs/config_store.ts";
import { FaultQueue } from "../faults/faults.ts";
import { GroupCoordinator } from "../groups/group_coordinator.ts";
import { OffsetStore } from "../groups/offset_store.ts";
import { applyRetention } from "../log/log_cleaner.ts";
import { PartitionLog } from "../log/partition_log.ts";
import { FakeTransactionCoordinator } from "../transactions/transaction_coordinator.ts";
import {
  applyPartitionChange,
  type FakePartition,
  type FakeTopic,
  type FakeTopicInit,
  type PartitionChange,
} from "./topic.ts";

const DEFAULT_MAX_LOG_BYTES = 256 << 20;
/** The limit on all partitions. Without it, Metadata requests alone could fill the memory. */
export const MAX_PARTITIONS = 50_000;

/**
 * A broker as the cluster's metadata describes it. Tests can modify it at any time.
 *
 * @experimental
 */
export interface FakeNode {
  /** The `node.id`. */
  readonly nodeId: number;
  /** The advertised host. */
  host: string;
  /** The advertised port. */
  port: number;
  /** The rack, or `null`. */
  rack: string | null;
  /**
   * The pod (KIP-1095), or `null`.
   *
   * @experimental
   */
  pod: string | null;
  /** Whether the broker is fenced. Metadata responses omit fenced brokers. */
  isFenced: boolean;
}

/** An access control entry and the resource pattern that it applies to. */
export type Acl = Omit<DeleteAclsResponseMatchingAcl, keyof ApiError | "unknownTaggedFields">;

export type FakeNodeInit = Parameters<ClusterState["addNode"]>[0];

/**
 * Changes the metadata of a cluster that has a controller, by way of the metadata log.
 *
 * @internal
 */
export interface MetadataWriter {
  addNode(init: FakeNodeInit): FakeNode;
  validatePlacement(init: FakeTopicInit): PlacementFailure | undefined;
  createTopic(init: FakeTopicInit): FakeTopic;
  addPartitions(init: FakeTopicInit, validateOnly: boolean): ApiError | undefined;
  changePartition(topic: FakeTopic, partition: FakePartition, change: PartitionChange): void;
  deleteTopic(topic: FakeTopic): void;
}

/** Why replicas cannot be placed. */
export type PlacementFailure = ApiError & { readonly errorMessage: string };

/** An error as a response reports it. */
export interface ApiError {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

/**
 * The nodes, topics and configs that the brokers of one cluster share. Without a controller, leaders
 * change only when a test changes them.
 *
 * This class is experimental, but the members that `FakeCluster` inherits from it are stable there,
 * unless they have the tag themselves.
 *
 * @experimental
 */
export class ClusterState {
  /** The cluster ID. */
  readonly clusterId: string;
  /**
   * The metadata of all brokers, including fenced ones, keyed by node ID.
   *
   * @experimental
   */
  readonly nodes: Map<number, FakeNode> = new Map();
  /** The configs of topics, brokers and other resources. Only `set` is stable. */
  readonly configs: ConfigStore = new ConfigStore();
  /** The committed offsets of consumer groups. Only `get`, `list` and `commit` are stable. */
  readonly offsets: OffsetStore = new OffsetStore();
  /**
   * The limit on the memory for the records of all topics, in bytes.
   *
   * @experimental
   */
  maxLogBytes: number = DEFAULT_MAX_LOG_BYTES;
  /** @internal */
  readonly groups: GroupCoordinator = new GroupCoordinator(
    this.offsets,
    this.configs,
    (groupId) => this.findCoordinator(groupId)?.nodeId,
  );
  /** @internal */
  readonly shareSessions: ShareSessions = new ShareSessions(this);
  /** @internal */
  readonly quotas: Quotas = new Quotas();
  /** @internal */
  readonly transactions: FakeTransactionCoordinator = new FakeTransactionCoordinator(this.offsets);
  /**
   * The brokers that were chosen as coordinators, keyed by group ID or transactional ID.
   *
   * @internal
   */
  readonly coordinatorIds: Map<string, number> = new Map();
  /** @internal */
  readonly changes: ChangeNotifier = new ChangeNotifier();
  /**
   * The faults that apply to whichever node receives the request.
   *
   * @internal
   */
  readonly faults: FaultQueue = new FaultQueue();
  /**
   * The ACLs, keyed by all their fields.
   *
   * @internal
   */
  readonly acls: Map<string, Acl> = new Map();
  /**
   * Set by `enableClientConfigs()`.
   *
   * @internal
   */
  clientConfigs: { readonly store: ClientConfigStore; readonly resourceType: number } | undefined;
  /**
   * Set by the first controller.
   *
   * @internal
   */
  writer: MetadataWriter | undefined;
  /** Keyed by the result of `normalizeTopicName()`. */
  readonly #topics = new Map<string, FakeTopic>();
  readonly #topicsById = new Map<string, FakeTopic>();
  readonly #idPrefix: string;
  #controllerId: number | undefined;
  #generatedTopicIds = 0;
  #partitionCount = 0;
  /** An upper bound on the size of all logs. It is recomputed when it exceeds `maxLogBytes`. */
  #maxStoredBytes = 0;

  /** Creates an empty cluster. `seed` decides the IDs that are otherwise random. */
  constructor(
    { clusterId, seed }: {
      readonly clusterId?: string | undefined;
      readonly seed?: number | undefined;
    } = {},
  ) {
    // Clients tell a cluster or a topic from its successor only by the ID.
    this.#idPrefix = seed?.toString(36) ?? randomUuid().slice(0, 12);
    this.clusterId = clusterId ?? createUuid(this.#idPrefix, 0);
  }

  /**
   * The node ID that brokers report as the controller. Default: the lowest live ID, or -1.
   *
   * @experimental
   */
  get controllerId(): number {
    return this.#controllerId ?? this.liveNodes[0]?.nodeId ?? -1;
  }

  set controllerId(nodeId: number) {
    this.#controllerId = nodeId;
  }

  /**
   * The metadata of the brokers that are not fenced, sorted by node ID.
   *
   * @experimental
   */
  get liveNodes(): readonly FakeNode[] {
    return [...this.nodes.values()]
      .filter(({ isFenced }) => !isFenced)
      .sort((a, b) => a.nodeId - b.nodeId);
  }

  /**
   * The topics, in order of creation.
   *
   * @experimental
   */
  get topics(): readonly FakeTopic[] {
    return [...this.#topics.values()];
  }

  /**
   * Returns the topic with this name.
   *
   * @experimental
   */
  topic(name: string): FakeTopic | undefined {
    const topic = this.findCollidingTopic(name);
    return topic?.name === name ? topic : undefined;
  }

  /**
   * Returns the topic whose name differs from this one at most in `.` and `_`. Kafka cannot have both.
   *
   * @internal
   */
  findCollidingTopic(name: string): FakeTopic | undefined {
    return this.#topics.get(normalizeTopicName(name));
  }

  /**
   * Returns the topic with this ID.
   *
   * @experimental
   */
  topicById(topicId: string): FakeTopic | undefined {
    return this.#topicsById.get(topicId);
  }

  /**
   * Adds a node to the metadata without starting a broker, replacing any node with the same ID. In
   * a cluster with a controller, the node is listed only after it has registered.
   *
   * @experimental
   */
  addNode(
    init: Pick<FakeNode, "nodeId"> & { [Name in keyof FakeNode]?: FakeNode[Name] | undefined },
  ): FakeNode {
    if (this.writer) return this.writer.addNode(init);
    const node = createNode(init);
    this.nodes.set(node.nodeId, node);
    return node;
  }

  /**
   * Creates a topic.
   *
   * @throws {RangeError} If the topic exists, or its replicas cannot be placed.
   * @throws {OptionsError} If a config is unknown or invalid.
   */
  createTopic(init: FakeTopicInit): FakeTopic {
    this.#checkTopicIsNew(init.name);
    if (this.writer) {
      rejectTopic(init, this.#validateCapacity(init));
      return this.writer.createTopic(init);
    }
    // A cluster without brokers is still being set up, so its topics are checked on first use.
    if (this.nodes.size > 0) rejectTopic(init, this.#validateHosts(init));
    return this.insertTopic(init);
  }

  /**
   * Adds the partitions that `init` describes to an existing topic, or returns why it cannot.
   *
   * @internal
   */
  addPartitions(init: FakeTopicInit, validateOnly: boolean): ApiError | undefined {
    if (this.writer) {
      return this.#validateCapacity(init) ?? this.writer.addPartitions(init, validateOnly);
    }
    const error = this.validatePlacement(init);
    if (error || validateOnly) return error;
    const topic = this.topic(init.name)!;
    const rules = this.configs.getPlacementRules();
    for (const replicas of this.#assignReplicas(init, rules, topic.partitions.length)) {
      this.insertPartition(topic, replicas);
    }
    this.changes.notify();
    return undefined;
  }

  /** @internal */
  changePartition(topic: FakeTopic, partition: FakePartition, change: PartitionChange): void {
    if (this.writer) return this.writer.changePartition(topic, partition, change);
    applyPartitionChange(partition, change);
    this.changes.notify();
  }

  /** Deletes a topic with its records, configs and offsets. Returns `false` if it does not exist. */
  deleteTopic(name: string): boolean {
    const topic = this.topic(name);
    if (!topic) return false;
    if (this.writer) this.writer.deleteTopic(topic);
    else this.removeTopic(topic);
    return true;
  }

  /**
   * Returns whether the records are within `maxLogBytes`. If not, it first applies retention.
   *
   * @internal
   */
  hasFreeSpace(): boolean {
    if (this.#maxStoredBytes < this.maxLogBytes) return true;
    this.#maxStoredBytes = 0;
    for (const { name, partitions } of this.topics) {
      for (const { log } of partitions) {
        applyRetention(log, this.configs.topic(name), Date.now());
        log.producers.forgetBefore(log.startOffset);
        this.#maxStoredBytes += log.sizeBytes;
      }
    }
    return this.#maxStoredBytes < this.maxLogBytes;
  }

  /**
   * Returns the error that CreateTopics reports if the topic's replicas cannot be placed.
   *
   * @experimental
   */
  validatePlacement(init: FakeTopicInit): { errorCode: number; errorMessage: string } | undefined {
    const { assignments, replicationFactor = 1 } = init;
    const replicaCount = assignments?.[0]?.length ?? replicationFactor;
    return this.#validateCapacity(init) ??
      (this.writer
        ? this.writer.validatePlacement(init)
        : validateReplicationFactor(replicaCount, this.liveNodes.length) ??
          this.#validateHosts(init, this.topic(init.name)?.partitions.length));
  }

  /**
   * Returns the live broker that coordinates a group ID or transactional ID.
   *
   * @param keyType 0 for a group, which is the default, or 1 for a transactional ID.
   * @experimental
   */
  findCoordinator(key: string, keyType?: number): FakeNode | undefined {
    let hash = 0; // Java's String.hashCode(), as in Kafka.
    for (let i = 0; i < key.length; i++) hash = Math.imul(hash, 31) + key.charCodeAt(i) | 0;
    // Fenced brokers are counted, so that a failure moves only the keys of the failed broker.
    const nodes = [...this.nodes.values()].sort((a, b) => a.nodeId - b.nodeId);
    const chosen = this.nodes.get(this.coordinatorIds.get(key) ?? -1);
    // The replication configs of the internal topics apply only if set, because Kafka's defaults
    // need three brokers.
    const getConfig = (name: string, unset: number) => {
      const { source, value } = this.configs.getBrokerSynonyms(name, nodes[0]?.nodeId)[0]!;
      return source === ConfigSource.DEFAULT_CONFIG ? unset : Number(value);
    };
    const isTransaction = keyType === CoordinatorType.TRANSACTION;
    const prefix = isTransaction ? "transaction.state.log" : "offsets.topic";
    const factor = getConfig(`${prefix}.replication.factor`, nodes.length);
    const minIsr = isTransaction ? Math.min(factor, getConfig(`${prefix}.min.isr`, 1)) : 1;
    const first = (hash & 0x7fffffff) % nodes.length;
    const isr = [...new Set([...chosen ? [chosen] : [], ...nodes.slice(first), ...nodes])]
      .slice(0, factor)
      .filter(({ isFenced }) => !isFenced);
    return factor <= nodes.length && isr.length >= minIsr ? isr[0] : undefined;
  }

  // The next three methods bypass the writer, which calls them when it replays its log.

  /** @internal */
  insertTopic(init: FakeTopicInit): FakeTopic {
    const { name, topicId = this.nextTopicId(), isInternal = false, configs = {} } = init;
    this.#checkTopicIsNew(name);
    this.configs.set(ConfigResourceType.TOPIC, name, configs);
    this.#partitionCount += countPartitions(init);
    // Replicas are assigned on first use, but a later change of the configs must not affect them.
    const rules = this.configs.getPlacementRules();
    let partitions: FakePartition[] | undefined;
    const createPartitions = () => {
      rejectTopic(init, this.#validateHosts(init, 0, rules));
      return this.#assignReplicas(init, rules).map((ids, i) => this.#createPartition(ids, i));
    };
    const topic: FakeTopic = {
      name,
      topicId,
      isInternal,
      get partitions() {
        return partitions ??= createPartitions();
      },
    };
    this.#topics.set(normalizeTopicName(name), topic);
    this.#topicsById.set(topicId, topic);
    return topic;
  }

  /** @internal */
  insertPartition({ partitions }: FakeTopic, replicas: readonly number[]): void {
    (partitions as FakePartition[]).push(this.#createPartition(replicas, partitions.length));
    this.#partitionCount++;
  }

  /** @internal */
  removeTopic({ name, topicId, partitions }: FakeTopic): void {
    this.configs.delete(ConfigResourceType.TOPIC, name);
    this.offsets.deleteTopic(name);
    this.changes.notify();
    this.#partitionCount -= partitions.length;
    this.#topicsById.delete(topicId);
    this.#topics.delete(normalizeTopicName(name));
  }

  /** @internal */
  nextTopicId(): string {
    return createUuid(this.#idPrefix, ++this.#generatedTopicIds);
  }

  #createPartition(replicas: readonly number[], index: number): FakePartition {
    const log: PartitionLog = new PartitionLog((addedBytes) => {
      this.#maxStoredBytes += addedBytes;
      this.changes.notify(log);
    });
    return {
      index,
      log,
      leaderId: replicas[0] ?? -1,
      leaderEpoch: 0,
      replicas,
      isr: replicas,
      addingReplicas: [],
      removingReplicas: [],
      eligibleLeaderReplicas: [],
      lastKnownElr: [],
      replicaEndOffsets: new Map(),
      heldFollowers: new Map(),
    };
  }

  #validateCapacity(init: FakeTopicInit): PlacementFailure | undefined {
    if (this.#partitionCount + countPartitions(init) <= MAX_PARTITIONS) return undefined;
    const errorMessage = `The fake cluster is limited to ${MAX_PARTITIONS} partitions.`;
    return { errorCode: ErrorCode.POLICY_VIOLATION, errorMessage };
  }

  /** Fails if a partition has fewer brokers to choose from than replicas, as in a small pod. */
  #validateHosts(
    init: FakeTopicInit,
    start = 0,
    rules = this.configs.getPlacementRules(),
  ): PlacementFailure | undefined {
    const { assignments, replicationFactor = 1 } = init;
    if (assignments) return undefined;
    const placed = this.#assignReplicas(init, rules, start);
    const i = placed.findIndex(({ length }) => length < replicationFactor);
    if (i < 0) return undefined;
    const reason = `Only ${placed[i]!.length} broker(s) can host partition ${start + i}.`;
    return createReplicationError(replicationFactor, reason);
  }

  #checkTopicIsNew(name: string): void {
    const other = this.findCollidingTopic(name);
    if (!other) return;
    const reason = other.name === name ? "it already exists" : `it collides with "${other.name}"`;
    throw new RangeError(`Cannot create topic "${name}": ${reason}.`);
  }

  /** Assigns replicas round-robin within their pods, unless the topic has manual assignments. */
  #assignReplicas(
    init: FakeTopicInit,
    rules: PlacementRules,
    start = 0,
  ): readonly (readonly number[])[] {
    const { assignments, partitions = 1, replicationFactor = 1 } = init;
    if (assignments) return assignments;
    const brokers = this.liveNodes.map(({ nodeId: id, pod }) => ({ id, pod }));
    const isolation = new Isolation(brokers, rules);
    // Each pod counts its own turns. If a pod of two brokers gets every second partition, going by
    // the partition index would always choose the same leader.
    const turns = new Map<string | null, number>();
    const placed: number[][] = [];
    for (let index = 0; index < start + partitions; index++) {
      const { home } = isolation.findHome(index);
      const turn = turns.get(home) ?? 0;
      turns.set(home, turn + 1);
      if (index < start) continue;
      const hosts = isolation.listHosts(home);
      const length = Math.min(replicationFactor, hosts.length);
      placed.push(Array.from({ length }, (_, i) => hosts[(turn + i) % hosts.length]!.id));
    }
    return placed;
  }
}

function rejectTopic({ name }: FakeTopicInit, error: PlacementFailure | undefined): void {
  if (error) throw new RangeError(`Cannot create topic "${name}": ${error.errorMessage}`);
}

function countPartitions({ assignments, partitions = 1 }: FakeTopicInit): number {
  return assignments?.length ?? partitions;
}

function normalizeTopicName(name: string): string {
  return name.replaceAll(".", "_");
}

export function createNode(init: FakeNodeInit): FakeNode {
  const { nodeId, host = "localhost", port = 9092, rack = null, pod = null } = init;
  return { nodeId, host, port, rack, pod, isFenced: init.isFenced ?? false };
}

/** Returns a deterministic UUID made of a prefix of up to 12 bytes and a number. */
export function createUuid(prefix: string, number: number): string {
  const bytes = new Uint8Array(16);
  bytes.set(new TextEncoder().encode(prefix));
  new DataView(bytes.buffer).setInt32(12, number);
  return formatUuid(bytes, 0);
}

export function validateReplicationFactor(
  replicationFactor: number,
  brokerCount: number,
): PlacementFailure | undefined {
  if (replicationFactor >= 1 && replicationFactor <= brokerCount) return undefined;
  return createReplicationError(
    replicationFactor,
    `The target replication factor of ${replicationFactor} cannot be reached because only ` +
      `${brokerCount} broker(s) are registered.`,
  );
}

export function createReplicationError(
  replicationFactor: number,
  reason: string,
): PlacementFailure {
  return {
    errorCode: ErrorCode.INVALID_REPLICATION_FACTOR,
    errorMessage: `Unable to replicate the partition ${replicationFactor} time(s): ${reason}`,
  };
}
