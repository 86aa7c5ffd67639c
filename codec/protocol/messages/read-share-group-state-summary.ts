// Generated from schemas/clients/ReadShareGroupStateSummary{Request,Response}.json. Do not edit.

/**
 * The ReadShareGroupStateSummary API (key 87), versions 0-1.
 *
 * A group coordinator sends this to a share coordinator to get a share group's start offsets for
 * DescribeShareGroupOffsets (KIP-932). Unlike ReadShareGroupState, it returns no record states
 * and does not fence partition leaders. It requires `CLUSTER_ACTION` on the cluster.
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
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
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
 * Decodes a ReadShareGroupStateSummaryRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeReadShareGroupStateSummaryRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ReadShareGroupStateSummaryRequest {
  return runDecode(
    "ReadShareGroupStateSummaryRequest",
    0,
    1,
    readReadShareGroupStateSummaryRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ReadShareGroupStateSummaryRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeReadShareGroupStateSummaryRequest(
  message: ReadShareGroupStateSummaryRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ReadShareGroupStateSummaryRequest",
    0,
    1,
    writeReadShareGroupStateSummaryRequest,
    message,
    version,
  );
}

/** The codec of ReadShareGroupStateSummaryRequest, for registries and tracing. */
export const ReadShareGroupStateSummaryRequestCodec: MessageCodec<
  ReadShareGroupStateSummaryRequest,
  ReadShareGroupStateSummaryRequestInit
> = {
  name: "ReadShareGroupStateSummaryRequest",
  type: "request",
  module: "clients",
  apiKey: 87,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeReadShareGroupStateSummaryRequest,
  encode: encodeReadShareGroupStateSummaryRequest,
};

/** A struct in ReadShareGroupStateSummaryRequest, versions 0-1. */
export interface ReadShareGroupStateSummaryRequestPartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryRequest.json PartitionData.Partition
   */
  partition: number;
  /**
   * A leader epoch of the partition, which Kafka's share coordinator neither checks nor stores for
   * this request.
   *
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryRequest.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateSummaryRequestPartitionData. Omitted fields get their default value.
 */
export interface ReadShareGroupStateSummaryRequestPartitionDataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryRequestPartitionData.partition}.
   */
  partition: number;
  /**
   * A leader epoch of the partition, which Kafka's share coordinator neither checks nor stores for
   * this request.
   *
   * Type int32, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryRequestPartitionData.leaderEpoch}.
   */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ReadShareGroupStateSummaryRequest, versions 0-1. */
export interface ReadShareGroupStateSummaryRequestReadStateSummaryData {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryRequest.json ReadStateSummaryData.TopicId
   */
  topicId: string;
  /**
   * The partitions of this topic to summarize. One for which the group has no state is not an
   * error, and returns start offset -1.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryRequest.json ReadStateSummaryData.Partitions
   */
  partitions: readonly ReadShareGroupStateSummaryRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateSummaryRequestReadStateSummaryData. Omitted fields get their default value.
 */
export interface ReadShareGroupStateSummaryRequestReadStateSummaryDataInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryRequestReadStateSummaryData.topicId}.
   */
  topicId: string;
  /**
   * The partitions of this topic to summarize. One for which the group has no state is not an
   * error, and returns start offset -1.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryRequestReadStateSummaryData.partitions}.
   */
  partitions: readonly ReadShareGroupStateSummaryRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A group coordinator sends this to a share coordinator to get a share group's start offsets for
 * DescribeShareGroupOffsets (KIP-932). Unlike ReadShareGroupState, it returns no record states
 * and does not fence partition leaders. It requires `CLUSTER_ACTION` on the cluster.
 *
 * A request with API key 87. Versions: 0-1. Flexible versions: 0+.
 */
export interface ReadShareGroupStateSummaryRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryRequest.json GroupId
   */
  groupId: string;
  /**
   * The partitions to summarize, grouped by topic ID. The receiver must be the share coordinator of
   * each one.
   *
   * Type []ReadStateSummaryData, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryRequest.json Topics
   */
  topics: readonly ReadShareGroupStateSummaryRequestReadStateSummaryData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A group coordinator sends this to a share coordinator to get a share group's start offsets for
 * DescribeShareGroupOffsets (KIP-932). Unlike ReadShareGroupState, it returns no record states
 * and does not fence partition leaders. It requires `CLUSTER_ACTION` on the cluster.
 *
 * The input for encoding ReadShareGroupStateSummaryRequest. Omitted fields get their default value.
 */
export interface ReadShareGroupStateSummaryRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryRequest.groupId}.
   */
  groupId: string;
  /**
   * The partitions to summarize, grouped by topic ID. The receiver must be the share coordinator of
   * each one.
   *
   * Type []ReadStateSummaryData, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryRequest.topics}.
   */
  topics: readonly ReadShareGroupStateSummaryRequestReadStateSummaryDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readReadShareGroupStateSummaryRequestPartitionDataList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateSummaryRequestPartitionData[] {
  const list = allocateList<ReadShareGroupStateSummaryRequestPartitionData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateSummaryRequestPartitionData = {
      partition: readInt32(r, "partition"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readReadShareGroupStateSummaryRequestReadStateSummaryDataList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateSummaryRequestReadStateSummaryData[] {
  const list = allocateList<ReadShareGroupStateSummaryRequestReadStateSummaryData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateSummaryRequestReadStateSummaryData = {
      topicId: readUuid(r, "topicId"),
      partitions: readReadShareGroupStateSummaryRequestPartitionDataList(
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

function readReadShareGroupStateSummaryRequest(r: Reader): ReadShareGroupStateSummaryRequest {
  const m: ReadShareGroupStateSummaryRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    topics: readReadShareGroupStateSummaryRequestReadStateSummaryDataList(
      r,
      readCount(r, "topics", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeReadShareGroupStateSummaryRequestPartitionDataList(
  w: Writer,
  list: readonly ReadShareGroupStateSummaryRequestPartitionDataInit[] | null,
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

function writeReadShareGroupStateSummaryRequestReadStateSummaryDataList(
  w: Writer,
  list: readonly ReadShareGroupStateSummaryRequestReadStateSummaryDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeReadShareGroupStateSummaryRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeReadShareGroupStateSummaryRequest(
  w: Writer,
  m: ReadShareGroupStateSummaryRequestInit,
): void {
  const { groupId, topics, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, COMPACT);
  writeReadShareGroupStateSummaryRequestReadStateSummaryDataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ReadShareGroupStateSummaryResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeReadShareGroupStateSummaryResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ReadShareGroupStateSummaryResponse {
  return runDecode(
    "ReadShareGroupStateSummaryResponse",
    0,
    1,
    readReadShareGroupStateSummaryResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ReadShareGroupStateSummaryResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeReadShareGroupStateSummaryResponse(
  message: ReadShareGroupStateSummaryResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ReadShareGroupStateSummaryResponse",
    0,
    1,
    writeReadShareGroupStateSummaryResponse,
    message,
    version,
  );
}

/** The codec of ReadShareGroupStateSummaryResponse, for registries and tracing. */
export const ReadShareGroupStateSummaryResponseCodec: MessageCodec<
  ReadShareGroupStateSummaryResponse,
  ReadShareGroupStateSummaryResponseInit
> = {
  name: "ReadShareGroupStateSummaryResponse",
  type: "response",
  module: "clients",
  apiKey: 87,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeReadShareGroupStateSummaryResponse,
  encode: encodeReadShareGroupStateSummaryResponse,
};

/** A struct in ReadShareGroupStateSummaryResponse, versions 0-1. */
export interface ReadShareGroupStateSummaryResponsePartitionResult {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.Partition
   */
  partition: number;
  /**
   * 0 on success, even if the group has no state for the partition. Errors include
   * UNKNOWN_TOPIC_OR_PARTITION (3), NOT_COORDINATOR (16) and CLUSTER_AUTHORIZATION_FAILED (31).
   *
   * Type int16, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The epoch with which the state was last initialized, or 0 if the group has no state for the
   * partition.
   *
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.StateEpoch
   */
  stateEpoch: number;
  /**
   * The partition leader epoch that is stored with the state, which can be older than the current
   * one. It is 0 if the group has no state for the partition.
   *
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The share-partition start offset, before which no record is delivered any more. It is -1 if
   * there is no state or no offset has been stored yet.
   *
   * Type int64, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.StartOffset
   */
  startOffset: bigint;
  /**
   * How many offsets from `startOffset` on are already acknowledged or archived, and so do not
   * count as lag (KIP-1226). It is -1 if it is not known.
   *
   * Type int32, versions 1+, default -1, ignorable.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.DeliveryCompleteCount
   */
  deliveryCompleteCount: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateSummaryResponsePartitionResult. Omitted fields get their default value.
 */
export interface ReadShareGroupStateSummaryResponsePartitionResultInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.partition}.
   */
  partition: number;
  /**
   * 0 on success, even if the group has no state for the partition. Errors include
   * UNKNOWN_TOPIC_OR_PARTITION (3), NOT_COORDINATOR (16) and CLUSTER_AUTHORIZATION_FAILED (31).
   *
   * Type int16, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The epoch with which the state was last initialized, or 0 if the group has no state for the
   * partition.
   *
   * Type int32, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.stateEpoch}.
   */
  stateEpoch: number;
  /**
   * The partition leader epoch that is stored with the state, which can be older than the current
   * one. It is 0 if the group has no state for the partition.
   *
   * Type int32, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * The share-partition start offset, before which no record is delivered any more. It is -1 if
   * there is no state or no offset has been stored yet.
   *
   * Type int64, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.startOffset}.
   */
  startOffset: bigint;
  /**
   * How many offsets from `startOffset` on are already acknowledged or archived, and so do not
   * count as lag (KIP-1226). It is -1 if it is not known.
   *
   * Type int32, versions 1+, default -1, ignorable.
   * See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.deliveryCompleteCount}.
   */
  deliveryCompleteCount?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ReadShareGroupStateSummaryResponse, versions 0-1. */
export interface ReadShareGroupStateSummaryResponseReadStateSummaryResult {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json ReadStateSummaryResult.TopicId
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResult, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json ReadStateSummaryResult.Partitions
   */
  partitions: readonly ReadShareGroupStateSummaryResponsePartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateSummaryResponseReadStateSummaryResult. Omitted fields get their default value.
 */
export interface ReadShareGroupStateSummaryResponseReadStateSummaryResultInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryResponseReadStateSummaryResult.topicId}.
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResult, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryResponseReadStateSummaryResult.partitions}.
   */
  partitions: readonly ReadShareGroupStateSummaryResponsePartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the start offset and epochs of each partition and, from version 1, the count needed to
 * compute lag (KIP-1226). After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), the
 * sender finds the share coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), it
 * retries.
 *
 * A response with API key 87. Versions: 0-1. Flexible versions: 0+.
 */
export interface ReadShareGroupStateSummaryResponse {
  /**
   * The outcome for each requested topic. It is empty if the request had an empty group ID, no
   * topics, or a topic without partitions.
   *
   * Type []ReadStateSummaryResult, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json Results
   */
  results: readonly ReadShareGroupStateSummaryResponseReadStateSummaryResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the start offset and epochs of each partition and, from version 1, the count needed to
 * compute lag (KIP-1226). After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), the
 * sender finds the share coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), it
 * retries.
 *
 * The input for encoding ReadShareGroupStateSummaryResponse. Omitted fields get their default value.
 */
export interface ReadShareGroupStateSummaryResponseInit {
  /**
   * The outcome for each requested topic. It is empty if the request had an empty group ID, no
   * topics, or a topic without partitions.
   *
   * Type []ReadStateSummaryResult, versions 0+.
   * See {@linkcode ReadShareGroupStateSummaryResponse.results}.
   */
  results: readonly ReadShareGroupStateSummaryResponseReadStateSummaryResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readReadShareGroupStateSummaryResponsePartitionResultList(
  r: Reader,
  n: number,
  version: number,
): readonly ReadShareGroupStateSummaryResponsePartitionResult[] {
  const list = allocateList<ReadShareGroupStateSummaryResponsePartitionResult>(r, n, 88);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateSummaryResponsePartitionResult = {
      partition: readInt32(r, "partition"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
      stateEpoch: readInt32(r, "stateEpoch"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      startOffset: readInt64(r, "startOffset"),
      deliveryCompleteCount: version >= 1 ? readInt32(r, "deliveryCompleteCount") : -1,
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readReadShareGroupStateSummaryResponseReadStateSummaryResultList(
  r: Reader,
  n: number,
  version: number,
): readonly ReadShareGroupStateSummaryResponseReadStateSummaryResult[] {
  const list = allocateList<ReadShareGroupStateSummaryResponseReadStateSummaryResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateSummaryResponseReadStateSummaryResult = {
      topicId: readUuid(r, "topicId"),
      partitions: readReadShareGroupStateSummaryResponsePartitionResultList(
        r,
        readCount(r, "partitions", COMPACT, version >= 1 ? 28 : 24),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readReadShareGroupStateSummaryResponse(
  r: Reader,
  version: number,
): ReadShareGroupStateSummaryResponse {
  const m: ReadShareGroupStateSummaryResponse = {
    results: readReadShareGroupStateSummaryResponseReadStateSummaryResultList(
      r,
      readCount(r, "results", COMPACT, 18),
      version,
    ),
  };
  readTags(r, m);
  return m;
}

function writeReadShareGroupStateSummaryResponsePartitionResultList(
  w: Writer,
  list: readonly ReadShareGroupStateSummaryResponsePartitionResultInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partition,
      errorCode = 0,
      errorMessage = null,
      stateEpoch,
      leaderEpoch,
      startOffset,
      deliveryCompleteCount = -1,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    if (raw.DeliveryCompleteCount !== undefined || raw.delivery_complete_count !== undefined) {
      checkSpelling(w, m, "deliveryCompleteCount");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "partition", partition);
    putInt16(w, p, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    p = w.reserve(20);
    p = putInt32(w, p, "stateEpoch", stateEpoch);
    p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    p = putInt64(w, p, "startOffset", startOffset);
    if (version >= 1) p = putInt32(w, p, "deliveryCompleteCount", deliveryCompleteCount);
    w.position = p;
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeReadShareGroupStateSummaryResponseReadStateSummaryResultList(
  w: Writer,
  list: readonly ReadShareGroupStateSummaryResponseReadStateSummaryResultInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeReadShareGroupStateSummaryResponsePartitionResultList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeReadShareGroupStateSummaryResponse(
  w: Writer,
  m: ReadShareGroupStateSummaryResponseInit,
  version: number,
): void {
  const { results, unknownTaggedFields } = m;
  writeReadShareGroupStateSummaryResponseReadStateSummaryResultList(
    w,
    results,
    writeCount(w, "results", results, COMPACT),
    version,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The ReadShareGroupStateSummary API for clients: encodes requests and decodes responses.
 *
 * A group coordinator sends this to a share coordinator to get a share group's start offsets for
 * DescribeShareGroupOffsets (KIP-932). Unlike ReadShareGroupState, it returns no record states
 * and does not fence partition leaders. It requires `CLUSTER_ACTION` on the cluster.
 *
 * Returns the start offset and epochs of each partition and, from version 1, the count needed to
 * compute lag (KIP-1226). After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), the
 * sender finds the share coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), it
 * retries.
 *
 * See {@linkcode ReadShareGroupStateSummaryRequest} and {@linkcode ReadShareGroupStateSummaryResponse} for the fields.
 */
export const ReadShareGroupStateSummary: Api<
  ReadShareGroupStateSummaryRequestInit,
  ReadShareGroupStateSummaryResponse
> = {
  name: "ReadShareGroupStateSummary",
  key: 87,
  minVersion: 0,
  maxVersion: 1,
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
  encodeRequest: encodeReadShareGroupStateSummaryRequest,
  decodeResponse: decodeReadShareGroupStateSummaryResponse,
  requestWriter: [
    encodeReadShareGroupStateSummaryRequest,
    0,
    1,
    writeReadShareGroupStateSummaryRequest,
  ],
  responseReader: [
    decodeReadShareGroupStateSummaryResponse,
    0,
    1,
    readReadShareGroupStateSummaryResponse,
  ],
};

/** The ReadShareGroupStateSummary API for servers: decodes requests and encodes responses. */
export const ReadShareGroupStateSummaryServer: ServerApi<
  ReadShareGroupStateSummaryRequest,
  ReadShareGroupStateSummaryResponseInit
> = {
  name: "ReadShareGroupStateSummary",
  key: 87,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeReadShareGroupStateSummaryRequest,
  encodeResponse: encodeReadShareGroupStateSummaryResponse,
  responseWriter: [
    encodeReadShareGroupStateSummaryResponse,
    0,
    1,
    writeReadShareGroupStateSummaryResponse,
  ],
  requestReader: [
    decodeReadShareGroupStateSummaryRequest,
    0,
    1,
    readReadShareGroupStateSummaryRequest,
  ],
};

const readShareGroupStateSummaryRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
  ],
};

const readShareGroupStateSummaryRequestReadStateSummaryDataShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateSummaryRequestPartitionDataShape,
      required: true,
    },
  ],
};

/** Describes ReadShareGroupStateSummaryRequest for `formatJson` and `parseJson`. */
export const readShareGroupStateSummaryRequestShape: Shape<ReadShareGroupStateSummaryRequest> = {
  name: "ReadShareGroupStateSummaryRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], required: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateSummaryRequestReadStateSummaryDataShape,
      required: true,
    },
  ],
};

const readShareGroupStateSummaryResponsePartitionResultShape: StructShape = {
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
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
    { name: "startOffset", type: "int64", versions: [0, 32767] },
    {
      name: "deliveryCompleteCount",
      type: "int32",
      versions: [1, 32767],
      default: -1,
      ignorable: true,
    },
  ],
};

const readShareGroupStateSummaryResponseReadStateSummaryResultShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateSummaryResponsePartitionResultShape,
    },
  ],
};

/** Describes ReadShareGroupStateSummaryResponse for `formatJson` and `parseJson`. */
export const readShareGroupStateSummaryResponseShape: Shape<ReadShareGroupStateSummaryResponse> = {
  name: "ReadShareGroupStateSummaryResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateSummaryResponseReadStateSummaryResultShape,
    },
  ],
};
