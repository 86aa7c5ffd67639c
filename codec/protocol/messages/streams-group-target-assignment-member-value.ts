// Generated from schemas/group/StreamsGroupTargetAssignmentMemberValue.json. Do not edit.

/**
 * StreamsGroupTargetAssignmentMemberValue (coordinator-value, key 21), versions 0.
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
  readInt32s,
  readString,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32s,
  type Writer,
  writeString,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a StreamsGroupTargetAssignmentMemberValue.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the version, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeStreamsGroupTargetAssignmentMemberValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupTargetAssignmentMemberValue {
  return runDecode(
    "StreamsGroupTargetAssignmentMemberValue",
    0,
    0,
    readStreamsGroupTargetAssignmentMemberValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a StreamsGroupTargetAssignmentMemberValue into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeStreamsGroupTargetAssignmentMemberValue(
  message: StreamsGroupTargetAssignmentMemberValueInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupTargetAssignmentMemberValue",
    0,
    0,
    writeStreamsGroupTargetAssignmentMemberValue,
    message,
    version,
  );
}

/** Both directions of StreamsGroupTargetAssignmentMemberValue, for registries. */
export const StreamsGroupTargetAssignmentMemberValueCodec: MessageCodec<
  StreamsGroupTargetAssignmentMemberValue,
  StreamsGroupTargetAssignmentMemberValueInit
> = {
  name: "StreamsGroupTargetAssignmentMemberValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 21,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeStreamsGroupTargetAssignmentMemberValue,
  encode: encodeStreamsGroupTargetAssignmentMemberValue,
  write: writeStreamsGroupTargetAssignmentMemberValue,
};

/** Part of StreamsGroupTargetAssignmentMemberValue, versions 0. */
export interface StreamsGroupTargetAssignmentMemberValueTaskIds {
  /**
   * string, versions 0+.
   *
   * @generated from StreamsGroupTargetAssignmentMemberValue.json TaskIds.SubtopologyId
   */
  subtopologyId: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from StreamsGroupTargetAssignmentMemberValue.json TaskIds.Partitions
   */
  partitions: readonly number[];
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for StreamsGroupTargetAssignmentMemberValueTaskIds; fields with a default may be left out.
 */
export interface StreamsGroupTargetAssignmentMemberValueTaskIdsInit {
  /** See {@linkcode StreamsGroupTargetAssignmentMemberValueTaskIds.subtopologyId}. */
  subtopologyId: string;
  /** See {@linkcode StreamsGroupTargetAssignmentMemberValueTaskIds.partitions}. */
  partitions: readonly number[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * StreamsGroupTargetAssignmentMemberValue: the value of a coordinator's record, key 21, versions 0, flexible versions 0+.
 */
export interface StreamsGroupTargetAssignmentMemberValue {
  /**
   * []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupTargetAssignmentMemberValue.json ActiveTasks
   */
  activeTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[];
  /**
   * []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupTargetAssignmentMemberValue.json StandbyTasks
   */
  standbyTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[];
  /**
   * []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupTargetAssignmentMemberValue.json WarmupTasks
   */
  warmupTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[];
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
 * What encoders take for StreamsGroupTargetAssignmentMemberValue; fields with a default may be left out.
 */
export interface StreamsGroupTargetAssignmentMemberValueInit {
  /** See {@linkcode StreamsGroupTargetAssignmentMemberValue.activeTasks}. */
  activeTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIdsInit[];
  /** See {@linkcode StreamsGroupTargetAssignmentMemberValue.standbyTasks}. */
  standbyTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIdsInit[];
  /** See {@linkcode StreamsGroupTargetAssignmentMemberValue.warmupTasks}. */
  warmupTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIdsInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupTargetAssignmentMemberValueTaskIdsList(
  r: Reader,
  n: number,
): readonly StreamsGroupTargetAssignmentMemberValueTaskIds[] {
  const list = allocateList<StreamsGroupTargetAssignmentMemberValueTaskIds>(r, n, 48);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupTargetAssignmentMemberValueTaskIds = {
      subtopologyId: readString(r, "subtopologyId", COMPACT, decodeCachedText),
      partitions: readInt32s(r, "partitions", COMPACT),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupTargetAssignmentMemberValue(
  r: Reader,
): StreamsGroupTargetAssignmentMemberValue {
  const m: StreamsGroupTargetAssignmentMemberValue = {
    activeTasks: readStreamsGroupTargetAssignmentMemberValueTaskIdsList(
      r,
      readCount(r, "activeTasks", COMPACT, 3),
    ),
    standbyTasks: readStreamsGroupTargetAssignmentMemberValueTaskIdsList(
      r,
      readCount(r, "standbyTasks", COMPACT, 3),
    ),
    warmupTasks: readStreamsGroupTargetAssignmentMemberValueTaskIdsList(
      r,
      readCount(r, "warmupTasks", COMPACT, 3),
    ),
  };
  readTags(r, m);
  return m;
}

function writeStreamsGroupTargetAssignmentMemberValueTaskIdsList(
  w: Writer,
  list: readonly StreamsGroupTargetAssignmentMemberValueTaskIdsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { subtopologyId, partitions, unknownTaggedFields } = m;
    writeString(w, "subtopologyId", subtopologyId, COMPACT);
    writeInt32s(w, "partitions", partitions, COMPACT);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeStreamsGroupTargetAssignmentMemberValue(
  w: Writer,
  m: StreamsGroupTargetAssignmentMemberValueInit,
): void {
  const { activeTasks, standbyTasks, warmupTasks, unknownTaggedFields } = m;
  writeStreamsGroupTargetAssignmentMemberValueTaskIdsList(
    w,
    activeTasks,
    writeCount(w, "activeTasks", activeTasks, COMPACT),
  );
  writeStreamsGroupTargetAssignmentMemberValueTaskIdsList(
    w,
    standbyTasks,
    writeCount(w, "standbyTasks", standbyTasks, COMPACT),
  );
  writeStreamsGroupTargetAssignmentMemberValueTaskIdsList(
    w,
    warmupTasks,
    writeCount(w, "warmupTasks", warmupTasks, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const streamsGroupTargetAssignmentMemberValueTaskIdsShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767] },
    { name: "partitions", type: "int32", array: true, versions: [0, 32767] },
  ],
};

/** The shape of StreamsGroupTargetAssignmentMemberValue. */
export const streamsGroupTargetAssignmentMemberValueShape: Shape = {
  name: "StreamsGroupTargetAssignmentMemberValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    {
      name: "activeTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTargetAssignmentMemberValueTaskIdsShape,
    },
    {
      name: "standbyTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTargetAssignmentMemberValueTaskIdsShape,
    },
    {
      name: "warmupTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupTargetAssignmentMemberValueTaskIdsShape,
    },
  ],
};
