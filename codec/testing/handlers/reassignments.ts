// Partition reassignment (KIP-455). A live broker catches up immediately, so a reassignment stays in
// progress only while it waits for a fenced one.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import {
  type AlterPartitionReassignmentsRequestReassignablePartition,
  AlterPartitionReassignmentsServer,
} from "../../protocol/messages/alter-partition-reassignments.ts";
import { ListPartitionReassignmentsServer } from "../../protocol/messages/list-partition-reassignments.ts";
import type { ClusterState, FakePartition, FakeTopic } from "../metadata/cluster_state.ts";
import { toAccessError } from "../security/access.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { selectPartitions } from "./partition_lookup.ts";
import { expandIsr } from "../metadata/isr.ts";
import {
  advanceReassignment,
  endReassignment,
  getTargetReplicas,
  isReassigning,
  validateReplicas,
} from "../metadata/reassignment.ts";
import {
  createError,
  MAX_PARTITIONS_PER_REQUEST,
  SUCCESS,
  TOO_MANY_PARTITIONS,
} from "./api_errors.ts";

interface Failure {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

export const alterPartitionReassignmentsHandler: ApiHandler = defineHandler(
  AlterPartitionReassignmentsServer,
  ({ topics, allowReplicationFactorChange }, { access, cluster }) => {
    const count = topics.reduce((sum, { partitions }) => sum + partitions.length, 0);
    const error = toAccessError(access.checkCluster(AclOperation.ALTER)) ??
      (count > MAX_PARTITIONS_PER_REQUEST ? TOO_MANY_PARTITIONS : undefined);
    const responses = topics.map(({ name, partitions }) => ({
      name,
      partitions: partitions.map((target) => ({
        partitionIndex: target.partitionIndex,
        ...error ?? reassign(cluster, name, target, allowReplicationFactorChange) ?? SUCCESS,
      })),
    }));
    return { throttleTimeMs: 0, allowReplicationFactorChange, ...error ?? SUCCESS, responses };
  },
);

export const listPartitionReassignmentsHandler: ApiHandler = defineHandler(
  ListPartitionReassignmentsServer,
  (request, { access, cluster }) => {
    const denial = toAccessError(access.checkCluster(AclOperation.DESCRIBE));
    if (denial) return { throttleTimeMs: 0, ...denial, topics: [] };
    const topics = selectPartitions(cluster, request.topics)
      .map(({ name, partitions }) => ({
        name,
        partitions: partitions.filter(isReassigning).map((
          { index, replicas, addingReplicas, removingReplicas },
        ) => (
          { partitionIndex: index, replicas, addingReplicas, removingReplicas }
        )),
      }))
      .filter(({ partitions }) => partitions.length > 0);
    return { throttleTimeMs: 0, ...SUCCESS, topics };
  },
);

function reassign(
  cluster: ClusterState,
  name: string,
  { partitionIndex, replicas: target }: AlterPartitionReassignmentsRequestReassignablePartition,
  allowsReplicationFactorChange: boolean,
): Failure | undefined {
  const topic = cluster.topic(name);
  const partition = topic?.partitions[partitionIndex];
  if (!topic || !partition) {
    const subject = topic ? `partition ${name}:${partitionIndex}` : `a topic named ${name}`;
    return createError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, `Unable to find ${subject}.`);
  }
  if (!target) return cancel(cluster, topic, partition);
  const problem = validateReplicas(target, cluster.nodes);
  if (problem) return createError(ErrorCode.INVALID_REPLICA_ASSIGNMENT, problem);
  const { length } = getTargetReplicas(partition);
  if (!allowsReplicationFactorChange && target.length !== length) {
    return createError(
      ErrorCode.INVALID_REPLICATION_FACTOR,
      `The replication factor is changed from ${length} to ${target.length}`,
    );
  }
  const addingReplicas = target.filter((id) =>
    !partition.replicas.includes(id) || partition.addingReplicas.includes(id)
  ).sort((a, b) => a - b);
  const removingReplicas = partition.replicas.filter((id) => !target.includes(id)).sort((a, b) =>
    a - b
  );
  const started = { replicas: [...target, ...removingReplicas], addingReplicas, removingReplicas };
  const caughtUp = addingReplicas.filter((id) =>
    partition.leaderId >= 0 && !partition.isr.includes(id) && !cluster.nodes.get(id)!.isFenced
  );
  const change = {
    ...started,
    ...expandIsr(cluster, name, { ...partition, ...started }, caughtUp),
  };
  cluster.changePartition(topic, partition, {
    ...change,
    ...advanceReassignment({ ...partition, ...change }),
  });
}

/** Removes the replicas that were being added, and keeps those that were being removed. */
function cancel(
  cluster: ClusterState,
  topic: FakeTopic,
  partition: FakePartition,
): Failure | undefined {
  if (!isReassigning(partition)) {
    return { errorCode: ErrorCode.NO_REASSIGNMENT_IN_PROGRESS, errorMessage: null };
  }
  const change = endReassignment(partition, partition.addingReplicas);
  if (change.isr.length === 0) {
    return createError(
      ErrorCode.INVALID_REPLICA_ASSIGNMENT,
      `Unable to revert partition assignment for ${topic.name}:${partition.index} because it ` +
        "would require an unclean leader election.",
    );
  }
  cluster.changePartition(topic, partition, change);
}
