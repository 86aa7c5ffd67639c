// Generated from schemas/clients/UpdateMetadata{Request,Response}.json. Do not edit.

/**
 * The UpdateMetadata API (key 6), versions 0-8.
 *
 * In a ZooKeeper cluster, the controller sends this to every broker to update the cache from
 * which it serves Metadata requests. It carries all live brokers and the partitions that changed.
 * Kafka 4 removed it; KRaft brokers build that cache from the metadata log.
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
  isEmptyList,
  type MessageCodec,
  MINUS_ONE,
  putInt32,
  readBool,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readInt64,
  readInt8,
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
  writeInt64,
  writeInt8,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes an UpdateMetadataRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 8.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUpdateMetadataRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UpdateMetadataRequest {
  return runDecode(
    "UpdateMetadataRequest",
    0,
    8,
    readUpdateMetadataRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UpdateMetadataRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 8.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUpdateMetadataRequest(
  message: UpdateMetadataRequestInit,
  version: number,
): Bytes {
  return runEncode("UpdateMetadataRequest", 0, 8, writeUpdateMetadataRequest, message, version);
}

/** The codec of UpdateMetadataRequest, for registries and tracing. */
export const UpdateMetadataRequestCodec: MessageCodec<
  UpdateMetadataRequest,
  UpdateMetadataRequestInit
> = {
  name: "UpdateMetadataRequest",
  type: "request",
  module: "clients",
  apiKey: 6,
  minVersion: 0,
  maxVersion: 8,
  flexibleFrom: 6,
  decode: decodeUpdateMetadataRequest,
  encode: encodeUpdateMetadataRequest,
};

