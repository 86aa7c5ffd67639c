// Generated from schemas/clients/ListPartitionReassignments{Request,Response}.json. Do not edit.

/**
 * The ListPartitionReassignments API (key 46), versions 0.
 *
 * Lists the partition reassignments that are in progress (KIP-455). An admin client sends it to
 * any broker, which forwards it to the active controller, and needs the `DESCRIBE` permission on
 * the cluster.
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
  readInt32s,
  readNullableCount,
  readNullableString,
  readString,
  readTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeInt32s,
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ListPartitionReassignmentsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeListPartitionReassignmentsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListPartitionReassignmentsRequest {
  return runDecode(
    "ListPartitionReassignmentsRequest",
    0,
    0,
    readListPartitionReassignmentsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ListPartitionReassignmentsRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeListPartitionReassignmentsRequest(
  message: ListPartitionReassignmentsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "ListPartitionReassignmentsRequest",
    0,
    0,
    writeListPartitionReassignmentsRequest,
    message,
    version,
  );
}

/** The codec of ListPartitionReassignmentsRequest, for registries and tracing. */
export const ListPartitionReassignmentsRequestCodec: MessageCodec<
  ListPartitionReassignmentsRequest,
  ListPartitionReassignmentsRequestInit
> = {
  name: "ListPartitionReassignmentsRequest",
  type: "request",
  module: "clients",
  apiKey: 46,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeListPartitionReassignmentsRequest,
  encode: encodeListPartitionReassignmentsRequest,
};

