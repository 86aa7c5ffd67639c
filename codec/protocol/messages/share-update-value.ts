// Generated from schemas/share/ShareUpdateValue.json. Do not edit.

/**
 * The ShareUpdateValue message, versions 0.
 *
 * A change to the delivery state of one share-partition, which applies on top of the last
 * ShareSnapshotValue (KIP-932). The share coordinator writes it to `__share_group_state` for
 * WriteShareGroupState, and when it learns of a new leader epoch. State is deleted by a tombstone
 * for the ShareSnapshotKey.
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
 * Decodes a ShareUpdateValue.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The record value after its int16 version.
 * @param version The message version, which must be 0.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeShareUpdateValue(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ShareUpdateValue {
  return runDecode("ShareUpdateValue", 0, 0, readShareUpdateValue, body, version, options);
}

/**
 * Encodes a ShareUpdateValue into a new array.
 *
 * @param version The message version, which must be 0.
 * @returns The record value after its int16 version.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeShareUpdateValue(message: ShareUpdateValueInit, version: number): Bytes {
  return runEncode("ShareUpdateValue", 0, 0, writeShareUpdateValue, message, version);
}

/** The codec of ShareUpdateValue, for registries and tracing. */
export const ShareUpdateValueCodec: MessageCodec<ShareUpdateValue, ShareUpdateValueInit> = {
  name: "ShareUpdateValue",
  type: "coordinator-value",
  module: "share",
  apiKey: 1,
  minVersion: 0,
  maxVersion: 0,
  flexibleFrom: 0,
  decode: decodeShareUpdateValue,
  encode: encodeShareUpdateValue,
};

/** A struct in ShareUpdateValue, versions 0. */
export interface ShareUpdateValueStateBatch {
  /**
   * The offset at which this range starts, inclusive. All records in the range have the same state
   * and delivery count.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareUpdateValue.json StateBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * The offset at which this range ends, inclusive. It equals `firstOffset` for a single record.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareUpdateValue.json StateBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * 0 if the records are available for delivery, 2 if they were acknowledged, or 4 if they are
   * archived and will not be delivered again. 3 means that they are being archived (KIP-1191).
   *
   * Type int8, versions 0+.
   *
   * @generated from ShareUpdateValue.json StateBatch.DeliveryState
   */
  deliveryState: number;
  /**
   * How many times delivery of these records has been attempted. At
   * `group.share.delivery.count.limit`, they are archived instead of being delivered again.
   *
   * Type int16, versions 0+.
   *
   * @generated from ShareUpdateValue.json StateBatch.DeliveryCount
   */
  deliveryCount: number;
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
}

/**
 * The input for encoding ShareUpdateValueStateBatch. Omitted fields get their default value.
 */
