// Lookups and constants that several handlers use.

import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { ApiError, FakeNode, FakePartition, FakeTopic } from "../metadata/cluster_state.ts";
import { truncate } from "../groups/group.ts";
import type { RequestContext } from "./handler.ts";
import { isUnderMinIsr } from "../metadata/isr.ts";

/** The first version of Produce and Fetch that identifies topics by ID instead of name (KIP-516). */
export const FIRST_TOPIC_ID_VERSION = 13;

const MAX_TOPIC_NAME_LENGTH = 249;

/** The number of partitions that one request can add or reassign. */
export const MAX_PARTITIONS_PER_REQUEST = 10_000;
export const TOO_MANY_PARTITIONS: ApiError = {
  errorCode: ErrorCode.POLICY_VIOLATION,
  errorMessage: "Excessively large number of partitions per request.",
};

export const DUPLICATE_TOPIC: ApiError = {
  errorCode: ErrorCode.INVALID_REQUEST,
  errorMessage: "Duplicate topic name.",
};

export const INVALID_REQUEST_ERROR: ApiError = {
  errorCode: ErrorCode.INVALID_REQUEST,
  errorMessage:
    "This most likely occurs because of a request being malformed by the client library or the " +
    "message was sent to an incompatible broker. See the broker logs for more details.",
};

export const SUCCESS: { readonly errorCode: number; readonly errorMessage: null } = {
  errorCode: ErrorCode.NONE,
  errorMessage: null,
};

/** Kafka's message for UNKNOWN_TOPIC_OR_PARTITION. */
export const UNKNOWN_TOPIC_MESSAGE = "This server does not host this topic-partition.";

/** Has `partition` and `topic` on success. Has `currentLeader` if the client's metadata is stale (KIP-951). */
export interface PartitionLookup {
  readonly errorCode: number;
  readonly partition?: FakePartition;
  readonly topic?: FakeTopic;
  readonly currentLeader?: { readonly leaderId: number; readonly leaderEpoch: number };
}

/**
 * Finds a partition and checks that this broker is its leader.
 *
 * @param currentLeaderEpoch The client's leader epoch, or -1 to skip that check (KIP-320).
 * @param allowFollower Accepts any replica of the partition (KIP-392).
 */
export function findLeaderPartition(
  context: RequestContext,
  key: { readonly name: string } | { readonly topicId: string },
  index: number,
  currentLeaderEpoch = -1,
  allowFollower = false,
): PartitionLookup {
  const { cluster, node: { nodeId } } = context;
  const topic = "name" in key ? cluster.topic(key.name) : cluster.topicById(key.topicId);
  if (!topic && "topicId" in key) return { errorCode: ErrorCode.UNKNOWN_TOPIC_ID };
  const partition = topic?.partitions[index];
  if (!partition) return { errorCode: ErrorCode.UNKNOWN_TOPIC_OR_PARTITION };
  // Only requests can observe the high watermark, so this is early enough to update it.
  partition.log.holdHighWatermark(isUnderMinIsr(cluster, topic.name, partition));
  const { leaderId, leaderEpoch } = partition;
  const currentLeader = { leaderId, leaderEpoch };
  if (currentLeaderEpoch >= 0 && currentLeaderEpoch !== leaderEpoch) {
    return currentLeaderEpoch < leaderEpoch
      ? { errorCode: ErrorCode.FENCED_LEADER_EPOCH, currentLeader }
      : { errorCode: ErrorCode.UNKNOWN_LEADER_EPOCH };
  }
  return leaderId === nodeId || allowFollower && partition.replicas.includes(nodeId)
    ? { errorCode: ErrorCode.NONE, partition, topic }
    : { errorCode: ErrorCode.NOT_LEADER_OR_FOLLOWER, currentLeader };
}

/** Returns the latest epoch of a partition up to `leaderEpoch` and its end offset, or -1 for both. */
export function findEpochEnd(
  { log, leaderEpoch: currentEpoch }: FakePartition,
  leaderEpoch: number,
): { leaderEpoch: number; endOffset: bigint } {
  if (leaderEpoch < 0 || leaderEpoch > currentEpoch) return { leaderEpoch: -1, endOffset: -1n };
  if (leaderEpoch === currentEpoch) return { leaderEpoch, endOffset: log.endOffset };
  const end = log.findEpochEnd(leaderEpoch);
  return end && end.endOffset > log.startOffset
    ? { leaderEpoch: end.epoch, endOffset: end.endOffset }
    : { leaderEpoch, endOffset: log.startOffset };
}

/** Returns the addresses of the leaders that these partition responses point to (KIP-951). */
export function getLeaderEndpoints(
  { cluster }: RequestContext,
  partitions: readonly { currentLeader?: { leaderId?: number | undefined } | undefined }[],
): Pick<FakeNode, "nodeId" | "host" | "port" | "rack">[] {
  const leaderIds = new Set(partitions.map(({ currentLeader }) => currentLeader?.leaderId ?? -1));
  return [...leaderIds]
    .flatMap((id) => cluster.nodes.get(id) ?? [])
    .map(({ nodeId, host, port, rack }) => ({ nodeId, host, port, rack }));
}

/** Returns an error whose message fits in a response, even if it quotes the request. */
export function createError(errorCode: number, message: string): ApiError {
  return { errorCode, errorMessage: truncate(message) };
}

export function invalidRequest(message: string): ApiError {
  return createError(ErrorCode.INVALID_REQUEST, message);
}

export function invalidConfig(message: string): ApiError {
  return createError(ErrorCode.INVALID_CONFIG, message);
}

/** Returns the error for a name that no topic can have. */
export function validateTopicName(name: string): ApiError | undefined {
  const fail = (problem: string) =>
    createError(ErrorCode.INVALID_TOPIC_EXCEPTION, `Topic name is invalid: ${problem}`);
  if (name === "") return fail("the empty string is not allowed");
  if (name === "." || name === "..") return fail(`'${name}' is not allowed`);
  if (name.length > MAX_TOPIC_NAME_LENGTH) {
    return fail(
      `the length of '${name}' is longer than the max allowed length ${MAX_TOPIC_NAME_LENGTH}`,
    );
  }
  if (/^[\w.-]+$/.test(name)) return undefined;
  return fail(
    `'${name}' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'`,
  );
}
