// Generated from schemas/metadata/NoOpRecord.json. Do not edit.

/**
 * The NoOpRecord message, versions 0.
 *
 * A record in the KRaft metadata log that changes nothing (KIP-835). The active controller writes
 * one every `metadata.max.idle.interval.ms`, so that the log keeps advancing and each node's
 * metadata lag can be measured.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a NoOpRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeNoOpRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): NoOpRecord {
  return runDecode("NoOpRecord", 0, 0, readNoOpRecord, body, version, options);
}

/**
 * Encodes a NoOpRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeNoOpRecord(message: NoOpRecordInit, version: number): Bytes {
  return runEncode("NoOpRecord", 0, 0, writeNoOpRecord, message, version);
}

/** The codec of NoOpRecord, for registries and tracing. */
export const NoOpRecordCodec: MessageCodec<NoOpRecord, NoOpRecordInit> = {
  name: "NoOpRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 20,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeNoOpRecord,
  encode: encodeNoOpRecord,
};

/**
 * A record in the KRaft metadata log that changes nothing (KIP-835). The active controller writes
 * one every `metadata.max.idle.interval.ms`, so that the log keeps advancing and each node's
 * metadata lag can be measured.
 *
 * A metadata record of type 20. Versions: 0. Flexible versions: 0+.
 */
export interface NoOpRecord {
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that changes nothing (KIP-835). The active controller writes
 * one every `metadata.max.idle.interval.ms`, so that the log keeps advancing and each node's
 * metadata lag can be measured.
 *
 * The input for encoding NoOpRecord. Omitted fields get their default value.
 */
export interface NoOpRecordInit {
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readNoOpRecord(r: Reader): NoOpRecord {
  const m: NoOpRecord = {
  };
  readTags(r, m);
  return m;
}

function writeNoOpRecord(w: Writer, m: NoOpRecordInit): void {
  const { unknownTaggedFields } = m;
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes NoOpRecord for `formatJson` and `parseJson`. */
export const noOpRecordShape: Shape<NoOpRecord> = {
  name: "NoOpRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
  ],
};
