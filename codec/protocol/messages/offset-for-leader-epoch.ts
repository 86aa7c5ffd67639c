// Generated from schemas/clients/OffsetForLeaderEpoch{Request,Response}.json. Do not edit.

/**
 * The OffsetForLeaderEpoch API (key 23), versions 0-4.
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
  MINUS_ONE,
  putInt16,
  putInt32,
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
  writeInt64,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an OffsetForLeaderEpochRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetForLeaderEpochRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetForLeaderEpochRequest {
  return runDecode(
    "OffsetForLeaderEpochRequest",
    0,
    4,
    readOffsetForLeaderEpochRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an OffsetForLeaderEpochRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 4.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetForLeaderEpochRequest(
  message: OffsetForLeaderEpochRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "OffsetForLeaderEpochRequest",
    0,
    4,
    writeOffsetForLeaderEpochRequest,
    message,
    version,
  );
}

/** The codec of OffsetForLeaderEpochRequest, for registries, `encodeInto` and tracing. */
export const OffsetForLeaderEpochRequestCodec: MessageCodec<
  OffsetForLeaderEpochRequest,
  OffsetForLeaderEpochRequestInit
> = {
  name: "OffsetForLeaderEpochRequest",
  type: "request",
  module: "clients",
  apiKey: 23,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decode: decodeOffsetForLeaderEpochRequest,
  encode: encodeOffsetForLeaderEpochRequest,
  write: writeOffsetForLeaderEpochRequest,
};

