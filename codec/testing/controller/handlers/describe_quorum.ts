import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { AclOperation } from "../../../protocol/enums.ts";
import {
  type DescribeQuorumRequest,
  DescribeQuorumServer,
} from "../../../protocol/messages/describe-quorum.ts";
import { toAccessError } from "../../security/access.ts";
import { type ApiHandler, defineHandler } from "../../handlers/handler.ts";
import { UNKNOWN_PARTITION_ERROR } from "../../handlers/api_errors.ts";
import type { ApiError } from "../../metadata/cluster_state.ts";
import { CONTROLLER_LISTENER, type Quorum } from "../quorum.ts";

const METADATA_TOPIC = "__cluster_metadata";
/** The first version with the voters' directory IDs and listeners (KIP-853). */
const FIRST_DIRECTORY_VERSION = 2;
const NO_QUORUM = {
  leaderId: 0,
  leaderEpoch: 0,
  highWatermark: 0n,
  currentVoters: [],
  observers: [],
};

/** Reports every voter as fully caught up, and no observers. */
export function describeQuorumHandler(quorum: Quorum): ApiHandler {
  return defineHandler(DescribeQuorumServer, (request, { access, apiVersion, node }) => {
    const denial = toAccessError(access.checkCluster(AclOperation.DESCRIBE));
    if (denial) return { ...denial, topics: [] };
    const [topic] = request.topics;
    const isMetadataPartition = request.topics.length === 1 &&
      topic?.topicName === METADATA_TOPIC &&
      topic.partitions.length === 1 && topic.partitions[0]?.partitionIndex === 0;
    if (!isMetadataPartition) {
      return failPartitions(request, UNKNOWN_PARTITION_ERROR);
    }
    if (!quorum.isLeader(node)) {
      return failPartitions(request, {
        errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER,
        errorMessage: null,
      });
    }

    const { log, leaderEpoch } = quorum.state.metadata;
    const nowMs = quorum.state.nowMs();
    const hasDirectories = apiVersion >= FIRST_DIRECTORY_VERSION;
    const partition = {
      partitionIndex: 0,
      errorCode: ErrorCode.NONE,
      errorMessage: "",
      leaderId: node.nodeId,
      leaderEpoch,
      highWatermark: log.endOffset,
      currentVoters: quorum.voters.map(({ node, directoryId }) => ({
        replicaId: node.nodeId,
        ...hasDirectories && { replicaDirectoryId: directoryId },
        logEndOffset: log.endOffset,
        lastFetchTimestamp: nowMs,
        lastCaughtUpTimestamp: nowMs,
      })),
      observers: [],
    };
    const nodes = quorum.voters.map(({ node: { nodeId, host, port } }) => ({
      nodeId,
      listeners: [{ name: CONTROLLER_LISTENER, host, port }],
    }));
    return {
      errorCode: ErrorCode.NONE,
      errorMessage: "",
      topics: [{ topicName: METADATA_TOPIC, partitions: [partition] }],
      nodes: hasDirectories ? nodes : [],
    };
  });
}

function failPartitions(request: DescribeQuorumRequest, error: ApiError) {
  const topics = request.topics.map(({ topicName, partitions }) => ({
    topicName,
    partitions: partitions.map(({ partitionIndex }) => ({
      partitionIndex,
      ...error,
      ...NO_QUORUM,
    })),
  }));
  return { errorCode: ErrorCode.NONE, errorMessage: "", topics };
}
