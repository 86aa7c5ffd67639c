// Generated from schemas/metadata/PartitionRecord.json. Do not edit.

/**
 * The PartitionRecord message, versions 0-2.
 *
 * A record in the KRaft metadata log that holds the whole state of one partition. The active
 * controller writes it for CreateTopics and CreatePartitions, and snapshots have one for each
 * partition. Later changes are PartitionChangeRecords.
 *
 * @module
 */
import {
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
  putUuid,
  readCount,
  type Reader,
  readInt32,
  readInt32s,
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
  writeCount,
  writeInt32,
  writeInt32s,
  writeInt8,
  writeList,
  writeNullableCount,
  type Writer,
  writeTagCount,
  writeTagsBefore,
  writeUuid,
} from "../wire/mod.ts";

/**
 * Decodes a PartitionRecord.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its frame version, record type and version.
 * @param version The message version, from 0 to 2.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodePartitionRecord(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): PartitionRecord {
  return runDecode("PartitionRecord", 0, 2, readPartitionRecord, body, version, options);
}

/**
 * Encodes a PartitionRecord into a new array.
 *
 * @param version The message version, from 0 to 2.
 * @returns The record value after its frame version, record type and version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodePartitionRecord(message: PartitionRecordInit, version: number): Bytes {
  return runEncode("PartitionRecord", 0, 2, writePartitionRecord, message, version);
}

/** The codec of PartitionRecord, for registries and tracing. */
export const PartitionRecordCodec: MessageCodec<PartitionRecord, PartitionRecordInit> = {
  name: "PartitionRecord",
  type: "metadata",
  module: "metadata",
  apiKey: 3,
  minVersion: 0,
  maxVersion: 2,
  flexibleFrom: 0,
  decode: decodePartitionRecord,
  encode: encodePartitionRecord,
};

/**
 * A record in the KRaft metadata log that holds the whole state of one partition. The active
 * controller writes it for CreateTopics and CreatePartitions, and snapshots have one for each
 * partition. Later changes are PartitionChangeRecords.
 *
 * A metadata record of type 3. Versions: 0-2. Flexible versions: 0+.
 */
