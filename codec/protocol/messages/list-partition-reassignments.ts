// Generated from schemas/clients/ListPartitionReassignments{Request,Response}.json. Do not edit.

/**
 * ListPartitionReassignments (API, key 46), versions 0.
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
  type MessageCodec,
  orNull,
  putInt16,
  putInt32,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readNullableCount,
  readNullableString,
  readString,
  readTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeInt32s,
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a ListPartitionReassignments request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeListPartitionReassignmentsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListPartitionReassignmentsRequest {
  return runDecode(
    "ListPartitionReassignmentsRequest",
    0,
    0,
    readListPartitionReassignmentsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ListPartitionReassignments request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeListPartitionReassignmentsRequest(
  message: ListPartitionReassignmentsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ListPartitionReassignmentsRequest",
    0,
    0,
    writeListPartitionReassignmentsRequest,
    message,
    version,
  );
}

/** Both directions of ListPartitionReassignmentsRequest, for registries. */
export const ListPartitionReassignmentsRequestCodec: MessageCodec<
  ListPartitionReassignmentsRequest,
  ListPartitionReassignmentsRequestInit
> = {
  name: "ListPartitionReassignmentsRequest",
  type: "request",
  module: "clients",
  apiKey: 46,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeListPartitionReassignmentsRequest,
  encode: encodeListPartitionReassignmentsRequest,
  write: writeListPartitionReassignmentsRequest,
};

