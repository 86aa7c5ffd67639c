// Generated from schemas/group/ShareGroupPartitionMetadataValue.json. Do not edit.

/**
 * The ShareGroupPartitionMetadataValue message, versions 0.
 *
 * Lists the partitions for which a share group has state in the share coordinator. Kafka 3.9
 * defined it as a record in `__consumer_offsets` for the unfinished share groups of KIP-932. It
 * does not exist in Kafka 4, which uses ShareGroupStatePartitionMetadataValue.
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
 * Decodes a ShareGroupPartitionMetadataValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a ShareGroupPartitionMetadataValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of ShareGroupPartitionMetadataValue, for registries and tracing. */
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
};

/** A struct in ShareGroupPartitionMetadataValue, versions 0. */
export interface ShareGroupPartitionMetadataValueTopicPartitionsInfo {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json TopicPartitionsInfo.TopicId
   */
  topicId: string;
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json TopicPartitionsInfo.TopicName
   */
  topicName: string;
  /**
   * The indexes of this topic's partitions for which the group has state.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json TopicPartitionsInfo.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupPartitionMetadataValueTopicPartitionsInfo. Omitted fields get their default value.
 */
export interface ShareGroupPartitionMetadataValueTopicPartitionsInfoInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareGroupPartitionMetadataValueTopicPartitionsInfo.topicId}.
   */
  topicId: string;
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupPartitionMetadataValueTopicPartitionsInfo.topicName}.
   */
  topicName: string;
  /**
   * The indexes of this topic's partitions for which the group has state.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ShareGroupPartitionMetadataValueTopicPartitionsInfo.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareGroupPartitionMetadataValue, versions 0. */
export interface ShareGroupPartitionMetadataValueTopicInfo {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json TopicInfo.TopicId
   */
  topicId: string;
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json TopicInfo.TopicName
   */
  topicName: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupPartitionMetadataValueTopicInfo. Omitted fields get their default value.
 */
export interface ShareGroupPartitionMetadataValueTopicInfoInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareGroupPartitionMetadataValueTopicInfo.topicId}.
   */
  topicId: string;
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupPartitionMetadataValueTopicInfo.topicName}.
   */
  topicName: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Lists the partitions for which a share group has state in the share coordinator. Kafka 3.9
 * defined it as a record in `__consumer_offsets` for the unfinished share groups of KIP-932. It
 * does not exist in Kafka 4, which uses ShareGroupStatePartitionMetadataValue.
 *
 * The value of a coordinator record of type 9. Versions: 0. Flexible versions: 0+.
 */
export interface ShareGroupPartitionMetadataValue {
  /**
   * The partitions whose state the share coordinator has created for this group, with one entry for
   * each topic.
   *
   * Type []TopicPartitionsInfo, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json InitializedTopics
   */
  initializedTopics: readonly ShareGroupPartitionMetadataValueTopicPartitionsInfo[];
  /**
   * The topics whose state for this group the share coordinator has yet to delete.
   *
   * Type []TopicInfo, versions 0+.
   *
   * @generated from ShareGroupPartitionMetadataValue.json DeletingTopics
   */
  deletingTopics: readonly ShareGroupPartitionMetadataValueTopicInfo[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Lists the partitions for which a share group has state in the share coordinator. Kafka 3.9
 * defined it as a record in `__consumer_offsets` for the unfinished share groups of KIP-932. It
 * does not exist in Kafka 4, which uses ShareGroupStatePartitionMetadataValue.
 *
 * The input for encoding ShareGroupPartitionMetadataValue. Omitted fields get their default value.
 */
export interface ShareGroupPartitionMetadataValueInit {
  /**
   * The partitions whose state the share coordinator has created for this group, with one entry for
   * each topic.
   *
   * Type []TopicPartitionsInfo, versions 0+.
   * See {@linkcode ShareGroupPartitionMetadataValue.initializedTopics}.
   */
  initializedTopics: readonly ShareGroupPartitionMetadataValueTopicPartitionsInfoInit[];
  /**
   * The topics whose state for this group the share coordinator has yet to delete.
   *
   * Type []TopicInfo, versions 0+.
   * See {@linkcode ShareGroupPartitionMetadataValue.deletingTopics}.
   */
  deletingTopics: readonly ShareGroupPartitionMetadataValueTopicInfoInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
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
    w.enterElement(i, m);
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

/** Describes ShareGroupPartitionMetadataValue for `formatJson` and `parseJson`. */
export const shareGroupPartitionMetadataValueShape: Shape<ShareGroupPartitionMetadataValue> = {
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
