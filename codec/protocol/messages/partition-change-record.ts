// Generated from schemas/metadata/PartitionChangeRecord.json. Do not edit.

/**
 * The PartitionChangeRecord message, versions 0-2.
 *
 * A record in the KRaft metadata log that changes some properties of an existing partition. The
 * active controller writes it for elections, ISR changes, reassignments and directory
 * assignments. Each one increases the partition epoch by 1.
 *
 * @module
 */
import {
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  endTag,
  type InvalidText,
  type MessageCodec,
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
 * Decodes a PartitionChangeRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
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
 * Encodes a PartitionChangeRecord into a new array.
 *
 * @param version The message version, from 0 to 2.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodePartitionChangeRecord(
  message: PartitionChangeRecordInit,
  version: number,
): Bytes {
  return runEncode("PartitionChangeRecord", 0, 2, writePartitionChangeRecord, message, version);
}

/** The codec of PartitionChangeRecord, for registries and tracing. */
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
};

/**
 * A record in the KRaft metadata log that changes some properties of an existing partition. The
 * active controller writes it for elections, ISR changes, reassignments and directory
 * assignments. Each one increases the partition epoch by 1.
 *
 * A metadata record of type 5. Versions: 0-2. Flexible versions: 0+.
 */
export interface PartitionChangeRecord {
  /**
   * The index of the partition within its topic. An earlier PartitionRecord must have created it.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from PartitionChangeRecord.json PartitionId
   */
  partitionId: number;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from PartitionChangeRecord.json TopicId
   */
  topicId: string;
  /**
   * The node IDs of all in-sync replicas after the change, or null if they stay the same.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 0 in 0+, default null, entity type brokerId.
   *
   * @generated from PartitionChangeRecord.json Isr
   */
  isr: readonly number[] | null;
  /**
   * The node ID of the leader, -1 for no leader, or -2 for no change. Any value but -2 increases
   * the leader epoch, even if it names the current leader.
   *
   * Type int32, versions 0+, tag 1 in 0+, default -2, entity type brokerId.
   *
   * @generated from PartitionChangeRecord.json Leader
   */
  leader: number;
  /**
   * The node IDs of all replicas after the change, with the preferred leader first, or null if they
   * stay the same.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 2 in 0+, default null, entity type brokerId.
   *
   * @generated from PartitionChangeRecord.json Replicas
   */
  replicas: readonly number[] | null;
  /**
   * The replicas that a reassignment in progress will remove, or null for no change. It is set to
   * empty when the reassignment ends.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 3 in 0+, default null, entity type brokerId.
   *
   * @generated from PartitionChangeRecord.json RemovingReplicas
   */
  removingReplicas: readonly number[] | null;
  /**
   * The replicas that a reassignment in progress is adding, or null for no change. It is set to
   * empty when the reassignment ends.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 4 in 0+, default null, entity type brokerId.
   *
   * @generated from PartitionChangeRecord.json AddingReplicas
   */
  addingReplicas: readonly number[] | null;
  /**
   * 1 if the leader was elected uncleanly and must recover, 0 once it has recovered, or -1 for no
   * change (KIP-704).
   *
   * Type int8, versions 0+, tag 5 in 0+, default -1.
   *
   * @generated from PartitionChangeRecord.json LeaderRecoveryState
   */
  leaderRecoveryState: number;
  /**
   * For each replica, in the order of the replica list, the ID of the log directory that holds it
   * (KIP-858). It is null if they stay the same.
   *
   * Type []uuid, versions 1+, nullable in 1+, tag 8 in 1+, default null.
   *
   * @generated from PartitionChangeRecord.json Directories
   */
  directories: readonly string[] | null;
  /**
   * The replicas outside the ISR that still have all committed records, and so can be elected
   * safely (KIP-966). It is null if they stay the same.
   *
   * Type []int32, versions 2+, nullable in 2+, tag 6 in 2+, default null, entity type brokerId.
   *
   * @generated from PartitionChangeRecord.json EligibleLeaderReplicas
   */
  eligibleLeaderReplicas: readonly number[] | null;
  /**
   * The fallback for an election when the ISR and the eligible leader replicas are empty (KIP-966),
   * or null for no change. In practice it holds the last leader while the partition has none.
   *
   * Type []int32, versions 2+, nullable in 2+, tag 7 in 2+, default null, entity type brokerId.
   *
   * @generated from PartitionChangeRecord.json LastKnownElr
   */
  lastKnownElr: readonly number[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that changes some properties of an existing partition. The
 * active controller writes it for elections, ISR changes, reassignments and directory
 * assignments. Each one increases the partition epoch by 1.
 *
 * The input for encoding PartitionChangeRecord. Omitted fields get their default value.
 */
export interface PartitionChangeRecordInit {
  /**
   * The index of the partition within its topic. An earlier PartitionRecord must have created it.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode PartitionChangeRecord.partitionId}.
   */
  partitionId?: number | undefined;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode PartitionChangeRecord.topicId}.
   */
  topicId: string;
  /**
   * The node IDs of all in-sync replicas after the change, or null if they stay the same.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 0 in 0+, default null, entity type brokerId.
   * See {@linkcode PartitionChangeRecord.isr}.
   */
  isr?: readonly number[] | null | undefined;
  /**
   * The node ID of the leader, -1 for no leader, or -2 for no change. Any value but -2 increases
   * the leader epoch, even if it names the current leader.
   *
   * Type int32, versions 0+, tag 1 in 0+, default -2, entity type brokerId.
   * See {@linkcode PartitionChangeRecord.leader}.
   */
  leader?: number | undefined;
  /**
   * The node IDs of all replicas after the change, with the preferred leader first, or null if they
   * stay the same.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 2 in 0+, default null, entity type brokerId.
   * See {@linkcode PartitionChangeRecord.replicas}.
   */
  replicas?: readonly number[] | null | undefined;
  /**
   * The replicas that a reassignment in progress will remove, or null for no change. It is set to
   * empty when the reassignment ends.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 3 in 0+, default null, entity type brokerId.
   * See {@linkcode PartitionChangeRecord.removingReplicas}.
   */
  removingReplicas?: readonly number[] | null | undefined;
  /**
   * The replicas that a reassignment in progress is adding, or null for no change. It is set to
   * empty when the reassignment ends.
   *
   * Type []int32, versions 0+, nullable in 0+, tag 4 in 0+, default null, entity type brokerId.
   * See {@linkcode PartitionChangeRecord.addingReplicas}.
   */
  addingReplicas?: readonly number[] | null | undefined;
  /**
   * 1 if the leader was elected uncleanly and must recover, 0 once it has recovered, or -1 for no
   * change (KIP-704).
   *
   * Type int8, versions 0+, tag 5 in 0+, default -1.
   * See {@linkcode PartitionChangeRecord.leaderRecoveryState}.
   */
  leaderRecoveryState?: number | undefined;
  /**
   * For each replica, in the order of the replica list, the ID of the log directory that holds it
   * (KIP-858). It is null if they stay the same.
   *
   * Type []uuid, versions 1+, nullable in 1+, tag 8 in 1+, default null.
   * See {@linkcode PartitionChangeRecord.directories}.
   */
  directories?: readonly string[] | null | undefined;
  /**
   * The replicas outside the ISR that still have all committed records, and so can be elected
   * safely (KIP-966). It is null if they stay the same.
   *
   * Type []int32, versions 2+, nullable in 2+, tag 6 in 2+, default null, entity type brokerId.
   * See {@linkcode PartitionChangeRecord.eligibleLeaderReplicas}.
   */
  eligibleLeaderReplicas?: readonly number[] | null | undefined;
  /**
   * The fallback for an election when the ISR and the eligible leader replicas are empty (KIP-966),
   * or null for no change. In practice it holds the last leader while the partition has none.
   *
   * Type []int32, versions 2+, nullable in 2+, tag 7 in 2+, default null, entity type brokerId.
   * See {@linkcode PartitionChangeRecord.lastKnownElr}.
   */
  lastKnownElr?: readonly number[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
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
      m.isr = readList(r, readNullableCount(r, "isr", COMPACT, 4), readInt32);
      return true;
    case 1:
      m.leader = readInt32(r, "leader");
      return true;
    case 2:
      m.replicas = readList(r, readNullableCount(r, "replicas", COMPACT, 4), readInt32);
      return true;
    case 3:
      m.removingReplicas = readList(
        r,
        readNullableCount(r, "removingReplicas", COMPACT, 4),
        readInt32,
      );
      return true;
    case 4:
      m.addingReplicas = readList(r, readNullableCount(r, "addingReplicas", COMPACT, 4), readInt32);
      return true;
    case 5:
      m.leaderRecoveryState = readInt8(r, "leaderRecoveryState");
      return true;
    case 8:
      if (version <= 0) return false;
      m.directories = readList(r, readNullableCount(r, "directories", COMPACT, 16), readUuid);
      return true;
    case 6:
      if (version <= 1) return false;
      m.eligibleLeaderReplicas = readList(
        r,
        readNullableCount(r, "eligibleLeaderReplicas", COMPACT, 4),
        readInt32,
      );
      return true;
    case 7:
      if (version <= 1) return false;
      m.lastKnownElr = readList(r, readNullableCount(r, "lastKnownElr", COMPACT, 4), readInt32);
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
  const raw: AnyStruct = m;
  if (raw.PartitionId !== undefined || raw.partition_id !== undefined) {
    checkSpelling(w, m, "partitionId");
  }
  if (raw.Isr !== undefined) checkSpelling(w, m, "isr");
  if (raw.Leader !== undefined) checkSpelling(w, m, "leader");
  if (raw.Replicas !== undefined) checkSpelling(w, m, "replicas");
  if (raw.RemovingReplicas !== undefined || raw.removing_replicas !== undefined) {
    checkSpelling(w, m, "removingReplicas");
  }
  if (raw.AddingReplicas !== undefined || raw.adding_replicas !== undefined) {
    checkSpelling(w, m, "addingReplicas");
  }
  if (raw.LeaderRecoveryState !== undefined || raw.leader_recovery_state !== undefined) {
    checkSpelling(w, m, "leaderRecoveryState");
  }
  if (raw.Directories !== undefined) checkSpelling(w, m, "directories");
  if (raw.EligibleLeaderReplicas !== undefined || raw.eligible_leader_replicas !== undefined) {
    checkSpelling(w, m, "eligibleLeaderReplicas");
  }
  if (raw.LastKnownElr !== undefined || raw.last_known_elr !== undefined) {
    checkSpelling(w, m, "lastKnownElr");
  }
  let p = w.reserve(20);
  p = putInt32(w, p, "partitionId", partitionId);
  putUuid(w, p, "topicId", topicId);
  if (version <= 0) requireDefault(w, "directories", directories === null, "1+");
  if (version <= 1) {
    requireDefault(w, "eligibleLeaderReplicas", eligibleLeaderReplicas === null, "2+");
  }
  if (version <= 1) requireDefault(w, "lastKnownElr", lastKnownElr === null, "2+");
  const hasIsr = isr !== null;
  const hasLeader = leader !== -2;
  const hasReplicas = replicas !== null;
  const hasRemovingReplicas = removingReplicas !== null;
  const hasAddingReplicas = addingReplicas !== null;
  const hasLeaderRecoveryState = leaderRecoveryState !== -1;
  const hasEligibleLeaderReplicas = version >= 2 && eligibleLeaderReplicas !== null;
  const hasLastKnownElr = version >= 2 && lastKnownElr !== null;
  const hasDirectories = version >= 1 && directories !== null;
  let unknown = writeTagCount(
    w,
    unknownTaggedFields,
    (hasIsr ? 1 : 0) +
      (hasLeader ? 1 : 0) +
      (hasReplicas ? 1 : 0) +
      (hasRemovingReplicas ? 1 : 0) +
      (hasAddingReplicas ? 1 : 0) +
      (hasLeaderRecoveryState ? 1 : 0) +
      (hasEligibleLeaderReplicas ? 1 : 0) +
      (hasLastKnownElr ? 1 : 0) +
      (hasDirectories ? 1 : 0),
  );
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasIsr) {
    const p = startTag(w, 0);
    writeList(w, isr, writeNullableCount(w, "isr", isr, COMPACT), writeInt32);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 1);
  if (hasLeader) {
    const p = startTag(w, 1);
    writeInt32(w, "leader", leader);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 2);
  if (hasReplicas) {
    const p = startTag(w, 2);
    writeList(w, replicas, writeNullableCount(w, "replicas", replicas, COMPACT), writeInt32);
    endTag(w, p);
  }
  unknown = writeTagsBefore(w, unknown, 3);
  if (hasRemovingReplicas) {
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
  if (hasAddingReplicas) {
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
  if (hasLeaderRecoveryState) {
    const p = startTag(w, 5);
    writeInt8(w, "leaderRecoveryState", leaderRecoveryState);
    endTag(w, p);
  }
  if (version >= 2) unknown = writeTagsBefore(w, unknown, 6);
  if (hasEligibleLeaderReplicas) {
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
  if (hasLastKnownElr) {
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
  if (hasDirectories) {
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

/** Describes PartitionChangeRecord for `formatJson` and `parseJson`. */
export const partitionChangeRecordShape: Shape<PartitionChangeRecord> = {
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
      entityType: "brokerId",
    },
    {
      name: "leader",
      type: "int32",
      versions: [0, 32767],
      tagged: [0, 32767],
      default: -2,
      entityType: "brokerId",
    },
    {
      name: "replicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
      entityType: "brokerId",
    },
    {
      name: "removingReplicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
      entityType: "brokerId",
    },
    {
      name: "addingReplicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      nullable: [0, 32767],
      tagged: [0, 32767],
      default: null,
      entityType: "brokerId",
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
      entityType: "brokerId",
    },
    {
      name: "lastKnownElr",
      type: "int32",
      array: true,
      versions: [2, 32767],
      nullable: [2, 32767],
      tagged: [2, 32767],
      default: null,
      entityType: "brokerId",
    },
  ],
};
