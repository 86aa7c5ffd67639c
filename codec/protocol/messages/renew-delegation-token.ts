// Generated from schemas/clients/RenewDelegationToken{Request,Response}.json. Do not edit.

/**
 * The RenewDelegationToken API (key 39), versions 0-2.
 *
 * Extends a delegation token that has not expired yet, up to its maximum lifetime (KIP-48). The
 * owner or a renewer sends it to any broker, which forwards it to the active controller. The
 * connection must be authenticated, and not with a token.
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
  MINUS_ONE,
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
 * Decodes a RenewDelegationTokenRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRenewDelegationTokenRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RenewDelegationTokenRequest {
  return runDecode(
    "RenewDelegationTokenRequest",
    0,
    2,
    readRenewDelegationTokenRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RenewDelegationTokenRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRenewDelegationTokenRequest(
  message: RenewDelegationTokenRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "RenewDelegationTokenRequest",
    0,
    2,
    writeRenewDelegationTokenRequest,
    message,
    version,
  );
}

/** The codec of RenewDelegationTokenRequest, for registries and tracing. */
export const RenewDelegationTokenRequestCodec: MessageCodec<
  RenewDelegationTokenRequest,
  RenewDelegationTokenRequestInit
> = {
  name: "RenewDelegationTokenRequest",
  type: "request",
  module: "clients",
  apiKey: 39,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeRenewDelegationTokenRequest,
  encode: encodeRenewDelegationTokenRequest,
};

/**
 * Extends a delegation token that has not expired yet, up to its maximum lifetime (KIP-48). The
 * owner or a renewer sends it to any broker, which forwards it to the active controller. The
 * connection must be authenticated, and not with a token.
 *
 * A request with API key 39. Versions: 0-2. Flexible versions: 2+.
 */
