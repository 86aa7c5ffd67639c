// A member can be far behind in a partition for which its group has committed nothing. Only the
// assignments reveal such partitions, so the list of groups needs them for its totals.

import type { BestEffortReader } from "../../../client/admin/best_effort_reader.ts";
import { findCoordinators, listGroupsOf } from "../../../client/admin/groups.ts";
import type { TopicPartition } from "../../../client/cluster/partitions.ts";
import { listAssigned } from "../../../client/consumer/group/group_leader.ts";
import { ConsumerGroupDescribe } from "../../../protocol/messages/consumer-group-describe.ts";
import { DescribeGroups } from "../../../protocol/messages/describe-groups.ts";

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
