// Generated from schemas/clients/Produce{Request,Response}.json. Do not edit.

/**
 * The Produce API (key 0), versions 0-13.
 *
 * A producer sends this to the leader of each partition to append record batches. It carries
 * plain, idempotent and transactional writes (KIP-98). From version 12, a transactional write
 * also adds its partitions to the transaction (KIP-890). Kafka 4 removed versions 0 to 2.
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
  endTag,
  findMisspelling,
  hasNoTags,
  type InvalidText,
  isEmptyList,
  isStruct,
  type Key,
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
  readNullableBytes,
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
  startTag,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeNullableRecords,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a ProduceRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 13.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeProduceRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ProduceRequest {
  return runDecode("ProduceRequest", 0, 13, readProduceRequest, body, version, options);
}

/**
 * Encodes a ProduceRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 13.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeProduceRequest(message: ProduceRequestInit, version: number): Bytes {
  return runEncode("ProduceRequest", 0, 13, writeProduceRequest, message, version);
}

/** The codec of ProduceRequest, for registries and tracing. */
export const ProduceRequestCodec: MessageCodec<ProduceRequest, ProduceRequestInit> = {
  name: "ProduceRequest",
  type: "request",
  module: "clients",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  decode: decodeProduceRequest,
  encode: encodeProduceRequest,
};

