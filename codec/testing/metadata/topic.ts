import { readBatches } from "../../protocol/records/read_batches.ts";
import type { FakeConfigs } from "../configs/config_store.ts";
import type { PartitionLog } from "../log/partition_log.ts";

const REPLICA_LISTS = [
  "replicas",
  "isr",
  "addingReplicas",
  "removingReplicas",
  "eligibleLeaderReplicas",
  "lastKnownElr",
] as const;

/**
 * A topic of a fake cluster.
 *
 * @experimental
 */
export interface FakeTopic {
  /** The topic name. */
  readonly name: string;
  /** The topic ID, in Kafka's base64 form. */
  readonly topicId: string;
  /** Whether this is an internal topic such as `__consumer_offsets`. */
  readonly isInternal: boolean;
  /**
   * The partitions, in index order. Tests can modify their leaders and replicas.
   *
   * In a cluster without a controller, replicas are assigned when this property is first read, so
   * a topic can be declared before its brokers.
   */
  readonly partitions: readonly {
    /** The partition index. */
    readonly index: number;
    /** The records, which all replicas share. */
    readonly log: PartitionLog;
    /** The node ID of the leader, or -1. */
    leaderId: number;
    /** The leader epoch. */
    leaderEpoch: number;
    /** The node IDs of the replicas. */
    replicas: readonly number[];
    /** The node IDs of the in-sync replicas. */
    isr: readonly number[];
    /** The replicas that an ongoing reassignment adds. They are also in `replicas`. */
    addingReplicas: readonly number[];
    /** The replicas that an ongoing reassignment removes. They are still in `replicas`. */
    removingReplicas: readonly number[];
    /** The replicas that can become leader when the ISR is empty (the ELR of KIP-966). */
    eligibleLeaderReplicas: readonly number[];
    /** Former members of the ELR, which may have lost unflushed records. */
    lastKnownElr: readonly number[];
    /**
     * Where the log ended when each replica last left the ISR, keyed by node ID.
     *
     * @internal
     */
    readonly replicaEndOffsets: Map<number, bigint>;
    /**
     * The offsets at which `holdFollower()` has stopped followers, keyed by node ID.
     *
     * @internal
     */
    readonly heldFollowers: Map<number, Pick<PartitionLog, "highWatermark" | "lastStableOffset">>;
  }[];
}

export type FakePartition = FakeTopic["partitions"][number];

/** The fields of a partition to replace. Setting `leader` also increments the leader epoch. */
export type PartitionChange =
  & { leader?: number }
  & {
    [Field in typeof REPLICA_LISTS[number]]?: FakePartition[Field] | null;
  };

/** Describes a topic to create. */
export interface FakeTopicInit {
  /** The topic name. */
  readonly name: string;
  /** The number of partitions. Default 1. */
  readonly partitions?: number | undefined;
  /** The number of replicas of each partition. Default 1. */
  readonly replicationFactor?: number | undefined;
  /** The replicas of each partition, leader first. Overrides `partitions` and `replicationFactor`. */
  readonly assignments?: readonly (readonly number[])[] | undefined;
  /** The topic ID, in Kafka's base64 form. Default: a generated ID. */
  readonly topicId?: string | undefined;
  /** Whether this is an internal topic. Default `false`. */
  readonly isInternal?: boolean | undefined;
  /** Topic-level configs. */
  readonly configs?: FakeConfigs | undefined;
}

export function applyPartitionChange(partition: FakePartition, change: PartitionChange): void {
  const { isr, eligibleLeaderReplicas, lastKnownElr, log, replicaEndOffsets } = partition;
  for (const id of change.isr ? isr : []) replicaEndOffsets.set(id, log.endOffset);
  for (const field of REPLICA_LISTS) partition[field] = change[field] ?? partition[field];
  const { leader } = change;
  // A follower has caught up by the time that it leads or rejoins the ISR.
  for (const id of partition.isr) {
    if (id === leader || !isr.includes(id)) partition.heldFollowers.delete(id);
  }
  if (leader === undefined) return;
  partition.leaderId = leader;
  partition.leaderEpoch++;
  if (isr.length > 0 || leader < 0 || lastKnownElr.includes(leader)) return;
  // A leader from outside the ISR loses the records that it has not copied, so the log is
  // truncated. The exception is an eligible leader replica (KIP-966) that lacks a transaction
  // marker. That marker was never acknowledged and Kafka would write it again, so the fake keeps
  // the log.
  const endOffset = replicaEndOffsets.get(leader) ?? 0n;
  const lacksMarker = eligibleLeaderReplicas.includes(leader) &&
    [...readBatches(log.read(endOffset))].some(({ isControl }) => isControl);
  if (!lacksMarker) log.truncate(endOffset);
  for (const [id, end] of replicaEndOffsets) {
    if (end > log.endOffset) replicaEndOffsets.set(id, log.endOffset);
  }
}
