// Generated from schemas/clients/Heartbeat{Request,Response}.json. Do not edit.

/**
 * The Heartbeat API (key 12), versions 0-4.
 *
 * A member of a classic group sends this to the group coordinator every `heartbeat.interval.ms`
 * to keep its session alive and to detect rebalances. The coordinator removes a member whose
 * session timeout passes without one. The consumer protocol (KIP-848) uses ConsumerGroupHeartbeat
 * instead.
 *
 * @module
 */
import {
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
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
  type TaggedField,
  writeInt16,
  writeInt32,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a HeartbeatRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeHeartbeatRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): HeartbeatRequest {
  return runDecode("HeartbeatRequest", 0, 4, readHeartbeatRequest, body, version, options);
}

/**
 * Encodes a HeartbeatRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 4.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeHeartbeatRequest(message: HeartbeatRequestInit, version: number): Bytes {
  return runEncode("HeartbeatRequest", 0, 4, writeHeartbeatRequest, message, version);
}

/** The codec of HeartbeatRequest, for registries and tracing. */
export const HeartbeatRequestCodec: MessageCodec<HeartbeatRequest, HeartbeatRequestInit> = {
  name: "HeartbeatRequest",
  type: "request",
  module: "clients",
  apiKey: 12,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decode: decodeHeartbeatRequest,
  encode: encodeHeartbeatRequest,
};

/**
 * A member of a classic group sends this to the group coordinator every `heartbeat.interval.ms`
 * to keep its session alive and to detect rebalances. The coordinator removes a member whose
 * session timeout passes without one. The consumer protocol (KIP-848) uses ConsumerGroupHeartbeat
 * instead.
 *
 * A request with API key 12. Versions: 0-4. Flexible versions: 4+.
 */
export interface HeartbeatRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from HeartbeatRequest.json GroupId
   */
  groupId: string;
  /**
   * The generation from the member's latest JoinGroup response. If the group has moved to another
   * generation, the request fails with ILLEGAL_GENERATION (22).
   *
   * Type int32, versions 0+.
   *
   * @generated from HeartbeatRequest.json GenerationId
   */
  generationId: number;
  /**
   * The ID that JoinGroup assigned to the member. If the coordinator has removed the member, for
   * example after a session timeout, the request fails with UNKNOWN_MEMBER_ID (25).
   *
   * Type string, versions 0+.
   *
   * @generated from HeartbeatRequest.json MemberId
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 3+, nullable in 3+, default null.
   *
   * @generated from HeartbeatRequest.json GroupInstanceId
   */
  groupInstanceId: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A member of a classic group sends this to the group coordinator every `heartbeat.interval.ms`
 * to keep its session alive and to detect rebalances. The coordinator removes a member whose
 * session timeout passes without one. The consumer protocol (KIP-848) uses ConsumerGroupHeartbeat
 * instead.
 *
 * The input for encoding HeartbeatRequest. Omitted fields get their default value.
 */
