// Generated from schemas/clients/ShareFetch{Request,Response}.json. Do not edit.

/**
 * ShareFetch (API, key 78), versions 0-2.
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
  writeBytes,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeInt8,
  writeList,
  writeNullableBytes,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes the body of a ShareFetch request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeShareFetchRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareFetchRequest {
  return runDecode("ShareFetchRequest", 0, 2, readShareFetchRequest, body, version, options);
}

/**
 * Encodes the body of a ShareFetch request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeShareFetchRequest(message: ShareFetchRequestInit, version: number): Bytes {
  return runEncode("ShareFetchRequest", 0, 2, writeShareFetchRequest, message, version);
}

/** Both directions of ShareFetchRequest, for registries. */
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

/** Part of ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestAcknowledgementBatch {
  /**
   * int64, versions 0+.
   *
   * @generated from ShareFetchRequest.json AcknowledgementBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * int64, versions 0+.
   *
   * @generated from ShareFetchRequest.json AcknowledgementBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * []int8, versions 0+.
   *
   * @generated from ShareFetchRequest.json AcknowledgementBatch.AcknowledgeTypes
   */
  acknowledgeTypes: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareFetchRequestAcknowledgementBatch; fields with a default may be left out.
 */
export interface ShareFetchRequestAcknowledgementBatchInit {
  /** See {@linkcode ShareFetchRequestAcknowledgementBatch.firstOffset}. */
  firstOffset: bigint;
  /** See {@linkcode ShareFetchRequestAcknowledgementBatch.lastOffset}. */
  lastOffset: bigint;
  /** See {@linkcode ShareFetchRequestAcknowledgementBatch.acknowledgeTypes}. */
  acknowledgeTypes: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestFetchPartition {
  /**
   * int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * int32, versions 0.
   *
   * @generated from ShareFetchRequest.json FetchPartition.PartitionMaxBytes
   */
  partitionMaxBytes: number;
  /**
   * []AcknowledgementBatch, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchPartition.AcknowledgementBatches
   */
  acknowledgementBatches: readonly ShareFetchRequestAcknowledgementBatch[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareFetchRequestFetchPartition; fields with a default may be left out.
 */
export interface ShareFetchRequestFetchPartitionInit {
  /** See {@linkcode ShareFetchRequestFetchPartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode ShareFetchRequestFetchPartition.partitionMaxBytes}. */
  partitionMaxBytes?: number | undefined;
  /** See {@linkcode ShareFetchRequestFetchPartition.acknowledgementBatches}. */
  acknowledgementBatches: readonly ShareFetchRequestAcknowledgementBatchInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestFetchTopic {
  /**
   * uuid, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchTopic.TopicId
   */
  topicId: string;
  /**
   * []FetchPartition, versions 0+.
   *
   * @generated from ShareFetchRequest.json FetchTopic.Partitions
   */
  partitions: readonly ShareFetchRequestFetchPartition[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareFetchRequestFetchTopic; fields with a default may be left out.
 */
export interface ShareFetchRequestFetchTopicInit {
  /** See {@linkcode ShareFetchRequestFetchTopic.topicId}. */
  topicId: string;
  /** See {@linkcode ShareFetchRequestFetchTopic.partitions}. */
  partitions: readonly ShareFetchRequestFetchPartitionInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareFetchRequest, versions 0-2. */
export interface ShareFetchRequestForgottenTopic {
  /**
   * uuid, versions 0+.
   *
   * @generated from ShareFetchRequest.json ForgottenTopic.TopicId
   */
  topicId: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json ForgottenTopic.Partitions
   */
  partitions: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareFetchRequestForgottenTopic; fields with a default may be left out.
 */
export interface ShareFetchRequestForgottenTopicInit {
  /** See {@linkcode ShareFetchRequestForgottenTopic.topicId}. */
  topicId: string;
  /** See {@linkcode ShareFetchRequestForgottenTopic.partitions}. */
  partitions: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** ShareFetchRequest: a request, key 78, versions 0-2, flexible versions 0+. */
export interface ShareFetchRequest {
  /**
   * string, versions 0+, nullable 0+, default null, groupId.
   *
   * @generated from ShareFetchRequest.json GroupId
   */
  groupId: string | null;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from ShareFetchRequest.json MemberId
   */
  memberId: string | null;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json ShareSessionEpoch
   */
  shareSessionEpoch: number;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json MaxWaitMs
   */
  maxWaitMs: number;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareFetchRequest.json MinBytes
   */
  minBytes: number;
  /**
   * int32, versions 0+, default 2147483647.
   *
   * @generated from ShareFetchRequest.json MaxBytes
   */
  maxBytes: number;
  /**
   * int32, versions 1+.
   *
   * @generated from ShareFetchRequest.json MaxRecords
   */
  maxRecords: number;
  /**
   * int32, versions 1+.
   *
   * @generated from ShareFetchRequest.json BatchSize
   */
  batchSize: number;
  /**
   * int8, versions 2+, default 0, ignorable.
   *
   * @generated from ShareFetchRequest.json ShareAcquireMode
   */
  shareAcquireMode: number;
  /**
   * bool, versions 2+, default false.
   *
   * @generated from ShareFetchRequest.json IsRenewAck
   */
  isRenewAck: boolean;
  /**
   * []FetchTopic, versions 0+.
   *
   * @generated from ShareFetchRequest.json Topics
   */
  topics: readonly ShareFetchRequestFetchTopic[];
  /**
   * []ForgottenTopic, versions 0+.
   *
   * @generated from ShareFetchRequest.json ForgottenTopicsData
   */
  forgottenTopicsData: readonly ShareFetchRequestForgottenTopic[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for ShareFetchRequest; fields with a default may be left out. */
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
  /** See {@linkcode ShareFetchRequest.forgottenTopicsData}. */
  forgottenTopicsData: readonly ShareFetchRequestForgottenTopicInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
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
    w.intoElement(i, m);
    const {
      partitionIndex,
      partitionMaxBytes = 0,
      acknowledgementBatches,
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
    w.intoElement(i, m);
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
    w.intoElement(i, m);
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
    forgottenTopicsData,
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
 * Decodes the body of a ShareFetch response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeShareFetchResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareFetchResponse {
  return runDecode("ShareFetchResponse", 0, 2, readShareFetchResponse, body, version, options);
}

/**
 * Encodes the body of a ShareFetch response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeShareFetchResponse(message: ShareFetchResponseInit, version: number): Bytes {
  return runEncode("ShareFetchResponse", 0, 2, writeShareFetchResponse, message, version);
}

/** Both directions of ShareFetchResponse, for registries. */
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

/** Part of ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseLeaderIdAndEpoch {
  /**
   * int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json LeaderIdAndEpoch.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareFetchResponseLeaderIdAndEpoch; fields with a default may be left out.
 */
export interface ShareFetchResponseLeaderIdAndEpochInit {
  /** See {@linkcode ShareFetchResponseLeaderIdAndEpoch.leaderId}. */
  leaderId: number;
  /** See {@linkcode ShareFetchResponseLeaderIdAndEpoch.leaderEpoch}. */
  leaderEpoch: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseAcquiredRecords {
  /**
   * int64, versions 0+.
   *
   * @generated from ShareFetchResponse.json AcquiredRecords.FirstOffset
   */
  firstOffset: bigint;
  /**
   * int64, versions 0+.
   *
   * @generated from ShareFetchResponse.json AcquiredRecords.LastOffset
   */
  lastOffset: bigint;
  /**
   * int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json AcquiredRecords.DeliveryCount
   */
  deliveryCount: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareFetchResponseAcquiredRecords; fields with a default may be left out.
 */
export interface ShareFetchResponseAcquiredRecordsInit {
  /** See {@linkcode ShareFetchResponseAcquiredRecords.firstOffset}. */
  firstOffset: bigint;
  /** See {@linkcode ShareFetchResponseAcquiredRecords.lastOffset}. */
  lastOffset: bigint;
  /** See {@linkcode ShareFetchResponseAcquiredRecords.deliveryCount}. */
  deliveryCount: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponsePartitionData {
  /**
   * int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from ShareFetchResponse.json PartitionData.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.AcknowledgeErrorCode
   */
  acknowledgeErrorCode: number;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from ShareFetchResponse.json PartitionData.AcknowledgeErrorMessage
   */
  acknowledgeErrorMessage: string | null;
  /**
   * LeaderIdAndEpoch, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.CurrentLeader
   */
  currentLeader: ShareFetchResponseLeaderIdAndEpoch;
  /**
   * records, versions 0+, nullable 0.
   *
   * @generated from ShareFetchResponse.json PartitionData.Records
   */
  records: Uint8Array | null;
  /**
   * []AcquiredRecords, versions 0+.
   *
   * @generated from ShareFetchResponse.json PartitionData.AcquiredRecords
   */
  acquiredRecords: readonly ShareFetchResponseAcquiredRecords[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareFetchResponsePartitionData; fields with a default may be left out.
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
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseShareFetchableTopicResponse {
  /**
   * uuid, versions 0+.
   *
   * @generated from ShareFetchResponse.json ShareFetchableTopicResponse.TopicId
   */
  topicId: string;
  /**
   * []PartitionData, versions 0+.
   *
   * @generated from ShareFetchResponse.json ShareFetchableTopicResponse.Partitions
   */
  partitions: readonly ShareFetchResponsePartitionData[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareFetchResponseShareFetchableTopicResponse; fields with a default may be left out.
 */
export interface ShareFetchResponseShareFetchableTopicResponseInit {
  /** See {@linkcode ShareFetchResponseShareFetchableTopicResponse.topicId}. */
  topicId: string;
  /** See {@linkcode ShareFetchResponseShareFetchableTopicResponse.partitions}. */
  partitions: readonly ShareFetchResponsePartitionDataInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareFetchResponse, versions 0-2. */
export interface ShareFetchResponseNodeEndpoint {
  /**
   * int32, versions 0+, brokerId.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * string, versions 0+.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.Port
   */
  port: number;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from ShareFetchResponse.json NodeEndpoint.Rack
   */
  rack: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareFetchResponseNodeEndpoint; fields with a default may be left out.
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
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** ShareFetchResponse: a response, key 78, versions 0-2, flexible versions 0+. */
export interface ShareFetchResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from ShareFetchResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from ShareFetchResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from ShareFetchResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * int32, versions 1+.
   *
   * @generated from ShareFetchResponse.json AcquisitionLockTimeoutMs
   */
  acquisitionLockTimeoutMs: number;
  /**
   * []ShareFetchableTopicResponse, versions 0+.
   *
   * @generated from ShareFetchResponse.json Responses
   */
  responses: readonly ShareFetchResponseShareFetchableTopicResponse[];
  /**
   * []NodeEndpoint, versions 0+.
   *
   * @generated from ShareFetchResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly ShareFetchResponseNodeEndpoint[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for ShareFetchResponse; fields with a default may be left out. */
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
  /** Further tagged fields, in any order; none of them known to the version. */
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
  w.into(key, m);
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
    w.intoElement(i, m);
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
    w.intoElement(i, m);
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
    if (version >= 1) writeBytes(w, "records", records, COMPACT);
    else writeNullableBytes(w, "records", records, COMPACT);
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
    w.intoElement(i, m);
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
    w.intoElement(i, m);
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

/** The client's half of ShareFetch. */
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

/** The broker's half of ShareFetch. */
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
    { name: "firstOffset", type: "int64", versions: [0, 32767] },
    { name: "lastOffset", type: "int64", versions: [0, 32767] },
    { name: "acknowledgeTypes", type: "int8", array: true, versions: [0, 32767] },
  ],
};

const shareFetchRequestFetchPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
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
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareFetchRequestFetchPartitionShape,
    },
  ],
};

const shareFetchRequestForgottenTopicShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

/** The shape of ShareFetchRequest. */
export const shareFetchRequestShape: Shape = {
  name: "ShareFetchRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
    { name: "memberId", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "shareSessionEpoch", type: "int32", versions: [0, 32767] },
    { name: "maxWaitMs", type: "int32", versions: [0, 32767] },
    { name: "minBytes", type: "int32", versions: [0, 32767] },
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

/** The shape of ShareFetchResponse. */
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
