// Generated from schemas/clients/JoinGroup{Request,Response}.json. Do not edit.

/**
 * The JoinGroup API (key 11), versions 0-9.
 *
 * A member sends this to the group coordinator to join a group under the classic protocol, and
 * again in each rebalance. The coordinator holds the response until all members have rejoined or
 * the rebalance timeout expires, and selects a leader to compute the assignment; SyncGroup
 * follows. The consumer protocol (KIP-848) uses ConsumerGroupHeartbeat instead.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  readBool,
  readBytes,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readNullableString,
  readString,
  readTags,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeBool,
  writeBytes,
  writeCount,
  writeInt32,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a JoinGroupRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 9.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeJoinGroupRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): JoinGroupRequest {
  return runDecode("JoinGroupRequest", 0, 9, readJoinGroupRequest, body, version, options);
}

/**
 * Encodes a JoinGroupRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 9.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeJoinGroupRequest(message: JoinGroupRequestInit, version: number): Bytes {
  return runEncode("JoinGroupRequest", 0, 9, writeJoinGroupRequest, message, version);
}

/** The codec of JoinGroupRequest, for registries and tracing. */
export const JoinGroupRequestCodec: MessageCodec<JoinGroupRequest, JoinGroupRequestInit> = {
  name: "JoinGroupRequest",
  type: "request",
  module: "clients",
  apiKey: 11,
  minVersion: 0,
  maxVersion: 9,
  flexibleFrom: 6,
  decode: decodeJoinGroupRequest,
  encode: encodeJoinGroupRequest,
};

