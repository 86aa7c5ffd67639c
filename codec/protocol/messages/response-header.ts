// Generated from schemas/clients/ResponseHeader.json. Do not edit.

/**
 * The ResponseHeader message, versions 0-1.
 *
 * Precedes the body of every response, after the int32 size of the frame. Flexible response
 * versions use header version 1, which adds tagged fields (KIP-482), and others use version 0.
 * ApiVersions always uses version 0, so that a client can decode it before it knows the broker's
 * versions.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt32,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeInt32,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ResponseHeader.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The header, without size prefix.
 * @param version The header version, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeResponseHeader(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ResponseHeader {
  return runDecode("ResponseHeader", 0, 1, readResponseHeader, body, version, options);
}

/**
 * Encodes a ResponseHeader into a new array.
 *
 * @param version The header version, from 0 to 1.
 * @returns The header, without size prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeResponseHeader(message: ResponseHeaderInit, version: number): Bytes {
  return runEncode("ResponseHeader", 0, 1, writeResponseHeader, message, version);
}

/** The codec of ResponseHeader, for registries and tracing. */
export const ResponseHeaderCodec: MessageCodec<ResponseHeader, ResponseHeaderInit> = {
  name: "ResponseHeader",
  type: "header",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeResponseHeader,
  encode: encodeResponseHeader,
  write: writeResponseHeader,
  read: readResponseHeader,
};

/**
 * Precedes the body of every response, after the int32 size of the frame. Flexible response
 * versions use header version 1, which adds tagged fields (KIP-482), and others use version 0.
 * ApiVersions always uses version 0, so that a client can decode it before it knows the broker's
 * versions.
 *
 * A frame header. Versions: 0-1. Flexible versions: 1+.
 */
export interface ResponseHeader {
  /**
   * The number from the request's header. A response contains no API key or version, so the client
   * needs the matching request to decode it.
   *
   * Type int32, versions 0+.
   *
   * @generated from ResponseHeader.json CorrelationId
   */
  correlationId: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Precedes the body of every response, after the int32 size of the frame. Flexible response
 * versions use header version 1, which adds tagged fields (KIP-482), and others use version 0.
 * ApiVersions always uses version 0, so that a client can decode it before it knows the broker's
 * versions.
 *
 * The input for encoding ResponseHeader. Omitted fields get their default value.
 */
export interface ResponseHeaderInit {
  /**
   * The number from the request's header. A response contains no API key or version, so the client
   * needs the matching request to decode it.
   *
   * Type int32, versions 0+.
   * See {@linkcode ResponseHeader.correlationId}.
   */
  correlationId: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readResponseHeader(r: Reader, version: number): ResponseHeader {
  const flexible = version >= 1;
  const m: ResponseHeader = {
    correlationId: readInt32(r, "correlationId"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeResponseHeader(w: Writer, m: ResponseHeaderInit, version: number): void {
  const flexible = version >= 1;
  const { correlationId, unknownTaggedFields } = m;
  writeInt32(w, "correlationId", correlationId);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** Describes ResponseHeader for `formatJson` and `parseJson`. */
export const responseHeaderShape: Shape<ResponseHeader> = {
  name: "ResponseHeader",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "correlationId", type: "int32", versions: [0, 32767] },
  ],
};
