import { ApiKey, ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import {
  type ProduceRequest,
  type ProduceResponseInit,
  ProduceServer,
} from "../../protocol/messages/produce.ts";
import type { Batch } from "../../protocol/records/batch.ts";
import { BATCH_LIMITS_MESSAGE, BatchDecoder } from "../log/batch_codec.ts";
import { validateBatch } from "../log/log_validator.ts";
import { parseBatch } from "../log/partition_log.ts";
import { isUnderMinIsr } from "../metadata/replicas.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import {
  findLeaderPartition,
  FIRST_TOPIC_ID_VERSION,
  getLeaderEndpoints,
} from "./partition_lookup.ts";
import { expireProducers, validateTransactionalWrite } from "./transactions.ts";

const FIRST_ZSTD_VERSION = 7;
const FIRST_CURRENT_LEADER_VERSION = 10;
const TXN_VERSIONS = { abortable: 11, v2: 12 };
const FULL_MESSAGE = "The fake cluster is full. Raise its `maxLogBytes`, or set retention.bytes.";

type TopicData = ProduceRequest["topicData"][number];

export const PRODUCE_HANDLERS: readonly ApiHandler[] = [
  defineHandler(ProduceServer, (request, context) => {
    const { acks, topicData } = request;
    const limits = { reader: new BatchDecoder(), isFull: !context.cluster.hasFreeSpace() };
    const responses = topicData.map((topic) => ({
      name: topic.name,
      topicId: topic.topicId,
      partitionResponses: topic.partitionData.map((data) =>
        append(request, topic, data, context, limits)
      ),
    }));
    const partitions = responses.flatMap(({ partitionResponses }) => partitionResponses);
    if (acks !== 0) return { responses, nodeEndpoints: getLeaderEndpoints(context, partitions) };
    // With acks=0 there is no response, so closing the connection is the only way to signal an error.
    const failed = partitions.find(({ errorCode }) => errorCode !== ErrorCode.NONE);
    if (failed) context.close(`Produce with acks=0 failed with error code ${failed.errorCode}`);
    return null;
  }),
];

function append(
  { acks, transactionalId }: ProduceRequest,
  { name, topicId }: TopicData,
  { index, records }: TopicData["partitionData"][number],
  context: RequestContext,
  { reader, isFull }: { reader: BatchDecoder; isFull: boolean },
): ProduceResponseInit["responses"][number]["partitionResponses"][number] {
  const { access, apiVersion } = context;
  const fail = (errorCode: number, logStartOffset = -1n) => (
    { index, errorCode, baseOffset: -1n, logStartOffset }
  );
  const denial =
    transactionalId !== null && access.checkTransaction(AclOperation.WRITE, transactionalId) ||
    access.checkTopicByNameOrId(AclOperation.WRITE, { name, topicId });
  if (denial) return fail(denial);
  if (acks < -1 || acks > 1) return fail(ErrorCode.INVALID_REQUIRED_ACKS);
  const key = apiVersion >= FIRST_TOPIC_ID_VERSION ? { topicId, index } : { name, index };
  const { errorCode, partition, topic, currentLeader } = findLeaderPartition(context, key);
  if (!partition || !topic) {
    const hint = currentLeader && apiVersion >= FIRST_CURRENT_LEADER_VERSION && { currentLeader };
    return { ...fail(errorCode), ...hint };
  }
  const { log, leaderEpoch } = partition;
  if (topic.isInternal) return fail(ErrorCode.INVALID_TOPIC_EXCEPTION);
  if (isFull) return { ...fail(ErrorCode.POLICY_VIOLATION), errorMessage: FULL_MESSAGE };
  if (reader.isExhausted) {
    return { ...fail(ErrorCode.REQUEST_TIMED_OUT), errorMessage: BATCH_LIMITS_MESSAGE };
  }
  const configs = context.cluster.configs.topic(topic.name, context.node.nodeId);
  const size = records?.length ?? 0;
  if (size > configs.getNumber("max.message.bytes")) return fail(ErrorCode.MESSAGE_TOO_LARGE);
  if (size > configs.getNumber("segment.bytes")) return fail(ErrorCode.RECORD_LIST_TOO_LARGE);
  const batch = parseBatch(records);
  if (typeof batch === "number") return fail(batch);
  if (batch.codec === "zstd" && apiVersion < FIRST_ZSTD_VERSION) {
    return fail(ErrorCode.UNSUPPORTED_COMPRESSION_TYPE);
  }
  if (!isValidClientBatch(batch)) return fail(ErrorCode.INVALID_RECORD, log.startOffset);
  if (batch.producerId >= 0n) expireProducers(context, partition);
  if (batch.isTransactional) {
    if (transactionalId === null) return fail(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED);
    const { producerId, producerEpoch, baseSequence } = batch;
    const producer = { transactionalId, producerId, producerEpoch };
    const errorCode = validateTransactionalWrite(context, producer, partition, TXN_VERSIONS);
    if (errorCode === ErrorCode.INVALID_TXN_STATE) {
      return { ...fail(errorCode), errorMessage: "Partition was not added to the transaction" };
    }
    if (errorCode !== ErrorCode.NONE) return fail(errorCode);
    const mustStartAtZero = apiVersion >= TXN_VERSIONS.v2 && !log.producers.has(producerId);
    if (mustStartAtZero && baseSequence !== 0) {
      return fail(ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER, log.startOffset);
    }
  }
  const isUnknown = batch.producerId >= 0n && !log.producers.has(batch.producerId);
  if (isUnknown && batch.baseSequence !== 0 && isBeforeKafka25(context)) {
    return fail(ErrorCode.UNKNOWN_PRODUCER_ID, log.startOffset);
  }
  if (acks === -1 && isUnderMinIsr(context.cluster, topic.name, partition)) {
    return fail(ErrorCode.NOT_ENOUGH_REPLICAS, log.startOffset);
  }
  const target = { partitionName: `${topic.name}-${index}`, configs, nowMs: BigInt(Date.now()) };
  const valid = validateBatch(batch, target, reader);
  if ("errorCode" in valid) return { ...fail(valid.errorCode, log.startOffset), ...valid };
  const appended = log.tryAppend(valid, leaderEpoch);
  const hasAppendTime = valid.timestampType === "logAppend" && appended.baseOffset >= 0n;
  const logAppendTimeMs = hasAppendTime ? valid.maxTimestamp : -1n;
  return { index, logAppendTimeMs, ...appended, logStartOffset: log.startOffset };
}

/** Returns whether the broker lacks Produce v8 (Kafka 2.4) or InitProducerId v3 (2.5, KIP-360). */
function isBeforeKafka25({ supportedApis }: RequestContext): boolean {
  return supportedApis.some(({ apiKey, maxVersion }) =>
    apiKey === ApiKey.Produce && maxVersion < 8 ||
    apiKey === ApiKey.InitProducerId && maxVersion < 3
  );
}

/**
 * Returns whether a client may send a batch. Only brokers write control batches, assign offsets and
 * leave gaps between them.
 */
function isValidClientBatch(batch: Batch): boolean {
  const { isControl, baseOffset, lastOffset, count, producerId, baseSequence } = batch;
  const hasSequence = producerId < 0n || baseSequence >= 0;
  return !isControl && hasSequence && baseOffset === 0n && Number(lastOffset) + 1 === count;
}
