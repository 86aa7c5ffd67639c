// How large a partition's batches get
//
// With Java's 16 KiB, sending 1 kB records takes 1.6 times the CPU time that it does with 256 KiB,
// and 1 MB gains nothing more. But a large batch can outlast `requestTimeoutMs` on a slow link. So by
// default, a batch holds no more than the broker has acknowledged for its partition in the last
// moments.

import type { ProducerSettings } from "./options.ts";

/** The Java producer's default `batch.size`, which hardly any topic rejects as too large. */
export const SMALL_BATCH_SIZE = 16_384;
const MEDIUM_BATCH_SIZE = 65_536;
const LARGE_BATCH_SIZE = 262_144;
/** With this decay, a partition reaches the large size at about 1 MB/s. */
const HALF_LIFE_MS = 200;

export class BatchSizeLimit {
  readonly #settings: ProducerSettings;
  /** The acknowledged bytes, with exponential decay, as of `#updatedMs`. */
  #recentBytes = 0;
  #updatedMs = -Infinity;
  #topicLimit = Infinity;

  constructor(settings: ProducerSettings) {
    this.#settings = settings;
  }

  /** The size that the topic is expected to accept. */
  get topicLimit(): number {
    return this.#topicLimit;
  }

  /** Returns the size at which a batch is full, in bytes before compression. */
  get(nowMs: number): number {
    const { batchSize = this.#getDefault(nowMs), maxRequestSize } = this.#settings;
    return Math.min(batchSize, maxRequestSize, this.#topicLimit);
  }

  handleAcknowledged(size: number, nowMs: number): void {
    this.#recentBytes = this.#getRecentBytes(nowMs) + size;
    this.#updatedMs = nowMs;
  }

  /** Lowers the limit after the topic has rejected a batch, unless one record was the cause. */
  handleTooLarge(size: number, recordCount: number): void {
    this.#topicLimit = recordCount === 1 ? Infinity : Math.min(size >> 1, this.#topicLimit);
  }

  #getDefault(nowMs: number): number {
    // With `acks: 0`, a batch that is too large would be lost without an error. The cluster can switch
    // to that (KIP-649) unless the producer is idempotent.
    const bytes = this.#settings.enableIdempotence ? this.#getRecentBytes(nowMs) : 0;
    if (bytes >= LARGE_BATCH_SIZE) return LARGE_BATCH_SIZE;
    return bytes >= MEDIUM_BATCH_SIZE ? MEDIUM_BATCH_SIZE : SMALL_BATCH_SIZE;
  }

  #getRecentBytes(nowMs: number): number {
    return this.#recentBytes * 0.5 ** ((nowMs - this.#updatedMs) / HALF_LIFE_MS);
  }
}
