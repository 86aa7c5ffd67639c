// Generated from schemas/clients/WriteShareGroupState{Request,Response}.json. Do not edit.

/**
 * The WriteShareGroupState API (key 85), versions 0-1.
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
  putInt8,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readInt8,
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
 * Decodes a WriteShareGroupStateRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeWriteShareGroupStateRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): WriteShareGroupStateRequest {
  return runDecode(
    "WriteShareGroupStateRequest",
    0,
    1,
    readWriteShareGroupStateRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a WriteShareGroupStateRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeWriteShareGroupStateRequest(
  message: WriteShareGroupStateRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "WriteShareGroupStateRequest",
    0,
    1,
    writeWriteShareGroupStateRequest,
    message,
    version,
  );
}

/** The codec of WriteShareGroupStateRequest, for registries, `encodeInto` and tracing. */
export const WriteShareGroupStateRequestCodec: MessageCodec<
  WriteShareGroupStateRequest,
  WriteShareGroupStateRequestInit
> = {
  name: "WriteShareGroupStateRequest",
  type: "request",
  module: "clients",
  apiKey: 85,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeWriteShareGroupStateRequest,
  encode: encodeWriteShareGroupStateRequest,
  write: writeWriteShareGroupStateRequest,
};

/** A struct in WriteShareGroupStateRequest, versions 0-1. */
export interface WriteShareGroupStateRequestStateBatch {
  /**
   * Type int64, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json StateBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * Type int64, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json StateBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * Type int8, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json StateBatch.DeliveryState
   */
  deliveryState: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json StateBatch.DeliveryCount
   */
  deliveryCount: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteShareGroupStateRequestStateBatch. Omitted fields get their default value.
 */
export interface WriteShareGroupStateRequestStateBatchInit {
  /** See {@linkcode WriteShareGroupStateRequestStateBatch.firstOffset}. */
  firstOffset: bigint;
  /** See {@linkcode WriteShareGroupStateRequestStateBatch.lastOffset}. */
  lastOffset: bigint;
  /** See {@linkcode WriteShareGroupStateRequestStateBatch.deliveryState}. */
  deliveryState: number;
  /** See {@linkcode WriteShareGroupStateRequestStateBatch.deliveryCount}. */
  deliveryCount: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in WriteShareGroupStateRequest, versions 0-1. */
export interface WriteShareGroupStateRequestPartitionData {
  /**
   * Type int32, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.Partition
   */
  partition: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.StateEpoch
   */
  stateEpoch: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Type int64, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.StartOffset
   */
  startOffset: bigint;
  /**
   * Type int32, versions 1+, default -1, ignorable.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.DeliveryCompleteCount
   */
  deliveryCompleteCount: number;
  /**
   * Type []StateBatch, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json PartitionData.StateBatches
   */
  stateBatches: readonly WriteShareGroupStateRequestStateBatch[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteShareGroupStateRequestPartitionData. Omitted fields get their default value.
 */
export interface WriteShareGroupStateRequestPartitionDataInit {
  /** See {@linkcode WriteShareGroupStateRequestPartitionData.partition}. */
  partition: number;
  /** See {@linkcode WriteShareGroupStateRequestPartitionData.stateEpoch}. */
  stateEpoch: number;
  /** See {@linkcode WriteShareGroupStateRequestPartitionData.leaderEpoch}. */
  leaderEpoch: number;
  /** See {@linkcode WriteShareGroupStateRequestPartitionData.startOffset}. */
  startOffset: bigint;
  /** See {@linkcode WriteShareGroupStateRequestPartitionData.deliveryCompleteCount}. */
  deliveryCompleteCount?: number | undefined;
  /** See {@linkcode WriteShareGroupStateRequestPartitionData.stateBatches}. */
  stateBatches: readonly WriteShareGroupStateRequestStateBatchInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in WriteShareGroupStateRequest, versions 0-1. */
export interface WriteShareGroupStateRequestWriteStateData {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json WriteStateData.TopicId
   */
  topicId: string;
  /**
   * Type []PartitionData, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json WriteStateData.Partitions
   */
  partitions: readonly WriteShareGroupStateRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteShareGroupStateRequestWriteStateData. Omitted fields get their default value.
 */
export interface WriteShareGroupStateRequestWriteStateDataInit {
  /** See {@linkcode WriteShareGroupStateRequestWriteStateData.topicId}. */
  topicId: string;
  /** See {@linkcode WriteShareGroupStateRequestWriteStateData.partitions}. */
  partitions: readonly WriteShareGroupStateRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 85. Versions: 0-1. Flexible versions: 0+. */
export interface WriteShareGroupStateRequest {
  /**
   * Type string, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json GroupId
   */
  groupId: string;
  /**
   * Type []WriteStateData, versions 0+.
   *
   * @generated from WriteShareGroupStateRequest.json Topics
   */
  topics: readonly WriteShareGroupStateRequestWriteStateData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding WriteShareGroupStateRequest. Omitted fields get their default value.
 */
export interface WriteShareGroupStateRequestInit {
  /** See {@linkcode WriteShareGroupStateRequest.groupId}. */
  groupId: string;
  /** See {@linkcode WriteShareGroupStateRequest.topics}. */
  topics: readonly WriteShareGroupStateRequestWriteStateDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readWriteShareGroupStateRequestStateBatchList(
  r: Reader,
  n: number,
): readonly WriteShareGroupStateRequestStateBatch[] {
  const list = allocateList<WriteShareGroupStateRequestStateBatch>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteShareGroupStateRequestStateBatch = {
      firstOffset: readInt64(r, "firstOffset"),
      lastOffset: readInt64(r, "lastOffset"),
      deliveryState: readInt8(r, "deliveryState"),
      deliveryCount: readInt16(r, "deliveryCount"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteShareGroupStateRequestPartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly WriteShareGroupStateRequestPartitionData[] {
  const list = allocateList<WriteShareGroupStateRequestPartitionData>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteShareGroupStateRequestPartitionData = {
      partition: readInt32(r, "partition"),
      stateEpoch: readInt32(r, "stateEpoch"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      startOffset: readInt64(r, "startOffset"),
      deliveryCompleteCount: version >= 1 ? readInt32(r, "deliveryCompleteCount") : -1,
      stateBatches: readWriteShareGroupStateRequestStateBatchList(
        r,
        readCount(r, "stateBatches", COMPACT, 20),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteShareGroupStateRequestWriteStateDataList(
  r: Reader,
  n: number,
  version: number,
): readonly WriteShareGroupStateRequestWriteStateData[] {
  const list = allocateList<WriteShareGroupStateRequestWriteStateData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteShareGroupStateRequestWriteStateData = {
      topicId: readUuid(r, "topicId"),
      partitions: readWriteShareGroupStateRequestPartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, version >= 1 ? 26 : 22),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteShareGroupStateRequest(r: Reader, version: number): WriteShareGroupStateRequest {
  const m: WriteShareGroupStateRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    topics: readWriteShareGroupStateRequestWriteStateDataList(
      r,
      readCount(r, "topics", COMPACT, 18),
      version,
    ),
  };
  readTags(r, m);
  return m;
}

function writeWriteShareGroupStateRequestStateBatchList(
  w: Writer,
  list: readonly WriteShareGroupStateRequestStateBatchInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { firstOffset, lastOffset, deliveryState, deliveryCount, unknownTaggedFields } = m;
    const atFirstOffset = w.reserve(19);
    putInt64(w, atFirstOffset, "firstOffset", firstOffset);
    putInt64(w, atFirstOffset + 8, "lastOffset", lastOffset);
    putInt8(w, atFirstOffset + 16, "deliveryState", deliveryState);
    putInt16(w, atFirstOffset + 17, "deliveryCount", deliveryCount);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteShareGroupStateRequestPartitionDataList(
  w: Writer,
  list: readonly WriteShareGroupStateRequestPartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partition,
      stateEpoch,
      leaderEpoch,
      startOffset,
      deliveryCompleteCount = -1,
      stateBatches,
      unknownTaggedFields,
    } = m;
    const atPartition = w.reserve(20);
    putInt32(w, atPartition, "partition", partition);
    putInt32(w, atPartition + 4, "stateEpoch", stateEpoch);
    putInt32(w, atPartition + 8, "leaderEpoch", leaderEpoch);
    putInt64(w, atPartition + 12, "startOffset", startOffset);
    if (version >= 1) writeInt32(w, "deliveryCompleteCount", deliveryCompleteCount);
    writeWriteShareGroupStateRequestStateBatchList(
      w,
      stateBatches,
      writeCount(w, "stateBatches", stateBatches, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteShareGroupStateRequestWriteStateDataList(
  w: Writer,
  list: readonly WriteShareGroupStateRequestWriteStateDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeWriteShareGroupStateRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteShareGroupStateRequest(
  w: Writer,
  m: WriteShareGroupStateRequestInit,
  version: number,
): void {
  const { groupId, topics, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, COMPACT);
  writeWriteShareGroupStateRequestWriteStateDataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
    version,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a WriteShareGroupStateResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeWriteShareGroupStateResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): WriteShareGroupStateResponse {
  return runDecode(
    "WriteShareGroupStateResponse",
    0,
    1,
    readWriteShareGroupStateResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a WriteShareGroupStateResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeWriteShareGroupStateResponse(
  message: WriteShareGroupStateResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "WriteShareGroupStateResponse",
    0,
    1,
    writeWriteShareGroupStateResponse,
    message,
    version,
  );
}

/** The codec of WriteShareGroupStateResponse, for registries, `encodeInto` and tracing. */
export const WriteShareGroupStateResponseCodec: MessageCodec<
  WriteShareGroupStateResponse,
  WriteShareGroupStateResponseInit
> = {
  name: "WriteShareGroupStateResponse",
  type: "response",
  module: "clients",
  apiKey: 85,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeWriteShareGroupStateResponse,
  encode: encodeWriteShareGroupStateResponse,
  write: writeWriteShareGroupStateResponse,
};

/** A struct in WriteShareGroupStateResponse, versions 0-1. */
export interface WriteShareGroupStateResponsePartitionResult {
  /**
   * Type int32, versions 0+.
   *
   * @generated from WriteShareGroupStateResponse.json PartitionResult.Partition
   */
  partition: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from WriteShareGroupStateResponse.json PartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from WriteShareGroupStateResponse.json PartitionResult.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteShareGroupStateResponsePartitionResult. Omitted fields get their default value.
 */
export interface WriteShareGroupStateResponsePartitionResultInit {
  /** See {@linkcode WriteShareGroupStateResponsePartitionResult.partition}. */
  partition: number;
  /** See {@linkcode WriteShareGroupStateResponsePartitionResult.errorCode}. */
  errorCode: number;
  /** See {@linkcode WriteShareGroupStateResponsePartitionResult.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in WriteShareGroupStateResponse, versions 0-1. */
export interface WriteShareGroupStateResponseWriteStateResult {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from WriteShareGroupStateResponse.json WriteStateResult.TopicId
   */
  topicId: string;
  /**
   * Type []PartitionResult, versions 0+.
   *
   * @generated from WriteShareGroupStateResponse.json WriteStateResult.Partitions
   */
  partitions: readonly WriteShareGroupStateResponsePartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding WriteShareGroupStateResponseWriteStateResult. Omitted fields get their default value.
 */
export interface WriteShareGroupStateResponseWriteStateResultInit {
  /** See {@linkcode WriteShareGroupStateResponseWriteStateResult.topicId}. */
  topicId: string;
  /** See {@linkcode WriteShareGroupStateResponseWriteStateResult.partitions}. */
  partitions: readonly WriteShareGroupStateResponsePartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 85. Versions: 0-1. Flexible versions: 0+. */
export interface WriteShareGroupStateResponse {
  /**
   * Type []WriteStateResult, versions 0+.
   *
   * @generated from WriteShareGroupStateResponse.json Results
   */
  results: readonly WriteShareGroupStateResponseWriteStateResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding WriteShareGroupStateResponse. Omitted fields get their default value.
 */
export interface WriteShareGroupStateResponseInit {
  /** See {@linkcode WriteShareGroupStateResponse.results}. */
  results: readonly WriteShareGroupStateResponseWriteStateResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readWriteShareGroupStateResponsePartitionResultList(
  r: Reader,
  n: number,
): readonly WriteShareGroupStateResponsePartitionResult[] {
  const list = allocateList<WriteShareGroupStateResponsePartitionResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteShareGroupStateResponsePartitionResult = {
      partition: readInt32(r, "partition"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteShareGroupStateResponseWriteStateResultList(
  r: Reader,
  n: number,
): readonly WriteShareGroupStateResponseWriteStateResult[] {
  const list = allocateList<WriteShareGroupStateResponseWriteStateResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: WriteShareGroupStateResponseWriteStateResult = {
      topicId: readUuid(r, "topicId"),
      partitions: readWriteShareGroupStateResponsePartitionResultList(
        r,
        readCount(r, "partitions", COMPACT, 8),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readWriteShareGroupStateResponse(r: Reader): WriteShareGroupStateResponse {
  const m: WriteShareGroupStateResponse = {
    results: readWriteShareGroupStateResponseWriteStateResultList(
      r,
      readCount(r, "results", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeWriteShareGroupStateResponsePartitionResultList(
  w: Writer,
  list: readonly WriteShareGroupStateResponsePartitionResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partition, errorCode, errorMessage = null, unknownTaggedFields } = m;
    const atPartition = w.reserve(6);
    putInt32(w, atPartition, "partition", partition);
    putInt16(w, atPartition + 4, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteShareGroupStateResponseWriteStateResultList(
  w: Writer,
  list: readonly WriteShareGroupStateResponseWriteStateResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeWriteShareGroupStateResponsePartitionResultList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeWriteShareGroupStateResponse(w: Writer, m: WriteShareGroupStateResponseInit): void {
  const { results, unknownTaggedFields } = m;
  writeWriteShareGroupStateResponseWriteStateResultList(
    w,
    results,
    writeCount(w, "results", results, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/** The WriteShareGroupState API for clients: encodes requests and decodes responses. */
export const WriteShareGroupState: Api<
  WriteShareGroupStateRequestInit,
  WriteShareGroupStateResponse
> = {
  name: "WriteShareGroupState",
  key: 85,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  encodeRequest: encodeWriteShareGroupStateRequest,
  decodeResponse: decodeWriteShareGroupStateResponse,
};

/** The WriteShareGroupState API for servers: decodes requests and encodes responses. */
export const WriteShareGroupStateServer: ServerApi<
  WriteShareGroupStateRequest,
  WriteShareGroupStateResponseInit
> = {
  name: "WriteShareGroupState",
  key: 85,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeWriteShareGroupStateRequest,
  encodeResponse: encodeWriteShareGroupStateResponse,
};

const writeShareGroupStateRequestStateBatchShape: StructShape = {
  fields: [
    { name: "firstOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "lastOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "deliveryState", type: "int8", versions: [0, 32767], required: true },
    { name: "deliveryCount", type: "int16", versions: [0, 32767], required: true },
  ],
};

const writeShareGroupStateRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    { name: "stateEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "startOffset", type: "int64", versions: [0, 32767], required: true },
    {
      name: "deliveryCompleteCount",
      type: "int32",
      versions: [1, 32767],
      default: -1,
      ignorable: true,
    },
    {
      name: "stateBatches",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeShareGroupStateRequestStateBatchShape,
      required: true,
    },
  ],
};

const writeShareGroupStateRequestWriteStateDataShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeShareGroupStateRequestPartitionDataShape,
      required: true,
    },
  ],
};

/** Describes WriteShareGroupStateRequest for `formatJson` and `parseJson`. */
export const writeShareGroupStateRequestShape: Shape = {
  name: "WriteShareGroupStateRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], required: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeShareGroupStateRequestWriteStateDataShape,
      required: true,
    },
  ],
};

const writeShareGroupStateResponsePartitionResultShape: StructShape = {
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
  ],
};

const writeShareGroupStateResponseWriteStateResultShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeShareGroupStateResponsePartitionResultShape,
    },
  ],
};

/** Describes WriteShareGroupStateResponse for `formatJson` and `parseJson`. */
export const writeShareGroupStateResponseShape: Shape = {
  name: "WriteShareGroupStateResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: writeShareGroupStateResponseWriteStateResultShape,
    },
  ],
};
