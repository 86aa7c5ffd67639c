// Generated from schemas/clients/DeleteRecords{Request,Response}.json. Do not edit.

/**
 * The DeleteRecords API (key 21), versions 0-2.
 *
 * An admin client sends this to the leader of each partition to delete all records below an
 * offset, by advancing the log start offset (KIP-107). The records become unreadable, and their
 * segments are removed from disk later. It requires DELETE permission on the topic.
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
 * Decodes a DeleteRecordsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteRecordsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteRecordsRequest {
  return runDecode("DeleteRecordsRequest", 0, 2, readDeleteRecordsRequest, body, version, options);
}

/**
 * Encodes a DeleteRecordsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteRecordsRequest(
  message: DeleteRecordsRequestInit,
  version: number,
): Bytes {
  return runEncode("DeleteRecordsRequest", 0, 2, writeDeleteRecordsRequest, message, version);
}

/** The codec of DeleteRecordsRequest, for registries and tracing. */
export const DeleteRecordsRequestCodec: MessageCodec<
  DeleteRecordsRequest,
  DeleteRecordsRequestInit
> = {
  name: "DeleteRecordsRequest",
  type: "request",
  module: "clients",
  apiKey: 21,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeDeleteRecordsRequest,
  encode: encodeDeleteRecordsRequest,
};

/** A struct in DeleteRecordsRequest, versions 0-2. */
export interface DeleteRecordsRequestPartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from DeleteRecordsRequest.json DeleteRecordsPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The first offset to keep, or -1 to delete everything below the high watermark. An offset above
   * the high watermark fails with OFFSET_OUT_OF_RANGE (1).
   *
   * Type int64, versions 0+.
   *
   * @generated from DeleteRecordsRequest.json DeleteRecordsPartition.Offset
   */
  offset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteRecordsRequestPartition. Omitted fields get their default value.
 */
export interface DeleteRecordsRequestPartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode DeleteRecordsRequestPartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The first offset to keep, or -1 to delete everything below the high watermark. An offset above
   * the high watermark fails with OFFSET_OUT_OF_RANGE (1).
   *
   * Type int64, versions 0+.
   * See {@linkcode DeleteRecordsRequestPartition.offset}.
   */
  offset: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DeleteRecordsRequest, versions 0-2. */
