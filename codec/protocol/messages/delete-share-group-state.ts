// Generated from schemas/clients/DeleteShareGroupState{Request,Response}.json. Do not edit.

/**
 * The DeleteShareGroupState API (key 86), versions 0.
 *
 * A group coordinator sends this to a share coordinator to delete a share group's state for
 * partitions, when it handles DeleteGroups or DeleteShareGroupOffsets (KIP-932). The share
 * coordinator writes tombstones to `__share_group_state`. It requires `CLUSTER_ACTION` on the
 * cluster.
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
  writeInt32,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a DeleteShareGroupStateRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteShareGroupStateRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteShareGroupStateRequest {
  return runDecode(
    "DeleteShareGroupStateRequest",
    0,
    0,
    readDeleteShareGroupStateRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DeleteShareGroupStateRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteShareGroupStateRequest(
  message: DeleteShareGroupStateRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "DeleteShareGroupStateRequest",
    0,
    0,
    writeDeleteShareGroupStateRequest,
    message,
    version,
  );
}

/** The codec of DeleteShareGroupStateRequest, for registries and tracing. */
export const DeleteShareGroupStateRequestCodec: MessageCodec<
  DeleteShareGroupStateRequest,
  DeleteShareGroupStateRequestInit
> = {
  name: "DeleteShareGroupStateRequest",
  type: "request",
  module: "clients",
  apiKey: 86,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDeleteShareGroupStateRequest,
  encode: encodeDeleteShareGroupStateRequest,
};

/** A struct in DeleteShareGroupStateRequest, versions 0. */
export interface DeleteShareGroupStateRequestPartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from DeleteShareGroupStateRequest.json PartitionData.Partition
   */
  partition: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteShareGroupStateRequestPartitionData. Omitted fields get their default value.
 */
export interface DeleteShareGroupStateRequestPartitionDataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode DeleteShareGroupStateRequestPartitionData.partition}.
   */
  partition: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DeleteShareGroupStateRequest, versions 0. */
export interface DeleteShareGroupStateRequestDeleteStateData {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from DeleteShareGroupStateRequest.json DeleteStateData.TopicId
   */
  topicId: string;
  /**
   * The partitions of this topic whose start offset and record states to delete. The records
   * themselves are not affected.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from DeleteShareGroupStateRequest.json DeleteStateData.Partitions
   */
  partitions: readonly DeleteShareGroupStateRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteShareGroupStateRequestDeleteStateData. Omitted fields get their default value.
 */
export interface DeleteShareGroupStateRequestDeleteStateDataInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode DeleteShareGroupStateRequestDeleteStateData.topicId}.
   */
  topicId: string;
  /**
   * The partitions of this topic whose start offset and record states to delete. The records
   * themselves are not affected.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode DeleteShareGroupStateRequestDeleteStateData.partitions}.
   */
  partitions: readonly DeleteShareGroupStateRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A group coordinator sends this to a share coordinator to delete a share group's state for
 * partitions, when it handles DeleteGroups or DeleteShareGroupOffsets (KIP-932). The share
 * coordinator writes tombstones to `__share_group_state`. It requires `CLUSTER_ACTION` on the
 * cluster.
 *
 * A request with API key 86. Versions: 0. Flexible versions: 0+.
 */
export interface DeleteShareGroupStateRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+.
   *
   * @generated from DeleteShareGroupStateRequest.json GroupId
   */
  groupId: string;
  /**
   * The partitions whose state to delete, grouped by topic ID. The receiver must be the share
   * coordinator of each one.
   *
   * Type []DeleteStateData, versions 0+.
   *
   * @generated from DeleteShareGroupStateRequest.json Topics
   */
  topics: readonly DeleteShareGroupStateRequestDeleteStateData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A group coordinator sends this to a share coordinator to delete a share group's state for
 * partitions, when it handles DeleteGroups or DeleteShareGroupOffsets (KIP-932). The share
 * coordinator writes tombstones to `__share_group_state`. It requires `CLUSTER_ACTION` on the
 * cluster.
 *
 * The input for encoding DeleteShareGroupStateRequest. Omitted fields get their default value.
 */
