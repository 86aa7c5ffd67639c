// Generated from schemas/clients/DeleteGroups{Request,Response}.json. Do not edit.

/**
 * The DeleteGroups API (key 42), versions 0-3.
 *
 * Deletes groups that have no members, together with their committed offsets (KIP-229). An admin
 * client sends it to the coordinator of the groups, and needs the `DELETE` permission on each.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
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
 * Decodes a DeleteGroupsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteGroupsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteGroupsRequest {
  return runDecode("DeleteGroupsRequest", 0, 3, readDeleteGroupsRequest, body, version, options);
}

/**
 * Encodes a DeleteGroupsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 3.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteGroupsRequest(
  message: DeleteGroupsRequestInit,
  version: number,
): Bytes {
  return runEncode("DeleteGroupsRequest", 0, 3, writeDeleteGroupsRequest, message, version);
}

/** The codec of DeleteGroupsRequest, for registries and tracing. */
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
};

/**
 * Deletes groups that have no members, together with their committed offsets (KIP-229). An admin
 * client sends it to the coordinator of the groups, and needs the `DELETE` permission on each.
 *
 * A request with API key 42. Versions: 0-3. Flexible versions: 2+.
 */
export interface DeleteGroupsRequest {
  /**
   * The IDs of the groups to delete. Any group that has a different coordinator fails with
   * NOT_COORDINATOR (16), and duplicates are ignored.
   *
   * Type []string, versions 0+, entity type groupId.
   *
   * @generated from DeleteGroupsRequest.json GroupsNames
   */
  groupsNames: readonly string[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Deletes groups that have no members, together with their committed offsets (KIP-229). An admin
 * client sends it to the coordinator of the groups, and needs the `DELETE` permission on each.
 *
 * The input for encoding DeleteGroupsRequest. Omitted fields get their default value.
 */
export interface DeleteGroupsRequestInit {
  /**
   * The IDs of the groups to delete. Any group that has a different coordinator fails with
   * NOT_COORDINATOR (16), and duplicates are ignored.
   *
   * Type []string, versions 0+, entity type groupId.
   * See {@linkcode DeleteGroupsRequest.groupsNames}.
   */
  groupsNames: readonly string[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
 * Decodes a DeleteGroupsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteGroupsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteGroupsResponse {
  return runDecode("DeleteGroupsResponse", 0, 3, readDeleteGroupsResponse, body, version, options);
}

/**
 * Encodes a DeleteGroupsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 3.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteGroupsResponse(
  message: DeleteGroupsResponseInit,
  version: number,
): Bytes {
  return runEncode("DeleteGroupsResponse", 0, 3, writeDeleteGroupsResponse, message, version);
}

/** The codec of DeleteGroupsResponse, for registries and tracing. */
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
};

/** A struct in DeleteGroupsResponse, versions 0-3. */
export interface DeleteGroupsResponseDeletableGroupResult {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from DeleteGroupsResponse.json DeletableGroupResult.GroupId
   */
  groupId: string;
  /**
   * 0 if the group was deleted. Errors include NON_EMPTY_GROUP (68), GROUP_ID_NOT_FOUND (69),
   * NOT_COORDINATOR (16) and, from version 3, GROUP_DELETION_FAILED (134) if a streams group's
   * topology description could not be deleted (KIP-1331).
   *
   * Type int16, versions 0+.
   *
   * @generated from DeleteGroupsResponse.json DeletableGroupResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 3+, nullable in 3+, default null, ignorable.
   *
   * @generated from DeleteGroupsResponse.json DeletableGroupResult.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteGroupsResponseDeletableGroupResult. Omitted fields get their default value.
 */
export interface DeleteGroupsResponseDeletableGroupResultInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode DeleteGroupsResponseDeletableGroupResult.groupId}.
   */
  groupId: string;
  /**
   * 0 if the group was deleted. Errors include NON_EMPTY_GROUP (68), GROUP_ID_NOT_FOUND (69),
   * NOT_COORDINATOR (16) and, from version 3, GROUP_DELETION_FAILED (134) if a streams group's
   * topology description could not be deleted (KIP-1331).
   *
   * Type int16, versions 0+.
   * See {@linkcode DeleteGroupsResponseDeletableGroupResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 3+, nullable in 3+, default null, ignorable.
   * See {@linkcode DeleteGroupsResponseDeletableGroupResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns whether each group was deleted. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE
 * (15), find the coordinator again and retry. After NON_EMPTY_GROUP (68), stop the members first.
 *
 * A response with API key 42. Versions: 0-3. Flexible versions: 2+.
 */
export interface DeleteGroupsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DeleteGroupsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each distinct requested group, including those that failed, and not necessarily
   * in the order of the request.
   *
   * Type []DeletableGroupResult, versions 0+.
   *
   * @generated from DeleteGroupsResponse.json Results
   */
  results: readonly DeleteGroupsResponseDeletableGroupResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns whether each group was deleted. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE
 * (15), find the coordinator again and retry. After NON_EMPTY_GROUP (68), stop the members first.
 *
 * The input for encoding DeleteGroupsResponse. Omitted fields get their default value.
 */
export interface DeleteGroupsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DeleteGroupsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each distinct requested group, including those that failed, and not necessarily
   * in the order of the request.
   *
   * Type []DeletableGroupResult, versions 0+.
   * See {@linkcode DeleteGroupsResponse.results}.
   */
  results: readonly DeleteGroupsResponseDeletableGroupResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
    const { groupId, errorCode = 0, errorMessage = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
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
  const { throttleTimeMs = 0, results, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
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

/**
 * The DeleteGroups API for clients: encodes requests and decodes responses.
 *
 * Deletes groups that have no members, together with their committed offsets (KIP-229). An admin
 * client sends it to the coordinator of the groups, and needs the `DELETE` permission on each.
 *
 * Returns whether each group was deleted. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE
 * (15), find the coordinator again and retry. After NON_EMPTY_GROUP (68), stop the members first.
 *
 * See {@linkcode DeleteGroupsRequest} and {@linkcode DeleteGroupsResponse} for the fields.
 */
export const DeleteGroups: Api<DeleteGroupsRequestInit, DeleteGroupsResponse> = {
  name: "DeleteGroups",
  key: 42,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    groupsNames: true,
  },
  encodeRequest: encodeDeleteGroupsRequest,
  decodeResponse: decodeDeleteGroupsResponse,
  requestWriter: [encodeDeleteGroupsRequest, 0, 3, writeDeleteGroupsRequest],
  responseReader: [decodeDeleteGroupsResponse, 0, 3, readDeleteGroupsResponse],
};

/** The DeleteGroups API for servers: decodes requests and encodes responses. */
export const DeleteGroupsServer: ServerApi<DeleteGroupsRequest, DeleteGroupsResponseInit> = {
  name: "DeleteGroups",
  key: 42,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decodeRequest: decodeDeleteGroupsRequest,
  encodeResponse: encodeDeleteGroupsResponse,
  responseWriter: [encodeDeleteGroupsResponse, 0, 3, writeDeleteGroupsResponse],
  requestReader: [decodeDeleteGroupsRequest, 0, 3, readDeleteGroupsRequest],
};

/** Describes DeleteGroupsRequest for `formatJson` and `parseJson`. */
export const deleteGroupsRequestShape: Shape<DeleteGroupsRequest> = {
  name: "DeleteGroupsRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    {
      name: "groupsNames",
      type: "string",
      array: true,
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
  ],
};

const deleteGroupsResponseDeletableGroupResultShape: StructShape = {
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], entityType: "groupId" },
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

/** Describes DeleteGroupsResponse for `formatJson` and `parseJson`. */
export const deleteGroupsResponseShape: Shape<DeleteGroupsResponse> = {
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
