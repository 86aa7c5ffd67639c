// Generated from schemas/clients/ConsumerGroupDescribe{Request,Response}.json. Do not edit.

/**
 * The ConsumerGroupDescribe API (key 69), versions 0-1.
 *
 * An admin client sends this to a group coordinator to get the state, members and assignments of
 * groups that use the consumer rebalance protocol (KIP-848). For classic groups, use
 * DescribeGroups. It requires `DESCRIBE` on each group.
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
  readInt8,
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
  writeInt8,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a ConsumerGroupDescribeRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupDescribeRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupDescribeRequest {
  return runDecode(
    "ConsumerGroupDescribeRequest",
    0,
    1,
    readConsumerGroupDescribeRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupDescribeRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupDescribeRequest(
  message: ConsumerGroupDescribeRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupDescribeRequest",
    0,
    1,
    writeConsumerGroupDescribeRequest,
    message,
    version,
  );
}

/** The codec of ConsumerGroupDescribeRequest, for registries and tracing. */
export const ConsumerGroupDescribeRequestCodec: MessageCodec<
  ConsumerGroupDescribeRequest,
  ConsumerGroupDescribeRequestInit
> = {
  name: "ConsumerGroupDescribeRequest",
  type: "request",
  module: "clients",
  apiKey: 69,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeConsumerGroupDescribeRequest,
  encode: encodeConsumerGroupDescribeRequest,
};

/**
 * An admin client sends this to a group coordinator to get the state, members and assignments of
 * groups that use the consumer rebalance protocol (KIP-848). For classic groups, use
 * DescribeGroups. It requires `DESCRIBE` on each group.
 *
 * A request with API key 69. Versions: 0-1. Flexible versions: 0+.
 */
