// Generated from schemas/clients/ShareGroupDescribe{Request,Response}.json. Do not edit.

/**
 * The ShareGroupDescribe API (key 77), versions 0-1.
 *
 * An admin client sends this to a group coordinator to get the state, members and assignments of
 * share groups (KIP-932). For their progress in each partition, use DescribeShareGroupOffsets. It
 * requires `DESCRIBE` on each group.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type Key,
  type MessageCodec,
  putInt32,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readList,
  readNullableString,
  readString,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeBool,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a ShareGroupDescribeRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupDescribeRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupDescribeRequest {
  return runDecode(
    "ShareGroupDescribeRequest",
    0,
    1,
    readShareGroupDescribeRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupDescribeRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupDescribeRequest(
  message: ShareGroupDescribeRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupDescribeRequest",
    0,
    1,
    writeShareGroupDescribeRequest,
    message,
    version,
  );
}

/** The codec of ShareGroupDescribeRequest, for registries and tracing. */
export const ShareGroupDescribeRequestCodec: MessageCodec<
  ShareGroupDescribeRequest,
  ShareGroupDescribeRequestInit
> = {
  name: "ShareGroupDescribeRequest",
  type: "request",
  module: "clients",
  apiKey: 77,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeShareGroupDescribeRequest,
  encode: encodeShareGroupDescribeRequest,
};

/**
 * An admin client sends this to a group coordinator to get the state, members and assignments of
 * share groups (KIP-932). For their progress in each partition, use DescribeShareGroupOffsets. It
 * requires `DESCRIBE` on each group.
 *
 * A request with API key 77. Versions: 0-1. Flexible versions: 0+.
 */