/** A struct in OffsetForLeaderEpochRequest, versions 0-4. */
export interface OffsetForLeaderEpochRequestOffsetForLeaderPartition {
  /**
   * Type int32, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderPartition.Partition
   */
  partition: number;
  /**
   * Type int32, versions 2+, default -1, ignorable.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderPartition.CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderPartition.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetForLeaderEpochRequestOffsetForLeaderPartition. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochRequestOffsetForLeaderPartitionInit {
  /** See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderPartition.partition}. */
  partition: number;
  /** See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderPartition.currentLeaderEpoch}. */
  currentLeaderEpoch?: number | undefined;
  /** See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderPartition.leaderEpoch}. */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetForLeaderEpochRequest, versions 0-4. */
export interface OffsetForLeaderEpochRequestOffsetForLeaderTopic {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderTopic.Topic
   */
  topic: string;
  /**
   * Type []OffsetForLeaderPartition, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderTopic.Partitions
   */
  partitions: readonly OffsetForLeaderEpochRequestOffsetForLeaderPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetForLeaderEpochRequestOffsetForLeaderTopic. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochRequestOffsetForLeaderTopicInit {
  /** See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderTopic.topic}. */
  topic: string;
  /** See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderTopic.partitions}. */
  partitions: readonly OffsetForLeaderEpochRequestOffsetForLeaderPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 23. Versions: 0-4. Flexible versions: 4+. */
export interface OffsetForLeaderEpochRequest {
  /**
   * Type int32, versions 3+, default -2, ignorable, entity type brokerId.
   *
   * @generated from OffsetForLeaderEpochRequest.json ReplicaId
   */
  replicaId: number;
  /**
   * Type []OffsetForLeaderTopic, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json Topics
   */
  topics: readonly OffsetForLeaderEpochRequestOffsetForLeaderTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding OffsetForLeaderEpochRequest. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochRequestInit {
  /** See {@linkcode OffsetForLeaderEpochRequest.replicaId}. */
  replicaId?: number | undefined;
  /** See {@linkcode OffsetForLeaderEpochRequest.topics}. */
  topics: readonly OffsetForLeaderEpochRequestOffsetForLeaderTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readOffsetForLeaderEpochRequestOffsetForLeaderPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetForLeaderEpochRequestOffsetForLeaderPartition[] {
  const flexible = version >= 4;
  const list = allocateList<OffsetForLeaderEpochRequestOffsetForLeaderPartition>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetForLeaderEpochRequestOffsetForLeaderPartition = {
      partition: readInt32(r, "partition"),
      currentLeaderEpoch: version >= 2 ? readInt32(r, "currentLeaderEpoch") : -1,
      leaderEpoch: readInt32(r, "leaderEpoch"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetForLeaderEpochRequestOffsetForLeaderTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetForLeaderEpochRequestOffsetForLeaderTopic[] {
  const flexible = version >= 4;
  const list = allocateList<OffsetForLeaderEpochRequestOffsetForLeaderTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetForLeaderEpochRequestOffsetForLeaderTopic = {
      topic: readString(r, "topic", flexible, decodeCachedText),
      partitions: readOffsetForLeaderEpochRequestOffsetForLeaderPartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 4 ? 13 : version >= 2 ? 12 : 8),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetForLeaderEpochRequest(r: Reader, version: number): OffsetForLeaderEpochRequest {
  const flexible = version >= 4;
  const m: OffsetForLeaderEpochRequest = {
    replicaId: version >= 3 ? readInt32(r, "replicaId") : -2,
    topics: readOffsetForLeaderEpochRequestOffsetForLeaderTopicList(
      r,
      readCount(r, "topics", flexible, version >= 4 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeOffsetForLeaderEpochRequestOffsetForLeaderPartitionList(
  w: Writer,
  list: readonly OffsetForLeaderEpochRequestOffsetForLeaderPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partition, currentLeaderEpoch = -1, leaderEpoch, unknownTaggedFields } = m;
    writeInt32(w, "partition", partition);
    if (version >= 2) writeInt32(w, "currentLeaderEpoch", currentLeaderEpoch);
    writeInt32(w, "leaderEpoch", leaderEpoch);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetForLeaderEpochRequestOffsetForLeaderTopicList(
  w: Writer,
  list: readonly OffsetForLeaderEpochRequestOffsetForLeaderTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, flexible);
    writeOffsetForLeaderEpochRequestOffsetForLeaderPartitionList(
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

function writeOffsetForLeaderEpochRequest(
  w: Writer,
  m: OffsetForLeaderEpochRequestInit,
  version: number,
): void {
  const flexible = version >= 4;
  const { replicaId = -2, topics, unknownTaggedFields } = m;
  if (version >= 3) writeInt32(w, "replicaId", replicaId);
  writeOffsetForLeaderEpochRequestOffsetForLeaderTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an OffsetForLeaderEpochResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetForLeaderEpochResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetForLeaderEpochResponse {
  return runDecode(
    "OffsetForLeaderEpochResponse",
    0,
    4,
    readOffsetForLeaderEpochResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an OffsetForLeaderEpochResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 4.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetForLeaderEpochResponse(
  message: OffsetForLeaderEpochResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "OffsetForLeaderEpochResponse",
    0,
    4,
    writeOffsetForLeaderEpochResponse,
    message,
    version,
  );
}

/** The codec of OffsetForLeaderEpochResponse, for registries, `encodeInto` and tracing. */
export const OffsetForLeaderEpochResponseCodec: MessageCodec<
  OffsetForLeaderEpochResponse,
  OffsetForLeaderEpochResponseInit
> = {
  name: "OffsetForLeaderEpochResponse",
  type: "response",
  module: "clients",
  apiKey: 23,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decode: decodeOffsetForLeaderEpochResponse,
  encode: encodeOffsetForLeaderEpochResponse,
  write: writeOffsetForLeaderEpochResponse,
};

/** A struct in OffsetForLeaderEpochResponse, versions 0-4. */
export interface OffsetForLeaderEpochResponseEpochEndOffset {
  /**
   * Type int16, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.ErrorCode
   */
  errorCode: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.Partition
   */
  partition: number;
  /**
   * Type int32, versions 1+, default -1, ignorable.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Type int64, versions 0+, default -1.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.EndOffset
   */
  endOffset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetForLeaderEpochResponseEpochEndOffset. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochResponseEpochEndOffsetInit {
  /** See {@linkcode OffsetForLeaderEpochResponseEpochEndOffset.errorCode}. */
  errorCode: number;
  /** See {@linkcode OffsetForLeaderEpochResponseEpochEndOffset.partition}. */
  partition: number;
  /** See {@linkcode OffsetForLeaderEpochResponseEpochEndOffset.leaderEpoch}. */
  leaderEpoch?: number | undefined;
  /** See {@linkcode OffsetForLeaderEpochResponseEpochEndOffset.endOffset}. */
  endOffset?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetForLeaderEpochResponse, versions 0-4. */
export interface OffsetForLeaderEpochResponseOffsetForLeaderTopicResult {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from OffsetForLeaderEpochResponse.json OffsetForLeaderTopicResult.Topic
   */
  topic: string;
  /**
   * Type []EpochEndOffset, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json OffsetForLeaderTopicResult.Partitions
   */
  partitions: readonly OffsetForLeaderEpochResponseEpochEndOffset[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetForLeaderEpochResponseOffsetForLeaderTopicResult. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochResponseOffsetForLeaderTopicResultInit {
  /** See {@linkcode OffsetForLeaderEpochResponseOffsetForLeaderTopicResult.topic}. */
  topic: string;
  /** See {@linkcode OffsetForLeaderEpochResponseOffsetForLeaderTopicResult.partitions}. */
  partitions: readonly OffsetForLeaderEpochResponseEpochEndOffsetInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 23. Versions: 0-4. Flexible versions: 4+. */
export interface OffsetForLeaderEpochResponse {
  /**
   * Type int32, versions 2+, ignorable.
   *
   * @generated from OffsetForLeaderEpochResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type []OffsetForLeaderTopicResult, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json Topics
   */
  topics: readonly OffsetForLeaderEpochResponseOffsetForLeaderTopicResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding OffsetForLeaderEpochResponse. Omitted fields get their default value.
 */
export interface OffsetForLeaderEpochResponseInit {
  /** See {@linkcode OffsetForLeaderEpochResponse.throttleTimeMs}. */
  throttleTimeMs?: number | undefined;
  /** See {@linkcode OffsetForLeaderEpochResponse.topics}. */
  topics: readonly OffsetForLeaderEpochResponseOffsetForLeaderTopicResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readOffsetForLeaderEpochResponseEpochEndOffsetList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetForLeaderEpochResponseEpochEndOffset[] {
  const flexible = version >= 4;
  const list = allocateList<OffsetForLeaderEpochResponseEpochEndOffset>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetForLeaderEpochResponseEpochEndOffset = {
      errorCode: readInt16(r, "errorCode"),
      partition: readInt32(r, "partition"),
      leaderEpoch: version >= 1 ? readInt32(r, "leaderEpoch") : -1,
      endOffset: readInt64(r, "endOffset"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetForLeaderEpochResponseOffsetForLeaderTopicResultList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetForLeaderEpochResponseOffsetForLeaderTopicResult[] {
  const flexible = version >= 4;
  const list = allocateList<OffsetForLeaderEpochResponseOffsetForLeaderTopicResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetForLeaderEpochResponseOffsetForLeaderTopicResult = {
      topic: readString(r, "topic", flexible, decodeCachedText),
      partitions: readOffsetForLeaderEpochResponseEpochEndOffsetList(
        r,
        readCount(r, "partitions", flexible, version >= 4 ? 19 : version >= 1 ? 18 : 14),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetForLeaderEpochResponse(
  r: Reader,
  version: number,
): OffsetForLeaderEpochResponse {
  const flexible = version >= 4;
  const m: OffsetForLeaderEpochResponse = {
    throttleTimeMs: version >= 2 ? readInt32(r, "throttleTimeMs") : 0,
    topics: readOffsetForLeaderEpochResponseOffsetForLeaderTopicResultList(
      r,
      readCount(r, "topics", flexible, version >= 4 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeOffsetForLeaderEpochResponseEpochEndOffsetList(
  w: Writer,
  list: readonly OffsetForLeaderEpochResponseEpochEndOffsetInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode,
      partition,
      leaderEpoch = -1,
      endOffset = MINUS_ONE,
      unknownTaggedFields,
    } = m;
    const atErrorCode = w.reserve(6);
    putInt16(w, atErrorCode, "errorCode", errorCode);
    putInt32(w, atErrorCode + 2, "partition", partition);
    if (version >= 1) writeInt32(w, "leaderEpoch", leaderEpoch);
    writeInt64(w, "endOffset", endOffset);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetForLeaderEpochResponseOffsetForLeaderTopicResultList(
  w: Writer,
  list: readonly OffsetForLeaderEpochResponseOffsetForLeaderTopicResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, flexible);
    writeOffsetForLeaderEpochResponseEpochEndOffsetList(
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

function writeOffsetForLeaderEpochResponse(
  w: Writer,
  m: OffsetForLeaderEpochResponseInit,
  version: number,
): void {
  const flexible = version >= 4;
  const { throttleTimeMs = 0, topics, unknownTaggedFields } = m;
  if (version >= 2) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeOffsetForLeaderEpochResponseOffsetForLeaderTopicResultList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The OffsetForLeaderEpoch API for clients: encodes requests and decodes responses. */
export const OffsetForLeaderEpoch: Api<
  OffsetForLeaderEpochRequestInit,
  OffsetForLeaderEpochResponse
> = {
  name: "OffsetForLeaderEpoch",
  key: 23,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  throttlesFrom: 2,
  encodeRequest: encodeOffsetForLeaderEpochRequest,
  decodeResponse: decodeOffsetForLeaderEpochResponse,
};

/** The OffsetForLeaderEpoch API for servers: decodes requests and encodes responses. */
export const OffsetForLeaderEpochServer: ServerApi<
  OffsetForLeaderEpochRequest,
  OffsetForLeaderEpochResponseInit
> = {
  name: "OffsetForLeaderEpoch",
  key: 23,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decodeRequest: decodeOffsetForLeaderEpochRequest,
  encodeResponse: encodeOffsetForLeaderEpochResponse,
};

const offsetForLeaderEpochRequestOffsetForLeaderPartitionShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    {
      name: "currentLeaderEpoch",
      type: "int32",
      versions: [2, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
  ],
};

const offsetForLeaderEpochRequestOffsetForLeaderTopicShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetForLeaderEpochRequestOffsetForLeaderPartitionShape,
      required: true,
    },
  ],
};

/** Describes OffsetForLeaderEpochRequest for `formatJson` and `parseJson`. */
export const offsetForLeaderEpochRequestShape: Shape = {
  name: "OffsetForLeaderEpochRequest",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    { name: "replicaId", type: "int32", versions: [3, 32767], default: -2, ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetForLeaderEpochRequestOffsetForLeaderTopicShape,
      required: true,
    },
  ],
};

const offsetForLeaderEpochResponseEpochEndOffsetShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "partition", type: "int32", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [1, 32767], default: -1, ignorable: true },
    { name: "endOffset", type: "int64", versions: [0, 32767], default: -1n },
  ],
};

const offsetForLeaderEpochResponseOffsetForLeaderTopicResultShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetForLeaderEpochResponseEpochEndOffsetShape,
    },
  ],
};

/** Describes OffsetForLeaderEpochResponse for `formatJson` and `parseJson`. */
export const offsetForLeaderEpochResponseShape: Shape = {
  name: "OffsetForLeaderEpochResponse",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [2, 32767], ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetForLeaderEpochResponseOffsetForLeaderTopicResultShape,
    },
  ],
};
