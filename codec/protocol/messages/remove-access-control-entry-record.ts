// Generated from schemas/metadata/RemoveAccessControlEntryRecord.json. Do not edit.

/**
 * The RemoveAccessControlEntryRecord message, versions 0.
 *
 * A record in the KRaft metadata log that deletes one ACL (KIP-801). For DeleteAcls, the active
 * controller writes one for each ACL that matches a filter.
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
  readUuid,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  type Writer,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a RemoveAccessControlEntryRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRemoveAccessControlEntryRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RemoveAccessControlEntryRecord {
  return runDecode(
    "RemoveAccessControlEntryRecord",
    0,
    0,
    readRemoveAccessControlEntryRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RemoveAccessControlEntryRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRemoveAccessControlEntryRecord(
  message: RemoveAccessControlEntryRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "RemoveAccessControlEntryRecord",
    0,
    0,
    writeRemoveAccessControlEntryRecord,
    message,
    version,
  );
}

/** The codec of RemoveAccessControlEntryRecord, for registries and tracing. */
export const RemoveAccessControlEntryRecordCodec: MessageCodec<
  RemoveAccessControlEntryRecord,
  RemoveAccessControlEntryRecordInit
> = {
  name: "RemoveAccessControlEntryRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 19,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeRemoveAccessControlEntryRecord,
  encode: encodeRemoveAccessControlEntryRecord,
};

/**
 * A record in the KRaft metadata log that deletes one ACL (KIP-801). For DeleteAcls, the active
 * controller writes one for each ACL that matches a filter.
 *
 * A metadata record of type 19. Versions: 0. Flexible versions: 0+.
 */
export interface RemoveAccessControlEntryRecord {
  /**
   * The `id` of the AccessControlEntryRecord that created the ACL, which must still exist.
   *
   * Type uuid, versions 0+.
   *
   * @generated from RemoveAccessControlEntryRecord.json Id
   */
  id: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that deletes one ACL (KIP-801). For DeleteAcls, the active
 * controller writes one for each ACL that matches a filter.
 *
 * The input for encoding RemoveAccessControlEntryRecord. Omitted fields get their default value.
 */
export interface RemoveAccessControlEntryRecordInit {
  /**
   * The `id` of the AccessControlEntryRecord that created the ACL, which must still exist.
   *
   * Type uuid, versions 0+.
   * See {@linkcode RemoveAccessControlEntryRecord.id}.
   */
  id: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRemoveAccessControlEntryRecord(r: Reader): RemoveAccessControlEntryRecord {
  const m: RemoveAccessControlEntryRecord = {
    id: readUuid(r, "id"),
  };
  readTags(r, m);
  return m;
}

function writeRemoveAccessControlEntryRecord(
  w: Writer,
  m: RemoveAccessControlEntryRecordInit,
): void {
  const { id, unknownTaggedFields } = m;
  writeUuid(w, "id", id);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes RemoveAccessControlEntryRecord for `formatJson` and `parseJson`. */
export const removeAccessControlEntryRecordShape: Shape<RemoveAccessControlEntryRecord> = {
  name: "RemoveAccessControlEntryRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "id", type: "uuid", versions: [0, 32767] },
  ],
};
