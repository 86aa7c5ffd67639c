import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  type FetchRequest,
  type FetchResponseInit,
  type FetchResponsePartitionDataInit,
  FetchServer,
} from "../../protocol/messages/fetch.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "../handler.ts";
import { findLeaderPartition, FIRST_TOPIC_ID_VERSION, getLeaderEndpoints } from "./shared.ts";

const FIRST_CURRENT_LEADER_VERSION = 12;
const FIRST_NODE_ENDPOINTS_VERSION = 16;
const READ_COMMITTED = 1;

/** Behaves like a broker whose fetch session cache is full (KIP-227), so clients send full requests. */
export const fetchHandler: ApiHandler = defineHandler(FetchServer, (request, context) => {
  const isIncremental = request.sessionEpoch > 0;
  if (isIncremental) return { errorCode: ErrorCode.FETCH_SESSION_ID_NOT_FOUND, responses: [] };
  return fetch(request, context, context.nowMs + request.maxWaitMs);
});

function fetch(
  request: FetchRequest,
  context: RequestContext,
  deadlineMs: number,
): FetchResponseInit | null {
  const { apiVersion } = context;
  let totalBytes = 0;
  const responses = request.topics.map(({ topic, topicId, partitions }) => ({
    topic,
    topicId,
    partitions: partitions.map((requested): FetchResponsePartitionDataInit => {
      const { partition: index, currentLeaderEpoch, fetchOffset, partitionMaxBytes } = requested;
      const key = apiVersion >= FIRST_TOPIC_ID_VERSION ? { topicId } : { name: topic };
      const { errorCode, partition, currentLeader } = findLeaderPartition(
        context,
        key,
        index,
        currentLeaderEpoch,
      );
      if (!partition) {
        const hint = currentLeader && apiVersion >= FIRST_CURRENT_LEADER_VERSION &&
          { currentLeader };
        return { ...createPartitionError(index, errorCode), ...hint };
      }
      const { log } = partition;
      if (fetchOffset < log.startOffset || fetchOffset > log.endOffset) {
        return createPartitionError(index, ErrorCode.OFFSET_OUT_OF_RANGE);
      }
      // The first batch is always complete, so that the consumer can make progress (KIP-74).
      const maxBytes = Math.min(request.maxBytes - totalBytes, partitionMaxBytes);
      const records = log.read(fetchOffset, { maxBytes, minOneBatch: totalBytes === 0 });
      totalBytes += records.length;
      return {
        partitionIndex: index,
        errorCode,
        highWatermark: log.endOffset,
        lastStableOffset: log.endOffset,
        logStartOffset: log.startOffset,
        abortedTransactions: request.isolationLevel === READ_COMMITTED ? [] : null,
        records,
      };
    }),
  }));

  const partitions = responses.flatMap((response) => response.partitions);
  const hasError = partitions.some(({ errorCode }) => errorCode !== ErrorCode.NONE);
  if (totalBytes < request.minBytes && !hasError && context.nowMs < deadlineMs) {
    return context.wait(() => fetch(request, context, deadlineMs), deadlineMs);
  }
  const hasEndpoints = apiVersion >= FIRST_NODE_ENDPOINTS_VERSION;
  return { responses, nodeEndpoints: hasEndpoints ? getLeaderEndpoints(context, partitions) : [] };
}

function createPartitionError(
  partitionIndex: number,
  errorCode: number,
): FetchResponsePartitionDataInit {
  return {
    partitionIndex,
    errorCode,
    highWatermark: -1n,
    lastStableOffset: -1n,
    logStartOffset: -1n,
    abortedTransactions: null,
    records: new Uint8Array(0),
  };
}
