// Generated from schemas/clients/FetchSnapshot{Request,Response}.json. Do not edit.

/**
 * The FetchSnapshot API (key 59), versions 0-1.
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
  putInt16,
  putInt32,
  putInt64,
  readBytes,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readNullableString,
  readString,
  readTags,
  readUint16,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeInt64,
  writeNullableString,
  type Writer,
  writeRecords,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUint16,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a FetchSnapshotRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeFetchSnapshotRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): FetchSnapshotRequest {
  return runDecode("FetchSnapshotRequest", 0, 1, readFetchSnapshotRequest, body, version, options);
}

/**
 * Encodes a FetchSnapshotRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeFetchSnapshotRequest(
  message: FetchSnapshotRequestInit,
  version: number,
): Bytes {
  return runEncode("FetchSnapshotRequest", 0, 1, writeFetchSnapshotRequest, message, version);
}

/** The codec of FetchSnapshotRequest, for registries, `encodeInto` and tracing. */
export const FetchSnapshotRequestCodec: MessageCodec<
  FetchSnapshotRequest,
  FetchSnapshotRequestInit
> = {
  name: "FetchSnapshotRequest",
  type: "request",
  module: "clients",
  apiKey: 59,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeFetchSnapshotRequest,
  encode: encodeFetchSnapshotRequest,
  write: writeFetchSnapshotRequest,
};

