// The APIs with which a client finds its way around the cluster.

import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation, CoordinatorType, EndpointType } from "../../protocol/enums.ts";
import { ApiVersionsServer } from "../../protocol/messages/api-versions.ts";
import {
  type DescribeClusterResponseInit,
  DescribeClusterServer,
} from "../../protocol/messages/describe-cluster.ts";
import { FindCoordinatorServer } from "../../protocol/messages/find-coordinator.ts";
import { type MetadataRequest, MetadataServer } from "../../protocol/messages/metadata.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import type { ClusterState } from "../metadata/cluster_state.ts";
import { ADVERTISED_FEATURES, TRANSACTION_VERSION } from "../metadata/features.ts";
import type { FakeTopic } from "../metadata/topic.ts";
import { toAccessError } from "../security/access.ts";
import {
  createError,
  INVALID_REQUEST_ERROR,
  MAX_PARTITIONS_PER_REQUEST,
  validateTopicName,
} from "./api_errors.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import { describePartition } from "./partition_lookup.ts";
import { autoCreateTopic } from "./topics.ts";

const SOFTWARE_NAME_PATTERN = /^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/;
const FIRST_METADATA_TOPIC_ID_VERSION = 12;
/**
 * The number of topics that one Metadata request can create. The others get
 * UNKNOWN_TOPIC_OR_PARTITION, and are created when the client retries.
 */
const MAX_CREATED_TOPICS = 100;
/** The first version that looks up several keys at once (KIP-699). */
const FIRST_BATCH_VERSION = 4;
const NO_TOPIC = { isInternal: false, partitions: [] };
const NO_NODE = { nodeId: -1, host: "", port: -1 };

