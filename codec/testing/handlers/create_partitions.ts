import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import {
  type CreatePartitionsRequest,
  CreatePartitionsServer,
} from "../../protocol/messages/create-partitions.ts";
import type { ClusterState } from "../metadata/cluster_state.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { DUPLICATE_TOPIC, MAX_PARTITIONS_PER_REQUEST, TOO_MANY_PARTITIONS } from "./api_errors.ts";

export const createPartitionsHandler: ApiHandler = defineHandler(
  CreatePartitionsServer,
  ({ topics, validateOnly }, { access, cluster }) => {
    let total = 0;
    for (const { name, count } of topics) {
      total += Math.max(count - (cluster.topic(name)?.partitions.length ?? count), 0);
    }
    const results = [...groupBy(topics, ({ name }) => name)].map(([name, [topic, duplicate]]) => {
      const errorCode = access.checkTopic(AclOperation.ALTER, name);
      if (errorCode) return { name, errorCode };
      if (total > MAX_PARTITIONS_PER_REQUEST) return { name, ...TOO_MANY_PARTITIONS };
      if (!duplicate) return { name, ...addPartitions(cluster, topic!, validateOnly) };
      return { name, ...DUPLICATE_TOPIC };
    });
    return { throttleTimeMs: 0, results };
  },
);

function addPartitions(
  cluster: ClusterState,
  { name, count, assignments }: CreatePartitionsRequest["topics"][number],
  validateOnly: boolean,
): { errorCode: number; errorMessage?: string } {
  const topic = cluster.topic(name);
  if (!topic) return { errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION };
  const current = topic.partitions.length;
  if (count <= current) {
    const errorMessage = count === current
      ? `Topic already has ${current} partition(s).`
      : `The topic ${name} currently has ${current} partition(s); ${count} would not be an increase.`;
    return { errorCode: ErrorCode.INVALID_PARTITIONS, errorMessage };
  }
  const partitions = count - current;
  if (assignments && assignments.length !== partitions) {
    const errorMessage = `Attempted to add ${partitions} additional partition(s), but only ` +
      `${assignments.length} assignment(s) were specified.`;
    return { errorCode: ErrorCode.INVALID_REPLICA_ASSIGNMENT, errorMessage };
  }
  const added = {
    name,
    partitions,
    replicationFactor: topic.partitions[0]?.replicas.length ?? 1,
    ...assignments && { assignments: assignments.map(({ brokerIds }) => brokerIds) },
  };
  return cluster.addPartitions(added, validateOnly) ?? { errorCode: ErrorCode.NONE };
}
