// Generated from schemas/group/ShareGroupPartitionMetadataKey.json. Do not edit.

/**
 * ShareGroupPartitionMetadataKey (coordinator-key, key 9), versions 0.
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
 * Decodes the body of a ShareGroupPartitionMetadataKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a ShareGroupPartitionMetadataKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of ShareGroupPartitionMetadataKey, for registries. */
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
  write: writeShareGroupPartitionMetadataKey,
};

/**
 * ShareGroupPartitionMetadataKey: the key of a coordinator's record, key 9, versions 0, no flexible version.
 */
export interface ShareGroupPartitionMetadataKey {
  /**
   * string, versions 0.
   *
   * @generated from ShareGroupPartitionMetadataKey.json GroupId
   */
  groupId: string;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ShareGroupPartitionMetadataKey; fields with a default may be left out.
 */
export interface ShareGroupPartitionMetadataKeyInit {
  /** See {@linkcode ShareGroupPartitionMetadataKey.groupId}. */
  groupId: string;
  /** No version has tagged fields. */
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

/** The shape of ShareGroupPartitionMetadataKey. */
export const shareGroupPartitionMetadataKeyShape: Shape = {
  name: "ShareGroupPartitionMetadataKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
  ],
};
