// Generated from schemas/clients/ElectLeaders{Request,Response}.json. Do not edit.

/**
 * The ElectLeaders API (key 43), versions 0-2.
 *
 * Moves the leadership of partitions to their preferred replicas (KIP-183), or forces an unclean
 * election for partitions that have no leader (KIP-460). An admin client sends it to any broker,
 * which forwards it to the active controller, and needs the `ALTER` permission on the cluster.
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
  putInt16,
  putInt32,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt8,
  readNullableCount,
  readNullableString,
  readString,
  readTags,
  requireDefault,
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
  writeInt8,
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an ElectLeadersRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeElectLeadersRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ElectLeadersRequest {
  return runDecode("ElectLeadersRequest", 0, 2, readElectLeadersRequest, body, version, options);
}

/**
 * Encodes an ElectLeadersRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeElectLeadersRequest(
  message: ElectLeadersRequestInit,
  version: number,
): Bytes {
  return runEncode("ElectLeadersRequest", 0, 2, writeElectLeadersRequest, message, version);
}

/** The codec of ElectLeadersRequest, for registries and tracing. */
export const ElectLeadersRequestCodec: MessageCodec<
  ElectLeadersRequest,
  ElectLeadersRequestInit
> = {
  name: "ElectLeadersRequest",
  type: "request",
  module: "clients",
  apiKey: 43,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeElectLeadersRequest,
  encode: encodeElectLeadersRequest,
};

