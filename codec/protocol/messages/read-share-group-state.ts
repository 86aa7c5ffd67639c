// Generated from schemas/clients/ReadShareGroupState{Request,Response}.json. Do not edit.

/**
 * The ReadShareGroupState API (key 84), versions 0.
 *
 * A partition leader sends this to a share coordinator to load a share group's delivery state
 * before it serves ShareFetch for the partition (KIP-932). The coordinator also records the
 * leader's epoch, which fences earlier leaders. It requires `CLUSTER_ACTION` on the cluster.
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
 * Decodes a ReadShareGroupStateRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeReadShareGroupStateRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ReadShareGroupStateRequest {
  return runDecode(
    "ReadShareGroupStateRequest",
    0,
    0,
    readReadShareGroupStateRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ReadShareGroupStateRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeReadShareGroupStateRequest(
  message: ReadShareGroupStateRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ReadShareGroupStateRequest",
    0,
    0,
    writeReadShareGroupStateRequest,
    message,
    version,
  );
}

/** The codec of ReadShareGroupStateRequest, for registries and tracing. */
export const ReadShareGroupStateRequestCodec: MessageCodec<
  ReadShareGroupStateRequest,
  ReadShareGroupStateRequestInit
> = {
  name: "ReadShareGroupStateRequest",
  type: "request",
  module: "clients",
  apiKey: 84,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeReadShareGroupStateRequest,
  encode: encodeReadShareGroupStateRequest,
};

/** A struct in ReadShareGroupStateRequest, versions 0. */
export interface ReadShareGroupStateRequestPartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json PartitionData.Partition
   */
  partition: number;
  /**
   * The sender's leader epoch for the partition. The coordinator stores a higher one than it has,
   * and rejects a lower one with FENCED_LEADER_EPOCH (74). With -1, it does neither.
   *
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateRequestPartitionData. Omitted fields get their default value.
 */
export interface ReadShareGroupStateRequestPartitionDataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ReadShareGroupStateRequestPartitionData.partition}.
   */
  partition: number;
  /**
   * The sender's leader epoch for the partition. The coordinator stores a higher one than it has,
   * and rejects a lower one with FENCED_LEADER_EPOCH (74). With -1, it does neither.
   *
   * Type int32, versions 0+.
   * See {@linkcode ReadShareGroupStateRequestPartitionData.leaderEpoch}.
   */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ReadShareGroupStateRequest, versions 0. */
export interface ReadShareGroupStateRequestReadStateData {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json ReadStateData.TopicId
   */
  topicId: string;
  /**
   * The partitions of this topic to read. One whose state has not been initialized fails with
   * INVALID_REQUEST (42).
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json ReadStateData.Partitions
   */
  partitions: readonly ReadShareGroupStateRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateRequestReadStateData. Omitted fields get their default value.
 */
export interface ReadShareGroupStateRequestReadStateDataInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ReadShareGroupStateRequestReadStateData.topicId}.
   */
  topicId: string;
  /**
   * The partitions of this topic to read. One whose state has not been initialized fails with
   * INVALID_REQUEST (42).
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode ReadShareGroupStateRequestReadStateData.partitions}.
   */
  partitions: readonly ReadShareGroupStateRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A partition leader sends this to a share coordinator to load a share group's delivery state
 * before it serves ShareFetch for the partition (KIP-932). The coordinator also records the
 * leader's epoch, which fences earlier leaders. It requires `CLUSTER_ACTION` on the cluster.
 *
 * A request with API key 84. Versions: 0. Flexible versions: 0+.
 */
export interface ReadShareGroupStateRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json GroupId
   */
  groupId: string;
  /**
   * The partitions whose state to load, grouped by topic ID. The receiver must be the share
   * coordinator of each one.
   *
   * Type []ReadStateData, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json Topics
   */
  topics: readonly ReadShareGroupStateRequestReadStateData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A partition leader sends this to a share coordinator to load a share group's delivery state
 * before it serves ShareFetch for the partition (KIP-932). The coordinator also records the
 * leader's epoch, which fences earlier leaders. It requires `CLUSTER_ACTION` on the cluster.
 *
 * The input for encoding ReadShareGroupStateRequest. Omitted fields get their default value.
 */
