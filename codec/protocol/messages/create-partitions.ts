// Generated from schemas/clients/CreatePartitions{Request,Response}.json. Do not edit.

/**
 * The CreatePartitions API (key 37), versions 0-3.
 *
 * Adds partitions to existing topics (KIP-195). An admin client sends it to the controller that
 * Metadata names, which in KRaft is a broker that forwards it, and needs the `ALTER` permission
 * on each topic. Existing records do not move, so a key can map to a different partition
 * afterwards.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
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

/** The codec of CreatePartitionsRequest, for registries and tracing. */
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
};

/** A struct in CreatePartitionsRequest, versions 0-3. */
export interface CreatePartitionsRequestAssignment {
  /**
   * The node IDs of the brokers for this partition, with the preferred leader first. They must be
   * distinct, registered and as many as the topic's replication factor, or
   * INVALID_REPLICA_ASSIGNMENT (39) follows.
   *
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
  /**
   * The node IDs of the brokers for this partition, with the preferred leader first. They must be
   * distinct, registered and as many as the topic's replication factor, or
   * INVALID_REPLICA_ASSIGNMENT (39) follows.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode CreatePartitionsRequestAssignment.brokerIds}.
   */
  brokerIds: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in CreatePartitionsRequest, versions 0-3. */
export interface CreatePartitionsRequestTopic {
  /**
   * The topic to add partitions to. If it does not exist, it fails with UNKNOWN_TOPIC_OR_PARTITION
   * (3).
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from CreatePartitionsRequest.json CreatePartitionsTopic.Name
   */
  name: string;
  /**
   * The total number of partitions that the topic should have, not the number to add. Unless it
   * exceeds the current number, the topic fails with INVALID_PARTITIONS (37).
   *
   * Type int32, versions 0+.
   *
   * @generated from CreatePartitionsRequest.json CreatePartitionsTopic.Count
   */
  count: number;
  /**
   * The replicas of each new partition, in partition order, or null to let the controller place
   * them. There must be exactly one entry for each partition that is added.
   *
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
  /**
   * The topic to add partitions to. If it does not exist, it fails with UNKNOWN_TOPIC_OR_PARTITION
   * (3).
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode CreatePartitionsRequestTopic.name}.
   */
  name: string;
  /**
   * The total number of partitions that the topic should have, not the number to add. Unless it
   * exceeds the current number, the topic fails with INVALID_PARTITIONS (37).
   *
   * Type int32, versions 0+.
   * See {@linkcode CreatePartitionsRequestTopic.count}.
   */
  count: number;
  /**
   * The replicas of each new partition, in partition order, or null to let the controller place
   * them. There must be exactly one entry for each partition that is added.
   *
   * Type []CreatePartitionsAssignment, versions 0+, nullable in 0+.
   * See {@linkcode CreatePartitionsRequestTopic.assignments}. Default: null.
   */
  assignments?: readonly CreatePartitionsRequestAssignmentInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Adds partitions to existing topics (KIP-195). An admin client sends it to the controller that
 * Metadata names, which in KRaft is a broker that forwards it, and needs the `ALTER` permission
 * on each topic. Existing records do not move, so a key can map to a different partition
 * afterwards.
 *
 * A request with API key 37. Versions: 0-3. Flexible versions: 2+.
 */
export interface CreatePartitionsRequest {
  /**
   * The topics to grow, each of which succeeds or fails separately. A topic that is listed twice
   * fails with INVALID_REQUEST (42).
   *
   * Type []CreatePartitionsTopic, versions 0+.
   *
   * @generated from CreatePartitionsRequest.json Topics
   */
  topics: readonly CreatePartitionsRequestTopic[];
  /**
   * How long the controller may take, in milliseconds, before it returns REQUEST_TIMED_OUT (7). A
   * timeout does not prove that the partitions were not created.
   *
   * Type int32, versions 0+.
   *
   * @generated from CreatePartitionsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * Set this to true to check the request and receive any errors without creating partitions.
   *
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

/**
 * Adds partitions to existing topics (KIP-195). An admin client sends it to the controller that
 * Metadata names, which in KRaft is a broker that forwards it, and needs the `ALTER` permission
 * on each topic. Existing records do not move, so a key can map to a different partition
 * afterwards.
 *
 * The input for encoding CreatePartitionsRequest. Omitted fields get their default value.
 */
export interface CreatePartitionsRequestInit {
  /**
   * The topics to grow, each of which succeeds or fails separately. A topic that is listed twice
   * fails with INVALID_REQUEST (42).
   *
   * Type []CreatePartitionsTopic, versions 0+.
   * See {@linkcode CreatePartitionsRequest.topics}.
   */
  topics: readonly CreatePartitionsRequestTopicInit[];
  /**
   * How long the controller may take, in milliseconds, before it returns REQUEST_TIMED_OUT (7). A
   * timeout does not prove that the partitions were not created.
   *
   * Type int32, versions 0+.
   * See {@linkcode CreatePartitionsRequest.timeoutMs}. Default: 60000.
   */
  timeoutMs?: number | undefined;
  /**
   * Set this to true to check the request and receive any errors without creating partitions.
   *
   * Type bool, versions 0+.
   * See {@linkcode CreatePartitionsRequest.validateOnly}. Default: false.
   */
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
      assignments: readCreatePartitionsRequestAssignmentList(
        r,
        readNullableCount(r, "assignments", flexible, version >= 2 ? 2 : 4),
        version,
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
    const raw: AnyStruct = m;
    if (raw.Assignments !== undefined) checkSpelling(w, m, "assignments");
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
  const raw: AnyStruct = m;
  if (raw.TimeoutMs !== undefined || raw.timeout_ms !== undefined) checkSpelling(w, m, "timeoutMs");
  if (raw.ValidateOnly !== undefined || raw.validate_only !== undefined) {
    checkSpelling(w, m, "validateOnly");
  }
  writeCreatePartitionsRequestTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  let p = w.reserve(5);
  p = putInt32(w, p, "timeoutMs", timeoutMs);
  putBool(w, p, "validateOnly", validateOnly);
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

/** The codec of CreatePartitionsResponse, for registries and tracing. */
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
};

/** A struct in CreatePartitionsResponse, versions 0-3. */
export interface CreatePartitionsResponseTopicResult {
  /**
   * The topic name from the request, by which the client matches this result.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from CreatePartitionsResponse.json CreatePartitionsTopicResult.Name
   */
  name: string;
  /**
   * 0 on success. Errors include INVALID_PARTITIONS (37), INVALID_REPLICA_ASSIGNMENT (39),
   * UNKNOWN_TOPIC_OR_PARTITION (3), TOPIC_AUTHORIZATION_FAILED (29) and, from version 3,
   * THROTTLING_QUOTA_EXCEEDED (89).
   *
   * Type int16, versions 0+.
   *
   * @generated from CreatePartitionsResponse.json CreatePartitionsTopicResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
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
  /**
   * The topic name from the request, by which the client matches this result.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode CreatePartitionsResponseTopicResult.name}.
   */
  name: string;
  /**
   * 0 on success. Errors include INVALID_PARTITIONS (37), INVALID_REPLICA_ASSIGNMENT (39),
   * UNKNOWN_TOPIC_OR_PARTITION (3), TOPIC_AUTHORIZATION_FAILED (29) and, from version 3,
   * THROTTLING_QUOTA_EXCEEDED (89).
   *
   * Type int16, versions 0+.
   * See {@linkcode CreatePartitionsResponseTopicResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode CreatePartitionsResponseTopicResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns whether the partitions of each topic were created. They can take a moment to appear in
 * Metadata. After NOT_CONTROLLER (41), refresh the metadata and retry. After
 * THROTTLING_QUOTA_EXCEEDED (89), wait for `throttleTimeMs` and retry (KIP-599).
 *
 * A response with API key 37. Versions: 0-3. Flexible versions: 2+.
 */
export interface CreatePartitionsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from CreatePartitionsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each requested topic, including those that failed, and not necessarily in the
   * order of the request.
   *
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
 * Returns whether the partitions of each topic were created. They can take a moment to appear in
 * Metadata. After NOT_CONTROLLER (41), refresh the metadata and retry. After
 * THROTTLING_QUOTA_EXCEEDED (89), wait for `throttleTimeMs` and retry (KIP-599).
 *
 * The input for encoding CreatePartitionsResponse. Omitted fields get their default value.
 */
export interface CreatePartitionsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode CreatePartitionsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each requested topic, including those that failed, and not necessarily in the
   * order of the request.
   *
   * Type []CreatePartitionsTopicResult, versions 0+.
   * See {@linkcode CreatePartitionsResponse.results}.
   */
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
    const { name, errorCode = 0, errorMessage = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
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
  const { throttleTimeMs = 0, results, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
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

/**
 * The CreatePartitions API for clients: encodes requests and decodes responses.
 *
 * Adds partitions to existing topics (KIP-195). An admin client sends it to the controller that
 * Metadata names, which in KRaft is a broker that forwards it, and needs the `ALTER` permission
 * on each topic. Existing records do not move, so a key can map to a different partition
 * afterwards.
 *
 * Returns whether the partitions of each topic were created. They can take a moment to appear in
 * Metadata. After NOT_CONTROLLER (41), refresh the metadata and retry. After
 * THROTTLING_QUOTA_EXCEEDED (89), wait for `throttleTimeMs` and retry (KIP-599).
 *
 * See {@linkcode CreatePartitionsRequest} and {@linkcode CreatePartitionsResponse} for the fields.
 */
export const CreatePartitions: Api<CreatePartitionsRequestInit, CreatePartitionsResponse> = {
  name: "CreatePartitions",
  key: 37,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: 2,
  throttlesFrom: 1,
  requestFields: {
    topics: [{
      name: true,
      count: true,
      assignments: [{
        brokerIds: true,
      }],
    }],
    timeoutMs: true,
    validateOnly: true,
  },
  encodeRequest: encodeCreatePartitionsRequest,
  decodeResponse: decodeCreatePartitionsResponse,
  requestWriter: [encodeCreatePartitionsRequest, 0, 3, writeCreatePartitionsRequest],
  responseReader: [decodeCreatePartitionsResponse, 0, 3, readCreatePartitionsResponse],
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
  responseWriter: [encodeCreatePartitionsResponse, 0, 3, writeCreatePartitionsResponse],
  requestReader: [decodeCreatePartitionsRequest, 0, 3, readCreatePartitionsRequest],
};

const createPartitionsRequestAssignmentShape: StructShape = {
  fields: [
    {
      name: "brokerIds",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
  ],
};

const createPartitionsRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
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
export const createPartitionsRequestShape: Shape<CreatePartitionsRequest> = {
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
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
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
export const createPartitionsResponseShape: Shape<CreatePartitionsResponse> = {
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
