// Generated from schemas/clients/BeginQuorumEpoch{Request,Response}.json. Do not edit.

/**
 * The BeginQuorumEpoch API (key 53), versions 0-1.
 *
 * Announces the winner of a KRaft election (KIP-595). The new leader sends it to the other
 * voters, which become its followers and start to fetch from it. The leader sends it again to
 * voters that have not acknowledged it or are not fetching.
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
  writeNullableString,
  type Writer,
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUint16,
  writeUnknownTags,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a BeginQuorumEpochRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeBeginQuorumEpochRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): BeginQuorumEpochRequest {
  return runDecode(
    "BeginQuorumEpochRequest",
    0,
    1,
    readBeginQuorumEpochRequest,
    body,
    version,
    options,
  );
}

/**
 * Encodes a BeginQuorumEpochRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 1.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeBeginQuorumEpochRequest(
  message: BeginQuorumEpochRequestInit,
  version: number,
): Bytes {
  return runEncode("BeginQuorumEpochRequest", 0, 1, writeBeginQuorumEpochRequest, message, version);
}

/** The codec of BeginQuorumEpochRequest, for registries and tracing. */
export const BeginQuorumEpochRequestCodec: MessageCodec<
  BeginQuorumEpochRequest,
  BeginQuorumEpochRequestInit
> = {
  name: "BeginQuorumEpochRequest",
  type: "request",
  module: "clients",
  apiKey: 53,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeBeginQuorumEpochRequest,
  encode: encodeBeginQuorumEpochRequest,
};

