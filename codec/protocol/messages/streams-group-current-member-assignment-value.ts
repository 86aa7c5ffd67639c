// Generated from schemas/group/StreamsGroupCurrentMemberAssignmentValue.json. Do not edit.

/**
 * The StreamsGroupCurrentMemberAssignmentValue message, versions 0.
 *
 * How far one member of a streams group has converged to its target assignment (KIP-1071). The
 * group coordinator writes it to `__consumer_offsets` whenever the member's epoch, state or tasks
 * change. A tombstone is written when the member is removed.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  decodeCachedText,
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
 * Decodes a StreamsGroupCurrentMemberAssignmentValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a StreamsGroupCurrentMemberAssignmentValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of StreamsGroupCurrentMemberAssignmentValue, for registries and tracing. */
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
};

/** A struct in StreamsGroupCurrentMemberAssignmentValue, versions 0. */
export interface StreamsGroupCurrentMemberAssignmentValueTaskIds {
  /**
   * The subtopology that these tasks run, as named in the group's StreamsGroupTopologyValue.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json TaskIds.SubtopologyId
   */
  subtopologyId: string;
  /**
   * One partition index for each task, in ascending order. A task is identified by its subtopology
   * and the index of the input partitions that it processes.
   *
   * Type []int32, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json TaskIds.Partitions
   */
  partitions: readonly number[];
  /**
   * For each of `partitions`, the member epoch at which the task was assigned. An offset commit
   * with a stale epoch is accepted if that epoch is at least this one. It is set only for active
   * tasks.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 0 in 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json TaskIds.AssignmentEpochs
   */
  assignmentEpochs: readonly number[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupCurrentMemberAssignmentValueTaskIds. Omitted fields get their default value.
 */
export interface StreamsGroupCurrentMemberAssignmentValueTaskIdsInit {
  /**
   * The subtopology that these tasks run, as named in the group's StreamsGroupTopologyValue.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValueTaskIds.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * One partition index for each task, in ascending order. A task is identified by its subtopology
   * and the index of the input partitions that it processes.
   *
   * Type []int32, versions 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValueTaskIds.partitions}.
   */
  partitions: readonly number[];
  /**
   * For each of `partitions`, the member epoch at which the task was assigned. An offset commit
   * with a stale epoch is accepted if that epoch is at least this one. It is set only for active
   * tasks.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 0 in 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValueTaskIds.assignmentEpochs}.
   */
  assignmentEpochs?: readonly number[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * How far one member of a streams group has converged to its target assignment (KIP-1071). The
 * group coordinator writes it to `__consumer_offsets` whenever the member's epoch, state or tasks
 * change. A tombstone is written when the member is removed.
 *
 * The value of a coordinator record of type 22. Versions: 0. Flexible versions: 0+.
 */
export interface StreamsGroupCurrentMemberAssignmentValue {
  /**
   * The epoch that the member must send in its heartbeats. It moves to the assignment epoch once
   * the member has revoked the tasks that are not in its target.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json MemberEpoch
   */
  memberEpoch: number;
  /**
   * The member's epoch before the last update. In case a response was lost, the coordinator still
   * accepts it in a heartbeat that reports only assigned tasks.
   *
   * Type int32, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json PreviousMemberEpoch
   */
  previousMemberEpoch: number;
  /**
   * 1 if the member is stable, 2 if it must still revoke tasks, and 3 if it is waiting for other
   * members to release tasks. These numbers differ from those of consumer groups.
   *
   * Type int8, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json State
   */
  state: number;
  /**
   * The tasks whose input the member may process now, by subtopology. A task is active on at most
   * one member.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json ActiveTasks
   */
  activeTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
  /**
   * The tasks for which the member now keeps a copy of the state from the changelog topics, without
   * processing input.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json StandbyTasks
   */
  standbyTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
  /**
   * The tasks whose state the member is now restoring, so that it can take them over once it has
   * caught up.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json WarmupTasks
   */
  warmupTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
  /**
   * The active tasks that the member must close. No other member can run them until a heartbeat no
   * longer reports them, or the member is removed.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json ActiveTasksPendingRevocation
   */
  activeTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
  /**
   * The standby tasks that were taken from the member, and that it has not yet reported as closed.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json StandbyTasksPendingRevocation
   */
  standbyTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
  /**
   * The warm-up tasks that were taken from the member, and that it has not yet reported as closed.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupCurrentMemberAssignmentValue.json WarmupTasksPendingRevocation
   */
  warmupTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIds[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * How far one member of a streams group has converged to its target assignment (KIP-1071). The
 * group coordinator writes it to `__consumer_offsets` whenever the member's epoch, state or tasks
 * change. A tombstone is written when the member is removed.
 *
 * The input for encoding StreamsGroupCurrentMemberAssignmentValue. Omitted fields get their default value.
 */
export interface StreamsGroupCurrentMemberAssignmentValueInit {
  /**
   * The epoch that the member must send in its heartbeats. It moves to the assignment epoch once
   * the member has revoked the tasks that are not in its target.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValue.memberEpoch}.
   */
  memberEpoch: number;
  /**
   * The member's epoch before the last update. In case a response was lost, the coordinator still
   * accepts it in a heartbeat that reports only assigned tasks.
   *
   * Type int32, versions 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValue.previousMemberEpoch}.
   */
  previousMemberEpoch: number;
  /**
   * 1 if the member is stable, 2 if it must still revoke tasks, and 3 if it is waiting for other
   * members to release tasks. These numbers differ from those of consumer groups.
   *
   * Type int8, versions 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValue.state}.
   */
  state: number;
  /**
   * The tasks whose input the member may process now, by subtopology. A task is active on at most
   * one member.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValue.activeTasks}.
   */
  activeTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /**
   * The tasks for which the member now keeps a copy of the state from the changelog topics, without
   * processing input.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValue.standbyTasks}.
   */
  standbyTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /**
   * The tasks whose state the member is now restoring, so that it can take them over once it has
   * caught up.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValue.warmupTasks}.
   */
  warmupTasks: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /**
   * The active tasks that the member must close. No other member can run them until a heartbeat no
   * longer reports them, or the member is removed.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValue.activeTasksPendingRevocation}.
   */
  activeTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /**
   * The standby tasks that were taken from the member, and that it has not yet reported as closed.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValue.standbyTasksPendingRevocation}.
   */
  standbyTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /**
   * The warm-up tasks that were taken from the member, and that it has not yet reported as closed.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupCurrentMemberAssignmentValue.warmupTasksPendingRevocation}.
   */
  warmupTasksPendingRevocation: readonly StreamsGroupCurrentMemberAssignmentValueTaskIdsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readStreamsGroupCurrentMemberAssignmentValueTaskIdsTag(
  r: Reader,
  m: StreamsGroupCurrentMemberAssignmentValueTaskIds,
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
    w.enterElement(i, m);
    const { subtopologyId, partitions, assignmentEpochs = EMPTY, unknownTaggedFields } = m;
    const raw: AnyStruct = m;
    if (raw.AssignmentEpochs !== undefined || raw.assignment_epochs !== undefined) {
      checkSpelling(w, m, "assignmentEpochs");
    }
    writeString(w, "subtopologyId", subtopologyId, COMPACT);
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
  let p = w.reserve(9);
  p = putInt32(w, p, "memberEpoch", memberEpoch);
  p = putInt32(w, p, "previousMemberEpoch", previousMemberEpoch);
  putInt8(w, p, "state", state);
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

/** Describes StreamsGroupCurrentMemberAssignmentValue for `formatJson` and `parseJson`. */
export const streamsGroupCurrentMemberAssignmentValueShape: Shape<
  StreamsGroupCurrentMemberAssignmentValue
> = {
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
