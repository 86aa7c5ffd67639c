import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { ConsumerGroupDescribeServer } from "../../protocol/messages/consumer-group-describe.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import {
  ALL_GROUP_OPERATIONS,
  createNotFoundMessage,
  findGroup,
  isConsumerProtocolEnabled,
} from "./shared_groups.ts";

const NO_DETAILS = {
  groupState: "",
  groupEpoch: 0,
  assignmentEpoch: 0,
  assignorName: "",
  members: [],
};

export const consumerGroupDescribeHandler: ApiHandler = defineHandler(
  ConsumerGroupDescribeServer,
  (request, context) => ({
    throttleTimeMs: 0,
    // Kafka reports invalid IDs first.
    groups: [...new Set(request.groupIds)].sort((a, b) => Number(!b) - Number(!a)).map(
      (groupId) => {
        if (!isConsumerProtocolEnabled(context)) {
          return { groupId, errorCode: ErrorCode.UNSUPPORTED_VERSION, ...NO_DETAILS };
        }
        const { errorCode, group } = findGroup(context, groupId);
        if (errorCode) return { groupId, errorCode, ...NO_DETAILS };
        if (group?.type !== "consumer") {
          const errorMessage = createNotFoundMessage(groupId, group && "consumer");
          return { groupId, errorCode: ErrorCode.GROUP_ID_NOT_FOUND, errorMessage, ...NO_DETAILS };
        }
        return {
          groupId,
          errorCode,
          ...group.describe(context),
          ...request.includeAuthorizedOperations && { authorizedOperations: ALL_GROUP_OPERATIONS },
        };
      },
    ),
  }),
);
