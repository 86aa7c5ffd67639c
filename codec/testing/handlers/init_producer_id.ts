import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import {
  type InitProducerIdRequest,
  InitProducerIdServer,
} from "../../protocol/messages/init-producer-id.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import { fail, type ProducerResult } from "../transactions/transaction_coordinator.ts";
import { downgradeFenced, validateTransactionalId } from "./transaction_checks.ts";

const FIRST_FENCED_VERSION = 4;

export const initProducerIdHandler: ApiHandler = defineHandler(
  InitProducerIdServer,
  (request, context) => {
    const result = initProducer(request, context);
    const errorCode = downgradeFenced(result.errorCode, context.apiVersion < FIRST_FENCED_VERSION);
    return { throttleTimeMs: 0, ...result, errorCode };
  },
);

function initProducer(request: InitProducerIdRequest, context: RequestContext): ProducerResult {
  const { transactionalId, transactionTimeoutMs: timeoutMs, producerId, producerEpoch } = request;
  const { access, cluster: { transactions } } = context;
  const denial = transactionalId === null
    ? !access.canWriteAnyTopic() && access.checkCluster(AclOperation.IDEMPOTENT_WRITE)
    : access.checkTransaction(AclOperation.WRITE, transactionalId);
  if (denial) return fail(denial);
  if ((producerId === -1n) !== (producerEpoch === -1)) return fail(ErrorCode.INVALID_REQUEST);
  if (transactionalId === null) {
    return { errorCode: ErrorCode.NONE, ...transactions.createProducer() };
  }
  const errorCode = validateTransactionalId(context, transactionalId);
  if (errorCode) return fail(errorCode);
  const configs = context.cluster.configs.broker(context.node.nodeId);
  if (timeoutMs <= 0 || timeoutMs > configs.getNumber("transaction.max.timeout.ms")) {
    return fail(ErrorCode.INVALID_TRANSACTION_TIMEOUT);
  }
  const producer = { transactionalId, producerId, producerEpoch };
  return transactions.initProducer(producer, {
    timeoutMs,
    abortIntervalMs: configs.getNumber(
      "transaction.abort.timed.out.transaction.cleanup.interval.ms",
    ),
    expirationMs: configs.getNumber("transactional.id.expiration.ms"),
    version: context.transactionVersion,
  });
}
