// Generated from schemas/clients/InitializeShareGroupState{Request,Response}.json. Do not edit.

/**
 * The InitializeShareGroupState API (key 83), versions 0.
 *
 * A group coordinator sends this to a share coordinator to create a share group's state for
 * partitions before it assigns them, or to reset that state for AlterShareGroupOffsets (KIP-932).
 * The state is stored in `__share_group_state`, and replaces any earlier state. It requires
 * `CLUSTER_ACTION` on the cluster.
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
  putInt64,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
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
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes an InitializeShareGroupStateRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeInitializeShareGroupStateRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): InitializeShareGroupStateRequest {
  return runDecode(
    "InitializeShareGroupStateRequest",
    0,
    0,
    readInitializeShareGroupStateRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an InitializeShareGroupStateRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeInitializeShareGroupStateRequest(
  message: InitializeShareGroupStateRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "InitializeShareGroupStateRequest",
    0,
    0,
    writeInitializeShareGroupStateRequest,
    message,
    version,
  );
}

/** The codec of InitializeShareGroupStateRequest, for registries and tracing. */
export const InitializeShareGroupStateRequestCodec: MessageCodec<
  InitializeShareGroupStateRequest,
  InitializeShareGroupStateRequestInit
> = {
  name: "InitializeShareGroupStateRequest",
  type: "request",
  module: "clients",
  apiKey: 83,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeInitializeShareGroupStateRequest,
  encode: encodeInitializeShareGroupStateRequest,
};

/** A struct in InitializeShareGroupStateRequest, versions 0. */
export interface InitializeShareGroupStateRequestPartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from InitializeShareGroupStateRequest.json PartitionData.Partition
   */
  partition: number;
  /**
   * The epoch of the new state, which the group coordinator takes from the group epoch. A value
   * below the stored one fails with FENCED_STATE_EPOCH (124), and -1 skips the check.
   *
   * Type int32, versions 0+.
   *
   * @generated from InitializeShareGroupStateRequest.json PartitionData.StateEpoch
   */
  stateEpoch: number;
  /**
   * The offset from which the group consumes, or -1 to let the partition leader choose it by the
   * group's `share.auto.offset.reset` config.
   *
   * Type int64, versions 0+.
   *
   * @generated from InitializeShareGroupStateRequest.json PartitionData.StartOffset
   */
  startOffset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding InitializeShareGroupStateRequestPartitionData. Omitted fields get their default value.
 */
export interface InitializeShareGroupStateRequestPartitionDataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode InitializeShareGroupStateRequestPartitionData.partition}.
   */
  partition: number;
  /**
   * The epoch of the new state, which the group coordinator takes from the group epoch. A value
   * below the stored one fails with FENCED_STATE_EPOCH (124), and -1 skips the check.
   *
   * Type int32, versions 0+.
   * See {@linkcode InitializeShareGroupStateRequestPartitionData.stateEpoch}.
   */
  stateEpoch: number;
  /**
   * The offset from which the group consumes, or -1 to let the partition leader choose it by the
   * group's `share.auto.offset.reset` config.
   *
   * Type int64, versions 0+.
   * See {@linkcode InitializeShareGroupStateRequestPartitionData.startOffset}.
   */
  startOffset: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in InitializeShareGroupStateRequest, versions 0. */
export interface InitializeShareGroupStateRequestInitializeStateData {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from InitializeShareGroupStateRequest.json InitializeStateData.TopicId
   */
  topicId: string;
  /**
   * The partitions of this topic to initialize. Their stored delivery states and counts are
   * discarded.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from InitializeShareGroupStateRequest.json InitializeStateData.Partitions
   */
  partitions: readonly InitializeShareGroupStateRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding InitializeShareGroupStateRequestInitializeStateData. Omitted fields get their default value.
 */
export interface InitializeShareGroupStateRequestInitializeStateDataInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode InitializeShareGroupStateRequestInitializeStateData.topicId}.
   */
  topicId: string;
  /**
   * The partitions of this topic to initialize. Their stored delivery states and counts are
   * discarded.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode InitializeShareGroupStateRequestInitializeStateData.partitions}.
   */
  partitions: readonly InitializeShareGroupStateRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A group coordinator sends this to a share coordinator to create a share group's state for
 * partitions before it assigns them, or to reset that state for AlterShareGroupOffsets (KIP-932).
 * The state is stored in `__share_group_state`, and replaces any earlier state. It requires
 * `CLUSTER_ACTION` on the cluster.
 *
 * A request with API key 83. Versions: 0. Flexible versions: 0+.
 */
