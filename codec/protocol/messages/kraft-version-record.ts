// Generated from schemas/clients/KRaftVersionRecord.json. Do not edit.

/**
 * The KRaftVersionRecord message, versions 0.
 *
 * A control record in the KRaft metadata log and its snapshots that sets the level of the
 * `kraft.version` feature (KIP-853). Unlike other features, this one is not stored in a
 * FeatureLevelRecord, because the Raft layer itself needs it.
 *
 * @module
 */
import {
  type Bytes,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  putInt16,
  type Reader,
  readInt16,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  type Writer,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a KRaftVersionRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeKRaftVersionRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): KRaftVersionRecord {
  return runDecode("KRaftVersionRecord", 0, 0, readKRaftVersionRecord, body, version, options);
}

/**
 * Encodes a KRaftVersionRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeKRaftVersionRecord(message: KRaftVersionRecordInit, version: number): Bytes {
  return runEncode("KRaftVersionRecord", 0, 0, writeKRaftVersionRecord, message, version);
}

/** The codec of KRaftVersionRecord, for registries and tracing. */
export const KRaftVersionRecordCodec: MessageCodec<KRaftVersionRecord, KRaftVersionRecordInit> = {
  name: "KRaftVersionRecord",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeKRaftVersionRecord,
  encode: encodeKRaftVersionRecord,
};

/**
 * A control record in the KRaft metadata log and its snapshots that sets the level of the
 * `kraft.version` feature (KIP-853). Unlike other features, this one is not stored in a
 * FeatureLevelRecord, because the Raft layer itself needs it.
 *
 * A message without an API key. Versions: 0. Flexible versions: 0+.
 */
export interface KRaftVersionRecord {
  /**
   * The version of this record's schema. It comes first, so that a reader can determine how to
   * decode the remaining fields.
   *
   * Type int16, versions 0+.
   *
   * @generated from KRaftVersionRecord.json Version
   */
  version: number;
  /**
   * 0 means that the voters are fixed by `controller.quorum.voters`. 1 means that they are stored
   * in a VotersRecord and can be changed while the cluster runs.
   *
   * Type int16, versions 0+.
   *
   * @generated from KRaftVersionRecord.json KRaftVersion
   */
  kRaftVersion: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A control record in the KRaft metadata log and its snapshots that sets the level of the
 * `kraft.version` feature (KIP-853). Unlike other features, this one is not stored in a
 * FeatureLevelRecord, because the Raft layer itself needs it.
 *
 * The input for encoding KRaftVersionRecord. Omitted fields get their default value.
 */
export interface KRaftVersionRecordInit {
  /**
   * The version of this record's schema. It comes first, so that a reader can determine how to
   * decode the remaining fields.
   *
   * Type int16, versions 0+.
   * See {@linkcode KRaftVersionRecord.version}.
   */
  version: number;
  /**
   * 0 means that the voters are fixed by `controller.quorum.voters`. 1 means that they are stored
   * in a VotersRecord and can be changed while the cluster runs.
   *
   * Type int16, versions 0+.
   * See {@linkcode KRaftVersionRecord.kRaftVersion}.
   */
  kRaftVersion: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readKRaftVersionRecord(r: Reader): KRaftVersionRecord {
  const m: KRaftVersionRecord = {
    version: readInt16(r, "version"),
    kRaftVersion: readInt16(r, "kRaftVersion"),
  };
  readTags(r, m);
  return m;
}

function writeKRaftVersionRecord(w: Writer, m: KRaftVersionRecordInit): void {
  const { version: version_, kRaftVersion, unknownTaggedFields } = m;
  let p = w.reserve(4);
  p = putInt16(w, p, "version", version_);
  putInt16(w, p, "kRaftVersion", kRaftVersion);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes KRaftVersionRecord for `formatJson` and `parseJson`. */
export const kRaftVersionRecordShape: Shape<KRaftVersionRecord> = {
  name: "KRaftVersionRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "version", type: "int16", versions: [0, 32767] },
    { name: "kRaftVersion", type: "int16", versions: [0, 32767] },
  ],
};
