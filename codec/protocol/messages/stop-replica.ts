// Generated from schemas/clients/StopReplica{Request,Response}.json. Do not edit.

/**
 * The StopReplica API (key 5), versions 0-4.
 *
 * In a ZooKeeper cluster, the controller sends this to a broker to stop its replicas of some
 * partitions, and optionally to delete their logs. It is used for topic deletion, reassignment
 * and controlled shutdown. Kafka 4 removed it.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Api,
  type Bytes,
  checkSpelling,
  CLASSIC,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  MINUS_ONE,
  putBool,
  putInt16,
  putInt32,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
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
  writeBool,
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeInt64,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a StopReplicaRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStopReplicaRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StopReplicaRequest {
  return runDecode("StopReplicaRequest", 0, 4, readStopReplicaRequest, body, version, options);
}

/**
 * Encodes a StopReplicaRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 4.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStopReplicaRequest(message: StopReplicaRequestInit, version: number): Bytes {
  return runEncode("StopReplicaRequest", 0, 4, writeStopReplicaRequest, message, version);
}

/** The codec of StopReplicaRequest, for registries and tracing. */
export const StopReplicaRequestCodec: MessageCodec<StopReplicaRequest, StopReplicaRequestInit> = {
  name: "StopReplicaRequest",
  type: "request",
  module: "clients",
  apiKey: 5,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 2,
  decode: decodeStopReplicaRequest,
  encode: encodeStopReplicaRequest,
};

/** A struct in StopReplicaRequest, versions 0. */
export interface StopReplicaRequestPartitionV0 {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0, entity type topicName.
   *
   * @generated from StopReplicaRequest.json StopReplicaPartitionV0.TopicName
   */
  topicName: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0.
   *
   * @generated from StopReplicaRequest.json StopReplicaPartitionV0.PartitionIndex
   */
  partitionIndex: number;
}

/**
 * The input for encoding StopReplicaRequestPartitionV0. Omitted fields get their default value.
 */
