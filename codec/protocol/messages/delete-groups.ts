// Generated from schemas/clients/DeleteGroups{Request,Response}.json. Do not edit.

/**
 * DeleteGroups (API, key 42), versions 0-3.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readList,
  readNullableString,
  readString,
  readTags,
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
} from "../wire/mod.ts";

/**
 * Decodes the body of a DeleteGroups request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 3.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 3.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDeleteGroupsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteGroupsRequest {
  return runDecode("DeleteGroupsRequest", 0, 3, readDeleteGroupsRequest, body, version, options);
}

/**
 * Encodes the body of a DeleteGroups request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 3.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDeleteGroupsRequest(
  message: DeleteGroupsRequestInit,
  version: number,
): Bytes {
  return runEncode("DeleteGroupsRequest", 0, 3, writeDeleteGroupsRequest, message, version);
}

/** Both directions of DeleteGroupsRequest, for registries. */
export const DeleteGroupsRequestCodec: MessageCodec<
  DeleteGroupsRequest,
  DeleteGroupsRequestInit
> = {
  name: "DeleteGroupsRequest",
  type: "request",
  module: "clients",
  apiKey: 42,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeDeleteGroupsRequest,
  encode: encodeDeleteGroupsRequest,
  write: writeDeleteGroupsRequest,
};

