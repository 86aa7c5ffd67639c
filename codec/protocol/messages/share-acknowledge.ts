// Generated from schemas/clients/ShareAcknowledge{Request,Response}.json. Do not edit.

/**
 * The ShareAcknowledge API (key 79), versions 0-2.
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
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readInt8,
  readList,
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
  writeInt32,
  writeInt8,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a ShareAcknowledgeRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareAcknowledgeRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareAcknowledgeRequest {
  return runDecode(
    "ShareAcknowledgeRequest",
    0,
    2,
    readShareAcknowledgeRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareAcknowledgeRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareAcknowledgeRequest(
  message: ShareAcknowledgeRequestInit,
  version: number,
): Bytes {
  return runEncode("ShareAcknowledgeRequest", 0, 2, writeShareAcknowledgeRequest, message, version);
}

/** The codec of ShareAcknowledgeRequest, for registries, `encodeInto` and tracing. */
export const ShareAcknowledgeRequestCodec: MessageCodec<
  ShareAcknowledgeRequest,
  ShareAcknowledgeRequestInit
> = {
  name: "ShareAcknowledgeRequest",
  type: "request",
  module: "clients",
  apiKey: 79,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeShareAcknowledgeRequest,
  encode: encodeShareAcknowledgeRequest,
  write: writeShareAcknowledgeRequest,
};

