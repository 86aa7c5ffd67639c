import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  type MetadataResponseTopicInit,
  MetadataServer,
} from "../../protocol/messages/metadata.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import type { FakeTopic } from "../cluster_state.ts";
import { type ApiHandler, defineHandler } from "../handler.ts";
import { ALL_CLUSTER_OPERATIONS, ALL_TOPIC_OPERATIONS } from "./shared.ts";

/** Behaves like a broker with `auto.create.topics.enable=false`. */
export const metadataHandler: ApiHandler = defineHandler(
  MetadataServer,
  (request, { apiVersion, cluster }) => {
    const { liveNodes } = cluster;
    const liveIds = new Set(liveNodes.map(({ nodeId }) => nodeId));
    const describe = (topic: FakeTopic) => ({
      ...describeTopic(topic, liveIds),
      ...request.includeTopicAuthorizedOperations &&
        { topicAuthorizedOperations: ALL_TOPIC_OPERATIONS },
    });
    // Version 0 has no null array, and uses an empty one to request all topics.
    const requested = apiVersion === 0 && request.topics?.length === 0 ? null : request.topics;
    const topics = requested?.map(({ name, topicId }) => {
      const topic = name === null ? cluster.topicById(topicId) : cluster.topic(name);
      if (topic) return describe(topic);
      const unknown = { name, isInternal: false, partitions: [] };
      return name === null
        ? { ...unknown, errorCode: ErrorCode.UNKNOWN_TOPIC_ID, topicId }
        : { ...unknown, errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, topicId: ZERO_UUID };
    });
    return {
      brokers: liveNodes.map(({ isFenced: _, ...node }) => node),
      clusterId: cluster.clusterId,
      controllerId: cluster.controllerId,
      topics: topics ?? cluster.topics.map(describe),
      ...request.includeClusterAuthorizedOperations &&
        { clusterAuthorizedOperations: ALL_CLUSTER_OPERATIONS },
    };
  },
);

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
