// Generated from schemas/metadata/RemoveDelegationTokenRecord.json. Do not edit.

/**
 * The RemoveDelegationTokenRecord message, versions 0.
 *
 * A record in the KRaft metadata log that deletes a delegation token. The active controller
 * writes it when ExpireDelegationToken expires a token immediately, and when its periodic check
 * finds an expired token.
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
 * Decodes a RemoveDelegationTokenRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRemoveDelegationTokenRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RemoveDelegationTokenRecord {
  return runDecode(
    "RemoveDelegationTokenRecord",
    0,
    0,
    readRemoveDelegationTokenRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RemoveDelegationTokenRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRemoveDelegationTokenRecord(
  message: RemoveDelegationTokenRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "RemoveDelegationTokenRecord",
    0,
    0,
    writeRemoveDelegationTokenRecord,
    message,
    version,
  );
}

/** The codec of RemoveDelegationTokenRecord, for registries and tracing. */
export const RemoveDelegationTokenRecordCodec: MessageCodec<
  RemoveDelegationTokenRecord,
  RemoveDelegationTokenRecordInit
> = {
  name: "RemoveDelegationTokenRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 26,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeRemoveDelegationTokenRecord,
  encode: encodeRemoveDelegationTokenRecord,
};

/**
 * A record in the KRaft metadata log that deletes a delegation token. The active controller
 * writes it when ExpireDelegationToken expires a token immediately, and when its periodic check
 * finds an expired token.
 *
 * A metadata record of type 26. Versions: 0. Flexible versions: 0+.
 */
export interface RemoveDelegationTokenRecord {
  /**
   * The `tokenId` of the DelegationTokenRecord that created the token. Clients can no longer
   * authenticate with it.
   *
   * Type string, versions 0+.
   *
   * @generated from RemoveDelegationTokenRecord.json TokenId
   */
  tokenId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that deletes a delegation token. The active controller
 * writes it when ExpireDelegationToken expires a token immediately, and when its periodic check
 * finds an expired token.
 *
 * The input for encoding RemoveDelegationTokenRecord. Omitted fields get their default value.
 */
export interface RemoveDelegationTokenRecordInit {
  /**
   * The `tokenId` of the DelegationTokenRecord that created the token. Clients can no longer
   * authenticate with it.
   *
   * Type string, versions 0+.
   * See {@linkcode RemoveDelegationTokenRecord.tokenId}.
   */
  tokenId: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRemoveDelegationTokenRecord(r: Reader): RemoveDelegationTokenRecord {
  const m: RemoveDelegationTokenRecord = {
    tokenId: readString(r, "tokenId", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeRemoveDelegationTokenRecord(w: Writer, m: RemoveDelegationTokenRecordInit): void {
  const { tokenId, unknownTaggedFields } = m;
  writeString(w, "tokenId", tokenId, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes RemoveDelegationTokenRecord for `formatJson` and `parseJson`. */
export const removeDelegationTokenRecordShape: Shape<RemoveDelegationTokenRecord> = {
  name: "RemoveDelegationTokenRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "tokenId", type: "string", versions: [0, 32767] },
  ],
};
