// Follows the classic rebalance protocol: JoinGroup, SyncGroup, Heartbeat and LeaveGroup.

import type { MessageEvent } from "../../capture/event.ts";
import { tryDecode } from "../../capture/kafka/header.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { decodeAssignment, decodeSubscription } from "../../protocol/consumer/consumer_protocol.ts";
import type { HeartbeatRequest, HeartbeatResponse } from "../../protocol/messages/heartbeat.ts";
import type { JoinGroupRequest, JoinGroupResponse } from "../../protocol/messages/join-group.ts";
import type { LeaveGroupRequest } from "../../protocol/messages/leave-group.ts";
import type { SyncGroupRequest, SyncGroupResponse } from "../../protocol/messages/sync-group.ts";
import { isBytes } from "../../protocol/wire/mod.ts";
import {
  type Assignment,
  type Group,
  MAX_REASON_LENGTH,
  type Member,
  type ResponseHandler,
} from "./group.ts";

const MAX_ASSIGNOR_LENGTH = 100;

/** Handles a JoinGroup request, and returns the handler for its response. */
export function trackJoinGroup(group: Group, event: MessageEvent): ResponseHandler {
  const { memberId, groupInstanceId, reason, protocolType, protocols } = event
    .message as JoinGroupRequest;
  const { id, time, header: { clientId } } = event;
  const request = { id, ...(time && { time }) };
  const subscription = protocolType === "consumer" ? readTopics(protocols[0]?.metadata) : undefined;
  group.isConsumerProtocol = protocolType === "consumer";

  const sender = group.getMember(memberId, clientId, groupInstanceId);
  if (sender?.state === "joining") {
    group.addChange(sender, "joined", request, sender.joinReason);
  } else if (sender?.state === "active" && !group.isRebalancing) {
    const hasChanged = subscription !== undefined && sender.subscription !== undefined &&
      sender.subscription !== subscription;
    const cause = reason || (hasChanged ? "changed its subscription" : undefined);
    group.addChange(sender, "rejoined", request, cause);
  }

  return (event) => {
    const response = event.message as JoinGroupResponse;
    const member = sender ?? group.getMember(response.memberId, clientId, groupInstanceId);
    if (member === undefined) return;
    if (response.errorCode === ErrorCode.MEMBER_ID_REQUIRED) {
      member.state = "joining";
      member.joinReason = reason?.slice(0, MAX_REASON_LENGTH);
    }
    if (response.errorCode !== ErrorCode.NONE) {
      return handleError(group, member, response.errorCode, event);
    }
    // Static members, and all members before version 4, join without first requesting an ID.
    if (memberId === "") group.replaceStaticMember(member, request);
    // The response with a member's ID may also have been captured after the request that uses it.
    if (memberId === "" || member.state === "joining") {
      group.addChange(member, "joined", request, reason);
    }
    if (subscription !== undefined) group.setSubscription(member, subscription);
    addGeneration(group, member, event);
  };
}

function addGeneration(group: Group, sender: Member, event: MessageEvent): void {
  const { generationId, protocolName, leader, members } = event.message as JoinGroupResponse;
  // Only the leader's response lists the members.
  const listed = new Set(
    members.flatMap(({ memberId, groupInstanceId }) =>
      group.getMember(memberId, undefined, groupInstanceId) ?? []
    ),
  );
  for (const member of listed) {
    if (member.state !== "unknown" || !group.hasCompleteMemberList) continue;
    group.replaceStaticMember(member, event);
    group.addChange(member, "joined", event);
  }
  const generation = group.getGeneration(generationId, event);
  if (generation === undefined) return;
  if (listed.size > 0 && !generation.isListed) {
    for (const member of group.getPreviousMembers(generationId)) {
      if (listed.has(member)) continue;
      const reason = `missing from generation ${generationId}`;
      group.addChange(member, "removed", event, reason, { missingFromGeneration: generationId });
    }
    generation.isListed = group.hasCompleteMemberList = true;
  }

  group.isRebalancing = false;
  if (protocolName) generation.assignor = protocolName.slice(0, MAX_ASSIGNOR_LENGTH);
  const leaderMember = group.getMember(leader);
  if (leaderMember) generation.leader = leaderMember.memberId;
  for (const member of [sender, ...listed]) group.addToGeneration(generation, member);
}

/** Handles a SyncGroup request, and returns the handler for its response. */
export function trackSyncGroup(group: Group, event: MessageEvent): ResponseHandler {
  const request = event.message as SyncGroupRequest;
  const sender = group.getMember(request.memberId, event.header.clientId, request.groupInstanceId);
  if (request.protocolType !== null) group.isConsumerProtocol = request.protocolType === "consumer";
  const { generationId } = request;
  const assignments = request.assignments.map(({ memberId, assignment }) =>
    [group.getMember(memberId), assignment] as const
  );

  return (event) => {
    const { errorCode, assignment } = event.message as SyncGroupResponse;
    if (sender === undefined) return;
    if (errorCode !== ErrorCode.NONE) return handleError(group, sender, errorCode, event);
    const generation = group.getGeneration(generationId, event);
    if (generation === undefined) return;
    group.addToGeneration(generation, sender, readAssignment(group, assignment));
    for (const [member, bytes] of assignments) {
      if (member) group.addToGeneration(generation, member, readAssignment(group, bytes));
    }
  };
}

/** Handles a Heartbeat request, and returns the handler for its response. */
export function trackHeartbeat(group: Group, event: MessageEvent): ResponseHandler {
  const { memberId, groupInstanceId, generationId } = event.message as HeartbeatRequest;
  const sender = group.getMember(memberId, event.header.clientId, groupInstanceId);
  return (event) => {
    const { errorCode } = event.message as HeartbeatResponse;
    if (sender === undefined) return;
    if (errorCode === ErrorCode.NONE || errorCode === ErrorCode.REBALANCE_IN_PROGRESS) {
      const generation = group.getGeneration(generationId, event);
      if (generation) group.addToGeneration(generation, sender);
    }
    handleError(group, sender, errorCode, event);
  };
}

/** Handles a LeaveGroup request. A client that is closing may not wait for the response. */
export function trackLeaveGroup(group: Group, event: MessageEvent): undefined {
  const { memberId, members } = event.message as LeaveGroupRequest;
  const leaving = members.length > 0
    ? members
    : [{ memberId, groupInstanceId: null, reason: null }];
  for (const { memberId, groupInstanceId, reason } of leaving) {
    // An administrator removes a static member by its instance ID alone.
    const member = memberId === ""
      ? group.findStaticMember(groupInstanceId)
      : group.getMember(memberId, event.header.clientId, groupInstanceId);
    if (member) group.addChange(member, memberId === "" ? "removed" : "left", event, reason);
  }
}

function handleError(group: Group, member: Member, errorCode: number, event: MessageEvent): void {
  if (errorCode === ErrorCode.REBALANCE_IN_PROGRESS) group.isRebalancing = true;
  else group.removeIfFenced(member, errorCode, event);
}

/** Returns the topics of a subscription, joined into one string. */
function readTopics(bytes: unknown): string | undefined {
  return isBytes(bytes)
    ? tryDecode(() => [...decodeSubscription(bytes).topics].sort().join())
    : undefined;
}

function readAssignment(group: Group, bytes: unknown): Assignment | undefined {
  if (!group.isConsumerProtocol || !isBytes(bytes)) return undefined;
  if (bytes.length === 0) return new Map();
  const topics = tryDecode(() => decodeAssignment(bytes).assignedPartitions);
  return topics && new Map(topics.map(({ topic, partitions }) => [topic, partitions]));
}