export interface ShareGroupDescribeRequest {
  /**
   * The share groups to describe. A group that another broker coordinates fails with
   * NOT_COORDINATOR (16), without affecting the others.
   *
   * Type []string, versions 0+, entity type groupId.
   *
   * @generated from ShareGroupDescribeRequest.json GroupIds
   */
  groupIds: readonly string[];
  /**
   * Set this to true to receive `authorizedOperations` for each group.
   *
   * Type bool, versions 0+.
   *
   * @generated from ShareGroupDescribeRequest.json IncludeAuthorizedOperations
   */
  includeAuthorizedOperations: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to a group coordinator to get the state, members and assignments of
 * share groups (KIP-932). For their progress in each partition, use DescribeShareGroupOffsets. It
 * requires `DESCRIBE` on each group.
 *
 * The input for encoding ShareGroupDescribeRequest. Omitted fields get their default value.
 */
export interface ShareGroupDescribeRequestInit {
  /**
   * The share groups to describe. A group that another broker coordinates fails with
   * NOT_COORDINATOR (16), without affecting the others.
   *
   * Type []string, versions 0+, entity type groupId.
   * See {@linkcode ShareGroupDescribeRequest.groupIds}.
   */
  groupIds: readonly string[];
  /**
   * Set this to true to receive `authorizedOperations` for each group.
   *
   * Type bool, versions 0+.
   * See {@linkcode ShareGroupDescribeRequest.includeAuthorizedOperations}. Default: false.
   */
  includeAuthorizedOperations?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupDescribeRequest(r: Reader): ShareGroupDescribeRequest {
  const m: ShareGroupDescribeRequest = {
    groupIds: readList(
      r,
      readCount(r, "groupIds", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
    includeAuthorizedOperations: readBool(r, "includeAuthorizedOperations"),
  };
  readTags(r, m);
  return m;
}

function writeShareGroupDescribeRequest(w: Writer, m: ShareGroupDescribeRequestInit): void {
  const { groupIds, includeAuthorizedOperations = false, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.IncludeAuthorizedOperations !== undefined || raw.include_authorized_operations !== undefined) {
    checkSpelling(w, m, "includeAuthorizedOperations");
  }
  writeList(
    w,
    groupIds,
    writeCount(w, "groupIds", groupIds, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeBool(w, "includeAuthorizedOperations", includeAuthorizedOperations);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ShareGroupDescribeResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupDescribeResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupDescribeResponse {
  return runDecode(
    "ShareGroupDescribeResponse",
    0,
    1,
    readShareGroupDescribeResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupDescribeResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupDescribeResponse(
  message: ShareGroupDescribeResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupDescribeResponse",
    0,
    1,
    writeShareGroupDescribeResponse,
    message,
    version,
  );
}

/** The codec of ShareGroupDescribeResponse, for registries and tracing. */
export const ShareGroupDescribeResponseCodec: MessageCodec<
  ShareGroupDescribeResponse,
  ShareGroupDescribeResponseInit
> = {
  name: "ShareGroupDescribeResponse",
  type: "response",
  module: "clients",
  apiKey: 77,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeShareGroupDescribeResponse,
  encode: encodeShareGroupDescribeResponse,
};

/** A struct in ShareGroupDescribeResponse, versions 0-1. */
export interface ShareGroupDescribeResponseTopicPartitions {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ShareGroupDescribeResponse.json TopicPartitions.TopicName
   */
  topicName: string;
  /**
   * The numbers of this topic's partitions that are part of the assignment, in no particular order.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json TopicPartitions.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupDescribeResponseTopicPartitions. Omitted fields get their default value.
 */
export interface ShareGroupDescribeResponseTopicPartitionsInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseTopicPartitions.topicId}.
   */
  topicId: string;
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode ShareGroupDescribeResponseTopicPartitions.topicName}.
   */
  topicName: string;
  /**
   * The numbers of this topic's partitions that are part of the assignment, in no particular order.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseTopicPartitions.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareGroupDescribeResponse, versions 0-1. */
export interface ShareGroupDescribeResponseAssignment {
  /**
   * The partitions of the assignment, grouped by topic. It is empty if the member has none, and
   * omits topics that no longer exist.
   *
   * Type []TopicPartitions, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Assignment.TopicPartitions
   */
  topicPartitions: readonly ShareGroupDescribeResponseTopicPartitions[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupDescribeResponseAssignment. Omitted fields get their default value.
 */
export interface ShareGroupDescribeResponseAssignmentInit {
  /**
   * The partitions of the assignment, grouped by topic. It is empty if the member has none, and
   * omits topics that no longer exist.
   *
   * Type []TopicPartitions, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseAssignment.topicPartitions}.
   */
  topicPartitions: readonly ShareGroupDescribeResponseTopicPartitionsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareGroupDescribeResponse, versions 0-1. */
export interface ShareGroupDescribeResponseMember {
  /**
   * The ID that the consumer generated for itself, which it sends in its heartbeats, fetches and
   * acknowledgements.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Member.MemberId
   */
  memberId: string;
  /**
   * The consumer's `client.rack` config, or null if it did not send one.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareGroupDescribeResponse.json Member.RackId
   */
  rackId: string | null;
  /**
   * The assignment epoch that the member has reached. It catches up with `assignmentEpoch` at the
   * member's next heartbeat.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Member.MemberEpoch
   */
  memberEpoch: number;
  /**
   * The client ID in the header of the member's requests, which is its `client.id` config.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Member.ClientId
   */
  clientId: string;
  /**
   * The IP address from which the member connected to the coordinator, with a leading slash, such
   * as `/10.0.0.5`.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Member.ClientHost
   */
  clientHost: string;
  /**
   * The topics that the member subscribes to, whether or not they exist or are assigned to it.
   *
   * Type []string, versions 0+, entity type topicName.
   *
   * @generated from ShareGroupDescribeResponse.json Member.SubscribedTopicNames
   */
  subscribedTopicNames: readonly string[];
  /**
   * The partitions from which the member currently fetches. The same partition can appear in the
   * assignments of several members.
   *
   * Type Assignment, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Member.Assignment
   */
  assignment: ShareGroupDescribeResponseAssignment;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupDescribeResponseMember. Omitted fields get their default value.
 */
export interface ShareGroupDescribeResponseMemberInit {
  /**
   * The ID that the consumer generated for itself, which it sends in its heartbeats, fetches and
   * acknowledgements.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseMember.memberId}.
   */
  memberId: string;
  /**
   * The consumer's `client.rack` config, or null if it did not send one.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareGroupDescribeResponseMember.rackId}.
   */
  rackId?: string | null | undefined;
  /**
   * The assignment epoch that the member has reached. It catches up with `assignmentEpoch` at the
   * member's next heartbeat.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseMember.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * The client ID in the header of the member's requests, which is its `client.id` config.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseMember.clientId}.
   */
  clientId: string;
  /**
   * The IP address from which the member connected to the coordinator, with a leading slash, such
   * as `/10.0.0.5`.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseMember.clientHost}.
   */
  clientHost: string;
  /**
   * The topics that the member subscribes to, whether or not they exist or are assigned to it.
   *
   * Type []string, versions 0+, entity type topicName.
   * See {@linkcode ShareGroupDescribeResponseMember.subscribedTopicNames}.
   */
  subscribedTopicNames: readonly string[];
  /**
   * The partitions from which the member currently fetches. The same partition can appear in the
   * assignments of several members.
   *
   * Type Assignment, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseMember.assignment}.
   */
  assignment: ShareGroupDescribeResponseAssignmentInit;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareGroupDescribeResponse, versions 0-1. */
export interface ShareGroupDescribeResponseDescribedGroup {
  /**
   * 0 if the group was described. Errors include NOT_COORDINATOR (16), GROUP_AUTHORIZATION_FAILED
   * (30), GROUP_ID_NOT_FOUND (69), and TOPIC_AUTHORIZATION_FAILED (29) if the client may not
   * describe one of the group's topics.
   *
   * Type int16, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.GroupId
   */
  groupId: string;
  /**
   * `Empty` if the group has no members, `Stable` if it has some, or `Dead`. Share groups have no
   * rebalancing states.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.GroupState
   */
  groupState: string;
  /**
   * Increases whenever the group needs a new assignment, such as when its members, their
   * subscriptions or the subscribed topics change.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.GroupEpoch
   */
  groupEpoch: number;
  /**
   * The group epoch for which the target assignment was computed. It is lower than `groupEpoch`
   * while a new assignment is pending.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.AssignmentEpoch
   */
  assignmentEpoch: number;
  /**
   * The server-side assignor that distributes partitions among the members, which is `simple`
   * unless the broker is configured with another. Members cannot choose it.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.AssignorName
   */
  assignorName: string;
  /**
   * The current members, in no particular order. It is empty if the group has none or has an error.
   *
   * Type []Member, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.Members
   */
  members: readonly ShareGroupDescribeResponseMember[];
  /**
   * What the client may do on this group, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if it was not requested or the group has an error.
   *
   * Type int32, versions 0+, default -2147483648.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.AuthorizedOperations
   */
  authorizedOperations: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupDescribeResponseDescribedGroup. Omitted fields get their default value.
 */
export interface ShareGroupDescribeResponseDescribedGroupInit {
  /**
   * 0 if the group was described. Errors include NOT_COORDINATOR (16), GROUP_AUTHORIZATION_FAILED
   * (30), GROUP_ID_NOT_FOUND (69), and TOPIC_AUTHORIZATION_FAILED (29) if the client may not
   * describe one of the group's topics.
   *
   * Type int16, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseDescribedGroup.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareGroupDescribeResponseDescribedGroup.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode ShareGroupDescribeResponseDescribedGroup.groupId}.
   */
  groupId: string;
  /**
   * `Empty` if the group has no members, `Stable` if it has some, or `Dead`. Share groups have no
   * rebalancing states.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseDescribedGroup.groupState}.
   */
  groupState: string;
  /**
   * Increases whenever the group needs a new assignment, such as when its members, their
   * subscriptions or the subscribed topics change.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseDescribedGroup.groupEpoch}.
   */
  groupEpoch: number;
  /**
   * The group epoch for which the target assignment was computed. It is lower than `groupEpoch`
   * while a new assignment is pending.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseDescribedGroup.assignmentEpoch}.
   */
  assignmentEpoch: number;
  /**
   * The server-side assignor that distributes partitions among the members, which is `simple`
   * unless the broker is configured with another. Members cannot choose it.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseDescribedGroup.assignorName}.
   */
  assignorName: string;
  /**
   * The current members, in no particular order. It is empty if the group has none or has an error.
   *
   * Type []Member, versions 0+.
   * See {@linkcode ShareGroupDescribeResponseDescribedGroup.members}.
   */
  members: readonly ShareGroupDescribeResponseMemberInit[];
  /**
   * What the client may do on this group, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if it was not requested or the group has an error.
   *
   * Type int32, versions 0+, default -2147483648.
   * See {@linkcode ShareGroupDescribeResponseDescribedGroup.authorizedOperations}.
   */
  authorizedOperations?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the state, epochs and members of each share group. GROUP_ID_NOT_FOUND (69) means that
 * the group does not exist or has another type. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * A response with API key 77. Versions: 0-1. Flexible versions: 0+.
 */
export interface ShareGroupDescribeResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each requested group, including those that failed. Match them by `groupId`,
   * because the order can differ from the request.
   *
   * Type []DescribedGroup, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Groups
   */
  groups: readonly ShareGroupDescribeResponseDescribedGroup[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the state, epochs and members of each share group. GROUP_ID_NOT_FOUND (69) means that
 * the group does not exist or has another type. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * The input for encoding ShareGroupDescribeResponse. Omitted fields get their default value.
 */
export interface ShareGroupDescribeResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareGroupDescribeResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each requested group, including those that failed. Match them by `groupId`,
   * because the order can differ from the request.
   *
   * Type []DescribedGroup, versions 0+.
   * See {@linkcode ShareGroupDescribeResponse.groups}.
   */
  groups: readonly ShareGroupDescribeResponseDescribedGroupInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupDescribeResponseTopicPartitionsList(
  r: Reader,
  n: number,
): readonly ShareGroupDescribeResponseTopicPartitions[] {
  const list = allocateList<ShareGroupDescribeResponseTopicPartitions>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareGroupDescribeResponseTopicPartitions = {
      topicId: readUuid(r, "topicId"),
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareGroupDescribeResponseAssignment(
  r: Reader,
  key: Key,
): ShareGroupDescribeResponseAssignment {
  r.down(key);
  const m: ShareGroupDescribeResponseAssignment = {
    topicPartitions: readShareGroupDescribeResponseTopicPartitionsList(
      r,
      readCount(r, "topicPartitions", COMPACT, 19),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readShareGroupDescribeResponseMemberList(
  r: Reader,
  n: number,
): readonly ShareGroupDescribeResponseMember[] {
  const list = allocateList<ShareGroupDescribeResponseMember>(r, n, 120);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareGroupDescribeResponseMember = {
      memberId: readString(r, "memberId", COMPACT),
      rackId: readNullableString(r, "rackId", COMPACT, decodeCachedText),
      memberEpoch: readInt32(r, "memberEpoch"),
      clientId: readString(r, "clientId", COMPACT),
      clientHost: readString(r, "clientHost", COMPACT, decodeCachedText),
      subscribedTopicNames: readList(
        r,
        readCount(r, "subscribedTopicNames", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      assignment: readShareGroupDescribeResponseAssignment(r, "assignment"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareGroupDescribeResponseDescribedGroupList(
  r: Reader,
  n: number,
): readonly ShareGroupDescribeResponseDescribedGroup[] {
  const list = allocateList<ShareGroupDescribeResponseDescribedGroup>(r, n, 104);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareGroupDescribeResponseDescribedGroup = {
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
      groupId: readString(r, "groupId", COMPACT, decodeCachedText),
      groupState: readString(r, "groupState", COMPACT, decodeCachedText),
      groupEpoch: readInt32(r, "groupEpoch"),
      assignmentEpoch: readInt32(r, "assignmentEpoch"),
      assignorName: readString(r, "assignorName", COMPACT, decodeCachedText),
      members: readShareGroupDescribeResponseMemberList(r, readCount(r, "members", COMPACT, 12)),
      authorizedOperations: readInt32(r, "authorizedOperations"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareGroupDescribeResponse(r: Reader): ShareGroupDescribeResponse {
  const m: ShareGroupDescribeResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    groups: readShareGroupDescribeResponseDescribedGroupList(
      r,
      readCount(r, "groups", COMPACT, 20),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareGroupDescribeResponseTopicPartitionsList(
  w: Writer,
  list: readonly ShareGroupDescribeResponseTopicPartitionsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, topicName, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeString(w, "topicName", topicName, COMPACT);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareGroupDescribeResponseAssignment(
  w: Writer,
  key: Key,
  m: ShareGroupDescribeResponseAssignmentInit,
): void {
  w.enterStruct(key, m);
  const { topicPartitions, unknownTaggedFields } = m;
  writeShareGroupDescribeResponseTopicPartitionsList(
    w,
    topicPartitions,
    writeCount(w, "topicPartitions", topicPartitions, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeShareGroupDescribeResponseMemberList(
  w: Writer,
  list: readonly ShareGroupDescribeResponseMemberInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      memberId,
      rackId = null,
      memberEpoch,
      clientId,
      clientHost,
      subscribedTopicNames,
      assignment,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.RackId !== undefined || raw.rack_id !== undefined) checkSpelling(w, m, "rackId");
    writeString(w, "memberId", memberId, COMPACT);
    writeNullableString(w, "rackId", rackId, COMPACT);
    writeInt32(w, "memberEpoch", memberEpoch);
    writeString(w, "clientId", clientId, COMPACT);
    writeString(w, "clientHost", clientHost, COMPACT);
    writeList(
      w,
      subscribedTopicNames,
      writeCount(w, "subscribedTopicNames", subscribedTopicNames, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeShareGroupDescribeResponseAssignment(w, "assignment", assignment);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareGroupDescribeResponseDescribedGroupList(
  w: Writer,
  list: readonly ShareGroupDescribeResponseDescribedGroupInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      errorMessage = null,
      groupId,
      groupState,
      groupEpoch,
      assignmentEpoch,
      assignorName,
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
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeString(w, "groupId", groupId, COMPACT);
    writeString(w, "groupState", groupState, COMPACT);
    let p = w.reserve(8);
    p = putInt32(w, p, "groupEpoch", groupEpoch);
    putInt32(w, p, "assignmentEpoch", assignmentEpoch);
    writeString(w, "assignorName", assignorName, COMPACT);
    writeShareGroupDescribeResponseMemberList(
      w,
      members,
      writeCount(w, "members", members, COMPACT),
    );
    writeInt32(w, "authorizedOperations", authorizedOperations);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareGroupDescribeResponse(w: Writer, m: ShareGroupDescribeResponseInit): void {
  const { throttleTimeMs = 0, groups, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeShareGroupDescribeResponseDescribedGroupList(
    w,
    groups,
    writeCount(w, "groups", groups, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The ShareGroupDescribe API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to a group coordinator to get the state, members and assignments of
 * share groups (KIP-932). For their progress in each partition, use DescribeShareGroupOffsets. It
 * requires `DESCRIBE` on each group.
 *
 * Returns the state, epochs and members of each share group. GROUP_ID_NOT_FOUND (69) means that
 * the group does not exist or has another type. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * See {@linkcode ShareGroupDescribeRequest} and {@linkcode ShareGroupDescribeResponse} for the fields.
 */
export const ShareGroupDescribe: Api<ShareGroupDescribeRequestInit, ShareGroupDescribeResponse> = {
  name: "ShareGroupDescribe",
  key: 77,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 1,
  requestFields: {
    groupIds: true,
    includeAuthorizedOperations: true,
  },
  encodeRequest: encodeShareGroupDescribeRequest,
  decodeResponse: decodeShareGroupDescribeResponse,
  requestWriter: [encodeShareGroupDescribeRequest, 0, 1, writeShareGroupDescribeRequest],
  responseReader: [decodeShareGroupDescribeResponse, 0, 1, readShareGroupDescribeResponse],
};

/** The ShareGroupDescribe API for servers: decodes requests and encodes responses. */
export const ShareGroupDescribeServer: ServerApi<
  ShareGroupDescribeRequest,
  ShareGroupDescribeResponseInit
> = {
  name: "ShareGroupDescribe",
  key: 77,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeShareGroupDescribeRequest,
  encodeResponse: encodeShareGroupDescribeResponse,
  responseWriter: [encodeShareGroupDescribeResponse, 0, 1, writeShareGroupDescribeResponse],
  requestReader: [decodeShareGroupDescribeRequest, 0, 1, readShareGroupDescribeRequest],
};

/** Describes ShareGroupDescribeRequest for `formatJson` and `parseJson`. */
export const shareGroupDescribeRequestShape: Shape<ShareGroupDescribeRequest> = {
  name: "ShareGroupDescribeRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "groupIds",
      type: "string",
      array: true,
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    { name: "includeAuthorizedOperations", type: "bool", versions: [0, 32767] },
  ],
};

const shareGroupDescribeResponseTopicPartitionsShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const shareGroupDescribeResponseAssignmentShape: StructShape = {
  fields: [
    {
      name: "topicPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareGroupDescribeResponseTopicPartitionsShape,
    },
  ],
};

const shareGroupDescribeResponseMemberShape: StructShape = {
  fields: [
    { name: "memberId", type: "string", versions: [0, 32767] },
    { name: "rackId", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
    { name: "memberEpoch", type: "int32", versions: [0, 32767] },
    { name: "clientId", type: "string", versions: [0, 32767] },
    { name: "clientHost", type: "string", versions: [0, 32767] },
    {
      name: "subscribedTopicNames",
      type: "string",
      array: true,
      versions: [0, 32767],
      entityType: "topicName",
    },
    {
      name: "assignment",
      type: "struct",
      versions: [0, 32767],
      struct: shareGroupDescribeResponseAssignmentShape,
    },
  ],
};

const shareGroupDescribeResponseDescribedGroupShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "groupId", type: "string", versions: [0, 32767], entityType: "groupId" },
    { name: "groupState", type: "string", versions: [0, 32767] },
    { name: "groupEpoch", type: "int32", versions: [0, 32767] },
    { name: "assignmentEpoch", type: "int32", versions: [0, 32767] },
    { name: "assignorName", type: "string", versions: [0, 32767] },
    {
      name: "members",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareGroupDescribeResponseMemberShape,
    },
    { name: "authorizedOperations", type: "int32", versions: [0, 32767], default: -2147483648 },
  ],
};

/** Describes ShareGroupDescribeResponse for `formatJson` and `parseJson`. */
export const shareGroupDescribeResponseShape: Shape<ShareGroupDescribeResponse> = {
  name: "ShareGroupDescribeResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "groups",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareGroupDescribeResponseDescribedGroupShape,
    },
  ],
};
