import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { type JoinGroupResponseInit, JoinGroupServer } from "../../protocol/messages/join-group.ts";
import { ClassicGroup, createJoinError } from "../groups/classic_group.ts";
import { type ApiHandler, defineHandler } from "../handler.ts";
import { awaitResponse, findGroup } from "./shared_groups.ts";

/** Kafka's `group.min.session.timeout.ms` and `group.max.session.timeout.ms`. */
const MIN_SESSION_TIMEOUT_MS = 6000;
const MAX_SESSION_TIMEOUT_MS = 1_800_000;
/** The first version in which the protocol name can be null (KIP-559). */
const FIRST_NULL_PROTOCOL_VERSION = 7;

export const joinGroupHandler: ApiHandler = defineHandler(JoinGroupServer, (request, context) => {
  const { groupId, memberId, sessionTimeoutMs } = request;
  const respond = (response: JoinGroupResponseInit) =>
    adaptJoinResponse(response, context.apiVersion);
  const fail = (errorCode: number) => respond(createJoinError(errorCode, memberId));
  const { errorCode, group: existing } = findGroup(context, groupId);
  if (errorCode) return fail(errorCode);
  if (sessionTimeoutMs < MIN_SESSION_TIMEOUT_MS || sessionTimeoutMs > MAX_SESSION_TIMEOUT_MS) {
    return fail(ErrorCode.INVALID_SESSION_TIMEOUT);
  }
  // Kafka would let the member join a KIP-848 group, which the fake does not support.
  if (existing?.type === "consumer" && existing.state !== "Empty") {
    return fail(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
  }
  const group = existing?.type === "classic" ? existing : new ClassicGroup();
  if (group !== existing && memberId !== "") return fail(ErrorCode.UNKNOWN_MEMBER_ID);
  context.cluster.groups.set(groupId, group, context.nowMs);
  return awaitResponse(context, groupId, group.join(request, context), fail, respond);
});

export function adaptJoinResponse(
  response: JoinGroupResponseInit,
  apiVersion: number,
): JoinGroupResponseInit {
  const noProtocol = apiVersion >= FIRST_NULL_PROTOCOL_VERSION ? null : "";
  return { ...response, protocolName: response.protocolName ?? noProtocol };
}