/** DeleteGroupsRequest: a request, key 42, versions 0-3, flexible versions 2+. */
export interface DeleteGroupsRequest {
  /**
   * []string, versions 0+, groupId.
   *
   * @generated from DeleteGroupsRequest.json GroupsNames
   */
  groupsNames: readonly string[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for DeleteGroupsRequest; fields with a default may be left out. */
export interface DeleteGroupsRequestInit {
  /** See {@linkcode DeleteGroupsRequest.groupsNames}. */
  groupsNames: readonly string[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteGroupsRequest(r: Reader, version: number): DeleteGroupsRequest {
  const flexible = version >= 2;
  const m: DeleteGroupsRequest = {
    groupsNames: readList(
      r,
      readCount(r, "groupsNames", flexible, version >= 2 ? 1 : 2),
      (r, i) => readString(r, i, flexible, decodeCachedText),
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteGroupsRequest(w: Writer, m: DeleteGroupsRequestInit, version: number): void {
  const flexible = version >= 2;
  const { groupsNames, unknownTaggedFields } = m;
  writeList(
    w,
    groupsNames,
    writeCount(w, "groupsNames", groupsNames, flexible),
    (w, i, x) => writeString(w, i, x, flexible),
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a DeleteGroups response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 3.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 3.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeDeleteGroupsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteGroupsResponse {
  return runDecode("DeleteGroupsResponse", 0, 3, readDeleteGroupsResponse, body, version, options);
}

/**
 * Encodes the body of a DeleteGroups response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 3.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeDeleteGroupsResponse(
  message: DeleteGroupsResponseInit,
  version: number,
): Bytes {
  return runEncode("DeleteGroupsResponse", 0, 3, writeDeleteGroupsResponse, message, version);
}

/** Both directions of DeleteGroupsResponse, for registries. */
export const DeleteGroupsResponseCodec: MessageCodec<
  DeleteGroupsResponse,
  DeleteGroupsResponseInit
> = {
  name: "DeleteGroupsResponse",
  type: "response",
  module: "clients",
  apiKey: 42,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeDeleteGroupsResponse,
  encode: encodeDeleteGroupsResponse,
  write: writeDeleteGroupsResponse,
};

/** Part of DeleteGroupsResponse, versions 0-3. */
export interface DeleteGroupsResponseDeletableGroupResult {
  /**
   * string, versions 0+, groupId.
   *
   * @generated from DeleteGroupsResponse.json DeletableGroupResult.GroupId
   */
  groupId: string;
  /**
   * int16, versions 0+.
   *
   * @generated from DeleteGroupsResponse.json DeletableGroupResult.ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 3+, nullable 3+, default null, ignorable.
   *
   * @generated from DeleteGroupsResponse.json DeletableGroupResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DeleteGroupsResponseDeletableGroupResult; fields with a default may be left out.
 */
export interface DeleteGroupsResponseDeletableGroupResultInit {
  /** See {@linkcode DeleteGroupsResponseDeletableGroupResult.groupId}. */
  groupId: string;
  /** See {@linkcode DeleteGroupsResponseDeletableGroupResult.errorCode}. */
  errorCode: number;
  /** See {@linkcode DeleteGroupsResponseDeletableGroupResult.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** DeleteGroupsResponse: a response, key 42, versions 0-3, flexible versions 2+. */
export interface DeleteGroupsResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from DeleteGroupsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * []DeletableGroupResult, versions 0+.
   *
   * @generated from DeleteGroupsResponse.json Results
   */
  results: readonly DeleteGroupsResponseDeletableGroupResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for DeleteGroupsResponse; fields with a default may be left out. */
export interface DeleteGroupsResponseInit {
  /** See {@linkcode DeleteGroupsResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode DeleteGroupsResponse.results}. */
  results: readonly DeleteGroupsResponseDeletableGroupResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteGroupsResponseDeletableGroupResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteGroupsResponseDeletableGroupResult[] {
  const flexible = version >= 2;
  const list = allocateList<DeleteGroupsResponseDeletableGroupResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteGroupsResponseDeletableGroupResult = {
      groupId: readString(r, "groupId", flexible, decodeCachedText),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: version >= 3 ? readNullableString(r, "errorMessage", flexible) : null,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteGroupsResponse(r: Reader, version: number): DeleteGroupsResponse {
  const flexible = version >= 2;
  const m: DeleteGroupsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    results: readDeleteGroupsResponseDeletableGroupResultList(
      r,
      readCount(r, "results", flexible, version >= 3 ? 5 : 4),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteGroupsResponseDeletableGroupResultList(
  w: Writer,
  list: readonly DeleteGroupsResponseDeletableGroupResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { groupId, errorCode, errorMessage = null, unknownTaggedFields } = m;
    writeString(w, "groupId", groupId, flexible);
    writeInt16(w, "errorCode", errorCode);
    if (version >= 3) writeNullableString(w, "errorMessage", errorMessage, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteGroupsResponse(w: Writer, m: DeleteGroupsResponseInit, version: number): void {
  const flexible = version >= 2;
  const { throttleTimeMs, results, unknownTaggedFields } = m;
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDeleteGroupsResponseDeletableGroupResultList(
    w,
    results,
    writeCount(w, "results", results, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The client's half of DeleteGroups. */
export const DeleteGroups: Api<DeleteGroupsRequestInit, DeleteGroupsResponse> = {
  name: "DeleteGroups",
  key: 42,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  throttlesFrom: 1,
  encodeRequest: encodeDeleteGroupsRequest,
  decodeResponse: decodeDeleteGroupsResponse,
};

/** The broker's half of DeleteGroups. */
export const DeleteGroupsServer: ServerApi<DeleteGroupsRequest, DeleteGroupsResponseInit> = {
  name: "DeleteGroups",
  key: 42,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decodeRequest: decodeDeleteGroupsRequest,
  encodeResponse: encodeDeleteGroupsResponse,
};

/** The shape of DeleteGroupsRequest. */
export const deleteGroupsRequestShape: Shape = {
  name: "DeleteGroupsRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "groupsNames", type: "string", array: true, versions: [0, 32767] },
  ],
};

const deleteGroupsResponseDeletableGroupResultShape: StructShape = {
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [3, 32767],
      nullable: [3, 32767],
      default: null,
      ignorable: true,
    },
  ],
};

/** The shape of DeleteGroupsResponse. */
export const deleteGroupsResponseShape: Shape = {
  name: "DeleteGroupsResponse",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteGroupsResponseDeletableGroupResultShape,
    },
  ],
};
