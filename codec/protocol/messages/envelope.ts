// Generated from schemas/clients/Envelope{Request,Response}.json. Do not edit.

/**
 * The Envelope API (key 58), versions 0.
 *
 * Wraps a client's admin request so that a broker can forward it to the active controller
 * (KIP-590). The controller requires the `CLUSTER_ACTION` permission of the broker, and then
 * authorizes the inner request as the original client. Clients do not send it.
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
  readBytes,
  type Reader,
  readInt16,
  readNullableBytes,
  readTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type TaggedField,
  writeBytes,
  writeInt16,
  writeNullableBytes,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an EnvelopeRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeEnvelopeRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): EnvelopeRequest {
  return runDecode("EnvelopeRequest", 0, 0, readEnvelopeRequest, body, version, options);
}

/**
 * Encodes an EnvelopeRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeEnvelopeRequest(message: EnvelopeRequestInit, version: number): Bytes {
  return runEncode("EnvelopeRequest", 0, 0, writeEnvelopeRequest, message, version);
}

/** The codec of EnvelopeRequest, for registries and tracing. */
export const EnvelopeRequestCodec: MessageCodec<EnvelopeRequest, EnvelopeRequestInit> = {
  name: "EnvelopeRequest",
  type: "request",
  module: "clients",
  apiKey: 58,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeEnvelopeRequest,
  encode: encodeEnvelopeRequest,
};

/**
 * Wraps a client's admin request so that a broker can forward it to the active controller
 * (KIP-590). The controller requires the `CLUSTER_ACTION` permission of the broker, and then
 * authorizes the inner request as the original client. Clients do not send it.
 *
 * A request with API key 58. Versions: 0. Flexible versions: 0+.
 */