export interface InitializeShareGroupStateRequest {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+.
   *
   * @generated from InitializeShareGroupStateRequest.json GroupId
   */
  groupId: string;
  /**
   * The partitions to initialize, grouped by topic ID. Each has its own share coordinator, which
   * FindCoordinator returns for `CoordinatorType.SHARE` and the key `groupId:topicId:partition`.
   *
   * Type []InitializeStateData, versions 0+.
   *
   * @generated from InitializeShareGroupStateRequest.json Topics
   */
  topics: readonly InitializeShareGroupStateRequestInitializeStateData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A group coordinator sends this to a share coordinator to create a share group's state for
 * partitions before it assigns them, or to reset that state for AlterShareGroupOffsets (KIP-932).
 * The state is stored in `__share_group_state`, and replaces any earlier state. It requires
 * `CLUSTER_ACTION` on the cluster.
 *
 * The input for encoding InitializeShareGroupStateRequest. Omitted fields get their default value.
 */
export interface InitializeShareGroupStateRequestInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0+.
   * See {@linkcode InitializeShareGroupStateRequest.groupId}.
   */
  groupId: string;
  /**
   * The partitions to initialize, grouped by topic ID. Each has its own share coordinator, which
   * FindCoordinator returns for `CoordinatorType.SHARE` and the key `groupId:topicId:partition`.
   *
   * Type []InitializeStateData, versions 0+.
   * See {@linkcode InitializeShareGroupStateRequest.topics}.
   */
  topics: readonly InitializeShareGroupStateRequestInitializeStateDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readInitializeShareGroupStateRequestPartitionDataList(
  r: Reader,
  n: number,
): readonly InitializeShareGroupStateRequestPartitionData[] {
  const list = allocateList<InitializeShareGroupStateRequestPartitionData>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: InitializeShareGroupStateRequestPartitionData = {
      partition: readInt32(r, "partition"),
      stateEpoch: readInt32(r, "stateEpoch"),
      startOffset: readInt64(r, "startOffset"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readInitializeShareGroupStateRequestInitializeStateDataList(
  r: Reader,
  n: number,
): readonly InitializeShareGroupStateRequestInitializeStateData[] {
  const list = allocateList<InitializeShareGroupStateRequestInitializeStateData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: InitializeShareGroupStateRequestInitializeStateData = {
      topicId: readUuid(r, "topicId"),
      partitions: readInitializeShareGroupStateRequestPartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, 17),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readInitializeShareGroupStateRequest(r: Reader): InitializeShareGroupStateRequest {
  const m: InitializeShareGroupStateRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    topics: readInitializeShareGroupStateRequestInitializeStateDataList(
      r,
      readCount(r, "topics", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeInitializeShareGroupStateRequestPartitionDataList(
  w: Writer,
  list: readonly InitializeShareGroupStateRequestPartitionDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partition, stateEpoch, startOffset, unknownTaggedFields } = m;
    let p = w.reserve(16);
    p = putInt32(w, p, "partition", partition);
    p = putInt32(w, p, "stateEpoch", stateEpoch);
    putInt64(w, p, "startOffset", startOffset);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeInitializeShareGroupStateRequestInitializeStateDataList(
  w: Writer,
  list: readonly InitializeShareGroupStateRequestInitializeStateDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeInitializeShareGroupStateRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeInitializeShareGroupStateRequest(
  w: Writer,
  m: InitializeShareGroupStateRequestInit,
): void {
  const { groupId, topics, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, COMPACT);
  writeInitializeShareGroupStateRequestInitializeStateDataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an InitializeShareGroupStateResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeInitializeShareGroupStateResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): InitializeShareGroupStateResponse {
  return runDecode(
    "InitializeShareGroupStateResponse",
    0,
    0,
    readInitializeShareGroupStateResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an InitializeShareGroupStateResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeInitializeShareGroupStateResponse(
  message: InitializeShareGroupStateResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "InitializeShareGroupStateResponse",
    0,
    0,
    writeInitializeShareGroupStateResponse,
    message,
    version,
  );
}

/** The codec of InitializeShareGroupStateResponse, for registries and tracing. */
export const InitializeShareGroupStateResponseCodec: MessageCodec<
  InitializeShareGroupStateResponse,
  InitializeShareGroupStateResponseInit
> = {
  name: "InitializeShareGroupStateResponse",
  type: "response",
  module: "clients",
  apiKey: 83,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeInitializeShareGroupStateResponse,
  encode: encodeInitializeShareGroupStateResponse,
};

/** A struct in InitializeShareGroupStateResponse, versions 0. */
export interface InitializeShareGroupStateResponsePartitionResult {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from InitializeShareGroupStateResponse.json PartitionResult.Partition
   */
  partition: number;
  /**
   * 0 if the state was stored. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), NOT_COORDINATOR (16),
   * CLUSTER_AUTHORIZATION_FAILED (31) and FENCED_STATE_EPOCH (124).
   *
   * Type int16, versions 0+.
   *
   * @generated from InitializeShareGroupStateResponse.json PartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from InitializeShareGroupStateResponse.json PartitionResult.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding InitializeShareGroupStateResponsePartitionResult. Omitted fields get their default value.
 */
export interface InitializeShareGroupStateResponsePartitionResultInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode InitializeShareGroupStateResponsePartitionResult.partition}.
   */
  partition: number;
  /**
   * 0 if the state was stored. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), NOT_COORDINATOR (16),
   * CLUSTER_AUTHORIZATION_FAILED (31) and FENCED_STATE_EPOCH (124).
   *
   * Type int16, versions 0+.
   * See {@linkcode InitializeShareGroupStateResponsePartitionResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode InitializeShareGroupStateResponsePartitionResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in InitializeShareGroupStateResponse, versions 0. */
export interface InitializeShareGroupStateResponseInitializeStateResult {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from InitializeShareGroupStateResponse.json InitializeStateResult.TopicId
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResult, versions 0+.
   *
   * @generated from InitializeShareGroupStateResponse.json InitializeStateResult.Partitions
   */
  partitions: readonly InitializeShareGroupStateResponsePartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding InitializeShareGroupStateResponseInitializeStateResult. Omitted fields get their default value.
 */
export interface InitializeShareGroupStateResponseInitializeStateResultInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode InitializeShareGroupStateResponseInitializeStateResult.topicId}.
   */
  topicId: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []PartitionResult, versions 0+.
   * See {@linkcode InitializeShareGroupStateResponseInitializeStateResult.partitions}.
   */
  partitions: readonly InitializeShareGroupStateResponsePartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reports for each partition whether its share state was initialized. After NOT_COORDINATOR (16)
 * or COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * A response with API key 83. Versions: 0. Flexible versions: 0+.
 */
export interface InitializeShareGroupStateResponse {
  /**
   * The outcome for each requested topic. It is empty if the request had an empty group ID, no
   * topics, or a topic without partitions.
   *
   * Type []InitializeStateResult, versions 0+.
   *
   * @generated from InitializeShareGroupStateResponse.json Results
   */
  results: readonly InitializeShareGroupStateResponseInitializeStateResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports for each partition whether its share state was initialized. After NOT_COORDINATOR (16)
 * or COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * The input for encoding InitializeShareGroupStateResponse. Omitted fields get their default value.
 */
export interface InitializeShareGroupStateResponseInit {
  /**
   * The outcome for each requested topic. It is empty if the request had an empty group ID, no
   * topics, or a topic without partitions.
   *
   * Type []InitializeStateResult, versions 0+.
   * See {@linkcode InitializeShareGroupStateResponse.results}.
   */
  results: readonly InitializeShareGroupStateResponseInitializeStateResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readInitializeShareGroupStateResponsePartitionResultList(
  r: Reader,
  n: number,
): readonly InitializeShareGroupStateResponsePartitionResult[] {
  const list = allocateList<InitializeShareGroupStateResponsePartitionResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: InitializeShareGroupStateResponsePartitionResult = {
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

function readInitializeShareGroupStateResponseInitializeStateResultList(
  r: Reader,
  n: number,
): readonly InitializeShareGroupStateResponseInitializeStateResult[] {
  const list = allocateList<InitializeShareGroupStateResponseInitializeStateResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: InitializeShareGroupStateResponseInitializeStateResult = {
      topicId: readUuid(r, "topicId"),
      partitions: readInitializeShareGroupStateResponsePartitionResultList(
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

function readInitializeShareGroupStateResponse(r: Reader): InitializeShareGroupStateResponse {
  const m: InitializeShareGroupStateResponse = {
    results: readInitializeShareGroupStateResponseInitializeStateResultList(
      r,
      readCount(r, "results", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeInitializeShareGroupStateResponsePartitionResultList(
  w: Writer,
  list: readonly InitializeShareGroupStateResponsePartitionResultInit[] | null,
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

function writeInitializeShareGroupStateResponseInitializeStateResultList(
  w: Writer,
  list: readonly InitializeShareGroupStateResponseInitializeStateResultInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeInitializeShareGroupStateResponsePartitionResultList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeInitializeShareGroupStateResponse(
  w: Writer,
  m: InitializeShareGroupStateResponseInit,
): void {
  const { results, unknownTaggedFields } = m;
  writeInitializeShareGroupStateResponseInitializeStateResultList(
    w,
    results,
    writeCount(w, "results", results, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The InitializeShareGroupState API for clients: encodes requests and decodes responses.
 *
 * A group coordinator sends this to a share coordinator to create a share group's state for
 * partitions before it assigns them, or to reset that state for AlterShareGroupOffsets (KIP-932).
 * The state is stored in `__share_group_state`, and replaces any earlier state. It requires
 * `CLUSTER_ACTION` on the cluster.
 *
 * Reports for each partition whether its share state was initialized. After NOT_COORDINATOR (16)
 * or COORDINATOR_NOT_AVAILABLE (15), the sender finds the share coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), it retries.
 *
 * See {@linkcode InitializeShareGroupStateRequest} and {@linkcode InitializeShareGroupStateResponse} for the fields.
 */
export const InitializeShareGroupState: Api<
  InitializeShareGroupStateRequestInit,
  InitializeShareGroupStateResponse
> = {
  name: "InitializeShareGroupState",
  key: 83,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  requestFields: {
    groupId: true,
    topics: [{
      topicId: true,
      partitions: [{
        partition: true,
        stateEpoch: true,
        startOffset: true,
      }],
    }],
  },
  encodeRequest: encodeInitializeShareGroupStateRequest,
  decodeResponse: decodeInitializeShareGroupStateResponse,
  requestWriter: [
    encodeInitializeShareGroupStateRequest,
    0,
    0,
    writeInitializeShareGroupStateRequest,
  ],
  responseReader: [
    decodeInitializeShareGroupStateResponse,
    0,
    0,
    readInitializeShareGroupStateResponse,
  ],
};

/** The InitializeShareGroupState API for servers: decodes requests and encodes responses. */
export const InitializeShareGroupStateServer: ServerApi<
  InitializeShareGroupStateRequest,
  InitializeShareGroupStateResponseInit
> = {
  name: "InitializeShareGroupState",
  key: 83,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeInitializeShareGroupStateRequest,
  encodeResponse: encodeInitializeShareGroupStateResponse,
  responseWriter: [
    encodeInitializeShareGroupStateResponse,
    0,
    0,
    writeInitializeShareGroupStateResponse,
  ],
  requestReader: [
    decodeInitializeShareGroupStateRequest,
    0,
    0,
    readInitializeShareGroupStateRequest,
  ],
};

const initializeShareGroupStateRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    { name: "stateEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "startOffset", type: "int64", versions: [0, 32767], required: true },
  ],
};

const initializeShareGroupStateRequestInitializeStateDataShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: initializeShareGroupStateRequestPartitionDataShape,
      required: true,
    },
  ],
};

/** Describes InitializeShareGroupStateRequest for `formatJson` and `parseJson`. */
export const initializeShareGroupStateRequestShape: Shape<InitializeShareGroupStateRequest> = {
  name: "InitializeShareGroupStateRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 32767], required: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: initializeShareGroupStateRequestInitializeStateDataShape,
      required: true,
    },
  ],
};

const initializeShareGroupStateResponsePartitionResultShape: StructShape = {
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

const initializeShareGroupStateResponseInitializeStateResultShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: initializeShareGroupStateResponsePartitionResultShape,
    },
  ],
};

/** Describes InitializeShareGroupStateResponse for `formatJson` and `parseJson`. */
export const initializeShareGroupStateResponseShape: Shape<InitializeShareGroupStateResponse> = {
  name: "InitializeShareGroupStateResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "results",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: initializeShareGroupStateResponseInitializeStateResultShape,
    },
  ],
};
