// Generated from schemas/clients/ListOffsets{Request,Response}.json. Do not edit.

/**
 * The ListOffsets API (key 2), versions 0-11.
 *
 * A client sends this to the leader of each partition to find its earliest offset, its latest
 * offset, or the first offset at or after a time (KIP-79). Consumers use it to seek and to apply
 * `auto.offset.reset`. Kafka 4 removed version 0.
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
  EMPTY,
  type InvalidText,
  isEmptyList,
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
  readInt8,
  readList,
  readString,
  readTags,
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
  writeInt8,
  writeList,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ListOffsetsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 11.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeListOffsetsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListOffsetsRequest {
  return runDecode("ListOffsetsRequest", 0, 11, readListOffsetsRequest, body, version, options);
}

/**
 * Encodes a ListOffsetsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 11.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeListOffsetsRequest(message: ListOffsetsRequestInit, version: number): Bytes {
  return runEncode("ListOffsetsRequest", 0, 11, writeListOffsetsRequest, message, version);
}

/** The codec of ListOffsetsRequest, for registries and tracing. */
export const ListOffsetsRequestCodec: MessageCodec<ListOffsetsRequest, ListOffsetsRequestInit> = {
  name: "ListOffsetsRequest",
  type: "request",
  module: "clients",
  apiKey: 2,
  minVersion: 0,
  maxVersion: 11,
  flexibleFrom: 6,
  decode: decodeListOffsetsRequest,
  encode: encodeListOffsetsRequest,
};

/** A struct in ListOffsetsRequest, versions 0-11. */
export interface ListOffsetsRequestPartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ListOffsetsRequest.json ListOffsetsPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The leader epoch in the sender's metadata, or -1 to skip the check (KIP-320). An epoch older
   * than the broker's fails with FENCED_LEADER_EPOCH (74), and a newer one with
   * UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int32, versions 4+, default -1, ignorable.
   *
   * @generated from ListOffsetsRequest.json ListOffsetsPartition.CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * A time in milliseconds since the Unix epoch, to find the first record at or after it, or an
   * `OffsetSpec`: LATEST (-1), EARLIEST (-2), MAX_TIMESTAMP (-3, from version 7), EARLIEST_LOCAL
   * (-4, from 8), LATEST_TIERED (-5, from 9) or EARLIEST_PENDING_UPLOAD (-6, from 11).
   *
   * Type int64, versions 0+.
   *
   * @generated from ListOffsetsRequest.json ListOffsetsPartition.Timestamp
   */
  timestamp: bigint;
  /**
   * How many entries `oldStyleOffsets` may have at most. Later versions always return a single
   * offset.
   *
   * Type int32, versions 0, default 1.
   *
   * @generated from ListOffsetsRequest.json ListOffsetsPartition.MaxNumOffsets
   */
  maxNumOffsets: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListOffsetsRequestPartition. Omitted fields get their default value.
 */
export interface ListOffsetsRequestPartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ListOffsetsRequestPartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The leader epoch in the sender's metadata, or -1 to skip the check (KIP-320). An epoch older
   * than the broker's fails with FENCED_LEADER_EPOCH (74), and a newer one with
   * UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int32, versions 4+, default -1, ignorable.
   * See {@linkcode ListOffsetsRequestPartition.currentLeaderEpoch}.
   */
  currentLeaderEpoch?: number | undefined;
  /**
   * A time in milliseconds since the Unix epoch, to find the first record at or after it, or an
   * `OffsetSpec`: LATEST (-1), EARLIEST (-2), MAX_TIMESTAMP (-3, from version 7), EARLIEST_LOCAL
   * (-4, from 8), LATEST_TIERED (-5, from 9) or EARLIEST_PENDING_UPLOAD (-6, from 11).
   *
   * Type int64, versions 0+.
   * See {@linkcode ListOffsetsRequestPartition.timestamp}.
   */
  timestamp: bigint;
  /**
   * How many entries `oldStyleOffsets` may have at most. Later versions always return a single
   * offset.
   *
   * Type int32, versions 0, default 1.
   * See {@linkcode ListOffsetsRequestPartition.maxNumOffsets}.
   */
  maxNumOffsets?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ListOffsetsRequest, versions 0-11. */
