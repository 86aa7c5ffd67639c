// Generated from schemas/clients/StreamsGroupDescribe{Request,Response}.json. Do not edit.

/**
 * The StreamsGroupDescribe API (key 89), versions 0-1.
 *
 * An admin client sends this to a group coordinator to get the state, topology, members and tasks
 * of streams groups (KIP-1071). Applications that use the classic protocol are described with
 * DescribeGroups instead. It requires `DESCRIBE` on each group.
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
  type Key,
  type MessageCodec,
  putInt16,
  putInt32,
  putInt64,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readInt8,
  readList,
  readNullableCount,
  readNullableString,
  readPresence,
  readString,
  readTags,
  readUint16,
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
  writeInt32s,
  writeInt8,
  writeList,
  writeNullableCount,
  writeNullableString,
  writePresence,
  type Writer,
  writeString,
  writeUint16,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a StreamsGroupDescribeRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupDescribeRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupDescribeRequest {
  return runDecode(
    "StreamsGroupDescribeRequest",
    0,
    1,
    readStreamsGroupDescribeRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupDescribeRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupDescribeRequest(
  message: StreamsGroupDescribeRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupDescribeRequest",
    0,
    1,
    writeStreamsGroupDescribeRequest,
    message,
    version,
  );
}

/** The codec of StreamsGroupDescribeRequest, for registries and tracing. */
export const StreamsGroupDescribeRequestCodec: MessageCodec<
  StreamsGroupDescribeRequest,
  StreamsGroupDescribeRequestInit
> = {
  name: "StreamsGroupDescribeRequest",
  type: "request",
  module: "clients",
  apiKey: 89,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeStreamsGroupDescribeRequest,
  encode: encodeStreamsGroupDescribeRequest,
};

/**
 * An admin client sends this to a group coordinator to get the state, topology, members and tasks
 * of streams groups (KIP-1071). Applications that use the classic protocol are described with
 * DescribeGroups instead. It requires `DESCRIBE` on each group.
 *
 * A request with API key 89. Versions: 0-1. Flexible versions: 0+.
 */
