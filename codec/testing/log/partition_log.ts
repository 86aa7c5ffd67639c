import { ErrorCode } from "../../protocol/catalog/constants.ts";
import type { Batch } from "../../protocol/records/batch.ts";
import {
  BASE_OFFSET_OFFSET,
  PARTITION_LEADER_EPOCH_OFFSET,
} from "../../protocol/records/header_offsets.ts";
import { readBatches } from "../../protocol/records/read_batches.ts";
import { DecodeError } from "../../protocol/wire/errors.ts";
import { bisect } from "../bisect.ts";
import { BatchDecoder } from "./batch_codec.ts";
import { FakeBrokerError } from "../fake_broker_error.ts";
import { ProducerState } from "./producer_state.ts";

/** An estimate of the heap that a stored batch uses besides its bytes. */
const BATCH_OVERHEAD_BYTES = 400;

export type StoredBatch = Pick<Batch, "bytes" | "baseOffset" | "lastOffset" | "maxTimestamp">;

/**
 * The record batches of one partition, stored in memory as they were produced.
 *
 * @experimental
 */
export class PartitionLog {
  #batches: StoredBatch[] = [];
  readonly #epochs: { epoch: number; endOffset: bigint }[] = [];
  readonly #onAppend: (addedBytes: number) => void;
  #producers = new ProducerState();
  #startOffset = 0n;
  #endOffset = 0n;
  #sizeBytes = 0;
  #heldHighWatermark: bigint | undefined;

  /** Creates an empty log that calls `onAppend` with the growth of `sizeBytes`. */
  constructor(onAppend: (addedBytes: number) => void = () => {}) {
    this.#onAppend = onAppend;
  }

  /**
   * The sequence numbers and transactions of the producers.
   *
   * @internal
   */
  get producers(): ProducerState {
    return this.#producers;
  }

  /** @internal */
  get batches(): readonly StoredBatch[] {
    return this.#batches;
  }

  /** The log start offset. */
  get startOffset(): bigint {
    return this.#startOffset;
  }

  /** The offset of the next record. */
  get endOffset(): bigint {
    return this.#endOffset;
  }

  /** The offset at which consumers stop. It lags only while there are too few in-sync replicas. */
  get highWatermark(): bigint {
    const held = this.#heldHighWatermark ?? this.#endOffset;
    return held < this.#endOffset ? held : this.#endOffset;
  }

  /** The offset at which `read_committed` consumers stop: the start of the oldest open transaction. */
  get lastStableOffset(): bigint {
    const { highWatermark } = this;
    const unstable = this.producers.firstUnstableOffset ?? highWatermark;
    const offset = unstable < highWatermark ? unstable : highWatermark;
    return offset > this.#startOffset ? offset : this.#startOffset;
  }

  /** The approximate memory that the batches use, which counts towards `maxLogBytes`. */
  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /**
   * The size that the log would have on disk, in bytes.
   *
   * @internal
   */
  get batchBytes(): number {
    return this.#sizeBytes - this.#batches.length * BATCH_OVERHEAD_BYTES;
  }

  /**
   * Stops the high watermark at its current offset, or lets it follow the end of the log again.
   *
   * @internal
   */
  holdHighWatermark(isHeld: boolean): void {
    this.#heldHighWatermark = isHeld ? this.highWatermark : undefined;
  }

  /**
   * Appends a copy of one record batch and returns its base offset. A duplicate batch from an
   * idempotent producer is not appended again.
   *
   * @throws {FakeBrokerError} If the batch is corrupt or out of sequence. Its records are not checked.
   */
  append(records: Uint8Array | null, leaderEpoch = 0): bigint {
    const batch = parseBatch(records);
    const { errorCode, baseOffset } = typeof batch === "number"
      ? { errorCode: batch, baseOffset: -1n }
      : this.tryAppend(batch, leaderEpoch);
    if (errorCode === ErrorCode.NONE) return baseOffset;
    throw new FakeBrokerError(
      `Cannot append to the partition log: error code ${errorCode}. Pass exactly one valid ` +
        "batch with magic 2 and, for an idempotent producer, the next sequence number.",
    );
  }

