// The APIs that describe and move replicas, and elect leaders. A live broker catches up at once,
// so a reassignment (KIP-455) stays in progress only while it waits for a fenced one.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import {
  type AlterPartitionReassignmentsRequestReassignablePartition,
  AlterPartitionReassignmentsServer,
} from "../../protocol/messages/alter-partition-reassignments.ts";
import { DescribeLogDirsServer } from "../../protocol/messages/describe-log-dirs.ts";
import { DescribeTopicPartitionsServer } from "../../protocol/messages/describe-topic-partitions.ts";
import { ElectLeadersServer } from "../../protocol/messages/elect-leaders.ts";
import { ListPartitionReassignmentsServer } from "../../protocol/messages/list-partition-reassignments.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import type { ApiError, ClusterState } from "../metadata/cluster_state.ts";
import {
  advanceReassignment,
  endReassignment,
  expandIsr,
  getTargetReplicas,
  isReassigning,
  validateReplicas,
} from "../metadata/replicas.ts";
import type { FakePartition, FakeTopic } from "../metadata/topic.ts";
import { toAccessError } from "../security/access.ts";
import {
  createError,
  invalidRequest,
  MAX_PARTITIONS_PER_REQUEST,
  SUCCESS,
  TOO_MANY_PARTITIONS,
  validateTopicName,
} from "./api_errors.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { describePartition, mergeTopics, type RequestedTopic } from "./partition_lookup.ts";

/** The first versions that have an error code for the whole request. */
const FIRST_LOG_DIRS_ERROR_VERSION = 3;
const FIRST_ELECTION_ERROR_VERSION = 1;
const [PREFERRED, UNCLEAN] = [0, 1];

export const REPLICA_HANDLERS: readonly ApiHandler[] = [
  // Describes topics in the order of their names, a page of partitions at a time (KIP-966).
  defineHandler(DescribeTopicPartitionsServer, (request, context) => {
    const { access, cluster, configs } = context;
    const { topicName: firstName = "", partitionIndex: firstIndex = 0 } = request.cursor ?? {};
    const requested = request.topics.length > 0 ? request.topics : access.listTopics();
    const names = new Set(requested.map(({ name }) => name));
    const missing = { topicId: ZERO_UUID, isInternal: false, partitions: [] };
    if (firstIndex < 0 || request.cursor && request.topics.length > 0 && !names.has(firstName)) {
      const errorCode = ErrorCode.INVALID_REQUEST;
      return { topics: request.topics.map(({ name }) => ({ name, errorCode, ...missing })) };
    }
    const limit = configs.getNumber("max.request.partition.size.limit");
    let remaining = Math.max(Math.min(request.responsePartitionLimit, limit), 1);
    const topics = [];
    for (const name of [...names].filter((name) => name >= firstName).sort()) {
      if (remaining === 0) return { topics, nextCursor: { topicName: name, partitionIndex: 0 } };
      const denial = access.checkTopic(AclOperation.DESCRIBE, name);
      if (denial) {
        topics.push({ name, errorCode: denial, ...missing });
        continue;
      }
      const topic = cluster.topic(name);
      const start = name === firstName ? firstIndex : 0;
      const partitions = (topic?.partitions ?? []).slice(start, start + remaining).map((it) => ({
        ...describePartition(cluster, it),
        eligibleLeaderReplicas: it.eligibleLeaderReplicas,
        lastKnownElr: it.lastKnownElr,
      }));
      const errorCode = topic
        ? ErrorCode.NONE
        : validateTopicName(name)?.errorCode ?? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
      const { topicId, isInternal } = topic ?? missing;
      const topicAuthorizedOperations = access.getTopicOperations(name);
      topics.push({ name, errorCode, topicId, isInternal, partitions, topicAuthorizedOperations });
      remaining -= partitions.length;
      const partitionIndex = start + partitions.length;
      if (topic?.partitions[partitionIndex]) {
        return { topics, nextCursor: { topicName: name, partitionIndex } };
      }
    }
    return { topics };
  }),

  // Reports every replica in the first of `log.dirs`. Kafka's reassignment tool needs this API.
  defineHandler(DescribeLogDirsServer, (request, context) => {
    const { access, apiVersion, cluster, configs, node } = context;
    const errorCode = access.checkCluster(AclOperation.DESCRIBE);
    if (errorCode) return { errorCode, results: [] };
    const [logDir = ""] = [...configs.getList("log.dirs"), ...configs.getList("log.dir")];
    const requested = request.topics
      ?.map(({ topic, partitions }) => ({ name: topic, partitionIndexes: partitions }));
    const topics = describePartitions(cluster, requested, ({ index, log, replicas }) => {
      const size = { partitionSize: BigInt(log.batchBytes), offsetLag: 0n, isFutureKey: false };
      return replicas.includes(node.nodeId) && { partitionIndex: index, ...size };
    });
    const totalBytes = BigInt(Math.floor(Math.min(cluster.maxLogBytes, Number.MAX_SAFE_INTEGER)));
    const usableBytes = cluster.topics.flatMap(({ partitions }) => partitions)
      .reduce((free, { log }) => free - BigInt(log.sizeBytes), totalBytes);
    return {
      ...apiVersion >= FIRST_LOG_DIRS_ERROR_VERSION && { errorCode },
      results: [{ errorCode: ErrorCode.NONE, logDir, topics, totalBytes, usableBytes }],
    };
  }),

  defineHandler(AlterPartitionReassignmentsServer, (request, { access, cluster }) => {
    const { topics, allowReplicationFactorChange } = request;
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
    return { allowReplicationFactorChange, ...error ?? SUCCESS, responses };
  }),

  defineHandler(ListPartitionReassignmentsServer, (request, { access, cluster }) => {
    const denial = toAccessError(access.checkCluster(AclOperation.DESCRIBE));
    if (denial) return { ...denial, topics: [] };
    const topics = describePartitions(cluster, request.topics, (partition) => {
      const { index, replicas, addingReplicas, removingReplicas } = partition;
      return isReassigning(partition) &&
        { partitionIndex: index, replicas, addingReplicas, removingReplicas };
    });
    return { ...SUCCESS, topics };
  }),

  defineHandler(ElectLeadersServer, (request, { access, apiVersion, cluster }) => {
    const { electionType, topicPartitions } = request;
    const rejection = toAccessError(access.checkCluster(AclOperation.ALTER)) ??
      (electionType === PREFERRED || electionType === UNCLEAN
        ? undefined
        : invalidRequest(`Unknown election type ${electionType}`));
    const requested = topicPartitions ?? (rejection ? [] : cluster.topics)
      .map(({ name, partitions }) => ({
        topic: name,
        partitions: partitions.map((it) => it.index),
      }));
    const needed = requested.flatMap(({ topic, partitions }) =>
      partitions.flatMap((index) => cluster.topic(topic)?.partitions[index] ?? [])
    ).filter((partition) => needsElection(partition, electionType));
    // An error for the whole request is repeated for each partition.
    const error = rejection ??
      (needed.length > MAX_PARTITIONS_PER_REQUEST ? TOO_MANY_PARTITIONS : undefined);
    const replicaElectionResults = requested.map(({ topic, partitions }) => ({
      topic,
      partitionResult: partitions
        .map((id) => ({
          partitionId: id,
          ...error ?? elect(cluster, topic, id, electionType) ?? SUCCESS,
        }))
        .filter(({ errorCode }) => topicPartitions || errorCode !== ErrorCode.ELECTION_NOT_NEEDED),
    }));
    const { errorCode } = error ?? SUCCESS;
    return {
      ...apiVersion >= FIRST_ELECTION_ERROR_VERSION && { errorCode },
      replicaElectionResults,
    };
  }),
];

