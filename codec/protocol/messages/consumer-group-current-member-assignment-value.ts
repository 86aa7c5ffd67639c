// Generated from schemas/group/ConsumerGroupCurrentMemberAssignmentValue.json. Do not edit.

/**
 * The ConsumerGroupCurrentMemberAssignmentValue message, versions 0.
 *
 * How far one member of a consumer group has converged to its target assignment (KIP-848). The
 * group coordinator writes it to `__consumer_offsets` whenever the member's epoch, state or
 * partitions change. A tombstone is written when the member is removed.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  EMPTY,
  endTag,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  putInt32,
  putInt8,
  readCount,
  type Reader,
  readInt32,
  readInt32s,
  readInt8,
  readList,
  readNullableCount,
  readTags,
  readUuid,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  writeInt32s,
  writeList,
  writeNullableCount,
  type Writer,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a ConsumerGroupCurrentMemberAssignmentValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeConsumerGroupCurrentMemberAssignmentValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ConsumerGroupCurrentMemberAssignmentValue {
  return runDecode(
    "ConsumerGroupCurrentMemberAssignmentValue",
    0,
    0,
    readConsumerGroupCurrentMemberAssignmentValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a ConsumerGroupCurrentMemberAssignmentValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeConsumerGroupCurrentMemberAssignmentValue(
  message: ConsumerGroupCurrentMemberAssignmentValueInit,
  version: number,
): Bytes {
  return runEncode(
    "ConsumerGroupCurrentMemberAssignmentValue",
    0,
    0,
    writeConsumerGroupCurrentMemberAssignmentValue,
    message,
    version,
  );
}

/** The codec of ConsumerGroupCurrentMemberAssignmentValue, for registries and tracing. */
export const ConsumerGroupCurrentMemberAssignmentValueCodec: MessageCodec<
  ConsumerGroupCurrentMemberAssignmentValue,
  ConsumerGroupCurrentMemberAssignmentValueInit
> = {
  name: "ConsumerGroupCurrentMemberAssignmentValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 8,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeConsumerGroupCurrentMemberAssignmentValue,
  encode: encodeConsumerGroupCurrentMemberAssignmentValue,
};

