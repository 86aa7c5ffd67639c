// Generated from schemas/metadata/UserScramCredentialRecord.json. Do not edit.

/**
 * The UserScramCredentialRecord message, versions 0.
 *
 * A record in the KRaft metadata log that creates or replaces a user's SCRAM credential for one
 * mechanism. It comes from AlterUserScramCredentials (KIP-554) or from `kafka-storage.sh format
 * --add-scram` (KIP-900). It holds keys derived as in RFC 5802, and not the password.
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

/** The codec of UserScramCredentialRecord, for registries and tracing. */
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
};

/**
 * A record in the KRaft metadata log that creates or replaces a user's SCRAM credential for one
 * mechanism. It comes from AlterUserScramCredentials (KIP-554) or from `kafka-storage.sh format
 * --add-scram` (KIP-900). It holds keys derived as in RFC 5802, and not the password.
 *
 * A metadata record of type 11. Versions: 0. Flexible versions: 0+.
 */
export interface UserScramCredentialRecord {
  /**
   * The user name that the client sends when it authenticates, without a `User:` prefix.
   *
   * Type string, versions 0+.
   *
   * @generated from UserScramCredentialRecord.json Name
   */
  name: string;
  /**
   * 1 for SCRAM-SHA-256 or 2 for SCRAM-SHA-512. A user can have one credential for each.
   *
   * Type int8, versions 0+.
   *
   * @generated from UserScramCredentialRecord.json Mechanism
   */
  mechanism: number;
  /**
   * The random bytes that were hashed with the password. The server sends them to the client during
   * authentication.
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from UserScramCredentialRecord.json Salt
   */
  salt: Uint8Array;
  /**
   * The hash of the client key, which is derived from the salted password. The server verifies the
   * client's proof against it.
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from UserScramCredentialRecord.json StoredKey
   */
  storedKey: Uint8Array;
  /**
   * The key, derived from the salted password, with which the server signs its final message to
   * prove that it has the credential.
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from UserScramCredentialRecord.json ServerKey
   */
  serverKey: Uint8Array;
  /**
   * How many rounds of PBKDF2 turn the password into the salted password. Kafka accepts 4096 to
   * 16384.
   *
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
 * A record in the KRaft metadata log that creates or replaces a user's SCRAM credential for one
 * mechanism. It comes from AlterUserScramCredentials (KIP-554) or from `kafka-storage.sh format
 * --add-scram` (KIP-900). It holds keys derived as in RFC 5802, and not the password.
 *
 * The input for encoding UserScramCredentialRecord. Omitted fields get their default value.
 */
export interface UserScramCredentialRecordInit {
  /**
   * The user name that the client sends when it authenticates, without a `User:` prefix.
   *
   * Type string, versions 0+.
   * See {@linkcode UserScramCredentialRecord.name}.
   */
  name: string;
  /**
   * 1 for SCRAM-SHA-256 or 2 for SCRAM-SHA-512. A user can have one credential for each.
   *
   * Type int8, versions 0+.
   * See {@linkcode UserScramCredentialRecord.mechanism}.
   */
  mechanism: number;
  /**
   * The random bytes that were hashed with the password. The server sends them to the client during
   * authentication.
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode UserScramCredentialRecord.salt}.
   */
  salt: Uint8Array;
  /**
   * The hash of the client key, which is derived from the salted password. The server verifies the
   * client's proof against it.
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode UserScramCredentialRecord.storedKey}.
   */
  storedKey: Uint8Array;
  /**
   * The key, derived from the salted password, with which the server signs its final message to
   * prove that it has the credential.
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode UserScramCredentialRecord.serverKey}.
   */
  serverKey: Uint8Array;
  /**
   * How many rounds of PBKDF2 turn the password into the salted password. Kafka accepts 4096 to
   * 16384.
   *
   * Type int32, versions 0+.
   * See {@linkcode UserScramCredentialRecord.iterations}.
   */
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
export const userScramCredentialRecordShape: Shape<UserScramCredentialRecord> = {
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
