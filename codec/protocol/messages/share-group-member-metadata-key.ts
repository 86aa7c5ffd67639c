// Generated from schemas/group/ShareGroupMemberMetadataKey.json. Do not edit.

/**
 * ShareGroupMemberMetadataKey (coordinator-key, key 10), versions 0.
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
 * Decodes the body of a ShareGroupMemberMetadataKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a ShareGroupMemberMetadataKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of ShareGroupMemberMetadataKey, for registries. */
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
  write: writeShareGroupMemberMetadataKey,
};

/**
 * ShareGroupMemberMetadataKey: the key of a coordinator's record, key 10, versions 0, no flexible version.
 */
export interface ShareGroupMemberMetadataKey {
  /**
   * string, versions 0.
   *
   * @generated from ShareGroupMemberMetadataKey.json GroupId
   */
  groupId: string;
  /**
   * string, versions 0.
   *
   * @generated from ShareGroupMemberMetadataKey.json MemberId
   */
  memberId: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ShareGroupMemberMetadataKey; fields with a default may be left out.
 */
export interface ShareGroupMemberMetadataKeyInit {
  /** See {@linkcode ShareGroupMemberMetadataKey.groupId}. */
  groupId: string;
  /** See {@linkcode ShareGroupMemberMetadataKey.memberId}. */
  memberId: string;
  /** No version has tagged fields. */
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

/** The shape of ShareGroupMemberMetadataKey. */
export const shareGroupMemberMetadataKeyShape: Shape = {
  name: "ShareGroupMemberMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "memberId", type: "string", versions: [0, 0] },
  ],
};
