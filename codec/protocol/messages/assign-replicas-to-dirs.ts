// Generated from schemas/clients/AssignReplicasToDirs{Request,Response}.json. Do not edit.

/**
 * The AssignReplicasToDirs API (key 73), versions 0.
 *
 * A broker with several log directories sends this to the active controller to report which
 * directory holds each of its replicas (KIP-858). If a directory fails later, the controller then
 * knows which partitions need a new leader or a smaller ISR. It requires `CLUSTER_ACTION` on the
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
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  MINUS_ONE,
  putInt16,
  putInt32,
  putInt64,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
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
  type Writer,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes an AssignReplicasToDirsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAssignReplicasToDirsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AssignReplicasToDirsRequest {
  return runDecode(
    "AssignReplicasToDirsRequest",
    0,
    0,
    readAssignReplicasToDirsRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AssignReplicasToDirsRequest into a new array.
 *
 * @param version The API version in the request header, which must be 0.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAssignReplicasToDirsRequest(
  message: AssignReplicasToDirsRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "AssignReplicasToDirsRequest",
    0,
    0,
    writeAssignReplicasToDirsRequest,
    message,
    version,
  );
}

/** The codec of AssignReplicasToDirsRequest, for registries and tracing. */
export const AssignReplicasToDirsRequestCodec: MessageCodec<
  AssignReplicasToDirsRequest,
  AssignReplicasToDirsRequestInit
> = {
  name: "AssignReplicasToDirsRequest",
  type: "request",
  module: "clients",
  apiKey: 73,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeAssignReplicasToDirsRequest,
  encode: encodeAssignReplicasToDirsRequest,
};

/** A struct in AssignReplicasToDirsRequest, versions 0. */
export interface AssignReplicasToDirsRequestPartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from AssignReplicasToDirsRequest.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AssignReplicasToDirsRequestPartitionData. Omitted fields get their default value.
 */
export interface AssignReplicasToDirsRequestPartitionDataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode AssignReplicasToDirsRequestPartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AssignReplicasToDirsRequest, versions 0. */
export interface AssignReplicasToDirsRequestTopicData {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from AssignReplicasToDirsRequest.json TopicData.TopicId
   */
  topicId: string;
  /**
   * The partitions of this topic whose replica on the broker is in this directory, or is being
   * moved to it.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from AssignReplicasToDirsRequest.json TopicData.Partitions
   */
  partitions: readonly AssignReplicasToDirsRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AssignReplicasToDirsRequestTopicData. Omitted fields get their default value.
 */
export interface AssignReplicasToDirsRequestTopicDataInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode AssignReplicasToDirsRequestTopicData.topicId}.
   */
  topicId: string;
  /**
   * The partitions of this topic whose replica on the broker is in this directory, or is being
   * moved to it.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode AssignReplicasToDirsRequestTopicData.partitions}.
   */
  partitions: readonly AssignReplicasToDirsRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AssignReplicasToDirsRequest, versions 0. */
