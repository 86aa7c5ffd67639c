// Generated from schemas/storage/RemoteLogSegmentMetadataSnapshotRecord.json. Do not edit.

/**
 * The RemoteLogSegmentMetadataSnapshotRecord message, versions 0.
 *
 * The metadata of one segment in tiered storage, with all its updates applied and without its
 * topic and partition (KIP-405). It was designed for a broker's local snapshot files of
 * `__remote_log_metadata`, which current brokers do not write.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  endTag,
  type InvalidText,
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
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a RemoteLogSegmentMetadataSnapshotRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRemoteLogSegmentMetadataSnapshotRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RemoteLogSegmentMetadataSnapshotRecord {
  return runDecode(
    "RemoteLogSegmentMetadataSnapshotRecord",
    0,
    0,
    readRemoteLogSegmentMetadataSnapshotRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RemoteLogSegmentMetadataSnapshotRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRemoteLogSegmentMetadataSnapshotRecord(
  message: RemoteLogSegmentMetadataSnapshotRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "RemoteLogSegmentMetadataSnapshotRecord",
    0,
    0,
    writeRemoteLogSegmentMetadataSnapshotRecord,
    message,
    version,
  );
}

/** The codec of RemoteLogSegmentMetadataSnapshotRecord, for registries and tracing. */
export const RemoteLogSegmentMetadataSnapshotRecordCodec: MessageCodec<
  RemoteLogSegmentMetadataSnapshotRecord,
  RemoteLogSegmentMetadataSnapshotRecordInit
> = {
  name: "RemoteLogSegmentMetadataSnapshotRecord",
  type: "metadata",
  module: "storage",
  apiKey: 3,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeRemoteLogSegmentMetadataSnapshotRecord,
  encode: encodeRemoteLogSegmentMetadataSnapshotRecord,
};

