// The APIs that describe and move replicas, and elect leaders. A live broker catches up immediately,
// so a reassignment (KIP-455) stays in progress only while it waits for a fenced one.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import {
  type AlterPartitionReassignmentsRequestReassignablePartition,
  AlterPartitionReassignmentsServer,
} from "../../protocol/messages/alter-partition-reassignments.ts";
import { DescribeLogDirsServer } from "../../protocol/messages/describe-log-dirs.ts";
import {
  type DescribeTopicPartitionsResponseTopicInit,
  DescribeTopicPartitionsServer,
} from "../../protocol/messages/describe-topic-partitions.ts";
import {
  type ElectLeadersRequest,
  ElectLeadersServer,
} from "../../protocol/messages/elect-leaders.ts";
import { ListPartitionReassignmentsServer } from "../../protocol/messages/list-partition-reassignments.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import type {
  ApiError,
  ClusterState,
  FakePartition,
  FakeTopic,
} from "../metadata/cluster_state.ts";
import { expandIsr } from "../metadata/isr.ts";
import {
  advanceReassignment,
  endReassignment,
  getTargetReplicas,
  isReassigning,
  validateReplicas,
} from "../metadata/reassignment.ts";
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
import { selectPartitions } from "./partition_lookup.ts";

/** The first version that has an error code for the whole request. */
const FIRST_LOG_DIRS_ERROR_VERSION = 3;
interface Failure {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}
const [PREFERRED, UNCLEAN] = [0, 1];
/** The first version that has an error code for the whole request. */
const FIRST_ELECTION_ERROR_VERSION = 1;

export const REPLICA_HANDLERS: readonly ApiHandler[] = [
  // Describes topics in the order of their names, a page of partitions at a time (KIP-966).
  defineHandler(DescribeTopicPartitionsServer, (request, context) => {
    const { access, cluster } = context;
    const { topicName: firstName = "", partitionIndex: firstIndex = 0 } = request.cursor ?? {};
    const requested = request.topics.length > 0
      ? request.topics
      : cluster.topics.filter(({ name }) => !access.checkTopic(AclOperation.DESCRIBE, name));
    const names = new Set(requested.map(({ name }) => name));
    const missing = { topicId: ZERO_UUID, isInternal: false, partitions: [] };
    if (firstIndex < 0 || request.cursor && request.topics.length > 0 && !names.has(firstName)) {
      const topics = request.topics.map(({ name }) => ({
        name,
        errorCode: ErrorCode.INVALID_REQUEST,
        ...missing,
      }));
      return { topics };
    }
    const isLive = (id: number) => cluster.nodes.get(id)?.isFenced === false;
    const limit = cluster.configs.broker(context.node.nodeId).getNumber(
      "max.request.partition.size.limit",
    );
    let remaining = Math.max(Math.min(request.responsePartitionLimit, limit), 1);
    const topics: DescribeTopicPartitionsResponseTopicInit[] = [];
    for (const name of [...names].filter((name) => name >= firstName).sort()) {
      if (remaining === 0) {
        return { topics, nextCursor: { topicName: name, partitionIndex: 0 } };
      }
      const denial = access.checkTopic(AclOperation.DESCRIBE, name);
      if (denial) {
        topics.push({ name, errorCode: denial, ...missing });
        continue;
      }
      const topic = cluster.topic(name);
      const start = name === firstName ? firstIndex : 0;
      const partitions = (topic?.partitions ?? []).slice(start, start + remaining).map((
        partition,
      ) => ({
        errorCode: ErrorCode.NONE,
        partitionIndex: partition.index,
        leaderId: isLive(partition.leaderId) ? partition.leaderId : -1,
        leaderEpoch: partition.leaderEpoch,
        replicaNodes: partition.replicas,
        isrNodes: partition.isr,
        eligibleLeaderReplicas: partition.eligibleLeaderReplicas,
        lastKnownElr: partition.lastKnownElr,
        offlineReplicas: partition.replicas.filter((id) => !isLive(id)),
      }));
      const errorCode = topic
        ? ErrorCode.NONE
        : validateTopicName(name)?.errorCode ?? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
      const { topicId, isInternal } = topic ?? missing;
      topics.push({
        name,
        errorCode,
        topicId,
        isInternal,
        partitions,
        topicAuthorizedOperations: access.getTopicOperations(name),
      });
      remaining -= partitions.length;
      const partitionIndex = start + partitions.length;
      if (topic?.partitions[partitionIndex]) {
        return { topics, nextCursor: { topicName: name, partitionIndex } };
      }
    }
    return { topics };
  }),

  // Reports every replica in the first of `log.dirs`. Kafka's reassignment tool needs this API.
  defineHandler(
    DescribeLogDirsServer,
    (request, { access, apiVersion, cluster, node: { nodeId } }) => {
      const errorCode = access.checkCluster(AclOperation.DESCRIBE);
      if (errorCode) return { errorCode, results: [] };
      const configs = cluster.configs.broker(nodeId);
      const [logDir = ""] = [...configs.getList("log.dirs"), ...configs.getList("log.dir")];
      const requested = request.topics?.map((it) => ({
        name: it.topic,
        partitionIndexes: it.partitions,
      }));
      const topics = selectPartitions(cluster, requested).map(({ name, partitions }) => ({
        name,
        partitions: partitions.filter(({ replicas }) => replicas.includes(nodeId)).map((
          { index, log },
        ) => ({
          partitionIndex: index,
          partitionSize: BigInt(log.batchBytes),
          offsetLag: 0n,
          isFutureKey: false,
        })),
      })).filter(({ partitions }) => partitions.length > 0);
      const totalBytes = BigInt(Math.floor(Math.min(cluster.maxLogBytes, Number.MAX_SAFE_INTEGER)));
      const usableBytes = cluster.topics.flatMap(({ partitions }) => partitions)
        .reduce((free, { log }) => free - BigInt(log.sizeBytes), totalBytes);
      return {
        ...apiVersion >= FIRST_LOG_DIRS_ERROR_VERSION && { errorCode },
        results: [{ errorCode: ErrorCode.NONE, logDir, topics, totalBytes, usableBytes }],
      };
    },
  ),

  defineHandler(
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
      return { allowReplicationFactorChange, ...error ?? SUCCESS, responses };
    },
  ),

  defineHandler(ListPartitionReassignmentsServer, (request, { access, cluster }) => {
    const denial = toAccessError(access.checkCluster(AclOperation.DESCRIBE));
    if (denial) return { ...denial, topics: [] };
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
    return { ...SUCCESS, topics };
  }),

  defineHandler(ElectLeadersServer, (request, { access, apiVersion, cluster }) => {
    const { electionType, topicPartitions } = request;
    const denial = toAccessError(access.checkCluster(AclOperation.ALTER));
    if (denial) return failElections(request, denial, apiVersion);
    if (electionType !== PREFERRED && electionType !== UNCLEAN) {
      return failElections(
        request,
        invalidRequest(`Unknown election type ${electionType}`),
        apiVersion,
      );
    }
    const requested = topicPartitions ??
      cluster.topics.map(({ name, partitions }) => ({
        topic: name,
        partitions: partitions.map(({ index }) => index),
      }));
    const needed = requested.flatMap(({ topic, partitions }) =>
      partitions.flatMap((index) => cluster.topic(topic)?.partitions[index] ?? [])
    ).filter((partition) => needsElection(partition, electionType));
    if (needed.length > MAX_PARTITIONS_PER_REQUEST) {
      return failElections(
        { ...request, topicPartitions: requested },
        TOO_MANY_PARTITIONS,
        apiVersion,
      );
    }
    const replicaElectionResults = requested.map(({ topic, partitions }) => ({
      topic,
      partitionResult: partitions
        .map((partitionId) => ({
          partitionId,
          ...elect(cluster, topic, partitionId, electionType) ?? SUCCESS,
        }))
        .filter(({ errorCode }) => topicPartitions || errorCode !== ErrorCode.ELECTION_NOT_NEEDED),
    }));
    const error = apiVersion >= FIRST_ELECTION_ERROR_VERSION && { errorCode: ErrorCode.NONE };
    return { ...error, replicaElectionResults };
  }),
];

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

