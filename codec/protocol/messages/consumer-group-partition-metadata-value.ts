// Generated from schemas/group/ConsumerGroupPartitionMetadataValue.json. Do not edit.

/**
 * The ConsumerGroupPartitionMetadataValue message, versions 0.
 *
 * The subscribed topics of a consumer group as its coordinator last saw them, stored in
 * `__consumer_offsets` to detect changes that need a rebalance (KIP-848). Kafka 4.1 replaced it
 * with `metadataHash` in ConsumerGroupMetadataValue (KIP-1101), and writes only tombstones to
 * remove it.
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
 * Decodes a ConsumerGroupPartitionMetadataValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a ConsumerGroupPartitionMetadataValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of ConsumerGroupPartitionMetadataValue, for registries and tracing. */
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
};

/** A struct in ConsumerGroupPartitionMetadataValue, versions 0. */
export interface ConsumerGroupPartitionMetadataValuePartitionMetadata {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json PartitionMetadata.Partition
   */
  partition: number;
  /**
   * The distinct `broker.rack` values of the brokers that have a replica of this partition.
   *
   * Type []string, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json PartitionMetadata.Racks
   */
  racks: readonly string[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupPartitionMetadataValuePartitionMetadata. Omitted fields get their default value.
 */
export interface ConsumerGroupPartitionMetadataValuePartitionMetadataInit {
  /**
   * The number of the partition within its topic, counted from 0.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupPartitionMetadataValuePartitionMetadata.partition}.
   */
  partition: number;
  /**
   * The distinct `broker.rack` values of the brokers that have a replica of this partition.
   *
   * Type []string, versions 0+.
   * See {@linkcode ConsumerGroupPartitionMetadataValuePartitionMetadata.racks}.
   */
  racks: readonly string[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** A struct in ConsumerGroupPartitionMetadataValue, versions 0. */
export interface ConsumerGroupPartitionMetadataValueTopicMetadata {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json TopicMetadata.TopicId
   */
  topicId: string;
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json TopicMetadata.TopicName
   */
  topicName: string;
  /**
   * How many partitions the topic had when the record was written. A different count caused a new
   * group epoch.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json TopicMetadata.NumPartitions
   */
  numPartitions: number;
  /**
   * The racks of each partition's replicas, for rack-aware assignment. It is empty if no racks were
   * recorded.
   *
   * Type []PartitionMetadata, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json TopicMetadata.PartitionMetadata
   */
  partitionMetadata: readonly ConsumerGroupPartitionMetadataValuePartitionMetadata[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupPartitionMetadataValueTopicMetadata. Omitted fields get their default value.
 */
export interface ConsumerGroupPartitionMetadataValueTopicMetadataInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ConsumerGroupPartitionMetadataValueTopicMetadata.topicId}.
   */
  topicId: string;
  /**
   * The name of the topic, which has at most 249 ASCII letters, digits, dots, underscores and
   * hyphens.
   *
   * Type string, versions 0+.
   * See {@linkcode ConsumerGroupPartitionMetadataValueTopicMetadata.topicName}.
   */
  topicName: string;
  /**
   * How many partitions the topic had when the record was written. A different count caused a new
   * group epoch.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupPartitionMetadataValueTopicMetadata.numPartitions}.
   */
  numPartitions: number;
  /**
   * The racks of each partition's replicas, for rack-aware assignment. It is empty if no racks were
   * recorded.
   *
   * Type []PartitionMetadata, versions 0+.
   * See {@linkcode ConsumerGroupPartitionMetadataValueTopicMetadata.partitionMetadata}.
   */
  partitionMetadata: readonly ConsumerGroupPartitionMetadataValuePartitionMetadataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The subscribed topics of a consumer group as its coordinator last saw them, stored in
 * `__consumer_offsets` to detect changes that need a rebalance (KIP-848). Kafka 4.1 replaced it
 * with `metadataHash` in ConsumerGroupMetadataValue (KIP-1101), and writes only tombstones to
 * remove it.
 *
 * The value of a coordinator record of type 4. Versions: 0. Flexible versions: 0+.
 */
export interface ConsumerGroupPartitionMetadataValue {
  /**
   * One entry for each existing topic that at least one member subscribes to.
   *
   * Type []TopicMetadata, versions 0+.
   *
   * @generated from ConsumerGroupPartitionMetadataValue.json Topics
   */
  topics: readonly ConsumerGroupPartitionMetadataValueTopicMetadata[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The subscribed topics of a consumer group as its coordinator last saw them, stored in
 * `__consumer_offsets` to detect changes that need a rebalance (KIP-848). Kafka 4.1 replaced it
 * with `metadataHash` in ConsumerGroupMetadataValue (KIP-1101), and writes only tombstones to
 * remove it.
 *
 * The input for encoding ConsumerGroupPartitionMetadataValue. Omitted fields get their default value.
 */
export interface ConsumerGroupPartitionMetadataValueInit {
  /**
   * One entry for each existing topic that at least one member subscribes to.
   *
   * Type []TopicMetadata, versions 0+.
   * See {@linkcode ConsumerGroupPartitionMetadataValue.topics}.
   */
  topics: readonly ConsumerGroupPartitionMetadataValueTopicMetadataInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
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
    w.enterElement(i, m);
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

/** Describes ConsumerGroupPartitionMetadataValue for `formatJson` and `parseJson`. */
export const consumerGroupPartitionMetadataValueShape: Shape<
  ConsumerGroupPartitionMetadataValue
> = {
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
