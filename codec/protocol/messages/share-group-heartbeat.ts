// Generated from schemas/clients/ShareGroupHeartbeat{Request,Response}.json. Do not edit.

/**
 * The ShareGroupHeartbeat API (key 76), versions 0-1.
 *
 * A share consumer sends this to its group coordinator to join a share group, stay in it, receive
 * its assignment and leave (KIP-932). Several members can be assigned the same partition, so
 * there is no revocation to confirm. Version 0 was early access in Kafka 4.0, and later brokers
 * do not support it.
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
 * Decodes a ShareGroupHeartbeatRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupHeartbeatRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupHeartbeatRequest {
  return runDecode(
    "ShareGroupHeartbeatRequest",
    0,
    1,
    readShareGroupHeartbeatRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupHeartbeatRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupHeartbeatRequest(
  message: ShareGroupHeartbeatRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupHeartbeatRequest",
    0,
    1,
    writeShareGroupHeartbeatRequest,
    message,
    version,
  );
}

/** The codec of ShareGroupHeartbeatRequest, for registries and tracing. */
export const ShareGroupHeartbeatRequestCodec: MessageCodec<
  ShareGroupHeartbeatRequest,
  ShareGroupHeartbeatRequestInit
> = {
  name: "ShareGroupHeartbeatRequest",
  type: "request",
  module: "clients",
  apiKey: 76,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeShareGroupHeartbeatRequest,
  encode: encodeShareGroupHeartbeatRequest,
};

/**
 * A share consumer sends this to its group coordinator to join a share group, stay in it, receive
 * its assignment and leave (KIP-932). Several members can be assigned the same partition, so
 * there is no revocation to confirm. Version 0 was early access in Kafka 4.0, and later brokers
 * do not support it.
 *
 * A request with API key 76. Versions: 0-1. Flexible versions: 0+.
 */
export interface ShareGroupHeartbeatRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from ShareGroupHeartbeatRequest.json GroupId
   */
  groupId: string;
  /**
   * An ID that the consumer generates, normally a UUID, and keeps for the life of its process. It
   * must not be empty, and is also sent in ShareFetch and ShareAcknowledge.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupHeartbeatRequest.json MemberId
   */
  memberId: string;
  /**
   * The epoch from the last response, or a `MemberEpoch` constant: `JOIN_GROUP` (0) or
   * `LEAVE_GROUP` (-1). Share groups have no static members, so -2 is invalid.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupHeartbeatRequest.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * The consumer's `client.rack` config, which is made available to the assignor. Null means that
   * there is none or keeps the last value. An empty string is rejected.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareGroupHeartbeatRequest.json RackId
   */
  rackId: string | null;
  /**
   * The complete list of topics that the member subscribes to, or null to keep the last list. When
   * joining, it must have at least one topic.
   *
   * Type []string, versions 0+, nullable in 0+, default null, entity type topicName.
   *
   * @generated from ShareGroupHeartbeatRequest.json SubscribedTopicNames
   */
  subscribedTopicNames: readonly string[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A share consumer sends this to its group coordinator to join a share group, stay in it, receive
 * its assignment and leave (KIP-932). Several members can be assigned the same partition, so
 * there is no revocation to confirm. Version 0 was early access in Kafka 4.0, and later brokers
 * do not support it.
 *
 * The input for encoding ShareGroupHeartbeatRequest. Omitted fields get their default value.
 */
export interface ShareGroupHeartbeatRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode ShareGroupHeartbeatRequest.groupId}.
   */
  groupId: string;
  /**
   * An ID that the consumer generates, normally a UUID, and keeps for the life of its process. It
   * must not be empty, and is also sent in ShareFetch and ShareAcknowledge.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupHeartbeatRequest.memberId}.
   */
  memberId: string;
  /**
   * The epoch from the last response, or a `MemberEpoch` constant: `JOIN_GROUP` (0) or
   * `LEAVE_GROUP` (-1). Share groups have no static members, so -2 is invalid.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareGroupHeartbeatRequest.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * The consumer's `client.rack` config, which is made available to the assignor. Null means that
   * there is none or keeps the last value. An empty string is rejected.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareGroupHeartbeatRequest.rackId}.
   */
  rackId?: string | null | undefined;
  /**
   * The complete list of topics that the member subscribes to, or null to keep the last list. When
   * joining, it must have at least one topic.
   *
   * Type []string, versions 0+, nullable in 0+, default null, entity type topicName.
   * See {@linkcode ShareGroupHeartbeatRequest.subscribedTopicNames}.
   */
  subscribedTopicNames?: readonly string[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupHeartbeatRequest(r: Reader): ShareGroupHeartbeatRequest {
  const m: ShareGroupHeartbeatRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    memberId: readString(r, "memberId", COMPACT),
    memberEpoch: readInt32(r, "memberEpoch"),
    rackId: readNullableString(r, "rackId", COMPACT, decodeCachedText),
    subscribedTopicNames: readList(
      r,
      readNullableCount(r, "subscribedTopicNames", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareGroupHeartbeatRequest(w: Writer, m: ShareGroupHeartbeatRequestInit): void {
  const {
    groupId,
    memberId,
    memberEpoch,
    rackId = null,
    subscribedTopicNames = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.RackId !== undefined || raw.rack_id !== undefined) checkSpelling(w, m, "rackId");
  if (raw.SubscribedTopicNames !== undefined || raw.subscribed_topic_names !== undefined) {
    checkSpelling(w, m, "subscribedTopicNames");
  }
  writeString(w, "groupId", groupId, COMPACT);
  writeString(w, "memberId", memberId, COMPACT);
  writeInt32(w, "memberEpoch", memberEpoch);
  writeNullableString(w, "rackId", rackId, COMPACT);
  writeList(
    w,
    subscribedTopicNames,
    writeNullableCount(w, "subscribedTopicNames", subscribedTopicNames, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ShareGroupHeartbeatResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupHeartbeatResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupHeartbeatResponse {
  return runDecode(
    "ShareGroupHeartbeatResponse",
    0,
    1,
    readShareGroupHeartbeatResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupHeartbeatResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupHeartbeatResponse(
  message: ShareGroupHeartbeatResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupHeartbeatResponse",
    0,
    1,
    writeShareGroupHeartbeatResponse,
    message,
    version,
  );
}

/** The codec of ShareGroupHeartbeatResponse, for registries and tracing. */
export const ShareGroupHeartbeatResponseCodec: MessageCodec<
  ShareGroupHeartbeatResponse,
  ShareGroupHeartbeatResponseInit
> = {
  name: "ShareGroupHeartbeatResponse",
  type: "response",
  module: "clients",
  apiKey: 76,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeShareGroupHeartbeatResponse,
  encode: encodeShareGroupHeartbeatResponse,
};

/** A struct in ShareGroupHeartbeatResponse, versions 0-1. */
export interface ShareGroupHeartbeatResponseTopicPartitions {
  /**
   * The UUID of an assigned topic. The response has no topic names, so the consumer resolves the ID
   * with Metadata.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
   * The numbers of this topic's partitions from which the member may fetch, in no particular order.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json TopicPartitions.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupHeartbeatResponseTopicPartitions. Omitted fields get their default value.
 */
export interface ShareGroupHeartbeatResponseTopicPartitionsInit {
  /**
   * The UUID of an assigned topic. The response has no topic names, so the consumer resolves the ID
   * with Metadata.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareGroupHeartbeatResponseTopicPartitions.topicId}.
   */
  topicId: string;
  /**
   * The numbers of this topic's partitions from which the member may fetch, in no particular order.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ShareGroupHeartbeatResponseTopicPartitions.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareGroupHeartbeatResponse, versions 0-1. */
export interface ShareGroupHeartbeatResponseAssignment {
  /**
   * The complete assignment, not a difference, grouped by topic ID. A partition is assigned only
   * after its share state has been initialized, so the first assignment can be empty.
   *
   * Type []TopicPartitions, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json Assignment.TopicPartitions
   */
  topicPartitions: readonly ShareGroupHeartbeatResponseTopicPartitions[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupHeartbeatResponseAssignment. Omitted fields get their default value.
 */
export interface ShareGroupHeartbeatResponseAssignmentInit {
  /**
   * The complete assignment, not a difference, grouped by topic ID. A partition is assigned only
   * after its share state has been initialized, so the first assignment can be empty.
   *
   * Type []TopicPartitions, versions 0+.
   * See {@linkcode ShareGroupHeartbeatResponseAssignment.topicPartitions}.
   */
  topicPartitions: readonly ShareGroupHeartbeatResponseTopicPartitionsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the member's epoch, the heartbeat interval and, when needed, its assignment. After
 * FENCED_MEMBER_EPOCH (110) or UNKNOWN_MEMBER_ID (25), the consumer rejoins with epoch 0. After
 * NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * A response with API key 76. Versions: 0-1. Flexible versions: 0+.
 */
export interface ShareGroupHeartbeatResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the heartbeat was accepted. Besides coordinator and fencing errors, there are
   * GROUP_AUTHORIZATION_FAILED (30), GROUP_MAX_SIZE_REACHED (81), and GROUP_ID_NOT_FOUND (69) if
   * the ID belongs to another type of group.
   *
   * Type int16, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareGroupHeartbeatResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The ID that the member sent, repeated by the coordinator. It is null after an error.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareGroupHeartbeatResponse.json MemberId
   */
  memberId: string | null;
  /**
   * The epoch that the member must send in its next heartbeat. It increases as the member moves to
   * newer assignments. It is -1 after the member leaves.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * How long to wait before the next heartbeat, in milliseconds. It comes from the group's
   * `share.heartbeat.interval.ms` config, or else the broker's `group.share.heartbeat.interval.ms`.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json HeartbeatIntervalMs
   */
  heartbeatIntervalMs: number;
  /**
   * The partitions from which the member should fetch with ShareFetch, or null if they are
   * unchanged. Other members can be assigned the same partitions.
   *
   * Type Assignment, versions 0+, nullable in 0+, default null.
   *
   * @generated from ShareGroupHeartbeatResponse.json Assignment
   */
  assignment: ShareGroupHeartbeatResponseAssignment | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the member's epoch, the heartbeat interval and, when needed, its assignment. After
 * FENCED_MEMBER_EPOCH (110) or UNKNOWN_MEMBER_ID (25), the consumer rejoins with epoch 0. After
 * NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * The input for encoding ShareGroupHeartbeatResponse. Omitted fields get their default value.
 */
export interface ShareGroupHeartbeatResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareGroupHeartbeatResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the heartbeat was accepted. Besides coordinator and fencing errors, there are
   * GROUP_AUTHORIZATION_FAILED (30), GROUP_MAX_SIZE_REACHED (81), and GROUP_ID_NOT_FOUND (69) if
   * the ID belongs to another type of group.
   *
   * Type int16, versions 0+.
   * See {@linkcode ShareGroupHeartbeatResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareGroupHeartbeatResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The ID that the member sent, repeated by the coordinator. It is null after an error.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareGroupHeartbeatResponse.memberId}.
   */
  memberId?: string | null | undefined;
  /**
   * The epoch that the member must send in its next heartbeat. It increases as the member moves to
   * newer assignments. It is -1 after the member leaves.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareGroupHeartbeatResponse.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * How long to wait before the next heartbeat, in milliseconds. It comes from the group's
   * `share.heartbeat.interval.ms` config, or else the broker's `group.share.heartbeat.interval.ms`.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareGroupHeartbeatResponse.heartbeatIntervalMs}.
   */
  heartbeatIntervalMs: number;
  /**
   * The partitions from which the member should fetch with ShareFetch, or null if they are
   * unchanged. Other members can be assigned the same partitions.
   *
   * Type Assignment, versions 0+, nullable in 0+, default null.
   * See {@linkcode ShareGroupHeartbeatResponse.assignment}.
   */
  assignment?: ShareGroupHeartbeatResponseAssignmentInit | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupHeartbeatResponseTopicPartitionsList(
  r: Reader,
  n: number,
): readonly ShareGroupHeartbeatResponseTopicPartitions[] {
  const list = allocateList<ShareGroupHeartbeatResponseTopicPartitions>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareGroupHeartbeatResponseTopicPartitions = {
      topicId: readUuid(r, "topicId"),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareGroupHeartbeatResponseAssignment(
  r: Reader,
  key: Key,
): ShareGroupHeartbeatResponseAssignment {
  r.down(key);
  const m: ShareGroupHeartbeatResponseAssignment = {
    topicPartitions: readShareGroupHeartbeatResponseTopicPartitionsList(
      r,
      readCount(r, "topicPartitions", COMPACT, 18),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readShareGroupHeartbeatResponse(r: Reader): ShareGroupHeartbeatResponse {
  const m: ShareGroupHeartbeatResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    memberId: readNullableString(r, "memberId", COMPACT),
    memberEpoch: readInt32(r, "memberEpoch"),
    heartbeatIntervalMs: readInt32(r, "heartbeatIntervalMs"),
    assignment: readPresence(
      r,
      "assignment",
    ) ? readShareGroupHeartbeatResponseAssignment(r, "assignment")
      : null,
  };
  readTags(r, m);
  return m;
}

function writeShareGroupHeartbeatResponseTopicPartitionsList(
  w: Writer,
  list: readonly ShareGroupHeartbeatResponseTopicPartitionsInit[] | null,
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

function writeShareGroupHeartbeatResponseAssignment(
  w: Writer,
  key: Key,
  m: ShareGroupHeartbeatResponseAssignmentInit,
): void {
  w.enterStruct(key, m);
  const { topicPartitions, unknownTaggedFields } = m;
  writeShareGroupHeartbeatResponseTopicPartitionsList(
    w,
    topicPartitions,
    writeCount(w, "topicPartitions", topicPartitions, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeShareGroupHeartbeatResponse(w: Writer, m: ShareGroupHeartbeatResponseInit): void {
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
    writeShareGroupHeartbeatResponseAssignment(w, "assignment", assignment);
  }
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The ShareGroupHeartbeat API for clients: encodes requests and decodes responses.
 *
 * A share consumer sends this to its group coordinator to join a share group, stay in it, receive
 * its assignment and leave (KIP-932). Several members can be assigned the same partition, so
 * there is no revocation to confirm. Version 0 was early access in Kafka 4.0, and later brokers
 * do not support it.
 *
 * Returns the member's epoch, the heartbeat interval and, when needed, its assignment. After
 * FENCED_MEMBER_EPOCH (110) or UNKNOWN_MEMBER_ID (25), the consumer rejoins with epoch 0. After
 * NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * See {@linkcode ShareGroupHeartbeatRequest} and {@linkcode ShareGroupHeartbeatResponse} for the fields.
 */
export const ShareGroupHeartbeat: Api<
  ShareGroupHeartbeatRequestInit,
  ShareGroupHeartbeatResponse
> = {
  name: "ShareGroupHeartbeat",
  key: 76,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 1,
  requestFields: {
    groupId: true,
    memberId: true,
    memberEpoch: true,
    rackId: true,
    subscribedTopicNames: true,
  },
  encodeRequest: encodeShareGroupHeartbeatRequest,
  decodeResponse: decodeShareGroupHeartbeatResponse,
  requestWriter: [encodeShareGroupHeartbeatRequest, 0, 1, writeShareGroupHeartbeatRequest],
  responseReader: [decodeShareGroupHeartbeatResponse, 0, 1, readShareGroupHeartbeatResponse],
};

/** The ShareGroupHeartbeat API for servers: decodes requests and encodes responses. */
export const ShareGroupHeartbeatServer: ServerApi<
  ShareGroupHeartbeatRequest,
  ShareGroupHeartbeatResponseInit
> = {
  name: "ShareGroupHeartbeat",
  key: 76,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeShareGroupHeartbeatRequest,
  encodeResponse: encodeShareGroupHeartbeatResponse,
  responseWriter: [encodeShareGroupHeartbeatResponse, 0, 1, writeShareGroupHeartbeatResponse],
  requestReader: [decodeShareGroupHeartbeatRequest, 0, 1, readShareGroupHeartbeatRequest],
};

/** Describes ShareGroupHeartbeatRequest for `formatJson` and `parseJson`. */
export const shareGroupHeartbeatRequestShape: Shape<ShareGroupHeartbeatRequest> = {
  name: "ShareGroupHeartbeatRequest",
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
    { name: "rackId", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
    {
      name: "subscribedTopicNames",
      type: "string",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      entityType: "topicName",
    },
  ],
};

const shareGroupHeartbeatResponseTopicPartitionsShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const shareGroupHeartbeatResponseAssignmentShape: StructShape = {
  fields: [
    {
      name: "topicPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareGroupHeartbeatResponseTopicPartitionsShape,
    },
  ],
};

/** Describes ShareGroupHeartbeatResponse for `formatJson` and `parseJson`. */
export const shareGroupHeartbeatResponseShape: Shape<ShareGroupHeartbeatResponse> = {
  name: "ShareGroupHeartbeatResponse",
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
      struct: shareGroupHeartbeatResponseAssignmentShape,
    },
  ],
};
