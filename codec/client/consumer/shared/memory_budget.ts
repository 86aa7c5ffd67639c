// The memory of one consumer
//
//   Fetch ──> fetched batches ──> decoded records ──> unfinished records ──> finished
//             └─────── buffered: fetchMaxBytes ─┘     └─ maxUnfinishedBytes ─┘
//
// Both limits are divided in the same way. Any partition can use the first half. The third quarter is
// for moving on: for decoding what has been fetched, or for a partition's only unfinished record. The
// last quarter is reserved in equal shares, so that partitions which wait for a retry, a key or
// `resume` cannot take what the others need.
//
// The size of a batch or a record is known only once it is in memory. So it is estimated from the
// partition's previous one, and a limit can be exceeded by one batch or record.

/** The limits that have no option. Tests lower them, so that short runs reach them. */
export interface Limits {
  /** How many records a partition gets ahead of its oldest unfinished one. */
  readonly maxRecordsAhead: number;
  /** The memory for the records that have left their buffers, and are not finished. */
  readonly maxUnfinishedBytes: number;
}

/**
 * A partition keeps track of every record after its oldest unfinished one. Without this limit, that
 * would grow for as long as one record is stuck, and no stall would be reported.
 */
const MAX_RECORDS_AHEAD = 5_000;
/**
 * What a batch may take after decoding, unless `fetchMaxBytes` is more. With that option alone, a
 * consumer that has lowered it could not read a well-compressed batch at all.
 */
const DEFAULT_MAX_BATCH_BYTES = 64 << 20;

/**
 * The part of a limit that any partition can fill. If it were all of it, the first partitions that
 * are stuck would take everything, and the handlers for the others would stay idle.
 */
const SHARED_PART = 1 / 2;
/**
 * The part of a limit that is kept for decoding fetched batches, and for a partition's only unfinished
 * record. Without it, fetched batches could leave no memory to decode any of them, and a record that
 * exceeds its partition's reserve could not start beside a stuck partition. If it included the
 * reserve, decoded batches would exceed the limit, and be dropped and fetched again.
 */
const PROGRESS_PART = 1 / 4;
/**
 * The part of a limit that is reserved in equal shares. Without it, a new record would wait until the
 * backlogs of other partitions have made room.
 */
const RESERVED_PART = 1 / 4;
const UNRESERVED_PART = SHARED_PART + PROGRESS_PART;

/** The sums of all accounts of a budget. */
interface Totals {
  accounts: number;
  fetchedBytes: number;
  decodedBytes: number;
  unfinishedBytes: number;
  /**
   * By how much decoding has last multiplied a batch. It applies to the accounts that have decoded
   * no batch. Otherwise each would decode one that seems to fit into its reserve, and be trimmed.
   */
  expansion: number;
}

/** Returns the most that one batch may take after decoding. */
export function getMaxBatchBytes(fetchMaxBytes: number): number {
  return Math.max(fetchMaxBytes, DEFAULT_MAX_BATCH_BYTES);
}

