import { formatName } from "../../../analysis/text/strings.ts";
import type { PodBroker, PodCluster, PodTopic } from "../../../proposals/pods/mod.ts";
import type { PartitionChangeRecord } from "../../../protocol/messages/partition-change-record.ts";
import type { PartitionRecord } from "../../../protocol/messages/partition-record.ts";
import type { RemoveTopicRecord } from "../../../protocol/messages/remove-topic-record.ts";
import type { TopicRecord } from "../../../protocol/messages/topic-record.ts";
import {
  BROKER_RECORD_TYPES,
  type BrokerHistory,
  buildBrokerHistories,
} from "../../../protocol/records/broker_history.ts";
import {
  type CommittedRecord,
  readCommittedRecords,
} from "../../../protocol/records/committed_records.ts";
import type { SegmentEvent } from "../../../protocol/records/mod.ts";

/** The types of the metadata records that affect partitions. */
const RecordType = { Topic: 2, Partition: 3, PartitionChange: 5, RemoveTopic: 9 } as const;

const NO_LEADER = -1;
const NO_LEADER_CHANGE = -2;

type PartitionState = Pick<
  PartitionRecord,
  "replicas" | "addingReplicas" | "removingReplicas" | "isr" | "leader"
>;

const TOPIC_RECORD_TYPES: ReadonlySet<number> = new Set(Object.values(RecordType));

/**
 * Replays the events of `__cluster_metadata`, and returns the brokers and topics at the end.
 *
 * Aborted transactions are ignored, and so are replicas that a reassignment is removing. A topic
 * that was created before the start of the log is named by its ID.
 *
 * @param warn Receives a description of anything that is missing from the log or is not applied.
 * @throws {DecodeError} If a batch, or a record about a broker or partition, is corrupt.
 */
export async function readClusterFromLog(
  events: AsyncIterable<SegmentEvent>,
  warn?: (code: string, text: string) => void,
): Promise<PodCluster & { readonly moving: readonly string[] }> {
  const isWanted = (type: number) => type in BROKER_RECORD_TYPES || TOPIC_RECORD_TYPES.has(type);
  const records = await readCommittedRecords(events, isWanted);
  const warnIgnored = (
    { name, offset }: Pick<CommittedRecord, "name" | "offset">,
    problem: string,
  ) => warn?.("ignored-record", `Ignored the ${name} at offset ${offset}: ${problem}`);
  const histories = buildBrokerHistories(records);
  for (const { brokerId, registrations, ignored } of histories) {
    for (const record of ignored) warnIgnored(record, `${record.problem} (broker ${brokerId})`);
    const latest = registrations.at(-1);
    if (!latest || latest.record || latest.end) continue;
    const text =
      `Broker ${brokerId} is not shown, because it registered before the start of the log`;
    warn?.("unknown-broker", text);
  }
  const topics = new TopicTable();
  for (const record of records) {
    const problem = topics.replay(record);
    if (problem) warnIgnored(record, problem);
  }
  return { brokers: histories.flatMap(toBroker), topics: topics.toTopics(), moving: topics.moving };
}

/** Omits a broker that is unregistered, or whose registration record precedes the log. */
function toBroker({ brokerId, registrations }: BrokerHistory): PodBroker[] {
  const { record, end, fenced, logDirs, cordonedLogDirs } = registrations.at(-1) ?? {};
  if (!record || end) return [];
  const isCordoned = !!logDirs?.length && logDirs.every((dir) => cordonedLogDirs?.includes(dir));
  const { rack, pod } = record;
  return [{ id: brokerId, rack, pod, isFenced: fenced ?? false, isCordoned }];
}

interface TopicState {
  /** Absent if the topic was created before the start of the log. */
  readonly name?: string;
  readonly partitions: Map<number, PartitionState>;
}

class TopicTable {
  /** By ID. A deleted topic is `null`. */
  readonly #topics = new Map<string, TopicState | null>();
  readonly #names = new Set<string | undefined>();

  get moving(): string[] {
    return [...this.#topics].flatMap(([id, topic]) =>
      [...topic?.partitions ?? []]
        .filter(([, it]) => it.addingReplicas.length + it.removingReplicas.length > 0)
        .map(([partition]) => `${topic!.name ?? id}-${partition}`)
    );
  }

  /** Applies a record, or returns how it contradicts the earlier ones. */
  replay({ type, data }: CommittedRecord): string | undefined {
    if (!("topicId" in data)) return undefined;
    const { topicId } = data as RemoveTopicRecord;
    const topic = this.#topics.get(topicId);
    if (topic === null) return `topic ${topicId} has been deleted`;
    if (type === RecordType.Topic) {
      const { name } = data as TopicRecord;
      if (topic || this.#names.has(name)) {
        return `topic ${topic ? topicId : formatName(name)} already exists`;
      }
      this.#topics.set(topicId, { name, partitions: new Map() });
      this.#names.add(name);
    } else if (type === RecordType.RemoveTopic) {
      this.#topics.set(topicId, null);
      this.#names.delete(topic?.name);
    } else if (type === RecordType.Partition) {
      const record = data as PartitionRecord;
      this.#setPartition(topicId, record.partitionId, record);
    } else return this.#changePartition(topic, data as PartitionChangeRecord);
    return undefined;
  }

  toTopics(): PodTopic[] {
    return [...this.#topics].flatMap(([id, topic]) => {
      if (topic === null) return [];
      const partitions = Array.from(
        topic.partitions,
        ([partition, { replicas, removingReplicas, leader, isr }]) => ({
          partition,
          replicas: replicas.filter((id) => !removingReplicas.includes(id)),
          leader,
          isr,
        }),
      ).sort((a, b) => a.partition - b.partition);
      return { name: topic.name ?? id, partitions };
    });
  }

  #changePartition(
    topic: TopicState | undefined,
    change: PartitionChangeRecord,
  ): string | undefined {
    const previous = topic?.partitions.get(change.partitionId);
    if (!previous && topic?.name !== undefined) {
      return `topic ${formatName(topic.name)} has no partition ${change.partitionId}`;
    }
    // A partition that predates the log is unknown until a change lists its replicas.
    const replicas = change.replicas ?? previous?.replicas;
    if (replicas === undefined) return undefined;
    this.#setPartition(change.topicId, change.partitionId, {
      replicas,
      addingReplicas: change.addingReplicas ?? previous?.addingReplicas ?? [],
      removingReplicas: change.removingReplicas ?? previous?.removingReplicas ?? [],
      isr: change.isr ?? previous?.isr ?? replicas,
      leader: change.leader === NO_LEADER_CHANGE ? previous?.leader ?? NO_LEADER : change.leader,
    });
    return undefined;
  }

  #setPartition(topicId: string, partitionId: number, state: PartitionState): void {
    const topic = this.#topics.get(topicId) ?? { partitions: new Map() };
    this.#topics.set(topicId, topic);
    topic.partitions.set(partitionId, state);
  }
}
