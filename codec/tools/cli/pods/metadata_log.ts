import type { PodBroker, PodCluster, PodTopic } from "../../../proposals/pods/mod.ts";
import { registry } from "../../../protocol/catalog/registry.ts";
import type { PartitionChangeRecord } from "../../../protocol/messages/partition-change-record.ts";
import type { PartitionRecord } from "../../../protocol/messages/partition-record.ts";
import type { RemoveTopicRecord } from "../../../protocol/messages/remove-topic-record.ts";
import type { TopicRecord } from "../../../protocol/messages/topic-record.ts";
import {
  type BrokerHistory,
  buildBrokerHistories,
} from "../../../protocol/records/broker_history.ts";
import {
  type CommittedRecord,
  readCommittedRecords,
} from "../../../protocol/records/committed_records.ts";
import {
  type ByteSource,
  readSegment,
  type ReadSegmentOptions,
} from "../../../protocol/records/mod.ts";

/** The types of the metadata records that affect brokers and partitions. */
const RecordType = {
  RegisterBroker: 0,
  UnregisterBroker: 1,
  Topic: 2,
  Partition: 3,
  PartitionChange: 5,
  FenceBroker: 7,
  UnfenceBroker: 8,
  RemoveTopic: 9,
  BrokerRegistrationChange: 17,
  BeginTransaction: 23,
  EndTransaction: 24,
  AbortTransaction: 25,
} as const;

const NO_LEADER = -1;
const NO_LEADER_CHANGE = -2;

type PartitionState = Pick<PartitionRecord, "replicas" | "removingReplicas" | "isr" | "leader">;

/**
 * Replays a segment or snapshot of `__cluster_metadata`, and returns the brokers and topics at its
 * end.
 *
 * Aborted transactions are ignored, and so are replicas that a reassignment is removing. A topic
 * that was created before the start of the log is named by its ID.
 *
 * @throws {DecodeError} If a batch, or a record about a broker or partition, is corrupt.
 */
export async function readClusterFromLog(
  source: ByteSource,
  options: Pick<ReadSegmentOptions, "decompressors">,
): Promise<PodCluster> {
  const events = readSegment(source, { ...options, registry, topic: "__cluster_metadata" });
  const types = new Set<number>(Object.values(RecordType));
  const records = await readCommittedRecords(events, (type) => types.has(type));
  return {
    brokers: buildBrokerHistories(records).flatMap(toBroker),
    topics: replayTopics(records),
  };
}

/** Omits a broker that is unregistered, or whose registration record precedes the log. */
function toBroker({ brokerId, registrations }: BrokerHistory): PodBroker[] {
  const { record, end, fenced } = registrations.at(-1) ?? {};
  if (!record || end) return [];
  return [{ id: brokerId, rack: record.rack, pod: record.pod, isFenced: fenced ?? false }];
}

function replayTopics(records: readonly CommittedRecord[]): PodTopic[] {
  const topics = new Map<string, { name: string; partitions: Map<number, PartitionState> }>();
  const setPartition = (topicId: string, partitionId: number, state: PartitionState) => {
    const topic = topics.get(topicId) ?? { name: topicId, partitions: new Map() };
    topics.set(topicId, topic);
    topic.partitions.set(partitionId, state);
  };

  for (const { type, data } of records) {
    if (type === RecordType.Topic) {
      const { topicId, name } = data as TopicRecord;
      topics.set(topicId, { name, partitions: new Map() });
    } else if (type === RecordType.RemoveTopic) {
      topics.delete((data as RemoveTopicRecord).topicId);
    } else if (type === RecordType.Partition) {
      const record = data as PartitionRecord;
      setPartition(record.topicId, record.partitionId, record);
    } else if (type === RecordType.PartitionChange) {
      const change = data as PartitionChangeRecord;
      const previous = topics.get(change.topicId)?.partitions.get(change.partitionId);
      // A partition that predates the log is unknown until a change lists its replicas.
      const replicas = change.replicas ?? previous?.replicas;
      if (replicas === undefined) continue;
      setPartition(change.topicId, change.partitionId, {
        replicas,
        removingReplicas: change.removingReplicas ?? previous?.removingReplicas ?? [],
        isr: change.isr ?? previous?.isr ?? replicas,
        leader: change.leader === NO_LEADER_CHANGE ? previous?.leader ?? NO_LEADER : change.leader,
      });
    }
  }

  return Array.from(topics.values(), ({ name, partitions }) => ({
    name,
    partitions: Array.from(
      partitions,
      ([partition, { replicas, removingReplicas, leader, isr }]) => ({
        partition,
        replicas: replicas.filter((id) => !removingReplicas.includes(id)),
        leader,
        isr,
      }),
    ).sort((a, b) => a.partition - b.partition),
  }));
}
