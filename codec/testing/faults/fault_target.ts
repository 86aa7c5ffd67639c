// Finds the topics, partitions and groups that a request or a response refers to. The APIs that a
// fault can be aimed at use only a few names for these fields, so one function reads them all.

/** The part of a cluster that resolves topic IDs. */
export interface TopicNames {
  topicById(topicId: string): { readonly name: string } | undefined;
}

/**
 * Limits a fault to the requests for a topic, a partition or a group. `injectFault()` throws if the
 * fault's `api` cannot have the target.
 *
 * | Target | APIs |
 * | --- | --- |
 * | `topic`, and optionally `partition` | Produce, Fetch, ShareFetch, ShareAcknowledge, ListOffsets, Metadata, OffsetForLeaderEpoch, DeleteRecords, AddPartitionsToTxn and the offset APIs |
 * | `groupId` | FindCoordinator, AddOffsetsToTxn, the offset APIs, the group APIs except ListGroups, and the four APIs whose names start with Share |
 */
export interface FaultTarget {
  /** A topic name. It also matches requests that use the topic's ID. */
  readonly topic?: string | undefined;
  /** A partition of `topic`. */
  readonly partition?: number | undefined;
  /** A group ID. */
  readonly groupId?: string | undefined;
}

const OFFSET_APIS = ["OffsetCommit", "OffsetDelete", "OffsetFetch", "TxnOffsetCommit"];
export const TOPIC_APIS: readonly string[] = [
  "AddPartitionsToTxn",
  "DeleteRecords",
  "Fetch",
  "ListOffsets",
  "Metadata",
  "OffsetForLeaderEpoch",
  "Produce",
  "ShareAcknowledge",
  "ShareFetch",
  ...OFFSET_APIS,
];
export const GROUP_APIS: readonly string[] = [
  "AddOffsetsToTxn",
  "ConsumerGroupDescribe",
  "ConsumerGroupHeartbeat",
  "DeleteGroups",
  "DescribeGroups",
  "FindCoordinator",
  "Heartbeat",
  "JoinGroup",
  "LeaveGroup",
  "ShareAcknowledge",
  "ShareFetch",
  "ShareGroupDescribe",
  "ShareGroupHeartbeat",
  "SyncGroup",
  ...OFFSET_APIS,
];

/** Returns the target for a part of a message, given the target for the part that contains it. */
export function enterScope(outer: FaultTarget, item: unknown, cluster: TopicNames): FaultTarget {
  if (typeof item === "number") return { ...outer, partition: item };
  if (typeof item === "string") return { ...outer, groupId: outer.groupId ?? item };
  const { groupId, key, name, topic, topicId, partitionIndex, partition, index } = Object(item);
  return {
    groupId: groupId || key || outer.groupId,
    topic: name || topic || cluster.topicById(topicId)?.name || outer.topic,
    partition: partitionIndex ?? partition ?? index ?? outer.partition,
  };
}

/** Returns whether every field of `target` has the same value in `scope`. */
export function isInScope({ topic, partition, groupId }: FaultTarget, scope: FaultTarget): boolean {
  return (topic ?? scope.topic) === scope.topic && (groupId ?? scope.groupId) === scope.groupId &&
    (partition ?? scope.partition) === scope.partition;
}

/** Returns whether a request refers to a target. Every request refers to an empty target. */
export function refersTo(
  target: FaultTarget,
  { apiName, body }: { readonly apiName: string; readonly body: unknown },
  cluster: TopicNames,
): boolean {
  if (target.topic !== undefined && !TOPIC_APIS.includes(apiName)) return false;
  // A FindCoordinator request with another key type is not for a group.
  if (target.groupId !== undefined && (!GROUP_APIS.includes(apiName) || Object(body).keyType)) {
    return false;
  }
  const visit = (item: unknown, outer: FaultTarget): boolean => {
    const scope = enterScope(outer, item, cluster);
    if (isInScope(target, scope)) return true;
    if (typeof item !== "object" || item === null) return false;
    const isForAllTopics = "topics" in item && item.topics === null;
    if (isForAllTopics) return (target.groupId ?? scope.groupId) === scope.groupId;
    return Object.values(item).some((it) => Array.isArray(it) && it.some((i) => visit(i, scope)));
  };
  // A Metadata request for a topic refers to all its partitions.
  return visit(body, apiName === "Metadata" ? { partition: target.partition! } : {});
}
