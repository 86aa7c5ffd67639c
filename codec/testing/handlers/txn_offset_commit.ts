import { TxnOffsetCommitServer } from "../../protocol/messages/txn-offset-commit.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { commitOffsets } from "./offset_commit.ts";
import { validateTransactionalWrite } from "./transaction_checks.ts";

const FIRST_TOPIC_ID_VERSION = 6;
const TRANSACTION_VERSIONS = { abortable: 4, v2: 5 };

export const txnOffsetCommitHandler: ApiHandler = defineHandler(
  TxnOffsetCommitServer,
  (request, context) => {
    const { groupId, producerId } = request;
    const validate = () =>
      validateTransactionalWrite(context, request, groupId, TRANSACTION_VERSIONS);
    const usesIds = context.apiVersion >= FIRST_TOPIC_ID_VERSION;
    const topics = commitOffsets(request, context, usesIds, { producerId, validate });
    return { throttleTimeMs: 0, topics };
  },
);
