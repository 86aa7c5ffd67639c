// Generated from schemas/clients/RenewDelegationToken{Request,Response}.json. Do not edit.

/**
 * RenewDelegationToken (API, key 39), versions 0-2.
 *
 * @module
 */
import {
  type Api,
  type Bytes,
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
 * Decodes the body of a RenewDelegationToken request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a RenewDelegationToken request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of RenewDelegationTokenRequest, for registries. */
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
  write: writeRenewDelegationTokenRequest,
};

/** RenewDelegationTokenRequest: a request, key 39, versions 0-2, flexible versions 2+. */
export interface RenewDelegationTokenRequest {
  /**
   * bytes, versions 0+, secret.
   *
   * @generated from RenewDelegationTokenRequest.json Hmac
   */
  hmac: Uint8Array;
  /**
   * int64, versions 0+.
   *
   * @generated from RenewDelegationTokenRequest.json RenewPeriodMs
   */
  renewPeriodMs: bigint;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for RenewDelegationTokenRequest; fields with a default may be left out.
 */
export interface RenewDelegationTokenRequestInit {
  /** See {@linkcode RenewDelegationTokenRequest.hmac}. */
  hmac: Uint8Array;
  /** See {@linkcode RenewDelegationTokenRequest.renewPeriodMs}. */
  renewPeriodMs: bigint;
  /** Further tagged fields, in any order; none of them known to the version. */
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
  const { hmac, renewPeriodMs, unknownTaggedFields } = m;
  writeBytes(w, "hmac", hmac, flexible);
  writeInt64(w, "renewPeriodMs", renewPeriodMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a RenewDelegationToken response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a RenewDelegationToken response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of RenewDelegationTokenResponse, for registries. */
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
  write: writeRenewDelegationTokenResponse,
};

/** RenewDelegationTokenResponse: a response, key 39, versions 0-2, flexible versions 2+. */
export interface RenewDelegationTokenResponse {
  /**
   * int16, versions 0+.
   *
   * @generated from RenewDelegationTokenResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * int64, versions 0+.
   *
   * @generated from RenewDelegationTokenResponse.json ExpiryTimestampMs
   */
  expiryTimestampMs: bigint;
  /**
   * int32, versions 0+.
   *
   * @generated from RenewDelegationTokenResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for RenewDelegationTokenResponse; fields with a default may be left out.
 */
export interface RenewDelegationTokenResponseInit {
  /** See {@linkcode RenewDelegationTokenResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode RenewDelegationTokenResponse.expiryTimestampMs}. */
  expiryTimestampMs: bigint;
  /** See {@linkcode RenewDelegationTokenResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** Further tagged fields, in any order; none of them known to the version. */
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
  const { errorCode, expiryTimestampMs, throttleTimeMs, unknownTaggedFields } = m;
  const atErrorCode = w.reserve(14);
  putInt16(w, atErrorCode, "errorCode", errorCode);
  putInt64(w, atErrorCode + 2, "expiryTimestampMs", expiryTimestampMs);
  putInt32(w, atErrorCode + 10, "throttleTimeMs", throttleTimeMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The client's half of RenewDelegationToken. */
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
  encodeRequest: encodeRenewDelegationTokenRequest,
  decodeResponse: decodeRenewDelegationTokenResponse,
};

/** The broker's half of RenewDelegationToken. */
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
};

/** The shape of RenewDelegationTokenRequest. */
export const renewDelegationTokenRequestShape: Shape = {
  name: "RenewDelegationTokenRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "hmac", type: "bytes", versions: [0, 32767] },
    { name: "renewPeriodMs", type: "int64", versions: [0, 32767] },
  ],
};

/** The shape of RenewDelegationTokenResponse. */
export const renewDelegationTokenResponseShape: Shape = {
  name: "RenewDelegationTokenResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "expiryTimestampMs", type: "int64", versions: [0, 32767] },
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
  ],
};