/** Describes the requested partitions that exist, or by default all. `false` leaves one out. */
function describePartitions<T>(
  cluster: ClusterState,
  requested: readonly RequestedTopic[] | null | undefined,
  describe: (partition: FakePartition) => T | false,
) {
  const topics = requested && mergeTopics(requested).map(({ name, partitionIndexes }) => ({
    name,
    partitions: partitionIndexes.flatMap((index) => cluster.topic(name)?.partitions[index] ?? []),
  }));
  return (topics ?? cluster.topics)
    .map(({ name, partitions }) => ({
      name,
      partitions: partitions.flatMap((it) => describe(it) || []),
    }))
    .filter(({ partitions }) => partitions.length > 0);
}

function reassign(
  cluster: ClusterState,
  name: string,
  { partitionIndex, replicas: target }: AlterPartitionReassignmentsRequestReassignablePartition,
  allowsReplicationFactorChange: boolean,
): ApiError | undefined {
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
  const removingReplicas = partition.replicas.filter((id) => !target.includes(id))
    .sort((a, b) => a - b);
  const started = { replicas: [...target, ...removingReplicas], addingReplicas, removingReplicas };
  const caughtUp = addingReplicas.filter((id) =>
    partition.leaderId >= 0 && !partition.isr.includes(id) && !cluster.nodes.get(id)!.isFenced
  );
  const expanded = expandIsr(cluster, name, { ...partition, ...started }, caughtUp);
  const completed = advanceReassignment({ ...partition, ...started, ...expanded });
  cluster.changePartition(topic, partition, { ...started, ...expanded, ...completed });
  return undefined;
}

/** Removes the replicas that were being added, and keeps those that were being removed. */
function cancel(cluster: ClusterState, topic: FakeTopic, partition: FakePartition) {
  if (!isReassigning(partition)) return createError(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS);
  const change = endReassignment(partition, partition.addingReplicas);
  if (change.isr.length === 0) {
    return createError(
      ErrorCode.INVALID_REPLICA_ASSIGNMENT,
      `Unable to revert partition assignment for ${topic.name}:${partition.index} because it ` +
        "would require an unclean leader election.",
    );
  }
  cluster.changePartition(topic, partition, change);
  return undefined;
}

function needsElection({ leaderId, replicas }: FakePartition, type: number): boolean {
  return type === PREFERRED ? leaderId !== replicas[0] : leaderId < 0;
}

function elect(cluster: ClusterState, name: string, index: number, type: number) {
  const topic = cluster.topic(name);
  const partition = topic?.partitions[index];
  if (!topic || !partition) {
    const subject = topic ? `partition as ${name}-${index}` : `topic as ${name}`;
    return createError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, `No such ${subject}`);
  }
  if (!needsElection(partition, type)) {
    const message = "Leader election not needed for topic partition.";
    return createError(ErrorCode.ELECTION_NOT_NEEDED, message);
  }
  const { replicas, isr } = partition;
  const live = replicas.filter((id) => cluster.nodes.get(id)?.isFenced === false);
  const [leader = -1] = live;
  if (type === PREFERRED && (leader !== replicas[0] || !isr.includes(leader))) {
    const message = "The preferred leader was not available.";
    return createError(ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE, message);
  }
  if (leader < 0) {
    const message = "Eligible topic partition leaders are not available.";
    return createError(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE, message);
  }
  const unclean = type === UNCLEAN && { isr: live, eligibleLeaderReplicas: [], lastKnownElr: [] };
  cluster.changePartition(topic, partition, { leader, ...unclean });
  return undefined;
}
