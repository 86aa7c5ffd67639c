import type { Batch, LogRecord } from "../../../protocol/records/batch.ts";
import { type FetchedPartition, scanBatches } from "../../../protocol/records/fetched_records.ts";
import { decompressAndRead } from "../../../protocol/records/open_batch.ts";
import type { OpenBatchOptions } from "../../../protocol/records/options.ts";
import { RecordBytes } from "../../context/record_data.ts";
import type { MemoryAccount } from "../shared/memory_budget.ts";
import {
  FetchedRecord,
  getSize,
  isIntact,
  type RecordOwnership,
  TRANSFERRED,
} from "../shared/record.ts";

/** Roughly what a response takes besides its records, so that many small ones are bounded too. */
export const RESPONSE_OVERHEAD = 4096;
/**
 * How many responses a buffer holds without copying its batches. A view of a response keeps the
 * bytes of all its partitions alive, so a partition that falls behind copies from further
 * responses. A backlog fills the buffer with two, and needs no copy.
 */
const MAX_SHARED_RESPONSES = 2;

type ScannedBatch = { readonly batch: Batch; readonly isVisible: boolean };

/** The batches of one partition in one Fetch response. */
class ResponseBatches {
  /** The offset after the last batch that is complete and valid. */
  readonly endOffset: bigint;
  #fetched: FetchedPartition;
  /**
   * Parses the batches a second time when they are needed. A parsed batch can be much larger than
   * its bytes: with one small record in each, keeping them takes 2.5 times the process's memory.
   */
  #batches: Iterator<ScannedBatch, undefined> | undefined;
  #next: ScannedBatch | undefined;

  constructor({ records, abortedTransactions = null }: FetchedPartition, endOffset: bigint) {
    this.#fetched = { records, abortedTransactions };
    this.endOffset = endOffset;
  }

  /** Returns the first batch that reaches `offset`, which must be below `endOffset`. */
  findBatch(offset: bigint): ScannedBatch {
    this.#batches ??= scanBatches(this.#fetched, { crc: "skip" });
    while (!this.#next || this.#next.batch.lastOffset < offset) {
      this.#next = this.#batches.next().value!;
    }
    return this.#next;
  }

  /** Copies the batches if they are a small part of the memory that they keep alive. */
  detach(): void {
    const records = this.#fetched.records!;
    if (records.buffer.byteLength <= 2 * records.length) return;
    this.#fetched = { ...this.#fetched, records: records.slice() };
    this.#batches = this.#next = undefined;
  }
}

/**
 * The records of one partition that have been fetched and not delivered. Batches stay compressed
 * until they are needed. A seek or `trim` replaces the whole buffer, so late responses go to the old one.
 */
export class FetchBuffer {
  /** The account that counts this buffer, or `undefined` once the buffer has been replaced. */
  #memory: MemoryAccount | undefined;
  #fetchOffset: bigint;
  #bytes = 0;
  /** The size of the decoded batches after decompression, until their last record is finished. */
  #decodedBytes = 0;
  readonly #responses: ResponseBatches[] = [];
  #records: FetchedRecord[] = [];
  #recordIndex = 0;
  /** The offset after the last decoded batch. */
  #decodedOffset: bigint;
  /** Why the batch after those in `#responses` cannot be read. */
  #error: { readonly cause: unknown } | undefined;
  #isTrimmed = false;
  /** The `fetchOffset` at the last call of `detachOld`. */
  #oldOffset = -1n;
  /** When the responses with undelivered records have arrived, oldest first. */
  readonly #arrivals: { readonly endOffset: bigint; readonly atMs: number }[] = [];

  constructor(offset: bigint, memory: MemoryAccount) {
    this.#fetchOffset = this.#decodedOffset = offset;
    this.#memory = memory;
  }

  /** The offset to fetch next. */
  get fetchOffset(): bigint {
    return this.#fetchOffset;
  }

  /** The offset of the next record to deliver. It moves past markers and aborted records. */
  get position(): bigint {
    return this.#records[this.#recordIndex]?.offset ?? this.#decodedOffset;
  }