export interface StreamsGroupDescribeRequest {
  /**
   * The streams groups to describe, each named by its `application.id`. A group that another broker
   * coordinates fails with NOT_COORDINATOR (16), without affecting the others.
   *
   * Type []string, versions 0+, entity type groupId.
   *
   * @generated from StreamsGroupDescribeRequest.json GroupIds
   */
  groupIds: readonly string[];
  /**
   * Set this to true to receive `authorizedOperations` for each group.
   *
   * Type bool, versions 0+.
   *
   * @generated from StreamsGroupDescribeRequest.json IncludeAuthorizedOperations
   */
  includeAuthorizedOperations: boolean;
  /**
   * Set this to true to receive each group's full processing graph in `topologyDescription`, if the
   * broker's topology description plugin has stored it (KIP-1331).
   *
   * Type bool, versions 1+, default false.
   *
   * @generated from StreamsGroupDescribeRequest.json IncludeTopologyDescription
   */
  includeTopologyDescription: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to a group coordinator to get the state, topology, members and tasks
 * of streams groups (KIP-1071). Applications that use the classic protocol are described with
 * DescribeGroups instead. It requires `DESCRIBE` on each group.
 *
 * The input for encoding StreamsGroupDescribeRequest. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeRequestInit {
  /**
   * The streams groups to describe, each named by its `application.id`. A group that another broker
   * coordinates fails with NOT_COORDINATOR (16), without affecting the others.
   *
   * Type []string, versions 0+, entity type groupId.
   * See {@linkcode StreamsGroupDescribeRequest.groupIds}.
   */
  groupIds: readonly string[];
  /**
   * Set this to true to receive `authorizedOperations` for each group.
   *
   * Type bool, versions 0+.
   * See {@linkcode StreamsGroupDescribeRequest.includeAuthorizedOperations}. Default: false.
   */
  includeAuthorizedOperations?: boolean | undefined;
  /**
   * Set this to true to receive each group's full processing graph in `topologyDescription`, if the
   * broker's topology description plugin has stored it (KIP-1331).
   *
   * Type bool, versions 1+, default false.
   * See {@linkcode StreamsGroupDescribeRequest.includeTopologyDescription}.
   */
  includeTopologyDescription?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupDescribeRequest(r: Reader, version: number): StreamsGroupDescribeRequest {
  const m: StreamsGroupDescribeRequest = {
    groupIds: readList(
      r,
      readCount(r, "groupIds", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
    includeAuthorizedOperations: readBool(r, "includeAuthorizedOperations"),
    includeTopologyDescription: version >= 1 ? readBool(r, "includeTopologyDescription") : false,
  };
  readTags(r, m);
  return m;
}

function writeStreamsGroupDescribeRequest(
  w: Writer,
  m: StreamsGroupDescribeRequestInit,
  version: number,
): void {
  const {
    groupIds,
    includeAuthorizedOperations = false,
    includeTopologyDescription = false,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.IncludeAuthorizedOperations !== undefined || raw.include_authorized_operations !== undefined) {
    checkSpelling(w, m, "includeAuthorizedOperations");
  }
  if (raw.IncludeTopologyDescription !== undefined || raw.include_topology_description !== undefined) {
    checkSpelling(w, m, "includeTopologyDescription");
  }
  writeList(
    w,
    groupIds,
    writeCount(w, "groupIds", groupIds, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeBool(w, "includeAuthorizedOperations", includeAuthorizedOperations);
  if (version >= 1) writeBool(w, "includeTopologyDescription", includeTopologyDescription);
  else requireDefault(w, "includeTopologyDescription", includeTopologyDescription === false, "1+");
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a StreamsGroupDescribeResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupDescribeResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupDescribeResponse {
  return runDecode(
    "StreamsGroupDescribeResponse",
    0,
    1,
    readStreamsGroupDescribeResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupDescribeResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupDescribeResponse(
  message: StreamsGroupDescribeResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupDescribeResponse",
    0,
    1,
    writeStreamsGroupDescribeResponse,
    message,
    version,
  );
}

/** The codec of StreamsGroupDescribeResponse, for registries and tracing. */
export const StreamsGroupDescribeResponseCodec: MessageCodec<
  StreamsGroupDescribeResponse,
  StreamsGroupDescribeResponseInit
> = {
  name: "StreamsGroupDescribeResponse",
  type: "response",
  module: "clients",
  apiKey: 89,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeStreamsGroupDescribeResponse,
  encode: encodeStreamsGroupDescribeResponse,
};

/** A struct in StreamsGroupDescribeResponse, versions 0-1. */
export interface StreamsGroupDescribeResponseKeyValue {
  /**
   * The name of a topic config, such as `cleanup.policy`, or of a client tag, without the
   * `client.tag.` prefix.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json KeyValue.Key
   */
  key: string;
  /**
   * The setting of that topic config or client tag, as text, such as `compact` or `eu-west-1a`.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json KeyValue.Value
   */
  value: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseKeyValue. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseKeyValueInit {
  /**
   * The name of a topic config, such as `cleanup.policy`, or of a client tag, without the
   * `client.tag.` prefix.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseKeyValue.key}.
   */
  key: string;
  /**
   * The setting of that topic config or client tag, as text, such as `compact` or `eu-west-1a`.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseKeyValue.value}.
   */
  value: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 0-1. */
export interface StreamsGroupDescribeResponseTopicInfo {
  /**
   * The full name of the internal topic, which normally starts with the `application.id` and ends
   * with `-changelog` or `-repartition`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from StreamsGroupDescribeResponse.json TopicInfo.Name
   */
  name: string;
  /**
   * The partition count that the internal topic needs. It is 0 if the application did not specify
   * one and the coordinator has not derived it yet.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopicInfo.Partitions
   */
  partitions: number;
  /**
   * The number of replicas with which the broker creates the topic if it is missing. With 0 or -1,
   * `default.replication.factor` applies.
   *
   * Type int16, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopicInfo.ReplicationFactor
   */
  replicationFactor: number;
  /**
   * The topic configs, such as `cleanup.policy`, with which the broker creates the topic if it is
   * missing. They are not applied to a topic that exists.
   *
   * Type []KeyValue, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopicInfo.TopicConfigs
   */
  topicConfigs: readonly StreamsGroupDescribeResponseKeyValue[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseTopicInfo. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseTopicInfoInit {
  /**
   * The full name of the internal topic, which normally starts with the `application.id` and ends
   * with `-changelog` or `-repartition`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode StreamsGroupDescribeResponseTopicInfo.name}.
   */
  name: string;
  /**
   * The partition count that the internal topic needs. It is 0 if the application did not specify
   * one and the coordinator has not derived it yet.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseTopicInfo.partitions}.
   */
  partitions: number;
  /**
   * The number of replicas with which the broker creates the topic if it is missing. With 0 or -1,
   * `default.replication.factor` applies.
   *
   * Type int16, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseTopicInfo.replicationFactor}.
   */
  replicationFactor: number;
  /**
   * The topic configs, such as `cleanup.policy`, with which the broker creates the topic if it is
   * missing. They are not applied to a topic that exists.
   *
   * Type []KeyValue, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseTopicInfo.topicConfigs}.
   */
  topicConfigs: readonly StreamsGroupDescribeResponseKeyValueInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 0-1. */
export interface StreamsGroupDescribeResponseSubtopology {
  /**
   * Identifies the subtopology within the topology. Kafka Streams uses its number as a string, such
   * as `0`, which is also the first part of a task ID.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Subtopology.SubtopologyId
   */
  subtopologyId: string;
  /**
   * The names of the input topics that the subtopology reads, apart from repartition topics.
   *
   * Type []string, versions 0+, entity type topicName.
   *
   * @generated from StreamsGroupDescribeResponse.json Subtopology.SourceTopics
   */
  sourceTopics: readonly string[];
  /**
   * The repartition topics that this subtopology writes to, each of which another subtopology
   * reads. Ordinary output topics are not included.
   *
   * Type []string, versions 0+, entity type topicName.
   *
   * @generated from StreamsGroupDescribeResponse.json Subtopology.RepartitionSinkTopics
   */
  repartitionSinkTopics: readonly string[];
  /**
   * The topics that back the subtopology's state stores, with one partition per task. It is empty
   * for a stateless subtopology.
   *
   * Type []TopicInfo, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Subtopology.StateChangelogTopics
   */
  stateChangelogTopics: readonly StreamsGroupDescribeResponseTopicInfo[];
  /**
   * The repartition topics that this subtopology reads, with the settings that the broker uses to
   * create them if they are missing.
   *
   * Type []TopicInfo, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Subtopology.RepartitionSourceTopics
   */
  repartitionSourceTopics: readonly StreamsGroupDescribeResponseTopicInfo[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseSubtopology. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseSubtopologyInit {
  /**
   * Identifies the subtopology within the topology. Kafka Streams uses its number as a string, such
   * as `0`, which is also the first part of a task ID.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseSubtopology.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * The names of the input topics that the subtopology reads, apart from repartition topics.
   *
   * Type []string, versions 0+, entity type topicName.
   * See {@linkcode StreamsGroupDescribeResponseSubtopology.sourceTopics}.
   */
  sourceTopics: readonly string[];
  /**
   * The repartition topics that this subtopology writes to, each of which another subtopology
   * reads. Ordinary output topics are not included.
   *
   * Type []string, versions 0+, entity type topicName.
   * See {@linkcode StreamsGroupDescribeResponseSubtopology.repartitionSinkTopics}.
   */
  repartitionSinkTopics: readonly string[];
  /**
   * The topics that back the subtopology's state stores, with one partition per task. It is empty
   * for a stateless subtopology.
   *
   * Type []TopicInfo, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseSubtopology.stateChangelogTopics}.
   */
  stateChangelogTopics: readonly StreamsGroupDescribeResponseTopicInfoInit[];
  /**
   * The repartition topics that this subtopology reads, with the settings that the broker uses to
   * create them if they are missing.
   *
   * Type []TopicInfo, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseSubtopology.repartitionSourceTopics}.
   */
  repartitionSourceTopics: readonly StreamsGroupDescribeResponseTopicInfoInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 0-1. */
export interface StreamsGroupDescribeResponseTopology {
  /**
   * The version of the group's topology. A member whose `topologyEpoch` is lower runs an outdated
   * one.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Topology.Epoch
   */
  epoch: number;
  /**
   * The parts of the topology that are connected to each other only through topics. It can be null
   * if the coordinator has not resolved the topology against the existing topics.
   *
   * Type []Subtopology, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupDescribeResponse.json Topology.Subtopologies
   */
  subtopologies: readonly StreamsGroupDescribeResponseSubtopology[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseTopology. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseTopologyInit {
  /**
   * The version of the group's topology. A member whose `topologyEpoch` is lower runs an outdated
   * one.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseTopology.epoch}.
   */
  epoch: number;
  /**
   * The parts of the topology that are connected to each other only through topics. It can be null
   * if the coordinator has not resolved the topology against the existing topics.
   *
   * Type []Subtopology, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupDescribeResponseTopology.subtopologies}.
   */
  subtopologies?: readonly StreamsGroupDescribeResponseSubtopologyInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 0-1. */
export interface StreamsGroupDescribeResponseEndpoint {
  /**
   * The host part of the instance's `application.server` config. Kafka passes it on and never
   * connects to it.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Endpoint.Host
   */
  host: string;
  /**
   * The port part of the instance's `application.server` config, on which the application serves
   * interactive queries.
   *
   * Type uint16, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Endpoint.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseEndpoint. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseEndpointInit {
  /**
   * The host part of the instance's `application.server` config. Kafka passes it on and never
   * connects to it.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseEndpoint.host}.
   */
  host: string;
  /**
   * The port part of the instance's `application.server` config, on which the application serves
   * interactive queries.
   *
   * Type uint16, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseEndpoint.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 0-1. */
export interface StreamsGroupDescribeResponseTaskOffset {
  /**
   * The `subtopologyId` of the subtopology that the task runs. With `partition`, it identifies the
   * task.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json TaskOffset.SubtopologyId
   */
  subtopologyId: string;
  /**
   * The number of the input partition that the task processes, which is the second part of its task
   * ID.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json TaskOffset.Partition
   */
  partition: number;
  /**
   * A sum over all changelog partitions of the task: of the positions of its local state in
   * `taskOffsets`, and of the end offsets in `taskEndOffsets`.
   *
   * Type int64, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json TaskOffset.Offset
   */
  offset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseTaskOffset. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseTaskOffsetInit {
  /**
   * The `subtopologyId` of the subtopology that the task runs. With `partition`, it identifies the
   * task.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseTaskOffset.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * The number of the input partition that the task processes, which is the second part of its task
   * ID.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseTaskOffset.partition}.
   */
  partition: number;
  /**
   * A sum over all changelog partitions of the task: of the positions of its local state in
   * `taskOffsets`, and of the end offsets in `taskEndOffsets`.
   *
   * Type int64, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseTaskOffset.offset}.
   */
  offset: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 0-1. */
export interface StreamsGroupDescribeResponseTaskIds {
  /**
   * The `subtopologyId` of the subtopology that these tasks run.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json TaskIds.SubtopologyId
   */
  subtopologyId: string;
  /**
   * One partition number for each task. A task processes that partition of each input topic of the
   * subtopology, so subtopology `0` and partition 3 make task `0_3`.
   *
   * Type []int32, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json TaskIds.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseTaskIds. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseTaskIdsInit {
  /**
   * The `subtopologyId` of the subtopology that these tasks run.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseTaskIds.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * One partition number for each task. A task processes that partition of each input topic of the
   * subtopology, so subtopology `0` and partition 3 make task `0_3`.
   *
   * Type []int32, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseTaskIds.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 0-1. */
export interface StreamsGroupDescribeResponseAssignment {
  /**
   * The tasks whose input the member processes, grouped by subtopology. A task is active on at most
   * one member at a time.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Assignment.ActiveTasks
   */
  activeTasks: readonly StreamsGroupDescribeResponseTaskIds[];
  /**
   * The tasks for which the member keeps a copy of the state, for failover. The group's
   * `streams.num.standby.replicas` config sets the number of copies.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Assignment.StandbyTasks
   */
  standbyTasks: readonly StreamsGroupDescribeResponseTaskIds[];
  /**
   * The tasks whose state the member restores, so that they can move to it once it has caught up.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Assignment.WarmupTasks
   */
  warmupTasks: readonly StreamsGroupDescribeResponseTaskIds[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseAssignment. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseAssignmentInit {
  /**
   * The tasks whose input the member processes, grouped by subtopology. A task is active on at most
   * one member at a time.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseAssignment.activeTasks}.
   */
  activeTasks: readonly StreamsGroupDescribeResponseTaskIdsInit[];
  /**
   * The tasks for which the member keeps a copy of the state, for failover. The group's
   * `streams.num.standby.replicas` config sets the number of copies.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseAssignment.standbyTasks}.
   */
  standbyTasks: readonly StreamsGroupDescribeResponseTaskIdsInit[];
  /**
   * The tasks whose state the member restores, so that they can move to it once it has caught up.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseAssignment.warmupTasks}.
   */
  warmupTasks: readonly StreamsGroupDescribeResponseTaskIdsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 0-1. */
export interface StreamsGroupDescribeResponseMember {
  /**
   * The ID that the stream thread generated for itself, which it sends in its heartbeats and offset
   * commits.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.MemberId
   */
  memberId: string;
  /**
   * The assignment epoch that the member has reached. It stays behind `assignmentEpoch` until the
   * member has revoked the tasks that it lost.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.MemberEpoch
   */
  memberEpoch: number;
  /**
   * Identifies a static member across restarts, based on `group.instance.id`. It is null for a
   * dynamic member.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.InstanceId
   */
  instanceId: string | null;
  /**
   * The rack that the member reported in its heartbeats, or null if it reported none.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.RackId
   */
  rackId: string | null;
  /**
   * The client ID in the header of the member's heartbeats, which Kafka Streams derives from the
   * name of the stream thread.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.ClientId
   */
  clientId: string;
  /**
   * The IP address from which the member connected to the coordinator, with a leading slash, such
   * as `/10.0.0.5`.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.ClientHost
   */
  clientHost: string;
  /**
   * The version of the topology with which the member joined. If it is lower than `topology.epoch`,
   * the member runs an outdated topology.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.TopologyEpoch
   */
  topologyEpoch: number;
  /**
   * The UUID of the application instance. Members with the same value are stream threads of one
   * instance, and share its state directory.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.ProcessId
   */
  processId: string;
  /**
   * The instance's `application.server` config, at which it serves interactive queries, or null if
   * it is not set.
   *
   * Type Endpoint, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.UserEndpoint
   */
  userEndpoint: StreamsGroupDescribeResponseEndpoint | null;
  /**
   * The instance's `client.tag.` configs, such as its zone. They are available to the assignor, but
   * Kafka's `sticky` assignor ignores them.
   *
   * Type []KeyValue, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.ClientTags
   */
  clientTags: readonly StreamsGroupDescribeResponseKeyValue[];
  /**
   * How far the member's local state had caught up with the changelogs at its last report, for each
   * task. It is empty if the coordinator has no report, and always before Kafka 4.4.
   *
   * Type []TaskOffset, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.TaskOffsets
   */
  taskOffsets: readonly StreamsGroupDescribeResponseTaskOffset[];
  /**
   * Where the changelogs ended at the member's last report, for each task. The difference from
   * `taskOffsets` is the task's lag. It is empty before Kafka 4.4.
   *
   * Type []TaskOffset, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.TaskEndOffsets
   */
  taskEndOffsets: readonly StreamsGroupDescribeResponseTaskOffset[];
  /**
   * The tasks that are assigned to the member now. It differs from `targetAssignment` during a
   * rebalance.
   *
   * Type Assignment, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.Assignment
   */
  assignment: StreamsGroupDescribeResponseAssignment;
  /**
   * The tasks that the assignor chose for the member. Other members may still have to release some
   * of them.
   *
   * Type Assignment, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.TargetAssignment
   */
  targetAssignment: StreamsGroupDescribeResponseAssignment;
  /**
   * Whether the member uses the classic group protocol. As of Kafka 4.4, streams groups have no
   * such members, so it is always false.
   *
   * Type bool, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Member.IsClassic
   */
  isClassic: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseMember. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseMemberInit {
  /**
   * The ID that the stream thread generated for itself, which it sends in its heartbeats and offset
   * commits.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.memberId}.
   */
  memberId: string;
  /**
   * The assignment epoch that the member has reached. It stays behind `assignmentEpoch` until the
   * member has revoked the tasks that it lost.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * Identifies a static member across restarts, based on `group.instance.id`. It is null for a
   * dynamic member.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupDescribeResponseMember.instanceId}.
   */
  instanceId?: string | null | undefined;
  /**
   * The rack that the member reported in its heartbeats, or null if it reported none.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupDescribeResponseMember.rackId}.
   */
  rackId?: string | null | undefined;
  /**
   * The client ID in the header of the member's heartbeats, which Kafka Streams derives from the
   * name of the stream thread.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.clientId}.
   */
  clientId: string;
  /**
   * The IP address from which the member connected to the coordinator, with a leading slash, such
   * as `/10.0.0.5`.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.clientHost}.
   */
  clientHost: string;
  /**
   * The version of the topology with which the member joined. If it is lower than `topology.epoch`,
   * the member runs an outdated topology.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.topologyEpoch}.
   */
  topologyEpoch: number;
  /**
   * The UUID of the application instance. Members with the same value are stream threads of one
   * instance, and share its state directory.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.processId}.
   */
  processId: string;
  /**
   * The instance's `application.server` config, at which it serves interactive queries, or null if
   * it is not set.
   *
   * Type Endpoint, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupDescribeResponseMember.userEndpoint}.
   */
  userEndpoint?: StreamsGroupDescribeResponseEndpointInit | null | undefined;
  /**
   * The instance's `client.tag.` configs, such as its zone. They are available to the assignor, but
   * Kafka's `sticky` assignor ignores them.
   *
   * Type []KeyValue, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.clientTags}.
   */
  clientTags: readonly StreamsGroupDescribeResponseKeyValueInit[];
  /**
   * How far the member's local state had caught up with the changelogs at its last report, for each
   * task. It is empty if the coordinator has no report, and always before Kafka 4.4.
   *
   * Type []TaskOffset, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.taskOffsets}.
   */
  taskOffsets: readonly StreamsGroupDescribeResponseTaskOffsetInit[];
  /**
   * Where the changelogs ended at the member's last report, for each task. The difference from
   * `taskOffsets` is the task's lag. It is empty before Kafka 4.4.
   *
   * Type []TaskOffset, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.taskEndOffsets}.
   */
  taskEndOffsets: readonly StreamsGroupDescribeResponseTaskOffsetInit[];
  /**
   * The tasks that are assigned to the member now. It differs from `targetAssignment` during a
   * rebalance.
   *
   * Type Assignment, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.assignment}.
   */
  assignment: StreamsGroupDescribeResponseAssignmentInit;
  /**
   * The tasks that the assignor chose for the member. Other members may still have to release some
   * of them.
   *
   * Type Assignment, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.targetAssignment}.
   */
  targetAssignment: StreamsGroupDescribeResponseAssignmentInit;
  /**
   * Whether the member uses the classic group protocol. As of Kafka 4.4, streams groups have no
   * such members, so it is always false.
   *
   * Type bool, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseMember.isClassic}.
   */
  isClassic: boolean;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 1. */
export interface StreamsGroupDescribeResponseTopologyDescriptionNode {
  /**
   * Identifies the node within the topology, such as `KSTREAM-SOURCE-0000000000`. Other nodes refer
   * to it by this name in `successors`.
   *
   * Type string, versions 1+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescriptionNode.Name
   */
  name: string;
  /**
   * 1 for a source, which reads from topics, 2 for a processor, and 3 for a sink, which writes to a
   * topic. It determines whether `sourceTopics`, `stores` or `sinkTopic` applies.
   *
   * Type int8, versions 1+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescriptionNode.NodeType
   */
  nodeType: number;
  /**
   * The names of the topics that a source node reads. It is empty for processors and sinks, and can
   * be empty for a source whose topics are not known in advance.
   *
   * Type []string, versions 1+, entity type topicName.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescriptionNode.SourceTopics
   */
  sourceTopics: readonly string[];
  /**
   * The topic that a sink node writes to. It is null for sources and processors, and for a sink
   * that chooses the topic for each record.
   *
   * Type string, versions 1+, nullable in 1+, default null, entity type topicName.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescriptionNode.SinkTopic
   */
  sinkTopic: string | null;
  /**
   * The names of the state stores that are connected to a processor node. It is empty for sources,
   * sinks and stateless processors.
   *
   * Type []string, versions 1+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescriptionNode.Stores
   */
  stores: readonly string[];
  /**
   * The outgoing edges of this node, each as the `name` of a node that receives its records. To
   * find a node's inputs, search the other nodes' lists for its name.
   *
   * Type []string, versions 1+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescriptionNode.Successors
   */
  successors: readonly string[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseTopologyDescriptionNode. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseTopologyDescriptionNodeInit {
  /**
   * Identifies the node within the topology, such as `KSTREAM-SOURCE-0000000000`. Other nodes refer
   * to it by this name in `successors`.
   *
   * Type string, versions 1+.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescriptionNode.name}.
   */
  name: string;
  /**
   * 1 for a source, which reads from topics, 2 for a processor, and 3 for a sink, which writes to a
   * topic. It determines whether `sourceTopics`, `stores` or `sinkTopic` applies.
   *
   * Type int8, versions 1+.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescriptionNode.nodeType}.
   */
  nodeType: number;
  /**
   * The names of the topics that a source node reads. It is empty for processors and sinks, and can
   * be empty for a source whose topics are not known in advance.
   *
   * Type []string, versions 1+, entity type topicName.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescriptionNode.sourceTopics}.
   */
  sourceTopics: readonly string[];
  /**
   * The topic that a sink node writes to. It is null for sources and processors, and for a sink
   * that chooses the topic for each record.
   *
   * Type string, versions 1+, nullable in 1+, default null, entity type topicName.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescriptionNode.sinkTopic}.
   */
  sinkTopic?: string | null | undefined;
  /**
   * The names of the state stores that are connected to a processor node. It is empty for sources,
   * sinks and stateless processors.
   *
   * Type []string, versions 1+.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescriptionNode.stores}.
   */
  stores: readonly string[];
  /**
   * The outgoing edges of this node, each as the `name` of a node that receives its records. To
   * find a node's inputs, search the other nodes' lists for its name.
   *
   * Type []string, versions 1+.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescriptionNode.successors}.
   */
  successors: readonly string[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 1. */
export interface StreamsGroupDescribeResponseTopologyDescriptionSubtopology {
  /**
   * Identifies the subtopology within the topology. Kafka Streams uses its number as a string, such
   * as `0`, which is also the first part of a task ID.
   *
   * Type string, versions 1+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescriptionSubtopology.SubtopologyId
   */
  subtopologyId: string;
  /**
   * The source, processor and sink nodes of the subtopology. Their `successors` define the edges
   * between them.
   *
   * Type []TopologyDescriptionNode, versions 1+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescriptionSubtopology.Nodes
   */
  nodes: readonly StreamsGroupDescribeResponseTopologyDescriptionNode[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseTopologyDescriptionSubtopology. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseTopologyDescriptionSubtopologyInit {
  /**
   * Identifies the subtopology within the topology. Kafka Streams uses its number as a string, such
   * as `0`, which is also the first part of a task ID.
   *
   * Type string, versions 1+.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescriptionSubtopology.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * The source, processor and sink nodes of the subtopology. Their `successors` define the edges
   * between them.
   *
   * Type []TopologyDescriptionNode, versions 1+.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescriptionSubtopology.nodes}.
   */
  nodes: readonly StreamsGroupDescribeResponseTopologyDescriptionNodeInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 1. */
export interface StreamsGroupDescribeResponseTopologyDescriptionGlobalStore {
  /**
   * The node that reads the topic from which the global store is filled. Its `nodeType` must be 1
   * (source).
   *
   * Type TopologyDescriptionNode, versions 1+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescriptionGlobalStore.Source
   */
  source: StreamsGroupDescribeResponseTopologyDescriptionNode;
  /**
   * The node that applies the source's records to the global store. Its `nodeType` must be 2
   * (processor).
   *
   * Type TopologyDescriptionNode, versions 1+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescriptionGlobalStore.Processor
   */
  processor: StreamsGroupDescribeResponseTopologyDescriptionNode;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseTopologyDescriptionGlobalStore. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseTopologyDescriptionGlobalStoreInit {
  /**
   * The node that reads the topic from which the global store is filled. Its `nodeType` must be 1
   * (source).
   *
   * Type TopologyDescriptionNode, versions 1+.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescriptionGlobalStore.source}.
   */
  source: StreamsGroupDescribeResponseTopologyDescriptionNodeInit;
  /**
   * The node that applies the source's records to the global store. Its `nodeType` must be 2
   * (processor).
   *
   * Type TopologyDescriptionNode, versions 1+.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescriptionGlobalStore.processor}.
   */
  processor: StreamsGroupDescribeResponseTopologyDescriptionNodeInit;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 1. */
export interface StreamsGroupDescribeResponseTopologyDescription {
  /**
   * The independent parts of the processing graph, which are connected to each other only through
   * topics.
   *
   * Type []TopologyDescriptionSubtopology, versions 1+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescription.Subtopologies
   */
  subtopologies: readonly StreamsGroupDescribeResponseTopologyDescriptionSubtopology[];
  /**
   * The state stores of which every application instance keeps a full copy, as for a
   * `GlobalKTable`. It is empty if the application has none.
   *
   * Type []TopologyDescriptionGlobalStore, versions 1+.
   *
   * @generated from StreamsGroupDescribeResponse.json TopologyDescription.GlobalStores
   */
  globalStores: readonly StreamsGroupDescribeResponseTopologyDescriptionGlobalStore[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseTopologyDescription. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseTopologyDescriptionInit {
  /**
   * The independent parts of the processing graph, which are connected to each other only through
   * topics.
   *
   * Type []TopologyDescriptionSubtopology, versions 1+.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescription.subtopologies}.
   */
  subtopologies: readonly StreamsGroupDescribeResponseTopologyDescriptionSubtopologyInit[];
  /**
   * The state stores of which every application instance keeps a full copy, as for a
   * `GlobalKTable`. It is empty if the application has none.
   *
   * Type []TopologyDescriptionGlobalStore, versions 1+.
   * See {@linkcode StreamsGroupDescribeResponseTopologyDescription.globalStores}.
   */
  globalStores: readonly StreamsGroupDescribeResponseTopologyDescriptionGlobalStoreInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupDescribeResponse, versions 0-1. */
export interface StreamsGroupDescribeResponseDescribedGroup {
  /**
   * 0 if the group was described. Errors include NOT_COORDINATOR (16), GROUP_AUTHORIZATION_FAILED
   * (30), GROUP_ID_NOT_FOUND (69), and TOPIC_AUTHORIZATION_FAILED (29) if the client may not
   * describe one of the group's topics.
   *
   * Type int16, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The name of the streams group, which is the application's `application.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.GroupId
   */
  groupId: string;
  /**
   * `Empty` without members, `NotReady` while topics are missing or wrongly partitioned,
   * `Assigning` while a new target assignment is pending, `Reconciling` while members move towards
   * it, `Stable`, or `Dead`.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.GroupState
   */
  groupState: string;
  /**
   * Increases whenever the group needs a new assignment, such as when its members, the topology's
   * topics or the assignment configs change.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.GroupEpoch
   */
  groupEpoch: number;
  /**
   * The group epoch for which the target assignment was computed. It is lower than `groupEpoch`
   * while a new assignment is pending.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.AssignmentEpoch
   */
  assignmentEpoch: number;
  /**
   * The subtopologies and topics from which the coordinator derives the group's tasks. It has no
   * processor nodes, which are in `topologyDescription`. It is null if the group has an error.
   *
   * Type Topology, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.Topology
   */
  topology: StreamsGroupDescribeResponseTopology | null;
  /**
   * One entry for each stream thread in the group, in no particular order. It is empty if the group
   * has no members or has an error.
   *
   * Type []Member, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.Members
   */
  members: readonly StreamsGroupDescribeResponseMember[];
  /**
   * What the client may do on this group, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if it was not requested or the group has an error.
   *
   * Type int32, versions 0+, default -2147483648.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.AuthorizedOperations
   */
  authorizedOperations: number;
  /**
   * The application's full processing graph, from the broker's topology description plugin
   * (KIP-1331). It is null unless `topologyDescriptionStatus` is 3.
   *
   * Type TopologyDescription, versions 1+, nullable in 1+, default null.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.TopologyDescription
   */
  topologyDescription: StreamsGroupDescribeResponseTopologyDescription | null;
  /**
   * Whether `topologyDescription` is present, and if not, why: 0 for NOT_REQUESTED, 1 for
   * NOT_STORED, 2 for ERROR in the plugin, and 3 for AVAILABLE.
   *
   * Type int8, versions 1+, default 0.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.TopologyDescriptionStatus
   */
  topologyDescriptionStatus: number;
  /**
   * The task assignor that the group's `streams.assignor.name` config or the broker's default now
   * selects, such as `sticky` (KIP-1357). The current assignment can come from an earlier choice.
   * It is null if the group has an error.
   *
   * Type string, versions 1+, nullable in 1+, default null, ignorable.
   *
   * @generated from StreamsGroupDescribeResponse.json DescribedGroup.AssignorName
   */
  assignorName: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupDescribeResponseDescribedGroup. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseDescribedGroupInit {
  /**
   * 0 if the group was described. Errors include NOT_COORDINATOR (16), GROUP_AUTHORIZATION_FAILED
   * (30), GROUP_ID_NOT_FOUND (69), and TOPIC_AUTHORIZATION_FAILED (29) if the client may not
   * describe one of the group's topics.
   *
   * Type int16, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The name of the streams group, which is the application's `application.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.groupId}.
   */
  groupId: string;
  /**
   * `Empty` without members, `NotReady` while topics are missing or wrongly partitioned,
   * `Assigning` while a new target assignment is pending, `Reconciling` while members move towards
   * it, `Stable`, or `Dead`.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.groupState}.
   */
  groupState: string;
  /**
   * Increases whenever the group needs a new assignment, such as when its members, the topology's
   * topics or the assignment configs change.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.groupEpoch}.
   */
  groupEpoch: number;
  /**
   * The group epoch for which the target assignment was computed. It is lower than `groupEpoch`
   * while a new assignment is pending.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.assignmentEpoch}.
   */
  assignmentEpoch: number;
  /**
   * The subtopologies and topics from which the coordinator derives the group's tasks. It has no
   * processor nodes, which are in `topologyDescription`. It is null if the group has an error.
   *
   * Type Topology, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.topology}.
   */
  topology?: StreamsGroupDescribeResponseTopologyInit | null | undefined;
  /**
   * One entry for each stream thread in the group, in no particular order. It is empty if the group
   * has no members or has an error.
   *
   * Type []Member, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.members}.
   */
  members: readonly StreamsGroupDescribeResponseMemberInit[];
  /**
   * What the client may do on this group, as a bit mask in which bit n is set if `AclOperation` n
   * is allowed. It is -2147483648 if it was not requested or the group has an error.
   *
   * Type int32, versions 0+, default -2147483648.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.authorizedOperations}.
   */
  authorizedOperations?: number | undefined;
  /**
   * The application's full processing graph, from the broker's topology description plugin
   * (KIP-1331). It is null unless `topologyDescriptionStatus` is 3.
   *
   * Type TopologyDescription, versions 1+, nullable in 1+, default null.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.topologyDescription}.
   */
  topologyDescription?: StreamsGroupDescribeResponseTopologyDescriptionInit | null | undefined;
  /**
   * Whether `topologyDescription` is present, and if not, why: 0 for NOT_REQUESTED, 1 for
   * NOT_STORED, 2 for ERROR in the plugin, and 3 for AVAILABLE.
   *
   * Type int8, versions 1+, default 0.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.topologyDescriptionStatus}.
   */
  topologyDescriptionStatus?: number | undefined;
  /**
   * The task assignor that the group's `streams.assignor.name` config or the broker's default now
   * selects, such as `sticky` (KIP-1357). The current assignment can come from an earlier choice.
   * It is null if the group has an error.
   *
   * Type string, versions 1+, nullable in 1+, default null, ignorable.
   * See {@linkcode StreamsGroupDescribeResponseDescribedGroup.assignorName}.
   */
  assignorName?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the state, topology and members of each streams group. GROUP_ID_NOT_FOUND (69) means
 * that the group does not exist or has another type. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * A response with API key 89. Versions: 0-1. Flexible versions: 0+.
 */
export interface StreamsGroupDescribeResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each requested group, including those that failed. Match them by `groupId`,
   * because the order can differ from the request.
   *
   * Type []DescribedGroup, versions 0+.
   *
   * @generated from StreamsGroupDescribeResponse.json Groups
   */
  groups: readonly StreamsGroupDescribeResponseDescribedGroup[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the state, topology and members of each streams group. GROUP_ID_NOT_FOUND (69) means
 * that the group does not exist or has another type. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * The input for encoding StreamsGroupDescribeResponse. Omitted fields get their default value.
 */
export interface StreamsGroupDescribeResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each requested group, including those that failed. Match them by `groupId`,
   * because the order can differ from the request.
   *
   * Type []DescribedGroup, versions 0+.
   * See {@linkcode StreamsGroupDescribeResponse.groups}.
   */
  groups: readonly StreamsGroupDescribeResponseDescribedGroupInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupDescribeResponseKeyValueList(
  r: Reader,
  n: number,
): readonly StreamsGroupDescribeResponseKeyValue[] {
  const list = allocateList<StreamsGroupDescribeResponseKeyValue>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupDescribeResponseKeyValue = {
      key: readString(r, "key", COMPACT, decodeCachedText),
      value: readString(r, "value", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupDescribeResponseTopicInfoList(
  r: Reader,
  n: number,
): readonly StreamsGroupDescribeResponseTopicInfo[] {
  const list = allocateList<StreamsGroupDescribeResponseTopicInfo>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupDescribeResponseTopicInfo = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitions: readInt32(r, "partitions"),
      replicationFactor: readInt16(r, "replicationFactor"),
      topicConfigs: readStreamsGroupDescribeResponseKeyValueList(
        r,
        readCount(r, "topicConfigs", COMPACT, 3),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupDescribeResponseSubtopologyList(
  r: Reader,
  n: number,
): readonly StreamsGroupDescribeResponseSubtopology[] {
  const list = allocateList<StreamsGroupDescribeResponseSubtopology>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupDescribeResponseSubtopology = {
      subtopologyId: readString(r, "subtopologyId", COMPACT, decodeCachedText),
      sourceTopics: readList(
        r,
        readCount(r, "sourceTopics", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      repartitionSinkTopics: readList(
        r,
        readCount(r, "repartitionSinkTopics", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      stateChangelogTopics: readStreamsGroupDescribeResponseTopicInfoList(
        r,
        readCount(r, "stateChangelogTopics", COMPACT, 9),
      ),
      repartitionSourceTopics: readStreamsGroupDescribeResponseTopicInfoList(
        r,
        readCount(r, "repartitionSourceTopics", COMPACT, 9),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupDescribeResponseTopology(
  r: Reader,
  key: Key,
): StreamsGroupDescribeResponseTopology {
  r.down(key);
  const m: StreamsGroupDescribeResponseTopology = {
    epoch: readInt32(r, "epoch"),
    subtopologies: readStreamsGroupDescribeResponseSubtopologyList(
      r,
      readNullableCount(r, "subtopologies", COMPACT, 6),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readStreamsGroupDescribeResponseEndpoint(
  r: Reader,
  key: Key,
): StreamsGroupDescribeResponseEndpoint {
  r.down(key);
  const m: StreamsGroupDescribeResponseEndpoint = {
    host: readString(r, "host", COMPACT, decodeCachedText),
    port: readUint16(r, "port"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readStreamsGroupDescribeResponseTaskOffsetList(
  r: Reader,
  n: number,
): readonly StreamsGroupDescribeResponseTaskOffset[] {
  const list = allocateList<StreamsGroupDescribeResponseTaskOffset>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupDescribeResponseTaskOffset = {
      subtopologyId: readString(r, "subtopologyId", COMPACT, decodeCachedText),
      partition: readInt32(r, "partition"),
      offset: readInt64(r, "offset"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupDescribeResponseTaskIdsList(
  r: Reader,
  n: number,
): readonly StreamsGroupDescribeResponseTaskIds[] {
  const list = allocateList<StreamsGroupDescribeResponseTaskIds>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupDescribeResponseTaskIds = {
      subtopologyId: readString(r, "subtopologyId", COMPACT, decodeCachedText),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupDescribeResponseAssignment(
  r: Reader,
  key: Key,
): StreamsGroupDescribeResponseAssignment {
  r.down(key);
  const m: StreamsGroupDescribeResponseAssignment = {
    activeTasks: readStreamsGroupDescribeResponseTaskIdsList(
      r,
      readCount(r, "activeTasks", COMPACT, 3),
    ),
    standbyTasks: readStreamsGroupDescribeResponseTaskIdsList(
      r,
      readCount(r, "standbyTasks", COMPACT, 3),
    ),
    warmupTasks: readStreamsGroupDescribeResponseTaskIdsList(
      r,
      readCount(r, "warmupTasks", COMPACT, 3),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readStreamsGroupDescribeResponseMemberList(
  r: Reader,
  n: number,
): readonly StreamsGroupDescribeResponseMember[] {
  const list = allocateList<StreamsGroupDescribeResponseMember>(r, n, 288);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupDescribeResponseMember = {
      memberId: readString(r, "memberId", COMPACT),
      memberEpoch: readInt32(r, "memberEpoch"),
      instanceId: readNullableString(r, "instanceId", COMPACT),
      rackId: readNullableString(r, "rackId", COMPACT, decodeCachedText),
      clientId: readString(r, "clientId", COMPACT),
      clientHost: readString(r, "clientHost", COMPACT, decodeCachedText),
      topologyEpoch: readInt32(r, "topologyEpoch"),
      processId: readString(r, "processId", COMPACT),
      userEndpoint: readPresence(
        r,
        "userEndpoint",
      ) ? readStreamsGroupDescribeResponseEndpoint(r, "userEndpoint")
        : null,
      clientTags: readStreamsGroupDescribeResponseKeyValueList(
        r,
        readCount(r, "clientTags", COMPACT, 3),
      ),
      taskOffsets: readStreamsGroupDescribeResponseTaskOffsetList(
        r,
        readCount(r, "taskOffsets", COMPACT, 14),
      ),
      taskEndOffsets: readStreamsGroupDescribeResponseTaskOffsetList(
        r,
        readCount(r, "taskEndOffsets", COMPACT, 14),
      ),
      assignment: readStreamsGroupDescribeResponseAssignment(r, "assignment"),
      targetAssignment: readStreamsGroupDescribeResponseAssignment(r, "targetAssignment"),
      isClassic: readBool(r, "isClassic"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupDescribeResponseTopologyDescriptionNode(
  r: Reader,
  key: Key,
): StreamsGroupDescribeResponseTopologyDescriptionNode {
  r.down(key);
  const m: StreamsGroupDescribeResponseTopologyDescriptionNode = {
    name: readString(r, "name", COMPACT, decodeCachedText),
    nodeType: readInt8(r, "nodeType"),
    sourceTopics: readList(
      r,
      readCount(r, "sourceTopics", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
    sinkTopic: readNullableString(r, "sinkTopic", COMPACT, decodeCachedText),
    stores: readList(
      r,
      readCount(r, "stores", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
    successors: readList(
      r,
      readCount(r, "successors", COMPACT, 1),
      (r, i) => readString(r, i, COMPACT, decodeCachedText),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readStreamsGroupDescribeResponseTopologyDescriptionNodeList(
  r: Reader,
  n: number,
): readonly StreamsGroupDescribeResponseTopologyDescriptionNode[] {
  const list = allocateList<StreamsGroupDescribeResponseTopologyDescriptionNode>(r, n, 80);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupDescribeResponseTopologyDescriptionNode = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      nodeType: readInt8(r, "nodeType"),
      sourceTopics: readList(
        r,
        readCount(r, "sourceTopics", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      sinkTopic: readNullableString(r, "sinkTopic", COMPACT, decodeCachedText),
      stores: readList(
        r,
        readCount(r, "stores", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      successors: readList(
        r,
        readCount(r, "successors", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupDescribeResponseTopologyDescriptionSubtopologyList(
  r: Reader,
  n: number,
): readonly StreamsGroupDescribeResponseTopologyDescriptionSubtopology[] {
  const list = allocateList<StreamsGroupDescribeResponseTopologyDescriptionSubtopology>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupDescribeResponseTopologyDescriptionSubtopology = {
      subtopologyId: readString(r, "subtopologyId", COMPACT, decodeCachedText),
      nodes: readStreamsGroupDescribeResponseTopologyDescriptionNodeList(
        r,
        readCount(r, "nodes", COMPACT, 7),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupDescribeResponseTopologyDescriptionGlobalStoreList(
  r: Reader,
  n: number,
): readonly StreamsGroupDescribeResponseTopologyDescriptionGlobalStore[] {
  const list = allocateList<StreamsGroupDescribeResponseTopologyDescriptionGlobalStore>(r, n, 192);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupDescribeResponseTopologyDescriptionGlobalStore = {
      source: readStreamsGroupDescribeResponseTopologyDescriptionNode(r, "source"),
      processor: readStreamsGroupDescribeResponseTopologyDescriptionNode(r, "processor"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupDescribeResponseTopologyDescription(
  r: Reader,
  key: Key,
): StreamsGroupDescribeResponseTopologyDescription {
  r.down(key);
  const m: StreamsGroupDescribeResponseTopologyDescription = {
    subtopologies: readStreamsGroupDescribeResponseTopologyDescriptionSubtopologyList(
      r,
      readCount(r, "subtopologies", COMPACT, 3),
    ),
    globalStores: readStreamsGroupDescribeResponseTopologyDescriptionGlobalStoreList(
      r,
      readCount(r, "globalStores", COMPACT, 15),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readStreamsGroupDescribeResponseDescribedGroupList(
  r: Reader,
  n: number,
  version: number,
): readonly StreamsGroupDescribeResponseDescribedGroup[] {
  const list = allocateList<StreamsGroupDescribeResponseDescribedGroup>(r, n, 208);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupDescribeResponseDescribedGroup = {
      errorCode: readInt16(r, "errorCode"),
      errorMessage: readNullableString(r, "errorMessage", COMPACT),
      groupId: readString(r, "groupId", COMPACT, decodeCachedText),
      groupState: readString(r, "groupState", COMPACT, decodeCachedText),
      groupEpoch: readInt32(r, "groupEpoch"),
      assignmentEpoch: readInt32(r, "assignmentEpoch"),
      topology: readPresence(
        r,
        "topology",
      ) ? readStreamsGroupDescribeResponseTopology(r, "topology")
        : null,
      members: readStreamsGroupDescribeResponseMemberList(r, readCount(r, "members", COMPACT, 28)),
      authorizedOperations: readInt32(r, "authorizedOperations"),
      topologyDescription: version >= 1 ? readPresence(
        r,
        "topologyDescription",
      ) ? readStreamsGroupDescribeResponseTopologyDescription(r, "topologyDescription")
        : null
        : null,
      topologyDescriptionStatus: version >= 1 ? readInt8(r, "topologyDescriptionStatus") : 0,
      assignorName: version >= 1 ? readNullableString(r, "assignorName", COMPACT, decodeCachedText)
        : null,
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupDescribeResponse(
  r: Reader,
  version: number,
): StreamsGroupDescribeResponse {
  const m: StreamsGroupDescribeResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    groups: readStreamsGroupDescribeResponseDescribedGroupList(
      r,
      readCount(r, "groups", COMPACT, version >= 1 ? 23 : 20),
      version,
    ),
  };
  readTags(r, m);
  return m;
}

function writeStreamsGroupDescribeResponseKeyValueList(
  w: Writer,
  list: readonly StreamsGroupDescribeResponseKeyValueInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { key: key_, value, unknownTaggedFields } = m;
    writeString(w, "key", key_, COMPACT);
    writeString(w, "value", value, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupDescribeResponseTopicInfoList(
  w: Writer,
  list: readonly StreamsGroupDescribeResponseTopicInfoInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitions, replicationFactor, topicConfigs, unknownTaggedFields } = m;
    writeString(w, "name", name, COMPACT);
    let p = w.reserve(6);
    p = putInt32(w, p, "partitions", partitions);
    putInt16(w, p, "replicationFactor", replicationFactor);
    writeStreamsGroupDescribeResponseKeyValueList(
      w,
      topicConfigs,
      writeCount(w, "topicConfigs", topicConfigs, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupDescribeResponseSubtopologyList(
  w: Writer,
  list: readonly StreamsGroupDescribeResponseSubtopologyInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      subtopologyId,
      sourceTopics,
      repartitionSinkTopics,
      stateChangelogTopics,
      repartitionSourceTopics,
      unknownTaggedFields,
    } = m;
    writeString(w, "subtopologyId", subtopologyId, COMPACT);
    writeList(
      w,
      sourceTopics,
      writeCount(w, "sourceTopics", sourceTopics, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeList(
      w,
      repartitionSinkTopics,
      writeCount(w, "repartitionSinkTopics", repartitionSinkTopics, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeStreamsGroupDescribeResponseTopicInfoList(
      w,
      stateChangelogTopics,
      writeCount(w, "stateChangelogTopics", stateChangelogTopics, COMPACT),
    );
    writeStreamsGroupDescribeResponseTopicInfoList(
      w,
      repartitionSourceTopics,
      writeCount(w, "repartitionSourceTopics", repartitionSourceTopics, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupDescribeResponseTopology(
  w: Writer,
  key: Key,
  m: StreamsGroupDescribeResponseTopologyInit,
): void {
  w.enterStruct(key, m);
  const { epoch, subtopologies = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Subtopologies !== undefined) checkSpelling(w, m, "subtopologies");
  writeInt32(w, "epoch", epoch);
  writeStreamsGroupDescribeResponseSubtopologyList(
    w,
    subtopologies,
    writeNullableCount(w, "subtopologies", subtopologies, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeStreamsGroupDescribeResponseEndpoint(
  w: Writer,
  key: Key,
  m: StreamsGroupDescribeResponseEndpointInit,
): void {
  w.enterStruct(key, m);
  const { host, port, unknownTaggedFields } = m;
  writeString(w, "host", host, COMPACT);
  writeUint16(w, "port", port);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeStreamsGroupDescribeResponseTaskOffsetList(
  w: Writer,
  list: readonly StreamsGroupDescribeResponseTaskOffsetInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { subtopologyId, partition, offset, unknownTaggedFields } = m;
    writeString(w, "subtopologyId", subtopologyId, COMPACT);
    let p = w.reserve(12);
    p = putInt32(w, p, "partition", partition);
    putInt64(w, p, "offset", offset);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupDescribeResponseTaskIdsList(
  w: Writer,
  list: readonly StreamsGroupDescribeResponseTaskIdsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { subtopologyId, partitions, unknownTaggedFields } = m;
    writeString(w, "subtopologyId", subtopologyId, COMPACT);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupDescribeResponseAssignment(
  w: Writer,
  key: Key,
  m: StreamsGroupDescribeResponseAssignmentInit,
): void {
  w.enterStruct(key, m);
  const { activeTasks, standbyTasks, warmupTasks, unknownTaggedFields } = m;
  writeStreamsGroupDescribeResponseTaskIdsList(
    w,
    activeTasks,
    writeCount(w, "activeTasks", activeTasks, COMPACT),
  );
  writeStreamsGroupDescribeResponseTaskIdsList(
    w,
    standbyTasks,
    writeCount(w, "standbyTasks", standbyTasks, COMPACT),
  );
  writeStreamsGroupDescribeResponseTaskIdsList(
    w,
    warmupTasks,
    writeCount(w, "warmupTasks", warmupTasks, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeStreamsGroupDescribeResponseMemberList(
  w: Writer,
  list: readonly StreamsGroupDescribeResponseMemberInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      memberId,
      memberEpoch,
      instanceId = null,
      rackId = null,
      clientId,
      clientHost,
      topologyEpoch,
      processId,
      userEndpoint = null,
      clientTags,
      taskOffsets,
      taskEndOffsets,
      assignment,
      targetAssignment,
      isClassic,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.InstanceId !== undefined || raw.instance_id !== undefined) {
      checkSpelling(w, m, "instanceId");
    }
    if (raw.RackId !== undefined || raw.rack_id !== undefined) checkSpelling(w, m, "rackId");
    if (raw.UserEndpoint !== undefined || raw.user_endpoint !== undefined) {
      checkSpelling(w, m, "userEndpoint");
    }
    writeString(w, "memberId", memberId, COMPACT);
    writeInt32(w, "memberEpoch", memberEpoch);
    writeNullableString(w, "instanceId", instanceId, COMPACT);
    writeNullableString(w, "rackId", rackId, COMPACT);
    writeString(w, "clientId", clientId, COMPACT);
    writeString(w, "clientHost", clientHost, COMPACT);
    writeInt32(w, "topologyEpoch", topologyEpoch);
    writeString(w, "processId", processId, COMPACT);
    if (writePresence(w, userEndpoint)) {
      writeStreamsGroupDescribeResponseEndpoint(w, "userEndpoint", userEndpoint);
    }
    writeStreamsGroupDescribeResponseKeyValueList(
      w,
      clientTags,
      writeCount(w, "clientTags", clientTags, COMPACT),
    );
    writeStreamsGroupDescribeResponseTaskOffsetList(
      w,
      taskOffsets,
      writeCount(w, "taskOffsets", taskOffsets, COMPACT),
    );
    writeStreamsGroupDescribeResponseTaskOffsetList(
      w,
      taskEndOffsets,
      writeCount(w, "taskEndOffsets", taskEndOffsets, COMPACT),
    );
    writeStreamsGroupDescribeResponseAssignment(w, "assignment", assignment);
    writeStreamsGroupDescribeResponseAssignment(w, "targetAssignment", targetAssignment);
    writeBool(w, "isClassic", isClassic);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupDescribeResponseTopologyDescriptionNode(
  w: Writer,
  key: Key,
  m: StreamsGroupDescribeResponseTopologyDescriptionNodeInit,
): void {
  w.enterStruct(key, m);
  const {
    name,
    nodeType,
    sourceTopics,
    sinkTopic = null,
    stores,
    successors,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.SinkTopic !== undefined || raw.sink_topic !== undefined) checkSpelling(w, m, "sinkTopic");
  writeString(w, "name", name, COMPACT);
  writeInt8(w, "nodeType", nodeType);
  writeList(
    w,
    sourceTopics,
    writeCount(w, "sourceTopics", sourceTopics, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeNullableString(w, "sinkTopic", sinkTopic, COMPACT);
  writeList(
    w,
    stores,
    writeCount(w, "stores", stores, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeList(
    w,
    successors,
    writeCount(w, "successors", successors, COMPACT),
    (w, i, x) => writeString(w, i, x, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeStreamsGroupDescribeResponseTopologyDescriptionNodeList(
  w: Writer,
  list: readonly StreamsGroupDescribeResponseTopologyDescriptionNodeInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      name,
      nodeType,
      sourceTopics,
      sinkTopic = null,
      stores,
      successors,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.SinkTopic !== undefined || raw.sink_topic !== undefined) {
      checkSpelling(w, m, "sinkTopic");
    }
    writeString(w, "name", name, COMPACT);
    writeInt8(w, "nodeType", nodeType);
    writeList(
      w,
      sourceTopics,
      writeCount(w, "sourceTopics", sourceTopics, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeNullableString(w, "sinkTopic", sinkTopic, COMPACT);
    writeList(
      w,
      stores,
      writeCount(w, "stores", stores, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeList(
      w,
      successors,
      writeCount(w, "successors", successors, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupDescribeResponseTopologyDescriptionSubtopologyList(
  w: Writer,
  list: readonly StreamsGroupDescribeResponseTopologyDescriptionSubtopologyInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { subtopologyId, nodes, unknownTaggedFields } = m;
    writeString(w, "subtopologyId", subtopologyId, COMPACT);
    writeStreamsGroupDescribeResponseTopologyDescriptionNodeList(
      w,
      nodes,
      writeCount(w, "nodes", nodes, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupDescribeResponseTopologyDescriptionGlobalStoreList(
  w: Writer,
  list: readonly StreamsGroupDescribeResponseTopologyDescriptionGlobalStoreInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { source, processor, unknownTaggedFields } = m;
    writeStreamsGroupDescribeResponseTopologyDescriptionNode(w, "source", source);
    writeStreamsGroupDescribeResponseTopologyDescriptionNode(w, "processor", processor);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupDescribeResponseTopologyDescription(
  w: Writer,
  key: Key,
  m: StreamsGroupDescribeResponseTopologyDescriptionInit,
): void {
  w.enterStruct(key, m);
  const { subtopologies, globalStores, unknownTaggedFields } = m;
  writeStreamsGroupDescribeResponseTopologyDescriptionSubtopologyList(
    w,
    subtopologies,
    writeCount(w, "subtopologies", subtopologies, COMPACT),
  );
  writeStreamsGroupDescribeResponseTopologyDescriptionGlobalStoreList(
    w,
    globalStores,
    writeCount(w, "globalStores", globalStores, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeStreamsGroupDescribeResponseDescribedGroupList(
  w: Writer,
  list: readonly StreamsGroupDescribeResponseDescribedGroupInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      errorCode = 0,
      errorMessage = null,
      groupId,
      groupState,
      groupEpoch,
      assignmentEpoch,
      topology = null,
      members,
      authorizedOperations = -2147483648,
      topologyDescription = null,
      topologyDescriptionStatus = 0,
      assignorName = null,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    if (raw.Topology !== undefined) checkSpelling(w, m, "topology");
    if (raw.AuthorizedOperations !== undefined || raw.authorized_operations !== undefined) {
      checkSpelling(w, m, "authorizedOperations");
    }
    if (raw.TopologyDescription !== undefined || raw.topology_description !== undefined) {
      checkSpelling(w, m, "topologyDescription");
    }
    if (raw.TopologyDescriptionStatus !== undefined || raw.topology_description_status !== undefined) {
      checkSpelling(w, m, "topologyDescriptionStatus");
    }
    if (raw.AssignorName !== undefined || raw.assignor_name !== undefined) {
      checkSpelling(w, m, "assignorName");
    }
    writeInt16(w, "errorCode", errorCode);
    writeNullableString(w, "errorMessage", errorMessage, COMPACT);
    writeString(w, "groupId", groupId, COMPACT);
    writeString(w, "groupState", groupState, COMPACT);
    let p = w.reserve(8);
    p = putInt32(w, p, "groupEpoch", groupEpoch);
    putInt32(w, p, "assignmentEpoch", assignmentEpoch);
    if (writePresence(w, topology)) {
      writeStreamsGroupDescribeResponseTopology(w, "topology", topology);
    }
    writeStreamsGroupDescribeResponseMemberList(
      w,
      members,
      writeCount(w, "members", members, COMPACT),
    );
    writeInt32(w, "authorizedOperations", authorizedOperations);
    if (version >= 1) {
      if (writePresence(w, topologyDescription)) {
        writeStreamsGroupDescribeResponseTopologyDescription(
          w,
          "topologyDescription",
          topologyDescription,
        );
      }
    }
    else requireDefault(w, "topologyDescription", topologyDescription === null, "1+");
    if (version >= 1) writeInt8(w, "topologyDescriptionStatus", topologyDescriptionStatus);
    else requireDefault(w, "topologyDescriptionStatus", topologyDescriptionStatus === 0, "1+");
    if (version >= 1) writeNullableString(w, "assignorName", assignorName, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupDescribeResponse(
  w: Writer,
  m: StreamsGroupDescribeResponseInit,
  version: number,
): void {
  const { throttleTimeMs = 0, groups, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeStreamsGroupDescribeResponseDescribedGroupList(
    w,
    groups,
    writeCount(w, "groups", groups, COMPACT),
    version,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The StreamsGroupDescribe API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to a group coordinator to get the state, topology, members and tasks
 * of streams groups (KIP-1071). Applications that use the classic protocol are described with
 * DescribeGroups instead. It requires `DESCRIBE` on each group.
 *
 * Returns the state, topology and members of each streams group. GROUP_ID_NOT_FOUND (69) means
 * that the group does not exist or has another type. After NOT_COORDINATOR (16) or
 * COORDINATOR_NOT_AVAILABLE (15), find the coordinator again, and after
 * COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * See {@linkcode StreamsGroupDescribeRequest} and {@linkcode StreamsGroupDescribeResponse} for the fields.
 */
export const StreamsGroupDescribe: Api<
  StreamsGroupDescribeRequestInit,
  StreamsGroupDescribeResponse
> = {
  name: "StreamsGroupDescribe",
  key: 89,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    groupIds: true,
    includeAuthorizedOperations: true,
    includeTopologyDescription: true,
  },
  encodeRequest: encodeStreamsGroupDescribeRequest,
  decodeResponse: decodeStreamsGroupDescribeResponse,
  requestWriter: [encodeStreamsGroupDescribeRequest, 0, 1, writeStreamsGroupDescribeRequest],
  responseReader: [decodeStreamsGroupDescribeResponse, 0, 1, readStreamsGroupDescribeResponse],
};

/** The StreamsGroupDescribe API for servers: decodes requests and encodes responses. */
export const StreamsGroupDescribeServer: ServerApi<
  StreamsGroupDescribeRequest,
  StreamsGroupDescribeResponseInit
> = {
  name: "StreamsGroupDescribe",
  key: 89,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeStreamsGroupDescribeRequest,
  encodeResponse: encodeStreamsGroupDescribeResponse,
  responseWriter: [encodeStreamsGroupDescribeResponse, 0, 1, writeStreamsGroupDescribeResponse],
  requestReader: [decodeStreamsGroupDescribeRequest, 0, 1, readStreamsGroupDescribeRequest],
};

/** Describes StreamsGroupDescribeRequest for `formatJson` and `parseJson`. */
export const streamsGroupDescribeRequestShape: Shape<StreamsGroupDescribeRequest> = {
  name: "StreamsGroupDescribeRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "groupIds",
      type: "string",
      array: true,
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    { name: "includeAuthorizedOperations", type: "bool", versions: [0, 32767] },
    { name: "includeTopologyDescription", type: "bool", versions: [1, 32767] },
  ],
};

const streamsGroupDescribeResponseKeyValueShape: StructShape = {
  fields: [
    { name: "key", type: "string", versions: [0, 32767] },
    { name: "value", type: "string", versions: [0, 32767] },
  ],
};

const streamsGroupDescribeResponseTopicInfoShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "partitions", type: "int32", versions: [0, 32767] },
    { name: "replicationFactor", type: "int16", versions: [0, 32767] },
    {
      name: "topicConfigs",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseKeyValueShape,
    },
  ],
};

const streamsGroupDescribeResponseSubtopologyShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767] },
    {
      name: "sourceTopics",
      type: "string",
      array: true,
      versions: [0, 32767],
      entityType: "topicName",
    },
    {
      name: "repartitionSinkTopics",
      type: "string",
      array: true,
      versions: [0, 32767],
      entityType: "topicName",
    },
    {
      name: "stateChangelogTopics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseTopicInfoShape,
    },
    {
      name: "repartitionSourceTopics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseTopicInfoShape,
    },
  ],
};

const streamsGroupDescribeResponseTopologyShape: StructShape = {
  fields: [
    { name: "epoch", type: "int32", versions: [0, 32767] },
    {
      name: "subtopologies",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupDescribeResponseSubtopologyShape,
    },
  ],
};

const streamsGroupDescribeResponseEndpointShape: StructShape = {
  fields: [
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "uint16", versions: [0, 32767] },
  ],
};

const streamsGroupDescribeResponseTaskOffsetShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767] },
    { name: "partition", type: "int32", versions: [0, 32767] },
    { name: "offset", type: "int64", versions: [0, 32767] },
  ],
};

const streamsGroupDescribeResponseTaskIdsShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const streamsGroupDescribeResponseAssignmentShape: StructShape = {
  fields: [
    {
      name: "activeTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseTaskIdsShape,
    },
    {
      name: "standbyTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseTaskIdsShape,
    },
    {
      name: "warmupTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseTaskIdsShape,
    },
  ],
};

const streamsGroupDescribeResponseMemberShape: StructShape = {
  fields: [
    { name: "memberId", type: "string", versions: [0, 32767] },
    { name: "memberEpoch", type: "int32", versions: [0, 32767] },
    {
      name: "instanceId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "rackId", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
    { name: "clientId", type: "string", versions: [0, 32767] },
    { name: "clientHost", type: "string", versions: [0, 32767] },
    { name: "topologyEpoch", type: "int32", versions: [0, 32767] },
    { name: "processId", type: "string", versions: [0, 32767] },
    {
      name: "userEndpoint",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupDescribeResponseEndpointShape,
    },
    {
      name: "clientTags",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseKeyValueShape,
    },
    {
      name: "taskOffsets",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseTaskOffsetShape,
    },
    {
      name: "taskEndOffsets",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseTaskOffsetShape,
    },
    {
      name: "assignment",
      type: "struct",
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseAssignmentShape,
    },
    {
      name: "targetAssignment",
      type: "struct",
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseAssignmentShape,
    },
    { name: "isClassic", type: "bool", versions: [0, 32767] },
  ],
};

const streamsGroupDescribeResponseTopologyDescriptionNodeShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [1, 32767] },
    { name: "nodeType", type: "int8", versions: [1, 32767] },
    {
      name: "sourceTopics",
      type: "string",
      array: true,
      versions: [1, 32767],
      entityType: "topicName",
    },
    {
      name: "sinkTopic",
      type: "string",
      versions: [1, 32767],
      nullable: [1, 32767],
      default: null,
      entityType: "topicName",
    },
    { name: "stores", type: "string", array: true, versions: [1, 32767] },
    { name: "successors", type: "string", array: true, versions: [1, 32767] },
  ],
};

const streamsGroupDescribeResponseTopologyDescriptionSubtopologyShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [1, 32767] },
    {
      name: "nodes",
      type: "struct",
      array: true,
      versions: [1, 32767],
      struct: streamsGroupDescribeResponseTopologyDescriptionNodeShape,
    },
  ],
};

const streamsGroupDescribeResponseTopologyDescriptionGlobalStoreShape: StructShape = {
  fields: [
    {
      name: "source",
      type: "struct",
      versions: [1, 32767],
      struct: streamsGroupDescribeResponseTopologyDescriptionNodeShape,
    },
    {
      name: "processor",
      type: "struct",
      versions: [1, 32767],
      struct: streamsGroupDescribeResponseTopologyDescriptionNodeShape,
    },
  ],
};

const streamsGroupDescribeResponseTopologyDescriptionShape: StructShape = {
  fields: [
    {
      name: "subtopologies",
      type: "struct",
      array: true,
      versions: [1, 32767],
      struct: streamsGroupDescribeResponseTopologyDescriptionSubtopologyShape,
    },
    {
      name: "globalStores",
      type: "struct",
      array: true,
      versions: [1, 32767],
      struct: streamsGroupDescribeResponseTopologyDescriptionGlobalStoreShape,
    },
  ],
};

const streamsGroupDescribeResponseDescribedGroupShape: StructShape = {
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "groupId", type: "string", versions: [0, 32767], entityType: "groupId" },
    { name: "groupState", type: "string", versions: [0, 32767] },
    { name: "groupEpoch", type: "int32", versions: [0, 32767] },
    { name: "assignmentEpoch", type: "int32", versions: [0, 32767] },
    {
      name: "topology",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupDescribeResponseTopologyShape,
    },
    {
      name: "members",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseMemberShape,
    },
    { name: "authorizedOperations", type: "int32", versions: [0, 32767], default: -2147483648 },
    {
      name: "topologyDescription",
      type: "struct",
      versions: [1, 32767],
      nullable: [1, 32767],
      default: null,
      struct: streamsGroupDescribeResponseTopologyDescriptionShape,
    },
    { name: "topologyDescriptionStatus", type: "int8", versions: [1, 32767] },
    {
      name: "assignorName",
      type: "string",
      versions: [1, 32767],
      nullable: [1, 32767],
      default: null,
      ignorable: true,
    },
  ],
};

/** Describes StreamsGroupDescribeResponse for `formatJson` and `parseJson`. */
export const streamsGroupDescribeResponseShape: Shape<StreamsGroupDescribeResponse> = {
  name: "StreamsGroupDescribeResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    {
      name: "groups",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupDescribeResponseDescribedGroupShape,
    },
  ],
};
