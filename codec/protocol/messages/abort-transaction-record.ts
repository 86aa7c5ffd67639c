// Generated from schemas/metadata/AbortTransactionRecord.json. Do not edit.

/**
 * The AbortTransactionRecord message, versions 0.
 *
 * A record in the KRaft metadata log that discards every record since the last
 * BeginTransactionRecord (KIP-868). A newly active controller writes it if its predecessor left a
 * metadata transaction open. It is unrelated to producer transactions.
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
 * Decodes an AbortTransactionRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAbortTransactionRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AbortTransactionRecord {
  return runDecode(
    "AbortTransactionRecord",
    0,
    0,
    readAbortTransactionRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AbortTransactionRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAbortTransactionRecord(
  message: AbortTransactionRecordInit,
  version: number,
): Bytes {
  return runEncode("AbortTransactionRecord", 0, 0, writeAbortTransactionRecord, message, version);
}

/** The codec of AbortTransactionRecord, for registries and tracing. */
export const AbortTransactionRecordCodec: MessageCodec<
  AbortTransactionRecord,
  AbortTransactionRecordInit
> = {
  name: "AbortTransactionRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 25,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeAbortTransactionRecord,
  encode: encodeAbortTransactionRecord,
};

/**
 * A record in the KRaft metadata log that discards every record since the last
 * BeginTransactionRecord (KIP-868). A newly active controller writes it if its predecessor left a
 * metadata transaction open. It is unrelated to producer transactions.
 *
 * A metadata record of type 25. Versions: 0. Flexible versions: 0+.
 */
export interface AbortTransactionRecord {
  /**
   * Text for people who read the log, such as `Controller failover`, or null. It has no effect.
   *
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null.
   *
   * @generated from AbortTransactionRecord.json Reason
   */
  reason: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that discards every record since the last
 * BeginTransactionRecord (KIP-868). A newly active controller writes it if its predecessor left a
 * metadata transaction open. It is unrelated to producer transactions.
 *
 * The input for encoding AbortTransactionRecord. Omitted fields get their default value.
 */
export interface AbortTransactionRecordInit {
  /**
   * Text for people who read the log, such as `Controller failover`, or null. It has no effect.
   *
   * Type string, versions 0+, nullable in 0+, tag 0 in 0+, default null.
   * See {@linkcode AbortTransactionRecord.reason}.
   */
  reason?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAbortTransactionRecordTag(r: Reader, m: AbortTransactionRecord, tag: number): boolean {
  switch (tag) {
    case 0:
      m.reason = readNullableString(r, "reason", COMPACT);
      return true;
  }
  return false;
}

function readAbortTransactionRecord(r: Reader): AbortTransactionRecord {
  const m: AbortTransactionRecord = {
    reason: null,
  };
  readTags(r, m, readAbortTransactionRecordTag);
  return m;
}

function writeAbortTransactionRecord(w: Writer, m: AbortTransactionRecordInit): void {
  const { reason = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Reason !== undefined) checkSpelling(w, m, "reason");
  const hasReason = reason !== null;
  let unknown = writeTagCount(w, unknownTaggedFields, hasReason ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasReason) {
    const p = startTag(w, 0);
    writeNullableString(w, "reason", reason, COMPACT);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/** Describes AbortTransactionRecord for `formatJson` and `parseJson`. */
export const abortTransactionRecordShape: Shape<AbortTransactionRecord> = {
  name: "AbortTransactionRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "reason",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
    },
  ],
};
