// Generated from schemas/group/ShareGroupStatePartitionMetadataKey.json. Do not edit.

/**
 * The ShareGroupStatePartitionMetadataKey message, versions 0.
 *
 * The key of a ShareGroupStatePartitionMetadataValue in `__consumer_offsets`, which holds the
 * partitions for which a share group has state in the share coordinator (KIP-932). A tombstone
 * with this key is written when the group is deleted.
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
 * Decodes a ShareGroupStatePartitionMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupStatePartitionMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupStatePartitionMetadataKey {
  return runDecode(
    "ShareGroupStatePartitionMetadataKey",
    0,
    0,
    readShareGroupStatePartitionMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupStatePartitionMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupStatePartitionMetadataKey(
  message: ShareGroupStatePartitionMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupStatePartitionMetadataKey",
    0,
    0,
    writeShareGroupStatePartitionMetadataKey,
    message,
    version,
  );
}

/** The codec of ShareGroupStatePartitionMetadataKey, for registries and tracing. */
export const ShareGroupStatePartitionMetadataKeyCodec: MessageCodec<
  ShareGroupStatePartitionMetadataKey,
  ShareGroupStatePartitionMetadataKeyInit
> = {
  name: "ShareGroupStatePartitionMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 15,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeShareGroupStatePartitionMetadataKey,
  encode: encodeShareGroupStatePartitionMetadataKey,
};

/**
 * The key of a ShareGroupStatePartitionMetadataValue in `__consumer_offsets`, which holds the
 * partitions for which a share group has state in the share coordinator (KIP-932). A tombstone
 * with this key is written when the group is deleted.
 *
 * The key of a coordinator record of type 15. Versions: 0. Flexible versions: none.
 */
export interface ShareGroupStatePartitionMetadataKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ShareGroupStatePartitionMetadataKey.json GroupId
   */
  groupId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ShareGroupStatePartitionMetadataValue in `__consumer_offsets`, which holds the
 * partitions for which a share group has state in the share coordinator (KIP-932). A tombstone
 * with this key is written when the group is deleted.
 *
 * The input for encoding ShareGroupStatePartitionMetadataKey. Omitted fields get their default value.
 */
export interface ShareGroupStatePartitionMetadataKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ShareGroupStatePartitionMetadataKey.groupId}.
   */
  groupId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readShareGroupStatePartitionMetadataKey(r: Reader): ShareGroupStatePartitionMetadataKey {
  const m: ShareGroupStatePartitionMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeShareGroupStatePartitionMetadataKey(
  w: Writer,
  m: ShareGroupStatePartitionMetadataKeyInit,
): void {
  const { groupId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ShareGroupStatePartitionMetadataKey for `formatJson` and `parseJson`. */
export const shareGroupStatePartitionMetadataKeyShape: Shape<
  ShareGroupStatePartitionMetadataKey
> = {
  name: "ShareGroupStatePartitionMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
