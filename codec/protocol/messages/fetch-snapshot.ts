// Generated from schemas/clients/FetchSnapshot{Request,Response}.json. Do not edit.

/**
 * The FetchSnapshot API (key 59), versions 0-1.
 *
 * Downloads one chunk of a snapshot of the metadata log (KIP-630). A controller or broker sends
 * it to the KRaft leader after a Fetch response returned a snapshot ID, because the leader no
 * longer has the records that it needs. It repeats the request until it has the whole snapshot.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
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

/** The codec of FetchSnapshotRequest, for registries and tracing. */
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
};

/** A struct in FetchSnapshotRequest, versions 0-1. */
export interface FetchSnapshotRequestSnapshotId {
  /**
   * The first offset that the snapshot does not cover, from which the sender resumes fetching after
   * it has loaded the snapshot.
   *
   * Type int64, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json SnapshotId.EndOffset
   */
  endOffset: bigint;
  /**
   * The leader epoch of the last record that the snapshot covers, which can be older than the
   * current epoch.
   *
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
  /**
   * The first offset that the snapshot does not cover, from which the sender resumes fetching after
   * it has loaded the snapshot.
   *
   * Type int64, versions 0+.
   * See {@linkcode FetchSnapshotRequestSnapshotId.endOffset}.
   */
  endOffset: bigint;
  /**
   * The leader epoch of the last record that the snapshot covers, which can be older than the
   * current epoch.
   *
   * Type int32, versions 0+.
   * See {@linkcode FetchSnapshotRequestSnapshotId.epoch}.
   */
  epoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotRequest, versions 0-1. */
export interface FetchSnapshotRequestPartitionSnapshot {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.Partition
   */
  partition: number;
  /**
   * The epoch that the sender believes to be current. One that is older than the receiver's fails
   * with FENCED_LEADER_EPOCH (74), and a newer one with UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int32, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.CurrentLeaderEpoch
   */
  currentLeaderEpoch: number;
  /**
   * The snapshot to download, as the Fetch response identified it. If the leader does not have it,
   * the partition fails with SNAPSHOT_NOT_FOUND (98).
   *
   * Type SnapshotId, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.SnapshotId
   */
  snapshotId: FetchSnapshotRequestSnapshotId;
  /**
   * Where to start reading, in bytes: 0 at first, and then the number of bytes received so far. A
   * value outside the snapshot fails with POSITION_OUT_OF_RANGE (99).
   *
   * Type int64, versions 0+.
   *
   * @generated from FetchSnapshotRequest.json PartitionSnapshot.Position
   */
  position: bigint;
  /**
   * The ID of the sender's metadata log directory. Together with `replicaId`, it lets the leader
   * recognize a voter (KIP-853).
   *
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
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode FetchSnapshotRequestPartitionSnapshot.partition}.
   */
  partition: number;
  /**
   * The epoch that the sender believes to be current. One that is older than the receiver's fails
   * with FENCED_LEADER_EPOCH (74), and a newer one with UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int32, versions 0+.
   * See {@linkcode FetchSnapshotRequestPartitionSnapshot.currentLeaderEpoch}.
   */
  currentLeaderEpoch: number;
  /**
   * The snapshot to download, as the Fetch response identified it. If the leader does not have it,
   * the partition fails with SNAPSHOT_NOT_FOUND (98).
   *
   * Type SnapshotId, versions 0+.
   * See {@linkcode FetchSnapshotRequestPartitionSnapshot.snapshotId}.
   */
  snapshotId: FetchSnapshotRequestSnapshotIdInit;
  /**
   * Where to start reading, in bytes: 0 at first, and then the number of bytes received so far. A
   * value outside the snapshot fails with POSITION_OUT_OF_RANGE (99).
   *
   * Type int64, versions 0+.
   * See {@linkcode FetchSnapshotRequestPartitionSnapshot.position}.
   */
  position: bigint;
  /**
   * The ID of the sender's metadata log directory. Together with `replicaId`, it lets the leader
   * recognize a voter (KIP-853).
   *
   * Type uuid, versions 1+, tag 0 in 1+, ignorable.
   * See {@linkcode FetchSnapshotRequestPartitionSnapshot.replicaDirectoryId}.
   */
  replicaDirectoryId?: string | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotRequest, versions 0-1. */
export interface FetchSnapshotRequestTopicSnapshot {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from FetchSnapshotRequest.json TopicSnapshot.Name
   */
  name: string;
  /**
   * Must have exactly one entry, because the metadata log has only one partition.
   *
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
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode FetchSnapshotRequestTopicSnapshot.name}.
   */
  name: string;
  /**
   * Must have exactly one entry, because the metadata log has only one partition.
   *
   * Type []PartitionSnapshot, versions 0+.
   * See {@linkcode FetchSnapshotRequestTopicSnapshot.partitions}.
   */
  partitions: readonly FetchSnapshotRequestPartitionSnapshotInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Downloads one chunk of a snapshot of the metadata log (KIP-630). A controller or broker sends
 * it to the KRaft leader after a Fetch response returned a snapshot ID, because the leader no
 * longer has the records that it needs. It repeats the request until it has the whole snapshot.
 *
 * A request with API key 59. Versions: 0-1. Flexible versions: 0+.
 */
export interface FetchSnapshotRequest {
  /**
   * The ID of the sender's cluster. A node of another cluster returns INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null.
   *
   * @generated from FetchSnapshotRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * The `node.id` of the sender, or -1 if it has none. The leader counts a request from a voter as
   * evidence that the voter is still reachable.
   *
   * Type int32, versions 0+, default -1, entity type brokerId.
   *
   * @generated from FetchSnapshotRequest.json ReplicaId
   */
  replicaId: number;
  /**
   * The largest chunk to return, in bytes. The limit is strict, so a chunk can end in the middle of
   * a record batch.
   *
   * Type int32, versions 0+, default 2147483647.
   *
   * @generated from FetchSnapshotRequest.json MaxBytes
   */
  maxBytes: number;
  /**
   * Must have exactly one entry, for the metadata log, which is the only log that KRaft replicates.
   *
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

/**
 * Downloads one chunk of a snapshot of the metadata log (KIP-630). A controller or broker sends
 * it to the KRaft leader after a Fetch response returned a snapshot ID, because the leader no
 * longer has the records that it needs. It repeats the request until it has the whole snapshot.
 *
 * The input for encoding FetchSnapshotRequest. Omitted fields get their default value.
 */
export interface FetchSnapshotRequestInit {
  /**
   * The ID of the sender's cluster. A node of another cluster returns INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null.
   * See {@linkcode FetchSnapshotRequest.clusterId}.
   */
  clusterId?: string | null | undefined;
  /**
   * The `node.id` of the sender, or -1 if it has none. The leader counts a request from a voter as
   * evidence that the voter is still reachable.
   *
   * Type int32, versions 0+, default -1, entity type brokerId.
   * See {@linkcode FetchSnapshotRequest.replicaId}.
   */
  replicaId?: number | undefined;
  /**
   * The largest chunk to return, in bytes. The limit is strict, so a chunk can end in the middle of
   * a record batch.
   *
   * Type int32, versions 0+, default 2147483647.
   * See {@linkcode FetchSnapshotRequest.maxBytes}.
   */
  maxBytes?: number | undefined;
  /**
   * Must have exactly one entry, for the metadata log, which is the only log that KRaft replicates.
   *
   * Type []TopicSnapshot, versions 0+.
   * See {@linkcode FetchSnapshotRequest.topics}.
   */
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
  let p = w.reserve(12);
  p = putInt64(w, p, "endOffset", endOffset);
  putInt32(w, p, "epoch", epoch);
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
    const raw: AnyStruct = m;
    if (raw.ReplicaDirectoryId !== undefined || raw.replica_directory_id !== undefined) {
      checkSpelling(w, m, "replicaDirectoryId");
    }
    let p = w.reserve(8);
    p = putInt32(w, p, "partition", partition);
    putInt32(w, p, "currentLeaderEpoch", currentLeaderEpoch);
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
  const raw: AnyStruct = m;
  if (raw.ClusterId !== undefined || raw.cluster_id !== undefined) checkSpelling(w, m, "clusterId");
  if (raw.ReplicaId !== undefined || raw.replica_id !== undefined) checkSpelling(w, m, "replicaId");
  if (raw.MaxBytes !== undefined || raw.max_bytes !== undefined) checkSpelling(w, m, "maxBytes");
  let p = w.reserve(8);
  p = putInt32(w, p, "replicaId", replicaId);
  putInt32(w, p, "maxBytes", maxBytes);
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

/** The codec of FetchSnapshotResponse, for registries and tracing. */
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
};

/** A struct in FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponseSnapshotId {
  /**
   * The first offset that the snapshot does not cover, from which the replica resumes fetching
   * after it has loaded the snapshot.
   *
   * Type int64, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json SnapshotId.EndOffset
   */
  endOffset: bigint;
  /**
   * The leader epoch of the last record that the snapshot covers, which can be older than the
   * current epoch.
   *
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
  /**
   * The first offset that the snapshot does not cover, from which the replica resumes fetching
   * after it has loaded the snapshot.
   *
   * Type int64, versions 0+.
   * See {@linkcode FetchSnapshotResponseSnapshotId.endOffset}.
   */
  endOffset: bigint;
  /**
   * The leader epoch of the last record that the snapshot covers, which can be older than the
   * current epoch.
   *
   * Type int32, versions 0+.
   * See {@linkcode FetchSnapshotResponseSnapshotId.epoch}.
   */
  epoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponseLeaderIdAndEpoch {
  /**
   * The node ID of the leader that the responding node knows for `leaderEpoch`, or -1 if it knows
   * of none.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from FetchSnapshotResponse.json LeaderIdAndEpoch.LeaderId
   */
  leaderId: number;
  /**
   * The responding node's current epoch. If it is higher than the epoch in the request, the replica
   * moves to it.
   *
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
  /**
   * The node ID of the leader that the responding node knows for `leaderEpoch`, or -1 if it knows
   * of none.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode FetchSnapshotResponseLeaderIdAndEpoch.leaderId}.
   */
  leaderId: number;
  /**
   * The responding node's current epoch. If it is higher than the epoch in the request, the replica
   * moves to it.
   *
   * Type int32, versions 0+.
   * See {@linkcode FetchSnapshotResponseLeaderIdAndEpoch.leaderEpoch}.
   */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponsePartitionSnapshot {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.Index
   */
  index: number;
  /**
   * 0 if a chunk was returned. Errors include SNAPSHOT_NOT_FOUND (98), POSITION_OUT_OF_RANGE (99),
   * NOT_LEADER_OR_FOLLOWER (6), FENCED_LEADER_EPOCH (74) and UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int16, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.ErrorCode
   */
  errorCode: number;
  /**
   * The snapshot that the chunk belongs to, which is the one that was requested. It is meaningful
   * only if `errorCode` is 0.
   *
   * Type SnapshotId, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.SnapshotId
   */
  snapshotId: FetchSnapshotResponseSnapshotId;
  /**
   * The responding node's view of the leadership, from which the replica learns of a new leader or
   * epoch.
   *
   * Type LeaderIdAndEpoch, versions 0+, tag 0 in 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.CurrentLeader
   */
  currentLeader: FetchSnapshotResponseLeaderIdAndEpoch;
  /**
   * The length of the whole snapshot, in bytes. The download is complete when `position` plus the
   * length of the chunk equals it.
   *
   * Type int64, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.Size
   */
  size: bigint;
  /**
   * Where this chunk starts within the snapshot, in bytes. It equals the position in the request.
   *
   * Type int64, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json PartitionSnapshot.Position
   */
  position: bigint;
  /**
   * Raw bytes of the snapshot file, which can start or end in the middle of a record batch.
   * Concatenate the chunks before decoding them.
   *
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
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode FetchSnapshotResponsePartitionSnapshot.index}.
   */
  index: number;
  /**
   * 0 if a chunk was returned. Errors include SNAPSHOT_NOT_FOUND (98), POSITION_OUT_OF_RANGE (99),
   * NOT_LEADER_OR_FOLLOWER (6), FENCED_LEADER_EPOCH (74) and UNKNOWN_LEADER_EPOCH (75).
   *
   * Type int16, versions 0+.
   * See {@linkcode FetchSnapshotResponsePartitionSnapshot.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The snapshot that the chunk belongs to, which is the one that was requested. It is meaningful
   * only if `errorCode` is 0.
   *
   * Type SnapshotId, versions 0+.
   * See {@linkcode FetchSnapshotResponsePartitionSnapshot.snapshotId}.
   */
  snapshotId: FetchSnapshotResponseSnapshotIdInit;
  /**
   * The responding node's view of the leadership, from which the replica learns of a new leader or
   * epoch.
   *
   * Type LeaderIdAndEpoch, versions 0+, tag 0 in 0+.
   * See {@linkcode FetchSnapshotResponsePartitionSnapshot.currentLeader}.
   */
  currentLeader?: FetchSnapshotResponseLeaderIdAndEpochInit | undefined;
  /**
   * The length of the whole snapshot, in bytes. The download is complete when `position` plus the
   * length of the chunk equals it.
   *
   * Type int64, versions 0+.
   * See {@linkcode FetchSnapshotResponsePartitionSnapshot.size}.
   */
  size: bigint;
  /**
   * Where this chunk starts within the snapshot, in bytes. It equals the position in the request.
   *
   * Type int64, versions 0+.
   * See {@linkcode FetchSnapshotResponsePartitionSnapshot.position}.
   */
  position: bigint;
  /**
   * Raw bytes of the snapshot file, which can start or end in the middle of a record batch.
   * Concatenate the chunks before decoding them.
   *
   * Type records, versions 0+.
   * See {@linkcode FetchSnapshotResponsePartitionSnapshot.unalignedRecords}.
   */
  unalignedRecords: Uint8Array | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotResponse, versions 0-1. */
export interface FetchSnapshotResponseTopicSnapshot {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from FetchSnapshotResponse.json TopicSnapshot.Name
   */
  name: string;
  /**
   * A single entry, with the result for the only partition of the metadata log.
   *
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
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode FetchSnapshotResponseTopicSnapshot.name}.
   */
  name: string;
  /**
   * A single entry, with the result for the only partition of the metadata log.
   *
   * Type []PartitionSnapshot, versions 0+.
   * See {@linkcode FetchSnapshotResponseTopicSnapshot.partitions}.
   */
  partitions: readonly FetchSnapshotResponsePartitionSnapshotInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in FetchSnapshotResponse, versions 1. */
export interface FetchSnapshotResponseNodeEndpoint {
  /**
   * The node that this address belongs to, which is the one in `leaderId`.
   *
   * Type int32, versions 1+, entity type brokerId.
   *
   * @generated from FetchSnapshotResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * The leader's host name or IP address, for the listener with the same name as the one that
   * received the request.
   *
   * Type string, versions 1+.
   *
   * @generated from FetchSnapshotResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * The leader's TCP port, for the listener with the same name as the one that received the
   * request.
   *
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
  /**
   * The node that this address belongs to, which is the one in `leaderId`.
   *
   * Type int32, versions 1+, entity type brokerId.
   * See {@linkcode FetchSnapshotResponseNodeEndpoint.nodeId}.
   */
  nodeId: number;
  /**
   * The leader's host name or IP address, for the listener with the same name as the one that
   * received the request.
   *
   * Type string, versions 1+.
   * See {@linkcode FetchSnapshotResponseNodeEndpoint.host}.
   */
  host: string;
  /**
   * The leader's TCP port, for the listener with the same name as the one that received the
   * request.
   *
   * Type uint16, versions 1+.
   * See {@linkcode FetchSnapshotResponseNodeEndpoint.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns one chunk of a metadata snapshot and the snapshot's total size. After
 * SNAPSHOT_NOT_FOUND (98), the replica discards what it has downloaded and returns to Fetch.
 * After a leadership error, it follows `currentLeader`.
 *
 * A response with API key 59. Versions: 0-1. Flexible versions: 0+.
 */
export interface FetchSnapshotResponse {
  /**
   * A delay imposed by a quota, in milliseconds. Kafka does not throttle snapshot downloads, so it
   * is 0.
   *
   * Type int32, versions 0+, ignorable.
   *
   * @generated from FetchSnapshotResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error for the whole request, such as INCONSISTENT_CLUSTER_ID (104) or
   * CLUSTER_AUTHORIZATION_FAILED (31). If it is 0, check the error code of the partition too.
   *
   * Type int16, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * A single entry, for the metadata log. It is empty if the top-level `errorCode` is not 0.
   *
   * Type []TopicSnapshot, versions 0+.
   *
   * @generated from FetchSnapshotResponse.json Topics
   */
  topics: readonly FetchSnapshotResponseTopicSnapshot[];
  /**
   * The address of the leader that `leaderId` names, so that the sender can fetch from it
   * (KIP-853). It is empty if the leader or its address is not known.
   *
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

/**
 * Returns one chunk of a metadata snapshot and the snapshot's total size. After
 * SNAPSHOT_NOT_FOUND (98), the replica discards what it has downloaded and returns to Fetch.
 * After a leadership error, it follows `currentLeader`.
 *
 * The input for encoding FetchSnapshotResponse. Omitted fields get their default value.
 */
export interface FetchSnapshotResponseInit {
  /**
   * A delay imposed by a quota, in milliseconds. Kafka does not throttle snapshot downloads, so it
   * is 0.
   *
   * Type int32, versions 0+, ignorable.
   * See {@linkcode FetchSnapshotResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error for the whole request, such as INCONSISTENT_CLUSTER_ID (104) or
   * CLUSTER_AUTHORIZATION_FAILED (31). If it is 0, check the error code of the partition too.
   *
   * Type int16, versions 0+.
   * See {@linkcode FetchSnapshotResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * A single entry, for the metadata log. It is empty if the top-level `errorCode` is not 0.
   *
   * Type []TopicSnapshot, versions 0+.
   * See {@linkcode FetchSnapshotResponse.topics}.
   */
  topics: readonly FetchSnapshotResponseTopicSnapshotInit[];
  /**
   * The address of the leader that `leaderId` names, so that the sender can fetch from it
   * (KIP-853). It is empty if the leader or its address is not known.
   *
   * Type []NodeEndpoint, versions 1+, tag 0 in 1+.
   * See {@linkcode FetchSnapshotResponse.nodeEndpoints}.
   */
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
      currentLeader: { leaderId: 0, leaderEpoch: 0 },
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
  let p = w.reserve(12);
  p = putInt64(w, p, "endOffset", endOffset);
  putInt32(w, p, "epoch", epoch);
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
  let p = w.reserve(8);
  p = putInt32(w, p, "leaderId", leaderId);
  putInt32(w, p, "leaderEpoch", leaderEpoch);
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
      errorCode = 0,
      snapshotId,
      currentLeader = newFetchSnapshotResponseLeaderIdAndEpoch(),
      size,
      position,
      unalignedRecords,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.CurrentLeader !== undefined || raw.current_leader !== undefined) {
      checkSpelling(w, m, "currentLeader");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "index", index);
    putInt16(w, p, "errorCode", errorCode);
    writeFetchSnapshotResponseSnapshotId(w, "snapshotId", snapshotId);
    p = w.reserve(16);
    p = putInt64(w, p, "size", size);
    putInt64(w, p, "position", position);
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
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    topics,
    nodeEndpoints = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.NodeEndpoints !== undefined || raw.node_endpoints !== undefined) {
    checkSpelling(w, m, "nodeEndpoints");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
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

/**
 * The FetchSnapshot API for clients: encodes requests and decodes responses.
 *
 * Downloads one chunk of a snapshot of the metadata log (KIP-630). A controller or broker sends
 * it to the KRaft leader after a Fetch response returned a snapshot ID, because the leader no
 * longer has the records that it needs. It repeats the request until it has the whole snapshot.
 *
 * Returns one chunk of a metadata snapshot and the snapshot's total size. After
 * SNAPSHOT_NOT_FOUND (98), the replica discards what it has downloaded and returns to Fetch.
 * After a leadership error, it follows `currentLeader`.
 *
 * See {@linkcode FetchSnapshotRequest} and {@linkcode FetchSnapshotResponse} for the fields.
 */
export const FetchSnapshot: Api<FetchSnapshotRequestInit, FetchSnapshotResponse> = {
  name: "FetchSnapshot",
  key: 59,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    clusterId: true,
    replicaId: true,
    maxBytes: true,
    topics: [{
      name: true,
      partitions: [{
        partition: true,
        currentLeaderEpoch: true,
        snapshotId: {
          endOffset: true,
          epoch: true,
        },
        position: true,
        replicaDirectoryId: true,
      }],
    }],
  },
  encodeRequest: encodeFetchSnapshotRequest,
  decodeResponse: decodeFetchSnapshotResponse,
  requestWriter: [encodeFetchSnapshotRequest, 0, 1, writeFetchSnapshotRequest],
  responseReader: [decodeFetchSnapshotResponse, 0, 1, readFetchSnapshotResponse],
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
  responseWriter: [encodeFetchSnapshotResponse, 0, 1, writeFetchSnapshotResponse],
  requestReader: [decodeFetchSnapshotRequest, 0, 1, readFetchSnapshotRequest],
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
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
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
export const fetchSnapshotRequestShape: Shape<FetchSnapshotRequest> = {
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
    { name: "replicaId", type: "int32", versions: [0, 32767], default: -1, entityType: "brokerId" },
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
    { name: "leaderId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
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
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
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
    { name: "nodeId", type: "int32", versions: [1, 32767], entityType: "brokerId" },
    { name: "host", type: "string", versions: [1, 32767] },
    { name: "port", type: "uint16", versions: [1, 32767] },
  ],
};

/** Describes FetchSnapshotResponse for `formatJson` and `parseJson`. */
export const fetchSnapshotResponseShape: Shape<FetchSnapshotResponse> = {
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
