// Generated from schemas/clients/ConsumerProtocolAssignment.json. Do not edit.

/**
 * The ConsumerProtocolAssignment message, versions 0-3.
 *
 * The partitions of one member of a classic group whose protocol type is `consumer`. The group
 * leader encodes it, after an int16 version, as the member's assignment in SyncGroup, and
 * DescribeGroups returns the same bytes. A reader decodes a newer version as the latest one that
 * it knows.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  CLASSIC,
  decodeCachedText,
  type DecodeOptions,
  type InvalidText,
  type MessageCodec,
  readCount,
  type Reader,
  readInt32s,
  readNullableBytes,
  readString,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  writeCount,
  writeInt32s,
  writeNullableBytes,
  type Writer,
  writeString,
} from "../wire/mod.ts";

/**
 * Decodes a ConsumerProtocolAssignment.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, from 0 to 3.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerProtocolAssignment(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerProtocolAssignment {
  return runDecode(
    "ConsumerProtocolAssignment",
    0,
    3,
    readConsumerProtocolAssignment,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerProtocolAssignment into a new array.
 *
 * @param version The message version, from 0 to 3.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerProtocolAssignment(
  message: ConsumerProtocolAssignmentInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerProtocolAssignment",
    0,
    3,
    writeConsumerProtocolAssignment,
    message,
    version,
  );
}

/** The codec of ConsumerProtocolAssignment, for registries and tracing. */
export const ConsumerProtocolAssignmentCodec: MessageCodec<
  ConsumerProtocolAssignment,
  ConsumerProtocolAssignmentInit
> = {
  name: "ConsumerProtocolAssignment",
  type: "data",
  module: "clients",
  apiKey: null,
  minVersion: 0,
  maxVersion: 3,
  flexibleFrom: null,
  decode: decodeConsumerProtocolAssignment,
  encode: encodeConsumerProtocolAssignment,
};

/** A struct in ConsumerProtocolAssignment, versions 0-3. */
export interface ConsumerProtocolAssignmentTopicPartition {
  /**
   * The name of a topic from which the member is to consume. The classic protocol does not use
   * topic IDs.
   *
   * Type string, versions 0+, entity type topicName.
   *
   * @generated from ConsumerProtocolAssignment.json TopicPartition.Topic
   */
  topic: string;
  /**
   * The indexes of this topic's partitions that the member is to consume.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ConsumerProtocolAssignment.json TopicPartition.Partitions
   */
  partitions: readonly number[];
}

/**
 * The input for encoding ConsumerProtocolAssignmentTopicPartition. Omitted fields get their default value.
 */
export interface ConsumerProtocolAssignmentTopicPartitionInit {
  /**
   * The name of a topic from which the member is to consume. The classic protocol does not use
   * topic IDs.
   *
   * Type string, versions 0+, entity type topicName.
   * See {@linkcode ConsumerProtocolAssignmentTopicPartition.topic}.
   */
  topic: string;
  /**
   * The indexes of this topic's partitions that the member is to consume.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ConsumerProtocolAssignmentTopicPartition.partitions}.
   */
  partitions: readonly number[];
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/**
 * The partitions of one member of a classic group whose protocol type is `consumer`. The group
 * leader encodes it, after an int16 version, as the member's assignment in SyncGroup, and
 * DescribeGroups returns the same bytes. A reader decodes a newer version as the latest one that
 * it knows.
 *
 * A message without an API key. Versions: 0-3. Flexible versions: none.
 */
export interface ConsumerProtocolAssignment {
  /**
   * Everything that the member may consume in this generation, grouped by topic. With cooperative
   * rebalancing (KIP-429), the member revokes any partition that it owns and that is missing here.
   *
   * Type []TopicPartition, versions 0+.
   *
   * @generated from ConsumerProtocolAssignment.json AssignedPartitions
   */
  assignedPartitions: readonly ConsumerProtocolAssignmentTopicPartition[];
  /**
   * Opaque data from the leader's assignor to the member's assignor, or null. Kafka Streams puts
   * its task assignment here.
   *
   * Type bytes, versions 0+, nullable in 0+, default null.
   *
   * @generated from ConsumerProtocolAssignment.json UserData
   */
  userData: Uint8Array | null;
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The partitions of one member of a classic group whose protocol type is `consumer`. The group
 * leader encodes it, after an int16 version, as the member's assignment in SyncGroup, and
 * DescribeGroups returns the same bytes. A reader decodes a newer version as the latest one that
 * it knows.
 *
 * The input for encoding ConsumerProtocolAssignment. Omitted fields get their default value.
 */
export interface ConsumerProtocolAssignmentInit {
  /**
   * Everything that the member may consume in this generation, grouped by topic. With cooperative
   * rebalancing (KIP-429), the member revokes any partition that it owns and that is missing here.
   *
   * Type []TopicPartition, versions 0+.
   * See {@linkcode ConsumerProtocolAssignment.assignedPartitions}.
   */
  assignedPartitions: readonly ConsumerProtocolAssignmentTopicPartitionInit[];
  /**
   * Opaque data from the leader's assignor to the member's assignor, or null. Kafka Streams puts
   * its task assignment here.
   *
   * Type bytes, versions 0+, nullable in 0+, default null.
   * See {@linkcode ConsumerProtocolAssignment.userData}.
   */
  userData?: Uint8Array | null | undefined;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readConsumerProtocolAssignmentTopicPartitionList(
  r: Reader,
  n: number,
): readonly ConsumerProtocolAssignmentTopicPartition[] {
  const list = allocateList<ConsumerProtocolAssignmentTopicPartition>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerProtocolAssignmentTopicPartition = {
      topic: readString(r, "topic", CLASSIC, decodeCachedText),
      partitions: readInt32s(r, "partitions", CLASSIC),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readConsumerProtocolAssignment(r: Reader): ConsumerProtocolAssignment {
  const m: ConsumerProtocolAssignment = {
    assignedPartitions: readConsumerProtocolAssignmentTopicPartitionList(
      r,
      readCount(r, "assignedPartitions", CLASSIC, 6),
    ),
    userData: readNullableBytes(r, "userData", CLASSIC),
  };
  return m;
}

function writeConsumerProtocolAssignmentTopicPartitionList(
  w: Writer,
  list: readonly ConsumerProtocolAssignmentTopicPartitionInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, CLASSIC);
    writeInt32s(w, "partitions", partitions, CLASSIC);
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeConsumerProtocolAssignment(w: Writer, m: ConsumerProtocolAssignmentInit): void {
  const { assignedPartitions, userData = null, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.UserData !== undefined || raw.user_data !== undefined) checkSpelling(w, m, "userData");
  writeConsumerProtocolAssignmentTopicPartitionList(
    w,
    assignedPartitions,
    writeCount(w, "assignedPartitions", assignedPartitions, CLASSIC),
  );
  writeNullableBytes(w, "userData", userData, CLASSIC);
  requireNoTags(w, unknownTaggedFields);
}

const consumerProtocolAssignmentTopicPartitionShape: StructShape = {
  fields: [
    { name: "topic", type: "string", versions: [0, 32767], entityType: "topicName" },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

/** Describes ConsumerProtocolAssignment for `formatJson` and `parseJson`. */
export const consumerProtocolAssignmentShape: Shape<ConsumerProtocolAssignment> = {
  name: "ConsumerProtocolAssignment",
  minVersion: 0,
  maxVersion: 3,
  fields: [
    {
      name: "assignedPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: consumerProtocolAssignmentTopicPartitionShape,
    },
    { name: "userData", type: "bytes", versions: [0, 32767], nullable: [0, 32767], default: null },
  ],
};
