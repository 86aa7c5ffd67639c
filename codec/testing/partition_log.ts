import { ErrorCode } from "../protocol/catalog/constants.ts";
import type { Batch } from "../protocol/records/batch.ts";
import { readBatches } from "../protocol/records/read_batches.ts";
import { readRecords } from "../protocol/records/read_records.ts";
import { DecodeError } from "../protocol/wire/errors.ts";
import { FakeBrokerError } from "./fake_broker_error.ts";
import { ProducerState } from "./producer_state.ts";

/** The position of `partitionLeaderEpoch` in a batch. The CRC covers neither it nor `baseOffset`. */
const LEADER_EPOCH_POSITION = 12;

type StoredBatch = Pick<
  Batch,
  "bytes" | "baseOffset" | "lastOffset" | "baseTimestamp" | "maxTimestamp" | "codec"
>;

/** The record batches of one partition, stored in memory as they were produced. */
export class PartitionLog {
  readonly #batches: StoredBatch[] = [];
  readonly #producers = new ProducerState();
  readonly #onChange: () => void;
  #startOffset = 0n;
  #endOffset = 0n;

  /** Creates an empty log that calls `onChange` after each append. */
  constructor(onChange: () => void = () => {}) {
    this.#onChange = onChange;
  }

  /** The log start offset. */
  get startOffset(): bigint {
    return this.#startOffset;
  }

  /** The offset of the next record. It is also the high watermark and the last stable offset. */
  get endOffset(): bigint {
    return this.#endOffset;
  }

  /**
   * Appends a copy of one record batch and returns its base offset. A duplicate batch from an
   * idempotent producer is not appended again.
   *
   * @throws {FakeBrokerError} If a broker would reject the batch.
   */
  append(records: Uint8Array | null, leaderEpoch = 0): bigint {
    const { errorCode, baseOffset } = this.tryAppend(records, leaderEpoch);
    if (errorCode === ErrorCode.NONE) return baseOffset;
    throw new FakeBrokerError(
      `Cannot append to the partition log: error code ${errorCode}. Pass exactly one valid ` +
        "batch with magic 2 and, for an idempotent producer, the next sequence number.",
    );
  }

  /** Like `append()`, but returns the error code of a Produce response and an offset of -1 on failure. */
  tryAppend(
    records: Uint8Array | null,
    leaderEpoch = 0,
  ): { errorCode: number; baseOffset: bigint } {
    let batches: Batch[];
    try {
      batches = [...readBatches(records)];
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      return { errorCode: ErrorCode.CORRUPT_MESSAGE, baseOffset: -1n };
    }
    const [batch] = batches;
    if (batches.length !== 1 || batch?.magic !== 2) {
      return { errorCode: ErrorCode.INVALID_RECORD, baseOffset: -1n };
    }
    const duplicateOffset = this.#producers.findDuplicate(batch);
    if (duplicateOffset !== undefined) {
      return { errorCode: ErrorCode.NONE, baseOffset: duplicateOffset };
    }
    const errorCode = this.#producers.validate(batch);
    if (errorCode !== ErrorCode.NONE) return { errorCode, baseOffset: -1n };

    const baseOffset = this.#endOffset;
    const lastOffset = baseOffset + batch.lastOffset - batch.baseOffset;
    const bytes = new Uint8Array(batch.bytes);
    const view = new DataView(bytes.buffer);
    view.setBigInt64(0, baseOffset);
    view.setInt32(LEADER_EPOCH_POSITION, leaderEpoch);
    this.#batches.push({ ...batch, bytes, baseOffset, lastOffset });
    this.#endOffset = lastOffset + 1n;
    this.#producers.update(batch, baseOffset);
    this.#onChange();
    return { errorCode, baseOffset };
  }

  /**
   * Returns the batch that contains `offset` and all later batches.
   *
   * @param limits `maxBytes` truncates the result, possibly in the middle of a batch, as brokers
   * do. `minOneBatch` returns the whole first batch even if it exceeds `maxBytes`.
   */
  read(offset: bigint, limits: { maxBytes?: number; minOneBatch?: boolean } = {}): Uint8Array {
    const { maxBytes = Infinity, minOneBatch = false } = limits;
    const batches = this.#batches.slice(this.#findBatchIndex(offset));
    const available = batches.reduce((size, { bytes }) => size + bytes.length, 0);
    const minBytes = minOneBatch ? batches[0]?.bytes.length ?? 0 : 0;
    const result = new Uint8Array(Math.min(available, Math.max(maxBytes, minBytes)));
    let position = 0;
    for (const { bytes } of batches) {
      if (position >= result.length) break;
      result.set(bytes.subarray(0, result.length - position), position);
      position += bytes.length;
    }
    return result;
  }

  /** Advances the log start offset and drops the batches that end before it, as retention does. */
  deleteBefore(offset: bigint): void {
    const startOffset = offset < this.#endOffset ? offset : this.#endOffset;
    if (startOffset <= this.#startOffset) return;
    this.#batches.splice(0, this.#findBatchIndex(startOffset));
    this.#startOffset = startOffset;
  }

  /**
   * Returns the first record with this timestamp or a later one, or -1 for both fields. A
   * compressed batch is not decompressed, so the result is then the first record of the batch.
   */
  findByTimestamp(timestamp: bigint): { offset: bigint; timestamp: bigint } {
    const batch = this.#batches.find(({ maxTimestamp }) => maxTimestamp >= timestamp);
    if (!batch) return { offset: -1n, timestamp: -1n };
    const { bytes, baseOffset, baseTimestamp, codec } = batch;
    const records = codec === "none" ? [...readBatches(bytes)].flatMap((b) => readRecords(b)) : [];
    const record = records.find((record) => record.timestamp >= timestamp);
    return { offset: record?.offset ?? baseOffset, timestamp: record?.timestamp ?? baseTimestamp };
  }

  /** Returns the first record that has the largest timestamp (KIP-734), or -1 for both fields. */
  findMaxTimestamp(): { offset: bigint; timestamp: bigint } {
    let max = -1n;
    for (const { maxTimestamp } of this.#batches) if (maxTimestamp > max) max = maxTimestamp;
    return this.findByTimestamp(max);
  }

  /** Returns the index of the first batch that ends at or after `offset`. */
  #findBatchIndex(offset: bigint): number {
    let low = 0;
    let high = this.#batches.length;
    while (low < high) {
      const middle = low + high >> 1;
      if (this.#batches[middle]!.lastOffset < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
