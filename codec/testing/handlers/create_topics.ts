import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { ConfigResourceType } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import {
  type CreateTopicsRequestCreatableTopic,
  CreateTopicsServer,
} from "../../protocol/messages/create-topics.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import type { ApiError, ClusterState, FakeTopicInit } from "../cluster_state.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "../handler.ts";
import {
  DUPLICATE_TOPIC,
  MAX_PARTITIONS_PER_REQUEST,
  TOO_MANY_PARTITIONS,
  validateTopicName,
} from "./shared.ts";

/** Requests the broker's default partition count or replication factor, which are both 1. */
const USE_DEFAULT = -1;

type NewTopic = FakeTopicInit & { partitions: number; replicationFactor: number };

export const createTopicsHandler: ApiHandler = defineHandler(
  CreateTopicsServer,
  (request, { cluster }) => {
    const requested = [...groupBy(request.topics, ({ name }) => name).values()].map((entries) => ({
      topic: toNewTopic(entries[0]!),
      requestError: entries.length > 1 ? DUPLICATE_TOPIC : validateReplicas(entries[0]!),
    }));
    const total = requested.reduce((sum, { topic }) => sum + Math.max(topic.partitions, 0), 0);
    const topics = requested.map(({ topic, requestError }) => {
      const { name, partitions, replicationFactor } = topic;
      const error = total > MAX_PARTITIONS_PER_REQUEST
        ? TOO_MANY_PARTITIONS
        : requestError ?? validateTopic(cluster, topic);
      if (error) return { name, topicId: ZERO_UUID, configs: [], ...error };
      const topicId = request.validateOnly ? ZERO_UUID : cluster.createTopic(topic).topicId;
      const configs = [...cluster.configs.describe(ConfigResourceType.TOPIC, name).values()]
        .map(([entry]) => {
          const { name, value, readOnly, source, isSensitive } = entry!;
          return { name, value, readOnly, configSource: source, isSensitive };
        });
      const success = { errorCode: ErrorCode.NONE, errorMessage: null };
      return { name, topicId, ...success, numPartitions: partitions, replicationFactor, configs };
    });
    return { topics };
  },
);

/**
 * Creates a topic if `auto.create.topics.enable` is set. Returns the error code for Metadata, which
 * is UNKNOWN_TOPIC_OR_PARTITION even on success, because Kafka creates the topic in the background.
 */
export function autoCreateTopic({ cluster, node }: RequestContext, name: string): number {
  const configs = cluster.configs.describe(ConfigResourceType.BROKER, `${node.nodeId}`);
  const getConfig = (name: string) => configs.get(name)?.[0]?.value;
  if (getConfig("auto.create.topics.enable") !== "true") {
    return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
  }
  const topic = {
    name,
    partitions: Number(getConfig("num.partitions")) || 1,
    replicationFactor: Number(getConfig("default.replication.factor")) || 1,
  };
  const error = validateTopic(cluster, topic);
  if (!error) cluster.createTopic(topic);
  return error?.errorCode ?? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
}

function toNewTopic(requested: CreateTopicsRequestCreatableTopic): NewTopic {
  const { name, numPartitions, replicationFactor } = requested;
  const configs = Object.fromEntries(requested.configs.map(({ name, value }) => [name, { value }]));
  const assignments = [...requested.assignments]
    .sort((a, b) => a.partitionIndex - b.partitionIndex)
    .map(({ brokerIds }) => brokerIds);
  if (assignments[0]) {
    const partitions = assignments.length;
    return { name, configs, assignments, partitions, replicationFactor: assignments[0].length };
  }
  return {
    name,
    configs,
    partitions: numPartitions === USE_DEFAULT ? 1 : numPartitions,
    replicationFactor: replicationFactor === USE_DEFAULT ? 1 : replicationFactor,
  };
}

/** Checks that a request has either a valid replication factor or a complete assignment. */
function validateReplicas(requested: CreateTopicsRequestCreatableTopic): ApiError | undefined {
  const { numPartitions, replicationFactor, assignments } = requested;
  if (assignments.length === 0) {
    if (replicationFactor > 0 || replicationFactor === USE_DEFAULT) return undefined;
    const errorMessage =
      "Replication factor must be larger than 0, or -1 to use the default value.";
    return { errorCode: ErrorCode.INVALID_REPLICATION_FACTOR, errorMessage };
  }
  if (replicationFactor !== USE_DEFAULT || numPartitions !== USE_DEFAULT) {
    const field = replicationFactor === USE_DEFAULT ? "numPartitions" : "replication factor";
    const errorMessage =
      `A manual partition assignment was specified, but ${field} was not set to -1.`;
    return { errorCode: ErrorCode.INVALID_REQUEST, errorMessage };
  }
  const indexes = new Set(assignments.map(({ partitionIndex }) => partitionIndex));
  if (assignments.every((_, index) => indexes.has(index))) return undefined;
  const errorMessage = "partitions should be a consecutive 0-based integer sequence";
  return { errorCode: ErrorCode.INVALID_REPLICA_ASSIGNMENT, errorMessage };
}

function validateTopic(cluster: ClusterState, topic: NewTopic): ApiError | undefined {
  const nameError = validateTopicName(topic.name);
  if (nameError) return nameError;
  if (cluster.topic(topic.name)) {
    const errorMessage = `Topic '${topic.name}' already exists.`;
    return { errorCode: ErrorCode.TOPIC_ALREADY_EXISTS, errorMessage };
  }
  if (topic.partitions < 1) {
    const errorMessage = "Number of partitions was set to an invalid non-positive value.";
    return { errorCode: ErrorCode.INVALID_PARTITIONS, errorMessage };
  }
  if (topic.partitions > MAX_PARTITIONS_PER_REQUEST) return TOO_MANY_PARTITIONS;
  return cluster.validatePlacement(topic);
}
