// Generated from schemas/clients/StreamsGroupHeartbeat{Request,Response}.json. Do not edit.

/**
 * The StreamsGroupHeartbeat API (key 88), versions 0-1.
 *
 * Each stream thread of a Kafka Streams application sends this to the group coordinator to join a
 * streams group, stay in it, report its tasks and leave (KIP-1071, `group.protocol=streams`). The
 * member sends its topology when it joins, and the broker creates the internal topics and assigns
 * tasks. Most fields can be omitted while they are unchanged.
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
  type Key,
  type MessageCodec,
  MINUS_ONE,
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
  writeInt64,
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
 * Decodes a StreamsGroupHeartbeatRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupHeartbeatRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupHeartbeatRequest {
  return runDecode(
    "StreamsGroupHeartbeatRequest",
    0,
    1,
    readStreamsGroupHeartbeatRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupHeartbeatRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupHeartbeatRequest(
  message: StreamsGroupHeartbeatRequestInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupHeartbeatRequest",
    0,
    1,
    writeStreamsGroupHeartbeatRequest,
    message,
    version,
  );
}

/** The codec of StreamsGroupHeartbeatRequest, for registries and tracing. */
export const StreamsGroupHeartbeatRequestCodec: MessageCodec<
  StreamsGroupHeartbeatRequest,
  StreamsGroupHeartbeatRequestInit
> = {
  name: "StreamsGroupHeartbeatRequest",
  type: "request",
  module: "clients",
  apiKey: 88,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeStreamsGroupHeartbeatRequest,
  encode: encodeStreamsGroupHeartbeatRequest,
};

