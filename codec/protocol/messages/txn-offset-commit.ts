// Generated from schemas/clients/TxnOffsetCommit{Request,Response}.json. Do not edit.

/**
 * TxnOffsetCommit (API, key 28), versions 0-6.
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
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes the body of a TxnOffsetCommit request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 6.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 6.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeTxnOffsetCommitRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): TxnOffsetCommitRequest {
  return runDecode(
    "TxnOffsetCommitRequest",
    0,
    6,
    readTxnOffsetCommitRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a TxnOffsetCommit request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 6.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeTxnOffsetCommitRequest(
  message: TxnOffsetCommitRequestInit,
  version: number,
): Bytes {
  return runEncode("TxnOffsetCommitRequest", 0, 6, writeTxnOffsetCommitRequest, message, version);
}

/** Both directions of TxnOffsetCommitRequest, for registries. */
export const TxnOffsetCommitRequestCodec: MessageCodec<
  TxnOffsetCommitRequest,
  TxnOffsetCommitRequestInit
> = {
  name: "TxnOffsetCommitRequest",
  type: "request",
  module: "clients",
  apiKey: 28,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  decode: decodeTxnOffsetCommitRequest,
  encode: encodeTxnOffsetCommitRequest,
  write: writeTxnOffsetCommitRequest,
};