/** A struct in UpdateMetadataRequest, versions 0-8. */
export interface UpdateMetadataRequestPartitionState {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0-4, ignorable, entity type topicName.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataPartitionState.TopicName
   */
  topicName: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataPartitionState.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The epoch of the controller that last changed this partition's leader or ISR, which can be
   * older than that of the sender.
   *
   * Type int32, versions 0+.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataPartitionState.ControllerEpoch
   */
  controllerEpoch: number;
  /**
   * The ID of the broker that leads the partition, or -1 if none does. -2 means that the topic is
   * being deleted, and removes the partition from the cache.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataPartitionState.Leader
   */
  leader: number;
  /**
   * Increases when the controller changes the partition's leadership, so that stale metadata can be
   * recognized.
   *
   * Type int32, versions 0+.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataPartitionState.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The broker IDs of the in-sync replicas, which the broker returns to clients as `isrNodes` in
   * Metadata.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataPartitionState.Isr
   */
  isr: readonly number[];
  /**
   * The version of the partition's state node in ZooKeeper, which increases with each change of
   * leader or ISR. Other messages call it the partition epoch.
   *
   * Type int32, versions 0+.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataPartitionState.ZkVersion
   */
  zkVersion: number;
  /**
   * The IDs of all brokers that are assigned a replica, whether or not they are alive. The first is
   * the preferred leader.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataPartitionState.Replicas
   */
  replicas: readonly number[];
  /**
   * The members of `replicas` that are unavailable because their broker or log directory is down
   * (KIP-112).
   *
   * Type []int32, versions 4+, ignorable, entity type brokerId.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataPartitionState.OfflineReplicas
   */
  offlineReplicas: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateMetadataRequestPartitionState. Omitted fields get their default value.
 */
export interface UpdateMetadataRequestPartitionStateInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0-4, ignorable, entity type topicName.
   * See {@linkcode UpdateMetadataRequestPartitionState.topicName}.
   */
  topicName?: string | undefined;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode UpdateMetadataRequestPartitionState.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The epoch of the controller that last changed this partition's leader or ISR, which can be
   * older than that of the sender.
   *
   * Type int32, versions 0+.
   * See {@linkcode UpdateMetadataRequestPartitionState.controllerEpoch}.
   */
  controllerEpoch: number;
  /**
   * The ID of the broker that leads the partition, or -1 if none does. -2 means that the topic is
   * being deleted, and removes the partition from the cache.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode UpdateMetadataRequestPartitionState.leader}.
   */
  leader: number;
  /**
   * Increases when the controller changes the partition's leadership, so that stale metadata can be
   * recognized.
   *
   * Type int32, versions 0+.
   * See {@linkcode UpdateMetadataRequestPartitionState.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * The broker IDs of the in-sync replicas, which the broker returns to clients as `isrNodes` in
   * Metadata.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode UpdateMetadataRequestPartitionState.isr}.
   */
  isr: readonly number[];
  /**
   * The version of the partition's state node in ZooKeeper, which increases with each change of
   * leader or ISR. Other messages call it the partition epoch.
   *
   * Type int32, versions 0+.
   * See {@linkcode UpdateMetadataRequestPartitionState.zkVersion}.
   */
  zkVersion: number;
  /**
   * The IDs of all brokers that are assigned a replica, whether or not they are alive. The first is
   * the preferred leader.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode UpdateMetadataRequestPartitionState.replicas}.
   */
  replicas: readonly number[];
  /**
   * The members of `replicas` that are unavailable because their broker or log directory is down
   * (KIP-112).
   *
   * Type []int32, versions 4+, ignorable, entity type brokerId.
   * See {@linkcode UpdateMetadataRequestPartitionState.offlineReplicas}.
   */
  offlineReplicas?: readonly number[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in UpdateMetadataRequest, versions 5-8. */
export interface UpdateMetadataRequestTopicState {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 5+, entity type topicName.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataTopicState.TopicName
   */
  topicName: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 7+, ignorable.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataTopicState.TopicId
   */
  topicId: string;
  /**
   * One entry for each partition to add, replace or remove in the cache, whether or not the
   * receiving broker hosts it.
   *
   * Type []UpdateMetadataPartitionState, versions 5+.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataTopicState.PartitionStates
   */
  partitionStates: readonly UpdateMetadataRequestPartitionState[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateMetadataRequestTopicState. Omitted fields get their default value.
 */
export interface UpdateMetadataRequestTopicStateInit {
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 5+, entity type topicName.
   * See {@linkcode UpdateMetadataRequestTopicState.topicName}.
   */
  topicName: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 7+, ignorable.
   * See {@linkcode UpdateMetadataRequestTopicState.topicId}.
   */
  topicId?: string | undefined;
  /**
   * One entry for each partition to add, replace or remove in the cache, whether or not the
   * receiving broker hosts it.
   *
   * Type []UpdateMetadataPartitionState, versions 5+.
   * See {@linkcode UpdateMetadataRequestTopicState.partitionStates}.
   */
  partitionStates: readonly UpdateMetadataRequestPartitionStateInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in UpdateMetadataRequest, versions 1-8. */
export interface UpdateMetadataRequestEndpoint {
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 1+.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataEndpoint.Port
   */
  port: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 1+.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataEndpoint.Host
   */
  host: string;
  /**
   * The name of the listener in `advertised.listeners`, such as INTERNAL (KIP-103). In older
   * versions, the name is that of the security protocol.
   *
   * Type string, versions 3+, ignorable.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataEndpoint.Listener
   */
  listener: string;
  /**
   * How connections to this listener are secured: 0 for PLAINTEXT, 1 for SSL, 2 for SASL_PLAINTEXT
   * and 3 for SASL_SSL.
   *
   * Type int16, versions 1+.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataEndpoint.SecurityProtocol
   */
  securityProtocol: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateMetadataRequestEndpoint. Omitted fields get their default value.
 */
export interface UpdateMetadataRequestEndpointInit {
  /**
   * The TCP port that the node advertises.
   *
   * Type int32, versions 1+.
   * See {@linkcode UpdateMetadataRequestEndpoint.port}.
   */
  port: number;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 1+.
   * See {@linkcode UpdateMetadataRequestEndpoint.host}.
   */
  host: string;
  /**
   * The name of the listener in `advertised.listeners`, such as INTERNAL (KIP-103). In older
   * versions, the name is that of the security protocol.
   *
   * Type string, versions 3+, ignorable.
   * See {@linkcode UpdateMetadataRequestEndpoint.listener}.
   */
  listener?: string | undefined;
  /**
   * How connections to this listener are secured: 0 for PLAINTEXT, 1 for SSL, 2 for SASL_PLAINTEXT
   * and 3 for SASL_SSL.
   *
   * Type int16, versions 1+.
   * See {@linkcode UpdateMetadataRequestEndpoint.securityProtocol}.
   */
  securityProtocol: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in UpdateMetadataRequest, versions 0-8. */
export interface UpdateMetadataRequestBroker {
  /**
   * The broker's `broker.id` config, by which the leader and replica fields refer to it.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataBroker.Id
   */
  id: number;
  /**
   * The host name of the broker's PLAINTEXT listener. From version 1, `endpoints` replaces it.
   *
   * Type string, versions 0, ignorable.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataBroker.V0Host
   */
  v0Host: string;
  /**
   * The TCP port of the broker's PLAINTEXT listener. From version 1, `endpoints` replaces it.
   *
   * Type int32, versions 0, ignorable.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataBroker.V0Port
   */
  v0Port: number;
  /**
   * One address for each of the broker's advertised listeners. A Metadata response contains the one
   * for the listener that the client connected to.
   *
   * Type []UpdateMetadataEndpoint, versions 1+, ignorable.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataBroker.Endpoints
   */
  endpoints: readonly UpdateMetadataRequestEndpoint[];
  /**
   * The node's `broker.rack` config, or null if it is not set.
   *
   * Type string, versions 2+, nullable in 0+, ignorable.
   *
   * @generated from UpdateMetadataRequest.json UpdateMetadataBroker.Rack
   */
  rack: string | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding UpdateMetadataRequestBroker. Omitted fields get their default value.
 */
export interface UpdateMetadataRequestBrokerInit {
  /**
   * The broker's `broker.id` config, by which the leader and replica fields refer to it.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode UpdateMetadataRequestBroker.id}.
   */
  id: number;
  /**
   * The host name of the broker's PLAINTEXT listener. From version 1, `endpoints` replaces it.
   *
   * Type string, versions 0, ignorable.
   * See {@linkcode UpdateMetadataRequestBroker.v0Host}.
   */
  v0Host?: string | undefined;
  /**
   * The TCP port of the broker's PLAINTEXT listener. From version 1, `endpoints` replaces it.
   *
   * Type int32, versions 0, ignorable.
   * See {@linkcode UpdateMetadataRequestBroker.v0Port}.
   */
  v0Port?: number | undefined;
  /**
   * One address for each of the broker's advertised listeners. A Metadata response contains the one
   * for the listener that the client connected to.
   *
   * Type []UpdateMetadataEndpoint, versions 1+, ignorable.
   * See {@linkcode UpdateMetadataRequestBroker.endpoints}.
   */
  endpoints?: readonly UpdateMetadataRequestEndpointInit[] | undefined;
  /**
   * The node's `broker.rack` config, or null if it is not set.
   *
   * Type string, versions 2+, nullable in 0+, ignorable.
   * See {@linkcode UpdateMetadataRequestBroker.rack}.
   */
  rack?: string | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * In a ZooKeeper cluster, the controller sends this to every broker to update the cache from
 * which it serves Metadata requests. It carries all live brokers and the partitions that changed.
 * Kafka 4 removed it; KRaft brokers build that cache from the metadata log.
 *
 * A request with API key 6. Versions: 0-8. Flexible versions: 6+.
 */
export interface UpdateMetadataRequest {
  /**
   * The node ID of the active controller, which the broker records as the destination for requests
   * that only the controller can handle.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from UpdateMetadataRequest.json ControllerId
   */
  controllerId: number;
  /**
   * True if the sender is a KRaft controller that manages ZooKeeper brokers during a migration
   * (KIP-866).
   *
   * Type bool, versions 8+, default false.
   *
   * @generated from UpdateMetadataRequest.json isKRaftController
   */
  isKRaftController: boolean;
  /**
   * 0 for unknown, 1 for incremental, or 2 for full. After a full update from a KRaft controller
   * during a migration, the broker removes the topics that were not listed from its cache.
   *
   * Type int8, versions 8+, tag 0 in 8+, default 0.
   *
   * @generated from UpdateMetadataRequest.json Type
   */
  type: number;
  /**
   * Increases with each controller election. The broker rejects an epoch older than the latest that
   * it has seen with STALE_CONTROLLER_EPOCH (11).
   *
   * Type int32, versions 0+.
   *
   * @generated from UpdateMetadataRequest.json ControllerEpoch
   */
  controllerEpoch: number;
  /**
   * The epoch of the receiving broker's registration, or -1 to skip the check. A request that was
   * meant for the broker before it restarted fails with STALE_BROKER_EPOCH (77), as specified in
   * KIP-380.
   *
   * Type int64, versions 5+, default -1, ignorable.
   *
   * @generated from UpdateMetadataRequest.json BrokerEpoch
   */
  brokerEpoch: bigint;
  /**
   * The partition states as a flat list, in which each entry names its topic. Later versions use
   * `topicStates` instead.
   *
   * Type []UpdateMetadataPartitionState, versions 0-4.
   *
   * @generated from UpdateMetadataRequest.json UngroupedPartitionStates
   */
  ungroupedPartitionStates: readonly UpdateMetadataRequestPartitionState[];
  /**
   * The partition states to cache, grouped by topic. It can be empty if only the set of brokers
   * changed.
   *
   * Type []UpdateMetadataTopicState, versions 5+.
   *
   * @generated from UpdateMetadataRequest.json TopicStates
   */
  topicStates: readonly UpdateMetadataRequestTopicState[];
  /**
   * All brokers that are currently alive. It replaces the receiver's previous list completely.
   *
   * Type []UpdateMetadataBroker, versions 0+.
   *
   * @generated from UpdateMetadataRequest.json LiveBrokers
   */
  liveBrokers: readonly UpdateMetadataRequestBroker[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * In a ZooKeeper cluster, the controller sends this to every broker to update the cache from
 * which it serves Metadata requests. It carries all live brokers and the partitions that changed.
 * Kafka 4 removed it; KRaft brokers build that cache from the metadata log.
 *
 * The input for encoding UpdateMetadataRequest. Omitted fields get their default value.
 */
export interface UpdateMetadataRequestInit {
  /**
   * The node ID of the active controller, which the broker records as the destination for requests
   * that only the controller can handle.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode UpdateMetadataRequest.controllerId}.
   */
  controllerId: number;
  /**
   * True if the sender is a KRaft controller that manages ZooKeeper brokers during a migration
   * (KIP-866).
   *
   * Type bool, versions 8+, default false.
   * See {@linkcode UpdateMetadataRequest.isKRaftController}.
   */
  isKRaftController?: boolean | undefined;
  /**
   * 0 for unknown, 1 for incremental, or 2 for full. After a full update from a KRaft controller
   * during a migration, the broker removes the topics that were not listed from its cache.
   *
   * Type int8, versions 8+, tag 0 in 8+, default 0.
   * See {@linkcode UpdateMetadataRequest.type}.
   */
  type?: number | undefined;
  /**
   * Increases with each controller election. The broker rejects an epoch older than the latest that
   * it has seen with STALE_CONTROLLER_EPOCH (11).
   *
   * Type int32, versions 0+.
   * See {@linkcode UpdateMetadataRequest.controllerEpoch}.
   */
  controllerEpoch: number;
  /**
   * The epoch of the receiving broker's registration, or -1 to skip the check. A request that was
   * meant for the broker before it restarted fails with STALE_BROKER_EPOCH (77), as specified in
   * KIP-380.
   *
   * Type int64, versions 5+, default -1, ignorable.
   * See {@linkcode UpdateMetadataRequest.brokerEpoch}.
   */
  brokerEpoch?: bigint | undefined;
  /**
   * The partition states as a flat list, in which each entry names its topic. Later versions use
   * `topicStates` instead.
   *
   * Type []UpdateMetadataPartitionState, versions 0-4.
   * See {@linkcode UpdateMetadataRequest.ungroupedPartitionStates}.
   */
  ungroupedPartitionStates?: readonly UpdateMetadataRequestPartitionStateInit[] | undefined;
  /**
   * The partition states to cache, grouped by topic. It can be empty if only the set of brokers
   * changed.
   *
   * Type []UpdateMetadataTopicState, versions 5+.
   * See {@linkcode UpdateMetadataRequest.topicStates}.
   */
  topicStates?: readonly UpdateMetadataRequestTopicStateInit[] | undefined;
  /**
   * All brokers that are currently alive. It replaces the receiver's previous list completely.
   *
   * Type []UpdateMetadataBroker, versions 0+.
   * See {@linkcode UpdateMetadataRequest.liveBrokers}.
   */
  liveBrokers: readonly UpdateMetadataRequestBrokerInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUpdateMetadataRequestPartitionStateList(
  r: Reader,
  n: number,
  version: number,
): readonly UpdateMetadataRequestPartitionState[] {
  const flexible = version >= 6;
  const list = allocateList<UpdateMetadataRequestPartitionState>(r, n, 104);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: UpdateMetadataRequestPartitionState = {
      topicName: version >= 5 ? "" : readString(r, "topicName", flexible, decodeCachedText),
      partitionIndex: readInt32(r, "partitionIndex"),
      controllerEpoch: readInt32(r, "controllerEpoch"),
      leader: readInt32(r, "leader"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      isr: readInt32s(r, "isr", flexible),
      zkVersion: readInt32(r, "zkVersion"),
      replicas: readInt32s(r, "replicas", flexible),
      offlineReplicas: version >= 4 ? readInt32s(r, "offlineReplicas", flexible) : EMPTY,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readUpdateMetadataRequestTopicStateList(
  r: Reader,
  n: number,
  version: number,
): readonly UpdateMetadataRequestTopicState[] {
  const flexible = version >= 6;
  const list = allocateList<UpdateMetadataRequestTopicState>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: UpdateMetadataRequestTopicState = {
      topicName: readString(r, "topicName", flexible, decodeCachedText),
      topicId: version >= 7 ? readUuid(r, "topicId") : ZERO_UUID,
      partitionStates: readUpdateMetadataRequestPartitionStateList(
        r,
        readCount(r, "partitionStates", flexible, version >= 6 ? 24 : 32),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readUpdateMetadataRequestEndpointList(
  r: Reader,
  n: number,
  version: number,
): readonly UpdateMetadataRequestEndpoint[] {
  const flexible = version >= 6;
  const list = allocateList<UpdateMetadataRequestEndpoint>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: UpdateMetadataRequestEndpoint = {
      port: readInt32(r, "port"),
      host: readString(r, "host", flexible, decodeCachedText),
      listener: version >= 3 ? readString(r, "listener", flexible, decodeCachedText) : "",
      securityProtocol: readInt16(r, "securityProtocol"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readUpdateMetadataRequestBrokerList(
  r: Reader,
  n: number,
  version: number,
): readonly UpdateMetadataRequestBroker[] {
  const flexible = version >= 6;
  const list = allocateList<UpdateMetadataRequestBroker>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: UpdateMetadataRequestBroker = {
      id: readInt32(r, "id"),
      v0Host: version >= 1 ? "" : readString(r, "v0Host", flexible, decodeCachedText),
      v0Port: version >= 1 ? 0 : readInt32(r, "v0Port"),
      endpoints: version >= 1 ? readUpdateMetadataRequestEndpointList(
        r,
        readCount(r, "endpoints", flexible, version >= 6 ? 9 : version >= 3 ? 10 : 8),
        version,
      )
        : EMPTY,
      rack: version >= 2 ? readNullableString(r, "rack", flexible, decodeCachedText) : "",
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readUpdateMetadataRequestTag(
  r: Reader,
  m: UpdateMetadataRequest,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      if (version <= 7) return false;
      m.type = readInt8(r, "type");
      return true;
  }
  return false;
}

function readUpdateMetadataRequest(r: Reader, version: number): UpdateMetadataRequest {
  const flexible = version >= 6;
  const m: UpdateMetadataRequest = {
    controllerId: readInt32(r, "controllerId"),
    isKRaftController: version >= 8 ? readBool(r, "isKRaftController") : false,
    type: 0,
    controllerEpoch: readInt32(r, "controllerEpoch"),
    brokerEpoch: version >= 5 ? readInt64(r, "brokerEpoch") : MINUS_ONE,
    ungroupedPartitionStates: version >= 5 ? EMPTY
      : readUpdateMetadataRequestPartitionStateList(
        r,
        readCount(r, "ungroupedPartitionStates", flexible, version >= 4 ? 34 : 30),
        version,
      ),
    topicStates: version >= 5 ? readUpdateMetadataRequestTopicStateList(
      r,
      readCount(r, "topicStates", flexible, version >= 7 ? 19 : version >= 6 ? 3 : 6),
      version,
    )
      : EMPTY,
    liveBrokers: readUpdateMetadataRequestBrokerList(
      r,
      readCount(
        r,
        "liveBrokers",
        flexible,
        version >= 6 ? 7 : version >= 2 ? 10 : version >= 1 ? 8 : 10,
      ),
      version,
    ),
  };
  if (flexible) readTags(r, m, readUpdateMetadataRequestTag, version);
  return m;
}

function writeUpdateMetadataRequestPartitionStateList(
  w: Writer,
  list: readonly UpdateMetadataRequestPartitionStateInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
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
      zkVersion,
      replicas,
      offlineReplicas = EMPTY,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.TopicName !== undefined || raw.topic_name !== undefined) {
      checkSpelling(w, m, "topicName");
    }
    if (raw.OfflineReplicas !== undefined || raw.offline_replicas !== undefined) {
      checkSpelling(w, m, "offlineReplicas");
    }
    if (version <= 4) writeString(w, "topicName", topicName, flexible);
    let p = w.reserve(16);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt32(w, p, "controllerEpoch", controllerEpoch);
    p = putInt32(w, p, "leader", leader);
    putInt32(w, p, "leaderEpoch", leaderEpoch);
    writeInt32s(w, "isr", isr, flexible);
    writeInt32(w, "zkVersion", zkVersion);
    writeInt32s(w, "replicas", replicas, flexible);
    if (version >= 4) writeInt32s(w, "offlineReplicas", offlineReplicas, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeUpdateMetadataRequestTopicStateList(
  w: Writer,
  list: readonly UpdateMetadataRequestTopicStateInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, topicId = ZERO_UUID, partitionStates, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.TopicId !== undefined || raw.topic_id !== undefined) checkSpelling(w, m, "topicId");
    writeString(w, "topicName", topicName, flexible);
    if (version >= 7) writeUuid(w, "topicId", topicId);
    writeUpdateMetadataRequestPartitionStateList(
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

function writeUpdateMetadataRequestEndpointList(
  w: Writer,
  list: readonly UpdateMetadataRequestEndpointInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { port, host, listener = "", securityProtocol, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.Listener !== undefined) checkSpelling(w, m, "listener");
    writeInt32(w, "port", port);
    writeString(w, "host", host, flexible);
    if (version >= 3) writeString(w, "listener", listener, flexible);
    writeInt16(w, "securityProtocol", securityProtocol);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeUpdateMetadataRequestBrokerList(
  w: Writer,
  list: readonly UpdateMetadataRequestBrokerInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 6;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { id, v0Host = "", v0Port = 0, endpoints = EMPTY, rack = "", unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.V0Host !== undefined || raw.v0_host !== undefined) checkSpelling(w, m, "v0Host");
    if (raw.V0Port !== undefined || raw.v0_port !== undefined) checkSpelling(w, m, "v0Port");
    if (raw.Endpoints !== undefined) checkSpelling(w, m, "endpoints");
    if (raw.Rack !== undefined) checkSpelling(w, m, "rack");
    writeInt32(w, "id", id);
    if (version <= 0) writeString(w, "v0Host", v0Host, flexible);
    if (version <= 0) writeInt32(w, "v0Port", v0Port);
    if (version >= 1) {
      writeUpdateMetadataRequestEndpointList(
        w,
        endpoints,
        writeCount(w, "endpoints", endpoints, flexible),
        version,
      );
    }
    if (version >= 2) writeNullableString(w, "rack", rack, flexible);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeUpdateMetadataRequest(
  w: Writer,
  m: UpdateMetadataRequestInit,
  version: number,
): void {
  const flexible = version >= 6;
  const {
    controllerId,
    isKRaftController = false,
    type = 0,
    controllerEpoch,
    brokerEpoch = MINUS_ONE,
    ungroupedPartitionStates = EMPTY,
    topicStates = EMPTY,
    liveBrokers,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.IsKRaftController !== undefined || raw.is_kraft_controller !== undefined) {
    checkSpelling(w, m, "isKRaftController");
  }
  if (raw.Type !== undefined) checkSpelling(w, m, "type");
  if (raw.BrokerEpoch !== undefined || raw.broker_epoch !== undefined) {
    checkSpelling(w, m, "brokerEpoch");
  }
  if (raw.UngroupedPartitionStates !== undefined || raw.ungrouped_partition_states !== undefined) {
    checkSpelling(w, m, "ungroupedPartitionStates");
  }
  if (raw.TopicStates !== undefined || raw.topic_states !== undefined) {
    checkSpelling(w, m, "topicStates");
  }
  writeInt32(w, "controllerId", controllerId);
  if (version >= 8) writeBool(w, "isKRaftController", isKRaftController);
  else requireDefault(w, "isKRaftController", isKRaftController === false, "8+");
  if (version <= 7) requireDefault(w, "type", type === 0, "8+");
  writeInt32(w, "controllerEpoch", controllerEpoch);
  if (version >= 5) writeInt64(w, "brokerEpoch", brokerEpoch);
  if (version >= 5) {
    requireDefault(w, "ungroupedPartitionStates", isEmptyList(ungroupedPartitionStates), "0-4");
  }
  else {
    writeUpdateMetadataRequestPartitionStateList(
      w,
      ungroupedPartitionStates,
      writeCount(w, "ungroupedPartitionStates", ungroupedPartitionStates, flexible),
      version,
    );
  }
  if (version >= 5) {
    writeUpdateMetadataRequestTopicStateList(
      w,
      topicStates,
      writeCount(w, "topicStates", topicStates, flexible),
      version,
    );
  }
  else requireDefault(w, "topicStates", isEmptyList(topicStates), "5+");
  writeUpdateMetadataRequestBrokerList(
    w,
    liveBrokers,
    writeCount(w, "liveBrokers", liveBrokers, flexible),
    version,
  );
  if (flexible) {
    const hasType = version >= 8 && type !== 0;
    let unknown = writeTagCount(w, unknownTaggedFields, hasType ? 1 : 0);
    if (version >= 8) unknown = writeTagsBefore(w, unknown, 0);
    if (hasType) {
      const p = startTag(w, 0);
      writeInt8(w, "type", type);
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
  } else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an UpdateMetadataResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 8.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeUpdateMetadataResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): UpdateMetadataResponse {
  return runDecode(
    "UpdateMetadataResponse",
    0,
    8,
    readUpdateMetadataResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an UpdateMetadataResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 8.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeUpdateMetadataResponse(
  message: UpdateMetadataResponseInit,
  version: number,
): Bytes {
  return runEncode("UpdateMetadataResponse", 0, 8, writeUpdateMetadataResponse, message, version);
}

/** The codec of UpdateMetadataResponse, for registries and tracing. */
export const UpdateMetadataResponseCodec: MessageCodec<
  UpdateMetadataResponse,
  UpdateMetadataResponseInit
> = {
  name: "UpdateMetadataResponse",
  type: "response",
  module: "clients",
  apiKey: 6,
  minVersion: 0,
  maxVersion: 8,
  flexibleFrom: 6,
  decode: decodeUpdateMetadataResponse,
  encode: encodeUpdateMetadataResponse,
};

/**
 * Acknowledges to the controller that the broker updated its metadata cache, or reports that the
 * request was stale or not authorized.
 *
 * A response with API key 6. Versions: 0-8. Flexible versions: 6+.
 */
export interface UpdateMetadataResponse {
  /**
   * An error for the whole request, or 0. Errors include STALE_CONTROLLER_EPOCH (11),
   * CLUSTER_AUTHORIZATION_FAILED (31) and STALE_BROKER_EPOCH (77).
   *
   * Type int16, versions 0+.
   *
   * @generated from UpdateMetadataResponse.json ErrorCode
   */
  errorCode: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Acknowledges to the controller that the broker updated its metadata cache, or reports that the
 * request was stale or not authorized.
 *
 * The input for encoding UpdateMetadataResponse. Omitted fields get their default value.
 */
export interface UpdateMetadataResponseInit {
  /**
   * An error for the whole request, or 0. Errors include STALE_CONTROLLER_EPOCH (11),
   * CLUSTER_AUTHORIZATION_FAILED (31) and STALE_BROKER_EPOCH (77).
   *
   * Type int16, versions 0+.
   * See {@linkcode UpdateMetadataResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readUpdateMetadataResponse(r: Reader, version: number): UpdateMetadataResponse {
  const flexible = version >= 6;
  const m: UpdateMetadataResponse = {
    errorCode: readInt16(r, "errorCode"),
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeUpdateMetadataResponse(
  w: Writer,
  m: UpdateMetadataResponseInit,
  version: number,
): void {
  const flexible = version >= 6;
  const { errorCode = 0, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  writeInt16(w, "errorCode", errorCode);
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * The UpdateMetadata API for clients: encodes requests and decodes responses.
 *
 * In a ZooKeeper cluster, the controller sends this to every broker to update the cache from
 * which it serves Metadata requests. It carries all live brokers and the partitions that changed.
 * Kafka 4 removed it; KRaft brokers build that cache from the metadata log.
 *
 * Acknowledges to the controller that the broker updated its metadata cache, or reports that the
 * request was stale or not authorized.
 *
 * See {@linkcode UpdateMetadataRequest} and {@linkcode UpdateMetadataResponse} for the fields.
 */
export const UpdateMetadata: Api<UpdateMetadataRequestInit, UpdateMetadataResponse> = {
  name: "UpdateMetadata",
  key: 6,
  minVersion: 0,
  maxVersion: 8,
  flexibleFrom: 6,
  requestFields: {
    controllerId: true,
    isKRaftController: true,
    type: true,
    controllerEpoch: true,
    brokerEpoch: true,
    ungroupedPartitionStates: [{
      topicName: true,
      partitionIndex: true,
      controllerEpoch: true,
      leader: true,
      leaderEpoch: true,
      isr: true,
      zkVersion: true,
      replicas: true,
      offlineReplicas: true,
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
        zkVersion: true,
        replicas: true,
        offlineReplicas: true,
      }],
    }],
    liveBrokers: [{
      id: true,
      v0Host: true,
      v0Port: true,
      endpoints: [{
        port: true,
        host: true,
        listener: true,
        securityProtocol: true,
      }],
      rack: true,
    }],
  },
  encodeRequest: encodeUpdateMetadataRequest,
  decodeResponse: decodeUpdateMetadataResponse,
  requestWriter: [encodeUpdateMetadataRequest, 0, 8, writeUpdateMetadataRequest],
  responseReader: [decodeUpdateMetadataResponse, 0, 8, readUpdateMetadataResponse],
};

/** The UpdateMetadata API for servers: decodes requests and encodes responses. */
export const UpdateMetadataServer: ServerApi<UpdateMetadataRequest, UpdateMetadataResponseInit> = {
  name: "UpdateMetadata",
  key: 6,
  minVersion: 0,
  maxVersion: 8,
  flexibleFrom: 6,
  decodeRequest: decodeUpdateMetadataRequest,
  encodeResponse: encodeUpdateMetadataResponse,
  responseWriter: [encodeUpdateMetadataResponse, 0, 8, writeUpdateMetadataResponse],
  requestReader: [decodeUpdateMetadataRequest, 0, 8, readUpdateMetadataRequest],
};

const updateMetadataRequestPartitionStateShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [0, 4],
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
    { name: "zkVersion", type: "int32", versions: [0, 32767], required: true },
    {
      name: "replicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    {
      name: "offlineReplicas",
      type: "int32",
      array: true,
      versions: [4, 32767],
      entityType: "brokerId",
      ignorable: true,
    },
  ],
};

const updateMetadataRequestTopicStateShape: StructShape = {
  fields: [
    {
      name: "topicName",
      type: "string",
      versions: [5, 32767],
      entityType: "topicName",
      required: true,
    },
    { name: "topicId", type: "uuid", versions: [7, 32767], ignorable: true },
    {
      name: "partitionStates",
      type: "struct",
      array: true,
      versions: [5, 32767],
      struct: updateMetadataRequestPartitionStateShape,
      required: true,
    },
  ],
};

const updateMetadataRequestEndpointShape: StructShape = {
  fields: [
    { name: "port", type: "int32", versions: [1, 32767], required: true },
    { name: "host", type: "string", versions: [1, 32767], required: true },
    { name: "listener", type: "string", versions: [3, 32767], ignorable: true },
    { name: "securityProtocol", type: "int16", versions: [1, 32767], required: true },
  ],
};

const updateMetadataRequestBrokerShape: StructShape = {
  fields: [
    { name: "id", type: "int32", versions: [0, 32767], entityType: "brokerId", required: true },
    { name: "v0Host", type: "string", versions: [0, 0], ignorable: true },
    { name: "v0Port", type: "int32", versions: [0, 0], ignorable: true },
    {
      name: "endpoints",
      type: "struct",
      array: true,
      versions: [1, 32767],
      ignorable: true,
      struct: updateMetadataRequestEndpointShape,
    },
    { name: "rack", type: "string", versions: [2, 32767], nullable: [0, 32767], ignorable: true },
  ],
};

/** Describes UpdateMetadataRequest for `formatJson` and `parseJson`. */
export const updateMetadataRequestShape: Shape<UpdateMetadataRequest> = {
  name: "UpdateMetadataRequest",
  minVersion: 0,
  maxVersion: 8,
  fields: [
    {
      name: "controllerId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "isKRaftController", type: "bool", versions: [8, 32767] },
    { name: "type", type: "int8", versions: [8, 32767], tagged: [8, 32767] },
    { name: "controllerEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "brokerEpoch", type: "int64", versions: [5, 32767], default: -1n, ignorable: true },
    {
      name: "ungroupedPartitionStates",
      type: "struct",
      array: true,
      versions: [0, 4],
      struct: updateMetadataRequestPartitionStateShape,
    },
    {
      name: "topicStates",
      type: "struct",
      array: true,
      versions: [5, 32767],
      struct: updateMetadataRequestTopicStateShape,
    },
    {
      name: "liveBrokers",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: updateMetadataRequestBrokerShape,
      required: true,
    },
  ],
};

/** Describes UpdateMetadataResponse for `formatJson` and `parseJson`. */
export const updateMetadataResponseShape: Shape<UpdateMetadataResponse> = {
  name: "UpdateMetadataResponse",
  minVersion: 0,
  maxVersion: 8,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
  ],
};
