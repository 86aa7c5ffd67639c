import type { Batch, LogRecord } from "../../../protocol/records/batch.ts";
import { type FetchedPartition, scanBatches } from "../../../protocol/records/fetched_records.ts";
import { decompressAndRead } from "../../../protocol/records/open_batch.ts";
import type { OpenBatchOptions } from "../../../protocol/records/options.ts";
import { RecordBytes } from "../../context/record_data.ts";
import {
  FetchedRecord,
  getSize,
  isIntact,
  type RecordOrigin,
  TRANSFERRED,
} from "../shared/record.ts";

/** Roughly what a response takes besides its records, so that many small ones are bounded too. */
const RESPONSE_OVERHEAD = 4096;
/**
 * A view of a response keeps the bytes of all its partitions alive, so a partition that falls behind
 * copies its batches from further responses. A backlog fills the buffer with two, and needs no copy.
 */
const MAX_SHARED_RESPONSES = 2;

/** The batches of one partition in one Fetch response. */
interface Response {
  /**
   * Parses them a second time when they are needed. A parsed batch can be much larger than its bytes:
   * with one small record in each, keeping them takes 2.5 times the process's memory.
   */
  readonly batches: ReturnType<typeof scanBatches>;
  /** The offset after the last one that is complete and valid. */
  readonly endOffset: bigint;
}

/**
 * The records of one partition that have been fetched and not delivered. Batches stay compressed
 * until they are needed. A seek replaces the whole buffer, so late responses go to the old one.
 */
export class FetchBuffer {
  /** The offset to fetch next. */
  fetchOffset: bigint;
  /** The size of the batches that have not been decoded. */
  bytes = 0;
  /** The size of the decoded batches after decompression, until their last record is finished. */
  decodedBytes = 0;
  readonly #responses: Response[] = [];
  #records: FetchedRecord[] = [];
  #recordIndex = 0;
  /** The offset after the last decoded batch. */
  #decodedOffset: bigint;
  /** Why the batch after those in `#responses` cannot be read. */
  #error: { readonly cause: unknown } | undefined;

  constructor(offset: bigint) {
    this.fetchOffset = this.#decodedOffset = offset;
  }

  /** The offset of the next record to deliver. It moves past markers and aborted records. */
  get position(): bigint {
    return this.#records[this.#recordIndex]?.offset ?? this.#decodedOffset;
  }

  /** The number of records that can be taken without `decode`. */
  get decodedCount(): number {
    return this.#records.length - this.#recordIndex;
  }

  /** The memory that it takes, in bytes. */
  get size(): number {
    return this.bytes + this.decodedBytes;
  }

  get hasBatches(): boolean {
    return this.#responses.length > 0;
  }

  get isEmpty(): boolean {
    return this.decodedCount === 0 && !this.hasBatches;
  }

  /** Set if the buffer ends at a batch that cannot be read. */
  get error(): { readonly cause: unknown } | undefined {
    return this.#error;
  }

  /** Adds a partition of a Fetch response, and calls `onBatch` for each new batch. */
  add(fetched: FetchedPartition, onBatch: (batch: Batch) => void): void {
    // The Fetch was sent before `decode` failed, so these batches follow a gap.
    if (this.#error) return;
    const { fetchOffset } = this;
    try {
      for (const { batch } of scanBatches(fetched, {})) {
        if (batch.lastOffset < this.fetchOffset) continue;
        this.bytes += batch.bytes.length;
        this.fetchOffset = batch.lastOffset + 1n;
        onBatch(batch);
      }
    } catch (cause) {
      this.#error = { cause };
    }
    if (this.fetchOffset === fetchOffset) return;
    const { abortedTransactions = null } = fetched;
    const isShared = this.#responses.length < MAX_SHARED_RESPONSES;
    const records = isShared ? fetched.records : fetched.records!.slice();
    const batches = scanBatches({ records, abortedTransactions }, { crc: "skip" });
    this.#responses.push({ batches, endOffset: this.fetchOffset });
    this.bytes += RESPONSE_OVERHEAD;
  }

  /**
   * Decodes batches until `count` records are available, or until the new ones take `maxBytes`.
   * Records from `endOffset` on are dropped. Calls must not overlap.
   */
  async decode(
    origin: RecordOrigin,
    limits: { count: number; maxBytes: number; endOffset: bigint | undefined },
    options: OpenBatchOptions,
  ): Promise<void> {
    const { count, maxBytes, endOffset } = limits;
    // The records that are left over keep their share.
    this.decodedBytes *= this.decodedCount / (this.#records.length || 1);
    this.#records = this.#records.slice(this.#recordIndex);
    this.#recordIndex = 0;
    let newBytes = 0;
    try {
      while (this.hasBatches && this.decodedCount < count && newBytes < maxBytes) {
        const response = this.#responses[0]!;
        const { batch, isVisible } = response.batches.next().value!;
        if (batch.lastOffset < this.#decodedOffset) continue;
        const records = isVisible ? decompressAndRead(batch, options, RecordBytes) : [];
        const size = this.#push(
          records instanceof Promise ? await records : records,
          origin,
          batch.partitionLeaderEpoch,
          endOffset,
        );
        newBytes += size;
        this.#decodedOffset = batch.lastOffset + 1n;
        const isLast = this.#decodedOffset === response.endOffset;
        if (isLast) this.#responses.shift();
        const bytes = batch.bytes.length + (isLast ? RESPONSE_OVERHEAD : 0);
        this.bytes -= bytes;
        if (this.decodedCount > 0) this.decodedBytes += Math.max(bytes, size);
      }
    } catch (cause) {
      this.#error = { cause };
      this.#responses.length = this.bytes = 0;
    }
  }

  /** Adds the records of a batch that are in range, and returns their size. */
  #push(
    records: readonly LogRecord[],
    origin: RecordOrigin,
    leaderEpoch: number,
    endOffset: bigint | undefined,
  ): number {
    let size = 0;
    for (const record of records) {
      if (record.offset < this.#decodedOffset) continue;
      if (endOffset !== undefined && record.offset >= endOffset) break;
      this.#records.push(new FetchedRecord(origin, record, 1, leaderEpoch));
      size += getSize(record);
    }
    return size;
  }

  /**
   * Returns whether there is a decoded record to take. If the application has transferred the memory
   * that it shares with an earlier one, it would appear empty, so the buffer ends with an error.
   */
  canTake(): boolean {
    const record = this.#records[this.#recordIndex];
    if (!record || isIntact(record)) return record !== undefined;
    this.#error = { cause: new TypeError(TRANSFERRED) };
    this.#decodedOffset = record.offset;
    this.#records.length = this.#recordIndex = this.decodedBytes = 0;
    this.#responses.length = this.bytes = 0;
    return false;
  }

  /** Removes and returns the next decoded record. */
  take(): FetchedRecord {
    const record = this.#records[this.#recordIndex++]!;
    if (this.decodedCount === 0) this.#records.length = this.#recordIndex = 0;
    return record;
  }
}
