// Generated from schemas/storage/RemoteLogSegmentMetadataRecord.json. Do not edit.

/**
 * The RemoteLogSegmentMetadataRecord message, versions 0.
 *
 * Describes a log segment that is being copied to tiered storage (KIP-405). With the default
 * metadata manager, the partition's leader writes it to `__remote_log_metadata` before the copy
 * starts. Later changes of state are RemoteLogSegmentMetadataUpdateRecords.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  endTag,
  type InvalidText,
  type Key,
  type MessageCodec,
  putInt32,
  putInt64,
  putUuid,
  readBool,
  readCount,
  type Reader,
  readInt32,
  readInt64,
  readInt8,
  readNullableBytes,
  readString,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeBool,
  writeCount,
  writeInt32,
  writeInt8,
  writeNullableBytes,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a RemoteLogSegmentMetadataRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRemoteLogSegmentMetadataRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RemoteLogSegmentMetadataRecord {
  return runDecode(
    "RemoteLogSegmentMetadataRecord",
    0,
    0,
    readRemoteLogSegmentMetadataRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RemoteLogSegmentMetadataRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRemoteLogSegmentMetadataRecord(
  message: RemoteLogSegmentMetadataRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "RemoteLogSegmentMetadataRecord",
    0,
    0,
    writeRemoteLogSegmentMetadataRecord,
    message,
    version,
  );
}

/** The codec of RemoteLogSegmentMetadataRecord, for registries and tracing. */
export const RemoteLogSegmentMetadataRecordCodec: MessageCodec<
  RemoteLogSegmentMetadataRecord,
  RemoteLogSegmentMetadataRecordInit
> = {
  name: "RemoteLogSegmentMetadataRecord",
  type: "metadata",
  module: "storage",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeRemoteLogSegmentMetadataRecord,
  encode: encodeRemoteLogSegmentMetadataRecord,
};

