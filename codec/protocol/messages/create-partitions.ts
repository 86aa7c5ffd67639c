// Generated from schemas/clients/CreatePartitions{Request,Response}.json. Do not edit.

/**
 * CreatePartitions (API, key 37), versions 0-3.
 *
 * @module
 */
import {
  allocateList,
  type Api,
  type Bytes,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  orNull,
  putBool,
  putInt32,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readNullableCount,
  readNullableString,
  readString,
  readTags,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a CreatePartitions request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 3.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 3.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeCreatePartitionsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): CreatePartitionsRequest {
  return runDecode(
    "CreatePartitionsRequest",
    0,
    3,
    readCreatePartitionsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a CreatePartitions request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 3.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeCreatePartitionsRequest(
  message: CreatePartitionsRequestInit,
  version: number,
): Bytes {
  return runEncode("CreatePartitionsRequest", 0, 3, writeCreatePartitionsRequest, message, version);
}

/** Both directions of CreatePartitionsRequest, for registries. */
export const CreatePartitionsRequestCodec: MessageCodec<
  CreatePartitionsRequest,
  CreatePartitionsRequestInit
> = {
  name: "CreatePartitionsRequest",
  type: "request",
  module: "clients",
  apiKey: 37,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeCreatePartitionsRequest,
  encode: encodeCreatePartitionsRequest,
  write: writeCreatePartitionsRequest,
};

/** Part of CreatePartitionsRequest, versions 0-3. */
export interface CreatePartitionsRequestAssignment {
  /**
   * []int32, versions 0+, brokerId.
   *
   * @generated from CreatePartitionsRequest.json CreatePartitionsAssignment.BrokerIds
   */
  brokerIds: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for CreatePartitionsRequestAssignment; fields with a default may be left out.
 */
export interface CreatePartitionsRequestAssignmentInit {
  /** See {@linkcode CreatePartitionsRequestAssignment.brokerIds}. */
  brokerIds: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of CreatePartitionsRequest, versions 0-3. */
export interface CreatePartitionsRequestTopic {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from CreatePartitionsRequest.json CreatePartitionsTopic.Name
   */
  name: string;
  /**
   * int32, versions 0+.
   *
   * @generated from CreatePartitionsRequest.json CreatePartitionsTopic.Count
   */
  count: number;
  /**
   * []CreatePartitionsAssignment, versions 0+, nullable 0+.
   *
   * @generated from CreatePartitionsRequest.json CreatePartitionsTopic.Assignments
   */
  assignments: readonly CreatePartitionsRequestAssignment[] | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for CreatePartitionsRequestTopic; fields with a default may be left out.
 */
export interface CreatePartitionsRequestTopicInit {
  /** See {@linkcode CreatePartitionsRequestTopic.name}. */
  name: string;
  /** See {@linkcode CreatePartitionsRequestTopic.count}. */
  count: number;
  /** See {@linkcode CreatePartitionsRequestTopic.assignments}. */
  assignments: readonly CreatePartitionsRequestAssignmentInit[] | null;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** CreatePartitionsRequest: a request, key 37, versions 0-3, flexible versions 2+. */
export interface CreatePartitionsRequest {
  /**
   * []CreatePartitionsTopic, versions 0+.
   *
   * @generated from CreatePartitionsRequest.json Topics
   */
  topics: readonly CreatePartitionsRequestTopic[];
  /**
   * int32, versions 0+.
   *
   * @generated from CreatePartitionsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * bool, versions 0+.
   *
   * @generated from CreatePartitionsRequest.json ValidateOnly
   */
  validateOnly: boolean;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for CreatePartitionsRequest; fields with a default may be left out. */
export interface CreatePartitionsRequestInit {
  /** See {@linkcode CreatePartitionsRequest.topics}. */
  topics: readonly CreatePartitionsRequestTopicInit[];
  /** See {@linkcode CreatePartitionsRequest.timeoutMs}. */
  timeoutMs: number;
  /** See {@linkcode CreatePartitionsRequest.validateOnly}. */
  validateOnly: boolean;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readCreatePartitionsRequestAssignmentList(
  r: Reader,
  n: number,
  version: number,
): readonly CreatePartitionsRequestAssignment[] {
  const flexible = version >= 2;
  const list = allocateList<CreatePartitionsRequestAssignment>(r, n, 40);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: CreatePartitionsRequestAssignment = {
      brokerIds: readInt32s(r, "brokerIds", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readCreatePartitionsRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly CreatePartitionsRequestTopic[] {
  const flexible = version >= 2;
  const list = allocateList<CreatePartitionsRequestTopic>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: CreatePartitionsRequestTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      count: readInt32(r, "count"),
      assignments: orNull(
        readNullableCount(r, "assignments", flexible, version >= 2 ? 2 : 4),
        (n) => readCreatePartitionsRequestAssignmentList(r, n, version),
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readCreatePartitionsRequest(r: Reader, version: number): CreatePartitionsRequest {
  const flexible = version >= 2;
  const m: CreatePartitionsRequest = {
    topics: readCreatePartitionsRequestTopicList(
      r,
      readCount(r, "topics", flexible, version >= 2 ? 7 : 10),
      version,
    ),
    timeoutMs: readInt32(r, "timeoutMs"),
    validateOnly: readBool(r, "validateOnly"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeCreatePartitionsRequestAssignmentList(
  w: Writer,
  list: readonly CreatePartitionsRequestAssignmentInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { brokerIds, unknownTaggedFields } = m;
    writeInt32s(w, "brokerIds", brokerIds, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeCreatePartitionsRequestTopicList(
  w: Writer,
  list: readonly CreatePartitionsRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name, count, assignments, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeInt32(w, "count", count);
    writeCreatePartitionsRequestAssignmentList(
      w,
      assignments,
      writeNullableCount(w, "assignments", assignments, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeCreatePartitionsRequest(
  w: Writer,
  m: CreatePartitionsRequestInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { topics, timeoutMs, validateOnly, unknownTaggedFields } = m;
  writeCreatePartitionsRequestTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  const atTimeoutMs = w.reserve(5);
  putInt32(w, atTimeoutMs, "timeoutMs", timeoutMs);
  putBool(w, atTimeoutMs + 4, "validateOnly", validateOnly);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes the body of a CreatePartitions response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 3.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 3.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeCreatePartitionsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): CreatePartitionsResponse {
  return runDecode(
    "CreatePartitionsResponse",
    0,
    3,
    readCreatePartitionsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a CreatePartitions response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 3.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeCreatePartitionsResponse(
  message: CreatePartitionsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "CreatePartitionsResponse",
    0,
    3,
    writeCreatePartitionsResponse,
    message,
    version,
  );
}

/** Both directions of CreatePartitionsResponse, for registries. */
export const CreatePartitionsResponseCodec: MessageCodec<
  CreatePartitionsResponse,
  CreatePartitionsResponseInit
> = {
  name: "CreatePartitionsResponse",
  type: "response",
  module: "clients",
  apiKey: 37,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decode: decodeCreatePartitionsResponse,
  encode: encodeCreatePartitionsResponse,
  write: writeCreatePartitionsResponse,
};

/** Part of CreatePartitionsResponse, versions 0-3. */
export interface CreatePartitionsResponseTopicResult {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from CreatePartitionsResponse.json CreatePartitionsTopicResult.Name
   */
  name: string;
  /**
   * int16, versions 0+.
   *
   * @generated from CreatePartitionsResponse.json CreatePartitionsTopicResult.ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from CreatePartitionsResponse.json CreatePartitionsTopicResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for CreatePartitionsResponseTopicResult; fields with a default may be left out.
 */
export interface CreatePartitionsResponseTopicResultInit {
  /** See {@linkcode CreatePartitionsResponseTopicResult.name}. */
  name: string;
  /** See {@linkcode CreatePartitionsResponseTopicResult.errorCode}. */
  errorCode: number;
  /** See {@linkcode CreatePartitionsResponseTopicResult.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** CreatePartitionsResponse: a response, key 37, versions 0-3, flexible versions 2+. */
export interface CreatePartitionsResponse {
  /**
   * int32, versions 0+.
   *
   * @generated from CreatePartitionsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * []CreatePartitionsTopicResult, versions 0+.
   *
   * @generated from CreatePartitionsResponse.json Results
   */
  results: readonly CreatePartitionsResponseTopicResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for CreatePartitionsResponse; fields with a default may be left out. */
export interface CreatePartitionsResponseInit {
  /** See {@linkcode CreatePartitionsResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode CreatePartitionsResponse.results}. */
  results: readonly CreatePartitionsResponseTopicResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readCreatePartitionsResponseTopicResultList(
  r: Reader,
  n: number,
  version: number,
): readonly CreatePartitionsResponseTopicResult[] {
  const flexible = version >= 2;
  const list = allocateList<CreatePartitionsResponseTopicResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: CreatePartitionsResponseTopicResult = {
      name: readString(r, "name", flexible, decodeCachedText),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readCreatePartitionsResponse(r: Reader, version: number): CreatePartitionsResponse {
  const flexible = version >= 2;
  const m: CreatePartitionsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    results: readCreatePartitionsResponseTopicResultList(
      r,
      readCount(r, "results", flexible, version >= 2 ? 5 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeCreatePartitionsResponseTopicResultList(
  w: Writer,
  list: readonly CreatePartitionsResponseTopicResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { name, errorCode, errorMessage = null, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeCreatePartitionsResponse(
  w: Writer,
  m: CreatePartitionsResponseInit,
  version: number,
): void {
  const flexible = version >= 2;
  const { throttleTimeMs, results, unknownTaggedFields } = m;
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeCreatePartitionsResponseTopicResultList(
    w,
    results,
    writeCount(w, "results", results, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/** The client's half of CreatePartitions. */
export const CreatePartitions: Api<CreatePartitionsRequestInit, CreatePartitionsResponse> = {
  name: "CreatePartitions",
  key: 37,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  throttlesFrom: 1,
  encodeRequest: encodeCreatePartitionsRequest,
  decodeResponse: decodeCreatePartitionsResponse,
};

/** The broker's half of CreatePartitions. */
export const CreatePartitionsServer: ServerApi<
  CreatePartitionsRequest,
  CreatePartitionsResponseInit
> = {
  name: "CreatePartitions",
  key: 37,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  decodeRequest: decodeCreatePartitionsRequest,
  encodeResponse: encodeCreatePartitionsResponse,
};

const createPartitionsRequestAssignmentShape: StructShape = {
  fields: [
    { name: "brokerIds", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const createPartitionsRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "count", type: "int32", versions: [0, 32767] },
    {
      name: "assignments",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: createPartitionsRequestAssignmentShape,
    },
  ],
};

/** The shape of CreatePartitionsRequest. */
export const createPartitionsRequestShape: Shape = {
  name: "CreatePartitionsRequest",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: createPartitionsRequestTopicShape,
    },
    { name: "timeoutMs", type: "int32", versions: [0, 32767] },
    { name: "validateOnly", type: "bool", versions: [0, 32767] },
  ],
};

const createPartitionsResponseTopicResultShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
  ],
};

/** The shape of CreatePartitionsResponse. */
export const createPartitionsResponseShape: Shape = {
  name: "CreatePartitionsResponse",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: createPartitionsResponseTopicResultShape,
    },
  ],
};
