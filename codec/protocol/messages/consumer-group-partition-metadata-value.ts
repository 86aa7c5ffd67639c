// Generated from schemas/group/ConsumerGroupPartitionMetadataValue.json. Do not edit.

/**
 * ConsumerGroupPartitionMetadataValue (coordinator-value, key 4), versions 0.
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
  readInt32,
  readList,
  readString,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeList,
  type Writer,
  writeString,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes the body of a ConsumerGroupPartitionMetadataValue.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the version, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeConsumerGroupPartitionMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupPartitionMetadataValue {
  return runDecode(
    "ConsumerGroupPartitionMetadataValue",
    0,
    0,
    readConsumerGroupPartitionMetadataValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a ConsumerGroupPartitionMetadataValue into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeConsumerGroupPartitionMetadataValue(
  message: ConsumerGroupPartitionMetadataValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupPartitionMetadataValue",
    0,
    0,
    writeConsumerGroupPartitionMetadataValue,
    message,
    version,
  );
}

/** Both directions of ConsumerGroupPartitionMetadataValue, for registries. */
export const ConsumerGroupPartitionMetadataValueCodec: MessageCodec<
  ConsumerGroupPartitionMetadataValue,
  ConsumerGroupPartitionMetadataValueInit
> = {
  name: "ConsumerGroupPartitionMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 4,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeConsumerGroupPartitionMetadataValue,
  encode: encodeConsumerGroupPartitionMetadataValue,
  write: writeConsumerGroupPartitionMetadataValue,
};

