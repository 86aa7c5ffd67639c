// Generated from schemas/clients/JoinGroup{Request,Response}.json. Do not edit.

/**
 * JoinGroup (API, key 11), versions 0-9.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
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
 * Decodes the body of a JoinGroup request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 9.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 9.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeJoinGroupRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): JoinGroupRequest {
  return runDecode("JoinGroupRequest", 0, 9, readJoinGroupRequest, body, version, options);
}

/**
 * Encodes the body of a JoinGroup request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 9.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeJoinGroupRequest(message: JoinGroupRequestInit, version: number): Bytes {
  return runEncode("JoinGroupRequest", 0, 9, writeJoinGroupRequest, message, version);
}

/** Both directions of JoinGroupRequest, for registries. */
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
  write: writeJoinGroupRequest,
};

/** Part of JoinGroupRequest, versions 0-9. */
export interface JoinGroupRequestProtocol {
  /**
   * string, versions 0+.
   *
   * @generated from JoinGroupRequest.json JoinGroupRequestProtocol.Name
   */
  name: string;
  /**
   * bytes, versions 0+.
   *
   * @generated from JoinGroupRequest.json JoinGroupRequestProtocol.Metadata
   */
  metadata: Uint8Array;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/** What encoders take for JoinGroupRequestProtocol; fields with a default may be left out. */
export interface JoinGroupRequestProtocolInit {
  /** See {@linkcode JoinGroupRequestProtocol.name}. */
  name: string;
  /** See {@linkcode JoinGroupRequestProtocol.metadata}. */
  metadata: Uint8Array;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** JoinGroupRequest: a request, key 11, versions 0-9, flexible versions 6+. */
export interface JoinGroupRequest {
  /**
   * string, versions 0+, groupId.
   *
   * @generated from JoinGroupRequest.json GroupId
   */
  groupId: string;
  /**
   * int32, versions 0+.
   *
   * @generated from JoinGroupRequest.json SessionTimeoutMs
   */
  sessionTimeoutMs: number;
  /**
   * int32, versions 1+, default -1, ignorable.
   *
   * @generated from JoinGroupRequest.json RebalanceTimeoutMs
   */
  rebalanceTimeoutMs: number;
  /**
   * string, versions 0+.
   *
   * @generated from JoinGroupRequest.json MemberId
   */
  memberId: string;
  /**
   * string, versions 5+, nullable 5+, default null.
   *
   * @generated from JoinGroupRequest.json GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * string, versions 0+.
   *
   * @generated from JoinGroupRequest.json ProtocolType
   */
  protocolType: string;
  /**
   * []JoinGroupRequestProtocol, versions 0+.
   *
   * @generated from JoinGroupRequest.json Protocols
   */
  protocols: readonly JoinGroupRequestProtocol[];
  /**
   * string, versions 8+, nullable 8+, default null, ignorable.
   *
   * @generated from JoinGroupRequest.json Reason
   */
  reason: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for JoinGroupRequest; fields with a default may be left out. */
export interface JoinGroupRequestInit {
  /** See {@linkcode JoinGroupRequest.groupId}. */
  groupId: string;
  /** See {@linkcode JoinGroupRequest.sessionTimeoutMs}. */
  sessionTimeoutMs: number;
  /** See {@linkcode JoinGroupRequest.rebalanceTimeoutMs}. */
  rebalanceTimeoutMs?: number | undefined;
  /** See {@linkcode JoinGroupRequest.memberId}. */
  memberId: string;
  /** See {@linkcode JoinGroupRequest.groupInstanceId}. */
  groupInstanceId?: string | null | undefined;
  /** See {@linkcode JoinGroupRequest.protocolType}. */
  protocolType: string;
  /** See {@linkcode JoinGroupRequest.protocols}. */
  protocols: readonly JoinGroupRequestProtocolInit[];
  /** See {@linkcode JoinGroupRequest.reason}. */
  reason?: string | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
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
 * Decodes the body of a JoinGroup response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 9.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 9.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeJoinGroupResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): JoinGroupResponse {
  return runDecode("JoinGroupResponse", 0, 9, readJoinGroupResponse, body, version, options);
}

/**
 * Encodes the body of a JoinGroup response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 9.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeJoinGroupResponse(message: JoinGroupResponseInit, version: number): Bytes {
  return runEncode("JoinGroupResponse", 0, 9, writeJoinGroupResponse, message, version);
}

/** Both directions of JoinGroupResponse, for registries. */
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
  write: writeJoinGroupResponse,
};

/** Part of JoinGroupResponse, versions 0-9. */
export interface JoinGroupResponseMember {
  /**
   * string, versions 0+.
   *
   * @generated from JoinGroupResponse.json JoinGroupResponseMember.MemberId
   */
  memberId: string;
  /**
   * string, versions 5+, nullable 5+, default null, ignorable.
   *
   * @generated from JoinGroupResponse.json JoinGroupResponseMember.GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * bytes, versions 0+.
   *
   * @generated from JoinGroupResponse.json JoinGroupResponseMember.Metadata
   */
  metadata: Uint8Array;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/** What encoders take for JoinGroupResponseMember; fields with a default may be left out. */
export interface JoinGroupResponseMemberInit {
  /** See {@linkcode JoinGroupResponseMember.memberId}. */
  memberId: string;
  /** See {@linkcode JoinGroupResponseMember.groupInstanceId}. */
  groupInstanceId?: string | null | undefined;
  /** See {@linkcode JoinGroupResponseMember.metadata}. */
  metadata: Uint8Array;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** JoinGroupResponse: a response, key 11, versions 0-9, flexible versions 6+. */
export interface JoinGroupResponse {
  /**
   * int32, versions 2+, ignorable.
   *
   * @generated from JoinGroupResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from JoinGroupResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * int32, versions 0+, default -1.
   *
   * @generated from JoinGroupResponse.json GenerationId
   */
  generationId: number;
  /**
   * string, versions 7+, nullable 7+, default null, ignorable.
   *
   * @generated from JoinGroupResponse.json ProtocolType
   */
  protocolType: string | null;
  /**
   * string, versions 0+, nullable 7+.
   *
   * @generated from JoinGroupResponse.json ProtocolName
   */
  protocolName: string | null;
  /**
   * string, versions 0+.
   *
   * @generated from JoinGroupResponse.json Leader
   */
  leader: string;
  /**
   * bool, versions 9+, default false.
   *
   * @generated from JoinGroupResponse.json SkipAssignment
   */
  skipAssignment: boolean;
  /**
   * string, versions 0+.
   *
   * @generated from JoinGroupResponse.json MemberId
   */
  memberId: string;
  /**
   * []JoinGroupResponseMember, versions 0+.
   *
   * @generated from JoinGroupResponse.json Members
   */
  members: readonly JoinGroupResponseMember[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for JoinGroupResponse; fields with a default may be left out. */
export interface JoinGroupResponseInit {
  /** See {@linkcode JoinGroupResponse.throttleTimeMs}. */
  throttleTimeMs?: number | undefined;
  /** See {@linkcode JoinGroupResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode JoinGroupResponse.generationId}. */
  generationId?: number | undefined;
  /** See {@linkcode JoinGroupResponse.protocolType}. */
  protocolType?: string | null | undefined;
  /** See {@linkcode JoinGroupResponse.protocolName}. */
  protocolName: string | null;
  /** See {@linkcode JoinGroupResponse.leader}. */
  leader: string;
  /** See {@linkcode JoinGroupResponse.skipAssignment}. */
  skipAssignment?: boolean | undefined;
  /** See {@linkcode JoinGroupResponse.memberId}. */
  memberId: string;
  /** See {@linkcode JoinGroupResponse.members}. */
  members: readonly JoinGroupResponseMemberInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
    const { memberId, groupInstanceId = null, metadata, unknownTaggedFields } = m;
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
    errorCode,
    generationId = -1,
    protocolType = null,
    protocolName,
    leader,
    skipAssignment = false,
    memberId,
    members,
    unknownTaggedFields,
  } = m;
  if (version >= 2) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  const atErrorCode = w.reserve(6);
  putInt16(w, atErrorCode, "errorCode", errorCode);
  putInt32(w, atErrorCode + 2, "generationId", generationId);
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

/** The client's half of JoinGroup. */
export const JoinGroup: Api<JoinGroupRequestInit, JoinGroupResponse> = {
  name: "JoinGroup",
  key: 11,
  minVersion: 0,
  maxVersion: 9,
  flexibleFrom: 6,
  throttlesFrom: 3,
  encodeRequest: encodeJoinGroupRequest,
  decodeResponse: decodeJoinGroupResponse,
};

/** The broker's half of JoinGroup. */
export const JoinGroupServer: ServerApi<JoinGroupRequest, JoinGroupResponseInit> = {
  name: "JoinGroup",
  key: 11,
  minVersion: 0,
  maxVersion: 9,
  flexibleFrom: 6,
  decodeRequest: decodeJoinGroupRequest,
  encodeResponse: encodeJoinGroupResponse,
};

const joinGroupRequestProtocolShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "metadata", type: "bytes", versions: [0, 32767] },
  ],
};

/** The shape of JoinGroupRequest. */
export const joinGroupRequestShape: Shape = {
  name: "JoinGroupRequest",
  minVersion: 0,
  maxVersion: 9,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767] },
    { name: "sessionTimeoutMs", type: "int32", versions: [0, 32767] },
    {
      name: "rebalanceTimeoutMs",
      type: "int32",
      versions: [1, 32767],
      default: -1,
      ignorable: true,
    },
    { name: "memberId", type: "string", versions: [0, 32767] },
    {
      name: "groupInstanceId",
      type: "string",
      versions: [5, 32767],
      nullable: [5, 32767],
      default: null,
    },
    { name: "protocolType", type: "string", versions: [0, 32767] },
    {
      name: "protocols",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: joinGroupRequestProtocolShape,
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

/** The shape of JoinGroupResponse. */
export const joinGroupResponseShape: Shape = {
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
