// Generated from schemas/clients/Vote{Request,Response}.json. Do not edit.

/**
 * The Vote API (key 52), versions 0-2.
 *
 * Requests a vote in the election of the KRaft leader, which becomes the active controller
 * (KIP-595). A controller that has no working leader sends it to the other voters, and wins with
 * a majority. From version 2, it first holds a pre-vote, so that an isolated node cannot disrupt
 * a healthy leader (KIP-996).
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
  putBool,
  putInt16,
  putInt32,
  putInt64,
  putUuid,
  readBool,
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
 * Decodes a VoteRequest.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The request body, without size prefix or header.
 * @param version The API version in the request header, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeVoteRequest(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): VoteRequest {
  return runDecode("VoteRequest", 0, 2, readVoteRequest, body, version, options);
}

/**
 * Encodes a VoteRequest into a new array.
 *
 * @param version The API version in the request header, from 0 to 2.
 * @returns The request body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeVoteRequest(message: VoteRequestInit, version: number): Bytes {
  return runEncode("VoteRequest", 0, 2, writeVoteRequest, message, version);
}

/** The codec of VoteRequest, for registries and tracing. */
export const VoteRequestCodec: MessageCodec<VoteRequest, VoteRequestInit> = {
  name: "VoteRequest",
  type: "request",
  module: "clients",
  apiKey: 52,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeVoteRequest,
  encode: encodeVoteRequest,
};