export interface StopReplicaRequestPartitionV0Init {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0, entity type topicName.
   * See {@linkcode StopReplicaRequestPartitionV0.topicName}.
   */
  topicName: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0.
   * See {@linkcode StopReplicaRequestPartitionV0.partitionIndex}.
   */
  partitionIndex: number;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/** A struct in StopReplicaRequest, versions 1-2. */
export interface StopReplicaRequestTopicV1 {
  /**
   * The topic whose replicas on the receiving broker are stopped.
   *
   * Type string, versions 1-2, entity type topicName.
   *
   * @generated from StopReplicaRequest.json StopReplicaTopicV1.Name
   */
  name: string;
  /**
   * The numbers of the partitions to stop. `deletePartitions` applies to all of them.
   *
   * Type []int32, versions 1-2.
   *
   * @generated from StopReplicaRequest.json StopReplicaTopicV1.PartitionIndexes
   */
  partitionIndexes: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StopReplicaRequestTopicV1. Omitted fields get their default value.
 */
export interface StopReplicaRequestTopicV1Init {
  /**
   * The topic whose replicas on the receiving broker are stopped.
   *
   * Type string, versions 1-2, entity type topicName.
   * See {@linkcode StopReplicaRequestTopicV1.name}.
   */
  name: string;
  /**
   * The numbers of the partitions to stop. `deletePartitions` applies to all of them.
   *
   * Type []int32, versions 1-2.
   * See {@linkcode StopReplicaRequestTopicV1.partitionIndexes}.
   */
  partitionIndexes: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StopReplicaRequest, versions 3-4. */
export interface StopReplicaRequestPartitionState {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 3+.
   *
   * @generated from StopReplicaRequest.json StopReplicaPartitionState.PartitionIndex
   */
  partitionIndex: number;
  /**
   * Protects against delayed requests: an epoch older than the broker's fails with
   * FENCED_LEADER_EPOCH (74). The check is skipped for -1 (unknown) and -2 (the topic is being
   * deleted).
   *
   * Type int32, versions 3+, default -1.
   *
   * @generated from StopReplicaRequest.json StopReplicaPartitionState.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * True to delete the replica's log too, as after a topic deletion or a reassignment. False stops
   * the replica and keeps its data.
   *
   * Type bool, versions 3+.
   *
   * @generated from StopReplicaRequest.json StopReplicaPartitionState.DeletePartition
   */
  deletePartition: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StopReplicaRequestPartitionState. Omitted fields get their default value.
 */
export interface StopReplicaRequestPartitionStateInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 3+.
   * See {@linkcode StopReplicaRequestPartitionState.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * Protects against delayed requests: an epoch older than the broker's fails with
   * FENCED_LEADER_EPOCH (74). The check is skipped for -1 (unknown) and -2 (the topic is being
   * deleted).
   *
   * Type int32, versions 3+, default -1.
   * See {@linkcode StopReplicaRequestPartitionState.leaderEpoch}.
   */
  leaderEpoch?: number | undefined;
  /**
   * True to delete the replica's log too, as after a topic deletion or a reassignment. False stops
   * the replica and keeps its data.
   *
   * Type bool, versions 3+.
   * See {@linkcode StopReplicaRequestPartitionState.deletePartition}.
   */
  deletePartition: boolean;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in StopReplicaRequest, versions 3-4. */
export interface StopReplicaRequestTopicState {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 3+, entity type topicName.
   *
   * @generated from StopReplicaRequest.json StopReplicaTopicState.TopicName
   */
  topicName: string;
  /**
   * One entry for each partition of this topic whose replica the broker must stop.
   *
   * Type []StopReplicaPartitionState, versions 3+.
   *
   * @generated from StopReplicaRequest.json StopReplicaTopicState.PartitionStates
   */
  partitionStates: readonly StopReplicaRequestPartitionState[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StopReplicaRequestTopicState. Omitted fields get their default value.
 */
export interface StopReplicaRequestTopicStateInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 3+, entity type topicName.
   * See {@linkcode StopReplicaRequestTopicState.topicName}.
   */
  topicName: string;
  /**
   * One entry for each partition of this topic whose replica the broker must stop.
   *
   * Type []StopReplicaPartitionState, versions 3+.
   * See {@linkcode StopReplicaRequestTopicState.partitionStates}.
   */
  partitionStates: readonly StopReplicaRequestPartitionStateInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * In a ZooKeeper cluster, the controller sends this to a broker to stop its replicas of some
 * partitions, and optionally to delete their logs. It is used for topic deletion, reassignment
 * and controlled shutdown. Kafka 4 removed it.
 *
 * A request with API key 5. Versions: 0-4. Flexible versions: 2+.
 */
export interface StopReplicaRequest {
  /**
   * The node ID of the active controller that sent the request, which the broker records in its
   * state change log.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from StopReplicaRequest.json ControllerId
   */
  controllerId: number;
  /**
   * True if the sender is a KRaft controller that manages ZooKeeper brokers during a migration
   * (KIP-866).
   *
   * Type bool, versions 4+, default false.
   *
   * @generated from StopReplicaRequest.json isKRaftController
   */
  isKRaftController: boolean;
  /**
   * Increases with each controller election. The broker rejects an epoch older than the latest that
   * it has seen with STALE_CONTROLLER_EPOCH (11).
   *
   * Type int32, versions 0+.
   *
   * @generated from StopReplicaRequest.json ControllerEpoch
   */
  controllerEpoch: number;
  /**
   * The epoch of the receiving broker's registration, or -1 to skip the check. A request that was
   * meant for the broker before it restarted fails with STALE_BROKER_EPOCH (77), as specified in
   * KIP-380.
   *
   * Type int64, versions 1+, default -1, ignorable.
   *
   * @generated from StopReplicaRequest.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /**
   * True to delete the logs of all listed replicas, or false only to stop them. From version 3,
   * each partition has its own `deletePartition`.
   *
   * Type bool, versions 0-2.
   *
   * @generated from StopReplicaRequest.json DeletePartitions
   */
  deletePartitions: boolean;
  /**
   * The replicas to stop, as a flat list that repeats the topic name. From version 1, they are
   * grouped by topic.
   *
   * Type []StopReplicaPartitionV0, versions 0.
   *
   * @generated from StopReplicaRequest.json UngroupedPartitions
   */
  ungroupedPartitions: readonly StopReplicaRequestPartitionV0[];
  /**
   * The replicas to stop, grouped by topic. From version 3, `topicStates` replaces it.
   *
   * Type []StopReplicaTopicV1, versions 1-2.
   *
   * @generated from StopReplicaRequest.json Topics
   */
  topics: readonly StopReplicaRequestTopicV1[];
  /**
   * The replicas to stop, grouped by topic, each with its own leader epoch and deletion flag
   * (KIP-570).
   *
   * Type []StopReplicaTopicState, versions 3+.
   *
   * @generated from StopReplicaRequest.json TopicStates
   */
  topicStates: readonly StopReplicaRequestTopicState[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * In a ZooKeeper cluster, the controller sends this to a broker to stop its replicas of some
 * partitions, and optionally to delete their logs. It is used for topic deletion, reassignment
 * and controlled shutdown. Kafka 4 removed it.
 *
 * The input for encoding StopReplicaRequest. Omitted fields get their default value.
 */
export interface StopReplicaRequestInit {
  /**
   * The node ID of the active controller that sent the request, which the broker records in its
   * state change log.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode StopReplicaRequest.controllerId}.
   */
  controllerId: number;
  /**
   * True if the sender is a KRaft controller that manages ZooKeeper brokers during a migration
   * (KIP-866).
   *
   * Type bool, versions 4+, default false.
   * See {@linkcode StopReplicaRequest.isKRaftController}.
   */
  isKRaftController?: boolean | undefined;
  /**
   * Increases with each controller election. The broker rejects an epoch older than the latest that
   * it has seen with STALE_CONTROLLER_EPOCH (11).
   *
   * Type int32, versions 0+.
   * See {@linkcode StopReplicaRequest.controllerEpoch}.
   */
  controllerEpoch: number;
  /**
   * The epoch of the receiving broker's registration, or -1 to skip the check. A request that was
   * meant for the broker before it restarted fails with STALE_BROKER_EPOCH (77), as specified in
   * KIP-380.
   *
   * Type int64, versions 1+, default -1, ignorable.
   * See {@linkcode StopReplicaRequest.brokerEpoch}.
   */
  brokerEpoch?: bigint | undefined;
  /**
   * True to delete the logs of all listed replicas, or false only to stop them. From version 3,
   * each partition has its own `deletePartition`.
   *
   * Type bool, versions 0-2.
   * See {@linkcode StopReplicaRequest.deletePartitions}.
   */
  deletePartitions?: boolean | undefined;
  /**
   * The replicas to stop, as a flat list that repeats the topic name. From version 1, they are
   * grouped by topic.
   *
   * Type []StopReplicaPartitionV0, versions 0.
   * See {@linkcode StopReplicaRequest.ungroupedPartitions}.
   */
  ungroupedPartitions?: readonly StopReplicaRequestPartitionV0Init[] | undefined;
  /**
   * The replicas to stop, grouped by topic. From version 3, `topicStates` replaces it.
   *
   * Type []StopReplicaTopicV1, versions 1-2.
   * See {@linkcode StopReplicaRequest.topics}.
   */
  topics?: readonly StopReplicaRequestTopicV1Init[] | undefined;
  /**
   * The replicas to stop, grouped by topic, each with its own leader epoch and deletion flag
   * (KIP-570).
   *
   * Type []StopReplicaTopicState, versions 3+.
   * See {@linkcode StopReplicaRequest.topicStates}.
   */
  topicStates?: readonly StopReplicaRequestTopicStateInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStopReplicaRequestPartitionV0List(
  r: Reader,
  n: number,
): readonly StopReplicaRequestPartitionV0[] {
  const list = allocateList<StopReplicaRequestPartitionV0>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StopReplicaRequestPartitionV0 = {
      topicName: readString(r, "topicName", CLASSIC, decodeCachedText),
      partitionIndex: readInt32(r, "partitionIndex"),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readStopReplicaRequestTopicV1List(
  r: Reader,
  n: number,
  version: number,
): readonly StopReplicaRequestTopicV1[] {
  const flexible = version >= 2;
  const list = allocateList<StopReplicaRequestTopicV1>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StopReplicaRequestTopicV1 = {
      name: readString(r, "name", flexible, decodeCachedText),
      partitionIndexes: readInt32s(r, "partitionIndexes", flexible),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStopReplicaRequestPartitionStateList(
  r: Reader,
  n: number,
): readonly StopReplicaRequestPartitionState[] {
  const list = allocateList<StopReplicaRequestPartitionState>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StopReplicaRequestPartitionState = {
      partitionIndex: readInt32(r, "partitionIndex"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      deletePartition: readBool(r, "deletePartition"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStopReplicaRequestTopicStateList(
  r: Reader,
  n: number,
): readonly StopReplicaRequestTopicState[] {
  const list = allocateList<StopReplicaRequestTopicState>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StopReplicaRequestTopicState = {
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      partitionStates: readStopReplicaRequestPartitionStateList(
        r,
        readCount(r, "partitionStates", COMPACT, 10),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStopReplicaRequest(r: Reader, version: number): StopReplicaRequest {
  const flexible = version >= 2;
  const m: StopReplicaRequest = {
    controllerId: readInt32(r, "controllerId"),
    isKRaftController: version >= 4 ? readBool(r, "isKRaftController") : false,
    controllerEpoch: readInt32(r, "controllerEpoch"),
    brokerEpoch: version >= 1 ? readInt64(r, "brokerEpoch") : MINUS_ONE,
    deletePartitions: version >= 3 ? false : readBool(r, "deletePartitions"),
    ungroupedPartitions: version >= 1 ? EMPTY
      : readStopReplicaRequestPartitionV0List(r, readCount(r, "ungroupedPartitions", flexible, 6)),
    topics: version >= 1 && version <= 2
      ? readStopReplicaRequestTopicV1List(
        r,
        readCount(r, "topics", flexible, version >= 2 ? 3 : 6),
        version,
      )
      : EMPTY,
    topicStates: version >= 3 ? readStopReplicaRequestTopicStateList(
      r,
      readCount(r, "topicStates", flexible, 3),
    )
      : EMPTY,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeStopReplicaRequestPartitionV0List(
  w: Writer,
  list: readonly StopReplicaRequestPartitionV0Init[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitionIndex, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, CLASSIC);
    writeInt32(w, "partitionIndex", partitionIndex);
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStopReplicaRequestTopicV1List(
  w: Writer,
  list: readonly StopReplicaRequestTopicV1Init[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { name, partitionIndexes, unknownTaggedFields } = m;
    writeString(w, "name", name, flexible);
    writeInt32s(w, "partitionIndexes", partitionIndexes, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStopReplicaRequestPartitionStateList(
  w: Writer,
  list: readonly StopReplicaRequestPartitionStateInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, leaderEpoch = -1, deletePartition, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
      checkSpelling(w, m, "leaderEpoch");
    }
    let p = w.reserve(9);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    putBool(w, p, "deletePartition", deletePartition);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStopReplicaRequestTopicStateList(
  w: Writer,
  list: readonly StopReplicaRequestTopicStateInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitionStates, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, COMPACT);
    writeStopReplicaRequestPartitionStateList(
      w,
      partitionStates,
      writeCount(w, "partitionStates", partitionStates, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStopReplicaRequest(w: Writer, m: StopReplicaRequestInit, version: number): void {
  const flexible = version >= 2;
  const {
    controllerId,
    isKRaftController = false,
    controllerEpoch,
    brokerEpoch = MINUS_ONE,
    deletePartitions = false,
    ungroupedPartitions = EMPTY,
    topics = EMPTY,
    topicStates = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.IsKRaftController !== undefined || raw.is_kraft_controller !== undefined) {
    checkSpelling(w, m, "isKRaftController");
  }
  if (raw.BrokerEpoch !== undefined || raw.broker_epoch !== undefined) {
    checkSpelling(w, m, "brokerEpoch");
  }
  if (raw.DeletePartitions !== undefined || raw.delete_partitions !== undefined) {
    checkSpelling(w, m, "deletePartitions");
  }
  if (raw.UngroupedPartitions !== undefined || raw.ungrouped_partitions !== undefined) {
    checkSpelling(w, m, "ungroupedPartitions");
  }
  if (raw.Topics !== undefined) checkSpelling(w, m, "topics");
  if (raw.TopicStates !== undefined || raw.topic_states !== undefined) {
    checkSpelling(w, m, "topicStates");
  }
  writeInt32(w, "controllerId", controllerId);
  if (version >= 4) writeBool(w, "isKRaftController", isKRaftController);
  else requireDefault(w, "isKRaftController", isKRaftController === false, "4+");
  writeInt32(w, "controllerEpoch", controllerEpoch);
  if (version >= 1) writeInt64(w, "brokerEpoch", brokerEpoch);
  if (version >= 3) requireDefault(w, "deletePartitions", deletePartitions === false, "0-2");
  else writeBool(w, "deletePartitions", deletePartitions);
  if (version >= 1) requireDefault(w, "ungroupedPartitions", isEmptyList(ungroupedPartitions), "0");
  else {
    writeStopReplicaRequestPartitionV0List(
      w,
      ungroupedPartitions,
      writeCount(w, "ungroupedPartitions", ungroupedPartitions, flexible),
    );
  }
  if (version >= 1 && version <= 2) {
    writeStopReplicaRequestTopicV1List(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
      version,
    );
  }
  else requireDefault(w, "topics", isEmptyList(topics), "1-2");
  if (version >= 3) {
    writeStopReplicaRequestTopicStateList(
      w,
      topicStates,
      writeCount(w, "topicStates", topicStates, flexible),
    );
  }
  else requireDefault(w, "topicStates", isEmptyList(topicStates), "3+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a StopReplicaResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 4.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStopReplicaResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StopReplicaResponse {
  return runDecode("StopReplicaResponse", 0, 4, readStopReplicaResponse, body, version, options);
}

/**
 * Encodes a StopReplicaResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 4.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStopReplicaResponse(
  message: StopReplicaResponseInit,
  version: number,
): Bytes {
  return runEncode("StopReplicaResponse", 0, 4, writeStopReplicaResponse, message, version);
}

/** The codec of StopReplicaResponse, for registries and tracing. */
export const StopReplicaResponseCodec: MessageCodec<
  StopReplicaResponse,
  StopReplicaResponseInit
> = {
  name: "StopReplicaResponse",
  type: "response",
  module: "clients",
  apiKey: 5,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 2,
  decode: decodeStopReplicaResponse,
  encode: encodeStopReplicaResponse,
};

/** A struct in StopReplicaResponse, versions 0-4. */
export interface StopReplicaResponsePartitionError {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from StopReplicaResponse.json StopReplicaPartitionError.TopicName
   */
  topicName: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from StopReplicaResponse.json StopReplicaPartitionError.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the replica was stopped or did not exist. Errors include KAFKA_STORAGE_ERROR (56) for an
   * offline log directory, and FENCED_LEADER_EPOCH (74).
   *
   * Type int16, versions 0+.
   *
   * @generated from StopReplicaResponse.json StopReplicaPartitionError.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StopReplicaResponsePartitionError. Omitted fields get their default value.
 */
export interface StopReplicaResponsePartitionErrorInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode StopReplicaResponsePartitionError.topicName}.
   */
  topicName: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode StopReplicaResponsePartitionError.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the replica was stopped or did not exist. Errors include KAFKA_STORAGE_ERROR (56) for an
   * offline log directory, and FENCED_LEADER_EPOCH (74).
   *
   * Type int16, versions 0+.
   * See {@linkcode StopReplicaResponsePartitionError.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reports to the controller whether each replica was stopped or deleted. The controller completes
 * the deletion of a topic only after all of its replicas are reported as deleted.
 *
 * A response with API key 5. Versions: 0-4. Flexible versions: 2+.
 */
export interface StopReplicaResponse {
  /**
   * An error for the whole request, or 0. Errors include STALE_CONTROLLER_EPOCH (11),
   * CLUSTER_AUTHORIZATION_FAILED (31) and STALE_BROKER_EPOCH (77).
   *
   * Type int16, versions 0+.
   *
   * @generated from StopReplicaResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The outcome for each partition, including those that succeeded. It is empty if the request had
   * a stale controller or broker epoch.
   *
   * Type []StopReplicaPartitionError, versions 0+.
   *
   * @generated from StopReplicaResponse.json PartitionErrors
   */
  partitionErrors: readonly StopReplicaResponsePartitionError[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports to the controller whether each replica was stopped or deleted. The controller completes
 * the deletion of a topic only after all of its replicas are reported as deleted.
 *
 * The input for encoding StopReplicaResponse. Omitted fields get their default value.
 */
export interface StopReplicaResponseInit {
  /**
   * An error for the whole request, or 0. Errors include STALE_CONTROLLER_EPOCH (11),
   * CLUSTER_AUTHORIZATION_FAILED (31) and STALE_BROKER_EPOCH (77).
   *
   * Type int16, versions 0+.
   * See {@linkcode StopReplicaResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The outcome for each partition, including those that succeeded. It is empty if the request had
   * a stale controller or broker epoch.
   *
   * Type []StopReplicaPartitionError, versions 0+.
   * See {@linkcode StopReplicaResponse.partitionErrors}.
   */
  partitionErrors: readonly StopReplicaResponsePartitionErrorInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStopReplicaResponsePartitionErrorList(
  r: Reader,
  n: number,
  version: number,
): readonly StopReplicaResponsePartitionError[] {
  const flexible = version >= 2;
  const list = allocateList<StopReplicaResponsePartitionError>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StopReplicaResponsePartitionError = {
      topicName: readString(r, "topicName", flexible, decodeCachedText),
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStopReplicaResponse(r: Reader, version: number): StopReplicaResponse {
  const flexible = version >= 2;
  const m: StopReplicaResponse = {
    errorCode: readInt16(r, "errorCode"),
    partitionErrors: readStopReplicaResponsePartitionErrorList(
      r,
      readCount(r, "partitionErrors", flexible, 8),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeStopReplicaResponsePartitionErrorList(
  w: Writer,
  list: readonly StopReplicaResponsePartitionErrorInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 2;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitionIndex, errorCode = 0, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    writeString(w, "topicName", topicName, flexible);
    let p = w.reserve(6);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt16(w, p, "errorCode", errorCode);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStopReplicaResponse(w: Writer, m: StopReplicaResponseInit, version: number): void {
  const flexible = version >= 2;
  const { errorCode = 0, partitionErrors, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  writeInt16(w, "errorCode", errorCode);
  writeStopReplicaResponsePartitionErrorList(
    w,
    partitionErrors,
    writeCount(w, "partitionErrors", partitionErrors, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The StopReplica API for clients: encodes requests and decodes responses.
 *
 * In a ZooKeeper cluster, the controller sends this to a broker to stop its replicas of some
 * partitions, and optionally to delete their logs. It is used for topic deletion, reassignment
 * and controlled shutdown. Kafka 4 removed it.
 *
 * Reports to the controller whether each replica was stopped or deleted. The controller completes
 * the deletion of a topic only after all of its replicas are reported as deleted.
 *
 * See {@linkcode StopReplicaRequest} and {@linkcode StopReplicaResponse} for the fields.
 */
export const StopReplica: Api<StopReplicaRequestInit, StopReplicaResponse> = {
  name: "StopReplica",
  key: 5,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 2,
  requestFields: {
    controllerId: true,
    isKRaftController: true,
    controllerEpoch: true,
    brokerEpoch: true,
    deletePartitions: true,
    ungroupedPartitions: [{
      topicName: true,
      partitionIndex: true,
    }],
    topics: [{
      name: true,
      partitionIndexes: true,
    }],
    topicStates: [{
      topicName: true,
      partitionStates: [{
        partitionIndex: true,
        leaderEpoch: true,
        deletePartition: true,
      }],
    }],
  },
  encodeRequest: encodeStopReplicaRequest,
  decodeResponse: decodeStopReplicaResponse,
  requestWriter: [encodeStopReplicaRequest, 0, 4, writeStopReplicaRequest],
  responseReader: [decodeStopReplicaResponse, 0, 4, readStopReplicaResponse],
};

/** The StopReplica API for servers: decodes requests and encodes responses. */
export const StopReplicaServer: ServerApi<StopReplicaRequest, StopReplicaResponseInit> = {
  name: "StopReplica",
  key: 5,
  minVersion: 0,
  maxVersion: 4,
  flexibleFrom: 2,
  decodeRequest: decodeStopReplicaRequest,
  encodeResponse: encodeStopReplicaResponse,
  responseWriter: [encodeStopReplicaResponse, 0, 4, writeStopReplicaResponse],
  requestReader: [decodeStopReplicaRequest, 0, 4, readStopReplicaRequest],
};

const stopReplicaRequestPartitionV0Shape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [0, 0],
      entityType: "topicName",
      required: true,
    },
    { name: "partitionIndex", type: "int32", versions: [0, 0], required: true },
  ],
};

const stopReplicaRequestTopicV1Shape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [1, 2], entityType: "topicName", required: true },
    { name: "partitionIndexes", type: "int32", array: true, versions: [1, 2], required: true },
  ],
};

const stopReplicaRequestPartitionStateShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [3, 32767], required: true },
    { name: "leaderEpoch", type: "int32", versions: [3, 32767], default: -1 },
    { name: "deletePartition", type: "bool", versions: [3, 32767], required: true },
  ],
};

const stopReplicaRequestTopicStateShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [3, 32767],
      entityType: "topicName",
      required: true,
    },
    {
      name: "partitionStates",
      type: "struct",
      array: true,
      versions: [3, 32767],
      struct: stopReplicaRequestPartitionStateShape,
      required: true,
    },
  ],
};

/** Describes StopReplicaRequest for `formatJson` and `parseJson`. */
export const stopReplicaRequestShape: Shape<StopReplicaRequest> = {
  name: "StopReplicaRequest",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    {
      name: "controllerId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "isKRaftController", type: "bool", versions: [4, 32767] },
    { name: "controllerEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "brokerEpoch", type: "int64", versions: [1, 32767], default: -1n, ignorable: true },
    { name: "deletePartitions", type: "bool", versions: [0, 2] },
    {
      name: "ungroupedPartitions",
      type: "struct",
      array: true,
      versions: [0, 0],
      struct: stopReplicaRequestPartitionV0Shape,
    },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [1, 2],
      struct: stopReplicaRequestTopicV1Shape,
    },
    {
      name: "topicStates",
      type: "struct",
      array: true,
      versions: [3, 32767],
      struct: stopReplicaRequestTopicStateShape,
    },
  ],
};

const stopReplicaResponsePartitionErrorShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

/** Describes StopReplicaResponse for `formatJson` and `parseJson`. */
export const stopReplicaResponseShape: Shape<StopReplicaResponse> = {
  name: "StopReplicaResponse",
  minVersion: 0,
  maxVersion: 4,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "partitionErrors",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: stopReplicaResponsePartitionErrorShape,
    },
  ],
};
