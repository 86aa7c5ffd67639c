// Generated from schemas/group/ShareGroupPartitionMetadataKey.json. Do not edit.

/**
 * The ShareGroupPartitionMetadataKey message, versions 0.
 *
 * The key of a ShareGroupPartitionMetadataValue in `__consumer_offsets`. Kafka 3.9 defined it for
 * the unfinished share groups of KIP-932. It does not exist in Kafka 4, which has
 * ShareGroupStatePartitionMetadataKey for this purpose.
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
 * Decodes a ShareGroupPartitionMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupPartitionMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupPartitionMetadataKey {
  return runDecode(
    "ShareGroupPartitionMetadataKey",
    0,
    0,
    readShareGroupPartitionMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupPartitionMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupPartitionMetadataKey(
  message: ShareGroupPartitionMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupPartitionMetadataKey",
    0,
    0,
    writeShareGroupPartitionMetadataKey,
    message,
    version,
  );
}

/** The codec of ShareGroupPartitionMetadataKey, for registries and tracing. */
export const ShareGroupPartitionMetadataKeyCodec: MessageCodec<
  ShareGroupPartitionMetadataKey,
  ShareGroupPartitionMetadataKeyInit
> = {
  name: "ShareGroupPartitionMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 9,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeShareGroupPartitionMetadataKey,
  encode: encodeShareGroupPartitionMetadataKey,
};

/**
 * The key of a ShareGroupPartitionMetadataValue in `__consumer_offsets`. Kafka 3.9 defined it for
 * the unfinished share groups of KIP-932. It does not exist in Kafka 4, which has
 * ShareGroupStatePartitionMetadataKey for this purpose.
 *
 * The key of a coordinator record of type 9. Versions: 0. Flexible versions: none.
 */
export interface ShareGroupPartitionMetadataKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ShareGroupPartitionMetadataKey.json GroupId
   */
  groupId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ShareGroupPartitionMetadataValue in `__consumer_offsets`. Kafka 3.9 defined it for
 * the unfinished share groups of KIP-932. It does not exist in Kafka 4, which has
 * ShareGroupStatePartitionMetadataKey for this purpose.
 *
 * The input for encoding ShareGroupPartitionMetadataKey. Omitted fields get their default value.
 */
export interface ShareGroupPartitionMetadataKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ShareGroupPartitionMetadataKey.groupId}.
   */
  groupId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readShareGroupPartitionMetadataKey(r: Reader): ShareGroupPartitionMetadataKey {
  const m: ShareGroupPartitionMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeShareGroupPartitionMetadataKey(
  w: Writer,
  m: ShareGroupPartitionMetadataKeyInit,
): void {
  const { groupId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ShareGroupPartitionMetadataKey for `formatJson` and `parseJson`. */
export const shareGroupPartitionMetadataKeyShape: Shape<ShareGroupPartitionMetadataKey> = {
  name: "ShareGroupPartitionMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
