// How the partitions share `fetchMaxBytes`
//
// `MemoryBudget` divides that memory into a shared space, which any partition can fill, and a small
// reserve for each partition.
//
// While the shared space has room, every partition fetches ahead. Unless `maxPartitionFetchBytes`
// is set, the partitions divide the whole shared space among them. With Java's default of 1
// MiB, a single partition would need a round trip for each MiB, and the link to a distant broker
// would be idle most of the time.
//
// Once the shared space is full, a partition is fetched only if its buffer is empty, and it has
// either caught up with the log or has batches that fit into its reserve. The other partitions take
// turns as memory becomes free.
//
// A partition that is paused or waits for a retry may hold on to its buffer for a long time. If
// another partition needs the memory, that buffer is trimmed: most of its records are dropped, and
// fetched again later. A partition that is only waiting for a running handler is trimmed too, but
// only if another handler would otherwise have nothing to do.

import { DeadlineTimer } from "../../driver/clock.ts";
import type { Assignment } from "../assignment.ts";
import type { Delivery } from "../delivery/delivery.ts";
import { type ConsumerContext, DEFAULT_PARTITION_BYTES } from "../options.ts";
import type { FetchingPartition } from "../partition_access.ts";
import { RESPONSE_OVERHEAD } from "./fetch_buffer.ts";

/**
 * How long to wait after the memory has run out before dropping buffered records to make room. Fast
 * handlers free the memory within this time, and then nothing has to be fetched twice.
 */
const TRIM_DELAY_MS = 100;
/**
 * Responses are small if a Fetch delays the application by less than this. With 10 ms, a consumer
 * of many partitions would leave a wide link idle more often, and save little memory.
 */
const NEAR_DELAY_MS = 5;
/**
 * The decoded size of a nearby broker's response, for each whole millisecond of that delay.
 * With a third of this, the additional requests cost about 15 % more CPU time for records of 1 kB.
 * Much larger responses take so long to process that they reach the garbage collector's old
 * generation, where they pile up. For records of 100 bytes, that took 100 MB more memory.
 */
const NEAR_BYTES_PER_MS = 3 << 20;

/** Decides how much each partition may fetch, and trims buffers when others need the memory. */
export class BufferSpace {
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment<FetchingPartition>;
  readonly #delivery: Delivery;
  readonly #timer: DeadlineTimer;
  /** The partitions that have more records on the broker, and are not paused. */
  readonly #behind = new Set<FetchingPartition>();
  #isTimerSet = false;

  constructor(
    context: ConsumerContext,
    assignment: Assignment<FetchingPartition>,
    delivery: Delivery,
  ) {
    this.#context = context;
    this.#assignment = assignment;
    this.#delivery = delivery;
    this.#timer = new DeadlineTimer(context.clock, () => this.#trimBlocked());
  }

  handleChange(partition: FetchingPartition): void {
    const isActive = partition.status !== "removed" && !this.#assignment.isPaused(partition);
    if (isActive && partition.isBehind) this.#behind.add(partition);
    else this.#behind.delete(partition);
  }

