// Generated from schemas/clients/DeleteRecords{Request,Response}.json. Do not edit.

/**
 * DeleteRecords (API, key 21), versions 0-2.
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
  putInt16,
  putInt32,
  putInt64,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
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
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a DeleteRecords request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDeleteRecordsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteRecordsRequest {
  return runDecode("DeleteRecordsRequest", 0, 2, readDeleteRecordsRequest, body, version, options);
}

/**
 * Encodes the body of a DeleteRecords request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDeleteRecordsRequest(
  message: DeleteRecordsRequestInit,
  version: number,
): Bytes {
  return runEncode("DeleteRecordsRequest", 0, 2, writeDeleteRecordsRequest, message, version);
}

/** Both directions of DeleteRecordsRequest, for registries. */
export const DeleteRecordsRequestCodec: MessageCodec<
  DeleteRecordsRequest,
  DeleteRecordsRequestInit
> = {
  name: "DeleteRecordsRequest",
  type: "request",
  module: "clients",
  apiKey: 21,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeDeleteRecordsRequest,
  encode: encodeDeleteRecordsRequest,
  write: writeDeleteRecordsRequest,
};

/** Part of DeleteRecordsRequest, versions 0-2. */
export interface DeleteRecordsRequestPartition {
  /**
   * int32, versions 0+.
   *
   * @generated from DeleteRecordsRequest.json DeleteRecordsPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * int64, versions 0+.
   *
   * @generated from DeleteRecordsRequest.json DeleteRecordsPartition.Offset
   */
  offset: bigint;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DeleteRecordsRequestPartition; fields with a default may be left out.
 */
export interface DeleteRecordsRequestPartitionInit {
  /** See {@linkcode DeleteRecordsRequestPartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode DeleteRecordsRequestPartition.offset}. */
  offset: bigint;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of DeleteRecordsRequest, versions 0-2. */
export interface DeleteRecordsRequestTopic {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from DeleteRecordsRequest.json DeleteRecordsTopic.Name
   */
  name: string;
  /**
   * []DeleteRecordsPartition, versions 0+.
   *
   * @generated from DeleteRecordsRequest.json DeleteRecordsTopic.Partitions
   */
  partitions: readonly DeleteRecordsRequestPartition[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DeleteRecordsRequestTopic; fields with a default may be left out.
 */
export interface DeleteRecordsRequestTopicInit {
  /** See {@linkcode DeleteRecordsRequestTopic.name}. */
  name: string;
  /** See {@linkcode DeleteRecordsRequestTopic.partitions}. */
  partitions: readonly DeleteRecordsRequestPartitionInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** DeleteRecordsRequest: a request, key 21, versions 0-2, flexible versions 2+. */
export interface DeleteRecordsRequest {
  /**
   * []DeleteRecordsTopic, versions 0+.
   *
   * @generated from DeleteRecordsRequest.json Topics
   */
  topics: readonly DeleteRecordsRequestTopic[];
  /**
   * int32, versions 0+.
   *
   * @generated from DeleteRecordsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for DeleteRecordsRequest; fields with a default may be left out. */
export interface DeleteRecordsRequestInit {
  /** See {@linkcode DeleteRecordsRequest.topics}. */
  topics: readonly DeleteRecordsRequestTopicInit[];
  /** See {@linkcode DeleteRecordsRequest.timeoutMs}. */
  timeoutMs: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteRecordsRequestPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteRecordsRequestPartition[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteRecordsRequestPartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteRecordsRequestPartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      offset: readInt64(r, "offset"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteRecordsRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteRecordsRequestTopic[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteRecordsRequestTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteRecordsRequestTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readDeleteRecordsRequestPartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 2 ? 13 : 12),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteRecordsRequest(r: Reader, version: number): DeleteRecordsRequest {
  const flexible = version >= 2;
  const m: DeleteRecordsRequest = {
    topics: readDeleteRecordsRequestTopicList(
      r,
      readCount(r, "topics", flexible, version >= 2 ? 3 : 6),
      version,
    ),
    timeoutMs: readInt32(r, "timeoutMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteRecordsRequestPartitionList(
  w: Writer,
  list: readonly DeleteRecordsRequestPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { partitionIndex, offset, unknownTaggedFields } = m;
    const atPartitionIndex = w.reserve(12);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt64(w, atPartitionIndex + 4, "offset", offset);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteRecordsRequestTopicList(
  w: Writer,
  list: readonly DeleteRecordsRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeDeleteRecordsRequestPartitionList(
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

function writeDeleteRecordsRequest(w: Writer, m: DeleteRecordsRequestInit, version: number): void {
  const flexible = version >= 2;
  const { topics, timeoutMs, unknownTaggedFields } = m;
  writeDeleteRecordsRequestTopicList(w, topics, writeCount(w, "topics", topics, flexible), version);
  writeInt32(w, "timeoutMs", timeoutMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a DeleteRecords response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDeleteRecordsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteRecordsResponse {
  return runDecode(
    "DeleteRecordsResponse",
    0,
    2,
    readDeleteRecordsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a DeleteRecords response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDeleteRecordsResponse(
  message: DeleteRecordsResponseInit,
  version: number,
): Bytes {
  return runEncode("DeleteRecordsResponse", 0, 2, writeDeleteRecordsResponse, message, version);
}

/** Both directions of DeleteRecordsResponse, for registries. */
export const DeleteRecordsResponseCodec: MessageCodec<
  DeleteRecordsResponse,
  DeleteRecordsResponseInit
> = {
  name: "DeleteRecordsResponse",
  type: "response",
  module: "clients",
  apiKey: 21,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeDeleteRecordsResponse,
  encode: encodeDeleteRecordsResponse,
  write: writeDeleteRecordsResponse,
};

/** Part of DeleteRecordsResponse, versions 0-2. */
export interface DeleteRecordsResponsePartitionResult {
  /**
   * int32, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json DeleteRecordsPartitionResult.PartitionIndex
   */
  partitionIndex: number;
  /**
   * int64, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json DeleteRecordsPartitionResult.LowWatermark
   */
  lowWatermark: bigint;
  /**
   * int16, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json DeleteRecordsPartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DeleteRecordsResponsePartitionResult; fields with a default may be left out.
 */
export interface DeleteRecordsResponsePartitionResultInit {
  /** See {@linkcode DeleteRecordsResponsePartitionResult.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode DeleteRecordsResponsePartitionResult.lowWatermark}. */
  lowWatermark: bigint;
  /** See {@linkcode DeleteRecordsResponsePartitionResult.errorCode}. */
  errorCode: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of DeleteRecordsResponse, versions 0-2. */
export interface DeleteRecordsResponseTopicResult {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from DeleteRecordsResponse.json DeleteRecordsTopicResult.Name
   */
  name: string;
  /**
   * []DeleteRecordsPartitionResult, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json DeleteRecordsTopicResult.Partitions
   */
  partitions: readonly DeleteRecordsResponsePartitionResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DeleteRecordsResponseTopicResult; fields with a default may be left out.
 */
export interface DeleteRecordsResponseTopicResultInit {
  /** See {@linkcode DeleteRecordsResponseTopicResult.name}. */
  name: string;
  /** See {@linkcode DeleteRecordsResponseTopicResult.partitions}. */
  partitions: readonly DeleteRecordsResponsePartitionResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** DeleteRecordsResponse: a response, key 21, versions 0-2, flexible versions 2+. */
export interface DeleteRecordsResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * []DeleteRecordsTopicResult, versions 0+.
   *
   * @generated from DeleteRecordsResponse.json Topics
   */
  topics: readonly DeleteRecordsResponseTopicResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for DeleteRecordsResponse; fields with a default may be left out. */
export interface DeleteRecordsResponseInit {
  /** See {@linkcode DeleteRecordsResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode DeleteRecordsResponse.topics}. */
  topics: readonly DeleteRecordsResponseTopicResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteRecordsResponsePartitionResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteRecordsResponsePartitionResult[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteRecordsResponsePartitionResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteRecordsResponsePartitionResult = {
      partitionIndex: readInt32(r, "partitionIndex"),
      lowWatermark: readInt64(r, "lowWatermark"),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteRecordsResponseTopicResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteRecordsResponseTopicResult[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteRecordsResponseTopicResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteRecordsResponseTopicResult = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readDeleteRecordsResponsePartitionResultList(
        r,
        readCount(r, "partitions", flexible, version >= 2 ? 15 : 14),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteRecordsResponse(r: Reader, version: number): DeleteRecordsResponse {
  const flexible = version >= 2;
  const m: DeleteRecordsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    topics: readDeleteRecordsResponseTopicResultList(
      r,
      readCount(r, "topics", flexible, version >= 2 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteRecordsResponsePartitionResultList(
  w: Writer,
  list: readonly DeleteRecordsResponsePartitionResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { partitionIndex, lowWatermark, errorCode, unknownTaggedFields } = m;
    const atPartitionIndex = w.reserve(14);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt64(w, atPartitionIndex + 4, "lowWatermark", lowWatermark);
    putInt16(w, atPartitionIndex + 12, "errorCode", errorCode);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteRecordsResponseTopicResultList(
  w: Writer,
  list: readonly DeleteRecordsResponseTopicResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeDeleteRecordsResponsePartitionResultList(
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

function writeDeleteRecordsResponse(
  w: Writer,
  m: DeleteRecordsResponseInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { throttleTimeMs, topics, unknownTaggedFields } = m;
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDeleteRecordsResponseTopicResultList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The client's half of DeleteRecords. */
export const DeleteRecords: Api<DeleteRecordsRequestInit, DeleteRecordsResponse> = {
  name: "DeleteRecords",
  key: 21,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  throttlesFrom: 1,
  encodeRequest: encodeDeleteRecordsRequest,
  decodeResponse: decodeDeleteRecordsResponse,
};

/** The broker's half of DeleteRecords. */
export const DeleteRecordsServer: ServerApi<DeleteRecordsRequest, DeleteRecordsResponseInit> = {
  name: "DeleteRecords",
  key: 21,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decodeRequest: decodeDeleteRecordsRequest,
  encodeResponse: encodeDeleteRecordsResponse,
};

const deleteRecordsRequestPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "offset", type: "int64", versions: [0, 32767] },
  ],
};

const deleteRecordsRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteRecordsRequestPartitionShape,
    },
  ],
};

/** The shape of DeleteRecordsRequest. */
export const deleteRecordsRequestShape: Shape = {
  name: "DeleteRecordsRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteRecordsRequestTopicShape,
    },
    { name: "timeoutMs", type: "int32", versions: [0, 32767] },
  ],
};

const deleteRecordsResponsePartitionResultShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "lowWatermark", type: "int64", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const deleteRecordsResponseTopicResultShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteRecordsResponsePartitionResultShape,
    },
  ],
};

/** The shape of DeleteRecordsResponse. */
export const deleteRecordsResponseShape: Shape = {
  name: "DeleteRecordsResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteRecordsResponseTopicResultShape,
    },
  ],
};
