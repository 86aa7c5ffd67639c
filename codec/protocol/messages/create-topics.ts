// Generated from schemas/clients/CreateTopics{Request,Response}.json. Do not edit.

/**
 * The CreateTopics API (key 19), versions 0-7.
 *
 * An admin client sends this to create topics (KIP-4). In KRaft, any broker forwards it to the
 * active controller; with ZooKeeper, it must be sent to the controller. It requires CREATE
 * permission on the cluster or on each topic. Kafka 4 removed versions 0 and 1.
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
  endTag,
  type InvalidText,
  type MessageCodec,
  putBool,
  putInt16,
  putInt32,
  putInt8,
  putUuid,
  readBool,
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
  writeUnknownTags,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a CreateTopicsRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 7.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeCreateTopicsRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): CreateTopicsRequest {
  return runDecode("CreateTopicsRequest", 0, 7, readCreateTopicsRequest, body, version, options);
}

/**
 * Encodes a CreateTopicsRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 7.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeCreateTopicsRequest(
  message: CreateTopicsRequestInit,
  version: number,
): Bytes {
  return runEncode("CreateTopicsRequest", 0, 7, writeCreateTopicsRequest, message, version);
}

/** The codec of CreateTopicsRequest, for registries and tracing. */
export const CreateTopicsRequestCodec: MessageCodec<
  CreateTopicsRequest,
  CreateTopicsRequestInit
> = {
  name: "CreateTopicsRequest",
  type: "request",
  module: "clients",
  apiKey: 19,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 5,
  decode: decodeCreateTopicsRequest,
  encode: encodeCreateTopicsRequest,
};

/** A struct in CreateTopicsRequest, versions 0-7. */
export interface CreateTopicsRequestCreatableReplicaAssignment {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from CreateTopicsRequest.json CreatableReplicaAssignment.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The node IDs of the brokers that store this partition, with the preferred leader first. They
   * must be distinct, and every partition must have the same number of them.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from CreateTopicsRequest.json CreatableReplicaAssignment.BrokerIds
   */
  brokerIds: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding CreateTopicsRequestCreatableReplicaAssignment. Omitted fields get their default value.
 */
export interface CreateTopicsRequestCreatableReplicaAssignmentInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode CreateTopicsRequestCreatableReplicaAssignment.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The node IDs of the brokers that store this partition, with the preferred leader first. They
   * must be distinct, and every partition must have the same number of them.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode CreateTopicsRequestCreatableReplicaAssignment.brokerIds}.
   */
  brokerIds: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in CreateTopicsRequest, versions 0-7. */
