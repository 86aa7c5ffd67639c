// Generated from schemas/clients/AlterPartitionReassignments{Request,Response}.json. Do not edit.

/**
 * The AlterPartitionReassignments API (key 45), versions 0-1.
 *
 * Starts, changes or cancels the movement of partitions to other brokers (KIP-455). An admin
 * client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. The old replicas are removed only after the new ones have
 * joined the in-sync replicas.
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

/** The codec of AlterPartitionReassignmentsRequest, for registries and tracing. */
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
};

/** A struct in AlterPartitionReassignmentsRequest, versions 0-1. */
export interface AlterPartitionReassignmentsRequestReassignablePartition {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsRequest.json ReassignablePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The node IDs of all brokers that should host the partition afterwards, with the preferred
   * leader first. Null cancels the reassignment in progress and removes the replicas that it was
   * adding.
   *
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
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterPartitionReassignmentsRequestReassignablePartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The node IDs of all brokers that should host the partition afterwards, with the preferred
   * leader first. Null cancels the reassignment in progress and removes the replicas that it was
   * adding.
   *
   * Type []int32, versions 0+, nullable in 0+, default null, entity type brokerId.
   * See {@linkcode AlterPartitionReassignmentsRequestReassignablePartition.replicas}.
   */
  replicas?: readonly number[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterPartitionReassignmentsRequest, versions 0-1. */
export interface AlterPartitionReassignmentsRequestReassignableTopic {
  /**
   * The name of the topic. If it does not exist, each of its partitions fails with
   * UNKNOWN_TOPIC_OR_PARTITION (3).
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from AlterPartitionReassignmentsRequest.json ReassignableTopic.Name
   */
  name: string;
  /**
   * One target for each partition to change. Each succeeds or fails separately, and replaces any
   * reassignment of that partition that is in progress.
   *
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
  /**
   * The name of the topic. If it does not exist, each of its partitions fails with
   * UNKNOWN_TOPIC_OR_PARTITION (3).
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode AlterPartitionReassignmentsRequestReassignableTopic.name}.
   */
  name: string;
  /**
   * One target for each partition to change. Each succeeds or fails separately, and replaces any
   * reassignment of that partition that is in progress.
   *
   * Type []ReassignablePartition, versions 0+.
   * See {@linkcode AlterPartitionReassignmentsRequestReassignableTopic.partitions}.
   */
  partitions: readonly AlterPartitionReassignmentsRequestReassignablePartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Starts, changes or cancels the movement of partitions to other brokers (KIP-455). An admin
 * client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. The old replicas are removed only after the new ones have
 * joined the in-sync replicas.
 *
 * A request with API key 45. Versions: 0-1. Flexible versions: 0+.
 */
export interface AlterPartitionReassignmentsRequest {
  /**
   * How long the controller may take to accept the request, in milliseconds. It does not limit how
   * long the data takes to move.
   *
   * Type int32, versions 0+, default 60000.
   *
   * @generated from AlterPartitionReassignmentsRequest.json TimeoutMs
   */
  timeoutMs: number;
  /**
   * Set this to false to reject, with INVALID_REPLICATION_FACTOR (38), any partition whose number
   * of replicas would change (KIP-860).
   *
   * Type bool, versions 1+, default true.
   *
   * @generated from AlterPartitionReassignmentsRequest.json AllowReplicationFactorChange
   */
  allowReplicationFactorChange: boolean;
  /**
   * The partitions to reassign, grouped by topic. Reassignments of partitions that are not listed
   * continue unchanged.
   *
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
 * Starts, changes or cancels the movement of partitions to other brokers (KIP-455). An admin
 * client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. The old replicas are removed only after the new ones have
 * joined the in-sync replicas.
 *
 * The input for encoding AlterPartitionReassignmentsRequest. Omitted fields get their default value.
 */
export interface AlterPartitionReassignmentsRequestInit {
  /**
   * How long the controller may take to accept the request, in milliseconds. It does not limit how
   * long the data takes to move.
   *
   * Type int32, versions 0+, default 60000.
   * See {@linkcode AlterPartitionReassignmentsRequest.timeoutMs}.
   */
  timeoutMs?: number | undefined;
  /**
   * Set this to false to reject, with INVALID_REPLICATION_FACTOR (38), any partition whose number
   * of replicas would change (KIP-860).
   *
   * Type bool, versions 1+, default true.
   * See {@linkcode AlterPartitionReassignmentsRequest.allowReplicationFactorChange}.
   */
  allowReplicationFactorChange?: boolean | undefined;
  /**
   * The partitions to reassign, grouped by topic. Reassignments of partitions that are not listed
   * continue unchanged.
   *
   * Type []ReassignableTopic, versions 0+.
   * See {@linkcode AlterPartitionReassignmentsRequest.topics}.
   */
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
      replicas: readList(r, readNullableCount(r, "replicas", COMPACT, 4), readInt32),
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
    const raw: AnyStruct = m;
    if (raw.Replicas !== undefined) checkSpelling(w, m, "replicas");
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
  const raw: AnyStruct = m;
  if (raw.TimeoutMs !== undefined || raw.timeout_ms !== undefined) checkSpelling(w, m, "timeoutMs");
  if (raw.AllowReplicationFactorChange !== undefined || raw.allow_replication_factor_change !== undefined) {
    checkSpelling(w, m, "allowReplicationFactorChange");
  }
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

/** The codec of AlterPartitionReassignmentsResponse, for registries and tracing. */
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
};

/** A struct in AlterPartitionReassignmentsResponse, versions 0-1. */
export interface AlterPartitionReassignmentsResponseReassignablePartitionResponse {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ReassignablePartitionResponse.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the change was accepted. Errors include INVALID_REPLICA_ASSIGNMENT (39) for an empty list
   * or a duplicate or unregistered broker, and NO_REASSIGNMENT_IN_PROGRESS (85) if there was
   * nothing to cancel.
   *
   * Type int16, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ReassignablePartitionResponse.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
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
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterPartitionReassignmentsResponseReassignablePartitionResponse.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the change was accepted. Errors include INVALID_REPLICA_ASSIGNMENT (39) for an empty list
   * or a duplicate or unregistered broker, and NO_REASSIGNMENT_IN_PROGRESS (85) if there was
   * nothing to cancel.
   *
   * Type int16, versions 0+.
   * See {@linkcode AlterPartitionReassignmentsResponseReassignablePartitionResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode AlterPartitionReassignmentsResponseReassignablePartitionResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AlterPartitionReassignmentsResponse, versions 0-1. */
export interface AlterPartitionReassignmentsResponseReassignableTopicResponse {
  /**
   * The topic name from the request, by which the client matches these results.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ReassignableTopicResponse.Name
   */
  name: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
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
  /**
   * The topic name from the request, by which the client matches these results.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode AlterPartitionReassignmentsResponseReassignableTopicResponse.name}.
   */
  name: string;
  /**
   * One entry for each requested partition of this topic, including those that failed.
   *
   * Type []ReassignablePartitionResponse, versions 0+.
   * See {@linkcode AlterPartitionReassignmentsResponseReassignableTopicResponse.partitions}.
   */
  partitions: readonly AlterPartitionReassignmentsResponseReassignablePartitionResponseInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns whether each reassignment was accepted, without waiting for data to move. Use
 * ListPartitionReassignments to see when it has finished. After NOT_CONTROLLER (41), refresh the
 * metadata and retry.
 *
 * A response with API key 45. Versions: 0-1. Flexible versions: 0+.
 */
export interface AlterPartitionReassignmentsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * Repeats the value from the request: whether reassignments were permitted to change the number
   * of replicas (KIP-860).
   *
   * Type bool, versions 1+, default true, ignorable.
   *
   * @generated from AlterPartitionReassignmentsResponse.json AllowReplicationFactorChange
   */
  allowReplicationFactorChange: boolean;
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31) or NOT_CONTROLLER
   * (41). If it is 0, individual partitions can still have failed.
   *
   * Type int16, versions 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   *
   * @generated from AlterPartitionReassignmentsResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The outcome for every requested partition, grouped by topic. Check the top-level `errorCode`
   * first.
   *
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
 * Returns whether each reassignment was accepted, without waiting for data to move. Use
 * ListPartitionReassignments to see when it has finished. After NOT_CONTROLLER (41), refresh the
 * metadata and retry.
 *
 * The input for encoding AlterPartitionReassignmentsResponse. Omitted fields get their default value.
 */
export interface AlterPartitionReassignmentsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AlterPartitionReassignmentsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * Repeats the value from the request: whether reassignments were permitted to change the number
   * of replicas (KIP-860).
   *
   * Type bool, versions 1+, default true, ignorable.
   * See {@linkcode AlterPartitionReassignmentsResponse.allowReplicationFactorChange}.
   */
  allowReplicationFactorChange?: boolean | undefined;
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31) or NOT_CONTROLLER
   * (41). If it is 0, individual partitions can still have failed.
   *
   * Type int16, versions 0+.
   * See {@linkcode AlterPartitionReassignmentsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+.
   * See {@linkcode AlterPartitionReassignmentsResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The outcome for every requested partition, grouped by topic. Check the top-level `errorCode`
   * first.
   *
   * Type []ReassignableTopicResponse, versions 0+.
   * See {@linkcode AlterPartitionReassignmentsResponse.responses}.
   */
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
    const { partitionIndex, errorCode = 0, errorMessage = "", unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    let p = w.reserve(6);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt16(w, p, "errorCode", errorCode);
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
    throttleTimeMs = 0,
    allowReplicationFactorChange = true,
    errorCode = 0,
    errorMessage = "",
    responses,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.AllowReplicationFactorChange !== undefined || raw.allow_replication_factor_change !== undefined) {
    checkSpelling(w, m, "allowReplicationFactorChange");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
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
 *
 * Starts, changes or cancels the movement of partitions to other brokers (KIP-455). An admin
 * client sends it to any broker, which forwards it to the active controller, and needs the
 * `ALTER` permission on the cluster. The old replicas are removed only after the new ones have
 * joined the in-sync replicas.
 *
 * Returns whether each reassignment was accepted, without waiting for data to move. Use
 * ListPartitionReassignments to see when it has finished. After NOT_CONTROLLER (41), refresh the
 * metadata and retry.
 *
 * See {@linkcode AlterPartitionReassignmentsRequest} and {@linkcode AlterPartitionReassignmentsResponse} for the fields.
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
  requestFields: {
    timeoutMs: true,
    allowReplicationFactorChange: true,
    topics: [{
      name: true,
      partitions: [{
        partitionIndex: true,
        replicas: true,
      }],
    }],
  },
  encodeRequest: encodeAlterPartitionReassignmentsRequest,
  decodeResponse: decodeAlterPartitionReassignmentsResponse,
  requestWriter: [
    encodeAlterPartitionReassignmentsRequest,
    0,
    1,
    writeAlterPartitionReassignmentsRequest,
  ],
  responseReader: [
    decodeAlterPartitionReassignmentsResponse,
    0,
    1,
    readAlterPartitionReassignmentsResponse,
  ],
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
  responseWriter: [
    encodeAlterPartitionReassignmentsResponse,
    0,
    1,
    writeAlterPartitionReassignmentsResponse,
  ],
  requestReader: [
    decodeAlterPartitionReassignmentsRequest,
    0,
    1,
    readAlterPartitionReassignmentsRequest,
  ],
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
      entityType: "brokerId",
    },
  ],
};

const alterPartitionReassignmentsRequestReassignableTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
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
export const alterPartitionReassignmentsRequestShape: Shape<AlterPartitionReassignmentsRequest> = {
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
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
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
export const alterPartitionReassignmentsResponseShape: Shape<
  AlterPartitionReassignmentsResponse
> = {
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
