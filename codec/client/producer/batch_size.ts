// How large a partition's batches get
//
// Records are appended to small batches. Only when one is about to be sent is it known how much the
// link carries, and how many records have arrived since. So by default, it is then merged with the
// batches behind it. Merging copies the records, which costs a tenth more CPU time, so a partition that
// keeps sending large batches on a fast link appends to large ones.

import type { ProducerSettings } from "./options.ts";

/** The Java producer's default `batch.size`, which hardly any topic rejects as too large. */
export const SMALL_BATCH_SIZE = 16_384;
/** librdkafka's default `batch.size`, which every version of Kafka accepts by default. */
const LARGE_BATCH_SIZE = 1_000_000;

export class BatchSizeLimit {
  readonly #settings: ProducerSettings;
  #topicLimit = Infinity;
  /** Whether the partition's last batch was large, on a link that carries `LARGE_BATCH_SIZE`. */
  #appendsLarge = false;

  constructor(settings: ProducerSettings) {
    this.#settings = settings;
  }

  /** The size that the topic is expected to accept. */
  get topicLimit(): number {
    return this.#topicLimit;
  }

  /** The size at which a batch takes no more records, in bytes before compression. */
  get forAppending(): number {
    return this.#get(this.#appendsLarge ? LARGE_BATCH_SIZE : SMALL_BATCH_SIZE);
  }

  /**
   * Returns the size up to which batches are merged.
   *
   * @param maxMergedSize What the link allows. It is 0 if batches must not be merged.
   */
  getForMerging(maxMergedSize: number): number {
    return this.#get(Math.max(Math.min(maxMergedSize, LARGE_BATCH_SIZE), SMALL_BATCH_SIZE));
  }

  handleStart(size: number, maxMergedSize: number): void {
    this.#appendsLarge = size > 4 * SMALL_BATCH_SIZE && maxMergedSize >= LARGE_BATCH_SIZE;
  }

  /** Returns to small batches, because the link may have changed since the last batch. */
  handleIdle(): void {
    this.#appendsLarge = false;
  }

  /** Adjusts the limit after a rejection. A single record shows only that less than its size fits. */
  handleTooLarge(size: number, recordCount: number): void {
    this.#topicLimit = recordCount === 1 ? size - 1 : Math.min(size >> 1, this.#topicLimit);
  }

  #get(defaultSize: number): number {
    const { batchSize = defaultSize, maxRequestSize } = this.#settings;
    return Math.min(batchSize, maxRequestSize, this.#topicLimit);
  }
}
