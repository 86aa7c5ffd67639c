// Generated from schemas/clients/ConsumerGroupHeartbeat{Request,Response}.json. Do not edit.

/**
 * The ConsumerGroupHeartbeat API (key 68), versions 0-1.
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
  type InvalidText,
  type Key,
  type MessageCodec,
  orNull,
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

/** The codec of ConsumerGroupHeartbeatRequest, for registries, `encodeInto` and tracing. */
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
  write: writeConsumerGroupHeartbeatRequest,
};

/** A struct in ConsumerGroupHeartbeatRequest, versions 0-1. */
export interface ConsumerGroupHeartbeatRequestTopicPartitions {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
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
  /** See {@linkcode ConsumerGroupHeartbeatRequestTopicPartitions.topicId}. */
  topicId: string;
  /** See {@linkcode ConsumerGroupHeartbeatRequestTopicPartitions.partitions}. */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 68. Versions: 0-1. Flexible versions: 0+. */
export interface ConsumerGroupHeartbeatRequest {
  /**
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json GroupId
   */
  groupId: string;
  /**
   * Type string, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json MemberId
   */
  memberId: string;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json InstanceId
   */
  instanceId: string | null;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json RackId
   */
  rackId: string | null;
  /**
   * Type int32, versions 0+, default -1.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json RebalanceTimeoutMs
   */
  rebalanceTimeoutMs: number;
  /**
   * Type []string, versions 0+, nullable in 0+, default null, entity type topicName.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json SubscribedTopicNames
   */
  subscribedTopicNames: readonly string[] | null;
  /**
   * Type string, versions 1+, nullable in 1+, default null.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json SubscribedTopicRegex
   */
  subscribedTopicRegex: string | null;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatRequest.json ServerAssignor
   */
  serverAssignor: string | null;
  /**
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
 * The input for encoding ConsumerGroupHeartbeatRequest. Omitted fields get their default value.
 */
export interface ConsumerGroupHeartbeatRequestInit {
  /** See {@linkcode ConsumerGroupHeartbeatRequest.groupId}. */
  groupId: string;
  /** See {@linkcode ConsumerGroupHeartbeatRequest.memberId}. */
  memberId: string;
  /** See {@linkcode ConsumerGroupHeartbeatRequest.memberEpoch}. */
  memberEpoch: number;
  /** See {@linkcode ConsumerGroupHeartbeatRequest.instanceId}. */
  instanceId?: string | null | undefined;
  /** See {@linkcode ConsumerGroupHeartbeatRequest.rackId}. */
  rackId?: string | null | undefined;
  /** See {@linkcode ConsumerGroupHeartbeatRequest.rebalanceTimeoutMs}. */
  rebalanceTimeoutMs?: number | undefined;
  /** See {@linkcode ConsumerGroupHeartbeatRequest.subscribedTopicNames}. */
  subscribedTopicNames?: readonly string[] | null | undefined;
  /** See {@linkcode ConsumerGroupHeartbeatRequest.subscribedTopicRegex}. */
  subscribedTopicRegex?: string | null | undefined;
  /** See {@linkcode ConsumerGroupHeartbeatRequest.serverAssignor}. */
  serverAssignor?: string | null | undefined;
  /** See {@linkcode ConsumerGroupHeartbeatRequest.topicPartitions}. */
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
    subscribedTopicNames: orNull(
      readNullableCount(r, "subscribedTopicNames", COMPACT, 1),
      (n) => readList(r, n, (r, i) => readString(r, i, COMPACT, decodeCachedText)),
    ),
    subscribedTopicRegex: version >= 1 ? readNullableString(r, "subscribedTopicRegex", COMPACT)
      : null,
    serverAssignor: readNullableString(r, "serverAssignor", COMPACT, decodeCachedText),
    topicPartitions: orNull(
      readNullableCount(r, "topicPartitions", COMPACT, 18),
      (n) => readConsumerGroupHeartbeatRequestTopicPartitionsList(r, n),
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

/** The codec of ConsumerGroupHeartbeatResponse, for registries, `encodeInto` and tracing. */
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
  write: writeConsumerGroupHeartbeatResponse,
};

/** A struct in ConsumerGroupHeartbeatResponse, versions 0-1. */
export interface ConsumerGroupHeartbeatResponseTopicPartitions {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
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
  /** See {@linkcode ConsumerGroupHeartbeatResponseTopicPartitions.topicId}. */
  topicId: string;
  /** See {@linkcode ConsumerGroupHeartbeatResponseTopicPartitions.partitions}. */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ConsumerGroupHeartbeatResponse, versions 0-1. */
export interface ConsumerGroupHeartbeatResponseAssignment {
  /**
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
  /** See {@linkcode ConsumerGroupHeartbeatResponseAssignment.topicPartitions}. */
  topicPartitions: readonly ConsumerGroupHeartbeatResponseTopicPartitionsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 68. Versions: 0-1. Flexible versions: 0+. */
export interface ConsumerGroupHeartbeatResponse {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json MemberId
   */
  memberId: string | null;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupHeartbeatResponse.json HeartbeatIntervalMs
   */
  heartbeatIntervalMs: number;
  /**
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
 * The input for encoding ConsumerGroupHeartbeatResponse. Omitted fields get their default value.
 */
export interface ConsumerGroupHeartbeatResponseInit {
  /** See {@linkcode ConsumerGroupHeartbeatResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode ConsumerGroupHeartbeatResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode ConsumerGroupHeartbeatResponse.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** See {@linkcode ConsumerGroupHeartbeatResponse.memberId}. */
  memberId?: string | null | undefined;
  /** See {@linkcode ConsumerGroupHeartbeatResponse.memberEpoch}. */
  memberEpoch: number;
  /** See {@linkcode ConsumerGroupHeartbeatResponse.heartbeatIntervalMs}. */
  heartbeatIntervalMs: number;
  /** See {@linkcode ConsumerGroupHeartbeatResponse.assignment}. */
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
    throttleTimeMs,
    errorCode,
    errorMessage = null,
    memberId = null,
    memberEpoch,
    heartbeatIntervalMs,
    assignment = null,
    unknownTaggedFields,
  } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeNullableString(w, "memberId", memberId, COMPACT);
  const atMemberEpoch = w.reserve(8);
  putInt32(w, atMemberEpoch, "memberEpoch", memberEpoch);
  putInt32(w, atMemberEpoch + 4, "heartbeatIntervalMs", heartbeatIntervalMs);
  if (writePresence(w, assignment)) {
    writeConsumerGroupHeartbeatResponseAssignment(w, "assignment", assignment);
  }
  writeUnknownTags(w, unknownTaggedFields);
}

/** The ConsumerGroupHeartbeat API for clients: encodes requests and decodes responses. */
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
  encodeRequest: encodeConsumerGroupHeartbeatRequest,
  decodeResponse: decodeConsumerGroupHeartbeatResponse,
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
};

const consumerGroupHeartbeatRequestTopicPartitionsShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

/** Describes ConsumerGroupHeartbeatRequest for `formatJson` and `parseJson`. */
export const consumerGroupHeartbeatRequestShape: Shape = {
  name: "ConsumerGroupHeartbeatRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], required: true },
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
export const consumerGroupHeartbeatResponseShape: Shape = {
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
