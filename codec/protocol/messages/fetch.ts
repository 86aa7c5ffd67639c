// Generated from schemas/clients/Fetch{Request,Response}.json. Do not edit.

/**
 * The Fetch API (key 1), versions 0-18.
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
  EMPTY,
  endTag,
  hasNoTags,
  type InvalidText,
  isEmptyList,
  isStruct,
  type Key,
  type MessageCodec,
  MINUS_ONE,
  orNull,
  putInt16,
  putInt32,
  putInt64,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readInt8,
  readNullableBytes,
  readNullableCount,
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
  startTag,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeInt64,
  writeInt8,
  writeNullableCount,
  writeNullableRecords,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a FetchRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 18.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeFetchRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): FetchRequest {
  return runDecode("FetchRequest", 0, 18, readFetchRequest, body, version, options);
}

/**
 * Encodes a FetchRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 18.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeFetchRequest(message: FetchRequestInit, version: number): Bytes {
  return runEncode("FetchRequest", 0, 18, writeFetchRequest, message, version);
}

/** The codec of FetchRequest, for registries, `encodeInto` and tracing. */
export const FetchRequestCodec: MessageCodec<FetchRequest, FetchRequestInit> = {
  name: "FetchRequest",
  type: "request",
  module: "clients",
  apiKey: 1,
  minVersion: 0,
  maxVersion: 18,
  flexibleFrom: 12,
  decode: decodeFetchRequest,
  encode: encodeFetchRequest,
  write: writeFetchRequest,
};

