import { ErrorCode } from "../../protocol/catalog/constants.ts";
import {
  type OffsetCommitRequest,
  type OffsetCommitResponseInit,
  OffsetCommitServer,
} from "../../protocol/messages/offset-commit.ts";
import type { TxnOffsetCommitRequest } from "../../protocol/messages/txn-offset-commit.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "../handler.ts";
import { findGroup, FIRST_OFFSET_TOPIC_ID_VERSION, groupResults } from "./shared_groups.ts";

/** Kafka's `offset.metadata.max.bytes`, which it compares with the number of characters. */
const MAX_METADATA_LENGTH = 4096;

export const offsetCommitHandler: ApiHandler = defineHandler(
  OffsetCommitServer,
  (request, context) => ({
    topics: commitOffsets(request, context, context.apiVersion >= FIRST_OFFSET_TOPIC_ID_VERSION),
  }),
);

/**
 * Stores the offsets of an OffsetCommit or TxnOffsetCommit request, and returns the results.
 *
 * @param usesIds Whether this version identifies topics by ID.
 * @param transaction The producer, and a check of its transaction that returns an error code.
 */
export function commitOffsets(
  request: OffsetCommitRequest | TxnOffsetCommitRequest,
  context: RequestContext,
  usesIds: boolean,
  transaction?: { readonly producerId: bigint; validate(): number },
): OffsetCommitResponseInit["topics"] {
  const { groupId, memberId, groupInstanceId, generationIdOrMemberEpoch } = request;
  const { apiVersion, cluster, nowMs } = context;
  const commits = request.topics.flatMap(({ name, topicId, partitions }) => {
    const topic = usesIds ? cluster.topicById(topicId) : cluster.topic(name);
    return partitions.map((partition) => ({ key: { name, topicId }, topic, ...partition }));
  });
  const partitions = commits.flatMap(({ topic, partitionIndex: partition }) =>
    topic?.partitions[partition] ? { topicId: topic.topicId, partition } : []
  );
  const committer = {
    groupId,
    memberId,
    groupInstanceId,
    generationId: generationIdOrMemberEpoch,
    isTransactional: transaction !== undefined,
    apiVersion,
    partitions,
  };
  // A request without a valid partition does not reach the coordinator, so it creates no group.
  const groupError = partitions.length === 0
    ? ErrorCode.NONE
    : findGroup(context, groupId, { allowsEmptyId: true }).errorCode || transaction?.validate() ||
      cluster.groups.validateCommit(committer, nowMs);

  const store = ({ topic, partitionIndex: partition, ...commit }: typeof commits[number]) => {
    if (!topic && usesIds) return ErrorCode.UNKNOWN_TOPIC_ID;
    if (!topic?.partitions[partition]) return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    if (groupError) return groupError;
    const { committedOffset: offset, committedLeaderEpoch: leaderEpoch } = commit;
    const metadata = commit.committedMetadata ?? "";
    if (metadata.length > MAX_METADATA_LENGTH) return ErrorCode.OFFSET_METADATA_TOO_LARGE;
    cluster.offsets.commit(groupId, {
      topic: topic.name,
      partition,
      offset,
      leaderEpoch,
      metadata,
    }, transaction?.producerId);
    return ErrorCode.NONE;
  };
  const results = commits.map((commit) => ({
    topic: commit.key,
    partitionIndex: commit.partitionIndex,
    errorCode: store(commit),
  }));
  return groupResults(results);
}
