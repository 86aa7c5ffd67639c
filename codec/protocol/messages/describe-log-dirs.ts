// Generated from schemas/clients/DescribeLogDirs{Request,Response}.json. Do not edit.

/**
 * DescribeLogDirs (API, key 35), versions 0-5.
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
  orNull,
  putBool,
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
  readString,
  readTags,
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
  writeInt64,
  writeNullableCount,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a DescribeLogDirs request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 5.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 5.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDescribeLogDirsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeLogDirsRequest {
  return runDecode(
    "DescribeLogDirsRequest",
    0,
    5,
    readDescribeLogDirsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a DescribeLogDirs request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 5.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDescribeLogDirsRequest(
  message: DescribeLogDirsRequestInit,
  version: number,
): Bytes {
  return runEncode("DescribeLogDirsRequest", 0, 5, writeDescribeLogDirsRequest, message, version);
}

/** Both directions of DescribeLogDirsRequest, for registries. */
export const DescribeLogDirsRequestCodec: MessageCodec<
  DescribeLogDirsRequest,
  DescribeLogDirsRequestInit
> = {
  name: "DescribeLogDirsRequest",
  type: "request",
  module: "clients",
  apiKey: 35,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 2,
  decode: decodeDescribeLogDirsRequest,
  encode: encodeDescribeLogDirsRequest,
  write: writeDescribeLogDirsRequest,
};

