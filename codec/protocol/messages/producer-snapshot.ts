// Generated from schemas/storage/ProducerSnapshot.json. Do not edit.

/**
 * The ProducerSnapshot message, versions 1.
 *
 * The state of a partition's idempotent and transactional producers, stored after an int16
 * version in a `.snapshot` file that is named after a log offset (KIP-98). A broker writes one
 * when it rolls a segment or shuts down, so that it can recover that state without reading the
 * whole log.
 *
 * @module
 */
import {
  allocateList,
  type AnyStruct,
  type Bytes,
  checkSpelling,
  CLASSIC,
  type DecodeOptions,
  EMPTY,
  type InvalidText,
  type MessageCodec,
  putInt16,
  putInt32,
  putInt64,
  readCount,
  type Reader,
  readInt16,
  readInt32,
  readInt64,
  readUint32,
  requireNoTags,
  runDecode,
  runEncode,
  type Shape,
  type StructShape,
  writeCount,
  type Writer,
  writeUint32,
} from "../wire/mod.ts";

/**
 * Decodes a ProducerSnapshot.
 *
 * The result has the fields of all versions. Those that `version` lacks have their default value.
 * `Uint8Array` fields are views of `body`, not copies.
 *
 * @param body The message, without any version prefix.
 * @param version The message version, which must be 1.
 * @throws {DecodeError} If `body` is not exactly one valid message, or `version` is out of range.
 * @throws {TypeError} If `body` is not a typed array, or its buffer is detached.
 */
export function decodeProducerSnapshot(
  body: Uint8Array,
  version: number,
  options?: DecodeOptions,
): ProducerSnapshot {
  return runDecode("ProducerSnapshot", 1, 1, readProducerSnapshot, body, version, options);
}

/**
 * Encodes a ProducerSnapshot into a new array.
 *
 * @param version The message version, which must be 1.
 * @returns The message, without any version prefix.
 * @throws {EncodeError} If `message` is invalid for `version`, or `version` is out of range.
 */
export function encodeProducerSnapshot(message: ProducerSnapshotInit, version: number): Bytes {
  return runEncode("ProducerSnapshot", 1, 1, writeProducerSnapshot, message, version);
}

/** The codec of ProducerSnapshot, for registries and tracing. */
export const ProducerSnapshotCodec: MessageCodec<ProducerSnapshot, ProducerSnapshotInit> = {
  name: "ProducerSnapshot",
  type: "data",
  module: "storage",
  apiKey: null,
  minVersion: 1,
  maxVersion: 1,
  flexibleFrom: null,
  decode: decodeProducerSnapshot,
  encode: encodeProducerSnapshot,
};

/** A struct in ProducerSnapshot, versions 1. */
export interface ProducerSnapshotProducerEntry {
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 1.
   *
   * @generated from ProducerSnapshot.json ProducerEntry.ProducerId
   */
  producerId: bigint;
  /**
   * The producer's latest epoch in this partition. Batches with a lower one are rejected with
   * INVALID_PRODUCER_EPOCH (47).
   *
   * Type int16, versions 1.
   *
   * @generated from ProducerSnapshot.json ProducerEntry.Epoch
   */
  epoch: number;
  /**
   * The sequence number of the last record in the producer's last batch, or -1 if there is none.
   * Its next batch must start with the following number.
   *
   * Type int32, versions 1.
   *
   * @generated from ProducerSnapshot.json ProducerEntry.LastSequence
   */
  lastSequence: number;
  /**
   * The offset of the last record in the producer's last data batch, or -1 if there is none.
   *
   * Type int64, versions 1.
   *
   * @generated from ProducerSnapshot.json ProducerEntry.LastOffset
   */
  lastOffset: bigint;
  /**
   * The last offset of that batch minus its first. From it, the broker recovers the batch's first
   * sequence number and offset, to recognize a retry.
   *
   * Type int32, versions 1.
   *
   * @generated from ProducerSnapshot.json ProducerEntry.OffsetDelta
   */
  offsetDelta: number;
  /**
   * The timestamp of the producer's last batch or transaction marker, in milliseconds since the
   * Unix epoch. The entry expires `producer.id.expiration.ms` later, unless a transaction is open.
   *
   * Type int64, versions 1.
   *
   * @generated from ProducerSnapshot.json ProducerEntry.Timestamp
   */
  timestamp: bigint;
  /**
   * The coordinator epoch in the producer's last transaction marker, or -1 if there was none.
   * Markers from a coordinator with a lower epoch are rejected.
   *
   * Type int32, versions 1.
   *
   * @generated from ProducerSnapshot.json ProducerEntry.CoordinatorEpoch
   */
  coordinatorEpoch: number;
  /**
   * Where the producer's open transaction starts in this partition, or -1 if none is open. The last
   * stable offset cannot advance past it.
   *
   * Type int64, versions 1.
   *
   * @generated from ProducerSnapshot.json ProducerEntry.CurrentTxnFirstOffset
   */
  currentTxnFirstOffset: bigint;
}

