// Generated from schemas/clients/DescribeShareGroupOffsets{Request,Response}.json. Do not edit.

/**
 * The DescribeShareGroupOffsets API (key 90), versions 0-1.
 *
 * An admin client sends this to a group coordinator to get the start offsets of share groups
 * (KIP-932) and, from version 1, their lag (KIP-1226). It is the counterpart of OffsetFetch for
 * share groups. It requires `DESCRIBE` on each group and topic.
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
  readNullableCount,
  readNullableString,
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
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a DescribeShareGroupOffsetsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeShareGroupOffsetsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeShareGroupOffsetsRequest {
  return runDecode(
    "DescribeShareGroupOffsetsRequest",
    0,
    1,
    readDescribeShareGroupOffsetsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeShareGroupOffsetsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeShareGroupOffsetsRequest(
  message: DescribeShareGroupOffsetsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeShareGroupOffsetsRequest",
    0,
    1,
    writeDescribeShareGroupOffsetsRequest,
    message,
    version,
  );
}

/** The codec of DescribeShareGroupOffsetsRequest, for registries and tracing. */
export const DescribeShareGroupOffsetsRequestCodec: MessageCodec<
  DescribeShareGroupOffsetsRequest,
  DescribeShareGroupOffsetsRequestInit
> = {
  name: "DescribeShareGroupOffsetsRequest",
  type: "request",
  module: "clients",
  apiKey: 90,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeDescribeShareGroupOffsetsRequest,
  encode: encodeDescribeShareGroupOffsetsRequest,
};

/** A struct in DescribeShareGroupOffsetsRequest, versions 0-1. */
export interface DescribeShareGroupOffsetsRequestTopic {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeShareGroupOffsetsRequest.json DescribeShareGroupOffsetsRequestTopic.TopicName
   */
  topicName: string;
  /**
   * The numbers of the partitions to look up. They must be listed, because an empty list does not
   * select all of them.
   *
   * Type []int32, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsRequest.json DescribeShareGroupOffsetsRequestTopic.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeShareGroupOffsetsRequestTopic. Omitted fields get their default value.
 */
export interface DescribeShareGroupOffsetsRequestTopicInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeShareGroupOffsetsRequestTopic.topicName}.
   */
  topicName: string;
  /**
   * The numbers of the partitions to look up. They must be listed, because an empty list does not
   * select all of them.
   *
   * Type []int32, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsRequestTopic.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeShareGroupOffsetsRequest, versions 0-1. */
