// Generated from schemas/group/LegacyOffsetCommitKey.json. Do not edit.

/**
 * The LegacyOffsetCommitKey message, versions 0.
 *
 * The oldest form of the key of a committed offset in `__consumer_offsets`. It has the same
 * fields as OffsetCommitKey, but record type 0. Current brokers still read it, but do not write
 * it. A tombstone with this key deletes the offset.
 *
 * @module
 */
import {
  type Bytes,
  CLASSIC,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt32,
  readString,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  writeInt32,
  type Writer,
  writeString,
} from "../wire/mod.ts";

/**
 * Decodes a LegacyOffsetCommitKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeLegacyOffsetCommitKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): LegacyOffsetCommitKey {
  return runDecode(
    "LegacyOffsetCommitKey",
    0,
    0,
    readLegacyOffsetCommitKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a LegacyOffsetCommitKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeLegacyOffsetCommitKey(
  message: LegacyOffsetCommitKeyInit,
  version: number,
): Bytes {
  return runEncode("LegacyOffsetCommitKey", 0, 0, writeLegacyOffsetCommitKey, message, version);
}

/** The codec of LegacyOffsetCommitKey, for registries and tracing. */
export const LegacyOffsetCommitKeyCodec: MessageCodec<
  LegacyOffsetCommitKey,
  LegacyOffsetCommitKeyInit
> = {
  name: "LegacyOffsetCommitKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeLegacyOffsetCommitKey,
  encode: encodeLegacyOffsetCommitKey,
};

/**
 * The oldest form of the key of a committed offset in `__consumer_offsets`. It has the same
 * fields as OffsetCommitKey, but record type 0. Current brokers still read it, but do not write
 * it. A tombstone with this key deletes the offset.
 *
 * The key of a coordinator record of type 0. Versions: 0. Flexible versions: none.
 */
export interface LegacyOffsetCommitKey {
  /**
   * The ID of the group that the offset belongs to. Its hash determines the partition of
   * `__consumer_offsets`, and so the coordinator.
   *
   * Type string, versions 0.
   *
   * @generated from LegacyOffsetCommitKey.json group
   */
  group: string;
  /**
   * The name of the consumed topic. When that topic is deleted, the coordinator deletes its
   * committed offsets.
   *
   * Type string, versions 0.
   *
   * @generated from LegacyOffsetCommitKey.json topic
   */
  topic: string;
  /**
   * The index of the consumed partition, counted from 0. It is not the partition of
   * `__consumer_offsets` that holds this record.
   *
   * Type int32, versions 0.
   *
   * @generated from LegacyOffsetCommitKey.json partition
   */
  partition: number;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The oldest form of the key of a committed offset in `__consumer_offsets`. It has the same
 * fields as OffsetCommitKey, but record type 0. Current brokers still read it, but do not write
 * it. A tombstone with this key deletes the offset.
 *
 * The input for encoding LegacyOffsetCommitKey. Omitted fields get their default value.
 */
export interface LegacyOffsetCommitKeyInit {
  /**
   * The ID of the group that the offset belongs to. Its hash determines the partition of
   * `__consumer_offsets`, and so the coordinator.
   *
   * Type string, versions 0.
   * See {@linkcode LegacyOffsetCommitKey.group}.
   */
  group: string;
  /**
   * The name of the consumed topic. When that topic is deleted, the coordinator deletes its
   * committed offsets.
   *
   * Type string, versions 0.
   * See {@linkcode LegacyOffsetCommitKey.topic}.
   */
  topic: string;
  /**
   * The index of the consumed partition, counted from 0. It is not the partition of
   * `__consumer_offsets` that holds this record.
   *
   * Type int32, versions 0.
   * See {@linkcode LegacyOffsetCommitKey.partition}.
   */
  partition: number;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readLegacyOffsetCommitKey(r: Reader): LegacyOffsetCommitKey {
  const m: LegacyOffsetCommitKey = {
    group: readString(r, "group", CLASSIC, decodeCachedText),
    topic: readString(r, "topic", CLASSIC, decodeCachedText),
    partition: readInt32(r, "partition"),
  };
  return m;
}

function writeLegacyOffsetCommitKey(w: Writer, m: LegacyOffsetCommitKeyInit): void {
  const { group, topic, partition, unknownTaggedFields } = m;
  writeString(w, "group", group, CLASSIC);
  writeString(w, "topic", topic, CLASSIC);
  writeInt32(w, "partition", partition);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes LegacyOffsetCommitKey for `formatJson` and `parseJson`. */
export const legacyOffsetCommitKeyShape: Shape<LegacyOffsetCommitKey> = {
  name: "LegacyOffsetCommitKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "group", type: "string", versions: [0, 0] },
    { name: "topic", type: "string", versions: [0, 0] },
    { name: "partition", type: "int32", versions: [0, 0] },
  ],
};
