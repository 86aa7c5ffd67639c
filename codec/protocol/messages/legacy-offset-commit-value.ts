// Generated from schemas/group/LegacyOffsetCommitValue.json. Do not edit.

/**
 * The LegacyOffsetCommitValue message, versions 0.
 *
 * A committed offset in the oldest format of `__consumer_offsets`, stored under a
 * LegacyOffsetCommitKey. Current brokers load it as an OffsetCommitValue, but do not write it. A
 * tombstone deletes the offset.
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
 * Decodes a LegacyOffsetCommitValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a LegacyOffsetCommitValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeLegacyOffsetCommitValue(
  message: LegacyOffsetCommitValueInit,
  version: number,
): Bytes {
  return runEncode("LegacyOffsetCommitValue", 0, 0, writeLegacyOffsetCommitValue, message, version);
}

/** The codec of LegacyOffsetCommitValue, for registries and tracing. */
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
};

/**
 * A committed offset in the oldest format of `__consumer_offsets`, stored under a
 * LegacyOffsetCommitKey. Current brokers load it as an OffsetCommitValue, but do not write it. A
 * tombstone deletes the offset.
 *
 * The value of a coordinator record of type 0. Versions: 0. Flexible versions: none.
 */
export interface LegacyOffsetCommitValue {
  /**
   * Where the group resumes: the offset of the next record to consume, which is usually one more
   * than that of the last one processed.
   *
   * Type int64, versions 0.
   *
   * @generated from LegacyOffsetCommitValue.json offset
   */
  offset: bigint;
  /**
   * Text that the client attached to the commit, or empty. OffsetFetch returns it unchanged, and
   * `offset.metadata.max.bytes` limits its size.
   *
   * Type string, versions 0.
   *
   * @generated from LegacyOffsetCommitValue.json metadata
   */
  metadata: string;
  /**
   * When the offset was committed, in milliseconds since the Unix epoch. The coordinator uses it to
   * expire the offset.
   *
   * Type int64, versions 0.
   *
   * @generated from LegacyOffsetCommitValue.json commitTimestamp
   */
  commitTimestamp: bigint;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A committed offset in the oldest format of `__consumer_offsets`, stored under a
 * LegacyOffsetCommitKey. Current brokers load it as an OffsetCommitValue, but do not write it. A
 * tombstone deletes the offset.
 *
 * The input for encoding LegacyOffsetCommitValue. Omitted fields get their default value.
 */
export interface LegacyOffsetCommitValueInit {
  /**
   * Where the group resumes: the offset of the next record to consume, which is usually one more
   * than that of the last one processed.
   *
   * Type int64, versions 0.
   * See {@linkcode LegacyOffsetCommitValue.offset}.
   */
  offset: bigint;
  /**
   * Text that the client attached to the commit, or empty. OffsetFetch returns it unchanged, and
   * `offset.metadata.max.bytes` limits its size.
   *
   * Type string, versions 0.
   * See {@linkcode LegacyOffsetCommitValue.metadata}.
   */
  metadata: string;
  /**
   * When the offset was committed, in milliseconds since the Unix epoch. The coordinator uses it to
   * expire the offset.
   *
   * Type int64, versions 0.
   * See {@linkcode LegacyOffsetCommitValue.commitTimestamp}.
   */
  commitTimestamp: bigint;
  /** Must be empty, because no version supports tagged fields. */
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

/** Describes LegacyOffsetCommitValue for `formatJson` and `parseJson`. */
export const legacyOffsetCommitValueShape: Shape<LegacyOffsetCommitValue> = {
  name: "LegacyOffsetCommitValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "offset", type: "int64", versions: [0, 0] },
    { name: "metadata", type: "string", versions: [0, 0] },
    { name: "commitTimestamp", type: "int64", versions: [0, 0] },
  ],
};
