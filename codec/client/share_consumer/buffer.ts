import { AcknowledgeType } from "../../protocol/enums.ts";
import type { Batch, LogRecord } from "../../protocol/records/batch.ts";
import { decompressAndRead } from "../../protocol/records/open_batch.ts";
import type { OpenBatchOptions } from "../../protocol/records/options.ts";
import { isBytes } from "../../protocol/wire/mod.ts";
import { getBatchOptions } from "../consumer/shared/batch_limits.ts";
import type { MemoryAccount } from "../consumer/shared/memory_budget.ts";
import { FetchedRecord, getSize, isIntact, TRANSFERRED } from "../consumer/shared/record.ts";
import { RecordBytes } from "../context/record_data.ts";
import type { Lock } from "./lock.ts";
import type { ShareContext } from "./options.ts";
import { isLargeBatch } from "./fetch_plan.ts";
import { type AcquiredBatch, createReadError } from "./partition.ts";

/** A record that has left the buffer, and the memory that it takes. */
export interface Job {
  readonly lock: Lock;
  readonly record: FetchedRecord;
  readonly size: number;
}

/** An acquired offset. It has its batch until that is decoded, and then its record. */
interface Entry {
  readonly lock: Lock;
  readonly isInLargeBatch: boolean;
  content: EncodedBatch | FetchedRecord | undefined;
  /** The size of its record, or its share of its batch. */
  size: number;
}

interface EncodedBatch {
  readonly batch: Batch;
  readonly entries: Entry[];
}

/**
 * The acquired records that wait for a handler. Those that may be last deliveries come first, and
 * then those that have had the most.
 *
 * A batch stays compressed until a handler needs one of its records, because decoding can multiply
 * its size by 100,000. Batches are decoded one at a time, as their size is known only afterwards.
 */
export class ShareBuffer {
  readonly #context: ShareContext;
  readonly #account: MemoryAccount;
  readonly #options: OpenBatchOptions;
  /**
   * The waiting entries, from `#nextIndex` on. An entry whose lock has ended stays until it is
   * first, or until `release`.
   */
  #entries: Entry[] = [];
  #nextIndex = 0;
  #fetchedBytes = 0;
  #decodedBytes = 0;
  #isDecoding = false;

  constructor(context: ShareContext, account: MemoryAccount) {
    this.#context = context;
    this.#account = account;
    this.#options = getBatchOptions(context.settings);
  }

  /** How many offsets are waiting. Some of them may turn out to be gaps. */
  get count(): number {
    return this.#findFirst() ? this.#entries.length - this.#nextIndex : 0;
  }

  get firstLock(): Lock | undefined {
    return this.#findFirst()?.lock;
  }

  get hasRedeliveries(): boolean {
    return this.firstLock?.isRedelivery ?? false;
  }

  get hasLastDeliveries(): boolean {
    return this.firstLock?.mayBeLast ?? false;
  }

  add(batches: readonly AcquiredBatch[]): void {
    this.#entries = this.#entries.slice(this.#nextIndex);
    this.#nextIndex = 0;
    for (const { batch, locks } of batches) {
      const encoded: EncodedBatch = { batch, entries: [] };
      for (const lock of locks) {
        const entry = { lock, isInLargeBatch: isLargeBatch(batch), content: undefined, size: 0 };
        this.#setContent(entry, encoded, Math.ceil(batch.bytes.length / locks.length));
        encoded.entries.push(entry);
        this.#entries.push(entry);
      }
    }
    this.#entries.sort(compareUrgency);
  }

  /** Returns whether `take` would return a record, or begin to decode one. */
  canTake(onlyLastDeliveries: boolean): boolean {
    return !this.#isDecoding && this.#findNext(onlyLastDeliveries) !== undefined;
  }

