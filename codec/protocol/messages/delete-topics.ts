// Generated from schemas/clients/DeleteTopics{Request,Response}.json. Do not edit.

/**
 * The DeleteTopics API (key 20), versions 0-6.
 *
 * An admin client sends this to delete topics and all of their records, by name or, from version
 * 6, by ID (KIP-516). In KRaft, any broker forwards it to the active controller; with ZooKeeper,
 * it must be sent to the controller. It requires `delete.topic.enable`. Kafka 4 removed version
 * 0.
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
  EMPTY,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  putInt16,
  putUuid,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readList,
  readNullableString,
  readString,
  readTags,
  readUuid,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeList,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a DeleteTopicsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 6.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteTopicsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteTopicsRequest {
  return runDecode("DeleteTopicsRequest", 0, 6, readDeleteTopicsRequest, body, version, options);
}

/**
 * Encodes a DeleteTopicsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 6.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteTopicsRequest(
  message: DeleteTopicsRequestInit,
  version: number,
): Bytes {
  return runEncode("DeleteTopicsRequest", 0, 6, writeDeleteTopicsRequest, message, version);
}

/** The codec of DeleteTopicsRequest, for registries and tracing. */
export const DeleteTopicsRequestCodec: MessageCodec<
  DeleteTopicsRequest,
  DeleteTopicsRequestInit
> = {
  name: "DeleteTopicsRequest",
  type: "request",
  module: "clients",
  apiKey: 20,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 4,
  decode: decodeDeleteTopicsRequest,
  encode: encodeDeleteTopicsRequest,
};

