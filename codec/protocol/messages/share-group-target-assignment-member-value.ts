// Generated from schemas/group/ShareGroupTargetAssignmentMemberValue.json. Do not edit.

/**
 * The ShareGroupTargetAssignmentMemberValue message, versions 0.
 *
 * The partitions that the server-side assignor chose for one member of a share group (KIP-932).
 * The group coordinator writes it to `__consumer_offsets` when the member's target changes, and
 * the member converges to it through its heartbeats. A tombstone is written when the member is
 * removed.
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
 * Decodes a ShareGroupTargetAssignmentMemberValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a ShareGroupTargetAssignmentMemberValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of ShareGroupTargetAssignmentMemberValue, for registries and tracing. */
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
};

/** A struct in ShareGroupTargetAssignmentMemberValue, versions 0. */
export interface ShareGroupTargetAssignmentMemberValueTopicPartition {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareGroupTargetAssignmentMemberValue.json TopicPartition.TopicId
   */
  topicId: string;
  /**
   * The indexes of the partitions that the member should fetch from. Several members of a share
   * group can have the same partition.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ShareGroupTargetAssignmentMemberValue.json TopicPartition.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupTargetAssignmentMemberValueTopicPartition. Omitted fields get their default value.
 */
export interface ShareGroupTargetAssignmentMemberValueTopicPartitionInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareGroupTargetAssignmentMemberValueTopicPartition.topicId}.
   */
  topicId: string;
  /**
   * The indexes of the partitions that the member should fetch from. Several members of a share
   * group can have the same partition.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ShareGroupTargetAssignmentMemberValueTopicPartition.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The partitions that the server-side assignor chose for one member of a share group (KIP-932).
 * The group coordinator writes it to `__consumer_offsets` when the member's target changes, and
 * the member converges to it through its heartbeats. A tombstone is written when the member is
 * removed.
 *
 * The value of a coordinator record of type 13. Versions: 0. Flexible versions: 0+.
 */
export interface ShareGroupTargetAssignmentMemberValue {
  /**
   * The member's whole target, with one entry for each topic. It is empty if the assignor chose no
   * partitions for the member.
   *
   * Type []TopicPartition, versions 0+.
   *
   * @generated from ShareGroupTargetAssignmentMemberValue.json TopicPartitions
   */
  topicPartitions: readonly ShareGroupTargetAssignmentMemberValueTopicPartition[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The partitions that the server-side assignor chose for one member of a share group (KIP-932).
 * The group coordinator writes it to `__consumer_offsets` when the member's target changes, and
 * the member converges to it through its heartbeats. A tombstone is written when the member is
 * removed.
 *
 * The input for encoding ShareGroupTargetAssignmentMemberValue. Omitted fields get their default value.
 */
export interface ShareGroupTargetAssignmentMemberValueInit {
  /**
   * The member's whole target, with one entry for each topic. It is empty if the assignor chose no
   * partitions for the member.
   *
   * Type []TopicPartition, versions 0+.
   * See {@linkcode ShareGroupTargetAssignmentMemberValue.topicPartitions}.
   */
  topicPartitions: readonly ShareGroupTargetAssignmentMemberValueTopicPartitionInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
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

/** Describes ShareGroupTargetAssignmentMemberValue for `formatJson` and `parseJson`. */
export const shareGroupTargetAssignmentMemberValueShape: Shape<
  ShareGroupTargetAssignmentMemberValue
> = {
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
