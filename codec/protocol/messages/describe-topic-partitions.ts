// Generated from schemas/clients/DescribeTopicPartitions{Request,Response}.json. Do not edit.

/**
 * The DescribeTopicPartitions API (key 75), versions 0.
 *
 * An admin client sends this to any broker to get the leaders and replicas of partitions, one
 * page at a time (KIP-966). Unlike Metadata, it returns eligible leader replicas, never creates
 * topics, and does not return broker addresses. It requires `DESCRIBE` on each topic.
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
  type InvalidText,
  type Key,
  type MessageCodec,
  putBool,
  putInt16,
  putInt32,
  putUuid,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readList,
  readNullableCount,
  readNullableString,
  readPresence,
  readString,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeList,
  writeNullableCount,
  writeNullableString,
  writePresence,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DescribeTopicPartitionsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeTopicPartitionsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeTopicPartitionsRequest {
  return runDecode(
    "DescribeTopicPartitionsRequest",
    0,
    0,
    readDescribeTopicPartitionsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeTopicPartitionsRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeTopicPartitionsRequest(
  message: DescribeTopicPartitionsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeTopicPartitionsRequest",
    0,
    0,
    writeDescribeTopicPartitionsRequest,
    message,
    version,
  );
}

/** The codec of DescribeTopicPartitionsRequest, for registries and tracing. */
export const DescribeTopicPartitionsRequestCodec: MessageCodec<
  DescribeTopicPartitionsRequest,
  DescribeTopicPartitionsRequestInit
> = {
  name: "DescribeTopicPartitionsRequest",
  type: "request",
  module: "clients",
  apiKey: 75,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDescribeTopicPartitionsRequest,
  encode: encodeDescribeTopicPartitionsRequest,
};

