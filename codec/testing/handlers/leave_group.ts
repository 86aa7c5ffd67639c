import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { LeaveGroupServer } from "../../protocol/messages/leave-group.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { findMemberGroup } from "./group_lookup.ts";

/** The first version that removes several members at once (KIP-345). */
const FIRST_BATCH_VERSION = 3;

export const leaveGroupHandler: ApiHandler = defineHandler(LeaveGroupServer, (request, context) => {
  const denial = context.access.checkGroup(AclOperation.READ, request.groupId);
  if (denial) return { errorCode: denial };
  const { errorCode, group } = findMemberGroup(context, request.groupId);
  if (context.apiVersion < FIRST_BATCH_VERSION) {
    const member = { memberId: request.memberId, groupInstanceId: null };
    return { errorCode: group?.leave([member], context.nowMs)[0] ?? errorCode };
  }
  if (!group && errorCode !== ErrorCode.UNKNOWN_MEMBER_ID) return { errorCode, members: [] };
  const errorCodes = group?.leave(request.members, context.nowMs);
  return {
    errorCode: ErrorCode.NONE,
    members: request.members.map(({ memberId, groupInstanceId }, i) => ({
      memberId,
      groupInstanceId,
      errorCode: errorCodes?.[i] ?? errorCode,
    })),
  };
});