  /** Returns how many bytes a partition may fetch now, or 0. */
  getPartitionBytes(partition: FetchingPartition): number {
    const { budget } = this.#assignment;
    const { maxPartitionFetchBytes = DEFAULT_PARTITION_BYTES } = this.#context.settings;
    const { bytes, isEmpty, isTrimmed } = partition.buffer!;
    // A trimmed buffer has dropped records to free memory for other partitions. Do not fill it
    // again until it is empty and its partition can deliver.
    if (isTrimmed && !(isEmpty && this.#delivery.mayStart(partition))) return 0;
    const shareBytes = this.#getShare(partition);
    // Allow a Fetch even if the buffer already holds one full response. That is normal when
    // fetching ahead: we get here as soon as a response has arrived, before the application has
    // processed it.
    if (budget.fetchableBytes > 0 && bytes <= shareBytes + RESPONSE_OVERHEAD) return shareBytes;
    if (isEmpty && !partition.isBehind) return maxPartitionFetchBytes;
    // The partition cannot use the memory that all partitions share, only the small amount that is
    // reserved for it. Fetch only if its batches fit into that. A larger response could be dropped
    // to free memory as soon as it arrives, and be fetched again and again.
    const reservedBytes = budget.reservedBytes - RESPONSE_OVERHEAD;
    const { batchBytes } = partition.memory;
    const mayUseReserve = isEmpty && batchBytes > 0 && batchBytes <= reservedBytes;
    return mayUseReserve ? Math.min(reservedBytes, maxPartitionFetchBytes) : 0;
  }

  /** Returns the size of a response for this many partitions, if a Fetch costs `delayMs`. */
  getWantedBytes(partitionCount: number, delayMs: number): number {
    const { maxPartitionFetchBytes } = this.#context.settings;
    const bytes = partitionCount * (maxPartitionFetchBytes ?? DEFAULT_PARTITION_BYTES);
    if (maxPartitionFetchBytes !== undefined || delayMs >= NEAR_DELAY_MS) return bytes;
    // Another request costs little time, so the partitions can take turns in small responses.
    const decodedBytes = NEAR_BYTES_PER_MS * Math.max(Math.floor(delayMs), 1);
    const nearBytes = Math.floor(decodedBytes / this.#assignment.budget.expansion);
    return Math.min(bytes, Math.max(nearBytes, DEFAULT_PARTITION_BYTES));
  }

  /** Returns the `maxBytes` that the memory allows for a Fetch, if this many brokers are in use. */
  getResponseBytes(brokerCount: number): number {
    const { fetchableBytes, maxBufferedBytes } = this.#assignment.budget;
    // Allow at least an eighth of `fetchMaxBytes`, even if there is little room in the buffers.
    // Otherwise a consumer with a backlog would send a request for every single batch.
    return Math.ceil(Math.max(fetchableBytes, maxBufferedBytes / 8) / brokerCount);
  }

  /**
   * Drops buffered records if the buffers together exceed `fetchMaxBytes`, which happens when
   * batches are larger than expected. One partition keeps its batch, so that even a batch above the
   * limit can be read.
   */
  enforceLimit(): void {
    const { budget, roundRobin } = this.#assignment;
    if (budget.bufferedBytes <= budget.maxBufferedBytes) return;
    // Spare the partition that has gone longest without a delivery. If the same partition were
    // trimmed every time, it would never be read.
    const large = this.#listLarge()
      .sort((a, b) => roundRobin.getLastServed(a) - roundRobin.getLastServed(b));
    // But prefer to spare a buffer that by itself fills the memory that all partitions share.
    // Trimming it would make room for a Fetch, which would return the same large batch at once, in
    // an endless loop.
    const kept = large.find(({ buffer }) => buffer!.size >= budget.sharedBufferBytes) ?? large[0];
    const others = large.filter((it) => it !== kept).reverse();
    if (kept) this.#trim(others, budget.maxBufferedBytes + kept.memory.batchBytes);
  }

  /** If the shared space is full, schedules `#trimBlocked` to run after `TRIM_DELAY_MS`. */
  watch(): void {
    const { clock } = this.#context;
    if (this.#isTimerSet || this.#assignment.budget.fetchableBytes > 0) return;
    if (this.#delivery.isStopped) return;
    this.#isTimerSet = true;
    this.#timer.set(clock.nowMs() + TRIM_DELAY_MS);
  }

  stop(): void {
    this.#timer.set(Infinity);
  }

  #getShare(partition: FetchingPartition): number {
    const { budget, size } = this.#assignment;
    const count = this.#behind.has(partition) ? this.#behind.size : size;
    return this.#context.settings.maxPartitionFetchBytes ??
      Math.max(Math.floor(budget.sharedBufferBytes / count), DEFAULT_PARTITION_BYTES);
  }

  /**
   * If some partition could deliver but lacks the memory to fetch or decode, trims the buffers of
   * the partitions that cannot deliver.
   */
  #trimBlocked(): void {
    const delivery = this.#delivery;
    this.#isTimerSet = false;
    const needsMemory = (it: FetchingPartition) =>
      it.buffer?.decodedCount === 0 && delivery.mayStart(it) &&
      (it.buffer.hasBatches
        ? it.memory.decodableBytes === 0
        : it.isBehind && !it.isFetched && this.getPartitionBytes(it) === 0);
    if (![...this.#assignment].some(needsMemory)) return;
    const { hasIdleHandler } = delivery;
    const blocked = this.#listLarge()
      .filter((it) => hasIdleHandler ? !delivery.mayStart(it) : delivery.isSuspended(it));
    this.#trim(blocked, this.#assignment.budget.sharedBufferBytes);
    delivery.notify();
  }

  /** Returns the partitions whose buffers exceed their reserve, largest first. */
  #listLarge(): FetchingPartition[] {
    const { reservedBytes } = this.#assignment.budget;
    return [...this.#assignment].filter(({ buffer }) => buffer && buffer.size > reservedBytes)
      .sort((a, b) => b.buffer!.size - a.buffer!.size);
  }

  /** Trims these partitions in order, until the consumer's buffers total less than `maxBytes`. */
  #trim(partitions: readonly FetchingPartition[], maxBytes: number): void {
    const { budget } = this.#assignment;
    // Try leaving each partition twice its reserve first. The more records a partition keeps, the
    // less often the rest of their batch has to be fetched again.
    for (const keptBytes of [2 * budget.reservedBytes, budget.reservedBytes]) {
      for (const partition of partitions.filter(({ buffer }) => buffer!.size > keptBytes)) {
        if (budget.bufferedBytes < maxBytes) return;
        partition.trimBuffer(keptBytes);
        this.#assignment.markChanged([partition]);
      }
    }
  }
}
