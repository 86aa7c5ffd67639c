// Generated from schemas/metadata/BeginTransactionRecord.json. Do not edit.

/**
 * The BeginTransactionRecord message, versions 0.
 *
 * A record in the KRaft metadata log that starts a group of records that must take effect
 * together but may span several batches (KIP-868). Nodes publish none of them until the
 * EndTransactionRecord. Metadata transactions cannot be nested, and are unrelated to producer
 * transactions.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  endTag,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readNullableString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type TaggedField,
  writeNullableString,
  type Writer,
  writeTagCount,
  writeTagsBefore,
} from "../wire/mod.ts";

/**
 * Decodes a BeginTransactionRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeBeginTransactionRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): BeginTransactionRecord {
  return runDecode(
    "BeginTransactionRecord",
    0,
    0,
    readBeginTransactionRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a BeginTransactionRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeBeginTransactionRecord(
  message: BeginTransactionRecordInit,
  version: number,
): Bytes {
  return runEncode("BeginTransactionRecord", 0, 0, writeBeginTransactionRecord, message, version);
}

/** The codec of BeginTransactionRecord, for registries and tracing. */
export const BeginTransactionRecordCodec: MessageCodec<
  BeginTransactionRecord,
  BeginTransactionRecordInit
> = {
  name: "BeginTransactionRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 23,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeBeginTransactionRecord,
  encode: encodeBeginTransactionRecord,
};

/**
 * A record in the KRaft metadata log that starts a group of records that must take effect
 * together but may span several batches (KIP-868). Nodes publish none of them until the
 * EndTransactionRecord. Metadata transactions cannot be nested, and are unrelated to producer
 * transactions.
 *
 * A metadata record of type 23. Versions: 0. Flexible versions: 0+.
 */
export interface BeginTransactionRecord {
  /**
   * A label for people who read the log, such as `Bootstrap records`, or null. It has no effect.
   *
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null.
   *
   * @generated from BeginTransactionRecord.json Name
   */
  name: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that starts a group of records that must take effect
 * together but may span several batches (KIP-868). Nodes publish none of them until the
 * EndTransactionRecord. Metadata transactions cannot be nested, and are unrelated to producer
 * transactions.
 *
 * The input for encoding BeginTransactionRecord. Omitted fields get their default value.
 */
export interface BeginTransactionRecordInit {
  /**
   * A label for people who read the log, such as `Bootstrap records`, or null. It has no effect.
   *
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null.
   * See {@linkcode BeginTransactionRecord.name}.
   */
  name?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readBeginTransactionRecordTag(r: Reader, m: BeginTransactionRecord, tag: number): boolean {
  switch (tag) {
    case 0:
      m.name = readNullableString(r, "name", COMPACT);
      return true;
  }
  return false;
}

function readBeginTransactionRecord(r: Reader): BeginTransactionRecord {
  const m: BeginTransactionRecord = {
    name: null,
  };
  readTags(r, m, readBeginTransactionRecordTag);
  return m;
}

function writeBeginTransactionRecord(w: Writer, m: BeginTransactionRecordInit): void {
  const { name = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Name !== undefined) checkSpelling(w, m, "name");
  const hasName = name !== null;
  let unknown = writeTagCount(w, unknownTaggedFields, hasName ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasName) {
    const p = startTag(w, 0);
    writeNullableString(w, "name", name, COMPACT);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/** Describes BeginTransactionRecord for `formatJson` and `parseJson`. */
export const beginTransactionRecordShape: Shape<BeginTransactionRecord> = {
  name: "BeginTransactionRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "name",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
    },
  ],
};
