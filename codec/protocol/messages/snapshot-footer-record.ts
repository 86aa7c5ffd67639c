// Generated from schemas/clients/SnapshotFooterRecord.json. Do not edit.

/**
 * The SnapshotFooterRecord message, versions 0.
 *
 * The control record that ends a KRaft snapshot, which is a `.checkpoint` file in the metadata
 * log's directory (KIP-630). It is written after all the data, so it shows that the snapshot is
 * complete.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt16,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeInt16,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a SnapshotFooterRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeSnapshotFooterRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): SnapshotFooterRecord {
  return runDecode("SnapshotFooterRecord", 0, 0, readSnapshotFooterRecord, body, version, options);
}

/**
 * Encodes a SnapshotFooterRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeSnapshotFooterRecord(
  message: SnapshotFooterRecordInit,
  version: number,
): Bytes {
  return runEncode("SnapshotFooterRecord", 0, 0, writeSnapshotFooterRecord, message, version);
}

/** The codec of SnapshotFooterRecord, for registries and tracing. */
export const SnapshotFooterRecordCodec: MessageCodec<
  SnapshotFooterRecord,
  SnapshotFooterRecordInit
> = {
  name: "SnapshotFooterRecord",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeSnapshotFooterRecord,
  encode: encodeSnapshotFooterRecord,
};

/**
 * The control record that ends a KRaft snapshot, which is a `.checkpoint` file in the metadata
 * log's directory (KIP-630). It is written after all the data, so it shows that the snapshot is
 * complete.
 *
 * A message without an API key. Versions: 0. Flexible versions: 0+.
 */
export interface SnapshotFooterRecord {
  /**
   * The version of this record's schema. Only 0 exists, and it has no other fields.
   *
   * Type int16, versions 0+.
   *
   * @generated from SnapshotFooterRecord.json Version
   */
  version: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The control record that ends a KRaft snapshot, which is a `.checkpoint` file in the metadata
 * log's directory (KIP-630). It is written after all the data, so it shows that the snapshot is
 * complete.
 *
 * The input for encoding SnapshotFooterRecord. Omitted fields get their default value.
 */
export interface SnapshotFooterRecordInit {
  /**
   * The version of this record's schema. Only 0 exists, and it has no other fields.
   *
   * Type int16, versions 0+.
   * See {@linkcode SnapshotFooterRecord.version}.
   */
  version: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readSnapshotFooterRecord(r: Reader): SnapshotFooterRecord {
  const m: SnapshotFooterRecord = {
    version: readInt16(r, "version"),
  };
  readTags(r, m);
  return m;
}

function writeSnapshotFooterRecord(w: Writer, m: SnapshotFooterRecordInit): void {
  const { version: version_, unknownTaggedFields } = m;
  writeInt16(w, "version", version_);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes SnapshotFooterRecord for `formatJson` and `parseJson`. */
export const snapshotFooterRecordShape: Shape<SnapshotFooterRecord> = {
  name: "SnapshotFooterRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "version", type: "int16", versions: [0, 32767] },
  ],
};
