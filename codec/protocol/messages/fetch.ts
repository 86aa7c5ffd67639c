// Generated from schemas/clients/Fetch{Request,Response}.json. Do not edit.

/**
 * The Fetch API (key 1), versions 0-18.
 *
 * Consumers and follower replicas send this to read record batches, normally from the partition's
 * leader, although consumers can also read from a follower (KIP-392). The broker can hold the
 * request until data arrives, and a fetch session avoids repeating unchanged partitions
 * (KIP-227). KRaft nodes replicate the metadata log with it too (KIP-595). Kafka 4 removed
 * versions 0 to 3.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  endTag,
  findMisspelling,
  hasNoTags,
  type InvalidText,
  isEmptyList,
  isStruct,
  type Key,
  type MessageCodec,
  MINUS_ONE,
  putInt16,
  putInt32,
  putInt64,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readInt8,
  readNullableBytes,
  readNullableCount,
  readNullableString,
  readString,
  readTags,
  readUuid,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeInt64,
  writeInt8,
  writeNullableCount,
  writeNullableRecords,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a FetchRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 18.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeFetchRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): FetchRequest {
  return runDecode("FetchRequest", 0, 18, readFetchRequest, body, version, options);
}

/**
 * Encodes a FetchRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 18.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeFetchRequest(message: FetchRequestInit, version: number): Bytes {
  return runEncode("FetchRequest", 0, 18, writeFetchRequest, message, version);
}

/** The codec of FetchRequest, for registries and tracing. */
export const FetchRequestCodec: MessageCodec<FetchRequest, FetchRequestInit> = {
  name: "FetchRequest",
  type: "request",
  module: "clients",
  apiKey: 1,
  minVersion: 0,
  maxVersion: 18,
  flexibleFrom: 12,
  decode: decodeFetchRequest,
  encode: encodeFetchRequest,
};