export interface HeartbeatRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode HeartbeatRequest.groupId}.
   */
  groupId: string;
  /**
   * The generation from the member's latest JoinGroup response. If the group has moved to another
   * generation, the request fails with ILLEGAL_GENERATION (22).
   *
   * Type int32, versions 0+.
   * See {@linkcode HeartbeatRequest.generationId}.
   */
  generationId: number;
  /**
   * The ID that JoinGroup assigned to the member. If the coordinator has removed the member, for
   * example after a session timeout, the request fails with UNKNOWN_MEMBER_ID (25).
   *
   * Type string, versions 0+.
   * See {@linkcode HeartbeatRequest.memberId}.
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 3+, nullable in 3+, default null.
   * See {@linkcode HeartbeatRequest.groupInstanceId}.
   */
  groupInstanceId?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readHeartbeatRequest(r: Reader, version: number): HeartbeatRequest {
  const flexible = version >= 4;
  const m: HeartbeatRequest = {
    groupId: readString(r, "groupId", flexible, decodeCachedText),
    generationId: readInt32(r, "generationId"),
    memberId: readString(r, "memberId", flexible),
    groupInstanceId: version >= 3 ? readNullableString(r, "groupInstanceId", flexible) : null,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeHeartbeatRequest(w: Writer, m: HeartbeatRequestInit, version: number): void {
  const flexible = version >= 4;
  const { groupId, generationId, memberId, groupInstanceId = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.GroupInstanceId !== undefined || raw.group_instance_id !== undefined) {
    checkSpelling(w, m, "groupInstanceId");
  }
  writeString(w, "groupId", groupId, flexible);
  writeInt32(w, "generationId", generationId);
  writeString(w, "memberId", memberId, flexible);
  if (version >= 3) writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
  else requireDefault(w, "groupInstanceId", groupInstanceId === null, "3+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a HeartbeatResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeHeartbeatResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): HeartbeatResponse {
  return runDecode("HeartbeatResponse", 0, 4, readHeartbeatResponse, body, version, options);
}

/**
 * Encodes a HeartbeatResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 4.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeHeartbeatResponse(message: HeartbeatResponseInit, version: number): Bytes {
  return runEncode("HeartbeatResponse", 0, 4, writeHeartbeatResponse, message, version);
}

/** The codec of HeartbeatResponse, for registries and tracing. */
export const HeartbeatResponseCodec: MessageCodec<HeartbeatResponse, HeartbeatResponseInit> = {
  name: "HeartbeatResponse",
  type: "response",
  module: "clients",
  apiKey: 12,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decode: decodeHeartbeatResponse,
  encode: encodeHeartbeatResponse,
};

/**
 * Reports whether the member is still part of the current generation. REBALANCE_IN_PROGRESS (27)
 * is the normal signal to send JoinGroup again. After ILLEGAL_GENERATION (22) or
 * UNKNOWN_MEMBER_ID (25), the member has lost its partitions and must rejoin.
 *
 * A response with API key 12. Versions: 0-4. Flexible versions: 4+.
 */
export interface HeartbeatResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   *
   * @generated from HeartbeatResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the member can continue. Errors include NOT_COORDINATOR (16), ILLEGAL_GENERATION (22),
   * UNKNOWN_MEMBER_ID (25), REBALANCE_IN_PROGRESS (27) and FENCED_INSTANCE_ID (82), which is fatal.
   *
   * Type int16, versions 0+.
   *
   * @generated from HeartbeatResponse.json ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports whether the member is still part of the current generation. REBALANCE_IN_PROGRESS (27)
 * is the normal signal to send JoinGroup again. After ILLEGAL_GENERATION (22) or
 * UNKNOWN_MEMBER_ID (25), the member has lost its partitions and must rejoin.
 *
 * The input for encoding HeartbeatResponse. Omitted fields get their default value.
 */
export interface HeartbeatResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   * See {@linkcode HeartbeatResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the member can continue. Errors include NOT_COORDINATOR (16), ILLEGAL_GENERATION (22),
   * UNKNOWN_MEMBER_ID (25), REBALANCE_IN_PROGRESS (27) and FENCED_INSTANCE_ID (82), which is fatal.
   *
   * Type int16, versions 0+.
   * See {@linkcode HeartbeatResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readHeartbeatResponse(r: Reader, version: number): HeartbeatResponse {
  const flexible = version >= 4;
  const m: HeartbeatResponse = {
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    errorCode: readInt16(r, "errorCode"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeHeartbeatResponse(w: Writer, m: HeartbeatResponseInit, version: number): void {
  const flexible = version >= 4;
  const { throttleTimeMs = 0, errorCode = 0, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeInt16(w, "errorCode", errorCode);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The Heartbeat API for clients: encodes requests and decodes responses.
 *
 * A member of a classic group sends this to the group coordinator every `heartbeat.interval.ms`
 * to keep its session alive and to detect rebalances. The coordinator removes a member whose
 * session timeout passes without one. The consumer protocol (KIP-848) uses ConsumerGroupHeartbeat
 * instead.
 *
 * Reports whether the member is still part of the current generation. REBALANCE_IN_PROGRESS (27)
 * is the normal signal to send JoinGroup again. After ILLEGAL_GENERATION (22) or
 * UNKNOWN_MEMBER_ID (25), the member has lost its partitions and must rejoin.
 *
 * See {@linkcode HeartbeatRequest} and {@linkcode HeartbeatResponse} for the fields.
 */
export const Heartbeat: Api<HeartbeatRequestInit, HeartbeatResponse> = {
  name: "Heartbeat",
  key: 12,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  throttlesFrom: 2,
  requestFields: {
    groupId: true,
    generationId: true,
    memberId: true,
    groupInstanceId: true,
  },
  encodeRequest: encodeHeartbeatRequest,
  decodeResponse: decodeHeartbeatResponse,
  requestWriter: [encodeHeartbeatRequest, 0, 4, writeHeartbeatRequest],
  responseReader: [decodeHeartbeatResponse, 0, 4, readHeartbeatResponse],
};

/** The Heartbeat API for servers: decodes requests and encodes responses. */
export const HeartbeatServer: ServerApi<HeartbeatRequest, HeartbeatResponseInit> = {
  name: "Heartbeat",
  key: 12,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 4,
  decodeRequest: decodeHeartbeatRequest,
  encodeResponse: encodeHeartbeatResponse,
  responseWriter: [encodeHeartbeatResponse, 0, 4, writeHeartbeatResponse],
  requestReader: [decodeHeartbeatRequest, 0, 4, readHeartbeatRequest],
};

/** Describes HeartbeatRequest for `formatJson` and `parseJson`. */
export const heartbeatRequestShape: Shape<HeartbeatRequest> = {
  name: "HeartbeatRequest",
  minVersion: 0,
  maxVersion: 4,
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
  ],
};

/** Describes HeartbeatResponse for `formatJson` and `parseJson`. */
export const heartbeatResponseShape: Shape<HeartbeatResponse> = {
  name: "HeartbeatResponse",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};
