// Generated from schemas/clients/ControlRecordTypeSchema.json. Do not edit.

/**
 * The ControlRecordTypeSchema message, versions 0.
 *
 * The key of a record in a control batch, where it follows an int16 version. It determines how to
 * decode the record's value. Brokers and KRaft controllers write control records, and consumers
 * do not return them to the application.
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
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  writeInt16,
  type Writer,
} from "../wire/mod.ts";

/**
 * Decodes a ControlRecordTypeSchema.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeControlRecordTypeSchema(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ControlRecordTypeSchema {
  return runDecode(
    "ControlRecordTypeSchema",
    0,
    0,
    readControlRecordTypeSchema,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ControlRecordTypeSchema into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeControlRecordTypeSchema(
  message: ControlRecordTypeSchemaInit,
  version: number,
): Bytes {
  return runEncode("ControlRecordTypeSchema", 0, 0, writeControlRecordTypeSchema, message, version);
}

/** The codec of ControlRecordTypeSchema, for registries and tracing. */
export const ControlRecordTypeSchemaCodec: MessageCodec<
  ControlRecordTypeSchema,
  ControlRecordTypeSchemaInit
> = {
  name: "ControlRecordTypeSchema",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeControlRecordTypeSchema,
  encode: encodeControlRecordTypeSchema,
};

/**
 * The key of a record in a control batch, where it follows an int16 version. It determines how to
 * decode the record's value. Brokers and KRaft controllers write control records, and consumers
 * do not return them to the application.
 *
 * A message without an API key. Versions: 0. Flexible versions: none.
 */
export interface ControlRecordTypeSchema {
  /**
   * 0 aborts and 1 commits a transaction, with an EndTxnMarker as the value. KRaft uses 2 for
   * LeaderChangeMessage, 3 for SnapshotHeaderRecord, 4 for SnapshotFooterRecord, 5 for
   * KRaftVersionRecord and 6 for VotersRecord.
   *
   * Type int16, versions 0+.
   *
   * @generated from ControlRecordTypeSchema.json Type
   */
  type: number;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a record in a control batch, where it follows an int16 version. It determines how to
 * decode the record's value. Brokers and KRaft controllers write control records, and consumers
 * do not return them to the application.
 *
 * The input for encoding ControlRecordTypeSchema. Omitted fields get their default value.
 */
export interface ControlRecordTypeSchemaInit {
  /**
   * 0 aborts and 1 commits a transaction, with an EndTxnMarker as the value. KRaft uses 2 for
   * LeaderChangeMessage, 3 for SnapshotHeaderRecord, 4 for SnapshotFooterRecord, 5 for
   * KRaftVersionRecord and 6 for VotersRecord.
   *
   * Type int16, versions 0+.
   * See {@linkcode ControlRecordTypeSchema.type}.
   */
  type: number;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readControlRecordTypeSchema(r: Reader): ControlRecordTypeSchema {
  const m: ControlRecordTypeSchema = {
    type: readInt16(r, "type"),
  };
  return m;
}

function writeControlRecordTypeSchema(w: Writer, m: ControlRecordTypeSchemaInit): void {
  const { type, unknownTaggedFields } = m;
  writeInt16(w, "type", type);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ControlRecordTypeSchema for `formatJson` and `parseJson`. */
export const controlRecordTypeSchemaShape: Shape<ControlRecordTypeSchema> = {
  name: "ControlRecordTypeSchema",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "type", type: "int16", versions: [0, 32767] },
  ],
};
