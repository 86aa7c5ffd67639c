// Generated from schemas/group/LegacyOffsetCommitValue.json. Do not edit.

/**
 * LegacyOffsetCommitValue (coordinator-value, key 0), versions 0.
 *
 * @module
 */
import {
  type Bytes,
  CLASSIC,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt64,
  readString,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  writeInt64,
  type Writer,
  writeString,
} from "../wire/mod.ts";

/**
 * Decodes the body of a LegacyOffsetCommitValue.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the version, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeLegacyOffsetCommitValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LegacyOffsetCommitValue {
  return runDecode(
    "LegacyOffsetCommitValue",
    0,
    0,
    readLegacyOffsetCommitValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a LegacyOffsetCommitValue into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeLegacyOffsetCommitValue(
  message: LegacyOffsetCommitValueInit,
  version: number,
): Bytes {
  return runEncode("LegacyOffsetCommitValue", 0, 0, writeLegacyOffsetCommitValue, message, version);
}

/** Both directions of LegacyOffsetCommitValue, for registries. */
export const LegacyOffsetCommitValueCodec: MessageCodec<
  LegacyOffsetCommitValue,
  LegacyOffsetCommitValueInit
> = {
  name: "LegacyOffsetCommitValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeLegacyOffsetCommitValue,
  encode: encodeLegacyOffsetCommitValue,
  write: writeLegacyOffsetCommitValue,
};

/**
 * LegacyOffsetCommitValue: the value of a coordinator's record, key 0, versions 0, no flexible version.
 */
export interface LegacyOffsetCommitValue {
  /**
   * int64, versions 0.
   *
   * @generated from LegacyOffsetCommitValue.json offset
   */
  offset: bigint;
  /**
   * string, versions 0.
   *
   * @generated from LegacyOffsetCommitValue.json metadata
   */
  metadata: string;
  /**
   * int64, versions 0.
   *
   * @generated from LegacyOffsetCommitValue.json commitTimestamp
   */
  commitTimestamp: bigint;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for LegacyOffsetCommitValue; fields with a default may be left out. */
export interface LegacyOffsetCommitValueInit {
  /** See {@linkcode LegacyOffsetCommitValue.offset}. */
  offset: bigint;
  /** See {@linkcode LegacyOffsetCommitValue.metadata}. */
  metadata: string;
  /** See {@linkcode LegacyOffsetCommitValue.commitTimestamp}. */
  commitTimestamp: bigint;
  /** No version has tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readLegacyOffsetCommitValue(r: Reader): LegacyOffsetCommitValue {
  const m: LegacyOffsetCommitValue = {
    offset: readInt64(r, "offset"),
    metadata: readString(r, "metadata", CLASSIC),
    commitTimestamp: readInt64(r, "commitTimestamp"),
  };
  return m;
}

function writeLegacyOffsetCommitValue(w: Writer, m: LegacyOffsetCommitValueInit): void {
  const { offset, metadata, commitTimestamp, unknownTaggedFields } = m;
  writeInt64(w, "offset", offset);
  writeString(w, "metadata", metadata, CLASSIC);
  writeInt64(w, "commitTimestamp", commitTimestamp);
  requireNoTags(w, unknownTaggedFields);
}

/** The shape of LegacyOffsetCommitValue. */
export const legacyOffsetCommitValueShape: Shape = {
  name: "LegacyOffsetCommitValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "offset", type: "int64", versions: [0, 0] },
    { name: "metadata", type: "string", versions: [0, 0] },
    { name: "commitTimestamp", type: "int64", versions: [0, 0] },
  ],
};
