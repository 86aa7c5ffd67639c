// Generated from schemas/clients/ExpireDelegationToken{Request,Response}.json. Do not edit.

/**
 * The ExpireDelegationToken API (key 40), versions 0-2.
 *
 * Revokes a delegation token, or sets the time at which it expires (KIP-48). The owner or a
 * renewer sends it to any broker, which forwards it to the active controller. The connection must
 * be authenticated, and not with a token.
 *
 * @module
 */
import {
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  putInt64,
  readBytes,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type TaggedField,
  writeBytes,
  writeInt64,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an ExpireDelegationTokenRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeExpireDelegationTokenRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ExpireDelegationTokenRequest {
  return runDecode(
    "ExpireDelegationTokenRequest",
    0,
    2,
    readExpireDelegationTokenRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an ExpireDelegationTokenRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeExpireDelegationTokenRequest(
  message: ExpireDelegationTokenRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ExpireDelegationTokenRequest",
    0,
    2,
    writeExpireDelegationTokenRequest,
    message,
    version,
  );
}

/** The codec of ExpireDelegationTokenRequest, for registries and tracing. */
export const ExpireDelegationTokenRequestCodec: MessageCodec<
  ExpireDelegationTokenRequest,
  ExpireDelegationTokenRequestInit
> = {
  name: "ExpireDelegationTokenRequest",
  type: "request",
  module: "clients",
  apiKey: 40,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeExpireDelegationTokenRequest,
  encode: encodeExpireDelegationTokenRequest,
};

/**
 * Revokes a delegation token, or sets the time at which it expires (KIP-48). The owner or a
 * renewer sends it to any broker, which forwards it to the active controller. The connection must
 * be authenticated, and not with a token.
 *
 * A request with API key 40. Versions: 0-2. Flexible versions: 2+.
 */
export interface ExpireDelegationTokenRequest {
  /**
   * The secret that identifies the token, as the raw bytes that CreateDelegationToken returned and
   * not their Base64 form. An unknown value fails with DELEGATION_TOKEN_NOT_FOUND (62).
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from ExpireDelegationTokenRequest.json Hmac
   */
  hmac: Uint8Array;
  /**
   * How long from now the token should expire, in milliseconds, limited by its maximum lifetime. A
   * negative value deletes the token immediately.
   *
   * Type int64, versions 0+.
   *
   * @generated from ExpireDelegationTokenRequest.json ExpiryTimePeriodMs
   */
  expiryTimePeriodMs: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Revokes a delegation token, or sets the time at which it expires (KIP-48). The owner or a
 * renewer sends it to any broker, which forwards it to the active controller. The connection must
 * be authenticated, and not with a token.
 *
 * The input for encoding ExpireDelegationTokenRequest. Omitted fields get their default value.
 */
export interface ExpireDelegationTokenRequestInit {
  /**
   * The secret that identifies the token, as the raw bytes that CreateDelegationToken returned and
   * not their Base64 form. An unknown value fails with DELEGATION_TOKEN_NOT_FOUND (62).
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode ExpireDelegationTokenRequest.hmac}.
   */
  hmac: Uint8Array;
  /**
   * How long from now the token should expire, in milliseconds, limited by its maximum lifetime. A
   * negative value deletes the token immediately.
   *
   * Type int64, versions 0+.
   * See {@linkcode ExpireDelegationTokenRequest.expiryTimePeriodMs}.
   */
  expiryTimePeriodMs: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readExpireDelegationTokenRequest(
  r: Reader,
  version: number,
): ExpireDelegationTokenRequest {
  const flexible = version >= 2;
  const m: ExpireDelegationTokenRequest = {
    hmac: readBytes(r, "hmac", flexible),
    expiryTimePeriodMs: readInt64(r, "expiryTimePeriodMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeExpireDelegationTokenRequest(
  w: Writer,
  m: ExpireDelegationTokenRequestInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { hmac, expiryTimePeriodMs, unknownTaggedFields } = m;
  writeBytes(w, "hmac", hmac, flexible);
  writeInt64(w, "expiryTimePeriodMs", expiryTimePeriodMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an ExpireDelegationTokenResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeExpireDelegationTokenResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ExpireDelegationTokenResponse {
  return runDecode(
    "ExpireDelegationTokenResponse",
    0,
    2,
    readExpireDelegationTokenResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an ExpireDelegationTokenResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeExpireDelegationTokenResponse(
  message: ExpireDelegationTokenResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ExpireDelegationTokenResponse",
    0,
    2,
    writeExpireDelegationTokenResponse,
    message,
    version,
  );
}

/** The codec of ExpireDelegationTokenResponse, for registries and tracing. */
export const ExpireDelegationTokenResponseCodec: MessageCodec<
  ExpireDelegationTokenResponse,
  ExpireDelegationTokenResponseInit
> = {
  name: "ExpireDelegationTokenResponse",
  type: "response",
  module: "clients",
  apiKey: 40,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeExpireDelegationTokenResponse,
  encode: encodeExpireDelegationTokenResponse,
};

/**
 * Returns the time at which the token expires. DELEGATION_TOKEN_NOT_FOUND (62) is also what a
 * retry returns if the first attempt deleted the token.
 *
 * A response with API key 40. Versions: 0-2. Flexible versions: 2+.
 */
export interface ExpireDelegationTokenResponse {
  /**
   * 0 on success. Errors include DELEGATION_TOKEN_NOT_FOUND (62), DELEGATION_TOKEN_EXPIRED (66),
   * and DELEGATION_TOKEN_OWNER_MISMATCH (63) if the sender is neither the owner nor a renewer.
   *
   * Type int16, versions 0+.
   *
   * @generated from ExpireDelegationTokenResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * When the token now expires, in milliseconds since the Unix epoch. It is the current time if the
   * token was deleted, and is meaningless on an error.
   *
   * Type int64, versions 0+.
   *
   * @generated from ExpireDelegationTokenResponse.json ExpiryTimestampMs
   */
  expiryTimestampMs: bigint;
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ExpireDelegationTokenResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the time at which the token expires. DELEGATION_TOKEN_NOT_FOUND (62) is also what a
 * retry returns if the first attempt deleted the token.
 *
 * The input for encoding ExpireDelegationTokenResponse. Omitted fields get their default value.
 */
export interface ExpireDelegationTokenResponseInit {
  /**
   * 0 on success. Errors include DELEGATION_TOKEN_NOT_FOUND (62), DELEGATION_TOKEN_EXPIRED (66),
   * and DELEGATION_TOKEN_OWNER_MISMATCH (63) if the sender is neither the owner nor a renewer.
   *
   * Type int16, versions 0+.
   * See {@linkcode ExpireDelegationTokenResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * When the token now expires, in milliseconds since the Unix epoch. It is the current time if the
   * token was deleted, and is meaningless on an error.
   *
   * Type int64, versions 0+.
   * See {@linkcode ExpireDelegationTokenResponse.expiryTimestampMs}.
   */
  expiryTimestampMs: bigint;
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ExpireDelegationTokenResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readExpireDelegationTokenResponse(
  r: Reader,
  version: number,
): ExpireDelegationTokenResponse {
  const flexible = version >= 2;
  const m: ExpireDelegationTokenResponse = {
    errorCode: readInt16(r, "errorCode"),
    expiryTimestampMs: readInt64(r, "expiryTimestampMs"),
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeExpireDelegationTokenResponse(
  w: Writer,
  m: ExpireDelegationTokenResponseInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { errorCode = 0, expiryTimestampMs, throttleTimeMs = 0, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  let p = w.reserve(14);
  p = putInt16(w, p, "errorCode", errorCode);
  p = putInt64(w, p, "expiryTimestampMs", expiryTimestampMs);
  putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The ExpireDelegationToken API for clients: encodes requests and decodes responses.
 *
 * Revokes a delegation token, or sets the time at which it expires (KIP-48). The owner or a
 * renewer sends it to any broker, which forwards it to the active controller. The connection must
 * be authenticated, and not with a token.
 *
 * Returns the time at which the token expires. DELEGATION_TOKEN_NOT_FOUND (62) is also what a
 * retry returns if the first attempt deleted the token.
 *
 * See {@linkcode ExpireDelegationTokenRequest} and {@linkcode ExpireDelegationTokenResponse} for the fields.
 */
export const ExpireDelegationToken: Api<
  ExpireDelegationTokenRequestInit,
  ExpireDelegationTokenResponse
> = {
  name: "ExpireDelegationToken",
  key: 40,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    hmac: true,
    expiryTimePeriodMs: true,
  },
  encodeRequest: encodeExpireDelegationTokenRequest,
  decodeResponse: decodeExpireDelegationTokenResponse,
  requestWriter: [encodeExpireDelegationTokenRequest, 0, 2, writeExpireDelegationTokenRequest],
  responseReader: [decodeExpireDelegationTokenResponse, 0, 2, readExpireDelegationTokenResponse],
};

/** The ExpireDelegationToken API for servers: decodes requests and encodes responses. */
export const ExpireDelegationTokenServer: ServerApi<
  ExpireDelegationTokenRequest,
  ExpireDelegationTokenResponseInit
> = {
  name: "ExpireDelegationToken",
  key: 40,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decodeRequest: decodeExpireDelegationTokenRequest,
  encodeResponse: encodeExpireDelegationTokenResponse,
  responseWriter: [encodeExpireDelegationTokenResponse, 0, 2, writeExpireDelegationTokenResponse],
  requestReader: [decodeExpireDelegationTokenRequest, 0, 2, readExpireDelegationTokenRequest],
};

/** Describes ExpireDelegationTokenRequest for `formatJson` and `parseJson`. */
export const expireDelegationTokenRequestShape: Shape<ExpireDelegationTokenRequest> = {
  name: "ExpireDelegationTokenRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "hmac", type: "bytes", versions: [0, 32767], required: true },
    { name: "expiryTimePeriodMs", type: "int64", versions: [0, 32767], required: true },
  ],
};

/** Describes ExpireDelegationTokenResponse for `formatJson` and `parseJson`. */
export const expireDelegationTokenResponseShape: Shape<ExpireDelegationTokenResponse> = {
  name: "ExpireDelegationTokenResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "expiryTimestampMs", type: "int64", versions: [0, 32767] },
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
  ],
};
