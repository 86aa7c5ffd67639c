// Generated from schemas/clients/ShareFetch{Request,Response}.json. Do not edit.

/**
 * The ShareFetch API (key 78), versions 0-2.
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
  EMPTY,
  type InvalidText,
  type Key,
  type MessageCodec,
  putInt16,
  putInt32,
  putInt64,
  readBool,
  readBytes,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readInt8,
  readList,
  readNullableBytes,
  readNullableString,
  readString,
  readTags,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeBool,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeInt8,
  writeList,
  writeNullableRecords,
  writeNullableString,
  type Writer,
  writeRecords,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a ShareFetchRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareFetchRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareFetchRequest {
  return runDecode("ShareFetchRequest", 0, 2, readShareFetchRequest, body, version, options);
}

/**
 * Encodes a ShareFetchRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareFetchRequest(message: ShareFetchRequestInit, version: number): Bytes {
  return runEncode("ShareFetchRequest", 0, 2, writeShareFetchRequest, message, version);
}

/** The codec of ShareFetchRequest, for registries, `encodeInto` and tracing. */
export const ShareFetchRequestCodec: MessageCodec<ShareFetchRequest, ShareFetchRequestInit> = {
  name: "ShareFetchRequest",
  type: "request",
  module: "clients",
  apiKey: 78,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeShareFetchRequest,
  encode: encodeShareFetchRequest,
  write: writeShareFetchRequest,
};

/** A struct in ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestAcknowledgementBatch {
  /**
   * Type int64, versions 0+.
   *
   * @generated from ShareFetchRequest.json AcknowledgementBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * Type int64, versions 0+.
   *
   * @generated from ShareFetchRequest.json AcknowledgementBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * Type []int8, versions 0+.
   *
   * @generated from ShareFetchRequest.json AcknowledgementBatch.AcknowledgeTypes
   */
  acknowledgeTypes: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchRequestAcknowledgementBatch. Omitted fields get their default value.
 */
