// Follows the protocols in which the coordinator assigns partitions through heartbeats: consumer
// groups (KIP-848), share groups (KIP-932) and streams groups (KIP-1071).

import type { MessageEvent } from "../../capture/event.ts";
import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { MemberEpoch } from "../../protocol/enums.ts";
import type {
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponse,
} from "../../protocol/messages/consumer-group-heartbeat.ts";
import type { Group, ResponseHandler } from "./group.ts";

/** The three heartbeat APIs name their common fields alike. */
type Request =
  & Pick<ConsumerGroupHeartbeatRequest, "memberId" | "memberEpoch">
  & Partial<ConsumerGroupHeartbeatRequest>;
type Response =
  & Pick<ConsumerGroupHeartbeatResponse, "errorCode" | "memberId" | "memberEpoch">
  & Partial<ConsumerGroupHeartbeatResponse>;

/** Handles a heartbeat request, and returns the handler for its response. */
export function trackGroupHeartbeat(
  group: Group,
  event: MessageEvent,
): ResponseHandler | undefined {
  const { memberId, memberEpoch, instanceId, subscribedTopicNames } = event.message as Request;
  const { id, time, header: { clientId } } = event;
  const request = { id, ...(time && { time }) };
  const subscription = subscribedTopicNames && subscribedTopicNames.toSorted().join();
  const sender = group.getMember(memberId, clientId, instanceId);
  if (memberEpoch === MemberEpoch.LEAVE_GROUP || memberEpoch === MemberEpoch.LEAVE_GROUP_STATIC) {
    const reason = memberEpoch === MemberEpoch.LEAVE_GROUP
      ? undefined
      : "static member, keeps its partitions";
    if (sender) group.addChange(sender, "left", request, reason);
    return undefined;
  }

  return (event) => {
    const response = event.message as Response;
    // In version 0, the coordinator generates the member ID.
    const member = sender ?? group.getMember(response.memberId ?? "", clientId, instanceId);
    if (member === undefined) return;
    if (response.errorCode !== ErrorCode.NONE) {
      if (memberEpoch !== MemberEpoch.JOIN_GROUP) {
        group.removeIfFenced(member, response.errorCode, event);
      }
      return;
    }
    if (memberEpoch === MemberEpoch.JOIN_GROUP) {
      group.addChange(member, member.state === "active" ? "rejoined" : "joined", request);
    } else if (subscription && member.subscription && subscription !== member.subscription) {
      group.addChange(member, "rejoined", request, "changed its subscription");
    }
    if (typeof subscription === "string") group.setSubscription(member, subscription);

    // The member has its epoch from a response that is missing, which may have had an assignment.
    if (memberEpoch > (member.epoch ?? Infinity)) delete member.assignment;
    member.epoch = response.memberEpoch;
    const generation = group.getGeneration(response.memberEpoch, event);
    if (generation === undefined) return;
    const topics = response.assignment?.topicPartitions;
    const changed = topics && new Map(topics.map((topic) => [topic.topicId, topic.partitions]));
    if (changed) group.setAssignment(member, changed);
    if (changed || !generation.members.has(member)) {
      group.addToGeneration(generation, member, member.assignment);
    }
  };
}
