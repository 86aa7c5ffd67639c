// Generated from schemas/clients/UnregisterController{Request,Response}.json. Do not edit.

/**
 * The UnregisterController API (key 94), versions 0.
 *
 * An admin client sends this to remove the registration of a decommissioned controller from the
 * cluster metadata, so that it no longer blocks feature upgrades (KIP-1312). The active
 * controller handles it, and a broker forwards it there. It does not change the quorum's voters,
 * which RemoveRaftVoter does. It requires `ALTER` on the cluster.
 *
 * @module
 */
import {
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  type Reader,
  readInt16,
  readInt32,
  readNullableString,
  readTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type TaggedField,
  writeInt32,
  writeNullableString,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an UnregisterControllerRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUnregisterControllerRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UnregisterControllerRequest {
  return runDecode(
    "UnregisterControllerRequest",
    0,
    0,
    readUnregisterControllerRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UnregisterControllerRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUnregisterControllerRequest(
  message: UnregisterControllerRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "UnregisterControllerRequest",
    0,
    0,
    writeUnregisterControllerRequest,
    message,
    version,
  );
}

/** The codec of UnregisterControllerRequest, for registries and tracing. */
export const UnregisterControllerRequestCodec: MessageCodec<
  UnregisterControllerRequest,
  UnregisterControllerRequestInit
> = {
  name: "UnregisterControllerRequest",
  type: "request",
  module: "clients",
  apiKey: 94,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUnregisterControllerRequest,
  encode: encodeUnregisterControllerRequest,
};

/**
 * An admin client sends this to remove the registration of a decommissioned controller from the
 * cluster metadata, so that it no longer blocks feature upgrades (KIP-1312). The active
 * controller handles it, and a broker forwards it there. It does not change the quorum's voters,
 * which RemoveRaftVoter does. It requires `ALTER` on the cluster.
 *
 * A request with API key 94. Versions: 0. Flexible versions: 0+.
 */
export interface UnregisterControllerRequest {
  /**
   * The `node.id` config of the controller whose registration to remove. The ID of the active
   * controller fails with INVALID_REQUEST (42).
   *
   * Type int32, versions 0+.
   *
   * @generated from UnregisterControllerRequest.json ControllerId
   */
  controllerId: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to remove the registration of a decommissioned controller from the
 * cluster metadata, so that it no longer blocks feature upgrades (KIP-1312). The active
 * controller handles it, and a broker forwards it there. It does not change the quorum's voters,
 * which RemoveRaftVoter does. It requires `ALTER` on the cluster.
 *
 * The input for encoding UnregisterControllerRequest. Omitted fields get their default value.
 */
export interface UnregisterControllerRequestInit {
  /**
   * The `node.id` config of the controller whose registration to remove. The ID of the active
   * controller fails with INVALID_REQUEST (42).
   *
   * Type int32, versions 0+.
   * See {@linkcode UnregisterControllerRequest.controllerId}.
   */
  controllerId: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUnregisterControllerRequest(r: Reader): UnregisterControllerRequest {
  const m: UnregisterControllerRequest = {
    controllerId: readInt32(r, "controllerId"),
  };
  readTags(r, m);
  return m;
}

function writeUnregisterControllerRequest(w: Writer, m: UnregisterControllerRequestInit): void {
  const { controllerId, unknownTaggedFields } = m;
  writeInt32(w, "controllerId", controllerId);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an UnregisterControllerResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUnregisterControllerResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UnregisterControllerResponse {
  return runDecode(
    "UnregisterControllerResponse",
    0,
    0,
    readUnregisterControllerResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UnregisterControllerResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUnregisterControllerResponse(
  message: UnregisterControllerResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "UnregisterControllerResponse",
    0,
    0,
    writeUnregisterControllerResponse,
    message,
    version,
  );
}

/** The codec of UnregisterControllerResponse, for registries and tracing. */
export const UnregisterControllerResponseCodec: MessageCodec<
  UnregisterControllerResponse,
  UnregisterControllerResponseInit
> = {
  name: "UnregisterControllerResponse",
  type: "response",
  module: "clients",
  apiKey: 94,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUnregisterControllerResponse,
  encode: encodeUnregisterControllerResponse,
};

/**
 * Reports whether the controller's registration was removed. After NOT_CONTROLLER (41), find the
 * active controller and retry.
 *
 * A response with API key 94. Versions: 0. Flexible versions: 0+.
 */
export interface UnregisterControllerResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from UnregisterControllerResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the registration was removed. Errors include NOT_CONTROLLER (41),
   * CONTROLLER_ID_NOT_REGISTERED (136), and UNSUPPORTED_VERSION (35) if `metadata.version` is older
   * than 4.4-IV2.
   *
   * Type int16, versions 0+.
   *
   * @generated from UnregisterControllerResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from UnregisterControllerResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports whether the controller's registration was removed. After NOT_CONTROLLER (41), find the
 * active controller and retry.
 *
 * The input for encoding UnregisterControllerResponse. Omitted fields get their default value.
 */
export interface UnregisterControllerResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode UnregisterControllerResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the registration was removed. Errors include NOT_CONTROLLER (41),
   * CONTROLLER_ID_NOT_REGISTERED (136), and UNSUPPORTED_VERSION (35) if `metadata.version` is older
   * than 4.4-IV2.
   *
   * Type int16, versions 0+.
   * See {@linkcode UnregisterControllerResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode UnregisterControllerResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUnregisterControllerResponse(r: Reader): UnregisterControllerResponse {
  const m: UnregisterControllerResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeUnregisterControllerResponse(w: Writer, m: UnregisterControllerResponseInit): void {
  const { throttleTimeMs = 0, errorCode = 0, errorMessage = "", unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The UnregisterController API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to remove the registration of a decommissioned controller from the
 * cluster metadata, so that it no longer blocks feature upgrades (KIP-1312). The active
 * controller handles it, and a broker forwards it there. It does not change the quorum's voters,
 * which RemoveRaftVoter does. It requires `ALTER` on the cluster.
 *
 * Reports whether the controller's registration was removed. After NOT_CONTROLLER (41), find the
 * active controller and retry.
 *
 * See {@linkcode UnregisterControllerRequest} and {@linkcode UnregisterControllerResponse} for the fields.
 */
export const UnregisterController: Api<
  UnregisterControllerRequestInit,
  UnregisterControllerResponse
> = {
  name: "UnregisterController",
  key: 94,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    controllerId: true,
  },
  encodeRequest: encodeUnregisterControllerRequest,
  decodeResponse: decodeUnregisterControllerResponse,
  requestWriter: [encodeUnregisterControllerRequest, 0, 0, writeUnregisterControllerRequest],
  responseReader: [decodeUnregisterControllerResponse, 0, 0, readUnregisterControllerResponse],
};

/** The UnregisterController API for servers: decodes requests and encodes responses. */
export const UnregisterControllerServer: ServerApi<
  UnregisterControllerRequest,
  UnregisterControllerResponseInit
> = {
  name: "UnregisterController",
  key: 94,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeUnregisterControllerRequest,
  encodeResponse: encodeUnregisterControllerResponse,
  responseWriter: [encodeUnregisterControllerResponse, 0, 0, writeUnregisterControllerResponse],
  requestReader: [decodeUnregisterControllerRequest, 0, 0, readUnregisterControllerRequest],
};

/** Describes UnregisterControllerRequest for `formatJson` and `parseJson`. */
export const unregisterControllerRequestShape: Shape<UnregisterControllerRequest> = {
  name: "UnregisterControllerRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "controllerId", type: "int32", versions: [0, 32767], required: true },
  ],
};

/** Describes UnregisterControllerResponse for `formatJson` and `parseJson`. */
export const unregisterControllerResponseShape: Shape<UnregisterControllerResponse> = {
  name: "UnregisterControllerResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};
