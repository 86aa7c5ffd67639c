import { ConsumerGroupDescribe } from "../../protocol/messages/consumer-group-describe.ts";
import { DescribeGroups } from "../../protocol/messages/describe-groups.ts";
import type { TopicPartition } from "../cluster/partitions.ts";
import { listAssigned } from "../consumer/group/group_leader.ts";
import type { Caller } from "./operation.ts";
import type { GroupListing } from "./types.ts";

/**
 * Returns the assigned partitions of the groups that the broker `node` has listed, by group ID. A
 * group is missing if they could not be read, as for a streams group. A share group has none here,
 * because its offsets already cover its assignment.
 */
export async function findAssignments(
  caller: Caller,
  node: number,
  groups: readonly GroupListing[],
): Promise<Map<string, TopicPartition[]>> {
  const found = new Map<string, TopicPartition[]>();
  const ids = { classic: [] as string[], consumer: [] as string[] };
  for (const { groupId, type, state } of groups) {
    if (state === "Empty" || type === "share") found.set(groupId, []);
    else if (type === "classic" || type === "consumer") ids[type].push(groupId);
  }
  const readClassic = async () => {
    const response = await caller.call(DescribeGroups, { groups: ids.classic }, { node });
    for (const { groupId, errorCode, protocolType, groupState, members } of response.groups) {
      // During a rebalance, the coordinator leaves the assignments out.
      const isReadable = protocolType === "consumer" && groupState === "Stable";
      const lists = members.map((it) => isReadable ? listAssigned(it.memberAssignment) : undefined);
      if (!errorCode && lists.every((it) => it !== undefined)) found.set(groupId, lists.flat());
    }
  };
  const readConsumer = async () => {
    const response = await caller.call(ConsumerGroupDescribe, { groupIds: ids.consumer }, { node });
    for (const { groupId, errorCode, members } of response.groups) {
      const assigned = members.flatMap(({ assignment }) => assignment.topicPartitions)
        .flatMap((it) => it.partitions.map((partition) => ({ topic: it.topicName, partition })));
      if (!errorCode) found.set(groupId, assigned);
    }
  };
  await Promise.allSettled([
    ids.classic.length > 0 && readClassic(),
    ids.consumer.length > 0 && readConsumer(),
  ]);
  return found;
}
