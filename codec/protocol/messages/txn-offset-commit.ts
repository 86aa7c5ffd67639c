// Generated from schemas/clients/TxnOffsetCommit{Request,Response}.json. Do not edit.

/**
 * The TxnOffsetCommit API (key 28), versions 0-6.
 *
 * A transactional producer sends this to the group coordinator, not the transaction coordinator,
 * to commit a consumer's offsets atomically with its own writes (KIP-98). They take effect only
 * if the transaction commits. From version 3, it identifies the consumer, so that outdated
 * members are fenced (KIP-447). AddOffsetsToTxn must precede it, unless version 5 or later is
 * used with `transaction.version` 2 (KIP-890).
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
  readNullableString,
  readString,
  readTags,
  readUuid,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a TxnOffsetCommitRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 6.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeTxnOffsetCommitRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): TxnOffsetCommitRequest {
  return runDecode(
    "TxnOffsetCommitRequest",
    0,
    6,
    readTxnOffsetCommitRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a TxnOffsetCommitRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 6.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeTxnOffsetCommitRequest(
  message: TxnOffsetCommitRequestInit,
  version: number,
): Bytes {
  return runEncode("TxnOffsetCommitRequest", 0, 6, writeTxnOffsetCommitRequest, message, version);
}

/** The codec of TxnOffsetCommitRequest, for registries and tracing. */
export const TxnOffsetCommitRequestCodec: MessageCodec<
  TxnOffsetCommitRequest,
  TxnOffsetCommitRequestInit
> = {
  name: "TxnOffsetCommitRequest",
  type: "request",
  module: "clients",
  apiKey: 28,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  decode: decodeTxnOffsetCommitRequest,
  encode: encodeTxnOffsetCommitRequest,
};

/** A struct in TxnOffsetCommitRequest, versions 0-6. */
export interface TxnOffsetCommitRequestPartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The offset of the next record to read, which is the last processed offset plus 1. The
   * coordinator does not check it against the partition's log.
   *
   * Type int64, versions 0+.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestPartition.CommittedOffset
   */
  committedOffset: bigint;
  /**
   * The leader epoch of the last record that was consumed, or -1 if unknown. A consumer that
   * resumes from this offset uses it to detect log truncation (KIP-320).
   *
   * Type int32, versions 2+, default -1, ignorable.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestPartition.CommittedLeaderEpoch
   */
  committedLeaderEpoch: number;
  /**
   * Any text to store with the offset, which OffsetFetch returns. Null is stored as an empty
   * string. Text longer than the broker's `offset.metadata.max.bytes` fails with
   * OFFSET_METADATA_TOO_LARGE (12).
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestPartition.CommittedMetadata
   */
  committedMetadata: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding TxnOffsetCommitRequestPartition. Omitted fields get their default value.
 */
export interface TxnOffsetCommitRequestPartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode TxnOffsetCommitRequestPartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The offset of the next record to read, which is the last processed offset plus 1. The
   * coordinator does not check it against the partition's log.
   *
   * Type int64, versions 0+.
   * See {@linkcode TxnOffsetCommitRequestPartition.committedOffset}.
   */
  committedOffset: bigint;
  /**
   * The leader epoch of the last record that was consumed, or -1 if unknown. A consumer that
   * resumes from this offset uses it to detect log truncation (KIP-320).
   *
   * Type int32, versions 2+, default -1, ignorable.
   * See {@linkcode TxnOffsetCommitRequestPartition.committedLeaderEpoch}.
   */
  committedLeaderEpoch?: number | undefined;
  /**
   * Any text to store with the offset, which OffsetFetch returns. Null is stored as an empty
   * string. Text longer than the broker's `offset.metadata.max.bytes` fails with
   * OFFSET_METADATA_TOO_LARGE (12).
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode TxnOffsetCommitRequestPartition.committedMetadata}. Default: "".
   */
  committedMetadata?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in TxnOffsetCommitRequest, versions 0-6. */