/** Part of ListPartitionReassignmentsRequest, versions 0. */
export interface ListPartitionReassignmentsRequestTopics {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from ListPartitionReassignmentsRequest.json ListPartitionReassignmentsTopics.Name
   */
  name: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from ListPartitionReassignmentsRequest.json ListPartitionReassignmentsTopics.PartitionIndexes
   */
  partitionIndexes: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ListPartitionReassignmentsRequestTopics; fields with a default may be left out.
 */
export interface ListPartitionReassignmentsRequestTopicsInit {
  /** See {@linkcode ListPartitionReassignmentsRequestTopics.name}. */
  name: string;
  /** See {@linkcode ListPartitionReassignmentsRequestTopics.partitionIndexes}. */
  partitionIndexes: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** ListPartitionReassignmentsRequest: a request, key 46, versions 0, flexible versions 0+. */
export interface ListPartitionReassignmentsRequest {
  /**
   * int32, versions 0+, default 60000.
   *
   * @generated from ListPartitionReassignmentsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * []ListPartitionReassignmentsTopics, versions 0+, nullable 0+, default null.
   *
   * @generated from ListPartitionReassignmentsRequest.json Topics
   */
  topics: readonly ListPartitionReassignmentsRequestTopics[] | null;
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
 * What encoders take for ListPartitionReassignmentsRequest; fields with a default may be left out.
 */
export interface ListPartitionReassignmentsRequestInit {
  /** See {@linkcode ListPartitionReassignmentsRequest.timeoutMs}. */
  timeoutMs?: number | undefined;
  /** See {@linkcode ListPartitionReassignmentsRequest.topics}. */
  topics?: readonly ListPartitionReassignmentsRequestTopicsInit[] | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListPartitionReassignmentsRequestTopicsList(
  r: Reader,
  n: number,
): readonly ListPartitionReassignmentsRequestTopics[] {
  const list = allocateList<ListPartitionReassignmentsRequestTopics>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListPartitionReassignmentsRequestTopics = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitionIndexes: readInt32s(r, "partitionIndexes", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readListPartitionReassignmentsRequest(r: Reader): ListPartitionReassignmentsRequest {
  const m: ListPartitionReassignmentsRequest = {
    timeoutMs: readInt32(r, "timeoutMs"),
    topics: orNull(
      readNullableCount(r, "topics", COMPACT, 3),
      (n) => readListPartitionReassignmentsRequestTopicsList(r, n),
    ),
  };
  readTags(r, m);
  return m;
}

function writeListPartitionReassignmentsRequestTopicsList(
  w: Writer,
  list: readonly ListPartitionReassignmentsRequestTopicsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name, partitionIndexes, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeInt32s(w, "partitionIndexes", partitionIndexes, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeListPartitionReassignmentsRequest(
  w: Writer,
  m: ListPartitionReassignmentsRequestInit,
): void {
  const { timeoutMs = 60000, topics = null, unknownTaggedFields } = m;
  writeInt32(w, "timeoutMs", timeoutMs);
  writeListPartitionReassignmentsRequestTopicsList(
    w,
    topics,
    writeNullableCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a ListPartitionReassignments response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeListPartitionReassignmentsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListPartitionReassignmentsResponse {
  return runDecode(
    "ListPartitionReassignmentsResponse",
    0,
    0,
    readListPartitionReassignmentsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ListPartitionReassignments response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeListPartitionReassignmentsResponse(
  message: ListPartitionReassignmentsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ListPartitionReassignmentsResponse",
    0,
    0,
    writeListPartitionReassignmentsResponse,
    message,
    version,
  );
}

/** Both directions of ListPartitionReassignmentsResponse, for registries. */
export const ListPartitionReassignmentsResponseCodec: MessageCodec<
  ListPartitionReassignmentsResponse,
  ListPartitionReassignmentsResponseInit
> = {
  name: "ListPartitionReassignmentsResponse",
  type: "response",
  module: "clients",
  apiKey: 46,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeListPartitionReassignmentsResponse,
  encode: encodeListPartitionReassignmentsResponse,
  write: writeListPartitionReassignmentsResponse,
};

/** Part of ListPartitionReassignmentsResponse, versions 0. */
export interface ListPartitionReassignmentsResponseOngoingPartitionReassignment {
  /**
   * int32, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.PartitionIndex
   */
  partitionIndex: number;
  /**
   * []int32, versions 0+, brokerId.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.Replicas
   */
  replicas: readonly number[];
  /**
   * []int32, versions 0+, brokerId.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.AddingReplicas
   */
  addingReplicas: readonly number[];
  /**
   * []int32, versions 0+, brokerId.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.RemovingReplicas
   */
  removingReplicas: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ListPartitionReassignmentsResponseOngoingPartitionReassignment; fields with a default may be left out.
 */
export interface ListPartitionReassignmentsResponseOngoingPartitionReassignmentInit {
  /**
   * See {@linkcode ListPartitionReassignmentsResponseOngoingPartitionReassignment.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * See {@linkcode ListPartitionReassignmentsResponseOngoingPartitionReassignment.replicas}.
   */
  replicas: readonly number[];
  /**
   * See {@linkcode ListPartitionReassignmentsResponseOngoingPartitionReassignment.addingReplicas}.
   */
  addingReplicas: readonly number[];
  /**
   * See {@linkcode ListPartitionReassignmentsResponseOngoingPartitionReassignment.removingReplicas}.
   */
  removingReplicas: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ListPartitionReassignmentsResponse, versions 0. */
export interface ListPartitionReassignmentsResponseOngoingTopicReassignment {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingTopicReassignment.Name
   */
  name: string;
  /**
   * []OngoingPartitionReassignment, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingTopicReassignment.Partitions
   */
  partitions: readonly ListPartitionReassignmentsResponseOngoingPartitionReassignment[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ListPartitionReassignmentsResponseOngoingTopicReassignment; fields with a default may be left out.
 */
export interface ListPartitionReassignmentsResponseOngoingTopicReassignmentInit {
  /** See {@linkcode ListPartitionReassignmentsResponseOngoingTopicReassignment.name}. */
  name: string;
  /** See {@linkcode ListPartitionReassignmentsResponseOngoingTopicReassignment.partitions}. */
  partitions: readonly ListPartitionReassignmentsResponseOngoingPartitionReassignmentInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * ListPartitionReassignmentsResponse: a response, key 46, versions 0, flexible versions 0+.
 */
export interface ListPartitionReassignmentsResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * int16, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * []OngoingTopicReassignment, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json Topics
   */
  topics: readonly ListPartitionReassignmentsResponseOngoingTopicReassignment[];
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
 * What encoders take for ListPartitionReassignmentsResponse; fields with a default may be left out.
 */
export interface ListPartitionReassignmentsResponseInit {
  /** See {@linkcode ListPartitionReassignmentsResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode ListPartitionReassignmentsResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode ListPartitionReassignmentsResponse.errorMessage}. */
  errorMessage: string | null;
  /** See {@linkcode ListPartitionReassignmentsResponse.topics}. */
  topics: readonly ListPartitionReassignmentsResponseOngoingTopicReassignmentInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListPartitionReassignmentsResponseOngoingPartitionReassignmentList(
  r: Reader,
  n: number,
): readonly ListPartitionReassignmentsResponseOngoingPartitionReassignment[] {
  const list = allocateList<ListPartitionReassignmentsResponseOngoingPartitionReassignment>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListPartitionReassignmentsResponseOngoingPartitionReassignment = {
      partitionIndex: readInt32(r, "partitionIndex"),
      replicas: readInt32s(r, "replicas", COMPACT),
      addingReplicas: readInt32s(r, "addingReplicas", COMPACT),
      removingReplicas: readInt32s(r, "removingReplicas", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readListPartitionReassignmentsResponseOngoingTopicReassignmentList(
  r: Reader,
  n: number,
): readonly ListPartitionReassignmentsResponseOngoingTopicReassignment[] {
  const list = allocateList<ListPartitionReassignmentsResponseOngoingTopicReassignment>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListPartitionReassignmentsResponseOngoingTopicReassignment = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitions: readListPartitionReassignmentsResponseOngoingPartitionReassignmentList(
        r,
        readCount(r, "partitions", COMPACT, 8),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readListPartitionReassignmentsResponse(r: Reader): ListPartitionReassignmentsResponse {
  const m: ListPartitionReassignmentsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    topics: readListPartitionReassignmentsResponseOngoingTopicReassignmentList(
      r,
      readCount(r, "topics", COMPACT, 3),
    ),
  };
  readTags(r, m);
  return m;
}

function writeListPartitionReassignmentsResponseOngoingPartitionReassignmentList(
  w: Writer,
  list: readonly ListPartitionReassignmentsResponseOngoingPartitionReassignmentInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { partitionIndex, replicas, addingReplicas, removingReplicas, unknownTaggedFields } = m;
    writeInt32(w, "partitionIndex", partitionIndex);
    writeInt32s(w, "replicas", replicas, COMPACT);
    writeInt32s(w, "addingReplicas", addingReplicas, COMPACT);
    writeInt32s(w, "removingReplicas", removingReplicas, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeListPartitionReassignmentsResponseOngoingTopicReassignmentList(
  w: Writer,
  list: readonly ListPartitionReassignmentsResponseOngoingTopicReassignmentInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeListPartitionReassignmentsResponseOngoingPartitionReassignmentList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeListPartitionReassignmentsResponse(
  w: Writer,
  m: ListPartitionReassignmentsResponseInit,
): void {
  const { throttleTimeMs, errorCode, errorMessage, topics, unknownTaggedFields } = m;
  const atThrottleTimeMs = w.reserve(6);
  putInt32(w, atThrottleTimeMs, "throttleTimeMs", throttleTimeMs);
  putInt16(w, atThrottleTimeMs + 4, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeListPartitionReassignmentsResponseOngoingTopicReassignmentList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/** The client's half of ListPartitionReassignments. */
export const ListPartitionReassignments: Api<
  ListPartitionReassignmentsRequestInit,
  ListPartitionReassignmentsResponse
> = {
  name: "ListPartitionReassignments",
  key: 46,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  encodeRequest: encodeListPartitionReassignmentsRequest,
  decodeResponse: decodeListPartitionReassignmentsResponse,
};

/** The broker's half of ListPartitionReassignments. */
export const ListPartitionReassignmentsServer: ServerApi<
  ListPartitionReassignmentsRequest,
  ListPartitionReassignmentsResponseInit
> = {
  name: "ListPartitionReassignments",
  key: 46,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeListPartitionReassignmentsRequest,
  encodeResponse: encodeListPartitionReassignmentsResponse,
};

const listPartitionReassignmentsRequestTopicsShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "partitionIndexes", type: "int32", array: true, versions: [0, 32767] },
  ],
};

/** The shape of ListPartitionReassignmentsRequest. */
export const listPartitionReassignmentsRequestShape: Shape = {
  name: "ListPartitionReassignmentsRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "timeoutMs", type: "int32", versions: [0, 32767], default: 60000 },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: listPartitionReassignmentsRequestTopicsShape,
    },
  ],
};

const listPartitionReassignmentsResponseOngoingPartitionReassignmentShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "replicas", type: "int32", array: true, versions: [0, 32767] },
    { name: "addingReplicas", type: "int32", array: true, versions: [0, 32767] },
    { name: "removingReplicas", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const listPartitionReassignmentsResponseOngoingTopicReassignmentShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: listPartitionReassignmentsResponseOngoingPartitionReassignmentShape,
    },
  ],
};

/** The shape of ListPartitionReassignmentsResponse. */
export const listPartitionReassignmentsResponseShape: Shape = {
  name: "ListPartitionReassignmentsResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: listPartitionReassignmentsResponseOngoingTopicReassignmentShape,
    },
  ],
};
