// Generated from schemas/group/GroupMetadataValue.json. Do not edit.

/**
 * The GroupMetadataValue message, versions 0-4.
 *
 * The members and assignments of a classic group, which is one that uses JoinGroup and SyncGroup.
 * The group coordinator writes it to `__consumer_offsets` when a rebalance completes or the group
 * becomes empty, so that a new coordinator can continue without a rebalance. A tombstone means
 * that the group was deleted, expired or was converted to another type.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  MINUS_ONE,
  putInt32,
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

/** The codec of GroupMetadataValue, for registries and tracing. */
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
};

/** A struct in GroupMetadataValue, versions 0-4. */
export interface GroupMetadataValueMemberMetadata {
  /**
   * The ID that the coordinator assigned in JoinGroup: the client ID, or a static member's instance
   * ID, followed by a hyphen and a UUID.
   *
   * Type string, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.memberId
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 3+, nullable in 3+, default null, ignorable.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.groupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * The `client.id` from the header of the member's JoinGroup request. DescribeGroups reports it,
   * and it need not be unique.
   *
   * Type string, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.clientId
   */
  clientId: string;
  /**
   * The IP address from which the member joined, in Java's format, such as `/10.0.0.7`.
   *
   * Type string, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.clientHost
   */
  clientHost: string;
  /**
   * How long the member may take to rejoin in a rebalance, in milliseconds, which is a consumer's
   * `max.poll.interval.ms`. If it is -1 or absent, `sessionTimeout` applies.
   *
   * Type int32, versions 1+, default -1, ignorable.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.rebalanceTimeout
   */
  rebalanceTimeout: number;
  /**
   * How long the member may go without a heartbeat before it is removed, in milliseconds. It comes
   * from its `session.timeout.ms` config.
   *
   * Type int32, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.sessionTimeout
   */
  sessionTimeout: number;
  /**
   * The metadata that the member sent in JoinGroup for the selected protocol. For consumers, it is
   * an int16 version and a ConsumerProtocolSubscription.
   *
   * Type bytes, versions 0+.
   *
   * @generated from GroupMetadataValue.json MemberMetadata.subscription
   */
  subscription: Uint8Array;
  /**
   * What the leader sent for this member in SyncGroup, or empty if it sent nothing. For consumers,
   * it is an int16 version and a ConsumerProtocolAssignment.
   *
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
  /**
   * The ID that the coordinator assigned in JoinGroup: the client ID, or a static member's instance
   * ID, followed by a hyphen and a UUID.
   *
   * Type string, versions 0+.
   * See {@linkcode GroupMetadataValueMemberMetadata.memberId}.
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 3+, nullable in 3+, default null, ignorable.
   * See {@linkcode GroupMetadataValueMemberMetadata.groupInstanceId}.
   */
  groupInstanceId?: string | null | undefined;
  /**
   * The `client.id` from the header of the member's JoinGroup request. DescribeGroups reports it,
   * and it need not be unique.
   *
   * Type string, versions 0+.
   * See {@linkcode GroupMetadataValueMemberMetadata.clientId}.
   */
  clientId: string;
  /**
   * The IP address from which the member joined, in Java's format, such as `/10.0.0.7`.
   *
   * Type string, versions 0+.
   * See {@linkcode GroupMetadataValueMemberMetadata.clientHost}.
   */
  clientHost: string;
  /**
   * How long the member may take to rejoin in a rebalance, in milliseconds, which is a consumer's
   * `max.poll.interval.ms`. If it is -1 or absent, `sessionTimeout` applies.
   *
   * Type int32, versions 1+, default -1, ignorable.
   * See {@linkcode GroupMetadataValueMemberMetadata.rebalanceTimeout}.
   */
  rebalanceTimeout?: number | undefined;
  /**
   * How long the member may go without a heartbeat before it is removed, in milliseconds. It comes
   * from its `session.timeout.ms` config.
   *
   * Type int32, versions 0+.
   * See {@linkcode GroupMetadataValueMemberMetadata.sessionTimeout}.
   */
  sessionTimeout: number;
  /**
   * The metadata that the member sent in JoinGroup for the selected protocol. For consumers, it is
   * an int16 version and a ConsumerProtocolSubscription.
   *
   * Type bytes, versions 0+.
   * See {@linkcode GroupMetadataValueMemberMetadata.subscription}.
   */
  subscription: Uint8Array;
  /**
   * What the leader sent for this member in SyncGroup, or empty if it sent nothing. For consumers,
   * it is an int16 version and a ConsumerProtocolAssignment.
   *
   * Type bytes, versions 0+.
   * See {@linkcode GroupMetadataValueMemberMetadata.assignment}.
   */
  assignment: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The members and assignments of a classic group, which is one that uses JoinGroup and SyncGroup.
 * The group coordinator writes it to `__consumer_offsets` when a rebalance completes or the group
 * becomes empty, so that a new coordinator can continue without a rebalance. A tombstone means
 * that the group was deleted, expired or was converted to another type.
 *
 * The value of a coordinator record of type 2. Versions: 0-4. Flexible versions: 4+.
 */
export interface GroupMetadataValue {
  /**
   * The kind of group, such as `consumer` or `connect`, which determines the format of
   * subscriptions and assignments. It is empty if no member has completed a join.
   *
   * Type string, versions 0+.
   *
   * @generated from GroupMetadataValue.json protocolType
   */
  protocolType: string;
  /**
   * Increases with each rebalance. The coordinator rejects heartbeats and commits from another
   * generation with ILLEGAL_GENERATION (22).
   *
   * Type int32, versions 0+.
   *
   * @generated from GroupMetadataValue.json generation
   */
  generation: number;
  /**
   * The protocol that the coordinator selected from those that all members support. For consumers
   * it is an assignor's name, such as `range`. It is null for an empty group.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from GroupMetadataValue.json protocol
   */
  protocol: string | null;
  /**
   * The member ID of the member that computes the assignment, or null if the group is empty.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from GroupMetadataValue.json leader
   */
  leader: string | null;
  /**
   * When the group last changed state, in milliseconds since the Unix epoch, or -1 if it is not
   * known. An empty group's offsets expire `offsets.retention.minutes` after this time (KIP-211).
   *
   * Type int64, versions 2+, default -1, ignorable.
   *
   * @generated from GroupMetadataValue.json currentStateTimestamp
   */
  currentStateTimestamp: bigint;
  /**
   * Every member of this generation. The coordinator loads the group as Stable if there are any,
   * and otherwise as Empty.
   *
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

/**
 * The members and assignments of a classic group, which is one that uses JoinGroup and SyncGroup.
 * The group coordinator writes it to `__consumer_offsets` when a rebalance completes or the group
 * becomes empty, so that a new coordinator can continue without a rebalance. A tombstone means
 * that the group was deleted, expired or was converted to another type.
 *
 * The input for encoding GroupMetadataValue. Omitted fields get their default value.
 */
export interface GroupMetadataValueInit {
  /**
   * The kind of group, such as `consumer` or `connect`, which determines the format of
   * subscriptions and assignments. It is empty if no member has completed a join.
   *
   * Type string, versions 0+.
   * See {@linkcode GroupMetadataValue.protocolType}.
   */
  protocolType: string;
  /**
   * Increases with each rebalance. The coordinator rejects heartbeats and commits from another
   * generation with ILLEGAL_GENERATION (22).
   *
   * Type int32, versions 0+.
   * See {@linkcode GroupMetadataValue.generation}.
   */
  generation: number;
  /**
   * The protocol that the coordinator selected from those that all members support. For consumers
   * it is an assignor's name, such as `range`. It is null for an empty group.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode GroupMetadataValue.protocol}.
   */
  protocol: string | null;
  /**
   * The member ID of the member that computes the assignment, or null if the group is empty.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode GroupMetadataValue.leader}.
   */
  leader: string | null;
  /**
   * When the group last changed state, in milliseconds since the Unix epoch, or -1 if it is not
   * known. An empty group's offsets expire `offsets.retention.minutes` after this time (KIP-211).
   *
   * Type int64, versions 2+, default -1, ignorable.
   * See {@linkcode GroupMetadataValue.currentStateTimestamp}.
   */
  currentStateTimestamp?: bigint | undefined;
  /**
   * Every member of this generation. The coordinator loads the group as Stable if there are any,
   * and otherwise as Empty.
   *
   * Type []MemberMetadata, versions 0+.
   * See {@linkcode GroupMetadataValue.members}.
   */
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
    const raw: AnyStruct = m;
    if (raw.GroupInstanceId !== undefined || raw.group_instance_id !== undefined) {
      checkSpelling(w, m, "groupInstanceId");
    }
    if (raw.RebalanceTimeout !== undefined || raw.rebalance_timeout !== undefined) {
      checkSpelling(w, m, "rebalanceTimeout");
    }
    writeString(w, "memberId", memberId, flexible);
    if (version >= 3) writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
    writeString(w, "clientId", clientId, flexible);
    writeString(w, "clientHost", clientHost, flexible);
    let p = w.reserve(8);
    if (version >= 1) p = putInt32(w, p, "rebalanceTimeout", rebalanceTimeout);
    p = putInt32(w, p, "sessionTimeout", sessionTimeout);
    w.position = p;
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
  const raw: AnyStruct = m;
  if (raw.CurrentStateTimestamp !== undefined || raw.current_state_timestamp !== undefined) {
    checkSpelling(w, m, "currentStateTimestamp");
  }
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
export const groupMetadataValueShape: Shape<GroupMetadataValue> = {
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
