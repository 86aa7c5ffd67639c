// Generated from schemas/share/ShareSnapshotKey.json. Do not edit.

/**
 * ShareSnapshotKey (coordinator-key, key 0), versions 0.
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
  putInt32,
  putUuid,
  type Reader,
  readInt32,
  readString,
  readUuid,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type Writer,
  writeString,
} from "../wire/mod.ts";

/**
 * Decodes the body of a ShareSnapshotKey.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the record type, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeShareSnapshotKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareSnapshotKey {
  return runDecode("ShareSnapshotKey", 0, 0, readShareSnapshotKey, body, version, options);
}

/**
 * Encodes the body of a ShareSnapshotKey into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeShareSnapshotKey(message: ShareSnapshotKeyInit, version: number): Bytes {
  return runEncode("ShareSnapshotKey", 0, 0, writeShareSnapshotKey, message, version);
}

/** Both directions of ShareSnapshotKey, for registries. */
export const ShareSnapshotKeyCodec: MessageCodec<ShareSnapshotKey, ShareSnapshotKeyInit> = {
  name: "ShareSnapshotKey",
  type: "coordinator-key",
  module: "share",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeShareSnapshotKey,
  encode: encodeShareSnapshotKey,
  write: writeShareSnapshotKey,
};

/**
 * ShareSnapshotKey: the key of a coordinator's record, key 0, versions 0, no flexible version.
 */
export interface ShareSnapshotKey {
  /**
   * string, versions 0.
   *
   * @generated from ShareSnapshotKey.json GroupId
   */
  groupId: string;
  /**
   * uuid, versions 0.
   *
   * @generated from ShareSnapshotKey.json TopicId
   */
  topicId: string;
  /**
   * int32, versions 0.
   *
   * @generated from ShareSnapshotKey.json Partition
   */
  partition: number;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for ShareSnapshotKey; fields with a default may be left out. */
export interface ShareSnapshotKeyInit {
  /** See {@linkcode ShareSnapshotKey.groupId}. */
  groupId: string;
  /** See {@linkcode ShareSnapshotKey.topicId}. */
  topicId: string;
  /** See {@linkcode ShareSnapshotKey.partition}. */
  partition: number;
  /** No version has tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readShareSnapshotKey(r: Reader): ShareSnapshotKey {
  const m: ShareSnapshotKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    topicId: readUuid(r, "topicId"),
    partition: readInt32(r, "partition"),
  };
  return m;
}

function writeShareSnapshotKey(w: Writer, m: ShareSnapshotKeyInit): void {
  const { groupId, topicId, partition, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  const atTopicId = w.reserve(20);
  putUuid(w, atTopicId, "topicId", topicId);
  putInt32(w, atTopicId + 16, "partition", partition);
  requireNoTags(w, unknownTaggedFields);
}

/** The shape of ShareSnapshotKey. */
export const shareSnapshotKeyShape: Shape = {
  name: "ShareSnapshotKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "topicId", type: "uuid", versions: [0, 0] },
    { name: "partition", type: "int32", versions: [0, 0] },
  ],
};
