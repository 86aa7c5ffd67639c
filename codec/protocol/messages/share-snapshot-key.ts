// Generated from schemas/share/ShareSnapshotKey.json. Do not edit.

/**
 * The ShareSnapshotKey message, versions 0.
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
 * Decodes a ShareSnapshotKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareSnapshotKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareSnapshotKey {
  return runDecode("ShareSnapshotKey", 0, 0, readShareSnapshotKey, body, version, options);
}

/**
 * Encodes a ShareSnapshotKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareSnapshotKey(message: ShareSnapshotKeyInit, version: number): Bytes {
  return runEncode("ShareSnapshotKey", 0, 0, writeShareSnapshotKey, message, version);
}

/** The codec of ShareSnapshotKey, for registries, `encodeInto` and tracing. */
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

/** The key of a coordinator record of type 0. Versions: 0. Flexible versions: none. */
export interface ShareSnapshotKey {
  /**
   * Type string, versions 0.
   *
   * @generated from ShareSnapshotKey.json GroupId
   */
  groupId: string;
  /**
   * Type uuid, versions 0.
   *
   * @generated from ShareSnapshotKey.json TopicId
   */
  topicId: string;
  /**
   * Type int32, versions 0.
   *
   * @generated from ShareSnapshotKey.json Partition
   */
  partition: number;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/** The input for encoding ShareSnapshotKey. Omitted fields get their default value. */
export interface ShareSnapshotKeyInit {
  /** See {@linkcode ShareSnapshotKey.groupId}. */
  groupId: string;
  /** See {@linkcode ShareSnapshotKey.topicId}. */
  topicId: string;
  /** See {@linkcode ShareSnapshotKey.partition}. */
  partition: number;
  /** Must be empty, because no version supports tagged fields. */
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

/** Describes ShareSnapshotKey for `formatJson` and `parseJson`. */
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
