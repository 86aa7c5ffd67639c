// Generated from schemas/group/ShareGroupMetadataKey.json. Do not edit.

/**
 * The ShareGroupMetadataKey message, versions 0.
 *
 * The key of a ShareGroupMetadataValue in `__consumer_offsets`, which holds a share group's epoch
 * (KIP-932). A tombstone with this key deletes the group.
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
 * Decodes a ShareGroupMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupMetadataKey {
  return runDecode(
    "ShareGroupMetadataKey",
    0,
    0,
    readShareGroupMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupMetadataKey(
  message: ShareGroupMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode("ShareGroupMetadataKey", 0, 0, writeShareGroupMetadataKey, message, version);
}

/** The codec of ShareGroupMetadataKey, for registries and tracing. */
export const ShareGroupMetadataKeyCodec: MessageCodec<
  ShareGroupMetadataKey,
  ShareGroupMetadataKeyInit
> = {
  name: "ShareGroupMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 11,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeShareGroupMetadataKey,
  encode: encodeShareGroupMetadataKey,
};

/**
 * The key of a ShareGroupMetadataValue in `__consumer_offsets`, which holds a share group's epoch
 * (KIP-932). A tombstone with this key deletes the group.
 *
 * The key of a coordinator record of type 11. Versions: 0. Flexible versions: none.
 */
export interface ShareGroupMetadataKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ShareGroupMetadataKey.json GroupId
   */
  groupId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ShareGroupMetadataValue in `__consumer_offsets`, which holds a share group's epoch
 * (KIP-932). A tombstone with this key deletes the group.
 *
 * The input for encoding ShareGroupMetadataKey. Omitted fields get their default value.
 */
export interface ShareGroupMetadataKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ShareGroupMetadataKey.groupId}.
   */
  groupId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readShareGroupMetadataKey(r: Reader): ShareGroupMetadataKey {
  const m: ShareGroupMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeShareGroupMetadataKey(w: Writer, m: ShareGroupMetadataKeyInit): void {
  const { groupId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ShareGroupMetadataKey for `formatJson` and `parseJson`. */
export const shareGroupMetadataKeyShape: Shape<ShareGroupMetadataKey> = {
  name: "ShareGroupMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