/** A struct in ShareAcknowledgeRequest, versions 0-2. */
export interface ShareAcknowledgeRequestAcknowledgementBatch {
  /**
   * Type int64, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json AcknowledgementBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * Type int64, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json AcknowledgementBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * Type []int8, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json AcknowledgementBatch.AcknowledgeTypes
   */
  acknowledgeTypes: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareAcknowledgeRequestAcknowledgementBatch. Omitted fields get their default value.
 */
export interface ShareAcknowledgeRequestAcknowledgementBatchInit {
  /** See {@linkcode ShareAcknowledgeRequestAcknowledgementBatch.firstOffset}. */
  firstOffset: bigint;
  /** See {@linkcode ShareAcknowledgeRequestAcknowledgementBatch.lastOffset}. */
  lastOffset: bigint;
  /** See {@linkcode ShareAcknowledgeRequestAcknowledgementBatch.acknowledgeTypes}. */
  acknowledgeTypes: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareAcknowledgeRequest, versions 0-2. */
export interface ShareAcknowledgeRequestAcknowledgePartition {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json AcknowledgePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type []AcknowledgementBatch, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json AcknowledgePartition.AcknowledgementBatches
   */
  acknowledgementBatches: readonly ShareAcknowledgeRequestAcknowledgementBatch[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareAcknowledgeRequestAcknowledgePartition. Omitted fields get their default value.
 */
export interface ShareAcknowledgeRequestAcknowledgePartitionInit {
  /** See {@linkcode ShareAcknowledgeRequestAcknowledgePartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode ShareAcknowledgeRequestAcknowledgePartition.acknowledgementBatches}. */
  acknowledgementBatches: readonly ShareAcknowledgeRequestAcknowledgementBatchInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareAcknowledgeRequest, versions 0-2. */
export interface ShareAcknowledgeRequestAcknowledgeTopic {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json AcknowledgeTopic.TopicId
   */
  topicId: string;
  /**
   * Type []AcknowledgePartition, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json AcknowledgeTopic.Partitions
   */
  partitions: readonly ShareAcknowledgeRequestAcknowledgePartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareAcknowledgeRequestAcknowledgeTopic. Omitted fields get their default value.
 */
export interface ShareAcknowledgeRequestAcknowledgeTopicInit {
  /** See {@linkcode ShareAcknowledgeRequestAcknowledgeTopic.topicId}. */
  topicId: string;
  /** See {@linkcode ShareAcknowledgeRequestAcknowledgeTopic.partitions}. */
  partitions: readonly ShareAcknowledgeRequestAcknowledgePartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 79. Versions: 0-2. Flexible versions: 0+. */
export interface ShareAcknowledgeRequest {
  /**
   * Type string, versions 0+, nullable in 0+, default null, entity type groupId.
   *
   * @generated from ShareAcknowledgeRequest.json GroupId
   */
  groupId: string | null;
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ShareAcknowledgeRequest.json MemberId
   */
  memberId: string | null;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json ShareSessionEpoch
   */
  shareSessionEpoch: number;
  /**
   * Type bool, versions 2+, default false.
   *
   * @generated from ShareAcknowledgeRequest.json IsRenewAck
   */
  isRenewAck: boolean;
  /**
   * Type []AcknowledgeTopic, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json Topics
   */
  topics: readonly ShareAcknowledgeRequestAcknowledgeTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding ShareAcknowledgeRequest. Omitted fields get their default value. */
export interface ShareAcknowledgeRequestInit {
  /** See {@linkcode ShareAcknowledgeRequest.groupId}. */
  groupId?: string | null | undefined;
  /** See {@linkcode ShareAcknowledgeRequest.memberId}. */
  memberId: string | null;
  /** See {@linkcode ShareAcknowledgeRequest.shareSessionEpoch}. */
  shareSessionEpoch: number;
  /** See {@linkcode ShareAcknowledgeRequest.isRenewAck}. */
  isRenewAck?: boolean | undefined;
  /** See {@linkcode ShareAcknowledgeRequest.topics}. */
  topics: readonly ShareAcknowledgeRequestAcknowledgeTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareAcknowledgeRequestAcknowledgementBatchList(
  r: Reader,
  n: number,
): readonly ShareAcknowledgeRequestAcknowledgementBatch[] {
  const list = allocateList<ShareAcknowledgeRequestAcknowledgementBatch>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareAcknowledgeRequestAcknowledgementBatch = {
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

function readShareAcknowledgeRequestAcknowledgePartitionList(
  r: Reader,
  n: number,
): readonly ShareAcknowledgeRequestAcknowledgePartition[] {
  const list = allocateList<ShareAcknowledgeRequestAcknowledgePartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareAcknowledgeRequestAcknowledgePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      acknowledgementBatches: readShareAcknowledgeRequestAcknowledgementBatchList(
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

function readShareAcknowledgeRequestAcknowledgeTopicList(
  r: Reader,
  n: number,
): readonly ShareAcknowledgeRequestAcknowledgeTopic[] {
  const list = allocateList<ShareAcknowledgeRequestAcknowledgeTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareAcknowledgeRequestAcknowledgeTopic = {
      topicId: readUuid(r, "topicId"),
      partitions: readShareAcknowledgeRequestAcknowledgePartitionList(
        r,
        readCount(r, "partitions", COMPACT, 6),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareAcknowledgeRequest(r: Reader, version: number): ShareAcknowledgeRequest {
  const m: ShareAcknowledgeRequest = {
    groupId: readNullableString(r, "groupId", COMPACT, decodeCachedText),
    memberId: readNullableString(r, "memberId", COMPACT),
    shareSessionEpoch: readInt32(r, "shareSessionEpoch"),
    isRenewAck: version >= 2 ? readBool(r, "isRenewAck") : false,
    topics: readShareAcknowledgeRequestAcknowledgeTopicList(r, readCount(r, "topics", COMPACT, 18)),
  };
  readTags(r, m);
  return m;
}

function writeShareAcknowledgeRequestAcknowledgementBatchList(
  w: Writer,
  list: readonly ShareAcknowledgeRequestAcknowledgementBatchInit[] | null,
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

function writeShareAcknowledgeRequestAcknowledgePartitionList(
  w: Writer,
  list: readonly ShareAcknowledgeRequestAcknowledgePartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, acknowledgementBatches, unknownTaggedFields } = m;
    writeInt32(w, "partitionIndex", partitionIndex);
    writeShareAcknowledgeRequestAcknowledgementBatchList(
      w,
      acknowledgementBatches,
      writeCount(w, "acknowledgementBatches", acknowledgementBatches, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareAcknowledgeRequestAcknowledgeTopicList(
  w: Writer,
  list: readonly ShareAcknowledgeRequestAcknowledgeTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeShareAcknowledgeRequestAcknowledgePartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareAcknowledgeRequest(
  w: Writer,
  m: ShareAcknowledgeRequestInit,
  version: number,
): void {
  const {
    groupId = null,
    memberId,
    shareSessionEpoch,
    isRenewAck = false,
    topics,
    unknownTaggedFields,
  } = m;
  writeNullableString(w, "groupId", groupId, COMPACT);
  writeNullableString(w, "memberId", memberId, COMPACT);
  writeInt32(w, "shareSessionEpoch", shareSessionEpoch);
  if (version >= 2) writeBool(w, "isRenewAck", isRenewAck);
  else requireDefault(w, "isRenewAck", isRenewAck === false, "2+");
  writeShareAcknowledgeRequestAcknowledgeTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ShareAcknowledgeResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareAcknowledgeResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareAcknowledgeResponse {
  return runDecode(
    "ShareAcknowledgeResponse",
    0,
    2,
    readShareAcknowledgeResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareAcknowledgeResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareAcknowledgeResponse(
  message: ShareAcknowledgeResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareAcknowledgeResponse",
    0,
    2,
    writeShareAcknowledgeResponse,
    message,
    version,
  );
}

/** The codec of ShareAcknowledgeResponse, for registries, `encodeInto` and tracing. */
export const ShareAcknowledgeResponseCodec: MessageCodec<
  ShareAcknowledgeResponse,
  ShareAcknowledgeResponseInit
> = {
  name: "ShareAcknowledgeResponse",
  type: "response",
  module: "clients",
  apiKey: 79,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeShareAcknowledgeResponse,
  encode: encodeShareAcknowledgeResponse,
  write: writeShareAcknowledgeResponse,
};

/** A struct in ShareAcknowledgeResponse, versions 0-2. */
export interface ShareAcknowledgeResponseLeaderIdAndEpoch {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json LeaderIdAndEpoch.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareAcknowledgeResponseLeaderIdAndEpoch. Omitted fields get their default value.
 */
export interface ShareAcknowledgeResponseLeaderIdAndEpochInit {
  /** See {@linkcode ShareAcknowledgeResponseLeaderIdAndEpoch.leaderId}. */
  leaderId: number;
  /** See {@linkcode ShareAcknowledgeResponseLeaderIdAndEpoch.leaderEpoch}. */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareAcknowledgeResponse, versions 0-2. */
export interface ShareAcknowledgeResponsePartitionData {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareAcknowledgeResponse.json PartitionData.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Type LeaderIdAndEpoch, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json PartitionData.CurrentLeader
   */
  currentLeader: ShareAcknowledgeResponseLeaderIdAndEpoch;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareAcknowledgeResponsePartitionData. Omitted fields get their default value.
 */
export interface ShareAcknowledgeResponsePartitionDataInit {
  /** See {@linkcode ShareAcknowledgeResponsePartitionData.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode ShareAcknowledgeResponsePartitionData.errorCode}. */
  errorCode: number;
  /** See {@linkcode ShareAcknowledgeResponsePartitionData.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** See {@linkcode ShareAcknowledgeResponsePartitionData.currentLeader}. */
  currentLeader: ShareAcknowledgeResponseLeaderIdAndEpochInit;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareAcknowledgeResponse, versions 0-2. */
export interface ShareAcknowledgeResponseTopicResponse {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json ShareAcknowledgeTopicResponse.TopicId
   */
  topicId: string;
  /**
   * Type []PartitionData, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json ShareAcknowledgeTopicResponse.Partitions
   */
  partitions: readonly ShareAcknowledgeResponsePartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareAcknowledgeResponseTopicResponse. Omitted fields get their default value.
 */
export interface ShareAcknowledgeResponseTopicResponseInit {
  /** See {@linkcode ShareAcknowledgeResponseTopicResponse.topicId}. */
  topicId: string;
  /** See {@linkcode ShareAcknowledgeResponseTopicResponse.partitions}. */
  partitions: readonly ShareAcknowledgeResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareAcknowledgeResponse, versions 0-2. */
export interface ShareAcknowledgeResponseNodeEndpoint {
  /**
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from ShareAcknowledgeResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * Type string, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json NodeEndpoint.Port
   */
  port: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareAcknowledgeResponse.json NodeEndpoint.Rack
   */
  rack: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareAcknowledgeResponseNodeEndpoint. Omitted fields get their default value.
 */
export interface ShareAcknowledgeResponseNodeEndpointInit {
  /** See {@linkcode ShareAcknowledgeResponseNodeEndpoint.nodeId}. */
  nodeId: number;
  /** See {@linkcode ShareAcknowledgeResponseNodeEndpoint.host}. */
  host: string;
  /** See {@linkcode ShareAcknowledgeResponseNodeEndpoint.port}. */
  port: number;
  /** See {@linkcode ShareAcknowledgeResponseNodeEndpoint.rack}. */
  rack?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 79. Versions: 0-2. Flexible versions: 0+. */
export interface ShareAcknowledgeResponse {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareAcknowledgeResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Type int32, versions 2+, ignorable.
   *
   * @generated from ShareAcknowledgeResponse.json AcquisitionLockTimeoutMs
   */
  acquisitionLockTimeoutMs: number;
  /**
   * Type []ShareAcknowledgeTopicResponse, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json Responses
   */
  responses: readonly ShareAcknowledgeResponseTopicResponse[];
  /**
   * Type []NodeEndpoint, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly ShareAcknowledgeResponseNodeEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding ShareAcknowledgeResponse. Omitted fields get their default value.
 */
export interface ShareAcknowledgeResponseInit {
  /** See {@linkcode ShareAcknowledgeResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode ShareAcknowledgeResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode ShareAcknowledgeResponse.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** See {@linkcode ShareAcknowledgeResponse.acquisitionLockTimeoutMs}. */
  acquisitionLockTimeoutMs?: number | undefined;
  /** See {@linkcode ShareAcknowledgeResponse.responses}. */
  responses: readonly ShareAcknowledgeResponseTopicResponseInit[];
  /** See {@linkcode ShareAcknowledgeResponse.nodeEndpoints}. */
  nodeEndpoints: readonly ShareAcknowledgeResponseNodeEndpointInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareAcknowledgeResponseLeaderIdAndEpoch(
  r: Reader,
  key: Key,
): ShareAcknowledgeResponseLeaderIdAndEpoch {
  r.down(key);
  const m: ShareAcknowledgeResponseLeaderIdAndEpoch = {
    leaderId: readInt32(r, "leaderId"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readShareAcknowledgeResponsePartitionDataList(
  r: Reader,
  n: number,
): readonly ShareAcknowledgeResponsePartitionData[] {
  const list = allocateList<ShareAcknowledgeResponsePartitionData>(r, n, 104);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareAcknowledgeResponsePartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
      currentLeader: readShareAcknowledgeResponseLeaderIdAndEpoch(r, "currentLeader"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareAcknowledgeResponseTopicResponseList(
  r: Reader,
  n: number,
): readonly ShareAcknowledgeResponseTopicResponse[] {
  const list = allocateList<ShareAcknowledgeResponseTopicResponse>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareAcknowledgeResponseTopicResponse = {
      topicId: readUuid(r, "topicId"),
      partitions: readShareAcknowledgeResponsePartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, 17),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareAcknowledgeResponseNodeEndpointList(
  r: Reader,
  n: number,
): readonly ShareAcknowledgeResponseNodeEndpoint[] {
  const list = allocateList<ShareAcknowledgeResponseNodeEndpoint>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareAcknowledgeResponseNodeEndpoint = {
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

function readShareAcknowledgeResponse(r: Reader, version: number): ShareAcknowledgeResponse {
  const m: ShareAcknowledgeResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    acquisitionLockTimeoutMs: version >= 2 ? readInt32(r, "acquisitionLockTimeoutMs") : 0,
    responses: readShareAcknowledgeResponseTopicResponseList(
      r,
      readCount(r, "responses", COMPACT, 18),
    ),
    nodeEndpoints: readShareAcknowledgeResponseNodeEndpointList(
      r,
      readCount(r, "nodeEndpoints", COMPACT, 11),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareAcknowledgeResponseLeaderIdAndEpoch(
  w: Writer,
  key: Key,
  m: ShareAcknowledgeResponseLeaderIdAndEpochInit,
): void {
  w.enterStruct(key, m);
  const { leaderId, leaderEpoch, unknownTaggedFields } = m;
  const atLeaderId = w.reserve(8);
  putInt32(w, atLeaderId, "leaderId", leaderId);
  putInt32(w, atLeaderId + 4, "leaderEpoch", leaderEpoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeShareAcknowledgeResponsePartitionDataList(
  w: Writer,
  list: readonly ShareAcknowledgeResponsePartitionDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      errorCode,
      errorMessage = null,
      currentLeader,
      unknownTaggedFields,
    } = m;
    const atPartitionIndex = w.reserve(6);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt16(w, atPartitionIndex + 4, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeShareAcknowledgeResponseLeaderIdAndEpoch(w, "currentLeader", currentLeader);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareAcknowledgeResponseTopicResponseList(
  w: Writer,
  list: readonly ShareAcknowledgeResponseTopicResponseInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeShareAcknowledgeResponsePartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareAcknowledgeResponseNodeEndpointList(
  w: Writer,
  list: readonly ShareAcknowledgeResponseNodeEndpointInit[] | null,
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

function writeShareAcknowledgeResponse(
  w: Writer,
  m: ShareAcknowledgeResponseInit,
  version: number,
): void {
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
  if (version >= 2) writeInt32(w, "acquisitionLockTimeoutMs", acquisitionLockTimeoutMs);
  writeShareAcknowledgeResponseTopicResponseList(
    w,
    responses,
    writeCount(w, "responses", responses, COMPACT),
  );
  writeShareAcknowledgeResponseNodeEndpointList(
    w,
    nodeEndpoints,
    writeCount(w, "nodeEndpoints", nodeEndpoints, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/** The ShareAcknowledge API for clients: encodes requests and decodes responses. */
export const ShareAcknowledge: Api<ShareAcknowledgeRequestInit, ShareAcknowledgeResponse> = {
  name: "ShareAcknowledge",
  key: 79,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  throttlesFrom: 1,
  encodeRequest: encodeShareAcknowledgeRequest,
  decodeResponse: decodeShareAcknowledgeResponse,
};

/** The ShareAcknowledge API for servers: decodes requests and encodes responses. */
export const ShareAcknowledgeServer: ServerApi<
  ShareAcknowledgeRequest,
  ShareAcknowledgeResponseInit
> = {
  name: "ShareAcknowledge",
  key: 79,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decodeRequest: decodeShareAcknowledgeRequest,
  encodeResponse: encodeShareAcknowledgeResponse,
};

const shareAcknowledgeRequestAcknowledgementBatchShape: StructShape = {
  fields: [
    { name: "firstOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "lastOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "acknowledgeTypes", type: "int8", array: true, versions: [0, 32767], required: true },
  ],
};

const shareAcknowledgeRequestAcknowledgePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    {
      name: "acknowledgementBatches",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareAcknowledgeRequestAcknowledgementBatchShape,
      required: true,
    },
  ],
};

const shareAcknowledgeRequestAcknowledgeTopicShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareAcknowledgeRequestAcknowledgePartitionShape,
      required: true,
    },
  ],
};

/** Describes ShareAcknowledgeRequest for `formatJson` and `parseJson`. */
export const shareAcknowledgeRequestShape: Shape = {
  name: "ShareAcknowledgeRequest",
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
    { name: "isRenewAck", type: "bool", versions: [2, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareAcknowledgeRequestAcknowledgeTopicShape,
      required: true,
    },
  ],
};

const shareAcknowledgeResponseLeaderIdAndEpochShape: StructShape = {
  fields: [
    { name: "leaderId", type: "int32", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
  ],
};

const shareAcknowledgeResponsePartitionDataShape: StructShape = {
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
    {
      name: "currentLeader",
      type: "struct",
      versions: [0, 32767],
      struct: shareAcknowledgeResponseLeaderIdAndEpochShape,
    },
  ],
};

const shareAcknowledgeResponseTopicResponseShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareAcknowledgeResponsePartitionDataShape,
    },
  ],
};

const shareAcknowledgeResponseNodeEndpointShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [0, 32767] },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "int32", versions: [0, 32767] },
    { name: "rack", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
  ],
};

/** Describes ShareAcknowledgeResponse for `formatJson` and `parseJson`. */
export const shareAcknowledgeResponseShape: Shape = {
  name: "ShareAcknowledgeResponse",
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
    { name: "acquisitionLockTimeoutMs", type: "int32", versions: [2, 32767], ignorable: true },
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareAcknowledgeResponseTopicResponseShape,
    },
    {
      name: "nodeEndpoints",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareAcknowledgeResponseNodeEndpointShape,
    },
  ],
};
