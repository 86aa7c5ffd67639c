// Generated from schemas/clients/ShareGroupHeartbeat{Request,Response}.json. Do not edit.

/**
 * ShareGroupHeartbeat (API, key 76), versions 0-1.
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
 * Decodes the body of a ShareGroupHeartbeat request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a ShareGroupHeartbeat request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of ShareGroupHeartbeatRequest, for registries. */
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
  write: writeShareGroupHeartbeatRequest,
};

/** ShareGroupHeartbeatRequest: a request, key 76, versions 0-1, flexible versions 0+. */
export interface ShareGroupHeartbeatRequest {
  /**
   * string, versions 0+, groupId.
   *
   * @generated from ShareGroupHeartbeatRequest.json GroupId
   */
  groupId: string;
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupHeartbeatRequest.json MemberId
   */
  memberId: string;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareGroupHeartbeatRequest.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from ShareGroupHeartbeatRequest.json RackId
   */
  rackId: string | null;
  /**
   * []string, versions 0+, nullable 0+, default null, topicName.
   *
   * @generated from ShareGroupHeartbeatRequest.json SubscribedTopicNames
   */
  subscribedTopicNames: readonly string[] | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ShareGroupHeartbeatRequest; fields with a default may be left out.
 */
export interface ShareGroupHeartbeatRequestInit {
  /** See {@linkcode ShareGroupHeartbeatRequest.groupId}. */
  groupId: string;
  /** See {@linkcode ShareGroupHeartbeatRequest.memberId}. */
  memberId: string;
  /** See {@linkcode ShareGroupHeartbeatRequest.memberEpoch}. */
  memberEpoch: number;
  /** See {@linkcode ShareGroupHeartbeatRequest.rackId}. */
  rackId?: string | null | undefined;
  /** See {@linkcode ShareGroupHeartbeatRequest.subscribedTopicNames}. */
  subscribedTopicNames?: readonly string[] | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupHeartbeatRequest(r: Reader): ShareGroupHeartbeatRequest {
  const m: ShareGroupHeartbeatRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    memberId: readString(r, "memberId", COMPACT),
    memberEpoch: readInt32(r, "memberEpoch"),
    rackId: readNullableString(r, "rackId", COMPACT, decodeCachedText),
    subscribedTopicNames: orNull(
      readNullableCount(r, "subscribedTopicNames", COMPACT, 1),
      (n) => readList(r, n, (r, i) => readString(r, i, COMPACT, decodeCachedText)),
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
 * Decodes the body of a ShareGroupHeartbeat response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a ShareGroupHeartbeat response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of ShareGroupHeartbeatResponse, for registries. */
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
  write: writeShareGroupHeartbeatResponse,
};

/** Part of ShareGroupHeartbeatResponse, versions 0-1. */
export interface ShareGroupHeartbeatResponseTopicPartitions {
  /**
   * uuid, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json TopicPartitions.Partitions
   */
  partitions: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupHeartbeatResponseTopicPartitions; fields with a default may be left out.
 */
export interface ShareGroupHeartbeatResponseTopicPartitionsInit {
  /** See {@linkcode ShareGroupHeartbeatResponseTopicPartitions.topicId}. */
  topicId: string;
  /** See {@linkcode ShareGroupHeartbeatResponseTopicPartitions.partitions}. */
  partitions: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareGroupHeartbeatResponse, versions 0-1. */
export interface ShareGroupHeartbeatResponseAssignment {
  /**
   * []TopicPartitions, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json Assignment.TopicPartitions
   */
  topicPartitions: readonly ShareGroupHeartbeatResponseTopicPartitions[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupHeartbeatResponseAssignment; fields with a default may be left out.
 */
export interface ShareGroupHeartbeatResponseAssignmentInit {
  /** See {@linkcode ShareGroupHeartbeatResponseAssignment.topicPartitions}. */
  topicPartitions: readonly ShareGroupHeartbeatResponseTopicPartitionsInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** ShareGroupHeartbeatResponse: a response, key 76, versions 0-1, flexible versions 0+. */
export interface ShareGroupHeartbeatResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from ShareGroupHeartbeatResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from ShareGroupHeartbeatResponse.json MemberId
   */
  memberId: string | null;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareGroupHeartbeatResponse.json HeartbeatIntervalMs
   */
  heartbeatIntervalMs: number;
  /**
   * Assignment, versions 0+, nullable 0+, default null.
   *
   * @generated from ShareGroupHeartbeatResponse.json Assignment
   */
  assignment: ShareGroupHeartbeatResponseAssignment | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ShareGroupHeartbeatResponse; fields with a default may be left out.
 */
export interface ShareGroupHeartbeatResponseInit {
  /** See {@linkcode ShareGroupHeartbeatResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode ShareGroupHeartbeatResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode ShareGroupHeartbeatResponse.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** See {@linkcode ShareGroupHeartbeatResponse.memberId}. */
  memberId?: string | null | undefined;
  /** See {@linkcode ShareGroupHeartbeatResponse.memberEpoch}. */
  memberEpoch: number;
  /** See {@linkcode ShareGroupHeartbeatResponse.heartbeatIntervalMs}. */
  heartbeatIntervalMs: number;
  /** See {@linkcode ShareGroupHeartbeatResponse.assignment}. */
  assignment?: ShareGroupHeartbeatResponseAssignmentInit | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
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
  w.into(key, m);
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
    writeShareGroupHeartbeatResponseAssignment(w, "assignment", assignment);
  }
  writeUnknownTags(w, unknownTaggedFields);
}

/** The client's half of ShareGroupHeartbeat. */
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
  encodeRequest: encodeShareGroupHeartbeatRequest,
  decodeResponse: decodeShareGroupHeartbeatResponse,
};

/** The broker's half of ShareGroupHeartbeat. */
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
};

/** The shape of ShareGroupHeartbeatRequest. */
export const shareGroupHeartbeatRequestShape: Shape = {
  name: "ShareGroupHeartbeatRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767] },
    { name: "memberId", type: "string", versions: [0, 32767] },
    { name: "memberEpoch", type: "int32", versions: [0, 32767] },
    { name: "rackId", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
    {
      name: "subscribedTopicNames",
      type: "string",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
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

/** The shape of ShareGroupHeartbeatResponse. */
export const shareGroupHeartbeatResponseShape: Shape = {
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