/** A struct in DeleteTopicsRequest, versions 6. */
export interface DeleteTopicsRequestDeleteTopicState {
  /**
   * Selects the topic by name. Use null to select it by `topicId`.
   *
   * Type string, versions 6+, nullable in 6+, default null, entity type topicName.
   *
   * @generated from DeleteTopicsRequest.json DeleteTopicState.Name
   */
  name: string | null;
  /**
   * Selects the topic by ID, which cannot match a newer topic of the same name. Use the zero UUID
   * to select it by `name`.
   *
   * Type uuid, versions 6+.
   *
   * @generated from DeleteTopicsRequest.json DeleteTopicState.TopicId
   */
  topicId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteTopicsRequestDeleteTopicState. Omitted fields get their default value.
 */
export interface DeleteTopicsRequestDeleteTopicStateInit {
  /**
   * Selects the topic by name. Use null to select it by `topicId`.
   *
   * Type string, versions 6+, nullable in 6+, default null, entity type topicName.
   * See {@linkcode DeleteTopicsRequestDeleteTopicState.name}.
   */
  name?: string | null | undefined;
  /**
   * Selects the topic by ID, which cannot match a newer topic of the same name. Use the zero UUID
   * to select it by `name`.
   *
   * Type uuid, versions 6+.
   * See {@linkcode DeleteTopicsRequestDeleteTopicState.topicId}. Default: "AAAAAAAAAAAAAAAAAAAAAA".
   */
  topicId?: string | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * An admin client sends this to delete topics and all of their records, by name or, from version
 * 6, by ID (KIP-516). In KRaft, any broker forwards it to the active controller; with ZooKeeper,
 * it must be sent to the controller. It requires `delete.topic.enable`. Kafka 4 removed version
 * 0.
 *
 * A request with API key 20. Versions: 0-6. Flexible versions: 4+.
 */
export interface DeleteTopicsRequest {
  /**
   * The topics to delete, each selected by either name or ID. An entry with both or neither fails
   * with INVALID_REQUEST (42).
   *
   * Type []DeleteTopicState, versions 6+.
   *
   * @generated from DeleteTopicsRequest.json Topics
   */
  topics: readonly DeleteTopicsRequestDeleteTopicState[];
  /**
   * The topics to delete, as exact names and not patterns. From version 6, `topics` replaces it.
   *
   * Type []string, versions 0-5, ignorable, entity type topicName.
   *
   * @generated from DeleteTopicsRequest.json TopicNames
   */
  topicNames: readonly string[];
  /**
   * How long the controller may take, in milliseconds, before it returns REQUEST_TIMED_OUT (7). A
   * topic can still be deleted after a timeout.
   *
   * Type int32, versions 0+.
   *
   * @generated from DeleteTopicsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to delete topics and all of their records, by name or, from version
 * 6, by ID (KIP-516). In KRaft, any broker forwards it to the active controller; with ZooKeeper,
 * it must be sent to the controller. It requires `delete.topic.enable`. Kafka 4 removed version
 * 0.
 *
 * The input for encoding DeleteTopicsRequest. Omitted fields get their default value.
 */
export interface DeleteTopicsRequestInit {
  /**
   * The topics to delete, each selected by either name or ID. An entry with both or neither fails
   * with INVALID_REQUEST (42).
   *
   * Type []DeleteTopicState, versions 6+.
   * See {@linkcode DeleteTopicsRequest.topics}.
   */
  topics?: readonly DeleteTopicsRequestDeleteTopicStateInit[] | undefined;
  /**
   * The topics to delete, as exact names and not patterns. From version 6, `topics` replaces it.
   *
   * Type []string, versions 0-5, ignorable, entity type topicName.
   * See {@linkcode DeleteTopicsRequest.topicNames}.
   */
  topicNames?: readonly string[] | undefined;
  /**
   * How long the controller may take, in milliseconds, before it returns REQUEST_TIMED_OUT (7). A
   * topic can still be deleted after a timeout.
   *
   * Type int32, versions 0+.
   * See {@linkcode DeleteTopicsRequest.timeoutMs}. Default: 60000.
   */
  timeoutMs?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteTopicsRequestDeleteTopicStateList(
  r: Reader,
  n: number,
): readonly DeleteTopicsRequestDeleteTopicState[] {
  const list = allocateList<DeleteTopicsRequestDeleteTopicState>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteTopicsRequestDeleteTopicState = {
      name: readNullableString(r, "name", COMPACT, decodeCachedText),
      topicId: readUuid(r, "topicId"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteTopicsRequest(r: Reader, version: number): DeleteTopicsRequest {
  const flexible = version >= 4;
  const m: DeleteTopicsRequest = {
    topics: version >= 6 ? readDeleteTopicsRequestDeleteTopicStateList(
      r,
      readCount(r, "topics", flexible, 18),
    )
      : EMPTY,
    topicNames: version >= 6 ? EMPTY
      : readList(
        r,
        readCount(r, "topicNames", flexible, version >= 4 ? 1 : 2),
        (r, i) => readString(r, i, flexible, decodeCachedText),
      ),
    timeoutMs: readInt32(r, "timeoutMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteTopicsRequestDeleteTopicStateList(
  w: Writer,
  list: readonly DeleteTopicsRequestDeleteTopicStateInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterStruct(i, m);
    const { name = null, topicId = ZERO_UUID, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Name !== undefined) checkSpelling(w, m, "name");
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    writeNullableString(w, "name", name, COMPACT);
    writeUuid(w, "topicId", topicId);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteTopicsRequest(w: Writer, m: DeleteTopicsRequestInit, version: number): void {
  const flexible = version >= 4;
  const { topics = EMPTY, topicNames = EMPTY, timeoutMs = 60000, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Topics !== undefined) checkSpelling(w, m, "topics");
  if (raw.TopicNames !== undefined || raw.topic_names !== undefined) {
    checkSpelling(w, m, "topicNames");
  }
  if (raw.TimeoutMs !== undefined || raw.timeout_ms !== undefined) checkSpelling(w, m, "timeoutMs");
  if (version >= 6) {
    writeDeleteTopicsRequestDeleteTopicStateList(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
    );
  }
  else requireDefault(w, "topics", isEmptyList(topics), "6+");
  if (version <= 5) {
    writeList(
      w,
      topicNames,
      writeCount(w, "topicNames", topicNames, flexible),
      (w, i, x) => writeString(w, i, x, flexible),
    );
  }
  writeInt32(w, "timeoutMs", timeoutMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a DeleteTopicsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 6.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteTopicsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteTopicsResponse {
  return runDecode("DeleteTopicsResponse", 0, 6, readDeleteTopicsResponse, body, version, options);
}

/**
 * Encodes a DeleteTopicsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 6.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteTopicsResponse(
  message: DeleteTopicsResponseInit,
  version: number,
): Bytes {
  return runEncode("DeleteTopicsResponse", 0, 6, writeDeleteTopicsResponse, message, version);
}

/** The codec of DeleteTopicsResponse, for registries and tracing. */
export const DeleteTopicsResponseCodec: MessageCodec<
  DeleteTopicsResponse,
  DeleteTopicsResponseInit
> = {
  name: "DeleteTopicsResponse",
  type: "response",
  module: "clients",
  apiKey: 20,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 4,
  decode: decodeDeleteTopicsResponse,
  encode: encodeDeleteTopicsResponse,
};

/** A struct in DeleteTopicsResponse, versions 0-6. */
export interface DeleteTopicsResponseDeletableTopicResult {
  /**
   * The topic that this result belongs to. It can be null if the topic was selected by ID and was
   * not deleted, for example because it is unknown or the client may not describe it.
   *
   * Type string, versions 0+, nullable in 6+, entity type topicName.
   *
   * @generated from DeleteTopicsResponse.json DeletableTopicResult.Name
   */
  name: string | null;
  /**
   * The ID of the topic that this result belongs to. It can be the zero UUID if the topic was
   * selected by name, especially after an error.
   *
   * Type uuid, versions 6+, ignorable.
   *
   * @generated from DeleteTopicsResponse.json DeletableTopicResult.TopicId
   */
  topicId: string;
  /**
   * 0 if the topic was deleted. Errors include UNKNOWN_TOPIC_OR_PARTITION (3),
   * TOPIC_AUTHORIZATION_FAILED (29), TOPIC_DELETION_DISABLED (73) and UNKNOWN_TOPIC_ID (100).
   *
   * Type int16, versions 0+.
   *
   * @generated from DeleteTopicsResponse.json DeletableTopicResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   *
   * @generated from DeleteTopicsResponse.json DeletableTopicResult.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteTopicsResponseDeletableTopicResult. Omitted fields get their default value.
 */
export interface DeleteTopicsResponseDeletableTopicResultInit {
  /**
   * The topic that this result belongs to. It can be null if the topic was selected by ID and was
   * not deleted, for example because it is unknown or the client may not describe it.
   *
   * Type string, versions 0+, nullable in 6+, entity type topicName.
   * See {@linkcode DeleteTopicsResponseDeletableTopicResult.name}.
   */
  name: string | null;
  /**
   * The ID of the topic that this result belongs to. It can be the zero UUID if the topic was
   * selected by name, especially after an error.
   *
   * Type uuid, versions 6+, ignorable.
   * See {@linkcode DeleteTopicsResponseDeletableTopicResult.topicId}.
   */
  topicId?: string | undefined;
  /**
   * 0 if the topic was deleted. Errors include UNKNOWN_TOPIC_OR_PARTITION (3),
   * TOPIC_AUTHORIZATION_FAILED (29), TOPIC_DELETION_DISABLED (73) and UNKNOWN_TOPIC_ID (100).
   *
   * Type int16, versions 0+.
   * See {@linkcode DeleteTopicsResponseDeletableTopicResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 5+, nullable in 5+, default null, ignorable.
   * See {@linkcode DeleteTopicsResponseDeletableTopicResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the outcome for each topic. Brokers remove the data asynchronously, and can still list
 * a deleted topic for a moment. The client finds the controller again after NOT_CONTROLLER (41),
 * and retries THROTTLING_QUOTA_EXCEEDED (89) after `throttleTimeMs` (KIP-599).
 *
 * A response with API key 20. Versions: 0-6. Flexible versions: 4+.
 */
export interface DeleteTopicsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   *
   * @generated from DeleteTopicsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each topic, including those that failed. A KRaft controller shuffles them, so
   * match them by name or ID.
   *
   * Type []DeletableTopicResult, versions 0+.
   *
   * @generated from DeleteTopicsResponse.json Responses
   */
  responses: readonly DeleteTopicsResponseDeletableTopicResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the outcome for each topic. Brokers remove the data asynchronously, and can still list
 * a deleted topic for a moment. The client finds the controller again after NOT_CONTROLLER (41),
 * and retries THROTTLING_QUOTA_EXCEEDED (89) after `throttleTimeMs` (KIP-599).
 *
 * The input for encoding DeleteTopicsResponse. Omitted fields get their default value.
 */
export interface DeleteTopicsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 1+, ignorable.
   * See {@linkcode DeleteTopicsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each topic, including those that failed. A KRaft controller shuffles them, so
   * match them by name or ID.
   *
   * Type []DeletableTopicResult, versions 0+.
   * See {@linkcode DeleteTopicsResponse.responses}.
   */
  responses: readonly DeleteTopicsResponseDeletableTopicResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteTopicsResponseDeletableTopicResultList(
  r: Reader,
  n: number,
  version: number,
): readonly DeleteTopicsResponseDeletableTopicResult[] {
  const flexible = version >= 4;
  const list = allocateList<DeleteTopicsResponseDeletableTopicResult>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteTopicsResponseDeletableTopicResult = {
      name: version >= 6 ? readNullableString(r, "name", flexible, decodeCachedText)
        : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 6 ? readUuid(r, "topicId") : ZERO_UUID,
      errorCode: readInt16(r, "errorCode"),
      errorMessage: version >= 5 ? readNullableString(r, "errorMessage", flexible) : null,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteTopicsResponse(r: Reader, version: number): DeleteTopicsResponse {
  const flexible = version >= 4;
  const m: DeleteTopicsResponse = {
    throttleTimeMs: version >= 1 ? readInt32(r, "throttleTimeMs") : 0,
    responses: readDeleteTopicsResponseDeletableTopicResultList(
      r,
      readCount(r, "responses", flexible, version >= 6 ? 21 : version >= 5 ? 5 : 4),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeDeleteTopicsResponseDeletableTopicResultList(
  w: Writer,
  list: readonly DeleteTopicsResponseDeletableTopicResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      name,
      topicId = ZERO_UUID,
      errorCode = 0,
      errorMessage = null,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    if (version >= 6) writeNullableString(w, "name", name, flexible);
    else writeString(w, "name", name, flexible);
    let p = w.reserve(18);
    if (version >= 6) p = putUuid(w, p, "topicId", topicId);
    p = putInt16(w, p, "errorCode", errorCode);
    w.position = p;
    if (version >= 5) writeNullableString(w, "errorMessage", errorMessage, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteTopicsResponse(w: Writer, m: DeleteTopicsResponseInit, version: number): void {
  const flexible = version >= 4;
  const { throttleTimeMs = 0, responses, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (version >= 1) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeDeleteTopicsResponseDeletableTopicResultList(
    w,
    responses,
    writeCount(w, "responses", responses, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The DeleteTopics API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to delete topics and all of their records, by name or, from version
 * 6, by ID (KIP-516). In KRaft, any broker forwards it to the active controller; with ZooKeeper,
 * it must be sent to the controller. It requires `delete.topic.enable`. Kafka 4 removed version
 * 0.
 *
 * Returns the outcome for each topic. Brokers remove the data asynchronously, and can still list
 * a deleted topic for a moment. The client finds the controller again after NOT_CONTROLLER (41),
 * and retries THROTTLING_QUOTA_EXCEEDED (89) after `throttleTimeMs` (KIP-599).
 *
 * See {@linkcode DeleteTopicsRequest} and {@linkcode DeleteTopicsResponse} for the fields.
 */
export const DeleteTopics: Api<DeleteTopicsRequestInit, DeleteTopicsResponse> = {
  name: "DeleteTopics",
  key: 20,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 4,
  throttlesFrom: 2,
  requestFields: {
    topics: [{
      name: true,
      topicId: true,
    }],
    topicNames: true,
    timeoutMs: true,
  },
  encodeRequest: encodeDeleteTopicsRequest,
  decodeResponse: decodeDeleteTopicsResponse,
  requestWriter: [encodeDeleteTopicsRequest, 0, 6, writeDeleteTopicsRequest],
  responseReader: [decodeDeleteTopicsResponse, 0, 6, readDeleteTopicsResponse],
};

/** The DeleteTopics API for servers: decodes requests and encodes responses. */
export const DeleteTopicsServer: ServerApi<DeleteTopicsRequest, DeleteTopicsResponseInit> = {
  name: "DeleteTopics",
  key: 20,
  minVersion: 0,
  maxVersion: 6,
  flexibleFrom: 4,
  decodeRequest: decodeDeleteTopicsRequest,
  encodeResponse: encodeDeleteTopicsResponse,
  responseWriter: [encodeDeleteTopicsResponse, 0, 6, writeDeleteTopicsResponse],
  requestReader: [decodeDeleteTopicsRequest, 0, 6, readDeleteTopicsRequest],
};

const deleteTopicsRequestDeleteTopicStateShape: StructShape = {
  fields: [
    {
      name: "name",
      type: "string",
      versions: [6, 32767],
      nullable: [6, 32767],
      default: null,
      entityType: "topicName",
    },
    { name: "topicId", type: "uuid", versions: [6, 32767] },
  ],
};

/** Describes DeleteTopicsRequest for `formatJson` and `parseJson`. */
export const deleteTopicsRequestShape: Shape<DeleteTopicsRequest> = {
  name: "DeleteTopicsRequest",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [6, 32767],
      struct: deleteTopicsRequestDeleteTopicStateShape,
    },
    {
      name: "topicNames",
      type: "string",
      array: true,
      versions: [0, 5],
      entityType: "topicName",
      ignorable: true,
    },
    { name: "timeoutMs", type: "int32", versions: [0, 32767] },
  ],
};

const deleteTopicsResponseDeletableTopicResultShape: StructShape = {
  fields: [
    {
      name: "name",
      type: "string",
      versions: [0, 32767],
      nullable: [6, 32767],
      entityType: "topicName",
    },
    { name: "topicId", type: "uuid", versions: [6, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [5, 32767],
      nullable: [5, 32767],
      default: null,
      ignorable: true,
    },
  ],
};

/** Describes DeleteTopicsResponse for `formatJson` and `parseJson`. */
export const deleteTopicsResponseShape: Shape<DeleteTopicsResponse> = {
  name: "DeleteTopicsResponse",
  minVersion: 0,
  maxVersion: 6,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [1, 32767], ignorable: true },
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteTopicsResponseDeletableTopicResultShape,
    },
  ],
};
