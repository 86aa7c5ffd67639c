// Generated from schemas/clients/EndQuorumEpoch{Request,Response}.json. Do not edit.

/**
 * The EndQuorumEpoch API (key 54), versions 0-1.
 *
 * Announces that the KRaft leader has resigned, for example because it is shutting down
 * (KIP-595). The leader sends it to the other voters, so that they elect a successor without
 * waiting for `controller.quorum.fetch.timeout.ms`.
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
  isEmptyList,
  type MessageCodec,
  putInt16,
  putInt32,
  putUuid,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt32s,
  readNullableString,
  readString,
  readTags,
  readUint16,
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
  writeCount,
  writeInt16,
  writeInt32,
  writeInt32s,
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUint16,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes an EndQuorumEpochRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeEndQuorumEpochRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): EndQuorumEpochRequest {
  return runDecode(
    "EndQuorumEpochRequest",
    0,
    1,
    readEndQuorumEpochRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes an EndQuorumEpochRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeEndQuorumEpochRequest(
  message: EndQuorumEpochRequestInit,
  version: number,
): Bytes {
  return runEncode("EndQuorumEpochRequest", 0, 1, writeEndQuorumEpochRequest, message, version);
}

/** The codec of EndQuorumEpochRequest, for registries and tracing. */
export const EndQuorumEpochRequestCodec: MessageCodec<
  EndQuorumEpochRequest,
  EndQuorumEpochRequestInit
> = {
  name: "EndQuorumEpochRequest",
  type: "request",
  module: "clients",
  apiKey: 54,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeEndQuorumEpochRequest,
  encode: encodeEndQuorumEpochRequest,
};

