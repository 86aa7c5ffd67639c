import { ConfigResourceType } from "../../protocol/enums.ts";
import { INTERNAL_TOPICS, isInternalTopic } from "../../protocol/internal_topics.ts";
import { AbortTransactionRecordCodec } from "../../protocol/messages/abort-transaction-record.ts";
import { BeginTransactionRecordCodec } from "../../protocol/messages/begin-transaction-record.ts";
import { BrokerRegistrationChangeRecordCodec } from "../../protocol/messages/broker-registration-change-record.ts";
import { ConfigRecordCodec } from "../../protocol/messages/config-record.ts";
import { EndTransactionRecordCodec } from "../../protocol/messages/end-transaction-record.ts";
import { FeatureLevelRecordCodec } from "../../protocol/messages/feature-level-record.ts";
import { FenceBrokerRecordCodec } from "../../protocol/messages/fence-broker-record.ts";
import { PartitionChangeRecordCodec } from "../../protocol/messages/partition-change-record.ts";
import { PartitionRecordCodec } from "../../protocol/messages/partition-record.ts";
import { RegisterBrokerRecordCodec } from "../../protocol/messages/register-broker-record.ts";
import { RemoveTopicRecordCodec } from "../../protocol/messages/remove-topic-record.ts";
import { TopicRecordCodec } from "../../protocol/messages/topic-record.ts";
import { UnfenceBrokerRecordCodec } from "../../protocol/messages/unfence-broker-record.ts";
import { UnregisterBrokerRecordCodec } from "../../protocol/messages/unregister-broker-record.ts";
import { encodeMetadataRecord, readMetadataFrame } from "../../protocol/records/metadata_record.ts";
import type { MessageCodec } from "../../protocol/wire/api.ts";
import {
  type ApiError,
  type ClusterState,
  createNode,
  type FakeNode,
  type FakeNodeInit,
  type MetadataWriter,
  type PlacementFailure,
} from "../metadata/cluster_state.ts";
import { KRAFT_VERSION } from "../metadata/features.ts";
import { validateConfigs } from "../configs/config_store.ts";
import {
  applyPartitionChange,
  type FakePartition,
  type FakeTopic,
  type FakeTopicInit,
  type PartitionChange,
} from "../metadata/topic.ts";
import { type LoggedRecord, Quorum } from "./quorum.ts";
import {
  encodePartitionChange,
  encodePartitionRecords,
  encodeTopicRecords,
  getDefaultDirectory,
  NO_LEADER_CHANGE,
} from "./records.ts";
import type { Registration } from "./registration.ts";
import type { Placement, TopicPlacer } from "./topic_placer.ts";

/**
 * What the controllers of a cluster share. Every change is first written to the metadata log and
 * then replayed from it, so the log and the cluster cannot disagree.
 */
export class ControllerState implements MetadataWriter {
  readonly cluster: ClusterState;
  readonly quorum: Quorum;
  readonly registrations: Map<number, Registration> = new Map();
  /** The broker epoch of each broker that has sent a heartbeat and has not timed out. */
  readonly sessions: Map<number, bigint> = new Map();
  /** The finalized feature levels that are not 0. `kraft.version` is in no metadata record. */
  readonly features: Map<string, number> = new Map([[KRAFT_VERSION, 1]]);
  readonly #place: TopicPlacer;
  /** The nodes of all `FakeBroker`s, which move into `nodes` when they register. */
  readonly #brokerNodes = new Map<number, FakeNode>();
  /** The buffered records of an open metadata transaction (KIP-868). */
  #transaction: LoggedRecord[] | undefined;
  #lastPlacement: { init: FakeTopicInit; logEndOffset: bigint; placement: Placement } | undefined;

