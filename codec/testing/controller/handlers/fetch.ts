import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { AclOperation } from "../../../protocol/enums.ts";
import {
  type FetchRequest,
  type FetchRequestPartition,
  type FetchResponseInit,
  type FetchResponsePartitionDataInit,
  FetchServer,
} from "../../../protocol/messages/fetch.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "../../handlers/handler.ts";
import type { MetadataLog } from "../metadata_log.ts";
import type { Quorum } from "../quorum.ts";

/** The fixed ID of `__cluster_metadata`. Controllers require it, so Fetch must be v13 or later. */
const METADATA_TOPIC_ID = "AAAAAAAAAAAAAAAAAAAAAQ";
const FIRST_NODE_ENDPOINTS_VERSION = 17;
/** Kafka's `KafkaRaftClient.MAX_FETCH_SIZE_BYTES`. */
const MAX_FETCH_BYTES = 8_388_608;

/** Serves the metadata log to any client, as a KRaft leader serves an observer (KIP-595). */
export function fetchHandler(quorum: Quorum): ApiHandler {
  return defineHandler(
    FetchServer,
    (request, context) => fetch(quorum, request, context, context.nowMs + request.maxWaitMs),
  );
}

function fetch(
  quorum: Quorum,
  request: FetchRequest,
  context: RequestContext,
  deadlineMs: number,
): FetchResponseInit | null {
  const denial = context.access.checkCluster(AclOperation.CLUSTER_ACTION);
  if (denial) return { errorCode: denial, responses: [] };
  const { metadata } = quorum.state;
  const { clusterId, topics } = request;
  if (clusterId !== null && clusterId !== context.cluster.clusterId) {
    return { errorCode: ErrorCode.INCONSISTENT_CLUSTER_ID, responses: [] };
  }
  const [topic] = topics;
  const requested = topic?.partitions[0];
  if (
    topics.length !== 1 || topic?.topicId !== METADATA_TOPIC_ID ||
    topic.partitions.length !== 1 || requested?.partition !== 0
  ) {
    return { errorCode: ErrorCode.INVALID_REQUEST, responses: [] };
  }

  const { log, leaderEpoch } = metadata;
  const { nodeId, host, port, rack } = quorum.leader;
  const errorCode = quorum.isLeader(context.node)
    ? validateFetch(request, requested, leaderEpoch)
    : ErrorCode.NOT_LEADER_OR_FOLLOWER;
  const result = errorCode === ErrorCode.NONE ? readLog(metadata, request, requested) : undefined;
  if (result?.records?.length === 0 && context.nowMs < deadlineMs) {
    return context.wait(() => fetch(quorum, request, context, deadlineMs), deadlineMs);
  }
  const partition = {
    partitionIndex: 0,
    errorCode,
    highWatermark: result ? log.endOffset : -1n,
    logStartOffset: log.startOffset,
    currentLeader: { leaderId: nodeId, leaderEpoch },
    abortedTransactions: [],
    records: new Uint8Array(0),
    ...result,
  };
  const hasEndpoints = context.apiVersion >= FIRST_NODE_ENDPOINTS_VERSION;
  return {
    responses: [{ topicId: METADATA_TOPIC_ID, partitions: [partition] }],
    nodeEndpoints: hasEndpoints ? [{ nodeId, host, port, rack }] : [],
  };
}

function validateFetch(
  { maxWaitMs }: FetchRequest,
  { currentLeaderEpoch, fetchOffset, lastFetchedEpoch }: FetchRequestPartition,
  leaderEpoch: number,
): number {
  if (maxWaitMs < 0 || fetchOffset < 0n || lastFetchedEpoch < 0 || currentLeaderEpoch < 0) {
    return ErrorCode.INVALID_REQUEST;
  }
  if (currentLeaderEpoch < leaderEpoch) return ErrorCode.FENCED_LEADER_EPOCH;
  return currentLeaderEpoch > leaderEpoch ? ErrorCode.UNKNOWN_LEADER_EPOCH : ErrorCode.NONE;
}

/** Returns records, a snapshot ID if they were deleted, or the epoch at which the reader diverged. */
function readLog(
  metadata: MetadataLog,
  request: FetchRequest,
  { fetchOffset, lastFetchedEpoch }: FetchRequestPartition,
): Partial<FetchResponsePartitionDataInit> {
  const { log } = metadata;
  if (fetchOffset < log.startOffset) {
    return { snapshotId: { endOffset: log.startOffset, epoch: metadata.leaderEpoch } };
  }
  const epochEnd = metadata.findEpochEnd(lastFetchedEpoch);
  const hasDiverged = epochEnd.epoch !== lastFetchedEpoch || fetchOffset > epochEnd.endOffset;
  if (fetchOffset > 0n && hasDiverged) return { divergingEpoch: epochEnd };
  const maxBytes = Math.min(request.maxBytes, MAX_FETCH_BYTES);
  return { records: log.read(fetchOffset, { maxBytes, minOneBatch: true }) };
}
