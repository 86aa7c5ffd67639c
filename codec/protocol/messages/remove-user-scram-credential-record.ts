// Generated from schemas/metadata/RemoveUserScramCredentialRecord.json. Do not edit.

/**
 * The RemoveUserScramCredentialRecord message, versions 0.
 *
 * A record in the KRaft metadata log that deletes one SCRAM credential. The active controller
 * writes it for a deletion in AlterUserScramCredentials (KIP-554).
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt8,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeInt8,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a RemoveUserScramCredentialRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRemoveUserScramCredentialRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RemoveUserScramCredentialRecord {
  return runDecode(
    "RemoveUserScramCredentialRecord",
    0,
    0,
    readRemoveUserScramCredentialRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RemoveUserScramCredentialRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRemoveUserScramCredentialRecord(
  message: RemoveUserScramCredentialRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "RemoveUserScramCredentialRecord",
    0,
    0,
    writeRemoveUserScramCredentialRecord,
    message,
    version,
  );
}

/** The codec of RemoveUserScramCredentialRecord, for registries and tracing. */
export const RemoveUserScramCredentialRecordCodec: MessageCodec<
  RemoveUserScramCredentialRecord,
  RemoveUserScramCredentialRecordInit
> = {
  name: "RemoveUserScramCredentialRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 22,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeRemoveUserScramCredentialRecord,
  encode: encodeRemoveUserScramCredentialRecord,
};

/**
 * A record in the KRaft metadata log that deletes one SCRAM credential. The active controller
 * writes it for a deletion in AlterUserScramCredentials (KIP-554).
 *
 * A metadata record of type 22. Versions: 0. Flexible versions: 0+.
 */
export interface RemoveUserScramCredentialRecord {
  /**
   * The user whose credential is deleted, without a `User:` prefix.
   *
   * Type string, versions 0+.
   *
   * @generated from RemoveUserScramCredentialRecord.json Name
   */
  name: string;
  /**
   * Which credential to delete: 1 for SCRAM-SHA-256 or 2 for SCRAM-SHA-512. The user's credential
   * for the other mechanism remains.
   *
   * Type int8, versions 0+.
   *
   * @generated from RemoveUserScramCredentialRecord.json Mechanism
   */
  mechanism: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that deletes one SCRAM credential. The active controller
 * writes it for a deletion in AlterUserScramCredentials (KIP-554).
 *
 * The input for encoding RemoveUserScramCredentialRecord. Omitted fields get their default value.
 */
export interface RemoveUserScramCredentialRecordInit {
  /**
   * The user whose credential is deleted, without a `User:` prefix.
   *
   * Type string, versions 0+.
   * See {@linkcode RemoveUserScramCredentialRecord.name}.
   */
  name: string;
  /**
   * Which credential to delete: 1 for SCRAM-SHA-256 or 2 for SCRAM-SHA-512. The user's credential
   * for the other mechanism remains.
   *
   * Type int8, versions 0+.
   * See {@linkcode RemoveUserScramCredentialRecord.mechanism}.
   */
  mechanism: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRemoveUserScramCredentialRecord(r: Reader): RemoveUserScramCredentialRecord {
  const m: RemoveUserScramCredentialRecord = {
    name: readString(r, "name", COMPACT),
    mechanism: readInt8(r, "mechanism"),
  };
  readTags(r, m);
  return m;
}

function writeRemoveUserScramCredentialRecord(
  w: Writer,
  m: RemoveUserScramCredentialRecordInit,
): void {
  const { name, mechanism, unknownTaggedFields } = m;
  writeString(w, "name", name, COMPACT);
  writeInt8(w, "mechanism", mechanism);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes RemoveUserScramCredentialRecord for `formatJson` and `parseJson`. */
export const removeUserScramCredentialRecordShape: Shape<RemoveUserScramCredentialRecord> = {
  name: "RemoveUserScramCredentialRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "mechanism", type: "int8", versions: [0, 32767] },
  ],
};
