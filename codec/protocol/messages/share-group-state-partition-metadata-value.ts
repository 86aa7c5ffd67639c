// Generated from schemas/group/ShareGroupStatePartitionMetadataValue.json. Do not edit.

/**
 * ShareGroupStatePartitionMetadataValue (coordinator-value, key 15), versions 0.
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
 * Decodes the body of a ShareGroupStatePartitionMetadataValue.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the version, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeShareGroupStatePartitionMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupStatePartitionMetadataValue {
  return runDecode(
    "ShareGroupStatePartitionMetadataValue",
    0,
    0,
    readShareGroupStatePartitionMetadataValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ShareGroupStatePartitionMetadataValue into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeShareGroupStatePartitionMetadataValue(
  message: ShareGroupStatePartitionMetadataValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupStatePartitionMetadataValue",
    0,
    0,
    writeShareGroupStatePartitionMetadataValue,
    message,
    version,
  );
}

/** Both directions of ShareGroupStatePartitionMetadataValue, for registries. */
export const ShareGroupStatePartitionMetadataValueCodec: MessageCodec<
  ShareGroupStatePartitionMetadataValue,
  ShareGroupStatePartitionMetadataValueInit
> = {
  name: "ShareGroupStatePartitionMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 15,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeShareGroupStatePartitionMetadataValue,
  encode: encodeShareGroupStatePartitionMetadataValue,
  write: writeShareGroupStatePartitionMetadataValue,
};

