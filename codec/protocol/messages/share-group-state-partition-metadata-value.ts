// Generated from schemas/group/ShareGroupStatePartitionMetadataValue.json. Do not edit.

/**
 * The ShareGroupStatePartitionMetadataValue message, versions 0.
 *
 * Tracks the partitions for which a share group has state in the share coordinator (KIP-932). The
 * group coordinator writes it to `__consumer_offsets` before and after it initializes or deletes
 * that state, so that unfinished work is known after a failover. A tombstone is written when the
 * group is deleted.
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
 * Decodes a ShareGroupStatePartitionMetadataValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a ShareGroupStatePartitionMetadataValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of ShareGroupStatePartitionMetadataValue, for registries and tracing. */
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
};

/** A struct in ShareGroupStatePartitionMetadataValue, versions 0. */
export interface ShareGroupStatePartitionMetadataValueTopicPartitionsInfo {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json TopicPartitionsInfo.TopicId
   */
  topicId: string;
  /**
   * The name of the topic, or `<UNKNOWN>` if the coordinator could not find `topicId` in the
   * cluster's metadata.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json TopicPartitionsInfo.TopicName
   */
  topicName: string;
  /**
   * The indexes of this topic's partitions that are at this stage. A topic can be in both lists,
   * for example after partitions were added to it.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json TopicPartitionsInfo.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupStatePartitionMetadataValueTopicPartitionsInfo. Omitted fields get their default value.
 */
export interface ShareGroupStatePartitionMetadataValueTopicPartitionsInfoInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareGroupStatePartitionMetadataValueTopicPartitionsInfo.topicId}.
   */
  topicId: string;
  /**
   * The name of the topic, or `<UNKNOWN>` if the coordinator could not find `topicId` in the
   * cluster's metadata.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupStatePartitionMetadataValueTopicPartitionsInfo.topicName}.
   */
  topicName: string;
  /**
   * The indexes of this topic's partitions that are at this stage. A topic can be in both lists,
   * for example after partitions were added to it.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ShareGroupStatePartitionMetadataValueTopicPartitionsInfo.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ShareGroupStatePartitionMetadataValue, versions 0. */
export interface ShareGroupStatePartitionMetadataValueTopicInfo {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json TopicInfo.TopicId
   */
  topicId: string;
  /**
   * The name of the topic whose share state is being deleted, or `<UNKNOWN>` if the topic was no
   * longer in the cluster's metadata when the record was written.
   *
   * Type string, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json TopicInfo.TopicName
   */
  topicName: string;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupStatePartitionMetadataValueTopicInfo. Omitted fields get their default value.
 */
export interface ShareGroupStatePartitionMetadataValueTopicInfoInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareGroupStatePartitionMetadataValueTopicInfo.topicId}.
   */
  topicId: string;
  /**
   * The name of the topic whose share state is being deleted, or `<UNKNOWN>` if the topic was no
   * longer in the cluster's metadata when the record was written.
   *
   * Type string, versions 0+.
   * See {@linkcode ShareGroupStatePartitionMetadataValueTopicInfo.topicName}.
   */
  topicName: string;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * Tracks the partitions for which a share group has state in the share coordinator (KIP-932). The
 * group coordinator writes it to `__consumer_offsets` before and after it initializes or deletes
 * that state, so that unfinished work is known after a failover. A tombstone is written when the
 * group is deleted.
 *
 * The value of a coordinator record of type 15. Versions: 0. Flexible versions: 0+.
 */
export interface ShareGroupStatePartitionMetadataValue {
  /**
   * The partitions for which InitializeShareGroupState has not yet succeeded, by topic. They move
   * to `initializedTopics` when it does.
   *
   * Type []TopicPartitionsInfo, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json InitializingTopics
   */
  initializingTopics: readonly ShareGroupStatePartitionMetadataValueTopicPartitionsInfo[];
  /**
   * The partitions whose state the share coordinator has created, by topic. Only these are assigned
   * to members.
   *
   * Type []TopicPartitionsInfo, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json InitializedTopics
   */
  initializedTopics: readonly ShareGroupStatePartitionMetadataValueTopicPartitionsInfo[];
  /**
   * The topics for which DeleteShareGroupState is pending, because the group or its offsets are
   * being deleted.
   *
   * Type []TopicInfo, versions 0+.
   *
   * @generated from ShareGroupStatePartitionMetadataValue.json DeletingTopics
   */
  deletingTopics: readonly ShareGroupStatePartitionMetadataValueTopicInfo[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * Tracks the partitions for which a share group has state in the share coordinator (KIP-932). The
 * group coordinator writes it to `__consumer_offsets` before and after it initializes or deletes
 * that state, so that unfinished work is known after a failover. A tombstone is written when the
 * group is deleted.
 *
 * The input for encoding ShareGroupStatePartitionMetadataValue. Omitted fields get their default value.
 */
export interface ShareGroupStatePartitionMetadataValueInit {
  /**
   * The partitions for which InitializeShareGroupState has not yet succeeded, by topic. They move
   * to `initializedTopics` when it does.
   *
   * Type []TopicPartitionsInfo, versions 0+.
   * See {@linkcode ShareGroupStatePartitionMetadataValue.initializingTopics}.
   */
  initializingTopics: readonly ShareGroupStatePartitionMetadataValueTopicPartitionsInfoInit[];
  /**
   * The partitions whose state the share coordinator has created, by topic. Only these are assigned
   * to members.
   *
   * Type []TopicPartitionsInfo, versions 0+.
   * See {@linkcode ShareGroupStatePartitionMetadataValue.initializedTopics}.
   */
  initializedTopics: readonly ShareGroupStatePartitionMetadataValueTopicPartitionsInfoInit[];
  /**
   * The topics for which DeleteShareGroupState is pending, because the group or its offsets are
   * being deleted.
   *
   * Type []TopicInfo, versions 0+.
   * See {@linkcode ShareGroupStatePartitionMetadataValue.deletingTopics}.
   */
  deletingTopics: readonly ShareGroupStatePartitionMetadataValueTopicInfoInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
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
    w.enterElement(i, m);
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

/** Describes ShareGroupStatePartitionMetadataValue for `formatJson` and `parseJson`. */
export const shareGroupStatePartitionMetadataValueShape: Shape<
  ShareGroupStatePartitionMetadataValue
> = {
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
