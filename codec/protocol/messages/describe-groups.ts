// Generated from schemas/clients/DescribeGroups{Request,Response}.json. Do not edit.

/**
 * The DescribeGroups API (key 15), versions 0-6.
 *
 * An admin client sends this to the group coordinator to read the state, members and assignments
 * of classic groups. For groups that use the consumer protocol (KIP-848), use
 * ConsumerGroupDescribe; this API treats them as not found.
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
  readBool,
  readBytes,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readList,
  readNullableString,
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
  writeBool,
  writeBytes,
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
 * Decodes a DescribeGroupsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 6.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeGroupsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeGroupsRequest {
  return runDecode(
    "DescribeGroupsRequest",
    0,
    6,
    readDescribeGroupsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeGroupsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 6.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeGroupsRequest(
  message: DescribeGroupsRequestInit,
  version: number,
): Bytes {
  return runEncode("DescribeGroupsRequest", 0, 6, writeDescribeGroupsRequest, message, version);
}

/** The codec of DescribeGroupsRequest, for registries and tracing. */
export const DescribeGroupsRequestCodec: MessageCodec<
  DescribeGroupsRequest,
  DescribeGroupsRequestInit
> = {
  name: "DescribeGroupsRequest",
  type: "request",
  module: "clients",
  apiKey: 15,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 5,
  decode: decodeDescribeGroupsRequest,
  encode: encodeDescribeGroupsRequest,
};

/**
 * An admin client sends this to the group coordinator to read the state, members and assignments
 * of classic groups. For groups that use the consumer protocol (KIP-848), use
 * ConsumerGroupDescribe; this API treats them as not found.
 *
 * A request with API key 15. Versions: 0-6. Flexible versions: 5+.
 */
