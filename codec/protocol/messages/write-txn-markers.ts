// Generated from schemas/clients/WriteTxnMarkers{Request,Response}.json. Do not edit.

/**
 * The WriteTxnMarkers API (key 27), versions 0-2.
 *
 * The transaction coordinator sends this to the leaders of a transaction's partitions to append a
 * commit or abort marker to each, which lets the last stable offset advance (KIP-98). Admin
 * clients use it to abort a hanging transaction (KIP-664). It requires CLUSTER_ACTION or ALTER
 * permission on the cluster. Kafka 4 removed version 0.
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
  putBool,
  putInt16,
  putInt32,
  putInt64,
  putInt8,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readInt8,
  readString,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32s,
  writeInt64,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a WriteTxnMarkersRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeWriteTxnMarkersRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): WriteTxnMarkersRequest {
  return runDecode(
    "WriteTxnMarkersRequest",
    0,
    2,
    readWriteTxnMarkersRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a WriteTxnMarkersRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeWriteTxnMarkersRequest(
  message: WriteTxnMarkersRequestInit,
  version: number,
): Bytes {
  return runEncode("WriteTxnMarkersRequest", 0, 2, writeWriteTxnMarkersRequest, message, version);
}

/** The codec of WriteTxnMarkersRequest, for registries and tracing. */
export const WriteTxnMarkersRequestCodec: MessageCodec<
  WriteTxnMarkersRequest,
  WriteTxnMarkersRequestInit
> = {
  name: "WriteTxnMarkersRequest",
  type: "request",
  module: "clients",
  apiKey: 27,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 1,
  decode: decodeWriteTxnMarkersRequest,
  encode: encodeWriteTxnMarkersRequest,
};

