// How far the consumer reads ahead in a backlog
//
// A rebalance or a seek drops whatever has been read ahead, so the consumer reads no further than
// the application needs. It starts as Java's consumer does: it fetches 1 MiB of a partition, and
// the next when that is nearly used up.
//
// That is too little for a fast handler and a distant broker. Suppose that the handler processes 1
// MiB in 100 ms, and a Fetch takes 400 ms. To keep the handler busy, the Fetch has to be sent while
// the buffer still has 4 MiB, and has to bring as much again.
//
// So each buffer has a limit: what the application takes from it during a few Fetch requests. The
// limit rises only after a handler has had nothing to do. It falls with time alone, because the
// longer a response lasts, the slower the application must be.

import type { Delivery } from "../delivery/delivery.ts";
import { type ConsumerContext, DEFAULT_PARTITION_BYTES } from "../options.ts";
import type { FetchingPartition } from "../partition_access.ts";
import type { BufferSpace } from "./buffer_space.ts";
import type { Pace } from "./pace.ts";

/**
 * For how many Fetch requests a buffer should last. A partition may have to wait for the request
 * that is in flight before its own is sent, so handlers would still be idle with less than 2. With
 * more, a rebalance or a seek drops more.
 */
const FETCHES_AHEAD = 3;
/**
 * The limit rises to at most this many times what the application has finished since the last
 * response. Many handlers, or a batch that is filling, take a whole response at once however slow
 * they are, so the time in which they empty a buffer says too little. With a lower factor, the
 * limit would rise more slowly than `LinkCapacity`, and cost a fast handler more round trips.
 */
const MAX_GROWTH = 12;

type Timing = Pick<Pace, "fetchDurationMs" | "idleSinceMs">;

/** A buffer's limit, and the state of its partition when the last response arrived. */
interface Progress {
  limitBytes: number;
  readonly atMs: number;
  readonly bytes: number;
  readonly position: bigint;
  readonly finishedBytes: number;
}

/** Keeps the limit of each buffer. A seek replaces the buffer, and so starts again from 0. */
export class ReadAhead {
  readonly #context: ConsumerContext;
  readonly #delivery: Delivery;
  readonly #space: BufferSpace;
  readonly #progress = new WeakMap<object, Progress>();

  constructor(context: ConsumerContext, delivery: Delivery, space: BufferSpace) {
    this.#context = context;
    this.#delivery = delivery;
    this.#space = space;
  }

  /** Returns a partition's limit. It is fetched again once its batches take no more than that. */
  getBytes(partition: FetchingPartition): number {
    return Math.min(this.#getProgress(partition).limitBytes, this.#getMaxBytes(partition));
  }

  /** Returns whether a partition has a backlog, and could read further ahead than it does. */
  mayGrow(partition: FetchingPartition): boolean {
    return partition.isBehind && this.getBytes(partition) < this.#getMaxBytes(partition);
  }

  /** Updates the limits of the partitions that are about to be fetched from one broker. */
  prepareRequest(partitions: FetchingPartition[], pace: Pace, hasIdleHandler: boolean): void {
    const nowMs = this.#context.clock.nowMs();
    const { fetchDurationMs } = pace;
    const timing = { fetchDurationMs, idleSinceMs: hasIdleHandler ? nowMs : undefined };
    const late = partitions.filter((it) => this.#update(it, timing, nowMs));
    // The first responses may have had space for only some partitions. Give the others the
    // highest limit so far, or they would need another round trip to show that they need it.
    const limitBytes = late.reduce((max, it) => Math.max(max, this.getBytes(it)), 0);
    for (const partition of late) {
      if (partition.memory.finishedBytes === 0) {
        this.#getProgress(partition).limitBytes = limitBytes;
      }
    }
  }

  /** Notes that a response has `bytes` for a partition, before they are added to its buffer. */
  handleRecords(partition: FetchingPartition, bytes: number, pace: Pace): void {
    this.#update(partition, pace, this.#context.clock.nowMs());
    this.#measure(partition, this.#getProgress(partition).limitBytes, bytes);
  }

  /**
   * Returns whether a partition that is left out of a Fetch has time to wait for a long poll,
   * judging by the application's progress since the last response. Progress over a shorter time than
   * a long poll proves nothing.
   */
  canWait(partition: FetchingPartition, nowMs: number): boolean {
    const { fetchMaxWaitMs } = this.#context.settings;
    const { position, fetchOffset, isEmpty } = partition.buffer!;
    const last = this.#getProgress(partition);
    const elapsedMs = nowMs - last.atMs;
    const msPerOffset = elapsedMs / Number(position - last.position);
    const remainingMs = isEmpty ? 0 : Number(fetchOffset - position) * msPerOffset;
    return elapsedMs >= fetchMaxWaitMs &&
      (this.#delivery.isSuspended(partition) || remainingMs > 2 * fetchMaxWaitMs);
  }

  /** Updates a partition's limit, and returns whether a handler has been waiting for its records. */
  #update(partition: FetchingPartition, timing: Timing, nowMs: number): boolean {
    const { fetchDurationMs, idleSinceMs } = timing;
    const { hasBatches, isEmpty } = partition.buffer!;
    const last = this.#getProgress(partition);
    // Reading further ahead helps only if the idle handler could have had more records of this
    // partition. A batch that is filling leaves its records in the buffer, but has decoded them all.
    const isLate = idleSinceMs !== undefined && partition.isBehind && !hasBatches &&
      this.#delivery.isReady(partition) && (isEmpty || this.#delivery.hasIdleHandler);
    const endMs = isLate ? idleSinceMs : nowMs;
    const factor = FETCHES_AHEAD * fetchDurationMs / Math.max(endMs - last.atMs, 1);
    const finishedBytes = partition.memory.finishedBytes - last.finishedBytes;
    const grownBytes = isLate ? finishedBytes * Math.min(factor, MAX_GROWTH) : 0;
    // The application cannot have taken more in that time than the buffer had.
    const keptBytes = Math.min(last.limitBytes, last.bytes * factor);
    last.limitBytes = Math.floor(Math.max(grownBytes, keptBytes));
    return isLate;
  }

  #getMaxBytes(partition: FetchingPartition): number {
    return this.#context.settings.maxPartitionFetchBytes ??
      Math.max(this.#space.getShareBytes(partition), DEFAULT_PARTITION_BYTES);
  }

  #getProgress(partition: FetchingPartition): Progress {
    return this.#progress.get(partition.buffer!) ?? this.#measure(partition, 0, 0);
  }

  #measure({ buffer, memory }: FetchingPartition, limitBytes: number, newBytes: number): Progress {
    const progress = {
      limitBytes,
      atMs: this.#context.clock.nowMs(),
      bytes: buffer!.bytes + newBytes,
      position: buffer!.position,
      finishedBytes: memory.finishedBytes,
    };
    this.#progress.set(buffer!, progress);
    return progress;
  }
}