export interface DescribeGroupsRequest {
  /**
   * One group ID for each lookup. Each group requires DESCRIBE permission, and fails with
   * NOT_COORDINATOR (16) unless the receiving broker coordinates it.
   *
   * Type []string, versions 0+, entity type groupId.
   *
   * @generated from DescribeGroupsRequest.json Groups
   */
  groups: readonly string[];
  /**
   * Set this to true to receive `authorizedOperations` for each group (KIP-430).
   *
   * Type bool, versions 3+.
   *
   * @generated from DescribeGroupsRequest.json IncludeAuthorizedOperations
   */
  includeAuthorizedOperations: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to the group coordinator to read the state, members and assignments
 * of classic groups. For groups that use the consumer protocol (KIP-848), use
 * ConsumerGroupDescribe; this API treats them as not found.
 *
 * The input for encoding DescribeGroupsRequest. Omitted fields get their default value.
 */
export interface DescribeGroupsRequestInit {
  /**
   * One group ID for each lookup. Each group requires DESCRIBE permission, and fails with
   * NOT_COORDINATOR (16) unless the receiving broker coordinates it.
   *
   * Type []string, versions 0+, entity type groupId.
   * See {@linkcode DescribeGroupsRequest.groups}.
   */
  groups: readonly string[];
  /**
   * Set this to true to receive `authorizedOperations` for each group (KIP-430).
   *
   * Type bool, versions 3+.
   * See {@linkcode DescribeGroupsRequest.includeAuthorizedOperations}.
   */
  includeAuthorizedOperations?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeGroupsRequest(r: Reader, version: number): DescribeGroupsRequest {
  const flexible = version >= 5;
  const m: DescribeGroupsRequest = {
    groups: readList(
      r,
      readCount(r, "groups", flexible, version >= 5 ? 1 : 2),
      (r, i) => readString(r, i, flexible, decodeCachedText),
    ),
    includeAuthorizedOperations: version >= 3 ? readBool(r, "includeAuthorizedOperations") : false,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeGroupsRequest(
  w: Writer,
  m: DescribeGroupsRequestInit,
  version: number,
): void {
  const flexible = version >= 5;
  const { groups, includeAuthorizedOperations = false, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.IncludeAuthorizedOperations !== undefined || raw.include_authorized_operations !== undefined) {
    checkSpelling(w, m, "includeAuthorizedOperations");
  }
  writeList(
    w,
    groups,
    writeCount(w, "groups", groups, flexible),
    (w, i, x) => writeString(w, i, x, flexible),
  );
  if (version >= 3) writeBool(w, "includeAuthorizedOperations", includeAuthorizedOperations);
  else {
    requireDefault(w, "includeAuthorizedOperations", includeAuthorizedOperations === false, "3+");
  }
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeGroupsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 6.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeGroupsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeGroupsResponse {
  return runDecode(
    "DescribeGroupsResponse",
    0,
    6,
    readDescribeGroupsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeGroupsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 6.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeGroupsResponse(
  message: DescribeGroupsResponseInit,
  version: number,
): Bytes {
  return runEncode("DescribeGroupsResponse", 0, 6, writeDescribeGroupsResponse, message, version);
}

/** The codec of DescribeGroupsResponse, for registries and tracing. */
export const DescribeGroupsResponseCodec: MessageCodec<
  DescribeGroupsResponse,
  DescribeGroupsResponseInit
> = {
  name: "DescribeGroupsResponse",
  type: "response",
  module: "clients",
  apiKey: 15,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 5,
  decode: decodeDescribeGroupsResponse,
  encode: encodeDescribeGroupsResponse,
};

/** A struct in DescribeGroupsResponse, versions 0-6. */
export interface DescribeGroupsResponseDescribedGroupMember {
  /**
   * The ID that the coordinator generated when the member joined: its client ID or group instance
   * ID, followed by a UUID.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroupMember.MemberId
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 4+, nullable in 4+, default null, ignorable.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroupMember.GroupInstanceId
   */
  groupInstanceId: string | null;
  /**
   * The member's `client.id` config, taken from the header of its JoinGroup request. It need not be
   * unique.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroupMember.ClientId
   */
  clientId: string;
  /**
   * The IP address from which the member connected, as the coordinator sees it, usually with a
   * leading slash, as in `/10.0.0.1`.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroupMember.ClientHost
   */
  clientHost: string;
  /**
   * What the member sent in JoinGroup for the selected protocol: for a consumer, a version-prefixed
   * ConsumerProtocolSubscription. It is empty unless the group is `Stable`.
   *
   * Type bytes, versions 0+.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroupMember.MemberMetadata
   */
  memberMetadata: Uint8Array;
  /**
   * What the leader assigned to the member in SyncGroup: for a consumer, a version-prefixed
   * ConsumerProtocolAssignment. It is empty unless the group is `Stable`.
   *
   * Type bytes, versions 0+.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroupMember.MemberAssignment
   */
  memberAssignment: Uint8Array;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeGroupsResponseDescribedGroupMember. Omitted fields get their default value.
 */
export interface DescribeGroupsResponseDescribedGroupMemberInit {
  /**
   * The ID that the coordinator generated when the member joined: its client ID or group instance
   * ID, followed by a UUID.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeGroupsResponseDescribedGroupMember.memberId}.
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member, which keeps its assignment across restarts
   * (KIP-345). It is null for a dynamic member.
   *
   * Type string, versions 4+, nullable in 4+, default null, ignorable.
   * See {@linkcode DescribeGroupsResponseDescribedGroupMember.groupInstanceId}.
   */
  groupInstanceId?: string | null | undefined;
  /**
   * The member's `client.id` config, taken from the header of its JoinGroup request. It need not be
   * unique.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeGroupsResponseDescribedGroupMember.clientId}.
   */
  clientId: string;
  /**
   * The IP address from which the member connected, as the coordinator sees it, usually with a
   * leading slash, as in `/10.0.0.1`.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeGroupsResponseDescribedGroupMember.clientHost}.
   */
  clientHost: string;
  /**
   * What the member sent in JoinGroup for the selected protocol: for a consumer, a version-prefixed
   * ConsumerProtocolSubscription. It is empty unless the group is `Stable`.
   *
   * Type bytes, versions 0+.
   * See {@linkcode DescribeGroupsResponseDescribedGroupMember.memberMetadata}.
   */
  memberMetadata: Uint8Array;
  /**
   * What the leader assigned to the member in SyncGroup: for a consumer, a version-prefixed
   * ConsumerProtocolAssignment. It is empty unless the group is `Stable`.
   *
   * Type bytes, versions 0+.
   * See {@linkcode DescribeGroupsResponseDescribedGroupMember.memberAssignment}.
   */
  memberAssignment: Uint8Array;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeGroupsResponse, versions 0-6. */
export interface DescribeGroupsResponseDescribedGroup {
  /**
   * 0 on success. Errors include COORDINATOR_LOAD_IN_PROGRESS (14), NOT_COORDINATOR (16),
   * GROUP_AUTHORIZATION_FAILED (30) and, from version 6, GROUP_ID_NOT_FOUND (69).
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroup.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 6+, nullable in 6+, default null.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroup.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroup.GroupId
   */
  groupId: string;
  /**
   * `Empty` (no members), `PreparingRebalance` (waiting for joins), `CompletingRebalance` (waiting
   * for the assignment), `Stable`, or `Dead` (not found). It is an empty string after most errors.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroup.GroupState
   */
  groupState: string;
  /**
   * The kind of group, such as `consumer` or `connect`, which determines how to decode the members'
   * bytes. It is empty for a group that is only used to store offsets.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroup.ProtocolType
   */
  protocolType: string;
  /**
   * Despite its name, the name of the selected protocol, such as the assignor `range`. It is empty
   * unless the group is `Stable`.
   *
   * Type string, versions 0+.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroup.ProtocolData
   */
  protocolData: string;
  /**
   * The current members, in no particular order. During a rebalance, they are listed without their
   * metadata and assignments.
   *
   * Type []DescribedGroupMember, versions 0+.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroup.Members
   */
  members: readonly DescribeGroupsResponseDescribedGroupMember[];
  /**
   * What the client may do on this group, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if it was not requested or the group has an error.
   *
   * Type int32, versions 3+, default -2147483648.
   *
   * @generated from DescribeGroupsResponse.json DescribedGroup.AuthorizedOperations
   */
  authorizedOperations: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeGroupsResponseDescribedGroup. Omitted fields get their default value.
 */
export interface DescribeGroupsResponseDescribedGroupInit {
  /**
   * 0 on success. Errors include COORDINATOR_LOAD_IN_PROGRESS (14), NOT_COORDINATOR (16),
   * GROUP_AUTHORIZATION_FAILED (30) and, from version 6, GROUP_ID_NOT_FOUND (69).
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeGroupsResponseDescribedGroup.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 6+, nullable in 6+, default null.
   * See {@linkcode DescribeGroupsResponseDescribedGroup.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode DescribeGroupsResponseDescribedGroup.groupId}.
   */
  groupId: string;
  /**
   * `Empty` (no members), `PreparingRebalance` (waiting for joins), `CompletingRebalance` (waiting
   * for the assignment), `Stable`, or `Dead` (not found). It is an empty string after most errors.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeGroupsResponseDescribedGroup.groupState}.
   */
  groupState: string;
  /**
   * The kind of group, such as `consumer` or `connect`, which determines how to decode the members'
   * bytes. It is empty for a group that is only used to store offsets.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeGroupsResponseDescribedGroup.protocolType}.
   */
  protocolType: string;
  /**
   * Despite its name, the name of the selected protocol, such as the assignor `range`. It is empty
   * unless the group is `Stable`.
   *
   * Type string, versions 0+.
   * See {@linkcode DescribeGroupsResponseDescribedGroup.protocolData}.
   */
  protocolData: string;
  /**
   * The current members, in no particular order. During a rebalance, they are listed without their
   * metadata and assignments.
   *
   * Type []DescribedGroupMember, versions 0+.
   * See {@linkcode DescribeGroupsResponseDescribedGroup.members}.
   */
  members: readonly DescribeGroupsResponseDescribedGroupMemberInit[];
  /**
   * What the client may do on this group, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if it was not requested or the group has an error.
   *
   * Type int32, versions 3+, default -2147483648.
   * See {@linkcode DescribeGroupsResponseDescribedGroup.authorizedOperations}.
   */
  authorizedOperations?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the state and members of each group. An unknown group has the state `Dead` and, from
 * version 6, the error GROUP_ID_NOT_FOUND (69), as specified in KIP-1043. After NOT_COORDINATOR
 * (16), the client finds the coordinator again and retries.
 *
 * A response with API key 15. Versions: 0-6. Flexible versions: 5+.
 */
export interface DescribeGroupsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   *
   * @generated from DescribeGroupsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each requested group, including those that failed or do not exist. The order can
   * differ from that of the request.
   *
   * Type []DescribedGroup, versions 0+.
   *
   * @generated from DescribeGroupsResponse.json Groups
   */
  groups: readonly DescribeGroupsResponseDescribedGroup[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the state and members of each group. An unknown group has the state `Dead` and, from
 * version 6, the error GROUP_ID_NOT_FOUND (69), as specified in KIP-1043. After NOT_COORDINATOR
 * (16), the client finds the coordinator again and retries.
 *
 * The input for encoding DescribeGroupsResponse. Omitted fields get their default value.
 */
export interface DescribeGroupsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   * See {@linkcode DescribeGroupsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each requested group, including those that failed or do not exist. The order can
   * differ from that of the request.
   *
   * Type []DescribedGroup, versions 0+.
   * See {@linkcode DescribeGroupsResponse.groups}.
   */
  groups: readonly DescribeGroupsResponseDescribedGroupInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeGroupsResponseDescribedGroupMemberList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeGroupsResponseDescribedGroupMember[] {
  const flexible = version >= 5;
  const list = allocateList<DescribeGroupsResponseDescribedGroupMember>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeGroupsResponseDescribedGroupMember = {
      memberId: readString(r, "memberId", flexible),
      groupInstanceId: version >= 4 ? readNullableString(r, "groupInstanceId", flexible) : null,
      clientId: readString(r, "clientId", flexible),
      clientHost: readString(r, "clientHost", flexible, decodeCachedText),
      memberMetadata: readBytes(r, "memberMetadata", flexible),
      memberAssignment: readBytes(r, "memberAssignment", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeGroupsResponseDescribedGroupList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeGroupsResponseDescribedGroup[] {
  const flexible = version >= 5;
  const list = allocateList<DescribeGroupsResponseDescribedGroup>(r, n, 96);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeGroupsResponseDescribedGroup = {
      errorCode: readInt16(r, "errorCode"),
      errorMessage: version >= 6 ? readNullableString(r, "errorMessage", flexible) : null,
      groupId: readString(r, "groupId", flexible, decodeCachedText),
      groupState: readString(r, "groupState", flexible, decodeCachedText),
      protocolType: readString(r, "protocolType", flexible, decodeCachedText),
      protocolData: readString(r, "protocolData", flexible),
      members: readDescribeGroupsResponseDescribedGroupMemberList(
        r,
        readCount(r, "members", flexible, version >= 5 ? 7 : version >= 4 ? 16 : 14),
        version,
      ),
      authorizedOperations: version >= 3 ? readInt32(r, "authorizedOperations") : -2147483648,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeGroupsResponse(r: Reader, version: number): DescribeGroupsResponse {
  const flexible = version >= 5;
  const m: DescribeGroupsResponse = {
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    groups: readDescribeGroupsResponseDescribedGroupList(
      r,
      readCount(
        r,
        "groups",
        flexible,
        version >= 6 ? 13 : version >= 5 ? 12 : version >= 3 ? 18 : 14,
      ),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDescribeGroupsResponseDescribedGroupMemberList(
  w: Writer,
  list: readonly DescribeGroupsResponseDescribedGroupMemberInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 5;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      memberId,
      groupInstanceId = null,
      clientId,
      clientHost,
      memberMetadata,
      memberAssignment,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.GroupInstanceId !== undefined || raw.group_instance_id !== undefined) {
      checkSpelling(w, m, "groupInstanceId");
    }
    writeString(w, "memberId", memberId, flexible);
    if (version >= 4) writeNullableString(w, "groupInstanceId", groupInstanceId, flexible);
    writeString(w, "clientId", clientId, flexible);
    writeString(w, "clientHost", clientHost, flexible);
    writeBytes(w, "memberMetadata", memberMetadata, flexible);
    writeBytes(w, "memberAssignment", memberAssignment, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeGroupsResponseDescribedGroupList(
  w: Writer,
  list: readonly DescribeGroupsResponseDescribedGroupInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 5;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      errorMessage = null,
      groupId,
      groupState,
      protocolType,
      protocolData,
      members,
      authorizedOperations = -2147483648,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    if (raw.AuthorizedOperations !== undefined || raw.authorized_operations !== undefined) {
      checkSpelling(w, m, "authorizedOperations");
    }
    writeInt16(w, "errorCode", errorCode);
    if (version >= 6) writeNullableString(w, "errorMessage", errorMessage, flexible);
    else requireDefault(w, "errorMessage", errorMessage === null, "6+");
    writeString(w, "groupId", groupId, flexible);
    writeString(w, "groupState", groupState, flexible);
    writeString(w, "protocolType", protocolType, flexible);
    writeString(w, "protocolData", protocolData, flexible);
    writeDescribeGroupsResponseDescribedGroupMemberList(
      w,
      members,
      writeCount(w, "members", members, flexible),
      version,
    );
    if (version >= 3) writeInt32(w, "authorizedOperations", authorizedOperations);
    else requireDefault(w, "authorizedOperations", authorizedOperations === -2147483648, "3+");
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeGroupsResponse(
  w: Writer,
  m: DescribeGroupsResponseInit,
  version: number,
): void {
  const flexible = version >= 5;
  const { throttleTimeMs = 0, groups, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDescribeGroupsResponseDescribedGroupList(
    w,
    groups,
    writeCount(w, "groups", groups, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The DescribeGroups API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to the group coordinator to read the state, members and assignments
 * of classic groups. For groups that use the consumer protocol (KIP-848), use
 * ConsumerGroupDescribe; this API treats them as not found.
 *
 * Returns the state and members of each group. An unknown group has the state `Dead` and, from
 * version 6, the error GROUP_ID_NOT_FOUND (69), as specified in KIP-1043. After NOT_COORDINATOR
 * (16), the client finds the coordinator again and retries.
 *
 * See {@linkcode DescribeGroupsRequest} and {@linkcode DescribeGroupsResponse} for the fields.
 */
export const DescribeGroups: Api<DescribeGroupsRequestInit, DescribeGroupsResponse> = {
  name: "DescribeGroups",
  key: 15,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 5,
  throttlesFrom: 2,
  requestFields: {
    groups: true,
    includeAuthorizedOperations: true,
  },
  encodeRequest: encodeDescribeGroupsRequest,
  decodeResponse: decodeDescribeGroupsResponse,
  requestWriter: [encodeDescribeGroupsRequest, 0, 6, writeDescribeGroupsRequest],
  responseReader: [decodeDescribeGroupsResponse, 0, 6, readDescribeGroupsResponse],
};

/** The DescribeGroups API for servers: decodes requests and encodes responses. */
export const DescribeGroupsServer: ServerApi<DescribeGroupsRequest, DescribeGroupsResponseInit> = {
  name: "DescribeGroups",
  key: 15,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 5,
  decodeRequest: decodeDescribeGroupsRequest,
  encodeResponse: encodeDescribeGroupsResponse,
  responseWriter: [encodeDescribeGroupsResponse, 0, 6, writeDescribeGroupsResponse],
  requestReader: [decodeDescribeGroupsRequest, 0, 6, readDescribeGroupsRequest],
};

/** Describes DescribeGroupsRequest for `formatJson` and `parseJson`. */
export const describeGroupsRequestShape: Shape<DescribeGroupsRequest> = {
  name: "DescribeGroupsRequest",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    {
      name: "groups",
      type: "string",
      array: true,
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    { name: "includeAuthorizedOperations", type: "bool", versions: [3, 32767] },
  ],
};

const describeGroupsResponseDescribedGroupMemberShape: StructShape = {
  fields: [
    { name: "memberId", type: "string", versions: [0, 32767] },
    {
      name: "groupInstanceId",
      type: "string",
      versions: [4, 32767],
      nullable: [4, 32767],
      default: null,
      ignorable: true,
    },
    { name: "clientId", type: "string", versions: [0, 32767] },
    { name: "clientHost", type: "string", versions: [0, 32767] },
    { name: "memberMetadata", type: "bytes", versions: [0, 32767] },
    { name: "memberAssignment", type: "bytes", versions: [0, 32767] },
  ],
};

const describeGroupsResponseDescribedGroupShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [6, 32767],
      nullable: [6, 32767],
      default: null,
    },
    { name: "groupId", type: "string", versions: [0, 32767], entityType: "groupId" },
    { name: "groupState", type: "string", versions: [0, 32767] },
    { name: "protocolType", type: "string", versions: [0, 32767] },
    { name: "protocolData", type: "string", versions: [0, 32767] },
    {
      name: "members",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeGroupsResponseDescribedGroupMemberShape,
    },
    { name: "authorizedOperations", type: "int32", versions: [3, 32767], default: -2147483648 },
  ],
};

/** Describes DescribeGroupsResponse for `formatJson` and `parseJson`. */
export const describeGroupsResponseShape: Shape<DescribeGroupsResponse> = {
  name: "DescribeGroupsResponse",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    {
      name: "groups",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeGroupsResponseDescribedGroupShape,
    },
  ],
};
