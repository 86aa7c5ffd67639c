// Generated from schemas/share/ShareUpdateValue.json. Do not edit.

/**
 * The ShareUpdateValue message, versions 0.
 *
 * @module
 */
import {
  allocateList,
  type Bytes,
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

/** The codec of ShareUpdateValue, for registries, `encodeInto` and tracing. */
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
  write: writeShareUpdateValue,
};

/** A struct in ShareUpdateValue, versions 0. */
export interface ShareUpdateValueStateBatch {
  /**
   * Type int64, versions 0+.
   *
   * @generated from ShareUpdateValue.json StateBatch.FirstOffset
   */
  firstOffset: bigint;
  /**
   * Type int64, versions 0+.
   *
   * @generated from ShareUpdateValue.json StateBatch.LastOffset
   */
  lastOffset: bigint;
  /**
   * Type int8, versions 0+.
   *
   * @generated from ShareUpdateValue.json StateBatch.DeliveryState
   */
  deliveryState: number;
  /**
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
  /** See {@linkcode ShareUpdateValueStateBatch.firstOffset}. */
  firstOffset: bigint;
  /** See {@linkcode ShareUpdateValueStateBatch.lastOffset}. */
  lastOffset: bigint;
  /** See {@linkcode ShareUpdateValueStateBatch.deliveryState}. */
  deliveryState: number;
  /** See {@linkcode ShareUpdateValueStateBatch.deliveryCount}. */
  deliveryCount: number;
  /** Additional tagged fields, in any order. Their tags must not be defined in the version. */
  unknownTaggedFields?: readonly TaggedField[] | undefined;
}

/** The value of a coordinator record of type 1. Versions: 0. Flexible versions: 0+. */
export interface ShareUpdateValue {
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareUpdateValue.json SnapshotEpoch
   */
  snapshotEpoch: number;
  /**
   * Type int32, versions 0+.
   *
   * @generated from ShareUpdateValue.json LeaderEpoch
   */
  leaderEpoch: number;
  /**
   * Type int64, versions 0+.
   *
   * @generated from ShareUpdateValue.json StartOffset
   */
  startOffset: bigint;
  /**
   * Type int32, versions 0+, tag 0 in 0+, default -1.
   *
   * @generated from ShareUpdateValue.json DeliveryCompleteCount
   */
  deliveryCompleteCount: number;
  /**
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

/** The input for encoding ShareUpdateValue. Omitted fields get their default value. */
export interface ShareUpdateValueInit {
  /** See {@linkcode ShareUpdateValue.snapshotEpoch}. */
  snapshotEpoch: number;
  /** See {@linkcode ShareUpdateValue.leaderEpoch}. */
  leaderEpoch: number;
  /** See {@linkcode ShareUpdateValue.startOffset}. */
  startOffset: bigint;
  /** See {@linkcode ShareUpdateValue.deliveryCompleteCount}. */
  deliveryCompleteCount?: number | undefined;
  /** See {@linkcode ShareUpdateValue.stateBatches}. */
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
    const atFirstOffset = w.reserve(19);
    putInt64(w, atFirstOffset, "firstOffset", firstOffset);
    putInt64(w, atFirstOffset + 8, "lastOffset", lastOffset);
    putInt8(w, atFirstOffset + 16, "deliveryState", deliveryState);
    putInt16(w, atFirstOffset + 17, "deliveryCount", deliveryCount);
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
  const atSnapshotEpoch = w.reserve(16);
  putInt32(w, atSnapshotEpoch, "snapshotEpoch", snapshotEpoch);
  putInt32(w, atSnapshotEpoch + 4, "leaderEpoch", leaderEpoch);
  putInt64(w, atSnapshotEpoch + 8, "startOffset", startOffset);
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
export const shareUpdateValueShape: Shape = {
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