/** A struct in JoinGroupRequest, versions 0-9. */
export interface JoinGroupRequestProtocol {
  /**
   * For a consumer, the name of a partition assignor, such as `range`, `roundrobin` or
   * `cooperative-sticky`.
   *
   * Type string, versions 0+.
   *
   * @generated from JoinGroupRequest.json JoinGroupRequestProtocol.Name
   */
  name: string;
  /**
   * What the group leader receives about this member if this protocol is selected. For a consumer,
   * it is a ConsumerProtocolSubscription, prefixed with its version as an int16.
   *
   * Type bytes, versions 0+.
   *
   * @generated from JoinGroupRequest.json JoinGroupRequestProtocol.Metadata
   */
  metadata: Uint8Array;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding JoinGroupRequestProtocol. Omitted fields get their default value.
 */
export interface JoinGroupRequestProtocolInit {
  /**
   * For a consumer, the name of a partition assignor, such as `range`, `roundrobin` or
   * `cooperative-sticky`.
   *
   * Type string, versions 0+.
   * See {@linkcode JoinGroupRequestProtocol.name}.
   */
  name: string;
  /**
   * What the group leader receives about this member if this protocol is selected. For a consumer,
   * it is a ConsumerProtocolSubscription, prefixed with its version as an int16.
   *
   * Type bytes, versions 0+.
   * See {@linkcode JoinGroupRequestProtocol.metadata}.
   */
  metadata: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A member sends this to the group coordinator to join a group under the classic protocol, and
 * again in each rebalance. The coordinator holds the response until all members have rejoined or
 * the rebalance timeout expires, and selects a leader to compute the assignment; SyncGroup
 * follows. The consumer protocol (KIP-848) uses ConsumerGroupHeartbeat instead.
 *
 * A request with API key 11. Versions: 0-9. Flexible versions: 6+.
 */
export interface JoinGroupRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from JoinGroupRequest.json GroupId
   */
  groupId: string;
  /**
   * How long the coordinator keeps the member without a heartbeat, in milliseconds
   * (`session.timeout.ms`). A value outside `group.min.session.timeout.ms` and
   * `group.max.session.timeout.ms` fails with INVALID_SESSION_TIMEOUT (26).
   *
   * Type int32, versions 0+.
   *
   * @generated from JoinGroupRequest.json SessionTimeoutMs
   */
  sessionTimeoutMs: number;
  /**
   * How long the member may take to rejoin in a rebalance, in milliseconds; the coordinator uses
   * the largest value in the group. The Java consumer sends `max.poll.interval.ms`. Version 0 uses
   * the session timeout.
   *
   * Type int32, versions 1+, default -1, ignorable.
   *
   * @generated from JoinGroupRequest.json RebalanceTimeoutMs
   */
  rebalanceTimeoutMs: number;
  /**
   * The ID from an earlier JoinGroup response, or empty on the first join. From version 4, a
   * dynamic member's first join fails with MEMBER_ID_REQUIRED (79) and returns the ID to retry with
   * (KIP-394).
   *
   * Type string, versions 0+.
   *
   * @generated from JoinGroupRequest.json MemberId
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 5+, nullable in 5+, default null.
   *
   * @generated from JoinGroupRequest.json GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * The kind of group, such as `consumer` or `connect`, which determines the format of metadata and
   * assignments. It must match that of the other members, or the join fails with
   * INCONSISTENT_GROUP_PROTOCOL (23).
   *
   * Type string, versions 0+.
   *
   * @generated from JoinGroupRequest.json ProtocolType
   */
  protocolType: string;
  /**
   * The assignment strategies that the member supports, most preferred first. At least one must be
   * supported by all other members, or the join fails with INCONSISTENT_GROUP_PROTOCOL (23).
   *
   * Type []JoinGroupRequestProtocol, versions 0+.
   *
   * @generated from JoinGroupRequest.json Protocols
   */
  protocols: readonly JoinGroupRequestProtocol[];
  /**
   * Free text for the coordinator's log that explains what caused this join, or null (KIP-800). The
   * Java client truncates it to 255 characters.
   *
   * Type string, versions 8+, nullable in 8+, default null, ignorable.
   *
   * @generated from JoinGroupRequest.json Reason
   */
  reason: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A member sends this to the group coordinator to join a group under the classic protocol, and
 * again in each rebalance. The coordinator holds the response until all members have rejoined or
 * the rebalance timeout expires, and selects a leader to compute the assignment; SyncGroup
 * follows. The consumer protocol (KIP-848) uses ConsumerGroupHeartbeat instead.
 *
 * The input for encoding JoinGroupRequest. Omitted fields get their default value.
 */
export interface JoinGroupRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode JoinGroupRequest.groupId}.
   */
  groupId: string;
  /**
   * How long the coordinator keeps the member without a heartbeat, in milliseconds
   * (`session.timeout.ms`). A value outside `group.min.session.timeout.ms` and
   * `group.max.session.timeout.ms` fails with INVALID_SESSION_TIMEOUT (26).
   *
   * Type int32, versions 0+.
   * See {@linkcode JoinGroupRequest.sessionTimeoutMs}.
   */
  sessionTimeoutMs: number;
  /**
   * How long the member may take to rejoin in a rebalance, in milliseconds; the coordinator uses
   * the largest value in the group. The Java consumer sends `max.poll.interval.ms`. Version 0 uses
   * the session timeout.
   *
   * Type int32, versions 1+, default -1, ignorable.
   * See {@linkcode JoinGroupRequest.rebalanceTimeoutMs}.
   */
  rebalanceTimeoutMs?: number | undefined;
  /**
   * The ID from an earlier JoinGroup response, or empty on the first join. From version 4, a
   * dynamic member's first join fails with MEMBER_ID_REQUIRED (79) and returns the ID to retry with
   * (KIP-394).
   *
   * Type string, versions 0+.
   * See {@linkcode JoinGroupRequest.memberId}.
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 5+, nullable in 5+, default null.
   * See {@linkcode JoinGroupRequest.groupInstanceId}.
   */
  groupInstanceId?: string | null | undefined;
  /**
   * The kind of group, such as `consumer` or `connect`, which determines the format of metadata and
   * assignments. It must match that of the other members, or the join fails with
   * INCONSISTENT_GROUP_PROTOCOL (23).
   *
   * Type string, versions 0+.
   * See {@linkcode JoinGroupRequest.protocolType}.
   */
  protocolType: string;
  /**
   * The assignment strategies that the member supports, most preferred first. At least one must be
   * supported by all other members, or the join fails with INCONSISTENT_GROUP_PROTOCOL (23).
   *
   * Type []JoinGroupRequestProtocol, versions 0+.
   * See {@linkcode JoinGroupRequest.protocols}.
   */
  protocols: readonly JoinGroupRequestProtocolInit[];
  /**
   * Free text for the coordinator's log that explains what caused this join, or null (KIP-800). The
   * Java client truncates it to 255 characters.
   *
   * Type string, versions 8+, nullable in 8+, default null, ignorable.
   * See {@linkcode JoinGroupRequest.reason}.
   */
  reason?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readJoinGroupRequestProtocolList(
  r: Reader,
  n: number,
  version: number,
): readonly JoinGroupRequestProtocol[] {
  const flexible = version >= 6;
  const list = allocateList<JoinGroupRequestProtocol>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: JoinGroupRequestProtocol = {
      name: readString(r, "name", flexible, decodeCachedText),
      metadata: readBytes(r, "metadata", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readJoinGroupRequest(r: Reader, version: number): JoinGroupRequest {
  const flexible = version >= 6;
  const m: JoinGroupRequest = {
    groupId: readString(r, "groupId", flexible, decodeCachedText),
    sessionTimeoutMs: readInt32(r, "sessionTimeoutMs"),
    rebalanceTimeoutMs: version >= 1 ? readInt32(r, "rebalanceTimeoutMs") : -1,
    memberId: readString(r, "memberId", flexible),
    groupInstanceId: version >= 5 ? readNullableString(r, "groupInstanceId", flexible) : null,
    protocolType: readString(r, "protocolType", flexible, decodeCachedText),
    protocols: readJoinGroupRequestProtocolList(
      r,
      readCount(r, "protocols", flexible, version >= 6 ? 3 : 6),
      version,
    ),
    reason: version >= 8 ? readNullableString(r, "reason", flexible) : null,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeJoinGroupRequestProtocolList(
  w: Writer,
  list: readonly JoinGroupRequestProtocolInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, metadata, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeBytes(w, "metadata", metadata, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeJoinGroupRequest(w: Writer, m: JoinGroupRequestInit, version: number): void {
  const flexible = version >= 6;
  const {
    groupId,
    sessionTimeoutMs,
    rebalanceTimeoutMs = -1,
    memberId,
    groupInstanceId = null,
    protocolType,
    protocols,
    reason = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.RebalanceTimeoutMs !== undefined || raw.rebalance_timeout_ms !== undefined) {
    checkSpelling(w, m, "rebalanceTimeoutMs");
  }
  if (raw.GroupInstanceId !== undefined || raw.group_instance_id !== undefined) {
    checkSpelling(w, m, "groupInstanceId");
  }
  if (raw.Reason !== undefined) checkSpelling(w, m, "reason");
  writeString(w, "groupId", groupId, flexible);
  writeInt32(w, "sessionTimeoutMs", sessionTimeoutMs);
  if (version >= 1) writeInt32(w, "rebalanceTimeoutMs", rebalanceTimeoutMs);
  writeString(w, "memberId", memberId, flexible);
  if (version >= 5) writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
  else requireDefault(w, "groupInstanceId", groupInstanceId === null, "5+");
  writeString(w, "protocolType", protocolType, flexible);
  writeJoinGroupRequestProtocolList(
    w,
    protocols,
    writeCount(w, "protocols", protocols, flexible),
    version,
  );
  if (version >= 8) writeNullableString(w, "reason", reason, flexible);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a JoinGroupResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 9.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeJoinGroupResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): JoinGroupResponse {
  return runDecode("JoinGroupResponse", 0, 9, readJoinGroupResponse, body, version, options);
}

/**
 * Encodes a JoinGroupResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 9.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeJoinGroupResponse(message: JoinGroupResponseInit, version: number): Bytes {
  return runEncode("JoinGroupResponse", 0, 9, writeJoinGroupResponse, message, version);
}

/** The codec of JoinGroupResponse, for registries and tracing. */
export const JoinGroupResponseCodec: MessageCodec<JoinGroupResponse, JoinGroupResponseInit> = {
  name: "JoinGroupResponse",
  type: "response",
  module: "clients",
  apiKey: 11,
  minVersion: 0,
  maxVersion: 9,
  flexibleFrom: 6,
  decode: decodeJoinGroupResponse,
  encode: encodeJoinGroupResponse,
};

/** A struct in JoinGroupResponse, versions 0-9. */
export interface JoinGroupResponseMember {
  /**
   * The ID under which the leader lists this member's assignment in SyncGroup.
   *
   * Type string, versions 0+.
   *
   * @generated from JoinGroupResponse.json JoinGroupResponseMember.MemberId
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   *
   * @generated from JoinGroupResponse.json JoinGroupResponseMember.GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * The bytes that this member sent for the selected protocol. For a consumer, they are a
   * ConsumerProtocolSubscription, prefixed with its version as an int16.
   *
   * Type bytes, versions 0+.
   *
   * @generated from JoinGroupResponse.json JoinGroupResponseMember.Metadata
   */
  metadata: Uint8Array;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding JoinGroupResponseMember. Omitted fields get their default value. */
export interface JoinGroupResponseMemberInit {
  /**
   * The ID under which the leader lists this member's assignment in SyncGroup.
   *
   * Type string, versions 0+.
   * See {@linkcode JoinGroupResponseMember.memberId}.
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   * See {@linkcode JoinGroupResponseMember.groupInstanceId}.
   */
  groupInstanceId?: string | null | undefined;
  /**
   * The bytes that this member sent for the selected protocol. For a consumer, they are a
   * ConsumerProtocolSubscription, prefixed with its version as an int16.
   *
   * Type bytes, versions 0+.
   * See {@linkcode JoinGroupResponseMember.metadata}.
   */
  metadata: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the new generation, the selected protocol and the group's leader, which also receives
 * every member's metadata. After MEMBER_ID_REQUIRED (79), the client joins again with the
 * returned `memberId`, and after UNKNOWN_MEMBER_ID (25) with an empty one. FENCED_INSTANCE_ID
 * (82) is fatal: another process uses the same `group.instance.id`.
 *
 * A response with API key 11. Versions: 0-9. Flexible versions: 6+.
 */
export interface JoinGroupResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 2+, ignorable.
   *
   * @generated from JoinGroupResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the member joined. Errors include NOT_COORDINATOR (16), INCONSISTENT_GROUP_PROTOCOL (23),
   * UNKNOWN_MEMBER_ID (25), INVALID_SESSION_TIMEOUT (26), MEMBER_ID_REQUIRED (79) and
   * GROUP_MAX_SIZE_REACHED (81).
   *
   * Type int16, versions 0+.
   *
   * @generated from JoinGroupResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Increases with each rebalance of the group. The member sends it in SyncGroup, Heartbeat and
   * OffsetCommit to prove that it is up to date. It is -1 if the join failed.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from JoinGroupResponse.json GenerationId
   */
  generationId: number;
  /**
   * The group's protocol type, such as `consumer`, which the client should check against its own
   * (KIP-559). It can be null if there is an error.
   *
   * Type string, versions 7+, nullable in 7+, default null, ignorable.
   *
   * @generated from JoinGroupResponse.json ProtocolType
   */
  protocolType: string | null;
  /**
   * The protocol, or assignor, that most members prefer among those that all support. If the join
   * failed, it is empty or, from version 7, can be null.
   *
   * Type string, versions 0+, nullable in 7+.
   *
   * @generated from JoinGroupResponse.json ProtocolName
   */
  protocolName: string | null;
  /**
   * The member ID of the group's leader. If it equals `memberId`, this member computes the
   * assignment and sends it in SyncGroup.
   *
   * Type string, versions 0+.
   *
   * @generated from JoinGroupResponse.json Leader
   */
  leader: string;
  /**
   * True if a static leader rejoined a stable group (KIP-814). It receives `members` so that it can
   * monitor their topics, but sends SyncGroup without computing a new assignment.
   *
   * Type bool, versions 9+, default false.
   *
   * @generated from JoinGroupResponse.json SkipAssignment
   */
  skipAssignment: boolean;
  /**
   * The ID that the member must use in later requests to the group. It is also set with
   * MEMBER_ID_REQUIRED (79).
   *
   * Type string, versions 0+.
   *
   * @generated from JoinGroupResponse.json MemberId
   */
  memberId: string;
  /**
   * All members of the new generation, including the leader, as input to the assignor. Only the
   * leader receives them; for the others, it is empty.
   *
   * Type []JoinGroupResponseMember, versions 0+.
   *
   * @generated from JoinGroupResponse.json Members
   */
  members: readonly JoinGroupResponseMember[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the new generation, the selected protocol and the group's leader, which also receives
 * every member's metadata. After MEMBER_ID_REQUIRED (79), the client joins again with the
 * returned `memberId`, and after UNKNOWN_MEMBER_ID (25) with an empty one. FENCED_INSTANCE_ID
 * (82) is fatal: another process uses the same `group.instance.id`.
 *
 * The input for encoding JoinGroupResponse. Omitted fields get their default value.
 */
export interface JoinGroupResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 2+, ignorable.
   * See {@linkcode JoinGroupResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the member joined. Errors include NOT_COORDINATOR (16), INCONSISTENT_GROUP_PROTOCOL (23),
   * UNKNOWN_MEMBER_ID (25), INVALID_SESSION_TIMEOUT (26), MEMBER_ID_REQUIRED (79) and
   * GROUP_MAX_SIZE_REACHED (81).
   *
   * Type int16, versions 0+.
   * See {@linkcode JoinGroupResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Increases with each rebalance of the group. The member sends it in SyncGroup, Heartbeat and
   * OffsetCommit to prove that it is up to date. It is -1 if the join failed.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode JoinGroupResponse.generationId}.
   */
  generationId?: number | undefined;
  /**
   * The group's protocol type, such as `consumer`, which the client should check against its own
   * (KIP-559). It can be null if there is an error.
   *
   * Type string, versions 7+, nullable in 7+, default null, ignorable.
   * See {@linkcode JoinGroupResponse.protocolType}.
   */
  protocolType?: string | null | undefined;
  /**
   * The protocol, or assignor, that most members prefer among those that all support. If the join
   * failed, it is empty or, from version 7, can be null.
   *
   * Type string, versions 0+, nullable in 7+.
   * See {@linkcode JoinGroupResponse.protocolName}.
   */
  protocolName: string | null;
  /**
   * The member ID of the group's leader. If it equals `memberId`, this member computes the
   * assignment and sends it in SyncGroup.
   *
   * Type string, versions 0+.
   * See {@linkcode JoinGroupResponse.leader}.
   */
  leader: string;
  /**
   * True if a static leader rejoined a stable group (KIP-814). It receives `members` so that it can
   * monitor their topics, but sends SyncGroup without computing a new assignment.
   *
   * Type bool, versions 9+, default false.
   * See {@linkcode JoinGroupResponse.skipAssignment}.
   */
  skipAssignment?: boolean | undefined;
  /**
   * The ID that the member must use in later requests to the group. It is also set with
   * MEMBER_ID_REQUIRED (79).
   *
   * Type string, versions 0+.
   * See {@linkcode JoinGroupResponse.memberId}.
   */
  memberId: string;
  /**
   * All members of the new generation, including the leader, as input to the assignor. Only the
   * leader receives them; for the others, it is empty.
   *
   * Type []JoinGroupResponseMember, versions 0+.
   * See {@linkcode JoinGroupResponse.members}.
   */
  members: readonly JoinGroupResponseMemberInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readJoinGroupResponseMemberList(
  r: Reader,
  n: number,
  version: number,
): readonly JoinGroupResponseMember[] {
  const flexible = version >= 6;
  const list = allocateList<JoinGroupResponseMember>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: JoinGroupResponseMember = {
      memberId: readString(r, "memberId", flexible),
      groupInstanceId: version >= 5 ? readNullableString(r, "groupInstanceId", flexible) : null,
      metadata: readBytes(r, "metadata", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readJoinGroupResponse(r: Reader, version: number): JoinGroupResponse {
  const flexible = version >= 6;
  const m: JoinGroupResponse = {
    throttleTimeMs: version >= 2 ? readInt32(r, "throttleTimeMs") : 0,
    errorCode: readInt16(r, "errorCode"),
    generationId: readInt32(r, "generationId"),
    protocolType: version >= 7 ? readNullableString(r, "protocolType", flexible, decodeCachedText)
      : null,
    protocolName: version >= 7 ? readNullableString(r, "protocolName", flexible, decodeCachedText)
      : readString(r, "protocolName", flexible, decodeCachedText),
    leader: readString(r, "leader", flexible),
    skipAssignment: version >= 9 ? readBool(r, "skipAssignment") : false,
    memberId: readString(r, "memberId", flexible),
    members: readJoinGroupResponseMemberList(
      r,
      readCount(r, "members", flexible, version >= 6 ? 4 : version >= 5 ? 8 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeJoinGroupResponseMemberList(
  w: Writer,
  list: readonly JoinGroupResponseMemberInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { memberId, groupInstanceId = null, metadata, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.GroupInstanceId !== undefined || raw.group_instance_id !== undefined) {
      checkSpelling(w, m, "groupInstanceId");
    }
    writeString(w, "memberId", memberId, flexible);
    if (version >= 5) writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
    writeBytes(w, "metadata", metadata, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeJoinGroupResponse(w: Writer, m: JoinGroupResponseInit, version: number): void {
  const flexible = version >= 6;
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    generationId = -1,
    protocolType = null,
    protocolName,
    leader,
    skipAssignment = false,
    memberId,
    members,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.GenerationId !== undefined || raw.generation_id !== undefined) {
    checkSpelling(w, m, "generationId");
  }
  if (raw.ProtocolType !== undefined || raw.protocol_type !== undefined) {
    checkSpelling(w, m, "protocolType");
  }
  if (raw.SkipAssignment !== undefined || raw.skip_assignment !== undefined) {
    checkSpelling(w, m, "skipAssignment");
  }
  if (version >= 2) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  let p = w.reserve(6);
  p = putInt16(w, p, "errorCode", errorCode);
  putInt32(w, p, "generationId", generationId);
  if (version >= 7) writeNullableString(w, "protocolType", protocolType, flexible);
  if (version >= 7) writeNullableString(w, "protocolName", protocolName, flexible);
  else writeString(w, "protocolName", protocolName, flexible);
  writeString(w, "leader", leader, flexible);
  if (version >= 9) writeBool(w, "skipAssignment", skipAssignment);
  else requireDefault(w, "skipAssignment", skipAssignment === false, "9+");
  writeString(w, "memberId", memberId, flexible);
  writeJoinGroupResponseMemberList(
    w,
    members,
    writeCount(w, "members", members, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The JoinGroup API for clients: encodes requests and decodes responses.
 *
 * A member sends this to the group coordinator to join a group under the classic protocol, and
 * again in each rebalance. The coordinator holds the response until all members have rejoined or
 * the rebalance timeout expires, and selects a leader to compute the assignment; SyncGroup
 * follows. The consumer protocol (KIP-848) uses ConsumerGroupHeartbeat instead.
 *
 * Returns the new generation, the selected protocol and the group's leader, which also receives
 * every member's metadata. After MEMBER_ID_REQUIRED (79), the client joins again with the
 * returned `memberId`, and after UNKNOWN_MEMBER_ID (25) with an empty one. FENCED_INSTANCE_ID
 * (82) is fatal: another process uses the same `group.instance.id`.
 *
 * See {@linkcode JoinGroupRequest} and {@linkcode JoinGroupResponse} for the fields.
 */
export const JoinGroup: Api<JoinGroupRequestInit, JoinGroupResponse> = {
  name: "JoinGroup",
  key: 11,
  minVersion: 0,
  maxVersion: 9,
  flexibleFrom: 6,
  throttlesFrom: 3,
  requestFields: {
    groupId: true,
    sessionTimeoutMs: true,
    rebalanceTimeoutMs: true,
    memberId: true,
    groupInstanceId: true,
    protocolType: true,
    protocols: [{
      name: true,
      metadata: true,
    }],
    reason: true,
  },
  encodeRequest: encodeJoinGroupRequest,
  decodeResponse: decodeJoinGroupResponse,
  requestWriter: [encodeJoinGroupRequest, 0, 9, writeJoinGroupRequest],
  responseReader: [decodeJoinGroupResponse, 0, 9, readJoinGroupResponse],
};

/** The JoinGroup API for servers: decodes requests and encodes responses. */
export const JoinGroupServer: ServerApi<JoinGroupRequest, JoinGroupResponseInit> = {
  name: "JoinGroup",
  key: 11,
  minVersion: 0,
  maxVersion: 9,
  flexibleFrom: 6,
  decodeRequest: decodeJoinGroupRequest,
  encodeResponse: encodeJoinGroupResponse,
  responseWriter: [encodeJoinGroupResponse, 0, 9, writeJoinGroupResponse],
  requestReader: [decodeJoinGroupRequest, 0, 9, readJoinGroupRequest],
};

const joinGroupRequestProtocolShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "metadata", type: "bytes", versions: [0, 32767], required: true },
  ],
};

/** Describes JoinGroupRequest for `formatJson` and `parseJson`. */
export const joinGroupRequestShape: Shape<JoinGroupRequest> = {
  name: "JoinGroupRequest",
  minVersion: 0,
  maxVersion: 9,
  fields: [
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    { name: "sessionTimeoutMs", type: "int32", versions: [0, 32767], required: true },
    {
      name: "rebalanceTimeoutMs",
      type: "int32",
      versions: [1, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "memberId", type: "string", versions: [0, 32767], required: true },
    {
      name: "groupInstanceId",
      type: "string",
      versions: [5, 32767],
      nullable: [5, 32767],
      default: null,
    },
    { name: "protocolType", type: "string", versions: [0, 32767], required: true },
    {
      name: "protocols",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: joinGroupRequestProtocolShape,
      required: true,
    },
    {
      name: "reason",
      type: "string",
      versions: [8, 32767],
      nullable: [8, 32767],
      default: null,
      ignorable: true,
    },
  ],
};

const joinGroupResponseMemberShape: StructShape = {
  fields: [
    { name: "memberId", type: "string", versions: [0, 32767] },
    {
      name: "groupInstanceId",
      type: "string",
      versions: [5, 32767],
      nullable: [5, 32767],
      default: null,
      ignorable: true,
    },
    { name: "metadata", type: "bytes", versions: [0, 32767] },
  ],
};

/** Describes JoinGroupResponse for `formatJson` and `parseJson`. */
export const joinGroupResponseShape: Shape<JoinGroupResponse> = {
  name: "JoinGroupResponse",
  minVersion: 0,
  maxVersion: 9,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [2, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "generationId", type: "int32", versions: [0, 32767], default: -1 },
    {
      name: "protocolType",
      type: "string",
      versions: [7, 32767],
      nullable: [7, 32767],
      default: null,
      ignorable: true,
    },
    { name: "protocolName", type: "string", versions: [0, 32767], nullable: [7, 32767] },
    { name: "leader", type: "string", versions: [0, 32767] },
    { name: "skipAssignment", type: "bool", versions: [9, 32767] },
    { name: "memberId", type: "string", versions: [0, 32767] },
    {
      name: "members",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: joinGroupResponseMemberShape,
    },
  ],
};
