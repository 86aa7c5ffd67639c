// Generated from schemas/storage/RemoteLogSegmentMetadataUpdateRecord.json. Do not edit.

/**
 * The RemoteLogSegmentMetadataUpdateRecord message, versions 0.
 *
 * Moves a segment in tiered storage to a new state (KIP-405). With the default metadata manager,
 * the partition's leader writes it to `__remote_log_metadata` when a copy finishes, and before
 * and after it deletes the segment.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type Key,
  type MessageCodec,
  putInt32,
  putInt64,
  putUuid,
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
  type StructShape,
  type TaggedField,
  writeInt8,
  writeNullableBytes,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a RemoteLogSegmentMetadataUpdateRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRemoteLogSegmentMetadataUpdateRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RemoteLogSegmentMetadataUpdateRecord {
  return runDecode(
    "RemoteLogSegmentMetadataUpdateRecord",
    0,
    0,
    readRemoteLogSegmentMetadataUpdateRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RemoteLogSegmentMetadataUpdateRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRemoteLogSegmentMetadataUpdateRecord(
  message: RemoteLogSegmentMetadataUpdateRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "RemoteLogSegmentMetadataUpdateRecord",
    0,
    0,
    writeRemoteLogSegmentMetadataUpdateRecord,
    message,
    version,
  );
}

/** The codec of RemoteLogSegmentMetadataUpdateRecord, for registries and tracing. */
export const RemoteLogSegmentMetadataUpdateRecordCodec: MessageCodec<
  RemoteLogSegmentMetadataUpdateRecord,
  RemoteLogSegmentMetadataUpdateRecordInit
> = {
  name: "RemoteLogSegmentMetadataUpdateRecord",
  type: "metadata",
  module: "storage",
  apiKey: 1,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeRemoteLogSegmentMetadataUpdateRecord,
  encode: encodeRemoteLogSegmentMetadataUpdateRecord,
};

