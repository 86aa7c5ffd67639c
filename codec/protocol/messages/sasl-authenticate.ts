// Generated from schemas/clients/SaslAuthenticate{Request,Response}.json. Do not edit.

/**
 * The SaslAuthenticate API (key 36), versions 0-2.
 *
 * Carries one step of a SASL exchange from a client to the node that it is connected to
 * (KIP-152). It follows version 1 of SaslHandshake and is repeated until the mechanism completes.
 * The same exchange re-authenticates an open connection (KIP-368).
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
  readBytes,
  type Reader,
  readInt16,
  readInt64,
  readNullableString,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type TaggedField,
  writeBytes,
  writeInt16,
  writeInt64,
  writeNullableString,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a SaslAuthenticateRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeSaslAuthenticateRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): SaslAuthenticateRequest {
  return runDecode(
    "SaslAuthenticateRequest",
    0,
    2,
    readSaslAuthenticateRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a SaslAuthenticateRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeSaslAuthenticateRequest(
  message: SaslAuthenticateRequestInit,
  version: number,
): Bytes {
  return runEncode("SaslAuthenticateRequest", 0, 2, writeSaslAuthenticateRequest, message, version);
}

/** The codec of SaslAuthenticateRequest, for registries and tracing. */
export const SaslAuthenticateRequestCodec: MessageCodec<
  SaslAuthenticateRequest,
  SaslAuthenticateRequestInit
> = {
  name: "SaslAuthenticateRequest",
  type: "request",
  module: "clients",
  apiKey: 36,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeSaslAuthenticateRequest,
  encode: encodeSaslAuthenticateRequest,
};

/**
 * Carries one step of a SASL exchange from a client to the node that it is connected to
 * (KIP-152). It follows version 1 of SaslHandshake and is repeated until the mechanism completes.
 * The same exchange re-authenticates an open connection (KIP-368).
 *
 * A request with API key 36. Versions: 0-2. Flexible versions: 2+.
 */