export interface ShareFetchRequestAcknowledgementBatchInit {
  /** See {@linkcode ShareFetchRequestAcknowledgementBatch.firstOffset}. */
  firstOffset: bigint;
  /** See {@linkcode ShareFetchRequestAcknowledgementBatch.lastOffset}. */
  lastOffset: bigint;
  /** See {@linkcode ShareFetchRequestAcknowledgementBatch.acknowledgeTypes}. */
  acknowledgeTypes: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestFetchPartition {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int32, versions 0.
   *
   * @generated from ShareFetchRequest.json FetchPartition.PartitionMaxBytes
   */
  partitionMaxBytes: number;
  /**
   * Type []AcknowledgementBatch, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchPartition.AcknowledgementBatches
   */
  acknowledgementBatches: readonly ShareFetchRequestAcknowledgementBatch[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchRequestFetchPartition. Omitted fields get their default value.
 */
export interface ShareFetchRequestFetchPartitionInit {
  /** See {@linkcode ShareFetchRequestFetchPartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode ShareFetchRequestFetchPartition.partitionMaxBytes}. */
  partitionMaxBytes?: number | undefined;
  /** See {@linkcode ShareFetchRequestFetchPartition.acknowledgementBatches}. Default: empty. */
  acknowledgementBatches?: readonly ShareFetchRequestAcknowledgementBatchInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestFetchTopic {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchTopic.TopicId
   */
  topicId: string;
  /**
   * Type []FetchPartition, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchTopic.Partitions
   */
  partitions: readonly ShareFetchRequestFetchPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchRequestFetchTopic. Omitted fields get their default value.
 */
export interface ShareFetchRequestFetchTopicInit {
  /** See {@linkcode ShareFetchRequestFetchTopic.topicId}. */
  topicId: string;
  /** See {@linkcode ShareFetchRequestFetchTopic.partitions}. */
  partitions: readonly ShareFetchRequestFetchPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestForgottenTopic {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ShareFetchRequest.json ForgottenTopic.TopicId
   */
  topicId: string;
  /**
   * Type []int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json ForgottenTopic.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchRequestForgottenTopic. Omitted fields get their default value.
 */
export interface ShareFetchRequestForgottenTopicInit {
  /** See {@linkcode ShareFetchRequestForgottenTopic.topicId}. */
  topicId: string;
  /** See {@linkcode ShareFetchRequestForgottenTopic.partitions}. */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 78. Versions: 0-2. Flexible versions: 0+. */
export interface ShareFetchRequest {
  /**
   * Type string, versions 0+, nullable in 0+, default null, entity type groupId.
   *
   * @generated from ShareFetchRequest.json GroupId
   */
  groupId: string | null;
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ShareFetchRequest.json MemberId
   */
  memberId: string | null;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json ShareSessionEpoch
   */
  shareSessionEpoch: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json MaxWaitMs
   */
  maxWaitMs: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json MinBytes
   */
  minBytes: number;
  /**
   * Type int32, versions 0+, default 2147483647.
   *
   * @generated from ShareFetchRequest.json MaxBytes
   */
  maxBytes: number;
  /**
   * Type int32, versions 1+.
   *
   * @generated from ShareFetchRequest.json MaxRecords
   */
  maxRecords: number;
  /**
   * Type int32, versions 1+.
   *
   * @generated from ShareFetchRequest.json BatchSize
   */
  batchSize: number;
  /**
   * Type int8, versions 2+, default 0, ignorable.
   *
   * @generated from ShareFetchRequest.json ShareAcquireMode
   */
  shareAcquireMode: number;
  /**
   * Type bool, versions 2+, default false.
   *
   * @generated from ShareFetchRequest.json IsRenewAck
   */
  isRenewAck: boolean;
  /**
   * Type []FetchTopic, versions 0+.
   *
   * @generated from ShareFetchRequest.json Topics
   */
  topics: readonly ShareFetchRequestFetchTopic[];
  /**
   * Type []ForgottenTopic, versions 0+.
   *
   * @generated from ShareFetchRequest.json ForgottenTopicsData
   */
  forgottenTopicsData: readonly ShareFetchRequestForgottenTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding ShareFetchRequest. Omitted fields get their default value. */
export interface ShareFetchRequestInit {
  /** See {@linkcode ShareFetchRequest.groupId}. */
  groupId?: string | null | undefined;
  /** See {@linkcode ShareFetchRequest.memberId}. */
  memberId: string | null;
  /** See {@linkcode ShareFetchRequest.shareSessionEpoch}. */
  shareSessionEpoch: number;
  /** See {@linkcode ShareFetchRequest.maxWaitMs}. */
  maxWaitMs: number;
  /** See {@linkcode ShareFetchRequest.minBytes}. */
  minBytes: number;
  /** See {@linkcode ShareFetchRequest.maxBytes}. */
  maxBytes?: number | undefined;
  /** See {@linkcode ShareFetchRequest.maxRecords}. */
  maxRecords?: number | undefined;
  /** See {@linkcode ShareFetchRequest.batchSize}. */
  batchSize?: number | undefined;
  /** See {@linkcode ShareFetchRequest.shareAcquireMode}. */
  shareAcquireMode?: number | undefined;
  /** See {@linkcode ShareFetchRequest.isRenewAck}. */
  isRenewAck?: boolean | undefined;
  /** See {@linkcode ShareFetchRequest.topics}. */
  topics: readonly ShareFetchRequestFetchTopicInit[];
  /** See {@linkcode ShareFetchRequest.forgottenTopicsData}. Default: empty. */
  forgottenTopicsData?: readonly ShareFetchRequestForgottenTopicInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareFetchRequestAcknowledgementBatchList(
  r: Reader,
  n: number,
): readonly ShareFetchRequestAcknowledgementBatch[] {
  const list = allocateList<ShareFetchRequestAcknowledgementBatch>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchRequestAcknowledgementBatch = {
      firstOffset: readInt64(r, "firstOffset"),
      lastOffset: readInt64(r, "lastOffset"),
      acknowledgeTypes: readList(r, readCount(r, "acknowledgeTypes", COMPACT, 1), readInt8),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchRequestFetchPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly ShareFetchRequestFetchPartition[] {
  const list = allocateList<ShareFetchRequestFetchPartition>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchRequestFetchPartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      partitionMaxBytes: version >= 1 ? 0 : readInt32(r, "partitionMaxBytes"),
      acknowledgementBatches: readShareFetchRequestAcknowledgementBatchList(
        r,
        readCount(r, "acknowledgementBatches", COMPACT, 18),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchRequestFetchTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly ShareFetchRequestFetchTopic[] {
  const list = allocateList<ShareFetchRequestFetchTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchRequestFetchTopic = {
      topicId: readUuid(r, "topicId"),
      partitions: readShareFetchRequestFetchPartitionList(
        r,
        readCount(r, "partitions", COMPACT, version >= 1 ? 6 : 10),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchRequestForgottenTopicList(
  r: Reader,
  n: number,
): readonly ShareFetchRequestForgottenTopic[] {
  const list = allocateList<ShareFetchRequestForgottenTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchRequestForgottenTopic = {
      topicId: readUuid(r, "topicId"),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchRequest(r: Reader, version: number): ShareFetchRequest {
  const m: ShareFetchRequest = {
    groupId: readNullableString(r, "groupId", COMPACT, decodeCachedText),
    memberId: readNullableString(r, "memberId", COMPACT),
    shareSessionEpoch: readInt32(r, "shareSessionEpoch"),
    maxWaitMs: readInt32(r, "maxWaitMs"),
    minBytes: readInt32(r, "minBytes"),
    maxBytes: readInt32(r, "maxBytes"),
    maxRecords: version >= 1 ? readInt32(r, "maxRecords") : 0,
    batchSize: version >= 1 ? readInt32(r, "batchSize") : 0,
    shareAcquireMode: version >= 2 ? readInt8(r, "shareAcquireMode") : 0,
    isRenewAck: version >= 2 ? readBool(r, "isRenewAck") : false,
    topics: readShareFetchRequestFetchTopicList(r, readCount(r, "topics", COMPACT, 18), version),
    forgottenTopicsData: readShareFetchRequestForgottenTopicList(
      r,
      readCount(r, "forgottenTopicsData", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareFetchRequestAcknowledgementBatchList(
  w: Writer,
  list: readonly ShareFetchRequestAcknowledgementBatchInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { firstOffset, lastOffset, acknowledgeTypes, unknownTaggedFields } = m;
    const atFirstOffset = w.reserve(16);
    putInt64(w, atFirstOffset, "firstOffset", firstOffset);
    putInt64(w, atFirstOffset + 8, "lastOffset", lastOffset);
    writeList(
      w,
      acknowledgeTypes,
      writeCount(w, "acknowledgeTypes", acknowledgeTypes, COMPACT),
      writeInt8,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchRequestFetchPartitionList(
  w: Writer,
  list: readonly ShareFetchRequestFetchPartitionInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      partitionMaxBytes = 0,
      acknowledgementBatches = EMPTY,
      unknownTaggedFields,
    } = m;
    writeInt32(w, "partitionIndex", partitionIndex);
    if (version >= 1) requireDefault(w, "partitionMaxBytes", partitionMaxBytes === 0, "0");
    else writeInt32(w, "partitionMaxBytes", partitionMaxBytes);
    writeShareFetchRequestAcknowledgementBatchList(
      w,
      acknowledgementBatches,
      writeCount(w, "acknowledgementBatches", acknowledgementBatches, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchRequestFetchTopicList(
  w: Writer,
  list: readonly ShareFetchRequestFetchTopicInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeShareFetchRequestFetchPartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchRequestForgottenTopicList(
  w: Writer,
  list: readonly ShareFetchRequestForgottenTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchRequest(w: Writer, m: ShareFetchRequestInit, version: number): void {
  const {
    groupId = null,
    memberId,
    shareSessionEpoch,
    maxWaitMs,
    minBytes,
    maxBytes = 2147483647,
    maxRecords = 0,
    batchSize = 0,
    shareAcquireMode = 0,
    isRenewAck = false,
    topics,
    forgottenTopicsData = EMPTY,
    unknownTaggedFields,
  } = m;
  writeNullableString(w, "groupId", groupId, COMPACT);
  writeNullableString(w, "memberId", memberId, COMPACT);
  const atShareSessionEpoch = w.reserve(16);
  putInt32(w, atShareSessionEpoch, "shareSessionEpoch", shareSessionEpoch);
  putInt32(w, atShareSessionEpoch + 4, "maxWaitMs", maxWaitMs);
  putInt32(w, atShareSessionEpoch + 8, "minBytes", minBytes);
  putInt32(w, atShareSessionEpoch + 12, "maxBytes", maxBytes);
  if (version >= 1) writeInt32(w, "maxRecords", maxRecords);
  else requireDefault(w, "maxRecords", maxRecords === 0, "1+");
  if (version >= 1) writeInt32(w, "batchSize", batchSize);
  else requireDefault(w, "batchSize", batchSize === 0, "1+");
  if (version >= 2) writeInt8(w, "shareAcquireMode", shareAcquireMode);
  if (version >= 2) writeBool(w, "isRenewAck", isRenewAck);
  else requireDefault(w, "isRenewAck", isRenewAck === false, "2+");
  writeShareFetchRequestFetchTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
    version,
  );
  writeShareFetchRequestForgottenTopicList(
    w,
    forgottenTopicsData,
    writeCount(w, "forgottenTopicsData", forgottenTopicsData, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ShareFetchResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareFetchResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareFetchResponse {
  return runDecode("ShareFetchResponse", 0, 2, readShareFetchResponse, body, version, options);
}

/**
 * Encodes a ShareFetchResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareFetchResponse(message: ShareFetchResponseInit, version: number): Bytes {
  return runEncode("ShareFetchResponse", 0, 2, writeShareFetchResponse, message, version);
}

/** The codec of ShareFetchResponse, for registries, `encodeInto` and tracing. */
export const ShareFetchResponseCodec: MessageCodec<ShareFetchResponse, ShareFetchResponseInit> = {
  name: "ShareFetchResponse",
  type: "response",
  module: "clients",
  apiKey: 78,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeShareFetchResponse,
  encode: encodeShareFetchResponse,
  write: writeShareFetchResponse,
};

/** A struct in ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseLeaderIdAndEpoch {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json LeaderIdAndEpoch.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchResponseLeaderIdAndEpoch. Omitted fields get their default value.
 */
export interface ShareFetchResponseLeaderIdAndEpochInit {
  /** See {@linkcode ShareFetchResponseLeaderIdAndEpoch.leaderId}. */
  leaderId: number;
  /** See {@linkcode ShareFetchResponseLeaderIdAndEpoch.leaderEpoch}. */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseAcquiredRecords {
  /**
   * Type int64, versions 0+.
   *
   * @generated from ShareFetchResponse.json AcquiredRecords.FirstOffset
   */
  firstOffset: bigint;
  /**
   * Type int64, versions 0+.
   *
   * @generated from ShareFetchResponse.json AcquiredRecords.LastOffset
   */
  lastOffset: bigint;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json AcquiredRecords.DeliveryCount
   */
  deliveryCount: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchResponseAcquiredRecords. Omitted fields get their default value.
 */
export interface ShareFetchResponseAcquiredRecordsInit {
  /** See {@linkcode ShareFetchResponseAcquiredRecords.firstOffset}. */
  firstOffset: bigint;
  /** See {@linkcode ShareFetchResponseAcquiredRecords.lastOffset}. */
  lastOffset: bigint;
  /** See {@linkcode ShareFetchResponseAcquiredRecords.deliveryCount}. */
  deliveryCount: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponsePartitionData {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareFetchResponse.json PartitionData.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.AcknowledgeErrorCode
   */
  acknowledgeErrorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareFetchResponse.json PartitionData.AcknowledgeErrorMessage
   */
  acknowledgeErrorMessage: string | null;
  /**
   * Type LeaderIdAndEpoch, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.CurrentLeader
   */
  currentLeader: ShareFetchResponseLeaderIdAndEpoch;
  /**
   * Type records, versions 0+, nullable in 0.
   *
   * @generated from ShareFetchResponse.json PartitionData.Records
   */
  records: Uint8Array | null;
  /**
   * Type []AcquiredRecords, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.AcquiredRecords
   */
  acquiredRecords: readonly ShareFetchResponseAcquiredRecords[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchResponsePartitionData. Omitted fields get their default value.
 */
export interface ShareFetchResponsePartitionDataInit {
  /** See {@linkcode ShareFetchResponsePartitionData.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode ShareFetchResponsePartitionData.errorCode}. */
  errorCode: number;
  /** See {@linkcode ShareFetchResponsePartitionData.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** See {@linkcode ShareFetchResponsePartitionData.acknowledgeErrorCode}. */
  acknowledgeErrorCode: number;
  /** See {@linkcode ShareFetchResponsePartitionData.acknowledgeErrorMessage}. */
  acknowledgeErrorMessage?: string | null | undefined;
  /** See {@linkcode ShareFetchResponsePartitionData.currentLeader}. */
  currentLeader: ShareFetchResponseLeaderIdAndEpochInit;
  /** See {@linkcode ShareFetchResponsePartitionData.records}. */
  records: Uint8Array | null;
  /** See {@linkcode ShareFetchResponsePartitionData.acquiredRecords}. */
  acquiredRecords: readonly ShareFetchResponseAcquiredRecordsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseShareFetchableTopicResponse {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ShareFetchResponse.json ShareFetchableTopicResponse.TopicId
   */
  topicId: string;
  /**
   * Type []PartitionData, versions 0+.
   *
   * @generated from ShareFetchResponse.json ShareFetchableTopicResponse.Partitions
   */
  partitions: readonly ShareFetchResponsePartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchResponseShareFetchableTopicResponse. Omitted fields get their default value.
 */
export interface ShareFetchResponseShareFetchableTopicResponseInit {
  /** See {@linkcode ShareFetchResponseShareFetchableTopicResponse.topicId}. */
  topicId: string;
  /** See {@linkcode ShareFetchResponseShareFetchableTopicResponse.partitions}. */
  partitions: readonly ShareFetchResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseNodeEndpoint {
  /**
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * Type string, versions 0+.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.Port
   */
  port: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.Rack
   */
  rack: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareFetchResponseNodeEndpoint. Omitted fields get their default value.
 */
export interface ShareFetchResponseNodeEndpointInit {
  /** See {@linkcode ShareFetchResponseNodeEndpoint.nodeId}. */
  nodeId: number;
  /** See {@linkcode ShareFetchResponseNodeEndpoint.host}. */
  host: string;
  /** See {@linkcode ShareFetchResponseNodeEndpoint.port}. */
  port: number;
  /** See {@linkcode ShareFetchResponseNodeEndpoint.rack}. */
  rack?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 78. Versions: 0-2. Flexible versions: 0+. */
export interface ShareFetchResponse {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareFetchResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Type int32, versions 1+.
   *
   * @generated from ShareFetchResponse.json AcquisitionLockTimeoutMs
   */
  acquisitionLockTimeoutMs: number;
  /**
   * Type []ShareFetchableTopicResponse, versions 0+.
   *
   * @generated from ShareFetchResponse.json Responses
   */
  responses: readonly ShareFetchResponseShareFetchableTopicResponse[];
  /**
   * Type []NodeEndpoint, versions 0+.
   *
   * @generated from ShareFetchResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly ShareFetchResponseNodeEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding ShareFetchResponse. Omitted fields get their default value. */
export interface ShareFetchResponseInit {
  /** See {@linkcode ShareFetchResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode ShareFetchResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode ShareFetchResponse.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** See {@linkcode ShareFetchResponse.acquisitionLockTimeoutMs}. */
  acquisitionLockTimeoutMs?: number | undefined;
  /** See {@linkcode ShareFetchResponse.responses}. */
  responses: readonly ShareFetchResponseShareFetchableTopicResponseInit[];
  /** See {@linkcode ShareFetchResponse.nodeEndpoints}. */
  nodeEndpoints: readonly ShareFetchResponseNodeEndpointInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareFetchResponseLeaderIdAndEpoch(
  r: Reader,
  key: Key,
): ShareFetchResponseLeaderIdAndEpoch {
  r.down(key);
  const m: ShareFetchResponseLeaderIdAndEpoch = {
    leaderId: readInt32(r, "leaderId"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readShareFetchResponseAcquiredRecordsList(
  r: Reader,
  n: number,
): readonly ShareFetchResponseAcquiredRecords[] {
  const list = allocateList<ShareFetchResponseAcquiredRecords>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchResponseAcquiredRecords = {
      firstOffset: readInt64(r, "firstOffset"),
      lastOffset: readInt64(r, "lastOffset"),
      deliveryCount: readInt16(r, "deliveryCount"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchResponsePartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly ShareFetchResponsePartitionData[] {
  const list = allocateList<ShareFetchResponsePartitionData>(r, n, 136);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchResponsePartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
      acknowledgeErrorCode: readInt16(r, "acknowledgeErrorCode"),
      acknowledgeErrorMessage: readNullableString(r, "acknowledgeErrorMessage", COMPACT),
      currentLeader: readShareFetchResponseLeaderIdAndEpoch(r, "currentLeader"),
      records: version >= 1 ? readBytes(r, "records", COMPACT, "records")
        : readNullableBytes(r, "records", COMPACT, "records"),
      acquiredRecords: readShareFetchResponseAcquiredRecordsList(
        r,
        readCount(r, "acquiredRecords", COMPACT, 19),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchResponseShareFetchableTopicResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly ShareFetchResponseShareFetchableTopicResponse[] {
  const list = allocateList<ShareFetchResponseShareFetchableTopicResponse>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchResponseShareFetchableTopicResponse = {
      topicId: readUuid(r, "topicId"),
      partitions: readShareFetchResponsePartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, 22),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareFetchResponseNodeEndpointList(
  r: Reader,
  n: number,
): readonly ShareFetchResponseNodeEndpoint[] {
  const list = allocateList<ShareFetchResponseNodeEndpoint>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareFetchResponseNodeEndpoint = {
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

function readShareFetchResponse(r: Reader, version: number): ShareFetchResponse {
  const m: ShareFetchResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    acquisitionLockTimeoutMs: version >= 1 ? readInt32(r, "acquisitionLockTimeoutMs") : 0,
    responses: readShareFetchResponseShareFetchableTopicResponseList(
      r,
      readCount(r, "responses", COMPACT, 18),
      version,
    ),
    nodeEndpoints: readShareFetchResponseNodeEndpointList(
      r,
      readCount(r, "nodeEndpoints", COMPACT, 11),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareFetchResponseLeaderIdAndEpoch(
  w: Writer,
  key: Key,
  m: ShareFetchResponseLeaderIdAndEpochInit,
): void {
  w.enterStruct(key, m);
  const { leaderId, leaderEpoch, unknownTaggedFields } = m;
  const atLeaderId = w.reserve(8);
  putInt32(w, atLeaderId, "leaderId", leaderId);
  putInt32(w, atLeaderId + 4, "leaderEpoch", leaderEpoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeShareFetchResponseAcquiredRecordsList(
  w: Writer,
  list: readonly ShareFetchResponseAcquiredRecordsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { firstOffset, lastOffset, deliveryCount, unknownTaggedFields } = m;
    const atFirstOffset = w.reserve(18);
    putInt64(w, atFirstOffset, "firstOffset", firstOffset);
    putInt64(w, atFirstOffset + 8, "lastOffset", lastOffset);
    putInt16(w, atFirstOffset + 16, "deliveryCount", deliveryCount);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchResponsePartitionDataList(
  w: Writer,
  list: readonly ShareFetchResponsePartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      errorCode,
      errorMessage = null,
      acknowledgeErrorCode,
      acknowledgeErrorMessage = null,
      currentLeader,
      records,
      acquiredRecords,
      unknownTaggedFields,
    } = m;
    const atPartitionIndex = w.reserve(6);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt16(w, atPartitionIndex + 4, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeInt16(w, "acknowledgeErrorCode", acknowledgeErrorCode);
    writeNullableString(w, "acknowledgeErrorMessage", acknowledgeErrorMessage, COMPACT);
    writeShareFetchResponseLeaderIdAndEpoch(w, "currentLeader", currentLeader);
    if (version >= 1) writeRecords(w, "records", records, COMPACT);
    else writeNullableRecords(w, "records", records, COMPACT);
    writeShareFetchResponseAcquiredRecordsList(
      w,
      acquiredRecords,
      writeCount(w, "acquiredRecords", acquiredRecords, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchResponseShareFetchableTopicResponseList(
  w: Writer,
  list: readonly ShareFetchResponseShareFetchableTopicResponseInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeShareFetchResponsePartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchResponseNodeEndpointList(
  w: Writer,
  list: readonly ShareFetchResponseNodeEndpointInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { nodeId, host, port, rack = null, unknownTaggedFields } = m;
    writeInt32(w, "nodeId", nodeId);
    writeString(w, "host", host, COMPACT);
    writeInt32(w, "port", port);
    writeNullableString(w, "rack", rack, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareFetchResponse(w: Writer, m: ShareFetchResponseInit, version: number): void {
  const {
    throttleTimeMs,
    errorCode,
    errorMessage = null,
    acquisitionLockTimeoutMs = 0,
    responses,
    nodeEndpoints,
    unknownTaggedFields,
  } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  if (version >= 1) writeInt32(w, "acquisitionLockTimeoutMs", acquisitionLockTimeoutMs);
  else requireDefault(w, "acquisitionLockTimeoutMs", acquisitionLockTimeoutMs === 0, "1+");
  writeShareFetchResponseShareFetchableTopicResponseList(
    w,
    responses,
    writeCount(w, "responses", responses, COMPACT),
    version,
  );
  writeShareFetchResponseNodeEndpointList(
    w,
    nodeEndpoints,
    writeCount(w, "nodeEndpoints", nodeEndpoints, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/** The ShareFetch API for clients: encodes requests and decodes responses. */
export const ShareFetch: Api<ShareFetchRequestInit, ShareFetchResponse> = {
  name: "ShareFetch",
  key: 78,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  throttlesFrom: 1,
  encodeRequest: encodeShareFetchRequest,
  decodeResponse: decodeShareFetchResponse,
};

/** The ShareFetch API for servers: decodes requests and encodes responses. */
export const ShareFetchServer: ServerApi<ShareFetchRequest, ShareFetchResponseInit> = {
  name: "ShareFetch",
  key: 78,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decodeRequest: decodeShareFetchRequest,
  encodeResponse: encodeShareFetchResponse,
};

const shareFetchRequestAcknowledgementBatchShape: StructShape = {
  fields: [
    { name: "firstOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "lastOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "acknowledgeTypes", type: "int8", array: true, versions: [0, 32767], required: true },
  ],
};

const shareFetchRequestFetchPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "partitionMaxBytes", type: "int32", versions: [0, 0] },
    {
      name: "acknowledgementBatches",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchRequestAcknowledgementBatchShape,
    },
  ],
};

const shareFetchRequestFetchTopicShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchRequestFetchPartitionShape,
      required: true,
    },
  ],
};

const shareFetchRequestForgottenTopicShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

/** Describes ShareFetchRequest for `formatJson` and `parseJson`. */
export const shareFetchRequestShape: Shape = {
  name: "ShareFetchRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
    {
      name: "memberId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      required: true,
    },
    { name: "shareSessionEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "maxWaitMs", type: "int32", versions: [0, 32767], required: true },
    { name: "minBytes", type: "int32", versions: [0, 32767], required: true },
    { name: "maxBytes", type: "int32", versions: [0, 32767], default: 2147483647 },
    { name: "maxRecords", type: "int32", versions: [1, 32767] },
    { name: "batchSize", type: "int32", versions: [1, 32767] },
    { name: "shareAcquireMode", type: "int8", versions: [2, 32767], ignorable: true },
    { name: "isRenewAck", type: "bool", versions: [2, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchRequestFetchTopicShape,
      required: true,
    },
    {
      name: "forgottenTopicsData",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchRequestForgottenTopicShape,
    },
  ],
};

const shareFetchResponseLeaderIdAndEpochShape: StructShape = {
  fields: [
    { name: "leaderId", type: "int32", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
  ],
};

const shareFetchResponseAcquiredRecordsShape: StructShape = {
  fields: [
    { name: "firstOffset", type: "int64", versions: [0, 32767] },
    { name: "lastOffset", type: "int64", versions: [0, 32767] },
    { name: "deliveryCount", type: "int16", versions: [0, 32767] },
  ],
};

const shareFetchResponsePartitionDataShape: StructShape = {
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
    { name: "acknowledgeErrorCode", type: "int16", versions: [0, 32767] },
    {
      name: "acknowledgeErrorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    {
      name: "currentLeader",
      type: "struct",
      versions: [0, 32767],
      struct: shareFetchResponseLeaderIdAndEpochShape,
    },
    { name: "records", type: "records", versions: [0, 32767], nullable: [0, 0] },
    {
      name: "acquiredRecords",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchResponseAcquiredRecordsShape,
    },
  ],
};

const shareFetchResponseShareFetchableTopicResponseShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchResponsePartitionDataShape,
    },
  ],
};

const shareFetchResponseNodeEndpointShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [0, 32767] },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "int32", versions: [0, 32767] },
    { name: "rack", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
  ],
};

/** Describes ShareFetchResponse for `formatJson` and `parseJson`. */
export const shareFetchResponseShape: Shape = {
  name: "ShareFetchResponse",
  minVersion: 0,
  maxVersion: 2,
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
    { name: "acquisitionLockTimeoutMs", type: "int32", versions: [1, 32767] },
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchResponseShareFetchableTopicResponseShape,
    },
    {
      name: "nodeEndpoints",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchResponseNodeEndpointShape,
    },
  ],
};
