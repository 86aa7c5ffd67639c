// Generated from schemas/clients/LeaderChangeMessage.json. Do not edit.

/**
 * The LeaderChangeMessage message, versions 0-1.
 *
 * The control record that a newly elected KRaft leader appends to the metadata log first
 * (KIP-595). The leader cannot advance the high watermark until a majority has a record of its
 * own epoch, so this lets it commit earlier records without waiting for a write.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  putUuid,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readTags,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  type Writer,
  writeUnknownTags,
  ZERO_UUID,
} from "../wire/mod.ts";

/**
 * Decodes a LeaderChangeMessage.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, from 0 to 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeLeaderChangeMessage(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LeaderChangeMessage {
  return runDecode("LeaderChangeMessage", 0, 1, readLeaderChangeMessage, body, version, options);
}

/**
 * Encodes a LeaderChangeMessage into a new array.
 *
 * @param version The message version, from 0 to 1.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeLeaderChangeMessage(
  message: LeaderChangeMessageInit,
  version: number,
): Bytes {
  return runEncode("LeaderChangeMessage", 0, 1, writeLeaderChangeMessage, message, version);
}

/** The codec of LeaderChangeMessage, for registries and tracing. */
export const LeaderChangeMessageCodec: MessageCodec<
  LeaderChangeMessage,
  LeaderChangeMessageInit
> = {
  name: "LeaderChangeMessage",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 1,
  flexibleFrom: 0,
  decode: decodeLeaderChangeMessage,
  encode: encodeLeaderChangeMessage,
};

