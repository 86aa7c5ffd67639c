// Generated from schemas/clients/DescribeTopicPartitions{Request,Response}.json. Do not edit.

/**
 * The DescribeTopicPartitions API (key 75), versions 0.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type Key,
  type MessageCodec,
  orNull,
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

/** The codec of DescribeTopicPartitionsRequest, for registries, `encodeInto` and tracing. */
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
  write: writeDescribeTopicPartitionsRequest,
};

/** A struct in DescribeTopicPartitionsRequest, versions 0. */
export interface DescribeTopicPartitionsRequestTopicRequest {
  /**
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
  /** See {@linkcode DescribeTopicPartitionsRequestTopicRequest.name}. */
  name: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeTopicPartitionsRequest, versions 0. */
export interface DescribeTopicPartitionsRequestCursor {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeTopicPartitionsRequest.json Cursor.TopicName
   */
  topicName: string;
  /**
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
  /** See {@linkcode DescribeTopicPartitionsRequestCursor.topicName}. */
  topicName: string;
  /** See {@linkcode DescribeTopicPartitionsRequestCursor.partitionIndex}. */
  partitionIndex: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 75. Versions: 0. Flexible versions: 0+. */
export interface DescribeTopicPartitionsRequest {
  /**
   * Type []TopicRequest, versions 0+.
   *
   * @generated from DescribeTopicPartitionsRequest.json Topics
   */
  topics: readonly DescribeTopicPartitionsRequestTopicRequest[];
  /**
   * Type int32, versions 0+, default 2000.
   *
   * @generated from DescribeTopicPartitionsRequest.json ResponsePartitionLimit
   */
  responsePartitionLimit: number;
  /**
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
 * The input for encoding DescribeTopicPartitionsRequest. Omitted fields get their default value.
 */
export interface DescribeTopicPartitionsRequestInit {
  /** See {@linkcode DescribeTopicPartitionsRequest.topics}. */
  topics: readonly DescribeTopicPartitionsRequestTopicRequestInit[];
  /** See {@linkcode DescribeTopicPartitionsRequest.responsePartitionLimit}. */
  responsePartitionLimit?: number | undefined;
  /** See {@linkcode DescribeTopicPartitionsRequest.cursor}. */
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

/** The codec of DescribeTopicPartitionsResponse, for registries, `encodeInto` and tracing. */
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
  write: writeDescribeTopicPartitionsResponse,
};

/** A struct in DescribeTopicPartitionsResponse, versions 0. */
export interface DescribeTopicPartitionsResponsePartition {
  /**
   * Type int16, versions 0+.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.ErrorCode
   */
  errorCode: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.LeaderId
   */
  leaderId: number;
  /**
   * Type int32, versions 0+, default -1, ignorable.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.ReplicaNodes
   */
  replicaNodes: readonly number[];
  /**
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.IsrNodes
   */
  isrNodes: readonly number[];
  /**
   * Type []int32, versions 0+, nullable in 0+, default null, entity type brokerId.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.EligibleLeaderReplicas
   */
  eligibleLeaderReplicas: readonly number[] | null;
  /**
   * Type []int32, versions 0+, nullable in 0+, default null, entity type brokerId.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponsePartition.LastKnownElr
   */
  lastKnownElr: readonly number[] | null;
  /**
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
  /** See {@linkcode DescribeTopicPartitionsResponsePartition.errorCode}. */
  errorCode: number;
  /** See {@linkcode DescribeTopicPartitionsResponsePartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode DescribeTopicPartitionsResponsePartition.leaderId}. */
  leaderId: number;
  /** See {@linkcode DescribeTopicPartitionsResponsePartition.leaderEpoch}. */
  leaderEpoch?: number | undefined;
  /** See {@linkcode DescribeTopicPartitionsResponsePartition.replicaNodes}. */
  replicaNodes: readonly number[];
  /** See {@linkcode DescribeTopicPartitionsResponsePartition.isrNodes}. */
  isrNodes: readonly number[];
  /** See {@linkcode DescribeTopicPartitionsResponsePartition.eligibleLeaderReplicas}. */
  eligibleLeaderReplicas?: readonly number[] | null | undefined;
  /** See {@linkcode DescribeTopicPartitionsResponsePartition.lastKnownElr}. */
  lastKnownElr?: readonly number[] | null | undefined;
  /** See {@linkcode DescribeTopicPartitionsResponsePartition.offlineReplicas}. */
  offlineReplicas: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeTopicPartitionsResponse, versions 0. */
export interface DescribeTopicPartitionsResponseTopic {
  /**
   * Type int16, versions 0+.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponseTopic.ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+, entity type topicName.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponseTopic.Name
   */
  name: string | null;
  /**
   * Type uuid, versions 0+, ignorable.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponseTopic.TopicId
   */
  topicId: string;
  /**
   * Type bool, versions 0+, default false, ignorable.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponseTopic.IsInternal
   */
  isInternal: boolean;
  /**
   * Type []DescribeTopicPartitionsResponsePartition, versions 0+.
   *
   * @generated from DescribeTopicPartitionsResponse.json DescribeTopicPartitionsResponseTopic.Partitions
   */
  partitions: readonly DescribeTopicPartitionsResponsePartition[];
  /**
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
  /** See {@linkcode DescribeTopicPartitionsResponseTopic.errorCode}. */
  errorCode: number;
  /** See {@linkcode DescribeTopicPartitionsResponseTopic.name}. */
  name: string | null;
  /** See {@linkcode DescribeTopicPartitionsResponseTopic.topicId}. */
  topicId: string;
  /** See {@linkcode DescribeTopicPartitionsResponseTopic.isInternal}. */
  isInternal?: boolean | undefined;
  /** See {@linkcode DescribeTopicPartitionsResponseTopic.partitions}. */
  partitions: readonly DescribeTopicPartitionsResponsePartitionInit[];
  /** See {@linkcode DescribeTopicPartitionsResponseTopic.topicAuthorizedOperations}. */
  topicAuthorizedOperations?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeTopicPartitionsResponse, versions 0. */
export interface DescribeTopicPartitionsResponseCursor {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeTopicPartitionsResponse.json Cursor.TopicName
   */
  topicName: string;
  /**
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
  /** See {@linkcode DescribeTopicPartitionsResponseCursor.topicName}. */
  topicName: string;
  /** See {@linkcode DescribeTopicPartitionsResponseCursor.partitionIndex}. */
  partitionIndex: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 75. Versions: 0. Flexible versions: 0+. */
export interface DescribeTopicPartitionsResponse {
  /**
   * Type int32, versions 0+, ignorable.
   *
   * @generated from DescribeTopicPartitionsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type []DescribeTopicPartitionsResponseTopic, versions 0+.
   *
   * @generated from DescribeTopicPartitionsResponse.json Topics
   */
  topics: readonly DescribeTopicPartitionsResponseTopic[];
  /**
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
 * The input for encoding DescribeTopicPartitionsResponse. Omitted fields get their default value.
 */
export interface DescribeTopicPartitionsResponseInit {
  /** See {@linkcode DescribeTopicPartitionsResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode DescribeTopicPartitionsResponse.topics}. */
  topics: readonly DescribeTopicPartitionsResponseTopicInit[];
  /** See {@linkcode DescribeTopicPartitionsResponse.nextCursor}. */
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
      eligibleLeaderReplicas: orNull(
        readNullableCount(r, "eligibleLeaderReplicas", COMPACT, 4),
        (n) => readList(r, n, readInt32),
      ),
      lastKnownElr: orNull(
        readNullableCount(r, "lastKnownElr", COMPACT, 4),
        (n) => readList(r, n, readInt32),
      ),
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
      errorCode,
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
    const atErrorCode = w.reserve(14);
    putInt16(w, atErrorCode, "errorCode", errorCode);
    putInt32(w, atErrorCode + 2, "partitionIndex", partitionIndex);
    putInt32(w, atErrorCode + 6, "leaderId", leaderId);
    putInt32(w, atErrorCode + 10, "leaderEpoch", leaderEpoch);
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
      errorCode,
      name,
      topicId,
      isInternal = false,
      partitions,
      topicAuthorizedOperations = -2147483648,
      unknownTaggedFields,
    } = m;
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "name", name, COMPACT);
    const atTopicId = w.reserve(17);
    putUuid(w, atTopicId, "topicId", topicId);
    putBool(w, atTopicId + 16, "isInternal", isInternal);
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
  const { throttleTimeMs, topics, nextCursor = null, unknownTaggedFields } = m;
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

/** The DescribeTopicPartitions API for clients: encodes requests and decodes responses. */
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
  encodeRequest: encodeDescribeTopicPartitionsRequest,
  decodeResponse: decodeDescribeTopicPartitionsResponse,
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
};

const describeTopicPartitionsRequestTopicRequestShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
  ],
};

const describeTopicPartitionsRequestCursorShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], required: true },
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
  ],
};

/** Describes DescribeTopicPartitionsRequest for `formatJson` and `parseJson`. */
export const describeTopicPartitionsRequestShape: Shape = {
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
    { name: "leaderId", type: "int32", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], default: -1, ignorable: true },
    { name: "replicaNodes", type: "int32", array: true, versions: [0, 32767] },
    { name: "isrNodes", type: "int32", array: true, versions: [0, 32767] },
    {
      name: "eligibleLeaderReplicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    {
      name: "lastKnownElr",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "offlineReplicas", type: "int32", array: true, versions: [0, 32767], ignorable: true },
  ],
};

const describeTopicPartitionsResponseTopicShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "name", type: "string", versions: [0, 32767], nullable: [0, 32767] },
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
    { name: "topicName", type: "string", versions: [0, 32767] },
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
  ],
};

/** Describes DescribeTopicPartitionsResponse for `formatJson` and `parseJson`. */
export const describeTopicPartitionsResponseShape: Shape = {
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
