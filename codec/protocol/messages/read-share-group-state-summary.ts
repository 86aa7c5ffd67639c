// Generated from schemas/clients/ReadShareGroupStateSummary{Request,Response}.json. Do not edit.

/**
 * The ReadShareGroupStateSummary API (key 87), versions 0-1.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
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
  writeInt32,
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

/**
 * The codec of ReadShareGroupStateSummaryRequest, for registries, `encodeInto` and tracing.
 */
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
  write: writeReadShareGroupStateSummaryRequest,
};

/** A struct in ReadShareGroupStateSummaryRequest, versions 0-1. */
export interface ReadShareGroupStateSummaryRequestPartitionData {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryRequest.json PartitionData.Partition
   */
  partition: number;
  /**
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
  /** See {@linkcode ReadShareGroupStateSummaryRequestPartitionData.partition}. */
  partition: number;
  /** See {@linkcode ReadShareGroupStateSummaryRequestPartitionData.leaderEpoch}. */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ReadShareGroupStateSummaryRequest, versions 0-1. */
export interface ReadShareGroupStateSummaryRequestReadStateSummaryData {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryRequest.json ReadStateSummaryData.TopicId
   */
  topicId: string;
  /**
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
  /** See {@linkcode ReadShareGroupStateSummaryRequestReadStateSummaryData.topicId}. */
  topicId: string;
  /** See {@linkcode ReadShareGroupStateSummaryRequestReadStateSummaryData.partitions}. */
  partitions: readonly ReadShareGroupStateSummaryRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 87. Versions: 0-1. Flexible versions: 0+. */
export interface ReadShareGroupStateSummaryRequest {
  /**
   * Type string, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryRequest.json GroupId
   */
  groupId: string;
  /**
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
 * The input for encoding ReadShareGroupStateSummaryRequest. Omitted fields get their default value.
 */
export interface ReadShareGroupStateSummaryRequestInit {
  /** See {@linkcode ReadShareGroupStateSummaryRequest.groupId}. */
  groupId: string;
  /** See {@linkcode ReadShareGroupStateSummaryRequest.topics}. */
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
    const atPartition = w.reserve(8);
    putInt32(w, atPartition, "partition", partition);
    putInt32(w, atPartition + 4, "leaderEpoch", leaderEpoch);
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

/**
 * The codec of ReadShareGroupStateSummaryResponse, for registries, `encodeInto` and tracing.
 */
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
  write: writeReadShareGroupStateSummaryResponse,
};

/** A struct in ReadShareGroupStateSummaryResponse, versions 0-1. */
export interface ReadShareGroupStateSummaryResponsePartitionResult {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.Partition
   */
  partition: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.StateEpoch
   */
  stateEpoch: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Type int64, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json PartitionResult.StartOffset
   */
  startOffset: bigint;
  /**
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
  /** See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.partition}. */
  partition: number;
  /** See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.errorCode}. */
  errorCode: number;
  /** See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.stateEpoch}. */
  stateEpoch: number;
  /** See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.leaderEpoch}. */
  leaderEpoch: number;
  /** See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.startOffset}. */
  startOffset: bigint;
  /**
   * See {@linkcode ReadShareGroupStateSummaryResponsePartitionResult.deliveryCompleteCount}.
   */
  deliveryCompleteCount?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ReadShareGroupStateSummaryResponse, versions 0-1. */
export interface ReadShareGroupStateSummaryResponseReadStateSummaryResult {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ReadShareGroupStateSummaryResponse.json ReadStateSummaryResult.TopicId
   */
  topicId: string;
  /**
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
  /** See {@linkcode ReadShareGroupStateSummaryResponseReadStateSummaryResult.topicId}. */
  topicId: string;
  /** See {@linkcode ReadShareGroupStateSummaryResponseReadStateSummaryResult.partitions}. */
  partitions: readonly ReadShareGroupStateSummaryResponsePartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 87. Versions: 0-1. Flexible versions: 0+. */
export interface ReadShareGroupStateSummaryResponse {
  /**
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
 * The input for encoding ReadShareGroupStateSummaryResponse. Omitted fields get their default value.
 */
export interface ReadShareGroupStateSummaryResponseInit {
  /** See {@linkcode ReadShareGroupStateSummaryResponse.results}. */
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
      errorCode,
      errorMessage = null,
      stateEpoch,
      leaderEpoch,
      startOffset,
      deliveryCompleteCount = -1,
      unknownTaggedFields,
    } = m;
    const atPartition = w.reserve(6);
    putInt32(w, atPartition, "partition", partition);
    putInt16(w, atPartition + 4, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    const atStateEpoch = w.reserve(16);
    putInt32(w, atStateEpoch, "stateEpoch", stateEpoch);
    putInt32(w, atStateEpoch + 4, "leaderEpoch", leaderEpoch);
    putInt64(w, atStateEpoch + 8, "startOffset", startOffset);
    if (version >= 1) writeInt32(w, "deliveryCompleteCount", deliveryCompleteCount);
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

/** The ReadShareGroupStateSummary API for clients: encodes requests and decodes responses. */
export const ReadShareGroupStateSummary: Api<
  ReadShareGroupStateSummaryRequestInit,
  ReadShareGroupStateSummaryResponse
> = {
  name: "ReadShareGroupStateSummary",
  key: 87,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  encodeRequest: encodeReadShareGroupStateSummaryRequest,
  decodeResponse: decodeReadShareGroupStateSummaryResponse,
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
export const readShareGroupStateSummaryRequestShape: Shape = {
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
export const readShareGroupStateSummaryResponseShape: Shape = {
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
