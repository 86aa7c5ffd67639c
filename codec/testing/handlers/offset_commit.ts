import { ErrorCode } from "../../protocol/catalog/constants.ts";
import { AclOperation } from "../../protocol/enums.ts";
import {
  type OffsetCommitRequest,
  type OffsetCommitResponseInit,
  OffsetCommitServer,
} from "../../protocol/messages/offset-commit.ts";
import type { TxnOffsetCommitRequest } from "../../protocol/messages/txn-offset-commit.ts";
import { type ApiHandler, defineHandler, type RequestContext } from "./handler.ts";
import { findGroup, FIRST_OFFSET_TOPIC_ID_VERSION, groupResults } from "./group_lookup.ts";

/** The bytes of a record in `__consumer_offsets`, apart from its three strings. */
const RECORD_OVERHEAD_BYTES = 60;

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
  const { access, apiVersion, cluster, nowMs } = context;
  const requestDenial = "transactionalId" in request &&
      access.checkTransaction(AclOperation.WRITE, request.transactionalId) ||
    access.checkGroup(AclOperation.READ, groupId);
  const commits = request.topics.flatMap(({ name, topicId, partitions }) => {
    const key = { name, topicId };
    const denial = requestDenial || access.checkTopicByNameOrId(AclOperation.READ, key);
    const topic = usesIds ? cluster.topicById(topicId) : cluster.topic(name);
    return partitions.map((partition) => ({
      key,
      denial,
      topic: denial ? undefined : topic,
      ...partition,
    }));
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
  const configs = cluster.configs.broker(context.node.nodeId);
  // Kafka compares this limit with the number of characters.
  const maxMetadataLength = configs.getNumber("offset.metadata.max.bytes");
  // The coordinator writes all the offsets in one batch, which must not be too large.
  let batchBytes = 0;
  for (const { topic, partitionIndex, committedMetadata } of commits) {
    const { length } = committedMetadata ?? "";
    if (!topic?.partitions[partitionIndex] || length > maxMetadataLength) continue;
    batchBytes += RECORD_OVERHEAD_BYTES + groupId.length + topic.name.length + length;
  }
  // A request without a valid partition does not reach the coordinator, so it creates no group.
  const groupError = partitions.length === 0
    ? ErrorCode.NONE
    : findGroup(context, groupId, { allowsEmptyId: true }).errorCode || transaction?.validate() ||
      cluster.groups.validateCommit(committer, nowMs) ||
      (batchBytes > configs.getNumber("message.max.bytes") ? ErrorCode.UNKNOWN_SERVER_ERROR : 0);

  const store = ({ topic, partitionIndex: partition, ...commit }: typeof commits[number]) => {
    if (commit.denial) return commit.denial;
    if (!topic && usesIds) return ErrorCode.UNKNOWN_TOPIC_ID;
    if (!topic?.partitions[partition]) return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    if (groupError) return groupError;
    const { committedOffset: offset, committedLeaderEpoch: leaderEpoch } = commit;
    const metadata = commit.committedMetadata ?? "";
    if (metadata.length > maxMetadataLength) return ErrorCode.OFFSET_METADATA_TOO_LARGE;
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