  /**
   * Appends a result of `parseBatch()`. Returns an error code and an offset of -1 on failure.
   *
   * @internal
   */
  tryAppend(
    batch: Batch,
    leaderEpoch: number,
  ): { errorCode: number; baseOffset: bigint; logAppendTimeMs?: bigint } {
    const original = this.producers.findDuplicate(batch);
    if (original) {
      // For a duplicate, Kafka reports this timestamp even if the topic uses create time.
      const { baseOffset, maxTimestamp: logAppendTimeMs } = original;
      return { errorCode: ErrorCode.NONE, baseOffset, logAppendTimeMs };
    }
    const errorCode = this.producers.validate(batch);
    if (errorCode !== ErrorCode.NONE) return { errorCode, baseOffset: -1n };

    const baseOffset = this.#endOffset;
    const lastOffset = baseOffset + batch.lastOffset - batch.baseOffset;
    const bytes = new Uint8Array(batch.bytes);
    const view = new DataView(bytes.buffer);
    // The checksum covers neither field.
    view.setBigInt64(BASE_OFFSET_OFFSET, baseOffset);
    view.setInt32(PARTITION_LEADER_EPOCH_OFFSET, leaderEpoch);
    this.producers.update(batch, baseOffset);
    this.#batches.push({ bytes, baseOffset, lastOffset, maxTimestamp: batch.maxTimestamp });
    this.#endOffset = lastOffset + 1n;
    if (this.#epochs.at(-1)?.epoch === leaderEpoch) this.#epochs.pop();
    this.#epochs.push({ epoch: leaderEpoch, endOffset: this.#endOffset });
    this.#sizeBytes += getSize(batch);
    this.#onAppend(getSize(batch));
    return { errorCode, baseOffset };
  }

  /**
   * Returns the batch that contains `offset` and all later batches.
   *
   * @param limits `maxBytes` truncates the result, possibly in the middle of a batch, as brokers
   * do. If the first batch exceeds `maxBytes`, the result is empty, or with `minOneBatch` that
   * whole batch. Batches from `endOffset` on are left out.
   */
  read(
    offset: bigint,
    limits: {
      maxBytes?: number | undefined;
      minOneBatch?: boolean | undefined;
      endOffset?: bigint | undefined;
    } = {},
  ): Uint8Array {
    const { maxBytes = Infinity, minOneBatch = false, endOffset = this.#endOffset } = limits;
    const first = this.#findBatchIndex(offset);
    const end = this.#findBatchIndex(endOffset);
    const firstLength = this.#batches[first]?.bytes.length ?? 0;
    if (firstLength > maxBytes && !minOneBatch) return new Uint8Array(0);
    const limit = Math.max(maxBytes, firstLength);
    let available = 0;
    for (let i = first; i < end && available < limit; i++) {
      available += this.#batches[i]!.bytes.length;
    }
    const result = new Uint8Array(Math.min(available, limit));
    for (let i = first, position = 0; position < result.length; i++) {
      const { bytes } = this.#batches[i]!;
      result.set(bytes.subarray(0, result.length - position), position);
      position += bytes.length;
    }
    return result;
  }

  /** Returns the aborted transactions that overlap the first `length` bytes of `read(offset)`. */
  findAborted(offset: bigint, length: number): { producerId: bigint; firstOffset: bigint }[] {
    if (length === 0) return [];
    let index = this.#findBatchIndex(offset);
    for (let position = 0; position < length && index < this.#batches.length; index++) {
      position += this.#batches[index]!.bytes.length;
    }
    return this.producers.findAborted(offset, this.#batches[index]?.baseOffset ?? this.#endOffset);
  }

  /**
   * Returns up to `maxCount` batches, from the one that contains `offset` until `endOffset`.
   *
   * @internal
   */
  listBatches(offset: bigint, endOffset: bigint, maxCount: number): StoredBatch[] {
    const first = this.#findBatchIndex(offset);
    return this.#batches.slice(first, Math.min(first + maxCount, this.#findBatchIndex(endOffset)));
  }

  /**
   * Returns whether an offset is in a batch of an aborted transaction, other than its marker.
   *
   * @internal
   */
  isAborted(offset: bigint): boolean {
    const [batch] = readBatches(this.#batches[this.#findBatchIndex(offset)]?.bytes ?? null);
    if (!batch?.isTransactional || batch.isControl || batch.baseOffset > offset) return false;
    return this.producers.findAborted(offset, offset + 1n)
      .some(({ producerId }) => producerId === batch.producerId);
  }

  /** Advances the log start offset and drops the batches that end before it, as retention does. */
  deleteBefore(offset: bigint): void {
    const startOffset = offset < this.#endOffset ? offset : this.#endOffset;
    if (startOffset <= this.#startOffset) return;
    const deleted = this.#batches.splice(0, this.#findBatchIndex(startOffset));
    for (const batch of deleted) this.#sizeBytes -= getSize(batch);
    this.producers.deleteBefore(startOffset);
    this.#epochs.splice(0, this.#epochs.findIndex(({ endOffset }) => endOffset >= startOffset));
    this.#startOffset = startOffset;
  }

  /**
   * Replaces the batches that have these base offsets. `null` removes one.
   *
   * @internal
   */
  replaceBatches(replacements: ReadonlyMap<bigint, Uint8Array | null>): void {
    const sizeBefore = this.#sizeBytes;
    this.#batches = this.#batches.flatMap((stored) => {
      const bytes = replacements.get(stored.baseOffset);
      return bytes === undefined ? stored : [...readBatches(bytes)];
    });
    this.#sizeBytes = this.#batches.reduce((sum, batch) => sum + getSize(batch), 0);
    this.#onAppend(this.#sizeBytes - sizeBefore);
  }

  /**
   * Removes the batch that contains `offset` and all later batches, and rebuilds the state of the
   * producers from the remaining ones.
   *
   * @internal
   */
  truncate(offset: bigint): void {
    const removed = this.#batches.splice(this.#findBatchIndex(offset));
    if (!removed[0]) return;
    for (const batch of removed) this.#sizeBytes -= getSize(batch);
    this.#endOffset = removed[0].baseOffset;
    if (this.#startOffset > this.#endOffset) this.#startOffset = this.#endOffset;
    const [cut] = this.#epochs.splice(
      this.#epochs.findIndex((it) => it.endOffset > this.#endOffset),
    );
    if (this.#endOffset > (this.#epochs.at(-1)?.endOffset ?? 0n)) {
      this.#epochs.push({ epoch: cut!.epoch, endOffset: this.#endOffset });
    }
    this.#producers = new ProducerState();
    for (const { bytes, baseOffset } of this.#batches) {
      for (const batch of readBatches(bytes)) this.#producers.update(batch, baseOffset);
    }
  }

  /**
   * Returns the leader epoch of the record at `offset`, or `undefined` from the end of the log on.
   *
   * @internal
   */
  findEpoch(offset: bigint): number | undefined {
    return this.#epochs.find(({ endOffset }) => endOffset > offset)?.epoch;
  }

  /** Returns the latest leader epoch up to `maxEpoch` that has records, and its end offset. */
  findEpochEnd(maxEpoch: number): { epoch: number; endOffset: bigint } | undefined {
    return this.#epochs.filter(({ epoch }) => epoch <= maxEpoch).at(-1);
  }

  /**
   * Returns the first record with this timestamp or a later one, or -1 for both fields.
   *
   * @throws {FakeBrokerError} If it is in a zstd batch, and the runtime has no zstd.
   * @internal
   */
  findByTimestamp(
    timestamp: bigint,
    reader: BatchDecoder = new BatchDecoder(),
  ): { offset: bigint; timestamp: bigint } {
    for (const { bytes, maxTimestamp } of this.#batches) {
      if (maxTimestamp < timestamp) continue;
      const [batch] = readBatches(bytes);
      const record = reader.read(batch!).records
        .find((record) => record.timestamp >= timestamp && record.offset >= this.#startOffset);
      // A producer can send a timestamp delta that overflows. In Java, the sum wraps around.
      if (record) return { offset: record.offset, timestamp: BigInt.asIntN(64, record.timestamp) };
    }
    return { offset: -1n, timestamp: -1n };
  }

  /**
   * Returns the first record that has the largest timestamp (KIP-734), or -1 for both fields.
   *
   * @internal
   */
  findMaxTimestamp(reader?: BatchDecoder): { offset: bigint; timestamp: bigint } {
    let max = -1n;
    for (const { maxTimestamp } of this.#batches) if (maxTimestamp > max) max = maxTimestamp;
    return this.findByTimestamp(max, reader);
  }

  /** Returns the index of the first batch that ends at or after `offset`. */
  #findBatchIndex(offset: bigint): number {
    return bisect(this.#batches, ({ lastOffset }) => lastOffset < offset);
  }
}

/** Returns the only batch in `records` without reading its records, or an error code. */
export function parseBatch(records: Uint8Array | null): Batch | number {
  try {
    const [batch, second] = readBatches(records);
    const isValid = !second && batch?.magic === 2 && batch.lastOffset >= batch.baseOffset;
    return isValid ? batch : ErrorCode.INVALID_RECORD;
  } catch (error) {
    if (!(error instanceof DecodeError)) throw error;
    return ErrorCode.CORRUPT_MESSAGE;
  }
}

function getSize({ bytes }: StoredBatch): number {
  return bytes.length + BATCH_OVERHEAD_BYTES;
}
