// Generated from schemas/clients/WriteShareGroupState{Request,Response}.json. Do not edit.

/**
 * The WriteShareGroupState API (key 85), versions 0-1.
 *
 * A partition leader sends this to a share coordinator to persist changes to a share group's
 * delivery state, such as after acknowledgements or an expired lock (KIP-932). The coordinator
 * appends them to `__share_group_state`, so that they survive a change of leader. It requires
 * `CLUSTER_ACTION` on the cluster.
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
  putInt8,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readInt8,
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
 * Decodes a WriteShareGroupStateRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeWriteShareGroupStateRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): WriteShareGroupStateRequest {
  return runDecode(
    "WriteShareGroupStateRequest",
    0,
    1,
    readWriteShareGroupStateRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a WriteShareGroupStateRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeWriteShareGroupStateRequest(
  message: WriteShareGroupStateRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "WriteShareGroupStateRequest",
    0,
    1,
    writeWriteShareGroupStateRequest,
    message,
    version,
  );
}

/** The codec of WriteShareGroupStateRequest, for registries and tracing. */
export const WriteShareGroupStateRequestCodec: MessageCodec<
  WriteShareGroupStateRequest,
  WriteShareGroupStateRequestInit
> = {
  name: "WriteShareGroupStateRequest",
  type: "request",
  module: "clients",
  apiKey: 85,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeWriteShareGroupStateRequest,
  encode: encodeWriteShareGroupStateRequest,
};

