import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  type DeleteTopicsRequest,
  DeleteTopicsServer,
} from "../../protocol/messages/delete-topics.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import { type ApiHandler, defineHandler } from "../handler.ts";
import { UNKNOWN_TOPIC_MESSAGE } from "./shared.ts";

const FIRST_DELETION_DISABLED_VERSION = 3;

export const deleteTopicsHandler: ApiHandler = defineHandler(
  DeleteTopicsServer,
  (request, { apiVersion, cluster, node }) => ({
    responses: getTopicsToDelete(request).map(({ name, topicId }) => {
      if (!cluster.configs.broker(node.nodeId).getBoolean("delete.topic.enable")) {
        const errorCode = apiVersion < FIRST_DELETION_DISABLED_VERSION
          ? ErrorCode.INVALID_REQUEST
          : ErrorCode.TOPIC_DELETION_DISABLED;
        return { name, topicId, errorCode, errorMessage: null };
      }
      const topic = name === null ? cluster.topicById(topicId) : cluster.topic(name);
      if (!topic) {
        const [errorCode, errorMessage] = name === null
          ? [ErrorCode.UNKNOWN_TOPIC_ID, "This server does not host this topic ID."]
          : [ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_MESSAGE];
        return { name, topicId, errorCode, errorMessage };
      }
      cluster.deleteTopic(topic.name);
      return {
        name: topic.name,
        topicId: topic.topicId,
        errorCode: ErrorCode.NONE,
        errorMessage: null,
      };
    }),
  }),
);

/** Returns the requested topics, which are in `topicNames` up to v5 and in `topics` from v6. */
export function getTopicsToDelete(request: DeleteTopicsRequest): DeleteTopicsRequest["topics"] {
  return [...request.topicNames.map((name) => ({ name, topicId: ZERO_UUID })), ...request.topics];
}
