// Generated from schemas/storage/RemotePartitionDeleteMetadataRecord.json. Do not edit.

/**
 * The RemotePartitionDeleteMetadataRecord message, versions 0.
 *
 * Tracks the removal of all of a partition's data from tiered storage, in `__remote_log_metadata`
 * (KIP-405). The default metadata manager can store and apply it, but Kafka's brokers delete
 * segments one by one and do not write it.
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type Key,
  type MessageCodec,
  putInt32,
  putInt64,
  putInt8,
  putUuid,
  type Reader,
  readInt32,
  readInt64,
  readInt8,
  readString,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a RemotePartitionDeleteMetadataRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRemotePartitionDeleteMetadataRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RemotePartitionDeleteMetadataRecord {
  return runDecode(
    "RemotePartitionDeleteMetadataRecord",
    0,
    0,
    readRemotePartitionDeleteMetadataRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RemotePartitionDeleteMetadataRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRemotePartitionDeleteMetadataRecord(
  message: RemotePartitionDeleteMetadataRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "RemotePartitionDeleteMetadataRecord",
    0,
    0,
    writeRemotePartitionDeleteMetadataRecord,
    message,
    version,
  );
}

/** The codec of RemotePartitionDeleteMetadataRecord, for registries and tracing. */
export const RemotePartitionDeleteMetadataRecordCodec: MessageCodec<
  RemotePartitionDeleteMetadataRecord,
  RemotePartitionDeleteMetadataRecordInit
> = {
  name: "RemotePartitionDeleteMetadataRecord",
  type: "metadata",
  module: "storage",
  apiKey: 2,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeRemotePartitionDeleteMetadataRecord,
  encode: encodeRemotePartitionDeleteMetadataRecord,
};

