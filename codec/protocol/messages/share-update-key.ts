// Generated from schemas/share/ShareUpdateKey.json. Do not edit.

/**
 * The ShareUpdateKey message, versions 0.
 *
 * The key of a ShareUpdateValue in `__share_group_state`. It identifies a share-partition, which
 * is one share group's view of one partition (KIP-932). Many updates have the same key, and all
 * those since the last snapshot are needed.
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
 * Decodes a ShareUpdateKey.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record key after its int16 record type.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareUpdateKey(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareUpdateKey {
  return runDecode("ShareUpdateKey", 0, 0, readShareUpdateKey, body, version, options);
}

/**
 * Encodes a ShareUpdateKey into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record key after its int16 record type.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareUpdateKey(message: ShareUpdateKeyInit, version: number): Bytes {
  return runEncode("ShareUpdateKey", 0, 0, writeShareUpdateKey, message, version);
}

/** The codec of ShareUpdateKey, for registries and tracing. */
export const ShareUpdateKeyCodec: MessageCodec<ShareUpdateKey, ShareUpdateKeyInit> = {
  name: "ShareUpdateKey",
  type: "coordinator-key",
  module: "share",
  apiKey: 1,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: null,
  decode: decodeShareUpdateKey,
  encode: encodeShareUpdateKey,
};

/**
 * The key of a ShareUpdateValue in `__share_group_state`. It identifies a share-partition, which
 * is one share group's view of one partition (KIP-932). Many updates have the same key, and all
 * those since the last snapshot are needed.
 *
 * The key of a coordinator record of type 1. Versions: 0. Flexible versions: none.
 */
export interface ShareUpdateKey {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   *
   * @generated from ShareUpdateKey.json GroupId
   */
  groupId: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0.
   *
   * @generated from ShareUpdateKey.json TopicId
   */
  topicId: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0.
   *
   * @generated from ShareUpdateKey.json Partition
   */
  partition: number;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The key of a ShareUpdateValue in `__share_group_state`. It identifies a share-partition, which
 * is one share group's view of one partition (KIP-932). Many updates have the same key, and all
 * those since the last snapshot are needed.
 *
 * The input for encoding ShareUpdateKey. Omitted fields get their default value.
 */
export interface ShareUpdateKeyInit {
  /**
   * The name that the group's members share, which is their `group.id` config.
   *
   * Type string, versions 0.
   * See {@linkcode ShareUpdateKey.groupId}.
   */
  groupId: string;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0.
   * See {@linkcode ShareUpdateKey.topicId}.
   */
  topicId: string;
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0.
   * See {@linkcode ShareUpdateKey.partition}.
   */
  partition: number;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readShareUpdateKey(r: Reader): ShareUpdateKey {
  const m: ShareUpdateKey = {
    groupId: readString(r, "groupId", CLASSIC, decodeCachedText),
    topicId: readUuid(r, "topicId"),
    partition: readInt32(r, "partition"),
  };
  return m;
}

function writeShareUpdateKey(w: Writer, m: ShareUpdateKeyInit): void {
  const { groupId, topicId, partition, unknownTaggedFields } = m;
  writeString(w, "groupId", groupId, CLASSIC);
  let p = w.reserve(20);
  p = putUuid(w, p, "topicId", topicId);
  putInt32(w, p, "partition", partition);
  requireNoTags(w, unknownTaggedFields);
}

/** Describes ShareUpdateKey for `formatJson` and `parseJson`. */
export const shareUpdateKeyShape: Shape<ShareUpdateKey> = {
  name: "ShareUpdateKey",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "groupId", type: "string", versions: [0, 0] },
    { name: "topicId", type: "uuid", versions: [0, 0] },
    { name: "partition", type: "int32", versions: [0, 0] },
  ],
};
