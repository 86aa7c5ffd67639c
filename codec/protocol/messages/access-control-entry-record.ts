// Generated from schemas/metadata/AccessControlEntryRecord.json. Do not edit.

/**
 * The AccessControlEntryRecord message, versions 0.
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt8,
  putUuid,
  type Reader,
  readInt8,
  readString,
  readTags,
  readUuid,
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
 * Decodes an AccessControlEntryRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAccessControlEntryRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AccessControlEntryRecord {
  return runDecode(
    "AccessControlEntryRecord",
    0,
    0,
    readAccessControlEntryRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AccessControlEntryRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAccessControlEntryRecord(
  message: AccessControlEntryRecordInit,
  version: number,
): Bytes {
  return runEncode(
    "AccessControlEntryRecord",
    0,
    0,
    writeAccessControlEntryRecord,
    message,
    version,
  );
}

/** The codec of AccessControlEntryRecord, for registries, `encodeInto` and tracing. */
export const AccessControlEntryRecordCodec: MessageCodec<
  AccessControlEntryRecord,
  AccessControlEntryRecordInit
> = {
  name: "AccessControlEntryRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 18,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeAccessControlEntryRecord,
  encode: encodeAccessControlEntryRecord,
  write: writeAccessControlEntryRecord,
};

/** A metadata record of type 18. Versions: 0. Flexible versions: 0+. */
export interface AccessControlEntryRecord {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json Id
   */
  id: string;
  /**
   * Type int8, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json ResourceType
   */
  resourceType: number;
  /**
   * Type string, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json ResourceName
   */
  resourceName: string;
  /**
   * Type int8, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json PatternType
   */
  patternType: number;
  /**
   * Type string, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json Principal
   */
  principal: string;
  /**
   * Type string, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json Host
   */
  host: string;
  /**
   * Type int8, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json Operation
   */
  operation: number;
  /**
   * Type int8, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json PermissionType
   */
  permissionType: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding AccessControlEntryRecord. Omitted fields get their default value.
 */
export interface AccessControlEntryRecordInit {
  /** See {@linkcode AccessControlEntryRecord.id}. */
  id: string;
  /** See {@linkcode AccessControlEntryRecord.resourceType}. */
  resourceType: number;
  /** See {@linkcode AccessControlEntryRecord.resourceName}. */
  resourceName: string;
  /** See {@linkcode AccessControlEntryRecord.patternType}. */
  patternType: number;
  /** See {@linkcode AccessControlEntryRecord.principal}. */
  principal: string;
  /** See {@linkcode AccessControlEntryRecord.host}. */
  host: string;
  /** See {@linkcode AccessControlEntryRecord.operation}. */
  operation: number;
  /** See {@linkcode AccessControlEntryRecord.permissionType}. */
  permissionType: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAccessControlEntryRecord(r: Reader): AccessControlEntryRecord {
  const m: AccessControlEntryRecord = {
    id: readUuid(r, "id"),
    resourceType: readInt8(r, "resourceType"),
    resourceName: readString(r, "resourceName", COMPACT, decodeCachedText),
    patternType: readInt8(r, "patternType"),
    principal: readString(r, "principal", COMPACT, decodeCachedText),
    host: readString(r, "host", COMPACT, decodeCachedText),
    operation: readInt8(r, "operation"),
    permissionType: readInt8(r, "permissionType"),
  };
  readTags(r, m);
  return m;
}

function writeAccessControlEntryRecord(w: Writer, m: AccessControlEntryRecordInit): void {
  const {
    id,
    resourceType,
    resourceName,
    patternType,
    principal,
    host,
    operation,
    permissionType,
    unknownTaggedFields,
  } = m;
  const atId = w.reserve(17);
  putUuid(w, atId, "id", id);
  putInt8(w, atId + 16, "resourceType", resourceType);
  writeString(w, "resourceName", resourceName, COMPACT);
  writeInt8(w, "patternType", patternType);
  writeString(w, "principal", principal, COMPACT);
  writeString(w, "host", host, COMPACT);
  const atOperation = w.reserve(2);
  putInt8(w, atOperation, "operation", operation);
  putInt8(w, atOperation + 1, "permissionType", permissionType);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes AccessControlEntryRecord for `formatJson` and `parseJson`. */
export const accessControlEntryRecordShape: Shape = {
  name: "AccessControlEntryRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "id", type: "uuid", versions: [0, 32767] },
    { name: "resourceType", type: "int8", versions: [0, 32767] },
    { name: "resourceName", type: "string", versions: [0, 32767] },
    { name: "patternType", type: "int8", versions: [0, 32767] },
    { name: "principal", type: "string", versions: [0, 32767] },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "operation", type: "int8", versions: [0, 32767] },
    { name: "permissionType", type: "int8", versions: [0, 32767] },
  ],
};