/** A struct in FetchRequest, versions 15-18. */
export interface FetchRequestReplicaState {
  /**
   * The node ID of the follower, or -1 for a consumer. The leader treats a follower's `fetchOffset`
   * as its replication progress.
   *
   * Type int32, versions 15+, default -1, entity type brokerId.
   *
   * @generated from FetchRequest.json ReplicaState.ReplicaId
   */
  replicaId: number;
  /**
   * The follower's broker epoch, or -1 if it has none. It prevents a broker that has restarted, and
   * may have lost data, from joining the ISR on the basis of an earlier fetch (KIP-903).
   *
   * Type int64, versions 15+, default -1.
   *
   * @generated from FetchRequest.json ReplicaState.ReplicaEpoch
   */
  replicaEpoch: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchRequestReplicaState. Omitted fields get their default value.
 */
export interface FetchRequestReplicaStateInit {
  /**
   * The node ID of the follower, or -1 for a consumer. The leader treats a follower's `fetchOffset`
   * as its replication progress.
   *
   * Type int32, versions 15+, default -1, entity type brokerId.
   * See {@linkcode FetchRequestReplicaState.replicaId}.
   */
  replicaId?: number | undefined;
  /**
   * The follower's broker epoch, or -1 if it has none. It prevents a broker that has restarted, and
   * may have lost data, from joining the ISR on the basis of an earlier fetch (KIP-903).
   *
   * Type int64, versions 15+, default -1.
   * See {@linkcode FetchRequestReplicaState.replicaEpoch}.
   */
  replicaEpoch?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchRequest, versions 0-18. */
export interface FetchRequestPartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from FetchRequest.json FetchPartition.Partition
   */
  partition: number;
  /**
   * The leader epoch in the sender's metadata, or -1 to skip the check (KIP-320). An epoch older
   * than the broker's fails with FENCED_LEADER_EPOCH (74), and a newer one with
   * UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int32, versions 9+, default -1, ignorable.
   *
   * @generated from FetchRequest.json FetchPartition.CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * The next offset that the reader needs. The response starts with the batch that contains it,
   * which can include earlier records. An offset outside the log fails with OFFSET_OUT_OF_RANGE
   * (1).
   *
   * Type int64, versions 0+.
   *
   * @generated from FetchRequest.json FetchPartition.FetchOffset
   */
  fetchOffset: bigint;
  /**
   * The leader epoch of the last batch before `fetchOffset` in the follower's log, or -1 to skip
   * the check. If the two logs have diverged, the leader returns `divergingEpoch` instead of
   * records.
   *
   * Type int32, versions 12+, default -1.
   *
   * @generated from FetchRequest.json FetchPartition.LastFetchedEpoch
   */
  lastFetchedEpoch: number;
  /**
   * The earliest offset in the follower's own log, from which the leader computes the low watermark
   * for DeleteRecords. Consumers send -1.
   *
   * Type int64, versions 5+, default -1, ignorable.
   *
   * @generated from FetchRequest.json FetchPartition.LogStartOffset
   */
  logStartOffset: bigint;
  /**
   * A soft limit on the bytes of records from this partition, from the consumer's
   * `max.partition.fetch.bytes`. From version 3, the first batch in the response is returned even
   * if it is larger.
   *
   * Type int32, versions 0+.
   *
   * @generated from FetchRequest.json FetchPartition.PartitionMaxBytes
   */
  partitionMaxBytes: number;
  /**
   * The ID of a KRaft follower's metadata log directory, which together with its node ID identifies
   * it in the quorum (KIP-853). Other fetchers leave it as the zero UUID.
   *
   * Type uuid, versions 17+, tag 0 in 17+, ignorable.
   *
   * @generated from FetchRequest.json FetchPartition.ReplicaDirectoryId
   */
  replicaDirectoryId: string;
  /**
   * The high watermark that a KRaft follower knows, or -1 if it knows none. The leader responds at
   * once if its own is higher (KIP-1166). The default, the largest int64, disables this.
   *
   * Type int64, versions 18+, tag 1 in 18+, default 9223372036854775807, ignorable.
   *
   * @generated from FetchRequest.json FetchPartition.HighWatermark
   */
  highWatermark: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding FetchRequestPartition. Omitted fields get their default value. */
export interface FetchRequestPartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode FetchRequestPartition.partition}.
   */
  partition: number;
  /**
   * The leader epoch in the sender's metadata, or -1 to skip the check (KIP-320). An epoch older
   * than the broker's fails with FENCED_LEADER_EPOCH (74), and a newer one with
   * UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int32, versions 9+, default -1, ignorable.
   * See {@linkcode FetchRequestPartition.currentLeaderEpoch}.
   */
  currentLeaderEpoch?: number | undefined;
  /**
   * The next offset that the reader needs. The response starts with the batch that contains it,
   * which can include earlier records. An offset outside the log fails with OFFSET_OUT_OF_RANGE
   * (1).
   *
   * Type int64, versions 0+.
   * See {@linkcode FetchRequestPartition.fetchOffset}.
   */
  fetchOffset: bigint;
  /**
   * The leader epoch of the last batch before `fetchOffset` in the follower's log, or -1 to skip
   * the check. If the two logs have diverged, the leader returns `divergingEpoch` instead of
   * records.
   *
   * Type int32, versions 12+, default -1.
   * See {@linkcode FetchRequestPartition.lastFetchedEpoch}.
   */
  lastFetchedEpoch?: number | undefined;
  /**
   * The earliest offset in the follower's own log, from which the leader computes the low watermark
   * for DeleteRecords. Consumers send -1.
   *
   * Type int64, versions 5+, default -1, ignorable.
   * See {@linkcode FetchRequestPartition.logStartOffset}.
   */
  logStartOffset?: bigint | undefined;
  /**
   * A soft limit on the bytes of records from this partition, from the consumer's
   * `max.partition.fetch.bytes`. From version 3, the first batch in the response is returned even
   * if it is larger.
   *
   * Type int32, versions 0+.
   * See {@linkcode FetchRequestPartition.partitionMaxBytes}.
   */
  partitionMaxBytes: number;
  /**
   * The ID of a KRaft follower's metadata log directory, which together with its node ID identifies
   * it in the quorum (KIP-853). Other fetchers leave it as the zero UUID.
   *
   * Type uuid, versions 17+, tag 0 in 17+, ignorable.
   * See {@linkcode FetchRequestPartition.replicaDirectoryId}.
   */
  replicaDirectoryId?: string | undefined;
  /**
   * The high watermark that a KRaft follower knows, or -1 if it knows none. The leader responds at
   * once if its own is higher (KIP-1166). The default, the largest int64, disables this.
   *
   * Type int64, versions 18+, tag 1 in 18+, default 9223372036854775807, ignorable.
   * See {@linkcode FetchRequestPartition.highWatermark}.
   */
  highWatermark?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchRequest, versions 0-18. */
export interface FetchRequestTopic {
  /**
   * The name of the topic to read. From version 13, `topicId` replaces it.
   *
   * Type string, versions 0-12, ignorable, entity type topicName.
   *
   * @generated from FetchRequest.json FetchTopic.Topic
   */
  topic: string;
  /**
   * The topic to read, by the UUID that Metadata returns (KIP-516). It replaces `topic`. An ID that
   * the broker does not know fails with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 13+, ignorable.
   *
   * @generated from FetchRequest.json FetchTopic.TopicId
   */
  topicId: string;
  /**
   * The position and size limit for each partition. The broker fills the response in order until it
   * reaches `maxBytes`, so a client without a session should rotate the order to avoid starving
   * partitions.
   *
   * Type []FetchPartition, versions 0+.
   *
   * @generated from FetchRequest.json FetchTopic.Partitions
   */
  partitions: readonly FetchRequestPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding FetchRequestTopic. Omitted fields get their default value. */
export interface FetchRequestTopicInit {
  /**
   * The name of the topic to read. From version 13, `topicId` replaces it.
   *
   * Type string, versions 0-12, ignorable, entity type topicName.
   * See {@linkcode FetchRequestTopic.topic}.
   */
  topic?: string | undefined;
  /**
   * The topic to read, by the UUID that Metadata returns (KIP-516). It replaces `topic`. An ID that
   * the broker does not know fails with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 13+, ignorable.
   * See {@linkcode FetchRequestTopic.topicId}.
   */
  topicId?: string | undefined;
  /**
   * The position and size limit for each partition. The broker fills the response in order until it
   * reaches `maxBytes`, so a client without a session should rotate the order to avoid starving
   * partitions.
   *
   * Type []FetchPartition, versions 0+.
   * See {@linkcode FetchRequestTopic.partitions}.
   */
  partitions: readonly FetchRequestPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchRequest, versions 7-18. */
export interface FetchRequestForgottenTopic {
  /**
   * The name of the topic whose partitions leave the session. From version 13, `topicId` replaces
   * it.
   *
   * Type string, versions 7-12, ignorable, entity type topicName.
   *
   * @generated from FetchRequest.json ForgottenTopic.Topic
   */
  topic: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 13+, ignorable.
   *
   * @generated from FetchRequest.json ForgottenTopic.TopicId
   */
  topicId: string;
  /**
   * The numbers of the partitions that the broker should stop returning in this session.
   *
   * Type []int32, versions 7+.
   *
   * @generated from FetchRequest.json ForgottenTopic.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchRequestForgottenTopic. Omitted fields get their default value.
 */
export interface FetchRequestForgottenTopicInit {
  /**
   * The name of the topic whose partitions leave the session. From version 13, `topicId` replaces
   * it.
   *
   * Type string, versions 7-12, ignorable, entity type topicName.
   * See {@linkcode FetchRequestForgottenTopic.topic}.
   */
  topic?: string | undefined;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 13+, ignorable.
   * See {@linkcode FetchRequestForgottenTopic.topicId}.
   */
  topicId?: string | undefined;
  /**
   * The numbers of the partitions that the broker should stop returning in this session.
   *
   * Type []int32, versions 7+.
   * See {@linkcode FetchRequestForgottenTopic.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Consumers and follower replicas send this to read record batches, normally from the partition's
 * leader, although consumers can also read from a follower (KIP-392). The broker can hold the
 * request until data arrives, and a fetch session avoids repeating unchanged partitions
 * (KIP-227). KRaft nodes replicate the metadata log with it too (KIP-595). Kafka 4 removed
 * versions 0 to 3.
 *
 * A request with API key 1. Versions: 0-18. Flexible versions: 12+.
 */
export interface FetchRequest {
  /**
   * Set by KRaft nodes that fetch the metadata log, so that a node of another cluster rejects the
   * request with INCONSISTENT_CLUSTER_ID (104). Null skips the check, and is what consumers send.
   *
   * Type string, versions 12+, nullable in 12+, tag 0 in 12+, default null, ignorable.
   *
   * @generated from FetchRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * -1 for a consumer, or the node ID of a follower, which requires CLUSTER_ACTION permission and
   * can read past the high watermark. From version 15, `replicaState` replaces it.
   *
   * Type int32, versions 0-14, default -1, entity type brokerId.
   *
   * @generated from FetchRequest.json ReplicaId
   */
  replicaId: number;
  /**
   * Identifies the follower that is fetching, and replaces the top-level `replicaId` (KIP-903).
   * Consumers leave it at its defaults.
   *
   * Type ReplicaState, versions 15+, tag 1 in 15+.
   *
   * @generated from FetchRequest.json ReplicaState
   */
  replicaState: FetchRequestReplicaState;
  /**
   * How long the broker may hold the request while less than `minBytes` is available, in
   * milliseconds. With 0, it responds at once. The Java consumer sends `fetch.max.wait.ms`.
   *
   * Type int32, versions 0+.
   *
   * @generated from FetchRequest.json MaxWaitMs
   */
  maxWaitMs: number;
  /**
   * How many bytes of records, summed over all partitions, end the wait before `maxWaitMs` has
   * passed. Larger values trade latency for fewer requests. The Java consumer sends
   * `fetch.min.bytes`.
   *
   * Type int32, versions 0+.
   *
   * @generated from FetchRequest.json MinBytes
   */
  minBytes: number;
  /**
   * A soft limit on the bytes of records in the whole response, from `fetch.max.bytes`. The broker
   * lowers it to its own config of that name. The first batch of the first partition with data is
   * returned even if it is larger (KIP-74).
   *
   * Type int32, versions 3+, default 2147483647, ignorable.
   *
   * @generated from FetchRequest.json MaxBytes
   */
  maxBytes: number;
  /**
   * An `IsolationLevel`. With READ_UNCOMMITTED (0), a consumer reads up to the high watermark. With
   * READ_COMMITTED (1), it reads up to the last stable offset and must drop aborted records itself,
   * using `abortedTransactions`.
   *
   * Type int8, versions 4+, default 0, ignorable.
   *
   * @generated from FetchRequest.json IsolationLevel
   */
  isolationLevel: number;
  /**
   * The fetch session that an earlier response returned, or 0 for none (KIP-227). An incremental
   * fetch in a session that was evicted fails with FETCH_SESSION_ID_NOT_FOUND (70).
   *
   * Type int32, versions 7+, default 0, ignorable.
   *
   * @generated from FetchRequest.json SessionId
   */
  sessionId: number;
  /**
   * -1 for a full fetch without a session, and 0 for a full fetch that requests a new session; both
   * close the session in `sessionId`. Incremental fetches count up from 1, and a wrong number fails
   * with INVALID_FETCH_SESSION_EPOCH (71).
   *
   * Type int32, versions 7+, default -1, ignorable.
   *
   * @generated from FetchRequest.json SessionEpoch
   */
  sessionEpoch: number;
  /**
   * What to read, grouped by topic. A full fetch lists every partition. An incremental fetch lists
   * only those that are new to the session or whose fields, such as `fetchOffset`, have changed.
   *
   * Type []FetchTopic, versions 0+.
   *
   * @generated from FetchRequest.json Topics
   */
  topics: readonly FetchRequestTopic[];
  /**
   * The partitions to remove from the fetch session, for example because they were revoked, paused
   * or moved to another broker. It has no effect in a full fetch.
   *
   * Type []ForgottenTopic, versions 7+.
   *
   * @generated from FetchRequest.json ForgottenTopicsData
   */
  forgottenTopicsData: readonly FetchRequestForgottenTopic[];
  /**
   * The consumer's `client.rack` config, or empty if it is not set. A leader with a
   * `replica.selector.class` uses it to choose a nearby `preferredReadReplica` (KIP-392).
   *
   * Type string, versions 11+, default "", ignorable.
   *
   * @generated from FetchRequest.json RackId
   */
  rackId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Consumers and follower replicas send this to read record batches, normally from the partition's
 * leader, although consumers can also read from a follower (KIP-392). The broker can hold the
 * request until data arrives, and a fetch session avoids repeating unchanged partitions
 * (KIP-227). KRaft nodes replicate the metadata log with it too (KIP-595). Kafka 4 removed
 * versions 0 to 3.
 *
 * The input for encoding FetchRequest. Omitted fields get their default value.
 */
export interface FetchRequestInit {
  /**
   * Set by KRaft nodes that fetch the metadata log, so that a node of another cluster rejects the
   * request with INCONSISTENT_CLUSTER_ID (104). Null skips the check, and is what consumers send.
   *
   * Type string, versions 12+, nullable in 12+, tag 0 in 12+, default null, ignorable.
   * See {@linkcode FetchRequest.clusterId}.
   */
  clusterId?: string | null | undefined;
  /**
   * -1 for a consumer, or the node ID of a follower, which requires CLUSTER_ACTION permission and
   * can read past the high watermark. From version 15, `replicaState` replaces it.
   *
   * Type int32, versions 0-14, default -1, entity type brokerId.
   * See {@linkcode FetchRequest.replicaId}.
   */
  replicaId?: number | undefined;
  /**
   * Identifies the follower that is fetching, and replaces the top-level `replicaId` (KIP-903).
   * Consumers leave it at its defaults.
   *
   * Type ReplicaState, versions 15+, tag 1 in 15+.
   * See {@linkcode FetchRequest.replicaState}.
   */
  replicaState?: FetchRequestReplicaStateInit | undefined;
  /**
   * How long the broker may hold the request while less than `minBytes` is available, in
   * milliseconds. With 0, it responds at once. The Java consumer sends `fetch.max.wait.ms`.
   *
   * Type int32, versions 0+.
   * See {@linkcode FetchRequest.maxWaitMs}.
   */
  maxWaitMs: number;
  /**
   * How many bytes of records, summed over all partitions, end the wait before `maxWaitMs` has
   * passed. Larger values trade latency for fewer requests. The Java consumer sends
   * `fetch.min.bytes`.
   *
   * Type int32, versions 0+.
   * See {@linkcode FetchRequest.minBytes}.
   */
  minBytes: number;
  /**
   * A soft limit on the bytes of records in the whole response, from `fetch.max.bytes`. The broker
   * lowers it to its own config of that name. The first batch of the first partition with data is
   * returned even if it is larger (KIP-74).
   *
   * Type int32, versions 3+, default 2147483647, ignorable.
   * See {@linkcode FetchRequest.maxBytes}.
   */
  maxBytes?: number | undefined;
  /**
   * An `IsolationLevel`. With READ_UNCOMMITTED (0), a consumer reads up to the high watermark. With
   * READ_COMMITTED (1), it reads up to the last stable offset and must drop aborted records itself,
   * using `abortedTransactions`.
   *
   * Type int8, versions 4+, default 0, ignorable.
   * See {@linkcode FetchRequest.isolationLevel}.
   */
  isolationLevel?: number | undefined;
  /**
   * The fetch session that an earlier response returned, or 0 for none (KIP-227). An incremental
   * fetch in a session that was evicted fails with FETCH_SESSION_ID_NOT_FOUND (70).
   *
   * Type int32, versions 7+, default 0, ignorable.
   * See {@linkcode FetchRequest.sessionId}.
   */
  sessionId?: number | undefined;
  /**
   * -1 for a full fetch without a session, and 0 for a full fetch that requests a new session; both
   * close the session in `sessionId`. Incremental fetches count up from 1, and a wrong number fails
   * with INVALID_FETCH_SESSION_EPOCH (71).
   *
   * Type int32, versions 7+, default -1, ignorable.
   * See {@linkcode FetchRequest.sessionEpoch}.
   */
  sessionEpoch?: number | undefined;
  /**
   * What to read, grouped by topic. A full fetch lists every partition. An incremental fetch lists
   * only those that are new to the session or whose fields, such as `fetchOffset`, have changed.
   *
   * Type []FetchTopic, versions 0+.
   * See {@linkcode FetchRequest.topics}.
   */
  topics: readonly FetchRequestTopicInit[];
  /**
   * The partitions to remove from the fetch session, for example because they were revoked, paused
   * or moved to another broker. It has no effect in a full fetch.
   *
   * Type []ForgottenTopic, versions 7+.
   * See {@linkcode FetchRequest.forgottenTopicsData}.
   */
  forgottenTopicsData?: readonly FetchRequestForgottenTopicInit[] | undefined;
  /**
   * The consumer's `client.rack` config, or empty if it is not set. A leader with a
   * `replica.selector.class` uses it to choose a nearby `preferredReadReplica` (KIP-392).
   *
   * Type string, versions 11+, default "", ignorable.
   * See {@linkcode FetchRequest.rackId}.
   */
  rackId?: string | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readFetchRequestReplicaState(r: Reader, key: Key): FetchRequestReplicaState {
  r.down(key);
  const m: FetchRequestReplicaState = {
    replicaId: readInt32(r, "replicaId"),
    replicaEpoch: readInt64(r, "replicaEpoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readFetchRequestPartitionTag(
  r: Reader,
  m: FetchRequestPartition,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      if (version <= 16) return false;
      m.replicaDirectoryId = readUuid(r, "replicaDirectoryId");
      return true;
    case 1:
      if (version <= 17) return false;
      m.highWatermark = readInt64(r, "highWatermark");
      return true;
  }
  return false;
}

function readFetchRequestPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchRequestPartition[] {
  const flexible = version >= 12;
  const list = allocateList<FetchRequestPartition>(r, n, 96);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchRequestPartition = {
      partition: readInt32(r, "partition"),
      currentLeaderEpoch: version >= 9 ? readInt32(r, "currentLeaderEpoch") : -1,
      fetchOffset: readInt64(r, "fetchOffset"),
      lastFetchedEpoch: version >= 12 ? readInt32(r, "lastFetchedEpoch") : -1,
      logStartOffset: version >= 5 ? readInt64(r, "logStartOffset") : MINUS_ONE,
      partitionMaxBytes: readInt32(r, "partitionMaxBytes"),
      replicaDirectoryId: ZERO_UUID,
      highWatermark: 9223372036854775807n,
    };
    if (flexible) readTags(r, m, readFetchRequestPartitionTag, version);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchRequestTopic[] {
  const flexible = version >= 12;
  const list = allocateList<FetchRequestTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchRequestTopic = {
      topic: version >= 13 ? "" : readString(r, "topic", flexible, decodeCachedText),
      topicId: version >= 13 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readFetchRequestPartitionList(
        r,
        readCount(
          r,
          "partitions",
          flexible,
          version >= 12 ? 33 : version >= 9 ? 28 : version >= 5 ? 24 : 16,
        ),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchRequestForgottenTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchRequestForgottenTopic[] {
  const flexible = version >= 12;
  const list = allocateList<FetchRequestForgottenTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchRequestForgottenTopic = {
      topic: version >= 13 ? "" : readString(r, "topic", flexible, decodeCachedText),
      topicId: version >= 13 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readInt32s(r, "partitions", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchRequestTag(r: Reader, m: FetchRequest, tag: number, version: number): boolean {
  switch (tag) {
    case 0:
      m.clusterId = readNullableString(r, "clusterId", COMPACT, decodeCachedText);
      return true;
    case 1:
      if (version <= 14) return false;
      m.replicaState = readFetchRequestReplicaState(r, "replicaState");
      return true;
  }
  return false;
}

function readFetchRequest(r: Reader, version: number): FetchRequest {
  const flexible = version >= 12;
  const m: FetchRequest = {
    clusterId: null,
    replicaId: version >= 15 ? -1 : readInt32(r, "replicaId"),
    replicaState: { replicaId: -1, replicaEpoch: MINUS_ONE },
    maxWaitMs: readInt32(r, "maxWaitMs"),
    minBytes: readInt32(r, "minBytes"),
    maxBytes: version >= 3 ? readInt32(r, "maxBytes") : 2147483647,
    isolationLevel: version >= 4 ? readInt8(r, "isolationLevel") : 0,
    sessionId: version >= 7 ? readInt32(r, "sessionId") : 0,
    sessionEpoch: version >= 7 ? readInt32(r, "sessionEpoch") : -1,
    topics: readFetchRequestTopicList(
      r,
      readCount(r, "topics", flexible, version >= 13 ? 18 : version >= 12 ? 3 : 6),
      version,
    ),
    forgottenTopicsData: version >= 7 ? readFetchRequestForgottenTopicList(
      r,
      readCount(r, "forgottenTopicsData", flexible, version >= 13 ? 18 : version >= 12 ? 3 : 6),
      version,
    )
      : EMPTY,
    rackId: version >= 11 ? readString(r, "rackId", flexible, decodeCachedText) : "",
  };
  if (flexible) readTags(r, m, readFetchRequestTag, version);
  return m;
}

function isDefaultFetchRequestReplicaState(m: FetchRequestReplicaStateInit | null): boolean {
  if (!isStruct(m)) return false;
  const { replicaId = -1, replicaEpoch = MINUS_ONE, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ReplicaId !== undefined || raw.replica_id !== undefined) {
    if (findMisspelling(m, "replicaId")) return false;
  }
  if (raw.ReplicaEpoch !== undefined || raw.replica_epoch !== undefined) {
    if (findMisspelling(m, "replicaEpoch")) return false;
  }
  return replicaId === -1 && replicaEpoch === MINUS_ONE && hasNoTags(unknownTaggedFields);
}

function writeFetchRequestReplicaState(w: Writer, key: Key, m: FetchRequestReplicaStateInit): void {
  w.enterStruct(key, m);
  const { replicaId = -1, replicaEpoch = MINUS_ONE, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ReplicaId !== undefined || raw.replica_id !== undefined) checkSpelling(w, m, "replicaId");
  if (raw.ReplicaEpoch !== undefined || raw.replica_epoch !== undefined) {
    checkSpelling(w, m, "replicaEpoch");
  }
  let p = w.reserve(12);
  p = putInt32(w, p, "replicaId", replicaId);
  putInt64(w, p, "replicaEpoch", replicaEpoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeFetchRequestPartitionList(
  w: Writer,
  list: readonly FetchRequestPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partition,
      currentLeaderEpoch = -1,
      fetchOffset,
      lastFetchedEpoch = -1,
      logStartOffset = MINUS_ONE,
      partitionMaxBytes,
      replicaDirectoryId = ZERO_UUID,
      highWatermark = 9223372036854775807n,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.CurrentLeaderEpoch !== undefined || raw.current_leader_epoch !== undefined) {
      checkSpelling(w, m, "currentLeaderEpoch");
    }
    if (raw.LastFetchedEpoch !== undefined || raw.last_fetched_epoch !== undefined) {
      checkSpelling(w, m, "lastFetchedEpoch");
    }
    if (raw.LogStartOffset !== undefined || raw.log_start_offset !== undefined) {
      checkSpelling(w, m, "logStartOffset");
    }
    if (raw.ReplicaDirectoryId !== undefined || raw.replica_directory_id !== undefined) {
      checkSpelling(w, m, "replicaDirectoryId");
    }
    if (raw.HighWatermark !== undefined || raw.high_watermark !== undefined) {
      checkSpelling(w, m, "highWatermark");
    }
    let p = w.reserve(32);
    p = putInt32(w, p, "partition", partition);
    if (version >= 9) p = putInt32(w, p, "currentLeaderEpoch", currentLeaderEpoch);
    p = putInt64(w, p, "fetchOffset", fetchOffset);
    if (version >= 12) p = putInt32(w, p, "lastFetchedEpoch", lastFetchedEpoch);
    else requireDefault(w, "lastFetchedEpoch", lastFetchedEpoch === -1, "12+");
    if (version >= 5) p = putInt64(w, p, "logStartOffset", logStartOffset);
    p = putInt32(w, p, "partitionMaxBytes", partitionMaxBytes);
    w.position = p;
    if (flexible) {
      const hasReplicaDirectoryId = version >= 17 && replicaDirectoryId !== ZERO_UUID;
      const hasHighWatermark = version >= 18 && highWatermark !== 9223372036854775807n;
      let unknown = writeTagCount(
        w,
        unknownTaggedFields,
        (hasReplicaDirectoryId ? 1 : 0) + (hasHighWatermark ? 1 : 0),
      );
      if (version >= 17) unknown = writeTagsBefore(w, unknown, 0);
      if (hasReplicaDirectoryId) {
        const p = startTag(w, 0);
        writeUuid(w, "replicaDirectoryId", replicaDirectoryId);
        endTag(w, p);
      }
      if (version >= 18) unknown = writeTagsBefore(w, unknown, 1);
      if (hasHighWatermark) {
        const p = startTag(w, 1);
        writeInt64(w, "highWatermark", highWatermark);
        endTag(w, p);
      }
      writeTagsBefore(w, unknown);
    } else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchRequestTopicList(
  w: Writer,
  list: readonly FetchRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Topic !== undefined) checkSpelling(w, m, "topic");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 12) writeString(w, "topic", topic, flexible);
    if (version >= 13) writeUuid(w, "topicId", topicId);
    writeFetchRequestPartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchRequestForgottenTopicList(
  w: Writer,
  list: readonly FetchRequestForgottenTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Topic !== undefined) checkSpelling(w, m, "topic");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 12) writeString(w, "topic", topic, flexible);
    if (version >= 13) writeUuid(w, "topicId", topicId);
    writeInt32s(w, "partitions", partitions, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchRequest(w: Writer, m: FetchRequestInit, version: number): void {
  const flexible = version >= 12;
  const {
    clusterId = null,
    replicaId = -1,
    replicaState = newFetchRequestReplicaState(),
    maxWaitMs,
    minBytes,
    maxBytes = 2147483647,
    isolationLevel = 0,
    sessionId = 0,
    sessionEpoch = -1,
    topics,
    forgottenTopicsData = EMPTY,
    rackId = "",
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ClusterId !== undefined || raw.cluster_id !== undefined) checkSpelling(w, m, "clusterId");
  if (raw.ReplicaId !== undefined || raw.replica_id !== undefined) checkSpelling(w, m, "replicaId");
  if (raw.ReplicaState !== undefined || raw.replica_state !== undefined) {
    checkSpelling(w, m, "replicaState");
  }
  if (raw.MaxBytes !== undefined || raw.max_bytes !== undefined) checkSpelling(w, m, "maxBytes");
  if (raw.IsolationLevel !== undefined || raw.isolation_level !== undefined) {
    checkSpelling(w, m, "isolationLevel");
  }
  if (raw.SessionId !== undefined || raw.session_id !== undefined) checkSpelling(w, m, "sessionId");
  if (raw.SessionEpoch !== undefined || raw.session_epoch !== undefined) {
    checkSpelling(w, m, "sessionEpoch");
  }
  if (raw.ForgottenTopicsData !== undefined || raw.forgotten_topics_data !== undefined) {
    checkSpelling(w, m, "forgottenTopicsData");
  }
  if (raw.RackId !== undefined || raw.rack_id !== undefined) checkSpelling(w, m, "rackId");
  if (version >= 15) requireDefault(w, "replicaId", replicaId === -1, "0-14");
  else writeInt32(w, "replicaId", replicaId);
  if (version <= 14) {
    requireDefault(w, "replicaState", isDefaultFetchRequestReplicaState(replicaState), "15+");
  }
  let p = w.reserve(8);
  p = putInt32(w, p, "maxWaitMs", maxWaitMs);
  putInt32(w, p, "minBytes", minBytes);
  if (version >= 3) writeInt32(w, "maxBytes", maxBytes);
  if (version >= 4) writeInt8(w, "isolationLevel", isolationLevel);
  if (version >= 7) writeInt32(w, "sessionId", sessionId);
  if (version >= 7) writeInt32(w, "sessionEpoch", sessionEpoch);
  writeFetchRequestTopicList(w, topics, writeCount(w, "topics", topics, flexible), version);
  if (version >= 7) {
    writeFetchRequestForgottenTopicList(
      w,
      forgottenTopicsData,
      writeCount(w, "forgottenTopicsData", forgottenTopicsData, flexible),
      version,
    );
  }
  else requireDefault(w, "forgottenTopicsData", isEmptyList(forgottenTopicsData), "7+");
  if (version >= 11) writeString(w, "rackId", rackId, flexible);
  if (flexible) {
    const hasClusterId = clusterId !== null;
    const hasReplicaState = version >= 15 && !isDefaultFetchRequestReplicaState(replicaState);
    let unknown = writeTagCount(
      w,
      unknownTaggedFields,
      (hasClusterId ? 1 : 0) + (hasReplicaState ? 1 : 0),
    );
    unknown = writeTagsBefore(w, unknown, 0);
    if (hasClusterId) {
      const p = startTag(w, 0);
      writeNullableString(w, "clusterId", clusterId, flexible);
      endTag(w, p);
    }
    if (version >= 15) unknown = writeTagsBefore(w, unknown, 1);
    if (hasReplicaState) {
      const p = startTag(w, 1);
      writeFetchRequestReplicaState(w, "replicaState", replicaState);
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
  } else requireNoTags(w, unknownTaggedFields);
}

function newFetchRequestReplicaState(): FetchRequestReplicaState {
  return {
    replicaId: -1,
    replicaEpoch: MINUS_ONE,
  };
}

/**
 * Decodes a FetchResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 18.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeFetchResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): FetchResponse {
  return runDecode("FetchResponse", 0, 18, readFetchResponse, body, version, options);
}

/**
 * Encodes a FetchResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 18.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeFetchResponse(message: FetchResponseInit, version: number): Bytes {
  return runEncode("FetchResponse", 0, 18, writeFetchResponse, message, version);
}

/** The codec of FetchResponse, for registries and tracing. */
export const FetchResponseCodec: MessageCodec<FetchResponse, FetchResponseInit> = {
  name: "FetchResponse",
  type: "response",
  module: "clients",
  apiKey: 1,
  minVersion: 0,
  maxVersion: 18,
  flexibleFrom: 12,
  decode: decodeFetchResponse,
  encode: encodeFetchResponse,
};

/** A struct in FetchResponse, versions 12-18. */
export interface FetchResponseEpochEndOffset {
  /**
   * The latest epoch in the leader's log that is not greater than `lastFetchedEpoch`, or -1 if the
   * logs have not diverged.
   *
   * Type int32, versions 12+, default -1.
   *
   * @generated from FetchResponse.json EpochEndOffset.Epoch
   */
  epoch: number;
  /**
   * The offset at which `epoch` ends in the leader's log, exclusive, or -1 if the logs have not
   * diverged. The follower must discard at least everything from this offset on.
   *
   * Type int64, versions 12+, default -1.
   *
   * @generated from FetchResponse.json EpochEndOffset.EndOffset
   */
  endOffset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponseEpochEndOffset. Omitted fields get their default value.
 */
export interface FetchResponseEpochEndOffsetInit {
  /**
   * The latest epoch in the leader's log that is not greater than `lastFetchedEpoch`, or -1 if the
   * logs have not diverged.
   *
   * Type int32, versions 12+, default -1.
   * See {@linkcode FetchResponseEpochEndOffset.epoch}.
   */
  epoch?: number | undefined;
  /**
   * The offset at which `epoch` ends in the leader's log, exclusive, or -1 if the logs have not
   * diverged. The follower must discard at least everything from this offset on.
   *
   * Type int64, versions 12+, default -1.
   * See {@linkcode FetchResponseEpochEndOffset.endOffset}.
   */
  endOffset?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 12-18. */
export interface FetchResponseLeaderIdAndEpoch {
  /**
   * The node ID of the leader to fetch from instead, or -1 if none is known. From version 16, its
   * address is in `nodeEndpoints`.
   *
   * Type int32, versions 12+, default -1, entity type brokerId.
   *
   * @generated from FetchResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * The epoch of that leader, or -1 if unknown. A client should switch only if this is newer than
   * the epoch in its own metadata.
   *
   * Type int32, versions 12+, default -1.
   *
   * @generated from FetchResponse.json LeaderIdAndEpoch.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponseLeaderIdAndEpoch. Omitted fields get their default value.
 */
export interface FetchResponseLeaderIdAndEpochInit {
  /**
   * The node ID of the leader to fetch from instead, or -1 if none is known. From version 16, its
   * address is in `nodeEndpoints`.
   *
   * Type int32, versions 12+, default -1, entity type brokerId.
   * See {@linkcode FetchResponseLeaderIdAndEpoch.leaderId}.
   */
  leaderId?: number | undefined;
  /**
   * The epoch of that leader, or -1 if unknown. A client should switch only if this is newer than
   * the epoch in its own metadata.
   *
   * Type int32, versions 12+, default -1.
   * See {@linkcode FetchResponseLeaderIdAndEpoch.leaderEpoch}.
   */
  leaderEpoch?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 12-18. */
export interface FetchResponseSnapshotId {
  /**
   * The offset after the last record that the snapshot covers, where fetching resumes. It is -1 if
   * no snapshot is needed.
   *
   * Type int64, versions 0+, default -1.
   *
   * @generated from FetchResponse.json SnapshotId.EndOffset
   */
  endOffset: bigint;
  /**
   * The leader epoch of the last record that the snapshot covers, or -1 if no snapshot is needed.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from FetchResponse.json SnapshotId.Epoch
   */
  epoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding FetchResponseSnapshotId. Omitted fields get their default value. */
export interface FetchResponseSnapshotIdInit {
  /**
   * The offset after the last record that the snapshot covers, where fetching resumes. It is -1 if
   * no snapshot is needed.
   *
   * Type int64, versions 0+, default -1.
   * See {@linkcode FetchResponseSnapshotId.endOffset}.
   */
  endOffset?: bigint | undefined;
  /**
   * The leader epoch of the last record that the snapshot covers, or -1 if no snapshot is needed.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode FetchResponseSnapshotId.epoch}.
   */
  epoch?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 4-18. */
export interface FetchResponseAbortedTransaction {
  /**
   * The producer whose transaction was aborted. Drop its transactional batches from `firstOffset`
   * up to its next abort marker.
   *
   * Type int64, versions 4+, entity type producerId.
   *
   * @generated from FetchResponse.json AbortedTransaction.ProducerId
   */
  producerId: bigint;
  /**
   * Where the aborted transaction starts in this partition. It can be lower than the offset that
   * was fetched.
   *
   * Type int64, versions 4+.
   *
   * @generated from FetchResponse.json AbortedTransaction.FirstOffset
   */
  firstOffset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponseAbortedTransaction. Omitted fields get their default value.
 */
export interface FetchResponseAbortedTransactionInit {
  /**
   * The producer whose transaction was aborted. Drop its transactional batches from `firstOffset`
   * up to its next abort marker.
   *
   * Type int64, versions 4+, entity type producerId.
   * See {@linkcode FetchResponseAbortedTransaction.producerId}.
   */
  producerId: bigint;
  /**
   * Where the aborted transaction starts in this partition. It can be lower than the offset that
   * was fetched.
   *
   * Type int64, versions 4+.
   * See {@linkcode FetchResponseAbortedTransaction.firstOffset}.
   */
  firstOffset: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 0-18. */
export interface FetchResponsePartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from FetchResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 on success. Errors include OFFSET_OUT_OF_RANGE (1), NOT_LEADER_OR_FOLLOWER (6),
   * TOPIC_AUTHORIZATION_FAILED (29), FENCED_LEADER_EPOCH (74), UNKNOWN_LEADER_EPOCH (75) and
   * UNKNOWN_TOPIC_ID (100).
   *
   * Type int16, versions 0+.
   *
   * @generated from FetchResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * The offset after the last record that all in-sync replicas have, or -1 if unknown. Consumers
   * can read only below it, and their lag under READ_UNCOMMITTED is the distance to it.
   *
   * Type int64, versions 0+.
   *
   * @generated from FetchResponse.json PartitionData.HighWatermark
   */
  highWatermark: bigint;
  /**
   * The first offset of the earliest open transaction, or the high watermark if that is lower or no
   * transaction is open. READ_COMMITTED consumers can read only below it. It is -1 if unknown.
   *
   * Type int64, versions 4+, default -1, ignorable.
   *
   * @generated from FetchResponse.json PartitionData.LastStableOffset
   */
  lastStableOffset: bigint;
  /**
   * The earliest offset that can still be fetched, or -1 if unknown. Retention and DeleteRecords
   * advance it.
   *
   * Type int64, versions 5+, default -1, ignorable.
   *
   * @generated from FetchResponse.json PartitionData.LogStartOffset
   */
  logStartOffset: bigint;
  /**
   * Set instead of records if `lastFetchedEpoch` and `fetchOffset` do not match the leader's log.
   * The follower truncates its log accordingly and fetches again.
   *
   * Type EpochEndOffset, versions 12+, tag 0 in 12+.
   *
   * @generated from FetchResponse.json PartitionData.DivergingEpoch
   */
  divergingEpoch: FetchResponseEpochEndOffset;
  /**
   * The leader that the responding node knows of. KRaft nodes find their leader by it. From version
   * 16, brokers set it with NOT_LEADER_OR_FOLLOWER (6) and FENCED_LEADER_EPOCH (74) to redirect the
   * client (KIP-951).
   *
   * Type LeaderIdAndEpoch, versions 12+, tag 1 in 12+.
   *
   * @generated from FetchResponse.json PartitionData.CurrentLeader
   */
  currentLeader: FetchResponseLeaderIdAndEpoch;
  /**
   * Set by a KRaft leader if the follower must load a snapshot, typically because the log no longer
   * contains `fetchOffset`. The follower downloads it with FetchSnapshot (KIP-630).
   *
   * Type SnapshotId, versions 12+, tag 2 in 12+.
   *
   * @generated from FetchResponse.json PartitionData.SnapshotId
   */
  snapshotId: FetchResponseSnapshotId;
  /**
   * For a READ_COMMITTED fetch, the aborted transactions that overlap the returned range, and
   * possibly some later ones; otherwise null or empty. Their records are still in `records`, and
   * the consumer must drop them.
   *
   * Type []AbortedTransaction, versions 4+, nullable in 4+, ignorable.
   *
   * @generated from FetchResponse.json PartitionData.AbortedTransactions
   */
  abortedTransactions: readonly FetchResponseAbortedTransaction[] | null;
  /**
   * The node ID of the follower that the consumer should fetch this partition from instead, or -1
   * to stay with this broker (KIP-392). If it is set, no records are returned.
   *
   * Type int32, versions 11+, default -1, entity type brokerId.
   *
   * @generated from FetchResponse.json PartitionData.PreferredReadReplica
   */
  preferredReadReplica: number;
  /**
   * The record batches as they are stored, including control batches, or empty or null if there are
   * none. Skip records below `fetchOffset` in the first batch, and ignore a last batch that the
   * size limit cut short.
   *
   * Type records, versions 0+, nullable in 0+.
   *
   * @generated from FetchResponse.json PartitionData.Records
   */
  records: Uint8Array | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponsePartitionData. Omitted fields get their default value.
 */
export interface FetchResponsePartitionDataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode FetchResponsePartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 on success. Errors include OFFSET_OUT_OF_RANGE (1), NOT_LEADER_OR_FOLLOWER (6),
   * TOPIC_AUTHORIZATION_FAILED (29), FENCED_LEADER_EPOCH (74), UNKNOWN_LEADER_EPOCH (75) and
   * UNKNOWN_TOPIC_ID (100).
   *
   * Type int16, versions 0+.
   * See {@linkcode FetchResponsePartitionData.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The offset after the last record that all in-sync replicas have, or -1 if unknown. Consumers
   * can read only below it, and their lag under READ_UNCOMMITTED is the distance to it.
   *
   * Type int64, versions 0+.
   * See {@linkcode FetchResponsePartitionData.highWatermark}.
   */
  highWatermark: bigint;
  /**
   * The first offset of the earliest open transaction, or the high watermark if that is lower or no
   * transaction is open. READ_COMMITTED consumers can read only below it. It is -1 if unknown.
   *
   * Type int64, versions 4+, default -1, ignorable.
   * See {@linkcode FetchResponsePartitionData.lastStableOffset}.
   */
  lastStableOffset?: bigint | undefined;
  /**
   * The earliest offset that can still be fetched, or -1 if unknown. Retention and DeleteRecords
   * advance it.
   *
   * Type int64, versions 5+, default -1, ignorable.
   * See {@linkcode FetchResponsePartitionData.logStartOffset}.
   */
  logStartOffset?: bigint | undefined;
  /**
   * Set instead of records if `lastFetchedEpoch` and `fetchOffset` do not match the leader's log.
   * The follower truncates its log accordingly and fetches again.
   *
   * Type EpochEndOffset, versions 12+, tag 0 in 12+.
   * See {@linkcode FetchResponsePartitionData.divergingEpoch}.
   */
  divergingEpoch?: FetchResponseEpochEndOffsetInit | undefined;
  /**
   * The leader that the responding node knows of. KRaft nodes find their leader by it. From version
   * 16, brokers set it with NOT_LEADER_OR_FOLLOWER (6) and FENCED_LEADER_EPOCH (74) to redirect the
   * client (KIP-951).
   *
   * Type LeaderIdAndEpoch, versions 12+, tag 1 in 12+.
   * See {@linkcode FetchResponsePartitionData.currentLeader}.
   */
  currentLeader?: FetchResponseLeaderIdAndEpochInit | undefined;
  /**
   * Set by a KRaft leader if the follower must load a snapshot, typically because the log no longer
   * contains `fetchOffset`. The follower downloads it with FetchSnapshot (KIP-630).
   *
   * Type SnapshotId, versions 12+, tag 2 in 12+.
   * See {@linkcode FetchResponsePartitionData.snapshotId}.
   */
  snapshotId?: FetchResponseSnapshotIdInit | undefined;
  /**
   * For a READ_COMMITTED fetch, the aborted transactions that overlap the returned range, and
   * possibly some later ones; otherwise null or empty. Their records are still in `records`, and
   * the consumer must drop them.
   *
   * Type []AbortedTransaction, versions 4+, nullable in 4+, ignorable.
   * See {@linkcode FetchResponsePartitionData.abortedTransactions}.
   */
  abortedTransactions?: readonly FetchResponseAbortedTransactionInit[] | null | undefined;
  /**
   * The node ID of the follower that the consumer should fetch this partition from instead, or -1
   * to stay with this broker (KIP-392). If it is set, no records are returned.
   *
   * Type int32, versions 11+, default -1, entity type brokerId.
   * See {@linkcode FetchResponsePartitionData.preferredReadReplica}.
   */
  preferredReadReplica?: number | undefined;
  /**
   * The record batches as they are stored, including control batches, or empty or null if there are
   * none. Skip records below `fetchOffset` in the first batch, and ignore a last batch that the
   * size limit cut short.
   *
   * Type records, versions 0+, nullable in 0+.
   * See {@linkcode FetchResponsePartitionData.records}.
   */
  records: Uint8Array | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 0-18. */
export interface FetchResponseFetchableTopicResponse {
  /**
   * The name of the topic that was read. From version 13, `topicId` replaces it, and the client
   * must map that to a name itself.
   *
   * Type string, versions 0-12, ignorable, entity type topicName.
   *
   * @generated from FetchResponse.json FetchableTopicResponse.Topic
   */
  topic: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 13+, ignorable.
   *
   * @generated from FetchResponse.json FetchableTopicResponse.TopicId
   */
  topicId: string;
  /**
   * The records and offsets of each partition, or its error. An entry can have no records even
   * though more are available, if earlier partitions used up `maxBytes`.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from FetchResponse.json FetchableTopicResponse.Partitions
   */
  partitions: readonly FetchResponsePartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponseFetchableTopicResponse. Omitted fields get their default value.
 */
export interface FetchResponseFetchableTopicResponseInit {
  /**
   * The name of the topic that was read. From version 13, `topicId` replaces it, and the client
   * must map that to a name itself.
   *
   * Type string, versions 0-12, ignorable, entity type topicName.
   * See {@linkcode FetchResponseFetchableTopicResponse.topic}.
   */
  topic?: string | undefined;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 13+, ignorable.
   * See {@linkcode FetchResponseFetchableTopicResponse.topicId}.
   */
  topicId?: string | undefined;
  /**
   * The records and offsets of each partition, or its error. An entry can have no records even
   * though more are available, if earlier partitions used up `maxBytes`.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode FetchResponseFetchableTopicResponse.partitions}.
   */
  partitions: readonly FetchResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 16-18. */
export interface FetchResponseNodeEndpoint {
  /**
   * The ID by which `currentLeader.leaderId` refers to this node.
   *
   * Type int32, versions 16+, entity type brokerId.
   *
   * @generated from FetchResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 16+.
   *
   * @generated from FetchResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 16+.
   *
   * @generated from FetchResponse.json NodeEndpoint.Port
   */
  port: number;
  /**
   * The node's `broker.rack` config, or null if it is not set.
   *
   * Type string, versions 16+, nullable in 16+, default null.
   *
   * @generated from FetchResponse.json NodeEndpoint.Rack
   */
  rack: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponseNodeEndpoint. Omitted fields get their default value.
 */
export interface FetchResponseNodeEndpointInit {
  /**
   * The ID by which `currentLeader.leaderId` refers to this node.
   *
   * Type int32, versions 16+, entity type brokerId.
   * See {@linkcode FetchResponseNodeEndpoint.nodeId}.
   */
  nodeId: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 16+.
   * See {@linkcode FetchResponseNodeEndpoint.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 16+.
   * See {@linkcode FetchResponseNodeEndpoint.port}.
   */
  port: number;
  /**
   * The node's `broker.rack` config, or null if it is not set.
   *
   * Type string, versions 16+, nullable in 16+, default null.
   * See {@linkcode FetchResponseNodeEndpoint.rack}.
   */
  rack?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns record batches and the current offsets of each partition. After OFFSET_OUT_OF_RANGE
 * (1), a consumer resets its position according to `auto.offset.reset`, unless it was reading
 * from a follower, in which case it tries the leader first. After NOT_LEADER_OR_FOLLOWER (6) or
 * FENCED_LEADER_EPOCH (74), it finds the new leader, and after a session error it sends a full
 * fetch.
 *
 * A response with API key 1. Versions: 0-18. Flexible versions: 12+.
 */
export interface FetchResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   *
   * @generated from FetchResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error for the whole request, or 0. After FETCH_SESSION_ID_NOT_FOUND (70),
   * INVALID_FETCH_SESSION_EPOCH (71) or FETCH_SESSION_TOPIC_ID_ERROR (106), start a new session
   * with a full fetch.
   *
   * Type int16, versions 7+, ignorable.
   *
   * @generated from FetchResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The fetch session to use in the next request (KIP-227). It is 0 if none was requested, the
   * broker's cache is full or a full fetch was throttled, and the next fetch must then be a full
   * one.
   *
   * Type int32, versions 7+, default 0.
   *
   * @generated from FetchResponse.json SessionId
   */
  sessionId: number;
  /**
   * The results, grouped by topic; a topic can appear more than once. An incremental response omits
   * partitions that have no records, no error and no change to their offsets. It is empty if the
   * fetch was throttled.
   *
   * Type []FetchableTopicResponse, versions 0+.
   *
   * @generated from FetchResponse.json Responses
   */
  responses: readonly FetchResponseFetchableTopicResponse[];
  /**
   * The addresses of the nodes that `currentLeader` fields refer to, so that the client can reach a
   * new leader without a Metadata request (KIP-951).
   *
   * Type []NodeEndpoint, versions 16+, tag 0 in 16+.
   *
   * @generated from FetchResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly FetchResponseNodeEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns record batches and the current offsets of each partition. After OFFSET_OUT_OF_RANGE
 * (1), a consumer resets its position according to `auto.offset.reset`, unless it was reading
 * from a follower, in which case it tries the leader first. After NOT_LEADER_OR_FOLLOWER (6) or
 * FENCED_LEADER_EPOCH (74), it finds the new leader, and after a session error it sends a full
 * fetch.
 *
 * The input for encoding FetchResponse. Omitted fields get their default value.
 */
export interface FetchResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   * See {@linkcode FetchResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error for the whole request, or 0. After FETCH_SESSION_ID_NOT_FOUND (70),
   * INVALID_FETCH_SESSION_EPOCH (71) or FETCH_SESSION_TOPIC_ID_ERROR (106), start a new session
   * with a full fetch.
   *
   * Type int16, versions 7+, ignorable.
   * See {@linkcode FetchResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The fetch session to use in the next request (KIP-227). It is 0 if none was requested, the
   * broker's cache is full or a full fetch was throttled, and the next fetch must then be a full
   * one.
   *
   * Type int32, versions 7+, default 0.
   * See {@linkcode FetchResponse.sessionId}.
   */
  sessionId?: number | undefined;
  /**
   * The results, grouped by topic; a topic can appear more than once. An incremental response omits
   * partitions that have no records, no error and no change to their offsets. It is empty if the
   * fetch was throttled.
   *
   * Type []FetchableTopicResponse, versions 0+.
   * See {@linkcode FetchResponse.responses}.
   */
  responses: readonly FetchResponseFetchableTopicResponseInit[];
  /**
   * The addresses of the nodes that `currentLeader` fields refer to, so that the client can reach a
   * new leader without a Metadata request (KIP-951).
   *
   * Type []NodeEndpoint, versions 16+, tag 0 in 16+.
   * See {@linkcode FetchResponse.nodeEndpoints}.
   */
  nodeEndpoints?: readonly FetchResponseNodeEndpointInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readFetchResponseEpochEndOffset(r: Reader, key: Key): FetchResponseEpochEndOffset {
  r.down(key);
  const m: FetchResponseEpochEndOffset = {
    epoch: readInt32(r, "epoch"),
    endOffset: readInt64(r, "endOffset"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readFetchResponseLeaderIdAndEpoch(r: Reader, key: Key): FetchResponseLeaderIdAndEpoch {
  r.down(key);
  const m: FetchResponseLeaderIdAndEpoch = {
    leaderId: readInt32(r, "leaderId"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readFetchResponseSnapshotId(r: Reader, key: Key): FetchResponseSnapshotId {
  r.down(key);
  const m: FetchResponseSnapshotId = {
    endOffset: readInt64(r, "endOffset"),
    epoch: readInt32(r, "epoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readFetchResponseAbortedTransactionList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchResponseAbortedTransaction[] {
  const flexible = version >= 12;
  const list = allocateList<FetchResponseAbortedTransaction>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchResponseAbortedTransaction = {
      producerId: readInt64(r, "producerId"),
      firstOffset: readInt64(r, "firstOffset"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchResponsePartitionDataTag(
  r: Reader,
  m: FetchResponsePartitionData,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.divergingEpoch = readFetchResponseEpochEndOffset(r, "divergingEpoch");
      return true;
    case 1:
      m.currentLeader = readFetchResponseLeaderIdAndEpoch(r, "currentLeader");
      return true;
    case 2:
      m.snapshotId = readFetchResponseSnapshotId(r, "snapshotId");
      return true;
  }
  return false;
}

function readFetchResponsePartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchResponsePartitionData[] {
  const flexible = version >= 12;
  const list = allocateList<FetchResponsePartitionData>(r, n, 240);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchResponsePartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      highWatermark: readInt64(r, "highWatermark"),
      lastStableOffset: version >= 4 ? readInt64(r, "lastStableOffset") : MINUS_ONE,
      logStartOffset: version >= 5 ? readInt64(r, "logStartOffset") : MINUS_ONE,
      divergingEpoch: { epoch: -1, endOffset: MINUS_ONE },
      currentLeader: { leaderId: -1, leaderEpoch: -1 },
      snapshotId: { endOffset: MINUS_ONE, epoch: -1 },
      abortedTransactions: version >= 4 ? readFetchResponseAbortedTransactionList(
        r,
        readNullableCount(r, "abortedTransactions", flexible, version >= 12 ? 17 : 16),
        version,
      )
        : EMPTY,
      preferredReadReplica: version >= 11 ? readInt32(r, "preferredReadReplica") : -1,
      records: readNullableBytes(r, "records", flexible, "records"),
    };
    if (flexible) readTags(r, m, readFetchResponsePartitionDataTag);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchResponseFetchableTopicResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchResponseFetchableTopicResponse[] {
  const flexible = version >= 12;
  const list = allocateList<FetchResponseFetchableTopicResponse>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchResponseFetchableTopicResponse = {
      topic: version >= 13 ? "" : readString(r, "topic", flexible, decodeCachedText),
      topicId: version >= 13 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readFetchResponsePartitionDataList(
        r,
        readCount(
          r,
          "partitions",
          flexible,
          version >= 12 ? 37 : version >= 11 ? 42 : version >= 5 ? 38 : version >= 4 ? 30 : 18,
        ),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchResponseNodeEndpointList(
  r: Reader,
  n: number,
): readonly FetchResponseNodeEndpoint[] {
  const list = allocateList<FetchResponseNodeEndpoint>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchResponseNodeEndpoint = {
      nodeId: readInt32(r, "nodeId"),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readInt32(r, "port"),
      rack: readNullableString(r, "rack", COMPACT, decodeCachedText),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchResponseTag(r: Reader, m: FetchResponse, tag: number, version: number): boolean {
  switch (tag) {
    case 0:
      if (version <= 15) return false;
      m.nodeEndpoints = readFetchResponseNodeEndpointList(
        r,
        readCount(r, "nodeEndpoints", COMPACT, 11),
      );
      return true;
  }
  return false;
}

function readFetchResponse(r: Reader, version: number): FetchResponse {
  const flexible = version >= 12;
  const m: FetchResponse = {
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    errorCode: version >= 7 ? readInt16(r, "errorCode") : 0,
    sessionId: version >= 7 ? readInt32(r, "sessionId") : 0,
    responses: readFetchResponseFetchableTopicResponseList(
      r,
      readCount(r, "responses", flexible, version >= 13 ? 18 : version >= 12 ? 3 : 6),
      version,
    ),
    nodeEndpoints: EMPTY,
  };
  if (flexible) readTags(r, m, readFetchResponseTag, version);
  return m;
}

function isDefaultFetchResponseEpochEndOffset(m: FetchResponseEpochEndOffsetInit | null): boolean {
  if (!isStruct(m)) return false;
  const { epoch = -1, endOffset = MINUS_ONE, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Epoch !== undefined) {
    if (findMisspelling(m, "epoch")) return false;
  }
  if (raw.EndOffset !== undefined || raw.end_offset !== undefined) {
    if (findMisspelling(m, "endOffset")) return false;
  }
  return epoch === -1 && endOffset === MINUS_ONE && hasNoTags(unknownTaggedFields);
}

function writeFetchResponseEpochEndOffset(
  w: Writer,
  key: Key,
  m: FetchResponseEpochEndOffsetInit,
): void {
  w.enterStruct(key, m);
  const { epoch = -1, endOffset = MINUS_ONE, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Epoch !== undefined) checkSpelling(w, m, "epoch");
  if (raw.EndOffset !== undefined || raw.end_offset !== undefined) checkSpelling(w, m, "endOffset");
  let p = w.reserve(12);
  p = putInt32(w, p, "epoch", epoch);
  putInt64(w, p, "endOffset", endOffset);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function isDefaultFetchResponseLeaderIdAndEpoch(
  m: FetchResponseLeaderIdAndEpochInit | null,
): boolean {
  if (!isStruct(m)) return false;
  const { leaderId = -1, leaderEpoch = -1, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.LeaderId !== undefined || raw.leader_id !== undefined) {
    if (findMisspelling(m, "leaderId")) return false;
  }
  if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
    if (findMisspelling(m, "leaderEpoch")) return false;
  }
  return leaderId === -1 && leaderEpoch === -1 && hasNoTags(unknownTaggedFields);
}

function writeFetchResponseLeaderIdAndEpoch(
  w: Writer,
  key: Key,
  m: FetchResponseLeaderIdAndEpochInit,
): void {
  w.enterStruct(key, m);
  const { leaderId = -1, leaderEpoch = -1, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.LeaderId !== undefined || raw.leader_id !== undefined) checkSpelling(w, m, "leaderId");
  if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
    checkSpelling(w, m, "leaderEpoch");
  }
  let p = w.reserve(8);
  p = putInt32(w, p, "leaderId", leaderId);
  putInt32(w, p, "leaderEpoch", leaderEpoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function isDefaultFetchResponseSnapshotId(m: FetchResponseSnapshotIdInit | null): boolean {
  if (!isStruct(m)) return false;
  const { endOffset = MINUS_ONE, epoch = -1, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.EndOffset !== undefined || raw.end_offset !== undefined) {
    if (findMisspelling(m, "endOffset")) return false;
  }
  if (raw.Epoch !== undefined) {
    if (findMisspelling(m, "epoch")) return false;
  }
  return endOffset === MINUS_ONE && epoch === -1 && hasNoTags(unknownTaggedFields);
}

function writeFetchResponseSnapshotId(w: Writer, key: Key, m: FetchResponseSnapshotIdInit): void {
  w.enterStruct(key, m);
  const { endOffset = MINUS_ONE, epoch = -1, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.EndOffset !== undefined || raw.end_offset !== undefined) checkSpelling(w, m, "endOffset");
  if (raw.Epoch !== undefined) checkSpelling(w, m, "epoch");
  let p = w.reserve(12);
  p = putInt64(w, p, "endOffset", endOffset);
  putInt32(w, p, "epoch", epoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeFetchResponseAbortedTransactionList(
  w: Writer,
  list: readonly FetchResponseAbortedTransactionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { producerId, firstOffset, unknownTaggedFields } = m;
    let p = w.reserve(16);
    p = putInt64(w, p, "producerId", producerId);
    putInt64(w, p, "firstOffset", firstOffset);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchResponsePartitionDataList(
  w: Writer,
  list: readonly FetchResponsePartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      errorCode = 0,
      highWatermark,
      lastStableOffset = MINUS_ONE,
      logStartOffset = MINUS_ONE,
      divergingEpoch = newFetchResponseEpochEndOffset(),
      currentLeader = newFetchResponseLeaderIdAndEpoch(),
      snapshotId = newFetchResponseSnapshotId(),
      abortedTransactions = EMPTY,
      preferredReadReplica = -1,
      records,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.LastStableOffset !== undefined || raw.last_stable_offset !== undefined) {
      checkSpelling(w, m, "lastStableOffset");
    }
    if (raw.LogStartOffset !== undefined || raw.log_start_offset !== undefined) {
      checkSpelling(w, m, "logStartOffset");
    }
    if (raw.DivergingEpoch !== undefined || raw.diverging_epoch !== undefined) {
      checkSpelling(w, m, "divergingEpoch");
    }
    if (raw.CurrentLeader !== undefined || raw.current_leader !== undefined) {
      checkSpelling(w, m, "currentLeader");
    }
    if (raw.SnapshotId !== undefined || raw.snapshot_id !== undefined) {
      checkSpelling(w, m, "snapshotId");
    }
    if (raw.AbortedTransactions !== undefined || raw.aborted_transactions !== undefined) {
      checkSpelling(w, m, "abortedTransactions");
    }
    if (raw.PreferredReadReplica !== undefined || raw.preferred_read_replica !== undefined) {
      checkSpelling(w, m, "preferredReadReplica");
    }
    let p = w.reserve(30);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt16(w, p, "errorCode", errorCode);
    p = putInt64(w, p, "highWatermark", highWatermark);
    if (version >= 4) p = putInt64(w, p, "lastStableOffset", lastStableOffset);
    if (version >= 5) p = putInt64(w, p, "logStartOffset", logStartOffset);
    w.position = p;
    if (version <= 11) {
      requireDefault(
        w,
        "divergingEpoch",
        isDefaultFetchResponseEpochEndOffset(divergingEpoch),
        "12+",
      );
    }
    if (version <= 11) {
      requireDefault(
        w,
        "currentLeader",
        isDefaultFetchResponseLeaderIdAndEpoch(currentLeader),
        "12+",
      );
    }
    if (version <= 11) {
      requireDefault(w, "snapshotId", isDefaultFetchResponseSnapshotId(snapshotId), "12+");
    }
    if (version >= 4) {
      writeFetchResponseAbortedTransactionList(
        w,
        abortedTransactions,
        writeNullableCount(w, "abortedTransactions", abortedTransactions, flexible),
        version,
      );
    }
    if (version >= 11) writeInt32(w, "preferredReadReplica", preferredReadReplica);
    else requireDefault(w, "preferredReadReplica", preferredReadReplica === -1, "11+");
    writeNullableRecords(w, "records", records, flexible);
    if (flexible) {
      const hasDivergingEpoch = !isDefaultFetchResponseEpochEndOffset(divergingEpoch);
      const hasCurrentLeader = !isDefaultFetchResponseLeaderIdAndEpoch(currentLeader);
      const hasSnapshotId = !isDefaultFetchResponseSnapshotId(snapshotId);
      let unknown = writeTagCount(
        w,
        unknownTaggedFields,
        (hasDivergingEpoch ? 1 : 0) + (hasCurrentLeader ? 1 : 0) + (hasSnapshotId ? 1 : 0),
      );
      unknown = writeTagsBefore(w, unknown, 0);
      if (hasDivergingEpoch) {
        const p = startTag(w, 0);
        writeFetchResponseEpochEndOffset(w, "divergingEpoch", divergingEpoch);
        endTag(w, p);
      }
      unknown = writeTagsBefore(w, unknown, 1);
      if (hasCurrentLeader) {
        const p = startTag(w, 1);
        writeFetchResponseLeaderIdAndEpoch(w, "currentLeader", currentLeader);
        endTag(w, p);
      }
      unknown = writeTagsBefore(w, unknown, 2);
      if (hasSnapshotId) {
        const p = startTag(w, 2);
        writeFetchResponseSnapshotId(w, "snapshotId", snapshotId);
        endTag(w, p);
      }
      writeTagsBefore(w, unknown);
    } else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchResponseFetchableTopicResponseList(
  w: Writer,
  list: readonly FetchResponseFetchableTopicResponseInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Topic !== undefined) checkSpelling(w, m, "topic");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 12) writeString(w, "topic", topic, flexible);
    if (version >= 13) writeUuid(w, "topicId", topicId);
    writeFetchResponsePartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchResponseNodeEndpointList(
  w: Writer,
  list: readonly FetchResponseNodeEndpointInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { nodeId, host, port, rack = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Rack !== undefined) checkSpelling(w, m, "rack");
    writeInt32(w, "nodeId", nodeId);
    writeString(w, "host", host, COMPACT);
    writeInt32(w, "port", port);
    writeNullableString(w, "rack", rack, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchResponse(w: Writer, m: FetchResponseInit, version: number): void {
  const flexible = version >= 12;
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    sessionId = 0,
    responses,
    nodeEndpoints = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.SessionId !== undefined || raw.session_id !== undefined) checkSpelling(w, m, "sessionId");
  if (raw.NodeEndpoints !== undefined || raw.node_endpoints !== undefined) {
    checkSpelling(w, m, "nodeEndpoints");
  }
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (version >= 7) writeInt16(w, "errorCode", errorCode);
  if (version >= 7) writeInt32(w, "sessionId", sessionId);
  else requireDefault(w, "sessionId", sessionId === 0, "7+");
  writeFetchResponseFetchableTopicResponseList(
    w,
    responses,
    writeCount(w, "responses", responses, flexible),
    version,
  );
  if (version <= 15) requireDefault(w, "nodeEndpoints", isEmptyList(nodeEndpoints), "16+");
  if (flexible) {
    const hasNodeEndpoints = version >= 16 && !isEmptyList(nodeEndpoints);
    let unknown = writeTagCount(w, unknownTaggedFields, hasNodeEndpoints ? 1 : 0);
    if (version >= 16) unknown = writeTagsBefore(w, unknown, 0);
    if (hasNodeEndpoints) {
      const p = startTag(w, 0);
      writeFetchResponseNodeEndpointList(
        w,
        nodeEndpoints,
        writeCount(w, "nodeEndpoints", nodeEndpoints, flexible),
      );
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
  } else requireNoTags(w, unknownTaggedFields);
}

function newFetchResponseEpochEndOffset(): FetchResponseEpochEndOffset {
  return {
    epoch: -1,
    endOffset: MINUS_ONE,
  };
}

function newFetchResponseLeaderIdAndEpoch(): FetchResponseLeaderIdAndEpoch {
  return {
    leaderId: -1,
    leaderEpoch: -1,
  };
}

function newFetchResponseSnapshotId(): FetchResponseSnapshotId {
  return {
    endOffset: MINUS_ONE,
    epoch: -1,
  };
}

/**
 * The Fetch API for clients: encodes requests and decodes responses.
 *
 * Consumers and follower replicas send this to read record batches, normally from the partition's
 * leader, although consumers can also read from a follower (KIP-392). The broker can hold the
 * request until data arrives, and a fetch session avoids repeating unchanged partitions
 * (KIP-227). KRaft nodes replicate the metadata log with it too (KIP-595). Kafka 4 removed
 * versions 0 to 3.
 *
 * Returns record batches and the current offsets of each partition. After OFFSET_OUT_OF_RANGE
 * (1), a consumer resets its position according to `auto.offset.reset`, unless it was reading
 * from a follower, in which case it tries the leader first. After NOT_LEADER_OR_FOLLOWER (6) or
 * FENCED_LEADER_EPOCH (74), it finds the new leader, and after a session error it sends a full
 * fetch.
 *
 * See {@linkcode FetchRequest} and {@linkcode FetchResponse} for the fields.
 */
export const Fetch: Api<FetchRequestInit, FetchResponse> = {
  name: "Fetch",
  key: 1,
  minVersion: 0,
  maxVersion: 18,
  flexibleFrom: 12,
  throttlesFrom: 8,
  topicIds: {
    from: 13,
    request: [
      { path: ["topics"], nameField: "topic" },
      { path: ["forgottenTopicsData"], nameField: "topic" },
    ],
    response: [
      { path: ["responses"], nameField: "topic" },
    ],
  },
  requestFields: {
    clusterId: true,
    replicaId: true,
    replicaState: {
      replicaId: true,
      replicaEpoch: true,
    },
    maxWaitMs: true,
    minBytes: true,
    maxBytes: true,
    isolationLevel: true,
    sessionId: true,
    sessionEpoch: true,
    topics: [{
      topic: true,
      topicId: true,
      partitions: [{
        partition: true,
        currentLeaderEpoch: true,
        fetchOffset: true,
        lastFetchedEpoch: true,
        logStartOffset: true,
        partitionMaxBytes: true,
        replicaDirectoryId: true,
        highWatermark: true,
      }],
    }],
    forgottenTopicsData: [{
      topic: true,
      topicId: true,
      partitions: true,
    }],
    rackId: true,
  },
  encodeRequest: encodeFetchRequest,
  decodeResponse: decodeFetchResponse,
  requestWriter: [encodeFetchRequest, 0, 18, writeFetchRequest],
  responseReader: [decodeFetchResponse, 0, 18, readFetchResponse],
};

/** The Fetch API for servers: decodes requests and encodes responses. */
export const FetchServer: ServerApi<FetchRequest, FetchResponseInit> = {
  name: "Fetch",
  key: 1,
  minVersion: 0,
  maxVersion: 18,
  flexibleFrom: 12,
  decodeRequest: decodeFetchRequest,
  encodeResponse: encodeFetchResponse,
  responseWriter: [encodeFetchResponse, 0, 18, writeFetchResponse],
  requestReader: [decodeFetchRequest, 0, 18, readFetchRequest],
};

const fetchRequestReplicaStateShape: StructShape = {
  fields: [
    {
      name: "replicaId",
      type: "int32",
      versions: [15, 32767],
      default: -1,
      entityType: "brokerId",
    },
    { name: "replicaEpoch", type: "int64", versions: [15, 32767], default: -1n },
  ],
};

const fetchRequestPartitionShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    {
      name: "currentLeaderEpoch",
      type: "int32",
      versions: [9, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "fetchOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "lastFetchedEpoch", type: "int32", versions: [12, 32767], default: -1 },
    { name: "logStartOffset", type: "int64", versions: [5, 32767], default: -1n, ignorable: true },
    { name: "partitionMaxBytes", type: "int32", versions: [0, 32767], required: true },
    {
      name: "replicaDirectoryId",
      type: "uuid",
      versions: [17, 32767],
      tagged: [17, 32767],
      ignorable: true,
    },
    {
      name: "highWatermark",
      type: "int64",
      versions: [18, 32767],
      tagged: [18, 32767],
      default: 9223372036854775807n,
      ignorable: true,
    },
  ],
};

const fetchRequestTopicShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 12], entityType: "topicName", ignorable: true },
    { name: "topicId", type: "uuid", versions: [13, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchRequestPartitionShape,
      required: true,
    },
  ],
};

const fetchRequestForgottenTopicShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [7, 12], entityType: "topicName", ignorable: true },
    { name: "topicId", type: "uuid", versions: [13, 32767], ignorable: true },
    { name: "partitions", type: "int32", array: true, versions: [7, 32767], required: true },
  ],
};

/** Describes FetchRequest for `formatJson` and `parseJson`. */
export const fetchRequestShape: Shape<FetchRequest> = {
  name: "FetchRequest",
  minVersion: 0,
  maxVersion: 18,
  fields: [
    {
      name: "clusterId",
      type: "string",
      versions: [12, 32767],
      nullable: [12, 32767],
      tagged: [12, 32767],
      default: null,
      ignorable: true,
    },
    { name: "replicaId", type: "int32", versions: [0, 14], default: -1, entityType: "brokerId" },
    {
      name: "replicaState",
      type: "struct",
      versions: [15, 32767],
      tagged: [15, 32767],
      struct: fetchRequestReplicaStateShape,
    },
    { name: "maxWaitMs", type: "int32", versions: [0, 32767], required: true },
    { name: "minBytes", type: "int32", versions: [0, 32767], required: true },
    { name: "maxBytes", type: "int32", versions: [3, 32767], default: 2147483647, ignorable: true },
    { name: "isolationLevel", type: "int8", versions: [4, 32767], ignorable: true },
    { name: "sessionId", type: "int32", versions: [7, 32767], ignorable: true },
    { name: "sessionEpoch", type: "int32", versions: [7, 32767], default: -1, ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchRequestTopicShape,
      required: true,
    },
    {
      name: "forgottenTopicsData",
      type: "struct",
      array: true,
      versions: [7, 32767],
      struct: fetchRequestForgottenTopicShape,
    },
    { name: "rackId", type: "string", versions: [11, 32767], ignorable: true },
  ],
};

const fetchResponseEpochEndOffsetShape: StructShape = {
  fields: [
    { name: "epoch", type: "int32", versions: [12, 32767], default: -1 },
    { name: "endOffset", type: "int64", versions: [12, 32767], default: -1n },
  ],
};

const fetchResponseLeaderIdAndEpochShape: StructShape = {
  fields: [
    { name: "leaderId", type: "int32", versions: [12, 32767], default: -1, entityType: "brokerId" },
    { name: "leaderEpoch", type: "int32", versions: [12, 32767], default: -1 },
  ],
};

const fetchResponseSnapshotIdShape: StructShape = {
  fields: [
    { name: "endOffset", type: "int64", versions: [0, 32767], default: -1n },
    { name: "epoch", type: "int32", versions: [0, 32767], default: -1 },
  ],
};

const fetchResponseAbortedTransactionShape: StructShape = {
  fields: [
    { name: "producerId", type: "int64", versions: [4, 32767], entityType: "producerId" },
    { name: "firstOffset", type: "int64", versions: [4, 32767] },
  ],
};

const fetchResponsePartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "highWatermark", type: "int64", versions: [0, 32767] },
    {
      name: "lastStableOffset",
      type: "int64",
      versions: [4, 32767],
      default: -1n,
      ignorable: true,
    },
    { name: "logStartOffset", type: "int64", versions: [5, 32767], default: -1n, ignorable: true },
    {
      name: "divergingEpoch",
      type: "struct",
      versions: [12, 32767],
      tagged: [12, 32767],
      struct: fetchResponseEpochEndOffsetShape,
    },
    {
      name: "currentLeader",
      type: "struct",
      versions: [12, 32767],
      tagged: [12, 32767],
      struct: fetchResponseLeaderIdAndEpochShape,
    },
    {
      name: "snapshotId",
      type: "struct",
      versions: [12, 32767],
      tagged: [12, 32767],
      struct: fetchResponseSnapshotIdShape,
    },
    {
      name: "abortedTransactions",
      type: "struct",
      array: true,
      versions: [4, 32767],
      nullable: [4, 32767],
      ignorable: true,
      struct: fetchResponseAbortedTransactionShape,
    },
    {
      name: "preferredReadReplica",
      type: "int32",
      versions: [11, 32767],
      default: -1,
      entityType: "brokerId",
    },
    { name: "records", type: "records", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const fetchResponseFetchableTopicResponseShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 12], entityType: "topicName", ignorable: true },
    { name: "topicId", type: "uuid", versions: [13, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchResponsePartitionDataShape,
    },
  ],
};

const fetchResponseNodeEndpointShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [16, 32767], entityType: "brokerId" },
    { name: "host", type: "string", versions: [16, 32767] },
    { name: "port", type: "int32", versions: [16, 32767] },
    { name: "rack", type: "string", versions: [16, 32767], nullable: [16, 32767], default: null },
  ],
};

/** Describes FetchResponse for `formatJson` and `parseJson`. */
export const fetchResponseShape: Shape<FetchResponse> = {
  name: "FetchResponse",
  minVersion: 0,
  maxVersion: 18,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [7, 32767], ignorable: true },
    { name: "sessionId", type: "int32", versions: [7, 32767] },
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchResponseFetchableTopicResponseShape,
    },
    {
      name: "nodeEndpoints",
      type: "struct",
      array: true,
      versions: [16, 32767],
      tagged: [16, 32767],
      struct: fetchResponseNodeEndpointShape,
    },
  ],
};
