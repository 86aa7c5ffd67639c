// Generated from schemas/clients/ListPartitionReassignments{Request,Response}.json. Do not edit.

/**
 * The ListPartitionReassignments API (key 46), versions 0.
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
 * Decodes a ListPartitionReassignmentsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a ListPartitionReassignmentsRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/**
 * The codec of ListPartitionReassignmentsRequest, for registries, `encodeInto` and tracing.
 */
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

/** A struct in ListPartitionReassignmentsRequest, versions 0. */
export interface ListPartitionReassignmentsRequestTopics {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ListPartitionReassignmentsRequest.json ListPartitionReassignmentsTopics.Name
   */
  name: string;
  /**
   * Type []int32, versions 0+.
   *
   * @generated from ListPartitionReassignmentsRequest.json ListPartitionReassignmentsTopics.PartitionIndexes
   */
  partitionIndexes: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListPartitionReassignmentsRequestTopics. Omitted fields get their default value.
 */
export interface ListPartitionReassignmentsRequestTopicsInit {
  /** See {@linkcode ListPartitionReassignmentsRequestTopics.name}. */
  name: string;
  /** See {@linkcode ListPartitionReassignmentsRequestTopics.partitionIndexes}. */
  partitionIndexes: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 46. Versions: 0. Flexible versions: 0+. */
export interface ListPartitionReassignmentsRequest {
  /**
   * Type int32, versions 0+, default 60000.
   *
   * @generated from ListPartitionReassignmentsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * Type []ListPartitionReassignmentsTopics, versions 0+, nullable in 0+, default null.
   *
   * @generated from ListPartitionReassignmentsRequest.json Topics
   */
  topics: readonly ListPartitionReassignmentsRequestTopics[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding ListPartitionReassignmentsRequest. Omitted fields get their default value.
 */
export interface ListPartitionReassignmentsRequestInit {
  /** See {@linkcode ListPartitionReassignmentsRequest.timeoutMs}. */
  timeoutMs?: number | undefined;
  /** See {@linkcode ListPartitionReassignmentsRequest.topics}. */
  topics?: readonly ListPartitionReassignmentsRequestTopicsInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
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
 * Decodes a ListPartitionReassignmentsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a ListPartitionReassignmentsResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/**
 * The codec of ListPartitionReassignmentsResponse, for registries, `encodeInto` and tracing.
 */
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

/** A struct in ListPartitionReassignmentsResponse, versions 0. */
export interface ListPartitionReassignmentsResponseOngoingPartitionReassignment {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.Replicas
   */
  replicas: readonly number[];
  /**
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.AddingReplicas
   */
  addingReplicas: readonly number[];
  /**
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.RemovingReplicas
   */
  removingReplicas: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListPartitionReassignmentsResponseOngoingPartitionReassignment. Omitted fields get their default value.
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
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ListPartitionReassignmentsResponse, versions 0. */
export interface ListPartitionReassignmentsResponseOngoingTopicReassignment {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingTopicReassignment.Name
   */
  name: string;
  /**
   * Type []OngoingPartitionReassignment, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingTopicReassignment.Partitions
   */
  partitions: readonly ListPartitionReassignmentsResponseOngoingPartitionReassignment[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListPartitionReassignmentsResponseOngoingTopicReassignment. Omitted fields get their default value.
 */
export interface ListPartitionReassignmentsResponseOngoingTopicReassignmentInit {
  /** See {@linkcode ListPartitionReassignmentsResponseOngoingTopicReassignment.name}. */
  name: string;
  /** See {@linkcode ListPartitionReassignmentsResponseOngoingTopicReassignment.partitions}. */
  partitions: readonly ListPartitionReassignmentsResponseOngoingPartitionReassignmentInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 46. Versions: 0. Flexible versions: 0+. */
export interface ListPartitionReassignmentsResponse {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Type []OngoingTopicReassignment, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json Topics
   */
  topics: readonly ListPartitionReassignmentsResponseOngoingTopicReassignment[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding ListPartitionReassignmentsResponse. Omitted fields get their default value.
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
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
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
    w.enterElement(i, m);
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

/** The ListPartitionReassignments API for clients: encodes requests and decodes responses. */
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

/** The ListPartitionReassignments API for servers: decodes requests and encodes responses. */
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
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "partitionIndexes", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

/** Describes ListPartitionReassignmentsRequest for `formatJson` and `parseJson`. */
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

/** Describes ListPartitionReassignmentsResponse for `formatJson` and `parseJson`. */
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
