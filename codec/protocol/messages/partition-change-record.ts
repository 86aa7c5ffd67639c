// Generated from schemas/metadata/PartitionChangeRecord.json. Do not edit.

/**
 * PartitionChangeRecord (metadata, key 5), versions 0-2.
 *
 * @module
 */
import {
  type Bytes,
  COMPACT,
  type DecodeOptions,
  endTag,
  type InvalidText,
  type MessageCodec,
  orNull,
  putInt32,
  putUuid,
  type Reader,
  readInt32,
  readInt8,
  readList,
  readNullableCount,
  readTags,
  readUuid,
  requireDefault,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type TaggedField,
  writeInt32,
  writeInt8,
  writeList,
  writeNullableCount,
  type Writer,
  writeTagCount,
  writeTagsBefore,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes the body of a PartitionChangeRecord.
 *
 * Fields that `version` lacks hold their default; `Uint8Array` fields are views of `body`.
 *
 * @param body The bytes after frame version, api key and version.
 * @param version The version of the message, 0 to 2.
 * @returns Every field of every version.
 * @throws {DecodeError} If `body` is not exactly one such message, or `version` is not 0 to 2.
 * @throws {TypeError} If `body` is no view of memory, or is detached.
 */
export function decodePartitionChangeRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): PartitionChangeRecord {
  return runDecode(
    "PartitionChangeRecord",
    0,
    2,
    readPartitionChangeRecord,
    body,
    version,
    options,
  );
}

/**
 * Encodes the body of a PartitionChangeRecord into an array of its own.
 *
 * @param version The version of the message, 0 to 2.
 * @throws {EncodeError} If `version` cannot say `message`.
 */
export function encodePartitionChangeRecord(
  message: PartitionChangeRecordInit,
  version: number,
): Bytes {
  return runEncode("PartitionChangeRecord", 0, 2, writePartitionChangeRecord, message, version);
}

/** Both directions of PartitionChangeRecord, for registries. */
export const PartitionChangeRecordCodec: MessageCodec<
  PartitionChangeRecord,
  PartitionChangeRecordInit
> = {
  name: "PartitionChangeRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 5,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodePartitionChangeRecord,
  encode: encodePartitionChangeRecord,
  write: writePartitionChangeRecord,
};

/** PartitionChangeRecord: a record, key 5, versions 0-2, flexible versions 0+. */
export interface PartitionChangeRecord {
  /**
   * int32, versions 0+, default -1.
   *
   * @generated from PartitionChangeRecord.json PartitionId
   */
  partitionId: number;
  /**
   * uuid, versions 0+.
   *
   * @generated from PartitionChangeRecord.json TopicId
   */
  topicId: string;
  /**
   * []int32, versions 0+, nullable 0+, tag 0 in 0+, default null, brokerId.
   *
   * @generated from PartitionChangeRecord.json Isr
   */
  isr: readonly number[] | null;
  /**
   * int32, versions 0+, tag 1 in 0+, default -2, brokerId.
   *
   * @generated from PartitionChangeRecord.json Leader
   */
  leader: number;
  /**
   * []int32, versions 0+, nullable 0+, tag 2 in 0+, default null, brokerId.
   *
   * @generated from PartitionChangeRecord.json Replicas
   */
  replicas: readonly number[] | null;
  /**
   * []int32, versions 0+, nullable 0+, tag 3 in 0+, default null, brokerId.
   *
   * @generated from PartitionChangeRecord.json RemovingReplicas
   */
  removingReplicas: readonly number[] | null;
  /**
   * []int32, versions 0+, nullable 0+, tag 4 in 0+, default null, brokerId.
   *
   * @generated from PartitionChangeRecord.json AddingReplicas
   */
  addingReplicas: readonly number[] | null;
  /**
   * int8, versions 0+, tag 5 in 0+, default -1.
   *
   * @generated from PartitionChangeRecord.json LeaderRecoveryState
   */
  leaderRecoveryState: number;
  /**
   * []uuid, versions 1+, nullable 1+, tag 8 in 1+, default null.
   *
   * @generated from PartitionChangeRecord.json Directories
   */
  directories: readonly string[] | null;
  /**
   * []int32, versions 2+, nullable 2+, tag 6 in 2+, default null, brokerId.
   *
   * @generated from PartitionChangeRecord.json EligibleLeaderReplicas
   */
  eligibleLeaderReplicas: readonly number[] | null;
  /**
   * []int32, versions 2+, nullable 2+, tag 7 in 2+, default null, brokerId.
   *
   * @generated from PartitionChangeRecord.json LastKnownElr
   */
  lastKnownElr: readonly number[] | null;
  /**
   * Tagged fields this schema does not know, as views of the input; absent if there is none.
   */
  unknownTaggedFields?: readonly TaggedField[];
  /**
   * Strings that were not UTF-8, where `replaceInvalidUtf8` let them pass; encoders ignore it.
   */
  invalidText?: readonly InvalidText[];
}

