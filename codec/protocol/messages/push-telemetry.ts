// Generated from schemas/clients/PushTelemetry{Request,Response}.json. Do not edit.

/**
 * The PushTelemetry API (key 72), versions 0.
 *
 * A client sends this to any broker, once per push interval, with the metrics that
 * GetTelemetrySubscriptions requested (KIP-714). The broker passes them to its client telemetry
 * plugin. Java clients do this unless `enable.metrics.push` is false.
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
  putBool,
  putInt16,
  putInt32,
  putInt8,
  putUuid,
  readBool,
  readBytes,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type TaggedField,
  writeBytes,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a PushTelemetryRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodePushTelemetryRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): PushTelemetryRequest {
  return runDecode("PushTelemetryRequest", 0, 0, readPushTelemetryRequest, body, version, options);
}

/**
 * Encodes a PushTelemetryRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodePushTelemetryRequest(
  message: PushTelemetryRequestInit,
  version: number,
): Bytes {
  return runEncode("PushTelemetryRequest", 0, 0, writePushTelemetryRequest, message, version);
}

/** The codec of PushTelemetryRequest, for registries and tracing. */
export const PushTelemetryRequestCodec: MessageCodec<
  PushTelemetryRequest,
  PushTelemetryRequestInit
> = {
  name: "PushTelemetryRequest",
  type: "request",
  module: "clients",
  apiKey: 72,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodePushTelemetryRequest,
  encode: encodePushTelemetryRequest,
};

/**
 * A client sends this to any broker, once per push interval, with the metrics that
 * GetTelemetrySubscriptions requested (KIP-714). The broker passes them to its client telemetry
 * plugin. Java clients do this unless `enable.metrics.push` is false.
 *
 * A request with API key 72. Versions: 0. Flexible versions: 0+.
 */
