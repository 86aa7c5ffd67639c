// Generated from schemas/group/ConsumerGroupTargetAssignmentMemberValue.json. Do not edit.

/**
 * The ConsumerGroupTargetAssignmentMemberValue message, versions 0.
 *
 * The partitions that the server-side assignor chose for one member of a consumer group
 * (KIP-848). The group coordinator writes it to `__consumer_offsets` when the member's target
 * changes, and the member converges to it through its heartbeats. A tombstone is written when the
 * member is removed.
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
 * Decodes a ConsumerGroupTargetAssignmentMemberValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupTargetAssignmentMemberValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupTargetAssignmentMemberValue {
  return runDecode(
    "ConsumerGroupTargetAssignmentMemberValue",
    0,
    0,
    readConsumerGroupTargetAssignmentMemberValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupTargetAssignmentMemberValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupTargetAssignmentMemberValue(
  message: ConsumerGroupTargetAssignmentMemberValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupTargetAssignmentMemberValue",
    0,
    0,
    writeConsumerGroupTargetAssignmentMemberValue,
    message,
    version,
  );
}

/** The codec of ConsumerGroupTargetAssignmentMemberValue, for registries and tracing. */
export const ConsumerGroupTargetAssignmentMemberValueCodec: MessageCodec<
  ConsumerGroupTargetAssignmentMemberValue,
  ConsumerGroupTargetAssignmentMemberValueInit
> = {
  name: "ConsumerGroupTargetAssignmentMemberValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 7,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeConsumerGroupTargetAssignmentMemberValue,
  encode: encodeConsumerGroupTargetAssignmentMemberValue,
};

/** A struct in ConsumerGroupTargetAssignmentMemberValue, versions 0. */
export interface ConsumerGroupTargetAssignmentMemberValueTopicPartition {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ConsumerGroupTargetAssignmentMemberValue.json TopicPartition.TopicId
   */
  topicId: string;
  /**
   * The indexes of the partitions that the member should eventually own. Another member may still
   * have to revoke them first.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ConsumerGroupTargetAssignmentMemberValue.json TopicPartition.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupTargetAssignmentMemberValueTopicPartition. Omitted fields get their default value.
 */
export interface ConsumerGroupTargetAssignmentMemberValueTopicPartitionInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ConsumerGroupTargetAssignmentMemberValueTopicPartition.topicId}.
   */
  topicId: string;
  /**
   * The indexes of the partitions that the member should eventually own. Another member may still
   * have to revoke them first.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ConsumerGroupTargetAssignmentMemberValueTopicPartition.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The partitions that the server-side assignor chose for one member of a consumer group
 * (KIP-848). The group coordinator writes it to `__consumer_offsets` when the member's target
 * changes, and the member converges to it through its heartbeats. A tombstone is written when the
 * member is removed.
 *
 * The value of a coordinator record of type 7. Versions: 0. Flexible versions: 0+.
 */
export interface ConsumerGroupTargetAssignmentMemberValue {
  /**
   * The member's whole target, with one entry for each topic. It is empty if the assignor chose no
   * partitions for the member.
   *
   * Type []TopicPartition, versions 0+.
   *
   * @generated from ConsumerGroupTargetAssignmentMemberValue.json TopicPartitions
   */
  topicPartitions: readonly ConsumerGroupTargetAssignmentMemberValueTopicPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The partitions that the server-side assignor chose for one member of a consumer group
 * (KIP-848). The group coordinator writes it to `__consumer_offsets` when the member's target
 * changes, and the member converges to it through its heartbeats. A tombstone is written when the
 * member is removed.
 *
 * The input for encoding ConsumerGroupTargetAssignmentMemberValue. Omitted fields get their default value.
 */
export interface ConsumerGroupTargetAssignmentMemberValueInit {
  /**
   * The member's whole target, with one entry for each topic. It is empty if the assignor chose no
   * partitions for the member.
   *
   * Type []TopicPartition, versions 0+.
   * See {@linkcode ConsumerGroupTargetAssignmentMemberValue.topicPartitions}.
   */
  topicPartitions: readonly ConsumerGroupTargetAssignmentMemberValueTopicPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readConsumerGroupTargetAssignmentMemberValueTopicPartitionList(
  r: Reader,
  n: number,
): readonly ConsumerGroupTargetAssignmentMemberValueTopicPartition[] {
  const list = allocateList<ConsumerGroupTargetAssignmentMemberValueTopicPartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerGroupTargetAssignmentMemberValueTopicPartition = {
      topicId: readUuid(r, "topicId"),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readConsumerGroupTargetAssignmentMemberValue(
  r: Reader,
): ConsumerGroupTargetAssignmentMemberValue {
  const m: ConsumerGroupTargetAssignmentMemberValue = {
    topicPartitions: readConsumerGroupTargetAssignmentMemberValueTopicPartitionList(
      r,
      readCount(r, "topicPartitions", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeConsumerGroupTargetAssignmentMemberValueTopicPartitionList(
  w: Writer,
  list: readonly ConsumerGroupTargetAssignmentMemberValueTopicPartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, unknownTaggedFields } = m;
    writeUuid(w, "topicId", topicId);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeConsumerGroupTargetAssignmentMemberValue(
  w: Writer,
  m: ConsumerGroupTargetAssignmentMemberValueInit,
): void {
  const { topicPartitions, unknownTaggedFields } = m;
  writeConsumerGroupTargetAssignmentMemberValueTopicPartitionList(
    w,
    topicPartitions,
    writeCount(w, "topicPartitions", topicPartitions, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const consumerGroupTargetAssignmentMemberValueTopicPartitionShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

/** Describes ConsumerGroupTargetAssignmentMemberValue for `formatJson` and `parseJson`. */
export const consumerGroupTargetAssignmentMemberValueShape: Shape<
  ConsumerGroupTargetAssignmentMemberValue
> = {
  name: "ConsumerGroupTargetAssignmentMemberValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "topicPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: consumerGroupTargetAssignmentMemberValueTopicPartitionShape,
    },
  ],
};