export interface DeleteShareGroupStateRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+.
   * See {@linkcode DeleteShareGroupStateRequest.groupId}.
   */
  groupId: string;
  /**
   * The partitions whose state to delete, grouped by topic ID. The receiver must be the share
   * coordinator of each one.
   *
   * Type []DeleteStateData, versions 0+.
   * See {@linkcode DeleteShareGroupStateRequest.topics}.
   */
  topics: readonly DeleteShareGroupStateRequestDeleteStateDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteShareGroupStateRequestPartitionDataList(
  r: Reader,
  n: number,
): readonly DeleteShareGroupStateRequestPartitionData[] {
  const list = allocateList<DeleteShareGroupStateRequestPartitionData>(r, n, 40);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteShareGroupStateRequestPartitionData = {
      partition: readInt32(r, "partition"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteShareGroupStateRequestDeleteStateDataList(
  r: Reader,
  n: number,
): readonly DeleteShareGroupStateRequestDeleteStateData[] {
  const list = allocateList<DeleteShareGroupStateRequestDeleteStateData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteShareGroupStateRequestDeleteStateData = {
      topicId: readUuid(r, "topicId"),
      partitions: readDeleteShareGroupStateRequestPartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, 5),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteShareGroupStateRequest(r: Reader): DeleteShareGroupStateRequest {
  const m: DeleteShareGroupStateRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    topics: readDeleteShareGroupStateRequestDeleteStateDataList(
      r,
      readCount(r, "topics", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeDeleteShareGroupStateRequestPartitionDataList(
  w: Writer,
  list: readonly DeleteShareGroupStateRequestPartitionDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partition, unknownTaggedFields } = m;
    writeInt32(w, "partition", partition);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteShareGroupStateRequestDeleteStateDataList(
  w: Writer,
  list: readonly DeleteShareGroupStateRequestDeleteStateDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeDeleteShareGroupStateRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteShareGroupStateRequest(w: Writer, m: DeleteShareGroupStateRequestInit): void {
  const { groupId, topics, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, COMPACT);
  writeDeleteShareGroupStateRequestDeleteStateDataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a DeleteShareGroupStateResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDeleteShareGroupStateResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DeleteShareGroupStateResponse {
  return runDecode(
    "DeleteShareGroupStateResponse",
    0,
    0,
    readDeleteShareGroupStateResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DeleteShareGroupStateResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDeleteShareGroupStateResponse(
  message: DeleteShareGroupStateResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "DeleteShareGroupStateResponse",
    0,
    0,
    writeDeleteShareGroupStateResponse,
    message,
    version,
  );
}

/** The codec of DeleteShareGroupStateResponse, for registries and tracing. */
export const DeleteShareGroupStateResponseCodec: MessageCodec<
  DeleteShareGroupStateResponse,
  DeleteShareGroupStateResponseInit
> = {
  name: "DeleteShareGroupStateResponse",
  type: "response",
  module: "clients",
  apiKey: 86,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeDeleteShareGroupStateResponse,
  encode: encodeDeleteShareGroupStateResponse,
};

/** A struct in DeleteShareGroupStateResponse, versions 0. */
export interface DeleteShareGroupStateResponsePartitionResult {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from DeleteShareGroupStateResponse.json PartitionResult.Partition
   */
  partition: number;
  /**
   * 0 if the state was deleted or there was none. Errors include UNKNOWN_TOPIC_OR_PARTITION (3),
   * NOT_COORDINATOR (16) and CLUSTER_AUTHORIZATION_FAILED (31).
   *
   * Type int16, versions 0+.
   *
   * @generated from DeleteShareGroupStateResponse.json PartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from DeleteShareGroupStateResponse.json PartitionResult.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteShareGroupStateResponsePartitionResult. Omitted fields get their default value.
 */
export interface DeleteShareGroupStateResponsePartitionResultInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode DeleteShareGroupStateResponsePartitionResult.partition}.
   */
  partition: number;
  /**
   * 0 if the state was deleted or there was none. Errors include UNKNOWN_TOPIC_OR_PARTITION (3),
   * NOT_COORDINATOR (16) and CLUSTER_AUTHORIZATION_FAILED (31).
   *
   * Type int16, versions 0+.
   * See {@linkcode DeleteShareGroupStateResponsePartitionResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode DeleteShareGroupStateResponsePartitionResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DeleteShareGroupStateResponse, versions 0. */
export interface DeleteShareGroupStateResponseDeleteStateResult {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from DeleteShareGroupStateResponse.json DeleteStateResult.TopicId
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResult, versions 0+.
   *
   * @generated from DeleteShareGroupStateResponse.json DeleteStateResult.Partitions
   */
  partitions: readonly DeleteShareGroupStateResponsePartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DeleteShareGroupStateResponseDeleteStateResult. Omitted fields get their default value.
 */
export interface DeleteShareGroupStateResponseDeleteStateResultInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode DeleteShareGroupStateResponseDeleteStateResult.topicId}.
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResult, versions 0+.
   * See {@linkcode DeleteShareGroupStateResponseDeleteStateResult.partitions}.
   */
  partitions: readonly DeleteShareGroupStateResponsePartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reports for each partition whether its share state was deleted. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * A response with API key 86. Versions: 0. Flexible versions: 0+.
 */
export interface DeleteShareGroupStateResponse {
  /**
   * The outcome for each requested topic. It is empty if the request had an empty group ID, no
   * topics, or a topic without partitions.
   *
   * Type []DeleteStateResult, versions 0+.
   *
   * @generated from DeleteShareGroupStateResponse.json Results
   */
  results: readonly DeleteShareGroupStateResponseDeleteStateResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports for each partition whether its share state was deleted. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * The input for encoding DeleteShareGroupStateResponse. Omitted fields get their default value.
 */
export interface DeleteShareGroupStateResponseInit {
  /**
   * The outcome for each requested topic. It is empty if the request had an empty group ID, no
   * topics, or a topic without partitions.
   *
   * Type []DeleteStateResult, versions 0+.
   * See {@linkcode DeleteShareGroupStateResponse.results}.
   */
  results: readonly DeleteShareGroupStateResponseDeleteStateResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDeleteShareGroupStateResponsePartitionResultList(
  r: Reader,
  n: number,
): readonly DeleteShareGroupStateResponsePartitionResult[] {
  const list = allocateList<DeleteShareGroupStateResponsePartitionResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteShareGroupStateResponsePartitionResult = {
      partition: readInt32(r, "partition"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDeleteShareGroupStateResponseDeleteStateResultList(
  r: Reader,
  n: number,
): readonly DeleteShareGroupStateResponseDeleteStateResult[] {
  const list = allocateList<DeleteShareGroupStateResponseDeleteStateResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DeleteShareGroupStateResponseDeleteStateResult = {
      topicId: readUuid(r, "topicId"),
      partitions: readDeleteShareGroupStateResponsePartitionResultList(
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

function readDeleteShareGroupStateResponse(r: Reader): DeleteShareGroupStateResponse {
  const m: DeleteShareGroupStateResponse = {
    results: readDeleteShareGroupStateResponseDeleteStateResultList(
      r,
      readCount(r, "results", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeDeleteShareGroupStateResponsePartitionResultList(
  w: Writer,
  list: readonly DeleteShareGroupStateResponsePartitionResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partition, errorCode = 0, errorMessage = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "partition", partition);
    putInt16(w, p, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteShareGroupStateResponseDeleteStateResultList(
  w: Writer,
  list: readonly DeleteShareGroupStateResponseDeleteStateResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeDeleteShareGroupStateResponsePartitionResultList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDeleteShareGroupStateResponse(w: Writer, m: DeleteShareGroupStateResponseInit): void {
  const { results, unknownTaggedFields } = m;
  writeDeleteShareGroupStateResponseDeleteStateResultList(
    w,
    results,
    writeCount(w, "results", results, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The DeleteShareGroupState API for clients: encodes requests and decodes responses.
 *
 * A group coordinator sends this to a share coordinator to delete a share group's state for
 * partitions, when it handles DeleteGroups or DeleteShareGroupOffsets (KIP-932). The share
 * coordinator writes tombstones to `__share_group_state`. It requires `CLUSTER_ACTION` on the
 * cluster.
 *
 * Reports for each partition whether its share state was deleted. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * See {@linkcode DeleteShareGroupStateRequest} and {@linkcode DeleteShareGroupStateResponse} for the fields.
 */
export const DeleteShareGroupState: Api<
  DeleteShareGroupStateRequestInit,
  DeleteShareGroupStateResponse
> = {
  name: "DeleteShareGroupState",
  key: 86,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  requestFields: {
    groupId: true,
    topics: [{
      topicId: true,
      partitions: [{
        partition: true,
      }],
    }],
  },
  encodeRequest: encodeDeleteShareGroupStateRequest,
  decodeResponse: decodeDeleteShareGroupStateResponse,
  requestWriter: [encodeDeleteShareGroupStateRequest, 0, 0, writeDeleteShareGroupStateRequest],
  responseReader: [decodeDeleteShareGroupStateResponse, 0, 0, readDeleteShareGroupStateResponse],
};

/** The DeleteShareGroupState API for servers: decodes requests and encodes responses. */
export const DeleteShareGroupStateServer: ServerApi<
  DeleteShareGroupStateRequest,
  DeleteShareGroupStateResponseInit
> = {
  name: "DeleteShareGroupState",
  key: 86,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeDeleteShareGroupStateRequest,
  encodeResponse: encodeDeleteShareGroupStateResponse,
  responseWriter: [encodeDeleteShareGroupStateResponse, 0, 0, writeDeleteShareGroupStateResponse],
  requestReader: [decodeDeleteShareGroupStateRequest, 0, 0, readDeleteShareGroupStateRequest],
};

const deleteShareGroupStateRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
  ],
};

const deleteShareGroupStateRequestDeleteStateDataShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteShareGroupStateRequestPartitionDataShape,
      required: true,
    },
  ],
};

/** Describes DeleteShareGroupStateRequest for `formatJson` and `parseJson`. */
export const deleteShareGroupStateRequestShape: Shape<DeleteShareGroupStateRequest> = {
  name: "DeleteShareGroupStateRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], required: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteShareGroupStateRequestDeleteStateDataShape,
      required: true,
    },
  ],
};

const deleteShareGroupStateResponsePartitionResultShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767] },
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

const deleteShareGroupStateResponseDeleteStateResultShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteShareGroupStateResponsePartitionResultShape,
    },
  ],
};

/** Describes DeleteShareGroupStateResponse for `formatJson` and `parseJson`. */
export const deleteShareGroupStateResponseShape: Shape<DeleteShareGroupStateResponse> = {
  name: "DeleteShareGroupStateResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteShareGroupStateResponseDeleteStateResultShape,
    },
  ],
};
