// Generated from schemas/group/ShareGroupCurrentMemberAssignmentValue.json. Do not edit.

/**
 * The ShareGroupCurrentMemberAssignmentValue message, versions 0.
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

/**
 * The codec of ShareGroupCurrentMemberAssignmentValue, for registries, `encodeInto` and tracing.
 */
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

/** A struct in ShareGroupCurrentMemberAssignmentValue, versions 0. */
export interface ShareGroupCurrentMemberAssignmentValueTopicPartitions {
  /**
   * Type uuid, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json TopicPartitions.TopicId
   */
  topicId: string;
  /**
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
  /** See {@linkcode ShareGroupCurrentMemberAssignmentValueTopicPartitions.topicId}. */
  topicId: string;
  /** See {@linkcode ShareGroupCurrentMemberAssignmentValueTopicPartitions.partitions}. */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** The value of a coordinator record of type 14. Versions: 0. Flexible versions: 0+. */
export interface ShareGroupCurrentMemberAssignmentValue {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json PreviousMemberEpoch
   */
  previousMemberEpoch: number;
  /**
   * Type int8, versions 0+.
   *
   * @generated from ShareGroupCurrentMemberAssignmentValue.json State
   */
  state: number;
  /**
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
 * The input for encoding ShareGroupCurrentMemberAssignmentValue. Omitted fields get their default value.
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

/** Describes ShareGroupCurrentMemberAssignmentValue for `formatJson` and `parseJson`. */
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
