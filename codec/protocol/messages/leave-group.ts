// Generated from schemas/clients/LeaveGroup{Request,Response}.json. Do not edit.

/**
 * LeaveGroup (API, key 13), versions 0-5.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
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
 * Decodes the body of a LeaveGroup request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 5.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 5.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeLeaveGroupRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LeaveGroupRequest {
  return runDecode("LeaveGroupRequest", 0, 5, readLeaveGroupRequest, body, version, options);
}

/**
 * Encodes the body of a LeaveGroup request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 5.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeLeaveGroupRequest(message: LeaveGroupRequestInit, version: number): Bytes {
  return runEncode("LeaveGroupRequest", 0, 5, writeLeaveGroupRequest, message, version);
}

/** Both directions of LeaveGroupRequest, for registries. */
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
  write: writeLeaveGroupRequest,
};

/** Part of LeaveGroupRequest, versions 3-5. */
export interface LeaveGroupRequestMemberIdentity {
  /**
   * string, versions 3+.
   *
   * @generated from LeaveGroupRequest.json MemberIdentity.MemberId
   */
  memberId: string;
  /**
   * string, versions 3+, nullable 3+, default null.
   *
   * @generated from LeaveGroupRequest.json MemberIdentity.GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * string, versions 5+, nullable 5+, default null, ignorable.
   *
   * @generated from LeaveGroupRequest.json MemberIdentity.Reason
   */
  reason: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for LeaveGroupRequestMemberIdentity; fields with a default may be left out.
 */
export interface LeaveGroupRequestMemberIdentityInit {
  /** See {@linkcode LeaveGroupRequestMemberIdentity.memberId}. */
  memberId: string;
  /** See {@linkcode LeaveGroupRequestMemberIdentity.groupInstanceId}. */
  groupInstanceId?: string | null | undefined;
  /** See {@linkcode LeaveGroupRequestMemberIdentity.reason}. */
  reason?: string | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** LeaveGroupRequest: a request, key 13, versions 0-5, flexible versions 4+. */
export interface LeaveGroupRequest {
  /**
   * string, versions 0+, groupId.
   *
   * @generated from LeaveGroupRequest.json GroupId
   */
  groupId: string;
  /**
   * string, versions 0-2.
   *
   * @generated from LeaveGroupRequest.json MemberId
   */
  memberId: string;
  /**
   * []MemberIdentity, versions 3+.
   *
   * @generated from LeaveGroupRequest.json Members
   */
  members: readonly LeaveGroupRequestMemberIdentity[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for LeaveGroupRequest; fields with a default may be left out. */
export interface LeaveGroupRequestInit {
  /** See {@linkcode LeaveGroupRequest.groupId}. */
  groupId: string;
  /** See {@linkcode LeaveGroupRequest.memberId}. */
  memberId?: string | undefined;
  /** See {@linkcode LeaveGroupRequest.members}. */
  members?: readonly LeaveGroupRequestMemberIdentityInit[] | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
    const { memberId, groupInstanceId = null, reason = null, unknownTaggedFields } = m;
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
 * Decodes the body of a LeaveGroup response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 5.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 5.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeLeaveGroupResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LeaveGroupResponse {
  return runDecode("LeaveGroupResponse", 0, 5, readLeaveGroupResponse, body, version, options);
}

/**
 * Encodes the body of a LeaveGroup response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 5.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeLeaveGroupResponse(message: LeaveGroupResponseInit, version: number): Bytes {
  return runEncode("LeaveGroupResponse", 0, 5, writeLeaveGroupResponse, message, version);
}

/** Both directions of LeaveGroupResponse, for registries. */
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
  write: writeLeaveGroupResponse,
};

/** Part of LeaveGroupResponse, versions 3-5. */
export interface LeaveGroupResponseMemberResponse {
  /**
   * string, versions 3+.
   *
   * @generated from LeaveGroupResponse.json MemberResponse.MemberId
   */
  memberId: string;
  /**
   * string, versions 3+, nullable 3+.
   *
   * @generated from LeaveGroupResponse.json MemberResponse.GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * int16, versions 3+.
   *
   * @generated from LeaveGroupResponse.json MemberResponse.ErrorCode
   */
  errorCode: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for LeaveGroupResponseMemberResponse; fields with a default may be left out.
 */
export interface LeaveGroupResponseMemberResponseInit {
  /** See {@linkcode LeaveGroupResponseMemberResponse.memberId}. */
  memberId: string;
  /** See {@linkcode LeaveGroupResponseMemberResponse.groupInstanceId}. */
  groupInstanceId: string | null;
  /** See {@linkcode LeaveGroupResponseMemberResponse.errorCode}. */
  errorCode: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** LeaveGroupResponse: a response, key 13, versions 0-5, flexible versions 4+. */
export interface LeaveGroupResponse {
  /**
   * int32, versions 1+, ignorable.
   *
   * @generated from LeaveGroupResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from LeaveGroupResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * []MemberResponse, versions 3+.
   *
   * @generated from LeaveGroupResponse.json Members
   */
  members: readonly LeaveGroupResponseMemberResponse[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for LeaveGroupResponse; fields with a default may be left out. */
export interface LeaveGroupResponseInit {
  /** See {@linkcode LeaveGroupResponse.throttleTimeMs}. */
  throttleTimeMs?: number | undefined;
  /** See {@linkcode LeaveGroupResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode LeaveGroupResponse.members}. */
  members?: readonly LeaveGroupResponseMemberResponseInit[] | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
    const { memberId, groupInstanceId, errorCode, unknownTaggedFields } = m;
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
  const { throttleTimeMs = 0, errorCode, members = EMPTY, unknownTaggedFields } = m;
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

/** The client's half of LeaveGroup. */
export const LeaveGroup: Api<LeaveGroupRequestInit, LeaveGroupResponse> = {
  name: "LeaveGroup",
  key: 13,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 4,
  throttlesFrom: 2,
  encodeRequest: encodeLeaveGroupRequest,
  decodeResponse: decodeLeaveGroupResponse,
};

/** The broker's half of LeaveGroup. */
export const LeaveGroupServer: ServerApi<LeaveGroupRequest, LeaveGroupResponseInit> = {
  name: "LeaveGroup",
  key: 13,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 4,
  decodeRequest: decodeLeaveGroupRequest,
  encodeResponse: encodeLeaveGroupResponse,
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

/** The shape of LeaveGroupRequest. */
export const leaveGroupRequestShape: Shape = {
  name: "LeaveGroupRequest",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767] },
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

/** The shape of LeaveGroupResponse. */
export const leaveGroupResponseShape: Shape = {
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