/** Returns a response that reports one error for the request and for all its partitions. */
function failElections(
  { topicPartitions }: ElectLeadersRequest,
  error: ApiError,
  apiVersion: number,
) {
  const replicaElectionResults = (topicPartitions ?? []).map(({ topic, partitions }) => (
    { topic, partitionResult: partitions.map((partitionId) => ({ partitionId, ...error })) }
  ));
  const errorCode = apiVersion >= FIRST_ELECTION_ERROR_VERSION ? error.errorCode : ErrorCode.NONE;
  return { errorCode, replicaElectionResults };
}

function needsElection({ leaderId, replicas }: FakePartition, type: number): boolean {
  return type === PREFERRED ? leaderId !== replicas[0] : leaderId < 0;
}

function elect(
  cluster: ClusterState,
  name: string,
  index: number,
  type: number,
): ApiError | undefined {
  const topic = cluster.topic(name);
  const partition = topic?.partitions[index];
  if (!topic || !partition) {
    const subject = topic ? `partition as ${name}-${index}` : `topic as ${name}`;
    return createError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, `No such ${subject}`);
  }
  const { replicas, isr } = partition;
  if (!needsElection(partition, type)) {
    return createError(
      ErrorCode.ELECTION_NOT_NEEDED,
      "Leader election not needed for topic partition.",
    );
  }
  const live = replicas.filter((id) => cluster.nodes.get(id)?.isFenced === false);
  const [leader] = live;
  if (type === PREFERRED) {
    if (leader === undefined || leader !== replicas[0] || !isr.includes(leader)) {
      return createError(
        ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE,
        "The preferred leader was not available.",
      );
    }
    cluster.changePartition(topic, partition, { leader });
  } else if (leader === undefined) {
    return createError(
      ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
      "Eligible topic partition leaders are not available.",
    );
  } else {
    cluster.changePartition(topic, partition, {
      leader,
      isr: live,
      eligibleLeaderReplicas: [],
      lastKnownElr: [],
    });
  }
}