export interface RenewDelegationTokenRequest {
  /**
   * The secret that identifies the token, as the raw bytes that CreateDelegationToken returned and
   * not their Base64 form. An unknown value fails with DELEGATION_TOKEN_NOT_FOUND (62).
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from RenewDelegationTokenRequest.json Hmac
   */
  hmac: Uint8Array;
  /**
   * How long the token should remain valid from now, in milliseconds. In KRaft, it is capped at
   * `delegation.token.expiry.time.ms`, and -1 selects that value.
   *
   * Type int64, versions 0+.
   *
   * @generated from RenewDelegationTokenRequest.json RenewPeriodMs
   */
  renewPeriodMs: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Extends a delegation token that has not expired yet, up to its maximum lifetime (KIP-48). The
 * owner or a renewer sends it to any broker, which forwards it to the active controller. The
 * connection must be authenticated, and not with a token.
 *
 * The input for encoding RenewDelegationTokenRequest. Omitted fields get their default value.
 */
export interface RenewDelegationTokenRequestInit {
  /**
   * The secret that identifies the token, as the raw bytes that CreateDelegationToken returned and
   * not their Base64 form. An unknown value fails with DELEGATION_TOKEN_NOT_FOUND (62).
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode RenewDelegationTokenRequest.hmac}.
   */
  hmac: Uint8Array;
  /**
   * How long the token should remain valid from now, in milliseconds. In KRaft, it is capped at
   * `delegation.token.expiry.time.ms`, and -1 selects that value.
   *
   * Type int64, versions 0+.
   * See {@linkcode RenewDelegationTokenRequest.renewPeriodMs}. Default: -1.
   */
  renewPeriodMs?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRenewDelegationTokenRequest(r: Reader, version: number): RenewDelegationTokenRequest {
  const flexible = version >= 2;
  const m: RenewDelegationTokenRequest = {
    hmac: readBytes(r, "hmac", flexible),
    renewPeriodMs: readInt64(r, "renewPeriodMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeRenewDelegationTokenRequest(
  w: Writer,
  m: RenewDelegationTokenRequestInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { hmac, renewPeriodMs = MINUS_ONE, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.RenewPeriodMs !== undefined || raw.renew_period_ms !== undefined) {
    checkSpelling(w, m, "renewPeriodMs");
  }
  writeBytes(w, "hmac", hmac, flexible);
  writeInt64(w, "renewPeriodMs", renewPeriodMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a RenewDelegationTokenResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRenewDelegationTokenResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RenewDelegationTokenResponse {
  return runDecode(
    "RenewDelegationTokenResponse",
    0,
    2,
    readRenewDelegationTokenResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a RenewDelegationTokenResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRenewDelegationTokenResponse(
  message: RenewDelegationTokenResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "RenewDelegationTokenResponse",
    0,
    2,
    writeRenewDelegationTokenResponse,
    message,
    version,
  );
}

/** The codec of RenewDelegationTokenResponse, for registries and tracing. */
export const RenewDelegationTokenResponseCodec: MessageCodec<
  RenewDelegationTokenResponse,
  RenewDelegationTokenResponseInit
> = {
  name: "RenewDelegationTokenResponse",
  type: "response",
  module: "clients",
  apiKey: 39,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeRenewDelegationTokenResponse,
  encode: encodeRenewDelegationTokenResponse,
};

/**
 * Returns the token's new expiry time. After DELEGATION_TOKEN_EXPIRED (66) or
 * DELEGATION_TOKEN_NOT_FOUND (62), the client needs a new token.
 *
 * A response with API key 39. Versions: 0-2. Flexible versions: 2+.
 */
export interface RenewDelegationTokenResponse {
  /**
   * 0 if the token was renewed. Errors include DELEGATION_TOKEN_NOT_FOUND (62),
   * DELEGATION_TOKEN_EXPIRED (66), and DELEGATION_TOKEN_OWNER_MISMATCH (63) if the sender is
   * neither the owner nor a renewer.
   *
   * Type int16, versions 0+.
   *
   * @generated from RenewDelegationTokenResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * When the token now expires, in milliseconds since the Unix epoch. It is never later than the
   * token's maximum timestamp, and is meaningless on an error.
   *
   * Type int64, versions 0+.
   *
   * @generated from RenewDelegationTokenResponse.json ExpiryTimestampMs
   */
  expiryTimestampMs: bigint;
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from RenewDelegationTokenResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the token's new expiry time. After DELEGATION_TOKEN_EXPIRED (66) or
 * DELEGATION_TOKEN_NOT_FOUND (62), the client needs a new token.
 *
 * The input for encoding RenewDelegationTokenResponse. Omitted fields get their default value.
 */
export interface RenewDelegationTokenResponseInit {
  /**
   * 0 if the token was renewed. Errors include DELEGATION_TOKEN_NOT_FOUND (62),
   * DELEGATION_TOKEN_EXPIRED (66), and DELEGATION_TOKEN_OWNER_MISMATCH (63) if the sender is
   * neither the owner nor a renewer.
   *
   * Type int16, versions 0+.
   * See {@linkcode RenewDelegationTokenResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * When the token now expires, in milliseconds since the Unix epoch. It is never later than the
   * token's maximum timestamp, and is meaningless on an error.
   *
   * Type int64, versions 0+.
   * See {@linkcode RenewDelegationTokenResponse.expiryTimestampMs}.
   */
  expiryTimestampMs: bigint;
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode RenewDelegationTokenResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRenewDelegationTokenResponse(
  r: Reader,
  version: number,
): RenewDelegationTokenResponse {
  const flexible = version >= 2;
  const m: RenewDelegationTokenResponse = {
    errorCode: readInt16(r, "errorCode"),
    expiryTimestampMs: readInt64(r, "expiryTimestampMs"),
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeRenewDelegationTokenResponse(
  w: Writer,
  m: RenewDelegationTokenResponseInit,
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
 * The RenewDelegationToken API for clients: encodes requests and decodes responses.
 *
 * Extends a delegation token that has not expired yet, up to its maximum lifetime (KIP-48). The
 * owner or a renewer sends it to any broker, which forwards it to the active controller. The
 * connection must be authenticated, and not with a token.
 *
 * Returns the token's new expiry time. After DELEGATION_TOKEN_EXPIRED (66) or
 * DELEGATION_TOKEN_NOT_FOUND (62), the client needs a new token.
 *
 * See {@linkcode RenewDelegationTokenRequest} and {@linkcode RenewDelegationTokenResponse} for the fields.
 */
export const RenewDelegationToken: Api<
  RenewDelegationTokenRequestInit,
  RenewDelegationTokenResponse
> = {
  name: "RenewDelegationToken",
  key: 39,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    hmac: true,
    renewPeriodMs: true,
  },
  encodeRequest: encodeRenewDelegationTokenRequest,
  decodeResponse: decodeRenewDelegationTokenResponse,
  requestWriter: [encodeRenewDelegationTokenRequest, 0, 2, writeRenewDelegationTokenRequest],
  responseReader: [decodeRenewDelegationTokenResponse, 0, 2, readRenewDelegationTokenResponse],
};

/** The RenewDelegationToken API for servers: decodes requests and encodes responses. */
export const RenewDelegationTokenServer: ServerApi<
  RenewDelegationTokenRequest,
  RenewDelegationTokenResponseInit
> = {
  name: "RenewDelegationToken",
  key: 39,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decodeRequest: decodeRenewDelegationTokenRequest,
  encodeResponse: encodeRenewDelegationTokenResponse,
  responseWriter: [encodeRenewDelegationTokenResponse, 0, 2, writeRenewDelegationTokenResponse],
  requestReader: [decodeRenewDelegationTokenRequest, 0, 2, readRenewDelegationTokenRequest],
};

/** Describes RenewDelegationTokenRequest for `formatJson` and `parseJson`. */
export const renewDelegationTokenRequestShape: Shape<RenewDelegationTokenRequest> = {
  name: "RenewDelegationTokenRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "hmac", type: "bytes", versions: [0, 32767], required: true },
    { name: "renewPeriodMs", type: "int64", versions: [0, 32767] },
  ],
};

/** Describes RenewDelegationTokenResponse for `formatJson` and `parseJson`. */
export const renewDelegationTokenResponseShape: Shape<RenewDelegationTokenResponse> = {
  name: "RenewDelegationTokenResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "expiryTimestampMs", type: "int64", versions: [0, 32767] },
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
  ],
};
