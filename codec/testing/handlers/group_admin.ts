// The APIs that list, describe and delete groups, and manage the start offsets of share groups.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { AlterShareGroupOffsetsServer } from "../../protocol/messages/alter-share-group-offsets.ts";
import { ConsumerGroupDescribeServer } from "../../protocol/messages/consumer-group-describe.ts";
import { DeleteGroupsServer } from "../../protocol/messages/delete-groups.ts";
import { DescribeGroupsServer } from "../../protocol/messages/describe-groups.ts";
import { DescribeShareGroupOffsetsServer } from "../../protocol/messages/describe-share-group-offsets.ts";
import { ListGroupsServer } from "../../protocol/messages/list-groups.ts";
import {
  type ShareGroupDescribeRequest,
  ShareGroupDescribeServer,
} from "../../protocol/messages/share-group-describe.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import { toPartitionKey } from "../groups/assignors.ts";
import { describeAssignment } from "../groups/modern_group.ts";
import { ShareGroup } from "../groups/share_group.ts";
import { toAccessError } from "../security/access.ts";
import { UNKNOWN_PARTITION_ERROR } from "./api_errors.ts";
import { createNotFoundMessage, findGroup, isConsumerProtocolEnabled } from "./group_lookup.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";

/** The first version that reports an unknown group as an error (KIP-1043). */
const FIRST_NOT_FOUND_VERSION = 6;
const DESCRIBE_ANY_ID = { operation: AclOperation.DESCRIBE, allowsEmptyId: true };
const NO_CLASSIC_DETAILS = { groupState: "", protocolType: "", protocolData: "", members: [] };

const HIDDEN_TOPIC_MESSAGE =
  "The group has described topic(s) that the client is not authorized to describe.";
const NO_DETAILS = {
  groupState: "",
  groupEpoch: 0,
  assignmentEpoch: 0,
  assignorName: "",
  members: [],
};
const NO_OFFSET = { startOffset: -1n, leaderEpoch: 0, lag: -1n };

export const GROUP_ADMIN_HANDLERS: readonly ApiHandler[] = [
  defineHandler(ListGroupsServer, (request, context) => {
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
  }),

  defineHandler(DescribeGroupsServer, (request, context) => ({
    groups: [...new Set(request.groups)].map((groupId) => {
      const { errorCode, group } = findGroup(context, groupId, DESCRIBE_ANY_ID);
      if (errorCode) return { groupId, errorCode, ...NO_CLASSIC_DETAILS };
      const isClassic = group?.type === "classic";
      const details = isClassic ? group.describe() : { ...NO_CLASSIC_DETAILS, groupState: "Dead" };
      if (!isClassic && context.apiVersion >= FIRST_NOT_FOUND_VERSION) {
        const errorMessage = createNotFoundMessage(groupId, group && "classic");
        return { groupId, errorCode: ErrorCode.GROUP_ID_NOT_FOUND, errorMessage, ...details };
      }
      const operations = request.includeAuthorizedOperations &&
        { authorizedOperations: context.access.getGroupOperations(groupId) };
      return { groupId, errorCode, ...details, ...operations };
    }),
  })),

  defineHandler(
    ConsumerGroupDescribeServer,
    (request, context) => describeGroups(request, context, "consumer"),
  ),

  defineHandler(
    ShareGroupDescribeServer,
    (request, context) => describeGroups(request, context, "share"),
  ),

  defineHandler(DeleteGroupsServer, (request, context) => ({
    results: [...new Set(request.groupsNames)].map((groupId) => {
      const lookup = { operation: AclOperation.DELETE, allowsEmptyId: true };
      const { errorCode, group } = findGroup(context, groupId, lookup);
      if (!group) return { groupId, errorCode: errorCode || ErrorCode.GROUP_ID_NOT_FOUND };
      if (group.state !== "Empty") return { groupId, errorCode: ErrorCode.NON_EMPTY_GROUP };
      context.cluster.groups.delete(groupId);
      return { groupId, errorCode };
    }),
  })),

  defineHandler(DescribeShareGroupOffsetsServer, (request, context) => {
    const { access, cluster } = context;
    const checkTopic = (name: string) => access.checkTopic(AclOperation.DESCRIBE, name);
    const groups = request.groups.map(({ groupId, topics }) => {
      const denial = access.checkGroup(AclOperation.DESCRIBE, groupId);
      if (denial) return { groupId, errorCode: denial, topics: [] };
      // Only a request for all partitions needs the coordinator. Any broker can look up named ones.
      const { errorCode } = findGroup(context, groupId, { allowsEmptyId: true });
      if (errorCode && !topics) {
        const errorMessage = "This is not the correct coordinator.";
        return { groupId, errorCode, errorMessage, topics: [] };
      }
      const states = cluster.groups.getSharePartitions(groupId);
      const requested = topics ?? describeAssignment(states.keys(), cluster).topicPartitions
        .filter(({ topicName }) => !checkTopic(topicName));
      const results = requested.map(({ topicName, partitions }) => {
        const denial = toAccessError(checkTopic(topicName));
        const topicId = !denial && cluster.topic(topicName)?.topicId || ZERO_UUID;
        const describe = (partitionIndex: number) => ({
          partitionIndex,
          ...states.get(toPartitionKey(topicId, partitionIndex))?.describe() ?? NO_OFFSET,
          ...denial ?? { errorCode: ErrorCode.NONE },
        });
        return { topicName, topicId, partitions: partitions.map(describe) };
      });
      return { groupId, errorCode: ErrorCode.NONE, topics: results };
    });
    return { groups };
  }),

  defineHandler(AlterShareGroupOffsetsServer, ({ groupId, topics }, context) => {
    const { access, cluster, nowMs } = context;
    const fail = (errorCode: number, errorMessage: string | null = null) => (
      { errorCode, errorMessage, responses: [] }
    );
    const denial = toAccessError(access.checkGroup(AclOperation.READ, groupId));
    if (denial) return fail(denial.errorCode, denial.errorMessage);
    const { errorCode, group = new ShareGroup(groupId) } = findGroup(context, groupId);
    if (errorCode) return fail(errorCode);
    if (group.type !== "share") {
      return fail(ErrorCode.GROUP_ID_NOT_FOUND, createNotFoundMessage(groupId, "share"));
    }
    if (group.state !== "Empty") return fail(ErrorCode.NON_EMPTY_GROUP, "The group is not empty.");
    cluster.groups.reserve(groupId, nowMs);
    cluster.groups.set(groupId, group, nowMs);
    const responses = topics.map(({ topicName, partitions }) => {
      const denial = toAccessError(access.checkTopic(AclOperation.READ, topicName));
      const topic = cluster.topic(topicName);
      const results = partitions.map(({ partitionIndex, startOffset }) => {
        if (denial || !topic?.partitions[partitionIndex]) {
          return { partitionIndex, ...denial ?? UNKNOWN_PARTITION_ERROR };
        }
        group.reset(cluster, topic, partitionIndex, startOffset);
        return { partitionIndex, errorCode };
      });
      return { topicName, topicId: topic?.topicId ?? ZERO_UUID, partitions: results };
    });
    return { errorCode, responses };
  }),
];