/** A struct in RemoteLogSegmentMetadataRecord, versions 0. */
export interface RemoteLogSegmentMetadataRecordTopicIdPartitionEntry {
  /**
   * The name of the topic that the data belongs to. A topic that is created again has the same name
   * but a different `id`.
   *
   * Type string, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json TopicIdPartitionEntry.Name
   */
  name: string;
  /**
   * The UUID of the topic (KIP-516), which keeps its remote data apart from that of an earlier
   * topic with the same name.
   *
   * Type uuid, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json TopicIdPartitionEntry.Id
   */
  id: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json TopicIdPartitionEntry.Partition
   */
  partition: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding RemoteLogSegmentMetadataRecordTopicIdPartitionEntry. Omitted fields get their default value.
 */
export interface RemoteLogSegmentMetadataRecordTopicIdPartitionEntryInit {
  /**
   * The name of the topic that the data belongs to. A topic that is created again has the same name
   * but a different `id`.
   *
   * Type string, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecordTopicIdPartitionEntry.name}.
   */
  name: string;
  /**
   * The UUID of the topic (KIP-516), which keeps its remote data apart from that of an earlier
   * topic with the same name.
   *
   * Type uuid, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecordTopicIdPartitionEntry.id}.
   */
  id: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecordTopicIdPartitionEntry.partition}.
   */
  partition: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in RemoteLogSegmentMetadataRecord, versions 0. */
export interface RemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntry {
  /**
   * The partition whose log the segment is part of. It determines which partition of
   * `__remote_log_metadata` holds this record.
   *
   * Type TopicIdPartitionEntry, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json RemoteLogSegmentIdEntry.TopicIdPartition
   */
  topicIdPartition: RemoteLogSegmentMetadataRecordTopicIdPartitionEntry;
  /**
   * A random UUID that the leader generates for each attempt to copy a segment, so that a retry
   * never overwrites an earlier copy.
   *
   * Type uuid, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json RemoteLogSegmentIdEntry.Id
   */
  id: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding RemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntry. Omitted fields get their default value.
 */
export interface RemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntryInit {
  /**
   * The partition whose log the segment is part of. It determines which partition of
   * `__remote_log_metadata` holds this record.
   *
   * Type TopicIdPartitionEntry, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntry.topicIdPartition}.
   */
  topicIdPartition: RemoteLogSegmentMetadataRecordTopicIdPartitionEntryInit;
  /**
   * A random UUID that the leader generates for each attempt to copy a segment, so that a retry
   * never overwrites an earlier copy.
   *
   * Type uuid, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntry.id}.
   */
  id: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in RemoteLogSegmentMetadataRecord, versions 0. */
export interface RemoteLogSegmentMetadataRecordSegmentLeaderEpochEntry {
  /**
   * An epoch of the partition's leader that covers some of the segment's offsets.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json SegmentLeaderEpochEntry.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Where this epoch begins within the segment. For an epoch that began in an earlier segment, it
   * is `startOffset`.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json SegmentLeaderEpochEntry.Offset
   */
  offset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding RemoteLogSegmentMetadataRecordSegmentLeaderEpochEntry. Omitted fields get their default value.
 */
export interface RemoteLogSegmentMetadataRecordSegmentLeaderEpochEntryInit {
  /**
   * An epoch of the partition's leader that covers some of the segment's offsets.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecordSegmentLeaderEpochEntry.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * Where this epoch begins within the segment. For an epoch that began in an earlier segment, it
   * is `startOffset`.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecordSegmentLeaderEpochEntry.offset}.
   */
  offset: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Describes a log segment that is being copied to tiered storage (KIP-405). With the default
 * metadata manager, the partition's leader writes it to `__remote_log_metadata` before the copy
 * starts. Later changes of state are RemoteLogSegmentMetadataUpdateRecords.
 *
 * A metadata record of type 0. Versions: 0. Flexible versions: 0+.
 */
export interface RemoteLogSegmentMetadataRecord {
  /**
   * Identifies this copy of the segment in remote storage. Later updates refer to the segment by
   * it.
   *
   * Type RemoteLogSegmentIdEntry, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json RemoteLogSegmentId
   */
  remoteLogSegmentId: RemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntry;
  /**
   * The segment's base offset, which is the lowest offset that it can contain.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json StartOffset
   */
  startOffset: bigint;
  /**
   * The last offset that the segment covers, inclusive. It is one less than the base offset of the
   * next segment.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json EndOffset
   */
  endOffset: bigint;
  /**
   * The node ID of the broker that copies the segment, which led the partition at that time.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json BrokerId
   */
  brokerId: number;
  /**
   * The largest record timestamp in the segment, in milliseconds since the Unix epoch. It is used
   * for `retention.ms` and to look up offsets by time.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json MaxTimestampMs
   */
  maxTimestampMs: bigint;
  /**
   * When the broker created this record, in milliseconds since the Unix epoch. It is unrelated to
   * the timestamps in the segment.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json EventTimestampMs
   */
  eventTimestampMs: bigint;
  /**
   * The leader epochs that the segment spans, with the offset at which each begins. A broker uses
   * them to check that the segment belongs to its log's history.
   *
   * Type []SegmentLeaderEpochEntry, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json SegmentLeaderEpochs
   */
  segmentLeaderEpochs: readonly RemoteLogSegmentMetadataRecordSegmentLeaderEpochEntry[];
  /**
   * The size of the segment's log file, without its indexes. It counts toward the topic's
   * `retention.bytes`.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json SegmentSizeInBytes
   */
  segmentSizeInBytes: number;
  /**
   * Opaque data from the remote storage plugin, or null. It is normally null here, because the
   * plugin returns it only when the copy finishes.
   *
   * Type bytes, versions 0+, nullable in 0+, default null.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json CustomMetadata
   */
  customMetadata: Uint8Array | null;
  /**
   * One of 0 (copy started), 1 (copy finished), 2 (deletion started) or 3 (deletion finished). A
   * new segment must be in state 0, and cannot be read until it reaches 1.
   *
   * Type int8, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json RemoteLogSegmentState
   */
  remoteLogSegmentState: number;
  /**
   * True if the segment has no index of aborted transactions, so that `read_committed` fetches need
   * not download one. It is false in older records, even if there is no index.
   *
   * Type bool, versions 0+, tag 0 in 0+.
   *
   * @generated from RemoteLogSegmentMetadataRecord.json TxnIndexEmpty
   */
  txnIndexEmpty: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Describes a log segment that is being copied to tiered storage (KIP-405). With the default
 * metadata manager, the partition's leader writes it to `__remote_log_metadata` before the copy
 * starts. Later changes of state are RemoteLogSegmentMetadataUpdateRecords.
 *
 * The input for encoding RemoteLogSegmentMetadataRecord. Omitted fields get their default value.
 */
export interface RemoteLogSegmentMetadataRecordInit {
  /**
   * Identifies this copy of the segment in remote storage. Later updates refer to the segment by
   * it.
   *
   * Type RemoteLogSegmentIdEntry, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecord.remoteLogSegmentId}.
   */
  remoteLogSegmentId: RemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntryInit;
  /**
   * The segment's base offset, which is the lowest offset that it can contain.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecord.startOffset}.
   */
  startOffset: bigint;
  /**
   * The last offset that the segment covers, inclusive. It is one less than the base offset of the
   * next segment.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecord.endOffset}.
   */
  endOffset: bigint;
  /**
   * The node ID of the broker that copies the segment, which led the partition at that time.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecord.brokerId}.
   */
  brokerId: number;
  /**
   * The largest record timestamp in the segment, in milliseconds since the Unix epoch. It is used
   * for `retention.ms` and to look up offsets by time.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecord.maxTimestampMs}.
   */
  maxTimestampMs: bigint;
  /**
   * When the broker created this record, in milliseconds since the Unix epoch. It is unrelated to
   * the timestamps in the segment.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecord.eventTimestampMs}.
   */
  eventTimestampMs: bigint;
  /**
   * The leader epochs that the segment spans, with the offset at which each begins. A broker uses
   * them to check that the segment belongs to its log's history.
   *
   * Type []SegmentLeaderEpochEntry, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecord.segmentLeaderEpochs}.
   */
  segmentLeaderEpochs: readonly RemoteLogSegmentMetadataRecordSegmentLeaderEpochEntryInit[];
  /**
   * The size of the segment's log file, without its indexes. It counts toward the topic's
   * `retention.bytes`.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecord.segmentSizeInBytes}.
   */
  segmentSizeInBytes: number;
  /**
   * Opaque data from the remote storage plugin, or null. It is normally null here, because the
   * plugin returns it only when the copy finishes.
   *
   * Type bytes, versions 0+, nullable in 0+, default null.
   * See {@linkcode RemoteLogSegmentMetadataRecord.customMetadata}.
   */
  customMetadata?: Uint8Array | null | undefined;
  /**
   * One of 0 (copy started), 1 (copy finished), 2 (deletion started) or 3 (deletion finished). A
   * new segment must be in state 0, and cannot be read until it reaches 1.
   *
   * Type int8, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecord.remoteLogSegmentState}.
   */
  remoteLogSegmentState: number;
  /**
   * True if the segment has no index of aborted transactions, so that `read_committed` fetches need
   * not download one. It is false in older records, even if there is no index.
   *
   * Type bool, versions 0+, tag 0 in 0+.
   * See {@linkcode RemoteLogSegmentMetadataRecord.txnIndexEmpty}.
   */
  txnIndexEmpty?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRemoteLogSegmentMetadataRecordTopicIdPartitionEntry(
  r: Reader,
  key: Key,
): RemoteLogSegmentMetadataRecordTopicIdPartitionEntry {
  r.down(key);
  const m: RemoteLogSegmentMetadataRecordTopicIdPartitionEntry = {
    name: readString(r, "name", COMPACT, decodeCachedText),
    id: readUuid(r, "id"),
    partition: readInt32(r, "partition"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readRemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntry(
  r: Reader,
  key: Key,
): RemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntry {
  r.down(key);
  const m: RemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntry = {
    topicIdPartition: readRemoteLogSegmentMetadataRecordTopicIdPartitionEntry(
      r,
      "topicIdPartition",
    ),
    id: readUuid(r, "id"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readRemoteLogSegmentMetadataRecordSegmentLeaderEpochEntryList(
  r: Reader,
  n: number,
): readonly RemoteLogSegmentMetadataRecordSegmentLeaderEpochEntry[] {
  const list = allocateList<RemoteLogSegmentMetadataRecordSegmentLeaderEpochEntry>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: RemoteLogSegmentMetadataRecordSegmentLeaderEpochEntry = {
      leaderEpoch: readInt32(r, "leaderEpoch"),
      offset: readInt64(r, "offset"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readRemoteLogSegmentMetadataRecordTag(
  r: Reader,
  m: RemoteLogSegmentMetadataRecord,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.txnIndexEmpty = readBool(r, "txnIndexEmpty");
      return true;
  }
  return false;
}

function readRemoteLogSegmentMetadataRecord(r: Reader): RemoteLogSegmentMetadataRecord {
  const m: RemoteLogSegmentMetadataRecord = {
    remoteLogSegmentId: readRemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntry(
      r,
      "remoteLogSegmentId",
    ),
    startOffset: readInt64(r, "startOffset"),
    endOffset: readInt64(r, "endOffset"),
    brokerId: readInt32(r, "brokerId"),
    maxTimestampMs: readInt64(r, "maxTimestampMs"),
    eventTimestampMs: readInt64(r, "eventTimestampMs"),
    segmentLeaderEpochs: readRemoteLogSegmentMetadataRecordSegmentLeaderEpochEntryList(
      r,
      readCount(r, "segmentLeaderEpochs", COMPACT, 13),
    ),
    segmentSizeInBytes: readInt32(r, "segmentSizeInBytes"),
    customMetadata: readNullableBytes(r, "customMetadata", COMPACT),
    remoteLogSegmentState: readInt8(r, "remoteLogSegmentState"),
    txnIndexEmpty: false,
  };
  readTags(r, m, readRemoteLogSegmentMetadataRecordTag);
  return m;
}

function writeRemoteLogSegmentMetadataRecordTopicIdPartitionEntry(
  w: Writer,
  key: Key,
  m: RemoteLogSegmentMetadataRecordTopicIdPartitionEntryInit,
): void {
  w.enterStruct(key, m);
  const { name, id, partition, unknownTaggedFields } = m;
  writeString(w, "name", name, COMPACT);
  let p = w.reserve(20);
  p = putUuid(w, p, "id", id);
  putInt32(w, p, "partition", partition);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeRemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntry(
  w: Writer,
  key: Key,
  m: RemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntryInit,
): void {
  w.enterStruct(key, m);
  const { topicIdPartition, id, unknownTaggedFields } = m;
  writeRemoteLogSegmentMetadataRecordTopicIdPartitionEntry(w, "topicIdPartition", topicIdPartition);
  writeUuid(w, "id", id);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeRemoteLogSegmentMetadataRecordSegmentLeaderEpochEntryList(
  w: Writer,
  list: readonly RemoteLogSegmentMetadataRecordSegmentLeaderEpochEntryInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { leaderEpoch, offset, unknownTaggedFields } = m;
    let p = w.reserve(12);
    p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    putInt64(w, p, "offset", offset);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeRemoteLogSegmentMetadataRecord(
  w: Writer,
  m: RemoteLogSegmentMetadataRecordInit,
): void {
  const {
    remoteLogSegmentId,
    startOffset,
    endOffset,
    brokerId,
    maxTimestampMs,
    eventTimestampMs,
    segmentLeaderEpochs,
    segmentSizeInBytes,
    customMetadata = null,
    remoteLogSegmentState,
    txnIndexEmpty = false,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.CustomMetadata !== undefined || raw.custom_metadata !== undefined) {
    checkSpelling(w, m, "customMetadata");
  }
  if (raw.TxnIndexEmpty !== undefined || raw.txn_index_empty !== undefined) {
    checkSpelling(w, m, "txnIndexEmpty");
  }
  writeRemoteLogSegmentMetadataRecordRemoteLogSegmentIdEntry(
    w,
    "remoteLogSegmentId",
    remoteLogSegmentId,
  );
  let p = w.reserve(36);
  p = putInt64(w, p, "startOffset", startOffset);
  p = putInt64(w, p, "endOffset", endOffset);
  p = putInt32(w, p, "brokerId", brokerId);
  p = putInt64(w, p, "maxTimestampMs", maxTimestampMs);
  putInt64(w, p, "eventTimestampMs", eventTimestampMs);
  writeRemoteLogSegmentMetadataRecordSegmentLeaderEpochEntryList(
    w,
    segmentLeaderEpochs,
    writeCount(w, "segmentLeaderEpochs", segmentLeaderEpochs, COMPACT),
  );
  writeInt32(w, "segmentSizeInBytes", segmentSizeInBytes);
  writeNullableBytes(w, "customMetadata", customMetadata, COMPACT);
  writeInt8(w, "remoteLogSegmentState", remoteLogSegmentState);
  const hasTxnIndexEmpty = txnIndexEmpty !== false;
  let unknown = writeTagCount(w, unknownTaggedFields, hasTxnIndexEmpty ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasTxnIndexEmpty) {
    const p = startTag(w, 0);
    writeBool(w, "txnIndexEmpty", txnIndexEmpty);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

const remoteLogSegmentMetadataRecordTopicIdPartitionEntryShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "id", type: "uuid", versions: [0, 32767] },
    { name: "partition", type: "int32", versions: [0, 32767] },
  ],
};

const remoteLogSegmentMetadataRecordRemoteLogSegmentIdEntryShape: StructShape = {
  fields: [
    {
      name: "topicIdPartition",
      type: "struct",
      versions: [0, 32767],
      struct: remoteLogSegmentMetadataRecordTopicIdPartitionEntryShape,
    },
    { name: "id", type: "uuid", versions: [0, 32767] },
  ],
};

const remoteLogSegmentMetadataRecordSegmentLeaderEpochEntryShape: StructShape = {
  fields: [
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
    { name: "offset", type: "int64", versions: [0, 32767] },
  ],
};

/** Describes RemoteLogSegmentMetadataRecord for `formatJson` and `parseJson`. */
export const remoteLogSegmentMetadataRecordShape: Shape<RemoteLogSegmentMetadataRecord> = {
  name: "RemoteLogSegmentMetadataRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "remoteLogSegmentId",
      type: "struct",
      versions: [0, 32767],
      struct: remoteLogSegmentMetadataRecordRemoteLogSegmentIdEntryShape,
    },
    { name: "startOffset", type: "int64", versions: [0, 32767] },
    { name: "endOffset", type: "int64", versions: [0, 32767] },
    { name: "brokerId", type: "int32", versions: [0, 32767] },
    { name: "maxTimestampMs", type: "int64", versions: [0, 32767] },
    { name: "eventTimestampMs", type: "int64", versions: [0, 32767] },
    {
      name: "segmentLeaderEpochs",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: remoteLogSegmentMetadataRecordSegmentLeaderEpochEntryShape,
    },
    { name: "segmentSizeInBytes", type: "int32", versions: [0, 32767] },
    {
      name: "customMetadata",
      type: "bytes",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "remoteLogSegmentState", type: "int8", versions: [0, 32767] },
    { name: "txnIndexEmpty", type: "bool", versions: [0, 32767], tagged: [0, 32767] },
  ],
};
