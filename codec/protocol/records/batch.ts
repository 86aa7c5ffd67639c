// The types of record batches and records. The format is specified at
// https://kafka.apache.org/documentation/#messageformat.

/** A compression type of Kafka other than `none`. */
export type CompressionCodec = "gzip" | "snappy" | "lz4" | "zstd";

/**
 * Decompresses the payload of a batch. It must not return more than `request.maxBytes` bytes, and
 * should stop as soon as it reaches that limit. Records are views of the result, so it must not
 * reuse that memory.
 *
 * `request.framing` is `"xerial"` or `"raw"` for snappy, and `"frame"` for the other codecs.
 * Errors other than a `DecodeError` are reported as `corrupt`, without their message.
 */
export type Decompress = (
  block: Uint8Array,
  request: {
    readonly codec: CompressionCodec;
    readonly framing: "raw" | "xerial" | "frame";
    readonly maxBytes: number;
  },
) => Uint8Array | Promise<Uint8Array>;

/**
 * Compresses the serialized records of a batch. Calls can overlap, so it must not reuse the memory
 * of its result.
 */
export type Compress = (bytes: Uint8Array) => Uint8Array | Promise<Uint8Array>;

/**
 * A record batch from a `records` field, a log segment or a snapshot. Only its header is decoded;
 * use `openBatch` to read the records.
 *
 * For magic 0 and 1, this is one message, or one wrapper message with a compressed message set.
 */
export interface Batch {
  /** The byte position of the batch in the input. For the Kafka offset, see `baseOffset`. */
  readonly offset: number;
  /** The whole batch, as a view of the input. */
  readonly bytes: Uint8Array;
  /** The message format version: 2 since Kafka 0.11 (KIP-98), otherwise 0 or 1. */
  readonly magic: 0 | 1 | 2;
  /**
   * The offset of the first record. For a compressed message set of magic 1, it is the offset of
   * the last record.
   */
  readonly baseOffset: bigint;
  /** The offset of the last record. Compaction preserves it even if it removes that record. */
  readonly lastOffset: bigint;
  /** The epoch of the leader that appended the batch, or -1 before magic 2. */
  readonly partitionLeaderEpoch: number;
  /** The stored checksum as a uint32: CRC-32C for magic 2, otherwise CRC-32. */
  readonly crc: number;
  /** Whether the checksum is correct, or `null` if the check was skipped. */
  readonly crcValid: boolean | null;
  /** The raw attribute bits: an int16, or an int8 before magic 2. */
  readonly attributes: number;
  /** The compression type of `block`. */
  readonly codec: CompressionCodec | "none";
  /** Whether the producer or the broker set the timestamps. Magic 0 has no timestamps. */
  readonly timestampType: "none" | "create" | "logAppend";
  /** Whether the batch is part of a transaction. */
  readonly isTransactional: boolean;
  /** Whether the batch contains control records, such as transaction markers. */
  readonly isControl: boolean;
  /** When compaction may remove the tombstones, in epoch milliseconds, or `null` (KIP-534). */
  readonly deleteHorizonMs: bigint | null;
  /** The base of the records' timestamp deltas, in epoch milliseconds, or -1. */
  readonly baseTimestamp: bigint;
  /** The largest record timestamp or the log append time, in epoch milliseconds. */
  readonly maxTimestamp: bigint;
  /** The producer ID, or -1 if the producer is not idempotent. */
  readonly producerId: bigint;
  /** The producer epoch, or -1. */
  readonly producerEpoch: number;
  /** The sequence number of the first record, or -1. */
  readonly baseSequence: number;
  /** The record count in the header. Before magic 2 it is 1, or `null` if compressed. */
  readonly count: number | null;
  /** The serialized and possibly compressed records. Before magic 2, the message value. */
  readonly block: Uint8Array;
}

/** A record header (KIP-82). */
export interface RecordHeader {
  /** The header key. */
  readonly key: string;
  /** The header value. */
  readonly value: Uint8Array | null;
  /** The original key bytes. Present only if `replaceInvalidUtf8` changed `key`. */
  readonly rawKey?: Uint8Array | undefined;
}

/** A decoded record. Its key and value are views of the batch or of the decompressed data. */
export interface LogRecord {
  /** The offset in the partition. */
  readonly offset: bigint;
  /** The timestamp in epoch milliseconds, or -1. */
  readonly timestamp: bigint;
  /**
   * In a batch with log append time, the timestamp that the producer set. Kafka stores it, but
   * reports the append time instead. Absent if it equals `timestamp`.
   */
  readonly createTimestamp?: bigint;
  /** The sequence number, or -1 if the producer is not idempotent. */
  readonly sequence: number;
  /** The record key. */
  readonly key: Uint8Array | null;
  /** The record value, or `null` for a tombstone. */
  readonly value: Uint8Array | null;
  /** The headers, in order. Always empty before magic 2. */
  readonly headers: readonly RecordHeader[];
}

/** A record to encode. A decoded {@linkcode LogRecord} is accepted too. */
export interface RecordInit {
  /** The timestamp in epoch milliseconds, or -1 for no timestamp. */
  readonly timestamp: bigint;
  /** With `"logAppend"`, the timestamp to store in the record. Defaults to `timestamp`. */
  readonly createTimestamp?: bigint | undefined;
  /** The record key. Defaults to `null`. */
  readonly key?: Uint8Array | null | undefined;
  /** The record value. Defaults to `null`, a tombstone. */
  readonly value?: Uint8Array | null | undefined;
  /** The headers. Empty by default. */
  readonly headers?: readonly RecordHeader[] | undefined;
  /** Must increase from record to record. Defaults to the previous offset + 1, or `baseOffset`. */
  readonly offset?: bigint | undefined;
}

/** A batch to encode. To encode a decoded batch again, pass `{ ...batch, records }`. */
export interface BatchInit {
  /** The offset of the first record. Defaults to 0; the broker assigns the real offsets. */
  readonly baseOffset?: bigint | undefined;
  /** Defaults to the offset of the last record. It is higher if compaction removed records. */
  readonly lastOffset?: bigint | undefined;
  /** The leader epoch. Defaults to -1. */
  readonly partitionLeaderEpoch?: number | undefined;
  /** The compression type. Defaults to `"none"`. */
  readonly codec?: CompressionCodec | "none" | undefined;
  /** Defaults to `"create"`. `"none"`, which only magic 0 has, is rejected. */
  readonly timestampType?: Batch["timestampType"] | undefined;
  /** Whether the batch is part of a transaction. Defaults to `false`. */
  readonly isTransactional?: boolean | undefined;
  /** Whether the batch contains control records. Defaults to `false`. */
  readonly isControl?: boolean | undefined;
  /** The delete horizon in epoch milliseconds (KIP-534). It is stored in `baseTimestamp`. */
  readonly deleteHorizonMs?: bigint | null | undefined;
  /** The base of the timestamp deltas. Defaults to the timestamp of the first record. */
  readonly baseTimestamp?: bigint | undefined;
  /** Defaults to the largest record timestamp. With `"logAppend"`, pass the append time. */
  readonly maxTimestamp?: bigint | undefined;
  /** The ID of an idempotent producer. Defaults to -1. */
  readonly producerId?: bigint | undefined;
  /** The producer epoch. Defaults to -1. */
  readonly producerEpoch?: number | undefined;
  /** The sequence number of the first record. Defaults to -1. */
  readonly baseSequence?: number | undefined;
  /** The records. A batch may be empty. */
  readonly records: readonly RecordInit[];
}