/** Returns a predicate for a list of values. It ignores case, and an empty list accepts all. */
function createFilter(values: readonly string[]): (value: string) => boolean {
  const accepted = new Set(values.map((value) => value.toLowerCase()));
  return (value) => accepted.size === 0 || accepted.has(value.toLowerCase());
}

/** Serves ConsumerGroupDescribe and ShareGroupDescribe, whose members have fewer fields. */
function describeGroups(
  { groupIds, includeAuthorizedOperations }: ShareGroupDescribeRequest,
  context: RequestContext,
  type: "consumer" | "share",
) {
  const { access } = context;
  // Kafka reports invalid IDs first.
  const groups = [...new Set(groupIds)].sort((a, b) => Number(!b) - Number(!a)).map((groupId) => {
    const fail = (errorCode: number, errorMessage: string | null = null) => (
      { groupId, errorCode, errorMessage, ...NO_DETAILS }
    );
    const denial = access.checkGroup(AclOperation.DESCRIBE, groupId);
    if (denial) return fail(denial);
    if (type === "consumer" && !isConsumerProtocolEnabled(context)) {
      return fail(ErrorCode.UNSUPPORTED_VERSION);
    }
    const { errorCode, group } = findGroup(context, groupId);
    if (errorCode) return fail(errorCode);
    if (group?.type !== type) {
      return fail(ErrorCode.GROUP_ID_NOT_FOUND, createNotFoundMessage(groupId, group && type));
    }
    const details = group.describe(context);
    const hasHiddenTopic = details.members
      .flatMap((it) => type === "share" ? it.assignment : [it.assignment, it.targetAssignment])
      .flatMap(({ topicPartitions }) => topicPartitions)
      .some(({ topicName }) => access.checkTopic(AclOperation.DESCRIBE, topicName));
    if (hasHiddenTopic) return fail(ErrorCode.TOPIC_AUTHORIZATION_FAILED, HIDDEN_TOPIC_MESSAGE);
    const operations = includeAuthorizedOperations &&
      { authorizedOperations: access.getGroupOperations(groupId) };
    return { groupId, errorCode, ...details, ...operations };
  });
  return { groups };
}