/** A struct in BeginQuorumEpochRequest, versions 0-1. */
export interface BeginQuorumEpochRequestPartitionData {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from BeginQuorumEpochRequest.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The ID that the sender expects the receiver's metadata log directory to have, or the zero UUID
   * if it is not known. A mismatch, as after a disk was replaced, fails with INVALID_VOTER_KEY
   * (125).
   *
   * Type uuid, versions 1+, ignorable.
   *
   * @generated from BeginQuorumEpochRequest.json PartitionData.VoterDirectoryId
   */
  voterDirectoryId: string;
  /**
   * The `node.id` of the sender, which won the election and is the node to fetch from.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from BeginQuorumEpochRequest.json PartitionData.LeaderId
   */
  leaderId: number;
  /**
   * The epoch in which the sender was elected. A receiver with a higher epoch returns
   * FENCED_LEADER_EPOCH (74).
   *
   * Type int32, versions 0+.
   *
   * @generated from BeginQuorumEpochRequest.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding BeginQuorumEpochRequestPartitionData. Omitted fields get their default value.
 */
export interface BeginQuorumEpochRequestPartitionDataInit {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode BeginQuorumEpochRequestPartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The ID that the sender expects the receiver's metadata log directory to have, or the zero UUID
   * if it is not known. A mismatch, as after a disk was replaced, fails with INVALID_VOTER_KEY
   * (125).
   *
   * Type uuid, versions 1+, ignorable.
   * See {@linkcode BeginQuorumEpochRequestPartitionData.voterDirectoryId}.
   */
  voterDirectoryId?: string | undefined;
  /**
   * The `node.id` of the sender, which won the election and is the node to fetch from.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode BeginQuorumEpochRequestPartitionData.leaderId}.
   */
  leaderId: number;
  /**
   * The epoch in which the sender was elected. A receiver with a higher epoch returns
   * FENCED_LEADER_EPOCH (74).
   *
   * Type int32, versions 0+.
   * See {@linkcode BeginQuorumEpochRequestPartitionData.leaderEpoch}.
   */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in BeginQuorumEpochRequest, versions 0-1. */
export interface BeginQuorumEpochRequestTopicData {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from BeginQuorumEpochRequest.json TopicData.TopicName
   */
  topicName: string;
  /**
   * Must have exactly one entry, because the metadata log has only one partition.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from BeginQuorumEpochRequest.json TopicData.Partitions
   */
  partitions: readonly BeginQuorumEpochRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding BeginQuorumEpochRequestTopicData. Omitted fields get their default value.
 */
export interface BeginQuorumEpochRequestTopicDataInit {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode BeginQuorumEpochRequestTopicData.topicName}.
   */
  topicName: string;
  /**
   * Must have exactly one entry, because the metadata log has only one partition.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode BeginQuorumEpochRequestTopicData.partitions}.
   */
  partitions: readonly BeginQuorumEpochRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in BeginQuorumEpochRequest, versions 1. */
export interface BeginQuorumEpochRequestLeaderEndpoint {
  /**
   * The name of the listener, from the leader's `controller.listener.names` config.
   *
   * Type string, versions 1+.
   *
   * @generated from BeginQuorumEpochRequest.json LeaderEndpoint.Name
   */
  name: string;
  /**
   * The host name or IP address at which other nodes reach this listener of the leader.
   *
   * Type string, versions 1+.
   *
   * @generated from BeginQuorumEpochRequest.json LeaderEndpoint.Host
   */
  host: string;
  /**
   * The TCP port at which other nodes reach this listener of the leader.
   *
   * Type uint16, versions 1+.
   *
   * @generated from BeginQuorumEpochRequest.json LeaderEndpoint.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding BeginQuorumEpochRequestLeaderEndpoint. Omitted fields get their default value.
 */
export interface BeginQuorumEpochRequestLeaderEndpointInit {
  /**
   * The name of the listener, from the leader's `controller.listener.names` config.
   *
   * Type string, versions 1+.
   * See {@linkcode BeginQuorumEpochRequestLeaderEndpoint.name}.
   */
  name: string;
  /**
   * The host name or IP address at which other nodes reach this listener of the leader.
   *
   * Type string, versions 1+.
   * See {@linkcode BeginQuorumEpochRequestLeaderEndpoint.host}.
   */
  host: string;
  /**
   * The TCP port at which other nodes reach this listener of the leader.
   *
   * Type uint16, versions 1+.
   * See {@linkcode BeginQuorumEpochRequestLeaderEndpoint.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Announces the winner of a KRaft election (KIP-595). The new leader sends it to the other
 * voters, which become its followers and start to fetch from it. The leader sends it again to
 * voters that have not acknowledged it or are not fetching.
 *
 * A request with API key 53. Versions: 0-1. Flexible versions: 1+.
 */
export interface BeginQuorumEpochRequest {
  /**
   * The ID of the sender's cluster. A node of another cluster returns INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from BeginQuorumEpochRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * The node ID that the sender expects the receiver to have, or -1 to skip the check. Any other
   * node returns INVALID_VOTER_KEY (125).
   *
   * Type int32, versions 1+, default -1, ignorable, entity type brokerId.
   *
   * @generated from BeginQuorumEpochRequest.json VoterId
   */
  voterId: number;
  /**
   * Must have exactly one entry, for the metadata log, which is the only log that KRaft replicates.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from BeginQuorumEpochRequest.json Topics
   */
  topics: readonly BeginQuorumEpochRequestTopicData[];
  /**
   * The sender's addresses, one for each controller listener, at which the receiver can fetch from
   * it (KIP-853). If it is empty, the receiver looks them up in its voter set.
   *
   * Type []LeaderEndpoint, versions 1+, ignorable.
   *
   * @generated from BeginQuorumEpochRequest.json LeaderEndpoints
   */
  leaderEndpoints: readonly BeginQuorumEpochRequestLeaderEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Announces the winner of a KRaft election (KIP-595). The new leader sends it to the other
 * voters, which become its followers and start to fetch from it. The leader sends it again to
 * voters that have not acknowledged it or are not fetching.
 *
 * The input for encoding BeginQuorumEpochRequest. Omitted fields get their default value.
 */
export interface BeginQuorumEpochRequestInit {
  /**
   * The ID of the sender's cluster. A node of another cluster returns INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode BeginQuorumEpochRequest.clusterId}.
   */
  clusterId?: string | null | undefined;
  /**
   * The node ID that the sender expects the receiver to have, or -1 to skip the check. Any other
   * node returns INVALID_VOTER_KEY (125).
   *
   * Type int32, versions 1+, default -1, ignorable, entity type brokerId.
   * See {@linkcode BeginQuorumEpochRequest.voterId}.
   */
  voterId?: number | undefined;
  /**
   * Must have exactly one entry, for the metadata log, which is the only log that KRaft replicates.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode BeginQuorumEpochRequest.topics}.
   */
  topics: readonly BeginQuorumEpochRequestTopicDataInit[];
  /**
   * The sender's addresses, one for each controller listener, at which the receiver can fetch from
   * it (KIP-853). If it is empty, the receiver looks them up in its voter set.
   *
   * Type []LeaderEndpoint, versions 1+, ignorable.
   * See {@linkcode BeginQuorumEpochRequest.leaderEndpoints}.
   */
  leaderEndpoints?: readonly BeginQuorumEpochRequestLeaderEndpointInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readBeginQuorumEpochRequestPartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly BeginQuorumEpochRequestPartitionData[] {
  const flexible = version >= 1;
  const list = allocateList<BeginQuorumEpochRequestPartitionData>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: BeginQuorumEpochRequestPartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      voterDirectoryId: version >= 1 ? readUuid(r, "voterDirectoryId") : ZERO_UUID,
      leaderId: readInt32(r, "leaderId"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readBeginQuorumEpochRequestTopicDataList(
  r: Reader,
  n: number,
  version: number,
): readonly BeginQuorumEpochRequestTopicData[] {
  const flexible = version >= 1;
  const list = allocateList<BeginQuorumEpochRequestTopicData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: BeginQuorumEpochRequestTopicData = {
      topicName: readString(r, "topicName", flexible, decodeCachedText),
      partitions: readBeginQuorumEpochRequestPartitionDataList(
        r,
        readCount(r, "partitions", flexible, version >= 1 ? 29 : 12),
        version,
      ),
    };
    if (flexible) readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readBeginQuorumEpochRequestLeaderEndpointList(
  r: Reader,
  n: number,
): readonly BeginQuorumEpochRequestLeaderEndpoint[] {
  const list = allocateList<BeginQuorumEpochRequestLeaderEndpoint>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: BeginQuorumEpochRequestLeaderEndpoint = {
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

function readBeginQuorumEpochRequest(r: Reader, version: number): BeginQuorumEpochRequest {
  const flexible = version >= 1;
  const m: BeginQuorumEpochRequest = {
    clusterId: readNullableString(r, "clusterId", flexible, decodeCachedText),
    voterId: version >= 1 ? readInt32(r, "voterId") : -1,
    topics: readBeginQuorumEpochRequestTopicDataList(
      r,
      readCount(r, "topics", flexible, version >= 1 ? 3 : 6),
      version,
    ),
    leaderEndpoints: version >= 1 ? readBeginQuorumEpochRequestLeaderEndpointList(
      r,
      readCount(r, "leaderEndpoints", flexible, 5),
    )
      : EMPTY,
  };
  if (flexible) readTags(r, m);
  return m;
}

function writeBeginQuorumEpochRequestPartitionDataList(
  w: Writer,
  list: readonly BeginQuorumEpochRequestPartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      voterDirectoryId = ZERO_UUID,
      leaderId,
      leaderEpoch,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.VoterDirectoryId !== undefined || raw.voter_directory_id !== undefined) {
      checkSpelling(w, m, "voterDirectoryId");
    }
    let p = w.reserve(28);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    if (version >= 1) p = putUuid(w, p, "voterDirectoryId", voterDirectoryId);
    p = putInt32(w, p, "leaderId", leaderId);
    p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    w.position = p;
    if (flexible) writeUnknownTags(w, unknownTaggedFields);
    else requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeBeginQuorumEpochRequestTopicDataList(
  w: Writer,
  list: readonly BeginQuorumEpochRequestTopicDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, flexible);
    writeBeginQuorumEpochRequestPartitionDataList(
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

function writeBeginQuorumEpochRequestLeaderEndpointList(
  w: Writer,
  list: readonly BeginQuorumEpochRequestLeaderEndpointInit[] | null,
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

function writeBeginQuorumEpochRequest(
  w: Writer,
  m: BeginQuorumEpochRequestInit,
  version: number,
): void {
  const flexible = version >= 1;
  const {
    clusterId = null,
    voterId = -1,
    topics,
    leaderEndpoints = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ClusterId !== undefined || raw.cluster_id !== undefined) checkSpelling(w, m, "clusterId");
  if (raw.VoterId !== undefined || raw.voter_id !== undefined) checkSpelling(w, m, "voterId");
  if (raw.LeaderEndpoints !== undefined || raw.leader_endpoints !== undefined) {
    checkSpelling(w, m, "leaderEndpoints");
  }
  writeNullableString(w, "clusterId", clusterId, flexible);
  if (version >= 1) writeInt32(w, "voterId", voterId);
  writeBeginQuorumEpochRequestTopicDataList(
    w,
    topics,
    writeCount(w, "topics", topics, flexible),
    version,
  );
  if (version >= 1) {
    writeBeginQuorumEpochRequestLeaderEndpointList(
      w,
      leaderEndpoints,
      writeCount(w, "leaderEndpoints", leaderEndpoints, flexible),
    );
  }
  if (flexible) writeUnknownTags(w, unknownTaggedFields);
  else requireNoTags(w, unknownTaggedFields);
}

/**
 * Decodes a BeginQuorumEpochResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeBeginQuorumEpochResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): BeginQuorumEpochResponse {
  return runDecode(
    "BeginQuorumEpochResponse",
    0,
    1,
    readBeginQuorumEpochResponse,
    body,
    version,
    options,
  );
}

/**
 * Encodes a BeginQuorumEpochResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 1.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeBeginQuorumEpochResponse(
  message: BeginQuorumEpochResponseInit,
  version: number,
): Bytes {
  return runEncode(
    "BeginQuorumEpochResponse",
    0,
    1,
    writeBeginQuorumEpochResponse,
    message,
    version,
  );
}

/** The codec of BeginQuorumEpochResponse, for registries and tracing. */
export const BeginQuorumEpochResponseCodec: MessageCodec<
  BeginQuorumEpochResponse,
  BeginQuorumEpochResponseInit
> = {
  name: "BeginQuorumEpochResponse",
  type: "response",
  module: "clients",
  apiKey: 53,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decode: decodeBeginQuorumEpochResponse,
  encode: encodeBeginQuorumEpochResponse,
};

/** A struct in BeginQuorumEpochResponse, versions 0-1. */
export interface BeginQuorumEpochResponsePartitionData {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from BeginQuorumEpochResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the voter accepted the leader. Errors include FENCED_LEADER_EPOCH (74) if it is in a newer
   * epoch, and INVALID_VOTER_KEY (125) if it is not the voter that the request named.
   *
   * Type int16, versions 0+.
   *
   * @generated from BeginQuorumEpochResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * The node ID of the leader that the responding node knows for `leaderEpoch`, or -1 if it knows
   * of none.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from BeginQuorumEpochResponse.json PartitionData.LeaderId
   */
  leaderId: number;
  /**
   * The responding node's current epoch. If it is higher than the epoch in the request, the sender
   * moves to it.
   *
   * Type int32, versions 0+.
   *
   * @generated from BeginQuorumEpochResponse.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding BeginQuorumEpochResponsePartitionData. Omitted fields get their default value.
 */
export interface BeginQuorumEpochResponsePartitionDataInit {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode BeginQuorumEpochResponsePartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the voter accepted the leader. Errors include FENCED_LEADER_EPOCH (74) if it is in a newer
   * epoch, and INVALID_VOTER_KEY (125) if it is not the voter that the request named.
   *
   * Type int16, versions 0+.
   * See {@linkcode BeginQuorumEpochResponsePartitionData.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The node ID of the leader that the responding node knows for `leaderEpoch`, or -1 if it knows
   * of none.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode BeginQuorumEpochResponsePartitionData.leaderId}.
   */
  leaderId: number;
  /**
   * The responding node's current epoch. If it is higher than the epoch in the request, the sender
   * moves to it.
   *
   * Type int32, versions 0+.
   * See {@linkcode BeginQuorumEpochResponsePartitionData.leaderEpoch}.
   */
  leaderEpoch: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in BeginQuorumEpochResponse, versions 0-1. */
export interface BeginQuorumEpochResponseTopicData {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from BeginQuorumEpochResponse.json TopicData.TopicName
   */
  topicName: string;
  /**
   * A single entry, with the result for the only partition of the metadata log.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from BeginQuorumEpochResponse.json TopicData.Partitions
   */
  partitions: readonly BeginQuorumEpochResponsePartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding BeginQuorumEpochResponseTopicData. Omitted fields get their default value.
 */
export interface BeginQuorumEpochResponseTopicDataInit {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode BeginQuorumEpochResponseTopicData.topicName}.
   */
  topicName: string;
  /**
   * A single entry, with the result for the only partition of the metadata log.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode BeginQuorumEpochResponseTopicData.partitions}.
   */
  partitions: readonly BeginQuorumEpochResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in BeginQuorumEpochResponse, versions 1. */
export interface BeginQuorumEpochResponseNodeEndpoint {
  /**
   * The node that this address belongs to, which is the one in `leaderId`.
   *
   * Type int32, versions 1+, entity type brokerId.
   *
   * @generated from BeginQuorumEpochResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * The leader's host name or IP address, for the listener with the same name as the one that
   * received the request.
   *
   * Type string, versions 1+.
   *
   * @generated from BeginQuorumEpochResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * The leader's TCP port, for the listener with the same name as the one that received the
   * request.
   *
   * Type uint16, versions 1+.
   *
   * @generated from BeginQuorumEpochResponse.json NodeEndpoint.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding BeginQuorumEpochResponseNodeEndpoint. Omitted fields get their default value.
 */
export interface BeginQuorumEpochResponseNodeEndpointInit {
  /**
   * The node that this address belongs to, which is the one in `leaderId`.
   *
   * Type int32, versions 1+, entity type brokerId.
   * See {@linkcode BeginQuorumEpochResponseNodeEndpoint.nodeId}.
   */
  nodeId: number;
  /**
   * The leader's host name or IP address, for the listener with the same name as the one that
   * received the request.
   *
   * Type string, versions 1+.
   * See {@linkcode BeginQuorumEpochResponseNodeEndpoint.host}.
   */
  host: string;
  /**
   * The leader's TCP port, for the listener with the same name as the one that received the
   * request.
   *
   * Type uint16, versions 1+.
   * See {@linkcode BeginQuorumEpochResponseNodeEndpoint.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Acknowledges the new leader, and returns the leader and epoch that the voter now knows.
 * FENCED_LEADER_EPOCH (74) means that a newer epoch has begun, so the sender stops leading.
 *
 * A response with API key 53. Versions: 0-1. Flexible versions: 1+.
 */
export interface BeginQuorumEpochResponse {
  /**
   * An error for the whole request, or 0: INCONSISTENT_CLUSTER_ID (104),
   * CLUSTER_AUTHORIZATION_FAILED (31), or INVALID_REQUEST (42) if the request does not name exactly
   * the metadata partition.
   *
   * Type int16, versions 0+.
   *
   * @generated from BeginQuorumEpochResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * A single entry, for the metadata log. It is empty if the top-level `errorCode` is not 0.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from BeginQuorumEpochResponse.json Topics
   */
  topics: readonly BeginQuorumEpochResponseTopicData[];
  /**
   * The address of the leader that `leaderId` names, so that the sender can fetch from it
   * (KIP-853). It is empty if the leader or its address is not known.
   *
   * Type []NodeEndpoint, versions 1+, tag 0 in 1+.
   *
   * @generated from BeginQuorumEpochResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly BeginQuorumEpochResponseNodeEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Acknowledges the new leader, and returns the leader and epoch that the voter now knows.
 * FENCED_LEADER_EPOCH (74) means that a newer epoch has begun, so the sender stops leading.
 *
 * The input for encoding BeginQuorumEpochResponse. Omitted fields get their default value.
 */
export interface BeginQuorumEpochResponseInit {
  /**
   * An error for the whole request, or 0: INCONSISTENT_CLUSTER_ID (104),
   * CLUSTER_AUTHORIZATION_FAILED (31), or INVALID_REQUEST (42) if the request does not name exactly
   * the metadata partition.
   *
   * Type int16, versions 0+.
   * See {@linkcode BeginQuorumEpochResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * A single entry, for the metadata log. It is empty if the top-level `errorCode` is not 0.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode BeginQuorumEpochResponse.topics}.
   */
  topics: readonly BeginQuorumEpochResponseTopicDataInit[];
  /**
   * The address of the leader that `leaderId` names, so that the sender can fetch from it
   * (KIP-853). It is empty if the leader or its address is not known.
   *
   * Type []NodeEndpoint, versions 1+, tag 0 in 1+.
   * See {@linkcode BeginQuorumEpochResponse.nodeEndpoints}.
   */
  nodeEndpoints?: readonly BeginQuorumEpochResponseNodeEndpointInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readBeginQuorumEpochResponsePartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly BeginQuorumEpochResponsePartitionData[] {
  const flexible = version >= 1;
  const list = allocateList<BeginQuorumEpochResponsePartitionData>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: BeginQuorumEpochResponsePartitionData = {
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

function readBeginQuorumEpochResponseTopicDataList(
  r: Reader,
  n: number,
  version: number,
): readonly BeginQuorumEpochResponseTopicData[] {
  const flexible = version >= 1;
  const list = allocateList<BeginQuorumEpochResponseTopicData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: BeginQuorumEpochResponseTopicData = {
      topicName: readString(r, "topicName", flexible, decodeCachedText),
      partitions: readBeginQuorumEpochResponsePartitionDataList(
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

function readBeginQuorumEpochResponseNodeEndpointList(
  r: Reader,
  n: number,
): readonly BeginQuorumEpochResponseNodeEndpoint[] {
  const list = allocateList<BeginQuorumEpochResponseNodeEndpoint>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: BeginQuorumEpochResponseNodeEndpoint = {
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

function readBeginQuorumEpochResponseTag(
  r: Reader,
  m: BeginQuorumEpochResponse,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.nodeEndpoints = readBeginQuorumEpochResponseNodeEndpointList(
        r,
        readCount(r, "nodeEndpoints", COMPACT, 8),
      );
      return true;
  }
  return false;
}

function readBeginQuorumEpochResponse(r: Reader, version: number): BeginQuorumEpochResponse {
  const flexible = version >= 1;
  const m: BeginQuorumEpochResponse = {
    errorCode: readInt16(r, "errorCode"),
    topics: readBeginQuorumEpochResponseTopicDataList(
      r,
      readCount(r, "topics", flexible, version >= 1 ? 3 : 6),
      version,
    ),
    nodeEndpoints: EMPTY,
  };
  if (flexible) readTags(r, m, readBeginQuorumEpochResponseTag);
  return m;
}

function writeBeginQuorumEpochResponsePartitionDataList(
  w: Writer,
  list: readonly BeginQuorumEpochResponsePartitionDataInit[] | null,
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

function writeBeginQuorumEpochResponseTopicDataList(
  w: Writer,
  list: readonly BeginQuorumEpochResponseTopicDataInit[] | null,
  n: number,
  version: number,
): void {
  const flexible = version >= 1;
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, flexible);
    writeBeginQuorumEpochResponsePartitionDataList(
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

function writeBeginQuorumEpochResponseNodeEndpointList(
  w: Writer,
  list: readonly BeginQuorumEpochResponseNodeEndpointInit[] | null,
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

function writeBeginQuorumEpochResponse(
  w: Writer,
  m: BeginQuorumEpochResponseInit,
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
  writeBeginQuorumEpochResponseTopicDataList(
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
      writeBeginQuorumEpochResponseNodeEndpointList(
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
 * The BeginQuorumEpoch API for clients: encodes requests and decodes responses.
 *
 * Announces the winner of a KRaft election (KIP-595). The new leader sends it to the other
 * voters, which become its followers and start to fetch from it. The leader sends it again to
 * voters that have not acknowledged it or are not fetching.
 *
 * Acknowledges the new leader, and returns the leader and epoch that the voter now knows.
 * FENCED_LEADER_EPOCH (74) means that a newer epoch has begun, so the sender stops leading.
 *
 * See {@linkcode BeginQuorumEpochRequest} and {@linkcode BeginQuorumEpochResponse} for the fields.
 */
export const BeginQuorumEpoch: Api<BeginQuorumEpochRequestInit, BeginQuorumEpochResponse> = {
  name: "BeginQuorumEpoch",
  key: 53,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  requestFields: {
    clusterId: true,
    voterId: true,
    topics: [{
      topicName: true,
      partitions: [{
        partitionIndex: true,
        voterDirectoryId: true,
        leaderId: true,
        leaderEpoch: true,
      }],
    }],
    leaderEndpoints: [{
      name: true,
      host: true,
      port: true,
    }],
  },
  encodeRequest: encodeBeginQuorumEpochRequest,
  decodeResponse: decodeBeginQuorumEpochResponse,
  requestWriter: [encodeBeginQuorumEpochRequest, 0, 1, writeBeginQuorumEpochRequest],
  responseReader: [decodeBeginQuorumEpochResponse, 0, 1, readBeginQuorumEpochResponse],
};

/** The BeginQuorumEpoch API for servers: decodes requests and encodes responses. */
export const BeginQuorumEpochServer: ServerApi<
  BeginQuorumEpochRequest,
  BeginQuorumEpochResponseInit
> = {
  name: "BeginQuorumEpoch",
  key: 53,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 1,
  decodeRequest: decodeBeginQuorumEpochRequest,
  encodeResponse: encodeBeginQuorumEpochResponse,
  responseWriter: [encodeBeginQuorumEpochResponse, 0, 1, writeBeginQuorumEpochResponse],
  requestReader: [decodeBeginQuorumEpochRequest, 0, 1, readBeginQuorumEpochRequest],
};

const beginQuorumEpochRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "voterDirectoryId", type: "uuid", versions: [1, 32767], ignorable: true },
    {
      name: "leaderId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], required: true },
  ],
};

const beginQuorumEpochRequestTopicDataShape: StructShape = {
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
      struct: beginQuorumEpochRequestPartitionDataShape,
      required: true,
    },
  ],
};

const beginQuorumEpochRequestLeaderEndpointShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [1, 32767], required: true },
    { name: "host", type: "string", versions: [1, 32767], required: true },
    { name: "port", type: "uint16", versions: [1, 32767], required: true },
  ],
};

/** Describes BeginQuorumEpochRequest for `formatJson` and `parseJson`. */
export const beginQuorumEpochRequestShape: Shape<BeginQuorumEpochRequest> = {
  name: "BeginQuorumEpochRequest",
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
      name: "voterId",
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
      struct: beginQuorumEpochRequestTopicDataShape,
      required: true,
    },
    {
      name: "leaderEndpoints",
      type: "struct",
      array: true,
      versions: [1, 32767],
      ignorable: true,
      struct: beginQuorumEpochRequestLeaderEndpointShape,
    },
  ],
};

const beginQuorumEpochResponsePartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "leaderId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
  ],
};

const beginQuorumEpochResponseTopicDataShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: beginQuorumEpochResponsePartitionDataShape,
    },
  ],
};

const beginQuorumEpochResponseNodeEndpointShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [1, 32767], entityType: "brokerId" },
    { name: "host", type: "string", versions: [1, 32767] },
    { name: "port", type: "uint16", versions: [1, 32767] },
  ],
};

/** Describes BeginQuorumEpochResponse for `formatJson` and `parseJson`. */
export const beginQuorumEpochResponseShape: Shape<BeginQuorumEpochResponse> = {
  name: "BeginQuorumEpochResponse",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: beginQuorumEpochResponseTopicDataShape,
    },
    {
      name: "nodeEndpoints",
      type: "struct",
      array: true,
      versions: [1, 32767],
      tagged: [1, 32767],
      struct: beginQuorumEpochResponseNodeEndpointShape,
    },
  ],
};
