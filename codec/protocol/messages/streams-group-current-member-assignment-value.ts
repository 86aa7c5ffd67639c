// Generated from schemas/group/StreamsGroupCurrentMemberAssignmentValue.json. Do not edit.

/**
 * StreamsGroupCurrentMemberAssignmentValue (coordinator-value, key 22), versions 0.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
  COMPACT,
  decodeCachedText,
  type DecodeOptions,
  EMPTY,
  endTag,
  type InvalidText,
  isEmptyList,
  type MessageCodec,
  orNull,
  putInt32,
  putInt8,
  readCount,
  type Reader,
  readInt32,
  readInt32s,
  readInt8,
  readList,
  readNullableCount,
  readString,
  readTags,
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
  writeString,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes the body of a StreamsGroupCurrentMemberAssignmentValue.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after the version, an int16.
 * @param version The version of the message, 0 to 0.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 0.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodeStreamsGroupCurrentMemberAssignmentValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): StreamsGroupCurrentMemberAssignmentValue {
  return runDecode(
    "StreamsGroupCurrentMemberAssignmentValue",
    0,
    0,
    readStreamsGroupCurrentMemberAssignmentValue,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a StreamsGroupCurrentMemberAssignmentValue into an array of its own.
 *
 * @param version The version of the message, 0 to 0.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodeStreamsGroupCurrentMemberAssignmentValue(
  message: StreamsGroupCurrentMemberAssignmentValueInit,
  version: number,
): Bytes {
  return runEncode(
    "StreamsGroupCurrentMemberAssignmentValue",
    0,
    0,
    writeStreamsGroupCurrentMemberAssignmentValue,
    message,
    version,
  );
}

/** Both directions of StreamsGroupCurrentMemberAssignmentValue, for registries. */
export const StreamsGroupCurrentMemberAssignmentValueCodec: MessageCodec<
  StreamsGroupCurrentMemberAssignmentValue,
  StreamsGroupCurrentMemberAssignmentValueInit
> = {
  name: "StreamsGroupCurrentMemberAssignmentValue",
  type: "coordinator-value",
  module: "group",
  apiKey: 22,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeStreamsGroupCurrentMemberAssignmentValue,
  encode: encodeStreamsGroupCurrentMemberAssignmentValue,
  write: writeStreamsGroupCurrentMemberAssignmentValue,
};

/** Part of StreamsGroupCurrentMemberAssignmentValue, versions 0. */
export interface StreamsGroupCurrentMemberAssignmentValueTaskIds {
  /**
   * string, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json TaskIds.SubtopologyId
   */
  subtopologyId: string;
  /**
   * []int32, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json TaskIds.Partitions
   */
  partitions: readonly number[];
  /**
   * []int32, versions 0+, nullable 0+, tag 0 in 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json TaskIds.AssignmentEpochs
   */
  assignmentEpochs: readonly number[] | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * What encoders take for StreamsGroupCurrentMemberAssignmentValueTaskIds; fields with a default may be left out.
 */
export interface StreamsGroupCurrentMemberAssignmentValueTaskIdsInit {
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValueTaskIds.subtopologyId}. */
  subtopologyId: string;
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValueTaskIds.partitions}. */
  partitions: readonly number[];
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValueTaskIds.assignmentEpochs}. */
  assignmentEpochs?: readonly number[] | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * StreamsGroupCurrentMemberAssignmentValue: the value of a coordinator's record, key 22, versions 0, flexible versions 0+.
 */
export interface StreamsGroupCurrentMemberAssignmentValue {
  /**
   * int32, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * int32, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json PreviousMemberEpoch
   */
  previousMemberEpoch: number;
  /**
   * int8, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json State
   */
  state: number;
  /**
   * []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json ActiveTasks
   */
  activeTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
  /**
   * []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json StandbyTasks
   */
  standbyTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
  /**
   * []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json WarmupTasks
   */
  warmupTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
  /**
   * []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json ActiveTasksPendingRevocation
   */
  activeTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
  /**
   * []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json StandbyTasksPendingRevocation
   */
  standbyTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
  /**
   * []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json WarmupTasksPendingRevocation
   */
  warmupTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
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
 * What encoders take for StreamsGroupCurrentMemberAssignmentValue; fields with a default may be left out.
 */
export interface StreamsGroupCurrentMemberAssignmentValueInit {
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValue.memberEpoch}. */
  memberEpoch: number;
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValue.previousMemberEpoch}. */
  previousMemberEpoch: number;
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValue.state}. */
  state: number;
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValue.activeTasks}. */
  activeTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValue.standbyTasks}. */
  standbyTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValue.warmupTasks}. */
  warmupTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValue.activeTasksPendingRevocation}. */
  activeTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValue.standbyTasksPendingRevocation}. */
  standbyTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /** See {@linkcode StreamsGroupCurrentMemberAssignmentValue.warmupTasksPendingRevocation}. */
  warmupTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupCurrentMemberAssignmentValueTaskIdsTag(
  r: Reader,
  m: StreamsGroupCurrentMemberAssignmentValueTaskIds,
  tag: number,
): boolean {
  switch (tag) {
    case 0:
      m.assignmentEpochs = orNull(
        readNullableCount(r, "assignmentEpochs", COMPACT, 4),
        (n) => readList(r, n, readInt32),
      );
      return true;
  }
  return false;
}

function readStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
  r: Reader,
  n: number,
): readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[] {
  const list = allocateList<StreamsGroupCurrentMemberAssignmentValueTaskIds>(r, n, 56);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: StreamsGroupCurrentMemberAssignmentValueTaskIds = {
      subtopologyId: readString(r, "subtopologyId", COMPACT, decodeCachedText),
      partitions: readInt32s(r, "partitions", COMPACT),
      assignmentEpochs: EMPTY,
    };
    readTags(r, m, readStreamsGroupCurrentMemberAssignmentValueTaskIdsTag);
    r.up();
    list[i] = m;
  }
  return list;
}

function readStreamsGroupCurrentMemberAssignmentValue(
  r: Reader,
): StreamsGroupCurrentMemberAssignmentValue {
  const m: StreamsGroupCurrentMemberAssignmentValue = {
    memberEpoch: readInt32(r, "memberEpoch"),
    previousMemberEpoch: readInt32(r, "previousMemberEpoch"),
    state: readInt8(r, "state"),
    activeTasks: readStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
      r,
      readCount(r, "activeTasks", COMPACT, 3),
    ),
    standbyTasks: readStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
      r,
      readCount(r, "standbyTasks", COMPACT, 3),
    ),
    warmupTasks: readStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
      r,
      readCount(r, "warmupTasks", COMPACT, 3),
    ),
    activeTasksPendingRevocation: readStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
      r,
      readCount(r, "activeTasksPendingRevocation", COMPACT, 3),
    ),
    standbyTasksPendingRevocation: readStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
      r,
      readCount(r, "standbyTasksPendingRevocation", COMPACT, 3),
    ),
    warmupTasksPendingRevocation: readStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
      r,
      readCount(r, "warmupTasksPendingRevocation", COMPACT, 3),
    ),
  };
  readTags(r, m);
  return m;
}

function writeStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
  w: Writer,
  list: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.intoElement(i, m);
    const { subtopologyId, partitions, assignmentEpochs = EMPTY, unknownTaggedFields } = m;
    writeString(w, "subtopologyId", subtopologyId, COMPACT);
    writeInt32s(w, "partitions", partitions, COMPACT);
    const sendsAssignmentEpochs = !isEmptyList(assignmentEpochs);
    let unknown = writeTagCount(w, unknownTaggedFields, sendsAssignmentEpochs ? 1 : 0);
    unknown = writeTagsBefore(w, unknown, 0);
    if (sendsAssignmentEpochs) {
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

function writeStreamsGroupCurrentMemberAssignmentValue(
  w: Writer,
  m: StreamsGroupCurrentMemberAssignmentValueInit,
): void {
  const {
    memberEpoch,
    previousMemberEpoch,
    state,
    activeTasks,
    standbyTasks,
    warmupTasks,
    activeTasksPendingRevocation,
    standbyTasksPendingRevocation,
    warmupTasksPendingRevocation,
    unknownTaggedFields,
  } = m;
  const atMemberEpoch = w.reserve(9);
  putInt32(w, atMemberEpoch, "memberEpoch", memberEpoch);
  putInt32(w, atMemberEpoch + 4, "previousMemberEpoch", previousMemberEpoch);
  putInt8(w, atMemberEpoch + 8, "state", state);
  writeStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
    w,
    activeTasks,
    writeCount(w, "activeTasks", activeTasks, COMPACT),
  );
  writeStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
    w,
    standbyTasks,
    writeCount(w, "standbyTasks", standbyTasks, COMPACT),
  );
  writeStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
    w,
    warmupTasks,
    writeCount(w, "warmupTasks", warmupTasks, COMPACT),
  );
  writeStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
    w,
    activeTasksPendingRevocation,
    writeCount(w, "activeTasksPendingRevocation", activeTasksPendingRevocation, COMPACT),
  );
  writeStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
    w,
    standbyTasksPendingRevocation,
    writeCount(w, "standbyTasksPendingRevocation", standbyTasksPendingRevocation, COMPACT),
  );
  writeStreamsGroupCurrentMemberAssignmentValueTaskIdsList(
    w,
    warmupTasksPendingRevocation,
    writeCount(w, "warmupTasksPendingRevocation", warmupTasksPendingRevocation, COMPACT),
  );
  writeUnknownTags(w, unknownTaggedFields);
}

const streamsGroupCurrentMemberAssignmentValueTaskIdsShape: StructShape = {
  fields: [
    { name: "subtopologyId", type: "string", versions: [0, 32767] },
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

/** The shape of StreamsGroupCurrentMemberAssignmentValue. */
export const streamsGroupCurrentMemberAssignmentValueShape: Shape = {
  name: "StreamsGroupCurrentMemberAssignmentValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "memberEpoch", type: "int32", versions: [0, 32767] },
    { name: "previousMemberEpoch", type: "int32", versions: [0, 32767] },
    { name: "state", type: "int8", versions: [0, 32767] },
    {
      name: "activeTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupCurrentMemberAssignmentValueTaskIdsShape,
    },
    {
      name: "standbyTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupCurrentMemberAssignmentValueTaskIdsShape,
    },
    {
      name: "warmupTasks",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupCurrentMemberAssignmentValueTaskIdsShape,
    },
    {
      name: "activeTasksPendingRevocation",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupCurrentMemberAssignmentValueTaskIdsShape,
    },
    {
      name: "standbyTasksPendingRevocation",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupCurrentMemberAssignmentValueTaskIdsShape,
    },
    {
      name: "warmupTasksPendingRevocation",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: streamsGroupCurrentMemberAssignmentValueTaskIdsShape,
    },
  ],
};
