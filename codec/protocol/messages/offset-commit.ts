// Generated from schemas/clients/OffsetCommit{Request,Response}.json. Do not edit.

/**
 * The OffsetCommit API (key 8), versions 0-10.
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
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes an OffsetCommitRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 10.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetCommitRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetCommitRequest {
  return runDecode("OffsetCommitRequest", 0, 10, readOffsetCommitRequest, body, version, options);
}

/**
 * Encodes an OffsetCommitRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 10.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetCommitRequest(
  message: OffsetCommitRequestInit,
  version: number,
): Bytes {
  return runEncode("OffsetCommitRequest", 0, 10, writeOffsetCommitRequest, message, version);
}

/** The codec of OffsetCommitRequest, for registries, `encodeInto` and tracing. */
export const OffsetCommitRequestCodec: MessageCodec<
  OffsetCommitRequest,
  OffsetCommitRequestInit
> = {
  name: "OffsetCommitRequest",
  type: "request",
  module: "clients",
  apiKey: 8,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 8,
  decode: decodeOffsetCommitRequest,
  encode: encodeOffsetCommitRequest,
  write: writeOffsetCommitRequest,
};

/** A struct in OffsetCommitRequest, versions 0-10. */
export interface OffsetCommitRequestPartition {
  /**
   * Type int32, versions 0+.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int64, versions 0+.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestPartition.CommittedOffset
   */
  committedOffset: bigint;
  /**
   * Type int32, versions 6+, default -1, ignorable.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestPartition.CommittedLeaderEpoch
   */
  committedLeaderEpoch: number;
  /**
   * Type int64, versions 1, default -1.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestPartition.CommitTimestamp
   */
  commitTimestamp: bigint;
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestPartition.CommittedMetadata
   */
  committedMetadata: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetCommitRequestPartition. Omitted fields get their default value.
 */
export interface OffsetCommitRequestPartitionInit {
  /** See {@linkcode OffsetCommitRequestPartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode OffsetCommitRequestPartition.committedOffset}. */
  committedOffset: bigint;
  /** See {@linkcode OffsetCommitRequestPartition.committedLeaderEpoch}. */
  committedLeaderEpoch?: number | undefined;
  /** See {@linkcode OffsetCommitRequestPartition.commitTimestamp}. */
  commitTimestamp?: bigint | undefined;
  /** See {@linkcode OffsetCommitRequestPartition.committedMetadata}. Default: "". */
  committedMetadata?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetCommitRequest, versions 0-10. */
export interface OffsetCommitRequestTopic {
  /**
   * Type string, versions 0-9, ignorable, entity type topicName.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestTopic.Name
   */
  name: string;
  /**
   * Type uuid, versions 10+, ignorable.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestTopic.TopicId
   */
  topicId: string;
  /**
   * Type []OffsetCommitRequestPartition, versions 0+.
   *
   * @generated from OffsetCommitRequest.json OffsetCommitRequestTopic.Partitions
   */
  partitions: readonly OffsetCommitRequestPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetCommitRequestTopic. Omitted fields get their default value.
 */
export interface OffsetCommitRequestTopicInit {
  /** See {@linkcode OffsetCommitRequestTopic.name}. */
  name?: string | undefined;
  /** See {@linkcode OffsetCommitRequestTopic.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode OffsetCommitRequestTopic.partitions}. */
  partitions: readonly OffsetCommitRequestPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 8. Versions: 0-10. Flexible versions: 8+. */
export interface OffsetCommitRequest {
  /**
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from OffsetCommitRequest.json GroupId
   */
  groupId: string;
  /**
   * Type int32, versions 1+, default -1, ignorable.
   *
   * @generated from OffsetCommitRequest.json GenerationIdOrMemberEpoch
   */
  generationIdOrMemberEpoch: number;
  /**
   * Type string, versions 1+, ignorable.
   *
   * @generated from OffsetCommitRequest.json MemberId
   */
  memberId: string;
  /**
   * Type string, versions 7+, nullable in 7+, default null.
   *
   * @generated from OffsetCommitRequest.json GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * Type int64, versions 2-4, default -1, ignorable.
   *
   * @generated from OffsetCommitRequest.json RetentionTimeMs
   */
  retentionTimeMs: bigint;
  /**
   * Type []OffsetCommitRequestTopic, versions 0+.
   *
   * @generated from OffsetCommitRequest.json Topics
   */
  topics: readonly OffsetCommitRequestTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding OffsetCommitRequest. Omitted fields get their default value. */
export interface OffsetCommitRequestInit {
  /** See {@linkcode OffsetCommitRequest.groupId}. */
  groupId: string;
  /** See {@linkcode OffsetCommitRequest.generationIdOrMemberEpoch}. */
  generationIdOrMemberEpoch?: number | undefined;
  /** See {@linkcode OffsetCommitRequest.memberId}. */
  memberId?: string | undefined;
  /** See {@linkcode OffsetCommitRequest.groupInstanceId}. */
  groupInstanceId?: string | null | undefined;
  /** See {@linkcode OffsetCommitRequest.retentionTimeMs}. */
  retentionTimeMs?: bigint | undefined;
  /** See {@linkcode OffsetCommitRequest.topics}. */
  topics: readonly OffsetCommitRequestTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readOffsetCommitRequestPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetCommitRequestPartition[] {
  const flexible = version >= 8;
  const list = allocateList<OffsetCommitRequestPartition>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetCommitRequestPartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      committedOffset: readInt64(r, "committedOffset"),
      committedLeaderEpoch: version >= 6 ? readInt32(r, "committedLeaderEpoch") : -1,
      commitTimestamp: version === 1 ? readInt64(r, "commitTimestamp") : MINUS_ONE,
      committedMetadata: readNullableString(r, "committedMetadata", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetCommitRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetCommitRequestTopic[] {
  const flexible = version >= 8;
  const list = allocateList<OffsetCommitRequestTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetCommitRequestTopic = {
      name: version >= 10 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 10 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readOffsetCommitRequestPartitionList(
        r,
        readCount(
          r,
          "partitions",
          flexible,
          version >= 6 ? 18 : version >= 2 ? 14 : version >= 1 ? 22 : 14,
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

function readOffsetCommitRequest(r: Reader, version: number): OffsetCommitRequest {
  const flexible = version >= 8;
  const m: OffsetCommitRequest = {
    groupId: readString(r, "groupId", flexible, decodeCachedText),
    generationIdOrMemberEpoch: version >= 1 ? readInt32(r, "generationIdOrMemberEpoch") : -1,
    memberId: version >= 1 ? readString(r, "memberId", flexible) : "",
    groupInstanceId: version >= 7 ? readNullableString(r, "groupInstanceId", flexible) : null,
    retentionTimeMs: version >= 2 && version <= 4 ? readInt64(r, "retentionTimeMs") : MINUS_ONE,
    topics: readOffsetCommitRequestTopicList(
      r,
      readCount(r, "topics", flexible, version >= 10 ? 18 : version >= 8 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeOffsetCommitRequestPartitionList(
  w: Writer,
  list: readonly OffsetCommitRequestPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 8;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      committedOffset,
      committedLeaderEpoch = -1,
      commitTimestamp = MINUS_ONE,
      committedMetadata = "",
      unknownTaggedFields,
    } = m;
    const atPartitionIndex = w.reserve(12);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt64(w, atPartitionIndex + 4, "committedOffset", committedOffset);
    if (version >= 6) writeInt32(w, "committedLeaderEpoch", committedLeaderEpoch);
    if (version === 1) writeInt64(w, "commitTimestamp", commitTimestamp);
    else requireDefault(w, "commitTimestamp", commitTimestamp === MINUS_ONE, "1");
    writeNullableString(w, "committedMetadata", committedMetadata, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetCommitRequestTopicList(
  w: Writer,
  list: readonly OffsetCommitRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 8;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    if (version <= 9) writeString(w, "name", name, flexible);
    if (version >= 10) writeUuid(w, "topicId", topicId);
    writeOffsetCommitRequestPartitionList(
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

function writeOffsetCommitRequest(w: Writer, m: OffsetCommitRequestInit, version: number): void {
  const flexible = version >= 8;
  const {
    groupId,
    generationIdOrMemberEpoch = -1,
    memberId = "",
    groupInstanceId = null,
    retentionTimeMs = MINUS_ONE,
    topics,
    unknownTaggedFields,
  } = m;
  writeString(w, "groupId", groupId, flexible);
  if (version >= 1) writeInt32(w, "generationIdOrMemberEpoch", generationIdOrMemberEpoch);
  if (version >= 1) writeString(w, "memberId", memberId, flexible);
  if (version >= 7) writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
  else requireDefault(w, "groupInstanceId", groupInstanceId === null, "7+");
  if (version >= 2 && version <= 4) writeInt64(w, "retentionTimeMs", retentionTimeMs);
  writeOffsetCommitRequestTopicList(w, topics, writeCount(w, "topics", topics, flexible), version);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an OffsetCommitResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 10.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetCommitResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetCommitResponse {
  return runDecode("OffsetCommitResponse", 0, 10, readOffsetCommitResponse, body, version, options);
}

/**
 * Encodes an OffsetCommitResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 10.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetCommitResponse(
  message: OffsetCommitResponseInit,
  version: number,
): Bytes {
  return runEncode("OffsetCommitResponse", 0, 10, writeOffsetCommitResponse, message, version);
}

/** The codec of OffsetCommitResponse, for registries, `encodeInto` and tracing. */
export const OffsetCommitResponseCodec: MessageCodec<
  OffsetCommitResponse,
  OffsetCommitResponseInit
> = {
  name: "OffsetCommitResponse",
  type: "response",
  module: "clients",
  apiKey: 8,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 8,
  decode: decodeOffsetCommitResponse,
  encode: encodeOffsetCommitResponse,
  write: writeOffsetCommitResponse,
};

/** A struct in OffsetCommitResponse, versions 0-10. */
export interface OffsetCommitResponsePartition {
  /**
   * Type int32, versions 0+.
   *
   * @generated from OffsetCommitResponse.json OffsetCommitResponsePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from OffsetCommitResponse.json OffsetCommitResponsePartition.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetCommitResponsePartition. Omitted fields get their default value.
 */
export interface OffsetCommitResponsePartitionInit {
  /** See {@linkcode OffsetCommitResponsePartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode OffsetCommitResponsePartition.errorCode}. */
  errorCode: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in OffsetCommitResponse, versions 0-10. */
export interface OffsetCommitResponseTopic {
  /**
   * Type string, versions 0-9, ignorable, entity type topicName.
   *
   * @generated from OffsetCommitResponse.json OffsetCommitResponseTopic.Name
   */
  name: string;
  /**
   * Type uuid, versions 10+, ignorable.
   *
   * @generated from OffsetCommitResponse.json OffsetCommitResponseTopic.TopicId
   */
  topicId: string;
  /**
   * Type []OffsetCommitResponsePartition, versions 0+.
   *
   * @generated from OffsetCommitResponse.json OffsetCommitResponseTopic.Partitions
   */
  partitions: readonly OffsetCommitResponsePartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding OffsetCommitResponseTopic. Omitted fields get their default value.
 */
export interface OffsetCommitResponseTopicInit {
  /** See {@linkcode OffsetCommitResponseTopic.name}. */
  name?: string | undefined;
  /** See {@linkcode OffsetCommitResponseTopic.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode OffsetCommitResponseTopic.partitions}. */
  partitions: readonly OffsetCommitResponsePartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 8. Versions: 0-10. Flexible versions: 8+. */
export interface OffsetCommitResponse {
  /**
   * Type int32, versions 3+, ignorable.
   *
   * @generated from OffsetCommitResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type []OffsetCommitResponseTopic, versions 0+.
   *
   * @generated from OffsetCommitResponse.json Topics
   */
  topics: readonly OffsetCommitResponseTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding OffsetCommitResponse. Omitted fields get their default value. */
export interface OffsetCommitResponseInit {
  /** See {@linkcode OffsetCommitResponse.throttleTimeMs}. */
  throttleTimeMs?: number | undefined;
  /** See {@linkcode OffsetCommitResponse.topics}. */
  topics: readonly OffsetCommitResponseTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readOffsetCommitResponsePartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetCommitResponsePartition[] {
  const flexible = version >= 8;
  const list = allocateList<OffsetCommitResponsePartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetCommitResponsePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetCommitResponseTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly OffsetCommitResponseTopic[] {
  const flexible = version >= 8;
  const list = allocateList<OffsetCommitResponseTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetCommitResponseTopic = {
      name: version >= 10 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 10 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readOffsetCommitResponsePartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 8 ? 7 : 6),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetCommitResponse(r: Reader, version: number): OffsetCommitResponse {
  const flexible = version >= 8;
  const m: OffsetCommitResponse = {
    throttleTimeMs: version >= 3 ? readInt32(r, "throttleTimeMs") : 0,
    topics: readOffsetCommitResponseTopicList(
      r,
      readCount(r, "topics", flexible, version >= 10 ? 18 : version >= 8 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeOffsetCommitResponsePartitionList(
  w: Writer,
  list: readonly OffsetCommitResponsePartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 8;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, errorCode, unknownTaggedFields } = m;
    const atPartitionIndex = w.reserve(6);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt16(w, atPartitionIndex + 4, "errorCode", errorCode);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetCommitResponseTopicList(
  w: Writer,
  list: readonly OffsetCommitResponseTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 8;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    if (version <= 9) writeString(w, "name", name, flexible);
    if (version >= 10) writeUuid(w, "topicId", topicId);
    writeOffsetCommitResponsePartitionList(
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

function writeOffsetCommitResponse(w: Writer, m: OffsetCommitResponseInit, version: number): void {
  const flexible = version >= 8;
  const { throttleTimeMs = 0, topics, unknownTaggedFields } = m;
  if (version >= 3) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeOffsetCommitResponseTopicList(w, topics, writeCount(w, "topics", topics, flexible), version);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The OffsetCommit API for clients: encodes requests and decodes responses. */
export const OffsetCommit: Api<OffsetCommitRequestInit, OffsetCommitResponse> = {
  name: "OffsetCommit",
  key: 8,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 8,
  throttlesFrom: 4,
  topicIds: {
    from: 10,
    request: [
      { path: ["topics"], nameField: "name" },
    ],
    response: [
      { path: ["topics"], nameField: "name" },
    ],
  },
  encodeRequest: encodeOffsetCommitRequest,
  decodeResponse: decodeOffsetCommitResponse,
};

/** The OffsetCommit API for servers: decodes requests and encodes responses. */
export const OffsetCommitServer: ServerApi<OffsetCommitRequest, OffsetCommitResponseInit> = {
  name: "OffsetCommit",
  key: 8,
  minVersion: 0,
  maxVersion: 10,
  flexibleFrom: 8,
  decodeRequest: decodeOffsetCommitRequest,
  encodeResponse: encodeOffsetCommitResponse,
};

const offsetCommitRequestPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "committedOffset", type: "int64", versions: [0, 32767], required: true },
    {
      name: "committedLeaderEpoch",
      type: "int32",
      versions: [6, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "commitTimestamp", type: "int64", versions: [1, 1], default: -1n },
    { name: "committedMetadata", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const offsetCommitRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 9], ignorable: true },
    { name: "topicId", type: "uuid", versions: [10, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetCommitRequestPartitionShape,
      required: true,
    },
  ],
};

/** Describes OffsetCommitRequest for `formatJson` and `parseJson`. */
export const offsetCommitRequestShape: Shape = {
  name: "OffsetCommitRequest",
  minVersion: 0,
  maxVersion: 10,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], required: true },
    {
      name: "generationIdOrMemberEpoch",
      type: "int32",
      versions: [1, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "memberId", type: "string", versions: [1, 32767], ignorable: true },
    {
      name: "groupInstanceId",
      type: "string",
      versions: [7, 32767],
      nullable: [7, 32767],
      default: null,
    },
    { name: "retentionTimeMs", type: "int64", versions: [2, 4], default: -1n, ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetCommitRequestTopicShape,
      required: true,
    },
  ],
};

const offsetCommitResponsePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const offsetCommitResponseTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 9], ignorable: true },
    { name: "topicId", type: "uuid", versions: [10, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetCommitResponsePartitionShape,
    },
  ],
};

/** Describes OffsetCommitResponse for `formatJson` and `parseJson`. */
export const offsetCommitResponseShape: Shape = {
  name: "OffsetCommitResponse",
  minVersion: 0,
  maxVersion: 10,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [3, 32767], ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetCommitResponseTopicShape,
    },
  ],
};