export interface TxnOffsetCommitRequestTopic {
  /**
   * The topic that was consumed, which must exist and requires READ permission. From version 6,
   * `topicId` replaces it.
   *
   * Type string, versions 0-5, ignorable, entity type topicName.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestTopic.Name
   */
  name: string;
  /**
   * The topic that was consumed, by the UUID that Metadata returns. It replaces `name`. An ID that
   * the broker does not know fails with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 6+, ignorable.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestTopic.TopicId
   */
  topicId: string;
  /**
   * One new position for each partition. Until the transaction ends, OffsetFetch returns the
   * previous offset or, with `requireStable`, UNSTABLE_OFFSET_COMMIT (88).
   *
   * Type []TxnOffsetCommitRequestPartition, versions 0+.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestTopic.Partitions
   */
  partitions: readonly TxnOffsetCommitRequestPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding TxnOffsetCommitRequestTopic. Omitted fields get their default value.
 */
export interface TxnOffsetCommitRequestTopicInit {
  /**
   * The topic that was consumed, which must exist and requires READ permission. From version 6,
   * `topicId` replaces it.
   *
   * Type string, versions 0-5, ignorable, entity type topicName.
   * See {@linkcode TxnOffsetCommitRequestTopic.name}.
   */
  name?: string | undefined;
  /**
   * The topic that was consumed, by the UUID that Metadata returns. It replaces `name`. An ID that
   * the broker does not know fails with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 6+, ignorable.
   * See {@linkcode TxnOffsetCommitRequestTopic.topicId}.
   */
  topicId?: string | undefined;
  /**
   * One new position for each partition. Until the transaction ends, OffsetFetch returns the
   * previous offset or, with `requireStable`, UNSTABLE_OFFSET_COMMIT (88).
   *
   * Type []TxnOffsetCommitRequestPartition, versions 0+.
   * See {@linkcode TxnOffsetCommitRequestTopic.partitions}.
   */
  partitions: readonly TxnOffsetCommitRequestPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A transactional producer sends this to the group coordinator, not the transaction coordinator,
 * to commit a consumer's offsets atomically with its own writes (KIP-98). They take effect only
 * if the transaction commits. From version 3, it identifies the consumer, so that outdated
 * members are fenced (KIP-447). AddOffsetsToTxn must precede it, unless version 5 or later is
 * used with `transaction.version` 2 (KIP-890).
 *
 * A request with API key 28. Versions: 0-6. Flexible versions: 3+.
 */
export interface TxnOffsetCommitRequest {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0+, entity type transactionalId.
   *
   * @generated from TxnOffsetCommitRequest.json TransactionalId
   */
  transactionalId: string;
  /**
   * The `group.id` of the consumer that read the transaction's input. The producer needs READ
   * permission on that group.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from TxnOffsetCommitRequest.json GroupId
   */
  groupId: string;
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   *
   * @generated from TxnOffsetCommitRequest.json ProducerId
   */
  producerId: bigint;
  /**
   * The epoch from InitProducerId or, with `transaction.version` 2, from the previous EndTxn
   * response. Brokers use it to fence earlier instances of the producer.
   *
   * Type int16, versions 0+.
   *
   * @generated from TxnOffsetCommitRequest.json ProducerEpoch
   */
  producerEpoch: number;
  /**
   * The consumer's generation in a classic group, or its member epoch under KIP-848, which fences a
   * consumer that has lost its partitions. -1, with an empty `memberId` and a null
   * `groupInstanceId`, skips the check.
   *
   * Type int32, versions 3+, default -1.
   *
   * @generated from TxnOffsetCommitRequest.json GenerationIdOrMemberEpoch
   */
  generationIdOrMemberEpoch: number;
  /**
   * The member ID of the consumer that read the records, or empty if it is not a group member. An
   * ID that is not in the group fails with UNKNOWN_MEMBER_ID (25).
   *
   * Type string, versions 3+, default "".
   *
   * @generated from TxnOffsetCommitRequest.json MemberId
   */
  memberId: string;
  /**
   * The `group.instance.id` config of the consumer whose offsets the producer commits, if it is a
   * static member (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 3+, nullable in 3+, default null.
   *
   * @generated from TxnOffsetCommitRequest.json GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * The offsets to commit with the transaction, grouped by the topic that was consumed.
   *
   * Type []TxnOffsetCommitRequestTopic, versions 0+.
   *
   * @generated from TxnOffsetCommitRequest.json Topics
   */
  topics: readonly TxnOffsetCommitRequestTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A transactional producer sends this to the group coordinator, not the transaction coordinator,
 * to commit a consumer's offsets atomically with its own writes (KIP-98). They take effect only
 * if the transaction commits. From version 3, it identifies the consumer, so that outdated
 * members are fenced (KIP-447). AddOffsetsToTxn must precede it, unless version 5 or later is
 * used with `transaction.version` 2 (KIP-890).
 *
 * The input for encoding TxnOffsetCommitRequest. Omitted fields get their default value.
 */
export interface TxnOffsetCommitRequestInit {
  /**
   * The producer's `transactional.id` config, which identifies it across restarts and determines
   * its transaction coordinator.
   *
   * Type string, versions 0+, entity type transactionalId.
   * See {@linkcode TxnOffsetCommitRequest.transactionalId}.
   */
  transactionalId: string;
  /**
   * The `group.id` of the consumer that read the transaction's input. The producer needs READ
   * permission on that group.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode TxnOffsetCommitRequest.groupId}.
   */
  groupId: string;
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   * See {@linkcode TxnOffsetCommitRequest.producerId}.
   */
  producerId: bigint;
  /**
   * The epoch from InitProducerId or, with `transaction.version` 2, from the previous EndTxn
   * response. Brokers use it to fence earlier instances of the producer.
   *
   * Type int16, versions 0+.
   * See {@linkcode TxnOffsetCommitRequest.producerEpoch}.
   */
  producerEpoch: number;
  /**
   * The consumer's generation in a classic group, or its member epoch under KIP-848, which fences a
   * consumer that has lost its partitions. -1, with an empty `memberId` and a null
   * `groupInstanceId`, skips the check.
   *
   * Type int32, versions 3+, default -1.
   * See {@linkcode TxnOffsetCommitRequest.generationIdOrMemberEpoch}.
   */
  generationIdOrMemberEpoch?: number | undefined;
  /**
   * The member ID of the consumer that read the records, or empty if it is not a group member. An
   * ID that is not in the group fails with UNKNOWN_MEMBER_ID (25).
   *
   * Type string, versions 3+, default "".
   * See {@linkcode TxnOffsetCommitRequest.memberId}.
   */
  memberId?: string | undefined;
  /**
   * The `group.instance.id` config of the consumer whose offsets the producer commits, if it is a
   * static member (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 3+, nullable in 3+, default null.
   * See {@linkcode TxnOffsetCommitRequest.groupInstanceId}.
   */
  groupInstanceId?: string | null | undefined;
  /**
   * The offsets to commit with the transaction, grouped by the topic that was consumed.
   *
   * Type []TxnOffsetCommitRequestTopic, versions 0+.
   * See {@linkcode TxnOffsetCommitRequest.topics}.
   */
  topics: readonly TxnOffsetCommitRequestTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readTxnOffsetCommitRequestPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly TxnOffsetCommitRequestPartition[] {
  const flexible = version >= 3;
  const list = allocateList<TxnOffsetCommitRequestPartition>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: TxnOffsetCommitRequestPartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      committedOffset: readInt64(r, "committedOffset"),
      committedLeaderEpoch: version >= 2 ? readInt32(r, "committedLeaderEpoch") : -1,
      committedMetadata: readNullableString(r, "committedMetadata", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readTxnOffsetCommitRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly TxnOffsetCommitRequestTopic[] {
  const flexible = version >= 3;
  const list = allocateList<TxnOffsetCommitRequestTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: TxnOffsetCommitRequestTopic = {
      name: version >= 6 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 6 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readTxnOffsetCommitRequestPartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 2 ? 18 : 14),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readTxnOffsetCommitRequest(r: Reader, version: number): TxnOffsetCommitRequest {
  const flexible = version >= 3;
  const m: TxnOffsetCommitRequest = {
    transactionalId: readString(r, "transactionalId", flexible),
    groupId: readString(r, "groupId", flexible, decodeCachedText),
    producerId: readInt64(r, "producerId"),
    producerEpoch: readInt16(r, "producerEpoch"),
    generationIdOrMemberEpoch: version >= 3 ? readInt32(r, "generationIdOrMemberEpoch") : -1,
    memberId: version >= 3 ? readString(r, "memberId", flexible) : "",
    groupInstanceId: version >= 3 ? readNullableString(r, "groupInstanceId", flexible) : null,
    topics: readTxnOffsetCommitRequestTopicList(
      r,
      readCount(r, "topics", flexible, version >= 6 ? 18 : version >= 3 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeTxnOffsetCommitRequestPartitionList(
  w: Writer,
  list: readonly TxnOffsetCommitRequestPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      committedOffset,
      committedLeaderEpoch = -1,
      committedMetadata = "",
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.CommittedLeaderEpoch !== undefined || raw.committed_leader_epoch !== undefined) {
      checkSpelling(w, m, "committedLeaderEpoch");
    }
    if (raw.CommittedMetadata !== undefined || raw.committed_metadata !== undefined) {
      checkSpelling(w, m, "committedMetadata");
    }
    let p = w.reserve(16);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt64(w, p, "committedOffset", committedOffset);
    if (version >= 2) p = putInt32(w, p, "committedLeaderEpoch", committedLeaderEpoch);
    w.position = p;
    writeNullableString(w, "committedMetadata", committedMetadata, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeTxnOffsetCommitRequestTopicList(
  w: Writer,
  list: readonly TxnOffsetCommitRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Name !== undefined) checkSpelling(w, m, "name");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 5) writeString(w, "name", name, flexible);
    if (version >= 6) writeUuid(w, "topicId", topicId);
    writeTxnOffsetCommitRequestPartitionList(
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

function writeTxnOffsetCommitRequest(
  w: Writer,
  m: TxnOffsetCommitRequestInit,
  version: number,
): void {
  const flexible = version >= 3;
  const {
    transactionalId,
    groupId,
    producerId,
    producerEpoch,
    generationIdOrMemberEpoch = -1,
    memberId = "",
    groupInstanceId = null,
    topics,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.GenerationIdOrMemberEpoch !== undefined || raw.generation_id_or_member_epoch !== undefined) {
    checkSpelling(w, m, "generationIdOrMemberEpoch");
  }
  if (raw.MemberId !== undefined || raw.member_id !== undefined) checkSpelling(w, m, "memberId");
  if (raw.GroupInstanceId !== undefined || raw.group_instance_id !== undefined) {
    checkSpelling(w, m, "groupInstanceId");
  }
  writeString(w, "transactionalId", transactionalId, flexible);
  writeString(w, "groupId", groupId, flexible);
  let p = w.reserve(10);
  p = putInt64(w, p, "producerId", producerId);
  putInt16(w, p, "producerEpoch", producerEpoch);
  if (version >= 3) writeInt32(w, "generationIdOrMemberEpoch", generationIdOrMemberEpoch);
  else requireDefault(w, "generationIdOrMemberEpoch", generationIdOrMemberEpoch === -1, "3+");
  if (version >= 3) writeString(w, "memberId", memberId, flexible);
  else requireDefault(w, "memberId", memberId === "", "3+");
  if (version >= 3) writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
  else requireDefault(w, "groupInstanceId", groupInstanceId === null, "3+");
  writeTxnOffsetCommitRequestTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a TxnOffsetCommitResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 6.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeTxnOffsetCommitResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): TxnOffsetCommitResponse {
  return runDecode(
    "TxnOffsetCommitResponse",
    0,
    6,
    readTxnOffsetCommitResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a TxnOffsetCommitResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 6.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeTxnOffsetCommitResponse(
  message: TxnOffsetCommitResponseInit,
  version: number,
): Bytes {
  return runEncode("TxnOffsetCommitResponse", 0, 6, writeTxnOffsetCommitResponse, message, version);
}

/** The codec of TxnOffsetCommitResponse, for registries and tracing. */
export const TxnOffsetCommitResponseCodec: MessageCodec<
  TxnOffsetCommitResponse,
  TxnOffsetCommitResponseInit
> = {
  name: "TxnOffsetCommitResponse",
  type: "response",
  module: "clients",
  apiKey: 28,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  decode: decodeTxnOffsetCommitResponse,
  encode: encodeTxnOffsetCommitResponse,
};

/** A struct in TxnOffsetCommitResponse, versions 0-6. */
export interface TxnOffsetCommitResponsePartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from TxnOffsetCommitResponse.json TxnOffsetCommitResponsePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the offset was added to the transaction. Errors include NOT_COORDINATOR (16),
   * ILLEGAL_GENERATION (22), UNKNOWN_MEMBER_ID (25), INVALID_PRODUCER_EPOCH (47),
   * FENCED_INSTANCE_ID (82) and, from version 6, STALE_MEMBER_EPOCH (113).
   *
   * Type int16, versions 0+.
   *
   * @generated from TxnOffsetCommitResponse.json TxnOffsetCommitResponsePartition.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding TxnOffsetCommitResponsePartition. Omitted fields get their default value.
 */
export interface TxnOffsetCommitResponsePartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode TxnOffsetCommitResponsePartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the offset was added to the transaction. Errors include NOT_COORDINATOR (16),
   * ILLEGAL_GENERATION (22), UNKNOWN_MEMBER_ID (25), INVALID_PRODUCER_EPOCH (47),
   * FENCED_INSTANCE_ID (82) and, from version 6, STALE_MEMBER_EPOCH (113).
   *
   * Type int16, versions 0+.
   * See {@linkcode TxnOffsetCommitResponsePartition.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in TxnOffsetCommitResponse, versions 0-6. */
export interface TxnOffsetCommitResponseTopic {
  /**
   * The topic as it was named in the request. From version 6, `topicId` replaces it.
   *
   * Type string, versions 0-5, ignorable, entity type topicName.
   *
   * @generated from TxnOffsetCommitResponse.json TxnOffsetCommitResponseTopic.Name
   */
  name: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 6+, ignorable.
   *
   * @generated from TxnOffsetCommitResponse.json TxnOffsetCommitResponseTopic.TopicId
   */
  topicId: string;
  /**
   * The outcome for each partition. An offset that was accepted stays pending until the transaction
   * commits.
   *
   * Type []TxnOffsetCommitResponsePartition, versions 0+.
   *
   * @generated from TxnOffsetCommitResponse.json TxnOffsetCommitResponseTopic.Partitions
   */
  partitions: readonly TxnOffsetCommitResponsePartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding TxnOffsetCommitResponseTopic. Omitted fields get their default value.
 */
export interface TxnOffsetCommitResponseTopicInit {
  /**
   * The topic as it was named in the request. From version 6, `topicId` replaces it.
   *
   * Type string, versions 0-5, ignorable, entity type topicName.
   * See {@linkcode TxnOffsetCommitResponseTopic.name}.
   */
  name?: string | undefined;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 6+, ignorable.
   * See {@linkcode TxnOffsetCommitResponseTopic.topicId}.
   */
  topicId?: string | undefined;
  /**
   * The outcome for each partition. An offset that was accepted stays pending until the transaction
   * commits.
   *
   * Type []TxnOffsetCommitResponsePartition, versions 0+.
   * See {@linkcode TxnOffsetCommitResponseTopic.partitions}.
   */
  partitions: readonly TxnOffsetCommitResponsePartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the outcome for each partition; an error for the whole request is repeated in each of
 * them. The producer finds the group coordinator again after NOT_COORDINATOR (16). After
 * ILLEGAL_GENERATION (22) or UNKNOWN_MEMBER_ID (25), the consumer may have lost its partitions,
 * and the producer must abort the transaction.
 *
 * A response with API key 28. Versions: 0-6. Flexible versions: 3+.
 */
export interface TxnOffsetCommitResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from TxnOffsetCommitResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []TxnOffsetCommitResponseTopic, versions 0+.
   *
   * @generated from TxnOffsetCommitResponse.json Topics
   */
  topics: readonly TxnOffsetCommitResponseTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the outcome for each partition; an error for the whole request is repeated in each of
 * them. The producer finds the group coordinator again after NOT_COORDINATOR (16). After
 * ILLEGAL_GENERATION (22) or UNKNOWN_MEMBER_ID (25), the consumer may have lost its partitions,
 * and the producer must abort the transaction.
 *
 * The input for encoding TxnOffsetCommitResponse. Omitted fields get their default value.
 */
export interface TxnOffsetCommitResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode TxnOffsetCommitResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []TxnOffsetCommitResponseTopic, versions 0+.
   * See {@linkcode TxnOffsetCommitResponse.topics}.
   */
  topics: readonly TxnOffsetCommitResponseTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readTxnOffsetCommitResponsePartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly TxnOffsetCommitResponsePartition[] {
  const flexible = version >= 3;
  const list = allocateList<TxnOffsetCommitResponsePartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: TxnOffsetCommitResponsePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readTxnOffsetCommitResponseTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly TxnOffsetCommitResponseTopic[] {
  const flexible = version >= 3;
  const list = allocateList<TxnOffsetCommitResponseTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: TxnOffsetCommitResponseTopic = {
      name: version >= 6 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 6 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readTxnOffsetCommitResponsePartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 3 ? 7 : 6),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readTxnOffsetCommitResponse(r: Reader, version: number): TxnOffsetCommitResponse {
  const flexible = version >= 3;
  const m: TxnOffsetCommitResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    topics: readTxnOffsetCommitResponseTopicList(
      r,
      readCount(r, "topics", flexible, version >= 6 ? 18 : version >= 3 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeTxnOffsetCommitResponsePartitionList(
  w: Writer,
  list: readonly TxnOffsetCommitResponsePartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, errorCode = 0, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt16(w, p, "errorCode", errorCode);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeTxnOffsetCommitResponseTopicList(
  w: Writer,
  list: readonly TxnOffsetCommitResponseTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Name !== undefined) checkSpelling(w, m, "name");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 5) writeString(w, "name", name, flexible);
    if (version >= 6) writeUuid(w, "topicId", topicId);
    writeTxnOffsetCommitResponsePartitionList(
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

function writeTxnOffsetCommitResponse(
  w: Writer,
  m: TxnOffsetCommitResponseInit,
  version: number,
): void {
  const flexible = version >= 3;
  const { throttleTimeMs = 0, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeTxnOffsetCommitResponseTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The TxnOffsetCommit API for clients: encodes requests and decodes responses.
 *
 * A transactional producer sends this to the group coordinator, not the transaction coordinator,
 * to commit a consumer's offsets atomically with its own writes (KIP-98). They take effect only
 * if the transaction commits. From version 3, it identifies the consumer, so that outdated
 * members are fenced (KIP-447). AddOffsetsToTxn must precede it, unless version 5 or later is
 * used with `transaction.version` 2 (KIP-890).
 *
 * Returns the outcome for each partition; an error for the whole request is repeated in each of
 * them. The producer finds the group coordinator again after NOT_COORDINATOR (16). After
 * ILLEGAL_GENERATION (22) or UNKNOWN_MEMBER_ID (25), the consumer may have lost its partitions,
 * and the producer must abort the transaction.
 *
 * See {@linkcode TxnOffsetCommitRequest} and {@linkcode TxnOffsetCommitResponse} for the fields.
 */
export const TxnOffsetCommit: Api<TxnOffsetCommitRequestInit, TxnOffsetCommitResponse> = {
  name: "TxnOffsetCommit",
  key: 28,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  throttlesFrom: 1,
  topicIds: {
    from: 6,
    request: [
      { path: ["topics"], nameField: "name" },
    ],
    response: [
      { path: ["topics"], nameField: "name" },
    ],
  },
  requestFields: {
    transactionalId: true,
    groupId: true,
    producerId: true,
    producerEpoch: true,
    generationIdOrMemberEpoch: true,
    memberId: true,
    groupInstanceId: true,
    topics: [{
      name: true,
      topicId: true,
      partitions: [{
        partitionIndex: true,
        committedOffset: true,
        committedLeaderEpoch: true,
        committedMetadata: true,
      }],
    }],
  },
  encodeRequest: encodeTxnOffsetCommitRequest,
  decodeResponse: decodeTxnOffsetCommitResponse,
  requestWriter: [encodeTxnOffsetCommitRequest, 0, 6, writeTxnOffsetCommitRequest],
  responseReader: [decodeTxnOffsetCommitResponse, 0, 6, readTxnOffsetCommitResponse],
};

/** The TxnOffsetCommit API for servers: decodes requests and encodes responses. */
export const TxnOffsetCommitServer: ServerApi<
  TxnOffsetCommitRequest,
  TxnOffsetCommitResponseInit
> = {
  name: "TxnOffsetCommit",
  key: 28,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  decodeRequest: decodeTxnOffsetCommitRequest,
  encodeResponse: encodeTxnOffsetCommitResponse,
  responseWriter: [encodeTxnOffsetCommitResponse, 0, 6, writeTxnOffsetCommitResponse],
  requestReader: [decodeTxnOffsetCommitRequest, 0, 6, readTxnOffsetCommitRequest],
};

const txnOffsetCommitRequestPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "committedOffset", type: "int64", versions: [0, 32767], required: true },
    {
      name: "committedLeaderEpoch",
      type: "int32",
      versions: [2, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "committedMetadata", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const txnOffsetCommitRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 5], entityType: "topicName", ignorable: true },
    { name: "topicId", type: "uuid", versions: [6, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: txnOffsetCommitRequestPartitionShape,
      required: true,
    },
  ],
};

/** Describes TxnOffsetCommitRequest for `formatJson` and `parseJson`. */
export const txnOffsetCommitRequestShape: Shape<TxnOffsetCommitRequest> = {
  name: "TxnOffsetCommitRequest",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    {
      name: "transactionalId",
      type: "string",
      versions: [0, 32767],
      entityType: "transactionalId",
      required: true,
    },
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    {
      name: "producerId",
      type: "int64",
      versions: [0, 32767],
      entityType: "producerId",
      required: true,
    },
    { name: "producerEpoch", type: "int16", versions: [0, 32767], required: true },
    { name: "generationIdOrMemberEpoch", type: "int32", versions: [3, 32767], default: -1 },
    { name: "memberId", type: "string", versions: [3, 32767] },
    {
      name: "groupInstanceId",
      type: "string",
      versions: [3, 32767],
      nullable: [3, 32767],
      default: null,
    },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: txnOffsetCommitRequestTopicShape,
      required: true,
    },
  ],
};

const txnOffsetCommitResponsePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const txnOffsetCommitResponseTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 5], entityType: "topicName", ignorable: true },
    { name: "topicId", type: "uuid", versions: [6, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: txnOffsetCommitResponsePartitionShape,
    },
  ],
};

/** Describes TxnOffsetCommitResponse for `formatJson` and `parseJson`. */
export const txnOffsetCommitResponseShape: Shape<TxnOffsetCommitResponse> = {
  name: "TxnOffsetCommitResponse",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: txnOffsetCommitResponseTopicShape,
    },
  ],
};
