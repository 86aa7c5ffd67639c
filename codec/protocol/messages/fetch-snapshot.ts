// Generated from schemas/clients/FetchSnapshot{Request,Response}.json. Do not edit.

/**
 * FetchSnapshot (API, key 59), versions 0-1.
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
  writeBytes,
  writeCount,
  writeInt32,
  writeInt64,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUint16,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes the body of a FetchSnapshot request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeFetchSnapshotRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): FetchSnapshotRequest {
  return runDecode("FetchSnapshotRequest", 0, 1, readFetchSnapshotRequest, body, version, options);
}

/**
 * Encodes the body of a FetchSnapshot request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeFetchSnapshotRequest(
  message: FetchSnapshotRequestInit,
  version: number,
): Bytes {
  return runEncode("FetchSnapshotRequest", 0, 1, writeFetchSnapshotRequest, message, version);
}

/** Both directions of FetchSnapshotRequest, for registries. */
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

/** Part of FetchSnapshotRequest, versions 0-1. */
export interface FetchSnapshotRequestSnapshotId {
  /**
   * int64, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json SnapshotId.EndOffset
   */
  endOffset: bigint;
  /**
   * int32, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json SnapshotId.Epoch
   */
  epoch: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for FetchSnapshotRequestSnapshotId; fields with a default may be left out.
 */
export interface FetchSnapshotRequestSnapshotIdInit {
  /** See {@linkcode FetchSnapshotRequestSnapshotId.endOffset}. */
  endOffset: bigint;
  /** See {@linkcode FetchSnapshotRequestSnapshotId.epoch}. */
  epoch: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of FetchSnapshotRequest, versions 0-1. */
export interface FetchSnapshotRequestPartitionSnapshot {
  /**
   * int32, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.Partition
   */
  partition: number;
  /**
   * int32, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * SnapshotId, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.SnapshotId
   */
  snapshotId: FetchSnapshotRequestSnapshotId;
  /**
   * int64, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.Position
   */
  position: bigint;
  /**
   * uuid, versions 1+, tag 0 in 1+, ignorable.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.ReplicaDirectoryId
   */
  replicaDirectoryId: string;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for FetchSnapshotRequestPartitionSnapshot; fields with a default may be left out.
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
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of FetchSnapshotRequest, versions 0-1. */
export interface FetchSnapshotRequestTopicSnapshot {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from FetchSnapshotRequest.json TopicSnapshot.Name
   */
  name: string;
  /**
   * []PartitionSnapshot, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json TopicSnapshot.Partitions
   */
  partitions: readonly FetchSnapshotRequestPartitionSnapshot[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for FetchSnapshotRequestTopicSnapshot; fields with a default may be left out.
 */
export interface FetchSnapshotRequestTopicSnapshotInit {
  /** See {@linkcode FetchSnapshotRequestTopicSnapshot.name}. */
  name: string;
  /** See {@linkcode FetchSnapshotRequestTopicSnapshot.partitions}. */
  partitions: readonly FetchSnapshotRequestPartitionSnapshotInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** FetchSnapshotRequest: a request, key 59, versions 0-1, flexible versions 0+. */
export interface FetchSnapshotRequest {
  /**
   * string, versions 0+, nullable 0+, tag 0 in 0+, default null.
   *
   * @generated from FetchSnapshotRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * int32, versions 0+, default -1, brokerId.
   *
   * @generated from FetchSnapshotRequest.json ReplicaId
   */
  replicaId: number;
  /**
   * int32, versions 0+, default 2147483647.
   *
   * @generated from FetchSnapshotRequest.json MaxBytes
   */
  maxBytes: number;
  /**
   * []TopicSnapshot, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json Topics
   */
  topics: readonly FetchSnapshotRequestTopicSnapshot[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for FetchSnapshotRequest; fields with a default may be left out. */
export interface FetchSnapshotRequestInit {
  /** See {@linkcode FetchSnapshotRequest.clusterId}. */
  clusterId?: string | null | undefined;
  /** See {@linkcode FetchSnapshotRequest.replicaId}. */
  replicaId?: number | undefined;
  /** See {@linkcode FetchSnapshotRequest.maxBytes}. */
  maxBytes?: number | undefined;
  /** See {@linkcode FetchSnapshotRequest.topics}. */
  topics: readonly FetchSnapshotRequestTopicSnapshotInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
  w.into(key, m);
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
    w.intoElement(i, m);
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
    const sendsReplicaDirectoryId = version >= 1 && replicaDirectoryId !== "AAAAAAAAAAAAAAAAAAAAAA";
    let unknown = writeTagCount(w, unknownTaggedFields, sendsReplicaDirectoryId ? 1 : 0);
    if (version >= 1) unknown = writeTagsBefore(w, unknown, 0);
    if (sendsReplicaDirectoryId) {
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
    w.intoElement(i, m);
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
  const sendsClusterId = clusterId !== null;
  let unknown = writeTagCount(w, unknownTaggedFields, sendsClusterId ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (sendsClusterId) {
    const p = startTag(w, 0);
    writeNullableString(w, "clusterId", clusterId, COMPACT);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/**
 * Decodes the body of a FetchSnapshot response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a FetchSnapshot response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeFetchSnapshotResponse(
  message: FetchSnapshotResponseInit,
  version: number,
): Bytes {
  return runEncode("FetchSnapshotResponse", 0, 1, writeFetchSnapshotResponse, message, version);
}

/** Both directions of FetchSnapshotResponse, for registries. */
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

/** Part of FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponseSnapshotId {
  /**
   * int64, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json SnapshotId.EndOffset
   */
  endOffset: bigint;
  /**
   * int32, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json SnapshotId.Epoch
   */
  epoch: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for FetchSnapshotResponseSnapshotId; fields with a default may be left out.
 */
export interface FetchSnapshotResponseSnapshotIdInit {
  /** See {@linkcode FetchSnapshotResponseSnapshotId.endOffset}. */
  endOffset: bigint;
  /** See {@linkcode FetchSnapshotResponseSnapshotId.epoch}. */
  epoch: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponseLeaderIdAndEpoch {
  /**
   * int32, versions 0+, brokerId.
   *
   * @generated from FetchSnapshotResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * int32, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json LeaderIdAndEpoch.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for FetchSnapshotResponseLeaderIdAndEpoch; fields with a default may be left out.
 */
export interface FetchSnapshotResponseLeaderIdAndEpochInit {
  /** See {@linkcode FetchSnapshotResponseLeaderIdAndEpoch.leaderId}. */
  leaderId: number;
  /** See {@linkcode FetchSnapshotResponseLeaderIdAndEpoch.leaderEpoch}. */
  leaderEpoch: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponsePartitionSnapshot {
  /**
   * int32, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.Index
   */
  index: number;
  /**
   * int16, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.ErrorCode
   */
  errorCode: number;
  /**
   * SnapshotId, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.SnapshotId
   */
  snapshotId: FetchSnapshotResponseSnapshotId;
  /**
   * LeaderIdAndEpoch, versions 0+, tag 0 in 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.CurrentLeader
   */
  currentLeader: FetchSnapshotResponseLeaderIdAndEpoch;
  /**
   * int64, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.Size
   */
  size: bigint;
  /**
   * int64, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.Position
   */
  position: bigint;
  /**
   * records, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.UnalignedRecords
   */
  unalignedRecords: Uint8Array | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for FetchSnapshotResponsePartitionSnapshot; fields with a default may be left out.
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
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponseTopicSnapshot {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from FetchSnapshotResponse.json TopicSnapshot.Name
   */
  name: string;
  /**
   * []PartitionSnapshot, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json TopicSnapshot.Partitions
   */
  partitions: readonly FetchSnapshotResponsePartitionSnapshot[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for FetchSnapshotResponseTopicSnapshot; fields with a default may be left out.
 */
export interface FetchSnapshotResponseTopicSnapshotInit {
  /** See {@linkcode FetchSnapshotResponseTopicSnapshot.name}. */
  name: string;
  /** See {@linkcode FetchSnapshotResponseTopicSnapshot.partitions}. */
  partitions: readonly FetchSnapshotResponsePartitionSnapshotInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of FetchSnapshotResponse, versions 1. */
export interface FetchSnapshotResponseNodeEndpoint {
  /**
   * int32, versions 1+, brokerId.
   *
   * @generated from FetchSnapshotResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * string, versions 1+.
   *
   * @generated from FetchSnapshotResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * uint16, versions 1+.
   *
   * @generated from FetchSnapshotResponse.json NodeEndpoint.Port
   */
  port: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for FetchSnapshotResponseNodeEndpoint; fields with a default may be left out.
 */
export interface FetchSnapshotResponseNodeEndpointInit {
  /** See {@linkcode FetchSnapshotResponseNodeEndpoint.nodeId}. */
  nodeId: number;
  /** See {@linkcode FetchSnapshotResponseNodeEndpoint.host}. */
  host: string;
  /** See {@linkcode FetchSnapshotResponseNodeEndpoint.port}. */
  port: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** FetchSnapshotResponse: a response, key 59, versions 0-1, flexible versions 0+. */
export interface FetchSnapshotResponse {
  /**
   * int32, versions 0+, ignorable.
   *
   * @generated from FetchSnapshotResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * []TopicSnapshot, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json Topics
   */
  topics: readonly FetchSnapshotResponseTopicSnapshot[];
  /**
   * []NodeEndpoint, versions 1+, tag 0 in 1+.
   *
   * @generated from FetchSnapshotResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly FetchSnapshotResponseNodeEndpoint[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for FetchSnapshotResponse; fields with a default may be left out. */
export interface FetchSnapshotResponseInit {
  /** See {@linkcode FetchSnapshotResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode FetchSnapshotResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode FetchSnapshotResponse.topics}. */
  topics: readonly FetchSnapshotResponseTopicSnapshotInit[];
  /** See {@linkcode FetchSnapshotResponse.nodeEndpoints}. */
  nodeEndpoints?: readonly FetchSnapshotResponseNodeEndpointInit[] | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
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
  w.into(key, m);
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
  w.into(key, m);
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
    w.intoElement(i, m);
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
    writeBytes(w, "unalignedRecords", unalignedRecords, COMPACT);
    const sendsCurrentLeader = !isDefaultFetchSnapshotResponseLeaderIdAndEpoch(currentLeader);
    let unknown = writeTagCount(w, unknownTaggedFields, sendsCurrentLeader ? 1 : 0);
    unknown = writeTagsBefore(w, unknown, 0);
    if (sendsCurrentLeader) {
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
    w.intoElement(i, m);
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
    w.intoElement(i, m);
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
  const sendsNodeEndpoints = version >= 1 && !isEmptyList(nodeEndpoints);
  let unknown = writeTagCount(w, unknownTaggedFields, sendsNodeEndpoints ? 1 : 0);
  if (version >= 1) unknown = writeTagsBefore(w, unknown, 0);
  if (sendsNodeEndpoints) {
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

/** The client's half of FetchSnapshot. */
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

/** The broker's half of FetchSnapshot. */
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
    { name: "endOffset", type: "int64", versions: [0, 32767] },
    { name: "epoch", type: "int32", versions: [0, 32767] },
  ],
};

const fetchSnapshotRequestPartitionSnapshotShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767] },
    { name: "currentLeaderEpoch", type: "int32", versions: [0, 32767] },
    {
      name: "snapshotId",
      type: "struct",
      versions: [0, 32767],
      struct: fetchSnapshotRequestSnapshotIdShape,
    },
    { name: "position", type: "int64", versions: [0, 32767] },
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
    { name: "name", type: "string", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: fetchSnapshotRequestPartitionSnapshotShape,
    },
  ],
};

/** The shape of FetchSnapshotRequest. */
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

/** The shape of FetchSnapshotResponse. */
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
