// Generated from schemas/raft/QuorumStateData.json. Do not edit.

/**
 * The QuorumStateData message, versions 0-1.
 *
 * A KRaft replica's election state, which it stores as JSON in the `quorum-state` file of its
 * metadata log's directory (KIP-595). It survives restarts, so that a voter never votes twice in
 * one epoch. Version 1 is used when `kraft.version` is 1 (KIP-853).
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  putInt32,
  type Reader,
  readInt32,
  readInt64,
  readNullableCount,
  readString,
  readTags,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeInt32,
  writeInt64,
  writeNullableCount,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a QuorumStateData.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeQuorumStateData(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): QuorumStateData {
  return runDecode("QuorumStateData", 0, 1, readQuorumStateData, body, version, options);
}

/**
 * Encodes a QuorumStateData into a new array.
 *
 * @param version The message version, from 0 to 1.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeQuorumStateData(message: QuorumStateDataInit, version: number): Bytes {
  return runEncode("QuorumStateData", 0, 1, writeQuorumStateData, message, version);
}

/** The codec of QuorumStateData, for registries and tracing. */
export const QuorumStateDataCodec: MessageCodec<QuorumStateData, QuorumStateDataInit> = {
  name: "QuorumStateData",
  type: "data",
  module: "raft",
  apiKey: null,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeQuorumStateData,
  encode: encodeQuorumStateData,
};

