import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { ListGroupsServer } from "../../protocol/messages/list-groups.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { findGroup } from "./group_lookup.ts";

export const listGroupsHandler: ApiHandler = defineHandler(ListGroupsServer, (request, context) => {
  const { access } = context;
  const hasState = createFilter(request.statesFilter.map((state) => state.trim()));
  const hasType = createFilter(request.typesFilter);
  const groups = context.cluster.groups.groupIds.flatMap((groupId) => {
    const isDenied = access.checkCluster(AclOperation.DESCRIBE) &&
      access.checkGroup(AclOperation.DESCRIBE, groupId);
    if (isDenied) return [];
    const { group } = findGroup(context, groupId, { allowsEmptyId: true });
    if (!group || !hasState(group.state) || !hasType(group.type)) return [];
    const { protocolType, state: groupState, type: groupType } = group;
    return { groupId, protocolType, groupState, groupType };
  });
  return { errorCode: ErrorCode.NONE, groups };
});

/** A filter ignores case, and accepts everything if it is empty. */
function createFilter(values: readonly string[]): (value: string) => boolean {
  const accepted = new Set(values.map((value) => value.toLowerCase()));
  return (value) => accepted.size === 0 || accepted.has(value.toLowerCase());
}
