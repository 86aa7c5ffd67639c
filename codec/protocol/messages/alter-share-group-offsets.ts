// Generated from schemas/clients/AlterShareGroupOffsets{Request,Response}.json. Do not edit.

/**
 * The AlterShareGroupOffsets API (key 91), versions 0.
 *
 * An admin client sends this to the group coordinator to set the offsets from which a share group
 * consumes (KIP-932). The group must have no members, and is created if it does not exist. It
 * requires `READ` on the group and on each topic.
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
  putInt16,
  putInt32,
  putInt64,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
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
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes an AlterShareGroupOffsetsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterShareGroupOffsetsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterShareGroupOffsetsRequest {
  return runDecode(
    "AlterShareGroupOffsetsRequest",
    0,
    0,
    readAlterShareGroupOffsetsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterShareGroupOffsetsRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterShareGroupOffsetsRequest(
  message: AlterShareGroupOffsetsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "AlterShareGroupOffsetsRequest",
    0,
    0,
    writeAlterShareGroupOffsetsRequest,
    message,
    version,
  );
}

/** The codec of AlterShareGroupOffsetsRequest, for registries and tracing. */
export const AlterShareGroupOffsetsRequestCodec: MessageCodec<
  AlterShareGroupOffsetsRequest,
  AlterShareGroupOffsetsRequestInit
> = {
  name: "AlterShareGroupOffsetsRequest",
  type: "request",
  module: "clients",
  apiKey: 91,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeAlterShareGroupOffsetsRequest,
  encode: encodeAlterShareGroupOffsetsRequest,
};

/** A struct in AlterShareGroupOffsetsRequest, versions 0. */
export interface AlterShareGroupOffsetsRequestPartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterShareGroupOffsetsRequest.json AlterShareGroupOffsetsRequestPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The first offset to deliver to the group. All records from there on become available, even
   * those that were acknowledged before.
   *
   * Type int64, versions 0+.
   *
   * @generated from AlterShareGroupOffsetsRequest.json AlterShareGroupOffsetsRequestPartition.StartOffset
   */
  startOffset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterShareGroupOffsetsRequestPartition. Omitted fields get their default value.
 */
export interface AlterShareGroupOffsetsRequestPartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterShareGroupOffsetsRequestPartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The first offset to deliver to the group. All records from there on become available, even
   * those that were acknowledged before.
   *
   * Type int64, versions 0+.
   * See {@linkcode AlterShareGroupOffsetsRequestPartition.startOffset}.
   */
  startOffset: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterShareGroupOffsetsRequest, versions 0. */
export interface AlterShareGroupOffsetsRequestTopic {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from AlterShareGroupOffsetsRequest.json AlterShareGroupOffsetsRequestTopic.TopicName
   */
  topicName: string;
  /**
   * The partitions to reset, whose acknowledgements and delivery counts are discarded. Partitions
   * that are not listed keep their state.
   *
   * Type []AlterShareGroupOffsetsRequestPartition, versions 0+.
   *
   * @generated from AlterShareGroupOffsetsRequest.json AlterShareGroupOffsetsRequestTopic.Partitions
   */
  partitions: readonly AlterShareGroupOffsetsRequestPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterShareGroupOffsetsRequestTopic. Omitted fields get their default value.
 */
export interface AlterShareGroupOffsetsRequestTopicInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode AlterShareGroupOffsetsRequestTopic.topicName}.
   */
  topicName: string;
  /**
   * The partitions to reset, whose acknowledgements and delivery counts are discarded. Partitions
   * that are not listed keep their state.
   *
   * Type []AlterShareGroupOffsetsRequestPartition, versions 0+.
   * See {@linkcode AlterShareGroupOffsetsRequestTopic.partitions}.
   */
  partitions: readonly AlterShareGroupOffsetsRequestPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * An admin client sends this to the group coordinator to set the offsets from which a share group
 * consumes (KIP-932). The group must have no members, and is created if it does not exist. It
 * requires `READ` on the group and on each topic.
 *
 * A request with API key 91. Versions: 0. Flexible versions: 0+.
 */
export interface AlterShareGroupOffsetsRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from AlterShareGroupOffsetsRequest.json GroupId
   */
  groupId: string;
  /**
   * The new start offsets, grouped by topic. The group does not need to have consumed these topics
   * before.
   *
   * Type []AlterShareGroupOffsetsRequestTopic, versions 0+.
   *
   * @generated from AlterShareGroupOffsetsRequest.json Topics
   */
  topics: readonly AlterShareGroupOffsetsRequestTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to the group coordinator to set the offsets from which a share group
 * consumes (KIP-932). The group must have no members, and is created if it does not exist. It
 * requires `READ` on the group and on each topic.
 *
 * The input for encoding AlterShareGroupOffsetsRequest. Omitted fields get their default value.
 */
export interface AlterShareGroupOffsetsRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode AlterShareGroupOffsetsRequest.groupId}.
   */
  groupId: string;
  /**
   * The new start offsets, grouped by topic. The group does not need to have consumed these topics
   * before.
   *
   * Type []AlterShareGroupOffsetsRequestTopic, versions 0+.
   * See {@linkcode AlterShareGroupOffsetsRequest.topics}.
   */
  topics: readonly AlterShareGroupOffsetsRequestTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterShareGroupOffsetsRequestPartitionList(
  r: Reader,
  n: number,
): readonly AlterShareGroupOffsetsRequestPartition[] {
  const list = allocateList<AlterShareGroupOffsetsRequestPartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterShareGroupOffsetsRequestPartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      startOffset: readInt64(r, "startOffset"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterShareGroupOffsetsRequestTopicList(
  r: Reader,
  n: number,
): readonly AlterShareGroupOffsetsRequestTopic[] {
  const list = allocateList<AlterShareGroupOffsetsRequestTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterShareGroupOffsetsRequestTopic = {
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      partitions: readAlterShareGroupOffsetsRequestPartitionList(
        r,
        readCount(r, "partitions", COMPACT, 13),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterShareGroupOffsetsRequest(r: Reader): AlterShareGroupOffsetsRequest {
  const m: AlterShareGroupOffsetsRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    topics: readAlterShareGroupOffsetsRequestTopicList(r, readCount(r, "topics", COMPACT, 3)),
  };
  readTags(r, m);
  return m;
}

function writeAlterShareGroupOffsetsRequestPartitionList(
  w: Writer,
  list: readonly AlterShareGroupOffsetsRequestPartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, startOffset, unknownTaggedFields } = m;
    let p = w.reserve(12);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt64(w, p, "startOffset", startOffset);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterShareGroupOffsetsRequestTopicList(
  w: Writer,
  list: readonly AlterShareGroupOffsetsRequestTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, COMPACT);
    writeAlterShareGroupOffsetsRequestPartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterShareGroupOffsetsRequest(w: Writer, m: AlterShareGroupOffsetsRequestInit): void {
  const { groupId, topics, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, COMPACT);
  writeAlterShareGroupOffsetsRequestTopicList(w, topics, writeCount(w, "topics", topics, COMPACT));
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an AlterShareGroupOffsetsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterShareGroupOffsetsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterShareGroupOffsetsResponse {
  return runDecode(
    "AlterShareGroupOffsetsResponse",
    0,
    0,
    readAlterShareGroupOffsetsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterShareGroupOffsetsResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterShareGroupOffsetsResponse(
  message: AlterShareGroupOffsetsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "AlterShareGroupOffsetsResponse",
    0,
    0,
    writeAlterShareGroupOffsetsResponse,
    message,
    version,
  );
}

/** The codec of AlterShareGroupOffsetsResponse, for registries and tracing. */
export const AlterShareGroupOffsetsResponseCodec: MessageCodec<
  AlterShareGroupOffsetsResponse,
  AlterShareGroupOffsetsResponseInit
> = {
  name: "AlterShareGroupOffsetsResponse",
  type: "response",
  module: "clients",
  apiKey: 91,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeAlterShareGroupOffsetsResponse,
  encode: encodeAlterShareGroupOffsetsResponse,
};

/** A struct in AlterShareGroupOffsetsResponse, versions 0. */
export interface AlterShareGroupOffsetsResponsePartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterShareGroupOffsetsResponse.json AlterShareGroupOffsetsResponsePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the start offset was set. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), and
   * TOPIC_AUTHORIZATION_FAILED (29) if the client may not read the topic.
   *
   * Type int16, versions 0+.
   *
   * @generated from AlterShareGroupOffsetsResponse.json AlterShareGroupOffsetsResponsePartition.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from AlterShareGroupOffsetsResponse.json AlterShareGroupOffsetsResponsePartition.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterShareGroupOffsetsResponsePartition. Omitted fields get their default value.
 */
export interface AlterShareGroupOffsetsResponsePartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterShareGroupOffsetsResponsePartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the start offset was set. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), and
   * TOPIC_AUTHORIZATION_FAILED (29) if the client may not read the topic.
   *
   * Type int16, versions 0+.
   * See {@linkcode AlterShareGroupOffsetsResponsePartition.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode AlterShareGroupOffsetsResponsePartition.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterShareGroupOffsetsResponse, versions 0. */
export interface AlterShareGroupOffsetsResponseTopic {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from AlterShareGroupOffsetsResponse.json AlterShareGroupOffsetsResponseTopic.TopicName
   */
  topicName: string;
  /**
   * The UUID that the topic keeps until it is deleted (KIP-516), or the zero UUID if the topic does
   * not exist.
   *
   * Type uuid, versions 0+.
   *
   * @generated from AlterShareGroupOffsetsResponse.json AlterShareGroupOffsetsResponseTopic.TopicId
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []AlterShareGroupOffsetsResponsePartition, versions 0+.
   *
   * @generated from AlterShareGroupOffsetsResponse.json AlterShareGroupOffsetsResponseTopic.Partitions
   */
  partitions: readonly AlterShareGroupOffsetsResponsePartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterShareGroupOffsetsResponseTopic. Omitted fields get their default value.
 */
export interface AlterShareGroupOffsetsResponseTopicInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode AlterShareGroupOffsetsResponseTopic.topicName}.
   */
  topicName: string;
  /**
   * The UUID that the topic keeps until it is deleted (KIP-516), or the zero UUID if the topic does
   * not exist.
   *
   * Type uuid, versions 0+.
   * See {@linkcode AlterShareGroupOffsetsResponseTopic.topicId}.
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []AlterShareGroupOffsetsResponsePartition, versions 0+.
   * See {@linkcode AlterShareGroupOffsetsResponseTopic.partitions}.
   */
  partitions: readonly AlterShareGroupOffsetsResponsePartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reports for each partition whether its start offset was set. After NON_EMPTY_GROUP (68), stop
 * the group's consumers and try again. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE
 * (15), find the coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * A response with API key 91. Versions: 0. Flexible versions: 0+.
 */
export interface AlterShareGroupOffsetsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterShareGroupOffsetsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error that applies to the whole request, or 0. Errors include NOT_COORDINATOR (16),
   * GROUP_AUTHORIZATION_FAILED (30), NON_EMPTY_GROUP (68), and GROUP_ID_NOT_FOUND (69) if the ID
   * belongs to another type of group.
   *
   * Type int16, versions 0+.
   *
   * @generated from AlterShareGroupOffsetsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from AlterShareGroupOffsetsResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The outcome for each requested topic, including those that failed. Check the top-level
   * `errorCode` first.
   *
   * Type []AlterShareGroupOffsetsResponseTopic, versions 0+.
   *
   * @generated from AlterShareGroupOffsetsResponse.json Responses
   */
  responses: readonly AlterShareGroupOffsetsResponseTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports for each partition whether its start offset was set. After NON_EMPTY_GROUP (68), stop
 * the group's consumers and try again. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE
 * (15), find the coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * The input for encoding AlterShareGroupOffsetsResponse. Omitted fields get their default value.
 */
export interface AlterShareGroupOffsetsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterShareGroupOffsetsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error that applies to the whole request, or 0. Errors include NOT_COORDINATOR (16),
   * GROUP_AUTHORIZATION_FAILED (30), NON_EMPTY_GROUP (68), and GROUP_ID_NOT_FOUND (69) if the ID
   * belongs to another type of group.
   *
   * Type int16, versions 0+.
   * See {@linkcode AlterShareGroupOffsetsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode AlterShareGroupOffsetsResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The outcome for each requested topic, including those that failed. Check the top-level
   * `errorCode` first.
   *
   * Type []AlterShareGroupOffsetsResponseTopic, versions 0+.
   * See {@linkcode AlterShareGroupOffsetsResponse.responses}.
   */
  responses: readonly AlterShareGroupOffsetsResponseTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterShareGroupOffsetsResponsePartitionList(
  r: Reader,
  n: number,
): readonly AlterShareGroupOffsetsResponsePartition[] {
  const list = allocateList<AlterShareGroupOffsetsResponsePartition>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterShareGroupOffsetsResponsePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterShareGroupOffsetsResponseTopicList(
  r: Reader,
  n: number,
): readonly AlterShareGroupOffsetsResponseTopic[] {
  const list = allocateList<AlterShareGroupOffsetsResponseTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterShareGroupOffsetsResponseTopic = {
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      topicId: readUuid(r, "topicId"),
      partitions: readAlterShareGroupOffsetsResponsePartitionList(
        r,
        readCount(r, "partitions", COMPACT, 8),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterShareGroupOffsetsResponse(r: Reader): AlterShareGroupOffsetsResponse {
  const m: AlterShareGroupOffsetsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    responses: readAlterShareGroupOffsetsResponseTopicList(
      r,
      readCount(r, "responses", COMPACT, 19),
    ),
  };
  readTags(r, m);
  return m;
}

function writeAlterShareGroupOffsetsResponsePartitionList(
  w: Writer,
  list: readonly AlterShareGroupOffsetsResponsePartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, errorCode = 0, errorMessage = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt16(w, p, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterShareGroupOffsetsResponseTopicList(
  w: Writer,
  list: readonly AlterShareGroupOffsetsResponseTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, topicId, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, COMPACT);
    writeUuid(w, "topicId", topicId);
    writeAlterShareGroupOffsetsResponsePartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterShareGroupOffsetsResponse(
  w: Writer,
  m: AlterShareGroupOffsetsResponseInit,
): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    errorMessage = null,
    responses,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeAlterShareGroupOffsetsResponseTopicList(
    w,
    responses,
    writeCount(w, "responses", responses, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The AlterShareGroupOffsets API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to the group coordinator to set the offsets from which a share group
 * consumes (KIP-932). The group must have no members, and is created if it does not exist. It
 * requires `READ` on the group and on each topic.
 *
 * Reports for each partition whether its start offset was set. After NON_EMPTY_GROUP (68), stop
 * the group's consumers and try again. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE
 * (15), find the coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * See {@linkcode AlterShareGroupOffsetsRequest} and {@linkcode AlterShareGroupOffsetsResponse} for the fields.
 */
export const AlterShareGroupOffsets: Api<
  AlterShareGroupOffsetsRequestInit,
  AlterShareGroupOffsetsResponse
> = {
  name: "AlterShareGroupOffsets",
  key: 91,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    groupId: true,
    topics: [{
      topicName: true,
      partitions: [{
        partitionIndex: true,
        startOffset: true,
      }],
    }],
  },
  encodeRequest: encodeAlterShareGroupOffsetsRequest,
  decodeResponse: decodeAlterShareGroupOffsetsResponse,
  requestWriter: [encodeAlterShareGroupOffsetsRequest, 0, 0, writeAlterShareGroupOffsetsRequest],
  responseReader: [decodeAlterShareGroupOffsetsResponse, 0, 0, readAlterShareGroupOffsetsResponse],
};

/** The AlterShareGroupOffsets API for servers: decodes requests and encodes responses. */
export const AlterShareGroupOffsetsServer: ServerApi<
  AlterShareGroupOffsetsRequest,
  AlterShareGroupOffsetsResponseInit
> = {
  name: "AlterShareGroupOffsets",
  key: 91,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeAlterShareGroupOffsetsRequest,
  encodeResponse: encodeAlterShareGroupOffsetsResponse,
  responseWriter: [encodeAlterShareGroupOffsetsResponse, 0, 0, writeAlterShareGroupOffsetsResponse],
  requestReader: [decodeAlterShareGroupOffsetsRequest, 0, 0, readAlterShareGroupOffsetsRequest],
};

const alterShareGroupOffsetsRequestPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "startOffset", type: "int64", versions: [0, 32767], required: true },
  ],
};

const alterShareGroupOffsetsRequestTopicShape: StructShape = {
  fields: [
    {
      name: "topicName",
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
      struct: alterShareGroupOffsetsRequestPartitionShape,
      required: true,
    },
  ],
};

/** Describes AlterShareGroupOffsetsRequest for `formatJson` and `parseJson`. */
export const alterShareGroupOffsetsRequestShape: Shape<AlterShareGroupOffsetsRequest> = {
  name: "AlterShareGroupOffsetsRequest",
  minVersion: 0,
  maxVersion: 0,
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
      struct: alterShareGroupOffsetsRequestTopicShape,
      required: true,
    },
  ],
};

const alterShareGroupOffsetsResponsePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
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

const alterShareGroupOffsetsResponseTopicShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterShareGroupOffsetsResponsePartitionShape,
    },
  ],
};

/** Describes AlterShareGroupOffsetsResponse for `formatJson` and `parseJson`. */
export const alterShareGroupOffsetsResponseShape: Shape<AlterShareGroupOffsetsResponse> = {
  name: "AlterShareGroupOffsetsResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterShareGroupOffsetsResponseTopicShape,
    },
  ],
};
