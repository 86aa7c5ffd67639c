// Generated from schemas/clients/OffsetCommit{Request,Response}.json. Do not edit.

/**
 * The OffsetCommit API (key 8), versions 0-10.
 *
 * A consumer or admin client sends this to the group coordinator to store the group's position in
 * each partition, in `__consumer_offsets`. The next owner of the partition resumes from there.
 * Members that use the consumer protocol (KIP-848) need version 9 or later. Kafka 4 removed
 * versions 0 and 1.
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
  MINUS_ONE,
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
  writeInt64,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes an OffsetCommitRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 10.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetCommitRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetCommitRequest {
  return runDecode("OffsetCommitRequest", 0, 10, readOffsetCommitRequest, body, version, options);
}

/**
 * Encodes an OffsetCommitRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 10.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetCommitRequest(
  message: OffsetCommitRequestInit,
  version: number,
): Bytes {
  return runEncode("OffsetCommitRequest", 0, 10, writeOffsetCommitRequest, message, version);
}

/** The codec of OffsetCommitRequest, for registries and tracing. */
export const OffsetCommitRequestCodec: MessageCodec<
  OffsetCommitRequest,
  OffsetCommitRequestInit
> = {
  name: "OffsetCommitRequest",
  type: "request",
  module: "clients",
  apiKey: 8,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 8,
  decode: decodeOffsetCommitRequest,
  encode: encodeOffsetCommitRequest,
};

/** A struct in OffsetCommitRequest, versions 0-10. */
export interface OffsetCommitRequestPartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The offset of the next record to read, which is the last processed offset plus 1. The
   * coordinator does not check it against the partition's log.
   *
   * Type int64, versions 0+.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestPartition.CommittedOffset
   */
  committedOffset: bigint;
  /**
   * The leader epoch of the last record that was consumed, or -1 if unknown. A consumer that
   * resumes from this offset uses it to detect log truncation (KIP-320).
   *
   * Type int32, versions 6+, default -1, ignorable.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestPartition.CommittedLeaderEpoch
   */
  committedLeaderEpoch: number;
  /**
   * The time from which the offset's retention is counted, in milliseconds since the Unix epoch, or
   * -1 for the time at which the broker receives it.
   *
   * Type int64, versions 1, default -1.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestPartition.CommitTimestamp
   */
  commitTimestamp: bigint;
  /**
   * Any text to store with the offset, which OffsetFetch returns. Null is stored as an empty
   * string. Text longer than the broker's `offset.metadata.max.bytes` fails with
   * OFFSET_METADATA_TOO_LARGE (12).
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestPartition.CommittedMetadata
   */
  committedMetadata: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetCommitRequestPartition. Omitted fields get their default value.
 */
export interface OffsetCommitRequestPartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode OffsetCommitRequestPartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The offset of the next record to read, which is the last processed offset plus 1. The
   * coordinator does not check it against the partition's log.
   *
   * Type int64, versions 0+.
   * See {@linkcode OffsetCommitRequestPartition.committedOffset}.
   */
  committedOffset: bigint;
  /**
   * The leader epoch of the last record that was consumed, or -1 if unknown. A consumer that
   * resumes from this offset uses it to detect log truncation (KIP-320).
   *
   * Type int32, versions 6+, default -1, ignorable.
   * See {@linkcode OffsetCommitRequestPartition.committedLeaderEpoch}.
   */
  committedLeaderEpoch?: number | undefined;
  /**
   * The time from which the offset's retention is counted, in milliseconds since the Unix epoch, or
   * -1 for the time at which the broker receives it.
   *
   * Type int64, versions 1, default -1.
   * See {@linkcode OffsetCommitRequestPartition.commitTimestamp}.
   */
  commitTimestamp?: bigint | undefined;
  /**
   * Any text to store with the offset, which OffsetFetch returns. Null is stored as an empty
   * string. Text longer than the broker's `offset.metadata.max.bytes` fails with
   * OFFSET_METADATA_TOO_LARGE (12).
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode OffsetCommitRequestPartition.committedMetadata}. Default: "".
   */
  committedMetadata?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetCommitRequest, versions 0-10. */