/** Part of ConsumerGroupPartitionMetadataValue, versions 0. */
export interface ConsumerGroupPartitionMetadataValuePartitionMetadata {
  /**
   * int32, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json PartitionMetadata.Partition
   */
  partition: number;
  /**
   * []string, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json PartitionMetadata.Racks
   */
  racks: readonly string[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ConsumerGroupPartitionMetadataValuePartitionMetadata; fields with a default may be left out.
 */
export interface ConsumerGroupPartitionMetadataValuePartitionMetadataInit {
  /** See {@linkcode ConsumerGroupPartitionMetadataValuePartitionMetadata.partition}. */
  partition: number;
  /** See {@linkcode ConsumerGroupPartitionMetadataValuePartitionMetadata.racks}. */
  racks: readonly string[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** Part of ConsumerGroupPartitionMetadataValue, versions 0. */
export interface ConsumerGroupPartitionMetadataValueTopicMetadata {
  /**
   * uuid, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json TopicMetadata.TopicId
   */
  topicId: string;
  /**
   * string, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json TopicMetadata.TopicName
   */
  topicName: string;
  /**
   * int32, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json TopicMetadata.NumPartitions
   */
  numPartitions: number;
  /**
   * []PartitionMetadata, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json TopicMetadata.PartitionMetadata
   */
  partitionMetadata: readonly ConsumerGroupPartitionMetadataValuePartitionMetadata[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ConsumerGroupPartitionMetadataValueTopicMetadata; fields with a default may be left out.
 */
export interface ConsumerGroupPartitionMetadataValueTopicMetadataInit {
  /** See {@linkcode ConsumerGroupPartitionMetadataValueTopicMetadata.topicId}. */
  topicId: string;
  /** See {@linkcode ConsumerGroupPartitionMetadataValueTopicMetadata.topicName}. */
  topicName: string;
  /** See {@linkcode ConsumerGroupPartitionMetadataValueTopicMetadata.numPartitions}. */
  numPartitions: number;
  /** See {@linkcode ConsumerGroupPartitionMetadataValueTopicMetadata.partitionMetadata}. */
  partitionMetadata: readonly ConsumerGroupPartitionMetadataValuePartitionMetadataInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * ConsumerGroupPartitionMetadataValue: the value of a coordinator's record, key 4, versions 0, flexible versions 0+.
 */
export interface ConsumerGroupPartitionMetadataValue {
  /**
   * []TopicMetadata, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json Topics
   */
  topics: readonly ConsumerGroupPartitionMetadataValueTopicMetadata[];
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
 * What encoders take for ConsumerGroupPartitionMetadataValue; fields with a default may be left out.
 */
export interface ConsumerGroupPartitionMetadataValueInit {
  /** See {@linkcode ConsumerGroupPartitionMetadataValue.topics}. */
  topics: readonly ConsumerGroupPartitionMetadataValueTopicMetadataInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readConsumerGroupPartitionMetadataValuePartitionMetadataList(
  r: Reader,
  n: number,
): readonly ConsumerGroupPartitionMetadataValuePartitionMetadata[] {
  const list = allocateList<ConsumerGroupPartitionMetadataValuePartitionMetadata>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerGroupPartitionMetadataValuePartitionMetadata = {
      partition: readInt32(r, "partition"),
      racks: readList(
        r,
        readCount(r, "racks", COMPACT, 1),
        (r, i) => readString(r, i, COMPACT, decodeCachedText),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readConsumerGroupPartitionMetadataValueTopicMetadataList(
  r: Reader,
  n: number,
): readonly ConsumerGroupPartitionMetadataValueTopicMetadata[] {
  const list = allocateList<ConsumerGroupPartitionMetadataValueTopicMetadata>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerGroupPartitionMetadataValueTopicMetadata = {
      topicId: readUuid(r, "topicId"),
      topicName: readString(r, "topicName", COMPACT, decodeCachedText),
      numPartitions: readInt32(r, "numPartitions"),
      partitionMetadata: readConsumerGroupPartitionMetadataValuePartitionMetadataList(
        r,
        readCount(r, "partitionMetadata", COMPACT, 6),
      ),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readConsumerGroupPartitionMetadataValue(r: Reader): ConsumerGroupPartitionMetadataValue {
  const m: ConsumerGroupPartitionMetadataValue = {
    topics: readConsumerGroupPartitionMetadataValueTopicMetadataList(
      r,
      readCount(r, "topics", COMPACT, 23),
    ),
  };
  readTags(r, m);
  return m;
}

function writeConsumerGroupPartitionMetadataValuePartitionMetadataList(
  w: Writer,
  list: readonly ConsumerGroupPartitionMetadataValuePartitionMetadataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { partition, racks, unknownTaggedFields } = m;
    writeInt32(w, "partition", partition);
    writeList(
      w,
      racks,
      writeCount(w, "racks", racks, COMPACT),
      (w, i, x) => writeString(w, i, x, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeConsumerGroupPartitionMetadataValueTopicMetadataList(
  w: Writer,
  list: readonly ConsumerGroupPartitionMetadataValueTopicMetadataInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { topicId, topicName, numPartitions, partitionMetadata, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeString(w, "topicName", topicName, COMPACT);
    writeInt32(w, "numPartitions", numPartitions);
    writeConsumerGroupPartitionMetadataValuePartitionMetadataList(
      w,
      partitionMetadata,
      writeCount(w, "partitionMetadata", partitionMetadata, COMPACT),
    );
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeConsumerGroupPartitionMetadataValue(
  w: Writer,
  m: ConsumerGroupPartitionMetadataValueInit,
): void {
  const { topics, unknownTaggedFields } = m;
  writeConsumerGroupPartitionMetadataValueTopicMetadataList(
    w,
    topics,
    writeCount(w, "topics", topics, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const consumerGroupPartitionMetadataValuePartitionMetadataShape: StructShape = {
  fields: [
    { name: "partition", type: "int32", versions: [0, 32767] },
    { name: "racks", type: "string", array: true, versions: [0, 32767] },
  ],
};

const consumerGroupPartitionMetadataValueTopicMetadataShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "topicName", type: "string", versions: [0, 32767] },
    { name: "numPartitions", type: "int32", versions: [0, 32767] },
    {
      name: "partitionMetadata",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: consumerGroupPartitionMetadataValuePartitionMetadataShape,
    },
  ],
};

/** The shape of ConsumerGroupPartitionMetadataValue. */
export const consumerGroupPartitionMetadataValueShape: Shape = {
  name: "ConsumerGroupPartitionMetadataValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "topics",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: consumerGroupPartitionMetadataValueTopicMetadataShape,
    },
  ],
};
