// Generated from schemas/group/ShareGroupTargetAssignmentMemberKey.json. Do not edit.

/**
 * The ShareGroupTargetAssignmentMemberKey message, versions 0.
 *
 * The key of a ShareGroupTargetAssignmentMemberValue in `__consumer_offsets`, which holds the
 * partitions that the assignor chose for one member of a share group (KIP-932). A tombstone with
 * this key removes the member's target assignment.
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
 * Decodes a ShareGroupTargetAssignmentMemberKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupTargetAssignmentMemberKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupTargetAssignmentMemberKey {
  return runDecode(
    "ShareGroupTargetAssignmentMemberKey",
    0,
    0,
    readShareGroupTargetAssignmentMemberKey,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupTargetAssignmentMemberKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupTargetAssignmentMemberKey(
  message: ShareGroupTargetAssignmentMemberKeyInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupTargetAssignmentMemberKey",
    0,
    0,
    writeShareGroupTargetAssignmentMemberKey,
    message,
    version,
  );
}

/** The codec of ShareGroupTargetAssignmentMemberKey, for registries and tracing. */
export const ShareGroupTargetAssignmentMemberKeyCodec: MessageCodec<
  ShareGroupTargetAssignmentMemberKey,
  ShareGroupTargetAssignmentMemberKeyInit
> = {
  name: "ShareGroupTargetAssignmentMemberKey",
  type: "coordinator-key",
  module: "group",
  apiKey: 13,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeShareGroupTargetAssignmentMemberKey,
  encode: encodeShareGroupTargetAssignmentMemberKey,
};

/**
 * The key of a ShareGroupTargetAssignmentMemberValue in `__consumer_offsets`, which holds the
 * partitions that the assignor chose for one member of a share group (KIP-932). A tombstone with
 * this key removes the member's target assignment.
 *
 * The key of a coordinator record of type 13. Versions: 0. Flexible versions: none.
 */
export interface ShareGroupTargetAssignmentMemberKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ShareGroupTargetAssignmentMemberKey.json GroupId
   */
  groupId: string;
  /**
   * Identifies the member within the group. The share consumer generates it, and keeps it for its
   * lifetime.
   *
   * Type string, versions 0.
   *
   * @generated from ShareGroupTargetAssignmentMemberKey.json MemberId
   */
  memberId: string;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ShareGroupTargetAssignmentMemberValue in `__consumer_offsets`, which holds the
 * partitions that the assignor chose for one member of a share group (KIP-932). A tombstone with
 * this key removes the member's target assignment.
 *
 * The input for encoding ShareGroupTargetAssignmentMemberKey. Omitted fields get their default value.
 */
export interface ShareGroupTargetAssignmentMemberKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ShareGroupTargetAssignmentMemberKey.groupId}.
   */
  groupId: string;
  /**
   * Identifies the member within the group. The share consumer generates it, and keeps it for its
   * lifetime.
   *
   * Type string, versions 0.
   * See {@linkcode ShareGroupTargetAssignmentMemberKey.memberId}.
   */
  memberId: string;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readShareGroupTargetAssignmentMemberKey(r: Reader): ShareGroupTargetAssignmentMemberKey {
  const m: ShareGroupTargetAssignmentMemberKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    memberId: readString(r, "memberId", CLASSIC),
  };
  return m;
}

function writeShareGroupTargetAssignmentMemberKey(
  w: Writer,
  m: ShareGroupTargetAssignmentMemberKeyInit,
): void {
  const { groupId, memberId, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  writeString(w, "memberId", memberId, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ShareGroupTargetAssignmentMemberKey for `formatJson` and `parseJson`. */
export const shareGroupTargetAssignmentMemberKeyShape: Shape<
  ShareGroupTargetAssignmentMemberKey
> = {
  name: "ShareGroupTargetAssignmentMemberKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