export interface ConsumerGroupDescribeRequest {
  /**
   * The consumer groups to describe. A group that another broker coordinates fails with
   * NOT_COORDINATOR (16), without affecting the others.
   *
   * Type []string, versions 0+, entity type groupId.
   *
   * @generated from ConsumerGroupDescribeRequest.json GroupIds
   */
  groupIds: readonly string[];
  /**
   * Set this to true to receive `authorizedOperations` for each group.
   *
   * Type bool, versions 0+.
   *
   * @generated from ConsumerGroupDescribeRequest.json IncludeAuthorizedOperations
   */
  includeAuthorizedOperations: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to a group coordinator to get the state, members and assignments of
 * groups that use the consumer rebalance protocol (KIP-848). For classic groups, use
 * DescribeGroups. It requires `DESCRIBE` on each group.
 *
 * The input for encoding ConsumerGroupDescribeRequest. Omitted fields get their default value.
 */
export interface ConsumerGroupDescribeRequestInit {
  /**
   * The consumer groups to describe. A group that another broker coordinates fails with
   * NOT_COORDINATOR (16), without affecting the others.
   *
   * Type []string, versions 0+, entity type groupId.
   * See {@linkcode ConsumerGroupDescribeRequest.groupIds}.
   */
  groupIds: readonly string[];
  /**
   * Set this to true to receive `authorizedOperations` for each group.
   *
   * Type bool, versions 0+.
   * See {@linkcode ConsumerGroupDescribeRequest.includeAuthorizedOperations}. Default: false.
   */
  includeAuthorizedOperations?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readConsumerGroupDescribeRequest(r: Reader): ConsumerGroupDescribeRequest {
  const m: ConsumerGroupDescribeRequest = {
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

function writeConsumerGroupDescribeRequest(w: Writer, m: ConsumerGroupDescribeRequestInit): void {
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
 * Decodes a ConsumerGroupDescribeResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupDescribeResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupDescribeResponse {
  return runDecode(
    "ConsumerGroupDescribeResponse",
    0,
    1,
    readConsumerGroupDescribeResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupDescribeResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupDescribeResponse(
  message: ConsumerGroupDescribeResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupDescribeResponse",
    0,
    1,
    writeConsumerGroupDescribeResponse,
    message,
    version,
  );
}

/** The codec of ConsumerGroupDescribeResponse, for registries and tracing. */
export const ConsumerGroupDescribeResponseCodec: MessageCodec<
  ConsumerGroupDescribeResponse,
  ConsumerGroupDescribeResponseInit
> = {
  name: "ConsumerGroupDescribeResponse",
  type: "response",
  module: "clients",
  apiKey: 69,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeConsumerGroupDescribeResponse,
  encode: encodeConsumerGroupDescribeResponse,
};

/** A struct in ConsumerGroupDescribeResponse, versions 0-1. */
export interface ConsumerGroupDescribeResponseTopicPartitions {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ConsumerGroupDescribeResponse.json TopicPartitions.TopicName
   */
  topicName: string;
  /**
   * The numbers of this topic's partitions that are part of the assignment, in no particular order.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json TopicPartitions.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupDescribeResponseTopicPartitions. Omitted fields get their default value.
 */
export interface ConsumerGroupDescribeResponseTopicPartitionsInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseTopicPartitions.topicId}.
   */
  topicId: string;
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode ConsumerGroupDescribeResponseTopicPartitions.topicName}.
   */
  topicName: string;
  /**
   * The numbers of this topic's partitions that are part of the assignment, in no particular order.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseTopicPartitions.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ConsumerGroupDescribeResponse, versions 0-1. */
export interface ConsumerGroupDescribeResponseAssignment {
  /**
   * The partitions of the assignment, grouped by topic. It is empty if the member has none, and
   * omits topics that no longer exist.
   *
   * Type []TopicPartitions, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json Assignment.TopicPartitions
   */
  topicPartitions: readonly ConsumerGroupDescribeResponseTopicPartitions[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupDescribeResponseAssignment. Omitted fields get their default value.
 */
export interface ConsumerGroupDescribeResponseAssignmentInit {
  /**
   * The partitions of the assignment, grouped by topic. It is empty if the member has none, and
   * omits topics that no longer exist.
   *
   * Type []TopicPartitions, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseAssignment.topicPartitions}.
   */
  topicPartitions: readonly ConsumerGroupDescribeResponseTopicPartitionsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ConsumerGroupDescribeResponse, versions 0-1. */
export interface ConsumerGroupDescribeResponseMember {
  /**
   * Identifies the member in its heartbeats and offset commits. Unlike `instanceId`, it changes
   * when the consumer restarts.
   *
   * Type string, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json Member.MemberId
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member (KIP-345), or null for a dynamic member.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupDescribeResponse.json Member.InstanceId
   */
  instanceId: string | null;
  /**
   * The consumer's `client.rack` config, or null if it did not send one.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupDescribeResponse.json Member.RackId
   */
  rackId: string | null;
  /**
   * The assignment epoch that the member has reached. It stays behind `assignmentEpoch` until the
   * member has revoked the partitions that it lost, and is -2 for a static member that has left
   * temporarily.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json Member.MemberEpoch
   */
  memberEpoch: number;
  /**
   * The client ID in the header of the member's requests, which is its `client.id` config.
   *
   * Type string, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json Member.ClientId
   */
  clientId: string;
  /**
   * The IP address from which the member connected to the coordinator, with a leading slash, such
   * as `/10.0.0.5`.
   *
   * Type string, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json Member.ClientHost
   */
  clientHost: string;
  /**
   * The topics that the member subscribes to by name, whether or not they exist. Topics that only
   * match `subscribedTopicRegex` are not included.
   *
   * Type []string, versions 0+, entity type topicName.
   *
   * @generated from ConsumerGroupDescribeResponse.json Member.SubscribedTopicNames
   */
  subscribedTopicNames: readonly string[];
  /**
   * The RE2/J pattern that the member subscribes to. It is empty or null if the member has none.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupDescribeResponse.json Member.SubscribedTopicRegex
   */
  subscribedTopicRegex: string | null;
  /**
   * The partitions that the member holds now, as the coordinator knows them. It differs from
   * `targetAssignment` during a rebalance.
   *
   * Type Assignment, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json Member.Assignment
   */
  assignment: ConsumerGroupDescribeResponseAssignment;
  /**
   * The partitions that the assignor chose for the member at `assignmentEpoch`. Other members may
   * still have to release some of them.
   *
   * Type Assignment, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json Member.TargetAssignment
   */
  targetAssignment: ConsumerGroupDescribeResponseAssignment;
  /**
   * The protocol that the member uses: 0 for classic, 1 for consumer, or -1 if it is not known
   * (KIP-1099). A group has both kinds during an online migration.
   *
   * Type int8, versions 1+, default -1, ignorable.
   *
   * @generated from ConsumerGroupDescribeResponse.json Member.MemberType
   */
  memberType: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupDescribeResponseMember. Omitted fields get their default value.
 */
export interface ConsumerGroupDescribeResponseMemberInit {
  /**
   * Identifies the member in its heartbeats and offset commits. Unlike `instanceId`, it changes
   * when the consumer restarts.
   *
   * Type string, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseMember.memberId}.
   */
  memberId: string;
  /**
   * The `group.instance.id` config of a static member (KIP-345), or null for a dynamic member.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerGroupDescribeResponseMember.instanceId}.
   */
  instanceId?: string | null | undefined;
  /**
   * The consumer's `client.rack` config, or null if it did not send one.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerGroupDescribeResponseMember.rackId}.
   */
  rackId?: string | null | undefined;
  /**
   * The assignment epoch that the member has reached. It stays behind `assignmentEpoch` until the
   * member has revoked the partitions that it lost, and is -2 for a static member that has left
   * temporarily.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseMember.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * The client ID in the header of the member's requests, which is its `client.id` config.
   *
   * Type string, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseMember.clientId}.
   */
  clientId: string;
  /**
   * The IP address from which the member connected to the coordinator, with a leading slash, such
   * as `/10.0.0.5`.
   *
   * Type string, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseMember.clientHost}.
   */
  clientHost: string;
  /**
   * The topics that the member subscribes to by name, whether or not they exist. Topics that only
   * match `subscribedTopicRegex` are not included.
   *
   * Type []string, versions 0+, entity type topicName.
   * See {@linkcode ConsumerGroupDescribeResponseMember.subscribedTopicNames}.
   */
  subscribedTopicNames: readonly string[];
  /**
   * The RE2/J pattern that the member subscribes to. It is empty or null if the member has none.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerGroupDescribeResponseMember.subscribedTopicRegex}.
   */
  subscribedTopicRegex?: string | null | undefined;
  /**
   * The partitions that the member holds now, as the coordinator knows them. It differs from
   * `targetAssignment` during a rebalance.
   *
   * Type Assignment, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseMember.assignment}.
   */
  assignment: ConsumerGroupDescribeResponseAssignmentInit;
  /**
   * The partitions that the assignor chose for the member at `assignmentEpoch`. Other members may
   * still have to release some of them.
   *
   * Type Assignment, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseMember.targetAssignment}.
   */
  targetAssignment: ConsumerGroupDescribeResponseAssignmentInit;
  /**
   * The protocol that the member uses: 0 for classic, 1 for consumer, or -1 if it is not known
   * (KIP-1099). A group has both kinds during an online migration.
   *
   * Type int8, versions 1+, default -1, ignorable.
   * See {@linkcode ConsumerGroupDescribeResponseMember.memberType}.
   */
  memberType?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ConsumerGroupDescribeResponse, versions 0-1. */
export interface ConsumerGroupDescribeResponseDescribedGroup {
  /**
   * 0 if the group was described. Errors include NOT_COORDINATOR (16), GROUP_AUTHORIZATION_FAILED
   * (30), GROUP_ID_NOT_FOUND (69), and TOPIC_AUTHORIZATION_FAILED (29) if the client may not
   * describe one of the group's topics.
   *
   * Type int16, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json DescribedGroup.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupDescribeResponse.json DescribedGroup.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from ConsumerGroupDescribeResponse.json DescribedGroup.GroupId
   */
  groupId: string;
  /**
   * `Empty` without members, `Assigning` while a new target assignment is pending, `Reconciling`
   * while members move towards it, `Stable` when all have reached it, or `Dead`.
   *
   * Type string, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json DescribedGroup.GroupState
   */
  groupState: string;
  /**
   * Increases whenever the group needs a new assignment, such as when its members, their
   * subscriptions or the subscribed topics change.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json DescribedGroup.GroupEpoch
   */
  groupEpoch: number;
  /**
   * The group epoch for which the target assignment was computed. It is lower than `groupEpoch`
   * while a new assignment is pending.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json DescribedGroup.AssignmentEpoch
   */
  assignmentEpoch: number;
  /**
   * The server-side assignor in use, such as `uniform` or `range`: the one that most members
   * prefer, or else the first in `group.consumer.assignors`.
   *
   * Type string, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json DescribedGroup.AssignorName
   */
  assignorName: string;
  /**
   * The current members, in no particular order, including static members that have left
   * temporarily. It is empty if the group has an error.
   *
   * Type []Member, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json DescribedGroup.Members
   */
  members: readonly ConsumerGroupDescribeResponseMember[];
  /**
   * What the client may do on this group, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if it was not requested or the group has an error.
   *
   * Type int32, versions 0+, default -2147483648.
   *
   * @generated from ConsumerGroupDescribeResponse.json DescribedGroup.AuthorizedOperations
   */
  authorizedOperations: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupDescribeResponseDescribedGroup. Omitted fields get their default value.
 */
export interface ConsumerGroupDescribeResponseDescribedGroupInit {
  /**
   * 0 if the group was described. Errors include NOT_COORDINATOR (16), GROUP_AUTHORIZATION_FAILED
   * (30), GROUP_ID_NOT_FOUND (69), and TOPIC_AUTHORIZATION_FAILED (29) if the client may not
   * describe one of the group's topics.
   *
   * Type int16, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseDescribedGroup.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerGroupDescribeResponseDescribedGroup.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode ConsumerGroupDescribeResponseDescribedGroup.groupId}.
   */
  groupId: string;
  /**
   * `Empty` without members, `Assigning` while a new target assignment is pending, `Reconciling`
   * while members move towards it, `Stable` when all have reached it, or `Dead`.
   *
   * Type string, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseDescribedGroup.groupState}.
   */
  groupState: string;
  /**
   * Increases whenever the group needs a new assignment, such as when its members, their
   * subscriptions or the subscribed topics change.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseDescribedGroup.groupEpoch}.
   */
  groupEpoch: number;
  /**
   * The group epoch for which the target assignment was computed. It is lower than `groupEpoch`
   * while a new assignment is pending.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseDescribedGroup.assignmentEpoch}.
   */
  assignmentEpoch: number;
  /**
   * The server-side assignor in use, such as `uniform` or `range`: the one that most members
   * prefer, or else the first in `group.consumer.assignors`.
   *
   * Type string, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseDescribedGroup.assignorName}.
   */
  assignorName: string;
  /**
   * The current members, in no particular order, including static members that have left
   * temporarily. It is empty if the group has an error.
   *
   * Type []Member, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponseDescribedGroup.members}.
   */
  members: readonly ConsumerGroupDescribeResponseMemberInit[];
  /**
   * What the client may do on this group, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if it was not requested or the group has an error.
   *
   * Type int32, versions 0+, default -2147483648.
   * See {@linkcode ConsumerGroupDescribeResponseDescribedGroup.authorizedOperations}.
   */
  authorizedOperations?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the state, epochs and members of each consumer group. GROUP_ID_NOT_FOUND (69) means
 * that the group does not exist or has another type, so the Java admin client then tries
 * DescribeGroups. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the
 * coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * A response with API key 69. Versions: 0-1. Flexible versions: 0+.
 */
export interface ConsumerGroupDescribeResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each requested group, including those that failed. Match them by `groupId`,
   * because the order can differ from the request.
   *
   * Type []DescribedGroup, versions 0+.
   *
   * @generated from ConsumerGroupDescribeResponse.json Groups
   */
  groups: readonly ConsumerGroupDescribeResponseDescribedGroup[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the state, epochs and members of each consumer group. GROUP_ID_NOT_FOUND (69) means
 * that the group does not exist or has another type, so the Java admin client then tries
 * DescribeGroups. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the
 * coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * The input for encoding ConsumerGroupDescribeResponse. Omitted fields get their default value.
 */
export interface ConsumerGroupDescribeResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each requested group, including those that failed. Match them by `groupId`,
   * because the order can differ from the request.
   *
   * Type []DescribedGroup, versions 0+.
   * See {@linkcode ConsumerGroupDescribeResponse.groups}.
   */
  groups: readonly ConsumerGroupDescribeResponseDescribedGroupInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readConsumerGroupDescribeResponseTopicPartitionsList(
  r: Reader,
  n: number,
): readonly ConsumerGroupDescribeResponseTopicPartitions[] {
  const list = allocateList<ConsumerGroupDescribeResponseTopicPartitions>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerGroupDescribeResponseTopicPartitions = {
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

function readConsumerGroupDescribeResponseAssignment(
  r: Reader,
  key: Key,
): ConsumerGroupDescribeResponseAssignment {
  r.down(key);
  const m: ConsumerGroupDescribeResponseAssignment = {
    topicPartitions: readConsumerGroupDescribeResponseTopicPartitionsList(
      r,
      readCount(r, "topicPartitions", COMPACT, 19),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readConsumerGroupDescribeResponseMemberList(
  r: Reader,
  n: number,
  version: number,
): readonly ConsumerGroupDescribeResponseMember[] {
  const list = allocateList<ConsumerGroupDescribeResponseMember>(r, n, 184);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerGroupDescribeResponseMember = {
      memberId: readString(r, "memberId", COMPACT),
      instanceId: readNullableString(r, "instanceId", COMPACT),
      rackId: readNullableString(r, "rackId", COMPACT, decodeCachedText),
      memberEpoch: readInt32(r, "memberEpoch"),
      clientId: readString(r, "clientId", COMPACT),
      clientHost: readString(r, "clientHost", COMPACT, decodeCachedText),
      subscribedTopicNames: readList(
        r,
        readCount(r, "subscribedTopicNames", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      subscribedTopicRegex: readNullableString(r, "subscribedTopicRegex", COMPACT),
      assignment: readConsumerGroupDescribeResponseAssignment(r, "assignment"),
      targetAssignment: readConsumerGroupDescribeResponseAssignment(r, "targetAssignment"),
      memberType: version >= 1 ? readInt8(r, "memberType") : -1,
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readConsumerGroupDescribeResponseDescribedGroupList(
  r: Reader,
  n: number,
  version: number,
): readonly ConsumerGroupDescribeResponseDescribedGroup[] {
  const list = allocateList<ConsumerGroupDescribeResponseDescribedGroup>(r, n, 104);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerGroupDescribeResponseDescribedGroup = {
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
      groupId: readString(r, "groupId", COMPACT, decodeCachedText),
      groupState: readString(r, "groupState", COMPACT, decodeCachedText),
      groupEpoch: readInt32(r, "groupEpoch"),
      assignmentEpoch: readInt32(r, "assignmentEpoch"),
      assignorName: readString(r, "assignorName", COMPACT, decodeCachedText),
      members: readConsumerGroupDescribeResponseMemberList(
        r,
        readCount(r, "members", COMPACT, version >= 1 ? 17 : 16),
        version,
      ),
      authorizedOperations: readInt32(r, "authorizedOperations"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readConsumerGroupDescribeResponse(
  r: Reader,
  version: number,
): ConsumerGroupDescribeResponse {
  const m: ConsumerGroupDescribeResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    groups: readConsumerGroupDescribeResponseDescribedGroupList(
      r,
      readCount(r, "groups", COMPACT, 20),
      version,
    ),
  };
  readTags(r, m);
  return m;
}

function writeConsumerGroupDescribeResponseTopicPartitionsList(
  w: Writer,
  list: readonly ConsumerGroupDescribeResponseTopicPartitionsInit[] | null,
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

function writeConsumerGroupDescribeResponseAssignment(
  w: Writer,
  key: Key,
  m: ConsumerGroupDescribeResponseAssignmentInit,
): void {
  w.enterStruct(key, m);
  const { topicPartitions, unknownTaggedFields } = m;
  writeConsumerGroupDescribeResponseTopicPartitionsList(
    w,
    topicPartitions,
    writeCount(w, "topicPartitions", topicPartitions, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeConsumerGroupDescribeResponseMemberList(
  w: Writer,
  list: readonly ConsumerGroupDescribeResponseMemberInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      memberId,
      instanceId = null,
      rackId = null,
      memberEpoch,
      clientId,
      clientHost,
      subscribedTopicNames,
      subscribedTopicRegex = null,
      assignment,
      targetAssignment,
      memberType = -1,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.InstanceId !== undefined || raw.instance_id !== undefined) {
      checkSpelling(w, m, "instanceId");
    }
    if (raw.RackId !== undefined || raw.rack_id !== undefined) checkSpelling(w, m, "rackId");
    if (raw.SubscribedTopicRegex !== undefined || raw.subscribed_topic_regex !== undefined) {
      checkSpelling(w, m, "subscribedTopicRegex");
    }
    if (raw.MemberType !== undefined || raw.member_type !== undefined) {
      checkSpelling(w, m, "memberType");
    }
    writeString(w, "memberId", memberId, COMPACT);
    writeNullableString(w, "instanceId", instanceId, COMPACT);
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
    writeNullableString(w, "subscribedTopicRegex", subscribedTopicRegex, COMPACT);
    writeConsumerGroupDescribeResponseAssignment(w, "assignment", assignment);
    writeConsumerGroupDescribeResponseAssignment(w, "targetAssignment", targetAssignment);
    if (version >= 1) writeInt8(w, "memberType", memberType);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeConsumerGroupDescribeResponseDescribedGroupList(
  w: Writer,
  list: readonly ConsumerGroupDescribeResponseDescribedGroupInit[] | null,
  n: number,
  version: number,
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
    writeConsumerGroupDescribeResponseMemberList(
      w,
      members,
      writeCount(w, "members", members, COMPACT),
      version,
    );
    writeInt32(w, "authorizedOperations", authorizedOperations);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeConsumerGroupDescribeResponse(
  w: Writer,
  m: ConsumerGroupDescribeResponseInit,
  version: number,
): void {
  const { throttleTimeMs = 0, groups, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeConsumerGroupDescribeResponseDescribedGroupList(
    w,
    groups,
    writeCount(w, "groups", groups, COMPACT),
    version,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The ConsumerGroupDescribe API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to a group coordinator to get the state, members and assignments of
 * groups that use the consumer rebalance protocol (KIP-848). For classic groups, use
 * DescribeGroups. It requires `DESCRIBE` on each group.
 *
 * Returns the state, epochs and members of each consumer group. GROUP_ID_NOT_FOUND (69) means
 * that the group does not exist or has another type, so the Java admin client then tries
 * DescribeGroups. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the
 * coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * See {@linkcode ConsumerGroupDescribeRequest} and {@linkcode ConsumerGroupDescribeResponse} for the fields.
 */
export const ConsumerGroupDescribe: Api<
  ConsumerGroupDescribeRequestInit,
  ConsumerGroupDescribeResponse
> = {
  name: "ConsumerGroupDescribe",
  key: 69,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    groupIds: true,
    includeAuthorizedOperations: true,
  },
  encodeRequest: encodeConsumerGroupDescribeRequest,
  decodeResponse: decodeConsumerGroupDescribeResponse,
  requestWriter: [encodeConsumerGroupDescribeRequest, 0, 1, writeConsumerGroupDescribeRequest],
  responseReader: [decodeConsumerGroupDescribeResponse, 0, 1, readConsumerGroupDescribeResponse],
};

/** The ConsumerGroupDescribe API for servers: decodes requests and encodes responses. */
export const ConsumerGroupDescribeServer: ServerApi<
  ConsumerGroupDescribeRequest,
  ConsumerGroupDescribeResponseInit
> = {
  name: "ConsumerGroupDescribe",
  key: 69,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeConsumerGroupDescribeRequest,
  encodeResponse: encodeConsumerGroupDescribeResponse,
  responseWriter: [encodeConsumerGroupDescribeResponse, 0, 1, writeConsumerGroupDescribeResponse],
  requestReader: [decodeConsumerGroupDescribeRequest, 0, 1, readConsumerGroupDescribeRequest],
};

/** Describes ConsumerGroupDescribeRequest for `formatJson` and `parseJson`. */
export const consumerGroupDescribeRequestShape: Shape<ConsumerGroupDescribeRequest> = {
  name: "ConsumerGroupDescribeRequest",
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

const consumerGroupDescribeResponseTopicPartitionsShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const consumerGroupDescribeResponseAssignmentShape: StructShape = {
  fields: [
    {
      name: "topicPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: consumerGroupDescribeResponseTopicPartitionsShape,
    },
  ],
};

const consumerGroupDescribeResponseMemberShape: StructShape = {
  fields: [
    { name: "memberId", type: "string", versions: [0, 32767] },
    {
      name: "instanceId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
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
      name: "subscribedTopicRegex",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    {
      name: "assignment",
      type: "struct",
      versions: [0, 32767],
      struct: consumerGroupDescribeResponseAssignmentShape,
    },
    {
      name: "targetAssignment",
      type: "struct",
      versions: [0, 32767],
      struct: consumerGroupDescribeResponseAssignmentShape,
    },
    { name: "memberType", type: "int8", versions: [1, 32767], default: -1, ignorable: true },
  ],
};

const consumerGroupDescribeResponseDescribedGroupShape: StructShape = {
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
      struct: consumerGroupDescribeResponseMemberShape,
    },
    { name: "authorizedOperations", type: "int32", versions: [0, 32767], default: -2147483648 },
  ],
};

/** Describes ConsumerGroupDescribeResponse for `formatJson` and `parseJson`. */
export const consumerGroupDescribeResponseShape: Shape<ConsumerGroupDescribeResponse> = {
  name: "ConsumerGroupDescribeResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "groups",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: consumerGroupDescribeResponseDescribedGroupShape,
    },
  ],
};