export interface EnvelopeRequest {
  /**
   * The client's request, as its header followed by its body, without the size prefix. An API that
   * cannot be forwarded fails with INVALID_REQUEST (42).
   *
   * Type bytes, versions 0+, secret.
   *
   * @generated from EnvelopeRequest.json RequestData
   */
  requestData: Uint8Array;
  /**
   * The client's authenticated principal, as serialized by the broker's `principal.builder.class`.
   * If the controller cannot read it, the request fails with PRINCIPAL_DESERIALIZATION_FAILURE
   * (97).
   *
   * Type bytes, versions 0+, nullable in 0+.
   *
   * @generated from EnvelopeRequest.json RequestPrincipal
   */
  requestPrincipal: Uint8Array | null;
  /**
   * The client's IP address in network byte order, which is 4 bytes for IPv4 or 16 for IPv6. The
   * controller checks the hosts of ACLs against it.
   *
   * Type bytes, versions 0+.
   *
   * @generated from EnvelopeRequest.json ClientHostAddress
   */
  clientHostAddress: Uint8Array;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Wraps a client's admin request so that a broker can forward it to the active controller
 * (KIP-590). The controller requires the `CLUSTER_ACTION` permission of the broker, and then
 * authorizes the inner request as the original client. Clients do not send it.
 *
 * The input for encoding EnvelopeRequest. Omitted fields get their default value.
 */
export interface EnvelopeRequestInit {
  /**
   * The client's request, as its header followed by its body, without the size prefix. An API that
   * cannot be forwarded fails with INVALID_REQUEST (42).
   *
   * Type bytes, versions 0+, secret.
   * See {@linkcode EnvelopeRequest.requestData}.
   */
  requestData: Uint8Array;
  /**
   * The client's authenticated principal, as serialized by the broker's `principal.builder.class`.
   * If the controller cannot read it, the request fails with PRINCIPAL_DESERIALIZATION_FAILURE
   * (97).
   *
   * Type bytes, versions 0+, nullable in 0+.
   * See {@linkcode EnvelopeRequest.requestPrincipal}.
   */
  requestPrincipal: Uint8Array | null;
  /**
   * The client's IP address in network byte order, which is 4 bytes for IPv4 or 16 for IPv6. The
   * controller checks the hosts of ACLs against it.
   *
   * Type bytes, versions 0+.
   * See {@linkcode EnvelopeRequest.clientHostAddress}.
   */
  clientHostAddress: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readEnvelopeRequest(r: Reader): EnvelopeRequest {
  const m: EnvelopeRequest = {
    requestData: readBytes(r, "requestData", COMPACT),
    requestPrincipal: readNullableBytes(r, "requestPrincipal", COMPACT),
    clientHostAddress: readBytes(r, "clientHostAddress", COMPACT),
  };
  readTags(r, m);
  return m;
}

function writeEnvelopeRequest(w: Writer, m: EnvelopeRequestInit): void {
  const { requestData, requestPrincipal, clientHostAddress, unknownTaggedFields } = m;
  writeBytes(w, "requestData", requestData, COMPACT);
  writeNullableBytes(w, "requestPrincipal", requestPrincipal, COMPACT);
  writeBytes(w, "clientHostAddress", clientHostAddress, COMPACT);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an EnvelopeResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeEnvelopeResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): EnvelopeResponse {
  return runDecode("EnvelopeResponse", 0, 0, readEnvelopeResponse, body, version, options);
}

/**
 * Encodes an EnvelopeResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeEnvelopeResponse(message: EnvelopeResponseInit, version: number): Bytes {
  return runEncode("EnvelopeResponse", 0, 0, writeEnvelopeResponse, message, version);
}

/** The codec of EnvelopeResponse, for registries and tracing. */
export const EnvelopeResponseCodec: MessageCodec<EnvelopeResponse, EnvelopeResponseInit> = {
  name: "EnvelopeResponse",
  type: "response",
  module: "clients",
  apiKey: 58,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeEnvelopeResponse,
  encode: encodeEnvelopeResponse,
};

/**
 * Wraps the controller's response to a forwarded request, which the broker relays to its client.
 * After NOT_CONTROLLER (41), the broker finds the active controller and retries. After
 * UNSUPPORTED_VERSION (35), it disconnects the client, so that versions are negotiated again.
 *
 * A response with API key 58. Versions: 0. Flexible versions: 0+.
 */
export interface EnvelopeResponse {
  /**
   * The response to the inner request, as its header followed by its body, without the size prefix.
   * It is null if `errorCode` is not 0.
   *
   * Type bytes, versions 0+, nullable in 0+, default null, secret.
   *
   * @generated from EnvelopeResponse.json ResponseData
   */
  responseData: Uint8Array | null;
  /**
   * An error in the forwarding itself, such as NOT_CONTROLLER (41), CLUSTER_AUTHORIZATION_FAILED
   * (31) or PRINCIPAL_DESERIALIZATION_FAILURE (97), or 0. Other errors of the inner request are in
   * `responseData`.
   *
   * Type int16, versions 0+.
   *
   * @generated from EnvelopeResponse.json ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Wraps the controller's response to a forwarded request, which the broker relays to its client.
 * After NOT_CONTROLLER (41), the broker finds the active controller and retries. After
 * UNSUPPORTED_VERSION (35), it disconnects the client, so that versions are negotiated again.
 *
 * The input for encoding EnvelopeResponse. Omitted fields get their default value.
 */
export interface EnvelopeResponseInit {
  /**
   * The response to the inner request, as its header followed by its body, without the size prefix.
   * It is null if `errorCode` is not 0.
   *
   * Type bytes, versions 0+, nullable in 0+, default null, secret.
   * See {@linkcode EnvelopeResponse.responseData}.
   */
  responseData?: Uint8Array | null | undefined;
  /**
   * An error in the forwarding itself, such as NOT_CONTROLLER (41), CLUSTER_AUTHORIZATION_FAILED
   * (31) or PRINCIPAL_DESERIALIZATION_FAILURE (97), or 0. Other errors of the inner request are in
   * `responseData`.
   *
   * Type int16, versions 0+.
   * See {@linkcode EnvelopeResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readEnvelopeResponse(r: Reader): EnvelopeResponse {
  const m: EnvelopeResponse = {
    responseData: readNullableBytes(r, "responseData", COMPACT),
    errorCode: readInt16(r, "errorCode"),
  };
  readTags(r, m);
  return m;
}

function writeEnvelopeResponse(w: Writer, m: EnvelopeResponseInit): void {
  const { responseData = null, errorCode = 0, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ResponseData !== undefined || raw.response_data !== undefined) {
    checkSpelling(w, m, "responseData");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  writeNullableBytes(w, "responseData", responseData, COMPACT);
  writeInt16(w, "errorCode", errorCode);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The Envelope API for clients: encodes requests and decodes responses.
 *
 * Wraps a client's admin request so that a broker can forward it to the active controller
 * (KIP-590). The controller requires the `CLUSTER_ACTION` permission of the broker, and then
 * authorizes the inner request as the original client. Clients do not send it.
 *
 * Wraps the controller's response to a forwarded request, which the broker relays to its client.
 * After NOT_CONTROLLER (41), the broker finds the active controller and retries. After
 * UNSUPPORTED_VERSION (35), it disconnects the client, so that versions are negotiated again.
 *
 * See {@linkcode EnvelopeRequest} and {@linkcode EnvelopeResponse} for the fields.
 */
export const Envelope: Api<EnvelopeRequestInit, EnvelopeResponse> = {
  name: "Envelope",
  key: 58,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  requestFields: {
    requestData: true,
    requestPrincipal: true,
    clientHostAddress: true,
  },
  encodeRequest: encodeEnvelopeRequest,
  decodeResponse: decodeEnvelopeResponse,
  requestWriter: [encodeEnvelopeRequest, 0, 0, writeEnvelopeRequest],
  responseReader: [decodeEnvelopeResponse, 0, 0, readEnvelopeResponse],
};

/** The Envelope API for servers: decodes requests and encodes responses. */
export const EnvelopeServer: ServerApi<EnvelopeRequest, EnvelopeResponseInit> = {
  name: "Envelope",
  key: 58,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeEnvelopeRequest,
  encodeResponse: encodeEnvelopeResponse,
  responseWriter: [encodeEnvelopeResponse, 0, 0, writeEnvelopeResponse],
  requestReader: [decodeEnvelopeRequest, 0, 0, readEnvelopeRequest],
};

/** Describes EnvelopeRequest for `formatJson` and `parseJson`. */
export const envelopeRequestShape: Shape<EnvelopeRequest> = {
  name: "EnvelopeRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "requestData", type: "bytes", versions: [0, 32767], required: true },
    {
      name: "requestPrincipal",
      type: "bytes",
      versions: [0, 32767],
      nullable: [0, 32767],
      required: true,
    },
    { name: "clientHostAddress", type: "bytes", versions: [0, 32767], required: true },
  ],
};

/** Describes EnvelopeResponse for `formatJson` and `parseJson`. */
export const envelopeResponseShape: Shape<EnvelopeResponse> = {
  name: "EnvelopeResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "responseData",
      type: "bytes",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};
