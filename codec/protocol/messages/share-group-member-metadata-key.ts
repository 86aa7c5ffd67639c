// Generated from schemas/group/ShareGroupMemberMetadataKey.json. Do not edit.

/**
 * The ShareGroupMemberMetadataKey message, versions 0.
 *
 * The key of a ShareGroupMemberMetadataValue in `__consumer_offsets`, which holds the
 * subscription and client details of one member of a share group (KIP-932). A tombstone with this
 * key removes the member from the group.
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
 * Decodes a ShareGroupMemberMetadataKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupMemberMetadataKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupMemberMetadataKey {
  return runDecode(
    "ShareGroupMemberMetadataKey",
    0,
    0,
    readShareGroupMemberMetadataKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupMemberMetadataKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupMemberMetadataKey(
  message: ShareGroupMemberMetadataKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupMemberMetadataKey",
    0,
    0,
    writeShareGroupMemberMetadataKey,
    message,
    version,
  );
}

/** The codec of ShareGroupMemberMetadataKey, for registries and tracing. */
export const ShareGroupMemberMetadataKeyCodec: MessageCodec<
  ShareGroupMemberMetadataKey,
  ShareGroupMemberMetadataKeyInit
> = {
  name: "ShareGroupMemberMetadataKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 10,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeShareGroupMemberMetadataKey,
  encode: encodeShareGroupMemberMetadataKey,
};

/**
 * The key of a ShareGroupMemberMetadataValue in `__consumer_offsets`, which holds the
 * subscription and client details of one member of a share group (KIP-932). A tombstone with this
 * key removes the member from the group.
 *
 * The key of a coordinator record of type 10. Versions: 0. Flexible versions: none.
 */
export interface ShareGroupMemberMetadataKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ShareGroupMemberMetadataKey.json GroupId
   */
  groupId: string;
  /**
   * Identifies the member within the group. The share consumer generates it, and keeps it for its
   * lifetime.
   *
   * Type string, versions 0.
   *
   * @generated from ShareGroupMemberMetadataKey.json MemberId
   */
  memberId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ShareGroupMemberMetadataValue in `__consumer_offsets`, which holds the
 * subscription and client details of one member of a share group (KIP-932). A tombstone with this
 * key removes the member from the group.
 *
 * The input for encoding ShareGroupMemberMetadataKey. Omitted fields get their default value.
 */
export interface ShareGroupMemberMetadataKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ShareGroupMemberMetadataKey.groupId}.
   */
  groupId: string;
  /**
   * Identifies the member within the group. The share consumer generates it, and keeps it for its
   * lifetime.
   *
   * Type string, versions 0.
   * See {@linkcode ShareGroupMemberMetadataKey.memberId}.
   */
  memberId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readShareGroupMemberMetadataKey(r: Reader): ShareGroupMemberMetadataKey {
  const m: ShareGroupMemberMetadataKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    memberId: readString(r, "memberId", CLASSIC),
  };
  return m;
}

function writeShareGroupMemberMetadataKey(w: Writer, m: ShareGroupMemberMetadataKeyInit): void {
  const { groupId, memberId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "memberId", memberId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ShareGroupMemberMetadataKey for `formatJson` and `parseJson`. */
export const shareGroupMemberMetadataKeyShape: Shape<ShareGroupMemberMetadataKey> = {
  name: "ShareGroupMemberMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
