// The handlers that a controller installs on top of those of a broker.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { ApiVersionsServer } from "../../protocol/messages/api-versions.ts";
import { BrokerHeartbeatServer } from "../../protocol/messages/broker-heartbeat.ts";
import { BrokerRegistrationServer } from "../../protocol/messages/broker-registration.ts";
import { CreateTopicsServer } from "../../protocol/messages/create-topics.ts";
import { DeleteTopicsServer } from "../../protocol/messages/delete-topics.ts";
import { DescribeClusterServer } from "../../protocol/messages/describe-cluster.ts";
import {
  type DescribeQuorumRequest,
  DescribeQuorumServer,
} from "../../protocol/messages/describe-quorum.ts";
import {
  type FetchRequest,
  type FetchResponseInit,
  FetchServer,
} from "../../protocol/messages/fetch.ts";
import { UnregisterBrokerRecordCodec } from "../../protocol/messages/unregister-broker-record.ts";
import { UnregisterBrokerServer } from "../../protocol/messages/unregister-broker.ts";
import { encodeMetadataRecord } from "../../protocol/records/metadata_record.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import { createError, UNKNOWN_PARTITION_ERROR } from "../handlers/api_errors.ts";
import { validateEndpointType } from "../handlers/cluster.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "../handlers/handler.ts";
import { getTopicsToDelete, METADATA_TOPIC } from "../handlers/topics.ts";
import type { ApiError } from "../metadata/cluster_state.ts";
import { toAccessError } from "../security/access.ts";
import { processHeartbeat, registerBroker } from "./broker_lifecycle.ts";
import type { ControllerState } from "./controller_state.ts";
import { createLeaveRecords } from "./partition_changes.ts";
import { CONTROLLER_LISTENER, type Quorum } from "./quorum.ts";

/** The limit on the brokers that clients can register, and on the lists in each registration. */
const MAX_COUNT = 100;
/** The fixed ID of `__cluster_metadata`. Controllers require it, so Fetch must be v13 or later. */
const METADATA_TOPIC_ID = "AAAAAAAAAAAAAAAAAAAAAQ";
const FIRST_NODE_ENDPOINTS_VERSION = 17;
/** Kafka's `KafkaRaftClient.MAX_FETCH_SIZE_BYTES`. */
const MAX_FETCH_BYTES = 8_388_608;
/** The first version with the voters' directory IDs and listeners (KIP-853). */
const FIRST_DIRECTORY_VERSION = 2;
const EMPTY = { leaderId: 0, leaderEpoch: 0, highWatermark: 0n, currentVoters: [], observers: [] };
const NOT_CONTROLLER = createError(ErrorCode.NOT_CONTROLLER);

type FetchPartition = FetchRequest["topics"][number]["partitions"][number];

export function createControllerHandlers(state: ControllerState): ApiHandler[] {
  const { quorum } = state;
  const checkActive = ({ access, node }: RequestContext, operation: number) =>
    toAccessError(access.checkCluster(operation)) ??
      (quorum.isLeader(node) ? undefined : NOT_CONTROLLER);
  return [
    // Unlike a broker, a Kafka 4.4 controller does not check the cluster and node IDs of KIP-1242.
    defineHandler(ApiVersionsServer, (request, { next }) => {
      const response = next({ ...request, clusterId: null });
      if (!response?.finalizedFeatures) return response;
      // A broker needs all of these to register, also those that the fake's brokers hide.
      const finalizedFeatures = Array.from(state.features, ([name, level]) => (
        { name, minVersionLevel: level, maxVersionLevel: level }
      ));
      return { ...response, finalizedFeatures };
    }),

    defineHandler(BrokerRegistrationServer, (request, context) => {
      const error = checkActive(context, AclOperation.CLUSTER_ACTION);
      if (error) return error;
      const { brokerId, listeners, features, logDirs } = request;
      const brokers = new Set(state.registrations.keys()).add(brokerId);
      if (Math.max(brokers.size, listeners.length, features.length, logDirs.length) > MAX_COUNT) {
        throw new RangeError(
          `The fake cluster is limited to ${MAX_COUNT} brokers, each with as many listeners, ` +
            "features and log directories.",
        );
      }
      return registerBroker(state, request);
    }),

    defineHandler(BrokerHeartbeatServer, (request, context) => {
      const error = checkActive(context, AclOperation.CLUSTER_ACTION);
      return error ? { ...error, shouldShutDown: false } : processHeartbeat(state, request);
    }),

    // Removes a broker from the cluster, even if it still has replicas.
    defineHandler(UnregisterBrokerServer, ({ brokerId }, context) => {
      const error = checkActive(context, AclOperation.ALTER);
      if (error) return error;
      const brokerEpoch = state.registrations.get(brokerId)?.brokerEpoch;
      if (brokerEpoch === undefined) {
        const message = `Broker ID ${brokerId} is not currently registered`;
        return createError(ErrorCode.BROKER_ID_NOT_REGISTERED, message);
      }
      state.sessions.delete(brokerId);
      state.write([
        ...createLeaveRecords(state, brokerId, false),
        encodeMetadataRecord(UnregisterBrokerRecordCodec, { brokerId, brokerEpoch }, 0),
      ]);
      return { errorCode: ErrorCode.NONE, errorMessage: "" };
    }),

    // The active controller uses the broker's handlers for topics. A standby rejects every topic.
    defineHandler(CreateTopicsServer, (request, { next, node }) => {
      if (quorum.isLeader(node)) return next(request);
      const error = { topicId: ZERO_UUID, errorCode: ErrorCode.NOT_CONTROLLER, configs: [] };
      return { topics: request.topics.map(({ name }) => ({ name, ...error })) };
    }),

    defineHandler(DeleteTopicsServer, (request, { next, node }) => {
      if (quorum.isLeader(node)) return next(request);
      const responses = getTopicsToDelete(request)
        .map(({ name, topicId }) => ({ name, topicId, errorCode: ErrorCode.NOT_CONTROLLER }));
      return { responses };
    }),

    // Lists the controllers instead of the brokers (KIP-919).
    defineHandler(DescribeClusterServer, (request, { access, apiVersion, cluster }) => {
      const denial = toAccessError(access.checkCluster(AclOperation.ALTER));
      if (denial) return { ...denial, clusterId: "", brokers: [] };
      const { endpointType } = request;
      const error = validateEndpointType(endpointType, "CONTROLLER");
      // Version 0 always requests brokers, and predates the MISMATCHED_ENDPOINT_TYPE error code.
      if (error) {
        return apiVersion === 0 ? { ...error, errorCode: ErrorCode.INVALID_REQUEST } : error;
      }
      return {
        errorCode: ErrorCode.NONE,
        endpointType,
        clusterId: cluster.clusterId,
        controllerId: quorum.leader.nodeId,
        brokers: quorum.voters.map(({ node: { nodeId, host, port } }) => (
          { brokerId: nodeId, host, port, rack: null, isFenced: false }
        )),
        ...request.includeClusterAuthorizedOperations &&
          { clusterAuthorizedOperations: access.getClusterAuthorizedOperations() },
      };
    }),

    defineHandler(
      DescribeQuorumServer,
      (request, context) => describeQuorum(quorum, request, context),
    ),

    defineHandler(FetchServer, (request, context) => fetch(quorum, request, context)),
  ];
}

