// Generated from schemas/clients/LeaderAndIsr{Request,Response}.json. Do not edit.

/**
 * The LeaderAndIsr API (key 4), versions 0-7.
 *
 * In a ZooKeeper cluster, the controller sends this to the brokers that host a partition to make
 * each of them its leader or a follower, creating the replica if necessary. A KRaft controller
 * also sends it to ZooKeeper brokers during a migration (KIP-866). Kafka 4 removed it; KRaft
 * brokers read these changes from the metadata log.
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
  putBool,
  putInt16,
  putInt32,
  putInt8,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readInt8,
  readString,
  readTags,
  readUuid,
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
  writeInt8,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a LeaderAndIsrRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 7.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeLeaderAndIsrRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LeaderAndIsrRequest {
  return runDecode("LeaderAndIsrRequest", 0, 7, readLeaderAndIsrRequest, body, version, options);
}

/**
 * Encodes a LeaderAndIsrRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 7.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeLeaderAndIsrRequest(
  message: LeaderAndIsrRequestInit,
  version: number,
): Bytes {
  return runEncode("LeaderAndIsrRequest", 0, 7, writeLeaderAndIsrRequest, message, version);
}

/** The codec of LeaderAndIsrRequest, for registries and tracing. */
export const LeaderAndIsrRequestCodec: MessageCodec<
  LeaderAndIsrRequest,
  LeaderAndIsrRequestInit
> = {
  name: "LeaderAndIsrRequest",
  type: "request",
  module: "clients",
  apiKey: 4,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 4,
  decode: decodeLeaderAndIsrRequest,
  encode: encodeLeaderAndIsrRequest,
};

