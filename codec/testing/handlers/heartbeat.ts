import { AclOperation } from "../../protocol/enums.ts";
import { HeartbeatServer } from "../../protocol/messages/heartbeat.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { findMemberGroup } from "./group_lookup.ts";

export const heartbeatHandler: ApiHandler = defineHandler(HeartbeatServer, (request, context) => {
  const denial = context.access.checkGroup(AclOperation.READ, request.groupId);
  if (denial) return { errorCode: denial };
  const { errorCode, group } = findMemberGroup(context, request.groupId);
  return { errorCode: group?.heartbeat(request, context.nowMs) ?? errorCode };
});
