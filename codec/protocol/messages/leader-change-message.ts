// Generated from schemas/clients/LeaderChangeMessage.json. Do not edit.

/**
 * The LeaderChangeMessage message, versions 0-1.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
  COMPACT,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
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
  writeInt32,
  type Writer,
  writeUnknownTags,
  writeUuid,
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

/** The codec of LeaderChangeMessage, for registries, `encodeInto` and tracing. */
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
  write: writeLeaderChangeMessage,
};

/** A struct in LeaderChangeMessage, versions 0-1. */
export interface LeaderChangeMessageVoter {
  /**
   * Type int32, versions 0+.
   *
   * @generated from LeaderChangeMessage.json Voter.VoterId
   */
  voterId: number;
  /**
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
  /** See {@linkcode LeaderChangeMessageVoter.voterId}. */
  voterId: number;
  /** See {@linkcode LeaderChangeMessageVoter.voterDirectoryId}. */
  voterDirectoryId?: string | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A message without an API key. Versions: 0-1. Flexible versions: 0+. */
export interface LeaderChangeMessage {
  /**
   * Type int16, versions 0+.
   *
   * @generated from LeaderChangeMessage.json Version
   */
  version: number;
  /**
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from LeaderChangeMessage.json LeaderId
   */
  leaderId: number;
  /**
   * Type []Voter, versions 0+.
   *
   * @generated from LeaderChangeMessage.json Voters
   */
  voters: readonly LeaderChangeMessageVoter[];
  /**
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

/** The input for encoding LeaderChangeMessage. Omitted fields get their default value. */
export interface LeaderChangeMessageInit {
  /** See {@linkcode LeaderChangeMessage.version}. */
  version: number;
  /** See {@linkcode LeaderChangeMessage.leaderId}. */
  leaderId: number;
  /** See {@linkcode LeaderChangeMessage.voters}. */
  voters: readonly LeaderChangeMessageVoterInit[];
  /** See {@linkcode LeaderChangeMessage.grantingVoters}. */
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
    writeInt32(w, "voterId", voterId);
    if (version >= 1) writeUuid(w, "voterDirectoryId", voterDirectoryId);
    else requireDefault(w, "voterDirectoryId", voterDirectoryId === ZERO_UUID, "1+");
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeLeaderChangeMessage(w: Writer, m: LeaderChangeMessageInit, version: number): void {
  const { version: version_, leaderId, voters, grantingVoters, unknownTaggedFields } = m;
  const atVersion = w.reserve(6);
  putInt16(w, atVersion, "version", version_);
  putInt32(w, atVersion + 2, "leaderId", leaderId);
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
export const leaderChangeMessageShape: Shape = {
  name: "LeaderChangeMessage",
  minVersion: 0,
  maxVersion: 1,
  fields: [
    { name: "version", type: "int16", versions: [0, 32767] },
    { name: "leaderId", type: "int32", versions: [0, 32767] },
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
