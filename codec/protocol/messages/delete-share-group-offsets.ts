// Generated from schemas/clients/DeleteShareGroupOffsets{Request,Response}.json. Do not edit.

/**
 * The DeleteShareGroupOffsets API (key 92), versions 0.
 *
 * An admin client sends this to the group coordinator to delete a share group's offsets and
 * delivery state for whole topics (KIP-932). The group must have no members. If it consumes the
 * topics again, it starts according to `share.auto.offset.reset`. It requires `DELETE` on the
 * group and `READ` on each topic.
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
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  putUuid,
  readCount,
  type Reader,
  readInt16,
  readInt32,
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
  writeCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a DeleteShareGroupOffsetsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteShareGroupOffsetsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteShareGroupOffsetsRequest {
  return runDecode(
    "DeleteShareGroupOffsetsRequest",
    0,
    0,
    readDeleteShareGroupOffsetsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DeleteShareGroupOffsetsRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteShareGroupOffsetsRequest(
  message: DeleteShareGroupOffsetsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "DeleteShareGroupOffsetsRequest",
    0,
    0,
    writeDeleteShareGroupOffsetsRequest,
    message,
    version,
  );
}

/** The codec of DeleteShareGroupOffsetsRequest, for registries and tracing. */
export const DeleteShareGroupOffsetsRequestCodec: MessageCodec<
  DeleteShareGroupOffsetsRequest,
  DeleteShareGroupOffsetsRequestInit
> = {
  name: "DeleteShareGroupOffsetsRequest",
  type: "request",
  module: "clients",
  apiKey: 92,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDeleteShareGroupOffsetsRequest,
  encode: encodeDeleteShareGroupOffsetsRequest,
};

/** A struct in DeleteShareGroupOffsetsRequest, versions 0. */
export interface DeleteShareGroupOffsetsRequestTopic {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DeleteShareGroupOffsetsRequest.json DeleteShareGroupOffsetsRequestTopic.TopicName
   */
  topicName: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteShareGroupOffsetsRequestTopic. Omitted fields get their default value.
 */
export interface DeleteShareGroupOffsetsRequestTopicInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DeleteShareGroupOffsetsRequestTopic.topicName}.
   */
  topicName: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * An admin client sends this to the group coordinator to delete a share group's offsets and
 * delivery state for whole topics (KIP-932). The group must have no members. If it consumes the
 * topics again, it starts according to `share.auto.offset.reset`. It requires `DELETE` on the
 * group and `READ` on each topic.
 *
 * A request with API key 92. Versions: 0. Flexible versions: 0+.
 */
export interface DeleteShareGroupOffsetsRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from DeleteShareGroupOffsetsRequest.json GroupId
   */
  groupId: string;
  /**
   * The topics whose state to delete, in all of their partitions. Single partitions cannot be
   * selected.
   *
   * Type []DeleteShareGroupOffsetsRequestTopic, versions 0+.
   *
   * @generated from DeleteShareGroupOffsetsRequest.json Topics
   */
  topics: readonly DeleteShareGroupOffsetsRequestTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to the group coordinator to delete a share group's offsets and
 * delivery state for whole topics (KIP-932). The group must have no members. If it consumes the
 * topics again, it starts according to `share.auto.offset.reset`. It requires `DELETE` on the
 * group and `READ` on each topic.
 *
 * The input for encoding DeleteShareGroupOffsetsRequest. Omitted fields get their default value.
 */
export interface DeleteShareGroupOffsetsRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode DeleteShareGroupOffsetsRequest.groupId}.
   */
  groupId: string;
  /**
   * The topics whose state to delete, in all of their partitions. Single partitions cannot be
   * selected.
   *
   * Type []DeleteShareGroupOffsetsRequestTopic, versions 0+.
   * See {@linkcode DeleteShareGroupOffsetsRequest.topics}.
   */
  topics: readonly DeleteShareGroupOffsetsRequestTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteShareGroupOffsetsRequestTopicList(
  r: Reader,
  n: number,
): readonly DeleteShareGroupOffsetsRequestTopic[] {
  const list = allocateList<DeleteShareGroupOffsetsRequestTopic>(r, n, 40);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteShareGroupOffsetsRequestTopic = {
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteShareGroupOffsetsRequest(r: Reader): DeleteShareGroupOffsetsRequest {
  const m: DeleteShareGroupOffsetsRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    topics: readDeleteShareGroupOffsetsRequestTopicList(r, readCount(r, "topics", COMPACT, 2)),
  };
  readTags(r, m);
  return m;
}

function writeDeleteShareGroupOffsetsRequestTopicList(
  w: Writer,
  list: readonly DeleteShareGroupOffsetsRequestTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteShareGroupOffsetsRequest(
  w: Writer,
  m: DeleteShareGroupOffsetsRequestInit,
): void {
  const { groupId, topics, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, COMPACT);
  writeDeleteShareGroupOffsetsRequestTopicList(w, topics, writeCount(w, "topics", topics, COMPACT));
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a DeleteShareGroupOffsetsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteShareGroupOffsetsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteShareGroupOffsetsResponse {
  return runDecode(
    "DeleteShareGroupOffsetsResponse",
    0,
    0,
    readDeleteShareGroupOffsetsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DeleteShareGroupOffsetsResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteShareGroupOffsetsResponse(
  message: DeleteShareGroupOffsetsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "DeleteShareGroupOffsetsResponse",
    0,
    0,
    writeDeleteShareGroupOffsetsResponse,
    message,
    version,
  );
}

/** The codec of DeleteShareGroupOffsetsResponse, for registries and tracing. */
export const DeleteShareGroupOffsetsResponseCodec: MessageCodec<
  DeleteShareGroupOffsetsResponse,
  DeleteShareGroupOffsetsResponseInit
> = {
  name: "DeleteShareGroupOffsetsResponse",
  type: "response",
  module: "clients",
  apiKey: 92,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDeleteShareGroupOffsetsResponse,
  encode: encodeDeleteShareGroupOffsetsResponse,
};

/** A struct in DeleteShareGroupOffsetsResponse, versions 0. */
export interface DeleteShareGroupOffsetsResponseTopic {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DeleteShareGroupOffsetsResponse.json DeleteShareGroupOffsetsResponseTopic.TopicName
   */
  topicName: string;
  /**
   * The UUID of the topic whose state was deleted (KIP-516). It can be the zero UUID if the topic
   * has an error.
   *
   * Type uuid, versions 0+.
   *
   * @generated from DeleteShareGroupOffsetsResponse.json DeleteShareGroupOffsetsResponseTopic.TopicId
   */
  topicId: string;
  /**
   * 0 if the offsets were deleted. Errors include TOPIC_AUTHORIZATION_FAILED (29), and
   * UNKNOWN_TOPIC_OR_PARTITION (3) if the topic does not exist or the group has no state for it.
   *
   * Type int16, versions 0+.
   *
   * @generated from DeleteShareGroupOffsetsResponse.json DeleteShareGroupOffsetsResponseTopic.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from DeleteShareGroupOffsetsResponse.json DeleteShareGroupOffsetsResponseTopic.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteShareGroupOffsetsResponseTopic. Omitted fields get their default value.
 */
export interface DeleteShareGroupOffsetsResponseTopicInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DeleteShareGroupOffsetsResponseTopic.topicName}.
   */
  topicName: string;
  /**
   * The UUID of the topic whose state was deleted (KIP-516). It can be the zero UUID if the topic
   * has an error.
   *
   * Type uuid, versions 0+.
   * See {@linkcode DeleteShareGroupOffsetsResponseTopic.topicId}.
   */
  topicId: string;
  /**
   * 0 if the offsets were deleted. Errors include TOPIC_AUTHORIZATION_FAILED (29), and
   * UNKNOWN_TOPIC_OR_PARTITION (3) if the topic does not exist or the group has no state for it.
   *
   * Type int16, versions 0+.
   * See {@linkcode DeleteShareGroupOffsetsResponseTopic.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode DeleteShareGroupOffsetsResponseTopic.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reports for each topic whether the group's offsets were deleted. After NON_EMPTY_GROUP (68),
 * stop the group's consumers and try again. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * A response with API key 92. Versions: 0. Flexible versions: 0+.
 */
export interface DeleteShareGroupOffsetsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from DeleteShareGroupOffsetsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error that applies to the whole request, or 0. Errors include NOT_COORDINATOR (16),
   * GROUP_AUTHORIZATION_FAILED (30), NON_EMPTY_GROUP (68) and GROUP_ID_NOT_FOUND (69).
   *
   * Type int16, versions 0+.
   *
   * @generated from DeleteShareGroupOffsetsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from DeleteShareGroupOffsetsResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The outcome for each topic, including those that failed, in no particular order. It is empty if
   * the whole request failed.
   *
   * Type []DeleteShareGroupOffsetsResponseTopic, versions 0+.
   *
   * @generated from DeleteShareGroupOffsetsResponse.json Responses
   */
  responses: readonly DeleteShareGroupOffsetsResponseTopic[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports for each topic whether the group's offsets were deleted. After NON_EMPTY_GROUP (68),
 * stop the group's consumers and try again. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * The input for encoding DeleteShareGroupOffsetsResponse. Omitted fields get their default value.
 */
export interface DeleteShareGroupOffsetsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode DeleteShareGroupOffsetsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error that applies to the whole request, or 0. Errors include NOT_COORDINATOR (16),
   * GROUP_AUTHORIZATION_FAILED (30), NON_EMPTY_GROUP (68) and GROUP_ID_NOT_FOUND (69).
   *
   * Type int16, versions 0+.
   * See {@linkcode DeleteShareGroupOffsetsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode DeleteShareGroupOffsetsResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The outcome for each topic, including those that failed, in no particular order. It is empty if
   * the whole request failed.
   *
   * Type []DeleteShareGroupOffsetsResponseTopic, versions 0+.
   * See {@linkcode DeleteShareGroupOffsetsResponse.responses}.
   */
  responses: readonly DeleteShareGroupOffsetsResponseTopicInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteShareGroupOffsetsResponseTopicList(
  r: Reader,
  n: number,
): readonly DeleteShareGroupOffsetsResponseTopic[] {
  const list = allocateList<DeleteShareGroupOffsetsResponseTopic>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteShareGroupOffsetsResponseTopic = {
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      topicId: readUuid(r, "topicId"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteShareGroupOffsetsResponse(r: Reader): DeleteShareGroupOffsetsResponse {
  const m: DeleteShareGroupOffsetsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    responses: readDeleteShareGroupOffsetsResponseTopicList(
      r,
      readCount(r, "responses", COMPACT, 21),
    ),
  };
  readTags(r, m);
  return m;
}

function writeDeleteShareGroupOffsetsResponseTopicList(
  w: Writer,
  list: readonly DeleteShareGroupOffsetsResponseTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, topicId, errorCode = 0, errorMessage = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    writeString(w, "topicName", topicName, COMPACT);
    let p = w.reserve(18);
    p = putUuid(w, p, "topicId", topicId);
    putInt16(w, p, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteShareGroupOffsetsResponse(
  w: Writer,
  m: DeleteShareGroupOffsetsResponseInit,
): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    errorMessage = null,
    responses,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeDeleteShareGroupOffsetsResponseTopicList(
    w,
    responses,
    writeCount(w, "responses", responses, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The DeleteShareGroupOffsets API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to the group coordinator to delete a share group's offsets and
 * delivery state for whole topics (KIP-932). The group must have no members. If it consumes the
 * topics again, it starts according to `share.auto.offset.reset`. It requires `DELETE` on the
 * group and `READ` on each topic.
 *
 * Reports for each topic whether the group's offsets were deleted. After NON_EMPTY_GROUP (68),
 * stop the group's consumers and try again. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * See {@linkcode DeleteShareGroupOffsetsRequest} and {@linkcode DeleteShareGroupOffsetsResponse} for the fields.
 */
export const DeleteShareGroupOffsets: Api<
  DeleteShareGroupOffsetsRequestInit,
  DeleteShareGroupOffsetsResponse
> = {
  name: "DeleteShareGroupOffsets",
  key: 92,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    groupId: true,
    topics: [{
      topicName: true,
    }],
  },
  encodeRequest: encodeDeleteShareGroupOffsetsRequest,
  decodeResponse: decodeDeleteShareGroupOffsetsResponse,
  requestWriter: [encodeDeleteShareGroupOffsetsRequest, 0, 0, writeDeleteShareGroupOffsetsRequest],
  responseReader: [
    decodeDeleteShareGroupOffsetsResponse,
    0,
    0,
    readDeleteShareGroupOffsetsResponse,
  ],
};

/** The DeleteShareGroupOffsets API for servers: decodes requests and encodes responses. */
export const DeleteShareGroupOffsetsServer: ServerApi<
  DeleteShareGroupOffsetsRequest,
  DeleteShareGroupOffsetsResponseInit
> = {
  name: "DeleteShareGroupOffsets",
  key: 92,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeDeleteShareGroupOffsetsRequest,
  encodeResponse: encodeDeleteShareGroupOffsetsResponse,
  responseWriter: [
    encodeDeleteShareGroupOffsetsResponse,
    0,
    0,
    writeDeleteShareGroupOffsetsResponse,
  ],
  requestReader: [decodeDeleteShareGroupOffsetsRequest, 0, 0, readDeleteShareGroupOffsetsRequest],
};

const deleteShareGroupOffsetsRequestTopicShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [0, 32767],
      entityType: "topicName",
      required: true,
    },
  ],
};

/** Describes DeleteShareGroupOffsetsRequest for `formatJson` and `parseJson`. */
export const deleteShareGroupOffsetsRequestShape: Shape<DeleteShareGroupOffsetsRequest> = {
  name: "DeleteShareGroupOffsetsRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteShareGroupOffsetsRequestTopicShape,
      required: true,
    },
  ],
};

const deleteShareGroupOffsetsResponseTopicShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "topicId", type: "uuid", versions: [0, 32767] },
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

/** Describes DeleteShareGroupOffsetsResponse for `formatJson` and `parseJson`. */
export const deleteShareGroupOffsetsResponseShape: Shape<DeleteShareGroupOffsetsResponse> = {
  name: "DeleteShareGroupOffsetsResponse",
  minVersion: 0,
  maxVersion: 0,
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
    {
      name: "responses",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteShareGroupOffsetsResponseTopicShape,
    },
  ],
};
