// Generated from schemas/clients/LeaveGroup{Request,Response}.json. Do not edit.

/**
 * The LeaveGroup API (key 13), versions 0-5.
 *
 * A member of a classic group sends this to the group coordinator when it closes or unsubscribes,
 * so that the group rebalances without waiting for its session to expire. Static members normally
 * do not send it. From version 3, an admin client can use it to remove several members at once
 * (KIP-345).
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
  EMPTY,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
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
  writeCount,
  writeInt16,
  writeInt32,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a LeaveGroupRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeLeaveGroupRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LeaveGroupRequest {
  return runDecode("LeaveGroupRequest", 0, 5, readLeaveGroupRequest, body, version, options);
}

/**
 * Encodes a LeaveGroupRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 5.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeLeaveGroupRequest(message: LeaveGroupRequestInit, version: number): Bytes {
  return runEncode("LeaveGroupRequest", 0, 5, writeLeaveGroupRequest, message, version);
}

/** The codec of LeaveGroupRequest, for registries and tracing. */
export const LeaveGroupRequestCodec: MessageCodec<LeaveGroupRequest, LeaveGroupRequestInit> = {
  name: "LeaveGroupRequest",
  type: "request",
  module: "clients",
  apiKey: 13,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 4,
  decode: decodeLeaveGroupRequest,
  encode: encodeLeaveGroupRequest,
};

