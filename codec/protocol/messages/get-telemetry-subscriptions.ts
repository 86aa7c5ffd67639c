// Generated from schemas/clients/GetTelemetrySubscriptions{Request,Response}.json. Do not edit.

/**
 * The GetTelemetrySubscriptions API (key 71), versions 0.
 *
 * A client sends this to any broker to learn which of its metrics to send with PushTelemetry, and
 * how often (KIP-714). Operators define subscriptions as `CLIENT_METRICS` config resources. A
 * broker advertises this API only if it has a client telemetry plugin in `metric.reporters`.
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
  putUuid,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt8,
  readList,
  readString,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type TaggedField,
  writeCount,
  writeInt8,
  writeList,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a GetTelemetrySubscriptionsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeGetTelemetrySubscriptionsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): GetTelemetrySubscriptionsRequest {
  return runDecode(
    "GetTelemetrySubscriptionsRequest",
    0,
    0,
    readGetTelemetrySubscriptionsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a GetTelemetrySubscriptionsRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeGetTelemetrySubscriptionsRequest(
  message: GetTelemetrySubscriptionsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "GetTelemetrySubscriptionsRequest",
    0,
    0,
    writeGetTelemetrySubscriptionsRequest,
    message,
    version,
  );
}

/** The codec of GetTelemetrySubscriptionsRequest, for registries and tracing. */
export const GetTelemetrySubscriptionsRequestCodec: MessageCodec<
  GetTelemetrySubscriptionsRequest,
  GetTelemetrySubscriptionsRequestInit
> = {
  name: "GetTelemetrySubscriptionsRequest",
  type: "request",
  module: "clients",
  apiKey: 71,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeGetTelemetrySubscriptionsRequest,
  encode: encodeGetTelemetrySubscriptionsRequest,
};

/**
 * A client sends this to any broker to learn which of its metrics to send with PushTelemetry, and
 * how often (KIP-714). Operators define subscriptions as `CLIENT_METRICS` config resources. A
 * broker advertises this API only if it has a client telemetry plugin in `metric.reporters`.
 *
 * A request with API key 71. Versions: 0. Flexible versions: 0+.
 */
