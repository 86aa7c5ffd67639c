import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { SyncGroupServer } from "../../protocol/messages/sync-group.ts";
import { createSyncError } from "../groups/classic_group.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { awaitResponse, findMemberGroup } from "./group_lookup.ts";

/** The first version that must specify the protocol type and name (KIP-559). */
const FIRST_PROTOCOL_VERSION = 5;

export const syncGroupHandler: ApiHandler = defineHandler(SyncGroupServer, (request, context) => {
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
});
