// Generated from schemas/group/ShareGroupCurrentMemberAssignmentValue.json. Do not edit.

/**
 * The ShareGroupCurrentMemberAssignmentValue message, versions 0.
 *
 * The epoch and current partitions of one member of a share group (KIP-932). The group
 * coordinator writes it to `__consumer_offsets` when either changes. A tombstone is written when
 * the member is removed.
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
  putInt32,
  putInt8,
  readCount,
  type Reader,
  readInt32,
  readInt32s,
  readInt8,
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
 * Decodes a ShareGroupCurrentMemberAssignmentValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareGroupCurrentMemberAssignmentValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareGroupCurrentMemberAssignmentValue {
  return runDecode(
    "ShareGroupCurrentMemberAssignmentValue",
    0,
    0,
    readShareGroupCurrentMemberAssignmentValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ShareGroupCurrentMemberAssignmentValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareGroupCurrentMemberAssignmentValue(
  message: ShareGroupCurrentMemberAssignmentValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ShareGroupCurrentMemberAssignmentValue",
    0,
    0,
    writeShareGroupCurrentMemberAssignmentValue,
    message,
    version,
  );
}

/** The codec of ShareGroupCurrentMemberAssignmentValue, for registries and tracing. */
export const ShareGroupCurrentMemberAssignmentValueCodec: MessageCodec<
  ShareGroupCurrentMemberAssignmentValue,
  ShareGroupCurrentMemberAssignmentValueInit
> = {
  name: "ShareGroupCurrentMemberAssignmentValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 14,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeShareGroupCurrentMemberAssignmentValue,
  encode: encodeShareGroupCurrentMemberAssignmentValue,
};

/** A struct in ShareGroupCurrentMemberAssignmentValue, versions 0. */
export interface ShareGroupCurrentMemberAssignmentValueTopicPartitions {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
   * The indexes of this topic's partitions that the member may fetch from, in no particular order.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json TopicPartitions.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareGroupCurrentMemberAssignmentValueTopicPartitions. Omitted fields get their default value.
 */
export interface ShareGroupCurrentMemberAssignmentValueTopicPartitionsInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ShareGroupCurrentMemberAssignmentValueTopicPartitions.topicId}.
   */
  topicId: string;
  /**
   * The indexes of this topic's partitions that the member may fetch from, in no particular order.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ShareGroupCurrentMemberAssignmentValueTopicPartitions.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The epoch and current partitions of one member of a share group (KIP-932). The group
 * coordinator writes it to `__consumer_offsets` when either changes. A tombstone is written when
 * the member is removed.
 *
 * The value of a coordinator record of type 14. Versions: 0. Flexible versions: 0+.
 */
export interface ShareGroupCurrentMemberAssignmentValue {
  /**
   * The epoch that the member must send in its heartbeats. It moves to the assignment epoch when
   * the member receives its target assignment.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * The member's epoch before the last update. The coordinator still accepts it in a heartbeat, in
   * case the response with the new epoch was lost.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json PreviousMemberEpoch
   */
  previousMemberEpoch: number;
  /**
   * The member's reconciliation state, which is 0 for stable. Members of a share group never wait
   * for a revocation, so the other states of consumer groups do not occur.
   *
   * Type int8, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json State
   */
  state: number;
  /**
   * The partitions that the member may fetch from, with one entry for each topic. Other members can
   * have the same partitions.
   *
   * Type []TopicPartitions, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json AssignedPartitions
   */
  assignedPartitions: readonly ShareGroupCurrentMemberAssignmentValueTopicPartitions[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The epoch and current partitions of one member of a share group (KIP-932). The group
 * coordinator writes it to `__consumer_offsets` when either changes. A tombstone is written when
 * the member is removed.
 *
 * The input for encoding ShareGroupCurrentMemberAssignmentValue. Omitted fields get their default value.
 */
export interface ShareGroupCurrentMemberAssignmentValueInit {
  /**
   * The epoch that the member must send in its heartbeats. It moves to the assignment epoch when
   * the member receives its target assignment.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareGroupCurrentMemberAssignmentValue.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * The member's epoch before the last update. The coordinator still accepts it in a heartbeat, in
   * case the response with the new epoch was lost.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareGroupCurrentMemberAssignmentValue.previousMemberEpoch}.
   */
  previousMemberEpoch: number;
  /**
   * The member's reconciliation state, which is 0 for stable. Members of a share group never wait
   * for a revocation, so the other states of consumer groups do not occur.
   *
   * Type int8, versions 0+.
   * See {@linkcode ShareGroupCurrentMemberAssignmentValue.state}.
   */
  state: number;
  /**
   * The partitions that the member may fetch from, with one entry for each topic. Other members can
   * have the same partitions.
   *
   * Type []TopicPartitions, versions 0+.
   * See {@linkcode ShareGroupCurrentMemberAssignmentValue.assignedPartitions}.
   */
  assignedPartitions: readonly ShareGroupCurrentMemberAssignmentValueTopicPartitionsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareGroupCurrentMemberAssignmentValueTopicPartitionsList(
  r: Reader,
  n: number,
): readonly ShareGroupCurrentMemberAssignmentValueTopicPartitions[] {
  const list = allocateList<ShareGroupCurrentMemberAssignmentValueTopicPartitions>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareGroupCurrentMemberAssignmentValueTopicPartitions = {
      topicId: readUuid(r, "topicId"),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareGroupCurrentMemberAssignmentValue(
  r: Reader,
): ShareGroupCurrentMemberAssignmentValue {
  const m: ShareGroupCurrentMemberAssignmentValue = {
    memberEpoch: readInt32(r, "memberEpoch"),
    previousMemberEpoch: readInt32(r, "previousMemberEpoch"),
    state: readInt8(r, "state"),
    assignedPartitions: readShareGroupCurrentMemberAssignmentValueTopicPartitionsList(
      r,
      readCount(r, "assignedPartitions", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeShareGroupCurrentMemberAssignmentValueTopicPartitionsList(
  w: Writer,
  list: readonly ShareGroupCurrentMemberAssignmentValueTopicPartitionsInit[] | null,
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

function writeShareGroupCurrentMemberAssignmentValue(
  w: Writer,
  m: ShareGroupCurrentMemberAssignmentValueInit,
): void {
  const { memberEpoch, previousMemberEpoch, state, assignedPartitions, unknownTaggedFields } = m;
  let p = w.reserve(9);
  p = putInt32(w, p, "memberEpoch", memberEpoch);
  p = putInt32(w, p, "previousMemberEpoch", previousMemberEpoch);
  putInt8(w, p, "state", state);
  writeShareGroupCurrentMemberAssignmentValueTopicPartitionsList(
    w,
    assignedPartitions,
    writeCount(w, "assignedPartitions", assignedPartitions, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const shareGroupCurrentMemberAssignmentValueTopicPartitionsShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

/** Describes ShareGroupCurrentMemberAssignmentValue for `formatJson` and `parseJson`. */
export const shareGroupCurrentMemberAssignmentValueShape: Shape<
  ShareGroupCurrentMemberAssignmentValue
> = {
  name: "ShareGroupCurrentMemberAssignmentValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "memberEpoch", type: "int32", versions: [0, 32767] },
    { name: "previousMemberEpoch", type: "int32", versions: [0, 32767] },
    { name: "state", type: "int8", versions: [0, 32767] },
    {
      name: "assignedPartitions",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareGroupCurrentMemberAssignmentValueTopicPartitionsShape,
    },
  ],
};
