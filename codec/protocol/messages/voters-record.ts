// Generated from schemas/clients/VotersRecord.json. Do not edit.

/**
 * The VotersRecord message, versions 0.
 *
 * A control record in the KRaft metadata log and its snapshots that lists the controllers that
 * vote, when `kraft.version` is at least 1 (KIP-853). The leader appends one when a voter is
 * added, removed or updated. A replica applies it as soon as it is in its log, before it is
 * committed.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type Key,
  type MessageCodec,
  putInt16,
  putInt32,
  putUuid,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readString,
  readTags,
  readUint16,
  readUuid,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt16,
  type Writer,
  writeString,
  writeUint16,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a VotersRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeVotersRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): VotersRecord {
  return runDecode("VotersRecord", 0, 0, readVotersRecord, body, version, options);
}

/**
 * Encodes a VotersRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeVotersRecord(message: VotersRecordInit, version: number): Bytes {
  return runEncode("VotersRecord", 0, 0, writeVotersRecord, message, version);
}

/** The codec of VotersRecord, for registries and tracing. */
export const VotersRecordCodec: MessageCodec<VotersRecord, VotersRecordInit> = {
  name: "VotersRecord",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeVotersRecord,
  encode: encodeVotersRecord,
};

/** A struct in VotersRecord, versions 0. */
export interface VotersRecordEndpoint {
  /**
   * The listener's name in `controller.listener.names`, such as `CONTROLLER`. A node connects to
   * the endpoint that has the name of its own first controller listener.
   *
   * Type string, versions 0+.
   *
   * @generated from VotersRecord.json Endpoint.Name
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   *
   * @generated from VotersRecord.json Endpoint.Host
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 0+.
   *
   * @generated from VotersRecord.json Endpoint.Port
   */
  port: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding VotersRecordEndpoint. Omitted fields get their default value. */
export interface VotersRecordEndpointInit {
  /**
   * The listener's name in `controller.listener.names`, such as `CONTROLLER`. A node connects to
   * the endpoint that has the name of its own first controller listener.
   *
   * Type string, versions 0+.
   * See {@linkcode VotersRecordEndpoint.name}.
   */
  name: string;
  /**
   * The host name or IP address that the node advertises.
   *
   * Type string, versions 0+.
   * See {@linkcode VotersRecordEndpoint.host}.
   */
  host: string;
  /**
   * The TCP port that the node advertises.
   *
   * Type uint16, versions 0+.
   * See {@linkcode VotersRecordEndpoint.port}.
   */
  port: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in VotersRecord, versions 0. */
export interface VotersRecordKRaftVersionFeature {
  /**
   * The lowest level of `kraft.version` that the voter can run, inclusive. Level 0 is a static
   * quorum.
   *
   * Type int16, versions 0+.
   *
   * @generated from VotersRecord.json KRaftVersionFeature.MinSupportedVersion
   */
  minSupportedVersion: number;
  /**
   * The highest level of `kraft.version` that the voter can run, inclusive. Level 1 allows voters
   * to be added and removed.
   *
   * Type int16, versions 0+.
   *
   * @generated from VotersRecord.json KRaftVersionFeature.MaxSupportedVersion
   */
  maxSupportedVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding VotersRecordKRaftVersionFeature. Omitted fields get their default value.
 */
export interface VotersRecordKRaftVersionFeatureInit {
  /**
   * The lowest level of `kraft.version` that the voter can run, inclusive. Level 0 is a static
   * quorum.
   *
   * Type int16, versions 0+.
   * See {@linkcode VotersRecordKRaftVersionFeature.minSupportedVersion}.
   */
  minSupportedVersion: number;
  /**
   * The highest level of `kraft.version` that the voter can run, inclusive. Level 1 allows voters
   * to be added and removed.
   *
   * Type int16, versions 0+.
   * See {@linkcode VotersRecordKRaftVersionFeature.maxSupportedVersion}.
   */
  maxSupportedVersion: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in VotersRecord, versions 0. */
export interface VotersRecordVoter {
  /**
   * The controller's `node.id` config, which is unique within the set.
   *
   * Type int32, versions 0+, entity type brokerId.
   *
   * @generated from VotersRecord.json Voter.VoterId
   */
  voterId: number;
  /**
   * The `directory.id` in the `meta.properties` file of the voter's metadata log directory. A
   * controller with a newly formatted disk has a new ID, so it is not the same voter.
   *
   * Type uuid, versions 0+.
   *
   * @generated from VotersRecord.json Voter.VoterDirectoryId
   */
  voterDirectoryId: string;
  /**
   * The addresses at which other nodes send Raft requests to this voter, one for each controller
   * listener.
   *
   * Type []Endpoint, versions 0+.
   *
   * @generated from VotersRecord.json Voter.Endpoints
   */
  endpoints: readonly VotersRecordEndpoint[];
  /**
   * The levels of `kraft.version` that this voter can run. The leader upgrades the feature only to
   * a level that all voters support.
   *
   * Type KRaftVersionFeature, versions 0+.
   *
   * @generated from VotersRecord.json Voter.KRaftVersionFeature
   */
  kRaftVersionFeature: VotersRecordKRaftVersionFeature;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/** The input for encoding VotersRecordVoter. Omitted fields get their default value. */
export interface VotersRecordVoterInit {
  /**
   * The controller's `node.id` config, which is unique within the set.
   *
   * Type int32, versions 0+, entity type brokerId.
   * See {@linkcode VotersRecordVoter.voterId}.
   */
  voterId: number;
  /**
   * The `directory.id` in the `meta.properties` file of the voter's metadata log directory. A
   * controller with a newly formatted disk has a new ID, so it is not the same voter.
   *
   * Type uuid, versions 0+.
   * See {@linkcode VotersRecordVoter.voterDirectoryId}.
   */
  voterDirectoryId: string;
  /**
   * The addresses at which other nodes send Raft requests to this voter, one for each controller
   * listener.
   *
   * Type []Endpoint, versions 0+.
   * See {@linkcode VotersRecordVoter.endpoints}.
   */
  endpoints: readonly VotersRecordEndpointInit[];
  /**
   * The levels of `kraft.version` that this voter can run. The leader upgrades the feature only to
   * a level that all voters support.
   *
   * Type KRaftVersionFeature, versions 0+.
   * See {@linkcode VotersRecordVoter.kRaftVersionFeature}.
   */
  kRaftVersionFeature: VotersRecordKRaftVersionFeatureInit;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A control record in the KRaft metadata log and its snapshots that lists the controllers that
 * vote, when `kraft.version` is at least 1 (KIP-853). The leader appends one when a voter is
 * added, removed or updated. A replica applies it as soon as it is in its log, before it is
 * committed.
 *
 * A message without an API key. Versions: 0. Flexible versions: 0+.
 */
export interface VotersRecord {
  /**
   * The version of this record's schema. It comes first, so that a reader can determine how to
   * decode the remaining fields.
   *
   * Type int16, versions 0+.
   *
   * @generated from VotersRecord.json Version
   */
  version: number;
  /**
   * The whole new set of voters, which replaces the previous set. Elections and commits need a
   * majority of it.
   *
   * Type []Voter, versions 0+.
   *
   * @generated from VotersRecord.json Voters
   */
  voters: readonly VotersRecordVoter[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A control record in the KRaft metadata log and its snapshots that lists the controllers that
 * vote, when `kraft.version` is at least 1 (KIP-853). The leader appends one when a voter is
 * added, removed or updated. A replica applies it as soon as it is in its log, before it is
 * committed.
 *
 * The input for encoding VotersRecord. Omitted fields get their default value.
 */
export interface VotersRecordInit {
  /**
   * The version of this record's schema. It comes first, so that a reader can determine how to
   * decode the remaining fields.
   *
   * Type int16, versions 0+.
   * See {@linkcode VotersRecord.version}.
   */
  version: number;
  /**
   * The whole new set of voters, which replaces the previous set. Elections and commits need a
   * majority of it.
   *
   * Type []Voter, versions 0+.
   * See {@linkcode VotersRecord.voters}.
   */
  voters: readonly VotersRecordVoterInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readVotersRecordEndpointList(r: Reader, n: number): readonly VotersRecordEndpoint[] {
  const list = allocateList<VotersRecordEndpoint>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: VotersRecordEndpoint = {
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

function readVotersRecordKRaftVersionFeature(r: Reader, key: Key): VotersRecordKRaftVersionFeature {
  r.down(key);
  const m: VotersRecordKRaftVersionFeature = {
    minSupportedVersion: readInt16(r, "minSupportedVersion"),
    maxSupportedVersion: readInt16(r, "maxSupportedVersion"),
  };
  readTags(r, m);
  r.up();
  return m;
}

function readVotersRecordVoterList(r: Reader, n: number): readonly VotersRecordVoter[] {
  const list = allocateList<VotersRecordVoter>(r, n, 104);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: VotersRecordVoter = {
      voterId: readInt32(r, "voterId"),
      voterDirectoryId: readUuid(r, "voterDirectoryId"),
      endpoints: readVotersRecordEndpointList(r, readCount(r, "endpoints", COMPACT, 5)),
      kRaftVersionFeature: readVotersRecordKRaftVersionFeature(r, "kRaftVersionFeature"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readVotersRecord(r: Reader): VotersRecord {
  const m: VotersRecord = {
    version: readInt16(r, "version"),
    voters: readVotersRecordVoterList(r, readCount(r, "voters", COMPACT, 27)),
  };
  readTags(r, m);
  return m;
}

function writeVotersRecordEndpointList(
  w: Writer,
  list: readonly VotersRecordEndpointInit[] | null,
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

function writeVotersRecordKRaftVersionFeature(
  w: Writer,
  key: Key,
  m: VotersRecordKRaftVersionFeatureInit,
): void {
  w.enterStruct(key, m);
  const { minSupportedVersion, maxSupportedVersion, unknownTaggedFields } = m;
  let p = w.reserve(4);
  p = putInt16(w, p, "minSupportedVersion", minSupportedVersion);
  putInt16(w, p, "maxSupportedVersion", maxSupportedVersion);
  writeUnknownTags(w, unknownTaggedFields);
  w.up();
}

function writeVotersRecordVoterList(
  w: Writer,
  list: readonly VotersRecordVoterInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { voterId, voterDirectoryId, endpoints, kRaftVersionFeature, unknownTaggedFields } = m;
    let p = w.reserve(20);
    p = putInt32(w, p, "voterId", voterId);
    putUuid(w, p, "voterDirectoryId", voterDirectoryId);
    writeVotersRecordEndpointList(w, endpoints, writeCount(w, "endpoints", endpoints, COMPACT));
    writeVotersRecordKRaftVersionFeature(w, "kRaftVersionFeature", kRaftVersionFeature);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeVotersRecord(w: Writer, m: VotersRecordInit): void {
  const { version: version_, voters, unknownTaggedFields } = m;
  writeInt16(w, "version", version_);
  writeVotersRecordVoterList(w, voters, writeCount(w, "voters", voters, COMPACT));
  writeUnknownTags(w, unknownTaggedFields);
}

const votersRecordEndpointShape: StructShape = {
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "host", type: "string", versions: [0, 32767] },
    { name: "port", type: "uint16", versions: [0, 32767] },
  ],
};

const votersRecordKRaftVersionFeatureShape: StructShape = {
  fields: [
    { name: "minSupportedVersion", type: "int16", versions: [0, 32767] },
    { name: "maxSupportedVersion", type: "int16", versions: [0, 32767] },
  ],
};

const votersRecordVoterShape: StructShape = {
  fields: [
    { name: "voterId", type: "int32", versions: [0, 32767], entityType: "brokerId" },
    { name: "voterDirectoryId", type: "uuid", versions: [0, 32767] },
    {
      name: "endpoints",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: votersRecordEndpointShape,
    },
    {
      name: "kRaftVersionFeature",
      type: "struct",
      versions: [0, 32767],
      struct: votersRecordKRaftVersionFeatureShape,
    },
  ],
};

/** Describes VotersRecord for `formatJson` and `parseJson`. */
export const votersRecordShape: Shape<VotersRecord> = {
  name: "VotersRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "version", type: "int16", versions: [0, 32767] },
    {
      name: "voters",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: votersRecordVoterShape,
    },
  ],
};
