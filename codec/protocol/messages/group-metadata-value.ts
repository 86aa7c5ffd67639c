// Generated from schemas/group/GroupMetadataValue.json. Do not edit.

/**
 * The GroupMetadataValue message, versions 0-4.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  MINUS_ONE,
  readBytes,
  readCount,
  type Reader,
  readInt32,
  readInt64,
  readNullableString,
  readString,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeBytes,
  writeCount,
  writeInt32,
  writeInt64,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a GroupMetadataValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeGroupMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): GroupMetadataValue {
  return runDecode("GroupMetadataValue", 0, 4, readGroupMetadataValue, body, version, options);
}

/**
 * Encodes a GroupMetadataValue into a new array.
 *
 * @param version The message version, from 0 to 4.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeGroupMetadataValue(message: GroupMetadataValueInit, version: number): Bytes {
  return runEncode("GroupMetadataValue", 0, 4, writeGroupMetadataValue, message, version);
}

/** The codec of GroupMetadataValue, for registries, `encodeInto` and tracing. */
export const GroupMetadataValueCodec: MessageCodec<GroupMetadataValue, GroupMetadataValueInit> = {
  name: "GroupMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 2,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decode: decodeGroupMetadataValue,
  encode: encodeGroupMetadataValue,
  write: writeGroupMetadataValue,
};

