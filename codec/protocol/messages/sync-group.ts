// Generated from schemas/clients/SyncGroup{Request,Response}.json. Do not edit.

/**
 * The SyncGroup API (key 14), versions 0-5.
 *
 * Every member of a classic group sends this to the group coordinator after JoinGroup to receive
 * its assignment. The leader's request carries the assignments of all members, and the
 * coordinator holds the other responses until it has stored them.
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
  type MessageCodec,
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
  writeBytes,
  writeCount,
  writeInt16,
  writeInt32,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a SyncGroupRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeSyncGroupRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): SyncGroupRequest {
  return runDecode("SyncGroupRequest", 0, 5, readSyncGroupRequest, body, version, options);
}

/**
 * Encodes a SyncGroupRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 5.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeSyncGroupRequest(message: SyncGroupRequestInit, version: number): Bytes {
  return runEncode("SyncGroupRequest", 0, 5, writeSyncGroupRequest, message, version);
}

/** The codec of SyncGroupRequest, for registries and tracing. */
export const SyncGroupRequestCodec: MessageCodec<SyncGroupRequest, SyncGroupRequestInit> = {
  name: "SyncGroupRequest",
  type: "request",
  module: "clients",
  apiKey: 14,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 4,
  decode: decodeSyncGroupRequest,
  encode: encodeSyncGroupRequest,
};

