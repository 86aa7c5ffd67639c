// Generated from schemas/group/ShareGroupPartitionMetadataValue.json. Do not edit.

/**
 * ShareGroupPartitionMetadataValue (coordinator-value, key 9), versions 0.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  readCount,
  type Reader,
  readInt32s,
  readString,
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
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes the body of a ShareGroupPartitionMetadataValue.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the version, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeShareGroupPartitionMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupPartitionMetadataValue {
  return runDecode(
    "ShareGroupPartitionMetadataValue",
    0,
    0,
    readShareGroupPartitionMetadataValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ShareGroupPartitionMetadataValue into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeShareGroupPartitionMetadataValue(
  message: ShareGroupPartitionMetadataValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupPartitionMetadataValue",
    0,
    0,
    writeShareGroupPartitionMetadataValue,
    message,
    version,
  );
}

/** Both directions of ShareGroupPartitionMetadataValue, for registries. */
export const ShareGroupPartitionMetadataValueCodec: MessageCodec<
  ShareGroupPartitionMetadataValue,
  ShareGroupPartitionMetadataValueInit
> = {
  name: "ShareGroupPartitionMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 9,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeShareGroupPartitionMetadataValue,
  encode: encodeShareGroupPartitionMetadataValue,
  write: writeShareGroupPartitionMetadataValue,
};

/** Part of ShareGroupPartitionMetadataValue, versions 0. */
export interface ShareGroupPartitionMetadataValueTopicPartitionsInfo {
  /**
   * uuid, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json TopicPartitionsInfo.TopicId
   */
  topicId: string;
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json TopicPartitionsInfo.TopicName
   */
  topicName: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json TopicPartitionsInfo.Partitions
   */
  partitions: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupPartitionMetadataValueTopicPartitionsInfo; fields with a default may be left out.
 */
export interface ShareGroupPartitionMetadataValueTopicPartitionsInfoInit {
  /** See {@linkcode ShareGroupPartitionMetadataValueTopicPartitionsInfo.topicId}. */
  topicId: string;
  /** See {@linkcode ShareGroupPartitionMetadataValueTopicPartitionsInfo.topicName}. */
  topicName: string;
  /** See {@linkcode ShareGroupPartitionMetadataValueTopicPartitionsInfo.partitions}. */
  partitions: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareGroupPartitionMetadataValue, versions 0. */
export interface ShareGroupPartitionMetadataValueTopicInfo {
  /**
   * uuid, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json TopicInfo.TopicId
   */
  topicId: string;
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json TopicInfo.TopicName
   */
  topicName: string;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupPartitionMetadataValueTopicInfo; fields with a default may be left out.
 */
export interface ShareGroupPartitionMetadataValueTopicInfoInit {
  /** See {@linkcode ShareGroupPartitionMetadataValueTopicInfo.topicId}. */
  topicId: string;
  /** See {@linkcode ShareGroupPartitionMetadataValueTopicInfo.topicName}. */
  topicName: string;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * ShareGroupPartitionMetadataValue: the value of a coordinator's record, key 9, versions 0, flexible versions 0+.
 */
export interface ShareGroupPartitionMetadataValue {
  /**
   * []TopicPartitionsInfo, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json InitializedTopics
   */
  initializedTopics: readonly ShareGroupPartitionMetadataValueTopicPartitionsInfo[];
  /**
   * []TopicInfo, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json DeletingTopics
   */
  deletingTopics: readonly ShareGroupPartitionMetadataValueTopicInfo[];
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
 * What encoders take for ShareGroupPartitionMetadataValue; fields with a default may be left out.
 */
export interface ShareGroupPartitionMetadataValueInit {
  /** See {@linkcode ShareGroupPartitionMetadataValue.initializedTopics}. */
  initializedTopics: readonly ShareGroupPartitionMetadataValueTopicPartitionsInfoInit[];
  /** See {@linkcode ShareGroupPartitionMetadataValue.deletingTopics}. */
  deletingTopics: readonly ShareGroupPartitionMetadataValueTopicInfoInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupPartitionMetadataValueTopicPartitionsInfoList(
  r: Reader,
  n: number,
): readonly ShareGroupPartitionMetadataValueTopicPartitionsInfo[] {
  const list = allocateList<ShareGroupPartitionMetadataValueTopicPartitionsInfo>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareGroupPartitionMetadataValueTopicPartitionsInfo = {
      topicId: readUuid(r, "topicId"),
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareGroupPartitionMetadataValueTopicInfoList(
  r: Reader,
  n: number,
): readonly ShareGroupPartitionMetadataValueTopicInfo[] {
  const list = allocateList<ShareGroupPartitionMetadataValueTopicInfo>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareGroupPartitionMetadataValueTopicInfo = {
      topicId: readUuid(r, "topicId"),
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareGroupPartitionMetadataValue(r: Reader): ShareGroupPartitionMetadataValue {
  const m: ShareGroupPartitionMetadataValue = {
    initializedTopics: readShareGroupPartitionMetadataValueTopicPartitionsInfoList(
      r,
      readCount(r, "initializedTopics", COMPACT, 19),
    ),
    deletingTopics: readShareGroupPartitionMetadataValueTopicInfoList(
      r,
      readCount(r, "deletingTopics", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareGroupPartitionMetadataValueTopicPartitionsInfoList(
  w: Writer,
  list: readonly ShareGroupPartitionMetadataValueTopicPartitionsInfoInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { topicId, topicName, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeString(w, "topicName", topicName, COMPACT);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareGroupPartitionMetadataValueTopicInfoList(
  w: Writer,
  list: readonly ShareGroupPartitionMetadataValueTopicInfoInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { topicId, topicName, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeString(w, "topicName", topicName, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareGroupPartitionMetadataValue(
  w: Writer,
  m: ShareGroupPartitionMetadataValueInit,
): void {
  const { initializedTopics, deletingTopics, unknownTaggedFields } = m;
  writeShareGroupPartitionMetadataValueTopicPartitionsInfoList(
    w,
    initializedTopics,
    writeCount(w, "initializedTopics", initializedTopics, COMPACT),
  );
  writeShareGroupPartitionMetadataValueTopicInfoList(
    w,
    deletingTopics,
    writeCount(w, "deletingTopics", deletingTopics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const shareGroupPartitionMetadataValueTopicPartitionsInfoShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "topicName", type: "string", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const shareGroupPartitionMetadataValueTopicInfoShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "topicName", type: "string", versions: [0, 32767] },
  ],
};

/** The shape of ShareGroupPartitionMetadataValue. */
export const shareGroupPartitionMetadataValueShape: Shape = {
  name: "ShareGroupPartitionMetadataValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "initializedTopics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareGroupPartitionMetadataValueTopicPartitionsInfoShape,
    },
    {
      name: "deletingTopics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareGroupPartitionMetadataValueTopicInfoShape,
    },
  ],
};