/** A struct in ListPartitionReassignmentsRequest, versions 0. */
export interface ListPartitionReassignmentsRequestTopics {
  /**
   * The name of a topic to check. One that does not exist is ignored without an error.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ListPartitionReassignmentsRequest.json ListPartitionReassignmentsTopics.Name
   */
  name: string;
  /**
   * The numbers of the partitions to check. Unknown partitions are ignored, and an empty list
   * selects none.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ListPartitionReassignmentsRequest.json ListPartitionReassignmentsTopics.PartitionIndexes
   */
  partitionIndexes: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListPartitionReassignmentsRequestTopics. Omitted fields get their default value.
 */
export interface ListPartitionReassignmentsRequestTopicsInit {
  /**
   * The name of a topic to check. One that does not exist is ignored without an error.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode ListPartitionReassignmentsRequestTopics.name}.
   */
  name: string;
  /**
   * The numbers of the partitions to check. Unknown partitions are ignored, and an empty list
   * selects none.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ListPartitionReassignmentsRequestTopics.partitionIndexes}.
   */
  partitionIndexes: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Lists the partition reassignments that are in progress (KIP-455). An admin client sends it to
 * any broker, which forwards it to the active controller, and needs the `DESCRIBE` permission on
 * the cluster.
 *
 * A request with API key 46. Versions: 0. Flexible versions: 0+.
 */
export interface ListPartitionReassignmentsRequest {
  /**
   * How long the client is prepared to wait, in milliseconds. The KRaft controller does not use it.
   *
   * Type int32, versions 0+, default 60000.
   *
   * @generated from ListPartitionReassignmentsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * The partitions to check, grouped by topic, or null for all reassignments in the cluster. An
   * empty list returns none.
   *
   * Type []ListPartitionReassignmentsTopics, versions 0+, nullable in 0+, default null.
   *
   * @generated from ListPartitionReassignmentsRequest.json Topics
   */
  topics: readonly ListPartitionReassignmentsRequestTopics[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Lists the partition reassignments that are in progress (KIP-455). An admin client sends it to
 * any broker, which forwards it to the active controller, and needs the `DESCRIBE` permission on
 * the cluster.
 *
 * The input for encoding ListPartitionReassignmentsRequest. Omitted fields get their default value.
 */
export interface ListPartitionReassignmentsRequestInit {
  /**
   * How long the client is prepared to wait, in milliseconds. The KRaft controller does not use it.
   *
   * Type int32, versions 0+, default 60000.
   * See {@linkcode ListPartitionReassignmentsRequest.timeoutMs}.
   */
  timeoutMs?: number | undefined;
  /**
   * The partitions to check, grouped by topic, or null for all reassignments in the cluster. An
   * empty list returns none.
   *
   * Type []ListPartitionReassignmentsTopics, versions 0+, nullable in 0+, default null.
   * See {@linkcode ListPartitionReassignmentsRequest.topics}.
   */
  topics?: readonly ListPartitionReassignmentsRequestTopicsInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListPartitionReassignmentsRequestTopicsList(
  r: Reader,
  n: number,
): readonly ListPartitionReassignmentsRequestTopics[] {
  const list = allocateList<ListPartitionReassignmentsRequestTopics>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListPartitionReassignmentsRequestTopics = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitionIndexes: readInt32s(r, "partitionIndexes", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readListPartitionReassignmentsRequest(r: Reader): ListPartitionReassignmentsRequest {
  const m: ListPartitionReassignmentsRequest = {
    timeoutMs: readInt32(r, "timeoutMs"),
    topics: readListPartitionReassignmentsRequestTopicsList(
      r,
      readNullableCount(r, "topics", COMPACT, 3),
    ),
  };
  readTags(r, m);
  return m;
}

function writeListPartitionReassignmentsRequestTopicsList(
  w: Writer,
  list: readonly ListPartitionReassignmentsRequestTopicsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitionIndexes, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeInt32s(w, "partitionIndexes", partitionIndexes, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeListPartitionReassignmentsRequest(
  w: Writer,
  m: ListPartitionReassignmentsRequestInit,
): void {
  const { timeoutMs = 60000, topics = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.TimeoutMs !== undefined || raw.timeout_ms !== undefined) checkSpelling(w, m, "timeoutMs");
  if (raw.Topics !== undefined) checkSpelling(w, m, "topics");
  writeInt32(w, "timeoutMs", timeoutMs);
  writeListPartitionReassignmentsRequestTopicsList(
    w,
    topics,
    writeNullableCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a ListPartitionReassignmentsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeListPartitionReassignmentsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ListPartitionReassignmentsResponse {
  return runDecode(
    "ListPartitionReassignmentsResponse",
    0,
    0,
    readListPartitionReassignmentsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ListPartitionReassignmentsResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeListPartitionReassignmentsResponse(
  message: ListPartitionReassignmentsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "ListPartitionReassignmentsResponse",
    0,
    0,
    writeListPartitionReassignmentsResponse,
    message,
    version,
  );
}

/** The codec of ListPartitionReassignmentsResponse, for registries and tracing. */
export const ListPartitionReassignmentsResponseCodec: MessageCodec<
  ListPartitionReassignmentsResponse,
  ListPartitionReassignmentsResponseInit
> = {
  name: "ListPartitionReassignmentsResponse",
  type: "response",
  module: "clients",
  apiKey: 46,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeListPartitionReassignmentsResponse,
  encode: encodeListPartitionReassignmentsResponse,
};

/** A struct in ListPartitionReassignmentsResponse, versions 0. */
export interface ListPartitionReassignmentsResponseOngoingPartitionReassignment {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The node IDs of all current replicas, including those that are being added or removed. The
   * target is this list without `removingReplicas`.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.Replicas
   */
  replicas: readonly number[];
  /**
   * The node IDs of the brokers that are gaining a replica. They stay in this list until the whole
   * reassignment finishes, even if they are already in sync.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.AddingReplicas
   */
  addingReplicas: readonly number[];
  /**
   * The node IDs of the brokers that lose their replica when the reassignment finishes. Until then,
   * they continue to replicate and can lead.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingPartitionReassignment.RemovingReplicas
   */
  removingReplicas: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListPartitionReassignmentsResponseOngoingPartitionReassignment. Omitted fields get their default value.
 */
export interface ListPartitionReassignmentsResponseOngoingPartitionReassignmentInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ListPartitionReassignmentsResponseOngoingPartitionReassignment.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The node IDs of all current replicas, including those that are being added or removed. The
   * target is this list without `removingReplicas`.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode ListPartitionReassignmentsResponseOngoingPartitionReassignment.replicas}.
   */
  replicas: readonly number[];
  /**
   * The node IDs of the brokers that are gaining a replica. They stay in this list until the whole
   * reassignment finishes, even if they are already in sync.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode ListPartitionReassignmentsResponseOngoingPartitionReassignment.addingReplicas}.
   */
  addingReplicas: readonly number[];
  /**
   * The node IDs of the brokers that lose their replica when the reassignment finishes. Until then,
   * they continue to replicate and can lead.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode ListPartitionReassignmentsResponseOngoingPartitionReassignment.removingReplicas}.
   */
  removingReplicas: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ListPartitionReassignmentsResponse, versions 0. */
export interface ListPartitionReassignmentsResponseOngoingTopicReassignment {
  /**
   * The name of a topic that has at least one partition being reassigned.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingTopicReassignment.Name
   */
  name: string;
  /**
   * One entry for each selected partition whose reassignment has not finished.
   *
   * Type []OngoingPartitionReassignment, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json OngoingTopicReassignment.Partitions
   */
  partitions: readonly ListPartitionReassignmentsResponseOngoingPartitionReassignment[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ListPartitionReassignmentsResponseOngoingTopicReassignment. Omitted fields get their default value.
 */
export interface ListPartitionReassignmentsResponseOngoingTopicReassignmentInit {
  /**
   * The name of a topic that has at least one partition being reassigned.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode ListPartitionReassignmentsResponseOngoingTopicReassignment.name}.
   */
  name: string;
  /**
   * One entry for each selected partition whose reassignment has not finished.
   *
   * Type []OngoingPartitionReassignment, versions 0+.
   * See {@linkcode ListPartitionReassignmentsResponseOngoingTopicReassignment.partitions}.
   */
  partitions: readonly ListPartitionReassignmentsResponseOngoingPartitionReassignmentInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the partitions that are being reassigned, with the replicas that are being added and
 * removed. A partition is no longer listed once its reassignment has finished. After
 * NOT_CONTROLLER (41), refresh the metadata and retry.
 *
 * A response with API key 46. Versions: 0. Flexible versions: 0+.
 */
export interface ListPartitionReassignmentsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 on success, even if nothing is being reassigned. Errors include CLUSTER_AUTHORIZATION_FAILED
   * (31) and NOT_CONTROLLER (41).
   *
   * Type int16, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The reassignments in progress, grouped by topic. Requested topics that have none are left out.
   *
   * Type []OngoingTopicReassignment, versions 0+.
   *
   * @generated from ListPartitionReassignmentsResponse.json Topics
   */
  topics: readonly ListPartitionReassignmentsResponseOngoingTopicReassignment[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the partitions that are being reassigned, with the replicas that are being added and
 * removed. A partition is no longer listed once its reassignment has finished. After
 * NOT_CONTROLLER (41), refresh the metadata and retry.
 *
 * The input for encoding ListPartitionReassignmentsResponse. Omitted fields get their default value.
 */
export interface ListPartitionReassignmentsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ListPartitionReassignmentsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 on success, even if nothing is being reassigned. Errors include CLUSTER_AUTHORIZATION_FAILED
   * (31) and NOT_CONTROLLER (41).
   *
   * Type int16, versions 0+.
   * See {@linkcode ListPartitionReassignmentsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode ListPartitionReassignmentsResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The reassignments in progress, grouped by topic. Requested topics that have none are left out.
   *
   * Type []OngoingTopicReassignment, versions 0+.
   * See {@linkcode ListPartitionReassignmentsResponse.topics}.
   */
  topics: readonly ListPartitionReassignmentsResponseOngoingTopicReassignmentInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readListPartitionReassignmentsResponseOngoingPartitionReassignmentList(
  r: Reader,
  n: number,
): readonly ListPartitionReassignmentsResponseOngoingPartitionReassignment[] {
  const list = allocateList<ListPartitionReassignmentsResponseOngoingPartitionReassignment>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListPartitionReassignmentsResponseOngoingPartitionReassignment = {
      partitionIndex: readInt32(r, "partitionIndex"),
      replicas: readInt32s(r, "replicas", COMPACT),
      addingReplicas: readInt32s(r, "addingReplicas", COMPACT),
      removingReplicas: readInt32s(r, "removingReplicas", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readListPartitionReassignmentsResponseOngoingTopicReassignmentList(
  r: Reader,
  n: number,
): readonly ListPartitionReassignmentsResponseOngoingTopicReassignment[] {
  const list = allocateList<ListPartitionReassignmentsResponseOngoingTopicReassignment>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ListPartitionReassignmentsResponseOngoingTopicReassignment = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitions: readListPartitionReassignmentsResponseOngoingPartitionReassignmentList(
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

function readListPartitionReassignmentsResponse(r: Reader): ListPartitionReassignmentsResponse {
  const m: ListPartitionReassignmentsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    topics: readListPartitionReassignmentsResponseOngoingTopicReassignmentList(
      r,
      readCount(r, "topics", COMPACT, 3),
    ),
  };
  readTags(r, m);
  return m;
}

function writeListPartitionReassignmentsResponseOngoingPartitionReassignmentList(
  w: Writer,
  list: readonly ListPartitionReassignmentsResponseOngoingPartitionReassignmentInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, replicas, addingReplicas, removingReplicas, unknownTaggedFields } = m;
    writeInt32(w, "partitionIndex", partitionIndex);
    writeInt32s(w, "replicas", replicas, COMPACT);
    writeInt32s(w, "addingReplicas", addingReplicas, COMPACT);
    writeInt32s(w, "removingReplicas", removingReplicas, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeListPartitionReassignmentsResponseOngoingTopicReassignmentList(
  w: Writer,
  list: readonly ListPartitionReassignmentsResponseOngoingTopicReassignmentInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeListPartitionReassignmentsResponseOngoingPartitionReassignmentList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeListPartitionReassignmentsResponse(
  w: Writer,
  m: ListPartitionReassignmentsResponseInit,
): void {
  const { throttleTimeMs = 0, errorCode = 0, errorMessage = "", topics, unknownTaggedFields } = m;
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
  writeListPartitionReassignmentsResponseOngoingTopicReassignmentList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The ListPartitionReassignments API for clients: encodes requests and decodes responses.
 *
 * Lists the partition reassignments that are in progress (KIP-455). An admin client sends it to
 * any broker, which forwards it to the active controller, and needs the `DESCRIBE` permission on
 * the cluster.
 *
 * Returns the partitions that are being reassigned, with the replicas that are being added and
 * removed. A partition is no longer listed once its reassignment has finished. After
 * NOT_CONTROLLER (41), refresh the metadata and retry.
 *
 * See {@linkcode ListPartitionReassignmentsRequest} and {@linkcode ListPartitionReassignmentsResponse} for the fields.
 */
export const ListPartitionReassignments: Api<
  ListPartitionReassignmentsRequestInit,
  ListPartitionReassignmentsResponse
> = {
  name: "ListPartitionReassignments",
  key: 46,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    timeoutMs: true,
    topics: [{
      name: true,
      partitionIndexes: true,
    }],
  },
  encodeRequest: encodeListPartitionReassignmentsRequest,
  decodeResponse: decodeListPartitionReassignmentsResponse,
  requestWriter: [
    encodeListPartitionReassignmentsRequest,
    0,
    0,
    writeListPartitionReassignmentsRequest,
  ],
  responseReader: [
    decodeListPartitionReassignmentsResponse,
    0,
    0,
    readListPartitionReassignmentsResponse,
  ],
};

/** The ListPartitionReassignments API for servers: decodes requests and encodes responses. */
export const ListPartitionReassignmentsServer: ServerApi<
  ListPartitionReassignmentsRequest,
  ListPartitionReassignmentsResponseInit
> = {
  name: "ListPartitionReassignments",
  key: 46,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeListPartitionReassignmentsRequest,
  encodeResponse: encodeListPartitionReassignmentsResponse,
  responseWriter: [
    encodeListPartitionReassignmentsResponse,
    0,
    0,
    writeListPartitionReassignmentsResponse,
  ],
  requestReader: [
    decodeListPartitionReassignmentsRequest,
    0,
    0,
    readListPartitionReassignmentsRequest,
  ],
};

const listPartitionReassignmentsRequestTopicsShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
    { name: "partitionIndexes", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

/** Describes ListPartitionReassignmentsRequest for `formatJson` and `parseJson`. */
export const listPartitionReassignmentsRequestShape: Shape<ListPartitionReassignmentsRequest> = {
  name: "ListPartitionReassignmentsRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "timeoutMs", type: "int32", versions: [0, 32767], default: 60000 },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: listPartitionReassignmentsRequestTopicsShape,
    },
  ],
};

const listPartitionReassignmentsResponseOngoingPartitionReassignmentShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "replicas", type: "int32", array: true, versions: [0, 32767], entityType: "brokerId" },
    {
      name: "addingReplicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
    },
    {
      name: "removingReplicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
    },
  ],
};

const listPartitionReassignmentsResponseOngoingTopicReassignmentShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: listPartitionReassignmentsResponseOngoingPartitionReassignmentShape,
    },
  ],
};

/** Describes ListPartitionReassignmentsResponse for `formatJson` and `parseJson`. */
export const listPartitionReassignmentsResponseShape: Shape<ListPartitionReassignmentsResponse> = {
  name: "ListPartitionReassignmentsResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: listPartitionReassignmentsResponseOngoingTopicReassignmentShape,
    },
  ],
};