/** A struct in QuorumStateData, versions 0. */
export interface QuorumStateDataVoter {
  /**
   * The node ID of a voting controller, as listed in `controller.quorum.voters`.
   *
   * Type int32, versions 0.
   *
   * @generated from QuorumStateData.json Voter.VoterId
   */
  voterId: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding QuorumStateDataVoter. Omitted fields get their default value. */
export interface QuorumStateDataVoterInit {
  /**
   * The node ID of a voting controller, as listed in `controller.quorum.voters`.
   *
   * Type int32, versions 0.
   * See {@linkcode QuorumStateDataVoter.voterId}.
   */
  voterId: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A KRaft replica's election state, which it stores as JSON in the `quorum-state` file of its
 * metadata log's directory (KIP-595). It survives restarts, so that a voter never votes twice in
 * one epoch. Version 1 is used when `kraft.version` is 1 (KIP-853).
 *
 * A message without an API key. Versions: 0-1. Flexible versions: 0+.
 */
export interface QuorumStateData {
  /**
   * Unused. Kafka leaves it empty, and keeps the cluster ID in `meta.properties` instead.
   *
   * Type string, versions 0.
   *
   * @generated from QuorumStateData.json ClusterId
   */
  clusterId: string;
  /**
   * The node ID of the leader of `leaderEpoch`, or -1 if this replica does not know of one.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from QuorumStateData.json LeaderId
   */
  leaderId: number;
  /**
   * The latest election epoch that this replica knows of. Each new election increases it, whether
   * or not a leader is elected.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from QuorumStateData.json LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The node ID of the candidate that this replica voted for in `leaderEpoch`, or -1 if no vote is
   * recorded.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from QuorumStateData.json VotedId
   */
  votedId: number;
  /**
   * The metadata log directory ID of the candidate in `votedId`. It is the zero UUID if there is no
   * vote or the ID is not known.
   *
   * Type uuid, versions 1+.
   *
   * @generated from QuorumStateData.json VotedDirectoryId
   */
  votedDirectoryId: string;
  /**
   * Unused. Kafka leaves it at 0, and version 1 omits it.
   *
   * Type int64, versions 0.
   *
   * @generated from QuorumStateData.json AppliedOffset
   */
  appliedOffset: bigint;
  /**
   * The voters of the quorum when the file was written. Version 1 omits them, because they are then
   * stored in a VotersRecord in the log.
   *
   * Type []Voter, versions 0, nullable in 0.
   *
   * @generated from QuorumStateData.json CurrentVoters
   */
  currentVoters: readonly QuorumStateDataVoter[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A KRaft replica's election state, which it stores as JSON in the `quorum-state` file of its
 * metadata log's directory (KIP-595). It survives restarts, so that a voter never votes twice in
 * one epoch. Version 1 is used when `kraft.version` is 1 (KIP-853).
 *
 * The input for encoding QuorumStateData. Omitted fields get their default value.
 */
export interface QuorumStateDataInit {
  /**
   * Unused. Kafka leaves it empty, and keeps the cluster ID in `meta.properties` instead.
   *
   * Type string, versions 0.
   * See {@linkcode QuorumStateData.clusterId}.
   */
  clusterId?: string | undefined;
  /**
   * The node ID of the leader of `leaderEpoch`, or -1 if this replica does not know of one.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode QuorumStateData.leaderId}.
   */
  leaderId?: number | undefined;
  /**
   * The latest election epoch that this replica knows of. Each new election increases it, whether
   * or not a leader is elected.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode QuorumStateData.leaderEpoch}.
   */
  leaderEpoch?: number | undefined;
  /**
   * The node ID of the candidate that this replica voted for in `leaderEpoch`, or -1 if no vote is
   * recorded.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode QuorumStateData.votedId}.
   */
  votedId?: number | undefined;
  /**
   * The metadata log directory ID of the candidate in `votedId`. It is the zero UUID if there is no
   * vote or the ID is not known.
   *
   * Type uuid, versions 1+.
   * See {@linkcode QuorumStateData.votedDirectoryId}.
   */
  votedDirectoryId?: string | undefined;
  /**
   * Unused. Kafka leaves it at 0, and version 1 omits it.
   *
   * Type int64, versions 0.
   * See {@linkcode QuorumStateData.appliedOffset}.
   */
  appliedOffset?: bigint | undefined;
  /**
   * The voters of the quorum when the file was written. Version 1 omits them, because they are then
   * stored in a VotersRecord in the log.
   *
   * Type []Voter, versions 0, nullable in 0.
   * See {@linkcode QuorumStateData.currentVoters}.
   */
  currentVoters?: readonly QuorumStateDataVoterInit[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readQuorumStateDataVoterList(r: Reader, n: number): readonly QuorumStateDataVoter[] {
  const list = allocateList<QuorumStateDataVoter>(r, n, 40);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: QuorumStateDataVoter = {
      voterId: readInt32(r, "voterId"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readQuorumStateData(r: Reader, version: number): QuorumStateData {
  const m: QuorumStateData = {
    clusterId: version >= 1 ? "" : readString(r, "clusterId", COMPACT, decodeCachedText),
    leaderId: readInt32(r, "leaderId"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
    votedId: readInt32(r, "votedId"),
    votedDirectoryId: version >= 1 ? readUuid(r, "votedDirectoryId") : ZERO_UUID,
    appliedOffset: version >= 1 ? 0n : readInt64(r, "appliedOffset"),
    currentVoters: version >= 1 ? EMPTY
      : readQuorumStateDataVoterList(r, readNullableCount(r, "currentVoters", COMPACT, 5)),
  };
  readTags(r, m);
  return m;
}

function writeQuorumStateDataVoterList(
  w: Writer,
  list: readonly QuorumStateDataVoterInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { voterId, unknownTaggedFields } = m;
    writeInt32(w, "voterId", voterId);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeQuorumStateData(w: Writer, m: QuorumStateDataInit, version: number): void {
  const {
    clusterId = "",
    leaderId = -1,
    leaderEpoch = -1,
    votedId = -1,
    votedDirectoryId = ZERO_UUID,
    appliedOffset = 0n,
    currentVoters = EMPTY,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.ClusterId !== undefined || raw.cluster_id !== undefined) checkSpelling(w, m, "clusterId");
  if (raw.LeaderId !== undefined || raw.leader_id !== undefined) checkSpelling(w, m, "leaderId");
  if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
    checkSpelling(w, m, "leaderEpoch");
  }
  if (raw.VotedId !== undefined || raw.voted_id !== undefined) checkSpelling(w, m, "votedId");
  if (raw.VotedDirectoryId !== undefined || raw.voted_directory_id !== undefined) {
    checkSpelling(w, m, "votedDirectoryId");
  }
  if (raw.AppliedOffset !== undefined || raw.applied_offset !== undefined) {
    checkSpelling(w, m, "appliedOffset");
  }
  if (raw.CurrentVoters !== undefined || raw.current_voters !== undefined) {
    checkSpelling(w, m, "currentVoters");
  }
  if (version >= 1) requireDefault(w, "clusterId", clusterId === "", "0");
  else writeString(w, "clusterId", clusterId, COMPACT);
  let p = w.reserve(12);
  p = putInt32(w, p, "leaderId", leaderId);
  p = putInt32(w, p, "leaderEpoch", leaderEpoch);
  putInt32(w, p, "votedId", votedId);
  if (version >= 1) writeUuid(w, "votedDirectoryId", votedDirectoryId);
  else requireDefault(w, "votedDirectoryId", votedDirectoryId === ZERO_UUID, "1+");
  if (version >= 1) requireDefault(w, "appliedOffset", appliedOffset === 0n, "0");
  else writeInt64(w, "appliedOffset", appliedOffset);
  if (version >= 1) requireDefault(w, "currentVoters", isEmptyList(currentVoters), "0");
  else {
    writeQuorumStateDataVoterList(
      w,
      currentVoters,
      writeNullableCount(w, "currentVoters", currentVoters, COMPACT),
    );
  }
  writeUnknownTags(w, unknownTaggedFields);
}

const quorumStateDataVoterShape: StructShape = {
  fields: [
    { name: "voterId", type: "int32", versions: [0, 0] },
  ],
};

/** Describes QuorumStateData for `formatJson` and `parseJson`. */
export const quorumStateDataShape: Shape<QuorumStateData> = {
  name: "QuorumStateData",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "clusterId", type: "string", versions: [0, 0] },
    { name: "leaderId", type: "int32", versions: [0, 32767], default: -1 },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], default: -1 },
    { name: "votedId", type: "int32", versions: [0, 32767], default: -1 },
    { name: "votedDirectoryId", type: "uuid", versions: [1, 32767] },
    { name: "appliedOffset", type: "int64", versions: [0, 0] },
    {
      name: "currentVoters",
      type: "struct",
      array: true,
      versions: [0, 0],
      nullable: [0, 0],
      struct: quorumStateDataVoterShape,
    },
  ],
};