/** A struct in EndQuorumEpochRequest, versions 1. */
export interface EndQuorumEpochRequestReplicaInfo {
  /**
   * The `node.id` of a possible successor, by which the receiver finds its own position in the
   * list.
   *
   * Type int32, versions 1+, entity type brokerId.
   *
   * @generated from EndQuorumEpochRequest.json ReplicaInfo.CandidateId
   */
  candidateId: number;
  /**
   * The ID of that voter's metadata log directory (KIP-853). If it is the zero UUID, the receiver
   * compares only `candidateId`.
   *
   * Type uuid, versions 1+.
   *
   * @generated from EndQuorumEpochRequest.json ReplicaInfo.CandidateDirectoryId
   */
  candidateDirectoryId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding EndQuorumEpochRequestReplicaInfo. Omitted fields get their default value.
 */
export interface EndQuorumEpochRequestReplicaInfoInit {
  /**
   * The `node.id` of a possible successor, by which the receiver finds its own position in the
   * list.
   *
   * Type int32, versions 1+, entity type brokerId.
   * See {@linkcode EndQuorumEpochRequestReplicaInfo.candidateId}.
   */
  candidateId: number;
  /**
   * The ID of that voter's metadata log directory (KIP-853). If it is the zero UUID, the receiver
   * compares only `candidateId`.
   *
   * Type uuid, versions 1+.
   * See {@linkcode EndQuorumEpochRequestReplicaInfo.candidateDirectoryId}.
   */
  candidateDirectoryId: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in EndQuorumEpochRequest, versions 0-1. */
export interface EndQuorumEpochRequestPartitionData {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from EndQuorumEpochRequest.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The `node.id` of the sender, which is resigning. Only a follower of this node starts its
   * election early.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from EndQuorumEpochRequest.json PartitionData.LeaderId
   */
  leaderId: number;
  /**
   * The epoch that the sender led until it resigned. A receiver with a higher epoch returns
   * FENCED_LEADER_EPOCH (74).
   *
   * Type int32, versions 0+.
   *
   * @generated from EndQuorumEpochRequest.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The node IDs of the other voters, starting with the one that has replicated the most. From
   * version 1, `preferredCandidates` replaces this field.
   *
   * Type []int32, versions 0, ignorable.
   *
   * @generated from EndQuorumEpochRequest.json PartitionData.PreferredSuccessors
   */
  preferredSuccessors: readonly number[];
  /**
   * The other voters, starting with the one that has replicated the most. The first starts an
   * election at once, and later ones wait exponentially longer, up to
   * `controller.quorum.election.backoff.max.ms`.
   *
   * Type []ReplicaInfo, versions 1+, ignorable.
   *
   * @generated from EndQuorumEpochRequest.json PartitionData.PreferredCandidates
   */
  preferredCandidates: readonly EndQuorumEpochRequestReplicaInfo[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding EndQuorumEpochRequestPartitionData. Omitted fields get their default value.
 */
export interface EndQuorumEpochRequestPartitionDataInit {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode EndQuorumEpochRequestPartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The `node.id` of the sender, which is resigning. Only a follower of this node starts its
   * election early.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode EndQuorumEpochRequestPartitionData.leaderId}.
   */
  leaderId: number;
  /**
   * The epoch that the sender led until it resigned. A receiver with a higher epoch returns
   * FENCED_LEADER_EPOCH (74).
   *
   * Type int32, versions 0+.
   * See {@linkcode EndQuorumEpochRequestPartitionData.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * The node IDs of the other voters, starting with the one that has replicated the most. From
   * version 1, `preferredCandidates` replaces this field.
   *
   * Type []int32, versions 0, ignorable.
   * See {@linkcode EndQuorumEpochRequestPartitionData.preferredSuccessors}.
   */
  preferredSuccessors?: readonly number[] | undefined;
  /**
   * The other voters, starting with the one that has replicated the most. The first starts an
   * election at once, and later ones wait exponentially longer, up to
   * `controller.quorum.election.backoff.max.ms`.
   *
   * Type []ReplicaInfo, versions 1+, ignorable.
   * See {@linkcode EndQuorumEpochRequestPartitionData.preferredCandidates}.
   */
  preferredCandidates?: readonly EndQuorumEpochRequestReplicaInfoInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in EndQuorumEpochRequest, versions 0-1. */
export interface EndQuorumEpochRequestTopicData {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from EndQuorumEpochRequest.json TopicData.TopicName
   */
  topicName: string;
  /**
   * Must have exactly one entry, because the metadata log has only one partition.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from EndQuorumEpochRequest.json TopicData.Partitions
   */
  partitions: readonly EndQuorumEpochRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding EndQuorumEpochRequestTopicData. Omitted fields get their default value.
 */
export interface EndQuorumEpochRequestTopicDataInit {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode EndQuorumEpochRequestTopicData.topicName}.
   */
  topicName: string;
  /**
   * Must have exactly one entry, because the metadata log has only one partition.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode EndQuorumEpochRequestTopicData.partitions}.
   */
  partitions: readonly EndQuorumEpochRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in EndQuorumEpochRequest, versions 1. */
export interface EndQuorumEpochRequestLeaderEndpoint {
  /**
   * The name of the listener, from the leader's `controller.listener.names` config.
   *
   * Type string, versions 1+.
   *
   * @generated from EndQuorumEpochRequest.json LeaderEndpoint.Name
   */
  name: string;
  /**
   * The host name or IP address at which other nodes reach this listener of the leader.
   *
   * Type string, versions 1+.
   *
   * @generated from EndQuorumEpochRequest.json LeaderEndpoint.Host
   */
  host: string;
  /**
   * The TCP port at which other nodes reach this listener of the leader.
   *
   * Type uint16, versions 1+.
   *
   * @generated from EndQuorumEpochRequest.json LeaderEndpoint.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding EndQuorumEpochRequestLeaderEndpoint. Omitted fields get their default value.
 */
export interface EndQuorumEpochRequestLeaderEndpointInit {
  /**
   * The name of the listener, from the leader's `controller.listener.names` config.
   *
   * Type string, versions 1+.
   * See {@linkcode EndQuorumEpochRequestLeaderEndpoint.name}.
   */
  name: string;
  /**
   * The host name or IP address at which other nodes reach this listener of the leader.
   *
   * Type string, versions 1+.
   * See {@linkcode EndQuorumEpochRequestLeaderEndpoint.host}.
   */
  host: string;
  /**
   * The TCP port at which other nodes reach this listener of the leader.
   *
   * Type uint16, versions 1+.
   * See {@linkcode EndQuorumEpochRequestLeaderEndpoint.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Announces that the KRaft leader has resigned, for example because it is shutting down
 * (KIP-595). The leader sends it to the other voters, so that they elect a successor without
 * waiting for `controller.quorum.fetch.timeout.ms`.
 *
 * A request with API key 54. Versions: 0-1. Flexible versions: 1+.
 */
export interface EndQuorumEpochRequest {
  /**
   * The ID of the sender's cluster. A node of another cluster returns INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from EndQuorumEpochRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * Must have exactly one entry, for the metadata log, which is the only log that KRaft replicates.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from EndQuorumEpochRequest.json Topics
   */
  topics: readonly EndQuorumEpochRequestTopicData[];
  /**
   * The sender's addresses, one for each controller listener (KIP-853). If it is empty, the
   * receiver looks them up in its voter set.
   *
   * Type []LeaderEndpoint, versions 1+, ignorable.
   *
   * @generated from EndQuorumEpochRequest.json LeaderEndpoints
   */
  leaderEndpoints: readonly EndQuorumEpochRequestLeaderEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Announces that the KRaft leader has resigned, for example because it is shutting down
 * (KIP-595). The leader sends it to the other voters, so that they elect a successor without
 * waiting for `controller.quorum.fetch.timeout.ms`.
 *
 * The input for encoding EndQuorumEpochRequest. Omitted fields get their default value.
 */
export interface EndQuorumEpochRequestInit {
  /**
   * The ID of the sender's cluster. A node of another cluster returns INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode EndQuorumEpochRequest.clusterId}.
   */
  clusterId?: string | null | undefined;
  /**
   * Must have exactly one entry, for the metadata log, which is the only log that KRaft replicates.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode EndQuorumEpochRequest.topics}.
   */
  topics: readonly EndQuorumEpochRequestTopicDataInit[];
  /**
   * The sender's addresses, one for each controller listener (KIP-853). If it is empty, the
   * receiver looks them up in its voter set.
   *
   * Type []LeaderEndpoint, versions 1+, ignorable.
   * See {@linkcode EndQuorumEpochRequest.leaderEndpoints}.
   */
  leaderEndpoints?: readonly EndQuorumEpochRequestLeaderEndpointInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readEndQuorumEpochRequestReplicaInfoList(
  r: Reader,
  n: number,
): readonly EndQuorumEpochRequestReplicaInfo[] {
  const list = allocateList<EndQuorumEpochRequestReplicaInfo>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: EndQuorumEpochRequestReplicaInfo = {
      candidateId: readInt32(r, "candidateId"),
      candidateDirectoryId: readUuid(r, "candidateDirectoryId"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readEndQuorumEpochRequestPartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly EndQuorumEpochRequestPartitionData[] {
  const flexible = version >= 1;
  const list = allocateList<EndQuorumEpochRequestPartitionData>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: EndQuorumEpochRequestPartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      leaderId: readInt32(r, "leaderId"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      preferredSuccessors: version >= 1 ? EMPTY : readInt32s(r, "preferredSuccessors", flexible),
      preferredCandidates: version >= 1 ? readEndQuorumEpochRequestReplicaInfoList(
        r,
        readCount(r, "preferredCandidates", flexible, 21),
      )
        : EMPTY,
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readEndQuorumEpochRequestTopicDataList(
  r: Reader,
  n: number,
  version: number,
): readonly EndQuorumEpochRequestTopicData[] {
  const flexible = version >= 1;
  const list = allocateList<EndQuorumEpochRequestTopicData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: EndQuorumEpochRequestTopicData = {
      topicName: readString(r, "topicName", flexible, decodeCachedText),
      partitions: readEndQuorumEpochRequestPartitionDataList(
        r,
        readCount(r, "partitions", flexible, version >= 1 ? 14 : 16),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readEndQuorumEpochRequestLeaderEndpointList(
  r: Reader,
  n: number,
): readonly EndQuorumEpochRequestLeaderEndpoint[] {
  const list = allocateList<EndQuorumEpochRequestLeaderEndpoint>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: EndQuorumEpochRequestLeaderEndpoint = {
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

function readEndQuorumEpochRequest(r: Reader, version: number): EndQuorumEpochRequest {
  const flexible = version >= 1;
  const m: EndQuorumEpochRequest = {
    clusterId: readNullableString(r, "clusterId", flexible, decodeCachedText),
    topics: readEndQuorumEpochRequestTopicDataList(
      r,
      readCount(r, "topics", flexible, version >= 1 ? 3 : 6),
      version,
    ),
    leaderEndpoints: version >= 1 ? readEndQuorumEpochRequestLeaderEndpointList(
      r,
      readCount(r, "leaderEndpoints", flexible, 5),
    )
      : EMPTY,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeEndQuorumEpochRequestReplicaInfoList(
  w: Writer,
  list: readonly EndQuorumEpochRequestReplicaInfoInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { candidateId, candidateDirectoryId, unknownTaggedFields } = m;
    let p = w.reserve(20);
    p = putInt32(w, p, "candidateId", candidateId);
    putUuid(w, p, "candidateDirectoryId", candidateDirectoryId);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeEndQuorumEpochRequestPartitionDataList(
  w: Writer,
  list: readonly EndQuorumEpochRequestPartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      leaderId,
      leaderEpoch,
      preferredSuccessors = EMPTY,
      preferredCandidates = EMPTY,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.PreferredSuccessors !== undefined || raw.preferred_successors !== undefined) {
      checkSpelling(w, m, "preferredSuccessors");
    }
    if (raw.PreferredCandidates !== undefined || raw.preferred_candidates !== undefined) {
      checkSpelling(w, m, "preferredCandidates");
    }
    let p = w.reserve(12);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt32(w, p, "leaderId", leaderId);
    putInt32(w, p, "leaderEpoch", leaderEpoch);
    if (version <= 0) writeInt32s(w, "preferredSuccessors", preferredSuccessors, flexible);
    if (version >= 1) {
      writeEndQuorumEpochRequestReplicaInfoList(
        w,
        preferredCandidates,
        writeCount(w, "preferredCandidates", preferredCandidates, flexible),
      );
    }
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeEndQuorumEpochRequestTopicDataList(
  w: Writer,
  list: readonly EndQuorumEpochRequestTopicDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, flexible);
    writeEndQuorumEpochRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeEndQuorumEpochRequestLeaderEndpointList(
  w: Writer,
  list: readonly EndQuorumEpochRequestLeaderEndpointInit[] | null,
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

function writeEndQuorumEpochRequest(
  w: Writer,
  m: EndQuorumEpochRequestInit,
  version: number,
): void {
  const flexible = version >= 1;
  const { clusterId = null, topics, leaderEndpoints = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ClusterId !== undefined || raw.cluster_id !== undefined) checkSpelling(w, m, "clusterId");
  if (raw.LeaderEndpoints !== undefined || raw.leader_endpoints !== undefined) {
    checkSpelling(w, m, "leaderEndpoints");
  }
  writeNullableString(w, "clusterId", clusterId, flexible);
  writeEndQuorumEpochRequestTopicDataList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (version >= 1) {
    writeEndQuorumEpochRequestLeaderEndpointList(
      w,
      leaderEndpoints,
      writeCount(w, "leaderEndpoints", leaderEndpoints, flexible),
    );
  }
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes an EndQuorumEpochResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeEndQuorumEpochResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): EndQuorumEpochResponse {
  return runDecode(
    "EndQuorumEpochResponse",
    0,
    1,
    readEndQuorumEpochResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes an EndQuorumEpochResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeEndQuorumEpochResponse(
  message: EndQuorumEpochResponseInit,
  version: number,
): Bytes {
  return runEncode("EndQuorumEpochResponse", 0, 1, writeEndQuorumEpochResponse, message, version);
}

/** The codec of EndQuorumEpochResponse, for registries and tracing. */
export const EndQuorumEpochResponseCodec: MessageCodec<
  EndQuorumEpochResponse,
  EndQuorumEpochResponseInit
> = {
  name: "EndQuorumEpochResponse",
  type: "response",
  module: "clients",
  apiKey: 54,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeEndQuorumEpochResponse,
  encode: encodeEndQuorumEpochResponse,
};

/** A struct in EndQuorumEpochResponse, versions 0-1. */
export interface EndQuorumEpochResponsePartitionData {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from EndQuorumEpochResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the voter accepted the resignation, or FENCED_LEADER_EPOCH (74) if it is already in a
   * newer epoch.
   *
   * Type int16, versions 0+.
   *
   * @generated from EndQuorumEpochResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * The node ID of the leader that the responding node knows for `leaderEpoch`, or -1 if it knows
   * of none.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from EndQuorumEpochResponse.json PartitionData.LeaderId
   */
  leaderId: number;
  /**
   * The responding node's current epoch. If it is higher than the epoch in the request, the sender
   * moves to it.
   *
   * Type int32, versions 0+.
   *
   * @generated from EndQuorumEpochResponse.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding EndQuorumEpochResponsePartitionData. Omitted fields get their default value.
 */
export interface EndQuorumEpochResponsePartitionDataInit {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode EndQuorumEpochResponsePartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the voter accepted the resignation, or FENCED_LEADER_EPOCH (74) if it is already in a
   * newer epoch.
   *
   * Type int16, versions 0+.
   * See {@linkcode EndQuorumEpochResponsePartitionData.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The node ID of the leader that the responding node knows for `leaderEpoch`, or -1 if it knows
   * of none.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode EndQuorumEpochResponsePartitionData.leaderId}.
   */
  leaderId: number;
  /**
   * The responding node's current epoch. If it is higher than the epoch in the request, the sender
   * moves to it.
   *
   * Type int32, versions 0+.
   * See {@linkcode EndQuorumEpochResponsePartitionData.leaderEpoch}.
   */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in EndQuorumEpochResponse, versions 0-1. */
export interface EndQuorumEpochResponseTopicData {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from EndQuorumEpochResponse.json TopicData.TopicName
   */
  topicName: string;
  /**
   * A single entry, with the result for the only partition of the metadata log.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from EndQuorumEpochResponse.json TopicData.Partitions
   */
  partitions: readonly EndQuorumEpochResponsePartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding EndQuorumEpochResponseTopicData. Omitted fields get their default value.
 */
export interface EndQuorumEpochResponseTopicDataInit {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode EndQuorumEpochResponseTopicData.topicName}.
   */
  topicName: string;
  /**
   * A single entry, with the result for the only partition of the metadata log.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode EndQuorumEpochResponseTopicData.partitions}.
   */
  partitions: readonly EndQuorumEpochResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in EndQuorumEpochResponse, versions 1. */
export interface EndQuorumEpochResponseNodeEndpoint {
  /**
   * The node that this address belongs to, which is the one in `leaderId`.
   *
   * Type int32, versions 1+, entity type brokerId.
   *
   * @generated from EndQuorumEpochResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * The leader's host name or IP address, for the listener with the same name as the one that
   * received the request.
   *
   * Type string, versions 1+.
   *
   * @generated from EndQuorumEpochResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * The leader's TCP port, for the listener with the same name as the one that received the
   * request.
   *
   * Type uint16, versions 1+.
   *
   * @generated from EndQuorumEpochResponse.json NodeEndpoint.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding EndQuorumEpochResponseNodeEndpoint. Omitted fields get their default value.
 */
export interface EndQuorumEpochResponseNodeEndpointInit {
  /**
   * The node that this address belongs to, which is the one in `leaderId`.
   *
   * Type int32, versions 1+, entity type brokerId.
   * See {@linkcode EndQuorumEpochResponseNodeEndpoint.nodeId}.
   */
  nodeId: number;
  /**
   * The leader's host name or IP address, for the listener with the same name as the one that
   * received the request.
   *
   * Type string, versions 1+.
   * See {@linkcode EndQuorumEpochResponseNodeEndpoint.host}.
   */
  host: string;
  /**
   * The leader's TCP port, for the listener with the same name as the one that received the
   * request.
   *
   * Type uint16, versions 1+.
   * See {@linkcode EndQuorumEpochResponseNodeEndpoint.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Acknowledges the resignation, and returns the leader and epoch that the voter knows.
 * FENCED_LEADER_EPOCH (74) means that a newer epoch has already begun, and the sender moves to
 * it.
 *
 * A response with API key 54. Versions: 0-1. Flexible versions: 1+.
 */
export interface EndQuorumEpochResponse {
  /**
   * An error for the whole request, or 0: INCONSISTENT_CLUSTER_ID (104),
   * CLUSTER_AUTHORIZATION_FAILED (31), or INVALID_REQUEST (42) if the request does not name exactly
   * the metadata partition.
   *
   * Type int16, versions 0+.
   *
   * @generated from EndQuorumEpochResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * A single entry, for the metadata log. It is empty if the top-level `errorCode` is not 0.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from EndQuorumEpochResponse.json Topics
   */
  topics: readonly EndQuorumEpochResponseTopicData[];
  /**
   * The address of the leader that `leaderId` names, so that the sender can fetch from it
   * (KIP-853). It is empty if the leader or its address is not known.
   *
   * Type []NodeEndpoint, versions 1+, tag 0 in 1+.
   *
   * @generated from EndQuorumEpochResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly EndQuorumEpochResponseNodeEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Acknowledges the resignation, and returns the leader and epoch that the voter knows.
 * FENCED_LEADER_EPOCH (74) means that a newer epoch has already begun, and the sender moves to
 * it.
 *
 * The input for encoding EndQuorumEpochResponse. Omitted fields get their default value.
 */
export interface EndQuorumEpochResponseInit {
  /**
   * An error for the whole request, or 0: INCONSISTENT_CLUSTER_ID (104),
   * CLUSTER_AUTHORIZATION_FAILED (31), or INVALID_REQUEST (42) if the request does not name exactly
   * the metadata partition.
   *
   * Type int16, versions 0+.
   * See {@linkcode EndQuorumEpochResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * A single entry, for the metadata log. It is empty if the top-level `errorCode` is not 0.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode EndQuorumEpochResponse.topics}.
   */
  topics: readonly EndQuorumEpochResponseTopicDataInit[];
  /**
   * The address of the leader that `leaderId` names, so that the sender can fetch from it
   * (KIP-853). It is empty if the leader or its address is not known.
   *
   * Type []NodeEndpoint, versions 1+, tag 0 in 1+.
   * See {@linkcode EndQuorumEpochResponse.nodeEndpoints}.
   */
  nodeEndpoints?: readonly EndQuorumEpochResponseNodeEndpointInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readEndQuorumEpochResponsePartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly EndQuorumEpochResponsePartitionData[] {
  const flexible = version >= 1;
  const list = allocateList<EndQuorumEpochResponsePartitionData>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: EndQuorumEpochResponsePartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      leaderId: readInt32(r, "leaderId"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readEndQuorumEpochResponseTopicDataList(
  r: Reader,
  n: number,
  version: number,
): readonly EndQuorumEpochResponseTopicData[] {
  const flexible = version >= 1;
  const list = allocateList<EndQuorumEpochResponseTopicData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: EndQuorumEpochResponseTopicData = {
      topicName: readString(r, "topicName", flexible, decodeCachedText),
      partitions: readEndQuorumEpochResponsePartitionDataList(
        r,
        readCount(r, "partitions", flexible, version >= 1 ? 15 : 14),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readEndQuorumEpochResponseNodeEndpointList(
  r: Reader,
  n: number,
): readonly EndQuorumEpochResponseNodeEndpoint[] {
  const list = allocateList<EndQuorumEpochResponseNodeEndpoint>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: EndQuorumEpochResponseNodeEndpoint = {
      nodeId: readInt32(r, "nodeId"),
      host: readString(r, "host", COMPACT, decodeCachedText),
      port: readUint16(r, "port"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readEndQuorumEpochResponseTag(r: Reader, m: EndQuorumEpochResponse, tag: number): boolean {
  switch (tag) {
    case 0:
      m.nodeEndpoints = readEndQuorumEpochResponseNodeEndpointList(
        r,
        readCount(r, "nodeEndpoints", COMPACT, 8),
      );
      return true;
  }
  return false;
}

function readEndQuorumEpochResponse(r: Reader, version: number): EndQuorumEpochResponse {
  const flexible = version >= 1;
  const m: EndQuorumEpochResponse = {
    errorCode: readInt16(r, "errorCode"),
    topics: readEndQuorumEpochResponseTopicDataList(
      r,
      readCount(r, "topics", flexible, version >= 1 ? 3 : 6),
      version,
    ),
    nodeEndpoints: EMPTY,
  };
  if (flexible) readTags(r, m, readEndQuorumEpochResponseTag);
  return m;
}

function writeEndQuorumEpochResponsePartitionDataList(
  w: Writer,
  list: readonly EndQuorumEpochResponsePartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { partitionIndex, errorCode = 0, leaderId, leaderEpoch, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    let p = w.reserve(14);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt16(w, p, "errorCode", errorCode);
    p = putInt32(w, p, "leaderId", leaderId);
    putInt32(w, p, "leaderEpoch", leaderEpoch);
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeEndQuorumEpochResponseTopicDataList(
  w: Writer,
  list: readonly EndQuorumEpochResponseTopicDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, flexible);
    writeEndQuorumEpochResponsePartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, flexible),
      version,
    );
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeEndQuorumEpochResponseNodeEndpointList(
  w: Writer,
  list: readonly EndQuorumEpochResponseNodeEndpointInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { nodeId, host, port, unknownTaggedFields } = m;
    writeInt32(w, "nodeId", nodeId);
    writeString(w, "host", host, COMPACT);
    writeUint16(w, "port", port);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeEndQuorumEpochResponse(
  w: Writer,
  m: EndQuorumEpochResponseInit,
  version: number,
): void {
  const flexible = version >= 1;
  const { errorCode = 0, topics, nodeEndpoints = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.NodeEndpoints !== undefined || raw.node_endpoints !== undefined) {
    checkSpelling(w, m, "nodeEndpoints");
  }
  writeInt16(w, "errorCode", errorCode);
  writeEndQuorumEpochResponseTopicDataList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (version <= 0) requireDefault(w, "nodeEndpoints", isEmptyList(nodeEndpoints), "1+");
  if (flexible) {
    const hasNodeEndpoints = !isEmptyList(nodeEndpoints);
    let unknown = writeTagCount(w, unknownTaggedFields, hasNodeEndpoints ? 1 : 0);
    unknown = writeTagsBefore(w, unknown, 0);
    if (hasNodeEndpoints) {
      const p = startTag(w, 0);
      writeEndQuorumEpochResponseNodeEndpointList(
        w,
        nodeEndpoints,
        writeCount(w, "nodeEndpoints", nodeEndpoints, flexible),
      );
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
  } else requireNoTags(w, unknownTaggedFields);
}

/**
 * The EndQuorumEpoch API for clients: encodes requests and decodes responses.
 *
 * Announces that the KRaft leader has resigned, for example because it is shutting down
 * (KIP-595). The leader sends it to the other voters, so that they elect a successor without
 * waiting for `controller.quorum.fetch.timeout.ms`.
 *
 * Acknowledges the resignation, and returns the leader and epoch that the voter knows.
 * FENCED_LEADER_EPOCH (74) means that a newer epoch has already begun, and the sender moves to
 * it.
 *
 * See {@linkcode EndQuorumEpochRequest} and {@linkcode EndQuorumEpochResponse} for the fields.
 */
export const EndQuorumEpoch: Api<EndQuorumEpochRequestInit, EndQuorumEpochResponse> = {
  name: "EndQuorumEpoch",
  key: 54,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  requestFields: {
    clusterId: true,
    topics: [{
      topicName: true,
      partitions: [{
        partitionIndex: true,
        leaderId: true,
        leaderEpoch: true,
        preferredSuccessors: true,
        preferredCandidates: [{
          candidateId: true,
          candidateDirectoryId: true,
        }],
      }],
    }],
    leaderEndpoints: [{
      name: true,
      host: true,
      port: true,
    }],
  },
  encodeRequest: encodeEndQuorumEpochRequest,
  decodeResponse: decodeEndQuorumEpochResponse,
  requestWriter: [encodeEndQuorumEpochRequest, 0, 1, writeEndQuorumEpochRequest],
  responseReader: [decodeEndQuorumEpochResponse, 0, 1, readEndQuorumEpochResponse],
};

/** The EndQuorumEpoch API for servers: decodes requests and encodes responses. */
export const EndQuorumEpochServer: ServerApi<EndQuorumEpochRequest, EndQuorumEpochResponseInit> = {
  name: "EndQuorumEpoch",
  key: 54,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decodeRequest: decodeEndQuorumEpochRequest,
  encodeResponse: encodeEndQuorumEpochResponse,
  responseWriter: [encodeEndQuorumEpochResponse, 0, 1, writeEndQuorumEpochResponse],
  requestReader: [decodeEndQuorumEpochRequest, 0, 1, readEndQuorumEpochRequest],
};

const endQuorumEpochRequestReplicaInfoShape: StructShape = {
  fields: [
    {
      name: "candidateId",
      type: "int32",
      versions: [1, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "candidateDirectoryId", type: "uuid", versions: [1, 32767], required: true },
  ],
};

const endQuorumEpochRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    {
      name: "leaderId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "preferredSuccessors", type: "int32", array: true, versions: [0, 0], ignorable: true },
    {
      name: "preferredCandidates",
      type: "struct",
      array: true,
      versions: [1, 32767],
      ignorable: true,
      struct: endQuorumEpochRequestReplicaInfoShape,
    },
  ],
};

const endQuorumEpochRequestTopicDataShape: StructShape = {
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
      struct: endQuorumEpochRequestPartitionDataShape,
      required: true,
    },
  ],
};

const endQuorumEpochRequestLeaderEndpointShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [1, 32767], required: true },
    { name: "host", type: "string", versions: [1, 32767], required: true },
    { name: "port", type: "uint16", versions: [1, 32767], required: true },
  ],
};

/** Describes EndQuorumEpochRequest for `formatJson` and `parseJson`. */
export const endQuorumEpochRequestShape: Shape<EndQuorumEpochRequest> = {
  name: "EndQuorumEpochRequest",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    {
      name: "clusterId",
      type: "string",
      versions: [0, 32767],
      nullable: [0, 32767],
      default: null,
    },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: endQuorumEpochRequestTopicDataShape,
      required: true,
    },
    {
      name: "leaderEndpoints",
      type: "struct",
      array: true,
      versions: [1, 32767],
      ignorable: true,
      struct: endQuorumEpochRequestLeaderEndpointShape,
    },
  ],
};

const endQuorumEpochResponsePartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "leaderId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
  ],
};

const endQuorumEpochResponseTopicDataShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: endQuorumEpochResponsePartitionDataShape,
    },
  ],
};

const endQuorumEpochResponseNodeEndpointShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [1, 32767], entityType: "brokerId" },
    { name: "host", type: "string", versions: [1, 32767] },
    { name: "port", type: "uint16", versions: [1, 32767] },
  ],
};

/** Describes EndQuorumEpochResponse for `formatJson` and `parseJson`. */
export const endQuorumEpochResponseShape: Shape<EndQuorumEpochResponse> = {
  name: "EndQuorumEpochResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: endQuorumEpochResponseTopicDataShape,
    },
    {
      name: "nodeEndpoints",
      type: "struct",
      array: true,
      versions: [1, 32767],
      tagged: [1, 32767],
      struct: endQuorumEpochResponseNodeEndpointShape,
    },
  ],
};