export interface DeleteRecordsRequestTopic {
  /**
   * The topic to delete records from. Its partitions fail with POLICY_VIOLATION (44) if its
   * `cleanup.policy` is only `compact`, and with INVALID_TOPIC_EXCEPTION (17) if it is an internal
   * topic.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DeleteRecordsRequest.json DeleteRecordsTopic.Name
   */
  name: string;
  /**
   * The new start of each partition's log. The receiving broker must be the leader of each.
   *
   * Type []DeleteRecordsPartition, versions 0+.
   *
   * @generated from DeleteRecordsRequest.json DeleteRecordsTopic.Partitions
   */
  partitions: readonly DeleteRecordsRequestPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteRecordsRequestTopic. Omitted fields get their default value.
 */
export interface DeleteRecordsRequestTopicInit {
  /**
   * The topic to delete records from. Its partitions fail with POLICY_VIOLATION (44) if its
   * `cleanup.policy` is only `compact`, and with INVALID_TOPIC_EXCEPTION (17) if it is an internal
   * topic.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DeleteRecordsRequestTopic.name}.
   */
  name: string;
  /**
   * The new start of each partition's log. The receiving broker must be the leader of each.
   *
   * Type []DeleteRecordsPartition, versions 0+.
   * See {@linkcode DeleteRecordsRequestTopic.partitions}.
   */
  partitions: readonly DeleteRecordsRequestPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * An admin client sends this to the leader of each partition to delete all records below an
 * offset, by advancing the log start offset (KIP-107). The records become unreadable, and their
 * segments are removed from disk later. It requires DELETE permission on the topic.
 *
 * A request with API key 21. Versions: 0-2. Flexible versions: 2+.
 */
export interface DeleteRecordsRequest {
  /**
   * The partitions to delete records from, grouped by topic. Each partition succeeds or fails
   * independently.
   *
   * Type []DeleteRecordsTopic, versions 0+.
   *
   * @generated from DeleteRecordsRequest.json Topics
   */
  topics: readonly DeleteRecordsRequestTopic[];
  /**
   * How long the leader waits for all live replicas to advance their log start offsets, in
   * milliseconds. It then returns REQUEST_TIMED_OUT (7), but the deletion is not undone.
   *
   * Type int32, versions 0+.
   *
   * @generated from DeleteRecordsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to the leader of each partition to delete all records below an
 * offset, by advancing the log start offset (KIP-107). The records become unreadable, and their
 * segments are removed from disk later. It requires DELETE permission on the topic.
 *
 * The input for encoding DeleteRecordsRequest. Omitted fields get their default value.
 */
export interface DeleteRecordsRequestInit {
  /**
   * The partitions to delete records from, grouped by topic. Each partition succeeds or fails
   * independently.
   *
   * Type []DeleteRecordsTopic, versions 0+.
   * See {@linkcode DeleteRecordsRequest.topics}.
   */
  topics: readonly DeleteRecordsRequestTopicInit[];
  /**
   * How long the leader waits for all live replicas to advance their log start offsets, in
   * milliseconds. It then returns REQUEST_TIMED_OUT (7), but the deletion is not undone.
   *
   * Type int32, versions 0+.
   * See {@linkcode DeleteRecordsRequest.timeoutMs}. Default: 60000.
   */
  timeoutMs?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteRecordsRequestPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteRecordsRequestPartition[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteRecordsRequestPartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteRecordsRequestPartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      offset: readInt64(r, "offset"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteRecordsRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteRecordsRequestTopic[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteRecordsRequestTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteRecordsRequestTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readDeleteRecordsRequestPartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 2 ? 13 : 12),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteRecordsRequest(r: Reader, version: number): DeleteRecordsRequest {
  const flexible = version >= 2;
  const m: DeleteRecordsRequest = {
    topics: readDeleteRecordsRequestTopicList(
      r,
      readCount(r, "topics", flexible, version >= 2 ? 3 : 6),
      version,
    ),
    timeoutMs: readInt32(r, "timeoutMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteRecordsRequestPartitionList(
  w: Writer,
  list: readonly DeleteRecordsRequestPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, offset, unknownTaggedFields } = m;
    let p = w.reserve(12);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt64(w, p, "offset", offset);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteRecordsRequestTopicList(
  w: Writer,
  list: readonly DeleteRecordsRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeDeleteRecordsRequestPartitionList(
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

function writeDeleteRecordsRequest(w: Writer, m: DeleteRecordsRequestInit, version: number): void {
  const flexible = version >= 2;
  const { topics, timeoutMs = 60000, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.TimeoutMs !== undefined || raw.timeout_ms !== undefined) checkSpelling(w, m, "timeoutMs");
  writeDeleteRecordsRequestTopicList(w, topics, writeCount(w, "topics", topics, flexible), version);
  writeInt32(w, "timeoutMs", timeoutMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a DeleteRecordsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteRecordsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteRecordsResponse {
  return runDecode(
    "DeleteRecordsResponse",
    0,
    2,
    readDeleteRecordsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DeleteRecordsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteRecordsResponse(
  message: DeleteRecordsResponseInit,
  version: number,
): Bytes {
  return runEncode("DeleteRecordsResponse", 0, 2, writeDeleteRecordsResponse, message, version);
}

/** The codec of DeleteRecordsResponse, for registries and tracing. */
export const DeleteRecordsResponseCodec: MessageCodec<
  DeleteRecordsResponse,
  DeleteRecordsResponseInit
> = {
  name: "DeleteRecordsResponse",
  type: "response",
  module: "clients",
  apiKey: 21,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeDeleteRecordsResponse,
  encode: encodeDeleteRecordsResponse,
};

/** A struct in DeleteRecordsResponse, versions 0-2. */
export interface DeleteRecordsResponsePartitionResult {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json DeleteRecordsPartitionResult.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The smallest log start offset among the partition's live replicas, below which none of them
   * serves records. It is -1 if the deletion was rejected.
   *
   * Type int64, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json DeleteRecordsPartitionResult.LowWatermark
   */
  lowWatermark: bigint;
  /**
   * 0 on success. Errors include OFFSET_OUT_OF_RANGE (1), NOT_LEADER_OR_FOLLOWER (6),
   * REQUEST_TIMED_OUT (7), TOPIC_AUTHORIZATION_FAILED (29), and POLICY_VIOLATION (44) for a
   * compacted topic.
   *
   * Type int16, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json DeleteRecordsPartitionResult.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteRecordsResponsePartitionResult. Omitted fields get their default value.
 */
export interface DeleteRecordsResponsePartitionResultInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode DeleteRecordsResponsePartitionResult.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The smallest log start offset among the partition's live replicas, below which none of them
   * serves records. It is -1 if the deletion was rejected.
   *
   * Type int64, versions 0+.
   * See {@linkcode DeleteRecordsResponsePartitionResult.lowWatermark}.
   */
  lowWatermark: bigint;
  /**
   * 0 on success. Errors include OFFSET_OUT_OF_RANGE (1), NOT_LEADER_OR_FOLLOWER (6),
   * REQUEST_TIMED_OUT (7), TOPIC_AUTHORIZATION_FAILED (29), and POLICY_VIOLATION (44) for a
   * compacted topic.
   *
   * Type int16, versions 0+.
   * See {@linkcode DeleteRecordsResponsePartitionResult.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DeleteRecordsResponse, versions 0-2. */
export interface DeleteRecordsResponseTopicResult {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DeleteRecordsResponse.json DeleteRecordsTopicResult.Name
   */
  name: string;
  /**
   * The outcome for each requested partition of this topic, including those that failed.
   *
   * Type []DeleteRecordsPartitionResult, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json DeleteRecordsTopicResult.Partitions
   */
  partitions: readonly DeleteRecordsResponsePartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteRecordsResponseTopicResult. Omitted fields get their default value.
 */
export interface DeleteRecordsResponseTopicResultInit {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DeleteRecordsResponseTopicResult.name}.
   */
  name: string;
  /**
   * The outcome for each requested partition of this topic, including those that failed.
   *
   * Type []DeleteRecordsPartitionResult, versions 0+.
   * See {@linkcode DeleteRecordsResponseTopicResult.partitions}.
   */
  partitions: readonly DeleteRecordsResponsePartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the new low watermark of each partition once its live replicas have applied the
 * deletion. After NOT_LEADER_OR_FOLLOWER (6), the client refreshes its metadata and retries,
 * which is safe for an explicit offset.
 *
 * A response with API key 21. Versions: 0-2. Flexible versions: 2+.
 */
export interface DeleteRecordsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []DeleteRecordsTopicResult, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json Topics
   */
  topics: readonly DeleteRecordsResponseTopicResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the new low watermark of each partition once its live replicas have applied the
 * deletion. After NOT_LEADER_OR_FOLLOWER (6), the client refreshes its metadata and retries,
 * which is safe for an explicit offset.
 *
 * The input for encoding DeleteRecordsResponse. Omitted fields get their default value.
 */
export interface DeleteRecordsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DeleteRecordsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []DeleteRecordsTopicResult, versions 0+.
   * See {@linkcode DeleteRecordsResponse.topics}.
   */
  topics: readonly DeleteRecordsResponseTopicResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteRecordsResponsePartitionResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteRecordsResponsePartitionResult[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteRecordsResponsePartitionResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteRecordsResponsePartitionResult = {
      partitionIndex: readInt32(r, "partitionIndex"),
      lowWatermark: readInt64(r, "lowWatermark"),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteRecordsResponseTopicResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteRecordsResponseTopicResult[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteRecordsResponseTopicResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteRecordsResponseTopicResult = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readDeleteRecordsResponsePartitionResultList(
        r,
        readCount(r, "partitions", flexible, version >= 2 ? 15 : 14),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteRecordsResponse(r: Reader, version: number): DeleteRecordsResponse {
  const flexible = version >= 2;
  const m: DeleteRecordsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    topics: readDeleteRecordsResponseTopicResultList(
      r,
      readCount(r, "topics", flexible, version >= 2 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteRecordsResponsePartitionResultList(
  w: Writer,
  list: readonly DeleteRecordsResponsePartitionResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, lowWatermark, errorCode = 0, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    let p = w.reserve(14);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt64(w, p, "lowWatermark", lowWatermark);
    putInt16(w, p, "errorCode", errorCode);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteRecordsResponseTopicResultList(
  w: Writer,
  list: readonly DeleteRecordsResponseTopicResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeDeleteRecordsResponsePartitionResultList(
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

function writeDeleteRecordsResponse(
  w: Writer,
  m: DeleteRecordsResponseInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { throttleTimeMs = 0, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDeleteRecordsResponseTopicResultList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The DeleteRecords API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to the leader of each partition to delete all records below an
 * offset, by advancing the log start offset (KIP-107). The records become unreadable, and their
 * segments are removed from disk later. It requires DELETE permission on the topic.
 *
 * Returns the new low watermark of each partition once its live replicas have applied the
 * deletion. After NOT_LEADER_OR_FOLLOWER (6), the client refreshes its metadata and retries,
 * which is safe for an explicit offset.
 *
 * See {@linkcode DeleteRecordsRequest} and {@linkcode DeleteRecordsResponse} for the fields.
 */
export const DeleteRecords: Api<DeleteRecordsRequestInit, DeleteRecordsResponse> = {
  name: "DeleteRecords",
  key: 21,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    topics: [{
      name: true,
      partitions: [{
        partitionIndex: true,
        offset: true,
      }],
    }],
    timeoutMs: true,
  },
  encodeRequest: encodeDeleteRecordsRequest,
  decodeResponse: decodeDeleteRecordsResponse,
  requestWriter: [encodeDeleteRecordsRequest, 0, 2, writeDeleteRecordsRequest],
  responseReader: [decodeDeleteRecordsResponse, 0, 2, readDeleteRecordsResponse],
};

/** The DeleteRecords API for servers: decodes requests and encodes responses. */
export const DeleteRecordsServer: ServerApi<DeleteRecordsRequest, DeleteRecordsResponseInit> = {
  name: "DeleteRecords",
  key: 21,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decodeRequest: decodeDeleteRecordsRequest,
  encodeResponse: encodeDeleteRecordsResponse,
  responseWriter: [encodeDeleteRecordsResponse, 0, 2, writeDeleteRecordsResponse],
  requestReader: [decodeDeleteRecordsRequest, 0, 2, readDeleteRecordsRequest],
};

const deleteRecordsRequestPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "offset", type: "int64", versions: [0, 32767], required: true },
  ],
};

const deleteRecordsRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteRecordsRequestPartitionShape,
      required: true,
    },
  ],
};

/** Describes DeleteRecordsRequest for `formatJson` and `parseJson`. */
export const deleteRecordsRequestShape: Shape<DeleteRecordsRequest> = {
  name: "DeleteRecordsRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteRecordsRequestTopicShape,
      required: true,
    },
    { name: "timeoutMs", type: "int32", versions: [0, 32767] },
  ],
};

const deleteRecordsResponsePartitionResultShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "lowWatermark", type: "int64", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const deleteRecordsResponseTopicResultShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteRecordsResponsePartitionResultShape,
    },
  ],
};

/** Describes DeleteRecordsResponse for `formatJson` and `parseJson`. */
export const deleteRecordsResponseShape: Shape<DeleteRecordsResponse> = {
  name: "DeleteRecordsResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteRecordsResponseTopicResultShape,
    },
  ],
};
