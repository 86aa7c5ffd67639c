import { AclOperation } from "../../protocol/enums.ts";
import { EndTxnServer } from "../../protocol/messages/end-txn.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { downgradeFenced, validateTransactionalId } from "./transaction_checks.ts";

const FIRST_FENCED_VERSION = 2;
/** The first version for transaction version 2 (KIP-890). */
const FIRST_V2_VERSION = 5;

export const endTxnHandler: ApiHandler = defineHandler(EndTxnServer, (request, context) => {
  const { access, apiVersion, cluster } = context;
  const errorCode = access.checkTransaction(AclOperation.WRITE, request.transactionalId) ||
    validateTransactionalId(context, request.transactionalId);
  if (errorCode) return { throttleTimeMs: 0, errorCode };
  const result = cluster.transactions.end(
    request,
    request.committed,
    apiVersion >= FIRST_V2_VERSION,
  );
  const isOldVersion = apiVersion < FIRST_FENCED_VERSION;
  return {
    throttleTimeMs: 0,
    ...result,
    errorCode: downgradeFenced(result.errorCode, isOldVersion),
  };
});
