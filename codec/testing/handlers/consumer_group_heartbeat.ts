import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation, MemberEpoch } from "../../protocol/enums.ts";
import {
  type ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatServer,
} from "../../protocol/messages/consumer-group-heartbeat.ts";
import { ASSIGNORS } from "../groups/assignors.ts";
import { ConsumerGroup, createHeartbeatError } from "../groups/consumer_group.ts";
import { type ApiHandler, defineHandler } from "../handler.ts";
import { findAccess } from "../security/access.ts";
import { createNotFoundMessage, findGroup } from "./shared_groups.ts";

export const consumerGroupHeartbeatHandler: ApiHandler = defineHandler(
  ConsumerGroupHeartbeatServer,
  (request, context) => {
    const { groupId, memberEpoch, serverAssignor } = request;
    const { cluster } = context;
    const problem = validateRequest(request, context.apiVersion);
    if (problem) return createHeartbeatError(ErrorCode.INVALID_REQUEST, problem);
    if (serverAssignor !== null && !ASSIGNORS.has(serverAssignor)) {
      const names = [...ASSIGNORS.keys()].join(", ");
      return createHeartbeatError(
        ErrorCode.UNSUPPORTED_ASSIGNOR,
        `ServerAssignor ${serverAssignor} is not supported. Supported assignors: ${names}.`,
      );
    }
    const { errorCode, group } = findGroup(context, groupId);
    if (errorCode) return createHeartbeatError(errorCode, null);
    const access = findAccess(context);
    const canDescribe = (topic: string) => !access?.checkTopic(AclOperation.DESCRIBE, topic);
    if (group?.type === "consumer") {
      return group.heartbeat(request, context, cluster.topics, canDescribe);
    }

    if (memberEpoch !== MemberEpoch.JOIN_GROUP) {
      const message = group || memberEpoch < 0
        ? createNotFoundMessage(groupId, group && "consumer")
        : `Consumer group ${groupId} not found.`;
      return createHeartbeatError(ErrorCode.GROUP_ID_NOT_FOUND, message);
    }
    if (group && group.state !== "Empty") {
      // This is Kafka's response with `group.consumer.migration.policy=disabled`.
      return createHeartbeatError(
        ErrorCode.GROUP_ID_NOT_FOUND,
        `Cannot upgrade classic group ${groupId} to consumer group because online upgrade is disabled.`,
      );
    }
    const created = new ConsumerGroup(groupId);
    const response = created.heartbeat(request, context, cluster.topics, canDescribe);
    if (!response.errorCode) cluster.groups.set(groupId, created, context.nowMs);
    return response;
  },
);

/** Returns the message for an INVALID_REQUEST error, if there is one. */
function validateRequest(
  request: ConsumerGroupHeartbeatRequest,
  apiVersion: number,
): string | undefined {
  const { memberEpoch, instanceId } = request;
  const needsMemberId = apiVersion > 0 || memberEpoch > 0 ||
    memberEpoch === MemberEpoch.LEAVE_GROUP;
  if (needsMemberId && request.memberId.trim() === "") return "MemberId can't be empty.";
  if (request.groupId.trim() === "") return "GroupId can't be empty.";
  if (instanceId?.trim() === "") return "InstanceId can't be empty.";
  if (request.rackId?.trim() === "") return "RackId can't be empty.";
  if (memberEpoch < MemberEpoch.LEAVE_GROUP_STATIC) return "MemberEpoch is invalid.";
  if (memberEpoch === MemberEpoch.LEAVE_GROUP_STATIC && instanceId === null) {
    return "InstanceId can't be null.";
  }
  if (memberEpoch !== MemberEpoch.JOIN_GROUP) return undefined;
  if (request.rebalanceTimeoutMs === -1) {
    return "RebalanceTimeoutMs must be provided in first request.";
  }
  if (request.topicPartitions?.length !== 0) {
    return "TopicPartitions must be empty when (re-)joining.";
  }
  if (request.subscribedTopicNames === null && request.subscribedTopicRegex === null) {
    return "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.";
  }
}
