// Generated from schemas/clients/SaslHandshake{Request,Response}.json. Do not edit.

/**
 * The SaslHandshake API (key 17), versions 0-1.
 *
 * A client sends this on a SASL listener to select the authentication mechanism, before any other
 * request except ApiVersions (KIP-43). After version 1, the SASL tokens are carried in
 * SaslAuthenticate requests (KIP-152); after version 0, they are sent as size-prefixed bytes
 * without Kafka headers. It also starts re-authentication (KIP-368).
 *
 * @module
 */
import {
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  CLASSIC,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  readCount,
  type Reader,
  readInt16,
  readList,
  readString,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  writeCount,
  writeInt16,
  writeList,
  type Writer,
  writeString,
} from "../wire/mod.ts";

/**
 * Decodes a SaslHandshakeRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeSaslHandshakeRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): SaslHandshakeRequest {
  return runDecode("SaslHandshakeRequest", 0, 1, readSaslHandshakeRequest, body, version, options);
}

/**
 * Encodes a SaslHandshakeRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeSaslHandshakeRequest(
  message: SaslHandshakeRequestInit,
  version: number,
): Bytes {
  return runEncode("SaslHandshakeRequest", 0, 1, writeSaslHandshakeRequest, message, version);
}

/** The codec of SaslHandshakeRequest, for registries and tracing. */
export const SaslHandshakeRequestCodec: MessageCodec<
  SaslHandshakeRequest,
  SaslHandshakeRequestInit
> = {
  name: "SaslHandshakeRequest",
  type: "request",
  module: "clients",
  apiKey: 17,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: null,
  decode: decodeSaslHandshakeRequest,
  encode: encodeSaslHandshakeRequest,
};

/**
 * A client sends this on a SASL listener to select the authentication mechanism, before any other
 * request except ApiVersions (KIP-43). After version 1, the SASL tokens are carried in
 * SaslAuthenticate requests (KIP-152); after version 0, they are sent as size-prefixed bytes
 * without Kafka headers. It also starts re-authentication (KIP-368).
 *
 * A request with API key 17. Versions: 0-1. Flexible versions: none.
 */
