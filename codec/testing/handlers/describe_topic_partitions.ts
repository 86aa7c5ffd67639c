import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import {
  type DescribeTopicPartitionsResponseTopicInit,
  DescribeTopicPartitionsServer,
} from "../../protocol/messages/describe-topic-partitions.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { validateTopicName } from "./api_errors.ts";

/** Describes topics in the order of their names, a page of partitions at a time (KIP-966). */
export const describeTopicPartitionsHandler: ApiHandler = defineHandler(
  DescribeTopicPartitionsServer,
  (request, context) => {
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
      return { throttleTimeMs: 0, topics };
    }
    const isLive = (id: number) => cluster.nodes.get(id)?.isFenced === false;
    const limit = cluster.configs.broker(context.node.nodeId).getNumber(
      "max.request.partition.size.limit",
    );
    let remaining = Math.max(Math.min(request.responsePartitionLimit, limit), 1);
    const topics: DescribeTopicPartitionsResponseTopicInit[] = [];
    for (const name of [...names].filter((name) => name >= firstName).sort()) {
      if (remaining === 0) {
        return { throttleTimeMs: 0, topics, nextCursor: { topicName: name, partitionIndex: 0 } };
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
        return { throttleTimeMs: 0, topics, nextCursor: { topicName: name, partitionIndex } };
      }
    }
    return { throttleTimeMs: 0, topics };
  },
);
