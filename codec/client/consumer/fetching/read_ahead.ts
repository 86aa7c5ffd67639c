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

import type { ReadonlyPartition } from "../partition_access.ts";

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

/** The limit of one buffer. A seek replaces the buffer, and so starts again from 0. */
export class ReadAhead {
  readonly #partition: ReadonlyPartition;
  #bytes = 0;
  /** When the last response arrived, and the state of the partition then. */
  #last: { atMs: number; bytes: number; position: bigint; finishedBytes: number };

  constructor(partition: ReadonlyPartition, nowMs: number) {
    this.#partition = partition;
    this.#last = this.#measure(0, nowMs);
  }

  /** The partition is fetched again once its batches take no more than this. */
  get bytes(): number {
    return this.#bytes;
  }

  /**
   * @param fetchMs How long a Fetch to the partition's broker can take.
   * @param idleSinceMs Since when a handler has been waiting for the partition, if one has.
   */
  update(fetchMs: number, nowMs: number, idleSinceMs: number | undefined): void {
    const last = this.#last;
    const factor = FETCHES_AHEAD * fetchMs / Math.max((idleSinceMs ?? nowMs) - last.atMs, 1);
    const finishedBytes = this.#partition.memory.finishedBytes - last.finishedBytes;
    const grownBytes = idleSinceMs === undefined ? 0 : finishedBytes * Math.min(factor, MAX_GROWTH);
    // The application cannot have taken more in that time than the buffer had.
    const keptBytes = Math.min(this.#bytes, last.bytes * factor);
    this.#bytes = Math.floor(Math.max(grownBytes, keptBytes));
  }

  /** Notes a response with `bytes` of batches, before they are added to the buffer. */
  handleResponse(bytes: number, nowMs: number): void {
    this.#last = this.#measure(bytes, nowMs);
  }

  /**
   * Returns whether the buffer will last well beyond `durationMs`, judging by the application's
   * progress since the last response. Progress over a shorter time than that proves nothing.
   *
   * @param isSuspended Whether the partition needs no records at the moment.
   */
  willLast(durationMs: number, nowMs: number, isSuspended: boolean): boolean {
    const { position, fetchOffset } = this.#partition.buffer!;
    const elapsedMs = nowMs - this.#last.atMs;
    const msPerOffset = elapsedMs / Number(position - this.#last.position);
    const remainingMs = Number(fetchOffset - position) * msPerOffset;
    return elapsedMs >= durationMs && (isSuspended || remainingMs > 2 * durationMs);
  }

  #measure(newBytes: number, atMs: number) {
    const { buffer, memory: { finishedBytes } } = this.#partition;
    return { atMs, bytes: buffer!.bytes + newBytes, position: buffer!.position, finishedBytes };
  }
}
