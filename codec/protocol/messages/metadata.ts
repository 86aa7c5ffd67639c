// Generated from schemas/clients/Metadata{Request,Response}.json. Do not edit.

/**
 * The Metadata API (key 3), versions 0-13.
 *
 * A client sends this to any broker to discover the cluster's brokers, and the partitions and
 * leaders of topics. It does so at startup, periodically (`metadata.max.age.ms`), and after
 * errors that indicate that a leader has moved. It can create missing topics if the broker has
 * `auto.create.topics.enable` set.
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
  EMPTY,
  endTag,
  type InvalidText,
  type MessageCodec,
  putBool,
  putInt16,
  putInt32,
  putUuid,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readNullableCount,
  readNullableString,
  readProposedString,
  readString,
  readTags,
  readUuid,
  requireDefault,
  requireNoTags,
  runDecode,
  runEncode,
  type ServerApi,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeBool,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeNullableCount,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeTagsBeforeProposed,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a MetadataRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 13.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeMetadataRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): MetadataRequest {
  return runDecode("MetadataRequest", 0, 13, readMetadataRequest, body, version, options);
}

/**
 * Encodes a MetadataRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 13.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeMetadataRequest(message: MetadataRequestInit, version: number): Bytes {
  return runEncode("MetadataRequest", 0, 13, writeMetadataRequest, message, version);
}

/** The codec of MetadataRequest, for registries and tracing. */
export const MetadataRequestCodec: MessageCodec<MetadataRequest, MetadataRequestInit> = {
  name: "MetadataRequest",
  type: "request",
  module: "clients",
  apiKey: 3,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  decode: decodeMetadataRequest,
  encode: encodeMetadataRequest,
};