export interface ShareUpdateValueStateBatchInit {
  /**
   * The offset at which this range starts, inclusive. All records in the range have the same state
   * and delivery count.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareUpdateValueStateBatch.firstOffset}.
   */
  firstOffset: bigint;
  /**
   * The offset at which this range ends, inclusive. It equals `firstOffset` for a single record.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareUpdateValueStateBatch.lastOffset}.
   */
  lastOffset: bigint;
  /**
   * 0 if the records are available for delivery, 2 if they were acknowledged, or 4 if they are
   * archived and will not be delivered again. 3 means that they are being archived (KIP-1191).
   *
   * Type int8, versions 0+.
   * See {@linkcode ShareUpdateValueStateBatch.deliveryState}.
   */
  deliveryState: number;
  /**
   * How many times delivery of these records has been attempted. At
   * `group.share.delivery.count.limit`, they are archived instead of being delivered again.
   *
   * Type int16, versions 0+.
   * See {@linkcode ShareUpdateValueStateBatch.deliveryCount}.
   */
  deliveryCount: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/**
 * A change to the delivery state of one share-partition, which applies on top of the last
 * ShareSnapshotValue (KIP-932). The share coordinator writes it to `__share_group_state` for
 * WriteShareGroupState, and when it learns of a new leader epoch. State is deleted by a tombstone
 * for the ShareSnapshotKey.
 *
 * The value of a coordinator record of type 1. Versions: 0. Flexible versions: 0+.
 */
export interface ShareUpdateValue {
  /**
   * The `snapshotEpoch` of the ShareSnapshotValue that this update follows.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareUpdateValue.json SnapshotEpoch
   */
  snapshotEpoch: number;
  /**
   * The latest known epoch of the partition's leader, by which the coordinator fences earlier
   * leaders. -1 keeps the previous value.
   *
   * Type int32, versions 0+.
   *
   * @generated from ShareUpdateValue.json LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * The new share-partition start offset, or -1 to keep the previous one. The state of all earlier
   * offsets is discarded.
   *
   * Type int64, versions 0+.
   *
   * @generated from ShareUpdateValue.json StartOffset
   */
  startOffset: bigint;
  /**
   * How many records from the start offset onward are already acknowledged or archived, or -1 if it
   * is not known. It is subtracted when the lag is computed (KIP-1226).
   *
   * Type int32, versions 0+, tag 0 in 0+, default -1.
   *
   * @generated from ShareUpdateValue.json DeliveryCompleteCount
   */
  deliveryCompleteCount: number;
  /**
   * The ranges of offsets that this update reports. They are merged into the existing state, and
   * other offsets keep theirs.
   *
   * Type []StateBatch, versions 0+.
   *
   * @generated from ShareUpdateValue.json StateBatches
   */
  stateBatches: readonly ShareUpdateValueStateBatch[];
  /** Tagged fields that the schema does not define, as views of the input, if there are any. */
  unknownTaggedFields?: readonly TaggedField[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * A change to the delivery state of one share-partition, which applies on top of the last
 * ShareSnapshotValue (KIP-932). The share coordinator writes it to `__share_group_state` for
 * WriteShareGroupState, and when it learns of a new leader epoch. State is deleted by a tombstone
 * for the ShareSnapshotKey.
 *
 * The input for encoding ShareUpdateValue. Omitted fields get their default value.
 */
export interface ShareUpdateValueInit {
  /**
   * The `snapshotEpoch` of the ShareSnapshotValue that this update follows.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareUpdateValue.snapshotEpoch}.
   */
  snapshotEpoch: number;
  /**
   * The latest known epoch of the partition's leader, by which the coordinator fences earlier
   * leaders. -1 keeps the previous value.
   *
   * Type int32, versions 0+.
   * See {@linkcode ShareUpdateValue.leaderEpoch}.
   */
  leaderEpoch: number;
  /**
   * The new share-partition start offset, or -1 to keep the previous one. The state of all earlier
   * offsets is discarded.
   *
   * Type int64, versions 0+.
   * See {@linkcode ShareUpdateValue.startOffset}.
   */
  startOffset: bigint;
  /**
   * How many records from the start offset onward are already acknowledged or archived, or -1 if it
   * is not known. It is subtracted when the lag is computed (KIP-1226).
   *
   * Type int32, versions 0+, tag 0 in 0+, default -1.
   * See {@linkcode ShareUpdateValue.deliveryCompleteCount}.
   */
  deliveryCompleteCount?: number | undefined;
  /**
   * The ranges of offsets that this update reports. They are merged into the existing state, and
   * other offsets keep theirs.
   *
   * Type []StateBatch, versions 0+.
   * See {@linkcode ShareUpdateValue.stateBatches}.
   */
  stateBatches: readonly ShareUpdateValueStateBatchInit[];
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

function readShareUpdateValueStateBatchList(
  r: Reader,
  n: number,
): readonly ShareUpdateValueStateBatch[] {
  const list = allocateList<ShareUpdateValueStateBatch>(r, n, 64);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ShareUpdateValueStateBatch = {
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

function readShareUpdateValueTag(r: Reader, m: ShareUpdateValue, tag: number): boolean {
  switch (tag) {
    case 0:
      m.deliveryCompleteCount = readInt32(r, "deliveryCompleteCount");
      return true;
  }
  return false;
}

function readShareUpdateValue(r: Reader): ShareUpdateValue {
  const m: ShareUpdateValue = {
    snapshotEpoch: readInt32(r, "snapshotEpoch"),
    leaderEpoch: readInt32(r, "leaderEpoch"),
    startOffset: readInt64(r, "startOffset"),
    deliveryCompleteCount: -1,
    stateBatches: readShareUpdateValueStateBatchList(r, readCount(r, "stateBatches", COMPACT, 20)),
  };
  readTags(r, m, readShareUpdateValueTag);
  return m;
}

function writeShareUpdateValueStateBatchList(
  w: Writer,
  list: readonly ShareUpdateValueStateBatchInit[] | null,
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

function writeShareUpdateValue(w: Writer, m: ShareUpdateValueInit): void {
  const {
    snapshotEpoch,
    leaderEpoch,
    startOffset,
    deliveryCompleteCount = -1,
    stateBatches,
    unknownTaggedFields,
  } = m;
  const raw: AnyStruct = m;
  if (raw.DeliveryCompleteCount !== undefined || raw.delivery_complete_count !== undefined) {
    checkSpelling(w, m, "deliveryCompleteCount");
  }
  let p = w.reserve(16);
  p = putInt32(w, p, "snapshotEpoch", snapshotEpoch);
  p = putInt32(w, p, "leaderEpoch", leaderEpoch);
  putInt64(w, p, "startOffset", startOffset);
  writeShareUpdateValueStateBatchList(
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

const shareUpdateValueStateBatchShape: StructShape = {
  fields: [
    { name: "firstOffset", type: "int64", versions: [0, 32767] },
    { name: "lastOffset", type: "int64", versions: [0, 32767] },
    { name: "deliveryState", type: "int8", versions: [0, 32767] },
    { name: "deliveryCount", type: "int16", versions: [0, 32767] },
  ],
};

/** Describes ShareUpdateValue for `formatJson` and `parseJson`. */
export const shareUpdateValueShape: Shape<ShareUpdateValue> = {
  name: "ShareUpdateValue",
  minVersion: 0,
  maxVersion: 0,
  fields: [
    { name: "snapshotEpoch", type: "int32", versions: [0, 32767] },
    { name: "leaderEpoch", type: "int32", versions: [0, 32767] },
    { name: "startOffset", type: "int64", versions: [0, 32767] },
    {
      name: "deliveryCompleteCount",
      type: "int32",
      versions: [0, 32767],
      tagged: [0, 32767],
      default: -1,
    },
    {
      name: "stateBatches",
      type: "struct",
      array: true,
      versions: [0, 32767],
      struct: shareUpdateValueStateBatchShape,
    },
  ],
};
