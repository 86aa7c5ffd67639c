// Generated from schemas/clients/ListOffsets{Request,Response}.json. Do not edit.

/**
 * The ListOffsets API (key 2), versions 0-11.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  MINUS_ONE,
  putInt16,
  putInt32,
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

/** The codec of ListOffsetsRequest, for registries, `encodeInto` and tracing. */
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
  write: writeListOffsetsRequest,
};

/** A struct in ListOffsetsRequest, versions 0-11. */
export interface ListOffsetsRequestPartition {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ListOffsetsRequest.json ListOffsetsPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int32, versions 4+, default -1, ignorable.
   *
   * @generated from ListOffsetsRequest.json ListOffsetsPartition.CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * Type int64, versions 0+.
   *
   * @generated from ListOffsetsRequest.json ListOffsetsPartition.Timestamp
   */
  timestamp: bigint;
  /**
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
  /** See {@linkcode ListOffsetsRequestPartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode ListOffsetsRequestPartition.currentLeaderEpoch}. */
  currentLeaderEpoch?: number | undefined;
  /** See {@linkcode ListOffsetsRequestPartition.timestamp}. */
  timestamp: bigint;
  /** See {@linkcode ListOffsetsRequestPartition.maxNumOffsets}. */
  maxNumOffsets?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ListOffsetsRequest, versions 0-11. */
export interface ListOffsetsRequestTopic {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ListOffsetsRequest.json ListOffsetsTopic.Name
   */
  name: string;
  /**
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
  /** See {@linkcode ListOffsetsRequestTopic.name}. */
  name: string;
  /** See {@linkcode ListOffsetsRequestTopic.partitions}. */
  partitions: readonly ListOffsetsRequestPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 2. Versions: 0-11. Flexible versions: 6+. */
export interface ListOffsetsRequest {
  /**
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from ListOffsetsRequest.json ReplicaId
   */
  replicaId: number;
  /**
   * Type int8, versions 2+.
   *
   * @generated from ListOffsetsRequest.json IsolationLevel
   */
  isolationLevel: number;
  /**
   * Type []ListOffsetsTopic, versions 0+.
   *
   * @generated from ListOffsetsRequest.json Topics
   */
  topics: readonly ListOffsetsRequestTopic[];
  /**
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

/** The input for encoding ListOffsetsRequest. Omitted fields get their default value. */
export interface ListOffsetsRequestInit {
  /** See {@linkcode ListOffsetsRequest.replicaId}. Default: -1. */
  replicaId?: number | undefined;
  /** See {@linkcode ListOffsetsRequest.isolationLevel}. */
  isolationLevel?: number | undefined;
  /** See {@linkcode ListOffsetsRequest.topics}. */
  topics: readonly ListOffsetsRequestTopicInit[];
  /** See {@linkcode ListOffsetsRequest.timeoutMs}. */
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
    writeInt32(w, "partitionIndex", partitionIndex);
    if (version >= 4) writeInt32(w, "currentLeaderEpoch", currentLeaderEpoch);
    writeInt64(w, "timestamp", timestamp);
    if (version >= 1) requireDefault(w, "maxNumOffsets", maxNumOffsets === 1, "0");
    else writeInt32(w, "maxNumOffsets", maxNumOffsets);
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

/** The codec of ListOffsetsResponse, for registries, `encodeInto` and tracing. */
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
  write: writeListOffsetsResponse,
};

/** A struct in ListOffsetsResponse, versions 0-11. */
export interface ListOffsetsResponsePartitionResponse {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsPartitionResponse.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsPartitionResponse.ErrorCode
   */
  errorCode: number;
  /**
   * Type []int64, versions 0.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsPartitionResponse.OldStyleOffsets
   */
  oldStyleOffsets: readonly bigint[];
  /**
   * Type int64, versions 1+, default -1.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsPartitionResponse.Timestamp
   */
  timestamp: bigint;
  /**
   * Type int64, versions 1+, default -1.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsPartitionResponse.Offset
   */
  offset: bigint;
  /**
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
  /** See {@linkcode ListOffsetsResponsePartitionResponse.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode ListOffsetsResponsePartitionResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode ListOffsetsResponsePartitionResponse.oldStyleOffsets}. */
  oldStyleOffsets?: readonly bigint[] | undefined;
  /** See {@linkcode ListOffsetsResponsePartitionResponse.timestamp}. */
  timestamp?: bigint | undefined;
  /** See {@linkcode ListOffsetsResponsePartitionResponse.offset}. */
  offset?: bigint | undefined;
  /** See {@linkcode ListOffsetsResponsePartitionResponse.leaderEpoch}. */
  leaderEpoch?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ListOffsetsResponse, versions 0-11. */
export interface ListOffsetsResponseTopicResponse {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ListOffsetsResponse.json ListOffsetsTopicResponse.Name
   */
  name: string;
  /**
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
  /** See {@linkcode ListOffsetsResponseTopicResponse.name}. */
  name: string;
  /** See {@linkcode ListOffsetsResponseTopicResponse.partitions}. */
  partitions: readonly ListOffsetsResponsePartitionResponseInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 2. Versions: 0-11. Flexible versions: 6+. */
export interface ListOffsetsResponse {
  /**
   * Type int32, versions 2+, ignorable.
   *
   * @generated from ListOffsetsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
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

/** The input for encoding ListOffsetsResponse. Omitted fields get their default value. */
export interface ListOffsetsResponseInit {
  /** See {@linkcode ListOffsetsResponse.throttleTimeMs}. */
  throttleTimeMs?: number | undefined;
  /** See {@linkcode ListOffsetsResponse.topics}. */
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
      errorCode,
      oldStyleOffsets = EMPTY,
      timestamp = MINUS_ONE,
      offset = MINUS_ONE,
      leaderEpoch = -1,
      unknownTaggedFields,
    } = m;
    const atPartitionIndex = w.reserve(6);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt16(w, atPartitionIndex + 4, "errorCode", errorCode);
    if (version >= 1) requireDefault(w, "oldStyleOffsets", isEmptyList(oldStyleOffsets), "0");
    else {
      writeList(
        w,
        oldStyleOffsets,
        writeCount(w, "oldStyleOffsets", oldStyleOffsets, flexible),
        writeInt64,
      );
    }
    if (version >= 1) writeInt64(w, "timestamp", timestamp);
    else requireDefault(w, "timestamp", timestamp === MINUS_ONE, "1+");
    if (version >= 1) writeInt64(w, "offset", offset);
    else requireDefault(w, "offset", offset === MINUS_ONE, "1+");
    if (version >= 4) writeInt32(w, "leaderEpoch", leaderEpoch);
    else requireDefault(w, "leaderEpoch", leaderEpoch === -1, "4+");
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

/** The ListOffsets API for clients: encodes requests and decodes responses. */
export const ListOffsets: Api<ListOffsetsRequestInit, ListOffsetsResponse> = {
  name: "ListOffsets",
  key: 2,
  minVersion: 0,
  maxVersion: 11,
  flexibleFrom: 6,
  throttlesFrom: 3,
  encodeRequest: encodeListOffsetsRequest,
  decodeResponse: decodeListOffsetsResponse,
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
    { name: "name", type: "string", versions: [0, 32767], required: true },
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
export const listOffsetsRequestShape: Shape = {
  name: "ListOffsetsRequest",
  minVersion: 0,
  maxVersion: 11,
  fields: [
    { name: "replicaId", type: "int32", versions: [0, 32767] },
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
    { name: "name", type: "string", versions: [0, 32767] },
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
export const listOffsetsResponseShape: Shape = {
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
