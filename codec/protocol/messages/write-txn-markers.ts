// Generated from schemas/clients/WriteTxnMarkers{Request,Response}.json. Do not edit.

/**
 * WriteTxnMarkers (API, key 27), versions 0-2.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putBool,
  putInt16,
  putInt32,
  putInt64,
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
  writeInt32,
  writeInt32s,
  writeInt64,
  writeInt8,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a WriteTxnMarkers request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a WriteTxnMarkers request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeWriteTxnMarkersRequest(
  message: WriteTxnMarkersRequestInit,
  version: number,
): Bytes {
  return runEncode("WriteTxnMarkersRequest", 0, 2, writeWriteTxnMarkersRequest, message, version);
}

/** Both directions of WriteTxnMarkersRequest, for registries. */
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
  write: writeWriteTxnMarkersRequest,
};

/** Part of WriteTxnMarkersRequest, versions 0-2. */
export interface WriteTxnMarkersRequestWritableTxnMarkerTopic {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarkerTopic.Name
   */
  name: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarkerTopic.PartitionIndexes
   */
  partitionIndexes: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for WriteTxnMarkersRequestWritableTxnMarkerTopic; fields with a default may be left out.
 */
export interface WriteTxnMarkersRequestWritableTxnMarkerTopicInit {
  /** See {@linkcode WriteTxnMarkersRequestWritableTxnMarkerTopic.name}. */
  name: string;
  /** See {@linkcode WriteTxnMarkersRequestWritableTxnMarkerTopic.partitionIndexes}. */
  partitionIndexes: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of WriteTxnMarkersRequest, versions 0-2. */
export interface WriteTxnMarkersRequestWritableTxnMarker {
  /**
   * int64, versions 0+, producerId.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.ProducerId
   */
  producerId: bigint;
  /**
   * int16, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.ProducerEpoch
   */
  producerEpoch: number;
  /**
   * bool, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.TransactionResult
   */
  transactionResult: boolean;
  /**
   * []WritableTxnMarkerTopic, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.Topics
   */
  topics: readonly WriteTxnMarkersRequestWritableTxnMarkerTopic[];
  /**
   * int32, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.CoordinatorEpoch
   */
  coordinatorEpoch: number;
  /**
   * int8, versions 2+, default 0, ignorable.
   *
   * @generated from WriteTxnMarkersRequest.json WritableTxnMarker.TransactionVersion
   */
  transactionVersion: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for WriteTxnMarkersRequestWritableTxnMarker; fields with a default may be left out.
 */
export interface WriteTxnMarkersRequestWritableTxnMarkerInit {
  /** See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.producerId}. */
  producerId: bigint;
  /** See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.producerEpoch}. */
  producerEpoch: number;
  /** See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.transactionResult}. */
  transactionResult: boolean;
  /** See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.topics}. */
  topics: readonly WriteTxnMarkersRequestWritableTxnMarkerTopicInit[];
  /** See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.coordinatorEpoch}. */
  coordinatorEpoch: number;
  /** See {@linkcode WriteTxnMarkersRequestWritableTxnMarker.transactionVersion}. */
  transactionVersion?: number | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** WriteTxnMarkersRequest: a request, key 27, versions 0-2, flexible versions 1+. */
export interface WriteTxnMarkersRequest {
  /**
   * []WritableTxnMarker, versions 0+.
   *
   * @generated from WriteTxnMarkersRequest.json Markers
   */
  markers: readonly WriteTxnMarkersRequestWritableTxnMarker[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for WriteTxnMarkersRequest; fields with a default may be left out. */
export interface WriteTxnMarkersRequestInit {
  /** See {@linkcode WriteTxnMarkersRequest.markers}. */
  markers: readonly WriteTxnMarkersRequestWritableTxnMarkerInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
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
    w.intoElement(i, m);
    const {
      producerId,
      producerEpoch,
      transactionResult,
      topics,
      coordinatorEpoch,
      transactionVersion = 0,
      unknownTaggedFields,
    } = m;
    const atProducerId = w.reserve(11);
    putInt64(w, atProducerId, "producerId", producerId);
    putInt16(w, atProducerId + 8, "producerEpoch", producerEpoch);
    putBool(w, atProducerId + 10, "transactionResult", transactionResult);
    writeWriteTxnMarkersRequestWritableTxnMarkerTopicList(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
      version,
    );
    writeInt32(w, "coordinatorEpoch", coordinatorEpoch);
    if (version >= 2) writeInt8(w, "transactionVersion", transactionVersion);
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
 * Decodes the body of a WriteTxnMarkers response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a WriteTxnMarkers response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeWriteTxnMarkersResponse(
  message: WriteTxnMarkersResponseInit,
  version: number,
): Bytes {
  return runEncode("WriteTxnMarkersResponse", 0, 2, writeWriteTxnMarkersResponse, message, version);
}

/** Both directions of WriteTxnMarkersResponse, for registries. */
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
  write: writeWriteTxnMarkersResponse,
};

/** Part of WriteTxnMarkersResponse, versions 0-2. */
export interface WriteTxnMarkersResponseWritableTxnMarkerPartitionResult {
  /**
   * int32, versions 0+.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerPartitionResult.PartitionIndex
   */
  partitionIndex: number;
  /**
   * int16, versions 0+.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerPartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for WriteTxnMarkersResponseWritableTxnMarkerPartitionResult; fields with a default may be left out.
 */
export interface WriteTxnMarkersResponseWritableTxnMarkerPartitionResultInit {
  /** See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerPartitionResult.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerPartitionResult.errorCode}. */
  errorCode: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of WriteTxnMarkersResponse, versions 0-2. */
export interface WriteTxnMarkersResponseWritableTxnMarkerTopicResult {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerTopicResult.Name
   */
  name: string;
  /**
   * []WritableTxnMarkerPartitionResult, versions 0+.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerTopicResult.Partitions
   */
  partitions: readonly WriteTxnMarkersResponseWritableTxnMarkerPartitionResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for WriteTxnMarkersResponseWritableTxnMarkerTopicResult; fields with a default may be left out.
 */
export interface WriteTxnMarkersResponseWritableTxnMarkerTopicResultInit {
  /** See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerTopicResult.name}. */
  name: string;
  /** See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerTopicResult.partitions}. */
  partitions: readonly WriteTxnMarkersResponseWritableTxnMarkerPartitionResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of WriteTxnMarkersResponse, versions 0-2. */
export interface WriteTxnMarkersResponseWritableTxnMarkerResult {
  /**
   * int64, versions 0+, producerId.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerResult.ProducerId
   */
  producerId: bigint;
  /**
   * []WritableTxnMarkerTopicResult, versions 0+.
   *
   * @generated from WriteTxnMarkersResponse.json WritableTxnMarkerResult.Topics
   */
  topics: readonly WriteTxnMarkersResponseWritableTxnMarkerTopicResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for WriteTxnMarkersResponseWritableTxnMarkerResult; fields with a default may be left out.
 */
export interface WriteTxnMarkersResponseWritableTxnMarkerResultInit {
  /** See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerResult.producerId}. */
  producerId: bigint;
  /** See {@linkcode WriteTxnMarkersResponseWritableTxnMarkerResult.topics}. */
  topics: readonly WriteTxnMarkersResponseWritableTxnMarkerTopicResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** WriteTxnMarkersResponse: a response, key 27, versions 0-2, flexible versions 1+. */
export interface WriteTxnMarkersResponse {
  /**
   * []WritableTxnMarkerResult, versions 0+.
   *
   * @generated from WriteTxnMarkersResponse.json Markers
   */
  markers: readonly WriteTxnMarkersResponseWritableTxnMarkerResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for WriteTxnMarkersResponse; fields with a default may be left out. */
export interface WriteTxnMarkersResponseInit {
  /** See {@linkcode WriteTxnMarkersResponse.markers}. */
  markers: readonly WriteTxnMarkersResponseWritableTxnMarkerResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
    const { partitionIndex, errorCode, unknownTaggedFields } = m;
    const atPartitionIndex = w.reserve(6);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt16(w, atPartitionIndex + 4, "errorCode", errorCode);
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
    w.intoElement(i, m);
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
    w.intoElement(i, m);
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

/** The client's half of WriteTxnMarkers. */
export const WriteTxnMarkers: Api<WriteTxnMarkersRequestInit, WriteTxnMarkersResponse> = {
  name: "WriteTxnMarkers",
  key: 27,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 1,
  encodeRequest: encodeWriteTxnMarkersRequest,
  decodeResponse: decodeWriteTxnMarkersResponse,
};

/** The broker's half of WriteTxnMarkers. */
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
};

const writeTxnMarkersRequestWritableTxnMarkerTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "partitionIndexes", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const writeTxnMarkersRequestWritableTxnMarkerShape: StructShape = {
  fields: [
    { name: "producerId", type: "int64", versions: [0, 32767] },
    { name: "producerEpoch", type: "int16", versions: [0, 32767] },
    { name: "transactionResult", type: "bool", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeTxnMarkersRequestWritableTxnMarkerTopicShape,
    },
    { name: "coordinatorEpoch", type: "int32", versions: [0, 32767] },
    { name: "transactionVersion", type: "int8", versions: [2, 32767], ignorable: true },
  ],
};

/** The shape of WriteTxnMarkersRequest. */
export const writeTxnMarkersRequestShape: Shape = {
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
    { name: "name", type: "string", versions: [0, 32767] },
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
    { name: "producerId", type: "int64", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeTxnMarkersResponseWritableTxnMarkerTopicResultShape,
    },
  ],
};

/** The shape of WriteTxnMarkersResponse. */
export const writeTxnMarkersResponseShape: Shape = {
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
