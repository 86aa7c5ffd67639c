// Generated from schemas/clients/EndTxn{Request,Response}.json. Do not edit.

/**
 * EndTxn (API, key 26), versions 0-5.
 *
 * @module
 */
import {
  type Api,
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putBool,
  putInt16,
  putInt32,
  putInt64,
  readBool,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readString,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type TaggedField,
  writeInt16,
  writeInt64,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of an EndTxn request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 5.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 5.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeEndTxnRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): EndTxnRequest {
  return runDecode("EndTxnRequest", 0, 5, readEndTxnRequest, body, version, options);
}

/**
 * Encodes the body of an EndTxn request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 5.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeEndTxnRequest(message: EndTxnRequestInit, version: number): Bytes {
  return runEncode("EndTxnRequest", 0, 5, writeEndTxnRequest, message, version);
}

/** Both directions of EndTxnRequest, for registries. */
export const EndTxnRequestCodec: MessageCodec<EndTxnRequest, EndTxnRequestInit> = {
  name: "EndTxnRequest",
  type: "request",
  module: "clients",
  apiKey: 26,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decode: decodeEndTxnRequest,
  encode: encodeEndTxnRequest,
  write: writeEndTxnRequest,
};

/** EndTxnRequest: a request, key 26, versions 0-5, flexible versions 3+. */
export interface EndTxnRequest {
  /**
   * string, versions 0+, transactionalId.
   *
   * @generated from EndTxnRequest.json TransactionalId
   */
  transactionalId: string;
  /**
   * int64, versions 0+, producerId.
   *
   * @generated from EndTxnRequest.json ProducerId
   */
  producerId: bigint;
  /**
   * int16, versions 0+.
   *
   * @generated from EndTxnRequest.json ProducerEpoch
   */
  producerEpoch: number;
  /**
   * bool, versions 0+.
   *
   * @generated from EndTxnRequest.json Committed
   */
  committed: boolean;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for EndTxnRequest; fields with a default may be left out. */
export interface EndTxnRequestInit {
  /** See {@linkcode EndTxnRequest.transactionalId}. */
  transactionalId: string;
  /** See {@linkcode EndTxnRequest.producerId}. */
  producerId: bigint;
  /** See {@linkcode EndTxnRequest.producerEpoch}. */
  producerEpoch: number;
  /** See {@linkcode EndTxnRequest.committed}. */
  committed: boolean;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readEndTxnRequest(r: Reader, version: number): EndTxnRequest {
  const flexible = version >= 3;
  const m: EndTxnRequest = {
    transactionalId: readString(r, "transactionalId", flexible),
    producerId: readInt64(r, "producerId"),
    producerEpoch: readInt16(r, "producerEpoch"),
    committed: readBool(r, "committed"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeEndTxnRequest(w: Writer, m: EndTxnRequestInit, version: number): void {
  const flexible = version >= 3;
  const { transactionalId, producerId, producerEpoch, committed, unknownTaggedFields } = m;
  writeString(w, "transactionalId", transactionalId, flexible);
  const atProducerId = w.reserve(11);
  putInt64(w, atProducerId, "producerId", producerId);
  putInt16(w, atProducerId + 8, "producerEpoch", producerEpoch);
  putBool(w, atProducerId + 10, "committed", committed);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of an EndTxn response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 5.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 5.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeEndTxnResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): EndTxnResponse {
  return runDecode("EndTxnResponse", 0, 5, readEndTxnResponse, body, version, options);
}

/**
 * Encodes the body of an EndTxn response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 5.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeEndTxnResponse(message: EndTxnResponseInit, version: number): Bytes {
  return runEncode("EndTxnResponse", 0, 5, writeEndTxnResponse, message, version);
}

/** Both directions of EndTxnResponse, for registries. */
export const EndTxnResponseCodec: MessageCodec<EndTxnResponse, EndTxnResponseInit> = {
  name: "EndTxnResponse",
  type: "response",
  module: "clients",
  apiKey: 26,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decode: decodeEndTxnResponse,
  encode: encodeEndTxnResponse,
  write: writeEndTxnResponse,
};

/** EndTxnResponse: a response, key 26, versions 0-5, flexible versions 3+. */
export interface EndTxnResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from EndTxnResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from EndTxnResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * int64, versions 5+, default -1, ignorable, producerId.
   *
   * @generated from EndTxnResponse.json ProducerId
   */
  producerId: bigint;
  /**
   * int16, versions 5+, default -1, ignorable.
   *
   * @generated from EndTxnResponse.json ProducerEpoch
   */
  producerEpoch: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for EndTxnResponse; fields with a default may be left out. */
export interface EndTxnResponseInit {
  /** See {@linkcode EndTxnResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode EndTxnResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode EndTxnResponse.producerId}. */
  producerId?: bigint | undefined;
  /** See {@linkcode EndTxnResponse.producerEpoch}. */
  producerEpoch?: number | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readEndTxnResponse(r: Reader, version: number): EndTxnResponse {
  const flexible = version >= 3;
  const m: EndTxnResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    producerId: version >= 5 ? readInt64(r, "producerId") : -1n,
    producerEpoch: version >= 5 ? readInt16(r, "producerEpoch") : -1,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeEndTxnResponse(w: Writer, m: EndTxnResponseInit, version: number): void {
  const flexible = version >= 3;
  const {
    throttleTimeMs,
    errorCode,
    producerId = -1n,
    producerEpoch = -1,
    unknownTaggedFields,
  } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
  if (version >= 5) writeInt64(w, "producerId", producerId);
  if (version >= 5) writeInt16(w, "producerEpoch", producerEpoch);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The client's half of EndTxn. */
export const EndTxn: Api<EndTxnRequestInit, EndTxnResponse> = {
  name: "EndTxn",
  key: 26,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  throttlesFrom: 1,
  encodeRequest: encodeEndTxnRequest,
  decodeResponse: decodeEndTxnResponse,
};

/** The broker's half of EndTxn. */
export const EndTxnServer: ServerApi<EndTxnRequest, EndTxnResponseInit> = {
  name: "EndTxn",
  key: 26,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decodeRequest: decodeEndTxnRequest,
  encodeResponse: encodeEndTxnResponse,
};

/** The shape of EndTxnRequest. */
export const endTxnRequestShape: Shape = {
  name: "EndTxnRequest",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "transactionalId", type: "string", versions: [0, 32767] },
    { name: "producerId", type: "int64", versions: [0, 32767] },
    { name: "producerEpoch", type: "int16", versions: [0, 32767] },
    { name: "committed", type: "bool", versions: [0, 32767] },
  ],
};

/** The shape of EndTxnResponse. */
export const endTxnResponseShape: Shape = {
  name: "EndTxnResponse",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "producerId", type: "int64", versions: [5, 32767], default: -1n, ignorable: true },
    { name: "producerEpoch", type: "int16", versions: [5, 32767], default: -1, ignorable: true },
  ],
};
