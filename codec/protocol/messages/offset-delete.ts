// Generated from schemas/clients/OffsetDelete{Request,Response}.json. Do not edit.

/**
 * The OffsetDelete API (key 47), versions 0.
 *
 * Deletes a group's committed offsets for some partitions (KIP-496). An admin client sends it to
 * the group's coordinator, and needs the `DELETE` permission on the group and `READ` on the
 * topics. A consumer group can have members, provided that none subscribes to those topics.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  CLASSIC,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readString,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  writeCount,
  writeInt32,
  type Writer,
  writeString,
} from "../wire/mod.ts";

/**
 * Decodes an OffsetDeleteRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetDeleteRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetDeleteRequest {
  return runDecode("OffsetDeleteRequest", 0, 0, readOffsetDeleteRequest, body, version, options);
}

/**
 * Encodes an OffsetDeleteRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetDeleteRequest(
  message: OffsetDeleteRequestInit,
  version: number,
): Bytes {
  return runEncode("OffsetDeleteRequest", 0, 0, writeOffsetDeleteRequest, message, version);
}

/** The codec of OffsetDeleteRequest, for registries and tracing. */
export const OffsetDeleteRequestCodec: MessageCodec<
  OffsetDeleteRequest,
  OffsetDeleteRequestInit
> = {
  name: "OffsetDeleteRequest",
  type: "request",
  module: "clients",
  apiKey: 47,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeOffsetDeleteRequest,
  encode: encodeOffsetDeleteRequest,
};

/** A struct in OffsetDeleteRequest, versions 0. */
export interface OffsetDeleteRequestPartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from OffsetDeleteRequest.json OffsetDeleteRequestPartition.PartitionIndex
   */
  partitionIndex: number;
}

/**
 * The input for encoding OffsetDeleteRequestPartition. Omitted fields get their default value.
 */
export interface OffsetDeleteRequestPartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode OffsetDeleteRequestPartition.partitionIndex}.
   */
  partitionIndex: number;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/** A struct in OffsetDeleteRequest, versions 0. */
export interface OffsetDeleteRequestTopic {
  /**
   * The name of the topic. If the group still subscribes to it, its partitions fail with
   * GROUP_SUBSCRIBED_TO_TOPIC (86).
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from OffsetDeleteRequest.json OffsetDeleteRequestTopic.Name
   */
  name: string;
  /**
   * The partitions to delete offsets for. One that exists but has no committed offset succeeds
   * without effect.
   *
   * Type []OffsetDeleteRequestPartition, versions 0+.
   *
   * @generated from OffsetDeleteRequest.json OffsetDeleteRequestTopic.Partitions
   */
  partitions: readonly OffsetDeleteRequestPartition[];
}

/**
 * The input for encoding OffsetDeleteRequestTopic. Omitted fields get their default value.
 */