export interface OffsetCommitRequestTopic {
  /**
   * The topic that was consumed, which must exist and requires READ permission. From version 10,
   * `topicId` replaces it.
   *
   * Type string, versions 0-9, ignorable, entity type topicName.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestTopic.Name
   */
  name: string;
  /**
   * The topic that was consumed, by the UUID that Metadata returns. It replaces `name`. An ID that
   * the broker does not know fails with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 10+, ignorable.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestTopic.TopicId
   */
  topicId: string;
  /**
   * One new position for each partition. It replaces the previous offset even if it is lower, which
   * is how a group is rewound.
   *
   * Type []OffsetCommitRequestPartition, versions 0+.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestTopic.Partitions
   */
  partitions: readonly OffsetCommitRequestPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetCommitRequestTopic. Omitted fields get their default value.
 */
export interface OffsetCommitRequestTopicInit {
  /**
   * The topic that was consumed, which must exist and requires READ permission. From version 10,
   * `topicId` replaces it.
   *
   * Type string, versions 0-9, ignorable, entity type topicName.
   * See {@linkcode OffsetCommitRequestTopic.name}.
   */
  name?: string | undefined;
  /**
   * The topic that was consumed, by the UUID that Metadata returns. It replaces `name`. An ID that
   * the broker does not know fails with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 10+, ignorable.
   * See {@linkcode OffsetCommitRequestTopic.topicId}.
   */
  topicId?: string | undefined;
  /**
   * One new position for each partition. It replaces the previous offset even if it is lower, which
   * is how a group is rewound.
   *
   * Type []OffsetCommitRequestPartition, versions 0+.
   * See {@linkcode OffsetCommitRequestTopic.partitions}.
   */
  partitions: readonly OffsetCommitRequestPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A consumer or admin client sends this to the group coordinator to store the group's position in
 * each partition, in `__consumer_offsets`. The next owner of the partition resumes from there.
 * Members that use the consumer protocol (KIP-848) need version 9 or later. Kafka 4 removed
 * versions 0 and 1.
 *
 * A request with API key 8. Versions: 0-10. Flexible versions: 8+.
 */
export interface OffsetCommitRequest {
  /**
   * The group to store the offsets for. A commit with a `generationIdOrMemberEpoch` of -1 creates
   * the group if it does not exist.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from OffsetCommitRequest.json GroupId
   */
  groupId: string;
  /**
   * The generation from JoinGroup, or the member epoch from ConsumerGroupHeartbeat, which fences
   * outdated members. A non-member sends -1, which is accepted only while the group has no members.
   *
   * Type int32, versions 1+, default -1, ignorable.
   *
   * @generated from OffsetCommitRequest.json GenerationIdOrMemberEpoch
   */
  generationIdOrMemberEpoch: number;
  /**
   * The ID under which the consumer joined the group. It is empty for a non-member, such as an
   * admin client or a consumer that assigns its partitions manually.
   *
   * Type string, versions 1+, ignorable.
   *
   * @generated from OffsetCommitRequest.json MemberId
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member (KIP-345). It is null for a dynamic member,
   * and for a non-member such as an admin client.
   *
   * Type string, versions 7+, nullable in 7+, default null.
   *
   * @generated from OffsetCommitRequest.json GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * How many milliseconds after this commit the offsets expire. With -1, and always from version 5,
   * `offsets.retention.minutes` applies instead (KIP-211).
   *
   * Type int64, versions 2-4, default -1, ignorable.
   *
   * @generated from OffsetCommitRequest.json RetentionTimeMs
   */
  retentionTimeMs: bigint;
  /**
   * The offsets to store, grouped by topic. Offsets of partitions that are not listed stay as they
   * are.
   *
   * Type []OffsetCommitRequestTopic, versions 0+.
   *
   * @generated from OffsetCommitRequest.json Topics
   */
  topics: readonly OffsetCommitRequestTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A consumer or admin client sends this to the group coordinator to store the group's position in
 * each partition, in `__consumer_offsets`. The next owner of the partition resumes from there.
 * Members that use the consumer protocol (KIP-848) need version 9 or later. Kafka 4 removed
 * versions 0 and 1.
 *
 * The input for encoding OffsetCommitRequest. Omitted fields get their default value.
 */
export interface OffsetCommitRequestInit {
  /**
   * The group to store the offsets for. A commit with a `generationIdOrMemberEpoch` of -1 creates
   * the group if it does not exist.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode OffsetCommitRequest.groupId}.
   */
  groupId: string;
  /**
   * The generation from JoinGroup, or the member epoch from ConsumerGroupHeartbeat, which fences
   * outdated members. A non-member sends -1, which is accepted only while the group has no members.
   *
   * Type int32, versions 1+, default -1, ignorable.
   * See {@linkcode OffsetCommitRequest.generationIdOrMemberEpoch}.
   */
  generationIdOrMemberEpoch?: number | undefined;
  /**
   * The ID under which the consumer joined the group. It is empty for a non-member, such as an
   * admin client or a consumer that assigns its partitions manually.
   *
   * Type string, versions 1+, ignorable.
   * See {@linkcode OffsetCommitRequest.memberId}.
   */
  memberId?: string | undefined;
  /**
   * The `group.instance.id` config of a static member (KIP-345). It is null for a dynamic member,
   * and for a non-member such as an admin client.
   *
   * Type string, versions 7+, nullable in 7+, default null.
   * See {@linkcode OffsetCommitRequest.groupInstanceId}.
   */
  groupInstanceId?: string | null | undefined;
  /**
   * How many milliseconds after this commit the offsets expire. With -1, and always from version 5,
   * `offsets.retention.minutes` applies instead (KIP-211).
   *
   * Type int64, versions 2-4, default -1, ignorable.
   * See {@linkcode OffsetCommitRequest.retentionTimeMs}.
   */
  retentionTimeMs?: bigint | undefined;
  /**
   * The offsets to store, grouped by topic. Offsets of partitions that are not listed stay as they
   * are.
   *
   * Type []OffsetCommitRequestTopic, versions 0+.
   * See {@linkcode OffsetCommitRequest.topics}.
   */
  topics: readonly OffsetCommitRequestTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readOffsetCommitRequestPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetCommitRequestPartition[] {
  const flexible = version >= 8;
  const list = allocateList<OffsetCommitRequestPartition>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetCommitRequestPartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      committedOffset: readInt64(r, "committedOffset"),
      committedLeaderEpoch: version >= 6 ? readInt32(r, "committedLeaderEpoch") : -1,
      commitTimestamp: version === 1 ? readInt64(r, "commitTimestamp") : MINUS_ONE,
      committedMetadata: readNullableString(r, "committedMetadata", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetCommitRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetCommitRequestTopic[] {
  const flexible = version >= 8;
  const list = allocateList<OffsetCommitRequestTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetCommitRequestTopic = {
      name: version >= 10 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 10 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readOffsetCommitRequestPartitionList(
        r,
        readCount(
          r,
          "partitions",
          flexible,
          version >= 6 ? 18 : version >= 2 ? 14 : version >= 1 ? 22 : 14,
        ),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetCommitRequest(r: Reader, version: number): OffsetCommitRequest {
  const flexible = version >= 8;
  const m: OffsetCommitRequest = {
    groupId: readString(r, "groupId", flexible, decodeCachedText),
    generationIdOrMemberEpoch: version >= 1 ? readInt32(r, "generationIdOrMemberEpoch") : -1,
    memberId: version >= 1 ? readString(r, "memberId", flexible) : "",
    groupInstanceId: version >= 7 ? readNullableString(r, "groupInstanceId", flexible) : null,
    retentionTimeMs: version >= 2 && version <= 4 ? readInt64(r, "retentionTimeMs") : MINUS_ONE,
    topics: readOffsetCommitRequestTopicList(
      r,
      readCount(r, "topics", flexible, version >= 10 ? 18 : version >= 8 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeOffsetCommitRequestPartitionList(
  w: Writer,
  list: readonly OffsetCommitRequestPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 8;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      committedOffset,
      committedLeaderEpoch = -1,
      commitTimestamp = MINUS_ONE,
      committedMetadata = "",
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.CommittedLeaderEpoch !== undefined || raw.committed_leader_epoch !== undefined) {
      checkSpelling(w, m, "committedLeaderEpoch");
    }
    if (raw.CommitTimestamp !== undefined || raw.commit_timestamp !== undefined) {
      checkSpelling(w, m, "commitTimestamp");
    }
    if (raw.CommittedMetadata !== undefined || raw.committed_metadata !== undefined) {
      checkSpelling(w, m, "committedMetadata");
    }
    let p = w.reserve(24);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt64(w, p, "committedOffset", committedOffset);
    if (version >= 6) p = putInt32(w, p, "committedLeaderEpoch", committedLeaderEpoch);
    if (version === 1) p = putInt64(w, p, "commitTimestamp", commitTimestamp);
    else requireDefault(w, "commitTimestamp", commitTimestamp === MINUS_ONE, "1");
    w.position = p;
    writeNullableString(w, "committedMetadata", committedMetadata, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetCommitRequestTopicList(
  w: Writer,
  list: readonly OffsetCommitRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 8;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Name !== undefined) checkSpelling(w, m, "name");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 9) writeString(w, "name", name, flexible);
    if (version >= 10) writeUuid(w, "topicId", topicId);
    writeOffsetCommitRequestPartitionList(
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

function writeOffsetCommitRequest(w: Writer, m: OffsetCommitRequestInit, version: number): void {
  const flexible = version >= 8;
  const {
    groupId,
    generationIdOrMemberEpoch = -1,
    memberId = "",
    groupInstanceId = null,
    retentionTimeMs = MINUS_ONE,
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
  if (raw.RetentionTimeMs !== undefined || raw.retention_time_ms !== undefined) {
    checkSpelling(w, m, "retentionTimeMs");
  }
  writeString(w, "groupId", groupId, flexible);
  if (version >= 1) writeInt32(w, "generationIdOrMemberEpoch", generationIdOrMemberEpoch);
  if (version >= 1) writeString(w, "memberId", memberId, flexible);
  if (version >= 7) writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
  else requireDefault(w, "groupInstanceId", groupInstanceId === null, "7+");
  if (version >= 2 && version <= 4) writeInt64(w, "retentionTimeMs", retentionTimeMs);
  writeOffsetCommitRequestTopicList(w, topics, writeCount(w, "topics", topics, flexible), version);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an OffsetCommitResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 10.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetCommitResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetCommitResponse {
  return runDecode("OffsetCommitResponse", 0, 10, readOffsetCommitResponse, body, version, options);
}

/**
 * Encodes an OffsetCommitResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 10.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetCommitResponse(
  message: OffsetCommitResponseInit,
  version: number,
): Bytes {
  return runEncode("OffsetCommitResponse", 0, 10, writeOffsetCommitResponse, message, version);
}

/** The codec of OffsetCommitResponse, for registries and tracing. */
export const OffsetCommitResponseCodec: MessageCodec<
  OffsetCommitResponse,
  OffsetCommitResponseInit
> = {
  name: "OffsetCommitResponse",
  type: "response",
  module: "clients",
  apiKey: 8,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 8,
  decode: decodeOffsetCommitResponse,
  encode: encodeOffsetCommitResponse,
};

/** A struct in OffsetCommitResponse, versions 0-10. */
export interface OffsetCommitResponsePartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from OffsetCommitResponse.json OffsetCommitResponsePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the offset was stored. Errors include OFFSET_METADATA_TOO_LARGE (12), NOT_COORDINATOR
   * (16), ILLEGAL_GENERATION (22), UNKNOWN_MEMBER_ID (25), REBALANCE_IN_PROGRESS (27) and
   * STALE_MEMBER_EPOCH (113).
   *
   * Type int16, versions 0+.
   *
   * @generated from OffsetCommitResponse.json OffsetCommitResponsePartition.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetCommitResponsePartition. Omitted fields get their default value.
 */
export interface OffsetCommitResponsePartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode OffsetCommitResponsePartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the offset was stored. Errors include OFFSET_METADATA_TOO_LARGE (12), NOT_COORDINATOR
   * (16), ILLEGAL_GENERATION (22), UNKNOWN_MEMBER_ID (25), REBALANCE_IN_PROGRESS (27) and
   * STALE_MEMBER_EPOCH (113).
   *
   * Type int16, versions 0+.
   * See {@linkcode OffsetCommitResponsePartition.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetCommitResponse, versions 0-10. */
export interface OffsetCommitResponseTopic {
  /**
   * The topic as it was named in the request. From version 10, `topicId` replaces it.
   *
   * Type string, versions 0-9, ignorable, entity type topicName.
   *
   * @generated from OffsetCommitResponse.json OffsetCommitResponseTopic.Name
   */
  name: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 10+, ignorable.
   *
   * @generated from OffsetCommitResponse.json OffsetCommitResponseTopic.TopicId
   */
  topicId: string;
  /**
   * The outcome for each partition. Some offsets can be stored while others in the same request are
   * rejected.
   *
   * Type []OffsetCommitResponsePartition, versions 0+.
   *
   * @generated from OffsetCommitResponse.json OffsetCommitResponseTopic.Partitions
   */
  partitions: readonly OffsetCommitResponsePartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetCommitResponseTopic. Omitted fields get their default value.
 */
export interface OffsetCommitResponseTopicInit {
  /**
   * The topic as it was named in the request. From version 10, `topicId` replaces it.
   *
   * Type string, versions 0-9, ignorable, entity type topicName.
   * See {@linkcode OffsetCommitResponseTopic.name}.
   */
  name?: string | undefined;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 10+, ignorable.
   * See {@linkcode OffsetCommitResponseTopic.topicId}.
   */
  topicId?: string | undefined;
  /**
   * The outcome for each partition. Some offsets can be stored while others in the same request are
   * rejected.
   *
   * Type []OffsetCommitResponsePartition, versions 0+.
   * See {@linkcode OffsetCommitResponseTopic.partitions}.
   */
  partitions: readonly OffsetCommitResponsePartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the outcome for each partition; an error for the whole group is repeated in each of
 * them. After NOT_COORDINATOR (16), the client finds the coordinator again. After
 * ILLEGAL_GENERATION (22) or UNKNOWN_MEMBER_ID (25), it must rejoin, and after STALE_MEMBER_EPOCH
 * (113) it can retry with its new epoch.
 *
 * A response with API key 8. Versions: 0-10. Flexible versions: 8+.
 */
export interface OffsetCommitResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 3+, ignorable.
   *
   * @generated from OffsetCommitResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []OffsetCommitResponseTopic, versions 0+.
   *
   * @generated from OffsetCommitResponse.json Topics
   */
  topics: readonly OffsetCommitResponseTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the outcome for each partition; an error for the whole group is repeated in each of
 * them. After NOT_COORDINATOR (16), the client finds the coordinator again. After
 * ILLEGAL_GENERATION (22) or UNKNOWN_MEMBER_ID (25), it must rejoin, and after STALE_MEMBER_EPOCH
 * (113) it can retry with its new epoch.
 *
 * The input for encoding OffsetCommitResponse. Omitted fields get their default value.
 */
export interface OffsetCommitResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 3+, ignorable.
   * See {@linkcode OffsetCommitResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []OffsetCommitResponseTopic, versions 0+.
   * See {@linkcode OffsetCommitResponse.topics}.
   */
  topics: readonly OffsetCommitResponseTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readOffsetCommitResponsePartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetCommitResponsePartition[] {
  const flexible = version >= 8;
  const list = allocateList<OffsetCommitResponsePartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetCommitResponsePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetCommitResponseTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetCommitResponseTopic[] {
  const flexible = version >= 8;
  const list = allocateList<OffsetCommitResponseTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetCommitResponseTopic = {
      name: version >= 10 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 10 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readOffsetCommitResponsePartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 8 ? 7 : 6),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetCommitResponse(r: Reader, version: number): OffsetCommitResponse {
  const flexible = version >= 8;
  const m: OffsetCommitResponse = {
    throttleTimeMs: version >= 3 ? readInt32(r, "throttleTimeMs") : 0,
    topics: readOffsetCommitResponseTopicList(
      r,
      readCount(r, "topics", flexible, version >= 10 ? 18 : version >= 8 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeOffsetCommitResponsePartitionList(
  w: Writer,
  list: readonly OffsetCommitResponsePartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 8;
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

function writeOffsetCommitResponseTopicList(
  w: Writer,
  list: readonly OffsetCommitResponseTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 8;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Name !== undefined) checkSpelling(w, m, "name");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 9) writeString(w, "name", name, flexible);
    if (version >= 10) writeUuid(w, "topicId", topicId);
    writeOffsetCommitResponsePartitionList(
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

function writeOffsetCommitResponse(w: Writer, m: OffsetCommitResponseInit, version: number): void {
  const flexible = version >= 8;
  const { throttleTimeMs = 0, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (version >= 3) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeOffsetCommitResponseTopicList(w, topics, writeCount(w, "topics", topics, flexible), version);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The OffsetCommit API for clients: encodes requests and decodes responses.
 *
 * A consumer or admin client sends this to the group coordinator to store the group's position in
 * each partition, in `__consumer_offsets`. The next owner of the partition resumes from there.
 * Members that use the consumer protocol (KIP-848) need version 9 or later. Kafka 4 removed
 * versions 0 and 1.
 *
 * Returns the outcome for each partition; an error for the whole group is repeated in each of
 * them. After NOT_COORDINATOR (16), the client finds the coordinator again. After
 * ILLEGAL_GENERATION (22) or UNKNOWN_MEMBER_ID (25), it must rejoin, and after STALE_MEMBER_EPOCH
 * (113) it can retry with its new epoch.
 *
 * See {@linkcode OffsetCommitRequest} and {@linkcode OffsetCommitResponse} for the fields.
 */
export const OffsetCommit: Api<OffsetCommitRequestInit, OffsetCommitResponse> = {
  name: "OffsetCommit",
  key: 8,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 8,
  throttlesFrom: 4,
  topicIds: {
    from: 10,
    request: [
      { path: ["topics"], nameField: "name" },
    ],
    response: [
      { path: ["topics"], nameField: "name" },
    ],
  },
  requestFields: {
    groupId: true,
    generationIdOrMemberEpoch: true,
    memberId: true,
    groupInstanceId: true,
    retentionTimeMs: true,
    topics: [{
      name: true,
      topicId: true,
      partitions: [{
        partitionIndex: true,
        committedOffset: true,
        committedLeaderEpoch: true,
        commitTimestamp: true,
        committedMetadata: true,
      }],
    }],
  },
  encodeRequest: encodeOffsetCommitRequest,
  decodeResponse: decodeOffsetCommitResponse,
  requestWriter: [encodeOffsetCommitRequest, 0, 10, writeOffsetCommitRequest],
  responseReader: [decodeOffsetCommitResponse, 0, 10, readOffsetCommitResponse],
};

/** The OffsetCommit API for servers: decodes requests and encodes responses. */
export const OffsetCommitServer: ServerApi<OffsetCommitRequest, OffsetCommitResponseInit> = {
  name: "OffsetCommit",
  key: 8,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 8,
  decodeRequest: decodeOffsetCommitRequest,
  encodeResponse: encodeOffsetCommitResponse,
  responseWriter: [encodeOffsetCommitResponse, 0, 10, writeOffsetCommitResponse],
  requestReader: [decodeOffsetCommitRequest, 0, 10, readOffsetCommitRequest],
};

const offsetCommitRequestPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "committedOffset", type: "int64", versions: [0, 32767], required: true },
    {
      name: "committedLeaderEpoch",
      type: "int32",
      versions: [6, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "commitTimestamp", type: "int64", versions: [1, 1], default: -1n },
    { name: "committedMetadata", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const offsetCommitRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 9], entityType: "topicName", ignorable: true },
    { name: "topicId", type: "uuid", versions: [10, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetCommitRequestPartitionShape,
      required: true,
    },
  ],
};

/** Describes OffsetCommitRequest for `formatJson` and `parseJson`. */
export const offsetCommitRequestShape: Shape<OffsetCommitRequest> = {
  name: "OffsetCommitRequest",
  minVersion: 0,
  maxVersion: 10,
  fields: [
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    {
      name: "generationIdOrMemberEpoch",
      type: "int32",
      versions: [1, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "memberId", type: "string", versions: [1, 32767], ignorable: true },
    {
      name: "groupInstanceId",
      type: "string",
      versions: [7, 32767],
      nullable: [7, 32767],
      default: null,
    },
    { name: "retentionTimeMs", type: "int64", versions: [2, 4], default: -1n, ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetCommitRequestTopicShape,
      required: true,
    },
  ],
};

const offsetCommitResponsePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const offsetCommitResponseTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 9], entityType: "topicName", ignorable: true },
    { name: "topicId", type: "uuid", versions: [10, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetCommitResponsePartitionShape,
    },
  ],
};

/** Describes OffsetCommitResponse for `formatJson` and `parseJson`. */
export const offsetCommitResponseShape: Shape<OffsetCommitResponse> = {
  name: "OffsetCommitResponse",
  minVersion: 0,
  maxVersion: 10,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [3, 32767], ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetCommitResponseTopicShape,
    },
  ],
};
