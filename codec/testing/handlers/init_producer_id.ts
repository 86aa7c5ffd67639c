import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { InitProducerIdServer } from "../../protocol/messages/init-producer-id.ts";
import { type ApiHandler, defineHandler } from "../handler.ts";
import { fail } from "../transaction_coordinator.ts";
import { downgradeFenced, validateTransactionalId } from "./transactions.ts";

const FIRST_FENCED_VERSION = 4;
/** The default of `transaction.max.timeout.ms`. */
const MAX_TIMEOUT_MS = 900_000;

export const initProducerIdHandler: ApiHandler = defineHandler(
  InitProducerIdServer,
  ({ transactionalId, transactionTimeoutMs: timeoutMs, producerId, producerEpoch }, context) => {
    const { transactions } = context.cluster;
    if ((producerId === -1n) !== (producerEpoch === -1)) return fail(ErrorCode.INVALID_REQUEST);
    if (transactionalId === null) {
      return { errorCode: ErrorCode.NONE, ...transactions.createProducer() };
    }
    const errorCode = validateTransactionalId(context, transactionalId);
    if (errorCode) return fail(errorCode);
    if (timeoutMs <= 0 || timeoutMs > MAX_TIMEOUT_MS) {
      return fail(ErrorCode.INVALID_TRANSACTION_TIMEOUT);
    }
    const producer = { transactionalId, producerId, producerEpoch };
    const result = transactions.initProducer(producer, timeoutMs);
    const isOldVersion = context.apiVersion < FIRST_FENCED_VERSION;
    return { ...result, errorCode: downgradeFenced(result.errorCode, isOldVersion) };
  },
);