/** A struct in MetadataRequest, versions 0-13. */
export interface MetadataRequestTopic {
  /**
   * Selects the topic by ID, which requires version 12. Use the zero UUID to select it by name. If
   * any entry has an ID, the broker ignores the entries that have only a name.
   *
   * Type uuid, versions 10+, ignorable.
   *
   * @generated from MetadataRequest.json MetadataRequestTopic.TopicId
   */
  topicId: string;
  /**
   * Selects the topic by name. Use null to select it by `topicId`.
   *
   * Type string, versions 0+, nullable in 10+, entity type topicName.
   *
   * @generated from MetadataRequest.json MetadataRequestTopic.Name
   */
  name: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding MetadataRequestTopic. Omitted fields get their default value. */
export interface MetadataRequestTopicInit {
  /**
   * Selects the topic by ID, which requires version 12. Use the zero UUID to select it by name. If
   * any entry has an ID, the broker ignores the entries that have only a name.
   *
   * Type uuid, versions 10+, ignorable.
   * See {@linkcode MetadataRequestTopic.topicId}.
   */
  topicId?: string | undefined;
  /**
   * Selects the topic by name. Use null to select it by `topicId`.
   *
   * Type string, versions 0+, nullable in 10+, entity type topicName.
   * See {@linkcode MetadataRequestTopic.name}. Default: null.
   */
  name?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A client sends this to any broker to discover the cluster's brokers, and the partitions and
 * leaders of topics. It does so at startup, periodically (`metadata.max.age.ms`), and after
 * errors that indicate that a leader has moved. It can create missing topics if the broker has
 * `auto.create.topics.enable` set.
 *
 * A request with API key 3. Versions: 0-13. Flexible versions: 9+.
 */
export interface MetadataRequest {
  /**
   * The topics to look up, or null for all topics. An empty list requests no topics, except in
   * version 0, where it requests all of them.
   *
   * Type []MetadataRequestTopic, versions 0+, nullable in 1+.
   *
   * @generated from MetadataRequest.json Topics
   */
  topics: readonly MetadataRequestTopic[] | null;
  /**
   * Set this to false to prevent the request from creating topics that do not exist. True, which
   * earlier versions imply, creates them only if the broker has `auto.create.topics.enable` and the
   * client has the `CREATE` permission.
   *
   * Type bool, versions 4+, default true.
   *
   * @generated from MetadataRequest.json AllowAutoTopicCreation
   */
  allowAutoTopicCreation: boolean;
  /**
   * Set this to true to receive `clusterAuthorizedOperations`. From version 11, use DescribeCluster
   * instead.
   *
   * Type bool, versions 8-10.
   *
   * @generated from MetadataRequest.json IncludeClusterAuthorizedOperations
   */
  includeClusterAuthorizedOperations: boolean;
  /**
   * Set this to true to receive `topicAuthorizedOperations` for each topic.
   *
   * Type bool, versions 8+.
   *
   * @generated from MetadataRequest.json IncludeTopicAuthorizedOperations
   */
  includeTopicAuthorizedOperations: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A client sends this to any broker to discover the cluster's brokers, and the partitions and
 * leaders of topics. It does so at startup, periodically (`metadata.max.age.ms`), and after
 * errors that indicate that a leader has moved. It can create missing topics if the broker has
 * `auto.create.topics.enable` set.
 *
 * The input for encoding MetadataRequest. Omitted fields get their default value.
 */
export interface MetadataRequestInit {
  /**
   * The topics to look up, or null for all topics. An empty list requests no topics, except in
   * version 0, where it requests all of them.
   *
   * Type []MetadataRequestTopic, versions 0+, nullable in 1+.
   * See {@linkcode MetadataRequest.topics}.
   */
  topics: readonly MetadataRequestTopicInit[] | null;
  /**
   * Set this to false to prevent the request from creating topics that do not exist. True, which
   * earlier versions imply, creates them only if the broker has `auto.create.topics.enable` and the
   * client has the `CREATE` permission.
   *
   * Type bool, versions 4+, default true.
   * See {@linkcode MetadataRequest.allowAutoTopicCreation}.
   */
  allowAutoTopicCreation?: boolean | undefined;
  /**
   * Set this to true to receive `clusterAuthorizedOperations`. From version 11, use DescribeCluster
   * instead.
   *
   * Type bool, versions 8-10.
   * See {@linkcode MetadataRequest.includeClusterAuthorizedOperations}.
   */
  includeClusterAuthorizedOperations?: boolean | undefined;
  /**
   * Set this to true to receive `topicAuthorizedOperations` for each topic.
   *
   * Type bool, versions 8+.
   * See {@linkcode MetadataRequest.includeTopicAuthorizedOperations}.
   */
  includeTopicAuthorizedOperations?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readMetadataRequestTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly MetadataRequestTopic[] {
  const flexible = version >= 9;
  const list = allocateList<MetadataRequestTopic>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: MetadataRequestTopic = {
      topicId: version >= 10 ? readUuid(r, "topicId") : ZERO_UUID,
      name: version >= 10 ? readNullableString(r, "name", flexible, decodeCachedText)
        : readString(r, "name", flexible, decodeCachedText),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readMetadataRequest(r: Reader, version: number): MetadataRequest {
  const flexible = version >= 9;
  const m: MetadataRequest = {
    topics: readMetadataRequestTopicList(
      r,
      version >= 1 ? readNullableCount(r, "topics", flexible, version >= 10 ? 18 : 2)
        : readCount(r, "topics", flexible, 2),
      version,
    ),
    allowAutoTopicCreation: version >= 4 ? readBool(r, "allowAutoTopicCreation") : true,
    includeClusterAuthorizedOperations: version >= 8 && version <= 10
      ? readBool(r, "includeClusterAuthorizedOperations")
      : false,
    includeTopicAuthorizedOperations: version >= 8 ? readBool(r, "includeTopicAuthorizedOperations")
      : false,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeMetadataRequestTopicList(
  w: Writer,
  list: readonly MetadataRequestTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterStruct(i, m);
    const { topicId = ZERO_UUID, name = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (raw.Name !== undefined) checkSpelling(w, m, "name");
    if (version >= 10) writeUuid(w, "topicId", topicId);
    if (version >= 10) writeNullableString(w, "name", name, flexible);
    else writeString(w, "name", name, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeMetadataRequest(w: Writer, m: MetadataRequestInit, version: number): void {
  const flexible = version >= 9;
  const {
    topics,
    allowAutoTopicCreation = true,
    includeClusterAuthorizedOperations = false,
    includeTopicAuthorizedOperations = false,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.AllowAutoTopicCreation !== undefined || raw.allow_auto_topic_creation !== undefined) {
    checkSpelling(w, m, "allowAutoTopicCreation");
  }
  if (raw.IncludeClusterAuthorizedOperations !== undefined || raw.include_cluster_authorized_operations !== undefined) {
    checkSpelling(w, m, "includeClusterAuthorizedOperations");
  }
  if (raw.IncludeTopicAuthorizedOperations !== undefined || raw.include_topic_authorized_operations !== undefined) {
    checkSpelling(w, m, "includeTopicAuthorizedOperations");
  }
  writeMetadataRequestTopicList(
    w,
    topics,
    version >= 1 ? writeNullableCount(w, "topics", topics, flexible)
      : writeCount(w, "topics", topics, flexible),
    version,
  );
  if (version >= 4) writeBool(w, "allowAutoTopicCreation", allowAutoTopicCreation);
  else requireDefault(w, "allowAutoTopicCreation", allowAutoTopicCreation === true, "4+");
  if (version >= 8 && version <= 10) {
    writeBool(w, "includeClusterAuthorizedOperations", includeClusterAuthorizedOperations);
  }
  else {
    requireDefault(
      w,
      "includeClusterAuthorizedOperations",
      includeClusterAuthorizedOperations === false,
      "8-10",
    );
  }
  if (version >= 8) {
    writeBool(w, "includeTopicAuthorizedOperations", includeTopicAuthorizedOperations);
  }
  else {
    requireDefault(
      w,
      "includeTopicAuthorizedOperations",
      includeTopicAuthorizedOperations === false,
      "8+",
    );
  }
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a MetadataResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 13.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeMetadataResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): MetadataResponse {
  return runDecode("MetadataResponse", 0, 13, readMetadataResponse, body, version, options);
}

/**
 * Encodes a MetadataResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 13.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeMetadataResponse(message: MetadataResponseInit, version: number): Bytes {
  return runEncode("MetadataResponse", 0, 13, writeMetadataResponse, message, version);
}

/** The codec of MetadataResponse, for registries and tracing. */
export const MetadataResponseCodec: MessageCodec<MetadataResponse, MetadataResponseInit> = {
  name: "MetadataResponse",
  type: "response",
  module: "clients",
  apiKey: 3,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  decode: decodeMetadataResponse,
  encode: encodeMetadataResponse,
};

/** A struct in MetadataResponse, versions 0-13. */
export interface MetadataResponseBroker {
  /**
   * The ID by which the leader, replica and controller fields refer to this broker.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from MetadataResponse.json MetadataResponseBroker.NodeId
   */
  nodeId: number;
  /**
   * The host name or IP address that the broker advertises to clients.
   *
   * Type string, versions 0+.
   *
   * @generated from MetadataResponse.json MetadataResponseBroker.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 0+.
   *
   * @generated from MetadataResponse.json MetadataResponseBroker.Port
   */
  port: number;
  /**
   * The broker's `broker.rack` setting, or null if it is not set.
   *
   * Type string, versions 1+, nullable in 1+, default null, ignorable.
   *
   * @generated from MetadataResponse.json MetadataResponseBroker.Rack
   */
  rack: string | null;
  /**
   * The pod that the broker belongs to, or null if it has none. A pod is a named group of brokers,
   * such as the canaries of a rollout (KIP-1095).
   *
   * Type string, versions 11+, nullable in 11+, tag 0 in 11+, default null, ignorable.
   *
   * Proposed in KIP-1095. No Kafka release up to 4.4.0 has this field.
   * If its tag holds a value of another type, that stays in `unknownTaggedFields`.
   *
   * @experimental
   * @generated from MetadataResponse.json MetadataResponseBroker.Pod
   */
  pod: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding MetadataResponseBroker. Omitted fields get their default value. */
export interface MetadataResponseBrokerInit {
  /**
   * The ID by which the leader, replica and controller fields refer to this broker.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode MetadataResponseBroker.nodeId}.
   */
  nodeId: number;
  /**
   * The host name or IP address that the broker advertises to clients.
   *
   * Type string, versions 0+.
   * See {@linkcode MetadataResponseBroker.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 0+.
   * See {@linkcode MetadataResponseBroker.port}.
   */
  port: number;
  /**
   * The broker's `broker.rack` setting, or null if it is not set.
   *
   * Type string, versions 1+, nullable in 1+, default null, ignorable.
   * See {@linkcode MetadataResponseBroker.rack}.
   */
  rack?: string | null | undefined;
  /**
   * The pod that the broker belongs to, or null if it has none. A pod is a named group of brokers,
   * such as the canaries of a rollout (KIP-1095).
   *
   * Type string, versions 11+, nullable in 11+, tag 0 in 11+, default null, ignorable.
   * See {@linkcode MetadataResponseBroker.pod}.
   *
   * @experimental
   */
  pod?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in MetadataResponse, versions 0-13. */
export interface MetadataResponsePartition {
  /**
   * 0 if the partition is available. Errors include LEADER_NOT_AVAILABLE (5), and
   * LISTENER_NOT_FOUND (72) if the leader does not have the listener that received the request.
   *
   * Type int16, versions 0+.
   *
   * @generated from MetadataResponse.json MetadataResponsePartition.ErrorCode
   */
  errorCode: number;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from MetadataResponse.json MetadataResponsePartition.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The node ID of the broker to produce to and, by default, to fetch from. It is -1 if the
   * partition has no leader, or if the leader lacks the listener that received the request.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from MetadataResponse.json MetadataResponsePartition.LeaderId
   */
  leaderId: number;
  /**
   * Increases with each new leader, so that a client can recognize stale metadata. It is -1 if it
   * is not known.
   *
   * Type int32, versions 7+, default -1, ignorable.
   *
   * @generated from MetadataResponse.json MetadataResponsePartition.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The node IDs of the brokers that are assigned a replica. The first is the preferred leader.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from MetadataResponse.json MetadataResponsePartition.ReplicaNodes
   */
  replicaNodes: readonly number[];
  /**
   * The node IDs of the in-sync replicas, including the leader. While there is no leader, it can be
   * empty or name a broker that is down.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from MetadataResponse.json MetadataResponsePartition.IsrNodes
   */
  isrNodes: readonly number[];
  /**
   * The node IDs of the replicas whose broker or log directory is down, or whose broker lacks the
   * listener that received the request.
   *
   * Type []int32, versions 5+, ignorable, entity type brokerId.
   *
   * @generated from MetadataResponse.json MetadataResponsePartition.OfflineReplicas
   */
  offlineReplicas: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding MetadataResponsePartition. Omitted fields get their default value.
 */
export interface MetadataResponsePartitionInit {
  /**
   * 0 if the partition is available. Errors include LEADER_NOT_AVAILABLE (5), and
   * LISTENER_NOT_FOUND (72) if the leader does not have the listener that received the request.
   *
   * Type int16, versions 0+.
   * See {@linkcode MetadataResponsePartition.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode MetadataResponsePartition.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The node ID of the broker to produce to and, by default, to fetch from. It is -1 if the
   * partition has no leader, or if the leader lacks the listener that received the request.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode MetadataResponsePartition.leaderId}.
   */
  leaderId: number;
  /**
   * Increases with each new leader, so that a client can recognize stale metadata. It is -1 if it
   * is not known.
   *
   * Type int32, versions 7+, default -1, ignorable.
   * See {@linkcode MetadataResponsePartition.leaderEpoch}.
   */
  leaderEpoch?: number | undefined;
  /**
   * The node IDs of the brokers that are assigned a replica. The first is the preferred leader.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode MetadataResponsePartition.replicaNodes}.
   */
  replicaNodes: readonly number[];
  /**
   * The node IDs of the in-sync replicas, including the leader. While there is no leader, it can be
   * empty or name a broker that is down.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode MetadataResponsePartition.isrNodes}.
   */
  isrNodes: readonly number[];
  /**
   * The node IDs of the replicas whose broker or log directory is down, or whose broker lacks the
   * listener that received the request.
   *
   * Type []int32, versions 5+, ignorable, entity type brokerId.
   * See {@linkcode MetadataResponsePartition.offlineReplicas}.
   */
  offlineReplicas?: readonly number[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in MetadataResponse, versions 0-13. */
export interface MetadataResponseTopic {
  /**
   * 0 if the topic was found. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), UNKNOWN_TOPIC_ID
   * (100), and TOPIC_AUTHORIZATION_FAILED (29) if the client may not describe the topic or, with
   * automatic creation, create it.
   *
   * Type int16, versions 0+.
   *
   * @generated from MetadataResponse.json MetadataResponseTopic.ErrorCode
   */
  errorCode: number;
  /**
   * The name of the topic. From version 12, it is null if the topic was requested by ID and does
   * not exist or the client may not describe it.
   *
   * Type string, versions 0+, nullable in 12+, entity type topicName.
   *
   * @generated from MetadataResponse.json MetadataResponseTopic.Name
   */
  name: string | null;
  /**
   * The ID that the topic keeps until it is deleted. It is the zero UUID if the topic was requested
   * by name and does not exist or the client may not describe it.
   *
   * Type uuid, versions 10+, ignorable.
   *
   * @generated from MetadataResponse.json MetadataResponseTopic.TopicId
   */
  topicId: string;
  /**
   * Whether Kafka uses this topic for its own state, as it does `__consumer_offsets`.
   *
   * Type bool, versions 1+, default false, ignorable.
   *
   * @generated from MetadataResponse.json MetadataResponseTopic.IsInternal
   */
  isInternal: boolean;
  /**
   * The leader and replicas of each partition, in no particular order. It is empty if the topic has
   * an error.
   *
   * Type []MetadataResponsePartition, versions 0+.
   *
   * @generated from MetadataResponse.json MetadataResponseTopic.Partitions
   */
  partitions: readonly MetadataResponsePartition[];
  /**
   * What the client may do on this topic, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if it was not requested, the topic ID is unknown or authorization
   * failed.
   *
   * Type int32, versions 8+, default -2147483648.
   *
   * @generated from MetadataResponse.json MetadataResponseTopic.TopicAuthorizedOperations
   */
  topicAuthorizedOperations: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding MetadataResponseTopic. Omitted fields get their default value. */
export interface MetadataResponseTopicInit {
  /**
   * 0 if the topic was found. Errors include UNKNOWN_TOPIC_OR_PARTITION (3), UNKNOWN_TOPIC_ID
   * (100), and TOPIC_AUTHORIZATION_FAILED (29) if the client may not describe the topic or, with
   * automatic creation, create it.
   *
   * Type int16, versions 0+.
   * See {@linkcode MetadataResponseTopic.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The name of the topic. From version 12, it is null if the topic was requested by ID and does
   * not exist or the client may not describe it.
   *
   * Type string, versions 0+, nullable in 12+, entity type topicName.
   * See {@linkcode MetadataResponseTopic.name}.
   */
  name: string | null;
  /**
   * The ID that the topic keeps until it is deleted. It is the zero UUID if the topic was requested
   * by name and does not exist or the client may not describe it.
   *
   * Type uuid, versions 10+, ignorable.
   * See {@linkcode MetadataResponseTopic.topicId}.
   */
  topicId?: string | undefined;
  /**
   * Whether Kafka uses this topic for its own state, as it does `__consumer_offsets`.
   *
   * Type bool, versions 1+, default false, ignorable.
   * See {@linkcode MetadataResponseTopic.isInternal}.
   */
  isInternal?: boolean | undefined;
  /**
   * The leader and replicas of each partition, in no particular order. It is empty if the topic has
   * an error.
   *
   * Type []MetadataResponsePartition, versions 0+.
   * See {@linkcode MetadataResponseTopic.partitions}.
   */
  partitions: readonly MetadataResponsePartitionInit[];
  /**
   * What the client may do on this topic, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if it was not requested, the topic ID is unknown or authorization
   * failed.
   *
   * Type int32, versions 8+, default -2147483648.
   * See {@linkcode MetadataResponseTopic.topicAuthorizedOperations}.
   */
  topicAuthorizedOperations?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the live brokers and the leader and replicas of each partition, from the broker's own
 * cache, which can lag behind the controller. LEADER_NOT_AVAILABLE (5) and
 * UNKNOWN_TOPIC_OR_PARTITION (3) can be temporary during an election or after a topic is created,
 * so the client retries them with a backoff.
 *
 * A response with API key 3. Versions: 0-13. Flexible versions: 9+.
 */
export interface MetadataResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 3+, ignorable.
   *
   * @generated from MetadataResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * The live brokers, with their addresses for the listener that received the request. Brokers that
   * lack that listener are left out.
   *
   * Type []MetadataResponseBroker, versions 0+.
   *
   * @generated from MetadataResponse.json Brokers
   */
  brokers: readonly MetadataResponseBroker[];
  /**
   * Identifies the cluster that responded, so that a client can detect that it reached the wrong
   * one. It is null if the broker does not know the ID.
   *
   * Type string, versions 2+, nullable in 2+, default null, ignorable.
   *
   * @generated from MetadataResponse.json ClusterId
   */
  clusterId: string | null;
  /**
   * The node to send controller requests to, or -1 if none is known. In KRaft, this can be any live
   * broker.
   *
   * Type int32, versions 1+, default -1, ignorable, entity type brokerId.
   *
   * @generated from MetadataResponse.json ControllerId
   */
  controllerId: number;
  /**
   * One entry for each requested topic, including those that failed, in no particular order. A
   * request for all topics returns only those that the client may describe.
   *
   * Type []MetadataResponseTopic, versions 0+.
   *
   * @generated from MetadataResponse.json Topics
   */
  topics: readonly MetadataResponseTopic[];
  /**
   * What the client may do on the cluster, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is 0 without the `DESCRIBE` permission, and -2147483648 if it was not requested.
   *
   * Type int32, versions 8-10, default -2147483648.
   *
   * @generated from MetadataResponse.json ClusterAuthorizedOperations
   */
  clusterAuthorizedOperations: number;
  /**
   * An error that applies to the whole request, or 0. REBOOTSTRAP_REQUIRED (129) means that the
   * client should return to its bootstrap servers.
   *
   * Type int16, versions 13+, ignorable.
   *
   * @generated from MetadataResponse.json ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the live brokers and the leader and replicas of each partition, from the broker's own
 * cache, which can lag behind the controller. LEADER_NOT_AVAILABLE (5) and
 * UNKNOWN_TOPIC_OR_PARTITION (3) can be temporary during an election or after a topic is created,
 * so the client retries them with a backoff.
 *
 * The input for encoding MetadataResponse. Omitted fields get their default value.
 */
export interface MetadataResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 3+, ignorable.
   * See {@linkcode MetadataResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * The live brokers, with their addresses for the listener that received the request. Brokers that
   * lack that listener are left out.
   *
   * Type []MetadataResponseBroker, versions 0+.
   * See {@linkcode MetadataResponse.brokers}.
   */
  brokers: readonly MetadataResponseBrokerInit[];
  /**
   * Identifies the cluster that responded, so that a client can detect that it reached the wrong
   * one. It is null if the broker does not know the ID.
   *
   * Type string, versions 2+, nullable in 2+, default null, ignorable.
   * See {@linkcode MetadataResponse.clusterId}.
   */
  clusterId?: string | null | undefined;
  /**
   * The node to send controller requests to, or -1 if none is known. In KRaft, this can be any live
   * broker.
   *
   * Type int32, versions 1+, default -1, ignorable, entity type brokerId.
   * See {@linkcode MetadataResponse.controllerId}.
   */
  controllerId?: number | undefined;
  /**
   * One entry for each requested topic, including those that failed, in no particular order. A
   * request for all topics returns only those that the client may describe.
   *
   * Type []MetadataResponseTopic, versions 0+.
   * See {@linkcode MetadataResponse.topics}.
   */
  topics: readonly MetadataResponseTopicInit[];
  /**
   * What the client may do on the cluster, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is 0 without the `DESCRIBE` permission, and -2147483648 if it was not requested.
   *
   * Type int32, versions 8-10, default -2147483648.
   * See {@linkcode MetadataResponse.clusterAuthorizedOperations}.
   */
  clusterAuthorizedOperations?: number | undefined;
  /**
   * An error that applies to the whole request, or 0. REBOOTSTRAP_REQUIRED (129) means that the
   * client should return to its bootstrap servers.
   *
   * Type int16, versions 13+, ignorable.
   * See {@linkcode MetadataResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readMetadataResponseBrokerTag(
  r: Reader,
  m: MetadataResponseBroker,
  tag: number,
  version: number,
  size: number,
): boolean {
  switch (tag) {
    case 0: {
      if (version <= 10) return false;
      const text = readProposedString(r, "pod", size, decodeCachedText);
      if (text === undefined) return false;
      m.pod = text;
      return true;
    }
  }
  return false;
}

function readMetadataResponseBrokerList(
  r: Reader,
  n: number,
  version: number,
): readonly MetadataResponseBroker[] {
  const flexible = version >= 9;
  const list = allocateList<MetadataResponseBroker>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: MetadataResponseBroker = {
      nodeId: readInt32(r, "nodeId"),
      host: readString(r, "host", flexible, decodeCachedText),
      port: readInt32(r, "port"),
      rack: version >= 1 ? readNullableString(r, "rack", flexible, decodeCachedText) : null,
      pod: null,
    };
    if (flexible) readTags(r, m, readMetadataResponseBrokerTag, version);
    r.up();
    list[i] = m;
  }
  return list;
}

function readMetadataResponsePartitionList(
  r: Reader,
  n: number,
  version: number,
): readonly MetadataResponsePartition[] {
  const flexible = version >= 9;
  const list = allocateList<MetadataResponsePartition>(r, n, 88);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: MetadataResponsePartition = {
      errorCode: readInt16(r, "errorCode"),
      partitionIndex: readInt32(r, "partitionIndex"),
      leaderId: readInt32(r, "leaderId"),
      leaderEpoch: version >= 7 ? readInt32(r, "leaderEpoch") : -1,
      replicaNodes: readInt32s(r, "replicaNodes", flexible),
      isrNodes: readInt32s(r, "isrNodes", flexible),
      offlineReplicas: version >= 5 ? readInt32s(r, "offlineReplicas", flexible) : EMPTY,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readMetadataResponseTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly MetadataResponseTopic[] {
  const flexible = version >= 9;
  const list = allocateList<MetadataResponseTopic>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: MetadataResponseTopic = {
      errorCode: readInt16(r, "errorCode"),
      name: version >= 12 ? readNullableString(r, "name", flexible, decodeCachedText)
        : readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 10 ? readUuid(r, "topicId") : ZERO_UUID,
      isInternal: version >= 1 ? readBool(r, "isInternal") : false,
      partitions: readMetadataResponsePartitionList(
        r,
        readCount(
          r,
          "partitions",
          flexible,
          version >= 9 ? 18 : version >= 7 ? 26 : version >= 5 ? 22 : 18,
        ),
        version,
      ),
      topicAuthorizedOperations: version >= 8 ? readInt32(r, "topicAuthorizedOperations")
        : -2147483648,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readMetadataResponse(r: Reader, version: number): MetadataResponse {
  const flexible = version >= 9;
  const m: MetadataResponse = {
    throttleTimeMs: version >= 3 ? readInt32(r, "throttleTimeMs") : 0,
    brokers: readMetadataResponseBrokerList(
      r,
      readCount(r, "brokers", flexible, version >= 9 ? 11 : version >= 1 ? 12 : 10),
      version,
    ),
    clusterId: version >= 2 ? readNullableString(r, "clusterId", flexible, decodeCachedText) : null,
    controllerId: version >= 1 ? readInt32(r, "controllerId") : -1,
    topics: readMetadataResponseTopicList(
      r,
      readCount(
        r,
        "topics",
        flexible,
        version >= 10 ? 26 : version >= 9 ? 10 : version >= 8 ? 13 : version >= 1 ? 9 : 8,
      ),
      version,
    ),
    clusterAuthorizedOperations: version >= 8 && version <= 10
      ? readInt32(r, "clusterAuthorizedOperations")
      : -2147483648,
    errorCode: version >= 13 ? readInt16(r, "errorCode") : 0,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeMetadataResponseBrokerList(
  w: Writer,
  list: readonly MetadataResponseBrokerInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { nodeId, host, port, rack = null, pod = null, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Rack !== undefined) checkSpelling(w, m, "rack");
    if (raw.Pod !== undefined) checkSpelling(w, m, "pod");
    writeInt32(w, "nodeId", nodeId);
    writeString(w, "host", host, flexible);
    writeInt32(w, "port", port);
    if (version >= 1) writeNullableString(w, "rack", rack, flexible);
    if (flexible) {
      const hasPod = version >= 11 && pod !== null;
      let unknown = writeTagCount(w, unknownTaggedFields, hasPod ? 1 : 0);
      if (version >= 11) {
        unknown &&= writeTagsBeforeProposed(
          w,
          unknown,
          0,
          hasPod,
          readMetadataResponseBrokerTag,
          version,
        );
      }
      if (hasPod) {
        const p = startTag(w, 0);
        writeNullableString(w, "pod", pod, flexible);
        endTag(w, p);
      }
      writeTagsBefore(w, unknown);
    } else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeMetadataResponsePartitionList(
  w: Writer,
  list: readonly MetadataResponsePartitionInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      partitionIndex,
      leaderId,
      leaderEpoch = -1,
      replicaNodes,
      isrNodes,
      offlineReplicas = EMPTY,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
      checkSpelling(w, m, "leaderEpoch");
    }
    if (raw.OfflineReplicas !== undefined || raw.offline_replicas !== undefined) {
      checkSpelling(w, m, "offlineReplicas");
    }
    let p = w.reserve(14);
    p = putInt16(w, p, "errorCode", errorCode);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt32(w, p, "leaderId", leaderId);
    if (version >= 7) p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    w.position = p;
    writeInt32s(w, "replicaNodes", replicaNodes, flexible);
    writeInt32s(w, "isrNodes", isrNodes, flexible);
    if (version >= 5) writeInt32s(w, "offlineReplicas", offlineReplicas, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeMetadataResponseTopicList(
  w: Writer,
  list: readonly MetadataResponseTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 9;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      name,
      topicId = ZERO_UUID,
      isInternal = false,
      partitions,
      topicAuthorizedOperations = -2147483648,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (raw.IsInternal !== undefined || raw.is_internal !== undefined) {
      checkSpelling(w, m, "isInternal");
    }
    if (raw.TopicAuthorizedOperations !== undefined || raw.topic_authorized_operations !== undefined) {
      checkSpelling(w, m, "topicAuthorizedOperations");
    }
    writeInt16(w, "errorCode", errorCode);
    if (version >= 12) writeNullableString(w, "name", name, flexible);
    else writeString(w, "name", name, flexible);
    let p = w.reserve(17);
    if (version >= 10) p = putUuid(w, p, "topicId", topicId);
    if (version >= 1) p = putBool(w, p, "isInternal", isInternal);
    w.position = p;
    writeMetadataResponsePartitionList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, flexible),
      version,
    );
    if (version >= 8) writeInt32(w, "topicAuthorizedOperations", topicAuthorizedOperations);
    else {
      requireDefault(
        w,
        "topicAuthorizedOperations",
        topicAuthorizedOperations === -2147483648,
        "8+",
      );
    }
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeMetadataResponse(w: Writer, m: MetadataResponseInit, version: number): void {
  const flexible = version >= 9;
  const {
    throttleTimeMs = 0,
    brokers,
    clusterId = null,
    controllerId = -1,
    topics,
    clusterAuthorizedOperations = -2147483648,
    errorCode = 0,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ClusterId !== undefined || raw.cluster_id !== undefined) checkSpelling(w, m, "clusterId");
  if (raw.ControllerId !== undefined || raw.controller_id !== undefined) {
    checkSpelling(w, m, "controllerId");
  }
  if (raw.ClusterAuthorizedOperations !== undefined || raw.cluster_authorized_operations !== undefined) {
    checkSpelling(w, m, "clusterAuthorizedOperations");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (version >= 3) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeMetadataResponseBrokerList(w, brokers, writeCount(w, "brokers", brokers, flexible), version);
  if (version >= 2) writeNullableString(w, "clusterId", clusterId, flexible);
  if (version >= 1) writeInt32(w, "controllerId", controllerId);
  writeMetadataResponseTopicList(w, topics, writeCount(w, "topics", topics, flexible), version);
  if (version >= 8 && version <= 10) {
    writeInt32(w, "clusterAuthorizedOperations", clusterAuthorizedOperations);
  }
  else {
    requireDefault(
      w,
      "clusterAuthorizedOperations",
      clusterAuthorizedOperations === -2147483648,
      "8-10",
    );
  }
  if (version >= 13) writeInt16(w, "errorCode", errorCode);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The Metadata API for clients: encodes requests and decodes responses.
 *
 * A client sends this to any broker to discover the cluster's brokers, and the partitions and
 * leaders of topics. It does so at startup, periodically (`metadata.max.age.ms`), and after
 * errors that indicate that a leader has moved. It can create missing topics if the broker has
 * `auto.create.topics.enable` set.
 *
 * Returns the live brokers and the leader and replicas of each partition, from the broker's own
 * cache, which can lag behind the controller. LEADER_NOT_AVAILABLE (5) and
 * UNKNOWN_TOPIC_OR_PARTITION (3) can be temporary during an election or after a topic is created,
 * so the client retries them with a backoff.
 *
 * See {@linkcode MetadataRequest} and {@linkcode MetadataResponse} for the fields.
 */
export const Metadata: Api<MetadataRequestInit, MetadataResponse> = {
  name: "Metadata",
  key: 3,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  throttlesFrom: 6,
  requestFields: {
    topics: [{
      topicId: true,
      name: true,
    }],
    allowAutoTopicCreation: true,
    includeClusterAuthorizedOperations: true,
    includeTopicAuthorizedOperations: true,
  },
  encodeRequest: encodeMetadataRequest,
  decodeResponse: decodeMetadataResponse,
  requestWriter: [encodeMetadataRequest, 0, 13, writeMetadataRequest],
  responseReader: [decodeMetadataResponse, 0, 13, readMetadataResponse],
};

/** The Metadata API for servers: decodes requests and encodes responses. */
export const MetadataServer: ServerApi<MetadataRequest, MetadataResponseInit> = {
  name: "Metadata",
  key: 3,
  minVersion: 0,
  maxVersion: 13,
  flexibleFrom: 9,
  decodeRequest: decodeMetadataRequest,
  encodeResponse: encodeMetadataResponse,
  responseWriter: [encodeMetadataResponse, 0, 13, writeMetadataResponse],
  requestReader: [decodeMetadataRequest, 0, 13, readMetadataRequest],
};

const metadataRequestTopicShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [10, 32767], ignorable: true },
    {
      name: "name",
      type: "string",
      versions: [0, 32767],
      nullable: [10, 32767],
      entityType: "topicName",
    },
  ],
};

/** Describes MetadataRequest for `formatJson` and `parseJson`. */
export const metadataRequestShape: Shape<MetadataRequest> = {
  name: "MetadataRequest",
  minVersion: 0,
  maxVersion: 13,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [1, 32767],
      struct: metadataRequestTopicShape,
      required: true,
    },
    { name: "allowAutoTopicCreation", type: "bool", versions: [4, 32767], default: true },
    { name: "includeClusterAuthorizedOperations", type: "bool", versions: [8, 10] },
    { name: "includeTopicAuthorizedOperations", type: "bool", versions: [8, 32767] },
  ],
};

const metadataResponseBrokerShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "int32", versions: [0, 32767] },
    {
      name: "rack",
      type: "string",
      versions: [1, 32767],
      nullable: [1, 32767],
      default: null,
      ignorable: true,
    },
    {
      name: "pod",
      type: "string",
      versions: [11, 32767],
      nullable: [11, 32767],
      tagged: [11, 32767],
      default: null,
      ignorable: true,
    },
  ],
};

const metadataResponsePartitionShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "leaderId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "leaderEpoch", type: "int32", versions: [7, 32767], default: -1, ignorable: true },
    {
      name: "replicaNodes",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
    },
    { name: "isrNodes", type: "int32", array: true, versions: [0, 32767], entityType: "brokerId" },
    {
      name: "offlineReplicas",
      type: "int32",
      array: true,
      versions: [5, 32767],
      entityType: "brokerId",
      ignorable: true,
    },
  ],
};

const metadataResponseTopicShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "name",
      type: "string",
      versions: [0, 32767],
      nullable: [12, 32767],
      entityType: "topicName",
    },
    { name: "topicId", type: "uuid", versions: [10, 32767], ignorable: true },
    { name: "isInternal", type: "bool", versions: [1, 32767], ignorable: true },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: metadataResponsePartitionShape,
    },
    {
      name: "topicAuthorizedOperations",
      type: "int32",
      versions: [8, 32767],
      default: -2147483648,
    },
  ],
};

/** Describes MetadataResponse for `formatJson` and `parseJson`. */
export const metadataResponseShape: Shape<MetadataResponse> = {
  name: "MetadataResponse",
  minVersion: 0,
  maxVersion: 13,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [3, 32767], ignorable: true },
    {
      name: "brokers",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: metadataResponseBrokerShape,
    },
    {
      name: "clusterId",
      type: "string",
      versions: [2, 32767],
      nullable: [2, 32767],
      default: null,
      ignorable: true,
    },
    {
      name: "controllerId",
      type: "int32",
      versions: [1, 32767],
      default: -1,
      entityType: "brokerId",
      ignorable: true,
    },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: metadataResponseTopicShape,
    },
    { name: "clusterAuthorizedOperations", type: "int32", versions: [8, 10], default: -2147483648 },
    { name: "errorCode", type: "int16", versions: [13, 32767], ignorable: true },
  ],
};