  /**
   * Decodes the next `count` records, as far as memory allows. It returns `false` if it has to
   * decompress some first, and then a `notify` follows.
   */
  decodeAhead(count: number): boolean {
    for (const entry of this.#entries.slice(this.#nextIndex, this.#nextIndex + count)) {
      if (this.#isDecoding || !this.#account.budget.mayDecode) break;
      const { lock, content } = entry;
      if (content && !(content instanceof FetchedRecord) && lock.isOpen) this.#decode(content);
    }
    return !this.#isDecoding;
  }

  /** Removes and returns the next record. If that has to be decompressed, a `notify` follows. */
  take(onlyLastDeliveries: boolean, nowMs: number): Job | undefined {
    for (let entry; (entry = this.#findNext(onlyLastDeliveries));) {
      const { lock, content, size } = entry;
      // An expired record is released, because a renewal may be on its way, and would keep the
      // record locked without a handler.
      if (lock.expiresMs <= nowMs) this.#release(entry);
      else if (!(content instanceof FetchedRecord)) this.#decode(content!);
      else if (!isIntact(content)) this.#fail([entry], new TypeError(TRANSFERRED));
      else {
        this.#setContent(entry, undefined, 0);
        return { lock, record: content, size };
      }
    }
    return undefined;
  }

  /** Releases some of the records, and forgets those whose locks have ended. */
  release(shouldRelease: (lock: Lock, isInLargeBatch: boolean) => boolean): void {
    for (const entry of this.#entries.slice(this.#nextIndex)) {
      const { content, lock, isInLargeBatch } = entry;
      if (content && (!lock.isOpen || shouldRelease(lock, isInLargeBatch))) this.#release(entry);
    }
    this.#entries = this.#entries.filter(({ content }) => content);
    this.#nextIndex = 0;
  }

  #findFirst(): Entry | undefined {
    for (let entry; (entry = this.#entries[this.#nextIndex]); this.#nextIndex++) {
      if (entry.content && entry.lock.isOpen) return entry;
      this.#setContent(entry, undefined, 0);
    }
    return undefined;
  }

  #findNext(onlyLastDeliveries: boolean): Entry | undefined {
    let entry = this.#findFirst();
    if (entry && !isDecoded(entry)) {
      if (this.#isDecoding) return undefined;
      // Others have overtaken the decoded records, which have to free memory if they can start.
      if (!this.#account.budget.mayDecode && !onlyLastDeliveries) {
        entry = this.#entries.find(isDecoded);
      }
    }
    return !onlyLastDeliveries || entry?.lock.mayBeLast ? entry : undefined;
  }

  #decode({ batch, entries }: EncodedBatch): void {
    const { tasks } = this.#context;
    const decode = async () => {
      this.#isDecoding = true;
      try {
        // The records of a transferred batch would be missing, and be acknowledged as gaps.
        if (!isBytes(batch.bytes)) throw new TypeError(TRANSFERRED);
        // A response has whole batches, which can be many times larger than the acquired range.
        const range = { first: entries[0]!.lock.offset, last: entries.at(-1)!.lock.offset };
        const records = decompressAndRead(batch, this.#options, RecordBytes, range);
        this.#fill(entries, records instanceof Promise ? await records : records);
      } catch (cause) {
        this.#fail(entries, cause);
      }
      this.#isDecoding = false;
      tasks.notify();
    };
    void decode();
  }

  /** Gives each entry its record. Other members may have acquired the rest of the batch. */
  #fill(entries: readonly Entry[], records: readonly LogRecord[]): void {
    // A few records must not keep the many between them in memory.
    const shouldCopy = 2 * entries.length < records.length;
    let index = 0;
    for (const entry of entries) {
      const { lock } = entry;
      while (index < records.length && records[index]!.offset < lock.offset) index++;
      if (records[index]?.offset !== lock.offset) lock.settle(AcknowledgeType.GAP);
      if (!lock.isOpen) {
        this.#setContent(entry, undefined, 0);
        continue;
      }
      const view = new FetchedRecord(lock, records[index]!, lock.deliveryCount);
      const record = shouldCopy ? FetchedRecord.copy(view, lock, lock.deliveryCount) : view;
      this.#setContent(entry, record, getSize(record));
    }
  }

  #fail(entries: readonly Entry[], cause: unknown): void {
    const { lock } = entries[0]!;
    for (const entry of entries) this.#release(entry);
    this.#context.tasks.fail(createReadError(lock, cause, this.#context.settings));
  }

  #release(entry: Entry): void {
    this.#setContent(entry, undefined, 0);
    entry.lock.settle(AcknowledgeType.RELEASE);
  }

  #setContent(entry: Entry, content: Entry["content"], size: number): void {
    if (entry.content instanceof FetchedRecord) this.#decodedBytes -= entry.size;
    else this.#fetchedBytes -= entry.size;
    if (content instanceof FetchedRecord) this.#decodedBytes += size;
    else this.#fetchedBytes += size;
    entry.content = content;
    entry.size = size;
    this.#account.setBuffered(this.#fetchedBytes, this.#decodedBytes);
  }
}

function isDecoded({ lock, content }: Entry): boolean {
  return content instanceof FetchedRecord && lock.isOpen;
}

/** A record of a small batch comes before those of a large one, or it would wait and be released. */
function compareUrgency(a: Entry, b: Entry): number {
  return Number(b.lock.mayBeLast) - Number(a.lock.mayBeLast) ||
    b.lock.deliveryCount - a.lock.deliveryCount ||
    Number(a.isInLargeBatch) - Number(b.isInLargeBatch);
}
