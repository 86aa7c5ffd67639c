// The APIs with which members join, stay in and leave classic, consumer and share groups.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation, MemberEpoch } from "../../protocol/enums.ts";
import {
  type ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatServer,
} from "../../protocol/messages/consumer-group-heartbeat.ts";
import { HeartbeatServer } from "../../protocol/messages/heartbeat.ts";
import { type JoinGroupResponseInit, JoinGroupServer } from "../../protocol/messages/join-group.ts";
import { LeaveGroupServer } from "../../protocol/messages/leave-group.ts";
import {
  type ShareGroupHeartbeatRequest,
  ShareGroupHeartbeatServer,
} from "../../protocol/messages/share-group-heartbeat.ts";
import { SyncGroupServer } from "../../protocol/messages/sync-group.ts";
import {
  ClassicGroup,
  createJoinError,
  createSyncError,
  type Deferred,
} from "../groups/classic_group.ts";
import { ConsumerGroup } from "../groups/consumer_group.ts";
import { CONSUMER_PROTOCOL_TYPE } from "../groups/group.ts";
import { allowsMigration } from "../groups/group_coordinator.ts";
import { createHeartbeatError } from "../groups/modern_group.ts";
import { ShareGroup } from "../groups/share_group.ts";
import {
  createNotFoundMessage,
  findGroup,
  isConsumerProtocolEnabled,
  isValidShareMemberId,
} from "./group_lookup.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";

/** The first version in which the protocol name can be null (KIP-559). */
const FIRST_NULL_PROTOCOL_VERSION = 7;
/** The first version that must specify the protocol type and name (KIP-559). */
const FIRST_PROTOCOL_VERSION = 5;
/** The first version that removes several members at once (KIP-345). */
const FIRST_BATCH_VERSION = 3;

