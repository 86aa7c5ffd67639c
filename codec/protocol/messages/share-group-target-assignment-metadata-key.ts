// Generated from schemas/group/ShareGroupTargetAssignmentMetadataKey.json. Do not edit.

/**
 * The ShareGroupTargetAssignmentMetadataKey message, versions 0.
 *
 * The key of a ShareGroupTargetAssignmentMetadataValue in `__consumer_offsets`, which holds the
 * epoch of a share group's target assignment (KIP-932). A tombstone with this key is written when
 * the group is deleted.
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
 * Decodes a ShareGroupTargetAssignmentMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupTargetAssignmentMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupTargetAssignmentMetadataKey {
  return runDecode(
    "ShareGroupTargetAssignmentMetadataKey",
    0,
    0,
    readShareGroupTargetAssignmentMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupTargetAssignmentMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupTargetAssignmentMetadataKey(
  message: ShareGroupTargetAssignmentMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupTargetAssignmentMetadataKey",
    0,
    0,
    writeShareGroupTargetAssignmentMetadataKey,
    message,
    version,
  );
}

/** The codec of ShareGroupTargetAssignmentMetadataKey, for registries and tracing. */
export const ShareGroupTargetAssignmentMetadataKeyCodec: MessageCodec<
  ShareGroupTargetAssignmentMetadataKey,
  ShareGroupTargetAssignmentMetadataKeyInit
> = {
  name: "ShareGroupTargetAssignmentMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 12,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeShareGroupTargetAssignmentMetadataKey,
  encode: encodeShareGroupTargetAssignmentMetadataKey,
};

/**
 * The key of a ShareGroupTargetAssignmentMetadataValue in `__consumer_offsets`, which holds the
 * epoch of a share group's target assignment (KIP-932). A tombstone with this key is written when
 * the group is deleted.
 *
 * The key of a coordinator record of type 12. Versions: 0. Flexible versions: none.
 */
export interface ShareGroupTargetAssignmentMetadataKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ShareGroupTargetAssignmentMetadataKey.json GroupId
   */
  groupId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ShareGroupTargetAssignmentMetadataValue in `__consumer_offsets`, which holds the
 * epoch of a share group's target assignment (KIP-932). A tombstone with this key is written when
 * the group is deleted.
 *
 * The input for encoding ShareGroupTargetAssignmentMetadataKey. Omitted fields get their default value.
 */
export interface ShareGroupTargetAssignmentMetadataKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ShareGroupTargetAssignmentMetadataKey.groupId}.
   */
  groupId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readShareGroupTargetAssignmentMetadataKey(
  r: Reader,
): ShareGroupTargetAssignmentMetadataKey {
  const m: ShareGroupTargetAssignmentMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
  };
  return m;
}

function writeShareGroupTargetAssignmentMetadataKey(
  w: Writer,
  m: ShareGroupTargetAssignmentMetadataKeyInit,
): void {
  const { groupId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ShareGroupTargetAssignmentMetadataKey for `formatJson` and `parseJson`. */
export const shareGroupTargetAssignmentMetadataKeyShape: Shape<
  ShareGroupTargetAssignmentMetadataKey
> = {
  name: "ShareGroupTargetAssignmentMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
