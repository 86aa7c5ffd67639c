import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import {
  type AddPartitionsToTxnRequest,
  AddPartitionsToTxnServer,
} from "../../protocol/messages/add-partitions-to-txn.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import { downgradeFenced, validateTransactionalId } from "./transaction_checks.ts";

const FIRST_FENCED_VERSION = 2;
/** The first version with several transactions. Only brokers send it (KIP-890). */
const FIRST_BATCH_VERSION = 4;

export const addPartitionsToTxnHandler: ApiHandler = defineHandler(
  AddPartitionsToTxnServer,
  (request, context) => {
    // Every partition in a transaction gets a marker, which needs memory.
    const isFull = !context.cluster.hasFreeSpace();
    if (context.apiVersion >= FIRST_BATCH_VERSION) {
      const errorCode = context.access.checkCluster(AclOperation.CLUSTER_ACTION);
      if (errorCode) return { throttleTimeMs: 0, errorCode };
      const resultsByTransaction = request.transactions.map((transaction) => ({
        transactionalId: transaction.transactionalId,
        topicResults: addPartitions(transaction, context, isFull),
      }));
      return { throttleTimeMs: 0, resultsByTransaction };
    }
    const transaction = {
      transactionalId: request.v3AndBelowTransactionalId,
      producerId: request.v3AndBelowProducerId,
      producerEpoch: request.v3AndBelowProducerEpoch,
      topics: request.v3AndBelowTopics,
      verifyOnly: false,
    };
    return {
      throttleTimeMs: 0,
      resultsByTopicV3AndBelow: addPartitions(transaction, context, isFull),
    };
  },
);

/** Adds all the partitions, or none if one of them does not exist or is denied. */
function addPartitions(
  request: AddPartitionsToTxnRequest["transactions"][number],
  context: RequestContext,
  isFull: boolean,
) {
  const { access, apiVersion, cluster, nowMs } = context;
  const checkAccess = (name: string) =>
    apiVersion >= FIRST_BATCH_VERSION
      ? ErrorCode.NONE
      : access.checkTransaction(AclOperation.WRITE, request.transactionalId) ||
        access.checkTopic(AclOperation.WRITE, name);
  const find = (name: string, index: number) => cluster.topic(name)?.partitions[index];
  const all = request.topics.flatMap(({ name, partitions }) =>
    partitions.map((i) => find(name, i))
  );
  let errorCode = validateTransactionalId(context, request.transactionalId);
  const isDenied = request.topics.some(({ name }) => checkAccess(name));
  if (isDenied || !all.every((partition) => partition !== undefined)) {
    errorCode = ErrorCode.OPERATION_NOT_ATTEMPTED;
  } else if (!request.verifyOnly) {
    errorCode ??= isFull
      ? ErrorCode.POLICY_VIOLATION
      : cluster.transactions.add(request, all, nowMs);
  }

  return request.topics.map(({ name, partitions }) => ({
    name,
    resultsByPartition: partitions.map((partitionIndex) => {
      const partition = find(name, partitionIndex);
      const result = partition
        ? errorCode ?? cluster.transactions.verify(request, partition)
        : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
      const partitionErrorCode = checkAccess(name) ||
        downgradeFenced(result, apiVersion < FIRST_FENCED_VERSION);
      return { partitionIndex, partitionErrorCode };
    }),
  }));
}