/** A struct in ProduceRequest, versions 0-13. */
export interface ProduceRequestPartitionProduceData {
  /**
   * The number of the partition, counted from 0. The producer chooses it, usually from a hash of
   * the record key; the broker does no partitioning.
   *
   * Type int32, versions 0+.
   *
   * @generated from ProduceRequest.json PartitionProduceData.Index
   */
  index: number;
  /**
   * The encoded records. From version 3, this must be exactly one batch in format v2, and zstd
   * requires version 7. A batch larger than the topic's `max.message.bytes` fails with
   * MESSAGE_TOO_LARGE (10).
   *
   * Type records, versions 0+, nullable in 0+.
   *
   * @generated from ProduceRequest.json PartitionProduceData.Records
   */
  records: Uint8Array | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ProduceRequestPartitionProduceData. Omitted fields get their default value.
 */
export interface ProduceRequestPartitionProduceDataInit {
  /**
   * The number of the partition, counted from 0. The producer chooses it, usually from a hash of
   * the record key; the broker does no partitioning.
   *
   * Type int32, versions 0+.
   * See {@linkcode ProduceRequestPartitionProduceData.index}.
   */
  index: number;
  /**
   * The encoded records. From version 3, this must be exactly one batch in format v2, and zstd
   * requires version 7. A batch larger than the topic's `max.message.bytes` fails with
   * MESSAGE_TOO_LARGE (10).
   *
   * Type records, versions 0+, nullable in 0+.
   * See {@linkcode ProduceRequestPartitionProduceData.records}.
   */
  records: Uint8Array | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ProduceRequest, versions 0-13. */
export interface ProduceRequestTopicProduceData {
  /**
   * The topic to append to, which this request never creates. From version 13, `topicId` replaces
   * it.
   *
   * Type string, versions 0-12, ignorable, entity type topicName.
   *
   * @generated from ProduceRequest.json TopicProduceData.Name
   */
  name: string;
  /**
   * The topic to append to, by the UUID that Metadata returns (KIP-516). It replaces `name`. An ID
   * that the broker does not know fails with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 13+, ignorable.
   *
   * @generated from ProduceRequest.json TopicProduceData.TopicId
   */
  topicId: string;
  /**
   * One entry for each partition to append to. The receiving broker must be the leader, or the
   * entry fails with NOT_LEADER_OR_FOLLOWER (6).
   *
   * Type []PartitionProduceData, versions 0+.
   *
   * @generated from ProduceRequest.json TopicProduceData.PartitionData
   */
  partitionData: readonly ProduceRequestPartitionProduceData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ProduceRequestTopicProduceData. Omitted fields get their default value.
 */
export interface ProduceRequestTopicProduceDataInit {
  /**
   * The topic to append to, which this request never creates. From version 13, `topicId` replaces
   * it.
   *
   * Type string, versions 0-12, ignorable, entity type topicName.
   * See {@linkcode ProduceRequestTopicProduceData.name}.
   */
  name?: string | undefined;
  /**
   * The topic to append to, by the UUID that Metadata returns (KIP-516). It replaces `name`. An ID
   * that the broker does not know fails with UNKNOWN_TOPIC_ID (100).
   *
   * Type uuid, versions 13+, ignorable.
   * See {@linkcode ProduceRequestTopicProduceData.topicId}.
   */
  topicId?: string | undefined;
  /**
   * One entry for each partition to append to. The receiving broker must be the leader, or the
   * entry fails with NOT_LEADER_OR_FOLLOWER (6).
   *
   * Type []PartitionProduceData, versions 0+.
   * See {@linkcode ProduceRequestTopicProduceData.partitionData}.
   */
  partitionData: readonly ProduceRequestPartitionProduceDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A producer sends this to the leader of each partition to append record batches. It carries
 * plain, idempotent and transactional writes (KIP-98). From version 12, a transactional write
 * also adds its partitions to the transaction (KIP-890). Kafka 4 removed versions 0 to 2.
 *
 * A request with API key 0. Versions: 0-13. Flexible versions: 9+.
 */
export interface ProduceRequest {
  /**
   * The producer's `transactional.id` config, or null if it is not transactional. Transactional
   * batches require it, and WRITE permission on it, or they fail with
   * TRANSACTIONAL_ID_AUTHORIZATION_FAILED (53).
   *
   * Type string, versions 3+, nullable in 3+, default null, entity type transactionalId.
   *
   * @generated from ProduceRequest.json TransactionalId
   */
  transactionalId: string | null;
  /**
   * When the leader responds: -1 after all in-sync replicas have the records, 1 after it has them
   * itself, and 0 never. Idempotent and transactional producers must use -1. Only -1 enforces
   * `min.insync.replicas` on the write.
   *
   * Type int16, versions 0+.
   *
   * @generated from ProduceRequest.json Acks
   */
  acks: number;
  /**
   * How long the leader waits for replication when `acks` is -1, in milliseconds. It then returns
   * REQUEST_TIMED_OUT (7), but the records stay in its log. The Java producer sends
   * `request.timeout.ms`.
   *
   * Type int32, versions 0+.
   *
   * @generated from ProduceRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * The records to append, grouped by topic. Each partition succeeds or fails independently of the
   * others.
   *
   * Type []TopicProduceData, versions 0+.
   *
   * @generated from ProduceRequest.json TopicData
   */
  topicData: readonly ProduceRequestTopicProduceData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A producer sends this to the leader of each partition to append record batches. It carries
 * plain, idempotent and transactional writes (KIP-98). From version 12, a transactional write
 * also adds its partitions to the transaction (KIP-890). Kafka 4 removed versions 0 to 2.
 *
 * The input for encoding ProduceRequest. Omitted fields get their default value.
 */
export interface ProduceRequestInit {
  /**
   * The producer's `transactional.id` config, or null if it is not transactional. Transactional
   * batches require it, and WRITE permission on it, or they fail with
   * TRANSACTIONAL_ID_AUTHORIZATION_FAILED (53).
   *
   * Type string, versions 3+, nullable in 3+, default null, entity type transactionalId.
   * See {@linkcode ProduceRequest.transactionalId}.
   */
  transactionalId?: string | null | undefined;
  /**
   * When the leader responds: -1 after all in-sync replicas have the records, 1 after it has them
   * itself, and 0 never. Idempotent and transactional producers must use -1. Only -1 enforces
   * `min.insync.replicas` on the write.
   *
   * Type int16, versions 0+.
   * See {@linkcode ProduceRequest.acks}.
   */
  acks: number;
  /**
   * How long the leader waits for replication when `acks` is -1, in milliseconds. It then returns
   * REQUEST_TIMED_OUT (7), but the records stay in its log. The Java producer sends
   * `request.timeout.ms`.
   *
   * Type int32, versions 0+.
   * See {@linkcode ProduceRequest.timeoutMs}.
   */
  timeoutMs: number;
  /**
   * The records to append, grouped by topic. Each partition succeeds or fails independently of the
   * others.
   *
   * Type []TopicProduceData, versions 0+.
   * See {@linkcode ProduceRequest.topicData}.
   */
  topicData: readonly ProduceRequestTopicProduceDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readProduceRequestPartitionProduceDataList(
  r: Reader,
  n: number,
  version: number,
): readonly ProduceRequestPartitionProduceData[] {
  const flexible = version >= 9;
  const list = allocateList<ProduceRequestPartitionProduceData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceRequestPartitionProduceData = {
      index: readInt32(r, "index"),
      records: readNullableBytes(r, "records", flexible, "records"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readProduceRequestTopicProduceDataList(
  r: Reader,
  n: number,
  version: number,
): readonly ProduceRequestTopicProduceData[] {
  const flexible = version >= 9;
  const list = allocateList<ProduceRequestTopicProduceData>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceRequestTopicProduceData = {
      name: version >= 13 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 13 ? readUuid(r, "topicId") : ZERO_UUID,
      partitionData: readProduceRequestPartitionProduceDataList(
        r,
        readCount(r, "partitionData", flexible, version >= 9 ? 6 : 8),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readProduceRequest(r: Reader, version: number): ProduceRequest {
  const flexible = version >= 9;
  const m: ProduceRequest = {
    transactionalId: version >= 3 ? readNullableString(r, "transactionalId", flexible) : null,
    acks: readInt16(r, "acks"),
    timeoutMs: readInt32(r, "timeoutMs"),
    topicData: readProduceRequestTopicProduceDataList(
      r,
      readCount(r, "topicData", flexible, version >= 13 ? 18 : version >= 9 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeProduceRequestPartitionProduceDataList(
  w: Writer,
  list: readonly ProduceRequestPartitionProduceDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { index, records, unknownTaggedFields } = m;
    writeInt32(w, "index", index);
    writeNullableRecords(w, "records", records, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeProduceRequestTopicProduceDataList(
  w: Writer,
  list: readonly ProduceRequestTopicProduceDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitionData, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Name !== undefined) checkSpelling(w, m, "name");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 12) writeString(w, "name", name, flexible);
    if (version >= 13) writeUuid(w, "topicId", topicId);
    writeProduceRequestPartitionProduceDataList(
      w,
      partitionData,
      writeCount(w, "partitionData", partitionData, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeProduceRequest(w: Writer, m: ProduceRequestInit, version: number): void {
  const flexible = version >= 9;
  const { transactionalId = null, acks, timeoutMs, topicData, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.TransactionalId !== undefined || raw.transactional_id !== undefined) {
    checkSpelling(w, m, "transactionalId");
  }
  if (version >= 3) writeNullableString(w, "transactionalId", transactionalId, flexible);
  else requireDefault(w, "transactionalId", transactionalId === null, "3+");
  let p = w.reserve(6);
  p = putInt16(w, p, "acks", acks);
  putInt32(w, p, "timeoutMs", timeoutMs);
  writeProduceRequestTopicProduceDataList(
    w,
    topicData,
    writeCount(w, "topicData", topicData, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a ProduceResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 13.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeProduceResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ProduceResponse {
  return runDecode("ProduceResponse", 0, 13, readProduceResponse, body, version, options);
}

/**
 * Encodes a ProduceResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 13.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeProduceResponse(message: ProduceResponseInit, version: number): Bytes {
  return runEncode("ProduceResponse", 0, 13, writeProduceResponse, message, version);
}

/** The codec of ProduceResponse, for registries and tracing. */
export const ProduceResponseCodec: MessageCodec<ProduceResponse, ProduceResponseInit> = {
  name: "ProduceResponse",
  type: "response",
  module: "clients",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  decode: decodeProduceResponse,
  encode: encodeProduceResponse,
};

/** A struct in ProduceResponse, versions 8-13. */
export interface ProduceResponseBatchIndexAndErrorMessage {
  /**
   * The position of the invalid record within its batch, counted from 0.
   *
   * Type int32, versions 8+.
   *
   * @generated from ProduceResponse.json BatchIndexAndErrorMessage.BatchIndex
   */
  batchIndex: number;
  /**
   * Why this record is invalid, for people to read, or null if there are no details.
   *
   * Type string, versions 8+, nullable in 8+, default null.
   *
   * @generated from ProduceResponse.json BatchIndexAndErrorMessage.BatchIndexErrorMessage
   */
  batchIndexErrorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ProduceResponseBatchIndexAndErrorMessage. Omitted fields get their default value.
 */
export interface ProduceResponseBatchIndexAndErrorMessageInit {
  /**
   * The position of the invalid record within its batch, counted from 0.
   *
   * Type int32, versions 8+.
   * See {@linkcode ProduceResponseBatchIndexAndErrorMessage.batchIndex}.
   */
  batchIndex: number;
  /**
   * Why this record is invalid, for people to read, or null if there are no details.
   *
   * Type string, versions 8+, nullable in 8+, default null.
   * See {@linkcode ProduceResponseBatchIndexAndErrorMessage.batchIndexErrorMessage}.
   */
  batchIndexErrorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ProduceResponse, versions 10-13. */
export interface ProduceResponseLeaderIdAndEpoch {
  /**
   * The node ID of the broker to retry on, or -1 if none is known. Its address is in
   * `nodeEndpoints`.
   *
   * Type int32, versions 10+, default -1, entity type brokerId.
   *
   * @generated from ProduceResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * The epoch of that leader, or -1 if unknown. The producer should switch only if this is newer
   * than the epoch in its own metadata.
   *
   * Type int32, versions 10+, default -1.
   *
   * @generated from ProduceResponse.json LeaderIdAndEpoch.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ProduceResponseLeaderIdAndEpoch. Omitted fields get their default value.
 */
export interface ProduceResponseLeaderIdAndEpochInit {
  /**
   * The node ID of the broker to retry on, or -1 if none is known. Its address is in
   * `nodeEndpoints`.
   *
   * Type int32, versions 10+, default -1, entity type brokerId.
   * See {@linkcode ProduceResponseLeaderIdAndEpoch.leaderId}.
   */
  leaderId?: number | undefined;
  /**
   * The epoch of that leader, or -1 if unknown. The producer should switch only if this is newer
   * than the epoch in its own metadata.
   *
   * Type int32, versions 10+, default -1.
   * See {@linkcode ProduceResponseLeaderIdAndEpoch.leaderEpoch}.
   */
  leaderEpoch?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ProduceResponse, versions 0-13. */
export interface ProduceResponsePartitionProduceResponse {
  /**
   * The number of the partition that the batch was sent to, as in the request.
   *
   * Type int32, versions 0+.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.Index
   */
  index: number;
  /**
   * 0 on success. NOT_LEADER_OR_FOLLOWER (6), REQUEST_TIMED_OUT (7) and NOT_ENOUGH_REPLICAS (19)
   * are retriable. Other errors include MESSAGE_TOO_LARGE (10), OUT_OF_ORDER_SEQUENCE_NUMBER (45),
   * INVALID_PRODUCER_EPOCH (47) and INVALID_RECORD (87).
   *
   * Type int16, versions 0+.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.ErrorCode
   */
  errorCode: number;
  /**
   * The offset assigned to the first record of the batch, or -1 if it was rejected. The other
   * records follow consecutively. A retry that the broker recognizes as a duplicate returns the
   * original offset.
   *
   * Type int64, versions 0+.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.BaseOffset
   */
  baseOffset: bigint;
  /**
   * The timestamp that the broker assigned to the records, in milliseconds since the Unix epoch, if
   * the topic's `message.timestamp.type` is LogAppendTime. With CreateTime, it is normally -1 and
   * the producer's timestamps apply.
   *
   * Type int64, versions 2+, default -1, ignorable.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.LogAppendTimeMs
   */
  logAppendTimeMs: bigint;
  /**
   * The earliest offset that the partition retains, or -1 if unknown. After UNKNOWN_PRODUCER_ID
   * (59), the producer uses it to detect that retention removed its earlier records.
   *
   * Type int64, versions 5+, default -1, ignorable.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.LogStartOffset
   */
  logStartOffset: bigint;
  /**
   * The records that failed validation, such as those without a key on a compacted topic (KIP-467).
   * If there are any, the valid records of the batch were not appended either.
   *
   * Type []BatchIndexAndErrorMessage, versions 8+, ignorable.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.RecordErrors
   */
  recordErrors: readonly ProduceResponseBatchIndexAndErrorMessage[];
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 8+, nullable in 8+, default null, ignorable.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The leader that this broker knows of, set with NOT_LEADER_OR_FOLLOWER (6) so that the producer
   * can retry without waiting for new metadata (KIP-951).
   *
   * Type LeaderIdAndEpoch, versions 10+, tag 0 in 10+.
   *
   * @generated from ProduceResponse.json PartitionProduceResponse.CurrentLeader
   */
  currentLeader: ProduceResponseLeaderIdAndEpoch;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ProduceResponsePartitionProduceResponse. Omitted fields get their default value.
 */
export interface ProduceResponsePartitionProduceResponseInit {
  /**
   * The number of the partition that the batch was sent to, as in the request.
   *
   * Type int32, versions 0+.
   * See {@linkcode ProduceResponsePartitionProduceResponse.index}.
   */
  index: number;
  /**
   * 0 on success. NOT_LEADER_OR_FOLLOWER (6), REQUEST_TIMED_OUT (7) and NOT_ENOUGH_REPLICAS (19)
   * are retriable. Other errors include MESSAGE_TOO_LARGE (10), OUT_OF_ORDER_SEQUENCE_NUMBER (45),
   * INVALID_PRODUCER_EPOCH (47) and INVALID_RECORD (87).
   *
   * Type int16, versions 0+.
   * See {@linkcode ProduceResponsePartitionProduceResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The offset assigned to the first record of the batch, or -1 if it was rejected. The other
   * records follow consecutively. A retry that the broker recognizes as a duplicate returns the
   * original offset.
   *
   * Type int64, versions 0+.
   * See {@linkcode ProduceResponsePartitionProduceResponse.baseOffset}.
   */
  baseOffset: bigint;
  /**
   * The timestamp that the broker assigned to the records, in milliseconds since the Unix epoch, if
   * the topic's `message.timestamp.type` is LogAppendTime. With CreateTime, it is normally -1 and
   * the producer's timestamps apply.
   *
   * Type int64, versions 2+, default -1, ignorable.
   * See {@linkcode ProduceResponsePartitionProduceResponse.logAppendTimeMs}.
   */
  logAppendTimeMs?: bigint | undefined;
  /**
   * The earliest offset that the partition retains, or -1 if unknown. After UNKNOWN_PRODUCER_ID
   * (59), the producer uses it to detect that retention removed its earlier records.
   *
   * Type int64, versions 5+, default -1, ignorable.
   * See {@linkcode ProduceResponsePartitionProduceResponse.logStartOffset}.
   */
  logStartOffset?: bigint | undefined;
  /**
   * The records that failed validation, such as those without a key on a compacted topic (KIP-467).
   * If there are any, the valid records of the batch were not appended either.
   *
   * Type []BatchIndexAndErrorMessage, versions 8+, ignorable.
   * See {@linkcode ProduceResponsePartitionProduceResponse.recordErrors}.
   */
  recordErrors?: readonly ProduceResponseBatchIndexAndErrorMessageInit[] | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 8+, nullable in 8+, default null, ignorable.
   * See {@linkcode ProduceResponsePartitionProduceResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The leader that this broker knows of, set with NOT_LEADER_OR_FOLLOWER (6) so that the producer
   * can retry without waiting for new metadata (KIP-951).
   *
   * Type LeaderIdAndEpoch, versions 10+, tag 0 in 10+.
   * See {@linkcode ProduceResponsePartitionProduceResponse.currentLeader}.
   */
  currentLeader?: ProduceResponseLeaderIdAndEpochInit | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ProduceResponse, versions 0-13. */
export interface ProduceResponseTopicProduceResponse {
  /**
   * The topic as it was named in the request. From version 13, `topicId` replaces it.
   *
   * Type string, versions 0-12, ignorable, entity type topicName.
   *
   * @generated from ProduceResponse.json TopicProduceResponse.Name
   */
  name: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 13+, ignorable.
   *
   * @generated from ProduceResponse.json TopicProduceResponse.TopicId
   */
  topicId: string;
  /**
   * The outcome for each partition of this topic. A batch is appended whole or not at all.
   *
   * Type []PartitionProduceResponse, versions 0+.
   *
   * @generated from ProduceResponse.json TopicProduceResponse.PartitionResponses
   */
  partitionResponses: readonly ProduceResponsePartitionProduceResponse[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ProduceResponseTopicProduceResponse. Omitted fields get their default value.
 */
export interface ProduceResponseTopicProduceResponseInit {
  /**
   * The topic as it was named in the request. From version 13, `topicId` replaces it.
   *
   * Type string, versions 0-12, ignorable, entity type topicName.
   * See {@linkcode ProduceResponseTopicProduceResponse.name}.
   */
  name?: string | undefined;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 13+, ignorable.
   * See {@linkcode ProduceResponseTopicProduceResponse.topicId}.
   */
  topicId?: string | undefined;
  /**
   * The outcome for each partition of this topic. A batch is appended whole or not at all.
   *
   * Type []PartitionProduceResponse, versions 0+.
   * See {@linkcode ProduceResponseTopicProduceResponse.partitionResponses}.
   */
  partitionResponses: readonly ProduceResponsePartitionProduceResponseInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ProduceResponse, versions 10-13. */
export interface ProduceResponseNodeEndpoint {
  /**
   * The ID by which `currentLeader.leaderId` refers to this broker.
   *
   * Type int32, versions 10+, entity type brokerId.
   *
   * @generated from ProduceResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 10+.
   *
   * @generated from ProduceResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 10+.
   *
   * @generated from ProduceResponse.json NodeEndpoint.Port
   */
  port: number;
  /**
   * The node's `broker.rack` config, or null if it is not set.
   *
   * Type string, versions 10+, nullable in 10+, default null.
   *
   * @generated from ProduceResponse.json NodeEndpoint.Rack
   */
  rack: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ProduceResponseNodeEndpoint. Omitted fields get their default value.
 */
export interface ProduceResponseNodeEndpointInit {
  /**
   * The ID by which `currentLeader.leaderId` refers to this broker.
   *
   * Type int32, versions 10+, entity type brokerId.
   * See {@linkcode ProduceResponseNodeEndpoint.nodeId}.
   */
  nodeId: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 10+.
   * See {@linkcode ProduceResponseNodeEndpoint.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 10+.
   * See {@linkcode ProduceResponseNodeEndpoint.port}.
   */
  port: number;
  /**
   * The node's `broker.rack` config, or null if it is not set.
   *
   * Type string, versions 10+, nullable in 10+, default null.
   * See {@linkcode ProduceResponseNodeEndpoint.rack}.
   */
  rack?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the offset at which each batch was appended, or its error. After NOT_LEADER_OR_FOLLOWER
 * (6), the producer finds the new leader and retries. Retrying after REQUEST_TIMED_OUT (7) can
 * duplicate records unless the producer is idempotent. If `acks` is 0, there is no response, and
 * the broker closes the connection on an error.
 *
 * A response with API key 0. Versions: 0-13. Flexible versions: 9+.
 */
export interface ProduceResponse {
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []TopicProduceResponse, versions 0+.
   *
   * @generated from ProduceResponse.json Responses
   */
  responses: readonly ProduceResponseTopicProduceResponse[];
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, default 0, ignorable.
   *
   * @generated from ProduceResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * The addresses of the live brokers that `currentLeader` fields refer to, for the listener that
   * received the request (KIP-951). It is empty if no partition was redirected.
   *
   * Type []NodeEndpoint, versions 10+, tag 0 in 10+.
   *
   * @generated from ProduceResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly ProduceResponseNodeEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the offset at which each batch was appended, or its error. After NOT_LEADER_OR_FOLLOWER
 * (6), the producer finds the new leader and retries. Retrying after REQUEST_TIMED_OUT (7) can
 * duplicate records unless the producer is idempotent. If `acks` is 0, there is no response, and
 * the broker closes the connection on an error.
 *
 * The input for encoding ProduceResponse. Omitted fields get their default value.
 */
export interface ProduceResponseInit {
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []TopicProduceResponse, versions 0+.
   * See {@linkcode ProduceResponse.responses}.
   */
  responses: readonly ProduceResponseTopicProduceResponseInit[];
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, default 0, ignorable.
   * See {@linkcode ProduceResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * The addresses of the live brokers that `currentLeader` fields refer to, for the listener that
   * received the request (KIP-951). It is empty if no partition was redirected.
   *
   * Type []NodeEndpoint, versions 10+, tag 0 in 10+.
   * See {@linkcode ProduceResponse.nodeEndpoints}.
   */
  nodeEndpoints?: readonly ProduceResponseNodeEndpointInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readProduceResponseBatchIndexAndErrorMessageList(
  r: Reader,
  n: number,
  version: number,
): readonly ProduceResponseBatchIndexAndErrorMessage[] {
  const flexible = version >= 9;
  const list = allocateList<ProduceResponseBatchIndexAndErrorMessage>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceResponseBatchIndexAndErrorMessage = {
      batchIndex: readInt32(r, "batchIndex"),
      batchIndexErrorMessage: readNullableString(r, "batchIndexErrorMessage", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readProduceResponseLeaderIdAndEpoch(r: Reader, key: Key): ProduceResponseLeaderIdAndEpoch {
  r.down(key);
  const m: ProduceResponseLeaderIdAndEpoch = {
    leaderId: readInt32(r, "leaderId"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readProduceResponsePartitionProduceResponseTag(
  r: Reader,
  m: ProduceResponsePartitionProduceResponse,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      if (version <= 9) return false;
      m.currentLeader = readProduceResponseLeaderIdAndEpoch(r, "currentLeader");
      return true;
  }
  return false;
}

function readProduceResponsePartitionProduceResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly ProduceResponsePartitionProduceResponse[] {
  const flexible = version >= 9;
  const list = allocateList<ProduceResponsePartitionProduceResponse>(r, n, 136);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceResponsePartitionProduceResponse = {
      index: readInt32(r, "index"),
      errorCode: readInt16(r, "errorCode"),
      baseOffset: readInt64(r, "baseOffset"),
      logAppendTimeMs: version >= 2 ? readInt64(r, "logAppendTimeMs") : MINUS_ONE,
      logStartOffset: version >= 5 ? readInt64(r, "logStartOffset") : MINUS_ONE,
      recordErrors: version >= 8 ? readProduceResponseBatchIndexAndErrorMessageList(
        r,
        readCount(r, "recordErrors", flexible, 6),
        version,
      )
        : EMPTY,
      errorMessage: version >= 8 ? readNullableString(r, "errorMessage", flexible) : null,
      currentLeader: { leaderId: -1, leaderEpoch: -1 },
    };
    if (flexible) readTags(r, m, readProduceResponsePartitionProduceResponseTag, version);
    r.up();
    list[i] = m;
  }
  return list;
}

function readProduceResponseTopicProduceResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly ProduceResponseTopicProduceResponse[] {
  const flexible = version >= 9;
  const list = allocateList<ProduceResponseTopicProduceResponse>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceResponseTopicProduceResponse = {
      name: version >= 13 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 13 ? readUuid(r, "topicId") : ZERO_UUID,
      partitionResponses: readProduceResponsePartitionProduceResponseList(
        r,
        readCount(
          r,
          "partitionResponses",
          flexible,
          version >= 9 ? 33 : version >= 8 ? 36 : version >= 5 ? 30 : version >= 2 ? 22 : 14,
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

function readProduceResponseNodeEndpointList(
  r: Reader,
  n: number,
): readonly ProduceResponseNodeEndpoint[] {
  const list = allocateList<ProduceResponseNodeEndpoint>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProduceResponseNodeEndpoint = {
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

function readProduceResponseTag(
  r: Reader,
  m: ProduceResponse,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      if (version <= 9) return false;
      m.nodeEndpoints = readProduceResponseNodeEndpointList(
        r,
        readCount(r, "nodeEndpoints", COMPACT, 11),
      );
      return true;
  }
  return false;
}

function readProduceResponse(r: Reader, version: number): ProduceResponse {
  const flexible = version >= 9;
  const m: ProduceResponse = {
    responses: readProduceResponseTopicProduceResponseList(
      r,
      readCount(r, "responses", flexible, version >= 13 ? 18 : version >= 9 ? 3 : 6),
      version,
    ),
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    nodeEndpoints: EMPTY,
  };
  if (flexible) readTags(r, m, readProduceResponseTag, version);
  return m;
}

function writeProduceResponseBatchIndexAndErrorMessageList(
  w: Writer,
  list: readonly ProduceResponseBatchIndexAndErrorMessageInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { batchIndex, batchIndexErrorMessage = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.BatchIndexErrorMessage !== undefined || raw.batch_index_error_message !== undefined) {
      checkSpelling(w, m, "batchIndexErrorMessage");
    }
    writeInt32(w, "batchIndex", batchIndex);
    writeNullableString(w, "batchIndexErrorMessage", batchIndexErrorMessage, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function isDefaultProduceResponseLeaderIdAndEpoch(
  m: ProduceResponseLeaderIdAndEpochInit | null,
): boolean {
  if (!isStruct(m)) return false;
  const { leaderId = -1, leaderEpoch = -1, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.LeaderId !== undefined || raw.leader_id !== undefined) {
    if (findMisspelling(m, "leaderId")) return false;
  }
  if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
    if (findMisspelling(m, "leaderEpoch")) return false;
  }
  return leaderId === -1 && leaderEpoch === -1 && hasNoTags(unknownTaggedFields);
}

function writeProduceResponseLeaderIdAndEpoch(
  w: Writer,
  key: Key,
  m: ProduceResponseLeaderIdAndEpochInit,
): void {
  w.enterStruct(key, m);
  const { leaderId = -1, leaderEpoch = -1, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.LeaderId !== undefined || raw.leader_id !== undefined) checkSpelling(w, m, "leaderId");
  if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
    checkSpelling(w, m, "leaderEpoch");
  }
  let p = w.reserve(8);
  p = putInt32(w, p, "leaderId", leaderId);
  putInt32(w, p, "leaderEpoch", leaderEpoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeProduceResponsePartitionProduceResponseList(
  w: Writer,
  list: readonly ProduceResponsePartitionProduceResponseInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      index,
      errorCode = 0,
      baseOffset,
      logAppendTimeMs = MINUS_ONE,
      logStartOffset = MINUS_ONE,
      recordErrors = EMPTY,
      errorMessage = null,
      currentLeader = newProduceResponseLeaderIdAndEpoch(),
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.LogAppendTimeMs !== undefined || raw.log_append_time_ms !== undefined) {
      checkSpelling(w, m, "logAppendTimeMs");
    }
    if (raw.LogStartOffset !== undefined || raw.log_start_offset !== undefined) {
      checkSpelling(w, m, "logStartOffset");
    }
    if (raw.RecordErrors !== undefined || raw.record_errors !== undefined) {
      checkSpelling(w, m, "recordErrors");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    if (raw.CurrentLeader !== undefined || raw.current_leader !== undefined) {
      checkSpelling(w, m, "currentLeader");
    }
    let p = w.reserve(30);
    p = putInt32(w, p, "index", index);
    p = putInt16(w, p, "errorCode", errorCode);
    p = putInt64(w, p, "baseOffset", baseOffset);
    if (version >= 2) p = putInt64(w, p, "logAppendTimeMs", logAppendTimeMs);
    if (version >= 5) p = putInt64(w, p, "logStartOffset", logStartOffset);
    w.position = p;
    if (version >= 8) {
      writeProduceResponseBatchIndexAndErrorMessageList(
        w,
        recordErrors,
        writeCount(w, "recordErrors", recordErrors, flexible),
        version,
      );
    }
    if (version >= 8) writeNullableString(w, "errorMessage", errorMessage, flexible);
    if (version <= 9) {
      requireDefault(
        w,
        "currentLeader",
        isDefaultProduceResponseLeaderIdAndEpoch(currentLeader),
        "10+",
      );
    }
    if (flexible) {
      const hasCurrentLeader = version >= 10 &&
        !isDefaultProduceResponseLeaderIdAndEpoch(currentLeader);
      let unknown = writeTagCount(w, unknownTaggedFields, hasCurrentLeader ? 1 : 0);
      if (version >= 10) unknown = writeTagsBefore(w, unknown, 0);
      if (hasCurrentLeader) {
        const p = startTag(w, 0);
        writeProduceResponseLeaderIdAndEpoch(w, "currentLeader", currentLeader);
        endTag(w, p);
      }
      writeTagsBefore(w, unknown);
    } else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeProduceResponseTopicProduceResponseList(
  w: Writer,
  list: readonly ProduceResponseTopicProduceResponseInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitionResponses, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Name !== undefined) checkSpelling(w, m, "name");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (version <= 12) writeString(w, "name", name, flexible);
    if (version >= 13) writeUuid(w, "topicId", topicId);
    writeProduceResponsePartitionProduceResponseList(
      w,
      partitionResponses,
      writeCount(w, "partitionResponses", partitionResponses, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeProduceResponseNodeEndpointList(
  w: Writer,
  list: readonly ProduceResponseNodeEndpointInit[] | null,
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

function writeProduceResponse(w: Writer, m: ProduceResponseInit, version: number): void {
  const flexible = version >= 9;
  const { responses, throttleTimeMs = 0, nodeEndpoints = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.NodeEndpoints !== undefined || raw.node_endpoints !== undefined) {
    checkSpelling(w, m, "nodeEndpoints");
  }
  writeProduceResponseTopicProduceResponseList(
    w,
    responses,
    writeCount(w, "responses", responses, flexible),
    version,
  );
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (version <= 9) requireDefault(w, "nodeEndpoints", isEmptyList(nodeEndpoints), "10+");
  if (flexible) {
    const hasNodeEndpoints = version >= 10 && !isEmptyList(nodeEndpoints);
    let unknown = writeTagCount(w, unknownTaggedFields, hasNodeEndpoints ? 1 : 0);
    if (version >= 10) unknown = writeTagsBefore(w, unknown, 0);
    if (hasNodeEndpoints) {
      const p = startTag(w, 0);
      writeProduceResponseNodeEndpointList(
        w,
        nodeEndpoints,
        writeCount(w, "nodeEndpoints", nodeEndpoints, flexible),
      );
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
  } else requireNoTags(w, unknownTaggedFields);
}

function newProduceResponseLeaderIdAndEpoch(): ProduceResponseLeaderIdAndEpoch {
  return {
    leaderId: -1,
    leaderEpoch: -1,
  };
}

/**
 * The Produce API for clients: encodes requests and decodes responses.
 *
 * A producer sends this to the leader of each partition to append record batches. It carries
 * plain, idempotent and transactional writes (KIP-98). From version 12, a transactional write
 * also adds its partitions to the transaction (KIP-890). Kafka 4 removed versions 0 to 2.
 *
 * Returns the offset at which each batch was appended, or its error. After NOT_LEADER_OR_FOLLOWER
 * (6), the producer finds the new leader and retries. Retrying after REQUEST_TIMED_OUT (7) can
 * duplicate records unless the producer is idempotent. If `acks` is 0, there is no response, and
 * the broker closes the connection on an error.
 *
 * See {@linkcode ProduceRequest} and {@linkcode ProduceResponse} for the fields.
 */
export const Produce: Api<ProduceRequestInit, ProduceResponse> = {
  name: "Produce",
  key: 0,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  throttlesFrom: 6,
  topicIds: {
    from: 13,
    request: [
      { path: ["topicData"], nameField: "name" },
    ],
    response: [
      { path: ["responses"], nameField: "name" },
    ],
  },
  requestFields: {
    transactionalId: true,
    acks: true,
    timeoutMs: true,
    topicData: [{
      name: true,
      topicId: true,
      partitionData: [{
        index: true,
        records: true,
      }],
    }],
  },
  encodeRequest: encodeProduceRequest,
  decodeResponse: decodeProduceResponse,
  requestWriter: [encodeProduceRequest, 0, 13, writeProduceRequest],
  responseReader: [decodeProduceResponse, 0, 13, readProduceResponse],
};

/** The Produce API for servers: decodes requests and encodes responses. */
export const ProduceServer: ServerApi<ProduceRequest, ProduceResponseInit> = {
  name: "Produce",
  key: 0,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  decodeRequest: decodeProduceRequest,
  encodeResponse: encodeProduceResponse,
  responseWriter: [encodeProduceResponse, 0, 13, writeProduceResponse],
  requestReader: [decodeProduceRequest, 0, 13, readProduceRequest],
};

const produceRequestPartitionProduceDataShape: StructShape = {
  fields: [
    { name: "index", type: "int32", versions: [0, 32767], required: true },
    {
      name: "records",
      type: "records",
      versions: [0, 32767],
      nullable: [0, 32767],
      required: true,
    },
  ],
};

const produceRequestTopicProduceDataShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 12], entityType: "topicName", ignorable: true },
    { name: "topicId", type: "uuid", versions: [13, 32767], ignorable: true },
    {
      name: "partitionData",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: produceRequestPartitionProduceDataShape,
      required: true,
    },
  ],
};

/** Describes ProduceRequest for `formatJson` and `parseJson`. */
export const produceRequestShape: Shape<ProduceRequest> = {
  name: "ProduceRequest",
  minVersion: 0,
  maxVersion: 13,
  fields: [
    {
      name: "transactionalId",
      type: "string",
      versions: [3, 32767],
      nullable: [3, 32767],
      default: null,
      entityType: "transactionalId",
    },
    { name: "acks", type: "int16", versions: [0, 32767], required: true },
    { name: "timeoutMs", type: "int32", versions: [0, 32767], required: true },
    {
      name: "topicData",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: produceRequestTopicProduceDataShape,
      required: true,
    },
  ],
};

const produceResponseBatchIndexAndErrorMessageShape: StructShape = {
  fields: [
    { name: "batchIndex", type: "int32", versions: [8, 32767] },
    {
      name: "batchIndexErrorMessage",
      type: "string",
      versions: [8, 32767],
      nullable: [8, 32767],
      default: null,
    },
  ],
};

const produceResponseLeaderIdAndEpochShape: StructShape = {
  fields: [
    { name: "leaderId", type: "int32", versions: [10, 32767], default: -1, entityType: "brokerId" },
    { name: "leaderEpoch", type: "int32", versions: [10, 32767], default: -1 },
  ],
};

const produceResponsePartitionProduceResponseShape: StructShape = {
  fields: [
    { name: "index", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "baseOffset", type: "int64", versions: [0, 32767] },
    { name: "logAppendTimeMs", type: "int64", versions: [2, 32767], default: -1n, ignorable: true },
    { name: "logStartOffset", type: "int64", versions: [5, 32767], default: -1n, ignorable: true },
    {
      name: "recordErrors",
      type: "struct",
      array: true,
      versions: [8, 32767],
      ignorable: true,
      struct: produceResponseBatchIndexAndErrorMessageShape,
    },
    {
      name: "errorMessage",
      type: "string",
      versions: [8, 32767],
      nullable: [8, 32767],
      default: null,
      ignorable: true,
    },
    {
      name: "currentLeader",
      type: "struct",
      versions: [10, 32767],
      tagged: [10, 32767],
      struct: produceResponseLeaderIdAndEpochShape,
    },
  ],
};

const produceResponseTopicProduceResponseShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 12], entityType: "topicName", ignorable: true },
    { name: "topicId", type: "uuid", versions: [13, 32767], ignorable: true },
    {
      name: "partitionResponses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: produceResponsePartitionProduceResponseShape,
    },
  ],
};

const produceResponseNodeEndpointShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [10, 32767], entityType: "brokerId" },
    { name: "host", type: "string", versions: [10, 32767] },
    { name: "port", type: "int32", versions: [10, 32767] },
    { name: "rack", type: "string", versions: [10, 32767], nullable: [10, 32767], default: null },
  ],
};

/** Describes ProduceResponse for `formatJson` and `parseJson`. */
export const produceResponseShape: Shape<ProduceResponse> = {
  name: "ProduceResponse",
  minVersion: 0,
  maxVersion: 13,
  fields: [
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: produceResponseTopicProduceResponseShape,
    },
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    {
      name: "nodeEndpoints",
      type: "struct",
      array: true,
      versions: [10, 32767],
      tagged: [10, 32767],
      struct: produceResponseNodeEndpointShape,
    },
  ],
};
