// Generated from schemas/clients/ResponseHeader.json. Do not edit.

/**
 * ResponseHeader (header), versions 0-1.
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
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes of the header: no length prefix.
 * @param version The header version, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeResponseHeader(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ResponseHeader {
  return runDecode("ResponseHeader", 0, 1, readResponseHeader, body, version, options);
}

/**
 * Encodes a ResponseHeader into an array of its own.
 *
 * @param version The header version, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeResponseHeader(message: ResponseHeaderInit, version: number): Bytes {
  return runEncode("ResponseHeader", 0, 1, writeResponseHeader, message, version);
}

/** Both directions of ResponseHeader, for registries. */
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
};

/** ResponseHeader: a header, versions 0-1, flexible versions 1+. */
export interface ResponseHeader {
  /**
   * Repeats the number of the request, which alone tells how to decode this response.
   *
   * int32, versions 0+.
   *
   * @generated from ResponseHeader.json CorrelationId
   */
  correlationId: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for ResponseHeader; fields with a default may be left out. */
export interface ResponseHeaderInit {
  /** See {@linkcode ResponseHeader.correlationId}. */
  correlationId: number;
  /** Further tagged fields, in any order; none of them known to the version. */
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

/** The shape of ResponseHeader. */
export const responseHeaderShape: Shape = {
  name: "ResponseHeader",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "correlationId", type: "int32", versions: [0, 32767] },
  ],
};
