// Generated from schemas/group/ShareGroupTargetAssignmentMemberValue.json. Do not edit.

/**
 * ShareGroupTargetAssignmentMemberValue (coordinator-value, key 13), versions 0.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
  COMPACT,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  readCount,
  type Reader,
  readInt32s,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32s,
  type Writer,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes the body of a ShareGroupTargetAssignmentMemberValue.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the version, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeShareGroupTargetAssignmentMemberValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupTargetAssignmentMemberValue {
  return runDecode(
    "ShareGroupTargetAssignmentMemberValue",
    0,
    0,
    readShareGroupTargetAssignmentMemberValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ShareGroupTargetAssignmentMemberValue into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeShareGroupTargetAssignmentMemberValue(
  message: ShareGroupTargetAssignmentMemberValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupTargetAssignmentMemberValue",
    0,
    0,
    writeShareGroupTargetAssignmentMemberValue,
    message,
    version,
  );
}

/** Both directions of ShareGroupTargetAssignmentMemberValue, for registries. */
export const ShareGroupTargetAssignmentMemberValueCodec: MessageCodec<
  ShareGroupTargetAssignmentMemberValue,
  ShareGroupTargetAssignmentMemberValueInit
> = {
  name: "ShareGroupTargetAssignmentMemberValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 13,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeShareGroupTargetAssignmentMemberValue,
  encode: encodeShareGroupTargetAssignmentMemberValue,
  write: writeShareGroupTargetAssignmentMemberValue,
};

/** Part of ShareGroupTargetAssignmentMemberValue, versions 0. */
export interface ShareGroupTargetAssignmentMemberValueTopicPartition {
  /**
   * uuid, versions 0+.
   *
   * @generated from ShareGroupTargetAssignmentMemberValue.json TopicPartition.TopicId
   */
  topicId: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from ShareGroupTargetAssignmentMemberValue.json TopicPartition.Partitions
   */
  partitions: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupTargetAssignmentMemberValueTopicPartition; fields with a default may be left out.
 */
export interface ShareGroupTargetAssignmentMemberValueTopicPartitionInit {
  /** See {@linkcode ShareGroupTargetAssignmentMemberValueTopicPartition.topicId}. */
  topicId: string;
  /** See {@linkcode ShareGroupTargetAssignmentMemberValueTopicPartition.partitions}. */
  partitions: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * ShareGroupTargetAssignmentMemberValue: the value of a coordinator's record, key 13, versions 0, flexible versions 0+.
 */
export interface ShareGroupTargetAssignmentMemberValue {
  /**
   * []TopicPartition, versions 0+.
   *
   * @generated from ShareGroupTargetAssignmentMemberValue.json TopicPartitions
   */
  topicPartitions: readonly ShareGroupTargetAssignmentMemberValueTopicPartition[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ShareGroupTargetAssignmentMemberValue; fields with a default may be left out.
 */
export interface ShareGroupTargetAssignmentMemberValueInit {
  /** See {@linkcode ShareGroupTargetAssignmentMemberValue.topicPartitions}. */
  topicPartitions: readonly ShareGroupTargetAssignmentMemberValueTopicPartitionInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupTargetAssignmentMemberValueTopicPartitionList(
  r: Reader,
  n: number,
): readonly ShareGroupTargetAssignmentMemberValueTopicPartition[] {
  const list = allocateList<ShareGroupTargetAssignmentMemberValueTopicPartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareGroupTargetAssignmentMemberValueTopicPartition = {
      topicId: readUuid(r, "topicId"),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareGroupTargetAssignmentMemberValue(
  r: Reader,
): ShareGroupTargetAssignmentMemberValue {
  const m: ShareGroupTargetAssignmentMemberValue = {
    topicPartitions: readShareGroupTargetAssignmentMemberValueTopicPartitionList(
      r,
      readCount(r, "topicPartitions", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareGroupTargetAssignmentMemberValueTopicPartitionList(
  w: Writer,
  list: readonly ShareGroupTargetAssignmentMemberValueTopicPartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareGroupTargetAssignmentMemberValue(
  w: Writer,
  m: ShareGroupTargetAssignmentMemberValueInit,
): void {
  const { topicPartitions, unknownTaggedFields } = m;
  writeShareGroupTargetAssignmentMemberValueTopicPartitionList(
    w,
    topicPartitions,
    writeCount(w, "topicPartitions", topicPartitions, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const shareGroupTargetAssignmentMemberValueTopicPartitionShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

/** The shape of ShareGroupTargetAssignmentMemberValue. */
export const shareGroupTargetAssignmentMemberValueShape: Shape = {
  name: "ShareGroupTargetAssignmentMemberValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "topicPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareGroupTargetAssignmentMemberValueTopicPartitionShape,
    },
  ],
};
