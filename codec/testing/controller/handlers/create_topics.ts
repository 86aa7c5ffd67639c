import { ErrorCode } from "../../../protocol/catalog/constants.ts";
import { CreateTopicsServer } from "../../../protocol/messages/create-topics.ts";
import { ZERO_UUID } from "../../../protocol/wire/uuid.ts";
import { type ApiHandler, defineHandler } from "../../handlers/handler.ts";
import type { Quorum } from "../quorum.ts";

/** The active controller uses the broker's handler. A standby rejects every topic. */
export function createTopicsHandler(quorum: Quorum): ApiHandler {
  return defineHandler(CreateTopicsServer, (request, context) => {
    if (quorum.isLeader(context.node)) return context.next(request);
    const error = { topicId: ZERO_UUID, errorCode: ErrorCode.NOT_CONTROLLER, configs: [] };
    return { topics: request.topics.map(({ name }) => ({ name, ...error })) };
  });
}