/** A struct in FetchRequest, versions 15-18. */
export interface FetchRequestReplicaState {
  /**
   * Type int32, versions 15+, default -1, entity type brokerId.
   *
   * @generated from FetchRequest.json ReplicaState.ReplicaId
   */
  replicaId: number;
  /**
   * Type int64, versions 15+, default -1.
   *
   * @generated from FetchRequest.json ReplicaState.ReplicaEpoch
   */
  replicaEpoch: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchRequestReplicaState. Omitted fields get their default value.
 */
export interface FetchRequestReplicaStateInit {
  /** See {@linkcode FetchRequestReplicaState.replicaId}. */
  replicaId?: number | undefined;
  /** See {@linkcode FetchRequestReplicaState.replicaEpoch}. */
  replicaEpoch?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchRequest, versions 0-18. */
export interface FetchRequestPartition {
  /**
   * Type int32, versions 0+.
   *
   * @generated from FetchRequest.json FetchPartition.Partition
   */
  partition: number;
  /**
   * Type int32, versions 9+, default -1, ignorable.
   *
   * @generated from FetchRequest.json FetchPartition.CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * Type int64, versions 0+.
   *
   * @generated from FetchRequest.json FetchPartition.FetchOffset
   */
  fetchOffset: bigint;
  /**
   * Type int32, versions 12+, default -1.
   *
   * @generated from FetchRequest.json FetchPartition.LastFetchedEpoch
   */
  lastFetchedEpoch: number;
  /**
   * Type int64, versions 5+, default -1, ignorable.
   *
   * @generated from FetchRequest.json FetchPartition.LogStartOffset
   */
  logStartOffset: bigint;
  /**
   * Type int32, versions 0+.
   *
   * @generated from FetchRequest.json FetchPartition.PartitionMaxBytes
   */
  partitionMaxBytes: number;
  /**
   * Type uuid, versions 17+, tag 0 in 17+, ignorable.
   *
   * @generated from FetchRequest.json FetchPartition.ReplicaDirectoryId
   */
  replicaDirectoryId: string;
  /**
   * Type int64, versions 18+, tag 1 in 18+, default 9223372036854775807, ignorable.
   *
   * @generated from FetchRequest.json FetchPartition.HighWatermark
   */
  highWatermark: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding FetchRequestPartition. Omitted fields get their default value. */
export interface FetchRequestPartitionInit {
  /** See {@linkcode FetchRequestPartition.partition}. */
  partition: number;
  /** See {@linkcode FetchRequestPartition.currentLeaderEpoch}. */
  currentLeaderEpoch?: number | undefined;
  /** See {@linkcode FetchRequestPartition.fetchOffset}. */
  fetchOffset: bigint;
  /** See {@linkcode FetchRequestPartition.lastFetchedEpoch}. */
  lastFetchedEpoch?: number | undefined;
  /** See {@linkcode FetchRequestPartition.logStartOffset}. */
  logStartOffset?: bigint | undefined;
  /** See {@linkcode FetchRequestPartition.partitionMaxBytes}. */
  partitionMaxBytes: number;
  /** See {@linkcode FetchRequestPartition.replicaDirectoryId}. */
  replicaDirectoryId?: string | undefined;
  /** See {@linkcode FetchRequestPartition.highWatermark}. */
  highWatermark?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchRequest, versions 0-18. */
export interface FetchRequestTopic {
  /**
   * Type string, versions 0-12, ignorable, entity type topicName.
   *
   * @generated from FetchRequest.json FetchTopic.Topic
   */
  topic: string;
  /**
   * Type uuid, versions 13+, ignorable.
   *
   * @generated from FetchRequest.json FetchTopic.TopicId
   */
  topicId: string;
  /**
   * Type []FetchPartition, versions 0+.
   *
   * @generated from FetchRequest.json FetchTopic.Partitions
   */
  partitions: readonly FetchRequestPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding FetchRequestTopic. Omitted fields get their default value. */
export interface FetchRequestTopicInit {
  /** See {@linkcode FetchRequestTopic.topic}. */
  topic?: string | undefined;
  /** See {@linkcode FetchRequestTopic.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode FetchRequestTopic.partitions}. */
  partitions: readonly FetchRequestPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchRequest, versions 7-18. */
export interface FetchRequestForgottenTopic {
  /**
   * Type string, versions 7-12, ignorable, entity type topicName.
   *
   * @generated from FetchRequest.json ForgottenTopic.Topic
   */
  topic: string;
  /**
   * Type uuid, versions 13+, ignorable.
   *
   * @generated from FetchRequest.json ForgottenTopic.TopicId
   */
  topicId: string;
  /**
   * Type []int32, versions 7+.
   *
   * @generated from FetchRequest.json ForgottenTopic.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchRequestForgottenTopic. Omitted fields get their default value.
 */
export interface FetchRequestForgottenTopicInit {
  /** See {@linkcode FetchRequestForgottenTopic.topic}. */
  topic?: string | undefined;
  /** See {@linkcode FetchRequestForgottenTopic.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode FetchRequestForgottenTopic.partitions}. */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 1. Versions: 0-18. Flexible versions: 12+. */
export interface FetchRequest {
  /**
   * Type string, versions 12+, nullable in 12+, tag 0 in 12+, default null, ignorable.
   *
   * @generated from FetchRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * Type int32, versions 0-14, default -1, entity type brokerId.
   *
   * @generated from FetchRequest.json ReplicaId
   */
  replicaId: number;
  /**
   * Type ReplicaState, versions 15+, tag 1 in 15+.
   *
   * @generated from FetchRequest.json ReplicaState
   */
  replicaState: FetchRequestReplicaState;
  /**
   * Type int32, versions 0+.
   *
   * @generated from FetchRequest.json MaxWaitMs
   */
  maxWaitMs: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from FetchRequest.json MinBytes
   */
  minBytes: number;
  /**
   * Type int32, versions 3+, default 2147483647, ignorable.
   *
   * @generated from FetchRequest.json MaxBytes
   */
  maxBytes: number;
  /**
   * Type int8, versions 4+, default 0, ignorable.
   *
   * @generated from FetchRequest.json IsolationLevel
   */
  isolationLevel: number;
  /**
   * Type int32, versions 7+, default 0, ignorable.
   *
   * @generated from FetchRequest.json SessionId
   */
  sessionId: number;
  /**
   * Type int32, versions 7+, default -1, ignorable.
   *
   * @generated from FetchRequest.json SessionEpoch
   */
  sessionEpoch: number;
  /**
   * Type []FetchTopic, versions 0+.
   *
   * @generated from FetchRequest.json Topics
   */
  topics: readonly FetchRequestTopic[];
  /**
   * Type []ForgottenTopic, versions 7+.
   *
   * @generated from FetchRequest.json ForgottenTopicsData
   */
  forgottenTopicsData: readonly FetchRequestForgottenTopic[];
  /**
   * Type string, versions 11+, default "", ignorable.
   *
   * @generated from FetchRequest.json RackId
   */
  rackId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding FetchRequest. Omitted fields get their default value. */
export interface FetchRequestInit {
  /** See {@linkcode FetchRequest.clusterId}. */
  clusterId?: string | null | undefined;
  /** See {@linkcode FetchRequest.replicaId}. */
  replicaId?: number | undefined;
  /** See {@linkcode FetchRequest.replicaState}. */
  replicaState?: FetchRequestReplicaStateInit | undefined;
  /** See {@linkcode FetchRequest.maxWaitMs}. */
  maxWaitMs: number;
  /** See {@linkcode FetchRequest.minBytes}. */
  minBytes: number;
  /** See {@linkcode FetchRequest.maxBytes}. */
  maxBytes?: number | undefined;
  /** See {@linkcode FetchRequest.isolationLevel}. */
  isolationLevel?: number | undefined;
  /** See {@linkcode FetchRequest.sessionId}. */
  sessionId?: number | undefined;
  /** See {@linkcode FetchRequest.sessionEpoch}. */
  sessionEpoch?: number | undefined;
  /** See {@linkcode FetchRequest.topics}. */
  topics: readonly FetchRequestTopicInit[];
  /** See {@linkcode FetchRequest.forgottenTopicsData}. */
  forgottenTopicsData?: readonly FetchRequestForgottenTopicInit[] | undefined;
  /** See {@linkcode FetchRequest.rackId}. */
  rackId?: string | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readFetchRequestReplicaState(r: Reader, key: Key): FetchRequestReplicaState {
  r.down(key);
  const m: FetchRequestReplicaState = {
    replicaId: readInt32(r, "replicaId"),
    replicaEpoch: readInt64(r, "replicaEpoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readFetchRequestPartitionTag(
  r: Reader,
  m: FetchRequestPartition,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      if (version <= 16) return false;
      m.replicaDirectoryId = readUuid(r, "replicaDirectoryId");
      return true;
    case 1:
      if (version <= 17) return false;
      m.highWatermark = readInt64(r, "highWatermark");
      return true;
  }
  return false;
}

function readFetchRequestPartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchRequestPartition[] {
  const flexible = version >= 12;
  const list = allocateList<FetchRequestPartition>(r, n, 96);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchRequestPartition = {
      partition: readInt32(r, "partition"),
      currentLeaderEpoch: version >= 9 ? readInt32(r, "currentLeaderEpoch") : -1,
      fetchOffset: readInt64(r, "fetchOffset"),
      lastFetchedEpoch: version >= 12 ? readInt32(r, "lastFetchedEpoch") : -1,
      logStartOffset: version >= 5 ? readInt64(r, "logStartOffset") : MINUS_ONE,
      partitionMaxBytes: readInt32(r, "partitionMaxBytes"),
      replicaDirectoryId: ZERO_UUID,
      highWatermark: 9223372036854775807n,
    };
    if (flexible) readTags(r, m, readFetchRequestPartitionTag, version);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchRequestTopic[] {
  const flexible = version >= 12;
  const list = allocateList<FetchRequestTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchRequestTopic = {
      topic: version >= 13 ? "" : readString(r, "topic", flexible, decodeCachedText),
      topicId: version >= 13 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readFetchRequestPartitionList(
        r,
        readCount(
          r,
          "partitions",
          flexible,
          version >= 12 ? 33 : version >= 9 ? 28 : version >= 5 ? 24 : 16,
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

function readFetchRequestForgottenTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchRequestForgottenTopic[] {
  const flexible = version >= 12;
  const list = allocateList<FetchRequestForgottenTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchRequestForgottenTopic = {
      topic: version >= 13 ? "" : readString(r, "topic", flexible, decodeCachedText),
      topicId: version >= 13 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readInt32s(r, "partitions", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchRequestTag(r: Reader, m: FetchRequest, tag: number, version: number): boolean {
  switch (tag) {
    case 0:
      m.clusterId = readNullableString(r, "clusterId", COMPACT, decodeCachedText);
      return true;
    case 1:
      if (version <= 14) return false;
      m.replicaState = readFetchRequestReplicaState(r, "replicaState");
      return true;
  }
  return false;
}

function readFetchRequest(r: Reader, version: number): FetchRequest {
  const flexible = version >= 12;
  const m: FetchRequest = {
    clusterId: null,
    replicaId: version >= 15 ? -1 : readInt32(r, "replicaId"),
    replicaState: newFetchRequestReplicaState(),
    maxWaitMs: readInt32(r, "maxWaitMs"),
    minBytes: readInt32(r, "minBytes"),
    maxBytes: version >= 3 ? readInt32(r, "maxBytes") : 2147483647,
    isolationLevel: version >= 4 ? readInt8(r, "isolationLevel") : 0,
    sessionId: version >= 7 ? readInt32(r, "sessionId") : 0,
    sessionEpoch: version >= 7 ? readInt32(r, "sessionEpoch") : -1,
    topics: readFetchRequestTopicList(
      r,
      readCount(r, "topics", flexible, version >= 13 ? 18 : version >= 12 ? 3 : 6),
      version,
    ),
    forgottenTopicsData: version >= 7 ? readFetchRequestForgottenTopicList(
      r,
      readCount(r, "forgottenTopicsData", flexible, version >= 13 ? 18 : version >= 12 ? 3 : 6),
      version,
    )
      : EMPTY,
    rackId: version >= 11 ? readString(r, "rackId", flexible, decodeCachedText) : "",
  };
  if (flexible) readTags(r, m, readFetchRequestTag, version);
  return m;
}

function isDefaultFetchRequestReplicaState(m: FetchRequestReplicaStateInit | null): boolean {
  if (!isStruct(m)) return false;
  const { replicaId = -1, replicaEpoch = MINUS_ONE, unknownTaggedFields } = m;
  return replicaId === -1 && replicaEpoch === MINUS_ONE && hasNoTags(unknownTaggedFields);
}

function writeFetchRequestReplicaState(w: Writer, key: Key, m: FetchRequestReplicaStateInit): void {
  w.enterStruct(key, m);
  const { replicaId = -1, replicaEpoch = MINUS_ONE, unknownTaggedFields } = m;
  const atReplicaId = w.reserve(12);
  putInt32(w, atReplicaId, "replicaId", replicaId);
  putInt64(w, atReplicaId + 4, "replicaEpoch", replicaEpoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeFetchRequestPartitionList(
  w: Writer,
  list: readonly FetchRequestPartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partition,
      currentLeaderEpoch = -1,
      fetchOffset,
      lastFetchedEpoch = -1,
      logStartOffset = MINUS_ONE,
      partitionMaxBytes,
      replicaDirectoryId = ZERO_UUID,
      highWatermark = 9223372036854775807n,
      unknownTaggedFields,
    } = m;
    writeInt32(w, "partition", partition);
    if (version >= 9) writeInt32(w, "currentLeaderEpoch", currentLeaderEpoch);
    writeInt64(w, "fetchOffset", fetchOffset);
    if (version >= 12) writeInt32(w, "lastFetchedEpoch", lastFetchedEpoch);
    else requireDefault(w, "lastFetchedEpoch", lastFetchedEpoch === -1, "12+");
    if (version >= 5) writeInt64(w, "logStartOffset", logStartOffset);
    writeInt32(w, "partitionMaxBytes", partitionMaxBytes);
    if (flexible) {
      const hasReplicaDirectoryId = version >= 17 && replicaDirectoryId !== ZERO_UUID;
      const hasHighWatermark = version >= 18 && highWatermark !== 9223372036854775807n;
      let unknown = writeTagCount(
        w,
        unknownTaggedFields,
        (hasReplicaDirectoryId ? 1 : 0) + (hasHighWatermark ? 1 : 0),
      );
      if (version >= 17) unknown = writeTagsBefore(w, unknown, 0);
      if (hasReplicaDirectoryId) {
        const p = startTag(w, 0);
        writeUuid(w, "replicaDirectoryId", replicaDirectoryId);
        endTag(w, p);
      }
      if (version >= 18) unknown = writeTagsBefore(w, unknown, 1);
      if (hasHighWatermark) {
        const p = startTag(w, 1);
        writeInt64(w, "highWatermark", highWatermark);
        endTag(w, p);
      }
      writeTagsBefore(w, unknown);
    } else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchRequestTopicList(
  w: Writer,
  list: readonly FetchRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    if (version <= 12) writeString(w, "topic", topic, flexible);
    if (version >= 13) writeUuid(w, "topicId", topicId);
    writeFetchRequestPartitionList(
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

function writeFetchRequestForgottenTopicList(
  w: Writer,
  list: readonly FetchRequestForgottenTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    if (version <= 12) writeString(w, "topic", topic, flexible);
    if (version >= 13) writeUuid(w, "topicId", topicId);
    writeInt32s(w, "partitions", partitions, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchRequest(w: Writer, m: FetchRequestInit, version: number): void {
  const flexible = version >= 12;
  const {
    clusterId = null,
    replicaId = -1,
    replicaState = newFetchRequestReplicaState(),
    maxWaitMs,
    minBytes,
    maxBytes = 2147483647,
    isolationLevel = 0,
    sessionId = 0,
    sessionEpoch = -1,
    topics,
    forgottenTopicsData = EMPTY,
    rackId = "",
    unknownTaggedFields,
  } = m;
  if (version >= 15) requireDefault(w, "replicaId", replicaId === -1, "0-14");
  else writeInt32(w, "replicaId", replicaId);
  if (version <= 14) {
    requireDefault(w, "replicaState", isDefaultFetchRequestReplicaState(replicaState), "15+");
  }
  const atMaxWaitMs = w.reserve(8);
  putInt32(w, atMaxWaitMs, "maxWaitMs", maxWaitMs);
  putInt32(w, atMaxWaitMs + 4, "minBytes", minBytes);
  if (version >= 3) writeInt32(w, "maxBytes", maxBytes);
  if (version >= 4) writeInt8(w, "isolationLevel", isolationLevel);
  if (version >= 7) writeInt32(w, "sessionId", sessionId);
  if (version >= 7) writeInt32(w, "sessionEpoch", sessionEpoch);
  writeFetchRequestTopicList(w, topics, writeCount(w, "topics", topics, flexible), version);
  if (version >= 7) {
    writeFetchRequestForgottenTopicList(
      w,
      forgottenTopicsData,
      writeCount(w, "forgottenTopicsData", forgottenTopicsData, flexible),
      version,
    );
  }
  else requireDefault(w, "forgottenTopicsData", isEmptyList(forgottenTopicsData), "7+");
  if (version >= 11) writeString(w, "rackId", rackId, flexible);
  if (flexible) {
    const hasClusterId = clusterId !== null;
    const hasReplicaState = version >= 15 && !isDefaultFetchRequestReplicaState(replicaState);
    let unknown = writeTagCount(
      w,
      unknownTaggedFields,
      (hasClusterId ? 1 : 0) + (hasReplicaState ? 1 : 0),
    );
    unknown = writeTagsBefore(w, unknown, 0);
    if (hasClusterId) {
      const p = startTag(w, 0);
      writeNullableString(w, "clusterId", clusterId, flexible);
      endTag(w, p);
    }
    if (version >= 15) unknown = writeTagsBefore(w, unknown, 1);
    if (hasReplicaState) {
      const p = startTag(w, 1);
      writeFetchRequestReplicaState(w, "replicaState", replicaState);
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
  } else requireNoTags(w, unknownTaggedFields);
}

function newFetchRequestReplicaState(): FetchRequestReplicaState {
  return {
    replicaId: -1,
    replicaEpoch: MINUS_ONE,
  };
}

/**
 * Decodes a FetchResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 18.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeFetchResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): FetchResponse {
  return runDecode("FetchResponse", 0, 18, readFetchResponse, body, version, options);
}

/**
 * Encodes a FetchResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 18.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeFetchResponse(message: FetchResponseInit, version: number): Bytes {
  return runEncode("FetchResponse", 0, 18, writeFetchResponse, message, version);
}

/** The codec of FetchResponse, for registries, `encodeInto` and tracing. */
export const FetchResponseCodec: MessageCodec<FetchResponse, FetchResponseInit> = {
  name: "FetchResponse",
  type: "response",
  module: "clients",
  apiKey: 1,
  minVersion: 0,
  maxVersion: 18,
  flexibleFrom: 12,
  decode: decodeFetchResponse,
  encode: encodeFetchResponse,
  write: writeFetchResponse,
};

/** A struct in FetchResponse, versions 12-18. */
export interface FetchResponseEpochEndOffset {
  /**
   * Type int32, versions 12+, default -1.
   *
   * @generated from FetchResponse.json EpochEndOffset.Epoch
   */
  epoch: number;
  /**
   * Type int64, versions 12+, default -1.
   *
   * @generated from FetchResponse.json EpochEndOffset.EndOffset
   */
  endOffset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponseEpochEndOffset. Omitted fields get their default value.
 */
export interface FetchResponseEpochEndOffsetInit {
  /** See {@linkcode FetchResponseEpochEndOffset.epoch}. */
  epoch?: number | undefined;
  /** See {@linkcode FetchResponseEpochEndOffset.endOffset}. */
  endOffset?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 12-18. */
export interface FetchResponseLeaderIdAndEpoch {
  /**
   * Type int32, versions 12+, default -1, entity type brokerId.
   *
   * @generated from FetchResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * Type int32, versions 12+, default -1.
   *
   * @generated from FetchResponse.json LeaderIdAndEpoch.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponseLeaderIdAndEpoch. Omitted fields get their default value.
 */
export interface FetchResponseLeaderIdAndEpochInit {
  /** See {@linkcode FetchResponseLeaderIdAndEpoch.leaderId}. */
  leaderId?: number | undefined;
  /** See {@linkcode FetchResponseLeaderIdAndEpoch.leaderEpoch}. */
  leaderEpoch?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 12-18. */
export interface FetchResponseSnapshotId {
  /**
   * Type int64, versions 0+, default -1.
   *
   * @generated from FetchResponse.json SnapshotId.EndOffset
   */
  endOffset: bigint;
  /**
   * Type int32, versions 0+, default -1.
   *
   * @generated from FetchResponse.json SnapshotId.Epoch
   */
  epoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding FetchResponseSnapshotId. Omitted fields get their default value. */
export interface FetchResponseSnapshotIdInit {
  /** See {@linkcode FetchResponseSnapshotId.endOffset}. */
  endOffset?: bigint | undefined;
  /** See {@linkcode FetchResponseSnapshotId.epoch}. */
  epoch?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 4-18. */
export interface FetchResponseAbortedTransaction {
  /**
   * Type int64, versions 4+, entity type producerId.
   *
   * @generated from FetchResponse.json AbortedTransaction.ProducerId
   */
  producerId: bigint;
  /**
   * Type int64, versions 4+.
   *
   * @generated from FetchResponse.json AbortedTransaction.FirstOffset
   */
  firstOffset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponseAbortedTransaction. Omitted fields get their default value.
 */
export interface FetchResponseAbortedTransactionInit {
  /** See {@linkcode FetchResponseAbortedTransaction.producerId}. */
  producerId: bigint;
  /** See {@linkcode FetchResponseAbortedTransaction.firstOffset}. */
  firstOffset: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 0-18. */
export interface FetchResponsePartitionData {
  /**
   * Type int32, versions 0+.
   *
   * @generated from FetchResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from FetchResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * Type int64, versions 0+.
   *
   * @generated from FetchResponse.json PartitionData.HighWatermark
   */
  highWatermark: bigint;
  /**
   * Type int64, versions 4+, default -1, ignorable.
   *
   * @generated from FetchResponse.json PartitionData.LastStableOffset
   */
  lastStableOffset: bigint;
  /**
   * Type int64, versions 5+, default -1, ignorable.
   *
   * @generated from FetchResponse.json PartitionData.LogStartOffset
   */
  logStartOffset: bigint;
  /**
   * Type EpochEndOffset, versions 12+, tag 0 in 12+.
   *
   * @generated from FetchResponse.json PartitionData.DivergingEpoch
   */
  divergingEpoch: FetchResponseEpochEndOffset;
  /**
   * Type LeaderIdAndEpoch, versions 12+, tag 1 in 12+.
   *
   * @generated from FetchResponse.json PartitionData.CurrentLeader
   */
  currentLeader: FetchResponseLeaderIdAndEpoch;
  /**
   * Type SnapshotId, versions 12+, tag 2 in 12+.
   *
   * @generated from FetchResponse.json PartitionData.SnapshotId
   */
  snapshotId: FetchResponseSnapshotId;
  /**
   * Type []AbortedTransaction, versions 4+, nullable in 4+, ignorable.
   *
   * @generated from FetchResponse.json PartitionData.AbortedTransactions
   */
  abortedTransactions: readonly FetchResponseAbortedTransaction[] | null;
  /**
   * Type int32, versions 11+, default -1, entity type brokerId.
   *
   * @generated from FetchResponse.json PartitionData.PreferredReadReplica
   */
  preferredReadReplica: number;
  /**
   * Type records, versions 0+, nullable in 0+.
   *
   * @generated from FetchResponse.json PartitionData.Records
   */
  records: Uint8Array | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponsePartitionData. Omitted fields get their default value.
 */
export interface FetchResponsePartitionDataInit {
  /** See {@linkcode FetchResponsePartitionData.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode FetchResponsePartitionData.errorCode}. */
  errorCode: number;
  /** See {@linkcode FetchResponsePartitionData.highWatermark}. */
  highWatermark: bigint;
  /** See {@linkcode FetchResponsePartitionData.lastStableOffset}. */
  lastStableOffset?: bigint | undefined;
  /** See {@linkcode FetchResponsePartitionData.logStartOffset}. */
  logStartOffset?: bigint | undefined;
  /** See {@linkcode FetchResponsePartitionData.divergingEpoch}. */
  divergingEpoch?: FetchResponseEpochEndOffsetInit | undefined;
  /** See {@linkcode FetchResponsePartitionData.currentLeader}. */
  currentLeader?: FetchResponseLeaderIdAndEpochInit | undefined;
  /** See {@linkcode FetchResponsePartitionData.snapshotId}. */
  snapshotId?: FetchResponseSnapshotIdInit | undefined;
  /** See {@linkcode FetchResponsePartitionData.abortedTransactions}. */
  abortedTransactions?: readonly FetchResponseAbortedTransactionInit[] | null | undefined;
  /** See {@linkcode FetchResponsePartitionData.preferredReadReplica}. */
  preferredReadReplica?: number | undefined;
  /** See {@linkcode FetchResponsePartitionData.records}. */
  records: Uint8Array | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 0-18. */
export interface FetchResponseFetchableTopicResponse {
  /**
   * Type string, versions 0-12, ignorable, entity type topicName.
   *
   * @generated from FetchResponse.json FetchableTopicResponse.Topic
   */
  topic: string;
  /**
   * Type uuid, versions 13+, ignorable.
   *
   * @generated from FetchResponse.json FetchableTopicResponse.TopicId
   */
  topicId: string;
  /**
   * Type []PartitionData, versions 0+.
   *
   * @generated from FetchResponse.json FetchableTopicResponse.Partitions
   */
  partitions: readonly FetchResponsePartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponseFetchableTopicResponse. Omitted fields get their default value.
 */
export interface FetchResponseFetchableTopicResponseInit {
  /** See {@linkcode FetchResponseFetchableTopicResponse.topic}. */
  topic?: string | undefined;
  /** See {@linkcode FetchResponseFetchableTopicResponse.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode FetchResponseFetchableTopicResponse.partitions}. */
  partitions: readonly FetchResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchResponse, versions 16-18. */
export interface FetchResponseNodeEndpoint {
  /**
   * Type int32, versions 16+, entity type brokerId.
   *
   * @generated from FetchResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * Type string, versions 16+.
   *
   * @generated from FetchResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * Type int32, versions 16+.
   *
   * @generated from FetchResponse.json NodeEndpoint.Port
   */
  port: number;
  /**
   * Type string, versions 16+, nullable in 16+, default null.
   *
   * @generated from FetchResponse.json NodeEndpoint.Rack
   */
  rack: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchResponseNodeEndpoint. Omitted fields get their default value.
 */
export interface FetchResponseNodeEndpointInit {
  /** See {@linkcode FetchResponseNodeEndpoint.nodeId}. */
  nodeId: number;
  /** See {@linkcode FetchResponseNodeEndpoint.host}. */
  host: string;
  /** See {@linkcode FetchResponseNodeEndpoint.port}. */
  port: number;
  /** See {@linkcode FetchResponseNodeEndpoint.rack}. */
  rack?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 1. Versions: 0-18. Flexible versions: 12+. */
export interface FetchResponse {
  /**
   * Type int32, versions 1+, ignorable.
   *
   * @generated from FetchResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type int16, versions 7+, ignorable.
   *
   * @generated from FetchResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Type int32, versions 7+, default 0.
   *
   * @generated from FetchResponse.json SessionId
   */
  sessionId: number;
  /**
   * Type []FetchableTopicResponse, versions 0+.
   *
   * @generated from FetchResponse.json Responses
   */
  responses: readonly FetchResponseFetchableTopicResponse[];
  /**
   * Type []NodeEndpoint, versions 16+, tag 0 in 16+.
   *
   * @generated from FetchResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly FetchResponseNodeEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding FetchResponse. Omitted fields get their default value. */
export interface FetchResponseInit {
  /** See {@linkcode FetchResponse.throttleTimeMs}. */
  throttleTimeMs?: number | undefined;
  /** See {@linkcode FetchResponse.errorCode}. */
  errorCode?: number | undefined;
  /** See {@linkcode FetchResponse.sessionId}. */
  sessionId?: number | undefined;
  /** See {@linkcode FetchResponse.responses}. */
  responses: readonly FetchResponseFetchableTopicResponseInit[];
  /** See {@linkcode FetchResponse.nodeEndpoints}. */
  nodeEndpoints?: readonly FetchResponseNodeEndpointInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readFetchResponseEpochEndOffset(r: Reader, key: Key): FetchResponseEpochEndOffset {
  r.down(key);
  const m: FetchResponseEpochEndOffset = {
    epoch: readInt32(r, "epoch"),
    endOffset: readInt64(r, "endOffset"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readFetchResponseLeaderIdAndEpoch(r: Reader, key: Key): FetchResponseLeaderIdAndEpoch {
  r.down(key);
  const m: FetchResponseLeaderIdAndEpoch = {
    leaderId: readInt32(r, "leaderId"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readFetchResponseSnapshotId(r: Reader, key: Key): FetchResponseSnapshotId {
  r.down(key);
  const m: FetchResponseSnapshotId = {
    endOffset: readInt64(r, "endOffset"),
    epoch: readInt32(r, "epoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readFetchResponseAbortedTransactionList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchResponseAbortedTransaction[] {
  const flexible = version >= 12;
  const list = allocateList<FetchResponseAbortedTransaction>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchResponseAbortedTransaction = {
      producerId: readInt64(r, "producerId"),
      firstOffset: readInt64(r, "firstOffset"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchResponsePartitionDataTag(
  r: Reader,
  m: FetchResponsePartitionData,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.divergingEpoch = readFetchResponseEpochEndOffset(r, "divergingEpoch");
      return true;
    case 1:
      m.currentLeader = readFetchResponseLeaderIdAndEpoch(r, "currentLeader");
      return true;
    case 2:
      m.snapshotId = readFetchResponseSnapshotId(r, "snapshotId");
      return true;
  }
  return false;
}

function readFetchResponsePartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchResponsePartitionData[] {
  const flexible = version >= 12;
  const list = allocateList<FetchResponsePartitionData>(r, n, 240);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchResponsePartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      highWatermark: readInt64(r, "highWatermark"),
      lastStableOffset: version >= 4 ? readInt64(r, "lastStableOffset") : MINUS_ONE,
      logStartOffset: version >= 5 ? readInt64(r, "logStartOffset") : MINUS_ONE,
      divergingEpoch: newFetchResponseEpochEndOffset(),
      currentLeader: newFetchResponseLeaderIdAndEpoch(),
      snapshotId: newFetchResponseSnapshotId(),
      abortedTransactions: version >= 4 ? orNull(
        readNullableCount(r, "abortedTransactions", flexible, version >= 12 ? 17 : 16),
        (n) => readFetchResponseAbortedTransactionList(r, n, version),
      )
        : EMPTY,
      preferredReadReplica: version >= 11 ? readInt32(r, "preferredReadReplica") : -1,
      records: readNullableBytes(r, "records", flexible, "records"),
    };
    if (flexible) readTags(r, m, readFetchResponsePartitionDataTag);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchResponseFetchableTopicResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchResponseFetchableTopicResponse[] {
  const flexible = version >= 12;
  const list = allocateList<FetchResponseFetchableTopicResponse>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchResponseFetchableTopicResponse = {
      topic: version >= 13 ? "" : readString(r, "topic", flexible, decodeCachedText),
      topicId: version >= 13 ? readUuid(r, "topicId") : ZERO_UUID,
      partitions: readFetchResponsePartitionDataList(
        r,
        readCount(
          r,
          "partitions",
          flexible,
          version >= 12 ? 37 : version >= 11 ? 42 : version >= 5 ? 38 : version >= 4 ? 30 : 18,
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

function readFetchResponseNodeEndpointList(
  r: Reader,
  n: number,
): readonly FetchResponseNodeEndpoint[] {
  const list = allocateList<FetchResponseNodeEndpoint>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchResponseNodeEndpoint = {
      nodeId: readInt32(r, "nodeId"),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readInt32(r, "port"),
      rack: readNullableString(r, "rack", COMPACT, decodeCachedText),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchResponseTag(r: Reader, m: FetchResponse, tag: number, version: number): boolean {
  switch (tag) {
    case 0:
      if (version <= 15) return false;
      m.nodeEndpoints = readFetchResponseNodeEndpointList(
        r,
        readCount(r, "nodeEndpoints", COMPACT, 11),
      );
      return true;
  }
  return false;
}

function readFetchResponse(r: Reader, version: number): FetchResponse {
  const flexible = version >= 12;
  const m: FetchResponse = {
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    errorCode: version >= 7 ? readInt16(r, "errorCode") : 0,
    sessionId: version >= 7 ? readInt32(r, "sessionId") : 0,
    responses: readFetchResponseFetchableTopicResponseList(
      r,
      readCount(r, "responses", flexible, version >= 13 ? 18 : version >= 12 ? 3 : 6),
      version,
    ),
    nodeEndpoints: EMPTY,
  };
  if (flexible) readTags(r, m, readFetchResponseTag, version);
  return m;
}

function isDefaultFetchResponseEpochEndOffset(m: FetchResponseEpochEndOffsetInit | null): boolean {
  if (!isStruct(m)) return false;
  const { epoch = -1, endOffset = MINUS_ONE, unknownTaggedFields } = m;
  return epoch === -1 && endOffset === MINUS_ONE && hasNoTags(unknownTaggedFields);
}

function writeFetchResponseEpochEndOffset(
  w: Writer,
  key: Key,
  m: FetchResponseEpochEndOffsetInit,
): void {
  w.enterStruct(key, m);
  const { epoch = -1, endOffset = MINUS_ONE, unknownTaggedFields } = m;
  const atEpoch = w.reserve(12);
  putInt32(w, atEpoch, "epoch", epoch);
  putInt64(w, atEpoch + 4, "endOffset", endOffset);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function isDefaultFetchResponseLeaderIdAndEpoch(
  m: FetchResponseLeaderIdAndEpochInit | null,
): boolean {
  if (!isStruct(m)) return false;
  const { leaderId = -1, leaderEpoch = -1, unknownTaggedFields } = m;
  return leaderId === -1 && leaderEpoch === -1 && hasNoTags(unknownTaggedFields);
}

function writeFetchResponseLeaderIdAndEpoch(
  w: Writer,
  key: Key,
  m: FetchResponseLeaderIdAndEpochInit,
): void {
  w.enterStruct(key, m);
  const { leaderId = -1, leaderEpoch = -1, unknownTaggedFields } = m;
  const atLeaderId = w.reserve(8);
  putInt32(w, atLeaderId, "leaderId", leaderId);
  putInt32(w, atLeaderId + 4, "leaderEpoch", leaderEpoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function isDefaultFetchResponseSnapshotId(m: FetchResponseSnapshotIdInit | null): boolean {
  if (!isStruct(m)) return false;
  const { endOffset = MINUS_ONE, epoch = -1, unknownTaggedFields } = m;
  return endOffset === MINUS_ONE && epoch === -1 && hasNoTags(unknownTaggedFields);
}

function writeFetchResponseSnapshotId(w: Writer, key: Key, m: FetchResponseSnapshotIdInit): void {
  w.enterStruct(key, m);
  const { endOffset = MINUS_ONE, epoch = -1, unknownTaggedFields } = m;
  const atEndOffset = w.reserve(12);
  putInt64(w, atEndOffset, "endOffset", endOffset);
  putInt32(w, atEndOffset + 8, "epoch", epoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeFetchResponseAbortedTransactionList(
  w: Writer,
  list: readonly FetchResponseAbortedTransactionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { producerId, firstOffset, unknownTaggedFields } = m;
    const atProducerId = w.reserve(16);
    putInt64(w, atProducerId, "producerId", producerId);
    putInt64(w, atProducerId + 8, "firstOffset", firstOffset);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchResponsePartitionDataList(
  w: Writer,
  list: readonly FetchResponsePartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      errorCode,
      highWatermark,
      lastStableOffset = MINUS_ONE,
      logStartOffset = MINUS_ONE,
      divergingEpoch = newFetchResponseEpochEndOffset(),
      currentLeader = newFetchResponseLeaderIdAndEpoch(),
      snapshotId = newFetchResponseSnapshotId(),
      abortedTransactions = EMPTY,
      preferredReadReplica = -1,
      records,
      unknownTaggedFields,
    } = m;
    const atPartitionIndex = w.reserve(14);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt16(w, atPartitionIndex + 4, "errorCode", errorCode);
    putInt64(w, atPartitionIndex + 6, "highWatermark", highWatermark);
    if (version >= 4) writeInt64(w, "lastStableOffset", lastStableOffset);
    if (version >= 5) writeInt64(w, "logStartOffset", logStartOffset);
    if (version <= 11) {
      requireDefault(
        w,
        "divergingEpoch",
        isDefaultFetchResponseEpochEndOffset(divergingEpoch),
        "12+",
      );
    }
    if (version <= 11) {
      requireDefault(
        w,
        "currentLeader",
        isDefaultFetchResponseLeaderIdAndEpoch(currentLeader),
        "12+",
      );
    }
    if (version <= 11) {
      requireDefault(w, "snapshotId", isDefaultFetchResponseSnapshotId(snapshotId), "12+");
    }
    if (version >= 4) {
      writeFetchResponseAbortedTransactionList(
        w,
        abortedTransactions,
        writeNullableCount(w, "abortedTransactions", abortedTransactions, flexible),
        version,
      );
    }
    if (version >= 11) writeInt32(w, "preferredReadReplica", preferredReadReplica);
    else requireDefault(w, "preferredReadReplica", preferredReadReplica === -1, "11+");
    writeNullableRecords(w, "records", records, flexible);
    if (flexible) {
      const hasDivergingEpoch = !isDefaultFetchResponseEpochEndOffset(divergingEpoch);
      const hasCurrentLeader = !isDefaultFetchResponseLeaderIdAndEpoch(currentLeader);
      const hasSnapshotId = !isDefaultFetchResponseSnapshotId(snapshotId);
      let unknown = writeTagCount(
        w,
        unknownTaggedFields,
        (hasDivergingEpoch ? 1 : 0) + (hasCurrentLeader ? 1 : 0) + (hasSnapshotId ? 1 : 0),
      );
      unknown = writeTagsBefore(w, unknown, 0);
      if (hasDivergingEpoch) {
        const p = startTag(w, 0);
        writeFetchResponseEpochEndOffset(w, "divergingEpoch", divergingEpoch);
        endTag(w, p);
      }
      unknown = writeTagsBefore(w, unknown, 1);
      if (hasCurrentLeader) {
        const p = startTag(w, 1);
        writeFetchResponseLeaderIdAndEpoch(w, "currentLeader", currentLeader);
        endTag(w, p);
      }
      unknown = writeTagsBefore(w, unknown, 2);
      if (hasSnapshotId) {
        const p = startTag(w, 2);
        writeFetchResponseSnapshotId(w, "snapshotId", snapshotId);
        endTag(w, p);
      }
      writeTagsBefore(w, unknown);
    } else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchResponseFetchableTopicResponseList(
  w: Writer,
  list: readonly FetchResponseFetchableTopicResponseInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 12;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic = "", topicId = ZERO_UUID, partitions, unknownTaggedFields } = m;
    if (version <= 12) writeString(w, "topic", topic, flexible);
    if (version >= 13) writeUuid(w, "topicId", topicId);
    writeFetchResponsePartitionDataList(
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

function writeFetchResponseNodeEndpointList(
  w: Writer,
  list: readonly FetchResponseNodeEndpointInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { nodeId, host, port, rack = null, unknownTaggedFields } = m;
    writeInt32(w, "nodeId", nodeId);
    writeString(w, "host", host, COMPACT);
    writeInt32(w, "port", port);
    writeNullableString(w, "rack", rack, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchResponse(w: Writer, m: FetchResponseInit, version: number): void {
  const flexible = version >= 12;
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    sessionId = 0,
    responses,
    nodeEndpoints = EMPTY,
    unknownTaggedFields,
  } = m;
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (version >= 7) writeInt16(w, "errorCode", errorCode);
  if (version >= 7) writeInt32(w, "sessionId", sessionId);
  else requireDefault(w, "sessionId", sessionId === 0, "7+");
  writeFetchResponseFetchableTopicResponseList(
    w,
    responses,
    writeCount(w, "responses", responses, flexible),
    version,
  );
  if (version <= 15) requireDefault(w, "nodeEndpoints", isEmptyList(nodeEndpoints), "16+");
  if (flexible) {
    const hasNodeEndpoints = version >= 16 && !isEmptyList(nodeEndpoints);
    let unknown = writeTagCount(w, unknownTaggedFields, hasNodeEndpoints ? 1 : 0);
    if (version >= 16) unknown = writeTagsBefore(w, unknown, 0);
    if (hasNodeEndpoints) {
      const p = startTag(w, 0);
      writeFetchResponseNodeEndpointList(
        w,
        nodeEndpoints,
        writeCount(w, "nodeEndpoints", nodeEndpoints, flexible),
      );
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
  } else requireNoTags(w, unknownTaggedFields);
}

function newFetchResponseEpochEndOffset(): FetchResponseEpochEndOffset {
  return {
    epoch: -1,
    endOffset: MINUS_ONE,
  };
}

function newFetchResponseLeaderIdAndEpoch(): FetchResponseLeaderIdAndEpoch {
  return {
    leaderId: -1,
    leaderEpoch: -1,
  };
}

function newFetchResponseSnapshotId(): FetchResponseSnapshotId {
  return {
    endOffset: MINUS_ONE,
    epoch: -1,
  };
}

/** The Fetch API for clients: encodes requests and decodes responses. */
export const Fetch: Api<FetchRequestInit, FetchResponse> = {
  name: "Fetch",
  key: 1,
  minVersion: 0,
  maxVersion: 18,
  flexibleFrom: 12,
  throttlesFrom: 8,
  topicIds: {
    from: 13,
    request: [
      { path: ["topics"], nameField: "topic" },
      { path: ["forgottenTopicsData"], nameField: "topic" },
    ],
    response: [
      { path: ["responses"], nameField: "topic" },
    ],
  },
  encodeRequest: encodeFetchRequest,
  decodeResponse: decodeFetchResponse,
};

/** The Fetch API for servers: decodes requests and encodes responses. */
export const FetchServer: ServerApi<FetchRequest, FetchResponseInit> = {
  name: "Fetch",
  key: 1,
  minVersion: 0,
  maxVersion: 18,
  flexibleFrom: 12,
  decodeRequest: decodeFetchRequest,
  encodeResponse: encodeFetchResponse,
};

const fetchRequestReplicaStateShape: StructShape = {
  fields: [
    { name: "replicaId", type: "int32", versions: [15, 32767], default: -1 },
    { name: "replicaEpoch", type: "int64", versions: [15, 32767], default: -1n },
  ],
};

const fetchRequestPartitionShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    {
      name: "currentLeaderEpoch",
      type: "int32",
      versions: [9, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "fetchOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "lastFetchedEpoch", type: "int32", versions: [12, 32767], default: -1 },
    { name: "logStartOffset", type: "int64", versions: [5, 32767], default: -1n, ignorable: true },
    { name: "partitionMaxBytes", type: "int32", versions: [0, 32767], required: true },
    {
      name: "replicaDirectoryId",
      type: "uuid",
      versions: [17, 32767],
      tagged: [17, 32767],
      ignorable: true,
    },
    {
      name: "highWatermark",
      type: "int64",
      versions: [18, 32767],
      tagged: [18, 32767],
      default: 9223372036854775807n,
      ignorable: true,
    },
  ],
};

const fetchRequestTopicShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 12], ignorable: true },
    { name: "topicId", type: "uuid", versions: [13, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchRequestPartitionShape,
      required: true,
    },
  ],
};

const fetchRequestForgottenTopicShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [7, 12], ignorable: true },
    { name: "topicId", type: "uuid", versions: [13, 32767], ignorable: true },
    { name: "partitions", type: "int32", array: true, versions: [7, 32767], required: true },
  ],
};

/** Describes FetchRequest for `formatJson` and `parseJson`. */
export const fetchRequestShape: Shape = {
  name: "FetchRequest",
  minVersion: 0,
  maxVersion: 18,
  fields: [
    {
      name: "clusterId",
      type: "string",
      versions: [12, 32767],
      nullable: [12, 32767],
      tagged: [12, 32767],
      default: null,
      ignorable: true,
    },
    { name: "replicaId", type: "int32", versions: [0, 14], default: -1 },
    {
      name: "replicaState",
      type: "struct",
      versions: [15, 32767],
      tagged: [15, 32767],
      struct: fetchRequestReplicaStateShape,
    },
    { name: "maxWaitMs", type: "int32", versions: [0, 32767], required: true },
    { name: "minBytes", type: "int32", versions: [0, 32767], required: true },
    { name: "maxBytes", type: "int32", versions: [3, 32767], default: 2147483647, ignorable: true },
    { name: "isolationLevel", type: "int8", versions: [4, 32767], ignorable: true },
    { name: "sessionId", type: "int32", versions: [7, 32767], ignorable: true },
    { name: "sessionEpoch", type: "int32", versions: [7, 32767], default: -1, ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchRequestTopicShape,
      required: true,
    },
    {
      name: "forgottenTopicsData",
      type: "struct",
      array: true,
      versions: [7, 32767],
      struct: fetchRequestForgottenTopicShape,
    },
    { name: "rackId", type: "string", versions: [11, 32767], ignorable: true },
  ],
};

const fetchResponseEpochEndOffsetShape: StructShape = {
  fields: [
    { name: "epoch", type: "int32", versions: [12, 32767], default: -1 },
    { name: "endOffset", type: "int64", versions: [12, 32767], default: -1n },
  ],
};

const fetchResponseLeaderIdAndEpochShape: StructShape = {
  fields: [
    { name: "leaderId", type: "int32", versions: [12, 32767], default: -1 },
    { name: "leaderEpoch", type: "int32", versions: [12, 32767], default: -1 },
  ],
};

const fetchResponseSnapshotIdShape: StructShape = {
  fields: [
    { name: "endOffset", type: "int64", versions: [0, 32767], default: -1n },
    { name: "epoch", type: "int32", versions: [0, 32767], default: -1 },
  ],
};

const fetchResponseAbortedTransactionShape: StructShape = {
  fields: [
    { name: "producerId", type: "int64", versions: [4, 32767] },
    { name: "firstOffset", type: "int64", versions: [4, 32767] },
  ],
};

const fetchResponsePartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "highWatermark", type: "int64", versions: [0, 32767] },
    {
      name: "lastStableOffset",
      type: "int64",
      versions: [4, 32767],
      default: -1n,
      ignorable: true,
    },
    { name: "logStartOffset", type: "int64", versions: [5, 32767], default: -1n, ignorable: true },
    {
      name: "divergingEpoch",
      type: "struct",
      versions: [12, 32767],
      tagged: [12, 32767],
      struct: fetchResponseEpochEndOffsetShape,
    },
    {
      name: "currentLeader",
      type: "struct",
      versions: [12, 32767],
      tagged: [12, 32767],
      struct: fetchResponseLeaderIdAndEpochShape,
    },
    {
      name: "snapshotId",
      type: "struct",
      versions: [12, 32767],
      tagged: [12, 32767],
      struct: fetchResponseSnapshotIdShape,
    },
    {
      name: "abortedTransactions",
      type: "struct",
      array: true,
      versions: [4, 32767],
      nullable: [4, 32767],
      ignorable: true,
      struct: fetchResponseAbortedTransactionShape,
    },
    { name: "preferredReadReplica", type: "int32", versions: [11, 32767], default: -1 },
    { name: "records", type: "records", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const fetchResponseFetchableTopicResponseShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 12], ignorable: true },
    { name: "topicId", type: "uuid", versions: [13, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchResponsePartitionDataShape,
    },
  ],
};

const fetchResponseNodeEndpointShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [16, 32767] },
    { name: "host", type: "string", versions: [16, 32767] },
    { name: "port", type: "int32", versions: [16, 32767] },
    { name: "rack", type: "string", versions: [16, 32767], nullable: [16, 32767], default: null },
  ],
};

/** Describes FetchResponse for `formatJson` and `parseJson`. */
export const fetchResponseShape: Shape = {
  name: "FetchResponse",
  minVersion: 0,
  maxVersion: 18,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [7, 32767], ignorable: true },
    { name: "sessionId", type: "int32", versions: [7, 32767] },
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchResponseFetchableTopicResponseShape,
    },
    {
      name: "nodeEndpoints",
      type: "struct",
      array: true,
      versions: [16, 32767],
      tagged: [16, 32767],
      struct: fetchResponseNodeEndpointShape,
    },
  ],
};