export interface PushTelemetryRequest {
  /**
   * The ID that GetTelemetrySubscriptions returned. The zero UUID fails with INVALID_REQUEST (42).
   *
   * Type uuid, versions 0+.
   *
   * @generated from PushTelemetryRequest.json ClientInstanceId
   */
  clientInstanceId: string;
  /**
   * The value from the latest GetTelemetrySubscriptions response. If the subscription has changed
   * since then, the request fails with UNKNOWN_SUBSCRIPTION_ID (117).
   *
   * Type int32, versions 0+.
   *
   * @generated from PushTelemetryRequest.json SubscriptionId
   */
  subscriptionId: number;
  /**
   * Set this to true in the last push of a client that is closing. The broker accepts that push
   * before the interval has passed, and rejects later ones with INVALID_REQUEST (42).
   *
   * Type bool, versions 0+.
   *
   * @generated from PushTelemetryRequest.json Terminating
   */
  terminating: boolean;
  /**
   * How `metrics` is compressed: 0 for not at all, or one of the `acceptedCompressionTypes`, which
   * are 1 for gzip, 2 for snappy, 3 for lz4 and 4 for zstd.
   *
   * Type int8, versions 0+.
   *
   * @generated from PushTelemetryRequest.json CompressionType
   */
  compressionType: number;
  /**
   * An OpenTelemetry (OTLP) `MetricsData` message, serialized with Protocol Buffers and then
   * compressed. Its size must not exceed `telemetryMaxBytes`.
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from PushTelemetryRequest.json Metrics
   */
  metrics: Uint8Array;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A client sends this to any broker, once per push interval, with the metrics that
 * GetTelemetrySubscriptions requested (KIP-714). The broker passes them to its client telemetry
 * plugin. Java clients do this unless `enable.metrics.push` is false.
 *
 * The input for encoding PushTelemetryRequest. Omitted fields get their default value.
 */
export interface PushTelemetryRequestInit {
  /**
   * The ID that GetTelemetrySubscriptions returned. The zero UUID fails with INVALID_REQUEST (42).
   *
   * Type uuid, versions 0+.
   * See {@linkcode PushTelemetryRequest.clientInstanceId}.
   */
  clientInstanceId: string;
  /**
   * The value from the latest GetTelemetrySubscriptions response. If the subscription has changed
   * since then, the request fails with UNKNOWN_SUBSCRIPTION_ID (117).
   *
   * Type int32, versions 0+.
   * See {@linkcode PushTelemetryRequest.subscriptionId}.
   */
  subscriptionId: number;
  /**
   * Set this to true in the last push of a client that is closing. The broker accepts that push
   * before the interval has passed, and rejects later ones with INVALID_REQUEST (42).
   *
   * Type bool, versions 0+.
   * See {@linkcode PushTelemetryRequest.terminating}.
   */
  terminating: boolean;
  /**
   * How `metrics` is compressed: 0 for not at all, or one of the `acceptedCompressionTypes`, which
   * are 1 for gzip, 2 for snappy, 3 for lz4 and 4 for zstd.
   *
   * Type int8, versions 0+.
   * See {@linkcode PushTelemetryRequest.compressionType}.
   */
  compressionType: number;
  /**
   * An OpenTelemetry (OTLP) `MetricsData` message, serialized with Protocol Buffers and then
   * compressed. Its size must not exceed `telemetryMaxBytes`.
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode PushTelemetryRequest.metrics}.
   */
  metrics: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readPushTelemetryRequest(r: Reader): PushTelemetryRequest {
  const m: PushTelemetryRequest = {
    clientInstanceId: readUuid(r, "clientInstanceId"),
    subscriptionId: readInt32(r, "subscriptionId"),
    terminating: readBool(r, "terminating"),
    compressionType: readInt8(r, "compressionType"),
    metrics: readBytes(r, "metrics", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writePushTelemetryRequest(w: Writer, m: PushTelemetryRequestInit): void {
  const {
    clientInstanceId,
    subscriptionId,
    terminating,
    compressionType,
    metrics,
    unknownTaggedFields,
  } = m;
  let p = w.reserve(22);
  p = putUuid(w, p, "clientInstanceId", clientInstanceId);
  p = putInt32(w, p, "subscriptionId", subscriptionId);
  p = putBool(w, p, "terminating", terminating);
  putInt8(w, p, "compressionType", compressionType);
  writeBytes(w, "metrics", metrics, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a PushTelemetryResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodePushTelemetryResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): PushTelemetryResponse {
  return runDecode(
    "PushTelemetryResponse",
    0,
    0,
    readPushTelemetryResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a PushTelemetryResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodePushTelemetryResponse(
  message: PushTelemetryResponseInit,
  version: number,
): Bytes {
  return runEncode("PushTelemetryResponse", 0, 0, writePushTelemetryResponse, message, version);
}

/** The codec of PushTelemetryResponse, for registries and tracing. */
export const PushTelemetryResponseCodec: MessageCodec<
  PushTelemetryResponse,
  PushTelemetryResponseInit
> = {
  name: "PushTelemetryResponse",
  type: "response",
  module: "clients",
  apiKey: 72,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodePushTelemetryResponse,
  encode: encodePushTelemetryResponse,
};

/**
 * Reports whether the broker accepted the metrics. After UNKNOWN_SUBSCRIPTION_ID (117) or
 * UNSUPPORTED_COMPRESSION_TYPE (76), the client requests its subscription again at once. After
 * INVALID_REQUEST (42) or INVALID_RECORD (87), it stops pushing.
 *
 * A response with API key 72. Versions: 0. Flexible versions: 0+.
 */
export interface PushTelemetryResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from PushTelemetryResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the metrics were accepted. Errors include UNKNOWN_SUBSCRIPTION_ID (117),
   * TELEMETRY_TOO_LARGE (118), THROTTLING_QUOTA_EXCEEDED (89) for an early push, and INVALID_RECORD
   * (87) if the plugin could not process the payload.
   *
   * Type int16, versions 0+.
   *
   * @generated from PushTelemetryResponse.json ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports whether the broker accepted the metrics. After UNKNOWN_SUBSCRIPTION_ID (117) or
 * UNSUPPORTED_COMPRESSION_TYPE (76), the client requests its subscription again at once. After
 * INVALID_REQUEST (42) or INVALID_RECORD (87), it stops pushing.
 *
 * The input for encoding PushTelemetryResponse. Omitted fields get their default value.
 */
export interface PushTelemetryResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode PushTelemetryResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the metrics were accepted. Errors include UNKNOWN_SUBSCRIPTION_ID (117),
   * TELEMETRY_TOO_LARGE (118), THROTTLING_QUOTA_EXCEEDED (89) for an early push, and INVALID_RECORD
   * (87) if the plugin could not process the payload.
   *
   * Type int16, versions 0+.
   * See {@linkcode PushTelemetryResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readPushTelemetryResponse(r: Reader): PushTelemetryResponse {
  const m: PushTelemetryResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
  };
  readTags(r, m);
  return m;
}

function writePushTelemetryResponse(w: Writer, m: PushTelemetryResponseInit): void {
  const { throttleTimeMs = 0, errorCode = 0, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The PushTelemetry API for clients: encodes requests and decodes responses.
 *
 * A client sends this to any broker, once per push interval, with the metrics that
 * GetTelemetrySubscriptions requested (KIP-714). The broker passes them to its client telemetry
 * plugin. Java clients do this unless `enable.metrics.push` is false.
 *
 * Reports whether the broker accepted the metrics. After UNKNOWN_SUBSCRIPTION_ID (117) or
 * UNSUPPORTED_COMPRESSION_TYPE (76), the client requests its subscription again at once. After
 * INVALID_REQUEST (42) or INVALID_RECORD (87), it stops pushing.
 *
 * See {@linkcode PushTelemetryRequest} and {@linkcode PushTelemetryResponse} for the fields.
 */
export const PushTelemetry: Api<PushTelemetryRequestInit, PushTelemetryResponse> = {
  name: "PushTelemetry",
  key: 72,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    clientInstanceId: true,
    subscriptionId: true,
    terminating: true,
    compressionType: true,
    metrics: true,
  },
  encodeRequest: encodePushTelemetryRequest,
  decodeResponse: decodePushTelemetryResponse,
  requestWriter: [encodePushTelemetryRequest, 0, 0, writePushTelemetryRequest],
  responseReader: [decodePushTelemetryResponse, 0, 0, readPushTelemetryResponse],
};

/** The PushTelemetry API for servers: decodes requests and encodes responses. */
export const PushTelemetryServer: ServerApi<PushTelemetryRequest, PushTelemetryResponseInit> = {
  name: "PushTelemetry",
  key: 72,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodePushTelemetryRequest,
  encodeResponse: encodePushTelemetryResponse,
  responseWriter: [encodePushTelemetryResponse, 0, 0, writePushTelemetryResponse],
  requestReader: [decodePushTelemetryRequest, 0, 0, readPushTelemetryRequest],
};

/** Describes PushTelemetryRequest for `formatJson` and `parseJson`. */
export const pushTelemetryRequestShape: Shape<PushTelemetryRequest> = {
  name: "PushTelemetryRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "clientInstanceId", type: "uuid", versions: [0, 32767], required: true },
    { name: "subscriptionId", type: "int32", versions: [0, 32767], required: true },
    { name: "terminating", type: "bool", versions: [0, 32767], required: true },
    { name: "compressionType", type: "int8", versions: [0, 32767], required: true },
    { name: "metrics", type: "bytes", versions: [0, 32767], required: true },
  ],
};

/** Describes PushTelemetryResponse for `formatJson` and `parseJson`. */
export const pushTelemetryResponseShape: Shape<PushTelemetryResponse> = {
  name: "PushTelemetryResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};
