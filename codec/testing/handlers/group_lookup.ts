// Lookups that the handlers of the group APIs use.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { truncate } from "../groups/group.ts";
import type { Group } from "../groups/group_coordinator.ts";
import type { RequestContext } from "./handler.ts";

/**
 * Checks that this broker coordinates a group, and returns the group if it exists.
 *
 * @param options `operation` is the permission that the client needs for the group. `allowsEmptyId`
 * makes `""` a valid ID, as it is in the APIs that old consumers use.
 */
export function findGroup(
  { access, cluster, node, nowMs }: RequestContext,
  groupId: string,
  { operation, allowsEmptyId }: { operation?: number; allowsEmptyId?: boolean } = {},
): { errorCode: number; group?: Group | undefined } {
  const denial = operation && access.checkGroup(operation, groupId);
  if (denial) return { errorCode: denial };
  if (groupId === "" && !allowsEmptyId) return { errorCode: ErrorCode.INVALID_GROUP_ID };
  return cluster.findCoordinator(groupId)?.nodeId === node.nodeId
    ? { errorCode: ErrorCode.NONE, group: cluster.groups.get(groupId, nowMs) }
    : { errorCode: ErrorCode.NOT_COORDINATOR };
}

/** Returns whether a share group member's self-chosen ID is valid: not longer than a UUID. */
export function isValidShareMemberId(memberId: string | null): boolean {
  return !!memberId && memberId.length <= 36;
}

/** Returns whether `group.coordinator.rebalance.protocols` enables the protocol of KIP-848. */
export function isConsumerProtocolEnabled({ configs }: RequestContext): boolean {
  return configs.getList("group.coordinator.rebalance.protocols").includes("consumer");
}

/** Returns the message of GROUP_ID_NOT_FOUND. Pass `expectedType` if the group has another type. */
export function createNotFoundMessage(groupId: string, expectedType?: Group["type"]): string {
  const problem = expectedType ? `is not a ${expectedType} group` : "not found";
  return `Group ${truncate(groupId)} ${problem}.`;
}
