// Generated from schemas/clients/DeleteTopics{Request,Response}.json. Do not edit.

/**
 * DeleteTopics (API, key 20), versions 0-6.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readList,
  readNullableString,
  readString,
  readTags,
  readUuid,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  writeInt32,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes the body of a DeleteTopics request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 6.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 6.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDeleteTopicsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteTopicsRequest {
  return runDecode("DeleteTopicsRequest", 0, 6, readDeleteTopicsRequest, body, version, options);
}

/**
 * Encodes the body of a DeleteTopics request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 6.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDeleteTopicsRequest(
  message: DeleteTopicsRequestInit,
  version: number,
): Bytes {
  return runEncode("DeleteTopicsRequest", 0, 6, writeDeleteTopicsRequest, message, version);
}

/** Both directions of DeleteTopicsRequest, for registries. */
export const DeleteTopicsRequestCodec: MessageCodec<
  DeleteTopicsRequest,
  DeleteTopicsRequestInit
> = {
  name: "DeleteTopicsRequest",
  type: "request",
  module: "clients",
  apiKey: 20,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 4,
  decode: decodeDeleteTopicsRequest,
  encode: encodeDeleteTopicsRequest,
  write: writeDeleteTopicsRequest,
};

/** Part of DeleteTopicsRequest, versions 6. */
export interface DeleteTopicsRequestDeleteTopicState {
  /**
   * string, versions 6+, nullable 6+, default null, topicName.
   *
   * @generated from DeleteTopicsRequest.json DeleteTopicState.Name
   */
  name: string | null;
  /**
   * uuid, versions 6+.
   *
   * @generated from DeleteTopicsRequest.json DeleteTopicState.TopicId
   */
  topicId: string;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DeleteTopicsRequestDeleteTopicState; fields with a default may be left out.
 */
export interface DeleteTopicsRequestDeleteTopicStateInit {
  /** See {@linkcode DeleteTopicsRequestDeleteTopicState.name}. */
  name?: string | null | undefined;
  /** See {@linkcode DeleteTopicsRequestDeleteTopicState.topicId}. */
  topicId: string;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** DeleteTopicsRequest: a request, key 20, versions 0-6, flexible versions 4+. */
export interface DeleteTopicsRequest {
  /**
   * []DeleteTopicState, versions 6+.
   *
   * @generated from DeleteTopicsRequest.json Topics
   */
  topics: readonly DeleteTopicsRequestDeleteTopicState[];
  /**
   * []string, versions 0-5, ignorable, topicName.
   *
   * @generated from DeleteTopicsRequest.json TopicNames
   */
  topicNames: readonly string[];
  /**
   * int32, versions 0+.
   *
   * @generated from DeleteTopicsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for DeleteTopicsRequest; fields with a default may be left out. */
export interface DeleteTopicsRequestInit {
  /** See {@linkcode DeleteTopicsRequest.topics}. */
  topics?: readonly DeleteTopicsRequestDeleteTopicStateInit[] | undefined;
  /** See {@linkcode DeleteTopicsRequest.topicNames}. */
  topicNames?: readonly string[] | undefined;
  /** See {@linkcode DeleteTopicsRequest.timeoutMs}. */
  timeoutMs: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteTopicsRequestDeleteTopicStateList(
  r: Reader,
  n: number,
): readonly DeleteTopicsRequestDeleteTopicState[] {
  const list = allocateList<DeleteTopicsRequestDeleteTopicState>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteTopicsRequestDeleteTopicState = {
      name: readNullableString(r, "name", COMPACT, decodeCachedText),
      topicId: readUuid(r, "topicId"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteTopicsRequest(r: Reader, version: number): DeleteTopicsRequest {
  const flexible = version >= 4;
  const m: DeleteTopicsRequest = {
    topics: version >= 6 ? readDeleteTopicsRequestDeleteTopicStateList(
      r,
      readCount(r, "topics", flexible, 18),
    )
      : EMPTY,
    topicNames: version >= 6 ? EMPTY
      : readList(
        r,
        readCount(r, "topicNames", flexible, version >= 4 ? 1 : 2),
        (r, i) => readString(r, i, flexible, decodeCachedText),
      ),
    timeoutMs: readInt32(r, "timeoutMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteTopicsRequestDeleteTopicStateList(
  w: Writer,
  list: readonly DeleteTopicsRequestDeleteTopicStateInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name = null, topicId, unknownTaggedFields } = m;
    writeNullableString(w, "name", name, COMPACT);
    writeUuid(w, "topicId", topicId);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteTopicsRequest(w: Writer, m: DeleteTopicsRequestInit, version: number): void {
  const flexible = version >= 4;
  const { topics = EMPTY, topicNames = EMPTY, timeoutMs, unknownTaggedFields } = m;
  if (version >= 6) {
    writeDeleteTopicsRequestDeleteTopicStateList(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
    );
  }
  else requireDefault(w, "topics", isEmptyList(topics), "6+");
  if (version <= 5) {
    writeList(
      w,
      topicNames,
      writeCount(w, "topicNames", topicNames, flexible),
      (w, i, x) => writeString(w, i, x, flexible),
    );
  }
  writeInt32(w, "timeoutMs", timeoutMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a DeleteTopics response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 6.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 6.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDeleteTopicsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteTopicsResponse {
  return runDecode("DeleteTopicsResponse", 0, 6, readDeleteTopicsResponse, body, version, options);
}

/**
 * Encodes the body of a DeleteTopics response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 6.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDeleteTopicsResponse(
  message: DeleteTopicsResponseInit,
  version: number,
): Bytes {
  return runEncode("DeleteTopicsResponse", 0, 6, writeDeleteTopicsResponse, message, version);
}

/** Both directions of DeleteTopicsResponse, for registries. */
export const DeleteTopicsResponseCodec: MessageCodec<
  DeleteTopicsResponse,
  DeleteTopicsResponseInit
> = {
  name: "DeleteTopicsResponse",
  type: "response",
  module: "clients",
  apiKey: 20,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 4,
  decode: decodeDeleteTopicsResponse,
  encode: encodeDeleteTopicsResponse,
  write: writeDeleteTopicsResponse,
};

/** Part of DeleteTopicsResponse, versions 0-6. */
export interface DeleteTopicsResponseDeletableTopicResult {
  /**
   * string, versions 0+, nullable 6+, topicName.
   *
   * @generated from DeleteTopicsResponse.json DeletableTopicResult.Name
   */
  name: string | null;
  /**
   * uuid, versions 6+, ignorable.
   *
   * @generated from DeleteTopicsResponse.json DeletableTopicResult.TopicId
   */
  topicId: string;
  /**
   * int16, versions 0+.
   *
   * @generated from DeleteTopicsResponse.json DeletableTopicResult.ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 5+, nullable 5+, default null, ignorable.
   *
   * @generated from DeleteTopicsResponse.json DeletableTopicResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DeleteTopicsResponseDeletableTopicResult; fields with a default may be left out.
 */
export interface DeleteTopicsResponseDeletableTopicResultInit {
  /** See {@linkcode DeleteTopicsResponseDeletableTopicResult.name}. */
  name: string | null;
  /** See {@linkcode DeleteTopicsResponseDeletableTopicResult.topicId}. */
  topicId?: string | undefined;
  /** See {@linkcode DeleteTopicsResponseDeletableTopicResult.errorCode}. */
  errorCode: number;
  /** See {@linkcode DeleteTopicsResponseDeletableTopicResult.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** DeleteTopicsResponse: a response, key 20, versions 0-6, flexible versions 4+. */
export interface DeleteTopicsResponse {
  /**
   * int32, versions 1+, ignorable.
   *
   * @generated from DeleteTopicsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * []DeletableTopicResult, versions 0+.
   *
   * @generated from DeleteTopicsResponse.json Responses
   */
  responses: readonly DeleteTopicsResponseDeletableTopicResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for DeleteTopicsResponse; fields with a default may be left out. */
export interface DeleteTopicsResponseInit {
  /** See {@linkcode DeleteTopicsResponse.throttleTimeMs}. */
  throttleTimeMs?: number | undefined;
  /** See {@linkcode DeleteTopicsResponse.responses}. */
  responses: readonly DeleteTopicsResponseDeletableTopicResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteTopicsResponseDeletableTopicResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteTopicsResponseDeletableTopicResult[] {
  const flexible = version >= 4;
  const list = allocateList<DeleteTopicsResponseDeletableTopicResult>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteTopicsResponseDeletableTopicResult = {
      name: version >= 6 ? readNullableString(r, "name", flexible, decodeCachedText)
        : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 6 ? readUuid(r, "topicId") : ZERO_UUID,
      errorCode: readInt16(r, "errorCode"),
      errorMessage: version >= 5 ? readNullableString(r, "errorMessage", flexible) : null,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteTopicsResponse(r: Reader, version: number): DeleteTopicsResponse {
  const flexible = version >= 4;
  const m: DeleteTopicsResponse = {
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    responses: readDeleteTopicsResponseDeletableTopicResultList(
      r,
      readCount(r, "responses", flexible, version >= 6 ? 21 : version >= 5 ? 5 : 4),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteTopicsResponseDeletableTopicResultList(
  w: Writer,
  list: readonly DeleteTopicsResponseDeletableTopicResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name, topicId = ZERO_UUID, errorCode, errorMessage = null, unknownTaggedFields } = m;
    if (version >= 6) writeNullableString(w, "name", name, flexible);
    else writeString(w, "name", name, flexible);
    if (version >= 6) writeUuid(w, "topicId", topicId);
    writeInt16(w, "errorCode", errorCode);
    if (version >= 5) writeNullableString(w, "errorMessage", errorMessage, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteTopicsResponse(w: Writer, m: DeleteTopicsResponseInit, version: number): void {
  const flexible = version >= 4;
  const { throttleTimeMs = 0, responses, unknownTaggedFields } = m;
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDeleteTopicsResponseDeletableTopicResultList(
    w,
    responses,
    writeCount(w, "responses", responses, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The client's half of DeleteTopics. */
export const DeleteTopics: Api<DeleteTopicsRequestInit, DeleteTopicsResponse> = {
  name: "DeleteTopics",
  key: 20,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 4,
  throttlesFrom: 2,
  encodeRequest: encodeDeleteTopicsRequest,
  decodeResponse: decodeDeleteTopicsResponse,
};

/** The broker's half of DeleteTopics. */
export const DeleteTopicsServer: ServerApi<DeleteTopicsRequest, DeleteTopicsResponseInit> = {
  name: "DeleteTopics",
  key: 20,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 4,
  decodeRequest: decodeDeleteTopicsRequest,
  encodeResponse: encodeDeleteTopicsResponse,
};

const deleteTopicsRequestDeleteTopicStateShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [6, 32767], nullable: [6, 32767], default: null },
    { name: "topicId", type: "uuid", versions: [6, 32767] },
  ],
};

/** The shape of DeleteTopicsRequest. */
export const deleteTopicsRequestShape: Shape = {
  name: "DeleteTopicsRequest",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [6, 32767],
      struct: deleteTopicsRequestDeleteTopicStateShape,
    },
    { name: "topicNames", type: "string", array: true, versions: [0, 5], ignorable: true },
    { name: "timeoutMs", type: "int32", versions: [0, 32767] },
  ],
};

const deleteTopicsResponseDeletableTopicResultShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], nullable: [6, 32767] },
    { name: "topicId", type: "uuid", versions: [6, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [5, 32767],
      nullable: [5, 32767],
      default: null,
      ignorable: true,
    },
  ],
};

/** The shape of DeleteTopicsResponse. */
export const deleteTopicsResponseShape: Shape = {
  name: "DeleteTopicsResponse",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteTopicsResponseDeletableTopicResultShape,
    },
  ],
};
