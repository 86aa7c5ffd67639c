// Generated from schemas/metadata/EndTransactionRecord.json. Do not edit.

/**
 * The EndTransactionRecord message, versions 0.
 *
 * A record in the KRaft metadata log that commits every record since the last
 * BeginTransactionRecord, so that they take effect together (KIP-868). It is unrelated to
 * producer transactions.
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
 * Decodes an EndTransactionRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeEndTransactionRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): EndTransactionRecord {
  return runDecode("EndTransactionRecord", 0, 0, readEndTransactionRecord, body, version, options);
}

/**
 * Encodes an EndTransactionRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeEndTransactionRecord(
  message: EndTransactionRecordInit,
  version: number,
): Bytes {
  return runEncode("EndTransactionRecord", 0, 0, writeEndTransactionRecord, message, version);
}

/** The codec of EndTransactionRecord, for registries and tracing. */
export const EndTransactionRecordCodec: MessageCodec<
  EndTransactionRecord,
  EndTransactionRecordInit
> = {
  name: "EndTransactionRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 24,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeEndTransactionRecord,
  encode: encodeEndTransactionRecord,
};

/**
 * A record in the KRaft metadata log that commits every record since the last
 * BeginTransactionRecord, so that they take effect together (KIP-868). It is unrelated to
 * producer transactions.
 *
 * A metadata record of type 24. Versions: 0. Flexible versions: 0+.
 */
export interface EndTransactionRecord {
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that commits every record since the last
 * BeginTransactionRecord, so that they take effect together (KIP-868). It is unrelated to
 * producer transactions.
 *
 * The input for encoding EndTransactionRecord. Omitted fields get their default value.
 */
export interface EndTransactionRecordInit {
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readEndTransactionRecord(r: Reader): EndTransactionRecord {
  const m: EndTransactionRecord = {
  };
  readTags(r, m);
  return m;
}

function writeEndTransactionRecord(w: Writer, m: EndTransactionRecordInit): void {
  const { unknownTaggedFields } = m;
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes EndTransactionRecord for `formatJson` and `parseJson`. */
export const endTransactionRecordShape: Shape<EndTransactionRecord> = {
  name: "EndTransactionRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
  ],
};
