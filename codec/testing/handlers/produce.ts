import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  type ProduceRequestPartitionProduceData,
  type ProduceRequestTopicProduceData,
  type ProduceResponsePartitionProduceResponseInit,
  ProduceServer,
} from "../../protocol/messages/produce.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "../handler.ts";
import { findLeaderPartition, FIRST_TOPIC_ID_VERSION, getLeaderEndpoints } from "./shared.ts";

const FIRST_CURRENT_LEADER_VERSION = 10;
/** The default of `message.max.bytes`. */
const MESSAGE_MAX_BYTES = 1_048_588;

/** Supports idempotent producers, but ignores transactional IDs. */
export const produceHandler: ApiHandler = defineHandler(
  ProduceServer,
  ({ acks, topicData }, context) => {
    const responses = topicData.map((topic) => ({
      name: topic.name,
      topicId: topic.topicId,
      partitionResponses: topic.partitionData.map((data) => append(topic, data, acks, context)),
    }));
    const partitions = responses.flatMap(({ partitionResponses }) => partitionResponses);
    if (acks !== 0) return { responses, nodeEndpoints: getLeaderEndpoints(context, partitions) };
    // With acks=0 there is no response, so closing the connection is the only way to signal an error.
    const failed = partitions.find(({ errorCode }) => errorCode !== ErrorCode.NONE);
    if (failed) context.close(`Produce with acks=0 failed with error code ${failed.errorCode}`);
    return null;
  },
);

function append(
  { name, topicId }: ProduceRequestTopicProduceData,
  { index, records }: ProduceRequestPartitionProduceData,
  acks: number,
  context: RequestContext,
): ProduceResponsePartitionProduceResponseInit {
  const { apiVersion } = context;
  const fail = (errorCode: number) => ({ index, errorCode, baseOffset: -1n, logStartOffset: -1n });
  if (acks < -1 || acks > 1) return fail(ErrorCode.INVALID_REQUIRED_ACKS);
  const key = apiVersion >= FIRST_TOPIC_ID_VERSION ? { topicId } : { name };
  const { errorCode, partition, currentLeader } = findLeaderPartition(context, key, index);
  if (!partition) {
    const hint = currentLeader && apiVersion >= FIRST_CURRENT_LEADER_VERSION && { currentLeader };
    return { ...fail(errorCode), ...hint };
  }
  if (records && records.length > MESSAGE_MAX_BYTES) return fail(ErrorCode.MESSAGE_TOO_LARGE);
  const result = partition.log.tryAppend(records, partition.leaderEpoch);
  if (result.errorCode !== ErrorCode.NONE) return fail(result.errorCode);
  return { index, ...result, logStartOffset: partition.log.startOffset };
}