  /** The record types that affect the state. Others are written to the log and ignored. */
  readonly #replayers = new Map([
    defineReplayer(RegisterBrokerRecordCodec, (record, offset) => {
      const { brokerId: nodeId, endPoints, rack, pod, fenced } = record;
      const node = this.#brokerNodes.get(nodeId) ?? this.cluster.nodes.get(nodeId) ??
        createNode({ nodeId });
      const { host, port } = endPoints[0] ?? node; // Clients are directed to the first listener.
      Object.assign(node, { host, port, rack, pod, isFenced: fenced });
      this.cluster.nodes.set(nodeId, node);
      this.registrations.set(nodeId, { ...record, node, offset });
    }),
    defineReplayer(UnregisterBrokerRecordCodec, ({ brokerId }) => {
      this.cluster.nodes.delete(brokerId);
      this.registrations.delete(brokerId);
    }),
    defineReplayer(FenceBrokerRecordCodec, ({ id }) => this.#getBroker(id).node.isFenced = true),
    defineReplayer(UnfenceBrokerRecordCodec, ({ id }) => this.#getBroker(id).node.isFenced = false),
    defineReplayer(BrokerRegistrationChangeRecordCodec, (record) => {
      const { brokerId, fenced, inControlledShutdown, logDirs, cordonedLogDirs } = record;
      const registration = this.#getBroker(brokerId);
      // In the two numeric fields, 1 sets the flag, -1 clears it and 0 leaves it unchanged.
      if (fenced !== 0) registration.node.isFenced = fenced > 0;
      if (inControlledShutdown !== 0) registration.inControlledShutdown = inControlledShutdown > 0;
      if (logDirs.length > 0) registration.logDirs = logDirs;
      if (cordonedLogDirs !== null) registration.cordonedLogDirs = cordonedLogDirs;
    }),
    defineReplayer(TopicRecordCodec, ({ name, topicId }) => {
      const isInternal = isInternalTopic(name);
      this.cluster.insertTopic({ name, topicId, isInternal, assignments: [] });
    }),
    defineReplayer(RemoveTopicRecordCodec, ({ topicId }) => {
      this.cluster.removeTopic(this.#getTopic(topicId));
    }),
    defineReplayer(PartitionRecordCodec, (record) => {
      const { topicId, partitionId, replicas, leaderEpoch } = record;
      const topic = this.#getTopic(topicId);
      if (partitionId === topic.partitions.length) this.cluster.insertPartition(topic, replicas);
      const partition = this.#getPartition(topicId, partitionId);
      applyPartitionChange(partition, {
        ...record,
        eligibleLeaderReplicas: record.eligibleLeaderReplicas ?? [],
        lastKnownElr: record.lastKnownElr ?? [],
      });
      partition.leaderEpoch = leaderEpoch;
    }),
    defineReplayer(PartitionChangeRecordCodec, ({ leader, ...record }) => {
      const partition = this.#getPartition(record.topicId, record.partitionId);
      applyPartitionChange(partition, { ...record, ...leader !== NO_LEADER_CHANGE && { leader } });
    }),
    defineReplayer(ConfigRecordCodec, ({ resourceType, resourceName, name, value }) => {
      this.cluster.configs.alter(resourceType, resourceName, name, value);
    }),
    defineReplayer(FeatureLevelRecordCodec, ({ name, featureLevel }) => {
      if (featureLevel === 0) this.features.delete(name);
      else this.features.set(name, featureLevel);
    }),
  ]);

  constructor(cluster: ClusterState, place: TopicPlacer, nowMs: () => bigint) {
    this.cluster = cluster;
    cluster.writer = this;
    this.quorum = new Quorum(nowMs, () => cluster.changes.notify());
    this.#place = place;
  }

  /** Appends record values to the log as one batch, and replays them. */
  write(values: readonly Uint8Array[]): void {
    // Decode first, so that an invalid value leaves the log unchanged.
    for (const value of values) {
      const { type, version, body } = readMetadataFrame(value);
      this.#replayers.get(type)?.codec.decode(body, version);
    }
    for (const record of this.quorum.append(values)) this.#replay(record);
  }

  /** Replays an existing log, and starts a session for each broker in it. */
  load(segment: Uint8Array): void {
    for (const record of this.quorum.load(segment)) this.#replay(record);
    for (const [id, { brokerEpoch }] of this.registrations) this.sessions.set(id, brokerEpoch);
  }

  addNode(init: FakeNodeInit): FakeNode {
    const node = createNode({ ...init, isFenced: true });
    this.#brokerNodes.set(node.nodeId, node);
    return node;
  }

  /** Undoes `addNode()` for a controller, which is not a broker even if one has the same ID. */
  removeBrokerNode(nodeId: number): void {
    this.#brokerNodes.delete(nodeId);
  }

  createTopic(init: FakeTopicInit): FakeTopic {
    const { name, configs = {}, isInternal } = init;
    validateConfigs(ConfigResourceType.TOPIC, configs);
    if (isInternal !== undefined && isInternal !== isInternalTopic(name)) {
      throw new RangeError(
        `Cannot create topic "${name}" with isInternal=${isInternal}: ` +
          `in a cluster with a controller, the internal topics are ${INTERNAL_TOPICS.join(", ")}.`,
      );
    }
    // Placement consumes random numbers, so reuse the result of validatePlacement(). Otherwise
    // validating a topic first would change its assignment.
    const last = this.#lastPlacement;
    const { assignments, error } =
      last?.init === init && last.logEndOffset === this.quorum.log.endOffset
        ? last.placement
        : this.#place(init, this.registrations);
    if (error) throw new RangeError(`Cannot create topic "${name}": ${error.errorMessage}`);
    const { topicId = this.cluster.nextTopicId() } = init;
    this.write(encodeTopicRecords({ ...init, topicId }, assignments, this.registrations));
    return this.cluster.topic(name)!;
  }

  addPartitions(init: FakeTopicInit, validateOnly: boolean): ApiError | undefined {
    const { topicId, partitions: { length } } = this.cluster.topic(init.name)!;
    const { assignments, error } = this.#place(init, this.registrations, length);
    if (error || validateOnly) return error;
    this.write(encodePartitionRecords(topicId, assignments, this.registrations, length));
    return undefined;
  }

  deleteTopic({ topicId }: FakeTopic): void {
    this.write([encodeMetadataRecord(RemoveTopicRecordCodec, { topicId }, 0)]);
  }

  validatePlacement(init: FakeTopicInit): PlacementFailure | undefined {
    const placement = this.#place(init, this.registrations);
    this.#lastPlacement = { init, logEndOffset: this.quorum.log.endOffset, placement };
    return placement.error;
  }

  changePartition(topic: FakeTopic, partition: FakePartition, change: PartitionChange): void {
    const directories =
      change.replicas?.map((id) => getDefaultDirectory(this.registrations.get(id))) ?? null;
    this.write([encodePartitionChange(topic.topicId, partition.index, { ...change, directories })]);
  }

  #replay(record: LoggedRecord): void {
    const { type, version, body, offset } = record;
    if (type === BeginTransactionRecordCodec.apiKey) {
      this.#transaction = [];
    } else if (type === AbortTransactionRecordCodec.apiKey) {
      this.#transaction = undefined;
    } else if (type === EndTransactionRecordCodec.apiKey) {
      const committed = this.#transaction ?? [];
      this.#transaction = undefined;
      for (const record of committed) this.#replay(record);
    } else if (this.#transaction) {
      this.#transaction.push(record);
    } else {
      const replayer = this.#replayers.get(type);
      replayer?.apply(replayer.codec.decode(body, version), offset);
    }
  }

  #getBroker(brokerId: number): Registration {
    return this.registrations.get(brokerId) ?? throwUnknown(`broker ${brokerId}`);
  }

  #getTopic(topicId: string): FakeTopic {
    return this.cluster.topicById(topicId) ?? throwUnknown(`topic ID ${topicId}`);
  }

  #getPartition(topicId: string, index: number): FakePartition {
    const { name, partitions } = this.#getTopic(topicId);
    return partitions[index] ?? throwUnknown(`partition ${name}-${index}`);
  }
}

interface Replayer {
  readonly codec: Pick<MessageCodec, "decode">;
  readonly apply: (record: object, offset: bigint) => void;
}

/** Returns a map entry that pairs a record type with the function that applies it. */
function defineReplayer<T extends object>(
  codec: Pick<MessageCodec<T>, "apiKey" | "decode">,
  apply: (record: T, offset: bigint) => void,
): [type: number, replayer: Replayer] {
  return [codec.apiKey!, { codec, apply: apply as Replayer["apply"] }];
}

function throwUnknown(subject: string): never {
  throw new RangeError(`Cannot replay a metadata record: ${subject} does not exist.`);
}
