// Generated from schemas/metadata/FeatureLevelRecord.json. Do not edit.

/**
 * The FeatureLevelRecord message, versions 0.
 *
 * A record in the KRaft metadata log that finalizes the level of a feature for the whole cluster
 * (KIP-584). The active controller writes it when the cluster is bootstrapped and for
 * UpdateFeatures. The one for `metadata.version` determines which versions of the other records
 * are written.
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt16,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type TaggedField,
  writeInt16,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a FeatureLevelRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeFeatureLevelRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): FeatureLevelRecord {
  return runDecode("FeatureLevelRecord", 0, 0, readFeatureLevelRecord, body, version, options);
}

/**
 * Encodes a FeatureLevelRecord into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeFeatureLevelRecord(message: FeatureLevelRecordInit, version: number): Bytes {
  return runEncode("FeatureLevelRecord", 0, 0, writeFeatureLevelRecord, message, version);
}

/** The codec of FeatureLevelRecord, for registries and tracing. */
export const FeatureLevelRecordCodec: MessageCodec<FeatureLevelRecord, FeatureLevelRecordInit> = {
  name: "FeatureLevelRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 12,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeFeatureLevelRecord,
  encode: encodeFeatureLevelRecord,
};

/**
 * A record in the KRaft metadata log that finalizes the level of a feature for the whole cluster
 * (KIP-584). The active controller writes it when the cluster is bootstrapped and for
 * UpdateFeatures. The one for `metadata.version` determines which versions of the other records
 * are written.
 *
 * A metadata record of type 12. Versions: 0. Flexible versions: 0+.
 */
export interface FeatureLevelRecord {
  /**
   * The feature, such as `metadata.version`, `group.version` or `transaction.version`.
   * `kraft.version` is stored in a KRaftVersionRecord instead.
   *
   * Type string, versions 0+.
   *
   * @generated from FeatureLevelRecord.json Name
   */
  name: string;
  /**
   * The level that all nodes run from now on. 0 disables the feature and removes it from the
   * finalized features.
   *
   * Type int16, versions 0+.
   *
   * @generated from FeatureLevelRecord.json FeatureLevel
   */
  featureLevel: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that finalizes the level of a feature for the whole cluster
 * (KIP-584). The active controller writes it when the cluster is bootstrapped and for
 * UpdateFeatures. The one for `metadata.version` determines which versions of the other records
 * are written.
 *
 * The input for encoding FeatureLevelRecord. Omitted fields get their default value.
 */
export interface FeatureLevelRecordInit {
  /**
   * The feature, such as `metadata.version`, `group.version` or `transaction.version`.
   * `kraft.version` is stored in a KRaftVersionRecord instead.
   *
   * Type string, versions 0+.
   * See {@linkcode FeatureLevelRecord.name}.
   */
  name: string;
  /**
   * The level that all nodes run from now on. 0 disables the feature and removes it from the
   * finalized features.
   *
   * Type int16, versions 0+.
   * See {@linkcode FeatureLevelRecord.featureLevel}.
   */
  featureLevel: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readFeatureLevelRecord(r: Reader): FeatureLevelRecord {
  const m: FeatureLevelRecord = {
    name: readString(r, "name", COMPACT, decodeCachedText),
    featureLevel: readInt16(r, "featureLevel"),
  };
  readTags(r, m);
  return m;
}

function writeFeatureLevelRecord(w: Writer, m: FeatureLevelRecordInit): void {
  const { name, featureLevel, unknownTaggedFields } = m;
  writeString(w, "name", name, COMPACT);
  writeInt16(w, "featureLevel", featureLevel);
  writeUnknownTags(w, unknownTaggedFields);
}

/** Describes FeatureLevelRecord for `formatJson` and `parseJson`. */
export const featureLevelRecordShape: Shape<FeatureLevelRecord> = {
  name: "FeatureLevelRecord",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "name", type: "string", versions: [0, 32767] },
    { name: "featureLevel", type: "int16", versions: [0, 32767] },
  ],
};
