import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import {
  type MetadataRequest,
  type MetadataResponseTopicInit,
  MetadataServer,
} from "../../protocol/messages/metadata.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import type { FakeTopic } from "../metadata/cluster_state.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { autoCreateTopic } from "./create_topics.ts";
import { MAX_PARTITIONS_PER_REQUEST, validateTopicName } from "./api_errors.ts";

const FIRST_TOPIC_ID_VERSION = 12;
/** Clients retry after UNKNOWN_TOPIC_OR_PARTITION, and their next request creates more. */
const MAX_CREATED_TOPICS = 100;

export const metadataHandler: ApiHandler = defineHandler(
  MetadataServer,
  (request, context) => {
    const { access, apiVersion, cluster } = context;
    // Versions 10 and 11 can encode a topic ID or no name, but brokers do not support that.
    if (
      apiVersion < FIRST_TOPIC_ID_VERSION &&
      request.topics?.some(({ name, topicId }) => name === null || topicId !== ZERO_UUID)
    ) {
      const error = { errorCode: ErrorCode.INVALID_REQUEST, isInternal: false, partitions: [] };
      const topics = request.topics.map(({ name, topicId }) => ({
        name: name ?? "",
        topicId,
        ...error,
      }));
      return { brokers: [], topics };
    }
    const { liveNodes } = cluster;
    const liveIds = new Set(liveNodes.map(({ nodeId }) => nodeId));
    const getOperations = (name: string) =>
      request.includeTopicAuthorizedOperations &&
      { topicAuthorizedOperations: access.getTopicOperations(name) };
    const describe = (topic: FakeTopic) => ({
      ...describeTopic(topic, liveIds),
      ...getOperations(topic.name),
    });
    const requested = getRequestedTopics(request, apiVersion);
    // Like Kafka, report each topic once, so that a small request cannot cause a huge response.
    const unique = requested &&
      new Map(requested.map((it) => [it.name ?? it.topicId, it])).values();
    const configs = cluster.configs.broker(context.node.nodeId);
    const createsTopics = request.allowAutoTopicCreation &&
      configs.getBoolean("auto.create.topics.enable");
    let creations = Math.min(
      MAX_CREATED_TOPICS,
      MAX_PARTITIONS_PER_REQUEST / configs.getNumber("num.partitions"),
    );
    const topics = unique && [...unique].map(({ name, topicId }) => {
      const fail = (errorCode: number) => ({
        name,
        topicId,
        errorCode,
        isInternal: false,
        partitions: [],
      });
      const denial = access.checkTopicByNameOrId(AclOperation.DESCRIBE, { name, topicId });
      if (denial) return fail(denial);
      const topic = name === null ? cluster.topicById(topicId) : cluster.topic(name);
      if (topic) return describe(topic);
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
      brokers: liveNodes.map(({ isFenced: _, ...node }) => node),
      clusterId: cluster.clusterId,
      controllerId: cluster.controllerId,
      topics: topics ??
        cluster.topics.filter(({ name }) => !access.checkTopic(AclOperation.DESCRIBE, name)).map(
          describe,
        ),
      ...request.includeClusterAuthorizedOperations &&
        { clusterAuthorizedOperations: access.getClusterOperations() },
    };
  },
);

/** Returns the topics that a request is for, or `null` for all. Those without a name have an ID. */
function getRequestedTopics(
  { topics }: MetadataRequest,
  apiVersion: number,
): MetadataRequest["topics"] {
  // Version 0 has no null array, and uses an empty one to request all topics.
  if (!topics || apiVersion === 0 && topics.length === 0) return null;
  // If there is any ID, Kafka ignores all names. The Java client sends an empty name with an ID.
  const byId = topics.filter(({ topicId }) => topicId !== ZERO_UUID);
  if (byId.length === 0) return topics;
  return byId.map(({ topicId }) => ({ name: null, topicId }));
}

function describeTopic(topic: FakeTopic, liveIds: ReadonlySet<number>): MetadataResponseTopicInit {
  const { name, topicId, isInternal } = topic;
  const partitions = topic.partitions.map(({ index, leaderId, leaderEpoch, replicas, isr }) => ({
    errorCode: liveIds.has(leaderId) ? ErrorCode.NONE : ErrorCode.LEADER_NOT_AVAILABLE,
    partitionIndex: index,
    leaderId: liveIds.has(leaderId) ? leaderId : -1,
    leaderEpoch,
    replicaNodes: replicas,
    isrNodes: isr,
    offlineReplicas: replicas.filter((id) => !liveIds.has(id)),
  }));
  return { errorCode: ErrorCode.NONE, name, topicId, isInternal, partitions };
}
