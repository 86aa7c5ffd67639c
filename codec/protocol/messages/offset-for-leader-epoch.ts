// Generated from schemas/clients/OffsetForLeaderEpoch{Request,Response}.json. Do not edit.

/**
 * OffsetForLeaderEpoch (API, key 23), versions 0-4.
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
 * Decodes the body of an OffsetForLeaderEpoch request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 4.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 4.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of an OffsetForLeaderEpoch request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 4.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of OffsetForLeaderEpochRequest, for registries. */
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

/** Part of OffsetForLeaderEpochRequest, versions 0-4. */
export interface OffsetForLeaderEpochRequestOffsetForLeaderPartition {
  /**
   * int32, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderPartition.Partition
   */
  partition: number;
  /**
   * int32, versions 2+, default -1, ignorable.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderPartition.CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * int32, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderPartition.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for OffsetForLeaderEpochRequestOffsetForLeaderPartition; fields with a default may be left out.
 */
export interface OffsetForLeaderEpochRequestOffsetForLeaderPartitionInit {
  /** See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderPartition.partition}. */
  partition: number;
  /** See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderPartition.currentLeaderEpoch}. */
  currentLeaderEpoch?: number | undefined;
  /** See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderPartition.leaderEpoch}. */
  leaderEpoch: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of OffsetForLeaderEpochRequest, versions 0-4. */
export interface OffsetForLeaderEpochRequestOffsetForLeaderTopic {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderTopic.Topic
   */
  topic: string;
  /**
   * []OffsetForLeaderPartition, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json OffsetForLeaderTopic.Partitions
   */
  partitions: readonly OffsetForLeaderEpochRequestOffsetForLeaderPartition[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for OffsetForLeaderEpochRequestOffsetForLeaderTopic; fields with a default may be left out.
 */
export interface OffsetForLeaderEpochRequestOffsetForLeaderTopicInit {
  /** See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderTopic.topic}. */
  topic: string;
  /** See {@linkcode OffsetForLeaderEpochRequestOffsetForLeaderTopic.partitions}. */
  partitions: readonly OffsetForLeaderEpochRequestOffsetForLeaderPartitionInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** OffsetForLeaderEpochRequest: a request, key 23, versions 0-4, flexible versions 4+. */
export interface OffsetForLeaderEpochRequest {
  /**
   * int32, versions 3+, default -2, ignorable, brokerId.
   *
   * @generated from OffsetForLeaderEpochRequest.json ReplicaId
   */
  replicaId: number;
  /**
   * []OffsetForLeaderTopic, versions 0+.
   *
   * @generated from OffsetForLeaderEpochRequest.json Topics
   */
  topics: readonly OffsetForLeaderEpochRequestOffsetForLeaderTopic[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for OffsetForLeaderEpochRequest; fields with a default may be left out.
 */
export interface OffsetForLeaderEpochRequestInit {
  /** See {@linkcode OffsetForLeaderEpochRequest.replicaId}. */
  replicaId?: number | undefined;
  /** See {@linkcode OffsetForLeaderEpochRequest.topics}. */
  topics: readonly OffsetForLeaderEpochRequestOffsetForLeaderTopicInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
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
    w.intoElement(i, m);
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
 * Decodes the body of an OffsetForLeaderEpoch response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 4.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 4.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of an OffsetForLeaderEpoch response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 4.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of OffsetForLeaderEpochResponse, for registries. */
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

/** Part of OffsetForLeaderEpochResponse, versions 0-4. */
export interface OffsetForLeaderEpochResponseEpochEndOffset {
  /**
   * int16, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.ErrorCode
   */
  errorCode: number;
  /**
   * int32, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.Partition
   */
  partition: number;
  /**
   * int32, versions 1+, default -1, ignorable.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * int64, versions 0+, default -1.
   *
   * @generated from OffsetForLeaderEpochResponse.json EpochEndOffset.EndOffset
   */
  endOffset: bigint;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for OffsetForLeaderEpochResponseEpochEndOffset; fields with a default may be left out.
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
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of OffsetForLeaderEpochResponse, versions 0-4. */
export interface OffsetForLeaderEpochResponseOffsetForLeaderTopicResult {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from OffsetForLeaderEpochResponse.json OffsetForLeaderTopicResult.Topic
   */
  topic: string;
  /**
   * []EpochEndOffset, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json OffsetForLeaderTopicResult.Partitions
   */
  partitions: readonly OffsetForLeaderEpochResponseEpochEndOffset[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for OffsetForLeaderEpochResponseOffsetForLeaderTopicResult; fields with a default may be left out.
 */
export interface OffsetForLeaderEpochResponseOffsetForLeaderTopicResultInit {
  /** See {@linkcode OffsetForLeaderEpochResponseOffsetForLeaderTopicResult.topic}. */
  topic: string;
  /** See {@linkcode OffsetForLeaderEpochResponseOffsetForLeaderTopicResult.partitions}. */
  partitions: readonly OffsetForLeaderEpochResponseEpochEndOffsetInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** OffsetForLeaderEpochResponse: a response, key 23, versions 0-4, flexible versions 4+. */
export interface OffsetForLeaderEpochResponse {
  /**
   * int32, versions 2+, ignorable.
   *
   * @generated from OffsetForLeaderEpochResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * []OffsetForLeaderTopicResult, versions 0+.
   *
   * @generated from OffsetForLeaderEpochResponse.json Topics
   */
  topics: readonly OffsetForLeaderEpochResponseOffsetForLeaderTopicResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for OffsetForLeaderEpochResponse; fields with a default may be left out.
 */
export interface OffsetForLeaderEpochResponseInit {
  /** See {@linkcode OffsetForLeaderEpochResponse.throttleTimeMs}. */
  throttleTimeMs?: number | undefined;
  /** See {@linkcode OffsetForLeaderEpochResponse.topics}. */
  topics: readonly OffsetForLeaderEpochResponseOffsetForLeaderTopicResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
    const { errorCode, partition, leaderEpoch = -1, endOffset = -1n, unknownTaggedFields } = m;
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
    w.intoElement(i, m);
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

/** The client's half of OffsetForLeaderEpoch. */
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

/** The broker's half of OffsetForLeaderEpoch. */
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
    { name: "partition", type: "int32", versions: [0, 32767] },
    {
      name: "currentLeaderEpoch",
      type: "int32",
      versions: [2, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
  ],
};

const offsetForLeaderEpochRequestOffsetForLeaderTopicShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetForLeaderEpochRequestOffsetForLeaderPartitionShape,
    },
  ],
};

/** The shape of OffsetForLeaderEpochRequest. */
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

/** The shape of OffsetForLeaderEpochResponse. */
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
