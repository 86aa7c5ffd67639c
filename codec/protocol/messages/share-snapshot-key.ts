// Generated from schemas/share/ShareSnapshotKey.json. Do not edit.

/**
 * The ShareSnapshotKey message, versions 0.
 *
 * The key of a ShareSnapshotValue in `__share_group_state`. It identifies a share-partition,
 * which is one share group's view of one partition (KIP-932). A tombstone with this key deletes
 * the share-partition's state.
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

/** The codec of ShareSnapshotKey, for registries and tracing. */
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
};

/**
 * The key of a ShareSnapshotValue in `__share_group_state`. It identifies a share-partition,
 * which is one share group's view of one partition (KIP-932). A tombstone with this key deletes
 * the share-partition's state.
 *
 * The key of a coordinator record of type 0. Versions: 0. Flexible versions: none.
 */
export interface ShareSnapshotKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ShareSnapshotKey.json GroupId
   */
  groupId: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0.
   *
   * @generated from ShareSnapshotKey.json TopicId
   */
  topicId: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0.
   *
   * @generated from ShareSnapshotKey.json Partition
   */
  partition: number;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ShareSnapshotValue in `__share_group_state`. It identifies a share-partition,
 * which is one share group's view of one partition (KIP-932). A tombstone with this key deletes
 * the share-partition's state.
 *
 * The input for encoding ShareSnapshotKey. Omitted fields get their default value.
 */
export interface ShareSnapshotKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ShareSnapshotKey.groupId}.
   */
  groupId: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0.
   * See {@linkcode ShareSnapshotKey.topicId}.
   */
  topicId: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0.
   * See {@linkcode ShareSnapshotKey.partition}.
   */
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
  let p = w.reserve(20);
  p = putUuid(w, p, "topicId", topicId);
  putInt32(w, p, "partition", partition);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ShareSnapshotKey for `formatJson` and `parseJson`. */
export const shareSnapshotKeyShape: Shape<ShareSnapshotKey> = {
  name: "ShareSnapshotKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "topicId", type: "uuid", versions: [0, 0] },
    { name: "partition", type: "int32", versions: [0, 0] },
  ],
};