export interface OffsetDeleteRequestTopicInit {
  /**
   * The name of the topic. If the group still subscribes to it, its partitions fail with
   * GROUP_SUBSCRIBED_TO_TOPIC (86).
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode OffsetDeleteRequestTopic.name}.
   */
  name: string;
  /**
   * The partitions to delete offsets for. One that exists but has no committed offset succeeds
   * without effect.
   *
   * Type []OffsetDeleteRequestPartition, versions 0+.
   * See {@linkcode OffsetDeleteRequestTopic.partitions}.
   */
  partitions: readonly OffsetDeleteRequestPartitionInit[];
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/**
 * Deletes a group's committed offsets for some partitions (KIP-496). An admin client sends it to
 * the group's coordinator, and needs the `DELETE` permission on the group and `READ` on the
 * topics. A consumer group can have members, provided that none subscribes to those topics.
 *
 * A request with API key 47. Versions: 0. Flexible versions: none.
 */
export interface OffsetDeleteRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from OffsetDeleteRequest.json GroupId
   */
  groupId: string;
  /**
   * The partitions whose committed offsets are deleted, grouped by topic. The group's other offsets
   * are kept.
   *
   * Type []OffsetDeleteRequestTopic, versions 0+.
   *
   * @generated from OffsetDeleteRequest.json Topics
   */
  topics: readonly OffsetDeleteRequestTopic[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Deletes a group's committed offsets for some partitions (KIP-496). An admin client sends it to
 * the group's coordinator, and needs the `DELETE` permission on the group and `READ` on the
 * topics. A consumer group can have members, provided that none subscribes to those topics.
 *
 * The input for encoding OffsetDeleteRequest. Omitted fields get their default value.
 */
export interface OffsetDeleteRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode OffsetDeleteRequest.groupId}.
   */
  groupId: string;
  /**
   * The partitions whose committed offsets are deleted, grouped by topic. The group's other offsets
   * are kept.
   *
   * Type []OffsetDeleteRequestTopic, versions 0+.
   * See {@linkcode OffsetDeleteRequest.topics}.
   */
  topics: readonly OffsetDeleteRequestTopicInit[];
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readOffsetDeleteRequestPartitionList(
  r: Reader,
  n: number,
): readonly OffsetDeleteRequestPartition[] {
  const list = allocateList<OffsetDeleteRequestPartition>(r, n, 40);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetDeleteRequestPartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetDeleteRequestTopicList(
  r: Reader,
  n: number,
): readonly OffsetDeleteRequestTopic[] {
  const list = allocateList<OffsetDeleteRequestTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetDeleteRequestTopic = {
      name: readString(r, "name", CLASSIC, decodeCachedText),
      partitions: readOffsetDeleteRequestPartitionList(r, readCount(r, "partitions", CLASSIC, 4)),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetDeleteRequest(r: Reader): OffsetDeleteRequest {
  const m: OffsetDeleteRequest = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    topics: readOffsetDeleteRequestTopicList(r, readCount(r, "topics", CLASSIC, 6)),
  };
  return m;
}

function writeOffsetDeleteRequestPartitionList(
  w: Writer,
  list: readonly OffsetDeleteRequestPartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, unknownTaggedFields } = m;
    writeInt32(w, "partitionIndex", partitionIndex);
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetDeleteRequestTopicList(
  w: Writer,
  list: readonly OffsetDeleteRequestTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, CLASSIC);
    writeOffsetDeleteRequestPartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, CLASSIC),
    );
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetDeleteRequest(w: Writer, m: OffsetDeleteRequestInit): void {
  const { groupId, topics, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeOffsetDeleteRequestTopicList(w, topics, writeCount(w, "topics", topics, CLASSIC));
  requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an OffsetDeleteResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetDeleteResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetDeleteResponse {
  return runDecode("OffsetDeleteResponse", 0, 0, readOffsetDeleteResponse, body, version, options);
}

/**
 * Encodes an OffsetDeleteResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetDeleteResponse(
  message: OffsetDeleteResponseInit,
  version: number,
): Bytes {
  return runEncode("OffsetDeleteResponse", 0, 0, writeOffsetDeleteResponse, message, version);
}

/** The codec of OffsetDeleteResponse, for registries and tracing. */
export const OffsetDeleteResponseCodec: MessageCodec<
  OffsetDeleteResponse,
  OffsetDeleteResponseInit
> = {
  name: "OffsetDeleteResponse",
  type: "response",
  module: "clients",
  apiKey: 47,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeOffsetDeleteResponse,
  encode: encodeOffsetDeleteResponse,
};

/** A struct in OffsetDeleteResponse, versions 0. */
export interface OffsetDeleteResponsePartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from OffsetDeleteResponse.json OffsetDeleteResponsePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the offset was deleted or there was none. Errors include GROUP_SUBSCRIBED_TO_TOPIC (86),
   * TOPIC_AUTHORIZATION_FAILED (29) and UNKNOWN_TOPIC_OR_PARTITION (3).
   *
   * Type int16, versions 0+.
   *
   * @generated from OffsetDeleteResponse.json OffsetDeleteResponsePartition.ErrorCode
   */
  errorCode: number;
}

/**
 * The input for encoding OffsetDeleteResponsePartition. Omitted fields get their default value.
 */
export interface OffsetDeleteResponsePartitionInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode OffsetDeleteResponsePartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the offset was deleted or there was none. Errors include GROUP_SUBSCRIBED_TO_TOPIC (86),
   * TOPIC_AUTHORIZATION_FAILED (29) and UNKNOWN_TOPIC_OR_PARTITION (3).
   *
   * Type int16, versions 0+.
   * See {@linkcode OffsetDeleteResponsePartition.errorCode}.
   */
  errorCode?: number | undefined;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/** A struct in OffsetDeleteResponse, versions 0. */
export interface OffsetDeleteResponseTopic {
  /**
   * The topic name from the request, by which the client matches these results.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from OffsetDeleteResponse.json OffsetDeleteResponseTopic.Name
   */
  name: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []OffsetDeleteResponsePartition, versions 0+.
   *
   * @generated from OffsetDeleteResponse.json OffsetDeleteResponseTopic.Partitions
   */
  partitions: readonly OffsetDeleteResponsePartition[];
}

/**
 * The input for encoding OffsetDeleteResponseTopic. Omitted fields get their default value.
 */
export interface OffsetDeleteResponseTopicInit {
  /**
   * The topic name from the request, by which the client matches these results.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode OffsetDeleteResponseTopic.name}.
   */
  name: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []OffsetDeleteResponsePartition, versions 0+.
   * See {@linkcode OffsetDeleteResponseTopic.partitions}.
   */
  partitions: readonly OffsetDeleteResponsePartitionInit[];
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/**
 * Returns whether each offset was deleted. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again and retry. After
 * GROUP_SUBSCRIBED_TO_TOPIC (86), stop or unsubscribe the consumers first.
 *
 * A response with API key 47. Versions: 0. Flexible versions: none.
 */
export interface OffsetDeleteResponse {
  /**
   * An error for the whole group, or 0. Errors include GROUP_ID_NOT_FOUND (69),
   * GROUP_AUTHORIZATION_FAILED (30), NOT_COORDINATOR (16), and NON_EMPTY_GROUP (68) for an active
   * group that is not a consumer group.
   *
   * Type int16, versions 0+.
   *
   * @generated from OffsetDeleteResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+, ignorable.
   *
   * @generated from OffsetDeleteResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * The outcome for every requested partition, grouped by topic. It is empty if the top-level
   * `errorCode` is not 0.
   *
   * Type []OffsetDeleteResponseTopic, versions 0+.
   *
   * @generated from OffsetDeleteResponse.json Topics
   */
  topics: readonly OffsetDeleteResponseTopic[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns whether each offset was deleted. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again and retry. After
 * GROUP_SUBSCRIBED_TO_TOPIC (86), stop or unsubscribe the consumers first.
 *
 * The input for encoding OffsetDeleteResponse. Omitted fields get their default value.
 */
export interface OffsetDeleteResponseInit {
  /**
   * An error for the whole group, or 0. Errors include GROUP_ID_NOT_FOUND (69),
   * GROUP_AUTHORIZATION_FAILED (30), NOT_COORDINATOR (16), and NON_EMPTY_GROUP (68) for an active
   * group that is not a consumer group.
   *
   * Type int16, versions 0+.
   * See {@linkcode OffsetDeleteResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+, ignorable.
   * See {@linkcode OffsetDeleteResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * The outcome for every requested partition, grouped by topic. It is empty if the top-level
   * `errorCode` is not 0.
   *
   * Type []OffsetDeleteResponseTopic, versions 0+.
   * See {@linkcode OffsetDeleteResponse.topics}.
   */
  topics: readonly OffsetDeleteResponseTopicInit[];
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readOffsetDeleteResponsePartitionList(
  r: Reader,
  n: number,
): readonly OffsetDeleteResponsePartition[] {
  const list = allocateList<OffsetDeleteResponsePartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetDeleteResponsePartition = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetDeleteResponseTopicList(
  r: Reader,
  n: number,
): readonly OffsetDeleteResponseTopic[] {
  const list = allocateList<OffsetDeleteResponseTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: OffsetDeleteResponseTopic = {
      name: readString(r, "name", CLASSIC, decodeCachedText),
      partitions: readOffsetDeleteResponsePartitionList(r, readCount(r, "partitions", CLASSIC, 6)),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readOffsetDeleteResponse(r: Reader): OffsetDeleteResponse {
  const m: OffsetDeleteResponse = {
    errorCode: readInt16(r, "errorCode"),
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    topics: readOffsetDeleteResponseTopicList(r, readCount(r, "topics", CLASSIC, 6)),
  };
  return m;
}

function writeOffsetDeleteResponsePartitionList(
  w: Writer,
  list: readonly OffsetDeleteResponsePartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, errorCode = 0, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt16(w, p, "errorCode", errorCode);
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetDeleteResponseTopicList(
  w: Writer,
  list: readonly OffsetDeleteResponseTopicInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, CLASSIC);
    writeOffsetDeleteResponsePartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, CLASSIC),
    );
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeOffsetDeleteResponse(w: Writer, m: OffsetDeleteResponseInit): void {
  const { errorCode = 0, throttleTimeMs = 0, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  let p = w.reserve(6);
  p = putInt16(w, p, "errorCode", errorCode);
  putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  writeOffsetDeleteResponseTopicList(w, topics, writeCount(w, "topics", topics, CLASSIC));
  requireNoTags(w, unknownTaggedFields);
}

/**
 * The OffsetDelete API for clients: encodes requests and decodes responses.
 *
 * Deletes a group's committed offsets for some partitions (KIP-496). An admin client sends it to
 * the group's coordinator, and needs the `DELETE` permission on the group and `READ` on the
 * topics. A consumer group can have members, provided that none subscribes to those topics.
 *
 * Returns whether each offset was deleted. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again and retry. After
 * GROUP_SUBSCRIBED_TO_TOPIC (86), stop or unsubscribe the consumers first.
 *
 * See {@linkcode OffsetDeleteRequest} and {@linkcode OffsetDeleteResponse} for the fields.
 */
export const OffsetDelete: Api<OffsetDeleteRequestInit, OffsetDeleteResponse> = {
  name: "OffsetDelete",
  key: 47,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  throttlesFrom: 0,
  requestFields: {
    groupId: true,
    topics: [{
      name: true,
      partitions: [{
        partitionIndex: true,
      }],
    }],
  },
  encodeRequest: encodeOffsetDeleteRequest,
  decodeResponse: decodeOffsetDeleteResponse,
  requestWriter: [encodeOffsetDeleteRequest, 0, 0, writeOffsetDeleteRequest],
  responseReader: [decodeOffsetDeleteResponse, 0, 0, readOffsetDeleteResponse],
};

/** The OffsetDelete API for servers: decodes requests and encodes responses. */
export const OffsetDeleteServer: ServerApi<OffsetDeleteRequest, OffsetDeleteResponseInit> = {
  name: "OffsetDelete",
  key: 47,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decodeRequest: decodeOffsetDeleteRequest,
  encodeResponse: encodeOffsetDeleteResponse,
  responseWriter: [encodeOffsetDeleteResponse, 0, 0, writeOffsetDeleteResponse],
  requestReader: [decodeOffsetDeleteRequest, 0, 0, readOffsetDeleteRequest],
};

const offsetDeleteRequestPartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
  ],
};

const offsetDeleteRequestTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetDeleteRequestPartitionShape,
      required: true,
    },
  ],
};

/** Describes OffsetDeleteRequest for `formatJson` and `parseJson`. */
export const offsetDeleteRequestShape: Shape<OffsetDeleteRequest> = {
  name: "OffsetDeleteRequest",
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
      struct: offsetDeleteRequestTopicShape,
      required: true,
    },
  ],
};

const offsetDeleteResponsePartitionShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const offsetDeleteResponseTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetDeleteResponsePartitionShape,
    },
  ],
};

/** Describes OffsetDeleteResponse for `formatJson` and `parseJson`. */
export const offsetDeleteResponseShape: Shape<OffsetDeleteResponse> = {
  name: "OffsetDeleteResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767], ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: offsetDeleteResponseTopicShape,
    },
  ],
};