/** A struct in RemoteLogSegmentMetadataUpdateRecord, versions 0. */
export interface RemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry {
  /**
   * The name of the topic that the data belongs to. A topic that is created again has the same name
   * but a different `id`.
   *
   * Type string, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataUpdateRecord.json TopicIdPartitionEntry.Name
   */
  name: string;
  /**
   * The UUID of the topic (KIP-516), which keeps its remote data apart from that of an earlier
   * topic with the same name.
   *
   * Type uuid, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataUpdateRecord.json TopicIdPartitionEntry.Id
   */
  id: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataUpdateRecord.json TopicIdPartitionEntry.Partition
   */
  partition: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding RemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry. Omitted fields get their default value.
 */
export interface RemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntryInit {
  /**
   * The name of the topic that the data belongs to. A topic that is created again has the same name
   * but a different `id`.
   *
   * Type string, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry.name}.
   */
  name: string;
  /**
   * The UUID of the topic (KIP-516), which keeps its remote data apart from that of an earlier
   * topic with the same name.
   *
   * Type uuid, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry.id}.
   */
  id: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry.partition}.
   */
  partition: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in RemoteLogSegmentMetadataUpdateRecord, versions 0. */
export interface RemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntry {
  /**
   * The partition whose log the segment is part of. It determines which partition of
   * `__remote_log_metadata` holds this record.
   *
   * Type TopicIdPartitionEntry, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataUpdateRecord.json RemoteLogSegmentIdEntry.TopicIdPartition
   */
  topicIdPartition: RemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry;
  /**
   * A random UUID that the leader generates for each attempt to copy a segment, so that a retry
   * never overwrites an earlier copy.
   *
   * Type uuid, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataUpdateRecord.json RemoteLogSegmentIdEntry.Id
   */
  id: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding RemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntry. Omitted fields get their default value.
 */
export interface RemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntryInit {
  /**
   * The partition whose log the segment is part of. It determines which partition of
   * `__remote_log_metadata` holds this record.
   *
   * Type TopicIdPartitionEntry, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntry.topicIdPartition}.
   */
  topicIdPartition: RemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntryInit;
  /**
   * A random UUID that the leader generates for each attempt to copy a segment, so that a retry
   * never overwrites an earlier copy.
   *
   * Type uuid, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntry.id}.
   */
  id: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Moves a segment in tiered storage to a new state (KIP-405). With the default metadata manager,
 * the partition's leader writes it to `__remote_log_metadata` when a copy finishes, and before
 * and after it deletes the segment.
 *
 * A metadata record of type 1. Versions: 0. Flexible versions: 0+.
 */
export interface RemoteLogSegmentMetadataUpdateRecord {
  /**
   * The segment to update, exactly as in the RemoteLogSegmentMetadataRecord that added it.
   *
   * Type RemoteLogSegmentIdEntry, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataUpdateRecord.json RemoteLogSegmentId
   */
  remoteLogSegmentId: RemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntry;
  /**
   * The node ID of the broker that made this change. It need not be the one that copied the
   * segment.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataUpdateRecord.json BrokerId
   */
  brokerId: number;
  /**
   * When the broker made this change, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataUpdateRecord.json EventTimestampMs
   */
  eventTimestampMs: bigint;
  /**
   * Opaque data that the remote storage plugin returned for the copy, or null. It replaces the
   * earlier value, and `remote.log.metadata.custom.metadata.max.bytes` limits its size.
   *
   * Type bytes, versions 0+, nullable in 0+, default null.
   *
   * @generated from RemoteLogSegmentMetadataUpdateRecord.json CustomMetadata
   */
  customMetadata: Uint8Array | null;
  /**
   * The new state: 1 when the copy has finished and can be read, 2 when deletion has started, or 3
   * when it has finished.
   *
   * Type int8, versions 0+.
   *
   * @generated from RemoteLogSegmentMetadataUpdateRecord.json RemoteLogSegmentState
   */
  remoteLogSegmentState: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Moves a segment in tiered storage to a new state (KIP-405). With the default metadata manager,
 * the partition's leader writes it to `__remote_log_metadata` when a copy finishes, and before
 * and after it deletes the segment.
 *
 * The input for encoding RemoteLogSegmentMetadataUpdateRecord. Omitted fields get their default value.
 */
export interface RemoteLogSegmentMetadataUpdateRecordInit {
  /**
   * The segment to update, exactly as in the RemoteLogSegmentMetadataRecord that added it.
   *
   * Type RemoteLogSegmentIdEntry, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataUpdateRecord.remoteLogSegmentId}.
   */
  remoteLogSegmentId: RemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntryInit;
  /**
   * The node ID of the broker that made this change. It need not be the one that copied the
   * segment.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataUpdateRecord.brokerId}.
   */
  brokerId: number;
  /**
   * When the broker made this change, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataUpdateRecord.eventTimestampMs}.
   */
  eventTimestampMs: bigint;
  /**
   * Opaque data that the remote storage plugin returned for the copy, or null. It replaces the
   * earlier value, and `remote.log.metadata.custom.metadata.max.bytes` limits its size.
   *
   * Type bytes, versions 0+, nullable in 0+, default null.
   * See {@linkcode RemoteLogSegmentMetadataUpdateRecord.customMetadata}.
   */
  customMetadata?: Uint8Array | null | undefined;
  /**
   * The new state: 1 when the copy has finished and can be read, 2 when deletion has started, or 3
   * when it has finished.
   *
   * Type int8, versions 0+.
   * See {@linkcode RemoteLogSegmentMetadataUpdateRecord.remoteLogSegmentState}.
   */
  remoteLogSegmentState: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry(
  r: Reader,
  key: Key,
): RemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry {
  r.down(key);
  const m: RemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry = {
    name: readString(r, "name", COMPACT, decodeCachedText),
    id: readUuid(r, "id"),
    partition: readInt32(r, "partition"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readRemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntry(
  r: Reader,
  key: Key,
): RemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntry {
  r.down(key);
  const m: RemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntry = {
    topicIdPartition: readRemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry(
      r,
      "topicIdPartition",
    ),
    id: readUuid(r, "id"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readRemoteLogSegmentMetadataUpdateRecord(r: Reader): RemoteLogSegmentMetadataUpdateRecord {
  const m: RemoteLogSegmentMetadataUpdateRecord = {
    remoteLogSegmentId: readRemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntry(
      r,
      "remoteLogSegmentId",
    ),
    brokerId: readInt32(r, "brokerId"),
    eventTimestampMs: readInt64(r, "eventTimestampMs"),
    customMetadata: readNullableBytes(r, "customMetadata", COMPACT),
    remoteLogSegmentState: readInt8(r, "remoteLogSegmentState"),
  };
  readTags(r, m);
  return m;
}

function writeRemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry(
  w: Writer,
  key: Key,
  m: RemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntryInit,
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

function writeRemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntry(
  w: Writer,
  key: Key,
  m: RemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntryInit,
): void {
  w.enterStruct(key, m);
  const { topicIdPartition, id, unknownTaggedFields } = m;
  writeRemoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntry(
    w,
    "topicIdPartition",
    topicIdPartition,
  );
  writeUuid(w, "id", id);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeRemoteLogSegmentMetadataUpdateRecord(
  w: Writer,
  m: RemoteLogSegmentMetadataUpdateRecordInit,
): void {
  const {
    remoteLogSegmentId,
    brokerId,
    eventTimestampMs,
    customMetadata = null,
    remoteLogSegmentState,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.CustomMetadata !== undefined || raw.custom_metadata !== undefined) {
    checkSpelling(w, m, "customMetadata");
  }
  writeRemoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntry(
    w,
    "remoteLogSegmentId",
    remoteLogSegmentId,
  );
  let p = w.reserve(12);
  p = putInt32(w, p, "brokerId", brokerId);
  putInt64(w, p, "eventTimestampMs", eventTimestampMs);
  writeNullableBytes(w, "customMetadata", customMetadata, COMPACT);
  writeInt8(w, "remoteLogSegmentState", remoteLogSegmentState);
  writeUnknownTags(w, unknownTaggedFields);
}

const remoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntryShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "id", type: "uuid", versions: [0, 32767] },
    { name: "partition", type: "int32", versions: [0, 32767] },
  ],
};

const remoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntryShape: StructShape = {
  fields: [
    {
      name: "topicIdPartition",
      type: "struct",
      versions: [0, 32767],
      struct: remoteLogSegmentMetadataUpdateRecordTopicIdPartitionEntryShape,
    },
    { name: "id", type: "uuid", versions: [0, 32767] },
  ],
};

/** Describes RemoteLogSegmentMetadataUpdateRecord for `formatJson` and `parseJson`. */
export const remoteLogSegmentMetadataUpdateRecordShape: Shape<
  RemoteLogSegmentMetadataUpdateRecord
> = {
  name: "RemoteLogSegmentMetadataUpdateRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "remoteLogSegmentId",
      type: "struct",
      versions: [0, 32767],
      struct: remoteLogSegmentMetadataUpdateRecordRemoteLogSegmentIdEntryShape,
    },
    { name: "brokerId", type: "int32", versions: [0, 32767] },
    { name: "eventTimestampMs", type: "int64", versions: [0, 32767] },
    {
      name: "customMetadata",
      type: "bytes",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "remoteLogSegmentState", type: "int8", versions: [0, 32767] },
  ],
};
