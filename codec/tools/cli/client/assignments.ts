// A group can be far behind in a partition for which it has committed nothing. Its total lag must
// allow for those that are assigned, and for those of the topics in which it has other offsets.

import type { BestEffortReader } from "../../../client/admin/best_effort_reader.ts";
import { findCoordinators, listGroupsOf } from "../../../client/admin/groups.ts";
import { fetchMetadata } from "../../../client/admin/metadata.ts";
import type { TopicPartition } from "../../../client/cluster/partitions.ts";
import { listAssigned } from "../../../client/consumer/group/group_leader.ts";
import { ConsumerGroupDescribe } from "../../../protocol/messages/consumer-group-describe.ts";
import { DescribeGroups } from "../../../protocol/messages/describe-groups.ts";

/** Returns all partitions of the topics that `some` partitions belong to, by topic. */
export async function findTopicPartitions(
  reader: BestEffortReader,
  some: readonly TopicPartition[],
): Promise<Map<string, TopicPartition[]>> {
  if (some.length === 0) return new Map();
  const { topics } = await fetchMetadata(reader, some.map(({ topic }) => topic));
  return new Map(topics.map(({ name, partitions }) => [
    name!,
    partitions.map((it) => ({ topic: name!, partition: it.partitionIndex })),
  ]));
}

/**
 * Returns the assigned partitions by group ID, with a few requests to each broker. A group is
 * missing if they could not be read. Only classic and consumer groups have any, because the offsets
 * of a share group already cover its assignment.
 */
export async function findAssignments(
  reader: BestEffortReader,
): Promise<Map<string, TopicPartition[]>> {
  const found = new Map<string, TopicPartition[]>();
  const { nodeIds } = await findCoordinators(reader);
  await Promise.allSettled(nodeIds.map(async (node) => {
    const ids = { classic: [] as string[], consumer: [] as string[] };
    for (const { groupId, type, state } of await listGroupsOf(reader, node)) {
      if (state !== "Empty" && (type === "classic" || type === "consumer")) ids[type].push(groupId);
      else found.set(groupId, []);
    }
    const request = { groups: ids.classic };
    const classic = ids.classic.length === 0
      ? undefined
      : await reader.call(DescribeGroups, request, { node });
    for (const { groupId, errorCode, protocolType, members } of classic?.groups ?? []) {
      const lists = (protocolType === "consumer" ? members : [])
        .map(({ memberAssignment }) => listAssigned(memberAssignment));
      if (!errorCode && lists.every((it) => it !== undefined)) found.set(groupId, lists.flat());
    }
    if (ids.consumer.length === 0) return;
    const response = await reader.call(ConsumerGroupDescribe, { groupIds: ids.consumer }, { node });
    for (const { groupId, errorCode, members } of response.groups) {
      const assigned = members.flatMap(({ assignment }) => assignment.topicPartitions)
        .flatMap((it) => it.partitions.map((partition) => ({ topic: it.topicName, partition })));
      if (!errorCode) found.set(groupId, assigned);
    }
  }));
  return found;
}
