// Generated from schemas/clients/OffsetFetch{Request,Response}.json. Do not edit.

/**
 * The OffsetFetch API (key 9), versions 0-10.
 *
 * A consumer sends this to the group coordinator to read the group's committed offsets, usually
 * to find where to start in newly assigned partitions. Admin clients use it to compute lag. From
 * version 8, it can cover several groups that have the same coordinator (KIP-709). Kafka 4
 * removed version 0, which read from ZooKeeper.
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
  EMPTY,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  putInt32,
  putInt64,
  readBool,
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
  requireDefault,
  requireNoTags,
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
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes an OffsetFetchRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 10.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetFetchRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetFetchRequest {
  return runDecode("OffsetFetchRequest", 0, 10, readOffsetFetchRequest, body, version, options);
}

/**
 * Encodes an OffsetFetchRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 10.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetFetchRequest(message: OffsetFetchRequestInit, version: number): Bytes {
  return runEncode("OffsetFetchRequest", 0, 10, writeOffsetFetchRequest, message, version);
}

/** The codec of OffsetFetchRequest, for registries and tracing. */
export const OffsetFetchRequestCodec: MessageCodec<OffsetFetchRequest, OffsetFetchRequestInit> = {
  name: "OffsetFetchRequest",
  type: "request",
  module: "clients",
  apiKey: 9,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 6,
  decode: decodeOffsetFetchRequest,
  encode: encodeOffsetFetchRequest,
};

