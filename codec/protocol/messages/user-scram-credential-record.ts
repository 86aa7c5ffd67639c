// Generated from schemas/metadata/UserScramCredentialRecord.json. Do not edit.

/**
 * The UserScramCredentialRecord message, versions 0.
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  readBytes,
  type Reader,
  readInt32,
  readInt8,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeBytes,
  writeInt32,
  writeInt8,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an UserScramCredentialRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUserScramCredentialRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UserScramCredentialRecord {
  return runDecode(
    "UserScramCredentialRecord",
    0,
    0,
    readUserScramCredentialRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UserScramCredentialRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUserScramCredentialRecord(
  message: UserScramCredentialRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "UserScramCredentialRecord",
    0,
    0,
    writeUserScramCredentialRecord,
    message,
    version,
  );
}

/** The codec of UserScramCredentialRecord, for registries, `encodeInto` and tracing. */
export const UserScramCredentialRecordCodec: MessageCodec<
  UserScramCredentialRecord,
  UserScramCredentialRecordInit
> = {
  name: "UserScramCredentialRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 11,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUserScramCredentialRecord,
  encode: encodeUserScramCredentialRecord,
  write: writeUserScramCredentialRecord,
};

/** A metadata record of type 11. Versions: 0. Flexible versions: 0+. */
export interface UserScramCredentialRecord {
  /**
   * Type string, versions 0+.
   *
   * @generated from UserScramCredentialRecord.json Name
   */
  name: string;
  /**
   * Type int8, versions 0+.
   *
   * @generated from UserScramCredentialRecord.json Mechanism
   */
  mechanism: number;
  /**
   * Type bytes, versions 0+, secret.
   *
   * @generated from UserScramCredentialRecord.json Salt
   */
  salt: Uint8Array;
  /**
   * Type bytes, versions 0+, secret.
   *
   * @generated from UserScramCredentialRecord.json StoredKey
   */
  storedKey: Uint8Array;
  /**
   * Type bytes, versions 0+, secret.
   *
   * @generated from UserScramCredentialRecord.json ServerKey
   */
  serverKey: Uint8Array;
  /**
   * Type int32, versions 0+.
   *
   * @generated from UserScramCredentialRecord.json Iterations
   */
  iterations: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding UserScramCredentialRecord. Omitted fields get their default value.
 */
export interface UserScramCredentialRecordInit {
  /** See {@linkcode UserScramCredentialRecord.name}. */
  name: string;
  /** See {@linkcode UserScramCredentialRecord.mechanism}. */
  mechanism: number;
  /** See {@linkcode UserScramCredentialRecord.salt}. */
  salt: Uint8Array;
  /** See {@linkcode UserScramCredentialRecord.storedKey}. */
  storedKey: Uint8Array;
  /** See {@linkcode UserScramCredentialRecord.serverKey}. */
  serverKey: Uint8Array;
  /** See {@linkcode UserScramCredentialRecord.iterations}. */
  iterations: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUserScramCredentialRecord(r: Reader): UserScramCredentialRecord {
  const m: UserScramCredentialRecord = {
    name: readString(r, "name", COMPACT),
    mechanism: readInt8(r, "mechanism"),
    salt: readBytes(r, "salt", COMPACT),
    storedKey: readBytes(r, "storedKey", COMPACT),
    serverKey: readBytes(r, "serverKey", COMPACT),
    iterations: readInt32(r, "iterations"),
  };
  readTags(r, m);
  return m;
}

function writeUserScramCredentialRecord(w: Writer, m: UserScramCredentialRecordInit): void {
  const { name, mechanism, salt, storedKey, serverKey, iterations, unknownTaggedFields } = m;
  writeString(w, "name", name, COMPACT);
  writeInt8(w, "mechanism", mechanism);
  writeBytes(w, "salt", salt, COMPACT);
  writeBytes(w, "storedKey", storedKey, COMPACT);
  writeBytes(w, "serverKey", serverKey, COMPACT);
  writeInt32(w, "iterations", iterations);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes UserScramCredentialRecord for `formatJson` and `parseJson`. */
export const userScramCredentialRecordShape: Shape = {
  name: "UserScramCredentialRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "mechanism", type: "int8", versions: [0, 32767] },
    { name: "salt", type: "bytes", versions: [0, 32767] },
    { name: "storedKey", type: "bytes", versions: [0, 32767] },
    { name: "serverKey", type: "bytes", versions: [0, 32767] },
    { name: "iterations", type: "int32", versions: [0, 32767] },
  ],
};
