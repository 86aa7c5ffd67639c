// How the partitions share `fetchMaxBytes`
//
// While `MemoryBudget` has space, every partition fetches ahead. By default they divide that space,
// because a round trip for each MiB would leave the link to a distant broker idle. After that, only a
// partition without records is fetched, and only if it has been keeping up or its batches fit into its
// reserve. The others take turns as memory becomes free.
//
// Records that wait for a retry or `resume` may not free their memory for a long time. So if
// another partition needs the memory, their buffers are trimmed, and fetched again later. So are
// the buffers behind running handlers, but only for a handler that would otherwise be idle.

import { DeadlineTimer } from "../../driver/clock.ts";
import type { Assignment } from "../assignment.ts";
import type { Delivery } from "../delivery/delivery.ts";
import { type ConsumerContext, DEFAULT_PARTITION_BYTES } from "../options.ts";
import type { AssignedPartition } from "../partition.ts";
import { RESPONSE_OVERHEAD } from "./fetch_buffer.ts";

/** How long memory is short before buffers are trimmed. Fast handlers free the memory sooner. */
const TRIM_DELAY_MS = 100;

/** Decides how much the partitions may fetch, and takes memory back from those that cannot use it. */
export class BufferSpace {
  readonly #context: ConsumerContext;
  readonly #assignment: Assignment;
  readonly #delivery: Delivery;
  readonly #timer: DeadlineTimer;
  /** The partitions that are behind and not paused. */
  readonly #behind = new Set<AssignedPartition>();
  #isTimerSet = false;

  constructor(context: ConsumerContext, assignment: Assignment, delivery: Delivery) {
    this.#context = context;
    this.#assignment = assignment;
    this.#delivery = delivery;
    this.#timer = new DeadlineTimer(context.clock, () => this.#trimBlocked());
  }

  handleChange(partition: AssignedPartition): void {
    const isActive = partition.status !== "removed" && !this.#assignment.isPaused(partition);
    if (isActive && partition.isBehind) this.#behind.add(partition);
    else this.#behind.delete(partition);
  }

  /** Returns how many bytes a partition may fetch now, or 0. */
  getPartitionBytes(partition: AssignedPartition): number {
    const { budget } = this.#assignment;
    const { maxPartitionFetchBytes = DEFAULT_PARTITION_BYTES } = this.#context.settings;
    const { bytes, isEmpty, isTrimmed } = partition.buffer!;
    if (isTrimmed && !(isEmpty && this.#delivery.mayStart(partition))) return 0;
    const shareBytes = this.#getShare(partition);
    // The next Fetch is sent as soon as a response has arrived, so one full response in the buffer
    // must not prevent it.
    if (budget.fetchableBytes > 0 && bytes <= shareBytes + RESPONSE_OVERHEAD) return shareBytes;
    if (isEmpty && !partition.isBehind) return maxPartitionFetchBytes;
    // A response that exceeds the reserve could be trimmed at once, and be fetched again.
    const reservedBytes = budget.reservedBytes - RESPONSE_OVERHEAD;
    const { batchBytes } = partition.memory;
    const mayUseReserve = isEmpty && batchBytes > 0 && batchBytes <= reservedBytes;
    return mayUseReserve ? Math.min(reservedBytes, maxPartitionFetchBytes) : 0;
  }

  /** Returns the size limit of a response from one of this many brokers. */
  getResponseBytes(brokerCount: number): number {
    const { fetchableBytes, maxBufferedBytes } = this.#assignment.budget;
    // Without a minimum, a consumer that is behind would send a request for every batch.
    return Math.ceil(Math.max(fetchableBytes, maxBufferedBytes / 8) / brokerCount);
  }

  /** Keeps the buffers within their limit plus one batch, if batches were larger than expected. */
  enforceLimit(): void {
    const { budget, roundRobin } = this.#assignment;
    if (budget.bufferedBytes <= budget.maxBufferedBytes) return;
    // The partition that has waited longest keeps its batch, so that each gets its turn in the end.
    const large = this.#listLarge()
      .sort((a, b) => roundRobin.getLastServed(a) - roundRobin.getLastServed(b));
    // Prefer to keep a buffer that fills the shared space. Otherwise there would be space to fetch,
    // and the same batch would come again at once.
    const kept = large.find(({ buffer }) => buffer!.size >= budget.sharedBufferBytes) ?? large[0];
    const others = large.filter((it) => it !== kept).reverse();
    if (kept) this.#trim(others, budget.maxBufferedBytes + kept.memory.batchBytes);
  }

  /** Checks a little later whether a partition is waiting for memory that others cannot use. */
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

  #getShare(partition: AssignedPartition): number {
    const { budget, size } = this.#assignment;
    const count = this.#behind.has(partition) ? this.#behind.size : size;
    return this.#context.settings.maxPartitionFetchBytes ??
      Math.max(Math.floor(budget.sharedBufferBytes / count), DEFAULT_PARTITION_BYTES);
  }

  #trimBlocked(): void {
    const delivery = this.#delivery;
    this.#isTimerSet = false;
    const needsMemory = (it: AssignedPartition) =>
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
  #listLarge(): AssignedPartition[] {
    const { reservedBytes } = this.#assignment.budget;
    return [...this.#assignment].filter(({ buffer }) => buffer && buffer.size > reservedBytes)
      .sort((a, b) => b.buffer!.size - a.buffer!.size);
  }

  /** Trims one buffer after another, until all together are below `maxBytes`. */
  #trim(partitions: readonly AssignedPartition[], maxBytes: number): void {
    const { budget } = this.#assignment;
    // The first pass trims less: the more a partition keeps, the less often its batch is fetched
    // again.
    for (const keptBytes of [2 * budget.reservedBytes, budget.reservedBytes]) {
      for (const partition of partitions.filter(({ buffer }) => buffer!.size > keptBytes)) {
        if (budget.bufferedBytes < maxBytes) return;
        partition.trimBuffer(keptBytes);
        this.#assignment.markChanged([partition]);
      }
    }
  }
}