/** A struct in FetchSnapshotRequest, versions 0-1. */
export interface FetchSnapshotRequestSnapshotId {
  /**
   * Type int64, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json SnapshotId.EndOffset
   */
  endOffset: bigint;
  /**
   * Type int32, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json SnapshotId.Epoch
   */
  epoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchSnapshotRequestSnapshotId. Omitted fields get their default value.
 */
export interface FetchSnapshotRequestSnapshotIdInit {
  /** See {@linkcode FetchSnapshotRequestSnapshotId.endOffset}. */
  endOffset: bigint;
  /** See {@linkcode FetchSnapshotRequestSnapshotId.epoch}. */
  epoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotRequest, versions 0-1. */
export interface FetchSnapshotRequestPartitionSnapshot {
  /**
   * Type int32, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.Partition
   */
  partition: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * Type SnapshotId, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.SnapshotId
   */
  snapshotId: FetchSnapshotRequestSnapshotId;
  /**
   * Type int64, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.Position
   */
  position: bigint;
  /**
   * Type uuid, versions 1+, tag 0 in 1+, ignorable.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.ReplicaDirectoryId
   */
  replicaDirectoryId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchSnapshotRequestPartitionSnapshot. Omitted fields get their default value.
 */
export interface FetchSnapshotRequestPartitionSnapshotInit {
  /** See {@linkcode FetchSnapshotRequestPartitionSnapshot.partition}. */
  partition: number;
  /** See {@linkcode FetchSnapshotRequestPartitionSnapshot.currentLeaderEpoch}. */
  currentLeaderEpoch: number;
  /** See {@linkcode FetchSnapshotRequestPartitionSnapshot.snapshotId}. */
  snapshotId: FetchSnapshotRequestSnapshotIdInit;
  /** See {@linkcode FetchSnapshotRequestPartitionSnapshot.position}. */
  position: bigint;
  /** See {@linkcode FetchSnapshotRequestPartitionSnapshot.replicaDirectoryId}. */
  replicaDirectoryId?: string | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotRequest, versions 0-1. */
export interface FetchSnapshotRequestTopicSnapshot {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from FetchSnapshotRequest.json TopicSnapshot.Name
   */
  name: string;
  /**
   * Type []PartitionSnapshot, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json TopicSnapshot.Partitions
   */
  partitions: readonly FetchSnapshotRequestPartitionSnapshot[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchSnapshotRequestTopicSnapshot. Omitted fields get their default value.
 */
export interface FetchSnapshotRequestTopicSnapshotInit {
  /** See {@linkcode FetchSnapshotRequestTopicSnapshot.name}. */
  name: string;
  /** See {@linkcode FetchSnapshotRequestTopicSnapshot.partitions}. */
  partitions: readonly FetchSnapshotRequestPartitionSnapshotInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 59. Versions: 0-1. Flexible versions: 0+. */
export interface FetchSnapshotRequest {
  /**
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null.
   *
   * @generated from FetchSnapshotRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * Type int32, versions 0+, default -1, entity type brokerId.
   *
   * @generated from FetchSnapshotRequest.json ReplicaId
   */
  replicaId: number;
  /**
   * Type int32, versions 0+, default 2147483647.
   *
   * @generated from FetchSnapshotRequest.json MaxBytes
   */
  maxBytes: number;
  /**
   * Type []TopicSnapshot, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json Topics
   */
  topics: readonly FetchSnapshotRequestTopicSnapshot[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding FetchSnapshotRequest. Omitted fields get their default value. */
export interface FetchSnapshotRequestInit {
  /** See {@linkcode FetchSnapshotRequest.clusterId}. */
  clusterId?: string | null | undefined;
  /** See {@linkcode FetchSnapshotRequest.replicaId}. */
  replicaId?: number | undefined;
  /** See {@linkcode FetchSnapshotRequest.maxBytes}. */
  maxBytes?: number | undefined;
  /** See {@linkcode FetchSnapshotRequest.topics}. */
  topics: readonly FetchSnapshotRequestTopicSnapshotInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readFetchSnapshotRequestSnapshotId(r: Reader, key: Key): FetchSnapshotRequestSnapshotId {
  r.down(key);
  const m: FetchSnapshotRequestSnapshotId = {
    endOffset: readInt64(r, "endOffset"),
    epoch: readInt32(r, "epoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readFetchSnapshotRequestPartitionSnapshotTag(
  r: Reader,
  m: FetchSnapshotRequestPartitionSnapshot,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      if (version <= 0) return false;
      m.replicaDirectoryId = readUuid(r, "replicaDirectoryId");
      return true;
  }
  return false;
}

function readFetchSnapshotRequestPartitionSnapshotList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchSnapshotRequestPartitionSnapshot[] {
  const list = allocateList<FetchSnapshotRequestPartitionSnapshot>(r, n, 112);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchSnapshotRequestPartitionSnapshot = {
      partition: readInt32(r, "partition"),
      currentLeaderEpoch: readInt32(r, "currentLeaderEpoch"),
      snapshotId: readFetchSnapshotRequestSnapshotId(r, "snapshotId"),
      position: readInt64(r, "position"),
      replicaDirectoryId: ZERO_UUID,
    };
    readTags(r, m, readFetchSnapshotRequestPartitionSnapshotTag, version);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchSnapshotRequestTopicSnapshotList(
  r: Reader,
  n: number,
  version: number,
): readonly FetchSnapshotRequestTopicSnapshot[] {
  const list = allocateList<FetchSnapshotRequestTopicSnapshot>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchSnapshotRequestTopicSnapshot = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitions: readFetchSnapshotRequestPartitionSnapshotList(
        r,
        readCount(r, "partitions", COMPACT, 30),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchSnapshotRequestTag(r: Reader, m: FetchSnapshotRequest, tag: number): boolean {
  switch (tag) {
    case 0:
      m.clusterId = readNullableString(r, "clusterId", COMPACT, decodeCachedText);
      return true;
  }
  return false;
}

function readFetchSnapshotRequest(r: Reader, version: number): FetchSnapshotRequest {
  const m: FetchSnapshotRequest = {
    clusterId: null,
    replicaId: readInt32(r, "replicaId"),
    maxBytes: readInt32(r, "maxBytes"),
    topics: readFetchSnapshotRequestTopicSnapshotList(
      r,
      readCount(r, "topics", COMPACT, 3),
      version,
    ),
  };
  readTags(r, m, readFetchSnapshotRequestTag);
  return m;
}

function writeFetchSnapshotRequestSnapshotId(
  w: Writer,
  key: Key,
  m: FetchSnapshotRequestSnapshotIdInit,
): void {
  w.enterStruct(key, m);
  const { endOffset, epoch, unknownTaggedFields } = m;
  const atEndOffset = w.reserve(12);
  putInt64(w, atEndOffset, "endOffset", endOffset);
  putInt32(w, atEndOffset + 8, "epoch", epoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeFetchSnapshotRequestPartitionSnapshotList(
  w: Writer,
  list: readonly FetchSnapshotRequestPartitionSnapshotInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partition,
      currentLeaderEpoch,
      snapshotId,
      position,
      replicaDirectoryId = ZERO_UUID,
      unknownTaggedFields,
    } = m;
    const atPartition = w.reserve(8);
    putInt32(w, atPartition, "partition", partition);
    putInt32(w, atPartition + 4, "currentLeaderEpoch", currentLeaderEpoch);
    writeFetchSnapshotRequestSnapshotId(w, "snapshotId", snapshotId);
    writeInt64(w, "position", position);
    const hasReplicaDirectoryId = version >= 1 && replicaDirectoryId !== ZERO_UUID;
    let unknown = writeTagCount(w, unknownTaggedFields, hasReplicaDirectoryId ? 1 : 0);
    if (version >= 1) unknown = writeTagsBefore(w, unknown, 0);
    if (hasReplicaDirectoryId) {
      const p = startTag(w, 0);
      writeUuid(w, "replicaDirectoryId", replicaDirectoryId);
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
    w.up();
  }
}

function writeFetchSnapshotRequestTopicSnapshotList(
  w: Writer,
  list: readonly FetchSnapshotRequestTopicSnapshotInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeFetchSnapshotRequestPartitionSnapshotList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchSnapshotRequest(w: Writer, m: FetchSnapshotRequestInit, version: number): void {
  const {
    clusterId = null,
    replicaId = -1,
    maxBytes = 2147483647,
    topics,
    unknownTaggedFields,
  } = m;
  const atReplicaId = w.reserve(8);
  putInt32(w, atReplicaId, "replicaId", replicaId);
  putInt32(w, atReplicaId + 4, "maxBytes", maxBytes);
  writeFetchSnapshotRequestTopicSnapshotList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
    version,
  );
  const hasClusterId = clusterId !== null;
  let unknown = writeTagCount(w, unknownTaggedFields, hasClusterId ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasClusterId) {
    const p = startTag(w, 0);
    writeNullableString(w, "clusterId", clusterId, COMPACT);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/**
 * Decodes a FetchSnapshotResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeFetchSnapshotResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): FetchSnapshotResponse {
  return runDecode(
    "FetchSnapshotResponse",
    0,
    1,
    readFetchSnapshotResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a FetchSnapshotResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeFetchSnapshotResponse(
  message: FetchSnapshotResponseInit,
  version: number,
): Bytes {
  return runEncode("FetchSnapshotResponse", 0, 1, writeFetchSnapshotResponse, message, version);
}

/** The codec of FetchSnapshotResponse, for registries, `encodeInto` and tracing. */
export const FetchSnapshotResponseCodec: MessageCodec<
  FetchSnapshotResponse,
  FetchSnapshotResponseInit
> = {
  name: "FetchSnapshotResponse",
  type: "response",
  module: "clients",
  apiKey: 59,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeFetchSnapshotResponse,
  encode: encodeFetchSnapshotResponse,
  write: writeFetchSnapshotResponse,
};

/** A struct in FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponseSnapshotId {
  /**
   * Type int64, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json SnapshotId.EndOffset
   */
  endOffset: bigint;
  /**
   * Type int32, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json SnapshotId.Epoch
   */
  epoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchSnapshotResponseSnapshotId. Omitted fields get their default value.
 */
export interface FetchSnapshotResponseSnapshotIdInit {
  /** See {@linkcode FetchSnapshotResponseSnapshotId.endOffset}. */
  endOffset: bigint;
  /** See {@linkcode FetchSnapshotResponseSnapshotId.epoch}. */
  epoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponseLeaderIdAndEpoch {
  /**
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from FetchSnapshotResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json LeaderIdAndEpoch.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchSnapshotResponseLeaderIdAndEpoch. Omitted fields get their default value.
 */
export interface FetchSnapshotResponseLeaderIdAndEpochInit {
  /** See {@linkcode FetchSnapshotResponseLeaderIdAndEpoch.leaderId}. */
  leaderId: number;
  /** See {@linkcode FetchSnapshotResponseLeaderIdAndEpoch.leaderEpoch}. */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponsePartitionSnapshot {
  /**
   * Type int32, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.Index
   */
  index: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.ErrorCode
   */
  errorCode: number;
  /**
   * Type SnapshotId, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.SnapshotId
   */
  snapshotId: FetchSnapshotResponseSnapshotId;
  /**
   * Type LeaderIdAndEpoch, versions 0+, tag 0 in 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.CurrentLeader
   */
  currentLeader: FetchSnapshotResponseLeaderIdAndEpoch;
  /**
   * Type int64, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.Size
   */
  size: bigint;
  /**
   * Type int64, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.Position
   */
  position: bigint;
  /**
   * Type records, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.UnalignedRecords
   */
  unalignedRecords: Uint8Array | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchSnapshotResponsePartitionSnapshot. Omitted fields get their default value.
 */
export interface FetchSnapshotResponsePartitionSnapshotInit {
  /** See {@linkcode FetchSnapshotResponsePartitionSnapshot.index}. */
  index: number;
  /** See {@linkcode FetchSnapshotResponsePartitionSnapshot.errorCode}. */
  errorCode: number;
  /** See {@linkcode FetchSnapshotResponsePartitionSnapshot.snapshotId}. */
  snapshotId: FetchSnapshotResponseSnapshotIdInit;
  /** See {@linkcode FetchSnapshotResponsePartitionSnapshot.currentLeader}. */
  currentLeader?: FetchSnapshotResponseLeaderIdAndEpochInit | undefined;
  /** See {@linkcode FetchSnapshotResponsePartitionSnapshot.size}. */
  size: bigint;
  /** See {@linkcode FetchSnapshotResponsePartitionSnapshot.position}. */
  position: bigint;
  /** See {@linkcode FetchSnapshotResponsePartitionSnapshot.unalignedRecords}. */
  unalignedRecords: Uint8Array | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponseTopicSnapshot {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from FetchSnapshotResponse.json TopicSnapshot.Name
   */
  name: string;
  /**
   * Type []PartitionSnapshot, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json TopicSnapshot.Partitions
   */
  partitions: readonly FetchSnapshotResponsePartitionSnapshot[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchSnapshotResponseTopicSnapshot. Omitted fields get their default value.
 */
export interface FetchSnapshotResponseTopicSnapshotInit {
  /** See {@linkcode FetchSnapshotResponseTopicSnapshot.name}. */
  name: string;
  /** See {@linkcode FetchSnapshotResponseTopicSnapshot.partitions}. */
  partitions: readonly FetchSnapshotResponsePartitionSnapshotInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotResponse, versions 1. */
export interface FetchSnapshotResponseNodeEndpoint {
  /**
   * Type int32, versions 1+, entity type brokerId.
   *
   * @generated from FetchSnapshotResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * Type string, versions 1+.
   *
   * @generated from FetchSnapshotResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * Type uint16, versions 1+.
   *
   * @generated from FetchSnapshotResponse.json NodeEndpoint.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding FetchSnapshotResponseNodeEndpoint. Omitted fields get their default value.
 */
export interface FetchSnapshotResponseNodeEndpointInit {
  /** See {@linkcode FetchSnapshotResponseNodeEndpoint.nodeId}. */
  nodeId: number;
  /** See {@linkcode FetchSnapshotResponseNodeEndpoint.host}. */
  host: string;
  /** See {@linkcode FetchSnapshotResponseNodeEndpoint.port}. */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 59. Versions: 0-1. Flexible versions: 0+. */
export interface FetchSnapshotResponse {
  /**
   * Type int32, versions 0+, ignorable.
   *
   * @generated from FetchSnapshotResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Type []TopicSnapshot, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json Topics
   */
  topics: readonly FetchSnapshotResponseTopicSnapshot[];
  /**
   * Type []NodeEndpoint, versions 1+, tag 0 in 1+.
   *
   * @generated from FetchSnapshotResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly FetchSnapshotResponseNodeEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding FetchSnapshotResponse. Omitted fields get their default value. */
export interface FetchSnapshotResponseInit {
  /** See {@linkcode FetchSnapshotResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode FetchSnapshotResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode FetchSnapshotResponse.topics}. */
  topics: readonly FetchSnapshotResponseTopicSnapshotInit[];
  /** See {@linkcode FetchSnapshotResponse.nodeEndpoints}. */
  nodeEndpoints?: readonly FetchSnapshotResponseNodeEndpointInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readFetchSnapshotResponseSnapshotId(r: Reader, key: Key): FetchSnapshotResponseSnapshotId {
  r.down(key);
  const m: FetchSnapshotResponseSnapshotId = {
    endOffset: readInt64(r, "endOffset"),
    epoch: readInt32(r, "epoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readFetchSnapshotResponseLeaderIdAndEpoch(
  r: Reader,
  key: Key,
): FetchSnapshotResponseLeaderIdAndEpoch {
  r.down(key);
  const m: FetchSnapshotResponseLeaderIdAndEpoch = {
    leaderId: readInt32(r, "leaderId"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readFetchSnapshotResponsePartitionSnapshotTag(
  r: Reader,
  m: FetchSnapshotResponsePartitionSnapshot,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.currentLeader = readFetchSnapshotResponseLeaderIdAndEpoch(r, "currentLeader");
      return true;
  }
  return false;
}

function readFetchSnapshotResponsePartitionSnapshotList(
  r: Reader,
  n: number,
): readonly FetchSnapshotResponsePartitionSnapshot[] {
  const list = allocateList<FetchSnapshotResponsePartitionSnapshot>(r, n, 168);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchSnapshotResponsePartitionSnapshot = {
      index: readInt32(r, "index"),
      errorCode: readInt16(r, "errorCode"),
      snapshotId: readFetchSnapshotResponseSnapshotId(r, "snapshotId"),
      currentLeader: newFetchSnapshotResponseLeaderIdAndEpoch(),
      size: readInt64(r, "size"),
      position: readInt64(r, "position"),
      unalignedRecords: readBytes(r, "unalignedRecords", COMPACT, "records"),
    };
    readTags(r, m, readFetchSnapshotResponsePartitionSnapshotTag);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchSnapshotResponseTopicSnapshotList(
  r: Reader,
  n: number,
): readonly FetchSnapshotResponseTopicSnapshot[] {
  const list = allocateList<FetchSnapshotResponseTopicSnapshot>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchSnapshotResponseTopicSnapshot = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitions: readFetchSnapshotResponsePartitionSnapshotList(
        r,
        readCount(r, "partitions", COMPACT, 37),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchSnapshotResponseNodeEndpointList(
  r: Reader,
  n: number,
): readonly FetchSnapshotResponseNodeEndpoint[] {
  const list = allocateList<FetchSnapshotResponseNodeEndpoint>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: FetchSnapshotResponseNodeEndpoint = {
      nodeId: readInt32(r, "nodeId"),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readUint16(r, "port"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readFetchSnapshotResponseTag(
  r: Reader,
  m: FetchSnapshotResponse,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      if (version <= 0) return false;
      m.nodeEndpoints = readFetchSnapshotResponseNodeEndpointList(
        r,
        readCount(r, "nodeEndpoints", COMPACT, 8),
      );
      return true;
  }
  return false;
}

function readFetchSnapshotResponse(r: Reader, version: number): FetchSnapshotResponse {
  const m: FetchSnapshotResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    topics: readFetchSnapshotResponseTopicSnapshotList(r, readCount(r, "topics", COMPACT, 3)),
    nodeEndpoints: EMPTY,
  };
  readTags(r, m, readFetchSnapshotResponseTag, version);
  return m;
}

function writeFetchSnapshotResponseSnapshotId(
  w: Writer,
  key: Key,
  m: FetchSnapshotResponseSnapshotIdInit,
): void {
  w.enterStruct(key, m);
  const { endOffset, epoch, unknownTaggedFields } = m;
  const atEndOffset = w.reserve(12);
  putInt64(w, atEndOffset, "endOffset", endOffset);
  putInt32(w, atEndOffset + 8, "epoch", epoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function isDefaultFetchSnapshotResponseLeaderIdAndEpoch(
  m: FetchSnapshotResponseLeaderIdAndEpochInit | null,
): boolean {
  if (!isStruct(m)) return false;
  const { leaderId, leaderEpoch, unknownTaggedFields } = m;
  return leaderId === 0 && leaderEpoch === 0 && hasNoTags(unknownTaggedFields);
}

function writeFetchSnapshotResponseLeaderIdAndEpoch(
  w: Writer,
  key: Key,
  m: FetchSnapshotResponseLeaderIdAndEpochInit,
): void {
  w.enterStruct(key, m);
  const { leaderId, leaderEpoch, unknownTaggedFields } = m;
  const atLeaderId = w.reserve(8);
  putInt32(w, atLeaderId, "leaderId", leaderId);
  putInt32(w, atLeaderId + 4, "leaderEpoch", leaderEpoch);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeFetchSnapshotResponsePartitionSnapshotList(
  w: Writer,
  list: readonly FetchSnapshotResponsePartitionSnapshotInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      index,
      errorCode,
      snapshotId,
      currentLeader = newFetchSnapshotResponseLeaderIdAndEpoch(),
      size,
      position,
      unalignedRecords,
      unknownTaggedFields,
    } = m;
    const atIndex = w.reserve(6);
    putInt32(w, atIndex, "index", index);
    putInt16(w, atIndex + 4, "errorCode", errorCode);
    writeFetchSnapshotResponseSnapshotId(w, "snapshotId", snapshotId);
    const atSize = w.reserve(16);
    putInt64(w, atSize, "size", size);
    putInt64(w, atSize + 8, "position", position);
    writeRecords(w, "unalignedRecords", unalignedRecords, COMPACT);
    const hasCurrentLeader = !isDefaultFetchSnapshotResponseLeaderIdAndEpoch(currentLeader);
    let unknown = writeTagCount(w, unknownTaggedFields, hasCurrentLeader ? 1 : 0);
    unknown = writeTagsBefore(w, unknown, 0);
    if (hasCurrentLeader) {
      const p = startTag(w, 0);
      writeFetchSnapshotResponseLeaderIdAndEpoch(w, "currentLeader", currentLeader);
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
    w.up();
  }
}

function writeFetchSnapshotResponseTopicSnapshotList(
  w: Writer,
  list: readonly FetchSnapshotResponseTopicSnapshotInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeFetchSnapshotResponsePartitionSnapshotList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchSnapshotResponseNodeEndpointList(
  w: Writer,
  list: readonly FetchSnapshotResponseNodeEndpointInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { nodeId, host, port, unknownTaggedFields } = m;
    writeInt32(w, "nodeId", nodeId);
    writeString(w, "host", host, COMPACT);
    writeUint16(w, "port", port);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeFetchSnapshotResponse(
  w: Writer,
  m: FetchSnapshotResponseInit,
  version: number,
): void {
  const { throttleTimeMs, errorCode, topics, nodeEndpoints = EMPTY, unknownTaggedFields } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
  writeFetchSnapshotResponseTopicSnapshotList(w, topics, writeCount(w, "topics", topics, COMPACT));
  if (version <= 0) requireDefault(w, "nodeEndpoints", isEmptyList(nodeEndpoints), "1+");
  const hasNodeEndpoints = version >= 1 && !isEmptyList(nodeEndpoints);
  let unknown = writeTagCount(w, unknownTaggedFields, hasNodeEndpoints ? 1 : 0);
  if (version >= 1) unknown = writeTagsBefore(w, unknown, 0);
  if (hasNodeEndpoints) {
    const p = startTag(w, 0);
    writeFetchSnapshotResponseNodeEndpointList(
      w,
      nodeEndpoints,
      writeCount(w, "nodeEndpoints", nodeEndpoints, COMPACT),
    );
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

function newFetchSnapshotResponseLeaderIdAndEpoch(): FetchSnapshotResponseLeaderIdAndEpoch {
  return {
    leaderId: 0,
    leaderEpoch: 0,
  };
}

/** The FetchSnapshot API for clients: encodes requests and decodes responses. */
export const FetchSnapshot: Api<FetchSnapshotRequestInit, FetchSnapshotResponse> = {
  name: "FetchSnapshot",
  key: 59,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 0,
  encodeRequest: encodeFetchSnapshotRequest,
  decodeResponse: decodeFetchSnapshotResponse,
};

/** The FetchSnapshot API for servers: decodes requests and encodes responses. */
export const FetchSnapshotServer: ServerApi<FetchSnapshotRequest, FetchSnapshotResponseInit> = {
  name: "FetchSnapshot",
  key: 59,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeFetchSnapshotRequest,
  encodeResponse: encodeFetchSnapshotResponse,
};

const fetchSnapshotRequestSnapshotIdShape: StructShape = {
  fields: [
    { name: "endOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "epoch", type: "int32", versions: [0, 32767], required: true },
  ],
};

const fetchSnapshotRequestPartitionSnapshotShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    { name: "currentLeaderEpoch", type: "int32", versions: [0, 32767], required: true },
    {
      name: "snapshotId",
      type: "struct",
      versions: [0, 32767],
      struct: fetchSnapshotRequestSnapshotIdShape,
      required: true,
    },
    { name: "position", type: "int64", versions: [0, 32767], required: true },
    {
      name: "replicaDirectoryId",
      type: "uuid",
      versions: [1, 32767],
      tagged: [1, 32767],
      ignorable: true,
    },
  ],
};

const fetchSnapshotRequestTopicSnapshotShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchSnapshotRequestPartitionSnapshotShape,
      required: true,
    },
  ],
};

/** Describes FetchSnapshotRequest for `formatJson` and `parseJson`. */
export const fetchSnapshotRequestShape: Shape = {
  name: "FetchSnapshotRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "clusterId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
    },
    { name: "replicaId", type: "int32", versions: [0, 32767], default: -1 },
    { name: "maxBytes", type: "int32", versions: [0, 32767], default: 2147483647 },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchSnapshotRequestTopicSnapshotShape,
      required: true,
    },
  ],
};

const fetchSnapshotResponseSnapshotIdShape: StructShape = {
  fields: [
    { name: "endOffset", type: "int64", versions: [0, 32767] },
    { name: "epoch", type: "int32", versions: [0, 32767] },
  ],
};

const fetchSnapshotResponseLeaderIdAndEpochShape: StructShape = {
  fields: [
    { name: "leaderId", type: "int32", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
  ],
};

const fetchSnapshotResponsePartitionSnapshotShape: StructShape = {
  fields: [
    { name: "index", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "snapshotId",
      type: "struct",
      versions: [0, 32767],
      struct: fetchSnapshotResponseSnapshotIdShape,
    },
    {
      name: "currentLeader",
      type: "struct",
      versions: [0, 32767],
      tagged: [0, 32767],
      struct: fetchSnapshotResponseLeaderIdAndEpochShape,
    },
    { name: "size", type: "int64", versions: [0, 32767] },
    { name: "position", type: "int64", versions: [0, 32767] },
    { name: "unalignedRecords", type: "records", versions: [0, 32767] },
  ],
};

const fetchSnapshotResponseTopicSnapshotShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchSnapshotResponsePartitionSnapshotShape,
    },
  ],
};

const fetchSnapshotResponseNodeEndpointShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [1, 32767] },
    { name: "host", type: "string", versions: [1, 32767] },
    { name: "port", type: "uint16", versions: [1, 32767] },
  ],
};

/** Describes FetchSnapshotResponse for `formatJson` and `parseJson`. */
export const fetchSnapshotResponseShape: Shape = {
  name: "FetchSnapshotResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchSnapshotResponseTopicSnapshotShape,
    },
    {
      name: "nodeEndpoints",
      type: "struct",
      array: true,
      versions: [1, 32767],
      tagged: [1, 32767],
      struct: fetchSnapshotResponseNodeEndpointShape,
    },
  ],
};