/** A struct in WriteShareGroupStateRequest, versions 0-1. */
export interface WriteShareGroupStateRequestStateBatch {
  /**
   * The offset at which this range of records with the same state and delivery count starts,
   * inclusive.
   *
   * Type int64, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json StateBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * The offset at which the range ends, inclusive. It equals `firstOffset` for a single record.
   *
   * Type int64, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json StateBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * 0 if the records are available for delivery, 2 if they are acknowledged, 3 if they are being
   * archived to a dead-letter queue (KIP-1191), and 4 if they are archived and will not be
   * delivered again. The acquired state, 1, is not stored.
   *
   * Type int8, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json StateBatch.DeliveryState
   */
  deliveryState: number;
  /**
   * How many delivery attempts have been made for these records. The leader archives a record that
   * reaches `group.share.delivery.count.limit`, or the group's own limit, without being accepted.
   *
   * Type int16, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json StateBatch.DeliveryCount
   */
  deliveryCount: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteShareGroupStateRequestStateBatch. Omitted fields get their default value.
 */
export interface WriteShareGroupStateRequestStateBatchInit {
  /**
   * The offset at which this range of records with the same state and delivery count starts,
   * inclusive.
   *
   * Type int64, versions 0+.
   * See {@linkcode WriteShareGroupStateRequestStateBatch.firstOffset}.
   */
  firstOffset: bigint;
  /**
   * The offset at which the range ends, inclusive. It equals `firstOffset` for a single record.
   *
   * Type int64, versions 0+.
   * See {@linkcode WriteShareGroupStateRequestStateBatch.lastOffset}.
   */
  lastOffset: bigint;
  /**
   * 0 if the records are available for delivery, 2 if they are acknowledged, 3 if they are being
   * archived to a dead-letter queue (KIP-1191), and 4 if they are archived and will not be
   * delivered again. The acquired state, 1, is not stored.
   *
   * Type int8, versions 0+.
   * See {@linkcode WriteShareGroupStateRequestStateBatch.deliveryState}.
   */
  deliveryState: number;
  /**
   * How many delivery attempts have been made for these records. The leader archives a record that
   * reaches `group.share.delivery.count.limit`, or the group's own limit, without being accepted.
   *
   * Type int16, versions 0+.
   * See {@linkcode WriteShareGroupStateRequestStateBatch.deliveryCount}.
   */
  deliveryCount: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in WriteShareGroupStateRequest, versions 0-1. */
export interface WriteShareGroupStateRequestPartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.Partition
   */
  partition: number;
  /**
   * The epoch that ReadShareGroupState returned. If the state has since been initialized with a
   * higher one, the write fails with FENCED_STATE_EPOCH (124). -1 skips the check.
   *
   * Type int32, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.StateEpoch
   */
  stateEpoch: number;
  /**
   * The sender's leader epoch for the partition. If the coordinator has seen a higher one, the
   * write fails with FENCED_LEADER_EPOCH (74). -1 skips the check.
   *
   * Type int32, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The new share-partition start offset, or -1 to keep the stored one. The coordinator discards
   * the state of records before it.
   *
   * Type int64, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.StartOffset
   */
  startOffset: bigint;
  /**
   * How many offsets from the start offset on are already acknowledged or archived, or -1 if that
   * is not known. It is subtracted when the group's lag is computed (KIP-1226).
   *
   * Type int32, versions 1+, default -1, ignorable.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.DeliveryCompleteCount
   */
  deliveryCompleteCount: number;
  /**
   * The ranges of records whose state changed, which the coordinator merges with the stored ranges.
   * Other records keep their state.
   *
   * Type []StateBatch, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.StateBatches
   */
  stateBatches: readonly WriteShareGroupStateRequestStateBatch[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteShareGroupStateRequestPartitionData. Omitted fields get their default value.
 */
export interface WriteShareGroupStateRequestPartitionDataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode WriteShareGroupStateRequestPartitionData.partition}.
   */
  partition: number;
  /**
   * The epoch that ReadShareGroupState returned. If the state has since been initialized with a
   * higher one, the write fails with FENCED_STATE_EPOCH (124). -1 skips the check.
   *
   * Type int32, versions 0+.
   * See {@linkcode WriteShareGroupStateRequestPartitionData.stateEpoch}.
   */
  stateEpoch: number;
  /**
   * The sender's leader epoch for the partition. If the coordinator has seen a higher one, the
   * write fails with FENCED_LEADER_EPOCH (74). -1 skips the check.
   *
   * Type int32, versions 0+.
   * See {@linkcode WriteShareGroupStateRequestPartitionData.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * The new share-partition start offset, or -1 to keep the stored one. The coordinator discards
   * the state of records before it.
   *
   * Type int64, versions 0+.
   * See {@linkcode WriteShareGroupStateRequestPartitionData.startOffset}.
   */
  startOffset: bigint;
  /**
   * How many offsets from the start offset on are already acknowledged or archived, or -1 if that
   * is not known. It is subtracted when the group's lag is computed (KIP-1226).
   *
   * Type int32, versions 1+, default -1, ignorable.
   * See {@linkcode WriteShareGroupStateRequestPartitionData.deliveryCompleteCount}.
   */
  deliveryCompleteCount?: number | undefined;
  /**
   * The ranges of records whose state changed, which the coordinator merges with the stored ranges.
   * Other records keep their state.
   *
   * Type []StateBatch, versions 0+.
   * See {@linkcode WriteShareGroupStateRequestPartitionData.stateBatches}.
   */
  stateBatches: readonly WriteShareGroupStateRequestStateBatchInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in WriteShareGroupStateRequest, versions 0-1. */
export interface WriteShareGroupStateRequestWriteStateData {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json WriteStateData.TopicId
   */
  topicId: string;
  /**
   * The partitions of this topic whose state changed. One whose state has not been initialized
   * fails with INVALID_REQUEST (42).
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json WriteStateData.Partitions
   */
  partitions: readonly WriteShareGroupStateRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteShareGroupStateRequestWriteStateData. Omitted fields get their default value.
 */
export interface WriteShareGroupStateRequestWriteStateDataInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode WriteShareGroupStateRequestWriteStateData.topicId}.
   */
  topicId: string;
  /**
   * The partitions of this topic whose state changed. One whose state has not been initialized
   * fails with INVALID_REQUEST (42).
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode WriteShareGroupStateRequestWriteStateData.partitions}.
   */
  partitions: readonly WriteShareGroupStateRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A partition leader sends this to a share coordinator to persist changes to a share group's
 * delivery state, such as after acknowledgements or an expired lock (KIP-932). The coordinator
 * appends them to `__share_group_state`, so that they survive a change of leader. It requires
 * `CLUSTER_ACTION` on the cluster.
 *
 * A request with API key 85. Versions: 0-1. Flexible versions: 0+.
 */
export interface WriteShareGroupStateRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json GroupId
   */
  groupId: string;
  /**
   * The changes to store, grouped by topic ID. The receiver must be the share coordinator of each
   * partition.
   *
   * Type []WriteStateData, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json Topics
   */
  topics: readonly WriteShareGroupStateRequestWriteStateData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A partition leader sends this to a share coordinator to persist changes to a share group's
 * delivery state, such as after acknowledgements or an expired lock (KIP-932). The coordinator
 * appends them to `__share_group_state`, so that they survive a change of leader. It requires
 * `CLUSTER_ACTION` on the cluster.
 *
 * The input for encoding WriteShareGroupStateRequest. Omitted fields get their default value.
 */
export interface WriteShareGroupStateRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+.
   * See {@linkcode WriteShareGroupStateRequest.groupId}.
   */
  groupId: string;
  /**
   * The changes to store, grouped by topic ID. The receiver must be the share coordinator of each
   * partition.
   *
   * Type []WriteStateData, versions 0+.
   * See {@linkcode WriteShareGroupStateRequest.topics}.
   */
  topics: readonly WriteShareGroupStateRequestWriteStateDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readWriteShareGroupStateRequestStateBatchList(
  r: Reader,
  n: number,
): readonly WriteShareGroupStateRequestStateBatch[] {
  const list = allocateList<WriteShareGroupStateRequestStateBatch>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteShareGroupStateRequestStateBatch = {
      firstOffset: readInt64(r, "firstOffset"),
      lastOffset: readInt64(r, "lastOffset"),
      deliveryState: readInt8(r, "deliveryState"),
      deliveryCount: readInt16(r, "deliveryCount"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteShareGroupStateRequestPartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly WriteShareGroupStateRequestPartitionData[] {
  const list = allocateList<WriteShareGroupStateRequestPartitionData>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteShareGroupStateRequestPartitionData = {
      partition: readInt32(r, "partition"),
      stateEpoch: readInt32(r, "stateEpoch"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      startOffset: readInt64(r, "startOffset"),
      deliveryCompleteCount: version >= 1 ? readInt32(r, "deliveryCompleteCount") : -1,
      stateBatches: readWriteShareGroupStateRequestStateBatchList(
        r,
        readCount(r, "stateBatches", COMPACT, 20),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteShareGroupStateRequestWriteStateDataList(
  r: Reader,
  n: number,
  version: number,
): readonly WriteShareGroupStateRequestWriteStateData[] {
  const list = allocateList<WriteShareGroupStateRequestWriteStateData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteShareGroupStateRequestWriteStateData = {
      topicId: readUuid(r, "topicId"),
      partitions: readWriteShareGroupStateRequestPartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, version >= 1 ? 26 : 22),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteShareGroupStateRequest(r: Reader, version: number): WriteShareGroupStateRequest {
  const m: WriteShareGroupStateRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    topics: readWriteShareGroupStateRequestWriteStateDataList(
      r,
      readCount(r, "topics", COMPACT, 18),
      version,
    ),
  };
  readTags(r, m);
  return m;
}

function writeWriteShareGroupStateRequestStateBatchList(
  w: Writer,
  list: readonly WriteShareGroupStateRequestStateBatchInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { firstOffset, lastOffset, deliveryState, deliveryCount, unknownTaggedFields } = m;
    let p = w.reserve(19);
    p = putInt64(w, p, "firstOffset", firstOffset);
    p = putInt64(w, p, "lastOffset", lastOffset);
    p = putInt8(w, p, "deliveryState", deliveryState);
    putInt16(w, p, "deliveryCount", deliveryCount);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteShareGroupStateRequestPartitionDataList(
  w: Writer,
  list: readonly WriteShareGroupStateRequestPartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partition,
      stateEpoch,
      leaderEpoch,
      startOffset,
      deliveryCompleteCount = -1,
      stateBatches,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.DeliveryCompleteCount !== undefined || raw.delivery_complete_count !== undefined) {
      checkSpelling(w, m, "deliveryCompleteCount");
    }
    let p = w.reserve(24);
    p = putInt32(w, p, "partition", partition);
    p = putInt32(w, p, "stateEpoch", stateEpoch);
    p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    p = putInt64(w, p, "startOffset", startOffset);
    if (version >= 1) p = putInt32(w, p, "deliveryCompleteCount", deliveryCompleteCount);
    w.position = p;
    writeWriteShareGroupStateRequestStateBatchList(
      w,
      stateBatches,
      writeCount(w, "stateBatches", stateBatches, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteShareGroupStateRequestWriteStateDataList(
  w: Writer,
  list: readonly WriteShareGroupStateRequestWriteStateDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeWriteShareGroupStateRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteShareGroupStateRequest(
  w: Writer,
  m: WriteShareGroupStateRequestInit,
  version: number,
): void {
  const { groupId, topics, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, COMPACT);
  writeWriteShareGroupStateRequestWriteStateDataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
    version,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a WriteShareGroupStateResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeWriteShareGroupStateResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): WriteShareGroupStateResponse {
  return runDecode(
    "WriteShareGroupStateResponse",
    0,
    1,
    readWriteShareGroupStateResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a WriteShareGroupStateResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeWriteShareGroupStateResponse(
  message: WriteShareGroupStateResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "WriteShareGroupStateResponse",
    0,
    1,
    writeWriteShareGroupStateResponse,
    message,
    version,
  );
}

/** The codec of WriteShareGroupStateResponse, for registries and tracing. */
export const WriteShareGroupStateResponseCodec: MessageCodec<
  WriteShareGroupStateResponse,
  WriteShareGroupStateResponseInit
> = {
  name: "WriteShareGroupStateResponse",
  type: "response",
  module: "clients",
  apiKey: 85,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeWriteShareGroupStateResponse,
  encode: encodeWriteShareGroupStateResponse,
};

/** A struct in WriteShareGroupStateResponse, versions 0-1. */
export interface WriteShareGroupStateResponsePartitionResult {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from WriteShareGroupStateResponse.json PartitionResult.Partition
   */
  partition: number;
  /**
   * 0 if the change was stored. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), NOT_COORDINATOR
   * (16), FENCED_LEADER_EPOCH (74) and FENCED_STATE_EPOCH (124).
   *
   * Type int16, versions 0+.
   *
   * @generated from WriteShareGroupStateResponse.json PartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from WriteShareGroupStateResponse.json PartitionResult.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteShareGroupStateResponsePartitionResult. Omitted fields get their default value.
 */
export interface WriteShareGroupStateResponsePartitionResultInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode WriteShareGroupStateResponsePartitionResult.partition}.
   */
  partition: number;
  /**
   * 0 if the change was stored. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), NOT_COORDINATOR
   * (16), FENCED_LEADER_EPOCH (74) and FENCED_STATE_EPOCH (124).
   *
   * Type int16, versions 0+.
   * See {@linkcode WriteShareGroupStateResponsePartitionResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode WriteShareGroupStateResponsePartitionResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in WriteShareGroupStateResponse, versions 0-1. */
export interface WriteShareGroupStateResponseWriteStateResult {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from WriteShareGroupStateResponse.json WriteStateResult.TopicId
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResult, versions 0+.
   *
   * @generated from WriteShareGroupStateResponse.json WriteStateResult.Partitions
   */
  partitions: readonly WriteShareGroupStateResponsePartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteShareGroupStateResponseWriteStateResult. Omitted fields get their default value.
 */
export interface WriteShareGroupStateResponseWriteStateResultInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode WriteShareGroupStateResponseWriteStateResult.topicId}.
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResult, versions 0+.
   * See {@linkcode WriteShareGroupStateResponseWriteStateResult.partitions}.
   */
  partitions: readonly WriteShareGroupStateResponsePartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reports for each partition whether the change was stored. After FENCED_LEADER_EPOCH (74) or
 * FENCED_STATE_EPOCH (124), the sender discards its cached state. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * A response with API key 85. Versions: 0-1. Flexible versions: 0+.
 */
export interface WriteShareGroupStateResponse {
  /**
   * The outcome for each requested topic. It is empty if the request had an empty group ID, no
   * topics, or a topic without partitions.
   *
   * Type []WriteStateResult, versions 0+.
   *
   * @generated from WriteShareGroupStateResponse.json Results
   */
  results: readonly WriteShareGroupStateResponseWriteStateResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports for each partition whether the change was stored. After FENCED_LEADER_EPOCH (74) or
 * FENCED_STATE_EPOCH (124), the sender discards its cached state. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * The input for encoding WriteShareGroupStateResponse. Omitted fields get their default value.
 */
export interface WriteShareGroupStateResponseInit {
  /**
   * The outcome for each requested topic. It is empty if the request had an empty group ID, no
   * topics, or a topic without partitions.
   *
   * Type []WriteStateResult, versions 0+.
   * See {@linkcode WriteShareGroupStateResponse.results}.
   */
  results: readonly WriteShareGroupStateResponseWriteStateResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readWriteShareGroupStateResponsePartitionResultList(
  r: Reader,
  n: number,
): readonly WriteShareGroupStateResponsePartitionResult[] {
  const list = allocateList<WriteShareGroupStateResponsePartitionResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteShareGroupStateResponsePartitionResult = {
      partition: readInt32(r, "partition"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteShareGroupStateResponseWriteStateResultList(
  r: Reader,
  n: number,
): readonly WriteShareGroupStateResponseWriteStateResult[] {
  const list = allocateList<WriteShareGroupStateResponseWriteStateResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteShareGroupStateResponseWriteStateResult = {
      topicId: readUuid(r, "topicId"),
      partitions: readWriteShareGroupStateResponsePartitionResultList(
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

function readWriteShareGroupStateResponse(r: Reader): WriteShareGroupStateResponse {
  const m: WriteShareGroupStateResponse = {
    results: readWriteShareGroupStateResponseWriteStateResultList(
      r,
      readCount(r, "results", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeWriteShareGroupStateResponsePartitionResultList(
  w: Writer,
  list: readonly WriteShareGroupStateResponsePartitionResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partition, errorCode = 0, errorMessage = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "partition", partition);
    putInt16(w, p, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteShareGroupStateResponseWriteStateResultList(
  w: Writer,
  list: readonly WriteShareGroupStateResponseWriteStateResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeWriteShareGroupStateResponsePartitionResultList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteShareGroupStateResponse(w: Writer, m: WriteShareGroupStateResponseInit): void {
  const { results, unknownTaggedFields } = m;
  writeWriteShareGroupStateResponseWriteStateResultList(
    w,
    results,
    writeCount(w, "results", results, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The WriteShareGroupState API for clients: encodes requests and decodes responses.
 *
 * A partition leader sends this to a share coordinator to persist changes to a share group's
 * delivery state, such as after acknowledgements or an expired lock (KIP-932). The coordinator
 * appends them to `__share_group_state`, so that they survive a change of leader. It requires
 * `CLUSTER_ACTION` on the cluster.
 *
 * Reports for each partition whether the change was stored. After FENCED_LEADER_EPOCH (74) or
 * FENCED_STATE_EPOCH (124), the sender discards its cached state. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * See {@linkcode WriteShareGroupStateRequest} and {@linkcode WriteShareGroupStateResponse} for the fields.
 */
export const WriteShareGroupState: Api<
  WriteShareGroupStateRequestInit,
  WriteShareGroupStateResponse
> = {
  name: "WriteShareGroupState",
  key: 85,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  requestFields: {
    groupId: true,
    topics: [{
      topicId: true,
      partitions: [{
        partition: true,
        stateEpoch: true,
        leaderEpoch: true,
        startOffset: true,
        deliveryCompleteCount: true,
        stateBatches: [{
          firstOffset: true,
          lastOffset: true,
          deliveryState: true,
          deliveryCount: true,
        }],
      }],
    }],
  },
  encodeRequest: encodeWriteShareGroupStateRequest,
  decodeResponse: decodeWriteShareGroupStateResponse,
  requestWriter: [encodeWriteShareGroupStateRequest, 0, 1, writeWriteShareGroupStateRequest],
  responseReader: [decodeWriteShareGroupStateResponse, 0, 1, readWriteShareGroupStateResponse],
};

/** The WriteShareGroupState API for servers: decodes requests and encodes responses. */
export const WriteShareGroupStateServer: ServerApi<
  WriteShareGroupStateRequest,
  WriteShareGroupStateResponseInit
> = {
  name: "WriteShareGroupState",
  key: 85,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeWriteShareGroupStateRequest,
  encodeResponse: encodeWriteShareGroupStateResponse,
  responseWriter: [encodeWriteShareGroupStateResponse, 0, 1, writeWriteShareGroupStateResponse],
  requestReader: [decodeWriteShareGroupStateRequest, 0, 1, readWriteShareGroupStateRequest],
};

const writeShareGroupStateRequestStateBatchShape: StructShape = {
  fields: [
    { name: "firstOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "lastOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "deliveryState", type: "int8", versions: [0, 32767], required: true },
    { name: "deliveryCount", type: "int16", versions: [0, 32767], required: true },
  ],
};

const writeShareGroupStateRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    { name: "stateEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "startOffset", type: "int64", versions: [0, 32767], required: true },
    {
      name: "deliveryCompleteCount",
      type: "int32",
      versions: [1, 32767],
      default: -1,
      ignorable: true,
    },
    {
      name: "stateBatches",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeShareGroupStateRequestStateBatchShape,
      required: true,
    },
  ],
};

const writeShareGroupStateRequestWriteStateDataShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeShareGroupStateRequestPartitionDataShape,
      required: true,
    },
  ],
};

/** Describes WriteShareGroupStateRequest for `formatJson` and `parseJson`. */
export const writeShareGroupStateRequestShape: Shape<WriteShareGroupStateRequest> = {
  name: "WriteShareGroupStateRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], required: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeShareGroupStateRequestWriteStateDataShape,
      required: true,
    },
  ],
};

const writeShareGroupStateResponsePartitionResultShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767] },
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

const writeShareGroupStateResponseWriteStateResultShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeShareGroupStateResponsePartitionResultShape,
    },
  ],
};

/** Describes WriteShareGroupStateResponse for `formatJson` and `parseJson`. */
export const writeShareGroupStateResponseShape: Shape<WriteShareGroupStateResponse> = {
  name: "WriteShareGroupStateResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeShareGroupStateResponseWriteStateResultShape,
    },
  ],
};
