// Generated from schemas/clients/ConsumerProtocolAssignment.json. Do not edit.

/**
 * ConsumerProtocolAssignment (data), versions 0-3.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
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
 * Decodes the body of a ConsumerProtocolAssignment.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes of the message, without anything that says its version.
 * @param version The version of the message, 0 to 3.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 3.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a ConsumerProtocolAssignment into an array of its own.
 *
 * @param version The version of the message, 0 to 3.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of ConsumerProtocolAssignment, for registries. */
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
  write: writeConsumerProtocolAssignment,
};

/** Part of ConsumerProtocolAssignment, versions 0-3. */
export interface ConsumerProtocolAssignmentTopicPartition {
  /**
   * string, versions 0+, topicName.
   *
   * @generated from ConsumerProtocolAssignment.json TopicPartition.Topic
   */
  topic: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from ConsumerProtocolAssignment.json TopicPartition.Partitions
   */
  partitions: readonly number[];
}

/**
 * What encoders take for ConsumerProtocolAssignmentTopicPartition; fields with a default may be left out.
 */
export interface ConsumerProtocolAssignmentTopicPartitionInit {
  /** See {@linkcode ConsumerProtocolAssignmentTopicPartition.topic}. */
  topic: string;
  /** See {@linkcode ConsumerProtocolAssignmentTopicPartition.partitions}. */
  partitions: readonly number[];
  /** No version has tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/**
 * ConsumerProtocolAssignment: a message without a number of its own, versions 0-3, no flexible version.
 */
export interface ConsumerProtocolAssignment {
  /**
   * []TopicPartition, versions 0+.
   *
   * @generated from ConsumerProtocolAssignment.json AssignedPartitions
   */
  assignedPartitions: readonly ConsumerProtocolAssignmentTopicPartition[];
  /**
   * bytes, versions 0+, nullable 0+, default null.
   *
   * @generated from ConsumerProtocolAssignment.json UserData
   */
  userData: Uint8Array | null;
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/**
 * What encoders take for ConsumerProtocolAssignment; fields with a default may be left out.
 */
export interface ConsumerProtocolAssignmentInit {
  /** See {@linkcode ConsumerProtocolAssignment.assignedPartitions}. */
  assignedPartitions: readonly ConsumerProtocolAssignmentTopicPartitionInit[];
  /** See {@linkcode ConsumerProtocolAssignment.userData}. */
  userData?: Uint8Array | null | undefined;
  /** No version has tagged fields. */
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
    w.intoElement(i, m);
    const { topic, partitions, unknownTaggedFields } = m;
    writeString(w, "topic", topic, CLASSIC);
    writeInt32s(w, "partitions", partitions, CLASSIC);
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeConsumerProtocolAssignment(w: Writer, m: ConsumerProtocolAssignmentInit): void {
  const { assignedPartitions, userData = null, unknownTaggedFields } = m;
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
    { name: "topic", type: "string", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

/** The shape of ConsumerProtocolAssignment. */
export const consumerProtocolAssignmentShape: Shape = {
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