export interface DescribeShareGroupOffsetsRequestGroup {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from DescribeShareGroupOffsetsRequest.json DescribeShareGroupOffsetsRequestGroup.GroupId
   */
  groupId: string;
  /**
   * The partitions to look up, grouped by topic, or null for all partitions for which the group has
   * state. With null, topics that the client may not describe are omitted.
   *
   * Type []DescribeShareGroupOffsetsRequestTopic, versions 0+, nullable in 0+.
   *
   * @generated from DescribeShareGroupOffsetsRequest.json DescribeShareGroupOffsetsRequestGroup.Topics
   */
  topics: readonly DescribeShareGroupOffsetsRequestTopic[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeShareGroupOffsetsRequestGroup. Omitted fields get their default value.
 */
export interface DescribeShareGroupOffsetsRequestGroupInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode DescribeShareGroupOffsetsRequestGroup.groupId}.
   */
  groupId: string;
  /**
   * The partitions to look up, grouped by topic, or null for all partitions for which the group has
   * state. With null, topics that the client may not describe are omitted.
   *
   * Type []DescribeShareGroupOffsetsRequestTopic, versions 0+, nullable in 0+.
   * See {@linkcode DescribeShareGroupOffsetsRequestGroup.topics}.
   */
  topics: readonly DescribeShareGroupOffsetsRequestTopicInit[] | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * An admin client sends this to a group coordinator to get the start offsets of share groups
 * (KIP-932) and, from version 1, their lag (KIP-1226). It is the counterpart of OffsetFetch for
 * share groups. It requires `DESCRIBE` on each group and topic.
 *
 * A request with API key 90. Versions: 0-1. Flexible versions: 0+.
 */
export interface DescribeShareGroupOffsetsRequest {
  /**
   * The share groups to look up, each with its own selection of partitions. Each group succeeds or
   * fails on its own.
   *
   * Type []DescribeShareGroupOffsetsRequestGroup, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsRequest.json Groups
   */
  groups: readonly DescribeShareGroupOffsetsRequestGroup[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to a group coordinator to get the start offsets of share groups
 * (KIP-932) and, from version 1, their lag (KIP-1226). It is the counterpart of OffsetFetch for
 * share groups. It requires `DESCRIBE` on each group and topic.
 *
 * The input for encoding DescribeShareGroupOffsetsRequest. Omitted fields get their default value.
 */
export interface DescribeShareGroupOffsetsRequestInit {
  /**
   * The share groups to look up, each with its own selection of partitions. Each group succeeds or
   * fails on its own.
   *
   * Type []DescribeShareGroupOffsetsRequestGroup, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsRequest.groups}.
   */
  groups: readonly DescribeShareGroupOffsetsRequestGroupInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeShareGroupOffsetsRequestTopicList(
  r: Reader,
  n: number,
): readonly DescribeShareGroupOffsetsRequestTopic[] {
  const list = allocateList<DescribeShareGroupOffsetsRequestTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeShareGroupOffsetsRequestTopic = {
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeShareGroupOffsetsRequestGroupList(
  r: Reader,
  n: number,
): readonly DescribeShareGroupOffsetsRequestGroup[] {
  const list = allocateList<DescribeShareGroupOffsetsRequestGroup>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeShareGroupOffsetsRequestGroup = {
      groupId: readString(r, "groupId", COMPACT, decodeCachedText),
      topics: readDescribeShareGroupOffsetsRequestTopicList(
        r,
        readNullableCount(r, "topics", COMPACT, 3),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeShareGroupOffsetsRequest(r: Reader): DescribeShareGroupOffsetsRequest {
  const m: DescribeShareGroupOffsetsRequest = {
    groups: readDescribeShareGroupOffsetsRequestGroupList(r, readCount(r, "groups", COMPACT, 3)),
  };
  readTags(r, m);
  return m;
}

function writeDescribeShareGroupOffsetsRequestTopicList(
  w: Writer,
  list: readonly DescribeShareGroupOffsetsRequestTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, COMPACT);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeShareGroupOffsetsRequestGroupList(
  w: Writer,
  list: readonly DescribeShareGroupOffsetsRequestGroupInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { groupId, topics, unknownTaggedFields } = m;
    writeString(w, "groupId", groupId, COMPACT);
    writeDescribeShareGroupOffsetsRequestTopicList(
      w,
      topics,
      writeNullableCount(w, "topics", topics, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeShareGroupOffsetsRequest(
  w: Writer,
  m: DescribeShareGroupOffsetsRequestInit,
): void {
  const { groups, unknownTaggedFields } = m;
  writeDescribeShareGroupOffsetsRequestGroupList(
    w,
    groups,
    writeCount(w, "groups", groups, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeShareGroupOffsetsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeShareGroupOffsetsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeShareGroupOffsetsResponse {
  return runDecode(
    "DescribeShareGroupOffsetsResponse",
    0,
    1,
    readDescribeShareGroupOffsetsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeShareGroupOffsetsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeShareGroupOffsetsResponse(
  message: DescribeShareGroupOffsetsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeShareGroupOffsetsResponse",
    0,
    1,
    writeDescribeShareGroupOffsetsResponse,
    message,
    version,
  );
}

/** The codec of DescribeShareGroupOffsetsResponse, for registries and tracing. */
export const DescribeShareGroupOffsetsResponseCodec: MessageCodec<
  DescribeShareGroupOffsetsResponse,
  DescribeShareGroupOffsetsResponseInit
> = {
  name: "DescribeShareGroupOffsetsResponse",
  type: "response",
  module: "clients",
  apiKey: 90,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeDescribeShareGroupOffsetsResponse,
  encode: encodeDescribeShareGroupOffsetsResponse,
};

/** A struct in DescribeShareGroupOffsetsResponse, versions 0-1. */
export interface DescribeShareGroupOffsetsResponsePartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponsePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The share-partition start offset, before which no record is delivered any more. Some later
   * records may be acknowledged too. It is -1 if the group has no offset or it could not be read.
   *
   * Type int64, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponsePartition.StartOffset
   */
  startOffset: bigint;
  /**
   * The partition leader epoch that is stored with the group's state, which can be older than the
   * current one. It is meaningless if `startOffset` is -1.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponsePartition.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * How many offsets the group still has to process: the partition's end offset minus
   * `startOffset`, less those already acknowledged or archived (KIP-1226). It is -1 if it is not
   * known.
   *
   * Type int64, versions 1+, default -1, ignorable.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponsePartition.Lag
   */
  lag: bigint;
  /**
   * 0 on success, and also for a topic that does not exist. It is TOPIC_AUTHORIZATION_FAILED (29)
   * if the client may not describe the topic, or the error from looking up the end offset for
   * `lag`.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponsePartition.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponsePartition.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeShareGroupOffsetsResponsePartition. Omitted fields get their default value.
 */
export interface DescribeShareGroupOffsetsResponsePartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsResponsePartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The share-partition start offset, before which no record is delivered any more. Some later
   * records may be acknowledged too. It is -1 if the group has no offset or it could not be read.
   *
   * Type int64, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsResponsePartition.startOffset}.
   */
  startOffset: bigint;
  /**
   * The partition leader epoch that is stored with the group's state, which can be older than the
   * current one. It is meaningless if `startOffset` is -1.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsResponsePartition.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * How many offsets the group still has to process: the partition's end offset minus
   * `startOffset`, less those already acknowledged or archived (KIP-1226). It is -1 if it is not
   * known.
   *
   * Type int64, versions 1+, default -1, ignorable.
   * See {@linkcode DescribeShareGroupOffsetsResponsePartition.lag}.
   */
  lag?: bigint | undefined;
  /**
   * 0 on success, and also for a topic that does not exist. It is TOPIC_AUTHORIZATION_FAILED (29)
   * if the client may not describe the topic, or the error from looking up the end offset for
   * `lag`.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsResponsePartition.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode DescribeShareGroupOffsetsResponsePartition.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeShareGroupOffsetsResponse, versions 0-1. */
export interface DescribeShareGroupOffsetsResponseTopic {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponseTopic.TopicName
   */
  topicName: string;
  /**
   * The UUID that the topic keeps until it is deleted (KIP-516). It is the zero UUID if the topic
   * does not exist or the client may not describe it.
   *
   * Type uuid, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponseTopic.TopicId
   */
  topicId: string;
  /**
   * One entry for each partition that was looked up, including those that failed or for which the
   * group has no state.
   *
   * Type []DescribeShareGroupOffsetsResponsePartition, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponseTopic.Partitions
   */
  partitions: readonly DescribeShareGroupOffsetsResponsePartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeShareGroupOffsetsResponseTopic. Omitted fields get their default value.
 */
export interface DescribeShareGroupOffsetsResponseTopicInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeShareGroupOffsetsResponseTopic.topicName}.
   */
  topicName: string;
  /**
   * The UUID that the topic keeps until it is deleted (KIP-516). It is the zero UUID if the topic
   * does not exist or the client may not describe it.
   *
   * Type uuid, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsResponseTopic.topicId}.
   */
  topicId: string;
  /**
   * One entry for each partition that was looked up, including those that failed or for which the
   * group has no state.
   *
   * Type []DescribeShareGroupOffsetsResponsePartition, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsResponseTopic.partitions}.
   */
  partitions: readonly DescribeShareGroupOffsetsResponsePartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeShareGroupOffsetsResponse, versions 0-1. */
export interface DescribeShareGroupOffsetsResponseGroup {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponseGroup.GroupId
   */
  groupId: string;
  /**
   * The group's progress, grouped by topic, in no particular order. It is empty if the group has an
   * error.
   *
   * Type []DescribeShareGroupOffsetsResponseTopic, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponseGroup.Topics
   */
  topics: readonly DescribeShareGroupOffsetsResponseTopic[];
  /**
   * An error that applies to the whole group, or 0. Errors include COORDINATOR_NOT_AVAILABLE (15),
   * NOT_COORDINATOR (16) and GROUP_AUTHORIZATION_FAILED (30).
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponseGroup.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json DescribeShareGroupOffsetsResponseGroup.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeShareGroupOffsetsResponseGroup. Omitted fields get their default value.
 */
export interface DescribeShareGroupOffsetsResponseGroupInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode DescribeShareGroupOffsetsResponseGroup.groupId}.
   */
  groupId: string;
  /**
   * The group's progress, grouped by topic, in no particular order. It is empty if the group has an
   * error.
   *
   * Type []DescribeShareGroupOffsetsResponseTopic, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsResponseGroup.topics}.
   */
  topics: readonly DescribeShareGroupOffsetsResponseTopicInit[];
  /**
   * An error that applies to the whole group, or 0. Errors include COORDINATOR_NOT_AVAILABLE (15),
   * NOT_COORDINATOR (16) and GROUP_AUTHORIZATION_FAILED (30).
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsResponseGroup.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode DescribeShareGroupOffsetsResponseGroup.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the start offset and lag of each share group in each partition. A partition without
 * state has start offset -1 and no error. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE
 * (15), find the coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * A response with API key 90. Versions: 0-1. Flexible versions: 0+.
 */
export interface DescribeShareGroupOffsetsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each requested group, including those that failed. Match them by `groupId`,
   * because the order can differ from the request.
   *
   * Type []DescribeShareGroupOffsetsResponseGroup, versions 0+.
   *
   * @generated from DescribeShareGroupOffsetsResponse.json Groups
   */
  groups: readonly DescribeShareGroupOffsetsResponseGroup[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the start offset and lag of each share group in each partition. A partition without
 * state has start offset -1 and no error. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE
 * (15), find the coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * The input for encoding DescribeShareGroupOffsetsResponse. Omitted fields get their default value.
 */
export interface DescribeShareGroupOffsetsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each requested group, including those that failed. Match them by `groupId`,
   * because the order can differ from the request.
   *
   * Type []DescribeShareGroupOffsetsResponseGroup, versions 0+.
   * See {@linkcode DescribeShareGroupOffsetsResponse.groups}.
   */
  groups: readonly DescribeShareGroupOffsetsResponseGroupInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeShareGroupOffsetsResponsePartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeShareGroupOffsetsResponsePartition[] {
  const list = allocateList<DescribeShareGroupOffsetsResponsePartition>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeShareGroupOffsetsResponsePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      startOffset: readInt64(r, "startOffset"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      lag: version >= 1 ? readInt64(r, "lag") : MINUS_ONE,
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeShareGroupOffsetsResponseTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeShareGroupOffsetsResponseTopic[] {
  const list = allocateList<DescribeShareGroupOffsetsResponseTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeShareGroupOffsetsResponseTopic = {
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      topicId: readUuid(r, "topicId"),
      partitions: readDescribeShareGroupOffsetsResponsePartitionList(
        r,
        readCount(r, "partitions", COMPACT, version >= 1 ? 28 : 20),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeShareGroupOffsetsResponseGroupList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeShareGroupOffsetsResponseGroup[] {
  const list = allocateList<DescribeShareGroupOffsetsResponseGroup>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeShareGroupOffsetsResponseGroup = {
      groupId: readString(r, "groupId", COMPACT, decodeCachedText),
      topics: readDescribeShareGroupOffsetsResponseTopicList(
        r,
        readCount(r, "topics", COMPACT, 19),
        version,
      ),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeShareGroupOffsetsResponse(
  r: Reader,
  version: number,
): DescribeShareGroupOffsetsResponse {
  const m: DescribeShareGroupOffsetsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    groups: readDescribeShareGroupOffsetsResponseGroupList(
      r,
      readCount(r, "groups", COMPACT, 6),
      version,
    ),
  };
  readTags(r, m);
  return m;
}

function writeDescribeShareGroupOffsetsResponsePartitionList(
  w: Writer,
  list: readonly DescribeShareGroupOffsetsResponsePartitionInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      startOffset,
      leaderEpoch,
      lag = MINUS_ONE,
      errorCode = 0,
      errorMessage = null,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.Lag !== undefined) checkSpelling(w, m, "lag");
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    let p = w.reserve(26);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt64(w, p, "startOffset", startOffset);
    p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    if (version >= 1) p = putInt64(w, p, "lag", lag);
    p = putInt16(w, p, "errorCode", errorCode);
    w.position = p;
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeShareGroupOffsetsResponseTopicList(
  w: Writer,
  list: readonly DescribeShareGroupOffsetsResponseTopicInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, topicId, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, COMPACT);
    writeUuid(w, "topicId", topicId);
    writeDescribeShareGroupOffsetsResponsePartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeShareGroupOffsetsResponseGroupList(
  w: Writer,
  list: readonly DescribeShareGroupOffsetsResponseGroupInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { groupId, topics, errorCode = 0, errorMessage = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    writeString(w, "groupId", groupId, COMPACT);
    writeDescribeShareGroupOffsetsResponseTopicList(
      w,
      topics,
      writeCount(w, "topics", topics, COMPACT),
      version,
    );
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeShareGroupOffsetsResponse(
  w: Writer,
  m: DescribeShareGroupOffsetsResponseInit,
  version: number,
): void {
  const { throttleTimeMs = 0, groups, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDescribeShareGroupOffsetsResponseGroupList(
    w,
    groups,
    writeCount(w, "groups", groups, COMPACT),
    version,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The DescribeShareGroupOffsets API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to a group coordinator to get the start offsets of share groups
 * (KIP-932) and, from version 1, their lag (KIP-1226). It is the counterpart of OffsetFetch for
 * share groups. It requires `DESCRIBE` on each group and topic.
 *
 * Returns the start offset and lag of each share group in each partition. A partition without
 * state has start offset -1 and no error. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE
 * (15), find the coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * See {@linkcode DescribeShareGroupOffsetsRequest} and {@linkcode DescribeShareGroupOffsetsResponse} for the fields.
 */
export const DescribeShareGroupOffsets: Api<
  DescribeShareGroupOffsetsRequestInit,
  DescribeShareGroupOffsetsResponse
> = {
  name: "DescribeShareGroupOffsets",
  key: 90,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    groups: [{
      groupId: true,
      topics: [{
        topicName: true,
        partitions: true,
      }],
    }],
  },
  encodeRequest: encodeDescribeShareGroupOffsetsRequest,
  decodeResponse: decodeDescribeShareGroupOffsetsResponse,
  requestWriter: [
    encodeDescribeShareGroupOffsetsRequest,
    0,
    1,
    writeDescribeShareGroupOffsetsRequest,
  ],
  responseReader: [
    decodeDescribeShareGroupOffsetsResponse,
    0,
    1,
    readDescribeShareGroupOffsetsResponse,
  ],
};

/** The DescribeShareGroupOffsets API for servers: decodes requests and encodes responses. */
export const DescribeShareGroupOffsetsServer: ServerApi<
  DescribeShareGroupOffsetsRequest,
  DescribeShareGroupOffsetsResponseInit
> = {
  name: "DescribeShareGroupOffsets",
  key: 90,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeDescribeShareGroupOffsetsRequest,
  encodeResponse: encodeDescribeShareGroupOffsetsResponse,
  responseWriter: [
    encodeDescribeShareGroupOffsetsResponse,
    0,
    1,
    writeDescribeShareGroupOffsetsResponse,
  ],
  requestReader: [
    decodeDescribeShareGroupOffsetsRequest,
    0,
    1,
    readDescribeShareGroupOffsetsRequest,
  ],
};

const describeShareGroupOffsetsRequestTopicShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [0, 32767],
      entityType: "topicName",
      required: true,
    },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

const describeShareGroupOffsetsRequestGroupShape: StructShape = {
  fields: [
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: describeShareGroupOffsetsRequestTopicShape,
      required: true,
    },
  ],
};

/** Describes DescribeShareGroupOffsetsRequest for `formatJson` and `parseJson`. */
export const describeShareGroupOffsetsRequestShape: Shape<DescribeShareGroupOffsetsRequest> = {
  name: "DescribeShareGroupOffsetsRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "groups",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeShareGroupOffsetsRequestGroupShape,
      required: true,
    },
  ],
};

const describeShareGroupOffsetsResponsePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "startOffset", type: "int64", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
    { name: "lag", type: "int64", versions: [1, 32767], default: -1n, ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
  ],
};

const describeShareGroupOffsetsResponseTopicShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeShareGroupOffsetsResponsePartitionShape,
    },
  ],
};

const describeShareGroupOffsetsResponseGroupShape: StructShape = {
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], entityType: "groupId" },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeShareGroupOffsetsResponseTopicShape,
    },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
  ],
};

/** Describes DescribeShareGroupOffsetsResponse for `formatJson` and `parseJson`. */
export const describeShareGroupOffsetsResponseShape: Shape<DescribeShareGroupOffsetsResponse> = {
  name: "DescribeShareGroupOffsetsResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "groups",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeShareGroupOffsetsResponseGroupShape,
    },
  ],
};