/** A struct in LeaveGroupRequest, versions 3-5. */
export interface LeaveGroupRequestMemberIdentity {
  /**
   * The ID that JoinGroup assigned to the member, or empty to select a static member by
   * `groupInstanceId` alone.
   *
   * Type string, versions 3+.
   *
   * @generated from LeaveGroupRequest.json MemberIdentity.MemberId
   */
  memberId: string;
  /**
   * The `group.instance.id` of a static member, or null for a dynamic one. If `memberId` is also
   * set and is not the instance's current one, the entry fails with FENCED_INSTANCE_ID (82).
   *
   * Type string, versions 3+, nullable in 3+, default null.
   *
   * @generated from LeaveGroupRequest.json MemberIdentity.GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * Free text for the coordinator's log that explains the departure, or null (KIP-800). The Java
   * client truncates it to 255 characters.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   *
   * @generated from LeaveGroupRequest.json MemberIdentity.Reason
   */
  reason: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding LeaveGroupRequestMemberIdentity. Omitted fields get their default value.
 */
export interface LeaveGroupRequestMemberIdentityInit {
  /**
   * The ID that JoinGroup assigned to the member, or empty to select a static member by
   * `groupInstanceId` alone.
   *
   * Type string, versions 3+.
   * See {@linkcode LeaveGroupRequestMemberIdentity.memberId}. Default: "".
   */
  memberId?: string | undefined;
  /**
   * The `group.instance.id` of a static member, or null for a dynamic one. If `memberId` is also
   * set and is not the instance's current one, the entry fails with FENCED_INSTANCE_ID (82).
   *
   * Type string, versions 3+, nullable in 3+, default null.
   * See {@linkcode LeaveGroupRequestMemberIdentity.groupInstanceId}.
   */
  groupInstanceId?: string | null | undefined;
  /**
   * Free text for the coordinator's log that explains the departure, or null (KIP-800). The Java
   * client truncates it to 255 characters.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   * See {@linkcode LeaveGroupRequestMemberIdentity.reason}.
   */
  reason?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A member of a classic group sends this to the group coordinator when it closes or unsubscribes,
 * so that the group rebalances without waiting for its session to expire. Static members normally
 * do not send it. From version 3, an admin client can use it to remove several members at once
 * (KIP-345).
 *
 * A request with API key 13. Versions: 0-5. Flexible versions: 4+.
 */
export interface LeaveGroupRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from LeaveGroupRequest.json GroupId
   */
  groupId: string;
  /**
   * The ID that JoinGroup assigned to the member that is leaving. From version 3, `members`
   * replaces it.
   *
   * Type string, versions 0-2.
   *
   * @generated from LeaveGroupRequest.json MemberId
   */
  memberId: string;
  /**
   * The members to remove. A consumer lists only itself, and an admin client can list many.
   *
   * Type []MemberIdentity, versions 3+.
   *
   * @generated from LeaveGroupRequest.json Members
   */
  members: readonly LeaveGroupRequestMemberIdentity[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A member of a classic group sends this to the group coordinator when it closes or unsubscribes,
 * so that the group rebalances without waiting for its session to expire. Static members normally
 * do not send it. From version 3, an admin client can use it to remove several members at once
 * (KIP-345).
 *
 * The input for encoding LeaveGroupRequest. Omitted fields get their default value.
 */
export interface LeaveGroupRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode LeaveGroupRequest.groupId}.
   */
  groupId: string;
  /**
   * The ID that JoinGroup assigned to the member that is leaving. From version 3, `members`
   * replaces it.
   *
   * Type string, versions 0-2.
   * See {@linkcode LeaveGroupRequest.memberId}.
   */
  memberId?: string | undefined;
  /**
   * The members to remove. A consumer lists only itself, and an admin client can list many.
   *
   * Type []MemberIdentity, versions 3+.
   * See {@linkcode LeaveGroupRequest.members}.
   */
  members?: readonly LeaveGroupRequestMemberIdentityInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readLeaveGroupRequestMemberIdentityList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaveGroupRequestMemberIdentity[] {
  const flexible = version >= 4;
  const list = allocateList<LeaveGroupRequestMemberIdentity>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaveGroupRequestMemberIdentity = {
      memberId: readString(r, "memberId", flexible),
      groupInstanceId: readNullableString(r, "groupInstanceId", flexible),
      reason: version >= 5 ? readNullableString(r, "reason", flexible) : null,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaveGroupRequest(r: Reader, version: number): LeaveGroupRequest {
  const flexible = version >= 4;
  const m: LeaveGroupRequest = {
    groupId: readString(r, "groupId", flexible, decodeCachedText),
    memberId: version >= 3 ? "" : readString(r, "memberId", flexible),
    members: version >= 3 ? readLeaveGroupRequestMemberIdentityList(
      r,
      readCount(r, "members", flexible, version === 4 ? 3 : 4),
      version,
    )
      : EMPTY,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeLeaveGroupRequestMemberIdentityList(
  w: Writer,
  list: readonly LeaveGroupRequestMemberIdentityInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterStruct(i, m);
    const { memberId = "", groupInstanceId = null, reason = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.MemberId !== undefined || raw.member_id !== undefined) checkSpelling(w, m, "memberId");
    if (raw.GroupInstanceId !== undefined || raw.group_instance_id !== undefined) {
      checkSpelling(w, m, "groupInstanceId");
    }
    if (raw.Reason !== undefined) checkSpelling(w, m, "reason");
    writeString(w, "memberId", memberId, flexible);
    writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
    if (version >= 5) writeNullableString(w, "reason", reason, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaveGroupRequest(w: Writer, m: LeaveGroupRequestInit, version: number): void {
  const flexible = version >= 4;
  const { groupId, memberId = "", members = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.MemberId !== undefined || raw.member_id !== undefined) checkSpelling(w, m, "memberId");
  if (raw.Members !== undefined) checkSpelling(w, m, "members");
  writeString(w, "groupId", groupId, flexible);
  if (version >= 3) requireDefault(w, "memberId", memberId === "", "0-2");
  else writeString(w, "memberId", memberId, flexible);
  if (version >= 3) {
    writeLeaveGroupRequestMemberIdentityList(
      w,
      members,
      writeCount(w, "members", members, flexible),
      version,
    );
  }
  else requireDefault(w, "members", isEmptyList(members), "3+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a LeaveGroupResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeLeaveGroupResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LeaveGroupResponse {
  return runDecode("LeaveGroupResponse", 0, 5, readLeaveGroupResponse, body, version, options);
}

/**
 * Encodes a LeaveGroupResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 5.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeLeaveGroupResponse(message: LeaveGroupResponseInit, version: number): Bytes {
  return runEncode("LeaveGroupResponse", 0, 5, writeLeaveGroupResponse, message, version);
}

/** The codec of LeaveGroupResponse, for registries and tracing. */
export const LeaveGroupResponseCodec: MessageCodec<LeaveGroupResponse, LeaveGroupResponseInit> = {
  name: "LeaveGroupResponse",
  type: "response",
  module: "clients",
  apiKey: 13,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 4,
  decode: decodeLeaveGroupResponse,
  encode: encodeLeaveGroupResponse,
};

/** A struct in LeaveGroupResponse, versions 3-5. */
export interface LeaveGroupResponseMemberResponse {
  /**
   * The member that this result belongs to. It can be empty if the request selected the member by
   * `groupInstanceId` alone.
   *
   * Type string, versions 3+.
   *
   * @generated from LeaveGroupResponse.json MemberResponse.MemberId
   */
  memberId: string;
  /**
   * The instance ID from the request. It is null if the request selected the member by `memberId`
   * alone, even if that member is static.
   *
   * Type string, versions 3+, nullable in 3+.
   *
   * @generated from LeaveGroupResponse.json MemberResponse.GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * 0 if the member was removed, UNKNOWN_MEMBER_ID (25) if it is not in the group, or
   * FENCED_INSTANCE_ID (82) if its instance ID now belongs to another member ID.
   *
   * Type int16, versions 3+.
   *
   * @generated from LeaveGroupResponse.json MemberResponse.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding LeaveGroupResponseMemberResponse. Omitted fields get their default value.
 */
export interface LeaveGroupResponseMemberResponseInit {
  /**
   * The member that this result belongs to. It can be empty if the request selected the member by
   * `groupInstanceId` alone.
   *
   * Type string, versions 3+.
   * See {@linkcode LeaveGroupResponseMemberResponse.memberId}.
   */
  memberId: string;
  /**
   * The instance ID from the request. It is null if the request selected the member by `memberId`
   * alone, even if that member is static.
   *
   * Type string, versions 3+, nullable in 3+.
   * See {@linkcode LeaveGroupResponseMemberResponse.groupInstanceId}.
   */
  groupInstanceId: string | null;
  /**
   * 0 if the member was removed, UNKNOWN_MEMBER_ID (25) if it is not in the group, or
   * FENCED_INSTANCE_ID (82) if its instance ID now belongs to another member ID.
   *
   * Type int16, versions 3+.
   * See {@linkcode LeaveGroupResponseMemberResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reports whether each member was removed. A consumer that is closing can ignore errors, because
 * the coordinator removes it anyway when its session expires.
 *
 * A response with API key 13. Versions: 0-5. Flexible versions: 4+.
 */
export interface LeaveGroupResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   *
   * @generated from LeaveGroupResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error for the whole request, such as NOT_COORDINATOR (16) or GROUP_AUTHORIZATION_FAILED
   * (30), or 0. Before version 3, it also carries the member's own error, such as UNKNOWN_MEMBER_ID
   * (25).
   *
   * Type int16, versions 0+.
   *
   * @generated from LeaveGroupResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The outcome for each member in the request. Check these even if the top-level `errorCode` is 0.
   *
   * Type []MemberResponse, versions 3+.
   *
   * @generated from LeaveGroupResponse.json Members
   */
  members: readonly LeaveGroupResponseMemberResponse[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports whether each member was removed. A consumer that is closing can ignore errors, because
 * the coordinator removes it anyway when its session expires.
 *
 * The input for encoding LeaveGroupResponse. Omitted fields get their default value.
 */
export interface LeaveGroupResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   * See {@linkcode LeaveGroupResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error for the whole request, such as NOT_COORDINATOR (16) or GROUP_AUTHORIZATION_FAILED
   * (30), or 0. Before version 3, it also carries the member's own error, such as UNKNOWN_MEMBER_ID
   * (25).
   *
   * Type int16, versions 0+.
   * See {@linkcode LeaveGroupResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The outcome for each member in the request. Check these even if the top-level `errorCode` is 0.
   *
   * Type []MemberResponse, versions 3+.
   * See {@linkcode LeaveGroupResponse.members}.
   */
  members?: readonly LeaveGroupResponseMemberResponseInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readLeaveGroupResponseMemberResponseList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaveGroupResponseMemberResponse[] {
  const flexible = version >= 4;
  const list = allocateList<LeaveGroupResponseMemberResponse>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaveGroupResponseMemberResponse = {
      memberId: readString(r, "memberId", flexible),
      groupInstanceId: readNullableString(r, "groupInstanceId", flexible),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaveGroupResponse(r: Reader, version: number): LeaveGroupResponse {
  const flexible = version >= 4;
  const m: LeaveGroupResponse = {
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    errorCode: readInt16(r, "errorCode"),
    members: version >= 3 ? readLeaveGroupResponseMemberResponseList(
      r,
      readCount(r, "members", flexible, version >= 4 ? 5 : 6),
      version,
    )
      : EMPTY,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeLeaveGroupResponseMemberResponseList(
  w: Writer,
  list: readonly LeaveGroupResponseMemberResponseInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { memberId, groupInstanceId, errorCode = 0, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    writeString(w, "memberId", memberId, flexible);
    writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
    writeInt16(w, "errorCode", errorCode);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaveGroupResponse(w: Writer, m: LeaveGroupResponseInit, version: number): void {
  const flexible = version >= 4;
  const { throttleTimeMs = 0, errorCode = 0, members = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.Members !== undefined) checkSpelling(w, m, "members");
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeInt16(w, "errorCode", errorCode);
  if (version >= 3) {
    writeLeaveGroupResponseMemberResponseList(
      w,
      members,
      writeCount(w, "members", members, flexible),
      version,
    );
  }
  else requireDefault(w, "members", isEmptyList(members), "3+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The LeaveGroup API for clients: encodes requests and decodes responses.
 *
 * A member of a classic group sends this to the group coordinator when it closes or unsubscribes,
 * so that the group rebalances without waiting for its session to expire. Static members normally
 * do not send it. From version 3, an admin client can use it to remove several members at once
 * (KIP-345).
 *
 * Reports whether each member was removed. A consumer that is closing can ignore errors, because
 * the coordinator removes it anyway when its session expires.
 *
 * See {@linkcode LeaveGroupRequest} and {@linkcode LeaveGroupResponse} for the fields.
 */
export const LeaveGroup: Api<LeaveGroupRequestInit, LeaveGroupResponse> = {
  name: "LeaveGroup",
  key: 13,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 4,
  throttlesFrom: 2,
  requestFields: {
    groupId: true,
    memberId: true,
    members: [{
      memberId: true,
      groupInstanceId: true,
      reason: true,
    }],
  },
  encodeRequest: encodeLeaveGroupRequest,
  decodeResponse: decodeLeaveGroupResponse,
  requestWriter: [encodeLeaveGroupRequest, 0, 5, writeLeaveGroupRequest],
  responseReader: [decodeLeaveGroupResponse, 0, 5, readLeaveGroupResponse],
};

/** The LeaveGroup API for servers: decodes requests and encodes responses. */
export const LeaveGroupServer: ServerApi<LeaveGroupRequest, LeaveGroupResponseInit> = {
  name: "LeaveGroup",
  key: 13,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 4,
  decodeRequest: decodeLeaveGroupRequest,
  encodeResponse: encodeLeaveGroupResponse,
  responseWriter: [encodeLeaveGroupResponse, 0, 5, writeLeaveGroupResponse],
  requestReader: [decodeLeaveGroupRequest, 0, 5, readLeaveGroupRequest],
};

const leaveGroupRequestMemberIdentityShape: StructShape = {
  fields: [
    { name: "memberId", type: "string", versions: [3, 32767] },
    {
      name: "groupInstanceId",
      type: "string",
      versions: [3, 32767],
      nullable: [3, 32767],
      default: null,
    },
    {
      name: "reason",
      type: "string",
      versions: [5, 32767],
      nullable: [5, 32767],
      default: null,
      ignorable: true,
    },
  ],
};

/** Describes LeaveGroupRequest for `formatJson` and `parseJson`. */
export const leaveGroupRequestShape: Shape<LeaveGroupRequest> = {
  name: "LeaveGroupRequest",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    { name: "memberId", type: "string", versions: [0, 2] },
    {
      name: "members",
      type: "struct",
      array: true,
      versions: [3, 32767],
      struct: leaveGroupRequestMemberIdentityShape,
    },
  ],
};

const leaveGroupResponseMemberResponseShape: StructShape = {
  fields: [
    { name: "memberId", type: "string", versions: [3, 32767] },
    { name: "groupInstanceId", type: "string", versions: [3, 32767], nullable: [3, 32767] },
    { name: "errorCode", type: "int16", versions: [3, 32767] },
  ],
};

/** Describes LeaveGroupResponse for `formatJson` and `parseJson`. */
export const leaveGroupResponseShape: Shape<LeaveGroupResponse> = {
  name: "LeaveGroupResponse",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "members",
      type: "struct",
      array: true,
      versions: [3, 32767],
      struct: leaveGroupResponseMemberResponseShape,
    },
  ],
};
