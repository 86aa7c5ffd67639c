// Generated from schemas/clients/OffsetForLeaderEpoch{Request,Response}.json. Do not edit.

/**
 * The OffsetForLeaderEpoch API (key 23), versions 0-4.
 *
 * A follower or consumer sends this to a partition's leader after a leader change to find where
 * an earlier leader epoch ends in its log. A follower truncates its own log accordingly
 * (KIP-101), and a consumer detects whether records that it has read were truncated (KIP-320).
 * Kafka 4 removed versions 0 and 1.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  MINUS_ONE,
  putInt16,
  putInt32,
  putInt64,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readString,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an OffsetForLeaderEpochRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetForLeaderEpochRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetForLeaderEpochRequest {
  return runDecode(
    "OffsetForLeaderEpochRequest",
    0,
    4,
    readOffsetForLeaderEpochRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an OffsetForLeaderEpochRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 4.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetForLeaderEpochRequest(
  message: OffsetForLeaderEpochRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "OffsetForLeaderEpochRequest",
    0,
    4,
    writeOffsetForLeaderEpochRequest,
    message,
    version,
  );
}

/** The codec of OffsetForLeaderEpochRequest, for registries and tracing. */
export const OffsetForLeaderEpochRequestCodec: MessageCodec<
  OffsetForLeaderEpochRequest,
  OffsetForLeaderEpochRequestInit
> = {
  name: "OffsetForLeaderEpochRequest",
  type: "request",
  module: "clients",
  apiKey: 23,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decode: decodeOffsetForLeaderEpochRequest,
  encode: encodeOffsetForLeaderEpochRequest,
};

/** A struct in OffsetForLeaderEpochRequest, versions 0-4. */
export interface OffsetForLeaderEpochRequestOffsetForLeaderPartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderPartition.Partition
   */
  partition: number;
  /**
   * The leader epoch in the sender's metadata, or -1 to skip the check (KIP-320). An epoch older
   * than the broker's fails with FENCED_LEADER_EPOCH (74), and a newer one with
   * UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int32, versions 2+, default -1, ignorable.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderPartition.CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * The epoch whose end is requested, normally the partition leader epoch of the last batch that
   * the sender consumed or replicated.
   *
   * Type int32, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderPartition.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetForLeaderEpochRequestOffsetForLeaderPartition. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochRequestOffsetForLeaderPartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderPartition.partition}.
   */
  partition: number;
  /**
   * The leader epoch in the sender's metadata, or -1 to skip the check (KIP-320). An epoch older
   * than the broker's fails with FENCED_LEADER_EPOCH (74), and a newer one with
   * UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int32, versions 2+, default -1, ignorable.
   * See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderPartition.currentLeaderEpoch}.
   */
  currentLeaderEpoch?: number | undefined;
  /**
   * The epoch whose end is requested, normally the partition leader epoch of the last batch that
   * the sender consumed or replicated.
   *
   * Type int32, versions 0+.
   * See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderPartition.leaderEpoch}.
   */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetForLeaderEpochRequest, versions 0-4. */