export interface GetTelemetrySubscriptionsRequest {
  /**
   * The zero UUID in a client's first request, which makes the broker generate an ID. Later
   * requests, to any broker, send the ID that was returned.
   *
   * Type uuid, versions 0+.
   *
   * @generated from GetTelemetrySubscriptionsRequest.json ClientInstanceId
   */
  clientInstanceId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A client sends this to any broker to learn which of its metrics to send with PushTelemetry, and
 * how often (KIP-714). Operators define subscriptions as `CLIENT_METRICS` config resources. A
 * broker advertises this API only if it has a client telemetry plugin in `metric.reporters`.
 *
 * The input for encoding GetTelemetrySubscriptionsRequest. Omitted fields get their default value.
 */
export interface GetTelemetrySubscriptionsRequestInit {
  /**
   * The zero UUID in a client's first request, which makes the broker generate an ID. Later
   * requests, to any broker, send the ID that was returned.
   *
   * Type uuid, versions 0+.
   * See {@linkcode GetTelemetrySubscriptionsRequest.clientInstanceId}.
   */
  clientInstanceId: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readGetTelemetrySubscriptionsRequest(r: Reader): GetTelemetrySubscriptionsRequest {
  const m: GetTelemetrySubscriptionsRequest = {
    clientInstanceId: readUuid(r, "clientInstanceId"),
  };
  readTags(r, m);
  return m;
}

function writeGetTelemetrySubscriptionsRequest(
  w: Writer,
  m: GetTelemetrySubscriptionsRequestInit,
): void {
  const { clientInstanceId, unknownTaggedFields } = m;
  writeUuid(w, "clientInstanceId", clientInstanceId);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a GetTelemetrySubscriptionsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeGetTelemetrySubscriptionsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): GetTelemetrySubscriptionsResponse {
  return runDecode(
    "GetTelemetrySubscriptionsResponse",
    0,
    0,
    readGetTelemetrySubscriptionsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a GetTelemetrySubscriptionsResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeGetTelemetrySubscriptionsResponse(
  message: GetTelemetrySubscriptionsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "GetTelemetrySubscriptionsResponse",
    0,
    0,
    writeGetTelemetrySubscriptionsResponse,
    message,
    version,
  );
}

/** The codec of GetTelemetrySubscriptionsResponse, for registries and tracing. */
export const GetTelemetrySubscriptionsResponseCodec: MessageCodec<
  GetTelemetrySubscriptionsResponse,
  GetTelemetrySubscriptionsResponseInit
> = {
  name: "GetTelemetrySubscriptionsResponse",
  type: "response",
  module: "clients",
  apiKey: 71,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeGetTelemetrySubscriptionsResponse,
  encode: encodeGetTelemetrySubscriptionsResponse,
};

/**
 * Returns the client's instance ID and the combination of all metrics subscriptions that match
 * the client. After THROTTLING_QUOTA_EXCEEDED (89), wait for the push interval before trying
 * again.
 *
 * A response with API key 71. Versions: 0. Flexible versions: 0+.
 */
export interface GetTelemetrySubscriptionsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from GetTelemetrySubscriptionsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 on success, even if no subscription matches. It is THROTTLING_QUOTA_EXCEEDED (89) if the
   * client repeated the request before the push interval had passed.
   *
   * Type int16, versions 0+.
   *
   * @generated from GetTelemetrySubscriptionsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The ID that labels this client's metrics, newly generated if the request had the zero UUID. The
   * client keeps it until it closes and uses it with all brokers.
   *
   * Type uuid, versions 0+.
   *
   * @generated from GetTelemetrySubscriptionsResponse.json ClientInstanceId
   */
  clientInstanceId: string;
  /**
   * A checksum of the subscription, which the client repeats in PushTelemetry so that the broker
   * can detect that the subscription has changed.
   *
   * Type int32, versions 0+.
   *
   * @generated from GetTelemetrySubscriptionsResponse.json SubscriptionId
   */
  subscriptionId: number;
  /**
   * The codecs that the client may use in PushTelemetry, most preferred first: 1 for gzip, 2 for
   * snappy, 3 for lz4 and 4 for zstd. Uncompressed metrics are always accepted.
   *
   * Type []int8, versions 0+.
   *
   * @generated from GetTelemetrySubscriptionsResponse.json AcceptedCompressionTypes
   */
  acceptedCompressionTypes: readonly number[];
  /**
   * How long to wait between pushes, in milliseconds. It is the lowest `interval.ms` of the
   * matching subscriptions, and at most 5 minutes.
   *
   * Type int32, versions 0+.
   *
   * @generated from GetTelemetrySubscriptionsResponse.json PushIntervalMs
   */
  pushIntervalMs: number;
  /**
   * The largest `metrics` payload that the broker accepts, in bytes, from its `telemetry.max.bytes`
   * config. A larger one fails with TELEMETRY_TOO_LARGE (118).
   *
   * Type int32, versions 0+.
   *
   * @generated from GetTelemetrySubscriptionsResponse.json TelemetryMaxBytes
   */
  telemetryMaxBytes: number;
  /**
   * True if counters must be reported as the change since the previous push, and false if as
   * running totals. Apache Kafka returns true on success.
   *
   * Type bool, versions 0+.
   *
   * @generated from GetTelemetrySubscriptionsResponse.json DeltaTemporality
   */
  deltaTemporality: boolean;
  /**
   * Prefixes of the names of the metrics to push. A single `*` selects all metrics. An empty list
   * selects none, and the client requests its subscription again after `pushIntervalMs`.
   *
   * Type []string, versions 0+.
   *
   * @generated from GetTelemetrySubscriptionsResponse.json RequestedMetrics
   */
  requestedMetrics: readonly string[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the client's instance ID and the combination of all metrics subscriptions that match
 * the client. After THROTTLING_QUOTA_EXCEEDED (89), wait for the push interval before trying
 * again.
 *
 * The input for encoding GetTelemetrySubscriptionsResponse. Omitted fields get their default value.
 */
export interface GetTelemetrySubscriptionsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode GetTelemetrySubscriptionsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 on success, even if no subscription matches. It is THROTTLING_QUOTA_EXCEEDED (89) if the
   * client repeated the request before the push interval had passed.
   *
   * Type int16, versions 0+.
   * See {@linkcode GetTelemetrySubscriptionsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The ID that labels this client's metrics, newly generated if the request had the zero UUID. The
   * client keeps it until it closes and uses it with all brokers.
   *
   * Type uuid, versions 0+.
   * See {@linkcode GetTelemetrySubscriptionsResponse.clientInstanceId}.
   */
  clientInstanceId: string;
  /**
   * A checksum of the subscription, which the client repeats in PushTelemetry so that the broker
   * can detect that the subscription has changed.
   *
   * Type int32, versions 0+.
   * See {@linkcode GetTelemetrySubscriptionsResponse.subscriptionId}.
   */
  subscriptionId: number;
  /**
   * The codecs that the client may use in PushTelemetry, most preferred first: 1 for gzip, 2 for
   * snappy, 3 for lz4 and 4 for zstd. Uncompressed metrics are always accepted.
   *
   * Type []int8, versions 0+.
   * See {@linkcode GetTelemetrySubscriptionsResponse.acceptedCompressionTypes}.
   */
  acceptedCompressionTypes: readonly number[];
  /**
   * How long to wait between pushes, in milliseconds. It is the lowest `interval.ms` of the
   * matching subscriptions, and at most 5 minutes.
   *
   * Type int32, versions 0+.
   * See {@linkcode GetTelemetrySubscriptionsResponse.pushIntervalMs}.
   */
  pushIntervalMs: number;
  /**
   * The largest `metrics` payload that the broker accepts, in bytes, from its `telemetry.max.bytes`
   * config. A larger one fails with TELEMETRY_TOO_LARGE (118).
   *
   * Type int32, versions 0+.
   * See {@linkcode GetTelemetrySubscriptionsResponse.telemetryMaxBytes}.
   */
  telemetryMaxBytes: number;
  /**
   * True if counters must be reported as the change since the previous push, and false if as
   * running totals. Apache Kafka returns true on success.
   *
   * Type bool, versions 0+.
   * See {@linkcode GetTelemetrySubscriptionsResponse.deltaTemporality}.
   */
  deltaTemporality: boolean;
  /**
   * Prefixes of the names of the metrics to push. A single `*` selects all metrics. An empty list
   * selects none, and the client requests its subscription again after `pushIntervalMs`.
   *
   * Type []string, versions 0+.
   * See {@linkcode GetTelemetrySubscriptionsResponse.requestedMetrics}.
   */
  requestedMetrics: readonly string[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readGetTelemetrySubscriptionsResponse(r: Reader): GetTelemetrySubscriptionsResponse {
  const m: GetTelemetrySubscriptionsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    clientInstanceId: readUuid(r, "clientInstanceId"),
    subscriptionId: readInt32(r, "subscriptionId"),
    acceptedCompressionTypes: readList(
      r,
      readCount(r, "acceptedCompressionTypes", COMPACT, 1),
      readInt8,
    ),
    pushIntervalMs: readInt32(r, "pushIntervalMs"),
    telemetryMaxBytes: readInt32(r, "telemetryMaxBytes"),
    deltaTemporality: readBool(r, "deltaTemporality"),
    requestedMetrics: readList(
      r,
      readCount(r, "requestedMetrics", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT),
    ),
  };
  readTags(r, m);
  return m;
}

function writeGetTelemetrySubscriptionsResponse(
  w: Writer,
  m: GetTelemetrySubscriptionsResponseInit,
): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    clientInstanceId,
    subscriptionId,
    acceptedCompressionTypes,
    pushIntervalMs,
    telemetryMaxBytes,
    deltaTemporality,
    requestedMetrics,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  let p = w.reserve(26);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  p = putInt16(w, p, "errorCode", errorCode);
  p = putUuid(w, p, "clientInstanceId", clientInstanceId);
  putInt32(w, p, "subscriptionId", subscriptionId);
  writeList(
    w,
    acceptedCompressionTypes,
    writeCount(w, "acceptedCompressionTypes", acceptedCompressionTypes, COMPACT),
    writeInt8,
  );
  p = w.reserve(9);
  p = putInt32(w, p, "pushIntervalMs", pushIntervalMs);
  p = putInt32(w, p, "telemetryMaxBytes", telemetryMaxBytes);
  putBool(w, p, "deltaTemporality", deltaTemporality);
  writeList(
    w,
    requestedMetrics,
    writeCount(w, "requestedMetrics", requestedMetrics, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The GetTelemetrySubscriptions API for clients: encodes requests and decodes responses.
 *
 * A client sends this to any broker to learn which of its metrics to send with PushTelemetry, and
 * how often (KIP-714). Operators define subscriptions as `CLIENT_METRICS` config resources. A
 * broker advertises this API only if it has a client telemetry plugin in `metric.reporters`.
 *
 * Returns the client's instance ID and the combination of all metrics subscriptions that match
 * the client. After THROTTLING_QUOTA_EXCEEDED (89), wait for the push interval before trying
 * again.
 *
 * See {@linkcode GetTelemetrySubscriptionsRequest} and {@linkcode GetTelemetrySubscriptionsResponse} for the fields.
 */
export const GetTelemetrySubscriptions: Api<
  GetTelemetrySubscriptionsRequestInit,
  GetTelemetrySubscriptionsResponse
> = {
  name: "GetTelemetrySubscriptions",
  key: 71,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    clientInstanceId: true,
  },
  encodeRequest: encodeGetTelemetrySubscriptionsRequest,
  decodeResponse: decodeGetTelemetrySubscriptionsResponse,
  requestWriter: [
    encodeGetTelemetrySubscriptionsRequest,
    0,
    0,
    writeGetTelemetrySubscriptionsRequest,
  ],
  responseReader: [
    decodeGetTelemetrySubscriptionsResponse,
    0,
    0,
    readGetTelemetrySubscriptionsResponse,
  ],
};

/** The GetTelemetrySubscriptions API for servers: decodes requests and encodes responses. */
export const GetTelemetrySubscriptionsServer: ServerApi<
  GetTelemetrySubscriptionsRequest,
  GetTelemetrySubscriptionsResponseInit
> = {
  name: "GetTelemetrySubscriptions",
  key: 71,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeGetTelemetrySubscriptionsRequest,
  encodeResponse: encodeGetTelemetrySubscriptionsResponse,
  responseWriter: [
    encodeGetTelemetrySubscriptionsResponse,
    0,
    0,
    writeGetTelemetrySubscriptionsResponse,
  ],
  requestReader: [
    decodeGetTelemetrySubscriptionsRequest,
    0,
    0,
    readGetTelemetrySubscriptionsRequest,
  ],
};

/** Describes GetTelemetrySubscriptionsRequest for `formatJson` and `parseJson`. */
export const getTelemetrySubscriptionsRequestShape: Shape<GetTelemetrySubscriptionsRequest> = {
  name: "GetTelemetrySubscriptionsRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "clientInstanceId", type: "uuid", versions: [0, 32767], required: true },
  ],
};

/** Describes GetTelemetrySubscriptionsResponse for `formatJson` and `parseJson`. */
export const getTelemetrySubscriptionsResponseShape: Shape<GetTelemetrySubscriptionsResponse> = {
  name: "GetTelemetrySubscriptionsResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "clientInstanceId", type: "uuid", versions: [0, 32767] },
    { name: "subscriptionId", type: "int32", versions: [0, 32767] },
    { name: "acceptedCompressionTypes", type: "int8", array: true, versions: [0, 32767] },
    { name: "pushIntervalMs", type: "int32", versions: [0, 32767] },
    { name: "telemetryMaxBytes", type: "int32", versions: [0, 32767] },
    { name: "deltaTemporality", type: "bool", versions: [0, 32767] },
    { name: "requestedMetrics", type: "string", array: true, versions: [0, 32767] },
  ],
};