export interface SaslHandshakeRequest {
  /**
   * The mechanism to authenticate with, such as `PLAIN`, `SCRAM-SHA-256`, `SCRAM-SHA-512`,
   * `OAUTHBEARER` or `GSSAPI`. It must be in the listener's `sasl.enabled.mechanisms`.
   *
   * Type string, versions 0+.
   *
   * @generated from SaslHandshakeRequest.json Mechanism
   */
  mechanism: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A client sends this on a SASL listener to select the authentication mechanism, before any other
 * request except ApiVersions (KIP-43). After version 1, the SASL tokens are carried in
 * SaslAuthenticate requests (KIP-152); after version 0, they are sent as size-prefixed bytes
 * without Kafka headers. It also starts re-authentication (KIP-368).
 *
 * The input for encoding SaslHandshakeRequest. Omitted fields get their default value.
 */
export interface SaslHandshakeRequestInit {
  /**
   * The mechanism to authenticate with, such as `PLAIN`, `SCRAM-SHA-256`, `SCRAM-SHA-512`,
   * `OAUTHBEARER` or `GSSAPI`. It must be in the listener's `sasl.enabled.mechanisms`.
   *
   * Type string, versions 0+.
   * See {@linkcode SaslHandshakeRequest.mechanism}.
   */
  mechanism: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readSaslHandshakeRequest(r: Reader): SaslHandshakeRequest {
  const m: SaslHandshakeRequest = {
    mechanism: readString(r, "mechanism", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeSaslHandshakeRequest(w: Writer, m: SaslHandshakeRequestInit): void {
  const { mechanism, unknownTaggedFields } = m;
  writeString(w, "mechanism", mechanism, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a SaslHandshakeResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeSaslHandshakeResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): SaslHandshakeResponse {
  return runDecode(
    "SaslHandshakeResponse",
    0,
    1,
    readSaslHandshakeResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a SaslHandshakeResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeSaslHandshakeResponse(
  message: SaslHandshakeResponseInit,
  version: number,
): Bytes {
  return runEncode("SaslHandshakeResponse", 0, 1, writeSaslHandshakeResponse, message, version);
}

/** The codec of SaslHandshakeResponse, for registries and tracing. */
export const SaslHandshakeResponseCodec: MessageCodec<
  SaslHandshakeResponse,
  SaslHandshakeResponseInit
> = {
  name: "SaslHandshakeResponse",
  type: "response",
  module: "clients",
  apiKey: 17,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: null,
  decode: decodeSaslHandshakeResponse,
  encode: encodeSaslHandshakeResponse,
};

/**
 * Reports whether the server accepts the mechanism, and lists those that are enabled. After
 * UNSUPPORTED_SASL_MECHANISM (33), the server closes the connection, and retrying with the same
 * mechanism does not help.
 *
 * A response with API key 17. Versions: 0-1. Flexible versions: none.
 */
export interface SaslHandshakeResponse {
  /**
   * 0 if authentication can begin, UNSUPPORTED_SASL_MECHANISM (33) if the mechanism is not enabled,
   * or ILLEGAL_SASL_STATE (34) if no handshake is expected, as on a listener that does not use
   * SASL.
   *
   * Type int16, versions 0+.
   *
   * @generated from SaslHandshakeResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The listener's `sasl.enabled.mechanisms`. They are also returned with
   * UNSUPPORTED_SASL_MECHANISM (33), so that the client can report the alternatives.
   *
   * Type []string, versions 0+.
   *
   * @generated from SaslHandshakeResponse.json Mechanisms
   */
  mechanisms: readonly string[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports whether the server accepts the mechanism, and lists those that are enabled. After
 * UNSUPPORTED_SASL_MECHANISM (33), the server closes the connection, and retrying with the same
 * mechanism does not help.
 *
 * The input for encoding SaslHandshakeResponse. Omitted fields get their default value.
 */
export interface SaslHandshakeResponseInit {
  /**
   * 0 if authentication can begin, UNSUPPORTED_SASL_MECHANISM (33) if the mechanism is not enabled,
   * or ILLEGAL_SASL_STATE (34) if no handshake is expected, as on a listener that does not use
   * SASL.
   *
   * Type int16, versions 0+.
   * See {@linkcode SaslHandshakeResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The listener's `sasl.enabled.mechanisms`. They are also returned with
   * UNSUPPORTED_SASL_MECHANISM (33), so that the client can report the alternatives.
   *
   * Type []string, versions 0+.
   * See {@linkcode SaslHandshakeResponse.mechanisms}.
   */
  mechanisms: readonly string[];
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readSaslHandshakeResponse(r: Reader): SaslHandshakeResponse {
  const m: SaslHandshakeResponse = {
    errorCode: readInt16(r, "errorCode"),
    mechanisms: readList(
      r,
      readCount(r, "mechanisms", CLASSIC, 2),
      (r, i) => readString(r, i, CLASSIC, decodeCachedText),
    ),
  };
  return m;
}

function writeSaslHandshakeResponse(w: Writer, m: SaslHandshakeResponseInit): void {
  const { errorCode = 0, mechanisms, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  writeInt16(w, "errorCode", errorCode);
  writeList(
    w,
    mechanisms,
    writeCount(w, "mechanisms", mechanisms, CLASSIC),
    (w, i, x) => writeString(w, i, x, CLASSIC),
  );
  requireNoTags(w, unknownTaggedFields);
}

/**
 * The SaslHandshake API for clients: encodes requests and decodes responses.
 *
 * A client sends this on a SASL listener to select the authentication mechanism, before any other
 * request except ApiVersions (KIP-43). After version 1, the SASL tokens are carried in
 * SaslAuthenticate requests (KIP-152); after version 0, they are sent as size-prefixed bytes
 * without Kafka headers. It also starts re-authentication (KIP-368).
 *
 * Reports whether the server accepts the mechanism, and lists those that are enabled. After
 * UNSUPPORTED_SASL_MECHANISM (33), the server closes the connection, and retrying with the same
 * mechanism does not help.
 *
 * See {@linkcode SaslHandshakeRequest} and {@linkcode SaslHandshakeResponse} for the fields.
 */
export const SaslHandshake: Api<SaslHandshakeRequestInit, SaslHandshakeResponse> = {
  name: "SaslHandshake",
  key: 17,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: null,
  requestFields: {
    mechanism: true,
  },
  encodeRequest: encodeSaslHandshakeRequest,
  decodeResponse: decodeSaslHandshakeResponse,
  requestWriter: [encodeSaslHandshakeRequest, 0, 1, writeSaslHandshakeRequest],
  responseReader: [decodeSaslHandshakeResponse, 0, 1, readSaslHandshakeResponse],
};

/** The SaslHandshake API for servers: decodes requests and encodes responses. */
export const SaslHandshakeServer: ServerApi<SaslHandshakeRequest, SaslHandshakeResponseInit> = {
  name: "SaslHandshake",
  key: 17,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: null,
  decodeRequest: decodeSaslHandshakeRequest,
  encodeResponse: encodeSaslHandshakeResponse,
  responseWriter: [encodeSaslHandshakeResponse, 0, 1, writeSaslHandshakeResponse],
  requestReader: [decodeSaslHandshakeRequest, 0, 1, readSaslHandshakeRequest],
};

/** Describes SaslHandshakeRequest for `formatJson` and `parseJson`. */
export const saslHandshakeRequestShape: Shape<SaslHandshakeRequest> = {
  name: "SaslHandshakeRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "mechanism", type: "string", versions: [0, 32767], required: true },
  ],
};

/** Describes SaslHandshakeResponse for `formatJson` and `parseJson`. */
export const saslHandshakeResponseShape: Shape<SaslHandshakeResponse> = {
  name: "SaslHandshakeResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "mechanisms", type: "string", array: true, versions: [0, 32767] },
  ],
};