export const GROUP_MEMBER_HANDLERS: readonly ApiHandler[] = [
  defineHandler(JoinGroupServer, (request, context) => {
    const { groupId, memberId, sessionTimeoutMs } = request;
    const noProtocol = context.apiVersion >= FIRST_NULL_PROTOCOL_VERSION ? null : "";
    const respond = (response: JoinGroupResponseInit) => (
      { ...response, protocolName: response.protocolName ?? noProtocol }
    );
    const fail = (errorCode: number) => respond(createJoinError(errorCode, memberId));
    const denial = context.access.checkGroup(AclOperation.READ, groupId);
    if (denial) return respond(createJoinError(denial, ""));
    const { errorCode, group: existing } = findGroup(context, groupId);
    if (errorCode) return fail(errorCode);
    const { cluster, configs, nowMs } = context;
    if (
      sessionTimeoutMs < configs.getNumber("group.min.session.timeout.ms") ||
      sessionTimeoutMs > configs.getNumber("group.max.session.timeout.ms")
    ) return fail(ErrorCode.INVALID_SESSION_TIMEOUT);
    if (existing?.type === "share") return fail(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    cluster.groups.reserve(groupId, nowMs);
    if (existing?.type === "consumer" && existing.state !== "Empty") {
      return respond(existing.join(request, context));
    }
    const group = existing?.type === "classic" ? existing : new ClassicGroup();
    if (group !== existing && memberId !== "") return fail(ErrorCode.UNKNOWN_MEMBER_ID);
    cluster.groups.set(groupId, group, nowMs);
    return awaitResponse(context, groupId, group.join(request, context), fail, respond);
  }),

  defineHandler(SyncGroupServer, (request, context) => {
    const { groupId, protocolType, protocolName } = request;
    const denial = context.access.checkGroup(AclOperation.READ, groupId);
    if (denial) return createSyncError(denial);
    const lacksProtocol = protocolType === null || protocolName === null;
    if (lacksProtocol && context.apiVersion >= FIRST_PROTOCOL_VERSION) {
      return createSyncError(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    }
    const { errorCode, group } = findMemberGroup(context, groupId);
    if (!group) return createSyncError(errorCode);
    if (group.type === "consumer") return group.sync(request, context.nowMs);
    context.cluster.groups.reserve(groupId, context.nowMs);
    return awaitResponse(context, groupId, group.sync(request, context.nowMs), createSyncError);
  }),

  defineHandler(HeartbeatServer, (request, context) => {
    const { errorCode, group } = findMemberGroup(context, request.groupId);
    return { errorCode: group?.heartbeat(request, context.nowMs) ?? errorCode };
  }),

  defineHandler(LeaveGroupServer, (request, context) => {
    const { errorCode, group } = findMemberGroup(context, request.groupId);
    if (context.apiVersion < FIRST_BATCH_VERSION) {
      const member = { memberId: request.memberId, groupInstanceId: null };
      return { errorCode: group?.leave([member], context.nowMs)[0] ?? errorCode };
    }
    if (!group && errorCode !== ErrorCode.UNKNOWN_MEMBER_ID) return { errorCode, members: [] };
    const errorCodes = group?.leave(request.members, context.nowMs);
    const members = request.members.map(({ memberId, groupInstanceId }, i) => (
      { memberId, groupInstanceId, errorCode: errorCodes?.[i] ?? errorCode }
    ));
    return { errorCode: ErrorCode.NONE, members };
  }),

  defineHandler(ConsumerGroupHeartbeatServer, (request, context) => {
    const { groupId, memberEpoch, serverAssignor } = request;
    const { access, cluster, configs, nowMs } = context;
    const denial = access.checkGroup(AclOperation.READ, groupId) ||
      request.subscribedTopicNames?.map((name) => access.checkTopic(AclOperation.DESCRIBE, name))
        .find(Boolean);
    if (denial) return createHeartbeatError(denial);
    const assignors = configs.getList("group.consumer.assignors");
    if (!isConsumerProtocolEnabled(context)) {
      return createHeartbeatError(ErrorCode.UNSUPPORTED_VERSION);
    }
    const problem = validateConsumerHeartbeat(request, context.apiVersion);
    if (problem) return createHeartbeatError(ErrorCode.INVALID_REQUEST, problem);
    if (serverAssignor !== null && !assignors.includes(serverAssignor)) {
      const names = assignors.join(", ");
      return createHeartbeatError(
        ErrorCode.UNSUPPORTED_ASSIGNOR,
        `ServerAssignor ${serverAssignor} is not supported. Supported assignors: ${names}.`,
      );
    }
    const { errorCode, group } = findGroup(context, groupId);
    if (errorCode) return createHeartbeatError(errorCode);
    if (memberEpoch >= 0) cluster.groups.reserve(groupId, nowMs);
    if (group?.type === "consumer") return group.consumerHeartbeat(request, context, access);

    if (memberEpoch !== MemberEpoch.JOIN_GROUP || group?.type === "share") {
      const message = group || memberEpoch < 0
        ? createNotFoundMessage(groupId, group && "consumer")
        : `Consumer group ${groupId} not found.`;
      return createHeartbeatError(ErrorCode.GROUP_ID_NOT_FOUND, message);
    }
    const created = new ConsumerGroup(groupId);
    if (group && group.state !== "Empty") {
      const obstacle = !allowsMigration(configs, "upgrade")
        ? "online upgrade is disabled"
        : group.protocolType !== CONSUMER_PROTOCOL_TYPE
        ? "the group does not use the consumer embedded protocol"
        : created.upgrade(group, context);
      const message = `Cannot upgrade classic group ${groupId} to consumer group because`;
      if (obstacle) {
        return createHeartbeatError(ErrorCode.GROUP_ID_NOT_FOUND, `${message} ${obstacle}.`);
      }
    }
    const response = created.consumerHeartbeat(request, context, access);
    if (response.errorCode) return response;
    group?.removeMembers(ErrorCode.REBALANCE_IN_PROGRESS);
    cluster.groups.set(groupId, created, nowMs);
    return response;
  }),

  defineHandler(ShareGroupHeartbeatServer, (request, context) => {
    const { groupId, memberId, memberEpoch, subscribedTopicNames: names } = request;
    const { access, cluster, nowMs } = context;
    const rejection = access.checkGroup(AclOperation.READ, groupId) ||
      !isValidShareMemberId(memberId) && ErrorCode.INVALID_REQUEST ||
      names?.map((name) => access.checkTopic(AclOperation.DESCRIBE, name)).find(Boolean);
    if (rejection) return createHeartbeatError(rejection);
    const problem = validateShareHeartbeat(request);
    if (problem) return createHeartbeatError(ErrorCode.INVALID_REQUEST, problem);
    const { errorCode, group: existing } = findGroup(context, groupId);
    if (errorCode) return createHeartbeatError(errorCode);
    const isJoining = memberEpoch === MemberEpoch.JOIN_GROUP;
    const group = existing ?? (isJoining ? new ShareGroup(groupId) : undefined);
    if (group?.type !== "share") {
      const message = group || memberEpoch < 0
        ? createNotFoundMessage(groupId, group && "share")
        : `Share group ${groupId} not found.`;
      return createHeartbeatError(ErrorCode.GROUP_ID_NOT_FOUND, message);
    }
    if (memberEpoch >= 0) cluster.groups.reserve(groupId, nowMs);
    if (!existing) cluster.groups.set(groupId, group, nowMs);
    return group.heartbeat(request, context);
  }),
];

/** Returns the message for an INVALID_REQUEST error, if there is one. */
function validateConsumerHeartbeat(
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
  return undefined;
}

/** Returns the message for an INVALID_REQUEST error, if there is one. */
function validateShareHeartbeat(request: ShareGroupHeartbeatRequest): string | undefined {
  if (request.memberId.trim() === "") return "MemberId can't be empty.";
  if (request.groupId.trim() === "") return "GroupId can't be empty.";
  if (request.rackId?.trim() === "") return "RackId can't be empty.";
  if (request.memberEpoch < MemberEpoch.LEAVE_GROUP) return "MemberEpoch is invalid.";
  if (request.memberEpoch === MemberEpoch.JOIN_GROUP && !request.subscribedTopicNames?.length) {
    return "SubscribedTopicNames must be set in first request.";
  }
  return undefined;
}

/** Like `findGroup`, for a request of the classic protocol from a member. Has `group` on success. */
function findMemberGroup(context: RequestContext, groupId: string) {
  const { errorCode, group } = findGroup(context, groupId, { operation: AclOperation.READ });
  if (group && group.type !== "share") return { errorCode, group };
  return { errorCode: errorCode || ErrorCode.UNKNOWN_MEMBER_ID };
}

/**
 * Waits until a classic group has produced a response, or has moved to another coordinator.
 *
 * @param adapt Adapts the group's response to the version of the request.
 */
function awaitResponse<Res>(
  context: RequestContext<never, Res>,
  groupId: string,
  deferred: Deferred<Res>,
  createError: (errorCode: number) => Res,
  adapt: (response: Res) => Res = (response) => response,
): Res | null {
  const retry = (): Res | null => {
    // The lookup applies timeouts, which can produce the response.
    const { errorCode, group } = findMemberGroup(context, groupId);
    if (deferred.response) return adapt(deferred.response);
    if (group?.type === "classic") return context.wait(retry, group.deadlineMs);
    return createError(errorCode || ErrorCode.UNKNOWN_MEMBER_ID);
  };
  return retry();
}