/** A struct in LeaderAndIsrRequest, versions 0-7. */
export interface LeaderAndIsrRequestPartitionState {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0-1, ignorable, entity type topicName.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.TopicName
   */
  topicName: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The epoch of the controller that last changed this partition's leader or ISR, which can be
   * older than that of the sender.
   *
   * Type int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.ControllerEpoch
   */
  controllerEpoch: number;
  /**
   * The ID of the broker that leads the partition, or -1 if none does. The receiver becomes the
   * leader if this is its own ID, and a follower otherwise.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.Leader
   */
  leader: number;
  /**
   * Increases when the controller changes the partition's leadership. If it is older than the epoch
   * that the broker has, the entry fails with STALE_CONTROLLER_EPOCH (11).
   *
   * Type int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The broker IDs of the in-sync replicas. The leader advances the high watermark only over
   * records that all of them have.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.Isr
   */
  isr: readonly number[];
  /**
   * The version of the partition's state, which increases with each change of leader or ISR. The
   * leader includes it when it changes the ISR, so that a stale change is rejected.
   *
   * Type int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.PartitionEpoch
   */
  partitionEpoch: number;
  /**
   * The IDs of all brokers that are assigned a replica, with the preferred leader first. During a
   * reassignment, it includes both the old and the new replicas.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.Replicas
   */
  replicas: readonly number[];
  /**
   * The members of `replicas` that a reassignment in progress is adding (KIP-455). It is empty if
   * there is no reassignment.
   *
   * Type []int32, versions 3+, ignorable, entity type brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.AddingReplicas
   */
  addingReplicas: readonly number[];
  /**
   * The members of `replicas` that will be dropped when the reassignment in progress completes
   * (KIP-455). It is empty if there is no reassignment.
   *
   * Type []int32, versions 3+, ignorable, entity type brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.RemovingReplicas
   */
  removingReplicas: readonly number[];
  /**
   * True if the replica is being created. Otherwise, a broker with an offline log directory does
   * not create a missing log, because the data could be in that directory (KIP-112).
   *
   * Type bool, versions 1+, default false, ignorable.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.IsNew
   */
  isNew: boolean;
  /**
   * 1 (RECOVERING) if the leader was chosen in an unclean election and has not yet reported that it
   * has recovered, and otherwise 0 (RECOVERED), as specified in KIP-704.
   *
   * Type int8, versions 6+, default 0.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrPartitionState.LeaderRecoveryState
   */
  leaderRecoveryState: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding LeaderAndIsrRequestPartitionState. Omitted fields get their default value.
 */
export interface LeaderAndIsrRequestPartitionStateInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0-1, ignorable, entity type topicName.
   * See {@linkcode LeaderAndIsrRequestPartitionState.topicName}.
   */
  topicName?: string | undefined;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode LeaderAndIsrRequestPartitionState.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The epoch of the controller that last changed this partition's leader or ISR, which can be
   * older than that of the sender.
   *
   * Type int32, versions 0+.
   * See {@linkcode LeaderAndIsrRequestPartitionState.controllerEpoch}.
   */
  controllerEpoch: number;
  /**
   * The ID of the broker that leads the partition, or -1 if none does. The receiver becomes the
   * leader if this is its own ID, and a follower otherwise.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode LeaderAndIsrRequestPartitionState.leader}.
   */
  leader: number;
  /**
   * Increases when the controller changes the partition's leadership. If it is older than the epoch
   * that the broker has, the entry fails with STALE_CONTROLLER_EPOCH (11).
   *
   * Type int32, versions 0+.
   * See {@linkcode LeaderAndIsrRequestPartitionState.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * The broker IDs of the in-sync replicas. The leader advances the high watermark only over
   * records that all of them have.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode LeaderAndIsrRequestPartitionState.isr}.
   */
  isr: readonly number[];
  /**
   * The version of the partition's state, which increases with each change of leader or ISR. The
   * leader includes it when it changes the ISR, so that a stale change is rejected.
   *
   * Type int32, versions 0+.
   * See {@linkcode LeaderAndIsrRequestPartitionState.partitionEpoch}.
   */
  partitionEpoch: number;
  /**
   * The IDs of all brokers that are assigned a replica, with the preferred leader first. During a
   * reassignment, it includes both the old and the new replicas.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode LeaderAndIsrRequestPartitionState.replicas}.
   */
  replicas: readonly number[];
  /**
   * The members of `replicas` that a reassignment in progress is adding (KIP-455). It is empty if
   * there is no reassignment.
   *
   * Type []int32, versions 3+, ignorable, entity type brokerId.
   * See {@linkcode LeaderAndIsrRequestPartitionState.addingReplicas}.
   */
  addingReplicas?: readonly number[] | undefined;
  /**
   * The members of `replicas` that will be dropped when the reassignment in progress completes
   * (KIP-455). It is empty if there is no reassignment.
   *
   * Type []int32, versions 3+, ignorable, entity type brokerId.
   * See {@linkcode LeaderAndIsrRequestPartitionState.removingReplicas}.
   */
  removingReplicas?: readonly number[] | undefined;
  /**
   * True if the replica is being created. Otherwise, a broker with an offline log directory does
   * not create a missing log, because the data could be in that directory (KIP-112).
   *
   * Type bool, versions 1+, default false, ignorable.
   * See {@linkcode LeaderAndIsrRequestPartitionState.isNew}.
   */
  isNew?: boolean | undefined;
  /**
   * 1 (RECOVERING) if the leader was chosen in an unclean election and has not yet reported that it
   * has recovered, and otherwise 0 (RECOVERED), as specified in KIP-704.
   *
   * Type int8, versions 6+, default 0.
   * See {@linkcode LeaderAndIsrRequestPartitionState.leaderRecoveryState}.
   */
  leaderRecoveryState?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in LeaderAndIsrRequest, versions 2-7. */
export interface LeaderAndIsrRequestTopicState {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 2+, entity type topicName.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrTopicState.TopicName
   */
  topicName: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 5+, ignorable.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrTopicState.TopicId
   */
  topicId: string;
  /**
   * One entry for each partition of this topic that the broker must lead or follow.
   *
   * Type []LeaderAndIsrPartitionState, versions 2+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrTopicState.PartitionStates
   */
  partitionStates: readonly LeaderAndIsrRequestPartitionState[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding LeaderAndIsrRequestTopicState. Omitted fields get their default value.
 */
export interface LeaderAndIsrRequestTopicStateInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 2+, entity type topicName.
   * See {@linkcode LeaderAndIsrRequestTopicState.topicName}.
   */
  topicName: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 5+, ignorable.
   * See {@linkcode LeaderAndIsrRequestTopicState.topicId}.
   */
  topicId?: string | undefined;
  /**
   * One entry for each partition of this topic that the broker must lead or follow.
   *
   * Type []LeaderAndIsrPartitionState, versions 2+.
   * See {@linkcode LeaderAndIsrRequestTopicState.partitionStates}.
   */
  partitionStates: readonly LeaderAndIsrRequestPartitionStateInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in LeaderAndIsrRequest, versions 0-7. */
export interface LeaderAndIsrRequestLiveLeader {
  /**
   * The ID by which the `leader` field of a partition refers to this broker.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrLiveLeader.BrokerId
   */
  brokerId: number;
  /**
   * The host name or IP address that the leader advertises on the inter-broker listener.
   *
   * Type string, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrLiveLeader.HostName
   */
  hostName: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LeaderAndIsrLiveLeader.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding LeaderAndIsrRequestLiveLeader. Omitted fields get their default value.
 */
export interface LeaderAndIsrRequestLiveLeaderInit {
  /**
   * The ID by which the `leader` field of a partition refers to this broker.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode LeaderAndIsrRequestLiveLeader.brokerId}.
   */
  brokerId: number;
  /**
   * The host name or IP address that the leader advertises on the inter-broker listener.
   *
   * Type string, versions 0+.
   * See {@linkcode LeaderAndIsrRequestLiveLeader.hostName}.
   */
  hostName: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 0+.
   * See {@linkcode LeaderAndIsrRequestLiveLeader.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * In a ZooKeeper cluster, the controller sends this to the brokers that host a partition to make
 * each of them its leader or a follower, creating the replica if necessary. A KRaft controller
 * also sends it to ZooKeeper brokers during a migration (KIP-866). Kafka 4 removed it; KRaft
 * brokers read these changes from the metadata log.
 *
 * A request with API key 4. Versions: 0-7. Flexible versions: 4+.
 */
export interface LeaderAndIsrRequest {
  /**
   * The node ID of the active controller that sent the request, which the broker records in its
   * state change log.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from LeaderAndIsrRequest.json ControllerId
   */
  controllerId: number;
  /**
   * True if the sender is a KRaft controller that manages ZooKeeper brokers during a migration
   * (KIP-866).
   *
   * Type bool, versions 7+, default false.
   *
   * @generated from LeaderAndIsrRequest.json isKRaftController
   */
  isKRaftController: boolean;
  /**
   * Increases with each controller election. The broker rejects an epoch older than the latest that
   * it has seen with STALE_CONTROLLER_EPOCH (11).
   *
   * Type int32, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json ControllerEpoch
   */
  controllerEpoch: number;
  /**
   * The epoch of the receiving broker's registration, or -1 to skip the check. A request that was
   * meant for the broker before it restarted fails with STALE_BROKER_EPOCH (77), as specified in
   * KIP-380.
   *
   * Type int64, versions 2+, default -1, ignorable.
   *
   * @generated from LeaderAndIsrRequest.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /**
   * 0 for unknown, 1 for incremental, or 2 for full, meaning that all of the broker's replicas are
   * listed. During a migration to KRaft, the broker treats logs that a full request omits as stray.
   *
   * Type int8, versions 5+.
   *
   * @generated from LeaderAndIsrRequest.json Type
   */
  type: number;
  /**
   * The partition states as a flat list, in which each entry names its topic. Later versions use
   * `topicStates` instead.
   *
   * Type []LeaderAndIsrPartitionState, versions 0-1.
   *
   * @generated from LeaderAndIsrRequest.json UngroupedPartitionStates
   */
  ungroupedPartitionStates: readonly LeaderAndIsrRequestPartitionState[];
  /**
   * The new state of partitions that have a replica on the receiving broker, grouped by topic.
   *
   * Type []LeaderAndIsrTopicState, versions 2+.
   *
   * @generated from LeaderAndIsrRequest.json TopicStates
   */
  topicStates: readonly LeaderAndIsrRequestTopicState[];
  /**
   * The addresses of the live leaders of the listed partitions, on the inter-broker listener. Kafka
   * 3.9 brokers ignore them, and use the addresses from UpdateMetadata instead.
   *
   * Type []LeaderAndIsrLiveLeader, versions 0+.
   *
   * @generated from LeaderAndIsrRequest.json LiveLeaders
   */
  liveLeaders: readonly LeaderAndIsrRequestLiveLeader[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * In a ZooKeeper cluster, the controller sends this to the brokers that host a partition to make
 * each of them its leader or a follower, creating the replica if necessary. A KRaft controller
 * also sends it to ZooKeeper brokers during a migration (KIP-866). Kafka 4 removed it; KRaft
 * brokers read these changes from the metadata log.
 *
 * The input for encoding LeaderAndIsrRequest. Omitted fields get their default value.
 */
export interface LeaderAndIsrRequestInit {
  /**
   * The node ID of the active controller that sent the request, which the broker records in its
   * state change log.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode LeaderAndIsrRequest.controllerId}.
   */
  controllerId: number;
  /**
   * True if the sender is a KRaft controller that manages ZooKeeper brokers during a migration
   * (KIP-866).
   *
   * Type bool, versions 7+, default false.
   * See {@linkcode LeaderAndIsrRequest.isKRaftController}.
   */
  isKRaftController?: boolean | undefined;
  /**
   * Increases with each controller election. The broker rejects an epoch older than the latest that
   * it has seen with STALE_CONTROLLER_EPOCH (11).
   *
   * Type int32, versions 0+.
   * See {@linkcode LeaderAndIsrRequest.controllerEpoch}.
   */
  controllerEpoch: number;
  /**
   * The epoch of the receiving broker's registration, or -1 to skip the check. A request that was
   * meant for the broker before it restarted fails with STALE_BROKER_EPOCH (77), as specified in
   * KIP-380.
   *
   * Type int64, versions 2+, default -1, ignorable.
   * See {@linkcode LeaderAndIsrRequest.brokerEpoch}.
   */
  brokerEpoch?: bigint | undefined;
  /**
   * 0 for unknown, 1 for incremental, or 2 for full, meaning that all of the broker's replicas are
   * listed. During a migration to KRaft, the broker treats logs that a full request omits as stray.
   *
   * Type int8, versions 5+.
   * See {@linkcode LeaderAndIsrRequest.type}.
   */
  type?: number | undefined;
  /**
   * The partition states as a flat list, in which each entry names its topic. Later versions use
   * `topicStates` instead.
   *
   * Type []LeaderAndIsrPartitionState, versions 0-1.
   * See {@linkcode LeaderAndIsrRequest.ungroupedPartitionStates}.
   */
  ungroupedPartitionStates?: readonly LeaderAndIsrRequestPartitionStateInit[] | undefined;
  /**
   * The new state of partitions that have a replica on the receiving broker, grouped by topic.
   *
   * Type []LeaderAndIsrTopicState, versions 2+.
   * See {@linkcode LeaderAndIsrRequest.topicStates}.
   */
  topicStates?: readonly LeaderAndIsrRequestTopicStateInit[] | undefined;
  /**
   * The addresses of the live leaders of the listed partitions, on the inter-broker listener. Kafka
   * 3.9 brokers ignore them, and use the addresses from UpdateMetadata instead.
   *
   * Type []LeaderAndIsrLiveLeader, versions 0+.
   * See {@linkcode LeaderAndIsrRequest.liveLeaders}.
   */
  liveLeaders: readonly LeaderAndIsrRequestLiveLeaderInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readLeaderAndIsrRequestPartitionStateList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaderAndIsrRequestPartitionState[] {
  const flexible = version >= 4;
  const list = allocateList<LeaderAndIsrRequestPartitionState>(r, n, 128);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaderAndIsrRequestPartitionState = {
      topicName: version >= 2 ? "" : readString(r, "topicName", flexible, decodeCachedText),
      partitionIndex: readInt32(r, "partitionIndex"),
      controllerEpoch: readInt32(r, "controllerEpoch"),
      leader: readInt32(r, "leader"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      isr: readInt32s(r, "isr", flexible),
      partitionEpoch: readInt32(r, "partitionEpoch"),
      replicas: readInt32s(r, "replicas", flexible),
      addingReplicas: version >= 3 ? readInt32s(r, "addingReplicas", flexible) : EMPTY,
      removingReplicas: version >= 3 ? readInt32s(r, "removingReplicas", flexible) : EMPTY,
      isNew: version >= 1 ? readBool(r, "isNew") : false,
      leaderRecoveryState: version >= 6 ? readInt8(r, "leaderRecoveryState") : 0,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaderAndIsrRequestTopicStateList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaderAndIsrRequestTopicState[] {
  const flexible = version >= 4;
  const list = allocateList<LeaderAndIsrRequestTopicState>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaderAndIsrRequestTopicState = {
      topicName: readString(r, "topicName", flexible, decodeCachedText),
      topicId: version >= 5 ? readUuid(r, "topicId") : ZERO_UUID,
      partitionStates: readLeaderAndIsrRequestPartitionStateList(
        r,
        readCount(
          r,
          "partitionStates",
          flexible,
          version >= 6 ? 27 : version >= 4 ? 26 : version >= 3 ? 37 : 29,
        ),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaderAndIsrRequestLiveLeaderList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaderAndIsrRequestLiveLeader[] {
  const flexible = version >= 4;
  const list = allocateList<LeaderAndIsrRequestLiveLeader>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaderAndIsrRequestLiveLeader = {
      brokerId: readInt32(r, "brokerId"),
      hostName: readString(r, "hostName", flexible, decodeCachedText),
      port: readInt32(r, "port"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaderAndIsrRequest(r: Reader, version: number): LeaderAndIsrRequest {
  const flexible = version >= 4;
  const m: LeaderAndIsrRequest = {
    controllerId: readInt32(r, "controllerId"),
    isKRaftController: version >= 7 ? readBool(r, "isKRaftController") : false,
    controllerEpoch: readInt32(r, "controllerEpoch"),
    brokerEpoch: version >= 2 ? readInt64(r, "brokerEpoch") : MINUS_ONE,
    type: version >= 5 ? readInt8(r, "type") : 0,
    ungroupedPartitionStates: version >= 2 ? EMPTY
      : readLeaderAndIsrRequestPartitionStateList(
        r,
        readCount(r, "ungroupedPartitionStates", flexible, version >= 1 ? 31 : 30),
        version,
      ),
    topicStates: version >= 2 ? readLeaderAndIsrRequestTopicStateList(
      r,
      readCount(r, "topicStates", flexible, version >= 5 ? 19 : version >= 4 ? 3 : 6),
      version,
    )
      : EMPTY,
    liveLeaders: readLeaderAndIsrRequestLiveLeaderList(
      r,
      readCount(r, "liveLeaders", flexible, 10),
      version,
    ),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeLeaderAndIsrRequestPartitionStateList(
  w: Writer,
  list: readonly LeaderAndIsrRequestPartitionStateInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      topicName = "",
      partitionIndex,
      controllerEpoch,
      leader,
      leaderEpoch,
      isr,
      partitionEpoch,
      replicas,
      addingReplicas = EMPTY,
      removingReplicas = EMPTY,
      isNew = false,
      leaderRecoveryState = 0,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.TopicName !== undefined || raw.topic_name !== undefined) {
      checkSpelling(w, m, "topicName");
    }
    if (raw.AddingReplicas !== undefined || raw.adding_replicas !== undefined) {
      checkSpelling(w, m, "addingReplicas");
    }
    if (raw.RemovingReplicas !== undefined || raw.removing_replicas !== undefined) {
      checkSpelling(w, m, "removingReplicas");
    }
    if (raw.IsNew !== undefined || raw.is_new !== undefined) checkSpelling(w, m, "isNew");
    if (raw.LeaderRecoveryState !== undefined || raw.leader_recovery_state !== undefined) {
      checkSpelling(w, m, "leaderRecoveryState");
    }
    if (version <= 1) writeString(w, "topicName", topicName, flexible);
    let p = w.reserve(16);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt32(w, p, "controllerEpoch", controllerEpoch);
    p = putInt32(w, p, "leader", leader);
    putInt32(w, p, "leaderEpoch", leaderEpoch);
    writeInt32s(w, "isr", isr, flexible);
    writeInt32(w, "partitionEpoch", partitionEpoch);
    writeInt32s(w, "replicas", replicas, flexible);
    if (version >= 3) writeInt32s(w, "addingReplicas", addingReplicas, flexible);
    if (version >= 3) writeInt32s(w, "removingReplicas", removingReplicas, flexible);
    p = w.reserve(2);
    if (version >= 1) p = putBool(w, p, "isNew", isNew);
    if (version >= 6) p = putInt8(w, p, "leaderRecoveryState", leaderRecoveryState);
    else requireDefault(w, "leaderRecoveryState", leaderRecoveryState === 0, "6+");
    w.position = p;
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderAndIsrRequestTopicStateList(
  w: Writer,
  list: readonly LeaderAndIsrRequestTopicStateInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, topicId = ZERO_UUID, partitionStates, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    writeString(w, "topicName", topicName, flexible);
    if (version >= 5) writeUuid(w, "topicId", topicId);
    writeLeaderAndIsrRequestPartitionStateList(
      w,
      partitionStates,
      writeCount(w, "partitionStates", partitionStates, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderAndIsrRequestLiveLeaderList(
  w: Writer,
  list: readonly LeaderAndIsrRequestLiveLeaderInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { brokerId, hostName, port, unknownTaggedFields } = m;
    writeInt32(w, "brokerId", brokerId);
    writeString(w, "hostName", hostName, flexible);
    writeInt32(w, "port", port);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderAndIsrRequest(w: Writer, m: LeaderAndIsrRequestInit, version: number): void {
  const flexible = version >= 4;
  const {
    controllerId,
    isKRaftController = false,
    controllerEpoch,
    brokerEpoch = MINUS_ONE,
    type = 0,
    ungroupedPartitionStates = EMPTY,
    topicStates = EMPTY,
    liveLeaders,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.IsKRaftController !== undefined || raw.is_kraft_controller !== undefined) {
    checkSpelling(w, m, "isKRaftController");
  }
  if (raw.BrokerEpoch !== undefined || raw.broker_epoch !== undefined) {
    checkSpelling(w, m, "brokerEpoch");
  }
  if (raw.Type !== undefined) checkSpelling(w, m, "type");
  if (raw.UngroupedPartitionStates !== undefined || raw.ungrouped_partition_states !== undefined) {
    checkSpelling(w, m, "ungroupedPartitionStates");
  }
  if (raw.TopicStates !== undefined || raw.topic_states !== undefined) {
    checkSpelling(w, m, "topicStates");
  }
  writeInt32(w, "controllerId", controllerId);
  if (version >= 7) writeBool(w, "isKRaftController", isKRaftController);
  else requireDefault(w, "isKRaftController", isKRaftController === false, "7+");
  writeInt32(w, "controllerEpoch", controllerEpoch);
  if (version >= 2) writeInt64(w, "brokerEpoch", brokerEpoch);
  if (version >= 5) writeInt8(w, "type", type);
  else requireDefault(w, "type", type === 0, "5+");
  if (version >= 2) {
    requireDefault(w, "ungroupedPartitionStates", isEmptyList(ungroupedPartitionStates), "0-1");
  }
  else {
    writeLeaderAndIsrRequestPartitionStateList(
      w,
      ungroupedPartitionStates,
      writeCount(w, "ungroupedPartitionStates", ungroupedPartitionStates, flexible),
      version,
    );
  }
  if (version >= 2) {
    writeLeaderAndIsrRequestTopicStateList(
      w,
      topicStates,
      writeCount(w, "topicStates", topicStates, flexible),
      version,
    );
  }
  else requireDefault(w, "topicStates", isEmptyList(topicStates), "2+");
  writeLeaderAndIsrRequestLiveLeaderList(
    w,
    liveLeaders,
    writeCount(w, "liveLeaders", liveLeaders, flexible),
    version,
  );
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a LeaderAndIsrResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 7.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeLeaderAndIsrResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LeaderAndIsrResponse {
  return runDecode("LeaderAndIsrResponse", 0, 7, readLeaderAndIsrResponse, body, version, options);
}

/**
 * Encodes a LeaderAndIsrResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 7.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeLeaderAndIsrResponse(
  message: LeaderAndIsrResponseInit,
  version: number,
): Bytes {
  return runEncode("LeaderAndIsrResponse", 0, 7, writeLeaderAndIsrResponse, message, version);
}

/** The codec of LeaderAndIsrResponse, for registries and tracing. */
export const LeaderAndIsrResponseCodec: MessageCodec<
  LeaderAndIsrResponse,
  LeaderAndIsrResponseInit
> = {
  name: "LeaderAndIsrResponse",
  type: "response",
  module: "clients",
  apiKey: 4,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 4,
  decode: decodeLeaderAndIsrResponse,
  encode: encodeLeaderAndIsrResponse,
};

/** A struct in LeaderAndIsrResponse, versions 0-7. */
export interface LeaderAndIsrResponsePartitionError {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0-4, ignorable, entity type topicName.
   *
   * @generated from LeaderAndIsrResponse.json LeaderAndIsrPartitionError.TopicName
   */
  topicName: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from LeaderAndIsrResponse.json LeaderAndIsrPartitionError.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the state was applied. Errors include STALE_CONTROLLER_EPOCH (11) for an outdated leader
   * epoch, KAFKA_STORAGE_ERROR (56) for an offline log directory, and INCONSISTENT_TOPIC_ID (103).
   *
   * Type int16, versions 0+.
   *
   * @generated from LeaderAndIsrResponse.json LeaderAndIsrPartitionError.ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding LeaderAndIsrResponsePartitionError. Omitted fields get their default value.
 */
export interface LeaderAndIsrResponsePartitionErrorInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0-4, ignorable, entity type topicName.
   * See {@linkcode LeaderAndIsrResponsePartitionError.topicName}.
   */
  topicName?: string | undefined;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode LeaderAndIsrResponsePartitionError.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the state was applied. Errors include STALE_CONTROLLER_EPOCH (11) for an outdated leader
   * epoch, KAFKA_STORAGE_ERROR (56) for an offline log directory, and INCONSISTENT_TOPIC_ID (103).
   *
   * Type int16, versions 0+.
   * See {@linkcode LeaderAndIsrResponsePartitionError.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in LeaderAndIsrResponse, versions 5-7. */
export interface LeaderAndIsrResponseTopicError {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 5+.
   *
   * @generated from LeaderAndIsrResponse.json LeaderAndIsrTopicError.TopicId
   */
  topicId: string;
  /**
   * The outcome for each partition of this topic, including those that succeeded.
   *
   * Type []LeaderAndIsrPartitionError, versions 5+.
   *
   * @generated from LeaderAndIsrResponse.json LeaderAndIsrTopicError.PartitionErrors
   */
  partitionErrors: readonly LeaderAndIsrResponsePartitionError[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding LeaderAndIsrResponseTopicError. Omitted fields get their default value.
 */
export interface LeaderAndIsrResponseTopicErrorInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 5+.
   * See {@linkcode LeaderAndIsrResponseTopicError.topicId}.
   */
  topicId: string;
  /**
   * The outcome for each partition of this topic, including those that succeeded.
   *
   * Type []LeaderAndIsrPartitionError, versions 5+.
   * See {@linkcode LeaderAndIsrResponseTopicError.partitionErrors}.
   */
  partitionErrors: readonly LeaderAndIsrResponsePartitionErrorInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Reports to the controller whether the broker applied the state of each partition. The
 * controller marks replicas that failed with KAFKA_STORAGE_ERROR (56) as offline, and elects
 * other leaders where needed.
 *
 * A response with API key 4. Versions: 0-7. Flexible versions: 4+.
 */
export interface LeaderAndIsrResponse {
  /**
   * An error for the whole request, or 0. Errors include STALE_CONTROLLER_EPOCH (11),
   * CLUSTER_AUTHORIZATION_FAILED (31) and STALE_BROKER_EPOCH (77).
   *
   * Type int16, versions 0+.
   *
   * @generated from LeaderAndIsrResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * The outcome for each partition, including those that succeeded. From version 5, `topics`
   * replaces it.
   *
   * Type []LeaderAndIsrPartitionError, versions 0-4.
   *
   * @generated from LeaderAndIsrResponse.json PartitionErrors
   */
  partitionErrors: readonly LeaderAndIsrResponsePartitionError[];
  /**
   * The outcomes, grouped by topic ID. It replaces the top-level `partitionErrors`.
   *
   * Type []LeaderAndIsrTopicError, versions 5+.
   *
   * @generated from LeaderAndIsrResponse.json Topics
   */
  topics: readonly LeaderAndIsrResponseTopicError[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Reports to the controller whether the broker applied the state of each partition. The
 * controller marks replicas that failed with KAFKA_STORAGE_ERROR (56) as offline, and elects
 * other leaders where needed.
 *
 * The input for encoding LeaderAndIsrResponse. Omitted fields get their default value.
 */
export interface LeaderAndIsrResponseInit {
  /**
   * An error for the whole request, or 0. Errors include STALE_CONTROLLER_EPOCH (11),
   * CLUSTER_AUTHORIZATION_FAILED (31) and STALE_BROKER_EPOCH (77).
   *
   * Type int16, versions 0+.
   * See {@linkcode LeaderAndIsrResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The outcome for each partition, including those that succeeded. From version 5, `topics`
   * replaces it.
   *
   * Type []LeaderAndIsrPartitionError, versions 0-4.
   * See {@linkcode LeaderAndIsrResponse.partitionErrors}.
   */
  partitionErrors?: readonly LeaderAndIsrResponsePartitionErrorInit[] | undefined;
  /**
   * The outcomes, grouped by topic ID. It replaces the top-level `partitionErrors`.
   *
   * Type []LeaderAndIsrTopicError, versions 5+.
   * See {@linkcode LeaderAndIsrResponse.topics}.
   */
  topics?: readonly LeaderAndIsrResponseTopicErrorInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readLeaderAndIsrResponsePartitionErrorList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaderAndIsrResponsePartitionError[] {
  const flexible = version >= 4;
  const list = allocateList<LeaderAndIsrResponsePartitionError>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaderAndIsrResponsePartitionError = {
      topicName: version >= 5 ? "" : readString(r, "topicName", flexible, decodeCachedText),
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaderAndIsrResponseTopicErrorList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaderAndIsrResponseTopicError[] {
  const list = allocateList<LeaderAndIsrResponseTopicError>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaderAndIsrResponseTopicError = {
      topicId: readUuid(r, "topicId"),
      partitionErrors: readLeaderAndIsrResponsePartitionErrorList(
        r,
        readCount(r, "partitionErrors", COMPACT, 7),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaderAndIsrResponse(r: Reader, version: number): LeaderAndIsrResponse {
  const flexible = version >= 4;
  const m: LeaderAndIsrResponse = {
    errorCode: readInt16(r, "errorCode"),
    partitionErrors: version >= 5 ? EMPTY
      : readLeaderAndIsrResponsePartitionErrorList(
        r,
        readCount(r, "partitionErrors", flexible, 8),
        version,
      ),
    topics: version >= 5 ? readLeaderAndIsrResponseTopicErrorList(
      r,
      readCount(r, "topics", flexible, 18),
      version,
    )
      : EMPTY,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeLeaderAndIsrResponsePartitionErrorList(
  w: Writer,
  list: readonly LeaderAndIsrResponsePartitionErrorInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 4;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName = "", partitionIndex, errorCode = 0, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.TopicName !== undefined || raw.topic_name !== undefined) {
      checkSpelling(w, m, "topicName");
    }
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    if (version <= 4) writeString(w, "topicName", topicName, flexible);
    let p = w.reserve(6);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    putInt16(w, p, "errorCode", errorCode);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderAndIsrResponseTopicErrorList(
  w: Writer,
  list: readonly LeaderAndIsrResponseTopicErrorInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitionErrors, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeLeaderAndIsrResponsePartitionErrorList(
      w,
      partitionErrors,
      writeCount(w, "partitionErrors", partitionErrors, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderAndIsrResponse(w: Writer, m: LeaderAndIsrResponseInit, version: number): void {
  const flexible = version >= 4;
  const { errorCode = 0, partitionErrors = EMPTY, topics = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.PartitionErrors !== undefined || raw.partition_errors !== undefined) {
    checkSpelling(w, m, "partitionErrors");
  }
  if (raw.Topics !== undefined) checkSpelling(w, m, "topics");
  writeInt16(w, "errorCode", errorCode);
  if (version >= 5) requireDefault(w, "partitionErrors", isEmptyList(partitionErrors), "0-4");
  else {
    writeLeaderAndIsrResponsePartitionErrorList(
      w,
      partitionErrors,
      writeCount(w, "partitionErrors", partitionErrors, flexible),
      version,
    );
  }
  if (version >= 5) {
    writeLeaderAndIsrResponseTopicErrorList(
      w,
      topics,
      writeCount(w, "topics", topics, flexible),
      version,
    );
  }
  else requireDefault(w, "topics", isEmptyList(topics), "5+");
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The LeaderAndIsr API for clients: encodes requests and decodes responses.
 *
 * In a ZooKeeper cluster, the controller sends this to the brokers that host a partition to make
 * each of them its leader or a follower, creating the replica if necessary. A KRaft controller
 * also sends it to ZooKeeper brokers during a migration (KIP-866). Kafka 4 removed it; KRaft
 * brokers read these changes from the metadata log.
 *
 * Reports to the controller whether the broker applied the state of each partition. The
 * controller marks replicas that failed with KAFKA_STORAGE_ERROR (56) as offline, and elects
 * other leaders where needed.
 *
 * See {@linkcode LeaderAndIsrRequest} and {@linkcode LeaderAndIsrResponse} for the fields.
 */
export const LeaderAndIsr: Api<LeaderAndIsrRequestInit, LeaderAndIsrResponse> = {
  name: "LeaderAndIsr",
  key: 4,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 4,
  requestFields: {
    controllerId: true,
    isKRaftController: true,
    controllerEpoch: true,
    brokerEpoch: true,
    type: true,
    ungroupedPartitionStates: [{
      topicName: true,
      partitionIndex: true,
      controllerEpoch: true,
      leader: true,
      leaderEpoch: true,
      isr: true,
      partitionEpoch: true,
      replicas: true,
      addingReplicas: true,
      removingReplicas: true,
      isNew: true,
      leaderRecoveryState: true,
    }],
    topicStates: [{
      topicName: true,
      topicId: true,
      partitionStates: [{
        topicName: true,
        partitionIndex: true,
        controllerEpoch: true,
        leader: true,
        leaderEpoch: true,
        isr: true,
        partitionEpoch: true,
        replicas: true,
        addingReplicas: true,
        removingReplicas: true,
        isNew: true,
        leaderRecoveryState: true,
      }],
    }],
    liveLeaders: [{
      brokerId: true,
      hostName: true,
      port: true,
    }],
  },
  encodeRequest: encodeLeaderAndIsrRequest,
  decodeResponse: decodeLeaderAndIsrResponse,
  requestWriter: [encodeLeaderAndIsrRequest, 0, 7, writeLeaderAndIsrRequest],
  responseReader: [decodeLeaderAndIsrResponse, 0, 7, readLeaderAndIsrResponse],
};

/** The LeaderAndIsr API for servers: decodes requests and encodes responses. */
export const LeaderAndIsrServer: ServerApi<LeaderAndIsrRequest, LeaderAndIsrResponseInit> = {
  name: "LeaderAndIsr",
  key: 4,
  minVersion: 0,
  maxVersion: 7,
  flexibleFrom: 4,
  decodeRequest: decodeLeaderAndIsrRequest,
  encodeResponse: encodeLeaderAndIsrResponse,
  responseWriter: [encodeLeaderAndIsrResponse, 0, 7, writeLeaderAndIsrResponse],
  requestReader: [decodeLeaderAndIsrRequest, 0, 7, readLeaderAndIsrRequest],
};

const leaderAndIsrRequestPartitionStateShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [0, 1],
      entityType: "topicName",
      ignorable: true,
    },
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "controllerEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "leader", type: "int32", versions: [0, 32767], entityType: "brokerId", required: true },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
    {
      name: "isr",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "partitionEpoch", type: "int32", versions: [0, 32767], required: true },
    {
      name: "replicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    {
      name: "addingReplicas",
      type: "int32",
      array: true,
      versions: [3, 32767],
      entityType: "brokerId",
      ignorable: true,
    },
    {
      name: "removingReplicas",
      type: "int32",
      array: true,
      versions: [3, 32767],
      entityType: "brokerId",
      ignorable: true,
    },
    { name: "isNew", type: "bool", versions: [1, 32767], ignorable: true },
    { name: "leaderRecoveryState", type: "int8", versions: [6, 32767] },
  ],
};

const leaderAndIsrRequestTopicStateShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [2, 32767],
      entityType: "topicName",
      required: true,
    },
    { name: "topicId", type: "uuid", versions: [5, 32767], ignorable: true },
    {
      name: "partitionStates",
      type: "struct",
      array: true,
      versions: [2, 32767],
      struct: leaderAndIsrRequestPartitionStateShape,
      required: true,
    },
  ],
};

const leaderAndIsrRequestLiveLeaderShape: StructShape = {
  fields: [
    {
      name: "brokerId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "hostName", type: "string", versions: [0, 32767], required: true },
    { name: "port", type: "int32", versions: [0, 32767], required: true },
  ],
};

/** Describes LeaderAndIsrRequest for `formatJson` and `parseJson`. */
export const leaderAndIsrRequestShape: Shape<LeaderAndIsrRequest> = {
  name: "LeaderAndIsrRequest",
  minVersion: 0,
  maxVersion: 7,
  fields: [
    {
      name: "controllerId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "isKRaftController", type: "bool", versions: [7, 32767] },
    { name: "controllerEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "brokerEpoch", type: "int64", versions: [2, 32767], default: -1n, ignorable: true },
    { name: "type", type: "int8", versions: [5, 32767] },
    {
      name: "ungroupedPartitionStates",
      type: "struct",
      array: true,
      versions: [0, 1],
      struct: leaderAndIsrRequestPartitionStateShape,
    },
    {
      name: "topicStates",
      type: "struct",
      array: true,
      versions: [2, 32767],
      struct: leaderAndIsrRequestTopicStateShape,
    },
    {
      name: "liveLeaders",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: leaderAndIsrRequestLiveLeaderShape,
      required: true,
    },
  ],
};

const leaderAndIsrResponsePartitionErrorShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [0, 4],
      entityType: "topicName",
      ignorable: true,
    },
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};

const leaderAndIsrResponseTopicErrorShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [5, 32767] },
    {
      name: "partitionErrors",
      type: "struct",
      array: true,
      versions: [5, 32767],
      struct: leaderAndIsrResponsePartitionErrorShape,
    },
  ],
};

/** Describes LeaderAndIsrResponse for `formatJson` and `parseJson`. */
export const leaderAndIsrResponseShape: Shape<LeaderAndIsrResponse> = {
  name: "LeaderAndIsrResponse",
  minVersion: 0,
  maxVersion: 7,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "partitionErrors",
      type: "struct",
      array: true,
      versions: [0, 4],
      struct: leaderAndIsrResponsePartitionErrorShape,
    },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [5, 32767],
      struct: leaderAndIsrResponseTopicErrorShape,
    },
  ],
};
