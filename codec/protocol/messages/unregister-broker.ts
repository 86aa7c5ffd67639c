// Generated from schemas/clients/UnregisterBroker{Request,Response}.json. Do not edit.

/**
 * The UnregisterBroker API (key 64), versions 0.
 *
 * Removes the registration of a broker that has permanently left a KRaft cluster (KIP-631). An
 * admin client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. It does not reassign the broker's replicas, so move them
 * first.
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
 * Decodes an UnregisterBrokerRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUnregisterBrokerRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UnregisterBrokerRequest {
  return runDecode(
    "UnregisterBrokerRequest",
    0,
    0,
    readUnregisterBrokerRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UnregisterBrokerRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUnregisterBrokerRequest(
  message: UnregisterBrokerRequestInit,
  version: number,
): Bytes {
  return runEncode("UnregisterBrokerRequest", 0, 0, writeUnregisterBrokerRequest, message, version);
}

/** The codec of UnregisterBrokerRequest, for registries and tracing. */
export const UnregisterBrokerRequestCodec: MessageCodec<
  UnregisterBrokerRequest,
  UnregisterBrokerRequestInit
> = {
  name: "UnregisterBrokerRequest",
  type: "request",
  module: "clients",
  apiKey: 64,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUnregisterBrokerRequest,
  encode: encodeUnregisterBrokerRequest,
};

/**
 * Removes the registration of a broker that has permanently left a KRaft cluster (KIP-631). An
 * admin client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. It does not reassign the broker's replicas, so move them
 * first.
 *
 * A request with API key 64. Versions: 0. Flexible versions: 0+.
 */
export interface UnregisterBrokerRequest {
  /**
   * The `node.id` of the broker to remove. The controller does not check that the broker has
   * stopped.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from UnregisterBrokerRequest.json BrokerId
   */
  brokerId: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Removes the registration of a broker that has permanently left a KRaft cluster (KIP-631). An
 * admin client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. It does not reassign the broker's replicas, so move them
 * first.
 *
 * The input for encoding UnregisterBrokerRequest. Omitted fields get their default value.
 */
export interface UnregisterBrokerRequestInit {
  /**
   * The `node.id` of the broker to remove. The controller does not check that the broker has
   * stopped.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode UnregisterBrokerRequest.brokerId}.
   */
  brokerId: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUnregisterBrokerRequest(r: Reader): UnregisterBrokerRequest {
  const m: UnregisterBrokerRequest = {
    brokerId: readInt32(r, "brokerId"),
  };
  readTags(r, m);
  return m;
}

function writeUnregisterBrokerRequest(w: Writer, m: UnregisterBrokerRequestInit): void {
  const { brokerId, unknownTaggedFields } = m;
  writeInt32(w, "brokerId", brokerId);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an UnregisterBrokerResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUnregisterBrokerResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UnregisterBrokerResponse {
  return runDecode(
    "UnregisterBrokerResponse",
    0,
    0,
    readUnregisterBrokerResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UnregisterBrokerResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUnregisterBrokerResponse(
  message: UnregisterBrokerResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "UnregisterBrokerResponse",
    0,
    0,
    writeUnregisterBrokerResponse,
    message,
    version,
  );
}

/** The codec of UnregisterBrokerResponse, for registries and tracing. */
export const UnregisterBrokerResponseCodec: MessageCodec<
  UnregisterBrokerResponse,
  UnregisterBrokerResponseInit
> = {
  name: "UnregisterBrokerResponse",
  type: "response",
  module: "clients",
  apiKey: 64,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeUnregisterBrokerResponse,
  encode: encodeUnregisterBrokerResponse,
};

/**
 * Returns whether the registration was removed. BROKER_ID_NOT_REGISTERED (102) is also what a
 * retry returns if the first attempt succeeded.
 *
 * A response with API key 64. Versions: 0. Flexible versions: 0+.
 */
export interface UnregisterBrokerResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from UnregisterBrokerResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the broker was unregistered. Errors include BROKER_ID_NOT_REGISTERED (102),
   * CLUSTER_AUTHORIZATION_FAILED (31) and NOT_CONTROLLER (41).
   *
   * Type int16, versions 0+.
   *
   * @generated from UnregisterBrokerResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from UnregisterBrokerResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns whether the registration was removed. BROKER_ID_NOT_REGISTERED (102) is also what a
 * retry returns if the first attempt succeeded.
 *
 * The input for encoding UnregisterBrokerResponse. Omitted fields get their default value.
 */
export interface UnregisterBrokerResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode UnregisterBrokerResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the broker was unregistered. Errors include BROKER_ID_NOT_REGISTERED (102),
   * CLUSTER_AUTHORIZATION_FAILED (31) and NOT_CONTROLLER (41).
   *
   * Type int16, versions 0+.
   * See {@linkcode UnregisterBrokerResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode UnregisterBrokerResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUnregisterBrokerResponse(r: Reader): UnregisterBrokerResponse {
  const m: UnregisterBrokerResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeUnregisterBrokerResponse(w: Writer, m: UnregisterBrokerResponseInit): void {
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
 * The UnregisterBroker API for clients: encodes requests and decodes responses.
 *
 * Removes the registration of a broker that has permanently left a KRaft cluster (KIP-631). An
 * admin client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. It does not reassign the broker's replicas, so move them
 * first.
 *
 * Returns whether the registration was removed. BROKER_ID_NOT_REGISTERED (102) is also what a
 * retry returns if the first attempt succeeded.
 *
 * See {@linkcode UnregisterBrokerRequest} and {@linkcode UnregisterBrokerResponse} for the fields.
 */
export const UnregisterBroker: Api<UnregisterBrokerRequestInit, UnregisterBrokerResponse> = {
  name: "UnregisterBroker",
  key: 64,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    brokerId: true,
  },
  encodeRequest: encodeUnregisterBrokerRequest,
  decodeResponse: decodeUnregisterBrokerResponse,
  requestWriter: [encodeUnregisterBrokerRequest, 0, 0, writeUnregisterBrokerRequest],
  responseReader: [decodeUnregisterBrokerResponse, 0, 0, readUnregisterBrokerResponse],
};

/** The UnregisterBroker API for servers: decodes requests and encodes responses. */
export const UnregisterBrokerServer: ServerApi<
  UnregisterBrokerRequest,
  UnregisterBrokerResponseInit
> = {
  name: "UnregisterBroker",
  key: 64,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeUnregisterBrokerRequest,
  encodeResponse: encodeUnregisterBrokerResponse,
  responseWriter: [encodeUnregisterBrokerResponse, 0, 0, writeUnregisterBrokerResponse],
  requestReader: [decodeUnregisterBrokerRequest, 0, 0, readUnregisterBrokerRequest],
};

/** Describes UnregisterBrokerRequest for `formatJson` and `parseJson`. */
export const unregisterBrokerRequestShape: Shape<UnregisterBrokerRequest> = {
  name: "UnregisterBrokerRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "brokerId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
  ],
};

/** Describes UnregisterBrokerResponse for `formatJson` and `parseJson`. */
export const unregisterBrokerResponseShape: Shape<UnregisterBrokerResponse> = {
  name: "UnregisterBrokerResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};