export interface ListOffsetsRequestTopic {
  /**
   * The topic to search. If it does not exist, its partitions fail with UNKNOWN_TOPIC_OR_PARTITION
   * (3).
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ListOffsetsRequest.json ListOffsetsTopic.Name
   */
  name: string;
  /**
   * One lookup for each partition. A partition that is listed twice fails with INVALID_REQUEST
   * (42), so finding both ends of a log takes two requests.
   *
   * Type []ListOffsetsPartition, versions 0+.
   *
   * @generated from ListOffsetsRequest.json ListOffsetsTopic.Partitions
   */
  partitions: readonly ListOffsetsRequestPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding ListOffsetsRequestTopic. Omitted fields get their default value. */
export interface ListOffsetsRequestTopicInit {
  /**
   * The topic to search. If it does not exist, its partitions fail with UNKNOWN_TOPIC_OR_PARTITION
   * (3).
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode ListOffsetsRequestTopic.name}.
   */
  name: string;
  /**
   * One lookup for each partition. A partition that is listed twice fails with INVALID_REQUEST
   * (42), so finding both ends of a log takes two requests.
   *
   * Type []ListOffsetsPartition, versions 0+.
   * See {@linkcode ListOffsetsRequestTopic.partitions}.
   */
  partitions: readonly ListOffsetsRequestPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A client sends this to the leader of each partition to find its earliest offset, its latest
 * offset, or the first offset at or after a time (KIP-79). Consumers use it to seek and to apply
 * `auto.offset.reset`. Kafka 4 removed version 0.
 *
 * A request with API key 2. Versions: 0-11. Flexible versions: 6+.
 */
export interface ListOffsetsRequest {
  /**
   * -1 for a client, or the node ID of a follower. Only -1 limits the result according to
   * `isolationLevel`, so 0 is wrong for a client. -2 is for debugging, and lets a follower respond
   * too.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from ListOffsetsRequest.json ReplicaId
   */
  replicaId: number;
  /**
   * An `IsolationLevel`, which determines where the log ends for this lookup: at the high watermark
   * with READ_UNCOMMITTED (0), and at the last stable offset with READ_COMMITTED (1).
   *
   * Type int8, versions 2+.
   *
   * @generated from ListOffsetsRequest.json IsolationLevel
   */
  isolationLevel: number;
  /**
   * The lookups to perform, grouped by topic. Each requires DESCRIBE permission on its topic.
   *
   * Type []ListOffsetsTopic, versions 0+.
   *
   * @generated from ListOffsetsRequest.json Topics
   */
  topics: readonly ListOffsetsRequestTopic[];
  /**
   * How long the broker waits for lookups in tiered storage, in milliseconds (KIP-1075). With 0 or
   * less, it uses `remote.list.offsets.request.timeout.ms`. Local lookups ignore it.
   *
   * Type int32, versions 10+, ignorable.
   *
   * @generated from ListOffsetsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A client sends this to the leader of each partition to find its earliest offset, its latest
 * offset, or the first offset at or after a time (KIP-79). Consumers use it to seek and to apply
 * `auto.offset.reset`. Kafka 4 removed version 0.
 *
 * The input for encoding ListOffsetsRequest. Omitted fields get their default value.
 */
export interface ListOffsetsRequestInit {
  /**
   * -1 for a client, or the node ID of a follower. Only -1 limits the result according to
   * `isolationLevel`, so 0 is wrong for a client. -2 is for debugging, and lets a follower respond
   * too.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode ListOffsetsRequest.replicaId}. Default: -1.
   */
  replicaId?: number | undefined;
  /**
   * An `IsolationLevel`, which determines where the log ends for this lookup: at the high watermark
   * with READ_UNCOMMITTED (0), and at the last stable offset with READ_COMMITTED (1).
   *
   * Type int8, versions 2+.
   * See {@linkcode ListOffsetsRequest.isolationLevel}.
   */
  isolationLevel?: number | undefined;
  /**
   * The lookups to perform, grouped by topic. Each requires DESCRIBE permission on its topic.
   *
   * Type []ListOffsetsTopic, versions 0+.
   * See {@linkcode ListOffsetsRequest.topics}.
   */
  topics: readonly ListOffsetsRequestTopicInit[];
  /**
   * How long the broker waits for lookups in tiered storage, in milliseconds (KIP-1075). With 0 or
   * less, it uses `remote.list.offsets.request.timeout.ms`. Local lookups ignore it.
   *
   * Type int32, versions 10+, ignorable.
   * See {@linkcode ListOffsetsRequest.timeoutMs}.
   */
  timeoutMs?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListOffsetsRequestPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly ListOffsetsRequestPartition[] {
  const flexible = version >= 6;
  const list = allocateList<ListOffsetsRequestPartition>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListOffsetsRequestPartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      currentLeaderEpoch: version >= 4 ? readInt32(r, "currentLeaderEpoch") : -1,
      timestamp: readInt64(r, "timestamp"),
      maxNumOffsets: version >= 1 ? 1 : readInt32(r, "maxNumOffsets"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readListOffsetsRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly ListOffsetsRequestTopic[] {
  const flexible = version >= 6;
  const list = allocateList<ListOffsetsRequestTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListOffsetsRequestTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readListOffsetsRequestPartitionList(
        r,
        readCount(
          r,
          "partitions",
          flexible,
          version >= 6 ? 17 : version >= 4 ? 16 : version >= 1 ? 12 : 16,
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

function readListOffsetsRequest(r: Reader, version: number): ListOffsetsRequest {
  const flexible = version >= 6;
  const m: ListOffsetsRequest = {
    replicaId: readInt32(r, "replicaId"),
    isolationLevel: version >= 2 ? readInt8(r, "isolationLevel") : 0,
    topics: readListOffsetsRequestTopicList(
      r,
      readCount(r, "topics", flexible, version >= 6 ? 3 : 6),
      version,
    ),
    timeoutMs: version >= 10 ? readInt32(r, "timeoutMs") : 0,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeListOffsetsRequestPartitionList(
  w: Writer,
  list: readonly ListOffsetsRequestPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      currentLeaderEpoch = -1,
      timestamp,
      maxNumOffsets = 1,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.CurrentLeaderEpoch !== undefined || raw.current_leader_epoch !== undefined) {
      checkSpelling(w, m, "currentLeaderEpoch");
    }
    if (raw.MaxNumOffsets !== undefined || raw.max_num_offsets !== undefined) {
      checkSpelling(w, m, "maxNumOffsets");
    }
    let p = w.reserve(20);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    if (version >= 4) p = putInt32(w, p, "currentLeaderEpoch", currentLeaderEpoch);
    p = putInt64(w, p, "timestamp", timestamp);
    if (version >= 1) requireDefault(w, "maxNumOffsets", maxNumOffsets === 1, "0");
    else p = putInt32(w, p, "maxNumOffsets", maxNumOffsets);
    w.position = p;
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeListOffsetsRequestTopicList(
  w: Writer,
  list: readonly ListOffsetsRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeListOffsetsRequestPartitionList(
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

function writeListOffsetsRequest(w: Writer, m: ListOffsetsRequestInit, version: number): void {
  const flexible = version >= 6;
  const { replicaId = -1, isolationLevel = 0, topics, timeoutMs = 0, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ReplicaId !== undefined || raw.replica_id !== undefined) checkSpelling(w, m, "replicaId");
  if (raw.IsolationLevel !== undefined || raw.isolation_level !== undefined) {
    checkSpelling(w, m, "isolationLevel");
  }
  if (raw.TimeoutMs !== undefined || raw.timeout_ms !== undefined) checkSpelling(w, m, "timeoutMs");
  writeInt32(w, "replicaId", replicaId);
  if (version >= 2) writeInt8(w, "isolationLevel", isolationLevel);
  else requireDefault(w, "isolationLevel", isolationLevel === 0, "2+");
  writeListOffsetsRequestTopicList(w, topics, writeCount(w, "topics", topics, flexible), version);
  if (version >= 10) writeInt32(w, "timeoutMs", timeoutMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a ListOffsetsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 11.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeListOffsetsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListOffsetsResponse {
  return runDecode("ListOffsetsResponse", 0, 11, readListOffsetsResponse, body, version, options);
}

/**
 * Encodes a ListOffsetsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 11.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeListOffsetsResponse(
  message: ListOffsetsResponseInit,
  version: number,
): Bytes {
  return runEncode("ListOffsetsResponse", 0, 11, writeListOffsetsResponse, message, version);
}

/** The codec of ListOffsetsResponse, for registries and tracing. */
export const ListOffsetsResponseCodec: MessageCodec<
  ListOffsetsResponse,
  ListOffsetsResponseInit
> = {
  name: "ListOffsetsResponse",
  type: "response",
  module: "clients",
  apiKey: 2,
  minVersion: 0,
  maxVersion: 11,
  flexibleFrom: 6,
  decode: decodeListOffsetsResponse,
  encode: encodeListOffsetsResponse,
};

/** A struct in ListOffsetsResponse, versions 0-11. */
export interface ListOffsetsResponsePartitionResponse {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsPartitionResponse.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 on success, even if no record matched. Errors include UNKNOWN_TOPIC_OR_PARTITION (3),
   * NOT_LEADER_OR_FOLLOWER (6), FENCED_LEADER_EPOCH (74) and OFFSET_NOT_AVAILABLE (78).
   *
   * Type int16, versions 0+.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsPartitionResponse.ErrorCode
   */
  errorCode: number;
  /**
   * Up to `maxNumOffsets` offsets in descending order. A search by time returns only segment
   * boundaries, chosen by the modification times of the segment files.
   *
   * Type []int64, versions 0.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsPartitionResponse.OldStyleOffsets
   */
  oldStyleOffsets: readonly bigint[];
  /**
   * The timestamp of the record that was found, in milliseconds since the Unix epoch. It is -1 if
   * there is none, and for every `OffsetSpec` except MAX_TIMESTAMP (-3).
   *
   * Type int64, versions 1+, default -1.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsPartitionResponse.Timestamp
   */
  timestamp: bigint;
  /**
   * The offset that was found, or -1 if no record matched or there is an error. For LATEST (-1), it
   * is the end of the readable log, not the offset of the last record.
   *
   * Type int64, versions 1+, default -1.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsPartitionResponse.Offset
   */
  offset: bigint;
  /**
   * The leader epoch that belongs to `offset`, or -1 if unknown. A consumer keeps it with its
   * position to detect log truncation later (KIP-320).
   *
   * Type int32, versions 4+, default -1.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsPartitionResponse.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListOffsetsResponsePartitionResponse. Omitted fields get their default value.
 */
export interface ListOffsetsResponsePartitionResponseInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ListOffsetsResponsePartitionResponse.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 on success, even if no record matched. Errors include UNKNOWN_TOPIC_OR_PARTITION (3),
   * NOT_LEADER_OR_FOLLOWER (6), FENCED_LEADER_EPOCH (74) and OFFSET_NOT_AVAILABLE (78).
   *
   * Type int16, versions 0+.
   * See {@linkcode ListOffsetsResponsePartitionResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Up to `maxNumOffsets` offsets in descending order. A search by time returns only segment
   * boundaries, chosen by the modification times of the segment files.
   *
   * Type []int64, versions 0.
   * See {@linkcode ListOffsetsResponsePartitionResponse.oldStyleOffsets}.
   */
  oldStyleOffsets?: readonly bigint[] | undefined;
  /**
   * The timestamp of the record that was found, in milliseconds since the Unix epoch. It is -1 if
   * there is none, and for every `OffsetSpec` except MAX_TIMESTAMP (-3).
   *
   * Type int64, versions 1+, default -1.
   * See {@linkcode ListOffsetsResponsePartitionResponse.timestamp}.
   */
  timestamp?: bigint | undefined;
  /**
   * The offset that was found, or -1 if no record matched or there is an error. For LATEST (-1), it
   * is the end of the readable log, not the offset of the last record.
   *
   * Type int64, versions 1+, default -1.
   * See {@linkcode ListOffsetsResponsePartitionResponse.offset}.
   */
  offset?: bigint | undefined;
  /**
   * The leader epoch that belongs to `offset`, or -1 if unknown. A consumer keeps it with its
   * position to detect log truncation later (KIP-320).
   *
   * Type int32, versions 4+, default -1.
   * See {@linkcode ListOffsetsResponsePartitionResponse.leaderEpoch}.
   */
  leaderEpoch?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ListOffsetsResponse, versions 0-11. */
export interface ListOffsetsResponseTopicResponse {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsTopicResponse.Name
   */
  name: string;
  /**
   * The result of each lookup. Finding no matching record is not an error: `offset` is then -1.
   *
   * Type []ListOffsetsPartitionResponse, versions 0+.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsTopicResponse.Partitions
   */
  partitions: readonly ListOffsetsResponsePartitionResponse[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListOffsetsResponseTopicResponse. Omitted fields get their default value.
 */
export interface ListOffsetsResponseTopicResponseInit {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode ListOffsetsResponseTopicResponse.name}.
   */
  name: string;
  /**
   * The result of each lookup. Finding no matching record is not an error: `offset` is then -1.
   *
   * Type []ListOffsetsPartitionResponse, versions 0+.
   * See {@linkcode ListOffsetsResponseTopicResponse.partitions}.
   */
  partitions: readonly ListOffsetsResponsePartitionResponseInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the offset that was found for each partition. After NOT_LEADER_OR_FOLLOWER (6) or
 * FENCED_LEADER_EPOCH (74), the client refreshes its metadata and retries. OFFSET_NOT_AVAILABLE
 * (78) means that a new leader's high watermark has not caught up yet, and is also retriable
 * (KIP-207).
 *
 * A response with API key 2. Versions: 0-11. Flexible versions: 6+.
 */
export interface ListOffsetsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 2+, ignorable.
   *
   * @generated from ListOffsetsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []ListOffsetsTopicResponse, versions 0+.
   *
   * @generated from ListOffsetsResponse.json Topics
   */
  topics: readonly ListOffsetsResponseTopicResponse[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the offset that was found for each partition. After NOT_LEADER_OR_FOLLOWER (6) or
 * FENCED_LEADER_EPOCH (74), the client refreshes its metadata and retries. OFFSET_NOT_AVAILABLE
 * (78) means that a new leader's high watermark has not caught up yet, and is also retriable
 * (KIP-207).
 *
 * The input for encoding ListOffsetsResponse. Omitted fields get their default value.
 */
export interface ListOffsetsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 2+, ignorable.
   * See {@linkcode ListOffsetsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []ListOffsetsTopicResponse, versions 0+.
   * See {@linkcode ListOffsetsResponse.topics}.
   */
  topics: readonly ListOffsetsResponseTopicResponseInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListOffsetsResponsePartitionResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly ListOffsetsResponsePartitionResponse[] {
  const flexible = version >= 6;
  const list = allocateList<ListOffsetsResponsePartitionResponse>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListOffsetsResponsePartitionResponse = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      oldStyleOffsets: version >= 1 ? EMPTY
        : readList(r, readCount(r, "oldStyleOffsets", flexible, 8), readInt64),
      timestamp: version >= 1 ? readInt64(r, "timestamp") : MINUS_ONE,
      offset: version >= 1 ? readInt64(r, "offset") : MINUS_ONE,
      leaderEpoch: version >= 4 ? readInt32(r, "leaderEpoch") : -1,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readListOffsetsResponseTopicResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly ListOffsetsResponseTopicResponse[] {
  const flexible = version >= 6;
  const list = allocateList<ListOffsetsResponseTopicResponse>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListOffsetsResponseTopicResponse = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readListOffsetsResponsePartitionResponseList(
        r,
        readCount(
          r,
          "partitions",
          flexible,
          version >= 6 ? 27 : version >= 4 ? 26 : version >= 1 ? 22 : 10,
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

function readListOffsetsResponse(r: Reader, version: number): ListOffsetsResponse {
  const flexible = version >= 6;
  const m: ListOffsetsResponse = {
    throttleTimeMs: version >= 2 ? readInt32(r, "throttleTimeMs") : 0,
    topics: readListOffsetsResponseTopicResponseList(
      r,
      readCount(r, "topics", flexible, version >= 6 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeListOffsetsResponsePartitionResponseList(
  w: Writer,
  list: readonly ListOffsetsResponsePartitionResponseInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      errorCode = 0,
      oldStyleOffsets = EMPTY,
      timestamp = MINUS_ONE,
      offset = MINUS_ONE,
      leaderEpoch = -1,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.OldStyleOffsets !== undefined || raw.old_style_offsets !== undefined) {
      checkSpelling(w, m, "oldStyleOffsets");
    }
    if (raw.Timestamp !== undefined) checkSpelling(w, m, "timestamp");
    if (raw.Offset !== undefined) checkSpelling(w, m, "offset");
    if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
      checkSpelling(w, m, "leaderEpoch");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt16(w, p, "errorCode", errorCode);
    if (version >= 1) requireDefault(w, "oldStyleOffsets", isEmptyList(oldStyleOffsets), "0");
    else {
      writeList(
        w,
        oldStyleOffsets,
        writeCount(w, "oldStyleOffsets", oldStyleOffsets, flexible),
        writeInt64,
      );
    }
    p = w.reserve(20);
    if (version >= 1) p = putInt64(w, p, "timestamp", timestamp);
    else requireDefault(w, "timestamp", timestamp === MINUS_ONE, "1+");
    if (version >= 1) p = putInt64(w, p, "offset", offset);
    else requireDefault(w, "offset", offset === MINUS_ONE, "1+");
    if (version >= 4) p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    else requireDefault(w, "leaderEpoch", leaderEpoch === -1, "4+");
    w.position = p;
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeListOffsetsResponseTopicResponseList(
  w: Writer,
  list: readonly ListOffsetsResponseTopicResponseInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeListOffsetsResponsePartitionResponseList(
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

function writeListOffsetsResponse(w: Writer, m: ListOffsetsResponseInit, version: number): void {
  const flexible = version >= 6;
  const { throttleTimeMs = 0, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (version >= 2) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeListOffsetsResponseTopicResponseList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The ListOffsets API for clients: encodes requests and decodes responses.
 *
 * A client sends this to the leader of each partition to find its earliest offset, its latest
 * offset, or the first offset at or after a time (KIP-79). Consumers use it to seek and to apply
 * `auto.offset.reset`. Kafka 4 removed version 0.
 *
 * Returns the offset that was found for each partition. After NOT_LEADER_OR_FOLLOWER (6) or
 * FENCED_LEADER_EPOCH (74), the client refreshes its metadata and retries. OFFSET_NOT_AVAILABLE
 * (78) means that a new leader's high watermark has not caught up yet, and is also retriable
 * (KIP-207).
 *
 * See {@linkcode ListOffsetsRequest} and {@linkcode ListOffsetsResponse} for the fields.
 */
export const ListOffsets: Api<ListOffsetsRequestInit, ListOffsetsResponse> = {
  name: "ListOffsets",
  key: 2,
  minVersion: 0,
  maxVersion: 11,
  flexibleFrom: 6,
  throttlesFrom: 3,
  requestFields: {
    replicaId: true,
    isolationLevel: true,
    topics: [{
      name: true,
      partitions: [{
        partitionIndex: true,
        currentLeaderEpoch: true,
        timestamp: true,
        maxNumOffsets: true,
      }],
    }],
    timeoutMs: true,
  },
  encodeRequest: encodeListOffsetsRequest,
  decodeResponse: decodeListOffsetsResponse,
  requestWriter: [encodeListOffsetsRequest, 0, 11, writeListOffsetsRequest],
  responseReader: [decodeListOffsetsResponse, 0, 11, readListOffsetsResponse],
};

/** The ListOffsets API for servers: decodes requests and encodes responses. */
export const ListOffsetsServer: ServerApi<ListOffsetsRequest, ListOffsetsResponseInit> = {
  name: "ListOffsets",
  key: 2,
  minVersion: 0,
  maxVersion: 11,
  flexibleFrom: 6,
  decodeRequest: decodeListOffsetsRequest,
  encodeResponse: encodeListOffsetsResponse,
  responseWriter: [encodeListOffsetsResponse, 0, 11, writeListOffsetsResponse],
  requestReader: [decodeListOffsetsRequest, 0, 11, readListOffsetsRequest],
};

const listOffsetsRequestPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    {
      name: "currentLeaderEpoch",
      type: "int32",
      versions: [4, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "timestamp", type: "int64", versions: [0, 32767], required: true },
    { name: "maxNumOffsets", type: "int32", versions: [0, 0], default: 1 },
  ],
};

const listOffsetsRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: listOffsetsRequestPartitionShape,
      required: true,
    },
  ],
};

/** Describes ListOffsetsRequest for `formatJson` and `parseJson`. */
export const listOffsetsRequestShape: Shape<ListOffsetsRequest> = {
  name: "ListOffsetsRequest",
  minVersion: 0,
  maxVersion: 11,
  fields: [
    { name: "replicaId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "isolationLevel", type: "int8", versions: [2, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: listOffsetsRequestTopicShape,
      required: true,
    },
    { name: "timeoutMs", type: "int32", versions: [10, 32767], ignorable: true },
  ],
};

const listOffsetsResponsePartitionResponseShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "oldStyleOffsets", type: "int64", array: true, versions: [0, 0] },
    { name: "timestamp", type: "int64", versions: [1, 32767], default: -1n },
    { name: "offset", type: "int64", versions: [1, 32767], default: -1n },
    { name: "leaderEpoch", type: "int32", versions: [4, 32767], default: -1 },
  ],
};

const listOffsetsResponseTopicResponseShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: listOffsetsResponsePartitionResponseShape,
    },
  ],
};

/** Describes ListOffsetsResponse for `formatJson` and `parseJson`. */
export const listOffsetsResponseShape: Shape<ListOffsetsResponse> = {
  name: "ListOffsetsResponse",
  minVersion: 0,
  maxVersion: 11,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [2, 32767], ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: listOffsetsResponseTopicResponseShape,
    },
  ],
};
