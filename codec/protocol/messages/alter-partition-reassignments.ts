// Generated from schemas/clients/AlterPartitionReassignments{Request,Response}.json. Do not edit.

/**
 * The AlterPartitionReassignments API (key 45), versions 0-1.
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
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readList,
  readNullableCount,
  readNullableString,
  readString,
  readTags,
  requireDefault,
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
  writeList,
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an AlterPartitionReassignmentsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterPartitionReassignmentsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterPartitionReassignmentsRequest {
  return runDecode(
    "AlterPartitionReassignmentsRequest",
    0,
    1,
    readAlterPartitionReassignmentsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterPartitionReassignmentsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterPartitionReassignmentsRequest(
  message: AlterPartitionReassignmentsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "AlterPartitionReassignmentsRequest",
    0,
    1,
    writeAlterPartitionReassignmentsRequest,
    message,
    version,
  );
}

/**
 * The codec of AlterPartitionReassignmentsRequest, for registries, `encodeInto` and tracing.
 */
export const AlterPartitionReassignmentsRequestCodec: MessageCodec<
  AlterPartitionReassignmentsRequest,
  AlterPartitionReassignmentsRequestInit
> = {
  name: "AlterPartitionReassignmentsRequest",
  type: "request",
  module: "clients",
  apiKey: 45,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeAlterPartitionReassignmentsRequest,
  encode: encodeAlterPartitionReassignmentsRequest,
  write: writeAlterPartitionReassignmentsRequest,
};