/** A struct in WriteTxnMarkersRequest, versions 0-2. */
export interface WriteTxnMarkersRequestWritableTxnMarkerTopic {
  /**
   * A topic that is part of the transaction. A marker in `__consumer_offsets` also applies or
   * discards the offsets from TxnOffsetCommit.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarkerTopic.Name
   */
  name: string;
  /**
   * The numbers of the partitions that each receive one marker, as a control batch that takes up
   * one offset.
   *
   * Type []int32, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarkerTopic.PartitionIndexes
   */
  partitionIndexes: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteTxnMarkersRequestWritableTxnMarkerTopic. Omitted fields get their default value.
 */
export interface WriteTxnMarkersRequestWritableTxnMarkerTopicInit {
  /**
   * A topic that is part of the transaction. A marker in `__consumer_offsets` also applies or
   * discards the offsets from TxnOffsetCommit.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode WriteTxnMarkersRequestWritableTxnMarkerTopic.name}.
   */
  name: string;
  /**
   * The numbers of the partitions that each receive one marker, as a control batch that takes up
   * one offset.
   *
   * Type []int32, versions 0+.
   * See {@linkcode WriteTxnMarkersRequestWritableTxnMarkerTopic.partitionIndexes}.
   */
  partitionIndexes: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in WriteTxnMarkersRequest, versions 0-2. */
export interface WriteTxnMarkersRequestWritableTxnMarker {
  /**
   * The producer whose open transaction the marker ends. A producer has at most one open
   * transaction in a partition.
   *
   * Type int64, versions 0+, entity type producerId.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.ProducerId
   */
  producerId: bigint;
  /**
   * The epoch to write in the marker. One that is older than the partition's latest epoch for this
   * producer fails with INVALID_PRODUCER_EPOCH (47), and a newer one fences further writes with the
   * old epoch.
   *
   * Type int16, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.ProducerEpoch
   */
  producerEpoch: number;
  /**
   * True writes a commit marker. False writes an abort marker, so that READ_COMMITTED consumers
   * skip the transaction's records.
   *
   * Type bool, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.TransactionResult
   */
  transactionResult: boolean;
  /**
   * The partitions of the transaction that the receiving broker leads, grouped by topic.
   *
   * Type []WritableTxnMarkerTopic, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.Topics
   */
  topics: readonly WriteTxnMarkersRequestWritableTxnMarkerTopic[];
  /**
   * The leader epoch of the coordinator's partition of `__transaction_state`. One that is older
   * than in the producer's previous marker fails with TRANSACTION_COORDINATOR_FENCED (52).
   *
   * Type int32, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.CoordinatorEpoch
   */
  coordinatorEpoch: number;
  /**
   * The `transaction.version` that the transaction used. From 2, a marker must have a higher epoch
   * than the open transaction, so that a delayed marker cannot end a later one (KIP-1228). With 0
   * or 1, an equal epoch is accepted.
   *
   * Type int8, versions 2+, default 0, ignorable.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.TransactionVersion
   */
  transactionVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteTxnMarkersRequestWritableTxnMarker. Omitted fields get their default value.
 */
export interface WriteTxnMarkersRequestWritableTxnMarkerInit {
  /**
   * The producer whose open transaction the marker ends. A producer has at most one open
   * transaction in a partition.
   *
   * Type int64, versions 0+, entity type producerId.
   * See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.producerId}.
   */
  producerId: bigint;
  /**
   * The epoch to write in the marker. One that is older than the partition's latest epoch for this
   * producer fails with INVALID_PRODUCER_EPOCH (47), and a newer one fences further writes with the
   * old epoch.
   *
   * Type int16, versions 0+.
   * See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.producerEpoch}.
   */
  producerEpoch: number;
  /**
   * True writes a commit marker. False writes an abort marker, so that READ_COMMITTED consumers
   * skip the transaction's records.
   *
   * Type bool, versions 0+.
   * See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.transactionResult}.
   */
  transactionResult: boolean;
  /**
   * The partitions of the transaction that the receiving broker leads, grouped by topic.
   *
   * Type []WritableTxnMarkerTopic, versions 0+.
   * See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.topics}.
   */
  topics: readonly WriteTxnMarkersRequestWritableTxnMarkerTopicInit[];
  /**
   * The leader epoch of the coordinator's partition of `__transaction_state`. One that is older
   * than in the producer's previous marker fails with TRANSACTION_COORDINATOR_FENCED (52).
   *
   * Type int32, versions 0+.
   * See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.coordinatorEpoch}.
   */
  coordinatorEpoch: number;
  /**
   * The `transaction.version` that the transaction used. From 2, a marker must have a higher epoch
   * than the open transaction, so that a delayed marker cannot end a later one (KIP-1228). With 0
   * or 1, an equal epoch is accepted.
   *
   * Type int8, versions 2+, default 0, ignorable.
   * See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.transactionVersion}.
   */
  transactionVersion?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The transaction coordinator sends this to the leaders of a transaction's partitions to append a
 * commit or abort marker to each, which lets the last stable offset advance (KIP-98). Admin
 * clients use it to abort a hanging transaction (KIP-664). It requires CLUSTER_ACTION or ALTER
 * permission on the cluster. Kafka 4 removed version 0.
 *
 * A request with API key 27. Versions: 0-2. Flexible versions: 1+.
 */
export interface WriteTxnMarkersRequest {
  /**
   * One entry for each transaction to complete on the receiving broker. A request can combine those
   * of many producers.
   *
   * Type []WritableTxnMarker, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json Markers
   */
  markers: readonly WriteTxnMarkersRequestWritableTxnMarker[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The transaction coordinator sends this to the leaders of a transaction's partitions to append a
 * commit or abort marker to each, which lets the last stable offset advance (KIP-98). Admin
 * clients use it to abort a hanging transaction (KIP-664). It requires CLUSTER_ACTION or ALTER
 * permission on the cluster. Kafka 4 removed version 0.
 *
 * The input for encoding WriteTxnMarkersRequest. Omitted fields get their default value.
 */
export interface WriteTxnMarkersRequestInit {
  /**
   * One entry for each transaction to complete on the receiving broker. A request can combine those
   * of many producers.
   *
   * Type []WritableTxnMarker, versions 0+.
   * See {@linkcode WriteTxnMarkersRequest.markers}.
   */
  markers: readonly WriteTxnMarkersRequestWritableTxnMarkerInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readWriteTxnMarkersRequestWritableTxnMarkerTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly WriteTxnMarkersRequestWritableTxnMarkerTopic[] {
  const flexible = version >= 1;
  const list = allocateList<WriteTxnMarkersRequestWritableTxnMarkerTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteTxnMarkersRequestWritableTxnMarkerTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitionIndexes: readInt32s(r, "partitionIndexes", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteTxnMarkersRequestWritableTxnMarkerList(
  r: Reader,
  n: number,
  version: number,
): readonly WriteTxnMarkersRequestWritableTxnMarker[] {
  const flexible = version >= 1;
  const list = allocateList<WriteTxnMarkersRequestWritableTxnMarker>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteTxnMarkersRequestWritableTxnMarker = {
      producerId: readInt64(r, "producerId"),
      producerEpoch: readInt16(r, "producerEpoch"),
      transactionResult: readBool(r, "transactionResult"),
      topics: readWriteTxnMarkersRequestWritableTxnMarkerTopicList(
        r,
        readCount(r, "topics", flexible, version >= 1 ? 3 : 6),
        version,
      ),
      coordinatorEpoch: readInt32(r, "coordinatorEpoch"),
      transactionVersion: version >= 2 ? readInt8(r, "transactionVersion") : 0,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteTxnMarkersRequest(r: Reader, version: number): WriteTxnMarkersRequest {
  const flexible = version >= 1;
  const m: WriteTxnMarkersRequest = {
    markers: readWriteTxnMarkersRequestWritableTxnMarkerList(
      r,
      readCount(r, "markers", flexible, version >= 2 ? 18 : version >= 1 ? 17 : 19),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeWriteTxnMarkersRequestWritableTxnMarkerTopicList(
  w: Writer,
  list: readonly WriteTxnMarkersRequestWritableTxnMarkerTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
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

function writeWriteTxnMarkersRequestWritableTxnMarkerList(
  w: Writer,
  list: readonly WriteTxnMarkersRequestWritableTxnMarkerInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      producerId,
      producerEpoch,
      transactionResult,
      topics,
      coordinatorEpoch,
      transactionVersion = 0,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.TransactionVersion !== undefined || raw.transaction_version !== undefined) {
      checkSpelling(w, m, "transactionVersion");
    }
    let p = w.reserve(11);
    p = putInt64(w, p, "producerId", producerId);
    p = putInt16(w, p, "producerEpoch", producerEpoch);
    putBool(w, p, "transactionResult", transactionResult);
    writeWriteTxnMarkersRequestWritableTxnMarkerTopicList(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
      version,
    );
    p = w.reserve(5);
    p = putInt32(w, p, "coordinatorEpoch", coordinatorEpoch);
    if (version >= 2) p = putInt8(w, p, "transactionVersion", transactionVersion);
    w.position = p;
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteTxnMarkersRequest(
  w: Writer,
  m: WriteTxnMarkersRequestInit,
  version: number,
): void {
  const flexible = version >= 1;
  const { markers, unknownTaggedFields } = m;
  writeWriteTxnMarkersRequestWritableTxnMarkerList(
    w,
    markers,
    writeCount(w, "markers", markers, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a WriteTxnMarkersResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeWriteTxnMarkersResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): WriteTxnMarkersResponse {
  return runDecode(
    "WriteTxnMarkersResponse",
    0,
    2,
    readWriteTxnMarkersResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a WriteTxnMarkersResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeWriteTxnMarkersResponse(
  message: WriteTxnMarkersResponseInit,
  version: number,
): Bytes {
  return runEncode("WriteTxnMarkersResponse", 0, 2, writeWriteTxnMarkersResponse, message, version);
}

/** The codec of WriteTxnMarkersResponse, for registries and tracing. */
export const WriteTxnMarkersResponseCodec: MessageCodec<
  WriteTxnMarkersResponse,
  WriteTxnMarkersResponseInit
> = {
  name: "WriteTxnMarkersResponse",
  type: "response",
  module: "clients",
  apiKey: 27,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 1,
  decode: decodeWriteTxnMarkersResponse,
  encode: encodeWriteTxnMarkersResponse,
};

/** A struct in WriteTxnMarkersResponse, versions 0-2. */
export interface WriteTxnMarkersResponseWritableTxnMarkerPartitionResult {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerPartitionResult.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the marker was written. UNKNOWN_TOPIC_OR_PARTITION (3), NOT_LEADER_OR_FOLLOWER (6) and
   * NOT_ENOUGH_REPLICAS (19) are retried. After INVALID_PRODUCER_EPOCH (47) or
   * TRANSACTION_COORDINATOR_FENCED (52), the coordinator stops.
   *
   * Type int16, versions 0+.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerPartitionResult.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteTxnMarkersResponseWritableTxnMarkerPartitionResult. Omitted fields get their default value.
 */
export interface WriteTxnMarkersResponseWritableTxnMarkerPartitionResultInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerPartitionResult.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the marker was written. UNKNOWN_TOPIC_OR_PARTITION (3), NOT_LEADER_OR_FOLLOWER (6) and
   * NOT_ENOUGH_REPLICAS (19) are retried. After INVALID_PRODUCER_EPOCH (47) or
   * TRANSACTION_COORDINATOR_FENCED (52), the coordinator stops.
   *
   * Type int16, versions 0+.
   * See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerPartitionResult.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in WriteTxnMarkersResponse, versions 0-2. */
export interface WriteTxnMarkersResponseWritableTxnMarkerTopicResult {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerTopicResult.Name
   */
  name: string;
  /**
   * The outcome for each partition of this topic. A marker can be written in some partitions and
   * fail in others.
   *
   * Type []WritableTxnMarkerPartitionResult, versions 0+.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerTopicResult.Partitions
   */
  partitions: readonly WriteTxnMarkersResponseWritableTxnMarkerPartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteTxnMarkersResponseWritableTxnMarkerTopicResult. Omitted fields get their default value.
 */
export interface WriteTxnMarkersResponseWritableTxnMarkerTopicResultInit {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerTopicResult.name}.
   */
  name: string;
  /**
   * The outcome for each partition of this topic. A marker can be written in some partitions and
   * fail in others.
   *
   * Type []WritableTxnMarkerPartitionResult, versions 0+.
   * See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerTopicResult.partitions}.
   */
  partitions: readonly WriteTxnMarkersResponseWritableTxnMarkerPartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in WriteTxnMarkersResponse, versions 0-2. */
export interface WriteTxnMarkersResponseWritableTxnMarkerResult {
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerResult.ProducerId
   */
  producerId: bigint;
  /**
   * The outcome of this producer's marker in each of its partitions, grouped by topic.
   *
   * Type []WritableTxnMarkerTopicResult, versions 0+.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerResult.Topics
   */
  topics: readonly WriteTxnMarkersResponseWritableTxnMarkerTopicResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteTxnMarkersResponseWritableTxnMarkerResult. Omitted fields get their default value.
 */
export interface WriteTxnMarkersResponseWritableTxnMarkerResultInit {
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 0+, entity type producerId.
   * See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerResult.producerId}.
   */
  producerId: bigint;
  /**
   * The outcome of this producer's marker in each of its partitions, grouped by topic.
   *
   * Type []WritableTxnMarkerTopicResult, versions 0+.
   * See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerResult.topics}.
   */
  topics: readonly WriteTxnMarkersResponseWritableTxnMarkerTopicResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the outcome for each marker and partition, after the markers are replicated. The
 * coordinator retries errors such as NOT_LEADER_OR_FOLLOWER (6), and completes the transaction
 * when every partition has its marker.
 *
 * A response with API key 27. Versions: 0-2. Flexible versions: 1+.
 */
export interface WriteTxnMarkersResponse {
  /**
   * One entry for each producer ID in the request, in no particular order.
   *
   * Type []WritableTxnMarkerResult, versions 0+.
   *
   * @generated from WriteTxnMarkersResponse.json Markers
   */
  markers: readonly WriteTxnMarkersResponseWritableTxnMarkerResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the outcome for each marker and partition, after the markers are replicated. The
 * coordinator retries errors such as NOT_LEADER_OR_FOLLOWER (6), and completes the transaction
 * when every partition has its marker.
 *
 * The input for encoding WriteTxnMarkersResponse. Omitted fields get their default value.
 */
export interface WriteTxnMarkersResponseInit {
  /**
   * One entry for each producer ID in the request, in no particular order.
   *
   * Type []WritableTxnMarkerResult, versions 0+.
   * See {@linkcode WriteTxnMarkersResponse.markers}.
   */
  markers: readonly WriteTxnMarkersResponseWritableTxnMarkerResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readWriteTxnMarkersResponseWritableTxnMarkerPartitionResultList(
  r: Reader,
  n: number,
  version: number,
): readonly WriteTxnMarkersResponseWritableTxnMarkerPartitionResult[] {
  const flexible = version >= 1;
  const list = allocateList<WriteTxnMarkersResponseWritableTxnMarkerPartitionResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteTxnMarkersResponseWritableTxnMarkerPartitionResult = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteTxnMarkersResponseWritableTxnMarkerTopicResultList(
  r: Reader,
  n: number,
  version: number,
): readonly WriteTxnMarkersResponseWritableTxnMarkerTopicResult[] {
  const flexible = version >= 1;
  const list = allocateList<WriteTxnMarkersResponseWritableTxnMarkerTopicResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteTxnMarkersResponseWritableTxnMarkerTopicResult = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readWriteTxnMarkersResponseWritableTxnMarkerPartitionResultList(
        r,
        readCount(r, "partitions", flexible, version >= 1 ? 7 : 6),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteTxnMarkersResponseWritableTxnMarkerResultList(
  r: Reader,
  n: number,
  version: number,
): readonly WriteTxnMarkersResponseWritableTxnMarkerResult[] {
  const flexible = version >= 1;
  const list = allocateList<WriteTxnMarkersResponseWritableTxnMarkerResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteTxnMarkersResponseWritableTxnMarkerResult = {
      producerId: readInt64(r, "producerId"),
      topics: readWriteTxnMarkersResponseWritableTxnMarkerTopicResultList(
        r,
        readCount(r, "topics", flexible, version >= 1 ? 3 : 6),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteTxnMarkersResponse(r: Reader, version: number): WriteTxnMarkersResponse {
  const flexible = version >= 1;
  const m: WriteTxnMarkersResponse = {
    markers: readWriteTxnMarkersResponseWritableTxnMarkerResultList(
      r,
      readCount(r, "markers", flexible, version >= 1 ? 10 : 12),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeWriteTxnMarkersResponseWritableTxnMarkerPartitionResultList(
  w: Writer,
  list: readonly WriteTxnMarkersResponseWritableTxnMarkerPartitionResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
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

function writeWriteTxnMarkersResponseWritableTxnMarkerTopicResultList(
  w: Writer,
  list: readonly WriteTxnMarkersResponseWritableTxnMarkerTopicResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeWriteTxnMarkersResponseWritableTxnMarkerPartitionResultList(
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

function writeWriteTxnMarkersResponseWritableTxnMarkerResultList(
  w: Writer,
  list: readonly WriteTxnMarkersResponseWritableTxnMarkerResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { producerId, topics, unknownTaggedFields } = m;
    writeInt64(w, "producerId", producerId);
    writeWriteTxnMarkersResponseWritableTxnMarkerTopicResultList(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteTxnMarkersResponse(
  w: Writer,
  m: WriteTxnMarkersResponseInit,
  version: number,
): void {
  const flexible = version >= 1;
  const { markers, unknownTaggedFields } = m;
  writeWriteTxnMarkersResponseWritableTxnMarkerResultList(
    w,
    markers,
    writeCount(w, "markers", markers, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The WriteTxnMarkers API for clients: encodes requests and decodes responses.
 *
 * The transaction coordinator sends this to the leaders of a transaction's partitions to append a
 * commit or abort marker to each, which lets the last stable offset advance (KIP-98). Admin
 * clients use it to abort a hanging transaction (KIP-664). It requires CLUSTER_ACTION or ALTER
 * permission on the cluster. Kafka 4 removed version 0.
 *
 * Returns the outcome for each marker and partition, after the markers are replicated. The
 * coordinator retries errors such as NOT_LEADER_OR_FOLLOWER (6), and completes the transaction
 * when every partition has its marker.
 *
 * See {@linkcode WriteTxnMarkersRequest} and {@linkcode WriteTxnMarkersResponse} for the fields.
 */
export const WriteTxnMarkers: Api<WriteTxnMarkersRequestInit, WriteTxnMarkersResponse> = {
  name: "WriteTxnMarkers",
  key: 27,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 1,
  requestFields: {
    markers: [{
      producerId: true,
      producerEpoch: true,
      transactionResult: true,
      topics: [{
        name: true,
        partitionIndexes: true,
      }],
      coordinatorEpoch: true,
      transactionVersion: true,
    }],
  },
  encodeRequest: encodeWriteTxnMarkersRequest,
  decodeResponse: decodeWriteTxnMarkersResponse,
  requestWriter: [encodeWriteTxnMarkersRequest, 0, 2, writeWriteTxnMarkersRequest],
  responseReader: [decodeWriteTxnMarkersResponse, 0, 2, readWriteTxnMarkersResponse],
};

/** The WriteTxnMarkers API for servers: decodes requests and encodes responses. */
export const WriteTxnMarkersServer: ServerApi<
  WriteTxnMarkersRequest,
  WriteTxnMarkersResponseInit
> = {
  name: "WriteTxnMarkers",
  key: 27,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 1,
  decodeRequest: decodeWriteTxnMarkersRequest,
  encodeResponse: encodeWriteTxnMarkersResponse,
  responseWriter: [encodeWriteTxnMarkersResponse, 0, 2, writeWriteTxnMarkersResponse],
  requestReader: [decodeWriteTxnMarkersRequest, 0, 2, readWriteTxnMarkersRequest],
};

const writeTxnMarkersRequestWritableTxnMarkerTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
    { name: "partitionIndexes", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

const writeTxnMarkersRequestWritableTxnMarkerShape: StructShape = {
  fields: [
    {
      name: "producerId",
      type: "int64",
      versions: [0, 32767],
      entityType: "producerId",
      required: true,
    },
    { name: "producerEpoch", type: "int16", versions: [0, 32767], required: true },
    { name: "transactionResult", type: "bool", versions: [0, 32767], required: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeTxnMarkersRequestWritableTxnMarkerTopicShape,
      required: true,
    },
    { name: "coordinatorEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "transactionVersion", type: "int8", versions: [2, 32767], ignorable: true },
  ],
};

/** Describes WriteTxnMarkersRequest for `formatJson` and `parseJson`. */
export const writeTxnMarkersRequestShape: Shape<WriteTxnMarkersRequest> = {
  name: "WriteTxnMarkersRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    {
      name: "markers",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeTxnMarkersRequestWritableTxnMarkerShape,
      required: true,
    },
  ],
};

const writeTxnMarkersResponseWritableTxnMarkerPartitionResultShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const writeTxnMarkersResponseWritableTxnMarkerTopicResultShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeTxnMarkersResponseWritableTxnMarkerPartitionResultShape,
    },
  ],
};

const writeTxnMarkersResponseWritableTxnMarkerResultShape: StructShape = {
  fields: [
    { name: "producerId", type: "int64", versions: [0, 32767], entityType: "producerId" },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeTxnMarkersResponseWritableTxnMarkerTopicResultShape,
    },
  ],
};

/** Describes WriteTxnMarkersResponse for `formatJson` and `parseJson`. */
export const writeTxnMarkersResponseShape: Shape<WriteTxnMarkersResponse> = {
  name: "WriteTxnMarkersResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    {
      name: "markers",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeTxnMarkersResponseWritableTxnMarkerResultShape,
    },
  ],
};
