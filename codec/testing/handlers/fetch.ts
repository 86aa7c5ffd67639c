import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation, IsolationLevel } from "../../protocol/enums.ts";
import {
  type FetchRequest,
  type FetchResponseInit,
  type FetchResponsePartitionDataInit as PartitionData,
  FetchServer,
} from "../../protocol/messages/fetch.ts";
import type { PartitionLog } from "../log/partition_log.ts";
import type { FakePartition } from "../metadata/topic.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import {
  findEpochEnd,
  findLeaderPartition,
  FIRST_TOPIC_ID_VERSION,
  getLeaderEndpoints,
} from "./partition_lookup.ts";

const FIRST_FOLLOWER_VERSION = 11;
/** The first version in which brokers set `currentLeader` (KIP-951), although v12 has the field. */
const FIRST_CURRENT_LEADER_VERSION = 16;

type ReplicaOffsets = Pick<PartitionLog, "endOffset" | "highWatermark" | "lastStableOffset">;

export const FETCH_HANDLERS: readonly ApiHandler[] = [
  // Every request lists all its partitions, because `FetchSessionCache` expands incremental ones.
  defineHandler(
    FetchServer,
    (request, context) => fetch(request, context, context.nowMs + request.maxWaitMs),
  ),
];

function fetch(
  request: FetchRequest,
  context: RequestContext,
  deadlineMs: number,
): FetchResponseInit | null {
  const { access, apiVersion, cluster, configs } = context;
  const isReadCommitted = request.isolationLevel === IsolationLevel.READ_COMMITTED;
  const maxTotalBytes = Math.min(
    request.maxBytes,
    cluster.quotas.getMaxFetchBytes(context),
    configs.getNumber("fetch.max.bytes"),
  );
  const isRackAware = configs.getString("replica.selector.class") !== null;
  // This is the ID of the broker that sent the request, or negative for a consumer.
  const replicaId = Math.max(request.replicaId, request.replicaState.replicaId);
  const logs = new Set<PartitionLog>();
  let totalBytes = 0;
  let isAhead = false;
  const responses = request.topics.map(({ topic, topicId, partitions }) => ({
    topic,
    topicId,
    partitions: partitions.map((requested): PartitionData => {
      const { partition: index, currentLeaderEpoch, fetchOffset, partitionMaxBytes } = requested;
      const isDenied = replicaId >= 0
        ? access.checkCluster(AclOperation.CLUSTER_ACTION)
        : access.checkTopicByNameOrId(AclOperation.READ, { name: topic, topicId });
      if (isDenied) return createPartitionError(index, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
      // The topic was deleted if its ID is unknown but it has a name, which only a fetch session
      // adds.
      const usesTopicIds = apiVersion >= FIRST_TOPIC_ID_VERSION;
      const isDeleted = usesTopicIds && topic !== "" && !cluster.topicById(topicId);
      const { errorCode, partition, currentLeader } = findLeaderPartition(context, {
        ...usesTopicIds && !isDeleted ? { topicId } : { name: topic },
        index,
        currentLeaderEpoch: isDeleted ? -1 : currentLeaderEpoch,
        allowFollower: apiVersion >= FIRST_FOLLOWER_VERSION,
      });
      if (!partition) {
        const hint = currentLeader && apiVersion >= FIRST_CURRENT_LEADER_VERSION &&
          { currentLeader };
        return { ...createPartitionError(index, errorCode), ...hint };
      }
      if (isDeleted) return createPartitionError(index, ErrorCode.INCONSISTENT_TOPIC_ID);
      // Reject a replica ID that is not a follower's, as from a consumer that sends 0 instead of
      // -1.
      const isFollower = replicaId !== context.node.nodeId &&
        partition.replicas.includes(replicaId);
      if (replicaId >= 0 && !isFollower) {
        const { NOT_LEADER_OR_FOLLOWER, UNKNOWN_LEADER_EPOCH } = ErrorCode;
        const errorCode = currentLeaderEpoch < 0 ? NOT_LEADER_OR_FOLLOWER : UNKNOWN_LEADER_EPOCH;
        return createPartitionError(index, errorCode);
      }
      const { log } = partition;
      const isRepeated = logs.has(log);
      logs.add(log);
      const replica = getReplicaOffsets(partition, context.node.nodeId);
      const { highWatermark, lastStableOffset } = replica;
      const found = {
        partitionIndex: index,
        errorCode,
        highWatermark,
        lastStableOffset,
        logStartOffset: log.startOffset,
      };
      const empty = { ...found, abortedTransactions: null, records: new Uint8Array(0) };
      // Redirect the consumer to a follower in its rack only if the fetch offset is in the log. An
      // in-sync follower has the same log as the leader, so the leader's offsets decide.
      const isInLog = fetchOffset >= log.startOffset && fetchOffset <= replica.endOffset;
      const follower = isRackAware && isInLog
        ? findFollowerInRack(context, partition, request)
        : undefined;
      if (follower !== undefined) return { ...empty, preferredReadReplica: follower };
      const divergingEpoch = findDivergingEpoch(partition, replica, requested);
      const isOutOfRange = divergingEpoch
        ? divergingEpoch.epoch < 0 || fetchOffset < log.startOffset
        : !isInLog;
      if (isOutOfRange) return createPartitionError(index, ErrorCode.OFFSET_OUT_OF_RANGE);
      if (divergingEpoch) return { ...empty, divergingEpoch };
      if (isRepeated) return empty;
      // The first batch is always complete, so that the consumer can make progress (KIP-74).
      const maxBytes = Math.min(maxTotalBytes - totalBytes, partitionMaxBytes);
      const endOffset = isReadCommitted ? lastStableOffset : highWatermark;
      // Kafka treats a fetch offset beyond `endOffset` as a truncation, and responds without
      // waiting.
      isAhead ||= fetchOffset > endOffset;
      const records = log.read(fetchOffset, { maxBytes, minOneBatch: totalBytes === 0, endOffset });
      totalBytes += records.length;
      return {
        ...found,
        abortedTransactions: isReadCommitted ? log.findAborted(fetchOffset, records.length) : null,
        records,
      };
    }),
  }));

  // A partition with an authorization error does not make the response return early.
  const partitions = responses.flatMap((response) => response.partitions)
    .filter(({ errorCode }) => errorCode !== ErrorCode.TOPIC_AUTHORIZATION_FAILED);
  const isUrgent = isAhead ||
    partitions.some((it) =>
      it.errorCode !== ErrorCode.NONE || it.divergingEpoch || it.preferredReadReplica !== undefined
    );
  const wantsMore = partitions.length > 0 && totalBytes < Math.min(request.minBytes, maxTotalBytes);
  if (wantsMore && !isUrgent && context.nowMs < deadlineMs) {
    // Also retry when a transaction times out, because its abort advances the last stable offset.
    const dueMs = Math.min(deadlineMs, cluster.transactions.deadlineMs);
    return context.wait(() => fetch(request, context, deadlineMs), dueMs, logs);
  }
  return { responses, nodeEndpoints: getLeaderEndpoints(context, partitions) };
}

/** Returns the offsets of a broker's copy of the log. `holdFollower()` makes them lag. */
function getReplicaOffsets(partition: FakePartition, nodeId: number): ReplicaOffsets {
  const { log, isr, heldFollowers, replicaEndOffsets } = partition;
  const held = heldFollowers.get(nodeId);
  if (!held) return log;
  // The log may have been truncated, or its start deleted, since the follower was held.
  const clamp = (offset: bigint, max: bigint) =>
    offset < log.startOffset ? log.startOffset : offset < max ? offset : max;
  const endOffset = isr.includes(nodeId) ? undefined : replicaEndOffsets.get(nodeId);
  return {
    endOffset: clamp(endOffset ?? log.endOffset, log.endOffset),
    highWatermark: clamp(held.highWatermark, log.highWatermark),
    lastStableOffset: clamp(held.lastStableOffset, log.lastStableOffset),
  };
}

/** Returns the follower to which a leader with `RackAwareReplicaSelector` redirects a consumer. */
function findFollowerInRack(
  { cluster, node }: RequestContext,
  { leaderId, isr }: FakePartition,
  { rackId }: FetchRequest,
): number | undefined {
  if (leaderId !== node.nodeId || rackId === "" || rackId === node.rack) return undefined;
  return isr.find((id) => cluster.nodes.get(id)?.rack === rackId);
}

/** Returns where the log ends in the client's last epoch, if the client has read beyond that. */
function findDivergingEpoch(
  partition: FakePartition,
  replica: ReplicaOffsets,
  { lastFetchedEpoch, fetchOffset }: { lastFetchedEpoch: number; fetchOffset: bigint },
): { epoch: number; endOffset: bigint } | undefined {
  if (lastFetchedEpoch < 0) return undefined;
  const { log } = partition;
  // A follower that lags knows only the epochs of the records that it has.
  const isUnknown = replica.endOffset < log.endOffset &&
    lastFetchedEpoch > log.findEpoch(replica.endOffset - 1n)!;
  const { leaderEpoch: epoch, ...end } = findEpochEnd(partition, isUnknown ? -1 : lastFetchedEpoch);
  const endOffset = end.endOffset < replica.endOffset ? end.endOffset : replica.endOffset;
  return epoch < lastFetchedEpoch || endOffset < fetchOffset ? { epoch, endOffset } : undefined;
}

function createPartitionError(partitionIndex: number, errorCode: number): PartitionData {
  const isRejectedEarly = errorCode === ErrorCode.UNKNOWN_TOPIC_OR_PARTITION ||
    errorCode === ErrorCode.UNKNOWN_TOPIC_ID || errorCode === ErrorCode.TOPIC_AUTHORIZATION_FAILED;
  return {
    partitionIndex,
    errorCode,
    highWatermark: -1n,
    lastStableOffset: -1n,
    logStartOffset: -1n,
    abortedTransactions: isRejectedEarly ? [] : null,
    records: new Uint8Array(0),
  };
}
