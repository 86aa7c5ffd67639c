// Generated from schemas/group/ShareGroupCurrentMemberAssignmentValue.json. Do not edit.

/**
 * ShareGroupCurrentMemberAssignmentValue (coordinator-value, key 14), versions 0.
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
 * Decodes the body of a ShareGroupCurrentMemberAssignmentValue.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the version, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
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
 * Encodes the body of a ShareGroupCurrentMemberAssignmentValue into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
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

/** Both directions of ShareGroupCurrentMemberAssignmentValue, for registries. */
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
  write: writeShareGroupCurrentMemberAssignmentValue,
};

/** Part of ShareGroupCurrentMemberAssignmentValue, versions 0. */
export interface ShareGroupCurrentMemberAssignmentValueTopicPartitions {
  /**
   * uuid, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json TopicPartitions.Partitions
   */
  partitions: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for ShareGroupCurrentMemberAssignmentValueTopicPartitions; fields with a default may be left out.
 */
export interface ShareGroupCurrentMemberAssignmentValueTopicPartitionsInit {
  /** See {@linkcode ShareGroupCurrentMemberAssignmentValueTopicPartitions.topicId}. */
  topicId: string;
  /** See {@linkcode ShareGroupCurrentMemberAssignmentValueTopicPartitions.partitions}. */
  partitions: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * ShareGroupCurrentMemberAssignmentValue: the value of a coordinator's record, key 14, versions 0, flexible versions 0+.
 */
export interface ShareGroupCurrentMemberAssignmentValue {
  /**
   * int32, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * int32, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json PreviousMemberEpoch
   */
  previousMemberEpoch: number;
  /**
   * int8, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json State
   */
  state: number;
  /**
   * []TopicPartitions, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json AssignedPartitions
   */
  assignedPartitions: readonly ShareGroupCurrentMemberAssignmentValueTopicPartitions[];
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
 * What encoders take for ShareGroupCurrentMemberAssignmentValue; fields with a default may be left out.
 */
export interface ShareGroupCurrentMemberAssignmentValueInit {
  /** See {@linkcode ShareGroupCurrentMemberAssignmentValue.memberEpoch}. */
  memberEpoch: number;
  /** See {@linkcode ShareGroupCurrentMemberAssignmentValue.previousMemberEpoch}. */
  previousMemberEpoch: number;
  /** See {@linkcode ShareGroupCurrentMemberAssignmentValue.state}. */
  state: number;
  /** See {@linkcode ShareGroupCurrentMemberAssignmentValue.assignedPartitions}. */
  assignedPartitions: readonly ShareGroupCurrentMemberAssignmentValueTopicPartitionsInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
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
    w.intoElement(i, m);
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
  const atMemberEpoch = w.reserve(9);
  putInt32(w, atMemberEpoch, "memberEpoch", memberEpoch);
  putInt32(w, atMemberEpoch + 4, "previousMemberEpoch", previousMemberEpoch);
  putInt8(w, atMemberEpoch + 8, "state", state);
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

/** The shape of ShareGroupCurrentMemberAssignmentValue. */
export const shareGroupCurrentMemberAssignmentValueShape: Shape = {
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
