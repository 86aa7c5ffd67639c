// Generated from schemas/group/StreamsGroupTargetAssignmentMetadataValue.json. Do not edit.

/**
 * The StreamsGroupTargetAssignmentMetadataValue message, versions 0.
 *
 * The epoch of a streams group's target assignment (KIP-1071). The group coordinator writes it to
 * `__consumer_offsets` after the members' targets, each time it computes an assignment. A
 * tombstone is written when the group is deleted.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  type DecodeOptions,
  endTag,
  type InvalidText,
  type MessageCodec,
  type Reader,
  readInt32,
  readInt64,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type TaggedField,
  writeInt32,
  writeInt64,
  type Writer,
  writeTagCount,
  writeTagsBefore,
} from "../wire/mod.ts";

/**
 * Decodes a StreamsGroupTargetAssignmentMetadataValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeStreamsGroupTargetAssignmentMetadataValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupTargetAssignmentMetadataValue {
  return runDecode(
    "StreamsGroupTargetAssignmentMetadataValue",
    0,
    0,
    readStreamsGroupTargetAssignmentMetadataValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes a StreamsGroupTargetAssignmentMetadataValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeStreamsGroupTargetAssignmentMetadataValue(
  message: StreamsGroupTargetAssignmentMetadataValueInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupTargetAssignmentMetadataValue",
    0,
    0,
    writeStreamsGroupTargetAssignmentMetadataValue,
    message,
    version,
  );
}

/** The codec of StreamsGroupTargetAssignmentMetadataValue, for registries and tracing. */
export const StreamsGroupTargetAssignmentMetadataValueCodec: MessageCodec<
  StreamsGroupTargetAssignmentMetadataValue,
  StreamsGroupTargetAssignmentMetadataValueInit
> = {
  name: "StreamsGroupTargetAssignmentMetadataValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 20,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeStreamsGroupTargetAssignmentMetadataValue,
  encode: encodeStreamsGroupTargetAssignmentMetadataValue,
};

/**
 * The epoch of a streams group's target assignment (KIP-1071). The group coordinator writes it to
 * `__consumer_offsets` after the members' targets, each time it computes an assignment. A
 * tombstone is written when the group is deleted.
 *
 * The value of a coordinator record of type 20. Versions: 0. Flexible versions: 0+.
 */
export interface StreamsGroupTargetAssignmentMetadataValue {
  /**
   * The group epoch for which the target assignment was computed. While the group epoch is higher,
   * a new assignment is due. Members reach this epoch as they reconcile.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupTargetAssignmentMetadataValue.json AssignmentEpoch
   */
  assignmentEpoch: number;
  /**
   * When the assignment was computed, in milliseconds since the Unix epoch, or 0 if it is not
   * known. The next one is not computed until `group.streams.assignment.interval.ms` has passed
   * (KIP-1263).
   *
   * Type int64, versions 0+, tag 0 in 0+, default 0, ignorable.
   *
   * @generated from StreamsGroupTargetAssignmentMetadataValue.json AssignmentTimestamp
   */
  assignmentTimestamp: bigint;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The epoch of a streams group's target assignment (KIP-1071). The group coordinator writes it to
 * `__consumer_offsets` after the members' targets, each time it computes an assignment. A
 * tombstone is written when the group is deleted.
 *
 * The input for encoding StreamsGroupTargetAssignmentMetadataValue. Omitted fields get their default value.
 */
export interface StreamsGroupTargetAssignmentMetadataValueInit {
  /**
   * The group epoch for which the target assignment was computed. While the group epoch is higher,
   * a new assignment is due. Members reach this epoch as they reconcile.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupTargetAssignmentMetadataValue.assignmentEpoch}.
   */
  assignmentEpoch: number;
  /**
   * When the assignment was computed, in milliseconds since the Unix epoch, or 0 if it is not
   * known. The next one is not computed until `group.streams.assignment.interval.ms` has passed
   * (KIP-1263).
   *
   * Type int64, versions 0+, tag 0 in 0+, default 0, ignorable.
   * See {@linkcode StreamsGroupTargetAssignmentMetadataValue.assignmentTimestamp}.
   */
  assignmentTimestamp?: bigint | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupTargetAssignmentMetadataValueTag(
  r: Reader,
  m: StreamsGroupTargetAssignmentMetadataValue,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.assignmentTimestamp = readInt64(r, "assignmentTimestamp");
      return true;
  }
  return false;
}

function readStreamsGroupTargetAssignmentMetadataValue(
  r: Reader,
): StreamsGroupTargetAssignmentMetadataValue {
  const m: StreamsGroupTargetAssignmentMetadataValue = {
    assignmentEpoch: readInt32(r, "assignmentEpoch"),
    assignmentTimestamp: 0n,
  };
  readTags(r, m, readStreamsGroupTargetAssignmentMetadataValueTag);
  return m;
}

function writeStreamsGroupTargetAssignmentMetadataValue(
  w: Writer,
  m: StreamsGroupTargetAssignmentMetadataValueInit,
): void {
  const { assignmentEpoch, assignmentTimestamp = 0n, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.AssignmentTimestamp !== undefined || raw.assignment_timestamp !== undefined) {
    checkSpelling(w, m, "assignmentTimestamp");
  }
  writeInt32(w, "assignmentEpoch", assignmentEpoch);
  const hasAssignmentTimestamp = assignmentTimestamp !== 0n;
  let unknown = writeTagCount(w, unknownTaggedFields, hasAssignmentTimestamp ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasAssignmentTimestamp) {
    const p = startTag(w, 0);
    writeInt64(w, "assignmentTimestamp", assignmentTimestamp);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/** Describes StreamsGroupTargetAssignmentMetadataValue for `formatJson` and `parseJson`. */
export const streamsGroupTargetAssignmentMetadataValueShape: Shape<
  StreamsGroupTargetAssignmentMetadataValue
> = {
  name: "StreamsGroupTargetAssignmentMetadataValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "assignmentEpoch", type: "int32", versions: [0, 32767] },
    {
      name: "assignmentTimestamp",
      type: "int64",
      versions: [0, 32767],
      tagged: [0, 32767],
      ignorable: true,
    },
  ],
};
