// Generated from schemas/group/GroupMetadataValue.json. Do not edit.

/**
 * GroupMetadataValue (coordinator-value, key 2), versions 0-4.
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
 * Decodes the body of a GroupMetadataValue.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the version, an int16.
 * @param version The version of the message, 0 to 4.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 4.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeGroupMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): GroupMetadataValue {
  return runDecode("GroupMetadataValue", 0, 4, readGroupMetadataValue, body, version, options);
}

/**
 * Encodes the body of a GroupMetadataValue into an array of its own.
 *
 * @param version The version of the message, 0 to 4.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeGroupMetadataValue(message: GroupMetadataValueInit, version: number): Bytes {
  return runEncode("GroupMetadataValue", 0, 4, writeGroupMetadataValue, message, version);
}

/** Both directions of GroupMetadataValue, for registries. */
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

/** Part of GroupMetadataValue, versions 0-4. */
export interface GroupMetadataValueMemberMetadata {
  /**
   * string, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.memberId
   */
  memberId: string;
  /**
   * string, versions 3+, nullable 3+, default null, ignorable.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.groupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * string, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.clientId
   */
  clientId: string;
  /**
   * string, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.clientHost
   */
  clientHost: string;
  /**
   * int32, versions 1+, default -1, ignorable.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.rebalanceTimeout
   */
  rebalanceTimeout: number;
  /**
   * int32, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.sessionTimeout
   */
  sessionTimeout: number;
  /**
   * bytes, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.subscription
   */
  subscription: Uint8Array;
  /**
   * bytes, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.assignment
   */
  assignment: Uint8Array;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for GroupMetadataValueMemberMetadata; fields with a default may be left out.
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
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * GroupMetadataValue: the value of a coordinator's record, key 2, versions 0-4, flexible versions 4+.
 */
export interface GroupMetadataValue {
  /**
   * string, versions 0+.
   *
   * @generated from GroupMetadataValue.json protocolType
   */
  protocolType: string;
  /**
   * int32, versions 0+.
   *
   * @generated from GroupMetadataValue.json generation
   */
  generation: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from GroupMetadataValue.json protocol
   */
  protocol: string | null;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from GroupMetadataValue.json leader
   */
  leader: string | null;
  /**
   * int64, versions 2+, default -1, ignorable.
   *
   * @generated from GroupMetadataValue.json currentStateTimestamp
   */
  currentStateTimestamp: bigint;
  /**
   * []MemberMetadata, versions 0+.
   *
   * @generated from GroupMetadataValue.json members
   */
  members: readonly GroupMetadataValueMemberMetadata[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for GroupMetadataValue; fields with a default may be left out. */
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
  /** Further tagged fields, in any order; none of them known to the version. */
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
    currentStateTimestamp: version >= 2 ? readInt64(r, "currentStateTimestamp") : -1n,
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
    w.intoElement(i, m);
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
    currentStateTimestamp = -1n,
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

/** The shape of GroupMetadataValue. */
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