/** Part of TxnOffsetCommitRequest, versions 0-6. */
export interface TxnOffsetCommitRequestPartition {
  /**
   * int32, versions 0+.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestPartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * int64, versions 0+.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestPartition.CommittedOffset
   */
  committedOffset: bigint;
  /**
   * int32, versions 2+, default -1, ignorable.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestPartition.CommittedLeaderEpoch
   */
  committedLeaderEpoch: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestPartition.CommittedMetadata
   */
  committedMetadata: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for TxnOffsetCommitRequestPartition; fields with a default may be left out.
 */
export interface TxnOffsetCommitRequestPartitionInit {
  /** See {@linkcode TxnOffsetCommitRequestPartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode TxnOffsetCommitRequestPartition.committedOffset}. */
  committedOffset: bigint;
  /** See {@linkcode TxnOffsetCommitRequestPartition.committedLeaderEpoch}. */
  committedLeaderEpoch?: number | undefined;
  /** See {@linkcode TxnOffsetCommitRequestPartition.committedMetadata}. */
  committedMetadata: string | null;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of TxnOffsetCommitRequest, versions 0-6. */
export interface TxnOffsetCommitRequestTopic {
  /**
   * string, versions 0-5, ignorable, topicName.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestTopic.Name
   */
  name: string;
  /**
   * uuid, versions 6+, ignorable.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestTopic.TopicId
   */
  topicId: string;
  /**
   * []TxnOffsetCommitRequestPartition, versions 0+.
   *
   * @generated from TxnOffsetCommitRequest.json TxnOffsetCommitRequestTopic.Partitions
   */
  partitions: readonly TxnOffsetCommitRequestPartition[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for TxnOffsetCommitRequestTopic; fields with a default may be left out.
 */
export interface TxnOffsetCommitRequestTopicInit {
  /** See {@linkcode TxnOffsetCommitRequestTopic.name}. */
  name?: string | undefined;
  /** See {@linkcode TxnOffsetCommitRequestTopic.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode TxnOffsetCommitRequestTopic.partitions}. */
  partitions: readonly TxnOffsetCommitRequestPartitionInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** TxnOffsetCommitRequest: a request, key 28, versions 0-6, flexible versions 3+. */
export interface TxnOffsetCommitRequest {
  /**
   * string, versions 0+, transactionalId.
   *
   * @generated from TxnOffsetCommitRequest.json TransactionalId
   */
  transactionalId: string;
  /**
   * string, versions 0+, groupId.
   *
   * @generated from TxnOffsetCommitRequest.json GroupId
   */
  groupId: string;
  /**
   * int64, versions 0+, producerId.
   *
   * @generated from TxnOffsetCommitRequest.json ProducerId
   */
  producerId: bigint;
  /**
   * int16, versions 0+.
   *
   * @generated from TxnOffsetCommitRequest.json ProducerEpoch
   */
  producerEpoch: number;
  /**
   * int32, versions 3+, default -1.
   *
   * @generated from TxnOffsetCommitRequest.json GenerationIdOrMemberEpoch
   */
  generationIdOrMemberEpoch: number;
  /**
   * string, versions 3+, default "".
   *
   * @generated from TxnOffsetCommitRequest.json MemberId
   */
  memberId: string;
  /**
   * string, versions 3+, nullable 3+, default null.
   *
   * @generated from TxnOffsetCommitRequest.json GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * []TxnOffsetCommitRequestTopic, versions 0+.
   *
   * @generated from TxnOffsetCommitRequest.json Topics
   */
  topics: readonly TxnOffsetCommitRequestTopic[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for TxnOffsetCommitRequest; fields with a default may be left out. */
export interface TxnOffsetCommitRequestInit {
  /** See {@linkcode TxnOffsetCommitRequest.transactionalId}. */
  transactionalId: string;
  /** See {@linkcode TxnOffsetCommitRequest.groupId}. */
  groupId: string;
  /** See {@linkcode TxnOffsetCommitRequest.producerId}. */
  producerId: bigint;
  /** See {@linkcode TxnOffsetCommitRequest.producerEpoch}. */
  producerEpoch: number;
  /** See {@linkcode TxnOffsetCommitRequest.generationIdOrMemberEpoch}. */
  generationIdOrMemberEpoch?: number | undefined;
  /** See {@linkcode TxnOffsetCommitRequest.memberId}. */
  memberId?: string | undefined;
  /** See {@linkcode TxnOffsetCommitRequest.groupInstanceId}. */
  groupInstanceId?: string | null | undefined;
  /** See {@linkcode TxnOffsetCommitRequest.topics}. */
  topics: readonly TxnOffsetCommitRequestTopicInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readTxnOffsetCommitRequestPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly TxnOffsetCommitRequestPartition[] {
  const flexible = version >= 3;
  const list = allocateList<TxnOffsetCommitRequestPartition>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: TxnOffsetCommitRequestPartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      committedOffset: readInt64(r, "committedOffset"),
      committedLeaderEpoch: version >= 2 ? readInt32(r, "committedLeaderEpoch") : -1,
      committedMetadata: readNullableString(r, "committedMetadata", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readTxnOffsetCommitRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly TxnOffsetCommitRequestTopic[] {
  const flexible = version >= 3;
  const list = allocateList<TxnOffsetCommitRequestTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: TxnOffsetCommitRequestTopic = {
      name: version >= 6 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 6 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readTxnOffsetCommitRequestPartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 2 ? 18 : 14),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readTxnOffsetCommitRequest(r: Reader, version: number): TxnOffsetCommitRequest {
  const flexible = version >= 3;
  const m: TxnOffsetCommitRequest = {
    transactionalId: readString(r, "transactionalId", flexible),
    groupId: readString(r, "groupId", flexible, decodeCachedText),
    producerId: readInt64(r, "producerId"),
    producerEpoch: readInt16(r, "producerEpoch"),
    generationIdOrMemberEpoch: version >= 3 ? readInt32(r, "generationIdOrMemberEpoch") : -1,
    memberId: version >= 3 ? readString(r, "memberId", flexible) : "",
    groupInstanceId: version >= 3 ? readNullableString(r, "groupInstanceId", flexible) : null,
    topics: readTxnOffsetCommitRequestTopicList(
      r,
      readCount(r, "topics", flexible, version >= 6 ? 18 : version >= 3 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeTxnOffsetCommitRequestPartitionList(
  w: Writer,
  list: readonly TxnOffsetCommitRequestPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const {
      partitionIndex,
      committedOffset,
      committedLeaderEpoch = -1,
      committedMetadata,
      unknownTaggedFields,
    } = m;
    const atPartitionIndex = w.reserve(12);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt64(w, atPartitionIndex + 4, "committedOffset", committedOffset);
    if (version >= 2) writeInt32(w, "committedLeaderEpoch", committedLeaderEpoch);
    writeNullableString(w, "committedMetadata", committedMetadata, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeTxnOffsetCommitRequestTopicList(
  w: Writer,
  list: readonly TxnOffsetCommitRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    if (version <= 5) writeString(w, "name", name, flexible);
    if (version >= 6) writeUuid(w, "topicId", topicId);
    writeTxnOffsetCommitRequestPartitionList(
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

function writeTxnOffsetCommitRequest(
  w: Writer,
  m: TxnOffsetCommitRequestInit,
  version: number,
): void {
  const flexible = version >= 3;
  const {
    transactionalId,
    groupId,
    producerId,
    producerEpoch,
    generationIdOrMemberEpoch = -1,
    memberId = "",
    groupInstanceId = null,
    topics,
    unknownTaggedFields,
  } = m;
  writeString(w, "transactionalId", transactionalId, flexible);
  writeString(w, "groupId", groupId, flexible);
  const atProducerId = w.reserve(10);
  putInt64(w, atProducerId, "producerId", producerId);
  putInt16(w, atProducerId + 8, "producerEpoch", producerEpoch);
  if (version >= 3) writeInt32(w, "generationIdOrMemberEpoch", generationIdOrMemberEpoch);
  else requireDefault(w, "generationIdOrMemberEpoch", generationIdOrMemberEpoch === -1, "3+");
  if (version >= 3) writeString(w, "memberId", memberId, flexible);
  else requireDefault(w, "memberId", memberId === "", "3+");
  if (version >= 3) writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
  else requireDefault(w, "groupInstanceId", groupInstanceId === null, "3+");
  writeTxnOffsetCommitRequestTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a TxnOffsetCommit response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 6.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 6.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeTxnOffsetCommitResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): TxnOffsetCommitResponse {
  return runDecode(
    "TxnOffsetCommitResponse",
    0,
    6,
    readTxnOffsetCommitResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a TxnOffsetCommit response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 6.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeTxnOffsetCommitResponse(
  message: TxnOffsetCommitResponseInit,
  version: number,
): Bytes {
  return runEncode("TxnOffsetCommitResponse", 0, 6, writeTxnOffsetCommitResponse, message, version);
}

/** Both directions of TxnOffsetCommitResponse, for registries. */
export const TxnOffsetCommitResponseCodec: MessageCodec<
  TxnOffsetCommitResponse,
  TxnOffsetCommitResponseInit
> = {
  name: "TxnOffsetCommitResponse",
  type: "response",
  module: "clients",
  apiKey: 28,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  decode: decodeTxnOffsetCommitResponse,
  encode: encodeTxnOffsetCommitResponse,
  write: writeTxnOffsetCommitResponse,
};

/** Part of TxnOffsetCommitResponse, versions 0-6. */
export interface TxnOffsetCommitResponsePartition {
  /**
   * int32, versions 0+.
   *
   * @generated from TxnOffsetCommitResponse.json TxnOffsetCommitResponsePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * int16, versions 0+.
   *
   * @generated from TxnOffsetCommitResponse.json TxnOffsetCommitResponsePartition.ErrorCode
   */
  errorCode: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for TxnOffsetCommitResponsePartition; fields with a default may be left out.
 */
export interface TxnOffsetCommitResponsePartitionInit {
  /** See {@linkcode TxnOffsetCommitResponsePartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode TxnOffsetCommitResponsePartition.errorCode}. */
  errorCode: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of TxnOffsetCommitResponse, versions 0-6. */
export interface TxnOffsetCommitResponseTopic {
  /**
   * string, versions 0-5, ignorable, topicName.
   *
   * @generated from TxnOffsetCommitResponse.json TxnOffsetCommitResponseTopic.Name
   */
  name: string;
  /**
   * uuid, versions 6+, ignorable.
   *
   * @generated from TxnOffsetCommitResponse.json TxnOffsetCommitResponseTopic.TopicId
   */
  topicId: string;
  /**
   * []TxnOffsetCommitResponsePartition, versions 0+.
   *
   * @generated from TxnOffsetCommitResponse.json TxnOffsetCommitResponseTopic.Partitions
   */
  partitions: readonly TxnOffsetCommitResponsePartition[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for TxnOffsetCommitResponseTopic; fields with a default may be left out.
 */
export interface TxnOffsetCommitResponseTopicInit {
  /** See {@linkcode TxnOffsetCommitResponseTopic.name}. */
  name?: string | undefined;
  /** See {@linkcode TxnOffsetCommitResponseTopic.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode TxnOffsetCommitResponseTopic.partitions}. */
  partitions: readonly TxnOffsetCommitResponsePartitionInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** TxnOffsetCommitResponse: a response, key 28, versions 0-6, flexible versions 3+. */
export interface TxnOffsetCommitResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from TxnOffsetCommitResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * []TxnOffsetCommitResponseTopic, versions 0+.
   *
   * @generated from TxnOffsetCommitResponse.json Topics
   */
  topics: readonly TxnOffsetCommitResponseTopic[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for TxnOffsetCommitResponse; fields with a default may be left out. */
export interface TxnOffsetCommitResponseInit {
  /** See {@linkcode TxnOffsetCommitResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode TxnOffsetCommitResponse.topics}. */
  topics: readonly TxnOffsetCommitResponseTopicInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readTxnOffsetCommitResponsePartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly TxnOffsetCommitResponsePartition[] {
  const flexible = version >= 3;
  const list = allocateList<TxnOffsetCommitResponsePartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: TxnOffsetCommitResponsePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readTxnOffsetCommitResponseTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly TxnOffsetCommitResponseTopic[] {
  const flexible = version >= 3;
  const list = allocateList<TxnOffsetCommitResponseTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: TxnOffsetCommitResponseTopic = {
      name: version >= 6 ? "" : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 6 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readTxnOffsetCommitResponsePartitionList(
        r,
        readCount(r, "partitions", flexible, version >= 3 ? 7 : 6),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readTxnOffsetCommitResponse(r: Reader, version: number): TxnOffsetCommitResponse {
  const flexible = version >= 3;
  const m: TxnOffsetCommitResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    topics: readTxnOffsetCommitResponseTopicList(
      r,
      readCount(r, "topics", flexible, version >= 6 ? 18 : version >= 3 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeTxnOffsetCommitResponsePartitionList(
  w: Writer,
  list: readonly TxnOffsetCommitResponsePartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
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

function writeTxnOffsetCommitResponseTopicList(
  w: Writer,
  list: readonly TxnOffsetCommitResponseTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    if (version <= 5) writeString(w, "name", name, flexible);
    if (version >= 6) writeUuid(w, "topicId", topicId);
    writeTxnOffsetCommitResponsePartitionList(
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

function writeTxnOffsetCommitResponse(
  w: Writer,
  m: TxnOffsetCommitResponseInit,
  version: number,
): void {
  const flexible = version >= 3;
  const { throttleTimeMs, topics, unknownTaggedFields } = m;
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeTxnOffsetCommitResponseTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The client's half of TxnOffsetCommit. */
export const TxnOffsetCommit: Api<TxnOffsetCommitRequestInit, TxnOffsetCommitResponse> = {
  name: "TxnOffsetCommit",
  key: 28,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  throttlesFrom: 1,
  encodeRequest: encodeTxnOffsetCommitRequest,
  decodeResponse: decodeTxnOffsetCommitResponse,
};

/** The broker's half of TxnOffsetCommit. */
export const TxnOffsetCommitServer: ServerApi<
  TxnOffsetCommitRequest,
  TxnOffsetCommitResponseInit
> = {
  name: "TxnOffsetCommit",
  key: 28,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 3,
  decodeRequest: decodeTxnOffsetCommitRequest,
  encodeResponse: encodeTxnOffsetCommitResponse,
};

const txnOffsetCommitRequestPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "committedOffset", type: "int64", versions: [0, 32767] },
    {
      name: "committedLeaderEpoch",
      type: "int32",
      versions: [2, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "committedMetadata", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const txnOffsetCommitRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 5], ignorable: true },
    { name: "topicId", type: "uuid", versions: [6, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: txnOffsetCommitRequestPartitionShape,
    },
  ],
};

/** The shape of TxnOffsetCommitRequest. */
export const txnOffsetCommitRequestShape: Shape = {
  name: "TxnOffsetCommitRequest",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    { name: "transactionalId", type: "string", versions: [0, 32767] },
    { name: "groupId", type: "string", versions: [0, 32767] },
    { name: "producerId", type: "int64", versions: [0, 32767] },
    { name: "producerEpoch", type: "int16", versions: [0, 32767] },
    { name: "generationIdOrMemberEpoch", type: "int32", versions: [3, 32767], default: -1 },
    { name: "memberId", type: "string", versions: [3, 32767] },
    {
      name: "groupInstanceId",
      type: "string",
      versions: [3, 32767],
      nullable: [3, 32767],
      default: null,
    },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: txnOffsetCommitRequestTopicShape,
    },
  ],
};

const txnOffsetCommitResponsePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const txnOffsetCommitResponseTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 5], ignorable: true },
    { name: "topicId", type: "uuid", versions: [6, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: txnOffsetCommitResponsePartitionShape,
    },
  ],
};

/** The shape of TxnOffsetCommitResponse. */
export const txnOffsetCommitResponseShape: Shape = {
  name: "TxnOffsetCommitResponse",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: txnOffsetCommitResponseTopicShape,
    },
  ],
};
