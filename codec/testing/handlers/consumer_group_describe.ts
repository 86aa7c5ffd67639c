import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { ConsumerGroupDescribeServer } from "../../protocol/messages/consumer-group-describe.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { createNotFoundMessage, findGroup, isConsumerProtocolEnabled } from "./group_lookup.ts";

const HIDDEN_TOPIC_MESSAGE =
  "The group has described topic(s) that the client is not authorized to describe.";
const NO_DETAILS = {
  groupState: "",
  groupEpoch: 0,
  assignmentEpoch: 0,
  assignorName: "",
  members: [],
};

export const consumerGroupDescribeHandler: ApiHandler = defineHandler(
  ConsumerGroupDescribeServer,
  ({ groupIds, includeAuthorizedOperations }, context) => {
    const { access } = context;
    // Kafka reports invalid IDs first.
    const groups = [...new Set(groupIds)].sort((a, b) => Number(!b) - Number(!a)).map((groupId) => {
      const fail = (errorCode: number, errorMessage: string | null = null) => (
        { groupId, errorCode, errorMessage, ...NO_DETAILS }
      );
      const denial = access.checkGroup(AclOperation.DESCRIBE, groupId);
      if (denial) return fail(denial);
      if (!isConsumerProtocolEnabled(context)) return fail(ErrorCode.UNSUPPORTED_VERSION);
      const { errorCode, group } = findGroup(context, groupId);
      if (errorCode) return fail(errorCode);
      if (group?.type !== "consumer") {
        const message = createNotFoundMessage(groupId, group && "consumer");
        return fail(ErrorCode.GROUP_ID_NOT_FOUND, message);
      }
      const details = group.describe(context);
      const hasHiddenTopic = details.members
        .flatMap((it) => [...it.assignment.topicPartitions, ...it.targetAssignment.topicPartitions])
        .some(({ topicName }) => access.checkTopic(AclOperation.DESCRIBE, topicName));
      if (hasHiddenTopic) return fail(ErrorCode.TOPIC_AUTHORIZATION_FAILED, HIDDEN_TOPIC_MESSAGE);
      const operations = includeAuthorizedOperations &&
        { authorizedOperations: access.getGroupOperations(groupId) };
      return { groupId, errorCode, ...details, ...operations };
    });
    return { throttleTimeMs: 0, groups };
  },
);