/** Counts the memory of a consumer or a share consumer, and decides what may take more. */
export class MemoryBudget implements Limits {
  readonly maxBufferedBytes: number;
  readonly maxRecordsAhead: number;
  readonly maxUnfinishedBytes: number;
  readonly #totals: Totals = {
    accounts: 0,
    fetchedBytes: 0,
    decodedBytes: 0,
    unfinishedBytes: 0,
    expansion: 1,
  };

  constructor(fetchMaxBytes: number, limits: Partial<Limits> = {}) {
    this.maxBufferedBytes = fetchMaxBytes;
    this.maxRecordsAhead = limits.maxRecordsAhead ?? MAX_RECORDS_AHEAD;
    // The shared part holds the records of the largest batch.
    this.maxUnfinishedBytes = limits.maxUnfinishedBytes ??
      getMaxBatchBytes(fetchMaxBytes) / SHARED_PART;
  }

  get bufferedBytes(): number {
    return this.#totals.fetchedBytes + this.#totals.decodedBytes;
  }

  get unfinishedBytes(): number {
    return this.#totals.unfinishedBytes;
  }

  /** The part of `maxBufferedBytes` that any partition can fill. */
  get sharedBufferBytes(): number {
    return this.maxBufferedBytes * SHARED_PART;
  }

  /** The part of `maxUnfinishedBytes` that any partition can fill. */
  get sharedUnfinishedBytes(): number {
    return Math.ceil(this.maxUnfinishedBytes * SHARED_PART);
  }

  /** How much any partition may still fetch. It is 0 or less if only the reserve is left. */
  get fetchableBytes(): number {
    return this.sharedBufferBytes - this.bufferedBytes;
  }

  /** Whether any partition may decode a batch. Fetched batches alone cannot prevent that. */
  get mayDecode(): boolean {
    return this.bufferedBytes < this.maxBufferedBytes * UNRESERVED_PART ||
      this.#totals.decodedBytes < this.maxBufferedBytes * PROGRESS_PART;
  }

  /** The buffered bytes that are reserved for each partition. */
  get reservedBytes(): number {
    return Math.ceil(this.maxBufferedBytes * RESERVED_PART / this.#totals.accounts);
  }

  /** Opens the account of a partition. A share consumer has one for all its records. */
  open(): MemoryAccount {
    return new MemoryAccount(this, this.#totals);
  }
}

/** What one partition has taken from a `MemoryBudget`. */
export class MemoryAccount {
  readonly budget: MemoryBudget;
  readonly #totals: Totals;
  #fetchedBytes = 0;
  #decodedBytes = 0;
  #unfinishedBytes = 0;
  #lastRecordBytes = 0;
  /** The size of the partition's next or last batch before decompression. */
  #batchBytes = 0;
  /** By how much decoding has multiplied the size of its last batch. */
  #expansion: number | undefined;

  constructor(budget: MemoryBudget, totals: Totals) {
    this.budget = budget;
    this.#totals = totals;
    totals.accounts++;
  }

  /** The memory that the partition's next batch is likely to take, or 0 before the first. */
  get batchBytes(): number {
    return this.#batchBytes * (this.#expansion ?? this.#totals.expansion);
  }

  /** How many bytes the partition may decode before it has to stop, or 0 if it cannot start. */
  get decodableBytes(): number {
    const { mayDecode, maxBufferedBytes, bufferedBytes, reservedBytes } = this.budget;
    const unreservedBytes = maxBufferedBytes * UNRESERVED_PART - bufferedBytes;
    if (mayDecode) return Math.max(unreservedBytes, reservedBytes);
    // A batch that exceeds the reserve would be trimmed, and have to be fetched again.
    const fitsReserve = this.batchBytes <= reservedBytes && this.#decodedBytes < reservedBytes;
    return fitsReserve ? reservedBytes : 0;
  }

  /** Whether another record may leave its buffer. */
  get mayTake(): boolean {
    const { accounts, unfinishedBytes: total } = this.#totals;
    const limit = this.budget.maxUnfinishedBytes;
    if (total < this.budget.sharedUnfinishedBytes) return true;
    const reservedBytes = limit * RESERVED_PART / accounts;
    // The next record counts too, or large records would take the reserves of other partitions.
    if (this.#unfinishedBytes + this.#lastRecordBytes <= reservedBytes) return total < limit;
    return this.#unfinishedBytes === 0 && total < limit * UNRESERVED_PART;
  }

  /** Sets the size of the batches that wait to be decoded, and that of the decoded ones. */
  setBuffered(fetchedBytes: number, decodedBytes: number): void {
    this.#totals.fetchedBytes += fetchedBytes - this.#fetchedBytes;
    this.#totals.decodedBytes += decodedBytes - this.#decodedBytes;
    this.#fetchedBytes = fetchedBytes;
    this.#decodedBytes = decodedBytes;
  }

  /** Takes the size of the next batch before decompression. */
  expectBatch(bytes: number): void {
    this.#batchBytes = bytes;
  }

  /** Takes the sizes of a batch. After a seek only its end is decoded, but the next is no smaller. */
  measureBatch(bytes: number, decodedBytes: number): void {
    this.#batchBytes = bytes;
    this.#expansion = this.#totals.expansion = Math.max(decodedBytes / bytes, 1);
  }

  addUnfinished(bytes: number): void {
    this.#totals.unfinishedBytes += bytes;
    this.#unfinishedBytes += bytes;
    this.#lastRecordBytes = bytes;
  }

  removeUnfinished(bytes: number): void {
    this.#totals.unfinishedBytes -= bytes;
    this.#unfinishedBytes -= bytes;
  }

  /** Leaves the account's share of the reserve to the others. The account must be empty. */
  close(): void {
    this.#totals.accounts--;
  }
}
