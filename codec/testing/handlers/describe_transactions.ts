// The APIs that find hanging transactions (KIP-664).

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import { groupBy } from "../../protocol/group_by.ts";
import { DescribeProducersServer } from "../../protocol/messages/describe-producers.ts";
import { DescribeTransactionsServer } from "../../protocol/messages/describe-transactions.ts";
import { ListTransactionsServer } from "../../protocol/messages/list-transactions.ts";
import { TopicRegex } from "../groups/topic_regex.ts";
import { WorkBudget } from "../groups/work_budget.ts";
import { toAccessError } from "../security/access.ts";
import { type ApiHandler, defineHandler } from "./handler.ts";
import { UNKNOWN_TOPIC_MESSAGE, validateTopicName } from "./api_errors.ts";
import { expireProducers, validateTransactionalId } from "./transaction_checks.ts";

const STATES = [
  "Empty",
  "Ongoing",
  "PrepareCommit",
  "PrepareAbort",
  "CompleteCommit",
  "CompleteAbort",
  "Dead",
  "PrepareEpochFence",
];

/** The fields next to an error code in a DescribeTransactions response. */
const NO_TRANSACTION = {
  transactionState: "",
  transactionTimeoutMs: 0,
  transactionStartTimeMs: 0n,
  producerId: 0n,
  producerEpoch: 0,
  topics: [],
} as const;

export const listTransactionsHandler: ApiHandler = defineHandler(
  ListTransactionsServer,
  ({ stateFilters, producerIdFilters, durationFilter, transactionalIdPattern }, context) => {
    const budget = new WorkBudget();
    let regex: TopicRegex | undefined;
    try {
      if (transactionalIdPattern) regex = new TopicRegex(transactionalIdPattern);
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      const errorCode = ErrorCode.INVALID_REGULAR_EXPRESSION;
      return { throttleTimeMs: 0, errorCode, unknownStateFilters: [], transactionStates: [] };
    }
    const [states, producerIds] = [new Set(stateFilters), new Set(producerIdFilters)];
    const transactionStates = [...context.cluster.transactions.byId]
      .filter(([id, { state, producer, start }]) =>
        (states.size === 0 || states.has(state)) &&
        (producerIds.size === 0 || producerIds.has(producer.producerId)) &&
        (durationFilter < 0n || context.nowMs - (start?.nowMs ?? -Infinity) > durationFilter) &&
        !context.access.checkTransaction(AclOperation.DESCRIBE, id) &&
        !validateTransactionalId(context, id) && (regex?.matches(id, budget) ?? true)
      )
      .map(([transactionalId, { state, producer: { producerId } }]) => ({
        transactionalId,
        producerId,
        transactionState: state,
      }));
    const unknownStateFilters = [...states].filter((state) => !STATES.includes(state));
    return { throttleTimeMs: 0, errorCode: ErrorCode.NONE, unknownStateFilters, transactionStates };
  },
);

export const describeTransactionsHandler: ApiHandler = defineHandler(
  DescribeTransactionsServer,
  (request, context) => {
    const { access, cluster } = context;
    const topicNames = new Map<unknown, string>();
    for (const { name, partitions } of cluster.topics) {
      if (access.checkTopic(AclOperation.DESCRIBE, name)) continue;
      for (const partition of partitions) topicNames.set(partition, name);
    }
    const transactionStates = [...new Set(request.transactionalIds)].map((transactionalId) => {
      const transaction = cluster.transactions.byId.get(transactionalId);
      const errorCode = access.checkTransaction(AclOperation.DESCRIBE, transactionalId) ||
        validateTransactionalId(context, transactionalId);
      if (errorCode || !transaction) {
        return {
          transactionalId,
          errorCode: errorCode ?? ErrorCode.TRANSACTIONAL_ID_NOT_FOUND,
          ...NO_TRANSACTION,
        };
      }
      const { state, settings, start, producer, participants } = transaction;
      const partitions = [...participants].flatMap((it) =>
        typeof it !== "string" && topicNames.has(it) ? it : []
      );
      const topics = [...groupBy(partitions, (it) => topicNames.get(it)!)]
        .map(([topic, partitions]) => ({
          topic,
          partitions: partitions.map(({ index }) => index),
        }));
      return {
        transactionalId,
        errorCode: ErrorCode.NONE,
        transactionState: state,
        transactionTimeoutMs: settings.timeoutMs,
        transactionStartTimeMs: start?.timestamp ?? -1n,
        ...producer,
        topics,
      };
    });
    return { throttleTimeMs: 0, transactionStates };
  },
);

/** Any replica of a partition can describe its producers. */
export const describeProducersHandler: ApiHandler = defineHandler(
  DescribeProducersServer,
  (request, context) => ({
    throttleTimeMs: 0,
    // Repeated entries are merged, so that a small request cannot cause a huge response.
    topics: [...groupBy(request.topics, ({ name }) => name)].map(([name, entries]) => ({
      name,
      partitions: [...new Set(entries.flatMap((it) => it.partitionIndexes))].map(
        (partitionIndex) => {
          const denial = toAccessError(context.access.checkTopic(AclOperation.READ, name));
          if (denial) return { partitionIndex, ...denial, activeProducers: [] };
          const topic = context.cluster.topic(name);
          const partition = topic?.partitions[partitionIndex];
          if (partition?.replicas.includes(context.node.nodeId)) {
            expireProducers(context, partition);
            return {
              partitionIndex,
              errorCode: ErrorCode.NONE,
              activeProducers: partition.log.producers.describe(),
            };
          }
          const errorCode = partition
            ? ErrorCode.NOT_LEADER_OR_FOLLOWER
            : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
          const error = validateTopicName(name) ??
            { errorCode, errorMessage: topic ? null : UNKNOWN_TOPIC_MESSAGE };
          return { partitionIndex, ...error, activeProducers: [] };
        },
      ),
    })),
  }),
);