/** A struct in GroupMetadataValue, versions 0-4. */
export interface GroupMetadataValueMemberMetadata {
  /**
   * Type string, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.memberId
   */
  memberId: string;
  /**
   * Type string, versions 3+, nullable in 3+, default null, ignorable.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.groupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * Type string, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.clientId
   */
  clientId: string;
  /**
   * Type string, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.clientHost
   */
  clientHost: string;
  /**
   * Type int32, versions 1+, default -1, ignorable.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.rebalanceTimeout
   */
  rebalanceTimeout: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.sessionTimeout
   */
  sessionTimeout: number;
  /**
   * Type bytes, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.subscription
   */
  subscription: Uint8Array;
  /**
   * Type bytes, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.assignment
   */
  assignment: Uint8Array;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding GroupMetadataValueMemberMetadata. Omitted fields get their default value.
 */
export interface GroupMetadataValueMemberMetadataInit {
  /** See {@linkcode GroupMetadataValueMemberMetadata.memberId}. */
  memberId: string;
  /** See {@linkcode GroupMetadataValueMemberMetadata.groupInstanceId}. */
  groupInstanceId?: string | null | undefined;
  /** See {@linkcode GroupMetadataValueMemberMetadata.clientId}. */
  clientId: string;
  /** See {@linkcode GroupMetadataValueMemberMetadata.clientHost}. */
  clientHost: string;
  /** See {@linkcode GroupMetadataValueMemberMetadata.rebalanceTimeout}. */
  rebalanceTimeout?: number | undefined;
  /** See {@linkcode GroupMetadataValueMemberMetadata.sessionTimeout}. */
  sessionTimeout: number;
  /** See {@linkcode GroupMetadataValueMemberMetadata.subscription}. */
  subscription: Uint8Array;
  /** See {@linkcode GroupMetadataValueMemberMetadata.assignment}. */
  assignment: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** The value of a coordinator record of type 2. Versions: 0-4. Flexible versions: 4+. */
export interface GroupMetadataValue {
  /**
   * Type string, versions 0+.
   *
   * @generated from GroupMetadataValue.json protocolType
   */
  protocolType: string;
  /**
   * Type int32, versions 0+.
   *
   * @generated from GroupMetadataValue.json generation
   */
  generation: number;
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from GroupMetadataValue.json protocol
   */
  protocol: string | null;
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from GroupMetadataValue.json leader
   */
  leader: string | null;
  /**
   * Type int64, versions 2+, default -1, ignorable.
   *
   * @generated from GroupMetadataValue.json currentStateTimestamp
   */
  currentStateTimestamp: bigint;
  /**
   * Type []MemberMetadata, versions 0+.
   *
   * @generated from GroupMetadataValue.json members
   */
  members: readonly GroupMetadataValueMemberMetadata[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding GroupMetadataValue. Omitted fields get their default value. */
export interface GroupMetadataValueInit {
  /** See {@linkcode GroupMetadataValue.protocolType}. */
  protocolType: string;
  /** See {@linkcode GroupMetadataValue.generation}. */
  generation: number;
  /** See {@linkcode GroupMetadataValue.protocol}. */
  protocol: string | null;
  /** See {@linkcode GroupMetadataValue.leader}. */
  leader: string | null;
  /** See {@linkcode GroupMetadataValue.currentStateTimestamp}. */
  currentStateTimestamp?: bigint | undefined;
  /** See {@linkcode GroupMetadataValue.members}. */
  members: readonly GroupMetadataValueMemberMetadataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readGroupMetadataValueMemberMetadataList(
  r: Reader,
  n: number,
  version: number,
): readonly GroupMetadataValueMemberMetadata[] {
  const flexible = version >= 4;
  const list = allocateList<GroupMetadataValueMemberMetadata>(r, n, 96);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: GroupMetadataValueMemberMetadata = {
      memberId: readString(r, "memberId", flexible),
      groupInstanceId: version >= 3 ? readNullableString(r, "groupInstanceId", flexible) : null,
      clientId: readString(r, "clientId", flexible),
      clientHost: readString(r, "clientHost", flexible, decodeCachedText),
      rebalanceTimeout: version >= 1 ? readInt32(r, "rebalanceTimeout") : -1,
      sessionTimeout: readInt32(r, "sessionTimeout"),
      subscription: readBytes(r, "subscription", flexible),
      assignment: readBytes(r, "assignment", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readGroupMetadataValue(r: Reader, version: number): GroupMetadataValue {
  const flexible = version >= 4;
  const m: GroupMetadataValue = {
    protocolType: readString(r, "protocolType", flexible, decodeCachedText),
    generation: readInt32(r, "generation"),
    protocol: readNullableString(r, "protocol", flexible, decodeCachedText),
    leader: readNullableString(r, "leader", flexible),
    currentStateTimestamp: version >= 2 ? readInt64(r, "currentStateTimestamp") : MINUS_ONE,
    members: readGroupMetadataValueMemberMetadataList(
      r,
      readCount(
        r,
        "members",
        flexible,
        version >= 4 ? 15 : version >= 3 ? 24 : version >= 1 ? 22 : 18,
      ),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeGroupMetadataValueMemberMetadataList(
  w: Writer,
  list: readonly GroupMetadataValueMemberMetadataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      memberId,
      groupInstanceId = null,
      clientId,
      clientHost,
      rebalanceTimeout = -1,
      sessionTimeout,
      subscription,
      assignment,
      unknownTaggedFields,
    } = m;
    writeString(w, "memberId", memberId, flexible);
    if (version >= 3) writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
    writeString(w, "clientId", clientId, flexible);
    writeString(w, "clientHost", clientHost, flexible);
    if (version >= 1) writeInt32(w, "rebalanceTimeout", rebalanceTimeout);
    writeInt32(w, "sessionTimeout", sessionTimeout);
    writeBytes(w, "subscription", subscription, flexible);
    writeBytes(w, "assignment", assignment, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeGroupMetadataValue(w: Writer, m: GroupMetadataValueInit, version: number): void {
  const flexible = version >= 4;
  const {
    protocolType,
    generation,
    protocol,
    leader,
    currentStateTimestamp = MINUS_ONE,
    members,
    unknownTaggedFields,
  } = m;
  writeString(w, "protocolType", protocolType, flexible);
  writeInt32(w, "generation", generation);
  writeNullableString(w, "protocol", protocol, flexible);
  writeNullableString(w, "leader", leader, flexible);
  if (version >= 2) writeInt64(w, "currentStateTimestamp", currentStateTimestamp);
  writeGroupMetadataValueMemberMetadataList(
    w,
    members,
    writeCount(w, "members", members, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

const groupMetadataValueMemberMetadataShape: StructShape = {
  fields: [
    { name: "memberId", type: "string", versions: [0, 32767] },
    {
      name: "groupInstanceId",
      type: "string",
      versions: [3, 32767],
      nullable: [3, 32767],
      default: null,
      ignorable: true,
    },
    { name: "clientId", type: "string", versions: [0, 32767] },
    { name: "clientHost", type: "string", versions: [0, 32767] },
    { name: "rebalanceTimeout", type: "int32", versions: [1, 32767], default: -1, ignorable: true },
    { name: "sessionTimeout", type: "int32", versions: [0, 32767] },
    { name: "subscription", type: "bytes", versions: [0, 32767] },
    { name: "assignment", type: "bytes", versions: [0, 32767] },
  ],
};

/** Describes GroupMetadataValue for `formatJson` and `parseJson`. */
export const groupMetadataValueShape: Shape = {
  name: "GroupMetadataValue",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    { name: "protocolType", type: "string", versions: [0, 32767] },
    { name: "generation", type: "int32", versions: [0, 32767] },
    { name: "protocol", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "leader", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "currentStateTimestamp",
      type: "int64",
      versions: [2, 32767],
      default: -1n,
      ignorable: true,
    },
    {
      name: "members",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: groupMetadataValueMemberMetadataShape,
    },
  ],
};