export interface AssignReplicasToDirsRequestDirectoryData {
  /**
   * The `directory.id` in the log directory's `meta.properties` file. If it is not one of the
   * broker's online directories, the controller treats the replicas as offline.
   *
   * Type uuid, versions 0+.
   *
   * @generated from AssignReplicasToDirsRequest.json DirectoryData.Id
   */
  id: string;
  /**
   * The topics that have replicas to assign to this directory.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from AssignReplicasToDirsRequest.json DirectoryData.Topics
   */
  topics: readonly AssignReplicasToDirsRequestTopicData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AssignReplicasToDirsRequestDirectoryData. Omitted fields get their default value.
 */
export interface AssignReplicasToDirsRequestDirectoryDataInit {
  /**
   * The `directory.id` in the log directory's `meta.properties` file. If it is not one of the
   * broker's online directories, the controller treats the replicas as offline.
   *
   * Type uuid, versions 0+.
   * See {@linkcode AssignReplicasToDirsRequestDirectoryData.id}.
   */
  id: string;
  /**
   * The topics that have replicas to assign to this directory.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode AssignReplicasToDirsRequestDirectoryData.topics}.
   */
  topics: readonly AssignReplicasToDirsRequestTopicDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A broker with several log directories sends this to the active controller to report which
 * directory holds each of its replicas (KIP-858). If a directory fails later, the controller then
 * knows which partitions need a new leader or a smaller ISR. It requires `CLUSTER_ACTION` on the
 * cluster.
 *
 * A request with API key 73. Versions: 0. Flexible versions: 0+.
 */
export interface AssignReplicasToDirsRequest {
  /**
   * The `node.id` config of the broker that hosts the replicas.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from AssignReplicasToDirsRequest.json BrokerId
   */
  brokerId: number;
  /**
   * The epoch that BrokerRegistration returned to the broker. If it is not that of the current
   * registration, the request fails with STALE_BROKER_EPOCH (77).
   *
   * Type int64, versions 0+, default -1.
   *
   * @generated from AssignReplicasToDirsRequest.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /**
   * The placements to record, grouped by log directory. Replicas that are not listed keep their
   * directory. A Kafka broker sends at most 2,250 partitions in one request.
   *
   * Type []DirectoryData, versions 0+.
   *
   * @generated from AssignReplicasToDirsRequest.json Directories
   */
  directories: readonly AssignReplicasToDirsRequestDirectoryData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A broker with several log directories sends this to the active controller to report which
 * directory holds each of its replicas (KIP-858). If a directory fails later, the controller then
 * knows which partitions need a new leader or a smaller ISR. It requires `CLUSTER_ACTION` on the
 * cluster.
 *
 * The input for encoding AssignReplicasToDirsRequest. Omitted fields get their default value.
 */
export interface AssignReplicasToDirsRequestInit {
  /**
   * The `node.id` config of the broker that hosts the replicas.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode AssignReplicasToDirsRequest.brokerId}.
   */
  brokerId: number;
  /**
   * The epoch that BrokerRegistration returned to the broker. If it is not that of the current
   * registration, the request fails with STALE_BROKER_EPOCH (77).
   *
   * Type int64, versions 0+, default -1.
   * See {@linkcode AssignReplicasToDirsRequest.brokerEpoch}.
   */
  brokerEpoch?: bigint | undefined;
  /**
   * The placements to record, grouped by log directory. Replicas that are not listed keep their
   * directory. A Kafka broker sends at most 2,250 partitions in one request.
   *
   * Type []DirectoryData, versions 0+.
   * See {@linkcode AssignReplicasToDirsRequest.directories}.
   */
  directories: readonly AssignReplicasToDirsRequestDirectoryDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAssignReplicasToDirsRequestPartitionDataList(
  r: Reader,
  n: number,
): readonly AssignReplicasToDirsRequestPartitionData[] {
  const list = allocateList<AssignReplicasToDirsRequestPartitionData>(r, n, 40);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AssignReplicasToDirsRequestPartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAssignReplicasToDirsRequestTopicDataList(
  r: Reader,
  n: number,
): readonly AssignReplicasToDirsRequestTopicData[] {
  const list = allocateList<AssignReplicasToDirsRequestTopicData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AssignReplicasToDirsRequestTopicData = {
      topicId: readUuid(r, "topicId"),
      partitions: readAssignReplicasToDirsRequestPartitionDataList(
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

function readAssignReplicasToDirsRequestDirectoryDataList(
  r: Reader,
  n: number,
): readonly AssignReplicasToDirsRequestDirectoryData[] {
  const list = allocateList<AssignReplicasToDirsRequestDirectoryData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AssignReplicasToDirsRequestDirectoryData = {
      id: readUuid(r, "id"),
      topics: readAssignReplicasToDirsRequestTopicDataList(r, readCount(r, "topics", COMPACT, 18)),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAssignReplicasToDirsRequest(r: Reader): AssignReplicasToDirsRequest {
  const m: AssignReplicasToDirsRequest = {
    brokerId: readInt32(r, "brokerId"),
    brokerEpoch: readInt64(r, "brokerEpoch"),
    directories: readAssignReplicasToDirsRequestDirectoryDataList(
      r,
      readCount(r, "directories", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeAssignReplicasToDirsRequestPartitionDataList(
  w: Writer,
  list: readonly AssignReplicasToDirsRequestPartitionDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, unknownTaggedFields } = m;
    writeInt32(w, "partitionIndex", partitionIndex);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAssignReplicasToDirsRequestTopicDataList(
  w: Writer,
  list: readonly AssignReplicasToDirsRequestTopicDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeAssignReplicasToDirsRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAssignReplicasToDirsRequestDirectoryDataList(
  w: Writer,
  list: readonly AssignReplicasToDirsRequestDirectoryDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { id, topics, unknownTaggedFields } = m;
    writeUuid(w, "id", id);
    writeAssignReplicasToDirsRequestTopicDataList(
      w,
      topics,
      writeCount(w, "topics", topics, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAssignReplicasToDirsRequest(w: Writer, m: AssignReplicasToDirsRequestInit): void {
  const { brokerId, brokerEpoch = MINUS_ONE, directories, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.BrokerEpoch !== undefined || raw.broker_epoch !== undefined) {
    checkSpelling(w, m, "brokerEpoch");
  }
  let p = w.reserve(12);
  p = putInt32(w, p, "brokerId", brokerId);
  putInt64(w, p, "brokerEpoch", brokerEpoch);
  writeAssignReplicasToDirsRequestDirectoryDataList(
    w,
    directories,
    writeCount(w, "directories", directories, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes an AssignReplicasToDirsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeAssignReplicasToDirsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): AssignReplicasToDirsResponse {
  return runDecode(
    "AssignReplicasToDirsResponse",
    0,
    0,
    readAssignReplicasToDirsResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an AssignReplicasToDirsResponse into a new array.
 *
 * @param version The API version of the request, which must be 0.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeAssignReplicasToDirsResponse(
  message: AssignReplicasToDirsResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "AssignReplicasToDirsResponse",
    0,
    0,
    writeAssignReplicasToDirsResponse,
    message,
    version,
  );
}

/** The codec of AssignReplicasToDirsResponse, for registries and tracing. */
export const AssignReplicasToDirsResponseCodec: MessageCodec<
  AssignReplicasToDirsResponse,
  AssignReplicasToDirsResponseInit
> = {
  name: "AssignReplicasToDirsResponse",
  type: "response",
  module: "clients",
  apiKey: 73,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeAssignReplicasToDirsResponse,
  encode: encodeAssignReplicasToDirsResponse,
};

/** A struct in AssignReplicasToDirsResponse, versions 0. */
export interface AssignReplicasToDirsResponsePartitionData {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from AssignReplicasToDirsResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the placement was recorded. Errors are UNKNOWN_TOPIC_ID (100), UNKNOWN_TOPIC_OR_PARTITION
   * (3), and NOT_LEADER_OR_FOLLOWER (6) if the broker is not a replica of the partition.
   *
   * Type int16, versions 0+.
   *
   * @generated from AssignReplicasToDirsResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AssignReplicasToDirsResponsePartitionData. Omitted fields get their default value.
 */
export interface AssignReplicasToDirsResponsePartitionDataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode AssignReplicasToDirsResponsePartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the placement was recorded. Errors are UNKNOWN_TOPIC_ID (100), UNKNOWN_TOPIC_OR_PARTITION
   * (3), and NOT_LEADER_OR_FOLLOWER (6) if the broker is not a replica of the partition.
   *
   * Type int16, versions 0+.
   * See {@linkcode AssignReplicasToDirsResponsePartitionData.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AssignReplicasToDirsResponse, versions 0. */
export interface AssignReplicasToDirsResponseTopicData {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from AssignReplicasToDirsResponse.json TopicData.TopicId
   */
  topicId: string;
  /**
   * The outcome for each partition that the request listed under this directory and topic.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from AssignReplicasToDirsResponse.json TopicData.Partitions
   */
  partitions: readonly AssignReplicasToDirsResponsePartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AssignReplicasToDirsResponseTopicData. Omitted fields get their default value.
 */
export interface AssignReplicasToDirsResponseTopicDataInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode AssignReplicasToDirsResponseTopicData.topicId}.
   */
  topicId: string;
  /**
   * The outcome for each partition that the request listed under this directory and topic.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode AssignReplicasToDirsResponseTopicData.partitions}.
   */
  partitions: readonly AssignReplicasToDirsResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in AssignReplicasToDirsResponse, versions 0. */
export interface AssignReplicasToDirsResponseDirectoryData {
  /**
   * The UUID of the log directory, repeated from the request.
   *
   * Type uuid, versions 0+.
   *
   * @generated from AssignReplicasToDirsResponse.json DirectoryData.Id
   */
  id: string;
  /**
   * One entry for each topic that the request listed under this directory, including unknown
   * topics.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from AssignReplicasToDirsResponse.json DirectoryData.Topics
   */
  topics: readonly AssignReplicasToDirsResponseTopicData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding AssignReplicasToDirsResponseDirectoryData. Omitted fields get their default value.
 */
export interface AssignReplicasToDirsResponseDirectoryDataInit {
  /**
   * The UUID of the log directory, repeated from the request.
   *
   * Type uuid, versions 0+.
   * See {@linkcode AssignReplicasToDirsResponseDirectoryData.id}.
   */
  id: string;
  /**
   * One entry for each topic that the request listed under this directory, including unknown
   * topics.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode AssignReplicasToDirsResponseDirectoryData.topics}.
   */
  topics: readonly AssignReplicasToDirsResponseTopicDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reports for each replica whether the controller recorded its log directory. The broker retries
 * placements that failed, such as after NOT_CONTROLLER (41).
 *
 * A response with API key 73. Versions: 0. Flexible versions: 0+.
 */
export interface AssignReplicasToDirsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from AssignReplicasToDirsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * An error that applies to the whole request, or 0. Errors include NOT_CONTROLLER (41),
   * STALE_BROKER_EPOCH (77), and UNSUPPORTED_VERSION (35) if `metadata.version` is too old for
   * directory assignments.
   *
   * Type int16, versions 0+.
   *
   * @generated from AssignReplicasToDirsResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * One entry for each directory in the request, in the same order. It is empty if the whole
   * request failed.
   *
   * Type []DirectoryData, versions 0+.
   *
   * @generated from AssignReplicasToDirsResponse.json Directories
   */
  directories: readonly AssignReplicasToDirsResponseDirectoryData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports for each replica whether the controller recorded its log directory. The broker retries
 * placements that failed, such as after NOT_CONTROLLER (41).
 *
 * The input for encoding AssignReplicasToDirsResponse. Omitted fields get their default value.
 */
export interface AssignReplicasToDirsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode AssignReplicasToDirsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * An error that applies to the whole request, or 0. Errors include NOT_CONTROLLER (41),
   * STALE_BROKER_EPOCH (77), and UNSUPPORTED_VERSION (35) if `metadata.version` is too old for
   * directory assignments.
   *
   * Type int16, versions 0+.
   * See {@linkcode AssignReplicasToDirsResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * One entry for each directory in the request, in the same order. It is empty if the whole
   * request failed.
   *
   * Type []DirectoryData, versions 0+.
   * See {@linkcode AssignReplicasToDirsResponse.directories}.
   */
  directories: readonly AssignReplicasToDirsResponseDirectoryDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readAssignReplicasToDirsResponsePartitionDataList(
  r: Reader,
  n: number,
): readonly AssignReplicasToDirsResponsePartitionData[] {
  const list = allocateList<AssignReplicasToDirsResponsePartitionData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AssignReplicasToDirsResponsePartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAssignReplicasToDirsResponseTopicDataList(
  r: Reader,
  n: number,
): readonly AssignReplicasToDirsResponseTopicData[] {
  const list = allocateList<AssignReplicasToDirsResponseTopicData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AssignReplicasToDirsResponseTopicData = {
      topicId: readUuid(r, "topicId"),
      partitions: readAssignReplicasToDirsResponsePartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, 7),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAssignReplicasToDirsResponseDirectoryDataList(
  r: Reader,
  n: number,
): readonly AssignReplicasToDirsResponseDirectoryData[] {
  const list = allocateList<AssignReplicasToDirsResponseDirectoryData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: AssignReplicasToDirsResponseDirectoryData = {
      id: readUuid(r, "id"),
      topics: readAssignReplicasToDirsResponseTopicDataList(r, readCount(r, "topics", COMPACT, 18)),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readAssignReplicasToDirsResponse(r: Reader): AssignReplicasToDirsResponse {
  const m: AssignReplicasToDirsResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    directories: readAssignReplicasToDirsResponseDirectoryDataList(
      r,
      readCount(r, "directories", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeAssignReplicasToDirsResponsePartitionDataList(
  w: Writer,
  list: readonly AssignReplicasToDirsResponsePartitionDataInit[] | null,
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
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAssignReplicasToDirsResponseTopicDataList(
  w: Writer,
  list: readonly AssignReplicasToDirsResponseTopicDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeAssignReplicasToDirsResponsePartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAssignReplicasToDirsResponseDirectoryDataList(
  w: Writer,
  list: readonly AssignReplicasToDirsResponseDirectoryDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { id, topics, unknownTaggedFields } = m;
    writeUuid(w, "id", id);
    writeAssignReplicasToDirsResponseTopicDataList(
      w,
      topics,
      writeCount(w, "topics", topics, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeAssignReplicasToDirsResponse(w: Writer, m: AssignReplicasToDirsResponseInit): void {
  const { throttleTimeMs = 0, errorCode = 0, directories, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeAssignReplicasToDirsResponseDirectoryDataList(
    w,
    directories,
    writeCount(w, "directories", directories, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The AssignReplicasToDirs API for clients: encodes requests and decodes responses.
 *
 * A broker with several log directories sends this to the active controller to report which
 * directory holds each of its replicas (KIP-858). If a directory fails later, the controller then
 * knows which partitions need a new leader or a smaller ISR. It requires `CLUSTER_ACTION` on the
 * cluster.
 *
 * Reports for each replica whether the controller recorded its log directory. The broker retries
 * placements that failed, such as after NOT_CONTROLLER (41).
 *
 * See {@linkcode AssignReplicasToDirsRequest} and {@linkcode AssignReplicasToDirsResponse} for the fields.
 */
export const AssignReplicasToDirs: Api<
  AssignReplicasToDirsRequestInit,
  AssignReplicasToDirsResponse
> = {
  name: "AssignReplicasToDirs",
  key: 73,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    brokerId: true,
    brokerEpoch: true,
    directories: [{
      id: true,
      topics: [{
        topicId: true,
        partitions: [{
          partitionIndex: true,
        }],
      }],
    }],
  },
  encodeRequest: encodeAssignReplicasToDirsRequest,
  decodeResponse: decodeAssignReplicasToDirsResponse,
  requestWriter: [encodeAssignReplicasToDirsRequest, 0, 0, writeAssignReplicasToDirsRequest],
  responseReader: [decodeAssignReplicasToDirsResponse, 0, 0, readAssignReplicasToDirsResponse],
};

/** The AssignReplicasToDirs API for servers: decodes requests and encodes responses. */
export const AssignReplicasToDirsServer: ServerApi<
  AssignReplicasToDirsRequest,
  AssignReplicasToDirsResponseInit
> = {
  name: "AssignReplicasToDirs",
  key: 73,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decodeRequest: decodeAssignReplicasToDirsRequest,
  encodeResponse: encodeAssignReplicasToDirsResponse,
  responseWriter: [encodeAssignReplicasToDirsResponse, 0, 0, writeAssignReplicasToDirsResponse],
  requestReader: [decodeAssignReplicasToDirsRequest, 0, 0, readAssignReplicasToDirsRequest],
};

const assignReplicasToDirsRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
  ],
};

const assignReplicasToDirsRequestTopicDataShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: assignReplicasToDirsRequestPartitionDataShape,
      required: true,
    },
  ],
};

const assignReplicasToDirsRequestDirectoryDataShape: StructShape = {
  fields: [
    { name: "id", type: "uuid", versions: [0, 32767], required: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: assignReplicasToDirsRequestTopicDataShape,
      required: true,
    },
  ],
};

/** Describes AssignReplicasToDirsRequest for `formatJson` and `parseJson`. */
export const assignReplicasToDirsRequestShape: Shape<AssignReplicasToDirsRequest> = {
  name: "AssignReplicasToDirsRequest",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "brokerId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "brokerEpoch", type: "int64", versions: [0, 32767], default: -1n },
    {
      name: "directories",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: assignReplicasToDirsRequestDirectoryDataShape,
      required: true,
    },
  ],
};

const assignReplicasToDirsResponsePartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const assignReplicasToDirsResponseTopicDataShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: assignReplicasToDirsResponsePartitionDataShape,
    },
  ],
};

const assignReplicasToDirsResponseDirectoryDataShape: StructShape = {
  fields: [
    { name: "id", type: "uuid", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: assignReplicasToDirsResponseTopicDataShape,
    },
  ],
};

/** Describes AssignReplicasToDirsResponse for `formatJson` and `parseJson`. */
export const assignReplicasToDirsResponseShape: Shape<AssignReplicasToDirsResponse> = {
  name: "AssignReplicasToDirsResponse",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "directories",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: assignReplicasToDirsResponseDirectoryDataShape,
    },
  ],
};
