// Generated from schemas/clients/JoinGroup{Request,Response}.json. Do not edit.

/**
 * The JoinGroup API (key 11), versions 0-9.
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

/** The codec of JoinGroupRequest, for registries, `encodeInto` and tracing. */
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

/** A struct in JoinGroupRequest, versions 0-9. */
export interface JoinGroupRequestProtocol {
  /**
   * Type string, versions 0+.
   *
   * @generated from JoinGroupRequest.json JoinGroupRequestProtocol.Name
   */
  name: string;
  /**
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
  /** See {@linkcode JoinGroupRequestProtocol.name}. */
  name: string;
  /** See {@linkcode JoinGroupRequestProtocol.metadata}. */
  metadata: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 11. Versions: 0-9. Flexible versions: 6+. */
export interface JoinGroupRequest {
  /**
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from JoinGroupRequest.json GroupId
   */
  groupId: string;
  /**
   * Type int32, versions 0+.
   *
   * @generated from JoinGroupRequest.json SessionTimeoutMs
   */
  sessionTimeoutMs: number;
  /**
   * Type int32, versions 1+, default -1, ignorable.
   *
   * @generated from JoinGroupRequest.json RebalanceTimeoutMs
   */
  rebalanceTimeoutMs: number;
  /**
   * Type string, versions 0+.
   *
   * @generated from JoinGroupRequest.json MemberId
   */
  memberId: string;
  /**
   * Type string, versions 5+, nullable in 5+, default null.
   *
   * @generated from JoinGroupRequest.json GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * Type string, versions 0+.
   *
   * @generated from JoinGroupRequest.json ProtocolType
   */
  protocolType: string;
  /**
   * Type []JoinGroupRequestProtocol, versions 0+.
   *
   * @generated from JoinGroupRequest.json Protocols
   */
  protocols: readonly JoinGroupRequestProtocol[];
  /**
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

/** The input for encoding JoinGroupRequest. Omitted fields get their default value. */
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

/** The codec of JoinGroupResponse, for registries, `encodeInto` and tracing. */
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

/** A struct in JoinGroupResponse, versions 0-9. */
export interface JoinGroupResponseMember {
  /**
   * Type string, versions 0+.
   *
   * @generated from JoinGroupResponse.json JoinGroupResponseMember.MemberId
   */
  memberId: string;
  /**
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   *
   * @generated from JoinGroupResponse.json JoinGroupResponseMember.GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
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
  /** See {@linkcode JoinGroupResponseMember.memberId}. */
  memberId: string;
  /** See {@linkcode JoinGroupResponseMember.groupInstanceId}. */
  groupInstanceId?: string | null | undefined;
  /** See {@linkcode JoinGroupResponseMember.metadata}. */
  metadata: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 11. Versions: 0-9. Flexible versions: 6+. */
export interface JoinGroupResponse {
  /**
   * Type int32, versions 2+, ignorable.
   *
   * @generated from JoinGroupResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from JoinGroupResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Type int32, versions 0+, default -1.
   *
   * @generated from JoinGroupResponse.json GenerationId
   */
  generationId: number;
  /**
   * Type string, versions 7+, nullable in 7+, default null, ignorable.
   *
   * @generated from JoinGroupResponse.json ProtocolType
   */
  protocolType: string | null;
  /**
   * Type string, versions 0+, nullable in 7+.
   *
   * @generated from JoinGroupResponse.json ProtocolName
   */
  protocolName: string | null;
  /**
   * Type string, versions 0+.
   *
   * @generated from JoinGroupResponse.json Leader
   */
  leader: string;
  /**
   * Type bool, versions 9+, default false.
   *
   * @generated from JoinGroupResponse.json SkipAssignment
   */
  skipAssignment: boolean;
  /**
   * Type string, versions 0+.
   *
   * @generated from JoinGroupResponse.json MemberId
   */
  memberId: string;
  /**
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

/** The input for encoding JoinGroupResponse. Omitted fields get their default value. */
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

/** The JoinGroup API for clients: encodes requests and decodes responses. */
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

/** The JoinGroup API for servers: decodes requests and encodes responses. */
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
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "metadata", type: "bytes", versions: [0, 32767], required: true },
  ],
};

/** Describes JoinGroupRequest for `formatJson` and `parseJson`. */
export const joinGroupRequestShape: Shape = {
  name: "JoinGroupRequest",
  minVersion: 0,
  maxVersion: 9,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], required: true },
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
