// Generated from schemas/clients/DescribeQuorum{Request,Response}.json. Do not edit.

/**
 * The DescribeQuorum API (key 55), versions 0-2.
 *
 * Reads the state of the KRaft quorum: its leader, and how far each node has replicated the
 * metadata log (KIP-595, KIP-836). An admin client sends it to any broker, which forwards it to
 * the active controller, and needs the `DESCRIBE` permission on the cluster.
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
  MINUS_ONE,
  putInt16,
  putInt32,
  putInt64,
  putUuid,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readNullableString,
  readString,
  readTags,
  readUint16,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  writeInt32,
  writeNullableString,
  type Writer,
  writeString,
  writeUint16,
  writeUnknownTags,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a DescribeQuorumRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeQuorumRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeQuorumRequest {
  return runDecode(
    "DescribeQuorumRequest",
    0,
    2,
    readDescribeQuorumRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeQuorumRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeQuorumRequest(
  message: DescribeQuorumRequestInit,
  version: number,
): Bytes {
  return runEncode("DescribeQuorumRequest", 0, 2, writeDescribeQuorumRequest, message, version);
}

/** The codec of DescribeQuorumRequest, for registries and tracing. */
export const DescribeQuorumRequestCodec: MessageCodec<
  DescribeQuorumRequest,
  DescribeQuorumRequestInit
> = {
  name: "DescribeQuorumRequest",
  type: "request",
  module: "clients",
  apiKey: 55,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeDescribeQuorumRequest,
  encode: encodeDescribeQuorumRequest,
};

