// Generated from schemas/share/ShareSnapshotValue.json. Do not edit.

/**
 * The ShareSnapshotValue message, versions 0.
 *
 * The whole delivery state of one share-partition (KIP-932). The share coordinator writes it to
 * `__share_group_state` on initialization, after
 * `share.coordinator.snapshot.update.records.per.snapshot` updates, and periodically for idle
 * partitions, so that older records can be pruned. A tombstone deletes the state.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  COMPACT,
  type DecodeOptions,
  endTag,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  putInt64,
  putInt8,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readInt8,
  readTags,
  runDecode,
  runEncode,
  type Shape,
  startTag,
  type StructShape,
  type TaggedField,
  writeCount,
  writeInt32,
  type Writer,
  writeTagCount,
  writeTagsBefore,
  writeUnknownTags,
} from "../wire/mod.ts";

/**
 * Decodes a ShareSnapshotValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareSnapshotValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareSnapshotValue {
  return runDecode("ShareSnapshotValue", 0, 0, readShareSnapshotValue, body, version, options);
}

/**
 * Encodes a ShareSnapshotValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareSnapshotValue(message: ShareSnapshotValueInit, version: number): Bytes {
  return runEncode("ShareSnapshotValue", 0, 0, writeShareSnapshotValue, message, version);
}

/** The codec of ShareSnapshotValue, for registries and tracing. */
export const ShareSnapshotValueCodec: MessageCodec<ShareSnapshotValue, ShareSnapshotValueInit> = {
  name: "ShareSnapshotValue",
  type: "coordinator-value",
  module: "share",
  apiKey: 0,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeShareSnapshotValue,
  encode: encodeShareSnapshotValue,
};