export interface OffsetForLeaderEpochRequestOffsetForLeaderTopic {
  /**
   * The name of the topic whose log is checked. If it does not exist, its partitions fail with
   * UNKNOWN_TOPIC_OR_PARTITION (3).
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderTopic.Topic
   */
  topic: string;
  /**
   * One epoch to look up for each partition. The receiving broker must be the leader of each.
   *
   * Type []OffsetForLeaderPartition, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderTopic.Partitions
   */
  partitions: readonly OffsetForLeaderEpochRequestOffsetForLeaderPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetForLeaderEpochRequestOffsetForLeaderTopic. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochRequestOffsetForLeaderTopicInit {
  /**
   * The name of the topic whose log is checked. If it does not exist, its partitions fail with
   * UNKNOWN_TOPIC_OR_PARTITION (3).
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderTopic.topic}.
   */
  topic: string;
  /**
   * One epoch to look up for each partition. The receiving broker must be the leader of each.
   *
   * Type []OffsetForLeaderPartition, versions 0+.
   * See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderTopic.partitions}.
   */
  partitions: readonly OffsetForLeaderEpochRequestOffsetForLeaderPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A follower or consumer sends this to a partition's leader after a leader change to find where
 * an earlier leader epoch ends in its log. A follower truncates its own log accordingly
 * (KIP-101), and a consumer detects whether records that it has read were truncated (KIP-320).
 * Kafka 4 removed versions 0 and 1.
 *
 * A request with API key 23. Versions: 0-4. Flexible versions: 4+.
 */
export interface OffsetForLeaderEpochRequest {
  /**
   * The node ID of a follower, -1 for a consumer, or -2 for a debugging client. Apache Kafka
   * returns the same result for all of them.
   *
   * Type int32, versions 3+, default -2, ignorable, entity type brokerId.
   *
   * @generated from OffsetForLeaderEpochRequest.json ReplicaId
   */
  replicaId: number;
  /**
   * The epochs to look up, grouped by topic. It requires DESCRIBE permission on each topic, or
   * CLUSTER_ACTION on the cluster.
   *
   * Type []OffsetForLeaderTopic, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json Topics
   */
  topics: readonly OffsetForLeaderEpochRequestOffsetForLeaderTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A follower or consumer sends this to a partition's leader after a leader change to find where
 * an earlier leader epoch ends in its log. A follower truncates its own log accordingly
 * (KIP-101), and a consumer detects whether records that it has read were truncated (KIP-320).
 * Kafka 4 removed versions 0 and 1.
 *
 * The input for encoding OffsetForLeaderEpochRequest. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochRequestInit {
  /**
   * The node ID of a follower, -1 for a consumer, or -2 for a debugging client. Apache Kafka
   * returns the same result for all of them.
   *
   * Type int32, versions 3+, default -2, ignorable, entity type brokerId.
   * See {@linkcode OffsetForLeaderEpochRequest.replicaId}.
   */
  replicaId?: number | undefined;
  /**
   * The epochs to look up, grouped by topic. It requires DESCRIBE permission on each topic, or
   * CLUSTER_ACTION on the cluster.
   *
   * Type []OffsetForLeaderTopic, versions 0+.
   * See {@linkcode OffsetForLeaderEpochRequest.topics}.
   */
  topics: readonly OffsetForLeaderEpochRequestOffsetForLeaderTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readOffsetForLeaderEpochRequestOffsetForLeaderPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetForLeaderEpochRequestOffsetForLeaderPartition[] {
  const flexible = version >= 4;
  const list = allocateList<OffsetForLeaderEpochRequestOffsetForLeaderPartition>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetForLeaderEpochRequestOffsetForLeaderPartition = {
      partition: readInt32(r, "partition"),
      currentLeaderEpoch: version >= 2 ? readInt32(r, "currentLeaderEpoch") : -1,
      leaderEpoch: readInt32(r, "leaderEpoch"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetForLeaderEpochRequestOffsetForLeaderTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetForLeaderEpochRequestOffsetForLeaderTopic[] {
  const flexible = version >= 4;
  const list = allocateList<OffsetForLeaderEpochRequestOffsetForLeaderTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetForLeaderEpochRequestOffsetForLeaderTopic = {
      topic: readString(r, "topic", flexible, decodeCachedText),
      partitions: readOffsetForLeaderEpochRequestOffsetForLeaderPartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 4 ? 13 : version >= 2 ? 12 : 8),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetForLeaderEpochRequest(r: Reader, version: number): OffsetForLeaderEpochRequest {
  const flexible = version >= 4;
  const m: OffsetForLeaderEpochRequest = {
    replicaId: version >= 3 ? readInt32(r, "replicaId") : -2,
    topics: readOffsetForLeaderEpochRequestOffsetForLeaderTopicList(
      r,
      readCount(r, "topics", flexible, version >= 4 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeOffsetForLeaderEpochRequestOffsetForLeaderPartitionList(
  w: Writer,
  list: readonly OffsetForLeaderEpochRequestOffsetForLeaderPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partition, currentLeaderEpoch = -1, leaderEpoch, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.CurrentLeaderEpoch !== undefined || raw.current_leader_epoch !== undefined) {
      checkSpelling(w, m, "currentLeaderEpoch");
    }
    let p = w.reserve(12);
    p = putInt32(w, p, "partition", partition);
    if (version >= 2) p = putInt32(w, p, "currentLeaderEpoch", currentLeaderEpoch);
    p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    w.position = p;
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetForLeaderEpochRequestOffsetForLeaderTopicList(
  w: Writer,
  list: readonly OffsetForLeaderEpochRequestOffsetForLeaderTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, flexible);
    writeOffsetForLeaderEpochRequestOffsetForLeaderPartitionList(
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

function writeOffsetForLeaderEpochRequest(
  w: Writer,
  m: OffsetForLeaderEpochRequestInit,
  version: number,
): void {
  const flexible = version >= 4;
  const { replicaId = -2, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ReplicaId !== undefined || raw.replica_id !== undefined) checkSpelling(w, m, "replicaId");
  if (version >= 3) writeInt32(w, "replicaId", replicaId);
  writeOffsetForLeaderEpochRequestOffsetForLeaderTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an OffsetForLeaderEpochResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetForLeaderEpochResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetForLeaderEpochResponse {
  return runDecode(
    "OffsetForLeaderEpochResponse",
    0,
    4,
    readOffsetForLeaderEpochResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an OffsetForLeaderEpochResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 4.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetForLeaderEpochResponse(
  message: OffsetForLeaderEpochResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "OffsetForLeaderEpochResponse",
    0,
    4,
    writeOffsetForLeaderEpochResponse,
    message,
    version,
  );
}

/** The codec of OffsetForLeaderEpochResponse, for registries and tracing. */
export const OffsetForLeaderEpochResponseCodec: MessageCodec<
  OffsetForLeaderEpochResponse,
  OffsetForLeaderEpochResponseInit
> = {
  name: "OffsetForLeaderEpochResponse",
  type: "response",
  module: "clients",
  apiKey: 23,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decode: decodeOffsetForLeaderEpochResponse,
  encode: encodeOffsetForLeaderEpochResponse,
};

/** A struct in OffsetForLeaderEpochResponse, versions 0-4. */
export interface OffsetForLeaderEpochResponseEpochEndOffset {
  /**
   * 0 on success. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), NOT_LEADER_OR_FOLLOWER (6),
   * TOPIC_AUTHORIZATION_FAILED (29), FENCED_LEADER_EPOCH (74) and UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int16, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.ErrorCode
   */
  errorCode: number;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.Partition
   */
  partition: number;
  /**
   * The epoch that `endOffset` belongs to, or -1 if unknown. It is the requested epoch or, if the
   * leader's log skips that one, the closest earlier epoch in it (KIP-279).
   *
   * Type int32, versions 1+, default -1, ignorable.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The first offset of the next later epoch in the leader's log, or the log end offset if the
   * requested epoch is the current one. It is -1 if unknown.
   *
   * Type int64, versions 0+, default -1.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.EndOffset
   */
  endOffset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetForLeaderEpochResponseEpochEndOffset. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochResponseEpochEndOffsetInit {
  /**
   * 0 on success. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), NOT_LEADER_OR_FOLLOWER (6),
   * TOPIC_AUTHORIZATION_FAILED (29), FENCED_LEADER_EPOCH (74) and UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int16, versions 0+.
   * See {@linkcode OffsetForLeaderEpochResponseEpochEndOffset.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode OffsetForLeaderEpochResponseEpochEndOffset.partition}.
   */
  partition: number;
  /**
   * The epoch that `endOffset` belongs to, or -1 if unknown. It is the requested epoch or, if the
   * leader's log skips that one, the closest earlier epoch in it (KIP-279).
   *
   * Type int32, versions 1+, default -1, ignorable.
   * See {@linkcode OffsetForLeaderEpochResponseEpochEndOffset.leaderEpoch}.
   */
  leaderEpoch?: number | undefined;
  /**
   * The first offset of the next later epoch in the leader's log, or the log end offset if the
   * requested epoch is the current one. It is -1 if unknown.
   *
   * Type int64, versions 0+, default -1.
   * See {@linkcode OffsetForLeaderEpochResponseEpochEndOffset.endOffset}.
   */
  endOffset?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetForLeaderEpochResponse, versions 0-4. */
export interface OffsetForLeaderEpochResponseOffsetForLeaderTopicResult {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from OffsetForLeaderEpochResponse.json OffsetForLeaderTopicResult.Topic
   */
  topic: string;
  /**
   * The result for each requested partition. An epoch that the leader cannot locate is not an
   * error: `leaderEpoch` and `endOffset` are then -1.
   *
   * Type []EpochEndOffset, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json OffsetForLeaderTopicResult.Partitions
   */
  partitions: readonly OffsetForLeaderEpochResponseEpochEndOffset[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetForLeaderEpochResponseOffsetForLeaderTopicResult. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochResponseOffsetForLeaderTopicResultInit {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode OffsetForLeaderEpochResponseOffsetForLeaderTopicResult.topic}.
   */
  topic: string;
  /**
   * The result for each requested partition. An epoch that the leader cannot locate is not an
   * error: `leaderEpoch` and `endOffset` are then -1.
   *
   * Type []EpochEndOffset, versions 0+.
   * See {@linkcode OffsetForLeaderEpochResponseOffsetForLeaderTopicResult.partitions}.
   */
  partitions: readonly OffsetForLeaderEpochResponseEpochEndOffsetInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns where each epoch ends in the leader's log. A position above `endOffset` means that the
 * log was truncated. After NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74), the client
 * refreshes its metadata, and after UNKNOWN_LEADER_EPOCH (75) it retries.
 *
 * A response with API key 23. Versions: 0-4. Flexible versions: 4+.
 */
export interface OffsetForLeaderEpochResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 2+, ignorable.
   *
   * @generated from OffsetForLeaderEpochResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []OffsetForLeaderTopicResult, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json Topics
   */
  topics: readonly OffsetForLeaderEpochResponseOffsetForLeaderTopicResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns where each epoch ends in the leader's log. A position above `endOffset` means that the
 * log was truncated. After NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74), the client
 * refreshes its metadata, and after UNKNOWN_LEADER_EPOCH (75) it retries.
 *
 * The input for encoding OffsetForLeaderEpochResponse. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 2+, ignorable.
   * See {@linkcode OffsetForLeaderEpochResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []OffsetForLeaderTopicResult, versions 0+.
   * See {@linkcode OffsetForLeaderEpochResponse.topics}.
   */
  topics: readonly OffsetForLeaderEpochResponseOffsetForLeaderTopicResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readOffsetForLeaderEpochResponseEpochEndOffsetList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetForLeaderEpochResponseEpochEndOffset[] {
  const flexible = version >= 4;
  const list = allocateList<OffsetForLeaderEpochResponseEpochEndOffset>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetForLeaderEpochResponseEpochEndOffset = {
      errorCode: readInt16(r, "errorCode"),
      partition: readInt32(r, "partition"),
      leaderEpoch: version >= 1 ? readInt32(r, "leaderEpoch") : -1,
      endOffset: readInt64(r, "endOffset"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetForLeaderEpochResponseOffsetForLeaderTopicResultList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetForLeaderEpochResponseOffsetForLeaderTopicResult[] {
  const flexible = version >= 4;
  const list = allocateList<OffsetForLeaderEpochResponseOffsetForLeaderTopicResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetForLeaderEpochResponseOffsetForLeaderTopicResult = {
      topic: readString(r, "topic", flexible, decodeCachedText),
      partitions: readOffsetForLeaderEpochResponseEpochEndOffsetList(
        r,
        readCount(r, "partitions", flexible, version >= 4 ? 19 : version >= 1 ? 18 : 14),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetForLeaderEpochResponse(
  r: Reader,
  version: number,
): OffsetForLeaderEpochResponse {
  const flexible = version >= 4;
  const m: OffsetForLeaderEpochResponse = {
    throttleTimeMs: version >= 2 ? readInt32(r, "throttleTimeMs") : 0,
    topics: readOffsetForLeaderEpochResponseOffsetForLeaderTopicResultList(
      r,
      readCount(r, "topics", flexible, version >= 4 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeOffsetForLeaderEpochResponseEpochEndOffsetList(
  w: Writer,
  list: readonly OffsetForLeaderEpochResponseEpochEndOffsetInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      partition,
      leaderEpoch = -1,
      endOffset = MINUS_ONE,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
      checkSpelling(w, m, "leaderEpoch");
    }
    if (raw.EndOffset !== undefined || raw.end_offset !== undefined) {
      checkSpelling(w, m, "endOffset");
    }
    let p = w.reserve(18);
    p = putInt16(w, p, "errorCode", errorCode);
    p = putInt32(w, p, "partition", partition);
    if (version >= 1) p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    p = putInt64(w, p, "endOffset", endOffset);
    w.position = p;
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetForLeaderEpochResponseOffsetForLeaderTopicResultList(
  w: Writer,
  list: readonly OffsetForLeaderEpochResponseOffsetForLeaderTopicResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, flexible);
    writeOffsetForLeaderEpochResponseEpochEndOffsetList(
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

function writeOffsetForLeaderEpochResponse(
  w: Writer,
  m: OffsetForLeaderEpochResponseInit,
  version: number,
): void {
  const flexible = version >= 4;
  const { throttleTimeMs = 0, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (version >= 2) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeOffsetForLeaderEpochResponseOffsetForLeaderTopicResultList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The OffsetForLeaderEpoch API for clients: encodes requests and decodes responses.
 *
 * A follower or consumer sends this to a partition's leader after a leader change to find where
 * an earlier leader epoch ends in its log. A follower truncates its own log accordingly
 * (KIP-101), and a consumer detects whether records that it has read were truncated (KIP-320).
 * Kafka 4 removed versions 0 and 1.
 *
 * Returns where each epoch ends in the leader's log. A position above `endOffset` means that the
 * log was truncated. After NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74), the client
 * refreshes its metadata, and after UNKNOWN_LEADER_EPOCH (75) it retries.
 *
 * See {@linkcode OffsetForLeaderEpochRequest} and {@linkcode OffsetForLeaderEpochResponse} for the fields.
 */
export const OffsetForLeaderEpoch: Api<
  OffsetForLeaderEpochRequestInit,
  OffsetForLeaderEpochResponse
> = {
  name: "OffsetForLeaderEpoch",
  key: 23,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  throttlesFrom: 2,
  requestFields: {
    replicaId: true,
    topics: [{
      topic: true,
      partitions: [{
        partition: true,
        currentLeaderEpoch: true,
        leaderEpoch: true,
      }],
    }],
  },
  encodeRequest: encodeOffsetForLeaderEpochRequest,
  decodeResponse: decodeOffsetForLeaderEpochResponse,
  requestWriter: [encodeOffsetForLeaderEpochRequest, 0, 4, writeOffsetForLeaderEpochRequest],
  responseReader: [decodeOffsetForLeaderEpochResponse, 0, 4, readOffsetForLeaderEpochResponse],
};

/** The OffsetForLeaderEpoch API for servers: decodes requests and encodes responses. */
export const OffsetForLeaderEpochServer: ServerApi<
  OffsetForLeaderEpochRequest,
  OffsetForLeaderEpochResponseInit
> = {
  name: "OffsetForLeaderEpoch",
  key: 23,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decodeRequest: decodeOffsetForLeaderEpochRequest,
  encodeResponse: encodeOffsetForLeaderEpochResponse,
  responseWriter: [encodeOffsetForLeaderEpochResponse, 0, 4, writeOffsetForLeaderEpochResponse],
  requestReader: [decodeOffsetForLeaderEpochRequest, 0, 4, readOffsetForLeaderEpochRequest],
};

const offsetForLeaderEpochRequestOffsetForLeaderPartitionShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    {
      name: "currentLeaderEpoch",
      type: "int32",
      versions: [2, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
  ],
};

const offsetForLeaderEpochRequestOffsetForLeaderTopicShape: StructShape = {
  fields: [
    {
      name: "topic",
      type: "string",
      versions: [0, 32767],
      entityType: "topicName",
      required: true,
    },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetForLeaderEpochRequestOffsetForLeaderPartitionShape,
      required: true,
    },
  ],
};

/** Describes OffsetForLeaderEpochRequest for `formatJson` and `parseJson`. */
export const offsetForLeaderEpochRequestShape: Shape<OffsetForLeaderEpochRequest> = {
  name: "OffsetForLeaderEpochRequest",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    {
      name: "replicaId",
      type: "int32",
      versions: [3, 32767],
      default: -2,
      entityType: "brokerId",
      ignorable: true,
    },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetForLeaderEpochRequestOffsetForLeaderTopicShape,
      required: true,
    },
  ],
};

const offsetForLeaderEpochResponseEpochEndOffsetShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "partition", type: "int32", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [1, 32767], default: -1, ignorable: true },
    { name: "endOffset", type: "int64", versions: [0, 32767], default: -1n },
  ],
};

const offsetForLeaderEpochResponseOffsetForLeaderTopicResultShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetForLeaderEpochResponseEpochEndOffsetShape,
    },
  ],
};

/** Describes OffsetForLeaderEpochResponse for `formatJson` and `parseJson`. */
export const offsetForLeaderEpochResponseShape: Shape<OffsetForLeaderEpochResponse> = {
  name: "OffsetForLeaderEpochResponse",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [2, 32767], ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetForLeaderEpochResponseOffsetForLeaderTopicResultShape,
    },
  ],
};
