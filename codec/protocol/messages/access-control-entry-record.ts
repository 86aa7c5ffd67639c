// Generated from schemas/metadata/AccessControlEntryRecord.json. Do not edit.

/**
 * The AccessControlEntryRecord message, versions 0.
 *
 * A record in the KRaft metadata log that adds one ACL (KIP-801). The active controller writes it
 * for CreateAcls, and the StandardAuthorizer of every node applies it. A
 * RemoveAccessControlEntryRecord deletes it.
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

/** The codec of AccessControlEntryRecord, for registries and tracing. */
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
};

/**
 * A record in the KRaft metadata log that adds one ACL (KIP-801). The active controller writes it
 * for CreateAcls, and the StandardAuthorizer of every node applies it. A
 * RemoveAccessControlEntryRecord deletes it.
 *
 * A metadata record of type 18. Versions: 0. Flexible versions: 0+.
 */
export interface AccessControlEntryRecord {
  /**
   * A random UUID that the controller assigns to the ACL. A RemoveAccessControlEntryRecord refers
   * to the ACL by it.
   *
   * Type uuid, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json Id
   */
  id: string;
  /**
   * An `AclResourceType`: TOPIC (2), GROUP (3), CLUSTER (4), TRANSACTIONAL_ID (5), DELEGATION_TOKEN
   * (6) or USER (7).
   *
   * Type int8, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json ResourceType
   */
  resourceType: number;
  /**
   * The name or prefix of the resources that the ACL covers, depending on `patternType`. The
   * literal name `*` covers all of the type, and the cluster is named `kafka-cluster`.
   *
   * Type string, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json ResourceName
   */
  resourceName: string;
  /**
   * An `AclPatternType`: LITERAL (3) if `resourceName` is a whole name, or PREFIXED (4) if it
   * covers all names that start with it.
   *
   * Type int8, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json PatternType
   */
  patternType: number;
  /**
   * Whom the ACL applies to, as a type and a name, such as `User:alice`. `User:*` matches everyone.
   *
   * Type string, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json Principal
   */
  principal: string;
  /**
   * The IP address of the clients that the ACL applies to, or `*` for all addresses. From Kafka
   * 4.4, it can also be a CIDR range. Host names are not resolved.
   *
   * Type string, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json Host
   */
  host: string;
  /**
   * The `AclOperation` that is allowed or denied, such as READ (3) or WRITE (4). ALL (2) covers
   * every operation.
   *
   * Type int8, versions 0+.
   *
   * @generated from AccessControlEntryRecord.json Operation
   */
  operation: number;
  /**
   * An `AclPermissionType`: DENY (2) or ALLOW (3). If ACLs of both kinds match a request, it is
   * denied.
   *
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
 * A record in the KRaft metadata log that adds one ACL (KIP-801). The active controller writes it
 * for CreateAcls, and the StandardAuthorizer of every node applies it. A
 * RemoveAccessControlEntryRecord deletes it.
 *
 * The input for encoding AccessControlEntryRecord. Omitted fields get their default value.
 */
export interface AccessControlEntryRecordInit {
  /**
   * A random UUID that the controller assigns to the ACL. A RemoveAccessControlEntryRecord refers
   * to the ACL by it.
   *
   * Type uuid, versions 0+.
   * See {@linkcode AccessControlEntryRecord.id}.
   */
  id: string;
  /**
   * An `AclResourceType`: TOPIC (2), GROUP (3), CLUSTER (4), TRANSACTIONAL_ID (5), DELEGATION_TOKEN
   * (6) or USER (7).
   *
   * Type int8, versions 0+.
   * See {@linkcode AccessControlEntryRecord.resourceType}.
   */
  resourceType: number;
  /**
   * The name or prefix of the resources that the ACL covers, depending on `patternType`. The
   * literal name `*` covers all of the type, and the cluster is named `kafka-cluster`.
   *
   * Type string, versions 0+.
   * See {@linkcode AccessControlEntryRecord.resourceName}.
   */
  resourceName: string;
  /**
   * An `AclPatternType`: LITERAL (3) if `resourceName` is a whole name, or PREFIXED (4) if it
   * covers all names that start with it.
   *
   * Type int8, versions 0+.
   * See {@linkcode AccessControlEntryRecord.patternType}.
   */
  patternType: number;
  /**
   * Whom the ACL applies to, as a type and a name, such as `User:alice`. `User:*` matches everyone.
   *
   * Type string, versions 0+.
   * See {@linkcode AccessControlEntryRecord.principal}.
   */
  principal: string;
  /**
   * The IP address of the clients that the ACL applies to, or `*` for all addresses. From Kafka
   * 4.4, it can also be a CIDR range. Host names are not resolved.
   *
   * Type string, versions 0+.
   * See {@linkcode AccessControlEntryRecord.host}.
   */
  host: string;
  /**
   * The `AclOperation` that is allowed or denied, such as READ (3) or WRITE (4). ALL (2) covers
   * every operation.
   *
   * Type int8, versions 0+.
   * See {@linkcode AccessControlEntryRecord.operation}.
   */
  operation: number;
  /**
   * An `AclPermissionType`: DENY (2) or ALLOW (3). If ACLs of both kinds match a request, it is
   * denied.
   *
   * Type int8, versions 0+.
   * See {@linkcode AccessControlEntryRecord.permissionType}.
   */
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
  let p = w.reserve(17);
  p = putUuid(w, p, "id", id);
  putInt8(w, p, "resourceType", resourceType);
  writeString(w, "resourceName", resourceName, COMPACT);
  writeInt8(w, "patternType", patternType);
  writeString(w, "principal", principal, COMPACT);
  writeString(w, "host", host, COMPACT);
  p = w.reserve(2);
  p = putInt8(w, p, "operation", operation);
  putInt8(w, p, "permissionType", permissionType);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes AccessControlEntryRecord for `formatJson` and `parseJson`. */
export const accessControlEntryRecordShape: Shape<AccessControlEntryRecord> = {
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