/** A struct in LeaderChangeMessage, versions 0-1. */
export interface LeaderChangeMessageVoter {
  /**
   * The `node.id` config of a controller that votes in the quorum.
   *
   * Type int32, versions 0+.
   *
   * @generated from LeaderChangeMessage.json Voter.VoterId
   */
  voterId: number;
  /**
   * The `directory.id` of the voter's metadata log directory, which distinguishes it from a node
   * with the same ID and a different disk (KIP-853).
   *
   * Type uuid, versions 1+.
   *
   * @generated from LeaderChangeMessage.json Voter.VoterDirectoryId
   */
  voterDirectoryId: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding LeaderChangeMessageVoter. Omitted fields get their default value.
 */
export interface LeaderChangeMessageVoterInit {
  /**
   * The `node.id` config of a controller that votes in the quorum.
   *
   * Type int32, versions 0+.
   * See {@linkcode LeaderChangeMessageVoter.voterId}.
   */
  voterId: number;
  /**
   * The `directory.id` of the voter's metadata log directory, which distinguishes it from a node
   * with the same ID and a different disk (KIP-853).
   *
   * Type uuid, versions 1+.
   * See {@linkcode LeaderChangeMessageVoter.voterDirectoryId}.
   */
  voterDirectoryId?: string | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The control record that a newly elected KRaft leader appends to the metadata log first
 * (KIP-595). The leader cannot advance the high watermark until a majority has a record of its
 * own epoch, so this lets it commit earlier records without waiting for a write.
 *
 * A message without an API key. Versions: 0-1. Flexible versions: 0+.
 */
export interface LeaderChangeMessage {
  /**
   * The version of this record's schema. It comes first, so that a reader can determine how to
   * decode the remaining fields. Kafka 4.3 writes 0.
   *
   * Type int16, versions 0+.
   *
   * @generated from LeaderChangeMessage.json Version
   */
  version: number;
  /**
   * The node ID of the controller that won the election. Its epoch is the partition leader epoch of
   * the enclosing batch.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from LeaderChangeMessage.json LeaderId
   */
  leaderId: number;
  /**
   * All voters of the quorum at the start of the epoch, including the leader.
   *
   * Type []Voter, versions 0+.
   *
   * @generated from LeaderChangeMessage.json Voters
   */
  voters: readonly LeaderChangeMessageVoter[];
  /**
   * The voters whose votes the leader had received when it won, including itself. They are a
   * majority of `voters`.
   *
   * Type []Voter, versions 0+.
   *
   * @generated from LeaderChangeMessage.json GrantingVoters
   */
  grantingVoters: readonly LeaderChangeMessageVoter[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The control record that a newly elected KRaft leader appends to the metadata log first
 * (KIP-595). The leader cannot advance the high watermark until a majority has a record of its
 * own epoch, so this lets it commit earlier records without waiting for a write.
 *
 * The input for encoding LeaderChangeMessage. Omitted fields get their default value.
 */
export interface LeaderChangeMessageInit {
  /**
   * The version of this record's schema. It comes first, so that a reader can determine how to
   * decode the remaining fields. Kafka 4.3 writes 0.
   *
   * Type int16, versions 0+.
   * See {@linkcode LeaderChangeMessage.version}.
   */
  version: number;
  /**
   * The node ID of the controller that won the election. Its epoch is the partition leader epoch of
   * the enclosing batch.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode LeaderChangeMessage.leaderId}.
   */
  leaderId: number;
  /**
   * All voters of the quorum at the start of the epoch, including the leader.
   *
   * Type []Voter, versions 0+.
   * See {@linkcode LeaderChangeMessage.voters}.
   */
  voters: readonly LeaderChangeMessageVoterInit[];
  /**
   * The voters whose votes the leader had received when it won, including itself. They are a
   * majority of `voters`.
   *
   * Type []Voter, versions 0+.
   * See {@linkcode LeaderChangeMessage.grantingVoters}.
   */
  grantingVoters: readonly LeaderChangeMessageVoterInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readLeaderChangeMessageVoterList(
  r: Reader,
  n: number,
  version: number,
): readonly LeaderChangeMessageVoter[] {
  const list = allocateList<LeaderChangeMessageVoter>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: LeaderChangeMessageVoter = {
      voterId: readInt32(r, "voterId"),
      voterDirectoryId: version >= 1 ? readUuid(r, "voterDirectoryId") : ZERO_UUID,
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readLeaderChangeMessage(r: Reader, version: number): LeaderChangeMessage {
  const m: LeaderChangeMessage = {
    version: readInt16(r, "version"),
    leaderId: readInt32(r, "leaderId"),
    voters: readLeaderChangeMessageVoterList(
      r,
      readCount(r, "voters", COMPACT, version >= 1 ? 21 : 5),
      version,
    ),
    grantingVoters: readLeaderChangeMessageVoterList(
      r,
      readCount(r, "grantingVoters", COMPACT, version >= 1 ? 21 : 5),
      version,
    ),
  };
  readTags(r, m);
  return m;
}

function writeLeaderChangeMessageVoterList(
  w: Writer,
  list: readonly LeaderChangeMessageVoterInit[] | null,
  n: number,
  version: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { voterId, voterDirectoryId = ZERO_UUID, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.VoterDirectoryId !== undefined || raw.voter_directory_id !== undefined) {
      checkSpelling(w, m, "voterDirectoryId");
    }
    let p = w.reserve(20);
    p = putInt32(w, p, "voterId", voterId);
    if (version >= 1) p = putUuid(w, p, "voterDirectoryId", voterDirectoryId);
    else requireDefault(w, "voterDirectoryId", voterDirectoryId === ZERO_UUID, "1+");
    w.position = p;
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderChangeMessage(w: Writer, m: LeaderChangeMessageInit, version: number): void {
  const { version: version_, leaderId, voters, grantingVoters, unknownTaggedFields } = m;
  let p = w.reserve(6);
  p = putInt16(w, p, "version", version_);
  putInt32(w, p, "leaderId", leaderId);
  writeLeaderChangeMessageVoterList(w, voters, writeCount(w, "voters", voters, COMPACT), version);
  writeLeaderChangeMessageVoterList(
    w,
    grantingVoters,
    writeCount(w, "grantingVoters", grantingVoters, COMPACT),
    version,
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const leaderChangeMessageVoterShape: StructShape = {
  fields: [
    { name: "voterId", type: "int32", versions: [0, 32767] },
    { name: "voterDirectoryId", type: "uuid", versions: [1, 32767] },
  ],
};

/** Describes LeaderChangeMessage for `formatJson` and `parseJson`. */
export const leaderChangeMessageShape: Shape<LeaderChangeMessage> = {
  name: "LeaderChangeMessage",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "version", type: "int16", versions: [0, 32767] },
    { name: "leaderId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    {
      name: "voters",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: leaderChangeMessageVoterShape,
    },
    {
      name: "grantingVoters",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: leaderChangeMessageVoterShape,
    },
  ],
};
