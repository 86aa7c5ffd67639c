// Generated from schemas/clients/ConsumerGroupHeartbeat{Request,Response}.json. Do not edit.

/**
 * The ConsumerGroupHeartbeat API (key 68), versions 0-1.
 *
 * A consumer sends this to its group coordinator to join a group, stay in it, acknowledge its
 * assignment and leave. It is the core of the consumer rebalance protocol (KIP-848,
 * `group.protocol=consumer`), in which the coordinator computes assignments, and replaces
 * JoinGroup, SyncGroup, Heartbeat and LeaveGroup. Most fields can be omitted while they are
 * unchanged, but send them all when joining and after an error.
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
  putInt16,
  putInt32,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readList,
  readNullableCount,
  readNullableString,
  readPresence,
  readString,
  readTags,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeInt32s,
  writeList,
  writeNullableCount,
  writeNullableString,
  writePresence,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a ConsumerGroupHeartbeatRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupHeartbeatRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupHeartbeatRequest {
  return runDecode(
    "ConsumerGroupHeartbeatRequest",
    0,
    1,
    readConsumerGroupHeartbeatRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupHeartbeatRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupHeartbeatRequest(
  message: ConsumerGroupHeartbeatRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupHeartbeatRequest",
    0,
    1,
    writeConsumerGroupHeartbeatRequest,
    message,
    version,
  );
}

/** The codec of ConsumerGroupHeartbeatRequest, for registries and tracing. */
export const ConsumerGroupHeartbeatRequestCodec: MessageCodec<
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatRequestInit
> = {
  name: "ConsumerGroupHeartbeatRequest",
  type: "request",
  module: "clients",
  apiKey: 68,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeConsumerGroupHeartbeatRequest,
  encode: encodeConsumerGroupHeartbeatRequest,
};

/** A struct in ConsumerGroupHeartbeatRequest, versions 0-1. */
export interface ConsumerGroupHeartbeatRequestTopicPartitions {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
   * The numbers of this topic's partitions that the member owns, including any that it has not
   * finished revoking.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json TopicPartitions.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupHeartbeatRequestTopicPartitions. Omitted fields get their default value.
 */
export interface ConsumerGroupHeartbeatRequestTopicPartitionsInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ConsumerGroupHeartbeatRequestTopicPartitions.topicId}.
   */
  topicId: string;
  /**
   * The numbers of this topic's partitions that the member owns, including any that it has not
   * finished revoking.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ConsumerGroupHeartbeatRequestTopicPartitions.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A consumer sends this to its group coordinator to join a group, stay in it, acknowledge its
 * assignment and leave. It is the core of the consumer rebalance protocol (KIP-848,
 * `group.protocol=consumer`), in which the coordinator computes assignments, and replaces
 * JoinGroup, SyncGroup, Heartbeat and LeaveGroup. Most fields can be omitted while they are
 * unchanged, but send them all when joining and after an error.
 *
 * A request with API key 68. Versions: 0-1. Flexible versions: 0+.
 */
export interface ConsumerGroupHeartbeatRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json GroupId
   */
  groupId: string;
  /**
   * Identifies the member for the life of its process. From version 1, the consumer generates it,
   * normally as a UUID (KIP-1082). In version 0, it can join with an empty ID and receive one from
   * the coordinator.
   *
   * Type string, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json MemberId
   */
  memberId: string;
  /**
   * The epoch from the last response, or a `MemberEpoch` constant: `JOIN_GROUP` (0), `LEAVE_GROUP`
   * (-1), or `LEAVE_GROUP_STATIC` (-2) for a static member that will return and keeps its
   * partitions until its session expires.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * The `group.instance.id` config of a static member (KIP-345), or null for a dynamic member. It
   * is required with member epoch -2. Joining with an ID whose holder has not left fails with
   * UNRELEASED_INSTANCE_ID (111).
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json InstanceId
   */
  instanceId: string | null;
  /**
   * The consumer's `client.rack` config, for custom assignors; Kafka's own ignore it. Null means
   * that there is none or keeps the last value. An empty string is rejected.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json RackId
   */
  rackId: string | null;
  /**
   * How long the coordinator waits for the member to revoke partitions before it removes the
   * member, in milliseconds, from `max.poll.interval.ms`. It is required when joining. Afterwards,
   * -1 keeps the last value.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json RebalanceTimeoutMs
   */
  rebalanceTimeoutMs: number;
  /**
   * The complete list of topics that the member subscribes to by name, or null to keep the last
   * list. When joining, this or `subscribedTopicRegex` must not be null.
   *
   * Type []string, versions 0+, nullable in 0+, default null, entity type topicName.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json SubscribedTopicNames
   */
  subscribedTopicNames: readonly string[] | null;
  /**
   * A pattern in RE2/J syntax that the coordinator matches against the topics that the client may
   * describe. Null keeps the last pattern, and an empty string removes it. A malformed one fails
   * with INVALID_REGULAR_EXPRESSION (128).
   *
   * Type string, versions 1+, nullable in 1+, default null.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json SubscribedTopicRegex
   */
  subscribedTopicRegex: string | null;
  /**
   * The assignor that the member prefers, such as `uniform` or `range`, from
   * `group.remote.assignor`. Null states no preference or keeps the last one. A name that is not in
   * `group.consumer.assignors` fails with UNSUPPORTED_ASSIGNOR (112).
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json ServerAssignor
   */
  serverAssignor: string | null;
  /**
   * All partitions that the member owns now, or null if they are unchanged. Leaving out a partition
   * confirms that it was revoked, so that another member can receive it. It must be empty, not
   * null, when joining.
   *
   * Type []TopicPartitions, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json TopicPartitions
   */
  topicPartitions: readonly ConsumerGroupHeartbeatRequestTopicPartitions[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A consumer sends this to its group coordinator to join a group, stay in it, acknowledge its
 * assignment and leave. It is the core of the consumer rebalance protocol (KIP-848,
 * `group.protocol=consumer`), in which the coordinator computes assignments, and replaces
 * JoinGroup, SyncGroup, Heartbeat and LeaveGroup. Most fields can be omitted while they are
 * unchanged, but send them all when joining and after an error.
 *
 * The input for encoding ConsumerGroupHeartbeatRequest. Omitted fields get their default value.
 */
export interface ConsumerGroupHeartbeatRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode ConsumerGroupHeartbeatRequest.groupId}.
   */
  groupId: string;
  /**
   * Identifies the member for the life of its process. From version 1, the consumer generates it,
   * normally as a UUID (KIP-1082). In version 0, it can join with an empty ID and receive one from
   * the coordinator.
   *
   * Type string, versions 0+.
   * See {@linkcode ConsumerGroupHeartbeatRequest.memberId}.
   */
  memberId: string;
  /**
   * The epoch from the last response, or a `MemberEpoch` constant: `JOIN_GROUP` (0), `LEAVE_GROUP`
   * (-1), or `LEAVE_GROUP_STATIC` (-2) for a static member that will return and keeps its
   * partitions until its session expires.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupHeartbeatRequest.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * The `group.instance.id` config of a static member (KIP-345), or null for a dynamic member. It
   * is required with member epoch -2. Joining with an ID whose holder has not left fails with
   * UNRELEASED_INSTANCE_ID (111).
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerGroupHeartbeatRequest.instanceId}.
   */
  instanceId?: string | null | undefined;
  /**
   * The consumer's `client.rack` config, for custom assignors; Kafka's own ignore it. Null means
   * that there is none or keeps the last value. An empty string is rejected.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerGroupHeartbeatRequest.rackId}.
   */
  rackId?: string | null | undefined;
  /**
   * How long the coordinator waits for the member to revoke partitions before it removes the
   * member, in milliseconds, from `max.poll.interval.ms`. It is required when joining. Afterwards,
   * -1 keeps the last value.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode ConsumerGroupHeartbeatRequest.rebalanceTimeoutMs}.
   */
  rebalanceTimeoutMs?: number | undefined;
  /**
   * The complete list of topics that the member subscribes to by name, or null to keep the last
   * list. When joining, this or `subscribedTopicRegex` must not be null.
   *
   * Type []string, versions 0+, nullable in 0+, default null, entity type topicName.
   * See {@linkcode ConsumerGroupHeartbeatRequest.subscribedTopicNames}.
   */
  subscribedTopicNames?: readonly string[] | null | undefined;
  /**
   * A pattern in RE2/J syntax that the coordinator matches against the topics that the client may
   * describe. Null keeps the last pattern, and an empty string removes it. A malformed one fails
   * with INVALID_REGULAR_EXPRESSION (128).
   *
   * Type string, versions 1+, nullable in 1+, default null.
   * See {@linkcode ConsumerGroupHeartbeatRequest.subscribedTopicRegex}.
   */
  subscribedTopicRegex?: string | null | undefined;
  /**
   * The assignor that the member prefers, such as `uniform` or `range`, from
   * `group.remote.assignor`. Null states no preference or keeps the last one. A name that is not in
   * `group.consumer.assignors` fails with UNSUPPORTED_ASSIGNOR (112).
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerGroupHeartbeatRequest.serverAssignor}.
   */
  serverAssignor?: string | null | undefined;
  /**
   * All partitions that the member owns now, or null if they are unchanged. Leaving out a partition
   * confirms that it was revoked, so that another member can receive it. It must be empty, not
   * null, when joining.
   *
   * Type []TopicPartitions, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerGroupHeartbeatRequest.topicPartitions}.
   */
  topicPartitions?: readonly ConsumerGroupHeartbeatRequestTopicPartitionsInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readConsumerGroupHeartbeatRequestTopicPartitionsList(
  r: Reader,
  n: number,
): readonly ConsumerGroupHeartbeatRequestTopicPartitions[] {
  const list = allocateList<ConsumerGroupHeartbeatRequestTopicPartitions>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerGroupHeartbeatRequestTopicPartitions = {
      topicId: readUuid(r, "topicId"),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readConsumerGroupHeartbeatRequest(
  r: Reader,
  version: number,
): ConsumerGroupHeartbeatRequest {
  const m: ConsumerGroupHeartbeatRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    memberId: readString(r, "memberId", COMPACT),
    memberEpoch: readInt32(r, "memberEpoch"),
    instanceId: readNullableString(r, "instanceId", COMPACT),
    rackId: readNullableString(r, "rackId", COMPACT, decodeCachedText),
    rebalanceTimeoutMs: readInt32(r, "rebalanceTimeoutMs"),
    subscribedTopicNames: readList(
      r,
      readNullableCount(r, "subscribedTopicNames", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
    subscribedTopicRegex: version >= 1 ? readNullableString(r, "subscribedTopicRegex", COMPACT)
      : null,
    serverAssignor: readNullableString(r, "serverAssignor", COMPACT, decodeCachedText),
    topicPartitions: readConsumerGroupHeartbeatRequestTopicPartitionsList(
      r,
      readNullableCount(r, "topicPartitions", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeConsumerGroupHeartbeatRequestTopicPartitionsList(
  w: Writer,
  list: readonly ConsumerGroupHeartbeatRequestTopicPartitionsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeConsumerGroupHeartbeatRequest(
  w: Writer,
  m: ConsumerGroupHeartbeatRequestInit,
  version: number,
): void {
  const {
    groupId,
    memberId,
    memberEpoch,
    instanceId = null,
    rackId = null,
    rebalanceTimeoutMs = -1,
    subscribedTopicNames = null,
    subscribedTopicRegex = null,
    serverAssignor = null,
    topicPartitions = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.InstanceId !== undefined || raw.instance_id !== undefined) {
    checkSpelling(w, m, "instanceId");
  }
  if (raw.RackId !== undefined || raw.rack_id !== undefined) checkSpelling(w, m, "rackId");
  if (raw.RebalanceTimeoutMs !== undefined || raw.rebalance_timeout_ms !== undefined) {
    checkSpelling(w, m, "rebalanceTimeoutMs");
  }
  if (raw.SubscribedTopicNames !== undefined || raw.subscribed_topic_names !== undefined) {
    checkSpelling(w, m, "subscribedTopicNames");
  }
  if (raw.SubscribedTopicRegex !== undefined || raw.subscribed_topic_regex !== undefined) {
    checkSpelling(w, m, "subscribedTopicRegex");
  }
  if (raw.ServerAssignor !== undefined || raw.server_assignor !== undefined) {
    checkSpelling(w, m, "serverAssignor");
  }
  if (raw.TopicPartitions !== undefined || raw.topic_partitions !== undefined) {
    checkSpelling(w, m, "topicPartitions");
  }
  writeString(w, "groupId", groupId, COMPACT);
  writeString(w, "memberId", memberId, COMPACT);
  writeInt32(w, "memberEpoch", memberEpoch);
  writeNullableString(w, "instanceId", instanceId, COMPACT);
  writeNullableString(w, "rackId", rackId, COMPACT);
  writeInt32(w, "rebalanceTimeoutMs", rebalanceTimeoutMs);
  writeList(
    w,
    subscribedTopicNames,
    writeNullableCount(w, "subscribedTopicNames", subscribedTopicNames, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  if (version >= 1) writeNullableString(w, "subscribedTopicRegex", subscribedTopicRegex, COMPACT);
  else requireDefault(w, "subscribedTopicRegex", subscribedTopicRegex === null, "1+");
  writeNullableString(w, "serverAssignor", serverAssignor, COMPACT);
  writeConsumerGroupHeartbeatRequestTopicPartitionsList(
    w,
    topicPartitions,
    writeNullableCount(w, "topicPartitions", topicPartitions, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ConsumerGroupHeartbeatResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupHeartbeatResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupHeartbeatResponse {
  return runDecode(
    "ConsumerGroupHeartbeatResponse",
    0,
    1,
    readConsumerGroupHeartbeatResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupHeartbeatResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupHeartbeatResponse(
  message: ConsumerGroupHeartbeatResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupHeartbeatResponse",
    0,
    1,
    writeConsumerGroupHeartbeatResponse,
    message,
    version,
  );
}

/** The codec of ConsumerGroupHeartbeatResponse, for registries and tracing. */
export const ConsumerGroupHeartbeatResponseCodec: MessageCodec<
  ConsumerGroupHeartbeatResponse,
  ConsumerGroupHeartbeatResponseInit
> = {
  name: "ConsumerGroupHeartbeatResponse",
  type: "response",
  module: "clients",
  apiKey: 68,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeConsumerGroupHeartbeatResponse,
  encode: encodeConsumerGroupHeartbeatResponse,
};

/** A struct in ConsumerGroupHeartbeatResponse, versions 0-1. */
export interface ConsumerGroupHeartbeatResponseTopicPartitions {
  /**
   * The UUID of an assigned topic. The response has no topic names, so the consumer resolves the ID
   * with Metadata.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
   * The numbers of this topic's partitions that the member may consume, in no particular order.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json TopicPartitions.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupHeartbeatResponseTopicPartitions. Omitted fields get their default value.
 */
export interface ConsumerGroupHeartbeatResponseTopicPartitionsInit {
  /**
   * The UUID of an assigned topic. The response has no topic names, so the consumer resolves the ID
   * with Metadata.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ConsumerGroupHeartbeatResponseTopicPartitions.topicId}.
   */
  topicId: string;
  /**
   * The numbers of this topic's partitions that the member may consume, in no particular order.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ConsumerGroupHeartbeatResponseTopicPartitions.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ConsumerGroupHeartbeatResponse, versions 0-1. */
export interface ConsumerGroupHeartbeatResponseAssignment {
  /**
   * The complete assignment, not a difference, grouped by topic ID. A partition appears only after
   * its previous owner has released it. An empty list revokes everything.
   *
   * Type []TopicPartitions, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json Assignment.TopicPartitions
   */
  topicPartitions: readonly ConsumerGroupHeartbeatResponseTopicPartitions[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupHeartbeatResponseAssignment. Omitted fields get their default value.
 */
export interface ConsumerGroupHeartbeatResponseAssignmentInit {
  /**
   * The complete assignment, not a difference, grouped by topic ID. A partition appears only after
   * its previous owner has released it. An empty list revokes everything.
   *
   * Type []TopicPartitions, versions 0+.
   * See {@linkcode ConsumerGroupHeartbeatResponseAssignment.topicPartitions}.
   */
  topicPartitions: readonly ConsumerGroupHeartbeatResponseTopicPartitionsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the member's epoch, the heartbeat interval and, when needed, its assignment. After
 * FENCED_MEMBER_EPOCH (110) or UNKNOWN_MEMBER_ID (25), the consumer abandons its partitions and
 * rejoins with epoch 0. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the
 * coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * A response with API key 68. Versions: 0-1. Flexible versions: 0+.
 */
export interface ConsumerGroupHeartbeatResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the heartbeat was accepted. Fatal errors include GROUP_AUTHORIZATION_FAILED (30),
   * GROUP_MAX_SIZE_REACHED (81), FENCED_INSTANCE_ID (82), UNRELEASED_INSTANCE_ID (111) and
   * UNSUPPORTED_ASSIGNOR (112). After TOPIC_AUTHORIZATION_FAILED (29), the member can continue once
   * it has the permission.
   *
   * Type int16, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The ID to use in later requests: the one that was sent, or a new one if a version 0 member
   * joined without an ID. It is null after an error.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json MemberId
   */
  memberId: string | null;
  /**
   * The epoch that the member must send in its next heartbeat and in OffsetCommit. It increases as
   * the member moves to newer assignments, and is -1 or -2 after the member leaves.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * How long to wait before the next heartbeat, in milliseconds. It comes from the group's
   * `consumer.heartbeat.interval.ms` config, or else the broker's
   * `group.consumer.heartbeat.interval.ms`.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json HeartbeatIntervalMs
   */
  heartbeatIntervalMs: number;
  /**
   * The partitions that the member should own now, or null if they are unchanged. The member
   * revokes the others, starts on the new ones, and confirms with `topicPartitions` in a heartbeat.
   *
   * Type Assignment, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json Assignment
   */
  assignment: ConsumerGroupHeartbeatResponseAssignment | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the member's epoch, the heartbeat interval and, when needed, its assignment. After
 * FENCED_MEMBER_EPOCH (110) or UNKNOWN_MEMBER_ID (25), the consumer abandons its partitions and
 * rejoins with epoch 0. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the
 * coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * The input for encoding ConsumerGroupHeartbeatResponse. Omitted fields get their default value.
 */
export interface ConsumerGroupHeartbeatResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupHeartbeatResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the heartbeat was accepted. Fatal errors include GROUP_AUTHORIZATION_FAILED (30),
   * GROUP_MAX_SIZE_REACHED (81), FENCED_INSTANCE_ID (82), UNRELEASED_INSTANCE_ID (111) and
   * UNSUPPORTED_ASSIGNOR (112). After TOPIC_AUTHORIZATION_FAILED (29), the member can continue once
   * it has the permission.
   *
   * Type int16, versions 0+.
   * See {@linkcode ConsumerGroupHeartbeatResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerGroupHeartbeatResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The ID to use in later requests: the one that was sent, or a new one if a version 0 member
   * joined without an ID. It is null after an error.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerGroupHeartbeatResponse.memberId}.
   */
  memberId?: string | null | undefined;
  /**
   * The epoch that the member must send in its next heartbeat and in OffsetCommit. It increases as
   * the member moves to newer assignments, and is -1 or -2 after the member leaves.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupHeartbeatResponse.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * How long to wait before the next heartbeat, in milliseconds. It comes from the group's
   * `consumer.heartbeat.interval.ms` config, or else the broker's
   * `group.consumer.heartbeat.interval.ms`.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupHeartbeatResponse.heartbeatIntervalMs}.
   */
  heartbeatIntervalMs: number;
  /**
   * The partitions that the member should own now, or null if they are unchanged. The member
   * revokes the others, starts on the new ones, and confirms with `topicPartitions` in a heartbeat.
   *
   * Type Assignment, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerGroupHeartbeatResponse.assignment}.
   */
  assignment?: ConsumerGroupHeartbeatResponseAssignmentInit | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readConsumerGroupHeartbeatResponseTopicPartitionsList(
  r: Reader,
  n: number,
): readonly ConsumerGroupHeartbeatResponseTopicPartitions[] {
  const list = allocateList<ConsumerGroupHeartbeatResponseTopicPartitions>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerGroupHeartbeatResponseTopicPartitions = {
      topicId: readUuid(r, "topicId"),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readConsumerGroupHeartbeatResponseAssignment(
  r: Reader,
  key: Key,
): ConsumerGroupHeartbeatResponseAssignment {
  r.down(key);
  const m: ConsumerGroupHeartbeatResponseAssignment = {
    topicPartitions: readConsumerGroupHeartbeatResponseTopicPartitionsList(
      r,
      readCount(r, "topicPartitions", COMPACT, 18),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readConsumerGroupHeartbeatResponse(r: Reader): ConsumerGroupHeartbeatResponse {
  const m: ConsumerGroupHeartbeatResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    memberId: readNullableString(r, "memberId", COMPACT),
    memberEpoch: readInt32(r, "memberEpoch"),
    heartbeatIntervalMs: readInt32(r, "heartbeatIntervalMs"),
    assignment: readPresence(
      r,
      "assignment",
    ) ? readConsumerGroupHeartbeatResponseAssignment(r, "assignment")
      : null,
  };
  readTags(r, m);
  return m;
}

function writeConsumerGroupHeartbeatResponseTopicPartitionsList(
  w: Writer,
  list: readonly ConsumerGroupHeartbeatResponseTopicPartitionsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeConsumerGroupHeartbeatResponseAssignment(
  w: Writer,
  key: Key,
  m: ConsumerGroupHeartbeatResponseAssignmentInit,
): void {
  w.enterStruct(key, m);
  const { topicPartitions, unknownTaggedFields } = m;
  writeConsumerGroupHeartbeatResponseTopicPartitionsList(
    w,
    topicPartitions,
    writeCount(w, "topicPartitions", topicPartitions, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeConsumerGroupHeartbeatResponse(
  w: Writer,
  m: ConsumerGroupHeartbeatResponseInit,
): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    errorMessage = null,
    memberId = null,
    memberEpoch,
    heartbeatIntervalMs,
    assignment = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  if (raw.MemberId !== undefined || raw.member_id !== undefined) checkSpelling(w, m, "memberId");
  if (raw.Assignment !== undefined) checkSpelling(w, m, "assignment");
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeNullableString(w, "memberId", memberId, COMPACT);
  p = w.reserve(8);
  p = putInt32(w, p, "memberEpoch", memberEpoch);
  putInt32(w, p, "heartbeatIntervalMs", heartbeatIntervalMs);
  if (writePresence(w, assignment)) {
    writeConsumerGroupHeartbeatResponseAssignment(w, "assignment", assignment);
  }
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The ConsumerGroupHeartbeat API for clients: encodes requests and decodes responses.
 *
 * A consumer sends this to its group coordinator to join a group, stay in it, acknowledge its
 * assignment and leave. It is the core of the consumer rebalance protocol (KIP-848,
 * `group.protocol=consumer`), in which the coordinator computes assignments, and replaces
 * JoinGroup, SyncGroup, Heartbeat and LeaveGroup. Most fields can be omitted while they are
 * unchanged, but send them all when joining and after an error.
 *
 * Returns the member's epoch, the heartbeat interval and, when needed, its assignment. After
 * FENCED_MEMBER_EPOCH (110) or UNKNOWN_MEMBER_ID (25), the consumer abandons its partitions and
 * rejoins with epoch 0. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the
 * coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * See {@linkcode ConsumerGroupHeartbeatRequest} and {@linkcode ConsumerGroupHeartbeatResponse} for the fields.
 */
export const ConsumerGroupHeartbeat: Api<
  ConsumerGroupHeartbeatRequestInit,
  ConsumerGroupHeartbeatResponse
> = {
  name: "ConsumerGroupHeartbeat",
  key: 68,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    groupId: true,
    memberId: true,
    memberEpoch: true,
    instanceId: true,
    rackId: true,
    rebalanceTimeoutMs: true,
    subscribedTopicNames: true,
    subscribedTopicRegex: true,
    serverAssignor: true,
    topicPartitions: [{
      topicId: true,
      partitions: true,
    }],
  },
  encodeRequest: encodeConsumerGroupHeartbeatRequest,
  decodeResponse: decodeConsumerGroupHeartbeatResponse,
  requestWriter: [encodeConsumerGroupHeartbeatRequest, 0, 1, writeConsumerGroupHeartbeatRequest],
  responseReader: [decodeConsumerGroupHeartbeatResponse, 0, 1, readConsumerGroupHeartbeatResponse],
};

/** The ConsumerGroupHeartbeat API for servers: decodes requests and encodes responses. */
export const ConsumerGroupHeartbeatServer: ServerApi<
  ConsumerGroupHeartbeatRequest,
  ConsumerGroupHeartbeatResponseInit
> = {
  name: "ConsumerGroupHeartbeat",
  key: 68,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeConsumerGroupHeartbeatRequest,
  encodeResponse: encodeConsumerGroupHeartbeatResponse,
  responseWriter: [encodeConsumerGroupHeartbeatResponse, 0, 1, writeConsumerGroupHeartbeatResponse],
  requestReader: [decodeConsumerGroupHeartbeatRequest, 0, 1, readConsumerGroupHeartbeatRequest],
};

const consumerGroupHeartbeatRequestTopicPartitionsShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

/** Describes ConsumerGroupHeartbeatRequest for `formatJson` and `parseJson`. */
export const consumerGroupHeartbeatRequestShape: Shape<ConsumerGroupHeartbeatRequest> = {
  name: "ConsumerGroupHeartbeatRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    { name: "memberId", type: "string", versions: [0, 32767], required: true },
    { name: "memberEpoch", type: "int32", versions: [0, 32767], required: true },
    {
      name: "instanceId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "rackId", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
    { name: "rebalanceTimeoutMs", type: "int32", versions: [0, 32767], default: -1 },
    {
      name: "subscribedTopicNames",
      type: "string",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      entityType: "topicName",
    },
    {
      name: "subscribedTopicRegex",
      type: "string",
      versions: [1, 32767],
      nullable: [1, 32767],
      default: null,
    },
    {
      name: "serverAssignor",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    {
      name: "topicPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: consumerGroupHeartbeatRequestTopicPartitionsShape,
    },
  ],
};

const consumerGroupHeartbeatResponseTopicPartitionsShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const consumerGroupHeartbeatResponseAssignmentShape: StructShape = {
  fields: [
    {
      name: "topicPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: consumerGroupHeartbeatResponseTopicPartitionsShape,
    },
  ],
};

/** Describes ConsumerGroupHeartbeatResponse for `formatJson` and `parseJson`. */
export const consumerGroupHeartbeatResponseShape: Shape<ConsumerGroupHeartbeatResponse> = {
  name: "ConsumerGroupHeartbeatResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "memberId", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
    { name: "memberEpoch", type: "int32", versions: [0, 32767] },
    { name: "heartbeatIntervalMs", type: "int32", versions: [0, 32767] },
    {
      name: "assignment",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: consumerGroupHeartbeatResponseAssignmentShape,
    },
  ],
};
