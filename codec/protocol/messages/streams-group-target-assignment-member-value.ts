// Generated from schemas/group/StreamsGroupTargetAssignmentMemberValue.json. Do not edit.

/**
 * The StreamsGroupTargetAssignmentMemberValue message, versions 0.
 *
 * The tasks that the assignor chose for one member of a streams group (KIP-1071). The group
 * coordinator writes it to `__consumer_offsets` when the member's target changes, and the member
 * converges to it through its heartbeats. A tombstone is written when the member is removed.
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
 * Decodes a StreamsGroupTargetAssignmentMemberValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a StreamsGroupTargetAssignmentMemberValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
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

/** The codec of StreamsGroupTargetAssignmentMemberValue, for registries and tracing. */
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
};

/** A struct in StreamsGroupTargetAssignmentMemberValue, versions 0. */
export interface StreamsGroupTargetAssignmentMemberValueTaskIds {
  /**
   * The subtopology that these tasks run, as named in the group's StreamsGroupTopologyValue.
   *
   * Type string, versions 0+.
   *
   * @generated from StreamsGroupTargetAssignmentMemberValue.json TaskIds.SubtopologyId
   */
  subtopologyId: string;
  /**
   * One partition index for each task, in ascending order. A task is identified by its subtopology
   * and the index of the input partitions that it processes.
   *
   * Type []int32, versions 0+.
   *
   * @generated from StreamsGroupTargetAssignmentMemberValue.json TaskIds.Partitions
   */
  partitions: readonly number[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding StreamsGroupTargetAssignmentMemberValueTaskIds. Omitted fields get their default value.
 */
export interface StreamsGroupTargetAssignmentMemberValueTaskIdsInit {
  /**
   * The subtopology that these tasks run, as named in the group's StreamsGroupTopologyValue.
   *
   * Type string, versions 0+.
   * See {@linkcode StreamsGroupTargetAssignmentMemberValueTaskIds.subtopologyId}.
   */
  subtopologyId: string;
  /**
   * One partition index for each task, in ascending order. A task is identified by its subtopology
   * and the index of the input partitions that it processes.
   *
   * Type []int32, versions 0+.
   * See {@linkcode StreamsGroupTargetAssignmentMemberValueTaskIds.partitions}.
   */
  partitions: readonly number[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The tasks that the assignor chose for one member of a streams group (KIP-1071). The group
 * coordinator writes it to `__consumer_offsets` when the member's target changes, and the member
 * converges to it through its heartbeats. A tombstone is written when the member is removed.
 *
 * The value of a coordinator record of type 21. Versions: 0. Flexible versions: 0+.
 */
export interface StreamsGroupTargetAssignmentMemberValue {
  /**
   * The tasks whose input the member should eventually process, by subtopology. Another member may
   * still have to revoke them first.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupTargetAssignmentMemberValue.json ActiveTasks
   */
  activeTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[];
  /**
   * The stateful tasks for which the member should keep a copy of the state, so that it can take
   * over quickly after a failure.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupTargetAssignmentMemberValue.json StandbyTasks
   */
  standbyTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[];
  /**
   * The tasks whose state the member should restore in preparation for taking them over.
   *
   * Type []TaskIds, versions 0+.
   *
   * @generated from StreamsGroupTargetAssignmentMemberValue.json WarmupTasks
   */
  warmupTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIds[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The tasks that the assignor chose for one member of a streams group (KIP-1071). The group
 * coordinator writes it to `__consumer_offsets` when the member's target changes, and the member
 * converges to it through its heartbeats. A tombstone is written when the member is removed.
 *
 * The input for encoding StreamsGroupTargetAssignmentMemberValue. Omitted fields get their default value.
 */
export interface StreamsGroupTargetAssignmentMemberValueInit {
  /**
   * The tasks whose input the member should eventually process, by subtopology. Another member may
   * still have to revoke them first.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupTargetAssignmentMemberValue.activeTasks}.
   */
  activeTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIdsInit[];
  /**
   * The stateful tasks for which the member should keep a copy of the state, so that it can take
   * over quickly after a failure.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupTargetAssignmentMemberValue.standbyTasks}.
   */
  standbyTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIdsInit[];
  /**
   * The tasks whose state the member should restore in preparation for taking them over.
   *
   * Type []TaskIds, versions 0+.
   * See {@linkcode StreamsGroupTargetAssignmentMemberValue.warmupTasks}.
   */
  warmupTasks: readonly StreamsGroupTargetAssignmentMemberValueTaskIdsInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
    w.enterElement(i, m);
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

/** Describes StreamsGroupTargetAssignmentMemberValue for `formatJson` and `parseJson`. */
export const streamsGroupTargetAssignmentMemberValueShape: Shape<
  StreamsGroupTargetAssignmentMemberValue
> = {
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