/** Part of ShareGroupStatePartitionMetadataValue, versions 0. */
export interface ShareGroupStatePartitionMetadataValueTopicPartitionsInfo {
  /**
   * uuid, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json TopicPartitionsInfo.TopicId
   */
  topicId: string;
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json TopicPartitionsInfo.TopicName
   */
  topicName: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json TopicPartitionsInfo.Partitions
   */
  partitions: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupStatePartitionMetadataValueTopicPartitionsInfo; fields with a default may be left out.
 */
export interface ShareGroupStatePartitionMetadataValueTopicPartitionsInfoInit {
  /** See {@linkcode ShareGroupStatePartitionMetadataValueTopicPartitionsInfo.topicId}. */
  topicId: string;
  /** See {@linkcode ShareGroupStatePartitionMetadataValueTopicPartitionsInfo.topicName}. */
  topicName: string;
  /** See {@linkcode ShareGroupStatePartitionMetadataValueTopicPartitionsInfo.partitions}. */
  partitions: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ShareGroupStatePartitionMetadataValue, versions 0. */
export interface ShareGroupStatePartitionMetadataValueTopicInfo {
  /**
   * uuid, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json TopicInfo.TopicId
   */
  topicId: string;
  /**
   * string, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json TopicInfo.TopicName
   */
  topicName: string;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupStatePartitionMetadataValueTopicInfo; fields with a default may be left out.
 */
export interface ShareGroupStatePartitionMetadataValueTopicInfoInit {
  /** See {@linkcode ShareGroupStatePartitionMetadataValueTopicInfo.topicId}. */
  topicId: string;
  /** See {@linkcode ShareGroupStatePartitionMetadataValueTopicInfo.topicName}. */
  topicName: string;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * ShareGroupStatePartitionMetadataValue: the value of a coordinator's record, key 15, versions 0, flexible versions 0+.
 */
export interface ShareGroupStatePartitionMetadataValue {
  /**
   * []TopicPartitionsInfo, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json InitializingTopics
   */
  initializingTopics: readonly ShareGroupStatePartitionMetadataValueTopicPartitionsInfo[];
  /**
   * []TopicPartitionsInfo, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json InitializedTopics
   */
  initializedTopics: readonly ShareGroupStatePartitionMetadataValueTopicPartitionsInfo[];
  /**
   * []TopicInfo, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json DeletingTopics
   */
  deletingTopics: readonly ShareGroupStatePartitionMetadataValueTopicInfo[];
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
 * What encoders take for ShareGroupStatePartitionMetadataValue; fields with a default may be left out.
 */
export interface ShareGroupStatePartitionMetadataValueInit {
  /** See {@linkcode ShareGroupStatePartitionMetadataValue.initializingTopics}. */
  initializingTopics: readonly ShareGroupStatePartitionMetadataValueTopicPartitionsInfoInit[];
  /** See {@linkcode ShareGroupStatePartitionMetadataValue.initializedTopics}. */
  initializedTopics: readonly ShareGroupStatePartitionMetadataValueTopicPartitionsInfoInit[];
  /** See {@linkcode ShareGroupStatePartitionMetadataValue.deletingTopics}. */
  deletingTopics: readonly ShareGroupStatePartitionMetadataValueTopicInfoInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupStatePartitionMetadataValueTopicPartitionsInfoList(
  r: Reader,
  n: number,
): readonly ShareGroupStatePartitionMetadataValueTopicPartitionsInfo[] {
  const list = allocateList<ShareGroupStatePartitionMetadataValueTopicPartitionsInfo>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareGroupStatePartitionMetadataValueTopicPartitionsInfo = {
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

function readShareGroupStatePartitionMetadataValueTopicInfoList(
  r: Reader,
  n: number,
): readonly ShareGroupStatePartitionMetadataValueTopicInfo[] {
  const list = allocateList<ShareGroupStatePartitionMetadataValueTopicInfo>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareGroupStatePartitionMetadataValueTopicInfo = {
      topicId: readUuid(r, "topicId"),
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareGroupStatePartitionMetadataValue(
  r: Reader,
): ShareGroupStatePartitionMetadataValue {
  const m: ShareGroupStatePartitionMetadataValue = {
    initializingTopics: readShareGroupStatePartitionMetadataValueTopicPartitionsInfoList(
      r,
      readCount(r, "initializingTopics", COMPACT, 19),
    ),
    initializedTopics: readShareGroupStatePartitionMetadataValueTopicPartitionsInfoList(
      r,
      readCount(r, "initializedTopics", COMPACT, 19),
    ),
    deletingTopics: readShareGroupStatePartitionMetadataValueTopicInfoList(
      r,
      readCount(r, "deletingTopics", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareGroupStatePartitionMetadataValueTopicPartitionsInfoList(
  w: Writer,
  list: readonly ShareGroupStatePartitionMetadataValueTopicPartitionsInfoInit[] | null,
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

function writeShareGroupStatePartitionMetadataValueTopicInfoList(
  w: Writer,
  list: readonly ShareGroupStatePartitionMetadataValueTopicInfoInit[] | null,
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

function writeShareGroupStatePartitionMetadataValue(
  w: Writer,
  m: ShareGroupStatePartitionMetadataValueInit,
): void {
  const { initializingTopics, initializedTopics, deletingTopics, unknownTaggedFields } = m;
  writeShareGroupStatePartitionMetadataValueTopicPartitionsInfoList(
    w,
    initializingTopics,
    writeCount(w, "initializingTopics", initializingTopics, COMPACT),
  );
  writeShareGroupStatePartitionMetadataValueTopicPartitionsInfoList(
    w,
    initializedTopics,
    writeCount(w, "initializedTopics", initializedTopics, COMPACT),
  );
  writeShareGroupStatePartitionMetadataValueTopicInfoList(
    w,
    deletingTopics,
    writeCount(w, "deletingTopics", deletingTopics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const shareGroupStatePartitionMetadataValueTopicPartitionsInfoShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "topicName", type: "string", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

const shareGroupStatePartitionMetadataValueTopicInfoShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "topicName", type: "string", versions: [0, 32767] },
  ],
};

/** The shape of ShareGroupStatePartitionMetadataValue. */
export const shareGroupStatePartitionMetadataValueShape: Shape = {
  name: "ShareGroupStatePartitionMetadataValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "initializingTopics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareGroupStatePartitionMetadataValueTopicPartitionsInfoShape,
    },
    {
      name: "initializedTopics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareGroupStatePartitionMetadataValueTopicPartitionsInfoShape,
    },
    {
      name: "deletingTopics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareGroupStatePartitionMetadataValueTopicInfoShape,
    },
  ],
};