/** A struct in AlterPartitionReassignmentsRequest, versions 0-1. */
export interface AlterPartitionReassignmentsRequestReassignablePartition {
  /**
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsRequest.json ReassignablePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type []int32, versions 0+, nullable in 0+, default null, entity type brokerId.
   *
   * @generated from AlterPartitionReassignmentsRequest.json ReassignablePartition.Replicas
   */
  replicas: readonly number[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterPartitionReassignmentsRequestReassignablePartition. Omitted fields get their default value.
 */
export interface AlterPartitionReassignmentsRequestReassignablePartitionInit {
  /** See {@linkcode AlterPartitionReassignmentsRequestReassignablePartition.partitionIndex}. */
  partitionIndex: number;
  /** See {@linkcode AlterPartitionReassignmentsRequestReassignablePartition.replicas}. */
  replicas?: readonly number[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterPartitionReassignmentsRequest, versions 0-1. */
export interface AlterPartitionReassignmentsRequestReassignableTopic {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from AlterPartitionReassignmentsRequest.json ReassignableTopic.Name
   */
  name: string;
  /**
   * Type []ReassignablePartition, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsRequest.json ReassignableTopic.Partitions
   */
  partitions: readonly AlterPartitionReassignmentsRequestReassignablePartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterPartitionReassignmentsRequestReassignableTopic. Omitted fields get their default value.
 */
export interface AlterPartitionReassignmentsRequestReassignableTopicInit {
  /** See {@linkcode AlterPartitionReassignmentsRequestReassignableTopic.name}. */
  name: string;
  /** See {@linkcode AlterPartitionReassignmentsRequestReassignableTopic.partitions}. */
  partitions: readonly AlterPartitionReassignmentsRequestReassignablePartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A request with API key 45. Versions: 0-1. Flexible versions: 0+. */
export interface AlterPartitionReassignmentsRequest {
  /**
   * Type int32, versions 0+, default 60000.
   *
   * @generated from AlterPartitionReassignmentsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * Type bool, versions 1+, default true.
   *
   * @generated from AlterPartitionReassignmentsRequest.json AllowReplicationFactorChange
   */
  allowReplicationFactorChange: boolean;
  /**
   * Type []ReassignableTopic, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsRequest.json Topics
   */
  topics: readonly AlterPartitionReassignmentsRequestReassignableTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding AlterPartitionReassignmentsRequest. Omitted fields get their default value.
 */
export interface AlterPartitionReassignmentsRequestInit {
  /** See {@linkcode AlterPartitionReassignmentsRequest.timeoutMs}. */
  timeoutMs?: number | undefined;
  /** See {@linkcode AlterPartitionReassignmentsRequest.allowReplicationFactorChange}. */
  allowReplicationFactorChange?: boolean | undefined;
  /** See {@linkcode AlterPartitionReassignmentsRequest.topics}. */
  topics: readonly AlterPartitionReassignmentsRequestReassignableTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterPartitionReassignmentsRequestReassignablePartitionList(
  r: Reader,
  n: number,
): readonly AlterPartitionReassignmentsRequestReassignablePartition[] {
  const list = allocateList<AlterPartitionReassignmentsRequestReassignablePartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterPartitionReassignmentsRequestReassignablePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      replicas: orNull(
        readNullableCount(r, "replicas", COMPACT, 4),
        (n) => readList(r, n, readInt32),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterPartitionReassignmentsRequestReassignableTopicList(
  r: Reader,
  n: number,
): readonly AlterPartitionReassignmentsRequestReassignableTopic[] {
  const list = allocateList<AlterPartitionReassignmentsRequestReassignableTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterPartitionReassignmentsRequestReassignableTopic = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitions: readAlterPartitionReassignmentsRequestReassignablePartitionList(
        r,
        readCount(r, "partitions", COMPACT, 6),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterPartitionReassignmentsRequest(
  r: Reader,
  version: number,
): AlterPartitionReassignmentsRequest {
  const m: AlterPartitionReassignmentsRequest = {
    timeoutMs: readInt32(r, "timeoutMs"),
    allowReplicationFactorChange: version >= 1 ? readBool(r, "allowReplicationFactorChange") : true,
    topics: readAlterPartitionReassignmentsRequestReassignableTopicList(
      r,
      readCount(r, "topics", COMPACT, 3),
    ),
  };
  readTags(r, m);
  return m;
}

function writeAlterPartitionReassignmentsRequestReassignablePartitionList(
  w: Writer,
  list: readonly AlterPartitionReassignmentsRequestReassignablePartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, replicas = null, unknownTaggedFields } = m;
    writeInt32(w, "partitionIndex", partitionIndex);
    writeList(w, replicas, writeNullableCount(w, "replicas", replicas, COMPACT), writeInt32);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterPartitionReassignmentsRequestReassignableTopicList(
  w: Writer,
  list: readonly AlterPartitionReassignmentsRequestReassignableTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeAlterPartitionReassignmentsRequestReassignablePartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterPartitionReassignmentsRequest(
  w: Writer,
  m: AlterPartitionReassignmentsRequestInit,
  version: number,
): void {
  const { timeoutMs = 60000, allowReplicationFactorChange = true, topics, unknownTaggedFields } = m;
  writeInt32(w, "timeoutMs", timeoutMs);
  if (version >= 1) writeBool(w, "allowReplicationFactorChange", allowReplicationFactorChange);
  else {
    requireDefault(w, "allowReplicationFactorChange", allowReplicationFactorChange === true, "1+");
  }
  writeAlterPartitionReassignmentsRequestReassignableTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an AlterPartitionReassignmentsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAlterPartitionReassignmentsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AlterPartitionReassignmentsResponse {
  return runDecode(
    "AlterPartitionReassignmentsResponse",
    0,
    1,
    readAlterPartitionReassignmentsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AlterPartitionReassignmentsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAlterPartitionReassignmentsResponse(
  message: AlterPartitionReassignmentsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "AlterPartitionReassignmentsResponse",
    0,
    1,
    writeAlterPartitionReassignmentsResponse,
    message,
    version,
  );
}

/**
 * The codec of AlterPartitionReassignmentsResponse, for registries, `encodeInto` and tracing.
 */
export const AlterPartitionReassignmentsResponseCodec: MessageCodec<
  AlterPartitionReassignmentsResponse,
  AlterPartitionReassignmentsResponseInit
> = {
  name: "AlterPartitionReassignmentsResponse",
  type: "response",
  module: "clients",
  apiKey: 45,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeAlterPartitionReassignmentsResponse,
  encode: encodeAlterPartitionReassignmentsResponse,
  write: writeAlterPartitionReassignmentsResponse,
};

/** A struct in AlterPartitionReassignmentsResponse, versions 0-1. */
export interface AlterPartitionReassignmentsResponseReassignablePartitionResponse {
  /**
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ReassignablePartitionResponse.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Type int16, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ReassignablePartitionResponse.ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ReassignablePartitionResponse.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterPartitionReassignmentsResponseReassignablePartitionResponse. Omitted fields get their default value.
 */
export interface AlterPartitionReassignmentsResponseReassignablePartitionResponseInit {
  /**
   * See {@linkcode AlterPartitionReassignmentsResponseReassignablePartitionResponse.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * See {@linkcode AlterPartitionReassignmentsResponseReassignablePartitionResponse.errorCode}.
   */
  errorCode: number;
  /**
   * See {@linkcode AlterPartitionReassignmentsResponseReassignablePartitionResponse.errorMessage}.
   */
  errorMessage: string | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterPartitionReassignmentsResponse, versions 0-1. */
export interface AlterPartitionReassignmentsResponseReassignableTopicResponse {
  /**
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ReassignableTopicResponse.Name
   */
  name: string;
  /**
   * Type []ReassignablePartitionResponse, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ReassignableTopicResponse.Partitions
   */
  partitions: readonly AlterPartitionReassignmentsResponseReassignablePartitionResponse[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AlterPartitionReassignmentsResponseReassignableTopicResponse. Omitted fields get their default value.
 */
export interface AlterPartitionReassignmentsResponseReassignableTopicResponseInit {
  /** See {@linkcode AlterPartitionReassignmentsResponseReassignableTopicResponse.name}. */
  name: string;
  /**
   * See {@linkcode AlterPartitionReassignmentsResponseReassignableTopicResponse.partitions}.
   */
  partitions: readonly AlterPartitionReassignmentsResponseReassignablePartitionResponseInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A response with API key 45. Versions: 0-1. Flexible versions: 0+. */
export interface AlterPartitionReassignmentsResponse {
  /**
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Type bool, versions 1+, default true, ignorable.
   *
   * @generated from AlterPartitionReassignmentsResponse.json AllowReplicationFactorChange
   */
  allowReplicationFactorChange: boolean;
  /**
   * Type int16, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Type []ReassignableTopicResponse, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json Responses
   */
  responses: readonly AlterPartitionReassignmentsResponseReassignableTopicResponse[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The input for encoding AlterPartitionReassignmentsResponse. Omitted fields get their default value.
 */
export interface AlterPartitionReassignmentsResponseInit {
  /** See {@linkcode AlterPartitionReassignmentsResponse.throttleTimeMs}. */
  throttleTimeMs: number;
  /** See {@linkcode AlterPartitionReassignmentsResponse.allowReplicationFactorChange}. */
  allowReplicationFactorChange?: boolean | undefined;
  /** See {@linkcode AlterPartitionReassignmentsResponse.errorCode}. */
  errorCode: number;
  /** See {@linkcode AlterPartitionReassignmentsResponse.errorMessage}. */
  errorMessage: string | null;
  /** See {@linkcode AlterPartitionReassignmentsResponse.responses}. */
  responses: readonly AlterPartitionReassignmentsResponseReassignableTopicResponseInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAlterPartitionReassignmentsResponseReassignablePartitionResponseList(
  r: Reader,
  n: number,
): readonly AlterPartitionReassignmentsResponseReassignablePartitionResponse[] {
  const list = allocateList<AlterPartitionReassignmentsResponseReassignablePartitionResponse>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterPartitionReassignmentsResponseReassignablePartitionResponse = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAlterPartitionReassignmentsResponseReassignableTopicResponseList(
  r: Reader,
  n: number,
): readonly AlterPartitionReassignmentsResponseReassignableTopicResponse[] {
  const list = allocateList<AlterPartitionReassignmentsResponseReassignableTopicResponse>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AlterPartitionReassignmentsResponseReassignableTopicResponse = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitions: readAlterPartitionReassignmentsResponseReassignablePartitionResponseList(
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

function readAlterPartitionReassignmentsResponse(
  r: Reader,
  version: number,
): AlterPartitionReassignmentsResponse {
  const m: AlterPartitionReassignmentsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    allowReplicationFactorChange: version >= 1 ? readBool(r, "allowReplicationFactorChange") : true,
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    responses: readAlterPartitionReassignmentsResponseReassignableTopicResponseList(
      r,
      readCount(r, "responses", COMPACT, 3),
    ),
  };
  readTags(r, m);
  return m;
}

function writeAlterPartitionReassignmentsResponseReassignablePartitionResponseList(
  w: Writer,
  list: readonly AlterPartitionReassignmentsResponseReassignablePartitionResponseInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, errorCode, errorMessage, unknownTaggedFields } = m;
    const atPartitionIndex = w.reserve(6);
    putInt32(w, atPartitionIndex, "partitionIndex", partitionIndex);
    putInt16(w, atPartitionIndex + 4, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterPartitionReassignmentsResponseReassignableTopicResponseList(
  w: Writer,
  list: readonly AlterPartitionReassignmentsResponseReassignableTopicResponseInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeAlterPartitionReassignmentsResponseReassignablePartitionResponseList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAlterPartitionReassignmentsResponse(
  w: Writer,
  m: AlterPartitionReassignmentsResponseInit,
  version: number,
): void {
  const {
    throttleTimeMs,
    allowReplicationFactorChange = true,
    errorCode,
    errorMessage,
    responses,
    unknownTaggedFields,
  } = m;
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (version >= 1) writeBool(w, "allowReplicationFactorChange", allowReplicationFactorChange);
  writeInt16(w, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeAlterPartitionReassignmentsResponseReassignableTopicResponseList(
    w,
    responses,
    writeCount(w, "responses", responses, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The AlterPartitionReassignments API for clients: encodes requests and decodes responses.
 */
export const AlterPartitionReassignments: Api<
  AlterPartitionReassignmentsRequestInit,
  AlterPartitionReassignmentsResponse
> = {
  name: "AlterPartitionReassignments",
  key: 45,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 0,
  encodeRequest: encodeAlterPartitionReassignmentsRequest,
  decodeResponse: decodeAlterPartitionReassignmentsResponse,
};

/**
 * The AlterPartitionReassignments API for servers: decodes requests and encodes responses.
 */
export const AlterPartitionReassignmentsServer: ServerApi<
  AlterPartitionReassignmentsRequest,
  AlterPartitionReassignmentsResponseInit
> = {
  name: "AlterPartitionReassignments",
  key: 45,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeAlterPartitionReassignmentsRequest,
  encodeResponse: encodeAlterPartitionReassignmentsResponse,
};

const alterPartitionReassignmentsRequestReassignablePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    {
      name: "replicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
  ],
};

const alterPartitionReassignmentsRequestReassignableTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterPartitionReassignmentsRequestReassignablePartitionShape,
      required: true,
    },
  ],
};

/** Describes AlterPartitionReassignmentsRequest for `formatJson` and `parseJson`. */
export const alterPartitionReassignmentsRequestShape: Shape = {
  name: "AlterPartitionReassignmentsRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "timeoutMs", type: "int32", versions: [0, 32767], default: 60000 },
    { name: "allowReplicationFactorChange", type: "bool", versions: [1, 32767], default: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterPartitionReassignmentsRequestReassignableTopicShape,
      required: true,
    },
  ],
};

const alterPartitionReassignmentsResponseReassignablePartitionResponseShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const alterPartitionReassignmentsResponseReassignableTopicResponseShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterPartitionReassignmentsResponseReassignablePartitionResponseShape,
    },
  ],
};

/** Describes AlterPartitionReassignmentsResponse for `formatJson` and `parseJson`. */
export const alterPartitionReassignmentsResponseShape: Shape = {
  name: "AlterPartitionReassignmentsResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "allowReplicationFactorChange",
      type: "bool",
      versions: [1, 32767],
      default: true,
      ignorable: true,
    },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: alterPartitionReassignmentsResponseReassignableTopicResponseShape,
    },
  ],
};