export interface CreateTopicsRequestCreatableTopicConfig {
  /**
   * The name of a topic config, such as `retention.ms` or `cleanup.policy`, and not of its broker
   * equivalent, such as `log.retention.ms`.
   *
   * Type string, versions 0+.
   *
   * @generated from CreateTopicsRequest.json CreatableTopicConfig.Name
   */
  name: string;
  /**
   * The value as text, with commas between the items of a list. Null fails with INVALID_CONFIG
   * (40); omit the entry to use the default.
   *
   * Type string, versions 0+, nullable in 0+, secret.
   *
   * @generated from CreateTopicsRequest.json CreatableTopicConfig.Value
   */
  value: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding CreateTopicsRequestCreatableTopicConfig. Omitted fields get their default value.
 */
export interface CreateTopicsRequestCreatableTopicConfigInit {
  /**
   * The name of a topic config, such as `retention.ms` or `cleanup.policy`, and not of its broker
   * equivalent, such as `log.retention.ms`.
   *
   * Type string, versions 0+.
   * See {@linkcode CreateTopicsRequestCreatableTopicConfig.name}.
   */
  name: string;
  /**
   * The value as text, with commas between the items of a list. Null fails with INVALID_CONFIG
   * (40); omit the entry to use the default.
   *
   * Type string, versions 0+, nullable in 0+, secret.
   * See {@linkcode CreateTopicsRequestCreatableTopicConfig.value}.
   */
  value: string | null;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in CreateTopicsRequest, versions 0-7. */
export interface CreateTopicsRequestCreatableTopic {
  /**
   * At most 249 ASCII letters, digits, dots, underscores and hyphens. An invalid name, or one that
   * differs from an existing topic only in dots versus underscores, fails with
   * INVALID_TOPIC_EXCEPTION (17).
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from CreateTopicsRequest.json CreatableTopic.Name
   */
  name: string;
  /**
   * How many partitions the topic starts with. It must be -1 if `assignments` is used. Otherwise,
   * from version 4, -1 selects the server's `num.partitions` (KIP-464).
   *
   * Type int32, versions 0+.
   *
   * @generated from CreateTopicsRequest.json CreatableTopic.NumPartitions
   */
  numPartitions: number;
  /**
   * How many brokers store each partition, which cannot exceed the number of brokers. It must be -1
   * if `assignments` is used. Otherwise, from version 4, -1 selects `default.replication.factor`.
   *
   * Type int16, versions 0+.
   *
   * @generated from CreateTopicsRequest.json CreatableTopic.ReplicationFactor
   */
  replicationFactor: number;
  /**
   * The replicas of each partition, or empty to let the controller place them. The partitions must
   * be numbered from 0 without gaps, or the topic fails with INVALID_REPLICA_ASSIGNMENT (39).
   *
   * Type []CreatableReplicaAssignment, versions 0+.
   *
   * @generated from CreateTopicsRequest.json CreatableTopic.Assignments
   */
  assignments: readonly CreateTopicsRequestCreatableReplicaAssignment[];
  /**
   * Topic configs that override the broker's defaults. An unknown name or an invalid value fails
   * the topic with INVALID_CONFIG (40).
   *
   * Type []CreatableTopicConfig, versions 0+.
   *
   * @generated from CreateTopicsRequest.json CreatableTopic.Configs
   */
  configs: readonly CreateTopicsRequestCreatableTopicConfig[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding CreateTopicsRequestCreatableTopic. Omitted fields get their default value.
 */
export interface CreateTopicsRequestCreatableTopicInit {
  /**
   * At most 249 ASCII letters, digits, dots, underscores and hyphens. An invalid name, or one that
   * differs from an existing topic only in dots versus underscores, fails with
   * INVALID_TOPIC_EXCEPTION (17).
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode CreateTopicsRequestCreatableTopic.name}.
   */
  name: string;
  /**
   * How many partitions the topic starts with. It must be -1 if `assignments` is used. Otherwise,
   * from version 4, -1 selects the server's `num.partitions` (KIP-464).
   *
   * Type int32, versions 0+.
   * See {@linkcode CreateTopicsRequestCreatableTopic.numPartitions}. Default: -1.
   */
  numPartitions?: number | undefined;
  /**
   * How many brokers store each partition, which cannot exceed the number of brokers. It must be -1
   * if `assignments` is used. Otherwise, from version 4, -1 selects `default.replication.factor`.
   *
   * Type int16, versions 0+.
   * See {@linkcode CreateTopicsRequestCreatableTopic.replicationFactor}. Default: -1.
   */
  replicationFactor?: number | undefined;
  /**
   * The replicas of each partition, or empty to let the controller place them. The partitions must
   * be numbered from 0 without gaps, or the topic fails with INVALID_REPLICA_ASSIGNMENT (39).
   *
   * Type []CreatableReplicaAssignment, versions 0+.
   * See {@linkcode CreateTopicsRequestCreatableTopic.assignments}. Default: empty.
   */
  assignments?: readonly CreateTopicsRequestCreatableReplicaAssignmentInit[] | undefined;
  /**
   * Topic configs that override the broker's defaults. An unknown name or an invalid value fails
   * the topic with INVALID_CONFIG (40).
   *
   * Type []CreatableTopicConfig, versions 0+.
   * See {@linkcode CreateTopicsRequestCreatableTopic.configs}. Default: empty.
   */
  configs?: readonly CreateTopicsRequestCreatableTopicConfigInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * An admin client sends this to create topics (KIP-4). In KRaft, any broker forwards it to the
 * active controller; with ZooKeeper, it must be sent to the controller. It requires CREATE
 * permission on the cluster or on each topic. Kafka 4 removed versions 0 and 1.
 *
 * A request with API key 19. Versions: 0-7. Flexible versions: 5+.
 */
export interface CreateTopicsRequest {
  /**
   * The topics to create, each of which succeeds or fails independently. A name that is listed
   * twice fails with INVALID_REQUEST (42).
   *
   * Type []CreatableTopic, versions 0+.
   *
   * @generated from CreateTopicsRequest.json Topics
   */
  topics: readonly CreateTopicsRequestCreatableTopic[];
  /**
   * How long the controller may take, in milliseconds, before it returns REQUEST_TIMED_OUT (7). A
   * topic can still be created after a timeout.
   *
   * Type int32, versions 0+, default 60000.
   *
   * @generated from CreateTopicsRequest.json timeoutMs
   */
  timeoutMs: number;
  /**
   * If true, the controller performs its checks, including any `create.topic.policy.class.name`,
   * and returns the results without creating anything.
   *
   * Type bool, versions 1+, default false.
   *
   * @generated from CreateTopicsRequest.json validateOnly
   */
  validateOnly: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * An admin client sends this to create topics (KIP-4). In KRaft, any broker forwards it to the
 * active controller; with ZooKeeper, it must be sent to the controller. It requires CREATE
 * permission on the cluster or on each topic. Kafka 4 removed versions 0 and 1.
 *
 * The input for encoding CreateTopicsRequest. Omitted fields get their default value.
 */
export interface CreateTopicsRequestInit {
  /**
   * The topics to create, each of which succeeds or fails independently. A name that is listed
   * twice fails with INVALID_REQUEST (42).
   *
   * Type []CreatableTopic, versions 0+.
   * See {@linkcode CreateTopicsRequest.topics}.
   */
  topics: readonly CreateTopicsRequestCreatableTopicInit[];
  /**
   * How long the controller may take, in milliseconds, before it returns REQUEST_TIMED_OUT (7). A
   * topic can still be created after a timeout.
   *
   * Type int32, versions 0+, default 60000.
   * See {@linkcode CreateTopicsRequest.timeoutMs}.
   */
  timeoutMs?: number | undefined;
  /**
   * If true, the controller performs its checks, including any `create.topic.policy.class.name`,
   * and returns the results without creating anything.
   *
   * Type bool, versions 1+, default false.
   * See {@linkcode CreateTopicsRequest.validateOnly}.
   */
  validateOnly?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readCreateTopicsRequestCreatableReplicaAssignmentList(
  r: Reader,
  n: number,
  version: number,
): readonly CreateTopicsRequestCreatableReplicaAssignment[] {
  const flexible = version >= 5;
  const list = allocateList<CreateTopicsRequestCreatableReplicaAssignment>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: CreateTopicsRequestCreatableReplicaAssignment = {
      partitionIndex: readInt32(r, "partitionIndex"),
      brokerIds: readInt32s(r, "brokerIds", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readCreateTopicsRequestCreatableTopicConfigList(
  r: Reader,
  n: number,
  version: number,
): readonly CreateTopicsRequestCreatableTopicConfig[] {
  const flexible = version >= 5;
  const list = allocateList<CreateTopicsRequestCreatableTopicConfig>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: CreateTopicsRequestCreatableTopicConfig = {
      name: readString(r, "name", flexible, decodeCachedText),
      value: readNullableString(r, "value", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readCreateTopicsRequestCreatableTopicList(
  r: Reader,
  n: number,
  version: number,
): readonly CreateTopicsRequestCreatableTopic[] {
  const flexible = version >= 5;
  const list = allocateList<CreateTopicsRequestCreatableTopic>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: CreateTopicsRequestCreatableTopic = {
      name: readString(r, "name", flexible, decodeCachedText),
      numPartitions: readInt32(r, "numPartitions"),
      replicationFactor: readInt16(r, "replicationFactor"),
      assignments: readCreateTopicsRequestCreatableReplicaAssignmentList(
        r,
        readCount(r, "assignments", flexible, version >= 5 ? 6 : 8),
        version,
      ),
      configs: readCreateTopicsRequestCreatableTopicConfigList(
        r,
        readCount(r, "configs", flexible, version >= 5 ? 3 : 4),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readCreateTopicsRequest(r: Reader, version: number): CreateTopicsRequest {
  const flexible = version >= 5;
  const m: CreateTopicsRequest = {
    topics: readCreateTopicsRequestCreatableTopicList(
      r,
      readCount(r, "topics", flexible, version >= 5 ? 10 : 16),
      version,
    ),
    timeoutMs: readInt32(r, "timeoutMs"),
    validateOnly: version >= 1 ? readBool(r, "validateOnly") : false,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeCreateTopicsRequestCreatableReplicaAssignmentList(
  w: Writer,
  list: readonly CreateTopicsRequestCreatableReplicaAssignmentInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 5;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, brokerIds, unknownTaggedFields } = m;
    writeInt32(w, "partitionIndex", partitionIndex);
    writeInt32s(w, "brokerIds", brokerIds, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeCreateTopicsRequestCreatableTopicConfigList(
  w: Writer,
  list: readonly CreateTopicsRequestCreatableTopicConfigInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 5;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, value, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeNullableString(w, "value", value, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeCreateTopicsRequestCreatableTopicList(
  w: Writer,
  list: readonly CreateTopicsRequestCreatableTopicInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 5;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      name,
      numPartitions = -1,
      replicationFactor = -1,
      assignments = EMPTY,
      configs = EMPTY,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.NumPartitions !== undefined || raw.num_partitions !== undefined) {
      checkSpelling(w, m, "numPartitions");
    }
    if (raw.ReplicationFactor !== undefined || raw.replication_factor !== undefined) {
      checkSpelling(w, m, "replicationFactor");
    }
    if (raw.Assignments !== undefined) checkSpelling(w, m, "assignments");
    if (raw.Configs !== undefined) checkSpelling(w, m, "configs");
    writeString(w, "name", name, flexible);
    let p = w.reserve(6);
    p = putInt32(w, p, "numPartitions", numPartitions);
    putInt16(w, p, "replicationFactor", replicationFactor);
    writeCreateTopicsRequestCreatableReplicaAssignmentList(
      w,
      assignments,
      writeCount(w, "assignments", assignments, flexible),
      version,
    );
    writeCreateTopicsRequestCreatableTopicConfigList(
      w,
      configs,
      writeCount(w, "configs", configs, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeCreateTopicsRequest(w: Writer, m: CreateTopicsRequestInit, version: number): void {
  const flexible = version >= 5;
  const { topics, timeoutMs = 60000, validateOnly = false, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.TimeoutMs !== undefined || raw.timeout_ms !== undefined) checkSpelling(w, m, "timeoutMs");
  if (raw.ValidateOnly !== undefined || raw.validate_only !== undefined) {
    checkSpelling(w, m, "validateOnly");
  }
  writeCreateTopicsRequestCreatableTopicList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  writeInt32(w, "timeoutMs", timeoutMs);
  if (version >= 1) writeBool(w, "validateOnly", validateOnly);
  else requireDefault(w, "validateOnly", validateOnly === false, "1+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a CreateTopicsResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 7.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeCreateTopicsResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): CreateTopicsResponse {
  return runDecode("CreateTopicsResponse", 0, 7, readCreateTopicsResponse, body, version, options);
}

/**
 * Encodes a CreateTopicsResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 7.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeCreateTopicsResponse(
  message: CreateTopicsResponseInit,
  version: number,
): Bytes {
  return runEncode("CreateTopicsResponse", 0, 7, writeCreateTopicsResponse, message, version);
}

/** The codec of CreateTopicsResponse, for registries and tracing. */
export const CreateTopicsResponseCodec: MessageCodec<
  CreateTopicsResponse,
  CreateTopicsResponseInit
> = {
  name: "CreateTopicsResponse",
  type: "response",
  module: "clients",
  apiKey: 19,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 5,
  decode: decodeCreateTopicsResponse,
  encode: encodeCreateTopicsResponse,
};

/** A struct in CreateTopicsResponse, versions 5-7. */
export interface CreateTopicsResponseCreatableTopicConfigs {
  /**
   * The name of a topic config, such as `retention.ms`, whether or not the request set it.
   *
   * Type string, versions 5+.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicConfigs.Name
   */
  name: string;
  /**
   * The value in effect, as text. It is null if the config is sensitive or has no value.
   *
   * Type string, versions 5+, nullable in 5+, secret.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicConfigs.Value
   */
  value: string | null;
  /**
   * Whether the config is fixed, so that AlterConfigs and IncrementalAlterConfigs cannot change it.
   *
   * Type bool, versions 5+.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicConfigs.ReadOnly
   */
  readOnly: boolean;
  /**
   * Where the value comes from, as a `ConfigSource`: TOPIC_CONFIG (1) if the request set it, a
   * dynamic (2, 3) or static (4) broker config, or DEFAULT_CONFIG (5).
   *
   * Type int8, versions 5+, default -1, ignorable.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicConfigs.ConfigSource
   */
  configSource: number;
  /**
   * Whether the config is a secret, such as a password, in which case `value` is null.
   *
   * Type bool, versions 5+.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicConfigs.IsSensitive
   */
  isSensitive: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding CreateTopicsResponseCreatableTopicConfigs. Omitted fields get their default value.
 */
export interface CreateTopicsResponseCreatableTopicConfigsInit {
  /**
   * The name of a topic config, such as `retention.ms`, whether or not the request set it.
   *
   * Type string, versions 5+.
   * See {@linkcode CreateTopicsResponseCreatableTopicConfigs.name}.
   */
  name: string;
  /**
   * The value in effect, as text. It is null if the config is sensitive or has no value.
   *
   * Type string, versions 5+, nullable in 5+, secret.
   * See {@linkcode CreateTopicsResponseCreatableTopicConfigs.value}.
   */
  value: string | null;
  /**
   * Whether the config is fixed, so that AlterConfigs and IncrementalAlterConfigs cannot change it.
   *
   * Type bool, versions 5+.
   * See {@linkcode CreateTopicsResponseCreatableTopicConfigs.readOnly}.
   */
  readOnly: boolean;
  /**
   * Where the value comes from, as a `ConfigSource`: TOPIC_CONFIG (1) if the request set it, a
   * dynamic (2, 3) or static (4) broker config, or DEFAULT_CONFIG (5).
   *
   * Type int8, versions 5+, default -1, ignorable.
   * See {@linkcode CreateTopicsResponseCreatableTopicConfigs.configSource}.
   */
  configSource?: number | undefined;
  /**
   * Whether the config is a secret, such as a password, in which case `value` is null.
   *
   * Type bool, versions 5+.
   * See {@linkcode CreateTopicsResponseCreatableTopicConfigs.isSensitive}.
   */
  isSensitive: boolean;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in CreateTopicsResponse, versions 0-7. */
export interface CreateTopicsResponseCreatableTopicResult {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicResult.Name
   */
  name: string;
  /**
   * The UUID that the controller assigned to the new topic (KIP-516), or the zero UUID if it
   * failed. With `validateOnly`, it does not identify any topic.
   *
   * Type uuid, versions 7+, ignorable.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicResult.TopicId
   */
  topicId: string;
  /**
   * 0 on success. Errors include TOPIC_AUTHORIZATION_FAILED (29), TOPIC_ALREADY_EXISTS (36),
   * INVALID_PARTITIONS (37), INVALID_REPLICATION_FACTOR (38), INVALID_CONFIG (40) and
   * POLICY_VIOLATION (44).
   *
   * Type int16, versions 0+.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicResult.ErrorCode
   */
  errorCode: number;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 1+, nullable in 0+, ignorable.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicResult.ErrorMessage
   */
  errorMessage: string | null;
  /**
   * TOPIC_AUTHORIZATION_FAILED (29) if the client lacks DESCRIBE_CONFIGS permission on the topic,
   * and otherwise 0. It does not prevent creation, but withholds `configs`, `numPartitions` and
   * `replicationFactor`.
   *
   * Type int16, versions 5+, tag 0 in 5+, ignorable.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicResult.TopicConfigErrorCode
   */
  topicConfigErrorCode: number;
  /**
   * How many partitions the topic has after defaults were applied, or -1 if `errorCode` or
   * `topicConfigErrorCode` is set.
   *
   * Type int32, versions 5+, default -1, ignorable.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicResult.NumPartitions
   */
  numPartitions: number;
  /**
   * How many replicas each partition has after defaults were applied, or -1 if `errorCode` or
   * `topicConfigErrorCode` is set.
   *
   * Type int16, versions 5+, default -1, ignorable.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicResult.ReplicationFactor
   */
  replicationFactor: number;
  /**
   * The effective configs of the new topic, including inherited defaults. It is empty or null if
   * `errorCode` or `topicConfigErrorCode` is set.
   *
   * Type []CreatableTopicConfigs, versions 5+, nullable in 5+, ignorable.
   *
   * @generated from CreateTopicsResponse.json CreatableTopicResult.Configs
   */
  configs: readonly CreateTopicsResponseCreatableTopicConfigs[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding CreateTopicsResponseCreatableTopicResult. Omitted fields get their default value.
 */
export interface CreateTopicsResponseCreatableTopicResultInit {
  /**
   * The topic as it was named in the request. Match results to the request by this name, and not by
   * position.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode CreateTopicsResponseCreatableTopicResult.name}.
   */
  name: string;
  /**
   * The UUID that the controller assigned to the new topic (KIP-516), or the zero UUID if it
   * failed. With `validateOnly`, it does not identify any topic.
   *
   * Type uuid, versions 7+, ignorable.
   * See {@linkcode CreateTopicsResponseCreatableTopicResult.topicId}.
   */
  topicId?: string | undefined;
  /**
   * 0 on success. Errors include TOPIC_AUTHORIZATION_FAILED (29), TOPIC_ALREADY_EXISTS (36),
   * INVALID_PARTITIONS (37), INVALID_REPLICATION_FACTOR (38), INVALID_CONFIG (40) and
   * POLICY_VIOLATION (44).
   *
   * Type int16, versions 0+.
   * See {@linkcode CreateTopicsResponseCreatableTopicResult.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * Details of the error, for people to read. It can be null or empty even if there is an error,
   * and its wording is not stable, so branch on the error code.
   *
   * Type string, versions 1+, nullable in 0+, ignorable.
   * See {@linkcode CreateTopicsResponseCreatableTopicResult.errorMessage}.
   */
  errorMessage?: string | null | undefined;
  /**
   * TOPIC_AUTHORIZATION_FAILED (29) if the client lacks DESCRIBE_CONFIGS permission on the topic,
   * and otherwise 0. It does not prevent creation, but withholds `configs`, `numPartitions` and
   * `replicationFactor`.
   *
   * Type int16, versions 5+, tag 0 in 5+, ignorable.
   * See {@linkcode CreateTopicsResponseCreatableTopicResult.topicConfigErrorCode}.
   */
  topicConfigErrorCode?: number | undefined;
  /**
   * How many partitions the topic has after defaults were applied, or -1 if `errorCode` or
   * `topicConfigErrorCode` is set.
   *
   * Type int32, versions 5+, default -1, ignorable.
   * See {@linkcode CreateTopicsResponseCreatableTopicResult.numPartitions}.
   */
  numPartitions?: number | undefined;
  /**
   * How many replicas each partition has after defaults were applied, or -1 if `errorCode` or
   * `topicConfigErrorCode` is set.
   *
   * Type int16, versions 5+, default -1, ignorable.
   * See {@linkcode CreateTopicsResponseCreatableTopicResult.replicationFactor}.
   */
  replicationFactor?: number | undefined;
  /**
   * The effective configs of the new topic, including inherited defaults. It is empty or null if
   * `errorCode` or `topicConfigErrorCode` is set.
   *
   * Type []CreatableTopicConfigs, versions 5+, nullable in 5+, ignorable.
   * See {@linkcode CreateTopicsResponseCreatableTopicResult.configs}.
   */
  configs?: readonly CreateTopicsResponseCreatableTopicConfigsInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns the outcome for each topic and, from version 5, its effective settings (KIP-525). A new
 * topic can take a moment to appear in every broker's metadata. The client finds the controller
 * again after NOT_CONTROLLER (41), and retries THROTTLING_QUOTA_EXCEEDED (89) after
 * `throttleTimeMs` (KIP-599).
 *
 * A response with API key 19. Versions: 0-7. Flexible versions: 5+.
 */
export interface CreateTopicsResponse {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 2+, ignorable.
   *
   * @generated from CreateTopicsResponse.json ThrottleTimeMs
   */
  throttleTimeMs: number;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []CreatableTopicResult, versions 0+.
   *
   * @generated from CreateTopicsResponse.json Topics
   */
  topics: readonly CreateTopicsResponseCreatableTopicResult[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns the outcome for each topic and, from version 5, its effective settings (KIP-525). A new
 * topic can take a moment to appear in every broker's metadata. The client finds the controller
 * again after NOT_CONTROLLER (41), and retries THROTTLING_QUOTA_EXCEEDED (89) after
 * `throttleTimeMs` (KIP-599).
 *
 * The input for encoding CreateTopicsResponse. Omitted fields get their default value.
 */
export interface CreateTopicsResponseInit {
  /**
   * How long the client is throttled because it exceeded a quota, in milliseconds, or 0. The broker
   * responds at once and reads no more requests from the connection for this long, so the client
   * should wait (KIP-219). Brokers before Kafka 2.0 delayed the response instead.
   *
   * Type int32, versions 2+, ignorable.
   * See {@linkcode CreateTopicsResponse.throttleTimeMs}.
   */
  throttleTimeMs?: number | undefined;
  /**
   * One entry for each topic in the request, including those that failed. The order can differ from
   * that of the request.
   *
   * Type []CreatableTopicResult, versions 0+.
   * See {@linkcode CreateTopicsResponse.topics}.
   */
  topics: readonly CreateTopicsResponseCreatableTopicResultInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readCreateTopicsResponseCreatableTopicConfigsList(
  r: Reader,
  n: number,
): readonly CreateTopicsResponseCreatableTopicConfigs[] {
  const list = allocateList<CreateTopicsResponseCreatableTopicConfigs>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: CreateTopicsResponseCreatableTopicConfigs = {
      name: readString(r, "name", COMPACT, decodeCachedText),
      value: readNullableString(r, "value", COMPACT),
      readOnly: readBool(r, "readOnly"),
      configSource: readInt8(r, "configSource"),
      isSensitive: readBool(r, "isSensitive"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readCreateTopicsResponseCreatableTopicResultTag(
  r: Reader,
  m: CreateTopicsResponseCreatableTopicResult,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.topicConfigErrorCode = readInt16(r, "topicConfigErrorCode");
      return true;
  }
  return false;
}

function readCreateTopicsResponseCreatableTopicResultList(
  r: Reader,
  n: number,
  version: number,
): readonly CreateTopicsResponseCreatableTopicResult[] {
  const flexible = version >= 5;
  const list = allocateList<CreateTopicsResponseCreatableTopicResult>(r, n, 96);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: CreateTopicsResponseCreatableTopicResult = {
      name: readString(r, "name", flexible, decodeCachedText),
      topicId: version >= 7 ? readUuid(r, "topicId") : ZERO_UUID,
      errorCode: readInt16(r, "errorCode"),
      errorMessage: version >= 1 ? readNullableString(r, "errorMessage", flexible) : "",
      topicConfigErrorCode: 0,
      numPartitions: version >= 5 ? readInt32(r, "numPartitions") : -1,
      replicationFactor: version >= 5 ? readInt16(r, "replicationFactor") : -1,
      configs: version >= 5 ? readCreateTopicsResponseCreatableTopicConfigsList(
        r,
        readNullableCount(r, "configs", flexible, 6),
      )
        : EMPTY,
    };
    if (flexible) readTags(r, m, readCreateTopicsResponseCreatableTopicResultTag);
    r.up();
    list[i] = m;
  }
  return list;
}

function readCreateTopicsResponse(r: Reader, version: number): CreateTopicsResponse {
  const flexible = version >= 5;
  const m: CreateTopicsResponse = {
    throttleTimeMs: version >= 2 ? readInt32(r, "throttleTimeMs") : 0,
    topics: readCreateTopicsResponseCreatableTopicResultList(
      r,
      readCount(
        r,
        "topics",
        flexible,
        version >= 7 ? 28 : version >= 5 ? 12 : version >= 1 ? 6 : 4,
      ),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeCreateTopicsResponseCreatableTopicConfigsList(
  w: Writer,
  list: readonly CreateTopicsResponseCreatableTopicConfigsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, value, readOnly, configSource = -1, isSensitive, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ConfigSource !== undefined || raw.config_source !== undefined) {
      checkSpelling(w, m, "configSource");
    }
    writeString(w, "name", name, COMPACT);
    writeNullableString(w, "value", value, COMPACT);
    let p = w.reserve(3);
    p = putBool(w, p, "readOnly", readOnly);
    p = putInt8(w, p, "configSource", configSource);
    putBool(w, p, "isSensitive", isSensitive);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeCreateTopicsResponseCreatableTopicResultList(
  w: Writer,
  list: readonly CreateTopicsResponseCreatableTopicResultInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 5;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      name,
      topicId = ZERO_UUID,
      errorCode = 0,
      errorMessage = "",
      topicConfigErrorCode = 0,
      numPartitions = -1,
      replicationFactor = -1,
      configs = EMPTY,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (raw.ErrorMessage !== undefined || raw.error_message !== undefined) {
      checkSpelling(w, m, "errorMessage");
    }
    if (raw.TopicConfigErrorCode !== undefined || raw.topic_config_error_code !== undefined) {
      checkSpelling(w, m, "topicConfigErrorCode");
    }
    if (raw.NumPartitions !== undefined || raw.num_partitions !== undefined) {
      checkSpelling(w, m, "numPartitions");
    }
    if (raw.ReplicationFactor !== undefined || raw.replication_factor !== undefined) {
      checkSpelling(w, m, "replicationFactor");
    }
    if (raw.Configs !== undefined) checkSpelling(w, m, "configs");
    writeString(w, "name", name, flexible);
    let p = w.reserve(18);
    if (version >= 7) p = putUuid(w, p, "topicId", topicId);
    p = putInt16(w, p, "errorCode", errorCode);
    w.position = p;
    if (version >= 1) writeNullableString(w, "errorMessage", errorMessage, flexible);
    p = w.reserve(6);
    if (version >= 5) p = putInt32(w, p, "numPartitions", numPartitions);
    if (version >= 5) p = putInt16(w, p, "replicationFactor", replicationFactor);
    w.position = p;
    if (version >= 5) {
      writeCreateTopicsResponseCreatableTopicConfigsList(
        w,
        configs,
        writeNullableCount(w, "configs", configs, flexible),
      );
    }
    if (flexible) {
      const hasTopicConfigErrorCode = topicConfigErrorCode !== 0;
      let unknown = writeTagCount(w, unknownTaggedFields, hasTopicConfigErrorCode ? 1 : 0);
      unknown = writeTagsBefore(w, unknown, 0);
      if (hasTopicConfigErrorCode) {
        const p = startTag(w, 0);
        writeInt16(w, "topicConfigErrorCode", topicConfigErrorCode);
        endTag(w, p);
      }
      writeTagsBefore(w, unknown);
    } else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeCreateTopicsResponse(w: Writer, m: CreateTopicsResponseInit, version: number): void {
  const flexible = version >= 5;
  const { throttleTimeMs = 0, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ThrottleTimeMs !== undefined || raw.throttle_time_ms !== undefined) {
    checkSpelling(w, m, "throttleTimeMs");
  }
  if (version >= 2) writeInt32(w, "throttleTimeMs", throttleTimeMs);
  writeCreateTopicsResponseCreatableTopicResultList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The CreateTopics API for clients: encodes requests and decodes responses.
 *
 * An admin client sends this to create topics (KIP-4). In KRaft, any broker forwards it to the
 * active controller; with ZooKeeper, it must be sent to the controller. It requires CREATE
 * permission on the cluster or on each topic. Kafka 4 removed versions 0 and 1.
 *
 * Returns the outcome for each topic and, from version 5, its effective settings (KIP-525). A new
 * topic can take a moment to appear in every broker's metadata. The client finds the controller
 * again after NOT_CONTROLLER (41), and retries THROTTLING_QUOTA_EXCEEDED (89) after
 * `throttleTimeMs` (KIP-599).
 *
 * See {@linkcode CreateTopicsRequest} and {@linkcode CreateTopicsResponse} for the fields.
 */
export const CreateTopics: Api<CreateTopicsRequestInit, CreateTopicsResponse> = {
  name: "CreateTopics",
  key: 19,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 5,
  throttlesFrom: 3,
  requestFields: {
    topics: [{
      name: true,
      numPartitions: true,
      replicationFactor: true,
      assignments: [{
        partitionIndex: true,
        brokerIds: true,
      }],
      configs: [{
        name: true,
        value: true,
      }],
    }],
    timeoutMs: true,
    validateOnly: true,
  },
  encodeRequest: encodeCreateTopicsRequest,
  decodeResponse: decodeCreateTopicsResponse,
  requestWriter: [encodeCreateTopicsRequest, 0, 7, writeCreateTopicsRequest],
  responseReader: [decodeCreateTopicsResponse, 0, 7, readCreateTopicsResponse],
};

/** The CreateTopics API for servers: decodes requests and encodes responses. */
export const CreateTopicsServer: ServerApi<CreateTopicsRequest, CreateTopicsResponseInit> = {
  name: "CreateTopics",
  key: 19,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 5,
  decodeRequest: decodeCreateTopicsRequest,
  encodeResponse: encodeCreateTopicsResponse,
  responseWriter: [encodeCreateTopicsResponse, 0, 7, writeCreateTopicsResponse],
  requestReader: [decodeCreateTopicsRequest, 0, 7, readCreateTopicsRequest],
};

const createTopicsRequestCreatableReplicaAssignmentShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    {
      name: "brokerIds",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
  ],
};

const createTopicsRequestCreatableTopicConfigShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], required: true },
    { name: "value", type: "string", versions: [0, 32767], nullable: [0, 32767], required: true },
  ],
};

const createTopicsRequestCreatableTopicShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName", required: true },
    { name: "numPartitions", type: "int32", versions: [0, 32767] },
    { name: "replicationFactor", type: "int16", versions: [0, 32767] },
    {
      name: "assignments",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: createTopicsRequestCreatableReplicaAssignmentShape,
    },
    {
      name: "configs",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: createTopicsRequestCreatableTopicConfigShape,
    },
  ],
};

/** Describes CreateTopicsRequest for `formatJson` and `parseJson`. */
export const createTopicsRequestShape: Shape<CreateTopicsRequest> = {
  name: "CreateTopicsRequest",
  minVersion: 0,
  maxVersion: 7,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: createTopicsRequestCreatableTopicShape,
      required: true,
    },
    { name: "timeoutMs", type: "int32", versions: [0, 32767], default: 60000 },
    { name: "validateOnly", type: "bool", versions: [1, 32767] },
  ],
};

const createTopicsResponseCreatableTopicConfigsShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [5, 32767] },
    { name: "value", type: "string", versions: [5, 32767], nullable: [5, 32767] },
    { name: "readOnly", type: "bool", versions: [5, 32767] },
    { name: "configSource", type: "int8", versions: [5, 32767], default: -1, ignorable: true },
    { name: "isSensitive", type: "bool", versions: [5, 32767] },
  ],
};

const createTopicsResponseCreatableTopicResultShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "topicId", type: "uuid", versions: [7, 32767], ignorable: true },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "errorMessage",
      type: "string",
      versions: [1, 32767],
      nullable: [0, 32767],
      ignorable: true,
    },
    {
      name: "topicConfigErrorCode",
      type: "int16",
      versions: [5, 32767],
      tagged: [5, 32767],
      ignorable: true,
    },
    { name: "numPartitions", type: "int32", versions: [5, 32767], default: -1, ignorable: true },
    {
      name: "replicationFactor",
      type: "int16",
      versions: [5, 32767],
      default: -1,
      ignorable: true,
    },
    {
      name: "configs",
      type: "struct",
      array: true,
      versions: [5, 32767],
      nullable: [5, 32767],
      ignorable: true,
      struct: createTopicsResponseCreatableTopicConfigsShape,
    },
  ],
};

/** Describes CreateTopicsResponse for `formatJson` and `parseJson`. */
export const createTopicsResponseShape: Shape<CreateTopicsResponse> = {
  name: "CreateTopicsResponse",
  minVersion: 0,
  maxVersion: 7,
  fields: [
    { name: "throttleTimeMs", type: "int32", versions: [2, 32767], ignorable: true },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: createTopicsResponseCreatableTopicResultShape,
    },
  ],
};
