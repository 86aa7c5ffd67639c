// Generated from schemas/group/ShareGroupCurrentMemberAssignmentKey.json. Do not edit.

/**
 * The ShareGroupCurrentMemberAssignmentKey message, versions 0.
 *
 * The key of a ShareGroupCurrentMemberAssignmentValue in `__consumer_offsets`, which holds the
 * epoch and current partitions of one member of a share group (KIP-932). A tombstone with this
 * key is written when the member is removed.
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
 * Decodes a ShareGroupCurrentMemberAssignmentKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupCurrentMemberAssignmentKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupCurrentMemberAssignmentKey {
  return runDecode(
    "ShareGroupCurrentMemberAssignmentKey",
    0,
    0,
    readShareGroupCurrentMemberAssignmentKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupCurrentMemberAssignmentKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupCurrentMemberAssignmentKey(
  message: ShareGroupCurrentMemberAssignmentKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupCurrentMemberAssignmentKey",
    0,
    0,
    writeShareGroupCurrentMemberAssignmentKey,
    message,
    version,
  );
}

/** The codec of ShareGroupCurrentMemberAssignmentKey, for registries and tracing. */
export const ShareGroupCurrentMemberAssignmentKeyCodec: MessageCodec<
  ShareGroupCurrentMemberAssignmentKey,
  ShareGroupCurrentMemberAssignmentKeyInit
> = {
  name: "ShareGroupCurrentMemberAssignmentKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 14,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeShareGroupCurrentMemberAssignmentKey,
  encode: encodeShareGroupCurrentMemberAssignmentKey,
};

/**
 * The key of a ShareGroupCurrentMemberAssignmentValue in `__consumer_offsets`, which holds the
 * epoch and current partitions of one member of a share group (KIP-932). A tombstone with this
 * key is written when the member is removed.
 *
 * The key of a coordinator record of type 14. Versions: 0. Flexible versions: none.
 */
export interface ShareGroupCurrentMemberAssignmentKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ShareGroupCurrentMemberAssignmentKey.json GroupId
   */
  groupId: string;
  /**
   * Identifies the member within the group. The share consumer generates it, and keeps it for its
   * lifetime.
   *
   * Type string, versions 0.
   *
   * @generated from ShareGroupCurrentMemberAssignmentKey.json MemberId
   */
  memberId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ShareGroupCurrentMemberAssignmentValue in `__consumer_offsets`, which holds the
 * epoch and current partitions of one member of a share group (KIP-932). A tombstone with this
 * key is written when the member is removed.
 *
 * The input for encoding ShareGroupCurrentMemberAssignmentKey. Omitted fields get their default value.
 */
export interface ShareGroupCurrentMemberAssignmentKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ShareGroupCurrentMemberAssignmentKey.groupId}.
   */
  groupId: string;
  /**
   * Identifies the member within the group. The share consumer generates it, and keeps it for its
   * lifetime.
   *
   * Type string, versions 0.
   * See {@linkcode ShareGroupCurrentMemberAssignmentKey.memberId}.
   */
  memberId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readShareGroupCurrentMemberAssignmentKey(r: Reader): ShareGroupCurrentMemberAssignmentKey {
  const m: ShareGroupCurrentMemberAssignmentKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    memberId: readString(r, "memberId", CLASSIC),
  };
  return m;
}

function writeShareGroupCurrentMemberAssignmentKey(
  w: Writer,
  m: ShareGroupCurrentMemberAssignmentKeyInit,
): void {
  const { groupId, memberId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "memberId", memberId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ShareGroupCurrentMemberAssignmentKey for `formatJson` and `parseJson`. */
export const shareGroupCurrentMemberAssignmentKeyShape: Shape<
  ShareGroupCurrentMemberAssignmentKey
> = {
  name: "ShareGroupCurrentMemberAssignmentKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
