// Generated from schemas/clients/CreatePartitions{Request,Response}.json. Do not edit.

/**
 * The CreatePartitions API (key 37), versions 0-3.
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
 * Decodes a CreatePartitionsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a CreatePartitionsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 3.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeCreatePartitionsRequest(
  message: CreatePartitionsRequestInit,
  version: number,
): Bytes {
  return runEncode("CreatePartitionsRequest", 0, 3, writeCreatePartitionsRequest, message, version);
}

/** The codec of CreatePartitionsRequest, for registries, `encodeInto` and tracing. */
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

/** A struct in CreatePartitionsRequest, versions 0-3. */
export interface CreatePartitionsRequestAssignment {
  /**
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from CreatePartitionsRequest.json CreatePartitionsAssignment.BrokerIds
   */
  brokerIds: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding CreatePartitionsRequestAssignment. Omitted fields get their default value.
 */
export interface CreatePartitionsRequestAssignmentInit {
  /** See {@linkcode CreatePartitionsRequestAssignment.brokerIds}. */
  brokerIds: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in CreatePartitionsRequest, versions 0-3. */
export interface CreatePartitionsRequestTopic {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from CreatePartitionsRequest.json CreatePartitionsTopic.Name
   */
  name: string;
  /**
   * Type int32, versions 0+.
   *
   * @generated from CreatePartitionsRequest.json CreatePartitionsTopic.Count
   */
  count: number;
  /**
   * Type []CreatePartitionsAssignment, versions 0+, nullable in 0+.
   *
   * @generated from CreatePartitionsRequest.json CreatePartitionsTopic.Assignments
   */
  assignments: readonly CreatePartitionsRequestAssignment[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding CreatePartitionsRequestTopic. Omitted fields get their default value.
 */
export interface CreatePartitionsRequestTopicInit {
  /** See {@linkcode CreatePartitionsRequestTopic.name}. */
  name: string;
  /** See {@linkcode CreatePartitionsRequestTopic.count}. */
  count: number;
  /** See {@linkcode CreatePartitionsRequestTopic.assignments}. Default: null. */
  assignments?: readonly CreatePartitionsRequestAssignmentInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 37. Versions: 0-3. Flexible versions: 2+. */
export interface CreatePartitionsRequest {
  /**
   * Type []CreatePartitionsTopic, versions 0+.
   *
   * @generated from CreatePartitionsRequest.json Topics
   */
  topics: readonly CreatePartitionsRequestTopic[];
  /**
   * Type int32, versions 0+.
   *
   * @generated from CreatePartitionsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * Type bool, versions 0+.
   *
   * @generated from CreatePartitionsRequest.json ValidateOnly
   */
  validateOnly: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding CreatePartitionsRequest. Omitted fields get their default value. */
export interface CreatePartitionsRequestInit {
  /** See {@linkcode CreatePartitionsRequest.topics}. */
  topics: readonly CreatePartitionsRequestTopicInit[];
  /** See {@linkcode CreatePartitionsRequest.timeoutMs}. Default: 60000. */
  timeoutMs?: number | undefined;
  /** See {@linkcode CreatePartitionsRequest.validateOnly}. Default: false. */
  validateOnly?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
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
    w.enterElement(i, m);
    const { name, count, assignments = null, unknownTaggedFields } = m;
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
  const { topics, timeoutMs = 60000, validateOnly = false, unknownTaggedFields } = m;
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
 * Decodes a CreatePartitionsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a CreatePartitionsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 3.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of CreatePartitionsResponse, for registries, `encodeInto` and tracing. */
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

/** A struct in CreatePartitionsResponse, versions 0-3. */
export interface CreatePartitionsResponseTopicResult {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from CreatePartitionsResponse.json CreatePartitionsTopicResult.Name
   */
  name: string;
  /**
   * Type int16, versions 0+.
   *
   * @generated from CreatePartitionsResponse.json CreatePartitionsTopicResult.ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from CreatePartitionsResponse.json CreatePartitionsTopicResult.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding CreatePartitionsResponseTopicResult. Omitted fields get their default value.
 */
export interface CreatePartitionsResponseTopicResultInit {
  /** See {@linkcode CreatePartitionsResponseTopicResult.name}. */
  name: string;
  /** See {@linkcode CreatePartitionsResponseTopicResult.errorCode}. */
  errorCode: number;
  /** See {@linkcode CreatePartitionsResponseTopicResult.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 37. Versions: 0-3. Flexible versions: 2+. */
export interface CreatePartitionsResponse {
  /**
   * Type int32, versions 0+.
   *
   * @generated from CreatePartitionsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type []CreatePartitionsTopicResult, versions 0+.
   *
   * @generated from CreatePartitionsResponse.json Results
   */
  results: readonly CreatePartitionsResponseTopicResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding CreatePartitionsResponse. Omitted fields get their default value.
 */
export interface CreatePartitionsResponseInit {
  /** See {@linkcode CreatePartitionsResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode CreatePartitionsResponse.results}. */
  results: readonly CreatePartitionsResponseTopicResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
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

/** The CreatePartitions API for clients: encodes requests and decodes responses. */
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

/** The CreatePartitions API for servers: decodes requests and encodes responses. */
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
    { name: "brokerIds", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

const createPartitionsRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "count", type: "int32", versions: [0, 32767], required: true },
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

/** Describes CreatePartitionsRequest for `formatJson` and `parseJson`. */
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
      required: true,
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

/** Describes CreatePartitionsResponse for `formatJson` and `parseJson`. */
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
