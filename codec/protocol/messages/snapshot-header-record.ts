// Generated from schemas/clients/SnapshotHeaderRecord.json. Do not edit.

/**
 * The SnapshotHeaderRecord message, versions 0.
 *
 * The control record that begins a KRaft snapshot, which is a `.checkpoint` file in the metadata
 * log's directory (KIP-630). Each broker and controller writes snapshots of the cluster metadata,
 * so that it can delete older log segments.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt64,
  type Reader,
  readInt16,
  readInt64,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a SnapshotHeaderRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeSnapshotHeaderRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): SnapshotHeaderRecord {
  return runDecode("SnapshotHeaderRecord", 0, 0, readSnapshotHeaderRecord, body, version, options);
}

/**
 * Encodes a SnapshotHeaderRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeSnapshotHeaderRecord(
  message: SnapshotHeaderRecordInit,
  version: number,
): Bytes {
  return runEncode("SnapshotHeaderRecord", 0, 0, writeSnapshotHeaderRecord, message, version);
}

/** The codec of SnapshotHeaderRecord, for registries and tracing. */
export const SnapshotHeaderRecordCodec: MessageCodec<
  SnapshotHeaderRecord,
  SnapshotHeaderRecordInit
> = {
  name: "SnapshotHeaderRecord",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeSnapshotHeaderRecord,
  encode: encodeSnapshotHeaderRecord,
};

/**
 * The control record that begins a KRaft snapshot, which is a `.checkpoint` file in the metadata
 * log's directory (KIP-630). Each broker and controller writes snapshots of the cluster metadata,
 * so that it can delete older log segments.
 *
 * A message without an API key. Versions: 0. Flexible versions: 0+.
 */
export interface SnapshotHeaderRecord {
  /**
   * The version of this record's schema. It comes first, so that a reader can determine how to
   * decode the remaining fields.
   *
   * Type int16, versions 0+.
   *
   * @generated from SnapshotHeaderRecord.json Version
   */
  version: number;
  /**
   * When the last log record that the snapshot covers was appended, in milliseconds since the Unix
   * epoch. The snapshot's end offset and epoch are in its file name.
   *
   * Type int64, versions 0+.
   *
   * @generated from SnapshotHeaderRecord.json LastContainedLogTimestamp
   */
  lastContainedLogTimestamp: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The control record that begins a KRaft snapshot, which is a `.checkpoint` file in the metadata
 * log's directory (KIP-630). Each broker and controller writes snapshots of the cluster metadata,
 * so that it can delete older log segments.
 *
 * The input for encoding SnapshotHeaderRecord. Omitted fields get their default value.
 */
export interface SnapshotHeaderRecordInit {
  /**
   * The version of this record's schema. It comes first, so that a reader can determine how to
   * decode the remaining fields.
   *
   * Type int16, versions 0+.
   * See {@linkcode SnapshotHeaderRecord.version}.
   */
  version: number;
  /**
   * When the last log record that the snapshot covers was appended, in milliseconds since the Unix
   * epoch. The snapshot's end offset and epoch are in its file name.
   *
   * Type int64, versions 0+.
   * See {@linkcode SnapshotHeaderRecord.lastContainedLogTimestamp}.
   */
  lastContainedLogTimestamp: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readSnapshotHeaderRecord(r: Reader): SnapshotHeaderRecord {
  const m: SnapshotHeaderRecord = {
    version: readInt16(r, "version"),
    lastContainedLogTimestamp: readInt64(r, "lastContainedLogTimestamp"),
  };
  readTags(r, m);
  return m;
}

function writeSnapshotHeaderRecord(w: Writer, m: SnapshotHeaderRecordInit): void {
  const { version: version_, lastContainedLogTimestamp, unknownTaggedFields } = m;
  let p = w.reserve(10);
  p = putInt16(w, p, "version", version_);
  putInt64(w, p, "lastContainedLogTimestamp", lastContainedLogTimestamp);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes SnapshotHeaderRecord for `formatJson` and `parseJson`. */
export const snapshotHeaderRecordShape: Shape<SnapshotHeaderRecord> = {
  name: "SnapshotHeaderRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "version", type: "int16", versions: [0, 32767] },
    { name: "lastContainedLogTimestamp", type: "int64", versions: [0, 32767] },
  ],
};
