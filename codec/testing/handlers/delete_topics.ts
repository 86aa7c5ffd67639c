import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import {
  type DeleteTopicsRequest,
  DeleteTopicsServer,
} from "../../protocol/messages/delete-topics.ts";
import { ZERO_UUID } from "../../protocol/wire/uuid.ts";
import type { ApiError } from "../metadata/cluster_state.ts";
import { toAccessError } from "../security/access.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { createError, invalidRequest, SUCCESS, UNKNOWN_TOPIC_MESSAGE } from "./api_errors.ts";

const { DELETE, DESCRIBE } = AclOperation;

const FIRST_DELETION_DISABLED_VERSION = 3;
const UNKNOWN_ID = createError(
  ErrorCode.UNKNOWN_TOPIC_ID,
  "This server does not host this topic ID.",
);
const UNKNOWN_NAME = createError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, UNKNOWN_TOPIC_MESSAGE);

type Topic = DeleteTopicsRequest["topics"][number];

export const deleteTopicsHandler: ApiHandler = defineHandler(
  DeleteTopicsServer,
  (request, { access, apiVersion, cluster, node }) => {
    const requested = getTopicsToDelete(request);
    if (!cluster.configs.broker(node.nodeId).getBoolean("delete.topic.enable")) {
      const errorCode = apiVersion < FIRST_DELETION_DISABLED_VERSION
        ? ErrorCode.INVALID_REQUEST
        : ErrorCode.TOPIC_DELETION_DISABLED;
      return {
        responses: requested.map(({ name, topicId }) => ({
          name,
          topicId,
          errorCode,
          errorMessage: null,
        })),
      };
    }
    const find = ({ name, topicId }: Topic) =>
      name === null ? cluster.topicById(topicId) : cluster.topic(name);
    const byTopic = groupBy(requested, (it) => find(it) ?? `${it.topicId} ${it.name}`);
    const responses = [...byTopic.values()].map((entries) => {
      const { name, topicId } = entries[0]!;
      const topic = find(entries[0]!);
      // A client that can describe a topic may learn that it does not exist.
      const denial = toAccessError(
        access.checkCluster(DELETE) &&
          access.checkTopicByNameOrId(topic ? DELETE : DESCRIBE, entries[0]!),
      );
      if (denial) {
        const isHidden = topicId !== ZERO_UUID &&
          access.checkTopicByNameOrId(DESCRIBE, entries[0]!);
        return { name: isHidden ? null : name ?? topic!.name, topicId, ...denial };
      }
      if (entries.some((it) => (it.name === null) !== (name === null))) {
        const message = "The provided topic name maps to an ID that was already supplied.";
        return { name: topic!.name, topicId: topic!.topicId, ...invalidRequest(message) };
      }
      const error = validateEntries(entries);
      if (error || !topic) {
        return { name, topicId, ...error ?? (name === null ? UNKNOWN_ID : UNKNOWN_NAME) };
      }
      cluster.deleteTopic(topic.name);
      return { name: topic.name, topicId: topic.topicId, ...SUCCESS };
    });
    return { responses };
  },
);

/** Checks that a topic is listed once, with either its name or its ID. */
function validateEntries([topic, duplicate]: readonly Topic[]): ApiError | undefined {
  const [hasName, hasId] = [topic!.name !== null, topic!.topicId !== ZERO_UUID];
  if (hasName && hasId) return invalidRequest("You may not specify both topic name and topic id.");
  if (!hasName && !hasId) return invalidRequest("Neither topic name nor id were specified.");
  return duplicate && invalidRequest(`Duplicate topic ${hasName ? "name" : "id"}.`);
}

/** Returns the requested topics, which are in `topicNames` up to v5 and in `topics` from v6. */
export function getTopicsToDelete(request: DeleteTopicsRequest): DeleteTopicsRequest["topics"] {
  return [...request.topicNames.map((name) => ({ name, topicId: ZERO_UUID })), ...request.topics];
}