/** A struct in VoteRequest, versions 0-2. */
export interface VoteRequestPartitionData {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from VoteRequest.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * The epoch that the sender wants to lead or, in a pre-vote, its current epoch, which it has not
   * increased yet. A receiver with a higher epoch returns FENCED_LEADER_EPOCH (74).
   *
   * Type int32, versions 0+.
   *
   * @generated from VoteRequest.json PartitionData.ReplicaEpoch
   */
  replicaEpoch: number;
  /**
   * The `node.id` of the controller that wants to become the leader, which is the sender.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from VoteRequest.json PartitionData.ReplicaId
   */
  replicaId: number;
  /**
   * The ID of the sender's metadata log directory. Together with `replicaId`, it identifies whom
   * the vote is for (KIP-853).
   *
   * Type uuid, versions 1+, ignorable.
   *
   * @generated from VoteRequest.json PartitionData.ReplicaDirectoryId
   */
  replicaDirectoryId: string;
  /**
   * The ID that the sender expects the receiver's metadata log directory to have, or the zero UUID
   * if it is not known. A mismatch, as after a disk was replaced, fails with INVALID_VOTER_KEY
   * (125).
   *
   * Type uuid, versions 1+, ignorable.
   *
   * @generated from VoteRequest.json PartitionData.VoterDirectoryId
   */
  voterDirectoryId: string;
  /**
   * The leader epoch of the last batch in the sender's log. The receiver compares this first, and
   * then `lastOffset`, and rejects a sender whose log is behind its own.
   *
   * Type int32, versions 0+.
   *
   * @generated from VoteRequest.json PartitionData.LastOffsetEpoch
   */
  lastOffsetEpoch: number;
  /**
   * The end offset of the sender's log, which is one more than the offset of its last record. It
   * decides which log is more recent if both end in the same epoch.
   *
   * Type int64, versions 0+.
   *
   * @generated from VoteRequest.json PartitionData.LastOffset
   */
  lastOffset: bigint;
  /**
   * Whether the sender is only checking that it could win (KIP-996). The receiver does not store
   * such a vote, and can grant it to several nodes in one epoch.
   *
   * Type bool, versions 2+.
   *
   * @generated from VoteRequest.json PartitionData.PreVote
   */
  preVote: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding VoteRequestPartitionData. Omitted fields get their default value.
 */
export interface VoteRequestPartitionDataInit {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode VoteRequestPartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * The epoch that the sender wants to lead or, in a pre-vote, its current epoch, which it has not
   * increased yet. A receiver with a higher epoch returns FENCED_LEADER_EPOCH (74).
   *
   * Type int32, versions 0+.
   * See {@linkcode VoteRequestPartitionData.replicaEpoch}.
   */
  replicaEpoch: number;
  /**
   * The `node.id` of the controller that wants to become the leader, which is the sender.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode VoteRequestPartitionData.replicaId}.
   */
  replicaId: number;
  /**
   * The ID of the sender's metadata log directory. Together with `replicaId`, it identifies whom
   * the vote is for (KIP-853).
   *
   * Type uuid, versions 1+, ignorable.
   * See {@linkcode VoteRequestPartitionData.replicaDirectoryId}.
   */
  replicaDirectoryId?: string | undefined;
  /**
   * The ID that the sender expects the receiver's metadata log directory to have, or the zero UUID
   * if it is not known. A mismatch, as after a disk was replaced, fails with INVALID_VOTER_KEY
   * (125).
   *
   * Type uuid, versions 1+, ignorable.
   * See {@linkcode VoteRequestPartitionData.voterDirectoryId}.
   */
  voterDirectoryId?: string | undefined;
  /**
   * The leader epoch of the last batch in the sender's log. The receiver compares this first, and
   * then `lastOffset`, and rejects a sender whose log is behind its own.
   *
   * Type int32, versions 0+.
   * See {@linkcode VoteRequestPartitionData.lastOffsetEpoch}.
   */
  lastOffsetEpoch: number;
  /**
   * The end offset of the sender's log, which is one more than the offset of its last record. It
   * decides which log is more recent if both end in the same epoch.
   *
   * Type int64, versions 0+.
   * See {@linkcode VoteRequestPartitionData.lastOffset}.
   */
  lastOffset: bigint;
  /**
   * Whether the sender is only checking that it could win (KIP-996). The receiver does not store
   * such a vote, and can grant it to several nodes in one epoch.
   *
   * Type bool, versions 2+.
   * See {@linkcode VoteRequestPartitionData.preVote}.
   */
  preVote?: boolean | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in VoteRequest, versions 0-2. */
export interface VoteRequestTopicData {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from VoteRequest.json TopicData.TopicName
   */
  topicName: string;
  /**
   * Must have exactly one entry, because the metadata log has only one partition.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from VoteRequest.json TopicData.Partitions
   */
  partitions: readonly VoteRequestPartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding VoteRequestTopicData. Omitted fields get their default value. */
export interface VoteRequestTopicDataInit {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode VoteRequestTopicData.topicName}.
   */
  topicName: string;
  /**
   * Must have exactly one entry, because the metadata log has only one partition.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode VoteRequestTopicData.partitions}.
   */
  partitions: readonly VoteRequestPartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Requests a vote in the election of the KRaft leader, which becomes the active controller
 * (KIP-595). A controller that has no working leader sends it to the other voters, and wins with
 * a majority. From version 2, it first holds a pre-vote, so that an isolated node cannot disrupt
 * a healthy leader (KIP-996).
 *
 * A request with API key 52. Versions: 0-2. Flexible versions: 0+.
 */
export interface VoteRequest {
  /**
   * The ID of the sender's cluster. A node of another cluster returns INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   *
   * @generated from VoteRequest.json ClusterId
   */
  clusterId: string | null;
  /**
   * The node ID that the sender expects the receiver to have, or -1 to skip the check. Any other
   * node returns INVALID_VOTER_KEY (125).
   *
   * Type int32, versions 1+, default -1, ignorable, entity type brokerId.
   *
   * @generated from VoteRequest.json VoterId
   */
  voterId: number;
  /**
   * Must have exactly one entry, for the metadata log, which is the only log that KRaft replicates.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from VoteRequest.json Topics
   */
  topics: readonly VoteRequestTopicData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Requests a vote in the election of the KRaft leader, which becomes the active controller
 * (KIP-595). A controller that has no working leader sends it to the other voters, and wins with
 * a majority. From version 2, it first holds a pre-vote, so that an isolated node cannot disrupt
 * a healthy leader (KIP-996).
 *
 * The input for encoding VoteRequest. Omitted fields get their default value.
 */
export interface VoteRequestInit {
  /**
   * The ID of the sender's cluster. A node of another cluster returns INCONSISTENT_CLUSTER_ID
   * (104). Null skips the check.
   *
   * Type string, versions 0+, nullable in 0+, default null.
   * See {@linkcode VoteRequest.clusterId}.
   */
  clusterId?: string | null | undefined;
  /**
   * The node ID that the sender expects the receiver to have, or -1 to skip the check. Any other
   * node returns INVALID_VOTER_KEY (125).
   *
   * Type int32, versions 1+, default -1, ignorable, entity type brokerId.
   * See {@linkcode VoteRequest.voterId}.
   */
  voterId?: number | undefined;
  /**
   * Must have exactly one entry, for the metadata log, which is the only log that KRaft replicates.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode VoteRequest.topics}.
   */
  topics: readonly VoteRequestTopicDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readVoteRequestPartitionDataList(
  r: Reader,
  n: number,
  version: number,
): readonly VoteRequestPartitionData[] {
  const list = allocateList<VoteRequestPartitionData>(r, n, 96);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: VoteRequestPartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      replicaEpoch: readInt32(r, "replicaEpoch"),
      replicaId: readInt32(r, "replicaId"),
      replicaDirectoryId: version >= 1 ? readUuid(r, "replicaDirectoryId") : ZERO_UUID,
      voterDirectoryId: version >= 1 ? readUuid(r, "voterDirectoryId") : ZERO_UUID,
      lastOffsetEpoch: readInt32(r, "lastOffsetEpoch"),
      lastOffset: readInt64(r, "lastOffset"),
      preVote: version >= 2 ? readBool(r, "preVote") : false,
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readVoteRequestTopicDataList(
  r: Reader,
  n: number,
  version: number,
): readonly VoteRequestTopicData[] {
  const list = allocateList<VoteRequestTopicData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: VoteRequestTopicData = {
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      partitions: readVoteRequestPartitionDataList(
        r,
        readCount(r, "partitions", COMPACT, version >= 2 ? 58 : version >= 1 ? 57 : 25),
        version,
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readVoteRequest(r: Reader, version: number): VoteRequest {
  const m: VoteRequest = {
    clusterId: readNullableString(r, "clusterId", COMPACT, decodeCachedText),
    voterId: version >= 1 ? readInt32(r, "voterId") : -1,
    topics: readVoteRequestTopicDataList(r, readCount(r, "topics", COMPACT, 3), version),
  };
  readTags(r, m);
  return m;
}

function writeVoteRequestPartitionDataList(
  w: Writer,
  list: readonly VoteRequestPartitionDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      replicaEpoch,
      replicaId,
      replicaDirectoryId = ZERO_UUID,
      voterDirectoryId = ZERO_UUID,
      lastOffsetEpoch,
      lastOffset,
      preVote = false,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ReplicaDirectoryId !== undefined || raw.replica_directory_id !== undefined) {
      checkSpelling(w, m, "replicaDirectoryId");
    }
    if (raw.VoterDirectoryId !== undefined || raw.voter_directory_id !== undefined) {
      checkSpelling(w, m, "voterDirectoryId");
    }
    if (raw.PreVote !== undefined || raw.pre_vote !== undefined) checkSpelling(w, m, "preVote");
    let p = w.reserve(57);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt32(w, p, "replicaEpoch", replicaEpoch);
    p = putInt32(w, p, "replicaId", replicaId);
    if (version >= 1) p = putUuid(w, p, "replicaDirectoryId", replicaDirectoryId);
    if (version >= 1) p = putUuid(w, p, "voterDirectoryId", voterDirectoryId);
    p = putInt32(w, p, "lastOffsetEpoch", lastOffsetEpoch);
    p = putInt64(w, p, "lastOffset", lastOffset);
    if (version >= 2) p = putBool(w, p, "preVote", preVote);
    else requireDefault(w, "preVote", preVote === false, "2+");
    w.position = p;
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeVoteRequestTopicDataList(
  w: Writer,
  list: readonly VoteRequestTopicDataInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, COMPACT);
    writeVoteRequestPartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
      version,
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeVoteRequest(w: Writer, m: VoteRequestInit, version: number): void {
  const { clusterId = null, voterId = -1, topics, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ClusterId !== undefined || raw.cluster_id !== undefined) checkSpelling(w, m, "clusterId");
  if (raw.VoterId !== undefined || raw.voter_id !== undefined) checkSpelling(w, m, "voterId");
  writeNullableString(w, "clusterId", clusterId, COMPACT);
  if (version >= 1) writeInt32(w, "voterId", voterId);
  writeVoteRequestTopicDataList(w, topics, writeCount(w, "topics", topics, COMPACT), version);
  writeUnknownTags(w, unknownTaggedFields);
}

/**
 * Decodes a VoteResponse.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The response body, without size prefix or header.
 * @param version The API version of the request, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeVoteResponse(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): VoteResponse {
  return runDecode("VoteResponse", 0, 2, readVoteResponse, body, version, options);
}

/**
 * Encodes a VoteResponse into a new array.
 *
 * @param version The API version of the request, from 0 to 2.
 * @returns The response body, without size prefix or header.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeVoteResponse(message: VoteResponseInit, version: number): Bytes {
  return runEncode("VoteResponse", 0, 2, writeVoteResponse, message, version);
}

/** The codec of VoteResponse, for registries and tracing. */
export const VoteResponseCodec: MessageCodec<VoteResponse, VoteResponseInit> = {
  name: "VoteResponse",
  type: "response",
  module: "clients",
  apiKey: 52,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodeVoteResponse,
  encode: encodeVoteResponse,
};

/** A struct in VoteResponse, versions 0-2. */
export interface VoteResponsePartitionData {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from VoteResponse.json PartitionData.PartitionIndex
   */
  partitionIndex: number;
  /**
   * 0 if the request was considered, even if the vote was rejected. Errors include
   * FENCED_LEADER_EPOCH (74), INVALID_VOTER_KEY (125), and INVALID_REQUEST (42) for an impossible
   * epoch or offset.
   *
   * Type int16, versions 0+.
   *
   * @generated from VoteResponse.json PartitionData.ErrorCode
   */
  errorCode: number;
  /**
   * The node ID of the leader that the responding node knows for `leaderEpoch`, or -1 if it knows
   * of none.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from VoteResponse.json PartitionData.LeaderId
   */
  leaderId: number;
  /**
   * The responding node's current epoch. If it is higher than the epoch in the request, the sender
   * moves to it.
   *
   * Type int32, versions 0+.
   *
   * @generated from VoteResponse.json PartitionData.LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Whether the voter supports the sender. It is false if the sender's log is behind, or if the
   * voter follows a working leader or, except in a pre-vote, has voted for another node in this
   * epoch.
   *
   * Type bool, versions 0+.
   *
   * @generated from VoteResponse.json PartitionData.VoteGranted
   */
  voteGranted: boolean;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding VoteResponsePartitionData. Omitted fields get their default value.
 */
export interface VoteResponsePartitionDataInit {
  /**
   * The partition of the metadata log, which is always 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode VoteResponsePartitionData.partitionIndex}.
   */
  partitionIndex: number;
  /**
   * 0 if the request was considered, even if the vote was rejected. Errors include
   * FENCED_LEADER_EPOCH (74), INVALID_VOTER_KEY (125), and INVALID_REQUEST (42) for an impossible
   * epoch or offset.
   *
   * Type int16, versions 0+.
   * See {@linkcode VoteResponsePartitionData.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * The node ID of the leader that the responding node knows for `leaderEpoch`, or -1 if it knows
   * of none.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode VoteResponsePartitionData.leaderId}.
   */
  leaderId: number;
  /**
   * The responding node's current epoch. If it is higher than the epoch in the request, the sender
   * moves to it.
   *
   * Type int32, versions 0+.
   * See {@linkcode VoteResponsePartitionData.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * Whether the voter supports the sender. It is false if the sender's log is behind, or if the
   * voter follows a working leader or, except in a pre-vote, has voted for another node in this
   * epoch.
   *
   * Type bool, versions 0+.
   * See {@linkcode VoteResponsePartitionData.voteGranted}.
   */
  voteGranted: boolean;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in VoteResponse, versions 0-2. */
export interface VoteResponseTopicData {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from VoteResponse.json TopicData.TopicName
   */
  topicName: string;
  /**
   * A single entry, with the result for the only partition of the metadata log.
   *
   * Type []PartitionData, versions 0+.
   *
   * @generated from VoteResponse.json TopicData.Partitions
   */
  partitions: readonly VoteResponsePartitionData[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding VoteResponseTopicData. Omitted fields get their default value. */
export interface VoteResponseTopicDataInit {
  /**
   * The topic name of the metadata log, which is `__cluster_metadata`.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode VoteResponseTopicData.topicName}.
   */
  topicName: string;
  /**
   * A single entry, with the result for the only partition of the metadata log.
   *
   * Type []PartitionData, versions 0+.
   * See {@linkcode VoteResponseTopicData.partitions}.
   */
  partitions: readonly VoteResponsePartitionDataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in VoteResponse, versions 1-2. */
export interface VoteResponseNodeEndpoint {
  /**
   * The node that this address belongs to, which is the one in `leaderId`.
   *
   * Type int32, versions 1+, entity type brokerId.
   *
   * @generated from VoteResponse.json NodeEndpoint.NodeId
   */
  nodeId: number;
  /**
   * The leader's host name or IP address, for the listener with the same name as the one that
   * received the request.
   *
   * Type string, versions 1+.
   *
   * @generated from VoteResponse.json NodeEndpoint.Host
   */
  host: string;
  /**
   * The leader's TCP port, for the listener with the same name as the one that received the
   * request.
   *
   * Type uint16, versions 1+.
   *
   * @generated from VoteResponse.json NodeEndpoint.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding VoteResponseNodeEndpoint. Omitted fields get their default value.
 */
export interface VoteResponseNodeEndpointInit {
  /**
   * The node that this address belongs to, which is the one in `leaderId`.
   *
   * Type int32, versions 1+, entity type brokerId.
   * See {@linkcode VoteResponseNodeEndpoint.nodeId}.
   */
  nodeId: number;
  /**
   * The leader's host name or IP address, for the listener with the same name as the one that
   * received the request.
   *
   * Type string, versions 1+.
   * See {@linkcode VoteResponseNodeEndpoint.host}.
   */
  host: string;
  /**
   * The leader's TCP port, for the listener with the same name as the one that received the
   * request.
   *
   * Type uint16, versions 1+.
   * See {@linkcode VoteResponseNodeEndpoint.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Returns whether the vote was granted, with the voter's epoch and the leader that it knows. A
 * rejected vote is not an error. After FENCED_LEADER_EPOCH (74), the sender abandons its election
 * and moves to the newer epoch.
 *
 * A response with API key 52. Versions: 0-2. Flexible versions: 0+.
 */
export interface VoteResponse {
  /**
   * An error for the whole request, or 0: INCONSISTENT_CLUSTER_ID (104),
   * CLUSTER_AUTHORIZATION_FAILED (31), or INVALID_REQUEST (42) if the request does not name exactly
   * the metadata partition.
   *
   * Type int16, versions 0+.
   *
   * @generated from VoteResponse.json ErrorCode
   */
  errorCode: number;
  /**
   * A single entry, for the metadata log. It is empty if the top-level `errorCode` is not 0.
   *
   * Type []TopicData, versions 0+.
   *
   * @generated from VoteResponse.json Topics
   */
  topics: readonly VoteResponseTopicData[];
  /**
   * The address of the leader that `leaderId` names, so that the sender can fetch from it
   * (KIP-853). It is empty if the leader or its address is not known.
   *
   * Type []NodeEndpoint, versions 1+, tag 0 in 1+.
   *
   * @generated from VoteResponse.json NodeEndpoints
   */
  nodeEndpoints: readonly VoteResponseNodeEndpoint[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Returns whether the vote was granted, with the voter's epoch and the leader that it knows. A
 * rejected vote is not an error. After FENCED_LEADER_EPOCH (74), the sender abandons its election
 * and moves to the newer epoch.
 *
 * The input for encoding VoteResponse. Omitted fields get their default value.
 */
export interface VoteResponseInit {
  /**
   * An error for the whole request, or 0: INCONSISTENT_CLUSTER_ID (104),
   * CLUSTER_AUTHORIZATION_FAILED (31), or INVALID_REQUEST (42) if the request does not name exactly
   * the metadata partition.
   *
   * Type int16, versions 0+.
   * See {@linkcode VoteResponse.errorCode}.
   */
  errorCode?: number | undefined;
  /**
   * A single entry, for the metadata log. It is empty if the top-level `errorCode` is not 0.
   *
   * Type []TopicData, versions 0+.
   * See {@linkcode VoteResponse.topics}.
   */
  topics: readonly VoteResponseTopicDataInit[];
  /**
   * The address of the leader that `leaderId` names, so that the sender can fetch from it
   * (KIP-853). It is empty if the leader or its address is not known.
   *
   * Type []NodeEndpoint, versions 1+, tag 0 in 1+.
   * See {@linkcode VoteResponse.nodeEndpoints}.
   */
  nodeEndpoints?: readonly VoteResponseNodeEndpointInit[] | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readVoteResponsePartitionDataList(
  r: Reader,
  n: number,
): readonly VoteResponsePartitionData[] {
  const list = allocateList<VoteResponsePartitionData>(r, n, 72);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: VoteResponsePartitionData = {
      partitionIndex: readInt32(r, "partitionIndex"),
      errorCode: readInt16(r, "errorCode"),
      leaderId: readInt32(r, "leaderId"),
      leaderEpoch: readInt32(r, "leaderEpoch"),
      voteGranted: readBool(r, "voteGranted"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readVoteResponseTopicDataList(r: Reader, n: number): readonly VoteResponseTopicData[] {
  const list = allocateList<VoteResponseTopicData>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: VoteResponseTopicData = {
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      partitions: readVoteResponsePartitionDataList(r, readCount(r, "partitions", COMPACT, 16)),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readVoteResponseNodeEndpointList(
  r: Reader,
  n: number,
): readonly VoteResponseNodeEndpoint[] {
  const list = allocateList<VoteResponseNodeEndpoint>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: VoteResponseNodeEndpoint = {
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

function readVoteResponseTag(r: Reader, m: VoteResponse, tag: number, version: number): boolean {
  switch (tag) {
    case 0:
      if (version <= 0) return false;
      m.nodeEndpoints = readVoteResponseNodeEndpointList(
        r,
        readCount(r, "nodeEndpoints", COMPACT, 8),
      );
      return true;
  }
  return false;
}

function readVoteResponse(r: Reader, version: number): VoteResponse {
  const m: VoteResponse = {
    errorCode: readInt16(r, "errorCode"),
    topics: readVoteResponseTopicDataList(r, readCount(r, "topics", COMPACT, 3)),
    nodeEndpoints: EMPTY,
  };
  readTags(r, m, readVoteResponseTag, version);
  return m;
}

function writeVoteResponsePartitionDataList(
  w: Writer,
  list: readonly VoteResponsePartitionDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      partitionIndex,
      errorCode = 0,
      leaderId,
      leaderEpoch,
      voteGranted,
      unknownTaggedFields,
    } = m;
    const raw: AnyStruct = m;
    if (raw.ErrorCode !== undefined || raw.error_code !== undefined) {
      checkSpelling(w, m, "errorCode");
    }
    let p = w.reserve(15);
    p = putInt32(w, p, "partitionIndex", partitionIndex);
    p = putInt16(w, p, "errorCode", errorCode);
    p = putInt32(w, p, "leaderId", leaderId);
    p = putInt32(w, p, "leaderEpoch", leaderEpoch);
    putBool(w, p, "voteGranted", voteGranted);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeVoteResponseTopicDataList(
  w: Writer,
  list: readonly VoteResponseTopicDataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicName, partitions, unknownTaggedFields } = m;
    writeString(w, "topicName", topicName, COMPACT);
    writeVoteResponsePartitionDataList(
      w,
      partitions,
      writeCount(w, "partitions", partitions, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeVoteResponseNodeEndpointList(
  w: Writer,
  list: readonly VoteResponseNodeEndpointInit[] | null,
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

function writeVoteResponse(w: Writer, m: VoteResponseInit, version: number): void {
  const { errorCode = 0, topics, nodeEndpoints = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.ErrorCode !== undefined || raw.error_code !== undefined) checkSpelling(w, m, "errorCode");
  if (raw.NodeEndpoints !== undefined || raw.node_endpoints !== undefined) {
    checkSpelling(w, m, "nodeEndpoints");
  }
  writeInt16(w, "errorCode", errorCode);
  writeVoteResponseTopicDataList(w, topics, writeCount(w, "topics", topics, COMPACT));
  if (version <= 0) requireDefault(w, "nodeEndpoints", isEmptyList(nodeEndpoints), "1+");
  const hasNodeEndpoints = version >= 1 && !isEmptyList(nodeEndpoints);
  let unknown = writeTagCount(w, unknownTaggedFields, hasNodeEndpoints ? 1 : 0);
  if (version >= 1) unknown = writeTagsBefore(w, unknown, 0);
  if (hasNodeEndpoints) {
    const p = startTag(w, 0);
    writeVoteResponseNodeEndpointList(
      w,
      nodeEndpoints,
      writeCount(w, "nodeEndpoints", nodeEndpoints, COMPACT),
    );
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/**
 * The Vote API for clients: encodes requests and decodes responses.
 *
 * Requests a vote in the election of the KRaft leader, which becomes the active controller
 * (KIP-595). A controller that has no working leader sends it to the other voters, and wins with
 * a majority. From version 2, it first holds a pre-vote, so that an isolated node cannot disrupt
 * a healthy leader (KIP-996).
 *
 * Returns whether the vote was granted, with the voter's epoch and the leader that it knows. A
 * rejected vote is not an error. After FENCED_LEADER_EPOCH (74), the sender abandons its election
 * and moves to the newer epoch.
 *
 * See {@linkcode VoteRequest} and {@linkcode VoteResponse} for the fields.
 */
export const Vote: Api<VoteRequestInit, VoteResponse> = {
  name: "Vote",
  key: 52,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  requestFields: {
    clusterId: true,
    voterId: true,
    topics: [{
      topicName: true,
      partitions: [{
        partitionIndex: true,
        replicaEpoch: true,
        replicaId: true,
        replicaDirectoryId: true,
        voterDirectoryId: true,
        lastOffsetEpoch: true,
        lastOffset: true,
        preVote: true,
      }],
    }],
  },
  encodeRequest: encodeVoteRequest,
  decodeResponse: decodeVoteResponse,
  requestWriter: [encodeVoteRequest, 0, 2, writeVoteRequest],
  responseReader: [decodeVoteResponse, 0, 2, readVoteResponse],
};

/** The Vote API for servers: decodes requests and encodes responses. */
export const VoteServer: ServerApi<VoteRequest, VoteResponseInit> = {
  name: "Vote",
  key: 52,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decodeRequest: decodeVoteRequest,
  encodeResponse: encodeVoteResponse,
  responseWriter: [encodeVoteResponse, 0, 2, writeVoteResponse],
  requestReader: [decodeVoteRequest, 0, 2, readVoteRequest],
};

const voteRequestPartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767], required: true },
    { name: "replicaEpoch", type: "int32", versions: [0, 32767], required: true },
    {
      name: "replicaId",
      type: "int32",
      versions: [0, 32767],
      entityType: "brokerId",
      required: true,
    },
    { name: "replicaDirectoryId", type: "uuid", versions: [1, 32767], ignorable: true },
    { name: "voterDirectoryId", type: "uuid", versions: [1, 32767], ignorable: true },
    { name: "lastOffsetEpoch", type: "int32", versions: [0, 32767], required: true },
    { name: "lastOffset", type: "int64", versions: [0, 32767], required: true },
    { name: "preVote", type: "bool", versions: [2, 32767] },
  ],
};

const voteRequestTopicDataShape: StructShape = {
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
      struct: voteRequestPartitionDataShape,
      required: true,
    },
  ],
};

/** Describes VoteRequest for `formatJson` and `parseJson`. */
export const voteRequestShape: Shape<VoteRequest> = {
  name: "VoteRequest",
  minVersion: 0,
  maxVersion: 2,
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
      struct: voteRequestTopicDataShape,
      required: true,
    },
  ],
};

const voteResponsePartitionDataShape: StructShape = {
  fields: [
    { name: "partitionIndex", type: "int32", versions: [0, 32767] },
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    { name: "leaderId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
    { name: "voteGranted", type: "bool", versions: [0, 32767] },
  ],
};

const voteResponseTopicDataShape: StructShape = {
  fields: [
    { name: "topicName", type: "string", versions: [0, 32767], entityType: "topicName" },
    {
      name: "partitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: voteResponsePartitionDataShape,
    },
  ],
};

const voteResponseNodeEndpointShape: StructShape = {
  fields: [
    { name: "nodeId", type: "int32", versions: [1, 32767], entityType: "brokerId" },
    { name: "host", type: "string", versions: [1, 32767] },
    { name: "port", type: "uint16", versions: [1, 32767] },
  ],
};

/** Describes VoteResponse for `formatJson` and `parseJson`. */
export const voteResponseShape: Shape<VoteResponse> = {
  name: "VoteResponse",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "errorCode", type: "int16", versions: [0, 32767] },
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: voteResponseTopicDataShape,
    },
    {
      name: "nodeEndpoints",
      type: "struct",
      array: true,
      versions: [1, 32767],
      tagged: [1, 32767],
      struct: voteResponseNodeEndpointShape,
    },
  ],
};