export interface SaslAuthenticateRequest {
  /**
   * The client's next message in the format of the chosen mechanism, such as the user name and
   * password for PLAIN or the client-first message for SCRAM.
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from SaslAuthenticateRequest.json AuthBytes
   */
  authBytes: Uint8Array;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Carries one step of a SASL exchange from a client to the node that it is connected to
 * (KIP-152). It follows version 1 of SaslHandshake and is repeated until the mechanism completes.
 * The same exchange re-authenticates an open connection (KIP-368).
 *
 * The input for encoding SaslAuthenticateRequest. Omitted fields get their default value.
 */
export interface SaslAuthenticateRequestInit {
  /**
   * The client's next message in the format of the chosen mechanism, such as the user name and
   * password for PLAIN or the client-first message for SCRAM.
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode SaslAuthenticateRequest.authBytes}.
   */
  authBytes: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readSaslAuthenticateRequest(r: Reader, version: number): SaslAuthenticateRequest {
  const flexible = version >= 2;
  const m: SaslAuthenticateRequest = {
    authBytes: readBytes(r, "authBytes", flexible),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeSaslAuthenticateRequest(
  w: Writer,
  m: SaslAuthenticateRequestInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { authBytes, unknownTaggedFields } = m;
  writeBytes(w, "authBytes", authBytes, flexible);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a SaslAuthenticateResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeSaslAuthenticateResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): SaslAuthenticateResponse {
  return runDecode(
    "SaslAuthenticateResponse",
    0,
    2,
    readSaslAuthenticateResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a SaslAuthenticateResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeSaslAuthenticateResponse(
  message: SaslAuthenticateResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "SaslAuthenticateResponse",
    0,
    2,
    writeSaslAuthenticateResponse,
    message,
    version,
  );
}

/** The codec of SaslAuthenticateResponse, for registries and tracing. */
export const SaslAuthenticateResponseCodec: MessageCodec<
  SaslAuthenticateResponse,
  SaslAuthenticateResponseInit
> = {
  name: "SaslAuthenticateResponse",
  type: "response",
  module: "clients",
  apiKey: 36,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeSaslAuthenticateResponse,
  encode: encodeSaslAuthenticateResponse,
};

/**
 * Returns the server's next SASL message, or the reason why authentication failed. After
 * SASL_AUTHENTICATION_FAILED (58), the server closes the connection, and the client should not
 * retry with the same credentials.
 *
 * A response with API key 36. Versions: 0-2. Flexible versions: 2+.
 */
export interface SaslAuthenticateResponse {
  /**
   * 0 if this step succeeded, although more may follow. Errors are SASL_AUTHENTICATION_FAILED (58)
   * for rejected credentials and ILLEGAL_SASL_STATE (34) for a request that is out of sequence.
   *
   * Type int16, versions 0+.
   *
   * @generated from SaslAuthenticateResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from SaslAuthenticateResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The server's challenge or final message, in the format of the mechanism. It is empty if the
   * mechanism has nothing to send, as when PLAIN succeeds.
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from SaslAuthenticateResponse.json AuthBytes
   */
  authBytes: Uint8Array;
  /**
   * How soon the client must re-authenticate, in milliseconds, or 0 for no limit (KIP-368). It is
   * set only in the last step, and is limited by `connections.max.reauth.ms` and the expiry of the
   * credential.
   *
   * Type int64, versions 1+, default 0, ignorable.
   *
   * @generated from SaslAuthenticateResponse.json SessionLifetimeMs
   */
  sessionLifetimeMs: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the server's next SASL message, or the reason why authentication failed. After
 * SASL_AUTHENTICATION_FAILED (58), the server closes the connection, and the client should not
 * retry with the same credentials.
 *
 * The input for encoding SaslAuthenticateResponse. Omitted fields get their default value.
 */
export interface SaslAuthenticateResponseInit {
  /**
   * 0 if this step succeeded, although more may follow. Errors are SASL_AUTHENTICATION_FAILED (58)
   * for rejected credentials and ILLEGAL_SASL_STATE (34) for a request that is out of sequence.
   *
   * Type int16, versions 0+.
   * See {@linkcode SaslAuthenticateResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode SaslAuthenticateResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The server's challenge or final message, in the format of the mechanism. It is empty if the
   * mechanism has nothing to send, as when PLAIN succeeds.
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode SaslAuthenticateResponse.authBytes}.
   */
  authBytes: Uint8Array;
  /**
   * How soon the client must re-authenticate, in milliseconds, or 0 for no limit (KIP-368). It is
   * set only in the last step, and is limited by `connections.max.reauth.ms` and the expiry of the
   * credential.
   *
   * Type int64, versions 1+, default 0, ignorable.
   * See {@linkcode SaslAuthenticateResponse.sessionLifetimeMs}.
   */
  sessionLifetimeMs?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readSaslAuthenticateResponse(r: Reader, version: number): SaslAuthenticateResponse {
  const flexible = version >= 2;
  const m: SaslAuthenticateResponse = {
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", flexible),
    authBytes: readBytes(r, "authBytes", flexible),
    sessionLifetimeMs: version >= 1 ? readInt64(r, "sessionLifetimeMs") : 0n,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeSaslAuthenticateResponse(
  w: Writer,
  m: SaslAuthenticateResponseInit,
  version: number,
): void {
  const flexible = version >= 2;
  const {
    errorCode = 0,
    errorMessage = "",
    authBytes,
    sessionLifetimeMs = 0n,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  if (raw.SessionLifetimeMs !== undefined || raw.session_lifetime_ms !== undefined) {
    checkSpelling(w, m, "sessionLifetimeMs");
  }
  writeInt16(w, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, flexible);
  writeBytes(w, "authBytes", authBytes, flexible);
  if (version >= 1) writeInt64(w, "sessionLifetimeMs", sessionLifetimeMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The SaslAuthenticate API for clients: encodes requests and decodes responses.
 *
 * Carries one step of a SASL exchange from a client to the node that it is connected to
 * (KIP-152). It follows version 1 of SaslHandshake and is repeated until the mechanism completes.
 * The same exchange re-authenticates an open connection (KIP-368).
 *
 * Returns the server's next SASL message, or the reason why authentication failed. After
 * SASL_AUTHENTICATION_FAILED (58), the server closes the connection, and the client should not
 * retry with the same credentials.
 *
 * See {@linkcode SaslAuthenticateRequest} and {@linkcode SaslAuthenticateResponse} for the fields.
 */
export const SaslAuthenticate: Api<SaslAuthenticateRequestInit, SaslAuthenticateResponse> = {
  name: "SaslAuthenticate",
  key: 36,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  requestFields: {
    authBytes: true,
  },
  encodeRequest: encodeSaslAuthenticateRequest,
  decodeResponse: decodeSaslAuthenticateResponse,
  requestWriter: [encodeSaslAuthenticateRequest, 0, 2, writeSaslAuthenticateRequest],
  responseReader: [decodeSaslAuthenticateResponse, 0, 2, readSaslAuthenticateResponse],
};

/** The SaslAuthenticate API for servers: decodes requests and encodes responses. */
export const SaslAuthenticateServer: ServerApi<
  SaslAuthenticateRequest,
  SaslAuthenticateResponseInit
> = {
  name: "SaslAuthenticate",
  key: 36,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decodeRequest: decodeSaslAuthenticateRequest,
  encodeResponse: encodeSaslAuthenticateResponse,
  responseWriter: [encodeSaslAuthenticateResponse, 0, 2, writeSaslAuthenticateResponse],
  requestReader: [decodeSaslAuthenticateRequest, 0, 2, readSaslAuthenticateRequest],
};

/** Describes SaslAuthenticateRequest for `formatJson` and `parseJson`. */
export const saslAuthenticateRequestShape: Shape<SaslAuthenticateRequest> = {
  name: "SaslAuthenticateRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "authBytes", type: "bytes", versions: [0, 32767], required: true },
  ],
};

/** Describes SaslAuthenticateResponse for `formatJson` and `parseJson`. */
export const saslAuthenticateResponseShape: Shape<SaslAuthenticateResponse> = {
  name: "SaslAuthenticateResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    { name: "authBytes", type: "bytes", versions: [0, 32767] },
    { name: "sessionLifetimeMs", type: "int64", versions: [1, 32767], ignorable: true },
  ],
};
