// Generated from schemas/clients/DeleteShareGroupState{Request,Response}.json. Do not edit.

/**
 * DeleteShareGroupState (API, key 86), versions 0.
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
 * Decodes the body of a DeleteShareGroupState request.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the request header: no length prefix, no header.
 * @param version The api version of the request header, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a DeleteShareGroupState request into an array of its own.
 *
 * @param version The api version of the request header, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of DeleteShareGroupStateRequest, for registries. */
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
  write: writeDeleteShareGroupStateRequest,
};

/** Part of DeleteShareGroupStateRequest, versions 0. */
export interface DeleteShareGroupStateRequestPartitionData {
  /**
   * int32, versions 0+.
   *
   * @generated from DeleteShareGroupStateRequest.json PartitionData.Partition
   */
  partition: number;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DeleteShareGroupStateRequestPartitionData; fields with a default may be left out.
 */
export interface DeleteShareGroupStateRequestPartitionDataInit {
  /** See {@linkcode DeleteShareGroupStateRequestPartitionData.partition}. */
  partition: number;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of DeleteShareGroupStateRequest, versions 0. */
export interface DeleteShareGroupStateRequestDeleteStateData {
  /**
   * uuid, versions 0+.
   *
   * @generated from DeleteShareGroupStateRequest.json DeleteStateData.TopicId
   */
  topicId: string;
  /**
   * []PartitionData, versions 0+.
   *
   * @generated from DeleteShareGroupStateRequest.json DeleteStateData.Partitions
   */
  partitions: readonly DeleteShareGroupStateRequestPartitionData[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DeleteShareGroupStateRequestDeleteStateData; fields with a default may be left out.
 */
export interface DeleteShareGroupStateRequestDeleteStateDataInit {
  /** See {@linkcode DeleteShareGroupStateRequestDeleteStateData.topicId}. */
  topicId: string;
  /** See {@linkcode DeleteShareGroupStateRequestDeleteStateData.partitions}. */
  partitions: readonly DeleteShareGroupStateRequestPartitionDataInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** DeleteShareGroupStateRequest: a request, key 86, versions 0, flexible versions 0+. */
export interface DeleteShareGroupStateRequest {
  /**
   * string, versions 0+.
   *
   * @generated from DeleteShareGroupStateRequest.json GroupId
   */
  groupId: string;
  /**
   * []DeleteStateData, versions 0+.
   *
   * @generated from DeleteShareGroupStateRequest.json Topics
   */
  topics: readonly DeleteShareGroupStateRequestDeleteStateData[];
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
 * What encoders take for DeleteShareGroupStateRequest; fields with a default may be left out.
 */
export interface DeleteShareGroupStateRequestInit {
  /** See {@linkcode DeleteShareGroupStateRequest.groupId}. */
  groupId: string;
  /** See {@linkcode DeleteShareGroupStateRequest.topics}. */
  topics: readonly DeleteShareGroupStateRequestDeleteStateDataInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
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
    w.intoElement(i, m);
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
 * Decodes the body of a DeleteShareGroupState response.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the response header: no length prefix, no header.
 * @param version The api version of the request it answers, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a DeleteShareGroupState response into an array of its own.
 *
 * @param version The api version of the request it answers, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of DeleteShareGroupStateResponse, for registries. */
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
  write: writeDeleteShareGroupStateResponse,
};

/** Part of DeleteShareGroupStateResponse, versions 0. */
export interface DeleteShareGroupStateResponsePartitionResult {
  /**
   * int32, versions 0+.
   *
   * @generated from DeleteShareGroupStateResponse.json PartitionResult.Partition
   */
  partition: number;
  /**
   * int16, versions 0+.
   *
   * @generated from DeleteShareGroupStateResponse.json PartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * string, versions 0+, nullable 0+, default null.
   *
   * @generated from DeleteShareGroupStateResponse.json PartitionResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DeleteShareGroupStateResponsePartitionResult; fields with a default may be left out.
 */
export interface DeleteShareGroupStateResponsePartitionResultInit {
  /** See {@linkcode DeleteShareGroupStateResponsePartitionResult.partition}. */
  partition: number;
  /** See {@linkcode DeleteShareGroupStateResponsePartitionResult.errorCode}. */
  errorCode: number;
  /** See {@linkcode DeleteShareGroupStateResponsePartitionResult.errorMessage}. */
  errorMessage?: string | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of DeleteShareGroupStateResponse, versions 0. */
export interface DeleteShareGroupStateResponseDeleteStateResult {
  /**
   * uuid, versions 0+.
   *
   * @generated from DeleteShareGroupStateResponse.json DeleteStateResult.TopicId
   */
  topicId: string;
  /**
   * []PartitionResult, versions 0+.
   *
   * @generated from DeleteShareGroupStateResponse.json DeleteStateResult.Partitions
   */
  partitions: readonly DeleteShareGroupStateResponsePartitionResult[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for DeleteShareGroupStateResponseDeleteStateResult; fields with a default may be left out.
 */
export interface DeleteShareGroupStateResponseDeleteStateResultInit {
  /** See {@linkcode DeleteShareGroupStateResponseDeleteStateResult.topicId}. */
  topicId: string;
  /** See {@linkcode DeleteShareGroupStateResponseDeleteStateResult.partitions}. */
  partitions: readonly DeleteShareGroupStateResponsePartitionResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** DeleteShareGroupStateResponse: a response, key 86, versions 0, flexible versions 0+. */
export interface DeleteShareGroupStateResponse {
  /**
   * []DeleteStateResult, versions 0+.
   *
   * @generated from DeleteShareGroupStateResponse.json Results
   */
  results: readonly DeleteShareGroupStateResponseDeleteStateResult[];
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
 * What encoders take for DeleteShareGroupStateResponse; fields with a default may be left out.
 */
export interface DeleteShareGroupStateResponseInit {
  /** See {@linkcode DeleteShareGroupStateResponse.results}. */
  results: readonly DeleteShareGroupStateResponseDeleteStateResultInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
    const { partition, errorCode, errorMessage = null, unknownTaggedFields } = m;
    const atPartition = w.reserve(6);
    putInt32(w, atPartition, "partition", partition);
    putInt16(w, atPartition + 4, "errorCode", errorCode);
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
    w.intoElement(i, m);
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

/** The client's half of DeleteShareGroupState. */
export const DeleteShareGroupState: Api<
  DeleteShareGroupStateRequestInit,
  DeleteShareGroupStateResponse
> = {
  name: "DeleteShareGroupState",
  key: 86,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  encodeRequest: encodeDeleteShareGroupStateRequest,
  decodeResponse: decodeDeleteShareGroupStateResponse,
};

/** The broker's half of DeleteShareGroupState. */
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
};

const deleteShareGroupStateRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767] },
  ],
};

const deleteShareGroupStateRequestDeleteStateDataShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteShareGroupStateRequestPartitionDataShape,
    },
  ],
};

/** The shape of DeleteShareGroupStateRequest. */
export const deleteShareGroupStateRequestShape: Shape = {
  name: "DeleteShareGroupStateRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: deleteShareGroupStateRequestDeleteStateDataShape,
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

/** The shape of DeleteShareGroupStateResponse. */
export const deleteShareGroupStateResponseShape: Shape = {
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
