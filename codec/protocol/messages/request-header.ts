// Generated from schemas/clients/RequestHeader.json. Do not edit.

/**
 * The RequestHeader message, versions 0-2.
 *
 * Precedes the body of every request, after the int32 size of the frame. Flexible request
 * versions use header version 2, which adds tagged fields (KIP-482), and others use version 1.
 * Only version 0 of ControlledShutdown uses version 0, which Kafka 4 removed.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  CLASSIC,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  type Reader,
  readInt16,
  readInt32,
  readNullableString,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeNullableString,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a RequestHeader.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The header, without size prefix.
 * @param version The header version, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeRequestHeader(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): RequestHeader {
  return runDecode("RequestHeader", 0, 2, readRequestHeader, body, version, options);
}

/**
 * Encodes a RequestHeader into a new array.
 *
 * @param version The header version, from 0 to 2.
 * @returns The header, without size prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeRequestHeader(message: RequestHeaderInit, version: number): Bytes {
  return runEncode("RequestHeader", 0, 2, writeRequestHeader, message, version);
}

/** The codec of RequestHeader, for registries and tracing. */
export const RequestHeaderCodec: MessageCodec<RequestHeader, RequestHeaderInit> = {
  name: "RequestHeader",
  type: "header",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeRequestHeader,
  encode: encodeRequestHeader,
  write: writeRequestHeader,
  read: readRequestHeader,
};

/**
 * Precedes the body of every request, after the int32 size of the frame. Flexible request
 * versions use header version 2, which adds tagged fields (KIP-482), and others use version 1.
 * Only version 0 of ControlledShutdown uses version 0, which Kafka 4 removed.
 *
 * A frame header. Versions: 0-2. Flexible versions: 2+.
 */
export interface RequestHeader {
  /**
   * The number of the API that the request body belongs to, such as 3 for Metadata.
   *
   * Type int16, versions 0+.
   *
   * @generated from RequestHeader.json RequestApiKey
   */
  requestApiKey: number;
  /**
   * The version of the request body. Together with the API key, it determines the version of this
   * header.
   *
   * Type int16, versions 0+.
   *
   * @generated from RequestHeader.json RequestApiVersion
   */
  requestApiVersion: number;
  /**
   * A number that the client chooses. The broker copies it into the response, so that the client
   * can match the two.
   *
   * Type int32, versions 0+.
   *
   * @generated from RequestHeader.json CorrelationId
   */
  correlationId: number;
  /**
   * A name that the client chooses for itself, used in the broker's logs and quotas. Kafka treats
   * null as an empty string.
   *
   * Type string, versions 1+, nullable in 1+, ignorable.
   *
   * @generated from RequestHeader.json ClientId
   */
  clientId: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Precedes the body of every request, after the int32 size of the frame. Flexible request
 * versions use header version 2, which adds tagged fields (KIP-482), and others use version 1.
 * Only version 0 of ControlledShutdown uses version 0, which Kafka 4 removed.
 *
 * The input for encoding RequestHeader. Omitted fields get their default value.
 */
export interface RequestHeaderInit {
  /**
   * The number of the API that the request body belongs to, such as 3 for Metadata.
   *
   * Type int16, versions 0+.
   * See {@linkcode RequestHeader.requestApiKey}.
   */
  requestApiKey: number;
  /**
   * The version of the request body. Together with the API key, it determines the version of this
   * header.
   *
   * Type int16, versions 0+.
   * See {@linkcode RequestHeader.requestApiVersion}.
   */
  requestApiVersion: number;
  /**
   * A number that the client chooses. The broker copies it into the response, so that the client
   * can match the two.
   *
   * Type int32, versions 0+.
   * See {@linkcode RequestHeader.correlationId}.
   */
  correlationId: number;
  /**
   * A name that the client chooses for itself, used in the broker's logs and quotas. Kafka treats
   * null as an empty string.
   *
   * Type string, versions 1+, nullable in 1+, ignorable.
   * See {@linkcode RequestHeader.clientId}.
   */
  clientId?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readRequestHeader(r: Reader, version: number): RequestHeader {
  const flexible = version >= 2;
  const m: RequestHeader = {
    requestApiKey: readInt16(r, "requestApiKey"),
    requestApiVersion: readInt16(r, "requestApiVersion"),
    correlationId: readInt32(r, "correlationId"),
    clientId: version >= 1 ? readNullableString(r, "clientId", CLASSIC) : "",
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeRequestHeader(w: Writer, m: RequestHeaderInit, version: number): void {
  const flexible = version >= 2;
  const { requestApiKey, requestApiVersion, correlationId, clientId = "", unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ClientId !== undefined || raw.client_id !== undefined) checkSpelling(w, m, "clientId");
  let p = w.reserve(8);
  p = putInt16(w, p, "requestApiKey", requestApiKey);
  p = putInt16(w, p, "requestApiVersion", requestApiVersion);
  putInt32(w, p, "correlationId", correlationId);
  if (version >= 1) writeNullableString(w, "clientId", clientId, CLASSIC);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** Describes RequestHeader for `formatJson` and `parseJson`. */
export const requestHeaderShape: Shape<RequestHeader> = {
  name: "RequestHeader",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "requestApiKey", type: "int16", versions: [0, 32767] },
    { name: "requestApiVersion", type: "int16", versions: [0, 32767] },
    { name: "correlationId", type: "int32", versions: [0, 32767] },
    {
      name: "clientId",
      type: "string",
      versions: [1, 32767],
      nullable: [1, 32767],
      ignorable: true,
    },
  ],
};