/** A struct in RemotePartitionDeleteMetadataRecord, versions 0. */
export interface RemotePartitionDeleteMetadataRecordTopicIdPartitionEntry {
  /**
   * The name of the topic that the data belongs to. A topic that is created again has the same name
   * but a different `id`.
   *
   * Type string, versions 0+.
   *
   * @generated from RemotePartitionDeleteMetadataRecord.json TopicIdPartitionEntry.Name
   */
  name: string;
  /**
   * The UUID of the topic (KIP-516), which keeps its remote data apart from that of an earlier
   * topic with the same name.
   *
   * Type uuid, versions 0+.
   *
   * @generated from RemotePartitionDeleteMetadataRecord.json TopicIdPartitionEntry.Id
   */
  id: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemotePartitionDeleteMetadataRecord.json TopicIdPartitionEntry.Partition
   */
  partition: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding RemotePartitionDeleteMetadataRecordTopicIdPartitionEntry. Omitted fields get their default value.
 */
export interface RemotePartitionDeleteMetadataRecordTopicIdPartitionEntryInit {
  /**
   * The name of the topic that the data belongs to. A topic that is created again has the same name
   * but a different `id`.
   *
   * Type string, versions 0+.
   * See {@linkcode RemotePartitionDeleteMetadataRecordTopicIdPartitionEntry.name}.
   */
  name: string;
  /**
   * The UUID of the topic (KIP-516), which keeps its remote data apart from that of an earlier
   * topic with the same name.
   *
   * Type uuid, versions 0+.
   * See {@linkcode RemotePartitionDeleteMetadataRecordTopicIdPartitionEntry.id}.
   */
  id: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemotePartitionDeleteMetadataRecordTopicIdPartitionEntry.partition}.
   */
  partition: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Tracks the removal of all of a partition's data from tiered storage, in `__remote_log_metadata`
 * (KIP-405). The default metadata manager can store and apply it, but Kafka's brokers delete
 * segments one by one and do not write it.
 *
 * A metadata record of type 2. Versions: 0. Flexible versions: 0+.
 */
export interface RemotePartitionDeleteMetadataRecord {
  /**
   * The partition whose remote segments are all to be deleted.
   *
   * Type TopicIdPartitionEntry, versions 0+.
   *
   * @generated from RemotePartitionDeleteMetadataRecord.json TopicIdPartition
   */
  topicIdPartition: RemotePartitionDeleteMetadataRecordTopicIdPartitionEntry;
  /**
   * The ID of the node that moved the deletion to this state.
   *
   * Type int32, versions 0+.
   *
   * @generated from RemotePartitionDeleteMetadataRecord.json BrokerId
   */
  brokerId: number;
  /**
   * When the deletion reached this state, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   *
   * @generated from RemotePartitionDeleteMetadataRecord.json EventTimestampMs
   */
  eventTimestampMs: bigint;
  /**
   * 0 if the partition is marked for deletion, 1 if deletion of its segments has started, or 2 if
   * it has finished.
   *
   * Type int8, versions 0+.
   *
   * @generated from RemotePartitionDeleteMetadataRecord.json RemotePartitionDeleteState
   */
  remotePartitionDeleteState: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Tracks the removal of all of a partition's data from tiered storage, in `__remote_log_metadata`
 * (KIP-405). The default metadata manager can store and apply it, but Kafka's brokers delete
 * segments one by one and do not write it.
 *
 * The input for encoding RemotePartitionDeleteMetadataRecord. Omitted fields get their default value.
 */
export interface RemotePartitionDeleteMetadataRecordInit {
  /**
   * The partition whose remote segments are all to be deleted.
   *
   * Type TopicIdPartitionEntry, versions 0+.
   * See {@linkcode RemotePartitionDeleteMetadataRecord.topicIdPartition}.
   */
  topicIdPartition: RemotePartitionDeleteMetadataRecordTopicIdPartitionEntryInit;
  /**
   * The ID of the node that moved the deletion to this state.
   *
   * Type int32, versions 0+.
   * See {@linkcode RemotePartitionDeleteMetadataRecord.brokerId}.
   */
  brokerId: number;
  /**
   * When the deletion reached this state, in milliseconds since the Unix epoch.
   *
   * Type int64, versions 0+.
   * See {@linkcode RemotePartitionDeleteMetadataRecord.eventTimestampMs}.
   */
  eventTimestampMs: bigint;
  /**
   * 0 if the partition is marked for deletion, 1 if deletion of its segments has started, or 2 if
   * it has finished.
   *
   * Type int8, versions 0+.
   * See {@linkcode RemotePartitionDeleteMetadataRecord.remotePartitionDeleteState}.
   */
  remotePartitionDeleteState: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRemotePartitionDeleteMetadataRecordTopicIdPartitionEntry(
  r: Reader,
  key: Key,
): RemotePartitionDeleteMetadataRecordTopicIdPartitionEntry {
  r.down(key);
  const m: RemotePartitionDeleteMetadataRecordTopicIdPartitionEntry = {
    name: readString(r, "name", COMPACT, decodeCachedText),
    id: readUuid(r, "id"),
    partition: readInt32(r, "partition"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readRemotePartitionDeleteMetadataRecord(r: Reader): RemotePartitionDeleteMetadataRecord {
  const m: RemotePartitionDeleteMetadataRecord = {
    topicIdPartition: readRemotePartitionDeleteMetadataRecordTopicIdPartitionEntry(
      r,
      "topicIdPartition",
    ),
    brokerId: readInt32(r, "brokerId"),
    eventTimestampMs: readInt64(r, "eventTimestampMs"),
    remotePartitionDeleteState: readInt8(r, "remotePartitionDeleteState"),
  };
  readTags(r, m);
  return m;
}

function writeRemotePartitionDeleteMetadataRecordTopicIdPartitionEntry(
  w: Writer,
  key: Key,
  m: RemotePartitionDeleteMetadataRecordTopicIdPartitionEntryInit,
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

function writeRemotePartitionDeleteMetadataRecord(
  w: Writer,
  m: RemotePartitionDeleteMetadataRecordInit,
): void {
  const {
    topicIdPartition,
    brokerId,
    eventTimestampMs,
    remotePartitionDeleteState,
    unknownTaggedFields,
  } = m;
  writeRemotePartitionDeleteMetadataRecordTopicIdPartitionEntry(
    w,
    "topicIdPartition",
    topicIdPartition,
  );
  let p = w.reserve(13);
  p = putInt32(w, p, "brokerId", brokerId);
  p = putInt64(w, p, "eventTimestampMs", eventTimestampMs);
  putInt8(w, p, "remotePartitionDeleteState", remotePartitionDeleteState);
  writeUnknownTags(w, unknownTaggedFields);
}

const remotePartitionDeleteMetadataRecordTopicIdPartitionEntryShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "id", type: "uuid", versions: [0, 32767] },
    { name: "partition", type: "int32", versions: [0, 32767] },
  ],
};

/** Describes RemotePartitionDeleteMetadataRecord for `formatJson` and `parseJson`. */
export const remotePartitionDeleteMetadataRecordShape: Shape<
  RemotePartitionDeleteMetadataRecord
> = {
  name: "RemotePartitionDeleteMetadataRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "topicIdPartition",
      type: "struct",
      versions: [0, 32767],
      struct: remotePartitionDeleteMetadataRecordTopicIdPartitionEntryShape,
    },
    { name: "brokerId", type: "int32", versions: [0, 32767] },
    { name: "eventTimestampMs", type: "int64", versions: [0, 32767] },
    { name: "remotePartitionDeleteState", type: "int8", versions: [0, 32767] },
  ],
};