/** A struct in ConsumerGroupCurrentMemberAssignmentValue, versions 0. */
export interface ConsumerGroupCurrentMemberAssignmentValueTopicPartitions {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentValue.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
   * The indexes of the partitions within the topic, in no particular order. `assignmentEpochs` uses
   * the same order.
   *
   * Type []int32, versions 0+.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentValue.json TopicPartitions.Partitions
   */
  partitions: readonly number[];
  /**
   * For each of `partitions`, the member epoch at which it was assigned. An offset commit with a
   * stale epoch is accepted if that epoch is at least this one. Older records lack it, and
   * `memberEpoch` applies.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 0 in 0+.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentValue.json TopicPartitions.AssignmentEpochs
   */
  assignmentEpochs: readonly number[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ConsumerGroupCurrentMemberAssignmentValueTopicPartitions. Omitted fields get their default value.
 */
export interface ConsumerGroupCurrentMemberAssignmentValueTopicPartitionsInit {
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode ConsumerGroupCurrentMemberAssignmentValueTopicPartitions.topicId}.
   */
  topicId: string;
  /**
   * The indexes of the partitions within the topic, in no particular order. `assignmentEpochs` uses
   * the same order.
   *
   * Type []int32, versions 0+.
   * See {@linkcode ConsumerGroupCurrentMemberAssignmentValueTopicPartitions.partitions}.
   */
  partitions: readonly number[];
  /**
   * For each of `partitions`, the member epoch at which it was assigned. An offset commit with a
   * stale epoch is accepted if that epoch is at least this one. Older records lack it, and
   * `memberEpoch` applies.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 0 in 0+.
   * See {@linkcode ConsumerGroupCurrentMemberAssignmentValueTopicPartitions.assignmentEpochs}.
   */
  assignmentEpochs?: readonly number[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * How far one member of a consumer group has converged to its target assignment (KIP-848). The
 * group coordinator writes it to `__consumer_offsets` whenever the member's epoch, state or
 * partitions change. A tombstone is written when the member is removed.
 *
 * The value of a coordinator record of type 8. Versions: 0. Flexible versions: 0+.
 */
export interface ConsumerGroupCurrentMemberAssignmentValue {
  /**
   * The epoch that the member must send in its heartbeats. It is -2
   * (`MemberEpoch.LEAVE_GROUP_STATIC`) while a static member has left temporarily and keeps its
   * partitions.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentValue.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * The member's epoch before the last update. In case a response was lost, the coordinator still
   * accepts it in a heartbeat that reports only assigned partitions.
   *
   * Type int32, versions 0+.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentValue.json PreviousMemberEpoch
   */
  previousMemberEpoch: number;
  /**
   * 0 if the member is stable, 1 if it must still revoke partitions, and 2 if it is waiting for
   * other members to release partitions of its target.
   *
   * Type int8, versions 0+.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentValue.json State
   */
  state: number;
  /**
   * The partitions that the member may consume now, by topic. It excludes those being revoked and
   * those that another member has not yet released.
   *
   * Type []TopicPartitions, versions 0+.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentValue.json AssignedPartitions
   */
  assignedPartitions: readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitions[];
  /**
   * The partitions that the member must stop consuming. No other member receives them until a
   * heartbeat no longer reports them as owned, or the member is removed.
   *
   * Type []TopicPartitions, versions 0+.
   *
   * @generated from ConsumerGroupCurrentMemberAssignmentValue.json PartitionsPendingRevocation
   */
  partitionsPendingRevocation: readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitions[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * How far one member of a consumer group has converged to its target assignment (KIP-848). The
 * group coordinator writes it to `__consumer_offsets` whenever the member's epoch, state or
 * partitions change. A tombstone is written when the member is removed.
 *
 * The input for encoding ConsumerGroupCurrentMemberAssignmentValue. Omitted fields get their default value.
 */
export interface ConsumerGroupCurrentMemberAssignmentValueInit {
  /**
   * The epoch that the member must send in its heartbeats. It is -2
   * (`MemberEpoch.LEAVE_GROUP_STATIC`) while a static member has left temporarily and keeps its
   * partitions.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupCurrentMemberAssignmentValue.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * The member's epoch before the last update. In case a response was lost, the coordinator still
   * accepts it in a heartbeat that reports only assigned partitions.
   *
   * Type int32, versions 0+.
   * See {@linkcode ConsumerGroupCurrentMemberAssignmentValue.previousMemberEpoch}.
   */
  previousMemberEpoch: number;
  /**
   * 0 if the member is stable, 1 if it must still revoke partitions, and 2 if it is waiting for
   * other members to release partitions of its target.
   *
   * Type int8, versions 0+.
   * See {@linkcode ConsumerGroupCurrentMemberAssignmentValue.state}.
   */
  state: number;
  /**
   * The partitions that the member may consume now, by topic. It excludes those being revoked and
   * those that another member has not yet released.
   *
   * Type []TopicPartitions, versions 0+.
   * See {@linkcode ConsumerGroupCurrentMemberAssignmentValue.assignedPartitions}.
   */
  assignedPartitions: readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitionsInit[];
  /**
   * The partitions that the member must stop consuming. No other member receives them until a
   * heartbeat no longer reports them as owned, or the member is removed.
   *
   * Type []TopicPartitions, versions 0+.
   * See {@linkcode ConsumerGroupCurrentMemberAssignmentValue.partitionsPendingRevocation}.
   */
  partitionsPendingRevocation: readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitionsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readConsumerGroupCurrentMemberAssignmentValueTopicPartitionsTag(
  r: Reader,
  m: ConsumerGroupCurrentMemberAssignmentValueTopicPartitions,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.assignmentEpochs = readList(
        r,
        readNullableCount(r, "assignmentEpochs", COMPACT, 4),
        readInt32,
      );
      return true;
  }
  return false;
}

function readConsumerGroupCurrentMemberAssignmentValueTopicPartitionsList(
  r: Reader,
  n: number,
): readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitions[] {
  const list = allocateList<ConsumerGroupCurrentMemberAssignmentValueTopicPartitions>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ConsumerGroupCurrentMemberAssignmentValueTopicPartitions = {
      topicId: readUuid(r, "topicId"),
      partitions: readInt32s(r, "partitions", COMPACT),
      assignmentEpochs: EMPTY,
    };
    readTags(r, m, readConsumerGroupCurrentMemberAssignmentValueTopicPartitionsTag);
    r.up();
    list[i] = m;
  }
  return list;
}

function readConsumerGroupCurrentMemberAssignmentValue(
  r: Reader,
): ConsumerGroupCurrentMemberAssignmentValue {
  const m: ConsumerGroupCurrentMemberAssignmentValue = {
    memberEpoch: readInt32(r, "memberEpoch"),
    previousMemberEpoch: readInt32(r, "previousMemberEpoch"),
    state: readInt8(r, "state"),
    assignedPartitions: readConsumerGroupCurrentMemberAssignmentValueTopicPartitionsList(
      r,
      readCount(r, "assignedPartitions", COMPACT, 18),
    ),
    partitionsPendingRevocation: readConsumerGroupCurrentMemberAssignmentValueTopicPartitionsList(
      r,
      readCount(r, "partitionsPendingRevocation", COMPACT, 18),
    ),
  };
  readTags(r, m);
  return m;
}

function writeConsumerGroupCurrentMemberAssignmentValueTopicPartitionsList(
  w: Writer,
  list: readonly ConsumerGroupCurrentMemberAssignmentValueTopicPartitionsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { topicId, partitions, assignmentEpochs = EMPTY, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.AssignmentEpochs !== undefined || raw.assignment_epochs !== undefined) {
      checkSpelling(w, m, "assignmentEpochs");
    }
    writeUuid(w, "topicId", topicId);
    writeInt32s(w, "partitions", partitions, COMPACT);
    const hasAssignmentEpochs = !isEmptyList(assignmentEpochs);
    let unknown = writeTagCount(w, unknownTaggedFields, hasAssignmentEpochs ? 1 : 0);
    unknown = writeTagsBefore(w, unknown, 0);
    if (hasAssignmentEpochs) {
      const p = startTag(w, 0);
      writeList(
        w,
        assignmentEpochs,
        writeNullableCount(w, "assignmentEpochs", assignmentEpochs, COMPACT),
        writeInt32,
      );
      endTag(w, p);
    }
    writeTagsBefore(w, unknown);
    w.up();
  }
}

function writeConsumerGroupCurrentMemberAssignmentValue(
  w: Writer,
  m: ConsumerGroupCurrentMemberAssignmentValueInit,
): void {
  const {
    memberEpoch,
    previousMemberEpoch,
    state,
    assignedPartitions,
    partitionsPendingRevocation,
    unknownTaggedFields,
  } = m;
  let p = w.reserve(9);
  p = putInt32(w, p, "memberEpoch", memberEpoch);
  p = putInt32(w, p, "previousMemberEpoch", previousMemberEpoch);
  putInt8(w, p, "state", state);
  writeConsumerGroupCurrentMemberAssignmentValueTopicPartitionsList(
    w,
    assignedPartitions,
    writeCount(w, "assignedPartitions", assignedPartitions, COMPACT),
  );
  writeConsumerGroupCurrentMemberAssignmentValueTopicPartitionsList(
    w,
    partitionsPendingRevocation,
    writeCount(w, "partitionsPendingRevocation", partitionsPendingRevocation, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const consumerGroupCurrentMemberAssignmentValueTopicPartitionsShape: StructShape = {
  fields: [
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
    {
      name: "assignmentEpochs",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
    },
  ],
};

/** Describes ConsumerGroupCurrentMemberAssignmentValue for `formatJson` and `parseJson`. */
export const consumerGroupCurrentMemberAssignmentValueShape: Shape<
  ConsumerGroupCurrentMemberAssignmentValue
> = {
  name: "ConsumerGroupCurrentMemberAssignmentValue",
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
      struct: consumerGroupCurrentMemberAssignmentValueTopicPartitionsShape,
    },
    {
      name: "partitionsPendingRevocation",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: consumerGroupCurrentMemberAssignmentValueTopicPartitionsShape,
    },
  ],
};
