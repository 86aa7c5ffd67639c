// Generated from schemas/group/OffsetCommitKey.json. Do not edit.

/**
 * The OffsetCommitKey message, versions 0.
 *
 * The key of an OffsetCommitValue in `__consumer_offsets`. The topic is compacted, so it retains
 * the latest commit for each group and partition. A tombstone with this key deletes the offset.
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
 * Decodes an OffsetCommitKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeOffsetCommitKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): OffsetCommitKey {
  return runDecode("OffsetCommitKey", 0, 0, readOffsetCommitKey, body, version, options);
}

/**
 * Encodes an OffsetCommitKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeOffsetCommitKey(message: OffsetCommitKeyInit, version: number): Bytes {
  return runEncode("OffsetCommitKey", 0, 0, writeOffsetCommitKey, message, version);
}

/** The codec of OffsetCommitKey, for registries and tracing. */
export const OffsetCommitKeyCodec: MessageCodec<OffsetCommitKey, OffsetCommitKeyInit> = {
  name: "OffsetCommitKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 1,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeOffsetCommitKey,
  encode: encodeOffsetCommitKey,
};

/**
 * The key of an OffsetCommitValue in `__consumer_offsets`. The topic is compacted, so it retains
 * the latest commit for each group and partition. A tombstone with this key deletes the offset.
 *
 * The key of a coordinator record of type 1. Versions: 0. Flexible versions: none.
 */
export interface OffsetCommitKey {
  /**
   * The ID of the group that the offset belongs to. Its hash determines the partition of
   * `__consumer_offsets`, and so the coordinator.
   *
   * Type string, versions 0.
   *
   * @generated from OffsetCommitKey.json group
   */
  group: string;
  /**
   * The name of the consumed topic. When that topic is deleted, the coordinator deletes its
   * committed offsets.
   *
   * Type string, versions 0.
   *
   * @generated from OffsetCommitKey.json topic
   */
  topic: string;
  /**
   * The index of the consumed partition, counted from 0. It is not the partition of
   * `__consumer_offsets` that holds this record.
   *
   * Type int32, versions 0.
   *
   * @generated from OffsetCommitKey.json partition
   */
  partition: number;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of an OffsetCommitValue in `__consumer_offsets`. The topic is compacted, so it retains
 * the latest commit for each group and partition. A tombstone with this key deletes the offset.
 *
 * The input for encoding OffsetCommitKey. Omitted fields get their default value.
 */
export interface OffsetCommitKeyInit {
  /**
   * The ID of the group that the offset belongs to. Its hash determines the partition of
   * `__consumer_offsets`, and so the coordinator.
   *
   * Type string, versions 0.
   * See {@linkcode OffsetCommitKey.group}.
   */
  group: string;
  /**
   * The name of the consumed topic. When that topic is deleted, the coordinator deletes its
   * committed offsets.
   *
   * Type string, versions 0.
   * See {@linkcode OffsetCommitKey.topic}.
   */
  topic: string;
  /**
   * The index of the consumed partition, counted from 0. It is not the partition of
   * `__consumer_offsets` that holds this record.
   *
   * Type int32, versions 0.
   * See {@linkcode OffsetCommitKey.partition}.
   */
  partition: number;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readOffsetCommitKey(r: Reader): OffsetCommitKey {
  const m: OffsetCommitKey = {
    group: readString(r, "group", CLASSIC, decodeCachedText),
    topic: readString(r, "topic", CLASSIC, decodeCachedText),
    partition: readInt32(r, "partition"),
  };
  return m;
}

function writeOffsetCommitKey(w: Writer, m: OffsetCommitKeyInit): void {
  const { group, topic, partition, unknownTaggedFields } = m;
  writeString(w, "group", group, CLASSIC);
  writeString(w, "topic", topic, CLASSIC);
  writeInt32(w, "partition", partition);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes OffsetCommitKey for `formatJson` and `parseJson`. */
export const offsetCommitKeyShape: Shape<OffsetCommitKey> = {
  name: "OffsetCommitKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "group", type: "string", versions: [0, 0] },
    { name: "topic", type: "string", versions: [0, 0] },
    { name: "partition", type: "int32", versions: [0, 0] },
  ],
};
