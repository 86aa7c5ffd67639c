// Generated from schemas/clients/ShareAcknowledge{Request,Response}.json. Do not edit.

/**
 * The ShareAcknowledge API (key 79), versions 0-2.
 *
 * A share consumer sends this to the leader of its partitions to accept, release, reject or renew
 * acquired records without fetching more (KIP-932). It uses the share session that ShareFetch
 * opened, and can also close it.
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

/** The codec of ShareAcknowledgeRequest, for registries and tracing. */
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
};

/** A struct in ShareAcknowledgeRequest, versions 0-2. */
export interface ShareAcknowledgeRequestAcknowledgementBatch {
  /**
   * The offset at which the acknowledged range starts, inclusive. It must not be greater than
   * `lastOffset`.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json AcknowledgementBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * The offset at which the acknowledged range ends, inclusive. It equals `firstOffset` for a
   * single record.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json AcknowledgementBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * One value for the whole range, or one for each offset in it: 0 for a gap with no record, 1 to
   * accept, 2 to release for redelivery, 3 to reject for good, and, from version 2, 4 to renew the
   * acquisition lock.
   *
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
  /**
   * The offset at which the acknowledged range starts, inclusive. It must not be greater than
   * `lastOffset`.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareAcknowledgeRequestAcknowledgementBatch.firstOffset}.
   */
  firstOffset: bigint;
  /**
   * The offset at which the acknowledged range ends, inclusive. It equals `firstOffset` for a
   * single record.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareAcknowledgeRequestAcknowledgementBatch.lastOffset}.
   */
  lastOffset: bigint;
  /**
   * One value for the whole range, or one for each offset in it: 0 for a gap with no record, 1 to
   * accept, 2 to release for redelivery, 3 to reject for good, and, from version 2, 4 to renew the
   * acquisition lock.
   *
   * Type []int8, versions 0+.
   * See {@linkcode ShareAcknowledgeRequestAcknowledgementBatch.acknowledgeTypes}.
   */
  acknowledgeTypes: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareAcknowledgeRequest, versions 0-2. */
export interface ShareAcknowledgeRequestAcknowledgePartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json AcknowledgePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The outcomes of records that the member holds, as ranges in ascending order that do not
   * overlap. A malformed range fails the whole partition with INVALID_REQUEST (42).
   *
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
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareAcknowledgeRequestAcknowledgePartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The outcomes of records that the member holds, as ranges in ascending order that do not
   * overlap. A malformed range fails the whole partition with INVALID_REQUEST (42).
   *
   * Type []AcknowledgementBatch, versions 0+.
   * See {@linkcode ShareAcknowledgeRequestAcknowledgePartition.acknowledgementBatches}.
   */
  acknowledgementBatches: readonly ShareAcknowledgeRequestAcknowledgementBatchInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareAcknowledgeRequest, versions 0-2. */
export interface ShareAcknowledgeRequestAcknowledgeTopic {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json AcknowledgeTopic.TopicId
   */
  topicId: string;
  /**
   * The partitions of this topic in which the member acknowledges records. Each succeeds or fails
   * on its own.
   *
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
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareAcknowledgeRequestAcknowledgeTopic.topicId}.
   */
  topicId: string;
  /**
   * The partitions of this topic in which the member acknowledges records. Each succeeds or fails
   * on its own.
   *
   * Type []AcknowledgePartition, versions 0+.
   * See {@linkcode ShareAcknowledgeRequestAcknowledgeTopic.partitions}.
   */
  partitions: readonly ShareAcknowledgeRequestAcknowledgePartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A share consumer sends this to the leader of its partitions to accept, release, reject or renew
 * acquired records without fetching more (KIP-932). It uses the share session that ShareFetch
 * opened, and can also close it.
 *
 * A request with API key 79. Versions: 0-2. Flexible versions: 0+.
 */
export interface ShareAcknowledgeRequest {
  /**
   * The share group of the consumer, from its `group.id` config. Although the type allows null, the
   * broker rejects it with INVALID_REQUEST (42).
   *
   * Type string, versions 0+, nullable in 0+, default null, entity type groupId.
   *
   * @generated from ShareAcknowledgeRequest.json GroupId
   */
  groupId: string | null;
  /**
   * The ID that the consumer uses in ShareGroupHeartbeat. With `groupId`, it identifies the share
   * session and the holder of acquired records. It must have 1 to 36 characters.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ShareAcknowledgeRequest.json MemberId
   */
  memberId: string | null;
  /**
   * One more than in the last ShareFetch or ShareAcknowledge to this broker, or -1 to close the
   * session and release the records that the member still holds. 0 fails with
   * INVALID_SHARE_SESSION_EPOCH (123), because only ShareFetch opens a session.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeRequest.json ShareSessionEpoch
   */
  shareSessionEpoch: number;
  /**
   * Must be true if any acknowledgement has type 4, which renews a lock (KIP-1222). Otherwise that
   * partition fails with INVALID_REQUEST (42).
   *
   * Type bool, versions 2+, default false.
   *
   * @generated from ShareAcknowledgeRequest.json IsRenewAck
   */
  isRenewAck: boolean;
  /**
   * The acknowledgements, grouped by topic ID. It can be empty in a request that only closes the
   * session.
   *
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

/**
 * A share consumer sends this to the leader of its partitions to accept, release, reject or renew
 * acquired records without fetching more (KIP-932). It uses the share session that ShareFetch
 * opened, and can also close it.
 *
 * The input for encoding ShareAcknowledgeRequest. Omitted fields get their default value.
 */
export interface ShareAcknowledgeRequestInit {
  /**
   * The share group of the consumer, from its `group.id` config. Although the type allows null, the
   * broker rejects it with INVALID_REQUEST (42).
   *
   * Type string, versions 0+, nullable in 0+, default null, entity type groupId.
   * See {@linkcode ShareAcknowledgeRequest.groupId}.
   */
  groupId?: string | null | undefined;
  /**
   * The ID that the consumer uses in ShareGroupHeartbeat. With `groupId`, it identifies the share
   * session and the holder of acquired records. It must have 1 to 36 characters.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode ShareAcknowledgeRequest.memberId}.
   */
  memberId: string | null;
  /**
   * One more than in the last ShareFetch or ShareAcknowledge to this broker, or -1 to close the
   * session and release the records that the member still holds. 0 fails with
   * INVALID_SHARE_SESSION_EPOCH (123), because only ShareFetch opens a session.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareAcknowledgeRequest.shareSessionEpoch}.
   */
  shareSessionEpoch: number;
  /**
   * Must be true if any acknowledgement has type 4, which renews a lock (KIP-1222). Otherwise that
   * partition fails with INVALID_REQUEST (42).
   *
   * Type bool, versions 2+, default false.
   * See {@linkcode ShareAcknowledgeRequest.isRenewAck}.
   */
  isRenewAck?: boolean | undefined;
  /**
   * The acknowledgements, grouped by topic ID. It can be empty in a request that only closes the
   * session.
   *
   * Type []AcknowledgeTopic, versions 0+.
   * See {@linkcode ShareAcknowledgeRequest.topics}.
   */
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
    let p = w.reserve(16);
    p = putInt64(w, p, "firstOffset", firstOffset);
    putInt64(w, p, "lastOffset", lastOffset);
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
  const raw: AnyStruct = m;
  if (raw.GroupId !== undefined || raw.group_id !== undefined) checkSpelling(w, m, "groupId");
  if (raw.IsRenewAck !== undefined || raw.is_renew_ack !== undefined) {
    checkSpelling(w, m, "isRenewAck");
  }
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

/** The codec of ShareAcknowledgeResponse, for registries and tracing. */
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
};

/** A struct in ShareAcknowledgeResponse, versions 0-2. */
export interface ShareAcknowledgeResponseLeaderIdAndEpoch {
  /**
   * The node ID of the new leader, whose address is in `nodeEndpoints`, or -1 if the broker does
   * not know it.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * The epoch of that leader, or -1 if it is not known. A client should ignore the leader if it
   * already knows a later epoch.
   *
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
  /**
   * The node ID of the new leader, whose address is in `nodeEndpoints`, or -1 if the broker does
   * not know it.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareAcknowledgeResponseLeaderIdAndEpoch.leaderId}.
   */
  leaderId: number;
  /**
   * The epoch of that leader, or -1 if it is not known. A client should ignore the leader if it
   * already knows a later epoch.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareAcknowledgeResponseLeaderIdAndEpoch.leaderEpoch}.
   */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareAcknowledgeResponse, versions 0-2. */
export interface ShareAcknowledgeResponsePartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the acknowledgements were applied. Errors include NOT_LEADER_OR_FOLLOWER (6),
   * INVALID_REQUEST (42), and INVALID_RECORD_STATE (121) if the member does not hold a record, for
   * example because its lock expired.
   *
   * Type int16, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareAcknowledgeResponse.json PartitionData.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Where the partition's leader is now, so that the client can switch without a Metadata request.
   * It is meaningful only if `errorCode` is NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74).
   *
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
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareAcknowledgeResponsePartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the acknowledgements were applied. Errors include NOT_LEADER_OR_FOLLOWER (6),
   * INVALID_REQUEST (42), and INVALID_RECORD_STATE (121) if the member does not hold a record, for
   * example because its lock expired.
   *
   * Type int16, versions 0+.
   * See {@linkcode ShareAcknowledgeResponsePartitionData.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareAcknowledgeResponsePartitionData.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * Where the partition's leader is now, so that the client can switch without a Metadata request.
   * It is meaningful only if `errorCode` is NOT_LEADER_OR_FOLLOWER (6) or FENCED_LEADER_EPOCH (74).
   *
   * Type LeaderIdAndEpoch, versions 0+.
   * See {@linkcode ShareAcknowledgeResponsePartitionData.currentLeader}.
   */
  currentLeader: ShareAcknowledgeResponseLeaderIdAndEpochInit;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareAcknowledgeResponse, versions 0-2. */
export interface ShareAcknowledgeResponseTopicResponse {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json ShareAcknowledgeTopicResponse.TopicId
   */
  topicId: string;
  /**
   * One outcome for each partition, which covers all of its acknowledgement batches.
   *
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
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareAcknowledgeResponseTopicResponse.topicId}.
   */
  topicId: string;
  /**
   * One outcome for each partition, which covers all of its acknowledgement batches.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode ShareAcknowledgeResponseTopicResponse.partitions}.
   */
  partitions: readonly ShareAcknowledgeResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareAcknowledgeResponse, versions 0-2. */
export interface ShareAcknowledgeResponseNodeEndpoint {
  /**
   * The ID by which `currentLeader.leaderId` refers to this broker.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from ShareAcknowledgeResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json NodeEndpoint.Port
   */
  port: number;
  /**
   * The node's `broker.rack` config, or null if it is not set.
   *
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
  /**
   * The ID by which `currentLeader.leaderId` refers to this broker.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode ShareAcknowledgeResponseNodeEndpoint.nodeId}.
   */
  nodeId: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareAcknowledgeResponseNodeEndpoint.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareAcknowledgeResponseNodeEndpoint.port}.
   */
  port: number;
  /**
   * The node's `broker.rack` config, or null if it is not set.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareAcknowledgeResponseNodeEndpoint.rack}.
   */
  rack?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reports for each partition whether the acknowledgements were applied. Records whose
 * acknowledgement failed can be delivered again. After SHARE_SESSION_NOT_FOUND (122) or
 * INVALID_SHARE_SESSION_EPOCH (123), open a new session with ShareFetch.
 *
 * A response with API key 79. Versions: 0-2. Flexible versions: 0+.
 */
export interface ShareAcknowledgeResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error that applies to the whole request, or 0. Errors include GROUP_AUTHORIZATION_FAILED
   * (30), SHARE_SESSION_NOT_FOUND (122) and INVALID_SHARE_SESSION_EPOCH (123).
   *
   * Type int16, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareAcknowledgeResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * How long a renewed lock lasts, in milliseconds (KIP-1222). It comes from the group's
   * `share.record.lock.duration.ms` config, or else the broker's
   * `group.share.record.lock.duration.ms`.
   *
   * Type int32, versions 2+, ignorable.
   *
   * @generated from ShareAcknowledgeResponse.json AcquisitionLockTimeoutMs
   */
  acquisitionLockTimeoutMs: number;
  /**
   * The outcomes of the acknowledgements, grouped by topic ID. It is empty if the whole request
   * failed.
   *
   * Type []ShareAcknowledgeTopicResponse, versions 0+.
   *
   * @generated from ShareAcknowledgeResponse.json Responses
   */
  responses: readonly ShareAcknowledgeResponseTopicResponse[];
  /**
   * The addresses of the brokers named in `currentLeader` fields, for the listener that received
   * the request. It is empty if no partition failed because of a leader change.
   *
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
 * Reports for each partition whether the acknowledgements were applied. Records whose
 * acknowledgement failed can be delivered again. After SHARE_SESSION_NOT_FOUND (122) or
 * INVALID_SHARE_SESSION_EPOCH (123), open a new session with ShareFetch.
 *
 * The input for encoding ShareAcknowledgeResponse. Omitted fields get their default value.
 */
export interface ShareAcknowledgeResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareAcknowledgeResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error that applies to the whole request, or 0. Errors include GROUP_AUTHORIZATION_FAILED
   * (30), SHARE_SESSION_NOT_FOUND (122) and INVALID_SHARE_SESSION_EPOCH (123).
   *
   * Type int16, versions 0+.
   * See {@linkcode ShareAcknowledgeResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareAcknowledgeResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * How long a renewed lock lasts, in milliseconds (KIP-1222). It comes from the group's
   * `share.record.lock.duration.ms` config, or else the broker's
   * `group.share.record.lock.duration.ms`.
   *
   * Type int32, versions 2+, ignorable.
   * See {@linkcode ShareAcknowledgeResponse.acquisitionLockTimeoutMs}.
   */
  acquisitionLockTimeoutMs?: number | undefined;
  /**
   * The outcomes of the acknowledgements, grouped by topic ID. It is empty if the whole request
   * failed.
   *
   * Type []ShareAcknowledgeTopicResponse, versions 0+.
   * See {@linkcode ShareAcknowledgeResponse.responses}.
   */
  responses: readonly ShareAcknowledgeResponseTopicResponseInit[];
  /**
   * The addresses of the brokers named in `currentLeader` fields, for the listener that received
   * the request. It is empty if no partition failed because of a leader change.
   *
   * Type []NodeEndpoint, versions 0+.
   * See {@linkcode ShareAcknowledgeResponse.nodeEndpoints}.
   */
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
  let p = w.reserve(8);
  p = putInt32(w, p, "leaderId", leaderId);
  putInt32(w, p, "leaderEpoch", leaderEpoch);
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
      errorCode = 0,
      errorMessage = null,
      currentLeader,
      unknownTaggedFields,
    } = m;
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

function writeShareAcknowledgeResponse(
  w: Writer,
  m: ShareAcknowledgeResponseInit,
  version: number,
): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    errorMessage = null,
    acquisitionLockTimeoutMs = 0,
    responses,
    nodeEndpoints,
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
  if (raw.AcquisitionLockTimeoutMs !== undefined || raw.acquisition_lock_timeout_ms !== undefined) {
    checkSpelling(w, m, "acquisitionLockTimeoutMs");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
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

/**
 * The ShareAcknowledge API for clients: encodes requests and decodes responses.
 *
 * A share consumer sends this to the leader of its partitions to accept, release, reject or renew
 * acquired records without fetching more (KIP-932). It uses the share session that ShareFetch
 * opened, and can also close it.
 *
 * Reports for each partition whether the acknowledgements were applied. Records whose
 * acknowledgement failed can be delivered again. After SHARE_SESSION_NOT_FOUND (122) or
 * INVALID_SHARE_SESSION_EPOCH (123), open a new session with ShareFetch.
 *
 * See {@linkcode ShareAcknowledgeRequest} and {@linkcode ShareAcknowledgeResponse} for the fields.
 */
export const ShareAcknowledge: Api<ShareAcknowledgeRequestInit, ShareAcknowledgeResponse> = {
  name: "ShareAcknowledge",
  key: 79,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  throttlesFrom: 1,
  requestFields: {
    groupId: true,
    memberId: true,
    shareSessionEpoch: true,
    isRenewAck: true,
    topics: [{
      topicId: true,
      partitions: [{
        partitionIndex: true,
        acknowledgementBatches: [{
          firstOffset: true,
          lastOffset: true,
          acknowledgeTypes: true,
        }],
      }],
    }],
  },
  encodeRequest: encodeShareAcknowledgeRequest,
  decodeResponse: decodeShareAcknowledgeResponse,
  requestWriter: [encodeShareAcknowledgeRequest, 0, 2, writeShareAcknowledgeRequest],
  responseReader: [decodeShareAcknowledgeResponse, 0, 2, readShareAcknowledgeResponse],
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
  responseWriter: [encodeShareAcknowledgeResponse, 0, 2, writeShareAcknowledgeResponse],
  requestReader: [decodeShareAcknowledgeRequest, 0, 2, readShareAcknowledgeRequest],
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
export const shareAcknowledgeRequestShape: Shape<ShareAcknowledgeRequest> = {
  name: "ShareAcknowledgeRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      entityType: "groupId",
    },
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
    { name: "nodeId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "int32", versions: [0, 32767] },
    { name: "rack", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
  ],
};

/** Describes ShareAcknowledgeResponse for `formatJson` and `parseJson`. */
export const shareAcknowledgeResponseShape: Shape<ShareAcknowledgeResponse> = {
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
