// Generated from schemas/clients/DescribeProducers{Request,Response}.json. Do not edit.

/**
 * The DescribeProducers API (key 61), versions 0.
 *
 * Lists the idempotent and transactional producers that partitions track, mainly to find hanging
 * transactions (KIP-664). An admin client sends it to the partition leader, or to another replica
 * to inspect that replica's state. It needs the `READ` permission on the topics.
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
  MINUS_ONE,
  putInt16,
  putInt32,
  putInt64,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readNullableString,
  readString,
  readTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeInt32s,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DescribeProducersRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeProducersRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeProducersRequest {
  return runDecode(
    "DescribeProducersRequest",
    0,
    0,
    readDescribeProducersRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeProducersRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeProducersRequest(
  message: DescribeProducersRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeProducersRequest",
    0,
    0,
    writeDescribeProducersRequest,
    message,
    version,
  );
}

/** The codec of DescribeProducersRequest, for registries and tracing. */
export const DescribeProducersRequestCodec: MessageCodec<
  DescribeProducersRequest,
  DescribeProducersRequestInit
> = {
  name: "DescribeProducersRequest",
  type: "request",
  module: "clients",
  apiKey: 61,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDescribeProducersRequest,
  encode: encodeDescribeProducersRequest,
};

/** A struct in DescribeProducersRequest, versions 0. */
export interface DescribeProducersRequestTopicRequest {
  /**
   * The name of the topic. If it does not exist, each of its partitions fails with
   * UNKNOWN_TOPIC_OR_PARTITION (3).
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeProducersRequest.json TopicRequest.Name
   */
  name: string;
  /**
   * The numbers of the partitions to inspect. An empty list selects none, not all.
   *
   * Type []int32, versions 0+.
   *
   * @generated from DescribeProducersRequest.json TopicRequest.PartitionIndexes
   */
  partitionIndexes: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeProducersRequestTopicRequest. Omitted fields get their default value.
 */
export interface DescribeProducersRequestTopicRequestInit {
  /**
   * The name of the topic. If it does not exist, each of its partitions fails with
   * UNKNOWN_TOPIC_OR_PARTITION (3).
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeProducersRequestTopicRequest.name}.
   */
  name: string;
  /**
   * The numbers of the partitions to inspect. An empty list selects none, not all.
   *
   * Type []int32, versions 0+.
   * See {@linkcode DescribeProducersRequestTopicRequest.partitionIndexes}.
   */
  partitionIndexes: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Lists the idempotent and transactional producers that partitions track, mainly to find hanging
 * transactions (KIP-664). An admin client sends it to the partition leader, or to another replica
 * to inspect that replica's state. It needs the `READ` permission on the topics.
 *
 * A request with API key 61. Versions: 0. Flexible versions: 0+.
 */
export interface DescribeProducersRequest {
  /**
   * The partitions to inspect, grouped by topic. The receiving broker must host a replica of each.
   *
   * Type []TopicRequest, versions 0+.
   *
   * @generated from DescribeProducersRequest.json Topics
   */
  topics: readonly DescribeProducersRequestTopicRequest[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Lists the idempotent and transactional producers that partitions track, mainly to find hanging
 * transactions (KIP-664). An admin client sends it to the partition leader, or to another replica
 * to inspect that replica's state. It needs the `READ` permission on the topics.
 *
 * The input for encoding DescribeProducersRequest. Omitted fields get their default value.
 */
export interface DescribeProducersRequestInit {
  /**
   * The partitions to inspect, grouped by topic. The receiving broker must host a replica of each.
   *
   * Type []TopicRequest, versions 0+.
   * See {@linkcode DescribeProducersRequest.topics}.
   */
  topics: readonly DescribeProducersRequestTopicRequestInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeProducersRequestTopicRequestList(
  r: Reader,
  n: number,
): readonly DescribeProducersRequestTopicRequest[] {
  const list = allocateList<DescribeProducersRequestTopicRequest>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeProducersRequestTopicRequest = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitionIndexes: readInt32s(r, "partitionIndexes", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeProducersRequest(r: Reader): DescribeProducersRequest {
  const m: DescribeProducersRequest = {
    topics: readDescribeProducersRequestTopicRequestList(r, readCount(r, "topics", COMPACT, 3)),
  };
  readTags(r, m);
  return m;
}

function writeDescribeProducersRequestTopicRequestList(
  w: Writer,
  list: readonly DescribeProducersRequestTopicRequestInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitionIndexes, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeInt32s(w, "partitionIndexes", partitionIndexes, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeProducersRequest(w: Writer, m: DescribeProducersRequestInit): void {
  const { topics, unknownTaggedFields } = m;
  writeDescribeProducersRequestTopicRequestList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeProducersResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeProducersResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeProducersResponse {
  return runDecode(
    "DescribeProducersResponse",
    0,
    0,
    readDescribeProducersResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeProducersResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeProducersResponse(
  message: DescribeProducersResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "DescribeProducersResponse",
    0,
    0,
    writeDescribeProducersResponse,
    message,
    version,
  );
}

/** The codec of DescribeProducersResponse, for registries and tracing. */
export const DescribeProducersResponseCodec: MessageCodec<
  DescribeProducersResponse,
  DescribeProducersResponseInit
> = {
  name: "DescribeProducersResponse",
  type: "response",
  module: "clients",
  apiKey: 61,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDescribeProducersResponse,
  encode: encodeDescribeProducersResponse,
};

/** A struct in DescribeProducersResponse, versions 0. */
export interface DescribeProducersResponseProducerState {
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   *
   * @generated from DescribeProducersResponse.json ProducerState.ProducerId
   */
  producerId: bigint;
  /**
   * The latest epoch that the partition has seen for this producer ID. Batches with a lower epoch
   * are rejected.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeProducersResponse.json ProducerState.ProducerEpoch
   */
  producerEpoch: number;
  /**
   * The sequence number of the last record that the producer wrote to this partition, or -1 if no
   * batch is tracked for its current epoch.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from DescribeProducersResponse.json ProducerState.LastSequence
   */
  lastSequence: number;
  /**
   * The timestamp of the producer's latest batch or transaction marker, in milliseconds since the
   * Unix epoch, or -1 if it is not known. For a batch, it can come from the producer's clock.
   *
   * Type int64, versions 0+, default -1.
   *
   * @generated from DescribeProducersResponse.json ProducerState.LastTimestamp
   */
  lastTimestamp: bigint;
  /**
   * The epoch of the transaction coordinator that wrote the latest marker for this producer, or -1
   * if there is none. WriteTxnMarkers needs it to abort a hanging transaction.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeProducersResponse.json ProducerState.CoordinatorEpoch
   */
  coordinatorEpoch: number;
  /**
   * The offset of the first record of the producer's open transaction, or -1 if it has none here.
   * Consumers with `read_committed` cannot pass this offset until the transaction ends.
   *
   * Type int64, versions 0+, default -1.
   *
   * @generated from DescribeProducersResponse.json ProducerState.CurrentTxnStartOffset
   */
  currentTxnStartOffset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeProducersResponseProducerState. Omitted fields get their default value.
 */
export interface DescribeProducersResponseProducerStateInit {
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   * See {@linkcode DescribeProducersResponseProducerState.producerId}.
   */
  producerId: bigint;
  /**
   * The latest epoch that the partition has seen for this producer ID. Batches with a lower epoch
   * are rejected.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeProducersResponseProducerState.producerEpoch}.
   */
  producerEpoch: number;
  /**
   * The sequence number of the last record that the producer wrote to this partition, or -1 if no
   * batch is tracked for its current epoch.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode DescribeProducersResponseProducerState.lastSequence}.
   */
  lastSequence?: number | undefined;
  /**
   * The timestamp of the producer's latest batch or transaction marker, in milliseconds since the
   * Unix epoch, or -1 if it is not known. For a batch, it can come from the producer's clock.
   *
   * Type int64, versions 0+, default -1.
   * See {@linkcode DescribeProducersResponseProducerState.lastTimestamp}.
   */
  lastTimestamp?: bigint | undefined;
  /**
   * The epoch of the transaction coordinator that wrote the latest marker for this producer, or -1
   * if there is none. WriteTxnMarkers needs it to abort a hanging transaction.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeProducersResponseProducerState.coordinatorEpoch}.
   */
  coordinatorEpoch: number;
  /**
   * The offset of the first record of the producer's open transaction, or -1 if it has none here.
   * Consumers with `read_committed` cannot pass this offset until the transaction ends.
   *
   * Type int64, versions 0+, default -1.
   * See {@linkcode DescribeProducersResponseProducerState.currentTxnStartOffset}.
   */
  currentTxnStartOffset?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeProducersResponse, versions 0. */
export interface DescribeProducersResponsePartitionResponse {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeProducersResponse.json PartitionResponse.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 on success. Errors include NOT_LEADER_OR_FOLLOWER (6) if the broker has no replica of the
   * partition, UNKNOWN_TOPIC_OR_PARTITION (3) and TOPIC_AUTHORIZATION_FAILED (29).
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeProducersResponse.json PartitionResponse.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from DescribeProducersResponse.json PartitionResponse.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The producers that this replica has state for, whether or not they are still connected. One
   * without an open transaction is removed after it has been idle for `producer.id.expiration.ms`.
   *
   * Type []ProducerState, versions 0+.
   *
   * @generated from DescribeProducersResponse.json PartitionResponse.ActiveProducers
   */
  activeProducers: readonly DescribeProducersResponseProducerState[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeProducersResponsePartitionResponse. Omitted fields get their default value.
 */
export interface DescribeProducersResponsePartitionResponseInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeProducersResponsePartitionResponse.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 on success. Errors include NOT_LEADER_OR_FOLLOWER (6) if the broker has no replica of the
   * partition, UNKNOWN_TOPIC_OR_PARTITION (3) and TOPIC_AUTHORIZATION_FAILED (29).
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeProducersResponsePartitionResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode DescribeProducersResponsePartitionResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The producers that this replica has state for, whether or not they are still connected. One
   * without an open transaction is removed after it has been idle for `producer.id.expiration.ms`.
   *
   * Type []ProducerState, versions 0+.
   * See {@linkcode DescribeProducersResponsePartitionResponse.activeProducers}.
   */
  activeProducers: readonly DescribeProducersResponseProducerStateInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeProducersResponse, versions 0. */
export interface DescribeProducersResponseTopicResponse {
  /**
   * The topic name from the request, by which the client matches these results.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeProducersResponse.json TopicResponse.Name
   */
  name: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResponse, versions 0+.
   *
   * @generated from DescribeProducersResponse.json TopicResponse.Partitions
   */
  partitions: readonly DescribeProducersResponsePartitionResponse[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeProducersResponseTopicResponse. Omitted fields get their default value.
 */
export interface DescribeProducersResponseTopicResponseInit {
  /**
   * The topic name from the request, by which the client matches these results.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeProducersResponseTopicResponse.name}.
   */
  name: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResponse, versions 0+.
   * See {@linkcode DescribeProducersResponseTopicResponse.partitions}.
   */
  partitions: readonly DescribeProducersResponsePartitionResponseInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the state that the broker keeps for each producer of each partition. After
 * NOT_LEADER_OR_FOLLOWER (6), refresh the metadata and retry with the leader.
 *
 * A response with API key 61. Versions: 0. Flexible versions: 0+.
 */
export interface DescribeProducersResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeProducersResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each requested topic. Errors that concern a whole topic are repeated in each of
   * its partitions.
   *
   * Type []TopicResponse, versions 0+.
   *
   * @generated from DescribeProducersResponse.json Topics
   */
  topics: readonly DescribeProducersResponseTopicResponse[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the state that the broker keeps for each producer of each partition. After
 * NOT_LEADER_OR_FOLLOWER (6), refresh the metadata and retry with the leader.
 *
 * The input for encoding DescribeProducersResponse. Omitted fields get their default value.
 */
export interface DescribeProducersResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeProducersResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each requested topic. Errors that concern a whole topic are repeated in each of
   * its partitions.
   *
   * Type []TopicResponse, versions 0+.
   * See {@linkcode DescribeProducersResponse.topics}.
   */
  topics: readonly DescribeProducersResponseTopicResponseInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeProducersResponseProducerStateList(
  r: Reader,
  n: number,
): readonly DescribeProducersResponseProducerState[] {
  const list = allocateList<DescribeProducersResponseProducerState>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeProducersResponseProducerState = {
      producerId: readInt64(r, "producerId"),
      producerEpoch: readInt32(r, "producerEpoch"),
      lastSequence: readInt32(r, "lastSequence"),
      lastTimestamp: readInt64(r, "lastTimestamp"),
      coordinatorEpoch: readInt32(r, "coordinatorEpoch"),
      currentTxnStartOffset: readInt64(r, "currentTxnStartOffset"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeProducersResponsePartitionResponseList(
  r: Reader,
  n: number,
): readonly DescribeProducersResponsePartitionResponse[] {
  const list = allocateList<DescribeProducersResponsePartitionResponse>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeProducersResponsePartitionResponse = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
      activeProducers: readDescribeProducersResponseProducerStateList(
        r,
        readCount(r, "activeProducers", COMPACT, 37),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeProducersResponseTopicResponseList(
  r: Reader,
  n: number,
): readonly DescribeProducersResponseTopicResponse[] {
  const list = allocateList<DescribeProducersResponseTopicResponse>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeProducersResponseTopicResponse = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitions: readDescribeProducersResponsePartitionResponseList(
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

function readDescribeProducersResponse(r: Reader): DescribeProducersResponse {
  const m: DescribeProducersResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    topics: readDescribeProducersResponseTopicResponseList(r, readCount(r, "topics", COMPACT, 3)),
  };
  readTags(r, m);
  return m;
}

function writeDescribeProducersResponseProducerStateList(
  w: Writer,
  list: readonly DescribeProducersResponseProducerStateInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      producerId,
      producerEpoch,
      lastSequence = -1,
      lastTimestamp = MINUS_ONE,
      coordinatorEpoch,
      currentTxnStartOffset = MINUS_ONE,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.LastSequence !== undefined || raw.last_sequence !== undefined) {
      checkSpelling(w, m, "lastSequence");
    }
    if (raw.LastTimestamp !== undefined || raw.last_timestamp !== undefined) {
      checkSpelling(w, m, "lastTimestamp");
    }
    if (raw.CurrentTxnStartOffset !== undefined || raw.current_txn_start_offset !== undefined) {
      checkSpelling(w, m, "currentTxnStartOffset");
    }
    let p = w.reserve(36);
    p = putInt64(w, p, "producerId", producerId);
    p = putInt32(w, p, "producerEpoch", producerEpoch);
    p = putInt32(w, p, "lastSequence", lastSequence);
    p = putInt64(w, p, "lastTimestamp", lastTimestamp);
    p = putInt32(w, p, "coordinatorEpoch", coordinatorEpoch);
    putInt64(w, p, "currentTxnStartOffset", currentTxnStartOffset);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeProducersResponsePartitionResponseList(
  w: Writer,
  list: readonly DescribeProducersResponsePartitionResponseInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      errorCode = 0,
      errorMessage = null,
      activeProducers,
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
    writeDescribeProducersResponseProducerStateList(
      w,
      activeProducers,
      writeCount(w, "activeProducers", activeProducers, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeProducersResponseTopicResponseList(
  w: Writer,
  list: readonly DescribeProducersResponseTopicResponseInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeDescribeProducersResponsePartitionResponseList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeProducersResponse(w: Writer, m: DescribeProducersResponseInit): void {
  const { throttleTimeMs = 0, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDescribeProducersResponseTopicResponseList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The DescribeProducers API for clients: encodes requests and decodes responses.
 *
 * Lists the idempotent and transactional producers that partitions track, mainly to find hanging
 * transactions (KIP-664). An admin client sends it to the partition leader, or to another replica
 * to inspect that replica's state. It needs the `READ` permission on the topics.
 *
 * Returns the state that the broker keeps for each producer of each partition. After
 * NOT_LEADER_OR_FOLLOWER (6), refresh the metadata and retry with the leader.
 *
 * See {@linkcode DescribeProducersRequest} and {@linkcode DescribeProducersResponse} for the fields.
 */
export const DescribeProducers: Api<DescribeProducersRequestInit, DescribeProducersResponse> = {
  name: "DescribeProducers",
  key: 61,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    topics: [{
      name: true,
      partitionIndexes: true,
    }],
  },
  encodeRequest: encodeDescribeProducersRequest,
  decodeResponse: decodeDescribeProducersResponse,
  requestWriter: [encodeDescribeProducersRequest, 0, 0, writeDescribeProducersRequest],
  responseReader: [decodeDescribeProducersResponse, 0, 0, readDescribeProducersResponse],
};

/** The DescribeProducers API for servers: decodes requests and encodes responses. */
export const DescribeProducersServer: ServerApi<
  DescribeProducersRequest,
  DescribeProducersResponseInit
> = {
  name: "DescribeProducers",
  key: 61,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeDescribeProducersRequest,
  encodeResponse: encodeDescribeProducersResponse,
  responseWriter: [encodeDescribeProducersResponse, 0, 0, writeDescribeProducersResponse],
  requestReader: [decodeDescribeProducersRequest, 0, 0, readDescribeProducersRequest],
};

const describeProducersRequestTopicRequestShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
    { name: "partitionIndexes", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

/** Describes DescribeProducersRequest for `formatJson` and `parseJson`. */
export const describeProducersRequestShape: Shape<DescribeProducersRequest> = {
  name: "DescribeProducersRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeProducersRequestTopicRequestShape,
      required: true,
    },
  ],
};

const describeProducersResponseProducerStateShape: StructShape = {
  fields: [
    { name: "producerId", type: "int64", versions: [0, 32767], entityType: "producerId" },
    { name: "producerEpoch", type: "int32", versions: [0, 32767] },
    { name: "lastSequence", type: "int32", versions: [0, 32767], default: -1 },
    { name: "lastTimestamp", type: "int64", versions: [0, 32767], default: -1n },
    { name: "coordinatorEpoch", type: "int32", versions: [0, 32767] },
    { name: "currentTxnStartOffset", type: "int64", versions: [0, 32767], default: -1n },
  ],
};

const describeProducersResponsePartitionResponseShape: StructShape = {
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
      name: "activeProducers",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeProducersResponseProducerStateShape,
    },
  ],
};

const describeProducersResponseTopicResponseShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeProducersResponsePartitionResponseShape,
    },
  ],
};

/** Describes DescribeProducersResponse for `formatJson` and `parseJson`. */
export const describeProducersResponseShape: Shape<DescribeProducersResponse> = {
  name: "DescribeProducersResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeProducersResponseTopicResponseShape,
    },
  ],
};
