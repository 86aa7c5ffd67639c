// Lookups that the handlers of the APIs for a partition's log use.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { groupBy } from "../../protocol/group_by.ts";
import type {
  ClusterState,
  FakeNode,
  FakePartition,
  FakeTopic,
} from "../metadata/cluster_state.ts";
import { isUnderMinIsr } from "../metadata/isr.ts";
import type { RequestContext } from "./handler.ts";

/** The first version of Produce and Fetch that identifies topics by ID instead of name (KIP-516). */
export const FIRST_TOPIC_ID_VERSION = 13;

/** Has `partition` and `topic` on success. Has `currentLeader` if the client's metadata is stale (KIP-951). */
export interface PartitionLookup {
  readonly errorCode: number;
  readonly partition?: FakePartition;
  readonly topic?: FakeTopic;
  readonly currentLeader?: { readonly leaderId: number; readonly leaderEpoch: number };
}

/**
 * Finds a partition and checks that this broker is its leader.
 *
 * @param currentLeaderEpoch The client's leader epoch, or -1 to skip that check (KIP-320).
 * @param allowFollower Accepts any replica of the partition (KIP-392).
 */
export function findLeaderPartition(
  context: RequestContext,
  key: { readonly name: string } | { readonly topicId: string },
  index: number,
  currentLeaderEpoch = -1,
  allowFollower = false,
): PartitionLookup {
  const { cluster, node: { nodeId } } = context;
  const topic = "name" in key ? cluster.topic(key.name) : cluster.topicById(key.topicId);
  if (!topic && "topicId" in key) return { errorCode: ErrorCode.UNKNOWN_TOPIC_ID };
  const partition = topic?.partitions[index];
  if (!partition) return { errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION };
  // Only requests can observe the high watermark, so this is early enough to update it.
  partition.log.holdHighWatermark(isUnderMinIsr(cluster, topic.name, partition));
  const { leaderId, leaderEpoch } = partition;
  const currentLeader = { leaderId, leaderEpoch };
  if (currentLeaderEpoch >= 0 && currentLeaderEpoch !== leaderEpoch) {
    return currentLeaderEpoch < leaderEpoch
      ? { errorCode: ErrorCode.FENCED_LEADER_EPOCH, currentLeader }
      : { errorCode: ErrorCode.UNKNOWN_LEADER_EPOCH };
  }
  return leaderId === nodeId || allowFollower && partition.replicas.includes(nodeId)
    ? { errorCode: ErrorCode.NONE, partition, topic }
    : { errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER, currentLeader };
}

/** Returns the latest epoch of a partition up to `leaderEpoch` and its end offset, or -1 for both. */
export function findEpochEnd(
  { log, leaderEpoch: currentEpoch }: FakePartition,
  leaderEpoch: number,
): { leaderEpoch: number; endOffset: bigint } {
  if (leaderEpoch < 0 || leaderEpoch > currentEpoch) return { leaderEpoch: -1, endOffset: -1n };
  if (leaderEpoch === currentEpoch) return { leaderEpoch, endOffset: log.endOffset };
  const end = log.findEpochEnd(leaderEpoch);
  return end && end.endOffset > log.startOffset
    ? { leaderEpoch: end.epoch, endOffset: end.endOffset }
    : { leaderEpoch, endOffset: log.startOffset };
}

/** Returns the addresses of the leaders that these partition responses point to (KIP-951). */
export function getLeaderEndpoints(
  { cluster }: RequestContext,
  partitions: readonly { currentLeader?: { leaderId?: number | undefined } | undefined }[],
): Pick<FakeNode, "nodeId" | "host" | "port" | "rack">[] {
  const leaderIds = new Set(partitions.map(({ currentLeader }) => currentLeader?.leaderId ?? -1));
  return [...leaderIds]
    .flatMap((id) => cluster.nodes.get(id) ?? [])
    .map(({ nodeId, host, port, rack }) => ({ nodeId, host, port, rack }));
}

/** Returns the requested partitions that exist, each once. Without a request, returns them all. */
export function selectPartitions(
  cluster: ClusterState,
  topics: readonly { name: string; partitionIndexes: readonly number[] }[] | null | undefined,
): readonly Pick<FakeTopic, "name" | "partitions">[] {
  if (!topics) return cluster.topics;
  return [...groupBy(topics, ({ name }) => name)].map(([name, entries]) => {
    const indexes = new Set(entries.flatMap(({ partitionIndexes }) => partitionIndexes));
    const partitions = [...indexes].flatMap((i) => cluster.topic(name)?.partitions[i] ?? []);
    return { name, partitions };
  });
}