/**
 * The input for encoding ProducerSnapshotProducerEntry. Omitted fields get their default value.
 */
export interface ProducerSnapshotProducerEntryInit {
  /**
   * The number that InitProducerId assigned to the producer. Partitions track sequence numbers and
   * open transactions by it.
   *
   * Type int64, versions 1.
   * See {@linkcode ProducerSnapshotProducerEntry.producerId}.
   */
  producerId: bigint;
  /**
   * The producer's latest epoch in this partition. Batches with a lower one are rejected with
   * INVALID_PRODUCER_EPOCH (47).
   *
   * Type int16, versions 1.
   * See {@linkcode ProducerSnapshotProducerEntry.epoch}.
   */
  epoch: number;
  /**
   * The sequence number of the last record in the producer's last batch, or -1 if there is none.
   * Its next batch must start with the following number.
   *
   * Type int32, versions 1.
   * See {@linkcode ProducerSnapshotProducerEntry.lastSequence}.
   */
  lastSequence: number;
  /**
   * The offset of the last record in the producer's last data batch, or -1 if there is none.
   *
   * Type int64, versions 1.
   * See {@linkcode ProducerSnapshotProducerEntry.lastOffset}.
   */
  lastOffset: bigint;
  /**
   * The last offset of that batch minus its first. From it, the broker recovers the batch's first
   * sequence number and offset, to recognize a retry.
   *
   * Type int32, versions 1.
   * See {@linkcode ProducerSnapshotProducerEntry.offsetDelta}.
   */
  offsetDelta: number;
  /**
   * The timestamp of the producer's last batch or transaction marker, in milliseconds since the
   * Unix epoch. The entry expires `producer.id.expiration.ms` later, unless a transaction is open.
   *
   * Type int64, versions 1.
   * See {@linkcode ProducerSnapshotProducerEntry.timestamp}.
   */
  timestamp: bigint;
  /**
   * The coordinator epoch in the producer's last transaction marker, or -1 if there was none.
   * Markers from a coordinator with a lower epoch are rejected.
   *
   * Type int32, versions 1.
   * See {@linkcode ProducerSnapshotProducerEntry.coordinatorEpoch}.
   */
  coordinatorEpoch: number;
  /**
   * Where the producer's open transaction starts in this partition, or -1 if none is open. The last
   * stable offset cannot advance past it.
   *
   * Type int64, versions 1.
   * See {@linkcode ProducerSnapshotProducerEntry.currentTxnFirstOffset}.
   */
  currentTxnFirstOffset: bigint;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

/**
 * The state of a partition's idempotent and transactional producers, stored after an int16
 * version in a `.snapshot` file that is named after a log offset (KIP-98). A broker writes one
 * when it rolls a segment or shuts down, so that it can recover that state without reading the
 * whole log.
 *
 * A message without an API key. Versions: 1. Flexible versions: none.
 */
export interface ProducerSnapshot {
  /**
   * The CRC-32C checksum of all bytes after this field. If it does not match, the broker discards
   * the file and recovers from an older snapshot or the log.
   *
   * Type uint32, versions 1.
   *
   * @generated from ProducerSnapshot.json Crc
   */
  crc: number;
  /**
   * One entry for each producer ID that has written to the partition and has not expired. Only the
   * producer's last batch is described.
   *
   * Type []ProducerEntry, versions 1.
   *
   * @generated from ProducerSnapshot.json ProducerEntries
   */
  producerEntries: readonly ProducerSnapshotProducerEntry[];
  /** The strings that `replaceInvalidUtf8` replaced, if any. Encoders ignore this property. */
  invalidText?: readonly InvalidText[];
}

/**
 * The state of a partition's idempotent and transactional producers, stored after an int16
 * version in a `.snapshot` file that is named after a log offset (KIP-98). A broker writes one
 * when it rolls a segment or shuts down, so that it can recover that state without reading the
 * whole log.
 *
 * The input for encoding ProducerSnapshot. Omitted fields get their default value.
 */
export interface ProducerSnapshotInit {
  /**
   * The CRC-32C checksum of all bytes after this field. If it does not match, the broker discards
   * the file and recovers from an older snapshot or the log.
   *
   * Type uint32, versions 1.
   * See {@linkcode ProducerSnapshot.crc}.
   */
  crc?: number | undefined;
  /**
   * One entry for each producer ID that has written to the partition and has not expired. Only the
   * producer's last batch is described.
   *
   * Type []ProducerEntry, versions 1.
   * See {@linkcode ProducerSnapshot.producerEntries}.
   */
  producerEntries?: readonly ProducerSnapshotProducerEntryInit[] | undefined;
  /** Must be empty, because no version supports tagged fields. */
  unknownTaggedFields?: readonly never[] | undefined;
}

function readProducerSnapshotProducerEntryList(
  r: Reader,
  n: number,
): readonly ProducerSnapshotProducerEntry[] {
  const list = allocateList<ProducerSnapshotProducerEntry>(r, n, 96);
  for (let i = 0; i < n; i++) {
    r.down(i);
    const m: ProducerSnapshotProducerEntry = {
      producerId: readInt64(r, "producerId"),
      epoch: readInt16(r, "epoch"),
      lastSequence: readInt32(r, "lastSequence"),
      lastOffset: readInt64(r, "lastOffset"),
      offsetDelta: readInt32(r, "offsetDelta"),
      timestamp: readInt64(r, "timestamp"),
      coordinatorEpoch: readInt32(r, "coordinatorEpoch"),
      currentTxnFirstOffset: readInt64(r, "currentTxnFirstOffset"),
    };
    r.up();
    list[i] = m;
  }
  return list;
}

function readProducerSnapshot(r: Reader): ProducerSnapshot {
  const m: ProducerSnapshot = {
    crc: readUint32(r, "crc"),
    producerEntries: readProducerSnapshotProducerEntryList(
      r,
      readCount(r, "producerEntries", CLASSIC, 46),
    ),
  };
  return m;
}

function writeProducerSnapshotProducerEntryList(
  w: Writer,
  list: readonly ProducerSnapshotProducerEntryInit[] | null,
  n: number,
): void {
  for (let i = 0; i < n; i++) {
    const m = list![i]!;
    w.enterElement(i, m);
    const {
      producerId,
      epoch,
      lastSequence,
      lastOffset,
      offsetDelta,
      timestamp,
      coordinatorEpoch,
      currentTxnFirstOffset,
      unknownTaggedFields,
    } = m;
    let p = w.reserve(46);
    p = putInt64(w, p, "producerId", producerId);
    p = putInt16(w, p, "epoch", epoch);
    p = putInt32(w, p, "lastSequence", lastSequence);
    p = putInt64(w, p, "lastOffset", lastOffset);
    p = putInt32(w, p, "offsetDelta", offsetDelta);
    p = putInt64(w, p, "timestamp", timestamp);
    p = putInt32(w, p, "coordinatorEpoch", coordinatorEpoch);
    putInt64(w, p, "currentTxnFirstOffset", currentTxnFirstOffset);
    requireNoTags(w, unknownTaggedFields);
    w.up();
  }
}

function writeProducerSnapshot(w: Writer, m: ProducerSnapshotInit): void {
  const { crc = 0, producerEntries = EMPTY, unknownTaggedFields } = m;
  const raw: AnyStruct = m;
  if (raw.Crc !== undefined) checkSpelling(w, m, "crc");
  if (raw.ProducerEntries !== undefined || raw.producer_entries !== undefined) {
    checkSpelling(w, m, "producerEntries");
  }
  writeUint32(w, "crc", crc);
  writeProducerSnapshotProducerEntryList(
    w,
    producerEntries,
    writeCount(w, "producerEntries", producerEntries, CLASSIC),
  );
  requireNoTags(w, unknownTaggedFields);
}

const producerSnapshotProducerEntryShape: StructShape = {
  fields: [
    { name: "producerId", type: "int64", versions: [1, 1] },
    { name: "epoch", type: "int16", versions: [1, 1] },
    { name: "lastSequence", type: "int32", versions: [1, 1] },
    { name: "lastOffset", type: "int64", versions: [1, 1] },
    { name: "offsetDelta", type: "int32", versions: [1, 1] },
    { name: "timestamp", type: "int64", versions: [1, 1] },
    { name: "coordinatorEpoch", type: "int32", versions: [1, 1] },
    { name: "currentTxnFirstOffset", type: "int64", versions: [1, 1] },
  ],
};

/** Describes ProducerSnapshot for `formatJson` and `parseJson`. */
export const producerSnapshotShape: Shape<ProducerSnapshot> = {
  name: "ProducerSnapshot",
  minVersion: 1,
  maxVersion: 1,
  fields: [
    { name: "crc", type: "uint32", versions: [1, 1] },
    {
      name: "producerEntries",
      type: "struct",
      array: true,
      versions: [1, 1],
      struct: producerSnapshotProducerEntryShape,
    },
  ],
};