/** A struct in StreamsGroupHeartbeatRequest, versions 0-1. */
export interface StreamsGroupHeartbeatRequestKeyValue {
  /**
   * The name of a topic config, such as `cleanup.policy`, or of a client tag, without the
   * `client.tag.` prefix.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json KeyValue.Key
   */
  key: string;
  /**
   * The setting of that topic config or client tag, as text, such as `compact` or `eu-west-1a`.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json KeyValue.Value
   */
  value: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatRequestKeyValue. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatRequestKeyValueInit {
  /**
   * The name of a topic config, such as `cleanup.policy`, or of a client tag, without the
   * `client.tag.` prefix.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestKeyValue.key}.
   */
  key: string;
  /**
   * The setting of that topic config or client tag, as text, such as `compact` or `eu-west-1a`.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestKeyValue.value}.
   */
  value: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupHeartbeatRequest, versions 0-1. */
export interface StreamsGroupHeartbeatRequestTopicInfo {
  /**
   * The full name of the internal topic, which normally starts with the `application.id` and ends
   * with `-changelog` or `-repartition`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from StreamsGroupHeartbeatRequest.json TopicInfo.Name
   */
  name: string;
  /**
   * The partition count that a repartition topic must have, or 0 to let the coordinator derive it.
   * For a changelog topic, anything but 0 fails with STREAMS_INVALID_TOPOLOGY (130).
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json TopicInfo.Partitions
   */
  partitions: number;
  /**
   * The number of replicas with which the broker creates the topic if it is missing. With 0 or -1,
   * `default.replication.factor` applies.
   *
   * Type int16, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json TopicInfo.ReplicationFactor
   */
  replicationFactor: number;
  /**
   * The topic configs, such as `cleanup.policy`, with which the broker creates the topic if it is
   * missing. They are not applied to a topic that exists.
   *
   * Type []KeyValue, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json TopicInfo.TopicConfigs
   */
  topicConfigs: readonly StreamsGroupHeartbeatRequestKeyValue[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatRequestTopicInfo. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatRequestTopicInfoInit {
  /**
   * The full name of the internal topic, which normally starts with the `application.id` and ends
   * with `-changelog` or `-repartition`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode StreamsGroupHeartbeatRequestTopicInfo.name}.
   */
  name: string;
  /**
   * The partition count that a repartition topic must have, or 0 to let the coordinator derive it.
   * For a changelog topic, anything but 0 fails with STREAMS_INVALID_TOPOLOGY (130).
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestTopicInfo.partitions}.
   */
  partitions: number;
  /**
   * The number of replicas with which the broker creates the topic if it is missing. With 0 or -1,
   * `default.replication.factor` applies.
   *
   * Type int16, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestTopicInfo.replicationFactor}.
   */
  replicationFactor: number;
  /**
   * The topic configs, such as `cleanup.policy`, with which the broker creates the topic if it is
   * missing. They are not applied to a topic that exists.
   *
   * Type []KeyValue, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestTopicInfo.topicConfigs}.
   */
  topicConfigs: readonly StreamsGroupHeartbeatRequestKeyValueInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupHeartbeatRequest, versions 0-1. */
export interface StreamsGroupHeartbeatRequestCopartitionGroup {
  /**
   * The input topics in this set, as positions, counted from 0, in the subtopology's
   * `sourceTopics`.
   *
   * Type []int16, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json CopartitionGroup.SourceTopics
   */
  sourceTopics: readonly number[];
  /**
   * The patterns whose topics are in this set, as positions, counted from 0, in the subtopology's
   * `sourceTopicRegex`.
   *
   * Type []int16, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json CopartitionGroup.SourceTopicRegex
   */
  sourceTopicRegex: readonly number[];
  /**
   * The repartition topics in this set, as positions, counted from 0, in the subtopology's
   * `repartitionSourceTopics`.
   *
   * Type []int16, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json CopartitionGroup.RepartitionSourceTopics
   */
  repartitionSourceTopics: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatRequestCopartitionGroup. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatRequestCopartitionGroupInit {
  /**
   * The input topics in this set, as positions, counted from 0, in the subtopology's
   * `sourceTopics`.
   *
   * Type []int16, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestCopartitionGroup.sourceTopics}. Default: empty.
   */
  sourceTopics?: readonly number[] | undefined;
  /**
   * The patterns whose topics are in this set, as positions, counted from 0, in the subtopology's
   * `sourceTopicRegex`.
   *
   * Type []int16, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestCopartitionGroup.sourceTopicRegex}. Default: empty.
   */
  sourceTopicRegex?: readonly number[] | undefined;
  /**
   * The repartition topics in this set, as positions, counted from 0, in the subtopology's
   * `repartitionSourceTopics`.
   *
   * Type []int16, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestCopartitionGroup.repartitionSourceTopics}. Default: empty.
   */
  repartitionSourceTopics?: readonly number[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupHeartbeatRequest, versions 0-1. */
export interface StreamsGroupHeartbeatRequestSubtopology {
  /**
   * Identifies the subtopology within the topology. Kafka Streams uses its number as a string, such
   * as `0`, which is also the first part of a task ID.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Subtopology.SubtopologyId
   */
  subtopologyId: string;
  /**
   * The input topics that the subtopology reads, apart from repartition topics. The broker does not
   * create them, and reports the status MISSING_SOURCE_TOPICS until they exist.
   *
   * Type []string, versions 0+, entity type topicName.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Subtopology.SourceTopics
   */
  sourceTopics: readonly string[];
  /**
   * Patterns that select further input topics by name. As of Kafka 4.4, the coordinator rejects a
   * list that is not empty with INVALID_REQUEST (42).
   *
   * Type []string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Subtopology.SourceTopicRegex
   */
  sourceTopicRegex: readonly string[];
  /**
   * The topics that back the subtopology's state stores. The broker creates missing ones with one
   * partition per task, so their `partitions` must be 0.
   *
   * Type []TopicInfo, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Subtopology.StateChangelogTopics
   */
  stateChangelogTopics: readonly StreamsGroupHeartbeatRequestTopicInfo[];
  /**
   * The repartition topics that this subtopology writes to, each of which another subtopology
   * reads. Ordinary output topics are not included.
   *
   * Type []string, versions 0+, entity type topicName.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Subtopology.RepartitionSinkTopics
   */
  repartitionSinkTopics: readonly string[];
  /**
   * The repartition topics that this subtopology reads, with the settings that the broker uses to
   * create them if they are missing.
   *
   * Type []TopicInfo, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Subtopology.RepartitionSourceTopics
   */
  repartitionSourceTopics: readonly StreamsGroupHeartbeatRequestTopicInfo[];
  /**
   * Sets of input topics that need equal partition counts, such as the two sides of a join. If the
   * counts differ, the coordinator reports the status INCORRECTLY_PARTITIONED_TOPICS.
   *
   * Type []CopartitionGroup, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Subtopology.CopartitionGroups
   */
  copartitionGroups: readonly StreamsGroupHeartbeatRequestCopartitionGroup[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatRequestSubtopology. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatRequestSubtopologyInit {
  /**
   * Identifies the subtopology within the topology. Kafka Streams uses its number as a string, such
   * as `0`, which is also the first part of a task ID.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestSubtopology.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * The input topics that the subtopology reads, apart from repartition topics. The broker does not
   * create them, and reports the status MISSING_SOURCE_TOPICS until they exist.
   *
   * Type []string, versions 0+, entity type topicName.
   * See {@linkcode StreamsGroupHeartbeatRequestSubtopology.sourceTopics}. Default: empty.
   */
  sourceTopics?: readonly string[] | undefined;
  /**
   * Patterns that select further input topics by name. As of Kafka 4.4, the coordinator rejects a
   * list that is not empty with INVALID_REQUEST (42).
   *
   * Type []string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestSubtopology.sourceTopicRegex}. Default: empty.
   */
  sourceTopicRegex?: readonly string[] | undefined;
  /**
   * The topics that back the subtopology's state stores. The broker creates missing ones with one
   * partition per task, so their `partitions` must be 0.
   *
   * Type []TopicInfo, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestSubtopology.stateChangelogTopics}. Default: empty.
   */
  stateChangelogTopics?: readonly StreamsGroupHeartbeatRequestTopicInfoInit[] | undefined;
  /**
   * The repartition topics that this subtopology writes to, each of which another subtopology
   * reads. Ordinary output topics are not included.
   *
   * Type []string, versions 0+, entity type topicName.
   * See {@linkcode StreamsGroupHeartbeatRequestSubtopology.repartitionSinkTopics}. Default: empty.
   */
  repartitionSinkTopics?: readonly string[] | undefined;
  /**
   * The repartition topics that this subtopology reads, with the settings that the broker uses to
   * create them if they are missing.
   *
   * Type []TopicInfo, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestSubtopology.repartitionSourceTopics}. Default: empty.
   */
  repartitionSourceTopics?: readonly StreamsGroupHeartbeatRequestTopicInfoInit[] | undefined;
  /**
   * Sets of input topics that need equal partition counts, such as the two sides of a join. If the
   * counts differ, the coordinator reports the status INCORRECTLY_PARTITIONED_TOPICS.
   *
   * Type []CopartitionGroup, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestSubtopology.copartitionGroups}. Default: empty.
   */
  copartitionGroups?: readonly StreamsGroupHeartbeatRequestCopartitionGroupInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupHeartbeatRequest, versions 0-1. */
export interface StreamsGroupHeartbeatRequestTopology {
  /**
   * The version of the application's topology. A member with a lower epoch than the group's
   * receives the status STALE_TOPOLOGY. Otherwise its topology must equal the group's, because
   * Kafka does not support updates yet.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Topology.Epoch
   */
  epoch: number;
  /**
   * The parts of the topology that are connected to each other only through topics. Each is run as
   * one task per input partition.
   *
   * Type []Subtopology, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Topology.Subtopologies
   */
  subtopologies: readonly StreamsGroupHeartbeatRequestSubtopology[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatRequestTopology. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatRequestTopologyInit {
  /**
   * The version of the application's topology. A member with a lower epoch than the group's
   * receives the status STALE_TOPOLOGY. Otherwise its topology must equal the group's, because
   * Kafka does not support updates yet.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestTopology.epoch}.
   */
  epoch: number;
  /**
   * The parts of the topology that are connected to each other only through topics. Each is run as
   * one task per input partition.
   *
   * Type []Subtopology, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestTopology.subtopologies}.
   */
  subtopologies: readonly StreamsGroupHeartbeatRequestSubtopologyInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupHeartbeatRequest, versions 0-1. */
export interface StreamsGroupHeartbeatRequestTaskIds {
  /**
   * The `subtopologyId` of the subtopology that these tasks run.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json TaskIds.SubtopologyId
   */
  subtopologyId: string;
  /**
   * One partition number for each task. A task processes that partition of each input topic of the
   * subtopology, so subtopology `0` and partition 3 make task `0_3`.
   *
   * Type []int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json TaskIds.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatRequestTaskIds. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatRequestTaskIdsInit {
  /**
   * The `subtopologyId` of the subtopology that these tasks run.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestTaskIds.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * One partition number for each task. A task processes that partition of each input topic of the
   * subtopology, so subtopology `0` and partition 3 make task `0_3`.
   *
   * Type []int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestTaskIds.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupHeartbeatRequest, versions 0-1. */
export interface StreamsGroupHeartbeatRequestEndpoint {
  /**
   * The host part of the instance's `application.server` config. Kafka passes it on and never
   * connects to it.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Endpoint.Host
   */
  host: string;
  /**
   * The port part of the instance's `application.server` config, on which the application serves
   * interactive queries.
   *
   * Type uint16, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Endpoint.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatRequestEndpoint. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatRequestEndpointInit {
  /**
   * The host part of the instance's `application.server` config. Kafka passes it on and never
   * connects to it.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestEndpoint.host}.
   */
  host: string;
  /**
   * The port part of the instance's `application.server` config, on which the application serves
   * interactive queries.
   *
   * Type uint16, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestEndpoint.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupHeartbeatRequest, versions 0-1. */
export interface StreamsGroupHeartbeatRequestTaskOffset {
  /**
   * The `subtopologyId` of the subtopology that the task runs. With `partition`, it identifies the
   * task.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json TaskOffset.SubtopologyId
   */
  subtopologyId: string;
  /**
   * The number of the input partition that the task processes, which is the second part of its task
   * ID.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json TaskOffset.Partition
   */
  partition: number;
  /**
   * A sum over all changelog partitions of the task: of the positions of its local state in
   * `taskOffsets`, and of the end offsets in `taskEndOffsets`.
   *
   * Type int64, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json TaskOffset.Offset
   */
  offset: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatRequestTaskOffset. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatRequestTaskOffsetInit {
  /**
   * The `subtopologyId` of the subtopology that the task runs. With `partition`, it identifies the
   * task.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestTaskOffset.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * The number of the input partition that the task processes, which is the second part of its task
   * ID.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestTaskOffset.partition}.
   */
  partition: number;
  /**
   * A sum over all changelog partitions of the task: of the positions of its local state in
   * `taskOffsets`, and of the end offsets in `taskEndOffsets`.
   *
   * Type int64, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequestTaskOffset.offset}.
   */
  offset: bigint;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Each stream thread of a Kafka Streams application sends this to the group coordinator to join a
 * streams group, stay in it, report its tasks and leave (KIP-1071, `group.protocol=streams`). The
 * member sends its topology when it joins, and the broker creates the internal topics and assigns
 * tasks. Most fields can be omitted while they are unchanged.
 *
 * A request with API key 88. Versions: 0-1. Flexible versions: 0+.
 */
export interface StreamsGroupHeartbeatRequest {
  /**
   * The name of the streams group, which is the application's `application.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   *
   * @generated from StreamsGroupHeartbeatRequest.json GroupId
   */
  groupId: string;
  /**
   * An ID that the member generates, normally a UUID, and keeps when it rejoins. It must not be
   * empty.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json MemberId
   */
  memberId: string;
  /**
   * The epoch from the last response, or a `MemberEpoch` constant: `JOIN_GROUP` (0), `LEAVE_GROUP`
   * (-1), or `LEAVE_GROUP_STATIC` (-2) for a static member that will return.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * The `endpointInformationEpoch` of the last response. If it differs from the group's, the
   * coordinator returns `partitionsByUserEndpoint`.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatRequest.json EndpointInformationEpoch
   */
  endpointInformationEpoch: number;
  /**
   * Identifies a static member across restarts, based on `group.instance.id`, and is null for a
   * dynamic member. Before Kafka 4.4, any value other than null fails with INVALID_REQUEST (42).
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatRequest.json InstanceId
   */
  instanceId: string | null;
  /**
   * The rack in which the member runs, which is made available to the assignor. Null means that
   * there is none or keeps the last value. An empty string is rejected.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatRequest.json RackId
   */
  rackId: string | null;
  /**
   * How long the coordinator waits for the member to revoke tasks before it removes the member, in
   * milliseconds, from `max.poll.interval.ms`. It is required when joining. Afterwards, -1 keeps
   * the last value.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from StreamsGroupHeartbeatRequest.json RebalanceTimeoutMs
   */
  rebalanceTimeoutMs: number;
  /**
   * The topics that the application reads and needs, from which the coordinator derives the tasks.
   * It is required when joining, and must be null in other heartbeats. The first member's topology
   * becomes the group's.
   *
   * Type Topology, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatRequest.json Topology
   */
  topology: StreamsGroupHeartbeatRequestTopology | null;
  /**
   * The tasks whose input the member processes now. The three task lists must be empty when
   * joining. Afterwards, either send all three, or set all three to null if they are unchanged.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatRequest.json ActiveTasks
   */
  activeTasks: readonly StreamsGroupHeartbeatRequestTaskIds[] | null;
  /**
   * The tasks for which the member keeps a copy of the state, for failover, without processing
   * input. It must be null exactly when `activeTasks` is null.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatRequest.json StandbyTasks
   */
  standbyTasks: readonly StreamsGroupHeartbeatRequestTaskIds[] | null;
  /**
   * The tasks whose state the member is restoring in order to take them over. It must be null
   * exactly when `activeTasks` is null. Before Kafka 4.4, the coordinator rejects a list that is
   * not empty.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatRequest.json WarmupTasks
   */
  warmupTasks: readonly StreamsGroupHeartbeatRequestTaskIds[] | null;
  /**
   * The UUID of the application instance, which its stream threads share. The assignor uses it to
   * keep copies of a task on different instances. Null keeps the last value.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatRequest.json ProcessId
   */
  processId: string | null;
  /**
   * The instance's `application.server` config, at which other instances can reach it for
   * interactive queries. It is null if it is not set, and can be null after joining if it is
   * unchanged.
   *
   * Type Endpoint, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatRequest.json UserEndpoint
   */
  userEndpoint: StreamsGroupHeartbeatRequestEndpoint | null;
  /**
   * The instance's `client.tag.` configs, such as its zone. They are available to the assignor, but
   * Kafka's `sticky` assignor ignores them. Null keeps the last tags.
   *
   * Type []KeyValue, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatRequest.json ClientTags
   */
  clientTags: readonly StreamsGroupHeartbeatRequestKeyValue[] | null;
  /**
   * How far the member's local state has caught up with the changelogs, for each task, so that the
   * assignor can estimate lag. Null keeps the last values. Before Kafka 4.4, it must be null.
   *
   * Type []TaskOffset, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatRequest.json TaskOffsets
   */
  taskOffsets: readonly StreamsGroupHeartbeatRequestTaskOffset[] | null;
  /**
   * Where the changelogs end, for each task. The difference from `taskOffsets` is the task's lag.
   * Null keeps the last values. Before Kafka 4.4, it must be null.
   *
   * Type []TaskOffset, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatRequest.json TaskEndOffsets
   */
  taskEndOffsets: readonly StreamsGroupHeartbeatRequestTaskOffset[] | null;
  /**
   * Set this to true to stop the whole application, as after a fatal error. The coordinator then
   * returns the status SHUTDOWN_APPLICATION to every member.
   *
   * Type bool, versions 0+, default false.
   *
   * @generated from StreamsGroupHeartbeatRequest.json ShutdownApplication
   */
  shutdownApplication: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Each stream thread of a Kafka Streams application sends this to the group coordinator to join a
 * streams group, stay in it, report its tasks and leave (KIP-1071, `group.protocol=streams`). The
 * member sends its topology when it joins, and the broker creates the internal topics and assigns
 * tasks. Most fields can be omitted while they are unchanged.
 *
 * The input for encoding StreamsGroupHeartbeatRequest. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatRequestInit {
  /**
   * The name of the streams group, which is the application's `application.id` config.
   *
   * Type string, versions 0+, entity type groupId.
   * See {@linkcode StreamsGroupHeartbeatRequest.groupId}.
   */
  groupId: string;
  /**
   * An ID that the member generates, normally a UUID, and keeps when it rejoins. It must not be
   * empty.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequest.memberId}.
   */
  memberId: string;
  /**
   * The epoch from the last response, or a `MemberEpoch` constant: `JOIN_GROUP` (0), `LEAVE_GROUP`
   * (-1), or `LEAVE_GROUP_STATIC` (-2) for a static member that will return.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequest.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * The `endpointInformationEpoch` of the last response. If it differs from the group's, the
   * coordinator returns `partitionsByUserEndpoint`.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatRequest.endpointInformationEpoch}.
   */
  endpointInformationEpoch: number;
  /**
   * Identifies a static member across restarts, based on `group.instance.id`, and is null for a
   * dynamic member. Before Kafka 4.4, any value other than null fails with INVALID_REQUEST (42).
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatRequest.instanceId}.
   */
  instanceId?: string | null | undefined;
  /**
   * The rack in which the member runs, which is made available to the assignor. Null means that
   * there is none or keeps the last value. An empty string is rejected.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatRequest.rackId}.
   */
  rackId?: string | null | undefined;
  /**
   * How long the coordinator waits for the member to revoke tasks before it removes the member, in
   * milliseconds, from `max.poll.interval.ms`. It is required when joining. Afterwards, -1 keeps
   * the last value.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode StreamsGroupHeartbeatRequest.rebalanceTimeoutMs}.
   */
  rebalanceTimeoutMs?: number | undefined;
  /**
   * The topics that the application reads and needs, from which the coordinator derives the tasks.
   * It is required when joining, and must be null in other heartbeats. The first member's topology
   * becomes the group's.
   *
   * Type Topology, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatRequest.topology}.
   */
  topology?: StreamsGroupHeartbeatRequestTopologyInit | null | undefined;
  /**
   * The tasks whose input the member processes now. The three task lists must be empty when
   * joining. Afterwards, either send all three, or set all three to null if they are unchanged.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatRequest.activeTasks}.
   */
  activeTasks?: readonly StreamsGroupHeartbeatRequestTaskIdsInit[] | null | undefined;
  /**
   * The tasks for which the member keeps a copy of the state, for failover, without processing
   * input. It must be null exactly when `activeTasks` is null.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatRequest.standbyTasks}.
   */
  standbyTasks?: readonly StreamsGroupHeartbeatRequestTaskIdsInit[] | null | undefined;
  /**
   * The tasks whose state the member is restoring in order to take them over. It must be null
   * exactly when `activeTasks` is null. Before Kafka 4.4, the coordinator rejects a list that is
   * not empty.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatRequest.warmupTasks}.
   */
  warmupTasks?: readonly StreamsGroupHeartbeatRequestTaskIdsInit[] | null | undefined;
  /**
   * The UUID of the application instance, which its stream threads share. The assignor uses it to
   * keep copies of a task on different instances. Null keeps the last value.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatRequest.processId}.
   */
  processId?: string | null | undefined;
  /**
   * The instance's `application.server` config, at which other instances can reach it for
   * interactive queries. It is null if it is not set, and can be null after joining if it is
   * unchanged.
   *
   * Type Endpoint, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatRequest.userEndpoint}.
   */
  userEndpoint?: StreamsGroupHeartbeatRequestEndpointInit | null | undefined;
  /**
   * The instance's `client.tag.` configs, such as its zone. They are available to the assignor, but
   * Kafka's `sticky` assignor ignores them. Null keeps the last tags.
   *
   * Type []KeyValue, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatRequest.clientTags}.
   */
  clientTags?: readonly StreamsGroupHeartbeatRequestKeyValueInit[] | null | undefined;
  /**
   * How far the member's local state has caught up with the changelogs, for each task, so that the
   * assignor can estimate lag. Null keeps the last values. Before Kafka 4.4, it must be null.
   *
   * Type []TaskOffset, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatRequest.taskOffsets}.
   */
  taskOffsets?: readonly StreamsGroupHeartbeatRequestTaskOffsetInit[] | null | undefined;
  /**
   * Where the changelogs end, for each task. The difference from `taskOffsets` is the task's lag.
   * Null keeps the last values. Before Kafka 4.4, it must be null.
   *
   * Type []TaskOffset, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatRequest.taskEndOffsets}.
   */
  taskEndOffsets?: readonly StreamsGroupHeartbeatRequestTaskOffsetInit[] | null | undefined;
  /**
   * Set this to true to stop the whole application, as after a fatal error. The coordinator then
   * returns the status SHUTDOWN_APPLICATION to every member.
   *
   * Type bool, versions 0+, default false.
   * See {@linkcode StreamsGroupHeartbeatRequest.shutdownApplication}.
   */
  shutdownApplication?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupHeartbeatRequestKeyValueList(
  r: Reader,
  n: number,
): readonly StreamsGroupHeartbeatRequestKeyValue[] {
  const list = allocateList<StreamsGroupHeartbeatRequestKeyValue>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupHeartbeatRequestKeyValue = {
      key: readString(r, "key", COMPACT, decodeCachedText),
      value: readString(r, "value", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupHeartbeatRequestTopicInfoList(
  r: Reader,
  n: number,
): readonly StreamsGroupHeartbeatRequestTopicInfo[] {
  const list = allocateList<StreamsGroupHeartbeatRequestTopicInfo>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupHeartbeatRequestTopicInfo = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      partitions: readInt32(r, "partitions"),
      replicationFactor: readInt16(r, "replicationFactor"),
      topicConfigs: readStreamsGroupHeartbeatRequestKeyValueList(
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

function readStreamsGroupHeartbeatRequestCopartitionGroupList(
  r: Reader,
  n: number,
): readonly StreamsGroupHeartbeatRequestCopartitionGroup[] {
  const list = allocateList<StreamsGroupHeartbeatRequestCopartitionGroup>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupHeartbeatRequestCopartitionGroup = {
      sourceTopics: readList(r, readCount(r, "sourceTopics", COMPACT, 2), readInt16),
      sourceTopicRegex: readList(r, readCount(r, "sourceTopicRegex", COMPACT, 2), readInt16),
      repartitionSourceTopics: readList(
        r,
        readCount(r, "repartitionSourceTopics", COMPACT, 2),
        readInt16,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupHeartbeatRequestSubtopologyList(
  r: Reader,
  n: number,
): readonly StreamsGroupHeartbeatRequestSubtopology[] {
  const list = allocateList<StreamsGroupHeartbeatRequestSubtopology>(r, n, 88);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupHeartbeatRequestSubtopology = {
      subtopologyId: readString(r, "subtopologyId", COMPACT, decodeCachedText),
      sourceTopics: readList(
        r,
        readCount(r, "sourceTopics", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      sourceTopicRegex: readList(
        r,
        readCount(r, "sourceTopicRegex", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT),
      ),
      stateChangelogTopics: readStreamsGroupHeartbeatRequestTopicInfoList(
        r,
        readCount(r, "stateChangelogTopics", COMPACT, 9),
      ),
      repartitionSinkTopics: readList(
        r,
        readCount(r, "repartitionSinkTopics", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
      repartitionSourceTopics: readStreamsGroupHeartbeatRequestTopicInfoList(
        r,
        readCount(r, "repartitionSourceTopics", COMPACT, 9),
      ),
      copartitionGroups: readStreamsGroupHeartbeatRequestCopartitionGroupList(
        r,
        readCount(r, "copartitionGroups", COMPACT, 4),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupHeartbeatRequestTopology(
  r: Reader,
  key: Key,
): StreamsGroupHeartbeatRequestTopology {
  r.down(key);
  const m: StreamsGroupHeartbeatRequestTopology = {
    epoch: readInt32(r, "epoch"),
    subtopologies: readStreamsGroupHeartbeatRequestSubtopologyList(
      r,
      readCount(r, "subtopologies", COMPACT, 8),
    ),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readStreamsGroupHeartbeatRequestTaskIdsList(
  r: Reader,
  n: number,
): readonly StreamsGroupHeartbeatRequestTaskIds[] {
  const list = allocateList<StreamsGroupHeartbeatRequestTaskIds>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupHeartbeatRequestTaskIds = {
      subtopologyId: readString(r, "subtopologyId", COMPACT, decodeCachedText),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupHeartbeatRequestEndpoint(
  r: Reader,
  key: Key,
): StreamsGroupHeartbeatRequestEndpoint {
  r.down(key);
  const m: StreamsGroupHeartbeatRequestEndpoint = {
    host: readString(r, "host", COMPACT, decodeCachedText),
    port: readUint16(r, "port"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readStreamsGroupHeartbeatRequestTaskOffsetList(
  r: Reader,
  n: number,
): readonly StreamsGroupHeartbeatRequestTaskOffset[] {
  const list = allocateList<StreamsGroupHeartbeatRequestTaskOffset>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupHeartbeatRequestTaskOffset = {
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

function readStreamsGroupHeartbeatRequest(r: Reader): StreamsGroupHeartbeatRequest {
  const m: StreamsGroupHeartbeatRequest = {
    groupId: readString(r, "groupId", COMPACT, decodeCachedText),
    memberId: readString(r, "memberId", COMPACT),
    memberEpoch: readInt32(r, "memberEpoch"),
    endpointInformationEpoch: readInt32(r, "endpointInformationEpoch"),
    instanceId: readNullableString(r, "instanceId", COMPACT),
    rackId: readNullableString(r, "rackId", COMPACT, decodeCachedText),
    rebalanceTimeoutMs: readInt32(r, "rebalanceTimeoutMs"),
    topology: readPresence(r, "topology") ? readStreamsGroupHeartbeatRequestTopology(r, "topology")
      : null,
    activeTasks: readStreamsGroupHeartbeatRequestTaskIdsList(
      r,
      readNullableCount(r, "activeTasks", COMPACT, 3),
    ),
    standbyTasks: readStreamsGroupHeartbeatRequestTaskIdsList(
      r,
      readNullableCount(r, "standbyTasks", COMPACT, 3),
    ),
    warmupTasks: readStreamsGroupHeartbeatRequestTaskIdsList(
      r,
      readNullableCount(r, "warmupTasks", COMPACT, 3),
    ),
    processId: readNullableString(r, "processId", COMPACT),
    userEndpoint: readPresence(
      r,
      "userEndpoint",
    ) ? readStreamsGroupHeartbeatRequestEndpoint(r, "userEndpoint")
      : null,
    clientTags: readStreamsGroupHeartbeatRequestKeyValueList(
      r,
      readNullableCount(r, "clientTags", COMPACT, 3),
    ),
    taskOffsets: readStreamsGroupHeartbeatRequestTaskOffsetList(
      r,
      readNullableCount(r, "taskOffsets", COMPACT, 14),
    ),
    taskEndOffsets: readStreamsGroupHeartbeatRequestTaskOffsetList(
      r,
      readNullableCount(r, "taskEndOffsets", COMPACT, 14),
    ),
    shutdownApplication: readBool(r, "shutdownApplication"),
  };
  readTags(r, m);
  return m;
}

function writeStreamsGroupHeartbeatRequestKeyValueList(
  w: Writer,
  list: readonly StreamsGroupHeartbeatRequestKeyValueInit[] | null,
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

function writeStreamsGroupHeartbeatRequestTopicInfoList(
  w: Writer,
  list: readonly StreamsGroupHeartbeatRequestTopicInfoInit[] | null,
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
    writeStreamsGroupHeartbeatRequestKeyValueList(
      w,
      topicConfigs,
      writeCount(w, "topicConfigs", topicConfigs, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupHeartbeatRequestCopartitionGroupList(
  w: Writer,
  list: readonly StreamsGroupHeartbeatRequestCopartitionGroupInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterStruct(i, m);
    const {
      sourceTopics = EMPTY,
      sourceTopicRegex = EMPTY,
      repartitionSourceTopics = EMPTY,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.SourceTopics !== undefined || raw.source_topics !== undefined) {
      checkSpelling(w, m, "sourceTopics");
    }
    if (raw.SourceTopicRegex !== undefined || raw.source_topic_regex !== undefined) {
      checkSpelling(w, m, "sourceTopicRegex");
    }
    if (raw.RepartitionSourceTopics !== undefined || raw.repartition_source_topics !== undefined) {
      checkSpelling(w, m, "repartitionSourceTopics");
    }
    writeList(w, sourceTopics, writeCount(w, "sourceTopics", sourceTopics, COMPACT), writeInt16);
    writeList(
      w,
      sourceTopicRegex,
      writeCount(w, "sourceTopicRegex", sourceTopicRegex, COMPACT),
      writeInt16,
    );
    writeList(
      w,
      repartitionSourceTopics,
      writeCount(w, "repartitionSourceTopics", repartitionSourceTopics, COMPACT),
      writeInt16,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupHeartbeatRequestSubtopologyList(
  w: Writer,
  list: readonly StreamsGroupHeartbeatRequestSubtopologyInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      subtopologyId,
      sourceTopics = EMPTY,
      sourceTopicRegex = EMPTY,
      stateChangelogTopics = EMPTY,
      repartitionSinkTopics = EMPTY,
      repartitionSourceTopics = EMPTY,
      copartitionGroups = EMPTY,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.SourceTopics !== undefined || raw.source_topics !== undefined) {
      checkSpelling(w, m, "sourceTopics");
    }
    if (raw.SourceTopicRegex !== undefined || raw.source_topic_regex !== undefined) {
      checkSpelling(w, m, "sourceTopicRegex");
    }
    if (raw.StateChangelogTopics !== undefined || raw.state_changelog_topics !== undefined) {
      checkSpelling(w, m, "stateChangelogTopics");
    }
    if (raw.RepartitionSinkTopics !== undefined || raw.repartition_sink_topics !== undefined) {
      checkSpelling(w, m, "repartitionSinkTopics");
    }
    if (raw.RepartitionSourceTopics !== undefined || raw.repartition_source_topics !== undefined) {
      checkSpelling(w, m, "repartitionSourceTopics");
    }
    if (raw.CopartitionGroups !== undefined || raw.copartition_groups !== undefined) {
      checkSpelling(w, m, "copartitionGroups");
    }
    writeString(w, "subtopologyId", subtopologyId, COMPACT);
    writeList(
      w,
      sourceTopics,
      writeCount(w, "sourceTopics", sourceTopics, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeList(
      w,
      sourceTopicRegex,
      writeCount(w, "sourceTopicRegex", sourceTopicRegex, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeStreamsGroupHeartbeatRequestTopicInfoList(
      w,
      stateChangelogTopics,
      writeCount(w, "stateChangelogTopics", stateChangelogTopics, COMPACT),
    );
    writeList(
      w,
      repartitionSinkTopics,
      writeCount(w, "repartitionSinkTopics", repartitionSinkTopics, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeStreamsGroupHeartbeatRequestTopicInfoList(
      w,
      repartitionSourceTopics,
      writeCount(w, "repartitionSourceTopics", repartitionSourceTopics, COMPACT),
    );
    writeStreamsGroupHeartbeatRequestCopartitionGroupList(
      w,
      copartitionGroups,
      writeCount(w, "copartitionGroups", copartitionGroups, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupHeartbeatRequestTopology(
  w: Writer,
  key: Key,
  m: StreamsGroupHeartbeatRequestTopologyInit,
): void {
  w.enterStruct(key, m);
  const { epoch, subtopologies, unknownTaggedFields } = m;
  writeInt32(w, "epoch", epoch);
  writeStreamsGroupHeartbeatRequestSubtopologyList(
    w,
    subtopologies,
    writeCount(w, "subtopologies", subtopologies, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeStreamsGroupHeartbeatRequestTaskIdsList(
  w: Writer,
  list: readonly StreamsGroupHeartbeatRequestTaskIdsInit[] | null,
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

function writeStreamsGroupHeartbeatRequestEndpoint(
  w: Writer,
  key: Key,
  m: StreamsGroupHeartbeatRequestEndpointInit,
): void {
  w.enterStruct(key, m);
  const { host, port, unknownTaggedFields } = m;
  writeString(w, "host", host, COMPACT);
  writeUint16(w, "port", port);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeStreamsGroupHeartbeatRequestTaskOffsetList(
  w: Writer,
  list: readonly StreamsGroupHeartbeatRequestTaskOffsetInit[] | null,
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

function writeStreamsGroupHeartbeatRequest(w: Writer, m: StreamsGroupHeartbeatRequestInit): void {
  const {
    groupId,
    memberId,
    memberEpoch,
    endpointInformationEpoch,
    instanceId = null,
    rackId = null,
    rebalanceTimeoutMs = -1,
    topology = null,
    activeTasks = null,
    standbyTasks = null,
    warmupTasks = null,
    processId = null,
    userEndpoint = null,
    clientTags = null,
    taskOffsets = null,
    taskEndOffsets = null,
    shutdownApplication = false,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.InstanceId !== undefined || raw.instance_id !== undefined) {
    checkSpelling(w, m, "instanceId");
  }
  if (raw.RackId !== undefined || raw.rack_id !== undefined) checkSpelling(w, m, "rackId");
  if (raw.RebalanceTimeoutMs !== undefined || raw.rebalance_timeout_ms !== undefined) {
    checkSpelling(w, m, "rebalanceTimeoutMs");
  }
  if (raw.Topology !== undefined) checkSpelling(w, m, "topology");
  if (raw.ActiveTasks !== undefined || raw.active_tasks !== undefined) {
    checkSpelling(w, m, "activeTasks");
  }
  if (raw.StandbyTasks !== undefined || raw.standby_tasks !== undefined) {
    checkSpelling(w, m, "standbyTasks");
  }
  if (raw.WarmupTasks !== undefined || raw.warmup_tasks !== undefined) {
    checkSpelling(w, m, "warmupTasks");
  }
  if (raw.ProcessId !== undefined || raw.process_id !== undefined) checkSpelling(w, m, "processId");
  if (raw.UserEndpoint !== undefined || raw.user_endpoint !== undefined) {
    checkSpelling(w, m, "userEndpoint");
  }
  if (raw.ClientTags !== undefined || raw.client_tags !== undefined) {
    checkSpelling(w, m, "clientTags");
  }
  if (raw.TaskOffsets !== undefined || raw.task_offsets !== undefined) {
    checkSpelling(w, m, "taskOffsets");
  }
  if (raw.TaskEndOffsets !== undefined || raw.task_end_offsets !== undefined) {
    checkSpelling(w, m, "taskEndOffsets");
  }
  if (raw.ShutdownApplication !== undefined || raw.shutdown_application !== undefined) {
    checkSpelling(w, m, "shutdownApplication");
  }
  writeString(w, "groupId", groupId, COMPACT);
  writeString(w, "memberId", memberId, COMPACT);
  let p = w.reserve(8);
  p = putInt32(w, p, "memberEpoch", memberEpoch);
  putInt32(w, p, "endpointInformationEpoch", endpointInformationEpoch);
  writeNullableString(w, "instanceId", instanceId, COMPACT);
  writeNullableString(w, "rackId", rackId, COMPACT);
  writeInt32(w, "rebalanceTimeoutMs", rebalanceTimeoutMs);
  if (writePresence(w, topology)) {
    writeStreamsGroupHeartbeatRequestTopology(w, "topology", topology);
  }
  writeStreamsGroupHeartbeatRequestTaskIdsList(
    w,
    activeTasks,
    writeNullableCount(w, "activeTasks", activeTasks, COMPACT),
  );
  writeStreamsGroupHeartbeatRequestTaskIdsList(
    w,
    standbyTasks,
    writeNullableCount(w, "standbyTasks", standbyTasks, COMPACT),
  );
  writeStreamsGroupHeartbeatRequestTaskIdsList(
    w,
    warmupTasks,
    writeNullableCount(w, "warmupTasks", warmupTasks, COMPACT),
  );
  writeNullableString(w, "processId", processId, COMPACT);
  if (writePresence(w, userEndpoint)) {
    writeStreamsGroupHeartbeatRequestEndpoint(w, "userEndpoint", userEndpoint);
  }
  writeStreamsGroupHeartbeatRequestKeyValueList(
    w,
    clientTags,
    writeNullableCount(w, "clientTags", clientTags, COMPACT),
  );
  writeStreamsGroupHeartbeatRequestTaskOffsetList(
    w,
    taskOffsets,
    writeNullableCount(w, "taskOffsets", taskOffsets, COMPACT),
  );
  writeStreamsGroupHeartbeatRequestTaskOffsetList(
    w,
    taskEndOffsets,
    writeNullableCount(w, "taskEndOffsets", taskEndOffsets, COMPACT),
  );
  writeBool(w, "shutdownApplication", shutdownApplication);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a StreamsGroupHeartbeatResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupHeartbeatResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupHeartbeatResponse {
  return runDecode(
    "StreamsGroupHeartbeatResponse",
    0,
    1,
    readStreamsGroupHeartbeatResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupHeartbeatResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupHeartbeatResponse(
  message: StreamsGroupHeartbeatResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupHeartbeatResponse",
    0,
    1,
    writeStreamsGroupHeartbeatResponse,
    message,
    version,
  );
}

/** The codec of StreamsGroupHeartbeatResponse, for registries and tracing. */
export const StreamsGroupHeartbeatResponseCodec: MessageCodec<
  StreamsGroupHeartbeatResponse,
  StreamsGroupHeartbeatResponseInit
> = {
  name: "StreamsGroupHeartbeatResponse",
  type: "response",
  module: "clients",
  apiKey: 88,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeStreamsGroupHeartbeatResponse,
  encode: encodeStreamsGroupHeartbeatResponse,
};

/** A struct in StreamsGroupHeartbeatResponse, versions 0-1. */
export interface StreamsGroupHeartbeatResponseStatus {
  /**
   * 0 for STALE_TOPOLOGY, 1 for MISSING_SOURCE_TOPICS, 2 for INCORRECTLY_PARTITIONED_TOPICS, 3 for
   * MISSING_INTERNAL_TOPICS, 4 for SHUTDOWN_APPLICATION, 5 for ASSIGNMENT_DELAYED and, from version
   * 1, 6 for MISSING_CLIENT_TAGS.
   *
   * Type int8, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json Status.StatusCode
   */
  statusCode: number;
  /**
   * An explanation for people to read, such as the names of the missing topics. Its wording is not
   * stable, so branch on `statusCode`.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json Status.StatusDetail
   */
  statusDetail: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatResponseStatus. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatResponseStatusInit {
  /**
   * 0 for STALE_TOPOLOGY, 1 for MISSING_SOURCE_TOPICS, 2 for INCORRECTLY_PARTITIONED_TOPICS, 3 for
   * MISSING_INTERNAL_TOPICS, 4 for SHUTDOWN_APPLICATION, 5 for ASSIGNMENT_DELAYED and, from version
   * 1, 6 for MISSING_CLIENT_TAGS.
   *
   * Type int8, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponseStatus.statusCode}.
   */
  statusCode: number;
  /**
   * An explanation for people to read, such as the names of the missing topics. Its wording is not
   * stable, so branch on `statusCode`.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponseStatus.statusDetail}.
   */
  statusDetail: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupHeartbeatResponse, versions 0-1. */
export interface StreamsGroupHeartbeatResponseTaskIds {
  /**
   * The `subtopologyId` of the subtopology that these tasks run.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json TaskIds.SubtopologyId
   */
  subtopologyId: string;
  /**
   * One partition number for each task. A task processes that partition of each input topic of the
   * subtopology, so subtopology `0` and partition 3 make task `0_3`.
   *
   * Type []int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json TaskIds.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatResponseTaskIds. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatResponseTaskIdsInit {
  /**
   * The `subtopologyId` of the subtopology that these tasks run.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponseTaskIds.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * One partition number for each task. A task processes that partition of each input topic of the
   * subtopology, so subtopology `0` and partition 3 make task `0_3`.
   *
   * Type []int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponseTaskIds.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupHeartbeatResponse, versions 0-1. */
export interface StreamsGroupHeartbeatResponseEndpoint {
  /**
   * The host part of the instance's `application.server` config. Kafka passes it on and never
   * connects to it.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json Endpoint.Host
   */
  host: string;
  /**
   * The port part of the instance's `application.server` config, on which the application serves
   * interactive queries.
   *
   * Type uint16, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json Endpoint.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatResponseEndpoint. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatResponseEndpointInit {
  /**
   * The host part of the instance's `application.server` config. Kafka passes it on and never
   * connects to it.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponseEndpoint.host}.
   */
  host: string;
  /**
   * The port part of the instance's `application.server` config, on which the application serves
   * interactive queries.
   *
   * Type uint16, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponseEndpoint.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupHeartbeatResponse, versions 0-1. */
export interface StreamsGroupHeartbeatResponseTopicPartition {
  /**
   * The name of a source or repartition topic that the member's tasks read.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from StreamsGroupHeartbeatResponse.json TopicPartition.Topic
   */
  topic: string;
  /**
   * The numbers of this topic's partitions whose tasks the member hosts.
   *
   * Type []int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json TopicPartition.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatResponseTopicPartition. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatResponseTopicPartitionInit {
  /**
   * The name of a source or repartition topic that the member's tasks read.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode StreamsGroupHeartbeatResponseTopicPartition.topic}.
   */
  topic: string;
  /**
   * The numbers of this topic's partitions whose tasks the member hosts.
   *
   * Type []int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponseTopicPartition.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StreamsGroupHeartbeatResponse, versions 0-1. */
export interface StreamsGroupHeartbeatResponseEndpointToPartitions {
  /**
   * The member's `application.server` config. Stream threads of one instance share it, so it can
   * appear in several entries.
   *
   * Type Endpoint, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json EndpointToPartitions.UserEndpoint
   */
  userEndpoint: StreamsGroupHeartbeatResponseEndpoint;
  /**
   * The source and repartition topic partitions of the member's active tasks, for which it has the
   * latest state.
   *
   * Type []TopicPartition, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json EndpointToPartitions.ActivePartitions
   */
  activePartitions: readonly StreamsGroupHeartbeatResponseTopicPartition[];
  /**
   * The source and repartition topic partitions of the member's standby tasks, for which its state
   * can be stale.
   *
   * Type []TopicPartition, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json EndpointToPartitions.StandbyPartitions
   */
  standbyPartitions: readonly StreamsGroupHeartbeatResponseTopicPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupHeartbeatResponseEndpointToPartitions. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatResponseEndpointToPartitionsInit {
  /**
   * The member's `application.server` config. Stream threads of one instance share it, so it can
   * appear in several entries.
   *
   * Type Endpoint, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponseEndpointToPartitions.userEndpoint}.
   */
  userEndpoint: StreamsGroupHeartbeatResponseEndpointInit;
  /**
   * The source and repartition topic partitions of the member's active tasks, for which it has the
   * latest state.
   *
   * Type []TopicPartition, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponseEndpointToPartitions.activePartitions}.
   */
  activePartitions: readonly StreamsGroupHeartbeatResponseTopicPartitionInit[];
  /**
   * The source and repartition topic partitions of the member's standby tasks, for which its state
   * can be stale.
   *
   * Type []TopicPartition, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponseEndpointToPartitions.standbyPartitions}.
   */
  standbyPartitions: readonly StreamsGroupHeartbeatResponseTopicPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the member's epoch, the group's status and, when needed, the member's tasks. After
 * FENCED_MEMBER_EPOCH (110) or UNKNOWN_MEMBER_ID (25), the member abandons its tasks and rejoins
 * with epoch 0. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the
 * coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * A response with API key 88. Versions: 0-1. Flexible versions: 0+.
 */
export interface StreamsGroupHeartbeatResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * 0 if the heartbeat was accepted, even if `status` reports a problem. Fatal errors include
   * GROUP_AUTHORIZATION_FAILED (30), GROUP_MAX_SIZE_REACHED (81) and STREAMS_INVALID_TOPOLOGY
   * (130). After TOPIC_AUTHORIZATION_FAILED (29), the member can continue once it has the
   * permission.
   *
   * Type int16, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatResponse.json ErrorMessage
   */
  errorMessage: string | null;
  /**
   * The ID that the member sent, repeated by the coordinator. It is empty after an error.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json MemberId
   */
  memberId: string;
  /**
   * The epoch that the member must send in its next heartbeat. It increases as the member moves to
   * newer assignments. It is negative after the member leaves.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * How long to wait before the next heartbeat, in milliseconds. It comes from the group's
   * `streams.heartbeat.interval.ms` config, or else the broker's
   * `group.streams.heartbeat.interval.ms`.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json HeartbeatIntervalMs
   */
  heartbeatIntervalMs: number;
  /**
   * The 32-bit predecessor of `acceptableRecoveryLag`, which replaces it in version 1. Kafka's
   * coordinator leaves it at 0.
   *
   * Type int32, versions 0.
   *
   * @generated from StreamsGroupHeartbeatResponse.json AcceptableRecoveryLagLegacy
   */
  acceptableRecoveryLagLegacy: number;
  /**
   * How often the member should report `taskOffsets` and `taskEndOffsets`, in milliseconds, from
   * the group's `streams.task.offset.interval.ms` config or the broker's default. It is 0 before
   * Kafka 4.4.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json TaskOffsetIntervalMs
   */
  taskOffsetIntervalMs: number;
  /**
   * By how many changelog offsets a task's state may lag and still be ready to become active. It
   * comes from the group's `streams.acceptable.recovery.lag` config or the broker's default, and is
   * -1 if it is not known.
   *
   * Type int64, versions 1+, default -1, ignorable.
   *
   * @generated from StreamsGroupHeartbeatResponse.json AcceptableRecoveryLag
   */
  acceptableRecoveryLag: bigint;
  /**
   * Conditions that affect the member or the group without failing the heartbeat, such as missing
   * topics. An empty list means that there are none, and with null, the client keeps the last list.
   *
   * Type []Status, versions 0+, nullable in 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json Status
   */
  status: readonly StreamsGroupHeartbeatResponseStatus[] | null;
  /**
   * All tasks whose input the member should process now. The three task lists are null together if
   * the assignment is unchanged. The member confirms a new assignment in its next heartbeat.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatResponse.json ActiveTasks
   */
  activeTasks: readonly StreamsGroupHeartbeatResponseTaskIds[] | null;
  /**
   * All tasks for which the member should keep a copy of the state from the changelogs, for
   * failover. It is null if the assignment is unchanged.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatResponse.json StandbyTasks
   */
  standbyTasks: readonly StreamsGroupHeartbeatResponseTaskIds[] | null;
  /**
   * All tasks whose state the member should restore, so that they can move to it once it has caught
   * up. It is null if the assignment is unchanged.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatResponse.json WarmupTasks
   */
  warmupTasks: readonly StreamsGroupHeartbeatResponseTaskIds[] | null;
  /**
   * If true, the member should send StreamsGroupTopologyDescriptionUpdate, because the broker's
   * plugin lacks a description for the current topology epoch (KIP-1331).
   *
   * Type bool, versions 1+, default false.
   *
   * @generated from StreamsGroupHeartbeatResponse.json TopologyDescriptionRequired
   */
  topologyDescriptionRequired: boolean;
  /**
   * The version of the group's mapping from endpoints to partitions. The member repeats it in its
   * next heartbeat, so that the mapping is sent only after a change.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupHeartbeatResponse.json EndpointInformationEpoch
   */
  endpointInformationEpoch: number;
  /**
   * Which instance hosts the state of which partitions, for routing interactive queries, with one
   * entry for each member that has an endpoint. It is null if the request's
   * `endpointInformationEpoch` was current.
   *
   * Type []EndpointToPartitions, versions 0+, nullable in 0+, default null.
   *
   * @generated from StreamsGroupHeartbeatResponse.json PartitionsByUserEndpoint
   */
  partitionsByUserEndpoint: readonly StreamsGroupHeartbeatResponseEndpointToPartitions[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the member's epoch, the group's status and, when needed, the member's tasks. After
 * FENCED_MEMBER_EPOCH (110) or UNKNOWN_MEMBER_ID (25), the member abandons its tasks and rejoins
 * with epoch 0. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the
 * coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * The input for encoding StreamsGroupHeartbeatResponse. Omitted fields get their default value.
 */
export interface StreamsGroupHeartbeatResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * 0 if the heartbeat was accepted, even if `status` reports a problem. Fatal errors include
   * GROUP_AUTHORIZATION_FAILED (30), GROUP_MAX_SIZE_REACHED (81) and STREAMS_INVALID_TOPOLOGY
   * (130). After TOPIC_AUTHORIZATION_FAILED (29), the member can continue once it has the
   * permission.
   *
   * Type int16, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatResponse.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * The ID that the member sent, repeated by the coordinator. It is empty after an error.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponse.memberId}.
   */
  memberId: string;
  /**
   * The epoch that the member must send in its next heartbeat. It increases as the member moves to
   * newer assignments. It is negative after the member leaves.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponse.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * How long to wait before the next heartbeat, in milliseconds. It comes from the group's
   * `streams.heartbeat.interval.ms` config, or else the broker's
   * `group.streams.heartbeat.interval.ms`.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponse.heartbeatIntervalMs}.
   */
  heartbeatIntervalMs: number;
  /**
   * The 32-bit predecessor of `acceptableRecoveryLag`, which replaces it in version 1. Kafka's
   * coordinator leaves it at 0.
   *
   * Type int32, versions 0.
   * See {@linkcode StreamsGroupHeartbeatResponse.acceptableRecoveryLagLegacy}.
   */
  acceptableRecoveryLagLegacy?: number | undefined;
  /**
   * How often the member should report `taskOffsets` and `taskEndOffsets`, in milliseconds, from
   * the group's `streams.task.offset.interval.ms` config or the broker's default. It is 0 before
   * Kafka 4.4.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponse.taskOffsetIntervalMs}.
   */
  taskOffsetIntervalMs: number;
  /**
   * By how many changelog offsets a task's state may lag and still be ready to become active. It
   * comes from the group's `streams.acceptable.recovery.lag` config or the broker's default, and is
   * -1 if it is not known.
   *
   * Type int64, versions 1+, default -1, ignorable.
   * See {@linkcode StreamsGroupHeartbeatResponse.acceptableRecoveryLag}.
   */
  acceptableRecoveryLag?: bigint | undefined;
  /**
   * Conditions that affect the member or the group without failing the heartbeat, such as missing
   * topics. An empty list means that there are none, and with null, the client keeps the last list.
   *
   * Type []Status, versions 0+, nullable in 0+.
   * See {@linkcode StreamsGroupHeartbeatResponse.status}.
   */
  status: readonly StreamsGroupHeartbeatResponseStatusInit[] | null;
  /**
   * All tasks whose input the member should process now. The three task lists are null together if
   * the assignment is unchanged. The member confirms a new assignment in its next heartbeat.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatResponse.activeTasks}.
   */
  activeTasks?: readonly StreamsGroupHeartbeatResponseTaskIdsInit[] | null | undefined;
  /**
   * All tasks for which the member should keep a copy of the state from the changelogs, for
   * failover. It is null if the assignment is unchanged.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatResponse.standbyTasks}.
   */
  standbyTasks?: readonly StreamsGroupHeartbeatResponseTaskIdsInit[] | null | undefined;
  /**
   * All tasks whose state the member should restore, so that they can move to it once it has caught
   * up. It is null if the assignment is unchanged.
   *
   * Type []TaskIds, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatResponse.warmupTasks}.
   */
  warmupTasks?: readonly StreamsGroupHeartbeatResponseTaskIdsInit[] | null | undefined;
  /**
   * If true, the member should send StreamsGroupTopologyDescriptionUpdate, because the broker's
   * plugin lacks a description for the current topology epoch (KIP-1331).
   *
   * Type bool, versions 1+, default false.
   * See {@linkcode StreamsGroupHeartbeatResponse.topologyDescriptionRequired}.
   */
  topologyDescriptionRequired?: boolean | undefined;
  /**
   * The version of the group's mapping from endpoints to partitions. The member repeats it in its
   * next heartbeat, so that the mapping is sent only after a change.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupHeartbeatResponse.endpointInformationEpoch}.
   */
  endpointInformationEpoch: number;
  /**
   * Which instance hosts the state of which partitions, for routing interactive queries, with one
   * entry for each member that has an endpoint. It is null if the request's
   * `endpointInformationEpoch` was current.
   *
   * Type []EndpointToPartitions, versions 0+, nullable in 0+, default null.
   * See {@linkcode StreamsGroupHeartbeatResponse.partitionsByUserEndpoint}.
   */
  partitionsByUserEndpoint?: readonly StreamsGroupHeartbeatResponseEndpointToPartitionsInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupHeartbeatResponseStatusList(
  r: Reader,
  n: number,
): readonly StreamsGroupHeartbeatResponseStatus[] {
  const list = allocateList<StreamsGroupHeartbeatResponseStatus>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupHeartbeatResponseStatus = {
      statusCode: readInt8(r, "statusCode"),
      statusDetail: readString(r, "statusDetail", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupHeartbeatResponseTaskIdsList(
  r: Reader,
  n: number,
): readonly StreamsGroupHeartbeatResponseTaskIds[] {
  const list = allocateList<StreamsGroupHeartbeatResponseTaskIds>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupHeartbeatResponseTaskIds = {
      subtopologyId: readString(r, "subtopologyId", COMPACT, decodeCachedText),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupHeartbeatResponseEndpoint(
  r: Reader,
  key: Key,
): StreamsGroupHeartbeatResponseEndpoint {
  r.down(key);
  const m: StreamsGroupHeartbeatResponseEndpoint = {
    host: readString(r, "host", COMPACT, decodeCachedText),
    port: readUint16(r, "port"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readStreamsGroupHeartbeatResponseTopicPartitionList(
  r: Reader,
  n: number,
): readonly StreamsGroupHeartbeatResponseTopicPartition[] {
  const list = allocateList<StreamsGroupHeartbeatResponseTopicPartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupHeartbeatResponseTopicPartition = {
      topic: readString(r, "topic", COMPACT, decodeCachedText),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupHeartbeatResponseEndpointToPartitionsList(
  r: Reader,
  n: number,
): readonly StreamsGroupHeartbeatResponseEndpointToPartitions[] {
  const list = allocateList<StreamsGroupHeartbeatResponseEndpointToPartitions>(r, n, 96);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupHeartbeatResponseEndpointToPartitions = {
      userEndpoint: readStreamsGroupHeartbeatResponseEndpoint(r, "userEndpoint"),
      activePartitions: readStreamsGroupHeartbeatResponseTopicPartitionList(
        r,
        readCount(r, "activePartitions", COMPACT, 3),
      ),
      standbyPartitions: readStreamsGroupHeartbeatResponseTopicPartitionList(
        r,
        readCount(r, "standbyPartitions", COMPACT, 3),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupHeartbeatResponse(
  r: Reader,
  version: number,
): StreamsGroupHeartbeatResponse {
  const m: StreamsGroupHeartbeatResponse = {
    throttleTimeMs: readInt32(r, "throttleTimeMs"),
    errorCode: readInt16(r, "errorCode"),
    errorMessage: readNullableString(r, "errorMessage", COMPACT),
    memberId: readString(r, "memberId", COMPACT),
    memberEpoch: readInt32(r, "memberEpoch"),
    heartbeatIntervalMs: readInt32(r, "heartbeatIntervalMs"),
    acceptableRecoveryLagLegacy: version >= 1 ? 0 : readInt32(r, "acceptableRecoveryLagLegacy"),
    taskOffsetIntervalMs: readInt32(r, "taskOffsetIntervalMs"),
    acceptableRecoveryLag: version >= 1 ? readInt64(r, "acceptableRecoveryLag") : MINUS_ONE,
    status: readStreamsGroupHeartbeatResponseStatusList(
      r,
      readNullableCount(r, "status", COMPACT, 3),
    ),
    activeTasks: readStreamsGroupHeartbeatResponseTaskIdsList(
      r,
      readNullableCount(r, "activeTasks", COMPACT, 3),
    ),
    standbyTasks: readStreamsGroupHeartbeatResponseTaskIdsList(
      r,
      readNullableCount(r, "standbyTasks", COMPACT, 3),
    ),
    warmupTasks: readStreamsGroupHeartbeatResponseTaskIdsList(
      r,
      readNullableCount(r, "warmupTasks", COMPACT, 3),
    ),
    topologyDescriptionRequired: version >= 1 ? readBool(r, "topologyDescriptionRequired") : false,
    endpointInformationEpoch: readInt32(r, "endpointInformationEpoch"),
    partitionsByUserEndpoint: readStreamsGroupHeartbeatResponseEndpointToPartitionsList(
      r,
      readNullableCount(r, "partitionsByUserEndpoint", COMPACT, 7),
    ),
  };
  readTags(r, m);
  return m;
}

function writeStreamsGroupHeartbeatResponseStatusList(
  w: Writer,
  list: readonly StreamsGroupHeartbeatResponseStatusInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { statusCode, statusDetail, unknownTaggedFields } = m;
    writeInt8(w, "statusCode", statusCode);
    writeString(w, "statusDetail", statusDetail, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupHeartbeatResponseTaskIdsList(
  w: Writer,
  list: readonly StreamsGroupHeartbeatResponseTaskIdsInit[] | null,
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

function writeStreamsGroupHeartbeatResponseEndpoint(
  w: Writer,
  key: Key,
  m: StreamsGroupHeartbeatResponseEndpointInit,
): void {
  w.enterStruct(key, m);
  const { host, port, unknownTaggedFields } = m;
  writeString(w, "host", host, COMPACT);
  writeUint16(w, "port", port);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeStreamsGroupHeartbeatResponseTopicPartitionList(
  w: Writer,
  list: readonly StreamsGroupHeartbeatResponseTopicPartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, COMPACT);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupHeartbeatResponseEndpointToPartitionsList(
  w: Writer,
  list: readonly StreamsGroupHeartbeatResponseEndpointToPartitionsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { userEndpoint, activePartitions, standbyPartitions, unknownTaggedFields } = m;
    writeStreamsGroupHeartbeatResponseEndpoint(w, "userEndpoint", userEndpoint);
    writeStreamsGroupHeartbeatResponseTopicPartitionList(
      w,
      activePartitions,
      writeCount(w, "activePartitions", activePartitions, COMPACT),
    );
    writeStreamsGroupHeartbeatResponseTopicPartitionList(
      w,
      standbyPartitions,
      writeCount(w, "standbyPartitions", standbyPartitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupHeartbeatResponse(
  w: Writer,
  m: StreamsGroupHeartbeatResponseInit,
  version: number,
): void {
  const {
    throttleTimeMs = 0,
    errorCode = 0,
    errorMessage = null,
    memberId,
    memberEpoch,
    heartbeatIntervalMs,
    acceptableRecoveryLagLegacy = 0,
    taskOffsetIntervalMs,
    acceptableRecoveryLag = MINUS_ONE,
    status,
    activeTasks = null,
    standbyTasks = null,
    warmupTasks = null,
    topologyDescriptionRequired = false,
    endpointInformationEpoch,
    partitionsByUserEndpoint = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
    checkSpelling(w, m, "errorMessage");
  }
  if (raw.AcceptableRecoveryLagLegacy !== undefined || raw.acceptable_recovery_lag_legacy !== undefined) {
    checkSpelling(w, m, "acceptableRecoveryLagLegacy");
  }
  if (raw.AcceptableRecoveryLag !== undefined || raw.acceptable_recovery_lag !== undefined) {
    checkSpelling(w, m, "acceptableRecoveryLag");
  }
  if (raw.ActiveTasks !== undefined || raw.active_tasks !== undefined) {
    checkSpelling(w, m, "activeTasks");
  }
  if (raw.StandbyTasks !== undefined || raw.standby_tasks !== undefined) {
    checkSpelling(w, m, "standbyTasks");
  }
  if (raw.WarmupTasks !== undefined || raw.warmup_tasks !== undefined) {
    checkSpelling(w, m, "warmupTasks");
  }
  if (raw.TopologyDescriptionRequired !== undefined || raw.topology_description_required !== undefined) {
    checkSpelling(w, m, "topologyDescriptionRequired");
  }
  if (raw.PartitionsByUserEndpoint !== undefined || raw.partitions_by_user_endpoint !== undefined) {
    checkSpelling(w, m, "partitionsByUserEndpoint");
  }
  let p = w.reserve(6);
  p = putInt32(w, p, "throttleTimeMs", throttleTimeMs);
  putInt16(w, p, "errorCode", errorCode);
  writeNullableString(w, "errorMessage", errorMessage, COMPACT);
  writeString(w, "memberId", memberId, COMPACT);
  p = w.reserve(8);
  p = putInt32(w, p, "memberEpoch", memberEpoch);
  putInt32(w, p, "heartbeatIntervalMs", heartbeatIntervalMs);
  if (version >= 1) {
    requireDefault(w, "acceptableRecoveryLagLegacy", acceptableRecoveryLagLegacy === 0, "0");
  }
  else writeInt32(w, "acceptableRecoveryLagLegacy", acceptableRecoveryLagLegacy);
  writeInt32(w, "taskOffsetIntervalMs", taskOffsetIntervalMs);
  if (version >= 1) writeInt64(w, "acceptableRecoveryLag", acceptableRecoveryLag);
  writeStreamsGroupHeartbeatResponseStatusList(
    w,
    status,
    writeNullableCount(w, "status", status, COMPACT),
  );
  writeStreamsGroupHeartbeatResponseTaskIdsList(
    w,
    activeTasks,
    writeNullableCount(w, "activeTasks", activeTasks, COMPACT),
  );
  writeStreamsGroupHeartbeatResponseTaskIdsList(
    w,
    standbyTasks,
    writeNullableCount(w, "standbyTasks", standbyTasks, COMPACT),
  );
  writeStreamsGroupHeartbeatResponseTaskIdsList(
    w,
    warmupTasks,
    writeNullableCount(w, "warmupTasks", warmupTasks, COMPACT),
  );
  if (version >= 1) writeBool(w, "topologyDescriptionRequired", topologyDescriptionRequired);
  else {
    requireDefault(w, "topologyDescriptionRequired", topologyDescriptionRequired === false, "1+");
  }
  writeInt32(w, "endpointInformationEpoch", endpointInformationEpoch);
  writeStreamsGroupHeartbeatResponseEndpointToPartitionsList(
    w,
    partitionsByUserEndpoint,
    writeNullableCount(w, "partitionsByUserEndpoint", partitionsByUserEndpoint, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * The StreamsGroupHeartbeat API for clients: encodes requests and decodes responses.
 *
 * Each stream thread of a Kafka Streams application sends this to the group coordinator to join a
 * streams group, stay in it, report its tasks and leave (KIP-1071, `group.protocol=streams`). The
 * member sends its topology when it joins, and the broker creates the internal topics and assigns
 * tasks. Most fields can be omitted while they are unchanged.
 *
 * Returns the member's epoch, the group's status and, when needed, the member's tasks. After
 * FENCED_MEMBER_EPOCH (110) or UNKNOWN_MEMBER_ID (25), the member abandons its tasks and rejoins
 * with epoch 0. After NOT_COORDINATOR (16) or COORDINATOR_NOT_AVAILABLE (15), find the
 * coordinator again, and after COORDINATOR_LOAD_IN_PROGRESS (14), retry.
 *
 * See {@linkcode StreamsGroupHeartbeatRequest} and {@linkcode StreamsGroupHeartbeatResponse} for the fields.
 */
export const StreamsGroupHeartbeat: Api<
  StreamsGroupHeartbeatRequestInit,
  StreamsGroupHeartbeatResponse
> = {
  name: "StreamsGroupHeartbeat",
  key: 88,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  throttlesFrom: 0,
  requestFields: {
    groupId: true,
    memberId: true,
    memberEpoch: true,
    endpointInformationEpoch: true,
    instanceId: true,
    rackId: true,
    rebalanceTimeoutMs: true,
    topology: {
      epoch: true,
      subtopologies: [{
        subtopologyId: true,
        sourceTopics: true,
        sourceTopicRegex: true,
        stateChangelogTopics: [{
          name: true,
          partitions: true,
          replicationFactor: true,
          topicConfigs: [{
            key: true,
            value: true,
          }],
        }],
        repartitionSinkTopics: true,
        repartitionSourceTopics: [{
          name: true,
          partitions: true,
          replicationFactor: true,
          topicConfigs: [{
            key: true,
            value: true,
          }],
        }],
        copartitionGroups: [{
          sourceTopics: true,
          sourceTopicRegex: true,
          repartitionSourceTopics: true,
        }],
      }],
    },
    activeTasks: [{
      subtopologyId: true,
      partitions: true,
    }],
    standbyTasks: [{
      subtopologyId: true,
      partitions: true,
    }],
    warmupTasks: [{
      subtopologyId: true,
      partitions: true,
    }],
    processId: true,
    userEndpoint: {
      host: true,
      port: true,
    },
    clientTags: [{
      key: true,
      value: true,
    }],
    taskOffsets: [{
      subtopologyId: true,
      partition: true,
      offset: true,
    }],
    taskEndOffsets: [{
      subtopologyId: true,
      partition: true,
      offset: true,
    }],
    shutdownApplication: true,
  },
  encodeRequest: encodeStreamsGroupHeartbeatRequest,
  decodeResponse: decodeStreamsGroupHeartbeatResponse,
  requestWriter: [encodeStreamsGroupHeartbeatRequest, 0, 1, writeStreamsGroupHeartbeatRequest],
  responseReader: [decodeStreamsGroupHeartbeatResponse, 0, 1, readStreamsGroupHeartbeatResponse],
};

/** The StreamsGroupHeartbeat API for servers: decodes requests and encodes responses. */
export const StreamsGroupHeartbeatServer: ServerApi<
  StreamsGroupHeartbeatRequest,
  StreamsGroupHeartbeatResponseInit
> = {
  name: "StreamsGroupHeartbeat",
  key: 88,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decodeRequest: decodeStreamsGroupHeartbeatRequest,
  encodeResponse: encodeStreamsGroupHeartbeatResponse,
  responseWriter: [encodeStreamsGroupHeartbeatResponse, 0, 1, writeStreamsGroupHeartbeatResponse],
  requestReader: [decodeStreamsGroupHeartbeatRequest, 0, 1, readStreamsGroupHeartbeatRequest],
};

const streamsGroupHeartbeatRequestKeyValueShape: StructShape = {
  fields: [
    { name: "key", type: "string", versions: [0, 32767], required: true },
    { name: "value", type: "string", versions: [0, 32767], required: true },
  ],
};

const streamsGroupHeartbeatRequestTopicInfoShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
    { name: "partitions", type: "int32", versions: [0, 32767], required: true },
    { name: "replicationFactor", type: "int16", versions: [0, 32767], required: true },
    {
      name: "topicConfigs",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupHeartbeatRequestKeyValueShape,
      required: true,
    },
  ],
};

const streamsGroupHeartbeatRequestCopartitionGroupShape: StructShape = {
  fields: [
    { name: "sourceTopics", type: "int16", array: true, versions: [0, 32767] },
    { name: "sourceTopicRegex", type: "int16", array: true, versions: [0, 32767] },
    { name: "repartitionSourceTopics", type: "int16", array: true, versions: [0, 32767] },
  ],
};

const streamsGroupHeartbeatRequestSubtopologyShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767], required: true },
    {
      name: "sourceTopics",
      type: "string",
      array: true,
      versions: [0, 32767],
      entityType: "topicName",
    },
    { name: "sourceTopicRegex", type: "string", array: true, versions: [0, 32767] },
    {
      name: "stateChangelogTopics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupHeartbeatRequestTopicInfoShape,
    },
    {
      name: "repartitionSinkTopics",
      type: "string",
      array: true,
      versions: [0, 32767],
      entityType: "topicName",
    },
    {
      name: "repartitionSourceTopics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupHeartbeatRequestTopicInfoShape,
    },
    {
      name: "copartitionGroups",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupHeartbeatRequestCopartitionGroupShape,
    },
  ],
};

const streamsGroupHeartbeatRequestTopologyShape: StructShape = {
  fields: [
    { name: "epoch", type: "int32", versions: [0, 32767], required: true },
    {
      name: "subtopologies",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupHeartbeatRequestSubtopologyShape,
      required: true,
    },
  ],
};

const streamsGroupHeartbeatRequestTaskIdsShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767], required: true },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767], required: true },
  ],
};

const streamsGroupHeartbeatRequestEndpointShape: StructShape = {
  fields: [
    { name: "host", type: "string", versions: [0, 32767], required: true },
    { name: "port", type: "uint16", versions: [0, 32767], required: true },
  ],
};

const streamsGroupHeartbeatRequestTaskOffsetShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767], required: true },
    { name: "partition", type: "int32", versions: [0, 32767], required: true },
    { name: "offset", type: "int64", versions: [0, 32767], required: true },
  ],
};

/** Describes StreamsGroupHeartbeatRequest for `formatJson` and `parseJson`. */
export const streamsGroupHeartbeatRequestShape: Shape<StreamsGroupHeartbeatRequest> = {
  name: "StreamsGroupHeartbeatRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "groupId",
      type: "string",
      versions: [0, 32767],
      entityType: "groupId",
      required: true,
    },
    { name: "memberId", type: "string", versions: [0, 32767], required: true },
    { name: "memberEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "endpointInformationEpoch", type: "int32", versions: [0, 32767], required: true },
    {
      name: "instanceId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "rackId", type: "string", versions: [0, 32767], nullable: [0, 32767], default: null },
    { name: "rebalanceTimeoutMs", type: "int32", versions: [0, 32767], default: -1 },
    {
      name: "topology",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatRequestTopologyShape,
    },
    {
      name: "activeTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatRequestTaskIdsShape,
    },
    {
      name: "standbyTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatRequestTaskIdsShape,
    },
    {
      name: "warmupTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatRequestTaskIdsShape,
    },
    {
      name: "processId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    {
      name: "userEndpoint",
      type: "struct",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatRequestEndpointShape,
    },
    {
      name: "clientTags",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatRequestKeyValueShape,
    },
    {
      name: "taskOffsets",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatRequestTaskOffsetShape,
    },
    {
      name: "taskEndOffsets",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatRequestTaskOffsetShape,
    },
    { name: "shutdownApplication", type: "bool", versions: [0, 32767] },
  ],
};

const streamsGroupHeartbeatResponseStatusShape: StructShape = {
  fields: [
    { name: "statusCode", type: "int8", versions: [0, 32767] },
    { name: "statusDetail", type: "string", versions: [0, 32767] },
  ],
};

const streamsGroupHeartbeatResponseTaskIdsShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const streamsGroupHeartbeatResponseEndpointShape: StructShape = {
  fields: [
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "uint16", versions: [0, 32767] },
  ],
};

const streamsGroupHeartbeatResponseTopicPartitionShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const streamsGroupHeartbeatResponseEndpointToPartitionsShape: StructShape = {
  fields: [
    {
      name: "userEndpoint",
      type: "struct",
      versions: [0, 32767],
      struct: streamsGroupHeartbeatResponseEndpointShape,
    },
    {
      name: "activePartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupHeartbeatResponseTopicPartitionShape,
    },
    {
      name: "standbyPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupHeartbeatResponseTopicPartitionShape,
    },
  ],
};

/** Describes StreamsGroupHeartbeatResponse for `formatJson` and `parseJson`. */
export const streamsGroupHeartbeatResponseShape: Shape<StreamsGroupHeartbeatResponse> = {
  name: "StreamsGroupHeartbeatResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    { name: "memberId", type: "string", versions: [0, 32767] },
    { name: "memberEpoch", type: "int32", versions: [0, 32767] },
    { name: "heartbeatIntervalMs", type: "int32", versions: [0, 32767] },
    { name: "acceptableRecoveryLagLegacy", type: "int32", versions: [0, 0] },
    { name: "taskOffsetIntervalMs", type: "int32", versions: [0, 32767] },
    {
      name: "acceptableRecoveryLag",
      type: "int64",
      versions: [1, 32767],
      default: -1n,
      ignorable: true,
    },
    {
      name: "status",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      struct: streamsGroupHeartbeatResponseStatusShape,
    },
    {
      name: "activeTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatResponseTaskIdsShape,
    },
    {
      name: "standbyTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatResponseTaskIdsShape,
    },
    {
      name: "warmupTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatResponseTaskIdsShape,
    },
    { name: "topologyDescriptionRequired", type: "bool", versions: [1, 32767] },
    { name: "endpointInformationEpoch", type: "int32", versions: [0, 32767] },
    {
      name: "partitionsByUserEndpoint",
      type: "struct",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
      struct: streamsGroupHeartbeatResponseEndpointToPartitionsShape,
    },
  ],
};
