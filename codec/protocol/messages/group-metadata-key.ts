// Generated from schemas/group/GroupMetadataKey.json. Do not edit.

/**
 * The GroupMetadataKey message, versions 0.
 *
 * The key of a GroupMetadataValue in `__consumer_offsets`, which holds the state of a classic
 * group. A tombstone with this key deletes the classic group.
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
  readString,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type Writer,
  writeString,
} from "../wire/mod.ts";

/**
 * Decodes a GroupMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeGroupMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): GroupMetadataKey {
  return runDecode("GroupMetadataKey", 0, 0, readGroupMetadataKey, body, version, options);
}

/**
 * Encodes a GroupMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeGroupMetadataKey(message: GroupMetadataKeyInit, version: number): Bytes {
  return runEncode("GroupMetadataKey", 0, 0, writeGroupMetadataKey, message, version);
}

/** The codec of GroupMetadataKey, for registries and tracing. */
export const GroupMetadataKeyCodec: MessageCodec<GroupMetadataKey, GroupMetadataKeyInit> = {
  name: "GroupMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 2,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeGroupMetadataKey,
  encode: encodeGroupMetadataKey,
};

/**
 * The key of a GroupMetadataValue in `__consumer_offsets`, which holds the state of a classic
 * group. A tombstone with this key deletes the classic group.
 *
 * The key of a coordinator record of type 2. Versions: 0. Flexible versions: none.
 */
export interface GroupMetadataKey {
  /**
   * The group ID, such as a consumer's `group.id` config. Its hash determines the partition of
   * `__consumer_offsets`, and so the coordinator.
   *
   * Type string, versions 0.
   *
   * @generated from GroupMetadataKey.json group
   */
  group: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a GroupMetadataValue in `__consumer_offsets`, which holds the state of a classic
 * group. A tombstone with this key deletes the classic group.
 *
 * The input for encoding GroupMetadataKey. Omitted fields get their default value.
 */
export interface GroupMetadataKeyInit {
  /**
   * The group ID, such as a consumer's `group.id` config. Its hash determines the partition of
   * `__consumer_offsets`, and so the coordinator.
   *
   * Type string, versions 0.
   * See {@linkcode GroupMetadataKey.group}.
   */
  group: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readGroupMetadataKey(r: Reader): GroupMetadataKey {
  const m: GroupMetadataKey = {
    group: readString(r, "group", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeGroupMetadataKey(w: Writer, m: GroupMetadataKeyInit): void {
  const { group, unknownTaggedFields } = m;
  writeString(w, "group", group, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes GroupMetadataKey for `formatJson` and `parseJson`. */
export const groupMetadataKeyShape: Shape<GroupMetadataKey> = {
  name: "GroupMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "group", type: "string", versions: [0, 0] },
  ],
};
