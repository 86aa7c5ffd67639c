// Generated from schemas/clients/ShareGroupDescribe{Request,Response}.json. Do not edit.

/**
 * ShareGroupDescribe (API, key 77), versions 0-1.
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
 * Decodes the body of a ShareGroupDescribe request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a ShareGroupDescribe request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of ShareGroupDescribeRequest, for registries. */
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
  write: writeShareGroupDescribeRequest,
};

/** ShareGroupDescribeRequest: a request, key 77, versions 0-1, flexible versions 0+. */
export interface ShareGroupDescribeRequest {
  /**
   * []string, versions 0+, groupId.
   *
   * @generated from ShareGroupDescribeRequest.json GroupIds
   */
  groupIds: readonly string[];
  /**
   * bool, versions 0+.
   *
   * @generated from ShareGroupDescribeRequest.json IncludeAuthorizedOperations
   */
  includeAuthorizedOperations: boolean;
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
 * What encoders take for ShareGroupDescribeRequest; fields with a default may be left out.
 */
export interface ShareGroupDescribeRequestInit {
  /** See {@linkcode ShareGroupDescribeRequest.groupIds}. */
  groupIds: readonly string[];
  /** See {@linkcode ShareGroupDescribeRequest.includeAuthorizedOperations}. */
  includeAuthorizedOperations: boolean;
  /** Further tagged fields, in any order; none of them known to the version. */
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
  const { groupIds, includeAuthorizedOperations, unknownTaggedFields } = m;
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
 * Decodes the body of a ShareGroupDescribe response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 1.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 1.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a ShareGroupDescribe response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 1.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of ShareGroupDescribeResponse, for registries. */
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
  write: writeShareGroupDescribeResponse,
};

/** Part of ShareGroupDescribeResponse, versions 0-1. */
export interface ShareGroupDescribeResponseTopicPartitions {
  /**
   * uuid, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
   * string, versions 0+, topicName.
   *
   * @generated from ShareGroupDescribeResponse.json TopicPartitions.TopicName
   */
  topicName: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json TopicPartitions.Partitions
   */
  partitions: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupDescribeResponseTopicPartitions; fields with a default may be left out.
 */
export interface ShareGroupDescribeResponseTopicPartitionsInit {
  /** See {@linkcode ShareGroupDescribeResponseTopicPartitions.topicId}. */
  topicId: string;
  /** See {@linkcode ShareGroupDescribeResponseTopicPartitions.topicName}. */
  topicName: string;
  /** See {@linkcode ShareGroupDescribeResponseTopicPartitions.partitions}. */
  partitions: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareGroupDescribeResponse, versions 0-1. */
export interface ShareGroupDescribeResponseAssignment {
  /**
   * []TopicPartitions, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Assignment.TopicPartitions
   */
  topicPartitions: readonly ShareGroupDescribeResponseTopicPartitions[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupDescribeResponseAssignment; fields with a default may be left out.
 */
export interface ShareGroupDescribeResponseAssignmentInit {
  /** See {@linkcode ShareGroupDescribeResponseAssignment.topicPartitions}. */
  topicPartitions: readonly ShareGroupDescribeResponseTopicPartitionsInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareGroupDescribeResponse, versions 0-1. */
export interface ShareGroupDescribeResponseMember {
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Member.MemberId
   */
  memberId: string;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from ShareGroupDescribeResponse.json Member.RackId
   */
  rackId: string | null;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Member.MemberEpoch
   */
  memberEpoch: number;
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Member.ClientId
   */
  clientId: string;
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Member.ClientHost
   */
  clientHost: string;
  /**
   * []string, versions 0+, topicName.
   *
   * @generated from ShareGroupDescribeResponse.json Member.SubscribedTopicNames
   */
  subscribedTopicNames: readonly string[];
  /**
   * Assignment, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Member.Assignment
   */
  assignment: ShareGroupDescribeResponseAssignment;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupDescribeResponseMember; fields with a default may be left out.
 */
export interface ShareGroupDescribeResponseMemberInit {
  /** See {@linkcode ShareGroupDescribeResponseMember.memberId}. */
  memberId: string;
  /** See {@linkcode ShareGroupDescribeResponseMember.rackId}. */
  rackId?: string | null | undefined;
  /** See {@linkcode ShareGroupDescribeResponseMember.memberEpoch}. */
  memberEpoch: number;
  /** See {@linkcode ShareGroupDescribeResponseMember.clientId}. */
  clientId: string;
  /** See {@linkcode ShareGroupDescribeResponseMember.clientHost}. */
  clientHost: string;
  /** See {@linkcode ShareGroupDescribeResponseMember.subscribedTopicNames}. */
  subscribedTopicNames: readonly string[];
  /** See {@linkcode ShareGroupDescribeResponseMember.assignment}. */
  assignment: ShareGroupDescribeResponseAssignmentInit;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareGroupDescribeResponse, versions 0-1. */
export interface ShareGroupDescribeResponseDescribedGroup {
  /**
   * int16, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * string, versions 0+, groupId.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.GroupId
   */
  groupId: string;
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.GroupState
   */
  groupState: string;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.GroupEpoch
   */
  groupEpoch: number;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.AssignmentEpoch
   */
  assignmentEpoch: number;
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.AssignorName
   */
  assignorName: string;
  /**
   * []Member, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.Members
   */
  members: readonly ShareGroupDescribeResponseMember[];
  /**
   * int32, versions 0+, default -2147483648.
   *
   * @generated from ShareGroupDescribeResponse.json DescribedGroup.AuthorizedOperations
   */
  authorizedOperations: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupDescribeResponseDescribedGroup; fields with a default may be left out.
 */
export interface ShareGroupDescribeResponseDescribedGroupInit {
  /** See {@linkcode ShareGroupDescribeResponseDescribedGroup.errorCode}. */
  errorCode: number;
  /** See {@linkcode ShareGroupDescribeResponseDescribedGroup.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** See {@linkcode ShareGroupDescribeResponseDescribedGroup.groupId}. */
  groupId: string;
  /** See {@linkcode ShareGroupDescribeResponseDescribedGroup.groupState}. */
  groupState: string;
  /** See {@linkcode ShareGroupDescribeResponseDescribedGroup.groupEpoch}. */
  groupEpoch: number;
  /** See {@linkcode ShareGroupDescribeResponseDescribedGroup.assignmentEpoch}. */
  assignmentEpoch: number;
  /** See {@linkcode ShareGroupDescribeResponseDescribedGroup.assignorName}. */
  assignorName: string;
  /** See {@linkcode ShareGroupDescribeResponseDescribedGroup.members}. */
  members: readonly ShareGroupDescribeResponseMemberInit[];
  /** See {@linkcode ShareGroupDescribeResponseDescribedGroup.authorizedOperations}. */
  authorizedOperations?: number | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** ShareGroupDescribeResponse: a response, key 77, versions 0-1, flexible versions 0+. */
export interface ShareGroupDescribeResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * []DescribedGroup, versions 0+.
   *
   * @generated from ShareGroupDescribeResponse.json Groups
   */
  groups: readonly ShareGroupDescribeResponseDescribedGroup[];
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
 * What encoders take for ShareGroupDescribeResponse; fields with a default may be left out.
 */
export interface ShareGroupDescribeResponseInit {
  /** See {@linkcode ShareGroupDescribeResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode ShareGroupDescribeResponse.groups}. */
  groups: readonly ShareGroupDescribeResponseDescribedGroupInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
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
  w.into(key, m);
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
    w.intoElement(i, m);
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
    w.intoElement(i, m);
    const {
      errorCode,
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
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeString(w, "groupId", groupId, COMPACT);
    writeString(w, "groupState", groupState, COMPACT);
    const atGroupEpoch = w.reserve(8);
    putInt32(w, atGroupEpoch, "groupEpoch", groupEpoch);
    putInt32(w, atGroupEpoch + 4, "assignmentEpoch", assignmentEpoch);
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
  const { throttleTimeMs, groups, unknownTaggedFields } = m;
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeShareGroupDescribeResponseDescribedGroupList(
    w,
    groups,
    writeCount(w, "groups", groups, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/** The client's half of ShareGroupDescribe. */
export const ShareGroupDescribe: Api<ShareGroupDescribeRequestInit, ShareGroupDescribeResponse> = {
  name: "ShareGroupDescribe",
  key: 77,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 1,
  encodeRequest: encodeShareGroupDescribeRequest,
  decodeResponse: decodeShareGroupDescribeResponse,
};

/** The broker's half of ShareGroupDescribe. */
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
};

/** The shape of ShareGroupDescribeRequest. */
export const shareGroupDescribeRequestShape: Shape = {
  name: "ShareGroupDescribeRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "groupIds", type: "string", array: true, versions: [0, 32767] },
    { name: "includeAuthorizedOperations", type: "bool", versions: [0, 32767] },
  ],
};

const shareGroupDescribeResponseTopicPartitionsShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "topicName", type: "string", versions: [0, 32767] },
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
    { name: "subscribedTopicNames", type: "string", array: true, versions: [0, 32767] },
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
    { name: "groupId", type: "string", versions: [0, 32767] },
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

/** The shape of ShareGroupDescribeResponse. */
export const shareGroupDescribeResponseShape: Shape = {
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
