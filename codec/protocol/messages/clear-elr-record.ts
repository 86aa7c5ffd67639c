// Generated from schemas/metadata/ClearElrRecord.json. Do not edit.

/**
 * The ClearElrRecord message, versions 0.
 *
 * A record in the KRaft metadata log that empties the eligible leader replicas and last known ELR
 * of many partitions at once (KIP-966). The active controller writes it when
 * `min.insync.replicas` changes, because those replicas may then no longer have all committed
 * records.
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ClearElrRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeClearElrRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ClearElrRecord {
  return runDecode("ClearElrRecord", 0, 0, readClearElrRecord, body, version, options);
}

/**
 * Encodes a ClearElrRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeClearElrRecord(message: ClearElrRecordInit, version: number): Bytes {
  return runEncode("ClearElrRecord", 0, 0, writeClearElrRecord, message, version);
}

/** The codec of ClearElrRecord, for registries and tracing. */
export const ClearElrRecordCodec: MessageCodec<ClearElrRecord, ClearElrRecordInit> = {
  name: "ClearElrRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 28,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeClearElrRecord,
  encode: encodeClearElrRecord,
};

/**
 * A record in the KRaft metadata log that empties the eligible leader replicas and last known ELR
 * of many partitions at once (KIP-966). The active controller writes it when
 * `min.insync.replicas` changes, because those replicas may then no longer have all committed
 * records.
 *
 * A metadata record of type 28. Versions: 0. Flexible versions: 0+.
 */
export interface ClearElrRecord {
  /**
   * The topic whose eligible leader replicas are cleared. An empty string clears those of all
   * topics, which happens when the cluster-wide `min.insync.replicas` changes.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ClearElrRecord.json TopicName
   */
  topicName: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that empties the eligible leader replicas and last known ELR
 * of many partitions at once (KIP-966). The active controller writes it when
 * `min.insync.replicas` changes, because those replicas may then no longer have all committed
 * records.
 *
 * The input for encoding ClearElrRecord. Omitted fields get their default value.
 */
export interface ClearElrRecordInit {
  /**
   * The topic whose eligible leader replicas are cleared. An empty string clears those of all
   * topics, which happens when the cluster-wide `min.insync.replicas` changes.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode ClearElrRecord.topicName}.
   */
  topicName: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readClearElrRecord(r: Reader): ClearElrRecord {
  const m: ClearElrRecord = {
    topicName: readString(r, "topicName", COMPACT, decodeCachedText),
  };
  readTags(r, m);
  return m;
}

function writeClearElrRecord(w: Writer, m: ClearElrRecordInit): void {
  const { topicName, unknownTaggedFields } = m;
  writeString(w, "topicName", topicName, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes ClearElrRecord for `formatJson` and `parseJson`. */
export const clearElrRecordShape: Shape<ClearElrRecord> = {
  name: "ClearElrRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
  ],
};