/** A struct in SyncGroupRequest, versions 0-5. */
export interface SyncGroupRequestAssignment {
  /**
   * The member that receives this assignment, as listed in `members` of the JoinGroup response.
   *
   * Type string, versions 0+.
   *
   * @generated from SyncGroupRequest.json SyncGroupRequestAssignment.MemberId
   */
  memberId: string;
  /**
   * The bytes that the coordinator stores and returns to that member. For a consumer, they are a
   * ConsumerProtocolAssignment, prefixed with its version as an int16.
   *
   * Type bytes, versions 0+.
   *
   * @generated from SyncGroupRequest.json SyncGroupRequestAssignment.Assignment
   */
  assignment: Uint8Array;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding SyncGroupRequestAssignment. Omitted fields get their default value.
 */
export interface SyncGroupRequestAssignmentInit {
  /**
   * The member that receives this assignment, as listed in `members` of the JoinGroup response.
   *
   * Type string, versions 0+.
   * See {@linkcode SyncGroupRequestAssignment.memberId}.
   */
  memberId: string;
  /**
   * The bytes that the coordinator stores and returns to that member. For a consumer, they are a
   * ConsumerProtocolAssignment, prefixed with its version as an int16.
   *
   * Type bytes, versions 0+.
   * See {@linkcode SyncGroupRequestAssignment.assignment}.
   */
  assignment: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Every member of a classic group sends this to the group coordinator after JoinGroup to receive
 * its assignment. The leader's request carries the assignments of all members, and the
 * coordinator holds the other responses until it has stored them.
 *
 * A request with API key 14. Versions: 0-5. Flexible versions: 4+.
 */
export interface SyncGroupRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from SyncGroupRequest.json GroupId
   */
  groupId: string;
  /**
   * The generation from the member's latest JoinGroup response. If the group has moved to another
   * generation, the request fails with ILLEGAL_GENERATION (22).
   *
   * Type int32, versions 0+.
   *
   * @generated from SyncGroupRequest.json GenerationId
   */
  generationId: number;
  /**
   * The ID that JoinGroup assigned to the member. If the coordinator has removed the member, for
   * example after a session timeout, the request fails with UNKNOWN_MEMBER_ID (25).
   *
   * Type string, versions 0+.
   *
   * @generated from SyncGroupRequest.json MemberId
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 3+, nullable in 3+, default null.
   *
   * @generated from SyncGroupRequest.json GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * The protocol type from the JoinGroup response, or null to skip the check. One that differs from
   * the group's fails with INCONSISTENT_GROUP_PROTOCOL (23), as specified in KIP-559.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   *
   * @generated from SyncGroupRequest.json ProtocolType
   */
  protocolType: string | null;
  /**
   * The protocol that the JoinGroup response selected, or null to skip the check. One that differs
   * from the group's fails with INCONSISTENT_GROUP_PROTOCOL (23), as specified in KIP-559.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   *
   * @generated from SyncGroupRequest.json ProtocolName
   */
  protocolName: string | null;
  /**
   * The leader sends one entry for each member, including itself, and the other members send none.
   * A member that the leader omits receives an empty assignment.
   *
   * Type []SyncGroupRequestAssignment, versions 0+.
   *
   * @generated from SyncGroupRequest.json Assignments
   */
  assignments: readonly SyncGroupRequestAssignment[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Every member of a classic group sends this to the group coordinator after JoinGroup to receive
 * its assignment. The leader's request carries the assignments of all members, and the
 * coordinator holds the other responses until it has stored them.
 *
 * The input for encoding SyncGroupRequest. Omitted fields get their default value.
 */
export interface SyncGroupRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode SyncGroupRequest.groupId}.
   */
  groupId: string;
  /**
   * The generation from the member's latest JoinGroup response. If the group has moved to another
   * generation, the request fails with ILLEGAL_GENERATION (22).
   *
   * Type int32, versions 0+.
   * See {@linkcode SyncGroupRequest.generationId}.
   */
  generationId: number;
  /**
   * The ID that JoinGroup assigned to the member. If the coordinator has removed the member, for
   * example after a session timeout, the request fails with UNKNOWN_MEMBER_ID (25).
   *
   * Type string, versions 0+.
   * See {@linkcode SyncGroupRequest.memberId}.
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 3+, nullable in 3+, default null.
   * See {@linkcode SyncGroupRequest.groupInstanceId}.
   */
  groupInstanceId?: string | null | undefined;
  /**
   * The protocol type from the JoinGroup response, or null to skip the check. One that differs from
   * the group's fails with INCONSISTENT_GROUP_PROTOCOL (23), as specified in KIP-559.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   * See {@linkcode SyncGroupRequest.protocolType}.
   */
  protocolType?: string | null | undefined;
  /**
   * The protocol that the JoinGroup response selected, or null to skip the check. One that differs
   * from the group's fails with INCONSISTENT_GROUP_PROTOCOL (23), as specified in KIP-559.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   * See {@linkcode SyncGroupRequest.protocolName}.
   */
  protocolName?: string | null | undefined;
  /**
   * The leader sends one entry for each member, including itself, and the other members send none.
   * A member that the leader omits receives an empty assignment.
   *
   * Type []SyncGroupRequestAssignment, versions 0+.
   * See {@linkcode SyncGroupRequest.assignments}. Default: empty.
   */
  assignments?: readonly SyncGroupRequestAssignmentInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readSyncGroupRequestAssignmentList(
  r: Reader,
  n: number,
  version: number,
): readonly SyncGroupRequestAssignment[] {
  const flexible = version >= 4;
  const list = allocateList<SyncGroupRequestAssignment>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: SyncGroupRequestAssignment = {
      memberId: readString(r, "memberId", flexible),
      assignment: readBytes(r, "assignment", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readSyncGroupRequest(r: Reader, version: number): SyncGroupRequest {
  const flexible = version >= 4;
  const m: SyncGroupRequest = {
    groupId: readString(r, "groupId", flexible, decodeCachedText),
    generationId: readInt32(r, "generationId"),
    memberId: readString(r, "memberId", flexible),
    groupInstanceId: version >= 3 ? readNullableString(r, "groupInstanceId", flexible) : null,
    protocolType: version >= 5 ? readNullableString(r, "protocolType", flexible, decodeCachedText)
      : null,
    protocolName: version >= 5 ? readNullableString(r, "protocolName", flexible, decodeCachedText)
      : null,
    assignments: readSyncGroupRequestAssignmentList(
      r,
      readCount(r, "assignments", flexible, version >= 4 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeSyncGroupRequestAssignmentList(
  w: Writer,
  list: readonly SyncGroupRequestAssignmentInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { memberId, assignment, unknownTaggedFields } = m;
    writeString(w, "memberId", memberId, flexible);
    writeBytes(w, "assignment", assignment, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeSyncGroupRequest(w: Writer, m: SyncGroupRequestInit, version: number): void {
  const flexible = version >= 4;
  const {
    groupId,
    generationId,
    memberId,
    groupInstanceId = null,
    protocolType = null,
    protocolName = null,
    assignments = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.GroupInstanceId !== undefined || raw.group_instance_id !== undefined) {
    checkSpelling(w, m, "groupInstanceId");
  }
  if (raw.ProtocolType !== undefined || raw.protocol_type !== undefined) {
    checkSpelling(w, m, "protocolType");
  }
  if (raw.ProtocolName !== undefined || raw.protocol_name !== undefined) {
    checkSpelling(w, m, "protocolName");
  }
  if (raw.Assignments !== undefined) checkSpelling(w, m, "assignments");
  writeString(w, "groupId", groupId, flexible);
  writeInt32(w, "generationId", generationId);
  writeString(w, "memberId", memberId, flexible);
  if (version >= 3) writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
  else requireDefault(w, "groupInstanceId", groupInstanceId === null, "3+");
  if (version >= 5) writeNullableString(w, "protocolType", protocolType, flexible);
  if (version >= 5) writeNullableString(w, "protocolName", protocolName, flexible);
  writeSyncGroupRequestAssignmentList(
    w,
    assignments,
    writeCount(w, "assignments", assignments, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a SyncGroupResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeSyncGroupResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): SyncGroupResponse {
  return runDecode("SyncGroupResponse", 0, 5, readSyncGroupResponse, body, version, options);
}

/**
 * Encodes a SyncGroupResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 5.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeSyncGroupResponse(message: SyncGroupResponseInit, version: number): Bytes {
  return runEncode("SyncGroupResponse", 0, 5, writeSyncGroupResponse, message, version);
}

/** The codec of SyncGroupResponse, for registries and tracing. */
export const SyncGroupResponseCodec: MessageCodec<SyncGroupResponse, SyncGroupResponseInit> = {
  name: "SyncGroupResponse",
  type: "response",
  module: "clients",
  apiKey: 14,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 4,
  decode: decodeSyncGroupResponse,
  encode: encodeSyncGroupResponse,
};

/**
 * Returns the member's own assignment, which completes the rebalance. After REBALANCE_IN_PROGRESS
 * (27), ILLEGAL_GENERATION (22) or UNKNOWN_MEMBER_ID (25), the member starts again with
 * JoinGroup.
 *
 * A response with API key 14. Versions: 0-5. Flexible versions: 4+.
 */
export interface SyncGroupResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   *
   * @generated from SyncGroupResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if `assignment` is valid. Errors include NOT_COORDINATOR (16), ILLEGAL_GENERATION (22),
   * UNKNOWN_MEMBER_ID (25), FENCED_INSTANCE_ID (82), and REBALANCE_IN_PROGRESS (27) if another
   * rebalance has begun.
   *
   * Type int16, versions 0+.
   *
   * @generated from SyncGroupResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The group's protocol type, such as `consumer`, which the client should check before it decodes
   * `assignment` (KIP-559). It can be null if there is an error.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   *
   * @generated from SyncGroupResponse.json ProtocolType
   */
  protocolType: string | null;
  /**
   * The protocol, or assignor, of this generation, which should match the one from JoinGroup
   * (KIP-559). It can be null if there is an error.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   *
   * @generated from SyncGroupResponse.json ProtocolName
   */
  protocolName: string | null;
  /**
   * What the leader assigned to this member. For a consumer, it is a ConsumerProtocolAssignment,
   * prefixed with its version as an int16. It is empty after an error or if the leader omitted the
   * member.
   *
   * Type bytes, versions 0+.
   *
   * @generated from SyncGroupResponse.json Assignment
   */
  assignment: Uint8Array;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the member's own assignment, which completes the rebalance. After REBALANCE_IN_PROGRESS
 * (27), ILLEGAL_GENERATION (22) or UNKNOWN_MEMBER_ID (25), the member starts again with
 * JoinGroup.
 *
 * The input for encoding SyncGroupResponse. Omitted fields get their default value.
 */
export interface SyncGroupResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   * See {@linkcode SyncGroupResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if `assignment` is valid. Errors include NOT_COORDINATOR (16), ILLEGAL_GENERATION (22),
   * UNKNOWN_MEMBER_ID (25), FENCED_INSTANCE_ID (82), and REBALANCE_IN_PROGRESS (27) if another
   * rebalance has begun.
   *
   * Type int16, versions 0+.
   * See {@linkcode SyncGroupResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The group's protocol type, such as `consumer`, which the client should check before it decodes
   * `assignment` (KIP-559). It can be null if there is an error.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   * See {@linkcode SyncGroupResponse.protocolType}.
   */
  protocolType?: string | null | undefined;
  /**
   * The protocol, or assignor, of this generation, which should match the one from JoinGroup
   * (KIP-559). It can be null if there is an error.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   * See {@linkcode SyncGroupResponse.protocolName}.
   */
  protocolName?: string | null | undefined;
  /**
   * What the leader assigned to this member. For a consumer, it is a ConsumerProtocolAssignment,
   * prefixed with its version as an int16. It is empty after an error or if the leader omitted the
   * member.
   *
   * Type bytes, versions 0+.
   * See {@linkcode SyncGroupResponse.assignment}.
   */
  assignment: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readSyncGroupResponse(r: Reader, version: number): SyncGroupResponse {
  const flexible = version >= 4;
  const m: SyncGroupResponse = {
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    errorCode: readInt16(r, "errorCode"),
    protocolType: version >= 5 ? readNullableString(r, "protocolType", flexible, decodeCachedText)
      : null,
    protocolName: version >= 5 ? readNullableString(r, "protocolName", flexible, decodeCachedText)
      : null,
    assignment: readBytes(r, "assignment", flexible),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeSyncGroupResponse(w: Writer, m: SyncGroupResponseInit, version: number): void {
  const flexible = version >= 4;
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    protocolType = null,
    protocolName = null,
    assignment,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ProtocolType !== undefined || raw.protocol_type !== undefined) {
    checkSpelling(w, m, "protocolType");
  }
  if (raw.ProtocolName !== undefined || raw.protocol_name !== undefined) {
    checkSpelling(w, m, "protocolName");
  }
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeInt16(w, "errorCode", errorCode);
  if (version >= 5) writeNullableString(w, "protocolType", protocolType, flexible);
  if (version >= 5) writeNullableString(w, "protocolName", protocolName, flexible);
  writeBytes(w, "assignment", assignment, flexible);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The SyncGroup API for clients: encodes requests and decodes responses.
 *
 * Every member of a classic group sends this to the group coordinator after JoinGroup to receive
 * its assignment. The leader's request carries the assignments of all members, and the
 * coordinator holds the other responses until it has stored them.
 *
 * Returns the member's own assignment, which completes the rebalance. After REBALANCE_IN_PROGRESS
 * (27), ILLEGAL_GENERATION (22) or UNKNOWN_MEMBER_ID (25), the member starts again with
 * JoinGroup.
 *
 * See {@linkcode SyncGroupRequest} and {@linkcode SyncGroupResponse} for the fields.
 */
export const SyncGroup: Api<SyncGroupRequestInit, SyncGroupResponse> = {
  name: "SyncGroup",
  key: 14,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 4,
  throttlesFrom: 2,
  requestFields: {
    groupId: true,
    generationId: true,
    memberId: true,
    groupInstanceId: true,
    protocolType: true,
    protocolName: true,
    assignments: [{
      memberId: true,
      assignment: true,
    }],
  },
  encodeRequest: encodeSyncGroupRequest,
  decodeResponse: decodeSyncGroupResponse,
  requestWriter: [encodeSyncGroupRequest, 0, 5, writeSyncGroupRequest],
  responseReader: [decodeSyncGroupResponse, 0, 5, readSyncGroupResponse],
};

/** The SyncGroup API for servers: decodes requests and encodes responses. */
export const SyncGroupServer: ServerApi<SyncGroupRequest, SyncGroupResponseInit> = {
  name: "SyncGroup",
  key: 14,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 4,
  decodeRequest: decodeSyncGroupRequest,
  encodeResponse: encodeSyncGroupResponse,
  responseWriter: [encodeSyncGroupResponse, 0, 5, writeSyncGroupResponse],
  requestReader: [decodeSyncGroupRequest, 0, 5, readSyncGroupRequest],
};

const syncGroupRequestAssignmentShape: StructShape = {
  fields: [
    { name: "memberId", type: "string", versions: [0, 32767], required: true },
    { name: "assignment", type: "bytes", versions: [0, 32767], required: true },
  ],
};

/** Describes SyncGroupRequest for `formatJson` and `parseJson`. */
export const syncGroupRequestShape: Shape<SyncGroupRequest> = {
  name: "SyncGroupRequest",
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
    { name: "generationId", type: "int32", versions: [0, 32767], required: true },
    { name: "memberId", type: "string", versions: [0, 32767], required: true },
    {
      name: "groupInstanceId",
      type: "string",
      versions: [3, 32767],
      nullable: [3, 32767],
      default: null,
    },
    {
      name: "protocolType",
      type: "string",
      versions: [5, 32767],
      nullable: [5, 32767],
      default: null,
      ignorable: true,
    },
    {
      name: "protocolName",
      type: "string",
      versions: [5, 32767],
      nullable: [5, 32767],
      default: null,
      ignorable: true,
    },
    {
      name: "assignments",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: syncGroupRequestAssignmentShape,
    },
  ],
};

/** Describes SyncGroupResponse for `formatJson` and `parseJson`. */
export const syncGroupResponseShape: Shape<SyncGroupResponse> = {
  name: "SyncGroupResponse",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "protocolType",
      type: "string",
      versions: [5, 32767],
      nullable: [5, 32767],
      default: null,
      ignorable: true,
    },
    {
      name: "protocolName",
      type: "string",
      versions: [5, 32767],
      nullable: [5, 32767],
      default: null,
      ignorable: true,
    },
    { name: "assignment", type: "bytes", versions: [0, 32767] },
  ],
};