export interface PartitionRecord {
  /**
   * The index of the partition within its topic, counted from 0. The topic's TopicRecord must come
   * earlier.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from PartitionRecord.json PartitionId
   */
  partitionId: number;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   *
   * @generated from PartitionRecord.json TopicId
   */
  topicId: string;
  /**
   * The node IDs of the brokers that host the partition, with the preferred leader first. During a
   * reassignment, it includes both the old and the new replicas.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from PartitionRecord.json Replicas
   */
  replicas: readonly number[];
  /**
   * The node IDs of the in-sync replicas: the leader and the followers that keep up with it. A
   * write with `acks` of -1 waits for all of them.
   *
   * Type []int32, versions 0+.
   *
   * @generated from PartitionRecord.json Isr
   */
  isr: readonly number[];
  /**
   * The replicas that a reassignment in progress will remove when it completes. It is empty if
   * there is no reassignment.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from PartitionRecord.json RemovingReplicas
   */
  removingReplicas: readonly number[];
  /**
   * The replicas that a reassignment in progress is adding, which are also in `replicas`. It is
   * empty if there is no reassignment.
   *
   * Type []int32, versions 0+, entity type brokerId.
   *
   * @generated from PartitionRecord.json AddingReplicas
   */
  addingReplicas: readonly number[];
  /**
   * The node ID of the broker that accepts writes for the partition, or -1 if the partition is
   * offline.
   *
   * Type int32, versions 0+, default -1, entity type brokerId.
   *
   * @generated from PartitionRecord.json Leader
   */
  leader: number;
  /**
   * 1 while a leader that was elected from outside the ISR is recovering, and otherwise 0
   * (KIP-704).
   *
   * Type int8, versions 0+, tag 0 in 0+, default 0.
   *
   * @generated from PartitionRecord.json LeaderRecoveryState
   */
  leaderRecoveryState: number;
  /**
   * Starts at 0 and increases with each change of leader, and with some changes of replicas.
   * Brokers use it to fence stale requests and to truncate diverging logs.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from PartitionRecord.json LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Starts at 0 and increases with every PartitionChangeRecord. The controller uses it to reject an
   * AlterPartition request that is based on older state.
   *
   * Type int32, versions 0+, default -1.
   *
   * @generated from PartitionRecord.json PartitionEpoch
   */
  partitionEpoch: number;
  /**
   * For each of `replicas`, in the same order, the ID of the log directory that holds it (KIP-858).
   * Reserved IDs mark a replica whose directory is unassigned, lost or not yet known.
   *
   * Type []uuid, versions 1+.
   *
   * @generated from PartitionRecord.json Directories
   */
  directories: readonly string[];
  /**
   * The replicas outside the ISR that still have all committed records, and so can be elected
   * safely (KIP-966). It is null or empty unless the ISR is smaller than `min.insync.replicas`.
   *
   * Type []int32, versions 2+, nullable in 2+, tag 1 in 2+, default null, entity type brokerId.
   *
   * @generated from PartitionRecord.json EligibleLeaderReplicas
   */
  eligibleLeaderReplicas: readonly number[] | null;
  /**
   * The fallback for an election when the ISR and the eligible leader replicas are empty (KIP-966).
   * In practice it holds the last leader while the partition has none, and is otherwise null or
   * empty.
   *
   * Type []int32, versions 2+, nullable in 2+, tag 2 in 2+, default null, entity type brokerId.
   *
   * @generated from PartitionRecord.json LastKnownElr
   */
  lastKnownElr: readonly number[] | null;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A record in the KRaft metadata log that holds the whole state of one partition. The active
 * controller writes it for CreateTopics and CreatePartitions, and snapshots have one for each
 * partition. Later changes are PartitionChangeRecords.
 *
 * The input for encoding PartitionRecord. Omitted fields get their default value.
 */
export interface PartitionRecordInit {
  /**
   * The index of the partition within its topic, counted from 0. The topic's TopicRecord must come
   * earlier.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode PartitionRecord.partitionId}.
   */
  partitionId?: number | undefined;
  /**
   * The UUID that the controller assigned to the topic (KIP-516). A topic that is deleted and
   * created again has the same name but a new ID.
   *
   * Type uuid, versions 0+.
   * See {@linkcode PartitionRecord.topicId}.
   */
  topicId: string;
  /**
   * The node IDs of the brokers that host the partition, with the preferred leader first. During a
   * reassignment, it includes both the old and the new replicas.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode PartitionRecord.replicas}.
   */
  replicas: readonly number[];
  /**
   * The node IDs of the in-sync replicas: the leader and the followers that keep up with it. A
   * write with `acks` of -1 waits for all of them.
   *
   * Type []int32, versions 0+.
   * See {@linkcode PartitionRecord.isr}.
   */
  isr: readonly number[];
  /**
   * The replicas that a reassignment in progress will remove when it completes. It is empty if
   * there is no reassignment.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode PartitionRecord.removingReplicas}.
   */
  removingReplicas: readonly number[];
  /**
   * The replicas that a reassignment in progress is adding, which are also in `replicas`. It is
   * empty if there is no reassignment.
   *
   * Type []int32, versions 0+, entity type brokerId.
   * See {@linkcode PartitionRecord.addingReplicas}.
   */
  addingReplicas: readonly number[];
  /**
   * The node ID of the broker that accepts writes for the partition, or -1 if the partition is
   * offline.
   *
   * Type int32, versions 0+, default -1, entity type brokerId.
   * See {@linkcode PartitionRecord.leader}.
   */
  leader?: number | undefined;
  /**
   * 1 while a leader that was elected from outside the ISR is recovering, and otherwise 0
   * (KIP-704).
   *
   * Type int8, versions 0+, tag 0 in 0+, default 0.
   * See {@linkcode PartitionRecord.leaderRecoveryState}.
   */
  leaderRecoveryState?: number | undefined;
  /**
   * Starts at 0 and increases with each change of leader, and with some changes of replicas.
   * Brokers use it to fence stale requests and to truncate diverging logs.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode PartitionRecord.leaderEpoch}.
   */
  leaderEpoch?: number | undefined;
  /**
   * Starts at 0 and increases with every PartitionChangeRecord. The controller uses it to reject an
   * AlterPartition request that is based on older state.
   *
   * Type int32, versions 0+, default -1.
   * See {@linkcode PartitionRecord.partitionEpoch}.
   */
  partitionEpoch?: number | undefined;
  /**
   * For each of `replicas`, in the same order, the ID of the log directory that holds it (KIP-858).
   * Reserved IDs mark a replica whose directory is unassigned, lost or not yet known.
   *
   * Type []uuid, versions 1+.
   * See {@linkcode PartitionRecord.directories}.
   */
  directories?: readonly string[] | undefined;
  /**
   * The replicas outside the ISR that still have all committed records, and so can be elected
   * safely (KIP-966). It is null or empty unless the ISR is smaller than `min.insync.replicas`.
   *
   * Type []int32, versions 2+, nullable in 2+, tag 1 in 2+, default null, entity type brokerId.
   * See {@linkcode PartitionRecord.eligibleLeaderReplicas}.
   */
  eligibleLeaderReplicas?: readonly number[] | null | undefined;
  /**
   * The fallback for an election when the ISR and the eligible leader replicas are empty (KIP-966).
   * In practice it holds the last leader while the partition has none, and is otherwise null or
   * empty.
   *
   * Type []int32, versions 2+, nullable in 2+, tag 2 in 2+, default null, entity type brokerId.
   * See {@linkcode PartitionRecord.lastKnownElr}.
   */
  lastKnownElr?: readonly number[] | null | undefined;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readPartitionRecordTag(
  r: Reader,
  m: PartitionRecord,
  tag: number,
  version: number,
): boolean {
  switch (tag) {
    case 0:
      m.leaderRecoveryState = readInt8(r, "leaderRecoveryState");
      return true;
    case 1:
      if (version <= 1) return false;
      m.eligibleLeaderReplicas = readList(
        r,
        readNullableCount(r, "eligibleLeaderReplicas", COMPACT, 4),
        readInt32,
      );
      return true;
    case 2:
      if (version <= 1) return false;
      m.lastKnownElr = readList(r, readNullableCount(r, "lastKnownElr", COMPACT, 4), readInt32);
      return true;
  }
  return false;
}

function readPartitionRecord(r: Reader, version: number): PartitionRecord {
  const m: PartitionRecord = {
    partitionId: readInt32(r, "partitionId"),
    topicId: readUuid(r, "topicId"),
    replicas: readInt32s(r, "replicas", COMPACT),
    isr: readInt32s(r, "isr", COMPACT),
    removingReplicas: readInt32s(r, "removingReplicas", COMPACT),
    addingReplicas: readInt32s(r, "addingReplicas", COMPACT),
    leader: readInt32(r, "leader"),
    leaderRecoveryState: 0,
    leaderEpoch: readInt32(r, "leaderEpoch"),
    partitionEpoch: readInt32(r, "partitionEpoch"),
    directories: version >= 1 ? readList(r, readCount(r, "directories", COMPACT, 16), readUuid)
      : EMPTY,
    eligibleLeaderReplicas: null,
    lastKnownElr: null,
  };
  readTags(r, m, readPartitionRecordTag, version);
  return m;
}

function writePartitionRecord(w: Writer, m: PartitionRecordInit, version: number): void {
  const {
    partitionId = -1,
    topicId,
    replicas,
    isr,
    removingReplicas,
    addingReplicas,
    leader = -1,
    leaderRecoveryState = 0,
    leaderEpoch = -1,
    partitionEpoch = -1,
    directories = EMPTY,
    eligibleLeaderReplicas = null,
    lastKnownElr = null,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.PartitionId !== undefined || raw.partition_id !== undefined) {
    checkSpelling(w, m, "partitionId");
  }
  if (raw.Leader !== undefined) checkSpelling(w, m, "leader");
  if (raw.LeaderRecoveryState !== undefined || raw.leader_recovery_state !== undefined) {
    checkSpelling(w, m, "leaderRecoveryState");
  }
  if (raw.LeaderEpoch !== undefined || raw.leader_epoch !== undefined) {
    checkSpelling(w, m, "leaderEpoch");
  }
  if (raw.PartitionEpoch !== undefined || raw.partition_epoch !== undefined) {
    checkSpelling(w, m, "partitionEpoch");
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
  writeInt32s(w, "replicas", replicas, COMPACT);
  writeInt32s(w, "isr", isr, COMPACT);
  writeInt32s(w, "removingReplicas", removingReplicas, COMPACT);
  writeInt32s(w, "addingReplicas", addingReplicas, COMPACT);
  writeInt32(w, "leader", leader);
  p = w.reserve(8);
  p = putInt32(w, p, "leaderEpoch", leaderEpoch);
  putInt32(w, p, "partitionEpoch", partitionEpoch);
  if (version >= 1) {
    writeList(w, directories, writeCount(w, "directories", directories, COMPACT), writeUuid);
  }
  else requireDefault(w, "directories", isEmptyList(directories), "1+");
  if (version <= 1) {
    requireDefault(w, "eligibleLeaderReplicas", eligibleLeaderReplicas === null, "2+");
  }
  if (version <= 1) requireDefault(w, "lastKnownElr", lastKnownElr === null, "2+");
  const hasLeaderRecoveryState = leaderRecoveryState !== 0;
  const hasEligibleLeaderReplicas = version >= 2 && eligibleLeaderReplicas !== null;
  const hasLastKnownElr = version >= 2 && lastKnownElr !== null;
  let unknown = writeTagCount(
    w,
    unknownTaggedFields,
    (hasLeaderRecoveryState ? 1 : 0) +
      (hasEligibleLeaderReplicas ? 1 : 0) +
      (hasLastKnownElr ? 1 : 0),
  );
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasLeaderRecoveryState) {
    const p = startTag(w, 0);
    writeInt8(w, "leaderRecoveryState", leaderRecoveryState);
    endTag(w, p);
  }
  if (version >= 2) unknown = writeTagsBefore(w, unknown, 1);
  if (hasEligibleLeaderReplicas) {
    const p = startTag(w, 1);
    writeList(
      w,
      eligibleLeaderReplicas,
      writeNullableCount(w, "eligibleLeaderReplicas", eligibleLeaderReplicas, COMPACT),
      writeInt32,
    );
    endTag(w, p);
  }
  if (version >= 2) unknown = writeTagsBefore(w, unknown, 2);
  if (hasLastKnownElr) {
    const p = startTag(w, 2);
    writeList(
      w,
      lastKnownElr,
      writeNullableCount(w, "lastKnownElr", lastKnownElr, COMPACT),
      writeInt32,
    );
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

/** Describes PartitionRecord for `formatJson` and `parseJson`. */
export const partitionRecordShape: Shape<PartitionRecord> = {
  name: "PartitionRecord",
  minVersion: 0,
  maxVersion: 2,
  fields: [
    { name: "partitionId", type: "int32", versions: [0, 32767], default: -1 },
    { name: "topicId", type: "uuid", versions: [0, 32767] },
    { name: "replicas", type: "int32", array: true, versions: [0, 32767], entityType: "brokerId" },
    { name: "isr", type: "int32", array: true, versions: [0, 32767] },
    {
      name: "removingReplicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
    },
    {
      name: "addingReplicas",
      type: "int32",
      array: true,
      versions: [0, 32767],
      entityType: "brokerId",
    },
    { name: "leader", type: "int32", versions: [0, 32767], default: -1, entityType: "brokerId" },
    { name: "leaderRecoveryState", type: "int8", versions: [0, 32767], tagged: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767], default: -1 },
    { name: "partitionEpoch", type: "int32", versions: [0, 32767], default: -1 },
    { name: "directories", type: "uuid", array: true, versions: [1, 32767] },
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