/** A struct in ElectLeadersRequest, versions 0-2. */
export interface ElectLeadersRequestTopicPartitions {
  /**
   * The name of the topic. If it does not exist, each of its partitions fails with
   * UNKNOWN_TOPIC_OR_PARTITION (3).
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ElectLeadersRequest.json TopicPartitions.Topic
   */
  topic: string;
  /**
   * The numbers of the partitions to hold elections for. An empty list selects none, not all.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ElectLeadersRequest.json TopicPartitions.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ElectLeadersRequestTopicPartitions. Omitted fields get their default value.
 */
export interface ElectLeadersRequestTopicPartitionsInit {
  /**
   * The name of the topic. If it does not exist, each of its partitions fails with
   * UNKNOWN_TOPIC_OR_PARTITION (3).
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode ElectLeadersRequestTopicPartitions.topic}.
   */
  topic: string;
  /**
   * The numbers of the partitions to hold elections for. An empty list selects none, not all.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ElectLeadersRequestTopicPartitions.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Moves the leadership of partitions to their preferred replicas (KIP-183), or forces an unclean
 * election for partitions that have no leader (KIP-460). An admin client sends it to any broker,
 * which forwards it to the active controller, and needs the `ALTER` permission on the cluster.
 *
 * A request with API key 43. Versions: 0-2. Flexible versions: 2+.
 */
export interface ElectLeadersRequest {
  /**
   * 0 elects the preferred replica, which is the first in the assignment, if it is in sync. 1
   * allows a partition without a leader to elect an out-of-sync replica, which can lose records.
   * Version 0 always uses 0.
   *
   * Type int8, versions 1+.
   *
   * @generated from ElectLeadersRequest.json ElectionType
   */
  electionType: number;
  /**
   * The partitions to hold elections for, grouped by topic, or null for all partitions that need
   * one. An empty list does nothing.
   *
   * Type []TopicPartitions, versions 0+, nullable in 0+.
   *
   * @generated from ElectLeadersRequest.json TopicPartitions
   */
  topicPartitions: readonly ElectLeadersRequestTopicPartitions[] | null;
  /**
   * How long the controller may take, in milliseconds, before it returns REQUEST_TIMED_OUT (7).
   *
   * Type int32, versions 0+, default 60000.
   *
   * @generated from ElectLeadersRequest.json TimeoutMs
   */
  timeoutMs: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Moves the leadership of partitions to their preferred replicas (KIP-183), or forces an unclean
 * election for partitions that have no leader (KIP-460). An admin client sends it to any broker,
 * which forwards it to the active controller, and needs the `ALTER` permission on the cluster.
 *
 * The input for encoding ElectLeadersRequest. Omitted fields get their default value.
 */
export interface ElectLeadersRequestInit {
  /**
   * 0 elects the preferred replica, which is the first in the assignment, if it is in sync. 1
   * allows a partition without a leader to elect an out-of-sync replica, which can lose records.
   * Version 0 always uses 0.
   *
   * Type int8, versions 1+.
   * See {@linkcode ElectLeadersRequest.electionType}.
   */
  electionType?: number | undefined;
  /**
   * The partitions to hold elections for, grouped by topic, or null for all partitions that need
   * one. An empty list does nothing.
   *
   * Type []TopicPartitions, versions 0+, nullable in 0+.
   * See {@linkcode ElectLeadersRequest.topicPartitions}.
   */
  topicPartitions: readonly ElectLeadersRequestTopicPartitionsInit[] | null;
  /**
   * How long the controller may take, in milliseconds, before it returns REQUEST_TIMED_OUT (7).
   *
   * Type int32, versions 0+, default 60000.
   * See {@linkcode ElectLeadersRequest.timeoutMs}.
   */
  timeoutMs?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readElectLeadersRequestTopicPartitionsList(
  r: Reader,
  n: number,
  version: number,
): readonly ElectLeadersRequestTopicPartitions[] {
  const flexible = version >= 2;
  const list = allocateList<ElectLeadersRequestTopicPartitions>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ElectLeadersRequestTopicPartitions = {
      topic: readString(r, "topic", flexible, decodeCachedText),
      partitions: readInt32s(r, "partitions", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readElectLeadersRequest(r: Reader, version: number): ElectLeadersRequest {
  const flexible = version >= 2;
  const m: ElectLeadersRequest = {
    electionType: version >= 1 ? readInt8(r, "electionType") : 0,
    topicPartitions: readElectLeadersRequestTopicPartitionsList(
      r,
      readNullableCount(r, "topicPartitions", flexible, version >= 2 ? 3 : 6),
      version,
    ),
    timeoutMs: readInt32(r, "timeoutMs"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeElectLeadersRequestTopicPartitionsList(
  w: Writer,
  list: readonly ElectLeadersRequestTopicPartitionsInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, flexible);
    writeInt32s(w, "partitions", partitions, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeElectLeadersRequest(w: Writer, m: ElectLeadersRequestInit, version: number): void {
  const flexible = version >= 2;
  const { electionType = 0, topicPartitions, timeoutMs = 60000, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ElectionType !== undefined || raw.election_type !== undefined) {
    checkSpelling(w, m, "electionType");
  }
  if (raw.TimeoutMs !== undefined || raw.timeout_ms !== undefined) checkSpelling(w, m, "timeoutMs");
  if (version >= 1) writeInt8(w, "electionType", electionType);
  else requireDefault(w, "electionType", electionType === 0, "1+");
  writeElectLeadersRequestTopicPartitionsList(
    w,
    topicPartitions,
    writeNullableCount(w, "topicPartitions", topicPartitions, flexible),
    version,
  );
  writeInt32(w, "timeoutMs", timeoutMs);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an ElectLeadersResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeElectLeadersResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ElectLeadersResponse {
  return runDecode("ElectLeadersResponse", 0, 2, readElectLeadersResponse, body, version, options);
}

/**
 * Encodes an ElectLeadersResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeElectLeadersResponse(
  message: ElectLeadersResponseInit,
  version: number,
): Bytes {
  return runEncode("ElectLeadersResponse", 0, 2, writeElectLeadersResponse, message, version);
}

/** The codec of ElectLeadersResponse, for registries and tracing. */
export const ElectLeadersResponseCodec: MessageCodec<
  ElectLeadersResponse,
  ElectLeadersResponseInit
> = {
  name: "ElectLeadersResponse",
  type: "response",
  module: "clients",
  apiKey: 43,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decode: decodeElectLeadersResponse,
  encode: encodeElectLeadersResponse,
};

/** A struct in ElectLeadersResponse, versions 0-2. */
export interface ElectLeadersResponsePartitionResult {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ElectLeadersResponse.json PartitionResult.PartitionId
   */
  partitionId: number;
  /**
   * 0 if a leader was elected. Errors include ELECTION_NOT_NEEDED (84),
   * PREFERRED_LEADER_NOT_AVAILABLE (80), and ELIGIBLE_LEADERS_NOT_AVAILABLE (83) if an unclean
   * election found no live replica.
   *
   * Type int16, versions 0+.
   *
   * @generated from ElectLeadersResponse.json PartitionResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from ElectLeadersResponse.json PartitionResult.ErrorMessage
   */
  errorMessage: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ElectLeadersResponsePartitionResult. Omitted fields get their default value.
 */
export interface ElectLeadersResponsePartitionResultInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ElectLeadersResponsePartitionResult.partitionId}.
   */
  partitionId: number;
  /**
   * 0 if a leader was elected. Errors include ELECTION_NOT_NEEDED (84),
   * PREFERRED_LEADER_NOT_AVAILABLE (80), and ELIGIBLE_LEADERS_NOT_AVAILABLE (83) if an unclean
   * election found no live replica.
   *
   * Type int16, versions 0+.
   * See {@linkcode ElectLeadersResponsePartitionResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode ElectLeadersResponsePartitionResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ElectLeadersResponse, versions 0-2. */
export interface ElectLeadersResponseReplicaElectionResult {
  /**
   * The name of the topic that the partitions in `partitionResult` belong to.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ElectLeadersResponse.json ReplicaElectionResult.Topic
   */
  topic: string;
  /**
   * One entry for each requested partition. If the request selected all partitions, those that
   * needed no election are left out.
   *
   * Type []PartitionResult, versions 0+.
   *
   * @generated from ElectLeadersResponse.json ReplicaElectionResult.PartitionResult
   */
  partitionResult: readonly ElectLeadersResponsePartitionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ElectLeadersResponseReplicaElectionResult. Omitted fields get their default value.
 */
export interface ElectLeadersResponseReplicaElectionResultInit {
  /**
   * The name of the topic that the partitions in `partitionResult` belong to.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode ElectLeadersResponseReplicaElectionResult.topic}.
   */
  topic: string;
  /**
   * One entry for each requested partition. If the request selected all partitions, those that
   * needed no election are left out.
   *
   * Type []PartitionResult, versions 0+.
   * See {@linkcode ElectLeadersResponseReplicaElectionResult.partitionResult}.
   */
  partitionResult: readonly ElectLeadersResponsePartitionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the outcome of each election, but not the new leaders, which Metadata reports.
 * ELECTION_NOT_NEEDED (84) can usually be treated as success. After
 * PREFERRED_LEADER_NOT_AVAILABLE (80), retry when that replica is in sync.
 *
 * A response with API key 43. Versions: 0-2. Flexible versions: 2+.
 */
export interface ElectLeadersResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from ElectLeadersResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31) or NOT_CONTROLLER
   * (41). If it is 0, individual partitions can still have failed.
   *
   * Type int16, versions 1+.
   *
   * @generated from ElectLeadersResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The outcomes, grouped by topic. If the request selected all partitions, a topic can be listed
   * with no results.
   *
   * Type []ReplicaElectionResult, versions 0+.
   *
   * @generated from ElectLeadersResponse.json ReplicaElectionResults
   */
  replicaElectionResults: readonly ElectLeadersResponseReplicaElectionResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the outcome of each election, but not the new leaders, which Metadata reports.
 * ELECTION_NOT_NEEDED (84) can usually be treated as success. After
 * PREFERRED_LEADER_NOT_AVAILABLE (80), retry when that replica is in sync.
 *
 * The input for encoding ElectLeadersResponse. Omitted fields get their default value.
 */
export interface ElectLeadersResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode ElectLeadersResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31) or NOT_CONTROLLER
   * (41). If it is 0, individual partitions can still have failed.
   *
   * Type int16, versions 1+.
   * See {@linkcode ElectLeadersResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The outcomes, grouped by topic. If the request selected all partitions, a topic can be listed
   * with no results.
   *
   * Type []ReplicaElectionResult, versions 0+.
   * See {@linkcode ElectLeadersResponse.replicaElectionResults}.
   */
  replicaElectionResults: readonly ElectLeadersResponseReplicaElectionResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readElectLeadersResponsePartitionResultList(
  r: Reader,
  n: number,
  version: number,
): readonly ElectLeadersResponsePartitionResult[] {
  const flexible = version >= 2;
  const list = allocateList<ElectLeadersResponsePartitionResult>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ElectLeadersResponsePartitionResult = {
      partitionId: readInt32(r, "partitionId"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readElectLeadersResponseReplicaElectionResultList(
  r: Reader,
  n: number,
  version: number,
): readonly ElectLeadersResponseReplicaElectionResult[] {
  const flexible = version >= 2;
  const list = allocateList<ElectLeadersResponseReplicaElectionResult>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ElectLeadersResponseReplicaElectionResult = {
      topic: readString(r, "topic", flexible, decodeCachedText),
      partitionResult: readElectLeadersResponsePartitionResultList(
        r,
        readCount(r, "partitionResult", flexible, 8),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readElectLeadersResponse(r: Reader, version: number): ElectLeadersResponse {
  const flexible = version >= 2;
  const m: ElectLeadersResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: version >= 1 ? readInt16(r, "errorCode") : 0,
    replicaElectionResults: readElectLeadersResponseReplicaElectionResultList(
      r,
      readCount(r, "replicaElectionResults", flexible, version >= 2 ? 3 : 6),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeElectLeadersResponsePartitionResultList(
  w: Writer,
  list: readonly ElectLeadersResponsePartitionResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionId, errorCode = 0, errorMessage = "", unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "partitionId", partitionId);
    putInt16(w, p, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeElectLeadersResponseReplicaElectionResultList(
  w: Writer,
  list: readonly ElectLeadersResponseReplicaElectionResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitionResult, unknownTaggedFields } = m;
    writeString(w, "topic", topic, flexible);
    writeElectLeadersResponsePartitionResultList(
      w,
      partitionResult,
      writeCount(w, "partitionResult", partitionResult, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeElectLeadersResponse(w: Writer, m: ElectLeadersResponseInit, version: number): void {
  const flexible = version >= 2;
  const { throttleTimeMs = 0, errorCode = 0, replicaElectionResults, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  if (version >= 1) writeInt16(w, "errorCode", errorCode);
  else requireDefault(w, "errorCode", errorCode === 0, "1+");
  writeElectLeadersResponseReplicaElectionResultList(
    w,
    replicaElectionResults,
    writeCount(w, "replicaElectionResults", replicaElectionResults, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The ElectLeaders API for clients: encodes requests and decodes responses.
 *
 * Moves the leadership of partitions to their preferred replicas (KIP-183), or forces an unclean
 * election for partitions that have no leader (KIP-460). An admin client sends it to any broker,
 * which forwards it to the active controller, and needs the `ALTER` permission on the cluster.
 *
 * Returns the outcome of each election, but not the new leaders, which Metadata reports.
 * ELECTION_NOT_NEEDED (84) can usually be treated as success. After
 * PREFERRED_LEADER_NOT_AVAILABLE (80), retry when that replica is in sync.
 *
 * See {@linkcode ElectLeadersRequest} and {@linkcode ElectLeadersResponse} for the fields.
 */
export const ElectLeaders: Api<ElectLeadersRequestInit, ElectLeadersResponse> = {
  name: "ElectLeaders",
  key: 43,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  throttlesFrom: 0,
  requestFields: {
    electionType: true,
    topicPartitions: [{
      topic: true,
      partitions: true,
    }],
    timeoutMs: true,
  },
  encodeRequest: encodeElectLeadersRequest,
  decodeResponse: decodeElectLeadersResponse,
  requestWriter: [encodeElectLeadersRequest, 0, 2, writeElectLeadersRequest],
  responseReader: [decodeElectLeadersResponse, 0, 2, readElectLeadersResponse],
};

/** The ElectLeaders API for servers: decodes requests and encodes responses. */
export const ElectLeadersServer: ServerApi<ElectLeadersRequest, ElectLeadersResponseInit> = {
  name: "ElectLeaders",
  key: 43,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 2,
  decodeRequest: decodeElectLeadersRequest,
  encodeResponse: encodeElectLeadersResponse,
  responseWriter: [encodeElectLeadersResponse, 0, 2, writeElectLeadersResponse],
  requestReader: [decodeElectLeadersRequest, 0, 2, readElectLeadersRequest],
};

const electLeadersRequestTopicPartitionsShape: StructShape = {
  fields: [
    {
      name: "topic",
      type: "string",
      versions: [0, 32767],
      entityType: "topicName",
      required: true,
    },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

/** Describes ElectLeadersRequest for `formatJson` and `parseJson`. */
export const electLeadersRequestShape: Shape<ElectLeadersRequest> = {
  name: "ElectLeadersRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "electionType", type: "int8", versions: [1, 32767] },
    {
      name: "topicPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: electLeadersRequestTopicPartitionsShape,
      required: true,
    },
    { name: "timeoutMs", type: "int32", versions: [0, 32767], default: 60000 },
  ],
};

const electLeadersResponsePartitionResultShape: StructShape = {
  fields: [
    { name: "partitionId", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "errorMessage", type: "string", versions: [0, 32767], nullable: [0, 32767] },
  ],
};

const electLeadersResponseReplicaElectionResultShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitionResult",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: electLeadersResponsePartitionResultShape,
    },
  ],
};

/** Describes ElectLeadersResponse for `formatJson` and `parseJson`. */
export const electLeadersResponseShape: Shape<ElectLeadersResponse> = {
  name: "ElectLeadersResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [1, 32767] },
    {
      name: "replicaElectionResults",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: electLeadersResponseReplicaElectionResultShape,
    },
  ],
};
