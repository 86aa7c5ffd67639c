// Generated from schemas/clients/ListGroups{Request,Response}.json. Do not edit.

/**
 * ListGroups (API, key 16), versions 0-5.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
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
  readString,
  readTags,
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
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a ListGroups request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 5.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 5.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeListGroupsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListGroupsRequest {
  return runDecode("ListGroupsRequest", 0, 5, readListGroupsRequest, body, version, options);
}

/**
 * Encodes the body of a ListGroups request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 5.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeListGroupsRequest(message: ListGroupsRequestInit, version: number): Bytes {
  return runEncode("ListGroupsRequest", 0, 5, writeListGroupsRequest, message, version);
}

/** Both directions of ListGroupsRequest, for registries. */
export const ListGroupsRequestCodec: MessageCodec<ListGroupsRequest, ListGroupsRequestInit> = {
  name: "ListGroupsRequest",
  type: "request",
  module: "clients",
  apiKey: 16,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decode: decodeListGroupsRequest,
  encode: encodeListGroupsRequest,
  write: writeListGroupsRequest,
};

/** ListGroupsRequest: a request, key 16, versions 0-5, flexible versions 3+. */
export interface ListGroupsRequest {
  /**
   * []string, versions 4+.
   *
   * @generated from ListGroupsRequest.json StatesFilter
   */
  statesFilter: readonly string[];
  /**
   * []string, versions 5+.
   *
   * @generated from ListGroupsRequest.json TypesFilter
   */
  typesFilter: readonly string[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for ListGroupsRequest; fields with a default may be left out. */
export interface ListGroupsRequestInit {
  /** See {@linkcode ListGroupsRequest.statesFilter}. */
  statesFilter?: readonly string[] | undefined;
  /** See {@linkcode ListGroupsRequest.typesFilter}. */
  typesFilter?: readonly string[] | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListGroupsRequest(r: Reader, version: number): ListGroupsRequest {
  const flexible = version >= 3;
  const m: ListGroupsRequest = {
    statesFilter: version >= 4 ? readList(
      r,
      readCount(r, "statesFilter", flexible, 1),
      (r, i) => readString(r, i, flexible),
    )
      : EMPTY,
    typesFilter: version >= 5 ? readList(
      r,
      readCount(r, "typesFilter", flexible, 1),
      (r, i) => readString(r, i, flexible),
    )
      : EMPTY,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeListGroupsRequest(w: Writer, m: ListGroupsRequestInit, version: number): void {
  const flexible = version >= 3;
  const { statesFilter = EMPTY, typesFilter = EMPTY, unknownTaggedFields } = m;
  if (version >= 4) {
    writeList(
      w,
      statesFilter,
      writeCount(w, "statesFilter", statesFilter, flexible),
      (w, i, x) => writeString(w, i, x, flexible),
    );
  }
  else requireDefault(w, "statesFilter", isEmptyList(statesFilter), "4+");
  if (version >= 5) {
    writeList(
      w,
      typesFilter,
      writeCount(w, "typesFilter", typesFilter, flexible),
      (w, i, x) => writeString(w, i, x, flexible),
    );
  }
  else requireDefault(w, "typesFilter", isEmptyList(typesFilter), "5+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a ListGroups response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 5.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 5.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeListGroupsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListGroupsResponse {
  return runDecode("ListGroupsResponse", 0, 5, readListGroupsResponse, body, version, options);
}

/**
 * Encodes the body of a ListGroups response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 5.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeListGroupsResponse(message: ListGroupsResponseInit, version: number): Bytes {
  return runEncode("ListGroupsResponse", 0, 5, writeListGroupsResponse, message, version);
}

/** Both directions of ListGroupsResponse, for registries. */
export const ListGroupsResponseCodec: MessageCodec<ListGroupsResponse, ListGroupsResponseInit> = {
  name: "ListGroupsResponse",
  type: "response",
  module: "clients",
  apiKey: 16,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decode: decodeListGroupsResponse,
  encode: encodeListGroupsResponse,
  write: writeListGroupsResponse,
};

/** Part of ListGroupsResponse, versions 0-5. */
export interface ListGroupsResponseListedGroup {
  /**
   * string, versions 0+, groupId.
   *
   * @generated from ListGroupsResponse.json ListedGroup.GroupId
   */
  groupId: string;
  /**
   * string, versions 0+.
   *
   * @generated from ListGroupsResponse.json ListedGroup.ProtocolType
   */
  protocolType: string;
  /**
   * string, versions 4+, ignorable.
   *
   * @generated from ListGroupsResponse.json ListedGroup.GroupState
   */
  groupState: string;
  /**
   * string, versions 5+, ignorable.
   *
   * @generated from ListGroupsResponse.json ListedGroup.GroupType
   */
  groupType: string;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ListGroupsResponseListedGroup; fields with a default may be left out.
 */
export interface ListGroupsResponseListedGroupInit {
  /** See {@linkcode ListGroupsResponseListedGroup.groupId}. */
  groupId: string;
  /** See {@linkcode ListGroupsResponseListedGroup.protocolType}. */
  protocolType: string;
  /** See {@linkcode ListGroupsResponseListedGroup.groupState}. */
  groupState?: string | undefined;
  /** See {@linkcode ListGroupsResponseListedGroup.groupType}. */
  groupType?: string | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** ListGroupsResponse: a response, key 16, versions 0-5, flexible versions 3+. */
export interface ListGroupsResponse {
  /**
   * int32, versions 1+, ignorable.
   *
   * @generated from ListGroupsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from ListGroupsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * []ListedGroup, versions 0+.
   *
   * @generated from ListGroupsResponse.json Groups
   */
  groups: readonly ListGroupsResponseListedGroup[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for ListGroupsResponse; fields with a default may be left out. */
export interface ListGroupsResponseInit {
  /** See {@linkcode ListGroupsResponse.throttleTimeMs}. */
  throttleTimeMs?: number | undefined;
  /** See {@linkcode ListGroupsResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode ListGroupsResponse.groups}. */
  groups: readonly ListGroupsResponseListedGroupInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListGroupsResponseListedGroupList(
  r: Reader,
  n: number,
  version: number,
): readonly ListGroupsResponseListedGroup[] {
  const flexible = version >= 3;
  const list = allocateList<ListGroupsResponseListedGroup>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListGroupsResponseListedGroup = {
      groupId: readString(r, "groupId", flexible, decodeCachedText),
      protocolType: readString(r, "protocolType", flexible, decodeCachedText),
      groupState: version >= 4 ? readString(r, "groupState", flexible, decodeCachedText) : "",
      groupType: version >= 5 ? readString(r, "groupType", flexible, decodeCachedText) : "",
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readListGroupsResponse(r: Reader, version: number): ListGroupsResponse {
  const flexible = version >= 3;
  const m: ListGroupsResponse = {
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    errorCode: readInt16(r, "errorCode"),
    groups: readListGroupsResponseListedGroupList(
      r,
      readCount(r, "groups", flexible, version >= 5 ? 5 : version >= 4 ? 4 : version >= 3 ? 3 : 4),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeListGroupsResponseListedGroupList(
  w: Writer,
  list: readonly ListGroupsResponseListedGroupInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 3;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { groupId, protocolType, groupState = "", groupType = "", unknownTaggedFields } = m;
    writeString(w, "groupId", groupId, flexible);
    writeString(w, "protocolType", protocolType, flexible);
    if (version >= 4) writeString(w, "groupState", groupState, flexible);
    if (version >= 5) writeString(w, "groupType", groupType, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeListGroupsResponse(w: Writer, m: ListGroupsResponseInit, version: number): void {
  const flexible = version >= 3;
  const { throttleTimeMs = 0, errorCode, groups, unknownTaggedFields } = m;
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeInt16(w, "errorCode", errorCode);
  writeListGroupsResponseListedGroupList(
    w,
    groups,
    writeCount(w, "groups", groups, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The client's half of ListGroups. */
export const ListGroups: Api<ListGroupsRequestInit, ListGroupsResponse> = {
  name: "ListGroups",
  key: 16,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  throttlesFrom: 2,
  encodeRequest: encodeListGroupsRequest,
  decodeResponse: decodeListGroupsResponse,
};

/** The broker's half of ListGroups. */
export const ListGroupsServer: ServerApi<ListGroupsRequest, ListGroupsResponseInit> = {
  name: "ListGroups",
  key: 16,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decodeRequest: decodeListGroupsRequest,
  encodeResponse: encodeListGroupsResponse,
};

/** The shape of ListGroupsRequest. */
export const listGroupsRequestShape: Shape = {
  name: "ListGroupsRequest",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "statesFilter", type: "string", array: true, versions: [4, 32767] },
    { name: "typesFilter", type: "string", array: true, versions: [5, 32767] },
  ],
};

const listGroupsResponseListedGroupShape: StructShape = {
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767] },
    { name: "protocolType", type: "string", versions: [0, 32767] },
    { name: "groupState", type: "string", versions: [4, 32767], ignorable: true },
    { name: "groupType", type: "string", versions: [5, 32767], ignorable: true },
  ],
};

/** The shape of ListGroupsResponse. */
export const listGroupsResponseShape: Shape = {
  name: "ListGroupsResponse",
  minVersion: 0,
  maxVersion: 5,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "groups",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: listGroupsResponseListedGroupShape,
    },
  ],
};