/** A struct in RemoteLogSegmentMetadataSnapshotRecord, versions 0. */
export interface RemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntry {
  /**
   * An epoch of the partition's leader that covers some of the segment's offsets.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json SegmentLeaderEpochEntry.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Where this epoch begins within the segment. For an epoch that began in an earlier segment, it
   * is `startOffset`.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json SegmentLeaderEpochEntry.Offset
   */
  offset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding RemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntry. Omitted fields get their default value.
 */
export interface RemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntryInit {
  /**
   * An epoch of the partition's leader that covers some of the segment's offsets.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntry.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * Where this epoch begins within the segment. For an epoch that began in an earlier segment, it
   * is `startOffset`.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntry.offset}.
   */
  offset: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The metadata of one segment in tiered storage, with all its updates applied and without its
 * topic and partition (KIP-405). It was designed for a broker's local snapshot files of
 * `__remote_log_metadata`, which current brokers do not write.
 *
 * A metadata record of type 3. Versions: 0. Flexible versions: 0+.
 */
export interface RemoteLogSegmentMetadataSnapshotRecord {
  /**
   * The random UUID of this copy of the segment, as in `remoteLogSegmentId` of its
   * RemoteLogSegmentMetadataRecord.
   *
   * Type uuid, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json SegmentId
   */
  segmentId: string;
  /**
   * The segment's base offset, which is the lowest offset that it can contain.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json StartOffset
   */
  startOffset: bigint;
  /**
   * The last offset that the segment covers, inclusive. It is one less than the base offset of the
   * next segment.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json EndOffset
   */
  endOffset: bigint;
  /**
   * The node ID of the broker that made the latest change to the segment's state.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json BrokerId
   */
  brokerId: number;
  /**
   * The largest record timestamp in the segment, in milliseconds since the Unix epoch. It is used
   * for `retention.ms` and to look up offsets by time.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json MaxTimestampMs
   */
  maxTimestampMs: bigint;
  /**
   * When the segment's state last changed, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json EventTimestampMs
   */
  eventTimestampMs: bigint;
  /**
   * The leader epochs that the segment spans, with the offset at which each begins. A broker uses
   * them to check that the segment belongs to its log's history.
   *
   * Type []SegmentLeaderEpochEntry, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json SegmentLeaderEpochs
   */
  segmentLeaderEpochs: readonly RemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntry[];
  /**
   * The size of the segment's log file, without its indexes. It counts toward the topic's
   * `retention.bytes`.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json SegmentSizeInBytes
   */
  segmentSizeInBytes: number;
  /**
   * Opaque data that the remote storage plugin returned when it copied the segment, such as a
   * location, or null if it returned none.
   *
   * Type bytes, versions 0+, nullable in 0+, default null.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json CustomMetadata
   */
  customMetadata: Uint8Array | null;
  /**
   * The segment's state at the time of the snapshot: 0 (copy started), 1 (copy finished), 2
   * (deletion started) or 3 (deletion finished).
   *
   * Type int8, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json RemoteLogSegmentState
   */
  remoteLogSegmentState: number;
  /**
   * True if the segment has no index of aborted transactions, so that `read_committed` fetches need
   * not download one. It is false in older records, even if there is no index.
   *
   * Type bool, versions 0+, tag 0 in 0+.
   *
   * @generated from RemoteLogSegmentMetadataSnapshotRecord.json TxnIndexEmpty
   */
  txnIndexEmpty: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The metadata of one segment in tiered storage, with all its updates applied and without its
 * topic and partition (KIP-405). It was designed for a broker's local snapshot files of
 * `__remote_log_metadata`, which current brokers do not write.
 *
 * The input for encoding RemoteLogSegmentMetadataSnapshotRecord. Omitted fields get their default value.
 */
export interface RemoteLogSegmentMetadataSnapshotRecordInit {
  /**
   * The random UUID of this copy of the segment, as in `remoteLogSegmentId` of its
   * RemoteLogSegmentMetadataRecord.
   *
   * Type uuid, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecord.segmentId}.
   */
  segmentId: string;
  /**
   * The segment's base offset, which is the lowest offset that it can contain.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecord.startOffset}.
   */
  startOffset: bigint;
  /**
   * The last offset that the segment covers, inclusive. It is one less than the base offset of the
   * next segment.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecord.endOffset}.
   */
  endOffset: bigint;
  /**
   * The node ID of the broker that made the latest change to the segment's state.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecord.brokerId}.
   */
  brokerId: number;
  /**
   * The largest record timestamp in the segment, in milliseconds since the Unix epoch. It is used
   * for `retention.ms` and to look up offsets by time.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecord.maxTimestampMs}.
   */
  maxTimestampMs: bigint;
  /**
   * When the segment's state last changed, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecord.eventTimestampMs}.
   */
  eventTimestampMs: bigint;
  /**
   * The leader epochs that the segment spans, with the offset at which each begins. A broker uses
   * them to check that the segment belongs to its log's history.
   *
   * Type []SegmentLeaderEpochEntry, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecord.segmentLeaderEpochs}.
   */
  segmentLeaderEpochs: readonly RemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntryInit[];
  /**
   * The size of the segment's log file, without its indexes. It counts toward the topic's
   * `retention.bytes`.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecord.segmentSizeInBytes}.
   */
  segmentSizeInBytes: number;
  /**
   * Opaque data that the remote storage plugin returned when it copied the segment, such as a
   * location, or null if it returned none.
   *
   * Type bytes, versions 0+, nullable in 0+, default null.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecord.customMetadata}.
   */
  customMetadata?: Uint8Array | null | undefined;
  /**
   * The segment's state at the time of the snapshot: 0 (copy started), 1 (copy finished), 2
   * (deletion started) or 3 (deletion finished).
   *
   * Type int8, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecord.remoteLogSegmentState}.
   */
  remoteLogSegmentState: number;
  /**
   * True if the segment has no index of aborted transactions, so that `read_committed` fetches need
   * not download one. It is false in older records, even if there is no index.
   *
   * Type bool, versions 0+, tag 0 in 0+.
   * See {@linkcode RemoteLogSegmentMetadataSnapshotRecord.txnIndexEmpty}.
   */
  txnIndexEmpty?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntryList(
  r: Reader,
  n: number,
): readonly RemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntry[] {
  const list = allocateList<RemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntry>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: RemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntry = {
      leaderEpoch: readInt32(r, "leaderEpoch"),
      offset: readInt64(r, "offset"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readRemoteLogSegmentMetadataSnapshotRecordTag(
  r: Reader,
  m: RemoteLogSegmentMetadataSnapshotRecord,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.txnIndexEmpty = readBool(r, "txnIndexEmpty");
      return true;
  }
  return false;
}

function readRemoteLogSegmentMetadataSnapshotRecord(
  r: Reader,
): RemoteLogSegmentMetadataSnapshotRecord {
  const m: RemoteLogSegmentMetadataSnapshotRecord = {
    segmentId: readUuid(r, "segmentId"),
    startOffset: readInt64(r, "startOffset"),
    endOffset: readInt64(r, "endOffset"),
    brokerId: readInt32(r, "brokerId"),
    maxTimestampMs: readInt64(r, "maxTimestampMs"),
    eventTimestampMs: readInt64(r, "eventTimestampMs"),
    segmentLeaderEpochs: readRemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntryList(
      r,
      readCount(r, "segmentLeaderEpochs", COMPACT, 13),
    ),
    segmentSizeInBytes: readInt32(r, "segmentSizeInBytes"),
    customMetadata: readNullableBytes(r, "customMetadata", COMPACT),
    remoteLogSegmentState: readInt8(r, "remoteLogSegmentState"),
    txnIndexEmpty: false,
  };
  readTags(r, m, readRemoteLogSegmentMetadataSnapshotRecordTag);
  return m;
}

function writeRemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntryList(
  w: Writer,
  list: readonly RemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntryInit[] | null,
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

function writeRemoteLogSegmentMetadataSnapshotRecord(
  w: Writer,
  m: RemoteLogSegmentMetadataSnapshotRecordInit,
): void {
  const {
    segmentId,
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
  let p = w.reserve(52);
  p = putUuid(w, p, "segmentId", segmentId);
  p = putInt64(w, p, "startOffset", startOffset);
  p = putInt64(w, p, "endOffset", endOffset);
  p = putInt32(w, p, "brokerId", brokerId);
  p = putInt64(w, p, "maxTimestampMs", maxTimestampMs);
  putInt64(w, p, "eventTimestampMs", eventTimestampMs);
  writeRemoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntryList(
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

const remoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntryShape: StructShape = {
  fields: [
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
    { name: "offset", type: "int64", versions: [0, 32767] },
  ],
};

/** Describes RemoteLogSegmentMetadataSnapshotRecord for `formatJson` and `parseJson`. */
export const remoteLogSegmentMetadataSnapshotRecordShape: Shape<
  RemoteLogSegmentMetadataSnapshotRecord
> = {
  name: "RemoteLogSegmentMetadataSnapshotRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "segmentId", type: "uuid", versions: [0, 32767] },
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
      struct: remoteLogSegmentMetadataSnapshotRecordSegmentLeaderEpochEntryShape,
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
