// Generated from schemas/clients/ListGroups{Request,Response}.json. Do not edit.

/**
 * The ListGroups API (key 16), versions 0-5.
 *
 * An admin client sends this to list the groups that one broker coordinates. To list all groups
 * in the cluster, it sends the request to every broker and merges the results. Groups can be
 * filtered by state (KIP-518) and by type (KIP-848).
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
 * Decodes a ListGroupsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeListGroupsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListGroupsRequest {
  return runDecode("ListGroupsRequest", 0, 5, readListGroupsRequest, body, version, options);
}

/**
 * Encodes a ListGroupsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 5.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeListGroupsRequest(message: ListGroupsRequestInit, version: number): Bytes {
  return runEncode("ListGroupsRequest", 0, 5, writeListGroupsRequest, message, version);
}

/** The codec of ListGroupsRequest, for registries and tracing. */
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
};

/**
 * An admin client sends this to list the groups that one broker coordinates. To list all groups
 * in the cluster, it sends the request to every broker and merges the results. Groups can be
 * filtered by state (KIP-518) and by type (KIP-848).
 *
 * A request with API key 16. Versions: 0-5. Flexible versions: 3+.
 */
export interface ListGroupsRequest {
  /**
   * Selects only groups in one of these states, such as `Stable` or `Empty`, ignoring case. An
   * empty list selects every state.
   *
   * Type []string, versions 4+.
   *
   * @generated from ListGroupsRequest.json StatesFilter
   */
  statesFilter: readonly string[];
  /**
   * Selects only groups of one of these types, ignoring case: `classic`, `consumer`, `share` or
   * `streams`. An empty list selects every type. A group must match both filters.
   *
   * Type []string, versions 5+.
   *
   * @generated from ListGroupsRequest.json TypesFilter
   */
  typesFilter: readonly string[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to list the groups that one broker coordinates. To list all groups
 * in the cluster, it sends the request to every broker and merges the results. Groups can be
 * filtered by state (KIP-518) and by type (KIP-848).
 *
 * The input for encoding ListGroupsRequest. Omitted fields get their default value.
 */
export interface ListGroupsRequestInit {
  /**
   * Selects only groups in one of these states, such as `Stable` or `Empty`, ignoring case. An
   * empty list selects every state.
   *
   * Type []string, versions 4+.
   * See {@linkcode ListGroupsRequest.statesFilter}.
   */
  statesFilter?: readonly string[] | undefined;
  /**
   * Selects only groups of one of these types, ignoring case: `classic`, `consumer`, `share` or
   * `streams`. An empty list selects every type. A group must match both filters.
   *
   * Type []string, versions 5+.
   * See {@linkcode ListGroupsRequest.typesFilter}.
   */
  typesFilter?: readonly string[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
  const raw: AnyStruct = m;
  if (raw.StatesFilter !== undefined || raw.states_filter !== undefined) {
    checkSpelling(w, m, "statesFilter");
  }
  if (raw.TypesFilter !== undefined || raw.types_filter !== undefined) {
    checkSpelling(w, m, "typesFilter");
  }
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
 * Decodes a ListGroupsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 5.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeListGroupsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListGroupsResponse {
  return runDecode("ListGroupsResponse", 0, 5, readListGroupsResponse, body, version, options);
}

/**
 * Encodes a ListGroupsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 5.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeListGroupsResponse(message: ListGroupsResponseInit, version: number): Bytes {
  return runEncode("ListGroupsResponse", 0, 5, writeListGroupsResponse, message, version);
}

/** The codec of ListGroupsResponse, for registries and tracing. */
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
};

/** A struct in ListGroupsResponse, versions 0-5. */
export interface ListGroupsResponseListedGroup {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from ListGroupsResponse.json ListedGroup.GroupId
   */
  groupId: string;
  /**
   * What the group is used for, such as `consumer`, `connect` or `share`. It is empty for a group
   * that only stores offsets. Both classic and KIP-848 consumer groups have `consumer`; `groupType`
   * distinguishes them.
   *
   * Type string, versions 0+.
   *
   * @generated from ListGroupsResponse.json ListedGroup.ProtocolType
   */
  protocolType: string;
  /**
   * The name of the state, such as `Empty` or `Stable`. While rebalancing, a classic group is in
   * `PreparingRebalance` or `CompletingRebalance`, and a consumer group in `Assigning` or
   * `Reconciling`.
   *
   * Type string, versions 4+, ignorable.
   *
   * @generated from ListGroupsResponse.json ListedGroup.GroupState
   */
  groupState: string;
  /**
   * The group's membership protocol: `classic`, `consumer` (KIP-848), `share` (KIP-932) or
   * `streams` (KIP-1071). It determines which API describes the group.
   *
   * Type string, versions 5+, ignorable.
   *
   * @generated from ListGroupsResponse.json ListedGroup.GroupType
   */
  groupType: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListGroupsResponseListedGroup. Omitted fields get their default value.
 */
export interface ListGroupsResponseListedGroupInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode ListGroupsResponseListedGroup.groupId}.
   */
  groupId: string;
  /**
   * What the group is used for, such as `consumer`, `connect` or `share`. It is empty for a group
   * that only stores offsets. Both classic and KIP-848 consumer groups have `consumer`; `groupType`
   * distinguishes them.
   *
   * Type string, versions 0+.
   * See {@linkcode ListGroupsResponseListedGroup.protocolType}.
   */
  protocolType: string;
  /**
   * The name of the state, such as `Empty` or `Stable`. While rebalancing, a classic group is in
   * `PreparingRebalance` or `CompletingRebalance`, and a consumer group in `Assigning` or
   * `Reconciling`.
   *
   * Type string, versions 4+, ignorable.
   * See {@linkcode ListGroupsResponseListedGroup.groupState}.
   */
  groupState?: string | undefined;
  /**
   * The group's membership protocol: `classic`, `consumer` (KIP-848), `share` (KIP-932) or
   * `streams` (KIP-1071). It determines which API describes the group.
   *
   * Type string, versions 5+, ignorable.
   * See {@linkcode ListGroupsResponseListedGroup.groupType}.
   */
  groupType?: string | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the matching groups that this broker coordinates. After COORDINATOR_LOAD_IN_PROGRESS
 * (14) or COORDINATOR_NOT_AVAILABLE (15), the client retries on the same broker.
 *
 * A response with API key 16. Versions: 0-5. Flexible versions: 3+.
 */
export interface ListGroupsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   *
   * @generated from ListGroupsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 on success, COORDINATOR_LOAD_IN_PROGRESS (14) while the broker is still loading groups, or
   * COORDINATOR_NOT_AVAILABLE (15). Missing permissions shorten the list instead of causing an
   * error.
   *
   * Type int16, versions 0+.
   *
   * @generated from ListGroupsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The matching groups, in no particular order. Without DESCRIBE permission on the cluster, only
   * those that the client may describe are included.
   *
   * Type []ListedGroup, versions 0+.
   *
   * @generated from ListGroupsResponse.json Groups
   */
  groups: readonly ListGroupsResponseListedGroup[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the matching groups that this broker coordinates. After COORDINATOR_LOAD_IN_PROGRESS
 * (14) or COORDINATOR_NOT_AVAILABLE (15), the client retries on the same broker.
 *
 * The input for encoding ListGroupsResponse. Omitted fields get their default value.
 */
export interface ListGroupsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   * See {@linkcode ListGroupsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 on success, COORDINATOR_LOAD_IN_PROGRESS (14) while the broker is still loading groups, or
   * COORDINATOR_NOT_AVAILABLE (15). Missing permissions shorten the list instead of causing an
   * error.
   *
   * Type int16, versions 0+.
   * See {@linkcode ListGroupsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The matching groups, in no particular order. Without DESCRIBE permission on the cluster, only
   * those that the client may describe are included.
   *
   * Type []ListedGroup, versions 0+.
   * See {@linkcode ListGroupsResponse.groups}.
   */
  groups: readonly ListGroupsResponseListedGroupInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
    const { groupId, protocolType, groupState = "", groupType = "", unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.GroupState !== undefined || raw.group_state !== undefined) {
      checkSpelling(w, m, "groupState");
    }
    if (raw.GroupType !== undefined || raw.group_type !== undefined) {
      checkSpelling(w, m, "groupType");
    }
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
  const { throttleTimeMs = 0, errorCode = 0, groups, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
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

/**
 * The ListGroups API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to list the groups that one broker coordinates. To list all groups
 * in the cluster, it sends the request to every broker and merges the results. Groups can be
 * filtered by state (KIP-518) and by type (KIP-848).
 *
 * Returns the matching groups that this broker coordinates. After COORDINATOR_LOAD_IN_PROGRESS
 * (14) or COORDINATOR_NOT_AVAILABLE (15), the client retries on the same broker.
 *
 * See {@linkcode ListGroupsRequest} and {@linkcode ListGroupsResponse} for the fields.
 */
export const ListGroups: Api<ListGroupsRequestInit, ListGroupsResponse> = {
  name: "ListGroups",
  key: 16,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  throttlesFrom: 2,
  requestFields: {
    statesFilter: true,
    typesFilter: true,
  },
  encodeRequest: encodeListGroupsRequest,
  decodeResponse: decodeListGroupsResponse,
  requestWriter: [encodeListGroupsRequest, 0, 5, writeListGroupsRequest],
  responseReader: [decodeListGroupsResponse, 0, 5, readListGroupsResponse],
};

/** The ListGroups API for servers: decodes requests and encodes responses. */
export const ListGroupsServer: ServerApi<ListGroupsRequest, ListGroupsResponseInit> = {
  name: "ListGroups",
  key: 16,
  minVersion: 0,
  maxVersion: 5,
  flexibleFrom: 3,
  decodeRequest: decodeListGroupsRequest,
  encodeResponse: encodeListGroupsResponse,
  responseWriter: [encodeListGroupsResponse, 0, 5, writeListGroupsResponse],
  requestReader: [decodeListGroupsRequest, 0, 5, readListGroupsRequest],
};

/** Describes ListGroupsRequest for `formatJson` and `parseJson`. */
export const listGroupsRequestShape: Shape<ListGroupsRequest> = {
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
    { name: "groupId", type: "string", versions: [0, 32767], entityType: "groupId" },
    { name: "protocolType", type: "string", versions: [0, 32767] },
    { name: "groupState", type: "string", versions: [4, 32767], ignorable: true },
    { name: "groupType", type: "string", versions: [5, 32767], ignorable: true },
  ],
};

/** Describes ListGroupsResponse for `formatJson` and `parseJson`. */
export const listGroupsResponseShape: Shape<ListGroupsResponse> = {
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
