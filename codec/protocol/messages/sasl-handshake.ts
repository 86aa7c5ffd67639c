// Generated from schemas/clients/SaslHandshake{Request,Response}.json. Do not edit.

/**
 * SaslHandshake (API, key 17), versions 0-1.
 *
 * @module
 */
import {
  type Api,
  type Bytes,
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
 * Decodes the body of a SaslHandshake request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeSaslHandshakeRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): SaslHandshakeRequest {
  return runDecode("SaslHandshakeRequest", 0, 1, readSaslHandshakeRequest, body, version, options);
}

/**
 * Encodes the body of a SaslHandshake request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeSaslHandshakeRequest(
  message: SaslHandshakeRequestInit,
  version: number,
): Bytes {
  return runEncode("SaslHandshakeRequest", 0, 1, writeSaslHandshakeRequest, message, version);
}

/** Both directions of SaslHandshakeRequest, for registries. */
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
  write: writeSaslHandshakeRequest,
};

/** SaslHandshakeRequest: a request, key 17, versions 0-1, no flexible version. */
export interface SaslHandshakeRequest {
  /**
   * string, versions 0+.
   *
   * @generated from SaslHandshakeRequest.json Mechanism
   */
  mechanism: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for SaslHandshakeRequest; fields with a default may be left out. */
export interface SaslHandshakeRequestInit {
  /** See {@linkcode SaslHandshakeRequest.mechanism}. */
  mechanism: string;
  /** No version has tagged fields. */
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
 * Decodes the body of a SaslHandshake response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a SaslHandshake response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeSaslHandshakeResponse(
  message: SaslHandshakeResponseInit,
  version: number,
): Bytes {
  return runEncode("SaslHandshakeResponse", 0, 1, writeSaslHandshakeResponse, message, version);
}

/** Both directions of SaslHandshakeResponse, for registries. */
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
  write: writeSaslHandshakeResponse,
};

/** SaslHandshakeResponse: a response, key 17, versions 0-1, no flexible version. */
export interface SaslHandshakeResponse {
  /**
   * int16, versions 0+.
   *
   * @generated from SaslHandshakeResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * []string, versions 0+.
   *
   * @generated from SaslHandshakeResponse.json Mechanisms
   */
  mechanisms: readonly string[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for SaslHandshakeResponse; fields with a default may be left out. */
export interface SaslHandshakeResponseInit {
  /** See {@linkcode SaslHandshakeResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode SaslHandshakeResponse.mechanisms}. */
  mechanisms: readonly string[];
  /** No version has tagged fields. */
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
  const { errorCode, mechanisms, unknownTaggedFields } = m;
  writeInt16(w, "errorCode", errorCode);
  writeList(
    w,
    mechanisms,
    writeCount(w, "mechanisms", mechanisms, CLASSIC),
    (w, i, x) => writeString(w, i, x, CLASSIC),
  );
  requireNoTags(w, unknownTaggedFields);
}

/** The client's half of SaslHandshake. */
export const SaslHandshake: Api<SaslHandshakeRequestInit, SaslHandshakeResponse> = {
  name: "SaslHandshake",
  key: 17,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: null,
  encodeRequest: encodeSaslHandshakeRequest,
  decodeResponse: decodeSaslHandshakeResponse,
};

/** The broker's half of SaslHandshake. */
export const SaslHandshakeServer: ServerApi<SaslHandshakeRequest, SaslHandshakeResponseInit> = {
  name: "SaslHandshake",
  key: 17,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: null,
  decodeRequest: decodeSaslHandshakeRequest,
  encodeResponse: encodeSaslHandshakeResponse,
};

/** The shape of SaslHandshakeRequest. */
export const saslHandshakeRequestShape: Shape = {
  name: "SaslHandshakeRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "mechanism", type: "string", versions: [0, 32767] },
  ],
};

/** The shape of SaslHandshakeResponse. */
export const saslHandshakeResponseShape: Shape = {
  name: "SaslHandshakeResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "mechanisms", type: "string", array: true, versions: [0, 32767] },
  ],
};