/** What encoders take for PartitionChangeRecord; fields with a default may be left out. */
export interface PartitionChangeRecordInit {
  /** See {@linkcode PartitionChangeRecord.partitionId}. */
  partitionId?: number | undefined;
  /** See {@linkcode PartitionChangeRecord.topicId}. */
  topicId: string;
  /** See {@linkcode PartitionChangeRecord.isr}. */
  isr?: readonly number[] | null | undefined;
  /** See {@linkcode PartitionChangeRecord.leader}. */
  leader?: number | undefined;
  /** See {@linkcode PartitionChangeRecord.replicas}. */
  replicas?: readonly number[] | null | undefined;
  /** See {@linkcode PartitionChangeRecord.removingReplicas}. */
  removingReplicas?: readonly number[] | null | undefined;
  /** See {@linkcode PartitionChangeRecord.addingReplicas}. */
  addingReplicas?: readonly number[] | null | undefined;
  /** See {@linkcode PartitionChangeRecord.leaderRecoveryState}. */
  leaderRecoveryState?: number | undefined;
  /** See {@linkcode PartitionChangeRecord.directories}. */
  directories?: readonly string[] | null | undefined;
  /** See {@linkcode PartitionChangeRecord.eligibleLeaderReplicas}. */
  eligibleLeaderReplicas?: readonly number[] | null | undefined;
  /** See {@linkcode PartitionChangeRecord.lastKnownElr}. */
  lastKnownElr?: readonly number[] | null | undefined;
  /** Further tagged fields, in any order; none of them known to the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readPartitionChangeRecordTag(
  r: Reader,
  m: PartitionChangeRecord,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      m.isr = orNull(readNullableCount(r, "isr", COMPACT, 4), (n) => readList(r, n, readInt32));
      return true;
    case 1:
      m.leader = readInt32(r, "leader");
      return true;
    case 2:
      m.replicas = orNull(
        readNullableCount(r, "replicas", COMPACT, 4),
        (n) => readList(r, n, readInt32),
      );
      return true;
    case 3:
      m.removingReplicas = orNull(
        readNullableCount(r, "removingReplicas", COMPACT, 4),
        (n) => readList(r, n, readInt32),
      );
      return true;
    case 4:
      m.addingReplicas = orNull(
        readNullableCount(r, "addingReplicas", COMPACT, 4),
        (n) => readList(r, n, readInt32),
      );
      return true;
    case 5:
      m.leaderRecoveryState = readInt8(r, "leaderRecoveryState");
      return true;
    case 8:
      if (version <= 0) return false;
      m.directories = orNull(
        readNullableCount(r, "directories", COMPACT, 16),
        (n) => readList(r, n, readUuid),
      );
      return true;
    case 6:
      if (version <= 1) return false;
      m.eligibleLeaderReplicas = orNull(
        readNullableCount(r, "eligibleLeaderReplicas", COMPACT, 4),
        (n) => readList(r, n, readInt32),
      );
      return true;
    case 7:
      if (version <= 1) return false;
      m.lastKnownElr = orNull(
        readNullableCount(r, "lastKnownElr", COMPACT, 4),
        (n) => readList(r, n, readInt32),
      );
      return true;
  }
  return false;
}

function readPartitionChangeRecord(r: Reader, version: number): PartitionChangeRecord {
  const m: PartitionChangeRecord = {
    partitionId: readInt32(r, "partitionId"),
    topicId: readUuid(r, "topicId"),
    isr: null,
    leader: -2,
    replicas: null,
    removingReplicas: null,
    addingReplicas: null,
    leaderRecoveryState: -1,
    directories: null,
    eligibleLeaderReplicas: null,
    lastKnownElr: null,
  };
  readTags(r, m, readPartitionChangeRecordTag, version);
  return m;
}

function writePartitionChangeRecord(
  w: Writer,
  m: PartitionChangeRecordInit,
  version: number,
): void {
  const {
    partitionId = -1,
    topicId,
    isr = null,
    leader = -2,
    replicas = null,
    removingReplicas = null,
    addingReplicas = null,
    leaderRecoveryState = -1,
    directories = null,
    eligibleLeaderReplicas = null,
    lastKnownElr = null,
    unknownTaggedFields,
  } = m;
  const atPartitionId = w.reserve(20);
  putInt32(w, atPartitionId, "partitionId", partitionId);
  putUuid(w, atPartitionId + 4, "topicId", topicId);
  if (version <= 0) requireDefault(w, "directories", directories === null, "1+");
  if (version <= 1) {
    requireDefault(w, "eligibleLeaderReplicas", eligibleLeaderReplicas === null, "2+");
  }
  if (version <= 1) requireDefault(w, "lastKnownElr", lastKnownElr === null, "2+");
  const sendsIsr = isr !== null;
  const sendsLeader = leader !== -2;
  const sendsReplicas = replicas !== null;
  const sendsRemovingReplicas = removingReplicas !== null;
  const sendsAddingReplicas = addingReplicas !== null;
  const sendsLeaderRecoveryState = leaderRecoveryState !== -1;
  const sendsEligibleLeaderReplicas = version >= 2 && eligibleLeaderReplicas !== null;
  const sendsLastKnownElr = version >= 2 && lastKnownElr !== null;
  const sendsDirectories = version >= 1 && directories !== null;
  let unknown = writeTagCount(
    w,
    unknownTaggedFields,
    (sendsIsr ? 1 : 0) +
      (sendsLeader ? 1 : 0) +
      (sendsReplicas ? 1 : 0) +
      (sendsRemovingReplicas ? 1 : 0) +
      (sendsAddingReplicas ? 1 : 0) +
      (sendsLeaderRecoveryState ? 1 : 0) +
      (sendsEligibleLeaderReplicas ? 1 : 0) +
      (sendsLastKnownElr ? 1 : 0) +
      (sendsDirectories ? 1 : 0),
  );
  unknown = writeTagsBefore(w, unknown, 0);
  if (sendsIsr) {
    const p = startTag(w, 0);
    writeList(w, isr, writeNullableCount(w, "isr", isr, COMPACT), writeInt32);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 1);
  if (sendsLeader) {
    const p = startTag(w, 1);
    writeInt32(w, "leader", leader);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 2);
  if (sendsReplicas) {
    const p = startTag(w, 2);
    writeList(w, replicas, writeNullableCount(w, "replicas", replicas, COMPACT), writeInt32);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 3);
  if (sendsRemovingReplicas) {
    const p = startTag(w, 3);
    writeList(
      w,
      removingReplicas,
      writeNullableCount(w, "removingReplicas", removingReplicas, COMPACT),
      writeInt32,
    );
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 4);
  if (sendsAddingReplicas) {
    const p = startTag(w, 4);
    writeList(
      w,
      addingReplicas,
      writeNullableCount(w, "addingReplicas", addingReplicas, COMPACT),
      writeInt32,
    );
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 5);
  if (sendsLeaderRecoveryState) {
    const p = startTag(w, 5);
    writeInt8(w, "leaderRecoveryState", leaderRecoveryState);
    endTag(w, p);
  }
  if (version >= 2) unknown = writeTagsBefore(w, unknown, 6);
  if (sendsEligibleLeaderReplicas) {
    const p = startTag(w, 6);
    writeList(
      w,
      eligibleLeaderReplicas,
      writeNullableCount(w, "eligibleLeaderReplicas", eligibleLeaderReplicas, COMPACT),
      writeInt32,
    );
    endTag(w, p);
  }
  if (version >= 2) unknown = writeTagsBefore(w, unknown, 7);
  if (sendsLastKnownElr) {
    const p = startTag(w, 7);
    writeList(
      w,
      lastKnownElr,
      writeNullableCount(w, "lastKnownElr", lastKnownElr, COMPACT),
      writeInt32,
    );
    endTag(w, p);
  }
  if (version >= 1) unknown = writeTagsBefore(w, unknown, 8);
  if (sendsDirectories) {
    const p = startTag(w, 8);
    writeList(
      w,
      directories,
      writeNullableCount(w, "directories", directories, COMPACT),
      writeUuid,
    );
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/** The shape of PartitionChangeRecord. */
export const partitionChangeRecordShape: Shape = {
  name: "PartitionChangeRecord",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "partitionId", type: "int32", versions: [0, 32767], default: -1 },
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    {
      name: "isr",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
    },
    { name: "leader", type: "int32", versions: [0, 32767], tagged: [0, 32767], default: -2 },
    {
      name: "replicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
    },
    {
      name: "removingReplicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
    },
    {
      name: "addingReplicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
    },
    {
      name: "leaderRecoveryState",
      type: "int8",
      versions: [0, 32767],
      tagged: [0, 32767],
      default: -1,
    },
    {
      name: "directories",
      type: "uuid",
      array: true,
      versions: [1, 32767],
      nullable: [1, 32767],
      tagged: [1, 32767],
      default: null,
    },
    {
      name: "eligibleLeaderReplicas",
      type: "int32",
      array: true,
      versions: [2, 32767],
      nullable: [2, 32767],
      tagged: [2, 32767],
      default: null,
    },
    {
      name: "lastKnownElr",
      type: "int32",
      array: true,
      versions: [2, 32767],
      nullable: [2, 32767],
      tagged: [2, 32767],
      default: null,
    },
  ],
};