/** A struct in DescribeQuorumRequest, versions 0-2. */
export interface DescribeQuorumRequestPartitionData {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeQuorumRequest.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeQuorumRequestPartitionData. Omitted fields get their default value.
 */
export interface DescribeQuorumRequestPartitionDataInit {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeQuorumRequestPartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeQuorumRequest, versions 0-2. */
export interface DescribeQuorumRequestTopicData {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeQuorumRequest.json TopicData.TopicName
   */
  topicName: string;
  /**
   * Must have exactly one entry, because the metadata log has only one partition.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from DescribeQuorumRequest.json TopicData.Partitions
   */
  partitions: readonly DescribeQuorumRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeQuorumRequestTopicData. Omitted fields get their default value.
 */
export interface DescribeQuorumRequestTopicDataInit {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeQuorumRequestTopicData.topicName}.
   */
  topicName: string;
  /**
   * Must have exactly one entry, because the metadata log has only one partition.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode DescribeQuorumRequestTopicData.partitions}.
   */
  partitions: readonly DescribeQuorumRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reads the state of the KRaft quorum: its leader, and how far each node has replicated the
 * metadata log (KIP-595, KIP-836). An admin client sends it to any broker, which forwards it to
 * the active controller, and needs the `DESCRIBE` permission on the cluster.
 *
 * A request with API key 55. Versions: 0-2. Flexible versions: 0+.
 */
export interface DescribeQuorumRequest {
  /**
   * Must have exactly one entry, for the metadata log, which is the only log that KRaft replicates.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from DescribeQuorumRequest.json Topics
   */
  topics: readonly DescribeQuorumRequestTopicData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reads the state of the KRaft quorum: its leader, and how far each node has replicated the
 * metadata log (KIP-595, KIP-836). An admin client sends it to any broker, which forwards it to
 * the active controller, and needs the `DESCRIBE` permission on the cluster.
 *
 * The input for encoding DescribeQuorumRequest. Omitted fields get their default value.
 */
export interface DescribeQuorumRequestInit {
  /**
   * Must have exactly one entry, for the metadata log, which is the only log that KRaft replicates.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode DescribeQuorumRequest.topics}.
   */
  topics: readonly DescribeQuorumRequestTopicDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeQuorumRequestPartitionDataList(
  r: Reader,
  n: number,
): readonly DescribeQuorumRequestPartitionData[] {
  const list = allocateList<DescribeQuorumRequestPartitionData>(r, n, 40);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeQuorumRequestPartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeQuorumRequestTopicDataList(
  r: Reader,
  n: number,
): readonly DescribeQuorumRequestTopicData[] {
  const list = allocateList<DescribeQuorumRequestTopicData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeQuorumRequestTopicData = {
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      partitions: readDescribeQuorumRequestPartitionDataList(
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

function readDescribeQuorumRequest(r: Reader): DescribeQuorumRequest {
  const m: DescribeQuorumRequest = {
    topics: readDescribeQuorumRequestTopicDataList(r, readCount(r, "topics", COMPACT, 3)),
  };
  readTags(r, m);
  return m;
}

function writeDescribeQuorumRequestPartitionDataList(
  w: Writer,
  list: readonly DescribeQuorumRequestPartitionDataInit[] | null,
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

function writeDescribeQuorumRequestTopicDataList(
  w: Writer,
  list: readonly DescribeQuorumRequestTopicDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, COMPACT);
    writeDescribeQuorumRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeQuorumRequest(w: Writer, m: DescribeQuorumRequestInit): void {
  const { topics, unknownTaggedFields } = m;
  writeDescribeQuorumRequestTopicDataList(w, topics, writeCount(w, "topics", topics, COMPACT));
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a DescribeQuorumResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeDescribeQuorumResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): DescribeQuorumResponse {
  return runDecode(
    "DescribeQuorumResponse",
    0,
    2,
    readDescribeQuorumResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a DescribeQuorumResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeDescribeQuorumResponse(
  message: DescribeQuorumResponseInit,
  version: number,
): Bytes {
  return runEncode("DescribeQuorumResponse", 0, 2, writeDescribeQuorumResponse, message, version);
}

/** The codec of DescribeQuorumResponse, for registries and tracing. */
export const DescribeQuorumResponseCodec: MessageCodec<
  DescribeQuorumResponse,
  DescribeQuorumResponseInit
> = {
  name: "DescribeQuorumResponse",
  type: "response",
  module: "clients",
  apiKey: 55,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeDescribeQuorumResponse,
  encode: encodeDescribeQuorumResponse,
};

/** A struct in DescribeQuorumResponse, versions 0-2. */
export interface DescribeQuorumResponseReplicaState {
  /**
   * The `node.id` of the controller or broker that holds this copy of the metadata log.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from DescribeQuorumResponse.json ReplicaState.ReplicaId
   */
  replicaId: number;
  /**
   * The ID of the node's metadata log directory, which AddRaftVoter and RemoveRaftVoter require
   * (KIP-853). It is the zero UUID if it is not known, as for the voters of a static quorum.
   *
   * Type uuid, versions 2+.
   *
   * @generated from DescribeQuorumResponse.json ReplicaState.ReplicaDirectoryId
   */
  replicaDirectoryId: string;
  /**
   * The end of the node's log according to its latest fetch, or -1 if it has not fetched from this
   * leader. Subtract it from the leader's value to get the node's lag.
   *
   * Type int64, versions 0+.
   *
   * @generated from DescribeQuorumResponse.json ReplicaState.LogEndOffset
   */
  logEndOffset: bigint;
  /**
   * When the node last fetched, in milliseconds since the Unix epoch on the leader's clock, or -1
   * if it has not. For the leader itself, it is the current time.
   *
   * Type int64, versions 1+, default -1, ignorable.
   *
   * @generated from DescribeQuorumResponse.json ReplicaState.LastFetchTimestamp
   */
  lastFetchTimestamp: bigint;
  /**
   * The latest time at which the node is known to have had all of the leader's log, in milliseconds
   * since the Unix epoch, or -1 if there is none. For the leader itself, it is the current time.
   *
   * Type int64, versions 1+, default -1, ignorable.
   *
   * @generated from DescribeQuorumResponse.json ReplicaState.LastCaughtUpTimestamp
   */
  lastCaughtUpTimestamp: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeQuorumResponseReplicaState. Omitted fields get their default value.
 */
export interface DescribeQuorumResponseReplicaStateInit {
  /**
   * The `node.id` of the controller or broker that holds this copy of the metadata log.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode DescribeQuorumResponseReplicaState.replicaId}.
   */
  replicaId: number;
  /**
   * The ID of the node's metadata log directory, which AddRaftVoter and RemoveRaftVoter require
   * (KIP-853). It is the zero UUID if it is not known, as for the voters of a static quorum.
   *
   * Type uuid, versions 2+.
   * See {@linkcode DescribeQuorumResponseReplicaState.replicaDirectoryId}.
   */
  replicaDirectoryId?: string | undefined;
  /**
   * The end of the node's log according to its latest fetch, or -1 if it has not fetched from this
   * leader. Subtract it from the leader's value to get the node's lag.
   *
   * Type int64, versions 0+.
   * See {@linkcode DescribeQuorumResponseReplicaState.logEndOffset}.
   */
  logEndOffset: bigint;
  /**
   * When the node last fetched, in milliseconds since the Unix epoch on the leader's clock, or -1
   * if it has not. For the leader itself, it is the current time.
   *
   * Type int64, versions 1+, default -1, ignorable.
   * See {@linkcode DescribeQuorumResponseReplicaState.lastFetchTimestamp}.
   */
  lastFetchTimestamp?: bigint | undefined;
  /**
   * The latest time at which the node is known to have had all of the leader's log, in milliseconds
   * since the Unix epoch, or -1 if there is none. For the leader itself, it is the current time.
   *
   * Type int64, versions 1+, default -1, ignorable.
   * See {@linkcode DescribeQuorumResponseReplicaState.lastCaughtUpTimestamp}.
   */
  lastCaughtUpTimestamp?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeQuorumResponse, versions 0-2. */
export interface DescribeQuorumResponsePartitionData {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeQuorumResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 on success. It is NOT_LEADER_OR_FOLLOWER (6) if the node is not the leader, and
   * UNKNOWN_TOPIC_OR_PARTITION (3) if the request did not name exactly the metadata partition.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeQuorumResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 2+, nullable in 2+, ignorable.
   *
   * @generated from DescribeQuorumResponse.json PartitionData.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The node ID of the quorum's leader, which is the active controller. It is meaningful only if
   * `errorCode` is 0.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from DescribeQuorumResponse.json PartitionData.LeaderId
   */
  leaderId: number;
  /**
   * The epoch in which the leader was elected. It increases with each election, so rapid growth
   * indicates an unstable quorum.
   *
   * Type int32, versions 0+.
   *
   * @generated from DescribeQuorumResponse.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The offset below which the metadata log is committed, because a majority of voters has it. It
   * is -1 until a new leader has committed a record in its own epoch.
   *
   * Type int64, versions 0+.
   *
   * @generated from DescribeQuorumResponse.json PartitionData.HighWatermark
   */
  highWatermark: bigint;
  /**
   * The controllers that elect the leader and count towards the majority, including the leader and
   * any that are offline.
   *
   * Type []ReplicaState, versions 0+.
   *
   * @generated from DescribeQuorumResponse.json PartitionData.CurrentVoters
   */
  currentVoters: readonly DescribeQuorumResponseReplicaState[];
  /**
   * The nodes that replicate the log without voting: brokers, and controllers that are not in the
   * voter set. One that has not fetched for five minutes is left out.
   *
   * Type []ReplicaState, versions 0+.
   *
   * @generated from DescribeQuorumResponse.json PartitionData.Observers
   */
  observers: readonly DescribeQuorumResponseReplicaState[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeQuorumResponsePartitionData. Omitted fields get their default value.
 */
export interface DescribeQuorumResponsePartitionDataInit {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeQuorumResponsePartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 on success. It is NOT_LEADER_OR_FOLLOWER (6) if the node is not the leader, and
   * UNKNOWN_TOPIC_OR_PARTITION (3) if the request did not name exactly the metadata partition.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeQuorumResponsePartitionData.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 2+, nullable in 2+, ignorable.
   * See {@linkcode DescribeQuorumResponsePartitionData.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The node ID of the quorum's leader, which is the active controller. It is meaningful only if
   * `errorCode` is 0.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode DescribeQuorumResponsePartitionData.leaderId}.
   */
  leaderId: number;
  /**
   * The epoch in which the leader was elected. It increases with each election, so rapid growth
   * indicates an unstable quorum.
   *
   * Type int32, versions 0+.
   * See {@linkcode DescribeQuorumResponsePartitionData.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * The offset below which the metadata log is committed, because a majority of voters has it. It
   * is -1 until a new leader has committed a record in its own epoch.
   *
   * Type int64, versions 0+.
   * See {@linkcode DescribeQuorumResponsePartitionData.highWatermark}.
   */
  highWatermark: bigint;
  /**
   * The controllers that elect the leader and count towards the majority, including the leader and
   * any that are offline.
   *
   * Type []ReplicaState, versions 0+.
   * See {@linkcode DescribeQuorumResponsePartitionData.currentVoters}.
   */
  currentVoters: readonly DescribeQuorumResponseReplicaStateInit[];
  /**
   * The nodes that replicate the log without voting: brokers, and controllers that are not in the
   * voter set. One that has not fetched for five minutes is left out.
   *
   * Type []ReplicaState, versions 0+.
   * See {@linkcode DescribeQuorumResponsePartitionData.observers}.
   */
  observers: readonly DescribeQuorumResponseReplicaStateInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeQuorumResponse, versions 0-2. */
export interface DescribeQuorumResponseTopicData {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from DescribeQuorumResponse.json TopicData.TopicName
   */
  topicName: string;
  /**
   * A single entry, with the result for the only partition of the metadata log.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from DescribeQuorumResponse.json TopicData.Partitions
   */
  partitions: readonly DescribeQuorumResponsePartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeQuorumResponseTopicData. Omitted fields get their default value.
 */
export interface DescribeQuorumResponseTopicDataInit {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode DescribeQuorumResponseTopicData.topicName}.
   */
  topicName: string;
  /**
   * A single entry, with the result for the only partition of the metadata log.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode DescribeQuorumResponseTopicData.partitions}.
   */
  partitions: readonly DescribeQuorumResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeQuorumResponse, versions 2. */
export interface DescribeQuorumResponseListener {
  /**
   * The name of the listener, as in the `controller.listener.names` config, such as `CONTROLLER`.
   *
   * Type string, versions 2+.
   *
   * @generated from DescribeQuorumResponse.json Listener.Name
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 2+.
   *
   * @generated from DescribeQuorumResponse.json Listener.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 2+.
   *
   * @generated from DescribeQuorumResponse.json Listener.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeQuorumResponseListener. Omitted fields get their default value.
 */
export interface DescribeQuorumResponseListenerInit {
  /**
   * The name of the listener, as in the `controller.listener.names` config, such as `CONTROLLER`.
   *
   * Type string, versions 2+.
   * See {@linkcode DescribeQuorumResponseListener.name}.
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 2+.
   * See {@linkcode DescribeQuorumResponseListener.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 2+.
   * See {@linkcode DescribeQuorumResponseListener.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in DescribeQuorumResponse, versions 2. */
export interface DescribeQuorumResponseNode {
  /**
   * The `node.id` of the voter, which matches a `replicaId` in `currentVoters`.
   *
   * Type int32, versions 2+, entity type brokerId.
   *
   * @generated from DescribeQuorumResponse.json Node.NodeId
   */
  nodeId: number;
  /**
   * The voter's addresses, one for each of its controller listeners that the leader knows.
   *
   * Type []Listener, versions 2+.
   *
   * @generated from DescribeQuorumResponse.json Node.Listeners
   */
  listeners: readonly DescribeQuorumResponseListener[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding DescribeQuorumResponseNode. Omitted fields get their default value.
 */
export interface DescribeQuorumResponseNodeInit {
  /**
   * The `node.id` of the voter, which matches a `replicaId` in `currentVoters`.
   *
   * Type int32, versions 2+, entity type brokerId.
   * See {@linkcode DescribeQuorumResponseNode.nodeId}.
   */
  nodeId: number;
  /**
   * The voter's addresses, one for each of its controller listeners that the leader knows.
   *
   * Type []Listener, versions 2+.
   * See {@linkcode DescribeQuorumResponseNode.listeners}.
   */
  listeners: readonly DescribeQuorumResponseListenerInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the leader's view of the voters and observers of the metadata log. A controller that is
 * not the leader returns NOT_LEADER_OR_FOLLOWER (6) for the partition, and the client should
 * retry with the active controller.
 *
 * A response with API key 55. Versions: 0-2. Flexible versions: 0+.
 */
export interface DescribeQuorumResponse {
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31). If it is 0, check
   * the error code of the partition too.
   *
   * Type int16, versions 0+.
   *
   * @generated from DescribeQuorumResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 2+, nullable in 2+, ignorable.
   *
   * @generated from DescribeQuorumResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * A single entry, for the metadata log. It is empty if the top-level `errorCode` is not 0.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from DescribeQuorumResponse.json Topics
   */
  topics: readonly DescribeQuorumResponseTopicData[];
  /**
   * The addresses of the voters (KIP-853). Observers are not included.
   *
   * Type []Node, versions 2+.
   *
   * @generated from DescribeQuorumResponse.json Nodes
   */
  nodes: readonly DescribeQuorumResponseNode[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the leader's view of the voters and observers of the metadata log. A controller that is
 * not the leader returns NOT_LEADER_OR_FOLLOWER (6) for the partition, and the client should
 * retry with the active controller.
 *
 * The input for encoding DescribeQuorumResponse. Omitted fields get their default value.
 */
export interface DescribeQuorumResponseInit {
  /**
   * An error for the whole request, such as CLUSTER_AUTHORIZATION_FAILED (31). If it is 0, check
   * the error code of the partition too.
   *
   * Type int16, versions 0+.
   * See {@linkcode DescribeQuorumResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 2+, nullable in 2+, ignorable.
   * See {@linkcode DescribeQuorumResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * A single entry, for the metadata log. It is empty if the top-level `errorCode` is not 0.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode DescribeQuorumResponse.topics}.
   */
  topics: readonly DescribeQuorumResponseTopicDataInit[];
  /**
   * The addresses of the voters (KIP-853). Observers are not included.
   *
   * Type []Node, versions 2+.
   * See {@linkcode DescribeQuorumResponse.nodes}.
   */
  nodes?: readonly DescribeQuorumResponseNodeInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readDescribeQuorumResponseReplicaStateList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeQuorumResponseReplicaState[] {
  const list = allocateList<DescribeQuorumResponseReplicaState>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeQuorumResponseReplicaState = {
      replicaId: readInt32(r, "replicaId"),
      replicaDirectoryId: version >= 2 ? readUuid(r, "replicaDirectoryId") : ZERO_UUID,
      logEndOffset: readInt64(r, "logEndOffset"),
      lastFetchTimestamp: version >= 1 ? readInt64(r, "lastFetchTimestamp") : MINUS_ONE,
      lastCaughtUpTimestamp: version >= 1 ? readInt64(r, "lastCaughtUpTimestamp") : MINUS_ONE,
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeQuorumResponsePartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeQuorumResponsePartitionData[] {
  const list = allocateList<DescribeQuorumResponsePartitionData>(r, n, 96);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeQuorumResponsePartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      errorMessage: version >= 2 ? readNullableString(r, "errorMessage", COMPACT) : "",
      leaderId: readInt32(r, "leaderId"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      highWatermark: readInt64(r, "highWatermark"),
      currentVoters: readDescribeQuorumResponseReplicaStateList(
        r,
        readCount(r, "currentVoters", COMPACT, version >= 2 ? 45 : version >= 1 ? 29 : 13),
        version,
      ),
      observers: readDescribeQuorumResponseReplicaStateList(
        r,
        readCount(r, "observers", COMPACT, version >= 2 ? 45 : version >= 1 ? 29 : 13),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeQuorumResponseTopicDataList(
  r: Reader,
  n: number,
  version: number,
): readonly DescribeQuorumResponseTopicData[] {
  const list = allocateList<DescribeQuorumResponseTopicData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeQuorumResponseTopicData = {
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      partitions: readDescribeQuorumResponsePartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, version >= 2 ? 26 : 25),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeQuorumResponseListenerList(
  r: Reader,
  n: number,
): readonly DescribeQuorumResponseListener[] {
  const list = allocateList<DescribeQuorumResponseListener>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeQuorumResponseListener = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readUint16(r, "port"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeQuorumResponseNodeList(
  r: Reader,
  n: number,
): readonly DescribeQuorumResponseNode[] {
  const list = allocateList<DescribeQuorumResponseNode>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: DescribeQuorumResponseNode = {
      nodeId: readInt32(r, "nodeId"),
      listeners: readDescribeQuorumResponseListenerList(r, readCount(r, "listeners", COMPACT, 5)),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readDescribeQuorumResponse(r: Reader, version: number): DescribeQuorumResponse {
  const m: DescribeQuorumResponse = {
    errorCode: readInt16(r, "errorCode"),
    errorMessage: version >= 2 ? readNullableString(r, "errorMessage", COMPACT) : "",
    topics: readDescribeQuorumResponseTopicDataList(r, readCount(r, "topics", COMPACT, 3), version),
    nodes: version >= 2 ? readDescribeQuorumResponseNodeList(r, readCount(r, "nodes", COMPACT, 6))
      : EMPTY,
  };
  readTags(r, m);
  return m;
}

function writeDescribeQuorumResponseReplicaStateList(
  w: Writer,
  list: readonly DescribeQuorumResponseReplicaStateInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      replicaId,
      replicaDirectoryId = ZERO_UUID,
      logEndOffset,
      lastFetchTimestamp = MINUS_ONE,
      lastCaughtUpTimestamp = MINUS_ONE,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ReplicaDirectoryId !== undefined || raw.replica_directory_id !== undefined) {
      checkSpelling(w, m, "replicaDirectoryId");
    }
    if (raw.LastFetchTimestamp !== undefined || raw.last_fetch_timestamp !== undefined) {
      checkSpelling(w, m, "lastFetchTimestamp");
    }
    if (raw.LastCaughtUpTimestamp !== undefined || raw.last_caught_up_timestamp !== undefined) {
      checkSpelling(w, m, "lastCaughtUpTimestamp");
    }
    let p = w.reserve(44);
    p = putInt32(w, p, "replicaId", replicaId);
    if (version >= 2) p = putUuid(w, p, "replicaDirectoryId", replicaDirectoryId);
    else requireDefault(w, "replicaDirectoryId", replicaDirectoryId === ZERO_UUID, "2+");
    p = putInt64(w, p, "logEndOffset", logEndOffset);
    if (version >= 1) p = putInt64(w, p, "lastFetchTimestamp", lastFetchTimestamp);
    if (version >= 1) p = putInt64(w, p, "lastCaughtUpTimestamp", lastCaughtUpTimestamp);
    w.position = p;
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeQuorumResponsePartitionDataList(
  w: Writer,
  list: readonly DescribeQuorumResponsePartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      errorCode = 0,
      errorMessage = "",
      leaderId,
      leaderEpoch,
      highWatermark,
      currentVoters,
      observers,
      unknownTaggedFields,
    } = m;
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
    if (version >= 2) writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    p = w.reserve(16);
    p = putInt32(w, p, "leaderId", leaderId);
    p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    putInt64(w, p, "highWatermark", highWatermark);
    writeDescribeQuorumResponseReplicaStateList(
      w,
      currentVoters,
      writeCount(w, "currentVoters", currentVoters, COMPACT),
      version,
    );
    writeDescribeQuorumResponseReplicaStateList(
      w,
      observers,
      writeCount(w, "observers", observers, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeQuorumResponseTopicDataList(
  w: Writer,
  list: readonly DescribeQuorumResponseTopicDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, COMPACT);
    writeDescribeQuorumResponsePartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeQuorumResponseListenerList(
  w: Writer,
  list: readonly DescribeQuorumResponseListenerInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, host, port, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    writeString(w, "host", host, COMPACT);
    writeUint16(w, "port", port);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeQuorumResponseNodeList(
  w: Writer,
  list: readonly DescribeQuorumResponseNodeInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { nodeId, listeners, unknownTaggedFields } = m;
    writeInt32(w, "nodeId", nodeId);
    writeDescribeQuorumResponseListenerList(
      w,
      listeners,
      writeCount(w, "listeners", listeners, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeDescribeQuorumResponse(
  w: Writer,
  m: DescribeQuorumResponseInit,
  version: number,
): void {
  const { errorCode = 0, errorMessage = "", topics, nodes = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  if (raw.Nodes !== undefined) checkSpelling(w, m, "nodes");
  writeInt16(w, "errorCode", errorCode);
  if (version >= 2) writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeDescribeQuorumResponseTopicDataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
    version,
  );
  if (version >= 2) {
    writeDescribeQuorumResponseNodeList(w, nodes, writeCount(w, "nodes", nodes, COMPACT));
  }
  else requireDefault(w, "nodes", isEmptyList(nodes), "2+");
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The DescribeQuorum API for clients: encodes requests and decodes responses.
 *
 * Reads the state of the KRaft quorum: its leader, and how far each node has replicated the
 * metadata log (KIP-595, KIP-836). An admin client sends it to any broker, which forwards it to
 * the active controller, and needs the `DESCRIBE` permission on the cluster.
 *
 * Returns the leader's view of the voters and observers of the metadata log. A controller that is
 * not the leader returns NOT_LEADER_OR_FOLLOWER (6) for the partition, and the client should
 * retry with the active controller.
 *
 * See {@linkcode DescribeQuorumRequest} and {@linkcode DescribeQuorumResponse} for the fields.
 */
export const DescribeQuorum: Api<DescribeQuorumRequestInit, DescribeQuorumResponse> = {
  name: "DescribeQuorum",
  key: 55,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  requestFields: {
    topics: [{
      topicName: true,
      partitions: [{
        partitionIndex: true,
      }],
    }],
  },
  encodeRequest: encodeDescribeQuorumRequest,
  decodeResponse: decodeDescribeQuorumResponse,
  requestWriter: [encodeDescribeQuorumRequest, 0, 2, writeDescribeQuorumRequest],
  responseReader: [decodeDescribeQuorumResponse, 0, 2, readDescribeQuorumResponse],
};

/** The DescribeQuorum API for servers: decodes requests and encodes responses. */
export const DescribeQuorumServer: ServerApi<DescribeQuorumRequest, DescribeQuorumResponseInit> = {
  name: "DescribeQuorum",
  key: 55,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decodeRequest: decodeDescribeQuorumRequest,
  encodeResponse: encodeDescribeQuorumResponse,
  responseWriter: [encodeDescribeQuorumResponse, 0, 2, writeDescribeQuorumResponse],
  requestReader: [decodeDescribeQuorumRequest, 0, 2, readDescribeQuorumRequest],
};

const describeQuorumRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
  ],
};

const describeQuorumRequestTopicDataShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [0, 32767],
      entityType: "topicName",
      required: true,
    },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeQuorumRequestPartitionDataShape,
      required: true,
    },
  ],
};

/** Describes DescribeQuorumRequest for `formatJson` and `parseJson`. */
export const describeQuorumRequestShape: Shape<DescribeQuorumRequest> = {
  name: "DescribeQuorumRequest",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeQuorumRequestTopicDataShape,
      required: true,
    },
  ],
};

const describeQuorumResponseReplicaStateShape: StructShape = {
  fields: [
    { name: "replicaId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "replicaDirectoryId", type: "uuid", versions: [2, 32767] },
    { name: "logEndOffset", type: "int64", versions: [0, 32767] },
    {
      name: "lastFetchTimestamp",
      type: "int64",
      versions: [1, 32767],
      default: -1n,
      ignorable: true,
    },
    {
      name: "lastCaughtUpTimestamp",
      type: "int64",
      versions: [1, 32767],
      default: -1n,
      ignorable: true,
    },
  ],
};

const describeQuorumResponsePartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [2, 32767],
      nullable: [2, 32767],
      ignorable: true,
    },
    { name: "leaderId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
    { name: "highWatermark", type: "int64", versions: [0, 32767] },
    {
      name: "currentVoters",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeQuorumResponseReplicaStateShape,
    },
    {
      name: "observers",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeQuorumResponseReplicaStateShape,
    },
  ],
};

const describeQuorumResponseTopicDataShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeQuorumResponsePartitionDataShape,
    },
  ],
};

const describeQuorumResponseListenerShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [2, 32767] },
    { name: "host", type: "string", versions: [2, 32767] },
    { name: "port", type: "uint16", versions: [2, 32767] },
  ],
};

const describeQuorumResponseNodeShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [2, 32767], entityType: "brokerId" },
    {
      name: "listeners",
      type: "struct",
      array: true,
      versions: [2, 32767],
      struct: describeQuorumResponseListenerShape,
    },
  ],
};

/** Describes DescribeQuorumResponse for `formatJson` and `parseJson`. */
export const describeQuorumResponseShape: Shape<DescribeQuorumResponse> = {
  name: "DescribeQuorumResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [2, 32767],
      nullable: [2, 32767],
      ignorable: true,
    },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: describeQuorumResponseTopicDataShape,
    },
    {
      name: "nodes",
      type: "struct",
      array: true,
      versions: [2, 32767],
      struct: describeQuorumResponseNodeShape,
    },
  ],
};