/** A struct in DescribeTopicPartitionsRequest, versions 0. */
export interface DescribeTopicPartitionsRequestTopicRequest {
  /**
   * Selects the topic by name. This API cannot select a topic by ID.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeTopicPartitionsRequest.json TopicRequest.Name
   */
  name: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeTopicPartitionsRequestTopicRequest. Omitted fields get their default value.
 */
export interface DescribeTopicPartitionsRequestTopicRequestInit {
  /**
   * Selects the topic by name. This API cannot select a topic by ID.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeTopicPartitionsRequestTopicRequest.name}.
   */
  name: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeTopicPartitionsRequest, versions 0. */
export interface DescribeTopicPartitionsRequestCursor {
  /**
   * The topic at which to resume, so that topics whose names sort before it are skipped. If
   * `topics` is not empty, it must include this one, or the request fails with INVALID_REQUEST
   * (42).
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeTopicPartitionsRequest.json Cursor.TopicName
   */
  topicName: string;
  /**
   * The first partition of that topic to return. A negative number fails with INVALID_REQUEST (42).
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeTopicPartitionsRequest.json Cursor.PartitionIndex
   */
  partitionIndex: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeTopicPartitionsRequestCursor. Omitted fields get their default value.
 */
export interface DescribeTopicPartitionsRequestCursorInit {
  /**
   * The topic at which to resume, so that topics whose names sort before it are skipped. If
   * `topics` is not empty, it must include this one, or the request fails with INVALID_REQUEST
   * (42).
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeTopicPartitionsRequestCursor.topicName}.
   */
  topicName: string;
  /**
   * The first partition of that topic to return. A negative number fails with INVALID_REQUEST (42).
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeTopicPartitionsRequestCursor.partitionIndex}.
   */
  partitionIndex: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * An admin client sends this to any broker to get the leaders and replicas of partitions, one
 * page at a time (KIP-966). Unlike Metadata, it returns eligible leader replicas, never creates
 * topics, and does not return broker addresses. It requires `DESCRIBE` on each topic.
 *
 * A request with API key 75. Versions: 0. Flexible versions: 0+.
 */
export interface DescribeTopicPartitionsRequest {
  /**
   * The topics to describe, or an empty list for all topics that the client may describe. The
   * broker goes through them in order of name.
   *
   * Type []TopicRequest, versions 0+.
   *
   * @generated from DescribeTopicPartitionsRequest.json Topics
   */
  topics: readonly DescribeTopicPartitionsRequestTopicRequest[];
  /**
   * The most partitions to return in this page, counted across all topics. The broker lowers it to
   * its `max.request.partition.size.limit` config, and raises it to at least 1.
   *
   * Type int32, versions 0+, default 2000.
   *
   * @generated from DescribeTopicPartitionsRequest.json ResponsePartitionLimit
   */
  responsePartitionLimit: number;
  /**
   * Where the page starts: null for the first page, and then the `nextCursor` of the previous
   * response.
   *
   * Type Cursor, versions 0+, nullable in 0+, default null.
   *
   * @generated from DescribeTopicPartitionsRequest.json Cursor
   */
  cursor: DescribeTopicPartitionsRequestCursor | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to any broker to get the leaders and replicas of partitions, one
 * page at a time (KIP-966). Unlike Metadata, it returns eligible leader replicas, never creates
 * topics, and does not return broker addresses. It requires `DESCRIBE` on each topic.
 *
 * The input for encoding DescribeTopicPartitionsRequest. Omitted fields get their default value.
 */
export interface DescribeTopicPartitionsRequestInit {
  /**
   * The topics to describe, or an empty list for all topics that the client may describe. The
   * broker goes through them in order of name.
   *
   * Type []TopicRequest, versions 0+.
   * See {@linkcode DescribeTopicPartitionsRequest.topics}.
   */
  topics: readonly DescribeTopicPartitionsRequestTopicRequestInit[];
  /**
   * The most partitions to return in this page, counted across all topics. The broker lowers it to
   * its `max.request.partition.size.limit` config, and raises it to at least 1.
   *
   * Type int32, versions 0+, default 2000.
   * See {@linkcode DescribeTopicPartitionsRequest.responsePartitionLimit}.
   */
  responsePartitionLimit?: number | undefined;
  /**
   * Where the page starts: null for the first page, and then the `nextCursor` of the previous
   * response.
   *
   * Type Cursor, versions 0+, nullable in 0+, default null.
   * See {@linkcode DescribeTopicPartitionsRequest.cursor}.
   */
  cursor?: DescribeTopicPartitionsRequestCursorInit | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeTopicPartitionsRequestTopicRequestList(
  r: Reader,
  n: number,
): readonly DescribeTopicPartitionsRequestTopicRequest[] {
  const list = allocateList<DescribeTopicPartitionsRequestTopicRequest>(r, n, 40);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeTopicPartitionsRequestTopicRequest = {
      name: readString(r, "name", COMPACT, decodeCachedText),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeTopicPartitionsRequestCursor(
  r: Reader,
  key: Key,
): DescribeTopicPartitionsRequestCursor {
  r.down(key);
  const m: DescribeTopicPartitionsRequestCursor = {
    topicName: readString(r, "topicName", COMPACT, decodeCachedText),
    partitionIndex: readInt32(r, "partitionIndex"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readDescribeTopicPartitionsRequest(r: Reader): DescribeTopicPartitionsRequest {
  const m: DescribeTopicPartitionsRequest = {
    topics: readDescribeTopicPartitionsRequestTopicRequestList(
      r,
      readCount(r, "topics", COMPACT, 2),
    ),
    responsePartitionLimit: readInt32(r, "responsePartitionLimit"),
    cursor: readPresence(r, "cursor") ? readDescribeTopicPartitionsRequestCursor(r, "cursor")
      : null,
  };
  readTags(r, m);
  return m;
}

function writeDescribeTopicPartitionsRequestTopicRequestList(
  w: Writer,
  list: readonly DescribeTopicPartitionsRequestTopicRequestInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeTopicPartitionsRequestCursor(
  w: Writer,
  key: Key,
  m: DescribeTopicPartitionsRequestCursorInit,
): void {
  w.enterStruct(key, m);
  const { topicName, partitionIndex, unknownTaggedFields } = m;
  writeString(w, "topicName", topicName, COMPACT);
  writeInt32(w, "partitionIndex", partitionIndex);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeDescribeTopicPartitionsRequest(
  w: Writer,
  m: DescribeTopicPartitionsRequestInit,
): void {
  const { topics, responsePartitionLimit = 2000, cursor = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ResponsePartitionLimit !== undefined || raw.response_partition_limit !== undefined) {
    checkSpelling(w, m, "responsePartitionLimit");
  }
  if (raw.Cursor !== undefined) checkSpelling(w, m, "cursor");
  writeDescribeTopicPartitionsRequestTopicRequestList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeInt32(w, "responsePartitionLimit", responsePartitionLimit);
  if (writePresence(w, cursor)) writeDescribeTopicPartitionsRequestCursor(w, "cursor", cursor);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeTopicPartitionsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeTopicPartitionsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeTopicPartitionsResponse {
  return runDecode(
    "DescribeTopicPartitionsResponse",
    0,
    0,
    readDescribeTopicPartitionsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeTopicPartitionsResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeTopicPartitionsResponse(
  message: DescribeTopicPartitionsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeTopicPartitionsResponse",
    0,
    0,
    writeDescribeTopicPartitionsResponse,
    message,
    version,
  );
}

/** The codec of DescribeTopicPartitionsResponse, for registries and tracing. */
export const DescribeTopicPartitionsResponseCodec: MessageCodec<
  DescribeTopicPartitionsResponse,
  DescribeTopicPartitionsResponseInit
> = {
  name: "DescribeTopicPartitionsResponse",
  type: "response",
  module: "clients",
  apiKey: 75,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDescribeTopicPartitionsResponse,
  encode: encodeDescribeTopicPartitionsResponse,
};

/** A struct in DescribeTopicPartitionsResponse, versions 0. */
export interface DescribeTopicPartitionsResponsePartition {
  /**
   * Kafka leaves this at 0, even for a partition without a leader, so check `leaderId` for -1
   * instead.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.ErrorCode
   */
  errorCode: number;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The node ID of the partition's leader. It is -1 if there is none, or if the leader does not
   * have the listener that received the request.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.LeaderId
   */
  leaderId: number;
  /**
   * Increases with each new leader, so that a client can recognize stale metadata. It is -1 if it
   * is not known.
   *
   * Type int32, versions 0+, default -1, ignorable.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The node IDs of the brokers that are assigned a replica, including offline ones. The first is
   * the preferred leader.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.ReplicaNodes
   */
  replicaNodes: readonly number[];
  /**
   * The node IDs of the in-sync replicas, including the leader. While there is no leader, it can be
   * empty or name a broker that is down.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.IsrNodes
   */
  isrNodes: readonly number[];
  /**
   * The node IDs of replicas that are out of the ISR but have all committed records, so that they
   * can be elected safely (KIP-966). It is empty unless the ISR is smaller than
   * `min.insync.replicas`.
   *
   * Type []int32, versions 0+, nullable in 0+, default null, entity type brokerId.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.EligibleLeaderReplicas
   */
  eligibleLeaderReplicas: readonly number[] | null;
  /**
   * The node IDs of replicas that may have lost records, but are the best candidates if the ISR and
   * `eligibleLeaderReplicas` are both empty (KIP-966). Kafka stores the last leader here while a
   * partition has none.
   *
   * Type []int32, versions 0+, nullable in 0+, default null, entity type brokerId.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.LastKnownElr
   */
  lastKnownElr: readonly number[] | null;
  /**
   * The node IDs of the replicas whose broker or log directory is down, or whose broker lacks the
   * listener that received the request.
   *
   * Type []int32, versions 0+, ignorable, entity type brokerId.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.OfflineReplicas
   */
  offlineReplicas: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeTopicPartitionsResponsePartition. Omitted fields get their default value.
 */
export interface DescribeTopicPartitionsResponsePartitionInit {
  /**
   * Kafka leaves this at 0, even for a partition without a leader, so check `leaderId` for -1
   * instead.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeTopicPartitionsResponsePartition.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeTopicPartitionsResponsePartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The node ID of the partition's leader. It is -1 if there is none, or if the leader does not
   * have the listener that received the request.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode DescribeTopicPartitionsResponsePartition.leaderId}.
   */
  leaderId: number;
  /**
   * Increases with each new leader, so that a client can recognize stale metadata. It is -1 if it
   * is not known.
   *
   * Type int32, versions 0+, default -1, ignorable.
   * See {@linkcode DescribeTopicPartitionsResponsePartition.leaderEpoch}.
   */
  leaderEpoch?: number | undefined;
  /**
   * The node IDs of the brokers that are assigned a replica, including offline ones. The first is
   * the preferred leader.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode DescribeTopicPartitionsResponsePartition.replicaNodes}.
   */
  replicaNodes: readonly number[];
  /**
   * The node IDs of the in-sync replicas, including the leader. While there is no leader, it can be
   * empty or name a broker that is down.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode DescribeTopicPartitionsResponsePartition.isrNodes}.
   */
  isrNodes: readonly number[];
  /**
   * The node IDs of replicas that are out of the ISR but have all committed records, so that they
   * can be elected safely (KIP-966). It is empty unless the ISR is smaller than
   * `min.insync.replicas`.
   *
   * Type []int32, versions 0+, nullable in 0+, default null, entity type brokerId.
   * See {@linkcode DescribeTopicPartitionsResponsePartition.eligibleLeaderReplicas}.
   */
  eligibleLeaderReplicas?: readonly number[] | null | undefined;
  /**
   * The node IDs of replicas that may have lost records, but are the best candidates if the ISR and
   * `eligibleLeaderReplicas` are both empty (KIP-966). Kafka stores the last leader here while a
   * partition has none.
   *
   * Type []int32, versions 0+, nullable in 0+, default null, entity type brokerId.
   * See {@linkcode DescribeTopicPartitionsResponsePartition.lastKnownElr}.
   */
  lastKnownElr?: readonly number[] | null | undefined;
  /**
   * The node IDs of the replicas whose broker or log directory is down, or whose broker lacks the
   * listener that received the request.
   *
   * Type []int32, versions 0+, ignorable, entity type brokerId.
   * See {@linkcode DescribeTopicPartitionsResponsePartition.offlineReplicas}.
   */
  offlineReplicas: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeTopicPartitionsResponse, versions 0. */
export interface DescribeTopicPartitionsResponseTopic {
  /**
   * 0 if the topic was found. Errors include UNKNOWN_TOPIC_OR_PARTITION (3),
   * INVALID_TOPIC_EXCEPTION (17) for an illegal name, and TOPIC_AUTHORIZATION_FAILED (29).
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponseTopic.ErrorCode
   */
  errorCode: number;
  /**
   * The name of the topic that was described. Although the type allows null, Kafka always sets it,
   * even for a topic that failed.
   *
   * Type string, versions 0+, nullable in 0+, entity type topicName.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponseTopic.Name
   */
  name: string | null;
  /**
   * The UUID that the topic keeps until it is deleted (KIP-516). It is the zero UUID if the topic
   * does not exist or the client may not describe it.
   *
   * Type uuid, versions 0+, ignorable.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponseTopic.TopicId
   */
  topicId: string;
  /**
   * Whether Kafka uses this topic for its own state, as it does `__consumer_offsets`.
   *
   * Type bool, versions 0+, default false, ignorable.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponseTopic.IsInternal
   */
  isInternal: boolean;
  /**
   * The topic's partitions that belong to this page, in ascending order. It is empty if the topic
   * has an error.
   *
   * Type []DescribeTopicPartitionsResponsePartition, versions 0+.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponseTopic.Partitions
   */
  partitions: readonly DescribeTopicPartitionsResponsePartition[];
  /**
   * What the client may do on this topic, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if the client may not describe the topic.
   *
   * Type int32, versions 0+, default -2147483648.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponseTopic.TopicAuthorizedOperations
   */
  topicAuthorizedOperations: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeTopicPartitionsResponseTopic. Omitted fields get their default value.
 */
export interface DescribeTopicPartitionsResponseTopicInit {
  /**
   * 0 if the topic was found. Errors include UNKNOWN_TOPIC_OR_PARTITION (3),
   * INVALID_TOPIC_EXCEPTION (17) for an illegal name, and TOPIC_AUTHORIZATION_FAILED (29).
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeTopicPartitionsResponseTopic.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The name of the topic that was described. Although the type allows null, Kafka always sets it,
   * even for a topic that failed.
   *
   * Type string, versions 0+, nullable in 0+, entity type topicName.
   * See {@linkcode DescribeTopicPartitionsResponseTopic.name}.
   */
  name: string | null;
  /**
   * The UUID that the topic keeps until it is deleted (KIP-516). It is the zero UUID if the topic
   * does not exist or the client may not describe it.
   *
   * Type uuid, versions 0+, ignorable.
   * See {@linkcode DescribeTopicPartitionsResponseTopic.topicId}.
   */
  topicId: string;
  /**
   * Whether Kafka uses this topic for its own state, as it does `__consumer_offsets`.
   *
   * Type bool, versions 0+, default false, ignorable.
   * See {@linkcode DescribeTopicPartitionsResponseTopic.isInternal}.
   */
  isInternal?: boolean | undefined;
  /**
   * The topic's partitions that belong to this page, in ascending order. It is empty if the topic
   * has an error.
   *
   * Type []DescribeTopicPartitionsResponsePartition, versions 0+.
   * See {@linkcode DescribeTopicPartitionsResponseTopic.partitions}.
   */
  partitions: readonly DescribeTopicPartitionsResponsePartitionInit[];
  /**
   * What the client may do on this topic, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if the client may not describe the topic.
   *
   * Type int32, versions 0+, default -2147483648.
   * See {@linkcode DescribeTopicPartitionsResponseTopic.topicAuthorizedOperations}.
   */
  topicAuthorizedOperations?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeTopicPartitionsResponse, versions 0. */
export interface DescribeTopicPartitionsResponseCursor {
  /**
   * The topic with which the next page starts. It is the last topic of this page if that topic's
   * partitions did not all fit.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeTopicPartitionsResponse.json Cursor.TopicName
   */
  topicName: string;
  /**
   * The first partition of that topic that has not been returned yet.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeTopicPartitionsResponse.json Cursor.PartitionIndex
   */
  partitionIndex: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeTopicPartitionsResponseCursor. Omitted fields get their default value.
 */
export interface DescribeTopicPartitionsResponseCursorInit {
  /**
   * The topic with which the next page starts. It is the last topic of this page if that topic's
   * partitions did not all fit.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeTopicPartitionsResponseCursor.topicName}.
   */
  topicName: string;
  /**
   * The first partition of that topic that has not been returned yet.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeTopicPartitionsResponseCursor.partitionIndex}.
   */
  partitionIndex: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns one page of partitions, and a cursor if there are more. Errors are reported for each
 * topic, usually UNKNOWN_TOPIC_OR_PARTITION (3) or TOPIC_AUTHORIZATION_FAILED (29). Pages are not
 * a snapshot, so the metadata can change between them.
 *
 * A response with API key 75. Versions: 0. Flexible versions: 0+.
 */
export interface DescribeTopicPartitionsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+, ignorable.
   *
   * @generated from DescribeTopicPartitionsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * The topics of this page in order of name, followed by any requested topics that the client may
   * not describe. A topic can continue on the next page.
   *
   * Type []DescribeTopicPartitionsResponseTopic, versions 0+.
   *
   * @generated from DescribeTopicPartitionsResponse.json Topics
   */
  topics: readonly DescribeTopicPartitionsResponseTopic[];
  /**
   * The position to send as `cursor` to get the next page, or null if this is the last page.
   *
   * Type Cursor, versions 0+, nullable in 0+, default null.
   *
   * @generated from DescribeTopicPartitionsResponse.json NextCursor
   */
  nextCursor: DescribeTopicPartitionsResponseCursor | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns one page of partitions, and a cursor if there are more. Errors are reported for each
 * topic, usually UNKNOWN_TOPIC_OR_PARTITION (3) or TOPIC_AUTHORIZATION_FAILED (29). Pages are not
 * a snapshot, so the metadata can change between them.
 *
 * The input for encoding DescribeTopicPartitionsResponse. Omitted fields get their default value.
 */
export interface DescribeTopicPartitionsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+, ignorable.
   * See {@linkcode DescribeTopicPartitionsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * The topics of this page in order of name, followed by any requested topics that the client may
   * not describe. A topic can continue on the next page.
   *
   * Type []DescribeTopicPartitionsResponseTopic, versions 0+.
   * See {@linkcode DescribeTopicPartitionsResponse.topics}.
   */
  topics: readonly DescribeTopicPartitionsResponseTopicInit[];
  /**
   * The position to send as `cursor` to get the next page, or null if this is the last page.
   *
   * Type Cursor, versions 0+, nullable in 0+, default null.
   * See {@linkcode DescribeTopicPartitionsResponse.nextCursor}.
   */
  nextCursor?: DescribeTopicPartitionsResponseCursorInit | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeTopicPartitionsResponsePartitionList(
  r: Reader,
  n: number,
): readonly DescribeTopicPartitionsResponsePartition[] {
  const list = allocateList<DescribeTopicPartitionsResponsePartition>(r, n, 104);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeTopicPartitionsResponsePartition = {
      errorCode: readInt16(r, "errorCode"),
      partitionIndex: readInt32(r, "partitionIndex"),
      leaderId: readInt32(r, "leaderId"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      replicaNodes: readInt32s(r, "replicaNodes", COMPACT),
      isrNodes: readInt32s(r, "isrNodes", COMPACT),
      eligibleLeaderReplicas: readList(
        r,
        readNullableCount(r, "eligibleLeaderReplicas", COMPACT, 4),
        readInt32,
      ),
      lastKnownElr: readList(r, readNullableCount(r, "lastKnownElr", COMPACT, 4), readInt32),
      offlineReplicas: readInt32s(r, "offlineReplicas", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeTopicPartitionsResponseTopicList(
  r: Reader,
  n: number,
): readonly DescribeTopicPartitionsResponseTopic[] {
  const list = allocateList<DescribeTopicPartitionsResponseTopic>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeTopicPartitionsResponseTopic = {
      errorCode: readInt16(r, "errorCode"),
      name: readNullableString(r, "name", COMPACT, decodeCachedText),
      topicId: readUuid(r, "topicId"),
      isInternal: readBool(r, "isInternal"),
      partitions: readDescribeTopicPartitionsResponsePartitionList(
        r,
        readCount(r, "partitions", COMPACT, 20),
      ),
      topicAuthorizedOperations: readInt32(r, "topicAuthorizedOperations"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeTopicPartitionsResponseCursor(
  r: Reader,
  key: Key,
): DescribeTopicPartitionsResponseCursor {
  r.down(key);
  const m: DescribeTopicPartitionsResponseCursor = {
    topicName: readString(r, "topicName", COMPACT, decodeCachedText),
    partitionIndex: readInt32(r, "partitionIndex"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readDescribeTopicPartitionsResponse(r: Reader): DescribeTopicPartitionsResponse {
  const m: DescribeTopicPartitionsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    topics: readDescribeTopicPartitionsResponseTopicList(r, readCount(r, "topics", COMPACT, 26)),
    nextCursor: readPresence(
      r,
      "nextCursor",
    ) ? readDescribeTopicPartitionsResponseCursor(r, "nextCursor")
      : null,
  };
  readTags(r, m);
  return m;
}

function writeDescribeTopicPartitionsResponsePartitionList(
  w: Writer,
  list: readonly DescribeTopicPartitionsResponsePartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      partitionIndex,
      leaderId,
      leaderEpoch = -1,
      replicaNodes,
      isrNodes,
      eligibleLeaderReplicas = null,
      lastKnownElr = null,
      offlineReplicas,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
      checkSpelling(w, m, "leaderEpoch");
    }
    if (raw.EligibleLeaderReplicas !== undefined || raw.eligible_leader_replicas !== undefined) {
      checkSpelling(w, m, "eligibleLeaderReplicas");
    }
    if (raw.LastKnownElr !== undefined || raw.last_known_elr !== undefined) {
      checkSpelling(w, m, "lastKnownElr");
    }
    let p = w.reserve(14);
    p = putInt16(w, p, "errorCode", errorCode);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt32(w, p, "leaderId", leaderId);
    putInt32(w, p, "leaderEpoch", leaderEpoch);
    writeInt32s(w, "replicaNodes", replicaNodes, COMPACT);
    writeInt32s(w, "isrNodes", isrNodes, COMPACT);
    writeList(
      w,
      eligibleLeaderReplicas,
      writeNullableCount(w, "eligibleLeaderReplicas", eligibleLeaderReplicas, COMPACT),
      writeInt32,
    );
    writeList(
      w,
      lastKnownElr,
      writeNullableCount(w, "lastKnownElr", lastKnownElr, COMPACT),
      writeInt32,
    );
    writeInt32s(w, "offlineReplicas", offlineReplicas, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeTopicPartitionsResponseTopicList(
  w: Writer,
  list: readonly DescribeTopicPartitionsResponseTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      name,
      topicId,
      isInternal = false,
      partitions,
      topicAuthorizedOperations = -2147483648,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.IsInternal !== undefined || raw.is_internal !== undefined) {
      checkSpelling(w, m, "isInternal");
    }
    if (raw.TopicAuthorizedOperations !== undefined || raw.topic_authorized_operations !== undefined) {
      checkSpelling(w, m, "topicAuthorizedOperations");
    }
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "name", name, COMPACT);
    let p = w.reserve(17);
    p = putUuid(w, p, "topicId", topicId);
    putBool(w, p, "isInternal", isInternal);
    writeDescribeTopicPartitionsResponsePartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeInt32(w, "topicAuthorizedOperations", topicAuthorizedOperations);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeTopicPartitionsResponseCursor(
  w: Writer,
  key: Key,
  m: DescribeTopicPartitionsResponseCursorInit,
): void {
  w.enterStruct(key, m);
  const { topicName, partitionIndex, unknownTaggedFields } = m;
  writeString(w, "topicName", topicName, COMPACT);
  writeInt32(w, "partitionIndex", partitionIndex);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeDescribeTopicPartitionsResponse(
  w: Writer,
  m: DescribeTopicPartitionsResponseInit,
): void {
  const { throttleTimeMs = 0, topics, nextCursor = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.NextCursor !== undefined || raw.next_cursor !== undefined) {
    checkSpelling(w, m, "nextCursor");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDescribeTopicPartitionsResponseTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  if (writePresence(w, nextCursor)) {
    writeDescribeTopicPartitionsResponseCursor(w, "nextCursor", nextCursor);
  }
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The DescribeTopicPartitions API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to any broker to get the leaders and replicas of partitions, one
 * page at a time (KIP-966). Unlike Metadata, it returns eligible leader replicas, never creates
 * topics, and does not return broker addresses. It requires `DESCRIBE` on each topic.
 *
 * Returns one page of partitions, and a cursor if there are more. Errors are reported for each
 * topic, usually UNKNOWN_TOPIC_OR_PARTITION (3) or TOPIC_AUTHORIZATION_FAILED (29). Pages are not
 * a snapshot, so the metadata can change between them.
 *
 * See {@linkcode DescribeTopicPartitionsRequest} and {@linkcode DescribeTopicPartitionsResponse} for the fields.
 */
export const DescribeTopicPartitions: Api<
  DescribeTopicPartitionsRequestInit,
  DescribeTopicPartitionsResponse
> = {
  name: "DescribeTopicPartitions",
  key: 75,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    topics: [{
      name: true,
    }],
    responsePartitionLimit: true,
    cursor: {
      topicName: true,
      partitionIndex: true,
    },
  },
  encodeRequest: encodeDescribeTopicPartitionsRequest,
  decodeResponse: decodeDescribeTopicPartitionsResponse,
  requestWriter: [encodeDescribeTopicPartitionsRequest, 0, 0, writeDescribeTopicPartitionsRequest],
  responseReader: [
    decodeDescribeTopicPartitionsResponse,
    0,
    0,
    readDescribeTopicPartitionsResponse,
  ],
};

/** The DescribeTopicPartitions API for servers: decodes requests and encodes responses. */
export const DescribeTopicPartitionsServer: ServerApi<
  DescribeTopicPartitionsRequest,
  DescribeTopicPartitionsResponseInit
> = {
  name: "DescribeTopicPartitions",
  key: 75,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeDescribeTopicPartitionsRequest,
  encodeResponse: encodeDescribeTopicPartitionsResponse,
  responseWriter: [
    encodeDescribeTopicPartitionsResponse,
    0,
    0,
    writeDescribeTopicPartitionsResponse,
  ],
  requestReader: [decodeDescribeTopicPartitionsRequest, 0, 0, readDescribeTopicPartitionsRequest],
};

const describeTopicPartitionsRequestTopicRequestShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
  ],
};

const describeTopicPartitionsRequestCursorShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [0, 32767],
      entityType: "topicName",
      required: true,
    },
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
  ],
};

/** Describes DescribeTopicPartitionsRequest for `formatJson` and `parseJson`. */
export const describeTopicPartitionsRequestShape: Shape<DescribeTopicPartitionsRequest> = {
  name: "DescribeTopicPartitionsRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeTopicPartitionsRequestTopicRequestShape,
      required: true,
    },
    { name: "responsePartitionLimit", type: "int32", versions: [0, 32767], default: 2000 },
    {
      name: "cursor",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: describeTopicPartitionsRequestCursorShape,
    },
  ],
};

const describeTopicPartitionsResponsePartitionShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "leaderId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], default: -1, ignorable: true },
    {
      name: "replicaNodes",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
    },
    { name: "isrNodes", type: "int32", array: true, versions: [0, 32767], entityType: "brokerId" },
    {
      name: "eligibleLeaderReplicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      entityType: "brokerId",
    },
    {
      name: "lastKnownElr",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      entityType: "brokerId",
    },
    {
      name: "offlineReplicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
      ignorable: true,
    },
  ],
};

const describeTopicPartitionsResponseTopicShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "name",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      entityType: "topicName",
    },
    { name: "topicId", type: "uuid", versions: [0, 32767], ignorable: true },
    { name: "isInternal", type: "bool", versions: [0, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeTopicPartitionsResponsePartitionShape,
    },
    {
      name: "topicAuthorizedOperations",
      type: "int32",
      versions: [0, 32767],
      default: -2147483648,
    },
  ],
};

const describeTopicPartitionsResponseCursorShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
  ],
};

/** Describes DescribeTopicPartitionsResponse for `formatJson` and `parseJson`. */
export const describeTopicPartitionsResponseShape: Shape<DescribeTopicPartitionsResponse> = {
  name: "DescribeTopicPartitionsResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767], ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeTopicPartitionsResponseTopicShape,
    },
    {
      name: "nextCursor",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: describeTopicPartitionsResponseCursorShape,
    },
  ],
};
