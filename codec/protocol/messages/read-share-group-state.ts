// Generated from schemas/clients/ReadShareGroupState{Request,Response}.json. Do not edit.

/**
 * The ReadShareGroupState API (key 84), versions 0.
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
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a ReadShareGroupStateRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeReadShareGroupStateRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ReadShareGroupStateRequest {
  return runDecode(
    "ReadShareGroupStateRequest",
    0,
    0,
    readReadShareGroupStateRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ReadShareGroupStateRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeReadShareGroupStateRequest(
  message: ReadShareGroupStateRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ReadShareGroupStateRequest",
    0,
    0,
    writeReadShareGroupStateRequest,
    message,
    version,
  );
}

/** The codec of ReadShareGroupStateRequest, for registries, `encodeInto` and tracing. */
export const ReadShareGroupStateRequestCodec: MessageCodec<
  ReadShareGroupStateRequest,
  ReadShareGroupStateRequestInit
> = {
  name: "ReadShareGroupStateRequest",
  type: "request",
  module: "clients",
  apiKey: 84,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeReadShareGroupStateRequest,
  encode: encodeReadShareGroupStateRequest,
  write: writeReadShareGroupStateRequest,
};

/** A struct in ReadShareGroupStateRequest, versions 0. */
export interface ReadShareGroupStateRequestPartitionData {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json PartitionData.Partition
   */
  partition: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateRequestPartitionData. Omitted fields get their default value.
 */
export interface ReadShareGroupStateRequestPartitionDataInit {
  /** See {@linkcode ReadShareGroupStateRequestPartitionData.partition}. */
  partition: number;
  /** See {@linkcode ReadShareGroupStateRequestPartitionData.leaderEpoch}. */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ReadShareGroupStateRequest, versions 0. */
export interface ReadShareGroupStateRequestReadStateData {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json ReadStateData.TopicId
   */
  topicId: string;
  /**
   * Type []PartitionData, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json ReadStateData.Partitions
   */
  partitions: readonly ReadShareGroupStateRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateRequestReadStateData. Omitted fields get their default value.
 */
export interface ReadShareGroupStateRequestReadStateDataInit {
  /** See {@linkcode ReadShareGroupStateRequestReadStateData.topicId}. */
  topicId: string;
  /** See {@linkcode ReadShareGroupStateRequestReadStateData.partitions}. */
  partitions: readonly ReadShareGroupStateRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 84. Versions: 0. Flexible versions: 0+. */
export interface ReadShareGroupStateRequest {
  /**
   * Type string, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json GroupId
   */
  groupId: string;
  /**
   * Type []ReadStateData, versions 0+.
   *
   * @generated from ReadShareGroupStateRequest.json Topics
   */
  topics: readonly ReadShareGroupStateRequestReadStateData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding ReadShareGroupStateRequest. Omitted fields get their default value.
 */
export interface ReadShareGroupStateRequestInit {
  /** See {@linkcode ReadShareGroupStateRequest.groupId}. */
  groupId: string;
  /** See {@linkcode ReadShareGroupStateRequest.topics}. */
  topics: readonly ReadShareGroupStateRequestReadStateDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readReadShareGroupStateRequestPartitionDataList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateRequestPartitionData[] {
  const list = allocateList<ReadShareGroupStateRequestPartitionData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateRequestPartitionData = {
      partition: readInt32(r, "partition"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readReadShareGroupStateRequestReadStateDataList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateRequestReadStateData[] {
  const list = allocateList<ReadShareGroupStateRequestReadStateData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateRequestReadStateData = {
      topicId: readUuid(r, "topicId"),
      partitions: readReadShareGroupStateRequestPartitionDataList(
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

function readReadShareGroupStateRequest(r: Reader): ReadShareGroupStateRequest {
  const m: ReadShareGroupStateRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    topics: readReadShareGroupStateRequestReadStateDataList(r, readCount(r, "topics", COMPACT, 18)),
  };
  readTags(r, m);
  return m;
}

function writeReadShareGroupStateRequestPartitionDataList(
  w: Writer,
  list: readonly ReadShareGroupStateRequestPartitionDataInit[] | null,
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

function writeReadShareGroupStateRequestReadStateDataList(
  w: Writer,
  list: readonly ReadShareGroupStateRequestReadStateDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeReadShareGroupStateRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeReadShareGroupStateRequest(w: Writer, m: ReadShareGroupStateRequestInit): void {
  const { groupId, topics, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, COMPACT);
  writeReadShareGroupStateRequestReadStateDataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ReadShareGroupStateResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeReadShareGroupStateResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ReadShareGroupStateResponse {
  return runDecode(
    "ReadShareGroupStateResponse",
    0,
    0,
    readReadShareGroupStateResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ReadShareGroupStateResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeReadShareGroupStateResponse(
  message: ReadShareGroupStateResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ReadShareGroupStateResponse",
    0,
    0,
    writeReadShareGroupStateResponse,
    message,
    version,
  );
}

/** The codec of ReadShareGroupStateResponse, for registries, `encodeInto` and tracing. */
export const ReadShareGroupStateResponseCodec: MessageCodec<
  ReadShareGroupStateResponse,
  ReadShareGroupStateResponseInit
> = {
  name: "ReadShareGroupStateResponse",
  type: "response",
  module: "clients",
  apiKey: 84,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeReadShareGroupStateResponse,
  encode: encodeReadShareGroupStateResponse,
  write: writeReadShareGroupStateResponse,
};

/** A struct in ReadShareGroupStateResponse, versions 0. */
export interface ReadShareGroupStateResponseStateBatch {
  /**
   * Type int64, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json StateBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * Type int64, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json StateBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * Type int8, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json StateBatch.DeliveryState
   */
  deliveryState: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json StateBatch.DeliveryCount
   */
  deliveryCount: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateResponseStateBatch. Omitted fields get their default value.
 */
export interface ReadShareGroupStateResponseStateBatchInit {
  /** See {@linkcode ReadShareGroupStateResponseStateBatch.firstOffset}. */
  firstOffset: bigint;
  /** See {@linkcode ReadShareGroupStateResponseStateBatch.lastOffset}. */
  lastOffset: bigint;
  /** See {@linkcode ReadShareGroupStateResponseStateBatch.deliveryState}. */
  deliveryState: number;
  /** See {@linkcode ReadShareGroupStateResponseStateBatch.deliveryCount}. */
  deliveryCount: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ReadShareGroupStateResponse, versions 0. */
export interface ReadShareGroupStateResponsePartitionResult {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.Partition
   */
  partition: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.StateEpoch
   */
  stateEpoch: number;
  /**
   * Type int64, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.StartOffset
   */
  startOffset: bigint;
  /**
   * Type []StateBatch, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json PartitionResult.StateBatches
   */
  stateBatches: readonly ReadShareGroupStateResponseStateBatch[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateResponsePartitionResult. Omitted fields get their default value.
 */
export interface ReadShareGroupStateResponsePartitionResultInit {
  /** See {@linkcode ReadShareGroupStateResponsePartitionResult.partition}. */
  partition: number;
  /** See {@linkcode ReadShareGroupStateResponsePartitionResult.errorCode}. */
  errorCode: number;
  /** See {@linkcode ReadShareGroupStateResponsePartitionResult.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** See {@linkcode ReadShareGroupStateResponsePartitionResult.stateEpoch}. */
  stateEpoch: number;
  /** See {@linkcode ReadShareGroupStateResponsePartitionResult.startOffset}. */
  startOffset: bigint;
  /** See {@linkcode ReadShareGroupStateResponsePartitionResult.stateBatches}. */
  stateBatches: readonly ReadShareGroupStateResponseStateBatchInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ReadShareGroupStateResponse, versions 0. */
export interface ReadShareGroupStateResponseReadStateResult {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json ReadStateResult.TopicId
   */
  topicId: string;
  /**
   * Type []PartitionResult, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json ReadStateResult.Partitions
   */
  partitions: readonly ReadShareGroupStateResponsePartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ReadShareGroupStateResponseReadStateResult. Omitted fields get their default value.
 */
export interface ReadShareGroupStateResponseReadStateResultInit {
  /** See {@linkcode ReadShareGroupStateResponseReadStateResult.topicId}. */
  topicId: string;
  /** See {@linkcode ReadShareGroupStateResponseReadStateResult.partitions}. */
  partitions: readonly ReadShareGroupStateResponsePartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 84. Versions: 0. Flexible versions: 0+. */
export interface ReadShareGroupStateResponse {
  /**
   * Type []ReadStateResult, versions 0+.
   *
   * @generated from ReadShareGroupStateResponse.json Results
   */
  results: readonly ReadShareGroupStateResponseReadStateResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding ReadShareGroupStateResponse. Omitted fields get their default value.
 */
export interface ReadShareGroupStateResponseInit {
  /** See {@linkcode ReadShareGroupStateResponse.results}. */
  results: readonly ReadShareGroupStateResponseReadStateResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readReadShareGroupStateResponseStateBatchList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateResponseStateBatch[] {
  const list = allocateList<ReadShareGroupStateResponseStateBatch>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateResponseStateBatch = {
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

function readReadShareGroupStateResponsePartitionResultList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateResponsePartitionResult[] {
  const list = allocateList<ReadShareGroupStateResponsePartitionResult>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateResponsePartitionResult = {
      partition: readInt32(r, "partition"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
      stateEpoch: readInt32(r, "stateEpoch"),
      startOffset: readInt64(r, "startOffset"),
      stateBatches: readReadShareGroupStateResponseStateBatchList(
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

function readReadShareGroupStateResponseReadStateResultList(
  r: Reader,
  n: number,
): readonly ReadShareGroupStateResponseReadStateResult[] {
  const list = allocateList<ReadShareGroupStateResponseReadStateResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ReadShareGroupStateResponseReadStateResult = {
      topicId: readUuid(r, "topicId"),
      partitions: readReadShareGroupStateResponsePartitionResultList(
        r,
        readCount(r, "partitions", COMPACT, 21),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readReadShareGroupStateResponse(r: Reader): ReadShareGroupStateResponse {
  const m: ReadShareGroupStateResponse = {
    results: readReadShareGroupStateResponseReadStateResultList(
      r,
      readCount(r, "results", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeReadShareGroupStateResponseStateBatchList(
  w: Writer,
  list: readonly ReadShareGroupStateResponseStateBatchInit[] | null,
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

function writeReadShareGroupStateResponsePartitionResultList(
  w: Writer,
  list: readonly ReadShareGroupStateResponsePartitionResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partition,
      errorCode,
      errorMessage = null,
      stateEpoch,
      startOffset,
      stateBatches,
      unknownTaggedFields,
    } = m;
    const atPartition = w.reserve(6);
    putInt32(w, atPartition, "partition", partition);
    putInt16(w, atPartition + 4, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    const atStateEpoch = w.reserve(12);
    putInt32(w, atStateEpoch, "stateEpoch", stateEpoch);
    putInt64(w, atStateEpoch + 4, "startOffset", startOffset);
    writeReadShareGroupStateResponseStateBatchList(
      w,
      stateBatches,
      writeCount(w, "stateBatches", stateBatches, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeReadShareGroupStateResponseReadStateResultList(
  w: Writer,
  list: readonly ReadShareGroupStateResponseReadStateResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeReadShareGroupStateResponsePartitionResultList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeReadShareGroupStateResponse(w: Writer, m: ReadShareGroupStateResponseInit): void {
  const { results, unknownTaggedFields } = m;
  writeReadShareGroupStateResponseReadStateResultList(
    w,
    results,
    writeCount(w, "results", results, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/** The ReadShareGroupState API for clients: encodes requests and decodes responses. */
export const ReadShareGroupState: Api<
  ReadShareGroupStateRequestInit,
  ReadShareGroupStateResponse
> = {
  name: "ReadShareGroupState",
  key: 84,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  encodeRequest: encodeReadShareGroupStateRequest,
  decodeResponse: decodeReadShareGroupStateResponse,
};

/** The ReadShareGroupState API for servers: decodes requests and encodes responses. */
export const ReadShareGroupStateServer: ServerApi<
  ReadShareGroupStateRequest,
  ReadShareGroupStateResponseInit
> = {
  name: "ReadShareGroupState",
  key: 84,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeReadShareGroupStateRequest,
  encodeResponse: encodeReadShareGroupStateResponse,
};

const readShareGroupStateRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
  ],
};

const readShareGroupStateRequestReadStateDataShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateRequestPartitionDataShape,
      required: true,
    },
  ],
};

/** Describes ReadShareGroupStateRequest for `formatJson` and `parseJson`. */
export const readShareGroupStateRequestShape: Shape = {
  name: "ReadShareGroupStateRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], required: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateRequestReadStateDataShape,
      required: true,
    },
  ],
};

const readShareGroupStateResponseStateBatchShape: StructShape = {
  fields: [
    { name: "firstOffset", type: "int64", versions: [0, 32767] },
    { name: "lastOffset", type: "int64", versions: [0, 32767] },
    { name: "deliveryState", type: "int8", versions: [0, 32767] },
    { name: "deliveryCount", type: "int16", versions: [0, 32767] },
  ],
};

const readShareGroupStateResponsePartitionResultShape: StructShape = {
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
    { name: "startOffset", type: "int64", versions: [0, 32767] },
    {
      name: "stateBatches",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateResponseStateBatchShape,
    },
  ],
};

const readShareGroupStateResponseReadStateResultShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateResponsePartitionResultShape,
    },
  ],
};

/** Describes ReadShareGroupStateResponse for `formatJson` and `parseJson`. */
export const readShareGroupStateResponseShape: Shape = {
  name: "ReadShareGroupStateResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: readShareGroupStateResponseReadStateResultShape,
    },
  ],
};