/** A struct in OffsetFetchRequest, versions 0-7. */
export interface OffsetFetchRequestTopic {
  /**
   * The topic to look up. Without DESCRIBE permission on it, its partitions fail with
   * TOPIC_AUTHORIZATION_FAILED (29).
   *
   * Type string, versions 0-7, entity type topicName.
   *
   * @generated from OffsetFetchRequest.json OffsetFetchRequestTopic.Name
   */
  name: string;
  /**
   * The numbers of the partitions to look up. An empty list selects none of them, not all.
   *
   * Type []int32, versions 0-7.
   *
   * @generated from OffsetFetchRequest.json OffsetFetchRequestTopic.PartitionIndexes
   */
  partitionIndexes: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding OffsetFetchRequestTopic. Omitted fields get their default value. */
export interface OffsetFetchRequestTopicInit {
  /**
   * The topic to look up. Without DESCRIBE permission on it, its partitions fail with
   * TOPIC_AUTHORIZATION_FAILED (29).
   *
   * Type string, versions 0-7, entity type topicName.
   * See {@linkcode OffsetFetchRequestTopic.name}.
   */
  name: string;
  /**
   * The numbers of the partitions to look up. An empty list selects none of them, not all.
   *
   * Type []int32, versions 0-7.
   * See {@linkcode OffsetFetchRequestTopic.partitionIndexes}.
   */
  partitionIndexes: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetFetchRequest, versions 8-10. */
export interface OffsetFetchRequestTopics {
  /**
   * The topic to look up, which requires DESCRIBE permission. From version 10, `topicId` replaces
   * it.
   *
   * Type string, versions 8-9, ignorable, entity type topicName.
   *
   * @generated from OffsetFetchRequest.json OffsetFetchRequestTopics.Name
   */
  name: string;
  /**
   * The topic to look up, by the UUID that Metadata returns. It replaces `name`. An ID that the
   * broker does not know fails with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 10+, ignorable.
   *
   * @generated from OffsetFetchRequest.json OffsetFetchRequestTopics.TopicId
   */
  topicId: string;
  /**
   * The numbers of the partitions to look up. An empty list selects none of them, not all.
   *
   * Type []int32, versions 8+.
   *
   * @generated from OffsetFetchRequest.json OffsetFetchRequestTopics.PartitionIndexes
   */
  partitionIndexes: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetFetchRequestTopics. Omitted fields get their default value.
 */
export interface OffsetFetchRequestTopicsInit {
  /**
   * The topic to look up, which requires DESCRIBE permission. From version 10, `topicId` replaces
   * it.
   *
   * Type string, versions 8-9, ignorable, entity type topicName.
   * See {@linkcode OffsetFetchRequestTopics.name}.
   */
  name?: string | undefined;
  /**
   * The topic to look up, by the UUID that Metadata returns. It replaces `name`. An ID that the
   * broker does not know fails with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 10+, ignorable.
   * See {@linkcode OffsetFetchRequestTopics.topicId}.
   */
  topicId?: string | undefined;
  /**
   * The numbers of the partitions to look up. An empty list selects none of them, not all.
   *
   * Type []int32, versions 8+.
   * See {@linkcode OffsetFetchRequestTopics.partitionIndexes}.
   */
  partitionIndexes: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetFetchRequest, versions 8-10. */
export interface OffsetFetchRequestGroup {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 8+, entity type groupId.
   *
   * @generated from OffsetFetchRequest.json OffsetFetchRequestGroup.GroupId
   */
  groupId: string;
  /**
   * The sender's member ID if it uses the consumer protocol (KIP-848), and otherwise null. An ID
   * that is not in the group fails with UNKNOWN_MEMBER_ID (25). Classic groups ignore it.
   *
   * Type string, versions 9+, nullable in 9+, default null, ignorable.
   *
   * @generated from OffsetFetchRequest.json OffsetFetchRequestGroup.MemberId
   */
  memberId: string | null;
  /**
   * The sender's current member epoch (KIP-848), or -1 together with a null `memberId` to skip the
   * check. A wrong epoch fails with STALE_MEMBER_EPOCH (113).
   *
   * Type int32, versions 9+, default -1, ignorable.
   *
   * @generated from OffsetFetchRequest.json OffsetFetchRequestGroup.MemberEpoch
   */
  memberEpoch: number;
  /**
   * The partitions to look up, grouped by topic, or null for all offsets that the group has
   * committed in topics that the client may describe. An empty list requests nothing.
   *
   * Type []OffsetFetchRequestTopics, versions 8+, nullable in 8+.
   *
   * @generated from OffsetFetchRequest.json OffsetFetchRequestGroup.Topics
   */
  topics: readonly OffsetFetchRequestTopics[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding OffsetFetchRequestGroup. Omitted fields get their default value. */
export interface OffsetFetchRequestGroupInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 8+, entity type groupId.
   * See {@linkcode OffsetFetchRequestGroup.groupId}.
   */
  groupId: string;
  /**
   * The sender's member ID if it uses the consumer protocol (KIP-848), and otherwise null. An ID
   * that is not in the group fails with UNKNOWN_MEMBER_ID (25). Classic groups ignore it.
   *
   * Type string, versions 9+, nullable in 9+, default null, ignorable.
   * See {@linkcode OffsetFetchRequestGroup.memberId}.
   */
  memberId?: string | null | undefined;
  /**
   * The sender's current member epoch (KIP-848), or -1 together with a null `memberId` to skip the
   * check. A wrong epoch fails with STALE_MEMBER_EPOCH (113).
   *
   * Type int32, versions 9+, default -1, ignorable.
   * See {@linkcode OffsetFetchRequestGroup.memberEpoch}.
   */
  memberEpoch?: number | undefined;
  /**
   * The partitions to look up, grouped by topic, or null for all offsets that the group has
   * committed in topics that the client may describe. An empty list requests nothing.
   *
   * Type []OffsetFetchRequestTopics, versions 8+, nullable in 8+.
   * See {@linkcode OffsetFetchRequestGroup.topics}.
   */
  topics: readonly OffsetFetchRequestTopicsInit[] | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A consumer sends this to the group coordinator to read the group's committed offsets, usually
 * to find where to start in newly assigned partitions. Admin clients use it to compute lag. From
 * version 8, it can cover several groups that have the same coordinator (KIP-709). Kafka 4
 * removed version 0, which read from ZooKeeper.
 *
 * A request with API key 9. Versions: 0-10. Flexible versions: 6+.
 */
export interface OffsetFetchRequest {
  /**
   * The group whose committed offsets are requested. From version 8, `groups` replaces it.
   *
   * Type string, versions 0-7, entity type groupId.
   *
   * @generated from OffsetFetchRequest.json GroupId
   */
  groupId: string;
  /**
   * The partitions to look up, grouped by topic. From version 2, null requests all offsets that the
   * group has committed. From version 8, use `groups`.
   *
   * Type []OffsetFetchRequestTopic, versions 0-7, nullable in 2-7.
   *
   * @generated from OffsetFetchRequest.json Topics
   */
  topics: readonly OffsetFetchRequestTopic[] | null;
  /**
   * One entry for each group to look up (KIP-709). A group that the receiving broker does not
   * coordinate fails with NOT_COORDINATOR (16), without affecting the others.
   *
   * Type []OffsetFetchRequestGroup, versions 8+.
   *
   * @generated from OffsetFetchRequest.json Groups
   */
  groups: readonly OffsetFetchRequestGroup[];
  /**
   * If true, a partition with an offset pending in an open transaction fails with
   * UNSTABLE_OFFSET_COMMIT (88), and the client retries (KIP-447). If false, the last committed
   * offset is returned.
   *
   * Type bool, versions 7+, default false.
   *
   * @generated from OffsetFetchRequest.json RequireStable
   */
  requireStable: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A consumer sends this to the group coordinator to read the group's committed offsets, usually
 * to find where to start in newly assigned partitions. Admin clients use it to compute lag. From
 * version 8, it can cover several groups that have the same coordinator (KIP-709). Kafka 4
 * removed version 0, which read from ZooKeeper.
 *
 * The input for encoding OffsetFetchRequest. Omitted fields get their default value.
 */
export interface OffsetFetchRequestInit {
  /**
   * The group whose committed offsets are requested. From version 8, `groups` replaces it.
   *
   * Type string, versions 0-7, entity type groupId.
   * See {@linkcode OffsetFetchRequest.groupId}.
   */
  groupId?: string | undefined;
  /**
   * The partitions to look up, grouped by topic. From version 2, null requests all offsets that the
   * group has committed. From version 8, use `groups`.
   *
   * Type []OffsetFetchRequestTopic, versions 0-7, nullable in 2-7.
   * See {@linkcode OffsetFetchRequest.topics}.
   */
  topics?: readonly OffsetFetchRequestTopicInit[] | null | undefined;
  /**
   * One entry for each group to look up (KIP-709). A group that the receiving broker does not
   * coordinate fails with NOT_COORDINATOR (16), without affecting the others.
   *
   * Type []OffsetFetchRequestGroup, versions 8+.
   * See {@linkcode OffsetFetchRequest.groups}.
   */
  groups?: readonly OffsetFetchRequestGroupInit[] | undefined;
  /**
   * If true, a partition with an offset pending in an open transaction fails with
   * UNSTABLE_OFFSET_COMMIT (88), and the client retries (KIP-447). If false, the last committed
   * offset is returned.
   *
   * Type bool, versions 7+, default false.
   * See {@linkcode OffsetFetchRequest.requireStable}.
   */
  requireStable?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readOffsetFetchRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetFetchRequestTopic[] {
  const flexible = version >= 6;
  const list = allocateList<OffsetFetchRequestTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetFetchRequestTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitionIndexes: readInt32s(r, "partitionIndexes", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetFetchRequestTopicsList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetFetchRequestTopics[] {
  const list = allocateList<OffsetFetchRequestTopics>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetFetchRequestTopics = {
      name: version >= 10 ? "" : readString(r, "name", COMPACT, decodeCachedText),
      topicId: version >= 10 ? readUuid(r, "topicId") : ZERO_UUID,
      partitionIndexes: readInt32s(r, "partitionIndexes", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetFetchRequestGroupList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetFetchRequestGroup[] {
  const list = allocateList<OffsetFetchRequestGroup>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetFetchRequestGroup = {
      groupId: readString(r, "groupId", COMPACT, decodeCachedText),
      memberId: version >= 9 ? readNullableString(r, "memberId", COMPACT) : null,
      memberEpoch: version >= 9 ? readInt32(r, "memberEpoch") : -1,
      topics: readOffsetFetchRequestTopicsList(
        r,
        readNullableCount(r, "topics", COMPACT, version >= 10 ? 18 : 3),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetFetchRequest(r: Reader, version: number): OffsetFetchRequest {
  const flexible = version >= 6;
  const m: OffsetFetchRequest = {
    groupId: version >= 8 ? "" : readString(r, "groupId", flexible, decodeCachedText),
    topics: version >= 8 ? EMPTY
      : readOffsetFetchRequestTopicList(
        r,
        version >= 2 ? readNullableCount(r, "topics", flexible, version >= 6 ? 3 : 6)
          : readCount(r, "topics", flexible, 6),
        version,
      ),
    groups: version >= 8 ? readOffsetFetchRequestGroupList(
      r,
      readCount(r, "groups", flexible, version >= 9 ? 8 : 3),
      version,
    )
      : EMPTY,
    requireStable: version >= 7 ? readBool(r, "requireStable") : false,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeOffsetFetchRequestTopicList(
  w: Writer,
  list: readonly OffsetFetchRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitionIndexes, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeInt32s(w, "partitionIndexes", partitionIndexes, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetFetchRequestTopicsList(
  w: Writer,
  list: readonly OffsetFetchRequestTopicsInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitionIndexes, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Name !== undefined) checkSpelling(w, m, "name");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 9) writeString(w, "name", name, COMPACT);
    if (version >= 10) writeUuid(w, "topicId", topicId);
    writeInt32s(w, "partitionIndexes", partitionIndexes, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetFetchRequestGroupList(
  w: Writer,
  list: readonly OffsetFetchRequestGroupInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { groupId, memberId = null, memberEpoch = -1, topics, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.MemberId !== undefined || raw.member_id !== undefined) checkSpelling(w, m, "memberId");
    if (raw.MemberEpoch !== undefined || raw.member_epoch !== undefined) {
      checkSpelling(w, m, "memberEpoch");
    }
    writeString(w, "groupId", groupId, COMPACT);
    if (version >= 9) writeNullableString(w, "memberId", memberId, COMPACT);
    if (version >= 9) writeInt32(w, "memberEpoch", memberEpoch);
    writeOffsetFetchRequestTopicsList(
      w,
      topics,
      writeNullableCount(w, "topics", topics, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetFetchRequest(w: Writer, m: OffsetFetchRequestInit, version: number): void {
  const flexible = version >= 6;
  const {
    groupId = "",
    topics = EMPTY,
    groups = EMPTY,
    requireStable = false,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.GroupId !== undefined || raw.group_id !== undefined) checkSpelling(w, m, "groupId");
  if (raw.Topics !== undefined) checkSpelling(w, m, "topics");
  if (raw.Groups !== undefined) checkSpelling(w, m, "groups");
  if (raw.RequireStable !== undefined || raw.require_stable !== undefined) {
    checkSpelling(w, m, "requireStable");
  }
  if (version >= 8) requireDefault(w, "groupId", groupId === "", "0-7");
  else writeString(w, "groupId", groupId, flexible);
  if (version >= 8) requireDefault(w, "topics", isEmptyList(topics), "0-7");
  else {
    writeOffsetFetchRequestTopicList(
      w,
      topics,
      version >= 2 ? writeNullableCount(w, "topics", topics, flexible)
        : writeCount(w, "topics", topics, flexible),
      version,
    );
  }
  if (version >= 8) {
    writeOffsetFetchRequestGroupList(w, groups, writeCount(w, "groups", groups, flexible), version);
  }
  else requireDefault(w, "groups", isEmptyList(groups), "8+");
  if (version >= 7) writeBool(w, "requireStable", requireStable);
  else requireDefault(w, "requireStable", requireStable === false, "7+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an OffsetFetchResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 10.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetFetchResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetFetchResponse {
  return runDecode("OffsetFetchResponse", 0, 10, readOffsetFetchResponse, body, version, options);
}

/**
 * Encodes an OffsetFetchResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 10.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetFetchResponse(
  message: OffsetFetchResponseInit,
  version: number,
): Bytes {
  return runEncode("OffsetFetchResponse", 0, 10, writeOffsetFetchResponse, message, version);
}

/** The codec of OffsetFetchResponse, for registries and tracing. */
export const OffsetFetchResponseCodec: MessageCodec<
  OffsetFetchResponse,
  OffsetFetchResponseInit
> = {
  name: "OffsetFetchResponse",
  type: "response",
  module: "clients",
  apiKey: 9,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 6,
  decode: decodeOffsetFetchResponse,
  encode: encodeOffsetFetchResponse,
};

/** A struct in OffsetFetchResponse, versions 0-7. */
export interface OffsetFetchResponsePartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0-7.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponsePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The offset of the next record that the group should read. It is -1 if the partition has an
   * error. Otherwise, -1 means that none was committed or it has expired, and a consumer applies
   * `auto.offset.reset`.
   *
   * Type int64, versions 0-7.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponsePartition.CommittedOffset
   */
  committedOffset: bigint;
  /**
   * The leader epoch that was committed with the offset, or -1 if there is none. A consumer
   * validates it with OffsetForLeaderEpoch to detect log truncation (KIP-320).
   *
   * Type int32, versions 5-7, default -1, ignorable.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponsePartition.CommittedLeaderEpoch
   */
  committedLeaderEpoch: number;
  /**
   * The text that was committed with the offset as `committedMetadata`, which Kafka does not
   * interpret. It is normally empty, not null, if there is none.
   *
   * Type string, versions 0-7, nullable in 0-7.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponsePartition.Metadata
   */
  metadata: string | null;
  /**
   * 0 on success, even if there is no offset. Errors include TOPIC_AUTHORIZATION_FAILED (29) and
   * UNSTABLE_OFFSET_COMMIT (88). Before version 2, errors for the whole group appear here too.
   *
   * Type int16, versions 0-7.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponsePartition.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetFetchResponsePartition. Omitted fields get their default value.
 */
export interface OffsetFetchResponsePartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0-7.
   * See {@linkcode OffsetFetchResponsePartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The offset of the next record that the group should read. It is -1 if the partition has an
   * error. Otherwise, -1 means that none was committed or it has expired, and a consumer applies
   * `auto.offset.reset`.
   *
   * Type int64, versions 0-7.
   * See {@linkcode OffsetFetchResponsePartition.committedOffset}.
   */
  committedOffset: bigint;
  /**
   * The leader epoch that was committed with the offset, or -1 if there is none. A consumer
   * validates it with OffsetForLeaderEpoch to detect log truncation (KIP-320).
   *
   * Type int32, versions 5-7, default -1, ignorable.
   * See {@linkcode OffsetFetchResponsePartition.committedLeaderEpoch}.
   */
  committedLeaderEpoch?: number | undefined;
  /**
   * The text that was committed with the offset as `committedMetadata`, which Kafka does not
   * interpret. It is normally empty, not null, if there is none.
   *
   * Type string, versions 0-7, nullable in 0-7.
   * See {@linkcode OffsetFetchResponsePartition.metadata}.
   */
  metadata: string | null;
  /**
   * 0 on success, even if there is no offset. Errors include TOPIC_AUTHORIZATION_FAILED (29) and
   * UNSTABLE_OFFSET_COMMIT (88). Before version 2, errors for the whole group appear here too.
   *
   * Type int16, versions 0-7.
   * See {@linkcode OffsetFetchResponsePartition.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetFetchResponse, versions 0-7. */
export interface OffsetFetchResponseTopic {
  /**
   * The topic that the offsets belong to. If all offsets were requested, topics that the client may
   * not describe are omitted.
   *
   * Type string, versions 0-7, entity type topicName.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponseTopic.Name
   */
  name: string;
  /**
   * One entry for each requested partition, even if it has no offset. If all offsets were
   * requested, only partitions that have one are listed.
   *
   * Type []OffsetFetchResponsePartition, versions 0-7.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponseTopic.Partitions
   */
  partitions: readonly OffsetFetchResponsePartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetFetchResponseTopic. Omitted fields get their default value.
 */
export interface OffsetFetchResponseTopicInit {
  /**
   * The topic that the offsets belong to. If all offsets were requested, topics that the client may
   * not describe are omitted.
   *
   * Type string, versions 0-7, entity type topicName.
   * See {@linkcode OffsetFetchResponseTopic.name}.
   */
  name: string;
  /**
   * One entry for each requested partition, even if it has no offset. If all offsets were
   * requested, only partitions that have one are listed.
   *
   * Type []OffsetFetchResponsePartition, versions 0-7.
   * See {@linkcode OffsetFetchResponseTopic.partitions}.
   */
  partitions: readonly OffsetFetchResponsePartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetFetchResponse, versions 8-10. */
export interface OffsetFetchResponsePartitions {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 8+.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponsePartitions.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The offset of the next record that the group should read. It is -1 if the partition has an
   * error. Otherwise, -1 means that none was committed or it has expired, and a consumer applies
   * `auto.offset.reset`.
   *
   * Type int64, versions 8+.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponsePartitions.CommittedOffset
   */
  committedOffset: bigint;
  /**
   * The leader epoch that was committed with the offset, or -1 if there is none. A consumer
   * validates it with OffsetForLeaderEpoch to detect log truncation (KIP-320).
   *
   * Type int32, versions 8+, default -1, ignorable.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponsePartitions.CommittedLeaderEpoch
   */
  committedLeaderEpoch: number;
  /**
   * The text that was committed with the offset as `committedMetadata`, which Kafka does not
   * interpret. It is normally empty, not null, if there is none.
   *
   * Type string, versions 8+, nullable in 8+.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponsePartitions.Metadata
   */
  metadata: string | null;
  /**
   * 0 on success, even if there is no offset. Errors include TOPIC_AUTHORIZATION_FAILED (29),
   * UNSTABLE_OFFSET_COMMIT (88), which is retriable, and UNKNOWN_TOPIC_ID (100).
   *
   * Type int16, versions 8+.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponsePartitions.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetFetchResponsePartitions. Omitted fields get their default value.
 */
export interface OffsetFetchResponsePartitionsInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 8+.
   * See {@linkcode OffsetFetchResponsePartitions.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The offset of the next record that the group should read. It is -1 if the partition has an
   * error. Otherwise, -1 means that none was committed or it has expired, and a consumer applies
   * `auto.offset.reset`.
   *
   * Type int64, versions 8+.
   * See {@linkcode OffsetFetchResponsePartitions.committedOffset}.
   */
  committedOffset: bigint;
  /**
   * The leader epoch that was committed with the offset, or -1 if there is none. A consumer
   * validates it with OffsetForLeaderEpoch to detect log truncation (KIP-320).
   *
   * Type int32, versions 8+, default -1, ignorable.
   * See {@linkcode OffsetFetchResponsePartitions.committedLeaderEpoch}.
   */
  committedLeaderEpoch?: number | undefined;
  /**
   * The text that was committed with the offset as `committedMetadata`, which Kafka does not
   * interpret. It is normally empty, not null, if there is none.
   *
   * Type string, versions 8+, nullable in 8+.
   * See {@linkcode OffsetFetchResponsePartitions.metadata}.
   */
  metadata: string | null;
  /**
   * 0 on success, even if there is no offset. Errors include TOPIC_AUTHORIZATION_FAILED (29),
   * UNSTABLE_OFFSET_COMMIT (88), which is retriable, and UNKNOWN_TOPIC_ID (100).
   *
   * Type int16, versions 8+.
   * See {@linkcode OffsetFetchResponsePartitions.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetFetchResponse, versions 8-10. */
export interface OffsetFetchResponseTopics {
  /**
   * The topic that the offsets belong to. From version 10, `topicId` replaces it.
   *
   * Type string, versions 8-9, ignorable, entity type topicName.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponseTopics.Name
   */
  name: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 10+, ignorable.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponseTopics.TopicId
   */
  topicId: string;
  /**
   * One entry for each requested partition, even if it has no offset. If all offsets were
   * requested, only partitions that have one are listed.
   *
   * Type []OffsetFetchResponsePartitions, versions 8+.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponseTopics.Partitions
   */
  partitions: readonly OffsetFetchResponsePartitions[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetFetchResponseTopics. Omitted fields get their default value.
 */
export interface OffsetFetchResponseTopicsInit {
  /**
   * The topic that the offsets belong to. From version 10, `topicId` replaces it.
   *
   * Type string, versions 8-9, ignorable, entity type topicName.
   * See {@linkcode OffsetFetchResponseTopics.name}.
   */
  name?: string | undefined;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 10+, ignorable.
   * See {@linkcode OffsetFetchResponseTopics.topicId}.
   */
  topicId?: string | undefined;
  /**
   * One entry for each requested partition, even if it has no offset. If all offsets were
   * requested, only partitions that have one are listed.
   *
   * Type []OffsetFetchResponsePartitions, versions 8+.
   * See {@linkcode OffsetFetchResponseTopics.partitions}.
   */
  partitions: readonly OffsetFetchResponsePartitionsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetFetchResponse, versions 8-10. */
export interface OffsetFetchResponseGroup {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 8+, entity type groupId.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponseGroup.GroupId
   */
  groupId: string;
  /**
   * The group's committed offsets, grouped by topic. It is empty if the group has an error. If all
   * offsets were requested, topics that the client may not describe are omitted.
   *
   * Type []OffsetFetchResponseTopics, versions 8+.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponseGroup.Topics
   */
  topics: readonly OffsetFetchResponseTopics[];
  /**
   * An error for the whole group, or 0. Errors include COORDINATOR_LOAD_IN_PROGRESS (14),
   * NOT_COORDINATOR (16), UNKNOWN_MEMBER_ID (25), GROUP_AUTHORIZATION_FAILED (30) and
   * STALE_MEMBER_EPOCH (113).
   *
   * Type int16, versions 8+, default 0.
   *
   * @generated from OffsetFetchResponse.json OffsetFetchResponseGroup.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetFetchResponseGroup. Omitted fields get their default value.
 */
export interface OffsetFetchResponseGroupInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 8+, entity type groupId.
   * See {@linkcode OffsetFetchResponseGroup.groupId}.
   */
  groupId: string;
  /**
   * The group's committed offsets, grouped by topic. It is empty if the group has an error. If all
   * offsets were requested, topics that the client may not describe are omitted.
   *
   * Type []OffsetFetchResponseTopics, versions 8+.
   * See {@linkcode OffsetFetchResponseGroup.topics}.
   */
  topics: readonly OffsetFetchResponseTopicsInit[];
  /**
   * An error for the whole group, or 0. Errors include COORDINATOR_LOAD_IN_PROGRESS (14),
   * NOT_COORDINATOR (16), UNKNOWN_MEMBER_ID (25), GROUP_AUTHORIZATION_FAILED (30) and
   * STALE_MEMBER_EPOCH (113).
   *
   * Type int16, versions 8+, default 0.
   * See {@linkcode OffsetFetchResponseGroup.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the committed offset of each partition, or -1 where there is none, which is not an
 * error. The client retries after COORDINATOR_LOAD_IN_PROGRESS (14) and UNSTABLE_OFFSET_COMMIT
 * (88), and finds the coordinator again after NOT_COORDINATOR (16).
 *
 * A response with API key 9. Versions: 0-10. Flexible versions: 6+.
 */
export interface OffsetFetchResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 3+, ignorable.
   *
   * @generated from OffsetFetchResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * The committed offsets, grouped by topic. From version 8, they are in `groups` instead.
   *
   * Type []OffsetFetchResponseTopic, versions 0-7.
   *
   * @generated from OffsetFetchResponse.json Topics
   */
  topics: readonly OffsetFetchResponseTopic[];
  /**
   * An error for the whole group, or 0. Errors include COORDINATOR_LOAD_IN_PROGRESS (14),
   * NOT_COORDINATOR (16) and GROUP_AUTHORIZATION_FAILED (30). From version 8, each entry of
   * `groups` has its own.
   *
   * Type int16, versions 2-7, default 0, ignorable.
   *
   * @generated from OffsetFetchResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * One entry for each requested group, including those that failed. A group that does not exist is
   * returned as one without committed offsets.
   *
   * Type []OffsetFetchResponseGroup, versions 8+.
   *
   * @generated from OffsetFetchResponse.json Groups
   */
  groups: readonly OffsetFetchResponseGroup[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the committed offset of each partition, or -1 where there is none, which is not an
 * error. The client retries after COORDINATOR_LOAD_IN_PROGRESS (14) and UNSTABLE_OFFSET_COMMIT
 * (88), and finds the coordinator again after NOT_COORDINATOR (16).
 *
 * The input for encoding OffsetFetchResponse. Omitted fields get their default value.
 */
export interface OffsetFetchResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 3+, ignorable.
   * See {@linkcode OffsetFetchResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * The committed offsets, grouped by topic. From version 8, they are in `groups` instead.
   *
   * Type []OffsetFetchResponseTopic, versions 0-7.
   * See {@linkcode OffsetFetchResponse.topics}.
   */
  topics?: readonly OffsetFetchResponseTopicInit[] | undefined;
  /**
   * An error for the whole group, or 0. Errors include COORDINATOR_LOAD_IN_PROGRESS (14),
   * NOT_COORDINATOR (16) and GROUP_AUTHORIZATION_FAILED (30). From version 8, each entry of
   * `groups` has its own.
   *
   * Type int16, versions 2-7, default 0, ignorable.
   * See {@linkcode OffsetFetchResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * One entry for each requested group, including those that failed. A group that does not exist is
   * returned as one without committed offsets.
   *
   * Type []OffsetFetchResponseGroup, versions 8+.
   * See {@linkcode OffsetFetchResponse.groups}.
   */
  groups?: readonly OffsetFetchResponseGroupInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readOffsetFetchResponsePartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetFetchResponsePartition[] {
  const flexible = version >= 6;
  const list = allocateList<OffsetFetchResponsePartition>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetFetchResponsePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      committedOffset: readInt64(r, "committedOffset"),
      committedLeaderEpoch: version >= 5 ? readInt32(r, "committedLeaderEpoch") : -1,
      metadata: readNullableString(r, "metadata", flexible),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetFetchResponseTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetFetchResponseTopic[] {
  const flexible = version >= 6;
  const list = allocateList<OffsetFetchResponseTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetFetchResponseTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readOffsetFetchResponsePartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 5 ? 20 : 16),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetFetchResponsePartitionsList(
  r: Reader,
  n: number,
): readonly OffsetFetchResponsePartitions[] {
  const list = allocateList<OffsetFetchResponsePartitions>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetFetchResponsePartitions = {
      partitionIndex: readInt32(r, "partitionIndex"),
      committedOffset: readInt64(r, "committedOffset"),
      committedLeaderEpoch: readInt32(r, "committedLeaderEpoch"),
      metadata: readNullableString(r, "metadata", COMPACT),
      errorCode: readInt16(r, "errorCode"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetFetchResponseTopicsList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetFetchResponseTopics[] {
  const list = allocateList<OffsetFetchResponseTopics>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetFetchResponseTopics = {
      name: version >= 10 ? "" : readString(r, "name", COMPACT, decodeCachedText),
      topicId: version >= 10 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readOffsetFetchResponsePartitionsList(r, readCount(r, "partitions", COMPACT, 20)),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetFetchResponseGroupList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetFetchResponseGroup[] {
  const list = allocateList<OffsetFetchResponseGroup>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetFetchResponseGroup = {
      groupId: readString(r, "groupId", COMPACT, decodeCachedText),
      topics: readOffsetFetchResponseTopicsList(
        r,
        readCount(r, "topics", COMPACT, version >= 10 ? 18 : 3),
        version,
      ),
      errorCode: readInt16(r, "errorCode"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetFetchResponse(r: Reader, version: number): OffsetFetchResponse {
  const flexible = version >= 6;
  const m: OffsetFetchResponse = {
    throttleTimeMs: version >= 3 ? readInt32(r, "throttleTimeMs") : 0,
    topics: version >= 8 ? EMPTY
      : readOffsetFetchResponseTopicList(
        r,
        readCount(r, "topics", flexible, version >= 6 ? 3 : 6),
        version,
      ),
    errorCode: version >= 2 && version <= 7 ? readInt16(r, "errorCode") : 0,
    groups: version >= 8 ? readOffsetFetchResponseGroupList(
      r,
      readCount(r, "groups", flexible, 5),
      version,
    )
      : EMPTY,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeOffsetFetchResponsePartitionList(
  w: Writer,
  list: readonly OffsetFetchResponsePartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      committedOffset,
      committedLeaderEpoch = -1,
      metadata,
      errorCode = 0,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.CommittedLeaderEpoch !== undefined || raw.committed_leader_epoch !== undefined) {
      checkSpelling(w, m, "committedLeaderEpoch");
    }
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    let p = w.reserve(16);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt64(w, p, "committedOffset", committedOffset);
    if (version >= 5) p = putInt32(w, p, "committedLeaderEpoch", committedLeaderEpoch);
    w.position = p;
    writeNullableString(w, "metadata", metadata, flexible);
    writeInt16(w, "errorCode", errorCode);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetFetchResponseTopicList(
  w: Writer,
  list: readonly OffsetFetchResponseTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeOffsetFetchResponsePartitionList(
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

function writeOffsetFetchResponsePartitionsList(
  w: Writer,
  list: readonly OffsetFetchResponsePartitionsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      committedOffset,
      committedLeaderEpoch = -1,
      metadata,
      errorCode = 0,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.CommittedLeaderEpoch !== undefined || raw.committed_leader_epoch !== undefined) {
      checkSpelling(w, m, "committedLeaderEpoch");
    }
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    let p = w.reserve(16);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt64(w, p, "committedOffset", committedOffset);
    putInt32(w, p, "committedLeaderEpoch", committedLeaderEpoch);
    writeNullableString(w, "metadata", metadata, COMPACT);
    writeInt16(w, "errorCode", errorCode);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetFetchResponseTopicsList(
  w: Writer,
  list: readonly OffsetFetchResponseTopicsInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Name !== undefined) checkSpelling(w, m, "name");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 9) writeString(w, "name", name, COMPACT);
    if (version >= 10) writeUuid(w, "topicId", topicId);
    writeOffsetFetchResponsePartitionsList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetFetchResponseGroupList(
  w: Writer,
  list: readonly OffsetFetchResponseGroupInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { groupId, topics, errorCode = 0, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    writeString(w, "groupId", groupId, COMPACT);
    writeOffsetFetchResponseTopicsList(
      w,
      topics,
      writeCount(w, "topics", topics, COMPACT),
      version,
    );
    writeInt16(w, "errorCode", errorCode);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetFetchResponse(w: Writer, m: OffsetFetchResponseInit, version: number): void {
  const flexible = version >= 6;
  const {
    throttleTimeMs = 0,
    topics = EMPTY,
    errorCode = 0,
    groups = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.Topics !== undefined) checkSpelling(w, m, "topics");
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.Groups !== undefined) checkSpelling(w, m, "groups");
  if (version >= 3) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (version >= 8) requireDefault(w, "topics", isEmptyList(topics), "0-7");
  else {
    writeOffsetFetchResponseTopicList(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
      version,
    );
  }
  if (version >= 2 && version <= 7) writeInt16(w, "errorCode", errorCode);
  if (version >= 8) {
    writeOffsetFetchResponseGroupList(
      w,
      groups,
      writeCount(w, "groups", groups, flexible),
      version,
    );
  }
  else requireDefault(w, "groups", isEmptyList(groups), "8+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The OffsetFetch API for clients: encodes requests and decodes responses.
 *
 * A consumer sends this to the group coordinator to read the group's committed offsets, usually
 * to find where to start in newly assigned partitions. Admin clients use it to compute lag. From
 * version 8, it can cover several groups that have the same coordinator (KIP-709). Kafka 4
 * removed version 0, which read from ZooKeeper.
 *
 * Returns the committed offset of each partition, or -1 where there is none, which is not an
 * error. The client retries after COORDINATOR_LOAD_IN_PROGRESS (14) and UNSTABLE_OFFSET_COMMIT
 * (88), and finds the coordinator again after NOT_COORDINATOR (16).
 *
 * See {@linkcode OffsetFetchRequest} and {@linkcode OffsetFetchResponse} for the fields.
 */
export const OffsetFetch: Api<OffsetFetchRequestInit, OffsetFetchResponse> = {
  name: "OffsetFetch",
  key: 9,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 6,
  throttlesFrom: 4,
  topicIds: {
    from: 10,
    request: [
      { path: ["groups", "topics"], nameField: "name" },
    ],
    response: [
      { path: ["groups", "topics"], nameField: "name" },
    ],
  },
  requestFields: {
    groupId: true,
    topics: [{
      name: true,
      partitionIndexes: true,
    }],
    groups: [{
      groupId: true,
      memberId: true,
      memberEpoch: true,
      topics: [{
        name: true,
        topicId: true,
        partitionIndexes: true,
      }],
    }],
    requireStable: true,
  },
  encodeRequest: encodeOffsetFetchRequest,
  decodeResponse: decodeOffsetFetchResponse,
  requestWriter: [encodeOffsetFetchRequest, 0, 10, writeOffsetFetchRequest],
  responseReader: [decodeOffsetFetchResponse, 0, 10, readOffsetFetchResponse],
};

/** The OffsetFetch API for servers: decodes requests and encodes responses. */
export const OffsetFetchServer: ServerApi<OffsetFetchRequest, OffsetFetchResponseInit> = {
  name: "OffsetFetch",
  key: 9,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 6,
  decodeRequest: decodeOffsetFetchRequest,
  encodeResponse: encodeOffsetFetchResponse,
  responseWriter: [encodeOffsetFetchResponse, 0, 10, writeOffsetFetchResponse],
  requestReader: [decodeOffsetFetchRequest, 0, 10, readOffsetFetchRequest],
};

const offsetFetchRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 7], entityType: "topicName", required: true },
    { name: "partitionIndexes", type: "int32", array: true, versions: [0, 7], required: true },
  ],
};

const offsetFetchRequestTopicsShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [8, 9], entityType: "topicName", ignorable: true },
    { name: "topicId", type: "uuid", versions: [10, 32767], ignorable: true },
    { name: "partitionIndexes", type: "int32", array: true, versions: [8, 32767], required: true },
  ],
};

const offsetFetchRequestGroupShape: StructShape = {
  fields: [
    {
      name: "groupId",
      type: "string",
      versions: [8, 32767],
      entityType: "groupId",
      required: true,
    },
    {
      name: "memberId",
      type: "string",
      versions: [9, 32767],
      nullable: [9, 32767],
      default: null,
      ignorable: true,
    },
    { name: "memberEpoch", type: "int32", versions: [9, 32767], default: -1, ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [8, 32767],
      nullable: [8, 32767],
      struct: offsetFetchRequestTopicsShape,
      required: true,
    },
  ],
};

/** Describes OffsetFetchRequest for `formatJson` and `parseJson`. */
export const offsetFetchRequestShape: Shape<OffsetFetchRequest> = {
  name: "OffsetFetchRequest",
  minVersion: 0,
  maxVersion: 10,
  fields: [
    { name: "groupId", type: "string", versions: [0, 7], entityType: "groupId" },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 7],
      nullable: [2, 7],
      struct: offsetFetchRequestTopicShape,
    },
    {
      name: "groups",
      type: "struct",
      array: true,
      versions: [8, 32767],
      struct: offsetFetchRequestGroupShape,
    },
    { name: "requireStable", type: "bool", versions: [7, 32767] },
  ],
};

const offsetFetchResponsePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 7] },
    { name: "committedOffset", type: "int64", versions: [0, 7] },
    { name: "committedLeaderEpoch", type: "int32", versions: [5, 7], default: -1, ignorable: true },
    { name: "metadata", type: "string", versions: [0, 7], nullable: [0, 7] },
    { name: "errorCode", type: "int16", versions: [0, 7] },
  ],
};

const offsetFetchResponseTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 7], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 7],
      struct: offsetFetchResponsePartitionShape,
    },
  ],
};

const offsetFetchResponsePartitionsShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [8, 32767] },
    { name: "committedOffset", type: "int64", versions: [8, 32767] },
    {
      name: "committedLeaderEpoch",
      type: "int32",
      versions: [8, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "metadata", type: "string", versions: [8, 32767], nullable: [8, 32767] },
    { name: "errorCode", type: "int16", versions: [8, 32767] },
  ],
};

const offsetFetchResponseTopicsShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [8, 9], entityType: "topicName", ignorable: true },
    { name: "topicId", type: "uuid", versions: [10, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [8, 32767],
      struct: offsetFetchResponsePartitionsShape,
    },
  ],
};

const offsetFetchResponseGroupShape: StructShape = {
  fields: [
    { name: "groupId", type: "string", versions: [8, 32767], entityType: "groupId" },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [8, 32767],
      struct: offsetFetchResponseTopicsShape,
    },
    { name: "errorCode", type: "int16", versions: [8, 32767] },
  ],
};

/** Describes OffsetFetchResponse for `formatJson` and `parseJson`. */
export const offsetFetchResponseShape: Shape<OffsetFetchResponse> = {
  name: "OffsetFetchResponse",
  minVersion: 0,
  maxVersion: 10,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [3, 32767], ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 7],
      struct: offsetFetchResponseTopicShape,
    },
    { name: "errorCode", type: "int16", versions: [2, 7], ignorable: true },
    {
      name: "groups",
      type: "struct",
      array: true,
      versions: [8, 32767],
      struct: offsetFetchResponseGroupShape,
    },
  ],
};
