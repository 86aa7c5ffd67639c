import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { DescribeGroupsServer } from "../../protocol/messages/describe-groups.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { createNotFoundMessage, findGroup } from "./group_lookup.ts";

/** The first version that reports an unknown group as an error (KIP-1043). */
const FIRST_NOT_FOUND_VERSION = 6;
const NO_DETAILS = { groupState: "", protocolType: "", protocolData: "", members: [] };

export const describeGroupsHandler: ApiHandler = defineHandler(
  DescribeGroupsServer,
  (request, context) => ({
    groups: [...new Set(request.groups)].map((groupId) => {
      const denial = context.access.checkGroup(AclOperation.DESCRIBE, groupId);
      if (denial) return { groupId, errorCode: denial, ...NO_DETAILS };
      const { errorCode, group } = findGroup(context, groupId, { allowsEmptyId: true });
      if (errorCode) return { groupId, errorCode, ...NO_DETAILS };
      const isClassic = group?.type === "classic";
      const details = isClassic ? group.describe() : { ...NO_DETAILS, groupState: "Dead" };
      if (!isClassic && context.apiVersion >= FIRST_NOT_FOUND_VERSION) {
        const errorMessage = createNotFoundMessage(groupId, group && "classic");
        return { groupId, errorCode: ErrorCode.GROUP_ID_NOT_FOUND, errorMessage, ...details };
      }
      return {
        groupId,
        errorCode,
        ...details,
        ...request.includeAuthorizedOperations &&
          { authorizedOperations: context.access.getGroupOperations(groupId) },
      };
    }),
  }),
);
