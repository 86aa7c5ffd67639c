import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { DeleteTopicsServer } from "../../../protocol/messages/delete-topics.ts";
import { type ApiHandler, defineHandler } from "../../handlers/handler.ts";
import { getTopicsToDelete } from "../../handlers/topics.ts";
import type { Quorum } from "../quorum.ts";

/** The active controller uses the broker's handler. A standby rejects every topic. */
export function deleteTopicsHandler(quorum: Quorum): ApiHandler {
  return defineHandler(DeleteTopicsServer, (request, context) => {
    if (quorum.isLeader(context.node)) return context.next(request);
    const responses = getTopicsToDelete(request)
      .map(({ name, topicId }) => ({ name, topicId, errorCode: ErrorCode.NOT_CONTROLLER }));
    return { responses };
  });
}
