import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { DeleteGroupsServer } from "../../protocol/messages/delete-groups.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { findGroup } from "./group_lookup.ts";

export const deleteGroupsHandler: ApiHandler = defineHandler(
  DeleteGroupsServer,
  (request, context) => ({
    throttleTimeMs: 0,
    results: [...new Set(request.groupsNames)].map((groupId) => {
      const denial = context.access.checkGroup(AclOperation.DELETE, groupId);
      if (denial) return { groupId, errorCode: denial };
      const { errorCode, group } = findGroup(context, groupId, { allowsEmptyId: true });
      if (!group) return { groupId, errorCode: errorCode || ErrorCode.GROUP_ID_NOT_FOUND };
      if (group.state !== "Empty") return { groupId, errorCode: ErrorCode.NON_EMPTY_GROUP };
      context.cluster.groups.delete(groupId);
      return { groupId, errorCode };
    }),
  }),
);