/** Part of DescribeLogDirsRequest, versions 0-5. */
export interface DescribeLogDirsRequestDescribableLogDirTopic {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from DescribeLogDirsRequest.json DescribableLogDirTopic.Topic
   */
  topic: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from DescribeLogDirsRequest.json DescribableLogDirTopic.Partitions
   */
  partitions: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DescribeLogDirsRequestDescribableLogDirTopic; fields with a default may be left out.
 */
export interface DescribeLogDirsRequestDescribableLogDirTopicInit {
  /** See {@linkcode DescribeLogDirsRequestDescribableLogDirTopic.topic}. */
  topic: string;
  /** See {@linkcode DescribeLogDirsRequestDescribableLogDirTopic.partitions}. */
  partitions: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** DescribeLogDirsRequest: a request, key 35, versions 0-5, flexible versions 2+. */
export interface DescribeLogDirsRequest {
  /**
   * []DescribableLogDirTopic, versions 0+, nullable 0+.
   *
   * @generated from DescribeLogDirsRequest.json Topics
   */
  topics: readonly DescribeLogDirsRequestDescribableLogDirTopic[] | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for DescribeLogDirsRequest; fields with a default may be left out. */
export interface DescribeLogDirsRequestInit {
  /** See {@linkcode DescribeLogDirsRequest.topics}. */
  topics: readonly DescribeLogDirsRequestDescribableLogDirTopicInit[] | null;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeLogDirsRequestDescribableLogDirTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeLogDirsRequestDescribableLogDirTopic[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeLogDirsRequestDescribableLogDirTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeLogDirsRequestDescribableLogDirTopic = {
      topic: readString(r, "topic", flexible, decodeCachedText),
      partitions: readInt32s(r, "partitions", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeLogDirsRequest(r: Reader, version: number): DescribeLogDirsRequest {
  const flexible = version >= 2;
  const m: DescribeLogDirsRequest = {
    topics: orNull(
      readNullableCount(r, "topics", flexible, version >= 2 ? 3 : 6),
      (n) => readDescribeLogDirsRequestDescribableLogDirTopicList(r, n, version),
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeLogDirsRequestDescribableLogDirTopicList(
  w: Writer,
  list: readonly DescribeLogDirsRequestDescribableLogDirTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, flexible);
    writeInt32s(w, "partitions", partitions, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeLogDirsRequest(
  w: Writer,
  m: DescribeLogDirsRequestInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { topics, unknownTaggedFields } = m;
  writeDescribeLogDirsRequestDescribableLogDirTopicList(
    w,
    topics,
    writeNullableCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a DescribeLogDirs response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 5.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 5.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDescribeLogDirsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeLogDirsResponse {
  return runDecode(
    "DescribeLogDirsResponse",
    0,
    5,
    readDescribeLogDirsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a DescribeLogDirs response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 5.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDescribeLogDirsResponse(
  message: DescribeLogDirsResponseInit,
  version: number,
): Bytes {
  return runEncode("DescribeLogDirsResponse", 0, 5, writeDescribeLogDirsResponse, message, version);
}

/** Both directions of DescribeLogDirsResponse, for registries. */
export const DescribeLogDirsResponseCodec: MessageCodec<
  DescribeLogDirsResponse,
  DescribeLogDirsResponseInit
> = {
  name: "DescribeLogDirsResponse",
  type: "response",
  module: "clients",
  apiKey: 35,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 2,
  decode: decodeDescribeLogDirsResponse,
  encode: encodeDescribeLogDirsResponse,
  write: writeDescribeLogDirsResponse,
};

/** Part of DescribeLogDirsResponse, versions 0-5. */
export interface DescribeLogDirsResponsePartition {
  /**
   * int32, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * int64, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsPartition.PartitionSize
   */
  partitionSize: bigint;
  /**
   * int64, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsPartition.OffsetLag
   */
  offsetLag: bigint;
  /**
   * bool, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsPartition.IsFutureKey
   */
  isFutureKey: boolean;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DescribeLogDirsResponsePartition; fields with a default may be left out.
 */
export interface DescribeLogDirsResponsePartitionInit {
  /** See {@linkcode DescribeLogDirsResponsePartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode DescribeLogDirsResponsePartition.partitionSize}. */
  partitionSize: bigint;
  /** See {@linkcode DescribeLogDirsResponsePartition.offsetLag}. */
  offsetLag: bigint;
  /** See {@linkcode DescribeLogDirsResponsePartition.isFutureKey}. */
  isFutureKey: boolean;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of DescribeLogDirsResponse, versions 0-5. */
export interface DescribeLogDirsResponseTopic {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsTopic.Name
   */
  name: string;
  /**
   * []DescribeLogDirsPartition, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsTopic.Partitions
   */
  partitions: readonly DescribeLogDirsResponsePartition[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DescribeLogDirsResponseTopic; fields with a default may be left out.
 */
export interface DescribeLogDirsResponseTopicInit {
  /** See {@linkcode DescribeLogDirsResponseTopic.name}. */
  name: string;
  /** See {@linkcode DescribeLogDirsResponseTopic.partitions}. */
  partitions: readonly DescribeLogDirsResponsePartitionInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of DescribeLogDirsResponse, versions 0-5. */
export interface DescribeLogDirsResponseResult {
  /**
   * int16, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.LogDir
   */
  logDir: string;
  /**
   * []DescribeLogDirsTopic, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.Topics
   */
  topics: readonly DescribeLogDirsResponseTopic[];
  /**
   * int64, versions 4+, default -1, ignorable.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.TotalBytes
   */
  totalBytes: bigint;
  /**
   * int64, versions 4+, default -1, ignorable.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.UsableBytes
   */
  usableBytes: bigint;
  /**
   * bool, versions 5+, default false, ignorable.
   *
   * @generated from DescribeLogDirsResponse.json DescribeLogDirsResult.IsCordoned
   */
  isCordoned: boolean;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DescribeLogDirsResponseResult; fields with a default may be left out.
 */
export interface DescribeLogDirsResponseResultInit {
  /** See {@linkcode DescribeLogDirsResponseResult.errorCode}. */
  errorCode: number;
  /** See {@linkcode DescribeLogDirsResponseResult.logDir}. */
  logDir: string;
  /** See {@linkcode DescribeLogDirsResponseResult.topics}. */
  topics: readonly DescribeLogDirsResponseTopicInit[];
  /** See {@linkcode DescribeLogDirsResponseResult.totalBytes}. */
  totalBytes?: bigint | undefined;
  /** See {@linkcode DescribeLogDirsResponseResult.usableBytes}. */
  usableBytes?: bigint | undefined;
  /** See {@linkcode DescribeLogDirsResponseResult.isCordoned}. */
  isCordoned?: boolean | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** DescribeLogDirsResponse: a response, key 35, versions 0-5, flexible versions 2+. */
export interface DescribeLogDirsResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 3+, ignorable.
   *
   * @generated from DescribeLogDirsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * []DescribeLogDirsResult, versions 0+.
   *
   * @generated from DescribeLogDirsResponse.json Results
   */
  results: readonly DescribeLogDirsResponseResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for DescribeLogDirsResponse; fields with a default may be left out. */
export interface DescribeLogDirsResponseInit {
  /** See {@linkcode DescribeLogDirsResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode DescribeLogDirsResponse.errorCode}. */
  errorCode?: number | undefined;
  /** See {@linkcode DescribeLogDirsResponse.results}. */
  results: readonly DescribeLogDirsResponseResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeLogDirsResponsePartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeLogDirsResponsePartition[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeLogDirsResponsePartition>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeLogDirsResponsePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      partitionSize: readInt64(r, "partitionSize"),
      offsetLag: readInt64(r, "offsetLag"),
      isFutureKey: readBool(r, "isFutureKey"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeLogDirsResponseTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeLogDirsResponseTopic[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeLogDirsResponseTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeLogDirsResponseTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitions: readDescribeLogDirsResponsePartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 2 ? 22 : 21),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeLogDirsResponseResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeLogDirsResponseResult[] {
  const flexible = version >= 2;
  const list = allocateList<DescribeLogDirsResponseResult>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeLogDirsResponseResult = {
      errorCode: readInt16(r, "errorCode"),
      logDir: readString(r, "logDir", flexible),
      topics: readDescribeLogDirsResponseTopicList(
        r,
        readCount(r, "topics", flexible, version >= 2 ? 3 : 6),
        version,
      ),
      totalBytes: version >= 4 ? readInt64(r, "totalBytes") : -1n,
      usableBytes: version >= 4 ? readInt64(r, "usableBytes") : -1n,
      isCordoned: version >= 5 ? readBool(r, "isCordoned") : false,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeLogDirsResponse(r: Reader, version: number): DescribeLogDirsResponse {
  const flexible = version >= 2;
  const m: DescribeLogDirsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: version >= 3 ? readInt16(r, "errorCode") : 0,
    results: readDescribeLogDirsResponseResultList(
      r,
      readCount(
        r,
        "results",
        flexible,
        version >= 5 ? 22 : version >= 4 ? 21 : version >= 2 ? 5 : 8,
      ),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeLogDirsResponsePartitionList(
  w: Writer,
  list: readonly DescribeLogDirsResponsePartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { partitionIndex, partitionSize, offsetLag, isFutureKey, unknownTaggedFields } = m;
    const atPartitionIndex = w.reserve(21);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt64(w, atPartitionIndex + 4, "partitionSize", partitionSize);
    putInt64(w, atPartitionIndex + 12, "offsetLag", offsetLag);
    putBool(w, atPartitionIndex + 20, "isFutureKey", isFutureKey);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeLogDirsResponseTopicList(
  w: Writer,
  list: readonly DescribeLogDirsResponseTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeDescribeLogDirsResponsePartitionList(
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

function writeDescribeLogDirsResponseResultList(
  w: Writer,
  list: readonly DescribeLogDirsResponseResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const {
      errorCode,
      logDir,
      topics,
      totalBytes = -1n,
      usableBytes = -1n,
      isCordoned = false,
      unknownTaggedFields,
    } = m;
    writeInt16(w, "errorCode", errorCode);
    writeString(w, "logDir", logDir, flexible);
    writeDescribeLogDirsResponseTopicList(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
      version,
    );
    if (version >= 4) writeInt64(w, "totalBytes", totalBytes);
    if (version >= 4) writeInt64(w, "usableBytes", usableBytes);
    if (version >= 5) writeBool(w, "isCordoned", isCordoned);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeLogDirsResponse(
  w: Writer,
  m: DescribeLogDirsResponseInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { throttleTimeMs, errorCode = 0, results, unknownTaggedFields } = m;
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (version >= 3) writeInt16(w, "errorCode", errorCode);
  writeDescribeLogDirsResponseResultList(
    w,
    results,
    writeCount(w, "results", results, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The client's half of DescribeLogDirs. */
export const DescribeLogDirs: Api<DescribeLogDirsRequestInit, DescribeLogDirsResponse> = {
  name: "DescribeLogDirs",
  key: 35,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 2,
  throttlesFrom: 1,
  encodeRequest: encodeDescribeLogDirsRequest,
  decodeResponse: decodeDescribeLogDirsResponse,
};

/** The broker's half of DescribeLogDirs. */
export const DescribeLogDirsServer: ServerApi<
  DescribeLogDirsRequest,
  DescribeLogDirsResponseInit
> = {
  name: "DescribeLogDirs",
  key: 35,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 2,
  decodeRequest: decodeDescribeLogDirsRequest,
  encodeResponse: encodeDescribeLogDirsResponse,
};

const describeLogDirsRequestDescribableLogDirTopicShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

/** The shape of DescribeLogDirsRequest. */
export const describeLogDirsRequestShape: Shape = {
  name: "DescribeLogDirsRequest",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: describeLogDirsRequestDescribableLogDirTopicShape,
    },
  ],
};

const describeLogDirsResponsePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "partitionSize", type: "int64", versions: [0, 32767] },
    { name: "offsetLag", type: "int64", versions: [0, 32767] },
    { name: "isFutureKey", type: "bool", versions: [0, 32767] },
  ],
};

const describeLogDirsResponseTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeLogDirsResponsePartitionShape,
    },
  ],
};

const describeLogDirsResponseResultShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "logDir", type: "string", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeLogDirsResponseTopicShape,
    },
    { name: "totalBytes", type: "int64", versions: [4, 32767], default: -1n, ignorable: true },
    { name: "usableBytes", type: "int64", versions: [4, 32767], default: -1n, ignorable: true },
    { name: "isCordoned", type: "bool", versions: [5, 32767], ignorable: true },
  ],
};

/** The shape of DescribeLogDirsResponse. */
export const describeLogDirsResponseShape: Shape = {
  name: "DescribeLogDirsResponse",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [3, 32767], ignorable: true },
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeLogDirsResponseResultShape,
    },
  ],
};