export const CLUSTER_HANDLERS: readonly ApiHandler[] = [
  defineHandler(ApiVersionsServer, (request, context) => {
    const { clusterId, nodeId, clientSoftwareName, clientSoftwareVersion } = request;
    const { apiVersion, cluster, node } = context;
    // From v5, a client can specify which broker it expects to reach (KIP-1242).
    if (clusterId !== null && (clusterId !== cluster.clusterId || nodeId !== node.nodeId)) {
      return { errorCode: ErrorCode.REBOOTSTRAP_REQUIRED, apiKeys: [] };
    }
    // Kafka 4 rejects Produce v0 to v2 but still advertises them, because old clients check for them.
    const apiKeys = context.supportedApis.map((api) =>
      api.apiKey === ApiKey.Produce && api.minVersion === 3 ? { ...api, minVersion: 0 } : api
    );
    if (apiVersion < 3) return { errorCode: ErrorCode.NONE, apiKeys };

    const software = [clientSoftwareName, clientSoftwareVersion];
    if (!software.every((text) => SOFTWARE_NAME_PATTERN.test(text))) {
      return { errorCode: ErrorCode.INVALID_REQUEST, apiKeys: [] };
    }
    return {
      errorCode: ErrorCode.NONE,
      apiKeys,
      // Features with a minimum version of 0 are reported only from v4.
      supportedFeatures: ADVERTISED_FEATURES
        .filter(({ min }) => apiVersion >= 4 || min > 0)
        .map(({ name, min, max }) => ({ name, minVersion: min, maxVersion: max })),
      finalizedFeaturesEpoch: 0n,
      finalizedFeatures: ADVERTISED_FEATURES
        .map((it) =>
          it.name === TRANSACTION_VERSION ? { ...it, level: context.transactionVersion } : it
        )
        .filter(({ level }) => level > 0)
        .map(({ name, level }) => ({ name, minVersionLevel: level, maxVersionLevel: level })),
    };
  }),

  defineHandler(MetadataServer, (request, context) => {
    const { access, apiVersion, cluster, configs } = context;
    // Versions 10 and 11 can encode a topic ID or no name, but brokers do not support that.
    if (
      apiVersion < FIRST_METADATA_TOPIC_ID_VERSION &&
      request.topics?.some(({ name, topicId }) => name === null || topicId !== ZERO_UUID)
    ) {
      const error = { errorCode: ErrorCode.INVALID_REQUEST, ...NO_TOPIC };
      const topics = request.topics
        .map(({ name, topicId }) => ({ topicId, name: name ?? "", ...error }));
      return { brokers: [], topics };
    }
    const getOperations = (name: string) =>
      request.includeTopicAuthorizedOperations &&
      { topicAuthorizedOperations: access.getTopicOperations(name) };
    const createsTopics = request.allowAutoTopicCreation &&
      configs.getBoolean("auto.create.topics.enable");
    let creations = Math.min(
      MAX_CREATED_TOPICS,
      MAX_PARTITIONS_PER_REQUEST / configs.getNumber("num.partitions"),
    );
    const topics = getRequestedTopics(request, context).map(({ name, topicId }) => {
      const fail = (errorCode: number) => ({ name, topicId, errorCode, ...NO_TOPIC });
      const denial = access.checkTopicByNameOrId(AclOperation.DESCRIBE, { name, topicId });
      if (denial) return fail(denial);
      const topic = name === null ? cluster.topicById(topicId) : cluster.topic(name);
      if (topic) return { ...describeTopic(cluster, topic), ...getOperations(topic.name) };
      if (name === null) return fail(ErrorCode.UNKNOWN_TOPIC_ID);
      const creationDenial = createsTopics && access.checkTopicCreation(name);
      if (creationDenial) return fail(creationDenial);
      const errorCode = validateTopicName(name)?.errorCode ??
        (createsTopics && creations-- > 0
          ? autoCreateTopic(context, name)
          : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
      return { ...fail(errorCode), ...getOperations(name) };
    });
    return {
      brokers: cluster.liveNodes.map(({ isFenced: _, ...node }) => node),
      clusterId: cluster.clusterId,
      controllerId: cluster.controllerId,
      topics,
      ...request.includeClusterAuthorizedOperations &&
        { clusterAuthorizedOperations: access.getClusterAuthorizedOperations() },
    };
  }),

  defineHandler(
    DescribeClusterServer,
    (request, { access, cluster }) =>
      validateEndpointType(request.endpointType, "BROKER") ?? {
        errorCode: ErrorCode.NONE,
        clusterId: cluster.clusterId,
        controllerId: cluster.controllerId,
        brokers: [...cluster.nodes.values()]
          .filter(({ isFenced }) => request.includeFencedBrokers || !isFenced)
          .sort((a, b) => a.nodeId - b.nodeId)
          .map(({ nodeId, ...node }) => ({ brokerId: nodeId, ...node })),
        ...request.includeClusterAuthorizedOperations &&
          { clusterAuthorizedOperations: access.getClusterAuthorizedOperations() },
      },
  ),

  defineHandler(FindCoordinatorServer, ({ key, keyType, coordinatorKeys }, context) => {
    if (context.apiVersion >= FIRST_BATCH_VERSION) {
      const coordinators = coordinatorKeys
        .map((key) => ({ key, errorMessage: "", ...findCoordinator(context, key, keyType) }));
      return { coordinators };
    }
    // In these versions, Kafka reports success with the message "NONE".
    const result = findCoordinator(context, key, keyType);
    const denial = toAccessError(checkCoordinatorAccess(context, key, keyType));
    return { errorMessage: result.errorCode ? null : "NONE", ...result, ...denial };
  }),
];

/** Returns the topics that a request is for. Those without a name have an ID. */
function getRequestedTopics({ topics }: MetadataRequest, context: RequestContext) {
  // Version 0 has no null array, and uses an empty one to request all topics.
  if (!topics || context.apiVersion === 0 && topics.length === 0) {
    return context.access.listTopics();
  }
  // If there is any ID, Kafka ignores all names. The Java client sends an empty name with an ID.
  const byId = topics.filter(({ topicId }) => topicId !== ZERO_UUID);
  const requested = byId[0] ? byId.map(({ topicId }) => ({ name: null, topicId })) : topics;
  // Like Kafka, report each topic once, so that a small request cannot cause a huge response.
  return [...new Map(requested.map((it) => [it.name ?? it.topicId, it])).values()];
}

function describeTopic(cluster: ClusterState, topic: FakeTopic) {
  const partitions = topic.partitions.map((partition) => {
    const described = describePartition(cluster, partition);
    const errorCode = described.leaderId < 0 ? ErrorCode.LEADER_NOT_AVAILABLE : ErrorCode.NONE;
    return { ...described, errorCode };
  });
  return { ...topic, errorCode: ErrorCode.NONE, partitions };
}

/** Returns an error response if the requested endpoint type is not that of this listener. */
export function validateEndpointType(
  requested: number,
  listener: "BROKER" | "CONTROLLER",
): Omit<DescribeClusterResponseInit, "throttleTimeMs"> | undefined {
  if (requested === EndpointType[listener]) return undefined;
  const other = listener === "BROKER" ? "CONTROLLER" : "BROKER";
  const error = requested === EndpointType[other]
    ? createError(
      ErrorCode.MISMATCHED_ENDPOINT_TYPE,
      `The request was sent to an endpoint of type ${listener}, ` +
        `but we wanted an endpoint of type ${other}`,
    )
    : createError(ErrorCode.UNSUPPORTED_ENDPOINT_TYPE, `Unsupported endpoint type ${requested}`);
  return { ...error, clusterId: "", controllerId: -1, brokers: [] };
}

function findCoordinator(context: RequestContext, key: string, keyType: number) {
  const denial = checkCoordinatorAccess(context, key, keyType);
  if (denial) return { errorCode: denial, ...NO_NODE };
  const isValidType = Object.values<number>(CoordinatorType).includes(keyType);
  if (!isValidType) return { ...INVALID_REQUEST_ERROR, ...NO_NODE };
  const node = context.cluster.findCoordinator(key, keyType);
  if (!node) return { errorCode: ErrorCode.COORDINATOR_NOT_AVAILABLE, ...NO_NODE };
  return { errorCode: ErrorCode.NONE, nodeId: node.nodeId, host: node.host, port: node.port };
}

function checkCoordinatorAccess({ access }: RequestContext, key: string, keyType: number): number {
  if (keyType === CoordinatorType.GROUP) return access.checkGroup(AclOperation.DESCRIBE, key);
  if (keyType === CoordinatorType.SHARE) return access.checkCluster(AclOperation.CLUSTER_ACTION);
  return access.checkTransaction(AclOperation.DESCRIBE, key);
}