/** A struct in ShareSnapshotValue, versions 0. */
export interface ShareSnapshotValueStateBatch {
  /**
   * The offset at which this range starts, inclusive. All records in the range have the same state
   * and delivery count.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareSnapshotValue.json StateBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * The offset at which this range ends, inclusive. It equals `firstOffset` for a single record.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareSnapshotValue.json StateBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * 0 if the records are available for delivery, 2 if they were acknowledged, or 4 if they are
   * archived and will not be delivered again. 3 means that they are being archived (KIP-1191).
   *
   * Type int8, versions 0+.
   *
   * @generated from ShareSnapshotValue.json StateBatch.DeliveryState
   */
  deliveryState: number;
  /**
   * How many times delivery of these records has been attempted. At
   * `group.share.delivery.count.limit`, they are archived instead of being delivered again.
   *
   * Type int16, versions 0+.
   *
   * @generated from ShareSnapshotValue.json StateBatch.DeliveryCount
   */
  deliveryCount: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareSnapshotValueStateBatch. Omitted fields get their default value.
 */
export interface ShareSnapshotValueStateBatchInit {
  /**
   * The offset at which this range starts, inclusive. All records in the range have the same state
   * and delivery count.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareSnapshotValueStateBatch.firstOffset}.
   */
  firstOffset: bigint;
  /**
   * The offset at which this range ends, inclusive. It equals `firstOffset` for a single record.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareSnapshotValueStateBatch.lastOffset}.
   */
  lastOffset: bigint;
  /**
   * 0 if the records are available for delivery, 2 if they were acknowledged, or 4 if they are
   * archived and will not be delivered again. 3 means that they are being archived (KIP-1191).
   *
   * Type int8, versions 0+.
   * See {@linkcode ShareSnapshotValueStateBatch.deliveryState}.
   */
  deliveryState: number;
  /**
   * How many times delivery of these records has been attempted. At
   * `group.share.delivery.count.limit`, they are archived instead of being delivered again.
   *
   * Type int16, versions 0+.
   * See {@linkcode ShareSnapshotValueStateBatch.deliveryCount}.
   */
  deliveryCount: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * The whole delivery state of one share-partition (KIP-932). The share coordinator writes it to
 * `__share_group_state` on initialization, after
 * `share.coordinator.snapshot.update.records.per.snapshot` updates, and periodically for idle
 * partitions, so that older records can be pruned. A tombstone deletes the state.
 *
 * The value of a coordinator record of type 0. Versions: 0. Flexible versions: 0+.
 */
export interface ShareSnapshotValue {
  /**
   * Starts at 0 and increases with each snapshot of this share-partition. The ShareUpdateValue
   * records that follow have the same number.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareSnapshotValue.json SnapshotEpoch
   */
  snapshotEpoch: number;
  /**
   * Set by the group coordinator when it initializes or resets the share-partition. A write with a
   * lower epoch fails with FENCED_STATE_EPOCH (124).
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareSnapshotValue.json StateEpoch
   */
  stateEpoch: number;
  /**
   * The latest known epoch of the partition's leader, which manages delivery. Reads and writes with
   * a lower epoch fail with FENCED_LEADER_EPOCH (74).
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareSnapshotValue.json LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The share-partition start offset: no record before it will be delivered again. It is -1 until
   * the leader has chosen one according to `share.auto.offset.reset`.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareSnapshotValue.json StartOffset
   */
  startOffset: bigint;
  /**
   * How many records from the start offset onward are already acknowledged or archived, or -1 if it
   * is not known. It is subtracted when the lag is computed (KIP-1226).
   *
   * Type int32, versions 0+, tag 0 in 0+, default -1.
   *
   * @generated from ShareSnapshotValue.json DeliveryCompleteCount
   */
  deliveryCompleteCount: number;
  /**
   * When this snapshot was first written, in milliseconds since the Unix epoch. It is kept when the
   * snapshot is written again because the partition is idle.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareSnapshotValue.json CreateTimestamp
   */
  createTimestamp: bigint;
  /**
   * When this record was written, in milliseconds since the Unix epoch. After
   * `share.coordinator.cold.partition.snapshot.interval.ms` without a snapshot, the coordinator can
   * write another.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareSnapshotValue.json WriteTimestamp
   */
  writeTimestamp: bigint;
  /**
   * The state of the records from `startOffset` onward, as ranges of offsets that do not overlap.
   * Offsets that no range covers are available for delivery.
   *
   * Type []StateBatch, versions 0+.
   *
   * @generated from ShareSnapshotValue.json StateBatches
   */
  stateBatches: readonly ShareSnapshotValueStateBatch[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The whole delivery state of one share-partition (KIP-932). The share coordinator writes it to
 * `__share_group_state` on initialization, after
 * `share.coordinator.snapshot.update.records.per.snapshot` updates, and periodically for idle
 * partitions, so that older records can be pruned. A tombstone deletes the state.
 *
 * The input for encoding ShareSnapshotValue. Omitted fields get their default value.
 */
export interface ShareSnapshotValueInit {
  /**
   * Starts at 0 and increases with each snapshot of this share-partition. The ShareUpdateValue
   * records that follow have the same number.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareSnapshotValue.snapshotEpoch}.
   */
  snapshotEpoch: number;
  /**
   * Set by the group coordinator when it initializes or resets the share-partition. A write with a
   * lower epoch fails with FENCED_STATE_EPOCH (124).
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareSnapshotValue.stateEpoch}.
   */
  stateEpoch: number;
  /**
   * The latest known epoch of the partition's leader, which manages delivery. Reads and writes with
   * a lower epoch fail with FENCED_LEADER_EPOCH (74).
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareSnapshotValue.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * The share-partition start offset: no record before it will be delivered again. It is -1 until
   * the leader has chosen one according to `share.auto.offset.reset`.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareSnapshotValue.startOffset}.
   */
  startOffset: bigint;
  /**
   * How many records from the start offset onward are already acknowledged or archived, or -1 if it
   * is not known. It is subtracted when the lag is computed (KIP-1226).
   *
   * Type int32, versions 0+, tag 0 in 0+, default -1.
   * See {@linkcode ShareSnapshotValue.deliveryCompleteCount}.
   */
  deliveryCompleteCount?: number | undefined;
  /**
   * When this snapshot was first written, in milliseconds since the Unix epoch. It is kept when the
   * snapshot is written again because the partition is idle.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareSnapshotValue.createTimestamp}.
   */
  createTimestamp: bigint;
  /**
   * When this record was written, in milliseconds since the Unix epoch. After
   * `share.coordinator.cold.partition.snapshot.interval.ms` without a snapshot, the coordinator can
   * write another.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareSnapshotValue.writeTimestamp}.
   */
  writeTimestamp: bigint;
  /**
   * The state of the records from `startOffset` onward, as ranges of offsets that do not overlap.
   * Offsets that no range covers are available for delivery.
   *
   * Type []StateBatch, versions 0+.
   * See {@linkcode ShareSnapshotValue.stateBatches}.
   */
  stateBatches: readonly ShareSnapshotValueStateBatchInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareSnapshotValueStateBatchList(
  r: Reader,
  n: number,
): readonly ShareSnapshotValueStateBatch[] {
  const list = allocateList<ShareSnapshotValueStateBatch>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareSnapshotValueStateBatch = {
      firstOffset: readInt64(r, "firstOffset"),
      lastOffset: readInt64(r, "lastOffset"),
      deliveryState: readInt8(r, "deliveryState"),
      deliveryCount: readInt16(r, "deliveryCount"),
    };
    readTags(r, m);
    r.up();
    list[i] = m;
  }
  return list;
}

function readShareSnapshotValueTag(r: Reader, m: ShareSnapshotValue, tag: number): boolean {
  switch (tag) {
    case 0:
      m.deliveryCompleteCount = readInt32(r, "deliveryCompleteCount");
      return true;
  }
  return false;
}

function readShareSnapshotValue(r: Reader): ShareSnapshotValue {
  const m: ShareSnapshotValue = {
    snapshotEpoch: readInt32(r, "snapshotEpoch"),
    stateEpoch: readInt32(r, "stateEpoch"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
    startOffset: readInt64(r, "startOffset"),
    deliveryCompleteCount: -1,
    createTimestamp: readInt64(r, "createTimestamp"),
    writeTimestamp: readInt64(r, "writeTimestamp"),
    stateBatches: readShareSnapshotValueStateBatchList(
      r,
      readCount(r, "stateBatches", COMPACT, 20),
    ),
  };
  readTags(r, m, readShareSnapshotValueTag);
  return m;
}

function writeShareSnapshotValueStateBatchList(
  w: Writer,
  list: readonly ShareSnapshotValueStateBatchInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const { firstOffset, lastOffset, deliveryState, deliveryCount, unknownTaggedFields } = m;
    let p = w.reserve(19);
    p = putInt64(w, p, "firstOffset", firstOffset);
    p = putInt64(w, p, "lastOffset", lastOffset);
    p = putInt8(w, p, "deliveryState", deliveryState);
    putInt16(w, p, "deliveryCount", deliveryCount);
    writeUnknownTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeShareSnapshotValue(w: Writer, m: ShareSnapshotValueInit): void {
  const {
    snapshotEpoch,
    stateEpoch,
    leaderEpoch,
    startOffset,
    deliveryCompleteCount = -1,
    createTimestamp,
    writeTimestamp,
    stateBatches,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.DeliveryCompleteCount !== undefined || raw.delivery_complete_count !== undefined) {
    checkSpelling(w, m, "deliveryCompleteCount");
  }
  let p = w.reserve(20);
  p = putInt32(w, p, "snapshotEpoch", snapshotEpoch);
  p = putInt32(w, p, "stateEpoch", stateEpoch);
  p = putInt32(w, p, "leaderEpoch", leaderEpoch);
  putInt64(w, p, "startOffset", startOffset);
  p = w.reserve(16);
  p = putInt64(w, p, "createTimestamp", createTimestamp);
  putInt64(w, p, "writeTimestamp", writeTimestamp);
  writeShareSnapshotValueStateBatchList(
    w,
    stateBatches,
    writeCount(w, "stateBatches", stateBatches, COMPACT),
  );
  const hasDeliveryCompleteCount = deliveryCompleteCount !== -1;
  let unknown = writeTagCount(w, unknownTaggedFields, hasDeliveryCompleteCount ? 1 : 0);
  unknown = writeTagsBefore(w, unknown, 0);
  if (hasDeliveryCompleteCount) {
    const p = startTag(w, 0);
    writeInt32(w, "deliveryCompleteCount", deliveryCompleteCount);
    endTag(w, p);
  }
  writeTagsBefore(w, unknown);
}

const shareSnapshotValueStateBatchShape: StructShape = {
  fields: [
    { name: "firstOffset", type: "int64", versions: [0, 32767] },
    { name: "lastOffset", type: "int64", versions: [0, 32767] },
    { name: "deliveryState", type: "int8", versions: [0, 32767] },
    { name: "deliveryCount", type: "int16", versions: [0, 32767] },
  ],
};

/** Describes ShareSnapshotValue for `formatJson` and `parseJson`. */
export const shareSnapshotValueShape: Shape<ShareSnapshotValue> = {
  name: "ShareSnapshotValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "snapshotEpoch", type: "int32", versions: [0, 32767] },
    { name: "stateEpoch", type: "int32", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
    { name: "startOffset", type: "int64", versions: [0, 32767] },
    {
      name: "deliveryCompleteCount",
      type: "int32",
      versions: [0, 32767],
      tagged: [0, 32767],
      default: -1,
    },
    { name: "createTimestamp", type: "int64", versions: [0, 32767] },
    { name: "writeTimestamp", type: "int64", versions: [0, 32767] },
    {
      name: "stateBatches",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareSnapshotValueStateBatchShape,
    },
  ],
};