export interface ReadShareGroupStateRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+.
   * See {@linkcode ReadShareGroupStateRequest.groupId}.
   */
  groupId: string;
  /**
   * The partitions whose state to load, grouped by topic ID. The receiver must be the share
   * coordinator of each one.
   *
   * Type []ReadStateData, versions 0+.
   * See {@linkcode ReadShareGroupStateRequest.topics}.
   */
  topics: readonly ReadShareGroupStateRequestReadStateDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readReadShareGroupStateRequestPartitionDataList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateRequestPartitionData[] {
  const list = allocateList<ReadShareGroupStateRequestPartitionData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateRequestPartitionData = {
      partition: readInt32(r, "partition"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readReadShareGroupStateRequestReadStateDataList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateRequestReadStateData[] {
  const list = allocateList<ReadShareGroupStateRequestReadStateData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateRequestReadStateData = {
      topicId: readUuid(r, "topicId"),
      partitions: readReadShareGroupStateRequestPartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, 9),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readReadShareGroupStateRequest(r: Reader): ReadShareGroupStateRequest {
  const m: ReadShareGroupStateRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    topics: readReadShareGroupStateRequestReadStateDataList(r, readCount(r, "topics", COMPACT, 18)),
  };
  readTags(r, m);
  return m;
}

function writeReadShareGroupStateRequestPartitionDataList(
  w: Writer,
  list: readonly ReadShareGroupStateRequestPartitionDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partition, leaderEpoch, unknownTaggedFields } = m;
    let p = w.reserve(8);
    p = putInt32(w, p, "partition", partition);
    putInt32(w, p, "leaderEpoch", leaderEpoch);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeReadShareGroupStateRequestReadStateDataList(
  w: Writer,
  list: readonly ReadShareGroupStateRequestReadStateDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeReadShareGroupStateRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeReadShareGroupStateRequest(w: Writer, m: ReadShareGroupStateRequestInit): void {
  const { groupId, topics, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, COMPACT);
  writeReadShareGroupStateRequestReadStateDataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ReadShareGroupStateResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeReadShareGroupStateResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ReadShareGroupStateResponse {
  return runDecode(
    "ReadShareGroupStateResponse",
    0,
    0,
    readReadShareGroupStateResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ReadShareGroupStateResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeReadShareGroupStateResponse(
  message: ReadShareGroupStateResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ReadShareGroupStateResponse",
    0,
    0,
    writeReadShareGroupStateResponse,
    message,
    version,
  );
}

/** The codec of ReadShareGroupStateResponse, for registries and tracing. */
export const ReadShareGroupStateResponseCodec: MessageCodec<
  ReadShareGroupStateResponse,
  ReadShareGroupStateResponseInit
> = {
  name: "ReadShareGroupStateResponse",
  type: "response",
  module: "clients",
  apiKey: 84,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeReadShareGroupStateResponse,
  encode: encodeReadShareGroupStateResponse,
};

/** A struct in ReadShareGroupStateResponse, versions 0. */
export interface ReadShareGroupStateResponseStateBatch {
  /**
   * The offset at which this range of records with the same state and delivery count starts,
   * inclusive.
   *
   * Type int64, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json StateBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * The offset at which the range ends, inclusive. It equals `firstOffset` for a single record.
   *
   * Type int64, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json StateBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * 0 if the records are available for delivery, 2 if they are acknowledged, 3 if they are being
   * archived to a dead-letter queue (KIP-1191), and 4 if they are archived and will not be
   * delivered again. The acquired state, 1, is not stored.
   *
   * Type int8, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json StateBatch.DeliveryState
   */
  deliveryState: number;
  /**
   * How many delivery attempts have been made for these records. The leader archives a record that
   * reaches `group.share.delivery.count.limit`, or the group's own limit, without being accepted.
   *
   * Type int16, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json StateBatch.DeliveryCount
   */
  deliveryCount: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateResponseStateBatch. Omitted fields get their default value.
 */
export interface ReadShareGroupStateResponseStateBatchInit {
  /**
   * The offset at which this range of records with the same state and delivery count starts,
   * inclusive.
   *
   * Type int64, versions 0+.
   * See {@linkcode ReadShareGroupStateResponseStateBatch.firstOffset}.
   */
  firstOffset: bigint;
  /**
   * The offset at which the range ends, inclusive. It equals `firstOffset` for a single record.
   *
   * Type int64, versions 0+.
   * See {@linkcode ReadShareGroupStateResponseStateBatch.lastOffset}.
   */
  lastOffset: bigint;
  /**
   * 0 if the records are available for delivery, 2 if they are acknowledged, 3 if they are being
   * archived to a dead-letter queue (KIP-1191), and 4 if they are archived and will not be
   * delivered again. The acquired state, 1, is not stored.
   *
   * Type int8, versions 0+.
   * See {@linkcode ReadShareGroupStateResponseStateBatch.deliveryState}.
   */
  deliveryState: number;
  /**
   * How many delivery attempts have been made for these records. The leader archives a record that
   * reaches `group.share.delivery.count.limit`, or the group's own limit, without being accepted.
   *
   * Type int16, versions 0+.
   * See {@linkcode ReadShareGroupStateResponseStateBatch.deliveryCount}.
   */
  deliveryCount: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ReadShareGroupStateResponse, versions 0. */
export interface ReadShareGroupStateResponsePartitionResult {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.Partition
   */
  partition: number;
  /**
   * 0 if the state was read. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), NOT_COORDINATOR (16),
   * FENCED_LEADER_EPOCH (74), and INVALID_REQUEST (42) if the state has not been initialized.
   *
   * Type int16, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The epoch with which the state was last initialized. The leader repeats it in
   * WriteShareGroupState, so that writes from before a reset can be rejected.
   *
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.StateEpoch
   */
  stateEpoch: number;
  /**
   * The share-partition start offset, before which no record is delivered any more. With -1, the
   * leader chooses it by the group's `share.auto.offset.reset` config.
   *
   * Type int64, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.StartOffset
   */
  startOffset: bigint;
  /**
   * The stored states of ranges of records from `startOffset` on. Records that no range covers are
   * available and have no recorded delivery attempts.
   *
   * Type []StateBatch, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.StateBatches
   */
  stateBatches: readonly ReadShareGroupStateResponseStateBatch[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateResponsePartitionResult. Omitted fields get their default value.
 */
export interface ReadShareGroupStateResponsePartitionResultInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ReadShareGroupStateResponsePartitionResult.partition}.
   */
  partition: number;
  /**
   * 0 if the state was read. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), NOT_COORDINATOR (16),
   * FENCED_LEADER_EPOCH (74), and INVALID_REQUEST (42) if the state has not been initialized.
   *
   * Type int16, versions 0+.
   * See {@linkcode ReadShareGroupStateResponsePartitionResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ReadShareGroupStateResponsePartitionResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The epoch with which the state was last initialized. The leader repeats it in
   * WriteShareGroupState, so that writes from before a reset can be rejected.
   *
   * Type int32, versions 0+.
   * See {@linkcode ReadShareGroupStateResponsePartitionResult.stateEpoch}.
   */
  stateEpoch: number;
  /**
   * The share-partition start offset, before which no record is delivered any more. With -1, the
   * leader chooses it by the group's `share.auto.offset.reset` config.
   *
   * Type int64, versions 0+.
   * See {@linkcode ReadShareGroupStateResponsePartitionResult.startOffset}.
   */
  startOffset: bigint;
  /**
   * The stored states of ranges of records from `startOffset` on. Records that no range covers are
   * available and have no recorded delivery attempts.
   *
   * Type []StateBatch, versions 0+.
   * See {@linkcode ReadShareGroupStateResponsePartitionResult.stateBatches}.
   */
  stateBatches: readonly ReadShareGroupStateResponseStateBatchInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ReadShareGroupStateResponse, versions 0. */
export interface ReadShareGroupStateResponseReadStateResult {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json ReadStateResult.TopicId
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResult, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json ReadStateResult.Partitions
   */
  partitions: readonly ReadShareGroupStateResponsePartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateResponseReadStateResult. Omitted fields get their default value.
 */
export interface ReadShareGroupStateResponseReadStateResultInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ReadShareGroupStateResponseReadStateResult.topicId}.
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResult, versions 0+.
   * See {@linkcode ReadShareGroupStateResponseReadStateResult.partitions}.
   */
  partitions: readonly ReadShareGroupStateResponsePartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the start offset and the stored record states of each partition. After NOT_COORDINATOR
 * (16) or COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * A response with API key 84. Versions: 0. Flexible versions: 0+.
 */
export interface ReadShareGroupStateResponse {
  /**
   * The outcome for each requested topic. It is empty if the request had an empty group ID, no
   * topics, or a topic without partitions.
   *
   * Type []ReadStateResult, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json Results
   */
  results: readonly ReadShareGroupStateResponseReadStateResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the start offset and the stored record states of each partition. After NOT_COORDINATOR
 * (16) or COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * The input for encoding ReadShareGroupStateResponse. Omitted fields get their default value.
 */
export interface ReadShareGroupStateResponseInit {
  /**
   * The outcome for each requested topic. It is empty if the request had an empty group ID, no
   * topics, or a topic without partitions.
   *
   * Type []ReadStateResult, versions 0+.
   * See {@linkcode ReadShareGroupStateResponse.results}.
   */
  results: readonly ReadShareGroupStateResponseReadStateResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readReadShareGroupStateResponseStateBatchList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateResponseStateBatch[] {
  const list = allocateList<ReadShareGroupStateResponseStateBatch>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateResponseStateBatch = {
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

function readReadShareGroupStateResponsePartitionResultList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateResponsePartitionResult[] {
  const list = allocateList<ReadShareGroupStateResponsePartitionResult>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateResponsePartitionResult = {
      partition: readInt32(r, "partition"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
      stateEpoch: readInt32(r, "stateEpoch"),
      startOffset: readInt64(r, "startOffset"),
      stateBatches: readReadShareGroupStateResponseStateBatchList(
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

function readReadShareGroupStateResponseReadStateResultList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateResponseReadStateResult[] {
  const list = allocateList<ReadShareGroupStateResponseReadStateResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateResponseReadStateResult = {
      topicId: readUuid(r, "topicId"),
      partitions: readReadShareGroupStateResponsePartitionResultList(
        r,
        readCount(r, "partitions", COMPACT, 21),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readReadShareGroupStateResponse(r: Reader): ReadShareGroupStateResponse {
  const m: ReadShareGroupStateResponse = {
    results: readReadShareGroupStateResponseReadStateResultList(
      r,
      readCount(r, "results", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeReadShareGroupStateResponseStateBatchList(
  w: Writer,
  list: readonly ReadShareGroupStateResponseStateBatchInit[] | null,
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

function writeReadShareGroupStateResponsePartitionResultList(
  w: Writer,
  list: readonly ReadShareGroupStateResponsePartitionResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partition,
      errorCode = 0,
      errorMessage = null,
      stateEpoch,
      startOffset,
      stateBatches,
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
    p = putInt32(w, p, "partition", partition);
    putInt16(w, p, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    p = w.reserve(12);
    p = putInt32(w, p, "stateEpoch", stateEpoch);
    putInt64(w, p, "startOffset", startOffset);
    writeReadShareGroupStateResponseStateBatchList(
      w,
      stateBatches,
      writeCount(w, "stateBatches", stateBatches, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeReadShareGroupStateResponseReadStateResultList(
  w: Writer,
  list: readonly ReadShareGroupStateResponseReadStateResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeReadShareGroupStateResponsePartitionResultList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeReadShareGroupStateResponse(w: Writer, m: ReadShareGroupStateResponseInit): void {
  const { results, unknownTaggedFields } = m;
  writeReadShareGroupStateResponseReadStateResultList(
    w,
    results,
    writeCount(w, "results", results, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The ReadShareGroupState API for clients: encodes requests and decodes responses.
 *
 * A partition leader sends this to a share coordinator to load a share group's delivery state
 * before it serves ShareFetch for the partition (KIP-932). The coordinator also records the
 * leader's epoch, which fences earlier leaders. It requires `CLUSTER_ACTION` on the cluster.
 *
 * Returns the start offset and the stored record states of each partition. After NOT_COORDINATOR
 * (16) or COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * See {@linkcode ReadShareGroupStateRequest} and {@linkcode ReadShareGroupStateResponse} for the fields.
 */
export const ReadShareGroupState: Api<
  ReadShareGroupStateRequestInit,
  ReadShareGroupStateResponse
> = {
  name: "ReadShareGroupState",
  key: 84,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  requestFields: {
    groupId: true,
    topics: [{
      topicId: true,
      partitions: [{
        partition: true,
        leaderEpoch: true,
      }],
    }],
  },
  encodeRequest: encodeReadShareGroupStateRequest,
  decodeResponse: decodeReadShareGroupStateResponse,
  requestWriter: [encodeReadShareGroupStateRequest, 0, 0, writeReadShareGroupStateRequest],
  responseReader: [decodeReadShareGroupStateResponse, 0, 0, readReadShareGroupStateResponse],
};

/** The ReadShareGroupState API for servers: decodes requests and encodes responses. */
export const ReadShareGroupStateServer: ServerApi<
  ReadShareGroupStateRequest,
  ReadShareGroupStateResponseInit
> = {
  name: "ReadShareGroupState",
  key: 84,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeReadShareGroupStateRequest,
  encodeResponse: encodeReadShareGroupStateResponse,
  responseWriter: [encodeReadShareGroupStateResponse, 0, 0, writeReadShareGroupStateResponse],
  requestReader: [decodeReadShareGroupStateRequest, 0, 0, readReadShareGroupStateRequest],
};

const readShareGroupStateRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
  ],
};

const readShareGroupStateRequestReadStateDataShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateRequestPartitionDataShape,
      required: true,
    },
  ],
};

/** Describes ReadShareGroupStateRequest for `formatJson` and `parseJson`. */
export const readShareGroupStateRequestShape: Shape<ReadShareGroupStateRequest> = {
  name: "ReadShareGroupStateRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], required: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateRequestReadStateDataShape,
      required: true,
    },
  ],
};

const readShareGroupStateResponseStateBatchShape: StructShape = {
  fields: [
    { name: "firstOffset", type: "int64", versions: [0, 32767] },
    { name: "lastOffset", type: "int64", versions: [0, 32767] },
    { name: "deliveryState", type: "int8", versions: [0, 32767] },
    { name: "deliveryCount", type: "int16", versions: [0, 32767] },
  ],
};

const readShareGroupStateResponsePartitionResultShape: StructShape = {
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
    { name: "stateEpoch", type: "int32", versions: [0, 32767] },
    { name: "startOffset", type: "int64", versions: [0, 32767] },
    {
      name: "stateBatches",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateResponseStateBatchShape,
    },
  ],
};

const readShareGroupStateResponseReadStateResultShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateResponsePartitionResultShape,
    },
  ],
};

/** Describes ReadShareGroupStateResponse for `formatJson` and `parseJson`. */
export const readShareGroupStateResponseShape: Shape<ReadShareGroupStateResponse> = {
  name: "ReadShareGroupStateResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateResponseReadStateResultShape,
    },
  ],
};