  /** When the next record has arrived. It is `-Infinity` for a record that `trim` has kept. */
  get arrivedMs(): number {
    const { position } = this;
    return this.#arrivals.find(({ endOffset }) => endOffset > position)?.atMs ?? -Infinity;
  }

  /** The number of records that can be taken without `decode`. */
  get decodedCount(): number {
    return this.#records.length - this.#recordIndex;
  }

  /** The size of the batches that have not been decoded. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The memory that the buffer takes, in bytes. */
  get size(): number {
    return this.#bytes + this.#decodedBytes;
  }

  get hasBatches(): boolean {
    return this.#responses.length > 0;
  }

  get isEmpty(): boolean {
    return this.decodedCount === 0 && !this.hasBatches;
  }

  /** Whether `trim` has dropped records that have not been fetched again. */
  get isTrimmed(): boolean {
    return this.#isTrimmed;
  }

  /** Set if the buffer ends at a batch that cannot be read. */
  get error(): { readonly cause: unknown } | undefined {
    return this.#error;
  }

  /** Adds a partition of a Fetch response, and calls `onBatch` for each new batch. */
  add(
    fetched: FetchedPartition,
    nowMs: number,
    onBatch: (batch: Batch) => void,
    checkCrcs: boolean,
  ): void {
    // The Fetch was sent before `decode` failed, so these batches follow a gap.
    if (this.#error) return;
    const { fetchOffset } = this;
    try {
      for (const { batch } of scanBatches(fetched, { crc: checkCrcs ? "throw" : "skip" })) {
        if (batch.lastOffset < this.#fetchOffset) continue;
        if (this.#bytes === 0) this.#memory?.expectBatch(batch.bytes.length);
        this.#bytes += batch.bytes.length;
        this.#fetchOffset = batch.lastOffset + 1n;
        onBatch(batch);
      }
    } catch (cause) {
      this.#error = { cause };
    }
    if (this.#fetchOffset === fetchOffset) return;
    const response = new ResponseBatches(fetched, this.#fetchOffset);
    if (this.#responses.push(response) > MAX_SHARED_RESPONSES) response.detach();
    const arrivals = this.#arrivals;
    while (arrivals[0] && arrivals[0].endOffset <= this.position) arrivals.shift();
    arrivals.push({ endOffset: this.#fetchOffset, atMs: nowMs });
    this.#bytes += RESPONSE_OVERHEAD;
    this.#isTrimmed = false;
    this.#updateAccount();
  }

  /**
   * Decodes batches until `count` records are available, or until the new ones take `maxBytes`. It
   * also passes the transaction markers after them. Records from `endOffset` on are dropped. Calls
   * must not overlap.
   */
  async decode(
    ownership: RecordOwnership,
    limits: { count: number; maxBytes: number; endOffset: bigint | undefined },
    options: OpenBatchOptions,
  ): Promise<void> {
    const { count, maxBytes, endOffset } = limits;
    // The records that are left over keep their share of `#decodedBytes`.
    this.#decodedBytes = Math.ceil(
      this.#decodedBytes * this.decodedCount / (this.#records.length || 1),
    );
    this.#records = this.#records.slice(this.#recordIndex);
    this.#recordIndex = 0;
    let newBytes = 0;
    try {
      for (let response; (response = this.#responses[0]);) {
        const { batch, isVisible } = response.findBatch(this.#decodedOffset);
        if (isVisible && (this.decodedCount >= count || newBytes >= maxBytes)) break;
        const decoding = isVisible ? decompressAndRead(batch, options, RecordBytes) : [];
        const records = decoding instanceof Promise ? await decoding : decoding;
        // `canTake` has ended the buffer at an earlier record meanwhile.
        if (this.#responses[0] !== response) break;
        const size = this.#push(records, ownership, batch.partitionLeaderEpoch, endOffset);
        newBytes += size;
        this.#decodedOffset = batch.lastOffset + 1n;
        const isLast = this.#decodedOffset === response.endOffset;
        if (isLast) this.#responses.shift();
        const bytes = batch.bytes.length + (isLast ? RESPONSE_OVERHEAD : 0);
        this.#bytes -= bytes;
        if (this.decodedCount > 0) this.#decodedBytes += Math.max(bytes, size);
        if (size > 0) this.#memory?.measureBatch(batch.bytes.length, size);
      }
    } catch (cause) {
      this.#error = { cause };
      this.#responses.length = this.#bytes = 0;
    }
    this.#updateAccount();
  }

  /** Adds the records of a batch that are in range, and returns their size. */
  #push(
    records: readonly LogRecord[],
    ownership: RecordOwnership,
    leaderEpoch: number,
    endOffset: bigint | undefined,
  ): number {
    let size = 0;
    for (const record of records) {
      if (record.offset < this.#decodedOffset) continue;
      if (endOffset !== undefined && record.offset >= endOffset) break;
      this.#records.push(new FetchedRecord(ownership, record, 1, leaderEpoch));
      size += getSize(record);
    }
    return size;
  }

  /**
   * Returns whether there is a decoded record to take. If the application has transferred the
   * memory that the record shares with an earlier one, the record would appear empty, so the buffer
   * ends with an error.
   */
  canTake(): boolean {
    const record = this.#records[this.#recordIndex];
    if (!record || isIntact(record)) return record !== undefined;
    this.#error = { cause: new TypeError(TRANSFERRED) };
    this.#decodedOffset = record.offset;
    this.#records.length = this.#recordIndex = this.#decodedBytes = 0;
    this.#responses.length = this.#bytes = 0;
    this.#updateAccount();
    return false;
  }

  /** Removes and returns the next decoded record. */
  take(): FetchedRecord {
    const record = this.#records[this.#recordIndex++]!;
    if (this.decodedCount === 0) this.#records.length = this.#recordIndex = 0;
    return record;
  }

  /** Stops counting the decoded batches if all their records are taken. Returns whether it did. */
  releaseDecoded(): boolean {
    if (this.#decodedBytes === 0 || this.decodedCount > 0) return false;
    this.#decodedBytes = 0;
    this.#updateAccount();
    return true;
  }

  /**
   * Copies the data that was already buffered at the last call, so that it keeps no large response
   * alive.
   */
  detachOld(ownership: RecordOwnership): void {
    const oldOffset = this.#oldOffset;
    this.#oldOffset = this.#fetchOffset;
    for (const response of this.#responses) if (response.endOffset <= oldOffset) response.detach();
    const next = this.#records[this.#recordIndex];
    if (!next || next.offset >= oldOffset) return;
    const { byteLength = 0 } = (next.value ?? next.key)?.buffer ?? {};
    if (byteLength > 2 * this.size) {
      this.#records = this.#records.slice(this.#recordIndex)
        .map((it) => isIntact(it) ? FetchedRecord.copy(it, ownership, 1) : it);
      this.#recordIndex = 0;
    }
  }

  /** Returns a new buffer that has only the decoded records that fit into `maxBytes`. */
  trim(maxBytes: number, ownership: RecordOwnership): FetchBuffer {
    const trimmed = new FetchBuffer(this.position, this.#memory!);
    this.discard();
    while (this.canTake()) {
      const size = trimmed.#decodedBytes + getSize(this.#records[this.#recordIndex]!);
      if (size > maxBytes) break;
      trimmed.#records.push(FetchedRecord.copy(this.take(), ownership, 1));
      trimmed.#decodedBytes = size;
    }
    trimmed.#fetchOffset = trimmed.#decodedOffset = this.position;
    trimmed.#isTrimmed = this.#isTrimmed || trimmed.#fetchOffset < this.#fetchOffset;
    trimmed.#updateAccount();
    return trimmed;
  }

  /** Stops counting the buffer's memory, because the partition has replaced it. */
  discard(): void {
    this.#memory?.setBuffered(0, 0);
    this.#memory = undefined;
  }

  #updateAccount(): void {
    this.#memory?.setBuffered(this.#bytes, this.#decodedBytes);
  }
}