/** Reports every voter as fully caught up, and no observers. */
function describeQuorum(quorum: Quorum, request: DescribeQuorumRequest, context: RequestContext) {
  const { access, apiVersion, node } = context;
  const denial = toAccessError(access.checkCluster(AclOperation.DESCRIBE));
  if (denial) return { ...denial, topics: [] };
  const fail = (error: ApiError) => {
    const topics = request.topics.map(({ topicName, partitions }) => ({
      topicName,
      partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...error, ...EMPTY })),
    }));
    return { errorCode: ErrorCode.NONE, errorMessage: "", topics };
  };
  const [topic] = request.topics;
  const isMetadataPartition = request.topics.length === 1 &&
    topic?.topicName === METADATA_TOPIC &&
    topic.partitions.length === 1 && topic.partitions[0]?.partitionIndex === 0;
  if (!isMetadataPartition) return fail(UNKNOWN_PARTITION_ERROR);
  if (!quorum.isLeader(node)) return fail(createError(ErrorCode.NOT_LEADER_OR_FOLLOWER));

  const { log, leaderEpoch } = quorum;
  const nowMs = quorum.nowMs();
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
}

/** Serves the metadata log to any client, as a KRaft leader serves an observer (KIP-595). */
function fetch(
  quorum: Quorum,
  request: FetchRequest,
  context: RequestContext,
  deadlineMs = context.nowMs + request.maxWaitMs,
): FetchResponseInit | null {
  const denial = context.access.checkCluster(AclOperation.CLUSTER_ACTION);
  if (denial) return { errorCode: denial, responses: [] };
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

  const { log, leaderEpoch } = quorum;
  const { nodeId, host, port, rack } = quorum.leader;
  const errorCode = validateFetch(quorum, request, requested, context);
  const result = errorCode === ErrorCode.NONE ? readLog(quorum, request, requested) : undefined;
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

/** As in Kafka, a standby checks the request and its epoch too. */
function validateFetch(
  quorum: Quorum,
  { maxWaitMs }: FetchRequest,
  { currentLeaderEpoch, fetchOffset, lastFetchedEpoch }: FetchPartition,
  { node }: RequestContext,
): number {
  const hasValidEpochs = lastFetchedEpoch >= 0 && lastFetchedEpoch <= currentLeaderEpoch;
  if (maxWaitMs < 0 || fetchOffset < 0n || !hasValidEpochs) return ErrorCode.INVALID_REQUEST;
  if (currentLeaderEpoch < quorum.leaderEpoch) return ErrorCode.FENCED_LEADER_EPOCH;
  if (currentLeaderEpoch > quorum.leaderEpoch) return ErrorCode.UNKNOWN_LEADER_EPOCH;
  return quorum.isLeader(node) ? ErrorCode.NONE : ErrorCode.NOT_LEADER_OR_FOLLOWER;
}

/** Returns records, a snapshot ID if they were deleted, or the epoch at which the reader diverged. */
function readLog(
  { log, leaderEpoch }: Quorum,
  request: FetchRequest,
  { fetchOffset, lastFetchedEpoch }: FetchPartition,
) {
  if (fetchOffset < log.startOffset) {
    return { snapshotId: { endOffset: log.startOffset, epoch: leaderEpoch } };
  }
  const epochEnd = log.findEpochEnd(lastFetchedEpoch) ?? { epoch: 0, endOffset: log.startOffset };
  const hasDiverged = epochEnd.epoch !== lastFetchedEpoch || fetchOffset > epochEnd.endOffset;
  if (fetchOffset > 0n && hasDiverged) return { divergingEpoch: epochEnd };
  const maxBytes = Math.min(request.maxBytes, MAX_FETCH_BYTES);
  return { records: log.read(fetchOffset, { maxBytes, minOneBatch: true }) };
}
