import { AclOperation } from "../../protocol/enums.ts";
import { AddOffsetsToTxnServer } from "../../protocol/messages/add-offsets-to-txn.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { downgradeFenced, validateTransactionalId } from "./transaction_checks.ts";

const FIRST_FENCED_VERSION = 2;

export const addOffsetsToTxnHandler: ApiHandler = defineHandler(
  AddOffsetsToTxnServer,
  (request, context) => {
    const { access, cluster, nowMs } = context;
    const errorCode = access.checkTransaction(AclOperation.WRITE, request.transactionalId) ||
      access.checkGroup(AclOperation.READ, request.groupId) ||
      validateTransactionalId(context, request.transactionalId) ||
      cluster.transactions.add(request, [request.groupId], nowMs);
    const isOldVersion = context.apiVersion < FIRST_FENCED_VERSION;
    return { throttleTimeMs: 0, errorCode: downgradeFenced(errorCode, isOldVersion) };
  },
);
