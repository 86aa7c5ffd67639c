import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import {
  type ElectLeadersRequest,
  type ElectLeadersResponseInit,
  ElectLeadersServer,
} from "../../protocol/messages/elect-leaders.ts";
import type { ApiError, ClusterState, FakePartition } from "../metadata/cluster_state.ts";
import { toAccessError } from "../security/access.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import {
  createError,
  invalidRequest,
  MAX_PARTITIONS_PER_REQUEST,
  SUCCESS,
  TOO_MANY_PARTITIONS,
} from "./api_errors.ts";

const [PREFERRED, UNCLEAN] = [0, 1];
/** The first version that has an error code for the whole request. */
const FIRST_ERROR_CODE_VERSION = 1;

export const electLeadersHandler: ApiHandler = defineHandler(
  ElectLeadersServer,
  (request, { access, apiVersion, cluster }) => {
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
    const error = apiVersion >= FIRST_ERROR_CODE_VERSION && { errorCode: ErrorCode.NONE };
    return { throttleTimeMs: 0, ...error, replicaElectionResults };
  },
);

/** Returns a response that reports one error for the request and for all its partitions. */
function failElections(
  { topicPartitions }: ElectLeadersRequest,
  error: ApiError,
  apiVersion: number,
): ElectLeadersResponseInit {
  const replicaElectionResults = (topicPartitions ?? []).map(({ topic, partitions }) => (
    { topic, partitionResult: partitions.map((partitionId) => ({ partitionId, ...error })) }
  ));
  const errorCode = apiVersion >= FIRST_ERROR_CODE_VERSION ? error.errorCode : ErrorCode.NONE;
  return { throttleTimeMs: 0, errorCode, replicaElectionResults };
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
